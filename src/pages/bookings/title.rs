//! A booking's title and guest on the pages.

use maud::{Html, html};
use mesto_booking::query::BookingDetails;

use crate::shared::context::PageContext;

/// The guest's name, if the booking is for one; a word in its place once it is erased.
pub(crate) fn guest_name(ctx: &PageContext, details: &BookingDetails) -> Option<String> {
    if !details.booking.is_guest() {
        return None;
    }
    let name = details.guest.as_ref().map(|guest| guest.person.name.to_string());
    Some(name.unwrap_or_else(|| ctx.locale.t("guest-erased")))
}

/// The title and the guest, as rows of a description list.
pub(super) fn facts(ctx: &PageContext, details: &BookingDetails) -> Html {
    let locale = &ctx.locale;
    html! {
        @if let Some(title) = &details.title { dt { (locale.t("title")) } dd.user-text { (title) } }

        @if let Some(name) = guest_name(ctx, details) {
            dt { (locale.t("guest")) }
            dd.user-text {
                (name)
                @if let Some(guest) = &details.guest && let Some(email) = &guest.person.email {
                    br;
                    span.fine {
                        (email)
                        @if !guest.is_informed() { ". " (locale.t("guest-not-emailed")) }
                    }
                }
            }
        }
    }
}

/// The title and the guest, as lines of a list's item.
pub(crate) fn lines(ctx: &PageContext, details: &BookingDetails) -> Html {
    html! {
        @if let Some(title) = &details.title { p.user-text { (title) } }
        @if let Some(name) = guest_name(ctx, details) {
            p.user-text { span.tag { (ctx.locale.t("guest")) } " " (name) }
        }
    }
}
