//! The waitlist: joining, leaving, confirming and reading.
//!
//! As with bookings, an entry's local-time data is computed here and sent with the revision of the
//! schedule that was used. When the schedule changes, the leader places the entries again.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Desk, DeskKind, NewInfo, Space, Wait, WaitDetails, WantedDesks, ZonePlacements,
};
use mesto_booking::query::WaitlistPosition;
use mesto_booking::values::{Added, Amenity, DeskId, HallId, SpaceId, UserId, WaitId, ZoneId};
use mesto_booking::{Command, Instant, Interval, Placement, query};

use super::channel::Channel;
use super::placement::{interval, place_in};
use super::proposal::forbidden_first;
use crate::shared::text::stored_amenity;
use crate::shared::{
    Caller, Consistency, Failure, GivenAnswers, Indexed, Proposed, ReadView, Schedule,
    ShownBooking, Viewer, Write, boxed,
};
use crate::use_cases::write::outcome;
use crate::use_cases::{Asking, Service};

/// A request to join a waitlist.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewWait {
    /// The user to act for, if not the caller.
    pub user: Option<UserId>,
    /// The acceptable desks.
    pub wanted: WaitTarget,
    /// Only desks with all of these amenities.
    pub features: BTreeSet<Amenity>,
    /// The kind of desk in a zone or hall. Defaults to the first kind that exists there: desks,
    /// then rooms, then parking. With attendees it defaults to rooms.
    pub kind: Option<DeskKind>,
    pub starts_at: Instant,
    /// Until when; one slot if left out.
    pub ends_at: Option<Instant>,
    /// Whether the desk is only to be held until it is confirmed.
    pub hold: bool,
    /// Whether the user's other booking at that time is to move to the desk.
    pub moves_booking: bool,
    /// The answers of the booking, as far as its desk asks the questions.
    pub answers: GivenAnswers,
    /// The title, description and attendees of the booking. Its own `answers` are ignored, and a
    /// guest is refused.
    pub info: NewInfo,
}

/// The acceptable desks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WaitTarget {
    Desk(DeskId),
    /// Any of a zone.
    Zone(ZoneId),
    /// Any of a hall.
    Hall(HallId),
}

impl Service {
    /// Joins the waitlist for a desk that is not free. The space is optional; if given, it must
    /// contain the target.
    ///
    /// # Errors
    /// Fails if a desk is free, or the rules refuse the interval or the user.
    #[boxed]
    pub async fn join_waitlist(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        space: Option<&str>,
        wanted: &NewWait,
    ) -> Result<Indexed<WaitlistPosition>, Failure> {
        let user = wanted.user.unwrap_or(caller.user);
        let prepare = || async {
            let command = self
                .prepare_wait(caller, channel, space, wanted)
                .await
                .map_err(|failure| forbidden_first(failure, caller, user))?;
            Ok((command, ()))
        };

        let mut decided = self.propose_booking(caller, write, channel, prepare).await.decided;
        if let Err(Failure::Costs(costs)) = &mut decided {
            costs.is_upper_limit = true;
        }
        self.show_waiting(caller, decided?).await
    }

    /// Finds the space of a request, and builds its command.
    async fn prepare_wait(
        &self,
        caller: &Caller,
        channel: Channel,
        space: Option<&str>,
        wanted: &NewWait,
    ) -> Result<Command, Failure> {
        let space_of_zone = match (space, wanted.wanted) {
            (None, WaitTarget::Zone(zone)) => Some(self.space_with_zone(zone).await?),
            _ => None,
        };

        let prepare = |view: &ReadView<'_>| {
            let space = match (space, space_of_zone) {
                (Some(name), _) => query::space_by_id_or_slug(view.store, name),
                (None, Some(id)) => query::space(view.store, id),
                (None, None) => space_of(view, wanted.wanted)?,
            };
            let space = space.ok_or(Failure::NotFound("space"))?;

            let asking = Asking::of(channel, caller, wanted.user, space.id);
            join_command(view, &space, wanted, asking.optional_for_api(view.format))
        };
        self.read(Viewer::System, Consistency::Linearizable, prepare).await?.value
    }

    /// Finds the space that contains a zone. A zone is stored only in its hall's record, so this
    /// scans the halls, one space at a time.
    pub(super) async fn space_with_zone(&self, zone: ZoneId) -> Result<SpaceId, Failure> {
        self.ensure_consistency(Consistency::Linearizable).await?;

        let mut after = None;
        loop {
            let indexed = self.read_local(|view| {
                let space = query::spaces(view.store, after, 1).items.pop()?.id;
                let halls = query::halls(view.store, space);
                let mut zones = halls.iter().flat_map(|hall| &hall.zones);
                Some((space, zones.any(|known| known.id == zone)))
            })?;

            match indexed.value {
                None => return Err(Failure::NotFound("zone")),
                Some((space, true)) => return Ok(space),
                Some((space, false)) => after = Some(space),
            }
            tokio::task::yield_now().await;
        }
    }

    /// Loads a waitlist entry that was just created, with its current position.
    pub(super) async fn show_waiting(
        &self,
        caller: &Caller,
        proposed: Proposed,
    ) -> Result<Indexed<WaitlistPosition>, Failure> {
        let Indexed { value: wait, index } = outcome!(proposed, Waiting)?;

        // The position is not in the reply, so this node must have applied the command.
        self.replica
            .wait_applied(index, self.read_deadline())
            .await
            .map_err(|error| Failure::from(error).after())?;

        let value = self
            .read_local(|view| query::waiting(view.store, wait, caller.actor()))
            .map_err(Failure::after)?
            .value
            .ok_or(Failure::Internal("a waitlist entry's space is missing").after())?;
        Ok(Indexed { value, index })
    }

    /// Leaves the waitlist, and frees any held desk.
    ///
    /// # Errors
    /// Fails if the entry does not exist or the caller may not see it.
    #[boxed]
    pub async fn leave_waitlist(
        &self,
        caller: &Caller,
        write: &Write,
        wait: WaitId,
    ) -> Result<u64, Failure> {
        let command = Command::LeaveWaitlist { wait };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// Confirms a hold.
    ///
    /// # Errors
    /// Fails if the entry does not exist, the caller may not see it, or it has no hold.
    #[boxed]
    pub async fn confirm_hold(
        &self,
        caller: &Caller,
        write: &Write,
        wait: WaitId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::ConfirmHold { wait };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Returns the caller's waitlist entries, oldest first.
    #[boxed]
    pub async fn waitlist(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<WaitlistPosition>>, Failure> {
        self.read_own(caller, consistency, |view| query::waits_of_user(view.store, caller.user))
            .await
    }

    /// Returns a waitlist entry if the caller may end it: the caller's own, or any in a space whose
    /// bookings the caller manages.
    ///
    /// # Errors
    /// Fails if the entry does not exist or the caller may not see it.
    #[boxed]
    pub async fn waiting(
        &self,
        caller: &Caller,
        consistency: Consistency,
        wait: WaitId,
    ) -> Result<Indexed<WaitlistPosition>, Failure> {
        let find = |view: &ReadView<'_>| {
            let waiting = query::wait(view.store, wait, caller.actor())?;
            let Wait { user, space, .. } = waiting.wait;
            let may_see = |caller: Caller| caller.user == user || caller.manages(space);
            view.caller.is_some_and(may_see).then_some(waiting)
        };
        self.read_own(caller, consistency, find)
            .await?
            .found_or(Failure::NotFound("waitlist entry"))
    }
}

/// The space of the wanted desk or hall. A zone's is found by [`Service::space_with_zone`].
fn space_of(view: &ReadView<'_>, target: WaitTarget) -> Result<Option<Space>, Failure> {
    let (space, what) = match target {
        WaitTarget::Desk(id) => (query::desk(view.store, id).map(|desk| desk.space), "desk"),
        WaitTarget::Hall(id) => (query::hall(view.store, id).map(|hall| hall.space), "hall"),
        WaitTarget::Zone(_) => (None, "zone"),
    };
    let space = space.ok_or(Failure::NotFound(what))?;
    Ok(query::space(view.store, space))
}

/// Builds the command that joins the waitlist in this space.
fn join_command(
    view: &ReadView<'_>,
    space: &Space,
    new: &NewWait,
    asking: Asking,
) -> Result<Command, Failure> {
    let (hall, zone, desk) = find_target(view, space.id, new.wanted)?;
    let stored_hall = query::hall(view.store, hall).ok_or(Failure::NotFound("hall"))?;
    let desks = match desk {
        Some(desk) => Vec::from_iter(query::desk(view.store, desk)),
        None => query::desks_of_hall(view.store, &stored_hall),
    };
    let is_in_zone = |desk: &&Desk| zone.is_none() || desk.zone == zone;
    let candidates = || desks.iter().filter(is_in_zone);

    let details = details_of(&new.info)?;
    let first_kind = candidates().map(Desk::kind).min().unwrap_or_default();
    let needs_room =
        !details.attendees.is_empty() && candidates().any(|desk| desk.kind() == DeskKind::Room);
    let kind = new.kind.unwrap_or(if needs_room { DeskKind::Room } else { first_kind });
    if desk.is_some() && kind != first_kind {
        let why = format!("that desk is of the kind {}", first_kind.name());
        return Err(Failure::field("/kind", "out_of_range", why));
    }

    // Without an end, the entry is for one slot of the first matching desk.
    let zone_rules = candidates()
        .find(|desk| desk.kind() == kind)
        .and_then(|desk| query::zone_rules(view.store, desk))
        .filter(|rules| desk.is_some() || rules.own_slot_minutes().is_some());
    let zone_space = space.clone().for_zone(zone_rules.as_ref());
    let schedule = Schedule::of(&zone_space)?;
    let ends_at = new.ends_at.unwrap_or_else(|| schedule.slot_end(new.starts_at));
    let interval = interval(new.starts_at, ends_at, "/ends_at")?;

    // `apply` compares bytes, so an amenity takes the spelling that the desks have.
    let spelling = |wanted: &Amenity| {
        let stored = stored_amenity(candidates().flat_map(|desk| &desk.features), wanted);
        stored.unwrap_or(wanted).clone()
    };
    let wanted = WantedDesks {
        hall,
        zone,
        desk,
        features: new.features.iter().map(spelling).collect(),
        kind: kind.stored(),
    };

    let acceptable = desks.iter().filter(|desk| wanted.takes(desk));
    let answers = asking.shared(view, acceptable, &new.answers)?;

    // An entry without details keeps the bytes of the older formats.
    let has_details = details != WaitDetails::default();
    Ok(Command::JoinWaitlist {
        for_user: new.user,
        answers,
        details: Added(has_details.then(|| Box::new(details))),
        wanted,
        placements: place(view, space, hall, interval)?,
        hold: new.hold,
        moves_booking: Added(new.moves_booking.then_some(())),
    })
}

fn details_of(info: &NewInfo) -> Result<WaitDetails, Failure> {
    // No `..`, so that a new field cannot be dropped silently.
    let NewInfo { title, guest, answers: _, attendees, description, customer: _ } = info.clone();
    if guest.is_some() {
        return Err(Failure::field("/guest", "mismatch", "a guest cannot be put on a waitlist"));
    }

    Ok(WaitDetails {
        title,
        description: description.into_inner(),
        attendees: attendees.into_inner().unwrap_or_default(),
    })
}

/// Returns the hall of the target, and its zone or desk if it is one. The target must be in the
/// space.
fn find_target(
    view: &ReadView<'_>,
    space: SpaceId,
    target: WaitTarget,
) -> Result<(HallId, Option<ZoneId>, Option<DeskId>), Failure> {
    match target {
        WaitTarget::Desk(id) => {
            let desk = query::desk(view.store, id)
                .filter(|desk| desk.space == space)
                .ok_or(Failure::NotFound("desk"))?;
            Ok((desk.hall, None, Some(id)))
        }
        WaitTarget::Zone(id) => {
            let halls = query::halls(view.store, space);
            let hall = halls.iter().find(|hall| hall.zones.iter().any(|zone| zone.id == id));
            Ok((hall.ok_or(Failure::NotFound("zone"))?.id, Some(id), None))
        }
        WaitTarget::Hall(id) => {
            let hall = query::hall(view.store, id).filter(|hall| hall.space == space);
            Ok((hall.ok_or(Failure::NotFound("hall"))?.id, None, None))
        }
    }
}

/// Places an interval for desks under the space's own rules, and for those of each zone of the hall
/// with rules of its own.
pub(crate) fn place(
    view: &ReadView<'_>,
    space: &Space,
    hall: HallId,
    interval: Interval,
) -> Result<ZonePlacements, Failure> {
    let hall = query::hall(view.store, hall).ok_or(Failure::NotFound("hall"))?;
    let mut zone_rules = query::zone_rules_of_space(view.store, space.id);
    zone_rules.retain(|zone, _| hall.zones.iter().any(|known| known.id == *zone));

    let place_by = |space: &Space| -> Result<Placement, Failure> {
        place_in(view.format, &Schedule::of(space)?, interval)
    };
    let zones = zone_rules
        .iter()
        .map(|(zone, rules)| Ok((*zone, place_by(&space.clone().for_zone(Some(rules)))?)));
    Ok(ZonePlacements { space: place_by(space)?, zones: zones.collect::<Result<_, Failure>>()? })
}
