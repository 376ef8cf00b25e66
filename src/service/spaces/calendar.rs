//! The calendar of a space: the bookings of some days as labelled blocks, as far as the viewer may know them.
//!
//! Staff see names and titles. A member sees the titles of their own meetings and of those they are invited to, and the names of
//! members who have agreed to be shown. Everybody else sees times only.

use std::collections::BTreeMap;

use mesto_booking::{
    Instant, Interval,
    bookings::booking::Booking,
    ids::{BookingId, DeskId, HallId, ZoneId},
    query::{self, MAX_ATTENDED, Taken},
    spaces::{
        calendar::LocalDate,
        layout::{Desk, DeskKind, Space},
    },
    text::{Label, Reason, Title},
};

use super::{
    occupancy::Occupancy,
    schedule::{Schedule, Slot},
};
use crate::{
    Caller, Consistency, Failure, Indexed, ReadView, Service,
    accounts::directory::shown_name,
    collation::{sorted_by_floor, sorted_by_name},
};

/// The most desks of one calendar. A larger hall is filtered by zone or amenity.
pub const DESKS_MAX: usize = 80;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CalendarPeriod {
    Day,
    /// From Monday to Sunday.
    Week,
    /// The whole weeks that hold a month.
    Month,
    /// Today and the six days after it.
    Coming,
}

/// Whose bookings a calendar shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CalendarSubject {
    Desks(CalendarFilter),
    /// The viewer's own in every space, their guests' in this one, and the meetings that they are invited to.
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
    /// The desks that fit the filter beyond [`DESKS_MAX`].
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
    /// Its id and version, if the viewer can open it.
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
    /// The calendar of a space, named by id or slug, for the period around a date. The date is by default today, or the next day
    /// on which anything is open.
    #[crate::boxed]
    pub async fn calendar(
        &self,
        caller: Option<&Caller>,
        consistency: Consistency,
        space: &str,
        (period, date): (CalendarPeriod, Option<LocalDate>),
        subject: &CalendarSubject,
    ) -> Result<Indexed<Calendar>, Failure> {
        let read = self.read(caller, consistency, |view| {
            let whole =
                query::space_id(view.store, space).and_then(|id| self.whole_space(view, id));
            let whole = whole.ok_or(Failure::NotFound("space"))?;
            let halls = sorted_by_floor(&whole.halls, |(hall, _)| hall.name.as_str());
            let all = halls
                .into_iter()
                .flat_map(|(_, desks)| sorted_by_name(desks, |it| it.label.as_str()));
            let all = Vec::from_iter(all);
            let kinds = Vec::from_iter(
                DeskKind::ALL.into_iter().filter(|kind| all.iter().any(|it| it.kind() == *kind)),
            );
            let (kind, mut desks) = match subject {
                CalendarSubject::Desks(filter) => filter.apply(&all)?,
                CalendarSubject::Viewer => (DeskKind::Desk, Vec::new()),
            };
            let mut choices = Vec::new();
            if let CalendarSubject::Desks(filter) = subject {
                let (_, others) = CalendarFilter { kind: Some(kind), desk: None, ..filter.clone() }
                    .apply(&all)?;
                choices.extend(others.into_iter().map(|it| (it.id, it.label)));
            }
            let more = desks.len().saturating_sub(DESKS_MAX);
            desks.truncate(DESKS_MAX);

            let zones = desks.iter().map(|it| it.zone).chain(desks.is_empty().then_some(None));
            let in_zone = |zone: Option<ZoneId>| {
                whole.space.clone().for_zone(zone.and_then(|it| whole.zone_rules.get(&it)))
            };
            let spaces = BTreeMap::from_iter(
                std::collections::BTreeSet::from_iter(zones)
                    .into_iter()
                    .map(|it| (it, in_zone(it))),
            );
            let schedules = spaces.iter().map(|(zone, it)| Ok((*zone, Schedule::of(it)?)));
            let schedules = schedules.collect::<Result<Vec<_>, Failure>>()?;
            let schedule = Schedule::of(&whole.space)?;
            let beyond = || Failure::NotFound("day");
            let today = schedule.date_of(view.now).ok_or_else(beyond)?;
            let is_open = |date: &LocalDate| {
                schedules
                    .iter()
                    .flat_map(|(_, it)| it.slots(*date))
                    .any(|it| it.interval.ends() > view.now)
            };
            let next_open = || {
                schedule
                    .days_from(today)
                    .take(14)
                    .find(is_open)
                    .filter(|_| period == CalendarPeriod::Day)
            };
            let date = date.or_else(next_open).unwrap_or(today);
            let dates = period.dates(date).ok_or_else(beyond)?;
            let span = schedule.days(dates[0], dates[dates.len() - 1]).ok_or_else(beyond)?;

            let mut entries = match subject {
                CalendarSubject::Desks(_) => of_desks(view, &whole.space, &desks, span),
                CalendarSubject::Viewer => of_viewer(view, &whole.space, span),
            };
            entries.sort_by_key(|it| it.interval);
            let slots_of = |it: &Schedule<'_>| dates.iter().map(|date| it.slots(*date)).collect();
            let slots = schedules.iter().map(|(zone, it)| (*zone, slots_of(it))).collect();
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
        });
        read.await?.transpose()
    }
}

impl CalendarPeriod {
    fn dates(self, date: LocalDate) -> Option<Vec<LocalDate>> {
        let number = date.days_since_epoch();
        let (first, last) = match self {
            Self::Day => return Some(vec![date]),
            Self::Coming => return (0..7).map(|it| date.plus_days(it)).collect(),
            Self::Week => (date, date),
            Self::Month => {
                let rest = (0..31)
                    .filter_map(|it| date.plus_days(it))
                    .take_while(|it| it.month() == date.month());
                (LocalDate::from_days(number + 1 - u32::from(date.day()))?, rest.last()?)
            }
        };
        let monday = first.days_since_epoch().checked_sub(first.weekday().into())?;
        let sunday = last.days_since_epoch() + 6 - u32::from(last.weekday());
        (monday..=sunday).map(LocalDate::from_days).collect()
    }
}

impl CalendarFilter {
    fn apply(&self, all: &[&Desk]) -> Result<(DeskKind, Vec<Desk>), Failure> {
        if let Some(id) = self.desk {
            let desk = all.iter().find(|it| it.id == id).ok_or(Failure::NotFound("desk"))?;
            return Ok((desk.kind(), vec![(*desk).clone()]));
        }
        let in_hall = || all.iter().filter(|it| self.hall.is_none_or(|hall| hall == it.hall));
        let usual = match self.hall {
            Some(_) => in_hall().map(|it| it.kind()).min(),
            None => all.iter().map(|it| it.kind()).min_by_key(|it| (*it != DeskKind::Room, *it)),
        };
        let kind = self.kind.or(usual).unwrap_or_default();
        let fits = |desk: &&&Desk| {
            desk.kind() == kind
                // Rooms are few, so those of every hall are shown.
                && (kind == DeskKind::Room || self.hall.is_none_or(|hall| hall == desk.hall))
                && self.zone.is_none_or(|zone| Some(zone) == desk.zone)
                && self.features.iter().all(|wanted| desk.features.iter().any(|it| it.as_str() == wanted))
        };
        Ok((kind, all.iter().filter(fits).map(|it| (*it).clone()).collect()))
    }
}

fn of_desks(
    view: &ReadView<'_>,
    space: &Space,
    desks: &[Desk],
    span: Interval,
) -> Vec<CalendarItem> {
    let ids = desks.iter().map(|it| it.id);
    let range = ids.clone().min().zip(ids.max());
    let taken = range
        .map(|(first, last)| query::occupied_among(view.store, space.id, &(first..=last), span));
    let occupancy = Occupancy::with(view, space.id, taken.unwrap_or_default());
    let mut entries = Vec::new();
    for desk in desks {
        let entry = |interval, what| CalendarItem {
            desk: desk.id,
            label: desk.label.clone(),
            interval,
            what,
        };
        let bookings = occupancy.at(desk).bookings.iter();
        entries.extend(bookings.filter_map(|it| {
            Some(entry(it.interval, What::Booking(on_timetable(view, desk.id, it)?)))
        }));
        let blocks = occupancy.blocked.get(&desk.id).into_iter().flatten();
        for block in blocks.filter(|it| it.interval.overlaps(span)) {
            let reason =
                view.caller.and_then(|_| query::block(view.store, space.id, block.block)?.reason);
            entries.push(entry(block.interval, What::Block(reason)));
        }
    }
    entries
}

fn on_timetable(view: &ReadView<'_>, desk: DeskId, taken: &Taken) -> Option<CalendarBooking> {
    let booking = query::booking(view.store, taken.booking)?;
    let shown = booked(view, &booking);
    Some(if (booking.desk, booking.interval) == (desk, taken.interval) {
        shown
    } else {
        CalendarBooking {
            is_reserved: shown.open.is_some(),
            is_pending: false,
            is_resizable: false,
            is_movable: false,
            ..shown
        }
    })
}

fn of_viewer(view: &ReadView<'_>, space: &Space, span: Interval) -> Vec<CalendarItem> {
    let Some(caller) = view.caller else {
        return Vec::new();
    };
    let own = query::stays(view.store, caller.user, span).into_iter().map(|it| it.booking);
    let mut bookings =
        BTreeMap::from_iter(own.filter_map(|id| Some((id, query::booking(view.store, id)?))));
    let active = Some(mesto_booking::bookings::booking::BookingStatus::Active);
    let upcoming = query::bookings_of_user(
        view.store,
        caller.user,
        active,
        None,
        query::MAX_PAGE_ITEMS,
        view.now,
    )
    .items;
    let guests = upcoming.into_iter().filter(|it| it.is_guest() && it.space == space.id);
    let invited = query::attended_by(view.store, caller.user, None, MAX_ATTENDED)
        .items
        .into_iter()
        .filter(|_| !view.is_stranger);
    bookings.extend(
        guests
            .chain(invited)
            .filter(|it| it.is_active() && it.interval.overlaps(span))
            .map(|it| (it.id, it)),
    );
    let entry = |booking: &Booking| {
        // An unverified caller has their bookings in a private space, but not its desks.
        let label = query::desk(view.store, booking.desk)?.label;
        let mut shown = booked(view, booking);
        // Another space has another clock.
        (shown.is_movable, shown.is_resizable) = (
            shown.is_movable && booking.space == space.id,
            shown.is_resizable && booking.space == space.id,
        );
        Some(CalendarItem {
            desk: booking.desk,
            label,
            interval: booking.interval,
            what: What::Booking(shown),
        })
    };
    bookings.values().filter_map(entry).collect()
}

fn booked(view: &ReadView<'_>, booking: &Booking) -> CalendarBooking {
    let Some(caller) = view.caller else {
        return CalendarBooking::default();
    };
    let is_own = booking.user == caller.user;
    let is_staff = caller.manages(booking.space);
    let is_invited = !is_own
        && !view.is_stranger
        && booking.kind() == DeskKind::Room
        && query::is_invited(view.store, booking, caller.user);
    let can_open = is_own || is_staff;
    let details = (booking.info.is_some() && (can_open || is_invited))
        .then(|| view.details(booking, caller.actor()));
    let (title, guest) = details.map(|it| (it.title, it.guest)).unwrap_or_default();
    let user = (!is_own && !view.is_stranger)
        .then(|| query::user(view.store, booking.occupant()))
        .flatten();
    let is_certain = booking.hold.is_none() && !booking.is_pending();
    let name = user.and_then(|it| {
        if is_staff {
            Some(it.name().to_owned())
        } else {
            shown_name(view, &it).filter(|_| is_certain).map(ToString::to_string)
        }
    });
    let can_change = can_open && booking.hold.is_none();
    CalendarBooking {
        open: can_open.then_some((booking.id, booking.version)),
        title,
        name: guest.map(|it| it.person.name.to_string()).or(name),
        is_mine: is_own || is_invited,
        is_pending: (can_open || is_invited) && !is_certain,
        is_reserved: false,
        is_resizable: can_change && booking.interval.ends() > view.now,
        is_movable: can_change && booking.interval.starts() > view.now,
    }
}
