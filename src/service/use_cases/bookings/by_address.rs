//! Bookings, series, waitlist entries and dry runs for a user who is named by email address.
//!
//! Only those who manage the space's bookings learn whether an address has an account; a team's
//! manager finds its members. A retried write gets its first response, even if the address no
//! longer has an account.

use mesto_booking::model::Role;
use mesto_booking::query::{self, WaitlistPosition, is_address_in_doubt};
use mesto_booking::values::{Email, UserId};

use super::booking::{NewBooking, NewDetails};
use super::channel::Channel;
use super::dry_run::{DryRunQuery, DryRunResult};
use super::series::{NewSeries, ShownSeries};
use super::waitlist::{NewWait, WaitTarget};
use crate::shared::{
    Caller, Consistency, Context, Failure, Indexed, ReadView, ShownBooking, Write, boxed,
};
use crate::use_cases::Service;

impl Service {
    /// Books a desk for the user with this address.
    #[boxed]
    pub async fn book_for(
        &self,
        caller: &Caller,
        write: &Write,
        address: &Email,
        mut wanted: NewBooking,
        details: &NewDetails,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let desk = WaitTarget::Desk(wanted.desk);
        match self.user_to_book_for(caller, Consistency::Linearizable, address, desk).await {
            Ok(user) => wanted.user = Some(user),
            Err(failure) => return self.replay_booking_or(caller, write, failure).await,
        }

        self.book(caller, write, Channel::Api, wanted, details).await
    }

    /// Books a series for the user with this address.
    #[boxed]
    pub async fn book_series_for(
        &self,
        caller: &Caller,
        write: &Write,
        address: &Email,
        mut wanted: NewSeries,
    ) -> Result<Indexed<ShownSeries>, Failure> {
        let desk = WaitTarget::Desk(wanted.desk);
        match self.user_to_book_for(caller, Consistency::Linearizable, address, desk).await {
            Ok(user) => wanted.user = Some(user),
            Err(failure) => {
                let replayed = self.replay_or(caller.actor(), write, failure).await?;
                return self.show_series(caller, replayed).await;
            }
        }

        self.book_series(caller, write, Channel::Api, &wanted).await
    }

    /// Puts the user with this address on a waitlist.
    #[boxed]
    pub async fn join_waitlist_for(
        &self,
        caller: &Caller,
        write: &Write,
        address: &Email,
        space: Option<&str>,
        mut wanted: NewWait,
    ) -> Result<Indexed<WaitlistPosition>, Failure> {
        let target = wanted.wanted;
        match self.user_to_book_for(caller, Consistency::Linearizable, address, target).await {
            Ok(user) => wanted.user = Some(user),
            Err(failure) => {
                let replayed = self.replay_or(caller.actor(), write, failure).await?;
                return self.show_waiting(caller, replayed).await;
            }
        }

        self.join_waitlist(caller, write, Channel::Api, space, &wanted).await
    }

    /// A dry run of a new booking for the user with this address.
    #[boxed]
    pub async fn check_for(
        &self,
        context: &Context,
        caller: &Caller,
        consistency: Consistency,
        address: &Email,
        mut wanted: DryRunQuery,
    ) -> Result<Indexed<DryRunResult>, Failure> {
        let desk = WaitTarget::Desk(wanted.desk.ok_or(Failure::NotFound("desk"))?);
        wanted.user = Some(self.user_to_book_for(caller, consistency, address, desk).await?);
        self.check(context, caller, consistency, &wanted).await
    }

    /// The user with this address, if the caller may book for them at that place.
    async fn user_to_book_for(
        &self,
        caller: &Caller,
        consistency: Consistency,
        address: &Email,
        place: WaitTarget,
    ) -> Result<UserId, Failure> {
        // Finding a zone takes several reads, so it comes before the one that checks the rights.
        let space_of_zone = match place {
            WaitTarget::Zone(zone) => match self.space_with_zone(zone).await {
                Err(Failure::NotFound(_)) => None,
                found => Some(found?),
            },
            WaitTarget::Desk(_) | WaitTarget::Hall(_) => None,
        };

        let find = |view: &ReadView<'_>| {
            let (space, kind) = match place {
                WaitTarget::Desk(id) => {
                    (query::desk(view.store, id).map(|desk| desk.space), "desk")
                }
                WaitTarget::Hall(id) => {
                    (query::hall(view.store, id).map(|hall| hall.space), "hall")
                }
                WaitTarget::Zone(_) => (space_of_zone, "zone"),
            };
            let caller = view.caller.ok_or(Failure::Forbidden)?;
            let user = query::user_by_email(view.store, address);

            // The rights come first, so that a caller without them learns nothing of what exists.
            let is_own = user.as_ref().is_some_and(|user| user.id == caller.user);
            let is_staff = space.map_or(caller.role != Role::Member, |space| caller.manages(space));
            let team = query::managed_team(view.store, caller.actor());
            let is_in_team =
                team.is_some() && user.as_ref().is_some_and(|user| user.team() == team);
            if !is_own && !is_staff && !is_in_team {
                return Err(Failure::Forbidden);
            }

            if space.is_none() {
                return Err(Failure::NotFound(kind));
            }
            let user = user.ok_or(Failure::NotFound("user"))?;
            if !is_own && is_address_in_doubt(view.store, &user) {
                return Err(Failure::AddressUnproven);
            }
            Ok(user.id)
        };
        self.read(Some(caller), consistency, find).await?.value
    }
}
