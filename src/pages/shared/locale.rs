//! The reader's locale: language, date and time format, and colour theme.
//!
//! A reader's choice is in a cookie; without one, `Accept-Language` decides, first match first. The
//! reader's region decides between the 24-hour and the 12-hour clock, in languages that have both.

use axum::http::{HeaderMap, Uri, header, request::Parts};

pub use super::i18n::Language;
use super::{cookies, i18n::translate};

/// The cookie that remembers the language.
pub(crate) const LANGUAGE_COOKIE: &str = "mesto_language";
/// The cookie that remembers the colours.
pub(crate) const THEME_COOKIE: &str = "mesto_theme";

/// The colour theme: light, dark or the device's preference.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Theme {
    /// The device's preference.
    #[default]
    Auto,
    Light,
    Dark,
}

impl Theme {
    pub const ALL: [Self; 3] = [Self::Auto, Self::Light, Self::Dark];

    /// The name in the cookie and in forms.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The theme with this name.
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|theme| theme.name() == name)
    }
}

/// A reader's language, formats and theme.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Locale {
    pub language: Language,
    /// Whether times have twelve hours, and dates their `-american` formats.
    pub american: bool,
    /// The year that need not be said, if it is known.
    pub this_year: Option<u16>,
    pub theme: Theme,
    /// The path and query of the current page, for returning to it.
    pub here: String,
}

impl Locale {
    /// The point or the comma. Spreadsheets separate columns with a semicolon exactly where it is
    /// the comma.
    pub fn decimal_mark(&self) -> char {
        if self.t("csv-separator") == ";" { ',' } else { '.' }
    }

    /// The locale that a request's cookies and `Accept-Language` ask for.
    pub fn of(headers: &HeaderMap, uri: &Uri) -> Self {
        let accepted = accepted(headers);
        // An attacker gains nothing by planting a preference cookie, so the prefix is optional.
        let choice = |name| cookies::get(headers, name, false);
        let chosen = choice(LANGUAGE_COOKIE).and_then(Language::parse);
        let language =
            chosen.or_else(|| accepted.iter().find_map(|tag| closest(tag))).unwrap_or_default();
        let american = has_twelve_hours(language, &accepted);

        let theme = choice(THEME_COOKIE).and_then(Theme::parse);
        let here = uri.path_and_query().map_or("/", axum::http::uri::PathAndQuery::as_str);
        Self {
            language,
            american,
            this_year: None,
            theme: theme.unwrap_or_default(),
            here: here.to_owned(),
        }
    }

    /// The locale of a request for a page: one that accepts HTML and is not for the API. `None` for
    /// any other.
    pub fn of_page(parts: &Parts) -> Option<Self> {
        let accept = parts.headers.get(header::ACCEPT);
        let html = accept
            .and_then(|value| value.to_str().ok())
            .is_some_and(|text| text.contains("text/html"));
        if html && !is_api_path(parts.uri.path()) {
            Some(Self::of(&parts.headers, &parts.uri))
        } else {
            None
        }
    }
}

/// Whether a path is the API's, or a probe's.
pub(crate) fn is_api_path(path: &str) -> bool {
    path == "/api" || path.starts_with("/api/") || matches!(path, "/livez" | "/readyz" | "/metrics")
}

/// The language without its region or script: `pt` of `pt-BR`.
fn primary(tag: &str) -> &str {
    tag.split_once('-').map_or(tag, |(primary, _)| primary)
}

/// The language with this tag, or else the first one that differs only in region or script.
fn closest(tag: &str) -> Option<Language> {
    Language::parse(tag)
        .or_else(|| Language::all().find(|language| primary(language.tag()) == primary(tag)))
}

/// Whether the reader's most wanted variant of the language is of a region with the 12-hour clock.
fn has_twelve_hours(language: Language, accepted: &[String]) -> bool {
    let wanted = accepted.iter().find(|tag| primary(tag) == primary(language.tag()));
    wanted.and_then(|tag| tag.rsplit_once('-')).is_some_and(|(_, region)| {
        let regions = translate(language, "twelve-hour-regions", &[]);
        regions.split(' ').any(|listed| listed.eq_ignore_ascii_case(region))
    })
}

/// The tags of `Accept-Language`, the most wanted first; bounded, since anyone may send anything.
fn accepted(headers: &HeaderMap) -> Vec<String> {
    let text =
        headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok()).unwrap_or("");
    let mut tags: Vec<(u32, String)> = text.split(',').take(16).filter_map(weighted_tag).collect();

    tags.sort_by_key(|(weight, _)| std::cmp::Reverse(*weight));
    tags.into_iter().map(|(_, tag)| tag).collect()
}

/// The weight and the tag of one item of `Accept-Language`, unless it is empty or its weight is
/// zero.
fn weighted_tag(item: &str) -> Option<(u32, String)> {
    let mut parts = item.split(';');
    let tag = parts.next()?.trim().to_ascii_lowercase();
    let weight =
        parts.find_map(|part| part.trim().strip_prefix("q=")?.parse::<f64>().ok()).unwrap_or(1.0);

    // Weights have three decimals at most; a whole number of thousandths sorts without surprises.
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "clamped to 0..=1000"
    )]
    let thousandths = (weight.clamp(0.0, 1.0) * 1_000.0) as u32;
    if thousandths > 0 && !tag.is_empty() { Some((thousandths, tag)) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn locale(accept: &str, cookie: &str) -> Locale {
        let mut headers = HeaderMap::new();
        headers.insert(header::ACCEPT_LANGUAGE, accept.parse().expect("a header value"));
        headers.insert(header::COOKIE, cookie.parse().expect("a header value"));
        Locale::of(&headers, &Uri::from_static("/spaces/nevsky?date=2026-03-02"))
    }

    #[test]
    fn most_preferred_available_language_wins() {
        for (accept, language) in [
            ("ru-RU,ru;q=0.9,en;q=0.8", "ru"),
            ("en;q=0.5, ru", "ru"),
            ("tlh, zxx;q=0.9", "en"),
            ("de-AT, en;q=0.9", "de"),
            ("FR-ca", "fr"),
            ("tlh, ru;q=0.2, en;q=0.1", "ru"),
            ("ru;q=0, en", "en"),
            ("ru;q=nonsense", "ru"),
            ("", "en"),
        ] {
            assert_eq!(locale(accept, "").language.tag(), language, "{accept}");
        }
    }

    #[test]
    fn valid_choice_is_remembered_and_invalid_choice_is_ignored() {
        let cookie = |text| locale("ru", text);
        assert_eq!(cookie("a=b; mesto_language=en").language.tag(), "en");
        assert_eq!(cookie("mesto_language=xx").language.tag(), "ru");
        assert_eq!(cookie("mesto_theme=dark").theme, Theme::Dark);
        assert_eq!(cookie("mesto_theme=pink").theme, Theme::Auto);
        assert_eq!(cookie("").here, "/spaces/nevsky?date=2026-03-02");
    }

    #[test]
    fn only_american_readers_get_twelve_hours() {
        assert!(locale("en-US,en;q=0.9", "").american);
        assert!(!locale("en-GB,en;q=0.9", "").american);
        assert!(!locale("ru-RU,en-US;q=0.9", "").american);
        assert!(locale("ru-RU,en-US;q=0.9", "mesto_language=en").american);
    }
}
