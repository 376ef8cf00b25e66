//! Scenario commands for spaces, halls, desks and blocks.

use mesto_booking::model::{
    BlockDraft, CheckIn, Command, Point, SpaceDetails, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{Added, HallId, ZoneId};
use mesto_booking::{Actor, query};

use crate::{
    commands,
    scenario::story::{Line, Story},
    world::{desk_draft, hall_draft, space_details},
};

impl Story {
    /// The command that these words mean, and who asks.
    pub(crate) fn layout_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        let operator = self.actor_option(line, Actor::Operator);
        Some(match *words {
            ["space", slug] => {
                let space = self.spaces.get(slug).copied();
                let old = space.and_then(|id| query::space(&self.world.store, id));
                let blank = || space_details(slug);
                let mut details = old.map_or_else(blank, |space| space.details);
                set_details(&mut details, line);
                let expected_revision = line.small("revision");
                (operator, Command::PutSpace { space, details, expected_revision })
            }
            ["hall", name, "in", space] => {
                let hall = self.halls.get(name).copied();
                let mut draft = hall_draft(name);
                let old = hall.and_then(|id| query::hall(&self.world.store, id));
                let zones: Vec<_> =
                    line.options.get("zones").map_or_default(|names| names.split(',').collect());
                draft.plan.width = line.small("width").unwrap_or(draft.plan.width);
                draft.zones = zones
                    .into_iter()
                    .map(|name| ZoneDraft {
                        id: old
                            .iter()
                            .flat_map(|hall| &hall.zones)
                            .find(|z| z.name.as_str() == name)
                            .map(|z| z.id),
                        name: name.parse().unwrap(),
                        kind: "quiet".parse().unwrap(),
                        rules: self.rules_of_zone(hall, name, line),
                    })
                    .collect();
                let space = self.space(space);
                (
                    operator,
                    Command::PutHall {
                        space,
                        hall,
                        draft,
                        expected_version: line.small("version"),
                        names_seen: Default::default(),
                    },
                )
            }
            ["desks", "in", hall, ref labels @ ..] => {
                (operator, self.put_desks(hall, labels, line))
            }
            [who, "blocks", desks, interval, ref reason @ ..] => (
                self.actor(who),
                Command::CreateBlock {
                    spares_started: Default::default(),
                    space: self.space(line.options.get("in").unwrap_or(&"nevsky")),
                    block: BlockDraft {
                        desks: desks.split('+').map(|label| self.desk(label)).collect(),
                        interval: self.interval(interval),
                        reason: (!reason.is_empty()).then(|| reason.join(" ").parse().unwrap()),
                    },
                    cancel_bookings: line.options.get("cancel").is_some_and(|it| *it == "yes"),
                    notice: Default::default(),
                    closes: Default::default(),
                },
            ),
            [who, "unblocks", block] => (
                self.actor(who),
                Command::DeleteBlock {
                    space: self.space(line.options.get("in").unwrap_or(&"nevsky")),
                    block: self.block(block),
                },
            ),
            [who, "switches", desk, state @ ("on" | "off")] => (
                self.actor(who),
                Command::SetDeskActive { desk: self.desk(desk), active: state == "on" },
            ),
            _ => return None,
        })
    }

    /// The rules that a zone has, and those that options like `quiet.days=3` set; `no` lifts a
    /// limit, `as_space` leaves it to the space.
    fn rules_of_zone(&self, hall: Option<HallId>, name: &str, line: &Line<'_>) -> ZoneRules {
        let store = &self.world.store;
        let hall = hall.and_then(|id| query::hall(store, id));
        let mut rules = hall
            .and_then(|hall| {
                let zone = hall.zones.iter().find(|zone| zone.name.as_str() == name)?;
                query::zone_rules_of_space(store, hall.space).remove(&zone.id)
            })
            .unwrap_or_default();
        for (option, text) in &line.options {
            let Some(rule) = option.strip_prefix(name).and_then(|rest| rest.strip_prefix('.'))
            else {
                continue;
            };
            let number: Option<u32> = text.parse().ok();
            let small = number.map(|number| u16::try_from(number).unwrap());
            let limit = (*text != "as_space").then_some(small);
            match rule {
                "notice" => rules.minimum_notice_minutes = number,
                "days" => rules.days_ahead = small,
                "longest" => rules.lengths.longest.slots = limit.into(),
                "shortest" => rules.lengths.shortest.slots = limit.into(),
                "quota" => rules.open_bookings_per_user = limit,
                "hours" => rules.hours_per_week = limit,
                "buffer" => rules.buffer_minutes = small,
                "cancel" => rules.cancel_notice_minutes = number,
                "check_in" => rules.check_in = (*text != "as_space").then(|| check_in(text)),
                other => panic!("no such rule: {other}"),
            }
        }
        rules
    }

    fn put_desks(&self, hall: &str, labels: &[&str], line: &Line<'_>) -> Command {
        let hall = self.halls[hall];
        let zones = query::hall(&self.world.store, hall).unwrap().zones;
        let zone = line.options.get("zone").map(|name| {
            let known = zones.iter().find(|zone| zone.name.as_str() == *name);
            known.map_or(ZoneId::from_number(0), |zone| zone.id)
        });
        let spacing = line.small("spacing").unwrap_or(10);
        let desk = |(label, n): (&&str, u16)| {
            let mut draft = desk_draft(label, zone, Point { x: n * spacing, y: 0 });
            draft.id = self.desks.get(*label).copied();
            draft.features = line.names("features").collect();
            draft
        };
        commands::put_desks(hall, labels.iter().zip(1..).map(desk).collect())
    }
}

fn set_details(details: &mut SpaceDetails, line: &Line<'_>) {
    let rules = &mut details.rules;
    let or_none = |n: Option<u16>, old: Option<u16>| n.map_or(old, |n| (n > 0).then_some(n));
    details.slot_minutes = line.small("slot").unwrap_or(details.slot_minutes);
    rules.minimum_notice_minutes = line.small("notice").unwrap_or(rules.minimum_notice_minutes);
    rules.days_ahead = line.small("days").unwrap_or(rules.days_ahead);
    rules.longest_slots = or_none(line.small("longest"), rules.longest_slots);
    rules.open_bookings_per_user = or_none(line.small("quota"), rules.open_bookings_per_user);
    rules.hours_per_week = or_none(line.small("hours"), rules.hours_per_week);
    rules.shortest_slots = or_none(line.small("shortest"), rules.shortest_slots);
    rules.buffer_minutes = line.small("buffer").unwrap_or(rules.buffer_minutes);
    rules.cancel_notice_minutes = line.small("cancel").unwrap_or(rules.cancel_notice_minutes);
    if let Some(text) = line.options.get("running") {
        rules.book_running_slot = Added((*text == "yes").then_some(true));
    }
    if let Some(text) = line.options.get("check_in") {
        rules.check_in = check_in(text);
    }
    details.open = line.options.get("open").map_or(details.open, |open| *open == "yes");
    details.slug =
        line.options.get("slug").map_or(details.slug.clone(), |slug| slug.parse().unwrap());
}

/// `15/30`: from 15 minutes before the start until 30 after it; `no`.
fn check_in(text: &str) -> Option<CheckIn> {
    let (before, after) = text.split_once('/')?;
    Some(CheckIn {
        opens_minutes_before: before.parse().unwrap(),
        release_minutes_after: after.parse().unwrap(),
    })
}
