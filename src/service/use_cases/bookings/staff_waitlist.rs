//! The waitlist of a space, as its staff see it.

use mesto_booking::model::User;
use mesto_booking::query::WaitlistPosition;
use mesto_booking::values::{SpaceId, WaitId};
use mesto_booking::{Actor, Interval, query};

use crate::shared::{Consistency, Failure, Indexed, ReadView, Staff, boxed};
use crate::use_cases::Service;

/// An entry with its member.
#[derive(Debug, Clone)]
pub struct ListedWait {
    pub waiting: WaitlistPosition,
    pub user: Option<User>,
}

impl Service {
    /// Lists the entries of a space in their order, with the cursor of the next page.
    #[boxed]
    pub async fn waitlist_of_space(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
        after: Option<WaitId>,
        limit: usize,
    ) -> Result<Indexed<(Vec<WaitlistPosition>, Option<WaitId>)>, Failure> {
        self.read_as_staff(staff, consistency, space, |view, space| {
            let mut ids: Vec<_> = query::waits_of_space(view.store, space.id).collect();
            ids.retain(|(id, _)| Some(*id) > after);

            let last = ids.get(limit.saturating_sub(1)).map(|(id, _)| *id);
            let next = if ids.len() > limit { last } else { None };
            let page = ids.into_iter().take(limit).map(|(id, _)| id);
            (query::waits_with_positions(view.store, space.id, page, staff.actor()), next)
        })
        .await
    }
}

/// The first entries that wait for some time of a day, in their order.
pub(super) fn waits_of_day(
    view: &ReadView<'_>,
    reader: Actor,
    space: SpaceId,
    day: Interval,
) -> Vec<ListedWait> {
    let of_day = query::waits_of_space(view.store, space).filter(|(_, time)| time.overlaps(day));
    let ids = of_day.map(|(id, _)| id);
    query::waits_with_positions(view.store, space, ids, reader)
        .into_iter()
        .map(|waiting| ListedWait { user: query::user(view.store, waiting.wait.user), waiting })
        .collect()
}
