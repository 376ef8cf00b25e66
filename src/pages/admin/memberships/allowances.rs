//! The fields in which staff enter allowances: three rows for a plan or a team, and one for a pass.

use maud::{Markup, html};
use mesto_api::{
    memberships::wire::allowance::{AllowanceTermsBody, UnitBody},
    problem::Problem,
};
use mesto_booking::model::DeskKind::{Desk, Parking, Room};
use mesto_booking::model::{Allowance, Codes, DeskKind, DeskKinds, MAX_AMOUNT, Unit};
use mesto_booking::values::Month;
use mesto_service::FieldError;

use super::dates;
use crate::{
    admin::{
        inputs::number,
        statements::price_fields::{self, Priced},
    },
    memberships::{
        allowances::{self, describe},
        month_name, new_terms,
    },
    shared::{context::PageContext, draft::Draft, field::Field, form::Form},
};

/// The combinations of kinds that an allowance can be for. The empty one means all kinds.
const CHOICES: [&[DeskKind]; 7] =
    [&[Desk], &[Room], &[Parking], &[Desk, Room], &[Desk, Parking], &[Room, Parking], &[]];
/// The value of the choice for all kinds.
const ALL: &str = "all";

/// The value of the select field for a set of kinds.
fn kinds_value(kinds: DeskKinds) -> String {
    match Vec::from_iter(kinds.listed().map(DeskKind::name)) {
        names if names.is_empty() || names.len() == DeskKind::ALL.len() => ALL.to_owned(),
        names => names.join(" "),
    }
}

/// The kinds, amount and unit of one allowance, in fields whose names begin with `prefix`.
pub(in crate::admin) fn terms(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    prefix: &str,
    (current, is_optional): (Option<&Allowance>, bool),
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);

    let none = is_optional.then(|| (String::new(), "–".to_owned()));
    let choices = CHOICES.map(|kinds| {
        let kinds = kinds.iter().copied().collect();
        (kinds_value(kinds), allowances::kinds(locale, kinds))
    });
    let units = [Unit::Days, Unit::Hours]
        .map(|unit| (unit.name().to_owned(), locale.t(&format!("allowance-unit-{}", unit.name()))));

    let amount = current
        .and_then(|allowance| allowance.amount)
        .map(|amount| amount.to_string())
        .unwrap_or_default();
    let amount_field =
        Field::input("number", &format!("{prefix}amount"), locale.t("allowance-amount"));

    html! {
        (draft.choice(
            &format!("{prefix}kinds"),
            &locale.t("allowance-for"),
            none.into_iter().chain(choices),
            &current.map(|allowance| kinds_value(allowance.kinds)).unwrap_or_default(),
        ))
        (draft.field(amount_field, &amount))
        div data-is-new[(current.is_none() || prefix.is_empty()) && sent.is_none()] {
            (draft.choice(
                &format!("{prefix}unit"),
                &locale.t("allowance-unit"),
                units,
                current.map_or(Unit::Days, |allowance| allowance.unit).name(),
            ))
        }
    }
}

/// The monthly allowances of a plan or a team.
pub(super) fn rows(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    current: &[Allowance],
    codes: Option<&Codes>,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let rows = html! {
        p.hint { (locale.t("allowances-hint")) }
        @for row in 0..DeskKind::ALL.len() {
            @let name = format!("allowances/{row}/overage");
            @let permits = current.get(row).is_some_and(|allowance| allowance.overage);
            div.allowance role="group" aria-label={ (locale.t("allowances")) " " (row + 1) } {
                (terms(ctx, sent, &format!("allowances/{row}/"), (current.get(row), true)))
                (draft.checkbox(&name, locale.t("allowance-permit-overage"), permits))
                @let code = current.get(row).and_then(|allowance| codes?.of_allowances.get(&allowance.kinds));
                (price_fields::field(ctx, draft, (&format!("allowances/{row}/"), "overage-price"), code))
                (dates::code_field(ctx, draft, (&format!("allowances/{row}/code"), "overage-code"), code))
            }
        }
    };

    Field::group("allowances", locale.t("allowances-monthly"), rows)
        .attribute("class", "allowance-rows")
        .show(ctx, draft.problem())
}

/// The allowance in the fields whose names begin with `prefix`, unless they are blank.
pub(in crate::admin) fn parse(
    form: &Form,
    prefix: &str,
    wrong: &mut Vec<FieldError>,
) -> Option<AllowanceTermsBody> {
    let amount = number(form, &format!("{prefix}amount"), 0..=MAX_AMOUNT, wrong);
    let Some(kinds) = form.optional(&format!("{prefix}kinds")) else {
        for name in ["amount", "price"].map(|name| format!("{prefix}{name}")) {
            if form.optional(&name).is_some() {
                wrong.push(FieldError::new(
                    &format!("/{name}"),
                    "needs_kinds",
                    "choose what it is for",
                ));
            }
        }
        return None;
    };

    Some(AllowanceTermsBody {
        unit: if form.text(&format!("{prefix}unit")) == Unit::Hours.name() {
            UnitBody::Hours
        } else {
            UnitBody::Days
        },
        amount: amount.map(i64::from),
        kinds: (kinds != ALL).then(|| kinds.split_whitespace().map(str::to_owned).collect()),
        overage: Some(form.optional(&format!("{prefix}overage")).is_some()),
        code: form.change(&format!("{prefix}code")),
    })
}

/// The allowances of a plan or a team; `None` for a form without these fields, which leaves them as
/// they are.
pub(super) fn parse_rows(
    form: &Form,
    wrong: &mut Vec<FieldError>,
) -> Option<Vec<AllowanceTermsBody>> {
    if form.all("allowances/0/kinds").is_empty() {
        return None;
    }

    let rows = 0..DeskKind::ALL.len();
    Some(rows.filter_map(|row| parse(form, &format!("allowances/{row}/"), wrong)).collect())
}

/// The prices in the form of a plan or a team: the month, and the overage of each row.
/// `description` is that of the month.
pub(super) fn priced(ctx: &PageContext, form: &Form, description: Option<String>) -> Vec<Priced> {
    let name = form.text("name");
    let mut all = vec![Priced { prefix: String::new(), name: name.clone(), description }];

    for row in 0..DeskKind::ALL.len() {
        let prefix = format!("allowances/{row}/");
        let Some(typed) = form.optional(&format!("{prefix}kinds")) else {
            continue;
        };

        let kinds = typed.split_whitespace().filter_map(|kind| kind.parse().ok()).collect();
        let is_hours = form.text(&format!("{prefix}unit")) == Unit::Hours.name();
        let message = if is_hours { "price-extra-hours" } else { "price-extra-days" };
        let kinds = [("kinds", allowances::kinds(&ctx.locale, kinds).into())];
        let description = Some(ctx.locale.t_with(message, &kinds));
        all.push(Priced { prefix, name: format!("{name} {typed}"), description });
    }
    all
}

/// The choice of when changed allowances begin. `pending` are those that still hold for a month, if
/// the form shows the next month's.
pub(super) fn start(
    ctx: &PageContext,
    sent: Option<(&Form, &Problem)>,
    pending: Option<(Month, Vec<Allowance>)>,
) -> Markup {
    let locale = &ctx.locale;
    html! {
        @if let Some((month, allowances)) = pending {
            @let words =
                Vec::from_iter(allowances.iter().map(|allowance| describe(locale, allowance)));
            @let until =
                if words.is_empty() { locale.t("allowance-no-limit") } else { words.join(" · ") };
            p.banner #pending {
                (locale.t_with(
                    "terms-hold-from",
                    &[("month", month_name(locale, month.next()).into())],
                ))
                " " (month_name(locale, month)) ": " (until)
            }
        }
        (new_terms::choice(ctx, sent.map(|(form, _)| form)))
        p.hint { (locale.t("allowances-change-hint")) }
    }
}
