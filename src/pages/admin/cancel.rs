//! The confirmation page on which staff cancel another user's booking and give a reason.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::{bookings::wire::info::CancelRequest, problem::Problem};
use mesto_booking::model::BookingStatus;
use mesto_booking::values::BookingId;
use mesto_service::shared::ListedBooking;

use super::{
    bookings::occupant_name,
    confirmation::{Confirmation, return_page},
    context::StaffContext,
    statements::extras,
    undo::{self, StaffAction},
};
use crate::{
    PageResult,
    bookings::series,
    memberships::amounts,
    shared::{
        alert::alert, calls::with_retries, context::PageContext, field::Field, form::Form, links,
        path::PathId,
    },
};

/// The link to the page, which leads `back` afterwards.
pub(super) fn link(ctx: &PageContext, listed: &ListedBooking, back: &str) -> Html {
    let details = &listed.shown.details;
    let path = format!("/admin/bookings/{}/cancel", details.booking.id);
    let cancel = ctx.locale.t("cancel");
    html! {
        a.button.small.danger href=(links::with_query(&path, [("back", back.to_owned())]))
            aria-label={ (cancel) ": " (details.desk_label) ", " (occupant_name(ctx, listed)) } {
            (cancel)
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
    let StaffContext { ctx, staff, caller, .. } = staff_ctx;
    let locale = &ctx.locale;
    let confirmation = Confirmation::read(staff_ctx, id, back, sent).await?;
    let shown = &confirmation.listed.shown;
    let extras = extras::on_date_of(ctx, staff, id).await;
    let quote = ctx.service().quote_for_cancelling(caller, id);

    let reason =
        Field::text("reason", locale.t("cancel-reason")).hint(locale.t("cancel-reason-hint"));
    let form = html! {
        (extras)
        (amounts::after_cancelling(locale, quote.as_ref()))
        (alert(ctx, confirmation.problem()))
        @if shown.status == BookingStatus::Cancelled {
            p.lead { (locale.t("admin-done-cancelled")) }
        } @else {
            form.stack method="post" action={ "/admin/bookings/" (id) "/cancel" } data-send {
                (ctx.hidden_fields())
                input type="hidden" name="version" value=(shown.details.booking.version);
                input type="hidden" name="back" value=(confirmation.back);
                (confirmation.reason(reason))
                button.danger { (locale.t("cancel-confirm")) }
            }
            @if let Some(series) = shown.details.booking.series {
                @let from = Some(shown.details.booking.interval.starts());
                p.fine { (locale.t("cancel-one-of-series")) }
                (series::cancel_form(ctx, series, from, &locale.t("series-cancel-from")))
            }
        }
    };
    Ok(confirmation.show(&locale.t("cancel-question"), None, &form))
}

pub(crate) async fn submit(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let booking = id.parse()?;

    let cancelled = async {
        let reason = CancelRequest { reason: form.optional("reason") }.parse()?;
        let version = form.text("version").parse().ok();
        let call = || ctx.service().cancel(caller, form.write(), booking, version, reason.clone());
        with_retries(call).await
    };

    let back = form.text("back");
    match cancelled.await {
        Ok(cancelled) => {
            let flash = undo::flash(&staff_ctx, StaffAction::Cancel, cancelled.value)?;
            Ok(flash.at(ctx, return_page(&back), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            confirmation_page(&staff_ctx, booking, &back, Some((&form, &problem))).await
        }
    }
}
