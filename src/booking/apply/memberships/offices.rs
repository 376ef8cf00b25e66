//! Letting a place to a team.
//!
//! The dates that staff have entered are stored apart. The desk has them as far as their teams last,
//! so a rental ends with its team, and goes on if that end is withdrawn.

use std::collections::BTreeSet;

use crate::apply::Applier;
use crate::model::{
    AccountEvent, DayStart, Desk, EventKind, Limited, MAX_STEPS, Payer, PeriodChange, RecordKind,
    Refusal, Status, Timeline, Vacated,
};
use crate::query;
use crate::rules::memberships::team::team_period;
use crate::rules::statements::sales;
use crate::store::keys;
use crate::values::{
    Added, DAY_MS, DeskId, Instant, Interval, LocalDate, Month, Since, TeamId, UserId,
};

type Tenants = Timeline<TeamId>;

impl Applier<'_> {
    pub(super) fn entered_tenants(&self, desk: DeskId) -> Tenants {
        keys::OFFICE.get(self.store, desk).unwrap_or(Timeline::new(Status::Without))
    }

    /// Changes the team that rents a place, or its dates. A member who has the place on those days
    /// loses it. It writes even if it refuses, so it must run atomically.
    pub(super) fn let_office(
        &mut self,
        id: DeskId,
        change: &PeriodChange<TeamId>,
        today: LocalDate,
    ) -> Result<(), Refusal> {
        let desk = self.desk(id)?;
        if sales::is_archived(self.store, &desk) {
            return Err(Refusal::Archived(RecordKind::Desk));
        }
        if let Some(team) = change.id.value() {
            self.team(team)?;
        }
        self.check_days(change.days())?;

        let mut tenants = self.entered_tenants(id);
        let today = self.day_of_now(today);
        tenants.change(change, today, Vacated::StayEmpty).map_err(Refusal::Invalid)?;
        if tenants.upcoming(self.now()).len() > MAX_STEPS {
            return Err(self.full(Limited::DatedChanges, MAX_STEPS));
        }

        let old_owners = self.owners_of(&desk);
        let mut owners = old_owners.clone();
        vacate(&mut owners, &self.within_teams(&tenants));
        self.check_and_store_owners(desk, &old_owners, &owners)?;
        self.store_tenants(id, &tenants)
    }

    /// Call this once a place is assigned to a member. A team that has it on those days loses it.
    pub(super) fn yield_office(&mut self, id: DeskId) -> Result<(), Refusal> {
        let desk = self.desk(id)?;
        let Some(mut tenants) = desk.tenants.as_ref().map(|_| self.entered_tenants(id)) else {
            return Ok(());
        };
        vacate(&mut tenants, &self.owners_of(&desk));
        self.store_tenants(id, &tenants)
    }

    /// Takes from a place's members the days on which a team rents it.
    pub(super) fn yield_to_tenants(&mut self, id: DeskId) -> Result<(), Refusal> {
        let desk = self.desk(id)?;
        if desk.tenants.is_none() {
            return Ok(());
        }

        let old = self.owners_of(&desk);
        let mut new = old.clone();
        vacate_rented(&mut new, &desk);
        self.check_and_store_owners(desk, &old, &new)
    }

    /// Stores the entered dates of a place, unless they differ in a closed month.
    pub(super) fn store_tenants(&mut self, id: DeskId, tenants: &Tenants) -> Result<(), Refusal> {
        let old = self.within_teams(&self.entered_tenants(id));
        if let Some(first) = old.first_difference(&self.within_teams(tenants)) {
            self.check_open(first)?;
        }

        for team in tenants.spans().filter_map(|span| span.status.id()) {
            keys::OFFICE_OF_TEAM.insert(self.store, (team, id));
        }
        keys::OFFICE.put(self.store, id, tenants);
        // Statements read the rent from the desk, so it can only be archived from now on.
        let space = self.desk(id)?.space;
        keys::FORMER_DESK.insert(self.store, (space, id));
        self.follow_tenants(id);
        Ok(())
    }

    /// Call this once a team has other dates, or is deleted.
    pub(in crate::apply) fn follow_offices_of(&mut self, team: TeamId) {
        for desk in keys::OFFICE_OF_TEAM.all_of(self.store, team) {
            self.follow_tenants(desk);
        }
    }

    /// Ends the rental of a place that is archived. Today is still invoiced.
    pub(in crate::apply) fn end_rental(&mut self, desk: &Desk) {
        if desk.tenants.is_some() {
            let mut tenants = self.entered_tenants(desk.id);
            tenants.fill(self.after_today(), None, Status::Without);
            keys::OFFICE.put(self.store, desk.id, &tenants);
            self.follow_tenants(desk.id);
        }
    }

    /// Puts its tenants on a desk, and charges their members' bookings of it anew.
    fn follow_tenants(&mut self, id: DeskId) {
        let Ok(mut desk) = self.desk(id) else {
            return;
        };
        let new = self.within_teams(&self.entered_tenants(id));
        let old = desk.tenants.as_deref().cloned().unwrap_or(Timeline::new(Status::Without));
        let Some(from) = old.first_difference(&new) else {
            return;
        };

        let spans = old.spans().chain(new.spans()).filter(|span| !span.period().ends_before(from));
        let teams: BTreeSet<TeamId> = spans.filter_map(|span| span.status.id()).collect();

        let is_let = new.spans().any(|span| span.status.id().is_some());
        desk.tenants = Added(is_let.then(|| Box::new(new)));
        desk.version += 1;
        keys::DESK.save(self.store, &desk);
        self.record(desk.space, EventKind::DeskChanged { desk: id });
        self.note(AccountEvent::OfficeChanged { since: Since, desk: id, from });
        self.note_sale_in(Month::of(from));

        // The waitlist may have people who can book the place now.
        if let Ok(from_now_on) = Interval::new(self.now(), Instant::MAX) {
            self.promotion.freed.push((desk.space, id, from_now_on));
        }
        for team in teams {
            self.note_changed_payer(Payer::Team(team));
            for user in query::members_at_any_time(self.store, team) {
                self.follow_own_desk(user, id, from);
            }
        }
    }

    /// Call this once a member may have joined or left a team. Their bookings of its offices are
    /// free only while they are in it.
    pub(in crate::apply) fn follow_offices_for(&mut self, user: UserId) {
        if keys::OFFICE.list(self.store, None, 1).is_empty() {
            return;
        }

        let first_day = self.first_day_of(self.first_changeable_month()).date;
        let is_office = |applier: &Self, desk| keys::OFFICE.get(applier.store, desk).is_some();
        self.follow_own_desks(user, is_office, first_day);
    }

    /// Entered dates, without the days after the end of each team.
    fn within_teams(&self, entered: &Tenants) -> Tenants {
        let mut tenants = entered.clone();
        for span in entered.spans() {
            let Some((team, start)) = span.status.id().zip(span.start) else {
                continue;
            };
            let Some(last_day) = self.last_day_of_team(team) else {
                continue;
            };
            if !span.period().ends_before(last_day) {
                tenants.fill(day_after(last_day, start), span.end, Status::Without);
            }
        }
        tenants
    }

    /// The entered last day of a team, or that of its deletion.
    fn last_day_of_team(&self, team: TeamId) -> Option<LocalDate> {
        let deleted_on = match keys::TEAM_PERIOD.get(self.store, team) {
            Some(Some(period)) => period.until,
            // It was deleted on its first day, and is on no statement.
            Some(None) => LocalDate::from_days(0),
            None => None,
        };
        team_period(self.store, team).until.into_iter().chain(deleted_on).min()
    }
}

/// The day after a date, or `start` if that is later. A team's dates have no time zone, so it begins
/// whole days after `start`.
fn day_after(last: LocalDate, start: DayStart) -> DayStart {
    let days = (last.days_since_epoch() + 1).saturating_sub(start.date.days_since_epoch());
    let date = start.date.plus_days(days).unwrap_or(LocalDate::LAST);
    DayStart { date, at: start.at.plus_ms(u64::from(days) * DAY_MS) }
}

/// Takes from `owners` the days on which a team rents a place.
pub(super) fn vacate_rented(owners: &mut Timeline<UserId>, desk: &Desk) {
    if let Some(tenants) = desk.tenants.as_deref() {
        vacate(owners, tenants);
    }
}

/// Takes from `holders` the days on which `others` have a place.
fn vacate<A: Copy + Eq, B: Copy + Eq>(holders: &mut Timeline<A>, others: &Timeline<B>) {
    for span in others.spans().filter(|span| span.status.id().is_some()) {
        match span.start {
            Some(start) => holders.fill(start, span.end, Status::Without),
            None => holders.fill_before(span.end, Status::Without),
        }
    }
}
