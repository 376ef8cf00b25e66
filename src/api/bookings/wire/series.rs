//! Request and response bodies of recurring bookings (series).

use mesto_service::meetings::questions::GivenAnswers;
use std::collections::BTreeSet;

use mesto_booking::{
    bookings::{
        group_and_series::MAX_OCCURRENCES,
        info::NewInfo,
        recurrence::{Frequency, MonthDay, Weekdays},
    },
    format::{Added, Since},
    meetings::Decision,
    spaces::calendar::LocalDate,
};
use mesto_service::{
    Failure,
    bookings::{
        recurrence::{AS_FIRST_DATE, Ends, MAX_INTERVAL, Pattern, RuleError},
        series::{NewSeries, ShownSeries},
        series_change::{Bound, SeriesEdit},
    },
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    booking::{BookingBody, optional},
    info::CancelRequest,
};
use crate::{
    meetings::wire::attendee::{AttendeeBody, AttendeeRequest, parse_attendees},
    spaces::wire::{given, parse_minute},
    wire::{Fields, show_instant},
};

const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// A recurring booking: all occurrences, or none. The recurrence is given by `every` and `until`, or by `rrule`.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesRequest {
    /// The desk's id.
    #[schema(example = "dsk_0000000002000", pattern = "^dsk_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$")]
    pub desk: String,
    /// When the first occurrence starts. All occurrences start at the same local time.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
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
    /// Until when: a local date, which counts, or a moment at which the last may start. At most 366 days after `starts_at`.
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
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeriesChangeRequest {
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
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 100)]
    pub title: Option<Option<String>>,
    /// All answers from now on.
    #[serde(default)]
    #[schema(value_type = Option<Object>)]
    pub answers: Option<GivenAnswers>,
    /// The new description; `null` removes it.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 1500)]
    pub description: Option<Option<String>>,
    /// All attendees from now on. Those who are added or removed are told.
    #[serde(default)]
    #[schema(max_items = 50)]
    pub attendees: Option<Vec<AttendeeRequest>>,
    /// The weekdays from now on, `mon` to `sun`. A booking on another one moves to a new weekday of its week, or is cancelled.
    #[serde(default)]
    #[schema(min_items = 1, max_items = 7)]
    pub weekdays: Option<Vec<String>>,
    /// The last local date. Later bookings are cancelled, and those after the former end are added.
    #[serde(default)]
    #[schema(example = "2026-06-30", format = Date)]
    pub until: Option<String>,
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
    /// When it repeats, as a recurrence rule of iCalendar whose last date is a local one. Dates that were left out are in it.
    #[schema(example = "FREQ=WEEKLY;BYDAY=MO,WE;UNTIL=20260430")]
    pub rrule: String,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// The title of its next booking, or else of its last.
    pub title: Option<String>,
    /// Likewise.
    pub description: Option<String>,
    /// Likewise.
    pub attendees: Vec<AttendeeBody>,
    /// Its bookings as they are now, in order of time as it was made; by start once a change has added some.
    pub bookings: Vec<BookingBody>,
}

impl SeriesRequest {
    pub fn parse(&self) -> Result<NewSeries, Failure> {
        let mut fields = Fields::new();
        let desk = fields.parse("/desk", &self.desk);
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));
        let user = optional(self.user.as_deref(), |text| fields.parse("/user", text));
        let pattern = self.pattern(&mut fields);
        let except = self.except(&mut fields);
        let end_field = match self.rrule {
            Some(_) => "/rrule",
            None => "/until",
        };
        let info = NewInfo {
            title: self.title.as_ref().and_then(|it| fields.text("/title", it)),
            description: Added(
                self.description.as_ref().and_then(|it| fields.text("/description", it)),
            ),
            attendees: Added(Some(parse_attendees(&self.attendees)?).filter(|it| !it.is_empty())),
            ..NewInfo::default()
        };
        let all = desk.zip(starts_at).zip(ends_at.zip(user));
        let all = all.zip(pattern.zip(except));
        fields.finish(all.map(|(((desk, starts_at), (ends_at, user)), (pattern, except))| {
            NewSeries {
                user,
                desk,
                starts_at,
                ends_at,
                pattern,
                except,
                end_field,
                info,
                answers: self.answers.clone(),
            }
        }))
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
        let parsed = rule.parse::<Pattern>();
        let refuse = |error| match error {
            RuleError::Unsupported => fields.refuse("/rrule", "unsupported", error),
            _ => fields.refuse("/rrule", "malformed", error),
        };
        parsed.map_err(refuse).ok()
    }

    fn spelled_out(&self, fields: &mut Fields) -> Option<Pattern> {
        let frequency = match self.every.as_deref() {
            Some("day") => Some(Frequency::Daily),
            Some("week") => Some(Frequency::Weekly),
            Some("month") => match self.weekdays.as_deref() {
                None => Some(Frequency::Monthly(Since, MonthDay::Date(AS_FIRST_DATE))),
                Some([_]) => Some(Frequency::Monthly(Since, MonthDay::Weekday(AS_FIRST_DATE))),
                Some(_) => {
                    fields.refuse(
                        "/weekdays",
                        "mismatch",
                        "a monthly series has one weekday, or none",
                    );
                    None
                }
            },
            Some(_) => {
                fields.refuse("/every", "malformed", "it is day, week or month");
                None
            }
            None => {
                fields.refuse("/every", "missing", "say every day, week or month, or a rule");
                None
            }
        };
        let ends = match self.until.as_deref() {
            Some(text) => until(fields, text),
            None => {
                fields.refuse("/until", "missing", "say until when");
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

    fn except(&self, fields: &mut Fields) -> Option<BTreeSet<LocalDate>> {
        let why = format!("at most {MAX_OCCURRENCES} dates are left out");
        if !fields.check_length("/except", self.except.len(), 0..=MAX_OCCURRENCES, why) {
            return None;
        }
        let dates = self.except.iter().enumerate();
        let dates: Vec<Option<LocalDate>> =
            dates.map(|(number, text)| fields.parse(&format!("/except/{number}"), text)).collect();
        dates.into_iter().collect()
    }
}

fn until(fields: &mut Fields, text: &str) -> Option<Ends> {
    match text.parse::<LocalDate>() {
        Ok(date) => Some(Ends::On(date)),
        Err(_) => fields.bound("/until", text).map(Ends::At),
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

fn bound(fields: &mut Fields, pointer: &str, text: Option<&str>) -> Option<Bound> {
    match text?.parse::<LocalDate>() {
        Ok(date) => Some(Bound::On(date)),
        Err(_) => fields.bound(pointer, text?).map(Bound::At),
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
    pub fn parse(&self) -> Result<SeriesEdit, Failure> {
        let mut fields = Fields::new();
        if [&self.desk, &self.start_time, &self.end_time, &self.until] == [&None; 4]
            && self.description.is_none()
            && self.attendees.is_none()
            && self.weekdays.is_none()
            && self.title.is_none()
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
            until: self.until.as_ref().and_then(|it| fields.parse("/until", it)),
            weekdays: self.weekdays.as_ref().and_then(|it| weekdays(&mut fields, it)),
            attendees: self.attendees.as_deref().map(parse_attendees).transpose()?,
            former_attendees: None,
            description: self
                .description
                .as_ref()
                .map(|it| fields.text("/description", it.as_ref()?)),
            desk: self.desk.as_ref().and_then(|text| fields.parse("/desk", text)),
            title: self.title.as_ref().map(|title| fields.text("/title", title.as_ref()?)),
        };
        fields.finish(Some(edit))
    }
}

impl SeriesBody {
    #[must_use]
    pub fn show(shown: &ShownSeries) -> Self {
        let (series, next) = (&shown.series, shown.next().map(|it| &it.details));
        let attendees = next.iter().flat_map(|it| &it.attendees);
        Self {
            title: next.and_then(|it| it.title.clone()).map(String::from),
            description: next.and_then(|it| it.description.clone()).map(String::from),
            attendees: attendees.map(|it| AttendeeBody::show(it, &shown.time_zone)).collect(),
            id: series.id.to_string(),
            space: series.space.to_string(),
            desk: series.desk.to_string(),
            user: series.user.to_string(),
            rrule: series.rule.to_string(),
            created_at: show_instant(series.created_at, &shown.time_zone),
            bookings: shown.bookings.iter().map(BookingBody::show).collect(),
        }
    }
}
