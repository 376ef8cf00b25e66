//! Erasing the texts and the attendees that a series keeps for its later dates.

use crate::apply::Applier;
use crate::apply::bookings::guests::over_at;
use crate::model::{Intent, MAX_AGE_MS, Part, PartText, Series, StopReason};
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::keys::{self, series_details};
use crate::values::{DAY_MS, Email, Instant, Limit, LocalDate, SeriesId, UserId, gate};

/// The most series of an account that one entry erases.
const MAX_OWN_SERIES: usize = 20;
/// The most series from which one entry erases an attendee.
const MAX_ERASED: usize = 400;
/// The most series from which an address without an account is erased. It causes no event.
const MAX_ERASED_BY_ADDRESS: Limit = Limit::removed(400);

impl Applier<'_> {
    /// Sets the daily timer of a series that has something to erase in time. Each series has a time
    /// of day of its own, so that they are not all due together.
    pub(super) fn watch_series_retention(&mut self, id: SeriesId) {
        let offset_ms = id.number().wrapping_mul(0x9e37_79b9_7f4a_7c15) % DAY_MS;
        let today = self.now().day().starts().plus_ms(offset_ms);
        let due = if today > self.now() { today } else { today.plus_ms(DAY_MS) };
        self.arm(Timer { due, kind: TimerKind::SeriesExpires, id: id.number() });
    }

    /// Erases the attendees, the outside customer and the parts whose last dates are older than the
    /// retention period.
    pub(in crate::apply) fn expire_series_details(&mut self, id: SeriesId) {
        let mut series = self.stored_series(id);
        let Some(mut intent) = series.intent.as_deref().cloned() else {
            return;
        };
        let days = keys::SETTINGS.get_or_default(self.store).guest_retention_days();
        let cutoff = self.now().minus_ms(u64::from(days) * DAY_MS);

        // An interruption must not keep the attendees for ever.
        let expired = intent.interruption.filter(|own| is_before(own.last_day(), self.now()));
        if let Some(interruption) = expired {
            intent.end_with_booked_dates();
            intent.stopped = Some(interruption.reason);
        }

        let is_over = self.is_over_by(&intent, cutoff);
        let mut has_attendees = false;
        for listed in series_details::attendees(self.store, id) {
            if is_over || is_before(listed.until, cutoff) {
                series_details::delete_attendee(self.store, (id, listed.attendee.number));
            } else {
                has_attendees = true;
            }
        }

        // The email that ends a part's event must find the part.
        let part_cutoff = cutoff.min(self.now().minus_ms(MAX_AGE_MS));
        let ended = intent.parts.windows(2).take_while(|pair| is_before(pair[1].from, part_cutoff));
        let ended: Vec<Part> = intent.parts.drain(..ended.count()).collect();
        for part in &ended {
            series_details::put_text(self.store, id, part.number, PartText::default());
        }

        if is_over {
            self.erase_series_guest(&series);
        }

        let has_people = has_attendees || keys::SERIES_GUEST.get(self.store, id).is_some();
        if has_people || intent.parts.len() > 1 || intent.interruption.is_some() {
            self.watch_series_retention(id);
        }
        if !ended.is_empty() || expired.is_some() {
            intent.version = intent.version.wrapping_add(1);
            self.save_intent(&mut series, intent);
        }
    }

    fn is_over_by(&self, intent: &Intent, cutoff: Instant) -> bool {
        let mut bookings = intent.dates.iter().rev().map(|date| self.stored_booking(date.booking));
        !intent.has_undecided_days() && bookings.all(|booking| over_at(&booking) <= cutoff)
    }

    /// Erases the texts of a series whose user is erased, or no longer recorded.
    pub(in crate::apply) fn erase_series_texts(&mut self, series: &Series) {
        if series.intent.is_some() {
            series_details::delete_texts(self.store, series.id);
            keys::SERIES_OF_USER.remove(self.store, (series.user, series.id));
        }
    }

    /// Ends and erases an account's series, and takes it off those of others, as far as one entry
    /// may. Returns whether more is left.
    pub(in crate::apply) fn erase_from_series(&mut self, user: UserId) -> bool {
        if !self.is_enabled(gate::STORES_SERIES_INTENT) {
            return false;
        }

        let own = keys::SERIES_OF_USER.newest_of(self.store, user, None, MAX_OWN_SERIES + 1);
        for id in own.iter().take(MAX_OWN_SERIES) {
            if self.is_entry_full() {
                return true;
            }
            let series = self.end_series(*id);
            self.erase_series_texts(&series);
        }

        let listed = series_details::of_account(self.store, user, MAX_ERASED + 1);
        for key in listed.iter().take(MAX_ERASED) {
            series_details::delete_attendee(self.store, *key);
        }
        own.len() > MAX_OWN_SERIES || listed.len() > MAX_ERASED
    }

    /// Keeps a series from booking any further date.
    fn end_series(&mut self, id: SeriesId) -> Series {
        let mut series = self.stored_series(id);
        let mut intent = self.intent_of(&series);
        if intent.has_undecided_days() {
            self.stop_rolling(&series, &mut intent, StopReason::Suspended);
        }
        if self.is_enabled(gate::RETRIES_REFUSED_DATES) {
            intent.leave_out_refused((intent.parts[0].from, LocalDate::LAST));
        }

        self.save_intent(&mut series, intent);
        series
    }

    /// Ends the series of an outside customer, and erases them from it. Its booked dates stay.
    pub(in crate::apply) fn erase_series_of_customer(&mut self, id: SeriesId) {
        if keys::SERIES_GUEST.get(self.store, id).is_some() {
            let series = self.end_series(id);
            self.erase_series_guest(&series);
        }
    }

    /// The texts go too, since they may name the customer.
    fn erase_series_guest(&mut self, series: &Series) {
        if let Some(guest) = keys::SERIES_GUEST.get(self.store, series.id) {
            keys::SERIES_GUEST.delete(self.store, series.id);
            keys::SERIES_OF_CUSTOMER.remove(self.store, (guest.customer, series.id));
            self.erase_series_texts(series);
            self.expire_customer(guest.customer);
        }
    }

    /// Takes an address off the series that list it without an account, and are newer than `after`.
    pub(in crate::apply) fn erase_address_from_series(
        &mut self,
        address: &Email,
        after: Option<SeriesId>,
    ) {
        if self.is_enabled(gate::STORES_SERIES_INTENT) {
            let limit = MAX_ERASED_BY_ADDRESS.at(self.stamp.format);
            for key in series_details::of_address(self.store, address, after, limit) {
                series_details::delete_attendee(self.store, key);
            }
        }
    }
}

/// Whether a local date is before the UTC day of an instant.
fn is_before(date: LocalDate, at: Instant) -> bool {
    date.days_since_epoch() < at.day().number()
}
