//! Booking rules and closures of spaces and zones, in requests and responses.

use crate::meetings::wire::question::{QuestionBody, parse_questions};
use mesto_booking::meetings::question::Question;
use mesto_booking::{
    format::Added,
    spaces::{
        calendar::{Closure, LocalDate},
        layout::{CheckIn, MAX_CLOSURES, Rules, ZoneRules},
    },
    text::TimeZoneName,
};
use mesto_service::spaces::layout::OptionalSetting;
use mesto_service::spaces::schedule::known_zone;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use super::hours::{HoursBody, parse_hours, show_hours};
use crate::wire::Fields;

/// A date on which a space or zone is closed.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClosureBody {
    /// The local date.
    #[schema(example = "2026-01-01", format = Date)]
    pub date: String,
    /// The last date, if the closure lasts several days. Responses list each date by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-01-08", format = Date)]
    pub until: Option<String>,
    /// The reason that is shown to users.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40)]
    pub reason: Option<String>,
}

/// The booking rules in a space.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct RulesBody {
    /// How long before its start a booking must be made.
    #[schema(maximum = 44640)]
    pub minimum_notice_minutes: u32,
    /// How many days ahead of today one may book.
    #[schema(maximum = 366)]
    pub days_ahead: u16,
    /// The most slots in one booking.
    pub longest_slots: Option<u16>,
    /// The most bookings of one user that have not ended.
    pub open_bookings_per_user: Option<u16>,
    /// The most hours of one user in a week.
    pub hours_per_week: Option<u16>,
    /// The most bookings for guests that one member can have at a time. 0, also if left out: only staff book for guests.
    #[schema(maximum = 100)]
    pub guests_per_member: u16,
    /// The fewest slots in one booking.
    #[schema(minimum = 1)]
    pub shortest_slots: Option<u16>,
    /// How long a desk stays empty between the bookings of two people. One person's bookings may touch.
    #[schema(maximum = 1440)]
    pub buffer_minutes: u16,
    /// How long before its start a booking can still be cancelled, or moved away, by its user; administrators may until it
    /// starts.
    #[schema(maximum = 44640)]
    pub cancel_notice_minutes: u32,
    /// The check-in window; `null` if no check-in is required.
    pub check_in: Option<CheckInBody>,
    /// Whether members may book the slot that is running; staff always may. If left out, a new space has `false` and an existing
    /// one keeps its value.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub book_running_slot: Option<bool>,
    /// Whether a booking that is released as a no-show still counts against allowances. If left out, a new space has `false` and an
    /// existing one keeps its value. A response has it only if it is `true`.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub charge_no_shows: Option<bool>,
    /// Whether staff must approve the bookings of members. It stays if it is left out, as do the next two, and a response has each only
    /// if it is set.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub approval: Option<bool>,
    /// Whether people without an account may ask for the rooms.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = bool, required = false)]
    pub public_requests: Option<bool>,
    /// The questions that a booking answers.
    #[serde(deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Vec<QuestionBody>, required = false, max_items = 5)]
    pub questions: Option<Vec<QuestionBody>>,
}

/// The check-in rule. A user who does not check in in time loses the desk.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CheckInBody {
    /// How many minutes before the start check-in opens.
    #[schema(maximum = 1440)]
    pub opens_minutes_before: u16,
    /// How long after its start the desk is free again if nobody came; at its end at the latest.
    #[schema(minimum = 1, maximum = 1440)]
    pub release_minutes_after: u16,
}

impl CheckInBody {
    fn parse(self) -> CheckIn {
        CheckIn {
            opens_minutes_before: self.opens_minutes_before,
            release_minutes_after: self.release_minutes_after,
        }
    }

    fn show(rule: CheckIn) -> Self {
        Self {
            opens_minutes_before: rule.opens_minutes_before,
            release_minutes_after: rule.release_minutes_after,
        }
    }
}

impl Default for RulesBody {
    fn default() -> Self {
        let mut body = Self::show(&Rules::default(), &[]);
        body.book_running_slot = None;
        body
    }
}

impl RulesBody {
    /// The rules that it leaves out, and that stay because older clients do not know them.
    pub(super) fn left_out(&self) -> impl Iterator<Item = OptionalSetting> + use<> {
        let rules = [
            (OptionalSetting::RunningSlot, self.book_running_slot.is_none()),
            (OptionalSetting::ChargeNoShows, self.charge_no_shows.is_none()),
            (OptionalSetting::Approval, self.approval.is_none()),
            (OptionalSetting::PublicRequests, self.public_requests.is_none()),
            (OptionalSetting::Questions, self.questions.is_none()),
        ];
        rules.into_iter().filter_map(|(setting, is_left_out)| is_left_out.then_some(setting))
    }

    pub(super) fn questions(&self, fields: &mut Fields) -> Added<8, Vec<Question>> {
        let questions = parse_questions(
            fields,
            "/rules/questions",
            self.questions.as_deref().unwrap_or_default(),
        );
        Added(Some(questions).filter(|it| !it.is_empty()))
    }

    pub(super) fn parse(&self) -> Rules {
        Rules {
            minimum_notice_minutes: self.minimum_notice_minutes,
            days_ahead: self.days_ahead,
            longest_slots: self.longest_slots,
            open_bookings_per_user: self.open_bookings_per_user,
            hours_per_week: self.hours_per_week,
            guests_per_member: Added(Some(self.guests_per_member).filter(|max| *max > 0)),
            shortest_slots: self.shortest_slots,
            buffer_minutes: self.buffer_minutes,
            cancel_notice_minutes: self.cancel_notice_minutes,
            check_in: self.check_in.map(CheckInBody::parse),
            book_running_slot: Added(self.book_running_slot.filter(|may| *may)),
            charge_no_shows: Added((self.charge_no_shows == Some(true)).then_some(())),
            approval: Added((self.approval == Some(true)).then_some(())),
            public_requests: Added((self.public_requests == Some(true)).then_some(())),
        }
    }

    pub(super) fn show(rules: &Rules, questions: &[Question]) -> Self {
        Self {
            minimum_notice_minutes: rules.minimum_notice_minutes,
            days_ahead: rules.days_ahead,
            longest_slots: rules.longest_slots,
            open_bookings_per_user: rules.open_bookings_per_user,
            hours_per_week: rules.hours_per_week,
            guests_per_member: rules.guests_per_member.unwrap_or(0),
            shortest_slots: rules.shortest_slots,
            buffer_minutes: rules.buffer_minutes,
            cancel_notice_minutes: rules.cancel_notice_minutes,
            check_in: rules.check_in.map(CheckInBody::show),
            book_running_slot: Some(rules.book_running_slot.get() == Some(true)),
            charge_no_shows: rules.charge_no_shows.map(|()| true),
            approval: rules.approval.map(|()| true),
            public_requests: rules.public_requests.map(|()| true),
            questions: (!questions.is_empty()).then(|| QuestionBody::show_all(questions)),
        }
    }
}

impl ClosureBody {
    pub(super) fn show(closure: &Closure) -> Self {
        Self {
            date: closure.date.to_string(),
            until: None,
            reason: closure.reason.as_ref().map(ToString::to_string),
        }
    }
}

/// A space's time zone, as the time-zone data spells it.
pub(super) fn parse_time_zone(fields: &mut Fields, text: &str) -> Option<TimeZoneName> {
    let named = fields.text("/time_zone", text)?;
    let known = known_zone(&named);
    if known.is_none() {
        let why = "there is no such IANA time zone; write it like Europe/Berlin";
        fields.refuse("/time_zone", "unknown_time_zone", why);
    }
    known
}

/// The closures of a space or a zone, in order of date.
pub(super) fn parse_closures(
    fields: &mut Fields,
    at: &str,
    body: &[ClosureBody],
) -> Option<Vec<Closure>> {
    let mut closures = Vec::new();
    for (number, closure) in body.iter().enumerate() {
        let at = format!("{at}/{number}");
        let first = closure_date(fields, &format!("{at}/date"), &closure.date);
        let last = match &closure.until {
            Some(until) => closure_date(fields, &format!("{at}/until"), until),
            None => first,
        };
        let reason = match &closure.reason {
            Some(reason) => Some(fields.text(&format!("{at}/reason"), reason)?),
            None => None,
        };
        let (first, last) = first.zip(last)?;
        let dates = (0..).map_while(|days| first.plus_days(days));
        let dates = dates.take_while(|date| *date <= last).take(MAX_CLOSURES + 1);
        closures.extend(dates.map(|date| Closure { date, reason: reason.clone() }));
        if last < first {
            let why = "it must not be before the first date";
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
        if first < last && closures.len() > MAX_CLOSURES {
            let why = format!("there can be at most {MAX_CLOSURES} closed dates in all");
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
    }
    closures.sort_by_key(|closure| closure.date);
    Some(closures)
}

fn closure_date(fields: &mut Fields, at: &str, text: &str) -> Option<LocalDate> {
    let why = "a closure is a whole date, YYYY-MM-DD, with `until` for several; for a part of a day, block the desks";
    let date = text.parse().map_err(|_| fields.refuse(at, "malformed", why));
    date.ok()
}

/// The rules that a zone has instead of its space's. One that is left out is the space's; `null`, where it is taken, lifts
/// the space's limit.
#[derive(Debug, Clone, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct ZoneRulesBody {
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u32, required = false, maximum = 44640)]
    pub minimum_notice_minutes: Option<u32>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 366)]
    pub days_ahead: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub longest_slots: Option<Option<u16>>,
    /// The most bookings of one user in this zone that have not ended. They do not count towards the space's limit.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>)]
    pub open_bookings_per_user: Option<Option<u16>>,
    /// The most hours of one user in this zone in a week. They do not count towards the space's limit.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>)]
    pub hours_per_week: Option<Option<u16>>,
    /// As the space's. The member's guests in the whole space count towards it.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 100)]
    pub guests_per_member: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 1)]
    pub shortest_slots: Option<Option<u16>>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u16, required = false, maximum = 1440)]
    pub buffer_minutes: Option<u16>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = u32, required = false, maximum = 44640)]
    pub cancel_notice_minutes: Option<u32>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<CheckInBody>)]
    pub check_in: Option<Option<CheckInBody>>,
    /// The length of the zone's slots; 1440 is from opening to closing. Unlike the other rules, it stays as it is if it is left
    /// out; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<u16>, minimum = 15, maximum = 1440)]
    pub slot_minutes: Option<Option<u16>>,
    /// As the space's. It too stays as it is if it is left out; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub book_running_slot: Option<Option<bool>>,
    /// As the space's. It stays if it is left out, as do the next two; `null` is the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub approval: Option<Option<bool>>,
    /// As the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<bool>)]
    pub public_requests: Option<Option<bool>>,
    /// These questions, and not the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Option<Vec<QuestionBody>>, max_items = 5)]
    pub questions: Option<Option<Vec<QuestionBody>>>,
    /// When the zone is open, whenever the space is.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = BTreeMap<String, Vec<Vec<String>>>, required = false)]
    pub opening_hours: Option<HoursBody>,
    /// Dates on which the zone does not open: these, and not the space's.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "given")]
    #[schema(value_type = Vec<ClosureBody>, required = false)]
    pub closures: Option<Vec<ClosureBody>>,
}

/// A member that is there, `null` or not.
pub(crate) fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    member: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(member).map(Some)
}

impl ZoneRulesBody {
    pub(super) fn parse(&self, fields: &mut Fields, at: &str) -> Option<ZoneRules> {
        let opening_hours = match &self.opening_hours {
            Some(hours) => Some(parse_hours(fields, &format!("{at}/opening_hours"), hours)?),
            None => None,
        };
        let closures = match &self.closures {
            Some(closures) => Some(parse_closures(fields, &format!("{at}/closures"), closures)?),
            None => None,
        };
        let rules = ZoneRules {
            minimum_notice_minutes: self.minimum_notice_minutes,
            days_ahead: self.days_ahead,
            longest_slots: self.longest_slots,
            shortest_slots: self.shortest_slots,
            open_bookings_per_user: self.open_bookings_per_user,
            hours_per_week: self.hours_per_week,
            guests_per_member: Added(self.guests_per_member),
            buffer_minutes: self.buffer_minutes,
            cancel_notice_minutes: self.cancel_notice_minutes,
            check_in: self.check_in.map(|rule| rule.map(CheckInBody::parse)),
            slot_minutes: Added(self.slot_minutes),
            book_running_slot: Added(self.book_running_slot),
            approval: Added(self.approval),
            public_requests: Added(self.public_requests),
            questions: Added(self.questions.as_ref().map(|own| {
                Some(parse_questions(fields, &format!("{at}/questions"), own.as_ref()?))
            })),
            opening_hours,
            closures,
        };
        match rules.validate() {
            Ok(()) => Some(rules),
            Err(invalid) => {
                let pointer = format!("{at}/{}", invalid.field());
                fields.refuse(&pointer, "out_of_range", invalid);
                None
            }
        }
    }

    pub(super) fn show(rules: &ZoneRules) -> Self {
        let closures = rules.closures.as_ref();
        Self {
            minimum_notice_minutes: rules.minimum_notice_minutes,
            days_ahead: rules.days_ahead,
            longest_slots: rules.longest_slots,
            open_bookings_per_user: rules.open_bookings_per_user,
            hours_per_week: rules.hours_per_week,
            guests_per_member: rules.guests_per_member.get(),
            shortest_slots: rules.shortest_slots,
            buffer_minutes: rules.buffer_minutes,
            cancel_notice_minutes: rules.cancel_notice_minutes,
            check_in: rules.check_in.map(|rule| rule.map(CheckInBody::show)),
            slot_minutes: rules.slot_minutes.get(),
            book_running_slot: rules.book_running_slot.get(),
            approval: rules.approval.get(),
            public_requests: rules.public_requests.get(),
            questions: rules.own_questions().map(|it| Some(QuestionBody::show_all(it))),
            opening_hours: rules.opening_hours.as_ref().map(show_hours),
            closures: closures.map(|closures| closures.iter().map(ClosureBody::show).collect()),
        }
    }
}
