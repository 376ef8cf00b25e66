//! Creating and revoking API tokens.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, ApiToken, Invalid, LastFour, Limited, MAX_API_TOKEN_TTL_MS, MAX_API_TOKENS,
    Outcome, RecordKind, Refusal, Scopes,
};
use crate::store::keys;
use crate::values::{ApiTokenId, Name, TokenHash, UserId};

/// The fields of a new API token that its command gives.
pub(in crate::apply) struct NewToken {
    pub(in crate::apply) name: Name,
    pub(in crate::apply) scopes: Scopes,
    pub(in crate::apply) hash: TokenHash,
    pub(in crate::apply) last_four: LastFour,
    pub(in crate::apply) ttl_ms: u64,
}

impl Applier<'_> {
    pub(in crate::apply) fn create_api_token(
        &mut self,
        user: UserId,
        draft: NewToken,
    ) -> Result<Outcome, Refusal> {
        if !self.account(user)?.is_active() {
            return Err(Refusal::Forbidden);
        }
        if !(1..=MAX_API_TOKEN_TTL_MS).contains(&draft.ttl_ms) {
            return Err(Refusal::Invalid(Invalid::ApiTokenTtl));
        }
        if !draft.scopes.are_valid(self.stamp.format) {
            return Err(Refusal::Invalid(Invalid::Scopes));
        }

        // Expired tokens do not count towards the limit, and are removed now.
        let (expired, valid): (Vec<ApiToken>, Vec<ApiToken>) =
            self.api_tokens(user).into_iter().partition(|token| token.expires_at <= self.now());
        if valid.len() >= MAX_API_TOKENS {
            return Err(self.full(Limited::ApiTokens, MAX_API_TOKENS));
        }
        for token in expired {
            self.drop_api_token(&token);
        }

        let token = ApiToken {
            id: ApiTokenId::assigned(self.stamp.index, self.ordinal()),
            user,
            name: draft.name,
            hash: draft.hash,
            last_four: draft.last_four,
            scopes: draft.scopes,
            created_at: self.now(),
            expires_at: self.now().plus_ms(draft.ttl_ms),
        };
        keys::API_TOKEN_OF_USER.insert(self.store, (user, token.id));
        keys::API_TOKEN.save(self.store, &token);
        self.note(AccountEvent::TokenMade { user, token: token.id });
        Ok(Outcome::ApiToken(token))
    }

    pub(in crate::apply) fn delete_api_token(
        &mut self,
        user: UserId,
        id: ApiTokenId,
    ) -> Result<Outcome, Refusal> {
        self.account(user)?;
        let token = keys::API_TOKEN
            .get(self.store, id)
            .filter(|token| token.user == user)
            .ok_or(Refusal::NotFound(RecordKind::ApiToken))?;
        self.drop_api_token(&token);
        Ok(Outcome::Done)
    }

    pub(in crate::apply) fn drop_api_tokens_of(&mut self, user: UserId) {
        for token in self.api_tokens(user) {
            self.drop_api_token(&token);
        }
    }

    pub(in crate::apply) fn api_tokens(&self, user: UserId) -> Vec<ApiToken> {
        let ids = keys::API_TOKEN_OF_USER.all_of(self.store, user).into_iter();
        let read = |id| keys::API_TOKEN.get(self.store, id);
        ids.map(|id| read(id).expect("the index of a user's tokens names them")).collect()
    }

    pub(in crate::apply) fn drop_api_token(&mut self, token: &ApiToken) {
        keys::API_TOKEN_OF_USER.remove(self.store, (token.user, token.id));
        keys::API_TOKEN.delete(self.store, token.id);
        self.note(AccountEvent::TokenRevoked { user: token.user, token: token.id });
    }
}
