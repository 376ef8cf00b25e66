//! Creating, changing and deleting teams, and putting a user into one.

use crate::apply::{Applier, check_version};
use crate::model::{
    AccountEvent, ClosedMonths, FormerMember, Invalid, Limited, MAX_TEAMS, Outcome, Payer, Pricing,
    RecordKind, Refusal, SalesPeriod, Team, TeamChange, TeamMembership, UNDO_TERMS_WITHIN_MS, User,
};
use crate::store::keys;
use crate::store::keys::pending_work::AffectedUsers;
use crate::values::{Added, LocalDate, Month, Name, TeamId, UserId, ZoneId, gate};
use std::collections::BTreeSet;

impl Applier<'_> {
    pub(in crate::apply) fn team(&self, id: TeamId) -> Result<Team, Refusal> {
        keys::TEAM.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Team))
    }

    /// The team with this name, which is created if there is none.
    pub(in crate::apply) fn team_named(&mut self, name: Name) -> Result<TeamId, Refusal> {
        if let Some(id) = keys::TEAM_BY_NAME.get(self.store, &name) {
            return Ok(id);
        }
        let change = TeamChange { name: Some(name), ..TeamChange::default() };
        Ok(self.save_team(None, change, None)?.id)
    }

    pub(super) fn save_team(
        &mut self,
        id: Option<TeamId>,
        mut change: TeamChange,
        expected_version: Option<u32>,
    ) -> Result<Team, Refusal> {
        let billing = change.billing.take();
        let team = self.save_team_record(id, change, expected_version)?;
        if let Some(billing) = billing {
            self.store_billing(Payer::Team(team.id), billing);
        }
        Ok(team)
    }

    fn save_team_record(
        &mut self,
        id: Option<TeamId>,
        mut change: TeamChange,
        expected_version: Option<u32>,
    ) -> Result<Team, Refusal> {
        self.require_admin()?;

        let count = keys::TEAM_COUNT.get_or_default(self.store);
        let max = MAX_TEAMS.at(self.stamp.format);
        let old = match id {
            Some(id) => self.team(id)?,
            None if count >= max => return Err(self.full(Limited::Teams, max)),
            None => Team {
                name: change.name.clone().ok_or(Refusal::BadCommand)?,
                id: TeamId::assigned(self.stamp.index, self.ordinal()),
                allowances: Vec::new(),
                zones: BTreeSet::new(),
                members: 0,
                version: 0,
                dates: Added(None),
                codes: Added(None),
                customer_ref: Added(None),
                pays_for_members: Added(None),
                billing_email: Added(None),
            },
        };

        check_version(expected_version, old.version)?;
        if let Some(paying) = change.pays_for_members.as_mut() {
            self.check_first_month(paying.from)?;

            // The corrections of a closed month go to whoever has paid for each of its days.
            let last_closed = ClosedMonths::get(self.store).last.filter(|_| id.is_some());
            if let Some(last) = last_closed
                && Pricing::of_month(self.store, last).is_some()
            {
                paying.from = paying.from.max(last.next());
            }
        }

        let mut team = change.applied_to(old.clone()).map_err(Refusal::Invalid)?;
        if id.is_some() && team == old {
            return Ok(team);
        }

        let first_new_date = self.write_team(&old, &mut team)?;
        if id.is_none() {
            keys::TEAM_COUNT.put(self.store, &(count + 1));
            self.begin_team_period(team.id);
            return Ok(team);
        }

        // What is booked keeps its price and its percentage, also where it is charged anew.
        let keeps_codes_first = self.is_enabled(gate::KEEPS_CODES_OF_TEAMS_FIRST);
        if keeps_codes_first {
            self.keep_codes(team.id.number(), old.codes.as_ref(), team.codes.as_ref());
        }

        let has_new_charges =
            self.keep_grant(&keys::FORMER_TEAM, team.id, &old.clone().into(), &team.clone().into());
        let of_dates = first_new_date.map(|date| Month::of(date).min(self.month()));
        let of_allowances = has_new_charges.then(|| self.first_month_of_terms());
        if let Some(first) = of_dates.into_iter().chain(of_allowances).min() {
            self.resettle(AffectedUsers::Team(team.id), first, None);
        }

        self.follow_payments(&old, &team);
        if !keeps_codes_first {
            self.keep_codes(team.id.number(), old.codes.as_ref(), team.codes.as_ref());
        }

        // A change of zones can free desks for anybody, and not only for the team's members.
        self.retry_waits_later((team.zones == old.zones).then_some(team.id));
        Ok(team)
    }

    /// Charges a team's members again from the month in which it begins or stops to pay for them,
    /// because their overage then has another price.
    pub(super) fn follow_payments(&mut self, old: &Team, new: &Team) {
        let before = old.paying_months();
        let after = new.paying_months();
        let starts = before.0.iter().chain(&after.0).copied();
        let changed = starts.filter(|month| before.contains(*month) != after.contains(*month));
        if let Some(first) = changed.min() {
            self.resettle_priced_months(AffectedUsers::Team(new.id), first);
        }
    }

    /// Checks and stores a team's next version. Returns the first date that it adds or takes away.
    pub(super) fn write_team(
        &mut self,
        old: &Team,
        team: &mut Team,
    ) -> Result<Option<LocalDate>, Refusal> {
        if keys::TEAM_BY_NAME.get(self.store, &team.name).is_some_and(|other| other != team.id) {
            return Err(Refusal::TeamNameTaken);
        }
        let first_new_date = self.check_team_dates(old, team)?;
        if let Some(date) = first_new_date {
            self.note_sale_in(Month::of(date));
        }

        team.version += 1;
        keys::TEAM.save(self.store, team);
        if team.dates != old.dates {
            self.follow_offices_of(team.id);
        }
        self.note_changed_payer(Payer::Team(team.id));
        keys::TEAM_BY_NAME.delete(self.store, &old.name);
        keys::TEAM_BY_NAME.put(self.store, &team.name, &team.id);
        self.count_teams_of_zones(&old.zones, &team.zones);

        let names_dates = team.dates != old.dates && self.is_enabled(gate::NAMES_DATES_IN_EVENTS);
        let dates = Added(names_dates.then(|| team.dates.unwrap_or_default()));
        self.note(AccountEvent::TeamSaved { team: team.id, dates });
        Ok(first_new_date)
    }

    /// Checks a team's new dates, and returns the first date that they add or take away.
    fn check_team_dates(&self, old: &Team, new: &Team) -> Result<Option<LocalDate>, Refusal> {
        if old.dates == new.dates {
            return Ok(None);
        }

        // Without a first day of its own, a team begins on the day that it was created.
        let recorded = keys::TEAM_PERIOD.get(self.store, new.id).flatten();
        let created = recorded.map_or_else(|| self.today(), SalesPeriod::first_day);
        let before = old.dates.unwrap_or_default();
        let after = new.dates.unwrap_or_default();
        let first_before = before.from.unwrap_or(created);
        let first_after = after.from.unwrap_or(created);
        if after.ends_before(first_after) {
            return Err(Refusal::Invalid(Invalid::EndBeforeStart));
        }

        let mut changed = Vec::new();
        if before.from != after.from {
            changed.push(first_before.min(first_after));
        }
        if before.until != after.until {
            let earlier_end = before.until.into_iter().chain(after.until).min();
            changed.extend(earlier_end.map(|last| last.plus_days(1).unwrap_or(last)));
        }

        let first = changed.into_iter().min();
        if let Some(date) = first {
            self.check_open(date)?;
        }
        Ok(first)
    }

    pub(super) fn delete_team(&mut self, id: TeamId) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let team = self.team(id)?;
        let future = keys::FUTURE_MEMBER.all_of(self.store, id).len();
        let members = team.members + u32::try_from(future).unwrap_or(0);
        if members > 0 {
            return Err(Refusal::TeamInUse { members });
        }

        self.end_team_period(id);
        self.follow_offices_of(id);
        self.end_extras_of(Payer::Team(id), None);
        for invitation in keys::INVITATION_OF_TEAM.all_of(self.store, id) {
            self.remove_team_invitation(invitation);
        }

        keys::TEAM.delete(self.store, id);
        keys::TEAM_BY_NAME.delete(self.store, &team.name);
        let count = keys::TEAM_COUNT.get_or_default(self.store);
        keys::TEAM_COUNT.put(self.store, &(count - 1));
        self.count_teams_of_zones(&team.zones, &BTreeSet::new());
        if !team.zones.is_empty() {
            self.retry_waits_later(None);
        }

        // The months in which it had members still need its allowances, dates and codes.
        if self.is_enabled(gate::ITEMISES_STATEMENTS) {
            keys::DELETED_TEAM.put(self.store, id, &team);
        }
        keys::FORMER_TEAM.put(self.store, (id, Month::LAST), &team.into());
        self.note(AccountEvent::TeamDeleted { team: id });
        Ok(Outcome::Done)
    }

    /// Updates how many teams each zone is kept for, once a team has the `new` zones instead of
    /// the `old`.
    fn count_teams_of_zones(&mut self, old: &BTreeSet<ZoneId>, new: &BTreeSet<ZoneId>) {
        for zone in old.symmetric_difference(new) {
            let teams = keys::TEAMS_OF_ZONE.get(self.store, zone).unwrap_or(0);
            let teams = if new.contains(zone) { teams + 1 } else { teams - 1 };
            keys::TEAMS_OF_ZONE.put_unless_default(self.store, zone, &teams);
        }
    }

    /// Puts a user into a team that exists, or into none. A user who stays in their team remains
    /// its manager, unless `is_manager` says otherwise. The caller saves the account.
    pub(in crate::apply) fn set_team(
        &mut self,
        user: &mut User,
        team: Option<TeamId>,
        is_manager: Option<bool>,
    ) {
        if user.team() != team && self.needs_dates(user, team) {
            self.set_team_today(user, team);
            return self.set_team_from(user, user.team(), is_manager, self.month());
        }
        self.set_team_from(user, team, is_manager, self.month());
    }

    /// As [`Self::set_team`], with the new terms from a given month on.
    pub(super) fn set_team_from(
        &mut self,
        user: &mut User,
        team: Option<TeamId>,
        is_manager: Option<bool>,
        from: Month,
    ) {
        let old = user.team.get();
        let kept = old.filter(|membership| Some(membership.team) == team);
        let new = team.map(|team| TeamMembership {
            is_manager: is_manager.unwrap_or(kept.is_some_and(|membership| membership.is_manager)),
            ..kept.unwrap_or_else(|| self.joining(user.id, team))
        });
        if new == old {
            return;
        }

        if let Some(old) = old
            && old.is_manager
        {
            self.withdraw_team_invitations_by(user.id, old.team);
        }
        if kept.is_none() {
            self.move_between_teams(user, team, from);
        }

        user.team = Added(new);
        let is_manager = new.is_some_and(|membership| membership.is_manager);
        self.note(AccountEvent::TeamSet { user: user.id, team, is_manager });
    }

    /// Records that a user leaves their team, joins `new`, or both. Call this before the account
    /// has the new team.
    fn move_between_teams(&mut self, user: &User, new: Option<TeamId>, from: Month) {
        let old = user.team.get();
        let is_by_date = self.is_enabled(gate::CHARGES_BY_DATE);

        self.begin_new_terms(user, from);
        self.withdraw_team_invitations_to(user, [user.team(), new]);
        if is_by_date && user.dates.is_none() {
            self.record_leaving(user.id, old, new, from);
        }

        if let Some(old) = old {
            keys::MEMBER_OF_TEAM.remove(self.store, (old.team, user.id));
            self.count_team_members(old.team, |members| members - 1);
            if is_by_date {
                let former = FormerMember { user: user.id, ended: Some((old, self.now())) };
                keys::FORMER_MEMBER.put(self.store, (old.team, user.id), &former);
            }
        }

        if let Some(team) = new {
            keys::MEMBER_OF_TEAM.insert(self.store, (team, user.id));
            self.count_team_members(team, |members| members + 1);
        }
    }

    /// Keeps the list of the teams that a user has left in a month. Going back at once takes the
    /// entry off it.
    fn record_leaving(
        &mut self,
        user: UserId,
        old: Option<TeamMembership>,
        new: Option<TeamId>,
        month: Month,
    ) {
        let now = self.now();
        let is_recent = |at| now.ms_since(at) <= UNDO_TERMS_WITHIN_MS;
        let mut left = keys::LEFT_TEAMS.get(self.store, (month, user)).unwrap_or_default();
        left.retain(|(team, at)| Some(*team) != new || !is_recent(*at));
        left.extend(
            old.filter(|membership| !is_recent(membership.joined_at))
                .map(|membership| (membership.team, now)),
        );
        keys::LEFT_TEAMS.put_unless_default(self.store, (month, user), &left);
    }

    /// A new membership, or the one that has just ended by mistake.
    fn joining(&self, user: UserId, team: TeamId) -> TeamMembership {
        let is_by_date = self.is_enabled(gate::CHARGES_BY_DATE);
        if is_by_date
            && let Some(former) = keys::FORMER_MEMBER.get(self.store, (team, user))
            && let Some((membership, left_at)) = former.ended
            && self.now().ms_since(left_at) <= UNDO_TERMS_WITHIN_MS
        {
            return membership;
        }

        TeamMembership {
            team,
            is_manager: false,
            joined_at: self.now(),
            joined_index: Added(is_by_date.then_some(self.stamp.index)),
        }
    }

    fn count_team_members(&mut self, id: TeamId, change: fn(u32) -> u32) {
        let mut team = self.team(id).expect("a team with members is not deleted");
        team.members = change(team.members);
        keys::TEAM.save(self.store, &team);
    }
}
