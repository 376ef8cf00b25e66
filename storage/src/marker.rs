//! The marker file of a data directory: which database belongs there, and how often it was sealed.
//!
//! `data_dir.rs` explains how it reveals a damaged or swapped store.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;

use crate::StorageError;
use crate::util::sync_directory;

pub(crate) const MARKER_FILE: &str = "mesto.marker";
const TEMP_FILE: &str = "mesto.marker.aside";
/// The beginning of the marker's first line, which [`FORMAT`] completes.
const MARKER_TITLE: &str = "mesto storage ";
/// The number of the format in which everything in a data directory is stored, its layout included.
/// The bytes of the callers have a number of their own, which they check themselves.
const FORMAT: u32 = 2;

/// The content of the marker file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Marker {
    pub(crate) storage_id: u128,
    /// How often the store was sealed.
    pub(crate) seals: u64,
}

/// Reads the marker file. Returns `None` if there is none.
pub(crate) fn read_marker(path: &Path) -> Result<Option<Marker>, StorageError> {
    let marker = path.join(MARKER_FILE);
    let bytes = match fs::read(&marker) {
        Ok(bytes) => bytes,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(StorageError::file("read", &marker, error)),
    };

    // The format is checked first, so that a directory of another format is not reported as
    // damaged.
    let text = std::str::from_utf8(&bytes).ok();
    if let Some(other) = text.and_then(stored_format)
        && other != FORMAT
    {
        return Err(StorageError::refused(format!(
            "{} was written by a build that stores by format {other}, and this build does so by \
             format {FORMAT}: use a build of format {other}, or begin with an empty directory",
            path.display()
        )));
    }

    match text.and_then(parse_marker) {
        Some(marker) => Ok(Some(marker)),
        None => Err(StorageError::corruption(format!("{} is malformed", marker.display()))),
    }
}

/// Replaces the marker file atomically and durably.
pub(crate) fn write_marker(path: &Path, marker: Marker) -> Result<(), StorageError> {
    let temp = path.join(TEMP_FILE);
    let failed = |error| StorageError::file("write", &temp, error);

    let mut file = File::create(&temp).map_err(failed)?;
    file.write_all(marker_text(marker).as_bytes()).map_err(failed)?;
    file.sync_all().map_err(failed)?;

    fs::rename(&temp, path.join(MARKER_FILE)).map_err(failed)?;
    sync_directory(path)
}

/// Checks that [`write_marker`] could create its file.
pub(crate) fn check_writable(path: &Path) -> Result<(), StorageError> {
    let temp = path.join(TEMP_FILE);
    File::create(&temp).map_err(|error| StorageError::file("write", &temp, error))?;
    fs::remove_file(&temp).map_err(|error| StorageError::file("remove", &temp, error))
}

/// Returns the format number in the marker's title, which begins the same way in every format.
fn stored_format(text: &str) -> Option<u32> {
    let title = text.lines().next()?;
    title.strip_prefix(MARKER_TITLE)?.parse().ok()
}

fn parse_marker(text: &str) -> Option<Marker> {
    let mut lines = text.lines().skip(1);
    let storage_id = u128::from_str_radix(lines.next()?, 16).ok()?;
    let seals = lines.next()?.strip_prefix("sealed ")?.parse().ok()?;
    let marker = Marker { storage_id, seals };
    // Title and checksum are right if writing the same fields gives the same text.
    (text == marker_text(marker)).then_some(marker)
}

/// Encodes a marker: the title, the id, the count of seals, and a checksum of these, each on a
/// line.
fn marker_text(marker: Marker) -> String {
    let Marker { storage_id, seals } = marker;
    let body = format!("{MARKER_TITLE}{FORMAT}\n{storage_id:032x}\nsealed {seals}\n");
    let sum = crc32c::crc32c(body.as_bytes());
    format!("{body}{sum:08x}\n")
}
