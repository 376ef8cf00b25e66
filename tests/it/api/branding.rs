//! Tests of branding, the logo and the pictures of halls.

use std::io::Cursor;

use axum::http::StatusCode;
use base64::{Engine, prelude::BASE64_STANDARD};
use image::{ImageFormat, RgbImage};
use mesto_service::shared::IMAGE_FILE_BYTES;
use serde_json::{Value, json};

use super::fixture::{Call, Fixture, OPERATOR, delete, get, nevsky, patch, put};

const HALL: &str = "/api/v1/admin/spaces/nevsky/halls/Main";
const BRANDING: &str = "/api/v1/admin/branding";

/// A square of noise, which takes three bytes a pixel.
pub(crate) fn png(seed: u64, side: u32) -> Vec<u8> {
    let mut noise = RgbImage::new(side, side);
    let mut hasher = blake3::Hasher::new();
    hasher.update(&seed.to_be_bytes()).finalize_xof().fill(&mut noise);
    let mut file = Cursor::new(Vec::new());
    noise.write_to(&mut file, ImageFormat::Png).expect("a PNG");
    file.into_inner()
}

fn upload(file: &[u8]) -> Call {
    put(&format!("{HALL}/image")).token(OPERATOR).bare_body(file)
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[tokio::test]
async fn a_picture_is_served_kept_replaced_and_removed() {
    let app = Fixture::with_space().await;
    let first = app.send(upload(&png(1, 8)).key("one")).await.body;
    assert_eq!(
        (&first["media_type"], &first["width"]),
        (&json!("image/png"), &json!(8)),
        "{first}"
    );
    let served = app.send(get(text(&first["url"]))).await;
    assert_eq!(served.header("content-type"), "image/png");
    assert_eq!(served.header("x-content-type-options"), "nosniff");
    assert_eq!(served.header("cache-control"), "private, max-age=31536000, immutable");
    let by_name = || get("/api/v1/spaces/nevsky/halls/Main/image");
    let known = app.send(by_name().header("if-none-match", served.header("etag"))).await;
    assert_eq!(known.status, StatusCode::NOT_MODIFIED);

    let hall = app.send(get(HALL).token(OPERATOR)).await.body;
    let floor = json!({"name": "Main", "plan": hall["plan"], "zones": hall["zones"]});
    let saved = app.send(put(HALL).token(OPERATOR).json(&floor)).await;
    assert_eq!(saved.body["image_url"], first["url"], "{saved:?}");
    let space = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let space = app.send(space.json(&nevsky())).await.body;
    assert_eq!(space["halls"][0]["image_url"], first["url"]);
    assert_eq!(space["halls"][1].get("image_url"), None);

    // A late retry of the first upload does not bring its picture back.
    let second = app.send(upload(&png(2, 8))).await.body;
    assert_eq!(app.send(upload(&png(1, 8)).key("one")).await.body, first);
    let hall = app.send(get(HALL).token(OPERATOR)).await.body;
    assert!(hall["image_url"] == second["url"] && second["url"] != first["url"]);
    let outdated = app.send(get(text(&first["url"]))).await;
    assert_eq!(outdated.header("cache-control"), "private, no-cache");

    let hide = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    app.send(hide.json(&json!({"visibility": "members"}))).await;
    let anna = app.member("anna@example.com").await;
    assert_eq!(app.send(by_name().token(&anna)).await.status, StatusCode::OK);
    app.send(by_name()).await.is_problem(404, "not_found");
    let removed = app.send(delete(&format!("{HALL}/image")).token(OPERATOR)).await;
    assert_eq!(removed.status, StatusCode::NO_CONTENT);
    app.send(by_name().token(&anna)).await.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_bad_file_is_refused_and_the_picture_stays() {
    let app = Fixture::with_space().await;
    let good = png(1, 8);
    let stored = app.send(upload(&good)).await;
    // A header that claims 20,000 pixels a side, and no pixels.
    let header = b"IHDR\0\0\x4e\x20\0\0\x4e\x20\x08\x02\0\0\0";
    let mut crc = flate2::Crc::new();
    crc.update(header);
    let bomb = [&good[..12], header, &crc.sum().to_be_bytes(), &good[33..]].concat();
    for (file, code) in [
        (&bomb[..], "image_too_large"),
        (&good[..100], "damaged_image"),
        (b"<svg onload='alert(1)'/>", "svg_image"),
        (b"", "unsupported_image"),
    ] {
        let refused = app.send(upload(file).header("content-type", "image/png")).await;
        refused.is_problem(422, "invalid_fields");
        assert_eq!(refused.body["errors"][0]["code"], code);
    }
    let long = app.send(upload(&vec![0; IMAGE_FILE_BYTES + 1])).await;
    long.is_problem(413, "payload_too_large");
    let hall = app.send(get(HALL).token(OPERATOR)).await;
    assert_eq!((&hall.body["image_url"], hall.index()), (&stored.body["url"], stored.index()));
}

#[tokio::test]
async fn branding_is_set_by_version_and_audited() {
    let app = Fixture::new();
    let set = |body: Value| put(BRANDING).token(OPERATOR).json(&body);
    let logo = format!("data:image/png;base64,{}", BASE64_STANDARD.encode(png(1, 8)));
    let all = json!({"name": " Harbour ", "accent_color": "#F80", "logo": logo});
    let all = app.send(set(all)).await.body;
    assert_eq!((text(&all["name"]), text(&all["accent_color"])), ("Harbour", "#ff8800"));
    assert_eq!(app.send(get(text(&all["logo_url"]))).await.header("content-type"), "image/png");
    for (field, value) in
        [("accent_color", "red;}"), ("name", "a\u{0}b"), ("logo", "?"), ("logo", "AAAA")]
    {
        let refused = app.send(set(json!({field: value}))).await;
        assert_eq!(refused.body["errors"][0]["pointer"], format!("/{field}"), "{refused:?}");
    }
    let late = app.send(set(json!({})).header("if-match", "\"v7\"")).await;
    late.is_problem(412, "version_mismatch");
    assert_eq!(app.send(get(BRANDING).token(OPERATOR)).await.body, all);

    let logo_path = format!("{BRANDING}/logo");
    let other = app.send(put(&logo_path).token(OPERATOR).bare_body(&png(2, 8))).await.body;
    assert!(other["name"] == "Harbour" && other["logo_url"] != all["logo_url"]);
    let reset = app.send(set(json!({}))).await.body;
    assert_eq!(
        reset,
        json!({"name": null, "accent_color": null, "logo_url": other["logo_url"], "version": 3})
    );
    app.send(delete(&logo_path).token(OPERATOR)).await;
    app.send(get("/api/v1/branding/logo")).await.is_problem(404, "not_found");
    let audit = get("/api/v1/admin/audit?kind=branding_changed").token(OPERATOR);
    assert_eq!(app.send(audit).await.body["items"].as_array().map(Vec::len), Some(4));
}
