//! A space's arrival instructions, among the facts of a booking.

use maud::{Markup, html};
use mesto_booking::values::Description;

use crate::{meetings::linked_text, shared::context::PageContext};

/// The term and its text for a description list; nothing without instructions.
pub(crate) fn facts(ctx: &PageContext, instructions: Option<Description>) -> Markup {
    html! {
        @if let Some(text) = instructions {
            dt { (ctx.locale.t("arrival")) }
            dd.lines.user-text #arrival { (linked_text::show(text.as_str())) }
        }
    }
}
