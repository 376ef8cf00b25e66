//! Plain emails without a booking or a token: notices to administrators, and the test email.

use maud::html;
use mesto_booking::Instant;
use mesto_booking::model::LegalLinks;

use super::{Email, i18n::Texts, languages, legal_links};

impl Email {
    /// A plain text, which the HTML part shows escaped. `language` is a tag such as `en`; one that
    /// this build lacks means English. `id` is the `Message-ID` in visible ASCII, without its angle
    /// brackets; `@mesto` is added if it has no domain.
    pub fn notice(
        to: &str,
        language: &str,
        subject: &str,
        text: &str,
        id: &str,
        at: Instant,
    ) -> Self {
        let domain = if id.contains('@') { "" } else { "@mesto" };
        let html = html! { pre style="font-family:sans-serif;white-space:pre-wrap" { (text) } };
        Self {
            id: format!("{id}{domain}"),
            to: to.to_owned(),
            language: texts(language).tag,
            subject: subject.to_owned(),
            text: format!("{}\n", text.trim_end()),
            html: html.into_string(),
            calendars: Vec::new(),
            reply_to: None,
            unsubscribe: None,
            logo: None,
            at,
        }
    }

    /// The test email, translated. The arguments are those of [`Email::notice`].
    pub fn test(to: &str, language: &str, id: &str, at: Instant) -> Self {
        let texts = texts(language);
        let subject = texts.get("test-email-subject");
        let text = texts.get("test-email");
        Self::notice(to, texts.tag, &subject, &text, id, at)
    }

    /// Ends a plain email with the owner's legal links, as the brand's layout does for the others.
    #[must_use]
    pub(crate) fn with_legal_links(mut self, links: &LegalLinks) -> Self {
        let texts = texts(self.language);
        self.text += &legal_links::as_text(links, texts);
        self.html += &legal_links::as_html(links, texts).into_string();
        self
    }
}

fn texts(tag: &str) -> &'static Texts {
    let found = languages().iter().find(|texts| texts.tag == tag);
    found.unwrap_or(&languages()[0])
}
