//! Golden bytes of what format 10 adds for series, and for the Undo of a move.

use mesto_booking::model::{
    CalendarEvent, Cancellation, DetailsChange, EventKind, Frequency, Gap, Handover, Intent,
    IntentChange, Interruption, LinkAction, MoveTo, NewDate, NewIntent, NextRoll, PartNews,
    Recurrence, Refusal, RetryStep, RollStep, SeriesCommand, SeriesDate, Shift, SkipReason,
    StopReason, Template, Topic, WaitNews, Weekdays,
};
use mesto_booking::values::{Added, BookingId, DeskId, LocalDate, SeriesId, Since, UserId};
use mesto_booking::{Actor, Command};

use super::{Golden, placement};

pub(super) fn template() -> Template {
    let first = placement().local.date;
    let rule = Recurrence {
        frequency: Frequency::Weekly,
        interval: 2,
        weekdays: Weekdays::of(first),
        until: LocalDate::LAST,
        week_start: Added(None),
    };
    let desk = DeskId::from_number(7);
    Template {
        rule,
        first,
        desk,
        start_minute: 540,
        minutes: 90,
        approved_until: Some(first),
        agreed_amount: Added(None),
    }
}

#[test]
fn the_intent_and_its_commands_keep_their_bytes() {
    let mut golden = Golden::open("series");
    let placement = placement();
    let date = placement.local.date;
    let booking = BookingId::from_number(9);
    let series = SeriesId::from_number(13);
    let to = (booking, MoveTo { desk: None, placement, placed_from: 3 });
    let next = Some(NextRoll { space: placement.space, revision: 2, at: placement.bookable_from });

    let cancellation = Cancellation {
        index: 5,
        actor: Actor::Operator,
        former_until: date,
        is_open_ended: Added(None),
    };
    let mut intent = Intent {
        dates: vec![SeriesDate { booking, date, part: Some(0), has_own_event: true }],
        next_roll: next,
        stopped: Some(StopReason::NoShows),
        last_cancellation: Some(cancellation),
        ..Intent::new(template(), date)
    };
    intent.set_gap(date, None);
    let dates = vec![NewDate { date, placement }];

    let new = NewIntent {
        template: template(),
        until: date,
        is_rolling: true,
        left_out: vec![date],
        skips_conflicts: false,
        adopts: Some(to),
        accepts_costs: Added(None),
    };
    let change = IntentChange {
        intent,
        from: date,
        answers: None,
        dropped: vec![booking],
        added: dates.clone(),
        skips_conflicts: true,
    };
    golden.pin("new_intent", new);
    golden.pin("intent_change", change);

    let roll = SeriesCommand::Roll(RollStep { series, version: 4, dates, next });
    let restore = SeriesCommand::Restore { series, dates: vec![to], skips_conflicts: true };
    golden.pin("roll", Command::from(roll));
    golden.pin("restore", Command::from(restore));
    golden.pin("undo_move", Command::UndoMove { since: Since, booking, places: vec![to] });
    golden.pin("too_late_to_undo", Refusal::TooLateToUndo);

    let event = Added(Some(CalendarEvent::Part(1, PartNews::Skipped)));
    let topic = Topic::Changed;
    let due = EventKind::SeriesEmailDue {
        since: Since,
        series,
        booking,
        number: Some(2),
        topic,
        event,
        former_user: Added(None),
    };
    golden.pin("series_email_due", due);
    golden.pin("user_email_due", EventKind::UserEmailDue { since: Since, booking });
}

#[test]
fn obstacles_and_retries_keep_their_bytes() {
    let mut golden = Golden::open("series_retries");
    let placement = placement();
    let date = placement.local.date;

    let reason = StopReason::Refused(Since, SkipReason::OVERAGE);
    let is_open_ended = Added(Some(()));
    let cancellation =
        Cancellation { index: 5, actor: Actor::Operator, former_until: date, is_open_ended };
    let intent = Intent {
        gaps: vec![Gap { awaits_restore: true, ..Gap::new(date, Some(SkipReason::OVERAGE)) }],
        interruption: Added(Some(Interruption { from: date, reason })),
        stopped: Some(StopReason::Away(Since)),
        last_cancellation: Some(cancellation),
        is_waiting: Added(Some(())),
        accepts_costs: Added(Some(())),
        claimed_index: Added(Some(6)),
        ..Intent::new(template(), date)
    };
    golden.pin("interrupted_intent", intent);

    let dates = vec![NewDate { date, placement }];
    let series = SeriesId::from_number(13);
    let step = RetryStep { series, version: 4, gaps: dates.clone(), undecided: dates };
    golden.pin("retry", Command::from(SeriesCommand::Retry(Since, step)));
    golden.pin("returned", PartNews::RETURNED);

    let to = MoveTo { desk: None, placement, placed_from: 3 };
    let dates = vec![(BookingId::from_number(9), to)];
    let handover = Handover { series, user: UserId::from_number(2), dates };
    golden.pin("hand_over", Command::from(SeriesCommand::HandOver(Since, handover)));

    let booking = BookingId::from_number(9);
    let shift = Shift {
        booking,
        is_of_approved_place: true,
        from: (placement.interval, placement.local),
        to: placement,
        local_if_stays: placement.local,
        is_silent: false,
    };
    golden.pin("shift_bookings", Command::ShiftBookings { since: Since, shifts: vec![shift] });
    let silent = DetailsChange { is_silent: Added(Some(())), ..DetailsChange::default() };
    golden.pin("silent_details", silent);
    let lost = Some(placement.local);
    golden.pin("new_rules", EventKind::TimeZoneRulesChanged { since: Since, booking, lost });

    let desk = DeskId::from_number(3);
    golden
        .pin("mostly_free", WaitNews::MostlyFree { since: Since, desk, free: placement.interval });
    let booking = BookingId::from_number(9);
    let late = LinkAction::CheckInLate { since: Since, booking, placement, placed_from: 3 };
    golden.pin("check_in_late_by_link", late);
}
