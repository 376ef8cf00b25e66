//! Wrapping the commands of each feature in a [`Command`].

use super::Command;
use crate::model::{
    AccessCommand, Batch, ConfigChange, MailCommand, MeetingCommand, RotationCommand,
    SeriesCommand, SsoCommand, StatementCommand, WebhookCommand,
};
use crate::values::Since;

impl From<AccessCommand> for Command {
    fn from(command: AccessCommand) -> Command {
        Command::Access(command)
    }
}

impl From<SsoCommand> for Command {
    fn from(command: SsoCommand) -> Command {
        Command::Sso { since: Since, command }
    }
}

impl From<SeriesCommand> for Command {
    fn from(command: SeriesCommand) -> Command {
        Command::Series { since: Since, command }
    }
}

impl From<ConfigChange> for Command {
    fn from(change: ConfigChange) -> Self {
        Self::ChangeConfig { since: Since, change }
    }
}

impl From<Batch> for Command {
    fn from(batch: Batch) -> Command {
        Command::Import { since: Since, batch }
    }
}

impl From<MailCommand> for Command {
    fn from(command: MailCommand) -> Command {
        Command::Mail(command)
    }
}

impl From<MeetingCommand> for Command {
    fn from(command: MeetingCommand) -> Command {
        Command::Meeting { since: Since, command }
    }
}

impl From<RotationCommand> for Command {
    fn from(command: RotationCommand) -> Command {
        Command::Rotate { since: Since, command }
    }
}

impl From<StatementCommand> for Command {
    fn from(command: StatementCommand) -> Command {
        Command::Statement { since: Since, command }
    }
}

impl From<WebhookCommand> for Command {
    fn from(command: WebhookCommand) -> Command {
        Command::Webhook(command)
    }
}
