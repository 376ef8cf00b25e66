//! Scenario commands and output for admins.

use mesto_booking::model::{
    BookingStatus, BulkCancel, Command, FloorDesk, FloorDraft, Point, Role, UserStatus, ZoneDraft,
    ZoneRules,
};
use mesto_booking::query::{BookingFilter, UserFilter};
use mesto_booking::values::{AddedChange, Change, DeskId, HallId, ZoneId};
use mesto_booking::{Actor, query};

use crate::{
    scenario::story::{Line, Story},
    world::hall_draft,
};
use std::collections::BTreeSet;
use std::fmt::Write as _;

impl Story {
    pub(crate) fn admin_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        let expected_version = line.small("version");
        Some(match *words {
            [who, "sets", user] => (
                self.actor(who),
                Command::ChangeUser {
                    details: Default::default(),
                    plan: AddedChange(Change::Keep),
                    user: self.user(user),
                    role: line.options.get("role").map(|role| role_named(role)),
                    disabled: line.options.get("suspended").map(|suspended| *suspended == "yes"),
                    expected_version,
                },
            ),
            [who, "draws", hall, "in", space, ref desks @ ..] => (
                self.actor(who),
                Command::PutFloor {
                    space: self.space(space),
                    hall: self.halls.get(hall).copied(),
                    floor: self.floor(hall, desks, line),
                    expected_version,
                    names_seen: Default::default(),
                },
            ),
            [who, "clears", space, interval, ref notice @ ..] => (
                self.actor(who),
                Command::BulkCancel {
                    space: self.space(space),
                    bulk_cancel: BulkCancel {
                        interval: self.interval(interval),
                        hall: line.options.get("hall").map(|name| self.hall(name)),
                        zone: line.options.get("zone").map(|name| self.zone(name)),
                        desks: self.desks_named(line),
                        notice: (!notice.is_empty()).then(|| notice.join(" ").parse().unwrap()),
                    },
                },
            ),
            _ => return None,
        })
    }

    fn hall(&self, name: &str) -> HallId {
        self.halls.get(name).copied().unwrap_or(HallId::from_number(0))
    }

    fn zone(&self, name: &str) -> ZoneId {
        let halls = self.halls.values();
        let zones = halls.flat_map(|id| query::hall(&self.world.store, *id).unwrap().zones);
        let mut named = zones.filter(|zone| zone.name.as_str() == name);
        named.next().map_or(ZoneId::from_number(0), |zone| zone.id)
    }

    fn desks_named(&self, line: &Line<'_>) -> BTreeSet<DeskId> {
        let labels = line.options.get("desks").copied();
        let labels = labels.into_iter().flat_map(|labels| labels.split('+'));
        labels.map(|label| self.desk(label)).collect()
    }

    /// A floor: `A-1` is a desk, `A-1@quiet` one in a zone, `A-1!` one that is switched off, and
    /// `A-1>C-1` one that is called otherwise from now on. Zones that the hall has keep their ids
    /// and lose their rules.
    fn floor(&self, name: &str, desks: &[&str], line: &Line<'_>) -> FloorDraft {
        let hall = self.halls.get(name).copied();
        let old = hall.and_then(|id| query::hall(&self.world.store, id));
        let mut draft = hall_draft(name);
        draft.plan.width = line.small("width").unwrap_or(draft.plan.width);
        let zones = line.options.get("zones").copied();
        let zones: Vec<&str> = zones.into_iter().flat_map(|names| names.split(',')).collect();
        let known = old.map_or_default(|hall| hall.zones);
        let zone = |name: &&str| ZoneDraft {
            id: known.iter().find(|zone| zone.name.as_str() == *name).map(|zone| zone.id),
            name: name.parse().unwrap(),
            kind: "quiet".parse().unwrap(),
            rules: ZoneRules {
                buffer_minutes: line.small(&format!("{name}.buffer")),
                ..ZoneRules::default()
            },
        };
        draft.zones = zones.iter().map(zone).collect();
        let desk = |(text, number): (&&str, u16)| {
            let (text, active) = text.strip_suffix('!').map_or((*text, true), |t| (t, false));
            let (text, zone) = text.split_once('@').map_or((text, None), |(text, zone)| {
                let at = zones.iter().position(|known| *known == zone);
                (text, Some(at.map_or(99, |at| u8::try_from(at).unwrap())))
            });
            let (old, label) = text.split_once('>').unwrap_or((text, text));
            let x = number * 10;
            FloorDesk {
                id: self.desks.get(old).copied(),
                zone,
                active,
                ..FloorDesk::new(label.parse().unwrap(), Point { x, y: 0 })
            }
        };
        FloorDraft { hall: draft, desks: desks.iter().zip(1..).map(desk).collect() }
    }

    /// Records a floor's desks under their current labels.
    pub(crate) fn name_desks_of(&mut self, name: &str, id: HallId) {
        self.halls.insert(name.to_owned(), id);
        let hall = query::hall(&self.world.store, id).unwrap();
        let desks = query::desks_of_hall(&self.world.store, &hall);
        let here: BTreeSet<_> = desks.iter().map(|desk| desk.id).collect();
        self.desks.retain(|_, desk| !here.contains(desk));
        let named = desks.into_iter().map(|desk| (desk.label.to_string(), desk.id));
        self.desks.extend(named);
    }

    /// A floor as it is: its version, its desks with their zones.
    pub(crate) fn show_floor(&self, name: &str) -> String {
        let hall = query::hall(&self.world.store, self.hall(name)).unwrap();
        let mut text = format!("{} v{}", hall.name, hall.version);
        for zone in &hall.zones {
            write!(text, " [{}]", zone.name).unwrap();
        }
        for desk in query::desks_of_hall(&self.world.store, &hall) {
            let mut zones = hall.zones.iter();
            let zone = zones.find(|zone| Some(zone.id) == desk.zone);
            let zone = zone.map_or_default(|zone| format!("@{}", zone.name));
            let off = if desk.active { "" } else { "!" };
            write!(text, "\n{}{zone}{off} v{}", desk.label, desk.version).unwrap();
        }
        text
    }

    /// Every booking that a filter lets through: newest first, or in order of start in a space.
    pub(crate) fn every_booking(&self, order: &str, line: &Line<'_>) -> String {
        let options = &line.options;
        let filter = BookingFilter {
            space: options.get("in").map(|name| self.space(name)),
            hall: options.get("hall").map(|name| self.hall(name)),
            desk: options.get("desk").map(|label| self.desk(label)),
            user: options.get("user").map(|name| self.user(name)),
            status: options.get("status").map(|status| match *status {
                "active" => BookingStatus::Active,
                "past" => BookingStatus::Past,
                "cancelled" => BookingStatus::Cancelled,
                other => panic!("no such status: {other}"),
            }),
            from: options.get("from").map(|time| self.time(time)),
            to: options.get("to").map(|time| self.time(time)),
            approval: Default::default(),
        };
        let store = &self.world.store;
        let now = self.world.now;
        let limit = line.small("limit").unwrap_or(100);
        let after = options.get("after").map(|name| self.booking(name));
        let (items, next) = if order == "newest" {
            let page = query::bookings_newest(store, &filter, after, limit, now);
            (page.items, page.next)
        } else {
            let after = after.map(|id| {
                let booking = query::booking(store, id).unwrap();
                (booking.interval.starts(), id)
            });
            let space = filter.space.unwrap();
            let page = query::bookings_by_start(store, space, &filter, after, limit, now);
            (page.items, page.next.map(|(_, id)| id))
        };
        let mut text: String =
            items.iter().map(|booking| self.show_booking(booking) + "\n").collect();
        if let Some(next) = next {
            writeln!(text, "more after {}", self.name_of(next)).unwrap();
        }
        text
    }

    /// The accounts that a filter lets through.
    pub(crate) fn every_user(&self, line: &Line<'_>) -> String {
        let options = &line.options;
        let filter = UserFilter {
            admitted: None,
            role: options.get("role").map(|role| self.role(role, line).kind()),
            status: options.get("status").map(|status| match *status {
                "active" => UserStatus::Active,
                "disabled" => UserStatus::Disabled,
                "erased" => UserStatus::Erased,
                other => panic!("no such status: {other}"),
            }),
            email: options.get("email").map(|text| (*text).to_owned()),
        };
        let limit = line.small("limit").unwrap_or(2);
        let mut text = String::new();
        let mut after = None;
        loop {
            let page = query::users_filtered(&self.world.store, &filter, after.as_ref(), limit);
            let names: Vec<&str> = page.items.iter().map(|u| self.name_of_user(u.id)).collect();
            if !names.is_empty() {
                writeln!(text, "{}", names.join(" ")).unwrap();
            }
            after = page.next;
            if after.is_none() {
                return text;
            }
        }
    }

    /// Returns the notice that a bulk cancel gave to the booking's user.
    pub(crate) fn notice(&self, booking: &str) -> String {
        let booking = query::booking(&self.world.store, self.booking(booking)).unwrap();
        let details = query::booking_details(
            &self.world.store,
            booking,
            mesto_booking::Actor::Operator.into(),
        )
        .unwrap();
        details.notice.map_or("nothing".to_owned(), |notice| notice.to_string())
    }
}

fn role_named(name: &str) -> Role {
    match name {
        "admin" => Role::Admin,
        "member" => Role::Member,
        other => panic!("no such role: {other}"),
    }
}
