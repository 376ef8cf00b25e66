//! Puts an email together: a greeting, one section for each piece of news, and a footer.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::Language;

use super::{Brand, Email, i18n::Texts};

/// One piece of news, as text and as HTML.
pub(super) struct Section {
    /// The subject of an email that begins with it.
    pub(super) subject: String,
    pub(super) text: String,
    pub(super) html: Html,
    /// How many bookings or other matters it describes.
    pub(super) matters: usize,
    /// Its iTIP messages, each with its method.
    pub(super) calendars: Vec<(String, &'static str)>,
}

/// All of an email but its news. The fields are those of [`Email`].
pub(super) struct Envelope {
    pub(super) id: String,
    pub(super) to: String,
    pub(super) language: Language,
    pub(super) greeting: Option<String>,
    pub(super) footer: Option<String>,
    pub(super) reply_to: Option<String>,
    pub(super) unsubscribe: Option<String>,
    pub(super) at: Instant,
}

impl Envelope {
    pub(super) fn around(self, sections: Vec<Section>, brand: &Brand) -> Email {
        let texts = Texts::of(self.language);
        let mut subject = sections.first().map_or_default(|first| first.subject.clone());
        if let matters @ 2.. = sections.iter().map(|section| section.matters).sum::<usize>() {
            let args = [("subject", subject.into()), ("count", (matters - 1).into())];
            subject = texts.format("subject-and-more", args);
        }

        let mut calendars = Vec::new();
        for calendar in sections.iter().flat_map(|section| &section.calendars) {
            if !calendars.contains(calendar) {
                calendars.push(calendar.clone());
            }
        }
        let note = (calendars.len() > 1).then(|| texts.get("several-events"));

        let body = html! {
            @if let Some(greeting) = &self.greeting { p { (greeting) } }
            @for section in &sections { (section.html) }
            @if let Some(note) = &note { p { (note) } }
            @if let Some(footer) = &self.footer { p style="color:#52605a" { small { (footer) } } }
        };
        let news = sections.into_iter().map(|section| section.text);
        let paragraphs: Vec<_> =
            self.greeting.into_iter().chain(news).chain(note).chain(self.footer).collect();

        Email {
            id: self.id,
            to: self.to,
            language: texts.tag,
            text: brand.plain_text(texts, &(paragraphs.join("\n\n") + "\n")),
            html: brand.document(texts, &subject, &body).into_string(),
            subject,
            calendars,
            reply_to: self.reply_to,
            unsubscribe: self.unsubscribe,
            logo: brand.logo.clone(),
            at: self.at,
        }
    }
}
