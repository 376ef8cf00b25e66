//! The booking list for staff, with its filters.

use std::iter::once;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::{bookings::wire::booking::parse_status, wire::Cursor};
use mesto_booking::Instant;
use mesto_booking::model::{Role, Space};
use mesto_booking::query::StartCursor;
use mesto_booking::values::{LocalDate, TimeZoneName};
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;
use mesto_service::shared::schedule::at_clock;
use mesto_service::use_cases::{BookingList, ExportKind, ListOrder};

use super::{
    cancel,
    context::StaffContext,
    imports,
    layout::{Section, page},
    people, rows,
    spaces::first::ANY_SPACE,
};
use crate::{
    PageResult,
    bookings::{Status, title::guest_name},
    shared::{
        context::PageContext,
        dates, empty,
        field::Field,
        ignored_parameters::IgnoredParams,
        links,
        picker::{self, Picker},
    },
};

const PAGE: usize = 25;

/// The filters and cursor in the query string.
#[derive(Default)]
struct ListParams {
    space: String,
    user: String,
    status: String,
    /// Whether the query has a `status` parameter, even the empty one that means any state.
    names_state: bool,
    from: Option<LocalDate>,
    to: Option<LocalDate>,
    newest: bool,
    after: String,
    ignored: IgnoredParams,
}

impl ListParams {
    fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "space" => params.space = value.into_owned(),
                "user" => params.user = picker::in_query(&value),
                "status" => {
                    let known = parse_status(&value).map(|_| value.to_string());
                    let known = params.ignored.known("state", &value, known);
                    params.status = known.unwrap_or_default();
                    params.names_state = true;
                }
                "from" => {
                    params.from = params.ignored.known("from-day", &value, value.parse().ok());
                }
                "to" => params.to = params.ignored.known("to-day", &value, value.parse().ok()),
                "order" => {
                    let known = matches!(&*value, "start" | "newest").then_some(());
                    params.ignored.known("order", &value, known);
                    params.newest = value == "newest";
                }
                "after" => params.after = value.into_owned(),
                _ => {}
            }
        }
        params
    }

    /// Drops a space that is not among `spaces`, and fills in the default space and state.
    fn apply_defaults(&mut self, spaces: &[Space]) {
        if find_space(spaces, &self.space).is_none() {
            let unknown = std::mem::take(&mut self.space);
            self.ignored.note("space", &unknown);
        }
        if self.space.is_empty()
            && let [only] = spaces
        {
            self.space = only.details.slug.to_string();
        }

        // A space's list defaults to active bookings, to show who is coming. An explicit choice of
        // any state lists all bookings.
        if !self.names_state && self.user.is_empty() && !self.space.is_empty() {
            self.status = "active".to_owned();
        }
    }

    /// Whether to order by start, which is possible only within one space and for bookings that
    /// hold a desk.
    fn by_start(&self) -> bool {
        !self.newest && self.can_be_by_start()
    }

    fn can_be_by_start(&self) -> bool {
        !self.space.is_empty() && self.status == "active"
    }

    fn booking_list(&self, zone: &TimeZoneName) -> BookingList {
        let given = |text: &str| Some(text.to_owned()).filter(|text| !text.is_empty());
        let midnight = |date: Option<LocalDate>| at_clock(zone, date?, 0);
        let order = if self.by_start() {
            let cursor: Option<Cursor<StartCursor>> = self.after.parse().ok();
            ListOrder::Start(cursor.map(|Cursor(place)| place))
        } else {
            ListOrder::Newest(self.after.parse().ok())
        };

        BookingList {
            space: given(&self.space),
            hall: None,
            desk: None,
            user: given(&self.user),
            status: parse_status(&self.status),
            from: midnight(self.from),
            to: midnight(self.to.and_then(|date| dates::plus_days(date, 1))),
            order,
            limit: PAGE,
            approval: None,
        }
    }

    /// The filters that an export follows.
    fn export_filters(&self) -> [(&'static str, String); 3] {
        let date = |date: Option<LocalDate>| date.map_or_default(|date| date.to_string());
        [("space", self.space.clone()), ("from", date(self.from)), ("to", date(self.to))]
    }

    /// The link to the page after a cursor, with the same filters.
    fn link(&self, after: String) -> String {
        let date = |date: Option<LocalDate>| date.map_or_default(|date| date.to_string());
        let pairs = [
            ("space", self.space.clone()),
            ("user", self.user.clone()),
            ("status", self.status.clone()),
            ("from", date(self.from)),
            ("to", date(self.to)),
            ("order", if self.newest { "newest" } else { "" }.to_owned()),
            ("after", after),
        ];

        let is_explicit = |name: &str| name == "status" && self.names_state;
        let given =
            pairs.into_iter().filter(|(name, value)| !value.is_empty() || is_explicit(name));
        links::with_query("/admin/bookings", given)
    }
}

pub(crate) async fn list(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let ctx = &staff_ctx.ctx;
    let service = ctx.service();
    let spaces = staff_ctx.spaces().await?;
    let spaces = spaces.as_slice();
    let mut params = ListParams::parse(query.as_deref().unwrap_or(""));
    params.apply_defaults(spaces);

    let zone = zone_of(spaces, &params.space);
    let found = super::booking_search::find(&staff_ctx, &params.booking_list(&zone)).await;
    let (listed, next, index, stale, is_unknown_user) = match found {
        Ok(read) => {
            let (listed, next) = read.indexed.value;
            (listed, next, Some(read.indexed.index), read.stale, false)
        }
        // A name that nobody has is an empty list, not a broken page.
        Err(Failure::NotFound("user")) => (Vec::new(), None, None, false, true),
        Err(failure) => return Err(failure.into()),
    };

    let locale = &ctx.locale;
    let now = Instant::from_ms(service.now_ms());
    let next = next.map(|next| Cursor(next).to_string());
    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-bookings")) }
            @if !spaces.is_empty() { (actions(&staff_ctx, &params)) }
        }

        (filters(ctx, &params, spaces))
        (params.ignored.show(locale))

        @if spaces.is_empty() {
            (empty::no_spaces(ctx))
        }
        @else if listed.is_empty() && next.is_some() {
            p.lead { (locale.t("bookings-none-so-far")) }
        }
        @else if listed.is_empty() {
            p.lead { (locale.t(if is_unknown_user { "user-unknown" } else { "empty-bookings" })) }
        }
        @else {
            (table(ctx, &listed, now, params.space.is_empty().then_some(spaces)))
        }

        @if let Some(next) = next {
            p.actions { a.button href=(params.link(next)) { (locale.t("more")) } }
        }
    };

    let page = page(ctx, Section::Bookings, locale.t("admin-bookings"), &main);
    Ok(page.at_index(index.unwrap_or_default(), stale).show(ctx))
}

/// Finds a space by its slug or id.
fn find_space<'a>(spaces: &'a [Space], name: &str) -> Option<&'a Space> {
    spaces.iter().find(|space| space.details.slug.as_str() == name || space.id.to_string() == name)
}

/// The time zone of the named space, or else of the first one, or else UTC.
fn zone_of(spaces: &[Space], name: &str) -> TimeZoneName {
    let space = find_space(spaces, name).or(spaces.first());
    let utc = || "UTC".parse().expect("UTC is the name of a zone");
    space.map_or_else(utc, |space| space.details.time_zone.clone())
}

/// Renders the actions in the space of the list, or else in the first one.
fn actions(staff_ctx: &StaffContext, params: &ListParams) -> Html {
    let ctx = &staff_ctx.ctx;
    let locale = &ctx.locale;
    let space = match params.space.as_str() {
        "" => ANY_SPACE.to_owned(),
        name => format!("/admin/spaces/{}", links::encoded(name)),
    };

    let rarer = html! {
        a href={ (space) "/clear" } { (locale.t("clear")) }
        a href={ (space) "/blocks" } { (locale.t("places-out")) }
        @if staff_ctx.caller.role == Role::Admin {
            (imports::file_links(ctx, ExportKind::Bookings, &params.export_filters()))
        }
    };
    html! {
        div.buttons {
            a.button.small.main href={ (space) "/book" } { (locale.t("book-for")) }
            (rows::more(ctx, &rarer))
        }
    }
}

fn filters(ctx: &PageContext, params: &ListParams, spaces: &[Space]) -> Html {
    let locale = &ctx.locale;
    let any = || (String::new(), locale.t("any"));
    let places =
        spaces.iter().map(|space| (space.details.slug.to_string(), space.details.name.to_string()));
    let states = ["active", "past", "cancelled"]
        .map(|name| (name.to_owned(), locale.t(&format!("show-{name}"))));

    let by_start = ("start".to_owned(), locale.t("order-start"));
    let order = match (params.newest, params.by_start()) {
        (true, _) => "newest",
        (false, true) => "start",
        // The default order, not an explicit choice: it ends as soon as the filters allow another.
        (false, false) => "",
    };
    let newest_value = if order.is_empty() { "" } else { "newest" };
    let newest = (newest_value.to_owned(), locale.t("order-newest"));
    let orders = params.can_be_by_start().then_some(by_start).into_iter().chain([newest]);

    let space = Field::select("space", locale.t("space"), once(any()).chain(places), &params.space);
    let status =
        Field::select("status", locale.t("state"), once(any()).chain(states), &params.status);
    let day = |name, label, date: Option<LocalDate>| {
        let value = date.map_or_default(|date| date.to_string());
        Field::input("date", name, locale.t(label)).value(value).show(ctx, None)
    };

    html! {
        form.filter.compact #booking-filters method="get" action="/admin/bookings" {
            (space.show(ctx, None))
            (Picker { name: "user", label: locale.t("who"), value: &params.user, required: false }
                .show(ctx, None))
            (status.show(ctx, None))
            (day("from", "from-day", params.from))
            (day("to", "to-day", params.to))
            (Field::select("order", locale.t("order"), orders, order).show(ctx, None))
            button { (locale.t("show")) }
        }
        @if !params.can_be_by_start() { p.fine { (locale.t("order-why")) } }
    }
}

/// Renders the booking's user, or its guest and host, and its title.
pub(super) fn who(ctx: &PageContext, listed: &ListedBooking) -> Html {
    let details = &listed.shown.details;
    let user = listed.user.as_ref();

    html! {
        div.user-text {
            @if let Some(name) = guest_name(ctx, details) {
                (name) " "
                span.fine {
                    @match user {
                        Some(host) => {
                            @let host = people::name(ctx, host);
                            (ctx.locale.t_with("guest-of", &[("host", host.into())]))
                        }
                        None if details.booking.approval.is_some() => {
                            (ctx.locale.t("request-of-public"))
                        }
                        None => (ctx.locale.t("outside-customer")),
                    }
                }
                @if let Some(email) =
                    details.guest.as_ref().and_then(|guest| guest.person.email.as_ref())
                {
                    " "
                    span.fine.email { (email) }
                }
            } @else if let Some(user) = user {
                (people::link(ctx, user))
                @if let (Some(_), Some(email)) = (&user.display_name, &user.email) {
                    " "
                    span.fine.email { (email) }
                }
            } @else {
                "–"
            }

            @if let Some(title) = &details.title { " " em { (title) } }
            (crate::meetings::questions::line(&ctx.locale, &details.answers))
        }
    }
}

/// The name of the person who has the desk.
pub(super) fn occupant_name(ctx: &PageContext, listed: &ListedBooking) -> String {
    let own = listed.user.as_ref().map(|user| people::name(ctx, user));
    guest_name(ctx, &listed.shown.details).or(own).unwrap_or_else(|| "–".to_owned())
}

/// Renders the bookings. With `spaces`, a column names the space of each.
fn table(
    ctx: &PageContext,
    bookings: &[ListedBooking],
    now: Instant,
    spaces: Option<&[Space]>,
) -> Html {
    let locale = &ctx.locale;
    html! {
        div.scroll {
            table.list.dense #booking-list {
                thead {
                    tr {
                        th scope="col" { (locale.t("where")) }
                        @if spaces.is_some() { th scope="col" { (locale.t("space")) } }
                        th scope="col" { (locale.t("when")) }
                        th scope="col" { (locale.t("who")) }
                        th scope="col" { (locale.t("state")) }
                        th scope="col" { (locale.t("action")) }
                    }
                }
                tbody { @for listed in bookings { (row(ctx, listed, now, spaces)) } }
            }
        }
    }
}

fn row(ctx: &PageContext, listed: &ListedBooking, now: Instant, spaces: Option<&[Space]>) -> Html {
    let locale = &ctx.locale;
    let details = &listed.shown.details;
    let booking = &details.booking;
    let zone = &details.time_zone;

    let status = Status::of(booking, now);
    let space_name = |spaces: &[Space]| {
        let space = spaces.iter().find(|space| space.id == booking.space);
        space.map(|space| space.details.name.to_string())
    };

    html! {
        tr {
            th scope="row" { a href={ "/bookings/" (booking.id) } { (details.desk_label) } }
            @if let Some(spaces) = spaces { td.space { (space_name(spaces).unwrap_or_default()) } }
            td.when { (locale.short_interval(booking.interval, zone)) }
            td.holder { (who(ctx, listed)) }
            td.status { (status.tag(locale)) }
            td {
                @if booking.is_active() && booking.interval.starts() > now {
                    (cancel::link(ctx, listed, &locale.here))
                }
            }
        }
    }
}
