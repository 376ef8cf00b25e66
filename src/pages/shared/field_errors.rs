//! The errors of fields: their words, and the list of them in the alert above a form.
//!
//! The alert stands above its fields, so it is rendered before it is known which of them show an
//! error. It leaves a gap, the fields note what they show, and the layout fills the gap: with a
//! link to each marked field, and with the text of each error that no field has shown. So a refusal
//! is never lost because a form names its field otherwise than the API does.

use std::sync::{Mutex, MutexGuard, PoisonError};

use maud::{Html, html};
use mesto_booking::model::Invalid;
use mesto_service::{FieldError, shared::RuleConflict};

use super::{errors, i18n, locale::Locale};

/// Templates escape every `<` of a text, so no input can look like this.
const GAP: &str = "<!--field errors-->";
/// How the element of a field's error begins.
const ERROR_TAG: &str = "<p class=\"wrong";

/// The limits of the domain, with the messages that name them. They all have one error code.
const LIMITS: [(Invalid, &str); 30] = [
    (Invalid::Prices, "limit-prices"),
    (Invalid::Extras, "limit-extras"),
    (Invalid::ExtraDate, "limit-extra-date"),
    (Invalid::Origins, "limit-origins"),
    (Invalid::ExtraWithoutPayer, "limit-extra-without-payer"),
    (Invalid::MonthlyExtra, "limit-monthly-extra"),
    (Invalid::InvoiceNumber, "limit-invoice-number"),
    (Invalid::BlockDesks, "limit-block-desks"),
    (Invalid::BlockLength, "limit-block-length"),
    (Invalid::BulkCancelLength, "limit-cancel-length"),
    (Invalid::ClosureReasons, "limit-texts-together"),
    (Invalid::DateOutOfRange, "limit-date-range"),
    (Invalid::EndBeforeStart, "limit-end-before-start"),
    (Invalid::MembershipEnded, "limit-membership-ended"),
    (Invalid::NoMembershipChange, "limit-nothing-to-undo"),
    (Invalid::NothingToDate, "limit-nothing-to-date"),
    (Invalid::NotPaused, "limit-not-paused"),
    (Invalid::DeskCapacity, "limit-desk-capacity"),
    (Invalid::DeskFeatures, "field-features-too-many"),
    (Invalid::DeskPosition, "limit-desk-position"),
    (Invalid::DeskSize, "limit-desk-size"),
    (Invalid::FloorDesks, "limit-hall-desks"),
    (Invalid::HallText, "limit-hall-text"),
    (Invalid::PlanLabels, "limit-plan-labels"),
    (Invalid::PlanSize, "limit-plan-size"),
    (Invalid::ProviderSize, "limit-provider-size"),
    (Invalid::QuestionText, "limit-texts-together"),
    (Invalid::ShortestSlots, "limit-shortest"),
    (Invalid::Walls, "limit-walls"),
    (Invalid::Zones, "field-zones-out-of-range"),
];

/// Words an error as exactly as the messages allow. A part of a field, such as
/// `/opening_hours/mon/0`, has the messages of the field.
pub(crate) fn wording(locale: &Locale, error: &FieldError) -> String {
    if let Some(conflict) = &error.conflict {
        return conflict_wording(locale, conflict);
    }
    if error.expected.is_some() {
        return errors::field(locale, error);
    }
    let limit = LIMITS.iter().find(|(limit, _)| error.detail.ends_with(&limit.to_string()));
    if let Some((_, message)) = limit {
        return locale.t(message);
    }

    let steps: Vec<&str> = error.pointer.split('/').skip(1).collect();
    let message_of_first = |count: usize| {
        let id = format!("field-{}-{}", steps[..count].join("-"), error.code);
        i18n::translate_if_known(locale.language, &id.replace('_', "-"))
    };
    let own = (1..=steps.len()).rev().find_map(message_of_first);
    own.unwrap_or_else(|| errors::field(locale, error))
}

/// Names the settings of a conflict by the labels of their fields.
fn conflict_wording(locale: &Locale, conflict: &RuleConflict) -> String {
    let labels = conflict.settings.iter().map(|setting| match *setting {
        "slot_minutes" => locale.t("editor-zone-slot"),
        "opening_hours" => locale.t("space-hours"),
        rule => {
            let field = rule.replace("est_minutes", "est_slots");
            locale.t(&format!("rule-{}", field.replace('_', "-")))
        }
    });
    let settings = labels.collect::<Vec<_>>().join("; ");
    let arguments = [("place", conflict.place.clone().into()), ("settings", settings.into())];
    locale.t_with("rules-conflict", &arguments)
}

/// A field that shows an error.
pub(super) struct MarkedField {
    /// The id of its control.
    pub(super) id: String,
    pub(super) label: String,
    /// The pointers of the errors that it shows.
    pub(super) pointers: Vec<String>,
}

/// What the alert and the fields of one response have rendered.
#[derive(Default)]
pub(crate) struct FieldErrors(Mutex<Rendered>);

#[derive(Default)]
struct Rendered {
    errors: Vec<FieldError>,
    fields: Vec<MarkedField>,
    /// Whether the form was merged with another user's changes.
    is_merged: bool,
}

impl FieldErrors {
    /// Returns the gap for the list of these errors.
    pub(super) fn gap_for(&self, errors: &[FieldError]) -> Html {
        self.lock().errors.extend_from_slice(errors);
        Html::from_already_escaped_const(GAP)
    }

    pub(super) fn mark(&self, field: MarkedField) {
        self.lock().fields.push(field);
    }

    /// Has the alert explain the merge of a stale form.
    pub(super) fn note_merge(&self) {
        self.lock().is_merged = true;
    }

    /// Whether a field that was already rendered shows this error.
    pub(super) fn is_shown(&self, error: &FieldError) -> bool {
        self.lock().fields.iter().any(|field| field.pointers.contains(&error.pointer))
    }

    /// Fills the alert's gap in a page's content, and unfolds whatever hides an error.
    pub(super) fn complete(&self, locale: &Locale, main: Html) -> Html {
        let main = main.into_string();
        let Rendered { errors, mut fields, is_merged } = std::mem::take(&mut *self.lock());
        if errors.is_empty() && fields.is_empty() && !main.contains(GAP) {
            return Html::from_already_escaped(main);
        }

        // A field may have been rendered ahead of its turn, or not have been used at all.
        let position = |field: &MarkedField| main.find(&format!(" id=\"{}\"", field.id));
        fields.retain(|field| position(field).is_some());
        fields.sort_by_cached_key(position);
        fields.dedup_by(|one, other| one.id == other.id);

        let mut unshown = Vec::new();
        for error in &errors {
            let is_shown = fields.iter().any(|field| field.pointers.contains(&error.pointer));
            let text = wording(locale, error);
            if !is_shown && !unshown.contains(&text) {
                unshown.push(text);
            }
        }

        let list = html! {
            @if is_merged { p { (locale.t("clash-kept")) } }
            @for text in unshown { p.user-text { (text) } }
            @if !fields.is_empty() {
                p.marked {
                    (locale.t("fields-marked"))
                    @for field in &fields { " " a href={ "#" (field.id) } { (field.label) } }
                }
            }
        };
        let filled = main.replacen(GAP, &list.into_string(), 1).replace(GAP, "");
        Html::from_already_escaped(unfold_errors(&filled))
    }

    fn lock(&self) -> MutexGuard<'_, Rendered> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Opens each `details` element around an error. Not every browser opens one for a link into it.
fn unfold_errors(page: &str) -> String {
    const TAG: &str = "<details";

    let mut enclosing = Vec::new();
    let mut to_open = Vec::new();
    for (at, _) in page.match_indices('<') {
        let rest = &page[at..];
        if let Some(attributes) = rest.strip_prefix(TAG) {
            enclosing.push((!is_open(attributes)).then_some(at + TAG.len()));
        } else if rest.starts_with("</details>") {
            enclosing.pop();
        } else if rest.starts_with(ERROR_TAG) {
            to_open.extend(enclosing.iter_mut().filter_map(Option::take));
        }
    }

    let mut unfolded = page.to_owned();
    to_open.sort_unstable();
    for at in to_open.into_iter().rev() {
        unfolded.insert_str(at, " open");
    }
    unfolded
}

/// Whether the tag that ends in `attributes` has `open` outside its quoted values.
fn is_open(attributes: &str) -> bool {
    let tag = attributes.split('>').next().unwrap_or_default();
    tag.split('"').step_by(2).flat_map(str::split_whitespace).any(|name| name == "open")
}

#[cfg(test)]
mod tests {
    use axum::http::{HeaderMap, Uri};

    use super::*;

    #[test]
    fn only_the_folds_around_an_error_are_opened() {
        let page = |is_open: bool| {
            html! {
                details { p { "Fine" } }
                details open[is_open] class="half open" {
                    details open { details open[is_open] { p.wrong { "One" } p.wrong { "Two" } } }
                    details {}
                }
            }
        };
        let unfolded = unfold_errors(&page(false).into_string());
        let openings = |page: &str| page.split("<details").skip(1).map(is_open).collect::<Vec<_>>();
        assert_eq!(openings(&unfolded), [false, true, true, true, false]);
        assert_eq!(unfold_errors(&page(true).into_string()), page(true).into_string());
    }

    #[test]
    fn an_error_that_no_field_on_the_page_shows_is_in_the_alert() {
        let locale = Locale::of(&HeaderMap::new(), &Uri::from_static("/"));
        let rendered = FieldErrors::default();
        let gap = rendered.gap_for(&[
            FieldError::new("/name", "empty", ""),
            FieldError::new("/left_out", "too_short", ""),
            FieldError::new("/unknown", "too_long", ""),
        ]);
        for name in ["name", "left_out"] {
            let pointers = vec![format!("/{name}")];
            rendered.mark(MarkedField { id: name.to_owned(), label: name.to_owned(), pointers });
        }

        let main = html! { (gap) input id="name"; };
        let page = rendered.complete(&locale, main).into_string();
        assert!(page.contains("<a href=\"#name\">") && !page.contains("#left_out"), "{page}");
        assert!(page.contains("too short") && page.contains("too long"), "{page}");
        assert!(!page.contains("fill in"), "{page}");
    }
}
