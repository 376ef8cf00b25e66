//! Closing months in bounded steps, and marking those that change afterwards.

use std::collections::BTreeSet;

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Booking, ClosedMonths, Closing, CountedBooking, Issuing, Line, Payer, PriceList,
    ROWS_PER_VALUE, Refusal, Row, UserStatus,
};
use crate::rules::memberships::month::in_utc;
use crate::rules::statements::closed::{
    correction_number, first_to_close, next_payer, with_corrections,
};
use crate::rules::statements::pricing::key_of;
use crate::rules::statements::{names, opening, sales};
use crate::store::keys;
use crate::values::{BookingId, DAY_MS, Month, gate};

/// How many payers one step stores. Other writes wait for no more than that.
const PAYERS_PER_STEP: usize = 64;

impl Applier<'_> {
    pub(super) fn close_month(&mut self, month: Month) -> Result<(), Refusal> {
        self.require_admin()?;
        // The proposer knows the time zones. This month has not ended in any of them.
        if in_utc(month).is_none_or(|utc| self.now().plus_ms(DAY_MS) < utc.ends()) {
            return Err(Refusal::MonthNotEnded);
        }

        let mut months = ClosedMonths::get(self.store);
        if !months.has(month) && months.closing.is_none_or(|closing| closing.until < month) {
            if months.closing.is_none() && self.is_enabled(gate::INVOICES_BY_CODE) {
                let known = keys::FIRST_CLOSED_BY_CODE.get(self.store).unwrap_or(Month::LAST);
                keys::FIRST_CLOSED_BY_CODE.put(self.store, &known.min(months.first_open()));
            }

            if months.closing.is_none() && self.is_enabled(gate::STORES_INVOICES) {
                let mut issuing = Issuing::get(self.store);
                issuing.first_numbered.get_or_insert(months.first_open());
                keys::ISSUING.put(self.store, &issuing);
            }

            let after = months.closing.and_then(|closing| closing.after);
            months.closing = Some(Closing { until: month, actor: self.actor, after });
            keys::CLOSED_MONTHS.put(self.store, &months);
        }

        self.continue_closing();
        Ok(())
    }

    /// Takes one step of closing: stores the lines of some more payers of the first open month.
    pub(super) fn continue_closing(&mut self) {
        let mut months = ClosedMonths::get(self.store);
        let Some(mut closing) = months.closing else {
            return;
        };
        if !sales::is_complete(self.store) || opening::is_being_recorded(self.store) {
            return;
        }

        // The months before the first one that can have lines are closed at once.
        let mut month = months.first_open();
        if closing.after.is_none() {
            month =
                first_to_close(self.store).map_or(closing.until, |first| first.min(closing.until));
            if month > months.first_open() {
                self.set_closed(&mut months, month.previous().expect("it is after another"));
            }
        }

        let prices = PriceList::get(self.store);
        for _ in 0..PAYERS_PER_STEP {
            closing.after = next_payer(self.store, month, closing.after);
            let Some(payer) = closing.after else {
                self.set_closed(&mut months, month);
                break;
            };
            self.store_lines(payer, month, &prices);
        }

        months.closing = if months.has(closing.until) { None } else { Some(closing) };
        keys::CLOSED_MONTHS.put(self.store, &months);

        // The audit log names the person who asked to close, although the system may take the last
        // step.
        if months.closing.is_none() {
            let own = std::mem::replace(&mut self.actor, closing.actor);
            self.note(AccountEvent::MonthClosed { month });
            self.actor = own;
        }
    }

    fn set_closed(&mut self, months: &mut ClosedMonths, month: Month) {
        months.last = Some(month);
        keys::CLOSED_AT.put(self.store, ((), month), &self.stamp.now);
    }

    /// Stores a payer's lines of the month that is being closed, with the corrections that are
    /// due.
    fn store_lines(&mut self, payer: Payer, month: Month, prices: &PriceList) {
        let found = with_corrections(self.view(), payer, month);
        for (_, changed) in keys::CHANGED_MONTH.all_of(self.store, payer) {
            keys::CHANGED_MONTH.delete(self.store, (payer, changed));
        }
        let Some(mut found) = found else {
            return;
        };

        let recipients = found.lines.iter().map(|line| line.paid_by.map_or(payer, Payer::Team));
        for recipient in recipients.collect::<BTreeSet<_>>() {
            self.keep_contact(recipient, month);
        }
        // An invoice is numbered when it is issued, but without any prices none is.
        let is_numbered_now = prices.is_empty() || !Issuing::get(self.store).numbers(month);
        if prices.accounting.sequence.is_some() && is_numbered_now {
            self.number_invoices(prices, month, &found);
        }
        for line in &found.lines {
            self.keep_terms_of(line, (payer, month), prices);
        }

        for (number, line) in (0..).zip(std::mem::take(&mut found.lines)) {
            keys::CLOSED_LINE.put(self.store, ((month, payer), number), &line);
            if let Some(corrected) = line.corrects {
                let number = correction_number(month, number);
                keys::CORRECTION.put(self.store, ((corrected, payer), number), &line);
            }
        }

        keys::CLOSED_PAYER.put(self.store, (month, payer), &found);
        self.store_rows(payer, month, &found.rows);

        // A closed month keeps the name and address that the member had then.
        if let Payer::Member(id) = payer
            && let Some(user) =
                keys::USER.get(self.store, id).filter(|user| user.status != UserStatus::Erased)
        {
            let contact = names::present_contact(self.store, &user);
            keys::INVOICE_NAME.put(self.store, (id, month), &(month, contact));
        }
    }

    /// Stores what the line of a charge, a credit or a fee in advance takes from outside its month.
    fn keep_terms_of(&mut self, line: &Line, (payer, month): (Payer, Month), prices: &PriceList) {
        let has_own_amount =
            line.own_price.is_some() || (line.advance.is_some() && line.priced.is_some());
        if has_own_amount && keys::FIRST_CLOSED_AMOUNT.get(self.store).is_none() {
            keys::FIRST_CLOSED_AMOUNT.put(self.store, &month);
        }

        let Some(advance) = line.advance.filter(|_| line.corrects.is_none()) else {
            return;
        };
        if let (Some(team), Payer::Member(user)) = (line.paid_by.get(), payer) {
            keys::PAID_IN_ADVANCE.insert(self.store, (team, user));
        }
        if let Some(code) = line.code.as_ref()
            && prices.price(code, month).is_none()
            && let Some(price) = prices.price(code, advance.month)
        {
            keys::PRICE_IN_ADVANCE.put(self.store, (month, key_of(code)), &(month, price.clone()));
        }
    }

    fn store_rows(&mut self, payer: Payer, month: Month, rows: &[Row]) {
        for (number, part) in (0..).zip(rows.chunks(ROWS_PER_VALUE)) {
            keys::CLOSED_ROWS.put(self.store, ((month, payer), number), &part.to_vec());
        }
    }

    /// Deletes the stored rows of a booking that becomes anonymous. Its lines keep their figures.
    pub(in crate::apply) fn forget_rows_of(&mut self, booking: &Booking) {
        if !self.is_enabled(gate::ITEMISES_STATEMENTS) {
            return;
        }

        for month in CountedBooking::from(booking).months() {
            self.forget_rows(Payer::Member(booking.user), month, booking.id);
        }
        for (payer, month) in keys::AMENDED_FROM.get(self.store, booking.id).unwrap_or_default() {
            self.forget_rows(payer, month, booking.id);
        }
        keys::AMENDED_FROM.delete(self.store, booking.id);
    }

    fn forget_rows(&mut self, payer: Payer, month: Month, booking: BookingId) {
        for (number, mut rows) in keys::CLOSED_ROWS.all_entries_of(self.store, (month, payer)) {
            if rows.iter().any(|row| row.booking == booking) {
                rows.retain(|row| row.booking != booking);
                keys::CLOSED_ROWS.put_unless_default(self.store, ((month, payer), number), &rows);
            }
        }
    }

    /// Call this before a booking is amended, since its stored rows stay with its former payer
    /// and months.
    pub(super) fn remember_rows_of(&mut self, booking: &Booking) {
        let payer = Payer::Member(booking.user);
        let has_rows = |month: &Month| {
            let parts = keys::CLOSED_ROWS.all_of(self.store, (*month, payer));
            parts.iter().flatten().any(|row| row.booking == booking.id)
        };

        let mut places = keys::AMENDED_FROM.get(self.store, booking.id).unwrap_or_default();
        let months = CountedBooking::from(booking).months().filter(has_rows);
        places.extend(months.map(|month| (payer, month)));
        keys::AMENDED_FROM.put_unless_default(self.store, booking.id, &places);
    }

    /// Notes that a payer's lines of a month may have changed, if it is closed or being closed.
    pub(in crate::apply) fn mark_changed(&mut self, payer: Payer, month: Month) {
        if !self.may_be_closed(month) {
            return;
        }

        let months = ClosedMonths::get(self.store);
        let is_being_closed = month == months.first_open()
            && months.closing.is_some_and(|closing| closing.after.is_some());
        if months.has(month) || is_being_closed {
            keys::CHANGED_MONTH.put(self.store, (payer, month), &(payer, month));
            if let Payer::Member(user) = payer {
                self.keep_name_for_correction(user, months.first_open());
            }
        }
    }

    /// Whether a month may have ended somewhere. For any other, this spares reading the closed
    /// months.
    fn may_be_closed(&self, month: Month) -> bool {
        self.is_enabled(gate::HAS_STATEMENTS)
            && month < Month::in_utc_at(self.now().plus_ms(DAY_MS))
    }

    /// Call this for a booking that is new or has changed.
    pub(in crate::apply) fn update_statements(&mut self, booking: &Booking) {
        if booking.has_no_host() {
            self.update_customer_of(booking);
        } else if !booking.is_anonymous()
            && booking.interval.starts() <= self.now().plus_ms(2 * DAY_MS)
        {
            for month in CountedBooking::from(booking).months() {
                self.mark_changed(Payer::Member(booking.user), month);
            }
        }
    }
}
