//! Reading invoices: those of a month with its drafts, one by its id, and those of a payer.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    ClosedMonths, InvoiceHead, InvoiceLine, IssuedInvoice, Payer, PriceList, Role,
};
use mesto_booking::query;
use mesto_booking::rules::statements::{invoices, names};
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{Amount, Code, InvoiceId, Month};

use super::documents::Document;
use super::read::{PAYERS_PER_VIEW, Statement};
use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;

/// How often a month is read before a reader gives up, because invoices keep being issued.
const MAX_READS: usize = 5;
/// How many of a payer's invoices are listed.
const MAX_LISTED: usize = 36;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MonthInvoices {
    pub statement: Statement,
    /// By payer. Each has their issued ones first, oldest first, and then their draft.
    pub all: Vec<Document>,
}

/// One invoice, and whether the month of its date is closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownInvoice {
    pub document: Document,
    pub is_month_closed: bool,
}

/// An issued invoice in a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedInvoice {
    pub id: InvoiceId,
    pub number: Code,
    pub head: InvoiceHead,
    pub total: Amount,
}

impl Service {
    /// Whether a member has deleted their account, or a customer is erased or merged.
    pub fn is_erased(&self, payer: Payer) -> bool {
        let read = self.read_local(|view| names::is_erased(view.store, payer));
        read.is_ok_and(|read| read.value)
    }

    /// The invoices of a month, by default the current one: each issued one, and the drafts. With a
    /// payer, they are only theirs.
    #[boxed]
    pub async fn month_invoices(
        &self,
        admin: &Admin,
        consistency: Consistency,
        month: Option<Month>,
        payer: Option<Payer>,
    ) -> Result<Indexed<MonthInvoices>, Failure> {
        for _ in 0..MAX_READS {
            let Indexed { value: statement, index } =
                self.statement_for(admin, consistency, month, payer).await?;
            let (mut all, closed) = self.issued_in(&statement, payer).await?;

            // The statement may not have seen such an invoice, and would draft its lines again.
            let is_newer = |id: InvoiceId| index_of(id.number()) > index;
            if all.iter().any(|issued| issued.head.is_early && issued.id.is_some_and(is_newer)) {
                continue;
            }

            let drafts = statement.drafts().into_iter();
            all.extend(drafts.filter(|draft| !closed.contains(&draft.head.payer)));
            all.retain(|document| payer.is_none_or(|payer| payer == document.head.payer));
            all.sort_by_key(|document| document.head.payer);
            return Ok(Indexed { value: MonthInvoices { statement, all }, index });
        }
        Err(Failure::Busy)
    }

    /// The issued invoices of a statement's month, and the payers who have got that of its closing.
    async fn issued_in(
        &self,
        statement: &Statement,
        payer: Option<Payer>,
    ) -> Result<(Vec<Document>, BTreeSet<Payer>), Failure> {
        let month = statement.month;
        let ids = self
            .read_local(|view| match payer {
                Some(payer) => invoices::of_payer_in(view.store, payer, month),
                None => invoices::of_month(view.store, month),
            })?
            .value;

        let mut all = Vec::new();
        let mut closed = BTreeSet::new();
        for some in ids.chunks(PAYERS_PER_VIEW) {
            self.read_local(|view| {
                for invoice in some.iter().filter_map(|id| invoices::by_id(view.store, *id)) {
                    let InvoiceHead { payer, is_early, .. } = invoice.head;
                    if !is_early && invoices::has_closing_invoice(view.store, month, payer) {
                        closed.insert(payer);
                    }
                    all.push(Document::issued(view.store, &statement.prices, &invoice));
                }
            })?;
            tokio::task::yield_now().await;
        }
        Ok((all, closed))
    }

    #[boxed]
    pub async fn invoice(
        &self,
        admin: &Admin,
        consistency: Consistency,
        id: InvoiceId,
    ) -> Result<Indexed<ShownInvoice>, Failure> {
        let read = self.read_as_admin_at(admin, consistency, |view| shown_invoice(view, id));
        read.await?.found_or(Failure::NotFound("invoice"))
    }

    /// An invoice for its payer, the manager of the team that pays it, or an administrator.
    #[boxed]
    pub async fn invoice_for(
        &self,
        caller: &Caller,
        consistency: Consistency,
        id: InvoiceId,
    ) -> Result<Indexed<ShownInvoice>, Failure> {
        let read = self.read_own(caller, consistency, |view| {
            shown_invoice(view, id).filter(|it| may_read(view, caller, it.document.head.payer))
        });
        read.await?.found_or(Failure::NotFound("invoice"))
    }

    /// A payer's latest invoices in this node's state, newest first. The list is empty for a caller
    /// who may not read them.
    pub fn invoices_of(
        &self,
        caller: &Caller,
        payer: Payer,
    ) -> Result<Vec<ListedInvoice>, Failure> {
        let read = self.read_local(|view| {
            if !may_read(view, caller, payer) {
                return Vec::new();
            }
            let prices = PriceList::without_prices(view.store);
            let ids = invoices::newest_of(view.store, payer, None, MAX_LISTED).into_iter();
            ids.filter_map(|id| Some(listed(&prices, invoices::by_id(view.store, id)?))).collect()
        });
        Ok(read?.value)
    }

    /// The name on the last invoice of each payer, unless it is erased.
    #[boxed]
    pub async fn last_invoiced_names(
        &self,
        admin: &Admin,
    ) -> Result<BTreeMap<Payer, String>, Failure> {
        self.read_as_admin_at(admin, Consistency::LOCAL, |_| ()).await?;

        let mut names = BTreeMap::new();
        let mut after = None;
        loop {
            self.read_local(|view| {
                for _ in 0..PAYERS_PER_VIEW {
                    let Some((payer, id)) = invoices::next_invoiced(view.store, after) else {
                        after = None;
                        break;
                    };
                    let recipient = invoices::recipient(view.store, payer, id);
                    names.extend(recipient.map(|recipient| (payer, recipient.name)));
                    after = Some(payer);
                }
            })?;
            if after.is_none() {
                return Ok(names);
            }
            tokio::task::yield_now().await;
        }
    }

    /// The number of the next invoice that is dated in a month, in this node's state.
    pub fn next_invoice_number(&self, month: Month) -> Option<Code> {
        let year = month.dates().next()?.year();
        self.read_local(|view| invoices::next_number(view.store, year)).ok()?.value
    }
}

pub(super) fn shown_invoice(view: &ReadView<'_>, id: InvoiceId) -> Option<ShownInvoice> {
    let invoice = invoices::by_id(view.store, id)?;
    Some(ShownInvoice {
        document: Document::issued(view.store, &PriceList::get(view.store), &invoice),
        is_month_closed: ClosedMonths::get(view.store).has(invoice.head.month()),
    })
}

fn may_read(view: &ReadView<'_>, caller: &Caller, payer: Payer) -> bool {
    caller.role == Role::Admin
        || payer == Payer::Member(caller.user)
        || query::managed_team(view.store, caller.actor()).map(Payer::Team) == Some(payer)
}

fn listed(prices: &PriceList, invoice: IssuedInvoice) -> ListedInvoice {
    let IssuedInvoice { id, number, head, lines, .. } = invoice;
    let head = InvoiceHead { currency: prices.currency(head.month()), ..head };
    ListedInvoice { id, number, head, total: lines.iter().map(InvoiceLine::amount).sum() }
}
