//! The bulk cancel form: cancels all bookings of a period, with a notice to their users.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::{bookings::wire::admin::BulkCancelRequest, problem::Problem, wire::show_instant};
use mesto_booking::Instant;
use mesto_booking::model::BookingStatus;
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::{DAY_MS, LocalDate, Slug, TimeZoneName, gate};
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::{BookingList, BulkCancelled, ListOrder, NewBulkCancel, Next};
use mesto_service::{Consistency, Failure};

use super::{
    affected,
    blocks::{moment, moment_of, period, period_of, place},
    context::StaffContext,
    layout::{Section, page},
    statements::waive,
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        dates,
        field::Field,
        form::Form,
        links,
    },
};

/// The address of the form for a closed day, which lists its bookings at once. It asks for no
/// block, since that would keep the day closed after its holiday is removed.
pub(super) fn closed_day_url(slug: &Slug, date: LocalDate, notice: String) -> String {
    let fields = [
        ("starts_at", date.to_string()),
        ("starts_time", "00:00".to_owned()),
        ("ends_at", date.to_string()),
        ("ends_time", "23:59".to_owned()),
        ("notice", notice),
    ];
    links::with_query(&format!("/admin/spaces/{slug}/clear"), fields)
}

/// The form for the period in the query, with its bookings. Otherwise the empty form, for tomorrow.
pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let asked = Form::of_query(&staff_ctx.ctx, &query.unwrap_or_default());
    if asked.has("starts_at") {
        return preview_page(&staff_ctx, &space, &asked).await;
    }

    bulk_cancel_page(&staff_ctx, &space, FormResult::None).await
}

/// The result of a form that was sent.
#[derive(Clone, Copy)]
enum FormResult<'a> {
    None,
    Refused(&'a Form, &'a Problem),
    /// The bookings that it would cancel.
    Preview(&'a Form, &'a [Html]),
    /// The cancelled bookings, and those that remain in the period.
    Cancelled(&'a Form, &'a BulkCancelled, &'a [Html]),
}

async fn bulk_cancel_page(
    staff_ctx: &StaffContext,
    space: &str,
    result: FormResult<'_>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let service = ctx.service();
    let read =
        read(|consistency| service.managed_space(&staff_ctx.staff, consistency, space)).await?;
    let whole = &read.indexed.value.sorted_by_name();

    let details = &whole.space.details;
    let locale = &ctx.locale;
    let title = locale.t("clear");
    let (sent, problem) = match result {
        FormResult::Refused(form, problem) => (Some(form), Some(problem)),
        FormResult::Preview(form, _) => (Some(form), None),
        FormResult::None | FormResult::Cancelled(..) => (None, None),
    };

    let now = Instant::from_ms(service.now_ms());
    let today = dates::local_date(now, &details.time_zone);
    let tomorrow = dates::plus_days(today, 1).unwrap_or(today);

    let path = format!("/admin/spaces/{}/clear", details.slug);
    let halls = whole.halls.iter().map(|(hall, _)| (hall.id.to_string(), hall.name.to_string()));
    let halls = std::iter::once((String::new(), locale.t("hall-any"))).chain(halls);
    let typed = |name| sent.map_or_default(|form| form.text(name));
    let hall = Field::select("hall", locale.t("clear-hall"), halls, &typed("hall"));
    let notice = Field::text("notice", locale.t("clear-notice"))
        .value(typed("notice"))
        .hint(locale.t("clear-notice-hint"));
    let blocks = sent.is_none_or(|form| form.optional("block").is_some());
    let sure = Field::checkbox("sure", locale.t("clear-sure"), false).required(true);

    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        @if let FormResult::Cancelled(form, cancelled, left) = result {
            (outcome(ctx, &path, form, cancelled))
            @if cancelled.resume_at.is_none() && !left.is_empty() {
                div.card { (affected::list(left)) }
            }
        }

        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            p { (locale.t("clear-why")) }
            (period(ctx, &tomorrow.to_string(), sent, problem))
            (hall.show(ctx, problem))
            (notice.show(ctx, problem))
            @if service.is_enabled(gate::HAS_BLOCK_NOTICES) {
                (Field::checkbox("block", locale.t("clear-block"), blocks).show(ctx, problem))
            }

            p {
                button.small name="preview" value="yes" formnovalidate {
                    (locale.t("clear-preview"))
                }
            }
            @if let FormResult::Preview(_, lines) = result {
                div #affected role="status" {
                    @if lines.is_empty() {
                        p { (locale.t("clear-nobody")) }
                    } @else {
                        (affected::list(lines))
                    }
                }
            }

            (sure.show(ctx, problem))
            button.danger { (locale.t("clear-do")) }
        }
    };

    Ok(page(ctx, Section::Bookings, title, &main)
        .at_index(read.indexed.index, read.stale)
        .status_of(problem)
        .show(ctx))
}

/// Renders the result of a bulk cancel. One log entry cancels a bounded number of bookings; if more
/// remain, a button continues from there.
fn outcome(ctx: &PageContext, path: &str, form: &Form, cancelled: &BulkCancelled) -> Html {
    let locale = &ctx.locale;
    html! {
        div.banner.done role="status" {
            strong { (locale.t_with("cleared", &[("count", cancelled.cancelled.into())])) }
            @if form.optional("block").is_some() {
                a href={ (path.trim_end_matches("clear")) "blocks" } { (locale.t("clear-blocked")) }
            }
            @if let Some(at) = cancelled.resume_at {
                form method="post" action=(path) data-send {
                    (ctx.hidden_fields())
                    @for name in ["ends_at", "ends_time", "hall", "notice"] {
                        input type="hidden" name=(name) value=(form.text(name));
                    }
                    input type="hidden" name="sure" value="yes";
                    input type="hidden" name="resume_at" value=(links::instant(at));
                    button.main {
                        (locale.t_with(
                            "clear-on",
                            &[("at", moment(ctx, at, &cancelled.time_zone).into())],
                        ))
                    }
                }
            }
        }
    }
}

/// Shows the preview, or cancels as many bookings as one log entry may.
pub(crate) async fn submit(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    if form.optional("preview").is_some() {
        return preview_page(&staff_ctx, &space, &form).await;
    }

    match cancel(&staff_ctx, &space, &form).await {
        Ok((cancelled, left)) => {
            let result = FormResult::Cancelled(&form, &cancelled, &left);
            bulk_cancel_page(&staff_ctx, &space, result).await
        }
        Err(failure) => refused_page(&staff_ctx, &space, &form, failure).await,
    }
}

async fn preview_page(staff_ctx: &StaffContext, space: &str, form: &Form) -> PageResult {
    let lines = match wanted_in(staff_ctx, space, form).await {
        Ok(wanted) => preview(staff_ctx, &wanted, false).await,
        Err(failure) => Err(failure),
    };

    match lines {
        Ok(lines) => bulk_cancel_page(staff_ctx, space, FormResult::Preview(form, &lines)).await,
        Err(failure) => refused_page(staff_ctx, space, form, failure).await,
    }
}

async fn refused_page(
    staff_ctx: &StaffContext,
    space: &str,
    form: &Form,
    failure: Failure,
) -> PageResult {
    let problem = form.problem(&staff_ctx.ctx, failure)?;
    bulk_cancel_page(staff_ctx, space, FormResult::Refused(form, &problem)).await
}

/// Returns the cancelled bookings, and a line for each that remains in the period.
async fn cancel(
    staff_ctx: &StaffContext,
    space: &str,
    form: &Form,
) -> Result<(BulkCancelled, Vec<Html>), Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let wanted = wanted_in(staff_ctx, space, form).await?;
    if form.optional("sure").is_none() {
        return Err(Failure::field("/sure", "missing_field", "it is needed"));
    }

    let call = || ctx.service().bulk_cancel(staff, form.write(), wanted.clone());
    let cancelled = with_retries(call).await?.value;
    let left = preview(staff_ctx, &wanted, true).await.unwrap_or_default();
    Ok((cancelled, left))
}

async fn wanted_in(
    staff_ctx: &StaffContext,
    space: &str,
    form: &Form,
) -> Result<NewBulkCancel, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let whole = ctx.service().managed_space(staff, Consistency::Linearizable, space).await?;
    request_of(form, space, &whole.value.space.details.time_zone)?.parse()
}

fn request_of(form: &Form, space: &str, zone: &TimeZoneName) -> Result<BulkCancelRequest, Failure> {
    let (starts_at, ends_at) = match form.optional("resume_at") {
        Some(resume_at) => {
            let ends =
                moment_of(form, "ends", zone).map_err(|error| Failure::Fields(vec![error]))?;
            (resume_at, show_instant(ends, zone))
        }
        None => period_of(form, zone)?,
    };

    Ok(BulkCancelRequest {
        space: space.to_owned(),
        starts_at,
        ends_at,
        hall: form.optional("hall"),
        zone: None,
        desks: Vec::new(),
        notice: form.optional("notice"),
        block: form.optional("block").is_some(),
    })
}

/// A line for each of the first bookings that would be cancelled, or stay because they have
/// started. Once it `is_done`, staff can waive the charge of those.
pub(super) async fn preview(
    staff_ctx: &StaffContext,
    wanted: &NewBulkCancel,
    is_done: bool,
) -> Result<Vec<Html>, Failure> {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let now = Instant::from_ms(ctx.service().now_ms());
    let list = BookingList {
        space: Some(wanted.space.clone()),
        hall: wanted.hall,
        desk: None,
        user: None,
        status: Some(BookingStatus::Active),
        approval: None,
        from: Some(wanted.interval.starts().max(now)),
        to: Some(wanted.interval.ends()),
        order: ListOrder::Start(None),
        limit: MAX_PAGE_ITEMS,
    };
    let (bookings, next) =
        read(|consistency| ctx.service().list_bookings(staff, consistency, &list))
            .await?
            .indexed
            .value;

    let tells = ctx.service().is_enabled(gate::CLOSING_REACHES_EVERYBODY);
    let started = ctx.locale.t(if tells && ctx.service().has_mail_server() {
        "clear-running"
    } else {
        "clear-started"
    });
    let back = links::with_query("/admin/today", [("space", wanted.space.clone())]);
    let line = |listed: &ListedBooking| {
        let details = &listed.shown.details;
        html! {
            (affected::line(ctx, listed))
            @if details.booking.interval.starts() <= now {
                " · " (started)
                @if is_done { " " (waive::link(ctx, details, &back)) }
            }
        }
    };
    let more = next.map(|_| html! { (ctx.locale.t("affected-more")) });

    let ended = if is_done { ended_but_charged(staff_ctx, &list).await? } else { Vec::new() };
    let ended = ended.iter().map(|listed| {
        html! {
            (affected::line(ctx, listed)) " · " (ctx.locale.t("clear-ended"))
            " " (waive::link(ctx, &listed.shown.details, &back))
        }
    });
    Ok(bookings.iter().map(line).chain(ended).chain(more).collect())
}

/// The bookings that were ended within a slot which reaches into the time of this list. Such a
/// booking pays for that slot, even if its member has booked the rest again.
async fn ended_but_charged(
    StaffContext { ctx, staff, .. }: &StaffContext,
    closed: &BookingList,
) -> Result<Vec<ListedBooking>, Failure> {
    let now = Instant::from_ms(ctx.service().now_ms());
    let mut list = BookingList {
        status: Some(BookingStatus::Past),
        from: Some(now.minus_ms(DAY_MS)),
        to: Some(now),
        ..closed.clone()
    };

    let mut ended = Vec::new();
    loop {
        let page = read(|consistency| ctx.service().list_bookings(staff, consistency, &list));
        let (bookings, next) = page.await?.indexed.value;
        ended.extend(bookings.into_iter().filter(|listed| {
            let booking = &listed.shown.details.booking;
            booking.is_active() && Some(booking.charged().ends()) > closed.from
        }));

        let Some(Next::Start(cursor)) = next else {
            return Ok(ended);
        };
        list.order = ListOrder::Start(Some(cursor));
    }
}
