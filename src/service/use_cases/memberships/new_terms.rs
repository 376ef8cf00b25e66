//! When a change of plan or team begins, and what it would do to the days of this month that are
//! over.

use mesto_booking::model::accounts::account::User;
use mesto_booking::model::memberships::allowance::Allowance;
use mesto_booking::model::memberships::charges::{Cover, quantities};
use mesto_booking::model::memberships::dates::DatedChange;
use mesto_booking::model::memberships::terms::{Grant, ProposerCalendar};
use mesto_booking::model::memberships::{MembershipCommand, UNDO_TERMS_WITHIN_MS};
use mesto_booking::model::statements::line::Item;
use mesto_booking::rules::memberships::access::PlanAccess;
use mesto_booking::rules::memberships::balance::charged_days;
use mesto_booking::rules::memberships::terms::{default_plan, plan_as_of, plan_grant, team_grant};
use mesto_booking::rules::statements::member;
use mesto_booking::values::calendar::LocalDate;
use mesto_booking::values::format::Added;
use mesto_booking::values::gate;
use mesto_booking::values::ids::{MembershipPlanId, TeamId, UserId};
use mesto_booking::values::month::Month;
use mesto_booking::{Actor, Command, Instant, View, query};

use super::{local_dates, local_dates_at, plans::plan_named, teams::first_moment};
use crate::shared::confirmation::{Effect, Effects, Past};
use crate::shared::write::TermsStart;
use crate::shared::{Admin, Failure, ReadView, boxed};
use crate::use_cases::Service;

/// The most members that a warning lists.
const MAX_LISTED: usize = 20;
/// The search for affected members stops once it has this many with charges.
const MAX_LOOKED_AT: usize = 3_000;

/// How many months before and after the current one a dated change can reach.
const DATED_MONTHS: u32 = 13;

impl Past {
    /// As [`Self::of`], for all months that a dated change can reach. Of the days that are not
    /// over, only the overage counts that no allowance permits.
    fn around(view: View<'_>, user: UserId, today: LocalDate, from: LocalDate) -> Self {
        let current = Month::of(today).number();
        let first = Month::from_number(current.saturating_sub(DATED_MONTHS));

        let mut past = Self::default();
        for month in first.up_to(Month::from_number(current + DATED_MONTHS)) {
            for day in charged_days(view.store, user, month) {
                for ((key, cover), quantity) in quantities([&day]) {
                    if day.date < today || cover == Cover::Excess {
                        *past.charges.entry((key, cover != Cover::Included)).or_default() +=
                            quantity;
                    }
                }
            }
        }

        past.is_unlimited =
            query::plan_access(view, user, from.max(today)) == PlanAccess::Everything;
        past
    }

    fn of(view: View<'_>, user: UserId, today: LocalDate) -> Self {
        let mut past = Self::default();
        let days = charged_days(view.store, user, Month::of(today));
        for ((key, cover), quantity) in quantities(days.iter().filter(|day| day.date < today)) {
            *past.charges.entry((key, cover != Cover::Included)).or_default() += quantity;
        }
        past
    }
}

/// The plan or the team that has allowances.
#[derive(Debug, Clone, Copy)]
pub enum Owner {
    Plan(MembershipPlanId),
    Team(TeamId),
}

impl Service {
    /// The current month and its allowances, if a plan or a team has others from the next month on.
    pub fn allowances_until_next_month(
        &self,
        owner: Owner,
    ) -> Result<Option<(Month, Vec<Allowance>)>, Failure> {
        let read = self.read_local(|view| {
            let month = Month::of(proposer_calendar(view)?.today);
            let grant = |month| match owner {
                Owner::Plan(id) => {
                    Some(Grant::of_plan(&plan_as_of(view.store, id, month)?, view.format))
                }
                Owner::Team(id) => team_grant(view.store, id, month),
            };

            let now = grant(month)?;
            (now != grant(month.next())?).then_some((month, now.allowances))
        });
        Ok(read?.value)
    }

    /// Today's date in the space that is furthest ahead, or in UTC without one. New allowances begin
    /// with its month.
    #[must_use]
    pub fn latest_date(&self) -> LocalDate {
        let in_spaces = self.read_local(|view| local_dates(view).max());
        let in_utc = LocalDate::from_days(Instant::from_ms(self.now_ms()).day().number());
        in_spaces.ok().and_then(|read| read.value).or(in_utc).unwrap_or(LocalDate::LAST)
    }

    /// The month in which new terms begin now. `None` without a space.
    #[must_use]
    pub fn month_of_terms(&self) -> Option<Month> {
        self.read_local(|view| month_at(view, view.now)).ok()?.value
    }

    /// The month and the date for a command's [envelope](mesto_booking::Envelope).
    pub(crate) fn calendar_for(
        &self,
        actor: Actor,
        command: &Command,
        start: TermsStart,
    ) -> Result<(Added<8, Month>, Added<9, ProposerCalendar>), Failure> {
        let format = self.replica.format();
        if !command.needs_date() || !gate::HAS_ALLOWANCES.is_enabled(format) {
            return Ok(Default::default());
        }

        let read = self.read_local(|view| {
            let Some(mut timing) = proposer_calendar(view) else {
                return Ok(Default::default());
            };

            // An Undo just after the end of its month acts as of that month's last day.
            if let TermsStart::Undo(month) = start
                && month.next() == Month::of(timing.today)
                && Some(month) == month_at(view, view.now.minus_ms(UNDO_TERMS_WITHIN_MS))
            {
                timing.today = month.dates().last().unwrap_or(timing.today);
            }

            let month = Month::of(timing.today);
            let changes_terms = command.changes_terms();
            if changes_terms && start == TermsStart::AskFirst {
                check_effects(view, actor, timing, vec![command.clone()])?;
            }
            if changes_terms && start == TermsStart::NextMonth {
                let user = member_of(actor, command).unwrap_or(UserId::NOBODY);
                timing.postponed_until = first_moment(view, user, month.next());
            }

            // A format that cannot postpone refuses the command.
            let is_sent =
                gate::KEEPS_TERMS_BY_MONTH.is_enabled(format) || timing.postponed_until.is_some();
            Ok((Added(changes_terms.then_some(month)), Added(is_sent.then_some(timing))))
        });
        read?.value
    }

    /// Fails with [`Failure::NewTerms`] if giving these users a plan this month would change days
    /// that are over.
    #[boxed]
    pub async fn check_new_plan(
        &self,
        admin: &Admin,
        users: &[UserId],
        plan: Option<&str>,
    ) -> Result<(), Failure> {
        let checked = self.read_as_admin(admin, |view| {
            let plan = plan
                .map(|name| plan_named(view, name).ok_or(Failure::NotFound("plan")))
                .transpose()?;

            let command = |user: &UserId| Command::ChangeUser {
                user: *user,
                role: None,
                disabled: None,
                plan: Added(Some(plan.as_ref().map(|plan| plan.id))),
                details: Added(None),
                expected_version: None,
            };
            let Some(timing) = proposer_calendar(view) else {
                return Ok(());
            };
            check_effects(view, admin.actor(), timing, users.iter().map(command).collect())
        });
        checked.await?.value
    }
}

/// The month in the space whose date is furthest ahead; `None` without a space.
fn month_at(view: &ReadView<'_>, at: Instant) -> Option<Month> {
    local_dates_at(view, at).max().map(Month::of)
}

/// Today's date in the space that is furthest ahead; `None` without a space.
fn proposer_calendar(view: &ReadView<'_>) -> Option<ProposerCalendar> {
    local_dates(view).max().map(|today| ProposerCalendar { today, postponed_until: None })
}

/// The one member whose terms a command changes.
fn member_of(actor: Actor, command: &Command) -> Option<UserId> {
    match (command, actor) {
        (
            Command::ChangeUser { user, .. }
            | Command::Membership { command: MembershipCommand::RemoveFromTeam { user, .. }, .. },
            _,
        ) => Some(*user),
        (
            Command::Membership { command: MembershipCommand::AcceptTeamInvitation { .. }, .. },
            Actor::Member(user),
        ) => Some(user),
        _ => None,
    }
}

/// Previews the commands, and fails with [`Failure::NewTerms`] if they change days that are over,
/// or may.
fn check_effects(
    view: &ReadView<'_>,
    actor: Actor,
    timing: ProposerCalendar,
    commands: Vec<Command>,
) -> Result<(), Failure> {
    // `None` unless every command is about one member. A change of a plan or a team may affect
    // anybody.
    let named: Option<Vec<_>> = commands.iter().map(|command| member_of(actor, command)).collect();
    let before = view.judged();
    let today = timing.today;

    let dated = commands.iter().find_map(|command| match command {
        Command::ChangeUser { details, .. } => details.as_ref()?.membership.dated.get(),
        _ => None,
    });

    let compare = |after: View<'_>, is_complete: bool| {
        let (users, is_all) = match &named {
            Some(ids) => (ids.iter().filter_map(|id| query::user(view.store, *id)).collect(), true),
            None => charged_users(before, after, today),
        };

        // One more than is listed shows whether there are more.
        let effects = users.into_iter().filter_map(|user| match &dated {
            Some(change) => effect_of_dates(user, before, after, change),
            None => effect_on(user, before, after, today, named.is_some()),
        });
        let mut members = Vec::from_iter(effects.take(MAX_LISTED + 1));
        let has_more = members.len() > MAX_LISTED || !is_complete || !is_all;
        members.truncate(MAX_LISTED);
        Effects { month: Month::of(today), members, has_more, is_dated: dated.is_some() }
    };
    let effects =
        mesto_booking::preview_terms(before, view.index, actor, timing, commands, compare);

    if effects.members.is_empty() && !effects.has_more {
        return Ok(());
    }
    Err(Failure::NewTerms(Box::new(effects)))
}

/// How a member's month so far differs between two states; `None` if it does not. A change of plan
/// is looked for only if the member `is_named` by a command.
fn effect_on(
    user: User,
    before: View<'_>,
    after: View<'_>,
    today: LocalDate,
    is_named: bool,
) -> Option<Effect> {
    let mut old = Past::of(before, user.id, today);
    let mut new = Past::of(after, user.id, today);

    if is_named
        && query::user(after.store, user.id).is_some_and(|changed| changed.plan != user.plan)
    {
        old.plan = plan_before(before, &user, today);
        // A first plan, or one that began today, takes the place of nothing in the past.
        if old.plan.is_some() {
            new.plan = query::plan_in_month(after.store, user.id, Month::of(today), after.format)
                .map(|plan| plan.name.into());
        }
    }

    (old != new).then_some(Effect { user, before: old, after: new })
}

/// How a dated change alters a member's charges; `None` if it does not.
fn effect_of_dates(
    user: User,
    before: View<'_>,
    after: View<'_>,
    change: &DatedChange,
) -> Option<Effect> {
    let from = change.plan.and_then(|plan| plan.start).map_or(change.today, |start| start.date);
    let mut old = Past::around(before, user.id, change.today, from);
    let new = Past::around(after, user.id, change.today, from);

    // Only losing the last limit is a surprise.
    old.is_unlimited &= new.is_unlimited;
    (old != new).then_some(Effect { user, before: old, after: new })
}

/// All that the charges of a month depend on, other than each user's own plan and team.
fn allowances(view: View<'_>, month: Month) -> impl PartialEq + use<> {
    let plans = query::membership_plans(view.store)
        .into_iter()
        .filter_map(|plan| plan_grant(view.store, plan.id, month));
    let teams = query::teams(view.store)
        .into_iter()
        .filter_map(|team| team_grant(view.store, team.id, month));
    let grants = plans.chain(teams).map(|grant| (grant.allowances, grant.charges_guests));
    (default_plan(view.store, month), Vec::from_iter(grants))
}

/// The users who have charges before or after a change of allowances, and whether those are all.
fn charged_users(before: View<'_>, after: View<'_>, today: LocalDate) -> (Vec<User>, bool) {
    let month = Month::of(today);

    if allowances(before, month) == allowances(after, month) {
        return (Vec::new(), true);
    }

    let mut users = Vec::new();
    let mut cursor = None;
    while users.len() < MAX_LOOKED_AT {
        let page = query::users(before.store, cursor, query::MAX_PAGE_ITEMS);
        let is_charged = |user: &User| {
            [before, after].iter().any(|view| query::has_charges(view.store, user.id, month))
        };
        users.extend(page.items.into_iter().filter(is_charged));
        cursor = page.next;
        if cursor.is_none() {
            break;
        }
    }

    (users, cursor.is_none())
}

/// The name of the user's own plan, if they have had it on an earlier date of this month.
fn plan_before(view: View<'_>, user: &User, today: LocalDate) -> Option<String> {
    if user.plan.is_none() {
        return None;
    }

    let month = Month::of(today);
    let lines = member::lines_now(view, user, month, &[])?.lines;
    let line = lines.into_iter().rfind(|line| line.item == Item::Plan)?;
    let first_day = line.from.or(month.dates().next());
    if first_day < Some(today) { line.note } else { None }
}
