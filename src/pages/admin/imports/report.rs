//! The report of an import or its dry run: the numbers, the refused rows, and the next steps.

use std::collections::HashMap;

use maud::{Html, html};
use mesto_service::use_cases::imports::WARNINGS;
use mesto_service::use_cases::{FileKind, FileTable, ImportReport, UndoToken};

use super::{ImportTarget, carried, invitations, messages};
use crate::{
    admin::{mail, review},
    shared::{context::PageContext, links, locale::Locale},
};

/// How many refused rows the page lists. The download has all.
const PROBLEMS_SHOWN: usize = 50;
/// The message of each of the [`WARNINGS`].
const WARNING_MESSAGES: [&str; WARNINGS.len()] =
    ["import-unverified", "import-possible-duplicate", "import-unused-date"];

pub(super) struct ImportOutcome {
    /// The report, whose problems are cut down to the first refused rows.
    pub report: ImportReport,
    /// The CSV file of all refused rows, packed for a form.
    refused: Option<String>,
}

impl ImportOutcome {
    /// Takes time in proportion to the refused rows, so it must run off the async threads.
    pub(super) fn new(locale: &Locale, table: &FileTable, mut report: ImportReport) -> Self {
        report.problems.retain(|problem| problem.row.is_some());

        let mut translated = HashMap::new();
        let reasons = report.problems.iter().filter_map(|problem| {
            let message = translated
                .entry(problem.code)
                .or_insert_with(|| messages::of_row(locale, problem.code));
            Some((problem.row?, format!("{message}: {}", problem.detail)))
        });
        let refused = (report.refused > 0).then(|| carried::pack(&table.refused_csv(reasons)));

        report.problems.truncate(PROBLEMS_SHOWN);
        Self { report, refused }
    }

    /// Renders the counts of rows, and the warnings.
    pub(super) fn numbers(&self, locale: &Locale) -> Html {
        let report = &self.report;
        let numbers = [
            ("import-created", report.created),
            ("import-updated", report.updated),
            ("import-unchanged", report.unchanged),
            ("import-refused", report.refused),
        ];
        let invited = (report.invited > 0).then_some(("import-invited", report.invited));

        html! {
            @if let Some(sheet) = &report.sheet {
                p.fine { (locale.t_with("import-sheet-read", &[("sheet", sheet.as_str().into())])) }
            }
            dl.counts {
                @for (id, count) in numbers.into_iter().chain(invited) {
                    div.bad[id == "import-refused" && count > 0] {
                        dt { (locale.t(id)) }
                        dd id=(id) { (count) }
                    }
                }
            }

            @for (code, id) in WARNINGS.into_iter().zip(WARNING_MESSAGES) {
                (self.warning(locale, code, id))
            }
        }
    }

    /// Renders the message `id` with the first rows that have the warning `code`, if any do.
    fn warning(&self, locale: &Locale, code: &str, id: &str) -> Html {
        let warnings = self.report.warnings.iter().filter(|warning| warning.code == code);
        let rows: Vec<_> = warnings.filter_map(|warning| warning.row).collect();
        if rows.is_empty() {
            return html! {};
        }

        let more = (rows.len() > PROBLEMS_SHOWN).then(|| "…".to_owned());
        let listed: Vec<_> =
            rows.iter().take(PROBLEMS_SHOWN).map(ToString::to_string).chain(more).collect();
        html! { p.alert id=(id) { (locale.t_with(id, &[("rows", listed.join(", ").into())])) } }
    }

    /// Renders the first refused rows and the download of all, if there are any.
    pub(super) fn problems(&self, ctx: &PageContext, target: &ImportTarget) -> Html {
        let locale = &ctx.locale;
        let report = &self.report;
        let Some(refused) = &self.refused else {
            return html! {};
        };

        let counts = [("count", report.problems.len().into()), ("all", report.refused.into())];
        html! {
            section.card.stack {
                h2 { (locale.t("import-refused-rows")) }
                p { (locale.t("import-refused-why")) }
                form method="post" action={ (target.path()) "/refused" }
                    enctype="multipart/form-data"
                {
                    (ctx.hidden_fields())
                    input type="hidden" name=(carried::FIELD) value=(refused);
                    button { (locale.t("import-refused-download")) }
                }

                table.list.refused {
                    thead {
                        tr {
                            th scope="col" { (locale.t("import-line")) }
                            th scope="col" { (locale.t("import-column")) }
                            th scope="col" { (locale.t("reason")) }
                        }
                    }
                    tbody {
                        @for problem in &report.problems {
                            tr {
                                th scope="row" { (problem.row.unwrap_or_default()) }
                                td { @if let Some(column) = &problem.column { (column) } }
                                td {
                                    (messages::of_row(locale, problem.code))
                                    br;
                                    span.fine lang="en" { (problem.detail) }
                                }
                            }
                        }
                    }
                }
                @if report.refused > report.problems.len() {
                    p.fine { (locale.t_with("import-refused-more", &counts)) }
                }
            }
        }
    }
}

/// The page after an import.
pub(super) fn result(
    ctx: &PageContext,
    target: &ImportTarget,
    outcome: &ImportOutcome,
    undo: Option<&UndoToken>,
) -> Html {
    let locale = &ctx.locale;
    let space = links::encoded(&target.space);
    let (onward, id) = match (target.kind, target.in_setup) {
        // The new halls may still want their pictures.
        (FileKind::Desks, true) => (target.step().link(&target.space), "setup-continue"),
        (_, true) => (target.step().next_link(&target.space), "setup-continue"),
        (FileKind::Members, _) => ("/admin/users".to_owned(), "import-see-members"),
        (FileKind::Desks, _) => {
            (format!("/admin/spaces/{space}/places?tab=floors"), "import-see-desks")
        }
        (FileKind::Bookings, _) => {
            (format!("/admin/bookings?space={space}&status="), "import-see-bookings")
        }
    };

    html! {
        section.card.stack #imported {
            h2 { (locale.t("import-done")) }
            (outcome.numbers(locale))
            @if outcome.report.invited > 0 { (mail::not_set_up(ctx)) }
            p.actions {
                a.button.main href=(onward) { (locale.t(id)) }
                a.button href=(target.link()) { (locale.t("import-another")) }
            }
            @if target.kind == FileKind::Members && outcome.report.invited == 0 {
                p.links { (invitations::link(ctx)) }
            }
            @if let Some(token) = undo {
                p.fine { (locale.t("import-undo-why")) }
                (review::undo_button(ctx, token))
            }
        }
        (outcome.problems(ctx, target))
    }
}
