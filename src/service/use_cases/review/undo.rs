//! The Undo of a reviewed change, however many members and commands it had.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use mesto_booking::model::{EventKind, Invalid, MembershipCommand};
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{BookingId, Since, UserId};
use mesto_booking::{Actor, Command, Refusal, query};

use crate::shared::{Admin, Context, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::memberships::command;
use crate::use_cases::{Restored, Service};

/// More entries than a cluster decides during the largest import.
const MAX_ENTRIES: u64 = 1_000_000;

/// The log entries of a change: those of its administrator within a range, except some `others`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UndoToken {
    range: RangeInclusive<u64>,
    /// The entries that the same administrator made meanwhile, in another tab or through the API.
    others: BTreeSet<u64>,
}

impl UndoToken {
    fn entries(&self, view: &ReadView<'_>, actor: Actor) -> Vec<u64> {
        let mut entries = query::terms::undoable_entries(view.store, actor, &self.range);
        entries.retain(|index| !self.others.contains(index));
        entries
    }
}

/// Such as `120-135.127.128`.
impl fmt::Display for UndoToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.range.start(), self.range.end())?;
        self.others.iter().try_for_each(|index| write!(f, ".{index}"))
    }
}

impl FromStr for UndoToken {
    type Err = Failure;

    fn from_str(text: &str) -> Result<Self, Failure> {
        let numbers: Result<Vec<u64>, _> = text.split(['-', '.']).map(str::parse).collect();
        match numbers.as_deref() {
            Ok(&[first, last, ref others @ ..]) if first <= last && last - first < MAX_ENTRIES => {
                Ok(Self { range: first..=last, others: others.iter().copied().collect() })
            }
            _ => Err(Failure::NotFound("change")),
        }
    }
}

/// The traces of a change in the audit log.
#[derive(Default)]
struct Traces {
    entries: Vec<u64>,
    members: Vec<UserId>,
    /// The cancelled bookings that the change has brought back, with their versions.
    restored: Vec<(BookingId, u32)>,
}

impl Service {
    /// The token of the change that has `made` these entries, if it has changed terms. The change
    /// is saved by now, so a failed read only costs its Undo.
    #[boxed]
    pub(super) async fn undo_token(&self, admin: &Admin, made: &[u64]) -> Option<UndoToken> {
        let range = *made.first()?..=*made.last()?;
        let actor = admin.actor();
        let mut token = UndoToken { range, others: BTreeSet::new() };

        let undoable = self.read_as_admin(admin, |view| token.entries(view, actor)).await.ok()?;
        let traces = self.traces(actor, &token, *token.range.end()).await.ok()?;
        let (own, others): (Vec<u64>, Vec<u64>) =
            undoable.value.into_iter().partition(|index| made.contains(index));

        token.others.extend(others);
        token.others.extend(traces.entries.into_iter().filter(|index| !made.contains(index)));
        (!own.is_empty()).then_some(token)
    }

    /// Restores the terms that a change has replaced, and the bookings that it has cancelled as
    /// far as their places are free. A repeat finishes what a failure has left.
    ///
    /// # Errors
    /// Refused if the change is too old, or any of its terms have changed again.
    #[boxed]
    pub async fn undo_terms(
        &self,
        admin: &Admin,
        context: &Context,
        token: &UndoToken,
    ) -> Result<Indexed<Restored>, Failure> {
        let write = Write::unkeyed(context);

        // The dry run finds a refusal before a part of the change is undone.
        self.begin_dry_run(admin).await?.service().undo_entries(admin, &write, token).await?;
        let index = self.undo_entries(admin, &write, token).await.map_err(Failure::after)?;

        self.undo_bookings(admin, &write, token, index).await.map_err(Failure::after)
    }

    /// Returns the last log index.
    async fn undo_entries(
        &self,
        admin: &Admin,
        write: &Write,
        token: &UndoToken,
    ) -> Result<u64, Failure> {
        let found = self.read_as_admin(admin, |view| token.entries(view, admin.actor()));
        let Indexed { value: entries, index: mut last } = found.await?;
        if entries.is_empty() {
            return Err(Failure::refused(Refusal::Invalid(Invalid::TooLateToUndo), last));
        }

        // Colleagues share a team's time, so their charges come back only in the reverse order.
        for index in entries.into_iter().rev() {
            let undo = command(MembershipCommand::UndoTerms {
                since: Since,
                index,
                last_index: *token.range.end(),
            });
            last = self.propose(admin.actor(), write, undo).await?.index;
        }
        Ok(last)
    }

    async fn undo_bookings(
        &self,
        admin: &Admin,
        write: &Write,
        token: &UndoToken,
        mut index: u64,
    ) -> Result<Indexed<Restored>, Failure> {
        self.replica.wait_applied(index, self.read_deadline()).await?;
        let traces = self.traces(admin.actor(), token, index).await?;

        let write = &Write::unkeyed(&write.context.in_steps());
        for (booking, version) in traces.restored {
            let cancel = Command::CancelBooking { booking, expected_version: Some(version) };
            index = self.propose_if_allowed(admin, write, cancel).await?.max(index);
        }
        self.restore_cancelled(admin, write, &traces.members, &traces.entries, index).await
    }

    /// The traces in the entries of a token, as far as they reach `applied`.
    async fn traces(
        &self,
        actor: Actor,
        token: &UndoToken,
        applied: u64,
    ) -> Result<Traces, Failure> {
        let range = *token.range.start()..=applied.min(*token.range.end());

        let mut traces = Traces::default();
        for index in range.filter(|index| !token.others.contains(index)) {
            self.read_local(|view| {
                let events = query::events_of_entry(view.store, index);
                for event in events.filter(|event| event.actor == actor) {
                    traces.entries.push(index);
                    traces.members.extend(event.kind.account());

                    if let EventKind::Booked { booking: id, .. } = event.kind
                        && index_of(id.number()) < index
                        && let Some(booking) = query::booking(view.store, id)
                        && booking.index == index
                    {
                        traces.restored.push((id, booking.version));
                    }
                }
            })?;
            tokio::task::consume_budget().await;
        }

        traces.entries.dedup();
        traces.members.sort_unstable();
        traces.members.dedup();
        Ok(traces)
    }
}
