//! Rebuilds the command when a recording is added, which `include_dir!` does not notice.

fn main() {
    println!("cargo::rerun-if-changed=../../core/cases/cluster-traces");
}
