//! The way by which a request to book arrives: it decides what is asked before the booking is made.

use mesto_booking::{Command, Preview, memberships::charges::Cover};

use crate::{Caller, Failure, Service, Write, write::Scheduled};

/// Every call that books takes one, so no page can forget to ask.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Channel {
    /// A program. It books overage without being asked.
    Api,
    /// A person. They are asked every required question, and warned of overage and of the bookings that an edit affects.
    Form {
        /// Whether they have seen the warning.
        is_confirmed: bool,
        /// Of the page's language.
        decimal_mark: char,
    },
}

impl Channel {
    pub(super) fn needs_warning(self) -> bool {
        matches!(self, Self::Form { is_confirmed: false, .. })
    }
}

impl Service {
    /// As [`Self::propose_by_schedule`], for a command that books.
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
        let checked = || async {
            let prepared = prepare().await?;
            self.check_consent(caller, channel, &prepared.0)?;
            Ok(prepared)
        };
        self.propose_by_schedule(caller.actor(), write, checked).await
    }

    /// A command that would be refused gets no warning: its refusal says more.
    fn check_consent(
        &self,
        caller: &Caller,
        channel: Channel,
        command: &Command,
    ) -> Result<(), Failure> {
        if channel.needs_warning() {
            let read = self.read_local(|view| view.preview(caller, command));
            let uses = read?.value.uses;
            if uses.iter().any(|it| it.cover != Cover::Included) {
                return Err(Failure::Overage(uses));
            }
        }
        Ok(())
    }
}

impl crate::ReadView<'_> {
    pub(super) fn preview(&self, caller: &Caller, command: &Command) -> Preview {
        mesto_booking::preview(self.judged(), self.index, caller.actor(), command.clone())
    }
}
