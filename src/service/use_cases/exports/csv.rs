//! Writes CSV in which text stays text in a spreadsheet, and undoes that protection on reading.
//!
//! The `csv` crate, which reads imports, quotes a field only for the file's own separator. A
//! spreadsheet may split at another one.

use std::borrow::Cow;

/// The CSV dialect, which depends on the program that reads the file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Dialect {
    /// A program. Clients depend on these exact bytes, so they must not change.
    #[default]
    Api,
    /// A person with a spreadsheet: a byte-order mark, names beside ids, and names that do not turn
    /// into numbers or dates.
    Spreadsheet { separator: char },
    /// An accounting program, which prints the texts on invoices. It may take a byte-order mark for
    /// a part of the first heading.
    Accounting { separator: char },
}

impl Dialect {
    const fn separator(self) -> char {
        match self {
            Self::Api => ',',
            Self::Spreadsheet { separator } | Self::Accounting { separator } => separator,
        }
    }
}

/// The characters at which some spreadsheet ends a cell.
const CELL_ENDS: &str = ",;\t\r\n";

/// Each character, and whether a spreadsheet could begin a formula there once the apostrophes are
/// gone. One that splits lines at another separator than ours ignores our quotes, so a cell may
/// also begin in the middle of the text.
fn formula_starts(text: &str, cell_ends: &str) -> impl Iterator<Item = (char, bool)> {
    let mut may_begin_cell = true;
    text.char_indices().map(move |(at, character)| {
        let begins = may_begin_cell
            && text[at..]
                .trim_start_matches('\'')
                .starts_with(|first| "=+-@＝＋－＠".contains(first));
        let is_skipped = character == '"' || character.is_whitespace();
        may_begin_cell = cell_ends.contains(character) || (may_begin_cell && is_skipped);
        (character, begins)
    })
}

/// Puts an apostrophe wherever a formula could begin. Text that has one there gets another, so that
/// reading can tell them apart.
fn without_formulas(text: &str, cell_ends: &str) -> String {
    let mut guarded = String::with_capacity(text.len());
    for (character, begins) in formula_starts(text, cell_ends) {
        if begins {
            guarded.push('\'');
        }
        guarded.push(character);
    }
    guarded
}

/// A cell without the apostrophes that [`Csv::name`] adds, or the `="007"` that other programs
/// write for the same purpose.
pub(crate) fn unguarded(cell: &str) -> Cow<'_, str> {
    let quoted = cell.strip_circumfix("=\"", '"');
    if let Some(text) = quoted.filter(|text| !text.contains('"')) {
        return text.into();
    }

    if !cell.contains('\'') {
        return cell.into();
    }

    let kept = formula_starts(cell, CELL_ENDS)
        .filter(|(character, begins)| !(*begins && *character == '\''));
    let mut text: String = kept.map(|(character, _)| character).collect();
    if text.starts_with('\'') && would_be_converted(text.trim_start_matches('\'')) {
        text.remove(0);
    }
    text.into()
}

/// A text for a cell of a workbook. It needs apostrophes only if [`unguarded`] would change it.
pub(super) fn guarded_for_workbook(text: &str) -> Cow<'_, str> {
    if unguarded(text) == text {
        text.into()
    } else if would_be_converted(text.trim_start_matches('\'')) {
        without_formulas(&format!("'{text}"), CELL_ENDS).into()
    } else {
        without_formulas(text, CELL_ENDS).into()
    }
}

/// Whether a spreadsheet would turn a name into a number or a date that reads differently, as it
/// does with `007`, `1.10` and `2-14`.
fn would_be_converted(name: &str) -> bool {
    let is_plain_number = name.parse::<u32>().is_ok_and(|number| number.to_string() == name);
    let is_numeric =
        |character: char| character.is_ascii_digit() || ".,-/:%eE ".contains(character);
    !is_plain_number
        && name.starts_with(|first: char| first.is_ascii_digit())
        && name.chars().all(is_numeric)
}

/// A number that is given in hundredths, with a point and without trailing zeros.
pub fn decimal_text(hundredths: i64) -> String {
    let sign = if hundredths < 0 { "-" } else { "" };
    let size = hundredths.unsigned_abs();
    let text = format!("{sign}{}.{:02}", size / 100, size % 100);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A text in CSV under construction.
#[derive(Debug, Default)]
pub struct Csv {
    text: String,
    in_line: bool,
    dialect: Dialect,
}

impl Csv {
    pub fn new(dialect: Dialect) -> Self {
        let mark = if matches!(dialect, Dialect::Spreadsheet { .. }) { "\u{feff}" } else { "" };
        Self { text: mark.to_owned(), in_line: false, dialect }
    }

    pub fn finish(self) -> String {
        self.text
    }

    /// Writes the header line: `names`, then `more`.
    pub fn head(&mut self, names: &[&str], more: &[&str]) {
        for name in names.iter().chain(more) {
            self.text(name);
        }
        self.end();
    }

    fn field(&mut self, field: &str) {
        if self.in_line {
            self.text.push(self.dialect.separator());
        }
        self.in_line = true;
        self.text.push_str(field);
    }

    /// Writes a name that a user gave.
    pub fn name(&mut self, name: &str) {
        let is_for_people = matches!(self.dialect, Dialect::Spreadsheet { .. });
        if is_for_people && would_be_converted(name.trim_start_matches('\'')) {
            self.text(&format!("'{name}"));
        } else {
            self.text(name);
        }
    }

    /// Writes text. An apostrophe goes wherever a spreadsheet could begin a formula (CSV
    /// injection).
    pub fn text(&mut self, text: &str) {
        // A spreadsheet that splits at the file's own commas also respects its quotes, so an invoice
        // can say `Key, -1st floor`.
        let has_commas = self.dialect == Dialect::Accounting { separator: ',' };
        let cell_ends = if has_commas { CELL_ENDS.trim_start_matches(',') } else { CELL_ENDS };

        let mut guarded = without_formulas(text, cell_ends);
        if self.dialect == Dialect::Api && text.starts_with(['\t', '\r']) {
            guarded.insert(0, '\'');
        }

        let needs_quotes = match self.dialect {
            Dialect::Api | Dialect::Accounting { separator: ',' } => ",\"\n\r",
            Dialect::Spreadsheet { .. } | Dialect::Accounting { .. } => ",;\t\"\n\r",
        };
        if guarded.contains(|character| needs_quotes.contains(character)) {
            self.field(&format!("\"{}\"", guarded.replace('"', "\"\"")));
        } else {
            self.field(&guarded);
        }
    }

    pub fn number(&mut self, number: u64) {
        self.field(&number.to_string());
    }

    pub fn optional(&mut self, number: Option<u64>) {
        self.field(&number.map_or_default(|number| number.to_string()));
    }

    /// Writes a number that is given in hundredths.
    pub fn hundredths(&mut self, number: Option<i64>) {
        self.decimal(&number.map_or_default(decimal_text));
    }

    /// Writes a number that has a decimal point. Where the separator is a semicolon, that becomes a
    /// comma.
    pub(super) fn decimal(&mut self, number: &str) {
        if self.dialect.separator() == ';' {
            self.field(&number.replace('.', ","));
        } else {
            self.field(number);
        }
    }

    /// Ends the current line.
    pub fn end(&mut self) {
        self.text.push_str("\r\n");
        self.in_line = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_quoted_as_needed_and_formulas_are_escaped() {
        let mut csv = Csv::default();
        csv.head(&["a", "b"], &["c"]);
        csv.text("A-1");
        csv.text("one, \"two\"");
        csv.text("=SUM(A1)");
        csv.end();
        csv.text("-1");
        csv.optional(None);
        csv.number(7);
        csv.end();
        assert_eq!(csv.text, "a,b,c\r\nA-1,\"one, \"\"two\"\"\",'=SUM(A1)\r\n'-1,,7\r\n");
    }
}
