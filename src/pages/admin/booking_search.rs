//! Finding bookings by what staff type under "Who": a member, or somebody without an account.

use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_service::Failure;
use mesto_service::shared::{ListedBooking, Search};
use mesto_service::use_cases::{BookingList, Next};

use super::context::StaffContext;
use crate::shared::{
    calls::{Read, read},
    picker,
};

/// The most pages that one request searches. Its cursor then leads on.
const MAX_SEARCHED_PAGES: usize = 10;

/// Bookings, and the cursor of the next page.
type Found = Read<(Vec<ListedBooking>, Option<Next>)>;

/// A page of the wanted bookings, whose `user` is as it was typed.
///
/// # Errors
/// Fails with `NotFound("user")` for an address that neither an account nor a guest has.
pub(super) async fn find(staff_ctx: &StaffContext, wanted: &BookingList) -> Result<Found, Failure> {
    let Some(typed) = wanted.user.as_deref() else {
        return collect(staff_ctx, wanted.clone(), None).await;
    };

    let user = picker::resolve_filter(&staff_ctx.ctx, typed).await?;
    let is_address_or_id = user == typed;
    let of_member = list(staff_ctx, &BookingList { user: Some(user), ..wanted.clone() }).await;

    // A part of a member's name may be part of a customer's too, so only a whole one settles it.
    let is_settled = match &of_member {
        Ok(found) => {
            let member = found.indexed.value.0.first().and_then(|listed| listed.user.as_ref());
            member.is_some_and(|member| is_address_or_id || member.name() == typed)
        }
        Err(failure) => !matches!(failure, Failure::NotFound("user")),
    };
    if is_settled {
        return of_member;
    }

    // No index has the names of guests, so this goes through everybody's bookings.
    let all = BookingList { user: None, ..wanted.clone() };
    let found = collect(staff_ctx, all, Some(&Search::new(typed))).await?;
    let is_nothing = matches!(&found.indexed.value, (listed, None) if listed.is_empty());
    if is_nothing && typed.contains('@') { of_member } else { Ok(found) }
}

async fn list(staff_ctx: &StaffContext, wanted: &BookingList) -> Result<Found, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    read(|consistency| ctx.service().list_bookings(staff, consistency, wanted)).await
}

/// Reads on until a page is full. One read examines a bounded number of bookings, and may find none
/// although older ones match.
async fn collect(
    staff_ctx: &StaffContext,
    mut wanted: BookingList,
    words: Option<&Search>,
) -> Result<Found, Failure> {
    let page_size = wanted.limit;
    if words.is_some() {
        wanted.limit = MAX_PAGE_ITEMS;
    }
    let is_match = |listed: &ListedBooking| words.is_none_or(|words| listed.is_found_by(words));

    let mut found = list(staff_ctx, &wanted).await?;
    let (matches, next) = &mut found.indexed.value;
    matches.retain(is_match);

    for _ in 1..MAX_SEARCHED_PAGES {
        let Some(cursor) = *next else {
            break;
        };
        if matches.len() >= page_size {
            break;
        }
        wanted.order = wanted.order.continued(cursor);

        let (page, after) = list(staff_ctx, &wanted).await?.indexed.value;
        matches.extend(page.into_iter().filter(is_match));
        *next = after;
    }
    Ok(found)
}
