//! What each desk offers for the chosen time, or why it offers nothing.
//!
//! A free desk is not always one that the visitor may book: the time may be too short or too long,
//! or the visitor may have another desk then. So the booking rules are asked in a dry run. Desks of
//! one zone, kind and price get the same answer for the same time, and share one run.

use std::{collections::BTreeMap, sync::Arc};

use mesto_api::problem::Problem;
use mesto_booking::model::{Cover, Desk, DeskKind, RulesKey};
use mesto_booking::rules::bookings::judge::Verdict;
use mesto_booking::rules::memberships::balance::AllowanceUse;
use mesto_booking::values::{Change, Code, DeskId, MINUTE_MS};
use mesto_booking::{Interval, Refusal};
use mesto_service::shared::Costs;
use mesto_service::use_cases::{Cell, DryRunQuery};
use mesto_service::{Consistency, Failure};

use super::{DayView, DeskState};
use crate::{
    memberships::{
        allowances::{quantity, unpriced_use},
        amounts, consent, month_name,
    },
    shared::{errors, locale::Locale},
};

/// A time for which a desk can be booked.
pub(super) struct Offer {
    pub(super) time: Interval,
    /// The date and the time in words, for the button.
    pub(super) when: String,
    /// What it takes of the visitor's allowances and what it costs, if anything.
    pub(super) uses: Option<String>,
    /// The words that end the button of a time that costs something, such as " for €25.00".
    pub(super) price: Option<String>,
    /// The amount that the form agrees to.
    pub(super) max_amount: Option<String>,
}

/// An offer, or the sentence that says why there is none.
type Judged = Arc<Result<Offer, String>>;

/// Everything that the rules can tell apart at two free desks: its rules, its kind, whether it has
/// an owner, the time, and the code and the weight that its amount depends on.
type Case = (RulesKey, DeskKind, bool, Interval, Option<Code>, Option<u16>);

#[derive(Default)]
pub(super) struct Offers {
    by_desk: BTreeMap<DeskId, Judged>,
}

impl Offers {
    pub(super) async fn of(view: &DayView<'_>, desks: &[(&Desk, &[Cell])]) -> Self {
        let mut known: BTreeMap<Case, Judged> = BTreeMap::new();
        let mut by_desk = BTreeMap::new();
        let has_amounts = view.ctx.service().has_amounts();

        for (desk, cells) in desks {
            // The first free piece may be too short, and a later one long enough.
            for time in times_to_judge(view, desk, cells) {
                let is_owned = desk.owner().is_some();
                let code = desk.code.cloned().filter(|_| has_amounts);
                let weight = desk.charge_percent().get();
                let case = (desk.rules_key(), desk.kind(), is_owned, time, code, weight);
                let judged = match known.get(&case) {
                    Some(judged) => Arc::clone(judged),
                    None => Arc::new(judge(view, desk, time).await),
                };
                known.insert(case, Arc::clone(&judged));

                if judged.is_ok() {
                    by_desk.insert(desk.id, judged);
                    break;
                }
                by_desk.entry(desk.id).or_insert(judged);
            }

            if let Some(why) = outside_plan(view, desk, cells) {
                by_desk.insert(desk.id, Arc::new(Err(why)));
            }
        }
        Self { by_desk }
    }

    pub(super) fn at(&self, desk: &Desk) -> Option<&Offer> {
        self.by_desk.get(&desk.id)?.as_ref().as_ref().ok()
    }

    /// Why the visitor cannot book a desk, where its state does not say so.
    pub(super) fn refusal_at(&self, desk: &Desk) -> Option<&str> {
        self.by_desk.get(&desk.id)?.as_ref().as_ref().err().map(String::as_str)
    }
}

fn times_to_judge(view: &DayView<'_>, desk: &Desk, cells: &[Cell]) -> Vec<Interval> {
    let chosen = view.chosen_for(desk);
    let mut parts = chosen.map_or_default(|chosen| chosen.free_parts(view.day, cells));
    parts.retain(|part| view.may_move_to(desk, *part));
    parts
}

/// For a desk that is shown as blocked because the visitor's plan or team lacks it, that reason.
fn outside_plan(view: &DayView<'_>, desk: &Desk, cells: &[Cell]) -> Option<String> {
    if !view.day.desks_outside_plan.contains(&desk.id)
        || view.state(desk, cells) != DeskState::Blocked
    {
        return None;
    }
    let message =
        if view.day.lacks_membership { "problem-no-membership-why" } else { "desk-outside-plan" };
    Some(view.ctx.locale.t(message))
}

async fn judge(view: &DayView<'_>, desk: &Desk, time: Interval) -> Result<Offer, String> {
    let locale = &view.ctx.locale;
    let costs = dry_run(view, desk, time).await.map_err(|refusal| explain(view, desk, refusal))?;

    let uses = describe_costs(locale, &costs);
    let price = amounts::label_for(locale, String::new(), &costs);
    Ok(Offer {
        time,
        when: locale.short_interval(time, &view.day.space.details.time_zone),
        uses: (!uses.is_empty()).then(|| uses.join(" · ")),
        price: (!price.is_empty()).then_some(price),
        max_amount: costs.quote.as_ref().map(consent::max_amount),
    })
}

/// The short phrases that say what a booking uses and costs.
fn describe_costs(locale: &Locale, costs: &Costs) -> Vec<String> {
    let Some(quote) = &costs.quote else {
        return costs.uses.iter().map(|used| describe_use(locale, used)).collect();
    };

    let included = costs.uses.iter().filter(|used| used.cover == Cover::Included);
    let mut phrases: Vec<_> = included.map(|used| describe_use(locale, used)).collect();
    if !quote.cost.paid.is_empty() {
        phrases = vec![amounts::breakdown(locale, &quote.cost)];
    }
    phrases.extend(costs.unpriced.iter().map(|used| unpriced_use(locale, used)));
    phrases
}

/// What a booking would cost, or the first rule that it would break. Where that cannot be told, the
/// desk is offered, and booking it has the last word.
async fn dry_run(view: &DayView<'_>, desk: &Desk, time: Interval) -> Result<Costs, Refusal> {
    let ctx = view.ctx;
    let Some(caller) = ctx.caller() else {
        return length_refusal(view, desk, time).map_or(Ok(Costs::default()), Err);
    };

    // The sheet decides which start a running booking keeps.
    if view.moving.is_some_and(|moving| moving.running.is_some()) {
        return Ok(Costs::default());
    }

    let wanted = DryRunQuery {
        user: None,
        for_guest: false,
        moving: view.params.moving,
        desk: Some(desk.id),
        spans: vec![(time.starts(), Some(time.ends()))],
        overrides_rules: false,
        overridable: None,
        agreed_amount: Change::Keep,
    };
    let Ok(checked) = ctx.service().check(&ctx.context, caller, Consistency::LOCAL, &wanted).await
    else {
        return Ok(Costs::default());
    };

    let results = checked.value.intervals.into_iter().flat_map(|(_, results)| results);
    for result in results {
        if let Verdict::Broken(refusal) = result.verdict
            && !is_about_one_desk(&refusal)
        {
            return Err(refusal);
        }
    }
    Ok(checked.value.costs)
}

/// Whether the desk was taken since its cells were read. That says nothing about its neighbours.
const fn is_about_one_desk(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskAssigned
            | Refusal::DeskInactive
    )
}

/// The limits of length, which also hold for a visitor who has yet to sign in.
fn length_refusal(view: &DayView<'_>, desk: &Desk, time: Interval) -> Option<Refusal> {
    if !view.day.allows_length(desk, time.length_ms()) {
        return Some(Refusal::TooLong);
    }

    let min = view.day.limits_at(desk).shortest_slots?;
    let slots = view.day.slots_of(desk).filter(|slot| time.covers(slot.interval)).count();
    (slots < usize::from(min)).then_some(Refusal::TooShort { min })
}

/// A refusal in one short sentence that names its limit.
fn explain(view: &DayView<'_>, desk: &Desk, refusal: Refusal) -> String {
    let locale = &view.ctx.locale;
    let slot_ms = u64::from(view.day.grids.slot_minutes(desk.zone)) * MINUTE_MS;
    let limit = |id: &str, slots: u16| {
        locale.t_with(id, &[("time", locale.length(u64::from(slots) * slot_ms).into())])
    };

    match (refusal, view.day.limits_at(desk).longest_slots) {
        (Refusal::TooShort { min }, _) => limit("find-too-short", min),
        (Refusal::TooLong, Some(max)) => limit("find-too-long", max),
        (Refusal::UserAlreadyBooked { .. }, _) if !view.moves_anothers() => {
            locale.t("find-already-booked")
        }
        (refusal, _) => {
            let problem = Problem::from(Failure::refused(refusal, 0));
            let why = errors::explanation(locale, &problem);
            if why.is_empty() { errors::title(locale, &problem) } else { why }
        }
    }
}

fn describe_use(locale: &Locale, used: &AllowanceUse) -> String {
    let id = if used.cover == Cover::Included { "card-uses" } else { "allowance-uses-overage" };
    let with = [
        ("amount", quantity(locale, used.after.allowance.unit, used.quantity).into()),
        ("source", used.after.source.name().into()),
        ("month", month_name(locale, used.month).into()),
    ];
    locale.t_with(id, &with)
}
