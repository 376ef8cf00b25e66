//! The translations of emails: every `<tag>/*.ftl` of this folder, compiled in.

use mesto_booking::model::Language;

pub(crate) use crate::shared::i18n::Texts;

include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// The languages of emails, English first.
pub fn languages() -> &'static [&'static Texts] {
    LANGUAGES
}

impl Texts {
    /// The texts of emails in a language, or in English if this build lacks it.
    pub fn of(language: Language) -> &'static Self {
        let found = LANGUAGES.iter().find(|texts| texts.tag == language.tag());
        found.unwrap_or(&LANGUAGES[0])
    }
}
