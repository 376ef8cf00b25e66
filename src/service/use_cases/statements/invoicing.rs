//! The settings of invoices: currency and dates, standard rates, and the accounting program.

use mesto_booking::model::{AccountingChange, InvoicingChange, Rate, Sequence, StatementCommand};
use mesto_booking::values::{Change, LocalDate, Month, NumberPrefix, Since, gate};

use super::moving_in;
use super::prices::{Prices, far_month_at};
use crate::shared::{Admin, Failure, Indexed, Write, boxed, currencies};
use crate::use_cases::Service;

/// A change of the settings of invoices. It has at least one of its three parts.
#[derive(Clone, Debug, Default)]
pub struct InvoicingRequest {
    /// The first month of `settings` and `rates`.
    pub from: Option<Month>,
    pub settings: Option<InvoicingChange>,
    /// The last day whose fees the former program has invoiced. It needs `settings`.
    pub invoiced_until: Option<LocalDate>,
    pub rates: Option<Vec<Rate>>,
    pub accounting: Option<AccountingChange>,
}

impl InvoicingRequest {
    /// Whether it takes several commands, of which a later one may be refused.
    pub fn has_several_parts(&self) -> bool {
        let parts = [self.settings.is_some(), self.rates.is_some(), self.accounting.is_some()];
        parts.into_iter().filter(|is_given| *is_given).count() > 1
    }
}

impl Service {
    /// Saves the parts of a request, one after the other. Returns the prices, and the first month
    /// of the change.
    ///
    /// # Errors
    /// Fails as the parts do.
    #[boxed]
    pub async fn save_invoicing(
        &self,
        admin: &Admin,
        write: &Write,
        request: &InvoicingRequest,
    ) -> Result<Indexed<(Prices, Month)>, Failure> {
        let InvoicingRequest { from, settings, invoiced_until, rates, accounting } =
            request.clone();

        let mut saved = None;
        if let Some(change) = accounting {
            saved = Some(self.change_accounting(admin, &write.step("accounting"), change).await?);
        }
        if let Some(rates) = rates {
            saved = Some(self.set_rates(admin, &write.step("rates"), from, rates).await?);
        }
        if let Some(mut change) = settings {
            if let Some(until) = invoiced_until {
                let prices = self.read_as_admin(admin, Prices::read).await?.value;
                change = moving_in::with_answer(&prices, self.latest_date(), change, until);
            }
            saved = Some(self.change_invoicing(admin, write, from, change).await?);
        }
        saved.ok_or_else(|| Failure::field("", "empty", "name something to change"))
    }

    /// Checks the currency of a change of the settings. One that is stored already may be sent again.
    ///
    /// # Errors
    /// Fails if there is no such currency.
    fn check_currency(&self, change: InvoicingChange) -> Result<(), Failure> {
        let Some(currency) = change.currency.filter(|it| !currencies::exists(*it)) else {
            return Ok(());
        };

        let history = self.prices_for_form()?.list.invoicing;
        if history.0.values().any(|settings| settings.currency == currency) {
            return Ok(());
        }
        Err(Failure::field("/currency", "unknown_value", "must be a code of ISO 4217, such as EUR"))
    }

    /// Changes the settings of invoices from a month on. Returns the prices, and that month.
    ///
    /// # Errors
    /// Fails if the amounts or the due dates of a closed month would change.
    #[boxed]
    pub async fn change_invoicing(
        &self,
        admin: &Admin,
        write: &Write,
        from: Option<Month>,
        mut change: InvoicingChange,
    ) -> Result<Indexed<(Prices, Month)>, Failure> {
        let before = self.read_as_admin(admin, Prices::read).await?.value;
        let from = from.unwrap_or_else(|| before.usual_first_month_of_settings());
        self.check_currency(change)?;

        let has_answer = change.moved_in.0.is_set();
        if !has_answer && self.is_enabled(gate::STORES_INVOICES) {
            change = moving_in::with_implied_answer(&before, self.latest_date(), from, change);
        }

        let command = StatementCommand::ChangeInvoicing { since: Since, from, change };
        let proposed = self.propose(admin.actor(), write, command.into()).await;

        let is_first_month_later = change.first_month.is_some_and(|first| first > from);
        let pointer = match (has_answer, is_first_month_later) {
            (true, _) => "/invoiced_until",
            (false, true) => "/first_month",
            (false, false) => "/from",
        };
        let index = proposed.map_err(|failure| far_month_at(failure, pointer))?.index;
        if change.moved_in.0.is_set() || change.first_month.is_some() {
            self.finish_statements(&write.context, index).await.map_err(Failure::after)?;
        }

        let after = self.read_as_admin(admin, Prices::read).await.map_err(Failure::after)?;
        Ok(Indexed { value: (after.value, from), index })
    }

    /// Changes the accounting program, the usual account and tax rate, or the numbers of invoices,
    /// for all open months. Returns the prices, and the current month.
    ///
    /// # Errors
    /// Fails if an invoice has had the next number.
    #[boxed]
    pub async fn change_accounting(
        &self,
        admin: &Admin,
        write: &Write,
        change: AccountingChange,
    ) -> Result<Indexed<(Prices, Month)>, Failure> {
        if let Change::Set(prefix) = &change.number_prefix {
            self.check_prefix(admin, prefix).await?;
        }

        let command = StatementCommand::ChangeAccounting { since: Since, change };
        let index = self.propose(admin.actor(), write, command.into()).await?.index;

        let after = self.read_as_admin(admin, Prices::read).await.map_err(Failure::after)?.value;
        let current = after.current;
        Ok(Indexed { value: (after, current), index })
    }

    /// Refuses a new prefix that names a year while an earlier one has open months. Their invoices
    /// would get it too.
    async fn check_prefix(&self, admin: &Admin, prefix: &NumberPrefix) -> Result<(), Failure> {
        let prices = self.read_as_admin(admin, Prices::read).await?.value;
        let sequence = prices.list.accounting.sequence;
        if sequence.is_some_and(|sequence| sequence.prefix.as_ref() == Some(prefix)) {
            return Ok(());
        }
        if prefix.as_str().contains(Sequence::YEAR) {
            return self.require_format(gate::STORES_INVOICES.format()).await;
        }

        let this_year = self.latest_date().year();
        let named = [this_year, this_year + 1]
            .into_iter()
            .find(|year| prefix.as_str().contains(&year.to_string()));
        let Some(new_year) = named.and_then(|year| LocalDate::new(year, 1, 1).ok()) else {
            return Ok(());
        };

        match self.open_months_before(admin, Month::of(new_year)).await?.last() {
            Some(open) => {
                let why = format!(
                    "the invoices of {open} would get this year; close that month first, or write {{year}} in its place"
                );
                Err(Failure::field("/number_prefix", "wrong_year", why))
            }
            None => Ok(()),
        }
    }

    /// Replaces the standard rates for the bookings that are made from now on, in a month and after
    /// it. Returns the prices, and that month.
    #[boxed]
    pub async fn set_rates(
        &self,
        admin: &Admin,
        write: &Write,
        from: Option<Month>,
        rates: Vec<Rate>,
    ) -> Result<Indexed<(Prices, Month)>, Failure> {
        let before = self.read_as_admin(admin, Prices::read).await?.value;
        let from = from.unwrap_or(before.current);
        let command = StatementCommand::SetRates { since: Since, from, rates };
        let proposed = self.propose(admin.actor(), write, command.into()).await;
        let index = proposed.map_err(|failure| far_month_at(failure, "/from"))?.index;

        let after = self.read_as_admin(admin, Prices::read).await.map_err(Failure::after)?;
        Ok(Indexed { value: (after.value, from), index })
    }
}
