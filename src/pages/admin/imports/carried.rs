//! A file in a hidden field of a form, compressed and in Base64.
//!
//! A browser cannot be made to send a chosen file a second time, and the next request may reach
//! another node. So the preview carries the file, and no node keeps an upload.

use std::io::{Read, Write};

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use flate2::{Compression, read::ZlibDecoder, write::ZlibEncoder};
use mesto_service::Failure;

/// The name of the field.
pub(super) const FIELD: &str = "carried";

pub(super) fn pack(bytes: &[u8]) -> String {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
    let packed = encoder.write_all(bytes).and_then(|()| encoder.finish());
    BASE64_URL_SAFE_NO_PAD.encode(packed.expect("writing to memory does not fail"))
}

pub(super) fn unpack(text: &str, max_bytes: usize) -> Result<Vec<u8>, Failure> {
    let damaged = || Failure::field("/file", "damaged", "the file is damaged; choose it again");
    let packed = BASE64_URL_SAFE_NO_PAD.decode(text).map_err(|_| damaged())?;

    // One byte more than the limit is read, to tell a file that is too large from one that just
    // fits.
    let mut bytes = Vec::new();
    let mut decoder = ZlibDecoder::new(packed.as_slice()).take(max_bytes as u64 + 1);
    match decoder.read_to_end(&mut bytes) {
        Ok(length) if length <= max_bytes => Ok(bytes),
        _ => Err(damaged()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_round_trips_completely_or_not_at_all() {
        let file: Vec<u8> = (0..=255).cycle().take(10_000).collect();
        let text = pack(&file);
        assert_eq!(unpack(&text, file.len()), Ok(file.clone()));
        assert!(unpack(&text, file.len() - 1).is_err(), "past the limit");
        for length in (4..text.len() - 4).step_by(4) {
            assert!(unpack(&text[..length], file.len()).is_err(), "cut at {length}");
        }
    }
}
