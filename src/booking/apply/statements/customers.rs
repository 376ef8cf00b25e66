//! Recording outside customers with their bookings.

use crate::{
    apply::Applier,
    bookings::booking::Booking,
    gate,
    ids::CustomerId,
    keys,
    memberships::month::CountedBooking,
    statements::{
        customer::{Customer, UNNAMED, key_of},
        line::Payer,
        names::{are_kept, is_named},
    },
    statistics::Month,
};

impl Applier<'_> {
    /// Call this for a new booking, once its guest is stored.
    pub(in crate::apply) fn record_customer(&mut self, booking: &Booking) {
        if !booking.has_no_host() || !self.is_enabled(gate::KEEPS_INVOICE_NAMES) {
            return;
        }
        let mut id = UNNAMED;
        if let Some(person) = keys::booking_info::get(self.store, booking).guest.map(|it| it.person)
        {
            let key = key_of(&person);
            id = keys::CUSTOMER_BY_NAME
                .get(self.store, key)
                .filter(|id| !self.has_lost_name(*id))
                .unwrap_or_else(|| {
                    let id = CustomerId::from_number(booking.id.number());
                    let month = Month::of(booking.local.date);
                    keys::CUSTOMER.put(
                        self.store,
                        id,
                        &Customer { person, first_month: month, last_month: month },
                    );
                    keys::CUSTOMER_BY_NAME.put(self.store, key, &id);
                    id
                });
            keys::NAMED_BOOKING.insert(self.store, (id, booking.id));
        }
        keys::CUSTOMER_OF_BOOKING.put(self.store, booking.id, &id);
        self.update_customer_of(booking);
    }

    /// Whether a month's statement has stopped naming a customer. A new booking under that id would name them there again.
    fn has_lost_name(&self, id: CustomerId) -> bool {
        let first_month = keys::CUSTOMER.get(self.store, id).map(|it| it.first_month);
        !is_named(self.store, id) && first_month.is_some_and(|it| !are_kept(self.view(), it))
    }

    /// `None` also for the guest of a member whose booking has become anonymous.
    pub(super) fn customer_of(&self, booking: &Booking) -> Option<CustomerId> {
        let may_have = booking.has_no_host() && self.is_enabled(gate::KEEPS_INVOICE_NAMES);
        may_have.then(|| keys::CUSTOMER_OF_BOOKING.get(self.store, booking.id))?
    }

    pub(super) fn update_customer_of(&mut self, booking: &Booking) {
        let Some(id) = self.customer_of(booking) else {
            return;
        };
        for month in CountedBooking::from(booking).months() {
            keys::BOOKING_OF_CUSTOMER.put(self.store, (month, (id, booking.id)), &id);
            self.mark_changed(Payer::Customer(id), month);
            if let Some(old) = keys::CUSTOMER
                .get(self.store, id)
                .filter(|it| !(it.first_month..=it.last_month).contains(&month))
            {
                keys::CUSTOMER.put(
                    self.store,
                    id,
                    &Customer {
                        first_month: old.first_month.min(month),
                        last_month: old.last_month.max(month),
                        ..old
                    },
                );
            }
        }
    }
}
