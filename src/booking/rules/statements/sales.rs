//! Which sales are invoiced, and which remain to be recorded.

use crate::model::{Desk, Pass, Timeline};
use crate::store::keys::{PASS, PLAN_DATES, SALES_PROGRESS, SOLD_PASS, SPACE};
use crate::store::{Store, lookups};
use crate::values::{MembershipPlanId, Month, UserId};

/// How many users one step of recording the sales from before format 9 covers. The dates of their
/// passes fit into a command.
pub const USERS_PER_STEP: usize = 50;

/// Whether a desk or its space is archived. Such a desk stays assigned, but is not invoiced.
pub(crate) fn is_archived(store: &dyn Store, desk: &Desk) -> bool {
    desk.is_archived() || SPACE.get(store, desk.space).is_none_or(|space| space.is_archived())
}

/// Whether the line of a plan that a member has on a month's last day names that day as its end.
///
/// It does if that end was entered. A later change without a date leaves the month's line as it is.
pub(crate) fn names_last_day(
    store: &dyn Store,
    user: UserId,
    plans: &Timeline<MembershipPlanId>,
    month: Month,
) -> bool {
    let Some((last_day, next_day)) = month.dates().last().zip(month.next().dates().next()) else {
        return false;
    };
    let undated = |month| PLAN_DATES.get(store, (month, user)).unwrap_or_default();

    let next = plans.on(next_day);
    let is_replaced = next != plans.on(last_day) && undated(month.next()).changes.is_empty();
    next.is_end() || is_replaced || undated(month).until == Some(last_day)
}

/// Whether the sales and outside customers from before format 9 are recorded.
pub fn is_complete(store: &dyn Store) -> bool {
    next_step(store).is_none() && lookups::is_history_indexed(store)
}

/// The user after whom the recording of former sales goes on; `None` once it is done.
pub fn next_step(store: &dyn Store) -> Option<UserId> {
    SALES_PROGRESS.get(store).unwrap_or(Some(UserId::NOBODY))
}

/// A user's passes whose sale is not recorded yet.
pub fn unrecorded_passes(store: &dyn Store, user: UserId) -> Vec<Pass> {
    let mut passes = PASS.all_of(store, user);
    passes.retain(|pass| SOLD_PASS.get(store, (user, pass.id)).is_none());
    passes
}
