//! The filters of an export, and which of them each list can heed.
//!
//! A filter that a list cannot heed is refused, unless the whole list is the right answer to it.

use jiff::civil::Date;
use mesto_booking::model::{Payer, Program};
use mesto_booking::query;
use mesto_booking::values::{InvoiceId, Month};

use super::ExportKind;
use crate::shared::{Admin, Failure, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::current_month;

/// The rows to export.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    /// The id or slug of a space; all spaces if `None`.
    pub space: Option<String>,
    /// Bookings that start on this local day or later.
    pub from: Option<Date>,
    /// Bookings that start on this local day or earlier.
    pub until: Option<Date>,
    /// The month of usage or of the statement; the current one if `None`.
    pub month: Option<Month>,
    /// Only this payer of the statement, of its charges or of the invoices.
    pub payer: Option<Payer>,
    /// Whether the invoices leave out the monthly fees.
    pub without_fees: bool,
    /// Only the invoices of this part, counted from 1.
    pub part: Option<usize>,
    /// The accounting program that the invoices are for.
    pub program: Option<Program>,
    /// Only this issued invoice, in place of a month.
    pub invoice: Option<InvoiceId>,
    /// Whether the invoices leave out those that were issued before the closing.
    pub without_early: bool,
    /// Whether the file may lack the invoices that its program cannot import.
    pub allows_incomplete: bool,
}

/// A filter that a list would ignore.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnusableFilter {
    /// Its name in a query.
    pub name: &'static str,
    pub why: &'static str,
}

impl Service {
    /// Returns the selection with its period in the form that this list takes, or the first filter
    /// that the list cannot heed.
    #[boxed]
    pub async fn fit_selection(
        &self,
        admin: &Admin,
        kind: ExportKind,
        selection: &Selection,
    ) -> Result<Result<Selection, UnusableFilter>, Failure> {
        let fit = |view: &ReadView<'_>| {
            selection.check_filters(view, kind)?;
            selection.clone().with_period_for(kind, current_month(view, None))
        };
        Ok(self.read_as_admin(admin, fit).await?.value)
    }
}

impl Selection {
    fn check_filters(&self, view: &ReadView<'_>, kind: ExportKind) -> Result<(), UnusableFilter> {
        use ExportKind::{Charges, Invoices, Statement};

        // Members belong to all spaces, so any space has the same list of them.
        let is_of_some_spaces = self.space.as_ref().is_some_and(|it| !is_only_space(view, it));
        if is_of_some_spaces && matches!(kind, Statement | Invoices) {
            return refuse("space", "this list covers all spaces; `charges` can be had for one");
        }
        if self.payer.is_some() && !matches!(kind, Statement | Charges | Invoices) {
            return refuse("payer", "only the statement, the charges and the invoices have payers");
        }
        if self.without_fees && matches!(kind, Statement | Charges) {
            return refuse("fees", "only the invoices can leave out the fees");
        }

        // Any other list is its own first part.
        if self.part.is_some_and(|part| part > 1) && kind != Invoices {
            return refuse("part", "only the invoices come in parts");
        }
        if self.program.is_some() && kind != Invoices {
            return refuse("program", "only the invoices come in a program's columns");
        }

        let of_invoices = [
            ("invoice", self.invoice.is_some()),
            ("early", self.without_early),
            ("incomplete", self.allows_incomplete),
        ];
        if let Some((name, _)) =
            of_invoices.into_iter().find(|(_, is_set)| *is_set && kind != Invoices)
        {
            return refuse(name, "it is only for the invoices");
        }
        if self.invoice.is_some() && (self.month.is_some() || self.without_early) {
            return refuse("invoice", "it stands in place of `month` and `early`");
        }
        Ok(())
    }

    fn with_period_for(self, kind: ExportKind, current: Month) -> Result<Self, UnusableFilter> {
        match kind {
            ExportKind::Members | ExportKind::Desks => {
                self.check_is_current(current).map(|()| self)
            }
            ExportKind::Bookings => self.by_dates(),
            ExportKind::Usage
            | ExportKind::Statement
            | ExportKind::Charges
            | ExportKind::Invoices => self.by_month(current),
        }
    }

    /// Members and desks are listed as they are now, which says nothing about another period.
    fn check_is_current(&self, current: Month) -> Result<(), UnusableFilter> {
        const WHY: &str = "members and desks are listed as they are now";
        let (first, last) = days_of(current);

        if self.month.is_some_and(|month| month != current) {
            return refuse("month", WHY);
        }
        if self.from.is_some_and(|from| from > last) {
            return refuse("from", WHY);
        }
        if self.until.is_some_and(|until| until < first) {
            return refuse("until", WHY);
        }
        Ok(())
    }

    /// Narrows the dates to the month, if one is named.
    fn by_dates(self) -> Result<Self, UnusableFilter> {
        let Some((first, last)) = self.month.map(days_of) else {
            return Ok(self);
        };

        let from = self.from.map_or(first, |from| from.max(first));
        let until = self.until.map_or(last, |until| until.min(last));
        if until < from {
            return refuse("month", "it lies outside from and until");
        }
        Ok(Self { from: Some(from), until: Some(until), ..self })
    }

    /// Finds the one whole month that is meant.
    fn by_month(self, current: Month) -> Result<Self, UnusableFilter> {
        const WHY: &str = "this list is for one whole month; name it with month=YYYY-MM";

        let month_of_dates = self.from.zip(self.until).and_then(|(from, _)| month_of(from));
        let month = self.month.or(month_of_dates).unwrap_or(current);
        let (first, last) = days_of(month);

        // Beside a month, wider dates take nothing away. Alone, they ask for more than a month.
        let allows_wider = self.month.is_some();
        if self.from.is_some_and(|from| from > first || (from < first && !allows_wider)) {
            return refuse("from", WHY);
        }
        if self.until.is_some_and(|until| until < last || (until > last && !allows_wider)) {
            return refuse("until", WHY);
        }

        // Without a month, each space has its own current one.
        Ok(Self { month: self.month.or(month_of_dates), ..self })
    }
}

fn refuse<T>(name: &'static str, why: &'static str) -> Result<T, UnusableFilter> {
    Err(UnusableFilter { name, why })
}

/// Whether an id or a slug names a space, and there is no other.
fn is_only_space(view: &ReadView<'_>, name: &str) -> bool {
    let named = query::space_by_id_or_slug(view.store, name);
    named.is_some() && all_spaces(view).len() == 1
}

fn month_of(date: Date) -> Option<Month> {
    date.to_string().parse().ok().map(Month::of)
}

/// The first and the last day of a month.
fn days_of(month: Month) -> (Date, Date) {
    let first: Date = format!("{month}-01").parse().unwrap_or(Date::MAX);
    (first, first.last_of_month())
}
