//! The low disk space alarm: a node exits when its disk is full, so it warns before that.

use std::path::{Path, PathBuf};
use std::time::Duration;

use mesto_raft::Node;
use mesto_service::shared::ticks::tick;

const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The bounds of the default threshold, which is a tenth of the disk. The log grows by segments of
/// 16 MiB, so a tenth of a small disk would be gone in one step.
const MIN_THRESHOLD_BYTES: u64 = 256 << 20;
const MAX_THRESHOLD_BYTES: u64 = 2 << 30;

#[derive(Clone, Copy, Debug)]
pub(super) struct DiskSpace {
    /// The space that is available to this process.
    pub(super) free_bytes: u64,
    pub(super) size_bytes: u64,
}

impl DiskSpace {
    /// The space on the file system of `folder`; `None` if that does not report any.
    pub(super) fn of(folder: &Path) -> Option<Self> {
        let disk = rustix::fs::statvfs(folder).ok()?;
        let bytes = |blocks: u64| blocks.saturating_mul(disk.f_frsize);
        (disk.f_blocks > 0)
            .then(|| Self { free_bytes: bytes(disk.f_bavail), size_bytes: bytes(disk.f_blocks) })
    }

    /// The alarm ends only an eighth above its threshold, so that log segments that come and go do
    /// not toggle it.
    pub(super) fn is_low(self, low_disk_mb: Option<u64>, was_low: bool) -> bool {
        let default = (self.size_bytes / 10).clamp(MIN_THRESHOLD_BYTES, MAX_THRESHOLD_BYTES);
        let threshold = low_disk_mb.map_or(default, |mb| mb << 20);
        let margin = if was_low { threshold / 8 } else { 0 };
        self.free_bytes < threshold + margin
    }
}

/// Keeps the node informed of whether the disk of `folder` is nearly full.
pub(super) async fn watch(node: Node, folder: PathBuf, low_disk_mb: Option<u64>) {
    let mut is_low = false;
    loop {
        let folder = folder.clone();
        let space = tokio::task::spawn_blocking(move || DiskSpace::of(&folder)).await;
        if let Ok(Some(space)) = space {
            is_low = space.is_low(low_disk_mb, is_low);
            node.set_low_disk(is_low.then_some(space.free_bytes));
        }
        tick(CHECK_INTERVAL).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn disk(free_mb: u64, size_mb: u64) -> DiskSpace {
        DiskSpace { free_bytes: free_mb << 20, size_bytes: size_mb << 20 }
    }

    #[test]
    fn the_default_threshold_is_a_tenth_of_the_disk_within_bounds() {
        for (size_mb, threshold_mb) in [(500, 256), (10_000, 1_000), (1_000_000, 2_048)] {
            assert!(disk(threshold_mb - 1, size_mb).is_low(None, false));
            assert!(!disk(threshold_mb, size_mb).is_low(None, false));
        }
    }

    #[test]
    fn the_alarm_ends_above_its_threshold_and_zero_turns_it_off() {
        assert!(!disk(850, 1_000).is_low(Some(800), false));
        assert!(disk(850, 1_000).is_low(Some(800), true));
        assert!(!disk(900, 1_000).is_low(Some(800), true));
        assert!(!disk(0, 1_000).is_low(Some(0), false));
    }
}
