//! Gives the accounts from before format 13 their standing, and ties their tokens to their roles.
//!
//! A timer does it in steps. Commands wait for a timer that is due, so none meets an account
//! without a standing.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Actor, AdmittedBy, Approval, Booking, EventKind, Payer, PriceList, Registration,
    Role, StandingState, User, UserStatus,
};
use crate::query;
use crate::rules::authorization;
use crate::rules::memberships::terms::default_plan;
use crate::rules::statements::amounts::{BookingCost, cost_of};
use crate::rules::statements::extras;
use crate::rules::statements::price_book::codes_of_plan;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::ids::index_of;
use crate::values::{Added, Amount, Instant, LocalDate, UserId, gate};

const USERS_PER_STEP: usize = 16;
/// How many of a person's newest bookings are looked at.
const MAX_BOOKINGS_READ: usize = 200;

impl Applier<'_> {
    pub(in crate::apply) fn begin_upgrade_of_accounts(&mut self) {
        if self.head.has_standings.is_none() && self.is_enabled(gate::STORES_ADMISSION) {
            self.head.has_standings = Added(Some(()));
            if self.head.totals.users > 0 {
                self.arm(step_after(UserId::NOBODY));
            }
        }
    }

    pub(in crate::apply) fn upgrade_accounts(&mut self, after: UserId) {
        let users = keys::USER.list(self.store, Some(after), USERS_PER_STEP);
        if let Some(last) = users.get(USERS_PER_STEP - 1) {
            self.arm(step_after(last.id));
        }

        for user in users.into_iter().filter(|user| user.status != UserStatus::Erased) {
            self.upgrade_tokens(&user);
            self.give_standing(user);
        }
    }

    /// The account keeps its version, because nobody has changed it.
    fn give_standing(&mut self, mut user: User) {
        let mut standing = self.standing_from_now(Vec::new());
        if self.was_let_in(&user)
            || self.pays_for_default_plan()
            || self.has_booked_as_member(&user)
        {
            standing.state = StandingState::Admitted(AdmittedBy::Upgrade);
        } else {
            // The running month keeps its lines.
            let from = self.month().next().dates().next().unwrap_or(LocalDate::LAST);
            standing.change_to(StandingState::Waiting, from);
            keys::NEWCOMER.insert(self.store, ((), user.id));
            self.note_new_entry(user.id);
        }

        user.standing = Added(Some(standing));
        keys::USER.save(self.store, &user);
    }

    /// Whether the account shows an act that admits, or a verified address on a closed site.
    fn was_let_in(&self, user: &User) -> bool {
        let has_terms = user.plan.is_some()
            || user.next_plan.is_some()
            || user.team.is_some()
            || user.next_team.is_some()
            || user.dates.is_some()
            || !keys::ASSIGNED_DESK.all_of(self.store, user.id).is_empty()
            || !query::desks_of_owner(self.store, user.id).is_empty()
            || !keys::PASS.all_of(self.store, user.id).is_empty()
            || !extras::monthly(self.store, Payer::Member(user.id)).is_empty();
        let is_closed =
            keys::SETTINGS.get_or_default(self.store).registration != Registration::Open;

        user.role != Role::Member
            || has_terms
            || (is_closed && user.email_verified_at.is_some())
            || self.has_admitting_provider(user.id)
            || self.was_invited_or_added(user.id)
    }

    fn has_admitting_provider(&self, id: UserId) -> bool {
        let identities = keys::identity_of_user::all(self.store, id);
        query::providers(self.store).iter().any(|provider| {
            provider.settings.admits()
                && identities.iter().any(|identity| identity.issuer == provider.settings.issuer)
        })
    }

    /// An id holds the log index that made it, and so leads to the events of that entry.
    fn was_invited_or_added(&self, id: UserId) -> bool {
        query::events_of_entry(self.store, index_of(id.number())).any(|event| match event.kind {
            EventKind::Identity(AccountEvent::Registered { user, invite }) if user == id => {
                invite.is_some() || event.actor != Actor::System
            }
            _ => false,
        })
    }

    /// Whether those without a plan of their own are invoiced a fee.
    fn pays_for_default_plan(&self) -> bool {
        let month = self.month();
        let code = default_plan(self.store, month)
            .and_then(|plan| codes_of_plan(self.store, plan, month).own);
        let prices = PriceList::get(self.store);
        let price = code.and_then(|code| prices.price_or_first(&code, month).cloned());
        price.is_some_and(|price| price.amount > Amount::ZERO)
    }

    /// Whether staff have approved or made a booking of the person, or one was used and is paid for.
    fn has_booked_as_member(&self, user: &User) -> bool {
        let ids = keys::BOOKING_OF_USER.newest_of(self.store, user.id, None, MAX_BOOKINGS_READ);
        let mut bookings: Vec<Booking> =
            ids.into_iter().map(|id| self.stored_booking(id)).collect();
        if bookings.iter().any(|booking| self.has_consent_of_staff(booking)) {
            return true;
        }

        // An owner who has entered no price for a plan or for time may invoice it elsewhere.
        bookings.retain(|booking| booking.is_active() && booking.interval.starts() <= self.now());
        let is_paid = |cost: BookingCost| {
            cost.amount > Amount::ZERO || cost.paid.iter().any(|paid| paid.unit_amount.is_none())
        };
        (!bookings.is_empty() && default_plan(self.store, self.month()).is_some())
            || cost_of(self.view(), &bookings).is_some_and(is_paid)
    }

    fn has_consent_of_staff(&self, booking: &Booking) -> bool {
        let mut events = query::events_of_entry(self.store, index_of(booking.id.number()));
        let is_by_staff = events.any(|event| {
            matches!(event.kind, EventKind::Booked { booking: id, .. } if id == booking.id)
                && authorization::require_staff_of(self.store, event.actor, booking.space).is_ok()
        });
        is_by_staff || booking.approval.get() == Some(Approval::Approved)
    }
}

fn step_after(user: UserId) -> Timer {
    Timer { due: Instant::EPOCH, kind: TimerKind::UpgradeAccounts, id: user.number() }
}
