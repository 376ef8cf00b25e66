//! The page of a series: its bookings and people, and cancelling some or all.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::series::SeriesCancelRequest,
    problem::{Code, Problem},
};
use mesto_booking::{
    Instant,
    bookings::recurrence::{Frequency, MonthDay, Recurrence, Weekdays},
    ids::SeriesId,
    query::BookingDetails,
};
use mesto_service::{
    Failure, RefusedPart,
    bookings::{series::ShownSeries, series_change::Bound},
};

use super::{
    group_page::is_open,
    row,
    sheet::{in_the_way, later_dates},
};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, with_retries},
        context::PageContext,
        dates,
        form::Form,
        input::{Input, alert},
        layout::{NavItem, Page, icon, redirect},
        links,
        locale::Locale,
    },
};

/// A form that was refused.
struct Refused<'a> {
    form: &'a Form,
    problem: Problem,
    parts: Vec<RefusedPart>,
}

pub(crate) async fn show(
    ctx: PageContext,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let note = links::parameter(&query.unwrap_or_default(), "done");
    page(&ctx, series_id(&id)?, note.as_deref(), None).await
}

async fn page(
    ctx: &PageContext,
    id: SeriesId,
    note: Option<&str>,
    refused: Option<&Refused<'_>>,
) -> PageResult {
    let (caller, service, locale) = (ctx.member()?.caller, ctx.service(), &ctx.locale);
    let found = read(|consistency| service.series(&caller, consistency, id)).await?;
    let ShownSeries { series, bookings, .. } = found.indexed.value;
    let placed = service.with_places(bookings).await?;
    let now = Instant::from_ms(service.now_ms());
    let open = Vec::from_iter(placed.iter().filter(|placed| is_open(placed, now)));
    // The URL may be revisited later, so show the note only if it is still true.
    let note = note.filter(|it| {
        *it == "cancelled" || matches!(*it, "booked" | "changed" | "partly") && !open.is_empty()
    });
    let problem = refused.map(|it| &it.problem);
    let is_pending = open.iter().any(|it| it.shown.details.booking.is_pending());
    let main = html! {
        @if let Some(note) = note {
            div.banner.done role="status" { (icon("check")) strong { (locale.t(&if is_pending && matches!(note, "booked" | "changed") { "done-requested".to_owned() } else { format!("done-series-{note}") })) }
                @if note == "cancelled" { (super::promoted_after(ctx, &caller, &placed)) }
                @if let Some(first) = placed.first().filter(|_| note == "booked") { (super::undo::button(ctx, &first.shown.details.booking)) } }
        }
        p.eyebrow { (locale.t("series")) }
        h1 { (describe_rule(locale, &series.rule)) }
        @if let Some(next) = open.first() { dl.facts {
            (super::title::facts(ctx, &next.shown.details)) (crate::meetings::details::facts(ctx, &next.shown.details))
        } }
        @if problem.is_some_and(|it| it.code() == Code::Conflicts) { div.alert role="alert" { strong { (locale.t("series-not-changed")) } } }
        @else { (alert(ctx, problem)) }
        @if let Some(refused) = refused { (in_the_way(ctx, &refused.parts)) }
        @if !open.is_empty() {
            div.series-edit { @if let Some(next) = open.iter().map(|it| &it.shown.details.booking).find(|it| it.interval.starts() > now) {
                a.button href=(later_dates::link(next.id)) { (locale.t("series-change")) }
            } (holiday_form(ctx, id, refused)) }
        }
        ol.bookings { @for placed in &placed { (row(ctx, placed, now)) } }
        div.actions {
            @let count = open.iter().filter(|it| !super::terms::is_past_deadline(ctx, it)).count();
            @if count > 0 { (cancel_form(ctx, id, None, &locale.t_with("series-cancel", &[("count", count.into())]))) }
            a.button href="/bookings" { (locale.t("all-bookings")) }
        }
    };
    let status = problem.map(|it| it.code().status()).unwrap_or_default();
    let page = Page::new(locale.t("series"), NavItem::Bookings, main).status(status);
    Ok(page.at_index(found.indexed.index, found.stale).show(ctx))
}

/// An input with its name, type and message, which shows what was sent.
fn input(
    ctx: &PageContext,
    (name, kind, label): (&str, &str, &str),
    refused: Option<&Refused<'_>>,
) -> Markup {
    let input = Input {
        name,
        label: ctx.locale.t(label),
        kind,
        complete: "off",
        value: refused.map(|it| it.form.text(name)).unwrap_or_default(),
        hint: None,
        required: true,
    };
    html! { div { (input.show(ctx, refused.map(|it| &it.problem))) } }
}

fn holiday_form(ctx: &PageContext, id: SeriesId, refused: Option<&Refused<'_>>) -> Markup {
    let refused = refused.filter(|it| it.form.path().ends_with("/cancel"));
    html! {
        details.card open[refused.is_some()] { summary { (ctx.locale.t("series-holiday")) }
            form.stack method="post" action={ "/series/" (id) "/cancel" } data-send {
                (ctx.hidden_fields())
                div.columns {
                    (input(ctx, ("from", "date", "series-holiday-first"), refused))
                    (input(ctx, ("until", "date", "series-holiday-last"), refused))
                }
                button.danger { (ctx.locale.t("series-holiday-confirm")) }
            }
        }
    }
}

/// Cancels the series' bookings that can still be cancelled, either all or those within a range.
pub(crate) async fn cancel(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let (caller, id, write) = (ctx.member()?.caller, series_id(&id)?, form.write());
    let request =
        SeriesCancelRequest { from: form.optional("from"), until: form.optional("until") };
    let cancelled = async {
        let (from, until) = request.parse()?;
        with_retries(|| ctx.service().cancel_series(&caller, &write, id, from, until)).await
    };
    let holiday = form.text("from").parse().ok().zip(form.text("until").parse().ok());
    let result = cancelled.await.and_then(|series| {
        let bookings = series.value.bookings.iter().map(|it| &it.details);
        let (from, until) = request.parse()?;
        let is_meant = |it: &BookingDetails| {
            Bound::are_around([from, until], it.booking.interval.starts(), &it.time_zone)
        };
        let now = Instant::from_ms(ctx.service().now_ms());
        let stays = |it: &BookingDetails| {
            it.booking.is_active() && it.booking.interval.ends() > now && is_meant(it)
        };
        let has_rest = bookings.clone().any(stays);
        let mut dates =
            bookings.map(|it| dates::local_date(it.booking.interval.starts(), &it.time_zone));
        match holiday {
            Some((first, last)) if !dates.any(|it| it >= first && it <= last) => {
                Err(Failure::field("/until", "no_dates", "the series has no date then"))
            }
            _ if has_rest => Ok("partly"),
            _ => Ok("cancelled"),
        }
    });
    after(&ctx, id, &form, result).await
}

/// Shows the series with the note that `result` names, or with what is wrong with the form.
pub(super) async fn after(
    ctx: &PageContext,
    id: SeriesId,
    form: &Form,
    result: Result<&str, Failure>,
) -> PageResult {
    let failure = match result {
        Ok(note) => return Ok(redirect(&format!("/series/{id}?done={note}"), Vec::new())),
        Err(failure) if failure.is_question() => {
            return Err(PageError::of_form(failure, ctx, form));
        }
        Err(failure) => failure,
    };
    let problem = Problem::from(failure.clone());
    let parts = match failure {
        Failure::Refused(refused) if problem.code() == Code::Conflicts => refused.parts,
        Failure::Fields(_) => Vec::new(),
        Failure::Refused(_) if problem.code() == Code::OverCapacity => Vec::new(),
        failure => return Err(PageError::of_form(failure, ctx, form)),
    };
    page(ctx, id, None, Some(&Refused { form, problem, parts })).await
}

/// When it repeats, in words.
fn describe_rule(locale: &Locale, rule: &Recurrence) -> String {
    let days = rule.weekdays.iter().map(|day| locale.t(&format!("weekday-{}-short", day + 1)));
    let days: Vec<String> = days.collect();
    let (every, day) = match rule.frequency {
        Frequency::Weekly => ("series-weekly", 0),
        Frequency::Daily if rule.weekdays == Weekdays::ALL => ("series-daily", 0),
        Frequency::Daily => ("series-daily-on", 0),
        Frequency::Monthly(_, MonthDay::Date(day)) => ("series-monthly", day),
        Frequency::Monthly(_, MonthDay::Weekday(nth)) => ("series-monthly-on", nth),
    };
    let months = locale.t_with("series-months", &[("count", rule.interval.into())]);
    locale.t_with(
        every,
        &[
            ("count", rule.interval.into()),
            ("months", months.into()),
            ("day", day.max(0).into()),
            ("days", days.join(", ").into()),
            ("until", locale.short_date(rule.until).into()),
        ],
    )
}

/// Renders the button that cancels all upcoming occurrences, or those from a given one on.
pub(crate) fn cancel_form(
    ctx: &PageContext,
    id: SeriesId,
    from: Option<Instant>,
    word: &str,
) -> Markup {
    html! {
        form method="post" action={ "/series/" (id) "/cancel" } data-send {
            (ctx.hidden_fields())
            @if let Some(from) = from { input type="hidden" name="from" value=(links::instant(from)); }
            button.quiet { (word) }
        }
    }
}

pub(super) fn series_id(text: &str) -> Result<SeriesId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("series"))
}
