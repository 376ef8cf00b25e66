//! Correcting, merging and erasing outside customers.
//!
//! A closed month keeps its payers. Its bookings get a corrected name or address, but stay on the
//! invoice that they are on.

use std::collections::BTreeSet;

use crate::apply::Applier;
use crate::model::{
    AccountEvent, BillingChange, Booking, ClosedMonths, CountedBooking, Customer, EventKind, Extra,
    Guest, GuestChange, Limited, MAX_CUSTOMER_BOOKINGS, Payer, PersonChange, Refusal, SeriesGuest,
    Topic,
};
use crate::query;
use crate::rules::authorization::own_booking;
use crate::rules::statements::early;
use crate::rules::statements::{extras, matching};
use crate::store::keys;
use crate::store::lookups::series_guest;
use crate::values::{Added, BookingId, CustomerId, Limit, Month, SeriesId, Since, gate};

/// The most addresses of merged customers that still lead to the one who stays.
const MAX_MERGED_ADDRESSES: Limit = Limit::removed(20);
/// The most bookings and extras that one merge or erasure changes, of all its customers together.
const MAX_CHANGED: usize = 2 * MAX_CUSTOMER_BOOKINGS;
/// Earlier formats look for an address in no more of a customer's bookings.
const MAX_SEARCHED: Limit = Limit::removed(MAX_CUSTOMER_BOOKINGS);

impl Applier<'_> {
    /// It writes even if it refuses, so it must run atomically, as must the other commands here.
    pub(super) fn change_customer(
        &mut self,
        id: CustomerId,
        change: PersonChange,
        billing: Option<BillingChange>,
    ) -> Result<(), Refusal> {
        if let Some(billing) = billing {
            self.change_billing(Payer::Customer(id), billing)?;
        }
        if change == PersonChange::default() {
            return Ok(());
        }

        // A new address is sent the door codes of all these bookings.
        let old = self.present_customer(id)?;
        let bookings = self.named_bookings(id)?;
        if bookings.is_empty() {
            self.require_admin()?;
        }
        for space in bookings.iter().map(|booking| booking.space).collect::<BTreeSet<_>>() {
            self.require_staff_of(space)?;
        }
        for series in keys::SERIES_OF_CUSTOMER.all_of(self.store, id) {
            self.require_staff_of(self.stored_series(series).space)?;
        }

        let new = change.applied_to(old.clone());
        if new != old {
            self.rename_customer(id, new.clone());
            self.give_all(id, id, &bookings, |own| following(own, &old, &new));
        }
        Ok(())
    }

    fn rename_customer(&mut self, id: CustomerId, person: Guest) {
        if matching::present(self.store, id).is_some_and(|old| old != person) {
            self.store_customer(id, person);
            self.note(AccountEvent::CustomerChanged { since: Since, customer: id });
        }
    }

    pub(super) fn merge_customers(
        &mut self,
        id: CustomerId,
        into: CustomerId,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        let old = self.present_customer(id)?;
        let mut kept = self.present_customer(into)?;
        if id == into {
            return Err(Refusal::BadCommand);
        }

        // The customer who stays gets what only the other one has.
        kept.email = kept.email.or_else(|| old.email.clone());
        let mut addresses = self.take_merged_addresses(id);
        addresses.extend(old.email.as_ref().map(matching::address_key));
        self.retire_customer(id);
        self.store_customer(into, kept.clone());
        self.add_merged_addresses(into, &kept, addresses);
        self.keep_earlier_months_nameless(into);
        if keys::BILLING.get(self.store, Payer::Customer(into)).is_none()
            && let Some(billing) = keys::BILLING.get(self.store, Payer::Customer(id))
        {
            keys::BILLING.put(self.store, Payer::Customer(into), &billing);
        }

        // An open month may have bookings whose guest is erased already.
        let open_months: Vec<_> = self.months_of(id).filter(|it| !self.is_closed(*it)).collect();
        let mut ids: BTreeSet<_> = keys::NAMED_BOOKING.all_of(self.store, id).into_iter().collect();
        for month in &open_months {
            ids.extend(keys::BOOKING_OF_CUSTOMER.last_parts_of(self.store, *month, id));
        }
        let bookings = self.within_limit(ids.into_iter().collect())?;

        // Each extra that moves takes an event too.
        let extras_in = |month: &Month| extras::sold_in(self.store, Payer::Customer(id), *month);
        self.check_changed(bookings.len() + open_months.iter().flat_map(extras_in).count())?;

        // The address that is dropped may be a mistyped one, so its links end as after a correction.
        let ends_links = old.email.is_some() && self.is_enabled(gate::ENDS_LINKS_BY_MERGE);
        let email = if ends_links { kept.email } else { old.email.clone() };
        let corrected = Guest { email, ..old.clone() };
        self.give_all(id, into, &bookings, |own| following(own, &old, &corrected));
        for month in open_months {
            self.give_extras(extras::sold_in(self.store, Payer::Customer(id), month), into);
            early::hand_over(self.store, month, Payer::Customer(id), Payer::Customer(into));
        }

        for merged in self.take_merged(id).into_iter().chain([id]) {
            keys::MERGED_CUSTOMER.insert(self.store, (into, merged));
        }
        self.note(AccountEvent::CustomersMerged { since: Since, customer: id, into });
        self.expire_customer(id);
        Ok(())
    }

    /// Erases a customer as an account is erased: their name stays only on the invoices that the
    /// settings keep names for.
    pub(super) fn erase_customer(&mut self, id: CustomerId) -> Result<(), Refusal> {
        self.require_admin()?;
        self.present_customer(id)?;
        self.retire_customer(id);

        let mut erased = 0;
        for customer in self.take_merged(id).into_iter().chain([id]) {
            for series in keys::SERIES_OF_CUSTOMER.all_of(self.store, customer) {
                self.erase_series_of_customer(series);
            }

            let bookings = self.named_bookings(customer)?;
            erased += bookings.len();
            self.check_changed(erased)?;
            for booking in bookings {
                self.erase_booking_info(&booking);
                if booking.is_active() && booking.interval.starts() > self.now() {
                    self.cancel(booking);
                } else {
                    self.commit_version(booking);
                }
            }
            self.expire_customer(customer);
        }

        self.note(AccountEvent::CustomerErased { since: Since, customer: id });
        Ok(())
    }

    /// Corrects the guest of a booking, or of its whole series, and matches the customer anew.
    pub(in crate::apply) fn correct_guest(
        &mut self,
        id: BookingId,
        change: GuestChange,
    ) -> Result<(), Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        let (customer, old) = self.customer_and_guest(&booking).ok_or(Refusal::Forbidden)?;
        let new = change.person.applied_to(old.clone());
        self.check_choice(change.customer)?;
        if new == old && change.customer.is_none() {
            return Ok(());
        }

        let mut dates = vec![booking.clone()];
        if booking.series.is_some() {
            dates = self.named_bookings(customer)?;
            dates.retain(|date| date.series == booking.series);
        }
        for date in dates.iter().chain([&booking]) {
            self.require_staff_of(date.space)?;
        }

        self.index_former_customers();
        let payer = if change.customer.is_none() && self.stays_with(customer, &old, &new, &dates) {
            self.correct_record(customer, &old, &new, &dates);
            customer
        } else {
            let unused_id = CustomerId::assigned(self.stamp.index, self.ordinal());
            let month = Month::of(booking.local.date);
            self.find_or_add_customer((new.clone(), true), change.customer, (unused_id, month))
        };

        if payer != customer
            && booking.series.is_none()
            && let Some(month) = self.closed_month_of(&booking)
        {
            return Err(Refusal::MonthClosed(Since, month));
        }
        if let Some(series) = booking.series {
            self.give_series(series, payer, |_| new.clone());
        }

        // A date that stays on the former customer's closed invoice does not name the new one, whose
        // erasure would miss it.
        dates.retain(|date| payer == customer || self.closed_month_of(date).is_none());
        for date in &dates {
            self.give_booking(date, payer, |_| new.clone());
        }

        self.expire_customer(customer);
        Ok(())
    }

    /// Whether bookings stay on their customer's invoice when their guest is corrected.
    fn stays_with(
        &self,
        customer: CustomerId,
        old: &Guest,
        new: &Guest,
        dates: &[Booking],
    ) -> bool {
        let Some(record) = matching::present(self.store, customer) else {
            return false;
        };
        let keeps_name = new.name == old.name;
        let keeps_address = new.email == old.email;

        // No match has led here: staff have chosen this customer, as a school for its teacher.
        let shares_address = old.email.is_some() && old.email == record.email;
        if !shares_address && !matching::has_name_of(old, &record, self.view().format) {
            return true;
        }
        // Several customers may share an address, so only the whole name leads to another of them.
        if keeps_address && new.email.is_some() {
            return matching::find_exact(self.view(), new).is_none_or(|other| other == customer);
        }

        let is_other = matching::find(self.view(), new, true).is_some_and(|it| it != customer);
        !is_other && (keeps_name || (keeps_address && self.has_only(customer, dates)))
    }

    /// Corrects in a customer's record what only these bookings have put there. They keep their id,
    /// and with it their billing details and charges.
    fn correct_record(&mut self, id: CustomerId, old: &Guest, new: &Guest, dates: &[Booking]) {
        let Some(mut record) = matching::present(self.store, id) else {
            return;
        };

        if record.name == old.name && self.has_only(id, dates) {
            record.name = new.name.clone();
        }

        // A teacher's first address is not that of the school.
        let is_same_person =
            old.email.is_some() || matching::has_name_of(new, &record, self.view().format);
        if is_same_person
            && record.email == old.email
            && !self.has_address_elsewhere(id, old, dates)
        {
            record.email.clone_from(&new.email);
        }
        self.rename_customer(id, record);
    }

    /// Whether another booking of a customer than these has the address of this guest.
    fn has_address_elsewhere(&self, id: CustomerId, guest: &Guest, dates: &[Booking]) -> bool {
        let own: BTreeSet<_> = dates.iter().map(|date| date.id).collect();
        let all = query::customers::bookings(self.store, id);
        let searched = all.take(MAX_SEARCHED.at(self.stamp.format));
        let others = searched.filter(|booking| !own.contains(&booking.id));
        let mut guests = others.filter_map(|it| keys::booking_info::get(self.store, &it).guest);
        guest.email.is_some() && guests.any(|other| other.person.email == guest.email)
    }

    /// The customer and the guest of a booking, or of its series. `None` if that guest is erased.
    fn customer_and_guest(&self, booking: &Booking) -> Option<(CustomerId, Guest)> {
        if booking.series.is_some() {
            return series_guest(self.store, booking).map(|guest| (guest.customer, guest.person));
        }

        let customer = self.customer_of(booking)?;
        let guest = keys::booking_info::get(self.store, booking).guest?;
        let is_named = keys::NAMED_BOOKING.contains(self.store, (customer, booking.id));
        is_named.then_some((customer, guest.person))
    }

    /// Whether a customer has never had other bookings than these.
    fn has_only(&self, customer: CustomerId, bookings: &[Booking]) -> bool {
        let ids: BTreeSet<_> = bookings.iter().map(|booking| booking.id).collect();
        let mut months = self.months_of(customer);
        matching::present(self.store, customer).is_some()
            && months.all(|month| {
                let own = keys::BOOKING_OF_CUSTOMER.last_parts_of(self.store, month, customer);
                own.iter().all(|id| ids.contains(id))
            })
    }

    /// Gives a customer's series and these bookings to `payer`, who may be the same customer.
    fn give_all(
        &mut self,
        customer: CustomerId,
        payer: CustomerId,
        bookings: &[Booking],
        corrected: impl Fn(&Guest) -> Guest,
    ) {
        for series in keys::SERIES_OF_CUSTOMER.all_of(self.store, customer) {
            self.give_series(series, payer, &corrected);
        }
        for booking in bookings {
            self.give_booking(booking, payer, &corrected);
        }
    }

    /// Changes for whom a series books its later dates. The caller changes the booked ones.
    fn give_series(
        &mut self,
        id: SeriesId,
        payer: CustomerId,
        corrected: impl Fn(&Guest) -> Guest,
    ) {
        let Some(old) = keys::SERIES_GUEST.get(self.store, id) else {
            return;
        };
        let person = corrected(&old.person);

        // The link goes to a new address with the email about the upcoming dates.
        let mut link_index = old.link_index;
        if person.email != old.person.email {
            let mut dates = self.stored_series(id).bookings().map(|it| self.stored_booking(it));
            let is_emailed = person.email.is_some() && dates.any(|date| self.is_to_come(&date));
            link_index = is_emailed.then_some(self.stamp.index);
        }

        keys::SERIES_OF_CUSTOMER.remove(self.store, (old.customer, id));
        keys::SERIES_OF_CUSTOMER.insert(self.store, (payer, id));
        let new = SeriesGuest { person, customer: payer, link_index, ..old };
        keys::SERIES_GUEST.put(self.store, id, &new);
    }

    /// Corrects a booking's guest, and puts it on the invoice of `payer` unless it is on a closed
    /// one.
    fn give_booking(
        &mut self,
        booking: &Booking,
        payer: CustomerId,
        corrected: impl Fn(&Guest) -> Guest,
    ) {
        let former = self.customer_of(booking).filter(|former| *former != payer);
        let former = former.filter(|_| self.closed_month_of(booking).is_none());
        if let Some(former) = former {
            self.change_payer(booking, former, payer);
        }

        if self.change_guest(booking, corrected) || former.is_some() {
            self.commit_version(self.stored_booking(booking.id));
        }
    }

    fn change_payer(&mut self, booking: &Booking, former: CustomerId, payer: CustomerId) {
        // It is still listed in each month that it has left, and both would pay if it went back.
        for month in self.months_of(former) {
            let key = (month, (former, booking.id));
            if keys::BOOKING_OF_CUSTOMER.get(self.store, key).is_some() {
                keys::BOOKING_OF_CUSTOMER.delete(self.store, key);
            }
        }
        if keys::NAMED_BOOKING.contains(self.store, (former, booking.id)) {
            keys::NAMED_BOOKING.remove(self.store, (former, booking.id));
            keys::NAMED_BOOKING.insert(self.store, (payer, booking.id));
        }

        keys::CUSTOMER_OF_BOOKING.put(self.store, booking.id, &payer);
        self.update_customer_of(booking);
        self.give_extras(extras::of_booking(self.store, booking.id), payer);
    }

    /// Gives `payer` those of these extras that are in an open month. Only an administrator moves a
    /// charge or a credit.
    fn give_extras(&mut self, extras: Vec<Extra>, payer: CustomerId) {
        let is_by_admin = self.require_admin().is_ok();
        for extra in extras {
            if !self.is_closed(extra.first_month()) && (extra.own_price.is_none() || is_by_admin) {
                self.unlist_extra(&extra);
                self.list_extra(&Extra { payer: Payer::Customer(payer), ..extra });
            }
        }
    }

    /// Returns whether the guest has changed. A new address is sent the confirmation, and the links
    /// that went to the old one end.
    fn change_guest(&mut self, booking: &Booking, corrected: impl Fn(&Guest) -> Guest) -> bool {
        let mut info = keys::booking_info::get(self.store, booking);
        let Some(guest) = info.guest.as_mut() else {
            return false;
        };
        let person = corrected(&guest.person);
        if person == guest.person {
            return false;
        }

        let has_new_address = person.email != guest.person.email;
        let is_emailed = has_new_address && person.email.is_some() && self.is_to_come(booking);
        guest.person = person;
        if has_new_address {
            guest.emailed = is_emailed;
            guest.missed_change = Added(None);
            guest.link_index = Added(is_emailed.then_some(self.stamp.index));
            if let Some(token) = info.request_token.take() {
                keys::BOOKING_BY_REQUEST.delete(self.store, token);
            }
        }
        keys::booking_info::put(self.store, booking, &info);

        if is_emailed && booking.recurring_event().is_some() {
            self.email_user_of_series(booking, Topic::Booked);
        } else if is_emailed {
            let kind = EventKind::GuestEmailDue { booking: booking.id, topic: Topic::Booked };
            self.record(booking.space, kind);
        }
        true
    }

    /// Takes a customer out of every search.
    pub(in crate::apply) fn retire_customer(&mut self, id: CustomerId) {
        if let Some(customer) = keys::CUSTOMER.get(self.store, id) {
            self.unindex_customer(id, &customer.person);
            self.take_merged_addresses(id);
            keys::CUSTOMER.put(
                self.store,
                id,
                &Customer { is_retired: Added(Some(())), ..customer },
            );
        }
    }

    /// Lets these addresses find a customer, so that the next booking does not undo a merge.
    fn add_merged_addresses(&mut self, id: CustomerId, person: &Guest, mut new: Vec<[u8; 32]>) {
        let own = person.email.as_ref().map(matching::address_key);
        new.extend(self.take_merged_addresses(id));
        new.retain(|key| Some(*key) != own);
        new.truncate(MAX_MERGED_ADDRESSES.at(self.stamp.format));

        for key in &new {
            keys::CUSTOMER_BY_KEY.insert(self.store, (*key, id));
        }
        keys::MERGED_ADDRESSES.put_unless_default(self.store, id, &new);
    }

    /// Returns the addresses that a customer has from merges, which then find them no more.
    pub(super) fn take_merged_addresses(&mut self, id: CustomerId) -> Vec<[u8; 32]> {
        let Some(all) = keys::MERGED_ADDRESSES.get(self.store, id) else {
            return Vec::new();
        };

        for key in &all {
            keys::CUSTOMER_BY_KEY.remove(self.store, (*key, id));
        }
        keys::MERGED_ADDRESSES.delete(self.store, id);
        all
    }

    /// Returns the customers who were merged into this one, and forgets that they were.
    pub(super) fn take_merged(&mut self, id: CustomerId) -> Vec<CustomerId> {
        let all = keys::MERGED_CUSTOMER.all_of(self.store, id);
        for merged in &all {
            keys::MERGED_CUSTOMER.remove(self.store, (id, *merged));
        }
        all
    }

    /// Oldest first.
    fn named_bookings(&self, id: CustomerId) -> Result<Vec<Booking>, Refusal> {
        let mut ids =
            keys::NAMED_BOOKING.newest_of(self.store, id, None, MAX_CUSTOMER_BOOKINGS + 1);
        ids.reverse();
        self.within_limit(ids)
    }

    fn within_limit(&self, ids: Vec<BookingId>) -> Result<Vec<Booking>, Refusal> {
        if ids.len() > MAX_CUSTOMER_BOOKINGS {
            return Err(self.full(Limited::CustomerBookings, MAX_CUSTOMER_BOOKINGS));
        }
        Ok(ids.into_iter().map(|id| self.stored_booking(id)).collect())
    }

    /// Refuses a merge or an erasure that changes more bookings and extras than one entry can.
    fn check_changed(&self, count: usize) -> Result<(), Refusal> {
        if count > MAX_CHANGED && self.is_enabled(gate::FINISHES_LONG_WORK) {
            return Err(self.full(Limited::ChangedBookings, MAX_CHANGED));
        }
        Ok(())
    }

    fn months_of(&self, id: CustomerId) -> impl Iterator<Item = Month> + use<> {
        let customer = keys::CUSTOMER.get(self.store, id);
        customer.into_iter().flat_map(|customer| customer.first_month.up_to(customer.last_month))
    }

    fn closed_month_of(&self, booking: &Booking) -> Option<Month> {
        let first_open = ClosedMonths::get(self.store).first_untouched();
        CountedBooking::from(booking).months().find(|month| *month < first_open)
    }

    fn is_to_come(&self, booking: &Booking) -> bool {
        booking.is_active() && booking.interval.ends() > self.now()
    }
}

/// A booking's guest after their customer's correction. A name or an address that differed from the
/// customer's, such as that of a school's teacher, stays.
fn following(own: &Guest, old: &Guest, new: &Guest) -> Guest {
    Guest {
        name: if own.name == old.name { new.name.clone() } else { own.name.clone() },
        email: if own.email == old.email { new.email.clone() } else { own.email.clone() },
    }
}
