//! A member gives notice.

use mesto_booking::model::{MembershipCommand, User};
use mesto_booking::query::{self, leaving::earliest_last_day};
use mesto_booking::values::{Change, LocalDate, Month, Since, UserId, gate};

use super::balances::time_zone_for;
use super::dates::{RequestedDates, day_after};
use super::{command, local_dates};
use crate::shared::{Caller, Consistency, Failure, Indexed, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

impl Service {
    /// The earliest last day that a member can choose, in this node's state. `None` if they have a
    /// last day already, or cannot give notice yet.
    pub fn earliest_notice(&self, user: UserId) -> Option<LocalDate> {
        let read =
            self.read_local(|view| local_dates(view).max().zip(query::user(view.store, user)));
        let (today, user) = read.ok()?.value?;
        let is_possible = self.is_enabled(gate::TAKES_NOTICE) && user.membership_until().is_none();
        is_possible.then(|| earliest_last_day(&user, Month::of(today)))
    }

    /// Ends the caller's membership with a day, and cancels their bookings after it.
    ///
    /// # Errors
    /// Fails if that is before the end of this month or of a fixed term, or there is a last day.
    #[boxed]
    pub async fn give_notice(
        &self,
        caller: &Caller,
        write: &Write,
        until: LocalDate,
    ) -> Result<Indexed<User>, Failure> {
        self.require_format(gate::TAKES_NOTICE.format()).await?;
        let prepared = self.read_own(caller, Consistency::Linearizable, |view| {
            Ok(command(MembershipCommand::EndMembership {
                since: Since,
                user: caller.user,
                end: day_after(until, &time_zone_for(view, caller.user), "/until")?,
                cancel_bookings: true,
                expected_version: None,
            }))
        });

        let dates = RequestedDates { from: None, until: Change::Set(until) };
        let proposed = self.propose_or_replay(caller.actor(), write, prepared.await?.value).await;
        let proposed = proposed.map_err(|failure| dates.at_field(failure, ("/until", "/until")))?;
        outcome!(proposed, User)
    }
}
