//! The destination of a backup: a file that is replaced atomically, or a stream written once.

use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, BufWriter, ErrorKind, IsTerminal as _, Write as _};
use std::os::fd::AsFd as _;
use std::os::unix::fs::{FileTypeExt as _, MetadataExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use age::stream::StreamWriter;
use anyhow::{Context as _, ensure};
use mesto_raft::BackupInfo;
use mesto_storage::snapshot::StreamCheck;

use crate::archive::AgeRecipient;

pub(super) struct Destination {
    /// The destination's name in messages.
    pub(super) name: String,
    /// How many bytes were written.
    pub(super) bytes: u64,
    file: File,
    /// Takes the pieces in place of `file`, if the backup is encrypted.
    encrypting: Option<StreamWriter<BufWriter<File>>>,
    /// Checks a backup on its way, if it cannot be read again.
    check: Box<StreamCheck>,
    kind: DestinationKind,
}

enum DestinationKind {
    /// A regular file: written under another name, checked, then renamed.
    File(PartialFile),
    /// Standard output, a pipe or a device: checked as it is written.
    Stream,
}

impl Destination {
    /// Opens `path`; `-` is standard output. A named pipe blocks until it has a reader.
    pub(super) fn open(path: &Path) -> anyhow::Result<Self> {
        let name = path.display().to_string();
        ensure!(!path.is_dir(), "{name} is a directory: name a file in it");

        let stdout = io::stdout()
            .as_fd()
            .try_clone_to_owned()
            .map(File::from)
            .context("cannot open standard output")?;
        if name == "-" {
            return Self::stream("standard output".to_owned(), stdout);
        }

        match fs::metadata(path) {
            Ok(found) if is_same_file(&found, &stdout) => Self::stream(name, stdout),
            Ok(found) if !found.is_file() || is_descriptor(path) => {
                let file = OpenOptions::new()
                    .write(true)
                    .append(found.is_file())
                    .open(path)
                    .with_context(|| format!("cannot open {name}"))?;
                Self::stream(name, file)
            }
            _ => {
                let partial = PartialFile::beside(path)?;
                Ok(Self::new(name, partial.create()?, DestinationKind::File(partial)))
            }
        }
    }

    fn stream(name: String, file: File) -> anyhow::Result<Self> {
        ensure!(
            !file.is_terminal(),
            "{name} is a terminal, and a backup is binary and holds secrets: redirect it, or name a file"
        );
        Ok(Self::new(name, file, DestinationKind::Stream))
    }

    fn new(name: String, file: File, kind: DestinationKind) -> Self {
        Self { name, bytes: 0, file, encrypting: None, check: Box::default(), kind }
    }

    /// Encrypts the backup that is about to be written.
    pub(super) fn encrypt_to(&mut self, recipient: &AgeRecipient) -> anyhow::Result<()> {
        // A stream may have the header of an attempt that broke off before its first piece.
        if self.encrypting.is_none() {
            self.encrypting = Some(recipient.wrap(self.file.try_clone()?)?);
        }
        Ok(())
    }

    pub(super) fn is_encrypted(&self) -> bool {
        self.encrypting.is_some()
    }

    pub(super) fn is_stream(&self) -> bool {
        matches!(self.kind, DestinationKind::Stream)
    }

    pub(super) fn write(&mut self, piece: &[u8]) -> anyhow::Result<()> {
        if self.is_stream() || self.is_encrypted() {
            self.check.push(piece).with_context(|| invalid(&self.name))?;
        }

        let written = match &mut self.encrypting {
            Some(encrypting) => encrypting.write_all(piece),
            None => self.file.write_all(piece),
        };
        written.with_context(|| format!("cannot write the backup to {}", self.name))?;
        self.bytes += piece.len() as u64;
        Ok(())
    }

    /// Discards the written data, so that another node's backup can take its place. This is
    /// impossible for a stream.
    pub(super) fn restart(&mut self) -> anyhow::Result<()> {
        match &self.kind {
            DestinationKind::File(partial) => {
                self.encrypting = None;
                *self.check = StreamCheck::default();
                self.file = partial.create()?;
            }
            DestinationKind::Stream => ensure!(
                self.bytes == 0,
                "the {} bytes written to {} are an incomplete backup; discard them",
                self.bytes,
                self.name
            ),
        }
        self.bytes = 0;
        Ok(())
    }

    /// Syncs and checks the backup, and gives a file its name. Returns the backup's header and its
    /// number of pairs.
    pub(super) fn finish(mut self) -> anyhow::Result<(BackupInfo, u64)> {
        let is_readable = !self.is_stream() && !self.is_encrypted();
        if let Some(encrypting) = self.encrypting.take() {
            let finished = encrypting.finish().and_then(|mut buffer| buffer.flush());
            finished.with_context(|| format!("cannot write the backup to {}", self.name))?;
        }
        match self.file.sync_all() {
            Err(error) if self.is_stream() && lacks_sync(&self.file, &error) => {}
            synced => synced.with_context(|| format!("cannot sync {}", self.name))?,
        }

        let checked = match &self.kind {
            DestinationKind::File(partial) if is_readable => super::check(&partial.path)?,
            _ => {
                let summary = self.check.finish().with_context(|| invalid(&self.name))?;
                let info =
                    BackupInfo::read(self.check.head()).with_context(|| invalid(&self.name))?;
                (info, summary.entries)
            }
        };
        if let DestinationKind::File(partial) = self.kind {
            partial.keep()?;
        }
        Ok(checked)
    }
}

fn invalid(name: &str) -> String {
    format!("the backup written to {name} is incomplete or damaged; discard it")
}

/// Whether a sync has failed only because `file` cannot be synced, as pipes and most devices
/// cannot. Linux has one error for that. macOS has several, so the file's type counts too.
fn lacks_sync(file: &File, error: &io::Error) -> bool {
    let kind = file.metadata().map(|found| found.file_type());
    let has_no_storage = kind.is_ok_and(|kind| !kind.is_file() && !kind.is_block_device());
    error.kind() == ErrorKind::InvalidInput || (cfg!(target_os = "macos") && has_no_storage)
}

fn is_same_file(found: &Metadata, file: &File) -> bool {
    file.metadata().is_ok_and(|other| (other.dev(), other.ino()) == (found.dev(), found.ino()))
}

/// Whether `path` names an open descriptor, as `/dev/stderr` and `/dev/fd/3` do. It may lead to a
/// regular file, but a rename would replace the link.
fn is_descriptor(path: &Path) -> bool {
    // On macOS the entries of `/dev/fd` are not links, so a link to one ends there.
    if path.canonicalize().is_ok_and(|target| target.starts_with("/dev/fd")) {
        return true;
    }

    let directory = directory_of(path).canonicalize().unwrap_or_default();
    let is_special = directory == Path::new("/dev") || directory.starts_with("/proc");
    (is_special && path.is_symlink()) || directory == Path::new("/dev/fd")
}

fn directory_of(path: &Path) -> &Path {
    let parent = path.parent().filter(|parent| *parent != Path::new(""));
    parent.unwrap_or(Path::new("."))
}

/// The file while it is being fetched; it disappears unless it is kept.
struct PartialFile {
    path: PathBuf,
    target: PathBuf,
}

impl PartialFile {
    fn beside(target: &Path) -> anyhow::Result<Self> {
        let name =
            target.file_name().with_context(|| format!("{} names no file", target.display()))?;
        let directory = directory_of(target);
        ensure!(
            directory.is_dir(),
            "there is no directory {} to put the backup into",
            directory.display()
        );
        Ok(Self {
            path: directory.join(format!("{}.partial", name.to_string_lossy())),
            target: target.to_owned(),
        })
    }

    /// Creates the file, readable by its owner only, since it holds secrets.
    fn create(&self) -> anyhow::Result<File> {
        // One that was left behind may be readable by others.
        self.remove();
        let mut options = OpenOptions::new();
        options.write(true).create_new(true).mode(0o600);
        options.open(&self.path).with_context(|| format!("cannot create {}", self.path.display()))
    }

    /// Renames the file to its target, and syncs the directory so that the rename is durable.
    fn keep(self) -> anyhow::Result<()> {
        fs::rename(&self.path, &self.target)
            .and_then(|()| File::open(directory_of(&self.target))?.sync_all())
            .with_context(|| format!("cannot put the backup at {}", self.target.display()))
    }

    fn remove(&self) {
        // It may not be there, or be in its place already.
        drop(fs::remove_file(&self.path));
    }
}

impl Drop for PartialFile {
    fn drop(&mut self) {
        self.remove();
    }
}
