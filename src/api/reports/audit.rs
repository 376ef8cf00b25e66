//! Endpoints for the audit log and the verification of its hash chain.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::{EventKind, Walked};
use mesto_booking::query::LedgerPosition;
use mesto_service::use_cases::{ActorFilter, AuditQuery};

use super::wire::audit::{AuditRecordBody, ProofBody};
use crate::{
    App,
    extract::{
        Administrator, LOG_INDEXES, PageOf, Paging, Parameters, Query, RawQuery, address_in_query,
        bad_query,
    },
    problem::Problem,
    response::JsonResponse,
    wire::{Cursor, ListBody},
};

/// The audit trail
///
/// Every change, newest first: the actor, the time, the event and its log index. A page may hold fewer than `limit`, even none,
/// though more follow: go by `next_cursor`. Nothing is ever removed from it.
#[utoipa::path(
    get,
    path = "/api/v1/admin/audit",
    tag = "admin",
    operation_id = "list_audit_trail",
    params(
        (
            "space" = Option<String>,
            Query,
            description = "About this space, by id or slug",
            min_length = 1,
        ),
        (
            "actor" = Option<String>,
            Query,
            description = "What this user did, by id or email address; or `operator`, `system`",
            min_length = 1,
        ),
        (
            "booking" = Option<String>,
            Query,
            description = "About this booking, by id",
            pattern = "^bkg_[0-9a-f][0-9a-hjkmnp-tv-z]{12}$",
        ),
        (
            "account" = Option<String>,
            Query,
            description = "About this account, its bookings or what it waits for, by id or email \
                address",
            min_length = 1,
        ),
        ("kind" = Option<String>, Query, description = "Of this kind"),
        ("from" = Option<u64>, Query, description = "From this log index on", minimum = 0),
        ("to" = Option<u64>, Query, description = "Up to this log index", minimum = 0),
        Paging,
    ),
    responses((status = 200, description = "A page of records", body = ListBody<AuditRecordBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<AuditQuery>,
) -> Result<JsonResponse<ListBody<AuditRecordBody>>, Problem> {
    let result = app.service.audit(&admin, query.consistency, &query.value).await?;
    Ok(JsonResponse::ok(result, |page| {
        ListBody::new(&page.items, page.next.map(Cursor), AuditRecordBody::show)
    }))
}

impl Parameters for AuditQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("space", false),
        ("actor", false),
        ("booking", false),
        ("account", false),
        ("kind", false),
        ("from", false),
        ("to", false),
        ("cursor", false),
        ("limit", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let mut name_or_id = |parameter: &str| match query.one(parameter) {
            Some(text) if text.is_empty() || text.chars().count() > 254 => {
                Err(bad_query(parameter, "it must be a name or an id"))
            }
            text => Ok(text),
        };
        let space = name_or_id("space")?;
        let actor = name_or_id("actor")?.map(|text| match text.as_str() {
            "operator" => ActorFilter::Operator,
            "system" => ActorFilter::System,
            _ => ActorFilter::User(address_in_query(&text)),
        });
        let account = name_or_id("account")?.as_deref().map(address_in_query);

        let booking = query.id("booking")?;
        let kind = match query.one("kind") {
            Some(text) if !EventKind::is_name(&text) => {
                return Err(bad_query("kind", "there is no such kind"));
            }
            kind => kind,
        };

        let from = query.number("from", LOG_INDEXES)?;
        let to = query.number("to", LOG_INDEXES)?;
        let PageOf { cursor, limit } = PageOf::<Cursor<LedgerPosition>>::take(query)?;

        Ok(Self {
            space,
            actor,
            booking,
            account,
            kind,
            from,
            to,
            before: cursor.map(|Cursor(place)| place),
            limit,
        })
    }
}

/// The point of the hash chain from which to continue its verification.
#[derive(Debug)]
pub(crate) struct ProofQuery(Walked);

impl Parameters for ProofQuery {
    const NAMES: &'static [(&'static str, bool)] = &[("cursor", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let page: PageOf<Cursor<Walked>> = PageOf::take(query)?;
        let from = page.cursor.map_or(Walked::START, |Cursor(walked)| walked);
        Ok(Self(from))
    }
}

/// Verify the audit trail
///
/// Every record carries a hash of its content and of the previous hash. This node recomputes the hashes from the beginning, at
/// most 5,000 a call: continue with `next_cursor` until `complete`. At that point no record has been altered or omitted, and
/// the last is the one that the head names; otherwise `broken` gives the location of the break. Store `records` and `chain`
/// elsewhere: they reveal a ledger that was rewritten as a whole.
#[utoipa::path(
    get,
    path = "/api/v1/admin/audit/proof",
    tag = "admin",
    operation_id = "prove_audit_trail",
    params(("cursor" = Option<String>, Query, description = "`next_cursor` of the call before")),
    responses((status = 200, description = "How far it is proven", body = ProofBody)),
)]
pub(crate) async fn prove(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<ProofQuery>,
) -> Result<JsonResponse<ProofBody>, Problem> {
    let ProofQuery(from) = query.value;
    let result = app.service.verify_ledger(&admin, query.consistency, from).await?;
    Ok(JsonResponse::ok(result, |proof| ProofBody::show(&proof, from)))
}
