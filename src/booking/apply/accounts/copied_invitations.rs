//! Invitation links that an administrator copies for an imported member.
//!
//! Each is separate from the emailed link, and from the links of other administrators, so that it
//! can end with its maker's right.

use crate::apply::{Applier, check_unknown};
use crate::model::{
    AccountEvent, Actor, Copier, MAX_COPIED_INVITATIONS, OneTimeToken, Outcome, Purpose, Refusal,
};
use crate::query;
use crate::store::keys;
use crate::values::{Added, Instant, TokenHash, UserId};

impl Applier<'_> {
    /// Stores a link, or only records that a stored one was copied again. The caller has checked
    /// the actor's role.
    pub(super) fn copy_invitation(
        &mut self,
        user: UserId,
        hash: TokenHash,
        expires_at: Instant,
    ) -> Result<Outcome, Refusal> {
        if self.account(user)?.is_admin() {
            return Err(Refusal::Forbidden);
        }

        let own = query::copied_invitations(self.store, user, self.actor);
        if own.iter().all(|(known, _)| *known != hash) {
            check_unknown(keys::ONE_TIME_TOKEN.get(self.store, hash).is_some())?;
            self.add_copied_invitation(user, hash, expires_at);
        }

        self.note(AccountEvent::InvitationCopied { user });
        Ok(Outcome::OneTimeToken { user, expires_at })
    }

    fn add_copied_invitation(&mut self, user: UserId, hash: TokenHash, expires_at: Instant) {
        // A link names its maker's term as an administrator, and ends with that term.
        let copier = match self.actor {
            Actor::Member(user) => {
                let term = keys::ADMIN_TERM.get(self.store, user).unwrap_or(self.stamp.index);
                keys::ADMIN_TERM.put(self.store, user, &term);
                Copier::Admin { user, term }
            }
            Actor::Operator | Actor::System => Copier::Operator,
        };

        let token = OneTimeToken {
            user,
            purpose: Purpose::Invitation,
            expires_at,
            copied_by: Added(Some(copier)),
        };
        keys::ONE_TIME_TOKEN.put(self.store, hash, &token);

        // At the limit, the oldest link makes room.
        let mut hashes = keys::COPIED_INVITATION.get(self.store, user).unwrap_or_default();
        if hashes.len() >= MAX_COPIED_INVITATIONS {
            keys::ONE_TIME_TOKEN.delete(self.store, hashes.remove(0));
        }
        hashes.push(hash);
        keys::COPIED_INVITATION.put(self.store, user, &hashes);
    }

    pub(super) fn forget_copied_invitations(&mut self, user: UserId) {
        let hashes = keys::COPIED_INVITATION.get(self.store, user).unwrap_or_default();
        for hash in &hashes {
            keys::ONE_TIME_TOKEN.delete(self.store, *hash);
        }
        if !hashes.is_empty() {
            keys::COPIED_INVITATION.delete(self.store, user);
        }
    }
}
