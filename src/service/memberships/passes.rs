//! Passes: staff give, list and remove them.

use mesto_booking::{
    accounts::account::Role,
    format::{Added, Since},
    gate,
    ids::PassId,
    memberships::{
        MembershipCommand,
        allowance::Allowance,
        pass::{Pass, PassDetails},
    },
    query,
    spaces::calendar::LocalDate,
    text::Name,
};

use super::{balances::today_for, command};
use crate::{
    Consistency, Failure, Indexed, ReadView, Service, Staff, Write,
    accounts::{directory::member_named, user_list::check_recipient},
    spaces::local_time::LocalTime,
    write::outcome,
};

/// A pass to give.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewPass {
    pub allowance: Allowance,
    pub expires_on: Option<LocalDate>,
    pub name: Option<Name>,
}

impl Service {
    /// The passes of a user, who is named by id or email; oldest first.
    #[crate::boxed]
    pub async fn passes(
        &self,
        staff: &Staff,
        consistency: Consistency,
        user: &str,
    ) -> Result<Indexed<Vec<Pass>>, Failure> {
        let reader =
            |view: &ReadView<'_>| Ok(query::passes(view.store, member_named(view, user)?.id));
        self.read(staff, consistency, reader).await?.transpose()
    }

    /// Gives a pass to a user, who is named by id or email.
    ///
    /// # Errors
    /// Fails if there is no such user, or the pass has expired where the user books.
    #[crate::boxed]
    pub async fn give_pass(
        &self,
        staff: &Staff,
        write: &Write,
        name: &str,
        NewPass { allowance, expires_on, name: pass_name }: &NewPass,
    ) -> Result<Indexed<Pass>, Failure> {
        let prepared = self.read(staff, Consistency::Linearizable, |view| {
            let user = member_named(view, name)?;
            check_recipient(view, name, &user)?;
            if expires_on.is_some_and(|last| last < today_for(view, user.id)) {
                return Err(Failure::field("/expires_on", "out_of_range", "that date has passed"));
            }

            // A pass from a front desk is dated in the time zone of that desk's space.
            let given_on = match view.caller.map(|reader| reader.role) {
                Some(Role::FrontDesk(space)) => query::space(view.store, space)
                    .map(|space| LocalTime::of(view.now, &space.details.time_zone).date),
                _ => None,
            };
            let details = PassDetails {
                name: pass_name.clone(),
                given_on: given_on.unwrap_or_else(|| today_for(view, user.id)),
            };

            // The details are left out for a cluster that cannot store them, unless the pass has a
            // name, which must not be lost.
            let has_details = pass_name.is_some() || gate::STORES_SALES.is_enabled(view.format);
            Ok(command(MembershipCommand::GivePass {
                since: Since,
                user: user.id,
                allowance: *allowance,
                expires_on: *expires_on,
                details: Added(has_details.then_some(details)),
            }))
        });

        let command = prepared.await?.value;
        let proposed = self.propose_or_replay(staff.actor(), write, command).await?;
        outcome!(proposed, Pass)
    }

    /// Takes a pass away. The bookings that it covers stay covered.
    #[crate::boxed]
    pub async fn remove_pass(
        &self,
        staff: &Staff,
        write: &Write,
        name: &str,
        pass: PassId,
    ) -> Result<u64, Failure> {
        let prepared = self.read(staff, Consistency::Linearizable, |view| {
            let user = member_named(view, name)?.id;
            Ok(command(MembershipCommand::RemovePass { since: Since, user, pass }))
        });
        let command = prepared.await?.value;
        Ok(self.propose_or_replay(staff.actor(), write, command).await?.index)
    }
}
