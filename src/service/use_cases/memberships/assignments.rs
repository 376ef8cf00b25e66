//! Assigned desks: assigning them, releasing them for days of absence, and taking them back.

use mesto_booking::model::{
    Desk, DeskChange, MembershipCommand, Payer, Period, Space, User, UserStatus,
};
use mesto_booking::rules::memberships::offices;
use mesto_booking::values::{Added, Change, Code, DeskId, LocalDate, Since, TeamId, UserId};
use mesto_booking::{Instant, Interval, query};

use super::{
    command,
    dates::{DateFields, RequestedDates},
};
use crate::shared::{
    Admin, Caller, Consistency, Failure, Indexed, LocalTime, ReadView, Schedule, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::{check_recipient, user_named};

/// An end of a release: a whole local day, or a moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Edge {
    Day(LocalDate),
    At(Instant),
}

/// The time for which a desk is released or taken back. A day in `until` is included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Absence {
    pub from: Edge,
    pub until: Edge,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReleaseAction {
    Release,
    TakeBack,
}

/// An assigned desk with its space.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssignedDesk {
    pub desk: Desk,
    pub space: Space,
    /// The releases that have not ended, in order.
    pub releases: Vec<Interval>,
}

/// An administrator's change of a desk. A `None` or `Keep` leaves its part unchanged.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AssignmentRequest {
    /// A user is named by id or email address, and a team by id.
    pub owner: Change<String>,
    pub dates: RequestedDates,
    pub active: Option<bool>,
    pub code: Change<Code>,
}

const DATES: DateFields = ("/assigned_from", "/assigned_until");

impl AssignmentRequest {
    /// The oldest command that makes this change, once its `owner` is found.
    fn command(
        &self,
        view: &ReadView<'_>,
        desk: DeskId,
        mut owner: Change<UserId>,
    ) -> Result<MembershipCommand, Failure> {
        let stored = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
        let code = self.code.clone().if_different(stored.code.as_ref());
        if let Some(owner) = owner.new_value()
            && self.dates.is_empty()
            && code.is_keep()
        {
            return Ok(MembershipCommand::AssignDesk { desk, owner, active: self.active });
        }

        // Nobody, with only a last day, means that the present assignment ends then.
        if owner == Change::Clear && self.dates.from.is_none() && self.dates.until.is_set() {
            owner = Change::Keep;
        }

        let space = query::space(view.store, stored.space).ok_or(Failure::NotFound("space"))?;
        let zone = &space.details.time_zone;
        let assignment = if owner != Change::Keep || !self.dates.is_empty() {
            Some(self.dates.resolve(owner, zone, DATES)?)
        } else {
            None
        };

        let today = LocalTime::of(view.now, zone).date;
        let change =
            DeskChange { today, assignment, active: self.active, code, rental: Added(None) };
        Ok(MembershipCommand::ChangeDesk { since: Since, desk, change })
    }

    /// The change of the team, if the request names one, or is about a place that one rents.
    fn tenant(&self, view: &ReadView<'_>, desk: &Desk) -> Option<Change<TeamId>> {
        let holders = desk.holders(view.now);
        let concerned = match self.dates.from {
            Some(from) => holders.iter().find(|(_, period)| !period.ends_before(from)),
            None => holders.first(),
        };
        let is_rented = matches!(concerned, Some((Payer::Team(_), _)));
        let ends_present = self.dates.from.is_none() && self.dates.until.is_set();

        match &self.owner {
            Change::Set(name) => name.parse().ok().map(Change::Set),
            Change::Clear if is_rented && !ends_present => Some(Change::Clear),
            _ => (is_rented && !self.dates.is_empty()).then_some(Change::Keep),
        }
    }

    fn rental(
        &self,
        view: &ReadView<'_>,
        desk: &Desk,
        team: Change<TeamId>,
    ) -> Result<MembershipCommand, Failure> {
        if team.value().is_some_and(|id| query::team(view.store, id).is_none()) {
            return Err(Failure::field("/assigned_to", "unknown_value", "no team has this id"));
        }
        let space = query::space(view.store, desk.space).ok_or(Failure::NotFound("space"))?;
        let zone = &space.details.time_zone;
        let today = LocalTime::of(view.now, zone).date;

        // Removing a team that has not moved in yet withdraws its rental.
        let mut dates = self.dates;
        if team == Change::Clear && dates.from.is_none() {
            dates.from =
                desk.holders(view.now).first().and_then(|(_, period)| period.from.max(Some(today)));
        }

        let change = DeskChange {
            today,
            assignment: None,
            active: self.active,
            code: self.code.clone().if_different(desk.code.as_ref()),
            rental: Added(Some(dates.resolve(team, zone, DATES)?)),
        };
        Ok(MembershipCommand::ChangeDesk { since: Since, desk: desk.id, change })
    }
}

impl Service {
    /// Assigns a desk, or changes the dates of its assignment. Can switch the desk on or off and
    /// set its code in the same step.
    ///
    /// # Errors
    /// Fails if the desk or the user is unknown, or the user has too many desks.
    #[boxed]
    pub async fn assign_desk(
        &self,
        admin: &Admin,
        write: &Write,
        desk: DeskId,
        request: &AssignmentRequest,
    ) -> Result<Indexed<Desk>, Failure> {
        let found = self.read_as_admin(admin, |view| {
            let stored = query::desk(view.store, desk).ok_or(Failure::NotFound("desk"))?;
            if let Some(team) = request.tenant(view, &stored) {
                return request.rental(view, &stored, team);
            }

            let why = "no account or team has this id or email address; send null for nobody";
            let find = |name| {
                let unknown = || Failure::field("/assigned_to", "unknown_value", why);
                let user = user_named(view, name)
                    .filter(|user| user.status != UserStatus::Erased)
                    .ok_or_else(unknown)?;

                // The present owner is not checked again.
                if stored.owner() != Some(user.id) {
                    check_recipient(view, name, &user)?;
                }
                Ok::<_, Failure>(user.id)
            };
            let owner = match &request.owner {
                Change::Keep => Change::Keep,
                Change::Clear => Change::Clear,
                Change::Set(name) => Change::Set(find(name.as_str())?),
            };
            request.command(view, desk, owner)
        });

        let command = found.await?.value.map(command);
        let proposed = self.propose_or_replay(admin.actor(), write, command).await;
        let proposed = proposed.map_err(|failure| request.dates.at_field(failure, DATES))?;
        self.after(&proposed, |view| query::desk(view.store, desk)).await
    }

    /// A place as a user sees it in this node's state: their own team's office is not reserved from
    /// them.
    pub fn as_seen_by(&self, desk: &Desk, user: Option<UserId>) -> Desk {
        let read = self.read_local(|view| offices::as_seen_by(view.store, desk, user).into_owned());
        read.map_or_else(|_| desk.clone(), |read| read.value)
    }

    /// The places that a team rents now or later, in this node's state.
    pub fn offices_of(&self, team: TeamId) -> Result<Vec<(Desk, Period)>, Failure> {
        let read = self.read_local(|view| {
            let mut all = Vec::new();
            for desk in offices::ever_rented(view.store, team) {
                let own = desk
                    .holders(view.now)
                    .into_iter()
                    .filter(|(holder, _)| *holder == Payer::Team(team));
                all.extend(own.map(|(_, period)| (desk.clone(), period)));
            }
            all
        });
        Ok(read?.value)
    }

    /// The accounts with these ids, in the same order.
    #[boxed]
    pub async fn owners(
        &self,
        admin: &Admin,
        consistency: Consistency,
        ids: &[UserId],
    ) -> Result<Indexed<Vec<Option<User>>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            ids.iter().map(|id| query::user(view.store, *id)).collect()
        })
        .await
    }

    /// The desks that are assigned to the caller, without the archived ones.
    #[boxed]
    pub async fn own_desks(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<AssignedDesk>>, Failure> {
        let reader = |view: &ReadView<'_>| {
            let mut desks = desks_of(view, caller.user);
            desks.retain(|own| !own.desk.is_archived() && !own.space.is_archived());
            desks
        };
        self.read_own(caller, consistency, reader).await
    }

    /// Releases an assigned desk, or takes it back.
    ///
    /// # Errors
    /// Fails if the caller is neither its owner nor staff, the time has passed, or another user has
    /// booked the time to take back.
    #[boxed]
    pub async fn change_release(
        &self,
        caller: &Caller,
        write: &Write,
        desk: DeskId,
        action: ReleaseAction,
        absence: Absence,
    ) -> Result<Indexed<AssignedDesk>, Failure> {
        let shown = |view: &ReadView<'_>| assigned(view, query::desk(view.store, desk)?);
        let found = self.read_own(caller, Consistency::Linearizable, shown).await?.value;

        let interval =
            found.ok_or(Failure::NotFound("desk")).and_then(|found| absence.in_space(&found.space));
        let change = interval.map(|interval| match action {
            ReleaseAction::Release => MembershipCommand::ReleaseDesk { desk, interval },
            ReleaseAction::TakeBack => MembershipCommand::TakeBackDesk { desk, interval },
        });

        let proposed = self.propose_or_replay(caller.actor(), write, change.map(command)).await?;
        self.after(&proposed, shown).await
    }
}

impl Absence {
    /// The absence as an interval, with its days taken in the space's time zone.
    fn in_space(self, space: &Space) -> Result<Interval, Failure> {
        let schedule = Schedule::of(space)?;
        let instant = |edge, of_day: fn(Interval) -> Instant, pointer| {
            let why = "the space's calendar has no such day";
            let instant = match edge {
                Edge::At(at) => Some(at),
                Edge::Day(date) => schedule.day(date).map(of_day),
            };
            instant.ok_or_else(|| Failure::field(pointer, "out_of_range", why))
        };

        let starts = instant(self.from, Interval::starts, "/from")?;
        let ends = instant(self.until, Interval::ends, "/until")?;
        let why = "it must be the day of `from` or a later one, or a time after `from`";
        Interval::new(starts, ends).map_err(|_| Failure::field("/until", "before_start", why))
    }
}

pub(crate) fn desks_of(view: &ReadView<'_>, user: UserId) -> Vec<AssignedDesk> {
    let desks = query::desks_of_owner(view.store, user).into_iter();
    desks.filter_map(|desk| assigned(view, desk)).collect()
}

fn assigned(view: &ReadView<'_>, desk: Desk) -> Option<AssignedDesk> {
    let releases = desk.assignment.iter().flat_map(|assignment| &assignment.releases);
    Some(AssignedDesk {
        releases: releases.filter(|release| release.ends() > view.now).copied().collect(),
        space: query::space(view.store, desk.space)?,
        desk,
    })
}
