//! Asks the rules whether anybody could book at a place, and else which settings prevent it.
//!
//! The question is about an ordinary week. A closure or a change of the clocks concerns single dates.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use mesto_booking::Interval;
use mesto_booking::model::{
    DeskKind, MAX_DAYS_AHEAD, MIN_SLOT_MINUTES, Rules, Space, SpaceDetails,
};
use mesto_booking::rules::bookings::trial::Trial;
use mesto_booking::values::{Added, DAY_MINUTES, DAY_MS, LocalDate, Opening, OpeningHours};

use crate::shared::{MAX_NIGHTS, Schedule};

/// A setting that can rule out bookings.
pub(super) struct Setting {
    /// Where it stands in a space's document.
    pub(super) pointer: &'static str,
    /// Gives the first details the value that the second have.
    copy: fn(&mut SpaceDetails, &SpaceDetails),
}

macro_rules! rule {
    ($field:ident $(, $derived:ident)?) => {
        Setting {
            pointer: concat!("/rules/", stringify!($field)),
            copy: |to, from| {
                to.rules.$field = from.rules.$field;
                $(to.rules.$derived = from.rules.$derived;)?
            },
        }
    };
}

/// Where several sets of settings explain a conflict, the later settings are named.
static SETTINGS: [Setting; 12] = [
    Setting { pointer: "/slot_minutes", copy: copy_slots },
    Setting {
        pointer: "/opening_hours",
        copy: |to, from| to.opening_hours.clone_from(&from.opening_hours),
    },
    rule!(approval),
    rule!(book_running_slot),
    rule!(minimum_notice_minutes),
    rule!(days_ahead),
    rule!(shortest_minutes, shortest_slots),
    rule!(longest_minutes, longest_slots),
    rule!(open_bookings_per_user),
    rule!(hours_per_day),
    rule!(room_hours_per_day),
    rule!(hours_per_week),
];

fn copy_slots(to: &mut SpaceDetails, from: &SpaceDetails) {
    if to.slot_minutes != from.slot_minutes {
        let lengths = to.rules.lengths().map(|length| length.in_minutes(to.slot_minutes));
        to.rules = to.rules.with_lengths(lengths).on_grid(from.slot_minutes);
        to.slot_minutes = from.slot_minutes;
    }
}

impl Setting {
    pub(super) fn name(&self) -> &'static str {
        self.pointer.trim_start_matches("/rules").trim_start_matches('/')
    }
}

/// The slots, hours and rules at a place.
#[derive(Clone, PartialEq)]
pub(super) struct Settings {
    space: Space,
    kind: DeskKind,
}

impl Settings {
    /// `space` is the space as the place sees it.
    pub(super) fn of(mut space: Space, kind: DeskKind) -> Self {
        space.schedule_revision = 0;
        space.archived = Added(None);

        let details = &mut space.details;
        details.open = true;
        details.closures.clear();
        details.time_zone = "UTC".parse().expect("the name of a time zone");

        // A place without hours is closed on purpose. Its rules must still work once it opens.
        if details.opening_hours == OpeningHours::default() {
            details.opening_hours = always_open();
        }
        Self { space, kind }
    }

    pub(super) fn first_difference(
        &self,
        other: &Self,
        among: &[&'static Setting],
    ) -> Option<&'static Setting> {
        among.iter().copied().find(|setting| self.with(setting, &other.space.details) != *self)
    }

    /// Whether nobody can book here either, and the settings of another place's conflict are the same.
    pub(super) fn has_conflict_of(&self, other: &Self, conflict: &[&'static Setting]) -> bool {
        self.first_difference(other, conflict).is_none() && !self.allow_a_booking()
    }

    fn with(&self, setting: &Setting, from: &SpaceDetails) -> Self {
        let mut changed = self.clone();
        (setting.copy)(&mut changed.space.details, from);
        changed
    }

    /// Settings that together rule out every booking, of which none can be spared for that.
    pub(super) fn conflict(&self) -> Option<Vec<&'static Setting>> {
        if self.allow_a_booking() {
            return None;
        }

        let widest = SpaceDetails {
            slot_minutes: MIN_SLOT_MINUTES,
            opening_hours: always_open(),
            rules: Rules {
                days_ahead: MAX_DAYS_AHEAD,
                book_running_slot: Added(Some(true)),
                ..Rules::default()
            },
            ..self.space.details.clone()
        };

        // Lift each setting in turn, and put back those without which a booking passes.
        let mut remaining = self.clone();
        let mut conflict = Vec::new();
        for setting in &SETTINGS {
            let lifted = remaining.with(setting, &widest);
            if lifted == remaining {
                continue;
            }
            if lifted.allow_a_booking() {
                conflict.push(setting);
            } else {
                remaining = lifted;
            }
        }
        Some(conflict)
    }

    /// Tries the shortest booking from each slot of a week. A longer one passes no rule that its
    /// beginning would break.
    fn allow_a_booking(&self) -> bool {
        let schedule = Schedule::of(&self.space).expect("UTC is a known time zone");
        let trial = Trial::at(self.space.clone(), self.kind);
        let length = usize::from(self.space.details.rules.shortest_slots.unwrap_or(1).max(1));

        let dates = LocalDate::new(2024, 1, 1).expect("a date").onwards();
        let days: Vec<_> =
            dates.take(7 + usize::from(MAX_NIGHTS)).map(|date| schedule.slots(date)).collect();
        let starts_in_week = days.iter().take(7).map(Vec::len).sum();

        let slots = days.concat();
        let runs = slots.windows(length).take(starts_in_week).filter_map(|run| {
            Interval::new(run[0].interval.starts(), run[length - 1].interval.ends()).ok()
        });

        // Of the bookings with one shape, the latest in its day can be made with the most notice.
        let mut runs: Vec<_> = runs.collect();
        runs.sort_by_key(|run| Reverse(run.starts().as_ms() % DAY_MS));
        let mut tried = BTreeSet::new();
        runs.into_iter().any(|run| {
            let shape = Shape::of(run);
            !tried.contains(&shape)
                && schedule.place(run).is_some_and(|placement| {
                    tried.insert(shape);
                    trial.passes(&placement)
                })
        })
    }
}

/// All that the limits on hours can tell about a booking in UTC.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shape {
    WithinDay {
        length_ms: u64,
    },
    /// Its start decides how it is divided among days and weeks.
    Overnight(Interval),
}

impl Shape {
    fn of(booking: Interval) -> Self {
        if booking.ends() <= booking.starts().day().next().starts() {
            Self::WithinDay { length_ms: booking.length_ms() }
        } else {
            Self::Overnight(booking)
        }
    }
}

fn always_open() -> OpeningHours {
    let whole_day = Opening::new(0, DAY_MINUTES).and_then(|day| OpeningHours::daily(&[day]));
    whole_day.expect("a day can be open throughout")
}
