//! An archive's files in a directory, which may be on a network file system.

use std::fs::{self, DirBuilder, DirEntry, File};
use std::io::{self, ErrorKind, Write};
use std::ops::Range;
use std::os::unix::fs::{DirBuilderExt as _, FileExt as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context as _;
use bytes::Bytes;
use tempfile::NamedTempFile;

use super::store::{ArchiveStore, Object, PIECE_BYTES, Upload};

const PARTIAL_PREFIX: &str = ".partial-";
/// A partial file that has not been written for this long is abandoned.
const MAX_PARTIAL_AGE: Duration = Duration::from_secs(24 * 3_600);

/// The store at a root directory. It never creates the root: that would hide a volume that is not
/// mounted.
pub(super) struct DirectoryStore(pub(super) PathBuf);

/// Creates a folder and its parents, durably and for this user only.
pub(super) fn create_folder(path: &Path) -> io::Result<()> {
    if let Some(parent) = path.parent()
        && !parent.is_empty()
        && !parent.exists()
    {
        create_folder(parent)?;
    }
    create_in_parent(path)
}

fn create_in_parent(path: &Path) -> io::Result<()> {
    match DirBuilder::new().mode(0o700).create(path) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists => Ok(()),
        created => created.and_then(|()| File::open(path.join(".."))?.sync_all()),
    }
}

fn entries(folder: &Path) -> anyhow::Result<Vec<DirEntry>> {
    let entries = fs::read_dir(folder).and_then(Iterator::collect);
    entries.with_context(|| format!("cannot list {}", folder.display()))
}

/// `None` for a file that is absent, as one is that another node has just pruned.
fn if_present<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        other => other.map(Some),
    }
}

impl DirectoryStore {
    /// Adds to `found` the files at any depth below `folder` whose names sort after `after`.
    fn walk(&self, folder: &str, after: &str, found: &mut Vec<Object>) -> io::Result<()> {
        let Some(entries) = if_present(fs::read_dir(self.0.join(folder)))? else {
            return Ok(());
        };

        for entry in entries {
            let entry = entry?;
            let name = format!("{folder}/{}", entry.file_name().to_string_lossy());
            if entry.file_type()?.is_dir() {
                if *name > *after || after.starts_with(&name) {
                    self.walk(&name, after, found)?;
                }
            } else if *name > *after
                && let Some(metadata) = if_present(fs::metadata(entry.path()))?
            {
                found.push(Object { name, bytes: metadata.len() });
            }
        }
        Ok(())
    }

    /// Creates the folders of `name`, and a partial file in the root that gets that name when it
    /// is finished.
    fn begin(&self, name: &str) -> io::Result<PartialFile> {
        let mut folder = self.0.clone();
        if let Some(parent) = Path::new(name).parent() {
            for part in parent {
                folder.push(part);
                create_in_parent(&folder)?;
            }
        }

        let mut builder = tempfile::Builder::new();
        Ok(PartialFile {
            file: builder.prefix(PARTIAL_PREFIX).tempfile_in(&self.0)?,
            folder,
            target: self.0.join(name),
            unsynced_bytes: 0,
        })
    }
}

impl ArchiveStore for DirectoryStore {
    fn folders(&self, folder: &str) -> anyhow::Result<Vec<String>> {
        let path = self.0.join(folder);
        if self.0.is_dir() && !path.exists() {
            return Ok(Vec::new());
        }

        let entries = entries(&path)?.into_iter();
        let folders = entries.filter(|entry| entry.path().is_dir());
        Ok(folders.filter_map(|entry| entry.file_name().into_string().ok()).collect())
    }

    fn list(&self, folder: &str, after: &str) -> anyhow::Result<Vec<Object>> {
        let mut found = Vec::new();
        // A missing folder is an empty one, but a missing root is an error.
        self.walk(folder, after, &mut found)
            .and_then(|()| fs::metadata(&self.0))
            .with_context(|| format!("cannot list {}", self.0.join(folder).display()))?;
        Ok(found)
    }

    fn read(&self, name: &str, range: Range<u64>) -> anyhow::Result<Bytes> {
        let path = self.0.join(name);
        let mut piece = vec![0; usize::try_from(range.end - range.start)?];
        File::open(&path)
            .and_then(|file| file.read_exact_at(&mut piece, range.start))
            .with_context(|| format!("cannot read {}", path.display()))?;
        Ok(piece.into())
    }

    fn get(&self, name: &str) -> anyhow::Result<Option<Bytes>> {
        let path = self.0.join(name);
        let bytes = if_present(fs::read(&path));
        Ok(bytes.with_context(|| format!("cannot read {}", path.display()))?.map(Bytes::from))
    }

    fn create(&self, name: &str) -> anyhow::Result<Box<dyn Upload>> {
        let partial =
            self.begin(name).with_context(|| format!("cannot write to {}", self.0.display()))?;
        Ok(Box::new(partial))
    }

    fn remove(&self, names: &[&str]) -> anyhow::Result<()> {
        for name in names {
            let path = self.0.join(name);
            if_present(fs::remove_file(&path))
                .with_context(|| format!("cannot remove {}", path.display()))?;
            if let Some((folder, _)) = name.rsplit_once('/') {
                // This fails until the folder's last file is gone.
                let _ = fs::remove_dir(self.0.join(folder));
            }
        }
        Ok(())
    }

    fn remove_partial_files(&self) -> anyhow::Result<()> {
        for entry in entries(&self.0)? {
            let name = entry.file_name();
            let name = name.to_string_lossy();
            let modified = entry.metadata().and_then(|metadata| metadata.modified());
            #[expect(clippy::disallowed_methods, reason = "the machine's clock dated the file")]
            let age = modified.ok().and_then(|at| at.elapsed().ok());
            if name.starts_with(PARTIAL_PREFIX) && age > Some(MAX_PARTIAL_AGE) {
                self.remove(&[&name])?;
            }
        }
        Ok(())
    }

    fn remove_empty_folders(&self) {
        remove_if_empty(&self.0);
    }
}

/// Removes a folder that holds nothing but empty folders. It follows no link below it.
fn remove_if_empty(folder: &Path) {
    for entry in entries(folder).unwrap_or_default() {
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            remove_if_empty(&entry.path());
        }
    }
    let _ = fs::remove_dir(folder);
}

/// A file that is being written. Dropped unfinished, it removes its file.
struct PartialFile {
    file: NamedTempFile,
    folder: PathBuf,
    target: PathBuf,
    unsynced_bytes: usize,
}

impl Write for PartialFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.file.write(bytes)?;
        self.unsynced_bytes += written;
        // One long sync at the end would hold up the log's syncs, if both are on one disk.
        if self.unsynced_bytes >= PIECE_BYTES {
            self.flush()?;
        }
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.unsynced_bytes = 0;
        self.file.as_file().sync_data()
    }
}

impl Upload for PartialFile {
    fn finish(mut self: Box<Self>) -> anyhow::Result<()> {
        let name = self.target.display().to_string();
        let finished = self.flush().and_then(|()| {
            self.file.persist(&self.target)?;
            File::open(&self.folder)?.sync_all()
        });
        finished.with_context(|| format!("cannot write {name}"))
    }
}
