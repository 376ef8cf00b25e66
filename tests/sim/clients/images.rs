//! The picture of a hall: uploaded, replaced and removed, while other nodes serve it.
//! `audit/images.rs` checks what is stored.

use std::io::Cursor;

use image::{ImageFormat, RgbaImage};
use mesto_booking::model::PART_BYTES;
use serde_json::json;

use super::Client;
use super::annex::Annex;
use crate::coverage::Event;
use crate::http::Request;

/// The side of a square of noise that takes two commands, in pixels.
const LARGE: u32 = 176;
/// The part of the first pictures that are so large. They make every snapshot slow.
const LARGE_PART: f64 = 0.1;

impl Client {
    pub(super) async fn upload_images(&mut self) -> Option<()> {
        let Annex { slug, path, .. } = self.annex().await?;
        let picture = format!("{path}/halls/Main/image");
        let show = Request::new("GET", format!("/api/v1/spaces/{slug}/halls/Main/image"));
        let first = if self.rng.chance(LARGE_PART) { LARGE } else { 48 };
        for side in [first, 16] {
            let upload = Request::new("PUT", &picture).file(self.noise(side));
            let size = self.order(upload).await?.body["size_bytes"].as_u64()?;
            if size > PART_BYTES as u64 {
                self.clients.count(Event::ImageInParts);
            }
            let shown = self.answer_elsewhere(show.clone()).await?;
            if shown.status == 404 || (shown.is_success() && shown.bytes as u64 != size) {
                let why =
                    format!("node {} answered {shown} for a picture of {size} bytes", self.node);
                self.clients.shared.fail("images", why);
            }
        }
        let remove = if self.rng.chance(0.5) {
            Request::new("DELETE", picture)
        } else {
            Request::new("DELETE", path).body(json!({}))
        };
        self.order(remove).await?;
        self.expect_refusal(show, "not_found", "a picture that was removed").await
    }

    /// A PNG file that does not compress.
    fn noise(&mut self, side: u32) -> Vec<u8> {
        let image = RgbaImage::from_fn(side, side, |_, _| {
            let [red, green, blue, alpha, ..] = self.rng.next().to_le_bytes();
            [red, green, blue, alpha].into()
        });
        let mut file = Cursor::new(Vec::new());
        image.write_to(&mut file, ImageFormat::Png).expect("memory can be written");
        file.into_inner()
    }
}
