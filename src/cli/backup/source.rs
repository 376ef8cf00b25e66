//! The source of a restore: a backup file, or a chain of an archive.
//!
//! All of it is fetched, decrypted and checked before a node's directory is touched.
//!
//! Decrypted data goes into temporary files without a name, which the system removes however the
//! command ends.

use std::fmt::Display;
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Read, Seek as _, Write as _};
use std::os::unix::fs::{FileExt as _, FileTypeExt as _};
use std::path::Path;
use std::sync::Arc;
use std::thread;

use anyhow::{Context as _, bail, ensure};
use indicatif::ProgressBar;
use mesto_raft::{App as _, BackupInfo, LogSegment, RestoreSource, describe_formats};
use mesto_storage::{SnapshotReader, StorageError, snapshot};

use super::history::Place;
use super::until::Until;
use super::{local_s3_options, progress, show_time};
use crate::archive::{Archive, Base, Identities, Location, Segment, is_encrypted};
use crate::cli::say;
use crate::node::BookingApp;

/// How many segments are fetched at once. An archive has up to one for each second.
const MAX_FETCHES: usize = 16;

pub(in crate::cli) struct Source {
    base: Arc<dyn SnapshotReader>,
    pub(super) info: BackupInfo,
    /// How many key-value entries the base has.
    pub(super) entries: u64,
    /// The segments to replay, each behind its length.
    segments: Option<File>,
    /// The last index to restore.
    pub(super) last: u64,
    /// Its folder, if it is from an archive.
    pub(in crate::cli) folder: Option<Location>,
}

impl Source {
    /// Fetches and checks the source. `from` is a backup file, or the location of an archive.
    pub(in crate::cli) fn fetch(
        from: &Path,
        until: Option<Until>,
        branch: Option<usize>,
        identity: Option<&Path>,
    ) -> anyhow::Result<Self> {
        let identities = read_identities(identity)?;
        let location = Location::parse(from)?;

        let source = if Location::is_url(from) || from.is_dir() {
            Self::of_archive(&location, until, branch, &identities)?
        } else {
            let source = Self::of_file(from, &identities)?;
            ensure!(branch.is_none(), "{location} is a single backup: leave out --branch");
            ensure!(
                until.is_none(),
                "{location} is a single backup, of index {} and {}: --until needs the archive of a continuous backup",
                source.info.index,
                show_time(source.info.now_ms)
            );
            source
        };

        check_format(&location, &source.info)?;
        Ok(source)
    }

    pub(super) fn of_file(path: &Path, identities: &Identities) -> anyhow::Result<Self> {
        let name = path.display().to_string();
        let copy = copy_pipe(path).with_context(|| format!("cannot read {name}"))?;
        let is_piped = copy.is_some();
        // If the file cannot be opened, `open_file` says why.
        let file = if !is_piped && path.is_file() { File::open(path).ok() } else { copy };

        let base = match file {
            Some(file) if is_encrypted(&file) => {
                let bar = progress::bytes("decrypting", file.metadata()?.len());
                identities
                    .decrypt(&name, bar.wrap_read(file))
                    .and_then(|mut plain| spool(&mut plain))
                    .with_context(|| format!("cannot read {name}"))?
            }
            Some(file) if is_piped => Arc::new(Spooled { bytes: file.metadata()?.len(), file }),
            _ => snapshot::open_file(path)?,
        };
        Self::of_base(base).with_context(|| format!("{name} is not a valid backup"))
    }

    fn of_base(base: Arc<dyn SnapshotReader>) -> anyhow::Result<Self> {
        let (info, entries) =
            BackupInfo::check(&*progress::reading("checking", Arc::clone(&base)))?;
        Ok(Self { base, last: info.index, info, entries, segments: None, folder: None })
    }

    fn of_archive(
        location: &Location,
        until: Option<Until>,
        branch: Option<usize>,
        identities: &Identities,
    ) -> anyhow::Result<Self> {
        let folder = Place::open(location, &local_s3_options())?.into_folder_for(until)?;
        let catalog = folder.catalog_for(until, branch, identities)?;
        let archive = &folder.archive;
        let location = &archive.location;
        let base = &catalog.bases[0];
        let end = catalog.last_index();

        // A time has no index yet: aim for the next base, and let `add_segments` stop earlier.
        let (target, time_ms) = match until {
            Some(Until::Index(index)) => (index, None),
            Some(Until::Time(time_ms)) => {
                (catalog.bases.get(1).map_or(end, |next| next.index), Some(time_ms))
            }
            None => (end, None),
        };

        // The folder has the moment, but one of two writers in it may not.
        ensure!(
            target <= end,
            "{location} has no index {target}: it ends at index {end}, {}",
            show_time(catalog.last_time_ms())
        );

        let replay = catalog.replay(base, target);
        let mut source = Self::of_chain(archive, base, identities)?;
        let has_later_entry =
            source.add_segments(archive, &replay.segments, identities, time_ms)?;
        source.last = source.last.min(target);
        source.folder = Some(location.clone());

        // A gap after the requested time does no harm.
        let has_moment = has_later_entry || time_ms == Some(base.time_ms);
        if !has_moment && let Some(gap) = &replay.gap {
            bail!(
                "{location} has a gap: entries {} to {} are missing. Put their files back, or \
                 restore what comes before them with --until {}",
                gap.start(),
                gap.end(),
                replay.last
            );
        }

        say(&format!("archive      {location}"));
        if source.last == end
            && let Some(until @ Until::Time(_)) = until
        {
            say(&format!("note         it has no write after {until}: all of it is restored"));
        }
        Ok(source)
    }

    /// Fetches the base of a chain.
    pub(super) fn of_chain(
        archive: &Archive,
        base: &Base,
        identities: &Identities,
    ) -> anyhow::Result<Self> {
        let name = archive.location.join(&base.object.name);
        let bar = progress::bytes("fetching the base", base.object.bytes);
        let file = archive
            .read(&base.object, identities, move |stored| Box::new(bar.wrap_read(stored)))
            .and_then(|mut plain| spool(&mut plain))
            .with_context(|| format!("cannot read {name}"))?;

        let damaged =
            || format!("{name} is damaged (move it away to restore from the base before it)");
        let source = Self::of_base(file).with_context(damaged)?;
        ensure!(
            (source.info.index, source.info.now_ms) == (base.index, base.time_ms),
            "{name} is another base than its name says"
        );
        Ok(source)
    }

    /// Fetches the segments that follow the base, and moves `last` to their end. With `time_ms`, it
    /// stops before the first entry after that time, and returns whether it met one.
    pub(super) fn add_segments(
        &mut self,
        archive: &Archive,
        segments: &[&Segment],
        identities: &Identities,
        time_ms: Option<u64>,
    ) -> anyhow::Result<bool> {
        let total = segments.iter().map(|segment| segment.object.bytes).sum();
        let bar = progress::bytes("fetching the log", total);
        let mut file = BufWriter::new(tempfile::tempfile().with_context(no_room)?);

        let batches = segments.chunks(MAX_FETCHES).flat_map(|batch| {
            let fetched = fetch_all(archive, batch, identities);
            batch.iter().zip(fetched)
        });
        let mut first_later_index = None;
        for (listed, fetched) in batches {
            let checked = fetched.and_then(|(segment, bytes)| {
                self.check_segment(&segment, listed)?;
                Ok((segment, bytes))
            });
            let (segment, bytes) = checked.with_context(|| {
                let name = archive.location.join(&listed.object.name);
                format!("cannot read {name} (--until {} restores what comes before it)", self.last)
            })?;

            file.write_all(&bytes.len().to_ne_bytes())
                .and_then(|()| file.write_all(&bytes))
                .with_context(no_room)?;
            bar.inc(listed.object.bytes);

            if let Some(time_ms) = time_ms {
                first_later_index = segment.first_after(time_ms)?;
            }
            self.last = first_later_index.map_or(segment.last(), |index| index - 1);
            if first_later_index.is_some() {
                break;
            }
        }

        let file =
            file.into_inner().map_err(io::IntoInnerError::into_error).with_context(no_room)?;
        self.segments = Some(file);
        Ok(first_later_index.is_some())
    }

    /// Checks that a fetched segment has the entries that its name says, and is of the base's
    /// cluster.
    fn check_segment(&self, segment: &LogSegment, listed: &Segment) -> anyhow::Result<()> {
        ensure!(
            (segment.first(), segment.last()) == (listed.first, listed.last),
            "it has other entries than its name says"
        );
        ensure!(Some(segment.cluster()) == self.info.cluster, "it belongs to another cluster");
        Ok(())
    }

    /// The digest that the restored state must have, if nothing is replayed. Segments bring their
    /// own.
    pub(in crate::cli) fn digest(&self) -> Option<String> {
        (self.last == self.info.index).then(|| self.info.digest.clone())
    }

    pub(in crate::cli) fn into_restore_source(self) -> io::Result<RestoreSource> {
        let base = progress::reading("restoring", self.base);
        let Some(mut file) = self.segments else {
            return Ok(RestoreSource::Backup(base));
        };

        let total = file.stream_position()?;
        file.rewind()?;
        let mut file = BufReader::new(file);

        let mut bar = None;
        let next_segment = move || {
            // The bar is made for the first segment and not earlier, or two bars would share a
            // line.
            let bar: &ProgressBar = bar.get_or_insert_with(|| progress::bytes("replaying", total));
            (bar.position() < total).then(|| read_spooled(&mut bar.wrap_read(&mut file)))
        };
        Ok(RestoreSource::Archive {
            base,
            segments: Box::new(std::iter::from_fn(next_segment)),
            last: self.last,
        })
    }
}

/// Refuses a backup of a format that this build cannot run.
pub(in crate::cli) fn check_format(
    location: &dyn Display,
    info: &BackupInfo,
) -> anyhow::Result<()> {
    let ours = BookingApp.formats();
    ensure!(
        ours.contains(&info.format),
        "{location} was written by mesto {} in format {}, and this build runs {}: restore it with a build that runs its format",
        info.version,
        info.format,
        describe_formats(&ours)
    );
    Ok(())
}

pub(super) fn read_identities(file: Option<&Path>) -> anyhow::Result<Identities> {
    file.map_or_else(|| Ok(Identities::default()), Identities::read)
}

/// A decoded segment, with the bytes that it was decoded from.
type Fetched = anyhow::Result<(LogSegment, Vec<u8>)>;

pub(super) fn fetch_segment(
    archive: &Archive,
    segment: &Segment,
    identities: &Identities,
) -> Fetched {
    let plain = archive.read(&segment.object, identities, |stored| stored)?;
    let mut bytes = Vec::new();
    let mut plain = plain.take(LogSegment::MAX_BYTES as u64);
    plain.read_to_end(&mut bytes).map_err(name_damage)?;
    Ok((LogSegment::decode(&bytes).context("it is damaged")?, bytes))
}

/// Fetches each segment of `batch` on a thread of its own. The results keep the order of `batch`.
fn fetch_all(archive: &Archive, batch: &[&Segment], identities: &Identities) -> Vec<Fetched> {
    thread::scope(|scope| {
        let mut threads = Vec::new();
        for segment in batch {
            threads.push(scope.spawn(|| fetch_segment(archive, segment, identities)));
        }
        let results = threads.into_iter().map(thread::ScopedJoinHandle::join);
        results
            .map(|result| result.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
            .collect()
    })
}

/// Reports a failure to decrypt as damage. Failures of the store have the kind `Other`; the rest
/// are age's.
fn name_damage(error: io::Error) -> anyhow::Error {
    match error.kind() {
        io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof => {
            anyhow::Error::new(error).context("it is damaged")
        }
        _ => error.into(),
    }
}

/// Reads the next segment from the temporary file that [`Source::add_segments`] wrote.
fn read_spooled(file: &mut dyn Read) -> io::Result<LogSegment> {
    let mut length = [0; size_of::<usize>()];
    file.read_exact(&mut length)?;
    let mut bytes = vec![0; usize::from_ne_bytes(length)];
    file.read_exact(&mut bytes)?;
    LogSegment::decode(&bytes)
}

/// The message for a failed write to a temporary file.
pub(super) fn no_room() -> String {
    let folder = std::env::temp_dir();
    format!("cannot write to {}; TMPDIR names another place for temporary files", folder.display())
}

/// A copy of standard input for `-`, or of the pipe at `path`, because a backup is read twice.
/// `None` for anything else.
fn copy_pipe(path: &Path) -> io::Result<Option<File>> {
    let mut pipe: Box<dyn Read> = if path == Path::new("-") && !path.exists() {
        Box::new(io::stdin())
    } else if path.metadata().is_ok_and(|found| found.file_type().is_fifo()) {
        Box::new(File::open(path)?)
    } else {
        return Ok(None);
    };

    let mut copy = tempfile::tempfile()?;
    io::copy(&mut pipe, &mut copy)?;
    copy.rewind()?;
    Ok(Some(copy))
}

/// Copies decrypted data into a temporary file, which can be read at any offset.
fn spool(plain: &mut dyn Read) -> anyhow::Result<Arc<dyn SnapshotReader>> {
    let mut file = tempfile::tempfile().with_context(no_room)?;
    let mut piece = vec![0; 256 << 10];
    let mut bytes = 0;
    loop {
        let count = plain.read(&mut piece).map_err(name_damage)?;
        if count == 0 {
            return Ok(Arc::new(Spooled { file, bytes }));
        }
        file.write_all(&piece[..count]).with_context(no_room)?;
        bytes += count as u64;
    }
}

struct Spooled {
    file: File,
    bytes: u64,
}

impl SnapshotReader for Spooled {
    fn len(&self) -> u64 {
        self.bytes
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError> {
        self.file.read_exact_at(buffer, offset).map_err(|error| StorageError::Io {
            action: "read the fetched backup".into(),
            source: Arc::new(error),
        })
    }
}
