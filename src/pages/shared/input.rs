//! Form inputs with their validation errors, and the alert above a refused form.

use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_service::{FieldError, limits::PASSWORD_CHARS_MAX};

use super::{
    context::PageContext,
    errors::{explanation, field, title},
};

/// One input of a form, with its error.
pub(crate) struct Input<'a> {
    pub(crate) name: &'a str,
    pub(crate) label: String,
    /// The `type` attribute.
    pub(crate) kind: &'a str,
    /// The `autocomplete` attribute.
    pub(crate) complete: &'a str,
    pub(crate) value: String,
    pub(crate) hint: Option<String>,
    pub(crate) required: bool,
}

impl Input<'_> {
    pub(crate) fn show(&self, ctx: &PageContext, problem: Option<&Problem>) -> Markup {
        self.show_at(ctx, problem, false)
    }

    /// As [`Self::show`]. With `autofocus` the input has the focus when the page opens.
    pub(crate) fn show_at(
        &self,
        ctx: &PageContext,
        problem: Option<&Problem>,
        autofocus: bool,
    ) -> Markup {
        let pointer = format!("/{}", self.name);
        let wrong = problem
            .and_then(|problem| problem.errors().iter().find(|error| error.pointer == pointer))
            .map(|error| field(&ctx.locale, error));

        let is_password = self.kind == "password";
        // In a field of type `email`, browsers refuse or rewrite international and pasted
        // addresses.
        let is_email = self.kind == "email";
        // A browser cuts a pasted password without a word. A new one must be refused instead; an
        // old one may have been cut.
        let is_cut = self.complete == "current-password";

        let wrong_id = format!("{}-wrong", self.name);
        let hint_id = format!("{}-hint", self.name);
        let mut described = Vec::new();
        if wrong.is_some() {
            described.push(wrong_id.as_str());
        }
        if self.hint.is_some() {
            described.push(hint_id.as_str());
        }

        html! {
            label.field {
                span { (self.label) }
                input type=(if is_email { "text" } else { self.kind })
                    inputmode=[is_email.then_some("email")]
                    autocapitalize=[is_email.then_some("none")]
                    spellcheck=[is_email.then_some("false")] name=(self.name)
                    value=[(!is_password).then_some(&self.value)] autocomplete=(self.complete)
                    required[self.required] autofocus[autofocus]
                    aria-invalid=[wrong.is_some().then_some("true")]
                    aria-describedby=[(!described.is_empty()).then(|| described.join(" "))]
                    maxlength=[is_cut.then_some(PASSWORD_CHARS_MAX)];
            }
            @if let Some(wrong) = wrong { p.wrong id=(wrong_id) { (wrong) } }
            // The hint stays: where something is wrong, it is needed most.
            @if let Some(hint) = &self.hint { p.hint id=(hint_id) { (hint) } }
        }
    }
}

/// A labelled `select`. Each option is a value and its text.
pub(crate) fn choice(
    name: &str,
    label: &str,
    options: impl IntoIterator<Item = (String, String)>,
    chosen: &str,
) -> Markup {
    html! {
        label.field { span { (label) }
            select name=(name) {
                @for (value, word) in options {
                    option value=(value) selected[value == chosen] { (word) }
                }
            }
        }
    }
}

/// Renders the error of a whole form, for display above it. It links to the fields that show an
/// error, and words the errors that no field shows.
pub(crate) fn alert(ctx: &PageContext, problem: Option<&Problem>) -> Markup {
    alert_with(ctx, problem, &html! {})
}

/// As [`alert`], with further content.
pub(crate) fn alert_with(ctx: &PageContext, problem: Option<&Problem>, more: &Markup) -> Markup {
    let Some(problem) = problem else {
        return html! {};
    };

    let locale = &ctx.locale;
    let content = html! {
        @if problem.errors().is_empty() { p { (explanation(locale, problem)) } }
        (more)
        (super::errors::next_step(ctx, problem))
    };
    worded_alert(ctx, &title(locale, problem), &content, problem.errors())
}

/// As [`alert`], for a page that has better words than the problem's.
pub(crate) fn worded_alert(
    ctx: &PageContext,
    title: &str,
    content: &Markup,
    errors: &[FieldError],
) -> Markup {
    // The form may be far down its page. From here, one Tab leads to the first wrong field's link.
    let takes_focus = !errors.is_empty();
    html! {
        div.alert role="alert" tabindex=[takes_focus.then_some("-1")] autofocus[takes_focus] {
            strong { (title) }
            (content)
            (ctx.field_errors.gap_for(errors))
        }
    }
}
