//! Amounts and quantities in the reader's language.

use mesto_booking::model::Cost;
use mesto_booking::values::{Amount, Currency};
use mesto_service::shared::money;
use mesto_service::use_cases::exports::csv::decimal_text;

use super::locale::Locale;

impl Locale {
    /// Such as "€1,234.50", "1.234,50 €" or "CHF 20.00".
    pub(crate) fn money(&self, amount: Amount, currency: Currency) -> String {
        let text = currency.text(amount);
        let (minus, digits) = text.strip_prefix('-').map_or(("", &*text), |digits| ("−", digits));
        let number = ("amount", self.grouped(digits).into());

        let shown = match (money::sign(currency), currency.code()) {
            (Some(sign), _) => self.t_with("money-with-sign", &[number, ("sign", sign.into())]),
            (None, Some(code)) => self.t_with("money-with-code", &[number, ("code", code.into())]),
            (None, None) => self.grouped(digits),
        };
        format!("{minus}{shown}")
    }

    /// The amount of a line.
    pub(crate) fn cost(&self, cost: Cost) -> String {
        self.money(cost.amount, cost.currency)
    }

    /// An amount as the value of a field.
    pub(crate) fn typed_money(&self, amount: Amount, currency: Currency) -> String {
        let text = currency.text(amount);
        // With three decimals, a comma could be read as a separator of thousands.
        if currency.decimals() == 3 { text } else { self.with_decimal_mark(&text) }
    }

    /// A number that is given in hundredths, such as "2.5".
    pub(crate) fn hundredths(&self, number: i64) -> String {
        self.with_decimal_mark(&decimal_text(number)).replace('-', "−")
    }

    fn with_decimal_mark(&self, number: &str) -> String {
        number.replace('.', &self.decimal_mark().to_string())
    }

    fn grouped(&self, number: &str) -> String {
        let (whole, fraction) = number.split_at(number.find('.').unwrap_or(number.len()));
        let groups = whole.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy);
        let whole = groups.collect::<Vec<_>>().join(self.t("thousands-separator").as_str());
        whole + &self.with_decimal_mark(fraction)
    }
}
