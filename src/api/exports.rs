//! The endpoints that export lists as CSV or XLSX.
//!
//! The lists are members, desks, bookings, usage, the statement, charges and invoices.

use std::sync::Arc;

use axum::{
    extract::State,
    response::{IntoResponse, Response},
};
use jiff::civil::Date;
use mesto_booking::model::Program;
use mesto_booking::values::{LocalDate, Month};
use mesto_service::Indexed;
use mesto_service::use_cases::{Export, ExportFormat, ExportKind, Selection};

use crate::{
    App,
    extract::{Administrator, InPath, Parameters, Query, RawQuery, SignedIn, bad_query, path},
    problem::{Code, Problem},
    response::Download,
};

/// With this many parts, the invoices have more rows than a file.
const MAX_PARTS: u64 = 2_000;

#[derive(Debug)]
pub(crate) struct ExportQuery {
    format: ExportFormat,
    selection: Selection,
}

impl Parameters for ExportQuery {
    const NAMES: &'static [(&'static str, bool)] = &[
        ("format", false),
        ("separator", false),
        ("space", false),
        ("from", false),
        ("until", false),
        ("month", false),
        ("payer", false),
        ("fees", false),
        ("part", false),
        ("program", false),
        ("invoice", false),
        ("early", false),
        ("incomplete", false),
    ];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let format = take_format(query)?;
        let payer = query.one("payer").map(|text| text.parse()).transpose();
        let payer =
            payer.map_err(|_| bad_query("payer", "it must be a `payer` of the statement"))?;

        let from = take_date(query, "from")?;
        let until = take_date(query, "until")?;
        if let Some(from) = from
            && let Some(until) = until
            && until < from
        {
            return Err(bad_query("until", "it must not be before from"));
        }

        let part = query.number("part", 1..=MAX_PARTS)?.and_then(|it| usize::try_from(it).ok());

        let unknown_program =
            || bad_query("program", "it must be xero, quickbooks or invoice_ninja");
        let program = query.one("program");
        let program = program.map(|name| Program::from_name(&name).ok_or_else(unknown_program));
        let selection = Selection {
            program: program.transpose()?,
            space: query.one("space"),
            from,
            until,
            month: crate::memberships::month(query)?,
            payer,
            without_fees: take_flag(query, "fees")? == Some(false),
            invoice: query.id("invoice")?,
            without_early: take_flag(query, "early")? == Some(false),
            allows_incomplete: take_flag(query, "incomplete")? == Some(true),
            part,
        };
        Ok(Self { format, selection })
    }
}

#[derive(Debug)]
pub(crate) struct OwnChargesQuery {
    format: ExportFormat,
    month: Option<Month>,
}

impl Parameters for OwnChargesQuery {
    const NAMES: &'static [(&'static str, bool)] =
        &[("format", false), ("separator", false), ("month", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        Ok(Self { format: take_format(query)?, month: crate::memberships::month(query)? })
    }
}

fn take_format(query: &mut RawQuery) -> Result<ExportFormat, Problem> {
    let separator = match query.one("separator").as_deref() {
        None | Some("comma") => ',',
        Some("semicolon") => ';',
        Some(_) => return Err(bad_query("separator", "it must be comma or semicolon")),
    };
    match query.one("format").as_deref() {
        None | Some("csv") => Ok(ExportFormat::Csv { separator }),
        Some("xlsx") => Ok(ExportFormat::Xlsx),
        Some(_) => Err(bad_query("format", "it must be csv or xlsx")),
    }
}

fn take_flag(query: &mut RawQuery, name: &str) -> Result<Option<bool>, Problem> {
    let flag = query.one(name).map(|text| text.parse()).transpose();
    flag.map_err(|_| bad_query(name, "it must be true or false"))
}

fn take_date(query: &mut RawQuery, name: &str) -> Result<Option<Date>, Problem> {
    let Some(text) = query.one(name) else {
        return Ok(None);
    };

    // The domain's type decides which dates are valid, but the export takes jiff's.
    if text.parse::<LocalDate>().is_ok()
        && let Ok(date) = text.parse()
    {
        return Ok(Some(date));
    }
    Err(bad_query(name, "it must be a date from 1970 on, YYYY-MM-DD"))
}

/// Export a list
///
/// Members, desks, bookings, usage or a month's statement as a file for a spreadsheet, with names rather than ids. The first three can be imported again.
/// Times are each space's local time. Cancelled bookings and no-shows are left out. The statement is for invoicing: it has one line
/// for each plan, allowance and pass, in hours and days. `charges` is the statement itemised by booking, and its rows add up to it.
/// `invoices` has a row for each line that is owed, with its price. With `program`, it fits that accounting program, and is
/// refused while a code has no price, or if it would lack an invoice. A filter that a list cannot heed is refused with `invalid_query`.
#[utoipa::path(
    get,
    path = "/api/v1/admin/exports/{list}",
    tag = "admin",
    operation_id = "export_list",
    params(
        path::ExportedList,
        (
            "format" = Option<String>,
            Query,
            description = "`csv` (the default) or `xlsx`",
            pattern = "^(csv|xlsx)$",
        ),
        (
            "separator" = Option<String>,
            Query,
            description = "Of a CSV file: `comma` (the default) or `semicolon`",
            pattern = "^(comma|semicolon)$",
        ),
        (
            "space" = Option<String>,
            Query,
            description = "Only this space, by id or slug. Members belong to all spaces, and the \
                statement and the invoices cover all",
        ),
        (
            "from" = Option<String>,
            Query,
            description = "Bookings that start on this local date or later; from 1970 on. For a \
                monthly list, the first day of its month",
            format = Date,
        ),
        (
            "until" = Option<String>,
            Query,
            description = "Bookings that start on this local date or earlier; from 1970 on, and \
                not before `from`. For a monthly list, the last day of its month",
            format = Date,
        ),
        (
            "payer" = Option<String>,
            Query,
            description = "Only this payer of the statement, the charges or the invoices, by id",
        ),
        (
            "fees" = Option<bool>,
            Query,
            description = "With `false`, the invoices leave out plans, teams, desks and monthly \
                extras",
        ),
        (
            "part" = Option<u32>,
            Query,
            description = "Only this part of the invoices. A part has 500 invoices; for Xero 500 \
                rows, and for QuickBooks 100 invoices. One after the last is empty",
            minimum = 1,
            maximum = 2000,
        ),
        (
            "program" = Option<String>,
            Query,
            description = "The invoices in the columns of `xero`, `quickbooks` or `invoice_ninja`",
            pattern = "^(xero|quickbooks|invoice_ninja)$",
        ),
        (
            "invoice" = Option<String>,
            Query,
            description = "Only this issued invoice, by id, in place of a month",
        ),
        (
            "early" = Option<bool>,
            Query,
            description = "With `false`, the invoices leave out those that were issued before the \
                closing",
        ),
        (
            "incomplete" = Option<bool>,
            Query,
            description = "With `true`, the file may lack the invoices that its program cannot \
                import, such as the credit notes for QuickBooks",
        ),
        (
            "month" = Option<String>,
            Query,
            description = "Only this month, `YYYY-MM`. Usage, the statement, the charges and the \
                invoices are monthly lists, and for the current month if it is left out",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The file",
            content(
                (String = "text/csv"),
                (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
            ),
        ),
        (status = 422, description = "`validation_failed`: a code has no price, the file would lack an invoice, or there are too many rows"),
    ),
)]
pub(crate) async fn download(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(list): InPath<path::ExportedList>,
    query: Query<ExportQuery>,
) -> Result<Response, Problem> {
    let unknown = || {
        Problem::new(
            Code::NotFound,
            "members, desks, bookings, usage, statement, charges and invoices can be exported",
        )
    };
    let kind = ExportKind::from_name(&list).ok_or_else(unknown)?;

    let ExportQuery { format, selection } = query.value;
    let fitted = app.service.fit_selection(&admin, kind, &selection).await?;
    let selection = fitted.map_err(|filter| bad_query(filter.name, filter.why))?;

    let export = app.service.export_list(&admin, kind, format, &selection).await?;
    Ok(response(export))
}

/// My itemised statement
///
/// The caller's own lines of a month and those of the team that they manage, with a row for each booking.
#[utoipa::path(
    get,
    path = "/api/v1/me/charges",
    tag = "me",
    operation_id = "export_my_charges",
    params(
        (
            "format" = Option<String>,
            Query,
            description = "`csv` (the default) or `xlsx`",
            pattern = "^(csv|xlsx)$",
        ),
        (
            "separator" = Option<String>,
            Query,
            description = "Of a CSV file: `comma` (the default) or `semicolon`",
            pattern = "^(comma|semicolon)$",
        ),
        (
            "month" = Option<String>,
            Query,
            description = "`YYYY-MM`; the current month if left out",
            pattern = "^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$",
        ),
    ),
    responses(
        (
            status = 200,
            description = "The file",
            content(
                (String = "text/csv"),
                (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
            ),
        ),
    ),
)]
pub(crate) async fn own_charges(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    query: Query<OwnChargesQuery>,
) -> Result<Response, Problem> {
    let OwnChargesQuery { format, month } = query.value;
    Ok(response(app.service.export_own_charges(&caller, format, month).await?))
}

/// Responds with an export as a download.
pub fn response(export: Indexed<Export>) -> Response {
    let Export { name, content_type, bytes } = export.value;

    // A `Download` holds text, and an export may be binary. So it gives only the headers, and the
    // body is replaced.
    let headers = Download { index: export.index, kind: content_type, name, text: String::new() };
    headers.into_response().map(|_| bytes.into())
}
