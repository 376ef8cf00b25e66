//! Counts how often each fault and event happened.
//!
//! A simulator that injects nothing finds nothing. Each fault and each event has a name here, and
//! over a run of a hundred seeds or more each name must have fired: see [`Event::all`].

use std::collections::BTreeMap;

use crate::commands::Kind;

macro_rules! events {
    ($($name:ident = $text:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Event {
            $($name,)*
            /// A command was applied, and not refused.
            Command(Kind),
        }

        impl Event {
            /// All that must fire.
            pub(crate) fn all() -> impl Iterator<Item = Self> {
                [$(Self::$name,)*].into_iter().chain(Kind::all().map(Self::Command))
            }

            /// Its name in the table.
            pub(crate) fn text(self) -> String {
                match self { $(Self::$name => $text.to_owned(),)* Self::Command(kind) => format!("command: {kind}") }
            }
        }
    };
}

events! {
    // The network.
    MessageLost = "network: message lost";
    MessageDuplicated = "network: message delivered twice";
    MessageDelayed = "network: message delayed on purpose";
    MessageReordered = "network: message overtaken by a later one";
    PartitionOne = "partition: one node";
    PartitionMinority = "partition: a minority";
    PartitionOneWay = "partition: one way";
    PartitionBridge = "partition: bridge";
    PartitionRing = "partition: ring";
    PartitionLeader = "partition: the leader alone";
    PartitionClients = "partition: clients from a node";
    Refusals = "network: connections to the leader refused, one way";
    LinkHeld = "network: link held, then released at once";
    LinkSlow = "network: link slow";
    DistantPeers = "network: all peers 100 ms of round trip apart";
    // Processes and machines.
    Crash = "process: killed";
    CrashAll = "process: all killed at once";
    LongOutage = "process: long outage";
    PowerCut = "power: cut on one node";
    PowerCutAll = "power: cut on all at once";
    LogTailLost = "power: unsynced log records lost";
    LogTailTorn = "power: a part of the unsynced log kept, records lost";
    StateTailLost = "power: unsynced writes to the state lost";
    StateTailTorn = "power: a part of the unsynced state kept";
    Pause = "process: paused and resumed";
    PauseLeader = "process: the leader paused and resumed";
    // Clocks.
    ClockSkew = "clock: runs apart from the others";
    ClockJumpForward = "clock: jumped forward";
    ClockJumpBack = "clock: jumped back";
    ClocksForward = "clock: all forward at once";
    ClockDrift = "clock: runs faster or slower";
    ClockWrong = "clock: beyond the tolerance";
    LeaderClockWrong = "clock: the leader's beyond the tolerance";
    // Disks.
    FlushFailed = "disk: flush failed, node stopped";
    DiskFull = "disk: full, node stopped";
    LogDamaged = "disk: a log record damaged";
    LogDamageFound = "disk: damaged log record found";
    StateDamaged = "disk: a part of the state unreadable";
    StateDamageFound = "disk: unreadable state found";
    SnapshotDamaged = "disk: a snapshot damaged";
    Wiped = "disk: wiped under its old id, refused";
    OldCopy = "disk: put back from an older copy";
    // Operators.
    Clone = "machine: a clone started";
    StrangerServes = "machine: a stranger seen serving at a member's address";
    RolledBack = "upgrade: a node got the old build again";
    UpgradeRefused = "upgrade: refused";
    UpgradePending = "upgrade: a new command refused before it";
    FormatRaised = "upgrade: format raised";
    NewCommand = "upgrade: a new command decided";
    OldBuildRefused = "upgrade: the old build refused a disk";
    NodeAdded = "membership: node added";
    NodeJoined = "membership: node joined with a token";
    AutoJoined = "membership: node replaced by auto_join";
    TokenSpent = "membership: a used token refused";
    ReadOnlyAdded = "membership: read-only member added";
    NodeRemoved = "membership: node removed";
    LeaderTransferred = "leader handed over";
    SnapshotTaken = "snapshot taken on demand";
    // The reactions of consensus.
    Election = "raft: leader elected";
    FastElection = "raft: election before the timeout, of a dead leader's successor";
    Truncated = "raft: uncommitted entries truncated";
    SnapshotBuilt = "raft: snapshot built";
    SnapshotInstalled = "raft: snapshot installed";
    LogPurged = "raft: log purged";
    Forwarded = "raft: command forwarded to the leader";
    EntryRepeated = "raft: command in the log more than once";
    // Client actions and the responses to them.
    GaveUp = "client: gave up waiting";
    Retried = "client: tried again with the same key";
    SwitchedNode = "client: tried again on another node";
    AnsweredFromMemory = "client: retry answered from memory";
    ConnectionRefused = "client: connection refused";
    UnknownOutcome = "client: told that the outcome is unknown";
    NotApplied = "client: told that nothing was applied";
    Booked = "booking: made";
    Moved = "booking: moved";
    Cancelled = "booking: cancelled";
    EndedAtOnce = "booking: ended at once";
    SlotTaken = "booking: refused, slot taken";
    UserBooked = "booking: refused, user is elsewhere";
    BookedWithRules = "rules: booked under them";
    MovedWithRules = "rules: moved under them";
    BufferRequired = "rules: refused, buffer";
    QuotaExceeded = "rules: refused, quota";
    DeskBlocked = "rules: refused, desk blocked";
    DeskAssigned = "plans: an assigned desk refused";
    AllowanceUsedUp = "plans: monthly hours used up";
    DeskInactive = "rules: refused, desk switched off";
    Asked = "rules: asked beforehand";
    GroupBooked = "groups, series: group booked";
    SeriesBooked = "groups, series: series booked";
    Conflicts = "groups, series: refused, conflicts";
    GroupOrSeriesCancelled = "groups, series: cancelled";
    Blocked = "block: made";
    BlockInTheWay = "block: refused, bookings in the way";
    Unblocked = "block: removed";
    BulkCancelled = "admin: cancelled many at once";
    Redrawn = "admin: redrew a hall";
    RedrawnElsewhere = "admin: redrawing refused, changed meanwhile";
    RedrawnOld = "admin: redrawing refused, from a second window";
    BookedWithCheckIn = "check-in: booked where it is asked";
    MovedWithCheckIn = "check-in: moved where it is asked";
    CheckedIn = "check-in: somebody came";
    CheckedInAtDesk = "check-in: somebody came, by the desk's code";
    CheckInTooLate = "check-in: refused, too late";
    CheckedInLate = "check-in: a latecomer got the booking back";
    DeskCodesRotated = "check-in: the desks got new codes";
    NoShow = "check-in: nobody came, desk released";
    Reminded = "reminders: somebody was reminded";
    WaitJoined = "waitlist: joined";
    WaitLeft = "waitlist: left";
    SlotFree = "waitlist: refused, a desk is free";
    AlreadyWaiting = "waitlist: refused, waits for that already";
    Promoted = "waitlist: promoted";
    HoldConfirmed = "waitlist: hold confirmed";
    RestConfirmed = "waitlist: the rest of a begun time confirmed";
    HeldMoved = "waitlist: what was held was moved";
    HoldExpired = "waitlist: hold expired";
    RequestExpired = "approval: nobody decided in time";
    Email = "mail: emails";
    EmailTwice = "mail: emails twice";
    EmailFailed = "mail: emails failed";
    Webhook = "webhooks: messages";
    WebhookTwice = "webhooks: messages twice";
    ConfigStale = "stored settings: refused, changed meanwhile";
    ScheduleChanged = "layout: schedule changed";
    Registered = "account: registered";
    SignedIn = "account: signed in";
    WrongPassword = "account: wrong password refused";
    Refreshed = "account: session refreshed";
    SignedOut = "account: signed out";
    PasswordChanged = "account: password changed";
    TokenExpired = "account: access token expired";
    Renamed = "account: renamed";
    Erased = "account: erased";
    TokenRevoked = "account: API token revoked";
    Invited = "account: one of two used an invitation";
    PasswordReset = "account: forgotten password set anew";
    SecondFactorOn = "account: second factor turned on";
    Imported = "booking: imported";
    Anonymized = "booking: made anonymous";
    InvitationUsed = "account: an imported member set a password";
    ImageInParts = "image: uploaded in several parts";
    LocalRead = "read: local";
    LocalReadRefused = "read: local, too stale";
    MinIndexRead = "read: after an index";
    // The second half of a run.
    Liveness = "liveness: a quorum elected, served, converged";
    LivenessWithout = "liveness: with others gone for good";
    Restored = "disaster: a new cluster restored from one disk";
}

/// The number of seeds from which rare events must have happened too.
const SEEDS_FOR_RARE_EVENTS: u64 = 400;

impl Event {
    /// Whether it comes in a few of a hundred seeds only: a group of entries is seldom more than
    /// one write, and an old copy is seldom safe.
    fn is_rare(self) -> bool {
        matches!(self, Self::LogTailTorn | Self::OldCopy)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Coverage(BTreeMap<Event, u64>);

impl Coverage {
    pub(crate) fn count(&mut self, event: Event) {
        self.add(event, 1);
    }

    pub(crate) fn add(&mut self, event: Event, times: u64) {
        *self.0.entry(event).or_default() += times;
    }

    pub(crate) fn merge(&mut self, other: &Self) {
        for (event, times) in &other.0 {
            self.add(*event, *times);
        }
    }

    pub(crate) fn of(&self, event: Event) -> u64 {
        self.0.get(&event).copied().unwrap_or(0)
    }

    /// The kinds of commands that were never applied with success.
    pub(crate) fn missing_commands(&self) -> Vec<Event> {
        let commands = Kind::all().map(Event::Command);
        commands.filter(|event| self.of(*event) == 0).collect()
    }

    /// Returns the events that never happened, although they should have in this many seeds.
    pub(crate) fn missing(&self, seeds: u64) -> Vec<Event> {
        let never = |event: &Event| self.of(*event) == 0;
        let due = |event: &Event| seeds >= SEEDS_FOR_RARE_EVENTS || !event.is_rare();
        Event::all().filter(never).filter(due).collect()
    }
}
