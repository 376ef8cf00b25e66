//! The Undo of a reviewed change, however many members and commands it had.

use std::fmt;
use std::ops::RangeInclusive;
use std::str::FromStr;

use mesto_booking::model::ledger::EventKind;
use mesto_booking::model::memberships::MembershipCommand;
use mesto_booking::model::refusal::Invalid;
use mesto_booking::values::format::Since;
use mesto_booking::values::ids::{BookingId, UserId, index_of};
use mesto_booking::{Actor, Command, Refusal, query};

use crate::shared::{Admin, Context, Failure, Indexed, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::command;
use crate::use_cases::memberships::restore::Restored;

/// More entries than a cluster decides during the largest import.
const MAX_ENTRIES: u64 = 1_000_000;

/// The log entries during which a change was made. Those of its administrator are the change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UndoToken(pub(super) RangeInclusive<u64>);

impl fmt::Display for UndoToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.0.start(), self.0.end())
    }
}

impl FromStr for UndoToken {
    type Err = Failure;

    fn from_str(text: &str) -> Result<Self, Failure> {
        let (first, last) = text.split_once('-').unwrap_or_default();
        match (first.parse::<u64>(), last.parse()) {
            (Ok(first), Ok(last)) if first <= last && last - first < MAX_ENTRIES => {
                Ok(Self(first..=last))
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
        let found = self.read_as_admin(admin, |view| {
            query::terms::undoable_entries(view.store, admin.actor(), &token.0)
        });
        let Indexed { value: entries, index: mut last } = found.await?;
        if entries.is_empty() {
            return Err(Failure::refused(Refusal::Invalid(Invalid::TooLateToUndo), last));
        }

        // Colleagues share a team's time, so their charges come back only in the reverse order.
        for index in entries.into_iter().rev() {
            let undo = command(MembershipCommand::UndoTerms {
                since: Since,
                index,
                last_index: *token.0.end(),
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
        let range = *token.0.start()..=index.min(*token.0.end());
        let traces = self.traces(admin.actor(), range).await?;

        for (booking, version) in traces.restored {
            let cancel = Command::CancelBooking { booking, expected_version: Some(version) };
            index = self.propose_if_allowed(admin, write, cancel).await?.max(index);
        }
        self.restore_cancelled(admin, write, &traces.members, &traces.entries, index).await
    }

    async fn traces(&self, actor: Actor, range: RangeInclusive<u64>) -> Result<Traces, Failure> {
        let mut traces = Traces::default();
        for index in range {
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
