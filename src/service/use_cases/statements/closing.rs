//! Closing months, and the background steps of closing and of the upgrade to format 9.

use std::time::Duration;

use mesto_booking::model::{ClosedMonths, PriceList, Pricing, StatementCommand};
use mesto_booking::rules::statements::closed::{first_to_close, next_payer, payer_month};
use mesto_booking::rules::statements::sales::{self, USERS_PER_STEP};
use mesto_booking::values::{Month, Since, gate};
use mesto_booking::{Actor, Command, Refusal, query};

use super::read::{Statement, unrecorded_passes};
use crate::shared::{Admin, Consistency, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::memberships::balances::current_month;
use crate::use_cases::memberships::local_dates;
use crate::use_cases::steps::STEPS_IN_A_ROW;
use crate::use_cases::{Item, Service};

/// How many payers are read to learn whether a month has anything to invoice. With more, it is
/// taken to have.
const PAYERS_LOOKED_AT: usize = 200;

impl Service {
    /// Closes a month and the earlier ones, and returns its statement.
    ///
    /// # Errors
    /// Fails if the month still runs in some space. If it fails later, the leader goes on, and a
    /// repeat waits for that.
    #[boxed]
    pub async fn close_month(
        &self,
        admin: &Admin,
        write: &Write,
        month: Month,
    ) -> Result<Indexed<Statement>, Failure> {
        let first = self.read_as_admin(admin, |view| Statement::empty(view, month)).await?;
        if !first.value.has_ended {
            return Err(Failure::refused(Refusal::MonthNotEnded, first.index));
        }

        if first.value.closed_at.is_none() {
            let begun = self
                .propose(admin.actor(), write, StatementCommand::Close { month }.into())
                .await?;
            // The rest of the request's time is for reading the statement.
            let time = Duration::from_millis(self.limits.request_ms / 3 * 2);
            let finished =
                tokio::time::timeout(time, self.finish_closing(write, month, begun.index)).await;
            finished.unwrap_or(Err(Failure::Busy)).map_err(Failure::after)?;
        }

        self.statement(admin, Consistency::LOCAL, Some(month)).await
    }

    /// Proposes the remaining steps, each after the one at `index` is applied, until the month is
    /// closed.
    async fn finish_closing(
        &self,
        write: &Write,
        month: Month,
        mut index: u64,
    ) -> Result<(), Failure> {
        loop {
            self.replica.wait_applied(index, self.read_deadline()).await?;
            let step = self.read_local(|view| {
                if ClosedMonths::get(view.store).has(month) { None } else { next_step(view) }
            })?;
            let Some(step) = step.value else {
                return Ok(());
            };
            index = self.propose(Actor::System, &Write::unkeyed(&write.context), step).await?.index;
        }
    }

    /// Takes some steps of indexing the bookings and sales from before format 9, and of closing.
    #[boxed]
    pub async fn continue_statements(&self) {
        let task = "statements";
        self.take_steps(task, STEPS_IN_A_ROW, |view| {
            self.step(Item::Task(task), || next_step(view))
        })
        .await;
    }

    /// The last month that has ended, if it or an earlier one waits to be closed.
    #[boxed]
    pub async fn month_to_close(&self, admin: &Admin) -> Result<Option<Month>, Failure> {
        Ok(self.read_as_admin_at(admin, Consistency::LOCAL, month_to_close).await?.value)
    }
}

fn month_to_close(view: &ReadView<'_>) -> Option<Month> {
    let last = earliest_running(view).previous()?;
    if !gate::HAS_STATEMENTS.is_enabled(view.format) {
        return None;
    }
    let first_invoiced = PriceList::without_prices(view.store).invoicing.first_month();
    let first = first_to_close(view.store)?.max(first_invoiced.unwrap_or(Month::FIRST));
    if last < first {
        return None;
    }

    // If only the last month is open, it waits only if it has something to invoice.
    let payers = std::iter::successors(next_payer(view.store, last, None), |payer| {
        next_payer(view.store, last, Some(*payer))
    });
    let has_lines = |payer| {
        payer_month(view.judged(), payer, last).is_some_and(|figures| !figures.lines.is_empty())
    };
    let is_waiting = first < last
        || payers.enumerate().any(|(at, payer)| at == PAYERS_LOOKED_AT || has_lines(payer));
    is_waiting.then_some(last)
}

/// The earliest month that still runs in some space.
fn earliest_running(view: &ReadView<'_>) -> Month {
    local_dates(view).min().map_or_else(|| Month::in_utc_at(view.now), Month::of)
}

pub(super) fn has_ended(view: &ReadView<'_>, month: Month) -> bool {
    month < earliest_running(view)
}

/// Returns the next background command. The history is indexed first, then the sales are recorded,
/// and then closing goes on.
fn next_step(view: &ReadView<'_>) -> Option<Command> {
    let store = view.store;
    let totals = query::head(view.store).totals;
    let is_closing = ClosedMonths::get(store).closing.is_some();
    // A new cluster has nothing to index, and says so with its first account.
    if !gate::HAS_STATEMENTS.is_enabled(view.format)
        || !is_closing && totals.users + totals.bookings == 0
    {
        return None;
    }

    if !query::is_history_indexed(store) {
        return Some(Command::IndexHistory { since: Since });
    }

    let Some(after) = sales::next_step(store) else {
        if gate::PRICES_BOOKINGS.is_enabled(view.format) && Pricing::get(store).is_none() {
            let after = current_month(view, None);
            return Some(StatementCommand::BeginPricing { since: Since, after }.into());
        }
        return is_closing.then(|| StatementCommand::ContinueClosing.into());
    };
    let users = query::users(store, Some(after), USERS_PER_STEP).items;
    let passes = users.iter().flat_map(|user| unrecorded_passes(view, user));
    let passes = passes.map(|sold| (sold.pass.id, sold.date)).collect();
    Some(StatementCommand::RecordSales { after, passes }.into())
}
