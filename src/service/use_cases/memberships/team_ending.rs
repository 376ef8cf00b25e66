//! A company leaves: its team gets a last day, and so do its people.
//!
//! A team may be of any size, so each member is a command of their own. A repeat of the request
//! finishes what a failure has left.

use mesto_booking::model::{Period, Status, Team, TeamChange, User};
use mesto_booking::rules::memberships::implied_dates::dates_of;
use mesto_booking::values::{AddedChange, Change, LocalDate, Month, UserId};
use mesto_booking::{Command, query};

use super::balances::today_for;
use super::dates::RequestedDates;
use super::leaving::MembershipEnd;
use super::team_members::people_of;
use super::teams::{MembershipRequest, TeamRequest};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::{Service, UserChange};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TeamEnd {
    pub until: LocalDate,
    /// Whether its people's memberships end too. Otherwise they keep their own plans and desks.
    pub end_members: bool,
    /// Whether their later bookings are cancelled, as far as nothing covers them any more.
    pub cancel_bookings: bool,
    /// Only if the team still has this version.
    pub expected_version: Option<u32>,
}

/// Somebody who is in the team when it ends, or later.
struct Leaver {
    user: UserId,
    /// Their dates in the team.
    period: Period,
    /// The last day of their membership, if that ends with the team.
    last_day: Option<LocalDate>,
}

impl Service {
    /// Gives a team and its people a last day. Another date moves it for all of them.
    ///
    /// # Errors
    /// Fails if the day is before the team's first, or the next one is in a closed month.
    #[boxed]
    pub async fn end_team(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        end: TeamEnd,
    ) -> Result<Indexed<Team>, Failure> {
        if self.replica.is_dry_run() {
            return self.end_each(admin, write, name, end).await;
        }

        // The dry run finds a refusal before anybody's terms have changed. A later failure cannot
        // promise that nothing has happened.
        self.begin_dry_run(admin).await?.service().end_each(admin, write, name, end).await?;
        self.end_each(admin, write, name, end).await.map_err(Failure::after)
    }

    #[boxed]
    async fn end_each(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        end: TeamEnd,
    ) -> Result<Indexed<Team>, Failure> {
        let team = self.team(admin, Consistency::Linearizable, name).await?.value;
        let is_repeat =
            self.stored_reply(write.dedup(self, admin.actor()), write.fingerprint).await?.is_some();
        if !is_repeat {
            for leaver in self.read_local(|view| leavers(view, &team, end))?.value {
                self.end_for(admin, &write.step(leaver.user), &team, &leaver, end).await?;
            }
        }

        // The team comes last, because its former last day tells a repeat who ends with it.
        let change =
            TeamChange { until: AddedChange(Change::Set(end.until)), ..TeamChange::default() };
        let request = TeamRequest { change, zones: None };
        self.save_team(admin, write, Some(name), &request, end.expected_version).await
    }

    /// Takes a team's last day away, and that of everybody who leaves with it.
    #[boxed]
    pub async fn withdraw_team_end(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<Indexed<Team>, Failure> {
        let team = self.team(admin, Consistency::Linearizable, name).await?.value;

        for (user, period) in self.read_local(|view| ending_with(view, &team))?.value {
            let id = user.id.to_string();
            let write = write.step(user.id);
            if user.membership_until() == period.until {
                self.withdraw_end_with_team(admin, &write, &user).await?;
                continue;
            }

            let membership = MembershipRequest {
                team: Change::Set(team.id.to_string()),
                team_dates: RequestedDates {
                    from: period.from.or(period.until),
                    until: Change::Clear,
                },
                ..MembershipRequest::default()
            };
            let change = UserChange { membership, ..UserChange::default() };
            self.change_user(admin, &write, &id, change).await?;
        }

        let change = TeamChange { until: AddedChange(Change::Clear), ..TeamChange::default() };
        self.save_team(admin, write, Some(name), &TeamRequest { change, zones: None }, None).await
    }

    /// Lets a member stay, or leave on the day for which they had given notice themselves.
    async fn withdraw_end_with_team(
        &self,
        admin: &Admin,
        write: &Write,
        user: &User,
    ) -> Result<(), Failure> {
        let id = user.id.to_string();
        let own = self.read_local(|view| query::leaving::own_last_day(view.store, user))?.value;

        if let Some(until) = own {
            let end = MembershipEnd { until, cancel_bookings: false, expected_version: None };
            self.end_membership(admin, write, &id, end).await?;
        } else {
            self.withdraw_end(admin, write, &id, None).await?;
        }
        Ok(())
    }

    async fn end_for(
        &self,
        admin: &Admin,
        write: &Write,
        team: &Team,
        leaver: &Leaver,
        end: TeamEnd,
    ) -> Result<(), Failure> {
        let name = leaver.user.to_string();
        if let Some(until) = leaver.last_day {
            let ending = MembershipEnd {
                until,
                cancel_bookings: end.cancel_bookings,
                expected_version: None,
            };
            self.end_membership(admin, write, &name, ending).await?;
            return Ok(());
        }

        // Somebody who was to join after the last day never does.
        let Period { from, until } = leaver.period;
        let (team, until) = if from > Some(end.until) {
            (None, until)
        } else {
            (Some(team.id.to_string()), Some(end.until))
        };
        let team_dates = RequestedDates { from, until: Change::set_or_keep(until) };
        let membership = MembershipRequest {
            team: Change::to(team),
            team_dates,
            ..MembershipRequest::default()
        };
        let change = UserChange { membership, ..UserChange::default() };
        let index = self.change_user(admin, write, &name, change).await?.index;

        if end.cancel_bookings {
            self.replica.wait_applied(index, self.read_deadline()).await?;
            let write = &Write::unkeyed(&write.context.in_steps());
            for cancel in
                self.read_local(|view| cancel_uncovered(view, leaver.user, end.until))?.value
            {
                self.propose_if_allowed(admin, write, cancel).await?;
            }
        }
        Ok(())
    }
}

fn leavers(view: &ReadView<'_>, team: &Team, end: TeamEnd) -> Vec<Leaver> {
    people_of(view, team).iter().filter_map(|user| leaver(view, team, user, end)).collect()
}

/// The people whose time in a team ends on its last day, with their dates in it.
fn ending_with(view: &ReadView<'_>, team: &Team) -> Vec<(User, Period)> {
    let Some(last_day) = team.dates.and_then(|dates| dates.until) else {
        return Vec::new();
    };

    let mut all = Vec::new();
    for user in people_of(view, team) {
        let dates = dates_of(view.judged(), &user, Month::of(today_for(view, user.id)));
        let own = dates.teams.spans().filter(|span| span.status == Status::Has(team.id));
        let period = own.map(|span| span.period()).find(|period| period.until == Some(last_day));
        all.extend(period.map(|period| (user, period)));
    }
    all
}

fn leaver(view: &ReadView<'_>, team: &Team, user: &User, end: TeamEnd) -> Option<Leaver> {
    let today = today_for(view, user.id);
    let dates = dates_of(view.judged(), user, Month::of(today));
    let span = dates.teams.spans().filter(|span| span.status == Status::Has(team.id)).last()?;
    let period = span.period();

    // Those who leave earlier keep their own date, unless it was the team's.
    let former_last_day = team.dates.and_then(|dates| dates.until);
    if period.ends_before(end.until) && period.until != former_last_day {
        return None;
    }

    let joins_later = period.from > Some(end.until.max(today));
    let has_next_terms = span.end.is_some_and(|day| {
        let mut plans = dates.plans.steps().iter().filter(|step| step.status.id().is_some());
        dates.teams.on(day.date).id().is_some() || plans.any(|step| step.day.date == day.date)
    });
    if has_next_terms && period.ends_before(end.until) {
        return None;
    }

    // A later last day of the team does not outlast a member's own notice.
    let ends_with_team = user.membership_until().is_some() && period.until == former_last_day;
    let own_last_day = query::leaving::own_last_day(view.store, user);
    let last_day =
        own_last_day.filter(|own| ends_with_team && *own < end.until).unwrap_or(end.until);

    // Nobody can leave before the day on which they came.
    let last_day = period.from.map_or(last_day, |first| first.max(last_day));
    let is_ended = end.end_members && !joins_later && !has_next_terms;
    Some(Leaver { user: user.id, period, last_day: is_ended.then_some(last_day) })
}

/// The commands that cancel a member's bookings after a day, as far as their terms do not cover them.
fn cancel_uncovered(view: &ReadView<'_>, user: UserId, last_day: LocalDate) -> Vec<Command> {
    let first = last_day.plus_days(1).unwrap_or(last_day);
    let later = query::leaving::bookings_from(view.judged(), user, first).into_iter();
    later
        .filter(|booking| !query::cover::is_covered(view.judged(), booking))
        .map(|booking| Command::CancelBooking {
            booking: booking.id,
            expected_version: Some(booking.version),
        })
        .collect()
}
