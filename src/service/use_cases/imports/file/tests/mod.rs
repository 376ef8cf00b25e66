//! Tests of reading files, through [`FileTable`].
#![expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod calendars;
mod columns;
mod delimited;
mod holidays;
mod spellings;
mod workbooks;

use super::*;

/// Each row on one line, or the code of the file's error.
fn lines_with(
    bytes: &[u8],
    kind: FileKind,
    options: &Options,
) -> Result<Vec<String>, &'static str> {
    let rows = FileTable::read(bytes, kind, options).and_then(|table| table.rows());
    Ok(rows.map_err(|error| error.code())?.map(line).collect())
}

fn lines(bytes: impl AsRef<[u8]>, kind: FileKind) -> Vec<String> {
    lines_with(bytes.as_ref(), kind, &Options::default()).unwrap()
}

fn refusal(bytes: impl AsRef<[u8]>, kind: FileKind) -> FileError {
    let table = FileTable::read(bytes.as_ref(), kind, &Options::default());
    table.and_then(|table| table.rows()).unwrap_err()
}

fn line(row: FileRow) -> String {
    let moment = |at: Moment| match at {
        Moment::Local(at) => Some(at.strftime("%F %R").to_string()),
        Moment::Exact(at) => Some(at.strftime("%F %RZ").to_string()),
    };
    let values = match row.record {
        Err(problem) => vec![Some(problem.code.to_owned()), problem.column],
        Ok(RowValues::Member(it)) => vec![
            Some(it.email),
            it.name,
            it.role.map(|it| format!("{it:?}")),
            it.plan,
            it.is_inactive.then(|| "inactive".to_owned()),
        ],
        Ok(RowValues::Desk(it)) => vec![
            it.hall,
            Some(it.label),
            it.zone,
            it.kind.map(|it| it.name().to_owned()),
            it.capacity.map(|it| it.to_string()),
            it.features.into_iter().reduce(|all, one| all + "+" + &one),
            it.at.map(|at| format!("{at:?}")),
            it.is_active.map(|it| format!("active={it}")),
        ],
        Ok(RowValues::Booking(it)) => vec![
            it.email,
            it.name,
            it.hall,
            Some(it.desk),
            moment(it.start),
            moment(it.end),
            it.title,
            it.cancelled.then(|| "cancelled".to_owned()),
        ],
    };
    let values: Vec<String> = values.into_iter().flatten().collect();
    format!("{}: {}", row.number, values.join("|"))
}
