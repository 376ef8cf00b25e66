//! The pages on which people without an account request a room.

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::{
    extract::ClientAddress,
    meetings::wire::request::RoomRequest,
    problem::{Code, Problem},
};
use mesto_booking::model::{Desk, Space};
use mesto_booking::values::{DeskId, HOUR_MS, LocalDate, TimeZoneName, UserId};
use mesto_booking::{Instant, Interval};
use mesto_service::Failure;
use mesto_service::shared::schedule::at_clock;
use mesto_service::use_cases::{NewRequest, PublicRoom, PublicRooms};

use super::questions;
use crate::{
    PageError, PageResult,
    admin::mailbox,
    memberships::amounts,
    shared::{
        alert::alert,
        calls::read,
        context::PageContext,
        date_bar, dates, day_bar, errors,
        field::Field,
        form::Form,
        layout::{NavItem, Page, redirect},
        links,
        locale::Locale,
    },
};

fn path(space: &str) -> String {
    format!("/spaces/{}/request", links::encoded(space))
}

/// The page on which the public asks for one room.
pub(crate) fn link(space: &Space, room: DeskId) -> String {
    links::with_query(&path(space.details.slug.as_str()), [("desk", room.to_string())])
}

/// A room's photo, description and day.
fn about(ctx: &PageContext, room: &PublicRoom, zone: &TimeZoneName) -> Html {
    let open = room
        .slots
        .first()
        .zip(room.slots.last())
        .and_then(|((first, _), (last, _))| Interval::new(first.starts(), last.ends()).ok());
    let taken = room.slots.iter().filter(|(_, is_free)| !is_free).map(|(slot, _)| *slot);
    let free = free_times(room);

    html! {
        p.fine { (crate::spaces::traits(ctx, &room.desk).join(", ")) }
        (crate::rooms::about(ctx, &room.desk))
        @if let Some(open) = open { (day_bar::show(&ctx.locale, zone, open, taken, None)) }
        @if free.is_empty() {
            p { (ctx.locale.t("request-not-free")) }
        } @else {
            p { @for time in &free { span.tag.free { (ctx.locale.span(*time, zone)) } " " } }
        }
    }
}

/// The stretches of time in which a room is free.
fn free_times(room: &PublicRoom) -> Vec<Interval> {
    let mut times: Vec<Interval> = Vec::new();
    for (slot, _) in room.slots.iter().filter(|(_, is_free)| *is_free) {
        let before = times.pop_if(|time| time.ends() == slot.starts());
        times.extend(Interval::new(before.map_or(slot.starts(), Interval::starts), slot.ends()));
    }
    times
}

pub(crate) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    page(&ctx, &space, &|name| links::parameter(&query, name).unwrap_or_default(), None).await
}

/// Renders the list of rooms, or the request form of the chosen one. `value` reads the query, or
/// the form that was refused.
async fn page(
    ctx: &PageContext,
    space: &str,
    value: &(dyn Fn(&str) -> String + Sync),
    sent: Option<(&Form, Option<&Problem>)>,
) -> PageResult {
    // A time that was dragged in the calendar arrives as clock times, and sets the date.
    let locale = &ctx.locale;
    let clock_times = ["local_start", "local_end"].map(|name| dates::clock_time(&value(name)));
    let date = clock_times[0].map(|(date, _)| date).or_else(|| date_bar::date_in(value));

    let found = read(|consistency| ctx.service().public_rooms(consistency, space, date)).await?;
    let all = &found.indexed.value;
    let dragged = clock_times
        .map(|time| time.and_then(|(date, minute)| at_clock(&all.time_zone, date, minute)));
    let chosen = all.rooms.iter().find(|room| room.desk.id.to_string() == value("desk"));

    let title = locale.t_with("request-title", &[("space", all.name.to_string().into())]);
    let main = html! {
        h1 { (title) }
        @if !can_confirm(ctx) { p.alert { (locale.t("request-no-mail")) } }
        @if let Some(room) = chosen {
            section.narrow.roomy {
                h2 { (room.desk.label) }
                (alert(ctx, sent.and_then(|(_, problem)| problem)))
                (request_form(ctx, (space, all), (room, dragged), sent))
                p { a href=(list_link(space, all.date)) { (locale.t("back")) } }
            }
        } @else {
            (room_list(ctx, space, all))
        }
    };

    let problem = sent.and_then(|(_, problem)| problem);
    Ok(Page::new(title, NavItem::Elsewhere, main).status_of(problem).as_of(&found).show(ctx))
}

/// The address of the list of rooms on a date.
fn list_link(space: &str, date: LocalDate) -> String {
    links::with_given(&path(space), [("date", date.to_string())])
}

/// The choice of a date, and a card for each room.
fn room_list(ctx: &PageContext, space: &str, all: &PublicRooms) -> Html {
    let locale = &ctx.locale;
    let day_after = dates::plus_days(all.date, 1).unwrap_or(all.date);
    let date = Field::input("date", "date", locale.t("date"))
        .value(all.date.to_string())
        .attribute("min", all.today)
        .required(true);

    html! {
        p.lead { (locale.t_with("request-why", &[("city", locale.city(&all.time_zone).into())])) }
        form.find-room #request-date method="get" action=(path(space)) {
            (date.show(ctx, None))
            button.small { (locale.t("show")) }
            a.button.small href=(list_link(space, day_after)) { (locale.t("day-after")) }
        }

        h2 { (locale.date(all.date)) }
        div.cards {
            @for room in &all.rooms {
                section.card {
                    h3 { (room.desk.label) }
                    (price(ctx, &room.desk, all.date))
                    (about(ctx, room, &all.time_zone))
                    // The button sends the date that the field shows, applied or not.
                    @if !free_times(room).is_empty() {
                        button.main form="request-date" name="desk" value=(room.desk.id)
                            aria-label={ (locale.t("request-ask")) ": " (room.desk.label) }
                        {
                            (locale.t("request-ask"))
                        }
                    }
                }
            }
        }
    }
}

/// The net price that an outside customer pays for a room, if it has one.
fn price(ctx: &PageContext, room: &Desk, date: LocalDate) -> Html {
    let price = amounts::room_price(ctx, UserId::NOBODY, room, date);
    html! {
        @if let Some(price) = price {
            p.room-price { (ctx.locale.t_with("amount-net", &[("amount", price.into())])) }
        }
    }
}

/// The form that asks for one room. `from` and `to` are the times to preselect, if any were
/// dragged.
fn request_form(
    ctx: &PageContext,
    (space, all): (&str, &PublicRooms),
    (room, [from, to]): (&PublicRoom, [Option<Instant>; 2]),
    sent: Option<(&Form, Option<&Problem>)>,
) -> Html {
    let locale = &ctx.locale;
    let problem = sent.and_then(|(_, problem)| problem);
    let typed = |name: &str| sent.map_or_default(|(form, _)| form.text(name));

    let free = room.slots.iter().filter(|(_, is_free)| *is_free).map(|(slot, _)| *slot);
    let time = |at| (links::instant(at), locale.time(at, &all.time_zone));

    // Unless the times are given, offer up to an hour from the first free time.
    let from = from.or_else(|| free.clone().next().map(Interval::starts));
    let run = free_times(room).into_iter().find(|time| from.is_some_and(|at| time.contains(at)));
    let within_hour = |at: &Instant| {
        run.zip(from).is_some_and(|(run, from)| *at <= run.ends().min(from.plus_ms(HOUR_MS)))
    };
    let ends = free.clone().map(Interval::ends).filter(|end| Some(*end) > from);
    let to = to.or_else(|| ends.clone().filter(within_hour).max()).or_else(|| ends.min());
    let chosen = |name, usual: Option<Instant>| match sent {
        Some((form, _)) => on_date(form, name, &all.time_zone),
        None => usual.map_or_default(links::instant),
    };

    let starts = free.clone().map(|slot| time(slot.starts()));
    let start = Field::select("starts_at", locale.t("from"), starts, &chosen("starts_at", from))
        .error(problem.and_then(|problem| start_error(locale, problem)));
    let ends = free.map(|slot| time(slot.ends()));
    let end = Field::select("ends_at", locale.t("to"), ends, &chosen("ends_at", to))
        .error(problem.and_then(|problem| end_error(locale, room, problem)));

    let contact = |field: Field| {
        let name = field.name().to_owned();
        field.value(typed(&name)).attribute("autocomplete", name).required(true).show(ctx, problem)
    };
    let given = sent.map_or_default(|(form, _)| questions::given(form, &room.questions));

    html! {
        form.stack method="post" action=(path(space)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="desk" value=(room.desk.id);
            (date_bar::show(ctx, all.date, all.today))
            div #request-day data-part {
                (about(ctx, room, &all.time_zone))
                div.side-by-side { (start.show(ctx, None)) (end.show(ctx, None)) }
                (price(ctx, &room.desk, all.date))
            }

            (contact(Field::text("name", locale.t("name"))))
            (contact(Field::email("email", locale.t("email"))))
            (questions::inputs(ctx, &room.questions, true, &given, problem))
            button.main { (locale.t("request-send")) }
            (crate::shared::legal_links::beside_button(ctx))
        }
    }
}

fn has_error_at(problem: &Problem, pointer: &str) -> bool {
    problem.errors().iter().any(|error| error.pointer == pointer)
}

/// What is wrong with a request's start, if that is why it was refused.
fn start_error(locale: &Locale, problem: &Problem) -> Option<String> {
    match problem.code() {
        Code::SlotTaken | Code::DeskBlocked => Some(locale.t("request-taken")),
        Code::BufferRequired
        | Code::Closed
        | Code::InThePast
        | Code::OffGrid
        | Code::OutsideOpeningHours
        | Code::TooFarAhead
        | Code::TooShortNotice => Some(errors::title(locale, problem)),
        // The list of times is empty on a date without free time.
        _ => has_error_at(problem, "/starts_at").then(|| locale.t("request-not-free")),
    }
}

/// What is wrong with a request's end, with the limit that it breaks.
fn end_error(locale: &Locale, room: &PublicRoom, problem: &Problem) -> Option<String> {
    let with_length = |id, slots: Option<u16>| {
        let (slot, _) = room.slots.first()?;
        let length = locale.length(slot.length_ms() * u64::from(slots?));
        Some(locale.t_with(id, &[("time", length.into())]))
    };

    match problem.code() {
        Code::TooLong => with_length("request-longest", room.rules.longest_slots),
        Code::TooShort => with_length("request-shortest", room.rules.shortest_slots),
        _ => has_error_at(problem, "/ends_at").then(|| locale.t("request-end-first")),
    }
}

/// A time of the form on the date that the form shows. The form's lists of times may be those of
/// another day.
fn on_date(form: &Form, name: &str, zone: &TimeZoneName) -> String {
    let moved = || {
        let [starts, at] =
            ["starts_at", name].map(|field| links::instant_in_query(&form.text(field)));
        date_bar::moved_to(form.text("date").parse().ok()?, zone, starts?, at?)
    };
    moved().map_or_else(|| form.text(name), links::instant)
}

pub(crate) async fn create(
    ctx: PageContext,
    ClientAddress(client): ClientAddress,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let service = ctx.service();
    if date_bar::is_browsing(&|name| form.text(name)) {
        return page(&ctx, &space, &|name| form.text(name), Some((&form, None))).await;
    }

    let PublicRooms { rooms, time_zone, .. } =
        service.public_rooms(mesto_service::Consistency::LOCAL, &space, None).await?.value;
    let room = rooms
        .iter()
        .find(|room| room.desk.id.to_string() == form.text("desk"))
        .ok_or(Failure::NotFound("desk"))?;

    let request = RoomRequest {
        desk: form.text("desk"),
        starts_at: on_date(&form, "starts_at", &time_zone),
        ends_at: Some(on_date(&form, "ends_at", &time_zone)).filter(|time| !time.is_empty()),
        name: form.text("name"),
        email: form.text("email"),
        answers: questions::given(&form, &room.questions),
    };

    let requested = async {
        let wanted = NewRequest { language: Some(ctx.locale.language.into()), ..request.parse()? };
        service.request_room(&ctx.context, client, form.channel(), &space, &wanted).await
    };
    match requested.await {
        Ok(_) => Ok(redirect("/requests/sent", Vec::new())),
        Err(
            failure @ (Failure::Fields(_)
            | Failure::Questions(_)
            | Failure::Refused(_)
            | Failure::MailOff),
        ) => {
            page(&ctx, &space, &|name| form.text(name), Some((&form, Some(&failure.into())))).await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// The page after a request was sent, which says to look for the email.
pub(crate) async fn sent(ctx: PageContext) -> PageResult {
    let (title, why) = if can_confirm(&ctx) {
        ("request-sent", "request-sent-why")
    } else {
        ("problem-mail-off", "request-no-mail")
    };
    let title = ctx.locale.t(title);
    let main = html! {
        section.narrow {
            h1 { (title) }
            p.lead { (ctx.locale.t(why)) }
            @if ctx.service().has_example_emails() { (mailbox::note(&ctx)) }
        }
    };
    Ok(Page::new(title, NavItem::Elsewhere, main).show(&ctx))
}

/// Whether the email that confirms a request can be read anywhere.
pub(crate) fn can_confirm(ctx: &PageContext) -> bool {
    ctx.service().has_mail_server() || ctx.service().has_example_emails()
}
