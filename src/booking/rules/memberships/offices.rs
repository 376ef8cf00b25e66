//! Offices: the places that teams rent by the month. To its members, an office is their own place.

use std::borrow::Cow;

use crate::model::{DayStart, Desk, Span, Status, Timeline, User};
use crate::store::{Store, keys};
use crate::values::{Added, Instant, LocalDate, TeamId, UserId};

/// Whether a place is assigned on a date to a user, or to the team that they are in then.
pub fn is_theirs_on(store: &dyn Store, desk: &Desk, user: UserId, date: LocalDate) -> bool {
    desk.is_assigned_to(user, date) || is_in_office(store, desk, user, date)
}

/// Whether a user is in the team that rents a place on a date.
pub(crate) fn is_in_office(store: &dyn Store, desk: &Desk, user: UserId, date: LocalDate) -> bool {
    let Some(tenant) = desk.tenants.as_deref().and_then(|tenants| tenants.on(date).id()) else {
        return false;
    };
    keys::USER.get(store, user).is_some_and(|user| {
        teams_of(&user).on(date) == Status::Has(tenant) && !user.is_away_on(date)
    })
}

/// A place without the rentals of a user's own teams, so that it is not reserved from them.
pub fn as_seen_by<'a>(store: &dyn Store, desk: &'a Desk, user: Option<UserId>) -> Cow<'a, Desk> {
    let Some(tenants) = desk.tenants.as_deref() else {
        return Cow::Borrowed(desk);
    };
    let Some(user) = user.and_then(|id| keys::USER.get(store, id)) else {
        return Cow::Borrowed(desk);
    };

    let teams = teams_of(&user);
    let mut of_others = tenants.clone();
    for rental in tenants.spans().filter(|span| span.status.id().is_some()) {
        for own in teams.spans().filter(|span| span.status == rental.status) {
            if let Some((start, end)) = shared_days(&rental, &own) {
                of_others.fill(start, end, Status::Without);
            }
        }
    }
    Cow::Owned(Desk { tenants: Added(Some(Box::new(of_others))), ..desk.clone() })
}

/// The places that a user's team rents now. A member who is paused has none.
pub fn of_member(store: &dyn Store, user: UserId, now: Instant) -> Vec<Desk> {
    let Some(user) = keys::USER.get(store, user) else {
        return Vec::new();
    };
    let is_away = user
        .dates
        .as_deref()
        .is_some_and(|dates| dates.effective_plans().present(now).status == Status::Left);
    let Some(team) = teams_of(&user).present(now).status.id().filter(|_| !is_away) else {
        return Vec::new();
    };

    let mut places = ever_rented(store, team);
    places.retain(|desk| {
        desk.tenants
            .as_ref()
            .is_some_and(|tenants| tenants.present(now).status == Status::Has(team))
    });
    places
}

/// The places that a team has rented at any time.
pub fn ever_rented(store: &dyn Store, team: TeamId) -> Vec<Desk> {
    let ids = keys::OFFICE_OF_TEAM.all_of(store, team).into_iter();
    ids.filter_map(|id| keys::DESK.get(store, id)).collect()
}

fn teams_of(user: &User) -> Cow<'_, Timeline<TeamId>> {
    match user.dates.as_deref() {
        Some(dates) => Cow::Borrowed(&dates.teams),
        None => Cow::Owned(Timeline::new(user.team().into())),
    }
}

/// The first day that two spans share, and the day after their last.
fn shared_days(one: &Span<TeamId>, other: &Span<TeamId>) -> Option<(DayStart, Option<DayStart>)> {
    let start = one.start.into_iter().chain(other.start).max_by_key(|day| day.date)?;
    let end = one.end.into_iter().chain(other.end).min_by_key(|day| day.date);
    end.is_none_or(|end| start.date < end.date).then_some((start, end))
}
