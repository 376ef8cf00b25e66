//! This module decides whether a booking is charged although nobody has checked in.

use super::extras::is_owed;
use crate::model::Booking;
use crate::store::{View, keys};
use crate::values::gate;

/// Whether a no-show is charged, or whether any other booking would be if it became one now.
pub fn is_charged(view: View<'_>, booking: &Booking) -> bool {
    if booking.released_at.is_some() {
        is_owed(view.store, booking)
    } else {
        is_charged_on_release(view, booking)
    }
}

pub(crate) fn is_charged_on_release(view: View<'_>, booking: &Booking) -> bool {
    // An outside customer has agreed to a price, and the rule is about members.
    let is_sold = booking.has_no_host()
        && booking.has_one_price.is_some()
        && gate::CHARGES_ABSENT_CUSTOMERS.is_enabled(view.format);

    let space = keys::space::get_shared(view.store, booking.space);
    let desk = keys::DESK.get(view.store, booking.desk);
    is_sold
        || space.zip(desk).is_some_and(|(space, desk)| {
            keys::zone_rules::limits_of_desk(view.store, &space, &desk).charge_no_shows.is_some()
        })
}
