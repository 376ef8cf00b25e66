//! The rules of memberships (rule 5): the user's plan, team and allowances.

use std::cell::OnceCell;

use super::{Case, MAX_DAYS_TOUCHED, Verdict, charge_percent_after, only_shrinks, require};
use crate::model::meetings::approval::charged_while_waiting;
use crate::model::memberships::counted_booking::part_in;
use crate::model::{
    AllowanceKey, CountedBooking, Cover, DeskKind, MembershipPlan, Pricing, Quota, Refusal, Terms,
    User,
};
use crate::rules::bookings::origin::Applies;
use crate::rules::memberships::access::{PlanAccess, is_own_place, no_membership};
use crate::rules::memberships::balance::{PROPOSED, Proposal};
use crate::rules::memberships::month::booked_ms;
use crate::rules::memberships::offices::is_theirs_on;
use crate::rules::memberships::team::is_reserved_for_other_teams;
use crate::rules::memberships::terms::plan_in_force;
use crate::rules::memberships::{balance, settlement};
use crate::rules::statements::price_book::PriceBook;
use crate::rules::statements::quotes::Quote;
use crate::store::scratch_store::ScratchStore;
use crate::store::{View, keys};
use crate::values::{Added, Amount, HOUR_MS, Interval, Month, Since, UserId, gate};

/// The membership of a user who has a plan or a team.
pub(super) struct Membership {
    /// The plans of the month in which the candidate starts, and of the next one.
    plans: [Option<MembershipPlan>; 2],
    /// The account, if it has dates. Those decide its access in place of the months' plans.
    dated: Option<User>,
}

impl Case<'_> {
    /// Takes the membership from an account that the caller has read, which saves reading it again.
    pub(crate) fn with_account(mut self, account: Option<&User>) -> Self {
        if let Some(account) = account {
            self.membership = OnceCell::from(self.membership_of(account));
        }
        self
    }

    /// The user whose allowances and assigned desk the candidate may use. For a guest that is the
    /// host, or [`UserId::NOBODY`] before format 8.
    pub(super) fn host_or_user(&self) -> UserId {
        match self.candidate.host {
            Some(host) if gate::TREATS_GUESTS_AS_THEIR_HOSTS.is_enabled(self.format) => host,
            _ => self.candidate.user,
        }
    }

    /// The user who is charged for the candidate, if anybody is.
    pub(crate) fn payer(&self) -> Option<UserId> {
        let user = self.host_or_user();
        (user != UserId::NOBODY).then_some(user)
    }

    /// The payer's membership, which is read on first use.
    pub(super) fn membership(&self) -> Option<&Membership> {
        let read = || {
            if !gate::HAS_MEMBERSHIP_PLANS.is_enabled(self.format) {
                return None;
            }
            let account = keys::USER.get(self.store, self.host_or_user())?;
            self.membership_of(&account)
        };
        self.membership.get_or_init(read).as_deref()
    }

    /// Reads a user's plans. Returns `None` if they have neither a plan nor a team. It also notes
    /// whether they are a stranger.
    fn membership_of(&self, user: &User) -> Option<Box<Membership>> {
        self.is_stranger.set(user.standing.is_some() && !user.is_admitted());
        let months = self.months();
        let mut plan_ids = months.map(|month| user.plan_in(month));

        // A month without a plan has the default one. Waitlist promotion counts the keys that it
        // reads, so a format without default plans must not read the settings.
        if plan_ids.contains(&None) && gate::HAS_ALLOWANCES.is_enabled(self.format) {
            let defaults = keys::settings::read(self.store, |settings| {
                months.map(|month| settings.default_plan_in(month))
            });
            plan_ids = [plan_ids[0].or(defaults[0]), plan_ids[1].or(defaults[1])];
        }

        let has_team = user.team().is_some() || user.next_team.is_some();
        if plan_ids == [None, None] && !has_team && user.dates.is_none() {
            return None;
        }

        let plans = [(plan_ids[0], months[0]), (plan_ids[1], months[1])]
            .map(|(id, month)| plan_in_force(self.store, id?, month, self.format));
        let dated = user.dates.is_some().then(|| user.clone());
        Some(Box::new(Membership { plans, dated }))
    }

    /// The months that the candidate can touch: the one in which it starts, and the next.
    fn months(&self) -> [Month; 2] {
        let first = self.candidate.placement.month();
        [first, first.next()]
    }

    /// The user's plan in each month that the candidate can touch.
    fn plans(&self) -> impl Iterator<Item = (Month, &MembershipPlan)> {
        // A guest is held to no plan here. `guests.rs` checks the host's.
        let plans: &[Option<MembershipPlan>] = match self.membership() {
            Some(membership) if self.has_user() => &membership.plans,
            _ => &[],
        };

        let by_month = self.months().into_iter().zip(plans);
        by_month.filter_map(|(month, plan)| Some((month, plan.as_ref()?)))
    }

    /// The user's plan must include the desk, and its zone must not be kept for other teams.
    ///
    /// Either may have changed since a booking was made, so neither prevents shortening it.
    pub(super) fn in_plan(&self) -> Verdict {
        let user = self.candidate.user;
        let local = self.candidate.placement.local;

        let dated = self.membership().and_then(|membership| membership.dated.as_ref());
        let last_date = local.days(self.interval()).take(MAX_DAYS_TOUCHED).last();
        let last_date = last_date.map_or(local.date, |(date, _)| date);
        let mut dates = local.date.onwards().take_while(|date| *date <= last_date);

        let is_in_plan = match dated {
            Some(account) if self.has_user() => dates.all(|date| {
                let access = PlanAccess::of(self.store, account, date, self.format);
                access.allows(&self.desk, is_theirs_on(self.store, &self.desk, user, date))
            }),
            _ => self.is_in_plans_of_months(),
        };
        if !is_in_plan {
            let lacks_access = |date| {
                dated.is_some_and(|account| {
                    PlanAccess::of(self.store, account, date, self.format) == PlanAccess::Nothing
                })
            };
            let is_away = lacks_access(local.date) || lacks_access(last_date);
            let refusal = if is_away { no_membership(self.format) } else { Refusal::NotInPlan };
            return require(self.only_shrinks(), || refusal);
        }

        let is_kept_on = |date| is_reserved_for_other_teams(self.store, user, &self.desk, date);
        let is_for_other_teams = gate::HAS_ALLOWANCES.is_enabled(self.format)
            && self.has_user()
            && (is_kept_on(local.date) || (dated.is_some() && is_kept_on(last_date)));
        if is_for_other_teams {
            return require(self.only_shrinks(), || Refusal::TeamsOnly);
        }
        require(!self.is_unpriced_office() || self.only_shrinks(), || Refusal::RentedByMonth(Since))
    }

    /// Whether the candidate is at a room that has only a month's rent, and nothing would charge it.
    fn is_unpriced_office(&self) -> bool {
        let month = self.candidate.placement.month();
        let may_be_office = self.desk.kind() == DeskKind::Room
            && self.desk.code.is_some()
            && self.candidate.agreed_amount.is_none()
            && gate::HAS_OFFICES.is_enabled(self.format);
        let Some(payer) = self.payer().filter(|_| may_be_office) else {
            return false;
        };
        if !PriceBook::of(self.store, month).is_some_and(|prices| prices.is_only_rent(&self.desk)) {
            return false;
        }

        let date = self.candidate.placement.local.date;
        let has_allowance = keys::USER
            .get(self.store, payer)
            .is_some_and(|user| Terms::of(self.store, &user, month).limits(DeskKind::Room, date));
        !has_allowance && !is_theirs_on(self.store, &self.desk, payer, date)
    }

    /// Whether the plan of each month that the candidate touches includes the desk. A member's own
    /// desk is part of every plan.
    fn is_in_plans_of_months(&self) -> bool {
        let local = self.candidate.placement.local;
        let touches = |month: Month| {
            month == Month::of(local.date) || part_in(month, self.interval(), local).is_some()
        };

        let is_own_desk = is_theirs_on(self.store, &self.desk, self.candidate.user, local.date);
        self.plans()
            .all(|(month, plan)| is_own_desk || plan.includes(&self.desk) || !touches(month))
    }

    /// Whether the candidate is at a desk that its user is invoiced for.
    pub(super) fn is_at_own_desk(&self) -> bool {
        // Most desks are nobody's, which spares reading the user's assignments.
        let user = self.candidate.user;
        let may_be_own = self.desk.owner() == Some(user)
            || self.desk.owners.is_some()
            || self.desk.tenants.is_some()
            || self.interval().ends() <= self.now;

        let local = self.candidate.placement.local;
        let view = View { store: self.store, now: self.now, format: self.format };
        may_be_own
            && self.has_user()
            && gate::INCLUDES_OWN_DESKS.is_enabled(self.format)
            && is_own_place(view, user, self.desk.id, local, self.interval())
    }

    pub(super) fn hours_per_month(&self) -> Verdict {
        for (month, plan) in self.plans() {
            if let Some(max) = plan.hours_per_month
                && !self.fits_month(month, max)
            {
                return Verdict::Broken(Refusal::QuotaExceeded(Quota::HoursPerMonth { max }));
            }
        }
        Verdict::Satisfied
    }

    /// Whether the candidate keeps the user within `max_hours` in a month.
    fn fits_month(&self, month: Month, max_hours: u16) -> bool {
        let ms_in_month =
            |interval, local| part_in(month, interval, local).map_or(0, Interval::length_ms);
        let mut added_ms = ms_in_month(self.interval(), self.candidate.placement.local);

        // A move gives the old time back, except for the used time of a running booking.
        if let Some(old) = self.moving_booking() {
            let used_ms = self.used_time().map_or(0, |used| ms_in_month(used, old.local));
            added_ms = (added_ms + used_ms).saturating_sub(ms_in_month(old.interval, old.local));
        } else {
            let passed_ms = self.occupied().starts().ms_since(self.interval().starts());
            added_ms = added_ms.saturating_sub(passed_ms);
        }

        // A change that adds no time passes, even if the user is over a limit that was lowered.
        added_ms == 0
            || booked_ms(self.store, self.candidate.user, month) + added_ms
                <= u64::from(max_hours) * HOUR_MS
    }

    /// The candidate must not add overage that no allowance permits.
    pub(super) fn allowances(&self) -> Verdict {
        if !gate::HAS_ALLOWANCES.is_enabled(self.format) {
            return Verdict::Satisfied;
        }
        let Some(payer) = self.payer() else {
            return Verdict::Satisfied;
        };
        if !self.has_terms_or_rates() {
            return Verdict::Satisfied;
        }
        // A rate limits nothing, so there is no need for a trial settlement.
        if self.membership().is_none() && gate::KEEPS_MONTH_SUMS.is_enabled(self.format) {
            self.is_charged.set(true);
            return Verdict::Satisfied;
        }

        let verdict = self.fits_allowances(payer, &Vec::from_iter(self.as_booked()));

        // A change that waits for approval is charged differently until then, and must fit both
        // ways.
        if verdict == Verdict::Satisfied
            && let Some(charged) = self.while_waiting()
        {
            return self.fits_allowances(payer, &charged);
        }
        verdict
    }

    /// Whether the candidate adds more than this to what is invoiced, at today's prices or at those
    /// of an earlier log index.
    pub(crate) fn costs_more_than(&self, max_amount: Amount, price_index: Option<u64>) -> bool {
        self.quote(price_index).is_some_and(|quote| quote.added > max_amount)
    }

    /// Quotes the candidate for its payer, at today's prices or at those of an earlier log index.
    pub(crate) fn quote(&self, price_index: Option<u64>) -> Option<Quote> {
        let user = self.payer()?;
        let mut added: Vec<CountedBooking> = self.as_booked().collect();
        added[0].earlier_price_index = Added(price_index);
        let replaced = self.moving_booking().map(CountedBooking::from);
        let proposal =
            Proposal { user, replaced, added: &added, now: self.now, format: self.format };
        proposal.quote(self.store)
    }

    /// Whether anything could charge the payer.
    pub(super) fn has_terms_or_rates(&self) -> bool {
        self.membership().is_some() || self.has_rates()
    }

    /// Whether a user without a plan or a team may be charged too.
    fn has_rates(&self) -> bool {
        gate::PRICES_BOOKINGS.is_enabled(self.format)
            && Pricing::get(self.store).is_some_and(|pricing| pricing.has_rates)
    }

    /// Judges the charges that `user` would have with `added` in place of the booking that moves.
    /// It also notes in `is_charged` whether there would be any.
    fn fits_allowances(&self, user: UserId, added: &[CountedBooking]) -> Verdict {
        let replaced = self.moving_booking().map(CountedBooking::from);
        let proposal = Proposal { user, replaced, added, now: self.now, format: self.format };

        if proposal.plainly_fits(self.store) {
            self.is_charged.set(true);
            return Verdict::Satisfied;
        }

        // This is the settlement that charges a real booking, run on a store that is thrown away.
        for (month, settled) in proposal.settle(&mut ScratchStore::over(self.store)) {
            if !settled.after.is_empty() {
                self.is_charged.set(true);
            }

            let added_excess = settled
                .changes()
                .find(|(_, cover, difference)| *cover == Cover::Excess && *difference > 0);
            if let Some((key, ..)) = added_excess
                && !self.candidate.policy.exceeds_allowances
            {
                return Verdict::Broken(self.allowance_exceeded(user, added[0], month, key));
            }
        }
        Verdict::Satisfied
    }

    /// The refusal of a booking that exceeds the allowance `key`. It tells how much is left on the
    /// booking's first date in that month.
    fn allowance_exceeded(
        &self,
        user: UserId,
        booking: CountedBooking,
        month: Month,
        key: AllowanceKey,
    ) -> Refusal {
        let start_date = self.candidate.placement.local.date;
        let date = booking.days_in(month).next().map_or(start_date, |(date, _)| date);

        Refusal::QuotaExceeded(Quota::Allowance {
            kind: booking.kind,
            month,
            unit: key.unit,
            max: settlement::terms(self.store, user, month).amount(key),
            left: balance::left_on(self.store, user, booking.kind, date).unwrap_or_default(),
        })
    }

    /// The bookings that the candidate becomes: itself, and then the part of a running booking that
    /// stays at its old desk.
    pub(crate) fn as_booked(&self) -> impl Iterator<Item = CountedBooking> + use<> {
        let old = self.moving_booking();
        let used_time = self.used_time();

        // A booking that only shrinks keeps its kind, even if its desk has another by now.
        let kind = match old {
            Some(old) if self.only_shrinks() => old.kind(),
            _ => self.desk.kind(),
        };

        // A waiver does not pass to another kind.
        let waived_minutes = match old {
            Some(old) if old.kind() == kind => old.waiver_after(used_time).unwrap_or(0),
            _ => 0,
        };

        let of_desk = self.desk.charge_percent();
        let place = (self.desk.id, self.interval());
        let charge_percent = old.map_or(of_desk, |old| charge_percent_after(old, place, of_desk));

        let has_one_price = gate::HAS_ONE_PRICE.is_enabled(self.format)
            && (!self.candidate.placement.agreed_amount.is_keep()
                || old.is_none_or(|old| old.has_one_price.is_some() || old.desk != self.desk.id));
        // The judge knows no names, so it takes a new booking's guest for one more.
        let new_guest = (has_one_price && !self.has_user()).then_some(PROPOSED);

        let new = CountedBooking {
            id: old.map_or(PROPOSED, |old| old.id),
            kind,
            interval: self.interval(),
            local: self.candidate.placement.local,
            is_guest: !self.has_user(),
            waived_minutes,
            released_index: None,
            charge_percent,
            is_at_own_desk: Added(self.is_at_own_desk().then_some(())),
            earlier_price_index: Added(None),
            agreed_amount: Added(self.candidate.agreed_amount),
            is_shut_out: Added(
                old.and_then(|old| old.is_shut_out.get()).filter(|()| self.only_shrinks()),
            ),
            has_one_price: Added(has_one_price.then_some(())),
            same_guest_as: old.map_or(Added(new_guest), |old| old.same_guest_as),
            has_vacated_time: has_one_price && self.occupied() != self.interval(),
            has_waiting_change: false,
            desk: Some(self.desk.id),
            charged_desk: old.and_then(|old| old.charged_desk.get()),
        };
        let used = old.zip(used_time).map(|(old, interval)| CountedBooking {
            id: PROPOSED,
            interval,
            earlier_price_index: Added(Some(CountedBooking::from(old).price_index())),
            agreed_amount: Added(new.agreed_amount.map(|_| Amount::ZERO)),
            ..CountedBooking::from(old)
        });
        std::iter::once(new).chain(used)
    }

    /// The bookings that are charged until staff decide, if the candidate is a change that waits.
    pub(crate) fn while_waiting(&self) -> Option<Vec<CountedBooking>> {
        let approved = self.place_kept_while_waiting()?;
        let new = self.as_booked().next()?;

        let (charged_part, is_approved_charged) = charged_while_waiting(new, approved);
        let charged_approved = is_approved_charged.then_some(approved);
        Some(charged_part.into_iter().chain(charged_approved).collect())
    }

    /// The approved place that stays reserved, if the candidate is a change that waits for staff.
    fn place_kept_while_waiting(&self) -> Option<CountedBooking> {
        let old = self.moving_booking()?;

        // An earlier change waits already. That ends if a member moves to a desk that needs no
        // approval, or if the booking returns to its approved place.
        if let Some(approved) = old.as_approved() {
            let is_by_member = self.candidate.policy.needs_approval != Applies::Never;
            let leaves = is_by_member && !self.needs_approval() && !self.only_shrinks();
            let returns = only_shrinks(&approved, self.desk.id, self.interval());
            if leaves || returns {
                return None;
            }
            return Some(CountedBooking::from(&approved));
        }

        // Otherwise only a booking that was certain has a place to keep. A request or a hold has
        // none.
        let begins_to_wait = self.needs_approval() && !old.is_pending() && old.hold.is_none();
        if begins_to_wait && gate::REMEMBERS_APPROVALS.is_enabled(self.format) {
            Some(CountedBooking::from(old))
        } else {
            None
        }
    }
}
