//! Webhooks in scenarios, and their golden commands and refusals.

use mesto_booking::model::{
    DeliveryFailure, DeliveryProgress, Event, EventKinds, Failing, Invalid, RecordKind, Webhook,
    WebhookCommand, WebhookState, Wrappable,
};
use mesto_booking::values::{Change, HOUR_MS, MessageId, SpaceId, WebhookId};
use mesto_booking::{Actor, Command, Refusal, query};

use crate::{
    scenario::output::show_time,
    scenario::story::{Line, Story},
};
use std::fmt::Write as _;

impl Story {
    /// The command that these words mean, and who asks.
    pub(crate) fn webhook_command(
        &self,
        words: &[&str],
        line: &Line<'_>,
    ) -> Option<(Actor, Command)> {
        let kinds = line.options.get("kinds").map(|names| kinds(names));
        let (actor, command) = match *words {
            [who, "hooks", space, url] => {
                let space = (space != "all").then(|| self.space(space));
                let url = url.parse().unwrap();
                let kinds = kinds.flatten();
                (self.actor(who), WebhookCommand::Create { space, url, kinds })
            }
            [who, "changes", "hook", hook] => {
                let command = WebhookCommand::Change {
                    webhook: self.hook(hook),
                    url: line.options.get("url").map(|url| url.parse().unwrap()),
                    kinds: kinds.into(),
                    enabled: line.options.get("enabled").map(|it| *it == "yes"),
                    expected_version: line.small("version"),
                };
                (self.actor(who), command)
            }
            [who, "removes", "hook", hook] => {
                let webhook = self.hook(hook);
                (self.actor(who), WebhookCommand::Delete { webhook })
            }
            [who, "rotates", hook] => {
                let command = WebhookCommand::RotateSecret {
                    webhook: self.hook(hook),
                    overlap_ms: line.number("hours").unwrap() * HOUR_MS,
                };
                (self.actor(who), command)
            }
            [who, "pings", hook] => {
                let webhook = self.hook(hook);
                (self.actor(who), WebhookCommand::Ping { webhook })
            }
            [who, "replays", hook] => {
                let webhook = self.hook(hook);
                let index = line.number("from").unwrap();
                (self.actor(who), WebhookCommand::ReplayFrom { webhook, index })
            }
            [who, "replays", hook, message] => {
                let webhook = self.hook(hook);
                let message = place(message);
                (self.actor(who), WebhookCommand::ReplayOne { webhook, message })
            }
            ["deliver", hook] => {
                let webhook = self.hook(hook);
                let progress = self.progress(webhook, line);
                let command = WebhookCommand::Advance { webhook, progress };
                (self.actor_option(line, Actor::System), command)
            }
            _ => return None,
        };
        Some((actor, command.into()))
    }

    /// The progress of a dispatcher that delivers everything, or stops at a failure.
    fn progress(&self, hook: WebhookId, line: &Line<'_>) -> DeliveryProgress {
        let found = query::webhook(&self.world.store, hook);
        let cursor = found.as_ref().map_or(0, |hook| hook.cursor);
        let version = found.as_ref().map_or(0, |hook| hook.version);
        let ahead = line.number("ahead").unwrap_or(0);
        let mut to = MessageId::assigned(self.world.index + 1 + ahead, 0).number();
        let again = found.as_ref().map_or_default(|hook| hook.again.clone());
        let wanted = found.map_or_default(|hook| self.behind(&hook));
        let failed = line.options.get("trouble").map(|word| (trouble(word), 60_000));
        let take = line.small("take").unwrap_or(wanted.len());
        if failed.is_some()
            && let Some((id, _)) = wanted.get(take)
        {
            to = id.number();
        }
        DeliveryProgress {
            version: line.small("version").unwrap_or(version),
            from: line.number("from").unwrap_or(cursor),
            to,
            delivered: u16::try_from(take.min(wanted.len()) + again.len()).unwrap(),
            again,
            failed,
        }
    }

    /// Returns the events after a webhook's cursor that it should receive.
    fn behind(&self, hook: &Webhook) -> Vec<(MessageId, Event)> {
        let from = MessageId::from_number(hook.cursor).origin();
        let records = query::ledger(&self.world.store, from, 1_000).into_iter();
        let named = |event: Event| (MessageId::assigned(event.index, event.ordinal), event);
        records.map(|record| record.event).filter(|event| hook.wants(event)).map(named).collect()
    }

    /// Formats all webhooks, each with its pending events.
    pub(crate) fn hooks(&self) -> String {
        let mut text = String::new();
        for hook in query::webhooks(&self.world.store) {
            let next: Vec<String> = self
                .behind(&hook)
                .iter()
                .map(|(id, event)| format!("{} {}", show_place(*id), event.kind.name()))
                .collect();
            let colon = if next.is_empty() { "" } else { ": " };
            let shown = self.show_webhook(&hook);
            writeln!(text, "{shown}{colon}{}", next.join(", ")).unwrap();
        }
        text
    }

    /// The secrets that sign now, by their first bytes.
    pub(crate) fn secrets(&self, hook: &str) -> String {
        let hook = query::webhook(&self.world.store, self.hook(hook)).unwrap();
        let Some(Wrappable::Clear(key)) = query::webhook_key(&self.world.store) else {
            panic!("scenarios have a webhook key in clear");
        };
        let secrets = hook.secrets(&key, self.world.now);
        let first = |bytes: &[u8; 32]| format!("{:02x}{:02x}", bytes[0], bytes[1]);
        let shown: Vec<String> = secrets.iter().map(|it| first(it.expose())).collect();
        shown.join(" ")
    }

    pub(crate) fn show_webhook(&self, hook: &Webhook) -> String {
        let number = self.hooks.iter().position(|known| *known == hook.id).unwrap() + 1;
        let space = hook.space.map_or("all".to_owned(), |id| self.name_of_space(id));
        let state = match hook.state {
            WebhookState::Active => "active",
            WebhookState::Paused => "paused",
            WebhookState::Disabled => "disabled",
        };
        let now = self.world.now;
        let rests = |failing: Failing| failing.retry_at.is_none_or(|at| at > now);
        let is_ready = hook.state == WebhookState::Active && !hook.failing.is_some_and(rests);
        assert_eq!(hook.is_ready(now), is_ready);
        let mut text = format!("h{number} {space} {state} v{}", hook.version);
        if let Some(kinds) = hook.kinds {
            write!(text, " {kinds:?}").unwrap();
        }
        if hook.delivered > 0 {
            write!(text, ", {} delivered", hook.delivered).unwrap();
        }
        if !hook.again.is_empty() {
            let again: Vec<String> = hook.again.iter().copied().map(show_place).collect();
            write!(text, ", again {}", again.join(" ")).unwrap();
        }
        if let Some(failing) = hook.failing {
            let next = failing.retry_at.map_or("no more".to_owned(), show_time);
            let tries = failing.attempts;
            let trouble = failing.trouble;
            write!(text, ", {tries} tries, {trouble:?}, next {next}").unwrap();
        }
        text
    }

    fn name_of_space(&self, id: SpaceId) -> String {
        let found = self.spaces.iter().find(|(_, known)| **known == id);
        found.unwrap().0.clone()
    }

    fn hook(&self, name: &str) -> WebhookId {
        let number: usize = name.strip_prefix('h').unwrap().parse().unwrap();
        let known = self.hooks.get(number - 1).copied();
        known.unwrap_or(WebhookId::from_number(0))
    }
}

fn kinds(names: &str) -> Option<EventKinds> {
    (names != "all").then(|| EventKinds::named(names.split(',')).unwrap())
}

fn trouble(word: &str) -> DeliveryFailure {
    match word {
        "timeout" => DeliveryFailure::TimedOut,
        status => DeliveryFailure::Answered { status: status.parse().unwrap() },
    }
}

fn place(text: &str) -> MessageId {
    let (index, ordinal) = text.split_once('.').unwrap();
    MessageId::assigned(index.parse().unwrap(), ordinal.parse().unwrap())
}

fn show_place(message: MessageId) -> String {
    let (index, ordinal) = message.origin();
    format!("{index}.{ordinal}")
}

/// Two webhooks: one that fails, and one that is gone again. `first` is the index at which the
/// first is made.
pub(crate) fn commands(first: u64) -> Vec<(&'static str, Actor, Command)> {
    let webhook = WebhookId::assigned(first, 0);
    let other = WebhookId::assigned(first + 1, 0);
    let create = |space, kinds| WebhookCommand::Create {
        space,
        url: "https://example.com/hooks?a=b".parse().unwrap(),
        kinds,
    };
    let kinds = EventKinds::named(["booked", "hold_expired"]).unwrap();
    let space = SpaceId::from_number(0x3_0000);
    let cursor = MessageId::assigned(first + 1, 0).number();
    let progress = DeliveryProgress {
        version: 3,
        from: cursor,
        to: cursor + 1,
        again: vec![MessageId::from_number(0x6_0000)],
        delivered: 1,
        failed: Some((DeliveryFailure::Answered { status: 500 }, 5_000)),
    };
    let of = |name, command: WebhookCommand| (name, Actor::Operator, command.into());
    vec![
        of("create_webhook", create(Some(space), Some(kinds))),
        of("create_webhook_of_all", create(None, None)),
        of(
            "change_webhook",
            WebhookCommand::Change {
                webhook: other,
                url: Some("http://127.0.0.1:8080/".parse().unwrap()),
                kinds: Change::Clear,
                enabled: Some(false),
                expected_version: Some(1),
            },
        ),
        of("delete_webhook", WebhookCommand::Delete { webhook: other }),
        of(
            "rotate_webhook_secret",
            WebhookCommand::RotateSecret { webhook, overlap_ms: 24 * HOUR_MS },
        ),
        of("ping_webhook", WebhookCommand::Ping { webhook }),
        of(
            "replay_one",
            WebhookCommand::ReplayOne { webhook, message: MessageId::from_number(0x6_0000) },
        ),
        ("advance_webhook", Actor::System, WebhookCommand::Advance { webhook, progress }.into()),
        of("replay_from", WebhookCommand::ReplayFrom { webhook, index: 5 }),
        (
            "advance_webhook_that_fails",
            Actor::System,
            WebhookCommand::Advance {
                webhook,
                progress: DeliveryProgress {
                    version: 4,
                    from: MessageId::assigned(5, 0).number(),
                    to: MessageId::assigned(6, 0).number(),
                    again: Vec::new(),
                    delivered: 0,
                    failed: Some((DeliveryFailure::TimedOut, 5_000)),
                },
            }
            .into(),
        ),
    ]
}

/// Every refusal of these.
pub(crate) fn refusals() -> Vec<Refusal> {
    vec![
        Refusal::WebhookOff,
        Refusal::NotFound(RecordKind::Webhook),
        Refusal::NotFound(RecordKind::Message),
        Refusal::Invalid(Invalid::SecretOverlap),
        Refusal::Invalid(Invalid::ReminderMinutes),
    ]
}
