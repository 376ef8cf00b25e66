//! Endpoints for the audit log and the verification of its hash chain.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::{EventKind, Walked};
use mesto_booking::query::LedgerPosition;
use mesto_service::Indexed;
use mesto_service::use_cases::{ActorFilter, AuditQuery, ResumePoint};

use super::wire::audit::{AuditPageBody, AuditRecordBody, ProofBody};
use crate::{
    App,
    extract::{
        Administrator, LOG_INDEXES, PageOf, Paging, Parameters, Query, RawQuery, address_in_query,
        bad_query,
    },
    problem::{Code, Problem},
    response::JsonResponse,
    wire::Cursor,
};

/// The filter of a list of records, with its order.
#[derive(Debug)]
pub(crate) struct AuditList {
    wanted: AuditQuery,
    order: Order,
}

#[derive(Debug)]
enum Order {
    Newest,
    Oldest { after: Option<ResumePoint> },
}

/// The audit trail
///
/// Every change: the actor, the time, the event and its log index. A page may hold fewer than `limit`, even none,
/// though more follow: go by `next_cursor`. Nothing is ever removed from it. To follow changes, store `resume_cursor`, and
/// send it later as the `cursor` of `order=oldest`.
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
        (
            "order" = Option<String>,
            Query,
            description = "`newest` first, also if left out, or `oldest` first",
            pattern = "^(newest|oldest)$",
        ),
        Paging,
    ),
    responses(
        (status = 200, description = "A page of records", body = AuditPageBody),
        (
            status = 410,
            description = "`cursor_expired`: the data was restored since; read everything again",
        ),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<AuditList>,
) -> Result<JsonResponse<AuditPageBody>, Problem> {
    let AuditList { wanted, order } = query.value;

    let Order::Oldest { after } = order else {
        let result = app.service.audit_with_end(&admin, query.consistency, &wanted).await?;
        return Ok(JsonResponse::ok(result, |(page, end)| AuditPageBody {
            items: page.items.iter().map(AuditRecordBody::show).collect(),
            next_cursor: page.next.map(|next| Cursor(next).to_string()),
            resume_cursor: Cursor(end).to_string(),
        }));
    };

    let Indexed { value, index } =
        app.service.changes(&admin, query.consistency, &wanted, after).await?;
    let why = "the data was restored after this cursor was given; read everything again";
    let changes = value.ok_or_else(|| Problem::new(Code::CursorExpired, why))?;

    let cursor = Cursor(changes.resume).to_string();
    Ok(JsonResponse::ok(Indexed { value: changes, index }, |changes| AuditPageBody {
        items: changes.records.iter().map(AuditRecordBody::show).collect(),
        next_cursor: changes.has_more.then(|| cursor.clone()),
        resume_cursor: cursor,
    }))
}

impl Parameters for AuditList {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("space", false),
        ("actor", false),
        ("booking", false),
        ("account", false),
        ("kind", false),
        ("from", false),
        ("to", false),
        ("order", false),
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

        // The order decides which kind of cursor the page takes.
        let (order, before, limit) = match query.one("order").as_deref() {
            None | Some("newest") => {
                let is_resumed = query
                    .peek("cursor")
                    .is_some_and(|it| it.parse::<Cursor<ResumePoint>>().is_ok());
                if is_resumed {
                    let why = "this cursor goes with order=oldest";
                    return Err(Problem::new(Code::InvalidCursor, why));
                }

                let PageOf { cursor, limit } = PageOf::<Cursor<LedgerPosition>>::take(query)?;
                (Order::Newest, cursor.map(|Cursor(place)| place), limit)
            }
            Some("oldest") => {
                let PageOf { cursor, limit } = PageOf::<Cursor<ResumePoint>>::take(query)?;
                (Order::Oldest { after: cursor.map(|Cursor(point)| point) }, None, limit)
            }
            Some(_) => return Err(bad_query("order", "it must be newest or oldest")),
        };

        let wanted = AuditQuery { space, actor, booking, account, kind, from, to, before, limit };
        Ok(Self { wanted, order })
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
