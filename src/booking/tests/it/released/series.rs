//! A history of one rolling series.
//!
//! It changes its attendees, skips a date, is restored, gets that date back, is handed over and
//! stops.

use mesto_booking::model::{
    DeskKind, Handover, Intent, IntentChange, MoveTo, NewDate, NewIntent, Person, Point,
    Recurrence, RetryStep, RollStep, SeriesChange, SeriesCommand, SeriesDetails, Template,
};
use mesto_booking::values::{
    Added, AddedChange, BookingId, Change, DeskId, LocalDate, SeriesId, Since,
};
use mesto_booking::{Actor, Command, Outcome, query};

use crate::{
    commands,
    retention::pass_until,
    scenario::group_and_series::daily,
    world::{World, desk_draft, hour, local_of, moment},
};

pub(super) fn world() -> World {
    let mut world = World::new();
    let (_, hall, _) = world.make_one_desk();
    let mut draft = desk_draft("R-1", None, Point { x: 100, y: 100 });
    draft.spec.kind = DeskKind::Room.stored();
    let room = world.put_desks(hall, vec![draft])[0];
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let organiser = Actor::Member(anna);

    let created = world.must(organiser, create(&world, room, 2));
    let Outcome::Series { series, .. } = created else { panic!("another outcome") };
    let series = series.id;
    world.must(organiser, invite_from(&world, series, 8, Vec::new()));

    // The trace keeps whether a format takes a second series on the slot, and a far date.
    world.submit(organiser, create(&world, room, 1));
    world.submit(organiser, invite_from(&world, series, 60_000, attendees()));

    let in_the_way = world.book(boris, room, hour(4, 9));
    roll(&mut world, series, 4);
    roll(&mut world, series, 5);

    let days = Added(Some((date(0), LocalDate::LAST)));
    world.must(organiser, Command::CancelSeries { series, from: None, until: Added(None), days });
    let dates = places(&world, series);
    let restore = SeriesCommand::Restore { series, dates, skips_conflicts: false };
    world.submit(Actor::Member(boris), restore.clone().into()).result.unwrap_err();
    world.must(organiser, restore.into());

    // A refused date that was cancelled and restored is judged again.
    roll(&mut world, series, 4);
    roll(&mut world, series, 6);

    world.must(Actor::Member(boris), commands::cancel(in_the_way));
    let gaps = vec![NewDate { date: date(4), placement: world.place(room, hour(4, 9)) }];
    let version = intent_of(&world, series).version;
    let retry = RetryStep { series, version, gaps, undecided: Vec::new() };
    world.must(Actor::System, SeriesCommand::Retry(Since, retry).into());

    let carl = world.register("carl");
    let mut dates = places(&world, series);
    dates.sort_by_key(|(_, to)| to.placement.interval);
    let handover = Handover { series, user: carl, dates };
    world.must(Actor::Operator, SeriesCommand::HandOver(Since, handover).into());

    for user in [anna, carl] {
        world.must(Actor::Operator, Command::DeleteUser { user });
    }
    pass_until(&mut world, moment(50, 0));
    world
}

fn date(day: u64) -> LocalDate {
    local_of(moment(day, 0)).date
}

fn attendees() -> Vec<Person> {
    vec![Person { email: "boris@example.com".parse().ok(), name: None, is_picked: Added(None) }]
}

fn intent_of(world: &World, series: SeriesId) -> Intent {
    let stored = query::series_record(&world.store, series).unwrap();
    stored.intent.as_deref().unwrap().clone()
}

/// A daily series without an end, of which two dates are decided.
pub(super) fn create(world: &World, desk: DeskId, first_day: u64) -> Command {
    let occurrences = [first_day, first_day + 1].map(|day| world.place(desk, hour(day, 9)));
    let rule = daily(&occurrences);
    let template = Template {
        rule: Recurrence { until: LocalDate::LAST, ..rule },
        first: date(first_day),
        desk,
        start_minute: occurrences[0].local.minute,
        minutes: 60,
        approved_until: None,
        agreed_amount: Added(None),
    };
    let intent = NewIntent {
        template,
        until: LocalDate::LAST,
        is_rolling: true,
        left_out: Vec::new(),
        skips_conflicts: true,
        adopts: None,
        accepts_costs: Added(None),
    };
    let details = SeriesDetails {
        first: template.first,
        title: "Stand-up".parse().ok(),
        description: "Agenda".parse().ok(),
        attendees: attendees(),
        intent: Added(Some(Box::new(intent))),
        guest: Default::default(),
    };

    Command::CreateSeries {
        for_user: None,
        desk,
        rule,
        occurrences: occurrences.into(),
        answers: Added(None),
        details: Added(Some(details)),
    }
}

/// Replaces the attendees from a day on that is not booked yet.
fn invite_from(world: &World, series: SeriesId, day: u64, people: Vec<Person>) -> Command {
    let intent = IntentChange {
        intent: intent_of(world, series),
        from: date(day),
        answers: None,
        dropped: Vec::new(),
        added: Vec::new(),
        skips_conflicts: false,
    };
    let change = SeriesChange {
        series,
        from: moment(day, 0),
        moves: Vec::new(),
        title: Change::Keep,
        answers: Added(None),
        description: AddedChange(Change::Keep),
        attendees: Added(Some(people)),
        dates: Added(None),
        own_texts: Added(None),
        former_attendees: Added(None),
        intent: Added(Some(Box::new(intent))),
    };
    Command::ChangeSeries { since: Since, change }
}

fn roll(world: &mut World, series: SeriesId, day: u64) {
    let intent = intent_of(world, series);
    let placement = world.place(intent.last_part().template.desk, hour(day, 9));
    let dates = vec![NewDate { date: date(day), placement }];
    let step = RollStep { series, version: intent.version, dates, next: intent.next_roll };
    world.must(Actor::System, SeriesCommand::Roll(step).into());
}

/// Each booking of a series, at its own desk and time.
fn places(world: &World, series: SeriesId) -> Vec<(BookingId, MoveTo)> {
    let mut places = Vec::new();
    for date in intent_of(world, series).dates {
        let booking = query::booking(&world.store, date.booking).unwrap();
        let placement = world.place(booking.desk, booking.interval);
        places.push((booking.id, MoveTo { desk: None, placement, placed_from: booking.version }));
    }
    places
}
