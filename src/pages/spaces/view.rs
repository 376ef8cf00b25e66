//! A day of a space as one reader sees it.
//!
//! Each desk has a state, a description and the link that books it.

use mesto_booking::Interval;
use mesto_booking::model::{Desk, Hall};
use mesto_booking::values::ZoneId;
use mesto_service::use_cases::{BookingWithPlace, Cell, Day};

use super::{
    DayParams, DeskState, TimeRange, cell_code, free_runs, furniture::fitted_name, hall_of,
    time_range::own_runs, traits,
};
use crate::{
    bookings::is_anothers,
    shared::{context::PageContext, dates, links},
};

/// A day of a space, as one reader wants to see it.
pub(crate) struct DayView<'a> {
    pub(crate) ctx: &'a PageContext,
    pub(crate) day: &'a Day,
    pub(crate) params: &'a DayParams,
    /// The time that is wanted; none where the space is not open that day.
    pub(crate) chosen: Option<TimeRange>,
    /// The booking that is to be moved.
    pub(crate) moving: Option<&'a BookingWithPlace>,
}

impl<'a> DayView<'a> {
    /// The hall that is wanted, or the oldest.
    pub(crate) fn hall(&self) -> Option<&'a Hall> {
        hall_of(self.day, self.params, self.moving)
    }

    /// The desks of that hall with their cells.
    pub(crate) fn desks(&self) -> impl Iterator<Item = (&'a Desk, &'a [Cell])> {
        let hall = self.hall().map(|hall| hall.id);
        let desks = self.day.desks.iter().filter(move |(desk, _)| Some(desk.hall) == hall);
        desks.map(|(desk, cells)| (desk, cells.as_slice()))
    }

    /// The positions of the date's slots that have a zone's slot length.
    pub(crate) fn columns(&self, zone: Option<ZoneId>) -> &'a [usize] {
        let columns = self.day.grids.columns(zone);
        &columns[..columns.partition_point(|at| *at < self.day.slots_of_date)]
    }

    /// A desk's cells in its shown slots, a letter each.
    pub(crate) fn cell_codes(&self, desk: &Desk, cells: &[Cell]) -> String {
        let columns = self.columns(desk.zone).iter();
        columns.map(|at| cell_code(cells[*at])).collect()
    }

    /// The wanted time, in whole slots of a desk.
    pub(crate) fn chosen_for(&self, desk: &Desk) -> Option<TimeRange> {
        Some(self.chosen?.widened_for(self.day, desk))
    }

    /// Whether a desk passes the filter.
    pub(crate) fn fits(&self, desk: &Desk) -> bool {
        let zone = desk.zone.map(|zone| zone.to_string());
        let in_zone = self.params.zone.is_none() || self.params.zone == zone;
        let has = |feature: &String| desk.features.iter().any(|own| own.as_str() == feature);
        let is_of_kind = self.params.kind.is_none_or(|kind| kind == desk.kind());
        in_zone && is_of_kind && self.params.features.iter().all(has)
    }

    /// Whether the booking being moved belongs to another user.
    pub(super) fn moves_anothers(&self) -> bool {
        self.moving.is_some_and(|moving| is_anothers(self.ctx, moving))
    }

    /// Returns a desk's state for the chosen time. The desk of a booking that is being moved counts
    /// as available, but is still shown as its holder's.
    pub(crate) fn state(&self, desk: &Desk, cells: &[Cell]) -> DeskState {
        let Some(chosen) = self.chosen_for(desk) else {
            return DeskState::Closed;
        };

        let is_present = self.moving.is_some_and(|moving| {
            let own = moving.shown.details.booking.interval;
            moving.desk.id == desk.id && own.starts() < chosen.to && own.ends() > chosen.from
        });
        match chosen.state(self.day, cells) {
            DeskState::Free | DeskState::Partly if is_present && self.moves_anothers() => {
                DeskState::Present
            }
            DeskState::Free | DeskState::Partly if is_present => DeskState::Mine,
            state => state,
        }
    }

    pub(crate) fn state_label(&self, state: DeskState) -> String {
        let name = match state {
            DeskState::Closed if self.day.opens.is_some() => "early",
            DeskState::Present => "present",
            state => state.name(),
        };
        self.ctx.locale.t(&format!("state-{name}"))
    }

    /// Why a desk is blocked at the chosen time, if it is and that is known.
    fn why_blocked(&self, desk: &Desk, state: DeskState) -> Option<&'a str> {
        if state != DeskState::Blocked {
            return None;
        }
        let chosen = self.chosen?;
        let span = Interval::new(chosen.from, chosen.to).ok()?;
        self.day.why_blocked(desk.id, span)
    }

    /// The names of those at a desk at the chosen time who have agreed to be shown.
    pub(crate) fn people_at(&self, desk: &Desk) -> Option<String> {
        let people = &self.day.people;
        let first = people.partition_point(|presence| presence.desk < desk.id);
        let here = people[first..].iter().take_while(|presence| presence.desk == desk.id);
        let mut names: Vec<&str> = here.map(|presence| presence.name.as_str()).collect();
        names.dedup();
        (!names.is_empty()).then(|| names.join(", "))
    }

    /// Those names, cut to fit at the desk.
    pub(crate) fn name_on_plan(&self, desk: &Desk) -> Option<String> {
        self.people_at(desk).map(|names| fitted_name(desk, &names))
    }

    /// Returns the note after a desk's state: the viewer's own hours, the reason for its block, or
    /// the people at it.
    pub(super) fn note(&self, desk: &Desk, cells: &[Cell], state: DeskState) -> Option<String> {
        if state == DeskState::Mine {
            let runs = own_runs(self.day, cells);
            return (!runs.is_empty()).then(|| self.spans(&runs));
        }

        let why = self.why_blocked(desk, state).map(str::to_owned);
        why.or_else(|| self.people_at(desk))
    }

    /// For a day that cannot be booked yet, the sentence that says from when it can.
    pub(crate) fn not_yet(&self) -> Option<String> {
        let locale = &self.ctx.locale;
        let day = self.day;
        let from = dates::local_date(day.opens?, &day.space.details.time_zone);
        let days = dates::days_between(from, day.date)?;
        let date = locale.date(from);
        Some(locale.t_with("not-yet", &[("count", days.into()), ("date", date.into())]))
    }

    /// A desk in a sentence, for those who do not see the plan. It begins with the words that are
    /// drawn on the desk, because voice control finds a link by them.
    pub(crate) fn describe(&self, desk: &Desk, cells: &[Cell]) -> String {
        let state = self.state(desk, cells);
        let why = self.note(desk, cells, state);
        let state = self.state_label(state);

        let zone = self.zone_name(desk.zone).map(|name| format!(" · {name}"));
        let features = traits(self.ctx, desk).join(", ").replace(" · ", " ");
        let features = if features.is_empty() { features } else { format!(" · {features}") };
        let person = self.name_on_plan(desk).map_or_default(|name| format!(" {name}"));
        format!(
            "{}{person}: {state}{}{}{features}",
            desk.label,
            // The script that shows a desk takes the sentence apart at its dots.
            why.map_or_default(|why| format!(": {}", why.replace(" · ", ", "))),
            zone.unwrap_or_default()
        )
    }

    pub(crate) fn zone_name(&self, zone: Option<ZoneId>) -> Option<&'a str> {
        let mut zones = self.day.halls.iter().flat_map(|hall| &hall.zones);
        zones.find(|candidate| Some(candidate.id) == zone).map(|zone| zone.name.as_str())
    }

    /// Past its deadline, an upcoming booking can only be extended.
    pub(super) fn may_move_to(&self, desk: &Desk, part: Interval) -> bool {
        self.moving.is_none_or(|moving| {
            moving.running.is_some()
                || !crate::bookings::deadlines::is_past_deadline(self.ctx, moving)
                || (moving.desk.id == desk.id && part.covers(moving.shown.details.booking.interval))
        })
    }

    /// The link to the booking sheet for a desk and a time.
    pub(super) fn sheet_link(&self, desk: &Desk, part: Interval) -> String {
        let mut pairs = vec![
            ("desk", desk.id.to_string()),
            ("starts_at", links::instant(part.starts())),
            ("ends_at", links::instant(part.ends())),
        ];
        pairs.extend(self.params.moving.map(|id| ("moving", id.to_string())));
        let path = format!("/spaces/{}/book", self.day.space.details.slug);
        links::with_query(&path, pairs)
    }

    /// When a desk is free on that day, in words.
    pub(crate) fn free_times(&self, cells: &[Cell]) -> String {
        self.spans(&free_runs(self.day, cells))
    }

    fn spans(&self, runs: &[Interval]) -> String {
        let zone = &self.day.space.details.time_zone;
        let spans: Vec<String> = runs.iter().map(|run| self.ctx.locale.span(*run, zone)).collect();
        spans.join(", ")
    }

    /// How many desks of the hall are free, of how many that fit.
    pub(crate) fn summary(&self) -> String {
        let fitting: Vec<_> = self.desks().filter(|(desk, _)| self.fits(desk)).collect();

        let free = fitting
            .iter()
            .filter(|(desk, cells)| self.state(desk, cells) == DeskState::Free)
            .count();

        if free == 0 {
            return self.ctx.locale.t_of("desk-kind-none", self.kind(), &[]);
        }
        self.ctx
            .locale
            .t_with("find-summary", &[("free", free.into()), ("all", fitting.len().into())])
    }

    /// The path of the space's page.
    pub(super) fn path(&self) -> String {
        format!("/spaces/{}", self.day.space.details.slug)
    }
}
