//! Membership plans: creating, changing and deleting them.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Allowance, Codes, CodesChange, Hall, MembershipCommand, MembershipPlan, PlanChange, Space,
};
use mesto_booking::query;
use mesto_booking::values::{Added, MembershipPlanId, SpaceId, ZoneId, gate};

use super::{all_spaces, command};
use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, Write, boxed, text};
use crate::use_cases::Service;
use crate::use_cases::spaces::names::zones_named;
use crate::use_cases::write::outcome;

/// Changes to a plan, with its spaces and zones as the client named them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PlanRequest {
    /// Everything but the spaces and zones.
    pub change: PlanChange,
    /// Ids or slugs.
    pub spaces: Option<Vec<String>>,
    /// Ids, names or kinds of zones in the plan's spaces.
    pub zones: Option<Vec<String>>,
}

/// A space with its halls, which hold its zones.
pub type SpaceWithHalls = (Space, Vec<Hall>);

impl Service {
    /// All plans, oldest first.
    #[boxed]
    pub async fn plans(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<MembershipPlan>>, Failure> {
        let reader = |view: &ReadView<'_>| query::membership_plans(view.store);
        self.read_as_admin_at(admin, consistency, reader).await
    }

    /// A plan, by id or name.
    #[boxed]
    pub async fn plan(
        &self,
        admin: &Admin,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<MembershipPlan>, Failure> {
        let indexed = self.read_as_admin_at(admin, consistency, |view| plan_named(view, name));
        indexed.await?.found_or(NO_PLAN)
    }

    /// The spaces and zones that a plan can list, and by which its lists are named.
    #[boxed]
    pub async fn plan_places(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<SpaceWithHalls>>, Failure> {
        self.read(Some(caller), consistency, places).await
    }

    /// Creates a plan, or changes the one with this id or name.
    ///
    /// # Errors
    /// Fails if the plan, a space or a zone is unknown, the name is taken, or the plan has another
    /// version.
    #[boxed]
    pub async fn save_plan(
        &self,
        admin: &Admin,
        write: &Write,
        name: Option<&str>,
        request: &PlanRequest,
        expected_version: Option<u32>,
    ) -> Result<Indexed<MembershipPlan>, Failure> {
        let prepared = self.read_as_admin(admin, |view| {
            let old = name.map(|name| plan_named(view, name).ok_or(NO_PLAN)).transpose()?;
            Ok(command(MembershipCommand::SavePlan {
                plan: old.as_ref().map(|old| old.id),
                change: resolve(view, request, old.as_ref())?,
                expected_version,
            }))
        });

        let command = prepared.await?.value;
        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        outcome!(proposed, MembershipPlan)
    }

    /// Deletes a plan, by id or name.
    ///
    /// # Errors
    /// Fails if there is no such plan, or it has members.
    #[boxed]
    pub async fn delete_plan(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        let plan = self.plan(admin, Consistency::Linearizable, name).await;
        let command =
            plan.map(|found| command(MembershipCommand::DeletePlan { plan: found.value.id }));
        Ok(self.propose_or_replay(admin.actor(), write, command).await?.index)
    }

    /// The id of the plan that a field of a request names.
    pub(crate) async fn plan_for_user(
        &self,
        admin: &Admin,
        pointer: &str,
        name: &str,
    ) -> Result<MembershipPlanId, Failure> {
        let found = self.read_as_admin(admin, |view| plan_named(view, name));
        let why = "no membership plan has this id or name; send null for no plan";
        let unknown = || Failure::field(pointer, "unknown_value", why);
        Ok(found.await?.value.ok_or_else(unknown)?.id)
    }
}

const NO_PLAN: Failure = Failure::NotFound("membership plan");

/// The plan with this id or name.
pub(crate) fn plan_named(view: &ReadView<'_>, name: &str) -> Option<MembershipPlan> {
    let by_id = name.trim().parse().ok();
    by_id.and_then(|id| query::membership_plan(view.store, id)).or_else(|| {
        let plans = query::membership_plans(view.store);
        let named = text::named(name, plans.iter().map(|plan| (plan.name.as_str(), plan)));
        named.first().copied().cloned()
    })
}

/// The spaces and their halls, without the archived ones.
pub(super) fn places(view: &ReadView<'_>) -> Vec<SpaceWithHalls> {
    let with_halls = |space: Space| {
        let mut halls = query::halls(view.store, space.id);
        halls.retain(|hall| !hall.is_archived());
        (space, halls)
    };
    let spaces = all_spaces(view).into_iter();
    spaces.filter(|space| !space.is_archived()).map(with_halls).collect()
}

/// Turns names into ids. An id that the plan already lists is kept, even if its space or zone has
/// been removed.
fn resolve(
    view: &ReadView<'_>,
    request: &PlanRequest,
    old: Option<&MembershipPlan>,
) -> Result<PlanChange, Failure> {
    let mut change = request.change.clone();

    // A client that sends a whole plan back needs no upgrade for the fields that it leaves off.
    if !gate::HAS_ALLOWANCES.is_enabled(view.format) {
        change.allowances.take_if(|all| all.is_empty());
        change.charges_guests.take_if(|on| !*on);
    }

    let old_codes = old.and_then(|old| old.codes.as_ref());
    change.codes =
        changed_codes(change.codes.into_inner(), change.allowances.as_deref(), old_codes);

    if let Some(name) = &mut change.name {
        // `apply` compares bytes, so a name that equals another plan's gets that spelling.
        let mut others = query::membership_plans(view.store);
        others.retain(|plan| Some(plan.id) != old.map(|old| old.id));
        let others = others.iter().map(|plan| (plan.name.as_str(), &plan.name));
        if let Some(taken) = text::named(name.as_str(), others).pop() {
            name.clone_from(taken);
        }
    }

    if let Some(names) = &request.spaces {
        let find = |name: &str| {
            let is_listed = |id: &SpaceId| old.is_some_and(|old| old.spaces.contains(id));
            let found = query::space_by_id_or_slug(view.store, name).map(|space| space.id);
            Vec::from_iter(found.or_else(|| name.parse().ok().filter(is_listed)))
        };
        change.spaces = Some(ids(names, "/spaces", "no space has this id or slug", find)?);
    }

    if let Some(names) = &request.zones {
        let spaces = change.spaces.as_ref().or(old.map(|old| &old.spaces));
        let is_included = |id| spaces.is_none_or(|all| all.is_empty() || all.contains(&id));
        let included = places(view).into_iter().filter(|(space, _)| is_included(space.id));
        let halls: Vec<Hall> = included.flat_map(|(_, halls)| halls).collect();

        let find = |name: &str| {
            let is_listed = |id: &ZoneId| old.is_some_and(|old| old.zones.contains(id));
            let listed = name.parse().ok().filter(is_listed);
            listed.map_or_else(|| zones_named(&halls, name), |id| vec![id])
        };
        let why = "no zone in the plan's spaces has this id, name or kind";
        change.zones = Some(ids(names, "/zones", why, find)?);
    }

    Ok(change)
}

/// What a request changes of the codes of a plan or a team, whose `allowances` it may replace. What
/// it leaves as it is must not need a new format.
pub(super) fn changed_codes(
    change: Option<CodesChange>,
    allowances: Option<&[Allowance]>,
    old: Option<&Codes>,
) -> Added<10, CodesChange> {
    let mut change = change.unwrap_or_default();
    let mut percents = change.percents_off.take().unwrap_or_default();
    percents.retain(|(kinds, percent)| *percent != old.map_or(0, |old| old.percent_off(*kinds)));

    // A percentage goes with its allowance. It would otherwise return, unseen, with a later one.
    if let Some((allowances, old)) = allowances.zip(old.and_then(|old| old.percents_off.as_ref())) {
        let removed = old.keys().filter(|kinds| allowances.iter().all(|it| it.kinds != **kinds));
        percents.extend(removed.map(|kinds| (*kinds, 0)));
    }

    change.percents_off = Added((!percents.is_empty()).then_some(percents));
    Added(change.unless_same_as(old))
}

/// The ids that `find` gives for a list of names. A name without any fails with `why`, at its
/// position under `pointer`.
pub(super) fn ids<T: Ord>(
    names: &[String],
    pointer: &str,
    why: &str,
    find: impl Fn(&str) -> Vec<T>,
) -> Result<BTreeSet<T>, Failure> {
    let mut ids = BTreeSet::new();
    for (number, name) in names.iter().enumerate() {
        let found = find(name);
        if found.is_empty() {
            let pointer = format!("{pointer}/{number}");
            return Err(Failure::field(&pointer, "unknown_value", why));
        }
        ids.extend(found);
    }
    Ok(ids)
}
