//! The Undo of a booking that the visitor has just made.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `app.js` and `send.js`.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_booking::{Instant, Refusal, bookings::booking::Booking};

use crate::{
    PageError, PageResult,
    shared::{calls::with_retries, context::PageContext, form::Form, notice::Notice},
    spaces::booking_id,
};

fn path(booking: &Booking) -> String {
    format!("/bookings/{}/undo-new", booking.id)
}

fn deadline(ctx: &PageContext, booking: &Booking) -> Option<Instant> {
    ctx.service().undo_deadline(ctx.caller()?, booking)
}

/// The Undo button, or nothing if the visitor cannot undo the booking. A script removes the button
/// when its time is over.
pub(crate) fn button(ctx: &PageContext, booking: &Booking) -> Markup {
    html! {
        @if let Some(deadline) = deadline(ctx, booking) {
            form.undo method="post" action=(path(booking)) data-send
                data-expires-in-ms=(deadline.as_ms().saturating_sub(ctx.service().now_ms()))
            {
                (ctx.hidden_fields())
                button.small { (ctx.locale.t("notice-undo")) }
            }
        }
    }
}

/// Adds the button to a message.
pub(super) fn offer(ctx: &PageContext, notice: Notice, booking: &Booking) -> Notice {
    if deadline(ctx, booking).is_some() { notice.undo(path(booking), []) } else { notice }
}

pub(crate) async fn submit(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let write = form.write();

    let notice = match with_retries(|| ctx.service().undo_own_booking(&caller, &write, id)).await {
        Ok(_) => Notice::new(ctx.locale.t("undone")),
        Err(failure) if failure.refusal() == Some(&Refusal::Forbidden) => {
            Notice::refusal(ctx.locale.t("undo-too-late"))
        }
        Err(failure) => return Err(PageError::of_form(failure, &ctx, &form)),
    };
    Ok(notice.back(&ctx, "/"))
}
