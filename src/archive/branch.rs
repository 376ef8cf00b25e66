//! Branches: the folders of one cluster. Each holds one history.
//!
//! ```text
//! CLUSTER                    the first history
//! CLUSTER-fork-TAG           the history after an operator has given up the end of the folder before
//! CLUSTER-moved-INDEX-TAG    up to version 0.7, that of a single node at other addresses
//! ```
//!
//! `INDEX` is where the folder that the node left ended, or 0 if that had other entries already.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use anyhow::Context as _;
use mesto_raft::random_u64;
use serde::{Deserialize, Serialize};

const FILE: &str = "backup-branch";
const CLUSTER_ID_CHARS: usize = 32;

/// The meaning of a folder's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FolderName<'a> {
    pub(crate) cluster: &'a str,
    /// `INDEX`, in the folder of a moved node.
    pub(crate) moved_at: Option<u64>,
}

impl<'a> FolderName<'a> {
    pub(crate) fn parse(name: &'a str) -> Option<Self> {
        let is_hex = |text: &str| text.bytes().all(|byte| byte.is_ascii_hexdigit());
        let parts: Vec<&str> = name.split('-').collect();
        let (cluster, moved_at) = match parts[..] {
            [cluster] => (cluster, None),
            [cluster, "fork", tag] if is_hex(tag) => (cluster, None),
            [cluster, "moved", index, tag] if is_hex(tag) => (cluster, Some(index.parse().ok()?)),
            _ => return None,
        };
        (cluster.len() == CLUSTER_ID_CHARS && is_hex(cluster)).then_some(Self { cluster, moved_at })
    }
}

/// The folder that a cluster writes to. Each voter keeps it in its data directory, and takes over a
/// later one from the others.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Branch {
    /// How often the folder has changed.
    changes: u32,
    pub(super) folder: String,
    /// The `moved` folders that it has left. They hold no other history.
    pub(super) earlier: Vec<String>,
}

impl Branch {
    /// Reads the stored branch of `cluster`. Without one, it is the first: the folder with the
    /// cluster's id as its name.
    pub(super) fn load(data_dir: &Path, cluster: &str) -> Self {
        let bytes = fs::read(data_dir.join(FILE)).unwrap_or_default();
        let stored =
            serde_json::from_slice::<Self>(&bytes).ok().filter(|branch| branch.belongs_to(cluster));
        stored.unwrap_or_else(|| Self {
            changes: 0,
            folder: cluster.to_owned(),
            earlier: Vec::new(),
        })
    }

    pub(super) fn store(&self, data_dir: &Path) -> anyhow::Result<()> {
        let path = data_dir.join(FILE);
        let write = || -> std::io::Result<()> {
            let partial = path.with_added_extension("partial");
            let mut file = File::create(&partial)?;
            file.write_all(&serde_json::to_vec(self)?)?;
            file.sync_all()?;
            fs::rename(partial, &path)?;
            File::open(data_dir)?.sync_all()
        };
        write().with_context(|| format!("cannot write {}", path.display()))
    }

    pub(super) fn belongs_to(&self, cluster: &str) -> bool {
        FolderName::parse(&self.folder).is_some_and(|name| name.cluster == cluster)
    }

    /// The branch after this one, in a new folder with a random tag.
    pub(super) fn forked(&self) -> Self {
        let cluster = &self.folder[..CLUSTER_ID_CHARS];
        let folder = format!("{cluster}-fork-{:08x}", random_u64() >> 32);
        Self { changes: self.changes + 1, folder, earlier: self.earlier.clone() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_branch_survives_a_restart_and_its_name_tells_where_it_began() {
        let data = tempfile::tempdir().expect("a folder");
        let cluster = "a".repeat(32);
        let first = Branch::load(data.path(), &cluster);
        let forked = first.forked();
        forked.store(data.path()).expect("it is writable");
        assert_eq!(Branch::load(data.path(), &cluster), forked);
        assert_eq!(Branch::load(data.path(), &"b".repeat(32)).changes, 0);
        let moved = format!("{cluster}-moved-17-0a");
        let indexes =
            [&forked.folder, &moved].map(|name| FolderName::parse(name).map(|it| it.moved_at));
        assert_eq!(indexes, [Some(None), Some(Some(17))]);
        for other in [".old", "-copy", "-fork-../x", "0"] {
            assert_eq!(FolderName::parse(&format!("{cluster}{other}")), None);
        }
    }
}
