//! i18n: the languages of the pages. Every `<tag>/*.ftl` of this folder is compiled in.
//!
//! Plural forms, date formats and all other differences between languages belong in the messages:
//! no code names a language.

use std::sync::LazyLock;

pub use fluent_bundle::FluentValue;
use mesto_booking::model::settings;
use mesto_service::shared::i18n::Texts;

use super::locale::Locale;

include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// Each language's own name. Every page lists them all, so they are read without parsing the
/// languages.
static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let name = |texts: &&Texts| {
        let mut lines = texts.files.iter().flat_map(|(_, source)| source.lines());
        let name = lines.find_map(|line| line.strip_prefix("language-name")?.strip_prefix(" ="));
        name.map_or(texts.tag, str::trim)
    };
    LANGUAGES.iter().map(name).collect()
});

/// A language that this build has pages in. The default is English.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Language(usize);

impl Language {
    /// English, then the others by tag.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..LANGUAGES.len()).map(Self)
    }

    /// The language with this tag.
    pub fn parse(tag: &str) -> Option<Self> {
        Self::all().find(|language| language.tag().eq_ignore_ascii_case(tag))
    }

    /// The tag, as HTML and HTTP have it.
    pub fn tag(self) -> &'static str {
        self.texts().tag
    }

    /// Returns the language's native name.
    pub fn name(self) -> &'static str {
        NAMES[self.0]
    }

    /// Whether it is written in Cyrillic letters, which have their own font file.
    pub fn is_cyrillic(self) -> bool {
        self.name().contains(|c| matches!(c, '\u{400}'..='\u{4ff}'))
    }

    fn texts(self) -> &'static Texts {
        LANGUAGES[self.0]
    }
}

/// A stored language that this build lacks is English.
impl From<settings::Language> for Language {
    fn from(language: settings::Language) -> Self {
        Self::parse(language.tag()).unwrap_or_default()
    }
}

impl From<Language> for settings::Language {
    fn from(language: Language) -> Self {
        language.tag().parse().unwrap_or(Self::English)
    }
}

/// A message in a language.
pub fn translate(language: Language, id: &str, with: &[(&str, FluentValue<'_>)]) -> String {
    let args = with.iter().map(|(name, value)| match value {
        FluentValue::String(text) => (*name, FluentValue::from(&**text)),
        value => (*name, value.clone()),
    });
    language.texts().format(id, args)
}

/// Translates a message of a family with derived names (codes, features), or returns `None` if it
/// does not exist.
pub fn translate_if_known(language: Language, id: &str) -> Option<String> {
    has_message(language, id).then(|| language.texts().get(id))
}

/// Whether there is such a message.
pub fn has_message(language: Language, id: &str) -> bool {
    language.texts().has(id)
}

impl Locale {
    /// A message in the reader's language.
    pub fn t(&self, id: &str) -> String {
        self.language.texts().get(id)
    }

    /// A message, in its `-of-guest` variant if it is about another user and that variant exists.
    pub fn t_for(&self, id: &str, is_anothers: bool) -> String {
        let of_guest = is_anothers.then(|| format!("{id}-of-guest"));
        let of_guest = of_guest.and_then(|id| translate_if_known(self.language, &id));
        of_guest.unwrap_or_else(|| self.t(id))
    }

    /// A message with arguments.
    pub fn t_with(&self, id: &str, with: &[(&str, FluentValue<'_>)]) -> String {
        translate(self.language, id, with)
    }

    /// The separator of CSV files for spreadsheets: Excel splits lines at the list separator of the
    /// system's language.
    pub fn csv_separator(&self) -> char {
        self.t("csv-separator").chars().next().unwrap_or(',')
    }
}

#[cfg(test)]
mod check;
#[cfg(test)]
mod tests;
