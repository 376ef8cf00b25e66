//! The browser and the system of a session, by which a member tells one session from another.
//!
//! A sign-in on the pages stores only these two names as the session's label. Sessions from the API
//! and from earlier releases have the beginning of a `User-Agent` there, so both forms are read.

use std::sync::Arc;

use axum::{
    extract::FromRequestParts,
    http::{header, request::Parts},
};
use mesto_api::App;
use mesto_booking::values::ClientLabel;

/// A name, and the marks by which a `User-Agent` shows it.
type Known = (&'static str, &'static [&'static str]);

/// The first match counts, because a browser also names those that it descends from.
const BROWSERS: [Known; 8] = [
    ("Edge", &["Edg/", "EdgA/", "EdgiOS/", "Edge/"]),
    ("Opera", &["OPR/", "OPT/"]),
    ("Yandex Browser", &["YaBrowser/"]),
    ("Samsung Internet", &["SamsungBrowser/"]),
    ("Vivaldi", &["Vivaldi/"]),
    ("Firefox", &["Firefox/", "FxiOS/"]),
    ("Chrome", &["Chrome/", "CriOS/", "Chromium/"]),
    ("Safari", &["Safari/", "Version/"]),
];

/// The first match counts: Android also names Linux.
const SYSTEMS: [Known; 7] = [
    ("iPhone", &["iPhone"]),
    ("iPad", &["iPad"]),
    ("Android", &["Android"]),
    ("Windows", &["Windows"]),
    ("ChromeOS", &["CrOS"]),
    ("macOS", &["Macintosh"]),
    ("Linux", &["Linux"]),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Browser {
    pub(super) name: Option<&'static str>,
    pub(super) system: Option<&'static str>,
}

impl Browser {
    /// Reads a `User-Agent`, or a label that [`Self::label`] has made.
    pub(super) fn of(text: &str) -> Self {
        let (label_name, label_system) = text.split_once(" (").unwrap_or((text, text));
        let label_system = label_system.trim_end_matches(')');

        let find = |known: &[Known], in_label: &str| {
            let is_match = |(name, marks): &&Known| {
                *name == in_label || marks.iter().any(|mark| text.contains(mark))
            };
            known.iter().find(is_match).map(|(name, _)| *name)
        };
        Self { name: find(&BROWSERS, label_name), system: find(&SYSTEMS, label_system) }
    }

    /// The label to store, such as `Firefox (Windows)`.
    pub(super) fn label(self) -> Option<ClientLabel> {
        let text = match (self.name, self.system) {
            (Some(name), Some(system)) => format!("{name} ({system})"),
            (name, system) => name.or(system)?.to_owned(),
        };
        text.parse().ok()
    }
}

impl FromRequestParts<Arc<App>> for Browser {
    type Rejection = !;

    async fn from_request_parts(parts: &mut Parts, _app: &Arc<App>) -> Result<Self, !> {
        let sent = parts.headers.get(header::USER_AGENT);
        Ok(Self::of(sent.and_then(|value| value.to_str().ok()).unwrap_or_default()))
    }
}
