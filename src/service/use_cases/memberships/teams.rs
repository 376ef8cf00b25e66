//! Teams, as administrators manage them, and a user's team and next plan.

use mesto_booking::model::{
    DatedChange, Hall, MembershipChange, MembershipCommand, NextPlan, NextTeam, Team, TeamChange,
};
use mesto_booking::query;
use mesto_booking::rules::memberships::month::in_utc;
use mesto_booking::values::{Added, AddedChange, Change, Month, Since, UserId, ZoneId};

use super::{
    balances::{time_zone_for, today_for},
    command,
    dates::{DateFields, RequestedDates},
    plans::{changed_codes, ids, places, plan_named},
};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed, text};
use crate::use_cases::Service;
use crate::use_cases::spaces::names::zones_named;
use crate::use_cases::write::outcome;

const NO_TEAM: Failure = Failure::NotFound("team");

/// Changes to a team, with its zones as the client named them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TeamRequest {
    /// Everything but the zones.
    pub change: TeamChange,
    /// Ids, names or kinds of zones.
    pub zones: Option<Vec<String>>,
}

/// A change of a user's team and next plan, which are named by id or name. A `None` or `Keep`
/// leaves its field unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MembershipRequest {
    pub team: Change<String>,
    pub manages_team: Option<bool>,
    /// The plan, or none, and its first month.
    pub next_plan: Change<(Option<String>, Month)>,
    /// The team, or none, whether the user manages it, and its first month.
    pub next_team: Change<(Option<String>, bool, Month)>,
    pub plan_dates: RequestedDates,
    pub team_dates: RequestedDates,
}

const PLAN_DATES: DateFields = ("/plan_from", "/plan_until");
const TEAM_DATES: DateFields = ("/team_from", "/team_until");

impl Service {
    /// All teams, oldest first.
    #[boxed]
    pub async fn teams(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<Team>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::teams(view.store)).await
    }

    /// A team, by id or name.
    #[boxed]
    pub async fn team(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<Team>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| team_named(view, name));
        indexed.await?.found_or(NO_TEAM)
    }

    /// Creates a team, or changes the one with this id or name.
    ///
    /// # Errors
    /// Fails if the team or a zone is unknown, the name is taken, or the team has another version.
    #[boxed]
    pub async fn save_team(
        &self,
        admin: &Admin,
        write: &Write,
        name: Option<&str>,
        request: &TeamRequest,
        expected_version: Option<u32>,
    ) -> Result<Indexed<Team>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let old = name.map(|name| team_named(view, name).ok_or(NO_TEAM)).transpose()?;
            Ok(command(MembershipCommand::SaveTeam {
                since: Since,
                team: old.as_ref().map(|old| old.id),
                change: resolve(view, request, old.as_ref())?,
                expected_version,
            }))
        });

        let command = prepared.await?.value;
        let dates =
            RequestedDates { from: request.change.from.value(), until: request.change.until.0 };
        let proposed = self.propose_or_replay(admin.actor(), write, command).await;
        let proposed = proposed.map_err(|failure| dates.at_field(failure, ("/from", "/until")))?;
        outcome!(proposed, Team)
    }

    /// Deletes a team, by id or name.
    ///
    /// # Errors
    /// Fails if there is no such team, or it has members.
    #[boxed]
    pub async fn delete_team(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        let team = self.team(admin, Consistency::Linearizable, name).await;
        let command = team.map(|found| {
            command(MembershipCommand::DeleteTeam { since: Since, team: found.value.id })
        });
        Ok(self.propose_or_replay(admin.actor(), write, command).await?.index)
    }
}

/// The team with this id or name.
pub(crate) fn team_named(view: &ReadView<'_>, name: &str) -> Option<Team> {
    let by_id = name.trim().parse().ok();
    by_id.and_then(|id| query::team(view.store, id)).or_else(|| {
        let teams = query::teams(view.store);
        let named = text::named(name, teams.iter().map(|team| (team.name.as_str(), team)));
        named.first().copied().cloned()
    })
}

/// Turns names into ids. A zone that the team already lists is kept, even if it has been removed.
fn resolve(
    view: &ReadView<'_>,
    request: &TeamRequest,
    old: Option<&Team>,
) -> Result<TeamChange, Failure> {
    let mut change = request.change.clone();

    // `apply` compares bytes, so a name that equals another team's gets that spelling.
    let same = change.name.as_ref().and_then(|name| team_named(view, name.as_str()));
    if let Some(other) = same.filter(|team| Some(team.id) != old.map(|old| old.id)) {
        change.name = Some(other.name);
    }

    // A form sends the fields that it leaves as they are, which must not need a new format.
    let old_dates = old.and_then(|old| old.dates.get()).unwrap_or_default();
    let old_codes = old.and_then(|old| old.codes.as_ref());
    change.from.0 = change.from.if_different(old_dates.from.as_ref());
    change.until.0 = change.until.if_different(old_dates.until.as_ref());
    change.customer_ref.0 =
        change.customer_ref.0.if_different(old.and_then(|old| old.customer_ref.as_ref()));
    let old_paying = old.map_or_default(Team::paying_months);
    change.pays_for_members.take_if(|paying| old_paying.clone().changed(*paying) == old_paying);
    change.billing_email.0 =
        change.billing_email.0.if_different(old.and_then(|old| old.billing_email.as_ref()));
    change.codes =
        changed_codes(change.codes.into_inner(), change.allowances.as_deref(), old_codes);

    if let Some(names) = &request.zones {
        let halls: Vec<Hall> = places(view).into_iter().flat_map(|(_, halls)| halls).collect();
        let find = |name: &str| {
            let is_listed = |id: &ZoneId| old.is_some_and(|old| old.zones.contains(id));
            let listed = name.parse().ok().filter(is_listed);
            listed.map_or_else(|| zones_named(&halls, name), |id| vec![id])
        };
        change.zones = Some(ids(names, "/zones", "no zone has this id, name or kind", find)?);
    }

    Ok(change)
}

impl MembershipRequest {
    fn has_dates(&self) -> bool {
        !self.plan_dates.is_empty() || !self.team_dates.is_empty()
    }

    /// Points a refusal of its dates at their field.
    pub(crate) fn at_field(&self, failure: Failure) -> Failure {
        let is_reversed = |dates: RequestedDates| {
            dates.from.zip(dates.until.value()).is_some_and(|(first, last)| last < first)
        };
        if self.plan_dates.is_empty() || is_reversed(self.team_dates) {
            self.team_dates.at_field(failure, TEAM_DATES)
        } else {
            self.plan_dates.at_field(failure, PLAN_DATES)
        }
    }

    /// Turns names into ids, and first months into the moments at which they begin for `user`.
    /// `dated_plan` is the plan that the plan's dates are for, if the request names one.
    pub(crate) fn resolve(
        &self,
        view: &ReadView<'_>,
        user: UserId,
        dated_plan: Change<&String>,
    ) -> Result<MembershipChange, Failure> {
        let team = |pointer: &str, name: &String| {
            let why = "no team has this id or name; send null for no team";
            let found = team_named(view, name).map(|team| team.id);
            found.ok_or_else(|| Failure::field(pointer, "unknown_value", why))
        };
        let plan = |pointer: &str, name: &String| {
            let why = "no membership plan has this id or name; send null for no plan";
            let found = plan_named(view, name).map(|plan| plan.id);
            found.ok_or_else(|| Failure::field(pointer, "unknown_value", why))
        };
        let start = |pointer: &str, from: Month| {
            let why = "it must be the first of a month that has not begun";
            let starts_at = first_moment(view, user, from).filter(|at| *at > view.now);
            starts_at.ok_or_else(|| Failure::field(pointer, "out_of_range", why))
        };

        let next_plan = |(name, from): &(Option<String>, Month)| -> Result<_, Failure> {
            Ok(NextPlan {
                plan: name.as_ref().map(|name| plan("/next_plan/plan", name)).transpose()?,
                from: *from,
                starts_at: start("/next_plan/from", *from)?,
            })
        };
        let next_team =
            |(name, is_manager, from): &(Option<String>, bool, Month)| -> Result<_, Failure> {
                Ok(NextTeam {
                    team: name.as_ref().map(|name| team("/next_team/team", name)).transpose()?,
                    is_manager: *is_manager,
                    from: *from,
                    starts_at: start("/next_team/from", *from)?,
                })
            };

        let mut team_id = self.team.as_ref().try_map(|name| team("/team", name))?;
        let mut dated = None;
        if self.has_dates() {
            let zone = time_zone_for(view, user);
            let mut change = DatedChange { today: today_for(view, user), plan: None, team: None };
            if !self.plan_dates.is_empty() {
                let id = dated_plan.try_map(|name| plan("/plan", name))?;
                change.plan = Some(self.plan_dates.resolve(id, &zone, PLAN_DATES)?);
            }
            if !self.team_dates.is_empty() {
                change.team = Some(self.team_dates.resolve(team_id.take(), &zone, TEAM_DATES)?);
            }
            dated = Some(change);
        }

        Ok(MembershipChange {
            team: team_id,
            dated: Added(dated),
            next_team: AddedChange(self.next_team.as_ref().try_map(next_team)?),
            manages_team: self.manages_team,
            next_plan: self.next_plan.as_ref().try_map(next_plan)?,
        })
    }
}

/// When a month begins where a user books.
pub(super) fn first_moment(
    view: &ReadView<'_>,
    user: UserId,
    month: Month,
) -> Option<mesto_booking::Instant> {
    // Take the month's first midnight from UTC as a date and a time, and place that in the user's
    // time zone.
    let utc_start_ms = in_utc(month)?.starts().as_ms().try_into().ok()?;
    let utc_start = jiff::Timestamp::from_millisecond(utc_start_ms).ok()?;
    let midnight = jiff::tz::TimeZone::UTC.to_datetime(utc_start);

    let local = midnight.in_tz(time_zone_for(view, user).as_str()).ok()?;
    let ms = local.timestamp().as_millisecond().try_into().ok()?;
    Some(mesto_booking::Instant::from_ms(ms))
}
