//! Webhooks: which programs of others are told what happens, how that goes, and everything that the API can do about one.
//!
//! A secret is shown in the answer to the form that made it, this once; no address ever holds it.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    problem::Problem,
    webhooks::wire::{MadeWebhookBody, NewWebhookBody, ReplayBody, RotateBody, WebhookPatch},
};
use mesto_booking::{
    Instant,
    ids::{SpaceId, WebhookId},
    text::TimeZoneName,
    webhooks::{Kinds, SigningSecret, State, Trouble, Webhook},
};
use mesto_service::{
    Failure, limits::WEBHOOK_OVERLAP_HOURS_DEFAULT, webhooks::admin::WebhookChange,
};

use super::{
    Manager, Section,
    blocks::moment,
    done,
    inputs::{Draft, Line, all_good, choice, number, trouble},
    mendable, page, pressed,
};
use crate::{
    Shown, Stop, all_spaces, read,
    shared::{
        form::Form,
        layout::{go, icon},
        session::Guest,
    },
    write,
};

/// More than a cluster can have.
const PAGE: usize = 100;
const HOME: &str = "/admin/webhooks";

/// How a webhook is doing, as far as deliveries have shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Health {
    /// Nothing was delivered yet, and nothing went wrong: nobody knows whether it works.
    Untried,
    /// The last delivery went well.
    Well,
    /// The last tries were in vain; it goes on trying.
    Failing,
    /// An administrator has switched it off.
    Paused,
    /// It switched itself off.
    GaveUp,
}

impl Health {
    const fn of(hook: &Webhook) -> Self {
        match hook.state {
            State::Paused => Self::Paused,
            State::Disabled => Self::GaveUp,
            State::Active if hook.failing.is_some() => Self::Failing,
            State::Active if hook.delivered == 0 => Self::Untried,
            State::Active => Self::Well,
        }
    }

    /// The message that names it, and the look of its tag.
    const fn shown(self) -> (&'static str, &'static str) {
        match self {
            Self::Untried => ("webhook-untried", "tag"),
            Self::Well => ("webhook-well", "tag free"),
            Self::Failing => ("webhook-failing", "tag bad"),
            Self::Paused => ("webhook-paused", "tag"),
            Self::GaveUp => ("webhook-gave-up", "tag bad"),
        }
    }
}

/// What a page says of the form that was sent.
#[derive(Default, Clone, Copy)]
struct Told<'a> {
    secret: Option<&'a str>,
    sent: Option<(&'a Form, &'a Problem)>,
}

impl<'a> Told<'a> {
    fn secret(secret: &'a str) -> Self {
        Self {
            secret: Some(secret),
            sent: None,
        }
    }

    fn wrong(form: &'a Form, problem: &'a Problem) -> Self {
        Self {
            secret: None,
            sent: Some((form, problem)),
        }
    }

    /// What was sent by the form that goes to this address.
    fn by(self, path: &str) -> Option<(&'a Form, &'a Problem)> {
        self.sent.filter(|(form, _)| form.path() == path)
    }

    fn status(self) -> axum::http::StatusCode {
        let status = self.sent.map(|(_, problem)| problem.code().status());
        status.unwrap_or_default()
    }
}

/// The names of spaces, by id.
type Spaces = Vec<(SpaceId, String)>;

async fn spaces(guest: &Guest) -> Result<Spaces, Stop> {
    let read = all_spaces(guest).await?;
    let spaces = read.seen.value.iter();
    Ok(spaces
        .map(|space| (space.id, space.details.name.to_string()))
        .collect())
}

/// The list, and the form of a new one.
pub(crate) async fn list(manager: Manager, RawQuery(query): RawQuery) -> Shown {
    listed(&manager, query.as_deref(), Told::default()).await
}

async fn listed(manager: &Manager, query: Option<&str>, told: Told<'_>) -> Shown {
    let Manager { guest, admin, .. } = manager;
    let service = guest.service();
    let hooks = read(|consistency| service.webhooks(admin, consistency, None, PAGE)).await?;
    let spaces = spaces(guest).await?;
    let (reader, shown) = (&guest.reader, &hooks.seen.value.items);
    let main = html! {
        (done(guest, query))
        div.page-head { h1 { (reader.say("webhooks")) } }
        p.lead { (reader.say("webhooks-why")) }
        @if !shown.is_empty() {
            div.scroll { table.list {
                thead { tr {
                    th scope="col" { (reader.say("webhook-url")) } th scope="col" { (reader.say("state")) }
                    th scope="col" { (reader.say("webhook-of")) } th scope="col" { (reader.say("webhook-last")) }
                } }
                tbody { @for hook in shown { (row(guest, hook, &spaces)) } }
            } }
        }
        details.card.new open[shown.is_empty() || told.sent.is_some()] {
            summary { (reader.say("webhook-new")) }
            form.stack method="post" action=(HOME) data-send {
                (guest.hidden())
                (trouble(guest, told.by(HOME).map(|(_, problem)| problem)))
                (fields(guest, None, &spaces, told.by(HOME)))
                button.main { (reader.say("webhook-make")) }
            }
        }
    };
    Ok(
        page(guest, Section::Webhooks, reader.say("webhooks"), &main)
            .seen(hooks.seen.index, hooks.stale)
            .status(told.status())
            .show(guest),
    )
}

fn row(guest: &Guest, hook: &Webhook, spaces: &Spaces) -> Markup {
    let reader = &guest.reader;
    let last = hook.delivered_at.map_or_else(
        || reader.say("webhook-never"),
        |at| format!("{} UTC", utc(guest, at)),
    );
    html! {
        tr {
            th scope="row" { a.address href=(path(hook.id)) { (hook.url.as_str()) } }
            td { (tag(guest, hook)) }
            td { (space_name(guest, hook.space, spaces)) " · " (kinds_in_short(guest, hook.kinds)) }
            td { (last) }
        }
    }
}

fn tag(guest: &Guest, hook: &Webhook) -> Markup {
    let (word, class) = Health::of(hook).shown();
    html! { span class=(class) { (guest.reader.say(word)) } }
}

fn path(id: WebhookId) -> String {
    format!("{HOME}/{id}")
}

fn utc(guest: &Guest, at: Instant) -> String {
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    moment(guest, at, &utc)
}

fn space_name(guest: &Guest, space: Option<SpaceId>, spaces: &Spaces) -> String {
    let Some(space) = space else {
        return guest.reader.say("webhook-everywhere");
    };
    let name = spaces.iter().find(|(id, _)| *id == space);
    name.map_or_else(|| space.to_string(), |(_, name)| name.clone())
}

fn kinds_in_short(guest: &Guest, kinds: Option<Kinds>) -> String {
    match kinds {
        None => guest.reader.say("webhook-everything"),
        Some(kinds) => {
            let count = kinds.names().count();
            let count = [("count", count.into())];
            guest.reader.say_with("webhook-kinds", &count)
        }
    }
}

/// Where to and what of. The space of a webhook is chosen once, so it is asked only of a new one.
fn fields(
    guest: &Guest,
    hook: Option<&Webhook>,
    spaces: &Spaces,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let reader = &guest.reader;
    let problem = sent.map(|(_, problem)| problem);
    let draft = Draft::new(guest, sent);
    let now = hook.map_or("", |hook| hook.url.as_str());
    let address = Line {
        name: "url",
        label: reader.say("webhook-url"),
        kind: "url",
        value: draft.value("url", now),
        hint: draft
            .clash("url", now, now)
            .or_else(|| Some(reader.say("webhook-url-hint"))),
        required: true,
    };
    let kinds = hook.and_then(|hook| hook.kinds);
    let which = if kinds.is_some() { "some" } else { "all" };
    let chosen = |name: &str| kinds.is_some_and(|kinds| kinds.contains(name));
    let all = [("all", "webhook-everything"), ("some", "webhook-some")]
        .map(|(value, word)| (value.to_owned(), reader.say(word)));
    let everywhere = (String::new(), reader.say("webhook-everywhere"));
    let named = spaces
        .iter()
        .map(|(id, name)| (id.to_string(), name.clone()));
    html! {
        div.columns {
            (address.show(guest, problem))
            (draft.shown("url", [now]))
            @if hook.is_none() {
                (choice("space", &reader.say("space"), std::iter::once(everywhere).chain(named), &draft.value("space", "")))
            }
            (draft.choice("which", &reader.say("webhook-of"), all, which))
        }
        fieldset.chips.kinds { legend { (reader.say("webhook-which")) }
            @for name in Kinds::NAMES {
                label.chip {
                    input type="checkbox" name="events" value=(name) checked[draft.ticked("events", name, chosen(name))];
                    span { (reader.say(&format!("kind-{}", name.replace('_', "-")))) }
                }
            }
            (draft.shown("events", Kinds::NAMES.iter().copied().filter(|name| chosen(name))))
        }
    }
}

/// The kinds that a form names; none for everything, kinds to come included.
fn events_of(form: &Form) -> Option<Vec<String>> {
    (form.text("which") == "some").then(|| form.all("events").to_vec())
}

/// Makes one, and shows its secret.
pub(crate) async fn create(manager: Manager, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let made = async {
        let body = NewWebhookBody {
            url: form.text("url").trim().to_owned(),
            space: form.optional("space"),
            events: events_of(&form),
        };
        let wanted = body.parse()?;
        let keyed = form.write();
        let ask = || {
            let service = guest.service();
            service.create_webhook(admin, &keyed, wanted.clone())
        };
        write(ask).await.0
    };
    match made.await {
        Ok(seen) => one_with_secret(&manager, &seen.value).await,
        Err(failure) => {
            let problem = mendable(failure, guest, &form)?;
            listed(&manager, None, Told::wrong(&form, &problem)).await
        }
    }
}

async fn one_with_secret(manager: &Manager, made: &(Webhook, SigningSecret)) -> Shown {
    let (hook, secret) = made;
    let secret = MadeWebhookBody::show(hook, secret).secret;
    shown(manager, hook.id, None, Told::secret(&secret)).await
}

fn id_of(text: &str) -> Result<WebhookId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("webhook"))
}

/// One webhook: how it is doing, and all that can be done about it.
pub(crate) async fn show(
    manager: Manager,
    Path(hook): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    shown(&manager, id_of(&hook)?, query.as_deref(), Told::default()).await
}

async fn shown(manager: &Manager, id: WebhookId, query: Option<&str>, told: Told<'_>) -> Shown {
    let Manager { guest, admin, .. } = manager;
    let service = guest.service();
    let read = read(|consistency| service.webhook(admin, consistency, id)).await?;
    let spaces = spaces(guest).await?;
    let (reader, hook) = (&guest.reader, &read.seen.value);
    let own = path(id);
    let sent = told.by(&own);
    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        (done(guest, query))
        @if let Some(secret) = told.secret {
            div.banner.done role="status" {
                label.field { span { (reader.say("webhook-secret")) } input type="text" readonly value=(secret); }
                p { (reader.say("webhook-secret-once")) }
            }
        }
        p { a href=(HOME) { (icon("left")) " " (reader.say("webhooks")) } }
        div.page-head { h1.address { (hook.url.as_str()) } (tag(guest, hook)) }
        (health(guest, hook, &spaces))
        form.card.stack.settings method="post" action=(own) data-send {
            (guest.hidden())
            (Draft::new(guest, sent).version("version", hook.version))
            h2 { (reader.say("webhook-change")) }
            (trouble(guest, problem))
            (fields(guest, Some(hook), &spaces, sent))
            button.main { (reader.say("save")) }
        }
        (deeds(guest, hook, told))
    };
    let title = reader.say("webhooks");
    Ok(page(guest, Section::Webhooks, title, &main)
        .once(told.secret.is_some())
        .seen(read.seen.index, read.stale)
        .status(told.status())
        .show(guest))
}

/// How it is doing, in words.
fn health(guest: &Guest, hook: &Webhook, spaces: &Spaces) -> Markup {
    let reader = &guest.reader;
    let health = Health::of(hook);
    let bad = matches!(health, Health::Failing | Health::GaveUp);
    let since = utc(guest, hook.delivered_at.unwrap_or(hook.created_at));
    let (id, _) = health.shown();
    html! {
        div.verdict.bad[bad] {
            strong { (reader.say_with(&format!("{id}-title"), &[("since", since.into())])) }
            p { (reader.say(&format!("{id}-why"))) }
            @if let Some(failing) = &hook.failing {
                p {
                    (what_is_wrong(guest, failing.trouble)) " · "
                    (reader.say_with("webhook-tries", &[("count", failing.attempts.into()), ("at", utc(guest, failing.tried_at).into())]))
                    @if let Some(at) = failing.retry_at.filter(|_| hook.state == State::Active) {
                        " · " (reader.say_with("webhook-next", &[("at", utc(guest, at).into())]))
                    }
                }
            }
        }
        dl.strip {
            div { dt { (reader.say("webhook-delivered")) } dd { (hook.delivered) } }
            div { dt { (reader.say("webhook-worked-off")) } dd { (mesto_booking::ids::MessageId::from_number(hook.cursor).origin().0) } }
            div { dt { (reader.say("space")) } dd { (space_name(guest, hook.space, spaces)) } }
            @if let Some(until) = hook.old_secret_until {
                div { dt { (reader.say("webhook-old-secret")) } dd { (utc(guest, until)) } }
            }
        }
    }
}

fn what_is_wrong(guest: &Guest, trouble: Trouble) -> String {
    let reader = &guest.reader;
    match trouble {
        Trouble::Answered { status } => {
            reader.say_with("webhook-answered", &[("status", status.to_string().into())])
        }
        Trouble::Unresolved => reader.say("webhook-unresolved"),
        Trouble::Forbidden => reader.say("webhook-forbidden"),
        Trouble::Unreachable => reader.say("webhook-unreachable"),
        Trouble::Tls => reader.say("webhook-tls"),
        Trouble::TimedOut => reader.say("webhook-timed-out"),
    }
}

/// What can be done about it besides changing it.
fn deeds(guest: &Guest, hook: &Webhook, told: Told<'_>) -> Markup {
    let reader = &guest.reader;
    let own = path(hook.id);
    let press = |deed: &str, word: &str, class: &str| {
        html! {
            form method="post" action=(format!("{own}/{deed}")) data-send {
                (guest.hidden())
                button class=(class) { (reader.say(word)) }
            }
        }
    };
    let asked = |deed: &str, name, label: &str, otherwise: String, hint: &str, word: &str| {
        let action = format!("{own}/{deed}");
        let sent = told.by(&action);
        let problem = sent.map(|(_, problem)| problem);
        let line = Line {
            name,
            label: reader.say(label),
            kind: "number",
            value: sent.map_or(otherwise, |(form, _)| form.text(name)),
            hint: Some(reader.say(hint)),
            required: true,
        };
        html! {
            form.card.stack method="post" action=(action) data-send {
                (guest.hidden())
                h2 { (reader.say(&format!("webhook-{deed}"))) }
                (trouble(guest, problem))
                (line.show(guest, problem))
                button { (reader.say(word)) }
            }
        }
    };
    let hours = WEBHOOK_OVERLAP_HOURS_DEFAULT.to_string();
    let index = mesto_booking::ids::MessageId::from_number(hook.cursor)
        .origin()
        .0;
    html! {
        div.actions {
            @if hook.state == State::Active {
                (press("ping", "webhook-ping", ""))
                (press("off", "webhook-off", ""))
            } @else {
                (press("on", "webhook-on", "main"))
            }
            details.sure { summary.grave { (reader.say("webhook-remove")) }
                p.hint { (reader.say("webhook-remove-why")) }
                (press("remove", "webhook-remove-sure", "danger"))
            }
        }
        div.cards {
            (asked("rotate", "overlap_hours", "webhook-overlap", hours, "webhook-overlap-hint", "webhook-rotate-do"))
            (asked("replay", "from_index", "webhook-from", index.to_string(), "webhook-from-hint", "webhook-replay-do"))
        }
    }
}

/// What came of a form of one webhook's page: another page, or this one with what is wrong.
async fn settled<T>(
    manager: &Manager,
    id: WebhookId,
    form: &Form,
    outcome: Result<T, Failure>,
    word: &str,
) -> Shown {
    match outcome {
        Ok(_) => Ok(go(&format!("{}?done={word}", path(id)), Vec::new())),
        Err(failure) => {
            let problem = mendable(failure, &manager.guest, form)?;
            shown(manager, id, None, Told::wrong(form, &problem)).await
        }
    }
}

/// Changes one, if it is as it was when the form was shown.
pub(crate) async fn change(manager: Manager, Path(hook): Path<String>, form: Form) -> Shown {
    let id = id_of(&hook)?;
    let patch = WebhookPatch {
        url: Some(form.text("url").trim().to_owned()),
        events: Some(events_of(&form)),
        enabled: None,
    };
    let changed = match patch.parse(form.text("version").parse().ok()) {
        Ok(change) => apply(&manager, id, &form, &change).await,
        Err(failure) => Err(failure),
    };
    settled(&manager, id, &form, changed, "saved").await
}

async fn apply(
    manager: &Manager,
    id: WebhookId,
    form: &Form,
    change: &WebhookChange,
) -> Result<(), Failure> {
    let Manager { guest, admin, .. } = manager;
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.change_webhook(admin, &keyed, id, change.clone())
    };
    write(ask).await.0.map(|_| ())
}

/// Gives one a new secret, and shows it.
pub(crate) async fn rotate(manager: Manager, Path(hook): Path<String>, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let id = id_of(&hook)?;
    let rotated = async {
        let mut wrong = Vec::new();
        let overlap_hours = number(&form, "overlap_hours", &mut wrong);
        all_good(wrong)?;
        let hours = RotateBody { overlap_hours }.parse()?;
        let keyed = form.write();
        let ask = || {
            let service = guest.service();
            service.rotate_webhook_secret(admin, &keyed, id, hours)
        };
        write(ask).await.0
    };
    match rotated.await {
        Ok(seen) => one_with_secret(&manager, &seen.value).await,
        Err(failure) => settled::<()>(&manager, id, &form, Err(failure), "").await,
    }
}

/// Has one go on from a log index.
pub(crate) async fn replay(manager: Manager, Path(hook): Path<String>, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let id = id_of(&hook)?;
    let replayed = async {
        let mut wrong = Vec::new();
        let from_index = number(&form, "from_index", &mut wrong);
        all_good(wrong)?;
        let missing = || Failure::field("/from_index", "missing", "say from where on");
        let from_index = from_index.ok_or_else(missing)?;
        let index = ReplayBody { from_index }.parse()?;
        let keyed = form.write();
        let ask = || {
            let service = guest.service();
            service.replay_webhook(admin, &keyed, id, index)
        };
        write(ask).await.0
    };
    settled(&manager, id, &form, replayed.await, "replayed").await
}

/// What has a button of its own: on, off, a try, and away.
pub(crate) async fn decide(
    manager: Manager,
    Path((hook, deed)): Path<(String, String)>,
    form: Form,
) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let id = id_of(&hook)?;
    let (service, keyed) = (guest.service(), form.write());
    let own = |word: &str| format!("{}?done={word}", path(id));
    match deed.as_str() {
        "on" | "off" => {
            let enabled = deed == "on";
            let change = WebhookChange {
                url: None,
                kinds: None,
                enabled: Some(enabled),
                expected_version: None,
            };
            let word = if enabled { "on" } else { "off" };
            pressed(guest, &form, own(word), || {
                service.change_webhook(admin, &keyed, id, change.clone())
            })
            .await
        }
        "ping" => {
            pressed(guest, &form, own("pinged"), || {
                service.ping_webhook(admin, &keyed, id)
            })
            .await
        }
        "remove" => {
            pressed(guest, &form, format!("{HOME}?done=removed"), || {
                service.delete_webhook(admin, &keyed, id)
            })
            .await
        }
        _ => Err(Failure::NotFound("page").into()),
    }
}
