//! The stored values of a booking, as the fields of the sheet that changes it.
//!
//! They are merged with a form that somebody else's change has made stale.

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::query::BookingDetails;

use super::agreed_amount::{self, AGREED_AMOUNT};
use super::{Sheet, time::ClockTime};
use crate::{
    meetings::{
        details::Asked,
        people_list::{Chip, PERSON, TYPED},
        questions,
    },
    shared::{
        dates,
        draft::{Draft, first},
        form::ANSWER_PREFIX,
    },
};

/// The fields that make a place. A desk and a time that nobody chose together are not merged.
const PLACE: [&str; 4] = ["desk", "date", "starts_at", "ends_at"];
/// The fields that list several values.
const LISTS: [&str; 2] = [PERSON, "weekday"];

/// The name of each field, with its values.
type Fields = Vec<(String, Vec<String>)>;

impl Sheet<'_> {
    /// The changed booking as the sheet's fields would hold it.
    async fn stored_fields(&self, old: &BookingDetails) -> Fields {
        let zone = &old.time_zone;
        let time = old.booking.charged();
        let date = dates::local_date(time.starts(), zone);
        let single = [
            ("title", old.title.clone().map_or_default(String::from)),
            ("description", old.description.clone().map_or_default(String::from)),
            ("desk", old.booking.desk.to_string()),
            ("date", date.to_string()),
            ("starts_at", ClockTime::of_start(time.starts(), zone).to_string()),
            ("ends_at", ClockTime::of_end(time.ends(), date, zone).to_string()),
        ];
        let mut fields =
            Fields::from_iter(single.map(|(name, value)| (name.to_owned(), vec![value])));

        if self.ctx.caller().is_some_and(|caller| caller.manages(old.booking.space)) {
            let amount = agreed_amount::value_of(self.ctx, &old.booking);
            fields.push((AGREED_AMOUNT.to_owned(), vec![amount]));
        }

        let chips = old.attendees.iter().map(|attendee| Chip::of_listed(&attendee.person).value());
        fields.push((PERSON.to_owned(), chips.collect()));

        // Another desk may ask another question under the same key.
        let desk = self.form.text("desk").parse().unwrap_or(old.booking.desk);
        let asked = Asked::at(self.ctx, desk).await;
        let answers = questions::as_fields(&self.ctx.locale, &asked.questions, &old.answers);
        fields.extend(answers.into_iter().map(|(name, value)| (name, vec![value])));

        fields.extend(self.series_fields().map(|(name, values)| (name.to_owned(), values)));
        fields
    }

    /// Gives the form the booking's values for all that it does not name itself.
    pub(super) async fn fill_from_booking(&mut self) {
        let Some(old) = self.old.as_ref().map(|old| &old.shown.details) else {
            return;
        };
        let version = old.booking.version;
        let stored = self.stored_fields(old).await;

        let names_time = ["starts_at", "local_start", "c"].iter().any(|name| self.form.has(name));
        let names_people = self.form.has(PERSON) || self.form.has(TYPED[0]);
        let names_answers = self.form.has(questions::ANSWERED);
        let is_first_showing = !self.form.has(&first("desk"));
        for (name, values) in stored {
            let is_named = match name.as_str() {
                "date" | "ends_at" | "starts_at" if names_time => true,
                PERSON => names_people,
                // A box that is not ticked is not sent.
                _ => self.form.has(&name) || name.starts_with(ANSWER_PREFIX) && names_answers,
            };
            if is_first_showing {
                self.form.set_all(&first(&name), values.clone());
            }
            if !is_named {
                self.form.set_all(&name, values);
            }
        }

        if !self.form.has("version") {
            self.form.set("version", version.to_string());
        }
    }

    /// Keeps the fields that the visitor has edited, and gives all others the booking's present
    /// values. Returns the other user's value of each field that both have changed.
    pub(super) async fn merge_stale(&mut self, problem: &Problem) -> Vec<(&'static str, String)> {
        let Some(old) = self.old.as_ref().map(|old| old.shown.details.clone()) else {
            return Vec::new();
        };
        let stored = self.stored_fields(&old).await;
        let sent = self.form.clone();
        let draft = Draft::new(self.ctx, Some((&sent, problem)));

        let is_moved = PLACE.iter().any(|name| draft.is_edited(name));
        let mut clashes = Vec::new();
        for (name, values) in stored {
            let current = values.first().map_or("", String::as_str);
            let has_changed = sent.has(&first(&name)) && sent.text(&first(&name)) != current;

            if LISTS.contains(&name.as_str()) {
                self.form.set_all(&name, draft.values(&name, &values));
            } else if !PLACE.contains(&name.as_str()) {
                self.form.set(&name, draft.value(&name, current));
            } else if !is_moved {
                self.form.set(&name, current);
            } else if has_changed {
                let when = self.ctx.interval(old.booking.interval, &old.time_zone);
                let place = [("value", format!("{}, {when}", old.desk_label).into())];
                clashes.push(("date", self.ctx.locale.t_with("clash-now", &place)));
            }

            if let Some(field) =
                ["title", "description", "until"].into_iter().find(|own| *own == name)
            {
                clashes.extend(draft.clash(field, current, current).map(|clash| (field, clash)));
            }
            self.form.set_all(&first(&name), values);
        }

        self.form.set("version", old.booking.version.to_string());
        clashes
    }

    /// The version and the values that the sheet was first shown with.
    pub(super) fn stored_inputs(&self) -> Html {
        let prefix = first("");
        let kept =
            self.form.pairs().filter(|(name, _)| *name == "version" || name.starts_with(&prefix));
        html! {
            @if self.old.is_some() {
                @for (name, value) in kept { input type="hidden" name=(name) value=(value); }
            }
        }
    }
}
