//! Serialization of stored values: a version byte, then bincode.
//!
//! Integers are little-endian and of variable length.
//!
//! bincode is no longer maintained. Nothing outside this file names it, the golden files under
//! `tests/golden/` pin its bytes, and the version byte lets another encoding take its place.
//!
//! | first bytes | what follows |
//! |---|---|
//! | `1` | the value |
//! | `2` | the value and its addition (`encode_with`) |
//! | `3`, a format | one of the above, in a [`format`](mod@format) later than the oldest |
//!
//! Decoding trusts nothing: it is limited in size, it refuses unknown versions and bytes left over,
//! and the values' own types check themselves.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::values::format;

/// The most bytes that decoding a record or a reply may claim. It only stops a damaged length: no
/// record comes near it.
pub(crate) const MAX_DECODED_BYTES: usize = 1 << 30;

const VERSION: u8 = 1;
/// A value with an addition behind it.
const VERSION_WITH_ADDITION: u8 = 2;
/// The next byte is a format.
const WITH_FORMAT: u8 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// There is nothing, not even a version.
    #[error("no bytes to decode")]
    Empty,
    /// A version that this program doesn't know.
    #[error("cannot decode format version {0}")]
    UnknownVersion(u8),
    /// A format that this build does not have.
    #[error("cannot decode a value of format {0}")]
    UnknownFormat(u32),
    /// The bytes are not a valid encoding of this type.
    #[error("the bytes do not spell a value of this kind")]
    Malformed,
    /// This many bytes follow a complete value.
    #[error("{0} bytes are left over after the value")]
    LeftOver(usize),
    /// More bytes than a value of this kind can have.
    #[error("{0} bytes are too many for a value of this kind")]
    TooLong(usize),
}

pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    versioned(VERSION, value)
}

/// The bytes of a value that may have an addition: without one, those of [`encode`].
pub(crate) fn encode_with<T: Serialize, A: Serialize>(value: &T, addition: Option<&A>) -> Vec<u8> {
    match addition {
        None => encode(value),
        Some(addition) => versioned(VERSION_WITH_ADDITION, &(value, addition)),
    }
}

/// Encodes in the oldest format that can hold the value.
fn versioned<T: Serialize>(version: u8, value: &T) -> Vec<u8> {
    let (bytes, needed) = format::within(format::OLDEST, || write(&[version], value));
    if needed == format::OLDEST {
        return bytes;
    }

    // The first attempt wrote the fields before the one that needs a newer format in the old one,
    // so encode the value again.
    let number = u8::try_from(needed).expect("formats are small numbers");
    let (bytes, _) = format::within(needed, || write(&[WITH_FORMAT, number, version], value));
    bytes
}

/// A writer that appends single bytes, which most fields are, without a call of `memcpy`.
struct Output(Vec<u8>);

impl bincode::enc::write::Writer for Output {
    #[inline]
    fn write(&mut self, bytes: &[u8]) -> Result<(), bincode::error::EncodeError> {
        match bytes {
            [byte] => self.0.push(*byte),
            _ => self.0.extend_from_slice(bytes),
        }
        Ok(())
    }
}

fn write<T: Serialize>(header: &[u8], value: &T) -> Vec<u8> {
    let mut output = Output(Vec::with_capacity(128));
    output.0.extend_from_slice(header);
    bincode::serde::encode_into_writer(value, &mut output, bincode::config::standard()).expect(
        "a vector takes all bytes, and the domain's types all have lengths known in advance",
    );
    output.0
}

/// The format that an encoded value needs.
pub fn format_of(bytes: &[u8]) -> u32 {
    match bytes {
        [WITH_FORMAT, number, ..] => u32::from(*number),
        _ => format::OLDEST,
    }
}

/// Decodes the output of [`encode`].
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, DecodeError> {
    decode_limited::<T, MAX_DECODED_BYTES>(bytes)
}

/// As [`decode`], with another limit in bytes.
pub(crate) fn decode_limited<T: DeserializeOwned, const LIMIT: usize>(
    bytes: &[u8],
) -> Result<T, DecodeError> {
    match split::<LIMIT>(bytes)? {
        (format, VERSION, body) => decode_body::<T, LIMIT>(format, body),
        (_, version, _) => Err(DecodeError::UnknownVersion(version)),
    }
}

/// Decodes the output of `encode_with`.
pub(crate) fn decode_with<T: DeserializeOwned, A: DeserializeOwned, const LIMIT: usize>(
    bytes: &[u8],
) -> Result<(T, Option<A>), DecodeError> {
    if let (format, VERSION_WITH_ADDITION, body) = split::<LIMIT>(bytes)? {
        let (value, addition) = decode_body::<(T, A), LIMIT>(format, body)?;
        Ok((value, Some(addition)))
    } else {
        Ok((decode_limited::<T, LIMIT>(bytes)?, None))
    }
}

/// The format, the version and the body of an encoding.
fn split<const LIMIT: usize>(bytes: &[u8]) -> Result<(u32, u8, &[u8]), DecodeError> {
    let format = format_of(bytes);
    let is_known = format > format::OLDEST && format <= format::NEWEST;
    match bytes {
        [] => Err(DecodeError::Empty),
        _ if bytes.len() > LIMIT => Err(DecodeError::TooLong(bytes.len())),
        [WITH_FORMAT, _, ..] if !is_known => Err(DecodeError::UnknownFormat(format)),
        [WITH_FORMAT, _, version, body @ ..] | [version, body @ ..] => Ok((format, *version, body)),
    }
}

fn decode_body<T: DeserializeOwned, const LIMIT: usize>(
    format: u32,
    body: &[u8],
) -> Result<T, DecodeError> {
    let config = bincode::config::standard().with_limit::<LIMIT>();
    let (decoded, _) = format::within(format, || bincode::serde::decode_from_slice(body, config));
    let (value, used) = decoded.map_err(|_| DecodeError::Malformed)?;
    if used == body.len() { Ok(value) } else { Err(DecodeError::LeftOver(body.len() - used)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decoding_respects_the_byte_limit() {
        let value = [7u8; 32];
        let bytes = encode(&value);
        assert_eq!(decode_limited::<[u8; 32], 33>(&bytes), Ok(value));
        let refused = decode_limited::<[u8; 32], 32>(&bytes);
        assert_eq!(refused, Err(DecodeError::TooLong(33)));
    }
}
