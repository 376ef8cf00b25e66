//! Request and response bodies of branding and images, and the response that serves an image.

use axum::{
    body::Body,
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
};
use base64::{Engine, prelude::BASE64_STANDARD};
use bytes::Bytes;
use mesto_booking::model::{Branding, BrandingChange, Hall, ImageId, ImageInfo, ImageOwner};
use mesto_booking::values::Change;
use mesto_service::shared::text;
use mesto_service::use_cases::Image;
use mesto_service::{Failure, Indexed};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    extract::{Parameters, RawQuery},
    middleware::{ResponseIndex, etag},
    problem::Problem,
    wire::Fields,
};

/// The branding to set.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BrandingDocument {
    /// The name on pages and in emails; "Mesto" if left out.
    #[serde(default)]
    #[schema(example = "Harbour Works", max_length = 60)]
    pub name: Option<String>,
    /// The accent colour in hexadecimal; the default if left out. It is adjusted where it would lack contrast.
    #[serde(default)]
    #[schema(example = "#b4367a")]
    pub accent_color: Option<String>,
    /// A PNG, JPEG or WebP file in Base64 or as a `data:` URL. If left out, the logo stays; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub logo: Change<String>,
}

impl BrandingDocument {
    pub fn parse(&self, expected_version: Option<u32>) -> Result<BrandingChange<Bytes>, Failure> {
        let mut fields = Fields::new();

        // A name or a colour that is blank or left out resets it to the default.
        let name = self
            .name
            .as_ref()
            .filter(|name| !text::clean(name).is_empty())
            .and_then(|name| fields.text("/name", name));
        let accent = self
            .accent_color
            .as_deref()
            .map(text::clean)
            .filter(|accent| !accent.is_empty())
            .and_then(|accent| fields.parse("/accent_color", &accent));

        let logo = self.logo.as_ref().and_then(|logo| decode_logo(&mut fields, logo));

        fields.finish(Some(BrandingChange {
            name: Change::to(name),
            accent: Change::to(accent),
            logo,
            expected_version,
        }))
    }
}

/// Decodes a file that is given in Base64 or as a `data:` URL. Whitespace is ignored.
fn decode_logo(fields: &mut Fields, logo: &str) -> Option<Bytes> {
    let base64 = logo.split_once(";base64,").map_or(logo, |(_, data)| data);
    let compact: String = base64.split_ascii_whitespace().collect();

    match BASE64_STANDARD.decode(compact) {
        Ok(file) => Some(Bytes::from(file)),
        Err(_) => {
            fields.refuse("/logo", "malformed", "must be an image file in Base64");
            None
        }
    }
}

/// The branding. `null` means the default.
#[derive(Debug, Serialize, ToSchema)]
pub struct BrandingBody {
    /// The name on pages and in emails.
    pub name: Option<String>,
    /// The accent colour, as it was set.
    pub accent_color: Option<String>,
    /// The path of the logo.
    pub logo_url: Option<String>,
    /// Counts its changes.
    pub version: u32,
}

impl BrandingBody {
    pub fn show(branding: Branding) -> Self {
        Self {
            name: branding.name.map(String::from),
            accent_color: branding.accent.map(|accent| accent.to_string()),
            logo_url: branding.logo.map(logo_url),
            version: branding.version,
        }
    }
}

/// An image as it is stored, after scaling and encoding.
#[derive(Debug, Serialize, ToSchema)]
pub struct ImageBody {
    /// Its path.
    pub url: String,
    /// `image/png` or `image/jpeg`.
    pub media_type: String,
    /// In pixels.
    pub width: u32,
    /// In pixels.
    pub height: u32,
    /// The length of the file.
    pub size_bytes: usize,
}

impl ImageBody {
    pub(super) fn show(hall: &Hall, info: ImageInfo) -> Self {
        Self {
            url: hall_image_url(hall, info.id),
            media_type: info.format.media_type().to_owned(),
            width: info.width,
            height: info.height,
            size_bytes: info.size_bytes,
        }
    }
}

/// The bytes of a PNG, JPEG or WebP file.
#[derive(Debug, ToSchema)]
#[schema(value_type = String, format = Binary)]
pub struct ImageFile(pub Bytes);

pub fn logo_url(logo: ImageId) -> String {
    format!("/api/v1/branding/logo?v={logo}")
}

pub(crate) fn hall_image_url(hall: &Hall, image: ImageId) -> String {
    let space = hall.space;
    let hall = hall.id;
    format!("/api/v1/spaces/{space}/halls/{hall}/image?v={image}")
}

/// The query parameter `v`: the image that the client expects.
#[derive(Debug)]
pub struct ImageVersion(pub Option<String>);

impl Parameters for ImageVersion {
    const NAMES: &'static [(&'static str, bool)] = &[("v", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self(query.one("v")))
    }
}

/// Responds with the image, or with 304 if the client has it. If the URL names the image's id, the
/// client may cache it for good.
pub fn image_response(
    image: Indexed<Image>,
    version: &ImageVersion,
    request_headers: &HeaderMap,
) -> Response<Body> {
    let Image { info, bytes } = image.value;
    let id = info.id.to_string();

    let url_has_id = version.0.as_ref() == Some(&id);
    let cache_control = match (info.owner, url_has_id) {
        (ImageOwner::Logo, true) => "public, max-age=31536000, immutable",
        // A shared cache must not show strangers the hall of a private space.
        (ImageOwner::Hall(_) | ImageOwner::Room(..), true) => {
            "private, max-age=31536000, immutable"
        }
        (_, false) => "private, no-cache",
    };

    let tag = HeaderValue::try_from(format!("\"{id}\"")).expect("an id is visible ASCII");
    let mut response = Response::new(Body::empty());
    if etag::is_known(request_headers, &tag) {
        *response.status_mut() = StatusCode::NOT_MODIFIED;
    } else {
        *response.body_mut() = Body::from(bytes);
        let media_type = HeaderValue::from_static(info.format.media_type());
        response.headers_mut().insert(header::CONTENT_TYPE, media_type);
    }

    response.extensions_mut().insert(ResponseIndex(image.index));
    let headers = response.headers_mut();
    headers.insert(header::ETAG, tag);
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(cache_control));
    response
}
