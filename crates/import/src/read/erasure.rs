//! Finds the volumes from which a container's command may delete a node's data.

use super::tree::Node;
use super::{container, mount};

/// The names of the volumes and host directories that such `containers` mount.
pub fn erased_volumes<'a>(containers: impl Iterator<Item = &'a Node>) -> Vec<String> {
    let containers = containers.filter(|it| deletes_files(it));
    let mounts = containers.flat_map(mount::all);
    mounts.map(|it| it.name().to_owned()).collect()
}

fn deletes_files(node: &Node) -> bool {
    let hooks = ["lifecycle/postStart/exec", "lifecycle/preStop/exec"];
    let parts = hooks.iter().filter_map(|path| node.get(path)).chain([node]);
    let script: Vec<_> = parts.flat_map(container::command_strings).collect();
    script.join(" ").split([';', '&', '|', '\n']).any(deletes)
}

/// The paths are not resolved, so only `lost+found`, which a new disk has, is known to be no data.
fn deletes(command: &str) -> bool {
    let words = command.split([' ', '\t', '"', '\'', '(', ')']);
    let mut rest = words.skip_while(|it| it.rsplit('/').next() != Some("rm"));
    if rest.next().is_none() {
        return command.contains(" -delete");
    }

    let is_path = |word: &&str| !word.is_empty() && !word.starts_with('-') && !word.contains('>');
    let paths: Vec<_> = rest.filter(is_path).collect();
    let is_data = |path: &&str| !path.trim_end_matches(['/', '*']).ends_with("lost+found");
    paths.is_empty() || paths.iter().any(is_data)
}
