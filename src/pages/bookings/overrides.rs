//! "Book anyway": the box by which staff override rules, and the names of those rules.

use maud::{Html, html};
use mesto_booking::model::Overrides;
use mesto_booking::rules::bookings::judge::Rule;
use mesto_booking::values::gate;

use crate::shared::{context::PageContext, field::Field, locale::Locale};

/// The name of the box.
pub(crate) const OVERRIDE_RULES: &str = "override_rules";

/// The box, with a label that says what staff do anyway. A cluster in an older format has none.
pub(crate) fn checkbox(ctx: &PageContext, label: &str, is_ticked: bool) -> Html {
    let field = Field::checkbox(OVERRIDE_RULES, ctx.locale.t(label), is_ticked);
    html! { @if ctx.service().is_enabled(gate::OVERRIDES_RULES) { (field.show(ctx, None)) } }
}

/// The rules as a list, by the titles of their refusals.
pub(crate) fn in_words(locale: &Locale, overrides: Overrides) -> String {
    let mut titles: Vec<_> = overrides.rules().map(|rule| locale.t(title_id(rule))).collect();
    // The quotas share a title.
    titles.dedup();
    titles.join("; ")
}

/// The message with this id, which lists the rules. Nothing if there are none.
pub(crate) fn sentence(locale: &Locale, id: &str, overrides: Overrides) -> Option<String> {
    let rules = [("rules", in_words(locale, overrides).into())];
    (!overrides.is_empty()).then(|| locale.t_with(id, &rules))
}

const fn title_id(rule: Rule) -> &'static str {
    match rule {
        Rule::OpeningHours => "problem-outside-opening-hours",
        Rule::Closures => "problem-closed",
        Rule::MinimumNotice => "problem-too-short-notice",
        Rule::DaysAhead => "problem-too-far-ahead",
        Rule::LongestBooking => "problem-too-long",
        Rule::ShortestBooking => "problem-too-short",
        Rule::Buffer => "problem-buffer-required",
        _ => "problem-quota-exceeded",
    }
}
