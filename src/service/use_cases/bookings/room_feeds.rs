//! The feed of a room's busy times.
//!
//! People share such links, so it has its own token and its own UIDs, and names nobody.

use mesto_booking::model::{Desk, MeetingCommand, RoomFeed};
use mesto_booking::values::{DeskId, Since, TokenHash};
use mesto_booking::{Command, Interval, query};

use super::{
    feeds::{FeedToken, OpenFeed, keep_what_is_near, window},
    ical::{EventStatus, IcalCalendar, IcalEvent},
};
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, Viewer, Write, boxed};
use crate::use_cases::write::outcome;
use crate::use_cases::{Service, WithSecret};

/// The command that sets the token of the caller's feed of a room, or closes the feed.
fn command(desk: DeskId, token: Option<TokenHash>) -> Command {
    MeetingCommand::SetRoomFeed { since: Since, desk, token }.into()
}

impl Service {
    /// Gives the caller's feed of a room a new token; an earlier one stops working.
    #[boxed]
    pub async fn open_room_feed(
        &self,
        caller: &Caller,
        write: &Write,
        desk: DeskId,
    ) -> Result<Indexed<OpenFeed>, Failure> {
        self.recheck_caller(caller).await?;

        let request = write.secret_request(self, caller.actor());
        let open = |drawn: &[u8; 32]| Ok(command(desk, Some(FeedToken(*drawn).hash())));
        let WithSecret { proposed, secret, .. } =
            self.propose_with_secret(request, "room feed", open).await?;

        let token = FeedToken(secret);
        outcome!(proposed, Feed(feed) => OpenFeed { token, created_at: feed.created_at })
    }

    /// Closes the caller's feed of a room. Returns the log index.
    #[boxed]
    pub async fn close_room_feed(
        &self,
        caller: &Caller,
        write: &Write,
        desk: DeskId,
    ) -> Result<u64, Failure> {
        Ok(self.propose(caller.actor(), write, command(desk, None)).await?.index)
    }

    /// The rooms whose feeds the caller has.
    #[boxed]
    pub async fn room_feeds(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<Desk>>, Failure> {
        self.read_own(caller, consistency, |view| {
            let feeds = query::room_feeds(view.store, caller.user).into_iter();
            feeds.filter_map(|feed| query::desk(view.store, feed.desk)).collect()
        })
        .await
    }

    /// Returns the busy times of the room whose feed a token opens.
    ///
    /// # Errors
    /// Fails if the token is not this room's, or its member may no longer see the space.
    #[boxed]
    pub async fn room_feed(
        &self,
        consistency: Consistency,
        desk: DeskId,
        token: &FeedToken,
    ) -> Result<Indexed<IcalCalendar>, Failure> {
        let find = |view: &ReadView<'_>| {
            let feed = query::room_feed_by_token(view.store, token.hash())
                .filter(|feed| feed.desk == desk)?;
            let room = query::desk(view.store, desk)
                .filter(|room| query::may_follow_room(view.judged(), feed.user, room))?;
            if query::have_tokens_lapsed(view.store, view.now, feed.user) {
                return None;
            }

            Some(busy_times(view, &feed, &room))
        };
        self.read(Viewer::System, consistency, find).await?.found_or(Failure::Unauthenticated)
    }
}

fn busy_times(view: &ReadView<'_>, feed: &RoomFeed, room: &Desk) -> IcalCalendar {
    let window = window(view.now);
    let booked =
        query::desk_occupied(view.store, room, window).into_iter().map(|taken| taken.interval);
    let blocked = query::blocks_of_desk(view.store, room).into_iter().map(|block| block.interval);
    let mut times =
        Vec::from_iter(booked.chain(blocked).filter(|interval| interval.overlaps(window)));
    times.sort_unstable();
    times.dedup();

    // An event never changes: another time is another event.
    let event = |interval: Interval| {
        let bounds = [interval.starts(), interval.ends()].map(|at| at.as_ms().to_be_bytes());
        let id = blake3::keyed_hash(feed.feed.token_hash.expose(), bounds.as_flattened());
        IcalEvent {
            uid: format!("{}@mesto", &id.to_hex()[..32]),
            sequence: 0,
            changed_at: feed.feed.created_at,
            created_at: feed.feed.created_at,
            interval,
            summary: room.label.to_string(),
            location: room.label.to_string(),
            description: String::new(),
            status: EventStatus::Confirmed,
            is_busy: true,
            parties: None,
            recurring: None,
        }
    };

    let mut events = times.into_iter().map(event).collect();
    keep_what_is_near(&mut events, view.now);
    IcalCalendar { name: format!("Mesto {}", room.label), method: None, events }
}
