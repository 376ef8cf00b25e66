//! The columns and rows of the exports of desks, bookings and usage.
//!
//! Their headers are those that an import reads.

use mesto_booking::model::{Answer, AnswerValue, Booking, DeskKind, Hall, Space};
use mesto_booking::query::{BookingDetails, BookingFilter, DetailsReader, MAX_PAGE_ITEMS};
use mesto_booking::values::HallId;
use mesto_booking::{Instant, query};
use std::collections::BTreeMap;

use jiff::{Timestamp, ZonedDateTime, civil::Date, tz::TimeZone};

use super::{
    Selection,
    spreadsheet::{
        ExportCell::{self, Number, Text, Time},
        Heading, SpreadsheetWriter,
    },
};
use crate::shared::collation::sort_by_name;
use crate::shared::{Failure, ReadView};
use crate::use_cases::imports::file::{UNNAMED_GUEST, guest_cell};
use crate::use_cases::{Service, Usage};

pub(super) const EMAIL: Heading<'_> = ("email", 32);
pub(super) const NAME: Heading<'_> = ("name", 24);
const HALL: Heading<'_> = ("hall", 20);
pub(super) const PLAN: Heading<'_> = ("plan", 16);
pub(super) const SPACE: Heading<'_> = ("space_slug", 16);

pub(super) fn text(value: Option<impl ToString>) -> String {
    value.map_or_default(|value| value.to_string())
}

/// Writes the header row.
///
/// A file of one space does not name it, so that it can be imported into any. `last` holds the
/// columns that only some files need; they come after all others, so that those keep their
/// positions.
fn header<'a>(
    writer: &mut SpreadsheetWriter,
    headings: &[Heading<'a>],
    spaces: &[Space],
    last: impl IntoIterator<Item = Heading<'a>>,
) -> Result<(), Failure> {
    let space = (spaces.len() > 1).then_some(SPACE);
    writer.header(&Vec::from_iter(headings.iter().copied().chain(space).chain(last)))
}

/// Returns the cell that names the space, if the file has several spaces.
fn slug<'a>(space: &'a Space, spaces: &[Space]) -> Option<ExportCell<'a>> {
    (spaces.len() > 1).then(|| Text(space.details.slug.as_str()))
}

/// The desks that are not archived, by hall and label.
pub(super) fn desks(
    writer: &mut SpreadsheetWriter,
    service: &Service,
    spaces: &[Space],
) -> Result<(), Failure> {
    let headings = [
        HALL,
        ("label", 12),
        ("zone", 16),
        ("kind", 10),
        ("capacity", 10),
        ("features", 32),
        ("x", 8),
        ("y", 8),
    ];

    // These columns appear only if a desk needs them.
    let mut has_status = false;
    let mut has_charging = false;
    for space in spaces {
        let desks = service.read_local(|view| query::desks_of_space(view.store, space.id))?;
        for desk in desks.value.iter().filter(|desk| !desk.is_archived()) {
            has_status |= !desk.active;
            has_charging |= desk.code.is_some() || desk.charge_percent().is_some();
        }
    }
    let charging = [("code", 14), ("charge_percent", 10)].into_iter().filter(|_| has_charging);
    header(
        writer,
        &headings,
        spaces,
        has_status.then_some(("status", 12)).into_iter().chain(charging),
    )?;

    for space in spaces {
        let halls = service.read_local(|view| query::halls(view.store, space.id))?;
        for hall in halls.value.iter().filter(|hall| !hall.is_archived()) {
            let mut desks =
                service.read_local(|view| query::desks_of_hall(view.store, hall))?.value;
            sort_by_name(&mut desks, |desk| desk.label.as_str());

            for desk in desks.iter().filter(|desk| !desk.is_archived()) {
                let zone = hall.zones.iter().find(|zone| Some(zone.id) == desk.zone);
                let features =
                    Vec::from_iter(desk.features.iter().map(ToString::to_string)).join(", ");
                let cells = [
                    Text(hall.name.as_str()),
                    Text(desk.label.as_str()),
                    Text(zone.map_or("", |zone| zone.name.as_str())),
                    Text(desk.kind().name()),
                    Number(desk.capacity.map(u64::from)),
                    Text(&features),
                    Number(Some(desk.at.x.into())),
                    Number(Some(desk.at.y.into())),
                ];

                let status = if desk.active { "active" } else { "inactive" };
                let status = has_status.then_some(Text(status));
                let code = text(desk.code.as_ref());
                let charging = [Text(&code), Number(desk.charge_percent().map(u64::from))];
                let last = status.into_iter().chain(charging.into_iter().filter(|_| has_charging));
                writer.row(cells.into_iter().chain(slug(space, spaces)).chain(last))?;
            }
        }
    }
    Ok(())
}

/// The bookings that hold or held their desks, by space and start.
pub(super) fn bookings(
    writer: &mut SpreadsheetWriter,
    service: &Service,
    reader: DetailsReader,
    spaces: &[Space],
    selection: &Selection,
) -> Result<(), Failure> {
    let headings =
        [EMAIL, NAME, HALL, ("desk", 12), ("start", 22), ("end", 22), ("title", 32), ("guest", 24)];

    // The optional columns appear only if a booking fills them, which takes a pass of its own.
    let mut is_used = [false; 5];
    for space in spaces {
        let read =
            |view: &ReadView<'_>, booking: &Booking| optional_cells(&view.details(booking, reader));
        for_each_booking(service, space, selection, read, |cells| {
            for (is_used, cell) in is_used.iter_mut().zip(cells) {
                *is_used |= !cell.is_empty();
            }
            Ok(())
        })?;
    }

    let optional = [
        ("guest_email", 32),
        ("answers", 48),
        ("attendees", 48),
        ("part_of_slot", 12),
        ("waived", 8),
    ];
    let optional = optional.into_iter().zip(is_used);
    header(
        writer,
        &headings,
        spaces,
        optional.filter_map(|(heading, is_used)| is_used.then_some(heading)),
    )?;

    for space in spaces {
        let zone = time_zone(space)?;
        let halls = service.read_local(|view| query::halls(view.store, space.id))?.value;
        let halls = BTreeMap::from_iter(halls.into_iter().map(|hall| (hall.id, hall)));
        let read = |view: &ReadView<'_>, booking: &Booking| {
            let details = view.details(booking, reader);
            (booking.interval, names(view, &details, &halls), optional_cells(&details))
        };

        for_each_booking(service, space, selection, read, |(interval, names, optional)| {
            let [email, name, hall, desk, title, guest] = &names;
            let [start, end] = [interval.starts(), interval.ends()].map(|at| zoned(at, &zone));
            let cells = [
                Text(email),
                Text(name),
                Text(hall),
                Text(desk),
                Time(&start),
                Time(&end),
                Text(title),
                Text(guest),
            ];

            let optional = optional
                .iter()
                .zip(is_used)
                .filter_map(|(cell, is_used)| is_used.then_some(Text(cell)));
            writer.row(cells.into_iter().chain(slug(space, spaces)).chain(optional))
        })?;
    }
    Ok(())
}

fn time_zone(space: &Space) -> Result<TimeZone, Failure> {
    let zone = TimeZone::get(space.details.time_zone.as_str());
    zone.map_err(|_| Failure::Internal("a space's time zone is not known"))
}

/// Goes through the selected bookings of a space page by page. Only `read` runs while the state is
/// held.
fn for_each_booking<T>(
    service: &Service,
    space: &Space,
    selection: &Selection,
    read: impl Fn(&ReadView<'_>, &Booking) -> T,
    mut visit: impl FnMut(T) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let zone = time_zone(space)?;
    let from = selection.from.and_then(|day| midnight(day, &zone)).unwrap_or(Instant::from_ms(0));
    let filter = BookingFilter {
        from: Some(from),
        to: selection.until.and_then(|day| midnight(day.tomorrow().ok()?, &zone)),
        ..BookingFilter::default()
    };

    let mut after = None;
    loop {
        let rows = service.read_local(|view| {
            let page = query::bookings_by_start(
                view.store,
                space.id,
                &filter,
                after,
                MAX_PAGE_ITEMS,
                view.now,
            );
            after = page.next;

            let listed = page.items.iter().filter(|booking| {
                booking.hold.is_none() && !booking.is_pending() && booking.interval.starts() >= from
            });
            Vec::from_iter(listed.map(|booking| read(view, booking)))
        })?;

        rows.value.into_iter().try_for_each(&mut visit)?;
        if after.is_none() {
            return Ok(());
        }
    }
}

/// Returns a booking's cells for email, name, hall, desk, title and guest.
fn names(
    view: &ReadView<'_>,
    details: &BookingDetails,
    halls: &BTreeMap<HallId, Hall>,
) -> [String; 6] {
    let booking = &details.booking;
    let user = query::user(view.store, booking.user);
    let (email, name) = user.map_or_default(|user| (user.email, user.display_name));
    let guest = details.guest.as_ref().map(|guest| &guest.person);
    let unnamed = booking.is_guest().then(|| UNNAMED_GUEST.to_owned());

    [
        text(email),
        text(name),
        text(halls.get(&booking.hall).map(|hall| &hall.name)),
        details.desk_label.to_string(),
        text(details.title.as_ref()),
        text(guest.map(|guest| guest_cell(guest.name.as_str())).or(unnamed)),
    ]
}

/// A booking's guest address, answers and attendees, and whether it is a part of a slot or waived.
fn optional_cells(details: &BookingDetails) -> [String; 5] {
    let answer = |answer: &Answer| match &answer.value {
        AnswerValue::Text(text) => format!("{}: {text}", answer.label),
        AnswerValue::Number(number) => format!("{}: {number}", answer.label),
        AnswerValue::Checkbox(is_ticked) => {
            format!("{}: {}", answer.label, if *is_ticked { "yes" } else { "no" })
        }
    };

    let attendees = details.attendees.iter().filter(|attendee| attendee.is_invited());
    let attendees = attendees.map(|attendee| {
        attendee
            .person
            .email
            .as_ref()
            .map_or(attendee.person.label(), |email| email.as_str())
            .to_owned()
    });

    [
        text(details.guest.as_ref().and_then(|guest| guest.person.email.as_ref())),
        Vec::from_iter(details.answers.iter().map(answer)).join("; "),
        Vec::from_iter(attendees).join("; "),
        text(details.booking.whole_slots.map(|_| "yes")),
        text(details.booking.is_waived().then_some("yes")),
    ]
}

fn midnight(day: Date, zone: &TimeZone) -> Option<Instant> {
    let ms = day.to_zoned_datetime(zone.clone()).ok()?.timestamp().as_millisecond();
    Some(Instant::from_ms(ms.try_into().unwrap_or(0)))
}

fn zoned(at: Instant, zone: &TimeZone) -> ZonedDateTime {
    let ms = i64::try_from(at.as_ms()).unwrap_or(i64::MAX);
    Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX).to_zoned_datetime(zone.clone())
}

pub(super) fn usage(writer: &mut SpreadsheetWriter, usage: &Usage) -> Result<(), Failure> {
    let minutes = ["", "guest_"]
        .map(|whose| DeskKind::ALL.map(|kind| format!("{whose}{}_minutes", kind.name())));
    let minutes = minutes.iter().flatten().map(String::as_str).chain(["upcoming_minutes"]);
    let headings =
        [("month", 10), EMAIL, NAME, PLAN].into_iter().chain(minutes.map(|name| (name, 22)));
    writer.header(&Vec::from_iter(headings))?;

    let month = usage.statement.month.to_string();
    for member in &usage.members {
        let plan = text(member.plan.as_ref());
        let own = DeskKind::ALL.map(|kind| member.used.own_minutes(kind));
        let guests = DeskKind::ALL.map(|kind| member.used.guest_minutes(kind));
        let minutes = own.into_iter().chain(guests).chain([member.used.upcoming_minutes()]);

        let texts =
            [ExportCell::Date(&month), Text(member.email()), Text(member.name()), Text(&plan)];
        writer.row(texts.into_iter().chain(minutes.map(|minutes| Number(Some(minutes)))))?;
    }
    Ok(())
}
