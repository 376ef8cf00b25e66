//! Recording the sales, teams and outside customers from before format 9, in bounded steps.

use crate::{
    accounts::account::User,
    apply::Applier,
    bookings::booking::Booking,
    ids::{PassId, TeamId, UserId},
    instant::Instant,
    keys,
    memberships::{
        balance,
        charged_time::parts,
        charges::AllowanceSource,
        month::{self, CountedBooking},
        team::FormerMember,
    },
    spaces::calendar::LocalDate,
    statements::{
        sales::{self, SalesPeriod, USERS_PER_STEP},
        used::Used,
    },
    statistics::Month,
};

impl Applier<'_> {
    /// Call this once for every booking that may be from before format 9.
    pub(in crate::apply) fn record_former_booking(&mut self, booking: &Booking) {
        if booking.has_no_host() {
            if self.customer_of(booking).is_none() {
                self.record_customer(booking);
            }
        } else if booking.is_anonymous() && booking.is_active() {
            let booked = CountedBooking::from(booking);
            for month in booked.months() {
                let key = (month, UserId::NOBODY);
                let mut sums = keys::ANONYMOUS_SUMS.get(self.store, key).unwrap_or_default();
                sums.used
                    .absorb(&Used::of(&parts(vec![booked], month, self.stamp.format), self.now()));
                keys::ANONYMOUS_SUMS.put(self.store, key, &sums);
            }
        }
    }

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
                self.record_pass(
                    &pass,
                    dates.iter().find(|(id, _)| *id == pass.id).map(|(_, date)| *date),
                );
            }
            // Earlier months keep their lines, so an assignment counts from this one.
            for desk in crate::query::desks_of_owner(self.store, user.id) {
                if self.last_assignment(user.id, &desk).is_none()
                    && !sales::is_archived(self.store, &desk)
                {
                    let period = SalesPeriod { first: self.month(), from: None, until: None };
                    self.save_assigned_desk(user.id, &desk, self.today(), period);
                }
            }
            self.record_teams_of(user);
        }
        keys::SALES_PROGRESS.put(self.store, &users.get(USERS_PER_STEP - 1).map(|it| it.id));
    }

    pub(in crate::apply) fn record_former_teams(&mut self) {
        for team in keys::TEAM.all(self.store) {
            self.extend_team_period(team.id, self.month(), self.month());
        }
    }

    /// Reads a user's history for the months in which teams existed, and for the teams that the user has left.
    fn record_teams_of(&mut self, user: &User) {
        let current = self.month();
        let mut spans = Vec::new();
        let months = std::iter::successors(Some(user.first_month()), |it| Some(it.next()));
        for month in months.take_while(|it| *it <= current) {
            let former = keys::FORMER_MEMBERSHIP.first_from(self.store, user.id, month);
            spans.extend(former.map_or(user.team(), |(_, team)| team).map(|team| (team, month)));
            // A team that was left within the month is named only by its charges.
            if keys::SETTLED_MONTH.get(self.store, (month, user.id)).is_some() {
                for (key, _) in balance::charges(self.store, user.id, month).into_keys() {
                    if let AllowanceSource::Team(team) = key.source {
                        spans.push((team, month));
                    }
                }
            }
        }
        // An import fills months from before the account, by the terms of its first.
        if !spans.is_empty() {
            let booked = month::booked_from(self.store, user.id, Month::in_utc_at(Instant::EPOCH));
            for month in booked.into_iter().filter(|it| *it < user.first_month()) {
                let settled = keys::SETTLED_MONTH.get(self.store, (month, user.id));
                spans.extend(settled.and_then(|it| Some((it.terms.team?, month))));
            }
        }
        spans.sort_unstable();
        for of_team in spans.chunk_by(|a, b| a.0 == b.0) {
            let (team, first) = of_team[0];
            let (_, last) = of_team[of_team.len() - 1];
            self.extend_team_period(team, first, last);
            if user.team() != Some(team)
                && keys::FORMER_MEMBER.get(self.store, (team, user.id)).is_none()
            {
                keys::FORMER_MEMBER.put(
                    self.store,
                    (team, user.id),
                    &FormerMember { user: user.id, ended: None },
                );
            }
        }
    }

    /// Notes that a team from before format 9 existed in these months. If it is deleted, it counts until the last one's end.
    fn extend_team_period(&mut self, team: TeamId, first: Month, last: Month) {
        let until =
            keys::TEAM.get(self.store, team).is_none().then(|| last.dates().last()).flatten();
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
