//! Group booking pages: choosing desks near each other, then who sits where.

pub(crate) mod page;

use std::collections::BTreeSet;

use axum::{
    body::Body,
    extract::{Path, RawQuery},
    http::Response,
};
use maud::{Html, html};
use mesto_api::bookings::groups::wire::{GroupRequest, SeatRequest};
use mesto_api::bookings::wire::suggestion::SuggestRequest;
use mesto_api::problem::Problem;
use mesto_booking::model::{Desk, DeskKind, MAX_SEATS};
use mesto_booking::values::DeskId;
use mesto_service::Failure;
use mesto_service::shared::GivenAnswers;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::{NewGroup, Suggestion};

use super::picture;
use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        errors,
        field::Field,
        form::{ANSWER_PREFIX, Form},
        ignored_parameters::IgnoredParams,
        layout::{NavItem, Page, icon},
        links, picker,
    },
    spaces::{DayParams, DayView, DeskState, SelectedTime, when},
};

/// The default number of seats to search for.
const SEATS_OFFERED: usize = 2;

/// A seat as it appears in the form.
#[derive(Default)]
struct SeatLine {
    desk: DeskLine,
    email: String,
    /// The error of this seat, in the reader's language.
    error: Option<String>,
    /// The desks that are free instead, by id and label.
    alternatives: Vec<DeskLine>,
}

/// A desk by id and label.
type DeskLine = (String, String);

/// Shows the suggested desks, or the seat assignment once desks are picked.
pub(crate) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let query = query.unwrap_or_default();
    let mut when = when(&ctx, &space, &query).await?;
    let (seats, picked) = parse_seats(&query, &mut when.params.ignored);

    // Desks beyond the most that a group may have are reported as ignored.
    let mut desks =
        when.day.desks.iter().map(|(desk, _)| desk).filter(|desk| picked.contains(&desk.id));
    let lines: Vec<SeatLine> = desks
        .by_ref()
        .take(MAX_SEATS)
        .map(|desk| SeatLine { desk: desk_line(desk), ..SeatLine::default() })
        .collect();
    for desk in desks {
        when.params.ignored.note("desk", desk.label.as_str());
    }
    if !lines.is_empty() {
        return Ok(seats_page(&ctx, &when, &lines, &GivenAnswers::new(), None));
    }

    let request = SuggestRequest {
        space: when.day.space.details.slug.to_string(),
        starts_at: links::instant(when.time.from),
        ends_at: Some(links::instant(when.time.to)),
        seats,
        hall: when.params.hall.clone(),
        zone: when.params.zone.clone(),
        features: when.params.features.clone(),
    };
    let wanted = request.parse()?;
    let suggested =
        read(|consistency| ctx.service().suggest(&ctx.context, &caller, consistency, &wanted))
            .await?
            .indexed
            .value;

    let main = suggestions(&ctx, &when, seats, &suggested.suggestions);
    let page = Page::new(ctx.locale.t("together"), NavItem::Find, main);
    Ok(page.at_index(when.index, when.stale).show(&ctx))
}

fn desk_line(desk: &Desk) -> DeskLine {
    (desk.id.to_string(), desk.label.to_string())
}

/// How many seats a URL asks for, and which desks it has picked.
fn parse_seats(query: &str, ignored: &mut IgnoredParams) -> (usize, BTreeSet<DeskId>) {
    let mut seats = SEATS_OFFERED;
    let mut picked = BTreeSet::new();
    for (name, value) in form_urlencoded::parse(query.as_bytes()).take(256) {
        match &*name {
            "seats" => {
                let wanted =
                    value.trim().parse().ok().filter(|count| (1..=MAX_SEATS).contains(count));
                seats = ignored.known("together-seats", &value, wanted).unwrap_or(seats);
            }
            "desk" => picked.extend(value.split(' ').filter_map(|id| id.parse::<DeskId>().ok())),
            _ => {}
        }
    }
    (seats, picked)
}

fn path(when: &SelectedTime) -> String {
    format!("/spaces/{}/together", when.day.space.details.slug)
}

fn suggestions(ctx: &PageContext, when: &SelectedTime, seats: usize, found: &[Suggestion]) -> Html {
    let locale = &ctx.locale;
    let day = &when.day;
    let count = |seats: usize| [("count", seats.into())];

    html! {
        div.find-head {
            h1 { (locale.t("together")) " " small { (day.space.details.name) } }
            strong { (when.time.dated(locale, day)) }
        }
        (when.params.ignored.show(locale))
        (wanted_form(ctx, when, seats))

        @if found.is_empty() {
            section.empty { p.lead { (locale.t_with("together-none", &count(seats))) } }
        } @else {
            h2 { (locale.t("together-near")) }
            ol.bookings {
                @for suggestion in found { (suggestion_item(ctx, suggestion)) }
            }
        }

        (pick_form(ctx, when))
    }
}

fn suggestion_item(ctx: &PageContext, suggestion: &Suggestion) -> Html {
    let locale = &ctx.locale;
    let labels = suggestion.desks.iter().map(|desk| desk.label.as_str());
    let labels = sorted_by_name(labels, |label| label).join(", ");
    let ids: Vec<_> = suggestion.desks.iter().map(|desk| desk.id.to_string()).collect();

    html! {
        li.booking {
            div.booking-what { h3 { (labels) } p { (suggestion.hall) } }
            div.booking-do {
                button form="wanted" name="desk" value=(ids.join(" "))
                    aria-label={ (locale.t("together-take")) ": " (labels) }
                {
                    (icon("check")) (locale.t("together-take"))
                }
            }
        }
    }
}

/// The form for the date, the time and the number of seats.
///
/// The buttons that pick desks send this form, so the next page is for the date and time that its
/// fields show.
fn wanted_form(ctx: &PageContext, when: &SelectedTime, seats: usize) -> Html {
    let locale = &ctx.locale;
    let day = &when.day;
    let params = &when.params;
    let view = DayView { ctx, day, params, chosen: Some(when.time), moving: None };

    let date = Field::input("date", "date", locale.t("date"))
        .value(day.date.to_string())
        .attribute("min", day.today)
        .attribute("max", day.last)
        .required(true);
    let seats = Field::input("number", "seats", locale.t("together-seats"))
        .value(seats.to_string())
        .attribute("min", 1)
        .attribute("max", MAX_SEATS)
        .required(true)
        .class("time");

    html! {
        form.filter #wanted method="get" action=(path(when)) {
            (date.show(ctx, None))
            (view.times())
            (seats.show(ctx, None))
            @for (name, value) in [("hall", &params.hall), ("zone", &params.zone)] {
                @if let Some(value) = value { input type="hidden" name=(name) value=(value); }
            }
            @for feature in &params.features { input type="hidden" name="feature" value=(feature); }
            button { (locale.t("show")) }
        }
    }
}

/// Every free desk, to pick by hand.
fn pick_form(ctx: &PageContext, when: &SelectedTime) -> Html {
    let day = &when.day;
    let is_free = |cells: &[_]| when.time.state(day, cells) == DeskState::Free;
    let free: Vec<&Desk> = day
        .desks
        .iter()
        .filter(|(desk, cells)| is_free(cells) && desk.kind() == DeskKind::Desk)
        .map(|(desk, _)| desk)
        .collect();

    html! {
        @if !free.is_empty() {
            details.card {
                summary { (ctx.locale.t("together-pick")) }
                div.stack {
                    @for hall in &day.halls {
                        fieldset.chips {
                            legend { (hall.name) }
                            @for desk in free.iter().filter(|desk| desk.hall == hall.id) {
                                label.chip {
                                    input type="checkbox" form="wanted" name="desk" value=(desk.id);
                                    span { (desk.label) }
                                }
                            }
                        }
                    }
                    button form="wanted" { (ctx.locale.t("go-on")) }
                }
            }
        }
    }
}

/// The form that says who sits at each of the picked desks.
fn seats_page(
    ctx: &PageContext,
    when: &SelectedTime,
    seats: &[SeatLine],
    answers: &GivenAnswers,
    problem: Option<&Problem>,
) -> Response<Body> {
    let locale = &ctx.locale;
    let day = &when.day;
    let ids: Vec<DeskId> = seats.iter().filter_map(|seat| seat.desk.0.parse().ok()).collect();
    let first = day.desks.iter().find(|(desk, _)| ids.first() == Some(&desk.id));
    let hall = first.and_then(|(desk, _)| day.halls.iter().find(|hall| hall.id == desk.hall));
    let count = [("count", seats.len().into())];
    let wanted = DayParams {
        hall: when.params.hall.clone(),
        zone: when.params.zone.clone(),
        features: when.params.features.clone(),
        ..DayParams::at(when.time, &day.space.details.time_zone)
    };
    let suggestions_link = wanted.link(&path(when));

    let main = html! {
        div.confirm {
            section.card {
                p.eyebrow { (day.space.details.name) " · " (when.time.dated(locale, day)) }
                h1 { (locale.t("together-who")) }
                (alert(ctx, problem))
                (when.params.ignored.show(locale))
                p { (locale.t("together-who-why")) }

                form.stack method="post" action="/groups" data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="space" value=(day.space.details.slug);
                    input type="hidden" name="starts_at" value=(links::instant(when.time.from));
                    input type="hidden" name="ends_at" value=(links::instant(when.time.to));
                    @for (number, seat) in seats.iter().enumerate() {
                        (seat_line(ctx, number, seat))
                    }
                    @for (key, value) in answers {
                        input type="hidden" name={ (ANSWER_PREFIX) (key) } value=[value.as_str()];
                    }
                    (super::deadlines::before_booking(ctx, day.space.id, &ids, Some(when.time.from)))
                    button.main { (icon("check")) (locale.t_with("together-book", &count)) }
                }
                p {
                    a href={ (suggestions_link) "&seats=" (seats.len()) } {
                        (locale.t_of("another-desk", DeskKind::Desk, &[]))
                    }
                }
            }
            @if let Some(hall) = hall { (picture(ctx, day, hall, &ids, when.time)) }
        }
    };

    Page::new(locale.t("together"), NavItem::Find, main)
        .status_of(problem)
        .at_index(when.index, when.stale)
        .show(ctx)
}

fn seat_line(ctx: &PageContext, number: usize, seat: &SeatLine) -> Html {
    let locale = &ctx.locale;
    let (id, label) = &seat.desk;
    let with_desk = |id| locale.t_with(id, &[("desk", label.clone().into())]);

    let person = Field::text("email", with_desk("together-email"))
        .value(&seat.email)
        .attribute("id", format!("seat-{number}"))
        .attribute("data-picker", locale.t("picker-nobody"))
        .attribute("placeholder", locale.t("together-self"))
        .attribute("autocapitalize", "none")
        .attribute("spellcheck", "false")
        .error(seat.error.clone())
        .class("picker")
        .hide_label();

    html! {
        div.seat {
            @if seat.alternatives.is_empty() {
                input type="hidden" name="desk" value=(id);
                strong { (label) }
            } @else {
                @let desks = [&seat.desk].into_iter().chain(&seat.alternatives).cloned();
                (Field::select("desk", with_desk("together-instead"), desks, id)
                    .hide_label()
                    .show(ctx, None))
            }
            (person.show(ctx, None))
        }
    }
}

/// Books all the seats of the form, or none.
pub(crate) async fn create(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let request = GroupRequest {
        max_amount: None,
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        seats: seats_of(&form),
        answers: form.answers(),
    };

    let booked = match with_addresses(&ctx, &form).await {
        Ok(wanted) => {
            let call = || ctx.service().book_group(&caller, form.write(), form.channel(), &wanted);
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    match booked {
        Ok(indexed) => Ok(page::done(&ctx, indexed.value, "booked")),
        Err(failure) => conflicts_page(&ctx, &form, &request, failure).await,
    }
}

/// The group that a form asks for, with an address for each name.
async fn with_addresses(ctx: &PageContext, form: &Form) -> Result<NewGroup, Failure> {
    let mut seats = seats_of(form);

    // Every wrong seat is reported at once, so a name that tells nobody does not end the search.
    let mut errors = Vec::new();
    for (number, seat) in seats.iter_mut().enumerate().take(MAX_SEATS) {
        let Some(typed) = seat.email.take() else {
            continue;
        };
        match picker::resolve(ctx, &format!("seats/{number}/email"), &typed).await {
            Ok(address) => seat.email = Some(address),
            Err(Failure::Fields(unknown)) => errors.extend(unknown),
            Err(failure) => return Err(failure),
        }
    }

    let starts_at = form.text("starts_at");
    let ends_at = form.optional("ends_at");
    match (GroupRequest { max_amount: None, starts_at, ends_at, seats, answers: form.answers() })
        .parse()
    {
        Err(Failure::Fields(malformed)) => Err(Failure::Fields([errors, malformed].concat())),
        Ok(_) if !errors.is_empty() => Err(Failure::Fields(errors)),
        parsed => parsed,
    }
}

fn seats_of(form: &Form) -> Vec<SeatRequest> {
    let emails = form.all("email");
    let desks = form.all("desk").iter().enumerate();
    let seat = |(number, desk): (usize, &String)| {
        let email = emails.get(number).map(|email| email.trim());
        SeatRequest {
            desk: desk.clone(),
            email: email.filter(|email| !email.is_empty()).map(str::to_owned),
        }
    };
    desks.map(seat).collect()
}

/// Shows the form again, with each seat's conflict beside it.
async fn conflicts_page(
    ctx: &PageContext,
    form: &Form,
    request: &GroupRequest,
    failure: Failure,
) -> PageResult {
    let parts = match &failure {
        Failure::Refused(refused) => refused.parts.clone(),
        Failure::Fields(_) => Vec::new(),
        _ => return Err(PageError::of_form(failure, ctx, form)),
    };
    let problem = Problem::from(failure);

    let pairs = [
        ("starts_at", request.starts_at.clone()),
        ("ends_at", request.ends_at.clone().unwrap_or_default()),
    ];
    let query = links::with_query("", pairs);
    let when = when(ctx, &form.text("space"), query.trim_start_matches('?')).await?;

    let label = |id: &str| {
        let mut desks = when.day.desks.iter().map(|(desk, _)| desk);
        let desk = desks.find(|desk| desk.id.to_string() == id);
        desk.map_or_default(|desk| desk.label.to_string())
    };
    let lines = request.seats.iter().enumerate().map(|(number, seat)| {
        let pointer = format!("/seats/{number}/");
        let mut errors = problem.errors().iter();
        let error = errors.find(|error| error.pointer.starts_with(&pointer));
        let part = parts.iter().find(|part| usize::from(part.number) == number);
        SeatLine {
            desk: (seat.desk.clone(), label(&seat.desk)),
            email: seat.email.clone().unwrap_or_default(),
            error: part
                .map(|part| errors::of_part(&ctx.locale, part))
                .or_else(|| error.map(|error| errors::field(&ctx.locale, error))),
            alternatives: part.map_or_default(|part| part.alternatives.clone()),
        }
    });
    let lines: Vec<SeatLine> = lines.collect();
    Ok(seats_page(ctx, &when, &lines, &request.answers, Some(&problem)))
}
