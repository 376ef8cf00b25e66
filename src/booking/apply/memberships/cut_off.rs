//! Keeps [the terms that an end has cut off](CutOff).
//!
//! They return when the end is withdrawn or moved, whatever else has changed in between.

use crate::apply::Applier;
use crate::model::{CutOff, DayStart, LastChange, MembershipDates, Status, Timeline, User};
use crate::query;
use crate::rules::memberships::team::team_period;
use crate::store::keys;
use crate::values::{LocalDate, gate};

impl Applier<'_> {
    /// Records a new end. `former` are the member's dates with the end that it replaces, if any.
    pub(super) fn keep_cut_off(
        &mut self,
        user: &User,
        former: &MembershipDates,
        end: LocalDate,
        terms: &LastChange,
    ) {
        if !self.is_enabled(gate::KEEPS_CUT_OFF_TERMS) {
            return;
        }

        // A team gets its new last day after its people, so it still has the replaced one.
        let replaced = former.final_end().and_then(|end| end.date.previous());
        let is_of_team = replaced.is_some_and(|day| {
            let team = former.teams.on(day).id();
            team.is_some_and(|team| team_period(self.store, team).until == Some(day))
        });
        let own_last_day = if is_of_team {
            query::leaving::cut_off(self.store, user.id, former).and_then(|old| old.own_last_day)
        } else {
            replaced
        };

        keys::CUT_OFF.put(self.store, user.id, &CutOff { end, terms: terms.clone(), own_last_day });
    }

    /// Adds what a member's end has cut off to `last`, which has their `present` terms without it.
    pub(super) fn add_cut_off(
        &self,
        user: &User,
        present: &MembershipDates,
        last: &mut LastChange,
    ) {
        let cut_off = query::leaving::cut_off(self.store, user.id, present);
        let Some((CutOff { terms, .. }, end)) = cut_off.zip(present.final_end()) else {
            return;
        };

        let dates = &mut last.before;
        add_steps(&mut dates.plans, &terms.before.plans, end, |id| {
            self.membership_plan(id).is_ok()
        });
        add_steps(&mut dates.teams, &terms.before.teams, end, |id| self.team(id).is_ok());
        add_pauses(dates, &terms.before, end);

        // A desk that the member has given up since does not come back.
        let mut desks = terms.desks;
        desks.retain(|lost| {
            lost.start.date > end.date || last.desks.iter().any(|kept| kept.desk == lost.desk)
        });
        last.desks.retain(|kept| desks.iter().all(|lost| lost.desk != kept.desk));
        last.desks.extend(desks);

        last.endings = terms.endings;
    }
}

/// Copies the steps from a day on, without those of plans or teams that have been deleted.
fn add_steps<Id: Copy + Eq>(
    timeline: &mut Timeline<Id>,
    former: &Timeline<Id>,
    from: DayStart,
    exists: impl Fn(Id) -> bool,
) {
    for step in former.steps().iter().filter(|step| step.day.date >= from.date) {
        if step.status.id().is_none_or(&exists) {
            timeline.set(step.day, step.status);
        }
    }
}

fn add_pauses(dates: &mut MembershipDates, former: &MembershipDates, from: DayStart) {
    let is_paused_until_then = from.date.previous().is_some_and(|day| dates.is_paused_on(day));

    for pause in former.pause_spans().filter(|pause| !pause.period().ends_before(from.date)) {
        let later_start = pause.start.filter(|start| start.date >= from.date);
        if later_start.is_some() || is_paused_until_then {
            let days = &mut dates.pauses.get_or_insert_default().days;
            days.fill(later_start.unwrap_or(from), pause.end, Status::Has(()));
        }
    }
}
