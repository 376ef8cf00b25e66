//! The rules of memberships: the user's plan, team and allowances (rule 5), and assigned desks (rule 6).

use super::{Case, Verdict, kept, only_shrinks};
use crate::{
    accounts::account::User,
    bookings::origin::Applies,
    gate,
    ids::UserId,
    instant::{HOUR_MS, Interval},
    keys,
    meetings::approval::charged_while_waiting,
    memberships::terms::plan_in_force,
    memberships::{
        balance::{self, PROPOSED, Proposal},
        charges::Cover,
        month::{CountedBooking, booked_ms, part_in},
        plan::MembershipPlan,
        settlement,
        team::is_kept_from,
    },
    reply::{Quota, Refusal},
    scratch_store::ScratchStore,
    statistics::Month,
};

/// The membership of a user who has a plan or a team.
pub(super) struct Membership {
    /// The plans of the month in which the candidate starts, and of the next one.
    plans: [Option<MembershipPlan>; 2],
}

impl Case<'_> {
    /// Saves reading the candidate's user again.
    pub(crate) fn with_account(mut self, account: Option<&User>) -> Self {
        if let Some(account) = account {
            self.membership = self.membership_of(account).into();
        }
        self
    }

    /// The host whose allowances and assigned desk a guest may use.
    fn host(&self) -> Option<UserId> {
        self.candidate.host.filter(|_| gate::TREATS_GUESTS_AS_THEIR_HOSTS.is_enabled(self.format))
    }

    /// The user whose allowances the candidate may use: its own, or a guest's host.
    pub(crate) fn payer(&self) -> Option<UserId> {
        Some(self.host().unwrap_or(self.candidate.user)).filter(|it| *it != UserId::NOBODY)
    }

    fn membership_of(&self, user: &User) -> Option<Box<Membership>> {
        let month = self.candidate.placement.month();
        let mut ids = [month, month.next()].map(|month| user.plan_in(month));
        // Promotion counts the keys that it reads, so an older format must read no more than it did.
        if ids.contains(&None) && gate::HAS_ALLOWANCES.is_enabled(self.format) {
            let defaults = keys::settings::read(self.store, |it| {
                [month, month.next()].map(|month| it.default_plan_in(month))
            });
            ids = [ids[0].or(defaults[0]), ids[1].or(defaults[1])];
        }
        (ids != [None, None] || user.team().is_some() || user.next_team.is_some()).then(|| {
            let plans = [(ids[0], month), (ids[1], month.next())]
                .map(|(id, month)| plan_in_force(self.store, id?, month, self.format));
            Box::new(Membership { plans })
        })
    }

    fn membership(&self) -> Option<&Membership> {
        let read = || {
            let user = self.host().unwrap_or(self.candidate.user);
            let user = gate::HAS_MEMBERSHIP_PLANS.is_enabled(self.format).then_some(user)?;
            self.membership_of(&keys::USER.get(self.store, user)?)
        };
        self.membership.get_or_init(read).as_deref()
    }

    /// The months that the candidate can touch, with the user's plans then. A guest is held to none.
    fn plans(&self) -> impl Iterator<Item = (Month, &MembershipPlan)> {
        let month = self.candidate.placement.month();
        let own = self.membership().filter(|_| self.candidate.user != UserId::NOBODY);
        let plans =
            own.into_iter().flat_map(move |it| [month, month.next()].into_iter().zip(&it.plans));
        plans.filter_map(|(month, plan)| Some((month, plan.as_ref()?)))
    }

    /// A plan or a team's zone that came after a booking does not prevent shortening it.
    pub(super) fn in_plan(&self) -> Verdict {
        let user = self.candidate.user;
        let local = self.candidate.placement.local;
        let refuses = |(month, plan): (Month, &MembershipPlan)| {
            !plan.allows(Some(user), &self.desk)
                && (month == Month::of(local.date)
                    || part_in(month, self.interval(), local).is_some())
        };
        if self.plans().any(refuses) {
            return kept(self.only_shrinks(), || Refusal::NotInPlan);
        }
        let is_kept = gate::HAS_ALLOWANCES.is_enabled(self.format)
            && user != UserId::NOBODY
            && is_kept_from(self.store, user, &self.desk);
        kept(!is_kept || self.only_shrinks(), || Refusal::TeamsOnly)
    }

    /// A change that adds no time to a month passes, even if the user is over a limit that was lowered.
    pub(super) fn hours_per_month(&self) -> Verdict {
        let local = self.candidate.placement.local;
        let fits = |month: Month, max: u16| {
            let ms =
                |interval, local| part_in(month, interval, local).map_or(0, Interval::length_ms);
            let old = self.candidate.moving.map(|moving| moving.booking);
            let old_ms = old.map_or(0, |old| ms(old.interval, old.local));
            // After a change of desks, the slots that have passed remain as a booking of their own.
            let used_ms = old.zip(self.used()).map_or(0, |(old, used)| ms(used, old.local));
            let added_ms = (used_ms + ms(self.interval(), local)).saturating_sub(old_ms);
            added_ms == 0
                || booked_ms(self.store, self.candidate.user, month) + added_ms
                    <= u64::from(max) * HOUR_MS
        };
        let exceeded = self
            .plans()
            .find_map(|(month, plan)| plan.hours_per_month.filter(|max| !fits(month, *max)));
        exceeded.map_or(Verdict::Satisfied, |max| {
            Verdict::Broken(Refusal::QuotaExceeded(Quota::HoursPerMonth { max }))
        })
    }

    /// The bookings that the candidate becomes: itself, and the part of a running booking that stays at its old desk.
    pub(crate) fn as_booked(&self) -> impl Iterator<Item = CountedBooking> + use<> {
        let old = self.candidate.moving.map(|moving| CountedBooking::from(moving.booking));
        let new = CountedBooking {
            id: old.map_or(PROPOSED, |old| old.id),
            kind: old.filter(|_| self.only_shrinks()).map_or(self.desk.kind(), |old| old.kind),
            interval: self.interval(),
            local: self.candidate.placement.local,
            is_guest: self.candidate.user == UserId::NOBODY,
            waived_minutes: (self.candidate.moving.map(|it| it.booking))
                .filter(|old| self.only_shrinks() || old.kind() == self.desk.kind())
                .and_then(|old| old.waiver_after(self.used()))
                .unwrap_or(0),
            released_index: None,
        };
        let used = old.zip(self.used()).map(|(old, interval)| CountedBooking {
            id: PROPOSED,
            interval,
            ..old
        });
        std::iter::once(new).chain(used)
    }

    /// The bookings that are charged until staff decide, if the candidate is a change that waits.
    pub(crate) fn while_waiting(&self) -> Option<Vec<CountedBooking>> {
        let old = self.candidate.moving?.booking;
        let approved = if let Some(approved) = old.as_approved() {
            let is_by_member = self.candidate.policy.needs_approval != Applies::Never;
            let leaves = is_by_member && !self.needs_approval() && !self.only_shrinks();
            let returns = only_shrinks(&approved, self.desk.id, self.interval());
            (!leaves && !returns).then(|| CountedBooking::from(&approved))?
        } else {
            let waits = self.needs_approval() && !old.is_pending() && old.hold.is_none();
            (waits && gate::REMEMBERS_APPROVALS.is_enabled(self.format))
                .then(|| CountedBooking::from(old))?
        };
        let new = self.as_booked().next()?;
        let (own, is_held) = charged_while_waiting(new, approved);
        Some(Vec::from_iter(own.into_iter().chain(is_held.then_some(approved))))
    }

    /// A candidate is refused if it adds to the overage that no allowance permits, while it waits or afterwards.
    pub(super) fn allowances(&self) -> Verdict {
        let payer = self.payer().filter(|_| gate::HAS_ALLOWANCES.is_enabled(self.format));
        let Some(user) = payer.filter(|_| self.membership().is_some()) else {
            return Verdict::Satisfied;
        };
        let verdict = self.fits_allowances(user, &Vec::from_iter(self.as_booked()));
        match (verdict, self.while_waiting()) {
            (Verdict::Satisfied, Some(added)) => self.fits_allowances(user, &added),
            (verdict, _) => verdict,
        }
    }

    fn fits_allowances(&self, user: UserId, added: &[CountedBooking]) -> Verdict {
        let replaced = self.candidate.moving.map(|it| CountedBooking::from(it.booking));
        let proposal = Proposal { user, replaced, added, now: self.now, format: self.format };
        for (month, settled) in proposal.settle(&mut ScratchStore::over(self.store)) {
            self.is_charged.set(self.is_charged.get() || !settled.after.is_empty());
            let mut changes = settled.changes();
            if let Some((key, ..)) =
                changes.find(|(_, cover, more)| *cover == Cover::Excess && *more > 0)
                && !self.candidate.policy.exceeds_allowances
            {
                let new = added[0];
                let first = self.candidate.placement.local.date;
                let date = new.days_in(month).next().map_or(first, |(date, _)| date);
                return Verdict::Broken(Refusal::QuotaExceeded(Quota::Allowance {
                    kind: new.kind,
                    month,
                    unit: key.unit,
                    max: settlement::terms(self.store, user, month).amount(key),
                    left: balance::left_on(self.store, user, new.kind, date).unwrap_or_default(),
                }));
            }
        }
        Verdict::Satisfied
    }

    pub(super) fn not_assigned(&self) -> Verdict {
        let user = Some(self.host().unwrap_or(self.candidate.user));
        let mut added = self.added_time();
        let is_reserved = added.any(|part| self.desk.is_reserved_from(self.now, user, part));
        kept(!is_reserved || self.only_shrinks(), || Refusal::DeskAssigned)
    }
}
