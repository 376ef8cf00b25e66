//! Amounts of money, and currencies. No amount is ever a floating-point number.

use super::{format, gate};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::iter::Sum;
use std::str::FromStr;

/// The decimals of an [`Amount`]. No currency has more.
pub const MAX_DECIMALS: u32 = 3;

// The currencies of ISO 4217 that do not have two decimals.
const WITHOUT_DECIMALS: [&str; 17] = [
    "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND",
    "VUV", "XAF", "XOF", "XPF",
];
const WITH_THREE_DECIMALS: [&str; 7] = ["BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"];

/// Thousandths of a currency's main unit. So a price of 20 stays 20 when the currency is chosen
/// after it.
///
/// No sum overflows. A price has 40 bits and a quantity fewer than 40, which leaves room for far
/// more lines than a store holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
// An alignment of 16 would enlarge every refusal, event and command.
#[repr(Rust, packed(8))]
pub struct Amount(pub i128);

impl Amount {
    pub const ZERO: Amount = Amount(0);
    /// A billion, which is a plausible price in rupiah or dong.
    pub const MAX_PRICE: Amount = Amount(1_000_000_000_000);

    #[must_use]
    pub const fn plus(self, other: Amount) -> Amount {
        Amount(self.0 + other.0)
    }

    #[must_use]
    pub const fn minus(self, other: Amount) -> Amount {
        Amount(self.0 - other.0)
    }
}

impl Sum for Amount {
    fn sum<I: Iterator<Item = Amount>>(amounts: I) -> Amount {
        amounts.fold(Amount::ZERO, Amount::plus)
    }
}

/// Earlier formats have 64 bits. The codec gives a number the same bytes in either width.
impl Serialize for Amount {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if let Ok(narrow) = i64::try_from(self.0) {
            return serializer.serialize_i64(narrow);
        }
        format::require(gate::RAISES_LIMITS.format());
        serializer.serialize_i128(self.0)
    }
}

impl<'de> Deserialize<'de> for Amount {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if format::has(gate::RAISES_LIMITS.format()) {
            i128::deserialize(deserializer).map(Amount)
        } else {
            i64::deserialize(deserializer).map(|narrow| Amount(narrow.into()))
        }
    }
}

/// A code of ISO 4217, such as `EUR`. The default is a currency without a name, and two decimals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Currency(Option<[u8; 3]>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be a currency's code of three letters, such as EUR")]
pub struct CurrencyError;

impl FromStr for Currency {
    type Err = CurrencyError;

    fn from_str(text: &str) -> Result<Currency, CurrencyError> {
        let letters: [u8; 3] = text.as_bytes().try_into().map_err(|_| CurrencyError)?;
        if !letters.iter().all(u8::is_ascii_alphabetic) {
            return Err(CurrencyError);
        }
        Ok(Currency(Some(letters.map(|letter| letter.to_ascii_uppercase()))))
    }
}

impl Currency {
    pub fn code(&self) -> Option<&str> {
        std::str::from_utf8(self.0.as_ref()?).ok()
    }

    pub fn decimals(self) -> u32 {
        match self.code() {
            Some(code) if WITHOUT_DECIMALS.contains(&code) => 0,
            Some(code) if WITH_THREE_DECIMALS.contains(&code) => 3,
            _ => 2,
        }
    }

    /// The thousandths in its minor unit, such as a cent.
    fn minor_unit(self) -> i128 {
        10_i128.pow(MAX_DECIMALS - self.decimals())
    }

    /// Whether an amount in one means the same in the other. Giving a currency its name changes no
    /// amount.
    pub fn agrees_with(self, other: Currency) -> bool {
        let is_unnamed = self.0.is_none() || other.0.is_none();
        self == other || is_unnamed && self.decimals() == other.decimals()
    }

    /// `amount × numerator / denominator`, rounded once to the minor unit. A half is rounded away
    /// from zero, so that a credit cancels its charge.
    pub fn share(self, amount: Amount, numerator: i64, denominator: i64) -> Amount {
        let minor_unit = self.minor_unit();
        let dividend = amount.0 * i128::from(numerator);
        let divisor = i128::from(denominator) * minor_unit;

        let minor_units = dividend.signum() * ((2 * dividend.abs() + divisor) / (2 * divisor));
        Amount(minor_units * minor_unit)
    }

    /// An amount with a point and all decimals, such as `-1234.50`.
    pub fn text(self, amount: Amount) -> String {
        let minor_units = self.share(amount, 1, 1).0 / self.minor_unit();
        let sign = if minor_units < 0 { "-" } else { "" };

        let decimals = self.decimals() as usize;
        let digits = format!("{:0>width$}", minor_units.unsigned_abs(), width = decimals + 1);
        let (whole, fraction) = digits.split_at(digits.len() - decimals);
        let point = if fraction.is_empty() { "" } else { "." };
        format!("{sign}{whole}{point}{fraction}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::codec::{decode, encode, format_of};

    #[test]
    fn only_an_amount_beyond_64_bits_needs_format_13() {
        for narrow in [0, -1, 20_000, i64::MIN, i64::MAX] {
            let amount = Amount(narrow.into());
            assert_eq!(encode(&amount), encode(&narrow));
            assert_eq!(decode(&encode(&narrow)), Ok(amount));
        }

        let amounts = [Amount(-1), Amount(1 << 63)];
        let bytes = encode(&amounts);
        assert_eq!(bytes, [3, 13, 1, 1, 254, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0]);
        assert_eq!(format_of(&bytes), 13);
        assert_eq!(decode(&bytes), Ok(amounts));
        assert!(decode::<[Amount; 2]>(&bytes[2..]).is_err());
    }

    #[test]
    fn a_share_is_rounded_once_to_the_minor_unit() {
        for (code, price, numerator, denominator, wanted) in [
            ("EUR", 240_000, 7, 31, "54.19"),
            ("EUR", 30_000, 20, 60, "10.00"),
            ("EUR", 50, 1, 2, "0.03"),
            ("EUR", 50, -1, 2, "-0.03"),
            ("jpy", 333_000, 150, 60, "833"),
            ("KWD", 1_001, 1, 2, "0.501"),
        ] {
            let currency: Currency = code.parse().expect("a currency");
            let share = currency.share(Amount(price), numerator, denominator);
            assert_eq!(currency.text(share), wanted);
        }
    }
}
