//! The import pages: choosing a file, its preview with a dry run, and the result.
//!
//! The setup guide shows them as its steps.

mod carried;
pub(crate) mod exports;
pub(crate) mod invitations;
mod messages;
mod plans;
mod preview;
mod report;
mod stored;

use std::sync::Arc;

use axum::{
    extract::{Path, RawQuery},
    http::StatusCode,
};
use bytes::Bytes;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_service::Failure;
use mesto_service::use_cases::imports::file::{self, MAX_COLUMNS, MAX_FILE_BYTES, MAX_ROWS};
use mesto_service::use_cases::{
    DateOrder, ExportKind, FileKind, FileTable, Import, ImportFailure, ImportReport, Options,
    Reviewed, UndoToken,
};

pub(super) use self::exports::file_links;
use self::{preview::PreviewPage, report::ImportOutcome};
use super::{
    context::AdminContext,
    layout::{Section, page},
    review,
    setup::{self, SetupStep},
};
use crate::{
    PageResult,
    shared::{
        alert::alert, calls::all_spaces, context::PageContext, empty, field::Field, form::Form,
        links, upload::Upload,
    },
};

/// The limit of a form with a carried file, to which Base64 adds a third.
const MAX_FORM_BYTES: usize = MAX_FILE_BYTES / 3 * 4 + (1 << 20);
/// The limit of the file of refused rows, each with its reason.
const MAX_REFUSED_BYTES: usize = 8 * MAX_FILE_BYTES;

/// The target of an import, and the page that started it.
pub(super) struct ImportTarget {
    pub kind: FileKind,
    /// The slug of the space; blank if none is chosen yet.
    pub space: String,
    pub in_setup: bool,
}

impl ImportTarget {
    /// `value` looks up a parameter of the query or a field of the form.
    fn new(kind: &str, value: impl Fn(&str) -> Option<String>) -> Result<Self, Failure> {
        Ok(Self {
            kind: FileKind::from_name(kind).ok_or(Failure::NotFound("page"))?,
            space: value("space").unwrap_or_default(),
            in_setup: value("setup").is_some(),
        })
    }

    fn path(&self) -> String {
        format!("/admin/imports/{}", self.kind.name())
    }

    /// The page on which a file is chosen.
    pub(super) fn link(&self) -> String {
        let space = (!self.space.is_empty()).then(|| ("space", self.space.clone()));
        let setup = self.in_setup.then(|| ("setup", "yes".to_owned()));
        links::with_query(&self.path(), space.into_iter().chain(setup))
    }

    const fn step(&self) -> SetupStep {
        match self.kind {
            FileKind::Members => SetupStep::Members,
            FileKind::Desks => SetupStep::Halls,
            FileKind::Bookings => SetupStep::Bookings,
        }
    }

    /// Renders a stage of the import, as a step of the setup guide or as a page of its own.
    async fn page(&self, admin_ctx: &AdminContext, main: &Html, status: StatusCode) -> PageResult {
        let ctx = &admin_ctx.ctx;
        let title = ctx.locale.t(match self.kind {
            FileKind::Members => "import-members",
            FileKind::Desks => "import-desks",
            FileKind::Bookings => "import-bookings",
        });

        let page = if self.in_setup {
            setup::page(admin_ctx, self.step(), &self.space, title, main).await?
        } else {
            let main = html! { div.guide { h1 { (title) } (main) } };
            page(ctx, Section::Settings, title, &main)
        };
        Ok(page.status(status).show(ctx))
    }
}

/// The page that lists everything that can be imported and exported.
pub(crate) async fn overview(admin_ctx: AdminContext) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let main = html! {
        div.page-head {
            h1 { (locale.t("imports")) }
            a.button.small href="/admin/setup" { (locale.t("setup-guide")) }
        }
        p.lead { (locale.t("imports-why")) }
        div.cards.subjects {
            @for subject in ExportKind::ALL {
                section.card {
                    h2 { (locale.t(exports::name_of(subject))) }
                    p.fine {
                        (locale.t(FileKind::from_name(subject.name())
                            .map_or("export-usage-why", columns_message)))
                    }
                    (file_links(ctx, subject, &[]))
                    @if subject == ExportKind::Members { p.links { (invitations::link(ctx)) } }
                }
            }
        }
    };

    Ok(page(ctx, Section::Settings, locale.t("imports"), &main).show(ctx))
}

const fn columns_message(kind: FileKind) -> &'static str {
    match kind {
        FileKind::Members => "import-members-columns",
        FileKind::Desks => "import-desks-columns",
        FileKind::Bookings => "import-bookings-columns",
    }
}

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(kind): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let target = ImportTarget::new(&kind, |name| links::parameter(&query, name))?;
    choose_file(&admin_ctx, &target, None).await
}

/// The page on which a file is chosen. `failure` says why the last one could not be read.
pub(super) async fn choose_file(
    admin_ctx: &AdminContext,
    target: &ImportTarget,
    failure: Option<&ImportFailure>,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let locale = &ctx.locale;
    let mut spaces = all_spaces(ctx).await?.indexed.value;
    spaces.retain(|space| !space.is_archived());

    let needs_space = target.kind != FileKind::Members;
    let names =
        spaces.iter().map(|space| (space.details.slug.to_string(), space.details.name.to_string()));
    let limits = [("size", (MAX_FILE_BYTES >> 20).into()), ("rows", MAX_ROWS.into())];
    let space = Field::select("space", locale.t("space"), names, &target.space);

    let label = match target.kind {
        FileKind::Bookings => "import-file-or-calendar",
        FileKind::Members | FileKind::Desks => "import-file",
    };
    let (problem, file_error) = match failure {
        Some(ImportFailure::File(error)) => {
            let text = messages::of_file(locale, error);
            (Some(Problem::field("/file", error.code(), &text)), Some(text))
        }
        Some(ImportFailure::Other(failure)) => (Some(failure.clone().into()), None),
        None => (None, None),
    };
    let file = Field::input("file", "file", locale.t(label))
        .required(true)
        .hint(locale.t_with("import-file-hint", &limits))
        .error(file_error);

    let main = html! {
        @if needs_space && spaces.is_empty() {
            (empty::no_spaces(ctx))
        } @else {
            p.lead { (locale.t(columns_message(target.kind))) }
            @if target.kind == FileKind::Members { (super::mail::not_set_up(ctx)) }
            form.card.stack method="post" action=(target.path()) enctype="multipart/form-data" {
                (ctx.hidden_fields())
                @if target.in_setup { input type="hidden" name="setup" value="yes"; }
                (alert(ctx, problem.as_ref()))
                @match spaces.as_slice() {
                    _ if !needs_space => input type="hidden" name="space" value=(target.space);,
                    [only] => input type="hidden" name="space" value=(only.details.slug);,
                    _ => (space.show(ctx, None)),
                }

                (file.show(ctx, problem.as_ref()))
                button.main { (locale.t("import-preview")) }
            }

            @if target.kind == FileKind::Members {
                p.links {
                    a href="/admin/invites" { (locale.t("setup-invite")) }
                    " " (invitations::link(ctx))
                }
            }
        }

        @if target.in_setup { (target.step().skip_link(ctx, &target.space)) }
    };

    let status = match failure {
        Some(_) => StatusCode::UNPROCESSABLE_ENTITY,
        None => StatusCode::OK,
    };
    target.page(admin_ctx, &main, status).await
}

fn options_of(form: &Form) -> Options {
    let sheet = form.optional("sheet");
    // The columns of one sheet say nothing about those of another.
    let is_same_sheet = sheet.is_none() || sheet == form.optional("previewed_sheet");
    let column = |index: usize| {
        let name = form.all(&preview::column_field(index)).first()?;
        if is_same_sheet && name != preview::UNASSIGNED {
            Some((index, file::Field::from_name(name)))
        } else {
            None
        }
    };

    Options {
        date_order: DateOrder::from_name(&form.text("date_order")),
        columns: (0..MAX_COLUMNS).filter_map(column).collect(),
        email: form.optional("email"),
        named_columns: Vec::new(),
        sheet,
    }
}

/// Runs work on a whole file off the async threads. The limit on concurrent uploads bounds it.
async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Failure> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(|_| Failure::Internal("packing a file panicked"))
}

/// The table of the chosen or the carried file, and the file's bytes.
async fn read_table(
    ctx: &PageContext,
    kind: FileKind,
    upload: &Upload<MAX_FORM_BYTES>,
    options: &Options,
) -> Result<(Arc<FileTable>, Bytes), ImportFailure> {
    let bytes = match (upload.file("file"), upload.form.text(carried::FIELD)) {
        (Some(file), _) => file.bytes.clone(),
        (None, text) if text.is_empty() => Bytes::new(),
        (None, text) => blocking(move || carried::unpack(&text, MAX_FILE_BYTES)).await??.into(),
    };
    let table = ctx.service().read_import_file(kind, bytes.clone(), options).await?;
    Ok((table, bytes))
}

/// Previews a file, or imports it if its preview is confirmed.
pub(crate) async fn submit(
    admin_ctx: AdminContext,
    Path(kind): Path<String>,
    upload: Upload<MAX_FORM_BYTES>,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let form = &upload.form;
    let target = ImportTarget::new(&kind, |name| form.optional(name))?;
    let options = options_of(form);
    if target.in_setup {
        super::setup::language::adopt(&admin_ctx).await?;
    }

    let (table, bytes) = match read_table(ctx, target.kind, &upload, &options).await {
        Ok(read) => read,
        Err(failure) => return choose_file(&admin_ctx, &target, Some(&failure)).await,
    };

    let mut missing_plans = plans::missing(&admin_ctx, &table).await?;
    if form.optional("create_plans").is_some() {
        plans::create(&admin_ctx, std::mem::take(&mut missing_plans)).await?;
    }

    // Nothing is imported under other choices than those whose numbers were shown.
    let choices = preview::choices(&table, &options);
    let is_confirmed = form.optional("confirm").is_some();
    let import = Import {
        kind: target.kind,
        space: form.optional("space"),
        dry_run: !is_confirmed || form.text("previewed") != choices,
        invite: form.optional("invite").is_some(),
    };

    let (result, stage) = match run(&admin_ctx, &import, &table, form).await {
        Ok((report, stage)) => {
            let locale = ctx.locale.clone();
            let table = Arc::clone(&table);
            (Ok(blocking(move || ImportOutcome::new(&locale, &table, report)).await?), stage)
        }
        Err(failure) => (Err(failure), Stage::Previewed),
    };

    if let Stage::Saved(undo) = &stage
        && let Ok(outcome) = &result
    {
        let main = report::result(ctx, &target, outcome, undo.as_ref());
        return target.page(&admin_ctx, &main, StatusCode::OK).await;
    }

    // After a dry run or a failure, show the preview, which carries the file to the next request.
    let status = match &result {
        Ok(_) => StatusCode::OK,
        Err(ImportFailure::File(_)) => StatusCode::UNPROCESSABLE_ENTITY,
        Err(ImportFailure::Other(failure)) => Problem::from(failure.clone()).code().status(),
    };

    let preview = PreviewPage {
        target: &target,
        table: &table,
        options: &options,
        carried: blocking(move || carried::pack(&bytes)).await?,
        result,
        import: &import,
        missing_plans,
        is_changed: is_confirmed && import.dry_run,
        is_stale: matches!(stage, Stage::Stale),
    };
    target.page(&admin_ctx, &preview.show(ctx), status).await
}

/// How far a request has brought an import.
enum Stage {
    Previewed,
    /// It was confirmed, but its review is no longer the one that was shown.
    Stale,
    Saved(Option<UndoToken>),
}

/// Makes the dry run, or the import that `form` confirms.
async fn run(
    AdminContext { ctx, admin, .. }: &AdminContext,
    import: &Import,
    table: &Arc<FileTable>,
    form: &Form,
) -> Result<(ImportReport, Stage), ImportFailure> {
    let service = ctx.service();
    if import.dry_run {
        let report = service.import_table(admin, &ctx.context, import, table).await?;
        return Ok((report.value, Stage::Previewed));
    }

    let digest = form.optional(review::DIGEST);
    let confirmed = (table, digest.as_deref());
    Ok(match service.confirm_import(admin, &ctx.context, import, confirmed).await? {
        Reviewed::Saved { value, undo } => (value, Stage::Saved(undo)),
        Reviewed::Pending { review, value } => {
            (ImportReport { review: Some(review), ..value }, Stage::Stale)
        }
    })
}

/// Why nothing, or not everything, was imported.
fn refusal(ctx: &PageContext, failure: &ImportFailure) -> Html {
    match failure {
        ImportFailure::File(error) => html! {
            div.alert role="alert" data-code=(error.code()) {
                (messages::of_file(&ctx.locale, error))
            }
        },
        ImportFailure::Other(failure) => alert(ctx, Some(&failure.clone().into())),
    }
}

/// Returns the refused rows that a preview or a result carries as a download.
pub(crate) async fn refused_rows(
    _: AdminContext,
    Path(kind): Path<String>,
    upload: Upload<MAX_FORM_BYTES>,
) -> PageResult {
    let kind = FileKind::from_name(&kind).ok_or(Failure::NotFound("page"))?;
    let text = upload.form.text(carried::FIELD);
    let bytes = blocking(move || carried::unpack(&text, MAX_REFUSED_BYTES)).await??;
    let name = format!("refused-{}.csv", kind.name());
    Ok(exports::attachment(&name, "text/csv; charset=utf-8", bytes))
}
