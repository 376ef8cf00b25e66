//! `mesto cluster rotate`: replaces a secret or a key while the cluster serves.

mod keys;
mod secrets;

use clap::Subcommand;

use super::ClusterArgs;

#[derive(Debug, Subcommand)]
pub(super) enum RotateCommand {
    /// Replace the key that signs access tokens
    ///
    /// Nobody is signed out. Older tokens stay valid until they expire, unless --revoke is given.
    SigningKey {
        /// End all access tokens at once; clients get new ones with their refresh tokens
        #[arg(long)]
        revoke: bool,
        #[command(flatten)]
        cluster: ClusterArgs,
    },
    /// Make a new data key, which encrypts the keys in data directories and backups
    ///
    /// Every member must be up, and stores the key in its key file. The signing key is replaced too. If the command is
    /// interrupted, run it again.
    DataKey(ClusterArgs),
    /// Give every desk a new check-in code; the printed codes stop working
    DeskCodes(ClusterArgs),
    /// Change the secret of every webhook; each receiver needs a new one
    WebhookKey(ClusterArgs),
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
        RotateCommand::SigningKey { revoke, cluster } => keys::signing_key(&cluster, revoke).await,
        RotateCommand::DataKey(cluster) => keys::data_key(&cluster).await,
        RotateCommand::DeskCodes(cluster) => keys::desk_codes(&cluster).await,
        RotateCommand::WebhookKey(cluster) => keys::webhook_key(&cluster).await,
        RotateCommand::Secret(args) => secrets::secret(&args).await,
        RotateCommand::OperatorToken(args) => secrets::operator_token(&args).await,
    }
}
