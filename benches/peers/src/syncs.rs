//! Counts the syncs of the program that it is loaded into.
//!
//! Hardly any server tells how often it syncs, and a tracer would slow down what it counts. This
//! library is loaded before the C library (`LD_PRELOAD`), has functions of the same names, and
//! counts in each before it makes the same system call. The count is one number of eight bytes, in
//! the machine's order, in a file named by [`COUNT_FILE`] that all processes map: so a server and
//! its children have one count, and any process can read it from the file.
//!
//! It sees only what goes through the C library. Programs in Go do not, and a static binary does
//! not load it: etcd has metrics of its own. Only calls that wait for the disk are counted.

#![expect(
    unsafe_code,
    reason = "functions of the C library are replaced by name, and a file is mapped; only this file does so"
)]

use std::ffi::{c_int, c_void};
use std::fs::OpenOptions;
use std::os::fd::AsRawFd as _;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU64, Ordering};

/// The variable that names the file with the count, which has eight bytes.
pub const COUNT_FILE: &str = "MESTO_PEERS_SYNCS";

/// The count in the file, or one that nobody reads where there is none.
fn count() -> &'static AtomicU64 {
    static COUNT: OnceLock<&'static AtomicU64> = OnceLock::new();
    COUNT.get_or_init(|| map().unwrap_or_else(|| Box::leak(Box::default())))
}

fn map() -> Option<&'static AtomicU64> {
    let path = std::env::var_os(COUNT_FILE)?;
    let file = OpenOptions::new().read(true).write(true).open(path).ok()?;
    let bytes = size_of::<AtomicU64>();
    if file.metadata().ok()?.len() < bytes as u64 {
        return None;
    }
    // SAFETY: the kernel chooses the address, and the mapping is never taken away.
    let address = unsafe {
        libc::mmap(
            std::ptr::null_mut(),
            bytes,
            libc::PROT_READ | libc::PROT_WRITE,
            libc::MAP_SHARED,
            file.as_raw_fd(),
            0,
        )
    };
    // SAFETY: the mapping begins at a page, so it is aligned; it has eight bytes of the file,
    // checked above; all who map it use it as this atomic number alone.
    (address != libc::MAP_FAILED).then(|| unsafe { &*address.cast::<AtomicU64>() })
}

fn counted(result: libc::c_long) -> c_int {
    count().fetch_add(1, Ordering::Relaxed);
    answer(result)
}

/// `syscall` has set errno, as the function that it stands for would have.
fn answer(result: libc::c_long) -> c_int {
    if result == 0 { 0 } else { -1 }
}

/// As fsync(2).
// SAFETY: the signature is that of the C library, and the meaning is the same.
#[unsafe(no_mangle)]
pub extern "C" fn fsync(file: c_int) -> c_int {
    count();
    // SAFETY: the call takes a number, and returns an error if it is not an open file descriptor.
    counted(unsafe { libc::syscall(libc::SYS_fsync, file) })
}

/// As fdatasync(2).
// SAFETY: the signature is that of the C library, and the meaning is the same.
#[unsafe(no_mangle)]
pub extern "C" fn fdatasync(file: c_int) -> c_int {
    count();
    // SAFETY: the call takes a number, and returns an error if it is not an open file descriptor.
    counted(unsafe { libc::syscall(libc::SYS_fdatasync, file) })
}

/// As msync(2); only a call that waits is counted.
///
/// # Safety
/// None beyond that of msync(2), which returns an error for addresses that are not mapped.
// SAFETY: the signature is that of the C library, and the meaning is the same.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn msync(address: *mut c_void, bytes: usize, flags: c_int) -> c_int {
    count();
    // SAFETY: the kernel reads nothing through the address; it writes back what is mapped there.
    let result = unsafe { libc::syscall(libc::SYS_msync, address, bytes, flags) };
    if flags & libc::MS_SYNC != 0 {
        return counted(result);
    }
    answer(result)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write as _;

    /// In this test program the functions above intercept the standard library's calls, as they do
    /// in a program that loads them.
    #[test]
    fn the_standard_librarys_syncs_are_counted_and_still_fail_where_they_must() {
        let path = std::env::temp_dir().join(format!("peers-sync-{}", std::process::id()));
        let mut file = std::fs::File::create(&path).expect("a file");
        file.write_all(b"bytes").expect("room for five bytes");
        let before = count().load(Ordering::Relaxed);
        file.sync_data().expect("it syncs");
        file.sync_all().expect("it syncs");
        assert_eq!(count().load(Ordering::Relaxed), before + 2);
        std::fs::remove_file(path).expect("it is ours");
        assert_eq!(fdatasync(-1), -1);
        let error = std::io::Error::last_os_error();
        assert_eq!(error.raw_os_error(), Some(libc::EBADF));
    }
}
