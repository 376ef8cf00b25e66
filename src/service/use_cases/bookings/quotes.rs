//! These quotes are for forms and buttons whose amount a dry run does not give.

use mesto_booking::model::{Booking, Guest, NewInfo, Series};
use mesto_booking::query::DetailsReader;
use mesto_booking::rules::bookings::dry_run::{self, DryRun};
use mesto_booking::rules::statements::price_book;
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{
    AddedChange, BookingId, Change, DeskId, GroupId, LocalDate, MINUTE_MS, Since, UserId,
};
use mesto_booking::{Actor, Command, Placement, query};

use super::booking::Move;
use super::placement::{for_move, place_on};
use super::running::{end_command, moved_span};
use crate::shared::schedule::at_clock;
use crate::shared::{Caller, ReadView};
use crate::use_cases::Service;

impl Service {
    /// Quotes a booking at another desk or time.
    pub fn quote_for_move(&self, caller: &Caller, booking: &Booking, to: &Move) -> Option<Quote> {
        let desk = to.desk.unwrap_or(booking.desk);
        self.read_quote(|view| {
            let placement =
                place_on(view, desk, |schedule| moved_span(view, booking, schedule, to)).ok()?;
            let placement = for_move(view, booking, desk, placement).ok()?;
            view.preview(caller, &move_command(booking, desk, placement)).quote
        })
    }

    /// What a running booking would cost if the caller ended it now.
    pub fn quote_for_end(
        &self,
        caller: &Caller,
        booking: &Booking,
        at_once: bool,
    ) -> Option<Quote> {
        self.read_quote(|view| {
            let command = end_command(view, booking, at_once, None).ok()?;
            view.preview(caller, &command).quote
        })
    }

    /// Quotes a booking as it would be if the caller cancelled it now.
    pub fn quote_for_cancelling(&self, caller: &Caller, booking: BookingId) -> Option<Quote> {
        let command = Command::CancelBooking { booking, expected_version: None };
        self.read_quote(|view| quote_cancellation(view, caller, command))
    }

    /// As [`Self::quote_for_cancelling`], for the seats of a group whose amounts the caller may know.
    pub fn quote_for_cancelling_group(&self, caller: &Caller, group: GroupId) -> Option<Quote> {
        self.read_quote(|view| quote_cancellation(view, caller, Command::CancelGroup { group }))
    }

    /// What a date of a series would cost if it were booked now, for its holder and staff. `None` if
    /// a rule would refuse it.
    pub fn quote_for_date(
        &self,
        caller: &Caller,
        series: &Series,
        date: LocalDate,
    ) -> Option<Quote> {
        let template = series.intent.as_deref()?.part_on(date).template;
        self.read_quote(|view| {
            let zone = query::space(view.store, series.space)?.details.time_zone;
            let starts = at_clock(&zone, date, template.start_minute)?;
            let ends = starts.plus_ms(u64::from(template.minutes) * MINUTE_MS);
            let placement = place_on(view, template.desk, |_| (starts, ends)).ok()?;

            let request = DryRun::new(caller.actor(), Some(series.user), template.desk);
            let results = dry_run::check(view.judged(), &request, &placement).ok()?;
            if !results.iter().all(|result| result.verdict.passes()) {
                return None;
            }
            if let Some(amount) = template.agreed_amount.get() {
                // Only staff can name an amount, and they have.
                let agreed_amount = AddedChange(Change::Set(amount));
                let as_operator = DryRun { actor: Actor::Operator, ..request };
                let placements = [Placement { agreed_amount, ..placement }];
                return dry_run::quote(view.judged(), &as_operator, &placements).ok()?;
            }
            dry_run::quote(view.judged(), &request, &[placement]).ok()?
        })
    }

    /// Whether a price has changed since a series' holder agreed to the costs of its later dates.
    pub fn has_new_prices_for(&self, series: &Series) -> bool {
        let agreed_index = series.intent.as_deref().and_then(|intent| intent.agreed_index.get());
        let index = agreed_index.unwrap_or(index_of(series.id.number()));
        let read = self.read_local(|view| price_book::has_changed_since(view.store, index));
        read.is_ok_and(|read| read.value)
    }

    /// Reads a quote from this node's state, unless there are no amounts.
    fn read_quote(&self, quote: impl FnOnce(&ReadView<'_>) -> Option<Quote>) -> Option<Quote> {
        if self.has_amounts() { self.read_local(quote).ok()?.value } else { None }
    }
}

pub(super) fn quote_cancellation(
    view: &ReadView<'_>,
    caller: &Caller,
    command: Command,
) -> Option<Quote> {
    let actor = caller.actor();
    let reader = DetailsReader::Account(actor);
    mesto_booking::quote_cancellation(view.judged(), view.index, actor, reader, command)
}

/// The quote for bookings of a team's member or an outside customer, which have passed a dry run.
pub(super) fn quote_for_another(
    view: &ReadView<'_>,
    request: &DryRun,
    moving: Option<&Booking>,
    placements: &[Placement],
) -> Option<Quote> {
    let user = moving.map(|booking| booking.user).or(request.for_user)?;
    if user != UserId::NOBODY {
        // A team's manager commits the member to the amount, and so must see it.
        let as_operator = DryRun { actor: Actor::Operator, ..*request };
        return dry_run::quote(view.judged(), &as_operator, placements).ok()?;
    }

    // An outside customer has no allowance, so each date of a series has its own amount.
    let quotes = placements.iter().map(|place| quote_for_customer(view, request, moving, *place));
    quotes.flatten().reduce(Quote::plus)
}

fn quote_for_customer(
    view: &ReadView<'_>,
    request: &DryRun,
    moving: Option<&Booking>,
    placement: Placement,
) -> Option<Quote> {
    let command = match moving {
        Some(booking) => move_command(booking, request.desk, placement),
        None => {
            // The front desk quotes a price before it knows the name, so any name will do.
            let guest = Guest { name: "Customer".parse().ok()?, email: None };
            Command::CreateBookingWithInfo {
                since: Since,
                for_user: Some(UserId::NOBODY),
                desk: request.desk,
                placement,
                info: NewInfo { guest: Some(guest), ..NewInfo::default() },
            }
        }
    };
    mesto_booking::preview(view.judged(), view.index, request.actor, command).quote
}

fn move_command(booking: &Booking, desk: DeskId, placement: Placement) -> Command {
    Command::MoveBooking {
        booking: booking.id,
        desk: Some(desk),
        placement,
        expected_version: None,
        placed_from: Some(booking.version),
    }
}
