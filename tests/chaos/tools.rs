//! Finds the external tools that some faults need: libfaketime, strace and mount.

use std::path::Path;
use std::process::{Command, Stdio};

use mesto_testing::faketime::Faketime;

/// The tools that are available. Faults that need a missing tool are skipped, and the report says
/// so.
#[derive(Clone, Debug)]
pub(crate) struct Tools {
    /// libfaketime, which sets clocks.
    pub(crate) faketime: Option<Faketime>,
    /// Whether `strace` may interfere with processes.
    pub(crate) strace: bool,
    /// Whether a small file system can be mounted.
    pub(crate) tmpfs: bool,
}

impl Tools {
    /// Looks; `scratch` is a folder to try mounts in.
    pub(crate) fn found(scratch: &Path) -> Self {
        Self {
            faketime: Faketime::find(),
            strace: strace(),
            tmpfs: mount(&scratch.join("mount-test"), 1)
                .is_ok_and(|()| unmount(&scratch.join("mount-test"))),
        }
    }
}

fn strace() -> bool {
    let mut command = Command::new("strace");
    command.args(["-f", "-qq", "-e", "trace=fsync", "-e", "inject=fsync:error=EIO", "true"]);
    let status = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).status();
    status.is_ok_and(|status| status.success())
}

/// Mounts a file system of `megabytes` in memory.
pub(crate) fn mount(at: &Path, megabytes: u64) -> anyhow::Result<()> {
    std::fs::create_dir_all(at)?;
    let size = format!("size={megabytes}m");
    let output =
        Command::new("mount").args(["-t", "tmpfs", "-o", &size, "tmpfs"]).arg(at).output()?;
    anyhow::ensure!(
        output.status.success(),
        "cannot mount: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(())
}

pub(crate) fn unmount(at: &Path) -> bool {
    let output = Command::new("umount").arg(at).output();
    output.is_ok_and(|output| output.status.success())
}
