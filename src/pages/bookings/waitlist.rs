//! Waitlist pages: joining, the position in the list, confirming a hold, and leaving.

use std::collections::BTreeSet;

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_api::{
    bookings::wire::waitlist::WaitRequest,
    problem::{Code, Problem},
};
use mesto_booking::model::{Desk, DeskKind, Hall, NewInfo, Person};
use mesto_booking::query::Fallback;
use mesto_booking::values::{Amenity, Amount, DeskId, Month, Slug, WaitId, gate};
use mesto_booking::{Instant, Interval, Refusal};
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{BookingWithPlace, Day, WaitWithPlace};
use mesto_service::{Failure, Write};

use super::{conflict_page, is_anothers, tabs};
use crate::{
    PageError, PageResult,
    memberships::amounts,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        dates, errors,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page, icon},
        links,
        path::PathId,
    },
    spaces::{SelectedTime, another_desk, feature_name, features, when},
};

/// The page of a member's entries.
pub(super) const PATH: &str = "/waitlist";

const MOVE_BOOKING: &str = "move_booking";

/// The URL of the page that joins the list, for one desk and a time.
pub(crate) fn wait_link(slug: &Slug, desk: &str, from: &str, to: &str) -> String {
    let pairs = [("desk", desk), ("starts_at", from), ("ends_at", to)];
    let pairs = pairs.map(|(name, value)| (name, value.to_owned()));
    links::with_query(&format!("/spaces/{slug}/wait"), pairs)
}

/// Shows the form for joining a waitlist.
pub(crate) async fn join_form(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    ctx.member()?;
    let query = query.unwrap_or_default();
    let mut when = when(&ctx, &space, &query).await?;
    if !when.day.books_running || !ctx.service().is_enabled(gate::WAITS_FOR_THE_REST) {
        when.time = when.time.not_started(&when.day);
    }

    let desk_id: Option<DeskId> = links::parameter(&query, "desk").and_then(|id| id.parse().ok());
    let desk = when.day.desks.iter().map(|(desk, _)| desk).find(|desk| Some(desk.id) == desk_id);

    let main = join_main(&ctx, &when, desk, &Form::of_query(&ctx, &query));
    let page = Page::new(ctx.locale.t("wait-title"), NavItem::Find, main);
    Ok(page.at_index(when.index, when.stale).show(&ctx))
}

fn join_main(ctx: &PageContext, when: &SelectedTime, desk: Option<&Desk>, query: &Form) -> Html {
    let locale = &ctx.locale;
    let day = &when.day;
    let details = &day.space.details;

    // Without a desk, the URL gives the hall and the kind. Failing that, the kind is the first that
    // the hall has.
    let hall = desk.map(|desk| desk.hall).or_else(|| when.params.hall.as_ref()?.parse().ok());
    let in_hall = day
        .desks
        .iter()
        .map(|(desk, _)| desk)
        .filter(|desk| hall.is_none_or(|hall| hall == desk.hall));
    let kind = desk
        .map(Desk::kind)
        .or(when.params.kind)
        .or(in_hall.map(Desk::kind).min())
        .unwrap_or_default();

    html! {
        section.narrow {
            h1 { (locale.t("wait-title")) }
            p { (locale.t("wait-why")) }
            dl.facts {
                dt { (locale.t("when")) }
                dd { strong { (when.time.dated(locale, day)) } }
                dt { (locale.t("where")) }
                dd { (details.name) }
            }

            form.stack method="post" action="/waitlist" data-send {
                (ctx.hidden_fields())
                input type="hidden" name="space" value=(details.slug);
                input type="hidden" name="starts_at" value=(links::instant(when.time.from));
                input type="hidden" name="ends_at" value=(links::instant(when.time.to));
                input type="hidden" name="kind" value=(kind.name());
                (choices(ctx, day, desk, kind, query))

                (super::deadlines::before_booking(
                    ctx,
                    day.space.id,
                    &Vec::from_iter(desk.map(|desk| desk.id)),
                    None,
                ))
                button.main { (icon("clock")) (locale.t("wait-join")) }
            }

            p {
                a href=(another_desk(&day.space, when.time, hall, None)) {
                    (locale.t_of("another-desk", kind, &[]))
                }
            }
        }
    }
}

/// The fields that say which desks will do, and what happens when one is free. `form` has the
/// choices so far, or the filters of the page that led here.
pub(super) fn choices(
    ctx: &PageContext,
    day: &Day,
    desk: Option<&Desk>,
    kind: DeskKind,
    form: &Form,
) -> Html {
    let locale = &ctx.locale;
    let mut places = Vec::from_iter(desk.map(|desk| {
        let label = [("desk", desk.label.to_string().into())];
        (format!("desk:{}", desk.id), locale.t_of("wait-desk", kind, &label))
    }));
    places.extend(day.halls.iter().flat_map(|hall| places_in(ctx, day, hall, kind)));

    let filter = |name| form.optional(name).map(|id| format!("{name}:{id}"));
    let chosen = form.optional("where").or_else(|| filter("zone")).or_else(|| filter("hall"));
    let chosen = chosen.filter(|chosen| places.iter().any(|(value, _)| value == chosen));
    let chosen = chosen.or_else(|| places.first().map(|(value, _)| value.clone()));
    let which = Field::select("where", locale.t("wait-which"), places, &chosen.unwrap_or_default());
    let holds = form.text("how") == "hold";

    // Only a form that was sent has `how`, and then the box is as it was left.
    let moves = !form.has("how") || form.has(MOVE_BOOKING);
    let moves = Field::checkbox(MOVE_BOOKING, locale.t("wait-move"), moves);

    html! {
        (which.show(ctx, None))
        @if desk.is_none() { (amenity_choice(ctx, day, kind, form.all("feature"))) }

        fieldset {
            legend { (locale.t("wait-how")) }
            label.check {
                input type="radio" name="how" value="book" checked[!holds];
                span { (locale.t("wait-book")) }
            }
            label.check {
                input type="radio" name="how" value="hold" checked[holds];
                span { (locale.t("wait-hold")) }
            }
        }
        @if ctx.service().is_enabled(gate::KNOWS_FALLBACKS) { (moves.show(ctx, None)) }
    }
}

/// The options for a hall and its zones, as far as they have the kind that is waited for.
fn places_in(ctx: &PageContext, day: &Day, hall: &Hall, kind: DeskKind) -> Vec<(String, String)> {
    let desks = day.desks.iter().map(|(desk, _)| desk);
    let desks = desks.filter(|desk| desk.hall == hall.id && desk.kind() == kind);
    let zones: BTreeSet<_> = desks.map(|desk| desk.zone).collect();
    if zones.is_empty() {
        return Vec::new();
    }

    let any = |place: String| ctx.locale.t_of("wait-any", kind, &[("place", place.into())]);
    let mut places = vec![(format!("hall:{}", hall.id), any(hall.name.to_string()))];

    let offered_zones = hall.zones.iter().filter(|zone| zones.contains(&Some(zone.id)));
    for zone in sorted_by_name(offered_zones, |zone| zone.name.as_str()) {
        places.push((format!("zone:{}", zone.id), any(format!("{}, {}", zone.name, hall.name))));
    }
    places
}

/// Renders the choice of required amenities.
fn amenity_choice(ctx: &PageContext, day: &Day, kind: DeskKind, ticked: &[String]) -> Html {
    let desks = day.desks.iter().map(|(desk, _)| desk);
    let desks = desks.filter(|desk| desk.kind() == kind);
    let all: BTreeSet<&Amenity> = desks.flat_map(|desk| &desk.features).collect();

    html! {
        @if !all.is_empty() {
            fieldset.chips {
                legend { (ctx.locale.t("features")) }
                @for feature in sorted_by_name(all, |feature| feature.as_str()) {
                    label.chip {
                        input type="checkbox" name="feature" value=(feature)
                            checked[ticked.contains(&feature.to_string())];
                        span { (icon(feature.as_str())) (feature_name(ctx, feature)) }
                    }
                }
            }
        }
    }
}

/// Joins the list from its own page.
pub(crate) async fn join(ctx: PageContext, form: Form) -> PageResult {
    ctx.member()?;
    let failure = match enter(&ctx, &form, form.write(), NewInfo::default()).await {
        Ok(flash) => return Ok(flash.at(&ctx, PATH, "")),
        Err(failure) => failure,
    };

    // Somebody who wants to wait while a desk is free is offered that desk.
    let problem = Problem::from(failure.clone());
    let free = problem.member("desk").and_then(serde_json::Value::as_str).map(str::to_owned);
    match free.or_else(|| place_id(&form, "desk")) {
        _ if problem.code() == Code::AlreadyWaiting => {
            Ok(Flash::refusal(errors::title(&ctx.locale, &problem)).at(&ctx, PATH, ""))
        }
        Some(desk) if matches!(failure, Failure::Refused(_)) => {
            let place = (desk, form.text("starts_at"), form.text("ends_at"));
            conflict_page(&ctx, &form, failure, &place, None).await
        }
        _ => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// The id in the field `where`, which holds `desk:ID`, `zone:ID` or `hall:ID`, if it is of this
/// kind.
fn place_id(form: &Form, kind: &str) -> Option<String> {
    form.text("where").strip_prefix(kind)?.strip_prefix(':').map(str::to_owned)
}

/// Joins the list for the place and the time of a form, and returns the message that says so. The
/// booking will have the title and the people of `info`.
pub(super) async fn enter(
    ctx: &PageContext,
    form: &Form,
    write: &Write,
    info: NewInfo,
) -> Result<Flash, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let request = WaitRequest {
        space: form.optional("space"),
        desk: place_id(form, "desk"),
        zone: place_id(form, "zone"),
        hall: place_id(form, "hall"),
        features: form.all("feature").to_vec(),
        kind: form.optional("kind"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        hold: form.text("how") == "hold",
        move_booking: form.has(MOVE_BOOKING),
        answers: form.answers(),
        ..WaitRequest::default()
    };
    let mut wanted = request.parse()?;
    wanted.info = info;

    let service = ctx.service();
    let space = request.space.as_deref();
    with_retries(|| service.join_waitlist(caller, write, form.channel(), space, &wanted)).await?;
    Ok(Flash::new(ctx.locale.t("done-joined")).named("joined"))
}

/// Shows the member's waitlist entries.
pub(crate) async fn list(ctx: PageContext) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let read = read(|consistency| service.waits_with_places(&caller, consistency)).await?;
    let waits = &read.indexed.value;

    let locale = &ctx.locale;
    let main = html! {
        div.page-head { h1 { (locale.t("waitlist")) } (tabs(&ctx, "waiting")) }
        @if waits.is_empty() {
            section.empty {
                p.lead { (locale.t("waitlist-empty")) }
                a.button.main href="/find" { (locale.t("nav-find")) }
            }
        }
        ol.bookings { @for wait in waits { (row(&ctx, wait)) } }
    };
    Ok(Page::new(locale.t("waitlist"), NavItem::Bookings, main).as_of(&read).show(&ctx))
}

fn row(ctx: &PageContext, placed: &WaitWithPlace) -> Html {
    let locale = &ctx.locale;
    let wait = &placed.waiting.wait;
    let zone = &placed.waiting.time_zone;
    let interval: Interval = wait.placements.interval();
    let date = dates::local_date(interval.starts(), zone);
    let wanted: Vec<Amenity> = wait.wanted.features.iter().cloned().collect();
    let details = &placed.waiting.details;
    let people = Vec::from_iter(details.attendees.iter().map(Person::label));
    let will_hold = wait.hold || interval.starts().as_ms() <= ctx.service().now_ms();
    let limit = wait.max_amount.get().map(|amount| {
        if amount == Amount::ZERO {
            return locale.t("amount-only-if-free");
        }
        let currency = ctx.service().currency_in(Month::of(date));
        amounts::with_amount(locale, "amount-at-most", amount, currency)
    });

    html! {
        li.booking.now[placed.held.is_some()] {
            div.booking-date aria-hidden="true" {
                b { (date.day()) }
                span { (locale.t(&format!("month-{}-short", date.month()))) }
            }

            div.booking-what {
                h2 { (ctx.interval(interval, zone)) }
                p {
                    strong { (place(ctx, placed)) }
                    " · " (placed.space.details.name)
                    @if !wanted.is_empty() { " · " (features(ctx, &wanted).join(", ")) }
                }
                @if let Some(title) = &details.title { p.user-text { (title) } }
                @if !people.is_empty() { p.fine.user-text { (people.join(", ")) } }
                @if let Some(limit) = limit { p.fine { (limit) } }
                @match (&placed.held, wait.held) {
                    (Some(held), Some(hold)) => p { (held_until(ctx, held, hold.until)) },
                    _ if placed.is_blocked => p.fine { (locale.t("wait-closed")) },
                    _ => p.fine {
                        (locale.t_with("wait-place", &[("count", placed.waiting.position.into())]))
                        " · "
                        @match placed.fallback {
                            Some(Fallback::Moves) => (locale.t("wait-will-move")),
                            Some(Fallback::Stays) => (ctx.email_text("wait-will-tell", &[])),
                            None if will_hold => (locale.t("wait-will-hold")),
                            None => (locale.t("wait-will-book")),
                        }
                    },
                }
            }

            div.booking-do {
                @if placed.held.is_some() { (confirm_form(ctx, wait.id)) }
                (leave_form(
                    ctx,
                    wait.id,
                    if placed.held.is_some() { "wait-give-back" } else { "wait-leave" },
                ))
            }
        }
    }
}

/// Describes the place that the entry waits for.
fn place(ctx: &PageContext, placed: &WaitWithPlace) -> String {
    if let Some(desk) = &placed.desk {
        return desk.label.to_string();
    }

    let zone =
        placed.hall.zones.iter().find(|zone| Some(zone.id) == placed.waiting.wait.wanted.zone);
    let hall = placed.hall.name.as_str();
    let place = zone.map_or(hall.to_owned(), |zone| format!("{}, {hall}", zone.name));
    let kind = placed.waiting.wait.wanted.kind();
    ctx.locale.t_of("wait-any", kind, &[("place", place.into())])
}

/// Describes the held desk and the hold's expiry. For time that has begun, it adds what confirming
/// would charge.
pub(crate) fn held_until(ctx: &PageContext, placed: &BookingWithPlace, until: Instant) -> String {
    let locale = &ctx.locale;
    let details = &placed.shown.details;
    let time = locale.time(until, &details.time_zone);
    let desk = placed.desk.label.to_string();
    let id = if is_anothers(ctx, placed) { "wait-held-of-guest" } else { "wait-held" };
    let held = locale.t_with(id, &[("desk", desk.into()), ("time", time.into())]);

    if details.booking.charged().starts().as_ms() > ctx.service().now_ms() {
        return held;
    }
    format!("{held} · {}", super::running::charged_time(ctx, details))
}

/// Renders the button that confirms a hold.
pub(crate) fn confirm_form(ctx: &PageContext, wait: WaitId) -> Html {
    html! {
        form method="post" action={ "/waitlist/" (wait) "/confirm" } data-send {
            (ctx.hidden_fields())
            button.main.small { (icon("check")) (ctx.locale.t("wait-confirm")) }
        }
    }
}

/// Renders the button that leaves the waitlist, labelled with the message `label`.
pub(crate) fn leave_form(ctx: &PageContext, wait: WaitId, label: &str) -> Html {
    html! {
        form method="post" action={ "/waitlist/" (wait) "/leave" } data-send {
            (ctx.hidden_fields())
            button.quiet { (ctx.locale.t(label)) }
        }
    }
}

/// Leaves the waitlist.
pub(crate) async fn leave(ctx: PageContext, id: PathId<WaitId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let call = || ctx.service().leave_waitlist(&caller, form.write(), id);
    match with_retries(call).await {
        Ok(_) => Ok(Flash::new(ctx.locale.t("done-left")).named("left").at(&ctx, PATH, "")),
        Err(failure) if matches!(failure.refusal(), Some(Refusal::NotFound(_))) => {
            Ok(Flash::refusal(ctx.locale.t("wait-over")).at(&ctx, PATH, ""))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Confirms a hold.
pub(crate) async fn confirm(ctx: PageContext, id: PathId<WaitId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    let call = || ctx.service().confirm_hold(&caller, form.write(), id);
    match with_retries(call).await {
        Ok(indexed) => Ok(super::done(&ctx, &indexed.value.details.booking, "booked", false)),
        Err(failure) if matches!(failure.refusal(), Some(Refusal::NotFound(_))) => {
            Ok(Flash::refusal(ctx.locale.t("hold-over")).at(&ctx, PATH, ""))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
