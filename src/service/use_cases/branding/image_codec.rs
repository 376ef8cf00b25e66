//! Converts an uploaded image: decodes it under limits, rotates, scales down and encodes it anew.
//!
//! Only pixels survive, so no metadata and nothing hidden in the file is served. A drawing stays
//! lossless (PNG) while that fits; a photo becomes JPEG; an image with transparency is always PNG.

use std::io::Cursor;

use image::{
    DynamicImage, ImageDecoder, ImageEncoder, ImageReader, Limits,
    codecs::{
        jpeg::JpegEncoder,
        png::{self, CompressionType, PngEncoder},
    },
    imageops::FilterType,
    metadata::Orientation,
};
use mesto_booking::model::{ImageFormat, ImageId, ImageInfo, ImageOwner, MAX_IMAGE_BYTES};

use super::{
    image_check::{ImageError, check},
    images::Image,
};
use crate::shared::{
    HALL_IMAGE_SIDE_PIXELS, IMAGE_SIDE_PIXELS, LOGO_BYTES, LOGO_PIXELS, MAX_IMAGE_MEGAPIXELS,
    ROOM_PHOTO_BYTES, ROOM_PHOTO_SIDE_PIXELS,
};

/// The memory that a decoder may allocate in addition to the pixels, for example for a compressed
/// colour profile.
const DECODER_BYTES: u64 = 32 << 20;
const JPEG_QUALITY: u8 = 85;

/// Converts a file to an image within the bounds and the size that its owner allows.
pub(super) fn convert(owner: ImageOwner, file: &[u8]) -> Result<Image, ImageError> {
    let (mut bounds, max_bytes) = match owner {
        ImageOwner::Logo => (LOGO_PIXELS, LOGO_BYTES),
        ImageOwner::Room(..) => {
            ((ROOM_PHOTO_SIDE_PIXELS, ROOM_PHOTO_SIDE_PIXELS), ROOM_PHOTO_BYTES)
        }
        ImageOwner::Hall(_) => ((HALL_IMAGE_SIDE_PIXELS, HALL_IMAGE_SIDE_PIXELS), MAX_IMAGE_BYTES),
    };

    let source = check(file)?;
    let (pixels, orientation) = decode(file, source)?;

    // Turning copies the pixels, so it comes after a first scaling.
    let side = bounds.0.max(bounds.1);
    let mut pixels = scaled(with_8_bits(pixels), (side, side));
    pixels.apply_orientation(orientation);

    let is_transparent = pixels.has_alpha();
    let mut format = match source {
        image::ImageFormat::Jpeg => ImageFormat::Jpeg,
        _ => ImageFormat::Png,
    };

    // Each round changes to JPEG or takes at least a tenth off each side, so the loop ends.
    loop {
        let fitted = scaled(pixels.clone(), bounds);
        let width = fitted.width();
        let height = fitted.height();
        let bytes = encode(&fitted, format)?;

        if bytes.len() <= max_bytes {
            let info = ImageInfo {
                id: ImageId::of(owner, &bytes),
                owner,
                format,
                width,
                height,
                size_bytes: bytes.len(),
            };
            let bytes = bytes.into();
            return Ok(Image { info, bytes });
        }

        if format == ImageFormat::Png && !is_transparent {
            format = ImageFormat::Jpeg;
        } else {
            // The size grows with the area. Aiming at 81% of the limit makes the factor at most
            // 90%.
            let percent = u32::try_from((max_bytes * 8_100 / bytes.len()).isqrt()).unwrap_or(90);
            let side = (width.max(height) * percent / 100).max(1);
            bounds = (side.min(bounds.0), side.min(bounds.1));
        }
    }
}

fn decode(
    file: &[u8],
    format: image::ImageFormat,
) -> Result<(DynamicImage, Orientation), ImageError> {
    let mut limits = Limits::default();
    limits.max_image_width = Some(IMAGE_SIDE_PIXELS);
    limits.max_image_height = Some(IMAGE_SIDE_PIXELS);
    limits.max_alloc = Some(DECODER_BYTES);

    let mut reader = ImageReader::with_format(Cursor::new(file), format);
    reader.limits(limits);
    let mut decoder = reader.into_decoder()?;

    // So far only the header has been read.
    let (width, height) = decoder.dimensions();
    let pixels = u64::from(width) * u64::from(height);
    let max_pixels = MAX_IMAGE_MEGAPIXELS * 1_000_000;
    if pixels > max_pixels || decoder.total_bytes() > 4 * max_pixels {
        return Err(ImageError::TooLarge);
    }
    if pixels == 0 {
        return Err(ImageError::Damaged);
    }

    let orientation = decoder.orientation().unwrap_or(Orientation::NoTransforms);
    Ok((DynamicImage::from_decoder(decoder)?, orientation))
}

impl From<image::ImageError> for ImageError {
    fn from(error: image::ImageError) -> Self {
        match error {
            image::ImageError::Limits(_) => Self::TooLarge,
            image::ImageError::Unsupported(_) => Self::Unsupported,
            _ => Self::Damaged,
        }
    }
}

/// As grey, RGB or RGBA with 8 bits per channel. The result has an alpha channel only if some pixel
/// is not opaque.
fn with_8_bits(pixels: DynamicImage) -> DynamicImage {
    match pixels {
        DynamicImage::ImageLuma8(_) => pixels,
        _ if !pixels.has_alpha() => pixels.into_rgb8().into(),
        _ => {
            let rgba = pixels.into_rgba8();
            if rgba.as_chunks::<4>().0.iter().all(|pixel| pixel[3] == 255) {
                DynamicImage::from(rgba).into_rgb8().into()
            } else {
                rgba.into()
            }
        }
    }
}

/// Fitted into a width and height; never enlarged.
fn scaled(mut pixels: DynamicImage, (width, height): (u32, u32)) -> DynamicImage {
    if pixels.width() <= width && pixels.height() <= height {
        return pixels;
    }

    // Premultiplied alpha: otherwise the colour of invisible pixels would bleed into the edges of
    // lines.
    change_colors(&mut pixels, |color, alpha| (color * alpha + 127) / 255);

    // Averaging boxes needs little memory, but makes lines uneven unless each box has several
    // pixels.
    let mut pixels = if pixels.width() >= 2 * width || pixels.height() >= 2 * height {
        pixels.thumbnail(width, height)
    } else {
        pixels.resize(width, height, FilterType::CatmullRom)
    };
    change_colors(&mut pixels, |color, alpha| {
        (color * 255 + alpha / 2).checked_div(alpha).unwrap_or(0)
    });
    pixels
}

/// Changes each colour channel of an RGBA image by its pixel's alpha.
fn change_colors(pixels: &mut DynamicImage, change: impl Fn(u16, u16) -> u16) {
    let Some(rgba) = pixels.as_mut_rgba8() else {
        return;
    };
    for [colors @ .., alpha] in rgba.as_chunks_mut::<4>().0 {
        for color in colors {
            *color = u8::try_from(change((*color).into(), (*alpha).into())).unwrap_or(255);
        }
    }
}

fn encode(pixels: &DynamicImage, format: ImageFormat) -> Result<Vec<u8>, ImageError> {
    let raw = pixels.as_bytes();
    let color = pixels.color().into();
    let width = pixels.width();
    let height = pixels.height();

    let mut bytes = Vec::new();
    match format {
        ImageFormat::Png => {
            let level = CompressionType::Default;
            let filter = png::FilterType::Adaptive;
            PngEncoder::new_with_quality(&mut bytes, level, filter)
                .write_image(raw, width, height, color)?;
        }
        ImageFormat::Jpeg => JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY)
            .write_image(raw, width, height, color)?,
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use image::{GenericImageView, Rgb, RgbImage, Rgba, RgbaImage, codecs::webp::WebPEncoder};
    use mesto_booking::values::HallId;
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    fn of_hall(file: &[u8]) -> Result<Image, ImageError> {
        convert(ImageOwner::Hall(HallId::from_number(1)), file)
    }

    fn file(pixels: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
        encode(&pixels.into(), format).expect("it is encoded")
    }

    fn pixels(image: &Image) -> DynamicImage {
        image::load_from_memory(&image.bytes).expect("it is decoded")
    }

    /// A white line on invisible black.
    fn drawing(width: u32, height: u32) -> RgbaImage {
        RgbaImage::from_fn(width, height, |_, y| Rgba([if y == 5 { 255 } else { 0 }; 4]))
    }

    fn webp() -> Vec<u8> {
        let mut bytes = Vec::new();
        let encoder = WebPEncoder::new_lossless(&mut bytes);
        drawing(16, 9).write_with_encoder(encoder).expect("WebP");
        bytes
    }

    /// Red on the left, blue on the right, with EXIF that says "turn clockwise".
    fn photo() -> Vec<u8> {
        let color = |x, _| Rgb(if x < 32 { [255, 0, 0] } else { [0, 0, 255] });
        let plain = file(RgbImage::from_fn(64, 32, color), ImageFormat::Jpeg);
        let exif =
            b"Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0GPS\xff\xd9";
        let length = u16::try_from(exif.len() + 2).expect("short").to_be_bytes();
        [&plain[..2], b"\xff\xe1", &length, exif, &plain[2..]].concat()
    }

    #[test]
    fn a_photo_is_turned_upright_and_loses_its_metadata() {
        let image = of_hall(&photo()).expect("it is taken");
        let pixels = pixels(&image);
        assert_eq!(image.info.format, ImageFormat::Jpeg);
        assert_eq!(pixels.dimensions(), (32, 64));
        assert!(pixels.get_pixel(16, 8)[0] > 200 && pixels.get_pixel(16, 56)[2] > 200);
        let text = String::from_utf8_lossy(&image.bytes);
        assert!(!text.contains("Exif") && !text.contains("GPS"));
    }

    #[test]
    fn a_drawing_stays_lossless_and_transparent() {
        for file in [file(drawing(16, 9), ImageFormat::Png), webp()] {
            let image = of_hall(&file).expect("it is taken");
            assert_eq!(pixels(&image).into_rgba8(), drawing(16, 9));
        }
        for (width, height) in [(3_000, 16), (6_000, 8)] {
            let image = of_hall(&file(drawing(width, 20), ImageFormat::Png));
            let pixels = pixels(&image.expect("it is taken")).into_rgba8();
            assert_eq!(pixels.dimensions(), (2_400, height));
            let visible: Vec<_> = pixels.pixels().filter(|pixel| pixel[3] > 16).collect();
            assert!((2_400..=4_800).contains(&visible.len()), "{}", visible.len());
            assert!(visible.iter().all(|pixel| pixel[0] > 240), "a dark fringe");
        }
    }

    #[test]
    fn noise_is_made_to_fit() {
        let mut noise = RgbaImage::new(200, 190);
        blake3::Hasher::new().finalize_xof().fill(&mut noise);
        let noise = DynamicImage::from(noise);
        let opaque = noise.to_rgb8().into();
        for (noise, format) in [(opaque, ImageFormat::Jpeg), (noise, ImageFormat::Png)] {
            let file = file(noise, ImageFormat::Png);
            let Image { info, bytes } = convert(ImageOwner::Logo, &file).expect("it is taken");
            assert!(file.len() > LOGO_BYTES && bytes.len() <= LOGO_BYTES);
            assert!(info.format == format && info.width > 100, "{info:?}");
        }
    }

    #[test]
    fn a_refusal_names_its_cause() {
        let png = file(drawing(16, 9), ImageFormat::Png);
        let photo = photo();
        let frame = photo.windows(2).position(|it| it == b"\xff\xc0");
        let mut huge_jpeg = photo.clone();
        huge_jpeg[frame.expect("a frame") + 5..][..4].copy_from_slice(b"\x27\x10\x27\x10");
        let mut huge_webp = webp();
        huge_webp[21..25].copy_from_slice(&(9_999_u32 | 9_999 << 14).to_le_bytes());
        let small_canvas = b"RIFF\x30\0\0\0WEBPVP8X\x0a\0\0\0\0\0\0\0\x01\0\0\x01\0\0";
        let huge_frame = [small_canvas, &b"VP8 \x0a\0\0\0\0\0\0\x9d\x01\x2a\xff\x3f\xff\x3f"[..]];
        let long_chunk = [small_canvas, &b"EXIF\xf0\xff\xff\xff"[..]];
        for (file, error) in [
            (&b""[..], ImageError::Unsupported),
            (b"GIF89a\x01\0\x01\0", ImageError::Unsupported),
            (b"<?xml version=\"1.0\"?>\n<svg/>", ImageError::Svg),
            (b"%PDF-1.7\n", ImageError::Pdf),
            (b"\0\0\0\x18ftypheic\0\0\0\0", ImageError::Heic),
            (&png[..png.len() - 30], ImageError::Damaged),
            (&photo[..photo.len() - 20], ImageError::Damaged),
            (&huge_jpeg, ImageError::TooLarge),
            (&huge_webp, ImageError::TooLarge),
            (&huge_frame.concat(), ImageError::TooLarge),
            (&long_chunk.concat(), ImageError::Damaged),
        ] {
            assert_eq!(of_hall(file), Err(error), "{file:?}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(26), cases: 128, ..ProptestConfig::default() })]

        #[test]
        fn a_damaged_file_is_refused_or_gives_a_valid_image(
            which in 0..3_usize,
            at: prop::sample::Index,
            bit in 0..8_u32,
            is_cut: bool,
        ) {
            let mut file = match which {
                0 => file(drawing(16, 9), ImageFormat::Png),
                1 => photo(),
                _ => webp(),
            };
            let at = at.index(file.len());
            file[at] ^= 1_u8 << bit;
            if is_cut {
                file.truncate(at);
            }
            if let Ok(image) = convert(ImageOwner::Logo, &file) {
                prop_assert_eq!(pixels(&image).dimensions(), (image.info.width, image.info.height));
            }
        }
    }
}
