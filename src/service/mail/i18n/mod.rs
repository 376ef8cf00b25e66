//! The translations of emails: Fluent messages, compiled in.

use std::sync::LazyLock;

use fluent_bundle::{FluentArgs, FluentResource, FluentValue, concurrent::FluentBundle};
use mesto_booking::settings::Language;

const ENGLISH: &str = include_str!("en.ftl");
const RUSSIAN: &str = include_str!("ru.ftl");

/// The messages of one language.
pub(super) struct Texts {
    pub(super) tag: &'static str,
    bundle: FluentBundle<FluentResource>,
}

impl Texts {
    pub(super) fn of(language: Language) -> &'static Self {
        static EN: LazyLock<Texts> = LazyLock::new(|| Texts::parse("en", ENGLISH));
        static RU: LazyLock<Texts> = LazyLock::new(|| Texts::parse("ru", RUSSIAN));
        match language {
            Language::English => &EN,
            Language::Russian => &RU,
        }
    }

    fn parse(tag: &'static str, source: &str) -> Self {
        let mut bundle = FluentBundle::new_concurrent(vec![tag.parse().expect("a language tag")]);
        // Bidi isolation marks would become part of a link.
        bundle.set_use_isolating(false);
        let resource = FluentResource::try_new(source.to_owned()).expect("the messages parse");
        bundle.add_resource(resource).expect("no id is repeated");
        Self { tag, bundle }
    }

    pub(super) fn get(&self, id: &str) -> String {
        self.format(id, [])
    }

    pub(super) fn format<const N: usize>(
        &self,
        id: &str,
        args: [(&str, FluentValue<'_>); N],
    ) -> String {
        let Some(pattern) = self.bundle.get_message(id).and_then(|it| it.value()) else {
            debug_assert!(false, "there is no message {id}");
            return id.to_owned();
        };
        let (args, mut errors) = (FluentArgs::from_iter(args), Vec::new());
        let text = self
            .bundle
            .format_pattern(pattern, Some(&args), &mut errors);
        debug_assert!(errors.is_empty(), "{id}: {errors:?}");
        text.into_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(source: &str) -> Vec<&str> {
        let messages = source
            .lines()
            .filter(|line| line.starts_with(char::is_alphabetic));
        messages.filter_map(|line| line.split(' ').next()).collect()
    }

    #[test]
    fn both_languages_have_the_same_messages() {
        assert_eq!(ids(ENGLISH), ids(RUSSIAN));
    }
}
