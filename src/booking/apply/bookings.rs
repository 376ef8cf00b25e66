//! Creating, moving, cancelling and importing bookings.

use super::{Entry, check_version};
use crate::{
    authorization::{Authority, account_to_seat, may_move_to, own_booking},
    bookings::{
        booking::{Booking, Hold},
        judge::{
            Candidate, Case, MAX_DAYS_TOUCHED, Moving, Place, Rule, check_coherent,
            guests::may_move_guest, may_change, may_decline, may_give_up, may_move, only_shrinks,
        },
    },
    command::{Actor, ImportRow, MAX_IMPORT_ROWS, Placement},
    format::{self, Added},
    ids::{BookingId, DeskId, GroupId, SeriesId, SpaceId, UserId},
    imports,
    instant::HOUR_MS,
    keys::{self, desk_sheet::Taken, user_sheet::Stay},
    ledger::EventKind,
    mail::Topic,
    meetings::approval::Approval,
    memberships::settlement::Cause,
    reply::{Invalid, Kind, MAX_IMPORT_REFUSALS, Outcome, Refusal},
};

/// How long after its check-in a booking may come to start, and keep that check-in.
const SAME_VISIT_MS: u64 = 12 * HOUR_MS;

/// The other records that a booking is linked to.
#[derive(Clone, Copy, Default)]
pub(super) struct Links {
    pub(super) group: Option<GroupId>,
    pub(super) series: Option<SeriesId>,
    pub(super) hold: Option<Hold>,
    /// Whether it is for a guest of its user.
    pub(super) is_guest: bool,
    /// Whether a text is stored for it.
    pub(super) has_info: bool,
    /// Whether it is imported, and so was not judged by its user's allowances.
    pub(super) is_imported: bool,
}

impl Entry<'_> {
    pub(super) fn create_booking(
        &mut self,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let account = account_to_seat(self.store, self.actor, for_user, desk)?;
        let user = account.id;
        let candidate = Candidate {
            user,
            desk,
            placement,
            moving: None,
        };
        let place = self
            .case(candidate)?
            .with_account(&account)
            .decide(Rule::ALL)?;
        let booking = self.book(user, &place, placement, Links::default());
        self.record_booked(&booking);
        Ok(Outcome::Booking(booking))
    }

    pub(super) fn record_booked(&mut self, booking: &Booking) {
        let (id, desk, interval) = (booking.id, booking.desk, booking.interval);
        self.record(
            booking.space,
            EventKind::Booked {
                booking: id,
                desk,
                interval,
            },
        );
    }

    pub(super) fn case<'a>(&'a self, candidate: Candidate<'a>) -> Result<Case<'a>, Refusal> {
        let case = Case::of(self.store, self.now(), self.stamp.format, candidate)?;
        Ok(case.asked_by(Some(self.actor)))
    }

    /// Writes a booking that has passed the rules.
    pub(super) fn book(
        &mut self,
        user: UserId,
        place: &Place,
        placement: &Placement,
        links: Links,
    ) -> Booking {
        let Place {
            desk,
            slots,
            check_in,
            is_charged,
            needs_approval,
        } = place;
        let booking = Booking {
            id: BookingId::assigned(self.stamp.index, self.ordinal()),
            user,
            space: desk.space,
            hall: desk.hall,
            desk: desk.id,
            interval: placement.interval,
            slots: *slots,
            created_at: self.now(),
            cancelled_at: None,
            version: 1,
            index: self.stamp.index,
            zone: desk.zone,
            kind: desk.kind,
            local: placement.local,
            group: links.group,
            series: links.series,
            checked_in_at: None,
            released_at: None,
            check_in: *check_in,
            hold: links.hold,
            guest: Added(links.is_guest.then_some(())),
            info: Added(links.has_info.then_some(())),
            accepted: Added(None),
            approval: Added((*needs_approval && !links.is_imported).then_some(Approval::Pending)),
        };
        self.insert_booking(&booking);
        self.note_request(&booking);
        if links.is_imported {
            self.mark_unsettled(&booking, Cause::Other);
        } else if *is_charged {
            self.mark_unsettled(&booking, Cause::Booked(self.stamp.index));
            self.settle_marked();
        }
        booking
    }

    /// Every new booking goes through here.
    pub(super) fn insert_booking(&mut self, booking: &Booking) {
        keys::BOOKING.save_new(self.store, booking);
        if !booking.is_anonymous() {
            keys::BOOKING_OF_USER.insert_new(self.store, (booking.user, booking.id));
        }
        self.occupy(booking);
        self.count(booking);
        self.totals().bookings += 1;
    }

    pub(super) fn occupy(&mut self, booking: &Booking) {
        keys::desk_sheet::insert(self.store, booking.space, booking.desk, taken(booking));
        self.add_to_user(booking);
        self.await_check_in(booking);
        self.schedule_reminder(booking);
        self.await_decision(booking);
    }

    /// Frees the desk. Every booking that loses its desk goes through here.
    pub(super) fn vacate(&mut self, booking: &Booking) {
        keys::desk_sheet::remove(self.store, booking.space, booking.desk, taken(booking));
        self.remove_from_user(booking);
        self.stop_awaiting_check_in(booking);
        self.cancel_reminder(booking);
        self.stop_awaiting_decision(booking);
        let freed = (booking.space, booking.desk, booking.interval);
        self.promotion.freed.push(freed);
        let given_up = (booking.user, booking.space, booking.interval);
        self.promotion.given_up.insert(given_up);
    }

    /// An anonymous booking is on nobody's sheets. It can still change after the cluster's time was set back.
    fn add_to_user(&mut self, booking: &Booking) {
        if booking.is_anonymous() {
            return;
        }
        if booking.is_guest() {
            keys::guest_of_host::put(self.store, booking);
        } else {
            keys::user_sheet::insert(self.store, booking.user, booking.kind(), stay(booking));
        }
    }

    /// Takes a booking that holds a desk off its user's sheets, or off its host's list.
    pub(super) fn remove_from_user(&mut self, booking: &Booking) {
        if booking.is_anonymous() {
            return;
        }
        if booking.is_guest() {
            keys::guest_of_host::delete(self.store, booking);
        } else {
            keys::user_sheet::remove(self.store, booking.user, booking.kind(), stay(booking));
        }
    }

    pub(super) fn move_booking(
        &mut self,
        id: BookingId,
        desk: Option<DeskId>,
        placement: &Placement,
        (expected_version, placed_from): (Option<u32>, Option<u32>),
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let authority = self.authority()?;
        let old = own_booking(self.store, self.actor, id)?;
        let to = (desk.unwrap_or(old.desk), placement.interval);
        may_move_to(self.store, self.stamp.format, self.actor, &old, to)?;
        check_version(expected_version, old.version)?;
        if placed_from.is_some_and(|version| version != old.version) {
            let space = keys::SPACE
                .get(self.store, old.space)
                .expect("a booked space is never deleted");
            let current = space.schedule_revision;
            return Err(Refusal::StaleSchedule { current });
        }
        may_move(&old, self.now(), self.stamp.format)?;
        may_move_guest(
            self.store,
            (self.now(), self.stamp.format),
            self.actor,
            &old,
            (to.0, placement),
        )?;
        let moving = Moving {
            booking: &old,
            at_any_time: authority.manages(old.space),
        };
        let case = self.case(Candidate {
            user: old.occupant(),
            desk: to.0,
            placement,
            moving: Some(moving),
        })?;
        if case.stays_put() {
            return Ok(Outcome::Booking(old));
        }
        let Place {
            desk,
            slots,
            check_in,
            needs_approval,
            ..
        } = case.decide(Rule::ALL)?;
        let mut new = Booking {
            space: desk.space,
            hall: desk.hall,
            desk: desk.id,
            interval: placement.interval,
            slots,
            zone: desk.zone,
            kind: desk.kind,
            local: placement.local,
            checked_in_at: None,
            check_in,
            hold: None,
            ..old.clone()
        };
        if format::judges_changes_on_what_they_add(self.stamp.format) {
            self.carry_over(&old, &mut new);
        }
        if needs_approval {
            self.request_again(&mut new, check_in);
        } else if !authority.manages(old.space) && !only_shrinks(&old, to) {
            // It has left the desks that need approval.
            new.approval = Added(None);
        }
        if old.is_pending() && new.space != old.space {
            self.note_request(&new);
        }
        if old.is_running(self.now()) {
            return Ok(Outcome::Booking(self.change_running(&old, new)));
        }
        if let Some(hold) = old.hold {
            self.confirm_hold_implicitly(hold, id);
        }
        self.vacate(&old);
        self.occupy(&new);
        self.save_booking(&mut new);
        self.record_moved(&old, &new);
        self.email_guest(&new, Topic::Changed);
        Ok(Outcome::Booking(new))
    }

    /// Copies the fields that a change does not affect.
    fn carry_over(&self, old: &Booking, new: &mut Booking) {
        // The desk may have another zone or kind by now, whose quotas a shorter booking was not asked about.
        if only_shrinks(old, (new.desk, new.interval)) {
            (new.zone, new.kind) = (old.zone, old.kind);
        } else {
            self.accept_seat(new);
        }
        // Otherwise a long extension and a later start would carry a check-in to another day.
        let soon = old.checked_in_at.map(|at| at.plus_ms(SAME_VISIT_MS));
        let latest_start = soon.max(Some(old.interval.starts()));
        let is_same_visit = new.interval.overlaps(old.interval)
            && Some(new.interval.starts()) <= latest_start
            || new.check_in.is_some_and(|it| it.contains(self.now()));
        if old.checked_in_at.is_some() && new.space == old.space && is_same_visit {
            (new.checked_in_at, new.check_in) = (old.checked_in_at, old.check_in);
        }
    }

    pub(super) fn accept_seat(&self, booking: &mut Booking) {
        if booking.group.is_some() && self.actor == Actor::Member(booking.user) {
            booking.accepted = Added(Some(()));
        }
    }

    pub(super) fn record_moved(&mut self, old: &Booking, new: &Booking) {
        let (booking, desk, interval) = (old.id, old.desk, old.interval);
        if old.space == new.space {
            let (from_desk, from) = (desk, interval);
            let (to_desk, to) = (new.desk, new.interval);
            self.record(
                new.space,
                EventKind::Moved {
                    booking,
                    from_desk,
                    from,
                    to_desk,
                    to,
                },
            );
        } else {
            self.record(
                old.space,
                EventKind::Cancelled {
                    booking,
                    desk,
                    interval,
                },
            );
            self.record_booked(new);
        }
    }

    pub(super) fn cancel_booking(
        &mut self,
        id: BookingId,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        if booking.cancelled_at.is_some() {
            return Ok(Outcome::Booking(booking));
        }
        check_version(expected_version, booking.version)?;
        if !may_decline(
            self.store,
            (self.now(), self.stamp.format),
            self.actor,
            &booking,
        ) {
            self.may_cancel(self.authority()?, &booking)?;
        }
        Ok(Outcome::Booking(self.cancel(booking)))
    }

    pub(super) fn may_cancel(
        &self,
        authority: Authority,
        booking: &Booking,
    ) -> Result<(), Refusal> {
        may_change(booking, self.now())?;
        if authority.manages(booking.space) {
            return Ok(());
        }
        may_give_up(self.store, booking, self.now())
    }

    /// Cancels a booking that isn't cancelled yet.
    pub(super) fn cancel(&mut self, booking: Booking) -> Booking {
        self.cancel_as(booking, Approval::Withdrawn)
    }

    /// As [`Self::cancel`]. A pending booking ends with this approval.
    pub(super) fn cancel_as(&mut self, mut booking: Booking, ending: Approval) -> Booking {
        self.vacate(&booking);
        if booking.is_pending() {
            booking.approval = Added(Some(ending));
        }
        let hold = booking.hold.take();
        booking.cancelled_at = Some(self.now());
        self.save_booking(&mut booking);
        let totals = self.totals();
        totals.bookings -= 1;
        totals.bookings_cancelled += 1;
        let (id, desk, interval) = (booking.id, booking.desk, booking.interval);
        self.record(
            booking.space,
            EventKind::Cancelled {
                booking: id,
                desk,
                interval,
            },
        );
        self.email_guest(&booking, Topic::Cancelled);
        if let Some(hold) = hold {
            self.hold_is_over(hold);
        }
        booking
    }

    /// Every change of a booking goes through here, which keeps the statistics and the charges in step.
    pub(super) fn save_booking(&mut self, booking: &mut Booking) {
        let old = self.stored_booking(booking.id);
        self.recount(&old, booking);
        self.mark_change_unsettled(&old, booking);
        booking.version += 1;
        booking.index = self.stamp.index;
        keys::BOOKING.save(self.store, booking);
        self.reschedule_guest_erasure(booking);
    }

    /// The bookings of a user that haven't started, in order of start, and then those of their guests; at most `limit`.
    pub(super) fn upcoming(&self, user: UserId, limit: usize) -> Vec<BookingId> {
        let today = self.now().day();
        let sheets = (limit + 1) * MAX_DAYS_TOUCHED;
        let mut stays = keys::user_sheet::from_day(self.store, user, today, sheets);
        stays.retain(|stay| stay.interval.starts() > self.now());
        let own = stays.into_iter().map(|stay| stay.booking);
        own.chain(self.upcoming_guests(user)).take(limit).collect()
    }

    pub(super) fn import_bookings(
        &mut self,
        space: SpaceId,
        schedule_revision: u32,
        rows: &[ImportRow],
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let present = keys::SPACE.get(self.store, space);
        let current = present
            .ok_or(Refusal::NotFound(Kind::Space))?
            .schedule_revision;
        if rows.len() > MAX_IMPORT_ROWS {
            return Err(Refusal::Invalid(Invalid::ImportRows));
        }
        if schedule_revision != current {
            return Err(Refusal::StaleSchedule { current });
        }
        let (mut accepted, mut refused, mut first_refusals) = (0, 0, Vec::new());
        for (row, number) in rows.iter().zip(0u16..) {
            match self.import(space, current, row) {
                Ok(_) => accepted += 1,
                Err(refusal) => {
                    refused += 1;
                    if first_refusals.len() < MAX_IMPORT_REFUSALS {
                        first_refusals.push((number, refusal));
                    }
                }
            }
        }
        if accepted > 0 {
            self.record(space, EventKind::Imported { bookings: accepted });
        }
        Ok(Outcome::Imported {
            accepted,
            refused,
            first_refusals,
        })
    }

    fn import(
        &mut self,
        space: SpaceId,
        schedule_revision: u32,
        row: &ImportRow,
    ) -> Result<Booking, Refusal> {
        let (by, schedule) = ((self.stamp, self.actor), (space, schedule_revision));
        let (place, placement) = imports::judge::new_booking(self.store, by, schedule, row)?;
        let links = Links {
            is_imported: true,
            ..Links::default()
        };
        Ok(self.book(row.user, &place, &placement, links))
    }
}

fn taken(booking: &Booking) -> Taken {
    Taken {
        interval: booking.interval,
        booking: booking.id,
    }
}

fn stay(booking: &Booking) -> Stay {
    Stay {
        interval: booking.interval,
        booking: booking.id,
        space: booking.space,
        zone: booking.zone,
    }
}
