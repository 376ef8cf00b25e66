//! A review also compares what an hour or a day would cost.
//!
//! A new price spares what is booked, so no statement shows it.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Desk, DeskKind, MembershipPlan, Payer, Terms};
use mesto_booking::query;
use mesto_booking::values::{MembershipPlanId, Month, TeamId, UserId};

use super::compare::Comparison;
use super::difference::{GroupPrices, PayerChange, TimePriceChange};
use crate::shared::ReadView;
use crate::use_cases::TimePrices;
use crate::use_cases::memberships::all_spaces;

/// A plan, and a team that has allowances. All who have both have the same prices.
type Group = (Option<MembershipPlanId>, Option<TeamId>);

/// A place before and after the change.
type Place = (Desk, Desk);

impl Comparison<'_> {
    /// The new prices of these payers. `changes` tell whose plan or team is itself what changes.
    pub(super) fn time_prices(
        &self,
        payers: &BTreeSet<Payer>,
        changes: &[PayerChange],
    ) -> Vec<GroupPrices> {
        // An owner who is still alone in the space has nobody to surprise.
        if query::totals(self.after.store).users <= 1 {
            return Vec::new();
        }

        let with_new_terms = changes.iter().filter(|change| change.timeline.is_some());
        let with_new_terms: BTreeSet<_> = with_new_terms.map(|change| change.payer).collect();
        let members = payers - &with_new_terms;
        let places = self.places();
        let mut months = self.prices.eventful.clone();
        months.extend([self.current(), self.current().next()]);

        let mut all = BTreeMap::<Group, GroupPrices>::new();
        for month in months {
            for (group, member) in self.one_of_each_group(&members, month) {
                let (plan, team) = group;
                let plan = plan.and_then(|id| query::membership_plan(self.after.store, id));
                let team = team.and_then(|id| query::team(self.after.store, id));

                for change in self.changes_for(member, plan.as_ref(), &places, month) {
                    let prices = all.entry(group).or_insert_with(|| GroupPrices {
                        plan: plan.as_ref().map(|plan| plan.name.to_string()),
                        team: team.as_ref().map(|team| team.name.to_string()),
                        changes: Vec::new(),
                    });
                    if !prices.changes.iter().any(|earlier| change.repeats(earlier)) {
                        prices.changes.push(change);
                    }
                }
            }
        }
        all.into_values().collect()
    }

    fn places(&self) -> Vec<Place> {
        let spaces = all_spaces(&self.after).into_iter().filter(|space| !space.is_archived());
        let places = spaces.flat_map(|space| query::desks_of_space(self.after.store, space.id));
        places
            .filter(|place| !place.is_archived())
            .filter_map(|place| Some((query::desk(self.before.store, place.id)?, place)))
            .collect()
    }

    /// The group without a plan or a team needs no member, since guests pay its prices too.
    fn one_of_each_group(
        &self,
        payers: &BTreeSet<Payer>,
        month: Month,
    ) -> BTreeMap<Group, Option<UserId>> {
        let mut groups = BTreeMap::from([((None, None), None)]);
        for payer in payers {
            let Payer::Member(id) = *payer else { continue };
            let plan = query::plan_in_month(self.after.store, id, month, self.after.format);
            let team = team_with_allowances(&self.after, id, month)
                .or_else(|| team_with_allowances(&self.before, id, month));
            groups.entry((plan.map(|plan| plan.id), team)).or_insert(Some(id));
        }
        groups
    }

    /// The kinds whose price changes, each followed by the places that do not go with it.
    fn changes_for(
        &self,
        member: Option<UserId>,
        plan: Option<&MembershipPlan>,
        places: &[Place],
        from: Month,
    ) -> Vec<TimePriceChange> {
        let old_prices = TimePrices::read(&self.before, member, from);
        let new_prices = TimePrices::read(&self.after, member, from);

        let mut changes = Vec::new();
        for kind in DeskKind::ALL {
            let bookable: Vec<&Place> = places
                .iter()
                .filter(|(_, new)| new.kind() == kind && plan.is_none_or(|it| it.includes(new)))
                .collect();
            if bookable.is_empty() {
                continue;
            }

            let before = old_prices.as_ref().and_then(|prices| prices.of_kind(kind));
            let after = new_prices.as_ref().and_then(|prices| prices.of_kind(kind));
            let of_kind = (before, after);
            changes.push(TimePriceChange { kind, place: None, from, before, after });

            for (old, new) in bookable {
                let before = old_prices.as_ref().and_then(|prices| prices.of_desk(old));
                let after = new_prices.as_ref().and_then(|prices| prices.of_desk(new));
                if (before, after) != of_kind {
                    let place = Some(new.label.to_string());
                    changes.push(TimePriceChange { kind, place, from, before, after });
                }
            }
        }

        changes.retain(|change| change.before != change.after);
        changes
    }
}

fn team_with_allowances(view: &ReadView<'_>, member: UserId, month: Month) -> Option<TeamId> {
    let terms = Terms::of(view.store, &query::user(view.store, member)?, month);
    let teams = terms.teams().filter(|(_, allowances, _)| !allowances.is_empty());
    teams.map(|(id, ..)| id).last()
}

impl TimePriceChange {
    fn repeats(&self, earlier: &Self) -> bool {
        (self.kind, &self.place, self.before, self.after)
            == (earlier.kind, &earlier.place, earlier.before, earlier.after)
    }
}
