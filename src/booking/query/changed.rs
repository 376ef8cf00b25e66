//! Finds the payers, bookings and desks that some writes may have affected.
//!
//! A review compares only those.

use crate::model::{Desk, Payer, PriceList};
use crate::rules::memberships::terms::default_plan;
use crate::store::scratch_store::Writes;
use crate::store::{Store, keys};
use crate::values::{BookingId, DeskId, MembershipPlanId, Month, SeriesId, TeamId, UserId};
use std::collections::BTreeSet;

/// The position of an id in a key that begins with it.
const FIRST: usize = 1;
/// The position of an id that follows a month.
const AFTER_MONTH: usize = FIRST + size_of::<u32>();

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Changed {
    /// Whether something has changed that any payer may depend on, such as a plan.
    pub affects_everybody: bool,
    pub payers: BTreeSet<Payer>,
    pub bookings: BTreeSet<BookingId>,
    pub series: BTreeSet<SeriesId>,
    pub desks: BTreeSet<DeskId>,
}

pub(crate) fn by_writes(written: &Writes, before: &dyn Store, after: &dyn Store) -> Changed {
    let mut changed = Changed {
        bookings: ids(written, keys::BOOKING.kind, FIRST).map(BookingId::from_number).collect(),
        series: ids(written, keys::SERIES.kind, FIRST).map(SeriesId::from_number).collect(),
        desks: ids(written, keys::DESK.kind, FIRST).map(DeskId::from_number).collect(),
        ..Changed::default()
    };

    let of_members = [
        (keys::USER.kind, FIRST),
        (keys::ASSIGNED_DESK.kind, FIRST),
        (keys::SOLD_PASS.kind, FIRST),
        (keys::SETTLED_MONTH.kind, AFTER_MONTH),
        (keys::CHARGED_DAY.kind, AFTER_MONTH),
    ];
    for (kind, position) in of_members {
        changed.add_members(ids(written, kind, position).map(UserId::from_number));
    }
    for id in changed.bookings.clone() {
        changed.add_members(keys::BOOKING.get(after, id).map(|booking| booking.user));
        changed.payers.extend(keys::CUSTOMER_OF_BOOKING.get(after, id).map(Payer::Customer));
    }

    let charged_teams = ids(written, keys::TEAM_MONTH.kind, AFTER_MONTH);
    for id in ids(written, keys::TEAM.kind, FIRST).chain(charged_teams) {
        changed.add_team(TeamId::from_number(id), before, after);
    }

    for id in ids(written, keys::MEMBERSHIP_PLAN.kind, FIRST).map(MembershipPlanId::from_number) {
        let version = |store| keys::MEMBERSHIP_PLAN.get(store, id).map(|plan| plan.version);
        changed.affects_everybody |= version(before).is_some() && version(before) != version(after);
    }
    for id in &changed.desks {
        let on_lines = |store| keys::DESK.get(store, id).map(shown_on_lines);
        changed.affects_everybody |=
            on_lines(before).is_some() && on_lines(before) != on_lines(after);

        for desk in [before, after].into_iter().filter_map(|store| keys::DESK.get(store, id)) {
            let tenants = desk.rentals().filter_map(|span| span.status.id());
            changed.payers.extend(tenants.map(Payer::Team));
        }
    }
    changed.affects_everybody |=
        default_plan(before, Month::LAST) != default_plan(after, Month::LAST);
    changed.affects_everybody |= PriceList::get(before) != PriceList::get(after);
    // A correction may leave the list as it is, and still change what was booked.
    changed.affects_everybody |= ids(written, keys::PRICE_CHANGE.kind, FIRST).next().is_some();
    changed
}

impl Changed {
    fn add_members(&mut self, users: impl IntoIterator<Item = UserId>) {
        self.payers.extend(users.into_iter().map(Payer::Member));
    }

    fn add_team(&mut self, id: TeamId, before: &dyn Store, after: &dyn Store) {
        self.payers.insert(Payer::Team(id));

        let old = keys::TEAM.get(before, id).map(|team| (team.version, team.zones));
        let new = keys::TEAM.get(after, id).map(|team| (team.version, team.zones));
        if old == new {
            return;
        }

        self.add_members(super::members_at_any_time(after, id));

        // A zone that is kept for one team is closed to everybody else.
        let (_, old_zones) = old.unwrap_or_default();
        let (_, new_zones) = new.unwrap_or_default();
        self.affects_everybody |= old_zones != new_zones;
    }
}

/// The parts of a desk that the lines, the prices and the access of anybody depend on.
fn shown_on_lines(desk: Desk) -> impl PartialEq {
    (desk.kind(), desk.charge_percent().get(), desk.zone, desk.label, desk.code)
}

/// The ids at one position of the written keys of one kind.
fn ids(written: &Writes, kind: u8, position: usize) -> impl Iterator<Item = u64> {
    let later = written.range(vec![kind]..).map(|(key, _)| key);
    later.take_while(move |key| key[0] == kind).map(move |key| keys::number_at(key, position))
}
