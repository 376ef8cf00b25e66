//! The intent of a series: what its organiser meant.
//!
//! Later dates are booked from it, and calendar events are written from it.
//!
//! A series has one or more [`Part`]s. Each has a rule, a desk and local times, and is one
//! recurring event in calendars. A change of "this and later dates" starts a new part.
//!
//! Every date of a rule is in one of three states:
//!
//! | state | where |
//! |---|---|
//! | booked, and perhaps moved or cancelled since | [`Intent::dates`] |
//! | left out, or skipped because it was refused | [`Intent::gaps`] |
//! | undecided, because the booking window has not reached it | after [`Intent::booked_until`] |
//!
//! The texts of a part and the attendees of a series are stored apart from the intent, so that no
//! stored reply holds them.

pub(crate) mod commands;
pub mod obstacles;
pub mod record;
pub mod recurrence;

pub use commands::{
    Handover, IntentChange, NewDate, NewIntent, RetryStep, RollStep, SeriesCommand,
};
pub use obstacles::Interruption;

use super::booking::Booking;
use crate::model::{Actor, Answer, Attendee, Limited, Refusal};
use crate::values::named::named;
use crate::values::{
    Added, AddedFlag, Amount, BookingId, Description, DeskId, Instant, Limit, LocalDate, MINUTE_MS,
    Since, SpaceId, Stamp, Title,
};
use record::Series;
use recurrence::Recurrence;
use serde::{Deserialize, Serialize};

/// The most parts of a series. A part is removed once its attendees would be erased.
pub const MAX_PARTS: Limit = Limit::raised(16, 100);
/// The most gaps of a series that are not over: more than a year of days.
pub const MAX_GAPS: Limit = Limit::raised(212, 400);
/// How many more dates a series may list while none is over. A change of its rule cancels the old
/// dates, which stay listed.
const MAX_SURPLUS_DATES: Limit = Limit::raised(0, 2 * record::MAX_OCCURRENCES);
/// The longest time from one date of a rule to the next. A rule that takes longer has ended.
const MAX_WAIT_DAYS: u32 = 5 * 366;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Intent {
    /// The `SEQUENCE` of its calendar events. Every write of the intent raises it.
    pub sequence: u32,
    /// Counts the changes of its parts and dates.
    pub version: u32,
    /// In order of their first dates; at least one.
    pub parts: Vec<Part>,
    /// The last date, or [`LocalDate::LAST`] for a series without an end.
    pub until: LocalDate,
    /// The dates of the rules are decided up to this one.
    pub booked_until: LocalDate,
    /// Its bookings. The oldest leave the list once it is full.
    pub dates: Vec<SeriesDate>,
    pub gaps: Vec<Gap>,
    /// Whether dates beyond the booking window are booked as the window reaches them.
    pub is_rolling: bool,
    /// Set while dates are undecided.
    pub next_roll: Option<NextRoll>,
    /// Whether it was booked or changed with overage. Format 10 took that as a consent for all dates.
    pub allows_overage: bool,
    /// Why it has ended for good, before the end that it was given.
    pub stopped: Option<StopReason>,
    /// When it was last continued after a stop. Earlier no-shows no longer count.
    pub resumed_at: Option<Instant>,
    pub last_cancellation: Option<Cancellation>,
    pub interruption: Added<11, Interruption>,
    /// Set while its first undecided date is refused, and nobody has been told yet.
    pub is_waiting: AddedFlag<11>,
    /// Set if the dates that it books by itself may cost overage and use passes.
    pub accepts_costs: AddedFlag<11>,
    /// The log index at which that was last agreed to, unless it was with the series. Those dates
    /// may have no higher price than there was then.
    pub agreed_index: Added<12, u64>,
    /// The log index of the last change that has given it new places.
    pub claimed_index: Added<11, u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// Names its calendar event. The first part of a series has 0.
    pub number: u16,
    /// It gives the dates from this one until the next part begins.
    pub from: LocalDate,
    pub template: Template,
    /// The template to return to, while staff have not decided on a change.
    pub former: Option<Template>,
    /// Whether calendars show its event as tentative.
    pub is_tentative: bool,
}

/// When and where the dates of a part take place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Template {
    /// It has no end of its own: see [`Intent::until`].
    pub rule: Recurrence,
    /// The date from which the rule counts its days, weeks or months.
    pub first: LocalDate,
    pub desk: DeskId,
    pub start_minute: u16,
    /// The length by the clock, so that the end keeps its local time when the clocks change.
    pub minutes: u16,
    /// Staff have approved the dates up to this one in advance.
    pub approved_until: Option<LocalDate>,
    /// The amount that staff have agreed for each date.
    pub agreed_amount: Added<13, Amount>,
}

/// One booking of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeriesDate {
    pub booking: BookingId,
    /// The date of the rule that it stands for. The booking may have moved to another.
    pub date: LocalDate,
    /// `None` if a change has taken its date out of the rule.
    pub part: Option<u16>,
    /// Set once it has differed from its part. Calendars then get it as an ordinary event.
    pub has_own_event: bool,
}

impl SeriesDate {
    /// Whether calendars have it as an occurrence of this part's event.
    pub fn is_in_event_of(&self, part: u16) -> bool {
        self.part == Some(part) && !self.has_own_event
    }
}

/// A date of a rule that does not take place as its part says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "StoredGap", into = "StoredGap")]
pub struct Gap {
    pub date: LocalDate,
    /// `None` if it was left out on request.
    pub reason: Option<SkipReason>,
    /// Whether the last cancellation has left it out, so that its Undo brings it back.
    pub is_restorable: bool,
    /// Whether staff have left it out. Their approval of later dates then does not cover it.
    pub is_by_staff: bool,
    /// Whether its booking is cancelled, and is restored when the obstacle goes.
    pub awaits_restore: bool,
}

/// A [`Gap`] as it is stored, in few bytes.
#[derive(Serialize, Deserialize)]
enum StoredGap {
    Refused(LocalDate, SkipReason),
    LeftOut { date: LocalDate, is_by_staff: bool },
    Restorable { date: LocalDate, is_by_staff: bool },
    Awaited(Since<11>, LocalDate, SkipReason),
}

impl From<Gap> for StoredGap {
    fn from(Gap { date, reason, is_restorable, is_by_staff, awaits_restore }: Gap) -> Self {
        match reason {
            Some(reason) if awaits_restore => Self::Awaited(Since, date, reason),
            Some(reason) => Self::Refused(date, reason),
            None if is_restorable => Self::Restorable { date, is_by_staff },
            None => Self::LeftOut { date, is_by_staff },
        }
    }
}

impl From<StoredGap> for Gap {
    fn from(stored: StoredGap) -> Self {
        match stored {
            StoredGap::Refused(date, reason) => Self::new(date, Some(reason)),
            StoredGap::Awaited(_, date, reason) => {
                Self { awaits_restore: true, ..Self::new(date, Some(reason)) }
            }
            StoredGap::LeftOut { date, is_by_staff } => {
                Self { is_by_staff, ..Self::new(date, None) }
            }
            StoredGap::Restorable { date, is_by_staff } => {
                Self { is_restorable: true, is_by_staff, ..Self::new(date, None) }
            }
        }
    }
}

impl Gap {
    pub fn new(date: LocalDate, reason: Option<SkipReason>) -> Self {
        Self { date, reason, is_restorable: false, is_by_staff: false, awaits_restore: false }
    }
}

/// The refusal of a date, as a position in `SKIP_CODES`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SkipReason(u8);

/// The [codes](Refusal::code) for which a date is skipped. The first stands for any other.
/// Positions are stored, so a new code goes at the end.
const SKIP_CODES: [&str; 25] = [
    "forbidden",
    "quota_exceeded",
    "space_closed",
    "desk_inactive",
    "off_grid",
    "outside_opening_hours",
    "closed",
    "in_the_past",
    "too_short_notice",
    "too_far_ahead",
    "too_long",
    "too_short",
    "not_in_plan",
    "teams_only",
    "desk_blocked",
    "desk_assigned",
    "slot_taken",
    "buffer_required",
    "user_already_booked",
    "over_capacity",
    "too_late_to_cancel",
    "email_unverified",
    "approval_required",
    "already_started",
    "amount_exceeded",
];

impl SkipReason {
    /// The date would have a cost that its user has not agreed to.
    pub const OVERAGE: Self = Self(1);
    /// The date would have a higher price than its user has agreed to.
    pub const HIGHER_PRICE: Self = Self(24);
    pub(crate) const NOT_IN_PLAN: Self = Self(12);
    pub(crate) const TAKEN: Self = Self(16);

    pub(crate) fn of(refusal: &Refusal) -> Self {
        let found = SKIP_CODES.iter().zip(0..).find(|(code, _)| **code == refusal.code());
        Self(found.map_or(0, |(_, position)| position))
    }

    /// Whether the date would be booked if its user agreed to the costs.
    pub fn is_for_costs(self) -> bool {
        matches!(self, Self::OVERAGE | Self::HIGHER_PRICE)
    }

    pub fn code(self) -> &'static str {
        SKIP_CODES.get(usize::from(self.0)).unwrap_or(&SKIP_CODES[0])
    }
}

/// When the leader next looks at a rolling series: at this time, or as soon as the space's schedule
/// has another revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextRoll {
    pub space: SpaceId,
    pub revision: u32,
    pub at: Instant,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StopReason {
    /// Its user is suspended or erased.
    Suspended,
    /// Its user's plan or team no longer includes the desk.
    NotInPlan,
    /// Nobody came to three dates in a row.
    NoShows,
    DeskRemoved,
    /// Its user has left, or has a long pause.
    Away(Since<11>),
    /// One date after another is refused for this reason.
    Refused(Since<11>, SkipReason),
}

named! { StopReason:
    StopReason::Suspended => "suspended",
    StopReason::NotInPlan | StopReason::Away(_) => "not_in_plan",
    StopReason::NoShows => "no_shows",
    StopReason::DeskRemoved => "desk_removed",
    StopReason::Refused(..) => "refused",
}

impl StopReason {
    /// Its name, or the code of the refusal.
    pub fn code(self) -> &'static str {
        match self {
            Self::Refused(_, reason) => reason.code(),
            _ => self.name(),
        }
    }
}

/// The last cancellation of several dates, for its Undo. Its bookings have its log index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    pub index: u64,
    pub actor: Actor,
    /// The end of the series before it.
    pub former_until: LocalDate,
    /// Set if it was of all dates from a day on.
    pub is_open_ended: AddedFlag<11>,
}

/// The texts that the dates of a part are booked with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartText {
    pub title: Option<Title>,
    pub description: Option<Description>,
    pub answers: Vec<Answer>,
}

/// A person who is invited to the dates of a series as they are booked, with their reply to the
/// whole series.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeriesAttendee {
    pub attendee: Attendee,
    pub from: LocalDate,
    /// [`LocalDate::LAST`] until they are removed.
    pub until: LocalDate,
}

impl SeriesAttendee {
    pub fn covers(&self, date: LocalDate) -> bool {
        (self.from..=self.until).contains(&date)
    }

    /// Whether they are invited on any of these days, and get emails about that.
    pub(crate) fn gets_emails(
        &self,
        series: &Series,
        (first, last): (LocalDate, LocalDate),
    ) -> bool {
        self.from.max(first) <= self.until.min(last)
            && self.attendee.is_invited()
            && self.attendee.gets_emails(series.user)
    }
}

/// The calendar event that an email about a series carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CalendarEvent {
    /// The recurring event of the part with this number.
    Part(u16, PartNews),
    /// The ordinary event of one date.
    Date,
}

/// The reason for an email with a part's event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PartNews {
    /// The email's booking has changed, and perhaps later ones.
    Dates,
    /// The part as a whole has changed, or dates have left it for other events.
    Updated,
    Skipped,
    Stopped,
    /// Dates that were refused are booked after all.
    Returned(Since<11>),
}

impl PartNews {
    pub const RETURNED: Self = Self::Returned(Since);
}

impl Template {
    pub fn falls_on(&self, date: LocalDate) -> bool {
        self.rule.falls_on(self.first, date)
    }

    /// Whether a booking has the desk and the time that the template gives to `date`. A booking
    /// during which the clocks change has not, and calendar programs might disagree about it.
    pub fn describes(&self, date: LocalDate, booking: &Booking) -> bool {
        self.falls_on(date)
            && booking.desk == self.desk
            && booking.local.date == date
            && booking.local.minute == self.start_minute
            && booking.interval.length_ms() == u64::from(self.minutes) * MINUTE_MS
    }

    /// Whether the other gives the same dates and desk, and a time within this one's.
    pub fn covers(&self, other: &Template) -> bool {
        let end = |own: &Template| own.start_minute.saturating_add(own.minutes);
        (self.rule, self.first, self.desk) == (other.rule, other.first, other.desk)
            && self.start_minute <= other.start_minute
            && end(other) <= end(self)
    }

    /// Whether both give the same dates, times and desk.
    pub fn has_places_of(&self, other: &Template) -> bool {
        let Template { approved_until, agreed_amount, .. } = *other;
        Template { approved_until, agreed_amount, ..*self } == *other
    }
}

impl Intent {
    /// The intent of a series with one part, and no dates yet.
    pub fn new(template: Template, until: LocalDate) -> Self {
        let part =
            Part { number: 0, from: template.first, template, former: None, is_tentative: false };
        Intent {
            sequence: 0,
            version: 0,
            parts: vec![part],
            until,
            booked_until: until,
            dates: Vec::new(),
            gaps: Vec::new(),
            is_rolling: false,
            next_roll: None,
            allows_overage: false,
            stopped: None,
            resumed_at: None,
            last_cancellation: None,
            interruption: Added(None),
            is_waiting: Added(None),
            accepts_costs: Added(None),
            agreed_index: Added(None),
            claimed_index: Added(None),
        }
    }

    pub fn part(&self, number: u16) -> Option<&Part> {
        self.parts.iter().find(|part| part.number == number)
    }

    /// The part that gives a date; the first part for a date before the series.
    pub fn part_on(&self, date: LocalDate) -> &Part {
        self.parts.iter().rfind(|part| part.from <= date).unwrap_or(&self.parts[0])
    }

    pub fn last_part(&self) -> &Part {
        self.part_on(LocalDate::LAST)
    }

    /// The last day on which a part can give a date; `None` if the calendar has no such day.
    pub fn end_of(&self, part: &Part) -> Option<LocalDate> {
        let mut from_this = self.parts.iter().skip_while(|other| other.number != part.number);
        match from_this.nth(1) {
            Some(next) => Some(next.from.previous()?.min(self.until)),
            None => Some(self.until),
        }
    }

    /// The first and the last day of a part that are undecided and before any interruption, if it
    /// has some.
    pub fn undecided_days(&self, part: &Part) -> Option<(LocalDate, LocalDate)> {
        let first = self.booked_until.plus_days(1)?.max(part.from);
        let mut last = self.end_of(part)?;
        if let Some(interruption) = self.interruption.get() {
            last = last.min(interruption.from.previous()?);
        }
        (first <= last).then_some((first, last))
    }

    /// Whether the booking window has still to reach some of its dates.
    pub fn has_undecided_days(&self) -> bool {
        self.booked_until < self.until
    }

    pub fn date_of(&self, booking: BookingId) -> Option<&SeriesDate> {
        self.dates.iter().find(|date| date.booking == booking)
    }

    /// Whether a date of a rule has a booking or is a gap.
    pub fn is_decided(&self, date: LocalDate) -> bool {
        self.dates.iter().any(|own| own.date == date && own.part.is_some())
            || self.gaps.iter().any(|gap| gap.date == date)
    }

    /// The dates that its rules give from a day on, until its end.
    pub fn dates_from(&self, day: LocalDate) -> impl Iterator<Item = LocalDate> {
        std::iter::successors(self.first_date_from(day), |date| {
            let next = self.next_candidate(*date)?;
            self.first_date_before(next, date.days_since_epoch() + 1 + MAX_WAIT_DAYS)
        })
    }

    fn first_date_from(&self, day: LocalDate) -> Option<LocalDate> {
        self.first_date_before(day, day.days_since_epoch() + MAX_WAIT_DAYS)
    }

    /// The first date from `day` on. `end` is in days since the epoch.
    fn first_date_before(&self, mut day: LocalDate, end: u32) -> Option<LocalDate> {
        while day <= self.until && day.days_since_epoch() < end {
            if self.part_on(day).template.falls_on(day) {
                return Some(day);
            }
            day = self.next_candidate(day)?;
        }
        None
    }

    /// The next day after this one that may be a date. Another part may begin before this one
    /// repeats.
    fn next_candidate(&self, day: LocalDate) -> Option<LocalDate> {
        let template = &self.part_on(day).template;
        let later_parts = self.parts.iter().map(|part| part.from).filter(|from| *from > day);
        later_parts.chain(template.rule.next_candidate(template.first, day)).min()
    }

    /// The dates that are still to be booked, in order.
    pub fn undecided_dates(&self) -> impl Iterator<Item = LocalDate> {
        let first = self.booked_until.plus_days(1);
        let dates = first.into_iter().flat_map(|first| self.dates_from(first));
        dates.filter(|date| !self.is_decided(*date))
    }

    /// Ends a rolling series before its undecided dates.
    pub(crate) fn end_with_booked_dates(&mut self) {
        self.until = self.booked_until;
        self.gaps.retain(|gap| gap.date <= self.until);
        self.next_roll = None;
        self.last_cancellation = None;
        self.version = self.version.wrapping_add(1);
    }

    /// Notes why a date does not take place, in place of an earlier reason.
    pub fn set_gap(&mut self, date: LocalDate, reason: Option<SkipReason>) {
        self.gaps.retain(|gap| gap.date != date);
        let position = self.gaps.partition_point(|gap| gap.date < date);
        self.gaps.insert(position, Gap::new(date, reason));
    }

    pub(crate) fn has_gap(&self, date: LocalDate) -> bool {
        self.gaps.iter().any(|gap| gap.date == date)
    }

    /// Whether another booking has taken the place of this one, after it was cancelled.
    pub fn is_replaced(&self, booking: BookingId) -> bool {
        self.date_of(booking).is_some_and(|own| {
            let mut others = self.dates.iter().filter(|other| other.booking != booking);
            own.part.is_none() && others.any(|other| other.date == own.date)
        })
    }

    /// Makes room by forgetting the oldest dates that are over.
    ///
    /// # Errors
    /// It is too large all the same.
    pub(crate) fn prune_to(&mut self, stamp: Stamp, max_dates: usize) -> Result<(), Refusal> {
        // No time zone is two days ahead, and a booking lasts at most eight.
        let is_over = |date: LocalDate| date.days_since_epoch() + 10 < stamp.now.day().number();
        self.gaps.retain(|gap| !is_over(gap.date));

        self.dates.sort_by_key(|date| (date.date, date.booking));
        let excess = self.dates.len().saturating_sub(max_dates);
        let over = self.dates.iter().take(excess).filter(|date| is_over(date.date)).count();
        self.dates.drain(..over);

        let limits = [
            (
                Limited::SeriesBookings,
                self.dates.len(),
                max_dates + MAX_SURPLUS_DATES.at(stamp.format),
            ),
            (Limited::SeriesGaps, self.gaps.len(), MAX_GAPS.at(stamp.format)),
            (Limited::SeriesParts, self.parts.len(), MAX_PARTS.at(stamp.format)),
        ];
        match limits.into_iter().find(|(_, count, max)| count > max) {
            Some((limited, _, max)) => Err(limited.refusal(max, stamp.format)),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::recurrence::*;
    use super::*;
    use proptest::prelude::*;

    fn any_template() -> impl Strategy<Value = Template> {
        let frequency = prop_oneof![
            Just(Frequency::Daily),
            Just(Frequency::Weekly),
            (-1..=31_i8).prop_map(|day| Frequency::Monthly(Since, MonthDay::Date(day))),
            (-1..=5_i8).prop_map(|nth| Frequency::Monthly(Since, MonthDay::Weekday(nth))),
        ];
        let interval = prop_oneof![0..=3_u8, 0..=52_u8];
        let choices = (frequency, interval, 1..128_u8, 0..7_u8, 20_000..21_000_u32);
        choices.prop_map(|(frequency, interval, weekdays, week_start, first)| Template {
            rule: Recurrence {
                frequency,
                interval,
                weekdays: weekdays.try_into().expect("some weekdays"),
                until: LocalDate::LAST,
                week_start: Added(Some(week_start)),
            },
            first: LocalDate::from_days(first).expect("a date"),
            desk: DeskId::from_number(1),
            start_minute: 0,
            minutes: 60,
            approved_until: None,
            agreed_amount: Added(None),
        })
    }

    proptest! {
        /// Replicas of every release must find the same dates.
        #[test]
        fn the_next_date_is_the_one_that_trying_every_day_finds(
            templates in [any_template(), any_template()],
            days in [20_000..22_000_u32, 19_900..22_000, 21_000..25_000],
        ) {
            let [from, day, until] = days.map(|day| LocalDate::from_days(day).expect("a date"));
            let mut intent = Intent::new(templates[0], until);
            intent.parts.push(Part { number: 1, from, template: templates[1], ..intent.parts[0] });

            let mut tried = day.onwards().take(MAX_WAIT_DAYS as usize).filter(|day| *day <= until);
            let expected = tried.find(|day| intent.part_on(*day).template.falls_on(*day));
            prop_assert_eq!(intent.first_date_from(day), expected);

            let second = expected.and_then(|date| intent.first_date_from(date.plus_days(1)?));
            prop_assert_eq!(intent.dates_from(day).nth(1), second);
        }
    }
}
