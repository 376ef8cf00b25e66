//! The confirmation page on which staff cancel another user's booking and give a reason.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_api::{bookings::wire::info::CancelRequest, problem::Problem};
use mesto_booking::model::bookings::booking::BookingStatus;
use mesto_booking::values::ids::BookingId;
use mesto_service::shared::shown_booking::ListedBooking;

use super::{
    bookings::{occupant_name, who},
    context::StaffContext,
    layout::{Section, page},
    statements::extras,
    undo::{self, StaffAction},
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        links,
        path::PathId,
    },
};

/// The link to the page, which leads `back` afterwards.
pub(super) fn link(ctx: &PageContext, listed: &ListedBooking, back: &str) -> Markup {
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
    let StaffContext { ctx, caller, staff, .. } = staff_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.booking(caller, consistency, id)).await?;
    let shown = read.indexed.value;
    let user = service.whose(caller, &shown.details.booking)?;
    let listed = ListedBooking { shown, user };

    let extras = extras::on_date_of(ctx, staff, id).await;

    let details = &listed.shown.details;
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let reason = Field::text("reason", locale.t("cancel-reason"))
        .value(sent.map(|(form, _)| form.text("reason")).unwrap_or_default())
        .hint(locale.t("cancel-reason-hint"));

    let main = html! {
        section.narrow {
            h1 { (locale.t("cancel-question")) }
            dl.facts {
                dt { (locale.t("today-who")) }
                dd { (who(ctx, &listed)) }
                dt { (locale.t("desk")) }
                dd { (details.desk_label) }
                dt { (locale.t("when")) }
                dd { (ctx.interval(details.booking.interval, &details.time_zone)) }
            }

            (extras)
            (alert(ctx, problem))
            @if listed.shown.status == BookingStatus::Cancelled {
                p.lead { (locale.t("admin-done-cancelled")) }
            } @else {
                form.stack method="post" action={ "/admin/bookings/" (id) "/cancel" } data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="version" value=(details.booking.version);
                    input type="hidden" name="back" value=(return_page(back));
                    (reason.show(ctx, problem))
                    button.danger { (locale.t("cancel-confirm")) }
                }
            }
            p { a href=(return_page(back)) { (locale.t("back")) } }
        }
    };

    Ok(page(ctx, Section::Bookings, locale.t("cancel-question"), &main)
        .at_index(read.indexed.index, read.stale)
        .status_of(problem)
        .show(ctx))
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
            let notice = undo::notice(&staff_ctx, StaffAction::Cancel, cancelled.value)?;
            Ok(notice.at(ctx, return_page(&back), ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            confirmation_page(&staff_ctx, booking, &back, Some((&form, &problem))).await
        }
    }
}

/// Returns `back` if it is a page that shows bookings, and otherwise the booking list.
pub(super) fn return_page(back: &str) -> &str {
    let shows_bookings = |path: &&str| {
        ["/admin/bookings", "/admin/today", "/admin/users/", "/admin/statement", "/bookings/"]
            .iter()
            .any(|prefix| path.starts_with(prefix))
    };
    links::own(back).filter(shows_bookings).unwrap_or("/admin/bookings")
}
