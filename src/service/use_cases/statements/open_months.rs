//! The open months that have invoices, which closing a later month would close too.

use mesto_booking::model::{Line, Payer, PriceList};
use mesto_booking::rules::statements::closed::{first_to_close, next_payer, payer_month};
use mesto_booking::values::Month;

use crate::shared::{Admin, Consistency, Failure, ReadView, boxed};
use crate::use_cases::Service;

/// How many payers are read to learn whether a month has an invoice. With more, it is taken to
/// have one.
const PAYERS_LOOKED_AT: usize = 200;
/// How far back months are looked at.
const MAX_MONTHS: u32 = 120;

impl Service {
    /// The open months before `month` that have an invoice in this node's state, oldest first.
    #[boxed]
    pub async fn open_months_before(
        &self,
        admin: &Admin,
        month: Month,
    ) -> Result<Vec<Month>, Failure> {
        let read = self.read_as_admin_at(admin, Consistency::LOCAL, |view| {
            (first_to_close(view.store), PriceList::get(view.store))
        });
        let (first_open, prices) = read.await?.value;
        let Some((first_open, last)) = first_open.zip(month.previous()) else {
            return Ok(Vec::new());
        };

        let first_invoiced = prices.invoicing.first_month().unwrap_or(Month::FIRST);
        let earliest = Month::from_number(month.number().saturating_sub(MAX_MONTHS));
        let mut months = Vec::new();
        for month in first_open.max(first_invoiced).max(earliest).up_to(last) {
            if self.read_local(|view| has_invoice(view, &prices, month))?.value {
                months.push(month);
            }
            tokio::task::yield_now().await;
        }
        Ok(months)
    }
}

fn has_invoice(view: &ReadView<'_>, prices: &PriceList, month: Month) -> bool {
    let first = next_payer(view.store, month, None);
    let payers = std::iter::successors(first, |payer| next_payer(view.store, month, Some(*payer)));
    payers.enumerate().any(|(at, payer)| at == PAYERS_LOOKED_AT || owes(view, prices, payer, month))
}

fn owes(view: &ReadView<'_>, prices: &PriceList, payer: Payer, month: Month) -> bool {
    payer_month(view.judged(), payer, month).is_some_and(|mut figures| {
        prices.apply_to(month, &mut figures);
        figures.lines.iter().any(Line::is_to_invoice)
    })
}
