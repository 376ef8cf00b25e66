//! The alert above a refused form.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::FieldError;

use super::{
    context::PageContext,
    errors::{explanation, title},
};

/// Renders the error of a whole form, for display above it. It links to the fields that show an
/// error, and words the errors that no field shows.
pub(crate) fn alert(ctx: &PageContext, problem: Option<&Problem>) -> Html {
    alert_with(ctx, problem, &html! {})
}

/// As [`alert`], with further content.
pub(crate) fn alert_with(ctx: &PageContext, problem: Option<&Problem>, more: &Html) -> Html {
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
    content: &Html,
    errors: &[FieldError],
) -> Html {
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
