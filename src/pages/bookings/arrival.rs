//! A space's arrival instructions, and why somebody does not get them.

use maud::{Html, html};
use mesto_booking::model::Booking;
use mesto_booking::query::Entry;
use mesto_booking::values::Description;
use mesto_service::Caller;
use mesto_service::shared::Costs;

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

/// Tells a booking's holder, and staff, why it does not let them in.
pub(crate) fn obstacle(ctx: &PageContext, booking: &Booking) -> Html {
    let is_own = ctx.caller().is_some_and(|caller| caller.user == booking.user);
    let is_staff = ctx.caller().is_some_and(|caller| caller.manages(booking.space));
    let is_taken_back = ctx.caller().is_some_and(|caller| caller.is_taken_back);

    let text = match ctx.service().entry_obstacle(booking) {
        Some(Entry::Stranger) if is_own && is_taken_back => {
            html! { (ctx.locale.t("arrival-taken-back")) }
        }
        Some(Entry::Stranger) if is_own => html! { (ctx.locale.t("arrival-stranger")) },
        Some(Entry::Stranger) if is_staff => html! { (ctx.locale.t("arrival-stranger-why")) },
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

/// Whether a booking with these costs becomes a request, because the visitor is a stranger.
pub(crate) fn needs_admission(ctx: &PageContext, costs: &Costs) -> bool {
    let is_stranger = ctx.caller().is_some_and(|caller| !caller.is_admitted);
    is_stranger && (costs.exceed(None) || !costs.unpriced.is_empty())
}

/// For Home: what a stranger waits for, or how to get to one's own desk or office.
pub(crate) fn on_home(ctx: &PageContext, caller: &Caller) -> Html {
    let locale = &ctx.locale;
    let all = ctx.service().own_instructions(caller);
    html! {
        @if caller.is_taken_back {
            p.card #not-admitted { (locale.t("arrival-taken-back")) }
        } @else if !caller.is_admitted && !caller.must_verify {
            p.card #not-admitted { (locale.t("home-not-admitted")) }
        }
        @for (space, text) in &all {
            section.card.own-arrival {
                h2 { (locale.t("arrival")) @if all.len() > 1 { ": " (space.details.name) } }
                p.lines.user-text { (linked_text::show(text.as_str())) }
            }
        }
    }
}

/// For staff: such a booking still holds its place.
pub(crate) fn no_access_tag(ctx: &PageContext, booking: &Booking) -> Html {
    html! {
        @if let Some(entry) = ctx.service().entry_obstacle(booking) {
            @let id = if entry == Entry::Stranger { "people-not-admitted" } else { "arrival-no-access" };
            " " span.tag.waiting { (ctx.locale.t(id)) }
        }
    }
}
