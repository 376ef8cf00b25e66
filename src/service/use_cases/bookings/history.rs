//! A member's list of their own bookings, by creation or by start.

use mesto_booking::model::BookingStatus;
use mesto_booking::query::{BookingFilter, Page};
use mesto_booking::values::UserId;
use mesto_booking::{Actor, Instant, query};

use super::booking_list::{ListOrder, Next};
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, boxed};
use crate::use_cases::Service;

/// A selection of a user's bookings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Listing {
    pub status: Option<BookingStatus>,
    /// Only bookings that end after this.
    pub from: Option<Instant>,
    /// Only bookings that start before this.
    pub to: Option<Instant>,
    pub order: ListOrder,
    pub limit: usize,
}

impl Listing {
    /// The first page of the bookings with this status, or of all, newest first.
    pub const fn newest(status: Option<BookingStatus>, limit: usize) -> Self {
        Self { status, from: None, to: None, order: ListOrder::Newest(None), limit }
    }

    pub(crate) fn filter(self) -> BookingFilter {
        BookingFilter {
            status: self.status,
            from: self.from,
            to: self.to,
            ..BookingFilter::default()
        }
    }
}

impl Service {
    /// The caller's bookings, and where the next page begins.
    #[boxed]
    pub async fn bookings(
        &self,
        caller: &Caller,
        consistency: Consistency,
        listing: Listing,
    ) -> Result<Indexed<(Vec<ShownBooking>, Option<Next>)>, Failure> {
        self.read_own(caller, consistency, |view| page(view, caller.user, listing)).await
    }
}

/// A page of a user's bookings, for their list and for their export.
pub(crate) fn page(
    view: &ReadView<'_>,
    user: UserId,
    listing: Listing,
) -> (Vec<ShownBooking>, Option<Next>) {
    let Listing { status, limit, .. } = listing;
    let filter = BookingFilter { user: Some(user), ..listing.filter() };

    let (items, next) = match listing.order {
        ListOrder::Newest(before) => {
            let Page { items, next } = if listing.from.is_none() && listing.to.is_none() {
                query::bookings_of_user(view.store, user, status, before, limit, view.now)
            } else {
                query::bookings_newest(view.store, &filter, before, limit, view.now)
            };
            (items, next.map(Next::Newest))
        }
        ListOrder::Start(past) | ListOrder::LatestStart(past) => {
            let order = listing.order.direction();
            let Page { items, next } =
                query::history(view.store, &filter, order, past, limit, view.now);
            (items, next.map(Next::Start))
        }
    };

    let show = |booking| view.show(booking, Actor::Member(user));
    (items.iter().map(show).collect(), next)
}
