//! Booking limits that an admin sets for a space, and the overrides of zones.

use super::layout::{MAX_SLOT_MINUTES, MIN_SLOT_MINUTES, SpaceDetails};
use super::lengths::{Length, Lengths, fewest_slots, most_slots};
use crate::model::meetings::question::{self, check_questions};
use crate::model::{Invalid, Question};
use crate::values::{
    Added, AddedChange, AddedFlag, Change, Closure, Interval, Limit, LocalDate, MINUTE_MS,
    OpeningHours, codec, format, gate,
};
use serde::{Deserialize, Serialize};

/// How far ahead one may book unless set, in days.
pub const DEFAULT_DAYS_AHEAD: u16 = 30;
/// The most that `days_ahead` can be, in days.
pub const MAX_DAYS_AHEAD: u16 = 366;
/// The most that `minimum_notice_minutes` and `cancel_notice_minutes` can be (31 days).
pub const MAX_NOTICE_MINUTES: u32 = 31 * 1440;
/// The maximum of `buffer_minutes` (one day). It bounds the number of timetables that a buffer
/// reaches.
pub const MAX_BUFFER_MINUTES: u16 = 1440;

/// The most that the minutes of [`CheckIn`] can be (one day).
pub const MAX_CHECK_IN_MINUTES: u16 = 1440;

/// The most that `guests_per_member` can be.
pub const MAX_GUESTS_PER_MEMBER: u16 = 100;
/// The most closures that a space, or a zone, holds.
pub const MAX_CLOSURES: Limit = Limit::raised(KEPT_CLOSURES, 200);
/// Past closures are kept while there are no more than this in all, since each booking reads them.
const KEPT_CLOSURES: usize = 50;
/// The most bytes that the reasons in one record take together, before [`gate::RAISES_LIMITS`].
pub const MAX_REASONS_BYTES: usize = 6_000;

/// The limits of booking (rule 5 of the contract, and the settings for rule 6 and for cancelling).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rules {
    /// How long before its start a booking must be made.
    pub minimum_notice_minutes: u32,
    /// How many local days ahead of today one may book; 0 is today only.
    pub days_ahead: u16,
    /// The maximum number of slots in one booking. With `None`, only the opening hours limit it.
    pub longest_slots: Option<u16>,
    /// The most bookings of one user that haven't ended.
    pub open_bookings_per_user: Option<u16>,
    /// The most hours of one user in a local week, counted by where they start.
    pub hours_per_week: Option<u16>,
    /// The most guest bookings of one member in the space that have not ended. Unset or 0: only
    /// staff book for guests.
    pub guests_per_member: Added<7, u16>,
    /// The fewest slots in one booking; `None` is one.
    pub shortest_slots: Option<u16>,
    /// How long a desk stays empty between the bookings of two users. One user's bookings may
    /// touch: nobody else sits down in between, and one longer booking would be allowed as well.
    pub buffer_minutes: u16,
    /// How long before its start a booking can still be cancelled by its user, or be moved away
    /// from where it is.
    pub cancel_notice_minutes: u32,
    /// The check-in window; `None` if no check-in is needed.
    pub check_in: Option<CheckIn>,
    /// Whether members may book the slot that is running; `None` is no. Staff always may.
    pub book_running_slot: Added<7, bool>,
    /// Set if a booking that is released as a no-show still counts against allowances.
    pub charge_no_shows: AddedFlag<8>,
    /// Set if staff must approve the bookings of members.
    pub approval: AddedFlag<8>,
    /// Set if people without an account may ask for the rooms.
    pub public_requests: AddedFlag<8>,
    /// Set if the longest booking was stated in minutes. `longest_slots` is then derived from it.
    pub longest_minutes: Added<12, u16>,
    /// Likewise for `shortest_slots`.
    pub shortest_minutes: Added<12, u16>,
    /// The most hours of one user on a local date.
    pub hours_per_day: Added<12, u16>,
    /// The most hours of one user on a local date in all rooms of the space together. No zone or
    /// room overrides it.
    pub room_hours_per_day: Added<13, u16>,
}

/// The check-in window. A user who does not check in in time loses the desk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckIn {
    /// How long before a booking's start its user can check in.
    pub opens_minutes_before: u16,
    /// How long after its start the desk is free again if nobody came; at its end at the latest.
    pub release_minutes_after: u16,
}

impl CheckIn {
    /// The interval in which a booking's user can check in.
    ///
    /// # Panics
    /// `release_minutes_after` is 0, which [`Rules::validate`] refuses.
    pub fn window(self, booking: Interval) -> Interval {
        let opens = booking.starts().minus_ms(u64::from(self.opens_minutes_before) * MINUTE_MS);
        let closes = booking.starts().plus_ms(u64::from(self.release_minutes_after) * MINUTE_MS);
        Interval::new(opens, closes.min(booking.ends()))
            .expect("a desk is released after the start of a booking, which ends after it")
    }

    fn is_valid(self) -> bool {
        self.opens_minutes_before <= MAX_CHECK_IN_MINUTES
            && (1..=MAX_CHECK_IN_MINUTES).contains(&self.release_minutes_after)
    }
}

impl Default for Rules {
    fn default() -> Rules {
        Rules {
            minimum_notice_minutes: 0,
            days_ahead: DEFAULT_DAYS_AHEAD,
            longest_slots: None,
            open_bookings_per_user: None,
            hours_per_week: None,
            guests_per_member: Added(None),
            shortest_slots: None,
            buffer_minutes: 0,
            cancel_notice_minutes: 0,
            check_in: None,
            book_running_slot: Added(None),
            charge_no_shows: Added(None),
            approval: Added(None),
            public_requests: Added(None),
            longest_minutes: Added(None),
            shortest_minutes: Added(None),
            hours_per_day: Added(None),
            room_hours_per_day: Added(None),
        }
    }
}

impl Rules {
    /// Whether members may book the slot that is running. No notice can be given for it, so a
    /// minimum notice forbids it, and so does approval.
    pub fn offers_running_slot(&self) -> bool {
        self.book_running_slot.get() == Some(true)
            && self.minimum_notice_minutes == 0
            && self.approval.is_none()
    }

    /// Its limits of length, as they were stated.
    pub fn lengths(&self) -> Lengths {
        let stated = |slots, minutes| match minutes {
            Some(minutes) => Length::new(Change::Keep, Change::Set(minutes)),
            None => Length::of_slots(Change::to(slots)),
        };
        Lengths {
            longest: stated(self.longest_slots, *self.longest_minutes),
            shortest: stated(self.shortest_slots, *self.shortest_minutes),
        }
    }

    /// These rules, with each of the lengths that is not inherited.
    #[must_use]
    pub fn with_lengths(mut self, Lengths { longest, shortest }: Lengths) -> Rules {
        if longest.is_own() {
            self.longest_slots = longest.slots.value();
            self.longest_minutes = Added(longest.minutes.value());
        }
        if shortest.is_own() {
            self.shortest_slots = shortest.slots.value();
            self.shortest_minutes = Added(shortest.minutes.value());
        }
        self
    }

    /// These rules, with the lengths in minutes counted in slots of this length.
    #[must_use]
    pub fn on_grid(mut self, slot_minutes: u16) -> Rules {
        if let Some(minutes) = *self.longest_minutes {
            self.longest_slots = Some(most_slots(minutes, slot_minutes));
        }
        if let Some(minutes) = *self.shortest_minutes {
            // Rounding alone must not leave a place where no length can be booked.
            let is_in_order = Some(minutes) <= *self.longest_minutes;
            let most = self.longest_slots.filter(|_| is_in_order).unwrap_or(u16::MAX);
            self.shortest_slots = Some(fewest_slots(minutes, slot_minutes).min(most));
        }
        self
    }

    /// The field to blame when [`Self::validate`] fails.
    pub fn field_of(&self, invalid: Invalid) -> &'static str {
        match invalid {
            Invalid::LongestSlots if *self.longest_minutes == Some(0) => "longest_minutes",
            Invalid::ShortestSlots if self.shortest_minutes.is_some() => "shortest_minutes",
            _ => invalid.field(),
        }
    }

    pub fn validate(&self) -> Result<(), Invalid> {
        let longest = [self.longest_slots, *self.longest_minutes];
        let shortest = [self.shortest_slots, *self.shortest_minutes];
        let mut pairs = shortest.into_iter().zip(longest);
        let is_in_order = pairs.all(|(least, most)| most.is_none() || least <= most);

        (self.minimum_notice_minutes <= MAX_NOTICE_MINUTES).ok_or(Invalid::MinimumNotice)?;
        (self.days_ahead <= MAX_DAYS_AHEAD).ok_or(Invalid::DaysAhead)?;
        (!longest.contains(&Some(0))).ok_or(Invalid::LongestSlots)?;
        (self.guests_per_member.get() <= Some(MAX_GUESTS_PER_MEMBER))
            .ok_or(Invalid::GuestsPerMember)?;
        (!shortest.contains(&Some(0)) && is_in_order).ok_or(Invalid::ShortestSlots)?;
        (self.buffer_minutes <= MAX_BUFFER_MINUTES).ok_or(Invalid::BufferMinutes)?;
        (self.cancel_notice_minutes <= MAX_NOTICE_MINUTES).ok_or(Invalid::CancelNotice)?;
        self.check_in.is_none_or(CheckIn::is_valid).ok_or(Invalid::CheckIn)
    }
}

/// The rules that a zone has instead of its space's: each one that is set takes the place of the
/// space's, whole.
///
/// For a rule whose value is optional (no limit), `Some(None)` lifts the space's limit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneRules {
    /// See [`Rules::minimum_notice_minutes`].
    pub minimum_notice_minutes: Option<u32>,
    /// See [`Rules::days_ahead`].
    pub days_ahead: Option<u16>,
    pub lengths: Lengths,
    /// See [`Rules::open_bookings_per_user`]. A zone that sets it has a separate quota: its
    /// bookings count towards that quota instead of the space's.
    pub open_bookings_per_user: Option<Option<u16>>,
    /// See [`Rules::hours_per_week`]. A zone that sets it has a separate quota, as above.
    pub hours_per_week: Option<Option<u16>>,
    /// See [`Rules::hours_per_day`]. It is a separate quota too.
    pub hours_per_day: AddedChange<12, u16>,
    /// See [`Rules::guests_per_member`]. The member's guests in the whole space count towards it.
    pub guests_per_member: Added<7, u16>,
    /// See [`Rules::buffer_minutes`].
    pub buffer_minutes: Option<u16>,
    /// See [`Rules::cancel_notice_minutes`].
    pub cancel_notice_minutes: Option<u32>,
    /// See [`Rules::check_in`].
    pub check_in: Option<Option<CheckIn>>,
    /// The length of the zone's slots; `Some(None)` is the space's. See [`Self::over`] for `None`
    /// in a request.
    pub slot_minutes: Added<7, Option<u16>>,
    /// See [`Rules::book_running_slot`]; `Some(None)` and `None` as for the slot length.
    pub book_running_slot: Added<7, Option<bool>>,
    /// When the zone is open, in the space's local time.
    pub opening_hours: Option<OpeningHours>,
    /// Dates on which the zone doesn't open: these, not the space's.
    pub closures: Option<Vec<Closure>>,
    /// See [`Rules::approval`]; `Some(None)` and `None` as for the slot length, also in the next
    /// two.
    pub approval: Added<8, Option<bool>>,
    pub public_requests: Added<8, Option<bool>>,
    /// These questions, not the space's.
    pub questions: Added<8, Option<Vec<Question>>>,
}

impl ZoneRules {
    /// The limits in the zone of this space.
    pub fn limits(&self, space: &SpaceDetails) -> Rules {
        self.overlay(space.rules).on_grid(self.own_slot_minutes().unwrap_or(space.slot_minutes))
    }

    /// Puts its limits in place of the inherited ones. Lengths in minutes are not counted yet.
    pub fn overlay(&self, space: Rules) -> Rules {
        // A zone turns a rule on or off with a `bool`, while `Rules` has a field that is set or
        // not.
        let switch = |own: Added<8, Option<bool>>, of_space| {
            own.flatten().map_or(of_space, |is_on| Added(is_on.then_some(())))
        };

        Rules {
            minimum_notice_minutes: self
                .minimum_notice_minutes
                .unwrap_or(space.minimum_notice_minutes),
            days_ahead: self.days_ahead.unwrap_or(space.days_ahead),
            open_bookings_per_user: self
                .open_bookings_per_user
                .unwrap_or(space.open_bookings_per_user),
            hours_per_week: self.hours_per_week.unwrap_or(space.hours_per_week),
            guests_per_member: Added(self.guests_per_member.or(space.guests_per_member.get())),
            hours_per_day: Added(self.hours_per_day.applied_to(*space.hours_per_day)),
            buffer_minutes: self.buffer_minutes.unwrap_or(space.buffer_minutes),
            cancel_notice_minutes: self
                .cancel_notice_minutes
                .unwrap_or(space.cancel_notice_minutes),
            check_in: self.check_in.unwrap_or(space.check_in),
            book_running_slot: Added(self.own_running_slot().or(space.book_running_slot.get())),
            approval: switch(self.approval, space.approval),
            public_requests: switch(self.public_requests, space.public_requests),
            ..space.with_lengths(self.lengths)
        }
    }

    /// The length of the zone's slots, if it sets one.
    pub fn own_slot_minutes(&self) -> Option<u16> {
        self.slot_minutes.flatten()
    }

    /// Whether members may book the running slot, if the zone says so itself.
    pub fn own_running_slot(&self) -> Option<bool> {
        self.book_running_slot.flatten()
    }

    pub fn own_questions(&self) -> Option<&Vec<Question>> {
        self.questions.as_ref()?.as_ref()
    }

    /// The rules to store when a request replaces `old` with these. A field that came with format 7
    /// or later keeps its old value if the request does not name it, because older clients do not
    /// know it. `guests_per_member` cannot tell an omission from a removal, so the caller keeps it.
    pub fn over(self, old: Option<&ZoneRules>) -> ZoneRules {
        /// Takes the new value if there is one, and else the old. `Some(None)` means the space's
        /// rule, and is stored as `None`.
        fn kept<const FORMAT: u32, T>(
            new: Added<FORMAT, Option<T>>,
            old: Added<FORMAT, Option<T>>,
        ) -> Added<FORMAT, Option<T>> {
            Added(new.into_inner().or(old.into_inner()).filter(Option::is_some))
        }

        let old = old.cloned().unwrap_or_default();
        ZoneRules {
            slot_minutes: kept(self.slot_minutes, old.slot_minutes),
            book_running_slot: kept(self.book_running_slot, old.book_running_slot),
            approval: kept(self.approval, old.approval),
            public_requests: kept(self.public_requests, old.public_requests),
            questions: kept(self.questions, old.questions),
            ..self
        }
    }

    /// Whether the zone has opening hours or closures of its own.
    pub fn has_hours(&self) -> bool {
        self.opening_hours.is_some() || self.closures.is_some()
    }

    pub fn validate(&self) -> Result<(), Invalid> {
        self.validate_in(format::NEWEST)
    }

    /// As [`Self::validate`], with the limits of `format`.
    pub(crate) fn validate_in(&self, format: u32) -> Result<(), Invalid> {
        self.overlay(Rules::default()).validate()?;

        let is_valid = |minutes| (MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES).contains(&minutes);
        if !self.own_slot_minutes().is_none_or(is_valid) {
            return Err(Invalid::SlotMinutes);
        }

        check_closures(self.closures.as_deref().unwrap_or_default(), format)?;
        check_size(self, format)?;
        check_questions(self.own_questions().map_or(&[], Vec::as_slice), self, format)
    }
}

/// Checks that closures are in order of date, with each date once, and within the limit.
pub(super) fn check_closures(closures: &[Closure], format: u32) -> Result<(), Invalid> {
    let in_order = closures.windows(2).all(|pair| pair[0].date < pair[1].date);
    if closures.len() > MAX_CLOSURES.at(format) || !in_order {
        return Err(Invalid::Closures);
    }

    (gate::RAISES_LIMITS.is_enabled(format) || reasons_fit(closures)).ok_or(Invalid::ClosureReasons)
}

fn reasons_fit(closures: &[Closure]) -> bool {
    let reasons = closures.iter().filter_map(|closure| closure.reason.as_ref());
    reasons.map(|reason| reason.as_str().len()).sum::<usize>() <= MAX_REASONS_BYTES
}

/// Drops the oldest closures before `today`, until the rest would fit in any format. The statistics
/// of those days stay, because they follow the [former layouts](super::former).
pub fn make_room(closures: &mut Vec<Closure>, today: LocalDate) {
    let past = closures.partition_point(|closure| closure.date < today);
    let fits = |rest: &[Closure]| rest.len() <= KEPT_CLOSURES && reasons_fit(rest);
    let dropped = (0..past).find(|first| fits(&closures[*first..])).unwrap_or(past);
    closures.drain(..dropped);
}

/// Where values are limited, the closures leave no room for the longer encoding of a record with
/// newer fields.
pub(super) fn check_size(record: &impl Serialize, format: u32) -> Result<(), Invalid> {
    let is_newer = gate::KEEPS_LENGTHS.is_enabled(codec::format_of(&codec::encode(record)));
    (!is_newer || question::fits(record, format)).ok_or(Invalid::ClosureReasons)
}
