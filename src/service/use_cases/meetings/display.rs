//! The screen of a display, and its buttons.

use mesto_booking::model::meetings::device::max_booked_at_display_ms;
use mesto_booking::model::{
    Booking, Desk, DeskKind, Device, DeviceAction, DeviceKind, EARLY_ENTRY_MS, MeetingCommand,
    Rules,
};
use mesto_booking::query::DetailsReader;
use mesto_booking::rules::bookings::undo;
use mesto_booking::values::{
    Added, Amount, BookingId, DAY_MS, DeskId, Name, Since, TimeZoneName, Title, gate,
};
use mesto_booking::{Actor, Command, Instant, Interval, query};

use crate::shared::collation::sort_by_name;
use crate::shared::{Failure, Indexed, ReadView, Schedule, Write, boxed};
use crate::use_cases::bookings::placement::{for_move, place_on, space_at};
use crate::use_cases::spaces::availability::span;
use crate::use_cases::{DeskOccupancy, Obstacle, Occupancy, Running, Service};

/// The most rooms of a lobby's display.
const MAX_ROOMS: usize = 64;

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
    /// The buttons that are left out, because somebody would have to pay for them.
    pub withheld: Vec<DisplayAction>,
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

        let has_amounts = self.has_amounts();
        let read = self.read_local(|view| {
            let whole =
                self.whole_space(view, display.settings.space).ok_or(Failure::NotFound("space"))?;

            let is_shown = |desk: &&Desk| {
                display.settings.desks.contains(&desk.id)
                    || display.covers(desk.id) && desk.kind() == DeskKind::Room
            };
            let mut desks =
                Vec::from_iter(whole.halls.iter().flat_map(|(_, desks)| desks).filter(is_shown));
            sort_by_name(&mut desks, |desk| desk.label.as_str());
            let rooms: Vec<RoomNow> = desks
                .into_iter()
                .take(MAX_ROOMS)
                .map(|desk| room(view, display, desk, has_amounts))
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
    #[boxed]
    pub async fn press(
        &self,
        display: &Device,
        write: &Write,
        action: DisplayAction,
    ) -> Result<u64, Failure> {
        let prepare = || async {
            let action = self.read_local(|view| device_action(view, display, action))?.value?;
            Ok((MeetingCommand::AtDevice { token: display.token, action }.into(), ()))
        };
        Ok(self.propose_by_schedule(Actor::System, write, prepare).await.decided?.index)
    }
}

/// The state, the meetings and the buttons of one room, for the rest of today.
fn room(
    view: &ReadView<'_>,
    display: &Device,
    desk: &Desk,
    has_amounts: bool,
) -> Result<RoomNow, Failure> {
    let space = space_at(view, desk.id)?;
    let schedule = Schedule::of(&space)?;
    let today = schedule.date_of(view.now);
    let midnight =
        today.and_then(|date| schedule.day(date)).map_or(view.now.plus_ms(DAY_MS), Interval::ends);
    let rest_of_day = Interval::new(view.now, midnight).map_err(|_| Failure::NotFound("day"))?;

    // A meeting can go on after midnight.
    let surroundings = Occupancy::of_desk(view, desk, rest_of_day.widened(DAY_MS));
    let occupancy = surroundings.at(desk);
    let bookings: Vec<Booking> = occupancy
        .bookings
        .iter()
        .filter(|taken| taken.interval.overlaps(rest_of_day))
        .filter_map(|taken| query::booking_on_timetable(view.store, desk.id, taken))
        .collect();

    let slot = schedule.slot_at(view.now);
    let is_open = space.details.open && desk.active && slot.is_some();
    let state = match (occupancy.taken_until(), occupancy.obstacle_at(view.now)) {
        (Some(until), _) => RoomState::Taken { until },
        (None, Some(Obstacle::Block | Obstacle::Assignment)) => RoomState::Unavailable,
        (None, _) if !is_open => RoomState::Unavailable,
        (None, _) => RoomState::Free { until: occupancy.free_until().filter(|at| *at < midnight) },
    };

    // A display has buttons only for the desks that it lists, so a lobby's has none.
    let mut actions = Vec::new();
    if display.settings.desks.contains(&desk.id) {
        let buttons =
            Buttons { view, display, schedule: &schedule, rules: &space.details.rules, occupancy };
        let due = bookings.iter().find(|booking| can_check_in(view, booking));
        actions.extend(due.map(|booking| DisplayAction::CheckIn(booking.id)));
        if let Some(running) = bookings.first().filter(|first| first.is_running(view.now)) {
            actions.extend(buttons.of_running(running));
        } else if is_open && !query::is_kept_for_teams(view.store, desk) {
            actions.extend(buttons.to_book(desk.id, slot));
        }
    }

    let (withheld, actions) = actions.into_iter().partition(|action| match action {
        DisplayAction::Book(..) => has_amounts && needs_payer(view, display, *action),
        DisplayAction::Extend(..) => needs_payer(view, display, *action),
        _ => false,
    });

    let shows_titles = display.settings.shows_titles;
    let meeting = |booking: &Booking| DisplayedMeeting {
        id: booking.id,
        interval: booking.interval,
        title: view.details(booking, DetailsReader::Display { shows_titles }).title,
        is_checked_in: booking.checked_in_at.is_some(),
    };
    Ok(RoomNow {
        desk: desk.clone(),
        open: today.and_then(|date| span(&schedule.slots(date))),
        state,
        meetings: bookings.iter().map(meeting).collect(),
        actions,
        withheld,
    })
}

/// Whether a button that the booking rules allow would cost somebody money or included time.
fn needs_payer(view: &ReadView<'_>, display: &Device, action: DisplayAction) -> bool {
    let Ok(action) = device_action(view, display, action) else {
        return true;
    };
    let command: Command = MeetingCommand::AtDevice { token: display.token, action }.into();

    // Earlier formats accept an amount, but the form that is sent allows none.
    if !gate::NEEDS_CONSENT_OF_PAYER.is_enabled(view.format) {
        let preview =
            mesto_booking::preview(view.judged(), view.index, Actor::System, command.clone());
        if preview.quote.is_some_and(|quote| quote.added > Amount::ZERO) {
            return true;
        }
    }
    mesto_booking::read_after(view.judged(), view.index, Actor::System, command, |_| ()).is_none()
}

/// Whether a display offers to check in to a booking. Without a check-in window, it does so from
/// shortly before the start.
fn can_check_in(view: &ReadView<'_>, booking: &Booking) -> bool {
    let opens = booking
        .check_in
        .map_or(booking.interval.starts().minus_ms(EARLY_ENTRY_MS), Interval::starts);
    booking.checked_in_at.is_none()
        && !booking.is_pending()
        && booking.hold.is_none()
        && opens <= view.now
        && query::refusal_to_come_in(view.judged(), booking).is_none()
}

/// Chooses the buttons of one room.
struct Buttons<'a> {
    view: &'a ReadView<'a>,
    display: &'a Device,
    schedule: &'a Schedule<'a>,
    rules: &'a Rules,
    occupancy: DeskOccupancy<'a>,
}

impl Buttons<'_> {
    /// The buttons that extend, end and undo a running meeting, as far as each is possible.
    fn of_running(&self, booking: &Booking) -> impl Iterator<Item = DisplayAction> {
        let extend = self.extension(booking);
        let end = Running::of(self.view, booking)
            .and_then(|running| running.early_end)
            .map(|end| DisplayAction::End(booking.id, end.charged_until));
        let undo = undo::is_open_at_display(self.view.judged(), self.display.id, booking)
            .then_some(DisplayAction::Undo(booking.id));
        [extend, end, undo].into_iter().flatten()
    }

    /// The button that extends a meeting by the next slot, if the rules allow that.
    fn extension(&self, booking: &Booking) -> Option<DisplayAction> {
        let next = self.schedule.slot_at(booking.interval.ends())?;
        if !self.may_add(next, 0) || booking.approval.is_some() {
            return None;
        }

        let action = DisplayAction::Extend(booking.id, next.ends());
        let Ok(DeviceAction::Extend { placement, .. }) =
            device_action(self.view, self.display, action)
        else {
            return None;
        };
        query::may_extend(self.view.judged(), booking, &placement).then_some(action)
    }

    /// One button for each end that a meeting can have if it begins with the `current` slot.
    fn to_book(
        &self,
        desk: DeskId,
        current: Option<Interval>,
    ) -> impl Iterator<Item = DisplayAction> {
        // The first slot is offered even if it is longer than a display may book.
        let fits = |(slot, count): &(Interval, u16)| {
            let length_ms = slot.ends().ms_since(self.view.now);
            (*count == 1 || length_ms <= max_booked_at_display_ms(self.view.format))
                && self.rules.longest_slots.is_none_or(|max| *count <= max)
        };

        std::iter::successors(current, |slot| self.schedule.slot_at(slot.ends()))
            .take_while(|slot| self.may_add(*slot, self.rules.buffer_minutes))
            .zip(1u16..)
            .take_while(fits)
            .filter(|(_, count)| Some(*count) >= self.rules.shortest_slots)
            .map(move |(slot, _)| DisplayAction::Book(desk, slot.ends()))
    }

    /// Whether a slot is free, and can be had without approval.
    fn may_add(&self, slot: Interval, buffer_minutes: u16) -> bool {
        self.rules.approval.is_none()
            && self.occupancy.obstacle(slot, buffer_minutes, None).is_none()
    }
}

/// Turns a button into the action of a command, with its times placed on the desk's schedule.
fn device_action(
    view: &ReadView<'_>,
    display: &Device,
    action: DisplayAction,
) -> Result<DeviceAction, Failure> {
    let own = |id| {
        query::booking(view.store, id)
            .filter(|booking| display.settings.desks.contains(&booking.desk))
            .ok_or(Failure::NotFound("booking"))
    };

    Ok(match action {
        DisplayAction::CheckIn(booking) => DeviceAction::CheckIn { booking },
        DisplayAction::Undo(booking) => DeviceAction::Undo { since: Since, booking },
        DisplayAction::Book(desk, _) if !display.settings.desks.contains(&desk) => {
            return Err(Failure::NotFound("desk"));
        }
        DisplayAction::Book(desk, ends_at) => {
            let placement = place_on(view, desk, |schedule| {
                (schedule.slot_at(view.now).map_or(view.now, Interval::starts), ends_at)
            })?;
            DeviceAction::BookNow { desk, placement }
        }
        DisplayAction::Extend(booking, ends_at) => {
            let old = own(booking)?;
            let placement = place_on(view, old.desk, |_| (old.charged().starts(), ends_at))?;
            DeviceAction::Extend {
                booking,
                placement: for_move(view, &old, old.desk, placement)?,
                placed_from: old.version,
            }
        }
        DisplayAction::End(booking, _) => {
            let old = own(booking)?;
            let end = Running::of(view, &old).and_then(|running| running.early_end);
            DeviceAction::End {
                booking,
                ends_at: end.map_or(old.interval.ends(), |end| end.charged_until),
                at_once: Added(end.is_some_and(|end| end.is_at_once).then_some(())),
            }
        }
    })
}
