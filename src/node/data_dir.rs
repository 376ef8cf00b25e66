//! The tasks that look after a running node's data directory.

use std::sync::Arc;
use std::time::Duration;

use mesto_raft::Node;
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{Clock as _, SystemClock};
use mesto_storage::{DataDir, StorageError};

const SEAL_INTERVAL: Duration = Duration::from_secs(5);
const PATH_CHECK_INTERVAL_MS: u64 = 100;

/// Seals the data again and again, so that a start after a crash can tell a damaged tail from none.
/// A failure raises an alarm until a seal succeeds.
pub(super) async fn keep_sealed(data: Arc<DataDir>, node: Node) {
    loop {
        tick(SEAL_INTERVAL).await;
        let data = Arc::clone(&data);
        let sealed = tokio::task::spawn_blocking(move || data.seal_if_changed()).await;
        if node.has_lost_directory() {
            return;
        }

        let error = match sealed {
            Ok(sealed) => sealed.err().map(anyhow::Error::from),
            Err(panic) => Some(panic.into()),
        };
        if let Some(error) = &error {
            tracing::error!(%error, "the data could not be sealed");
        }
        node.set_directory_error(error.as_ref().map(cause_without_path));
    }
}

fn cause_without_path(error: &anyhow::Error) -> String {
    match error.downcast_ref() {
        Some(StorageError::Io { source, .. }) => source.to_string(),
        _ => "the node's log says why".to_owned(),
    }
}

/// Keeps looking for the store's files, so that an idle node notices their loss too. See
/// [`Node::has_lost_directory`].
pub(super) fn watch_for_loss(data: &Arc<DataDir>) -> std::io::Result<()> {
    let data = Arc::downgrade(data);
    let watch = move || {
        while let Some(lost) = data.upgrade().map(|data| data.find_lost_file()) {
            if let Some(file) = lost {
                tracing::error!(file = %file.display(), "an open file of the store is no longer at its path");
                return;
            }

            // This thread has no runtime, but wakes with the node's ticks too.
            let passed_ms = SystemClock.now_ms() % PATH_CHECK_INTERVAL_MS;
            std::thread::sleep(Duration::from_millis(PATH_CHECK_INTERVAL_MS - passed_ms));
        }
    };

    let thread = std::thread::Builder::new().name("data-dir".to_owned());
    thread.spawn(watch).map(drop)
}
