//! Runs the [`LossChecks`], the model checker's searches for a lost record, for each [`Profile`] of
//! topic settings in parallel.

use std::cmp::Reverse;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock};
use std::{fs, thread};

use highwater_checker::{LossChecks, LossReport, SharedSearches};
use highwater_import::Profile;

use crate::terminal::ProgressLine;

/// Keeps the import fast by limiting each search with four or more replicas. Searches with fewer
/// replicas are unlimited.
const MAX_STATES: u64 = 80_000;
/// The address space to allow per thread when `ulimit -v` is set. glibc reserves up to 128 MB for a
/// thread's heap, and the rest leaves room for the import report.
const BYTES_PER_THREAD: usize = 400_000_000;

/// Returns one report per profile, or `None` where it cannot be checked.
pub fn run(profiles: &[Profile]) -> Vec<Option<LossReport>> {
    let reports = vec![OnceLock::new(); profiles.len()];
    // The profiles with the most replicas take longest, so starting with them lets the threads
    // finish together.
    let mut jobs: Vec<_> = profiles.iter().zip(&reports).collect();
    jobs.sort_by_key(|(profile, _)| Reverse(profile.replicas));

    let next = AtomicUsize::new(0);
    let shared = SharedSearches::default();
    let progress = Mutex::new(ProgressLine::start());
    let work = || loop {
        let index = next.fetch_add(1, Ordering::Relaxed);
        let Some((profile, report)) = jobs.get(index) else {
            break;
        };
        if let Ok(mut progress) = progress.lock() {
            progress.update(&format!(
                "checking settings {} of {}",
                index + 1,
                jobs.len()
            ));
        }
        if let Some(checked) = check(profile, &shared) {
            report.get_or_init(|| checked);
        }
    };

    thread::scope(|scope| {
        for _ in 1..thread_count().min(jobs.len()) {
            // If a thread cannot start, the others do its share.
            let _ = thread::Builder::new().spawn_scoped(scope, work);
        }
        work();
    });
    reports.into_iter().map(OnceLock::into_inner).collect()
}

fn check(profile: &Profile, shared: &SharedSearches) -> Option<LossReport> {
    let (weakest, changes) = profile.loss_check_settings()?;
    let cluster = weakest.cluster().ok()?;

    let mut report = LossChecks::new(cluster.clone(), MAX_STATES)
        .with_most_durable_changes(changes)
        .finish(shared);
    if profile.assumes_elr {
        report.check_assumed_elr(&cluster, MAX_STATES, shared);
    }
    Some(report)
}

fn thread_count() -> usize {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    address_space_limit().map_or(cores, |bytes| cores.min(bytes / BYTES_PER_THREAD))
}

/// The `ulimit -v` of this process, on Linux.
fn address_space_limit() -> Option<usize> {
    let limits = fs::read_to_string("/proc/self/limits").ok()?;
    let (_, values) = limits.split_once("Max address space")?;
    values.split_whitespace().next()?.parse().ok()
}
