//! The audit log page: ledger records with filters, and the state of their hash chain.

mod sentences;
mod terms;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::wire::Cursor;
use mesto_booking::model::{EventKind, Walked};
use mesto_booking::query::LedgerPosition;
use mesto_booking::values::BookingId;
use mesto_service::Failure;
use mesto_service::use_cases::{ActorFilter, AuditQuery, Proof};

use self::sentences::kind;
pub(super) use self::sentences::table;
use super::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::{
    PageResult,
    shared::{
        calls::all_spaces,
        calls::read,
        context::PageContext,
        field::Field,
        ignored_parameters::IgnoredParams,
        links,
        picker::{self, Picker},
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
    before: Option<LedgerPosition>,
    /// Whether the hash chain is verified and shown.
    proof: bool,
    ignored: IgnoredParams,
}

impl ListParams {
    fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            match &*name {
                "actor" => params.actor = picker::in_query(&value),
                "account" => params.account = picker::in_query(&value),
                "booking" => {
                    let known: Option<BookingId> = value.trim().parse().ok();
                    params.booking = params.ignored.known("audit-booking", &value, known);
                }
                "kind" => {
                    let known = EventKind::is_name(&value).then(|| value.to_string());
                    let known = params.ignored.known("audit-what", &value, known);
                    params.kind = known.unwrap_or_default();
                }
                "proof" => params.proof = !value.is_empty(),
                "before" => params.before = value.parse().ok().map(|Cursor(place)| place),
                _ => {}
            }
        }
        params
    }

    fn audit_query(&self) -> AuditQuery {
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

    /// The link to the records before a position, with the same filters.
    fn link(&self, before: LedgerPosition) -> String {
        let pairs = [
            ("actor", self.actor.clone()),
            ("account", self.account.clone()),
            ("booking", self.booking.map_or_default(|id| id.to_string())),
            ("kind", self.kind.clone()),
            ("proof", if self.proof { "yes" } else { "" }.to_owned()),
            ("before", Cursor(before).to_string()),
        ];
        let given = pairs.into_iter().filter(|(_, value)| !value.is_empty());
        links::with_query("/admin/audit", given)
    }
}

pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let params = ListParams::parse(query.as_deref().unwrap_or(""));

    let mut wanted = params.audit_query();
    if let Some(ActorFilter::User(name)) = &mut wanted.actor {
        *name = picker::resolve_filter(ctx, name).await?;
    }
    if let Some(name) = &mut wanted.account {
        *name = picker::resolve_filter(ctx, name).await?;
    }

    let service = ctx.service();
    let spaces = all_spaces(ctx).await?;
    let proof = if params.proof {
        Some(read(|consistency| service.verify_ledger(admin, consistency, Walked::START)).await?)
    } else {
        None
    };

    let found = read(|consistency| service.audit(admin, consistency, &wanted)).await;
    let (records, next, is_unknown_user) = match found {
        Ok(read) => (read.indexed.value.items, read.indexed.value.next, false),
        Err(Failure::NotFound("user")) => (Vec::new(), None, true),
        Err(failure) => return Err(failure.into()),
    };

    let locale = &ctx.locale;
    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-audit")) }
            @if !params.proof {
                a href=(links::replacing(&locale.here, "proof", Some("yes"))) {
                    (locale.t("audit-proof"))
                }
            }
        }
        @if let Some(proof) = &proof { (chain(ctx, &proof.indexed.value)) }

        (filters(ctx, &params))
        (params.ignored.show(locale))

        @if records.is_empty() {
            p.lead { (locale.t(if is_unknown_user { "user-unknown" } else { "empty-filtered" })) }
        }
        @else {
            div.scroll { (table(ctx, &records, &spaces.indexed.value, params.proof)) }
        }
        @if let Some(next) = next {
            p.actions { a.button href=(params.link(next)) { (locale.t("more")) } }
        }
    };

    Ok(page(ctx, Section::Audit, locale.t("admin-audit"), &main).as_of(&spaces).show(ctx))
}

/// Renders the end of the chain, and whether the verified part is intact.
fn chain(ctx: &PageContext, proof: &Proof) -> Html {
    let locale = &ctx.locale;
    let (id, records) = match &proof.walked {
        Err(_) => ("chain-broken", 0),
        Ok(walked) if proof.complete => ("chain-whole", walked.records),
        Ok(walked) => ("chain-so-far", walked.records),
    };
    let arguments = [("count", records.into())];

    html! {
        div.verdict.bad[proof.walked.is_err()] {
            strong { (locale.t_with(id, &arguments)) }
            p { (locale.t("chain-head")) " " code.hash { (proof.head.chain) } }
            p.fine { (locale.t("chain-why")) }
        }
    }
}

fn filters(ctx: &PageContext, params: &ListParams) -> Html {
    let locale = &ctx.locale;
    let any = std::iter::once((String::new(), locale.t("any")));
    let kinds = EventKind::names().map(|name| (name.to_owned(), kind(ctx, name)));

    html! {
        form.filter method="get" action="/admin/audit" {
            (Field::select("kind", locale.t("audit-what"), any.chain(kinds), &params.kind)
                .show(ctx, None))
            (Picker {
                name: "account",
                label: locale.t("audit-account"),
                value: &params.account,
                required: false,
            }
            .show(ctx, None))
            (Picker {
                name: "actor",
                label: locale.t("audit-who"),
                value: &params.actor,
                required: false,
            }
            .show(ctx, None))
            @if let Some(booking) = params.booking {
                input type="hidden" name="booking" value=(booking);
            }
            @if params.proof { input type="hidden" name="proof" value="yes"; }
            button { (locale.t("show")) }
        }
    }
}
