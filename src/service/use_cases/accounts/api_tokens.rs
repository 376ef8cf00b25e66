//! Personal API tokens, with which programs act for a user, without a password and within scopes.
//!
//! A token reads `mesto_`, the digits of its id, `_`, and forty-three characters of secret, of
//! which the state has the hash. The id tells a node whether the token is newer than its state: see
//! `Service::find_for_token`.

use std::sync::Arc;

use mesto_booking::model::{AccessCommand, ApiToken, LastFour, Scopes};
use mesto_booking::values::{ApiTokenId, DAY_MS, Name, Since, TokenHash, gate};
use mesto_booking::{Actor, query};

use super::{sessions::Secret, tokens::SecretToken};
use crate::shared::{AuthMethod, Caller, Consistency, Context, Failure, Indexed, Write, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{Service, WithSecret};

/// The prefix of every API token, by which people and secret scanners recognise it.
pub const PREFIX: &str = "mesto_";

/// Separates the secrets of API tokens from other derived secrets.
const LABEL: &str = "api token";
const ID_DIGITS: usize = 13;

/// An API token to be made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewApiToken {
    pub name: Name,
    pub scopes: Scopes,
    /// The validity period, in days.
    pub days: u16,
}

/// An API token as its holder presents it.
#[derive(Debug, Clone)]
pub(crate) struct Presented {
    pub(crate) id: ApiTokenId,
    pub(crate) secret: SecretToken,
}

impl Presented {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let rest = text.strip_prefix(PREFIX)?;
        let (digits, secret) = rest.split_at_checked(ID_DIGITS)?;
        let id = format!("{}{digits}", ApiTokenId::PREFIX).parse().ok()?;
        let secret = SecretToken::parse(secret.strip_prefix('_')?)?;
        Some(Self { id, secret })
    }

    fn reveal(&self) -> String {
        let id = self.id.to_string();
        let digits = id.trim_start_matches(ApiTokenId::PREFIX);
        format!("{PREFIX}{digits}_{}", self.secret.reveal())
    }
}

impl Service {
    /// Creates an API token. It is returned again only to a retry with the same key.
    ///
    /// # Errors
    /// Fails if the caller has too many API tokens already.
    #[boxed]
    pub async fn create_api_token(
        &self,
        caller: &Caller,
        write: &Write,
        wanted: NewApiToken,
    ) -> Result<Indexed<(ApiToken, Secret)>, Failure> {
        self.recheck_caller(caller).await?;

        let request = write.secret_request(self, caller.actor());
        let WithSecret { proposed, secret, .. } = self
            .propose_with_secret(request, LABEL, |drawn| {
                let secret = SecretToken::from_bytes(*drawn);
                let command = AccessCommand::CreateApiToken {
                    user: caller.user,
                    name: wanted.name,
                    scopes: wanted.scopes,
                    hash: TokenHash::new(secret.hash()),
                    last_four: last_four(&secret)?,
                    ttl_ms: u64::from(wanted.days) * DAY_MS,
                };
                Ok(command.into())
            })
            .await?;

        // The text contains the id, which is known only once the command is applied.
        let token = outcome!(proposed, ApiToken)?;
        let id = token.value.id;
        let secret = SecretToken::from_bytes(secret);
        let shown = Secret::new(Presented { id, secret }.reveal());
        Ok(token.map(|token| (token, shown)))
    }

    /// Revokes an API token of the caller's.
    ///
    /// # Errors
    /// Fails if the caller has no such token.
    #[boxed]
    pub async fn delete_api_token(
        &self,
        caller: &Caller,
        write: &Write,
        token: ApiTokenId,
    ) -> Result<u64, Failure> {
        let user = caller.user;
        let command = AccessCommand::DeleteApiToken { user, token };
        Ok(self.propose(Actor::Member(user), write, command.into()).await?.index)
    }

    /// Records the use of the caller's API token, unless this node has done so within the hour. The
    /// request does not wait for that, and does not fail with it.
    pub fn note_token_use(self: &Arc<Self>, caller: &Caller) {
        let AuthMethod::Token { id, .. } = caller.by else {
            return;
        };
        let key = id.to_string();
        if self.token_uses.check(&key, self.now_ms()).is_err()
            || !self.is_enabled(gate::TIES_TOKENS_TO_ROLES)
        {
            return;
        }
        self.token_uses.failed(&key, self.now_ms());

        let service = Arc::clone(self);
        tokio::spawn(async move {
            let write = Write::unkeyed(&Context::new("token use"));
            let command = AccessCommand::NoteTokenUse { since: Since, token: id };
            if let Err(failure) = service.propose(Actor::System, &write, command.into()).await {
                tracing::debug!(?failure, "the use of an API token was not recorded");
            }
        });
    }

    /// The caller's API tokens that have not expired, oldest first.
    #[boxed]
    pub async fn api_tokens(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<ApiToken>>, Failure> {
        self.read(Some(caller), consistency, |view| {
            let mut tokens = query::api_tokens_of_user(view.store, caller.user);
            tokens.retain(|token| token.expires_at > view.now);
            tokens
        })
        .await
    }
}

fn last_four(secret: &SecretToken) -> Result<LastFour, Failure> {
    let text = secret.reveal();
    let four = text.as_bytes().last_chunk::<4>().copied();
    four.and_then(|four| LastFour::try_from(four).ok())
        .ok_or(Failure::Internal("a token does not end in characters of a token"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_round_trips_and_other_text_is_refused() {
        let presented =
            Presented { id: ApiTokenId::assigned(77, 1), secret: SecretToken::from_bytes([9; 32]) };
        let text = presented.reveal();
        assert_eq!(text.len(), 6 + 13 + 1 + 43);
        let back = Presented::parse(&text).expect("it reads back");
        assert_eq!((back.id, back.secret), (presented.id, presented.secret));
        for bad in [
            "",
            "mesto_",
            &text[..62],
            &format!("{text}A"),
            &text.replace("mesto_", "tok_"),
            &text.replacen('_', "-", 1),
            "mesto_я",
            &format!("mesto_{}", "я".repeat(30)),
        ] {
            assert!(Presented::parse(bad).is_none(), "{bad}");
        }
    }
}
