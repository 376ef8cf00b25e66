//! When a change of plan or team begins, and what it would do to the days of this month that are over.

use std::collections::BTreeMap;

use mesto_booking::{
    Actor, Command, Instant, View,
    accounts::account::User,
    format::Added,
    gate,
    ids::{MembershipPlanId, TeamId, UserId},
    memberships::{
        MembershipCommand, UNDO_TERMS_WITHIN_MS,
        allowance::Allowance,
        balance::charged_days,
        charges::{AllowanceKey, Cover, quantities},
        terms::{Grant, ProposerCalendar, default_plan, plan_as_of, plan_grant, team_grant},
    },
    query,
    spaces::calendar::LocalDate,
    statements::{line::Item, member},
    statistics::Month,
};

use super::{local_dates, local_dates_at, plans::plan_named, teams::first_moment};
use crate::{Admin, Failure, ReadView, Service};

/// The most members that a warning lists, and the most that it looks at.
const MAX_LISTED: usize = 20;
const MAX_LOOKED_AT: usize = 3_000;

/// When the new terms of a write begin.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum TermsStart {
    #[default]
    ThisMonth,
    /// This month, unless that changes days that are over. Then the write fails with [`Failure::NewTerms`].
    AskFirst,
    NextMonth,
    /// The Undo of a change that was made in this month. It begins there, even if the month has ended in the last hours.
    Undo(Month),
}

/// The effects of new terms on the days that are over.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Effects {
    pub month: Month,
    pub members: Vec<Effect>,
    /// Whether others are affected too, or may be.
    pub has_more: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Effect {
    pub user: User,
    pub before: Past,
    pub after: Past,
}

/// A member's month so far.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Past {
    /// The plan of the month, if the member has had it before today.
    pub plan: Option<String>,
    /// Minutes or days, by who pays and by whether they are overage.
    pub charges: BTreeMap<(AllowanceKey, bool), u32>,
}

impl Past {
    fn of(view: View<'_>, user: UserId, today: LocalDate) -> Self {
        let mut past = Self::default();
        let days = charged_days(view.store, user, Month::of(today));
        for ((key, cover), quantity) in quantities(days.iter().filter(|it| it.date < today)) {
            *past.charges.entry((key, cover != Cover::Included)).or_default() += quantity;
        }
        past
    }
}

/// Whose allowances are meant.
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
            let month = Month::of(timing(view)?.today);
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
            let Some(mut timing) = timing(view) else {
                return Ok(Default::default());
            };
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

    /// Fails with [`Failure::NewTerms`] if giving these users a plan this month would change days that are over.
    #[crate::boxed]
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
                plan: Added(Some(plan.as_ref().map(|it| it.id))),
                details: Added(None),
                expected_version: None,
            };
            timing(view).map_or(Ok(()), |it| {
                check_effects(view, admin.actor(), it, users.iter().map(command).collect())
            })
        });
        checked.await?.value
    }
}

fn month_at(view: &ReadView<'_>, at: Instant) -> Option<Month> {
    local_dates_at(view, at).max().map(Month::of)
}

/// `None` without a space.
fn timing(view: &ReadView<'_>) -> Option<ProposerCalendar> {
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

fn check_effects(
    view: &ReadView<'_>,
    actor: Actor,
    timing: ProposerCalendar,
    commands: Vec<Command>,
) -> Result<(), Failure> {
    let named: Option<Vec<_>> = commands.iter().map(|it| member_of(actor, it)).collect();
    let before = view.judged();
    let today = timing.today;
    let effects = mesto_booking::preview_terms(
        before,
        view.index,
        actor,
        timing,
        commands,
        |after, is_complete| {
            let (users, is_all) = match &named {
                Some(ids) => {
                    (ids.iter().filter_map(|id| query::user(view.store, *id)).collect(), true)
                }
                None => charged_users(before, after, today),
            };
            let effect = |user: User| {
                let [mut old, mut new] = [before, after].map(|it| Past::of(it, user.id, today));
                if named.is_some()
                    && query::user(after.store, user.id).is_some_and(|it| it.plan != user.plan)
                {
                    old.plan = plan_before(before, &user, today);
                    new.plan = old
                        .plan
                        .as_ref()
                        .and_then(|_| {
                            query::plan_in_month(
                                after.store,
                                user.id,
                                Month::of(today),
                                after.format,
                            )
                        })
                        .map(|it| it.name.into());
                }
                (old != new).then_some(Effect { user, before: old, after: new })
            };
            let mut members =
                Vec::from_iter(users.into_iter().filter_map(effect).take(MAX_LISTED + 1));
            let has_more = members.len() > MAX_LISTED || !is_complete || !is_all;
            members.truncate(MAX_LISTED);
            Effects { month: Month::of(today), members, has_more }
        },
    );
    if effects.members.is_empty() && !effects.has_more {
        return Ok(());
    }
    Err(Failure::NewTerms(Box::new(effects)))
}

/// All that the charges of a month depend on, other than each user's own plan and team.
fn allowances(view: View<'_>, month: Month) -> impl PartialEq + use<> {
    let plans = query::membership_plans(view.store)
        .into_iter()
        .filter_map(|it| plan_grant(view.store, it.id, month));
    let teams =
        query::teams(view.store).into_iter().filter_map(|it| team_grant(view.store, it.id, month));
    let grants = plans.chain(teams).map(|it| (it.allowances, it.charges_guests));
    (default_plan(view.store, month), Vec::from_iter(grants))
}

/// The users who have charges before or after a change of allowances, and whether those are all.
fn charged_users(before: View<'_>, after: View<'_>, today: LocalDate) -> (Vec<User>, bool) {
    let month = Month::of(today);
    let mut users = Vec::new();
    let mut cursor = None;
    let has_changed = allowances(before, month) != allowances(after, month);
    while has_changed && users.len() < MAX_LOOKED_AT {
        let page = query::users(before.store, cursor, query::MAX_PAGE_ITEMS);
        let is_charged = |it: &User| {
            [before, after].iter().any(|view| query::has_charges(view.store, it.id, month))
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
    let month = Month::of(today);
    let lines = member::lines_now(view, user, month, &[]).filter(|_| user.plan.is_some())?.lines;
    let line = lines.into_iter().rfind(|it| it.item == Item::Plan)?;
    line.note.filter(|_| line.from.or(month.dates().next()) < Some(today))
}
