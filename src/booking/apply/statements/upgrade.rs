//! Recording the sales, teams and outside customers from before format 9, in bounded steps.

use crate::apply::Applier;
use crate::model::{
    AllowanceSource, AssignmentPeriod, Booking, CountedBooking, FormerMember, SalesPeriod, Used,
    User,
};
use crate::rules::memberships::charged_time::parts;
use crate::rules::memberships::{balance, month};
use crate::rules::statements::sales::{self, USERS_PER_STEP};
use crate::store::keys;
use crate::values::{Instant, LocalDate, Month, PassId, TeamId, UserId};

impl Applier<'_> {
    /// Call this once for every booking that may be from before format 9.
    pub(in crate::apply) fn record_former_booking(&mut self, booking: &Booking) {
        if booking.has_no_host() {
            if self.customer_of(booking).is_none() {
                self.record_customer(booking, None);
            }
        } else if booking.is_anonymous() && booking.is_active() {
            let booked = CountedBooking::from(booking);
            for month in booked.months() {
                let key = (month, UserId::NOBODY);
                let mut sums = keys::ANONYMOUS_SUMS.get(self.store, key).unwrap_or_default();
                let used = Used::of(&parts(vec![booked], month, self.stamp.format), self.now());
                sums.used.absorb(&used);
                keys::ANONYMOUS_SUMS.put(self.store, key, &sums);
            }
        }
    }

    /// Takes one step of the upgrade, for the users after `after`. A step that is not the next one
    /// does nothing.
    pub(super) fn record_former_sales(&mut self, after: UserId, dates: &[(PassId, LocalDate)]) {
        if sales::next_step(self.store) != Some(after) {
            return;
        }
        if after == UserId::NOBODY {
            self.record_former_teams();
        }

        let users = keys::USER.list(self.store, Some(after), USERS_PER_STEP);
        for user in &users {
            for pass in sales::unrecorded_passes(self.store, user.id) {
                let date = dates.iter().find(|(id, _)| *id == pass.id).map(|(_, date)| *date);
                self.record_pass(&pass, date);
            }

            // Earlier months keep their lines, so an assignment counts from this one.
            for desk in crate::query::desks_of_owner(self.store, user.id) {
                if self.last_assignment(user.id, &desk).is_none()
                    && !sales::is_archived(self.store, &desk)
                {
                    let period = SalesPeriod { first: self.month(), from: None, until: None };
                    let record = AssignmentPeriod::new(&desk, self.today(), period, self.now());
                    self.save_assigned_desk(user.id, &record);
                }
            }

            self.record_teams_of(user);
        }

        // A page that is not full was the last one.
        let last = users.get(USERS_PER_STEP - 1).map(|user| user.id);
        keys::SALES_PROGRESS.put(self.store, &last);
    }

    pub(in crate::apply) fn record_former_teams(&mut self) {
        for team in keys::TEAM.all(self.store) {
            self.extend_team_period(team.id, self.month(), self.month());
        }
    }

    /// Reads a user's history for the months in which teams existed, and for the teams that the
    /// user has left.
    fn record_teams_of(&mut self, user: &User) {
        let mut months = self.months_in_teams(user);
        months.sort_unstable();

        for of_team in months.chunk_by(|(team, _), (next, _)| team == next) {
            let (team, first) = of_team[0];
            let (_, last) = of_team[of_team.len() - 1];
            self.extend_team_period(team, first, last);

            if user.team() != Some(team)
                && keys::FORMER_MEMBER.get(self.store, (team, user.id)).is_none()
            {
                let former = FormerMember { user: user.id, ended: None };
                keys::FORMER_MEMBER.put(self.store, (team, user.id), &former);
            }
        }
    }

    /// Each team that a user was in, with each month of that. A pair may be listed several times.
    fn months_in_teams(&self, user: &User) -> Vec<(TeamId, Month)> {
        let current = self.month();
        let mut found = Vec::new();
        let months = std::iter::successors(Some(user.first_month()), |month| Some(month.next()));
        for month in months.take_while(|month| *month <= current) {
            let former = keys::FORMER_MEMBERSHIP.first_from(self.store, user.id, month);
            if let Some(team) = former.map_or(user.team(), |(_, team)| team) {
                found.push((team, month));
            }

            // A team that was left within the month is named only by its charges.
            if keys::SETTLED_MONTH.get(self.store, (month, user.id)).is_some() {
                for (key, _) in balance::charges(self.store, user.id, month).into_keys() {
                    if let AllowanceSource::Team(team) = key.source {
                        found.push((team, month));
                    }
                }
            }
        }

        // An import fills months from before the account, by the terms of its first.
        if !found.is_empty() {
            let booked =
                month::booked_months(self.view(), user.id, Month::in_utc_at(Instant::EPOCH));
            for month in booked.into_iter().filter(|month| *month < user.first_month()) {
                if let Some(settled) = keys::SETTLED_MONTH.get(self.store, (month, user.id))
                    && let Some(team) = settled.terms.team
                {
                    found.push((team, month));
                }
            }
        }
        found
    }

    /// Notes that a team from before format 9 existed in these months. If it is deleted, it counts
    /// until the last one's end.
    fn extend_team_period(&mut self, team: TeamId, first: Month, last: Month) {
        let is_deleted = keys::TEAM.get(self.store, team).is_none();
        let until = if is_deleted { last.dates().last() } else { None };
        let period = match keys::TEAM_PERIOD.get(self.store, team) {
            None => SalesPeriod { first, from: None, until },
            Some(Some(old)) if old.from.is_none() => {
                SalesPeriod { first: first.min(old.first), until: until.max(old.until), ..old }
            }
            Some(_) => return,
        };
        keys::TEAM_PERIOD.put(self.store, team, &Some(period));
    }
}
