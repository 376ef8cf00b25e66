//! These are the terms of a plan, each as a sentence that opens to its fields.
//!
//! A new plan has one form. Each part of a saved plan has its own, which names it in [`PART`].

use std::{collections::BTreeSet, fmt::Display};

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{DeskKind, MAX_PLAN_PLACES, MembershipPlan};
use mesto_service::use_cases::{Prices, SpaceWithHalls};

use super::{allowances, dates, included, plans};
use crate::{
    admin::{
        inputs::too_many,
        rows::{self, Fold},
        statements::price_fields,
    },
    memberships::{kind_name, new_terms, zones},
    shared::{alert::alert, context::PageContext, draft::Draft, field::Field, form::Form},
};

/// The field that names the part of a plan which a form is for. Without it, the form has all parts.
pub(super) const PART: &str = "part";

// The parts. Each is also the id of its fold, and the message of its topic.
pub(in crate::admin) const PRICE: &str = "plan-price";
pub(in crate::admin) const INCLUDED: &str = "plan-included";
pub(super) const WHERE: &str = "plan-where";
pub(super) const GUESTS: &str = "plan-guests";
const CAP: &str = "plan-cap";
const NAME: &str = "plan-name";

/// The values of a group of checkboxes, each with its label.
type Options = Vec<(String, String)>;

pub(super) struct PlanFields<'a> {
    pub(super) ctx: &'a PageContext,
    /// `None` for a new plan.
    pub(super) plan: Option<&'a MembershipPlan>,
    pub(super) places: &'a [SpaceWithHalls],
    pub(super) prices: &'a Prices,
    /// The kinds of which a place has its own price for an hour.
    pub(super) priced_kinds: &'a [DeskKind],
    /// The form, if it was refused.
    pub(super) sent: Option<(&'a Form, &'a Problem)>,
}

impl PlanFields<'_> {
    /// The fields of a new plan. The rarer terms are folded.
    pub(super) fn of_new_plan(&self) -> Html {
        let Self { ctx, sent, .. } = *self;
        html! {
            (ctx.hidden_fields())
            (alert(ctx, sent.map(|(_, problem)| problem)))
            div.side-by-side { (self.name_field()) (self.price_fields()) }
            (allowances::rows(ctx, sent, &[], None))
            div.setting-rows { (self.places_fold()) (self.guests_fold()) (self.cap_fold()) }
        }
    }

    /// The sentences of a saved plan, each with its form.
    pub(super) fn of_saved_plan(&self, plan: &MembershipPlan) -> Html {
        let ctx = self.ctx;
        let sent = self.sent_for(INCLUDED);
        let allowances = allowances::rows(ctx, sent, plan.allowances(), plan.codes.as_ref());
        let price = html! { div.side-by-side { (self.price_fields()) } };

        html! {
            div.setting-rows {
                @if dates::are_offered(ctx) { (self.fold(PRICE, &self.fee_in_words(plan), &price)) }
                (self.fold(INCLUDED, &included::sentences(self, plan), &allowances))
                (self.places_fold())
                (self.guests_fold())
                (self.cap_fold())
                (self.fold(NAME, plan.name.as_str(), &self.name_field()))
            }
        }
    }

    /// The refused form, if it has the fields of this part.
    fn sent_for(&self, part: &str) -> Option<(&Form, &Problem)> {
        self.sent.filter(|(form, _)| !form.has(PART) || form.text(PART) == part)
    }

    fn draft(&self, part: &str) -> Draft<'_> {
        Draft::new(self.ctx, self.sent_for(part))
    }

    fn fold(&self, part: &str, state: &str, fields: &Html) -> Html {
        let ctx = self.ctx;
        let is_open = self.sent_for(part).is_some() || rows::is_opened(ctx, part);
        let state = html! { (state) };
        let fold = Fold { id: part, group: None, topic: ctx.locale.t(part), state, is_open };

        match self.plan {
            Some(plan) => fold.show(&self.form(plan, part, fields)),
            None => fold.show(fields),
        }
    }

    fn form(&self, plan: &MembershipPlan, part: &str, fields: &Html) -> Html {
        let ctx = self.ctx;
        let sent = self.sent_for(part);
        html! {
            form.stack method="post" action={ (plans::PATH) "/" (plan.id) } data-part=(part) data-send {
                (ctx.hidden_fields())
                input type="hidden" name=(PART) value=(part);
                (self.draft(part).version("version", plan.version))
                (fields)
                @match part {
                    INCLUDED => (allowances::start(ctx, sent)),
                    CAP | NAME => {}
                    _ => (new_terms::choice(ctx, sent.map(|(form, _)| form))),
                }
                button.main { (ctx.locale.t("save")) }
            }
        }
    }

    fn name_field(&self) -> Html {
        let name = self.plan.map_or_default(|plan| plan.name.to_string());
        let field = Field::text("name", self.ctx.locale.t("place-name"))
            .required(true)
            .refused_as(Code::PlanNameTaken);
        self.draft(NAME).field(field, &name)
    }

    fn price_fields(&self) -> Html {
        let draft = self.draft(PRICE);
        let code = self.plan.and_then(|plan| plan.codes.as_ref()?.own.as_ref());
        html! {
            (price_fields::field(self.ctx, draft, ("", "price-monthly"), code))
            (dates::code_field(self.ctx, draft, ("code", "invoice-code"), code))
        }
    }

    /// Such as "€190 a month · €210.00 from May 2027".
    pub(super) fn fee_in_words(&self, plan: &MembershipPlan) -> String {
        let Self { ctx, prices, .. } = *self;

        // A new code may only begin next month.
        let present_codes = ctx.service().codes_of_plan(plan.id, prices.current);
        let present_code = present_codes.ok().and_then(|codes| codes.own);
        let present = match present_code.and_then(|code| prices.list.price(&code, prices.current)) {
            Some(price) => {
                let amount = price_fields::plain_amount(ctx, prices, price.amount);
                ctx.locale.t_with("price-a-month", &[("amount", amount.into())])
            }
            None => ctx.locale.t("price-none"),
        };

        let code = plan.codes.as_ref().and_then(|codes| codes.own.as_ref());
        match code.and_then(|code| price_fields::next_in_words(ctx, prices, code)) {
            Some(next) => format!("{present} · {next}"),
            None => present,
        }
    }

    fn places_fold(&self) -> Html {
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
                        (checkboxes(ctx, self.draft(WHERE), names, options, &chosen, MAX_PLAN_PLACES))
                    }
                }
            }
        };
        self.fold(WHERE, &state, &content)
    }

    fn guests_fold(&self) -> Html {
        let locale = &self.ctx.locale;
        let is_charged = self.plan.is_some_and(|plan| plan.charges_guests.is_some());
        let has_rates = !self.prices.list.rates.of(self.prices.current).is_empty();
        let state = locale.t(match (is_charged, has_rates) {
            (true, _) => "plan-guests-count",
            (false, true) => "plan-guests-at-rate",
            (false, false) => "plan-guests-free",
        });

        let label = locale.t("allowance-charge-guests");
        let field = self.draft(GUESTS).checkbox("charge_guests", label, is_charged);
        self.fold(GUESTS, &state, &field)
    }

    fn cap_fold(&self) -> Html {
        let locale = &self.ctx.locale;
        let hours = self.plan.and_then(|plan| plan.hours_per_month);
        let state = match hours {
            Some(hours) => locale.t_with("plan-cap-hours", &[("hours", hours.into())]),
            None => locale.t("plan-cap-none"),
        };

        let stored = hours.map_or_default(|hours| hours.to_string());
        let field = Field::input("number", "hours_per_month", locale.t("membership-hours"))
            .hint(locale.t("membership-hours-hint"));
        self.fold(CAP, &state, &self.draft(CAP).field(field, &stored))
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
) -> Html {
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
