//! Downloads of members, desks, bookings, usage and the statement, and the links to them.

use std::num::NonZeroU16;

use axum::{
    extract::{Path, RawQuery},
    http::header,
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_booking::model::Program;
use mesto_service::use_cases::{ExportFormat, ExportKind, Selection};
use mesto_service::{Failure, Indexed};

use crate::{
    PageResult,
    admin::context::AdminContext,
    shared::{context::PageContext, field_errors, flash::Flash, links},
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
) -> Html {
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

fn parse_format(ctx: &PageContext, query: &str) -> Result<ExportFormat, Failure> {
    match links::parameter(query, "format").as_deref() {
        None | Some("csv") => Ok(ExportFormat::Csv { separator: ctx.locale.csv_separator() }),
        Some("xlsx") => Ok(ExportFormat::Xlsx),
        Some(_) => Err(Failure::field("/format", "unknown_value", "is csv or xlsx")),
    }
}

fn parse_program(query: &str) -> Result<Option<Program>, Failure> {
    let unknown = || Failure::field("/program", "unknown_value", "is no accounting program");
    let name = parse_parameter::<String>(query, "program")?;
    name.map(|name| Program::from_name(&name).ok_or_else(unknown)).transpose()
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
        program: parse_program(&query)?,
        invoice: parse_parameter(&query, "invoice")?,
        without_early: parse_parameter(&query, "early")? == Some(false),
        allows_incomplete: parse_parameter(&query, "incomplete")? == Some(true),
    };

    let fitted = ctx.service().fit_selection(admin, subject, &selection).await?;
    let selection = fitted
        .map_err(|filter| Failure::field(&format!("/{}", filter.name), "malformed", filter.why))?;

    match ctx.service().export_list(admin, subject, format, &selection).await {
        Ok(Indexed { value: export, .. }) => {
            Ok(attachment(&export.name, export.content_type, export.bytes))
        }
        // The things to check say which price or invoice is missing.
        Err(Failure::Fields(errors))
            if errors.len() == 1 && ["no_price", "lacks_invoices"].contains(&errors[0].code) =>
        {
            let month = selection.month.map_or_default(|month| month.to_string());
            let page = links::with_given("/admin/statement", [("month", month)]);
            Ok(Flash::refusal(field_errors::wording(&ctx.locale, &errors[0])).at(ctx, &page, ""))
        }
        Err(failure) => Err(failure.into()),
    }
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
