//! Streaming the cells of one worksheet, with merged cells repeated in each of their rows.

use std::{
    borrow::Cow,
    collections::{BTreeMap, HashMap, HashSet},
};

use calamine::DataRef;

use super::{Workbook, damaged, measure::Counter};
use crate::use_cases::exports::csv::unguarded;
use crate::use_cases::imports::file::cells::{Cells, HEAD_ROWS};
use crate::use_cases::imports::file::{MAX_COLUMNS, RowProblem, times};
use crate::use_cases::{Column, Field, FileError};

/// A worksheet's header is searched for among this many cells, with the empty ones.
const MAX_HEAD_CELLS: usize = 100_000;
/// Excel allows 32,767 characters in a cell.
const MAX_CELL_BYTES: usize = 128 << 10;

const NO_RESULT: &str =
    "the formula has no stored result; open the workbook in a spreadsheet and save it again";
const UNKNOWN_FORMAT: &str = "the cell's number format is not understood; enter the value as text";

/// The structure of a worksheet, known before its cells are read. Positions are a row and a column,
/// from 0.
#[derive(Default)]
pub(super) struct WorksheetLayout {
    /// The last row of each merged range, by the position of its first cell.
    merges: HashMap<(u32, u32), u32>,
    /// The positions of the formulas that have no stored result.
    formulas: HashSet<(u32, u32)>,
    pub(super) columns: Vec<Column>,
    pub(super) header_number: u32,
}

impl WorksheetLayout {
    /// Finds the merged ranges and the formulas without a result. Each takes a pass over the
    /// worksheet, which is skipped if `counts` has none.
    pub(super) fn of(
        workbook: &mut Workbook<'_>,
        name: &str,
        counts: &Counter,
    ) -> Result<Self, FileError> {
        let mut layout = Self::default();
        if counts.merges > 0 {
            let ranges = workbook.file.merge_cells_by_sheet_name(name).map_err(damaged)?;
            let tall = ranges.into_iter().filter(|range| range.end.0 > range.start.0);
            layout.merges = tall.map(|range| (range.start, range.end.0)).collect();
        }

        if counts.lacks_results {
            let mut reader = workbook.file.worksheet_cells_reader(name).map_err(damaged)?;
            while let Some(cell) = reader.next_cell_with_formula_metadata().map_err(damaged)? {
                if cell.formula.is_some() && cell.value == DataRef::Empty {
                    layout.formulas.insert(cell.pos);
                }
            }
        }
        Ok(layout)
    }
}

/// Names are read as the worksheet shows them. Numbers and times are read by their values, since a
/// format may round them.
fn is_name(field: Field) -> bool {
    !(times::is_time(field)
        || field.may_repeat()
        || matches!(field, Field::Capacity | Field::X | Field::Y | Field::AllDay))
}

/// A spreadsheet that opens an exported CSV file keeps its apostrophes as text, and saves them in
/// the workbook.
fn without_guards(text: Cow<'_, str>) -> Cow<'_, str> {
    let plain = unguarded(&text);
    if plain == text { text } else { Cow::Owned(plain.into_owned()) }
}

/// The row that is being read.
#[derive(Default)]
struct OpenRow<'a> {
    number: u32,
    cells: Vec<Cow<'a, str>>,
    /// By column: the last row and the text of the merged range that began above.
    merged: BTreeMap<usize, (u32, Cow<'a, str>)>,
}

impl<'a> OpenRow<'a> {
    fn set(&mut self, column: usize, text: Cow<'a, str>) {
        if self.cells.len() <= column {
            self.cells.resize(column + 1, Cow::Borrowed(""));
        }
        self.cells[column] = text;
    }

    /// Adds the row to `cells`, with the merged cells from above. A row without a value of its own
    /// only makes the row above taller.
    fn close(&mut self, cells: &mut Cells) -> Result<(), FileError> {
        if self.cells.is_empty() {
            return Ok(());
        }

        let mut merged = std::mem::take(&mut self.merged);
        merged.retain(|_, (last, _)| self.number - 1 <= *last);
        for (column, (_, text)) in &merged {
            self.set(*column, text.clone());
        }
        self.merged = merged;
        cells.push(self.number, self.cells.drain(..))
    }
}

impl Workbook<'_> {
    /// The first rows of a worksheet.
    pub(super) fn head(
        &mut self,
        name: &str,
        layout: &WorksheetLayout,
    ) -> Result<Cells, FileError> {
        self.cells(name, layout, None)
    }

    /// Reads the cells of a worksheet, and adds to `problems` the rows with an unreadable one.
    /// Without `problems`, reads only the first rows.
    pub(super) fn cells(
        &mut self,
        name: &str,
        layout: &WorksheetLayout,
        mut problems: Option<&mut BTreeMap<u32, RowProblem>>,
    ) -> Result<Cells, FileError> {
        let mut reader = self.file.worksheet_cells_reader(name).map_err(damaged)?;
        self.formats.load(reader.styles());

        let mut cells = Cells::default();
        let mut row = OpenRow::default();
        let mut seen = 0;
        while let Some((cell, style)) = reader.next_cell_with_style_id().map_err(damaged)? {
            let position = cell.get_position();
            let value = cell.get_value();
            let number = position.0.saturating_add(1);
            let index = position.1 as usize;

            if number != row.number {
                row.close(&mut cells)?;
                row.number = number;
            }

            seen += 1;
            if problems.is_none() && (cells.len() > HEAD_ROWS || seen > MAX_HEAD_CELLS) {
                break;
            }

            let stored_bytes = match value {
                DataRef::SharedString(text) => text.len(),
                DataRef::String(text) => text.len(),
                _ => 0,
            };
            if stored_bytes > MAX_CELL_BYTES {
                return Err(FileError::UnpacksTooLarge);
            }

            let column = layout
                .columns
                .get(index)
                .filter(|column| column.field.is_some() && number > layout.header_number);
            let text = match column.and_then(|column| column.field) {
                Some(_) if layout.formulas.contains(&position) => Err(NO_RESULT),
                Some(field) if is_name(field) => {
                    self.formats.shown(value, style).ok_or(UNKNOWN_FORMAT)
                }
                _ => Ok(self.formats.value(value, style)),
            };
            let text = text.unwrap_or_else(|why| {
                if let Some(problems) = &mut problems {
                    let column = column.map(|column| column.header.clone());
                    problems.insert(
                        number,
                        RowProblem { column, code: "malformed", detail: why.to_owned() },
                    );
                }
                // The error of a formula keeps the row refused when it is downloaded, and the rows
                // that are merged with it.
                Cow::Borrowed("#VALUE!")
            });

            let left = self.text_bytes_left.checked_sub(text.len().max(stored_bytes));
            self.text_bytes_left = left.ok_or(FileError::UnpacksTooLarge)?;

            let text = without_guards(text);
            // A stray cell far to the right has no header, so nothing that could be imported is
            // lost with it.
            if text.is_empty() || (index >= MAX_COLUMNS && row.cells.len() < MAX_COLUMNS) {
                continue;
            }
            if index >= MAX_COLUMNS {
                return Err(FileError::TooManyColumns);
            }

            if let Some(last) = layout.merges.get(&position) {
                row.merged.insert(index, (*last, text.clone()));
            }
            row.set(index, text);
        }

        row.close(&mut cells)?;
        Ok(cells)
    }
}
