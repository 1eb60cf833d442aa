//! Gets Kafka through Maven, compiles the driver, and runs it.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use serde::de::DeserializeOwned;

use crate::plan::Plan;
use crate::recording::{DriverOutput, FailoverOutput};

const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/java");
const CACHE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/recorder");

/// JVM options that favour fast startup and low memory use. The Java driver passes them on to the
/// Kafka processes.
const JVM_OPTIONS: &[&str] = &[
    "-Xmx320m",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:-UsePerfData",
    "-Dorg.slf4j.simpleLogger.showDateTime=true",
];
/// The JVM's class data sharing archive, built from the [`CLASS_LIST`] files of the first run.
const CLASS_ARCHIVE: &str = "classes.jsa";
const CLASS_LIST: &str = "classes.lst";

/// One Kafka release, with the recorder's Java driver compiled against it.
pub struct Runtime {
    cache: PathBuf,
    /// Kafka's classpath.
    jars: String,
    classes: PathBuf,
}

impl Runtime {
    /// Downloads and compiles whatever is not cached yet.
    pub fn install(release: &str) -> Result<Runtime> {
        let path = std::env::var_os("PATH").unwrap_or_default();
        let mut missing = vec!["java", "javac", "mvn"];
        missing.retain(|tool| {
            !std::env::split_paths(&path).any(|directory| directory.join(tool).is_file())
        });
        ensure!(
            missing.is_empty(),
            "recording needs Java (JDK 25 or later) and Maven; not found on PATH: {}",
            missing.join(", ")
        );

        let cache = Path::new(CACHE).join(release);
        fs::create_dir_all(&cache)?;
        let cache = cache.canonicalize()?;
        let jars = resolve_jars(release, &cache)?;
        let classes = compile(Path::new(SOURCES), &jars, &cache)?;
        Ok(Runtime {
            cache,
            jars,
            classes,
        })
    }

    /// Runs the plan's steps on a new Kafka cluster. `describe` is a folder in which to save
    /// `kafka-topics.sh --describe` output.
    pub fn run(&self, plan: &Plan, describe: Option<&Path>) -> Result<DriverOutput> {
        let describe = describe.map(std::path::absolute).transpose()?;
        self.run_main_class("Driver", Some(plan), describe)
    }

    /// Measures failover times on a new cluster of three nodes, each both broker and controller.
    pub fn measure_failover_times(&self) -> Result<FailoverOutput> {
        self.run_main_class("Failover", None, None)
    }

    /// The command that runs sequences on the controller's classes. Their internal signatures
    /// compile against one release only, so these sources have a folder of their own.
    pub fn sequence_runner(&self) -> Result<Command> {
        let sources = Path::new(SOURCES).join("controller");
        let classes = compile(&sources, &self.jars, &self.cache)?;
        let mut java = Command::new("java");
        java.args([
            "-XX:+UseSerialGC",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "-cp",
            &format!("{}:{}", self.jars, classes.display()),
            "org.apache.kafka.controller.SequenceRunner",
        ]);
        Ok(java)
    }

    /// Runs a Java main class and parses the `observed.json` that it writes. Recordings of one
    /// Kafka release share a directory, so they run one at a time and each deletes the previous
    /// one's logs.
    fn run_main_class<T: DeserializeOwned>(
        &self,
        class: &str,
        plan: Option<&Plan>,
        argument: Option<PathBuf>,
    ) -> Result<T> {
        let lock = File::create(self.cache.join("lock"))?;
        if lock.try_lock().is_err() {
            println!("Waiting for another recording to finish");
            lock.lock()?;
        }

        let directory = self.cache.join("cluster");
        if directory.exists() {
            fs::remove_dir_all(&directory)?;
        }
        fs::create_dir(&directory)?;
        if let Some(plan) = plan {
            fs::write(directory.join("plan.json"), serde_json::to_vec(plan)?)?;
        }

        let archive = self.cache.join(CLASS_ARCHIVE);
        let share = format!("-XX:SharedArchiveFile={}", archive.display());
        let list = format!("-XX:DumpLoadedClassList={CLASS_LIST}");
        println!("Starting a cluster in {}", directory.display());
        let mut driver = Command::new("java")
            .args(JVM_OPTIONS)
            .arg(if archive.exists() { &share } else { &list })
            .args([
                "-cp",
                &format!("{}:{}:{SOURCES}", self.jars, self.classes.display()),
                class,
            ])
            .args(argument)
            .current_dir(&directory)
            .stdin(Stdio::piped())
            .stderr(File::create(directory.join("driver.log"))?)
            .spawn()?;

        // The driver stops the cluster when this pipe closes, which also happens if we are killed.
        let _open_stdin = driver.stdin.take();
        ensure!(
            driver.wait()?.success(),
            "the recording failed; see the logs in {}",
            directory.display()
        );

        if !archive.exists()
            && let Err(error) = self.archive_classes(&directory, &share)
        {
            eprintln!("warning: class-data sharing is unavailable: {error:#}");
        }

        let observed = fs::read(directory.join("observed.json"))?;
        Ok(serde_json::from_slice(&observed)?)
    }

    /// Archives the classes that the first run loaded, so that later JVMs start faster.
    fn archive_classes(&self, directory: &Path, share: &str) -> Result<()> {
        let mut classes = BTreeSet::new();
        let nodes = fs::read_dir(directory)?.flatten().map(|entry| entry.path());
        for process in nodes.chain([directory.to_owned()]) {
            let list = fs::read_to_string(process.join(CLASS_LIST)).unwrap_or_default();
            // Drop the last line, which a killed JVM may have left incomplete, and the class ids,
            // which differ between JVMs.
            let lines = list
                .lines()
                .rev()
                .skip(1)
                .filter_map(|line| line.split(" id: ").next());
            // The flag sorts the `@` directives after the class names.
            classes.extend(lines.map(|line| (line.starts_with('@'), format!("{line}\n"))));
        }

        let merged: String = classes.into_iter().map(|(_, line)| line).collect();
        fs::write(self.cache.join(CLASS_LIST), merged)?;

        execute(
            Command::new("java")
                .args(JVM_OPTIONS)
                .args([
                    "-Xshare:dump",
                    share,
                    &format!("-XX:SharedClassListFile={CLASS_LIST}"),
                    "-cp",
                    &self.jars,
                ])
                .current_dir(&self.cache),
        )
    }
}

/// Returns the release's classpath. Maven runs again only if `pom.xml` changed or a jar is missing.
fn resolve_jars(release: &str, cache: &Path) -> Result<String> {
    let mut hasher = DefaultHasher::new();
    fs::read(Path::new(SOURCES).join("pom.xml"))?.hash(&mut hasher);
    let file = cache.join(format!("classpath-{:x}", hasher.finish()));
    if let Ok(jars) = fs::read_to_string(&file)
        && std::env::split_paths(&jars).all(|jar| jar.is_file())
    {
        return Ok(jars);
    }

    // Delete the JVM's class data sharing archive, which is valid only for the jars that it was
    // built from.
    let _ = fs::remove_file(cache.join(CLASS_ARCHIVE));
    println!("Getting Kafka {release} through Maven");
    execute(
        Command::new("mvn")
            .args([
                "-B",
                "-q",
                "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath",
            ])
            .arg(format!("-Dkafka.version={release}"))
            .arg(format!("-Dmdep.outputFile={}", file.display()))
            .current_dir(SOURCES),
    )
    .with_context(|| format!("Maven cannot get Kafka {release}"))?;
    Ok(fs::read_to_string(file)?)
}

/// Compiles the sources in `folder`, unless they are compiled already. Returns their class folder.
fn compile(folder: &Path, jars: &str, cache: &Path) -> Result<PathBuf> {
    let mut sources: BTreeSet<PathBuf> = fs::read_dir(folder)?
        .flatten()
        .map(|entry| entry.path())
        .collect();
    sources.retain(|file| {
        file.extension()
            .is_some_and(|extension| extension == "java")
    });

    let mut hasher = DefaultHasher::new();
    for source in &sources {
        fs::read(source)?.hash(&mut hasher);
    }
    let classes = cache.join(format!("driver-{:x}", hasher.finish()));

    // This marker is written last, so an interrupted compilation is repeated.
    let complete = classes.join("complete");
    if !complete.exists() {
        execute(
            Command::new("javac")
                .args([
                    "-J-XX:TieredStopAtLevel=1",
                    "--release",
                    "25",
                    "-proc:none",
                    "-cp",
                    jars,
                    "-d",
                ])
                .arg(&classes)
                .args(sources),
        )
        .context("cannot compile the driver, which needs JDK 25 or later")?;
        File::create(complete)?;
    }
    Ok(classes)
}

fn execute(command: &mut Command) -> Result<()> {
    let output = command.output()?;
    ensure!(
        output.status.success(),
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(())
}
