//! Serves what branding adds to pages: the accent colour's style sheet, and the pictures of halls.

use axum::{
    body::Body,
    extract::{Path, Query},
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use mesto_api::{
    branding::wire::{ImageVersion, image_response},
    problem::Problem,
};
use mesto_booking::model::{Color, Hall, ImageId};
use mesto_service::use_cases::Palette;
use serde::Deserialize;

use crate::{
    PageResult,
    shared::{calls::read, context::PageContext},
};

/// The URL of the logo. It is read from the node's own state, so that a page has it without a
/// quorum.
pub(crate) fn logo_url(logo: ImageId) -> String {
    mesto_api::branding::wire::logo_url(logo) + "&consistency=local"
}

/// The URL of a hall's picture. The API has the picture too, but does not know a browser's session.
pub(crate) fn hall_image_url(hall: &Hall) -> Option<String> {
    let space = hall.space;
    let id = hall.id;
    let image = hall.image.get()?;
    Some(format!("/spaces/{space}/halls/{id}/image?v={image}"))
}

/// The URL names the colour, so every node can serve it regardless of its state.
pub(crate) fn accent_url(accent: Color) -> String {
    format!("/accent/{}.css", accent.to_string().trim_start_matches('#'))
}

pub(crate) async fn accent(Path(name): Path<String>) -> Response<Body> {
    let Some(Ok(accent)) = name.strip_suffix(".css").map(str::parse) else {
        return Problem::of_status(StatusCode::NOT_FOUND).into_response();
    };
    let headers = [
        (header::CONTENT_TYPE, "text/css; charset=utf-8"),
        // Not for good: another release may derive other colours.
        (header::CACHE_CONTROL, "public, max-age=86400"),
    ];
    (headers, style_sheet(accent)).into_response()
}

/// Overrides four tokens of `mesto.css`, under the same selectors.
fn style_sheet(accent: Color) -> String {
    let tokens = |palette: Palette| {
        let Palette { accent: brand, on_accent: on_brand, link, tint: soft, .. } = palette;
        format!(
            "{{ --brand: {brand}; --on-brand: {on_brand}; --link: {link}; --brand-soft: {soft}; }}"
        )
    };

    let light = tokens(Palette::light(accent));
    let dark = tokens(Palette::dark(accent));
    format!(
        ":root {light}\n\
         @media screen and (prefers-color-scheme: dark) {{ :root:not([data-theme]) {dark} }}\n\
         @media screen {{ :root[data-theme=\"dark\"] {dark} }}\n"
    )
}

#[derive(Deserialize)]
pub(crate) struct ImageQuery {
    v: Option<String>,
}

pub(crate) async fn hall_image(
    ctx: PageContext,
    Path((space, hall)): Path<(String, String)>,
    Query(query): Query<ImageQuery>,
    headers: HeaderMap,
) -> PageResult {
    let service = ctx.service();
    let viewer = ctx.viewer();
    let image =
        read(|consistency| service.hall_image(viewer, consistency, (&space, &hall))).await?;

    let mut response = image_response(image.indexed, &ImageVersion(query.v), &headers);
    // Pages vary by cookie, which would make the browser load the picture again with every new
    // access token.
    let vary = HeaderValue::from_static("Accept-Encoding");
    response.headers_mut().insert(header::VARY, vary);
    Ok(response)
}

#[cfg(test)]
mod tests {
    use mesto_service::use_cases::branding::palette::contrast;

    use super::*;

    /// The first value of a token in style sheets.
    fn token(sheets: [&str; 2], name: &str) -> Color {
        let after = sheets.iter().find_map(|it| it.split_once(&format!("--{name}: ")));
        let value = after.and_then(|(_, after)| after.split(';').next());
        value.and_then(|it| it.parse().ok()).expect(name)
    }

    #[test]
    fn contrast_matches_wcag() {
        let on_white = |color: &str| contrast(color.parse().expect("a colour"), Color([255; 3]));
        for (color, ratio) in [("#000", 21.0), ("#767676", 4.54), ("#f00", 4.0), ("#00f", 8.59)] {
            assert!((on_white(color) - ratio).abs() < 0.01, "{color}");
        }
    }

    #[test]
    fn every_accent_keeps_level_aa_in_both_themes() {
        let mut seeded = blake3::Hasher::new_derive_key("accents").finalize_xof();
        let random = std::iter::repeat_with(|| {
            let mut color = [0; 3];
            seeded.fill(&mut color);
            color
        });
        let corners = (0..8_u8).map(|bits| [0, 1, 2].map(|bit| (bits >> bit & 1) * 255));
        let themes = [include_str!("assets/mesto.css"), include_str!("assets/dark.css")];
        for accent in corners.chain(random.take(500)).map(Color) {
            let sheet = style_sheet(accent);
            for (own, theme) in sheet.lines().zip(themes) {
                let check = |front: &str, back: &str, least: f64| {
                    let ratio = contrast(token([own, theme], front), token([own, theme], back));
                    assert!(ratio >= least, "{accent}: {front} on {back} is {ratio} in {own}");
                };
                for back in [
                    "page",
                    "sheet",
                    "sunk",
                    "lift",
                    "floor",
                    "brand-soft",
                    "warn-soft",
                    "mine-soft",
                ] {
                    check("link", back, 4.5);
                    check("brand", back, 3.0);
                }
                for front in ["ink", "soft", "danger"] {
                    check(front, "brand-soft", 4.5);
                }
                check("on-brand", "brand", 4.5);
            }
        }
    }

    #[test]
    fn an_accent_with_enough_contrast_is_kept() {
        assert!(style_sheet(Color([0xb4, 0x36, 0x7a])).starts_with(":root { --brand: #b4367a;"));
    }
}
