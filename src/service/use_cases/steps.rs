//! Work that takes several commands.
//!
//! A use case may take the first steps, and the leader's timer loop takes the rest.

use super::set_aside::Item;
use crate::shared::{Context, Failure, ReadView, Write};
use crate::use_cases::Service;
use mesto_booking::{Actor, Command, Refusal};

/// How many steps are taken in a row, so that a request gets its response and the leader gets back
/// to its timers.
pub(crate) const STEPS_IN_A_ROW: usize = 16;

/// How often in a row the very same step is refused before its item is set aside.
const MAX_REFUSALS: usize = 3;

/// A command of background work, and the item that it is for.
pub(crate) struct Step {
    item: Item,
    command: Command,
}

impl Service {
    /// The next step of an item, unless it has none or is set aside.
    pub(crate) fn step(
        &self,
        item: Item,
        prepare: impl FnOnce() -> Option<Command>,
    ) -> Option<Step> {
        let command = self.try_item(item, prepare)??;
        Some(Step { item, command })
    }

    /// Proposes the next steps of some background work. If one cannot be decided, the leader's next
    /// poll continues.
    pub(crate) async fn take_steps(
        &self,
        work: &'static str,
        max_steps: usize,
        next: impl Fn(&ReadView<'_>) -> Option<Step>,
    ) {
        let steps = async {
            let mut refused_steps = Vec::new();
            for _ in 0..max_steps {
                let found =
                    self.read_local(|view| self.try_item(Item::Task(work), || next(view)))?;
                let Some(Step { item, command }) = found.value.flatten() else {
                    break;
                };

                let write = Write::unkeyed(&Context::new(work));
                let index = match self.propose(Actor::System, &write, command.clone()).await {
                    Ok(proposed) => proposed.index,
                    // A step that has lost a race comes out differently the next time.
                    Err(Failure::Refused(refused)) if refused.refusal != Refusal::CatchingUp => {
                        refused_steps.retain(|earlier| *earlier == command);
                        refused_steps.push(command);
                        if refused_steps.len() >= MAX_REFUSALS {
                            self.set_aside(item, refused.refusal.code());
                        }
                        refused.index
                    }
                    Err(failure) => return Err(failure),
                };

                // The next read must see this proposal's effect.
                self.replica.wait_applied(index, self.read_deadline()).await?;
            }
            Ok::<_, Failure>(())
        };

        if let Err(failure) = steps.await {
            tracing::debug!(work, ?failure, "a step failed; it will be retried");
        }
    }
}
