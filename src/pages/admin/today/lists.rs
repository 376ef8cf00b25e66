//! The lists of the Today page: who is late, due, here and gone, and the members whom a search
//! finds besides.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use maud::{Markup, html};
use mesto_service::bookings::{
    booking_list::ListedBooking,
    today::{Arrival, Today},
};

use super::TodayView;
use crate::admin::{
    bookings::{occupant_name, who},
    cancel,
};

/// The most rows of a list of people to check in, and of any other list, unless it is shown whole.
const DUE_ROWS: usize = 30;
const OTHER_ROWS: usize = 10;
/// How long somebody who books after the start has to arrive, before they are late.
const ON_THE_WAY_MS: u64 = 15 * mesto_booking::instant::MINUTE_MS;

/// The list in which a booking appears.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::admin) enum Group {
    Late,
    Of(Arrival),
}

/// The lists, in order, each with its id in the page, which is also the id of its heading's
/// message.
const LISTS: [(Group, &str); 7] = [
    (Group::Late, "today-late"),
    (Group::Of(Arrival::Expected), "today-expected"),
    (Group::Of(Arrival::Pending), "status-pending"),
    (Group::Of(Arrival::Held), "today-held"),
    (Group::Of(Arrival::Arrived), "today-arrived"),
    (Group::Of(Arrival::NoShow), "today-no-show"),
    (Group::Of(Arrival::Ended), "today-ended"),
];

impl Group {
    /// The group of each booking. Nobody is late on a day on which nobody checks in.
    pub(in crate::admin) fn of_all(today: &Today) -> impl Iterator<Item = (Self, &ListedBooking)> {
        let uses_check_in = today
            .bookings
            .iter()
            .any(|listed| listed.shown.details.booking.checked_in_at.is_some());

        today.bookings.iter().map(move |listed| {
            let booking = &listed.shown.details.booking;
            // Somebody who has booked a running slot is not late for it at once.
            let starts = booking.interval.starts();
            let expected = if booking.created_at < starts {
                starts
            } else {
                starts.max(booking.created_at.plus_ms(ON_THE_WAY_MS).min(booking.interval.ends()))
            };

            let is_overdue = expected < today.now && (uses_check_in || booking.check_in.is_some());
            match Arrival::of(booking, today.now) {
                Arrival::Expected if is_overdue => (Self::Late, listed),
                arrival => (Self::Of(arrival), listed),
            }
        })
    }

    /// Whether the people in this group are still to be checked in.
    fn is_due(self) -> bool {
        matches!(self, Self::Late | Self::Of(Arrival::Expected | Arrival::Held))
    }
}

pub(super) fn show(screen: &TodayView<'_>) -> Markup {
    let locale = &screen.ctx.locale;
    let found: Vec<_> = Group::of_all(&screen.today)
        .filter(|(_, listed)| listed.is_found_by(&screen.search))
        .collect();
    let lists = LISTS.map(|(group, id)| {
        let in_group = found.iter().filter(|(other, _)| *other == group);
        (group, id, in_group.map(|(_, listed)| *listed).collect::<Vec<_>>())
    });

    let lists: Vec<_> = lists.iter().filter(|(.., list)| !list.is_empty()).collect();
    let assigned = assigned(screen);
    let visitors = super::visitors::show(screen);

    html! {
        p.today-counts {
            @for (group, id, list) in &lists {
                a.bad[*group == Group::Late] href={ "#" (id) } {
                    b { (list.len()) }
                    " " (locale.t(id))
                }
            }
        }

        div.scroll #today-rows data-keep-scroll tabindex="0" role="region"
            aria-label=(locale.t("admin-bookings"))
        {
            @if !screen.today.complete { p.alert { (locale.t("today-incomplete")) } }
            (visitors)
            @if found.is_empty() && assigned.is_empty() && visitors.0.is_empty() {
                p.lead {
                    (locale.t(if screen.params.q.is_empty() {
                        "today-nobody"
                    } else {
                        "today-no-match"
                    }))
                }
            }

            @for (group, id, list) in lists {
                @let shown = if screen.params.list == *id {
                    list.len()
                } else if group.is_due() {
                    DUE_ROWS
                } else {
                    OTHER_ROWS
                };
                section id=(id) {
                    h2 { (locale.t(id)) }
                    table.dense {
                        tbody {
                            @for listed in list.iter().take(shown) {
                                (row(screen, listed, group.is_due()))
                            }
                        }
                    }
                    @if list.len() > shown {
                        p {
                            @let url = screen.link(|params| params.list = (*id).to_owned());
                            a href={ (url) "#" (id) } {
                                (locale.t_with("today-show-all", &[("count", list.len().into())]))
                            }
                        }
                    }
                }
            }

            @if !assigned.is_empty() {
                section #today-assigned {
                    h2 { (locale.t("assignments")) }
                    table.dense {
                        tbody {
                            @for (name, desk) in &assigned {
                                tr { th.user-text scope="row" { (name) } td { (desk) } }
                            }
                        }
                    }
                }
            }
            (others(screen, &assigned))
        }
    }
}

fn row(screen: &TodayView<'_>, listed: &ListedBooking, is_due: bool) -> Markup {
    let ctx = screen.ctx;
    let locale = &screen.ctx.locale;
    let today = &screen.today;
    let details = &listed.shown.details;
    let booking = &details.booking;
    let zone = &details.time_zone;

    let note = match (booking.checked_in_at, booking.hold, booking.check_in) {
        (Some(at), ..) => Some(("today-arrived-at", at)),
        (_, Some(hold), _) => Some(("today-held-until", hold.until)),
        (.., Some(window)) if is_due => Some(("today-check-in-by", window.ends())),
        _ => None,
    };
    let note = note.map(|(id, at)| locale.t_with(id, &[("time", locale.time(at, zone).into())]));

    html! {
        tr id=(booking.id) {
            th scope="row" { (who(ctx, listed)) }
            td {
                a href={ "/bookings/" (booking.id) } { (details.desk_label) }
                (crate::bookings::unavailable_tag(ctx, booking))
            }
            td.when {
                (locale.span(booking.interval, zone))
                @if let Some(note) = note { span.fine { (note) } }
            }
            td.do {
                div.row-do {
                    @if is_due && today.date == today.today {
                        form method="post" action={ "/admin/bookings/" (booking.id) "/arrival" }
                            data-send
                        {
                            (ctx.hidden_fields())
                            @let name = occupant_name(ctx, listed);
                            button.small.main
                                aria-label={ (locale.t("today-check-in")) ": " (name) }
                            {
                                (locale.t("today-check-in"))
                            }
                        }
                    }
                    @if booking.is_pending() {
                        a.button.small href={ "/admin/requests#" (booking.id) } {
                            (locale.t("request-decide"))
                        }
                    } @else if booking.interval.starts() > today.now {
                        (cancel::link(ctx, listed, ctx.back()))
                    }
                }
            }
        }
    }
}

/// The members and assigned desks that a search finds. Without a search, the plan shows them.
fn assigned<'a>(screen: &'a TodayView<'_>) -> Vec<(&'a str, &'a str)> {
    let desks = screen.today.halls.iter().flat_map(|(_, desks)| desks);
    let kept =
        desks.filter_map(|place| Some((place.kept_for.as_deref()?, place.desk.label.as_str())));
    let found = kept.filter(|&(name, desk)| {
        !screen.params.q.is_empty() && screen.search.matches(&[name, desk])
    });
    found.take(DUE_ROWS).collect()
}

/// The members whom the search finds, and who have neither a booking nor a row in `assigned`.
fn others(screen: &TodayView<'_>, assigned: &[(&str, &str)]) -> Markup {
    let locale = &screen.ctx.locale;
    let others: Vec<_> = screen
        .others
        .iter()
        .filter(|person| assigned.iter().all(|(name, _)| *name != person.name))
        .collect();

    html! {
        @if !others.is_empty() {
            section #today-others {
                h2 { (locale.t("today-others")) }
                table.dense {
                    tbody {
                        @for person in others {
                            @let email = person.email.as_ref().map(ToString::to_string);
                            tr id=(person.id) {
                                th scope="row" {
                                    a.user-text href={ "/admin/users/" (person.id) } {
                                        (person.name)
                                    }
                                    " "
                                    span.fine { (email.as_deref().unwrap_or_default()) }
                                }
                                td.do {
                                    a.button.small href=(screen.book_url(email))
                                        aria-label={ (locale.t("book")) ": " (person.name) }
                                    {
                                        (locale.t("book"))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
