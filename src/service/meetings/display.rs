//! The screen of a display, and its buttons.

use mesto_booking::{
    Actor, Instant, Interval,
    bookings::{booking::Booking, undo},
    format::Since,
    ids::{BookingId, DeskId},
    instant::DAY_MS,
    meetings::{
        MeetingCommand,
        device::{Device, DeviceAction, DeviceKind, EARLY_ENTRY_MS, max_booked_at_display_ms},
    },
    query::{self, DetailsReader},
    spaces::layout::{Desk, DeskKind},
    text::{Name, TimeZoneName, Title},
};

use crate::{
    Failure, Indexed, ReadView, Service, Write,
    bookings::{
        placement::{for_move, place_on, space_at},
        running::Running,
    },
    collation::sort_by_name,
    spaces::{
        occupancy::{Obstacle, Occupancy},
        schedule::Schedule,
    },
};

/// The most rooms of a lobby's display.
const ROOMS_MAX: usize = 64;

#[derive(Debug, Clone)]
pub struct Screen {
    pub space: Name,
    pub time_zone: TimeZoneName,
    pub now: Instant,
    pub rooms: Vec<RoomNow>,
}

#[derive(Debug, Clone)]
pub struct RoomNow {
    pub desk: Desk,
    pub state: RoomState,
    /// From the first to the last slot of today.
    pub open: Option<Interval>,
    /// The running meeting and the later ones of today.
    pub meetings: Vec<DisplayedMeeting>,
    /// The buttons; a lobby's display has none.
    pub actions: Vec<DisplayAction>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RoomState {
    /// `None` is for the rest of the day.
    Free {
        until: Option<Instant>,
    },
    Taken {
        until: Instant,
    },
    /// It is closed, out of service, blocked or assigned.
    Unavailable,
}

#[derive(Debug, Clone)]
pub struct DisplayedMeeting {
    pub id: BookingId,
    pub interval: Interval,
    /// `None` also where the display hides titles, or the booking is pending.
    pub title: Option<Title>,
    pub is_checked_in: bool,
}

/// A button of a display. An instant is the end that the meeting would have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DisplayAction {
    CheckIn(BookingId),
    Book(DeskId, Instant),
    Extend(BookingId, Instant),
    End(BookingId, Instant),
    Undo(BookingId),
}

impl Service {
    /// The screen of a display that has just been [authenticated](Self::authenticate_device).
    pub fn screen(&self, display: &Device) -> Result<Indexed<Screen>, Failure> {
        if display.settings.kind != DeviceKind::Display {
            return Err(Failure::Unauthenticated);
        }
        let read = self.read_local(|view| {
            let whole =
                self.whole_space(view, display.settings.space).ok_or(Failure::NotFound("space"))?;
            let is_shown = |it: &&Desk| {
                display.settings.desks.contains(&it.id)
                    || display.covers(it.id) && it.kind() == DeskKind::Room
            };
            let mut desks =
                Vec::from_iter(whole.halls.iter().flat_map(|(_, desks)| desks).filter(is_shown));
            sort_by_name(&mut desks, |it| it.label.as_str());
            let rooms = desks
                .into_iter()
                .take(ROOMS_MAX)
                .map(|it| room(view, display, it))
                .collect::<Result<_, _>>()?;
            let details = &whole.space.details;
            Ok(Screen {
                space: details.name.clone(),
                time_zone: details.time_zone.clone(),
                now: view.now,
                rooms,
            })
        });
        read?.transpose()
    }

    /// Presses a button of a display.
    #[crate::boxed]
    pub async fn press(
        &self,
        display: &Device,
        write: &Write,
        action: DisplayAction,
    ) -> Result<u64, Failure> {
        let prepare = || async {
            let action = self.read_local(|view| command(view, display, action))?.value?;
            Ok((MeetingCommand::AtDevice { token: display.token, action }.into(), ()))
        };
        Ok(self.propose_by_schedule(Actor::System, write, prepare).await.decided?.index)
    }
}

fn room(view: &ReadView<'_>, display: &Device, desk: &Desk) -> Result<RoomNow, Failure> {
    let space = space_at(view, desk.id)?;
    let schedule = Schedule::of(&space)?;
    let rules = space.details.rules;
    let midnight = schedule
        .date_of(view.now)
        .and_then(|it| schedule.day(it))
        .map_or(view.now.plus_ms(DAY_MS), Interval::ends);
    let rest = Interval::new(view.now, midnight).map_err(|_| Failure::NotFound("day"))?;
    // A meeting can go on after midnight.
    let occupancy = Occupancy::of_desk(view, desk, rest.widened(DAY_MS));
    let occupancy = occupancy.at(desk);
    let taken = occupancy.bookings.iter().filter(|it| it.interval.overlaps(rest));
    let bookings =
        Vec::from_iter(taken.filter_map(|it| query::booking_on_timetable(view.store, desk.id, it)));
    let slot = schedule.slot_at(view.now);
    let is_open = space.details.open && desk.active && slot.is_some();
    let state = match (occupancy.taken_until(), occupancy.obstacle_at(view.now)) {
        (Some(until), _) => RoomState::Taken { until },
        (None, Some(Obstacle::Block | Obstacle::Assignment)) => RoomState::Unavailable,
        (None, _) if !is_open => RoomState::Unavailable,
        (None, _) => RoomState::Free { until: occupancy.free_until().filter(|at| *at < midnight) },
    };
    let may_add = |slot: &Interval, buffer_minutes| {
        rules.approval.is_none() && occupancy.obstacle(*slot, buffer_minutes, None).is_none()
    };

    let mut actions = Vec::new();
    let is_due = |it: &&Booking| {
        let opens =
            it.check_in.map_or(it.interval.starts().minus_ms(EARLY_ENTRY_MS), Interval::starts);
        it.checked_in_at.is_none() && !it.is_pending() && it.hold.is_none() && opens <= view.now
    };
    actions.extend(bookings.iter().find(is_due).map(|it| DisplayAction::CheckIn(it.id)));
    if let Some(booking) = bookings.first().filter(|it| it.is_running(view.now)) {
        let later = schedule
            .slot_at(booking.interval.ends())
            .filter(|it| may_add(it, 0))
            .filter(|_| booking.approval.is_none());
        let is_allowed = |it: &DisplayAction| match command(view, display, *it) {
            Ok(DeviceAction::Extend { placement, .. }) => {
                query::check_extension(view.judged(), booking, &placement).is_ok()
            }
            _ => false,
        };
        actions.extend(
            later.map(|it| DisplayAction::Extend(booking.id, it.ends())).filter(is_allowed),
        );
        actions.extend(
            Running::of(view, booking)
                .and_then(|it| it.early_end)
                .map(|at| DisplayAction::End(booking.id, at)),
        );
        if undo::is_open_at_display(view.judged(), display.id, booking) {
            actions.push(DisplayAction::Undo(booking.id));
        }
    } else if is_open && !query::is_kept_for_teams(view.store, desk) {
        let slots = std::iter::successors(slot, |it| schedule.slot_at(it.ends()));
        let slots = slots.take_while(|it| may_add(it, rules.buffer_minutes)).zip(1u16..);
        let fits = |(it, count): &(Interval, u16)| {
            (*count == 1 || it.ends().ms_since(view.now) <= max_booked_at_display_ms(view.format))
                && rules.longest_slots.is_none_or(|max| *count <= max)
        };
        let ends = slots.take_while(fits).filter(|(_, count)| Some(*count) >= rules.shortest_slots);
        actions.extend(ends.map(|(it, _)| DisplayAction::Book(desk.id, it.ends())));
    }
    actions.retain(|_| display.settings.desks.contains(&desk.id));
    let shows_titles = display.settings.shows_titles;
    let meeting = |it: &Booking| DisplayedMeeting {
        id: it.id,
        interval: it.interval,
        title: view.details(it, DetailsReader::Display { shows_titles }).title,
        is_checked_in: it.checked_in_at.is_some(),
    };
    Ok(RoomNow {
        desk: desk.clone(),
        open: schedule
            .date_of(view.now)
            .and_then(|it| crate::spaces::availability::span(&schedule.slots(it))),
        state,
        meetings: bookings.iter().map(meeting).collect(),
        actions,
    })
}

fn command(
    view: &ReadView<'_>,
    display: &Device,
    action: DisplayAction,
) -> Result<DeviceAction, Failure> {
    let own = |id| {
        query::booking(view.store, id)
            .filter(|it| display.settings.desks.contains(&it.desk))
            .ok_or(Failure::NotFound("booking"))
    };
    Ok(match action {
        DisplayAction::CheckIn(booking) => DeviceAction::CheckIn { booking },
        DisplayAction::Undo(booking) => DeviceAction::Undo { since: Since, booking },
        DisplayAction::Book(desk, _) if !display.settings.desks.contains(&desk) => {
            return Err(Failure::NotFound("desk"));
        }
        DisplayAction::Book(desk, ends_at) => {
            let placement = place_on(view, desk, |it| {
                (it.slot_at(view.now).map_or(view.now, Interval::starts), ends_at)
            })?;
            DeviceAction::BookNow { desk, placement }
        }
        DisplayAction::Extend(booking, ends_at) => {
            let old = own(booking)?;
            let placement = place_on(view, old.desk, |_| (old.interval.starts(), ends_at))?;
            DeviceAction::Extend {
                booking,
                placement: for_move(view, &old, old.desk, placement)?,
                placed_from: old.version,
            }
        }
        DisplayAction::End(booking, _) => {
            let old = own(booking)?;
            let ends_at =
                Running::of(view, &old).and_then(|it| it.early_end).unwrap_or(old.interval.ends());
            DeviceAction::End { booking, ends_at }
        }
    })
}
