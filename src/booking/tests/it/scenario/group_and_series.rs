//! Scenario commands for groups and series, and tests of the largest of each.

use mesto_booking::model::{
    BlockDraft, CheckIn, Command, Frequency, MAX_COMMAND_BYTES, MAX_OCCURRENCES, MAX_SEATS, Point,
    Recurrence, Seat, Weekdays, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{DAY_MS, DeskId, Email, GroupId, SeriesId};
use mesto_booking::{Actor, DedupKey, Interval, Outcome, Placement, Refusal, query};

use crate::{
    commands,
    scenario::story::{Line, Story, email},
    world::{MAX_VALUE_BYTES, World, desk_draft, hall_draft, hour, moment},
};

impl Story {
    pub(crate) fn group_or_series_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        Some(match *words {
            // `anna seats A-1 A-2/boris at 10:00-11:00`: the first is her own.
            [who, "seats", ref seats @ .., "at", interval] => {
                let interval = self.interval(interval);
                let seat = |text: &&str| self.seat(text, interval, line);
                let seats = seats.iter().map(seat).collect();
                (self.actor(who), Command::CreateGroup { answers: Default::default(), seats })
            }
            [who, "dissolves", group] => {
                (self.actor(who), Command::CancelGroup { group: self.group(group) })
            }
            // `anna repeats A-1 10:00-11:00 days=1,2,4`: days after the interval's own.
            [who, "repeats", desk, interval] => {
                let desk = self.desk(desk);
                let days = line.options["after"].split(',');
                let occurrence = |days: &str| {
                    let ms = days.parse::<u64>().unwrap() * DAY_MS;
                    let first = self.interval(interval);
                    let starts = first.starts().plus_ms(ms);
                    let ends = first.ends().plus_ms(ms);
                    self.placement(desk, Interval::new(starts, ends).unwrap(), line)
                };
                let occurrences: Vec<Placement> = days.map(occurrence).collect();
                let for_user = line.options.get("for").map(|name| self.user(name));
                (
                    self.actor(who),
                    Command::CreateSeries {
                        for_user,
                        desk,
                        rule: daily(&occurrences),
                        occurrences,
                        answers: Default::default(),
                        details: Default::default(),
                    },
                )
            }
            [who, "ends", series] => (
                self.actor(who),
                Command::CancelSeries {
                    series: self.one_series(series),
                    from: line.options.get("from").map(|time| self.time(time)),
                    until: Default::default(),
                    days: Default::default(),
                },
            ),
            _ => return None,
        })
    }

    /// `A-1`, or `A-1/boris` for another.
    fn seat(&self, text: &str, interval: Interval, line: &Line<'_>) -> Seat {
        let (label, guest) =
            text.split_once('/').map_or((text, None), |(label, guest)| (label, Some(email(guest))));
        let desk = self.desk(label);
        let mut placement = self.placement(desk, interval, line);
        if placement.space.number() == 0 {
            // A desk that is not there is placed by the space of the others.
            placement.space = self.space("nevsky");
        }
        Seat { desk, guest, placement }
    }

    /// `g1` is the first group of the story.
    fn group(&self, name: &str) -> GroupId {
        let number: usize = name[1..].parse().unwrap();
        let known = self.groups.get(number - 1).copied();
        known.unwrap_or(GroupId::from_number(0))
    }

    fn one_series(&self, name: &str) -> SeriesId {
        let number: usize = name[1..].parse().unwrap();
        let known = self.series.get(number - 1).copied();
        known.unwrap_or(SeriesId::from_number(0))
    }

    pub(crate) fn name_of_group(&self, group: GroupId) -> String {
        let at = self.groups.iter().position(|known| *known == group);
        at.map_or("another".to_owned(), |at| format!("g{}", at + 1))
    }

    pub(crate) fn name_of_series(&self, series: SeriesId) -> String {
        let at = self.series.iter().position(|known| *known == series);
        at.map_or("another".to_owned(), |at| format!("r{}", at + 1))
    }
}

/// Some rule: apply goes by the placements.
pub(crate) fn daily(occurrences: &[Placement]) -> Recurrence {
    Recurrence {
        frequency: Frequency::Daily,
        interval: 1,
        weekdays: Weekdays::ALL,
        until: occurrences.last().unwrap().local.date,
        week_start: Default::default(),
    }
}

/// An index that no log will reach for long, so that ids and indexes have as many bytes as they
/// can.
const LATE: u64 = (1 << 47) - 9;

/// A space with a zone, so that bookings name one, and as many desks and users as the largest group
/// has.
fn large() -> (World, Vec<DeskId>, Vec<Email>) {
    let mut world = World::new();
    world.index = LATE;
    let emails: Vec<Email> = (0..MAX_SEATS).map(|n| email(&format!("u{n}"))).collect();
    (0..MAX_SEATS).for_each(|n| {
        world.register(&format!("u{n}"));
    });
    let space = world.make_space("nevsky", |details| {
        details.rules.days_ahead = 366;
        details.rules.check_in =
            Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 15 });
    });
    let mut draft = hall_draft("main");
    draft.zones = vec![ZoneDraft {
        id: None,
        name: "Quiet".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules::default(),
    }];
    let (hall, zones) = world.put_hall(space, None, draft);
    let desk = |n: usize| desk_draft(&format!("A-{n}"), Some(zones[0]), Point { x: 0, y: 0 });
    let desks = world.put_desks(hall, (0..MAX_SEATS).map(desk).collect());
    (world, desks, emails)
}

fn series(world: &World, desk: DeskId) -> Command {
    let occurrence = |n: usize| world.place(desk, hour(2 + n as u64, 10));
    let occurrences: Vec<Placement> = (0..MAX_OCCURRENCES).map(occurrence).collect();
    Command::CreateSeries {
        for_user: None,
        desk,
        rule: daily(&occurrences),
        occurrences,
        answers: Default::default(),
        details: Default::default(),
    }
}

fn group(world: &World, desks: &[DeskId], emails: &[Email]) -> Command {
    let seat = |(desk, email): (&DeskId, &Email)| Seat {
        desk: *desk,
        guest: Some(email.clone()),
        placement: world.place(*desk, hour(2, 10)),
    };
    Command::CreateGroup {
        answers: Default::default(),
        seats: desks.iter().zip(emails).map(seat).collect(),
    }
}

fn fits_a_command(actor: Actor, command: &Command) {
    let bytes = commands::encode(DedupKey::Client([255; 16]), actor, command.clone());
    assert!(bytes.len() <= MAX_COMMAND_BYTES / 8);
}

#[test]
fn largest_group_and_series_and_their_replies_fit_the_store_of_format_12() {
    let (mut world, desks, emails) = large();
    world.format = 12;
    let user = query::user_by_email(&world.store, &emails[0]).unwrap().id;
    let anna = Actor::Member(user);
    let command = group(&world, &desks, &emails);
    fits_a_command(anna, &command);
    let Outcome::Group { group: made, bookings } = world.must(anna, command) else {
        panic!("no group")
    };
    let ids: Vec<_> = bookings.iter().map(|booking| booking.id).collect();
    assert_eq!(made.bookings().collect::<Vec<_>>(), ids);
    assert_eq!(bookings.len(), MAX_SEATS);
    world.must(anna, Command::CancelGroup { group: made.id });

    let command = series(&world, desks[0]);
    fits_a_command(anna, &command);
    let Outcome::Series { series: made, bookings } = world.must(anna, command) else {
        panic!("no series")
    };
    assert_eq!(query::series(&world.store, made.id), Some((made.clone(), bookings)));
    let series = made.id;
    let from = None;
    world.must(
        anna,
        Command::CancelSeries { series, from, until: Default::default(), days: Default::default() },
    );
    world.assert_values_fit();
    assert!(world.largest_value() > MAX_VALUE_BYTES * 3 / 4, "{}", world.largest_value());
}

#[test]
fn the_longest_list_of_conflicts_fits_the_store_of_format_12() {
    for (character, with_reason) in [("Ж", 75), ("桌", 50), ("🪑", 37)] {
        refuse_every_part(12, character, with_reason).assert_values_fit();
    }
}

#[test]
fn every_conflict_names_the_reason_of_its_block() {
    refuse_every_part(13, "🪑", MAX_OCCURRENCES);
}

/// Every part is blocked, for a reason of this character; so many conflicts of a series name it.
fn refuse_every_part(format: u32, character: &str, with_reason: usize) -> World {
    let (mut world, desks, emails) = large();
    world.format = format;
    let space = query::desk(&world.store, desks[0]).unwrap().space;
    let anna = Actor::Member(query::user_by_email(&world.store, &emails[0]).unwrap().id);
    let group = group(&world, &desks, &emails);
    // One block may not be that large.
    for desks in desks.chunks(10) {
        let block = BlockDraft {
            desks: desks.iter().copied().collect(),
            interval: Interval::new(moment(2, 0), moment(120, 0)).unwrap(),
            reason: Some(character.repeat(40).parse().unwrap()),
        };
        world.must(
            Actor::Operator,
            Command::CreateBlock {
                spares_started: Default::default(),
                space,
                block,
                cancel_bookings: false,
                notice: Default::default(),
                closes: Default::default(),
            },
        );
    }
    let reasons = |world: &mut World, command| match world.submit(anna, command).result {
        Err(Refusal::Conflicts(conflicts)) => {
            let with_reason = conflicts.iter().filter(|conflict| {
                matches!(&conflict.refusal, Refusal::DeskBlocked { reason: Some(_), .. })
            });
            (conflicts.len(), with_reason.count())
        }
        other => panic!("{other:?}"),
    };
    let command = series(&world, desks[5]);
    assert_eq!(reasons(&mut world, command), (MAX_OCCURRENCES, with_reason));
    assert_eq!(reasons(&mut world, group), (MAX_SEATS, MAX_SEATS));
    world
}
