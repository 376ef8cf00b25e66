//! Fairness between accounts: costly work takes turns, and costly writes have a budget.
//!
//! Every command passes through [`Service::send_fairly`]. A use case that is costly before or after
//! its command, such as the change of a series, takes its turn earlier with
//! [`Service::write_in_turn`].
//!
//! Each node counts for itself, in memory. Nothing here is replicated, and `apply` knows nothing of
//! it.

mod budget;
mod cost;

use std::sync::Arc;

use mesto_booking::{DedupKey, Envelope, Reply};
use tracing::Instrument;

pub(crate) use budget::WriteBudget;

use self::cost::Cost;
use crate::shared::{AccountLimit, Caller, Context, Failure, WorkKind, Write};
use crate::use_cases::Service;

impl Service {
    /// Waits for the caller's turn, and returns a copy of `write` that holds the turn until it is
    /// dropped.
    pub(crate) async fn write_in_turn(
        &self,
        caller: &Caller,
        write: &Write,
        work: WorkKind,
    ) -> Result<Write, Failure> {
        let turn = self.turns.take(&write.context, caller.user, work).await?;

        let mut write = write.clone();
        write.context.turn = Some(turn);
        Ok(write)
    }

    /// Runs `decision`, which proposes `envelope`: at once if the command is cheap, else in its
    /// account's turn and within its budget.
    pub(crate) async fn send_fairly(
        &self,
        context: &Context,
        envelope: &Envelope,
        decision: impl Future<Output = Result<Reply, Failure>> + Send + 'static,
    ) -> Result<Reply, Failure> {
        let Some((account, work)) = self.costly_work(envelope)? else {
            return decision.await;
        };
        let turn = self.turns.take(context, account, work).await?;

        // The budget is checked within the turn, when the writes ahead of this one have been
        // debited.
        let now_ms = self.now_ms();
        let cost = if work == WorkKind::Exempt {
            Cost::default()
        } else if let Err(retry_after_s) = self.budget.check(account, now_ms) {
            return self.replay_or_refuse(envelope, retry_after_s).await;
        } else {
            self.read_local(|view| Cost::of(view, &envelope.command))?.value
        };

        // A request is dropped when its client disconnects. The task keeps the turn until the
        // decision, and debits it.
        let budget = Arc::clone(&self.budget);
        let task = async move {
            let result = decision.await;
            budget.debit(account, cost.due(&result), now_ms);
            drop(turn);
            result
        };
        let joined = tokio::spawn(task.in_current_span()).await;
        joined.map_err(|_| Failure::Internal("the task of a write has failed").after())?
    }

    /// Refuses a write beyond the budget, unless it is the retry of one that has been decided.
    async fn replay_or_refuse(
        &self,
        envelope: &Envelope,
        retry_after_s: u64,
    ) -> Result<Reply, Failure> {
        let stored = match envelope.dedup {
            DedupKey::Client(_) => self.stored_reply(envelope.dedup, envelope.fingerprint).await?,
            DedupKey::Node(_) => None,
        };

        stored.ok_or(Failure::AccountLimited { limit: AccountLimit::Budget, retry_after_s })
    }
}
