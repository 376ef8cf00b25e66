//! The audit log page: ledger records with filters, and the state of their hash chain.

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_api::{extract::address_in_query, wire::Cursor};
use mesto_booking::{
    Actor,
    accounts::{account::User, identity::Identity},
    ids::{BookingId, HallId, UserId},
    ledger::{EventKind, Walked},
    query::Place,
    spaces::removal::Target,
    text::TimeZoneName,
};
use mesto_service::{
    Failure,
    reports::audit::{ActorFilter, AuditQuery, Proof, ShownRecord},
};

use super::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        calls::read, context::PageContext, dates, i18n, ignored_parameters::IgnoredParams, links,
    },
};

const PAGE: usize = 50;
/// The filters and cursor in the query string.
#[derive(Default)]
struct ListParams {
    actor: String,
    account: String,
    booking: Option<BookingId>,
    kind: String,
    before: Option<Place>,
    ignored: IgnoredParams,
}

impl ListParams {
    fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "actor" => params.actor = address_in_query(value.trim()),
                "account" => params.account = address_in_query(value.trim()),
                "booking" => {
                    let known: Option<BookingId> = value.trim().parse().ok();
                    params.booking = params.ignored.known("audit-booking", &value, known);
                }
                "kind" => {
                    let known = EventKind::is_name(&value).then(|| value.to_string());
                    let known = params.ignored.known("audit-what", &value, known);
                    params.kind = known.unwrap_or_default();
                }
                "before" => params.before = value.parse().ok().map(|Cursor(place)| place),
                _ => {}
            }
        }
        params
    }

    fn wanted(&self) -> AuditQuery {
        let given = |text: &str| Some(text.to_owned()).filter(|text| !text.is_empty());
        AuditQuery {
            space: None,
            actor: given(&self.actor).map(|actor| match actor.as_str() {
                "operator" => ActorFilter::Operator,
                "system" => ActorFilter::System,
                _ => ActorFilter::User(actor),
            }),
            account: given(&self.account),
            booking: self.booking,
            kind: given(&self.kind),
            from: None,
            to: None,
            before: self.before,
            limit: PAGE,
        }
    }

    fn link(&self, before: Place) -> String {
        let pairs = [
            ("actor", self.actor.clone()),
            ("account", self.account.clone()),
            (
                "booking",
                self.booking.map(|id| id.to_string()).unwrap_or_default(),
            ),
            ("kind", self.kind.clone()),
            ("before", Cursor(before).to_string()),
        ];
        let given = pairs.into_iter().filter(|(_, value)| !value.is_empty());
        links::with_query("/admin/audit", given)
    }
}

pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let params = ListParams::parse(query.as_deref().unwrap_or(""));
    let wanted = params.wanted();
    let service = ctx.service();
    let proof =
        read(|consistency| service.verify_ledger(admin, consistency, Walked::START)).await?;
    let found = read(|consistency| service.audit(admin, consistency, &wanted)).await;
    let (records, next, nobody) = match found {
        Ok(read) => (read.indexed.value.items, read.indexed.value.next, false),
        Err(Failure::NotFound("user")) => (Vec::new(), None, true),
        Err(failure) => return Err(failure.into()),
    };
    let locale = &ctx.locale;
    let main = html! {
        div.page-head { h1 { (locale.t("admin-audit")) } }
        (chain(ctx, &proof.indexed.value))
        (filters(ctx, &params))
        (params.ignored.show(locale))
        @if records.is_empty() { p.lead { (locale.t(if nobody { "user-unknown" } else { "empty-filtered" })) } }
        @else {
            div.scroll { table.list {
                thead { tr {
                    th scope="col" { (locale.t("audit-what")) } th scope="col" { (locale.t("audit-when")) } th scope="col" { (locale.t("audit-who")) }
                    th scope="col" { (locale.t("audit-about")) } th scope="col" { (locale.t("audit-place")) } th scope="col" { (locale.t("audit-chain")) }
                } }
                tbody { @for record in &records { (row(ctx, record)) } }
            } }
        }
        @if let Some(next) = next { p.actions { a.button href=(params.link(next)) { (locale.t("more")) } } }
    };
    Ok(page(ctx, Section::Audit, locale.t("admin-audit"), &main)
        .at_index(proof.indexed.index, proof.stale)
        .show(ctx))
}

/// Returns the translated name of an event kind, or its own name if there is no translation.
fn kind(ctx: &PageContext, name: &str) -> String {
    let id = format!("kind-{}", name.replace('_', "-"));
    i18n::translate_if_known(ctx.locale.language, &id).unwrap_or_else(|| name.replace('_', " "))
}

/// Renders the end of the chain, and whether the verified part is intact.
fn chain(ctx: &PageContext, proof: &Proof) -> Markup {
    let locale = &ctx.locale;
    let (id, records) = match &proof.walked {
        Err(_) => ("chain-broken", 0),
        Ok(walked) if proof.complete => ("chain-whole", walked.records),
        Ok(walked) => ("chain-so-far", walked.records),
    };
    let with = [("count", records.into())];
    html! {
        div.verdict.bad[proof.walked.is_err()] {
            strong { (locale.t_with(id, &with)) }
            p { (locale.t("chain-head")) " " code.hash { (proof.head.chain) } }
            p.fine { (locale.t("chain-why")) }
        }
    }
}

fn filters(ctx: &PageContext, params: &ListParams) -> Markup {
    let locale = &ctx.locale;
    let any = std::iter::once((String::new(), locale.t("any")));
    let kinds = EventKind::names().map(|name| (name.to_owned(), kind(ctx, name)));
    html! {
        form.filter method="get" action="/admin/audit" {
            (super::inputs::choice("kind", &locale.t("audit-what"), any.chain(kinds), &params.kind))
            label.field { span { (locale.t("audit-actor")) } input type="search" name="actor" value=(params.actor) autocomplete="off"; }
            label.field { span { (locale.t("audit-account")) } input type="search" name="account" value=(params.account) autocomplete="off"; }
            label.field { span { (locale.t("audit-booking")) } input type="search" name="booking" value=[params.booking] autocomplete="off"; }
            button { (locale.t("show")) }
        }
    }
}

/// Whether the event is a user's action from before sign-in, which the system performs on the user's behalf.
const fn is_by_its_owner(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Identity(
            Identity::Registered { .. }
                | Identity::SessionOpened { .. }
                | Identity::PasswordReset { .. }
                | Identity::EmailVerified { .. }
                | Identity::Linked { .. }
        )
    )
}

/// An account by its address; one that was erased by its id.
fn named(id: UserId, user: Option<&User>) -> String {
    let email = user.and_then(|user| user.email.as_ref());
    email.map_or_else(|| id.to_string(), ToString::to_string)
}

/// Renders the subjects of a record, with links to them.
fn about(ctx: &PageContext, shown: &ShownRecord) -> Vec<Markup> {
    let kind = &shown.record.event.kind;
    let link = |to: String, name: &dyn std::fmt::Display| html! { a href=(to) { (name) } };
    let mut parts = Vec::new();
    if let Some(booking) = kind.booking() {
        parts.push(link(format!("/bookings/{booking}"), &booking));
    }
    if let Some(account) = kind.account() {
        let name = named(account, shown.account.as_ref());
        let email = shown.account.as_ref().and_then(|user| user.email.as_ref());
        parts.push(match email {
            Some(email) => link(
                links::with_query("/admin/users", [("email", email.to_string())]),
                &name,
            ),
            None => html! { (name) },
        });
    }
    if let Some((slug, space)) = &shown.space {
        let home = format!("/admin/spaces/{slug}");
        let hall = |id: HallId| format!("{home}/halls/{id}");
        match kind {
            EventKind::DeskChanged { .. }
            | EventKind::Archived(Target::Desk(_))
            | EventKind::Restored(Target::Desk(_)) => {
                let desk = shown.desk.as_ref();
                parts.extend(desk.map(|desk| link(hall(desk.hall), &desk.label)));
            }
            EventKind::HallChanged { hall: id }
            | EventKind::Archived(Target::Hall(id))
            | EventKind::Restored(Target::Hall(id)) => {
                parts.extend(shown.hall.as_ref().map(|name| link(hall(*id), name)));
            }
            _ => {}
        }
        if kind.booking().is_none() {
            parts.push(link(home, space));
        }
    }
    match kind {
        EventKind::Identity(Identity::SettingsChanged { version }) => {
            let with = [("version", version.to_string().into())];
            let version = ctx.locale.t_with("audit-version", &with);
            parts.push(link("/admin/settings".to_owned(), &version));
        }
        EventKind::Identity(
            Identity::ProviderSaved { provider } | Identity::Linked { provider, .. },
        ) => {
            parts.push(link(
                format!("/admin/identity-providers/{provider}"),
                provider,
            ));
        }
        EventKind::Identity(Identity::ProviderDeleted { provider }) => {
            parts.push(html! { (provider) });
        }
        EventKind::Deleted(Target::Space(id)) => parts.push(html! { (id) }),
        EventKind::Deleted(Target::Hall(id)) => parts.push(html! { (id) }),
        EventKind::Deleted(Target::Desk(id)) => parts.push(html! { (id) }),
        EventKind::Webhook(event) => {
            let id = event.webhook;
            parts.push(link(format!("/admin/webhooks/{id}"), &id));
        }
        _ => {}
    }
    parts
}

fn row(ctx: &PageContext, shown: &ShownRecord) -> Markup {
    let locale = &ctx.locale;
    let event = &shown.record.event;
    // The list mixes records of several spaces and of none, so it shows all times in UTC.
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let who = match event.actor {
        Actor::Operator => locale.t("audit-operator"),
        Actor::System => match event
            .kind
            .account()
            .filter(|_| is_by_its_owner(&event.kind))
        {
            Some(id) => named(id, shown.account.as_ref()),
            None => locale.t("audit-system"),
        },
        Actor::Member(id) => named(id, shown.user.as_ref()),
    };
    let chain = shown.record.chain.to_string();
    html! {
        tr {
            th scope="row" { (kind(ctx, event.kind.name())) }
            td { (dates::local_date(event.at, &utc)) ", " (locale.time(event.at, &utc)) }
            td { (who) }
            td { @for (number, part) in about(ctx, shown).iter().enumerate() { @if number > 0 { ", " } (part) } }
            td { (event.index) "." (event.ordinal) }
            td { code title=(chain) { (chain.get(..10).unwrap_or(&chain)) } }
        }
    }
}
