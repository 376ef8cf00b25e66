//! The channel of a request, a program or a form, which decides what is asked before booking.

use mesto_booking::model::Cover;
use mesto_booking::{Command, Preview};

use crate::shared::{Caller, Failure, ReadView, Write};
use crate::use_cases::{Scheduled, Service};

/// A program or a form. Every use case that books takes one, so no page can forget the questions
/// and warnings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Channel {
    /// A program. It books overage without being asked.
    Api,
    /// A person. They are asked every required question, and warned of overage and of the bookings
    /// that an edit affects.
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
    /// As [`Self::propose_by_schedule`], for a command that books. A form is first warned of
    /// overage.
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
        let prepare_and_check = || async {
            let (command, prepared) = prepare().await?;
            self.check_consent(caller, channel, &command)?;
            Ok((command, prepared))
        };
        self.propose_by_schedule(caller.actor(), write, prepare_and_check).await
    }

    /// Fails with [`Failure::Overage`] if a form would book beyond an allowance and has not shown
    /// its warning. A command that would be refused gets no warning: its refusal says more.
    fn check_consent(
        &self,
        caller: &Caller,
        channel: Channel,
        command: &Command,
    ) -> Result<(), Failure> {
        if !channel.needs_warning() {
            return Ok(());
        }

        let uses = self.read_local(|view| view.preview(caller, command))?.value.uses;
        if uses.iter().any(|usage| usage.cover != Cover::Included) {
            return Err(Failure::Overage(uses));
        }
        Ok(())
    }
}

impl ReadView<'_> {
    /// Previews the caller's command in this state. Nothing is stored.
    pub(super) fn preview(&self, caller: &Caller, command: &Command) -> Preview {
        mesto_booking::preview(self.judged(), self.index, caller.actor(), command.clone())
    }
}
