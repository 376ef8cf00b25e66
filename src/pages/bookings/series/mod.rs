//! The page of a series: its bookings and people, and cancelling some or all.

pub(crate) mod change;
mod edit;
pub(crate) mod handover;
pub(crate) mod rolling;

use axum::response::Response;
use maud::{Html, html};
use mesto_api::bookings::series::wire::SeriesCancelRequest;
use mesto_api::problem::{Code, Problem};
use mesto_booking::Instant;
use mesto_booking::model::{Booking, Recurrence, Series};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{LocalDate, SeriesId, UserId, gate};
use mesto_service::use_cases::bookings::series::recurrence::rule_message;
use mesto_service::use_cases::{BookingWithPlace, Bound, ShownSeries};
use mesto_service::{Failure, RefusedPart};

use super::groups::page::is_open;
use super::messages::done_to_several;
use super::row;
use super::sheet::in_the_way;
use super::sheet::later_dates::{self, Scope};
use crate::{
    PageError, PageResult,
    meetings::details,
    memberships::consent,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        dates,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
        links,
        locale::Locale,
        path::PathId,
    },
};

/// How many past dates the page lists before the others are folded away.
const PAST_DATES_SHOWN: usize = 3;

/// A form that was refused.
struct Refused<'a> {
    form: &'a Form,
    problem: Problem,
    parts: Vec<RefusedPart>,
}

pub(crate) async fn show(ctx: PageContext, id: PathId<SeriesId>) -> PageResult {
    page(&ctx, id.parse()?, None).await
}

/// Redirects to the page of a series, which says what has been done. With `is_pending`, its dates
/// await approval.
pub(crate) fn done(ctx: &PageContext, series: SeriesId, what: &str, is_pending: bool) -> Response {
    let message_id = if is_pending && matches!(what, "booked" | "changed") {
        "done-requested".to_owned()
    } else {
        format!("done-series-{what}")
    };

    let bookings = ctx.caller().map(|caller| ctx.service().local_series_bookings(caller, series));
    let bookings = bookings.unwrap_or_default();
    let mut flash = Flash::new(ctx.locale.t(&message_id));

    let stored = ctx.caller().and_then(|caller| ctx.service().local_series(caller, series));
    let can_restore =
        |stored: Series| rolling::can_restore(ctx, &stored, &Vec::from_iter(&bookings));
    if matches!(what, "cancelled" | "partly") && stored.is_some_and(can_restore) {
        flash = flash.undo(rolling::restore_path(series), []);
    } else if what == "changed" {
        flash = offer_moving_back(ctx, flash, &bookings);
    }
    done_to_several(ctx, &format!("/series/{series}"), &bookings, what, flash)
}

/// Adds Undo to the message about a change of a series, if that has only moved some of these dates.
pub(super) fn offer_moving_back(ctx: &PageContext, flash: Flash, bookings: &[Booking]) -> Flash {
    match bookings.iter().max_by_key(|booking| booking.index) {
        Some(changed) => super::undo::offer_moving_back(ctx, flash, changed),
        None => flash,
    }
}

async fn page(ctx: &PageContext, id: SeriesId, refused: Option<&Refused<'_>>) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let found = read(|consistency| service.series(&caller, consistency, id)).await?;
    let shown = &found.indexed.value;
    let ShownSeries { series, time_zone, .. } = shown;
    let placed = service.with_places(shown.bookings.clone()).await?;

    let now = Instant::from_ms(service.now_ms());
    let open = Vec::from_iter(placed.iter().filter(|placed| is_open(placed, now)));
    let is_cancellable =
        |placed: &&&BookingWithPlace| !super::deadlines::is_past_deadline(ctx, placed);
    let cancellable = open.iter().filter(is_cancellable).count();

    let locale = &ctx.locale;
    let usual = shown.next_as_usual.as_ref();
    let next = match open.first().map(|placed| &placed.shown.details) {
        Some(own) if usual.is_some_and(|usual| !has_same_texts(own, usual)) => usual,
        own => own.or(shown.next_unbooked.as_ref()),
    };
    let sent = refused.map(|refused| (refused.form, &refused.problem));
    let edit_form = edit::form(ctx, shown, !open.is_empty(), sent).await;
    let all = Vec::from_iter(placed.iter().map(|placed| &placed.shown.details.booking));
    let is_over = |placed: &&BookingWithPlace| placed.shown.details.booking.interval.ends() <= now;
    let (mut earlier, mut listed): (Vec<_>, Vec<_>) = placed.iter().partition(is_over);
    listed.splice(..0, earlier.drain(earlier.len().saturating_sub(PAST_DATES_SHOWN)..));

    let main = html! {
        p.eyebrow { (locale.t("series")) }
        h1 { (describe_rule(locale, &series.rule)) }
        @if let Some(next) = next {
            dl.facts { (super::title::facts(ctx, next)) (details::facts(ctx, next)) }
        }
        @if let Some(first) = open.first() {
            (crate::admin::customers::links_of(ctx, &first.shown.details))
        }
        @if let Some(refused) = refused { (refusal(ctx, refused)) }

        (rolling::state(ctx, series))

        @if next.is_some() || series.goes_on() {
            div.series-edit {
                @if let Some(link) = change_link(series, usual, &open) {
                    a.button href=(link) { (locale.t("series-change")) }
                }
                (edit_form)
                (holiday_form(ctx, id, refused))
                @if service.is_enabled(gate::RETRIES_REFUSED_DATES) && series.user != UserId::NOBODY {
                    (handover::form(ctx, id, sent))
                }
            }
        }
        (rolling::gaps(ctx, series, &all, dates::local_date(now, time_zone)))

        @if !earlier.is_empty() {
            details.card {
                summary { (locale.t_with("series-earlier", &[("count", earlier.len().into())])) }
                ol.bookings { @for placed in earlier { (row(ctx, placed, now)) } }
            }
        }
        ol.bookings { @for placed in listed { (row(ctx, placed, now)) } }

        div.actions {
            (rolling::restore_button(ctx, series, &all))
            @if shown.next_unbooked.is_some() || series.goes_on() {
                (cancel_form(ctx, id, None, &locale.t("series-end")))
            } @else if cancellable > 0 {
                @let label = locale.t_with("series-cancel", &[("count", cancellable.into())]);
                (cancel_form(ctx, id, None, &label))
            }
            a.button href="/bookings" { (locale.t("all-bookings")) }
        }
    };

    let problem = refused.map(|refused| &refused.problem);
    let page = Page::new(locale.t("series"), NavItem::Bookings, main).status_of(problem);
    Ok(page.as_of(&found).show(ctx))
}

/// The sheet that changes all upcoming dates. It begins with a date that is as the series says,
/// because its place is given to the others, and its texts are edited for them.
fn change_link(
    series: &Series,
    usual: Option<&BookingDetails>,
    open: &[&BookingWithPlace],
) -> Option<String> {
    let has_usual_place = |booking: &Booking| {
        let own =
            series.intent.as_ref().and_then(|intent| Some((intent, intent.date_of(booking.id)?)));
        own.is_none_or(|(intent, own)| {
            intent.part_on(own.date).template.describes(own.date, booking)
        })
    };

    let first = &open.first()?.shown.details.booking;
    let all = open.iter().map(|placed| &placed.shown.details);
    let mut in_place = all.filter(|date| has_usual_place(&date.booking));
    let with_usual_texts =
        in_place.clone().find(|date| usual.is_none_or(|usual| has_same_texts(date, usual)));

    Some(match with_usual_texts.or_else(|| in_place.next()) {
        Some(date) if date.booking.id != first.id => later_dates::link(date.booking.id, Scope::All),
        _ => later_dates::link(first.id, Scope::Later),
    })
}

fn has_same_texts(one: &BookingDetails, other: &BookingDetails) -> bool {
    (&one.title, &one.description) == (&other.title, &other.description)
}

/// Says why a form was refused, with the dates that are in the way.
fn refusal(ctx: &PageContext, refused: &Refused<'_>) -> Html {
    html! {
        @if refused.problem.code() == Code::Conflicts {
            div.alert role="alert" { strong { (ctx.locale.t("series-not-changed")) } }
        } @else {
            (alert(ctx, Some(&refused.problem)))
        }
        (in_the_way(ctx, &refused.parts))
    }
}

fn holiday_form(ctx: &PageContext, id: SeriesId, refused: Option<&Refused<'_>>) -> Html {
    let refused = refused.filter(|refused| refused.form.path().ends_with("/cancel"));
    let date = |name: &str, label: &str| {
        Field::input("date", name, ctx.locale.t(label))
            .value(refused.map_or_default(|refused| refused.form.text(name)))
            .required(true)
            .show(ctx, refused.map(|refused| &refused.problem))
    };

    html! {
        details.card open[refused.is_some()] {
            summary { (ctx.locale.t("series-holiday")) }
            form.stack method="post" action={ "/series/" (id) "/cancel" } data-send {
                (ctx.hidden_fields())
                div.side-by-side {
                    (date("from", "series-holiday-first"))
                    (date("until", "series-holiday-last"))
                }
                button.danger { (ctx.locale.t("series-holiday-confirm")) }
            }
        }
    }
}

/// Cancels the series' bookings that can still be cancelled, either all or those within a range.
pub(crate) async fn cancel(ctx: PageContext, id: PathId<SeriesId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    if let Ok((from, until)) = cancel_request(&form).parse() {
        let quote = ctx.service().quote_for_cancelling_series(&caller, id, from, until).await?;
        consent::before_cancelling(&ctx, &form, quote.as_ref(), None)?;
    }

    match cancel_dates(&ctx, id, &form).await {
        Ok(what) => Ok(done(&ctx, id, what, false)),
        Err(failure) => refusal_page(&ctx, id, &form, failure).await,
    }
}

fn cancel_request(form: &Form) -> SeriesCancelRequest {
    SeriesCancelRequest { from: form.optional("from"), until: form.optional("until") }
}

/// Cancels the dates that a form names. Returns `partly` if some of them stay, or else `cancelled`.
async fn cancel_dates(
    ctx: &PageContext,
    id: SeriesId,
    form: &Form,
) -> Result<&'static str, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let (from, until) = cancel_request(form).parse()?;

    let holiday: Option<(LocalDate, LocalDate)> =
        form.text("from").parse().ok().zip(form.text("until").parse().ok());
    if holiday.is_some_and(|(first, last)| last < first) {
        return Err(Failure::field("/until", "before_start", "it is before `from`"));
    }

    let call = || ctx.service().cancel_series(caller, form.write(), id, from, until);
    let series = with_retries(call).await?.value;
    let mut all = series.bookings.iter().map(|shown| &shown.details);

    if let Some((first, last)) = holiday {
        let mut dates = all.clone().map(|details| {
            dates::local_date(details.booking.interval.starts(), &details.time_zone)
        });
        let gaps = series.series.intent.iter().flat_map(|intent| &intent.gaps);
        let is_within = |date: LocalDate| (first..=last).contains(&date);
        let is_later = series.series.intent.as_ref().is_some_and(|intent| {
            intent.is_rolling && last >= intent.until && intent.last_cancellation.is_some()
        });
        if !is_later && !dates.by_ref().chain(gaps.map(|gap| gap.date)).any(is_within) {
            return Err(Failure::field("/until", "no_dates", "the series has no date then"));
        }
    }

    let now = Instant::from_ms(ctx.service().now_ms());
    let has_rest = all.any(|details| {
        let interval = details.booking.interval;
        details.booking.is_active()
            && interval.ends() > now
            && Bound::are_around([from, until], interval.starts(), &details.time_zone)
    });
    Ok(if has_rest { "partly" } else { "cancelled" })
}

/// Shows the series with what is wrong with the form.
pub(super) async fn refusal_page(
    ctx: &PageContext,
    id: SeriesId,
    form: &Form,
    failure: Failure,
) -> PageResult {
    if failure.is_question() {
        return Err(PageError::of_form(failure, ctx, form));
    }

    let problem = Problem::from(failure.clone());
    let parts = match failure {
        Failure::Refused(refused) if problem.code() == Code::Conflicts => refused.parts,
        Failure::Fields(_) => Vec::new(),
        Failure::Refused(_) if problem.code() == Code::OverCapacity => Vec::new(),
        failure => return Err(PageError::of_form(failure, ctx, form)),
    };
    page(ctx, id, Some(&Refused { form, problem, parts })).await
}

/// When it repeats, in words.
pub(crate) fn describe_rule(locale: &Locale, rule: &Recurrence) -> String {
    let name = |day: u8| locale.t(&format!("weekday-{}-short", day + 1));
    let days = Vec::from_iter(rule.weekdays.iter().map(name));
    let months = locale.t_with("series-months", &[("count", rule.interval.into())]);
    let (id, day) = rule_message(rule);
    let values = [
        ("count", rule.interval.into()),
        ("months", months.into()),
        ("day", day.into()),
        ("days", days.join(", ").into()),
    ];

    let words = locale.t_with(id, &values);
    if rule.until == LocalDate::LAST {
        return words;
    }
    let until = ("until", locale.short_date(rule.until).into());
    locale.t_with("series-rule-until", &[("rule", words.into()), until])
}

/// Renders the button that cancels all upcoming occurrences, or those from a given one on.
pub(crate) fn cancel_form(
    ctx: &PageContext,
    id: SeriesId,
    from: Option<Instant>,
    word: &str,
) -> Html {
    html! {
        form method="post" action={ "/series/" (id) "/cancel" } data-send {
            (ctx.hidden_fields())
            @if let Some(from) = from {
                input type="hidden" name="from" value=(links::instant(from));
            }
            button.quiet { (word) }
        }
    }
}
