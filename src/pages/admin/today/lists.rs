//! The tabs and lists of the Today page.
//!
//! They show who is late, due, here and gone, and the members whom a search finds besides.

use std::cmp::Reverse;

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_service::shared::ListedBooking;

use super::{
    TodayView,
    groups::{Group, Tab},
    rows,
    visitors::{self, Visit},
    waitlist,
};

/// The most rows of a list, unless it is shown whole.
const MAX_ROWS: usize = 25;
/// The same for a list of another tab, which only a search shows.
const MAX_OTHER_TAB_ROWS: usize = 10;

/// Somebody who comes on this day.
enum Person<'a> {
    WithDesk(&'a ListedBooking),
    Visiting(Visit<'a>),
}

impl Person<'_> {
    fn expected_at(&self) -> Instant {
        match self {
            Self::WithDesk(listed) => listed.shown.details.booking.interval.starts(),
            Self::Visiting(visit) => visit.expected_at,
        }
    }

    fn arrived_at(&self) -> Option<Instant> {
        match self {
            Self::WithDesk(listed) => listed.shown.details.booking.checked_in_at,
            Self::Visiting(visit) => visit.arrived_at,
        }
    }
}

pub(super) fn show(screen: &TodayView<'_>) -> Html {
    let locale = &screen.ctx.locale;
    let people = people(screen);
    let is_searching = !screen.params.q.is_empty();

    // A search shows its matches of every tab, those of the chosen one first.
    let mut groups = Vec::from(Group::ALL);
    groups.retain(|group| is_searching || group.tab() == screen.tab());
    groups.retain(|group| people.iter().any(|(own, _)| own == group));
    groups.sort_by_key(|group| group.tab() != screen.tab());

    let assigned = assigned(screen);
    let why_empty = match screen.tab() {
        _ if is_searching => "today-no-match",
        _ if people.is_empty() => "today-nobody",
        Tab::Expected => "today-none-expected",
        Tab::Arrived => "today-none-arrived",
        Tab::Ended => "today-none-ended",
    };

    html! {
        (tabs(screen, &people))
        div #today-rows data-keep-scroll tabindex="0" role="region"
            aria-label=(locale.t("admin-bookings"))
        {
            @if !screen.today.complete { p.alert { (locale.t("today-incomplete")) } }
            @if groups.is_empty() && assigned.is_empty() { p.nobody { (locale.t(why_empty)) } }
            @for group in groups { (list(screen, group, &people)) }
            @if is_searching || screen.tab() == Tab::Expected { (waitlist::section(screen)) }

            @if !assigned.is_empty() {
                section #today-assigned {
                    h2 { (locale.t("assignments")) }
                    ul { @for (name, desk) in &assigned { (rows::assigned(name, desk)) } }
                }
            }
            (others(screen, &assigned))
            @if is_searching { (other_days(screen)) }
        }
    }
}

/// Everybody whom the search finds, in order of the time at which they are expected.
fn people<'a>(screen: &'a TodayView<'_>) -> Vec<(Group, Person<'a>)> {
    let with_desk = Group::of_all(&screen.today)
        .filter(|(_, listed)| listed.is_found_by(&screen.search))
        .map(|(group, listed)| (group, Person::WithDesk(listed)));
    let visiting =
        visitors::found(screen).into_iter().map(|visit| (visit.group(), Person::Visiting(visit)));

    let mut people: Vec<_> = with_desk.chain(visiting).collect();
    people.sort_by_key(|(_, person)| person.expected_at());
    people
}

fn tabs(screen: &TodayView<'_>, people: &[(Group, Person<'_>)]) -> Html {
    let locale = &screen.ctx.locale;
    let url = |tab| {
        screen.link(|params| {
            params.tab = Some(tab);
            params.list = None;
        })
    };

    html! {
        nav.tabs #today-tabs aria-label=(locale.t("today-arrivals")) {
            @for tab in Tab::ALL {
                @let count = people.iter().filter(|(group, _)| group.tab() == tab).count();
                a id={ "tab-" (tab.name()) } href=(url(tab))
                    aria-current=[(tab == screen.tab()).then_some("true")]
                {
                    (locale.t(tab.message())) " " (count)
                }
            }
        }
    }
}

fn list(screen: &TodayView<'_>, group: Group, people: &[(Group, Person<'_>)]) -> Html {
    let locale = &screen.ctx.locale;
    let mut listed: Vec<_> =
        people.iter().filter(|(own, _)| *own == group).map(|(_, person)| person).collect();

    // The front desk looks for whoever has just come in, not for the first of the morning.
    if group.tab() == Tab::Arrived {
        listed.sort_by_key(|person| Reverse(person.arrived_at()));
    }

    let shown = if screen.params.list == Some(group) {
        listed.len()
    } else if group.tab() == screen.tab() {
        MAX_ROWS
    } else {
        MAX_OTHER_TAB_ROWS
    };
    let whole_url = screen.link(|params| {
        params.tab = Some(group.tab());
        params.list = Some(group);
    });

    html! {
        section id=(group.id()) {
            h2 { (locale.t(group.message())) " · " (listed.len()) }
            ul {
                @for person in listed.iter().take(shown) {
                    @match person {
                        Person::WithDesk(booked) => (rows::booking(screen, booked, group)),
                        Person::Visiting(visit) => (rows::visit(screen, visit)),
                    }
                }
            }
            @if listed.len() > shown {
                a.button href={ (whole_url) "#" (group.id()) } {
                    (locale.t_with("today-show-all", &[("count", listed.len().into())]))
                }
            }
        }
    }
}

/// The members and assigned desks that a search finds. Without a search, the plan shows them.
fn assigned<'a>(screen: &'a TodayView<'_>) -> Vec<(&'a str, &'a str)> {
    if screen.params.q.is_empty() {
        return Vec::new();
    }

    let desks = screen.today.halls.iter().flat_map(|(_, desks)| desks);
    let kept =
        desks.filter_map(|place| Some((place.kept_for.as_deref()?, place.desk.label.as_str())));
    kept.filter(|&(name, desk)| screen.search.matches(&[name, desk])).take(MAX_ROWS).collect()
}

/// The members whom the search finds, and who have neither a booking nor a row in `assigned`.
fn others(screen: &TodayView<'_>, assigned: &[(&str, &str)]) -> Html {
    let others: Vec<_> = screen
        .others
        .iter()
        .filter(|person| assigned.iter().all(|(name, _)| *name != person.name))
        .collect();

    html! {
        @if !others.is_empty() {
            section #today-others {
                h2 { (screen.ctx.locale.t("today-others")) }
                ul { @for person in others { (rows::member(screen, person)) } }
            }
        }
    }
}

/// The link to the same search on all days, which finds a customer who comes on another one.
fn other_days(screen: &TodayView<'_>) -> Html {
    let params = &screen.params;
    let pairs = [("space", params.space.clone()), ("user", params.q.clone())];
    html! {
        p.nobody {
            a href=(crate::shared::links::with_query("/admin/bookings", pairs)) {
                (screen.ctx.locale.t("today-search-all-days"))
            }
        }
    }
}
