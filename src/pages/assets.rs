//! Static assets, compiled in: styles, scripts, fonts and images.
//!
//! Each is compressed once, and served under a name that holds a hash of its bytes, so that a
//! browser may keep it for a year and a new version has a new URL. The few with a fixed URL (the
//! manifest, the service worker, icons) are revalidated by their `ETag`. A reference from one asset
//! to another is rewritten to the hashed name, so an asset must be listed after those that it
//! names.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, LazyLock},
};

use axum::{
    Router,
    body::Body,
    extract::{Path, State},
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
    routing::get,
};
use bytes::Bytes;
use flate2::Compression;
use mesto_api::{
    App,
    middleware::{
        compression::{accepts_gzip, gzip},
        etag,
    },
    problem::Problem,
};

/// `Cache-Control` for a URL that holds the hash of its content.
const FOREVER: &str = "public, max-age=31536000, immutable";
/// `Cache-Control` for a fixed URL.
const REVALIDATE: &str = "public, max-age=0, must-revalidate";

const STYLE: &str = "text/css; charset=utf-8";
const SCRIPT: &str = "text/javascript; charset=utf-8";
const FONT: &str = "font/woff2";
const SVG: &str = "image/svg+xml";
const PNG: &str = "image/png";

/// One file as it is served.
struct Asset {
    address: String,
    kind: &'static str,
    bytes: Bytes,
    /// The gzip form; `None` if that is no smaller.
    compressed: Option<Bytes>,
    /// A weak ETag, since the compressed and the plain form share it.
    etag: HeaderValue,
}

struct Assets {
    by_name: BTreeMap<&'static str, Arc<Asset>>,
    by_address: BTreeMap<String, Arc<Asset>>,
}

/// The name, media type and bytes of every asset. An asset comes after those that it names.
const SOURCES: &[(&str, &str, &[u8])] = &[
    ("onest-latin.woff2", FONT, include_bytes!("assets/onest-latin.woff2")),
    ("onest-cyrillic.woff2", FONT, include_bytes!("assets/onest-cyrillic.woff2")),
    ("icon.svg", SVG, include_bytes!("assets/icon.svg")),
    ("icon-192.png", PNG, include_bytes!("assets/icon-192.png")),
    ("icon-512.png", PNG, include_bytes!("assets/icon-512.png")),
    ("dark.css", STYLE, include_bytes!("assets/dark.css")),
    ("plan.css", STYLE, include_bytes!("assets/plan.css")),
    ("find.css", STYLE, include_bytes!("assets/find.css")),
    ("home.css", STYLE, include_bytes!("assets/home.css")),
    ("sheet.css", STYLE, include_bytes!("assets/sheet.css")),
    ("today.css", STYLE, include_bytes!("assets/today.css")),
    ("terms.css", STYLE, include_bytes!("assets/terms.css")),
    ("settings.css", STYLE, include_bytes!("assets/settings.css")),
    ("month.css", STYLE, include_bytes!("assets/month.css")),
    ("mesto.css", STYLE, include_bytes!("assets/mesto.css")),
    ("admin.css", STYLE, include_bytes!("assets/admin.css")),
    ("request.js", SCRIPT, include_bytes!("assets/request.js")),
    ("clock.js", SCRIPT, include_bytes!("assets/clock.js")),
    ("fresh.js", SCRIPT, include_bytes!("assets/fresh.js")),
    ("focus.js", SCRIPT, include_bytes!("assets/focus.js")),
    ("changes.js", SCRIPT, include_bytes!("assets/changes.js")),
    ("floor.js", SCRIPT, include_bytes!("assets/floor.js")),
    ("furniture.js", SCRIPT, include_bytes!("assets/furniture.js")),
    ("morph.js", SCRIPT, include_bytes!("assets/morph.js")),
    ("parts.js", SCRIPT, include_bytes!("assets/parts.js")),
    ("edits.js", SCRIPT, include_bytes!("assets/edits.js")),
    ("send.js", SCRIPT, include_bytes!("assets/send.js")),
    ("picker.js", SCRIPT, include_bytes!("assets/picker.js")),
    ("chips.js", SCRIPT, include_bytes!("assets/chips.js")),
    ("sheet.js", SCRIPT, include_bytes!("assets/sheet.js")),
    ("drafts.js", SCRIPT, include_bytes!("assets/drafts.js")),
    ("dialog.js", SCRIPT, include_bytes!("assets/dialog.js")),
    ("staff.js", SCRIPT, include_bytes!("assets/staff.js")),
    ("zoom.js", SCRIPT, include_bytes!("assets/zoom.js")),
    ("app.js", SCRIPT, include_bytes!("assets/app.js")),
    ("live.js", SCRIPT, include_bytes!("assets/live.js")),
    ("home.js", SCRIPT, include_bytes!("assets/home.js")),
    ("filter.js", SCRIPT, include_bytes!("assets/filter.js")),
    ("desk-card.js", SCRIPT, include_bytes!("assets/desk-card.js")),
    ("folds.js", SCRIPT, include_bytes!("assets/folds.js")),
    ("plan.js", SCRIPT, include_bytes!("assets/plan.js")),
    ("event-calendar.css", STYLE, include_bytes!("assets/event-calendar/event-calendar.min.css")),
    ("event-calendar.js", SCRIPT, include_bytes!("assets/event-calendar/event-calendar.min.js")),
    ("calendar.css", STYLE, include_bytes!("assets/calendar.css")),
    ("calendar.js", SCRIPT, include_bytes!("assets/calendar.js")),
    ("display.css", STYLE, include_bytes!("assets/display.css")),
    ("today.js", SCRIPT, include_bytes!("assets/today.js")),
    ("new-space.js", SCRIPT, include_bytes!("assets/new-space.js")),
    ("editor.js", SCRIPT, include_bytes!("assets/editor.js")),
    ("display.js", SCRIPT, include_bytes!("assets/display.js")),
    ("cluster.js", SCRIPT, include_bytes!("assets/cluster.js")),
    ("sw.js", SCRIPT, include_bytes!("assets/sw.js")),
    (
        "manifest.webmanifest",
        "application/manifest+json",
        include_bytes!("assets/manifest.webmanifest"),
    ),
];

static ASSETS: LazyLock<Assets> = LazyLock::new(|| {
    let mut assets = Assets { by_name: BTreeMap::new(), by_address: BTreeMap::new() };
    for (name, kind, source) in SOURCES {
        let bytes = assets.link_assets(name, kind, source);
        let hash = blake3::hash(&bytes).to_hex();
        let (stem, ending) = name.rsplit_once('.').unwrap_or((name, ""));
        // Fonts and images are already compressed.
        let is_text = !matches!(*kind, FONT | PNG);
        let compressed = if is_text { gzip(&bytes, Compression::best()) } else { None };

        let asset = Arc::new(Asset {
            address: format!("/assets/{stem}-{}.{ending}", &hash[..10]),
            kind,
            bytes,
            compressed,
            etag: HeaderValue::try_from(format!("W/\"{}\"", &hash[..20]))
                .expect("a hash is visible ASCII"),
        });
        assets.by_name.insert(name, Arc::clone(&asset));
        assets.by_address.insert(asset.address.clone(), asset);
    }
    assets
});

impl Assets {
    /// Returns an asset's bytes as they are served: with the hashed addresses of the assets that it
    /// names, and minified if it is one of our styles.
    fn link_assets(&self, name: &str, kind: &str, source: &'static [u8]) -> Bytes {
        if matches!(kind, FONT | PNG) {
            return Bytes::from_static(source);
        }
        let Ok(text) = std::str::from_utf8(source) else {
            return Bytes::from_static(source);
        };
        let mut text = text.to_owned();

        // A comment that holds only the name of another style stands for that style. So a page
        // loads one file, and the dark theme's tokens can stand in two places of it.
        if kind == STYLE {
            for (other, asset) in self.by_name.iter().filter(|(_, asset)| asset.kind == STYLE) {
                let style = String::from_utf8_lossy(&asset.bytes);
                text = text.replace(&format!("/* {other} */"), &style);
            }
        }
        if kind == STYLE && !name.starts_with("event-calendar") {
            text = minify(&text);
        }

        for (other, asset) in &self.by_name {
            let reference = format!("\"./{other}\"");
            if !text.contains(&reference) {
                continue;
            }

            // The service worker lists the files to keep, and each is of no use without its needs.
            let mut addresses = BTreeSet::from([asset.address.as_str()]);
            if name == "sw.js" {
                self.add_needs(asset, &mut addresses);
            }
            let quoted = Vec::from_iter(addresses.iter().map(|address| format!("\"{address}\"")));
            text = text.replace(&reference, &quoted.join(", "));
        }
        Bytes::from(text)
    }

    /// Adds the addresses of all that a browser loads with an asset, directly or not. A script that
    /// is imported only on demand is not among them.
    fn add_needs<'a>(&'a self, asset: &Asset, addresses: &mut BTreeSet<&'a str>) {
        let text = String::from_utf8_lossy(&asset.bytes);
        for (address, other) in &self.by_address {
            let quoted = format!("\"{address}\"");
            let is_needed =
                text.match_indices(&quoted).any(|(at, _)| !text[..at].ends_with("import("));
            if is_needed && addresses.insert(address) {
                self.add_needs(other, addresses);
            }
        }
    }
}

/// Removes a style's comments, indentation and empty lines, and the spaces around its punctuation.
fn minify(style: &str) -> String {
    // Every part but the first begins inside a comment.
    let parts = style.split("/*").enumerate().map(|(number, part)| {
        let after = part.split_once("*/").map(|(_, after)| after);
        if number == 0 { part } else { after.unwrap_or("") }
    });

    let mut out = String::with_capacity(style.len());
    for line in parts.collect::<String>().lines() {
        let line = line.trim();
        if !line.is_empty() {
            out.push_str(line);
            out.push('\n');
        }
    }

    out.replace(": ", ":")
        .replace("; ", ";")
        .replace(" { ", "{")
        .replace(" {", "{")
        .replace(" }", "}")
        .replace(", ", ",")
}

/// Returns an asset's URL. The asset must be in `SOURCES`; a test requests every asset that pages
/// name.
///
/// # Panics
/// Panics if the asset does not exist.
pub fn address(name: &str) -> &'static str {
    let asset = ASSETS.by_name.get(name);
    &asset.expect("pages name assets that exist").address
}

/// The routes of all assets.
pub(super) fn routes() -> Router<Arc<App>> {
    Router::new()
        .route("/assets/{name}", get(hashed))
        .route("/manifest.webmanifest", get(manifest))
        .route("/accent/{name}", get(crate::branding::accent))
        .route("/sw.js", fixed("sw.js"))
        .route("/icon.svg", fixed("icon.svg"))
        .route("/favicon.ico", fixed("icon.svg"))
        .route("/apple-touch-icon.png", fixed("icon-192.png"))
}

/// Serves an asset at a URL that holds no hash.
fn fixed(name: &'static str) -> axum::routing::MethodRouter<Arc<App>> {
    get(move |headers: HeaderMap| async move {
        let asset = ASSETS.by_name.get(name).expect("the table names assets");
        serve(asset, &headers, REVALIDATE)
    })
}

/// The web app manifest, with the name of the branding.
async fn manifest(State(app): State<Arc<App>>, headers: HeaderMap) -> Response<Body> {
    let asset = &ASSETS.by_name["manifest.webmanifest"];
    let Some(name) = app.service().local_branding().name else {
        return serve(asset, &headers, REVALIDATE);
    };

    let name = serde_json::Value::from(name.as_str()).to_string();
    let text = String::from_utf8_lossy(&asset.bytes).replace("\"Mesto\"", &name);
    let headers = [(header::CONTENT_TYPE, asset.kind), (header::CACHE_CONTROL, REVALIDATE)];
    (headers, text).into_response()
}

async fn hashed(Path(name): Path<String>, headers: HeaderMap) -> Response<Body> {
    match ASSETS.by_address.get(&format!("/assets/{name}")) {
        Some(asset) => serve(asset, &headers, FOREVER),
        None => Problem::of_status(StatusCode::NOT_FOUND).into_response(),
    }
}

fn serve(asset: &Asset, headers: &HeaderMap, cache: &'static str) -> Response<Body> {
    let known = etag::is_known(headers, &asset.etag);
    let compressed = match &asset.compressed {
        Some(bytes) if accepts_gzip(headers) => Some(bytes),
        _ => None,
    };
    let (status, body) = if known {
        (StatusCode::NOT_MODIFIED, Bytes::new())
    } else {
        (StatusCode::OK, compressed.unwrap_or(&asset.bytes).clone())
    };

    let mut response = Response::new(Body::from(body));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    if asset.compressed.is_some() {
        let vary = HeaderValue::from_static("Accept-Encoding");
        headers.insert(header::VARY, vary);
    }
    if compressed.is_some() && !known {
        let encoding = HeaderValue::from_static("gzip");
        headers.insert(header::CONTENT_ENCODING, encoding);
    }

    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(asset.kind));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(cache));
    headers.insert(header::ETAG, asset.etag.clone());
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn asset_address_is_derived_from_its_bytes() {
        for (name, ..) in SOURCES {
            let address = address(name);
            let asset = ASSETS.by_address.get(address).expect("it is served");
            let hash = blake3::hash(&asset.bytes).to_hex();
            assert!(address.contains(&hash[..10]), "{address}");
        }
    }

    #[test]
    fn assets_refer_only_to_existing_local_assets() {
        for (name, kind, _) in SOURCES {
            let asset = &ASSETS.by_name[name];
            let Ok(text) = std::str::from_utf8(&asset.bytes) else {
                continue;
            };
            assert!(!text.contains("\"./"), "{name} names what is not built before it");
            // The calendar's library names its home page, and the explanations of its errors.
            let names = [
                "http://www.w3.org/",
                "https://github.com/vkurko/calendar",
                "https://svelte.dev/e/",
            ];
            let elsewhere = names.iter().fold(text.to_owned(), |text, it| text.replace(it, ""));
            assert!(
                !elsewhere.contains("http://") && !elsewhere.contains("https://"),
                "{name} ({kind}) names another host"
            );
        }
        let style = String::from_utf8_lossy(&ASSETS.by_name["mesto.css"].bytes).into_owned();
        assert_eq!(style.matches("color-scheme:dark;").count(), 2, "the dark theme stands twice");
    }
}
