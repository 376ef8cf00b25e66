//! Backups: streams a snapshot file of this node's state, unchanged.
//!
//! A snapshot file has what a backup needs: the state at one log index, read while entries are
//! applied; checksums of every part; the digest of the whole, which is compared when it is built
//! and whenever it is read; a version in front and an end that cannot be missed. So a backup needs
//! no format of its own. A snapshot also records its origin ([`Provenance`]): an operator who
//! restores it wants to know that, and the reader of a backup must run its format.
//!
//! A backup holds everything, even the keys that sign access tokens. The caller decides who may
//! have one.

pub(crate) mod streamed;

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use mesto_storage::SnapshotReader;
use mesto_storage::snapshot;
use serde::{Deserialize, Serialize};

use crate::blocking::Blocking;
use crate::codec;
use crate::gate;
use crate::history::Predecessor;
use crate::types::ClusterId;

/// The number of bytes read from a backup at a time.
const PIECE_BYTES: usize = 256 << 10;

/// The origin of a snapshot, stored as the caller's bytes in its header.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Provenance {
    pub(crate) cluster: Option<ClusterId>,
    /// The release that wrote it.
    pub(crate) version: String,
    /// The active format of the state.
    pub(crate) format: u32,
}

impl Provenance {
    pub(crate) fn of(cluster: Option<ClusterId>, format: u32) -> Self {
        Self { cluster, version: env!("CARGO_PKG_VERSION").to_owned(), format }
    }

    /// The caller's bytes of a header: the provenance, and then the predecessors as JSON, if there
    /// are any.
    ///
    /// A restored cluster has one member at first. Without its predecessors, its backups would not
    /// tell that the addresses of the other machines are its own too.
    pub(crate) fn encode_with(&self, predecessors: &[Predecessor]) -> Vec<u8> {
        let mut bytes = codec::encode(self);
        if gate::BACKUPS_NAME_PREDECESSORS.is_enabled(self.format) && !predecessors.is_empty() {
            serde_json::to_writer(&mut bytes, predecessors).expect("predecessors are plain data");
        }
        bytes
    }

    /// Decodes what [`Provenance::encode_with`] made.
    pub(crate) fn decode(bytes: &[u8]) -> io::Result<(Self, Vec<Predecessor>)> {
        let (provenance, left) = codec::decode_first(bytes).map_err(io::Error::other)?;
        let predecessors = match &bytes[bytes.len() - left..] {
            [] => Vec::new(),
            json => serde_json::from_slice(json)?,
        };
        Ok((provenance, predecessors))
    }
}

/// The facts in a backup's header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackupInfo {
    pub cluster: Option<String>,
    /// The release that wrote it.
    pub version: String,
    /// The active format of the state, which a build must run to restore it.
    pub format: u32,
    /// The last log index that it contains.
    pub index: u64,
    /// Replicated time at that index, in milliseconds since the epoch.
    pub now_ms: u64,
    /// The state's digest at that index, in hexadecimal.
    pub digest: String,
}

impl BackupInfo {
    /// Reads the beginning of a backup.
    ///
    /// # Errors
    /// Fails if the file is not a backup, is damaged, or cannot be read.
    pub fn read(reader: &dyn SnapshotReader) -> io::Result<Self> {
        let header = snapshot::read_header(reader).map_err(io::Error::other)?;
        let (provenance, _) = Provenance::decode(&header.caller)?;
        Ok(Self {
            cluster: provenance.cluster.map(|cluster| cluster.to_string()),
            version: provenance.version,
            format: provenance.format,
            index: header.applied.index,
            now_ms: header.applied.now_ms,
            digest: header.digest.to_string(),
        })
    }

    /// Verifies a whole backup: every checksum, the order of the keys, the counts and the digest.
    /// Returns its metadata and its number of key-value entries.
    ///
    /// # Errors
    /// Fails if the backup is damaged, naming the damaged part, or if it cannot be read.
    pub fn check(reader: &dyn SnapshotReader) -> io::Result<(Self, u64)> {
        let info = Self::read(reader)?;
        let summary = snapshot::check(reader).map_err(io::Error::other)?;
        Ok((info, summary.entries))
    }
}

/// A backup that is open, to be read piece by piece. It stays whole when newer snapshots take its
/// place.
pub struct Backup {
    reader: Arc<dyn SnapshotReader>,
    blocking: Blocking,
    offset: u64,
}

impl Backup {
    pub(crate) fn new(reader: Arc<dyn SnapshotReader>, blocking: Blocking) -> Self {
        Self { reader, blocking, offset: 0 }
    }

    /// The whole file, for a caller that may block on the disk.
    pub fn into_reader(self) -> Arc<dyn SnapshotReader> {
        self.reader
    }

    /// The next piece; `None` after the last.
    pub async fn next(&mut self) -> Result<Option<Bytes>, io::Error> {
        let remaining = self.reader.len() - self.offset;
        if remaining == 0 {
            return Ok(None);
        }

        let length = usize::try_from(remaining).unwrap_or(usize::MAX).min(PIECE_BYTES);
        let reader = Arc::clone(&self.reader);
        let offset = self.offset;
        let read = move |piece: &mut Vec<u8>| reader.read_at(offset, piece).map(|()| true);
        let piece = self.blocking.run(vec![0; length], read).await?.map_err(io::Error::other)?;

        self.offset += piece.len() as u64;
        Ok(Some(Bytes::from(piece)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn provenance_has_stable_bytes() {
        let from =
            Provenance { cluster: Some(ClusterId(7)), version: "0.1.0".to_owned(), format: 9 };
        let bytes = codec::encode(&from);
        assert_eq!(bytes, b"\x01\x01\x07\x050.1.0\x09");
        let read: Provenance = codec::decode(&bytes).expect("it was just written");
        assert_eq!(read, from);
    }

    #[test]
    fn a_header_names_predecessors_from_format_8() {
        let json = r#"[{"cluster":7,"members":{"2":{"peer":"a:2","http":"a:1","storage":3}}}]"#;
        let predecessors: Vec<Predecessor> = serde_json::from_str(json).expect("JSON");
        for (format, tail, count) in [(7, "", 0), (8, json, 1)] {
            let from = Provenance::of(Some(ClusterId(9)), format);
            let bytes = from.encode_with(&predecessors);
            assert_eq!(bytes, [codec::encode(&from), tail.into()].concat());
            let decoded = Provenance::decode(&bytes).expect("a round trip");
            assert_eq!(decoded, (from, predecessors[..count].to_vec()));
        }
    }
}
