//! Fields of the admin forms, with validation errors and the handling of concurrent edits.

use std::{ops::RangeInclusive, str::FromStr};

use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_service::{Failure, FieldError, text};

pub(super) use crate::shared::input::choice;
use crate::shared::{
    context::PageContext,
    errors::{explanation, field, title},
    form::Form,
    i18n,
    locale::Locale,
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

/// A form for data that another user may change while the form is open.
///
/// Each field also carries the value that it was first shown with. After a conflict, an untouched
/// field therefore takes the current value and reverts nothing. An edited field keeps its input,
/// with the other user's value shown beside it.
#[derive(Clone, Copy)]
pub(super) struct Draft<'a> {
    ctx: &'a PageContext,
    sent: Option<(&'a Form, &'a Problem)>,
}

impl<'a> Draft<'a> {
    pub(super) const fn new(ctx: &'a PageContext, sent: Option<(&'a Form, &'a Problem)>) -> Self {
        Self { ctx, sent }
    }

    /// The form that was sent, if it was refused because another user had changed the data.
    fn conflicting_form(self) -> Option<&'a Form> {
        let (form, problem) = self.sent?;
        (problem.code() == Code::VersionMismatch).then_some(form)
    }

    /// Renders the form's version: the one that its sender saw, or the current one after the form
    /// has reported a conflict.
    pub(super) fn version(self, name: &str, current: impl std::fmt::Display) -> Markup {
        let version = match self.sent {
            Some((form, _)) if self.conflicting_form().is_none() => form.text(name),
            _ => current.to_string(),
        };
        html! { input type="hidden" name=(name) value=(version); }
    }

    /// Returns the value to show in a field.
    pub(super) fn value(self, name: &str, current: &str) -> String {
        let Some((form, _)) = self.sent else {
            return current.to_owned();
        };

        let typed = form.text(name);
        let is_untouched =
            self.conflicting_form().is_some() && is_same(&typed, &form.text(&first(name)));
        if is_untouched { current.to_owned() } else { typed }
    }

    /// Whether a checkbox is ticked. It needs no `clash`: two users who both changed it agree.
    pub(super) fn ticked(self, name: &str, value: &str, current: bool) -> bool {
        let Some((form, _)) = self.sent else {
            return current;
        };

        let is_in = |name: &str| form.all(name).iter().any(|own| own == value);
        let is_untouched = self.conflicting_form().is_some() && is_in(name) == is_in(&first(name));
        if is_untouched { current } else { is_in(name) }
    }

    /// Renders hidden inputs with the values that a field was first shown with.
    pub(super) fn shown<'v>(
        self,
        name: &str,
        current: impl IntoIterator<Item = &'v str>,
    ) -> Markup {
        let name = first(name);
        let values = match self.sent {
            Some((form, _)) if self.conflicting_form().is_none() => form.all(&name).to_vec(),
            _ => current.into_iter().map(str::to_owned).collect(),
        };
        html! { @for value in values { input type="hidden" name=(name) value=(value); } }
    }

    /// After a conflict, describes the other user's value of a field that was also edited here.
    /// `word` is that value as it is displayed.
    pub(super) fn clash(self, name: &str, current: &str, word: &str) -> Option<String> {
        let form = self.conflicting_form()?;
        let is_changed_by_other = !is_same(current, &form.text(&first(name)));

        let locale = &self.ctx.locale;
        let theirs = match word {
            "" => locale.t("clash-nothing"),
            word => locale.t_with("clash-now", &[("value", word.to_owned().into())]),
        };
        (is_changed_by_other && !is_same(&self.value(name, current), current)).then_some(theirs)
    }

    /// Renders a select field, with the other user's choice beside it after a conflict.
    pub(super) fn choice(
        self,
        name: &str,
        label: &str,
        options: impl IntoIterator<Item = (String, String)>,
        current: &str,
    ) -> Markup {
        let options: Vec<_> = options.into_iter().collect();
        let word = options.iter().find(|(value, _)| value == current);
        let clash = self.clash(name, current, word.map_or(current, |(_, word)| word));

        html! {
            div.line {
                (choice(name, label, options, &self.value(name, current)))
                @if let Some(clash) = clash { p.hint { (clash) } }
                (self.shown(name, [current]))

            }
        }
    }
}

/// Returns the name of the hidden input that holds a field's initial value.
pub(super) fn first(name: &str) -> String {
    format!("first/{name}")
}

/// Compares texts word by word, because browsers send other line ends than they were given.
fn is_same(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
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
