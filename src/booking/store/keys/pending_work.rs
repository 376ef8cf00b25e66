//! Pending work: what one log entry leaves to the next, lists to re-resolve, and recounts.
//!
//! Key: `0x2f`, kind 1, id 8. Kind 0 has an id of its own and the value [`PendingWork`]: work
//! that one log entry left to the next ones. A timer that is due at once names it. Kind 1 has a
//! space's id and an empty value: the space's schedule has changed, and its waitlist must be
//! re-resolved. Kind 2 has a space's id and the value [`RecountProgress`]: its time zone has
//! changed.

use serde::{Deserialize, Serialize};

use crate::model::RecountProgress;
use crate::store::{Order, Store, StoreMut};
use crate::values::{
    BookingId, DeskId, Interval, MembershipPlanId, Month, Since, SpaceId, TeamId, UserId, WaitId,
};

const KIND: u8 = 0x2f;
const PENDING_WORK: u8 = 0;
const STALE: u8 = 1;
const RECOUNT: u8 = 2;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum PendingWork {
    /// Desks have become free, and their space's waitlist was examined up to an entry.
    Freed {
        space: SpaceId,
        freed: Vec<(DeskId, Interval)>,
        /// The last entry that was looked at.
        after: Option<WaitId>,
    },
    /// A waitlist entry is tried again, because it may now get a desk that was free all along.
    Retry(WaitId),
    /// A plan has changed, so its members may get desks that it did not allow. From format 7.
    PlanChanged {
        plan: MembershipPlanId,
        /// The last entry that was looked at.
        after: Option<WaitId>,
    },
    /// As [`Self::PlanChanged`], for the members of a team, or for everybody. From format 8.
    RetryWaits { team: Option<TeamId>, after: Option<WaitId> },
    /// Allowances have changed, so their users are charged anew. From format 8.
    Resettle {
        whose: AffectedUsers,
        from: Month,
        /// The last user who was looked at.
        after: Option<UserId>,
    },
    /// A team has got time back, which covers its members' overage. From format 9.
    Refund {
        refund: Refund,
        /// The last member who was looked at.
        after: Option<UserId>,
    },
    /// As [`Self::Refund`], in a month that is priced by booking.
    RefundByBooking {
        since: Since<12>,
        refund: Refund,
        /// The last booking that was looked at.
        after: Option<BookingId>,
    },
    /// A suspended user still has upcoming bookings to cancel.
    Cancel { since: Since<13>, user: UserId, only_guests: bool },
    /// The door answers otherwise for a user, whose bookings were judged up to this one.
    JudgeEntry { since: Since<13>, user: UserId, after: Option<BookingId> },
}

/// Time that a team has got back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Refund {
    pub(crate) team: TeamId,
    pub(crate) month: Month,
    /// Whether nothing was left of the allowance before.
    pub(crate) was_spent: bool,
    /// The member and the log index of the change that caused it, if that can be undone.
    pub(crate) change: Option<(UserId, u64)>,
}

/// The users whose allowances have changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum AffectedUsers {
    /// Those with this plan now or next; with `None`, those without one.
    Plan(Option<MembershipPlanId>),
    Team(TeamId),
    Everybody(Since<12>),
}

/// The key of a record; `kind` is [`PENDING_WORK`], [`STALE`] or [`RECOUNT`].
fn key(kind: u8, id: u64) -> super::Key {
    super::key(KIND, &[&[kind], &id.to_be_bytes()])
}

pub(crate) fn put(store: &mut dyn StoreMut, id: u64, pending: &PendingWork) {
    super::put(store, &key(PENDING_WORK, id), pending);
}

/// Removes and returns pending work.
pub(crate) fn take(store: &mut dyn StoreMut, id: u64) -> Option<PendingWork> {
    let key = key(PENDING_WORK, id);
    let pending = super::get(store, &key);
    store.delete(&key);
    pending
}

/// Notes that a space's waitlist must be re-resolved.
pub(crate) fn put_stale(store: &mut dyn StoreMut, space: SpaceId) {
    store.put(&key(STALE, space.number()), Vec::new());
}

/// Notes that a space's waitlist has been re-resolved.
pub(crate) fn delete_stale(store: &mut dyn StoreMut, space: SpaceId) {
    store.delete(&key(STALE, space.number()));
}

/// The first `limit` spaces whose waitlists must be re-resolved.
pub(crate) fn stale(store: &dyn Store, limit: usize) -> Vec<SpaceId> {
    let end = super::after(&[KIND, STALE]);
    let pairs = store.scan(&[KIND, STALE], &end, Order::Ascending, limit);
    let space = |key: &[u8]| SpaceId::from_number(super::number_at(key, 2));
    pairs.iter().map(|(key, _)| space(key)).collect()
}

/// How far the recount of a space has come, if one is unfinished.
pub fn recount(store: &dyn Store, space: SpaceId) -> Option<RecountProgress> {
    super::get(store, &key(RECOUNT, space.number()))
}

pub(crate) fn put_recount(store: &mut dyn StoreMut, progress: &RecountProgress) {
    super::put(store, &key(RECOUNT, progress.space.number()), progress);
}

pub(crate) fn delete_recount(store: &mut dyn StoreMut, space: SpaceId) {
    store.delete(&key(RECOUNT, space.number()));
}

/// The unfinished recounts, in order of space.
pub fn recounts(store: &dyn Store, limit: usize) -> Vec<RecountProgress> {
    let end = super::after(&[KIND, RECOUNT]);
    let pairs = store.scan(&[KIND, RECOUNT], &end, Order::Ascending, limit);
    pairs.iter().map(|(key, value)| super::read(key, value)).collect()
}
