//! Branches: the folders of one cluster, when a copy of its machine has written to the same place.
//!
//! ```text
//! CLUSTER                    the first history
//! CLUSTER-fork-TAG           the history of a writer that found somebody else's entries in its folder
//! CLUSTER-moved-INDEX-TAG    the history of a single node at other addresses than its recorded ones
//! ```
//!
//! A moved node cannot know whether it is a copy. `INDEX` is where the folder that it left ended,
//! or 0 if that had other entries already. If that folder goes beyond `INDEX`, the node at the
//! recorded addresses has written on.

use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use anyhow::Context as _;
use mesto_raft::random_u64;
use serde::{Deserialize, Serialize};

use super::foreign::ForeignEntries;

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
    /// The folder that a moved node has left.
    pub(super) origin: Option<String>,
    /// The folders that it wrote to during earlier moves. They hold no other history.
    pub(super) earlier: Vec<String>,
    /// The entries that made it leave a folder, as they were at that time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) foreign: Option<ForeignEntries>,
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
            origin: None,
            earlier: Vec::new(),
            foreign: None,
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

    pub(super) fn moved_at(&self) -> Option<u64> {
        FolderName::parse(&self.folder)?.moved_at
    }

    /// The branch after this one, in a new folder with a random tag.
    fn next(&self, kind: &str, origin: Option<String>) -> Self {
        let cluster = &self.folder[..CLUSTER_ID_CHARS];
        let tag = random_u64() >> 32;
        Self {
            changes: self.changes + 1,
            folder: format!("{cluster}-{kind}-{tag:08x}"),
            origin,
            earlier: self.earlier.clone(),
            foreign: self.foreign.clone(),
        }
    }

    /// The branch for a writer that has found other entries in this one.
    pub(super) fn forked(&self, foreign: Option<ForeignEntries>) -> Self {
        match self.origin {
            Some(_) => self.next("moved-0", self.origin.clone()),
            None => Self { foreign, ..self.next("fork", None) },
        }
    }

    /// The branch for a node that has moved while this one ends at `index`.
    pub(super) fn moved(&self, index: u64) -> Self {
        self.next(&format!("moved-{index}"), Some(self.folder.clone()))
    }

    /// The branch for a moved node whose addresses are recorded now, but which cannot go back. A
    /// restore no longer takes it for a copy.
    pub(super) fn settled(&self) -> Self {
        let mut next = self.next("fork", None);
        next.earlier.push(self.folder.clone());
        next
    }

    /// The branch that a moved node has left.
    pub(super) fn returned(&self) -> Option<Self> {
        Some(Self {
            changes: self.changes + 1,
            folder: self.origin.clone()?,
            origin: None,
            earlier: [&self.earlier[..], std::slice::from_ref(&self.folder)].concat(),
            foreign: self.foreign.clone(),
        })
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
        let moved = first.moved(17);
        moved.store(data.path()).expect("it is writable");
        assert_eq!(Branch::load(data.path(), &cluster), moved);
        assert_eq!(Branch::load(data.path(), &"b".repeat(32)).changes, 0);
        let back = moved.returned().expect("it has an origin");
        assert!(back > moved && back.folder == cluster && back.earlier == [&*moved.folder]);
        let indexes = [first.forked(None), moved.forked(None), moved].map(|it| it.moved_at());
        assert_eq!(indexes, [None, Some(0), Some(17)]);
        for other in [".old", "-copy", "-fork-../x", "0"] {
            assert_eq!(FolderName::parse(&format!("{cluster}{other}")), None);
        }
    }
}
