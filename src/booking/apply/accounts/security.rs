//! Carries out the [table](crate::accounts::security) of an account's security.

use crate::{
    accounts::{
        account::Role,
        identity::AccountEvent,
        security::{Revocation, SecurityEvent},
    },
    apply::Applier,
    gate,
    ids::{SessionId, UserId, index_of},
    instant::Instant,
    keys,
    ledger::EventKind,
    query,
};

impl Applier<'_> {
    /// Records a change of an account's security, and ends what the table says. The session `keep` stays open.
    pub(in crate::apply) fn secure(&mut self, what: AccountEvent, keep: Option<SessionId>) {
        self.note(what);
        let event = SecurityEvent::of_change(&what, self.actor);
        let (event, user) = event.expect("the table has a row for it");
        self.end_credentials(user, event, keep);
    }

    pub(super) fn end_credentials(
        &mut self,
        user: UserId,
        event: SecurityEvent,
        keep: Option<SessionId>,
    ) {
        let effects = event.effects();
        let is_current = self.is_enabled(gate::ENDS_LINKS_AND_LOCKOUTS);
        if is_current || event == SecurityEvent::AddressChanged {
            for purpose in effects.links {
                self.forget_email(user, *purpose);
            }
        }
        if is_current && effects.ends_lockout {
            keys::LOCKOUT_ENDED.put(self.store, user, &self.stamp.index);
        }
        if effects.ends_sessions {
            self.drop_sessions_of(user, keep);
        }
        let account = keys::USER.get(self.store, user);
        let proven = account.and_then(|it| it.email_verified_at);
        let ends = |rule: Revocation, made: Instant| match rule {
            Revocation::Never => false,
            Revocation::IfUnproven => proven.is_none_or(|proven| made < proven),
            Revocation::Always => true,
        };
        for token in self.api_tokens(user) {
            if ends(effects.api_tokens, token.created_at) {
                self.drop_api_token(&token);
            }
        }
        // A mailbox alone must not overcome a second factor, so an account with a verified address keeps one of any age.
        let factor = keys::SECOND_FACTOR.get(self.store, user);
        let is_invited_staff = || {
            is_current && event == SecurityEvent::PasswordReset && self.was_invited_as_staff(user)
        };
        if ends(effects.second_factor, Instant::MAX)
            && factor.is_some_and(|it| it.confirmed_at.is_some() && it.is_owners.is_none())
            && !is_invited_staff()
        {
            keys::SECOND_FACTOR.delete(self.store, user);
            self.note(AccountEvent::SecondFactorOff { user });
        }
        let feed = keys::FEED.get(self.store, user);
        if feed.is_some_and(|it| ends(effects.feed, it.created_at)) {
            self.drop_feed(user);
        }
        self.drop_room_feeds(user, |it| ends(effects.feed, it.feed.created_at));
    }

    /// Whether the account was registered with an invitation that gave a role. Its maker chose the person, so the second factor
    /// is the rightful one, whoever reads the mailbox.
    fn was_invited_as_staff(&self, user: UserId) -> bool {
        let changes = |number| {
            let events = query::events_of_entry(self.store, index_of(number));
            events.filter_map(|event| match event.kind {
                EventKind::Identity(what) => Some(what),
                _ => None,
            })
        };
        let used = changes(user.number()).find_map(|what| match what {
            AccountEvent::Registered { user: id, invite } if id == user => invite,
            _ => None,
        });
        used.is_some_and(|used| {
            changes(used.number()).any(|what| {
                matches!(what, AccountEvent::InviteMade { invite, role } if invite == used && role != Role::Member)
            })
        })
    }
}
