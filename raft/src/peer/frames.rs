//! Framing: the frames of a connection between peers, each behind its length.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use bytes::{Buf, Bytes, BytesMut};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, ReadBuf};

/// The most that one frame may take, in bytes.
pub const MAX_FRAME_BYTES: usize = 8 << 20;
/// How much is read at a time, in bytes: nearly every frame is shorter.
pub(crate) const READ_BYTES: usize = 16 << 10;

/// One end of a connection between peers. Each frame follows its length, which is a little-endian
/// `u32`.
pub(crate) struct Frames<S> {
    pub(crate) stream: S,
    /// The bytes that were read and not yet returned as a frame.
    buffer: BytesMut,
    /// The longest frame that is accepted.
    pub(crate) max_bytes: usize,
}

impl<S> Frames<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self { stream, buffer: BytesMut::new(), max_bytes: MAX_FRAME_BYTES }
    }
}

impl<S: AsyncWrite + Unpin> Frames<S> {
    pub(crate) async fn send(&mut self, frame: &[u8]) -> io::Result<()> {
        let length = u32::try_from(frame.len()).map_err(|_| io::ErrorKind::InvalidInput)?;

        // The length and the frame are written together, so that they go in one packet.
        let mut bytes = Vec::with_capacity(size_of::<u32>() + frame.len());
        bytes.extend_from_slice(&length.to_le_bytes());
        bytes.extend_from_slice(frame);

        self.stream.write_all(&bytes).await?;
        self.stream.flush().await
    }
}

impl<S: AsyncRead + Unpin> Frames<S> {
    /// Returns the next frame, or `None` if the peer has closed the connection. A partly read frame
    /// is kept if this future is dropped.
    pub(crate) async fn receive(&mut self) -> io::Result<Option<Bytes>> {
        loop {
            if let Some((length, rest)) = self.buffer.split_first_chunk() {
                let length = u32::from_le_bytes(*length) as usize;
                if length > self.max_bytes {
                    return Err(io::ErrorKind::InvalidData.into());
                }
                if rest.len() >= length {
                    self.buffer.advance(size_of::<u32>());
                    return Ok(Some(self.buffer.split_to(length).freeze()));
                }
            }

            // The buffer grows as bytes arrive, so an announced length alone costs no memory.
            self.buffer.reserve(READ_BYTES);
            if self.stream.read_buf(&mut self.buffer).await? == 0 {
                if self.buffer.is_empty() {
                    return Ok(None);
                }
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
    }

    /// Whether an idle connection still seems to be open. The other end sends nothing unless it is
    /// asked, so anything that can be read between two calls means the end.
    pub(super) fn is_open(&mut self) -> bool {
        let mut byte = [0];
        let read = Pin::new(&mut self.stream)
            .poll_read(&mut Context::from_waker(Waker::noop()), &mut ReadBuf::new(&mut byte));
        matches!(read, Poll::Pending)
    }
}
