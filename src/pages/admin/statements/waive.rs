//! The page on which staff waive a booking or a no-show, and the button that takes that back.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::{problem::Problem, statements::wire::statement::WaiveRequest};
use mesto_booking::model::Booking;
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{BookingId, gate};
use mesto_service::Failure;

use crate::{
    PageResult,
    admin::{
        confirmation::{Confirmation, return_page},
        context::StaffContext,
        undo,
    },
    shared::{
        alert::alert, calls::with_retries, context::PageContext, field::Field, form::Form, links,
        path::PathId,
    },
};

/// Whether the visitor may change what a booking costs.
fn is_offered(ctx: &PageContext, booking: &Booking) -> bool {
    ctx.caller().is_some_and(|caller| {
        caller.manages(booking.space) && ctx.service().offers_amounts_to(caller)
    })
}

/// For staff: the link to the page, which leads `back` afterwards. Empty for a booking that cannot
/// be waived.
pub(crate) fn link(ctx: &PageContext, details: &BookingDetails, back: &str) -> Html {
    let booking = &details.booking;
    let word = ctx.locale.t("waive");
    let has_payer = !booking.is_anonymous() || booking.is_guest();
    let may_waive = is_offered(ctx, booking) && ctx.service().is_enabled(gate::HAS_STATEMENTS);
    let href = links::with_query(
        &format!("/admin/bookings/{}/waive", booking.id),
        [("back", back.to_owned())],
    );

    html! {
        @if may_waive && has_payer && booking.cancelled_at.is_none() && !booking.is_pending() {
            @let when = ctx.interval(booking.interval, &details.time_zone);
            a href=(href) aria-label={ (word) ": " (details.desk_label) ", " (when) } {
                (word) "…"
            }
        }
    }
}

/// The part of a booking's page that says that it is waived, or offers that to staff, and
/// a correction.
pub(crate) fn on_booking_page(ctx: &PageContext, details: &BookingDetails) -> Html {
    let locale = &ctx.locale;
    let booking = &details.booking;
    let is_staff = ctx.caller().is_some_and(|caller| caller.manages(booking.space));

    html! {
        @if booking.is_waived() {
            p #waived {
                span.tag.free { (locale.t("waived")) }
                @if let Some(reason) = &details.waiver_reason { " " span.user-text { (reason) } }
            }
            @if is_offered(ctx, booking) && booking.cancelled_at.is_none() {
                form method="post" action={ "/admin/bookings/" (booking.id) "/waive/delete" }
                    data-send
                {
                    (ctx.hidden_fields())
                    button.small { (locale.t("waive-remove")) }
                }
            }
        } @else if is_staff {
            p { (link(ctx, details, &format!("/bookings/{}", booking.id))) }
        }
        @if is_staff { (super::set_amount::link(ctx, booking)) }
        @if let Some(correct) = super::correct::link(ctx, details) { p { (correct) } }
        @if is_staff && (booking.has_no_host() || !booking.is_anonymous()) {
            (super::extras::booking_link(ctx, booking.id))
        }
    }
}

pub(crate) async fn ask(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let back = links::parameter(&query.unwrap_or_default(), "back");
    confirmation_page(&staff_ctx, id.parse()?, &back.unwrap_or_default(), None).await
}

async fn confirmation_page(
    staff_ctx: &StaffContext,
    id: BookingId,
    back: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let locale = &ctx.locale;
    ctx.service().offers_amounts_to(&staff_ctx.caller).ok_or(Failure::Forbidden)?;
    let confirmation = Confirmation::read(staff_ctx, id, back, sent).await?;

    let reason = Field::text("reason", locale.t("reason")).hint(locale.t("waive-reason-hint"));
    let form = html! {
        (alert(ctx, confirmation.problem()))
        form.stack method="post" action={ "/admin/bookings/" (id) "/waive" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="back" value=(confirmation.back);
            (confirmation.reason(reason.required(true)))
            button.main { (locale.t("waive")) }
        }
    };
    Ok(confirmation.show(&locale.t("waive-question"), Some(&locale.t("waive-why")), &form))
}

pub(crate) async fn submit(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let booking = id.parse()?;
    let back = form.text("back");

    let waived = async {
        let reason = WaiveRequest { reason: form.text("reason") }.parse()?;
        with_retries(|| ctx.service().waive(staff, form.write(), booking, reason.clone())).await
    };

    match waived.await {
        Ok(waived) => {
            let flash = undo::message(&staff_ctx, "notice-waived", waived.value)?;
            let undo_path = format!("/admin/bookings/{booking}/waive/delete");
            Ok(flash.undo(undo_path, []).at(ctx, return_page(&back), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, super::at_field(failure))?;
            confirmation_page(&staff_ctx, booking, &back, Some((&form, &problem))).await
        }
    }
}

pub(crate) async fn remove(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let booking = id.parse()?;
    let call = || ctx.service().remove_waiver(staff, form.write(), booking);
    let removed = form.submit(ctx, call).await?;

    let flash = undo::message(&staff_ctx, "notice-waiver-removed", removed.value)?;
    Ok(flash.back(ctx, &format!("/bookings/{booking}")))
}
