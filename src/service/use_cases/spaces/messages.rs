//! A space's arrival instructions: setting them, and showing them with a booking.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, Scope, Space};
use mesto_booking::query::Entry;
use mesto_booking::values::{Description, Since, SpaceId};
use mesto_booking::{Command, query};

use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, Staff, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// The arrival instructions of a space, which is named by id or slug.
    #[boxed]
    pub async fn arrival_instructions(
        &self,
        admin: &Admin,
        consistency: Consistency,
        space: &str,
    ) -> Result<Indexed<Option<Description>>, Failure> {
        let read = |view: &ReadView<'_>| {
            let space = query::space_by_id_or_slug(view.store, space)?;
            Some(query::arrival_instructions(view.store, space.id))
        };
        self.read_as_admin_at(admin, consistency, read).await?.found_or(Failure::NotFound("space"))
    }

    /// Sets or removes them. Nobody is emailed about that.
    ///
    /// # Errors
    /// Fails if there is no such space, or it is archived.
    #[boxed]
    pub async fn set_arrival_instructions(
        &self,
        admin: &Admin,
        write: &Write,
        space: &str,
        text: Option<Description>,
    ) -> Result<Indexed<Option<Description>>, Failure> {
        let space = self.space_of(&Staff::from(*admin), space).await?.id;
        let command = Command::SetArrivalInstructions { since: Since, space, text: text.clone() };
        let index = self.propose(admin.actor(), write, command).await?.index;
        Ok(Indexed { value: text, index })
    }

    /// The instructions that come with a booking, if the caller is its user or staff. An attendee
    /// comes in with the organiser.
    pub fn instructions_for(&self, caller: &Caller, booking: &Booking) -> Option<Description> {
        let is_holder = booking.user == caller.user || caller.manages(booking.space);

        // They may hold a door code, which a token with only `admin_read` never gets.
        let may_read = caller.is_good_for(Some(Scope::Read));
        (is_holder && may_read).then(|| self.instructions_for_guest(booking)).flatten()
    }

    /// As [`Self::instructions_for`], for a reader who has proven by a token to be its guest.
    pub fn instructions_for_guest(&self, booking: &Booking) -> Option<Description> {
        // This reads the state, so it must not be inside another read.
        let read = self.read_local(|view| query::instructions_for(view.judged(), booking));
        read.ok()?.value
    }

    /// The instructions of each space that the caller comes into without a booking, from this
    /// node's state.
    pub fn own_instructions(&self, caller: &Caller) -> Vec<(Space, Description)> {
        if !caller.is_good_for(Some(Scope::Read)) {
            return Vec::new();
        }

        let read = self.read_local(|view| {
            let user = query::user(view.store, caller.user)?;
            let places = query::own_places(view.judged(), &user);
            let spaces: BTreeSet<SpaceId> = places.iter().map(|place| place.space).collect();

            let of_spaces = spaces.into_iter().filter_map(|id| {
                let space = query::space(view.store, id).filter(|space| !space.is_archived())?;
                Some((space, query::arrival_instructions(view.store, id)?))
            });
            Some(of_spaces.collect())
        });

        read.ok().and_then(|read| read.value).unwrap_or_default()
    }

    /// Why a confirmed booking lets nobody in.
    pub fn entry_obstacle(&self, booking: &Booking) -> Option<Entry> {
        let read = self.read_local(|view| match query::entry(view.judged(), booking) {
            Entry::Allowed | Entry::NotConfirmed => None,
            entry => (booking.is_active() && booking.interval.ends() > view.now).then_some(entry),
        });
        read.ok()?.value
    }
}
