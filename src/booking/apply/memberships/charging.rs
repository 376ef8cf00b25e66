//! Keeping charges in step with bookings and terms: see [`crate::memberships::settlement`].
//!
//! A change only notes the months that it touches. They are settled before anything else is judged, and at the end of the command.

use crate::{
    accounts::account::{User, UserStatus},
    apply::Entry,
    bookings::booking::Booking,
    format,
    ids::UserId,
    keys::{
        self,
        pending_work::{Affected, PendingWork},
    },
    memberships::{
        charges::{Cover, Source},
        month::{self, Booked},
        settlement::{Cause, SettledMonth, settle},
    },
    statistics::Month,
};

/// How many users are read at a time in search of those whose allowances have changed.
const USERS_PER_STEP: usize = 64;
/// The work of settling one member's month, in the checks by which the work of a log entry is bounded.
const CHECKS_PER_MONTH: usize = 2;

impl Entry<'_> {
    /// Notes that the months of a booking must be settled.
    pub(in crate::apply) fn mark_unsettled(&mut self, booking: &Booking, cause: Cause) {
        if booking.is_anonymous() || !format::has_allowances(self.stamp.format) {
            return;
        }
        for month in Booked::from(booking).months() {
            let key = (booking.user, month);
            match self.unsettled.iter_mut().find(|(own, _)| *own == key) {
                Some((_, old)) if cause != Cause::Other => *old = cause,
                Some(_) => {}
                None => self.unsettled.push((key, cause)),
            }
        }
    }

    /// As [`Self::mark_unsettled`], for a booking that was changed under the rules.
    pub(in crate::apply) fn mark_change_unsettled(&mut self, old: &Booking, new: &Booking) {
        if (Booked::from(old), old.is_active()) == (Booked::from(new), new.is_active()) {
            return;
        }
        if old.is_active() {
            self.mark_unsettled(old, Cause::Other);
        }
        if new.is_active() {
            self.mark_unsettled(new, Cause::Booked(self.stamp.index));
        }
    }

    /// As [`Self::mark_unsettled`], for a booking whose space has a new time zone. If it has spent a pass, it does so on its new date.
    pub(in crate::apply) fn mark_new_dates(&mut self, old: &Booking, new: &Booking) {
        let days = keys::CHARGED_DAY.all_of(self.store, (Month::of(old.local.date), old.user));
        let has_pass = days
            .iter()
            .any(|it| it.date == old.local.date && it.spends_a_pass());
        self.mark_unsettled(old, Cause::Other);
        self.mark_unsettled(
            new,
            if has_pass {
                Cause::Booked(self.stamp.index)
            } else {
                Cause::Other
            },
        );
    }

    /// Brings the charges of the marked months up to date.
    pub(in crate::apply) fn charge_marked(&mut self) {
        for (month, cause) in std::mem::take(&mut self.unsettled) {
            let settlement = settle(self.store, month, cause, &|_| {});
            for (allowance, cover, difference) in settlement.changes() {
                if let (Source::Team(team), Cover::Included, ..0) =
                    (allowance.source, cover, difference)
                {
                    self.refunded.push((team, month.1));
                }
            }
        }
    }

    /// As [`Self::charge_marked`], and lets the members of a team use what it has got back.
    pub(in crate::apply) fn settle_marked(&mut self) {
        self.charge_marked();
        let mut teams = std::mem::take(&mut self.refunded);
        teams.sort_unstable();
        teams.dedup();
        // What the team got back covers its overage first. A colleague may be waiting for the rest.
        for (team, month) in teams {
            let sum = keys::TEAM_MONTH
                .get(self.store, (month, team))
                .unwrap_or_default();
            if sum.keys().any(|(_, cover)| *cover != Cover::Included) {
                self.resettle(Affected::Team(team), month, None);
            }
            self.retry_waits_later(Some(team));
        }
    }

    /// Notes that a user has new terms from a month on. Returns the number of months that this touches.
    pub(super) fn mark_new_terms(&mut self, user: UserId, from: Month) -> usize {
        if !format::has_allowances(self.stamp.format) {
            return 0;
        }
        let months = month::booked_from(self.store, user, from);
        self.unsettled
            .extend(months.iter().map(|month| ((user, *month), Cause::NewTerms)));
        months.len()
    }

    /// Charges the users of a plan or a team anew, as many as one entry may. No command is decided until the rest are done.
    pub(in crate::apply) fn resettle(
        &mut self,
        whose: Affected,
        from: Month,
        mut after: Option<UserId>,
    ) {
        let default_plan = crate::memberships::terms::default_plan(self.store);
        let is_affected = |user: &User| match whose {
            Affected::Team(team) => user.team() == Some(team),
            Affected::Plan(plan) => [user.plan.0, user.plan_in(Month::LAST)]
                .into_iter()
                .any(|own| own == plan || own.or(default_plan) == plan),
        };
        loop {
            let users = keys::USER.list(self.store, after, USERS_PER_STEP);
            self.promotion.spend_checks(1, users.len());
            for user in &users {
                if self.promotion.is_exhausted() {
                    return self.defer(&PendingWork::Resettle { whose, from, after });
                }
                if user.status != UserStatus::Erased && is_affected(user) {
                    let months = self.mark_new_terms(user.id, from);
                    self.promotion.spend_checks(months * CHECKS_PER_MONTH, 0);
                    // The waitlist is tried when all are settled.
                    for (month, cause) in std::mem::take(&mut self.unsettled) {
                        settle(self.store, month, cause, &|_| {});
                    }
                }
                after = Some(user.id);
            }
            if users.len() < USERS_PER_STEP {
                return;
            }
        }
    }

    /// Keeps a booking that is being released as a no-show among its user's charged bookings.
    pub(in crate::apply) fn charge_no_show(&mut self, booking: &Booking) {
        if !booking.is_anonymous() {
            let key = (booking.user, (booking.interval.ends(), booking.id));
            keys::CHARGED_NO_SHOW.put(self.store, key, &(booking.id, booking.interval));
        }
    }

    /// Call this for a booking that becomes anonymous, once it is off its user's sheets. Nothing is given back, and a month's charges
    /// are deleted with its last booking.
    pub(in crate::apply) fn freeze_charges(&mut self, booking: &Booking) {
        if !format::has_allowances(self.stamp.format) {
            return;
        }
        let user = booking.user;
        if booking.released_at.is_some() {
            keys::CHARGED_NO_SHOW.delete(self.store, (user, (booking.interval.ends(), booking.id)));
        }
        for month in Booked::from(booking).months() {
            let Some(settled) = keys::SETTLED_MONTH.get(self.store, (month, user)) else {
                continue;
            };
            if month::bookings(self.store, user, month).is_empty() {
                for day in keys::CHARGED_DAY.all_of(self.store, (month, user)) {
                    keys::CHARGED_DAY.delete(self.store, ((month, user), (day.date, day.person)));
                }
                keys::SETTLED_MONTH.delete(self.store, (month, user));
            } else if !settled.is_frozen {
                let frozen = SettledMonth {
                    is_frozen: true,
                    ..settled
                };
                keys::SETTLED_MONTH.put(self.store, (month, user), &frozen);
            }
        }
    }
}
