//! Presence queries: the bookings of the users who have agreed to be shown on the plan.

use super::{MAX_EXAMINED, Page, Taken};
use crate::store::{Store, keys};
use crate::values::{DeskId, DisplayName, Interval, SpaceId};

/// A user at a desk. It holds no id or address of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Presence {
    pub name: DisplayName,
    pub desk: DeskId,
    pub interval: Interval,
}

/// Lists the people who have agreed to be shown, at the wanted desks of a space within a time, in
/// order of desk and start. A page examines about [`MAX_EXAMINED`] bookings; `from` is the first
/// desk of the page.
pub fn people(
    store: &dyn Store,
    space: SpaceId,
    within: Interval,
    from: Option<DeskId>,
    is_wanted: impl Fn(DeskId) -> bool,
) -> Page<Presence, DeskId> {
    let desks = from.unwrap_or(DeskId::from_number(0))..=DeskId::from_number(u64::MAX);
    let occupied = super::occupied_among(store, space, &desks, within);

    let mut items = Vec::new();
    let mut examined = 0;
    for (desk, rows) in occupied.iter().filter(|(desk, _)| is_wanted(**desk)) {
        if examined >= MAX_EXAMINED {
            return Page { items, next: Some(*desk) };
        }
        examined += rows.len();
        items.extend(rows.iter().filter_map(|taken| presence(store, *desk, taken)));
    }
    Page { items, next: None }
}

/// The person behind a row of a desk's timetable, if the booking is certain and they have agreed
/// to be shown.
fn presence(store: &dyn Store, desk: DeskId, taken: &Taken) -> Option<Presence> {
    let booking = keys::BOOKING
        .get(store, taken.booking)
        .filter(|booking| booking.hold.is_none() && !booking.is_pending())?;

    let user = keys::USER.get(store, booking.occupant())?;
    if !user.is_active() || !user.is_admitted() || !user.privacy().show_on_plan {
        return None;
    }
    Some(Presence { name: user.display_name?, desk, interval: taken.interval })
}
