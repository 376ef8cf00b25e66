//! `mesto cluster rotate`: replaces a secret or a key while the cluster serves.

mod secrets;

use clap::Subcommand;

use super::ClusterArgs;

#[derive(Debug, Subcommand)]
pub(super) enum RotateCommand {
    /// Replace the secret with which nodes authenticate each other
    ///
    /// Every member must be up, and stores the new secret in its file. Unused join tokens end.
    Secret(ClusterArgs),
    /// Replace the token of operators' commands
    ///
    /// Every member must be up, and stores the new token in its file, as does this command. If this command has its token
    /// from the environment, it prints the new one instead.
    OperatorToken(ClusterArgs),
}

pub(super) async fn run(command: RotateCommand) -> anyhow::Result<()> {
    match command {
        RotateCommand::Secret(args) => secrets::secret(&args).await,
        RotateCommand::OperatorToken(args) => secrets::operator_token(&args).await,
    }
}
