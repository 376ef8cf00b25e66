//! Reading amounts and quantities as people type them: `1.234,50`, `1,234.50` or `€ 20`.

use mesto_booking::model::MAX_QUANTITY;
use mesto_booking::values::{Amount, Currency, MAX_DECIMALS};

use super::{FieldError, text};

/// The currencies that the pages show with a sign.
const SIGNS: [(&str, &str); 14] = [
    ("EUR", "€"),
    ("GBP", "£"),
    ("USD", "$"),
    ("AUD", "$"),
    ("CAD", "$"),
    ("NZD", "$"),
    ("JPY", "¥"),
    ("CNY", "¥"),
    ("RUB", "₽"),
    ("INR", "₹"),
    ("KRW", "₩"),
    ("TRY", "₺"),
    ("UAH", "₴"),
    ("ILS", "₪"),
];
/// Other names that people type beside an amount, in lower case.
const WORDS: [(&str, &str); 12] = [
    ("EUR", "euro"),
    ("EUR", "euros"),
    ("CHF", "fr"),
    ("PLN", "zł"),
    ("CZK", "kč"),
    ("HUF", "ft"),
    ("SEK", "kr"),
    ("NOK", "kr"),
    ("DKK", "kr"),
    ("RUB", "руб"),
    ("RUB", "р"),
    ("BRL", "r$"),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Problem {
    Malformed,
    Ambiguous,
    TooPrecise,
    OtherCurrency,
    OutOfRange,
}

/// The ways to say that an amount has no cents, as in `20,-`. The longer ones come first.
const NO_CENTS: [&str; 8] = [",--", ".--", ",-", ".-", ",–", ".–", ",—", ".—"];

/// The number in a typed amount.
#[derive(Debug, Clone, Copy)]
struct Number<'a> {
    digits: &'a str,
    /// The marks that separate thousands, as far as the text around the digits tells.
    group_marks: &'static str,
}

/// The sign of a currency, such as `€`.
pub fn sign(currency: Currency) -> Option<&'static str> {
    SIGNS.iter().find(|(code, _)| Some(*code) == currency.code()).map(|(_, sign)| *sign)
}

/// Reads an amount as the API writes one: digits with a point and at most three decimals, and
/// perhaps a minus.
///
/// # Errors
/// Fails for any other text.
pub fn parse_decimal(pointer: &str, text: &str) -> Result<Amount, FieldError> {
    let unsigned = text.trim().trim_start_matches('-');
    let (whole, decimals) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let digits = format!("{whole}{decimals:0<3}");

    let is_plain =
        !whole.is_empty() && decimals.len() <= 3 && digits.bytes().all(|it| it.is_ascii_digit());
    match digits.parse::<i64>().map(|thousandths| Amount(thousandths.into())) {
        Ok(amount) if is_plain && text.trim().starts_with('-') => Ok(Amount::ZERO.minus(amount)),
        Ok(amount) if is_plain => Ok(amount),
        _ => Err(FieldError::new(pointer, "not_an_amount", "must be an amount, such as 20.00")),
    }
}

/// Parses a price in a currency.
///
/// # Errors
/// The text is no amount in that currency, or could mean two amounts.
pub fn parse_price(pointer: &str, typed: &str, currency: Currency) -> Result<Amount, FieldError> {
    let error = |problem| {
        let (code, detail) = match problem {
            Problem::Malformed => ("not_an_amount", "must be an amount, such as 20 or 1234.50"),
            Problem::Ambiguous => ("ambiguous_number", AMBIGUOUS),
            Problem::TooPrecise => ("too_many_decimals", "has more decimals than the currency"),
            Problem::OtherCurrency => ("other_currency", "is not in the currency of the invoices"),
            Problem::OutOfRange => ("price_out_of_range", "must be from 0 to one billion"),
        };
        FieldError::new(pointer, code, detail)
    };

    let cleaned = text::clean(typed);
    let number = without_currency(&cleaned, currency).map_err(error)?;
    let amount = Amount(thousandths(number, currency.decimals()).map_err(error)?.into());
    if amount > Amount::MAX_PRICE { Err(error(Problem::OutOfRange)) } else { Ok(amount) }
}

/// Parses a price that may be negative: `-30`, `−€30`, `€-30`, `30-` and `(30)` are all the same.
///
/// # Errors
/// As [`parse_price`].
pub fn parse_signed(pointer: &str, typed: &str, currency: Currency) -> Result<Amount, FieldError> {
    const MINUS: [char; 4] = ['-', '−', '–', '—'];
    let cleaned = text::clean(typed);
    let (before, number) = cleaned.split_at(cleaned.find(char::is_numeric).unwrap_or(0));

    // The dash of `20.-` stands for no cents.
    let trailing = number.strip_suffix(MINUS).filter(|rest| rest.ends_with(char::is_numeric));
    let bracketed = cleaned.strip_circumfix('(', ')');
    let size = match (bracketed, trailing) {
        (Some(inner), _) => inner.to_owned(),
        (None, Some(rest)) => format!("{before}{rest}"),
        _ if before.contains(MINUS) => format!("{}{number}", before.replacen(MINUS, "", 1)),
        _ => return parse_price(pointer, cleaned.trim_start_matches('+'), currency),
    };
    parse_price(pointer, &size, currency).map(|amount| Amount::ZERO.minus(amount))
}

const AMBIGUOUS: &str =
    "could be thousands or decimals; leave the separator out, or give at most two decimals";

/// Parses the quantity of an extra, and returns it in hundredths.
///
/// # Errors
/// The text is no such quantity, or could mean two.
pub fn parse_quantity(pointer: &str, typed: &str) -> Result<u32, FieldError> {
    let parsed = thousandths(Number { digits: &text::clean(typed), group_marks: "" }, 2);
    if parsed == Err(Problem::Ambiguous) {
        return Err(FieldError::new(pointer, "ambiguous_number", AMBIGUOUS));
    }

    let hundredths = parsed.ok().and_then(|thousandths| u32::try_from(thousandths / 10).ok());
    hundredths.filter(|quantity| (1..=MAX_QUANTITY).contains(quantity)).ok_or_else(|| {
        FieldError::new(pointer, "not_a_quantity", "must be a number from 0.01 to 10000")
    })
}

/// The number in a text, without the name of the currency before or after it.
fn without_currency(text: &str, currency: Currency) -> Result<Number<'_>, Problem> {
    let is_digit = |character: char| character.is_ascii_digit();
    let mut start = text.find(is_digit).ok_or(Problem::Malformed)?;
    let end = text.rfind(is_digit).ok_or(Problem::Malformed)? + 1;

    // The point of `.50` belongs to the number, and that of `Fr.50` to the name.
    if let Some(before) = text[..start].strip_suffix(['.', ','])
        && !before.ends_with(char::is_alphabetic)
    {
        start = before.len();
    }

    let without_dash = NO_CENTS.iter().find_map(|dash| text[end..].strip_prefix(dash));
    let before = text[..start].trim();
    let after = without_dash.unwrap_or(&text[end..]).trim();
    for name in [before, after] {
        check_name(&name.trim_end_matches('.').to_lowercase(), currency)?;
    }

    // English puts the currency first and groups with commas: `£1,200`. Languages that put it last
    // group with points, `1.200 €`, but English speakers also write `1.200 USD`.
    let is_english = matches!(sign(currency), Some("$" | "£"));
    let group_marks = match (before, after) {
        _ if without_dash.is_some() => ".,",
        ("", "") => "",
        ("", _) if !is_english => ".",
        (_, "") => ",",
        _ => "",
    };
    Ok(Number { digits: &text[start..end], group_marks })
}

fn check_name(name: &str, currency: Currency) -> Result<(), Problem> {
    if name.is_empty() {
        return Ok(());
    }
    if name.starts_with(['-', '−']) || name.ends_with(['-', '−']) {
        return Err(Problem::OutOfRange);
    }

    let known = SIGNS.iter().chain(&WORDS).filter(|(_, own)| *own == name);
    let mut meant: Vec<&str> = known.map(|(code, _)| *code).collect();
    if name.parse::<Currency>().is_ok() {
        meant.push(name);
    }
    if meant.is_empty() {
        return Err(Problem::Malformed);
    }

    // Many more currencies use `$` than the list has.
    let Some(code) = currency.code().filter(|_| name != "$" || sign(currency).is_some()) else {
        return Ok(());
    };
    let is_meant = meant.iter().any(|other| other.eq_ignore_ascii_case(code));
    is_meant.ok_or(Problem::OtherCurrency)
}

/// Parses a number that may have this many decimals.
fn thousandths(number: Number<'_>, decimals: u32) -> Result<i64, Problem> {
    let (whole, fraction) = split_at_decimal_mark(number, decimals)?;

    let groups: Vec<&str> = whole.split(is_separator).collect();
    let is_grouped = match groups.as_slice() {
        // In India, the groups before the last have two digits.
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len())
                && middle.iter().all(|group| (2..=3).contains(&group.len()))
                && last.len() == 3
        }
        _ => true,
    };
    let whole = groups.concat();
    let digits = format!("{whole}{fraction}");
    if !is_grouped || digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(Problem::Malformed);
    }

    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > decimals as usize {
        return Err(Problem::TooPrecise);
    }
    let scaled = format!("{whole}{fraction:0<width$}", width = MAX_DECIMALS as usize);
    scaled.parse().map_err(|_| Problem::OutOfRange)
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || ".,'’".contains(character)
}

/// The digits before and after the decimal mark. Those before it may still be grouped.
fn split_at_decimal_mark(number: Number<'_>, decimals: u32) -> Result<(&str, &str), Problem> {
    let Number { digits: number, group_marks } = number;
    let Some(position) = number.rfind(['.', ',']) else {
        return Ok((number, ""));
    };
    let (whole, rest) = number.split_at(position);
    let (mark, fraction) = rest.split_at(1);

    // A mark that occurs twice separates thousands.
    if whole.contains(mark) {
        return Ok((number, ""));
    }

    let may_group =
        fraction.len() == 3 && (1..=3).contains(&whole.len()) && !whole.starts_with('0');
    match decimals {
        _ if !may_group => Ok((whole, fraction)),
        0 => Ok((number, "")),
        2 if group_marks.contains(mark) => Ok((number, "")),
        // This is how Mesto itself writes an amount with three decimals.
        3 if mark == "." => Ok((whole, fraction)),
        _ => Err(Problem::Ambiguous),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn price(typed: &str, currency: &str) -> Result<String, &'static str> {
        let currency = currency.parse().unwrap_or_default();
        let parsed = parse_price("/amount", typed, currency);
        parsed.map(|amount| currency.text(amount)).map_err(|error| error.code)
    }

    #[test]
    fn amounts_are_read_as_people_mean_them() {
        for (typed, currency, wanted) in [
            ("1.234,50", "EUR", "1234.50"),
            ("1,234.50", "EUR", "1234.50"),
            ("1\u{202f}234,5 €", "EUR", "1234.50"),
            ("1'234.50", "CHF", "1234.50"),
            ("Fr. 20.–", "CHF", "20.00"),
            ("€ 20", "EUR", "20.00"),
            ("€20,-", "", "20.00"),
            (" 20 eur ", "EUR", "20.00"),
            ("$.50", "MXN", "0.50"),
            ("0,500", "EUR", "0.50"),
            ("1.234.567", "EUR", "1234567.00"),
            ("1,23,456.00", "INR", "123456.00"),
            ("¥1,500", "JPY", "1500"),
            ("1500.00", "JPY", "1500"),
            ("20.125", "KWD", "20.125"),
            ("20.125 KWD", "KWD", "20.125"),
            ("£1,200", "GBP", "1200.00"),
            ("1.200 €", "EUR", "1200.00"),
            ("1.200,-", "EUR", "1200.00"),
            ("20.--", "CHF", "20.00"),
            ("500 р.", "RUB", "500.00"),
        ] {
            assert_eq!(price(typed, currency).as_deref(), Ok(wanted), "{typed}");
        }
    }

    #[test]
    fn an_amount_that_is_unclear_names_the_cause() {
        for (typed, currency, wanted) in [
            ("1.234", "EUR", "ambiguous_number"),
            ("1,234", "EUR", "ambiguous_number"),
            ("£1.200", "GBP", "ambiguous_number"),
            ("1,200 €", "EUR", "ambiguous_number"),
            ("1.200 USD", "USD", "ambiguous_number"),
            ("12.3456", "EUR", "too_many_decimals"),
            ("12.5", "JPY", "too_many_decimals"),
            ("$20", "EUR", "other_currency"),
            ("20 USD", "EUR", "other_currency"),
            ("-20", "EUR", "price_out_of_range"),
            ("99999999999999999999", "EUR", "price_out_of_range"),
            ("20k", "EUR", "not_an_amount"),
            ("1e3", "EUR", "not_an_amount"),
            ("1.2.3", "EUR", "not_an_amount"),
            ("10 20", "EUR", "not_an_amount"),
            ("", "EUR", "not_an_amount"),
        ] {
            assert_eq!(price(typed, currency), Err(wanted), "{typed}");
        }
    }

    #[test]
    fn a_quantity_has_two_decimals_at_most() {
        let quantities = ["2", "0,5", "0", "1.005", "10001"].map(|it| parse_quantity("", it).ok());
        assert_eq!(quantities, [Some(200), Some(50), None, None, None]);
    }
}
