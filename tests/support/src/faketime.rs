//! Sets the wall clock of a process with libfaketime.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The folders in which systems keep `faketime/`.
const FOLDERS: [&str; 5] = [
    "/usr/lib/x86_64-linux-gnu",
    "/usr/lib/aarch64-linux-gnu",
    "/usr/lib",
    "/usr/lib64",
    "/usr/local/lib",
];

/// The installed libfaketime.
#[derive(Clone, Debug)]
pub struct Faketime {
    library: PathBuf,
}

impl Faketime {
    /// Returns `None` if the library is missing, or does not change the time.
    pub fn find() -> Option<Self> {
        // The `faketime` command knows the path, but fails if a killed process with its pid has
        // left shared memory.
        let paths = FOLDERS.map(|folder| Path::new(folder).join("faketime/libfaketimeMT.so.1"));
        let library = paths.into_iter().find(|path| path.is_file())?;
        let mut date = Command::new("date");
        date.env("LD_PRELOAD", &library).env("FAKETIME", "+3600s");
        let printed = String::from_utf8(date.arg("+%s").output().ok()?.stdout).ok()?;
        let faked_s: i64 = printed.trim().parse().ok()?;
        #[expect(clippy::disallowed_methods, reason = "it compares with the real time")]
        let offset_s = faked_s - jiff::Timestamp::now().as_second();
        (3_500..3_700).contains(&offset_s).then_some(Self { library })
    }

    /// Makes `command` read its clock's offset from `file` about once a second. The monotonic clock
    /// stays right.
    pub fn preload(&self, command: &mut Command, file: &Path) {
        command
            .env("LD_PRELOAD", &self.library)
            .env("FAKETIME_TIMESTAMP_FILE", file)
            .env("FAKETIME_CACHE_DURATION", "1")
            .env("FAKETIME_DONT_FAKE_MONOTONIC", "1")
            .env("DONT_FAKE_MONOTONIC", "1");
    }
}

/// Writes an offset such as `+3600` or `-60d` to a clock's file, atomically.
pub fn set_clock(file: &Path, offset: &str) {
    let draft = file.with_extension("draft");
    fs::write(&draft, format!("{offset}\n")).expect("our own file");
    fs::rename(draft, file).expect("our own file");
}

/// Removes the shared memory that libfaketime leaves behind when its process is killed.
pub(crate) fn clean_up_after(pid: u32) {
    for kind in ["sem.faketime_sem", "faketime_shm"] {
        let _ = fs::remove_file(format!("/dev/shm/{kind}_{pid}"));
    }
}
