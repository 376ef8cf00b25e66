//! The export of members, with their present and later terms. An import reads it back.

use mesto_booking::model::{Payer, Period, Role, Status, Timeline, User, UserStatus};
use mesto_booking::query::{self, MAX_PAGE_ITEMS};
use mesto_booking::rules::memberships::implied_dates::dates_of;
use mesto_booking::rules::statements::names;
use mesto_booking::values::{LocalDate, Month, Name, UserId};

use super::lists::{EMAIL, NAME, PLAN, SPACE, text};
use super::spreadsheet::{
    ExportCell::{self, Text},
    SpreadsheetWriter,
};
use crate::shared::{Failure, ReadView};
use crate::use_cases::memberships::balances::today_for;
use crate::use_cases::{ListedPeriod, Service};

/// The accounts that are not erased, oldest first.
pub(super) fn write(writer: &mut SpreadsheetWriter, service: &Service) -> Result<(), Failure> {
    let mut rows = Vec::new();
    let mut after = None;
    loop {
        service.read_local(|view| {
            let page = query::users(view.store, after, MAX_PAGE_ITEMS);
            after = page.next;
            rows.extend(page.items.iter().filter_map(|user| member(view, user)));
        })?;
        if after.is_none() {
            break;
        }
    }

    let headings = [
        EMAIL,
        NAME,
        ("role", 12),
        PLAN,
        SPACE,
        ("status", 12),
        ("phone", 20),
        ("team", 24),
        ("plan_from", 12),
        ("plan_until", 12),
        ("team_from", 12),
        ("team_until", 12),
        ("membership_until", 12),
        ("customer_ref", 14),
        ("later_plans", 32),
        ("later_teams", 32),
        ("pauses", 24),
        ("absences", 24),
        ("billing_name", 24),
        ("billing_address", 32),
        ("vat_number", 16),
        ("billing_reference", 16),
    ];
    // The columns from the phone number on appear only if a member fills them.
    let is_used = |column: &usize| *column < 6 || rows.iter().any(|row| !row[*column].is_empty());
    let columns = Vec::from_iter((0..headings.len()).filter(is_used));

    writer.header(&Vec::from_iter(columns.iter().map(|column| headings[*column])))?;

    for row in &rows {
        let cell = |column: &usize| match headings[*column].0 {
            name if name.ends_with("_from") || name.ends_with("_until") => {
                ExportCell::Date(&row[*column])
            }
            _ => Text(&row[*column]),
        };
        writer.row(columns.iter().map(cell))?;
    }
    Ok(())
}

/// Returns the cells of a member's row, or `None` for an erased account.
fn member(view: &ReadView<'_>, user: &User) -> Option<[String; 22]> {
    let (role, space) = match user.role {
        Role::Member => ("member", None),
        Role::Admin => ("admin", None),
        Role::FrontDesk(space) => ("front_desk", query::space(view.store, space)),
    };
    let status = match user.status {
        UserStatus::Active => "active",
        UserStatus::Disabled => "suspended",
        UserStatus::Erased => return None,
    };

    // A member without a plan or a team today is listed with the next one.
    let (plan, plan_dates) = user.plan_period().unzip();
    let (team, team_dates) = user.team_period().unzip();
    let plan = plan.or(user.plan.get()).and_then(|id| query::membership_plan(view.store, id));
    let team = team.or(user.team()).and_then(|id| query::team(view.store, id));
    let plan_dates = plan_dates.unwrap_or_default();
    let team_dates = team_dates.unwrap_or_default();

    // A member in a pause is listed with their return, which an end before it would contradict.
    let latest_start = plan_dates.from.max(team_dates.from);
    let membership_until = user.membership_until().filter(|until| latest_start <= Some(*until));

    let current = Month::of(today_for(view, UserId::NOBODY));
    let dates = dates_of(view.judged(), user, current);
    let later_plans = later(view, &dates.plans, plan_dates, |id| {
        query::membership_plan(view.store, id).map(|plan| plan.name)
    });
    let later_teams = later(view, &dates.teams, team_dates, |id| {
        query::team(view.store, id).map(|team| team.name)
    });

    // A pause that is over still counts if the listed plan or team began before it.
    let first_day =
        plan_dates.from.into_iter().chain(team_dates.from).chain(current.dates().next());
    let first_day = first_day.min().unwrap_or(LocalDate::LAST);
    let pauses = user.pauses().into_iter().filter(|pause| !pause.ends_before(first_day));

    // An end for good is said by `membership_until` alone.
    let absences = dates.plans.spans().filter(|span| span.status == Status::Left);
    let absences = absences.filter(|span| !span.is_over(view.now)).map(|span| span.period());
    let absences = absences.filter(|absence| {
        absence.until.is_some() || absence.from.and_then(LocalDate::previous) != membership_until
    });

    let billing = names::billing(view.store, Payer::Member(user.id)).unwrap_or_default();
    Some([
        text(user.email.as_ref()),
        text(user.display_name.as_ref()),
        role.to_owned(),
        text(plan.map(|plan| plan.name)),
        text(space.map(|space| space.details.slug)),
        status.to_owned(),
        text(user.phone.as_ref()),
        text(team.map(|team| team.name)),
        text(plan_dates.from),
        text(plan_dates.until),
        text(team_dates.from),
        text(team_dates.until),
        text(membership_until),
        text(user.customer_ref.as_ref()),
        later_plans,
        later_teams,
        ListedPeriod::join(pauses.filter_map(|pause| listed(pause, None))),
        ListedPeriod::join(absences.filter_map(|absence| listed(absence, None))),
        text(billing.name),
        text(billing.address),
        text(billing.vat_number),
        text(billing.reference),
    ])
}

/// The cell of the plans or teams that come after the row's own, which has the dates `own`.
fn later<Id: Copy + Eq>(
    view: &ReadView<'_>,
    timeline: &Timeline<Id>,
    own: Period,
    name_of: impl Fn(Id) -> Option<Name>,
) -> String {
    let mut periods = Vec::new();
    let mut has_last_day = own.until.is_some();
    for span in timeline.spans() {
        let period = span.period();
        if span.start.is_none_or(|start| start.at <= view.now) || period.from <= own.from {
            continue;
        }

        match span.status {
            Status::Has(id) => {
                periods.extend(listed(period, name_of(id)));
                has_last_day = true;
            }
            // A change from next month on gives the present plan no last day in the row.
            Status::Without if !has_last_day => periods.extend(listed(period, None)),
            Status::Without | Status::Expired | Status::Left => {}
        }
    }
    ListedPeriod::join(periods)
}

fn listed(period: Period, name: Option<Name>) -> Option<ListedPeriod> {
    Some(ListedPeriod { from: period.from?, until: period.until, name: text(name) })
}
