//! The calendar: a day, a week or a month of a space's rooms or desks, and the visitor's own week.
//!
//! The node writes every view as a table, which is all that a browser without scripts needs. With
//! scripts, a library draws the day and the week as a grid to drag on, from the data of `grid.rs`.
//! All times are the space's, as text, so the browser's time zone plays no part.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `calendar.js` and `live.js`.

mod agenda;
mod grid;

use axum::{
    Json,
    extract::{Path, RawQuery},
    http::header,
    response::IntoResponse,
};
use maud::{Markup, html};
use mesto_booking::{
    ids::DeskId,
    spaces::{calendar::LocalDate, layout::DeskKind},
    statistics::Month,
};
use mesto_service::spaces::calendar::{Calendar, CalendarFilter, CalendarPeriod, CalendarSubject};

pub(crate) use self::agenda::coming_days;
use crate::{
    PageError, PageResult,
    bookings::sheet::BACK,
    memberships::month_name,
    shared::{
        calls::{Read, read},
        context::PageContext,
        dates,
        input::choice,
        layout::{NavItem, Page, icon},
        links,
    },
    spaces::{DayParams, ViewMode, kind_switch},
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
    view: CalendarMode,
    /// The date, the time to scroll to, the filters and the booking that is moved.
    params: DayParams,
    /// The one desk that is shown.
    desk: Option<DeskId>,
    /// Whether it is part of that desk's page.
    is_embedded: bool,
    /// The request form that takes the sheet's place, for a visitor without an account.
    pub(crate) request_link: Option<String>,
}

pub(super) async fn choose_space(ctx: PageContext) -> PageResult {
    crate::spaces::choose_space_for(ctx, "/calendar", NavItem::Calendar).await
}

pub(super) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let shown = RequestedCalendar::read(&ctx, &space, &query.unwrap_or_default(), None).await?;
    let title = format!("{} · {}", ctx.locale.t("calendar"), shown.calendar().space.details.name);
    let page = Page::new(title, NavItem::Calendar, shown.show()).scripts(SCRIPTS).wide();
    Ok(page.at_index(shown.read.indexed.index, shown.read.stale).show(&ctx))
}

/// The part of the page that changes, for its script.
pub(super) async fn live(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let room = links::parameter(&query, "room").and_then(|id| id.parse().ok());
    let shown = RequestedCalendar::read(&ctx, &space, &query, room).await?;

    let index = shown.read.indexed.index;
    let body = match grid::data(&shown) {
        Some(grid) => serde_json::json!({"index": index, "grid": grid}),
        None => serde_json::json!({"index": index, "table": agenda::show(&shown).0}),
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

        Ok(Self { ctx, read, view, params, desk, is_embedded: room.is_some(), request_link: None })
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

    pub(crate) fn show(&self) -> Markup {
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
                div.find-head {
                    @if self.is_embedded {
                        h2 { (locale.t("calendar")) }
                    } @else {
                        h1 { (locale.t("calendar")) " " small { (details.name) } }
                    }
                    (self.steps())
                }
                (self.bar())
                (self.params.ignored.show(locale))

                @for closure in
                    details.closures.iter().filter(|closure| calendar.dates.contains(&closure.date))
                {
                    @if let Some(reason) = &closure.reason {
                        span.tag.user-text { (locale.short_date(closure.date)) ": " (reason) }
                        " "
                    }
                }
                @if calendar.kinds.is_empty() {
                    (crate::shared::empty::no_desks(ctx, details.slug.as_str()))
                } @else if calendar.desks.is_empty() && self.view != CalendarMode::Mine {
                    p.lead { (locale.t_of("desk-kind-none", calendar.kind, &[])) }
                }

                @if let Some(grid) = &grid {
                    div #grid data-grid=(grid) {}
                    @if ctx.caller().is_some() {
                        form #drag method="post" action="/bookings" hidden {
                            (ctx.hidden_fields())
                            input type="hidden" name=(BACK) value=(self.here());
                        }
                    }
                }
                div #agenda { (agenda::show(self)) }
                @if calendar.more > 0 {
                    p.hint { (locale.t_with("timeline-more", &[("count", calendar.more.into())])) }
                }

                p.fine.calendar-key {
                    @for (class, id) in [
                        ("mine", "calendar-key-mine"),
                        ("taken", "calendar-key-taken"),
                        ("pending", "status-pending"),
                        ("closed", "state-shut"),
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

    /// The name of the period, between links to the one before and the one after.
    fn steps(&self) -> Markup {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let date = calendar.date;
        let first = calendar.dates[0];
        let last = calendar.dates[calendar.dates.len() - 1];

        // The steps are in days. For a month, they only have to land in the one before or after.
        let day = i32::from(date.day());
        let (back, forward, name) = match self.view {
            CalendarMode::Day => (-1, 1, locale.near_date(date, calendar.today)),
            CalendarMode::Week | CalendarMode::Mine => {
                (-7, 7, format!("{} – {}", locale.short_date(first), locale.short_date(last)))
            }
            CalendarMode::Month => (-day, 32 - day, month_name(locale, Month::of(date))),
        };

        let step = |days, id, picture| {
            html! {
                @if let Some(date) = dates::plus_days(date, days) {
                    a.step rel="nofollow" href=(self.link(self.view, date))
                        aria-label=(locale.t(id))
                    {
                        (icon(picture))
                    }
                }
            }
        };

        html! {
            div.days {
                (step(back, "calendar-earlier", "left"))
                strong #date {
                    span { (name) }
                    @if self.view == CalendarMode::Day && name != locale.date(date) {
                        small { (locale.date(date)) }
                    }
                }
                (step(forward, "calendar-later", "right"))
            }
        }
    }

    /// Whether the calendar shows the desks of a space, and not one room's page or the visitor's
    /// week.
    fn is_of_space(&self) -> bool {
        self.view != CalendarMode::Mine && !self.is_embedded
    }

    /// The parameters for this date and a kind of desk, without any filter.
    fn params_of_kind(&self, kind: DeskKind) -> DayParams {
        DayParams { date: Some(self.calendar().date), kind: Some(kind), ..DayParams::default() }
    }

    /// The toolbar: the views, the kinds of desk, the filter and the links.
    fn bar(&self) -> Markup {
        let ctx = self.ctx;
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let has_view = |view: &CalendarMode| {
            *view != CalendarMode::Mine || ctx.caller().is_some() && !self.is_embedded
        };
        let kind_link = |kind| {
            let link = self.params_of_kind(kind).link(&self.path());
            links::replacing(&link, "view", Some(self.view.name()))
        };

        html! {
            div.find-bar {
                nav.tabs aria-label=(locale.t("shapes")) {
                    @for view in CalendarMode::ALL.into_iter().filter(has_view) {
                        a href=(self.link(view, calendar.date))
                            aria-current=[(view == self.view).then_some("true")]
                        {
                            (locale.t(view.message()))
                        }
                    }
                }
                @if self.is_of_space() {
                    (kind_switch(locale, &calendar.kinds, calendar.kind, kind_link))
                }
                (self.filter_form())
                (self.bar_links())
            }
        }
    }

    fn filter_form(&self) -> Markup {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();
        let params = &self.params;
        let desks = calendar.choices.iter().map(|(id, label)| (id.to_string(), label.to_string()));

        html! {
            form.filter #filter method="get" action=(self.path()) {
                input type="hidden" name="view" value=(self.view.name());
                @if self.is_of_space() {
                    input type="hidden" name="kind" value=(calendar.kind.name());
                    @for (name, value) in [("hall", &params.hall), ("zone", &params.zone)] {
                        @if let Some(value) = value {
                            input type="hidden" name=(name) value=(value);
                        }
                    }
                    (choice(
                        "desk",
                        &locale.t_of("desk-kind-name", calendar.kind, &[]),
                        [(String::new(), locale.t("desk-kinds-all"))].into_iter().chain(desks),
                        &self.desk.map(|id| id.to_string()).unwrap_or_default(),
                    ))
                }

                label.field.date {
                    span { (locale.t("date")) }
                    input type="date" name="date" value=(calendar.date) required;
                }
                button.small.show { (locale.t("show")) }
            }
        }
    }

    /// The links to today, to the floor plan and to a new booking.
    fn bar_links(&self) -> Markup {
        let locale = &self.ctx.locale;
        let calendar = self.calendar();

        html! {
            div.links {
                @if !calendar.dates.contains(&calendar.today) {
                    a href=(self.link(self.view, calendar.today)) { (locale.t("date-today")) }
                }

                @if self.is_of_space() {
                    @let plan = DayParams {
                        shape: ViewMode::Plan,
                        names_shape: true,
                        hall: self.params.hall.clone(),
                        moving: self.params.moving,
                        ..self.params_of_kind(calendar.kind)
                    };
                    @let date = calendar.date.max(calendar.today);
                    a href=(plan.on(date).link(&self.space_path())) { (locale.t("shape-plan")) }
                }

                @if !calendar.kinds.is_empty() {
                    a.button.small.main #new-booking href=(self.new_booking_link()) {
                        (icon("plus")) (locale.t("calendar-new"))
                    }
                }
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
