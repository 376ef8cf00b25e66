//! A team's lines in a month, as the stored facts are now.

use super::amounts;
use super::itemised::only_space;
use super::member::in_succession;
use super::price_book::{PriceBook, codes_of_team};
use crate::model::{
    AllowanceSource, DeskKinds, Item, Line, Payer, PayerMonth, Period, Place, SalesPeriod, Status,
    Team, User,
};
use crate::rules::memberships::offices;
use crate::rules::memberships::team::present_or_deleted;
use crate::rules::memberships::terms::team_grant;
use crate::store::{Store, View, keys};
use crate::values::{Added, Month, TeamId, gate};

/// A team's lines; `None` if the team is not known to have existed then, and has no charges.
pub fn lines_now(view: View<'_>, id: TeamId, month: Month) -> Option<PayerMonth> {
    let store = view.store;
    let team = present_or_deleted(store, id);
    let dates = team.as_ref().and_then(|team| team.dates.get()).unwrap_or_default();

    let recorded = keys::TEAM_PERIOD.get(store, id).flatten();
    let own = recorded.and_then(|period| with_dates(period, dates)?.line(Item::Team, month));
    let own = own.filter(|_| keys::DELETED_ON_FIRST.get(store, id) != Some(month));
    let rents = rent_lines(store, id, month);
    if own.is_none() && rents.is_empty() && keys::TEAM_MONTH.get(store, (month, id)).is_none() {
        return None;
    }

    let mut found = allowances(store, id, month)?;
    found.lines.splice(0..0, own);

    if let Some(team) = team
        && gate::ITEMISES_STATEMENTS.is_enabled(view.format)
    {
        let codes = codes_of_team(store, id, month);
        let space = only_space(store);
        for line in &mut found.lines {
            *line.code = match line.item {
                Item::Team => codes.own.clone(),
                _ => codes.of_allowances.get(&line.kinds).cloned(),
            };
            (*line.space).clone_from(&space);
        }
        found.customer_ref = team.customer_ref;
    }
    if let Some(prices) = PriceBook::of(store, month) {
        amounts::of_team(&prices, id, &found.lines).put_on(&mut found.lines);
    }
    found.lines.extend(rents);
    Some(found)
}

/// The lines of the places that a team rents in a month.
fn rent_lines(store: &dyn Store, team: TeamId, month: Month) -> Vec<Line> {
    let mut lines = Vec::new();
    for desk in offices::ever_rented(store, team) {
        let own = desk.rentals().filter(|span| span.status == Status::Has(team));
        for period in own.map(|span| span.period()).filter(|period| period.touches(month)) {
            let Period { from, until } = period.edges_in(month);
            let place = Place::of(store, desk.id);
            lines.push(Line {
                from,
                until,
                note: Some(desk.label.to_string()),
                space: Added(place.as_ref().map(|place| place.slug.clone())),
                code: Added(place.and_then(|place| place.code)),
                ..Line::new(
                    Item::AssignedDesk(desk.id),
                    DeskKinds::from_iter([desk.kind()]),
                    None,
                    1,
                )
            });
        }
    }
    in_succession(lines)
}

/// The time from a team's creation to its deletion, with the dates that staff have entered. `None`
/// if it was deleted before its first day.
fn with_dates(recorded: SalesPeriod, dates: Period) -> Option<SalesPeriod> {
    let mut period = dates.from.map_or(recorded, SalesPeriod::starting);
    period.until = recorded.until.into_iter().chain(dates.until).min();
    (!period.dates().ends_before(period.first_day())).then_some(period)
}

/// The lines of its allowances alone.
pub fn allowances(store: &dyn Store, team: TeamId, month: Month) -> Option<PayerMonth> {
    let grant = team_grant(store, team, month)?;
    let charges = keys::TEAM_MONTH.get(store, (month, team)).unwrap_or_default();
    Some(PayerMonth {
        lines: Line::of_allowances(
            &charges,
            AllowanceSource::Team(team),
            &grant.allowances,
            |_| Item::TeamAllowance,
        ),
        team: Some((team, grant.name)),
        ..PayerMonth::empty(Payer::Team(team))
    })
}

/// The team that is invoiced for a member's month: the one that they are in on their last day of
/// it, if it pays for its members. A pause does not change that.
pub(super) fn paying_for(
    store: &dyn Store,
    user: &User,
    month: Month,
    figures: &PayerMonth,
) -> Option<TeamId> {
    let team = match user.dates_in(month) {
        Some(dates) => {
            let is_member = |date: &_| dates.plans.on(*date) != Status::Left;
            let last_day = month.dates().filter(is_member).last()?;
            let team = present_or_deleted(store, dates.teams.on(last_day).id()?)?;
            team.dates.unwrap_or_default().contains(last_day).then_some(team)?
        }
        None => present_or_deleted(store, figures.team.as_ref()?.0)?,
    };
    team.paying_months().contains(month).then_some(team.id)
}

/// The team that an invoice goes to. It may have been deleted since.
pub fn invoiced(store: &dyn Store, id: TeamId) -> Option<Team> {
    present_or_deleted(store, id)
}
