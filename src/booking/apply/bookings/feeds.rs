//! Opening and closing calendar feeds.

use crate::apply::{Applier, check_unknown};
use crate::model::{
    Actor, EventKind, Feed, Limited, MAX_ROOM_FEEDS, Outcome, RecordKind, Refusal, RoomFeed,
};
use crate::query;
use crate::store::keys;
use crate::values::{DeskId, TokenHash, UserId};

impl Applier<'_> {
    /// Gives the caller's feed a new token, which invalidates the previous one.
    pub(in crate::apply) fn open_feed(
        &mut self,
        token_hash: TokenHash,
    ) -> Result<Outcome, Refusal> {
        let Actor::Member(user) = self.actor else {
            return Err(Refusal::BadCommand);
        };
        self.account(user)?;
        check_unknown(keys::FEED_BY_TOKEN.get(self.store, token_hash).is_some())?;

        self.forget_feed(user);
        let feed = Feed { token_hash, created_at: self.now() };
        keys::FEED.put(self.store, user, &feed);
        keys::FEED_BY_TOKEN.put(self.store, token_hash, &user);
        self.record(None, EventKind::FeedOpened { user });
        Ok(Outcome::Feed(feed))
    }

    /// Closes a user's feed; closing one that isn't open is fine.
    pub(in crate::apply) fn close_feed(&mut self, user: UserId) -> Result<Outcome, Refusal> {
        self.account(user)?;
        self.drop_feed(user);
        Ok(Outcome::Done)
    }

    /// Closes a user's feed, if it is open.
    pub(in crate::apply) fn drop_feed(&mut self, user: UserId) {
        if self.forget_feed(user) {
            self.record(None, EventKind::FeedClosed { user });
        }
    }

    /// Gives the caller's feed of a room a new token, or ends it.
    pub(in crate::apply) fn set_room_feed(
        &mut self,
        desk: DeskId,
        token: Option<TokenHash>,
    ) -> Result<Outcome, Refusal> {
        let Actor::Member(user) = self.actor else {
            return Err(Refusal::BadCommand);
        };
        self.account(user)?;

        let Some(token_hash) = token else {
            self.drop_room_feeds(user, |feed| feed.desk == desk);
            return Ok(Outcome::Done);
        };

        let room = keys::DESK
            .get(self.store, desk)
            .filter(|room| query::may_follow_room(self.view(), user, room));
        room.ok_or(Refusal::NotFound(RecordKind::Desk))?;
        check_unknown(keys::ROOM_FEED_BY_TOKEN.get(self.store, token_hash).is_some())?;
        let feeds = keys::ROOM_FEED.all_of(self.store, user);
        if feeds.iter().filter(|feed| feed.desk != desk).count() >= MAX_ROOM_FEEDS {
            return Err(self.full(Limited::RoomFeeds, MAX_ROOM_FEEDS));
        }

        self.drop_room_feeds(user, |feed| feed.desk == desk);
        let feed = Feed { token_hash, created_at: self.now() };
        let record = RoomFeed { user, desk, feed };
        keys::ROOM_FEED.put(self.store, (user, desk), &record);
        keys::ROOM_FEED_BY_TOKEN.put(self.store, token_hash, &record);
        self.record(None, EventKind::FeedOpened { user });
        Ok(Outcome::Feed(feed))
    }

    /// Closes those of a user's room feeds that `should_end` picks.
    pub(in crate::apply) fn drop_room_feeds(
        &mut self,
        user: UserId,
        should_end: impl Fn(&RoomFeed) -> bool,
    ) {
        for room_feed in keys::ROOM_FEED.all_of(self.store, user).into_iter().filter(should_end) {
            keys::ROOM_FEED.delete(self.store, (user, room_feed.desk));
            keys::ROOM_FEED_BY_TOKEN.delete(self.store, room_feed.feed.token_hash);
            self.record(None, EventKind::FeedClosed { user });
        }
    }

    /// Removes a user's feed; says whether there was one.
    pub(in crate::apply) fn forget_feed(&mut self, user: UserId) -> bool {
        let feed = keys::FEED.get(self.store, user);
        if let Some(feed) = feed {
            keys::FEED_BY_TOKEN.delete(self.store, feed.token_hash);
            keys::FEED.delete(self.store, user);
        }
        feed.is_some()
    }
}
