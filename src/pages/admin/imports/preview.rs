//! The preview of an import.
//!
//! It shows the dry run's numbers and review, the assignment of columns, and the order of dates.

use maud::{Html, html};
use mesto_service::use_cases::imports::MAX_REVIEWED_ROWS;
use mesto_service::use_cases::{
    Column, DateOrder, FileError, FileKind, FileTable, Import, ImportFailure, ImportReport, Options,
};

use super::{ImportTarget, carried, messages::field_name, refusal, report::ImportOutcome, stored};
use crate::admin::review;
use crate::shared::{context::PageContext, field::Field};
use mesto_booking::values::Name;

/// How many cells of each column are shown.
const SAMPLES: usize = 3;
/// How much of a header or a cell is shown.
const SAMPLE_CHARS: usize = 40;

/// The choice for a column that is neither recognised nor assigned. Unlike an ignored one, it can
/// make a row be refused.
pub(super) const UNASSIGNED: &str = "unassigned";

pub(super) struct PreviewPage<'a> {
    pub target: &'a ImportTarget,
    pub table: &'a FileTable,
    pub options: &'a Options,
    pub import: &'a Import,
    pub carried: String,
    pub result: Result<ImportOutcome, ImportFailure>,
    /// The import was confirmed with other choices than were previewed.
    pub is_changed: bool,
    /// The import was confirmed, but its review has changed since.
    pub is_stale: bool,
    pub missing_plans: Vec<Name>,
}

/// The name of the form field that assigns a column.
pub(super) fn column_field(index: usize) -> String {
    format!("column/{index}")
}

/// The value of a column's select field. The empty one means that the column is ignored.
fn chosen(column: &Column) -> &'static str {
    match column.field {
        Some(field) => field.name(),
        None if column.is_assigned => "",
        None => UNASSIGNED,
    }
}

/// A text that differs whenever the administrator's choices do.
pub(super) fn choices(table: &FileTable, options: &Options) -> String {
    let mut parts: Vec<&str> = table.columns().iter().map(chosen).collect();
    parts.push(table.sheet().unwrap_or(""));
    parts.push(options.date_order.map_or("", DateOrder::name));
    parts.push(options.email.as_deref().unwrap_or(""));
    parts.join(",")
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(SAMPLE_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

impl PreviewPage<'_> {
    pub(super) fn show(&self, ctx: &PageContext) -> Html {
        let locale = &ctx.locale;
        let target = self.target;
        html! {
            form.stack method="post" action=(target.path()) enctype="multipart/form-data" {
                (ctx.hidden_fields())
                @if target.in_setup { input type="hidden" name="setup" value="yes"; }
                input type="hidden" name="space" value=(target.space);
                input type="hidden" name="previewed" value=(choices(self.table, self.options));
                input type="hidden" name=(carried::FIELD) value=(self.carried);

                section.card.stack {
                    h2 { (locale.t("import-preview")) }
                    (self.sheet(ctx))
                    (self.unread_dates(ctx))
                    @match &self.result {
                        Ok(outcome) => (self.confirmation(ctx, outcome)),
                        Err(failure) => (self.obstacle(ctx, failure)),
                    }
                }
                (self.columns(ctx))
            }

            @if let Ok(outcome) = &self.result { (outcome.problems(ctx, target)) }
            p.links { a href=(target.link()) { (locale.t("import-another")) } }
        }
    }

    /// Renders the choice of a sheet, if the workbook has several.
    fn sheet(&self, ctx: &PageContext) -> Html {
        let (Some(sheet), names @ [_, _, ..]) = (self.table.sheet(), self.table.sheets()) else {
            return html! {};
        };

        let names = names.iter().map(|name| (name.clone(), name.clone()));
        html! {
            input type="hidden" name="previewed_sheet" value=(sheet);
            (Field::select("sheet", ctx.locale.t("import-sheet"), names, sheet).show(ctx, None))
        }
    }

    /// Asks what each column of dates that is not read holds.
    fn unread_dates(&self, ctx: &PageContext) -> Html {
        html! {
            @for index in self.table.unread_dates() {
                @let header = shortened(&self.table.columns()[index].header);
                p.alert.user-text {
                    (ctx.locale.t_with("import-unread-dates", &[("header", header.into())])) " "
                    a href="#import-columns" { (ctx.locale.t("import-columns")) }
                }
            }
        }
    }

    /// Names the columns that are not imported.
    fn unread_columns(&self, ctx: &PageContext) -> Html {
        let headers: Vec<_> = self.table.ignored().iter().map(|header| shortened(header)).collect();
        html! {
            @if !headers.is_empty() {
                p.user-text #unread-columns {
                    (ctx.locale.t_with("import-unread-columns", &[("headers", headers.join(", ").into())])) " "
                    a href="#import-columns" { (ctx.locale.t("import-columns")) }
                }
            }
        }
    }

    /// Renders the dry run's result, and the button that imports if there is anything to do.
    fn confirmation(&self, ctx: &PageContext, outcome: &ImportOutcome) -> Html {
        let locale = &ctx.locale;
        let report = &outcome.report;
        let is_members = self.target.kind == FileKind::Members;
        let can_invite = is_members && ctx.service().sends_email();
        let has_work = report.created + report.updated > 0;

        html! {
            @if self.is_changed { div.alert role="alert" { (locale.t("import-choices-changed")) } }
            @if self.is_stale { (review::stale_banner(ctx)) }
            p { (locale.t(if has_work { "import-not-yet" } else { "import-nothing-new" })) }
            (super::plans::offer(ctx, &self.missing_plans))
            (outcome.numbers(locale))
            (stored::table(locale, self.target.kind, &report.preview))

            @if has_work {
                (self.review(ctx, report))
                @if can_invite {
                    (Field::checkbox("invite", locale.t("import-invite"), self.import.invite)
                        .hint(locale.t("import-invite-hint"))
                        .show(ctx, None))
                } @else if is_members {
                    p.fine { (locale.t("import-no-mail")) }
                }
                @if is_members { (crate::admin::mail::not_set_up(ctx)) }
                @if self.target.kind == FileKind::Bookings {
                    p.fine { (locale.t("import-bookings-silent")) }
                }
            }

            (self.unread_columns(ctx))
            @if has_work {
                button.main name="confirm" value="yes" { (locale.t("import-confirm")) }
            } @else if can_invite {
                p.links { (super::invitations::link(ctx)) }
            }
        }
    }

    /// Renders what the import does to statements and bookings, with the digest that confirms it.
    fn review(&self, ctx: &PageContext, report: &ImportReport) -> Html {
        let limit = [("rows", MAX_REVIEWED_ROWS.into())];
        html! {
            @if let Some(shown) = &report.review {
                input type="hidden" name=(review::DIGEST) value=(shown.digest());
                @if !shown.is_empty() { (review::contents(ctx, shown)) }
            } @else if self.target.kind != FileKind::Bookings {
                p.alert #import-no-review { (ctx.locale.t_with("import-no-review", &limit)) }
            }
        }
    }

    /// Renders why the file was not imported, and the inputs for another try.
    fn obstacle(&self, ctx: &PageContext, failure: &ImportFailure) -> Html {
        let locale = &ctx.locale;
        html! {
            (refusal(ctx, failure))
            @if self.asks_for_date_order() { (self.date_order(ctx)) }
            @if matches!(failure, ImportFailure::Other(_)) && !self.import.dry_run {
                p { (locale.t("import-interrupted")) }
                @if self.import.invite { input type="hidden" name="invite" value="yes"; }
            }
            @if self.asks_for_date_order()
                || matches!(
                    failure,
                    ImportFailure::Other(_) | ImportFailure::File(FileError::SeveralSheets(_))
                )
            {
                button.main { (locale.t("import-update")) }
            }
        }
    }

    fn asks_for_date_order(&self) -> bool {
        matches!(
            self.result,
            Err(ImportFailure::File(
                FileError::AmbiguousDates { .. } | FileError::MixedDates { .. }
            ))
        )
    }

    fn date_order(&self, ctx: &PageContext) -> Html {
        let locale = &ctx.locale;
        let orders = [
            (DateOrder::DayFirst, "import-day-first"),
            (DateOrder::MonthFirst, "import-month-first"),
        ];
        html! {
            fieldset {
                legend { (locale.t("import-date-order")) }
                @for (order, id) in orders {
                    label.check {
                        input type="radio" name="date_order" value=(order.name()) required
                            checked[self.options.date_order == Some(order)];
                        span { (locale.t(id)) }
                    }
                }
            }
        }
    }

    /// Renders the assignment of columns to fields, with samples of each column's cells.
    fn columns(&self, ctx: &PageContext) -> Html {
        let locale = &ctx.locale;
        let rows = self.table.preview(SAMPLES);
        let fields = self
            .target
            .kind
            .fields()
            .iter()
            .map(|field| (field.name().to_owned(), field_name(locale, *field)));
        let unassigned = (UNASSIGNED.to_owned(), locale.t("import-unassigned"));
        let ignore = (String::new(), locale.t("import-ignore"));
        let options: Vec<_> = [unassigned, ignore].into_iter().chain(fields).collect();

        html! {
            section.card.stack #import-columns {
                h2 { (locale.t("import-columns")) }
                p.hint { (locale.t("import-columns-hint")) }
                div.columns.assigned {
                    @for (index, column) in self.table.columns().iter().enumerate() {
                        @let header = match column.header.as_str() {
                            "" => locale
                                .t_with("import-column-number", &[("number", (index + 1).into())]),
                            header => shortened(header),
                        };
                        div {
                            @if column.is_secret {
                                p.fine { strong { (header) } br; (locale.t("import-secret")) }
                            } @else {
                                @let name = column_field(index);
                                (Field::select(&name, header, options.clone(), chosen(column))
                                    .show(ctx, None))
                                ul.samples {
                                    @for cell in rows.iter().filter_map(|row| row.cells.get(index))
                                    {
                                        li { (shortened(cell)) }
                                    }
                                }
                            }
                        }
                    }
                }

                @if self.options.date_order.is_some() && !self.asks_for_date_order() {
                    (self.date_order(ctx))
                }
                @if self.target.kind == FileKind::Bookings {
                    details open[self.options.email.is_some()] {
                        summary { (locale.t("import-one-member")) }
                        (Field::email("email", locale.t("import-one-member-email"))
                            .value(self.options.email.clone().unwrap_or_default())
                            .show(ctx, None))
                    }
                }
                button.main[self.result.is_err()] { (locale.t("import-update")) }
            }
        }
    }
}
