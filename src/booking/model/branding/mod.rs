//! Branding: the name, accent colour and logo of a cluster.
//!
//! [`image`] stores the logo and the pictures of halls.

pub mod image;

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use self::image::ImageId;
use crate::values::{Change, Name};

/// The name, colour and logo that pages and emails show in place of the product's own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Branding {
    pub name: Option<Name>,
    pub accent: Option<Color>,
    pub logo: Option<ImageId>,
    /// Counts changes, from 0.
    pub version: u32,
}

impl Branding {
    /// The name to show.
    pub fn display_name(&self) -> &str {
        self.name.as_ref().map_or("Mesto", Name::as_str)
    }
}

/// A change of the branding. `Logo` is the type in which the new logo is given.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrandingChange<Logo> {
    pub name: Change<Name>,
    pub accent: Change<Color>,
    pub logo: Change<Logo>,
    /// Refused if the branding's version differs.
    pub expected_version: Option<u32>,
}

impl<Logo> Default for BrandingChange<Logo> {
    fn default() -> Self {
        Self {
            name: Change::Keep,
            accent: Change::Keep,
            logo: Change::Keep,
            expected_version: None,
        }
    }
}

/// An sRGB colour: red, green and blue. As text it is `#0d6854`; the `#` may be left out, and
/// `#abc` is `#aabbcc`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Color(pub [u8; 3]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be a colour in hexadecimal, such as #0d6854")]
pub struct NotAColor;

impl FromStr for Color {
    type Err = NotAColor;

    fn from_str(text: &str) -> Result<Self, NotAColor> {
        let hex = text.trim_prefix('#');
        // A seventh digit is enough to know that the text is too long.
        let digits: Option<Vec<u8>> =
            hex.chars().map(|digit| u8::try_from(digit.to_digit(16)?).ok()).take(7).collect();

        match digits.ok_or(NotAColor)?[..] {
            [r, g, b] => Ok(Self([r * 17, g * 17, b * 17])),
            [r, rr, g, gg, b, bb] => Ok(Self([r * 16 + rr, g * 16 + gg, b * 16 + bb])),
            _ => Err(NotAColor),
        }
    }
}

impl fmt::Display for Color {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [r, g, b] = self.0;
        write!(f, "#{r:02x}{g:02x}{b:02x}")
    }
}
