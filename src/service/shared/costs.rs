//! A form shows these costs before it books.

use mesto_booking::Store;
use mesto_booking::model::{Cover, Pricing};
use mesto_booking::rules::memberships::balance::AllowanceUse;
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::Amount;

/// What some new or changed bookings would use, and what they would add to an invoice.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Costs {
    pub uses: Vec<AllowanceUse>,
    /// Those of the uses that go beyond an allowance and have no amount. A form warns of them.
    pub unpriced: Vec<AllowanceUse>,
    /// `None` where there are no amounts.
    pub quote: Option<Quote>,
    /// Whether the amount is only the most that may be spent, as on the waitlist.
    pub is_upper_limit: bool,
}

impl Costs {
    pub(crate) fn new(store: &dyn Store, uses: Vec<AllowanceUse>, quote: Option<Quote>) -> Self {
        let has_all_prices = quote
            .as_ref()
            .is_some_and(|quote| quote.cost.paid.iter().all(|paid| paid.unit_amount.is_some()));

        // After an upgrade, a series may begin in a month without amounts and go on with them.
        let has_amount =
            |used: &AllowanceUse| has_all_prices && Pricing::of_month(store, used.month).is_some();
        let beyond = uses.iter().filter(|used| used.cover != Cover::Included);
        let unpriced = beyond.filter(|used| !has_amount(used)).cloned().collect();

        Self { uses, unpriced, quote, is_upper_limit: false }
    }

    /// Whether they add more than a form has shown. A form that has shown no amount may add none.
    pub fn exceed(&self, shown: Option<Amount>) -> bool {
        self.quote.as_ref().is_some_and(|quote| quote.added > shown.unwrap_or(Amount::ZERO))
    }
}
