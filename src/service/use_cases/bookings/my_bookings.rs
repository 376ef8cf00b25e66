//! A user's bookings and waitlist entries, joined with their space, hall and desk for the pages.

use std::collections::{BTreeMap, btree_map::Entry};

use mesto_booking::model::{Booking, Desk, EventKind, Hall, Space, User};
use mesto_booking::query::WaitlistPosition;
use mesto_booking::rules::bookings::judge::may_decline;
use mesto_booking::values::{BookingId, DeskId, HallId, SpaceId};
use mesto_booking::{Actor, Instant, query};

use super::booking_list::Next;
use super::deadlines::cancel_deadline;
use super::history::{Listing, page};
use super::running::Running;
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, Viewer, boxed};
use crate::use_cases::Service;

/// A booking and where it is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingWithPlace {
    pub shown: ShownBooking,
    pub space: Space,
    pub hall: Hall,
    pub desk: Desk,
    /// How it can be changed, if it is running.
    pub running: Option<Running>,
    /// Whether its user can decline it, whatever the deadline.
    pub is_declinable: bool,
    /// Until when its user can cancel or move it, if that is before its start.
    pub cancel_deadline: Option<Instant>,
}

/// An entry of a waitlist and where its desk would be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WaitWithPlace {
    pub waiting: WaitlistPosition,
    pub space: Space,
    pub hall: Hall,
    /// The desk, if the entry waits for one specific desk.
    pub desk: Option<Desk>,
    /// The booking that is held for the entry.
    pub held: Option<BookingWithPlace>,
    /// Set if the user has another booking at that time.
    pub fallback: Option<query::Fallback>,
    /// Whether staff have blocked all desks that it would take.
    pub is_blocked: bool,
}

impl BookingWithPlace {
    /// The name of the zone, if the desk has one.
    pub fn zone_name(&self) -> Option<&str> {
        let zone = self.hall.zones.iter().find(|zone| Some(zone.id) == self.desk.zone)?;
        Some(zone.name.as_str())
    }
}

impl Service {
    /// The caller's bookings with their places, and where the next page begins.
    #[boxed]
    pub async fn bookings_with_places(
        &self,
        caller: &Caller,
        consistency: Consistency,
        listing: Listing,
    ) -> Result<Indexed<(Vec<BookingWithPlace>, Option<Next>)>, Failure> {
        let list = |view: &ReadView<'_>| {
            let (shown, next) = page(view, caller.user, listing);
            let mut places = PlaceCache::default();
            let placed: Option<Vec<BookingWithPlace>> =
                shown.into_iter().map(|shown| places.place(view, shown)).collect();
            placed.map(|placed| (placed, next))
        };
        self.read_own(caller, consistency, list).await?.found_or(MISSING)
    }

    /// A booking of the caller's, or any for an administrator, with its place.
    ///
    /// # Errors
    /// Fails if the booking does not exist or the caller may not see it.
    #[boxed]
    pub async fn booking_with_place(
        &self,
        caller: &Caller,
        consistency: Consistency,
        booking: BookingId,
    ) -> Result<Indexed<BookingWithPlace>, Failure> {
        let indexed = self.booking(caller, consistency, booking).await?;

        // What ending it early would charge depends on who ends it.
        let place = |view: &ReadView<'_>| PlaceCache::default().place(view, indexed.value.clone());
        let placed = self.read_own(caller, Consistency::LOCAL, place).await?;
        Ok(Indexed { value: placed.value.ok_or(MISSING)?, index: indexed.index })
    }

    /// Returns a booking's user from this node's state, if the caller manages the bookings of its
    /// space.
    pub fn whose(&self, caller: &Caller, booking: &Booking) -> Result<Option<User>, Failure> {
        if !caller.manages(booking.space) {
            return Ok(None);
        }
        Ok(self.read_local(|view| query::user(view.store, booking.user))?.value)
    }

    /// Adds the places to bookings that were just shown. A desk that has had a booking is never
    /// deleted, so a local read is enough.
    #[boxed]
    pub async fn with_places(
        &self,
        shown: Vec<ShownBooking>,
    ) -> Result<Vec<BookingWithPlace>, Failure> {
        let placed = self.read_local(|view| {
            let mut places = PlaceCache::default();
            shown.into_iter().map(|shown| places.place(view, shown)).collect::<Option<Vec<_>>>()
        });
        placed?.value.ok_or(MISSING)
    }

    /// The bookings that the waitlist gave the caller when this one of theirs last changed, and
    /// that they still have.
    pub fn promoted_with(
        &self,
        caller: &Caller,
        changed: &Booking,
    ) -> Result<Vec<BookingWithPlace>, Failure> {
        let found = self.read_local(|view| {
            let promoted = query::events_of_entry(view.store, changed.index).filter_map(|event| {
                match event.kind {
                    EventKind::Promoted { booking, user, .. }
                    | EventKind::HeldFor { booking, user, .. }
                        if user == caller.user && booking != changed.id =>
                    {
                        query::booking(view.store, booking)
                    }
                    _ => None,
                }
            });

            let mut places = PlaceCache::default();
            promoted
                .filter(Booking::is_active)
                .filter_map(|booking| places.place(view, view.show(&booking, caller.actor())))
                .collect()
        });
        Ok(found?.value)
    }

    /// Returns the caller's waitlist entries with their places, oldest first.
    #[boxed]
    pub async fn waits_with_places(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<WaitWithPlace>>, Failure> {
        let list = |view: &ReadView<'_>| {
            let mut places = PlaceCache::default();
            query::waits_of_user(view.store, caller.user)
                .into_iter()
                .map(|waiting| places.place_wait(view, waiting))
                .collect::<Option<Vec<WaitWithPlace>>>()
        };
        self.read_own(caller, consistency, list).await?.found_or(MISSING)
    }

    /// Whether the caller may book for guests somewhere in a space, as this node knows its rules.
    pub fn may_host_in(&self, caller: &Caller, space: SpaceId) -> bool {
        let most_guests = |view: &ReadView<'_>| {
            let whole = self.whole_space(view, space)?;
            let zones = whole.zone_rules.values().map(|own| own.guests_per_member.get());
            zones.chain([whole.space.details.rules.guests_per_member.get()]).max()?
        };
        caller.manages(space) || self.read_local(most_guests).is_ok_and(|most| most.value > Some(0))
    }

    /// A desk and its space, as this node knows them, if the viewer may see them.
    #[boxed]
    pub async fn desk_with_space(
        &self,
        viewer: Viewer,
        desk: DeskId,
    ) -> Result<Option<(Desk, Space)>, Failure> {
        let find = |view: &ReadView<'_>| {
            let desk = query::desk(view.store, desk)?;
            let space = query::space(view.store, desk.space)?;
            Some((desk, space))
        };
        Ok(self.read(viewer, Consistency::LOCAL, find).await?.value)
    }

    /// Returns a desk's label from this node's state.
    #[boxed]
    pub async fn desk_label(&self, desk: DeskId) -> Result<Option<String>, Failure> {
        let label = |view: &ReadView<'_>| query::desk(view.store, desk).map(|desk| desk.label);
        Ok(self.read_local(label)?.value.map(String::from))
    }
}

const MISSING: Failure = Failure::Internal("a booking's place is not there");

/// Places that were looked up; bookings share few of them.
#[derive(Default)]
struct PlaceCache {
    spaces: BTreeMap<SpaceId, Space>,
    halls: BTreeMap<HallId, Hall>,
}

impl PlaceCache {
    fn place(&mut self, view: &ReadView<'_>, shown: ShownBooking) -> Option<BookingWithPlace> {
        let booking = &shown.details.booking;
        let desk = query::desk(view.store, booking.desk)?;
        let space = cached(&mut self.spaces, booking.space, |id| query::space(view.store, id))?;
        let hall = cached(&mut self.halls, booking.hall, |id| query::hall(view.store, id))?;

        Some(BookingWithPlace {
            cancel_deadline: cancel_deadline(view.store, booking),
            running: Running::offered(view, booking),
            is_declinable: may_decline(view.judged(), Actor::Member(booking.user), booking),
            desk,
            space,
            hall,
            shown,
        })
    }

    fn place_wait(
        &mut self,
        view: &ReadView<'_>,
        waiting: WaitlistPosition,
    ) -> Option<WaitWithPlace> {
        let wait = &waiting.wait;
        let space = cached(&mut self.spaces, wait.space, |id| query::space(view.store, id))?;
        let hall = cached(&mut self.halls, wait.wanted.hall, |id| query::hall(view.store, id))?;
        let desk = wait.wanted.desk.and_then(|desk| query::desk(view.store, desk));

        let held = wait
            .held
            .and_then(|held| query::booking(view.store, held.booking))
            .and_then(|booking| self.place(view, view.show(&booking, Actor::Member(wait.user))));
        let fallback = query::fallback(view.judged(), wait);
        let is_blocked = query::is_wait_blocked(view.judged(), wait);
        Some(WaitWithPlace { space, hall, desk, held, fallback, is_blocked, waiting })
    }
}

/// Returns a record from the cache, after reading it if it is not there yet.
fn cached<I: Copy + Ord, T: Clone>(
    cache: &mut BTreeMap<I, T>,
    id: I,
    reader: impl FnOnce(I) -> Option<T>,
) -> Option<T> {
    match cache.entry(id) {
        Entry::Occupied(entry) => Some(entry.get().clone()),
        Entry::Vacant(entry) => Some(entry.insert(reader(id)?).clone()),
    }
}
