//! The page on which staff agree an amount for any booking, or give it today's price.

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::Booking;
use mesto_booking::values::{BookingId, Change};
use mesto_service::use_cases::{Channel, DetailsEdit, Move};

use crate::PageResult;
use crate::admin::confirmation::{Confirmation, return_page};
use crate::admin::{context::StaffContext, undo};
use crate::bookings::sheet::agreed_amount::{self, AGREED_AMOUNT};
use crate::shared::{
    alert::alert, calls::with_retries, context::PageContext, form::Form, links, path::PathId,
};

/// The page's address. It leads `back` afterwards.
pub(super) fn path(booking: BookingId, back: &str) -> String {
    links::with_query(&format!("/admin/bookings/{booking}/amount"), [("back", back.to_owned())])
}

/// For staff: the link on a booking's page, unless it can have no amount.
pub(super) fn link(ctx: &PageContext, booking: &Booking) -> Html {
    let has_payer = !booking.is_anonymous() || booking.is_guest();
    let path = path(booking.id, &format!("/bookings/{}", booking.id));
    html! {
        @if has_payer && booking.cancelled_at.is_none() && agreed_amount::is_offered(ctx) {
            p { a href=(path) { (ctx.locale.t("agreed-amount-set")) "…" } }
        }
    }
}

pub(crate) async fn ask(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let back = links::parameter(&query.unwrap_or_default(), "back");
    form_page(&staff_ctx, id.parse()?, &back.unwrap_or_default(), None).await
}

async fn form_page(
    staff_ctx: &StaffContext,
    id: BookingId,
    back: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let title = ctx.locale.t("agreed-amount-set");
    let confirmation = Confirmation::read(staff_ctx, id, back, sent).await?;
    let shown = &confirmation.listed.shown;

    let value = match sent {
        Some((form, _)) => form.text(AGREED_AMOUNT),
        None => agreed_amount::value_of(ctx, &shown.details.booking),
    };
    let form = html! {
        (alert(ctx, confirmation.problem()))
        form.stack method="post" action={ "/admin/bookings/" (id) "/amount" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="back" value=(confirmation.back);
            (agreed_amount::field(ctx, value, "agreed-amount-hint", confirmation.problem()))
            button.main { (ctx.locale.t("save")) }
        }
    };
    Ok(confirmation.show(&title, None, &form))
}

pub(crate) async fn submit(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let booking = id.parse()?;
    let back = form.text("back");

    let changed = async {
        let agreed_amount = Change::to(agreed_amount::typed(ctx, &form)?);
        let wanted = Move { agreed_amount, ..Move::none(booking, None) };
        let edit = DetailsEdit::default();

        // Staff name the amount themselves, so no other is shown to them first.
        let service = ctx.service();
        with_retries(|| service.change_booking(caller, form.write(), Channel::Api, wanted, &edit))
            .await
    };

    match changed.await {
        Ok(changed) => {
            let flash = undo::message(&staff_ctx, "notice-amount-set", changed.value)?;
            Ok(flash.at(ctx, return_page(&back), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            form_page(&staff_ctx, booking, &back, Some((&form, &problem))).await
        }
    }
}
