//! Issuing invoices: one on request, and those that closed months have left.
//!
//! The months that earlier releases have closed get their invoices in the same way.

use mesto_booking::model::{
    InvoiceBasis, InvoiceEntry, Issuing, NewInvoice, Payer, PriceList, StatementCommand,
};
use mesto_booking::rules::statements::closed::first_to_close;
use mesto_booking::rules::statements::{invoices, names};
use mesto_booking::values::{Amount, LocalDate, Month, Since, codec, gate};
use mesto_booking::{Actor, Refusal, query};

use super::documents::Document;
use super::issued::{ShownInvoice, shown_invoice};
use super::read::{Statement, with_people};
use crate::shared::{Admin, Context, Failure, Indexed, Proposed, ReadView, Write, boxed};
use crate::use_cases::memberships::local_dates;
use crate::use_cases::write::outcome;
use crate::use_cases::{Item, Service};

/// Half of what a command holds, which leaves room for one more entry and for a recipient.
const MAX_BATCH_BYTES: usize = mesto_booking::model::MAX_COMMAND_BYTES / 2;
/// How often an invoice is worked out again, because another was issued first.
const MAX_TRIES: usize = 5;
/// A date that is further from today is mistyped.
const MAX_DAYS_BACK: u32 = 366;
const MAX_DAYS_AHEAD: u32 = 62;
/// How many months after that of its date an invoice can cover.
pub const MAX_MONTHS_AHEAD: u32 = 12;
/// How many open months before that are looked at.
const MAX_MONTHS_BACK: u32 = 120;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InvoiceRequest {
    pub payer: Payer,
    /// Today if `None`.
    pub date: Option<LocalDate>,
    /// The last month that it covers. With `None`, it has the drafts up to the month of its date.
    pub until: Option<Month>,
    /// The total that a preview has shown. An invoice with another is not issued.
    pub shown_total: Option<Amount>,
}

/// An invoice as it would be issued now. It has no lines if nothing is due.
#[derive(Debug, Clone)]
pub struct InvoicePreview {
    pub document: Document,
    /// How many lines stay in the draft, because they have no price.
    pub unpriced: usize,
    /// Whether it would be the payer's first.
    pub is_first: bool,
    covered: Vec<InvoiceEntry>,
    basis: InvoiceBasis,
}

/// The state from which the months of an early invoice are read.
struct Start {
    statement: Statement,
    basis: InvoiceBasis,
    date: LocalDate,
    first_month: Month,
    /// The payer, and for a team those whom it may pay for.
    people: Vec<Payer>,
}

impl Service {
    /// Issues all that a payer owes in the open months up to that of the invoice's date.
    ///
    /// # Errors
    /// Fails if nothing is due, the date is in a closed month, or a stranger's request would be on it.
    #[boxed]
    pub async fn issue_invoice(
        &self,
        admin: &Admin,
        write: &Write,
        request: &InvoiceRequest,
    ) -> Result<Indexed<ShownInvoice>, Failure> {
        let mut tries = 0;
        let proposed = loop {
            tries += 1;
            match self.try_to_issue(admin, write, request).await {
                Err(Failure::Refused(refused))
                    if refused.refusal == Refusal::InvoiceOutdated(Since) && tries < MAX_TRIES => {}
                decided => break decided?,
            }
        };

        let id = outcome!(proposed.clone(), Invoice(_, id) => id)?.value;
        self.after(&proposed, |view| shown_invoice(view, id)).await
    }

    async fn try_to_issue(
        &self,
        admin: &Admin,
        write: &Write,
        request: &InvoiceRequest,
    ) -> Result<Proposed, Failure> {
        let preview = match self.preview_to_issue(admin, request).await {
            Ok(preview) => preview,
            Err(failure) => {
                return self.replay_or_refuse_early(admin.actor(), write, failure).await;
            }
        };

        let invoice = self.stage(&write.context, preview.document, preview.covered).await?;
        let command = StatementCommand::IssueEarly {
            since: Since,
            invoice: Box::new(invoice),
            basis: preview.basis,
        };
        self.propose(admin.actor(), write, command.into()).await
    }

    async fn preview_to_issue(
        &self,
        admin: &Admin,
        request: &InvoiceRequest,
    ) -> Result<InvoicePreview, Failure> {
        let Indexed { value: preview, index } = self.preview_invoice(admin, request).await?;
        if preview.document.lines.is_empty() {
            return Err(Failure::refused(Refusal::NothingToInvoice(Since), index));
        }
        if self.read_local(|view| query::has_strangers_request(view.store, request.payer))?.value {
            return Err(Failure::refused(Refusal::ApprovalPending, index));
        }
        if request.shown_total.is_some_and(|shown| shown != preview.document.total()) {
            return Err(Failure::field(
                "/total",
                "changed",
                "the invoice has another total by now",
            ));
        }
        Ok(preview)
    }

    /// Works out the invoice that [`Self::issue_invoice`] would issue.
    #[boxed]
    pub async fn preview_invoice(
        &self,
        admin: &Admin,
        request: &InvoiceRequest,
    ) -> Result<Indexed<InvoicePreview>, Failure> {
        self.require_format(gate::STORES_INVOICES.format()).await?;
        let index = self.read_as_admin(admin, |_| ()).await?.index;
        self.finish_statements(&Context::new("invoices"), index).await?;

        let Indexed { value: start, index } = self.read_local(|view| Start::read(view, request))?;
        let Start { mut statement, basis, date, first_month, people } = start?;
        let head = statement.head_on(request.payer, date, true);
        let number = self.next_invoice_number(head.month());

        let mut preview = InvoicePreview {
            document: Document {
                id: None,
                is_in_sequence: number.is_some(),
                number: number.map_or_default(String::from),
                head,
                recipient: Default::default(),
                lines: Vec::new(),
            },
            unpriced: 0,
            is_first: basis.last_invoice.is_none(),
            covered: Vec::new(),
            basis,
        };

        for month in first_month.up_to(request.until.unwrap_or(head.month())) {
            // Nothing converts the amounts of a month with another currency.
            if statement.prices.currency(month).agrees_with(head.currency) {
                self.read_entries(&mut statement, month, &people).await?;
                preview.add_month(&statement, request.until);
            }
        }
        Ok(Indexed { value: preview, index })
    }

    /// Makes a statement that of some payers in another month.
    async fn read_entries(
        &self,
        statement: &mut Statement,
        month: Month,
        payers: &[Payer],
    ) -> Result<(), Failure> {
        statement.month = month;
        statement.entries.clear();
        self.add_entries_of(statement, payers).await?;

        let prices = std::mem::take(&mut statement.prices);
        statement.apply_prices(prices);
        Ok(())
    }

    /// Issues the invoices of the first closed month that has some left. Returns whether there was
    /// such a month.
    pub(super) async fn issue_next_month(&self, context: &Context) -> Result<bool, Failure> {
        // A request and the leader's timer loop would otherwise both do the work.
        let _turn = self.issuing_turn.lock().await;
        let next = self.read_local(|view| {
            let is_stored = gate::STORES_INVOICES.is_enabled(view.format);
            let month = invoices::next_to_issue(view.store).filter(|_| is_stored)?;
            Some((Statement::empty(view, month), Issuing::get(view.store).revision))
        });
        let Some((mut statement, revision)) = next?.value else {
            return Ok(false);
        };

        self.add_entries(&mut statement).await?;
        statement.itemise_teams();
        statement.apply_prices(self.read_local(|view| PriceList::get(view.store))?.value);
        let drafts = self.try_item(Item::Task("invoices"), || statement.drafts());
        let mut drafts =
            drafts.ok_or(Failure::Internal("the invoices of a month are set aside"))?;
        drafts.retain(|draft| is_complete(draft, &statement.prices));
        // A company gets its number with its first line on the statement, which may be a member's.
        drafts.sort_by_key(|draft| draft.lines.first().map(|named| named.line.owner));

        let mut all = Vec::new();
        for draft in drafts {
            all.push(self.stage(context, draft, Vec::new()).await?);
        }
        for invoices in in_batches(all, |invoice| codec::encode(invoice).len()) {
            self.as_system(context, StatementCommand::IssueClosed { since: Since, invoices })
                .await?;
        }

        let month = statement.month;
        let finish = StatementCommand::FinishIssuing { since: Since, month, revision };
        let index = self.as_system(context, finish).await?;
        self.replica.wait_applied(index, self.read_deadline()).await?;
        Ok(true)
    }

    /// A draft as a command has it. The entries that one command cannot hold are sent ahead.
    async fn stage(
        &self,
        context: &Context,
        draft: Document,
        covered: Vec<InvoiceEntry>,
    ) -> Result<NewInvoice, Failure> {
        let lines = draft.lines.into_iter().map(|line| InvoiceEntry::Line(Box::new(line)));
        let mut batches = in_batches(lines.chain(covered), |entry| codec::encode(entry).len());
        let entries = batches.pop().unwrap_or_default();

        let mut staged = Vec::new();
        for entries in batches {
            let command = StatementCommand::StageInvoice { since: Since, entries };
            staged.push(self.as_system(context, command).await?);
        }
        Ok(NewInvoice { head: draft.head, recipient: draft.recipient, staged, entries })
    }

    /// Proposes a step, and returns its log index.
    pub(super) async fn as_system(
        &self,
        context: &Context,
        command: StatementCommand,
    ) -> Result<u64, Failure> {
        Ok(self.propose(Actor::System, &Write::unkeyed(context), command.into()).await?.index)
    }
}

impl Start {
    fn read(view: &ReadView<'_>, request: &InvoiceRequest) -> Result<Self, Failure> {
        let refused = |refusal| Failure::refused(refusal, view.index);
        let basis = invoices::basis(view.store, request.payer);
        let basis = basis.ok_or_else(|| refused(Refusal::InvoiceOutdated(Since)))?;
        if !is_known(view, request.payer) && basis.last_invoice.is_none() {
            return Err(Failure::NotFound("payer"));
        }

        let in_utc = LocalDate::from_days(view.now.day().number());
        let today = local_dates(view).max().or(in_utc).unwrap_or(LocalDate::LAST);
        let date = request.date.unwrap_or(today);
        let month = Month::of(date);
        if month < basis.first_open {
            return Err(refused(Refusal::MonthClosed(Since, month)));
        }

        let prices = PriceList::get(view.store);
        let first_invoiced = prices.invoicing.first_month().unwrap_or(Month::FIRST);
        check_dates(request, (today, date), first_invoiced)?;

        let earliest = Month::from_number(month.number().saturating_sub(MAX_MONTHS_BACK));
        let first_open = first_to_close(view.store).map_or(month, |first| first.min(month));

        Ok(Self {
            statement: Statement { prices, ..Statement::empty(view, month) },
            basis,
            date,
            first_month: first_open.max(first_invoiced).max(earliest),
            people: with_people(view, request.payer),
        })
    }
}

impl InvoicePreview {
    fn add_month(&mut self, statement: &Statement, until: Option<Month>) {
        let part = statement.early_part(&self.document.head, until);
        // A later month may no longer have the name of an erased payer.
        if let Some(recipient) = part.recipient.filter(|recipient| !recipient.name.is_empty()) {
            self.document.recipient = recipient;
        }
        self.document.lines.extend(part.lines);
        self.covered.extend(part.covered);
        self.unpriced += part.unpriced;
    }
}

fn is_known(view: &ReadView<'_>, payer: Payer) -> bool {
    match payer {
        Payer::Team(id) => {
            mesto_booking::rules::statements::team::invoiced(view.store, id).is_some()
        }
        Payer::Member(id) => query::user(view.store, id).is_some(),
        Payer::Customer(id) => names::customer(view.store, id).is_some(),
    }
}

fn check_dates(
    request: &InvoiceRequest,
    (today, date): (LocalDate, LocalDate),
    first_invoiced: Month,
) -> Result<(), Failure> {
    let day = date.days_since_epoch();
    let is_near = day + MAX_DAYS_BACK >= today.days_since_epoch()
        && day <= today.days_since_epoch() + MAX_DAYS_AHEAD;
    if !is_near {
        let why = format!(
            "must be within {MAX_DAYS_BACK} days before today, or {MAX_DAYS_AHEAD} after it"
        );
        return Err(Failure::field("/date", "out_of_range", why));
    }
    if Month::of(date) < first_invoiced {
        let why =
            format!("Mesto invoices from {first_invoiced}, so it must be in that month or later");
        return Err(Failure::field("/date", "invoiced_elsewhere", why));
    }

    let last_month = Month::of(date).number() + MAX_MONTHS_AHEAD;
    if request.until.is_some_and(|until| until.number() > last_month) {
        let why = format!("must be at most {MAX_MONTHS_AHEAD} months after the date");
        return Err(Failure::field("/until", "out_of_range", why));
    }
    Ok(())
}

/// Whether a closed month's draft is issued. One that lacks a price waits for it, and one without any
/// amount or number is no invoice.
fn is_complete(draft: &Document, prices: &PriceList) -> bool {
    let has_amount = draft.lines.iter().any(|named| named.line.unit_amount.is_some());
    (has_amount || draft.is_in_sequence) && draft.missing_prices(prices).next().is_none()
}

/// Divides items into batches that each fit into a command.
fn in_batches<T>(
    items: impl IntoIterator<Item = T>,
    bytes_of: impl Fn(&T) -> usize,
) -> Vec<Vec<T>> {
    let mut batches: Vec<Vec<T>> = Vec::new();
    let mut bytes = 0;
    for item in items {
        let own = bytes_of(&item);
        bytes += own;
        match batches.last_mut() {
            Some(batch) if bytes <= MAX_BATCH_BYTES => batch.push(item),
            _ => {
                bytes = own;
                batches.push(vec![item]);
            }
        }
    }
    batches
}
