//! Golden bytes of what format 9 adds for answers and attendees.

use mesto_booking::Command;
use mesto_booking::model::{Answer, AnswerValue, Attendance, Attendee, Person, SeriesChange};
use mesto_booking::values::{Added, Change, DeskId, SeriesId, Since};

use super::{Golden, placement};

#[test]
fn the_new_fields_keep_their_bytes() {
    let mut golden = Golden::open("answers_everywhere");
    let answers = || {
        Added(Some(vec![Answer {
            key: "k".parse().unwrap(),
            label: "L".parse().unwrap(),
            value: AnswerValue::Checkbox(true),
        }]))
    };
    let scan = Command::BookAtDesk {
        since: Since,
        desk: DeskId::from_number(7),
        code: "0123456789abcdef".parse().unwrap(),
        placement: placement(),
        answers: answers(),
    };
    let change = SeriesChange {
        series: SeriesId::from_number(13),
        from: placement().bookable_from,
        moves: Vec::new(),
        title: Change::Keep,
        answers: Added(answers().into_inner().map(|it| vec![it])),
        attendees: Default::default(),
        dates: Default::default(),
        description: Default::default(),
        own_texts: Added(None),
        former_attendees: Default::default(),
        intent: Added(None),
    };
    let attendee = Attendee {
        number: 1,
        person: Person { email: None, name: None, is_picked: Default::default() },
        user: None,
        state: Attendance::Removed,
        emailed: true,
        missed_change: false,
        arrived_at: None,
        had_declined: Added(Some(())),
        accepted: Default::default(),
    };
    golden.pin("book_at_desk", scan);
    golden.pin("create_group", Command::CreateGroup { seats: Vec::new(), answers: answers() });
    golden.pin("series_change", change);
    golden.pin("attendee", attendee);
}
