//! Group bookings: several desks for several people, all or none.
//!
//! Addresses are resolved to users when the booking is decided, so that a user who has just registered is found.

use std::collections::BTreeMap;

use mesto_booking::{
    Command, Instant, Interval, Placement,
    bookings::group_and_series::{Group, Seat},
    ids::{DeskId, GroupId, UserId},
    query::{self, DetailsReader},
    text::{Email, Name, TimeZoneName},
};

use super::{
    booking::forbidden_first,
    channel::Channel,
    group_and_series::{PreparedCommand, RequestedPart, may_see},
    placement::place_on,
    shown::ShownBooking,
};
use crate::{
    Caller, Consistency, Failure, Indexed, Proposed, ReadView, Service, Write,
    failure::unexpected,
    fairness::WorkKind,
    meetings::questions::{Asking, GivenAnswers},
    write::outcome,
};

/// A group to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewGroup {
    pub starts_at: Instant,
    /// Until when; one slot if left out.
    pub ends_at: Option<Instant>,
    /// The seats; at least one.
    pub seats: Vec<NewSeat>,
    /// The answers of every seat, as far as its desk asks the questions.
    pub answers: GivenAnswers,
}

/// A seat of a group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewSeat {
    pub desk: DeskId,
    /// The email address of the seat's user, if that is not the caller.
    pub email: Option<Email>,
}

/// A group as it is shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownGroup {
    pub group: Group,
    pub time_zone: TimeZoneName,
    /// Its bookings, in the order of its seats.
    pub bookings: Vec<ShownBooking>,
}

/// A group in its organiser's list or email.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrganisedGroup {
    pub group: Group,
    pub interval: Interval,
    pub space: Name,
    pub time_zone: TimeZoneName,
    /// The desks of the seats that are still with it.
    pub desks: Vec<String>,
    has_own_seat: bool,
}

impl OrganisedGroup {
    /// `None` if no seat is left.
    pub(crate) fn of(view: &ReadView<'_>, id: GroupId) -> Option<Self> {
        let (group, mut seats) = query::group(view.store, id)?;
        let interval = query::group_interval(view.store, &group)?;
        seats.retain(|it| {
            it.is_active() && it.space == group.space && it.interval.overlaps(interval)
        });
        let space = query::space(view.store, group.space)?.details;
        let desks = seats.iter().filter_map(|it| query::desk(view.store, it.desk));
        (!seats.is_empty()).then(|| Self {
            desks: desks.map(|it| it.label.to_string()).collect(),
            has_own_seat: seats.iter().any(|it| it.user == group.organiser),
            space: space.name,
            time_zone: space.time_zone,
            group,
            interval,
        })
    }
}

impl Service {
    /// Books all seats, or none.
    ///
    /// # Errors
    /// Returns the conflicts of all seats, or the reason why the command could not be decided.
    #[crate::boxed]
    pub async fn book_group(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: &NewGroup,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let blank: Vec<RequestedPart> = wanted.seats.iter().map(seat_wanted).collect();
        let build =
            |view: &ReadView<'_>, newest| prepare_group(view, caller, channel, wanted, newest);
        let proposed = self.propose_parts(caller, write, channel, build, "seat", &blank).await;
        let proposed = proposed.map_err(|failure| forbidden_first(failure, caller, caller.user))?;
        self.show_group(caller, proposed).await
    }

    /// Cancels the bookings of a group that can still be given up; cancelling twice changes nothing.
    ///
    /// # Errors
    /// Fails if the caller did not make it or none can be given up.
    #[crate::boxed]
    pub async fn cancel_group(
        &self,
        caller: &Caller,
        write: &Write,
        group: GroupId,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let actor = caller.actor();
        let command = Command::CancelGroup { group };
        let proposed = self.propose(actor, write, command).await?;
        self.show_group(caller, proposed).await
    }

    /// A group that the caller made, or any for an administrator.
    ///
    /// # Errors
    /// Fails if the group does not exist or the caller may not see it.
    #[crate::boxed]
    pub async fn group(
        &self,
        caller: &Caller,
        consistency: Consistency,
        group: GroupId,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let indexed = self.read_own(caller, consistency, |view| {
            let (group, mut bookings) = query::group(view.store, group)?;
            let sees =
                |caller: &Caller| caller.user == group.organiser || caller.manages(group.space);
            let caller = view.caller.filter(sees)?;
            bookings.retain(|booking| may_see(&caller, group.organiser, booking));
            Some(ShownGroup {
                time_zone: query::space(view.store, group.space)?.details.time_zone,
                bookings: Vec::from_iter(bookings.iter().map(|it| view.show(it, caller.actor()))),
                group,
            })
        });
        indexed.await?.found_or(Failure::NotFound("group"))
    }

    /// The time for which a group was booked, from this node's state.
    pub fn group_interval(&self, group: &Group) -> Result<Option<Interval>, Failure> {
        Ok(self.read_local(|view| query::group_interval(view.store, group))?.value)
    }

    /// The upcoming groups that the caller has booked and has no seat in, soonest first.
    #[crate::boxed]
    pub async fn groups_for_others(&self, caller: &Caller) -> Result<Vec<OrganisedGroup>, Failure> {
        let found = self.read_own(caller, Consistency::LOCAL, |view| {
            let ids = query::groups_of_organiser(view.store, caller.user, view.now);
            let groups = ids.into_iter().filter_map(|id| OrganisedGroup::of(view, id));
            groups.filter(|it| !it.has_own_seat).collect()
        });
        Ok(found.await?.value)
    }

    /// Returns the users of a group's seats as its organiser may know them: by name if they have agreed to be shown, or else by a
    /// part of their address. The organiser may have picked them by name, and must not learn the whole. The result is empty for any
    /// other caller.
    pub fn named_in_group(
        &self,
        caller: &Caller,
        group: &Group,
    ) -> Result<BTreeMap<UserId, String>, Failure> {
        if caller.user != group.organiser {
            return Ok(BTreeMap::new());
        }
        let named = self.read_local(|view| {
            let (_, bookings) = query::group(view.store, group.id)?;
            let people = bookings.into_iter().filter_map(|booking| {
                let user = query::user(view.store, booking.user)?;
                let (local, domain) = user.email.as_ref()?.as_str().split_once('@')?;
                let masked = || {
                    format!(
                        "{local:.shown$}…@{domain}",
                        shown = local.chars().count().div_ceil(3).min(3)
                    )
                };
                let name = crate::accounts::directory::shown_name(view, &user);
                Some((user.id, name.map_or_else(masked, ToString::to_string)))
            });
            Some(people.collect())
        });
        Ok(named?.value.unwrap_or_default())
    }

    async fn show_group(
        &self,
        caller: &Caller,
        proposed: Proposed,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let Indexed { value, index } =
            outcome!(proposed, Group { group, bookings } => (group, bookings))?;
        let (group, bookings) = value;
        let actor = caller.actor();
        let mut bookings =
            self.show_all(&bookings, DetailsReader::Proposer { actor, index }, index).await?;
        let first = bookings.first().ok_or_else(unexpected)?;
        let time_zone = first.details.time_zone.clone();
        bookings.retain(|shown| may_see(caller, group.organiser, &shown.details.booking));
        let value = ShownGroup { group, time_zone, bookings };
        Ok(Indexed { value, index })
    }
}

fn seat_wanted(seat: &NewSeat) -> RequestedPart {
    RequestedPart {
        desk: seat.desk,
        when: None,
        for_user: None,
        is_anothers: seat.email.is_some(),
        moving: None,
    }
}

/// Places each seat by the rules of its desk's zone. The interval is the first desk's; an omitted end defaults to the end of
/// that desk's slot. A desk that even the newest state lacks is left for the state machine to report, together with all other
/// conflicts.
fn prepare_group(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    wanted: &NewGroup,
    newest: bool,
) -> Result<PreparedCommand, Failure> {
    let is_known = |seat: &&NewSeat| query::desk(view.store, seat.desk).is_some();
    let known = wanted.seats.iter().find(is_known);
    let known = known.ok_or(Failure::NotFound("desk"))?;
    let starts_at = wanted.starts_at;
    let first = place_on(view, known.desk, |schedule| {
        let slot_end = || schedule.slot_end(starts_at);
        (starts_at, wanted.ends_at.unwrap_or_else(slot_end))
    })?;
    let interval = first.interval;
    let place = |seat: &NewSeat| {
        let placed = place_on(view, seat.desk, |_| (interval.starts(), interval.ends()));
        match placed {
            Err(Failure::NotFound(_)) if newest => Ok(nowhere(first)),
            placed => placed,
        }
    };
    let space = query::space(view.store, first.space).ok_or(Failure::NotFound("space"))?;
    let own_address = query::user(view.store, caller.user).and_then(|user| user.email);
    let mut seats = Vec::new();
    let mut parts = Vec::new();
    for seat in &wanted.seats {
        seats.push(Seat { desk: seat.desk, guest: seat.email.clone(), placement: place(seat)? });
        parts.push(RequestedPart {
            when: Some((interval, space.details.time_zone.clone())),
            is_anothers: seat.email.is_some() && seat.email != own_address,
            moving: None,
            ..seat_wanted(seat)
        });
    }
    let desks = Vec::from_iter(seats.iter().filter_map(|it| query::desk(view.store, it.desk)));
    let asking = Asking::of(channel, caller, None, space.id).only_on_pages(view.format);
    let answers = asking.shared(view, &desks, &wanted.answers)?;
    let command = Command::CreateGroup { seats, answers };
    let wanted = parts;
    Ok(PreparedCommand { command, wanted })
}

/// The placement of a desk that is not there. Should it be there by the time of the decision, no schedule has this revision,
/// so that it is placed again.
fn nowhere(first: Placement) -> Placement {
    Placement { schedule_revision: 0, ..first }
}
