//! The space that Desks and Calendar lead to.
//!
//! It is the one that was looked at last, or else the member's usual one.

use axum::{
    http::{HeaderMap, header},
    response::Response,
};
use mesto_booking::model::Space;
use mesto_service::Failure;

use crate::{
    home::habits,
    shared::{context::PageContext, freshness},
};

/// Holds the slug of the space that was looked at last.
const SPACE_COOKIE: &str = "mesto_space";

/// The likely one of these spaces. `None` if the visitor has to be asked.
pub(super) async fn likely<'a>(
    ctx: &PageContext,
    headers: &HeaderMap,
    spaces: &'a [Space],
) -> Result<Option<&'a Space>, Failure> {
    if let [only] = spaces {
        return Ok(Some(only));
    }

    let last = ctx.sent_cookie(headers, SPACE_COOKIE);
    match spaces.iter().find(|space| Some(space.details.slug.as_str()) == last) {
        Some(last) => Ok(Some(last)),
        None => habits::usual_space(ctx, spaces).await,
    }
}

/// Makes the browser remember the space that a response shows.
pub(crate) fn remember(
    ctx: &PageContext,
    headers: &HeaderMap,
    space: &Space,
    response: &mut Response,
) {
    // A tab in the background checks itself, and nobody looks at it.
    if !freshness::is_check(headers) {
        let cookie = ctx.remember(SPACE_COOKIE, space.details.slug.as_str());
        response.headers_mut().append(header::SET_COOKIE, cookie);
    }
}
