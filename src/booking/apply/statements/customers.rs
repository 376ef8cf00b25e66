//! Recording outside customers with their bookings and series.

use crate::apply::Applier;
use crate::model::{
    Actor, Booking, CountedBooking, Customer, CustomerChoice, Guest, NewSeriesGuest, Payer,
    RecordKind, Refusal, SeriesGuest,
};
use crate::query;
use crate::rules::statements::customer::UNNAMED;
use crate::rules::statements::matching::{self, index_keys, keys_of};
use crate::rules::statements::names::{are_kept, is_named};
use crate::store::keys;
use crate::store::lookups::series_guest;
use crate::values::{Added, CustomerId, Month, SeriesId, gate};

/// How many customers from before format 12 one entry adds to the index.
const INDEXED_PER_STEP: usize = 2_000;

impl Applier<'_> {
    /// Call this for a new booking, once its guest is stored. The choice must have been
    /// [checked](Self::check_choice).
    pub(in crate::apply) fn record_customer(
        &mut self,
        booking: &Booking,
        choice: Option<CustomerChoice>,
    ) {
        if !booking.has_no_host() || !self.is_enabled(gate::KEEPS_INVOICE_NAMES) {
            return;
        }

        let of_series = series_guest(self.store, booking).map(|guest| guest.customer);
        let choice = of_series.map(CustomerChoice::Known).or(choice);
        let info = keys::booking_info::get(self.store, booking);
        let id = match (info.guest, choice) {
            (Some(guest), _) => {
                // A new customer takes the number of the booking's id.
                let new =
                    (CustomerId::from_number(booking.id.number()), Month::of(booking.local.date));
                let is_from_staff = info.request_token.is_none();
                let id = self.find_or_add_customer((guest.person, is_from_staff), choice, new);
                keys::NAMED_BOOKING.insert(self.store, (id, booking.id));
                id
            }
            (None, Some(CustomerChoice::Known(id))) => id,
            (None, _) => UNNAMED,
        };

        keys::CUSTOMER_OF_BOOKING.put(self.store, booking.id, &id);
        self.update_customer_of(booking);
    }

    /// Call this for the first part of a booking that has been split off. It has the same payer.
    pub(in crate::apply) fn record_customer_of_part(&mut self, rest: &Booking, part: &Booking) {
        let customer = self.customer_of(rest).filter(|_| self.is_enabled(gate::KNOWS_CUSTOMERS));
        self.record_customer(part, customer.map(CustomerChoice::Known));
    }

    /// Call this for a new series, before it books a date. `month` is that of its first one.
    pub(in crate::apply) fn record_series_guest(
        &mut self,
        series: SeriesId,
        month: Month,
        guest: NewSeriesGuest,
    ) -> Result<(), Refusal> {
        let NewSeriesGuest { person, customer, overrides_rules } = guest;
        self.check_choice(customer)?;

        let new = (CustomerId::from_number(series.number()), month);
        let customer = self.find_or_add_customer((person.clone(), true), customer, new);
        let link_index = person.email.is_some().then_some(self.stamp.index);
        let guest = SeriesGuest { person, customer, link_index, overrides_rules };
        keys::SERIES_GUEST.put(self.store, series, &guest);
        keys::SERIES_OF_CUSTOMER.insert(self.store, (customer, series));
        Ok(())
    }

    pub(in crate::apply) fn check_choice(
        &self,
        choice: Option<CustomerChoice>,
    ) -> Result<(), Refusal> {
        match choice {
            Some(CustomerChoice::Known(id)) if self.may_see(id) => {
                self.present_customer(id).map(drop)
            }
            Some(CustomerChoice::Known(_)) => Err(Refusal::NotFound(RecordKind::Customer)),
            Some(CustomerChoice::New) | None => Ok(()),
        }
    }

    fn may_see(&self, id: CustomerId) -> bool {
        let Actor::Member(user) = self.actor else {
            return true;
        };
        let user = keys::USER.get(self.store, user);
        user.is_some_and(|user| query::customers::is_seen_by(self.store, id, user.role))
    }

    pub(super) fn present_customer(&self, id: CustomerId) -> Result<Guest, Refusal> {
        matching::present(self.store, id).ok_or(Refusal::NotFound(RecordKind::Customer))
    }

    /// The customer whom staff have chosen, or whom the person matches, or else a new one with this
    /// id and first month.
    pub(super) fn find_or_add_customer(
        &mut self,
        (person, trusts_name): (Guest, bool),
        choice: Option<CustomerChoice>,
        (new_id, month): (CustomerId, Month),
    ) -> CustomerId {
        let known = match choice {
            Some(CustomerChoice::Known(id)) => Some(id),
            Some(CustomerChoice::New) => None,
            None if self.is_enabled(gate::KNOWS_CUSTOMERS) => {
                self.match_customer(&person, trusts_name)
            }
            None => self.find_by_name_and_address(&person),
        };
        if let Some(id) = known {
            self.keep_earlier_months_nameless(id);
            return id;
        }

        self.index_customer(new_id, &person);
        let customer = Customer {
            person,
            first_month: month,
            last_month: month,
            named_from: Added(None),
            is_retired: Added(None),
        };
        keys::CUSTOMER.put(self.store, new_id, &customer);
        new_id
    }

    /// A customer who is found by name and has no address gets this one. Nothing else of theirs
    /// changes.
    fn match_customer(&mut self, person: &Guest, trusts_name: bool) -> Option<CustomerId> {
        self.index_former_customers();

        // A name alone does not lead a front desk to the customer of another space.
        let by_name = || matching::find(self.view(), person, trusts_name);
        let id = matching::find(self.view(), person, false)
            .or_else(|| by_name().filter(|id| self.may_see(*id)))?;

        let known = matching::present(self.store, id)?;
        if known.email.is_none() && person.email.is_some() {
            self.store_customer(id, Guest { email: person.email.clone(), ..known });
        }
        Some(id)
    }

    /// The rule before format 12.
    fn find_by_name_and_address(&mut self, person: &Guest) -> Option<CustomerId> {
        let name_keys = keys_of(person, self.view().format);
        let key = name_keys[0];

        // A customer from an older format is known by that format's key, until they book again.
        for known_by in name_keys {
            let known = keys::CUSTOMER_BY_NAME.get(self.store, known_by);
            if let Some(id) = known.filter(|id| !self.has_lost_name(*id)) {
                if known_by != key {
                    keys::CUSTOMER_BY_NAME.put(self.store, key, &id);
                }
                return Some(id);
            }
        }
        None
    }

    /// Gives a customer another name or address.
    pub(super) fn store_customer(&mut self, id: CustomerId, person: Guest) {
        if let Some(old) = keys::CUSTOMER.get(self.store, id) {
            self.unindex_customer(id, &old.person);
            self.index_customer(id, &person);
            keys::CUSTOMER.put(self.store, id, &Customer { person, ..old });
        }
    }

    fn index_customer(&mut self, id: CustomerId, person: &Guest) {
        let format = self.view().format;
        keys::CUSTOMER_BY_NAME.put(self.store, keys_of(person, format)[0], &id);
        if self.is_enabled(gate::KNOWS_CUSTOMERS) {
            for key in index_keys(person, format) {
                keys::CUSTOMER_BY_KEY.insert(self.store, (key, id));
            }
        }
    }

    pub(super) fn unindex_customer(&mut self, id: CustomerId, person: &Guest) {
        let format = self.view().format;

        // The same person may be a newer customer by now.
        for key in keys_of(person, format) {
            if keys::CUSTOMER_BY_NAME.get(self.store, key) == Some(id) {
                keys::CUSTOMER_BY_NAME.delete(self.store, key);
            }
        }
        if self.is_enabled(gate::KNOWS_CUSTOMERS) {
            for key in index_keys(person, format) {
                keys::CUSTOMER_BY_KEY.remove(self.store, (key, id));
            }
        }
    }

    /// Takes one step through the customers that the index may lack. It runs at the upgrade, and
    /// before each search of the index.
    pub(super) fn index_former_customers(&mut self) {
        let last = keys::LAST_INDEXED_CUSTOMER.get(self.store);
        let customers = keys::CUSTOMER.entries(self.store, last, INDEXED_PER_STEP);
        if let Some((last, _)) = customers.last() {
            keys::LAST_INDEXED_CUSTOMER.put(self.store, last);
        }

        for (id, customer) in customers.into_iter().filter(|(_, it)| it.is_retired.is_none()) {
            for key in index_keys(&customer.person, self.view().format) {
                keys::CUSTOMER_BY_KEY.insert(self.store, (key, id));
            }
        }
    }

    /// Call this before a customer is named by a booking again.
    pub(super) fn keep_earlier_months_nameless(&mut self, id: CustomerId) {
        if !self.is_enabled(gate::KNOWS_CUSTOMERS) || !self.has_lost_name(id) {
            return;
        }
        let Some(customer) = keys::CUSTOMER.get(self.store, id) else {
            return;
        };

        let mut months = customer.first_month.up_to(self.month());
        let awaiting = self.months_awaiting_invoice(Payer::Customer(id), customer.last_month);
        let is_kept = |month: &Month| are_kept(self.view(), *month) || awaiting.contains(month);
        let first_kept = months.find(is_kept).unwrap_or(self.month());
        keys::CUSTOMER.put(
            self.store,
            id,
            &Customer { named_from: Added(Some(first_kept)), ..customer },
        );
    }

    /// Whether a month's statement has stopped naming a customer. A new booking under that id would
    /// name them there again.
    fn has_lost_name(&self, id: CustomerId) -> bool {
        let first_month = keys::CUSTOMER.get(self.store, id).map(|customer| customer.first_month);
        !is_named(self.store, id) && first_month.is_some_and(|month| !are_kept(self.view(), month))
    }

    /// The outside customer of a booking. It is `None` also for the guest of a member whose booking
    /// has become anonymous.
    pub(in crate::apply) fn customer_of(&self, booking: &Booking) -> Option<CustomerId> {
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
