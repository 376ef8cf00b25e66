//! What can be asked about settings, invitations, API tokens, second factors, and tokens that go out by mail.

use super::{
    account::Role,
    second_factor::FactorProof,
    token::{LastFour, Scopes},
};
use crate::{
    command::Command,
    ids::{ApiTokenId, InviteId, SessionId, UserId},
    secret::{PasswordHash, TokenHash, TotpSecret},
    settings::{Language, Registration},
    text::{Email, Name},
};
use serde::{Deserialize, Serialize};

/// What is asked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccessCommand {
    /// Sets what holds for the whole cluster; what is `None` stays. Operator and admins.
    ChangeSettings {
        /// Who may register.
        registration: Option<Registration>,
        /// Whether an address must be verified before its user books.
        verify_email: Option<bool>,
        /// The language of letters.
        language: Option<Language>,
        /// Refused if the settings' version is another by now.
        expected_version: Option<u32>,
    },
    /// Makes an invitation. Operator and admins.
    CreateInvite {
        /// Who may use it; `None` for whoever has it.
        email: Option<Email>,
        /// What the new account may do.
        role: Role,
        /// The hash of the token.
        hash: TokenHash,
        /// How long it is good for, at most [`crate::accounts::invite::MAX_INVITE_TTL_MS`].
        ttl_ms: u64,
    },
    /// Takes an invitation back, or removes a used one from the list. Operator and admins.
    DeleteInvite {
        /// Which.
        invite: InviteId,
    },
    /// Makes an API token. The user or an admin.
    CreateApiToken {
        /// Whose.
        user: UserId,
        /// What its user calls it.
        name: Name,
        /// What it is good for.
        scopes: Scopes,
        /// The hash of its secret part.
        hash: TokenHash,
        /// Its last four characters.
        last_four: LastFour,
        /// How long it is good for, at most [`crate::accounts::token::MAX_API_TOKEN_TTL_MS`].
        ttl_ms: u64,
    },
    /// Revokes an API token. The user or an admin.
    DeleteApiToken {
        /// Whose.
        user: UserId,
        /// Which.
        token: ApiTokenId,
    },
    /// Sets a second factor up, which is asked for once it is confirmed. The user.
    SetUpSecondFactor {
        /// Whose.
        user: UserId,
        /// What the authenticator app is told.
        secret: TotpSecret,
    },
    /// Turns a second factor on, since a first code showed that the app has the secret. The user.
    ConfirmSecondFactor {
        /// Whose.
        user: UserId,
        /// The code, as the service layer has checked it.
        proof: FactorProof,
        /// The hashes of the codes to recover with.
        recovery: Vec<TokenHash>,
    },
    /// Turns a second factor off. The user, in a session that was opened not long ago; an admin for somebody else; the
    /// operator.
    RemoveSecondFactor {
        /// Whose.
        user: UserId,
        /// The session in which the user asks.
        session: Option<SessionId>,
    },
    /// Notes a token that goes out by mail, for setting a new password. The answer is the same whoever has that address, if
    /// anybody, but for what the one who sends the letter must know. System.
    RequestPasswordReset {
        /// The address.
        email: Email,
        /// The hash of the token.
        hash: TokenHash,
    },
    /// Sets a new password, closes all sessions, and takes the address for verified: the token came by mail. System.
    ResetPassword {
        /// The hash of the token.
        token: TokenHash,
        /// The new password's hash.
        password_hash: PasswordHash,
    },
    /// Notes a token that goes out by mail, for showing that the address is the user's. The user.
    RequestEmailVerification {
        /// Whose.
        user: UserId,
        /// The hash of the token.
        hash: TokenHash,
    },
    /// Notes that the address is the user's: the token came by mail. System.
    VerifyEmail {
        /// The hash of the token.
        token: TokenHash,
    },
}

impl From<AccessCommand> for Command {
    fn from(command: AccessCommand) -> Command {
        Command::Access(command)
    }
}
