//! Carries out the [table](crate::model::accounts::security) of an account's security.

use crate::apply::Applier;
use crate::model::{AccountEvent, EventKind, Revocation, Role, SecurityEvent};
use crate::query;
use crate::store::keys;
use crate::values::ids::index_of;
use crate::values::{Instant, SessionId, UserId, gate};

impl Applier<'_> {
    /// Records a change of an account's security, and ends what the table says. The session `keep`
    /// stays open.
    pub(in crate::apply) fn secure(&mut self, what: AccountEvent, keep: Option<SessionId>) {
        let (event, user) =
            SecurityEvent::of_change(&what, self.actor).expect("the table has a row for it");
        self.note(what);
        self.end_credentials(user, event, keep);
    }

    /// Ends the links, sessions, tokens, second factor and feeds that the table lists for an
    /// event.
    pub(super) fn end_credentials(
        &mut self,
        user: UserId,
        event: SecurityEvent,
        keep: Option<SessionId>,
    ) {
        let effects = event.effects();

        // Before format 9, only a change of address ends emailed links.
        let ends_links_and_lockouts = self.is_enabled(gate::ENDS_LINKS_AND_LOCKOUTS);
        if ends_links_and_lockouts || event == SecurityEvent::AddressChanged {
            for purpose in effects.links {
                self.forget_tokens(user, *purpose);
            }
        }
        if ends_links_and_lockouts && effects.ends_lockout {
            keys::LOCKOUT_ENDED.put(self.store, user, &self.stamp.index);
        }
        if effects.ends_sessions {
            self.drop_sessions_of(user, keep);
        }

        // The rest may depend on whether it was made before the address was verified.
        let verified_at = keys::USER.get(self.store, user).and_then(|user| user.email_verified_at);
        let ends = |rule: Revocation, made_at: Instant| match rule {
            Revocation::Never => false,
            Revocation::IfUnproven => verified_at.is_none_or(|verified_at| made_at < verified_at),
            Revocation::Always => true,
        };

        for token in self.api_tokens(user) {
            if ends(effects.api_tokens, token.created_at) {
                self.drop_api_token(&token);
            }
        }

        // A mailbox alone must not overcome a second factor, so an account with a verified address
        // keeps one of any age.
        let factor = keys::SECOND_FACTOR.get(self.store, user);
        let is_invited_staff = || {
            ends_links_and_lockouts
                && event == SecurityEvent::PasswordReset
                && self.was_invited_as_staff(user)
        };
        if ends(effects.second_factor, Instant::MAX)
            && factor
                .is_some_and(|factor| factor.confirmed_at.is_some() && factor.is_owners.is_none())
            && !is_invited_staff()
        {
            keys::SECOND_FACTOR.delete(self.store, user);
            self.note(AccountEvent::SecondFactorOff { user });
        }

        let feed = keys::FEED.get(self.store, user);
        if feed.is_some_and(|feed| ends(effects.feed, feed.created_at)) {
            self.drop_feed(user);
        }
        self.drop_room_feeds(user, |room_feed| ends(effects.feed, room_feed.feed.created_at));
    }

    /// Whether the account was registered with an invitation that gave a role. Its maker chose the
    /// person, so the second factor is the rightful one, whoever reads the mailbox.
    fn was_invited_as_staff(&self, user: UserId) -> bool {
        // An id holds the log index that made it, and so leads to the events of that entry.
        let events_at = |id_number| {
            let events = query::events_of_entry(self.store, index_of(id_number));
            events.filter_map(|event| match event.kind {
                EventKind::Identity(what) => Some(what),
                _ => None,
            })
        };

        let used_invite = events_at(user.number()).find_map(|what| match what {
            AccountEvent::Registered { user: id, invite } if id == user => invite,
            _ => None,
        });
        let Some(used_invite) = used_invite else {
            return false;
        };

        events_at(used_invite.number()).any(|what| match what {
            AccountEvent::InviteMade { invite, role } => {
                invite == used_invite && role != Role::Member
            }
            _ => false,
        })
    }
}
