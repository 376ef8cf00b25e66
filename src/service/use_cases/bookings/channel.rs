//! The channel of a request, a program or a form, which decides what is asked before booking.

use mesto_booking::values::Amount;
use mesto_booking::{Command, Preview, Refusal};

use crate::shared::{Caller, Costs, Failure, ReadView, Write};
use crate::use_cases::{Scheduled, Service};

/// A program or a form. Every use case that books takes one, so no page can forget the questions
/// and warnings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Channel {
    /// A program. It books whatever that costs, unless it names a `max_amount`.
    Api,
    /// A person. They are asked every required question, shown the amount, and warned of use
    /// beyond an allowance and of the bookings that an edit affects.
    Form {
        /// Whether they have seen the warning.
        is_confirmed: bool,
        /// The decimal mark of the page's language, for answers that are numbers.
        decimal_mark: char,
    },
}

impl Channel {
    pub(super) fn needs_warning(self) -> bool {
        matches!(self, Self::Form { is_confirmed: false, .. })
    }
}

impl Service {
    /// As [`Self::propose_by_schedule`], for a command that books. A form fails with
    /// [`Failure::Costs`] until it has shown what the command costs.
    pub(super) async fn propose_booking<T, F>(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        prepare: impl Fn() -> F,
    ) -> Scheduled<T>
    where
        F: Future<Output = Result<(Command, T), Failure>>,
    {
        let write = &if channel == Channel::Api { write.clone() } else { self.as_shown(write) };
        let prepare_and_check = || async {
            let (command, prepared) = prepare().await?;
            self.check_consent(caller, write, channel, &command)?;
            Ok((command, prepared))
        };
        let mut scheduled =
            self.propose_by_schedule(caller.actor(), write, &prepare_and_check).await;

        // The amount has risen after this node's check. Once the node has caught up, a second
        // check finds the costs that the form must show.
        if channel != Channel::Api
            && let Err(Failure::Refused(refused)) = &scheduled.decided
            && matches!(refused.refusal, Refusal::AmountExceeded(..))
            && self.replica.wait_applied(refused.index, self.read_deadline()).await.is_ok()
            && let Err(costs @ Failure::Costs(_)) = prepare_and_check().await
        {
            scheduled.decided = Err(costs);
        }
        scheduled
    }

    /// Limits a form's write to the amount that it has shown, which is zero if it has shown none.
    pub fn as_shown(&self, write: &Write) -> Write {
        let max_amount = write.max_amount.or_else(|| self.has_amounts().then_some(Amount::ZERO));
        Write { max_amount, ..write.clone() }
    }

    /// Fails if a form would add more than its amount, or lacks the warning of time that has no
    /// amount. A command that would be refused passes, because its refusal says more.
    fn check_consent(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        command: &Command,
    ) -> Result<(), Failure> {
        let has_amount_to_check = channel != Channel::Api && write.max_amount.is_some();
        if !has_amount_to_check && !channel.needs_warning() {
            return Ok(());
        }

        let costs = self.read_local(|view| view.costs_of(caller, command))?.value;
        let lacks_warning = channel.needs_warning() && !costs.unpriced.is_empty();
        if lacks_warning || costs.exceed(write.max_amount) {
            return Err(Failure::Costs(Box::new(costs)));
        }
        Ok(())
    }
}

impl ReadView<'_> {
    /// Previews the caller's command in this state. Nothing is stored.
    pub(super) fn preview(&self, caller: &Caller, command: &Command) -> Preview {
        mesto_booking::preview(self.judged(), self.index, caller.actor(), command.clone())
    }

    /// What the caller's command would cost in this state; nothing if it would be refused.
    pub(crate) fn costs_of(&self, caller: &Caller, command: &Command) -> Costs {
        let Preview { uses, quote, .. } = self.preview(caller, command);
        Costs::new(self.store, uses, quote)
    }
}
