//! The endpoints that list, issue and read invoices.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::Payer;
use mesto_booking::values::{InvoiceId, Month};
use mesto_service::use_cases::{Document, ShownInvoice};

use super::wire::invoice::{InvoiceBody, NewInvoice};
use crate::App;
use crate::extract::{
    Administrator, InPath, Json, NoParameters, PageOf, Parameters, Query, RawQuery, path,
};
use crate::memberships::MonthQuery;
use crate::problem::Problem;
use crate::response::JsonResponse;
use crate::wire::ListBody;

#[derive(Debug)]
pub(crate) struct InvoicesQuery {
    month: Option<Month>,
    payer: Option<Payer>,
    page: PageOf<Position>,
}

/// The place of an invoice in its month's list. As a cursor, it is the payer's id, followed by that of
/// the invoice unless that is their last.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    payer: Payer,
    invoice: InvoiceId,
}

/// Only an early invoice can be followed by another of its payer.
const LAST_OF_PAYER: InvoiceId = InvoiceId::from_number(u64::MAX);

impl Position {
    fn of(document: &Document) -> Self {
        let early = document.id.filter(|_| document.head.is_early);
        Self { payer: document.head.payer, invoice: early.unwrap_or(LAST_OF_PAYER) }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.invoice {
            LAST_OF_PAYER => self.payer.fmt(f),
            invoice => write!(f, "{}.{invoice}", self.payer),
        }
    }
}

impl FromStr for Position {
    type Err = <Payer as FromStr>::Err;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(match text.split_once('.') {
            Some((payer, invoice)) => Self { payer: payer.parse()?, invoice: invoice.parse()? },
            None => Self { payer: text.parse()?, invoice: LAST_OF_PAYER },
        })
    }
}

impl Parameters for InvoicesQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("month", false), ("payer", false), ("cursor", false), ("limit", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        // Each page costs as much as the whole month, so there is only one unless the client asks.
        let has_limit = query.has("limit");
        let mut page = PageOf::take(query)?;
        if !has_limit {
            page.limit = usize::MAX;
        }

        Ok(Self { month: crate::memberships::month(query)?, payer: query.id("payer")?, page })
    }
}

/// A month's invoices
///
/// Each invoice that is dated in the month, and the drafts of what is left. Teams come first, then members, then outside
/// customers, each oldest first. Mesto computes no tax, and does not send them.
#[utoipa::path(
    get,
    path = "/api/v1/admin/invoices",
    tag = "admin",
    operation_id = "list_invoices",
    params(
        MonthQuery,
        ("payer" = Option<String>, Query, description = "Only the invoices of this payer, by id"),
        ("cursor" = Option<String>, Query, description = "`next_cursor` of the page before"),
        (
            "limit" = Option<u32>,
            Query,
            description = "1 to 100; all invoices if left out",
            minimum = 1,
            maximum = 100,
        ),
    ),
    responses((status = 200, description = "The invoices", body = ListBody<InvoiceBody>)),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<InvoicesQuery>,
) -> Result<JsonResponse<ListBody<InvoiceBody>>, Problem> {
    let InvoicesQuery { month, payer, page } = query.value;
    let result = app.service.month_invoices(&admin, query.consistency, month, payer).await?;

    Ok(JsonResponse::ok(result, |invoices| {
        let is_closed = invoices.statement.closed_at.is_some();
        page.cut(&invoices.all, Position::of, |document| InvoiceBody::show(document, is_closed))
    }))
}

/// Issue an invoice now
///
/// It has all that the payer owes in the open months up to that of its date, less what is issued. A line without a price stays in
/// the draft. The invoice never changes; the next one corrects it, and is a credit note if its total is negative.
#[utoipa::path(
    post,
    path = "/api/v1/admin/invoices",
    tag = "admin",
    operation_id = "issue_invoice",
    request_body = NewInvoice,
    responses(
        (status = 201, description = "The invoice", body = InvoiceBody),
        (status = 404, description = "`not_found`: there is no such payer"),
        (status = 409, description = "`nothing_to_invoice`, `approval_pending`, `month_closed`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn issue(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Json<NewInvoice>,
) -> Result<JsonResponse<InvoiceBody>, Problem> {
    let result = app.service.issue_invoice(&admin, &request.write, &request.value.parse()?).await?;
    let location = |body: &InvoiceBody| {
        format!("/api/v1/admin/invoices/{}", body.id.as_deref().unwrap_or_default())
    };
    Ok(JsonResponse::created(result, |shown| body_of(&shown)).at(location))
}

/// An issued invoice
#[utoipa::path(
    get,
    path = "/api/v1/admin/invoices/{id}",
    tag = "admin",
    operation_id = "show_invoice",
    params(path::Invoice),
    responses((status = 200, description = "The invoice", body = InvoiceBody)),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Invoice>,
    query: Query<NoParameters>,
) -> Result<JsonResponse<InvoiceBody>, Problem> {
    let result = app.service.invoice(&admin, query.consistency, id?).await?;
    Ok(JsonResponse::ok(result, |shown| body_of(&shown)))
}

fn body_of(shown: &ShownInvoice) -> InvoiceBody {
    InvoiceBody::show(&shown.document, shown.is_month_closed)
}
