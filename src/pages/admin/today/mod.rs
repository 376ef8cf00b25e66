//! Today, the front desk's live screen: who is expected and who has come, with a search and the floor plans.

mod plan;
mod walk_in;

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::header,
    response::IntoResponse,
};
use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::spaces::layout::Space;
use mesto_service::{
    Failure,
    bookings::{
        booking_list::Listed,
        today::{Attendance, Today},
    },
    text::Search,
};
use serde_json::json;

pub(super) use self::walk_in::seat_walk_in;
use super::{
    bookings::{occupant_name, who},
    cancel::{self, and_done, return_page},
    context::StaffContext,
    inputs::choice,
    layout::{Section, page, success_banner},
    write_and_redirect,
};
use crate::{
    PageResult,
    bookings::guests,
    shared::{
        calls::{Read, read},
        context::PageContext,
        form::Form,
        ignored_parameters::IgnoredParams,
        links,
    },
    spaces::booking_id,
};

const PATH: &str = "/admin/today";
/// The longest search, in characters: an address fits.
const SEARCH_CHARS_MAX: usize = 254;

/// The lists, in order, each with its id in the page and its message.
const LISTS: [(Attendance, &str); 5] = [
    (Attendance::Expected, "today-expected"),
    (Attendance::Arrived, "today-arrived"),
    (Attendance::Held, "today-held"),
    (Attendance::NoShow, "today-no-show"),
    (Attendance::Ended, "today-ended"),
];

/// Today in a space, as one search shows it.
struct Screen<'a> {
    ctx: &'a PageContext,
    today: &'a Today,
    typed: &'a str,
    search: Search,
}

pub(super) async fn show(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let query = query.unwrap_or_default();
    let space = links::parameter(&query, "space").unwrap_or_default();
    whole_page(&staff_ctx, &space, &query, None).await
}

/// The page of the space that is `wanted`, or of the first. `sent` is a walk-in who was refused.
async fn whole_page(
    staff_ctx: &StaffContext,
    wanted: &str,
    query: &str,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let (locale, mut spaces) = (&ctx.locale, staff_ctx.spaces().await?);
    spaces.retain(|space| !space.is_archived());
    let title = locale.t("admin-today");
    let is_it =
        |space: &&Space| space.details.slug.as_str() == wanted || space.id.to_string() == wanted;
    let mut ignored = IgnoredParams::default();
    let named = ignored.known("space", wanted, spaces.iter().find(is_it));
    let Some(space) = named.or(spaces.first()) else {
        let main = html! { h1 { (title) } (crate::shared::empty::no_spaces(ctx)) };
        return Ok(page(ctx, Section::Today, title, &main).show(ctx));
    };
    let slug = space.details.slug.as_str();
    let Read { indexed, stale } = read_today(staff_ctx, slug).await?;
    let typed = search_in(query)?;
    let screen = Screen::new(ctx, &indexed.value, &typed);
    let names = spaces
        .iter()
        .map(|it| (it.details.slug.to_string(), it.details.name.to_string()));
    let main = html! {
        (success_banner(ctx, Some(query)))
        div.find.today data-space=(slug) data-index=(indexed.index) data-path=(PATH) {
            div.page-head {
                h1 { (title) " " small { (space.details.name) ", " (locale.date(screen.today.date)) } }
                p.links {
                    a href={ "/admin/spaces/" (slug) "/book" } { (locale.t("book-for")) }
                    (guests::link(ctx, space, None, None))
                }
            }
            (ignored.show(locale))
            @if screen.today.halls.is_empty() { (crate::shared::empty::no_desks(ctx, slug)) } @else { (walk_in::form(&screen, sent)) }
            form.filter #today-search method="get" action=(PATH) role="search" {
                @if spaces.len() > 1 { (choice("space", &locale.t("space"), names, slug)) }
                @else { input type="hidden" name="space" value=(slug); }
                label.field.search { span { (locale.t("today-search")) } input type="search" name="q" value=(typed) maxlength=(SEARCH_CHARS_MAX) autocomplete="off"; }
                button { (locale.t("show")) }
            }
            div #today-live { (screen.live()) }
        }
    };
    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(ctx, Section::Today, title, &main)
        .scripts(&["today.js"])
        .at_index(indexed.index, stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

async fn read_today(staff_ctx: &StaffContext, space: &str) -> Result<Read<Today>, Failure> {
    let service = staff_ctx.ctx.service();
    read(|consistency| service.today(&staff_ctx.caller, consistency, space)).await
}

fn search_in(query: &str) -> Result<String, Failure> {
    let typed = links::parameter(query, "q").unwrap_or_default();
    if typed.chars().count() > SEARCH_CHARS_MAX {
        let why = format!("must be at most {SEARCH_CHARS_MAX} characters");
        return Err(Failure::field("/q", "too_long", why));
    }
    Ok(typed)
}

/// The parts of the page that change, for its script.
pub(super) async fn live(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let query = query.unwrap_or_default();
    let space = links::parameter(&query, "space").unwrap_or_default();
    let Read { indexed, .. } = read_today(&staff_ctx, &space).await?;
    let typed = search_in(&query)?;
    let screen = Screen::new(&staff_ctx.ctx, &indexed.value, &typed);
    screen.ctx.set_return_page(&screen.url());
    let body = json!({
        "index": indexed.index,
        "live": screen.live().0,
        "places": walk_in::places(&screen, &|_| String::new()).0,
    });
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response())
}

/// Checks a user in.
pub(super) async fn record_arrival(
    staff_ctx: StaffContext,
    Path(id): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let (id, keyed) = (booking_id(&id)?, form.write());
    let back = and_done(return_page(&form.text("back")), "arrived");
    let call = || ctx.service().record_arrival(caller, &keyed, id);
    write_and_redirect(ctx, &form, back, call).await
}

/// The page of a space, without a search.
fn url_of(space: &str) -> String {
    links::with_query(PATH, [("space", space.to_owned())])
}

impl<'a> Screen<'a> {
    fn new(ctx: &'a PageContext, today: &'a Today, typed: &'a str) -> Self {
        let search = Search::new(typed);
        Self {
            ctx,
            today,
            typed,
            search,
        }
    }

    fn url(&self) -> String {
        url_of(self.today.space.details.slug.as_str())
    }

    fn attendance(&self, listed: &Listed) -> Attendance {
        Attendance::of(&listed.shown.details.booking, self.today.now)
    }

    /// The counts, the lists and the plans.
    fn live(&self) -> Markup {
        let locale = &self.ctx.locale;
        let found = self
            .today
            .bookings
            .iter()
            .filter(|it| it.is_found_by(&self.search));
        let found: Vec<&Listed> = found.collect();
        let lists = LISTS.map(|(attendance, id)| {
            let own = found.iter().filter(|it| self.attendance(it) == attendance);
            (id, own.copied().collect::<Vec<_>>())
        });
        html! {
            dl.strip { @for (id, list) in &lists { div { dt { (locale.t(id)) } dd { (list.len()) } } } }
            @if !self.today.complete { p.alert { (locale.t("today-incomplete")) } }
            @if found.is_empty() { p.lead { (locale.t(if self.typed.is_empty() { "today-nobody" } else { "today-no-match" })) } }
            @for (id, list) in lists.iter().filter(|(_, list)| !list.is_empty()) {
                section id=(id) {
                    h2 { (locale.t(id)) }
                    div.scroll { table.list {
                        thead { tr { @for id in ["today-who", "desk", "when", "action"] { th scope="col" { (locale.t(id)) } } } }
                        tbody { @for listed in list { (self.row(listed)) } }
                    } }
                }
            }
            (plan::halls(self))
        }
    }

    fn row(&self, listed: &Listed) -> Markup {
        let (ctx, locale) = (self.ctx, &self.ctx.locale);
        let details = &listed.shown.details;
        let (booking, zone) = (&details.booking, &details.time_zone);
        let attendance = self.attendance(listed);
        let is_awaited = matches!(attendance, Attendance::Expected | Attendance::Held);
        let note = match (booking.checked_in_at, booking.hold, booking.check_in) {
            (Some(at), ..) => Some(("today-arrived-at", at)),
            (_, Some(hold), _) => Some(("today-held-until", hold.until)),
            (.., Some(window)) if is_awaited => Some(("today-check-in-by", window.ends())),
            _ => None,
        };
        let note =
            note.map(|(id, at)| locale.t_with(id, &[("time", locale.time(at, zone).into())]));
        html! {
            tr id=(booking.id) {
                th scope="row" { (who(ctx, listed)) }
                td { a href={ "/bookings/" (booking.id) } { (details.desk_label) } }
                td { (locale.span(booking.interval, zone)) @if let Some(note) = note { br; span.fine { (note) } } }
                td { div.row-do {
                    @if is_awaited {
                        form method="post" action={ "/admin/bookings/" (booking.id) "/arrival" } data-send {
                            (ctx.hidden_fields())
                            input type="hidden" name="back" value=(self.url());
                            button.small.main aria-label={ (locale.t("today-check-in")) ": " (occupant_name(ctx, listed)) } { (locale.t("today-check-in")) }
                        }
                    }
                    @if booking.interval.starts() > self.today.now { (cancel::link(ctx, listed, &self.url())) }
                } }
            }
        }
    }
}
