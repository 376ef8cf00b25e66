//! Choosing the worksheet of a workbook that has the list.

use std::cmp::Reverse;

use calamine::{Reader, SheetType, SheetVisible};

use super::{Workbook, worksheet::WorksheetLayout};
use crate::shared::text;
use crate::use_cases::imports::file::cells::Cells;
use crate::use_cases::imports::file::{excerpt, headers};
use crate::use_cases::{FileError, FileKind, Options};

/// How many worksheets are searched for the list.
const MAX_WORKSHEETS: usize = 64;
/// Excel allows 31.
const MAX_NAME_CHARS: usize = 100;

#[derive(Debug)]
pub(crate) struct Worksheets {
    pub(crate) chosen: String,
    /// The worksheets that are not empty, hidden ones too.
    pub(crate) filled: Vec<String>,
    /// The worksheets that have a list of the wanted kind, unless the administrator has chosen one.
    pub(crate) rivals: Vec<String>,
}

/// How well the first rows of a worksheet fit a kind of list. The greater fits better.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    has_rows: bool,
    /// It has all columns that are needed.
    is_complete: bool,
    known: usize,
}

struct Rated {
    name: String,
    fit: Fit,
    /// The worksheet fits another kind better, as bookings do that also have addresses.
    is_other_list: bool,
    has_header: bool,
    width: usize,
}

fn rate(name: &str, head: &Cells, kind: FileKind, options: &Options) -> Rated {
    let fit = |kind| {
        let (header, first) = headers::find(kind, head);
        // Assignments by index are meant for the worksheet that the administrator has seen.
        let options = Options { columns: Vec::new(), ..options.clone() };
        let columns = headers::columns(kind, head, (header, first), &options);
        Fit {
            has_rows: first < head.len(),
            is_complete: columns
                .is_ok_and(|(columns, _)| headers::missing(kind, &columns, &options).is_empty()),
            known: header.map_or(0, |row| headers::known(kind, head.row(row))),
        }
    };

    let own = fit(kind);
    let (header, _) = headers::find(kind, head);
    // "Name" alone would make a list of desks.
    let fits_better = |other: FileKind| {
        fit(other) > own && (other != FileKind::Desks || fit(other).known > own.known)
    };

    Rated {
        name: name.to_owned(),
        fit: own,
        is_other_list: FileKind::ALL.into_iter().any(fits_better),
        has_header: header.is_some(),
        width: head.row(header.unwrap_or(0)).count(),
    }
}

/// Chooses the worksheet that the options name, or else the visible one that fits best.
pub(super) fn choose(
    workbook: &mut Workbook<'_>,
    kind: FileKind,
    options: &Options,
) -> Result<Worksheets, FileError> {
    let all = workbook
        .file
        .sheets_metadata()
        .iter()
        .filter(|metadata| metadata.typ == SheetType::WorkSheet);
    let all: Vec<(String, bool)> = all
        .map(|metadata| (metadata.name.clone(), metadata.visible == SheetVisible::Visible))
        .collect();
    if all.len() > MAX_WORKSHEETS
        || all.iter().any(|(name, _)| name.chars().count() > MAX_NAME_CHARS)
    {
        let why = format!(
            "a workbook may have {MAX_WORKSHEETS} sheets, with names of up to {MAX_NAME_CHARS} characters"
        );
        return Err(FileError::Unreadable(why));
    }

    let mut filled = Vec::new();
    let mut rated = Vec::new();
    for (name, is_visible) in &all {
        match workbook.head(name, &WorksheetLayout::default()) {
            Ok(head) if head.len() == 0 => continue,
            Ok(head) if *is_visible => rated.push(rate(name, &head, kind, options)),
            Ok(_) | Err(FileError::TooManyColumns) => {}
            Err(error) => return Err(error),
        }
        filled.push(name.clone());
    }

    let (chosen, rivals) = match &options.sheet {
        Some(wanted) => {
            let named = text::named(wanted, all.iter().map(|(name, _)| (name.as_str(), name)));
            let unknown = || FileError::UnknownSheet(excerpt(wanted, MAX_NAME_CHARS));
            ((*named.first().ok_or_else(unknown)?).clone(), Vec::new())
        }
        None => match best(&rated) {
            Some(found) => found,
            None => (filled.first().ok_or(FileError::Empty)?.clone(), Vec::new()),
        },
    };
    Ok(Worksheets { chosen, filled, rivals })
}

/// The worksheet that fits best, and all that could hold rows of the same list.
fn best(rated: &[Rated]) -> Option<(String, Vec<String>)> {
    let rank = |candidate: &&Rated| {
        (
            !candidate.fit.has_rows,
            !candidate.fit.is_complete,
            candidate.is_other_list,
            Reverse(candidate.fit.known),
            candidate.width,
        )
    };
    let best = rated.iter().min_by_key(rank)?;

    let is_rival = |other: &&Rated| {
        let is_list = other.fit.is_complete || other.fit.known > 1;
        // A list may continue on another worksheet without repeating its header.
        let is_sequel = !other.has_header && other.width == best.width;
        other.fit.has_rows && (is_sequel || is_list && (best.is_other_list || !other.is_other_list))
    };

    let rivals = rated.iter().filter(is_rival).map(|rival| rival.name.clone());
    Some((best.name.clone(), rivals.collect()))
}
