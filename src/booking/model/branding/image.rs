//! Stored images: the logo, the picture of each hall's floor, and the photos of rooms.
//!
//! An image is larger than a command, so it is uploaded in parts, which are stored in chunks. It is
//! *pending* until one more command makes it its owner's and deletes the one before; readers
//! therefore see one whole image or the other. A timer deletes an image that is still pending after
//! [`PENDING_MS`].

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::values::{DeskId, HallId, Instant, Since, codec};

/// The largest stored image.
pub const MAX_IMAGE_BYTES: usize = 1024 * 1024;
/// The bytes of an image in one stored value.
pub const CHUNK_BYTES: usize = 7_000;
/// The bytes of an image in one command; only the last part has fewer.
pub const PART_BYTES: usize = 16 * CHUNK_BYTES;
/// How long an upload may stay unfinished.
pub const PENDING_MS: u64 = 15 * 60 * 1_000;

/// A hash of an image's bytes and its owner. So the content at a URL with this id never changes,
/// and a repeated upload resumes the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ImageId(pub [u8; 8]);

impl ImageId {
    pub fn of(owner: ImageOwner, bytes: &[u8]) -> Self {
        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 id of an image");
        let hash = hasher.update(&codec::encode(&owner)).update(bytes).finalize();
        Self(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))
    }
}

impl fmt::Display for ImageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", u64::from_be_bytes(self.0))
    }
}

/// The owner of an image. No two owners share an image.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImageOwner {
    Logo,
    Hall(HallId),
    Room(Since<9>, DeskId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImageFormat {
    Png,
    Jpeg,
}

impl ImageFormat {
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
        }
    }
}

/// An image without its bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImageInfo {
    pub id: ImageId,
    pub owner: ImageOwner,
    pub format: ImageFormat,
    /// In pixels, like `height`.
    pub width: u32,
    pub height: u32,
    /// 1 to [`MAX_IMAGE_BYTES`].
    pub size_bytes: usize,
}

/// An image as the state holds it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImageRecord {
    pub info: ImageInfo,
    pub received_bytes: usize,
    /// When it is deleted; `None` once it is in use.
    pub pending_until: Option<Instant>,
}

/// Up to [`PART_BYTES`] of an image.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImagePart {
    pub info: ImageInfo,
    pub offset: usize,
    pub bytes: Vec<u8>,
}

impl ImagePart {
    /// The parts of an image, in order.
    pub fn all(info: ImageInfo, bytes: &[u8]) -> impl Iterator<Item = Self> {
        let parts = bytes.chunks(PART_BYTES).enumerate();
        parts.map(move |(number, bytes)| Self {
            info,
            offset: number * PART_BYTES,
            bytes: bytes.to_vec(),
        })
    }

    /// Whether the image is small enough, and this part has an offset and a length that
    /// [`Self::all`] would give it.
    pub(crate) fn is_valid(&self) -> bool {
        let size = self.info.size_bytes;
        size <= MAX_IMAGE_BYTES
            && self.offset < size
            && self.offset.is_multiple_of(PART_BYTES)
            && self.bytes.len() == PART_BYTES.min(size - self.offset)
    }
}

impl fmt::Debug for ImagePart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ImagePart({} at {})", self.info.id, self.offset)
    }
}
