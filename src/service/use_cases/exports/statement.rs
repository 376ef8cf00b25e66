//! The statement of a month as a file: one line for each thing to invoice.

use mesto_booking::model::DeskKind;

use super::spreadsheet::{
    ExportCell::{Date, Hundredths, Key, Text},
    Heading, SpreadsheetWriter,
};
use crate::shared::Failure;
use crate::use_cases::{Statement, StatementRow};

const HEADINGS: [Heading<'_>; 20] = [
    ("month", 10),
    ("team", 24),
    ("email", 32),
    ("name", 24),
    ("plan", 16),
    ("item", 16),
    ("kinds", 16),
    ("unit", 8),
    ("included", 10),
    ("used", 10),
    ("overage", 10),
    ("payer", 20),
    ("from", 12),
    ("until", 12),
    ("note", 24),
    ("corrects", 10),
    ("quantity", 10),
    ("code", 14),
    ("customer_ref", 14),
    ("space", 16),
];

pub(super) fn write(writer: &mut SpreadsheetWriter, statement: &Statement) -> Result<(), Failure> {
    writer.header(&HEADINGS)?;

    let month = statement.month.to_string();
    for row in StatementRow::all(statement) {
        let kinds = Vec::from_iter(row.line.kinds.listed().map(DeskKind::name)).join(", ");
        let [from, until] =
            [row.from, row.until].map(|date| date.map_or_default(|date| date.to_string()));
        let corrects = row.line.corrects.map_or_default(|month| month.to_string());
        let payer = row.payer.to_string();
        let note = row.note.unwrap_or_default();
        let names = [row.team, row.email, row.name, row.plan].map(Option::unwrap_or_default);

        let cells = [Date(&month)].into_iter();
        let cells = cells.chain(names.into_iter().chain([row.item, &kinds, row.unit]).map(Text));
        let cells = cells.chain([row.included, row.used, row.overage].map(Hundredths));
        writer.row(cells.chain([
            Text(&payer),
            Date(&from),
            Date(&until),
            Text(&note),
            Date(&corrects),
            Hundredths(Some(row.quantity)),
            Key(row.code.unwrap_or_default()),
            Key(row.customer_ref.unwrap_or_default()),
            Text(row.space.unwrap_or_default()),
        ]))?;
    }
    Ok(())
}
