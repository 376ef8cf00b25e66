//! Request and response bodies of check-in, and QR codes as SVG.

use std::fmt::Write as _;

use mesto_booking::model::{Desk, DeskCode};
use mesto_service::Failure;
use mesto_service::shared::{GivenAnswers, text};
use mesto_service::use_cases::ScannedCode;
use qrcodegen::{QrCode, QrCodeEcc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// The width of the white margin around a QR code, in modules, as its standard requires.
const QUIET_ZONE: i32 = 4;

/// A check-in by a desk's code.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeskCheckInRequest {
    /// The code from the desk's QR code.
    #[schema(example = "0123456789abcdef", pattern = "^[0-9a-hjkmnp-tv-z]{16}$")]
    pub code: String,
    /// The end of the booking, if the check-in creates one. Defaults to the shortest time that the rules allow.
    #[serde(default)]
    #[schema(format = DateTime)]
    pub ends_at: Option<String>,
    /// The answers to the desk's `questions`, by key, if the check-in creates a booking.
    #[serde(default)]
    #[schema(value_type = Object, required = false)]
    pub answers: GivenAnswers,
}

/// The check-in code of a desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeskCodeBody {
    /// The desk's id.
    pub desk: String,
    /// The desk's label.
    pub desk_label: String,
    /// The code.
    pub code: String,
    /// The path that the desk's QR code links to, valid on any node.
    pub path: String,
}

impl DeskCheckInRequest {
    pub fn parse(&self) -> Result<ScannedCode, Failure> {
        let mut fields = Fields::new();
        let code = fields.parse("/code", &text::code(&self.code));
        let ends_at = self.ends_at.as_deref().and_then(|text| fields.instant("/ends_at", text));

        fields.finish(code.map(|code| ScannedCode { code, ends_at, answers: self.answers.clone() }))
    }
}

impl DeskCodeBody {
    pub fn show(desk: &Desk, code: DeskCode) -> Self {
        Self {
            desk: desk.id.to_string(),
            desk_label: desk.label.to_string(),
            code: code.to_string(),
            path: format!("/desks/{}/check-in?code={code}", desk.id),
        }
    }
}

/// Draws a QR code as SVG: one path, with a square of one unit for each dark module.
pub fn qr_svg(text: &str) -> String {
    let code = QrCode::encode_text(text, QrCodeEcc::Medium)
        .expect("a link of some hundred characters fits a QR code");

    let mut squares = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            let left = x + QUIET_ZONE;
            let top = y + QUIET_ZONE;
            write!(squares, "M{left} {top}h1v1h-1z").expect("a string takes all text");
        }
    }

    let side = code.size() + 2 * QUIET_ZONE;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {side} {side}\" \
         shape-rendering=\"crispEdges\">\
         <rect width=\"{side}\" height=\"{side}\" fill=\"#fff\"/>\
         <path d=\"{squares}\" fill=\"#000\"/></svg>\n"
    )
}
