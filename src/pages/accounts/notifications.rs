//! Notification preferences: which emails a user wants, and in which language.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_booking::model::{MAX_REMINDER_MINUTES, MIN_REMINDER_MINUTES, Preferences, Topic};
use mesto_service::Failure;
use mesto_service::shared::text;

use crate::{
    PageResult,
    shared::{context::PageContext, field::Field, form::Form, locale::Language},
};

/// The form, as a card of the profile.
pub(crate) fn card(ctx: &PageContext, current: &Preferences) -> Html {
    let locale = &ctx.locale;
    let topic_field = |topic: Topic| {
        let is_wanted = !current.silent.contains(&topic);
        Field::checkbox("topic", locale.t(&word(topic)), is_wanted).value(topic.name())
    };

    html! {
        section.card {
            h2 { (locale.t("notices")) }
            form.stack method="post" action="/profile/letters" data-send {
                (ctx.hidden_fields())
                fieldset {
                    legend { (locale.t("notices-about")) }
                    @for topic in topics() { (topic_field(topic).show(ctx, None)) }
                }

                (language_field(ctx, current.language.map(Language::from)).show(ctx, None))
                (reminder_field(ctx, current.reminder_minutes).show(ctx, None))
                button { (locale.t("save")) }
            }
        }
    }
}

fn language_field(ctx: &PageContext, chosen: Option<Language>) -> Field {
    let options = html! {
        option value="" selected[chosen.is_none()] { (ctx.locale.t("notices-usual")) }
        @for language in Language::all() {
            option value=(language.tag()) lang=(language.tag()) selected[chosen == Some(language)] {
                (language.name())
            }
        }
    };
    Field::select_of("language", ctx.locale.t("language"), options)
}

fn reminder_field(ctx: &PageContext, chosen: Option<u16>) -> Field {
    let never = (String::new(), ctx.locale.t("notices-remind-never"));
    let times = lead_times(chosen).into_iter();
    let times = times.map(|minutes| (minutes.to_string(), lead_time_label(ctx, minutes)));

    let options = std::iter::once(never).chain(times);
    let chosen = chosen.map_or_default(|minutes| minutes.to_string());
    Field::select("reminder_minutes", ctx.locale.t("notices-remind"), options, &chosen)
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

    let call = || ctx.service().set_preferences(&caller, form.write(), preferences.clone());
    form.submit(&ctx, call).await?;
    Ok(super::profile::saved(&ctx))
}
