//! Expecting visitors, checking them in, and erasing them.

use crate::apply::Applier;
use crate::model::{
    Actor, EventKind, Guest, Invalid, Limited, MAX_DAYS_AHEAD, MAX_VISITORS_PER_DAY,
    MAX_VISITORS_PER_HOST, Outcome, RecordKind, Refusal, User, Visitor,
};
use crate::rules::memberships::access::no_membership;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::must_verify;
use crate::values::{DAY_MS, Instant, Since, SpaceId, UserId, VisitorId, gate};

impl Applier<'_> {
    pub(super) fn expect_visitor(
        &mut self,
        space: SpaceId,
        person: Guest,
        host: Option<UserId>,
        expected_at: Instant,
    ) -> Result<Outcome, Refusal> {
        let is_own = host.map(Actor::Member) == Some(self.actor);
        if !is_own {
            self.require_staff_of(space)?;
        }

        if let Some(host) = host {
            let account = keys::USER
                .get(self.store, host)
                .filter(User::is_active)
                .ok_or(Refusal::NotFound(RecordKind::User))?;
            if must_verify(self.store, &account) {
                return Err(Refusal::EmailUnverified);
            }
            if is_own && !account.is_admitted() {
                return Err(Refusal::NotAdmitted(Since));
            }
            if self.is_enabled(gate::LIMITS_FORMER_MEMBERS)
                && account.is_away_at(expected_at)
                && !self.authority()?.manages(space)
            {
                return Err(no_membership(self.stamp.format));
            }
            if self.count_visitors_of(host, space, expected_at) >= MAX_VISITORS_PER_HOST {
                return Err(self.full(Limited::VisitorsOfHost, MAX_VISITORS_PER_HOST));
            }
        }

        if keys::SPACE.get(self.store, space).is_none_or(|stored| stored.is_archived()) {
            return Err(Refusal::NotFound(RecordKind::Space));
        }
        let possible =
            self.now().minus_ms(DAY_MS)..=self.now().plus_ms(u64::from(MAX_DAYS_AHEAD) * DAY_MS);
        if !possible.contains(&expected_at) {
            return Err(Refusal::Invalid(Invalid::ExpectedAt));
        }

        let day = (space, expected_at.day());
        if keys::VISITOR_OF_DAY.all_of(self.store, day).len() >= MAX_VISITORS_PER_DAY {
            return Err(self.full(Limited::VisitorsOfDay, MAX_VISITORS_PER_DAY));
        }

        let id = VisitorId::assigned(self.stamp.index, self.ordinal());
        keys::VISITOR
            .save(self.store, &Visitor { id, space, person, host, expected_at, arrived_at: None });
        keys::VISITOR_OF_DAY.insert(self.store, (day, id));
        if let Some(host) = host {
            keys::VISITOR_OF_HOST.insert(self.store, (host, id));
        }

        let due = expected_at.max(self.now()).plus_ms(DAY_MS);
        self.arm(Timer { due, kind: TimerKind::VisitorExpires, id: id.number() });
        self.record(space, EventKind::VisitorExpected { visitor: id });
        Ok(Outcome::Visitor(id))
    }

    /// The visitors who count towards a host's limit. Formats before 13 count all that are stored.
    fn count_visitors_of(&self, host: UserId, space: SpaceId, expected_at: Instant) -> usize {
        if !self.is_enabled(gate::RAISES_LIMITS) {
            return keys::VISITOR_OF_HOST.all_of(self.store, host).len();
        }
        let of_day = keys::VISITOR_OF_DAY.all_of(self.store, (space, expected_at.day()));
        of_day.iter().filter(|id| keys::VISITOR_OF_HOST.contains(self.store, (host, **id))).count()
    }

    /// A visitor of the caller's, or of a space that the caller manages.
    fn own_visitor(&self, id: VisitorId) -> Result<Visitor, Refusal> {
        let authority = self.authority()?;
        let may_see = |visitor: &Visitor| {
            authority.manages(visitor.space)
                || visitor.host.is_some_and(|host| authority.covers(host))
        };
        keys::VISITOR
            .get(self.store, id)
            .filter(may_see)
            .ok_or(Refusal::NotFound(RecordKind::Visitor))
    }

    pub(super) fn check_in_visitor(&mut self, id: VisitorId) -> Result<Outcome, Refusal> {
        let mut visitor = self.own_visitor(id)?;
        self.require_staff_of(visitor.space)?;
        if visitor.arrived_at.is_none() {
            visitor.arrived_at = Some(self.now());
            keys::VISITOR.save(self.store, &visitor);
            self.record(visitor.space, EventKind::VisitorArrived { visitor: id });
        }
        Ok(Outcome::Visitor(id))
    }

    pub(super) fn remove_visitor(&mut self, id: VisitorId) -> Result<Outcome, Refusal> {
        let visitor = self.own_visitor(id)?;
        self.erase_visitor(&visitor);
        self.record(visitor.space, EventKind::VisitorRemoved { visitor: id });
        Ok(Outcome::Done)
    }

    /// Erases a visitor once the retention period is over. The timer of a visitor who was removed
    /// does nothing.
    pub(in crate::apply) fn expire_visitor(&mut self, timer: Timer) {
        if let Some(visitor) = keys::VISITOR.get(self.store, VisitorId::from_number(timer.id))
            && self.has_expired(visitor.expected_at, timer)
        {
            self.erase_visitor(&visitor);
        }
    }

    /// Erases as many of a host's visitors as one entry may. Returns whether more are left.
    pub(super) fn erase_visitors_of(&mut self, host: UserId) -> bool {
        for id in keys::VISITOR_OF_HOST.all_of(self.store, host) {
            if self.is_entry_full() {
                return true;
            }

            let visitor =
                keys::VISITOR.get(self.store, id).expect("the index names visitors that exist");
            self.erase_visitor(&visitor);
            if self.is_enabled(gate::REPORTS_EVERY_CHANGE) {
                self.record(visitor.space, EventKind::VisitorRemoved { visitor: id });
            }
        }
        false
    }

    pub(in crate::apply) fn erase_visitor(&mut self, visitor: &Visitor) {
        keys::VISITOR.delete(self.store, visitor.id);
        keys::VISITOR_OF_DAY
            .remove(self.store, ((visitor.space, visitor.expected_at.day()), visitor.id));
        if let Some(host) = visitor.host {
            keys::VISITOR_OF_HOST.remove(self.store, (host, visitor.id));
        }
    }
}
