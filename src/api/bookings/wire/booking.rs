//! Request and response bodies of single bookings.

use mesto_booking::model::{Answer, Approval, BookingStatus, CustomerChoice, GuestChange, NewInfo};
use mesto_booking::values::{Added, Amount, BookingId, Change, Email, UserId};
use mesto_service::Failure;
use mesto_service::shared::{GivenAnswers, ShownBooking};
use mesto_service::use_cases::meetings::questions::to_json;
use mesto_service::use_cases::{DetailsEdit, Move, NewBooking, StaffException};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::amount::parse_agreed;
use super::info::{
    GuestBody, GuestRequest, parse_description, parse_info, parse_meeting, parse_title,
};
use crate::statements::wire::customer::{GuestPatch, parse_choice};
use crate::{
    meetings::wire::attendee::{AttendeeBody, AttendeeRequest, parse_attendees},
    wire::{Fields, show_instant},
};

/// A booking to be made.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "each is a field of the API")]
#[serde(deny_unknown_fields)]
pub struct BookingRequest {
    /// The desk's id.
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: String,
    /// From when: the start of a slot.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
    /// Until when: the end of a slot. One slot if left out.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// The user to book for, by id or email address; defaults to the caller. Administrators may book for anyone, and a front
    /// desk may do so in its own space.
    #[serde(default)]
    #[schema(
        example = "member@example.com",
        pattern = "^(usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}|[^@ ]+@[^@ ]+)$"
    )]
    pub user: Option<String>,
    /// The booking's title, visible to its user and to staff.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    pub title: Option<String>,
    /// An agenda or a video link, as private as the title. It may have several lines.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 1500)]
    pub description: Option<String>,
    /// The desk is for this guest, and the user is the host. Staff may always; members as far as `guests_per_member` allows.
    #[serde(default)]
    pub guest: Option<GuestRequest>,
    /// For staff, beside `guest`: the guest is an outside customer, who has no host and is invoiced.
    #[serde(default)]
    pub without_host: bool,
    /// With `without_host`: the id of the customer who is invoiced, or `new`. If left out, the guest's address finds them, or else their name.
    #[serde(default)]
    #[schema(example = "new")]
    pub customer: Option<String>,
    /// The answers to the desk's `questions`, by key.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
    /// The people who are invited to a room. With the organiser, they must not be more than its `capacity`.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Vec<AttendeeRequest>,
    /// For staff: what no allowance pays for becomes overage, also where the allowance permits none.
    #[serde(default)]
    pub allow_overage: bool,
    /// For staff: records a visit that has begun or is over. It is charged as with `allow_overage`, and no limit on booking applies.
    #[serde(default)]
    pub record_visit: bool,
    /// For staff: the net amount that the booking costs in place of its price. It may be 0, and spends no allowance.
    #[serde(default)]
    #[schema(example = "150.00")]
    pub agreed_amount: Option<String>,
    /// For staff: books despite opening hours, closures, notice, window, length, buffer and quotas.
    #[serde(default)]
    pub override_rules: bool,
    /// The most that this may add to what is invoiced, net, such as the `amount` of a check. If it
    /// would add more, nothing is booked, and the response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// A change of a booking. Omitted fields keep their values; a new start without an end keeps the length.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BookingChange {
    /// To which desk.
    #[serde(default)]
    #[schema(pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: Option<String>,
    /// From when.
    #[serde(default)]
    #[schema(format = DateTime)]
    pub starts_at: Option<String>,
    /// Until when.
    #[serde(default)]
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// For staff: whose booking it really was, once it is over. The title, description, answers and attendees are then erased.
    #[serde(default)]
    #[schema(pattern = "^usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub user: Option<String>,
    /// The new title; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 100)]
    pub title: Change<String>,
    /// The new description; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 1500)]
    pub description: Change<String>,
    /// With `false`, the attendees get no email about the new description. Any other change is still sent.
    #[serde(default)]
    pub send_description: Option<bool>,
    /// All answers from now on.
    #[serde(default)]
    #[schema(value_type = Option<Object>)]
    pub answers: Option<GivenAnswers>,
    /// All attendees from now on. Those who are added or removed are told.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Option<Vec<AttendeeRequest>>,
    /// For staff: corrects an outside customer's name or address, in a series for all dates. Those of another customer move it to them.
    #[serde(default)]
    pub guest: Option<GuestPatch>,
    /// For staff: the id of the outside customer who is invoiced for it from now on, or `new`.
    #[serde(default)]
    pub customer: Option<String>,
    /// For staff: the net amount that it costs from now on, or `null` for the usual price. Alone, it changes any booking of
    /// an open month. A booking that has one changes its time or desk only with this field.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "150.00")]
    pub agreed_amount: Change<String>,
    /// For staff: moves it despite opening hours, closures, notice, window, length, buffer and quotas.
    #[serde(default)]
    pub override_rules: bool,
    /// The most that this may add to what is invoiced, net, such as the `amount` of a check. If it
    /// would add more, nothing is booked, and the response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// A booking.
#[derive(Debug, Serialize, ToSchema)]
pub struct BookingBody {
    /// Its id.
    #[schema(example = "bkg_0000000002000")]
    pub id: String,
    /// The space's id.
    pub space: String,
    /// The hall's id.
    pub hall: String,
    /// The desk's id.
    pub desk: String,
    /// The desk's label.
    #[schema(example = "A-12")]
    pub desk_label: String,
    /// `desk`, `room` or `parking`.
    #[schema(example = "desk")]
    pub kind: String,
    /// The id of the user, or of a guest's host. The id in an anonymous booking belongs to no account.
    pub user: String,
    /// Whether it has been separated from its user, as the setting `anonymize_after_days` says.
    pub anonymous: bool,
    /// The booking's title.
    pub title: Option<String>,
    /// Its description; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// How to get in. Only in `GET /bookings/{id}`, for the user and staff, while the booking is confirmed and not over.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arrival_instructions: Option<String>,
    /// The guest, if it is for one.
    pub guest: Option<GuestBody>,
    /// For staff: the id of the outside customer, if it is for one; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<String>,
    /// From when, in the space's local time.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when, in the space's local time.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// The space's IANA time zone.
    pub time_zone: String,
    /// `active`, `past` or `cancelled`.
    #[schema(example = "active")]
    pub status: String,
    /// How many slots it covers.
    pub slots: u16,
    /// The whole slots that it is charged for, if it starts or ends within a slot, or was left after the cancellation deadline; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub charged: Option<ChargedTimeBody>,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// When it was cancelled, if it was.
    #[schema(format = DateTime)]
    pub cancelled_at: Option<String>,
    /// The group it belongs to, if any.
    pub group: Option<String>,
    /// The series it belongs to, if any.
    pub series: Option<String>,
    /// Counts its changes; the `ETag` is `"v<version>"`.
    pub version: u32,
    /// The log index of its last change.
    pub index: u64,
    /// The id of the desk's zone when the booking was placed, if it had one.
    pub zone: Option<String>,
    /// The `reason` that was given for cancelling it or for declining its change, or the `notice` of a bulk cancel.
    pub notice: Option<String>,
    /// The check-in window; `null` if no check-in is required.
    pub check_in: Option<CheckInWindowBody>,
    /// When its user checked in.
    #[schema(format = DateTime)]
    pub checked_in_at: Option<String>,
    /// Whether its user did not come in time, so that the desk is free again; such a booking is `past`.
    pub no_show: bool,
    /// The time at which the booking was released as a no-show.
    #[schema(format = DateTime)]
    pub released_at: Option<String>,
    /// The hold, if the booking still has to be confirmed.
    pub hold: Option<HoldBody>,
    /// `pending`, `approved` or `declined`, also for a request that has expired; `null` if it needs no approval or was withdrawn.
    pub approval: Option<String>,
    /// The place that stays reserved while a change is `pending`; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approved_as: Option<ApprovedAsBody>,
    /// The answers that staff have approved, if they have been changed since; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub approved_answers: Option<GivenAnswers>,
    /// `out_of_service`, `closed` or `partly_closed`, if staff have changed its desk or the opening hours so that it cannot be used; else left out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unavailable: Option<String>,
    /// The weight of its hours in a charge, in percent; left out if it is 100.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub charge_percent: Option<u16>,
    /// Whether staff have overridden a rule to give it its place.
    pub rules_overridden: bool,
    /// Whether staff have waived it. Time that is added afterwards is charged.
    pub waived: bool,
    /// Their reason, for its user and for staff; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waiver_reason: Option<String>,
    /// The answers to the desk's questions, by key.
    #[schema(value_type = Object)]
    pub answers: GivenAnswers,
    /// The people who are invited. An attendee does not see them.
    pub attendees: Vec<AttendeeBody>,
    /// What its time costs, net, without its extras. Only its holder and staff see it, and only
    /// where there are prices.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "40.00")]
    pub amount: Option<String>,
    /// The net amount that staff have agreed in place of its price. It is shown with `amount`; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "150.00")]
    pub agreed_amount: Option<String>,
    /// The id of the member, the team or the outside customer who is invoiced for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paid_by: Option<String>,
}

/// The time that a booking is charged for.
#[derive(Debug, Serialize, ToSchema)]
pub struct ChargedTimeBody {
    /// The start of its first slot.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// The end of its last slot.
    #[schema(format = DateTime)]
    pub ends_at: String,
}

/// How a running booking ends.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EndRequest {
    /// Whether the desk is free now, and not only after the running slot.
    #[serde(default)]
    pub at_once: bool,
}

/// The place that a booking returns to if its change is declined, taken back or not decided in time.
#[derive(Debug, Serialize, ToSchema)]
pub struct ApprovedAsBody {
    /// The desk's id.
    pub desk: String,
    /// From when.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
}

/// A booking that a waitlist offers. Confirm it through the waitlist entry.
#[derive(Debug, Serialize, ToSchema)]
pub struct HoldBody {
    /// The waitlist entry.
    pub wait: String,
    /// Until when it has to be confirmed; then it is cancelled.
    #[schema(format = DateTime)]
    pub expires_at: String,
}

/// The check-in window of a booking.
#[derive(Debug, Serialize, ToSchema)]
pub struct CheckInWindowBody {
    /// From when on.
    #[schema(format = DateTime)]
    pub opens_at: String,
    /// The check-in deadline, after which a no-show's desk is released.
    #[schema(format = DateTime)]
    pub closes_at: String,
}

/// Removes `user` from a request and parses it, if it is an email address. An id stays in place.
pub fn take_address(user: &mut Option<String>) -> Result<Option<Email>, Failure> {
    let Some(text) = user.take_if(|user| user.contains('@')) else {
        return Ok(None);
    };

    let mut fields = Fields::new();
    let address = fields.text("/user", &text);
    fields.finish(address).map(Some)
}

/// The fields by which a new booking or series is for an outside customer.
#[derive(Clone, Copy)]
pub(crate) struct ForCustomer<'a> {
    pub(crate) without_host: bool,
    pub(crate) has_guest: bool,
    pub(crate) customer: Option<&'a str>,
}

impl ForCustomer<'_> {
    /// The user to book for, given the one that the request names. Both are as [`optional`] returns.
    #[expect(clippy::option_option, reason = "the outer one says whether the field is valid")]
    pub(crate) fn user(
        self,
        named: Option<Option<UserId>>,
        fields: &mut Fields,
    ) -> Option<Option<UserId>> {
        if !self.without_host {
            if self.customer.is_some() {
                fields.refuse("/customer", "conflicting", "it goes only with `without_host`");
            }
            return named;
        }

        if !self.has_guest {
            fields.refuse("/guest", "missing", "name the customer who has no host");
        }
        if named != Some(None) {
            fields.refuse("/user", "conflicting", "a guest without a host has no user");
        }
        Some(Some(UserId::NOBODY))
    }

    pub(crate) fn choice(self) -> Result<Option<CustomerChoice>, Failure> {
        let mut fields = Fields::new();
        let choice = parse_choice(self.customer, &mut fields);
        fields.finish(Some(choice))
    }
}

impl BookingRequest {
    /// Parses who books which desk, and when.
    pub fn parse(&self) -> Result<NewBooking, Failure> {
        // An invalid field is noted in `fields` and becomes `None`. Parsing goes on, so that one
        // response can name all of them.
        let mut fields = Fields::new();
        let desk = fields.parse("/desk", &self.desk);
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));

        let user = self.for_customer().user(user, &mut fields);

        fields.finish_with(|| {
            Some(NewBooking { user: user?, desk: desk?, starts_at: starts_at?, ends_at: ends_at? })
        })
    }

    /// Parses the attendees, the description, the title and the guest. The service checks the
    /// answers.
    pub fn info(&self) -> Result<NewInfo, Failure> {
        let meeting = parse_meeting(self.description.as_deref(), &self.attendees)?;
        let NewInfo { title, guest, .. } = parse_info(self.title.as_deref(), self.guest.as_ref())?;
        Ok(NewInfo { title, guest, customer: Added(self.for_customer().choice()?), ..meeting })
    }

    pub fn agreed_amount(&self) -> Result<Option<Amount>, Failure> {
        parse_agreed(Change::set_or_keep(self.agreed_amount.as_deref())).map(Change::value)
    }

    fn for_customer(&self) -> ForCustomer<'_> {
        ForCustomer {
            without_host: self.without_host,
            has_guest: self.guest.is_some(),
            customer: self.customer.as_deref(),
        }
    }

    /// The exception from the rules that staff ask for. Recording a visit includes overage.
    pub fn exception(&self) -> Option<StaffException> {
        if self.record_visit {
            Some(StaffException::Visit)
        } else if self.allow_overage {
            Some(StaffException::Overage)
        } else {
            None
        }
    }
}

impl BookingChange {
    /// Parses the new desk and times of `booking`.
    pub fn parse(
        &self,
        booking: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Move, Failure> {
        let mut fields = Fields::new();
        if self.is_empty() {
            fields.refuse(
                "",
                "empty",
                "name a desk, a start or an end to move to, or a title, a description, answers or \
                 attendees",
            );
        }

        let desk = optional(self.desk.as_deref(), |text| fields.parse("/desk", text));
        let starts_at =
            optional(self.starts_at.as_deref(), |text| fields.instant("/starts_at", text));
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));

        let agreed_amount = parse_agreed(self.agreed_amount.as_deref())?;

        fields.finish_with(|| {
            Some(Move {
                agreed_amount,
                booking,
                desk: desk?,
                starts_at: starts_at?,
                ends_at: ends_at?,
                expected_version,
                overrides_rules: self.override_rules,
            })
        })
    }

    /// Parses the new user.
    pub fn user(&self) -> Result<Option<UserId>, Failure> {
        let mut fields = Fields::new();
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));
        fields.finish(user)
    }

    /// Parses the changes to the title, the description and the attendees. The service checks the
    /// answers.
    pub fn details(&self) -> Result<DetailsEdit, Failure> {
        let title = self.title.as_deref().try_and_then(|text| parse_title(Some(text)))?;
        let description =
            self.description.as_deref().try_and_then(|text| parse_description(Some(text)))?;

        let attendees = self.attendees.as_deref().map(parse_attendees).transpose()?;
        let is_silent = !description.is_keep() && self.send_description == Some(false);
        let guest = self.guest_change()?;
        Ok(DetailsEdit {
            title,
            answers: self.answers.clone(),
            description,
            is_silent,
            attendees,
            guest,
        })
    }

    fn guest_change(&self) -> Result<Option<GuestChange>, Failure> {
        let mut fields = Fields::new();
        let person = self.guest.as_ref().map(|guest| guest.parse("/guest", &mut fields));
        let customer = parse_choice(self.customer.as_deref(), &mut fields);

        let is_given = person.is_some() || customer.is_some();
        let change = GuestChange { person: person.unwrap_or_default(), customer };
        fields.finish(Some(is_given.then_some(change)))
    }

    /// Whether the request names nothing to change.
    fn is_empty(&self) -> bool {
        self.desk.is_none()
            && self.user.is_none()
            && self.starts_at.is_none()
            && self.ends_at.is_none()
            && self.title.is_keep()
            && self.answers.is_none()
            && self.description.is_keep()
            && self.attendees.is_none()
            && self.guest.is_none()
            && self.customer.is_none()
            && self.agreed_amount.is_keep()
    }
}

impl BookingBody {
    /// Converts a booking for a response, with its times in the space's time zone. The service has
    /// already left out what the reader may not see.
    pub fn show(shown: &ShownBooking) -> Self {
        let details = &shown.details;
        let booking = &details.booking;
        let time_zone = &details.time_zone;
        let local = |instant| show_instant(instant, time_zone);

        let check_in = booking.check_in.map(|window| CheckInWindowBody {
            opens_at: local(window.starts()),
            closes_at: local(window.ends()),
        });
        let hold = booking
            .hold
            .map(|hold| HoldBody { wait: hold.wait.to_string(), expires_at: local(hold.until) });
        let approved_as = booking.approved_as.as_ref().map(|place| ApprovedAsBody {
            desk: place.desk.to_string(),
            starts_at: local(place.interval.starts()),
            ends_at: local(place.interval.ends()),
        });
        let attendees = details
            .attendees
            .iter()
            .map(|attendee| AttendeeBody::show(attendee, time_zone))
            .collect();

        Self {
            id: booking.id.to_string(),
            space: booking.space.to_string(),
            hall: booking.hall.to_string(),
            desk: booking.desk.to_string(),
            desk_label: details.desk_label.to_string(),
            kind: booking.kind().name().to_owned(),
            user: booking.user.to_string(),
            anonymous: booking.is_anonymous(),
            title: details.title.as_ref().map(ToString::to_string),
            description: details.description.clone().map(String::from),
            arrival_instructions: None,
            amount: shown.cost.as_ref().map(|cost| cost.currency.text(cost.amount)),
            agreed_amount: shown
                .cost
                .as_ref()
                .and_then(|cost| Some(cost.currency.text(booking.agreed_amount.get()?))),
            paid_by: shown.cost.as_ref().and_then(|cost| Some(cost.paid_by?.to_string())),
            guest: GuestBody::show(details),
            customer: details.customer.map(|id| id.to_string()),
            starts_at: local(booking.interval.starts()),
            ends_at: local(booking.interval.ends()),
            time_zone: time_zone.to_string(),
            status: status_text(shown.status).to_owned(),
            slots: booking.slots,
            charged: Some(booking.paid_for()).filter(|paid| *paid != booking.interval).map(
                |whole| ChargedTimeBody {
                    starts_at: local(whole.starts()),
                    ends_at: local(whole.ends()),
                },
            ),
            charge_percent: booking.charge_percent.get(),
            created_at: local(booking.created_at),
            cancelled_at: booking.cancelled_at.map(local),
            group: booking.group.map(|group| group.to_string()),
            series: booking.series.map(|series| series.to_string()),
            version: booking.version,
            index: booking.index,
            zone: booking.zone.map(|zone| zone.to_string()),
            notice: details.notice.as_ref().map(ToString::to_string),
            check_in,
            checked_in_at: booking.checked_in_at.map(local),
            no_show: booking.released_at.is_some(),
            released_at: booking.released_at.map(local),
            hold,
            approval: booking.approval.and_then(Approval::name).map(str::to_owned),
            approved_as,
            approved_answers: details.approved_answers.as_deref().map(answers_by_key),
            unavailable: booking.unavailable.map(|reason| reason.name().to_owned()),
            rules_overridden: !booking.overrides().is_empty(),
            waived: booking.is_waived(),
            waiver_reason: details.waiver_reason.as_ref().map(ToString::to_string),
            answers: answers_by_key(&details.answers),
            attendees,
        }
    }
}

fn answers_by_key(answers: &[Answer]) -> GivenAnswers {
    answers.iter().map(|answer| (answer.key.to_string(), to_json(&answer.value))).collect()
}

pub fn status_text(status: BookingStatus) -> &'static str {
    match status {
        BookingStatus::Active => "active",
        BookingStatus::Past => "past",
        BookingStatus::Cancelled => "cancelled",
    }
}

pub fn parse_status(text: &str) -> Option<BookingStatus> {
    [BookingStatus::Active, BookingStatus::Past, BookingStatus::Cancelled]
        .into_iter()
        .find(|status| status_text(*status) == text)
}

/// Parses a field that may be left out.
///
/// Returns `Some(None)` if it is left out, `Some(Some(value))` if it is valid, and `None` if it is
/// invalid.
pub(crate) fn optional<T>(
    text: Option<&str>,
    parse: impl FnOnce(&str) -> Option<T>,
) -> Option<Option<T>> {
    match text {
        None => Some(None),
        Some(text) => parse(text).map(Some),
    }
}
