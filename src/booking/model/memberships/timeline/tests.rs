//! Tests of timelines.

use super::*;
use crate::values::Change;

/// A day of March 2027.
fn day(number: u8) -> DayStart {
    let date = LocalDate::new(2027, 3, number).expect("a date");
    DayStart { date, at: date.midnight_in_utc() }
}

/// One character for each of the first ten days: the id, `.` without one, `x` once it has expired,
/// and `-` after leaving.
fn drawn(timeline: &Timeline<char>) -> String {
    let draw = |number| match timeline.on(day(number).date) {
        Status::Has(id) => id,
        Status::Without => '.',
        Status::Expired => 'x',
        Status::Left => '-',
    };
    (1..=10).map(draw).collect()
}

fn timeline(drawing: &str) -> Timeline<char> {
    let mut timeline = Timeline::new(Status::Without);
    for (number, mark) in (1..).zip(drawing.chars()) {
        let status = match mark {
            '.' => Status::Without,
            'x' => Status::Expired,
            '-' => Status::Left,
            id => Status::Has(id),
        };
        timeline.set(day(number), status);
    }
    timeline
}

/// Changes a timeline on the 5th.
fn changed(
    before: &str,
    id: Option<char>,
    from: Option<u8>,
    until: Change<u8>,
) -> Result<String, Invalid> {
    let change = PeriodChange {
        id: Change::set_or_keep(id).and_then(|id| (id != '.').then_some(id)),
        start: from.map(day),
        end: until.map(|last| day(last + 1)),
    };
    let mut timeline = timeline(before);
    timeline.change(&change, day(5), Vacated::KeepPrevious)?;
    Ok(drawn(&timeline))
}

#[test]
fn changes_give_the_dates_that_were_asked_for() {
    let cases = [
        ("aaaaaaaaaa", Some('b'), None, None, "aaaabbbbbb"),
        ("aaaaaaaaaa", Some('b'), Some(8), None, "aaaaaaabbb"),
        ("aaaaaaaaaa", Some('b'), Some(2), Some(Some(3)), "abbaaaaaaa"),
        ("..........", Some('b'), Some(2), Some(Some(3)), ".bbxxxxxxx"),
        ("aaaaaaaaaa", Some('a'), None, Some(Some(7)), "aaaaaaaxxx"),
        ("aaaaaaaaaa", None, None, Some(Some(3)), "aaaxxxxxxx"),
        ("aaaxxxxxxx", None, None, Some(Some(7)), "aaaaaaaxxx"),
        ("aaaaaaaxxx", None, None, Some(None), "aaaaaaaaaa"),
        ("aaaaaaabbb", None, None, Some(None), "aaaaaaabbb"),
        ("aaaaaaaaaa", Some('.'), Some(6), Some(Some(7)), "aaaaa..aaa"),
        // A start that was entered wrongly moves.
        ("abbbbbbbbb", Some('b'), Some(4), None, "aaabbbbbbb"),
        ("aaabbbbbbb", None, Some(2), None, "abbbbbbbbb"),
        ("aaaaaaabbb", Some('b'), Some(7), None, "aaaaaabbbb"),
        // A backdated change holds up to today, and leaves later changes and any end.
        ("aaaccccddd", Some('b'), Some(2), None, "abbbbbbddd"),
        ("aaa-------", Some('b'), Some(2), None, "abb-------"),
        ("aaa-------", Some('b'), Some(8), None, "aaa----bbb"),
    ];
    for (before, id, from, until, after) in cases {
        let result = changed(before, id, from, until.into());
        assert_eq!(result.as_deref(), Ok(after), "{before} {id:?} {from:?} {until:?}");
    }
}

#[test]
fn impossible_dates_are_refused() {
    let ends_early = Err(Invalid::EndBeforeStart);
    assert_eq!(changed("..........", Some('a'), Some(6), Change::Set(5)), ends_early);
    assert_eq!(changed("...aaaaaaa", None, None, Change::Set(2)), ends_early);
    assert_eq!(changed("aaaaaaxxxx", None, Some(8), Change::Keep), ends_early);
    assert_eq!(changed("..........", None, None, Change::Set(7)), Err(Invalid::NothingToDate));
}

#[test]
fn forgetting_old_steps_changes_no_later_date() {
    let mut timeline = timeline("abcc..ddd-");
    timeline.forget_before(day(4).date);
    assert_eq!(drawn(&timeline), "cccc..ddd-");
    assert_eq!(timeline.steps().len(), 3);
}
