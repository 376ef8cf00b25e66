//! The page of a space's desk blocks. It lists those that have not ended; the API lists the others
//! too.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    problem::Problem,
    spaces::wire::{block::BlockRequest, parse_minute},
    wire::{Cursor, parse_instant, show_instant},
};
use mesto_booking::model::accounts::account::Role;
use mesto_booking::model::spaces::block::Block;
use mesto_booking::model::spaces::layout::{Desk, SpaceDetails};
use mesto_booking::query::BlockCursor;
use mesto_booking::values::calendar::DAY_MINUTES;
use mesto_booking::values::ids::BlockId;
use mesto_booking::values::text::TimeZoneName;
use mesto_booking::{Instant, Interval};
use mesto_service::shared::schedule::at_clock;
use mesto_service::use_cases::spaces::layout::WholeSpace;
use mesto_service::{Failure, FieldError};
use serde_json::Value;

use super::{
    context::StaffContext,
    done, form_problem,
    layout::{Section, page},
    write_and_notify,
};
use crate::{
    PageResult,
    shared::{
        alert::alert_with,
        calls::{read, with_retries},
        context::PageContext,
        dates,
        field::Field,
        form::Form,
        links::{encoded, parameter, with_query},
    },
};

const PAGE: usize = 100;

/// The blocks, and the form of a new one.
pub(crate) async fn list(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    list_page(&staff_ctx, &space, query.as_deref().unwrap_or(""), None).await
}

/// Renders the page. `sent` is a refused form and its problem.
async fn list_page(
    staff_ctx: &StaffContext,
    space: &str,
    query: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let service = ctx.service();
    let whole = read(|consistency| service.managed_space(staff, consistency, space)).await?;
    let after = parameter(query, "after")
        .and_then(|text| text.parse::<Cursor<BlockCursor>>().ok())
        .map(|Cursor(position)| position);
    let blocks =
        read(|consistency| service.blocks_to_end(staff, consistency, space, after, PAGE)).await?;

    let locale = &ctx.locale;
    let whole = &whole.indexed.value.sorted_by_name();
    let shown = &blocks.indexed.value.items;
    let details = &whole.space.details;
    let title = locale.t("blocks");
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }

        @if shown.is_empty() {
            p.lead { (locale.t("blocks-none")) " " (locale.t("empty-blocks")) }
        }
        @else {
            div.scroll {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("desk")) }
                            th scope="col" { (locale.t("when")) }
                            th scope="col" { (locale.t("reason")) }
                            th scope="col" { (locale.t("action")) }
                        }
                    }
                    tbody { @for block in shown { (row(ctx, whole, block)) } }
                }
            }
        }

        @if let Some(next) = blocks.indexed.value.next {
            p.actions {
                a.button
                    href=(with_query(
                        &format!("/admin/spaces/{}/blocks", details.slug),
                        [("after", Cursor(next).to_string())],
                    ))
                {
                    (locale.t("more"))
                }
            }
        }

        (new_form(ctx, whole, sent))
    };

    let status = sent.map(|(_, problem)| problem.code().status());
    let section = match staff_ctx.caller.role {
        Role::Admin => Section::Blocks,
        _ => Section::Bookings,
    };
    Ok(page(ctx, section, title, &main)
        .at_index(blocks.indexed.index, blocks.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders a space's name, which for administrators is a link to the space's page.
pub(super) fn place(staff_ctx: &StaffContext, details: &SpaceDetails) -> Markup {
    html! {
        @if staff_ctx.caller.role == Role::Admin {
            a href={ "/admin/spaces/" (details.slug) } { (details.name) }
        }
        @else {
            (details.name)
        }
    }
}

fn row(ctx: &PageContext, whole: &WholeSpace, block: &Block) -> Markup {
    let locale = &ctx.locale;
    let zone = &whole.space.details.time_zone;
    let desks = whole.halls.iter().flat_map(|(_, desks)| desks);
    let labels: Vec<String> = desks
        .filter(|desk| block.desks.contains(&desk.id))
        .map(|desk| desk.label.to_string())
        .collect();
    let labels = labels.join(", ");
    let slug = &whole.space.details.slug;

    html! {
        tr {
            th scope="row" { (labels) }
            td { (locale.short_interval(block.interval, zone)) }
            td { (block.reason.as_ref().map(ToString::to_string).unwrap_or_default()) }
            td {
                form method="post"
                    action={ "/admin/spaces/" (slug) "/blocks/" (block.id) "/remove" } data-send
                {
                    (ctx.hidden_fields())
                    button.small aria-label={ (locale.t("block-remove")) ": " (labels) } {
                        (locale.t("block-remove"))
                    }
                }
            }
        }
    }
}

/// Formats an instant as a local date and time of day.
pub(super) fn moment(ctx: &PageContext, at: Instant, zone: &TimeZoneName) -> String {
    let locale = &ctx.locale;
    let date = locale.short_date(dates::local_date(at, zone));
    format!("{date}, {}", locale.time(at, zone))
}

/// A space with more desks gets a list to choose from, which is shorter and selects ranges.
const MAX_CHECKBOXES: usize = 500;

fn new_form(ctx: &PageContext, whole: &WholeSpace, sent: Option<(&Form, &Problem)>) -> Markup {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let details = &whole.space.details;
    let now = Instant::from_ms(ctx.service().now_ms());
    let today = dates::local_date(now, &details.time_zone).to_string();
    let reason = Field::text("reason", locale.t("reason"))
        .value(sent.map(|(form, _)| form.text("reason")).unwrap_or_default())
        .hint(locale.t("block-reason-hint"));
    let cancels = sent.is_some_and(|(form, _)| form.optional("cancel").is_some());

    html! {
        form.card.stack method="post" action={ "/admin/spaces/" (details.slug) "/blocks" }
            data-send
        {
            (ctx.hidden_fields())
            h2 { (locale.t("block-new")) }
            (alert_with(ctx, problem, &conflicts(ctx, whole, problem)))

            (period(ctx, &today, sent.map(|(form, _)| form), problem))
            (desk_choice(ctx, whole, sent).show(ctx, problem))
            (reason.show(ctx, problem))
            (Field::checkbox("cancel", locale.t("block-cancel"), cancels).show(ctx, problem))
            button.main { (locale.t("block-make")) }
        }
    }
}

/// The choice of desks, by hall.
fn desk_choice(ctx: &PageContext, whole: &WholeSpace, sent: Option<(&Form, &Problem)>) -> Field {
    let chosen = sent.map_or(&[][..], |(form, _)| form.all("desks"));
    let is_chosen = |desk: &Desk| chosen.contains(&desk.id.to_string());

    let desk_count: usize = whole.halls.iter().map(|(_, desks)| desks.len()).sum();
    if desk_count > MAX_CHECKBOXES {
        let options = html! {
            @for (hall, desks) in &whole.halls {
                optgroup label=(hall.name) {
                    @for desk in desks {
                        option value=(desk.id) selected[is_chosen(desk)] { (desk.label) }
                    }
                }
            }
        };
        return Field::select_of("desks", ctx.locale.t("block-desks"), options)
            .flag("multiple", true)
            .attribute("size", 12);
    }

    let halls = html! {
        @for (hall, desks) in &whole.halls {
            fieldset.chips {
                legend { (hall.name) }
                @for desk in desks {
                    label.chip {
                        input type="checkbox" name="desks" value=(desk.id) checked[is_chosen(desk)];
                        span { (desk.label) }
                    }
                }
            }
        }
    };
    Field::group("desks", ctx.locale.t("desk"), halls).attribute("class", "stack").hide_label()
}

/// Renders the bookings that conflict with a block. A running booking is never cancelled, so the
/// block must begin later.
fn conflicts(ctx: &PageContext, whole: &WholeSpace, problem: Option<&Problem>) -> Markup {
    let now = Instant::from_ms(ctx.service().now_ms());
    let bookings = problem.and_then(|problem| problem.member("bookings")?.as_array());
    let has_more = problem.and_then(|problem| problem.member("more")) == Some(&Value::Bool(true));

    html! {
        @if let Some(bookings) = bookings {
            ul {
                @for booking in bookings {
                    @if let Some(item) = conflict(ctx, whole, booking, now) { (item) }
                }
                @if has_more { li { "…" } }
            }
        }
    }
}

/// Renders one of a problem's `bookings` as a list item, or nothing if its times cannot be read.
fn conflict(
    ctx: &PageContext,
    whole: &WholeSpace,
    booking: &Value,
    now: Instant,
) -> Option<Markup> {
    let locale = &ctx.locale;
    let zone = &whole.space.details.time_zone;
    let text = |name: &str| booking[name].as_str().unwrap_or_default().to_owned();
    let at = |name| parse_instant(&text(name)).ok();
    let interval = Interval::new(at("starts_at")?, at("ends_at")?).ok()?;

    let ends = interval.ends();
    let free_from = (interval.starts() <= now).then(|| {
        if dates::local_date(ends, zone) == dates::local_date(now, zone) {
            locale.time(ends, zone)
        } else {
            moment(ctx, ends, zone)
        }
    });

    let label = |id: &str| {
        let mut desks = whole.halls.iter().flat_map(|(_, desks)| desks);
        let desk = desks.find(|desk| desk.id.to_string() == id);
        desk.map_or_else(|| id.to_owned(), |desk| desk.label.to_string())
    };
    Some(html! {
        li {
            a href={ "/bookings/" (text("booking")) } {
                (label(&text("desk"))) ", " (locale.short_interval(interval, zone))
            }
            @if let Some(free_from) = free_from {
                ". " (locale.t_with("block-from", &[("at", free_from.into())]))
            }
        }
    })
}

/// Renders the fields of a period's start and end, in the space's local time.
pub(super) fn period(
    ctx: &PageContext,
    today: &str,
    sent: Option<&Form>,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let field = |name, label: &str, kind, default: &str| {
        let value = sent.map_or_else(|| default.to_owned(), |form| form.text(name));
        Field::input(kind, name, locale.t(label)).value(value).required(true)
    };

    html! {
        div.columns {
            (field("starts_at", "from-day", "date", today).show(ctx, problem))
            (field("starts_time", "from-time", "time", "00:00").show(ctx, problem))
            (field("ends_at", "to-day", "date", today).show(ctx, problem))
            (field("ends_time", "to-time", "time", "23:59").show(ctx, problem))
        }
    }
}

/// Reads the start and the end of a period, in the API's format.
pub(super) fn period_of(form: &Form, zone: &TimeZoneName) -> Result<(String, String), Failure> {
    match (moment_of(form, "starts", zone), moment_of(form, "ends", zone)) {
        (Ok(starts), Ok(ends)) if starts < ends => {
            Ok((show_instant(starts, zone), show_instant(ends, zone)))
        }
        (Ok(_), Ok(_)) => Err(Failure::field("/ends_at", "not_after_start", "it must be later")),
        (starts, ends) => {
            Err(Failure::Fields(starts.err().into_iter().chain(ends.err()).collect()))
        }
    }
}

/// Reads the date and time of one end of a period. The last minute of a day means the end of that
/// day.
pub(super) fn moment_of(
    form: &Form,
    name: &str,
    zone: &TimeZoneName,
) -> Result<Instant, FieldError> {
    let minute = match parse_minute(&form.text(&format!("{name}_time"))) {
        Some(minute) if name == "ends" && minute == DAY_MINUTES - 1 => DAY_MINUTES,
        Some(minute) => minute,
        None => return Err(FieldError::new(&format!("/{name}_time"), "not_a_time", "it is HH:MM")),
    };

    let date = form.text(&format!("{name}_at")).parse().ok();
    let at = date.and_then(|date| at_clock(zone, date, minute));
    at.ok_or_else(|| FieldError::new(&format!("/{name}_at"), "not_a_date", "it is YYYY-MM-DD"))
}

/// Blocks desks.
pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let made = async {
        let service = ctx.service();
        // This read must not fall back to stale state: the time zone decides the block's instants.
        let consistency = mesto_service::Consistency::Linearizable;
        let whole = service.managed_space(staff, consistency, &space).await?;
        let zone = &whole.value.space.details.time_zone;

        let (starts_at, ends_at) = period_of(&form, zone)?;
        let request = BlockRequest {
            desks: form.all("desks").to_vec(),
            starts_at,
            ends_at,
            reason: form.optional("reason"),
            cancel_bookings: form.optional("cancel").is_some(),
        };
        let wanted = request.parse()?;

        let write = form.write();
        let call = || service.create_block(staff, &write, &space, wanted.clone());
        with_retries(call).await
    };

    match made.await {
        Ok(_) => Ok(done(ctx, "blocked").at(ctx, &list_path(&space), "")),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            list_page(&staff_ctx, &space, "", Some((&form, &problem))).await
        }
    }
}

/// Removes a block.
pub(crate) async fn remove(
    staff_ctx: StaffContext,
    Path((space, block)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let block: BlockId = block.parse().map_err(|_| Failure::NotFound("block"))?;

    let write = form.write();
    let service = ctx.service();
    let call = || service.delete_block(staff, &write, &space, block);
    write_and_notify(ctx, &form, "removed", &list_path(&space), call).await
}

fn list_path(space: &str) -> String {
    format!("/admin/spaces/{}/blocks", encoded(space))
}
