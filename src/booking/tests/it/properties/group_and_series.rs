//! Groups and series in random histories.
//!
//! The model books the parts one by one, and undoes all if one is refused.

use mesto_booking::model::{Booking, Command, Conflict, Invalid, RecordKind, Seat};
use mesto_booking::values::{BookingId, DeskId, GroupId, SeriesId, SpaceId, UserId};
use mesto_booking::{Actor, Instant, Placement, Refusal, query};

use crate::{
    properties::Pair,
    properties::model::{Model, is_active},
    properties::steps::{Step, Time},
    scenario::group_and_series::daily,
    world::moment,
};

/// The user, desk and placement of one part.
type Part = (Result<UserId, Refusal>, DeskId, Placement);

impl Model {
    /// Books all parts or none. The group or series gets the entry's first id. With `organiser`,
    /// other users' parts are judged as for any user, and by whether their user is free.
    fn book_all(
        &mut self,
        index: u64,
        actor: Actor,
        space: SpaceId,
        parts: &[Part],
        organiser: Option<UserId>,
    ) -> Result<Vec<Booking>, Refusal> {
        let before = self.bookings.len();
        let mut numbers = Vec::new();
        let mut conflicts = Vec::new();
        for ((user, desk, placement), part) in parts.iter().zip(0u16..) {
            let found = user.clone().and_then(|user| {
                let known = self.desks.iter().find(|(id, ..)| id == desk);
                let (_, number, _) = known.ok_or(Refusal::NotFound(RecordKind::Desk))?;
                if self.spaces[*number].0 != space {
                    return Err(Refusal::OtherSpace);
                }
                if organiser.is_none_or(|organiser| organiser == user) {
                    self.check((actor, user), *desk, placement, None)?;
                } else {
                    self.check((actor, UserId::NOBODY), *desk, placement, None)?;
                    self.check_free(user, placement)?;
                }
                Ok(user)
            });
            match found {
                Ok(user) => {
                    numbers.push(part);
                    let booking = self.booked(index, part + 1, user, *desk, placement);
                    self.bookings.push(booking);
                }
                Err(refusal @ Refusal::StaleSchedule { .. }) => {
                    self.bookings.truncate(before);
                    return Err(refusal);
                }
                Err(refusal) => {
                    let own = self.bookings[before..].iter().position(|own| match &refusal {
                        Refusal::SlotTaken { taken } => own.desk == *desk && own.interval == *taken,
                        Refusal::UserAlreadyBooked { booking } => own.id == *booking,
                        _ => false,
                    });
                    let own = own.map(|at| Refusal::AlreadyInRequest { part: numbers[at] });
                    let refusal = own.unwrap_or(refusal);
                    conflicts.push(Conflict { part, refusal });
                }
            }
        }
        if !conflicts.is_empty() {
            self.bookings.truncate(before);
            return Err(Refusal::Conflicts(conflicts));
        }
        Ok(self.bookings[before..].to_vec())
    }

    fn check_free(&self, user: UserId, placement: &Placement) -> Result<(), Refusal> {
        let own = self.bookings.iter().filter(|b| is_active(b) && b.user == user);
        let in_the_way = own.filter(|b| b.interval.overlaps(placement.interval));
        match in_the_way.min_by_key(|b| b.interval) {
            Some(first) => Err(Refusal::UserAlreadyBooked { booking: first.id }),
            None => Ok(()),
        }
    }

    /// Like [`Self::book_all`], but a member gets the conflicts that apply to any user, if there
    /// are some.
    fn book_group(
        &mut self,
        index: u64,
        (actor, organiser): (Actor, UserId),
        space: SpaceId,
        parts: &[Part],
    ) -> Result<Vec<Booking>, Refusal> {
        let made = self.book_all(index, actor, space, parts, None);
        if !matches!(made, Err(Refusal::Conflicts(_))) || self.manages(actor, Some(space)) {
            return made;
        }
        let before = self.bookings.len();
        let again = self.book_all(index, actor, space, parts, Some(organiser));
        self.bookings.truncate(before);
        again.and(made)
    }

    fn cancel_parts(
        &mut self,
        index: u64,
        actor: Actor,
        group_or_series: Option<usize>,
        is_wanted: impl Fn(&Booking) -> bool,
        kind: RecordKind,
    ) -> Result<Vec<Booking>, Refusal> {
        self.role(actor).ok_or(Refusal::Forbidden)?;
        let mine = |owner| actor == Actor::Member(owner);
        let (owner, ids) = match group_or_series
            .map(|group_or_series| self.groups_and_series[group_or_series].clone())
        {
            Some((owner, space, ids)) if mine(owner) || self.manages(actor, Some(space)) => {
                (owner, ids)
            }
            _ => return Err(Refusal::NotFound(kind)),
        };
        let mut verdicts: Vec<(BookingId, Result<(), Refusal>)> = Vec::new();
        for booking in self.bookings.iter().filter(|b| ids.contains(&b.id)) {
            if booking.cancelled_at.is_some() || !is_wanted(booking) {
                continue;
            }
            let manages = self.manages(actor, Some(booking.space));
            if !mine(owner) && !manages {
                continue;
            }
            let verdict = if booking.interval.starts() <= self.now {
                Err(Refusal::AlreadyStarted)
            } else if manages {
                Ok(())
            } else {
                self.may_give_up(booking)
            };
            verdicts.push((booking.id, verdict));
        }
        let none = !verdicts.iter().any(|(_, verdict)| verdict.is_ok());
        if let Some((_, Err(refusal))) = verdicts.first().filter(|_| none) {
            return Err(refusal.clone());
        }
        for (id, _) in verdicts.iter().filter(|(_, verdict)| verdict.is_ok()) {
            let booking = self.bookings.iter_mut().find(|b| b.id == *id).unwrap();
            booking.cancelled_at = Some(self.now);
            booking.version += 1;
            booking.index = index;
        }
        let whole = self.bookings.iter().filter(|b| ids.contains(&b.id));
        Ok(whole.cloned().collect())
    }
}

impl Pair {
    pub(crate) fn step_group_or_series(&mut self, step: &Step) {
        match step {
            Step::Group { actor, seats, time } => self.group(*actor, seats, *time),
            Step::Series { actor, for_user, desk, time, days } => {
                self.series(*actor, *for_user, *desk, *time, days);
            }
            Step::CancelGroupOrSeries { actor, group_or_series, from_hour } => {
                self.cancel_group_or_series(*actor, *group_or_series, *from_hour);
            }
            _ => unreachable!("other steps are taken elsewhere"),
        }
    }

    /// Returns a desk's placement, or a fallback if the desk does not exist.
    fn placed(&self, desk: DeskId, time: Time) -> Placement {
        let mut placement = self.placement(desk, time);
        if placement.space.number() == 0 {
            placement.space = self.model.spaces[0].0;
        }
        placement
    }

    fn group(&mut self, actor: usize, seats: &[(usize, Option<usize>)], time: Time) {
        let index = self.world.index + 1;
        let actor = self.actor(actor);
        let seat = |(desk, guest): &(usize, Option<usize>)| {
            let desk = self.desk(*desk);
            let user = guest.map(|guest| query::user(&self.world.store, self.user(guest)));
            // An address that nobody has, for a user who is not there.
            let nobody = || "nobody@example.com".parse().unwrap();
            let guest = user.map(|user| user.map_or_else(nobody, |user| user.email.unwrap()));
            let placement = self.placed(desk, time);
            Seat { desk, guest, placement }
        };
        let seats_named: Vec<Seat> = seats.iter().map(seat).collect();
        let parts = seats_named.iter().zip(seats).map(|(seat, (_, guest))| {
            let user = match guest {
                None => self.model.guest(actor, None, seat.desk),
                Some(guest) => {
                    let user = self.user(*guest);
                    let known = self.model.users.iter().find(|(id, ..)| *id == user);
                    let active = known.filter(|(_, _, suspended)| !suspended);
                    active.map(|_| user).ok_or(Refusal::NotFound(RecordKind::User))
                }
            };
            (user, seat.desk, seat.placement)
        });
        let parts: Vec<Part> = parts.collect();
        let organiser = |desk| self.model.guest(actor, None, desk);
        let expected = match parts.first().map(|(_, desk, first)| (organiser(*desk), first.space)) {
            None => Err(Refusal::Invalid(Invalid::Seats)),
            Some((Err(refusal), _)) => Err(refusal),
            Some((Ok(organiser), space)) => {
                let made = self.model.book_group(index, (actor, organiser), space, &parts);
                self.enter(made, organiser, |booking| {
                    booking.group = Some(GroupId::assigned(index, 0));
                })
            }
        };
        let seats = seats_named;
        self.compare_all(
            actor,
            Command::CreateGroup { answers: Default::default(), seats },
            expected,
        );
    }

    fn series(
        &mut self,
        actor: usize,
        for_user: Option<usize>,
        desk: usize,
        time: Time,
        days: &[u64],
    ) {
        let index = self.world.index + 1;
        let actor = self.actor(actor);
        let desk = self.desk(desk);
        let for_user = for_user.map(|number| self.user(number));
        let occurrence = |days: &u64| {
            let starts_hour = time.starts_hour + 24 * days;
            self.placed(desk, Time { starts_hour, ..time })
        };
        let occurrences: Vec<Placement> = days.iter().map(occurrence).collect();
        let known = self.model.desks.iter().any(|(id, ..)| *id == desk);
        let expected = match (self.model.guest(actor, for_user, desk), occurrences.first()) {
            (Err(refusal), _) => Err(refusal),
            (_, None) => Err(Refusal::Invalid(Invalid::Occurrences)),
            (Ok(_), Some(_)) if !known => Err(Refusal::NotFound(RecordKind::Desk)),
            (Ok(user), Some(first)) => {
                let parts = occurrences.iter().map(|placement| (Ok(user), desk, *placement));
                let parts: Vec<Part> = parts.collect();
                let made = self.model.book_all(index, actor, first.space, &parts, None);
                self.enter(made, user, |booking| {
                    booking.series = Some(SeriesId::assigned(index, 0));
                })
            }
        };
        let placed = [self.placed(desk, time)];
        let rule = daily(if occurrences.is_empty() { &placed } else { &occurrences });
        let command = Command::CreateSeries {
            for_user,
            desk,
            rule,
            occurrences,
            answers: Default::default(),
            details: Default::default(),
        };
        self.compare_all(actor, command, expected);
    }

    /// Records a group or series, and links each of its bookings to it.
    fn enter(
        &mut self,
        made: Result<Vec<Booking>, Refusal>,
        owner: UserId,
        belongs: impl Fn(&mut Booking),
    ) -> Result<Vec<Booking>, Refusal> {
        let made = made?;
        let ids: Vec<BookingId> = made.iter().map(|booking| booking.id).collect();
        let own = self.model.bookings.iter_mut().filter(|b| ids.contains(&b.id));
        own.for_each(belongs);
        self.model.groups_and_series.push((owner, made[0].space, ids.clone()));

        let own = self.model.bookings.iter().filter(|b| ids.contains(&b.id));
        let own: Vec<Booking> = own.cloned().collect();
        if let Some(group) = own[0].group {
            self.model.group_times.insert(group, own[0].interval);
        }
        Ok(own)
    }

    fn cancel_group_or_series(
        &mut self,
        actor: usize,
        group_or_series: usize,
        from_hour: Option<u64>,
    ) {
        let index = self.world.index + 1;
        let actor = self.actor(actor);
        let group_or_series = Some(group_or_series)
            .filter(|group_or_series| *group_or_series < self.model.groups_and_series.len());
        let first = group_or_series
            .map(|group_or_series| self.model.groups_and_series[group_or_series].2[0]);
        let first = self.model.bookings.iter().find(|b| Some(b.id) == first);
        let nobody = GroupId::from_number(7);
        let (group, series) = first.map_or((Some(nobody), None), |b| (b.group, b.series));
        let from = from_hour.map(|hour| moment(1, hour * 60));
        if let Some(group) = group {
            // A seat that has moved to another time stays.
            let time = self.model.group_times.get(&group).copied();
            let is_wanted = |seat: &Booking| time.is_some_and(|time| time.overlaps(seat.interval));
            let expected = self.model.cancel_parts(
                index,
                actor,
                group_or_series,
                is_wanted,
                RecordKind::Group,
            );
            self.compare_all(actor, Command::CancelGroup { group }, expected);
        } else {
            let series = series.unwrap();
            let since = from.unwrap_or(Instant::EPOCH);
            let is_wanted = |date: &Booking| date.interval.starts() >= since;
            let expected = self.model.cancel_parts(
                index,
                actor,
                group_or_series,
                is_wanted,
                RecordKind::Series,
            );
            self.compare_all(
                actor,
                Command::CancelSeries {
                    series,
                    from,
                    until: Default::default(),
                    days: Default::default(),
                },
                expected,
            );
        }
    }

    /// Checks that every group and series was created completely.
    pub(crate) fn check_groups_and_series(&self) {
        for (_, _, ids) in &self.model.groups_and_series {
            let first = query::booking(&self.world.store, ids[0]).unwrap();
            let listed = match (first.group, first.series) {
                (Some(group), None) => query::group(&self.world.store, group).unwrap().1,
                (None, Some(series)) => query::series(&self.world.store, series).unwrap().1,
                links => panic!("{links:?}"),
            };
            assert_eq!(&listed.iter().map(|b| b.id).collect::<Vec<_>>(), ids);
            let links = |b: &Booking| (b.group, b.series, b.created_at);
            assert!(listed.iter().all(|b| links(b) == links(&first)));
        }
        let bound = |b: &&Booking| b.group.is_some() || b.series.is_some();
        let listed: usize = self.model.groups_and_series.iter().map(|(_, _, ids)| ids.len()).sum();
        assert_eq!(self.model.bookings.iter().filter(bound).count(), listed);
    }
}
