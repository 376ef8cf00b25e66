//! Importing bookings: finds their members, and makes a booking of each row or each of its days.

use std::collections::HashMap;

use mesto_booking::model::{Batch, BookingRow, Guest, Invalid, MAX_BOOKING_ROWS, ROWS_PER_GUEST};
use mesto_booking::values::{Added, DeskId, Email, Title, UserId, gate};
use mesto_booking::{Refusal, query};

use super::{
    ImportReport, Job,
    batches::{RowPart, RowResolver, Unresolved},
    file::{self, Field, MAX_ROWS, RowValues, Rows},
    members::for_each_user,
    names::NameIndex,
    places::Places,
    report::{RowError, Tally, check_space, parse},
};
use crate::shared::{Failure, Indexed};
use crate::use_cases::Service;

pub(super) async fn import(
    job: &Job<'_>,
    rows: Rows,
    tally: Tally,
) -> Result<Indexed<ImportReport>, Failure> {
    let service = job.service.clone();
    let space = job.space().await?.id;
    let places = job.turn.blocking(move || Places::read(&service, space)).await??;

    let bookings =
        Bookings { places, people: None, first_rows: HashMap::new(), days_left: MAX_ROWS };
    job.run_batches(bookings, rows, tally).await
}

struct Bookings {
    places: Places,
    /// The members by name; read on first use.
    people: Option<NameIndex<UserId>>,
    /// The first row of each booking, by user, desk, start and end.
    first_rows: HashMap<(UserId, DeskId, u64, u64), u32>,
    /// Bounds the bookings that rows of several days add.
    days_left: usize,
}

impl RowResolver for Bookings {
    type Row = BookingRow;
    const BATCH_ROWS: usize = MAX_BOOKING_ROWS;

    fn size_in_rows(record: &RowValues) -> usize {
        match record {
            RowValues::Booking(row) if row.guest.is_some() || row.is_part_of_slot => ROWS_PER_GUEST,
            _ => 1,
        }
    }

    /// Whole days are booked from opening to closing, so a night or a break divides them.
    fn split(
        &mut self,
        service: &Service,
        number: u32,
        record: RowValues,
    ) -> Result<Vec<RowPart>, Unresolved> {
        let RowValues::Booking(row) = &record else {
            return Ok(vec![RowPart::whole(number, record)]);
        };

        let stretches = self.places.stretches(row, &mut self.days_left);
        if stretches.as_ref().is_ok_and(Vec::is_empty) {
            return Ok(vec![RowPart::whole(number, record)]);
        }

        // Checked before the row is divided, so that a fault of the whole row is reported once.
        self.holder(service, row)?;
        guest(service, row)?;
        let stretches = stretches?;

        let is_divided = stretches.len() > 1;
        let parts = stretches.into_iter().map(|(date, [start, end])| RowPart {
            number,
            date: is_divided.then_some(date),
            record: RowValues::Booking(file::BookingValues { start, end, ..row.clone() }),
        });
        Ok(parts.collect())
    }

    fn resolve(
        &mut self,
        service: &Service,
        number: u32,
        record: &RowValues,
    ) -> Result<BookingRow, Unresolved> {
        let RowValues::Booking(row) = record else {
            return Err(Failure::Internal("a file of bookings has another record").into());
        };

        let (user, title) = self.holder(service, row)?;
        let guest = guest(service, row)?;
        let (booking, occupied) = self.places.place(user, row)?;

        let time = occupied.unwrap_or(booking.interval);
        let key = (user, booking.desk, time.starts().as_ms(), time.ends().as_ms());
        match *self.first_rows.entry(key).or_insert(number) {
            first if first == number => {
                Ok(BookingRow { booking, title, guest, occupied: Added(occupied) })
            }
            first => Err(RowError::duplicate(None, "booking", first).into()),
        }
    }

    fn batch(&self, rows: Vec<BookingRow>) -> Batch {
        Batch::Bookings {
            space: self.places.space.id,
            schedule_revision: self.places.space.schedule_revision,
            rows,
        }
    }

    fn explain(refusal: &Refusal, _batch: &Batch, _index: usize) -> RowError {
        let field = match refusal {
            Refusal::Forbidden => {
                return RowError::new(Field::Email, "member_suspended", "the member is suspended");
            }
            Refusal::EmailUnverified => {
                let why = "somebody has registered this address and not verified it; import the row again once it is verified, or you have admitted the account";
                return RowError::new(Field::Email, "unverified_account", why);
            }
            Refusal::Invalid(why @ Invalid::AnonymousMonth) => {
                return RowError::new(Field::Start, "anonymous_month", why.to_string());
            }
            Refusal::UserAlreadyBooked { .. } => Some(Field::Start),
            Refusal::QuotaExceeded(_) => Some(Field::Guest),
            Refusal::TooLong => Some(Field::End),
            Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
            | Refusal::DeskInactive => Some(Field::Desk),
            _ => None,
        };
        RowError::new(field, refusal.code(), refusal.to_string())
    }

    fn reload(&mut self, service: &Service) -> Result<(), Failure> {
        self.places = Places::read(service, self.places.space.id)?;
        Ok(())
    }
}

/// Reads a row's guest: `None` if it is no guest's booking, and `Some(None)` for a guest without a
/// name.
fn guest(
    service: &Service,
    row: &file::BookingValues,
) -> Result<Added<8, Option<Guest>>, RowError> {
    let Some(cells) = &row.guest else {
        return Ok(Added(None));
    };
    if !gate::IMPORTS_GUESTS.is_enabled(service.replica.format()) {
        let why = "a guest's booking can be imported once all nodes are upgraded";
        return Err(RowError::new(Field::Guest, "upgrade_pending", why));
    }

    let name = cells.name.as_deref().map(|cell| parse(Field::Guest, cell)).transpose()?;
    let email = cells.email.as_deref().map(|cell| parse(Field::GuestEmail, cell)).transpose()?;
    Ok(Added(Some(name.map(|name| Guest { name, email }))))
}

impl Bookings {
    /// The member and the title of a row that is to be booked.
    fn holder(
        &mut self,
        service: &Service,
        row: &file::BookingValues,
    ) -> Result<(UserId, Option<Title>), Unresolved> {
        check_space(row.space.as_deref(), self.places.space.details.slug.as_str())?;
        if row.cancelled {
            let why = "the file marks the booking as cancelled or declined";
            return Err(RowError::new(Field::Status, "cancelled", why).into());
        }
        let user = self.user(service, row)?;
        let title = row.title.as_deref().map(|title| parse(Field::Title, title));
        Ok((user, title.transpose()?))
    }

    /// Finds a row's member by address, or else by name. A guest's row may name no member.
    fn user(&mut self, service: &Service, row: &file::BookingValues) -> Result<UserId, Unresolved> {
        if row.email.is_none() && row.name.is_none() && row.guest.is_some() {
            return Ok(UserId::NOBODY);
        }

        let name = row.name.as_deref().unwrap_or_default();
        // Some systems list a user without a name by their address.
        let in_name = name.contains('@').then_some((Field::Name, name));
        let address = row.email.as_deref().map(|cell| (Field::Email, cell));
        if let Some((field, cell)) = address.or(in_name) {
            let email: Email = parse(field, cell)?;
            let user = service.read_local(|view| query::user_by_email(view.store, &email));
            let unknown = || RowError::unknown(field, "unknown_member", "member", cell).into();
            return user?.value.map(|user| user.id).ok_or_else(unknown);
        }

        if self.people.is_none() {
            let mut people = NameIndex::default();
            for_each_user(service, |_, user| {
                if let Some(name) = user.display_name {
                    people.insert(name.into(), user.id);
                }
            })?;
            self.people = Some(people);
        }

        // Two people are not told apart by letter case.
        match self.people.get_or_insert_default().equal(name) {
            [(_, user)] => Ok(*user),
            [] => Err(RowError::unknown(Field::Name, "unknown_member", "member", name).into()),
            several => {
                let count = several.len();
                let why = format!("{count} members have this name; give the email address");
                Err(RowError::new(Field::Name, "ambiguous_member", why).into())
            }
        }
    }
}
