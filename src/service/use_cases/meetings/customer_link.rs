//! The page of an outside customer: seeing their booking or series, checking in, and cancelling.
//!
//! It opens by the link in their emails, or by that of their public request, without a sign-in.

use mesto_booking::model::{
    Booking, Cost, CustomerAction, Extra, MeetingCommand, Recurrence, Role, SpaceDetails,
};
use mesto_booking::query::{self, DetailsReader, customers};
use mesto_booking::rules::statements::{extras, quotes::Quote};
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{BookingId, Email, Name, SeriesId, Since, gate};
use mesto_booking::{Actor, Command, Instant};

use super::public_requests::{discreet, invalid_token};
use super::{invitation_link, request_token};
use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Consistency, Context, Failure, Indexed, ReadView, ShownBooking, Viewer, Write, boxed,
};
use crate::use_cases::Service;
use crate::use_cases::bookings::deadlines::cancel_deadline;
use crate::use_cases::bookings::late_check_in::place_rest;
use crate::use_cases::mail::plan::cause_of;

/// The path of the page, which public requests have too.
const PATH: &str = "/requests/confirm";

/// What the holder of a link sees.
#[derive(Debug, Clone)]
pub struct CustomerPage {
    /// The booking, or the next date of a series, or else its last.
    pub next: CustomerDate,
    /// The other dates of a series that are not over, in order.
    pub later: Vec<CustomerDate>,
    pub rule: Option<Recurrence>,
    pub space: SpaceDetails,
    pub hall: Name,
    /// Whom to write to.
    pub contact: Option<Email>,
    /// Set if `next` can be checked in to now.
    check_in: Option<CustomerAction>,
}

#[derive(Debug, Clone)]
pub struct CustomerDate {
    pub shown: ShownBooking,
    pub extras: Vec<(Extra, Option<Cost>)>,
    pub can_cancel: bool,
    /// The deadline for cancelling, or else the start.
    pub cancel_until: Instant,
    /// What would be owed after cancelling now.
    pub cancellation: Option<Quote>,
}

impl CustomerPage {
    pub const fn can_check_in(&self) -> bool {
        self.check_in.is_some()
    }
}

/// The link in the emails about a booking, if it is an outside customer's.
pub(crate) fn link(view: &ReadView<'_>, public_url: &str, booking: &Booking) -> Option<String> {
    let token = customers::link_token(view.store, booking)?;
    let is_known_to_all_nodes = gate::KNOWS_CUSTOMERS.is_enabled(view.format);
    is_known_to_all_nodes.then(|| invitation_link::link_to(public_url, PATH, token))
}

/// The address of the member of staff who has made a booking or its series, while they are staff.
pub(crate) fn contact_for(view: &ReadView<'_>, booking: &Booking) -> Option<Email> {
    let number = booking.series.map_or(booking.id.number(), SeriesId::number);
    let mut events = query::events_of_entry(view.store, index_of(number));
    let maker = query::user(view.store, events.find_map(|event| cause_of(&event))?)?;

    let is_staff = maker.is_active() && maker.role != Role::Member;
    maker.email.filter(|_| is_staff)
}

impl Service {
    /// The page of a link; `None` if it opens no booking. It changes nothing, because mail scanners
    /// follow links.
    pub(super) async fn customer_page(
        &self,
        token: &str,
    ) -> Result<Option<Indexed<CustomerPage>>, Failure> {
        let read = self.read(Viewer::System, Consistency::Linearizable, |view| page(view, token));
        let Indexed { value, index } = read.await?;
        Ok(value.map(|value| Indexed { value, index }))
    }

    /// Cancels the booking of a link. In a series, `date` says which.
    #[boxed]
    pub async fn withdraw_request(
        &self,
        context: &Context,
        token: &str,
        date: Option<BookingId>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let Indexed { value: page, index } =
            self.customer_page(token).await?.ok_or_else(invalid_token)?;

        // Without a date, a retry would cancel the one after it.
        let is_single = page.rule.is_none();
        let mut dates = std::iter::once(page.next).chain(page.later).map(|date| date.shown);
        let shown = dates.find(|shown| is_single || Some(shown.details.booking.id) == date);
        let shown = shown.ok_or(Failure::NotFound("booking"))?;

        let booking = &shown.details.booking;
        if booking.cancelled_at.is_some() {
            return Ok(Indexed { value: shown, index });
        }
        self.act_for_customer(context, command(token, booking, CustomerAction::Cancel)).await
    }

    /// Checks in to the booking of a link, or to the next date of its series.
    #[boxed]
    pub async fn check_in_request(
        &self,
        context: &Context,
        token: &str,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let page = self.customer_page(token).await?.ok_or_else(invalid_token)?.value;
        let booking = &page.next.shown.details.booking;

        // Every check-in counts towards the rate limit of links, whether or not it succeeds.
        let key = booking.id.to_string();
        let now_ms = self.now_ms();
        self.invitation_links.check(&key, now_ms).map_err(too_many)?;
        self.invitation_links.failed(&key, now_ms);

        let action = page.check_in.unwrap_or(CustomerAction::CheckIn);
        self.act_for_customer(context, command(token, booking, action)).await
    }

    async fn act_for_customer(
        &self,
        context: &Context,
        command: Command,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let proposed = self.propose(Actor::System, &Write::unkeyed(context), command).await;
        self.show_to(DetailsReader::Guest, proposed.map_err(discreet)?).await
    }
}

/// The oldest command for an action by this link.
fn command(token: &str, booking: &Booking, action: CustomerAction) -> Command {
    let is_of_request = invitation_link::parse(token).is_err();
    let token = request_token::hash(token);

    let command = match action {
        CustomerAction::Cancel if is_of_request => MeetingCommand::WithdrawRequest { token },
        CustomerAction::CheckIn if is_of_request => {
            MeetingCommand::CheckInRequest { since: Since, token }
        }
        _ => MeetingCommand::ActForCustomer {
            since: Since,
            booking: booking.id,
            version: booking.version,
            action,
        },
    };
    command.into()
}

fn page(view: &ReadView<'_>, token: &str) -> Option<CustomerPage> {
    let mut dates = match invitation_link::parse(token) {
        Ok(token) => customers::bookings_of_link(view.store, token),
        Err(_) => vec![query::booking_of_request(view.store, request_token::hash(token))?],
    };
    dates.sort_by_key(|booking| booking.interval);

    let is_ahead = |booking: &Booking| booking.interval.ends() > view.now;
    let next = dates.iter().find(|booking| is_ahead(booking) && booking.cancelled_at.is_none());
    let next = next.or(dates.last())?;

    let would_succeed = |booking: &Booking, action| {
        let command = command(token, booking, action);
        mesto_booking::read_after(view.judged(), view.index, Actor::System, command, |_| ())
            .is_some()
    };
    let shown = |booking: &Booking| CustomerDate {
        shown: view.show(booking, DetailsReader::Guest),
        extras: extras::of_holder(view.store, booking),
        can_cancel: booking.is_active() && would_succeed(booking, CustomerAction::Cancel),
        cancel_until: cancel_deadline(view.store, booking).unwrap_or(booking.interval.starts()),
        cancellation: quote_cancellation(view, token, booking),
    };
    let later = dates.iter().filter(|booking| is_ahead(booking) && booking.id != next.id);
    let series = next.series.and_then(|id| query::series_record(view.store, id));

    Some(CustomerPage {
        check_in: check_in_action(view, next).filter(|action| would_succeed(next, *action)),
        later: later.map(shown).collect(),
        rule: series.map(|series| series.rule),
        space: query::space(view.store, next.space)?.details,
        hall: query::hall(view.store, next.hall)?.name,
        contact: contact_for(view, next),
        next: shown(next),
    })
}

fn quote_cancellation(view: &ReadView<'_>, token: &str, booking: &Booking) -> Option<Quote> {
    let command = command(token, booking, CustomerAction::Cancel);
    let reader = DetailsReader::Guest;
    mesto_booking::quote_cancellation(view.judged(), view.index, Actor::System, reader, command)
}

fn check_in_action(view: &ReadView<'_>, booking: &Booking) -> Option<CustomerAction> {
    if booking.released_at.is_none() {
        return booking.checked_in_at.is_none().then_some(CustomerAction::CheckIn);
    }

    let rest = place_rest(view, booking).ok()?;
    gate::KNOWS_CUSTOMERS.is_enabled(view.format).then_some(CustomerAction::CheckInLate(rest))
}
