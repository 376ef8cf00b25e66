//! Use cases of memberships: plans, teams, passes and assigned desks.

pub mod assignments;
pub mod balances;
pub mod dates;
pub mod leaving;
pub mod my_team;
pub mod new_terms;
mod notice;
pub mod passes;
pub mod pauses;
pub mod periods;
pub mod planned;
pub mod plans;
pub mod restore;
pub mod team_ending;
pub mod team_members;
pub mod teams;

use mesto_booking::model::{MembershipCommand, Space};
use mesto_booking::values::{LocalDate, Since, SpaceId};
use mesto_booking::{Command, query};

use crate::shared::{LocalTime, ReadView};

pub(crate) fn command(command: MembershipCommand) -> Command {
    Command::Membership { since: Since, command }
}

/// All spaces, oldest first, with the archived ones.
pub(crate) fn all_spaces(view: &ReadView<'_>) -> Vec<Space> {
    let mut all = Vec::new();
    let mut after: Option<SpaceId> = None;
    loop {
        let page = query::spaces(view.store, after, query::MAX_PAGE_ITEMS);
        all.extend(page.items);
        after = page.next;
        if after.is_none() {
            return all;
        }
    }
}

/// Today's date in each space that is in use.
pub(crate) fn local_dates(view: &ReadView<'_>) -> impl Iterator<Item = LocalDate> {
    let in_use = all_spaces(view).into_iter().filter(|space| !space.is_archived());
    let now = view.now;
    in_use.map(move |space| LocalTime::of(now, &space.details.time_zone).date)
}
