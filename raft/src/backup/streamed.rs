//! A backup that is built while it is read, for a node that has no directory for a file.
//!
//! It holds one page at a time.

use std::io;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::stream::{self, BoxStream};
use mesto_storage::snapshot::SnapshotBuild;
use mesto_storage::{ReadSnapshot, SnapshotWriter, StorageError};
use parking_lot::Mutex;

use crate::blocking::Blocking;

/// The bytes that are built but not sent yet.
#[derive(Clone, Default)]
struct Buffer(Arc<Mutex<Vec<u8>>>);

impl SnapshotWriter for Buffer {
    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        self.0.lock().extend_from_slice(bytes);
        Ok(())
    }

    fn commit(self: Box<Self>) -> Result<(), StorageError> {
        Ok(())
    }
}

/// The bytes of a backup of `view`, piece by piece. `provenance` goes into its header.
pub(crate) fn pieces(
    view: ReadSnapshot,
    provenance: Vec<u8>,
    blocking: Blocking,
) -> io::Result<BoxStream<'static, io::Result<Bytes>>> {
    let buffer = Buffer::default();
    let build =
        SnapshotBuild::new(view, Box::new(buffer.clone()), provenance).map_err(io::Error::other)?;

    let next = move |build| next_piece(build, buffer.clone(), blocking);
    Ok(stream::try_unfold(build, next).boxed())
}

async fn next_piece(
    build: SnapshotBuild,
    buffer: Buffer,
    blocking: Blocking,
) -> io::Result<Option<(Bytes, SnapshotBuild)>> {
    let one_step = |build: &mut SnapshotBuild| build.step().map(|_| true);
    let build = blocking.run(build, one_step).await?.map_err(io::Error::other)?;

    // Only a step after the last one writes nothing.
    let piece = std::mem::take(&mut *buffer.0.lock());
    if piece.is_empty() {
        return Ok(None);
    }
    Ok(Some((piece.into(), build)))
}
