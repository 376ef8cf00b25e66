//! A month's files: the one for the owner's accounting program, and the others in a menu.

use maud::{Html, html};
use mesto_booking::model::{Payer, Program};
use mesto_booking::values::Month;
use mesto_service::use_cases::{Drafts, ExportKind, Statement};

use super::{has_amounts, invoicing, path_of, way_back};
use crate::admin::rows;
use crate::shared::{layout::icon, links, locale::Locale};

/// A query parameter of a file, other than its month, payer and format.
type Parameter = (&'static str, String);

/// A file of invoices, with its label.
struct File {
    label: String,
    parameters: Vec<Parameter>,
}

/// The files of a month, for one payer or for all.
pub(super) struct ExportMenu<'a> {
    pub(super) locale: &'a Locale,
    pub(super) month: Month,
    pub(super) payer: Option<Payer>,
}

impl ExportMenu<'_> {
    /// The menu without invoices.
    pub(super) fn of_statement(&self) -> Html {
        self.plain(&self.statement_rows())
    }

    /// `drafts` are those for the owner's program.
    pub(super) fn with_invoices(
        &self,
        statement: &Statement,
        drafts: &Drafts<'_>,
        offers_program: bool,
    ) -> Html {
        if !has_amounts(statement) {
            return self.of_statement();
        }

        match drafts.program {
            Some(program) => self.for_program(statement, drafts, program),
            None => self.in_own_columns(drafts, offers_program),
        }
    }

    fn for_program(&self, statement: &Statement, drafts: &Drafts<'_>, program: Program) -> Html {
        let locale = self.locale;
        let is_preview = statement.closed_at.is_none();
        let name = [("program", invoicing::program_name(program).into())];
        let label =
            locale.t_with(if is_preview { "export-preview-for" } else { "export-for" }, &name);

        let parameters = vec![("program", program.name().to_owned())];
        let mut files = self.parts(drafts, &label, &parameters).into_iter();
        let main = files.next();

        let label = locale.t_with("export-without-fees", &name);
        let parameters = [parameters, vec![without_fees()]].concat();
        let without_fees = statement.drafts(Some(program), false);
        let other_files = self.parts(&without_fees, &label, &parameters);
        let left_out: Vec<_> =
            without_fees.by_hand.iter().map(|draft| draft.invoice.name).collect();

        let items = html! {
            @if is_preview && main.is_some() { p.fine { (locale.t("export-preview-why")) } }
            @for file in files.chain(other_files) { a href=(self.link_to(&file)) { (file.label) } }
            @if !left_out.is_empty() {
                p.fine.user-text #left-out {
                    (locale.t_with("export-left-out", &[("names", left_out.join(", ").into())]))
                }
            }
            @if main.is_some() || !drafts.by_hand.is_empty() {
                (self.row(ExportKind::Invoices, &locale.t("invoices"), &[]))
            }
            (self.statement_rows())
        };
        let Some(main) = main else {
            return self.plain(&items);
        };

        html! {
            div.split-button #export {
                a.button.small href=(self.link_to(&main)) { (main.label) }
                details.link-menu data-popup {
                    summary.button.small { (icon("down")) span.vh { (locale.t("export-other-files")) } }
                    div.popup { (items) }
                }
            }
        }
    }

    fn in_own_columns(&self, drafts: &Drafts<'_>, offers_program: bool) -> Html {
        let locale = self.locale;
        let label = locale.t("invoices");
        let parts = self.parts(drafts, &label, &[]);
        let naming = way_back::via(&invoicing::program_path(), &path_of(self.month));

        self.plain(&html! {
            @if offers_program { a href=(naming) { (locale.t("export-name-program")) } }
            @if !parts.is_empty() {
                (self.row(ExportKind::Invoices, &label, &[]))
                (self.row(ExportKind::Invoices, &locale.t("invoices-without-fees"), &[without_fees()]))
            }
            @if parts.len() > 1 {
                @for part in &parts { (self.row(ExportKind::Invoices, &part.label, &part.parameters)) }
            }
            (self.statement_rows())
        })
    }

    /// A file for each part. One payer's invoice needs no parts.
    fn parts(&self, drafts: &Drafts<'_>, label: &str, parameters: &[Parameter]) -> Vec<File> {
        let count = match self.payer {
            Some(payer) => drafts.all().any(|draft| draft.invoice.payer == payer).into(),
            None => drafts.parts.len(),
        };
        if count == 1 {
            return vec![File { label: label.to_owned(), parameters: parameters.to_vec() }];
        }

        let mut files = Vec::new();
        for part in 1..=count {
            let with = [("file", label.into()), ("part", part.into()), ("parts", count.into())];
            files.push(File {
                label: self.locale.t_with("export-part", &with),
                parameters: [parameters, &[("part", part.to_string())]].concat(),
            });
        }
        files
    }

    fn plain(&self, items: &Html) -> Html {
        let button = html! { (self.locale.t("statement-export")) };
        html! { div #export { (rows::menu(&button, false, items)) } }
    }

    fn statement_rows(&self) -> Html {
        html! {
            (self.row(ExportKind::Statement, &self.locale.t("statement-own"), &[]))
            (self.row(ExportKind::Charges, &self.locale.t("statement-itemised"), &[]))
        }
    }

    fn row(&self, subject: ExportKind, label: &str, parameters: &[Parameter]) -> Html {
        html! {
            p.file-row {
                span { (label) }
                @for (format, name) in [("xlsx", "Excel"), ("csv", "CSV")] {
                    a href=(self.link(subject, parameters, format)) aria-label={ (name) ": " (label) } { (name) }
                }
            }
        }
    }

    fn link_to(&self, file: &File) -> String {
        self.link(ExportKind::Invoices, &file.parameters, "csv")
    }

    fn link(&self, subject: ExportKind, parameters: &[Parameter], format: &str) -> String {
        let payer = self.payer.map_or_default(|payer| payer.to_string());
        let mut pairs = vec![("month", self.month.to_string()), ("payer", payer)];
        pairs.extend(parameters.iter().cloned());
        pairs.push(("format", format.to_owned()));
        links::with_given(&format!("/admin/exports/{}", subject.name()), pairs)
    }
}

fn without_fees() -> Parameter {
    ("fees", "false".to_owned())
}
