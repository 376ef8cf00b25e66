//! Group bookings: several desks for several people, all or none.
//!
//! Addresses are resolved to users when the booking is decided, so that a user who has just
//! registered is found.

pub mod suggestions;

use std::collections::BTreeMap;

use mesto_booking::model::{Group, Seat};
use mesto_booking::query::DetailsReader;
use mesto_booking::values::{DeskId, Email, GroupId, Name, TimeZoneName, UserId};
use mesto_booking::{Command, Instant, Interval, Placement, query};

use super::batch::{PreparedCommand, RequestedPart, may_see};
use super::channel::Channel;
use super::placement::place_on;
use super::proposal::forbidden_first;
use crate::shared::failure::unexpected;
use crate::shared::{
    Caller, Consistency, Failure, GivenAnswers, Indexed, Proposed, ReadView, ShownBooking,
    WorkKind, Write, boxed,
};
use crate::use_cases::accounts::directory;
use crate::use_cases::write::outcome;
use crate::use_cases::{Asking, Service};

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
    /// Reads a group with the seats that have not been cancelled or moved away. Returns `None` if
    /// no seat is left.
    pub(crate) fn of(view: &ReadView<'_>, id: GroupId) -> Option<Self> {
        let (group, mut seats) = query::group(view.store, id)?;
        let interval = query::group_interval(view.store, &group)?;
        seats.retain(|seat| {
            seat.is_active() && seat.space == group.space && seat.interval.overlaps(interval)
        });
        let space = query::space(view.store, group.space)?.details;
        if seats.is_empty() {
            return None;
        }

        let desks = seats.iter().filter_map(|seat| query::desk(view.store, seat.desk));
        Some(Self {
            desks: desks.map(|desk| desk.label.to_string()).collect(),
            has_own_seat: seats.iter().any(|seat| seat.user == group.organiser),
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
    #[boxed]
    pub async fn book_group(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        wanted: &NewGroup,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let write = &self.write_in_turn(caller, write, WorkKind::Large).await?;

        let blank: Vec<RequestedPart> = wanted.seats.iter().map(requested_part).collect();
        let build = |view: &ReadView<'_>, is_newest| {
            prepare_group(view, caller, channel, wanted, is_newest)
        };
        let proposed = self
            .propose_parts(caller, write, channel, build, "seat", &blank)
            .await
            .map_err(|failure| forbidden_first(failure, caller, caller.user))?;

        self.show_group(caller, proposed).await
    }

    /// Cancels the bookings of a group that can still be given up; cancelling twice changes
    /// nothing.
    ///
    /// # Errors
    /// Fails if the caller did not make it or none can be given up.
    #[boxed]
    pub async fn cancel_group(
        &self,
        caller: &Caller,
        write: &Write,
        group: GroupId,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let proposed = self.propose(caller.actor(), write, Command::CancelGroup { group }).await?;
        self.show_group(caller, proposed).await
    }

    /// A group that the caller made, or any for an administrator. It shows where others sit, so an
    /// organiser who has left no longer sees it.
    ///
    /// # Errors
    /// Fails if the group does not exist or the caller may not see it.
    #[boxed]
    pub async fn group(
        &self,
        caller: &Caller,
        consistency: Consistency,
        group: GroupId,
    ) -> Result<Indexed<ShownGroup>, Failure> {
        let find = |view: &ReadView<'_>| {
            let (group, mut bookings) = query::group(view.store, group)?;
            let caller = view.caller.filter(|caller| !caller.is_former_member)?;
            if caller.user != group.organiser && !caller.manages(group.space) {
                return None;
            }

            bookings.retain(|booking| may_see(&caller, group.organiser, booking));
            Some(ShownGroup {
                time_zone: query::space(view.store, group.space)?.details.time_zone,
                bookings: bookings.iter().map(|seat| view.show(seat, caller.actor())).collect(),
                group,
            })
        };
        self.read_own(caller, consistency, find).await?.found_or(Failure::NotFound("group"))
    }

    /// The time for which a group was booked, from this node's state.
    pub fn group_interval(&self, group: &Group) -> Result<Option<Interval>, Failure> {
        Ok(self.read_local(|view| query::group_interval(view.store, group))?.value)
    }

    /// The upcoming groups that the caller has booked and has no seat in, soonest first.
    #[boxed]
    pub async fn groups_for_others(&self, caller: &Caller) -> Result<Vec<OrganisedGroup>, Failure> {
        if caller.is_former_member {
            return Ok(Vec::new());
        }

        let find = |view: &ReadView<'_>| {
            query::groups_of_organiser(view.store, caller.user, view.now)
                .into_iter()
                .filter_map(|id| OrganisedGroup::of(view, id))
                .filter(|group| !group.has_own_seat)
                .collect()
        };
        Ok(self.read_own(caller, Consistency::LOCAL, find).await?.value)
    }

    /// Returns the users of a group's seats as its organiser may know them: by name if they have
    /// agreed to be shown, or else by a part of their address. The organiser may have picked them
    /// by name, and must not learn the whole. The result is empty for any other caller.
    pub fn named_in_group(
        &self,
        caller: &Caller,
        group: &Group,
    ) -> Result<BTreeMap<UserId, String>, Failure> {
        if caller.user != group.organiser || !caller.is_admitted {
            return Ok(BTreeMap::new());
        }

        let named = self.read_local(|view| {
            let (_, bookings) = query::group(view.store, group.id)?;
            let people = bookings.into_iter().filter_map(|booking| {
                let user = query::user(view.store, booking.user)?;
                let (local, domain) = user.email.as_ref()?.as_str().split_once('@')?;
                let masked = || masked_address(local, domain);
                let name = directory::shown_name(view, &user);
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
        let Indexed { value: (group, bookings), index } =
            outcome!(proposed, Group { group, bookings } => (group, bookings))?;

        let reader = DetailsReader::Proposer { actor: caller.actor(), index };
        let mut bookings = self.show_all(&bookings, reader, index).await?;
        let time_zone = bookings.first().ok_or_else(unexpected)?.details.time_zone.clone();
        bookings.retain(|shown| may_see(caller, group.organiser, &shown.details.booking));

        Ok(Indexed { value: ShownGroup { group, time_zone, bookings }, index })
    }
}

/// An address with only the first third of its local part, and at most three characters of that.
fn masked_address(local: &str, domain: &str) -> String {
    let shown = local.chars().count().div_ceil(3).min(3);
    format!("{local:.shown$}…@{domain}")
}

/// A seat, as far as the request alone describes it.
fn requested_part(seat: &NewSeat) -> RequestedPart {
    RequestedPart {
        desk: seat.desk,
        when: None,
        for_user: None,
        is_anothers: seat.email.is_some(),
        moving: None,
    }
}

/// Places each seat by the rules of its desk's zone. The interval is the first desk's; an omitted
/// end defaults to the end of that desk's slot. A desk that even the newest state lacks is left for
/// the state machine to report, together with all other conflicts.
fn prepare_group(
    view: &ReadView<'_>,
    caller: &Caller,
    channel: Channel,
    wanted: &NewGroup,
    is_newest: bool,
) -> Result<PreparedCommand, Failure> {
    // The first desk that exists decides the interval.
    let exists = |seat: &&NewSeat| query::desk(view.store, seat.desk).is_some();
    let first_seat = wanted.seats.iter().find(exists).ok_or(Failure::NotFound("desk"))?;
    let first = place_on(view, first_seat.desk, |schedule| {
        let slot_end = || schedule.slot_end(wanted.starts_at);
        (wanted.starts_at, wanted.ends_at.unwrap_or_else(slot_end))
    })?;
    let interval = first.interval;

    let space = query::space(view.store, first.space).ok_or(Failure::NotFound("space"))?;
    let own_address = query::user(view.store, caller.user).and_then(|user| user.email);

    let mut seats = Vec::new();
    let mut parts = Vec::new();
    for seat in &wanted.seats {
        let placement = match place_on(view, seat.desk, |_| (interval.starts(), interval.ends())) {
            Err(Failure::NotFound(_)) if is_newest => placement_of_missing_desk(first),
            placed => placed?,
        };

        seats.push(Seat { desk: seat.desk, guest: seat.email.clone(), placement });
        parts.push(RequestedPart {
            when: Some((interval, space.details.time_zone.clone())),
            is_anothers: seat.email.is_some() && seat.email != own_address,
            ..requested_part(seat)
        });
    }

    // One set of answers serves the questions of all desks.
    let desks = Vec::from_iter(seats.iter().filter_map(|seat| query::desk(view.store, seat.desk)));
    let asking = Asking::of(channel, caller, None, space.id).optional_for_api(view.format);
    let answers = asking.shared(view, &desks, &wanted.answers)?;

    Ok(PreparedCommand { command: Command::CreateGroup { seats, answers }, wanted: parts })
}

/// The placement of a desk that does not exist. No schedule has revision 0, so if the desk exists
/// by the time of the decision, the command is refused as stale and placed again.
fn placement_of_missing_desk(first: Placement) -> Placement {
    Placement { schedule_revision: 0, ..first }
}
