//! The daily backup that a node keeps beside its data while the cluster has no archive.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Write};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, ensure};
use futures_util::StreamExt as _;
use jiff::{Timestamp, ToSpan as _, civil::Date, tz::TimeZone};
use mesto_raft::{App as _, BackupInfo, Node};
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{Clock as _, SystemClock};
use mesto_storage::snapshot::{self, StreamCheck};
use tokio::runtime::Handle;

use super::BookingApp;
use super::disk::DiskSpace;
use super::settings::LiveSettings;
use crate::archive::{AgeRecipient, is_encrypted, trusted_time_ms};

const KEPT_FILES: usize = 7;
/// How long they stay once there is an archive.
const KEPT_DAYS: i32 = 7;
const EXTENSION: &str = "backup";
const PARTIAL_FILE: &str = "partial";
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// The pause after a failure. Each attempt may read the whole state.
const RETRY_INTERVAL: Duration = Duration::from_secs(60);

/// The folder of the daily backups of the node with this data directory.
pub(crate) fn folder_beside(data_dir: &Path) -> PathBuf {
    data_dir.with_added_extension("backups")
}

/// The daily backups in some folders, oldest first, each with its date in UTC. One that a wrong clock has
/// dated after `now_ms` counts as older than all others.
pub(crate) fn list(folders: &[PathBuf], now_ms: u64) -> Vec<(Date, PathBuf)> {
    let paths = folders.iter().flat_map(fs::read_dir).flatten().flatten().map(|entry| entry.path());
    let backups = paths.filter(|path| path.extension().is_some_and(|found| found == EXTENSION));

    let mut dated: Vec<_> = backups
        .filter_map(|path| Some((path.file_stem()?.to_str()?.parse().ok()?, path)))
        .collect();
    let today = date_in_utc(now_ms);
    dated.sort_by_key(|(date, _)| (Some(*date) <= today, *date));
    dated
}

#[derive(Clone)]
pub(super) struct DailyBackup {
    node: Node,
    folder: PathBuf,
    /// The file that was last found sound, and when that was changed.
    checked: Option<(PathBuf, SystemTime)>,
}

impl DailyBackup {
    pub(super) fn new(node: Node, data_dir: &Path) -> Self {
        Self { node, folder: folder_beside(data_dir), checked: None }
    }

    pub(super) async fn run(mut self, settings: Arc<LiveSettings>) {
        let mut has_failed = false;
        loop {
            tick(if has_failed { RETRY_INTERVAL } else { CHECK_INTERVAL }).await;

            // A node that is behind, holds or has a wrong clock would replace good backups.
            let Some(today) = trusted_time_ms(&self.node).and_then(date_in_utc) else {
                continue;
            };
            let backup = settings.current().config.backup.clone();
            let is_wanted = backup.to.is_none() && !self.node.is_copy() && self.has_data();

            let mut own = self.clone();
            let work = move || (own.keep(today, is_wanted, backup.recipient.as_deref()), own);
            let Ok((kept, own)) = tokio::task::spawn_blocking(work).await else {
                return;
            };
            self = own;

            // Continuous backup has the same alarm, so this clears only one that it has raised.
            match kept {
                Err(error) if is_wanted => {
                    let problem = format!("there is no backup of today: {error:#}");
                    self.node.set_backup_problem(Some(problem));
                    has_failed = true;
                }
                _ if has_failed => {
                    self.node.set_backup_problem(None);
                    has_failed = false;
                }
                _ => {}
            }
        }
    }

    fn has_data(&self) -> bool {
        self.node.state().read(|view| BookingApp.has_data(view))
    }

    /// Writes the backup of today unless it is there and sound, and removes the old ones.
    fn keep(
        &mut self,
        today: Date,
        is_wanted: bool,
        recipient: Option<&str>,
    ) -> anyhow::Result<()> {
        self.make_room()?;

        let file = self.folder.join(format!("{today}.{EXTENSION}"));
        if is_wanted {
            let recipient = recipient.map(AgeRecipient::parse).transpose()?;
            if !self.is_sound(&file, recipient.is_some()) {
                let written = self.write(&file, recipient.as_ref());
                written.with_context(|| format!("cannot write {}", file.display()))?;
            }
        }

        // They are counted and not aged, so a long stop or a wrong clock removes one at most. An
        // empty node may have lost its data, and these are then all that is left of it.
        let backups = self.list();
        let last_expired = today.checked_sub(KEPT_DAYS.days())?;
        for (position, (date, path)) in backups.iter().rev().enumerate() {
            let is_expired = if is_wanted { position >= KEPT_FILES } else { *date <= last_expired };
            if is_expired && self.has_data() {
                fs::remove_file(path)?;
            }
        }
        Ok(())
    }

    fn list(&self) -> Vec<(Date, PathBuf)> {
        list(std::slice::from_ref(&self.folder), SystemClock.now_ms())
    }

    fn is_disk_low(&self) -> bool {
        DiskSpace::of(&self.folder).is_some_and(|space| space.is_low(None, true))
    }

    /// Removes the oldest backups while the disk is nearly full, but never the newest.
    fn make_room(&self) -> io::Result<()> {
        let mut backups = self.list();
        backups.pop();
        let removed = backups.into_iter().take_while(|_| self.is_disk_low());
        removed.map(|(_, path)| path).try_for_each(fs::remove_file)
    }

    /// A file is read again only after it has changed. No node can read an encrypted one.
    fn is_sound(&mut self, path: &Path, must_be_encrypted: bool) -> bool {
        let Ok(file) = File::open(path) else {
            return false;
        };
        if is_encrypted(&file) || must_be_encrypted {
            return is_encrypted(&file);
        }

        let changed_at = file.metadata().and_then(|metadata| metadata.modified());
        let seen = changed_at.ok().map(|time| (path.to_owned(), time));
        if self.checked != seen {
            let is_whole =
                snapshot::open_file(path).is_ok_and(|reader| BackupInfo::check(&*reader).is_ok());
            self.checked = if is_whole { seen } else { None };
        }
        self.checked.is_some()
    }

    fn write(&self, target: &Path, recipient: Option<&AgeRecipient>) -> anyhow::Result<()> {
        DirBuilder::new().recursive(true).mode(0o700).create(&self.folder)?;
        let partial = self.folder.join(PARTIAL_FILE);
        let mut file = File::create(&partial)?;

        let copied = match recipient {
            Some(recipient) => recipient.encrypt(&mut file, |plain| self.copy_state(plain)),
            None => self.copy_state(&mut file),
        };
        if let Err(error) = copied.and_then(|()| Ok(file.sync_all()?)) {
            fs::remove_file(&partial)?;
            return Err(error);
        }

        fs::rename(partial, target)?;
        Ok(File::open(&self.folder)?.sync_all()?)
    }

    /// Checks the backup on its way, because it may be encrypted behind this.
    fn copy_state(&self, output: &mut dyn Write) -> anyhow::Result<()> {
        let mut check = StreamCheck::default();
        let mut pieces = self.node.stream_backup()?;
        while let Some(piece) = Handle::current().block_on(pieces.next()).transpose()? {
            ensure!(!self.is_disk_low(), "the disk is nearly full");
            check.push(&piece)?;
            output.write_all(&piece)?;
        }
        check.finish()?;
        Ok(())
    }
}

fn date_in_utc(time_ms: u64) -> Option<Date> {
    let time = Timestamp::from_millisecond(i64::try_from(time_ms).ok()?).ok()?;
    Some(TimeZone::UTC.to_datetime(time).date())
}
