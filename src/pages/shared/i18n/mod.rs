//! i18n: the translations of the pages, as Fluent messages that are compiled in.
//!
//! `en.ftl` and `ru.ftl` hold the same messages, as do `admin-en.ftl` and `admin-ru.ftl`. Tests check that, and that every
//! message that the sources name exists and none is unused. Plural forms and other differences between languages belong in the
//! messages.

use std::sync::LazyLock;

use fluent_bundle::{FluentArgs, FluentResource, concurrent::FluentBundle};
use unic_langid::LanguageIdentifier;

pub use fluent_bundle::FluentValue;

use super::locale::{Language, Locale};

type Bundle = FluentBundle<FluentResource>;

static ENGLISH: LazyLock<Bundle> = LazyLock::new(|| {
    bundle(
        Language::English,
        &[include_str!("en.ftl"), include_str!("admin-en.ftl")],
    )
});
static RUSSIAN: LazyLock<Bundle> = LazyLock::new(|| {
    bundle(
        Language::Russian,
        &[include_str!("ru.ftl"), include_str!("admin-ru.ftl")],
    )
});

fn bundle(language: Language, texts: &[&str]) -> Bundle {
    let tag: LanguageIdentifier = language.tag().parse().expect("our tags are well formed");
    let mut bundle = Bundle::new_concurrent(vec![tag]);
    // The marks that isolate a name from the text around it are for languages of two directions; ours have one.
    bundle.set_use_isolating(false);
    for text in texts {
        let resource = FluentResource::try_new((*text).to_owned())
            .map_err(|(_, errors)| errors)
            .expect("the messages parse: a test reads them");
        bundle
            .add_resource(resource)
            .expect("no message is there twice: a test reads them");
    }
    bundle
}

fn of(language: Language) -> &'static Bundle {
    match language {
        Language::English => &ENGLISH,
        Language::Russian => &RUSSIAN,
    }
}

/// A message in a language.
#[must_use]
pub fn translate(language: Language, id: &str, with: &[(&str, FluentValue<'_>)]) -> String {
    let bundle = of(language);
    let Some(pattern) = bundle.get_message(id).and_then(|message| message.value()) else {
        debug_assert!(false, "there is no message {id}");
        return id.to_owned();
    };
    let mut args = FluentArgs::with_capacity(with.len());
    for (name, value) in with {
        args.set(*name, value.clone());
    }
    let mut errors = Vec::new();
    let text = bundle.format_pattern(pattern, Some(&args), &mut errors);
    debug_assert!(errors.is_empty(), "{id}: {errors:?}");
    text.into_owned()
}

/// A message of a family that follows what exists elsewhere (codes, features), or nothing where there is none.
#[must_use]
pub fn translate_if_known(language: Language, id: &str) -> Option<String> {
    has_message(language, id).then(|| translate(language, id, &[]))
}

/// Whether there is such a message.
#[must_use]
pub fn has_message(language: Language, id: &str) -> bool {
    of(language).has_message(id)
}

impl Locale {
    /// A message in the reader's language.
    #[must_use]
    pub fn t(&self, id: &str) -> String {
        translate(self.language, id, &[])
    }

    /// A message, in its `-of-guest` variant if it is about another user and that variant exists.
    #[must_use]
    pub fn t_for(&self, id: &str, is_anothers: bool) -> String {
        let of_guest = is_anothers.then(|| format!("{id}-of-guest"));
        let of_guest = of_guest.and_then(|id| translate_if_known(self.language, &id));
        of_guest.unwrap_or_else(|| self.t(id))
    }

    /// A message with arguments.
    #[must_use]
    pub fn t_with(&self, id: &str, with: &[(&str, FluentValue<'_>)]) -> String {
        translate(self.language, id, with)
    }
}

#[cfg(test)]
mod tests;
