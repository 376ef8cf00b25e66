//! Creating and cancelling the bookings of a group or a series as one batch, all or none.
//!
//! The bookings are made in order, so each is judged with the earlier ones in place. Every refusal
//! is reported, not only the first.

use super::Draft;
use crate::apply::Applier;
use crate::model::{Booking, Conflict, Placement, Refusal};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{Admitted, Rule, check_coherent};
use crate::store::keys;
use crate::values::{BookingId, DeskId, Limit, SpaceId, UserId, gate};

/// The most bytes of the reasons of blocks in one refusal.
const MAX_REASONS_BYTES: Limit = Limit::removed(6_000);

/// A part of a group or series: one booking that is still to be judged.
pub(super) struct PlannedBooking<'a> {
    /// Its user, or why that user cannot have it.
    pub(super) user: Result<UserId, Refusal>,
    pub(super) desk: DeskId,
    pub(super) placement: &'a Placement,
    /// Whether the verdict must not depend on the user's plan, limits, assigned desks or adjacent
    /// bookings.
    pub(super) is_discreet: bool,
}

/// A part that has been booked.
pub(super) struct CreatedBooking {
    /// Its position among the parts, from 0.
    number: u16,
    admitted: Admitted,
    pub(super) booking: Booking,
}

/// Why the bookings that were made on a scratch store are discarded.
enum Rollback {
    Refused(Refusal),
    /// All parts were admitted, but an older format makes them with a refund after each.
    BookAgain(Vec<CreatedBooking>),
}

impl Applier<'_> {
    /// Books all parts or none. The next ordinal goes to their group or series, and the following
    /// ones to them.
    ///
    /// # Errors
    /// The conflicts of all parts; or a stale schedule, if they must all be placed again.
    pub(super) fn book_all(
        &mut self,
        space: SpaceId,
        parts: &[PlannedBooking<'_>],
        draft: &Draft,
    ) -> Result<Vec<Booking>, Refusal> {
        let attempt = self.atomically(|applier| {
            applier.ordinal();
            let booked = applier.book_parts(space, parts, draft).map_err(Rollback::Refused)?;
            if !applier.refunded.is_empty() && !applier.is_enabled(gate::REFUNDS_AFTER_ALL_PARTS) {
                return Err(Rollback::BookAgain(booked));
            }
            Ok(booked.into_iter().map(|part| part.booking).collect())
        });

        match attempt {
            Ok(bookings) => Ok(bookings),
            Err(Rollback::Refused(refusal)) => Err(refusal),
            Err(Rollback::BookAgain(booked)) => Ok(self.book_with_refunds_between(&booked, draft)),
        }
    }

    /// Makes admitted parts as older formats do, which pass on what a team gets back after each
    /// booking. That changes none of the verdicts.
    fn book_with_refunds_between(
        &mut self,
        parts: &[CreatedBooking],
        draft: &Draft,
    ) -> Vec<Booking> {
        // The ordinal of the group or series was rolled back too.
        self.ordinal();

        let mut bookings = Vec::with_capacity(parts.len());
        for part in parts {
            bookings.push(self.create(&part.admitted, draft.clone()));
            self.settle_marked();
        }
        bookings
    }

    /// Judges and books the parts in order. It writes even if it refuses, so it must run
    /// atomically.
    pub(super) fn book_parts(
        &mut self,
        space: SpaceId,
        parts: &[PlannedBooking<'_>],
        draft: &Draft,
    ) -> Result<Vec<CreatedBooking>, Refusal> {
        let mut booked = Vec::with_capacity(parts.len());
        let mut conflicts = Vec::new();
        for (part, number) in parts.iter().zip(0u16..) {
            check_coherent(part.placement)?;
            match self.admit_part(space, part) {
                Ok(admitted) => booked.push(CreatedBooking {
                    number,
                    booking: self.create(&admitted, draft.clone()),
                    admitted,
                }),
                // The proposer places all parts again, so this is no conflict of one part.
                Err(refusal @ Refusal::StaleSchedule { .. }) => return Err(refusal),
                Err(refusal) => conflicts.push(Conflict {
                    part: number,
                    refusal: among_themselves(&booked, part.desk, refusal),
                }),
            }
        }

        if conflicts.is_empty() {
            return Ok(booked);
        }
        Err(refuse_all(conflicts, self.stamp.format))
    }

    fn admit_part(&self, space: SpaceId, part: &PlannedBooking<'_>) -> Result<Admitted, Refusal> {
        let user = part.user.clone()?;
        self.check_seat_is_free_of_charge(user, part)?;
        let authority = self.authority()?;
        let admission = Admission::by(self.view(), authority, user);
        let case = admission.case(part.desk, part.placement)?;
        if !case.is_in(space) {
            return Err(Refusal::OtherSpace);
        }

        if !part.is_discreet {
            return case.admit();
        }

        // Judge the desk as if for any user. Of the rules about this user, ask only whether they
        // are free.
        Admission::by(self.view(), authority, UserId::NOBODY).admit(part.desk, part.placement)?;
        case.admit_by(&[Rule::UserFree])
    }

    /// Cancels the bookings that are wanted and can still be cancelled. The others stay, as do
    /// bookings that were moved to a space where the caller has no authority.
    ///
    /// # Errors
    /// Some bookings are left and none can be cancelled: the refusal for the first of them.
    pub(in crate::apply) fn cancel_parts(
        &mut self,
        owner: UserId,
        ids: impl Iterator<Item = BookingId>,
        is_wanted: impl Fn(&Booking) -> bool,
    ) -> Result<Vec<Booking>, Refusal> {
        let authority = self.authority()?;

        // Decide for all bookings first, because a refusal must write nothing.
        let mut first_refusal = None;
        let mut verdicts = Vec::new();
        for id in ids {
            let booking = keys::BOOKING
                .get(self.store, id)
                .expect("a group and a series have bookings that exist");
            let is_meant = booking.cancelled_at.is_none()
                && is_wanted(&booking)
                && (authority.covers(owner) || authority.manages(booking.space));

            let mut is_to_cancel = false;
            if is_meant {
                match self.may_cancel(authority, &booking) {
                    Ok(()) => is_to_cancel = true,
                    Err(refusal) => first_refusal = first_refusal.or(Some(refusal)),
                }
            }
            verdicts.push((booking, is_to_cancel));
        }

        let cancels_any = verdicts.iter().any(|(_, is_to_cancel)| *is_to_cancel);
        if !cancels_any && let Some(refusal) = first_refusal {
            return Err(refusal);
        }

        let carry_out =
            |(booking, is_to_cancel)| if is_to_cancel { self.cancel(booking) } else { booking };
        Ok(verdicts.into_iter().map(carry_out).collect())
    }
}

/// Adjusts a refusal whose conflict is an earlier part of the same request, because that part's
/// booking will never exist.
fn among_themselves(booked: &[CreatedBooking], desk: DeskId, refusal: Refusal) -> Refusal {
    let is_the_cause = |part: &&CreatedBooking| match &refusal {
        Refusal::SlotTaken { taken } => {
            (part.booking.desk, part.booking.interval) == (desk, *taken)
        }
        Refusal::UserAlreadyBooked { booking } => *booking == part.booking.id,
        _ => false,
    };
    match booked.iter().find(is_the_cause) {
        Some(part) => Refusal::AlreadyInRequest { part: part.number },
        None => refusal,
    }
}

pub(super) fn size_of(bookings: &[Booking]) -> u16 {
    u16::try_from(bookings.len()).expect("groups and series are small")
}

/// The refusal of a whole request for these conflicts, without the reasons that `format` has no
/// room for.
pub(in crate::apply) fn refuse_all(mut conflicts: Vec<Conflict>, format: u32) -> Refusal {
    let mut bytes = 0;
    for conflict in &mut conflicts {
        if let Refusal::DeskBlocked { reason, .. } = &mut conflict.refusal {
            bytes += reason.as_ref().map_or(0, |reason| reason.as_str().len());
            if bytes > MAX_REASONS_BYTES.at(format) {
                *reason = None;
            }
        }
    }
    Refusal::Conflicts(conflicts)
}
