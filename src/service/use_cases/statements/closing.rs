//! Closing months, and the background steps of closing, moving in and the upgrade to format 9.

use std::time::Duration;

use mesto_booking::model::{ClosedMonths, Issuing, PriceList, Pricing, StatementCommand};
use mesto_booking::rules::statements::closed::{first_to_close, next_payer, payer_month};
use mesto_booking::rules::statements::sales::{self, USERS_PER_STEP};
use mesto_booking::rules::statements::{invoices, opening};
use mesto_booking::values::{Month, Since, gate};
use mesto_booking::{Actor, Command, Refusal, query};

use super::read::{Statement, unrecorded_passes};
use crate::shared::{Admin, Consistency, Context, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::memberships::balances::current_month;
use crate::use_cases::memberships::local_dates;
use crate::use_cases::steps::STEPS_IN_A_ROW;
use crate::use_cases::{Item, Service};

/// How many payers are read to learn whether a month has anything to invoice. With more, it is
/// taken to have.
const PAYERS_LOOKED_AT: usize = 200;
/// How many months the leader issues before it gets back to its timers.
const MONTHS_IN_A_ROW: usize = 3;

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
            self.finish_statements(&write.context, begun.index).await.map_err(Failure::after)?;
        }

        self.statement(admin, Consistency::LOCAL, Some(month)).await
    }

    /// Takes the background steps that are left after the entry at `index`, and issues the invoices
    /// of closed months.
    #[boxed]
    pub(super) async fn finish_statements(
        &self,
        context: &Context,
        index: u64,
    ) -> Result<(), Failure> {
        // The rest of a request's time is for its reading.
        let time = Duration::from_millis(self.limits.request_ms / 3 * 2);
        let finished = tokio::time::timeout(time, self.take_all_steps(context, index)).await;
        finished.unwrap_or(Err(Failure::Busy))
    }

    async fn take_all_steps(&self, context: &Context, mut index: u64) -> Result<(), Failure> {
        loop {
            self.replica.wait_applied(index, self.read_deadline()).await?;
            let Some(step) = self.read_local(next_step)?.value else {
                break;
            };
            index = self.propose(Actor::System, &Write::unkeyed(context), step).await?.index;
        }

        while self.issue_next_month(context).await? {}
        Ok(())
    }

    /// Whether a closed month has invoices that are still to get their numbers.
    pub(super) fn awaits_numbers(&self, month: Month) -> Result<bool, Failure> {
        let read = self.read_local(|view| {
            let is_left = invoices::next_to_issue(view.store).is_some_and(|first| first <= month);
            is_left && Issuing::get(view.store).numbers(month)
        });
        Ok(read?.value)
    }

    /// Takes some steps of indexing the bookings and sales from before format 9, of moving in, of
    /// closing and of issuing.
    #[boxed]
    pub async fn continue_statements(&self) {
        let task = "statements";
        self.take_steps(task, STEPS_IN_A_ROW, |view| {
            self.step(Item::Task(task), || next_step(view))
        })
        .await;

        for _ in 0..MONTHS_IN_A_ROW {
            match self.issue_next_month(&Context::new(task)).await {
                Ok(true) => {}
                Ok(false) => break,
                Err(failure) => {
                    return tracing::debug!(?failure, "issuing failed; it will be retried");
                }
            }
        }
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
/// then the fees of a former program, and then closing goes on.
fn next_step(view: &ReadView<'_>) -> Option<Command> {
    let store = view.store;
    let totals = query::head(view.store).totals;
    let is_closing = ClosedMonths::get(store).closing.is_some();
    let is_moving_in = gate::STORES_INVOICES.is_enabled(view.format)
        && (opening::is_being_recorded(store) || opening::implied_date(store).is_some());
    // A new cluster has nothing to index, and says so with its first account.
    if !gate::HAS_STATEMENTS.is_enabled(view.format)
        || !is_closing && !is_moving_in && totals.users + totals.bookings == 0
    {
        return None;
    }

    // Any entry begins the upgrade of the accounts, and a cluster that is idle makes none.
    if gate::STORES_ADMISSION.is_enabled(view.format) && query::head(store).has_standings.is_none()
    {
        return Some(Command::Noop);
    }
    if !query::is_history_indexed(store) {
        return Some(Command::IndexHistory { since: Since });
    }

    let Some(after) = sales::next_step(store) else {
        if gate::PRICES_BOOKINGS.is_enabled(view.format) && Pricing::get(store).is_none() {
            let after = current_month(view, None);
            return Some(StatementCommand::BeginPricing { since: Since, after }.into());
        }
        if is_moving_in {
            return Some(StatementCommand::ContinueMovingIn { since: Since }.into());
        }
        return is_closing.then(|| StatementCommand::ContinueClosing.into());
    };
    let users = query::users(store, Some(after), USERS_PER_STEP).items;
    let passes = users.iter().flat_map(|user| unrecorded_passes(view, user));
    let passes = passes.map(|sold| (sold.pass.id, sold.date)).collect();
    Some(StatementCommand::RecordSales { after, passes }.into())
}
