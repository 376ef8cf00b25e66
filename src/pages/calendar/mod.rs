//! The calendar: a day, a week or a month of a space's rooms or desks, and the visitor's own week.
//!
//! The node writes every view as a table, which is all that a browser without scripts needs. With
//! scripts, a library draws the day and the week as a grid to drag on, from the data of `grid.rs`.
//! All times are the space's, as text, so the browser's time zone plays no part.

mod agenda;
mod days;
mod grid;
mod head;

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::{HeaderMap, header},
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_booking::model::{DeskKind, Space};
use mesto_booking::values::{DeskId, LocalDate};
use mesto_service::use_cases::{Calendar, CalendarFilter, CalendarPeriod, CalendarSubject};

use self::days::{Days, Unbookable};
use crate::{
    PageError, PageResult,
    bookings::Status,
    bookings::sheet::BACK,
    shared::{
        calls::{Read, all_spaces, read},
        context::PageContext,
        layout::{NavItem, Page},
        links,
    },
    spaces::DayParams,
};

pub(crate) const SCRIPTS: &[&str] = &["calendar.js"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum CalendarMode {
    Day,
    Week,
    Month,
    Mine,
}

impl CalendarMode {
    const ALL: [Self; 4] = [Self::Day, Self::Week, Self::Month, Self::Mine];

    const fn message(self) -> &'static str {
        match self {
            Self::Day => "calendar-day",
            Self::Week => "calendar-week",
            Self::Month => "calendar-month",
            Self::Mine => "calendar-mine",
        }
    }

    /// The name in URLs.
    const fn name(self) -> &'static str {
        match self {
            Self::Day => "day",
            Self::Week => "week",
            Self::Month => "month",
            Self::Mine => "mine",
        }
    }
}

/// A calendar as one request asks for it.
pub(crate) struct RequestedCalendar<'a> {
    ctx: &'a PageContext,
    pub(crate) read: Read<Calendar>,
    days: Days,
    view: CalendarMode,
    /// The date, the time to scroll to, the filters and the booking that is moved.
    params: DayParams,
    /// The one desk that is shown.
    desk: Option<DeskId>,
    /// Whether it is part of that desk's page.
    is_embedded: bool,
    /// The spaces to switch to.
    other_spaces: Vec<Space>,
    /// The request form that takes the sheet's place, for a visitor without an account.
    pub(crate) request_link: Option<String>,
}

/// Leads to the calendar of the likely space, or else asks for one.
pub(super) async fn choose_space(ctx: PageContext, headers: HeaderMap) -> PageResult {
    crate::spaces::choose_space_for(ctx, &headers, "/calendar", NavItem::Calendar).await
}

async fn spaces_in_use(ctx: &PageContext) -> Result<Vec<Space>, PageError> {
    let mut spaces = all_spaces(ctx).await?.indexed.value;
    spaces.retain(|space| !space.is_archived());
    Ok(spaces)
}

pub(super) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> PageResult {
    let mut shown = RequestedCalendar::read(&ctx, &space, &query.unwrap_or_default(), None).await?;
    let id = shown.calendar().space.id;
    shown.other_spaces = spaces_in_use(&ctx).await?;
    shown.other_spaces.retain(|other| other.id != id);

    let details = &shown.calendar().space.details;
    let title = format!("{} · {}", ctx.locale.t("calendar"), details.name);
    let page = Page::new(title, NavItem::Calendar, shown.show()).scripts(SCRIPTS).wide();
    let mut response = page.as_of(&shown.read).show(&ctx);

    crate::spaces::last_space::remember(&ctx, &headers, &shown.calendar().space, &mut response);
    Ok(response)
}

/// The part of the page that changes, for its script. With `table`, the grid could not be drawn.
pub(super) async fn live(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let room = links::parameter(&query, "room").and_then(|id| id.parse().ok());
    let shown = RequestedCalendar::read(&ctx, &space, &query, room).await?;

    let index = shown.read.indexed.index;
    let grid = if links::parameter(&query, "table").is_some() { None } else { grid::data(&shown) };
    let body = match grid {
        Some(grid) => serde_json::json!({"index": index, "grid": grid}),
        None => serde_json::json!({"index": index, "table": agenda::show(&shown).into_string()}),
    };
    Ok(([(header::CACHE_CONTROL, "no-store")], Json(body)).into_response())
}

impl<'a> RequestedCalendar<'a> {
    /// Reads the calendar that a query asks for. With `room`, it is the calendar on that room's
    /// page.
    pub(crate) async fn read(
        ctx: &'a PageContext,
        space: &str,
        query: &str,
        room: Option<DeskId>,
    ) -> Result<Self, PageError> {
        let value = |name| links::parameter(query, name).unwrap_or_default();

        // `view` is parsed here, so `DayParams` gets the query without it.
        let others = links::replacing(&format!("?{query}"), "view", None);
        let mut params = DayParams::parse(others.trim_start_matches('?'));
        let named = CalendarMode::ALL.into_iter().find(|mode| mode.name() == value("view"));
        let view = params
            .ignored
            .known("shapes", &value("view"), named)
            .unwrap_or(if room.is_some() { CalendarMode::Week } else { CalendarMode::Day });

        let desk = room.or_else(|| value("desk").parse().ok());
        let subject = if view == CalendarMode::Mine {
            ctx.member()?;
            CalendarSubject::Viewer
        } else {
            CalendarSubject::Desks(CalendarFilter {
                kind: params.kind,
                hall: params.hall.as_ref().and_then(|id| id.parse().ok()),
                zone: params.zone.as_ref().and_then(|id| id.parse().ok()),
                features: params.features.clone(),
                desk,
            })
        };

        let period = match view {
            CalendarMode::Day => CalendarPeriod::Day,
            CalendarMode::Week | CalendarMode::Mine => CalendarPeriod::Week,
            CalendarMode::Month => CalendarPeriod::Month,
        };
        let read = read(|consistency| {
            ctx.service().calendar(
                ctx.caller(),
                consistency,
                space,
                (period, params.date),
                &subject,
            )
        })
        .await
        .map_err(|failure| ctx.unless_unknown(failure))?;
        let days = Days::read(ctx, &read.indexed.value).await?;

        Ok(Self {
            ctx,
            read,
            days,
            view,
            params,
            desk,
            is_embedded: room.is_some(),
            other_spaces: Vec::new(),
            request_link: None,
        })
    }

    fn calendar(&self) -> &Calendar {
        &self.read.indexed.value
    }

    fn space_path(&self) -> String {
        format!("/spaces/{}", self.calendar().space.details.slug)
    }

    /// The room on whose page the calendar is, if it is embedded.
    fn embedding_room(&self) -> Option<DeskId> {
        if self.is_embedded { self.desk } else { None }
    }

    /// The path of the page that shows this calendar.
    fn path(&self) -> String {
        match self.embedding_room() {
            Some(room) => crate::rooms::path(room),
            None => format!("{}/calendar", self.space_path()),
        }
    }

    fn link(&self, view: CalendarMode, date: LocalDate) -> String {
        let params =
            DayParams { from: None, to: None, end_day: 0, all_day: false, ..self.params.on(date) };
        let link = links::replacing(&params.link(&self.path()), "view", Some(view.name()));

        // On a room's page, the path names the desk already.
        let desk = if self.is_embedded { None } else { self.desk };
        links::replacing(&link, "desk", desk.map(|id| id.to_string()).as_deref())
    }

    fn here(&self) -> String {
        self.link(self.view, self.calendar().date)
    }

    /// The address of the booking form (the sheet), which leads back here.
    fn sheet_link(&self, desk: Option<DeskId>, date: Option<LocalDate>) -> String {
        if let Some(link) = &self.request_link {
            let date = date.map(|date| date.max(self.calendar().today).to_string());
            return links::replacing(link, "date", date.as_deref());
        }

        let kind = (desk.is_none() && self.view != CalendarMode::Mine)
            .then(|| self.calendar().kind.name().to_owned());
        let pairs = [
            ("desk", desk.map(|id| id.to_string())),
            ("kind", kind),
            ("date", date.map(|date| date.max(self.calendar().today).to_string())),
            ("moving", self.params.moving.map(|id| id.to_string())),
            (BACK, Some(self.here())),
        ];
        links::with_given(
            &format!("{}/book", self.space_path()),
            pairs.map(|(name, value)| (name, value.unwrap_or_default())),
        )
    }

    pub(crate) fn new_booking_link(&self) -> String {
        self.sheet_link(self.desk, Some(self.calendar().date))
    }

    pub(crate) fn show(&self) -> Html {
        let ctx = self.ctx;
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let details = &calendar.space.details;

        let grid = grid::data(self);
        let room = self.embedding_room().map(|id| id.to_string());
        let query = links::replacing(&self.here(), "room", room.as_deref());

        html! {
            div.find.calendar.has-grid[grid.is_some()] data-space=(details.slug)
                data-index=(self.read.indexed.index) data-path={ (self.space_path()) "/calendar" }
                data-query=(query.split_once('?').unwrap_or_default().1)
            {
                (self.head())
                (self.params.ignored.show(locale))
                (self.notes())

                @if calendar.kinds.is_empty() {
                    (crate::shared::empty::no_desks(ctx, details.slug.as_str()))
                } @else if calendar.desks.is_empty() && self.view != CalendarMode::Mine {
                    p.lead { (locale.t_of("desk-kind-none", calendar.kind, &[])) }
                }

                div.calendar-body {
                    @if let Some(grid) = &grid { div #grid data-grid=(grid) {} }
                    div #agenda { (agenda::show(self)) }
                }
                @if grid.is_some() && ctx.caller().is_some() {
                    form #drag method="post" action="/bookings" hidden {
                        (ctx.hidden_fields())
                        input type="hidden" name=(BACK) value=(self.here());
                    }
                }
                @if calendar.more > 0 {
                    p.hint { (locale.t_with("timeline-more", &[("count", calendar.more.into())])) }
                }

                p.fine.calendar-key {
                    @for (class, id) in [
                        ("mine", "calendar-key-mine"),
                        ("taken", "calendar-key-taken"),
                        ("pending", Status::Pending.message()),
                        ("unbookable", "calendar-key-unbookable"),
                    ] {
                        span class=(class) { (locale.t(id)) }
                    }
                    span {
                        (locale.t_with(
                            "calendar-times-of",
                            &[("city", locale.city(&details.time_zone).into())],
                        ))
                    }
                    @if grid.is_some() { span.how { (locale.t("calendar-how")) } }
                }
            }
        }
    }

    /// Says why a day cannot be booked, and gives the reasons of the closures that are shown.
    fn notes(&self) -> Html {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();

        let closures = calendar.space.details.closures.iter();
        let shown = closures.filter(|closure| calendar.dates.contains(&closure.date));
        let mut notes = Vec::from_iter(shown.filter_map(|closure| {
            Some(format!("{}: {}", locale.short_date(closure.date), closure.reason.as_ref()?))
        }));

        if self.view == CalendarMode::Day
            && let Some(reason) = self.days.unbookable(None, 0)
        {
            let note = match reason {
                Unbookable::Until(date) => {
                    locale.t_with("calendar-opens-on", &[("date", locale.date(date).into())])
                }
                Unbookable::Closed | Unbookable::Past => locale.t(reason.message()),
            };
            notes.insert(0, note);
        }

        html! {
            @if !notes.is_empty() {
                p.calendar-notes { @for note in notes { span.user-text { (note) } " " } }
            }
        }
    }

    /// The page of a room, or else the week of a desk.
    fn desk_link(&self, desk: DeskId) -> String {
        match self.calendar().kind {
            DeskKind::Room => links::with_query(
                &crate::rooms::path(desk),
                [("date", self.calendar().date.to_string())],
            ),
            DeskKind::Desk | DeskKind::Parking => links::replacing(
                &self.link(CalendarMode::Week, self.calendar().date),
                "desk",
                Some(&desk.to_string()),
            ),
        }
    }
}
