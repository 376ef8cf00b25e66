//! Recording outside customers with their bookings.

use crate::apply::Applier;
use crate::model::{Booking, CountedBooking, Customer, Guest, Payer};
use crate::rules::statements::customer::{UNNAMED, keys_of};
use crate::rules::statements::names::{are_kept, is_named};
use crate::store::keys;
use crate::values::{CustomerId, Month, gate};

impl Applier<'_> {
    /// Call this for a new booking, once its guest is stored.
    pub(in crate::apply) fn record_customer(&mut self, booking: &Booking) {
        if !booking.has_no_host() || !self.is_enabled(gate::KEEPS_INVOICE_NAMES) {
            return;
        }

        let id = match keys::booking_info::get(self.store, booking).guest {
            Some(guest) => {
                let id = self.find_or_add_customer(guest.person, booking);
                keys::NAMED_BOOKING.insert(self.store, (id, booking.id));
                id
            }
            None => UNNAMED,
        };
        keys::CUSTOMER_OF_BOOKING.put(self.store, booking.id, &id);
        self.update_customer_of(booking);
    }

    /// The customer with this name and address. A new one takes the number of the booking's id.
    fn find_or_add_customer(&mut self, person: Guest, booking: &Booking) -> CustomerId {
        let name_keys = keys_of(&person, self.view().format);
        let key = name_keys[0];

        // A customer from an older format is known by that format's key, until they book again.
        for known_by in name_keys {
            let known = keys::CUSTOMER_BY_NAME.get(self.store, known_by);
            if let Some(id) = known.filter(|id| !self.has_lost_name(*id)) {
                if known_by != key {
                    keys::CUSTOMER_BY_NAME.put(self.store, key, &id);
                }
                return id;
            }
        }

        let id = CustomerId::from_number(booking.id.number());
        let month = Month::of(booking.local.date);
        let customer = Customer { person, first_month: month, last_month: month };
        keys::CUSTOMER.put(self.store, id, &customer);
        keys::CUSTOMER_BY_NAME.put(self.store, key, &id);
        id
    }

    /// Whether a month's statement has stopped naming a customer. A new booking under that id would
    /// name them there again.
    fn has_lost_name(&self, id: CustomerId) -> bool {
        let first_month = keys::CUSTOMER.get(self.store, id).map(|customer| customer.first_month);
        !is_named(self.store, id) && first_month.is_some_and(|month| !are_kept(self.view(), month))
    }

    /// The outside customer of a booking. It is `None` also for the guest of a member whose booking
    /// has become anonymous.
    pub(super) fn customer_of(&self, booking: &Booking) -> Option<CustomerId> {
        if !booking.has_no_host() || !self.is_enabled(gate::KEEPS_INVOICE_NAMES) {
            return None;
        }
        keys::CUSTOMER_OF_BOOKING.get(self.store, booking.id)
    }

    /// Lists a booking under its customer in each of its months, and extends the customer's months
    /// to those.
    pub(super) fn update_customer_of(&mut self, booking: &Booking) {
        let Some(id) = self.customer_of(booking) else {
            return;
        };

        for month in CountedBooking::from(booking).months() {
            keys::BOOKING_OF_CUSTOMER.put(self.store, (month, (id, booking.id)), &id);
            self.mark_changed(Payer::Customer(id), month);
            self.add_month_of_customer(id, month);
        }
    }

    /// Extends the months that may need a customer's name.
    pub(super) fn add_month_of_customer(&mut self, id: CustomerId, month: Month) {
        if let Some(mut customer) = keys::CUSTOMER.get(self.store, id)
            && !(customer.first_month..=customer.last_month).contains(&month)
        {
            customer.first_month = customer.first_month.min(month);
            customer.last_month = customer.last_month.max(month);
            keys::CUSTOMER.put(self.store, id, &customer);
        }
    }
}
