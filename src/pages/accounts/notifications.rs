//! Which letters somebody wants about their bookings, and in which language.

use std::collections::BTreeSet;

use maud::{Markup, html};
use mesto_booking::mail::{Preferences, Topic};

use crate::{
    Shown, Stop,
    shared::{form::Form, layout::go, locale::Language, session::Guest},
    write,
};

/// The form, as a card of the profile.
pub(crate) fn card(guest: &Guest, now: &Preferences) -> Markup {
    let reader = &guest.reader;
    let chosen = now.language.map(Language::from);
    html! {
        section.card {
            h2 { (reader.say("notices")) }
            form.stack method="post" action="/profile/letters" data-send {
                (guest.hidden())
                fieldset { legend { (reader.say("notices-about")) }
                    @for topic in topics() {
                        label.check {
                            input type="checkbox" name="topic" value=(topic.name()) checked[!now.silent.contains(&topic)];
                            span { (reader.say(&word(topic))) }
                        }
                    }
                }
                label.field { span { (reader.say("language")) }
                    select name="language" {
                        option value="" selected[chosen.is_none()] { (reader.say("notices-usual")) }
                        @for language in Language::ALL {
                            option value=(language.tag()) lang=(language.tag()) selected[chosen == Some(language)] { (language.name()) }
                        }
                    }
                }
                label.field { span { (reader.say("notices-remind")) }
                    select name="reminder_minutes" {
                        option value="" selected[now.reminder_minutes.is_none()] { (reader.say("notices-remind-never")) }
                        @for minutes in times(now.reminder_minutes) {
                            option value=(minutes) selected[now.reminder_minutes == Some(minutes)] { (ahead(guest, minutes)) }
                        }
                    }
                }
                button { (reader.say("save")) }
            }
        }
    }
}

/// What letters are about that one may want or not. Reminders come to whoever says how long before.
fn topics() -> impl Iterator<Item = Topic> {
    let all = Topic::ALL.into_iter();
    all.filter(|topic| *topic != Topic::Reminder)
}

/// How long before a booking to be reminded, in minutes: what is offered, and what was chosen elsewhere.
fn times(now: Option<u16>) -> BTreeSet<u16> {
    let offered = [15, 30, 60, 120, 1_440];
    offered.into_iter().chain(now).collect()
}

/// So many minutes, in words: in hours where it is that many.
fn ahead(guest: &Guest, minutes: u16) -> String {
    let reader = &guest.reader;
    if minutes.is_multiple_of(60) {
        reader.say_with("notices-remind-hours", &[("count", (minutes / 60).into())])
    } else {
        reader.say_with("notices-remind-minutes", &[("count", minutes.into())])
    }
}

/// The message that names what a letter is about.
pub(crate) fn word(topic: Topic) -> String {
    format!("topic-{}", topic.name().replace('_', "-"))
}

/// Keeps what was chosen.
pub(crate) async fn save(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let wanted = form.all("topic");
    let is_silent = |topic: &Topic| !wanted.iter().any(|name| name == topic.name());
    let silent: BTreeSet<Topic> = topics().filter(is_silent).collect();
    let language = Language::parse(&form.text("language"));
    let preferences = Preferences {
        language: language.map(Into::into),
        silent,
        reminder_minutes: form.text("reminder_minutes").parse().ok(),
    };
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.set_preferences(&caller, &keyed, preferences.clone())
    };
    match write(ask).await.0 {
        Ok(_) => Ok(go("/profile?done=name", Vec::new())),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}
