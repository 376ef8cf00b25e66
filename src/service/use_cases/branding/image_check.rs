//! Recognises an uploaded image by its content, and checks what its decoder does not.

use image::ImageFormat;
use thiserror::Error;

use crate::shared::{IMAGE_FILE_BYTES, IMAGE_SIDE_PIXELS, MAX_IMAGE_MEGAPIXELS};

/// Why an uploaded file cannot be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub(super) enum ImageError {
    #[error("SVG is not supported; export the drawing as PNG")]
    Svg,
    #[error("PDF is not supported; export the page as PNG")]
    Pdf,
    #[error("HEIC and AVIF are not supported; export the photo as JPEG")]
    Heic,
    #[error("the file is not a PNG, JPEG or still WebP image")]
    Unsupported,
    #[error("the image is damaged or incomplete")]
    Damaged,
    #[error(
        "the image is too large: the limits are {mib} MiB, {MAX_IMAGE_MEGAPIXELS} megapixels (fewer with 16 bits per channel) \
         and {IMAGE_SIDE_PIXELS} pixels per side",
        mib = IMAGE_FILE_BYTES >> 20
    )]
    TooLarge,
}

impl ImageError {
    /// The code of the field error.
    pub(super) const fn code(self) -> &'static str {
        match self {
            Self::Svg => "svg_image",
            Self::Pdf => "pdf_image",
            Self::Heic => "heic_image",
            Self::Unsupported => "unsupported_image",
            Self::Damaged => "damaged_image",
            Self::TooLarge => "image_too_large",
        }
    }
}

/// The format of a file that may be given to its decoder.
pub(super) fn check(file: &[u8]) -> Result<ImageFormat, ImageError> {
    if file.len() > IMAGE_FILE_BYTES {
        return Err(ImageError::TooLarge);
    }

    let head = &file[..file.len().min(4_096)];
    let head_has = |text: &[u8]| head.windows(text.len()).any(|window| window == text);
    match image::guess_format(file) {
        Ok(ImageFormat::Png) => Ok(ImageFormat::Png),
        Ok(ImageFormat::Jpeg) if is_complete_jpeg(file) => Ok(ImageFormat::Jpeg),
        Ok(ImageFormat::Jpeg) => Err(ImageError::Damaged),
        Ok(ImageFormat::WebP) => check_webp(file).map(|()| ImageFormat::WebP),
        _ if head.starts_with(b"%PDF-") => Err(ImageError::Pdf),
        _ if HEIF_BRANDS.iter().any(|brand| head_has(brand)) => Err(ImageError::Heic),
        _ if head_has(b"<svg") => Err(ImageError::Svg),
        _ => Err(ImageError::Unsupported),
    }
}

const HEIF_BRANDS: [&[u8]; 4] = [b"ftyphe", b"ftypmif1", b"ftypmsf1", b"ftypavi"];

/// Whether the end marker follows the first scan. The decoder would fill the rest of a truncated
/// file with grey. The segments before the scan are skipped, since a thumbnail in them has its own
/// end marker.
fn is_complete_jpeg(file: &[u8]) -> bool {
    let mut rest = &file[2..];
    loop {
        rest = match rest {
            // `ff da` starts a scan, and `ff d9` ends the image.
            [0xff, 0xda, scan @ ..] => return scan.windows(2).any(|pair| pair == [0xff, 0xd9]),

            // Any other segment gives its length, which does not count the marker.
            [0xff, 0xc0..=0xfe, high, low, ..] => {
                let length = usize::from(u16::from_be_bytes([*high, *low]));
                rest.get(2 + length..).unwrap_or_default()
            }
            // Padding between segments.
            [_, after @ ..] => after,
            [] => return false,
        };
    }
}

/// The WebP decoder ignores allocation limits. It allocates the length that a chunk claims, and the
/// size that a lossy frame claims whatever the size of the canvas.
fn check_webp(file: &[u8]) -> Result<(), ImageError> {
    let little_endian =
        |bytes: &[u8]| bytes.iter().rfold(0, |sum, byte| sum << 8 | usize::from(*byte));

    // After the RIFF header, each chunk has a name, a length and its data, padded to an even
    // length.
    let mut rest = file.get(12..).unwrap_or_default();
    while let Some((header, after)) = rest.split_first_chunk::<8>() {
        let name = &header[..4];
        let length = little_endian(&header[4..]);
        let chunk = after.get(..length).ok_or(ImageError::Damaged)?;

        // A frame of an animation.
        if name == b"ANMF" {
            return Err(ImageError::Unsupported);
        }

        // A lossy frame, whose width and height have 14 bits each.
        if name == b"VP8 " {
            let size = chunk.get(6..10).ok_or(ImageError::Damaged)?;
            let pixels =
                (little_endian(&size[..2]) & 0x3fff) * (little_endian(&size[2..]) & 0x3fff);
            if pixels as u64 > MAX_IMAGE_MEGAPIXELS * 1_000_000 {
                return Err(ImageError::TooLarge);
            }
        }

        rest = after.get(length + length % 2..).unwrap_or_default();
    }
    Ok(())
}
