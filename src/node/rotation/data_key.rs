//! A node's data keys: its key file, their exchange between members, and a missing key's problem.

use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::ensure;
use mesto_booking::model::DataKeyId;
use mesto_booking::query;
use mesto_raft::{ControlError, Node};
use mesto_service::Service;
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{DataKeys, NodeProblem};
use parking_lot::Mutex;

use super::{RotationStep, run};
use crate::config::{Secret, add_data_keys, read_data_keys};

/// The kind of the problem that the active key is missing.
pub(in crate::node) const PROBLEM: &str = "data_key";
/// How often a node checks that it has the active key.
const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// How much longer it waits before it asks for a missing key again.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// The key file of a node, and the keys that it has loaded.
pub(in crate::node) struct DataKeyFile {
    path: PathBuf,
    data_dir: PathBuf,
    /// The device and inode of the folder in which the file was last seen.
    folder_inode: Mutex<Option<(u64, u64)>>,
    pub(in crate::node) keys: Arc<DataKeys>,
    /// The keys that belong in the file, so that a lost file can be written again. Locked while the
    /// file is read or written.
    texts: Mutex<Vec<String>>,
    /// The active key, while this node lacks it.
    missing: Mutex<Option<DataKeyId>>,
    /// Whether another member lacks a key that this node has.
    is_requested: AtomicBool,
    /// Whether the file is gone and cannot be written again, as on a read-only mount.
    is_lost: AtomicBool,
}

impl DataKeyFile {
    pub(in crate::node) fn open(path: PathBuf, data_dir: &Path) -> anyhow::Result<Arc<Self>> {
        let file = Self {
            path,
            data_dir: data_dir.to_owned(),
            folder_inode: Mutex::default(),
            keys: Arc::default(),
            texts: Mutex::default(),
            missing: Mutex::default(),
            is_requested: AtomicBool::new(false),
            is_lost: AtomicBool::new(false),
        };
        file.load()?;
        Ok(Arc::new(file))
    }

    /// Loads the file again, and returns its keys and those that it has lost since the node
    /// started.
    fn load(&self) -> anyhow::Result<Vec<String>> {
        let mut texts = self.texts.lock();
        self.load_into(&mut texts)?;
        Ok(texts.clone())
    }

    /// Loads the file's keys, and updates `texts` to hold them, followed by the keys that the file
    /// has lost.
    fn load_into(&self, texts: &mut Vec<String>) -> anyhow::Result<()> {
        let keys = read_data_keys(&self.path)?;
        let mut stored: Vec<String> = keys.iter().map(|key| key.expose().to_owned()).collect();
        for key in &stored {
            self.keys.add(key);
        }

        // The operator may remove the first lines of a full file. Any other key that is gone was
        // lost.
        let removed = texts.iter().position(|key| stored.contains(key));
        texts.drain(..removed.unwrap_or(0));
        texts.retain(|key| !stored.contains(key));
        stored.append(texts);
        *texts = stored;
        Ok(())
    }

    /// Adds the keys that the file has lost, and `keys`, which a member has sent. Those are in use
    /// only once they are durable.
    pub(super) fn store(&self, keys: &[String]) -> anyhow::Result<()> {
        let [path, data_dir] = [&self.path, &self.data_dir].map(std::path::absolute);
        ensure!(
            !path?.starts_with(data_dir?),
            "{} is inside the data directory; set security.data_key_file to a path outside it, and restart the node",
            self.path.display()
        );

        let mut texts = self.texts.lock();
        self.load_into(&mut texts)?;
        add_data_keys(&self.path, &[&texts[..], keys].concat())?;
        self.load_into(&mut texts)
    }

    /// Whether the file was deleted while the node ran. If its folder is gone or is another one,
    /// that was removed, unmounted or covered by a mount, and the key does not belong there.
    fn is_deleted(&self) -> bool {
        let folder = std::fs::metadata(self.path.with_file_name(".")).ok();
        let inode = folder.map(|folder| (folder.dev(), folder.ino()));

        let mut known = self.folder_inode.lock();
        if self.path.exists() {
            *known = inode;
            return false;
        }

        let is_same_folder = inode.is_some() && (known.is_none() || *known == inode);
        self.keys.newest().is_some() && is_same_folder
    }

    /// Writes a deleted file again: the process may hold the last copy of its keys. Returns whether
    /// it succeeded.
    fn rewrite(&self) -> bool {
        let file = self.path.display();
        let stored = tokio::task::block_in_place(|| self.store(&[]));
        match &stored {
            Ok(()) => {
                tracing::warn!(%file, "the data key file was deleted, and has been written again");
            }
            Err(error) => {
                tracing::error!(
                    %file,
                    error = format!("{error:#}"),
                    "the data key file was deleted; copy it from another member or from your own copy"
                );
            }
        }
        stored.is_ok()
    }

    /// Notes that another member lacks the key `id`. If this node has it, [`Self::watch`] sends
    /// its keys.
    pub(super) fn note_request(&self, id: DataKeyId) {
        if self.keys.contains(id) {
            self.is_requested.store(true, Ordering::Relaxed);
        }
    }

    /// Returns the problem of a missing key or a lost file. Anybody can read the message in
    /// `/readyz`, so only the log names the file.
    pub(in crate::node) fn problem(&self) -> Option<NodeProblem> {
        let missing = (*self.missing.lock()).filter(|id| !self.keys.contains(*id));
        let Some(id) = missing else {
            return self.is_lost.load(Ordering::Relaxed).then(|| NodeProblem {
                kind: PROBLEM,
                blocking: false,
                message: "the data key file is gone, and cannot be written again. Put it back before this node restarts".to_owned(),
            });
        };

        Some(NodeProblem {
            kind: PROBLEM,
            blocking: true,
            message: format!(
                "data key {id} is missing, so nobody can sign in here. Copy the key file from another member or from your own copy; \
                 no restart is needed"
            ),
        })
    }

    /// Keeps checking that this node has the active key. A node that was added by hand, or during a
    /// rotation, gets it from the others.
    pub(in crate::node) async fn watch(self: Arc<Self>, node: Node, service: Arc<Service>) {
        let mut logged_cause = None;
        // Only a file that the node starts with counts: a rotation stores its key before it uses
        // it.
        let mut may_warn = self.keys.newest().is_some();
        let mut cannot_rewrite = false;
        loop {
            // After a failure, the node waits for the file to come back.
            cannot_rewrite = self.is_deleted() && (cannot_rewrite || !self.rewrite());
            self.is_lost.store(cannot_rewrite, Ordering::Relaxed);

            if self.is_requested.swap(false, Ordering::Relaxed)
                && let Err(error) = self.share(&node).await
            {
                tracing::warn!(%error, "cannot send the data keys to a member that lacks one");
            }

            let active = service
                .read_local(|view| query::data_key(view.store))
                .ok()
                .and_then(|read| Some(read.value?.id));

            if may_warn && service.has_clear_keys() {
                may_warn = false;
                tracing::warn!(
                    file = %self.path.display(),
                    "the keys in the state are not encrypted with this file's data key, as after the restore of an older backup: run `mesto cluster rotate data-key`"
                );
            }

            let missing = active.filter(|id| !self.keys.contains(*id));
            *self.missing.lock() = missing;
            if let Some(id) = missing {
                let cause = match self.find(&node, id).await {
                    Ok(()) => "waiting for a member that has it".to_owned(),
                    Err(error) => format!("{error:#}"),
                };
                if !self.keys.contains(id) && logged_cause.as_ref() != Some(&cause) {
                    tracing::error!(
                        key = %id,
                        file = %self.path.display(),
                        cause,
                        "the data key is missing"
                    );
                    logged_cause = Some(cause);
                }
                tokio::time::sleep(RETRY_INTERVAL).await;
            } else if logged_cause.take().is_some() {
                tracing::info!("the missing data key is back");
            }

            tick(CHECK_INTERVAL).await;
        }
    }

    /// Looks for a key in the file, and asks the other members if it is not there.
    async fn find(&self, node: &Node, id: DataKeyId) -> anyhow::Result<()> {
        tokio::task::block_in_place(|| self.load())?;
        if !self.keys.contains(id) {
            run(node, &[RotationStep::RequestDataKey(id)]).await?;
        }
        Ok(())
    }

    async fn share(&self, node: &Node) -> anyhow::Result<()> {
        let keys = tokio::task::block_in_place(|| self.load())?;
        Ok(run(node, &[RotationStep::StoreDataKeys(keys)]).await?)
    }
}

/// Makes a data key and has every member, this node included, store it.
pub(in crate::node) async fn distribute_new(node: &Node) -> Result<DataKeyId, ControlError> {
    let key = Secret::random();
    run(node, &[RotationStep::StoreDataKeys(vec![key.expose().to_owned()])]).await?;
    Ok(DataKeys::id_of(key.expose()))
}
