//! The queue of bookings that await approval.

use std::collections::BTreeMap;

use maud::{Html, html};
use mesto_api::{bookings::wire::info::CancelRequest, problem::Problem};
use mesto_booking::model::{Approval, Decision, MAX_SERIES_BOOKINGS, Role, Series, Space};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_booking::values::{BookingId, gate};
use mesto_service::shared::{ListedBooking, ShownBooking};
use mesto_service::use_cases::{BookingList, ListOrder, Next};
use mesto_service::{Consistency, Failure, Indexed, Staff, Write};

use crate::admin::bookings::who;
use crate::admin::context::StaffContext;
use crate::admin::layout::{Section, page};
use crate::admin::undo;
use crate::bookings::series::describe_rule;
use crate::meetings::attendees;
use crate::shared::alert::alert;
use crate::shared::calls::{read, with_retries};
use crate::shared::context::PageContext;
use crate::shared::errors;
use crate::shared::field::Field;
use crate::shared::flash::Flash;
use crate::shared::form::Form;
use crate::shared::path::{PathId, parse_id};
use crate::{PageError, PageResult};

pub(in crate::admin) const PATH: &str = "/admin/requests";
/// How many requests are read, and how many of them, the soonest, are shown.
const MAX_READ: usize = 2_000;
const MAX_SHOWN: usize = 100;

/// The pending bookings of the spaces that the caller manages, soonest first.
pub(in crate::admin) async fn pending(
    ctx: &PageContext,
    staff: &Staff,
) -> Result<Vec<ListedBooking>, Failure> {
    let space = match staff.caller().map(|caller| caller.role) {
        Some(Role::FrontDesk(space)) => Some(space.to_string()),
        _ => None,
    };
    let mut wanted = BookingList {
        space,
        hall: None,
        desk: None,
        user: None,
        status: None,
        approval: Some(Approval::Pending),
        from: None,
        to: None,
        order: ListOrder::Newest(None),
        limit: MAX_PAGE_ITEMS,
    };

    let mut all = Vec::new();
    loop {
        let (items, next) =
            read(|consistency| ctx.service().list_bookings(staff, consistency, &wanted))
                .await?
                .indexed
                .value;
        all.extend(items);
        match next {
            Some(Next::Newest(last)) if all.len() < MAX_READ => {
                wanted.order = ListOrder::Newest(Some(last));
            }
            _ => break,
        }
    }

    all.sort_by_key(|listed| {
        (listed.shown.details.booking.interval, listed.shown.details.booking.id)
    });
    Ok(all)
}

/// A form whose reason for declining was refused, and why.
type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

pub(crate) async fn list(staff_ctx: StaffContext) -> PageResult {
    queue_page(&staff_ctx, None).await
}

async fn queue_page(staff_ctx: &StaffContext, sent: RefusedForm<'_>) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let locale = &staff_ctx.ctx.locale;
    let all = pending(ctx, &staff_ctx.staff).await?;
    let spaces = staff_ctx.spaces().await?;
    let public_links = public_request_links(ctx, &spaces).await;

    // A card names its space only if there are several.
    let space_of = |listed: &ListedBooking| {
        spaces
            .iter()
            .find(|space| spaces.len() > 1 && space.id == listed.shown.details.booking.space)
            .map(|space| space.details.name.as_str())
    };

    let requests = by_series(&all);
    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        h1 { (locale.t("requests")) }
        (alert(ctx, problem))
        p.lead { (locale.t(if all.is_empty() { "requests-none" } else { "requests-why" })) }
        @for dates in requests.iter().take(MAX_SHOWN) {
            (card(ctx, dates, space_of(dates[0]), sent))
        }
        @if requests.len() > MAX_SHOWN {
            p { (locale.t_with("requests-more", &[("count", (requests.len() - MAX_SHOWN).into())])) }
        }
        @for link in &public_links {
            p.hint { (locale.t("requests-public")) " " a href=(link) { (link) } }
        }
    };

    Ok(page(ctx, Section::Requests, locale.t("requests"), &main).status_of(problem).show(ctx))
}

/// The requests in order, each with all pending dates of its series.
fn by_series(all: &[ListedBooking]) -> Vec<Vec<&ListedBooking>> {
    let mut requests = Vec::<Vec<&ListedBooking>>::new();
    let mut positions = BTreeMap::new();
    for listed in all {
        let position = match listed.shown.details.booking.series {
            Some(series) => *positions.entry(series).or_insert(requests.len()),
            None => requests.len(),
        };
        match requests.get_mut(position) {
            Some(dates) => dates.push(listed),
            None => requests.push(vec![listed]),
        }
    }
    requests
}

/// Renders the reason for declining. The page has many such fields, so its form also sends `id`,
/// by which a refused reason returns to it.
fn reason_field(ctx: &PageContext, id: &str, sent: RefusedForm<'_>) -> Html {
    let sent = sent.filter(|(form, _)| form.text("reason_field") == id);
    let label = ctx.locale.t("decline-reason");
    let field = Field::text("reason", &label)
        .value(sent.map_or_default(|(form, _)| form.text("reason")))
        .attribute("id", id)
        .attribute("placeholder", label)
        .hide_label();

    html! {
        input type="hidden" name="reason_field" value=(id);
        (field.show(ctx, sent.map(|(_, problem)| problem)))
    }
}

/// The addresses of the public request forms, for the spaces in use that offer a room to the
/// public.
async fn public_request_links(ctx: &PageContext, spaces: &[Space]) -> Vec<String> {
    let mut links = Vec::new();
    for space in spaces.iter().filter(|space| !space.is_archived()) {
        let slug = space.details.slug.as_str();
        let has_rooms = ctx.service().public_rooms(Consistency::LOCAL, slug, None).await.is_ok();
        if has_rooms {
            links.push(format!("{}/spaces/{slug}/request", ctx.origin()));
        }
    }
    links
}

/// The forms that decide all pending bookings of a series at once. They send each booking with the
/// version that was shown, and for a rolling series the end that was shown.
fn series_forms(
    ctx: &PageContext,
    dates: &[&ListedBooking],
    rolling: Option<&Series>,
    sent: RefusedForm<'_>,
) -> Html {
    let locale = &ctx.locale;
    let bookings = dates.iter().map(|listed| &listed.shown.details.booking);
    let seen = Vec::from_iter(bookings.map(|date| format!("{}:{}", date.id, date.version)));
    let first = &dates[0].shown.details.booking;
    let series =
        if ctx.service().is_enabled(gate::HAS_SERIES_DETAILS) { first.series } else { None };

    let hidden = html! {
        (ctx.hidden_fields())
        input type="hidden" name="bookings" value=(seen.join(" "));
        @if let Some(series) = series { input type="hidden" name="series" value=(series); }
        @if let Some(rolling) = rolling {
            input type="hidden" name="later_until" value=(rolling.rule.until);
        }
    };
    let approve = if rolling.is_some() {
        locale.t("approve-rolling")
    } else {
        locale.t_with("approve-series", &[("count", dates.len().into())])
    };

    html! {
        form method="post" action=(PATH) data-send { (hidden) button.main.small { (approve) } }
        @if series.is_some() {
            form.decline method="post" action=(PATH) data-send {
                (hidden)
                input type="hidden" name="decline" value="yes";
                (reason_field(ctx, &format!("series-reason-{}", first.id), sent))
                button.danger.small { (locale.t("decline-all")) }
            }
        }
    }
}

/// Approves or declines the requests of a series. One that has changed since it was shown stays in
/// the queue.
pub(crate) async fn approve_several(staff_ctx: StaffContext, form: Form) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let write = Write::unkeyed(&ctx.context);

    let mut seen = Vec::new();
    for item in form.text("bookings").split(' ').take(MAX_SERIES_BOOKINGS) {
        let (id, version) = item.split_once(':').unwrap_or_default();
        seen.push((parse_id(id)?, version.parse().unwrap_or_default()));
    }

    let reason = match (CancelRequest { reason: form.optional("reason") }).parse() {
        Ok(reason) => reason,
        Err(failure) => return queue_page(&staff_ctx, Some((&form, &failure.into()))).await,
    };
    let is_decline = form.optional("decline").is_some();
    let decision = if is_decline { Decision::Decline(reason) } else { Decision::Approve };

    let mut results = Vec::new();
    if let Ok(series) = form.text("series").parse() {
        let later_until = form.text("later_until").parse().ok();
        let decide = || {
            ctx.service().decide_dates(
                staff,
                &write,
                series,
                seen.clone(),
                later_until,
                decision.clone(),
            )
        };
        results.push(with_retries(decide).await);
    } else if !is_decline {
        // The form names no series while the cluster lacks `HAS_SERIES_DETAILS`, so each booking
        // is approved by a write of its own.
        for (id, version) in seen {
            let approved =
                with_retries(|| ctx.service().approve(staff, &write, id, Some(version))).await;
            results.push(approved.map(|_| 1));
        }
    }

    // A refusal only lowers the count. Any other failure is an error.
    results.retain(|result| !matches!(result, Err(Failure::Refused(_))));
    let count = results
        .into_iter()
        .sum::<Result<usize, _>>()
        .map_err(|failure| PageError::of_form(failure, ctx, &form))?;

    let id = if is_decline { "notice-declined-several" } else { "notice-approved-several" };
    Ok(Flash::new(ctx.locale.t_with(id, &[("count", count.into())])).at(ctx, PATH, ""))
}

/// One request: a booking, or all pending dates of a series.
fn card(
    ctx: &PageContext,
    dates: &[&ListedBooking],
    space: Option<&str>,
    sent: RefusedForm<'_>,
) -> Html {
    let locale = &ctx.locale;
    let listed = dates[0];
    let details = &listed.shown.details;
    let booking = &details.booking;
    let series = ctx.caller().zip(booking.series);
    let series = series.and_then(|(caller, id)| ctx.service().local_series(caller, id));

    // A date that was moved singly is no request for the dates that come later.
    let is_usual = |series: &&Series| {
        let intent = series.intent.as_deref();
        dates.iter().map(|date| &date.shown.details.booking).any(|date| {
            intent
                .is_some_and(|intent| intent.last_part().template.describes(date.local.date, date))
        })
    };
    let rolling = series.as_ref().filter(|series| series.goes_on()).filter(is_usual);
    let is_several = dates.len() > 1 || rolling.is_some();

    html! {
        section.card.request id=(booking.id) {
            div {
                h2 {
                    a href={ "/bookings/" (booking.id) } { (place_and_time(ctx, listed)) }
                    @if let Some(space) = space { " " small { (space) } }
                }
                (who(ctx, listed))
                @if listed.user.as_ref().is_some_and(|user| !user.is_admitted()) {
                    p.fine { (locale.t("request-admits")) }
                }
                @if booking.approval.get() == Some(Approval::PendingAgain) {
                    span.tag { (locale.t("request-changed")) }
                }
                @if let Some(series) = &series {
                    p { a href={ "/series/" (series.id) } { (describe_rule(locale, &series.rule)) } }
                }
                dl.facts { (crate::meetings::details::approved(ctx, details)) }
                div.fine.user-text { (attendees::list(ctx, &details.attendees)) }
            }

            @if is_several {
                (series_forms(ctx, dates, rolling, sent))
                (single_dates(ctx, dates, sent))
            } @else {
                (booking_forms(ctx, listed, sent))
            }
        }
    }
}

fn place_and_time(ctx: &PageContext, listed: &ListedBooking) -> String {
    let details = &listed.shown.details;
    format!(
        "{}, {}",
        details.desk_label,
        ctx.interval(details.booking.interval, &details.time_zone)
    )
}

/// The dates of a series, each with its own forms. They are folded away unless one of those was
/// refused, or the dates differ in their room, time or answers.
fn single_dates(ctx: &PageContext, dates: &[&ListedBooking], sent: RefusedForm<'_>) -> Html {
    let first = &dates[0].shown.details;
    let is_open = dates.iter().any(|date| {
        let details = &date.shown.details;
        let own = &details.booking;
        sent.is_some_and(|(form, _)| form.text("reason_field") == format!("reason-{}", own.id))
            || (own.desk, own.local.minute, own.slots)
                != (first.booking.desk, first.booking.local.minute, first.booking.slots)
            || details.answers != first.answers
    });

    html! {
        details.request-dates open[is_open] {
            summary { (ctx.locale.t_with("request-single-dates", &[("count", dates.len().into())])) }
            @for listed in dates {
                div.request {
                    a href={ "/bookings/" (listed.shown.details.booking.id) } { (place_and_time(ctx, listed)) }
                    (booking_forms(ctx, listed, sent))
                }
            }
        }
    }
}

/// The forms that approve and decline one booking.
fn booking_forms(ctx: &PageContext, listed: &ListedBooking, sent: RefusedForm<'_>) -> Html {
    let locale = &ctx.locale;
    let booking = &listed.shown.details.booking;
    let what = place_and_time(ctx, listed);
    let hidden = || {
        html! {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(booking.version);
        }
    };

    html! {
        form method="post" action={ "/admin/bookings/" (booking.id) "/approve" } data-send {
            (hidden())
            button.main.small aria-label={ (locale.t("approve")) ": " (what) } {
                (locale.t("approve"))
            }
        }

        form.decline method="post" action={ "/admin/bookings/" (booking.id) "/decline" } data-send {
            (hidden())
            (reason_field(ctx, &format!("reason-{}", booking.id), sent))
            button.danger.small aria-label={ (locale.t("decline")) ": " (what) } {
                (locale.t("decline"))
            }
        }
    }
}

pub(crate) async fn approve(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    let version = form.text("version").parse().ok();
    let write = form.write();

    let approved =
        with_retries(|| staff_ctx.ctx.service().approve(&staff_ctx.staff, write, id, version))
            .await;
    back_to_queue(&staff_ctx, &form, "notice-approved", approved)
}

pub(crate) async fn decline(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let booking = id.parse()?;
    let version = form.text("version").parse().ok();
    let write = form.write();
    let reason = match (CancelRequest { reason: form.optional("reason") }).parse() {
        Ok(reason) => reason,
        Err(failure) => return queue_page(&staff_ctx, Some((&form, &failure.into()))).await,
    };

    let declined = with_retries(|| {
        staff_ctx.ctx.service().decline(&staff_ctx.staff, write, booking, version, reason.clone())
    })
    .await;

    // A booking whose change is declined stays, and the message names its place.
    let stays = declined.as_ref().is_ok_and(|shown| shown.value.details.booking.is_active());
    let message = if stays { "notice-change-declined" } else { "notice-declined" };
    back_to_queue(&staff_ctx, &form, message, declined)
}

/// Redirects to the queue with a message, even if the request was withdrawn, changed or decided
/// meanwhile.
fn back_to_queue(
    staff_ctx: &StaffContext,
    form: &Form,
    message_id: &str,
    result: Result<Indexed<ShownBooking>, Failure>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let flash = match result {
        Ok(decided) => undo::message(staff_ctx, message_id, decided.value)?,
        Err(failure @ Failure::Refused(_)) => {
            Flash::new(errors::title(&ctx.locale, &failure.into()))
        }
        Err(failure) => return Err(PageError::of_form(failure, ctx, form)),
    };
    Ok(flash.at(ctx, PATH, ""))
}
