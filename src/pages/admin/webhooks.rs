//! The webhook pages: the list, delivery health, and every action that the API has.
//!
//! A secret is shown once, in the response to the form that created it. No URL ever contains it.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::{
    problem::Problem,
    webhooks::wire::{MadeWebhookBody, NewWebhookBody, ReplayBody, RotateBody, WebhookPatch},
};
use mesto_booking::Instant;
use mesto_booking::model::{
    DeliveryFailure, EventKinds, MAX_OVERLAP_MS, MAX_URL_BYTES, SigningSecret, Webhook,
    WebhookState,
};
use mesto_booking::values::{Change, HOUR_MS, MessageId, SpaceId, TimeZoneName, WebhookId};
use mesto_service::Failure;
use mesto_service::shared::WEBHOOK_OVERLAP_HOURS_DEFAULT;
use mesto_service::use_cases::WebhookChange;

use super::{
    blocks::moment,
    context::AdminContext,
    done,
    inputs::{number, require_valid},
    layout::{Section, page},
};
use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{all_spaces, read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
        layout::icon,
        path::{PathId, parse_id},
    },
};

/// More webhooks than a cluster can have, so the list needs no second page.
const PAGE: usize = 100;
const HOME: &str = "/admin/webhooks";

/// How a webhook is doing, as far as deliveries have shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum WebhookHealth {
    /// Nothing was delivered yet, and nothing went wrong: nobody knows whether it works.
    Untried,
    /// The last delivery went well.
    Healthy,
    /// The last attempts failed, and delivery is being retried.
    Failing,
    /// An administrator has switched it off.
    Paused,
    /// It switched itself off.
    GaveUp,
}

impl WebhookHealth {
    const fn of(hook: &Webhook) -> Self {
        match hook.state {
            WebhookState::Paused => Self::Paused,
            WebhookState::Disabled => Self::GaveUp,
            WebhookState::Active if hook.failing.is_some() => Self::Failing,
            WebhookState::Active if hook.delivered == 0 => Self::Untried,
            WebhookState::Active => Self::Healthy,
        }
    }

    /// The id of the message that names it, and the classes of its tag.
    const fn appearance(self) -> (&'static str, &'static str) {
        match self {
            Self::Untried => ("webhook-untried", "tag"),
            Self::Healthy => ("webhook-well", "tag free"),
            Self::Failing => ("webhook-failing", "tag bad"),
            Self::Paused => ("webhook-paused", "tag"),
            Self::GaveUp => ("webhook-gave-up", "tag bad"),
        }
    }
}

/// The result of the form that was just submitted.
#[derive(Default, Clone, Copy)]
struct FormResult<'a> {
    secret: Option<&'a str>,
    sent: Option<(&'a Form, &'a Problem)>,
}

impl<'a> FormResult<'a> {
    fn secret(secret: &'a str) -> Self {
        Self { secret: Some(secret), sent: None }
    }

    fn refused(form: &'a Form, problem: &'a Problem) -> Self {
        Self { secret: None, sent: Some((form, problem)) }
    }

    /// Returns the submitted form and its problem, if the form was posted to this path.
    fn posted_to(self, path: &str) -> Option<(&'a Form, &'a Problem)> {
        self.sent.filter(|(form, _)| form.path() == path)
    }

    fn problem(self) -> Option<&'a Problem> {
        self.sent.map(|(_, problem)| problem)
    }
}

/// The names of spaces, by id.
type Spaces = Vec<(SpaceId, String)>;

async fn spaces(ctx: &PageContext) -> Result<Spaces, PageError> {
    let read = all_spaces(ctx).await?;
    let spaces = read.indexed.value.iter();
    Ok(spaces.map(|space| (space.id, space.details.name.to_string())).collect())
}

/// The list, and the form of a new one.
pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    list_page(&admin_ctx, FormResult::default()).await
}

async fn list_page(admin_ctx: &AdminContext, result: FormResult<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let hooks = read(|consistency| service.webhooks(admin, consistency, None, PAGE)).await?;
    let spaces = spaces(ctx).await?;

    let locale = &ctx.locale;
    let shown = &hooks.indexed.value.items;
    let main = html! {
        div.page-head { h1 { (locale.t("webhooks")) } }
        p.lead { (locale.t("webhooks-why")) }

        @if !shown.is_empty() {
            div.scroll {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("webhook-url")) }
                            th scope="col" { (locale.t("state")) }
                            th scope="col" { (locale.t("webhook-of")) }
                            th scope="col" { (locale.t("webhook-last")) }
                        }
                    }
                    tbody { @for hook in shown { (row(ctx, hook, &spaces)) } }
                }
            }
        }

        details.card.new open[shown.is_empty() || result.sent.is_some()] {
            summary { (locale.t("webhook-new")) }
            form.stack method="post" action=(HOME) data-send {
                (ctx.hidden_fields())
                (alert(ctx, result.posted_to(HOME).map(|(_, problem)| problem)))
                (fields(ctx, None, &spaces, result.posted_to(HOME)))
                button.main { (locale.t("webhook-make")) }
            }
        }
    };

    Ok(page(ctx, Section::Webhooks, locale.t("webhooks"), &main)
        .as_of(&hooks)
        .status_of(result.problem())
        .show(ctx))
}

fn row(ctx: &PageContext, hook: &Webhook, spaces: &Spaces) -> Html {
    let locale = &ctx.locale;
    let last = hook
        .delivered_at
        .map_or_else(|| locale.t("webhook-never"), |at| format!("{} UTC", utc(ctx, at)));
    html! {
        tr {
            th scope="row" { a.address href=(path(hook.id)) { (hook.url.as_str()) } }
            td { (tag(ctx, hook)) }
            td { (space_name(ctx, hook.space, spaces)) " · " (kinds_in_short(ctx, hook.kinds)) }
            td { (last) }
        }
    }
}

fn tag(ctx: &PageContext, hook: &Webhook) -> Html {
    let (word, class) = WebhookHealth::of(hook).appearance();
    html! { span class=(class) { (ctx.locale.t(word)) } }
}

fn path(id: WebhookId) -> String {
    format!("{HOME}/{id}")
}

fn utc(ctx: &PageContext, at: Instant) -> String {
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    moment(ctx, at, &utc)
}

fn space_name(ctx: &PageContext, space: Option<SpaceId>, spaces: &Spaces) -> String {
    let Some(space) = space else {
        return ctx.locale.t("webhook-everywhere");
    };
    let name = spaces.iter().find(|(id, _)| *id == space);
    name.map_or_else(|| space.to_string(), |(_, name)| name.clone())
}

fn kinds_in_short(ctx: &PageContext, kinds: Option<EventKinds>) -> String {
    match kinds {
        None => ctx.locale.t("webhook-everything"),
        Some(kinds) => {
            let count = kinds.names().count();
            let count = [("count", count.into())];
            ctx.locale.t_with("webhook-kinds", &count)
        }
    }
}

/// Renders the fields for the destination and the events. A webhook's space cannot change, so only
/// the form for a new webhook asks for it.
fn fields(
    ctx: &PageContext,
    hook: Option<&Webhook>,
    spaces: &Spaces,
    sent: Option<(&Form, &Problem)>,
) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let draft = Draft::new(ctx, sent);

    let url = hook.map_or("", |hook| hook.url.as_str());
    let typed_length = sent.map_or(0, |(form, _)| form.text("url").trim().len());
    let too_long = (typed_length > MAX_URL_BYTES)
        .then(|| locale.t_with("field-expected-length", &[("max", MAX_URL_BYTES.into())]));
    let address = Field::input("url", "url", locale.t("webhook-url"))
        .hint(locale.t("webhook-url-hint"))
        .required(true)
        .error(too_long);

    let kinds = hook.and_then(|hook| hook.kinds);
    let which = if kinds.is_some() { "some" } else { "all" };
    let chosen = |name: &str| kinds.is_some_and(|kinds| kinds.contains(name));
    let which_options = [("all", "webhook-everything"), ("some", "webhook-some")]
        .map(|(value, word)| (value.to_owned(), locale.t(word)));
    let everywhere = (String::new(), locale.t("webhook-everywhere"));
    let named = spaces.iter().map(|(id, name)| (id.to_string(), name.clone()));

    let spaces = std::iter::once(everywhere).chain(named);
    let space = Field::select("space", locale.t("space"), spaces, &draft.value("space", ""));

    let events = html! {
        @for name in EventKinds::NAMES {
            label.chip {
                input type="checkbox" name="events" value=(name)
                    checked[draft.ticked("events", name, chosen(name))];
                span { (locale.t(&format!("kind-{}", name.replace('_', "-")))) }
            }
        }
        (draft.shown("events", EventKinds::NAMES.iter().copied().filter(|name| chosen(name))))
    };
    let events = Field::group("events", locale.t("webhook-which"), events)
        .attribute("class", "chips")
        .class("kinds");

    html! {
        div.columns {
            (draft.field(address, url))
            @if hook.is_none() { (space.show(ctx, problem)) }
            (draft.choice("which", &locale.t("webhook-of"), which_options, which))
        }
        (events.show(ctx, problem))
    }
}

/// Returns the event kinds that a form selects, or `None` for all kinds, including future ones.
fn events_of(form: &Form) -> Option<Vec<String>> {
    (form.text("which") == "some").then(|| form.all("events").to_vec())
}

/// Creates a webhook, and shows its secret.
pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let made = async {
        let body = NewWebhookBody {
            url: form.text("url").trim().to_owned(),
            space: form.optional("space"),
            events: events_of(&form),
        };
        let wanted = body.parse()?;

        let call = || ctx.service().create_webhook(admin, form.write(), wanted.clone());
        with_retries(call).await
    };

    match made.await {
        Ok(indexed) => page_with_secret(&admin_ctx, &indexed.value).await,
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            list_page(&admin_ctx, FormResult::refused(&form, &problem)).await
        }
    }
}

async fn page_with_secret(admin_ctx: &AdminContext, made: &(Webhook, SigningSecret)) -> PageResult {
    let (hook, secret) = made;
    let secret = MadeWebhookBody::show(hook, secret).secret;
    webhook_page(admin_ctx, hook.id, FormResult::secret(&secret)).await
}

/// A webhook's page: its health, its settings and its actions.
pub(crate) async fn show(admin_ctx: AdminContext, hook: PathId<WebhookId>) -> PageResult {
    webhook_page(&admin_ctx, hook.parse()?, FormResult::default()).await
}

async fn webhook_page(
    admin_ctx: &AdminContext,
    id: WebhookId,

    result: FormResult<'_>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.webhook(admin, consistency, id)).await?;
    let spaces = spaces(ctx).await?;

    let locale = &ctx.locale;
    let hook = &read.indexed.value;
    let own_path = path(id);
    let sent = result.posted_to(&own_path);
    let problem = sent.map(|(_, problem)| problem);
    let main = html! {
        @if let Some(secret) = result.secret {
            div.banner.done role="status" {
                (Field::text("secret", locale.t("webhook-secret"))
                    .value(secret)
                    .flag("readonly", true)
                    .show(ctx, None))
                p { (locale.t("webhook-secret-once")) }
            }
        }

        p { a href=(HOME) { (icon("left")) " " (locale.t("webhooks")) } }
        div.page-head { h1.address { (hook.url.as_str()) } (tag(ctx, hook)) }
        (health(ctx, hook, &spaces))

        form.card.stack.settings method="post" action=(own_path) data-send {
            (ctx.hidden_fields())
            (Draft::new(ctx, sent).version("version", hook.version))
            h2 { (locale.t("webhook-change")) }
            (alert(ctx, problem))
            (fields(ctx, Some(hook), &spaces, sent))
            button.main { (locale.t("save")) }
        }
        (actions(ctx, hook, result))
    };

    let title = locale.t("webhooks");
    Ok(page(ctx, Section::Webhooks, title, &main)
        .once(result.secret.is_some())
        .as_of(&read)
        .status_of(result.problem())
        .show(ctx))
}

/// Renders how deliveries are going, and their figures.
fn health(ctx: &PageContext, hook: &Webhook, spaces: &Spaces) -> Html {
    let locale = &ctx.locale;
    let health = WebhookHealth::of(hook);
    let is_bad = matches!(health, WebhookHealth::Failing | WebhookHealth::GaveUp);
    let since = utc(ctx, hook.delivered_at.unwrap_or(hook.created_at));
    let (id, _) = health.appearance();

    html! {
        div.verdict.bad[is_bad] {
            strong { (locale.t_with(&format!("{id}-title"), &[("since", since.into())])) }
            p { (locale.t(&format!("{id}-why"))) }
            @if let Some(failing) = &hook.failing {
                p {
                    (failure_reason(ctx, failing.trouble)) " · "
                    (locale.t_with(
                        "webhook-tries",
                        &[
                            ("count", failing.attempts.into()),
                            ("at", utc(ctx, failing.tried_at).into()),
                        ],
                    ))
                    @if hook.state == WebhookState::Active && let Some(at) = failing.retry_at {
                        " · " (locale.t_with("webhook-next", &[("at", utc(ctx, at).into())]))
                    }
                }
            }
        }

        dl.strip {
            div { dt { (locale.t("webhook-delivered")) } dd { (hook.delivered) } }
            div {
                dt { (locale.t("webhook-worked-off")) }
                dd { (cursor_index(hook)) }
            }
            div { dt { (locale.t("space")) } dd { (space_name(ctx, hook.space, spaces)) } }
            @if let Some(until) = hook.old_secret_until {
                div { dt { (locale.t("webhook-old-secret")) } dd { (utc(ctx, until)) } }
            }
        }
    }
}

/// The log index of a webhook's cursor, which is how far delivery has come.
fn cursor_index(hook: &Webhook) -> u64 {
    MessageId::from_number(hook.cursor).origin().0
}

fn failure_reason(ctx: &PageContext, failure: DeliveryFailure) -> String {
    let locale = &ctx.locale;
    match failure {
        DeliveryFailure::Answered { status } => {
            locale.t_with("webhook-answered", &[("status", status.to_string().into())])
        }
        DeliveryFailure::Unresolved => locale.t("webhook-unresolved"),
        DeliveryFailure::Forbidden => locale.t("webhook-forbidden"),
        DeliveryFailure::Unreachable => locale.t("webhook-unreachable"),
        DeliveryFailure::Tls => locale.t("webhook-tls"),
        DeliveryFailure::TimedOut => locale.t("webhook-timed-out"),
    }
}

/// Renders the webhook's actions other than editing.
fn actions(ctx: &PageContext, hook: &Webhook, result: FormResult<'_>) -> Html {
    let locale = &ctx.locale;
    let own_path = path(hook.id);
    let button = |action: &str, word: &str, class: &str| {
        html! {
            form method="post" action=(format!("{own_path}/{action}")) data-send {
                (ctx.hidden_fields())
                button class=(class) { (locale.t(word)) }
            }
        }
    };

    let number_form = |action: &str, name, label: &str, default: String, hint: &str, word: &str| {
        let path = format!("{own_path}/{action}");
        let sent = result.posted_to(&path);
        let problem = sent.map(|(_, problem)| problem);
        let field = Field::input("number", name, locale.t(label))
            .value(sent.map_or(default, |(form, _)| form.text(name)))
            .hint(locale.t(hint))
            .required(true);
        html! {
            form.card.stack method="post" action=(path) data-send {
                (ctx.hidden_fields())
                h2 { (locale.t(&format!("webhook-{action}"))) }
                (alert(ctx, problem))
                (field.show(ctx, problem))
                button { (locale.t(word)) }
            }
        }
    };

    let hours = WEBHOOK_OVERLAP_HOURS_DEFAULT.to_string();
    let index = cursor_index(hook);

    html! {
        div.actions {
            @if hook.state == WebhookState::Active {
                (button("ping", "webhook-ping", ""))
                (button("off", "webhook-off", ""))
            } @else {
                (button("on", "webhook-on", "main"))
            }
            details.sure {
                summary.grave { (locale.t("webhook-remove")) }
                p.hint { (locale.t("webhook-remove-why")) }
                (button("remove", "webhook-remove-sure", "danger"))
            }
        }

        div.cards {
            (number_form(
                "rotate",
                "overlap_hours",
                "webhook-overlap",
                hours,
                "webhook-overlap-hint",
                "webhook-rotate-do",
            ))
            (number_form(
                "replay",
                "from_index",
                "webhook-from",
                index.to_string(),
                "webhook-from-hint",
                "webhook-replay-do",
            ))
        }
    }
}

/// Responds to a form on a webhook's page: redirects on success, or shows the page with the error.
async fn result_page<T>(
    admin_ctx: &AdminContext,
    id: WebhookId,
    form: &Form,
    outcome: Result<T, Failure>,
    word: &str,
) -> PageResult {
    match outcome {
        Ok(_) => Ok(done(&admin_ctx.ctx, word).at(&admin_ctx.ctx, &path(id), "")),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            webhook_page(admin_ctx, id, FormResult::refused(form, &problem)).await
        }
    }
}

/// Changes a webhook, if it still has the version that the form showed.
pub(crate) async fn change(
    admin_ctx: AdminContext,
    hook: PathId<WebhookId>,
    form: Form,
) -> PageResult {
    let id = hook.parse()?;
    let patch = WebhookPatch {
        url: Some(form.text("url").trim().to_owned()),
        events: Change::to(events_of(&form)),
        enabled: None,
    };

    let changed = match patch.parse(form.text("version").parse().ok()) {
        Ok(change) => apply(&admin_ctx, id, &form, &change).await,
        Err(failure) => Err(failure),
    };
    result_page(&admin_ctx, id, &form, changed, "saved").await
}

async fn apply(
    admin_ctx: &AdminContext,
    id: WebhookId,
    form: &Form,
    change: &WebhookChange,
) -> Result<(), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let call = || ctx.service().change_webhook(admin, form.write(), id, change.clone());
    with_retries(call).await.map(|_| ())
}

/// Gives a webhook a new secret, and shows it.
pub(crate) async fn rotate(
    admin_ctx: AdminContext,
    hook: PathId<WebhookId>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = hook.parse()?;

    let rotated = async {
        let mut wrong = Vec::new();
        let hours_max = u16::try_from(MAX_OVERLAP_MS / HOUR_MS).expect("a few days");
        let overlap_hours = number(&form, "overlap_hours", 0..=hours_max, &mut wrong);
        require_valid(wrong)?;
        let hours = RotateBody { overlap_hours }.parse()?;

        let call = || ctx.service().rotate_webhook_secret(admin, form.write(), id, hours);
        with_retries(call).await
    };

    match rotated.await {
        Ok(indexed) => page_with_secret(&admin_ctx, &indexed.value).await,
        Err(failure) => result_page::<()>(&admin_ctx, id, &form, Err(failure), "").await,
    }
}

/// Replays a webhook from a log index.
pub(crate) async fn replay(
    admin_ctx: AdminContext,
    hook: PathId<WebhookId>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = hook.parse()?;

    let replayed = async {
        let mut wrong = Vec::new();
        let from_index = number(&form, "from_index", mesto_api::extract::LOG_INDEXES, &mut wrong);
        require_valid(wrong)?;
        let missing = || Failure::field("/from_index", "missing", "say from where on");
        let from_index = from_index.ok_or_else(missing)?;
        let index = ReplayBody { from_index }.parse()?;

        let call = || ctx.service().replay_webhook(admin, form.write(), id, index);
        with_retries(call).await
    };

    result_page(&admin_ctx, id, &form, replayed.await, "replayed").await
}

/// Handles the actions that have their own button: enable, disable, test and delete.
pub(crate) async fn decide(
    admin_ctx: AdminContext,
    Path((hook, action)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let id = parse_id(&hook)?;
    let service = ctx.service();
    let write = form.write();

    match action.as_str() {
        "on" | "off" => {
            let enabled = action == "on";
            let change = WebhookChange {
                url: None,
                kinds: Change::Keep,
                enabled: Some(enabled),
                expected_version: None,
            };
            let word = if enabled { "on" } else { "off" };
            form.submit(ctx, || service.change_webhook(admin, write, id, change.clone())).await?;
            Ok(done(ctx, word).at(ctx, &path(id), ""))
        }
        "ping" => {
            form.submit(ctx, || service.ping_webhook(admin, write, id)).await?;
            Ok(done(ctx, "pinged").at(ctx, &path(id), ""))
        }
        "remove" => {
            form.submit(ctx, || service.delete_webhook(admin, write, id)).await?;
            Ok(done(ctx, "removed").at(ctx, HOME, ""))
        }
        _ => Err(Failure::NotFound("page").into()),
    }
}
