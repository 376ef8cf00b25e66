//! The golden commands and refusals of check-in and waitlists.

use mesto_booking::model::{
    BlockDraft, CheckIn, Command, DeskCode, Grid, Invalid, RecordKind, WantedDesks, ZonePlacements,
};
use mesto_booking::values::{
    Added, AddedChange, BlockId, BookingId, DeskId, HallId, KeySecret, SpaceId, UserId, WaitId,
};
use mesto_booking::{Actor, Interval, Placement, Refusal};

use crate::world::{local_of, moment, space_details};
use std::collections::BTreeSet;

/// Commands for both ways of checking in, and a booking without a check-in yet. `first` is the
/// index at which the first command is applied.
pub(crate) fn commands(first: u64) -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let desk = DeskId::from_number(0x5_0000);
    let space = SpaceId::from_number(0x3_0000);
    let mut details = space_details("nevsky");
    details.rules.check_in = Some(CheckIn { opens_minutes_before: 180, release_minutes_after: 15 });
    let create =
        |hour: u64| Command::CreateBooking { for_user: Some(user), desk, placement: place(hour) };
    let booking = BookingId::assigned(first + 2, 0);
    let secret = blake3::derive_key("mesto 2026 check-in codes of desks", &[9; 32]);
    vec![
        (
            "put_space_with_check_in",
            Actor::Operator,
            Command::PutSpace { space: Some(space), details, expected_revision: None },
        ),
        ("switch_desk_on", Actor::Operator, Command::SetDeskActive { desk, active: true }),
        ("create_for_check_in", Actor::Operator, create(8)),
        ("check_in", Actor::Operator, Command::CheckIn { booking }),
        (
            "check_in_at_desk",
            Actor::Member(user),
            Command::CheckInAtDesk { desk, code: DeskCode::of(&KeySecret::new(secret), desk) },
        ),
        ("create_and_wait", Actor::Operator, create(9)),
    ]
    .into_iter()
    .chain(waitlist_commands(first + 6))
    .collect()
}

/// Commands for three waitlist entries: one is promoted, one keeps waiting and one leaves.
fn waitlist_commands(first: u64) -> Vec<(&'static str, Actor, Command)> {
    let user = UserId::from_number(0x2_0000);
    let desk = DeskId::from_number(0x5_0000);
    let space = SpaceId::from_number(0x3_0000);
    let block = |first: u64, last: u64| Command::CreateBlock {
        spares_started: Default::default(),
        space,
        block: BlockDraft {
            desks: [desk].into(),
            interval: Interval::new(place(first).interval.starts(), place(last).interval.ends())
                .unwrap(),
            reason: None,
        },
        cancel_bookings: false,
        notice: Default::default(),
        closes: Default::default(),
    };
    let placements = |hour: u64| ZonePlacements { space: place(hour), zones: Vec::new() };
    let join = |hour: u64, hold: bool| Command::JoinWaitlist {
        answers: Default::default(),
        details: Default::default(),
        for_user: Some(user),
        wanted: WantedDesks {
            hall: HallId::from_number(0x4_0000),
            zone: None,
            desk: Some(desk),
            kind: Default::default(),
            features: BTreeSet::new(),
        },
        placements: placements(hour),
        hold,
        moves_booking: Default::default(),
    };
    let wait = |after: u64| WaitId::assigned(first + after, 0);
    let system = Actor::System;
    let operator = Actor::Operator;
    vec![
        ("block_to_wait_for", operator, block(12, 12)),
        ("block_to_wait_on", operator, block(14, 15)),
        ("join_waitlist", operator, join(12, true)),
        ("join_and_stay", operator, join(14, false)),
        ("join_and_leave", operator, join(15, false)),
        (
            "replace_waits",
            system,
            Command::ResolveWaitlist { space, waits: vec![(wait(3), Some(placements(14)))] },
        ),
        (
            "unblock_and_serve",
            operator,
            Command::DeleteBlock { space, block: BlockId::assigned(first, 0) },
        ),
        ("confirm_hold", operator, Command::ConfirmHold { wait: wait(2) }),
        ("leave_waitlist", operator, Command::LeaveWaitlist { wait: wait(4) }),
    ]
}

fn place(hour: u64) -> Placement {
    let starts = moment(1, hour * 60);
    Placement {
        space: SpaceId::from_number(0x3_0000),
        schedule_revision: 3,
        interval: Interval::new(starts, moment(1, hour * 60 + 60)).unwrap(),
        grid: Ok(Grid { slots: 1 }),
        bookable_from: moment(1, 0),
        overrides_rules: Added(None),
        agreed_amount: AddedChange::default(),
        week: Interval::new(moment(1, 0), moment(8, 0)).unwrap(),
        local: local_of(starts),
    }
}

/// Returns the refusals of check-in and waitlist commands.
pub(crate) fn refusals() -> Vec<Refusal> {
    vec![
        Refusal::CatchingUp,
        Refusal::CheckInOff,
        Refusal::CheckInTooEarly { opens_at: moment(2, 585) },
        Refusal::CheckInTooLate { closed_at: moment(2, 630) },
        Refusal::WrongDeskCode,
        Refusal::NoBookingHere,
        Refusal::SlotFree { desk: DeskId::from_number(0x5_0000) },
        Refusal::NothingHeld,
        Refusal::NotFound(RecordKind::Wait),
        Refusal::Invalid(Invalid::CheckIn),
    ]
}
