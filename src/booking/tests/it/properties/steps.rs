//! The steps of random histories, and their generators.

use mesto_booking::Interval;
use mesto_booking::model::{CheckIn, GridRefusal, Length, Lengths, Rules, ZoneRules};
use mesto_booking::values::Added;

use crate::world::moment;
use proptest::prelude::*;

/// How many users and desks there are.
pub(crate) const USERS: usize = 4;
pub(crate) const DESKS: usize = 4;

/// One step of a random history, in small numbers that meet each other often.
#[derive(Clone, Debug)]
pub(crate) enum Step {
    Create {
        actor: usize,
        for_user: Option<usize>,
        desk: usize,
        time: Time,
    },
    Move {
        actor: usize,
        booking: usize,
        desk: Option<usize>,
        time: Time,
        version: Option<u32>,
    },
    Cancel {
        actor: usize,
        booking: usize,
        version: Option<u32>,
    },
    CheckIn {
        actor: usize,
        booking: usize,
    },
    Bar {
        user: usize,
        disabled: bool,
    },
    /// To the front desk of one of the two spaces, to an admin, or back to a member.
    Promote {
        user: usize,
        role: usize,
    },
    SwitchDesk {
        desk: usize,
        active: bool,
    },
    SetRules {
        space: usize,
        open: bool,
        rules: Rules,
    },
    SetZone {
        rules: Box<ZoneRules>,
    },
    Block {
        desk: usize,
        time: Time,
        cancel: bool,
    },
    Unblock {
        block: usize,
    },
    Group {
        actor: usize,
        seats: Vec<(usize, Option<usize>)>,
        time: Time,
    },
    Series {
        actor: usize,
        for_user: Option<usize>,
        desk: usize,
        time: Time,
        days: Vec<u64>,
    },
    CancelGroupOrSeries {
        actor: usize,
        group_or_series: usize,
        from_hour: Option<u64>,
    },
    Wait {
        minutes: u64,
        away: bool,
    },
    Repeat {
        step: usize,
    },
}

/// An interval and its placement by the proposer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Time {
    pub(crate) starts_hour: u64,
    pub(crate) hours: u64,
    pub(crate) grid: Option<GridRefusal>,
    pub(crate) stale: bool,
}

impl Time {
    pub(crate) fn interval(self) -> Interval {
        Interval::new(
            moment(1, self.starts_hour * 60),
            moment(1, (self.starts_hour + self.hours) * 60),
        )
        .unwrap()
    }
}

fn a_time() -> impl Strategy<Value = Time> {
    let grid = prop_oneof![
        12 => Just(None),
        1 => Just(Some(GridRefusal::OffGrid)),
        1 => Just(Some(GridRefusal::OutsideOpeningHours)),
        1 => Just(Some(GridRefusal::Closed)),
    ];
    let hours = prop_oneof![8 => 1u64..4, 1 => 20u64..60, 1 => 165u64..172];
    (6u64..80, hours, grid, prop::bool::weighted(0.06))
        .prop_map(|(starts_hour, hours, grid, stale)| Time { starts_hour, hours, grid, stale })
}

fn some_rules() -> impl Strategy<Value = Rules> {
    (
        prop_oneof![2 => Just(0u32), 1 => 1u32..2_000],
        prop_oneof![3 => Just(30u16), 1 => 0u16..3],
        prop::option::weighted(0.3, 1u16..4),
        prop::option::weighted(0.3, 0u16..4),
        prop::option::weighted(0.3, 0u16..12),
        prop::option::weighted(0.2, 1u16..4),
        prop_oneof![2 => Just(0u16), 1 => 1u16..180, 1 => 1_400u16..=1_440],
        prop_oneof![1 => Just(0u32), 1 => 1u32..6_000],
        prop::option::weighted(0.7, (0u16..900, 1u16..100)),
    )
        .prop_map(
            |(
                notice,
                days_ahead,
                longest_slots,
                open,
                hours,
                shortest,
                buffer,
                cancel,
                check_in,
            )| Rules {
                guests_per_member: Default::default(),
                minimum_notice_minutes: notice,
                days_ahead,
                longest_slots,
                open_bookings_per_user: open,
                hours_per_week: hours,
                shortest_slots: shortest
                    .filter(|least| longest_slots.is_none_or(|most| *least <= most)),
                buffer_minutes: buffer,
                cancel_notice_minutes: cancel,
                book_running_slot: Added((days_ahead % 2 == 0).then_some(true)),
                check_in: check_in.map(|(opens_minutes_before, release_minutes_after)| CheckIn {
                    opens_minutes_before,
                    release_minutes_after,
                }),
                charge_no_shows: Default::default(),
                approval: Default::default(),
                public_requests: Default::default(),
                ..Rules::default()
            },
        )
}

/// Rules of a zone: each of some rules is its own, or left to the space.
fn some_zone_rules() -> impl Strategy<Value = ZoneRules> {
    (some_rules(), prop::collection::vec(prop::bool::weighted(0.35), 10)).prop_map(
        |(rules, own)| ZoneRules {
            minimum_notice_minutes: own[0].then_some(rules.minimum_notice_minutes),
            days_ahead: own[1].then_some(rules.days_ahead),
            lengths: Lengths {
                longest: Length::of_slots(own[2].then_some(rules.longest_slots).into()),
                shortest: Length::of_slots(own[3].then_some(rules.shortest_slots).into()),
            },
            open_bookings_per_user: own[4].then_some(rules.open_bookings_per_user),
            hours_per_week: own[5].then_some(rules.hours_per_week),
            buffer_minutes: own[6].then_some(rules.buffer_minutes),
            cancel_notice_minutes: own[7].then_some(rules.cancel_notice_minutes),
            check_in: own[8].then_some(rules.check_in),
            slot_minutes: Default::default(),
            hours_per_day: Default::default(),
            book_running_slot: Added(Some(own[9].then_some(rules.book_running_slot.is_some()))),
            guests_per_member: Default::default(),
            opening_hours: None,
            closures: None,
            approval: Default::default(),
            public_requests: Default::default(),
            questions: Default::default(),
        },
    )
}

pub(crate) fn a_step() -> impl Strategy<Value = Step> {
    // One more than there are: some users, desks and bookings don't exist.
    let actor = || prop_oneof![12 => 0..USERS, 1 => Just(USERS), 6 => Just(USERS + 1)];
    let desk = || prop_oneof![20 => 0..DESKS, 1 => Just(DESKS)];
    let guest = || prop_oneof![3 => Just(None), 1 => (0..=USERS).prop_map(Some)];
    let version = || prop::option::weighted(0.2, 1u32..4);
    prop_oneof![
        12 => (actor(), guest(), desk(), a_time())
            .prop_map(|(actor, for_user, desk, time)| Step::Create { actor, for_user, desk, time }),
        6 => (actor(), 0usize..12, prop::option::of(desk()), a_time(), version())
            .prop_map(|(actor, booking, desk, time, version)| Step::Move { actor, booking, desk, time, version }),
        4 => (actor(), 0usize..12, version())
            .prop_map(|(actor, booking, version)| Step::Cancel { actor, booking, version }),
        10 => (prop_oneof![1 => actor(), 2 => Just(USERS + 1)], 0usize..6).prop_map(|(actor, booking)| Step::CheckIn { actor, booking }),
        1 => (0..USERS, any::<bool>()).prop_map(|(user, disabled)| Step::Bar { user, disabled }),
        2 => (0..USERS, 0usize..5).prop_map(|(user, role)| Step::Promote { user, role }),
        1 => (0..DESKS, prop::bool::weighted(0.7)).prop_map(|(desk, active)| Step::SwitchDesk { desk, active }),
        2 => (0usize..2, prop::bool::weighted(0.8), some_rules())
            .prop_map(|(space, open, rules)| Step::SetRules { space, open, rules }),
        2 => some_zone_rules().prop_map(|rules| Step::SetZone { rules: Box::new(rules) }),
        2 => (0..DESKS, a_time(), any::<bool>())
            .prop_map(|(desk, time, cancel)| Step::Block { desk, time, cancel }),
        1 => (0usize..6).prop_map(|block| Step::Unblock { block }),
        2 => (actor(), prop::collection::vec((desk(), prop::option::of(0..=USERS)), 0..4), a_time())
            .prop_map(|(actor, seats, time)| Step::Group { actor, seats, time }),
        2 => (actor(), guest(), desk(), a_time(), prop::collection::btree_set(0u64..5, 0..4))
            .prop_map(|(actor, for_user, desk, time, days)| {
                let days = days.into_iter().collect();
                Step::Series { actor, for_user, desk, time, days }
            }),
        1 => (actor(), 0usize..5, prop::option::of(0u64..120))
            .prop_map(|(actor, group_or_series, from_hour)| Step::CancelGroupOrSeries { actor, group_or_series, from_hour }),
        2 => (1u64..600, prop::bool::weighted(0.1))
            .prop_map(|(minutes, away)| Step::Wait { minutes, away }),
        2 => (0usize..40).prop_map(|step| Step::Repeat { step }),
    ]
}
