//! The downloads of invoices: one file for the owner's program, and the others in a menu.

use maud::{Html, html};
use mesto_booking::model::{Payer, PriceList, Program};
use mesto_booking::values::{InvoiceId, Month};
use mesto_service::use_cases::{Document, ExportKind, FileInvoice, InvoiceFile, MonthInvoices};

use super::{has_amounts, invoicing, path_of, way_back};
use crate::admin::rows;
use crate::shared::{links, locale::Locale};

/// A query parameter of a file, other than its month, payer and format.
type Parameter = (&'static str, String);

/// A file of invoices, with its label.
struct File {
    label: String,
    link: String,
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
        downloads(self.locale, None, &self.statement_rows())
    }

    /// `file` is that for the owner's program.
    pub(super) fn with_invoices(
        &self,
        invoices: &MonthInvoices,
        file: &InvoiceFile<'_>,
        offers_program: bool,
    ) -> Html {
        let MonthInvoices { statement, all } = invoices;
        if !has_amounts(statement) {
            return self.of_statement();
        }

        let locale = self.locale;
        let is_preview = statement.closed_at.is_none();
        let label = main_label(locale, file.program, is_preview);
        let mut files = self.parts(file, &label, &[]).into_iter();
        let main = files.next();

        let without_fees = InvoiceFile::of(all, &statement.prices, file.program, false);
        let mut others: Vec<File> = files.collect();
        let label = locale.t("invoices-without-fees");
        others.extend(self.parts(&without_fees, &label, &[("fees", "false".to_owned())]));
        if all.iter().any(|document| document.head.is_early) {
            let of_closing = all.iter().filter(|document| !document.head.is_early);
            let rest = InvoiceFile::of(of_closing, &statement.prices, file.program, true);
            let label = locale.t("invoices-without-early");
            others.extend(self.parts(&rest, &label, &[("early", "false".to_owned())]));
        }

        let naming = way_back::via(&invoicing::program_path(), &path_of(self.month));
        let items = html! {
            @if is_preview && main.is_some() && file.program.is_some() {
                p.fine { (locale.t("export-preview-why")) }
            }
            @if offers_program && file.program.is_none() {
                a href=(naming) { (locale.t("export-name-program")) }
            }
            @for file in others { a.user-text href=(file.link) { (file.label) } }
            @if !all.is_empty() { (self.row(ExportKind::Invoices, &locale.t("invoices"))) }
            (self.statement_rows())
        };
        downloads(locale, main, &items)
    }

    /// A download for each part of a file. One payer's invoices need no parts. The label of a file
    /// that lacks invoices counts them.
    fn parts(&self, file: &InvoiceFile<'_>, label: &str, more: &[Parameter]) -> Vec<File> {
        let is_wanted = |invoice: &&FileInvoice<'_>| {
            self.payer.is_none_or(|payer| payer == invoice.document.head.payer)
        };
        let mut label = label.to_owned();
        let mut parameters: Vec<Parameter> = program_parameter(file.program).into_iter().collect();
        parameters.extend_from_slice(more);

        let lacking = file.by_hand.iter().filter(is_wanted).count();
        if lacking > 0 {
            let with = [("file", label.into()), ("count", lacking.into())];
            label = self.locale.t_with("export-lacking", &with);
            parameters.push(("incomplete", "true".to_owned()));
        }

        let count = match self.payer {
            Some(_) => file.all().filter(is_wanted).count().min(1),
            None => file.parts.len(),
        };
        if count == 1 {
            return vec![File { label, link: self.link(ExportKind::Invoices, &parameters, "csv") }];
        }

        let mut files = Vec::new();
        for part in 1..=count {
            let with =
                [("file", label.as_str().into()), ("part", part.into()), ("parts", count.into())];
            let parameters = [&parameters[..], &[("part", part.to_string())]].concat();
            files.push(File {
                label: self.locale.t_with("export-part", &with),
                link: self.link(ExportKind::Invoices, &parameters, "csv"),
            });
        }
        files
    }

    fn statement_rows(&self) -> Html {
        html! {
            (self.row(ExportKind::Statement, &self.locale.t("statement-own")))
            (self.row(ExportKind::Charges, &self.locale.t("statement-itemised")))
        }
    }

    fn row(&self, subject: ExportKind, label: &str) -> Html {
        file_row(label, |format| self.link(subject, &[], format))
    }

    fn link(&self, subject: ExportKind, parameters: &[Parameter], format: &str) -> String {
        let payer = self.payer.map_or_default(|payer| payer.to_string());
        let of_month = [("month", self.month.to_string()), ("payer", payer)];
        link(subject, &[&of_month, parameters].concat(), format)
    }
}

/// The downloads of one issued invoice.
pub(super) fn of_invoice(
    locale: &Locale,
    id: InvoiceId,
    document: &Document,
    prices: &PriceList,
) -> Html {
    let program = prices.accounting.program;
    let own = [("invoice", id.to_string())];
    let for_program: Vec<_> = own.iter().cloned().chain(program_parameter(program)).collect();

    let is_importable = InvoiceFile::of([document], prices, program, true).by_hand.is_empty();
    let main = is_importable.then(|| File {
        label: main_label(locale, program, false),
        link: link(ExportKind::Invoices, &for_program, "csv"),
    });

    let items = html! {
        @if let Some(program) = program.filter(|_| !is_importable) {
            p.fine { (locale.t_with("check-by-hand", &[("program", invoicing::program_name(program).into())])) }
        }
        (file_row(&locale.t("invoices"), |format| link(ExportKind::Invoices, &own, format)))
    };
    downloads(locale, main, &items)
}

fn downloads(locale: &Locale, main: Option<File>, items: &Html) -> Html {
    let label = locale.t(if main.is_some() { "export-other-formats" } else { "statement-export" });
    html! {
        div.buttons #export {
            @if let Some(main) = main { a.button.small.user-text href=(main.link) { (main.label) } }
            (rows::menu(&html! { (label) }, false, items))
        }
    }
}

fn main_label(locale: &Locale, program: Option<Program>, is_preview: bool) -> String {
    let Some(program) = program else {
        return locale.t("export-invoices");
    };
    let name = [("program", invoicing::program_name(program).into())];
    locale.t_with(if is_preview { "export-preview-for" } else { "export-for" }, &name)
}

fn program_parameter(program: Option<Program>) -> Option<Parameter> {
    program.map(|program| ("program", program.name().to_owned()))
}

fn file_row(label: &str, link: impl Fn(&str) -> String) -> Html {
    html! {
        p.file-row {
            span { (label) }
            @for (format, name) in [("xlsx", "Excel"), ("csv", "CSV")] {
                a href=(link(format)) aria-label={ (name) ": " (label) } { (name) }
            }
        }
    }
}

fn link(subject: ExportKind, parameters: &[Parameter], format: &str) -> String {
    let pairs = parameters.iter().cloned().chain([("format", format.to_owned())]);
    links::with_given(&format!("/admin/exports/{}", subject.name()), pairs)
}
