//! A sheet that is sent after somebody else has changed its booking. The fields that the visitor has edited stay, and all others take
//! the booking's present values.

use maud::{Markup, html};
use mesto_booking::Instant;
use mesto_service::{bookings::booking::NewBooking, meetings::questions::as_given};

use super::Sheet;
use crate::{
    meetings::{attendees, details::Asked, questions},
    shared::form::ANSWER_PREFIX,
};

/// The field with a hash of each part as the sheet first showed it.
pub(super) const WAS: &str = "was";

/// The fields of each part.
const PARTS: [&[&str]; 6] = [
    &["title"],
    &["attendees"],
    &["description"],
    &["desk", "date", "starts_at", "ends_at"],
    &["weekday", "until"],
    &[questions::ANSWERED],
];

fn hash(text: &str) -> String {
    let lines = Vec::from_iter(text.trim().lines());
    blake3::hash(lines.join("\n").as_bytes()).to_hex()[..8].to_owned()
}

fn place(desk: impl std::fmt::Display, from: Instant, to: Option<Instant>) -> String {
    format!("{desk} {from:?} {to:?}")
}

impl Sheet<'_> {
    /// The value of [`WAS`] for the booking as it is now.
    pub(super) async fn present_parts(&self) -> Option<String> {
        let old = &self.old.as_ref()?.shown.details;
        let (desk, time) = (old.booking.desk, old.booking.interval);
        let asked = Asked::at(self.ctx, desk).await.questions;
        let parts = [
            old.title.clone().map(String::from).unwrap_or_default(),
            attendees::text(&old.attendees),
            old.description.clone().map(String::from).unwrap_or_default(),
            place(desk, time.starts(), Some(time.ends())),
            self.present_dates(),
            questions::as_lines(&self.ctx.locale, &asked, &as_given(&asked, &old.answers)),
        ];
        Some(parts.map(|it| hash(&it)).join(" "))
    }

    /// Whether the series has other weekdays or another end than when the sheet was opened. That gives the booking no new version.
    pub(super) fn has_stale_dates(&self) -> bool {
        let was = self.form.text(WAS);
        was.split(' ').nth(4).is_some_and(|it| it != hash(&self.present_dates()))
    }

    pub(super) fn was_field(&self) -> Markup {
        html! { @if let Some(was) = self.form.optional(WAS) { input type="hidden" name=(WAS) value=(was); } }
    }

    /// Removes the fields that are as the sheet first showed them. `wanted` is the form's place.
    pub(super) async fn keep_only_edits(&mut self, wanted: Option<NewBooking>) {
        let form = &self.form;
        let asked = match wanted {
            Some(it) => Asked::at(self.ctx, it.desk).await.questions,
            None => Vec::new(),
        };
        let sent = [
            form.text("title"),
            form.text("attendees"),
            form.text("description"),
            wanted.map(|it| place(it.desk, it.starts_at, it.ends_at)).unwrap_or_default(),
            format!("{} {}", form.all("weekday").join(" "), form.text("until")),
            questions::as_lines(&self.ctx.locale, &asked, &questions::given(form, &asked)),
        ];
        let was = form.text(WAS);
        let parts = PARTS.iter().zip(sent).zip(was.split(' '));
        for ((names, _), _) in parts.filter(|((_, sent), was)| hash(sent) == *was) {
            names.iter().for_each(|it| self.form.remove(it));
        }
        if !self.form.has(questions::ANSWERED) && !was.is_empty() {
            for question in &asked {
                self.form.remove(&format!("{ANSWER_PREFIX}{}", question.key));
            }
        }
        self.form.remove("version");
        self.form.remove(WAS);
    }
}
