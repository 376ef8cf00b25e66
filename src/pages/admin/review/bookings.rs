//! The bookings and series of a review, by what happens to them.

use std::collections::HashMap;

use maud::{Html, html};
use mesto_service::use_cases::{AffectedBooking, AffectedSeries, BookingEffect, Review};

use crate::bookings::series::describe_rule;
use crate::shared::context::PageContext;

/// The most bookings and series under one heading.
const MAX_LISTED: usize = 200;

/// Each effect, with the message of its heading.
const EFFECTS: [(BookingEffect, &str); 4] = [
    (BookingEffect::Cancelled, "review-cancelled"),
    (BookingEffect::Uncovered, "review-uncovered"),
    (BookingEffect::Restored, "review-restored"),
    (BookingEffect::Booked, "review-booked"),
];

pub(super) fn show(ctx: &PageContext, review: &Review) -> Html {
    let locale = &ctx.locale;
    let ending: Vec<_> = review.series.iter().filter(|series| series.ends).collect();

    html! {
        @for (effect, heading) in EFFECTS { (of_effect(ctx, review, effect, heading)) }

        @if !ending.is_empty() {
            section data-effect="series_ends" {
                h2 { (locale.t_with("review-series-end", &[("count", ending.len().into())])) }
                ul.rows {
                    @for series in ending.iter().take(MAX_LISTED) { (ending_series(ctx, series)) }
                    (more(ctx, ending.len()))
                }
            }
        }
        @if review.bookings.is_empty() && ending.is_empty() {
            p.fine { (locale.t("review-no-bookings")) }
        }
    }
}

fn of_effect(ctx: &PageContext, review: &Review, effect: BookingEffect, heading: &str) -> Html {
    let bookings: Vec<_> = review.bookings.iter().filter(|it| it.effect == effect).collect();
    if bookings.is_empty() {
        return html! {};
    }

    let entries = by_series(&bookings);
    html! {
        section data-effect=(effect.name()) {
            h2 { (ctx.locale.t_with(heading, &[("count", bookings.len().into())])) }
            @if effect == BookingEffect::Uncovered {
                p.fine { (ctx.locale.t("review-uncovered-why")) }
            }
            ul.rows {
                @for dates in entries.iter().take(MAX_LISTED) { (entry(ctx, review, dates)) }
                (more(ctx, entries.len()))
            }
        }
    }
}

/// The dates of each series together, and every other booking alone.
fn by_series<'a>(bookings: &[&'a AffectedBooking]) -> Vec<Vec<&'a AffectedBooking>> {
    let mut entries: Vec<Vec<_>> = Vec::new();
    let mut positions = HashMap::new();

    for booking in bookings.iter().copied() {
        let position = match booking.shown.details.booking.series {
            Some(series) => *positions.entry(series).or_insert(entries.len()),
            None => entries.len(),
        };
        match entries.get_mut(position) {
            Some(dates) => dates.push(booking),
            None => entries.push(vec![booking]),
        }
    }
    entries
}

/// One booking, or a series that opens to its dates.
fn entry(ctx: &PageContext, review: &Review, dates: &[&AffectedBooking]) -> Html {
    let locale = &ctx.locale;
    let Some(first) = dates.first() else {
        return html! {};
    };

    let details = &first.shown.details;
    let series = review.series.iter().find(|it| Some(it.series.id) == details.booking.series);
    let name = html! {
        strong.user-text {
            @if let Some(title) = &details.title { (title) " · " }
            (details.desk_label)
        }
        " " span.user-text { (first.member) }
        @if details.booking.is_guest() { " " span.tag { (locale.t("guest")) } }
    };

    html! {
        li {
            @if let Some(series) = series {
                details {
                    summary {
                        (name) " "
                        span.tag {
                            (locale.t_with("review-date-count", &[("count", dates.len().into())]))
                        }
                        br;
                        span.fine {
                            (describe_rule(locale, &series.series.rule)) ". "
                            @if series.ends { (locale.t("review-it-ends")) }
                            @else { (locale.t("review-it-goes-on")) }
                        }
                    }
                    ul { @for date in dates { li { (when(ctx, date)) } } }
                }
            } @else {
                span { (name) }
                (when(ctx, first))
            }
        }
    }
}

/// A booking's time, as a link that leaves the review open.
fn when(ctx: &PageContext, affected: &AffectedBooking) -> Html {
    let details = &affected.shown.details;
    let time = ctx.interval(details.booking.interval, &details.time_zone);

    html! {
        // A booking for somebody on the waitlist does not exist yet.
        @if affected.effect == BookingEffect::Booked {
            span { (time) }
        } @else {
            a href={ "/bookings/" (details.booking.id) } target="_blank" { (time) }
        }
    }
}

fn ending_series(ctx: &PageContext, affected: &AffectedSeries) -> Html {
    html! {
        li {
            span.user-text { strong { (affected.desk) } " " (affected.member) }
            a href={ "/series/" (affected.series.id) } target="_blank" {
                (describe_rule(&ctx.locale, &affected.series.rule))
            }
        }
    }
}

/// Counts the entries that a list leaves out.
fn more(ctx: &PageContext, total: usize) -> Html {
    let hidden = total.saturating_sub(MAX_LISTED);
    html! {
        @if hidden > 0 {
            li { (ctx.locale.t_with("review-and-more", &[("count", hidden.into())])) }
        }
    }
}
