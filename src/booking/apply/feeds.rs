//! Opening and closing calendar feeds.

use super::{Entry, check_unknown};
use crate::{
    bookings::feed::Feed,
    command::Actor,
    ids::UserId,
    keys,
    ledger::EventKind,
    reply::{Outcome, Refusal},
    secret::TokenHash,
};

impl Entry<'_> {
    /// Gives the caller's feed a new token, which invalidates the previous one.
    pub(super) fn open_feed(&mut self, token_hash: TokenHash) -> Result<Outcome, Refusal> {
        let Actor::Member(user) = self.actor else {
            return Err(Refusal::BadCommand);
        };
        self.account(user)?;
        check_unknown(keys::FEED_BY_TOKEN.get(self.store, token_hash).is_some())?;
        self.forget_feed(user);
        let feed = Feed {
            token_hash,
            created_at: self.now(),
        };
        keys::FEED.put(self.store, user, &feed);
        keys::FEED_BY_TOKEN.put(self.store, token_hash, &user);
        self.record(None, EventKind::FeedOpened { user });
        Ok(Outcome::Feed(feed))
    }

    /// Closes a user's feed; closing one that isn't open is fine.
    pub(super) fn close_feed(&mut self, user: UserId) -> Result<Outcome, Refusal> {
        self.account(user)?;
        self.drop_feed(user);
        Ok(Outcome::Done)
    }

    /// Closes a user's feed, if it is open.
    pub(super) fn drop_feed(&mut self, user: UserId) {
        if self.forget_feed(user) {
            self.record(None, EventKind::FeedClosed { user });
        }
    }

    /// Removes a user's feed; says whether there was one.
    pub(super) fn forget_feed(&mut self, user: UserId) -> bool {
        let feed = keys::FEED.get(self.store, user);
        if let Some(feed) = feed {
            keys::FEED_BY_TOKEN.delete(self.store, feed.token_hash);
            keys::FEED.delete(self.store, user);
        }
        feed.is_some()
    }
}
