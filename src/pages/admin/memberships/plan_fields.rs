//! The fields of a plan. Its name and allowances are in view, and the rarer terms are folded.

use std::{collections::BTreeSet, fmt::Display};

use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{DeskKind, MAX_PLAN_PLACES, MembershipPlan};
use mesto_service::use_cases::SpaceWithHalls;

use super::{allowances, dates};
use crate::{
    admin::{inputs::too_many, rows::Fold, statements::price_fields},
    memberships::{kind_name, zones},
    shared::{alert::alert, context::PageContext, draft::Draft, field::Field, form::Form},
};

/// The values of a group of checkboxes, each with its label.
type Options = Vec<(String, String)>;

pub(super) struct PlanFields<'a> {
    pub(super) ctx: &'a PageContext,
    /// `None` for a new plan.
    pub(super) plan: Option<&'a MembershipPlan>,
    pub(super) places: &'a [SpaceWithHalls],
    /// The form, if it was refused.
    pub(super) sent: Option<(&'a Form, &'a Problem)>,
}

impl PlanFields<'_> {
    pub(super) fn show(&self) -> Markup {
        let Self { ctx, plan, sent, .. } = *self;
        let draft = self.draft();

        let name = plan.map(|plan| plan.name.to_string()).unwrap_or_default();
        let name_field = Field::text("name", ctx.locale.t("place-name"))
            .required(true)
            .refused_as(Code::PlanNameTaken);
        let codes = plan.and_then(|plan| plan.codes.as_ref());
        let own_code = codes.and_then(|codes| codes.own.as_ref());

        html! {
            (ctx.hidden_fields())
            (alert(ctx, draft.problem()))
            div.side-by-side {
                (draft.field(name_field, &name))
                (price_fields::field(ctx, draft, ("", "price-monthly"), own_code))
                (dates::code_field(ctx, draft, ("code", "invoice-code"), own_code))
            }
            (allowances::rows(ctx, sent, plan.map_or(&[], MembershipPlan::allowances), codes))
            div.setting-rows { (self.places_fold()) (self.guests_fold()) (self.cap_fold()) }
        }
    }

    fn draft(&self) -> Draft<'_> {
        Draft::new(self.ctx, self.sent)
    }

    /// All folds belong to one form. So several may be open, and a refused form opens them all.
    fn fold(&self, message: &str, state: &str, content: &Markup) -> Markup {
        let topic = self.ctx.locale.t(message);
        let state = html! { (state) };
        Fold { id: message, group: None, topic, state, is_open: self.sent.is_some() }.show(content)
    }

    fn places_fold(&self) -> Markup {
        let Self { ctx, plan, places, .. } = *self;
        let locale = &ctx.locale;

        let spaces =
            places.iter().map(|(space, _)| (space.id.to_string(), space.details.name.to_string()));
        let zones = zones(places).into_iter().map(|(id, name)| (id.to_string(), name));
        let kinds = DeskKind::ALL.map(|kind| (kind.name().to_owned(), kind_name(locale, kind)));
        let own_spaces = texts(plan.iter().flat_map(|plan| &plan.spaces));
        let own_zones = texts(plan.iter().flat_map(|plan| &plan.zones));
        let own_kinds = texts(plan.iter().flat_map(|plan| &plan.kinds).map(|kind| kind.name()));
        let lists: [(_, Options, _); 3] = [
            (("spaces", "membership-spaces"), spaces.collect(), own_spaces),
            (("zones", "membership-zones"), zones.collect(), own_zones),
            (("kinds", "membership-kinds"), kinds.into(), own_kinds),
        ];

        let limits: Vec<_> = lists
            .iter()
            .filter(|(_, _, chosen)| !chosen.is_empty())
            .map(|(_, options, chosen)| labels_of(ctx, options, chosen))
            .collect();
        let state = if limits.is_empty() {
            locale.t("plan-everywhere")
        } else {
            locale.t_with("plan-only", &[("places", limits.join(" · ").into())])
        };

        let content = html! {
            div.stack {
                p.hint { (locale.t("membership-lists-hint")) }
                div.columns {
                    @for (names, options, chosen) in lists {
                        (checkboxes(ctx, self.draft(), names, options, &chosen, MAX_PLAN_PLACES))
                    }
                }
            }
        };
        self.fold("plan-where", &state, &content)
    }

    fn guests_fold(&self) -> Markup {
        let locale = &self.ctx.locale;
        let is_charged = self.plan.is_some_and(|plan| plan.charges_guests.is_some());
        let state = locale.t(if is_charged { "plan-guests-count" } else { "plan-guests-free" });

        let label = locale.t("allowance-charge-guests");
        let field = self.draft().checkbox("charge_guests", label, is_charged);
        self.fold("plan-guests", &state, &field)
    }

    fn cap_fold(&self) -> Markup {
        let locale = &self.ctx.locale;
        let hours = self.plan.and_then(|plan| plan.hours_per_month);
        let state = match hours {
            Some(hours) => locale.t_with("plan-cap-hours", &[("hours", hours.into())]),
            None => locale.t("plan-cap-none"),
        };

        let stored = hours.map(|hours| hours.to_string()).unwrap_or_default();
        let field = Field::input("number", "hours_per_month", locale.t("membership-hours"))
            .hint(locale.t("membership-hours-hint"));
        self.fold("plan-cap", &state, &self.draft().field(field, &stored))
    }
}

fn labels_of(ctx: &PageContext, options: &Options, chosen: &BTreeSet<String>) -> String {
    let label = |value: &String| match options.iter().find(|(known, _)| known == value) {
        Some((_, label)) => label.clone(),
        None => ctx.locale.t("membership-removed"),
    };
    chosen.iter().map(label).collect::<Vec<_>>().join(", ")
}

pub(super) fn texts(items: impl Iterator<Item = impl Display>) -> BTreeSet<String> {
    items.map(|item| item.to_string()).collect()
}

/// Renders a group of checkboxes. `options` are values with their labels, and `legend` is a
/// message id.
pub(super) fn checkboxes(
    ctx: &PageContext,
    draft: Draft<'_>,
    (name, legend): (&str, &str),
    mut options: Options,
    chosen: &BTreeSet<String>,
    ticked_max: usize,
) -> Markup {
    // A removed space or zone stays ticked: saving the form must not widen the plan by accident.
    for value in chosen {
        if options.iter().all(|(known, _)| known != value) {
            options.push((value.clone(), ctx.locale.t("membership-removed")));
        }
    }

    if options.is_empty() {
        return html! {};
    }

    let is_ticked = |value: &String| draft.ticked(name, value, chosen.contains(value));
    let boxes = html! {
        @for (value, word) in &options {
            (Field::checkbox(name, word, is_ticked(value)).value(value).show(ctx, None))
        }
        (draft.shown(name, chosen.iter().map(String::as_str)))
    };

    let ticked_count = options.iter().filter(|(value, _)| is_ticked(value)).count();
    Field::group(name, ctx.locale.t(legend), boxes)
        .error(too_many(&ctx.locale, ticked_count, ticked_max))
        .show(ctx, draft.problem())
}
