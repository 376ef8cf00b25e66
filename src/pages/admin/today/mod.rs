//! Today, the front desk's live screen.
//!
//! It shows who is late and who is due, the plan with names, the rooms and the walk-in form.
//!
//! The page shows one hall and the start of each list of one tab, so that its size does not grow
//! with the space.

mod attention;
mod groups;
mod head;
mod lists;
mod plan;
mod rooms;
mod rows;
pub(super) mod visitors;
pub(super) mod waitlist;
mod walk_in;

use axum::{Json, extract::RawQuery, http::header, response::IntoResponse};
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::Space;
use mesto_booking::values::{BookingId, LocalDate};
use mesto_service::Failure;
use mesto_service::shared::{ListedBooking, PersonSearch, Search};
use mesto_service::use_cases::meetings::undelivered::Undelivered;
use mesto_service::use_cases::{Arrival, SuggestedPerson, Today};
use serde_json::json;

use self::groups::{Group, Tab};
pub(super) use self::walk_in::seat_walk_in;
use super::{
    context::StaffContext,
    layout::{Section, page, sees_members},
    undo::{self, StaffAction},
};
use crate::{
    PageError, PageResult,
    bookings::late_check_in,
    shared::{
        calls::{Read, read, with_retries},
        context::PageContext,
        date_bar, empty,
        form::Form,
        ignored_parameters::IgnoredParams,
        links,
        path::PathId,
    },
};

pub(super) const PATH: &str = "/admin/today";
/// The most members without a booking that a search shows.
const MAX_OTHERS: usize = 10;

#[derive(Debug, Clone, Default)]
struct Params {
    space: String,
    /// `None` is today, and stays so over midnight.
    date: Option<LocalDate>,
    q: String,
    hall: String,
    tab: Option<Tab>,
    /// The list that is shown whole.
    list: Option<Group>,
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
            tab: Tab::ALL.into_iter().find(|tab| tab.name() == value("tab")),
            list: Group::ALL.into_iter().find(|group| group.id() == value("list")),
        })
    }

    /// Every parameter, with an empty value if it is not set.
    fn pairs(&self) -> [(&'static str, String); 6] {
        [
            ("space", self.space.clone()),
            ("date", self.date.map_or_default(|date| date.to_string())),
            ("q", self.q.clone()),
            ("hall", self.hall.clone()),
            ("tab", self.tab.map_or("", Tab::name).to_owned()),
            ("list", self.list.map_or("", Group::id).to_owned()),
        ]
    }

    fn url(&self) -> String {
        links::with_given(PATH, self.pairs())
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
    /// The number of requests that await approval.
    requests: usize,
    undelivered: Undelivered,
}

async fn read_screen(
    staff_ctx: &StaffContext,
    mut params: Params,
) -> Result<Read<TodayView<'_>>, Failure> {
    let StaffContext { ctx, caller, staff } = staff_ctx;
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
            read(|consistency| service.suggest_people(caller, consistency, &words, MAX_OTHERS))
                .await?
                .indexed
                .value;
        others.retain(|person| {
            today.bookings.iter().all(|listed| listed.shown.details.booking.occupant() != person.id)
        });
    }

    let requests = super::meetings::requests::pending(ctx, staff).await?.len();

    let undelivered = service.undelivered_to_guests(caller)?;

    let search = Search::new(&params.q);
    let value = TodayView { ctx, today, params, search, others, requests, undelivered };
    // The rows' forms lead back to this tab and search, also when a script has asked for them.
    ctx.set_return_page(&value.params.url());
    let indexed = mesto_service::Indexed { value, index: indexed.index };
    Ok(Read { indexed, stale })
}

pub(super) async fn show(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    whole_page(&staff_ctx, Params::parse(&query.unwrap_or_default())?, None).await
}

/// The admin pages open with Today.
pub(super) async fn open(_: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let params = Params::parse(&query.unwrap_or_default())?;
    Err(PageError::Redirect(params.url()))
}

/// The space in use that has this slug or id, or else the first.
fn space_named<'a>(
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
        let attention = attention::show(staff_ctx, 0, &Undelivered::default()).await?;
        let main = html! { h1 { (locale.t("admin-today")) } (empty::no_spaces(ctx)) (attention) };
        return Ok(page(ctx, Section::Today, locale.t("admin-today"), &main).show(ctx));
    };

    let slug = space.details.slug.as_str();
    params.space = slug.to_owned();
    let Read { indexed, stale } = read_screen(staff_ctx, params).await?;
    let screen = &indexed.value;
    let today = &indexed.value.today;
    let newcomers = ctx.service().newcomers(&staff_ctx.staff).await?;
    let attention =
        attention::show(staff_ctx, newcomers.waiting.len(), &screen.undelivered).await?;
    let newcomers = super::people::admission::newcomers(staff_ctx, &newcomers).await?;

    let title = date_bar::near(ctx, today.date, today.today);
    let main = html! {
        div.find.today data-space=(slug) data-index=(indexed.index) data-path=(PATH) {
            div.today-top {
                div.today-head {
                    (head::day_and_space(screen, &title, &spaces))
                    (head::add(screen, sent))
                }
                (attention)
                (ignored.show(locale))
                @if today.halls.is_empty() { (empty::no_desks(ctx, slug)) }
            }
            (head::search(screen))
            div #today-live { (screen.live()) }
        }
        (newcomers)
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Today, title, &main)
        .scripts(&["today.js"])
        .at_index(indexed.index, stale)
        .status_of(problem)
        .show(ctx))
}

/// The parts of the page that change, for its script.
pub(super) async fn live(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let Read { indexed, .. } =
        read_screen(&staff_ctx, Params::parse(&query.unwrap_or_default())?).await?;
    let body = json!({
        "index": indexed.index,
        "live": indexed.value.live().into_string(),
        "places": walk_in::places(&indexed.value, None).into_string(),
    });
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response())
}

/// Checks a user in.
pub(super) async fn record_arrival(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id = id.parse()?;
    let write = form.write();

    let arrived = match with_retries(|| ctx.service().record_arrival(caller, write, id)).await {
        Ok(arrived) => arrived.value,
        Err(failure) => match late_check_in::after(ctx, caller, &form, id, failure).await? {
            Ok(arrived) => arrived,
            Err(flash) => return Ok(flash.back(ctx, PATH)),
        },
    };
    Ok(undo::flash(&staff_ctx, StaffAction::CheckIn, arrived)?.back(ctx, PATH))
}

impl TodayView<'_> {
    fn is_today(&self) -> bool {
        self.today.date == self.today.today
    }

    /// The tab that is shown. On a day that is over, nobody is expected any more.
    fn tab(&self) -> Tab {
        let usual = if self.today.date < self.today.today { Tab::Ended } else { Tab::Expected };
        self.params.tab.or(self.params.list.map(Group::tab)).unwrap_or(usual)
    }

    fn arrival(&self, listed: &ListedBooking) -> Arrival {
        Arrival::of(&listed.shown.details.booking, self.today.now)
    }

    /// The address of this screen with some parameters changed.
    fn link(&self, change: impl FnOnce(&mut Params)) -> String {
        let mut params = self.params.clone();
        change(&mut params);
        params.url()
    }

    /// The address of the staff's booking form for this day. `whom` is the field that says for whom.
    fn book_url(&self, whom: Option<(&'static str, String)>) -> String {
        let date = self.params.date.map(|date| ("date", date.to_string()));
        let path = format!("/admin/spaces/{}/book", self.params.space);
        links::with_given(&path, whom.into_iter().chain(date))
    }

    /// The part of the page that its script updates.
    fn live(&self) -> Html {
        html! {
            (head::waiting_requests(self))
            (lists::show(self))
            div #today-places { (plan::show(self)) (rooms::show(self)) }
        }
    }
}
