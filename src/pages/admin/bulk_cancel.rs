//! The bulk cancel form: cancels all bookings of a period, with a notice to their users.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{bookings::wire::admin::BulkCancelRequest, problem::Problem};
use mesto_booking::{Instant, spaces::calendar::LocalDate};
use mesto_service::{Consistency, Failure, bookings::booking_list::BulkCancelled};

use super::{
    blocks::{moment, moment_of, period, place},
    context::StaffContext,
    form_problem,
    inputs::{FormField, choice, error_summary},
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        links,
    },
};

/// The form that cancels many.
pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let mut days = form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| name == "date");
    let day = days.next().and_then(|(_, day)| day.parse().ok());
    bulk_cancel_page(&staff_ctx, &space, day, None, None).await
}

async fn bulk_cancel_page(
    staff_ctx: &StaffContext,
    space: &str,
    day: Option<LocalDate>,
    sent: Option<(&Form, &Problem)>,
    cancelled: Option<(&Form, &BulkCancelled)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let service = ctx.service();
    let read =
        read(|consistency| service.managed_space(&staff_ctx.staff, consistency, space)).await?;
    let whole = &read.indexed.value.sorted_by_name();

    let details = &whole.space.details;
    let locale = &ctx.locale;
    let title = locale.t("clear");
    let problem = sent.map(|(_, problem)| problem);
    let now = Instant::from_ms(service.now_ms());
    let today = dates::local_date(now, &details.time_zone);
    let tomorrow = dates::plus_days(today, 1).unwrap_or(today);
    let path = format!("/admin/spaces/{}/clear", details.slug);
    let halls = whole
        .halls
        .iter()
        .map(|(hall, _)| (hall.id.to_string(), hall.name.to_string()));
    let halls = std::iter::once((String::new(), locale.t("hall-any"))).chain(halls);
    let hall = sent.map(|(form, _)| form.text("hall")).unwrap_or_default();
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        @if let Some((form, cancelled)) = cancelled { (outcome(ctx, &path, form, cancelled)) }
        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden_fields())
            (error_summary(ctx, problem))
            p { (locale.t("clear-why")) }
            (period(ctx, &day.unwrap_or(tomorrow).to_string(), sent))
            (choice("hall", &locale.t("clear-hall"), halls, &hall))
            (FormField { name: "notice", label: locale.t("clear-notice"), kind: "text", value: sent.map(|(form, _)| form.text("notice")).unwrap_or_default(), hint: Some(locale.t("clear-notice-hint")), required: false }.show(ctx, problem))
            label.check { input type="checkbox" name="sure" value="yes" required; span { (locale.t("clear-sure")) } }
            button.danger { (locale.t("clear-do")) }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders the result of a bulk cancel. One log entry cancels a bounded number of bookings; if more remain, a button continues
/// from there.
fn outcome(ctx: &PageContext, path: &str, form: &Form, cancelled: &BulkCancelled) -> Markup {
    let locale = &ctx.locale;
    html! {
        div.banner.done role="status" {
            strong { (locale.t_with("cleared", &[("count", cancelled.cancelled.into())])) }
            @if let Some(at) = cancelled.resume_at {
                form method="post" action=(path) data-send {
                    (ctx.hidden_fields())
                    @for name in ["ends_at", "ends_time", "hall", "notice"] { input type="hidden" name=(name) value=(form.text(name)); }
                    input type="hidden" name="sure" value="yes";
                    input type="hidden" name="resume_at" value=(links::instant(at));
                    button.main { (locale.t_with("clear-on", &[("at", moment(ctx, at, &cancelled.time_zone).into())])) }
                }
            }
        }
    }
}

/// Cancels bookings, as many as one entry of the log may.
pub(crate) async fn submit(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let cancelled = async {
        if form.optional("sure").is_none() {
            return Err(Failure::field("/sure", "missing_field", "it is needed"));
        }
        let service = ctx.service();
        let whole = service
            .managed_space(staff, Consistency::Linearizable, &space)
            .await?;
        let zone = &whole.value.space.details.time_zone;
        let request = BulkCancelRequest {
            space: space.clone(),
            starts_at: form
                .optional("resume_at")
                .unwrap_or_else(|| moment_of(&form, "starts", zone)),
            ends_at: moment_of(&form, "ends", zone),
            hall: form.optional("hall"),
            zone: None,
            desks: Vec::new(),
            notice: form.optional("notice"),
        };
        let wanted = request.parse()?;
        let keyed = form.write();
        let call = || service.bulk_cancel(staff, &keyed, wanted.clone());
        write(call).await.0
    };
    match cancelled.await {
        Ok(indexed) => {
            bulk_cancel_page(
                &staff_ctx,
                &space,
                None,
                None,
                Some((&form, &indexed.value)),
            )
            .await
        }
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            bulk_cancel_page(&staff_ctx, &space, None, Some((&form, &problem)), None).await
        }
    }
}
