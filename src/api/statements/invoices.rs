//! The endpoint that lists the invoices of a month.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::model::Payer;
use mesto_booking::values::Month;

use super::wire::invoice::InvoiceBody;
use crate::App;
use crate::extract::{Administrator, PageOf, Parameters, Query, RawQuery};
use crate::memberships::MonthQuery;
use crate::problem::Problem;
use crate::response::JsonResponse;
use crate::wire::ListBody;

#[derive(Debug)]
pub(crate) struct InvoicesQuery {
    month: Option<Month>,
    payer: Option<Payer>,
    page: PageOf<Payer>,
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
/// Teams, members and outside customers, each oldest first. Mesto computes no tax, and does not send them.
#[utoipa::path(
    get,
    path = "/api/v1/admin/invoices",
    tag = "admin",
    operation_id = "list_invoices",
    params(
        MonthQuery,
        ("payer" = Option<String>, Query, description = "Only the invoice of this payer, by id"),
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
    let result = app.service.statement(&admin, query.consistency, month).await?;

    Ok(JsonResponse::ok(result, |statement| {
        let drafts = statement.drafts(None, true);
        let wanted = drafts.all().filter(|draft| payer.is_none_or(|it| it == draft.invoice.payer));
        let wanted: Vec<_> = wanted.collect();
        page.cut(&wanted, |draft| draft.invoice.payer, |draft| InvoiceBody::show(&statement, draft))
    }))
}
