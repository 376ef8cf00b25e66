//! Ending a membership: its preview, the end itself, and the Undo of a member's last dated change.

use mesto_booking::model::{Desk, MembershipCommand, Pass, Series, Terms, User, UserStatus};
use mesto_booking::query::leaving;
use mesto_booking::rules::memberships::terms::{plan_grant, team_grant};
use mesto_booking::values::{Change, LocalDate, Month, Name, Since, UserId};
use mesto_booking::{Command, query};

use super::{
    balances::{time_zone_for, today_for},
    command,
    dates::{RequestedDates, day_after},
    restore::{Restored, cancelled_by, restore_one},
};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, ShownBooking, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::user_list::user_named;
use crate::use_cases::write::outcome;

/// The things that the end of a membership on a date would affect.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Leaving {
    pub user: User,
    pub until: LocalDate,
    /// The plan and the team that the member would have afterwards.
    pub plan: Option<Name>,
    pub team: Option<Name>,
    pub desks: Vec<Desk>,
    /// Those that begin later, and are taken back.
    pub passes: Vec<Pass>,
    /// Each with the desk that it was made for.
    pub series: Vec<(Series, Option<Desk>)>,
    /// The later bookings of the member and their guests that have not started, by start.
    pub bookings: Vec<ShownBooking>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MembershipEnd {
    pub until: LocalDate,
    pub cancel_bookings: bool,
    /// Only if the account still has this version.
    pub expected_version: Option<u32>,
}

/// The result of an Undo.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Undone {
    pub user: User,
    /// The upcoming bookings that an ending had cancelled, and that are back.
    pub restored: usize,
    /// Those that stay cancelled, mostly because somebody else has their place by now.
    pub lost: usize,
}

impl Service {
    /// The preview of an end. Without a date, it is for the last day of the current month.
    #[boxed]
    pub async fn leaving(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
        until: Option<LocalDate>,
    ) -> Result<Indexed<Leaving>, Failure> {
        let preview = self.read_as_admin_at(admin, consistency, |view| {
            let user = member_named(view, name)?;
            let today = today_for(view, user.id);
            let until = until.or(Month::of(today).dates().last()).unwrap_or(today);
            let end = day_after(until, &time_zone_for(view, user.id), "/until")?.date;

            let month = Month::of(end);
            let terms = Terms::of(view.store, &user, month);
            // The member may be in a pause then, and come back later.
            let later_plan = || user.plan_in(Month::LAST);
            let bookings = leaving::bookings_from(view.judged(), user.id, end);
            let series = leaving::series_from(view.judged(), user.id, end, &bookings);
            let with_desk = |series: Series| {
                let desk = query::desk(view.store, series.desk);
                (series, desk)
            };
            let mut desks = leaving::assignments_from(view.store, user.id, end);
            desks.dedup_by_key(|(desk, _)| desk.id);

            Ok(Leaving {
                until,
                plan: terms
                    .plan
                    .or_else(later_plan)
                    .and_then(|id| Some(plan_grant(view.store, id, month)?.name)),
                team: terms.team.and_then(|id| Some(team_grant(view.store, id, month)?.name)),
                desks: desks.into_iter().map(|(desk, _)| desk).collect(),
                passes: leaving::passes_from(view.store, user.id, end),
                series: series.into_iter().map(with_desk).collect(),
                bookings: bookings
                    .iter()
                    .map(|booking| view.show(booking, admin.actor()))
                    .collect(),
                user,
            })
        });
        preview.await?.transpose()
    }

    /// Gives a membership its last day.
    ///
    /// # Errors
    /// Fails if the day is before the membership's first, or the next one is in a closed month.
    #[boxed]
    pub async fn end_membership(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        wanted: MembershipEnd,
    ) -> Result<Indexed<User>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let user = member_named(view, name)?.id;
            Ok(command(MembershipCommand::EndMembership {
                since: Since,
                user,
                end: day_after(wanted.until, &time_zone_for(view, user), "/until")?,
                cancel_bookings: wanted.cancel_bookings,
                expected_version: wanted.expected_version,
            }))
        });

        let dates = RequestedDates { from: None, until: Change::Set(wanted.until) };
        let proposed = self.propose_or_replay(admin.actor(), write, prepared.await?.value).await;
        let proposed = proposed.map_err(|failure| dates.at_field(failure, ("/until", "/until")))?;
        let Indexed { value: user, index } = outcome!(proposed, User)?;

        let restored = self.restore_until(admin, write, user.id, wanted.until, index).await;
        Ok(Indexed { value: user, index: restored.map_err(Failure::after)? })
    }

    /// Restores the bookings up to a new last day that an earlier one had cancelled. Returns the
    /// last log index.
    async fn restore_until(
        &self,
        admin: &Admin,
        write: &Write,
        user: UserId,
        until: LocalDate,
        mut index: u64,
    ) -> Result<u64, Failure> {
        self.replica.wait_applied(index, self.read_deadline()).await?;
        let cancelled = self.read_local(|view| {
            let last = leaving::last_change(view.store, user);
            cancelled_by(view, &last.map_or_default(|last| last.endings))
        })?;

        let write = &Write::unkeyed(&write.context.in_steps());
        for booking in cancelled.value.iter().filter(|booking| booking.local.date <= until) {
            if let Some(command) = self.read_local(|view| restore_one(view, booking))?.value {
                index = self.propose_if_allowed(admin, write, command).await?.max(index);
            }
        }
        Ok(index)
    }

    /// Undoes a member's last dated change. If that was an ending, its bookings and series are
    /// restored as far as they can be.
    ///
    /// # Errors
    /// Fails if there is no such change, or one of its dates is in a closed month. A repeat with
    /// the same key restores the bookings that a failure has left.
    #[boxed]
    pub async fn undo_membership_change(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        expected_version: Option<u32>,
    ) -> Result<Indexed<Undone>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let user = member_named(view, name)?.id;
            Ok(command(MembershipCommand::UndoMembershipChange {
                since: Since,
                user,
                expected_version,
            }))
        });
        self.take_back(admin, write, prepared.await?.value).await
    }

    /// Takes a membership's last day away. If nothing else has changed since it was entered, its
    /// bookings and series are restored as far as they can be.
    #[boxed]
    pub async fn withdraw_end(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        expected_version: Option<u32>,
    ) -> Result<Indexed<Undone>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let user = member_named(view, name)?.id;
            Ok(command(MembershipCommand::WithdrawEnd { since: Since, user, expected_version }))
        });
        self.take_back(admin, write, prepared.await?.value).await
    }

    /// Proposes a command that takes endings back, and restores what they had cancelled.
    async fn take_back(
        &self,
        admin: &Admin,
        write: &Write,
        command: Result<Command, Failure>,
    ) -> Result<Indexed<Undone>, Failure> {
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        let Indexed { value: user, index } = outcome!(proposed, User)?;

        let restored = async {
            self.replica.wait_applied(index, self.read_deadline()).await?;
            let endings =
                self.read_local(|view| leaving::undone_endings(view.store, user.id, index))?;
            self.restore_cancelled(admin, write, &[user.id], &endings.value, index).await
        };
        let restored = restored.await.map_err(Failure::after)?;
        Ok(restored.map(|Restored { restored, lost }| Undone { user, restored, lost }))
    }
}

pub(super) fn member_named(view: &ReadView<'_>, name: &str) -> Result<User, Failure> {
    let user = user_named(view, name).filter(|user| user.status != UserStatus::Erased);
    user.ok_or(Failure::NotFound("user"))
}
