//! The state machine: applies one stamped command, synchronously and deterministically.
//!
//! This file has the life of one log entry. `decide.rs` hands its command to a handler, and the
//! other modules hold the handlers, as methods of [`Applier`]. Read `bookings/create.rs` first.
//!
//! ```text
//! fire the timers that are due
//!     │
//! decode the envelope
//!     │
//! known key? ── yes ─▶ the stored reply
//!     │ no
//! decide: check everything, then write
//!     │
//! finish what the handler has noted: charges, the waitlist, emails
//!     │
//! the reply, stored under the key
//! ```
//!
//! Invariants:
//! - It reads the store, the stamp and the command, nothing else: no clock, no randomness, no
//!   time-zone data, no configuration. Equal stores and equal entries give equal bytes.
//! - A refused command stores only its reply, though timers that are due still fire; the one
//!   exception is a refresh token shown twice, which closes its session. So a handler checks first
//!   and writes after, or runs [atomically](Applier::atomically).
//! - The work of one entry is bounded, housekeeping included.
//! - It never panics on a command, whatever bytes it has, or on the size of a record. It does
//!   panic on a corrupt state (an unreadable value, a desk booked twice): such a replica must stop.

mod accounts;
mod amounts;
mod bookings;
mod branding;
mod decide;
mod imports;
mod ledger;
mod lost_keys;
mod mail;
mod meetings;
mod memberships;
mod overlay;
mod preview;
mod reset_time;
mod settings;
mod spaces;
mod statements;
mod statistics;
mod timers;
mod webhooks;

use std::collections::BTreeSet;

use bookings::series::SeriesNotes;
use bookings::waitlist::promotion::Promotion;
pub use lost_keys::remove_unreadable;
pub use overlay::Overlay;
pub use preview::{Preview, preview, quote_cancellation, read_after};
pub use reset_time::reset_time;

use crate::model::{
    Actor, Command, Envelope, LedgerHead, Limited, Payer, ProposerCalendar, Refusal, Reply, User,
};
use crate::rules::authorization::{self, Authority};
use crate::rules::mail::steps;
use crate::rules::memberships::settlement::SettlementCause;
use crate::store::keys::pending_work::Refund;
use crate::store::keys::stored_reply::StoredReply;
use crate::store::scratch_store::ScratchStore;
use crate::store::{Store, StoreMut, View, keys};
use crate::values::gate::Gate;
use crate::values::{BookingId, Instant, Limit, Month, SpaceId, Stamp, UserId, codec, gate};

/// Housekeeping is done by every entry whose index is a multiple of this.
const SWEEP_EVERY_ENTRIES: u64 = 8;
/// The number of expired replies of each kind that one housekeeping pass removes. It exceeds the
/// number that can be added between passes, so that sweeping catches up.
const SWEPT_REPLIES: usize = 32;
/// The most events, and the most ids, of an entry up to the end of its command. The counters have 16
/// bits, and the waitlist and the emails come later. Earlier formats are refused only where their
/// builds would have damaged the ledger.
const MAX_EVENTS_OF_COMMAND: Limit = Limit::raised(u16::MAX as usize - 1, 30_000);

/// Applies one log entry: a command's bytes in, a reply's bytes out.
///
/// Bytes that aren't a command get a refusal, on every replica the same.
///
/// # Panics
/// If the state is corrupt: see the module's invariants.
pub fn apply(store: &mut dyn StoreMut, stamp: Stamp, command: &[u8]) -> Vec<u8> {
    if stamp.index.is_multiple_of(SWEEP_EVERY_ENTRIES) {
        keys::stored_reply::sweep(store, stamp.now, SWEPT_REPLIES);
    }

    // Timers fire first, so that the command meets the state as it is at its own time.
    let head = keys::HEAD.get_or_default(store);
    let mut applier = Applier::new(store, stamp, head);
    applier.begin_pricing_if_new();
    applier.begin_upgrade_of_accounts();
    let caught_up = applier.fire_due();

    // A build of the active format could not read a newer command, so no build may.
    let is_in_active_format = codec::format_of(command) <= stamp.format;
    let reply = match Envelope::decode(command) {
        Ok(envelope) if is_in_active_format => applier.reply_to(envelope, caught_up),
        Ok(_) | Err(_) => Reply {
            index: stamp.index,
            replayed: false,
            result: Err(Refusal::BadCommand),
            draw: None,
        },
    };

    // Each handler bounds its work, so that no event or id gets the number of another.
    debug_assert!(applier.next_event.max(applier.next_ordinal) < u16::MAX);

    if applier.head != head {
        keys::HEAD.put(applier.store, &applier.head);
    }
    reply.encode()
}

/// The context in which one log entry is applied. Every handler is a method of it.
struct Applier<'a> {
    store: &'a mut dyn StoreMut,
    /// The entry's log index, and the time and format that the leader gave it.
    stamp: Stamp,
    /// The command's caller, or the system while timers fire.
    actor: Actor,
    /// See [`Envelope::month`].
    proposed_month: Option<Month>,
    /// See [`Envelope::timing`].
    timing: Option<ProposerCalendar>,

    /// See [`Self::ordinal`].
    next_ordinal: u16,
    /// The number of ledger events that this entry has recorded.
    next_event: u16,
    /// The ledger's head, which is written at the end of the entry if it has changed.
    head: LedgerHead,

    // The fields below are work that handlers note, and that is finished after the command.
    /// The freed time that the waitlist is still to be offered.
    promotion: Promotion,
    /// The months of members whose charges are out of date, in the order in which they are to be
    /// settled.
    unsettled: Vec<((UserId, Month), SettlementCause)>,
    /// The users whom the door may have begun or ceased to refuse.
    new_entries: BTreeSet<UserId>,
    /// The members and teams whose fees or offices may have changed.
    changed_payers: BTreeSet<Payer>,
    /// The teams that have got some of a month's allowance back, which their other members may use.
    refunded: Vec<Refund>,
    /// The bookings that have become pending, and that staff are still to be told of.
    requests: Vec<BookingId>,
    /// The approved bookings whose answers have changed, and that staff are still to be told of.
    new_answers: Vec<BookingId>,
    /// The emails about series, collected so that a person gets one for all dates.
    series: SeriesNotes,
}

impl<'a> Applier<'a> {
    fn new(store: &'a mut dyn StoreMut, stamp: Stamp, head: LedgerHead) -> Self {
        Applier {
            store,
            stamp,
            actor: Actor::System,
            proposed_month: None,
            timing: None,
            next_ordinal: 0,
            next_event: 0,
            head,
            promotion: Promotion::default(),
            unsettled: Vec::new(),
            new_entries: BTreeSet::new(),
            changed_payers: BTreeSet::new(),
            refunded: Vec::new(),
            requests: Vec::new(),
            new_answers: Vec::new(),
            series: SeriesNotes::default(),
        }
    }

    /// Replays the stored reply of an idempotency key, or decides the command and stores its reply.
    ///
    /// `caught_up` is an error while more timers are due than this entry could fire.
    fn reply_to(&mut self, envelope: Envelope, caught_up: Result<(), Refusal>) -> Reply {
        let Envelope { dedup, fingerprint, actor, command, month, timing, max_amount, step, draw } =
            envelope;

        // A command may be in the log more than once, but it is decided only once.
        if let Some(stored) = keys::stored_reply::get(self.store, dedup, self.stamp.now) {
            return stored.replay(fingerprint, self.stamp);
        }

        self.actor = actor;
        self.proposed_month = month.get();
        self.timing = timing.get();

        // No command may see a state in which only some of the due timers have fired. The empty
        // command sees nothing, so it is never refused.
        let is_noop = matches!(command, Command::Noop);
        let result = match caught_up {
            Err(refusal) if !is_noop => Err(refusal),
            _ if command.changes_terms() && self.is_enabled(gate::KEEPS_FORMER_TERMS) => {
                self.decide_undoably(&command)
            }
            _ if let Some(max_amount) = max_amount.get() => self.decide_within(max_amount, command),
            _ => self.decide(command),
        };

        // Finish the work that the handler has noted. The waitlist comes before the emails, since a
        // booking that it makes may be a request that staff must be told of.
        self.follow_changed_payers();
        self.settle_marked();
        self.promote_waitlist();
        self.announce_requests();
        self.record_series_notes();
        if let Some(step) = step.get()
            && result.is_ok()
        {
            steps::note(self.store, self.stamp, step);
        }

        // A refusal carries no secrets.
        let draw = if result.is_ok() { draw } else { None };
        let index = self.stamp.index;

        // After a transient refusal the proposer tries again under the same key, and that attempt
        // must be decided afresh.
        let is_transient = result.as_ref().is_err_and(Refusal::is_transient);
        if is_noop || is_transient {
            return Reply { index, replayed: false, result, draw };
        }

        let stored = StoredReply { fingerprint, index, result, draw };
        keys::stored_reply::put_new(self.store, dedup, self.stamp, &stored);
        Reply { index, replayed: false, result: stored.result, draw }
    }

    /// All or nothing: keeps what `work` has done only if it succeeds.
    ///
    /// `work` gets a copy of this applier, whose writes go to a scratch store.
    fn atomically<T, E>(
        &mut self,
        work: impl FnOnce(&mut Applier<'_>) -> Result<T, E>,
    ) -> Result<T, E> {
        self.atomically_beside(|applier, _| work(applier))
    }

    /// As [`Self::atomically`]. `work` also gets the store without its own writes.
    fn atomically_beside<T, E>(
        &mut self,
        work: impl FnOnce(&mut Applier<'_>, &dyn Store) -> Result<T, E>,
    ) -> Result<T, E> {
        let mut scratch = ScratchStore::over(self.store);
        let mut copy = Applier {
            store: &mut scratch,
            promotion: self.promotion.clone(),
            unsettled: self.unsettled.clone(),
            new_entries: self.new_entries.clone(),
            changed_payers: self.changed_payers.clone(),
            refunded: self.refunded.clone(),
            requests: self.requests.clone(),
            new_answers: self.new_answers.clone(),
            series: self.series.clone(),
            ..*self
        };
        let value = work(&mut copy, self.store)?;

        // It has succeeded, so take over the copy's counters and notes. The pattern names every
        // field, so that a new one cannot be forgotten here.
        Applier {
            store: _,
            stamp: _,
            actor: _,
            proposed_month: _,
            timing: _,
            next_ordinal: self.next_ordinal,
            next_event: self.next_event,
            head: self.head,
            promotion: self.promotion,
            unsettled: self.unsettled,
            new_entries: self.new_entries,
            changed_payers: self.changed_payers,
            refunded: self.refunded,
            requests: self.requests,
            new_answers: self.new_answers,
            series: self.series,
        } = copy;

        for (key, value) in scratch.into_writes() {
            match value {
                Some(value) => self.store.put(&key, value),
                None => self.store.delete(&key),
            }
        }
        Ok(value)
    }

    /// As [`Self::atomically`], for work whose size only the stored data limits. It is refused if it
    /// takes more events or ids than an entry can spare.
    fn within_one_entry<T>(
        &mut self,
        work: impl FnOnce(&mut Applier<'_>) -> Result<T, Refusal>,
    ) -> Result<T, Refusal> {
        let max = MAX_EVENTS_OF_COMMAND.at(self.stamp.format);
        self.atomically(|applier| {
            let value = work(applier)?;
            if usize::from(applier.next_event.max(applier.next_ordinal)) > max {
                return Err(applier.full(Limited::Changes, max));
            }
            Ok(value)
        })
    }

    /// Whether the format of this entry has reached a gate.
    fn is_enabled(&self, gate: Gate) -> bool {
        gate.is_enabled(self.stamp.format)
    }

    /// The cluster's time, as the leader stamped it on this entry.
    fn now(&self) -> Instant {
        self.stamp.now
    }

    /// Read-only access to the state, with this entry's writes so far.
    fn view(&self) -> View<'_> {
        View { store: self.store, now: self.stamp.now, format: self.stamp.format }
    }

    /// The refusal that makes the proposer place its command again.
    fn stale_schedule(&self, space: SpaceId) -> Refusal {
        let space = keys::SPACE.get(self.store, space);
        let current = space.map_or(0, |space| space.schedule_revision);
        Refusal::StaleSchedule { current }
    }

    /// The refusal for a limit that is reached.
    fn full(&self, of: Limited, max: usize) -> Refusal {
        of.refusal(max, self.stamp.format)
    }

    /// The caller's rights, as the state has them now.
    fn authority(&self) -> Result<Authority, Refusal> {
        authorization::authority(self.store, self.actor)
    }

    fn require_admin(&self) -> Result<(), Refusal> {
        authorization::require_admin(self.store, self.actor)
    }

    fn require_staff_of(&self, space: SpaceId) -> Result<(), Refusal> {
        authorization::require_staff_of(self.store, self.actor, space)
    }

    /// An account that the caller may act on.
    fn account(&self, id: UserId) -> Result<User, Refusal> {
        authorization::account(self.store, self.actor, id)
    }

    /// Takes the next ordinal. An id is the entry's log index and an ordinal, so every replica
    /// assigns the same one. Ids of all kinds share the count. It can reach its end only
    /// [`Self::within_one_entry`], which then keeps nothing.
    fn ordinal(&mut self) -> u16 {
        let ordinal = self.next_ordinal;
        self.next_ordinal = ordinal.saturating_add(1);
        ordinal
    }
}

/// Refuses if the caller expects another version than the current one.
fn check_version(expected: Option<u32>, current: u32) -> Result<(), Refusal> {
    match expected {
        Some(expected) if expected != current => Err(Refusal::VersionMismatch { current }),
        _ => Ok(()),
    }
}

/// Refuses a secret whose hash is already stored. Secrets are random, so none is issued twice.
fn check_unknown(is_known: bool) -> Result<(), Refusal> {
    if is_known { Err(Refusal::BadCommand) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{EventKind, Outcome};
    use crate::store::MemoryStore;
    use crate::values::format::NEWEST;

    #[test]
    fn work_with_more_events_than_an_entry_can_number_is_refused_and_stores_nothing() {
        let mut store = MemoryStore::new();
        let stamp = Stamp { index: 1, now: Instant::EPOCH, format: NEWEST };
        let mut applier = Applier::new(&mut store, stamp, LedgerHead::default());

        let result = applier.within_one_entry(|applier| {
            for _ in 0..70_000 {
                applier.record(None, EventKind::SpaceChanged);
                applier.ordinal();
            }
            Ok(Outcome::Done)
        });
        assert_eq!(result, Err(Limited::Changes.refusal(30_000, NEWEST)));
        assert_eq!(store, MemoryStore::new());
    }
}
