//! The events that say how a member's dates have changed.
//!
//! They are worked out from the dates before and after, so an Undo reads like the change that
//! would have the same effect.

use crate::apply::Applier;
use crate::model::{AccountEvent, MembershipDates, NewTerm, Status, User};
use crate::values::{Added, LocalDate, Since, UserId, gate};

impl Applier<'_> {
    /// Records an event for each period that differs. `from` is the first date that has changed.
    pub(super) fn note_new_dates(
        &mut self,
        user: UserId,
        old: &MembershipDates,
        new: &MembershipDates,
        from: LocalDate,
    ) {
        let mut events = Vec::new();
        if self.is_enabled(gate::NAMES_DATES_IN_EVENTS) {
            let change = DateChange { user, old, new };
            events = [change.of_plans(), change.of_teams(), change.of_pauses()].concat();
        }

        // The Undo of several members finds them by their events, so each needs at least one.
        if events.is_empty() {
            let term = Added(None);
            events.push(AccountEvent::MembershipDatesChanged { since: Since, user, from, term });
        }
        for event in events {
            self.note(event);
        }
    }

    /// Stores a change that no command has asked for. It gets an event if it has made none itself,
    /// so that whoever follows the audit log reads the account again.
    pub(super) fn update_membership(
        &mut self,
        user: &mut User,
        change: impl FnOnce(&mut Self, &mut User),
    ) {
        let first_event = self.next_event;
        change(self, user);
        self.save_user(user);

        if self.next_event == first_event && self.is_enabled(gate::REPORTS_SALES) {
            self.note(AccountEvent::MembershipUpdated { since: Since, user: user.id });
        }
    }
}

struct DateChange<'a> {
    user: UserId,
    old: &'a MembershipDates,
    new: &'a MembershipDates,
}

impl DateChange<'_> {
    fn of_plans(&self) -> Vec<AccountEvent> {
        let user = self.user;
        let mut events = Vec::new();
        for (from, span) in self.new.plans.changes_since(&self.old.plans) {
            if span.status == Status::Left {
                let last_day = span.start.and_then(|start| start.date.previous());
                let until = last_day.unwrap_or(from);
                events.push(AccountEvent::MembershipEnded { since: Since, user, until });
                continue;
            }

            if self.old.plans.on(from) == Status::Left {
                events.push(AccountEvent::MembershipResumed { since: Since, user, from });
            }
            let term = NewTerm::Plan { plan: span.status.id(), until: span.period().until };
            events.push(self.term_from(from, term));
        }
        events
    }

    fn of_teams(&self) -> Vec<AccountEvent> {
        let mut events = Vec::new();
        for (from, span) in self.new.teams.changes_since(&self.old.teams) {
            if !self.has_ended_by(from) {
                let term = NewTerm::Team { team: span.status.id(), until: span.period().until };
                events.push(self.term_from(from, term));
            }
        }
        events
    }

    fn of_pauses(&self) -> Vec<AccountEvent> {
        let user = self.user;
        let old = self.old.pauses.cloned().unwrap_or_default();
        let new = self.new.pauses.cloned().unwrap_or_default();

        let mut events = Vec::new();
        for (first, span) in new.days.changes_since(&old.days) {
            let period = span.period();
            let is_pause = span.status == Status::Has(());
            if is_pause && let Some(until) = period.until {
                let from = period.from.unwrap_or(first);
                events.push(AccountEvent::MembershipPaused { since: Since, user, from, until });
            } else if !self.has_ended_by(first) {
                events.push(AccountEvent::MembershipResumed { since: Since, user, from: first });
            }
        }
        events
    }

    /// A team or a pause that stops with the membership needs no event of its own.
    fn has_ended_by(&self, date: LocalDate) -> bool {
        self.new.plans.on(date) == Status::Left
    }

    fn term_from(&self, from: LocalDate, term: NewTerm) -> AccountEvent {
        let term = Added(Some(term));
        AccountEvent::MembershipDatesChanged { since: Since, user: self.user, from, term }
    }
}
