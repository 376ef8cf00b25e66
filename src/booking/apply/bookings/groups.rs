//! Creating and cancelling group bookings.

use super::Draft;
use super::batch::{PlannedBooking, size_of};
use crate::apply::Applier;
use crate::model::meetings::question::check_shared_answers;
use crate::model::{
    Actor, Answer, Booking, EventKind, Group, Invalid, MAX_SEATS, Outcome, Payer, RecordKind,
    Refusal, Seat, User,
};
use crate::query;
use crate::rules::authorization::user_booked_for;
use crate::rules::bookings::consent;
use crate::rules::bookings::dry_run::DryRun;
use crate::rules::memberships::access::{PlanAccess, no_membership, plan_access};
use crate::rules::statements::amounts;
use crate::store::keys;
use crate::store::lookups::{is_address_in_doubt, must_verify};
use crate::values::{Amount, GroupId, Since, SpaceId, TeamId, UserId, gate};

impl Applier<'_> {
    /// Books several desks of one space for the same time, all or none.
    pub(in crate::apply) fn create_group(
        &mut self,
        seats: &[Seat],
        answers: Option<Vec<Answer>>,
    ) -> Result<Outcome, Refusal> {
        if seats.len() > MAX_SEATS {
            return Err(Refusal::Invalid(Invalid::Seats));
        }
        let first = seats.first().ok_or(Refusal::Invalid(Invalid::Seats))?;
        let organiser = user_booked_for(self.store, self.actor, None, first.desk)?;
        let space = first.placement.space;
        let interval = first.placement.interval;
        if seats.iter().any(|seat| seat.placement.interval != interval) {
            return Err(Refusal::BadCommand);
        }
        self.check_organiser(organiser, seats)?;

        let parts = seats.iter().map(|seat| PlannedBooking {
            user: self.guest_of_group(organiser, seat),
            desk: seat.desk,
            placement: &seat.placement,
            is_discreet: false,
        });
        let parts: Vec<PlannedBooking<'_>> = parts.collect();
        check_shared_answers(answers.as_deref(), self.stamp.format)?;

        let id = GroupId::assigned(self.stamp.index, self.next_ordinal);
        let draft = Draft { group: Some(id), ..Draft::with_shared_answers(answers) };
        let booked = self.atomically(|applier| {
            let bookings = applier.book_all(space, &parts, &draft)?;
            applier.check_nobody_else_pays(organiser, &bookings)?;
            Ok(bookings)
        });
        let bookings =
            booked.map_err(|refusal| self.refusal_for(organiser, space, parts, refusal))?;

        let group =
            Group { id, space, organiser, created_at: self.now(), size: size_of(&bookings) };
        keys::GROUP.save(self.store, &group);
        self.index_group(&group, interval.ends());

        // An organiser with a seat gets that seat's email.
        if self.is_enabled(gate::FOLLOWS_GROUPS)
            && bookings.iter().all(|booking| booking.user != organiser)
        {
            self.record(space, EventKind::OrganiserEmailDue { group: id });
        }
        Ok(Outcome::Group { group, bookings })
    }

    /// Checks that a member who gives seats to others could book on that day. Each seat is judged
    /// only by the plan of the person in it.
    fn check_organiser(&self, organiser: UserId, seats: &[Seat]) -> Result<(), Refusal> {
        let own_address = keys::USER.get(self.store, organiser).and_then(|user| user.email);
        let anothers = seats.iter().find(|seat| seat.guest.is_some() && seat.guest != own_address);
        let Some(Seat { placement, .. }) = anothers else {
            return Ok(());
        };

        let is_shut_out = self.is_enabled(gate::LIMITS_FORMER_MEMBERS)
            && !self.authority()?.manages(placement.space)
            && plan_access(self.view(), organiser, placement.local.date) == PlanAccess::Nothing;
        if is_shut_out { Err(no_membership(self.stamp.format)) } else { Ok(()) }
    }

    /// Only staff, and a team's manager, can make another member pay or spend an allowance. The
    /// refusal is that of an unknown address and comes before all others, so it tells nobody who is
    /// a member.
    pub(super) fn check_seat_is_free_of_charge(
        &self,
        user: UserId,
        seat: &PlannedBooking<'_>,
    ) -> Result<(), Refusal> {
        let Actor::Member(organiser) = self.actor else {
            return Ok(());
        };
        if organiser == user
            || !self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER)
            || self.authority()?.manages(seat.placement.space)
        {
            return Ok(());
        }

        let managed = query::managed_team(self.store, self.actor);
        let is_manager = managed.is_some() && managed == self.present_team(user);
        let request = DryRun::new(Actor::Operator, Some(user), seat.desk);
        let own_team = self.present_team(organiser);
        if !is_manager && consent::is_needed(self.view(), &request, seat.placement, own_team) {
            return Err(Refusal::NotFound(RecordKind::User));
        }
        Ok(())
    }

    fn present_team(&self, user: UserId) -> Option<TeamId> {
        keys::USER.get(self.store, user)?.team()
    }

    /// The rule of format 12, which protects only a member's money and passes.
    fn check_nobody_else_pays(&self, organiser: UserId, seats: &[Booking]) -> Result<(), Refusal> {
        if !self.is_enabled(gate::PRICES_BOOKINGS) || self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER)
        {
            return Ok(());
        }

        let authority = self.authority()?;
        for seat in seats.iter().filter(|seat| seat.user != organiser) {
            let Some(cost) = amounts::cost_of(self.view(), std::slice::from_ref(seat)) else {
                return Ok(());
            };

            let is_teams = cost.paid_by == self.present_team(organiser).map(Payer::Team);
            let is_paid = cost.uses_pass || (cost.amount > Amount::ZERO && !is_teams);
            let managed = query::managed_team(self.store, self.actor);
            let is_manager = managed.is_some() && managed == self.present_team(seat.user);
            if is_paid && !is_manager && !authority.manages(seat.space) {
                return Err(Refusal::CostsAnotherMember(Since));
            }
        }
        Ok(())
    }

    /// Returns the refusal of a group that its organiser may see. A refused request costs nothing
    /// and notifies nobody, so a member could add a seat that must fail in order to probe who owns
    /// a desk and how much a colleague may book. Colleagues' seats are therefore judged again, as
    /// if for any user. If that finds no conflict, only their limits are exceeded, and the first
    /// refusal is returned.
    fn refusal_for(
        &mut self,
        organiser: UserId,
        space: SpaceId,
        mut parts: Vec<PlannedBooking<'_>>,
        refusal: Refusal,
    ) -> Refusal {
        if !self.is_enabled(gate::HIDES_COLLEAGUES_IN_CONFLICTS)
            || !matches!(refusal, Refusal::Conflicts(_))
            || self.authority().is_ok_and(|authority| authority.manages(space))
        {
            return refusal;
        }

        for part in &mut parts {
            part.is_discreet = part.user != Ok(organiser);
        }

        // The closure always fails, so none of its bookings is kept.
        let Err(refusal) = self.atomically(|applier| {
            applier.book_parts(space, &parts, &Draft::default())?;
            Err::<!, _>(refusal)
        });
        refusal
    }

    /// The organiser of a group may give a seat to anyone who has an account and allows it. The
    /// booking then belongs to the guest, counts towards the guest's limits, and is the guest's to
    /// keep or cancel.
    fn guest_of_group(&self, organiser: UserId, seat: &Seat) -> Result<UserId, Refusal> {
        let Some(email) = &seat.guest else {
            return Ok(organiser);
        };
        let guest = keys::USER_BY_EMAIL
            .get(self.store, email)
            .and_then(|id| keys::USER.get(self.store, id))
            .filter(User::is_active)
            .ok_or(Refusal::NotFound(RecordKind::User))?;

        // A member vouches for nobody: where addresses must be verified, a guest's must be, too.
        let is_vouched_for =
            guest.id == organiser || self.authority()?.manages(seat.placement.space);
        if !is_vouched_for && !guest.privacy().bookable_by_others {
            return Err(Refusal::NotFound(RecordKind::User));
        }
        let hides_account = !is_vouched_for && self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER);
        let unverified = if hides_account {
            Refusal::NotFound(RecordKind::User)
        } else {
            Refusal::EmailUnverified
        };
        if !is_vouched_for
            && guest.email_verified_at.is_none()
            && keys::SETTINGS.get_or_default(self.store).verify_email
        {
            return Err(unverified);
        }

        // A seat names an address, so even staff cannot know who has registered it.
        let is_in_doubt = if is_vouched_for && guest.id != organiser {
            is_address_in_doubt(self.store, &guest)
        } else {
            must_verify(self.store, &guest)
        };
        if is_in_doubt && self.is_enabled(gate::WITHHOLDS_FROM_UNPROVEN) {
            return Err(unverified);
        }
        Ok(guest.id)
    }

    pub(in crate::apply) fn cancel_group(&mut self, id: GroupId) -> Result<Outcome, Refusal> {
        let authority = self.authority()?;
        if self.is_by_former_member() {
            return Err(Refusal::NotFound(RecordKind::Group));
        }

        let group = keys::GROUP
            .get(self.store, id)
            .filter(|group| authority.covers(group.organiser) || authority.manages(group.space))
            .ok_or(Refusal::NotFound(RecordKind::Group))?;

        // A seat that has moved to another time stays. Older formats cancel it too.
        let group_time = if self.is_enabled(gate::FOLLOWS_GROUPS) {
            query::group_interval(self.store, &group)
        } else {
            None
        };
        let is_with_group =
            |booking: &Booking| group_time.is_none_or(|time| time.overlaps(booking.interval));

        let bookings = self.cancel_parts(group.organiser, group.bookings(), is_with_group)?;
        Ok(Outcome::Group { group, bookings })
    }

    /// Whether the caller has left. The seats that they gave away are then only their users'.
    fn is_by_former_member(&self) -> bool {
        let Actor::Member(id) = self.actor else {
            return false;
        };
        self.is_enabled(gate::LIMITS_FORMER_MEMBERS)
            && keys::USER.get(self.store, id).is_some_and(|user| user.is_former_member())
    }
}
