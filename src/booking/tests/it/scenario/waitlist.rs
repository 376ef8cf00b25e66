//! Scenario commands and output for waitlists.

use mesto_booking::model::{Command, EventKind, GridRefusal, Wait, WantedDesks, ZonePlacements};
use mesto_booking::query::WaitlistPosition;
use mesto_booking::values::{DeskId, HallId, WaitId};
use mesto_booking::{Actor, Interval, Placement, query};

use crate::{
    scenario::output::{show, show_time},
    scenario::story::{Line, Story},
};
use std::fmt::Write as _;

impl Story {
    pub(crate) fn waitlist_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        Some(match *words {
            [who, "waits", "for", what, interval] => {
                let wanted = self.wanted(what, line);
                let placements = self.placements(wanted.hall, self.interval(interval), line);
                (
                    self.actor(who),
                    Command::JoinWaitlist {
                        answers: Default::default(),
                        details: Default::default(),
                        for_user: line.options.get("for").map(|name| self.user(name)),
                        wanted,
                        placements,
                        hold: line.options.get("hold").is_some_and(|it| *it == "yes"),
                        moves_booking: Default::default(),
                    },
                )
            }
            [who, "leaves", wait] => {
                (self.actor(who), Command::LeaveWaitlist { wait: self.wait(wait) })
            }
            [who, "confirms", wait] => {
                (self.actor(who), Command::ConfirmHold { wait: self.wait(wait) })
            }
            ["lists", "are", "placed", "anew"] => self.resolve_command(line),
            _ => return None,
        })
    }

    /// Builds the command that the leader proposes after a schedule change.
    fn resolve_command(&self, line: &Line<'_>) -> (Actor, Command) {
        let store = &self.world.store;
        let outdated = query::outdated_lists(store);
        let space = *outdated.first().expect("a list is outdated");
        let (space, waits) = query::outdated_waits(store, space).expect("there is that space");
        let cannot = line.options.get("cannot").map(|name| self.wait(name));
        let anew = |wait: Wait| {
            let placements = self.placements(wait.wanted.hall, wait.placements.interval(), line);
            (wait.id, (cannot != Some(wait.id)).then_some(placements))
        };
        let waits = waits.into_iter().map(anew).collect();
        let actor = line.options.get("by").map_or(Actor::System, |who| self.actor(who));
        let space = space.id;
        (actor, Command::ResolveWaitlist { space, waits })
    }

    /// A desk by its label, a hall by its name, or `hall/zone`.
    fn wanted(&self, what: &str, line: &Line<'_>) -> WantedDesks {
        let store = &self.world.store;
        let (name, zone) =
            what.split_once('/').map_or((what, None), |(hall, zone)| (hall, Some(zone)));
        let hall = self.halls.get(name).copied();
        let zone = zone.map(|zone| {
            let hall = query::hall(store, hall.unwrap()).unwrap();
            let known = hall.zones.iter().find(|known| known.name.as_str() == zone);
            known.unwrap().id
        });
        let desk = self.desk(what);
        let of_desk = query::desk(store, desk).map(|desk| desk.hall);
        let some_hall = self.halls.values().next().copied();
        WantedDesks {
            hall: hall.or(of_desk).or(some_hall).unwrap_or(HallId::from_number(0)),
            zone,
            desk: hall.is_none().then_some(desk),
            kind: Default::default(),
            features: line.names("features").collect(),
        }
    }

    fn placements(&self, hall: HallId, interval: Interval, line: &Line<'_>) -> ZonePlacements {
        let store = &self.world.store;
        let hall = query::hall(store, hall).unwrap();
        let placed = |desk: Option<DeskId>| -> Placement {
            let desk = desk.unwrap_or(DeskId::from_number(0));
            let mut placement = self.world.place(desk, interval);
            if line.options.get("grid").is_some_and(|grid| *grid == "closed") {
                placement.grid = Err(GridRefusal::Closed);
            }
            if let Some(revision) = line.small("revision") {
                placement.schedule_revision = revision;
            }
            placement
        };
        let desks = query::desks_of_hall(store, &hall);
        let rules = query::zone_rules_of_space(store, hall.space);
        let in_zone = |zone| desks.iter().find(|desk| desk.zone == zone).map(|desk| desk.id);
        // All desks of a space whose zones have no rules are placed alike.
        let plain = desks.iter().find(|desk| {
            let zone = desk.zone.and_then(|zone| rules.get(&zone));
            zone.is_none()
        });
        let zones = rules
            .keys()
            .filter(|zone| hall.zones.iter().any(|known| known.id == **zone))
            .map(|zone| (*zone, placed(in_zone(Some(*zone)))));
        ZonePlacements { space: placed(plain.map(|desk| desk.id)), zones: zones.collect() }
    }

    /// Names the bookings that the last entry made for those who waited.
    pub(crate) fn name_promoted(&mut self) {
        for record in query::ledger(&self.world.store, (self.world.index, 0), 1_000) {
            if let EventKind::Promoted { booking, .. } | EventKind::HeldFor { booking, .. } =
                record.event.kind
            {
                self.bookings.push(booking);
            }
        }
    }

    /// `w1` is the first entry of the story.
    fn wait(&self, name: &str) -> WaitId {
        let number: usize = name[1..].parse().unwrap();
        let known = self.waits.get(number - 1).copied();
        known.unwrap_or(WaitId::from_number(0))
    }

    pub(crate) fn name_of_wait(&self, wait: WaitId) -> String {
        let at = self.waits.iter().position(|known| *known == wait);
        at.map_or("another".to_owned(), |at| format!("w{}", at + 1))
    }

    pub(crate) fn show_wait(&self, wait: &Wait) -> String {
        let waiting = query::waiting(&self.world.store, wait.clone(), Actor::Operator).unwrap();
        self.show_waiting(&waiting)
    }

    fn show_waiting(&self, waiting: &WaitlistPosition) -> String {
        let WaitlistPosition { wait, position, .. } = waiting;
        let wanted = &wait.wanted;
        let hall = query::hall(&self.world.store, wanted.hall).unwrap();
        let zone = wanted.zone.map(|zone| {
            let known = hall.zones.iter().find(|known| known.id == zone).unwrap();
            format!("{}/{}", hall.name.as_str(), known.name.as_str())
        });
        let desk = wanted.desk.map(|desk| self.label(desk));
        let what = desk.or(zone).unwrap_or(hall.name.as_str().to_owned());
        let held = wait.held.map_or_default(|held| {
            format!(" held {} until {}", self.name_of(held.booking), show_time(held.until))
        });
        format!(
            "{} {} {what} {} place {position}{held}",
            self.name_of_wait(wait.id),
            self.name_of_user(wait.user),
            show(wait.placements.interval())
        )
    }

    /// The spaces whose lists the leader has to place again.
    pub(crate) fn outdated_lists(&self) -> String {
        let store = &self.world.store;
        let mut text = String::new();
        for id in query::outdated_lists(store) {
            let space = query::space(store, id).unwrap();
            writeln!(text, "{}", space.details.slug.as_str()).unwrap();
        }
        text
    }

    /// All who wait in a space, in order.
    pub(crate) fn list_waits(&self, space: &str) -> String {
        let store = &self.world.store;
        let space = self.space(space);
        let mut all: Vec<WaitlistPosition> = self
            .users
            .values()
            .flat_map(|user| query::waits_of_user(store, *user))
            .filter(|waiting| waiting.wait.space == space)
            .collect();
        all.sort_by_key(|waiting| waiting.wait.id);
        let mut text = String::new();
        for waiting in &all {
            let found = query::wait(store, waiting.wait.id, Actor::Member(waiting.wait.user));
            assert_eq!(found.as_ref(), Some(waiting));
            writeln!(text, "{}", self.show_waiting(waiting)).unwrap();
        }
        text
    }

    pub(crate) fn event_of_waiting(&self, kind: &EventKind) -> String {
        match kind {
            EventKind::WaitJoined { wait, interval, .. } => {
                format!("{} joined {}", self.name_of_wait(*wait), show(*interval))
            }
            EventKind::WaitLeft { wait, .. } => format!("{} left", self.name_of_wait(*wait)),
            EventKind::WaitEnded { wait, why, .. } => {
                format!("{} ended {}", self.name_of_wait(*wait), why.name())
            }
            EventKind::Promoted { wait, booking, .. } => {
                format!("{} promoted {}", self.name_of_wait(*wait), self.name_of(*booking))
            }
            EventKind::HeldFor { wait, booking, until, .. } => format!(
                "{} held {} until {}",
                self.name_of_wait(*wait),
                self.name_of(*booking),
                show_time(*until)
            ),
            EventKind::HoldConfirmed { wait, booking, .. } => {
                format!("{} confirmed {}", self.name_of_wait(*wait), self.name_of(*booking))
            }
            EventKind::HoldExpired { wait, booking, .. } => {
                format!("{} expired {}", self.name_of_wait(*wait), self.name_of(*booking))
            }
            other => panic!("not about waiting: {other:?}"),
        }
    }
}
