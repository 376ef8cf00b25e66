//! Creating API tokens, noting their use, and ending them.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, ApiToken, Invalid, LastFour, Limited, MAX_API_TOKEN_TTL_MS, MAX_API_TOKENS,
    Outcome, RecordKind, Refusal, Role, Scope, Scopes, User,
};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Added, ApiTokenId, Name, Since, TokenHash, UserId, gate};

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
        let account = self.account(user)?;
        if !account.is_active() {
            return Err(Refusal::Forbidden);
        }
        if !(1..=MAX_API_TOKEN_TTL_MS).contains(&draft.ttl_ms) {
            return Err(Refusal::Invalid(Invalid::ApiTokenTtl));
        }
        if !draft.scopes.are_valid(self.stamp.format) {
            return Err(Refusal::Invalid(Invalid::Scopes));
        }
        let is_tied = self.is_enabled(gate::TIES_TOKENS_TO_ROLES);
        if is_tied && account.role == Role::Member && draft.scopes.iter().any(Scope::is_for_staff) {
            return Err(Refusal::Invalid(Invalid::ScopesBeyondRole));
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
            last_used_at: Added(None),
        };
        if is_tied && let Some(timer) = expiry_notice(&token) {
            self.arm(timer);
        }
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

    pub(super) fn note_token_use(&mut self, id: ApiTokenId) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if let Some(mut token) = keys::API_TOKEN.get(self.store, id) {
            token.last_used_at = Added(Some(self.now()));
            keys::API_TOKEN.save(self.store, &token);
        }
        Ok(Outcome::Done)
    }

    pub(in crate::apply) fn tell_of_expiry(&mut self, id: ApiTokenId) {
        if let Some(token) = keys::API_TOKEN.get(self.store, id) {
            self.note(AccountEvent::TokenExpiring { since: Since, user: token.user, token: id });
        }
    }

    /// A token acts with its user's present role. So a new role of staff ends all tokens, and
    /// becoming a member ends those that were made for staff.
    pub(super) fn end_tokens_of_former_role(&mut self, old: &User, new: &User) {
        if old.role == new.role {
            return;
        }
        for token in self.api_tokens(new.id) {
            if new.role != Role::Member || token.scopes.iter().any(Scope::is_for_staff) {
                self.drop_api_token(&token);
            }
        }
    }

    /// Gives the tokens from before format 13 their notice, and takes from a member's the scopes of
    /// staff.
    pub(super) fn upgrade_tokens(&mut self, user: &User) {
        for mut token in self.api_tokens(user.id) {
            if user.role == Role::Member {
                token.scopes = token.scopes.iter().filter(|scope| !scope.is_for_staff()).collect();
                keys::API_TOKEN.save(self.store, &token);
            }

            if token.scopes == Scopes::default() {
                self.drop_api_token(&token);
            } else if let Some(timer) = expiry_notice(&token)
                && token.expires_at > self.now()
            {
                self.arm(timer);
            }
        }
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
        if let Some(timer) = expiry_notice(token)
            && self.is_enabled(gate::TIES_TOKENS_TO_ROLES)
        {
            self.disarm(timer);
        }
        self.note(AccountEvent::TokenRevoked { user: token.user, token: token.id });
    }
}

fn expiry_notice(token: &ApiToken) -> Option<Timer> {
    Some(Timer { due: token.notice_at()?, kind: TimerKind::TokenExpiring, id: token.id.number() })
}
