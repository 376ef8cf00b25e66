//! A table that is written row by row as CSV or XLSX.

use jiff::{ZonedDateTime, civil};
use rust_xlsxwriter::{ExcelDateTime, Workbook, XlsxError};

use super::{
    Export, ExportFormat, MAX_EXPORTED_ROWS,
    csv::{Csv, Dialect, guarded_for_workbook},
};
use crate::shared::Failure;

pub(super) enum ExportCell<'a> {
    Text(&'a str),
    /// A month or a date in ISO 8601, which programs read.
    Date(&'a str),
    /// A key that an accounting program looks up, so `0042` gets no apostrophe.
    Key(&'a str),
    Number(Option<u64>),
    /// A number with up to two decimals.
    Hundredths(Option<i64>),
    /// An amount with a decimal point.
    Money(Option<String>),
    /// Shown in its local time.
    Time(&'a ZonedDateTime),
}

/// A column's header, and its width in characters.
pub(super) type Heading<'a> = (&'a str, u8);

pub(super) struct SpreadsheetWriter {
    output: Output,
    /// The number of rows written, including the header.
    rows: u32,
}

enum Output {
    Csv(Csv),
    Xlsx(Box<Xlsx>),
}

struct Xlsx {
    workbook: Workbook,
    text: rust_xlsxwriter::Format,
    time: rust_xlsxwriter::Format,
}

fn failed(_: XlsxError) -> Failure {
    Failure::Internal("a workbook could not be written")
}

impl SpreadsheetWriter {
    pub(super) fn new(format: ExportFormat, name: &str) -> Result<Self, Failure> {
        let output = match format {
            ExportFormat::Csv { separator } => {
                Output::Csv(Csv::new(Dialect::Spreadsheet { separator }))
            }
            ExportFormat::Xlsx => {
                let mut workbook = Workbook::new();
                // Rows go to a temporary file. A container may have no place for one; they then
                // stay in memory.
                if workbook.add_worksheet_with_constant_memory().is_err() {
                    workbook.add_worksheet();
                }

                let worksheet = workbook.worksheet_from_index(0).map_err(failed)?;
                worksheet.set_name(name).map_err(failed)?;
                worksheet.set_freeze_panes(1, 0).map_err(failed)?;

                let shown_as = |code| rust_xlsxwriter::Format::new().set_num_format(code);
                let text = shown_as("@");
                let time = shown_as("yyyy-mm-dd hh:mm");
                Output::Xlsx(Box::new(Xlsx { workbook, text, time }))
            }
        };
        Ok(Self { output, rows: 0 })
    }

    pub(super) fn for_accounting(separator: char) -> Self {
        Self { output: Output::Csv(Csv::new(Dialect::Accounting { separator })), rows: 0 }
    }

    pub(super) fn header(&mut self, headings: &[Heading<'_>]) -> Result<(), Failure> {
        if let Output::Xlsx(xlsx) = &mut self.output {
            let worksheet = xlsx.workbook.worksheet_from_index(0).map_err(failed)?;
            for (column, (_, width)) in (0..).zip(headings) {
                worksheet.set_column_width(column, *width).map_err(failed)?;
            }
        }
        self.row(headings.iter().map(|(name, _)| ExportCell::Text(name)))
    }

    pub(super) fn row<'a>(
        &mut self,
        cells: impl IntoIterator<Item = ExportCell<'a>>,
    ) -> Result<(), Failure> {
        if self.rows > MAX_EXPORTED_ROWS {
            let why = format!(
                "an export has at most {MAX_EXPORTED_ROWS} rows; choose a space or fewer days"
            );
            return Err(Failure::field("/until", "too_many_rows", why));
        }

        match &mut self.output {
            Output::Csv(csv) => {
                for cell in cells {
                    match cell {
                        ExportCell::Text(text) => csv.name(text),
                        ExportCell::Date(text) | ExportCell::Key(text) => csv.text(text),
                        ExportCell::Number(number) => csv.optional(number),
                        ExportCell::Hundredths(number) => csv.hundredths(number),
                        ExportCell::Money(amount) => csv.decimal(&amount.unwrap_or_default()),
                        ExportCell::Time(at) => csv.text(&time_text(at)),
                    }
                }
                csv.end();
            }
            Output::Xlsx(xlsx) => {
                for (column, cell) in (0..).zip(cells) {
                    xlsx.write(self.rows, column, &cell).map_err(failed)?;
                }
            }
        }

        self.rows += 1;
        Ok(())
    }

    pub(super) fn finish(self, name: &str) -> Result<Export, Failure> {
        Ok(match self.output {
            Output::Csv(csv) => Export {
                name: format!("{name}.csv"),
                content_type: "text/csv; charset=utf-8",
                bytes: csv.finish().into_bytes(),
            },
            Output::Xlsx(mut xlsx) => Export {
                name: format!("{name}.xlsx"),
                content_type: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                bytes: xlsx.workbook.save_to_buffer().map_err(failed)?,
            },
        })
    }
}

impl Xlsx {
    fn write(&mut self, row: u32, column: u16, cell: &ExportCell<'_>) -> Result<(), XlsxError> {
        let worksheet = self.workbook.worksheet_from_index(0)?;
        match *cell {
            ExportCell::Text("")
            | ExportCell::Date("")
            | ExportCell::Key("")
            | ExportCell::Number(None)
            | ExportCell::Money(None)
            | ExportCell::Hundredths(None) => {
                return Ok(());
            }
            ExportCell::Hundredths(Some(number)) => worksheet.write_number(
                row,
                column,
                f64::from(i32::try_from(number).unwrap_or(i32::MAX)) / 100.0,
            ),
            ExportCell::Text(text) | ExportCell::Date(text) | ExportCell::Key(text) => worksheet
                .write_string_with_format(row, column, guarded_for_workbook(text), &self.text),
            // A workbook has only floating-point numbers. They hold 15 digits exactly.
            ExportCell::Money(Some(ref amount)) => {
                worksheet.write_number(row, column, amount.parse::<f64>().unwrap_or(f64::NAN))
            }
            ExportCell::Number(Some(number)) => {
                worksheet.write_number(row, column, u32::try_from(number).unwrap_or(u32::MAX))
            }
            // Excel's times have no offset, so a time that occurs twice is written as text.
            ExportCell::Time(at) if is_repeated(at) => {
                worksheet.write_string_with_format(row, column, time_text(at), &self.text)
            }
            ExportCell::Time(at) => worksheet.write_datetime_with_format(
                row,
                column,
                excel_time(at.datetime())?,
                &self.time,
            ),
        }?;
        Ok(())
    }
}

/// Whether the clocks show this time twice, so that only an offset tells which is meant.
fn is_repeated(at: &ZonedDateTime) -> bool {
    at.time_zone().to_ambiguous_timestamp(at.datetime()).is_ambiguous()
}

fn time_text(at: &ZonedDateTime) -> String {
    // Only a booking that was ended in its first minute has seconds, and the one that follows it.
    let seconds = if at.second() == 0 { "" } else { ":%S" };
    let offset = if is_repeated(at) { "%:z" } else { "" };
    at.strftime(&format!("%Y-%m-%d %H:%M{seconds}{offset}")).to_string()
}

fn excel_time(at: civil::DateTime) -> Result<ExcelDateTime, XlsxError> {
    let [month, day, hour, minute, second] =
        [at.month(), at.day(), at.hour(), at.minute(), at.second()].map(i8::unsigned_abs);
    ExcelDateTime::from_ymd(at.year().unsigned_abs(), month, day)?.and_hms(
        hour.into(),
        minute,
        second,
    )
}
