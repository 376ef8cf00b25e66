//! Notification preferences: which emails a user wants, and in which language.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use std::collections::BTreeSet;

use maud::{Markup, html};
use mesto_booking::mail::{MAX_REMINDER_MINUTES, MIN_REMINDER_MINUTES, Preferences, Topic};
use mesto_service::{Failure, text};

use crate::{
    PageError, PageResult,
    shared::{
        calls::with_retries, context::PageContext, form::Form, layout::redirect, locale::Language,
    },
};

/// The form, as a card of the profile.
pub(crate) fn card(ctx: &PageContext, current: &Preferences) -> Markup {
    let locale = &ctx.locale;
    let chosen = current.language.map(Language::from);
    html! {
        section.card {
            h2 { (locale.t("notices")) }
            form.stack method="post" action="/profile/letters" data-send {
                (ctx.hidden_fields())
                fieldset {
                    legend { (locale.t("notices-about")) }
                    @for topic in topics() {
                        label.check {
                            input type="checkbox" name="topic" value=(topic.name())
                                checked[!current.silent.contains(&topic)];
                            span { (locale.t(&word(topic))) }
                        }
                    }
                }

                label.field {
                    span { (locale.t("language")) }
                    select name="language" {
                        option value="" selected[chosen.is_none()] { (locale.t("notices-usual")) }
                        @for language in Language::all() {
                            option value=(language.tag()) lang=(language.tag())
                                selected[chosen == Some(language)]
                            {
                                (language.name())
                            }
                        }
                    }
                }

                label.field {
                    span { (locale.t("notices-remind")) }
                    select name="reminder_minutes" {
                        option value="" selected[current.reminder_minutes.is_none()] {
                            (locale.t("notices-remind-never"))
                        }
                        @for minutes in lead_times(current.reminder_minutes) {
                            option value=(minutes)
                                selected[current.reminder_minutes == Some(minutes)]
                            {
                                (lead_time_label(ctx, minutes))
                            }
                        }
                    }
                }

                button { (locale.t("save")) }
            }
        }
    }
}

/// Returns the email topics that a user can turn on or off. Reminders are controlled by their lead
/// time instead.
fn topics() -> impl Iterator<Item = Topic> {
    let all = Topic::ALL.into_iter();
    all.filter(|topic| *topic != Topic::Reminder)
}

/// Returns the reminder lead times in minutes: the standard choices, plus the user's current value.
fn lead_times(current: Option<u16>) -> BTreeSet<u16> {
    let offered = [15, 30, 60, 120, 1_440];
    offered.into_iter().chain(current).collect()
}

/// Formats a number of minutes, in hours if it is a whole number of hours.
fn lead_time_label(ctx: &PageContext, minutes: u16) -> String {
    let locale = &ctx.locale;
    if minutes.is_multiple_of(60) {
        locale.t_with("notices-remind-hours", &[("count", (minutes / 60).into())])
    } else {
        locale.t_with("notices-remind-minutes", &[("count", minutes.into())])
    }
}

/// Returns the id of the message that names an email topic.
pub(crate) fn word(topic: Topic) -> String {
    format!("topic-{}", topic.name().replace('_', "-"))
}

/// Saves the user's choices.
pub(crate) async fn save(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let wanted = form.all("topic");
    let is_silent = |topic: &Topic| !wanted.iter().any(|name| name == topic.name());
    let silent: BTreeSet<Topic> = topics().filter(is_silent).collect();

    let language = Language::parse(&form.text("language"));
    let minutes = form.optional("reminder_minutes").map(|typed| {
        let minutes = text::parse_number(&typed, MIN_REMINDER_MINUTES..=MAX_REMINDER_MINUTES);
        minutes.map_err(|error| Failure::Fields(vec![error.at("/reminder_minutes")]))
    });
    let preferences = Preferences {
        language: language.map(Into::into),
        silent,
        reminder_minutes: minutes.transpose()?,
    };

    let write = form.write();
    let service = ctx.service();
    let call = || service.set_preferences(&caller, &write, preferences.clone());
    match with_retries(call).await {
        Ok(_) => Ok(redirect("/profile?done=name", Vec::new())),
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
