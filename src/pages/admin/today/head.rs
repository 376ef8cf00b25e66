//! The top of the Today page: the day and the space, Add, the search, and the waiting requests.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::Space;
use mesto_booking::values::LocalDate;
use mesto_service::shared::PersonSearch;
use mesto_service::use_cases::Today;

use super::{PATH, TodayView, waitlist, walk_in};
use crate::admin::people::new_member;
use crate::{
    admin::{layout::space_tabs, meetings::requests},
    bookings::sheet::guest_link,
    meetings::visitors,
    shared::{dates, field::Field, form::Form, layout::icon, links},
};

/// The heading, which opens the choice of another day or space.
pub(super) fn day_and_space(screen: &TodayView<'_>, title: &str, spaces: &[Space]) -> Html {
    let ctx = screen.ctx;
    let space = &screen.today.space;
    let date = ctx.locale.short_date(screen.today.date);
    let space_url = |slug: &str| links::with_query(PATH, [("space", slug.to_owned())]);

    html! {
        details #today-day name="today-head" data-popup {
            summary {
                h1 { (title) (icon("down")) }
                span { @if date != title { (date) " · " } (space.details.name) }
            }
            div.popup {
                (near_days(screen))
                (date_form(screen))
                (space_tabs(ctx, spaces, space.id, space_url))
            }
        }
    }
}

/// The links to the day before, today, tomorrow and the day after.
fn near_days(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let Today { date, today, .. } = &screen.today;
    let url = |from: LocalDate, days| {
        screen.link(|params| {
            params.date = dates::plus_days(from, days).filter(|day| day != today);
            params.tab = None;
            params.list = None;
        })
    };

    html! {
        nav.tabs aria-label=(locale.t("date")) {
            a href=(url(*date, -1)) aria-label=(locale.t("day-before")) { (icon("left")) }
            @for (days, id) in [(0, "date-today"), (1, "date-tomorrow")] {
                @let is_shown = dates::days_between(*today, *date) == Some(days);
                a href=(url(*today, days)) aria-current=[is_shown.then_some("date")] {
                    (locale.t(id))
                }
            }
            a href=(url(*date, 1)) aria-label=(locale.t("day-after")) { (icon("right")) }
        }
    }
}

fn date_form(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let date = Field::input("date", "date", locale.t("date"))
        .value(screen.today.date.to_string())
        .required(true)
        .hide_label();

    html! {
        form method="get" action=(PATH) {
            input type="hidden" name="space" value=(screen.params.space);
            (date.show(screen.ctx, None))
            button { (locale.t("show")) }
        }
    }
}

/// The ways to add somebody to the day. `sent` is a walk-in form that was refused.
pub(super) fn add(screen: &TodayView<'_>, sent: Option<(&Form, &Problem)>) -> Html {
    let ctx = screen.ctx;
    let space = &screen.today.space;

    html! {
        details #today-add name="today-head" open[sent.is_some()] data-popup {
            summary.button.main { (icon("plus")) (ctx.locale.t("today-add")) }
            div.popup {
                @if screen.is_today() && !screen.today.halls.is_empty() {
                    (walk_in::form(screen, sent))
                }
                div.other-ways {
                    a href=(screen.book_url(None)) { (ctx.locale.t("book-for")) }
                    a href=(screen.book_url(Some(("for", "customer".to_owned())))) { (ctx.locale.t("book-for-customer")) }
                    (guest_link(ctx, space, None, None))
                    (visitors::link(ctx, space))
                    (waitlist::link(screen))
                    @if ctx.admin().is_ok() {
                        a href=(new_member::PATH) { (ctx.locale.t("new-member")) }
                    }
                }
            }
        }
    }
}

pub(super) fn search(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let words = Field::input("search", "q", locale.t("today-search"))
        .value(&screen.params.q)
        .attribute("placeholder", locale.t("today-search-short"))
        .attribute("maxlength", PersonSearch::MAX_CHARS)
        .hide_label();

    html! {
        form #today-search method="get" action=(PATH) role="search"
            aria-label=(locale.t("today-search"))
        {
            @for (name, value) in screen.params.pairs() {
                @if name != "q" && !value.is_empty() {
                    input type="hidden" name=(name) value=(value);
                }
            }
            (words.show(screen.ctx, None))
            button aria-label=(locale.t("show")) { (icon("search")) }
        }
    }
}

pub(super) fn waiting_requests(screen: &TodayView<'_>) -> Html {
    html! {
        @if screen.requests > 0 {
            a #today-requests href=(requests::PATH) {
                (screen.ctx.locale.t_with("today-requests", &[("count", screen.requests.into())]))
                (icon("right"))
            }
        }
    }
}
