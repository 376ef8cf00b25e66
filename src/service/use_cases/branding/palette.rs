//! The colours that follow from an accent colour, adjusted to the contrast of WCAG 2 level AA.
//!
//! The backgrounds and the secondary text here are those of the pages' style sheets; a test of the
//! pages compares them.

use mesto_booking::model::Color;

const WHITE: Color = Color([255; 3]);
const BLACK: Color = Color([0; 3]);
const TEXT_CONTRAST: f64 = 4.5;
const CONTROL_CONTRAST: f64 = 3.0;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Palette {
    /// Buttons and marks: the accent itself, if it stands out from the background.
    pub accent: Color,
    /// Text on `accent`.
    pub on_accent: Color,
    pub link: Color,
    /// A background with a tint of the accent.
    pub tint: Color,
}

struct Theme {
    background: Color,
    /// The background that is closest to the text in luminance.
    worst_background: Color,
    /// The text that is closest to the background in luminance.
    worst_text: Color,
    /// A colour gains contrast by moving towards this one.
    opposite: Color,
}

impl Palette {
    /// For the light theme, and for emails.
    pub fn light(accent: Color) -> Self {
        let theme = Theme {
            background: WHITE,
            worst_background: Color([0xe2, 0xe8, 0xfc]),
            worst_text: Color([0x52, 0x60, 0x5a]),
            opposite: BLACK,
        };
        Self::of(accent, &theme)
    }

    pub fn dark(accent: Color) -> Self {
        let theme = Theme {
            background: Color([0x1a, 0x22, 0x20]),
            worst_background: Color([0x2d, 0x3a, 0x36]),
            worst_text: Color([0xa6, 0xb4, 0xae]),
            opposite: WHITE,
        };
        Self::of(accent, &theme)
    }

    fn of(wanted: Color, theme: &Theme) -> Self {
        let tinted = mix(theme.background, wanted, 14);
        let tint = adjusted(tinted, theme.background, &[theme.worst_text]);
        let backgrounds = [theme.worst_background, tint];
        let link = adjusted(wanted, theme.opposite, &backgrounds);

        // A colour that must change anyway looks better as the link's than as a middle tone.
        let stands_out =
            backgrounds.iter().all(|background| contrast(wanted, *background) >= CONTROL_CONTRAST);
        let accent = if stands_out { wanted } else { link };

        // Black reaches the contrast wherever white does not.
        let takes_white = contrast(accent, WHITE) >= TEXT_CONTRAST;
        Self { accent, on_accent: if takes_white { WHITE } else { BLACK }, link, tint }
    }
}

/// The first colour on the way from `color` to `towards` that has the contrast of text with all
/// `others`.
fn adjusted(color: Color, towards: Color, others: &[Color]) -> Color {
    let mut steps = (0..100).map(|percent| mix(color, towards, percent));
    let found =
        steps.find(|step| others.iter().all(|other| contrast(*step, *other) >= TEXT_CONTRAST));
    found.unwrap_or(towards)
}

fn mix(from: Color, to: Color, percent: u16) -> Color {
    Color(std::array::from_fn(|at| {
        let sum = u16::from(from.0[at]) * (100 - percent) + u16::from(to.0[at]) * percent;
        u8::try_from((sum + 50) / 100).unwrap_or(u8::MAX)
    }))
}

/// The contrast ratio of WCAG 2, from 1 to 21.
pub fn contrast(one: Color, other: Color) -> f64 {
    let one = luminance(one) + 0.05;
    let other = luminance(other) + 0.05;
    one.max(other) / one.min(other)
}

/// The relative luminance of WCAG 2, from 0 for black to 1 for white.
fn luminance(color: Color) -> f64 {
    let [red, green, blue] = color.0.map(|channel| match f64::from(channel) / 255.0 {
        value if value <= 0.04045 => value / 12.92,
        value => ((value + 0.055) / 1.055).powf(2.4),
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}
