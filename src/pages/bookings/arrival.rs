//! A space's arrival instructions, among the facts of a booking.

use maud::{Html, html};
use mesto_booking::model::Booking;
use mesto_booking::query::Entry;
use mesto_booking::values::Description;

use crate::{meetings::linked_text, shared::context::PageContext};

/// The term and its text for a description list; nothing without instructions.
pub(crate) fn facts(ctx: &PageContext, instructions: Option<Description>) -> Html {
    html! {
        @if let Some(text) = instructions {
            dt { (ctx.locale.t("arrival")) }
            dd.lines.user-text #arrival { (linked_text::show(text.as_str())) }
        }
    }
}

/// Tells a booking's holder, and staff, why it does not let them in or lacks the instructions.
pub(crate) fn obstacle(ctx: &PageContext, booking: &Booking) -> Html {
    let is_own = ctx.caller().is_some_and(|caller| caller.user == booking.user);
    let is_staff = ctx.caller().is_some_and(|caller| caller.manages(booking.space));

    let text = match ctx.service().entry_obstacle(booking) {
        Some(Entry::Unverified) if is_own => {
            html! { a href="/profile" { (ctx.locale.t("arrival-verify")) } }
        }
        Some(Entry::Away) if is_own => html! { (ctx.locale.t("arrival-away")) },
        Some(Entry::Away | Entry::Suspended) if is_staff => {
            html! { (ctx.locale.t("arrival-no-access-why")) }
        }
        _ => return html! {},
    };
    html! {
        dt { (ctx.locale.t("arrival")) }
        dd #arrival-obstacle { (text) }
    }
}

/// For staff: such a booking still holds its place.
pub(crate) fn no_access_tag(ctx: &PageContext, booking: &Booking) -> Html {
    html! {
        @if let Some(Entry::Away | Entry::Suspended) = ctx.service().entry_obstacle(booking) {
            " " span.tag.waiting { (ctx.locale.t("arrival-no-access")) }
        }
    }
}
