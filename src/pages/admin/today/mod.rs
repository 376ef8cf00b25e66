//! Today, the front desk's live screen: who is late and who is due, the plan with names, the rooms
//! and the walk-in form.
//!
//! The page shows one hall and the start of each list, so that its size does not grow with the
//! space.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `live.js`.

mod lists;
mod plan;
mod rooms;
pub(super) mod visitors;
mod walk_in;

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::header,
    response::IntoResponse,
};
use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::spaces::{calendar::LocalDate, layout::Space};
use mesto_service::{
    Failure,
    accounts::directory::SuggestedPerson,
    bookings::{
        booking_list::ListedBooking,
        today::{Arrival, Today},
    },
    text::{PersonSearch, Search},
};
use serde_json::json;

pub(super) use self::{lists::Group, walk_in::seat_walk_in};
use super::{
    context::StaffContext,
    layout::{Section, page, sees_members, space_tabs},
    undo::{self, StaffAction},
};
use crate::{
    PageError, PageResult,
    bookings::sheet::guest_link,
    shared::{
        calls::{Read, read, with_retries},
        context::PageContext,
        date_bar, dates, empty,
        form::Form,
        ignored_parameters::IgnoredParams,
        layout::icon,
        links,
    },
    spaces::booking_id,
};

pub(super) const PATH: &str = "/admin/today";
/// The most members without a booking that a search shows.
const OTHERS_MAX: usize = 10;

#[derive(Debug, Clone, Default)]
struct Params {
    space: String,
    /// `None` is today, and stays so over midnight.
    date: Option<LocalDate>,
    q: String,
    hall: String,
    /// The list that is shown whole.
    list: String,
}

impl Params {
    fn parse(query: &str) -> Result<Self, Failure> {
        let value = |name| links::parameter(query, name).unwrap_or_default();
        if value("q").chars().count() > PersonSearch::MAX_CHARS {
            let why = format!("must be at most {} characters", PersonSearch::MAX_CHARS);
            return Err(Failure::field("/q", "too_long", why));
        }

        Ok(Self {
            space: value("space"),
            date: value("date").parse().ok(),
            q: value("q"),
            hall: value("hall"),
            list: value("list"),
        })
    }

    fn url(&self) -> String {
        let date = self.date.map(|date| date.to_string()).unwrap_or_default();
        let Self { space, q, hall, list, .. } = self.clone();
        links::with_given(
            PATH,
            [("space", space), ("date", date), ("q", q), ("hall", hall), ("list", list)],
        )
    }
}

/// A day in a space, as one search shows it.
struct TodayView<'a> {
    ctx: &'a PageContext,
    today: Today,
    params: Params,
    search: Search,
    /// The members whom the search finds, and who have no booking on that day.
    others: Vec<SuggestedPerson>,
}

async fn read_screen(
    staff_ctx: &StaffContext,
    mut params: Params,
) -> Result<Read<TodayView<'_>>, Failure> {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let service = ctx.service();

    let Read { indexed, stale } =
        read(|consistency| service.today(caller, consistency, &params.space, params.date)).await?;
    let today = indexed.value;
    params.space = today.space.details.slug.to_string();

    // Today's date stays out of the links, so that they still mean today after midnight.
    params.date = params.date.filter(|date| *date != today.today);

    let words = PersonSearch::new(&params.q);
    let mut others = Vec::new();
    if !words.is_empty() && sees_members(ctx) {
        others =
            read(|consistency| service.suggest_people(caller, consistency, &words, OTHERS_MAX))
                .await?
                .indexed
                .value;
        others.retain(|person| {
            today.bookings.iter().all(|listed| listed.shown.details.booking.occupant() != person.id)
        });
    }

    let value = TodayView { ctx, search: Search::new(&params.q), today, params, others };
    // The rows' forms lead back to this search, also when a script has asked for them.
    ctx.set_return_page(&value.params.url());
    let indexed = mesto_service::Indexed { value, index: indexed.index };
    Ok(Read { indexed, stale })
}

pub(super) async fn show(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    whole_page(&staff_ctx, Params::parse(&query.unwrap_or_default())?, None).await
}

/// The space in use that has this slug or id, or else the first.
pub(super) fn space_named<'a>(
    spaces: &'a [Space],
    name: &str,
    ignored: &mut IgnoredParams,
) -> Option<&'a Space> {
    let mut in_use = spaces.iter().filter(|space| !space.is_archived());
    let has_name =
        |space: &&Space| space.details.slug.as_str() == name || space.id.to_string() == name;
    ignored.known("space", name, in_use.clone().find(has_name)).or(in_use.next())
}

/// Renders the page. `sent` is a walk-in form that was refused.
async fn whole_page(
    staff_ctx: &StaffContext,
    mut params: Params,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let locale = &ctx.locale;

    let spaces = staff_ctx.spaces().await?;
    let mut ignored = IgnoredParams::default();
    let Some(space) = space_named(&spaces, &params.space, &mut ignored) else {
        let main = html! { h1 { (locale.t("admin-today")) } (empty::no_spaces(ctx)) };
        return Ok(page(ctx, Section::Today, locale.t("admin-today"), &main).show(ctx));
    };

    let slug = space.details.slug.as_str();
    params.space = slug.to_owned();
    let Read { indexed, stale } = read_screen(staff_ctx, params).await?;
    let screen = &indexed.value;
    let today = &indexed.value.today;

    let requests = super::meetings::requests::pending(ctx, &staff_ctx.staff).await?.len();
    let title = date_bar::near(ctx, today.date, today.today);
    let main = html! {
        div.find.today data-space=(slug) data-index=(indexed.index) data-path=(PATH) {
            div.page-head {
                h1 { (title) " " small { (space.details.name) ", " (locale.date(today.date)) } }
                (space_tabs(ctx, &spaces, space.id, |slug| {
                    links::with_query(PATH, [("space", slug.to_owned())])
                }))
                p.links {
                    @if requests > 0 {
                        a.tag.partly #today-requests href=(super::meetings::requests::PATH) {
                            (locale.t("requests")) ": " (requests)
                        }
                    }
                    a href=(screen.book_url(None)) { (locale.t("book-for")) }
                    (guest_link(ctx, space, None, None))
                    (crate::meetings::visitors::link(ctx, space))
                }
            }

            (ignored.show(locale))
            div.today-bar { (screen.search_form()) (screen.days()) (screen.date_form()) }
            @if today.halls.is_empty() {
                (empty::no_desks(ctx, slug))
            } @else if today.date == today.today {
                (walk_in::form(screen, sent))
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

/// The parts of the page that change, for its script.
pub(super) async fn live(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let Read { indexed, .. } =
        read_screen(&staff_ctx, Params::parse(&query.unwrap_or_default())?).await?;
    let body = json!({
        "index": indexed.index,
        "live": indexed.value.live().0,
        "places": walk_in::places(&indexed.value, &|_| String::new()).0,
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
    let id = booking_id(&id)?;
    let write = form.write();

    let arrived = with_retries(|| ctx.service().record_arrival(caller, &write, id))
        .await
        .map_err(|failure| PageError::of_form(failure, ctx, &form))?;
    Ok(undo::notice(&staff_ctx, StaffAction::CheckIn, arrived.value)?.back(ctx, PATH))
}

impl TodayView<'_> {
    fn arrival(&self, listed: &ListedBooking) -> Arrival {
        Arrival::of(&listed.shown.details.booking, self.today.now)
    }

    /// The address of this screen with some parameters changed.
    fn link(&self, change: impl FnOnce(&mut Params)) -> String {
        let mut params = self.params.clone();
        change(&mut params);
        params.url()
    }

    /// The address of the form that books for a member on this day.
    fn book_url(&self, user: Option<String>) -> String {
        let date = self.params.date.map(|date| date.to_string());
        let path = format!("/admin/spaces/{}/book", self.params.space);
        links::with_given(
            &path,
            [("user", user.unwrap_or_default()), ("date", date.unwrap_or_default())],
        )
    }

    fn search_form(&self) -> Markup {
        let locale = &self.ctx.locale;
        let params = &self.params;
        html! {
            form.filter.compact #today-search method="get" action=(PATH) role="search"
                aria-label=(locale.t("today-search"))
            {
                input type="hidden" name="space" value=(params.space);
                @if let Some(date) = params.date { input type="hidden" name="date" value=(date); }
                @if !params.hall.is_empty() { input type="hidden" name="hall" value=(params.hall); }
                @if !params.list.is_empty() { input type="hidden" name="list" value=(params.list); }
                label.field.search {
                    span.vh { (locale.t("today-search")) }
                    input type="search" name="q" value=(params.q)
                        placeholder=(locale.t("today-search")) maxlength=(PersonSearch::MAX_CHARS)
                        autocomplete="off";
                }
                button.show { (locale.t("show")) }
            }
        }
    }

    /// The links to the day before, today, tomorrow and the day after.
    fn days(&self) -> Markup {
        let ctx = self.ctx;
        let Today { date, today, .. } = &self.today;
        let on = |from: LocalDate, days| {
            self.link(|params| {
                params.date = dates::plus_days(from, days).filter(|day| day != today);
            })
        };

        html! {
            nav.tabs aria-label=(ctx.locale.t("date")) {
                a href=(on(*date, -1)) aria-label=(ctx.locale.t("day-before")) { (icon("left")) }
                @for (days, id) in [(0, "date-today"), (1, "date-tomorrow")] {
                    a href=(on(*today, days))
                        aria-current=[(dates::days_between(*today, *date) == Some(days))
                            .then_some("date")]
                    {
                        (ctx.locale.t(id))
                    }
                }
                a href=(on(*date, 1)) aria-label=(ctx.locale.t("day-after")) { (icon("right")) }
            }
        }
    }

    fn date_form(&self) -> Markup {
        let locale = &self.ctx.locale;
        html! {
            form.today-date method="get" action=(PATH) {
                input type="hidden" name="space" value=(self.params.space);
                input type="date" name="date" value=(self.today.date) aria-label=(locale.t("date"))
                    required;
                button.small { (locale.t("show")) }
            }
        }
    }

    /// The part of the page that its script replaces: the lists, the plan and the rooms.
    fn live(&self) -> Markup {
        html! {
            div.today-lists { (lists::show(self)) }
            div.today-places { (plan::show(self)) (rooms::show(self)) }
        }
    }
}
