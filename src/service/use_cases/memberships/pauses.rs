//! Pausing a membership, and resuming it early.

use mesto_booking::Command;
use mesto_booking::model::{MembershipCommand, User};
use mesto_booking::values::{Change, LocalDate, Since};

use super::balances::time_zone_for;
use super::command;
use super::dates::{RequestedDates, day_after, day_start};
use super::leaving::member_named;
use crate::shared::{Admin, Failure, Indexed, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pause {
    pub from: LocalDate,
    pub until: LocalDate,
    pub cancel_bookings: bool,
    /// Only if the account still has this version.
    pub expected_version: Option<u32>,
}

impl Service {
    /// Pauses a membership. A pause with the same first day gets the new last day.
    ///
    /// # Errors
    /// Fails if it reaches into a closed month, or begins after the membership has ended.
    #[boxed]
    pub async fn pause_membership(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        pause: Pause,
    ) -> Result<Indexed<User>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let user = member_named(view, name)?.id;
            let zone = time_zone_for(view, user);
            Ok(command(MembershipCommand::Pause {
                since: Since,
                user,
                start: day_start(pause.from, &zone, "/from")?,
                end: day_after(pause.until, &zone, "/until")?,
                cancel_bookings: pause.cancel_bookings,
                expected_version: pause.expected_version,
            }))
        });

        let dates = RequestedDates { from: Some(pause.from), until: Change::Set(pause.until) };
        let paused = self.change_pauses(admin, write, prepared.await?.value).await;
        paused.map_err(|failure| dates.at_field(failure, ("/from", "/until")))
    }

    /// Lets a paused membership go on from a day. The first day of a pause withdraws all of it.
    ///
    /// # Errors
    /// Fails if the day is not paused, or is in a closed month.
    #[boxed]
    pub async fn resume_membership(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
        from: LocalDate,
        expected_version: Option<u32>,
    ) -> Result<Indexed<User>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let user = member_named(view, name)?.id;
            let day = day_start(from, &time_zone_for(view, user), "/from")?;
            Ok(command(MembershipCommand::Resume { since: Since, user, day, expected_version }))
        });
        self.change_pauses(admin, write, prepared.await?.value).await
    }

    /// Proposes a command, and restores the bookings of the days that are no longer paused.
    async fn change_pauses(
        &self,
        admin: &Admin,
        write: &Write,
        command: Result<Command, Failure>,
    ) -> Result<Indexed<User>, Failure> {
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        let Indexed { value: user, index } = outcome!(proposed, User)?;

        let entries = user.dates.iter().flat_map(|dates| dates.pause_entries());
        let earlier: Vec<_> = entries.copied().filter(|entry| *entry < index).collect();
        let restored = self.restore_cancelled(admin, write, &[user.id], &earlier, index).await;
        Ok(Indexed { value: user, index: restored.map_err(Failure::after)?.index })
    }
}
