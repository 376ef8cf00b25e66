//! i18n: the Fluent messages of one language, for emails and for pages.
//!
//! `build.rs` makes one [`Texts`] of each folder of translations. A language is parsed when it is
//! first used, and a message that it lacks is taken from English.

use std::{fmt, sync::OnceLock};

use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};

/// The messages of one language.
pub struct Texts {
    /// The language tag, which is the name of the folder.
    pub tag: &'static str,
    /// The name and the content of each file.
    pub files: &'static [(&'static str, &'static str)],
    fallback: Option<&'static Texts>,
    bundle: OnceLock<FluentBundle<FluentResource>>,
}

impl Texts {
    pub const fn new(
        tag: &'static str,
        fallback: Option<&'static Texts>,
        files: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self { tag, files, fallback, bundle: OnceLock::new() }
    }

    fn bundle(&self) -> &FluentBundle<FluentResource> {
        self.bundle.get_or_init(|| {
            let language = self.tag.parse().unwrap_or_default();
            let mut bundle = FluentBundle::new_concurrent(vec![language]);
            // Bidi isolation marks would become part of a link.
            bundle.set_use_isolating(false);

            for (_, source) in self.files {
                // Tests report broken and repeated messages. Here they must not take the others
                // with them.
                let resource = FluentResource::try_new((*source).to_owned());
                bundle.add_resource_overriding(resource.unwrap_or_else(|(rest, _)| rest));
            }
            bundle
        })
    }

    /// Whether this language or English has the message.
    pub fn has(&self, id: &str) -> bool {
        self.bundle().has_message(id) || self.fallback.is_some_and(|texts| texts.has(id))
    }

    /// A message without arguments.
    pub fn get(&self, id: &str) -> String {
        self.resolve(id, None)
    }

    /// A message with arguments.
    pub fn format<'a>(
        &self,
        id: &str,
        args: impl IntoIterator<Item = (&'a str, FluentValue<'a>)>,
    ) -> String {
        self.resolve(id, Some(&FluentArgs::from_iter(args)))
    }

    fn resolve(&self, id: &str, args: Option<&FluentArgs<'_>>) -> String {
        let bundle = self.bundle();
        let Some(pattern) = bundle.get_message(id).and_then(|message| message.value()) else {
            debug_assert!(self.fallback.is_some(), "there is no message {id}");
            let fallback = self.fallback.map(|texts| texts.resolve(id, args));
            return fallback.unwrap_or_else(|| id.to_owned());
        };

        let mut errors = Vec::new();
        let text = bundle.format_pattern(pattern, args, &mut errors);
        debug_assert!(errors.is_empty(), "{}, {id}: {errors:?}", self.tag);
        text.into_owned()
    }
}

impl fmt::Debug for Texts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Texts({})", self.tag)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_or_broken_message_is_english_with_english_plurals() {
        const SOURCE: &str = "yes = Yes\nno = No\ndesks = { $n ->\n [one] desk\n *[other] desks\n}";
        static ENGLISH: Texts = Texts::new("en", None, &[("a.ftl", SOURCE)]);
        let french = Texts::new("fr", Some(&ENGLISH), &[("a.ftl", "no = { Non\nyes = Oui")]);
        assert_eq!([french.get("yes"), french.get("no")], ["Oui", "No"]);
        // In French, zero is singular.
        assert_eq!(french.format("desks", [("n", 0.into())]), "desks");
        assert!(french.has("desks") && !french.has("halls"));
    }
}
