//! Everyone's bookings: the list, booking for somebody, cancelling one, cancelling many with a word to those who lose them.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::{admin::ClearingRequest, booking::parse_status},
    problem::Problem,
    wire::{Cursor, parse_instant},
};
use mesto_booking::{
    Instant,
    accounts::account::Role,
    bookings::booking::BookingStatus,
    ids::BookingId,
    instant::DAY_MS,
    query::StartCursor,
    spaces::{calendar::LocalDate, layout::Space},
    text::TimeZoneName,
};
use mesto_service::{
    Consistency, Failure,
    bookings::{
        booking::NewBooking,
        booking_list::{BookingList, BulkCancelled, Listed, Next, Order},
    },
    spaces::{
        day::{Cell, Day, Which},
        schedule::at_clock,
    },
};

use super::{
    Section, StaffContext,
    blocks::{moment, moment_of, period, place},
    done,
    inputs::{Line, choice, trouble},
    mendable, page, pressed,
};
use crate::{
    Shown,
    bookings::whose,
    read,
    shared::{
        context::PageContext, dates, form::Form, ignored_parameters::Unknown, layout::go, links,
    },
    write,
};

const PAGE: usize = 50;

/// Which bookings are looked at, as the address says.
#[derive(Default)]
struct Looked {
    space: String,
    user: String,
    status: String,
    /// Whether the address says which state, be it any.
    names_state: bool,
    from: Option<LocalDate>,
    to: Option<LocalDate>,
    newest: bool,
    after: String,
    unknown: Unknown,
}

impl Looked {
    fn parse(query: &str) -> Self {
        let mut looked = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "space" => looked.space = value.into_owned(),
                "user" => looked.user = value.trim().to_owned(),
                "status" => {
                    let known = parse_status(&value).map(|_| value.to_string());
                    let known = looked.unknown.known("state", &value, known);
                    looked.status = known.unwrap_or_default();
                    looked.names_state = true;
                }
                "from" => {
                    looked.from = looked.unknown.known("from-day", &value, value.parse().ok());
                }
                "to" => looked.to = looked.unknown.known("to-day", &value, value.parse().ok()),
                "order" => {
                    let known = matches!(&*value, "start" | "newest").then_some(());
                    looked.unknown.known("order", &value, known);
                    looked.newest = value == "newest";
                }
                "after" => looked.after = value.into_owned(),
                _ => {}
            }
        }
        looked
    }

    /// In which order: by start only within one space, and only of those that hold a desk.
    fn by_start(&self) -> bool {
        !self.newest && self.can_be_by_start()
    }

    fn can_be_by_start(&self) -> bool {
        !self.space.is_empty() && self.status == "active"
    }

    fn overview(&self, zone: &TimeZoneName) -> BookingList {
        let given = |text: &str| Some(text.to_owned()).filter(|text| !text.is_empty());
        let midnight = |date: Option<LocalDate>| at_clock(zone, date?, 0);
        let order = if self.by_start() {
            let cursor: Option<Cursor<StartCursor>> = self.after.parse().ok();
            Order::Start(cursor.map(|Cursor(place)| place))
        } else {
            Order::Newest(self.after.parse().ok())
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
        }
    }

    fn link(&self, after: String) -> String {
        let date = |date: Option<LocalDate>| date.map(|date| date.to_string()).unwrap_or_default();
        let pairs = [
            ("space", self.space.clone()),
            ("user", self.user.clone()),
            ("status", self.status.clone()),
            ("from", date(self.from)),
            ("to", date(self.to)),
            ("order", if self.newest { "newest" } else { "" }.to_owned()),
            ("after", after),
        ];
        let is_said = |name: &str| name == "status" && self.names_state;
        let given = pairs.into_iter();
        let given = given.filter(|(name, value)| !value.is_empty() || is_said(name));
        links::with_query("/admin/bookings", given)
    }
}

/// The list.
pub(crate) async fn list(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> Shown {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let service = ctx.service();
    let spaces = staff_ctx.spaces().await?;
    let spaces = spaces.as_slice();
    let mut looked = Looked::parse(query.as_deref().unwrap_or(""));
    let is_it = |space: &&Space| {
        let details = &space.details;
        details.slug.as_str() == looked.space || space.id.to_string() == looked.space
    };
    if spaces.iter().find(is_it).is_none() {
        let wanted = std::mem::take(&mut looked.space);
        looked.unknown.note("space", &wanted);
    }
    let only = spaces.first().filter(|_| spaces.len() == 1);
    if let Some(only) = only.filter(|_| looked.space.is_empty()) {
        looked.space = only.details.slug.to_string();
    }
    // Who opens the list of a space wants to know who comes. Who asks for any state gets them all.
    if !looked.names_state && looked.user.is_empty() && !looked.space.is_empty() {
        looked.status = "active".to_owned();
    }
    let zone = zone_of(spaces, &looked.space);
    let wanted = looked.overview(&zone);
    let found = read(|consistency| service.every_booking(staff, consistency, &wanted)).await;
    let (listed, next, index, stale, nobody) = match found {
        Ok(read) => {
            let (listed, next) = read.seen.value;
            (listed, next, Some(read.seen.index), read.stale, false)
        }
        // A name that nobody has is an empty list, not a broken page.
        Err(Failure::NotFound("user")) => (Vec::new(), None, None, false, true),
        Err(failure) => return Err(failure.into()),
    };
    let locale = &ctx.locale;
    let now = Instant::from_ms(service.now_ms());
    let next = next.map(|next| match next {
        Next::Newest(id) => id.to_string(),
        Next::Start(place) => Cursor(place).to_string(),
    });
    let several = looked.space.is_empty().then_some(spaces);
    let main = html! {
        (done(ctx, query.as_deref()))
        div.page-head {
            h1 { (locale.say("admin-bookings")) }
            @if !looked.space.is_empty() {
                nav.tabs aria-label=(locale.say("action")) {
                    a href={ "/admin/spaces/" (links::encoded(&looked.space)) "/book" } { (locale.say("book-for")) }
                    @if staff_ctx.caller.role != Role::Admin { a href={ "/admin/spaces/" (links::encoded(&looked.space)) "/blocks" } { (locale.say("blocks")) } }
                    a href={ "/admin/spaces/" (links::encoded(&looked.space)) "/clear" } { (locale.say("clear")) }
                }
            }
        }
        (filters(ctx, &looked, spaces))
        (looked.unknown.show(locale))
        @if listed.is_empty() { p.lead { (locale.say(if nobody { "user-unknown" } else { "none-there" })) } }
        @else {
            div.scroll { table.list {
                thead { tr { th scope="col" { (locale.say("desk")) } @if several.is_some() { th scope="col" { (locale.say("space")) } } th scope="col" { (locale.say("when")) } th scope="col" { (locale.say("who")) } th scope="col" { (locale.say("state")) } th scope="col" { (locale.say("action")) } } }
                tbody { @for listed in &listed { (row(ctx, listed, now, several)) } }
            } }
        }
        @if let Some(next) = next { p.actions { a.button href=(looked.link(next)) { (locale.say("more")) } } }
    };
    let page = page(ctx, Section::Bookings, locale.say("admin-bookings"), &main);
    Ok(page.seen(index.unwrap_or_default(), stale).show(ctx))
}

fn zone_of(spaces: &[Space], name: &str) -> TimeZoneName {
    let is_it =
        |space: &&Space| space.details.slug.as_str() == name || space.id.to_string() == name;
    let space = spaces.iter().find(is_it).or(spaces.first());
    let utc = || "UTC".parse().expect("UTC is the name of a zone");
    space.map_or_else(utc, |space| space.details.time_zone.clone())
}

fn filters(ctx: &PageContext, looked: &Looked, spaces: &[Space]) -> Markup {
    let locale = &ctx.locale;
    let any = || (String::new(), locale.say("any"));
    let named = |space: &Space| {
        let details = &space.details;
        (details.slug.to_string(), details.name.to_string())
    };
    let places = spaces.iter().map(named);
    let states = ["active", "past", "cancelled"]
        .map(|name| (name.to_owned(), locale.say(&format!("show-{name}"))));
    let by_start = ("start".to_owned(), locale.say("order-start"));
    let order = match (looked.newest, looked.by_start()) {
        (true, _) => "newest",
        (false, true) => "start",
        // The order that there is, without a wish for it: it ends where another one can be had.
        (false, false) => "",
    };
    let newest = if order.is_empty() { "" } else { "newest" };
    let newest = (newest.to_owned(), locale.say("order-newest"));
    let orders = looked.can_be_by_start().then_some(by_start);
    let orders = orders.into_iter().chain([newest]);
    html! {
        form.filter method="get" action="/admin/bookings" {
            (choice("space", &locale.say("space"), std::iter::once(any()).chain(places), &looked.space))
            label.field { span { (locale.say("who-email")) } input type="search" name="user" value=(looked.user) autocomplete="off"; }
            (choice("status", &locale.say("state"), std::iter::once(any()).chain(states), &looked.status))
            label.field { span { (locale.say("from-day")) } input type="date" name="from" value=[looked.from]; }
            label.field { span { (locale.say("to-day")) } input type="date" name="to" value=[looked.to]; }
            (choice("order", &locale.say("order"), orders, order))
            button { (locale.say("show")) }
        }
        @if !looked.can_be_by_start() { p.fine { (locale.say("order-why")) } }
    }
}

fn row(ctx: &PageContext, listed: &Listed, now: Instant, spaces: Option<&[Space]>) -> Markup {
    let locale = &ctx.locale;
    let details = &listed.shown.details;
    let (booking, zone) = (&details.booking, &details.time_zone);
    let user = listed.user.as_ref();
    let email = user.and_then(|user| user.email.as_ref().map(ToString::to_string));
    let status = match listed.shown.status {
        BookingStatus::Active if booking.interval.starts() <= now => "now",
        BookingStatus::Active => "active",
        BookingStatus::Past => "past",
        BookingStatus::Cancelled => "cancelled",
    };
    let space = |spaces: &[Space]| {
        let mut known = spaces.iter().filter(|space| space.id == booking.space);
        known.next().map(|space| space.details.name.to_string())
    };
    html! {
        tr {
            th scope="row" { a href={ "/bookings/" (booking.id) } { (details.desk_label) } }
            @if let Some(spaces) = spaces { td { (space(spaces).unwrap_or_default()) } }
            td { (locale.short_date(dates::local_date(booking.interval.starts(), zone))) ", " (locale.span(booking.interval, zone)) }
            td { (whose(user)) }
            td { span.tag.free[status == "active"].mine[status == "now"] { (locale.say(&format!("status-{status}"))) } }
            td { @if status == "active" {
                form method="post" action={ "/admin/bookings/" (booking.id) "/cancel" } data-send {
                    (ctx.hidden())
                    input type="hidden" name="version" value=(booking.version);
                    input type="hidden" name="back" value=(locale.here);
                    button.small.danger aria-label={ (locale.say("cancel")) ": " (details.desk_label) ", " (email.as_deref().unwrap_or("")) } { (locale.say("cancel")) }
                }
            } }
        }
    }
}

/// Cancels somebody's booking.
pub(crate) async fn cancel(staff_ctx: StaffContext, Path(id): Path<String>, form: Form) -> Shown {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id: BookingId = id.parse().map_err(|_| Failure::NotFound("booking"))?;
    let version = form.text("version").parse().ok();
    let keyed = form.write();
    let ask = || {
        let service = ctx.service();
        service.cancel(caller, &keyed, id, version)
    };
    let back = form.text("back");
    let back = links::own(&back).filter(|path| path.starts_with("/admin/bookings"));
    let back = back.unwrap_or("/admin/bookings");
    pressed(ctx, &form, and_done(back, "cancelled"), ask).await
}

/// The same page, with the word that something was done.
fn and_done(here: &str, word: &str) -> String {
    let (path, query) = here.split_once('?').unwrap_or((here, ""));
    let pairs = form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| name != "done");
    let mut to = form_urlencoded::Serializer::new(String::new());
    to.extend_pairs(pairs).append_pair("done", word);
    format!("{path}?{}", to.finish())
}

/// What is asked of the form that books for somebody.
#[derive(Default)]
struct Wish {
    user: String,
    date: Option<LocalDate>,
    desk: String,
    starts_at: String,
    ends_at: String,
}

impl Wish {
    fn of_query(query: &str) -> Self {
        let mut wish = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "user" => wish.user = value.into_owned(),
                "date" => wish.date = value.parse().ok(),
                _ => {}
            }
        }
        wish
    }

    fn of_form(form: &Form) -> Self {
        Self {
            user: form.text("user").trim().to_owned(),
            date: form.text("date").parse().ok(),
            desk: form.text("desk"),
            starts_at: form.text("starts_at"),
            ends_at: form.text("ends_at"),
        }
    }
}

/// The form that books for somebody.
pub(crate) async fn new(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    let wish = Wish::of_query(query.as_deref().unwrap_or(""));
    on_behalf(&staff_ctx, &space, &wish, None).await
}

async fn on_behalf(
    staff_ctx: &StaffContext,
    space: &str,
    wish: &Wish,
    problem: Option<&Problem>,
) -> Shown {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let service = ctx.service();
    let which = wish.date.map_or(Which::Next, Which::On);
    let read =
        read(|consistency| service.day(Some(caller), consistency, space, which, None)).await?;
    let day = &read.seen.value;
    if !staff_ctx.manages(&day.space) {
        return Err(Failure::Forbidden.into());
    }
    let locale = &ctx.locale;
    let title = locale.say("book-for");
    let details = &day.space.details;
    let path = format!("/admin/spaces/{}/book", details.slug);
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        form.filter method="get" action=(path) {
            input type="hidden" name="user" value=(wish.user);
            label.field { span { (locale.say("date")) } input type="date" name="date" value=(day.date) min=(day.today); }
            button { (locale.say("show")) }
        }
        @if day.slots.is_empty() { p.lead { (locale.say("shut-why")) } }
        @else { (booking_form(ctx, day, &path, wish, problem)) }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .seen(read.seen.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn booking_form(
    ctx: &PageContext,
    day: &Day,
    path: &str,
    wish: &Wish,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let free = |cells: &[Cell]| cells.iter().filter(|cell| **cell == Cell::Free).count();
    let desks = day.desks.iter().filter(|(_, cells)| free(cells) > 0);
    let desks = desks.map(|(desk, cells)| {
        let with = [("free", free(cells).into()), ("all", cells.len().into())];
        let free = locale.say_with("desk-free-slots", &with);
        (desk.id.to_string(), format!("{} · {free}", desk.label))
    });
    let coming = day
        .slots
        .iter()
        .filter(|slot| slot.interval.starts() > day.now);
    let starts = coming.clone().map(|slot| {
        (
            links::instant(slot.interval.starts()),
            locale.minute(slot.local_minute),
        )
    });
    let zone = &day.space.details.time_zone;
    let ends = coming.map(|slot| {
        let minute = dates::end_minute(slot.interval.ends(), zone);
        (links::instant(slot.interval.ends()), locale.minute(minute))
    });
    html! {
        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden())
            (trouble(ctx, problem))
            input type="hidden" name="date" value=(day.date);
            (Line { name: "user", label: locale.say("who-email"), kind: "email", value: wish.user.clone(), hint: Some(locale.say("book-for-hint")), required: true }.show(ctx, problem))
            div.columns {
                (choice("desk", &locale.say("desk"), desks, &wish.desk))
                (choice("starts_at", &locale.say("from"), starts, &wish.starts_at))
                (choice("ends_at", &locale.say("to"), ends, &wish.ends_at))
            }
            button.main { (locale.say("book-for-do")) }
        }
    }
}

/// Books for somebody.
pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> Shown {
    let StaffContext { ctx, caller, staff } = &staff_ctx;
    let wish = Wish::of_form(&form);
    let booked = async {
        let service = ctx.service();
        let user = match service.booked_for(staff, &space, &wish.user).await {
            Err(Failure::NotFound("user")) => {
                let why = "nobody has this address";
                return Err(Failure::field("/user", "unknown_user", why));
            }
            user => user?,
        };
        let moment = |name: &str, text: &str| {
            parse_instant(text).map_err(|why| Failure::field(&format!("/{name}"), "malformed", why))
        };
        let wanted = NewBooking {
            user: Some(user),
            desk: wish
                .desk
                .parse()
                .map_err(|_| Failure::field("/desk", "missing_field", "name a desk"))?,
            starts_at: moment("starts_at", &wish.starts_at)?,
            ends_at: Some(moment("ends_at", &wish.ends_at)?),
        };
        if wanted
            .ends_at
            .is_some_and(|ends_at| ends_at <= wanted.starts_at)
        {
            return Err(Failure::field(
                "/ends_at",
                "out_of_range",
                "it ends after it starts",
            ));
        }
        let keyed = form.write();
        let ask = || {
            let service = ctx.service();
            service.book(caller, &keyed, wanted)
        };
        write(ask).await.0
    };
    match booked.await {
        Ok(_) => {
            let pairs = [("space", space), ("done", "booked".to_owned())];
            Ok(go(&links::with_query("/admin/bookings", pairs), Vec::new()))
        }
        Err(failure) => {
            let problem = mendable(failure, ctx, &form)?;
            on_behalf(&staff_ctx, &space, &wish, Some(&problem)).await
        }
    }
}

/// The form that cancels many.
pub(crate) async fn bulk_cancel(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    let query = query.unwrap_or_default();
    let mut days = form_urlencoded::parse(query.as_bytes()).filter(|(name, _)| name == "date");
    let day = days.next().and_then(|(_, day)| day.parse().ok());
    bulk_cancel_page(&staff_ctx, &space, day, None, None).await
}

async fn bulk_cancel_page(
    staff_ctx: &StaffContext,
    space: &str,
    day: Option<LocalDate>,
    sent: Option<(&Form, &Problem)>,
    cleared: Option<(&Form, &BulkCancelled)>,
) -> Shown {
    let ctx = &staff_ctx.ctx;
    let service = ctx.service();
    let read = read(|consistency| service.space(consistency, space)).await?;
    let whole = &read.seen.value;
    if !staff_ctx.manages(&whole.space) {
        return Err(Failure::Forbidden.into());
    }
    let details = &whole.space.details;
    let locale = &ctx.locale;
    let title = locale.say("clear");
    let problem = sent.map(|(_, problem)| problem);
    let now = Instant::from_ms(service.now_ms());
    let tomorrow = dates::local_date(Instant::from_ms(now.as_ms() + DAY_MS), &details.time_zone);
    let path = format!("/admin/spaces/{}/clear", details.slug);
    let halls = whole
        .halls
        .iter()
        .map(|(hall, _)| (hall.id.to_string(), hall.name.to_string()));
    let halls = std::iter::once((String::new(), locale.say("hall-any"))).chain(halls);
    let hall = sent.map(|(form, _)| form.text("hall")).unwrap_or_default();
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } } }
        @if let Some((form, cleared)) = cleared { (outcome(ctx, &path, form, cleared)) }
        form.card.stack method="post" action=(path) data-send {
            (ctx.hidden())
            (trouble(ctx, problem))
            p { (locale.say("clear-why")) }
            (period(ctx, &day.unwrap_or(tomorrow).to_string(), sent))
            (choice("hall", &locale.say("clear-hall"), halls, &hall))
            (Line { name: "notice", label: locale.say("clear-notice"), kind: "text", value: sent.map(|(form, _)| form.text("notice")).unwrap_or_default(), hint: Some(locale.say("clear-notice-hint")), required: false }.show(ctx, problem))
            label.check { input type="checkbox" name="sure" value="yes" required; span { (locale.say("clear-sure")) } }
            button.danger { (locale.say("clear-do")) }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .seen(read.seen.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// What became of it. One entry of the log cancels a bounded number; where there are more, a button goes on from there.
fn outcome(ctx: &PageContext, path: &str, form: &Form, cleared: &BulkCancelled) -> Markup {
    let locale = &ctx.locale;
    html! {
        div.banner.done role="status" {
            strong { (locale.say_with("cleared", &[("count", cleared.cancelled.into())])) }
            @if let Some(at) = cleared.resume_at {
                form method="post" action=(path) data-send {
                    (ctx.hidden())
                    @for name in ["ends_at", "ends_time", "hall", "notice"] { input type="hidden" name=(name) value=(form.text(name)); }
                    input type="hidden" name="sure" value="yes";
                    input type="hidden" name="resume_at" value=(links::instant(at));
                    button.main { (locale.say_with("clear-on", &[("at", moment(ctx, at, &cleared.time_zone).into())])) }
                }
            }
        }
    }
}

/// Cancels bookings, as many as one entry of the log may.
pub(crate) async fn clear(staff_ctx: StaffContext, Path(space): Path<String>, form: Form) -> Shown {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let cleared = async {
        if form.optional("sure").is_none() {
            return Err(Failure::field("/sure", "missing_field", "it is needed"));
        }
        let service = ctx.service();
        let whole = service.space(Consistency::Linearizable, &space).await?;
        let zone = &whole.value.space.details.time_zone;
        let request = ClearingRequest {
            space: space.clone(),
            starts_at: form
                .optional("resume_at")
                .unwrap_or_else(|| moment_of(&form, "starts", zone)),
            ends_at: moment_of(&form, "ends", zone),
            hall: form.optional("hall"),
            zone: None,
            desks: Vec::new(),
            notice: form.optional("notice"),
        };
        let wanted = request.parse()?;
        let keyed = form.write();
        let ask = || {
            let service = ctx.service();
            service.clear(staff, &keyed, wanted.clone())
        };
        write(ask).await.0
    };
    match cleared.await {
        Ok(seen) => {
            bulk_cancel_page(&staff_ctx, &space, None, None, Some((&form, &seen.value))).await
        }
        Err(failure) => {
            let problem = mendable(failure, ctx, &form)?;
            bulk_cancel_page(&staff_ctx, &space, None, Some((&form, &problem)), None).await
        }
    }
}
