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
use mesto_booking::{
    Instant, Interval,
    accounts::account::Role,
    ids::BlockId,
    query::BlockCursor,
    spaces::{block::Block, layout::SpaceDetails},
    text::TimeZoneName,
};
use mesto_service::{
    Failure,
    spaces::{layout::WholeSpace, schedule::at_clock},
};
use serde_json::Value;

use super::{
    context::StaffContext,
    form_problem,
    inputs::{FormField, error_summary_with},
    layout::{Section, page, success_banner},
    write_and_redirect,
};
use crate::{
    PageResult,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        dates,
        form::Form,
        layout::redirect,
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
        (success_banner(ctx, Some(query)))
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
        Role::Admin => Section::Spaces,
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
const CHECKBOXES_MAX: usize = 500;

fn new_form(ctx: &PageContext, whole: &WholeSpace, sent: Option<(&Form, &Problem)>) -> Markup {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let details = &whole.space.details;
    let now = Instant::from_ms(ctx.service().now_ms());
    let today = dates::local_date(now, &details.time_zone).to_string();

    html! {
        form.card.stack method="post" action={ "/admin/spaces/" (details.slug) "/blocks" }
            data-send
        {
            (ctx.hidden_fields())
            h2 { (locale.t("block-new")) }
            (error_summary_with(ctx, problem, &conflicts(ctx, whole, problem)))

            (period(ctx, &today, sent.map(|(form, _)| form), problem))
            (desk_choice(ctx, whole, sent.map_or(&[][..], |(form, _)| form.all("desks"))))
            (FormField {
                name: "reason",
                label: locale.t("reason"),
                kind: "text",
                value: sent.map(|(form, _)| form.text("reason")).unwrap_or_default(),
                hint: Some(locale.t("block-reason-hint")),
                required: false,
            }
            .show(ctx, problem))

            label.check {
                input type="checkbox" name="cancel" value="yes"
                    checked[sent.is_some_and(|(form, _)| form.optional("cancel").is_some())];
                span { (locale.t("block-cancel")) }
            }
            button.main { (locale.t("block-make")) }
        }
    }
}

/// Renders the choice of desks, by hall. `chosen` holds the ids of those that are selected.
fn desk_choice(ctx: &PageContext, whole: &WholeSpace, chosen: &[String]) -> Markup {
    let locale = &ctx.locale;
    let desk_count: usize = whole.halls.iter().map(|(_, desks)| desks.len()).sum();

    html! {
        @if desk_count > CHECKBOXES_MAX {
            label.field {
                span { (locale.t("block-desks")) }
                select name="desks" multiple size="12" {
                    @for (hall, desks) in &whole.halls {
                        optgroup label=(hall.name) {
                            @for desk in desks {
                                option value=(desk.id)
                                    selected[chosen.contains(&desk.id.to_string())]
                                {
                                    (desk.label)
                                }
                            }
                        }
                    }
                }
            }
        } @else {
            @for (hall, desks) in &whole.halls {
                fieldset.chips {
                    legend { (hall.name) }
                    @for desk in desks {
                        label.chip {
                            input type="checkbox" name="desks" value=(desk.id)
                                checked[chosen.contains(&desk.id.to_string())];
                            span { (desk.label) }
                        }
                    }
                }
            }
        }
    }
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
    let field = |name, label: &str, kind, default: &str| FormField {
        name,
        label: locale.t(label),
        kind,
        value: sent.map_or_else(|| default.to_owned(), |form| form.text(name)),
        hint: None,
        required: true,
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

/// Converts a form's date and time to the API's format. Invalid input is passed through, so that
/// the error names its field. The last minute of a day means the end of that day.
pub(super) fn moment_of(form: &Form, name: &str, zone: &TimeZoneName) -> String {
    let date = form.text(&format!("{name}_at"));
    let minute = match parse_minute(&form.text(&format!("{name}_time"))) {
        Some(minute) if name == "ends" && minute == 24 * 60 - 1 => Some(24 * 60),
        minute => minute,
    };

    let at = date.parse().ok().zip(minute).and_then(|(date, minute)| at_clock(zone, date, minute));
    at.map_or(date, |at| show_instant(at, zone))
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

        let request = BlockRequest {
            desks: form.all("desks").to_vec(),
            starts_at: moment_of(&form, "starts", zone),
            ends_at: moment_of(&form, "ends", zone),
            reason: form.optional("reason"),
            cancel_bookings: form.optional("cancel").is_some(),
        };
        let wanted = request.parse()?;

        let write = form.write();
        let call = || service.create_block(staff, &write, &space, wanted.clone());
        with_retries(call).await
    };

    match made.await {
        Ok(_) => Ok(redirect(
            &format!("/admin/spaces/{}/blocks?done=blocked", encoded(&space)),
            Vec::new(),
        )),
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
    let to = format!("/admin/spaces/{}/blocks?done=removed", encoded(&space));
    let service = ctx.service();
    let call = || service.delete_block(staff, &write, &space, block);
    write_and_redirect(ctx, &form, to, call).await
}
