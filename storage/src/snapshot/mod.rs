//! Snapshots: the whole state as one file.
//!
//! # Format
//! ```text
//! 0..8     "MESTOSN2"
//! 8..      blocks, each:
//!          0       kind: 1 header, 2 page, 3 footer, 4 a part of a page that goes on in the next block
//!          1..5    length of the payload (u32, little-endian), at most 4 MiB
//!          5..9    crc32c of the block's number (u64), the kind and the payload
//!          9..     payload
//!
//! header   index (u64), now_ms (u64), digest (16), length of the applied record (u32),
//!          the applied record, the caller's bytes
//! page     for each entry: length of the key (u16), length of the value (u16), key, value;
//!          a length of 65,535 or more is 65,535, followed by the length (u64)
//! footer   number of pages (u64), number of entries (u64)
//! ```
//! All numbers are little-endian. The header comes first, the footer last, and nothing after it.
//! The block's number in the checksum makes a lost, doubled or moved block noticeable; the digest
//! in the header is recomputed by every reader.
//!
//! # Not here
//! Which snapshot is the current one, and what the caller's bytes in the header mean. A file is
//! never changed once it is there.

mod build;
mod format;
pub(crate) mod fuzzing;
mod restore;
mod stream;

pub use self::build::SnapshotBuild;
pub use self::format::{SnapshotHeader, read_header};
pub use self::restore::{SnapshotRestore, SnapshotSummary, check};
pub use self::stream::StreamCheck;
pub use crate::snapshot_files::{DirSnapshots, open_file};
