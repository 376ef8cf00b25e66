//! Recurring booking pages: the form for a new series, with its conflicts.

use crate::meetings::details::Asked;
use axum::{
    extract::{Path, RawQuery},
    http::StatusCode,
};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::series::SeriesRequest,
    problem::{Code, Problem},
};
use mesto_booking::Instant;
use mesto_booking::spaces::desk_kind::DeskKind;
use mesto_booking::{
    bookings::group_and_series::MAX_OCCURRENCES, ids::DeskId, spaces::calendar::LocalDate,
    spaces::layout::Desk,
};
use mesto_service::{Failure, RefusedPart, bookings::series::NewSeries};

use super::week::Week;
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates, errors,
        form::Form,
        input::{Input, alert, choice},
        layout::{NavItem, Page, icon, redirect},
        links,
    },
    spaces::{SelectedTime, another_desk, when},
};

pub(super) const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
/// The repeat options: the name in forms and messages, the frequency and the interval.
const FREQUENCIES: [(&str, &str, u8); 5] = [
    ("week", "week", 1),
    ("fortnight", "week", 2),
    ("day", "day", 1),
    ("month", "month", 1),
    ("month-weekday", "month", 1),
];
/// The number of days from the first date to the suggested end.
const DAYS_OFFERED: i32 = 27;

/// The source of the form's values: the last submission with its result, or a working week.
#[derive(Default)]
struct Sent<'a> {
    form: Option<&'a Form>,
    problem: Option<&'a Problem>,
    parts: &'a [RefusedPart],
    week: Option<&'a Week>,
}

impl Sent<'_> {
    fn text(&self, name: &str) -> Option<String> {
        self.form.and_then(|form| form.optional(name))
    }

    /// Whether a weekday, counted from Monday, is ticked in a series that begins on `first`.
    fn has_weekday(&self, first: LocalDate, number: usize) -> bool {
        let dates = self
            .week
            .map_or(std::slice::from_ref(&first), |week| &week.dates);
        match self.form {
            Some(form) => form
                .all("weekday")
                .iter()
                .any(|sent| sent == WEEKDAYS[number]),
            None => dates
                .iter()
                .any(|date| usize::from(date.weekday()) == number),
        }
    }

    /// Returns the excluded dates, including those that had conflicts.
    fn except(&self) -> Vec<String> {
        let before = self.form.map_or(&[][..], |form| form.all("except"));
        let found = self.parts.iter().filter_map(|part| {
            let (interval, zone) = part.when.as_ref()?;
            Some(dates::local_date(interval.starts(), zone).to_string())
        });
        before.iter().cloned().chain(found).collect()
    }
}

/// The page that asks when it repeats. With `week` it offers a working day until Friday, and a choice of desks and times.
pub(crate) async fn form(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    ctx.member()?;
    let query = query.unwrap_or_default();
    let mut when = when(&ctx, &space, &query).await?;
    let param = |name: &str| {
        let mut pairs = form_urlencoded::parse(query.as_bytes());
        let pair = pairs.find(|(own, _)| own == name);
        pair.map(|(_, value)| value.into_owned())
    };
    let mut desk = param("desk").unwrap_or_default();
    let week = match param("week") {
        Some(_) => Week::from(&ctx, &when.day, desk.parse().ok(), None).await?,
        None => None,
    };
    if let Some(week) = &week {
        (when.time, desk) = (week.time, week.desks[0].id.to_string());
    }
    let sent = Sent {
        week: week.as_ref(),
        ..Sent::default()
    };
    form_page(&ctx, &when, &desk, &sent).await
}

async fn form_page(
    ctx: &PageContext,
    when: &SelectedTime,
    desk: &str,
    sent: &Sent<'_>,
) -> PageResult {
    let id: DeskId = desk.parse().map_err(|_| Failure::NotFound("desk"))?;
    let mut desks = when.day.desks.iter().map(|(desk, _)| desk);
    let desk = desks.find(|desk| desk.id == id);
    let desk = desk.ok_or(Failure::NotFound("desk"))?;
    let main = form_main(ctx, when, (desk, &Asked::at(ctx, id).await), sent);
    let status = sent
        .problem
        .map_or(StatusCode::OK, |problem| problem.code().status());
    Ok(Page::new(ctx.locale.t("series-title"), NavItem::Find, main)
        .status(status)
        .at_index(when.index, when.stale)
        .show(ctx))
}

fn form_main(
    ctx: &PageContext,
    when: &SelectedTime,
    (desk, asked): (&Desk, &Asked),
    sent: &Sent<'_>,
) -> Markup {
    let (locale, day) = (&ctx.locale, &when.day);
    let until =
        dates::plus_days(day.date, DAYS_OFFERED).map_or(day.last, |date| date.min(day.last));
    let friday = sent.week.and_then(|week| week.dates.last());
    let until = friday.copied().unwrap_or(until);
    let until = Input {
        name: "until",
        label: locale.t("series-until"),
        kind: "date",
        complete: "off",
        value: sent.text("until").unwrap_or_else(|| until.to_string()),
        hint: Some(locale.t_with("series-until-hint", &[("max", MAX_OCCURRENCES.into())])),
        required: true,
    };
    let is_refused = !sent.parts.is_empty();
    html! {
        section.card.series {
            p.eyebrow { (day.space.details.name) }
            h1 { @if sent.week.is_none() { (desk.label) } @else { (locale.t("working-week")) } ", " (when.time.span(locale, day)) }
            (alert(ctx, sent.problem))
            (in_the_way(ctx, sent.parts))
            form.stack method="post" action="/series" data-send data-applies {
                (ctx.hidden_fields())
                // Enter in a field presses the first button, which must be the one that books.
                button.vh tabindex="-1" aria-hidden="true" {}
                input type="hidden" name="space" value=(day.space.details.slug);
                @if let Some(week) = sent.week {
                    label.field { span { (locale.t("series-desk")) }
                        select name="desk" {
                            @let chosen = desk.id;
                            @for desk in &week.desks {
                                option value=(desk.id) selected[desk.id == chosen] { (desk.label)
                                    @if let Some(hall) = day.halls.iter().find(|hall| hall.id == desk.hall) { " · " (hall.name) } }
                            }
                        }
                    }
                    (week_times(ctx, when, week))
                } @else {
                    input type="hidden" name="desk" value=(desk.id);
                    input type="hidden" name="starts_at" value=(links::instant(when.time.from));
                    input type="hidden" name="ends_at" value=(links::instant(when.time.to));
                }
                @for date in sent.except() { input type="hidden" name="except" value=(date); }
                p { (locale.t_with("series-first", &[("date", locale.date(day.date).into())])) }
                (frequency(ctx, when, sent))
                (until.show(ctx, sent.problem))
                @if asked.is_room && ctx.service().has_invitations() {
                    (super::title::title_input(ctx, &sent.text("title").unwrap_or_default(), sent.problem))
                    (asked.inputs(ctx, sent.form, sent.problem))
                } @else { (asked.question_inputs(ctx, sent.form, sent.problem)) }
                (asked.approval_note(ctx, "approval-needed"))
                (super::terms::before_booking(ctx, day.space.id, &[desk.id], Some(when.time.from)))
                p #total role="status" { (total(ctx, when, desk.kind(), sent, &until.value)) }
                button.small name="apply" value="yes" formnovalidate { (locale.t("series-recount")) }
                button.main { (icon("check")) (locale.t(if is_refused { "series-without" } else if asked.needs_approval { "request-confirm-booking" } else { "series-book" })) }
            }
            p { a href=(another_desk(&day.space, when.time, Some(desk.hall), None)) { (locale.t_of("another-desk", desk.kind(), &[])) } }
        }
    }
}

fn week_times(ctx: &PageContext, when: &SelectedTime, week: &Week) -> Markup {
    let (locale, day) = (&ctx.locale, &when.day);
    let slots = day.first_slots().iter().map(|slot| slot.interval);
    let slots = slots.filter(|slot| slot.starts() >= week.open.from && slot.ends() <= week.open.to);
    let option = |at| {
        (
            links::instant(at),
            locale.time(at, &day.space.details.time_zone),
        )
    };
    html! {
        input type="hidden" name="week" value="1";
        div.day-choices {
            (choice("starts_at", &locale.t("from"), slots.clone().map(|it| option(it.starts())), &links::instant(when.time.from)))
            (choice("ends_at", &locale.t("to"), slots.map(|it| option(it.ends())), &links::instant(when.time.to)))
        }
    }
}

/// The number of bookings that the form asks for, their length together, and what is left of the member's allowance. Days on
/// which the desk is closed may make it fewer.
fn total(
    ctx: &PageContext,
    when: &SelectedTime,
    kind: DeskKind,
    sent: &Sent<'_>,
    until: &str,
) -> String {
    let (locale, first, except) = (&ctx.locale, when.day.date, sent.except());
    let every = sent.text("every").unwrap_or_else(|| "week".to_owned());
    let request = SeriesRequest {
        desk: DeskId::from_number(0).to_string(),
        starts_at: links::instant(when.time.from),
        until: Some(until.to_owned()),
        ..repeating(&every, first, |number| sent.has_weekday(first, number))
    };
    let dates = request
        .parse()
        .map(|it| it.pattern.dates(first))
        .unwrap_or_default();
    let is_booked = |date: &&LocalDate| {
        until.parse().is_ok_and(|until| **date <= until) && !except.contains(&date.to_string())
    };
    let count = dates.iter().filter(is_booked).count();
    let length_ms = when.time.to.ms_since(when.time.from) * count as u64;
    let total = locale.t_with(
        "series-total",
        &[
            ("count", count.into()),
            ("time", locale.length(length_ms).into()),
        ],
    );
    match when.day.allowance_ms.get(&kind).copied() {
        Some(left) => format!(
            "{total} {}",
            locale.t_with("series-left", &[("time", locale.length(left).into())])
        ),
        None => total,
    }
}

/// How often, and on which days of the week.
fn frequency(ctx: &PageContext, when: &SelectedTime, sent: &Sent<'_>) -> Markup {
    let (locale, day) = (&ctx.locale, &when.day);
    let chosen = sent.text("every");
    let chosen = chosen.as_deref().unwrap_or("week");
    html! {
        label.field { span { (locale.t("series-every")) }
            select name="every" {
                @for (name, ..) in FREQUENCIES {
                    option value=(name) selected[name == chosen] { (locale.t(&format!("series-every-{name}"))) }
                }
            }
        }
        (weekday_chips(ctx, |number| sent.has_weekday(day.date, number)))
    }
}

/// `is_ticked` takes a weekday's number from Monday.
pub(super) fn weekday_chips(ctx: &PageContext, is_ticked: impl Fn(usize) -> bool) -> Markup {
    html! { fieldset.chips { legend { (ctx.locale.t("series-weekdays")) }
        @for (number, name) in WEEKDAYS.iter().enumerate() {
            label.chip {
                input type="checkbox" name="weekday" value=(name) checked[is_ticked(number)];
                span { (ctx.locale.t(&format!("weekday-{}-short", number + 1))) }
            }
        }
    } }
}

/// Renders every refused occurrence with its reason and alternatives.
pub(super) fn in_the_way(ctx: &PageContext, parts: &[RefusedPart]) -> Markup {
    let locale = &ctx.locale;
    html! {
        @if !parts.is_empty() {
            ul.in-the-way {
                @for part in parts {
                    li {
                        @if let Some((interval, zone)) = &part.when {
                            strong { (locale.short_date(dates::local_date(interval.starts(), zone))) } " "
                        }
                        (errors::of_part(locale, part))
                        @if !part.alternatives.is_empty() {
                            @let labels: Vec<&str> = part.alternatives.iter().map(|(_, label)| label.as_str()).collect();
                            span.fine { " " (locale.t_with("series-free-then", &[("desks", labels.join(", ").into())])) }
                        }
                    }
                }
            }
        }
    }
}

/// Books it for every time, or for none.
pub(crate) async fn create(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    if form.optional("apply").is_some() {
        return form_again(&ctx, &form, None, &[]).await;
    }
    let keyed = form.write();
    let booked = match series_of(&ctx, &form).await {
        Ok(wanted) => {
            let service = ctx.service();
            let call = || service.book_series(&caller, &keyed, form.channel(), &wanted);
            write(call).await.0
        }
        Err(failure) => Err(failure),
    };
    match booked {
        Ok(indexed) => Ok(redirect(
            &format!("/series/{}?done=booked", indexed.value.series.id),
            Vec::new(),
        )),
        Err(failure) => conflicts_page(&ctx, &form, failure).await,
    }
}

async fn series_of(ctx: &PageContext, form: &Form) -> Result<NewSeries, Failure> {
    let (slug, id) = (form.text("space"), form.text("desk").parse::<DeskId>().ok());
    let whole = read(|consistency| ctx.service().space(ctx.viewer(), consistency, &slug)).await?;
    let whole = whole.indexed.value;
    let starts_at = links::instant_in_query(&form.text("starts_at")).unwrap_or(Instant::EPOCH);
    let first = dates::local_date(starts_at, &whole.space.details.time_zone);
    let is_ticked = |number: usize| form.all("weekday").iter().any(|it| it == WEEKDAYS[number]);
    let mut request = SeriesRequest {
        desk: form.text("desk"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        except: form.all("except").to_vec(),
        until: form.optional("until"),
        answers: Asked::at(ctx, id.unwrap_or(DeskId::from_number(0)))
            .await
            .answers(form),
        ..repeating(&form.text("every"), first, is_ticked)
    };
    let info = Asked::info(form)?;
    if form.text("every") != "day" {
        return Ok(NewSeries {
            info,
            ..request.parse()?
        });
    }
    // "Every day" is each day on which the desk can be booked. Its zone may have other hours and closures than the space.
    let mut desks = whole.halls.iter().flat_map(|(_, desks)| desks);
    let zone = desks
        .find(|desk| Some(desk.id) == id)
        .and_then(|desk| desk.zone);
    let rules = zone.and_then(|zone| whole.zone_rules.get(&zone));
    let details = whole.space.for_zone(rules).details;
    let is_open = |number: &usize| !details.opening_hours.of_weekday(*number).is_empty();
    let open = (0..WEEKDAYS.len()).filter(is_open);
    let open: Vec<String> = open.map(|number| WEEKDAYS[number].to_owned()).collect();
    request.weekdays = (!open.is_empty()).then_some(open);
    let mut wanted = NewSeries {
        info,
        ..request.parse()?
    };
    wanted
        .except
        .extend(details.closures.iter().map(|it| it.date));
    Ok(wanted)
}

/// The part of a request that says how it repeats. `is_ticked` takes a weekday's number from Monday.
fn repeating(every: &str, first: LocalDate, is_ticked: impl Fn(usize) -> bool) -> SeriesRequest {
    let frequency = FREQUENCIES.iter().find(|(name, ..)| *name == every);
    let is_wanted = |number: &usize| match every {
        "day" | "month" => false,
        "month-weekday" => *number == usize::from(first.weekday()),
        _ => is_ticked(*number),
    };
    let weekdays = Vec::from_iter(
        (0..WEEKDAYS.len())
            .filter(is_wanted)
            .map(|it| WEEKDAYS[it].to_owned()),
    );
    SeriesRequest {
        every: frequency.map(|(_, unit, _)| (*unit).to_owned()),
        interval: frequency.map(|(.., interval)| *interval),
        weekdays: (!weekdays.is_empty()).then_some(weekdays),
        ..SeriesRequest::default()
    }
}

/// Shows the form again, with every conflicting occurrence.
async fn conflicts_page(ctx: &PageContext, form: &Form, failure: Failure) -> PageResult {
    let parts = match &failure {
        Failure::Refused(refused) => refused.parts.clone(),
        Failure::Fields(_) | Failure::Questions(_) => Vec::new(),
        _ => return Err(PageError::of_form(failure, ctx, form)),
    };
    let problem = Problem::from(failure);
    if !matches!(
        problem.code(),
        Code::Conflicts | Code::InvalidFields | Code::OverCapacity
    ) {
        return Err(problem.into());
    }
    form_again(ctx, form, Some(&problem), &parts).await
}

async fn form_again(
    ctx: &PageContext,
    form: &Form,
    problem: Option<&Problem>,
    parts: &[RefusedPart],
) -> PageResult {
    let [starts, mut ends] = ["starts_at", "ends_at"].map(|name| form.text(name));
    // A start that was moved past the end takes the end along.
    if let Some((from, to)) = links::instant_in_query(&starts).zip(links::instant_in_query(&ends))
        && to <= from
    {
        ends.clear();
    }
    let query = links::with_given("", [("starts_at", starts), ("ends_at", ends)]);
    let when = when(ctx, &form.text("space"), query.trim_start_matches('?')).await?;
    let mut desk = form.text("desk");
    let week = match form.optional("week") {
        Some(_) => Week::from(ctx, &when.day, desk.parse().ok(), Some(when.time)).await?,
        None => None,
    };
    if let Some(week) = week
        .as_ref()
        .filter(|week| week.desks.iter().all(|it| it.id.to_string() != desk))
    {
        desk = week.desks[0].id.to_string();
    }
    let sent = Sent {
        form: Some(form),
        problem,
        parts,
        week: week.as_ref(),
    };
    form_page(ctx, &when, &desk, &sent).await
}
