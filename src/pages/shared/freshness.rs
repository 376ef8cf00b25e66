//! Which pages `assets/fresh.js` may reload when time has made them untrue.

use axum::http::{HeaderMap, StatusCode};

use super::{
    context::PageContext,
    layout::{NavItem, Page},
};

/// The staff's pages that speak of today. Their others hold settings, and work that is not saved.
const STAFF_PATHS: [&str; 2] = ["/admin/today", "/admin/requests"];

/// Returns the node's time if the page speaks of today or now, and loading it again is harmless.
pub(super) fn rendered_at_ms(ctx: &PageContext, page: &Page) -> Option<u64> {
    if !ctx.is_read || page.once || page.status != StatusCode::OK {
        return None;
    }

    let here = ctx.locale.here.as_str();
    let path = here.split_once('?').map_or(here, |(path, _)| path);
    let speaks_of_now = match page.place {
        NavItem::Home | NavItem::Find | NavItem::Calendar | NavItem::Bookings => true,
        NavItem::Admin => STAFF_PATHS.contains(&path),
        // A visitor's request for a room.
        NavItem::Elsewhere => path.starts_with("/spaces/"),
        NavItem::Profile | NavItem::SignIn => false,
    };
    speaks_of_now.then(|| ctx.service().now_ms())
}

/// Whether an open page only checks that it is still true. That is nobody's visit or choice.
pub(crate) fn is_check(headers: &HeaderMap) -> bool {
    headers.contains_key("mesto-check")
}
