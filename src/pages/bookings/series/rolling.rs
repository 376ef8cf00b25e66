//! The parts of a series' page that are about its future.
//!
//! They say how far it is booked, why it has stopped, and which dates do not take place. The forms
//! that put those dates back are here too.

use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{Booking, Gap, Intent, Interruption, Series, SkipReason, StopReason};
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::{Amount, LocalDate, SeriesId, UserId, gate};
use mesto_service::shared::Costs;
use mesto_service::{Caller, Failure};

use super::{describe_rule, done, refusal_page};
use crate::{
    PageResult,
    bookings::sheet::repeat::ALLOW_OVERAGE,
    memberships::{amounts, consent},
    shared::{
        calls::with_retries, context::PageContext, errors, form::Form, locale::Locale, path::PathId,
    },
};

pub(in crate::bookings) fn restore_path(series: SeriesId) -> String {
    format!("/series/{series}/restore")
}

/// Says how far a rolling series is booked, or why it has stopped.
pub(in crate::bookings) fn state(ctx: &PageContext, series: &Series) -> Html {
    let locale = &ctx.locale;
    let Some(intent) = series.intent.as_deref() else {
        return html! {};
    };

    html! {
        @if let Some(reason) = intent.stopped {
            div.banner.moving #series-stopped {
                p { (locale.t_with("series-stopped", &[("code", reason.name().into())])) }
                (change_form(ctx, series.id, ("rolling", "yes"), &locale.t("series-continue"), None))
            }
        } @else if let Some(interruption) = intent.interruption.get() {
            (interrupted(ctx, series.id, interruption))
        } @else if intent.has_undecided_days() {
            @let date = [("date", locale.short_date(intent.booked_until).into())];
            p #series-rolls { (locale.t_with("series-rolls-on", &date)) }
        }
        // An outside customer agrees to nothing, and no date of theirs is skipped for its costs.
        @if series.user != UserId::NOBODY { (costs(ctx, series, intent)) }
    }
}

fn interrupted(ctx: &PageContext, series: SeriesId, interruption: Interruption) -> Html {
    let locale = &ctx.locale;
    let why = match interruption.reason {
        StopReason::Refused(_, refusal) => format!("{}.", reason(locale, Some(refusal))),
        other => locale.t_with("series-obstacle", &[("code", other.name().into())]),
    };
    let from = [("date", locale.short_date(interruption.from).into())];

    html! {
        div.banner.moving #series-stopped {
            p {
                (locale.t_with("series-interrupted", &from)) " " (why)
                @if interruption.is_retried() { " " (locale.t("series-retried")) }
            }
            @if !interruption.is_retried() {
                (change_form(ctx, series, ("rolling", "yes"), &locale.t("series-go-on"), None))
            }
        }
    }
}

/// The consent to the costs of later dates, once a date has needed it. It is asked again when a
/// price has risen since.
fn costs(ctx: &PageContext, series: &Series, intent: &Intent) -> Html {
    let locale = &ctx.locale;
    let id = series.id;
    let has_agreed = intent.accepts_costs.is_some();
    let skipped = first_skipped_for_costs(intent);
    if !ctx.service().is_enabled(gate::RETRIES_REFUSED_DATES) || !has_agreed && skipped.is_none() {
        return html! {};
    }

    let quote = ctx.caller().and_then(|caller| quote_of_skipped(ctx, caller, series));
    let (text, button) = if has_agreed {
        ("series-price-risen", "series-agree-to-price")
    } else {
        ("series-costs-skipped", "series-allow-costs")
    };

    html! {
        div #series-costs {
            @if !has_agreed || quote.is_some() {
                p { (locale.t(text)) }
                @if let Some((date, quote)) = skipped.zip(quote.as_ref()) {
                    p { strong { (locale.short_date(date)) ":" } }
                    (amounts::of_quote(ctx, Some(quote)))
                }
                form method="post" action={ "/series/" (id) "/change" } data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name=(ALLOW_OVERAGE) value="yes";
                    (consent::amount_field(quote.as_ref()))
                    button.small { (locale.t(button)) }
                }
            }
            @if has_agreed {
                @if quote.is_none() { p { (locale.t("series-costs-allowed")) } }
                (change_form(ctx, id, (ALLOW_OVERAGE, "no"), &locale.t("series-refuse-costs"), None))
            }
        }
    }
}

/// The first date that is not booked because it would cost more than was agreed.
fn first_skipped_for_costs(intent: &Intent) -> Option<LocalDate> {
    let gaps =
        intent.gaps_to_retry().filter(|gap| gap.reason.is_some_and(SkipReason::is_for_costs));
    let is_stopped =
        matches!(intent.stop_reason(), Some(StopReason::Refused(_, why)) if why.is_for_costs());
    let stopped_from = intent.interruption.map_or(intent.booked_until, |it| it.from);
    gaps.map(|gap| gap.date).min().or(is_stopped.then_some(stopped_from))
}

/// What that date would cost now, if that needs a consent.
fn quote_of_skipped(ctx: &PageContext, caller: &Caller, series: &Series) -> Option<Quote> {
    let intent = series.intent.as_deref()?;
    let date = first_skipped_for_costs(intent)?;

    // After a consent, the date stays skipped for a moment, until the leader tries it again.
    if intent.accepts_costs.is_some() && !ctx.service().has_new_prices_for(series) {
        return None;
    }
    ctx.service().quote_for_date(caller, series, date).filter(|quote| quote.added > Amount::ZERO)
}

/// Fails if a form agrees to the costs of later dates, and the price has risen since it was shown.
/// The command itself may book nothing, and then no amount would be checked.
pub(super) fn check_shown_price(
    ctx: &PageContext,
    caller: &Caller,
    id: SeriesId,
    form: &Form,
) -> Result<(), Failure> {
    let series = ctx.service().local_series(caller, id);
    let quote = series.and_then(|series| quote_of_skipped(ctx, caller, &series));
    let costs = Costs { quote, ..Costs::default() };
    if costs.exceed(form.write().max_amount) {
        Err(Failure::Costs(Box::new(costs)))
    } else {
        Ok(())
    }
}

/// Lists a member's series that have no upcoming booking to be listed by.
pub(in crate::bookings) fn unbooked_list(ctx: &PageContext, all: &[(Series, String)]) -> Html {
    let locale = &ctx.locale;
    html! {
        @if !all.is_empty() {
            section #unbooked-series {
                h2 { (locale.t("series-unbooked")) }
                ul.meetings {
                    @for (series, desk) in all {
                        li {
                            div {
                                a href={ "/series/" (series.id) } {
                                    (describe_rule(locale, &series.rule))
                                }
                                div.fine { (desk) " · " (next_date(locale, series)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn next_date(locale: &Locale, series: &Series) -> String {
    let intent = series.intent.as_deref().filter(|intent| intent.stop_reason().is_none());
    match intent.and_then(|intent| intent.undecided_dates().next()) {
        Some(date) => locale.t_with("series-next", &[("date", locale.short_date(date).into())]),
        None => locale.t("series-cannot-book"),
    }
}

/// Lists the dates from `today` on that were skipped or left out, each with the button that books
/// it after all. `bookings` are the series' own.
pub(in crate::bookings) fn gaps(
    ctx: &PageContext,
    series: &Series,
    bookings: &[&Booking],
    today: LocalDate,
) -> Html {
    let locale = &ctx.locale;
    let Some(intent) = series.intent.as_deref() else {
        return html! {};
    };
    let gaps = Vec::from_iter(intent.gaps.iter().filter(|gap| gap.date >= today));

    // A date that could not move with the others has kept its booking.
    let is_kept = |gap: &Gap| {
        let stands_for_it = |booking: &&Booking| {
            intent.date_of(booking.id).is_some_and(|date| date.date == gap.date)
        };
        bookings.iter().copied().filter(stands_for_it).any(Booking::is_active)
    };

    // A date that is skipped for its costs may have the reason of one that is over a limit.
    let why = |gap: &Gap| {
        let caller = ctx.caller().filter(|_| gap.reason.is_some_and(SkipReason::is_for_costs));
        let quote = caller.and_then(|it| ctx.service().quote_for_date(it, series, gap.date));
        match quote.filter(|quote| quote.added > Amount::ZERO) {
            Some(Quote { cost, added, .. }) => {
                amounts::with_amount(locale, "series-would-cost", added, cost.currency)
            }
            None => reason(locale, gap.reason),
        }
    };

    html! {
        @if !gaps.is_empty() {
            section #skipped {
                h2 { (locale.t("series-gaps")) }
                ul.meetings {
                    @for gap in gaps {
                        @let date = locale.short_date(gap.date);
                        li {
                            div {
                                strong { (date) }
                                div.fine {
                                    (why(gap))
                                    @if is_kept(gap) { ". " (locale.t("series-gap-kept")) }
                                }
                            }
                            @if !is_kept(gap) {
                                @let field = ("include", &*gap.date.to_string());
                                (change_form(ctx, series.id, field, &locale.t("series-put-back"), Some(&date)))
                            }
                        }
                    }
                }
            }
        }
    }
}

fn reason(locale: &Locale, reason: Option<SkipReason>) -> String {
    let has_code = |code: &&Code| reason.is_some_and(|reason| reason.code() == code.as_str());
    match Code::ALL.iter().find(has_code) {
        Some(code) => errors::title(locale, &Problem::new(*code, "")),
        None => locale.t("series-left-out"),
    }
}

/// A button that changes a series by one field. `about` tells it from others with the same words.
fn change_form(
    ctx: &PageContext,
    series: SeriesId,
    (name, value): (&str, &str),
    words: &str,
    about: Option<&str>,
) -> Html {
    html! {
        form method="post" action={ "/series/" (series) "/change" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name=(name) value=(value);
            button.small aria-label=[about.map(|about| format!("{words}: {about}"))] { (words) }
        }
    }
}

/// Whether the visitor can undo a series' last cancellation, and that would bring a date back.
pub(in crate::bookings) fn can_restore(
    ctx: &PageContext,
    series: &Series,
    bookings: &[&Booking],
) -> bool {
    let cancellation = series.intent.as_ref().and_then(|intent| intent.last_cancellation);
    let Some(cancellation) = cancellation else {
        return false;
    };
    let Some(caller) = ctx.caller() else {
        return false;
    };

    let now_ms = ctx.service().now_ms();
    let comes_back = |booking: &&Booking| {
        booking.cancelled_at.is_some()
            && booking.index == cancellation.index
            && booking.interval.starts().as_ms() > now_ms
    };
    let has_dates = bookings.iter().any(comes_back)
        || series.intent.iter().flat_map(|intent| &intent.gaps).any(|gap| gap.is_restorable)
        || cancellation.former_until != series.rule.until;
    has_dates && (cancellation.actor == caller.actor() || caller.manages(series.space))
}

pub(in crate::bookings) fn restore_button(
    ctx: &PageContext,
    series: &Series,
    bookings: &[&Booking],
) -> Html {
    let path = restore_path(series.id);
    html! {
        @if !ctx.has_undo_in_message(&path) && can_restore(ctx, series, bookings) {
            form method="post" action=(path) data-send {
                (ctx.hidden_fields())
                button { (ctx.locale.t("series-restore")) }
            }
        }
    }
}

/// Undoes the last cancellation. A date that is taken by now stays cancelled, and is listed.
pub(crate) async fn restore(ctx: PageContext, id: PathId<SeriesId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let before = ctx.service().local_series(&caller, id);

    let call = || ctx.service().restore_series(&caller, form.write(), form.channel(), id, true);
    let restored: Result<_, Failure> = with_retries(call).await;
    match restored {
        Ok(restored) => {
            let is_whole = skipped(&restored.value.series) <= before.as_ref().map_or(0, skipped);
            Ok(done(&ctx, id, if is_whole { "restored" } else { "restored-partly" }, false))
        }
        Err(failure) => refusal_page(&ctx, id, &form, failure).await,
    }
}

/// How many dates of a series were refused.
pub(in crate::bookings) fn skipped(series: &Series) -> usize {
    let gaps = series.intent.iter().flat_map(|intent| &intent.gaps);
    gaps.filter(|gap| gap.reason.is_some()).count()
}
