//! Endpoints that import members, desks and bookings from a file, and invite imported members.

pub mod wire;

use std::sync::Arc;

use axum::extract::{FromRequestParts, Request, State};
use axum::response::Response;
use mesto_service::Admin;
use mesto_service::use_cases::imports::file::MAX_FILE_BYTES;
use mesto_service::use_cases::{FileError, FileKind, Import, ImportFailure, Options};

use self::wire::{
    ImportFile, ImportParameters, ImportProgressBody, ImportReportBody, InviteMembersRequest,
    InvitedMembersBody,
};
use crate::{
    App,
    extract::{
        Administrator, JsonOrNothing, NoParameters, Query, bad_query, context_of, read_upload,
    },
    problem::{Code, Problem},
    response::{JsonResponse, large_json},
};

/// Import members from a file
///
/// The body is a CSV, TSV or XLSX file of at most 20 MiB and 200,000 rows, under any media type. Columns: `email`, `name`, and
/// optionally `role`, `plan`, `team` and their dates. New members have no password. Importing the same file again changes nothing,
/// unless its members have changed since. A dry run shows that in its `review`.
#[utoipa::path(
    post,
    path = "/api/v1/admin/imports/members",
    tag = "admin",
    operation_id = "import_members_file",
    params(
        (
            "dry_run" = Option<bool>,
            Query,
            description = "Reports what would happen, and changes nothing",
        ),
        (
            "sheet" = Option<String>,
            Query,
            description = "The sheet of a workbook; needed if several have such a list",
        ),
        (
            "column" = Option<Vec<String>>,
            Query,
            description = "Assigns a column by its header or letter, as in `Who=email` or \
                `C=ignore`; may be repeated",
        ),
        (
            "date_order" = Option<String>,
            Query,
            description = "Whether `04/05/2027` begins with the day or with the month",
            pattern = "^(dmy|mdy)$",
        ),
        (
            "invite" = Option<bool>,
            Query,
            description = "Emails an invitation to each member who cannot sign in yet and has not \
                been sent one",
        ),
    ),
    request_body(content = ImportFile, content_type = "application/octet-stream"),
    responses(
        (
            status = 200,
            description = "The result, with the problems of refused rows",
            body = ImportReportBody,
        ),
        (status = 409, description = "`upgrade_pending`"),
        (
            status = 422,
            description = "`invalid_file`: the file cannot be read or is ambiguous, and nothing \
                has changed",
        ),
    ),
)]
pub(crate) async fn members(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Request,
) -> Result<Response, Problem> {
    import(&app, &admin, FileKind::Members, request).await
}

/// Invite imported members
///
/// Emails a link that sets a password to members who cannot sign in yet, and changes nothing else. Nobody is invited twice within
/// 14 days, so the request is safe to repeat.
#[utoipa::path(
    post,
    path = "/api/v1/admin/imports/invitations",
    tag = "admin",
    operation_id = "invite_imported_members",
    request_body = Option<InviteMembersRequest>,
    responses(
        (status = 200, description = "How many were invited", body = InvitedMembersBody),
        (status = 404, description = "`not_found`: one of `users` has no account, and nobody is invited"),
        (status = 409, description = "`mail_off`"),
    ),
)]
pub(crate) async fn invite(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    JsonOrNothing(request): JsonOrNothing<InviteMembersRequest>,
) -> Result<JsonResponse<InvitedMembersBody>, Problem> {
    let users = request.value.users.as_deref();
    let report = app.service.invite_all(&admin, &request.write.context, users).await?;
    Ok(JsonResponse::ok(report, InvitedMembersBody::show))
}

/// Import desks from a file
///
/// The body is a CSV, TSV or XLSX file of at most 20 MiB, under any media type. Columns: `hall`, `label`, and optionally `zone`,
/// `kind`, `capacity`, `features`, `x` and `y`. Missing halls and zones are made, and desks that the file does not list stay.
#[utoipa::path(
    post,
    path = "/api/v1/admin/imports/desks",
    tag = "admin",
    operation_id = "import_desks_file",
    params(
        (
            "space" = Option<String>,
            Query,
            description = "By id or slug; needed unless there is only one space",
        ),
        (
            "dry_run" = Option<bool>,
            Query,
            description = "Reports what would happen, and changes nothing",
        ),
        (
            "sheet" = Option<String>,
            Query,
            description = "The sheet of a workbook; needed if several have such a list",
        ),
        (
            "column" = Option<Vec<String>>,
            Query,
            description = "Assigns a column by its header or letter, as in `Who=email` or \
                `C=ignore`; may be repeated",
        ),
    ),
    request_body(content = ImportFile, content_type = "application/octet-stream"),
    responses(
        (
            status = 200,
            description = "The result, with the problems of refused rows",
            body = ImportReportBody,
        ),
        (
            status = 409,
            description = "`stale_schedule`: somebody added a hall meanwhile, so import again; \
                `upgrade_pending`",
        ),
        (
            status = 412,
            description = "`version_mismatch`: somebody changed a hall meanwhile, so import again",
        ),
        (
            status = 422,
            description = "`invalid_file`: the file cannot be read or is ambiguous, and nothing \
                has changed",
        ),
    ),
)]
pub(crate) async fn desks(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Request,
) -> Result<Response, Problem> {
    import(&app, &admin, FileKind::Desks, request).await
}

/// Import bookings from a file
///
/// The body is a CSV, TSV, XLSX or iCalendar file of at most 20 MiB and 200,000 rows, under any media type. Columns: `email` or
/// `name`, `desk`, `start`, `end`, and optionally `hall` and `title`. Times without an offset are the space's local time. Past
/// bookings are taken too, and no email is sent. Importing the same file again changes nothing.
#[utoipa::path(
    post,
    path = "/api/v1/admin/imports/bookings",
    tag = "admin",
    operation_id = "import_bookings_file",
    params(
        (
            "space" = Option<String>,
            Query,
            description = "By id or slug; needed unless there is only one space",
        ),
        (
            "dry_run" = Option<bool>,
            Query,
            description = "Reports what would happen, and changes nothing",
        ),
        (
            "sheet" = Option<String>,
            Query,
            description = "The sheet of a workbook; needed if several have such a list",
        ),
        (
            "column" = Option<Vec<String>>,
            Query,
            description = "Assigns a column by its header or letter, as in `Who=email` or \
                `C=ignore`; may be repeated",
        ),
        (
            "date_order" = Option<String>,
            Query,
            description = "Whether `04/05/2027` begins with the day or with the month",
            pattern = "^(dmy|mdy)$",
        ),
        (
            "email" = Option<String>,
            Query,
            description = "The member for rows that name nobody, as in a personal calendar",
        ),
    ),
    request_body(content = ImportFile, content_type = "application/octet-stream"),
    responses(
        (
            status = 200,
            description = "The result, with the problems of refused rows",
            body = ImportReportBody,
        ),
        (
            status = 409,
            description = "`stale_schedule`: the schedule kept changing meanwhile; \
                `upgrade_pending`",
        ),
        (
            status = 422,
            description = "`invalid_file`: the file cannot be read or is ambiguous, and nothing \
                has changed",
        ),
    ),
)]
pub(crate) async fn bookings(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    request: Request,
) -> Result<Response, Problem> {
    import(&app, &admin, FileKind::Bookings, request).await
}

/// The progress of an import
///
/// The import that this node is running, if any. Ask the node that has the file.
#[utoipa::path(
    get,
    path = "/api/v1/admin/imports",
    tag = "admin",
    operation_id = "show_import_progress",
    responses((status = 200, description = "The running import", body = ImportProgressBody)),
)]
pub(crate) async fn progress(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ImportProgressBody>, Problem> {
    let result = app.service.import_progress(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, ImportProgressBody::show))
}

/// Reads the query and the file from the request, and imports the file as a list of `kind`.
async fn import(
    app: &Arc<App>,
    admin: &Admin,
    kind: FileKind,
    request: Request,
) -> Result<Response, Problem> {
    let (mut parts, body) = request.into_parts();
    let query = Query::<ImportParameters>::from_request_parts(&mut parts, app).await;
    let context = context_of(&parts.extensions);

    // The file is read even if the query is bad, because many clients read the response only once
    // they have sent the whole body.
    let bytes = read_upload(Request::from_parts(parts, body), MAX_FILE_BYTES).await;
    let query = query?.value;
    let bytes = bytes?;

    let mut assigned_fields = query.columns.iter().filter_map(|(_, field)| *field);
    if let Some(field) = assigned_fields.find(|field| !kind.fields().contains(field)) {
        let why = format!("{} have no field `{}`", kind.name(), field.name());
        return Err(bad_query("column", &why));
    }

    let import = Import { kind, space: query.space, dry_run: query.dry_run, invite: query.invite };
    let options = Options {
        date_order: query.date_order,
        email: query.email,
        sheet: query.sheet,
        named_columns: query.columns,
        ..Options::default()
    };
    let report = app.service.import_file(admin, &context, &import, (bytes, &options)).await?;
    Ok(large_json(report, ImportReportBody::show).await?)
}

impl From<FileError> for Problem {
    fn from(error: FileError) -> Self {
        let problem = Self::new(Code::InvalidFile, error.to_string()).with("reason", error.code());
        match error {
            FileError::SeveralSheets(names) => problem.with("sheets", names),
            _ => problem,
        }
    }
}

impl From<ImportFailure> for Problem {
    fn from(failure: ImportFailure) -> Self {
        match failure {
            ImportFailure::File(error) => error.into(),
            ImportFailure::Other(failure) => failure.into(),
        }
    }
}
