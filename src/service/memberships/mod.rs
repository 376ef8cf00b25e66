//! Use cases of memberships: plans, teams, passes, assigned desks, usage by member and the month's statement.

pub mod assignments;
pub mod balances;
pub mod my_team;
pub mod passes;
pub mod plans;
pub mod statement;
pub mod teams;
pub mod usage;

use mesto_booking::{
    Command, format::Since, ids::SpaceId, memberships::MembershipCommand, query,
    spaces::layout::Space, statistics::Month,
};

use crate::{ReadView, spaces::local_time::LocalTime};

fn command(command: MembershipCommand) -> Command {
    let since = Since;
    Command::Membership { since, command }
}

/// All spaces, oldest first, with the archived ones.
pub(crate) fn all_spaces(view: &ReadView<'_>) -> Vec<Space> {
    let (mut all, mut after): (_, Option<SpaceId>) = (Vec::new(), None);
    loop {
        let page = query::spaces(view.store, after, query::MAX_PAGE_ITEMS);
        all.extend(page.items);
        after = page.next;
        if after.is_none() {
            return all;
        }
    }
}

/// The latest month that has begun in any space; `None` without a space.
pub(crate) fn latest_month(view: &ReadView<'_>) -> Option<Month> {
    let in_use = all_spaces(view).into_iter().filter(|it| !it.is_archived());
    in_use
        .map(|it| Month::of(LocalTime::of(view.now, &it.details.time_zone).date))
        .max()
}
