//! A member's lines in a month, as the stored facts are now.

use super::itemised::{Rows, describe_lines, only_space, shared};
use super::price_book::{PriceBook, codes_of_plan};
use super::{amounts, fees, sales};
use crate::model::{
    AllowanceSource, DeskKind, DeskKinds, FeeDays, Item, Line, MembershipDates, MembershipPlan,
    Payer, PayerMonth, Period, Place, Quantities, SoldPass, Span, Status, Terms, User, UserStatus,
};
use crate::rules::memberships::anonymous;
use crate::rules::memberships::by_day::is_prorated;
use crate::rules::memberships::charged_time::parts;
use crate::rules::memberships::terms::{
    default_plan_in, own_terms_by_month, plan_grant, team_grant,
};
use crate::store::{Store, View, keys};
use crate::values::{Added, LocalDate, MembershipPlanId, Month, gate};

/// A member's lines; `None` if the account did not exist then, and has nothing in that month.
/// `unrecorded` are passes from before format 9.
pub fn lines_now(
    view: View<'_>,
    user: &User,
    month: Month,
    unrecorded: &[SoldPass],
) -> Option<PayerMonth> {
    let View { store, now, format } = view;
    let is_member = was_member(store, user, month);
    let terms = match keys::SETTLED_MONTH.get(store, (month, user.id)) {
        Some(settled) => settled.terms,
        None if is_member => Terms::of(store, user, month),
        None => Terms::default(),
    };
    let days = keys::CHARGED_DAY.all_of(store, (month, user.id));
    let parts = parts(anonymous::bookings(store, user.id, month, format), month, format);
    let sums = keys::ANONYMOUS_SUMS.get(store, (month, user.id)).unwrap_or_default();
    let sums = sums.with(&parts, &days, now);

    let mut plans = match user.dates_in(month) {
        Some(dates) if dates.plans.ids_in(month).next().is_none() => {
            // A plan that was given up before the account had dates keeps its line of 0 months.
            let mut plans = plans_by_month(store, user, month, None);
            plans.extend(dated_plans(user, dates, month, terms.plan, format));
            plans
        }
        Some(dates) => dated_plans(user, dates, month, terms.plan, format),
        None => plans_by_month(store, user, month, terms.plan),
    };
    if let Some(dates) = user.dates_in(month.next())
        && let Some(last) = plans.last_mut()
        && let Some(last_day) = month.dates().last()
        && dates.effective_plans().on(last_day) == Status::Has(last.id)
    {
        last.dates.until = sales::names_last_day(store, user.id, &dates.effective_plans(), month)
            .then_some(last_day);
    }
    if month.dates().any(|date| user.is_stranger_on(date)) && !has_own_plan(store, user, month) {
        plans = without_days_as_stranger(plans, user, month, terms.plan);
    }
    // Imported bookings are charged under the account's first plan, whose fee is not owed for them.
    if !is_member
        && user.status != UserStatus::Erased
        && gate::HAS_NO_FEE_BEFORE_JOINING.is_enabled(format)
    {
        plans.clear();
    }
    let mut lines = Vec::from_iter(plans.iter().map(|plan| plan.line(view, month)));

    let prices = PriceBook::of(store, month);
    if prices.is_some() && is_member && is_prorated(store, month) {
        fees::count_days(month, &mut lines);
        add_default_plan(view, user, month, &terms, &mut lines);
    }

    // What was charged to each allowance.
    let sold = |pass| {
        let former = || unrecorded.iter().find(|sale| sale.pass.id == pass).cloned();
        keys::SOLD_PASS.get(store, (user.id, pass)).or_else(former)
    };
    for mut line in allowance_lines(store, month, &terms, &sums.charges) {
        if let Item::PassUsed(pass) = line.item
            && let Some(sold) = sold(pass)
        {
            sold.describe(&mut line);
        }
        if let Item::TeamShare(team) = line.item {
            line.note = team_grant(store, team, month).map(|grant| grant.name.into());
        }
        lines.push(line);
    }

    // The passes that were given in this month.
    let given = keys::PASS_OF_MONTH.all_of(store, (month, user.id));
    let former = unrecorded.iter().filter(|sale| Month::of(sale.date) == month);
    lines.extend(former.cloned().chain(given.into_iter().filter_map(sold)).map(|sale| sale.line()));

    lines.extend(assigned_desk_lines(view, user, month));

    // The time that no allowance is charged for: the member's own, and the guests'.
    for (item, whose) in [(Item::Unlimited, 0), (Item::Guests, 1)] {
        let line =
            |kind: DeskKind| Line::of_minutes(item, kind, sums.uncharged[kind as usize][whose]);
        lines.extend(DeskKind::ALL.into_iter().filter_map(line));
    }

    // A correction of a closed month has the codes that its desks had then.
    let mut rows =
        if prices.is_some() { Rows::with_codes_of(store, month) } else { Rows::new(store) };
    if gate::ITEMISES_STATEMENTS.is_enabled(format) {
        let member = prices.as_ref().map(|prices| amounts::MemberPrices::new(prices, user.id));
        rows.add_member(&parts, &days, terms.charges_guests, member.as_ref());
        describe(store, user, month, &terms, &mut lines);
        if let Some(prices) = &prices {
            let (mut paid, _) = amounts::by_invoice(prices, user.id, &days);
            paid.absorb(prices.brought_up_to_date(sums.paid.cloned().unwrap_or_default(), &lines));
            paid.put_on(&mut lines);
        }
        describe_lines(&mut lines, &rows.all);
    }

    // A member who has left a team is not listed under it, unless they have left altogether.
    let team = match user.dates_in(month) {
        Some(dates) => {
            let last_day = month.dates().filter(|date| !user.is_away_on(*date)).last();
            terms
                .team
                .filter(|team| last_day.and_then(|date| dates.teams.on(date).id()) == Some(*team))
        }
        None => terms.team,
    };

    (is_member || !lines.is_empty()).then(|| PayerMonth {
        payer: Payer::Member(user.id),
        plan: terms.plan.and_then(|id| Some(plan_grant(store, id, month)?.name)),
        team: team.and_then(|id| Some((id, team_grant(store, id, month)?.name))),
        used: sums.used,
        lines,
        customer_ref: Added(None),
        paid_by: Added(None),
        rows: rows.all,
    })
}

/// A line for each allowance of the member's plans, and for every other one that has charges.
fn allowance_lines(
    store: &dyn Store,
    month: Month,
    terms: &Terms,
    charges: &Quantities,
) -> Vec<Line> {
    let mut rest = charges.clone();
    rest.retain(|(key, _), _| !key.source.is_rate());

    let mut lines = Vec::new();
    for (source, allowances, _) in terms.plans() {
        let AllowanceSource::OtherPlan(_, plan) = source else {
            continue;
        };
        let own: Quantities = rest.extract_if(.., |(key, _), _| key.source == source).collect();
        let note = plan_grant(store, plan, month).map(|grant| String::from(grant.name));
        let of_plan = Line::of_allowances(&own, source, allowances, Item::of_member);
        lines.extend(of_plan.into_iter().map(|line| Line { note: note.clone(), ..line }));
    }

    let last_plan = &terms.plan_allowances;
    lines.extend(Line::of_allowances(&rest, AllowanceSource::Plan, last_plan, Item::of_member));
    lines
}

/// Adds the days on which a member has the default plan, in a month that also has a plan of their
/// own. `lines` are the prorated lines of those.
fn add_default_plan(
    view: View<'_>,
    user: &User,
    month: Month,
    terms: &Terms,
    lines: &mut Vec<Line>,
) {
    let is_owed = |date: LocalDate| {
        lines.iter().any(|line| {
            let first = line.from.map_or(1, LocalDate::day);
            line.fee_days.is_some_and(|fee| (first..first + fee.days).contains(&date.day()))
        })
    };
    let is_member = |date: LocalDate| {
        user.joined_on.is_none_or(|joined| joined <= date) && !user.is_stranger_on(date)
    };

    let mut added = Vec::new();
    for plan in terms.plans_by_day.iter().flatten() {
        if Some(plan.plan) != default_plan_in(view.store, month) {
            continue;
        }

        let dates: Vec<LocalDate> = month
            .dates()
            .filter(|date| plan.days.contains(*date) && is_member(*date) && !is_owed(*date))
            .collect();
        for run in dates.chunk_by(|date, next| date.day() + 1 == next.day()) {
            let dates = Period { from: run.first().copied(), until: run.last().copied() };
            let days = u8::try_from(run.len()).expect("a month has few days");
            added.push(Line {
                fee_days: Added(Some(FeeDays { quantity: 1, before: 0, days })),
                ..PlanOfMonth { id: plan.plan, months: 0, dates }.line(view, month)
            });
        }
    }

    lines.extend(added);
    lines.sort_by_key(|line| line.from);
}

/// Adds what the lines have from the plan, the cluster's only space, and a suspension.
fn describe(store: &dyn Store, user: &User, month: Month, terms: &Terms, lines: &mut [Line]) {
    if lines.is_empty() {
        return;
    }
    let only_space = only_space(store);
    let was_suspended = keys::FORMER_SUSPENSION.first_from(store, user.id, month);
    let is_suspended = was_suspended.unwrap_or(user.status == UserStatus::Disabled);

    for line in lines {
        let plan = match line.item {
            Item::PlanAllowance => terms.plan,
            Item::OtherPlanAllowance(_, plan) => Some(plan),
            _ => None,
        };
        if let Some(plan) = plan {
            *line.code = codes_of_plan(store, plan, month).of_allowances.remove(&line.kinds);
        }
        if line.space.is_none() {
            (*line.space).clone_from(&only_space);
        }
        if line.unit.is_none() && line.used > 0 && is_suspended {
            line.is_suspended = Added(Some(()));
        }
    }
}

fn present_or_deleted(store: &dyn Store, id: MembershipPlanId) -> Option<MembershipPlan> {
    keys::MEMBERSHIP_PLAN.get(store, id).or_else(|| keys::DELETED_PLAN.get(store, id))
}

/// A plan that a member has had within a month.
struct PlanOfMonth {
    id: MembershipPlanId,
    /// 1 for the month's last plan. Allowances hold by whole months, so an earlier one counts 0.
    months: i64,
    dates: Period,
}

impl PlanOfMonth {
    fn line(&self, view: View<'_>, month: Month) -> Line {
        let store = view.store;
        let mut line = Line {
            from: self.dates.from,
            until: self.dates.until,
            note: plan_grant(store, self.id, month).map(|grant| grant.name.into()),
            ..Line::new(Item::Plan, DeskKinds::default(), None, self.months)
        };

        if gate::ITEMISES_STATEMENTS.is_enabled(view.format)
            && let Some(plan) = present_or_deleted(store, self.id)
        {
            let space = shared(&plan.spaces).and_then(|id| keys::space::get_shared(store, *id));
            *line.space = space.map(|space| space.details.slug.clone());
            *line.code = codes_of_plan(store, self.id, month).own;
        }
        line
    }
}

/// The member's own plans that touch a month, or else the `default` one.
fn dated_plans(
    user: &User,
    dates: &MembershipDates,
    month: Month,
    default: Option<MembershipPlanId>,
    format: u32,
) -> Vec<PlanOfMonth> {
    let effective = dates.effective_plans();
    let spans = Vec::from_iter(effective.spans().filter(|span| span.period().touches(month)));
    let own = spans.iter().filter_map(|span| {
        Some(PlanOfMonth { id: span.status.id()?, months: 0, dates: span.period().edges_in(month) })
    });
    let mut plans = Vec::from_iter(own);
    if let Some(last) = plans.last_mut() {
        last.months = 1;
        return plans;
    }

    // The default plan holds for as long as the membership does.
    let away = || spans.iter().filter(|span| span.status == Status::Left);
    if let Some(id) = default
        && away().next().is_some()
        && gate::LISTS_ALL_DEFAULT_PLAN_DAYS.is_enabled(format)
    {
        return between_absences(id, user, month, away().map(Span::period));
    }

    let returned = away().filter_map(|span| span.end).map(|day| day.date).next_back();
    let left = away().filter_map(|span| span.start?.date.previous()).next_back();
    let period = Period { from: returned.or(user.joined_on.get()), until: left }.edges_in(month);
    let period = Period { until: period.until.filter(|last| period.from <= Some(*last)), ..period };

    let default = if dates.is_away_in(month) { None } else { default };
    Vec::from_iter(default.map(|id| PlanOfMonth { id, months: 1, dates: period }))
}

/// A plan once for each of the periods of a month that lie between these absences.
fn between_absences(
    id: MembershipPlanId,
    user: &User,
    month: Month,
    absences: impl Iterator<Item = Period>,
) -> Vec<PlanOfMonth> {
    let mut periods = Vec::new();
    let mut from = user.joined_on.get();
    let mut is_present = true;
    for absence in absences {
        if let Some(until) = absence.from.and_then(LocalDate::previous) {
            periods.push(Period { from, until: Some(until) });
        }
        from = absence.until.and_then(|last| last.plus_days(1));
        is_present = from.is_some();
    }
    periods.extend(is_present.then_some(Period { from, until: None }));

    periods.retain(|period| month.dates().any(|date| period.contains(date)));
    let last = periods.len().saturating_sub(1);
    let plans = periods.into_iter().enumerate().map(|(position, period)| PlanOfMonth {
        id,
        months: (position == last).into(),
        dates: period.edges_in(month),
    });
    plans.collect()
}

fn has_own_plan(store: &dyn Store, user: &User, month: Month) -> bool {
    match user.dates_in(month) {
        Some(dates) => dates.plans.ids_in(month).next().is_some(),
        None => own_terms_by_month(store, user, month).0.is_some(),
    }
}

/// Leaves of the `default` plan only the days on which the member was admitted.
fn without_days_as_stranger(
    plans: Vec<PlanOfMonth>,
    user: &User,
    month: Month,
    default: Option<MembershipPlanId>,
) -> Vec<PlanOfMonth> {
    let mut kept = Vec::new();
    for plan in plans {
        let days: Vec<LocalDate> =
            month.dates().filter(|date| plan.dates.contains(*date)).collect();
        if Some(plan.id) != default || !days.iter().any(|date| user.is_stranger_on(*date)) {
            kept.push(plan);
            continue;
        }

        for run in days.split(|date| user.is_stranger_on(*date)).filter(|run| !run.is_empty()) {
            let from =
                if run.first() == days.first() { plan.dates.from } else { run.first().copied() };
            let until =
                if run.last() == days.last() { plan.dates.until } else { run.last().copied() };
            kept.push(PlanOfMonth { id: plan.id, months: 0, dates: Period { from, until } });
        }
    }

    if let Some(last) = kept.last_mut().filter(|last| Some(last.id) == default) {
        last.months = 1;
    }
    kept
}

/// Whether an account existed in a month. An erased one counts while its history names a plan, the
/// default plan or a team.
fn was_member(store: &dyn Store, user: &User, month: Month) -> bool {
    if let Some(dates) = user.dates_in(month) {
        let has_own = dates.plans.ids_in(month).next().is_some()
            || dates.teams.ids_in(month).next().is_some();
        return has_own || (user.first_month() <= month && !dates.is_away_in(month));
    }

    let had_terms = || {
        let former = keys::FORMER_MEMBERSHIP.first_from(store, user.id, month);
        former.is_some_and(|both| both != (None, None) || default_plan_in(store, month).is_some())
    };
    user.first_month() <= month && (user.status != UserStatus::Erased || had_terms())
}

/// The plan of a month without dates, after those that the member gave up within it.
fn plans_by_month(
    store: &dyn Store,
    user: &User,
    month: Month,
    present: Option<MembershipPlanId>,
) -> Vec<PlanOfMonth> {
    let dates = keys::PLAN_DATES.get(store, (month, user.id)).unwrap_or_default();
    let line = |id, months, from, until| PlanOfMonth { id, months, dates: Period { from, until } };

    let mut from = user.joined_on.filter(|date| Month::of(*date) == month);
    let mut lines = Vec::new();
    for (at, change) in dates.changes.iter().enumerate() {
        let after = dates.changes.get(at + 1).map_or(present, |next| next.before);
        let until = if after.is_some() { change.date.previous() } else { Some(change.date) };
        // A plan that was given up on its first date has no line.
        if from.or(month.dates().next()) < Some(change.date) {
            lines.extend(change.before.map(|plan| line(plan, 0, from, until)));
        }
        from = Some(change.date);
    }

    // A next plan begins on the first of its month, and ends the present one the day before.
    let next_from =
        user.next_plan.filter(|next| next.plan != user.plan.get()).map(|next| next.from);
    if next_from == Some(month) {
        from = month.dates().next();
    }
    let last_date = if next_from == Some(month.next()) { month.dates().last() } else { None };
    let until = dates.until.or(last_date);
    lines.extend(present.map(|plan| line(plan, 1, from, until)));
    lines
}

/// The lines of a member's assigned desks, in order of date.
fn assigned_desk_lines(view: View<'_>, user: &User, month: Month) -> Vec<Line> {
    let store = view.store;
    let mut lines = Vec::new();
    for mut assigned in keys::ASSIGNED_DESK.all_of(store, user.id) {
        // While it is assigned, a desk has its present kind and label.
        if assigned.period.until.is_none()
            && let Some(desk) = keys::DESK.get(store, assigned.desk)
        {
            assigned.kind = desk.kind();
            assigned.label = desk.label;
        }
        if let Some(line) = assigned.period.line(Item::AssignedDesk(assigned.desk), month) {
            let place = if gate::ITEMISES_STATEMENTS.is_enabled(view.format) {
                Place::of(store, assigned.desk)
            } else {
                None
            };
            lines.push(Line {
                space: Added(place.as_ref().map(|place| place.slug.clone())),
                code: Added(place.and_then(|place| place.code)),
                kinds: DeskKinds::from_iter([assigned.kind]),
                note: Some(assigned.label.into()),
                ..line
            });
        }
    }
    in_succession(lines)
}

/// Sorts the lines of a payer's places. One that follows another within a month takes its place, so
/// the earlier one counts no month.
pub(super) fn in_succession(mut lines: Vec<Line>) -> Vec<Line> {
    lines.sort_by_key(|line| (line.from, line.until.is_none(), line.until));

    for at in 0..lines.len() {
        let kinds = lines[at].kinds;
        let from = lines[at].from;
        let has_ended = |line: &&mut Line| {
            line.used > 0 && line.kinds == kinds && line.until.is_some() && line.until <= from
        };
        if let Some(earlier) = lines[..at].iter_mut().find(has_ended) {
            earlier.used = 0;
        }
    }
    lines
}
