//! The fields for first and last days and for codes, which a cluster in an older format lacks.

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::Period;
use mesto_booking::values::{gate, text};

use crate::shared::{context::PageContext, draft::Draft, field::Field, form::Form, locale::Locale};

pub(in crate::admin) fn are_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::HAS_MEMBERSHIP_DATES)
}

/// The fields `{prefix}from` and `{prefix}until`. They are empty, unless their form was refused.
pub(in crate::admin) fn fields(
    ctx: &PageContext,
    prefix: &str,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let first = format!("{prefix}from");
    let sent = sent.filter(|(form, _)| !form.all(&first).is_empty());
    let field = |name: &str, label| {
        let typed = sent.map_or_default(|(form, _)| form.text(name));
        Field::input("date", name, ctx.locale.t(label)).value(typed)
    };

    let problem = sent.map(|(_, problem)| problem);
    html! {
        (field(&first, "first-day").refused_as(Code::MonthClosed).show(ctx, problem))
        (field(&format!("{prefix}until"), "last-day").show(ctx, problem))
    }
}

/// The field for a code or a customer number; empty in an older format.
pub(in crate::admin) fn code_field(
    ctx: &PageContext,
    draft: Draft<'_>,
    (name, label): (&str, &str),
    stored: Option<&text::Code>,
) -> Html {
    let stored = stored.map_or_default(ToString::to_string);
    html! {
        @if are_offered(ctx) { (draft.field(Field::text(name, ctx.locale.t(label)), &stored)) }
    }
}

/// Such as "from Mon, 1 Mar", or "Mon, 1 Mar – Wed, 30 Jun"; empty without dates.
pub(in crate::admin) fn in_words(locale: &Locale, period: Period) -> String {
    let from = period.from.map(|date| locale.short_date(date));
    let until = period.until.map(|date| locale.short_date(date));
    match (from, until) {
        (Some(from), Some(until)) => format!("{from} – {until}"),
        (Some(from), None) => locale.t_with("statement-from", &[("date", from.into())]),
        (None, Some(until)) => locale.t_with("pass-until", &[("date", until.into())]),
        (None, None) => String::new(),
    }
}

/// Such as "Flex, from Mon, 1 Mar".
pub(in crate::admin) fn named(locale: &Locale, name: &str, period: Period) -> String {
    let dates = in_words(locale, period);
    if name.is_empty() || dates.is_empty() {
        format!("{name}{dates}")
    } else {
        format!("{name}, {dates}")
    }
}
