//! The rows of the Today page.
//!
//! Each has initials, a name, a line with the place and the time, and at most one button. What is
//! needed less often is folded behind the name.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::User;
use mesto_service::shared::ListedBooking;
use mesto_service::use_cases::SuggestedPerson;

use super::{TodayView, groups::Group, visitors::Visit};
use crate::bookings::arrival;
use crate::{
    admin::{bookings::occupant_name, cancel, layout::sees_members, people, statements::waive},
    bookings::{running, unavailable_tag},
    meetings::questions,
    shared::icons::initials,
};

pub(super) fn booking(screen: &TodayView<'_>, listed: &ListedBooking, group: Group) -> Html {
    let ctx = screen.ctx;
    let locale = &ctx.locale;
    let booking = &listed.shown.details.booking;

    let name = occupant_name(ctx, listed);
    let may_come_late =
        ctx.caller().is_some_and(|caller| ctx.service().may_check_in_late(caller, booking));
    let tags = html! {
        @if booking.is_guest() { " " span.tag { (locale.t("guest")) } }
        @if screen.undelivered.has(booking) { " " span.tag.bad { (locale.t("undelivered")) } }
        (unavailable_tag(ctx, booking))
        (arrival::no_access_tag(ctx, booking))
    };

    html! {
        li id=(booking.id) {
            details {
                summary { (person(&name, &tags, &place_and_time(screen, listed, group))) }
                (fold(screen, listed, group))
            }

            @if group.is_due() || may_come_late {
                (check_in(screen, &format!("/admin/bookings/{}/arrival", booking.id), &name))
            } @else if booking.is_pending() {
                @let decide = locale.t("request-decide");
                a.button href={ "/admin/requests#" (booking.id) }
                    aria-label={ (decide) ": " (name) }
                {
                    (decide)
                }
            }
        }
    }
}

/// The line below the name. For somebody late, it says how long the desk is held.
fn place_and_time(screen: &TodayView<'_>, listed: &ListedBooking, group: Group) -> Html {
    let details = &listed.shown.details;
    let booking = &details.booking;
    let span = screen.ctx.locale.span(booking.interval, &details.time_zone);

    html! {
        @if group == Group::Late {
            (details.desk_label) " · "
            em {
                @match booking.check_in {
                    Some(window) => (at_time(screen, "today-held-until", window.ends())),
                    None => (at_time(screen, "today-due-at", booking.interval.starts())),
                }
            }
        } @else {
            (span) " · " (details.desk_label)
            @if let Some(hold) = booking.hold {
                " · " (at_time(screen, "today-held-until", hold.until))
            }
        }
        @if let Some(title) = &details.title { " · " (title) }
    }
}

/// What is behind the row of a booking: further facts, and the rarer actions.
fn fold(screen: &TodayView<'_>, listed: &ListedBooking, group: Group) -> Html {
    let ctx = screen.ctx;
    let locale = &ctx.locale;
    let details = &listed.shown.details;
    let booking = &details.booking;

    let mut facts = Vec::new();
    if booking.is_guest() {
        facts.push(match &listed.user {
            Some(host) => naming_host(screen, "guest-of", host),
            None if booking.approval.is_some() => locale.t("request-of-public"),
            None => locale.t("outside-customer"),
        });
    }
    if let Some(at) = booking.checked_in_at {
        facts.push(at_time(screen, "today-arrived-at", at));
    } else if group == Group::Late {
        facts.push(locale.span(booking.interval, &details.time_zone));
    } else if let Some(window) = booking.check_in
        && group.is_due()
    {
        facts.push(at_time(screen, "today-check-in-by", window.ends()));
    }

    html! {
        @if !facts.is_empty() { div.fine { (facts.join(" · ")) } }
        (questions::line(locale, &details.answers))
        p {
            a href={ "/bookings/" (booking.id) } { (locale.t("today-open-booking")) }
            @if let Some(user) = &listed.user && !booking.is_guest() && sees_members(ctx) {
                a href=(people::path(user)) { (locale.t("today-open-member")) }
            }
            @if !booking.is_pending() && booking.interval.starts() > screen.today.now {
                (cancel::link(ctx, listed, ctx.back()))
            }
            @if booking.is_closed_by_staff.is_some() && !booking.is_waived() {
                (waive::link(ctx, details, ctx.back()))
            }
        }
        @if let Some(end) = screen.today.early_ends.get(&booking.id) {
            (running::end_form(ctx, details, *end))
        }
    }
}

pub(super) fn visit(screen: &TodayView<'_>, visit: &Visit<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let is_due = visit.group().is_due();

    let tag = html! { " " span.tag { (locale.t("today-visitor")) } };
    let line = html! {
        @match visit.arrived_at {
            Some(at) => (at_time(screen, "today-arrived-at", at)),
            None => (locale.time(visit.expected_at, &screen.today.space.details.time_zone)),
        }
        @if let Some(room) = visit.room { " · " (room) }
        @if let Some(host) = visit.host { " · " (naming_host(screen, "today-to-see", host)) }
    };

    html! {
        li.awaited[is_due] id=(visit.id) {
            div { (person(visit.name, &tag, &line)) }
            @if is_due { (check_in(screen, &visit.action, visit.name)) }
        }
    }
}

/// The row of a member who has a desk of their own.
pub(super) fn assigned(name: &str, desk: &str) -> Html {
    html! { li { div { (person(name, &html! {}, &html! { (desk) })) } } }
}

/// The row of a member without a booking.
pub(super) fn member(screen: &TodayView<'_>, member: &SuggestedPerson) -> Html {
    let book = screen.ctx.locale.t("book");
    let email = member.email.as_ref().map(ToString::to_string);
    let line = html! { (email.as_deref().unwrap_or_default()) };

    html! {
        li id=(member.id) {
            a href={ "/admin/users/" (member.id) } { (person(&member.name, &html! {}, &line)) }
            a.button href=(screen.book_url(email.map(|email| ("user", email)))) aria-label={ (book) ": " (member.name) } {
                (book)
            }
        }
    }
}

pub(super) fn person(name: &str, tags: &Html, line: &Html) -> Html {
    html! {
        i aria-hidden="true" { (initials(name)) }
        span { b { (name) } (tags) " " small { (line) } }
    }
}

/// The button that posts to `action`. Other days than today have none.
fn check_in(screen: &TodayView<'_>, action: &str, name: &str) -> Html {
    let label = screen.ctx.locale.t("today-check-in-short");
    html! {
        @if screen.is_today() {
            form method="post" action=(action) data-send {
                (screen.ctx.hidden_fields())
                button aria-label={ (label) ": " (name) } { (label) }
            }
        }
    }
}

pub(super) fn at_time(screen: &TodayView<'_>, message: &str, at: Instant) -> String {
    let locale = &screen.ctx.locale;
    let time = locale.time(at, &screen.today.space.details.time_zone);
    locale.t_with(message, &[("time", time.into())])
}

fn naming_host(screen: &TodayView<'_>, message: &str, host: &User) -> String {
    screen.ctx.locale.t_with(message, &[("host", people::name(screen.ctx, host).into())])
}
