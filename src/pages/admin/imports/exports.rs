//! Downloads of members, desks, bookings, usage and the statement, and the links to them.

use std::num::NonZeroU16;

use axum::{
    extract::{Path, RawQuery},
    http::header,
    response::IntoResponse,
};
use maud::{Markup, html};
use mesto_booking::model::Payer;
use mesto_booking::values::Month;
use mesto_service::Failure;
use mesto_service::use_cases::{ExportFormat, ExportKind, Selection};

use crate::{
    PageResult,
    admin::{context::AdminContext, rows},
    shared::{context::PageContext, links},
};

/// The message that names a subject.
pub(super) const fn name_of(subject: ExportKind) -> &'static str {
    match subject {
        ExportKind::Members => "files-members",
        ExportKind::Desks => "files-desks",
        ExportKind::Bookings => "files-bookings",
        ExportKind::Usage => "usage",
        ExportKind::Statement => "statement",
        ExportKind::Charges => "statement-itemised",
        ExportKind::Invoices => "invoices",
    }
}

/// The links that import and export a subject. `filters` narrow the export; blank ones are left
/// out.
pub(in crate::admin) fn file_links(
    ctx: &PageContext,
    subject: ExportKind,
    filters: &[(&str, String)],
) -> Markup {
    let locale = &ctx.locale;
    let filters = filters.iter().filter(|(_, value)| !value.is_empty());
    let space = filters.clone().filter(|(name, _)| *name == "space");
    let import = format!("/admin/imports/{}", subject.name());
    let export = |format: &str| {
        let pairs = filters.clone().cloned().chain([("format", format.to_owned())]);
        links::with_query(&format!("/admin/exports/{}", subject.name()), pairs)
    };

    html! {
        p.links.files {
            @if matches!(subject, ExportKind::Members | ExportKind::Desks | ExportKind::Bookings) {
                a href=(links::with_query(&import, space.cloned())) {
                    (locale.t(&format!("import-{}", subject.name())))
                }
            }
            @for (format, id) in [("xlsx", "export-xlsx"), ("csv", "export-csv")] {
                a href=(export(format))
                    aria-label={ (locale.t(id)) ": " (locale.t(name_of(subject))) }
                {
                    (locale.t(id))
                }
            }
        }
    }
}

/// The menu that exports a month, for one payer or for all. `invoices` is how many there are.
pub(in crate::admin) fn statement_menu(
    ctx: &PageContext,
    month: Month,
    payer: Option<Payer>,
    invoices: usize,
) -> Markup {
    let locale = &ctx.locale;
    let payer = payer.map(|payer| payer.to_string()).unwrap_or_default();
    let row = |subject: ExportKind, label: String, more: Option<(&str, String)>| {
        let link = |format: &str| {
            let pairs = [("month", month.to_string()), ("payer", payer.clone())];
            let pairs =
                pairs.into_iter().chain(more.clone()).chain([("format", format.to_owned())]);
            links::with_given(&format!("/admin/exports/{}", subject.name()), pairs)
        };
        html! {
            p.file-row {
                span { (label) }
                a href=(link("xlsx")) aria-label={ "Excel: " (label) } { "Excel" }
                a href=(link("csv")) aria-label={ "CSV: " (label) } { "CSV" }
            }
        }
    };

    let parts = if invoices > 500 { invoices.div_ceil(500) } else { 0 };
    let items = html! {
        @if invoices > 0 {
            (row(ExportKind::Invoices, locale.t("invoices"), None))
            (row(ExportKind::Invoices, locale.t("invoices-without-fees"), Some(("fees", "false".to_owned()))))
        }
        @for part in 1..=parts {
            @let label = locale.t_with("invoices-part", &[("part", part.into()), ("parts", parts.into())]);
            (row(ExportKind::Invoices, label, Some(("part", part.to_string()))))
        }
        (row(ExportKind::Statement, locale.t("statement-own"), None))
        (row(ExportKind::Charges, locale.t("statement-itemised"), None))
    };
    html! { div #export { (rows::menu(&html! { (locale.t("statement-export")) }, false, &items)) } }
}

fn parse_format(ctx: &PageContext, query: &str) -> Result<ExportFormat, Failure> {
    match links::parameter(query, "format").as_deref() {
        None | Some("csv") => Ok(ExportFormat::Csv { separator: ctx.locale.csv_separator() }),
        Some("xlsx") => Ok(ExportFormat::Xlsx),
        Some(_) => Err(Failure::field("/format", "unknown_value", "is csv or xlsx")),
    }
}

/// A member's own itemised statement, with that of the team that they manage.
pub(crate) async fn own_charges(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let caller = ctx.member()?.caller;
    let query = query.unwrap_or_default();
    let format = parse_format(&ctx, &query)?;
    let month = parse_parameter(&query, "month")?;

    let export = ctx.service().export_own_charges(&caller, format, month).await?.value;
    Ok(attachment(&export.name, export.content_type, export.bytes))
}

/// Parses a query parameter. A blank one counts as absent.
fn parse_parameter<T: std::str::FromStr>(query: &str, name: &str) -> Result<Option<T>, Failure> {
    let malformed = |_| Failure::field(&format!("/{name}"), "malformed", "is not well formed");
    let text = links::parameter(query, name).filter(|text| !text.is_empty());
    text.map(|text| text.parse().map_err(malformed)).transpose()
}

pub(crate) async fn download(
    admin_ctx: AdminContext,
    Path(subject): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let subject = ExportKind::from_name(&subject).ok_or(Failure::NotFound("page"))?;

    let query = query.unwrap_or_default();
    let format = match parse_format(ctx, &query)? {
        // Accounting programs read this file, and expect commas in every language.
        ExportFormat::Csv { .. } if subject == ExportKind::Invoices => {
            ExportFormat::Csv { separator: ',' }
        }
        format => format,
    };
    let part = parse_parameter::<NonZeroU16>(&query, "part")?;
    let selection = Selection {
        space: parse_parameter(&query, "space")?,
        from: parse_parameter(&query, "from")?,
        until: parse_parameter(&query, "to")?,
        month: parse_parameter(&query, "month")?,
        payer: parse_parameter(&query, "payer")?,
        without_fees: parse_parameter(&query, "fees")? == Some(false),
        part: part.map(|part| part.get().into()),
        program: None,
    };

    let export = ctx.service().export_list(admin, subject, format, &selection).await?.value;
    Ok(attachment(&export.name, export.content_type, export.bytes))
}

/// A response that the browser saves as a file.
pub(super) fn attachment(
    name: &str,
    content_type: &str,
    bytes: Vec<u8>,
) -> axum::response::Response {
    let disposition = format!("attachment; filename=\"{name}\"");
    let headers =
        [(header::CONTENT_TYPE, content_type), (header::CONTENT_DISPOSITION, &disposition)];
    (headers, bytes).into_response()
}
