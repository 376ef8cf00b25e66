//! A member's lines in a month, as the stored facts are now.

use super::{
    line::{Item, Line, Payer, PayerMonth},
    sales::SoldPass,
};
use crate::{
    View,
    accounts::account::{User, UserStatus},
    ids::MembershipPlanId,
    keys,
    memberships::{
        allowance::DeskKinds,
        anonymous::Sums,
        charges::AllowanceSource,
        terms::{Terms, default_plan_in, plan_grant, team_grant},
    },
    spaces::desk_kind::DeskKind,
    statistics::Month,
    store::Store,
};

/// A member's lines; `None` if the account did not exist then, and has nothing in that month.
/// `unrecorded` are passes from before format 9.
#[must_use]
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
    let sums = Sums::of_month(store, user.id, month, now, format);
    let mut lines = plan_lines(store, user, month, terms.plan);

    // What was charged to each allowance.
    let item = |source| match source {
        AllowanceSource::Plan => Item::PlanAllowance,
        AllowanceSource::Team(team) => Item::TeamShare(team),
        AllowanceSource::Pass(pass) => Item::PassUsed(pass),
    };
    let sold = |pass| {
        let former = || unrecorded.iter().find(|sale| sale.pass.id == pass).cloned();
        keys::SOLD_PASS.get(store, (user.id, pass)).or_else(former)
    };
    for mut line in
        Line::of_allowances(&sums.charges, AllowanceSource::Plan, &terms.plan_allowances, item)
    {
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

    lines.extend(assigned_desk_lines(store, user, month));

    // The time that no allowance is charged for: the member's own, and the guests'.
    for (item, whose) in [(Item::Unlimited, 0), (Item::Guests, 1)] {
        let line =
            |kind: DeskKind| Line::of_minutes(item, kind, sums.uncharged[kind as usize][whose]);
        lines.extend(DeskKind::ALL.into_iter().filter_map(line));
    }

    (is_member || !lines.is_empty()).then(|| PayerMonth {
        payer: Payer::Member(user.id),
        plan: terms.plan.and_then(|id| Some(plan_grant(store, id, month)?.name)),
        team: terms.team.and_then(|id| Some((id, team_grant(store, id, month)?.name))),
        used: sums.used,
        lines,
    })
}

/// Whether an account existed in a month. An erased one counts while its history names a plan, the
/// default plan or a team.
fn was_member(store: &dyn Store, user: &User, month: Month) -> bool {
    let had_terms = || {
        let former = keys::FORMER_MEMBERSHIP.first_from(store, user.id, month);
        former.is_some_and(|both| both != (None, None) || default_plan_in(store, month).is_some())
    };
    user.first_month() <= month && (user.status != UserStatus::Erased || had_terms())
}

/// The plan of the month, after those that the member gave up within it. Terms hold by whole
/// months, so those count no month.
fn plan_lines(
    store: &dyn Store,
    user: &User,
    month: Month,
    present: Option<MembershipPlanId>,
) -> Vec<Line> {
    let dates = keys::PLAN_DATES.get(store, (month, user.id)).unwrap_or_default();
    let line = |plan, months, from, until| Line {
        from,
        until,
        note: plan_grant(store, plan, month).map(|grant| grant.name.into()),
        ..Line::new(Item::Plan, DeskKinds::default(), None, months)
    };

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
fn assigned_desk_lines(store: &dyn Store, user: &User, month: Month) -> Vec<Line> {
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
            lines.push(Line {
                kinds: DeskKinds::from_iter([assigned.kind]),
                note: Some(assigned.label.into()),
                ..line
            });
        }
    }
    lines.sort_by_key(|line| (line.from, line.until.is_none(), line.until));

    // A desk that follows another within a month takes its place, so the earlier one counts no
    // month.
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
