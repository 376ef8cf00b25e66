//! Measures the unpacked size of an XLSX file before the library reads it.

use std::io::{self, Cursor, Read};

use zip::ZipArchive;

use super::damaged;
use crate::use_cases::{FileError, imports::file::MAX_UNPACKED_BYTES};

const MAX_PARTS: usize = 2_000;
/// The library keeps a worksheet's merged ranges in memory.
const MAX_MERGES: usize = 1_000_000;

/// The remaining limit on the unpacked size of some parts of a workbook. Tags are counted too,
/// since each costs more than its bytes.
struct UnpackLimit {
    bytes: usize,
    tags: usize,
}

impl UnpackLimit {
    fn spend(&mut self, bytes: usize, tags: usize) -> Result<(), FileError> {
        self.bytes = self.bytes.checked_sub(bytes).ok_or(FileError::UnpacksTooLarge)?;
        self.tags = self.tags.checked_sub(tags).ok_or(FileError::UnpacksTooLarge)?;
        Ok(())
    }
}

/// Unpacks every part once without keeping it, because the sizes that an archive states can be
/// false.
pub(super) fn measure(bytes: &[u8]) -> Result<Counter, FileError> {
    const MAX_COPIED_BYTES: usize = 128 << 20;

    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    if archive.len() > MAX_PARTS {
        return Err(FileError::UnpacksTooLarge);
    }
    check_format(&archive)?;

    let mut all = UnpackLimit { bytes: MAX_UNPACKED_BYTES, tags: 16_000_000 };
    // The library keeps these parts in memory.
    let mut strings = UnpackLimit { bytes: 48 << 20, tags: 4_000_000 };
    let mut descriptions = UnpackLimit { bytes: 8 << 20, tags: 200_000 };

    let mut described = Vec::new();
    let mut buffer = vec![0; 64 << 10];
    let mut counter = Counter::default();
    for index in 0..archive.len() {
        let mut part = archive.by_index(index).map_err(damaged)?;
        let name = part.name().map_err(damaged)?.to_ascii_lowercase();
        if !usize::try_from(part.size()).is_ok_and(|stated| stated <= all.bytes) {
            return Err(FileError::UnpacksTooLarge);
        }

        let describes = ["styles.xml", ".rels", "workbook", "theme1.xml"]
            .iter()
            .any(|known| name.contains(known));
        loop {
            let chunk = match part.read(&mut buffer) {
                Ok(0) => break,
                Ok(read) => &buffer[..read],
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                Err(error) => return Err(damaged(error)),
            };

            let tags = counter.feed(chunk);
            all.spend(chunk.len(), tags)?;
            if name.ends_with("sharedstrings.xml") {
                strings.spend(chunk.len(), tags)?;
            } else if describes {
                descriptions.spend(chunk.len(), tags)?;
                described.extend_from_slice(chunk);
            }
        }
    }

    // The library copies a number format or a font's name into every style that refers to it.
    let description_tags = Counter::default().feed(&described);
    if longest_attribute(&described).saturating_mul(description_tags) > MAX_COPIED_BYTES {
        return Err(FileError::UnpacksTooLarge);
    }
    if counter.merges > MAX_MERGES {
        return Err(FileError::UnpacksTooLarge);
    }
    Ok(counter)
}

/// Counts the contents of all worksheets, from XML that arrives in chunks.
#[derive(Default)]
pub(super) struct Counter {
    /// The last eight bytes, so that a tag is recognised even if it spans two chunks.
    last_bytes: u64,
    /// Whether the current row has a value.
    has_value: bool,
    /// The rows with values.
    pub(super) rows: usize,
    pub(super) merges: usize,
    /// Whether some formula may have no stored result.
    pub(super) lacks_results: bool,
}

impl Counter {
    /// Returns how many tags begin in the chunk.
    fn feed(&mut self, xml: &[u8]) -> usize {
        let mut tags = 0;
        for &byte in xml {
            if byte == b'<' {
                tags += 1;
            } else if byte == b'>' {
                // `f` is a formula, `v` a value, `t` a text and `c` a cell.
                match self.last_bytes.to_be_bytes() {
                    [b'f', b'>', b'<', b'v', b'>', b'<', b'/', b'v'] => self.lacks_results = true,
                    [.., b'>', b'<', b'/', b'v' | b't'] => {}
                    [.., b'<', b'/', b'v' | b't'] => self.has_value = true,
                    [.., b'<', b'/', b'r', b'o', b'w'] => {
                        self.rows += usize::from(std::mem::take(&mut self.has_value));
                    }
                    [.., b'f', b'>', b'<', b'v', b'/']
                    | [.., b'f', b'>', b'<', b'v', b' ', b'/']
                    | [.., b'f', b'>', b'<', b'/', b'c'] => {
                        self.lacks_results = true;
                    }
                    _ => {}
                }
            } else if self.last_bytes == u64::from_be_bytes(*b"ergeCell") {
                self.merges += 1;
            }
            self.last_bytes = self.last_bytes << 8 | u64::from(byte);
        }
        tags
    }
}

/// Returns the length of the longest attribute value, in bytes.
fn longest_attribute(xml: &[u8]) -> usize {
    let longest = |quote: u8| {
        let pieces = || xml.split(move |byte| *byte == quote);
        let values = pieces().zip(pieces().skip(1));
        let values = values.filter(|(before, _)| before.trim_ascii_end().ends_with(b"="));
        values.map(|(_, value)| value.len()).max().unwrap_or(0)
    };
    longest(b'"').max(longest(b'\''))
}

/// Refuses a ZIP archive that is recognisably not XLSX.
fn check_format(archive: &ZipArchive<Cursor<&[u8]>>) -> Result<(), FileError> {
    let has = |end: &str| {
        archive.file_names().flatten().any(|name| name.to_ascii_lowercase().ends_with(end))
    };
    let others = [
        ("workbook.bin", "XLSB"),
        ("content.xml", "OpenDocument (ODS)"),
        ("word/document.xml", "Word"),
        (".iwa", "Numbers"),
    ];

    match others.into_iter().find(|(part, _)| has(part)) {
        _ if has("workbook.xml") => Ok(()),
        Some((_, format)) => Err(FileError::UnsupportedFormat(format)),
        None if has(".rels") => Ok(()),
        None => Err(FileError::UnsupportedFormat("ZIP")),
    }
}
