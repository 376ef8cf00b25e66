//! The shipper: the leader writes segments and bases to the archive.
//!
//! It also checks the newest chain, and has the archive pruned.
//!
//! Every voter follows the archive's end, and keeps the later entries in its log, so a new leader
//! resumes where the old one stopped. In a directory, a follower lists the files, and so notices
//! one that it does not share. In a bucket each request costs money, so it trusts the leader's
//! report. Bookings never wait for shipping.

mod branching;

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use mesto_booking::values::gate;
use mesto_raft::{Node, NodeId};
use mesto_service::shared::clock;
use tokio::sync::oneshot;

use self::branching::Branching;
use super::backoff::Backoff;
use super::catalog::NAME_OFFSETS_MS;
use super::health::{Run, Task, is_voter};
use super::inspect::may_create;
use super::inventory::{Damage, Inventory};
use super::maintenance::{JobResult, Maintenance, trusted_time_ms};
use super::marker::Marker;
use super::peers::{self, End, Note, ResponsiveVoters};
use super::view::ArchiveContents;
use super::{Archive, ArchiveSettings, Base, Location};

const TICK: Duration = Duration::from_millis(100);
/// How long the other voters need to be heard after a start or a change. A step that they could
/// object to waits so long.
const HEARING: Duration = Duration::from_secs(2);

/// How often an archive may be asked.
struct Pace {
    /// The leader makes one of its [checks](Shipper::check_next).
    check: Duration,
    /// A follower lists the new files.
    follow: Duration,
    /// The longest pause after a failure.
    backoff: Duration,
    /// A round that makes no progress for so long counts as hung.
    hang: Duration,
}

const DIRECTORY: Pace = Pace {
    check: Duration::from_millis(500),
    follow: Duration::from_secs(5),
    backoff: Duration::from_secs(2),
    hang: Duration::from_secs(10),
};
const BUCKET: Pace = Pace {
    check: Duration::from_millis(30_100),
    follow: Duration::from_secs(60),
    backoff: Duration::from_secs(30),
    // A slow request may take a minute, and then fails by itself.
    hang: Duration::from_secs(90),
};
/// How often a follower that waits for no file makes sure that it can still reach a bucket.
const ACCESS_INTERVAL: Duration = Duration::from_secs(3_600);

/// Runs until a stop is requested or all handles are dropped.
pub(super) fn run(
    node: Node,
    id: NodeId,
    data_dir: &Path,
    settings: ArchiveSettings,
    run: Run,
    settings_differ: Arc<AtomicBool>,
    stop: &Receiver<oneshot::Sender<()>>,
) {
    // The archive's folder is named after the cluster, so wait until the node has one.
    let cluster = loop {
        if let Some(cluster) = node.status().cluster {
            break cluster;
        }
        if !matches!(stop.recv_timeout(TICK), Err(RecvTimeoutError::Timeout)) {
            return;
        }
    };

    let branching = Branching::load(cluster, data_dir);
    let mut shipper = Shipper::new(node, id, data_dir, branching, settings, run, settings_differ);
    let stopping = loop {
        shipper.tick();
        match stop.recv_timeout(TICK) {
            Err(RecvTimeoutError::Timeout) => {}
            stopping => break stopping,
        }
    };

    // `ContinuousBackup::stop` waits until `_done` is dropped.
    if let Ok(_done) = stopping
        && let Err(error) = shipper.ship_the_rest()
    {
        tracing::warn!("the last entries were not shipped to the backup archive: {error:#}");
    }
}

struct Shipper {
    node: Node,
    id: NodeId,
    settings: ArchiveSettings,
    run: Run,
    settings_differ: Arc<AtomicBool>,
    branching: Branching,
    /// The cluster's own folder.
    location: Location,
    place: String,
    pace: Pace,
    /// `None` in a bucket.
    marker: Option<Marker>,
    archive: Option<Archive>,
    view: ArchiveContents,
    /// The end that this node reports.
    end: End,
    maintenance: Maintenance,
    backoff: Backoff,
    /// Why the newest chain is broken, until a new base is written.
    damage: Option<String>,
    /// Whether the base that is being written was begun after that damage was found.
    is_repairing: bool,
    leads: bool,
    /// Whether the marker was absent under a leader that cannot say whether it has made one.
    has_missed_marker: bool,
    /// Since when this node has heard a majority, in its present role.
    hearing_since: Instant,
    /// When the voters' settings were last seen to differ.
    differed_at: Instant,
    listed_at: Instant,
    /// When the leader makes its next [check](Shipper::check_next).
    check_at: Instant,
    checks: u32,
    end_checked_at: Instant,
    /// Whether this node has shipped since then.
    has_unchecked_writes: bool,
    /// Whether the base that is being written replaces [one of an older
    /// format](ArchiveContents::has_older_base).
    is_raising: bool,
    /// When the leader may ship again.
    ship_at: Instant,
}

impl Shipper {
    fn new(
        node: Node,
        id: NodeId,
        data_dir: &Path,
        branching: Branching,
        settings: ArchiveSettings,
        run: Run,
        settings_differ: Arc<AtomicBool>,
    ) -> Self {
        let location = branching.location(&settings);
        let (pace, marker) = match &location {
            Location::Directory(folder) => (DIRECTORY, Some(Marker::new(folder, data_dir))),
            Location::S3 { .. } => (BUCKET, None),
        };
        let place = peers::place(&location, &settings.s3);

        let now = clock::monotonic();
        Self {
            maintenance: Maintenance::new(node.clone(), settings.clone(), run.clone()),
            view: ArchiveContents::new(Inventory::load(data_dir, &place)),
            backoff: Backoff::new(pace.backoff),
            node,
            id,
            settings,
            run,
            settings_differ,
            location,
            place,
            pace,
            marker,
            branching,
            archive: None,
            end: End::default(),
            damage: None,
            is_repairing: false,
            leads: false,
            has_missed_marker: false,
            hearing_since: now,
            differed_at: now,
            listed_at: now,
            check_at: now,
            checks: 0,
            end_checked_at: now,
            has_unchecked_writes: false,
            is_raising: false,
            ship_at: now,
        }
    }

    /// Does whatever is due, and updates this node's note for the other voters.
    fn tick(&mut self) {
        if self.settings_differ.load(Ordering::Relaxed) {
            self.differed_at = clock::monotonic();
        }
        // Once the format has links, a base from before them is followed by a new one: an older
        // build would restore it without the linked segments.
        self.view.has_older_base |= !self.has_links() && !self.view.bases.is_empty();

        // The restore that has replaced this cluster waits only a moment for its last writes.
        if self.node.is_replaced() {
            self.ship_at = clock::monotonic();
        }

        if is_voter(&self.node, self.id) {
            self.note_role();
            if self.maintenance.has_finished() {
                self.finish_maintenance();
            }
            if self.backoff.is_over() {
                self.run.expect_progress(Task::Shipping, self.pace.hang);
                let result = self.step();
                self.backoff.note(result.is_err() || self.view.is_stale);
                self.run.report(Task::Shipping, result.as_ref().err());
            }
        }

        let note = Note {
            place: self.place.clone(),
            has_marker: self.marker.as_ref().is_some_and(Marker::is_known),
            is_foreign: self.view.inventory.is_foreign(),
            end: Some(self.end).filter(|end| end.index > 0 && !self.view.is_stale),
            branch: Some(self.branching.branch.clone()),
        };
        self.run.update(|health| {
            health.note = Some(note);
            // Renewed until the repair, so that the alarm lasts for a while beyond it.
            if let Some(cause) = &self.damage {
                health.damage = Some((clock::monotonic(), cause.clone()));
            }
        });
    }

    /// Notices whether this node leads. A new leader lists the archive again, and a follower ends
    /// the alarms that only a leader can have.
    fn note_role(&mut self) {
        let leads = self.node.vitals().leads;
        if leads != std::mem::replace(&mut self.leads, leads) {
            self.view.is_stale |= leads;
            self.hearing_since = clock::monotonic();
            self.damage = None;
            self.ship_at = clock::monotonic();
            self.backoff.note(false);
        }

        if !leads {
            self.run.report(Task::Base, None);
            self.run.report(Task::Pruning, None);
            self.maintenance.forget_other_folders();
        }
    }

    /// Makes one round as the leader or as a follower.
    fn step(&mut self) -> anyhow::Result<()> {
        let heard = self.run.update(|health| health.heard.clone());
        let peers = ResponsiveVoters::new(&self.node, &heard.unwrap_or_default());
        if !peers.has_majority {
            self.hearing_since = clock::monotonic();
        }
        self.follow_branch(&peers)?;

        let is_check_due = if self.leads {
            self.check_at <= clock::monotonic() || self.has_work()
        } else {
            clock::since(self.listed_at) >= self.pace.follow
        };
        if (self.view.is_stale || is_check_due) && !self.check_marker(&peers)? {
            return Ok(());
        }

        let archive = self.archive()?;
        if self.leads {
            self.lead(&archive, &peers)
        } else {
            self.follow(&archive, &peers, is_check_due)
        }
    }

    /// Whether there are entries to ship, and it is time to.
    fn has_work(&self) -> bool {
        self.ship_at <= clock::monotonic() && self.applied() > self.view.shipped
    }

    /// Whether the format has links in the names of segments, and branches.
    fn has_links(&self) -> bool {
        gate::ARCHIVES_BRANCH.is_enabled(self.node.format())
    }

    fn applied(&self) -> u64 {
        *self.node.applied().borrow()
    }

    /// Returns the archive, which is opened at first use.
    fn archive(&mut self) -> anyhow::Result<Archive> {
        if let Some(archive) = &self.archive {
            return Ok(archive.clone());
        }
        let archive = Archive::open(self.location.clone(), &self.settings.s3)?;
        Ok(self.archive.insert(archive).clone())
    }

    /// Checks that the marker exists, and creates it if this node may. Returns `false` while it is
    /// too early to say whether it may.
    fn check_marker(&mut self, peers: &ResponsiveVoters) -> anyhow::Result<bool> {
        let Some(marker) = &mut self.marker else {
            return Ok(true);
        };

        let mut marked = peers.notes.iter().filter(|(_, note)| note.has_marker);
        // A marker in another place may be the same one under another path, or the voters are
        // moving to this place.
        let is_marked = marked.clone().next().is_some();
        if marked.any(|(_, note)| note.place == self.place) {
            marker.remember()?;
        }

        let is_early = !peers.is_alone && clock::since(self.hearing_since) < HEARING;
        let may_exist = is_marked || (self.has_missed_marker && peers.has_silent_build);
        // Nobody has tried a restored cluster's settings on its machine, which may lack the mount.
        let has_place = || self.node.ancestor().is_none() || may_create(&self.settings.location);
        let checked = marker.check(self.leads && !is_early && !may_exist && has_place());
        if checked.is_err() {
            self.has_missed_marker |= peers.leader_is_silent;
            self.view.is_stale = true;
            if is_early && !marker.is_known() {
                return Ok(false);
            }
        }
        checked?;

        let is_on_data_disk = marker.is_on_own_disk();
        self.run.update(|health| health.is_on_data_disk = is_on_data_disk);
        Ok(true)
    }

    /// Learns where the archive ends, from a listing or from the leader's note. `is_due` says that
    /// the interval of listing has passed.
    fn follow(
        &mut self,
        archive: &Archive,
        peers: &ResponsiveVoters,
        is_due: bool,
    ) -> anyhow::Result<()> {
        let is_bucket = self.marker.is_none();
        let leader_note = peers.leader().filter(|note| is_bucket && note.place == self.place);
        let is_waiting = leader_note.is_none() && self.applied() > self.end.index;

        if self.view.is_stale || (is_due && (!is_bucket || is_waiting)) {
            if self.view.is_stale {
                self.view.list_all(archive, &self.node)?;
            } else {
                self.view.list_new(archive, &self.node)?;
            }
            self.listed_at = clock::monotonic();
            self.set_end_from_view();
        } else if clock::since(self.listed_at) >= self.access_interval() {
            // This only shows that the archive can still be reached.
            archive.bases()?;
            self.listed_at = clock::monotonic();
        }

        if let Some(note) = leader_note
            && let Some(end) = note.end
        {
            self.view.shipped = end.shipped;
            self.view.inventory.set_foreign(note.is_foreign);
            self.set_end(end);
        }

        let is_late = is_bucket && leader_note.is_none();
        let delay = self.pace.follow * u32::from(is_late);
        self.run.update(|health| health.delay = delay);
        self.check_not_foreign()
    }

    /// The interval of a follower's access check. It depends on the id, so that followers that have
    /// started together do not ask in the same minute.
    fn access_interval(&self) -> Duration {
        ACCESS_INTERVAL + Duration::from_secs(self.id % 10 * 300)
    }

    /// Makes the next listing. Every other one is of the folders in the place.
    fn check_next(&mut self, archive: &Archive, peers: &ResponsiveVoters) -> anyhow::Result<()> {
        let requests = match self.checks % 4 {
            1 | 3 => self.list_folders().map(|()| 1)?,
            // The chain is known to be broken until its new base is written.
            _ if self.damage.is_some() => 1,
            0 => self.view.check_end(archive)?,
            _ if peers.is_alone => {
                self.view.check_end(archive)?.max(self.view.check_next_folder(archive)?)
            }
            _ => self.view.check_next_folder(archive)?,
        };
        self.checks = self.checks.wrapping_add(1);
        self.check_at = clock::monotonic() + self.pace.check * requests;
        Ok(())
    }

    /// A copy of a single node writes without asking anybody. So while one ships, it also looks at
    /// the end before and after.
    fn is_end_check_due(&self, peers: &ResponsiveVoters) -> bool {
        peers.is_alone
            && (self.has_unchecked_writes || self.has_work())
            && self.damage.is_none()
            && clock::since(self.end_checked_at) >= self.pace.check
    }

    /// Checks the archive, and then writes to it if that is safe.
    fn lead(&mut self, archive: &Archive, peers: &ResponsiveVoters) -> anyhow::Result<()> {
        if !self.view.is_stale && self.is_end_check_due(peers) {
            self.view.check_end_fully(archive)?;
            self.end_checked_at = clock::monotonic();
            self.has_unchecked_writes = false;
        }
        if !self.view.is_stale && self.check_at <= clock::monotonic() {
            self.check_next(archive, peers)?;
        }

        // Either check may have found a difference.
        if self.view.is_stale {
            self.refresh_view(archive)?;
            if self.view.is_stale {
                return Ok(());
            }
        }

        if self.leave_folder(archive, peers)? {
            return Ok(());
        }
        self.check_not_foreign()?;
        if !self.may_write(peers)? {
            return Ok(());
        }
        self.write_what_is_due(archive)
    }

    /// Lists the cluster's folders and the newest chain again. The view stays stale if this node
    /// cannot catch up with the archive.
    fn refresh_view(&mut self, archive: &Archive) -> anyhow::Result<()> {
        self.list_folders()?;
        let damage = self.view.list_all(archive, &self.node)?;
        if self.view.is_stale {
            return Ok(());
        }

        let now = clock::monotonic();
        self.listed_at = now;
        self.end_checked_at = now;
        self.check_at = now + self.pace.check;

        if let Some(damage) = damage
            && !self.view.inventory.is_foreign()
        {
            self.note_damage(damage);
        }
        self.set_end_from_view();
        self.run.update(|health| health.delay = Duration::ZERO);
        Ok(())
    }

    /// Ships, prunes and begins a base, each if it is due. A failure to ship is returned last.
    fn write_what_is_due(&mut self, archive: &Archive) -> anyhow::Result<()> {
        let now = clock::monotonic();
        let mut shipped = Ok(true);
        if self.ship_at <= now {
            shipped = self.ship(archive);
            if matches!(shipped, Ok(true)) {
                self.ship_at = now + self.settings.ship_every;
            }
        }

        // Pruning makes room in an archive that is full, so it does not depend on shipping.
        if self.damage.is_none() && self.is_agreed() {
            self.maintenance.prune(archive, &self.view.bases, &self.branching.listed)?;
        }

        // A cluster that has been replaced only ships its last writes.
        if !self.node.is_replaced() {
            self.begin_base(archive, matches!(shipped, Ok(false)))?;
        }
        shipped.map(drop)
    }

    fn note_damage(&mut self, damage: Damage) {
        if self.damage.is_none() {
            self.is_repairing = false;
            let cause = &damage.cause;
            tracing::warn!(
                archive = %self.location,
                "the backup archive has a gap, and gets a new base: {cause}"
            );
        }

        // If the log still has the lost entries, they are shipped again, and no moment is lost.
        if let Some(first) = damage.first_missing {
            self.view.shipped = first - 1;
            self.ship_at = clock::monotonic();
        }
        self.damage = Some(damage.cause);
    }

    fn check_not_foreign(&self) -> anyhow::Result<()> {
        ensure!(
            !self.view.inventory.is_foreign(),
            "{} has entries that this cluster never made, as after its directories were put back from copies: move that folder \
             away, and create an empty one. From format {branch_format}, the leader begins another folder by itself",
            self.location,
            branch_format = gate::ARCHIVES_BRANCH.format(),
        );
        Ok(())
    }

    /// Whether the voters have had the same settings for long enough to be sure of it.
    fn is_agreed(&self) -> bool {
        clock::since(self.differed_at) >= HEARING
    }

    /// Fails if this node's files would fork the archive, or need a key that nobody may have.
    /// `false` means that it is too early to say.
    fn may_write(&self, peers: &ResponsiveVoters) -> anyhow::Result<bool> {
        let recipient = self.settings.recipient.as_ref();
        let Some(base) = self.view.bases.last() else {
            let is_found = |(_, note): &&(NodeId, Note)| note.has_marker && note.end.is_some();
            if let Some((id, _)) = peers.notes.iter().find(is_found)
                && self.marker.is_some()
            {
                bail!(
                    "{} is empty here, but node {id} finds an archive in its directory: mount the directory that all voters share",
                    self.location
                );
            }

            // In a directory that others share, they need time to report an archive that this node
            // does not find.
            let is_shared = self.marker.is_some() && !peers.is_alone;
            return Ok(!is_shared || clock::since(self.hearing_since) >= HEARING);
        };

        if base.is_for(recipient) {
            return Ok(true);
        }

        // One node that lacks the setting must not put the state into an encrypted archive in
        // clear.
        ensure!(
            recipient.is_some(),
            "the archive is encrypted, but this node has no `recipient` under [backup]: set it, or name another place in `to`"
        );
        ensure!(
            !self.settings_differ.load(Ordering::Relaxed),
            "this node's `recipient` is not the archive's, and the voters' backup settings differ: it ships nothing until they agree"
        );
        Ok(self.is_agreed())
    }

    fn set_end_from_view(&mut self) {
        self.set_end(End {
            index: self.view.end(),
            shipped: self.view.shipped,
            base_written_ms: self.view.bases.last().map_or(0, |base| base.written_ms),
        });
    }

    fn set_end(&mut self, end: End) {
        self.end = end;
        self.run.update(|health| {
            health.index = end.index;
            health.held_after = end.shipped;
            health.base_written_ms = end.base_written_ms;
        });
    }

    /// Ships everything that is applied now. Returns `false` if that needs a new base.
    fn ship(&mut self, archive: &Archive) -> anyhow::Result<bool> {
        let Some(based) = self.view.bases.last().map(|base| base.index) else {
            return Ok(false);
        };

        let applied = self.applied();
        while self.view.shipped < applied && self.run.is_current() {
            self.run.expect_progress(Task::Shipping, self.pace.hang);
            let segment = self
                .node
                .read_segment(self.view.shipped + 1, u64::MAX)
                .context("cannot read the log")?;
            match segment {
                Some(segment) => {
                    // Two nodes may ship the same entries, in files of different sizes. Neither
                    // must replace the other's.
                    let offset_ms = 1 + self.id % NAME_OFFSETS_MS;
                    let time_ms = self.node.state().applied().now_ms + offset_ms;
                    let recipient = self.settings.recipient.as_ref();
                    let link = self.has_links().then(|| self.view.link_for(&segment));
                    let written = archive.write_segment(&segment, time_ms, link, recipient)?;
                    self.has_unchecked_writes = true;
                    self.view.add_segment(&written);
                }
                // The log no longer has these entries, but the newest base covers them.
                None if self.view.shipped < based => self.view.shipped = based,
                None => return Ok(false),
            }
            self.set_end_from_view();
        }
        Ok(true)
    }

    /// Ships the remaining entries at a stop, even as a follower, if the archive is known to be
    /// sound.
    fn ship_the_rest(&mut self) -> anyhow::Result<()> {
        if self.archive.is_none() || !is_voter(&self.node, self.id) {
            return Ok(());
        }

        if self.view.bases.is_empty() {
            self.finish_maintenance();
        }
        if self.applied() <= self.view.shipped {
            return Ok(());
        }

        let archive = self.archive()?;
        if self.leads {
            self.view.check_end_fully(&archive)?;
        }
        if self.view.is_stale || self.view.bases.is_empty() {
            self.view.list_all(&archive, &self.node)?;
        } else {
            self.view.bases = archive.bases()?;
        }

        let recipient = self.settings.recipient.as_ref();
        let has_same_key = self.view.bases.last().is_some_and(|base| base.is_for(recipient));
        if has_same_key && !self.view.is_stale && !self.view.inventory.is_foreign() {
            self.ship(&archive)?;
        }
        Ok(())
    }

    /// Begins a base if one is due. `is_needed` means that the log cannot continue from the
    /// archive's end.
    fn begin_base(&mut self, archive: &Archive, is_needed: bool) -> anyhow::Result<()> {
        let newest = self.view.bases.last();
        let settings = &self.settings;
        let is_outdated = |base: &Base| {
            let is_old = |now_ms: u64| now_ms.abs_diff(base.written_ms) >= settings.full_every_ms;
            !base.is_for(settings.recipient.as_ref())
                || (self.applied() > base.index && trusted_time_ms(&self.node).is_some_and(is_old))
                || self.maintenance.needs_idle_base(base)
        };

        let is_raised = self.view.has_older_base && self.has_links();
        let is_due =
            is_needed || is_raised || self.damage.is_some() || newest.is_none_or(is_outdated);

        if is_due && self.maintenance.write_base(archive, newest)? {
            self.is_raising = is_raised;
            self.is_repairing = self.damage.is_some();
            if is_needed && newest.is_some() {
                tracing::warn!(
                    index = self.view.shipped,
                    "the log no longer has the entries after the backup's last; a new base begins after a gap"
                );
            }
        }
        Ok(())
    }

    fn finish_maintenance(&mut self) {
        match self.maintenance.finish() {
            Some(JobResult::Written(base)) => {
                self.view.add_base(base);
                self.view.has_older_base &= !self.is_raising;
                // The log catches up at once, so that the chain before this base is complete.
                self.ship_at = clock::monotonic();
                self.set_end_from_view();
                if self.is_repairing {
                    self.damage = None;
                }
            }
            Some(JobResult::Pruned(removed)) => {
                self.view.bases.retain(|base| !removed.contains(base));
            }
            None => {}
        }
    }
}
