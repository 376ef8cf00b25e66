//! Alternative desks to offer when a booking is refused.
//!
//! When many want one desk, nearly every response is a refusal, so this uses the cached layout and reads few timetables.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::{
    Interval,
    bookings::dry_run::{DeskFilter, DryRun},
    ids::DeskId,
    query::{self, Surroundings},
    spaces::layout::Desk,
};

use super::placement::place_on;
use crate::{
    ReadView, Service,
    limits::{ALTERNATIVES_LOOKED_AT, ALTERNATIVES_MAX},
    spaces::schedule::Schedule,
};

impl Service {
    /// Returns the ids and labels of bookable desks near this one, other than `but`. All rules are checked for the user that
    /// the question names; without a question, only the rules that are not about a person. Returns `None` if the desk does not
    /// exist or the question is not allowed.
    ///
    /// A room holds the attendees and their organiser. Without attendees, a smaller room than this one is the last resort.
    pub(crate) fn alternatives(
        &self,
        view: &ReadView<'_>,
        desk: DeskId,
        interval: Interval,
        question: Option<DryRun>,
        attendees: usize,
        but: &BTreeSet<DeskId>,
    ) -> Option<Vec<(String, String)>> {
        let store = view.store;
        let desk = query::desk(store, desk)?;
        let whole = self.whole_space(view, desk.space)?;
        let (_, desks) = whole.halls.iter().find(|(hall, _)| hall.id == desk.hall)?;
        let surroundings =
            Surroundings { space: &whole.space, zone_rules: &whole.zone_rules, desks };
        let mut desk_filter = match question {
            Some(question) => DeskFilter::for_question(view.judged(), &question, interval).ok()?,
            None => DeskFilter::for_anybody(view.judged()),
        };
        let mut placements = BTreeMap::new();
        let mut could_be_had = |other: &&Desk| {
            let span = |_: &Schedule<'_>| (interval.starts(), interval.ends());
            let placed = placements.entry(other.zone);
            let placed = placed.or_insert_with(|| place_on(view, other.id, span).ok());
            placed.is_some_and(|placement| desk_filter.passes(other, &placement))
        };
        let mut find = |people: usize| {
            let near = query::alternatives(store, &desk, surroundings, interval)
                .filter(|other| !but.contains(&other.id))
                .filter(|other| other.capacity.is_none_or(|it| usize::from(it) >= people));
            let found = near.take(ALTERNATIVES_LOOKED_AT).filter(&mut could_be_had);
            let found = found.take(ALTERNATIVES_MAX);
            Vec::from_iter(found.map(|desk| (desk.id.to_string(), desk.label.to_string())))
        };
        Some(match desk.capacity.filter(|_| attendees == 0) {
            Some(capacity) => {
                Some(find(capacity.into())).filter(|it| !it.is_empty()).unwrap_or_else(|| find(1))
            }
            None => find(attendees + 1),
        })
    }
}
