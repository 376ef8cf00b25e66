//! Comparing the states before and after a dry run, one payer at a time.

use std::collections::BTreeSet;

use mesto_booking::model::{
    ClosedMonths, Cover, DeskKind, Item, MAX_BACKDATE_DAYS, Payer, Period, PriceList, Pricing,
    RateHistory, Terms, User,
};
use mesto_booking::query::terms::{MemberTimeline, Term, eventful_months};
use mesto_booking::rules::memberships::access::PlanAccess;
use mesto_booking::rules::memberships::balance;
use mesto_booking::rules::memberships::terms::team_grant;
use mesto_booking::rules::statements::closed::{first_to_close, lines_now, next_payer};
use mesto_booking::rules::statements::{extras, pricing};
use mesto_booking::values::{DAY_MS, LocalDate, Month, TeamId};
use mesto_booking::{Actor, Overlay, Stamp, Store, query};

use super::bookings::AffectedBookings;
use super::{PayerChange, Review, TimelineChange, Warning};
use crate::shared::ReadView;
use crate::use_cases::memberships::local_dates;
use crate::use_cases::statements::extras::is_without_plan;

pub(super) struct Comparison<'a> {
    pub(super) before: ReadView<'a>,
    pub(super) after: ReadView<'a>,
    /// The first open month that can have lines.
    pub(super) first: Month,
    /// The latest date that has begun in any space.
    pub(super) today: LocalDate,
    /// Without any plan, everybody is meant to book without limits.
    has_plans: bool,
    pub(super) prices: &'a Prices,
}

/// The price lists of both states. They are read once, because every payer needs them.
pub(super) struct Prices {
    pub(super) before: PriceList,
    pub(super) after: PriceList,
    /// The later months in which any payer's amounts may differ from those of the month before.
    pub(super) eventful: BTreeSet<Month>,
}

impl Prices {
    fn read(before: &dyn Store, after: &dyn Store, stamp: Stamp) -> Self {
        let current = Month::in_utc_at(stamp.now.minus_ms(DAY_MS));
        let eventful = |store| pricing::eventful_months(store, current);
        Self {
            before: PriceList::get(before),
            after: PriceList::get(after),
            eventful: &eventful(before) | &eventful(after),
        }
    }
}

/// The review of all that an overlay has applied, as `reader` may see it.
pub(super) fn review(overlay: &Overlay, snapshot: &dyn Store, reader: Actor) -> Review {
    let mut changed = overlay.changed(snapshot);

    overlay.read(snapshot, |before, after| {
        let prices = Prices::read(before, after, overlay.stamp());
        let comparison = Comparison::new(before, after, overlay.stamp(), &prices);
        if changed.affects_everybody {
            changed.payers.extend(comparison.all_payers());
        }

        // A payer's months read mostly the same records, before and after, and few of another's.
        let mut payers = Vec::new();
        let mut bookings = AffectedBookings::new(reader);
        for &payer in &changed.payers {
            overlay.read_cached(snapshot, |before, after| {
                let own = comparison.on(before, after);
                let change = own.payer(payer);
                own.add_bookings_of(payer, change.as_ref(), &mut bookings);
                payers.extend(change);
            });
        }

        comparison.add_changed_bookings(&changed, &mut bookings);
        let bookings = bookings.by_start();
        let series = comparison.series(&changed, &bookings);

        // Prices depend on the price list, the places, the plans and the teams.
        let has_team = changed.payers.iter().any(|payer| matches!(payer, Payer::Team(_)));
        let prices = if changed.affects_everybody || has_team {
            comparison.time_prices(&changed.payers, &payers)
        } else {
            Vec::new()
        };
        Review { payers, prices, bookings, series }
    })
}

impl<'a> Comparison<'a> {
    fn new(before: &'a dyn Store, after: &'a dyn Store, stamp: Stamp, prices: &'a Prices) -> Self {
        let Stamp { index, now, format } = stamp;
        let before = ReadView {
            store: before,
            now,
            stamped: now,
            index,
            format,
            caller: None,
            sees_only_public: false,
        };
        let after = ReadView { store: after, ..before };

        let in_utc = LocalDate::from_days(now.day().number());
        let today = local_dates(&after).max().or(in_utc).unwrap_or(LocalDate::LAST);

        // A space that never closes a month has years of open ones, which no date can reach.
        let reachable = Month::in_utc_at(now.minus_ms(u64::from(MAX_BACKDATE_DAYS + 1) * DAY_MS));
        let used = first_to_close(after.store).unwrap_or(Month::of(today)).min(Month::of(today));
        let first = used.max(reachable).max(ClosedMonths::get(after.store).first_open());

        let has_plans = !query::membership_plans(after.store).is_empty();
        Self { before, after, first, today, has_plans, prices }
    }

    /// The same comparison, through other readers of the same states.
    fn on<'b>(&self, before: &'b dyn Store, after: &'b dyn Store) -> Comparison<'b>
    where
        'a: 'b,
    {
        Comparison {
            before: ReadView { store: before, ..self.before },
            after: ReadView { store: after, ..self.after },
            ..*self
        }
    }

    pub(super) fn current(&self) -> Month {
        Month::of(self.today)
    }

    fn all_payers(&self) -> Vec<Payer> {
        let store = self.after.store;
        let mut all = Vec::new();

        // Teams and members are listed once. Outside customers follow them, and differ by month.
        let mut last_member = None;
        for month in self.first.up_to(self.current().next()) {
            let mut cursor = last_member;
            while let Some(payer) = next_payer(store, month, cursor) {
                all.push(payer);
                cursor = Some(payer);
                if !matches!(payer, Payer::Customer(_)) {
                    last_member = cursor;
                }
            }
        }
        all
    }

    fn payer(&self, payer: Payer) -> Option<PayerChange> {
        let eventful = eventful_months(self.after.judged(), payer, self.current());
        let months = self.months(payer, &eventful);
        let mut statements =
            months.iter().flat_map(|month| month.after.iter().chain(&month.before));
        let name = statements.next().map_or_default(|statement| statement.name().to_owned());
        let mut change = PayerChange {
            payer,
            name,
            is_new: false,
            months,
            timeline: None,
            warnings: Vec::new(),
        };

        match payer {
            Payer::Member(id) => {
                self.add_terms(&mut change, &query::user(self.after.store, id)?, eventful);
            }
            Payer::Team(id) => {
                change.is_new = team_grant(self.before.store, id, Month::LAST).is_none();
            }
            Payer::Customer(_) => {}
        }

        let is_same =
            change.months.is_empty() && change.timeline.is_none() && change.warnings.is_empty();
        if is_same { None } else { Some(change) }
    }

    /// Adds a member's timeline and warnings.
    fn add_terms(&self, change: &mut PayerChange, user: &User, eventful: BTreeSet<Month>) {
        let old = query::user(self.before.store, user.id);
        change.name = user.name().to_string();
        change.is_new = old.is_none();

        let before =
            old.as_ref().map(|old| MemberTimeline::of(self.before.judged(), old, self.current()));
        let before = before.unwrap_or_default();
        let after = MemberTimeline::of(self.after.judged(), user, self.current());

        // A gap that was there before is named only to somebody who changes this member's terms.
        change.warnings = self.gaps(&self.after, user, &after);
        if let (Some(last), None) = (last_day(&before), last_day(&after)) {
            change.warnings.push(Warning::EndRemoved(last));
        }

        let new_teams = after.teams.iter().filter(|term| !before.teams.contains(term));
        change.warnings.extend(new_teams.filter_map(|term| self.fee_not_paid_by(user, term)));

        if before != after {
            change.timeline = Some(TimelineChange { before, after });
        } else if let Some(old) = old {
            let known = self.gaps(&self.before, &old, &before);
            change.warnings.retain(|warning| !known.contains(warning));
        }

        if !change.is_new {
            for month in self.first.up_to(self.current()).chain(eventful) {
                if excess(&self.after, user, month) > excess(&self.before, user, month) {
                    change.warnings.push(Warning::OverLimit(month));
                }
            }
        }
    }

    /// Warns if a team that pays for its members does not get a member's fee of the month of joining.
    fn fee_not_paid_by(&self, user: &User, team: &Term<TeamId>) -> Option<Warning> {
        let month = team.period.from.map_or(self.current(), Month::of);
        let pays = query::team(self.after.store, team.id)?.paying_months().contains(month);
        if !pays || self.prices.after.invoicing.of(month).prorate {
            return None;
        }

        let lines = lines_now(self.after.judged(), Payer::Member(user.id), month)?.lines;
        let mut fees = lines.iter().filter(|line| line.item == Item::Plan && line.code.is_some());
        let stays = fees.any(|fee| fee.used > 0 && fee.paid_by.get() != Some(team.id));
        stays.then_some(Warning::FeeNotPaidByTeam(month))
    }

    /// The first days on which a member books without limits, and what outlasts their plan.
    fn gaps(&self, view: &ReadView<'_>, user: &User, timeline: &MemberTimeline) -> Vec<Warning> {
        // Access can only change with a step, or with next month's default plan.
        let mut days = timeline.steps().split_off(&self.today);
        days.insert(self.today);
        days.extend(self.current().next().dates().next());

        let access = |day| PlanAccess::of(view.store, user, day, view.format);
        let is_unlimited = |day| {
            access(day) == PlanAccess::Everything
                && !has_team_limits(view, user, day)
                && !has_desk_rate(view, Month::of(day))
        };

        let mut warnings = Vec::new();
        let mut later = days.iter().copied();
        if self.has_plans
            && user.is_active()
            && let Some(from) = later.find(|day| is_unlimited(*day))
        {
            let until = later.find(|day| !is_unlimited(*day)).and_then(LocalDate::previous);
            warnings.push(Warning::Unlimited(Period { from: Some(from), until }));
        }

        for desk in &timeline.desks {
            let mut assigned = days.iter().copied().filter(|day| desk.period.contains(*day));
            if let Some(day) = assigned.find(|day| is_without_plan(view, user, *day)) {
                warnings.push(Warning::DeskWithoutPlan(desk.name.clone(), day));
            }
        }

        for extra in extras::monthly(view.store, Payer::Member(user.id)) {
            let Some(period) = extras::period(view.store, &extra) else { continue };
            let mut owed = days.iter().copied().filter(|day| period.contains(*day));
            if let Some(day) = owed.find(|day| is_without_plan(view, user, *day)) {
                warnings.push(Warning::ExtraWithoutPlan(extra.label().to_owned(), day));
            }
        }
        warnings
    }
}

/// The day after which a member does not return.
fn last_day(timeline: &MemberTimeline) -> Option<LocalDate> {
    timeline.absences.iter().find(|absence| absence.until.is_none())?.from?.previous()
}

fn has_team_limits(view: &ReadView<'_>, user: &User, day: LocalDate) -> bool {
    let terms = Terms::of(view.store, user, Month::of(day));
    terms.teams().any(|(_, allowances, days)| days.contains(day) && !allowances.is_empty())
}

/// Whether a member without a plan pays for a desk.
fn has_desk_rate(view: &ReadView<'_>, month: Month) -> bool {
    let rates = RateHistory::get(view.store);
    Pricing::of_month(view.store, month).is_some()
        && rates.of(month).iter().any(|rate| rate.kinds.includes(DeskKind::Desk))
}

/// A member's overage that no allowance permits, in days and minutes.
fn excess(view: &ReadView<'_>, user: &User, month: Month) -> u32 {
    let charges = balance::charges(view.store, user.id, month).into_iter();
    charges.filter(|((_, cover), _)| *cover == Cover::Excess).map(|(_, quantity)| quantity).sum()
}
