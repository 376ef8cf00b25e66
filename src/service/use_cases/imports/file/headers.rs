//! Finding the header row, and which field each column holds.

use std::cmp::Reverse;

use super::{
    Column, Field, FileError, FileKind, MAX_COLUMNS, Options,
    cells::{Cells, HEAD_ROWS},
    excerpt,
    remarks::{Remark, recognise},
    vocabulary::key,
};
use crate::shared::text;

const MAX_HEADER_CHARS: usize = 100;
const SECRET: &str = "password passwd passwort kennwort pwd парол contrasena motdepasse";
/// Added to the rank of a header with an unclear remark, so that any other header of its field
/// wins.
const UNCLEAR_RANK: usize = 1_000;

/// How many fields a row would name if it were the header.
pub(super) fn known<'a>(kind: FileKind, row: impl Iterator<Item = &'a str>) -> usize {
    let meanings = row.take(MAX_COLUMNS).filter(|cell| !cell.is_empty());
    let meanings = meanings.filter_map(|cell| recognise(kind, cell, true).0);
    let mut fields: Vec<_> = meanings.map(|(field, _)| field.name()).collect();
    fields.sort_unstable();
    fields.dedup();
    fields.len()
}

/// The row that is the header, if there is one, and the first row of data. `cells` is not empty.
pub(super) fn find(kind: FileKind, cells: &Cells) -> (Option<usize>, usize) {
    let head = 0..cells.len().min(HEAD_ROWS);
    let filled = |row: usize| cells.row(row).filter(|cell| !cell.is_empty()).count();
    let known = |row: usize| known(kind, cells.row(row));
    let best = head.clone().min_by_key(|row| Reverse((known(*row), filled(*row)))).unwrap_or(0);
    let fullest = head.min_by_key(|row| Reverse(filled(*row))).unwrap_or(0);

    // One known word can be a value, such as the kind "desk" under a header in another language.
    let is_value = kind != FileKind::Members && best > fullest && filled(fullest) > 1;
    if known(best) > usize::from(is_value) {
        return (Some(best), best + 1);
    }

    let is_data = |row: &usize| {
        let mut row = cells.row(*row);
        row.any(|cell| cell.contains('@') || cell.starts_with(|c: char| c.is_ascii_digit()))
    };
    // Without a header, no row is taken for a title: a row that is refused is better than one that
    // is lost.
    if is_data(&fullest) { (None, 0) } else { (Some(fullest), fullest + 1) }
}

/// The fields that a list of this kind needs and these columns lack.
pub(super) fn missing(kind: FileKind, columns: &[Column], options: &Options) -> Vec<Field> {
    use Field::{
        Date, Desk, Email, End, EndDate, EndTime, Label, LastName, Name, Start, StartTime, Time,
    };
    let has = |fields: &[Field]| {
        columns.iter().filter_map(|column| column.field).any(|field| fields.contains(&field))
    };

    let needed: &[(Field, bool)] = match kind {
        FileKind::Members => &[(Email, has(&[Email]))],
        FileKind::Desks => &[(Label, has(&[Label]))],
        FileKind::Bookings => &[
            (Email, has(&[Email, Name, LastName]) || options.email.is_some()),
            (Desk, has(&[Desk])),
            (Start, has(&[Start, Date, StartTime, Time])),
            (End, has(&[End, EndDate, EndTime, Time]) || has(&[Date]) && !has(&[Start, StartTime])),
        ],
    };

    needed.iter().filter(|(_, is_present)| !is_present).map(|(field, _)| *field).collect()
}

/// The columns that the administrator has assigned, by index. A name is a header or, failing that,
/// a column's letter.
fn assignments(
    headers: &[&str],
    options: &Options,
) -> Result<Vec<(usize, Option<Field>)>, FileError> {
    let mut all = options.columns.clone();
    for (name, field) in &options.named_columns {
        let mut found = text::named(name, headers.iter().copied().zip(0..));
        if found.is_empty() {
            found.extend(
                (0..headers.len()).find(|index| letters(*index).eq_ignore_ascii_case(name)),
            );
        }
        if found.is_empty() {
            return Err(FileError::UnknownColumn(excerpt(name, MAX_HEADER_CHARS)));
        }
        all.extend(found.into_iter().map(|index| (index, *field)));
    }
    Ok(all)
}

/// Returns the columns under a header, and their remarks.
///
/// Two columns may get the same field, and a remark may be unclear; reading the rows then fails. A
/// column with an unclear remark has no field.
pub(super) fn columns(
    kind: FileKind,
    cells: &Cells,
    (header, first): (Option<usize>, usize),
    options: &Options,
) -> Result<(Vec<Column>, Vec<Remark>), FileError> {
    let sample = first..cells.len().min(first + HEAD_ROWS);
    let rows = sample.clone().chain(header);
    let used = rows.map(|row| cells.row(row).count()).max().unwrap_or(0);
    let width = header.map_or(used, |header| used.min(cells.width(header)));
    let text_of = |index| header.map_or("", |header| cells.cell(header, index));
    let headers: Vec<&str> = (0..width).map(text_of).collect();

    let assignments = assignments(&headers, options)?;
    let assigned = |index: usize| {
        let (_, field) = assignments.iter().rfind(|(at, _)| *at == index)?;
        Some(field.filter(|field| kind.fields().contains(field)))
    };

    // Each column proposes a field with a rank, where the lowest is the best.
    let mut columns = Vec::new();
    let mut ranks = Vec::new();
    let mut remarks = Vec::new();
    for (index, text) in headers.into_iter().enumerate() {
        let whole = key(&text.replace(['(', '['], " "));
        let is_secret = SECRET.split(' ').any(|word| whole.contains(word));
        let holds_addresses = sample.clone().any(|row| cells.cell(row, index).contains('@'));
        let (recognised, remark) = recognise(kind, text, holds_addresses);

        // An assigned column comes before every recognised one.
        let meaning = match assigned(index) {
            _ if is_secret => None,
            Some(field) => field.map(|field| (field, 0)),
            None => recognised.map(|(field, rank)| (field, rank + 1)),
        };
        let mut remark = meaning.map_or_default(|(field, _)| Remark::read(kind, field, remark));
        remark.is_unclear &= assigned(index).is_none();

        let penalty = usize::from(remark.is_unclear) * UNCLEAR_RANK;
        ranks.push(meaning.map(|(field, rank)| (field, rank + penalty)));
        remarks.push(remark);
        columns.push(Column {
            header: match text {
                "" => letters(index),
                text => excerpt(text, MAX_HEADER_CHARS),
            },
            field: None,
            is_secret,
            is_assigned: assigned(index).is_some(),
        });
    }

    choose_fields(cells, first, &ranks, &mut columns, &mut remarks);
    Ok((columns, remarks))
}

/// Gives each column the field that it proposes in `ranks`, unless a better header has that field,
/// or the column is a copy of an earlier one. `first` is the first row of data.
fn choose_fields(
    cells: &Cells,
    first: usize,
    ranks: &[Option<(Field, usize)>],
    columns: &mut [Column],
    remarks: &mut [Remark],
) {
    for (index, meaning) in ranks.iter().enumerate() {
        let Some((field, rank)) = *meaning else {
            continue;
        };
        let is_outranked =
            ranks.iter().flatten().any(|(other, other_rank)| *other == field && *other_rank < rank);

        // An unclear remark does no harm in a column that would not be read anyway.
        if remarks[index].is_unclear {
            remarks[index].is_unclear = !is_outranked;
            continue;
        }

        let earlier = columns.iter().position(|column| column.field == Some(field));
        let is_copy = |earlier: usize| {
            (first..cells.len()).all(|row| cells.cell(row, earlier) == cells.cell(row, index))
        };
        // Only the first repetition is compared, so that the time does not grow with the square of
        // the width.
        let repeats = ranks[..index].iter().filter(|other| *other == meaning).count();
        if field.may_repeat() || !(is_outranked || (repeats == 1 && earlier.is_some_and(is_copy))) {
            columns[index].field = Some(field);
        }
    }
}

/// The name that a spreadsheet gives a column: `A`, `B`, …, `AA`.
fn letters(index: usize) -> String {
    let letter = |at: usize| ('A'..='Z').nth(at);
    let first = (index / 26).checked_sub(1).and_then(letter);
    first.into_iter().chain(letter(index % 26)).collect()
}
