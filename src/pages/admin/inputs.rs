//! Fields of the admin forms, with validation errors and the handling of concurrent edits.

use std::{ops::RangeInclusive, str::FromStr};

use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_service::{Failure, FieldError, text};

use crate::shared::{
    context::PageContext,
    errors::{explanation, field, title},
    form::Form,
    i18n,
    locale::Locale,
};
pub(super) use crate::shared::{
    draft::{Draft, first},
    input::choice,
};

/// Weekdays, as the fields of opening hours name them.
pub(super) const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// One line of a form.
pub(super) struct FormField<'a> {
    /// The field's name. It is a JSON pointer without the first slash, which is how errors refer to
    /// it.
    pub name: &'a str,
    /// The translated label.
    pub label: String,
    /// The type of the input.
    pub kind: &'a str,
    pub value: String,
    pub hint: Option<String>,
    pub required: bool,
}

impl FormField<'_> {
    /// Renders the field with any error at or below its pointer.
    pub(super) fn show(&self, ctx: &PageContext, problem: Option<&Problem>) -> Markup {
        let error = error_of(ctx, problem, self.name);
        let invalid = error.is_some().then_some("true");
        let id = format!("about-{}", self.name.replace('/', "-"));
        let described = (error.is_some() || self.hint.is_some()).then_some(id.as_str());

        // In a field of type `email`, browsers refuse or rewrite international and pasted
        // addresses.
        let is_email = self.kind == "email";
        // Browsers ignore `off` there, and would fill in the administrator's own password.
        let autocomplete = if self.kind == "password" { "new-password" } else { "off" };

        html! {
            div.line {
                label.field {
                    span { (self.label) }
                    @if self.kind == "textarea" {
                        textarea name=(self.name) rows="4" aria-invalid=[invalid]
                            aria-describedby=[described]
                        {
                            (self.value)
                        }
                    } @else {
                        input type=(if is_email { "text" } else { self.kind })
                            inputmode=[is_email.then_some("email")]
                            autocapitalize=[is_email.then_some("none")]
                            spellcheck=[is_email.then_some("false")] name=(self.name)
                            value=(self.value) required[self.required] autocomplete=(autocomplete)
                            aria-invalid=[invalid] aria-describedby=[described];
                    }
                }

                @if described.is_some() {
                    div id=(id) {
                        @if let Some(error) = error { p.wrong { (error) } }
                        @if let Some(hint) = &self.hint { p.hint { (hint) } }
                    }
                }
            }
        }
    }
}

/// Returns a field's error in the reader's language.
fn error_of(ctx: &PageContext, problem: Option<&Problem>, name: &str) -> Option<String> {
    let at = format!("/{name}");
    let below = format!("{at}/");
    let mut errors = problem?.errors().iter();
    let error =
        errors.find(|error| error.pointer == at || error.pointer.starts_with(below.as_str()))?;
    Some(error_text(&ctx.locale, error))
}

/// Returns an error's text, using the field's own message if there is one. For a multi-line field,
/// the text includes the line.
fn error_text(locale: &Locale, error: &FieldError) -> String {
    let mut steps = error.pointer.trim_start_matches('/').split('/');
    let first = steps.next().unwrap_or_default();
    let own_message = format!("field-{first}-{}", error.code).replace('_', "-");
    let what = i18n::translate_if_known(locale.language, &own_message)
        .unwrap_or_else(|| field(locale, error));

    if first == "closures"
        && let Some(line) = steps.next().and_then(|step| step.parse::<u64>().ok())
    {
        return locale
            .t_with("field-in-line", &[("line", (line + 1).into()), ("what", what.into())]);
    }
    what
}

/// Returns the label of the field at a pointer, or `None` if no form has such a field.
fn field_label(locale: &Locale, pointer: &str) -> Option<String> {
    let path = pointer.trim_start_matches('/');
    let (first, rest) = path.split_once('/').unwrap_or((path, ""));
    let id = match first {
        "name" => "place-name",
        "slug" => "space-slug",
        "time_zone" => "space-time-zone",
        "slot_minutes" => "space-slot",
        "closures" => "space-closures",
        "opening_hours" => {
            let day = rest.split('/').next().unwrap_or_default();
            let number = DAYS.iter().position(|name| *name == day);
            let weekday = number.map(|number| locale.t(&format!("weekday-{}", number + 1)));
            return Some(weekday.unwrap_or_else(|| locale.t("space-hours")));
        }
        "rules" => {
            let id = format!("rule-{}", rest.replace(['_', '/'], "-"));
            return i18n::translate_if_known(locale.language, &id);
        }
        "user" | "assigned_to" => "who",
        "hours_per_month" => "membership-hours",
        "spaces" => "membership-spaces",
        "zones" => "membership-zones",
        "allowances" => "allowances",
        "amount" => "allowance-amount",
        "expires_on" => "pass-expires",
        "team" | "manages_team" => "team",
        "next_plan" => "next-plan",
        "default_plan" => "default-plan",
        "team_claim" => "sso-team-claim",
        "email" => "email",
        "display_name" => "name",
        "phone" => "phone",
        "note" => "person-note",
        "host" => "walk-in-host",
        "date" => "date",
        "desk" | "desks" => "desk",
        "label" => "editor-label",
        "desk_count" => "setup-hall-desks",
        "room_count" => "setup-hall-rooms",
        "prefix" => "setup-hall-prefix",
        "capacity" => "editor-capacity",
        "width" => "editor-width",
        "height" => "editor-height",
        "rotation" => "editor-turn",
        "features" => "with-features",
        "x" | "y" => return Some(first.to_owned()),
        "starts_at" => "from-day",
        "ends_at" => "to-day",
        "reason" => "reason",
        "questions" => "questions",
        "guest" if rest == "name" => "guest-name",
        "guest" => "guest-email",
        "guest_retention_days" => "settings-guest-days",
        "anonymize_after_days" => "settings-anonymize",
        "invoice_names_days" => "settings-invoice-names",
        "logo" => "branding-logo",
        "accent_color" => "branding-accent",
        "notice" => "clear-notice",
        "sure" => "clear-sure",
        "hall" => "clear-hall",
        "registration" => "registration-which",
        "expires_in_days" => "invite-days",
        "role" => "user-role",
        "url" => "webhook-url",
        "issuer" => "sso-issuer",
        "client_id" => "sso-client-id",
        "client_secret" => "sso-client-secret",
        "domains" => "sso-domains",
        "session_hours" => "sso-session-hours",
        "role_claim" => "sso-role-claim",
        "plan_claim" => "sso-plan-claim",
        "roles" => "sso-role-claim",
        "plans" => "sso-plan-claim",
        "events" => "webhook-which",
        "overlap_hours" => "webhook-overlap",
        "from_index" => "webhook-from",
        _ => return None,
    };
    Some(locale.t(id))
}

/// Renders the error of a whole form, for display above it.
pub(super) fn error_summary(ctx: &PageContext, problem: Option<&Problem>) -> Markup {
    error_summary_with(ctx, problem, &html! {})
}

/// Like `error_summary`, with additional content.
pub(super) fn error_summary_with(
    ctx: &PageContext,
    problem: Option<&Problem>,
    more: &Markup,
) -> Markup {
    let locale = &ctx.locale;
    html! {
        @if let Some(problem) = problem {
            div.alert role="alert" {
                strong { (title(locale, problem)) }
                p {
                    (explanation(locale, problem))
                    @if problem.code() == Code::VersionMismatch { " " (locale.t("clash-kept")) }
                }
                @if problem.code() == Code::InvalidFields {
                    ul {
                        @for error in problem.errors() {
                            li {
                                @if let Some(name) = field_label(locale, &error.pointer) {
                                    (name) ": "
                                }
                                (error_text(locale, error))
                            }
                        }
                    }
                }
                (more)
            }
        }
    }
}

/// Parses a whole number of a form, if the field is not blank. Anything that is not a number in
/// `range` adds an error to `wrong`.
pub(super) fn number<T: Copy + PartialOrd + FromStr + Into<u64>>(
    form: &Form,
    name: &str,
    range: RangeInclusive<T>,
    wrong: &mut Vec<FieldError>,
) -> Option<T> {
    match text::parse_number(&form.optional(name)?, range) {
        Ok(number) => Some(number),
        Err(error) => {
            wrong.push(error.at(&format!("/{name}")));
            None
        }
    }
}

/// Fails with all the field errors, if there are any.
pub(super) fn require_valid(wrong: Vec<FieldError>) -> Result<(), Failure> {
    if wrong.is_empty() { Ok(()) } else { Err(Failure::Fields(wrong)) }
}
