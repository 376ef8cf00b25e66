//! Calendar feeds: a user's own, opened by a token, and a desk's, for administrators.
//!
//! A calendar program cannot sign in, so the address that it fetches carries a token. The token
//! opens that one feed and nothing else; the state keeps its hash only, and a new one, or closing
//! the feed, makes it worthless at once.
//!
//! A retry under the same `Idempotency-Key` gets the same token, which was never written down: see
//! `crate::secrets`.

use std::fmt::Display;

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use mesto_booking::model::{Attendee, Block, Booking, Desk, DeskKind, Series, User};
use mesto_booking::query::{BookingDetails, must_verify};
use mesto_booking::values::{BookingId, DAY_MS, DeskId, TokenHash, UserId};
use mesto_booking::{Actor, Command, Instant, Interval, query};
use sha2::{Digest, Sha256};

use super::booking::visible_booking;
use super::ical::{EventStatus, IcalCalendar, IcalEvent, Method};
use super::series::event::PartDates;
use super::series::event_without_intent::recurring_event;
use crate::shared::{
    Admin, Caller, Consistency, FEED_DAYS_AHEAD, FEED_DAYS_BACK, Failure, Indexed, MAX_FEED_ITEMS,
    ReadView, Viewer, Write, boxed,
};
use crate::use_cases::write::outcome;
use crate::use_cases::{Service, WithSecret};

/// Separates the tokens of feeds from other derived secrets.
const LABEL: &str = "calendar feed";

/// The token of a calendar feed, as its holder presents it. `Debug` redacts it.
#[derive(Clone, PartialEq, Eq)]
pub struct FeedToken(pub(super) [u8; 32]);

/// A feed that has just been opened, with its token.
#[derive(Debug, Clone)]
pub struct OpenFeed {
    /// Shown this once.
    pub token: FeedToken,
    pub created_at: Instant,
}

impl FeedToken {
    /// Parses the output of [`Self::reveal`].
    pub fn parse(text: &str) -> Option<Self> {
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(text).ok()?;
        bytes.try_into().ok().map(Self)
    }

    /// The text for its holder.
    pub fn reveal(&self) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(self.0)
    }

    pub(super) fn hash(&self) -> TokenHash {
        TokenHash::new(Sha256::digest(self.0).into())
    }
}

impl std::fmt::Debug for FeedToken {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("FeedToken(redacted)")
    }
}

impl Service {
    /// Gives the caller's feed a new token; an earlier one stops working.
    #[boxed]
    pub async fn open_feed(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<Indexed<OpenFeed>, Failure> {
        self.recheck_caller(caller).await?;

        let request = write.secret_request(self, caller.actor());
        let command = |drawn: &[u8; 32]| {
            let token_hash = FeedToken(*drawn).hash();
            Ok(Command::OpenFeed { token_hash })
        };
        let WithSecret { proposed, secret, .. } =
            self.propose_with_secret(request, LABEL, command).await?;

        let token = FeedToken(secret);
        outcome!(proposed, Feed(feed) => OpenFeed { token, created_at: feed.created_at })
    }

    /// Closes the caller's feed.
    #[boxed]
    pub async fn close_feed(&self, caller: &Caller, write: &Write) -> Result<u64, Failure> {
        let command = Command::CloseFeed { user: caller.user };
        Ok(self.propose(caller.actor(), write, command).await?.index)
    }

    /// The feed that a token opens.
    ///
    /// # Errors
    /// Fails if it opens none.
    #[boxed]
    pub async fn feed(
        &self,
        consistency: Consistency,
        token: &FeedToken,
    ) -> Result<Indexed<IcalCalendar>, Failure> {
        let find = |view: &ReadView<'_>| {
            let id = query::feed_by_token(view.store, token.hash())?;
            let user = query::user(view.store, id).filter(User::is_active)?;
            if query::have_tokens_lapsed(view.store, view.now, user.id) {
                return None;
            }
            Some(feed_of_user(view, &user))
        };
        self.read(Viewer::System, consistency, find).await?.found_or(Failure::Unauthenticated)
    }

    /// One booking of the caller's, or of a space that they manage, as a calendar file.
    #[boxed]
    pub async fn calendar_of_booking(
        &self,
        caller: &Caller,
        consistency: Consistency,
        booking: BookingId,
    ) -> Result<Indexed<IcalCalendar>, Failure> {
        let find = |view: &ReadView<'_>| calendar_of_booking(view, caller, booking);
        self.read_own(caller, consistency, find).await?.transpose()
    }

    /// Returns the calendar of a desk's bookings and blocks.
    #[boxed]
    pub async fn feed_of_desk(
        &self,
        admin: &Admin,
        consistency: Consistency,
        desk: DeskId,
    ) -> Result<Indexed<IcalCalendar>, Failure> {
        let find = |view: &ReadView<'_>| {
            let desk = query::desk(view.store, desk)?;
            Some(feed_of_desk(view, admin, &desk))
        };
        self.read_as_admin_at(admin, consistency, find).await?.found_or(Failure::NotFound("desk"))
    }

    /// Returns the name that distinguishes this cluster's email ids from another cluster's.
    pub(crate) fn cluster_name(&self) -> String {
        self.replica.cluster().cluster.unwrap_or_default()
    }
}

/// The UID of an event. It survives a restore into a new cluster, and differs from any other
/// cluster's, which would have to make the same id in the same millisecond.
pub(super) fn uid(id: impl Display, created_at: Instant) -> String {
    format!("{id}.{}@mesto", created_at.as_ms())
}

/// Returns the interval that a feed covers.
pub(super) fn window(now: Instant) -> Interval {
    let from = now.minus_ms(FEED_DAYS_BACK * DAY_MS);
    Interval::new(from, now.plus_ms(FEED_DAYS_AHEAD * DAY_MS))
        .expect("a feed looks ahead by some days")
}

/// The calendar file of a booking that the caller may see, or is invited to.
fn calendar_of_booking(
    view: &ReadView<'_>,
    caller: &Caller,
    id: BookingId,
) -> Result<IcalCalendar, Failure> {
    let booking = visible_booking(view, id).or_else(|failure| attended(view, id).ok_or(failure))?;
    let event = event_for(view, &booking, caller.actor());

    // The file has the same event as the emails, or it would add the date a second time.
    let series = booking.recurring_event().and_then(|series| query::series(view.store, series));
    let events = match series {
        Some((series, _)) if series.intent.is_some() => {
            let of_part = part_of_booking(view, &series, &booking, caller.user);
            vec![of_part.map_or(event.clone(), |dates| dates.event(view, event))]
        }
        Some((series, dates)) => {
            let may_see = |date: &&Booking| {
                visible_booking(view, date.id).is_ok() || attended(view, date.id).is_some()
            };
            let date_events = dates
                .iter()
                .filter(|date| date.is_active())
                .filter(may_see)
                .map(|date| event_for(view, date, caller.actor()))
                .collect();
            recurring_event(view, &series, date_events, event)
        }
        None => vec![event],
    };

    Ok(IcalCalendar { name: "Mesto".to_owned(), method: Some(Method::Publish), events })
}

/// The dates that a user has in the recurring event of a booking, unless it has an event of its own.
fn part_of_booking<'a>(
    view: &ReadView<'_>,
    series: &'a Series,
    booking: &Booking,
    user: UserId,
) -> Option<PartDates<'a>> {
    let date = series.intent.as_ref()?.date_of(booking.id).filter(|date| !date.has_own_event)?;
    let attendee = match visible_booking(view, booking.id) {
        Ok(_) => None,
        Err(_) => {
            Some(query::own_attendee(view.store, booking, user).filter(Attendee::is_invited)?)
        }
    };
    PartDates::of(view, series, date.part?, attendee.as_ref())
}

/// The calendar of a user's own bookings, and of the meetings that they attend.
fn feed_of_user(view: &ReadView<'_>, user: &User) -> IcalCalendar {
    let bookings = query::bookings_within(view.store, user.id, window(view.now), MAX_FEED_ITEMS);
    let mut events: Vec<IcalEvent> =
        bookings.iter().map(|booking| event_for(view, booking, Actor::Member(user.id))).collect();

    if !must_verify(view.store, user) {
        let attended = query::attended_by(view.store, user.id, None, MAX_FEED_ITEMS).items;
        let attended =
            attended.iter().filter(|meeting| meeting.interval.overlaps(window(view.now)));
        events.extend(attended.map(|meeting| event_for(view, meeting, Actor::Member(user.id))));
    }

    events.truncate(MAX_FEED_ITEMS);
    IcalCalendar { name: "Mesto".to_owned(), method: None, events }
}

/// A booking as an event of an account's calendar.
fn event_for(view: &ReadView<'_>, booking: &Booking, actor: Actor) -> IcalEvent {
    let BookingDetails { title, guest, description, .. } = view.details(booking, actor);
    let texts = [title.map(String::from), guest.map(|guest| guest.person.name.into())];
    event_of(view, booking, texts.into_iter().flatten()).described(description.map(String::from))
}

/// A meeting, if the caller is invited to it.
fn attended(view: &ReadView<'_>, booking: BookingId) -> Option<Booking> {
    let caller = view.caller.filter(|caller| !caller.must_verify)?;
    query::booking(view.store, booking)
        .filter(|meeting| query::is_invited(view.store, meeting, caller.user))
}

/// A booking's event, whose summary begins with these texts.
pub(crate) fn event_of(
    view: &ReadView<'_>,
    booking: &Booking,
    texts: impl IntoIterator<Item = String>,
) -> IcalEvent {
    let label = query::desk(view.store, booking.desk).map_or_default(|desk| desk.label.to_string());
    let space = query::space(view.store, booking.space);
    let address = space.as_ref().and_then(|space| space.details.address.cloned());
    let space_name = space.map_or_default(|space| space.details.name.to_string());
    let hall = query::hall(view.store, booking.hall).map(|hall| hall.name.to_string());

    let room = (booking.kind() == DeskKind::Room).then(|| label.clone());
    let place = [room, Some(space_name.clone()), hall, address.map(String::from)];
    let summary = texts.into_iter().chain([format!("{label}, {space_name}")]);

    let status = if booking.is_tentative() {
        EventStatus::Tentative
    } else if booking.is_active() {
        EventStatus::Confirmed
    } else {
        EventStatus::Cancelled
    };

    IcalEvent {
        uid: uid(booking.id, booking.created_at),
        sequence: booking.version,
        changed_at: query::changed_at(view.store, booking),
        created_at: booking.created_at,
        interval: booking.interval,
        summary: Vec::from_iter(summary).join(" · "),
        location: Vec::from_iter(place.into_iter().flatten()).join(", "),
        description: booking
            .recurring_event()
            .map_or_else(|| booking.id.to_string(), |series| series.to_string()),
        status,
        is_busy: booking.kind() == DeskKind::Room,
        parties: None,
        recurring: None,
    }
}

impl IcalEvent {
    /// With these paragraphs before its description.
    pub(crate) fn described(mut self, paragraphs: impl IntoIterator<Item = String>) -> Self {
        self.description =
            Vec::from_iter(paragraphs.into_iter().chain([self.description])).join("\n\n");
        self
    }
}

/// Cuts a list of events, in order of time, to the length of a feed. It keeps the next ones, and
/// fills any room that is left with the latest past ones.
pub(super) fn keep_what_is_near(events: &mut Vec<IcalEvent>, now: Instant) {
    let over = events.partition_point(|event| event.interval.ends() <= now);
    let first = over.min(events.len().saturating_sub(MAX_FEED_ITEMS));
    events.drain(..first);
    events.truncate(MAX_FEED_ITEMS);
}

/// The calendar of a desk's bookings and blocks, with the names that staff may see.
fn feed_of_desk(view: &ReadView<'_>, admin: &Admin, desk: &Desk) -> IcalCalendar {
    let window = window(view.now);

    // A booking whose change awaits approval also reserves its approved time. It is listed only
    // where it is now.
    let mut events: Vec<IcalEvent> = query::desk_occupied(view.store, desk, window)
        .iter()
        .filter_map(|taken| {
            query::booking(view.store, taken.booking)
                .filter(|booking| booking.desk == desk.id && booking.interval == taken.interval)
        })
        .map(|booking| IcalEvent {
            summary: summary_for_staff(view, view.details(&booking, admin.actor())),
            ..event_of(view, &booking, None)
        })
        .collect();

    let blocks = query::blocks_of_desk(view.store, desk)
        .into_iter()
        .filter(|block| block.interval.overlaps(window));
    events.extend(blocks.map(|block| event_of_block(block, desk)));

    events.sort_by(|a, b| (a.interval, &a.uid).cmp(&(b.interval, &b.uid)));
    keep_what_is_near(&mut events, view.now);
    IcalCalendar { name: format!("Mesto {}", desk.label), method: None, events }
}

fn event_of_block(block: Block, desk: &Desk) -> IcalEvent {
    IcalEvent {
        uid: uid(format_args!("{}.{}", block.id, desk.id), block.created_at),
        sequence: 0,
        changed_at: block.created_at,
        created_at: block.created_at,
        interval: block.interval,
        summary: block
            .reason
            .map_or_else(|| "Blocked".to_owned(), |reason| format!("Blocked: {reason}")),
        location: String::new(),
        description: block.id.to_string(),
        status: EventStatus::Confirmed,
        is_busy: desk.kind() == DeskKind::Room,
        parties: None,
        recurring: None,
    }
}

/// Returns the booking's occupant and title.
fn summary_for_staff(view: &ReadView<'_>, details: BookingDetails) -> String {
    let booking = &details.booking;
    let who = match (details.guest, user_of(view, booking)) {
        (Some(guest), _) if booking.is_anonymous() => guest.person.name.to_string(),
        (None, _) if booking.is_anonymous() => "Booked".to_owned(),
        (Some(guest), host) => format!("{}, guest of {host}", guest.person.name),
        (None, host) if booking.is_guest() => format!("Guest of {host}"),
        (None, user) => user,
    };

    match details.title {
        Some(title) => format!("{title} · {who}"),
        None => who,
    }
}

/// Names a booking's user for administrators: by display name, else by email address, else by id.
fn user_of(view: &ReadView<'_>, booking: &Booking) -> String {
    let user = query::user(view.store, booking.user);
    let name = user.and_then(|user| {
        let name = user.display_name.map(|name| name.to_string());
        name.or_else(|| user.email.map(|email| email.to_string()))
    });
    name.unwrap_or_else(|| booking.user.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn oversized_feed_keeps_the_next_events() {
        let hour = |n: usize| Instant::from_ms(u64::try_from(n).expect("small") * 3_600_000);
        let event = |n: usize| IcalEvent {
            uid: n.to_string(),
            sequence: 1,
            changed_at: hour(0),
            created_at: hour(0),
            interval: Interval::new(hour(n), hour(n + 1)).expect("an hour"),
            summary: String::new(),
            location: String::new(),
            description: String::new(),
            status: EventStatus::Confirmed,
            is_busy: false,
            parties: None,
            recurring: None,
        };
        // How many there are, how many of them are over, and the first that is left.
        for (all, over, first) in
            [(10, 5, 0), (MAX_FEED_ITEMS + 10, MAX_FEED_ITEMS, 10), (MAX_FEED_ITEMS + 10, 3, 3)]
        {
            let mut events: Vec<IcalEvent> = (0..all).map(event).collect();
            keep_what_is_near(&mut events, hour(over));
            assert_eq!(events[0].uid, first.to_string());
            assert_eq!(events.len(), all.min(MAX_FEED_ITEMS));
        }
    }

    #[test]
    fn token_round_trips_and_is_redacted() {
        let token = FeedToken([7; 32]);
        let text = token.reveal();
        assert_eq!(FeedToken::parse(&text), Some(token.clone()));
        assert!(!format!("{token:?}").contains(&text));
        for bad in ["", "short", &format!("{text}A"), &"я".repeat(43)] {
            assert_eq!(FeedToken::parse(bad), None, "{bad:?}");
        }
    }
}
