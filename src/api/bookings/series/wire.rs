//! Request and response bodies of recurring bookings (series).

use mesto_service::Failure;
use mesto_service::shared::GivenAnswers;
use mesto_service::use_cases::bookings::series::recurrence::{AS_FIRST_DATE, MAX_INTERVAL};
use mesto_service::use_cases::{
    Adoption, Bound, Ends, NewSeries, Pattern, Rhythm, RuleError, SeriesEdit, ShownSeries,
};
use std::collections::BTreeSet;

use mesto_booking::model::{
    Decision, Frequency, Gap, Intent, MAX_OCCURRENCES, MonthDay, NewInfo, Weekdays,
};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{Added, BookingId, Change, LocalDate, Since};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::bookings::wire::amount::parse_agreed;
use crate::bookings::wire::booking::{BookingBody, ForCustomer, optional};
use crate::bookings::wire::info::{CancelRequest, GuestRequest, parse_info};
use crate::meetings::wire::attendee::{AttendeeBody, AttendeeRequest, parse_attendees};
use crate::spaces::wire::parse_minute;
use crate::wire::{Fields, show_instant};

const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// A recurring booking: all occurrences, or none. The recurrence is given by `every` and `until`, or by `rrule`.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "each is a field of the API")]
#[serde(deny_unknown_fields)]
pub struct SeriesRequest {
    /// The desk's id. Required without `booking`.
    #[serde(default)]
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: Option<String>,
    /// When the first occurrence starts. All occurrences start at the same local time. Required without `booking`.
    #[serde(default)]
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: Option<String>,
    /// When that ends. One slot if left out. All occurrences end at the same local time.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// `day`, `week` or `month`. A month repeats the date of `starts_at`, or with one of `weekdays` its week: the second Tuesday.
    #[serde(default)]
    #[schema(example = "week", pattern = "^(day|week|month)$")]
    pub every: Option<String>,
    /// How many days, weeks or months from one to the next, 1 to 52. 1 if left out. Weeks begin on Monday.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 52)]
    pub interval: Option<u8>,
    /// On these weekdays only: `mon` to `sun`. If left out, on every day, or on that of `starts_at`.
    #[serde(default)]
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Option<Vec<String>>,
    /// Until when: a local date, which counts, or a moment at which the last may start. Without `rolling` it is required, and at most 366 days after `starts_at`.
    #[serde(default)]
    #[schema(example = "2026-04-30")]
    pub until: Option<String>,
    /// Instead of these four: a recurrence rule of iCalendar, as far as they can say it, with `COUNT` or `UNTIL`.
    #[serde(default)]
    #[schema(example = "FREQ=WEEKLY;BYDAY=MO,WE;COUNT=10", min_length = 1, max_length = 200)]
    pub rrule: Option<String>,
    /// Local dates that are left out.
    #[serde(default)]
    #[schema(max_items = 106)]
    pub except: Vec<String>,
    /// The user to act for, by id or email address; defaults to the caller. Only for administrators and the space's front desk.
    #[serde(default)]
    #[schema(pattern = "^(usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}|[^@ ]+@[^@ ]+)$")]
    pub user: Option<String>,
    /// With `without_host`: the outside customer, who gets the emails and the link.
    #[serde(default)]
    pub guest: Option<GuestRequest>,
    /// For staff, beside `guest`: the series is for an outside customer, who is invoiced.
    #[serde(default)]
    pub without_host: bool,
    /// With `without_host`: the id of the customer who is invoiced, or `new`. If left out, the guest's address finds them, or else their name.
    #[serde(default)]
    #[schema(example = "new")]
    pub customer: Option<String>,
    /// With `without_host`: books despite opening hours, length and notice, and with an end also despite the window. Closures stay.
    #[serde(default)]
    pub override_rules: bool,
    /// The answers to the desk's `questions`, by key, for every booking.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
    /// The title of every booking.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100)]
    pub title: Option<String>,
    /// An agenda or a video link, as private as the title. It may have several lines.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 1500)]
    pub description: Option<String>,
    /// The people who are invited to every date of a room. Each gets one email, with one recurring event.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Vec<AttendeeRequest>,
    /// Whether dates beyond the booking window are booked as the window reaches them. A date that is refused then is skipped, and booked once that is possible.
    #[serde(default)]
    pub rolling: bool,
    /// Whether the dates that it books later may cost overage and use passes. Otherwise such a date is skipped.
    #[serde(default)]
    pub allow_overage: bool,
    /// For staff: the net amount that each date costs in place of its price, also those that are booked later.
    #[serde(default)]
    #[schema(example = "150.00")]
    pub agreed_amount: Option<String>,
    /// Whether an occurrence that is refused now is listed in `skipped`, instead of refusing all.
    #[serde(default)]
    pub skip_conflicts: bool,
    /// A single booking that becomes the first date. Its desk, time, user and details stand for those that are left out.
    #[serde(default)]
    #[schema(pattern = "^bkg_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub booking: Option<String>,
    /// The most that this may add to what is invoiced, net, such as the `amount` of a check. If it
    /// would add more, nothing is booked, and the response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// How to restore a series.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct SeriesRestoreRequest {
    /// Whether a date that is refused stays cancelled and is listed in `skipped`, instead of refusing all.
    pub skip_conflicts: bool,
}

/// The bookings of a series to decline.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct SeriesDeclineRequest {
    /// Only bookings that start at this time or later, or on this local date or later; all if omitted.
    pub from: Option<String>,
    /// Only bookings that start at this time or earlier, or on this local date or earlier.
    pub until: Option<String>,
    /// Why. The series' user is told.
    #[schema(min_length = 1, max_length = 280)]
    pub reason: Option<String>,
}

/// The first and the last of some bookings of a series.
type Range = (Option<Bound>, Option<Bound>);

/// The bookings of a series to cancel or to approve.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesCancelRequest {
    /// Only bookings that start at this time or later, or on this local date or later; all if omitted.
    #[serde(default)]
    #[schema(example = "2026-12-21")]
    pub from: Option<String>,
    /// Only bookings that start at this time or earlier, or on this local date or earlier.
    #[serde(default)]
    #[schema(example = "2027-01-01")]
    pub until: Option<String>,
}

/// A change of a series' upcoming bookings. Each keeps its date, and the values that are omitted.
#[derive(Debug, Default, PartialEq, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesChangeRequest {
    /// Hands the series and its upcoming bookings to this user, by id or email address. It comes without other fields.
    #[serde(default)]
    #[schema(pattern = "^(usr_[0-9a-f][0-9a-hjkmnp-tv-z]{12}|[^@ ]+@[^@ ]+)$")]
    pub user: Option<String>,
    /// Only bookings that start at this time or later, or on this local date or later; all if omitted.
    #[serde(default)]
    #[schema(example = "2026-04-01", min_length = 10, max_length = 35)]
    pub from: Option<String>,
    /// To which desk.
    #[serde(default)]
    #[schema(pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: Option<String>,
    /// The local start time. Without `end_time`, each booking keeps its length.
    #[serde(default)]
    #[schema(example = "10:00", pattern = "^[0-2][0-9]:[0-5][0-9]$")]
    pub start_time: Option<String>,
    /// The local end time, up to `24:00`. One before the start is on the next day, if that makes 12 hours or less.
    #[serde(default)]
    #[schema(example = "11:30", pattern = "^[0-2][0-9]:[0-5][0-9]$")]
    pub end_time: Option<String>,
    /// The new title; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 100)]
    pub title: Change<String>,
    /// All answers from now on.
    #[serde(default)]
    #[schema(value_type = Option<Object>)]
    pub answers: Option<GivenAnswers>,
    /// The new description; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 1500)]
    pub description: Change<String>,
    /// All attendees from now on. Those who are added or removed are told.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Option<Vec<AttendeeRequest>>,
    /// The weekdays from now on, `mon` to `sun`. A booking on another one moves to a new weekday of its week, or is cancelled.
    #[serde(default)]
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Option<Vec<String>>,
    /// The last local date. Later bookings are cancelled, and those after the former end are added. With `null`, it rolls on without an end.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "2026-06-30", format = Date)]
    pub until: Change<String>,
    /// `true` continues it, or makes it roll on: until `until`, or without an end if it did not roll before. `false` ends it with its booked dates, or books all until `until`.
    #[serde(default)]
    pub rolling: Option<bool>,
    /// Whether the dates that it books later may cost overage and use passes.
    #[serde(default)]
    pub allow_overage: Option<bool>,
    /// For staff: the net amount of each date from now on, or `null` for the usual price. A series that has one changes its
    /// times, days or desk only with this field.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "150.00")]
    pub agreed_amount: Change<String>,
    /// A new rhythm, as for a new series. It counts from the first date that changes.
    #[serde(default)]
    #[schema(example = "week", pattern = "^(day|week|month)$")]
    pub every: Option<String>,
    /// How many days, weeks or months from one to the next, 1 to 52. With a new `every`, 1 if left out.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 52)]
    pub interval: Option<u8>,
    /// Local dates to leave out. A booking on one of them is cancelled.
    #[serde(default)]
    #[schema(max_items = 106)]
    pub except: Vec<String>,
    /// Local dates to book after all, which were skipped, left out or cancelled.
    #[serde(default)]
    #[schema(max_items = 106)]
    pub include: Vec<String>,
    /// Whether a date that is refused is listed in `skipped`, instead of refusing all. A booking that cannot move stays where it is.
    #[serde(default)]
    pub skip_conflicts: bool,
    /// The most that this may add to what is invoiced, net, such as the `amount` of a check. If it
    /// would add more, nothing is booked, and the response is 409 `amount_exceeded`.
    #[serde(default)]
    #[schema(example = "40.00")]
    pub max_amount: Option<String>,
}

/// A series.
#[derive(Debug, Serialize, ToSchema)]
pub struct SeriesBody {
    /// Its id.
    #[schema(example = "srs_0000000002000")]
    pub id: String,
    /// The space's id.
    pub space: String,
    /// The id of the desk that it was made for.
    pub desk: String,
    /// The user's id.
    pub user: String,
    /// The outside customer's id, if it is for one; else left out. It then has no user.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub customer: Option<String>,
    /// When it repeats, as a recurrence rule of iCalendar whose last date is a local one. Dates that were left out are in it. A series without an end has no `UNTIL`.
    #[schema(example = "FREQ=WEEKLY;BYDAY=MO,WE;UNTIL=20260430")]
    pub rrule: String,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// The title of its next date, booked or not, or else of its last.
    pub title: Option<String>,
    /// Likewise.
    pub description: Option<String>,
    /// Likewise.
    pub attendees: Vec<AttendeeBody>,
    /// Its bookings as they are now, in order of time as it was made; by start once some were added. A long series lists the newest 212.
    pub bookings: Vec<BookingBody>,
    /// Whether dates beyond the booking window are booked as the window reaches them.
    pub rolling: bool,
    /// The local date up to which its dates are booked or skipped.
    #[schema(format = Date)]
    pub booked_until: String,
    /// The upcoming and recent dates that were refused.
    pub skipped: Vec<SkippedDateBody>,
    /// The upcoming and recent dates that were left out on request.
    pub except: Vec<String>,
    /// Why it books no further date now: `suspended`, `not_in_plan`, `no_shows`, `desk_removed`, or `refused` for any other lasting obstacle.
    pub stopped: Option<String>,
    /// The first day of a lasting obstacle, and its code. The series goes on when that has gone.
    pub interrupted: Option<SkippedDateBody>,
    /// Whether the dates that it books later may cost overage and use passes.
    pub allow_overage: bool,
}

/// A date of a series that was refused.
#[derive(Debug, Serialize, ToSchema)]
pub struct SkippedDateBody {
    /// The local date.
    #[schema(format = Date)]
    pub date: String,
    /// The code of the refusal. `quota_exceeded` also stands for overage or a pass that was not agreed to.
    /// `amount_exceeded` means that the price has risen.
    #[schema(example = "closed")]
    pub code: String,
}

impl SeriesRequest {
    /// The booking that is to become the first date.
    pub fn adopted(&self) -> Result<Option<BookingId>, Failure> {
        let mut fields = Fields::new();
        let booking = optional(self.booking.as_deref(), |text| fields.parse("/booking", text));
        fields.finish(booking)
    }

    /// Fills in the desk, the time and the user that the request leaves out.
    pub fn take_place_of(&mut self, adopted: &BookingDetails) {
        let booking = &adopted.booking;
        let show = |at| show_instant(at, &adopted.time_zone);
        self.desk.get_or_insert_with(|| booking.desk.to_string());
        self.user.get_or_insert_with(|| booking.user.to_string());
        if self.starts_at.is_none() {
            self.starts_at = Some(show(booking.interval.starts()));
            self.ends_at.get_or_insert_with(|| show(booking.interval.ends()));
        }
    }

    pub fn parse(&self) -> Result<NewSeries, Failure> {
        let adoption = |booking| Adoption { booking, expected_version: None, keeps_details: true };
        let adopts = self.adopted()?.map(adoption);

        let mut fields = Fields::new();
        for (pointer, value) in [("/desk", &self.desk), ("/starts_at", &self.starts_at)] {
            if value.is_none() {
                fields.refuse(pointer, "missing", "it is required without `booking`");
            }
        }
        let desk = self.desk.as_ref().and_then(|text| fields.parse("/desk", text));
        let starts_at = self.starts_at.as_ref().and_then(|text| fields.instant("/starts_at", text));
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));
        let for_customer = ForCustomer {
            without_host: self.without_host,
            has_guest: self.guest.is_some(),
            customer: self.customer.as_deref(),
        };
        let user = for_customer.user(user, &mut fields);
        let pattern = self.pattern(&mut fields);
        let except = dates(&mut fields, "/except", &self.except);

        let attendees = parse_attendees(&self.attendees)?;
        let description =
            self.description.as_ref().and_then(|text| fields.text("/description", text));
        let info = NewInfo {
            title: self.title.as_ref().and_then(|text| fields.text("/title", text)),
            description: Added(description),
            attendees: Added((!attendees.is_empty()).then_some(attendees)),
            customer: Added(for_customer.choice()?),
            ..parse_info(None, self.guest.as_ref())?
        };

        let agreed_amount = parse_agreed(Change::set_or_keep(self.agreed_amount.as_deref()))?;

        let series = || {
            Some(NewSeries {
                user: user?,
                desk: desk?,
                starts_at: starts_at?,
                ends_at: ends_at?,
                pattern: pattern?,
                except: except?,
                end_field: if self.rrule.is_some() { "/rrule" } else { "/until" },
                info,
                answers: self.answers.clone(),
                is_rolling: self.rolling,
                skips_conflicts: self.skip_conflicts,
                adopts,
                accepts_costs: self.allow_overage,
                overrides_rules: self.override_rules,
                agreed_amount,
            })
        };
        fields.finish(series())
    }

    fn pattern(&self, fields: &mut Fields) -> Option<Pattern> {
        let Some(rule) = &self.rrule else {
            return self.spelled_out(fields);
        };
        for (name, is_there) in [
            ("/every", self.every.is_some()),
            ("/interval", self.interval.is_some()),
            ("/weekdays", self.weekdays.is_some()),
            ("/until", self.until.is_some()),
        ] {
            if is_there {
                fields.refuse(name, "mismatch", "rrule replaces this field");
            }
        }
        let parsed = if self.rolling { Pattern::parse_with_open_end(rule) } else { rule.parse() };
        let refuse = |error| match error {
            RuleError::Unsupported => fields.refuse("/rrule", "unsupported", error),
            _ => fields.refuse("/rrule", "malformed", error),
        };
        parsed.map_err(refuse).ok()
    }

    fn spelled_out(&self, fields: &mut Fields) -> Option<Pattern> {
        let frequency = match self.every.as_deref() {
            Some(every) => frequency(fields, every, self.weekdays.as_deref()),
            None => {
                fields.refuse("/every", "missing", "say every day, week or month, or a rule");
                None
            }
        };
        let ends = match self.until.as_deref() {
            Some(text) => until(fields, text),
            None if self.rolling => Some(Ends::Never),
            None => {
                fields.refuse("/until", "missing", "say until when, or set `rolling`");
                None
            }
        };
        let weekdays = match &self.weekdays {
            Some(names) => weekdays(fields, names).map(Some),
            None => Some(None),
        };
        let interval = self.interval.unwrap_or(1);
        if !(1..=MAX_INTERVAL).contains(&interval) {
            fields.refuse("/interval", "out_of_range", RuleError::Interval);
        }
        let (frequency, (weekdays, ends)) = frequency.zip(weekdays.zip(ends))?;
        Pattern::new(frequency, interval, weekdays, ends).ok()
    }
}

/// Parses `every`. A month repeats the date, or with one weekday its week.
fn frequency(fields: &mut Fields, every: &str, weekdays: Option<&[String]>) -> Option<Frequency> {
    match (every, weekdays) {
        ("day", _) => Some(Frequency::Daily),
        ("week", _) => Some(Frequency::Weekly),
        ("month", None) => Some(Frequency::Monthly(Since, MonthDay::Date(AS_FIRST_DATE))),
        ("month", Some([_])) => Some(Frequency::Monthly(Since, MonthDay::Weekday(AS_FIRST_DATE))),
        ("month", Some(_)) => {
            fields.refuse("/weekdays", "mismatch", "a monthly series has one weekday, or none");
            None
        }
        _ => {
            fields.refuse("/every", "malformed", "it is day, week or month");
            None
        }
    }
}

/// Parses a list of local dates.
fn dates(fields: &mut Fields, pointer: &str, texts: &[String]) -> Option<BTreeSet<LocalDate>> {
    let why = format!("it has at most {MAX_OCCURRENCES} dates");
    if !fields.check_length(pointer, texts.len(), 0..=MAX_OCCURRENCES, why) {
        return None;
    }

    // Every date is parsed, so that all errors are reported.
    let parse =
        |(number, text): (usize, &String)| fields.parse(&format!("{pointer}/{number}"), text);
    let parsed: Vec<Option<LocalDate>> = texts.iter().enumerate().map(parse).collect();
    parsed.into_iter().collect()
}

fn until(fields: &mut Fields, text: &str) -> Option<Ends> {
    match bound(fields, "/until", Some(text))? {
        Bound::On(date) => Some(Ends::On(date)),
        Bound::At(at) => Some(Ends::At(at)),
    }
}

fn weekdays(fields: &mut Fields, names: &[String]) -> Option<Weekdays> {
    let day = |name: &String| WEEKDAYS.iter().zip(0..).find(|(known, _)| *known == name);
    let days: Option<Vec<u8>> = names.iter().map(|name| Some(day(name)?.1)).collect();
    let days = days.and_then(|days| Weekdays::new(days).ok());
    if days.is_none() {
        fields.refuse("/weekdays", "malformed", "they are mon to sun, at least one");
    }
    days
}

/// Parses a date or a time. An invalid one gets the error of the kind that it looks like.
fn bound(fields: &mut Fields, pointer: &str, text: Option<&str>) -> Option<Bound> {
    let text = text?;
    if text.contains(':') {
        fields.bound(pointer, text).map(Bound::At)
    } else {
        fields.parse(pointer, text).map(Bound::On)
    }
}

impl SeriesDeclineRequest {
    pub fn parse(&self) -> Result<(Range, Decision), Failure> {
        let (from, until, reason) = (self.from.clone(), self.until.clone(), self.reason.clone());
        Ok((
            SeriesCancelRequest { from, until }.parse()?,
            Decision::Decline(CancelRequest { reason }.parse()?),
        ))
    }
}

impl SeriesCancelRequest {
    pub fn parse(&self) -> Result<Range, Failure> {
        let mut fields = Fields::new();
        let from = bound(&mut fields, "/from", self.from.as_deref());
        let until = bound(&mut fields, "/until", self.until.as_deref());
        fields.finish(Some((from, until)))
    }
}

impl SeriesChangeRequest {
    /// The user to whom the request hands the series, if it does.
    pub fn successor(&self) -> Result<Option<&str>, Failure> {
        if self.user.is_some() && *self != (Self { user: self.user.clone(), ..Self::default() }) {
            return Err(Failure::field("/user", "mismatch", "a handover changes nothing else"));
        }
        Ok(self.user.as_deref())
    }

    pub fn parse(&self) -> Result<SeriesEdit, Failure> {
        let mut fields = Fields::new();
        if [&self.desk, &self.start_time, &self.end_time] == [&None; 3]
            && self.until.is_keep()
            && self.rolling.is_none()
            && self.allow_overage.is_none()
            && self.agreed_amount.is_keep()
            && self.every.is_none()
            && self.interval.is_none()
            && self.except.is_empty()
            && self.include.is_empty()
            && self.description.is_keep()
            && self.attendees.is_none()
            && self.weekdays.is_none()
            && self.title.is_keep()
            && self.answers.is_none()
        {
            fields.refuse(
                "",
                "empty",
                "name a desk, a start time, an end time, weekdays, an end, a title, a description, attendees or answers",
            );
        }
        let mut minute = |pointer, text: Option<&str>, last| {
            let minute = parse_minute(text?).filter(|minute| *minute <= last);
            if minute.is_none() {
                fields.refuse(pointer, "malformed", "it is a local time, HH:MM");
            }
            minute
        };
        let edit = SeriesEdit {
            replaces_answers: self.answers.is_some(),
            answers: self.answers.clone(),
            start_minute: minute("/start_time", self.start_time.as_deref(), 24 * 60 - 1),
            end_minute: minute("/end_time", self.end_time.as_deref(), 24 * 60),
            from: bound(&mut fields, "/from", self.from.as_deref()),
            until: match &self.until {
                Change::Keep => None,
                Change::Clear => Some(LocalDate::LAST),
                Change::Set(text) => fields.parse("/until", text),
            },
            rolling: self.rolling,
            accepts_costs: self.allow_overage,
            agreed_amount: parse_agreed(self.agreed_amount.as_deref())?,
            rhythm: self.rhythm(&mut fields),
            except: dates(&mut fields, "/except", &self.except).unwrap_or_default(),
            include: dates(&mut fields, "/include", &self.include).unwrap_or_default(),
            skips_conflicts: self.skip_conflicts,
            edited_from: None,
            shown_date: None,
            weekdays: self.weekdays.as_ref().and_then(|it| weekdays(&mut fields, it)),
            attendees: self.attendees.as_deref().map(parse_attendees).transpose()?,
            former_attendees: None,
            description: fields.text_change("/description", self.description.as_ref()),
            desk: self.desk.as_ref().and_then(|text| fields.parse("/desk", text)),
            title: fields.text_change("/title", self.title.as_ref()),
        };
        fields.finish(Some(edit))
    }

    fn rhythm(&self, fields: &mut Fields) -> Option<Rhythm> {
        if self.interval.is_some_and(|interval| !(1..=MAX_INTERVAL).contains(&interval)) {
            fields.refuse("/interval", "out_of_range", RuleError::Interval);
        }

        let weekdays = self.weekdays.as_deref();
        let frequency = self.every.as_ref().and_then(|every| frequency(fields, every, weekdays));
        let is_given = frequency.is_some() || self.interval.is_some();
        is_given.then_some(Rhythm { frequency, interval: self.interval })
    }
}

impl SeriesBody {
    pub fn show(shown: &ShownSeries) -> Self {
        let series = &shown.series;
        let next = shown.details();
        let attendees = next.iter().flat_map(|it| &it.attendees);
        let intent = series.intent.as_deref();
        let gaps = intent.map_or(&[][..], |intent| &intent.gaps);
        let skipped = |gap: &Gap| {
            Some(SkippedDateBody {
                date: gap.date.to_string(),
                code: gap.reason?.code().to_owned(),
            })
        };
        let left_out = gaps.iter().filter(|gap| gap.reason.is_none());

        Self {
            rolling: intent.is_some_and(|intent| intent.is_rolling),
            booked_until: intent
                .map_or(series.rule.until, |intent| intent.booked_until)
                .to_string(),
            skipped: gaps.iter().filter_map(skipped).collect(),
            except: left_out.map(|gap| gap.date.to_string()).collect(),
            stopped: intent.and_then(Intent::stop_reason).map(|reason| reason.name().to_owned()),
            interrupted: intent.and_then(|intent| intent.interruption.get()).map(|own| {
                SkippedDateBody { date: own.from.to_string(), code: own.reason.code().to_owned() }
            }),
            allow_overage: intent.is_some_and(|intent| intent.accepts_costs.is_some()),
            title: next.and_then(|it| it.title.clone()).map(String::from),
            description: next.and_then(|it| it.description.clone()).map(String::from),
            attendees: attendees.map(|it| AttendeeBody::show(it, &shown.time_zone)).collect(),
            id: series.id.to_string(),
            space: series.space.to_string(),
            desk: series.desk.to_string(),
            user: series.user.to_string(),
            customer: next.and_then(|it| it.customer).map(|id| id.to_string()),
            rrule: series.rule.to_string(),
            created_at: show_instant(series.created_at, &shown.time_zone),
            bookings: shown.bookings.iter().map(BookingBody::show).collect(),
        }
    }
}
