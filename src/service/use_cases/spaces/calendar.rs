//! The calendar of a space: some days' bookings as labelled blocks, as the viewer may see them.
//!
//! Staff see names and titles. A member sees the titles of their own meetings and of those they are
//! invited to, and the names of members who have agreed to be shown. Everybody else sees times
//! only.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Booking, Desk, DeskKind, MAX_OPEN_GUESTS, Space};
use mesto_booking::query::Taken;
use mesto_booking::values::{BookingId, DeskId, HallId, Label, LocalDate, Reason, Title, ZoneId};
use mesto_booking::{Instant, Interval, query};

use super::layout::WholeSpace;
use super::occupancy::{Occupancy, taken_at};
use crate::shared::collation::{sorted_by_floor, sorted_by_name};
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, Schedule, Slot, boxed};
use crate::use_cases::Service;
use crate::use_cases::accounts::directory::shown_name;

/// The most desks of one calendar. A larger hall is filtered by zone or amenity.
pub const MAX_DESKS: usize = 80;
/// How many days are searched for one with an open slot, for a day's calendar without a date.
const DAYS_LOOKED_AHEAD: usize = 14;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CalendarPeriod {
    Day,
    /// From Monday to Sunday.
    Week,
    /// The whole weeks that hold a month.
    Month,
}

/// Whose bookings a calendar shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CalendarSubject {
    Desks(CalendarFilter),
    /// The viewer's own in every space, their guests' in this one, and the meetings that they are
    /// invited to.
    Viewer,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CalendarFilter {
    /// By default rooms, if the space has any.
    pub kind: Option<DeskKind>,
    pub hall: Option<HallId>,
    pub zone: Option<ZoneId>,
    pub features: Vec<String>,
    /// One desk, whatever the other fields say.
    pub desk: Option<DeskId>,
}

#[derive(Debug, Clone)]
pub struct Calendar {
    pub space: Space,
    pub now: Instant,
    pub today: LocalDate,
    /// The date that was asked for.
    pub date: LocalDate,
    pub dates: Vec<LocalDate>,
    /// The kinds that the space has.
    pub kinds: Vec<DeskKind>,
    pub kind: DeskKind,
    pub desks: Vec<Desk>,
    /// The desks that the filter would show if it named none.
    pub choices: Vec<(DeskId, Label)>,
    /// The number of desks that fit the filter beyond [`MAX_DESKS`].
    pub more: usize,
    /// For each zone of the desks, the slots of each date. The viewer's calendar has the space's.
    pub slots: BTreeMap<Option<ZoneId>, Vec<Vec<Slot>>>,
    /// In order of start.
    pub entries: Vec<CalendarItem>,
}

#[derive(Debug, Clone)]
pub struct CalendarItem {
    pub desk: DeskId,
    pub label: Label,
    pub interval: Interval,
    pub what: What,
}

#[derive(Debug, Clone)]
pub enum What {
    Booking(CalendarBooking),
    /// The reason is for signed-in viewers.
    Block(Option<Reason>),
}

#[derive(Debug, Clone, Default)]
pub struct CalendarBooking {
    /// Its id and version, if the viewer can open it: as its user, as staff or as an attendee.
    pub open: Option<(BookingId, u32)>,
    pub title: Option<Title>,
    pub name: Option<String>,
    /// Whether it is the viewer's own, or they are invited.
    pub is_mine: bool,
    pub is_pending: bool,
    /// Whether it is the approved time of a booking whose change waits.
    pub is_reserved: bool,
    /// Whether the viewer can give it another end, and whether also another start.
    pub is_resizable: bool,
    pub is_movable: bool,
}

impl Service {
    /// The calendar of a space, named by id or slug, for the period around a date. The date is by
    /// default today, or the next day on which anything is open.
    #[boxed]
    pub async fn calendar(
        &self,
        caller: Option<&Caller>,
        consistency: Consistency,
        space: &str,
        (period, date): (CalendarPeriod, Option<LocalDate>),
        subject: &CalendarSubject,
    ) -> Result<Indexed<Calendar>, Failure> {
        self.read(caller, consistency, |view| {
            let whole = query::space_id(view.store, space)
                .and_then(|id| self.whole_space(view, id))
                .ok_or(Failure::NotFound("space"))?;
            calendar(view, &whole, period, date, subject)
        })
        .await?
        .transpose()
    }
}

fn calendar(
    view: &ReadView<'_>,
    whole: &WholeSpace,
    period: CalendarPeriod,
    date: Option<LocalDate>,
    subject: &CalendarSubject,
) -> Result<Calendar, Failure> {
    let DeskSelection { kinds, kind, desks, choices, more } = select_desks(whole, subject)?;

    // Each zone of the desks may have its own hours. A calendar without desks has the space's.
    let zones: BTreeSet<Option<ZoneId>> =
        desks.iter().map(|desk| desk.zone).chain(desks.is_empty().then_some(None)).collect();
    let space_in_zone = |zone: Option<ZoneId>| {
        whole.space.clone().for_zone(zone.and_then(|zone| whole.zone_rules.get(&zone)))
    };
    let spaces: BTreeMap<_, _> =
        zones.into_iter().map(|zone| (zone, space_in_zone(zone))).collect();
    let zone_schedules = spaces
        .iter()
        .map(|(zone, space)| Ok((*zone, Schedule::of(space)?)))
        .collect::<Result<Vec<_>, Failure>>()?;

    // Choose the dates. Without one, a day's calendar skips ahead to a day with an open slot left.
    let schedule = Schedule::of(&whole.space)?;
    let beyond_calendar = || Failure::NotFound("day");
    let today = schedule.date_of(view.now).ok_or_else(beyond_calendar)?;
    let is_open = |date: &LocalDate| {
        zone_schedules
            .iter()
            .flat_map(|(_, schedule)| schedule.slots(*date))
            .any(|slot| slot.interval.ends() > view.now)
    };
    let date = match date {
        Some(date) => date,
        None if period == CalendarPeriod::Day => {
            schedule.days_from(today).take(DAYS_LOOKED_AHEAD).find(is_open).unwrap_or(today)
        }
        None => today,
    };
    let dates = period.dates(date).ok_or_else(beyond_calendar)?;
    let span = schedule.days(dates[0], dates[dates.len() - 1]).ok_or_else(beyond_calendar)?;

    let mut entries = match subject {
        CalendarSubject::Desks(_) => items_of_desks(view, &whole.space, &desks, span),
        CalendarSubject::Viewer => items_of_viewer(view, &whole.space, span),
    };
    entries.sort_by_key(|item| item.interval);

    let slots_of =
        |schedule: &Schedule<'_>| dates.iter().map(|date| schedule.slots(*date)).collect();
    let slots = zone_schedules.iter().map(|(zone, schedule)| (*zone, slots_of(schedule))).collect();

    Ok(Calendar {
        space: whole.space.clone(),
        now: view.now,
        today,
        date,
        dates,
        kinds,
        kind,
        desks,
        choices,
        more,
        slots,
        entries,
    })
}

/// The desks of a calendar. The fields are those of [`Calendar`].
struct DeskSelection {
    kinds: Vec<DeskKind>,
    kind: DeskKind,
    desks: Vec<Desk>,
    choices: Vec<(DeskId, Label)>,
    more: usize,
}

fn select_desks(whole: &WholeSpace, subject: &CalendarSubject) -> Result<DeskSelection, Failure> {
    let all: Vec<&Desk> = sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str())
        .into_iter()
        .flat_map(|(_, desks)| sorted_by_name(desks, |desk| desk.label.as_str()))
        .collect();
    let kinds = DeskKind::ALL
        .into_iter()
        .filter(|kind| all.iter().any(|desk| desk.kind() == *kind))
        .collect();

    let CalendarSubject::Desks(filter) = subject else {
        let kind = DeskKind::Desk;
        return Ok(DeskSelection { kinds, kind, desks: Vec::new(), choices: Vec::new(), more: 0 });
    };

    let (kind, mut desks) = filter.apply(&all)?;
    let more = desks.len().saturating_sub(MAX_DESKS);
    desks.truncate(MAX_DESKS);

    let whole_kind = CalendarFilter { kind: Some(kind), desk: None, ..filter.clone() };
    let (_, others) = whole_kind.apply(&all)?;
    let choices = others.into_iter().map(|desk| (desk.id, desk.label)).collect();

    Ok(DeskSelection { kinds, kind, desks, choices, more })
}

impl CalendarPeriod {
    /// Returns the dates of the period around a date, or `None` if they reach beyond the calendar.
    fn dates(self, date: LocalDate) -> Option<Vec<LocalDate>> {
        let (first, last) = match self {
            Self::Day => return Some(vec![date]),
            Self::Week => (date, date),
            Self::Month => {
                let first =
                    LocalDate::from_days(date.days_since_epoch() + 1 - u32::from(date.day()))?;
                let rest_of_month = (0..31)
                    .filter_map(|days| date.plus_days(days))
                    .take_while(|later| later.month() == date.month());
                (first, rest_of_month.last()?)
            }
        };

        // Widen the range to whole weeks.
        let monday = first.days_since_epoch().checked_sub(first.weekday().into())?;
        let sunday = last.days_since_epoch() + 6 - u32::from(last.weekday());
        (monday..=sunday).map(LocalDate::from_days).collect()
    }
}

impl CalendarFilter {
    /// Returns the kind that the calendar shows, and the desks that fit the filter.
    fn apply(&self, all: &[&Desk]) -> Result<(DeskKind, Vec<Desk>), Failure> {
        if let Some(id) = self.desk {
            let desk = all.iter().find(|desk| desk.id == id).ok_or(Failure::NotFound("desk"))?;
            return Ok((desk.kind(), vec![(*desk).clone()]));
        }

        // By default a hall shows its first kind, and a whole space its rooms if it has any.
        let default_kind = match self.hall {
            Some(hall) => all.iter().filter(|desk| desk.hall == hall).map(|desk| desk.kind()).min(),
            None => all
                .iter()
                .map(|desk| desk.kind())
                .min_by_key(|kind| (*kind != DeskKind::Room, *kind)),
        };
        let kind = self.kind.or(default_kind).unwrap_or_default();

        let fits = |desk: &&Desk| {
            let has_feature =
                |wanted: &String| desk.features.iter().any(|feature| feature.as_str() == wanted);
            desk.kind() == kind
        // Rooms are few, so those of every hall are shown.
        && (kind == DeskKind::Room || self.hall.is_none_or(|hall| hall == desk.hall))
        && self.zone.is_none_or(|zone| Some(zone) == desk.zone)
        && self.features.iter().all(has_feature)
        };
        Ok((kind, all.iter().copied().filter(fits).cloned().collect()))
    }
}

/// Returns the bookings and blocks of some desks within `span`.
fn items_of_desks(
    view: &ReadView<'_>,
    space: &Space,
    desks: &[Desk],
    span: Interval,
) -> Vec<CalendarItem> {
    let taken = taken_at(view, space.id, desks.iter().map(|desk| desk.id), span);
    let occupancy = Occupancy::with(view, space.id, taken);

    let mut items = Vec::new();
    for desk in desks {
        let item = |interval, what| CalendarItem {
            desk: desk.id,
            label: desk.label.clone(),
            interval,
            what,
        };

        for taken in occupancy.at(desk).bookings {
            if let Some(shown) = show_taken(view, desk.id, taken) {
                items.push(item(taken.interval, What::Booking(shown)));
            }
        }

        let blocks = occupancy.blocked.get(&desk.id).into_iter().flatten();
        for blocked in blocks.filter(|blocked| blocked.interval.overlaps(span)) {
            let reason = if view.caller.is_some() {
                query::block(view.store, space.id, blocked.block).and_then(|block| block.reason)
            } else {
                None
            };
            items.push(item(blocked.interval, What::Block(reason)));
        }
    }
    items
}

/// Shows a time on a desk's timetable as its booking.
fn show_taken(view: &ReadView<'_>, desk: DeskId, taken: &Taken) -> Option<CalendarBooking> {
    let booking = query::booking(view.store, taken.booking)?;
    let shown = show_booking(view, &booking);
    if (booking.desk, booking.interval) == (desk, taken.interval) {
        return Some(shown);
    }

    // The booking is elsewhere, so this is its approved time, which it keeps while a change waits.
    Some(CalendarBooking {
        is_reserved: shown.open.is_some(),
        is_pending: false,
        is_resizable: false,
        is_movable: false,
        ..shown
    })
}

/// Returns the bookings of [`CalendarSubject::Viewer`] within `span`.
fn items_of_viewer(view: &ReadView<'_>, space: &Space, span: Interval) -> Vec<CalendarItem> {
    let Some(caller) = view.caller else {
        return Vec::new();
    };

    // The map is by id, so that no booking appears twice.
    let mut bookings: BTreeMap<BookingId, Booking> = query::stays(view.store, caller.user, span)
        .into_iter()
        .filter_map(|stay| Some((stay.booking, query::booking(view.store, stay.booking)?)))
        .collect();

    let guests = query::guests_within(view.store, caller.user, span, MAX_OPEN_GUESTS.into());
    let guests = guests.into_iter().filter_map(|id| query::booking(view.store, id));
    let guests = guests.filter(|booking| booking.space == space.id);
    let mut invited = query::attended_by(view.store, caller.user, None, usize::MAX).items;
    if view.sees_only_public {
        invited.clear();
    }
    bookings.extend(
        guests
            .chain(invited)
            .filter(|booking| booking.is_active() && booking.interval.overlaps(span))
            .map(|booking| (booking.id, booking)),
    );

    let item = |booking: &Booking| {
        // A signed-in stranger has their bookings in a private space, but not its desks.
        let label = query::desk(view.store, booking.desk)?.label;
        let mut shown = show_booking(view, booking);

        // Another space has another clock.
        if booking.space != space.id {
            shown.is_movable = false;
            shown.is_resizable = false;
        }

        Some(CalendarItem {
            desk: booking.desk,
            label,
            interval: booking.interval,
            what: What::Booking(shown),
        })
    };
    bookings.values().filter_map(item).collect()
}

/// Returns what the viewer may know of a booking, and do with it. A stranger sees no colleague
/// and no invitation.
fn show_booking(view: &ReadView<'_>, booking: &Booking) -> CalendarBooking {
    let Some(caller) = view.caller else {
        return CalendarBooking::default();
    };

    let is_own = booking.user == caller.user;
    let is_staff = caller.manages(booking.space);
    let is_invited = !is_own
        && !view.sees_only_public
        && booking.kind() == DeskKind::Room
        && query::is_invited(view.store, booking, caller.user);
    let can_open = is_own || is_staff;
    let is_unconfirmed_offer = booking.hold.is_some();
    let is_certain = !is_unconfirmed_offer && !booking.is_pending();

    // The title and the guest are in a record of their own, which most bookings do not have.
    let details = (booking.info.is_some() && (can_open || is_invited))
        .then(|| view.details(booking, caller.actor()));
    let (title, guest) = details.map_or_default(|details| (details.title, details.guest));

    // Staff see every name. Members see it if its user has agreed to that, and the booking is
    // certain.
    let occupant = if is_own || !view.shows_names() {
        None
    } else {
        query::user(view.store, booking.occupant())
    };
    let name = occupant.and_then(|user| {
        if is_staff {
            return Some(user.name().to_owned());
        }
        let name = shown_name(view, &user)?;
        is_certain.then(|| name.to_string())
    });

    let can_change = can_open && !is_unconfirmed_offer;
    CalendarBooking {
        open: (can_open || is_invited).then_some((booking.id, booking.version)),
        title,
        name: guest.map(|guest| guest.person.name.to_string()).or(name),
        is_mine: is_own || is_invited,
        is_pending: (can_open || is_invited) && !is_certain,
        is_reserved: false,
        is_resizable: can_change && booking.interval.ends() > view.now,
        is_movable: can_change && booking.interval.starts() > view.now,
    }
}
