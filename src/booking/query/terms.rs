//! A member's terms over time, as the pages and a review show them.

use crate::model::{Actor, Payer, Period, Status, Timeline, User};
use crate::rules::memberships::implied_dates::dates_of;
use crate::rules::memberships::month::booked_months;
use crate::rules::memberships::offices;
use crate::rules::memberships::team::team_period;
use crate::rules::memberships::terms::{plan_grant, team_grant};
use crate::rules::statements::extras;
use crate::store::{Store, View, keys};
use crate::values::{DeskId, LocalDate, MembershipPlanId, Month, TeamId};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// A plan, a team or a desk, with its dates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term<Id> {
    pub id: Id,
    pub name: String,
    pub period: Period,
}

/// Each list is in order of date.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemberTimeline {
    /// The member's own plans. They run through the pauses.
    pub plans: Vec<Term<MembershipPlanId>>,
    pub teams: Vec<Term<TeamId>>,
    pub desks: Vec<Term<DeskId>>,
    pub pauses: Vec<Period>,
    /// The days after an end of the membership. Only a member who returns has a last one.
    pub absences: Vec<Period>,
}

impl MemberTimeline {
    /// The timeline of any account, whether its terms were entered with dates or without.
    pub fn of(view: View<'_>, user: &User, current: Month) -> MemberTimeline {
        let store = view.store;
        let dates = dates_of(view, user, current);
        let absences = dates.plans.spans().filter(|span| span.status == Status::Left);

        let mut desks = Vec::new();
        for record in keys::ASSIGNED_DESK.all_of(store, user.id) {
            let label = keys::DESK.get(store, record.desk).map_or(record.label, |desk| desk.label);
            desks.push(Term { id: record.desk, name: label.into(), period: record.period.dates() });
        }
        desks.sort_by_key(|desk| desk.period.from);

        // A team's own dates limit those of its members.
        let mut teams =
            terms(&dates.teams, |id| Some(team_grant(store, id, Month::LAST)?.name.into()));
        teams.retain_mut(|team| {
            let own = team_period(store, team.id);
            team.period.from = team.period.from.max(own.from);
            team.period.until = team.period.until.into_iter().chain(own.until).min();
            team.period.from.is_none_or(|from| !team.period.ends_before(from))
        });

        MemberTimeline {
            plans: terms(&dates.plans, |id| Some(plan_grant(store, id, Month::LAST)?.name.into())),
            teams,
            desks,
            pauses: user.pauses(),
            absences: absences.map(|span| span.period()).collect(),
        }
    }

    /// The days that have other terms than the day before.
    pub fn steps(&self) -> BTreeSet<LocalDate> {
        let plans = self.plans.iter().map(|term| term.period);
        let teams = self.teams.iter().map(|term| term.period);
        let desks = self.desks.iter().map(|term| term.period);
        let away = self.pauses.iter().chain(&self.absences).copied();
        plans.chain(teams).chain(desks).chain(away).flat_map(steps_of).collect()
    }
}

fn terms<Id: Copy + Eq>(
    timeline: &Timeline<Id>,
    name: impl Fn(Id) -> Option<String>,
) -> Vec<Term<Id>> {
    let named = timeline.spans().filter_map(|span| {
        let id = span.status.id()?;
        Some(Term { id, name: name(id).unwrap_or_default(), period: span.period() })
    });
    named.collect()
}

fn steps_of(period: Period) -> impl Iterator<Item = LocalDate> {
    period.from.into_iter().chain(period.until.and_then(|last| last.plus_days(1)))
}

/// The months after `current` in which something happens to a payer: a first or a last day, a
/// booking or a pass. Between two of them, every month has the same lines.
pub fn eventful_months(view: View<'_>, payer: Payer, current: Month) -> BTreeSet<Month> {
    let store = view.store;
    let mut months = BTreeSet::new();
    let mut steps = BTreeSet::new();

    match payer {
        Payer::Member(id) => {
            if let Some(user) = keys::USER.get(store, id) {
                steps = MemberTimeline::of(view, &user, current).steps();
            }
            months.extend(booked_months(view, id, current));
            months
                .extend(keys::SOLD_PASS.all_of(store, id).iter().map(|sale| Month::of(sale.date)));
        }
        Payer::Team(id) => {
            steps.extend(steps_of(team_period(store, id)));
            for office in offices::ever_rented(store, id) {
                steps.extend(office.rentals().flat_map(|span| steps_of(span.period())));
            }
            months = keys::TEAM_MONTH.months_after(store, current);
        }
        Payer::Customer(_) => months = keys::BOOKING_OF_CUSTOMER.months_after(store, current),
    }

    let monthly = extras::monthly(store, payer);
    steps.extend(monthly.iter().filter_map(|it| extras::period(store, it)).flat_map(steps_of));

    for day in steps {
        months.insert(Month::of(day));
        months.extend(day.previous().map(Month::of));
    }
    months.split_off(&current.next())
}

/// The log entries within a range by which an actor has changed terms, oldest first. They are
/// forgotten once it is too late for an Undo.
pub fn undoable_entries(store: &dyn Store, actor: Actor, range: &RangeInclusive<u64>) -> Vec<u64> {
    let most = usize::try_from(range.end().saturating_sub(*range.start())).unwrap_or(usize::MAX);
    let after = range.start().checked_sub(1);

    let mut entries = keys::UNDOABLE_ENTRY.entries(store, after, most.saturating_add(1));
    entries.retain(|(index, entry)| range.contains(index) && entry.actor == actor);
    entries.into_iter().map(|(index, _)| index).collect()
}

/// Whether the entry at `index` has changed terms, and has been undone.
pub fn is_undone(store: &dyn Store, index: u64) -> bool {
    keys::UNDOABLE_ENTRY.get(store, index).is_some_and(|entry| entry.undone_until.is_some())
}
