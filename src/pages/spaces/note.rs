//! The one line above the desks that says why they cannot be booked, or that the visitor has one.

use maud::{Html, html};
use mesto_service::use_cases::BookingWithPlace;

use super::{
    DayParams, DeskState, TimeRange,
    likely_time::is_over,
    search::{Search, interval_of},
};

impl Search<'_> {
    pub(super) fn note(&self) -> Html {
        let first_own = || self.own_on(self.day().date).next();
        let reminder = || Some(self.own_note(first_own()?, "find-own"));
        self.obstacle().or_else(reminder).unwrap_or_default()
    }

    /// What keeps the visitor from every desk at the chosen time, other than that all are taken.
    pub(super) fn obstacle(&self) -> Option<Html> {
        let locale = &self.ctx.locale;
        let view = self.view();
        let chosen = self.chosen.and_then(TimeRange::interval)?;

        if let Some(sentence) = view.not_yet() {
            return Some(html! { p.find-note { (sentence) } });
        }

        let fitting = || view.desks().filter(|(desk, _)| view.fits(desk));
        let free = || fitting().filter(|(desk, cells)| view.state(desk, cells) == DeskState::Free);
        if free().any(|(desk, _)| self.offers.at(desk).is_some()) {
            return None;
        }

        if !view.moves_anothers()
            && let Some(own) = self.own.iter().find(|own| interval_of(own).overlaps(chosen))
        {
            return Some(self.own_note(own, "find-own-then"));
        }

        if view.day.first_slots().iter().all(|slot| is_over(&view, slot)) {
            return Some(html! {
                p.find-note {
                    (locale.t("find-day-over")) " "
                    a href=(self.next_open_day()) { (locale.t("shut-next")) }
                }
            });
        }

        let why = free().find_map(|(desk, _)| self.offers.refusal_at(desk))?;
        Some(html! { p.find-note { (why) } })
    }

    fn own_note(&self, own: &BookingWithPlace, id: &str) -> Html {
        let details = &own.shown.details;
        let with = [
            ("desk", own.desk.label.to_string().into()),
            ("when", self.ctx.locale.span(interval_of(own), &details.time_zone).into()),
        ];

        html! {
            p.find-note.own {
                a href={ "/bookings/" (details.booking.id) } { (self.ctx.locale.t_with(id, &with)) }
            }
        }
    }

    /// The link to the first day from today on that can still be booked.
    pub(super) fn next_open_day(&self) -> String {
        DayParams { date: None, ..self.params.clone() }.link(&self.view().path())
    }
}
