//! Requests for a room by people without an account.
//!
//! A request only sends an email, and holds and stores nothing. The link in it makes the pending
//! booking, and manages it afterwards. These calls show a private space's open rooms and when they
//! are free, and nothing else of it.

use std::net::IpAddr;

use mesto_booking::model::{Desk, Guest, Language, MeetingCommand, Question, Rules, Space};
use mesto_booking::query::DetailsReader;
use mesto_booking::rules::bookings::origin::Origin;
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::{
    Added, Amount, DeskId, DisplayName, Email, HOUR_MS, LocalDate, MINUTE_MS, Name, Since,
    TimeZoneName, TokenHash, gate,
};
use mesto_booking::{Actor, Command, Instant, Interval, Refusal, query};

use super::customer_link::CustomerPage;
use super::questions::{Asking, resolve, to_json};
use super::request_token::{self, SealedRequest};
use crate::shared::collation::sort_by_name;
use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Consistency, Context, Failure, GivenAnswers, Indexed, RATE_LIMITER_ENTRIES, RateLimiter,
    ReadView, Schedule, ShownBooking, Viewer, Write, boxed,
};
use crate::use_cases::bookings::placement::{place_on, space_at};
use crate::use_cases::mail::{language_of, when_in};
use crate::use_cases::{Channel, EmailKind, Occupancy, Service, TokenEmail};

/// How long the link of a request can be confirmed.
pub const CONFIRM_WITHIN_MS: u64 = HOUR_MS;
/// The most requests in an hour on one node: for one address, from one client, and in all.
const PER_ADDRESS: u32 = 3;
const PER_CLIENT: u32 = 20;
const PER_NODE: u32 = 120;

/// The rate limits of requests: by address, by client, and for the whole node.
#[derive(Debug)]
pub(crate) struct RequestLimits([RateLimiter; 3]);

impl RequestLimits {
    pub(crate) fn new() -> Self {
        Self(
            [PER_ADDRESS, PER_CLIENT, PER_NODE]
                .map(|limit| RateLimiter::new(limit, HOUR_MS, RATE_LIMITER_ENTRIES)),
        )
    }

    /// The key of a request for each limit.
    fn keys(address: &Email, client: IpAddr) -> [String; 3] {
        [address.mailbox(), client.to_string(), String::new()]
    }

    fn check(&self, keys: &[String; 3], now_ms: u64) -> Result<(), Failure> {
        for (limiter, key) in self.0.iter().zip(keys) {
            limiter.check(key, now_ms).map_err(too_many)?;
        }
        Ok(())
    }

    /// Checks the limits, and counts one request towards them.
    fn take(&self, keys: &[String; 3], now_ms: u64) -> Result<(), Failure> {
        self.check(keys, now_ms)?;
        for (limiter, key) in self.0.iter().zip(keys) {
            limiter.failed(key, now_ms);
        }
        Ok(())
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewRequest {
    pub desk: DeskId,
    pub starts_at: Instant,
    /// One slot if left out.
    pub ends_at: Option<Instant>,
    pub name: DisplayName,
    pub email: Email,
    pub answers: GivenAnswers,
    /// The language of the form, and so of the emails.
    pub language: Option<Language>,
}

/// The rooms of a space that the public may ask for, on one date.
#[derive(Debug, Clone)]
pub struct PublicRooms {
    pub name: Name,
    pub time_zone: TimeZoneName,
    pub date: LocalDate,
    pub today: LocalDate,
    pub rooms: Vec<PublicRoom>,
}

#[derive(Debug, Clone)]
pub struct PublicRoom {
    pub desk: Desk,
    pub questions: Vec<Question>,
    pub rules: Rules,
    /// Its slots, each with whether it can be asked for.
    pub slots: Vec<(Interval, bool)>,
}

/// The state of a request, for the holder of its link.
#[derive(Debug, Clone)]
pub enum RequestState {
    Unconfirmed {
        room: Box<Desk>,
        interval: Interval,
        time_zone: TimeZoneName,
        /// What confirming it would cost now.
        quote: Option<Box<Quote>>,
    },
    Confirmed(Box<CustomerPage>),
}

impl Service {
    /// The public rooms of a space with their slots on a date, by default today.
    ///
    /// # Errors
    /// Fails in the same way for an unknown space and for one without a room for the public.
    #[boxed]
    pub async fn public_rooms(
        &self,
        consistency: Consistency,
        space: &str,
        date: Option<LocalDate>,
    ) -> Result<Indexed<PublicRooms>, Failure> {
        let read = self.read(Viewer::System, consistency, |view| {
            let (space, rooms) = self.open_rooms(view, space)?;
            let today = Schedule::of(&space)?.date_of(view.now).ok_or(Failure::NotFound("day"))?;
            let date = date.unwrap_or(today);

            let rooms = rooms
                .into_iter()
                .map(|room| public_room(view, room, date))
                .collect::<Result<_, _>>()?;
            Ok(PublicRooms {
                name: space.details.name,
                time_zone: space.details.time_zone,
                date,
                today,
                rooms,
            })
        });
        read.await?.transpose()
    }

    /// The spaces that have a room for the public, private ones too, as this node knows.
    pub fn spaces_with_public_rooms(&self) -> Vec<Space> {
        let read = self.read_local(|view| {
            let spaces = query::spaces(view.store, None, query::MAX_PAGE_ITEMS).items.into_iter();
            spaces.filter(|space| self.open_rooms(view, &space.id.to_string()).is_ok()).collect()
        });
        read.map_or_default(|indexed| indexed.value)
    }

    /// A space and its rooms that the public may ask for, by name. A space without any is not
    /// found.
    fn open_rooms(&self, view: &ReadView<'_>, space: &str) -> Result<(Space, Vec<Desk>), Failure> {
        let whole = query::space_id(view.store, space)
            .and_then(|id| self.whole_space(view, id))
            .ok_or(Failure::NotFound("space"))?;

        let desks = whole.halls.iter().flat_map(|(_, desks)| desks);
        let mut rooms = Vec::from_iter(
            desks.filter(|desk| query::is_open_to_requests(view.store, desk)).cloned(),
        );
        if rooms.is_empty() {
            return Err(Failure::NotFound("space"));
        }

        sort_by_name(&mut rooms, |room| room.label.as_str());
        Ok((whole.space.clone(), rooms))
    }

    /// Emails the link that confirms a request.
    ///
    /// # Errors
    /// Fails if the room cannot be had then, after too many requests, or if the cluster sends no
    /// email.
    #[boxed]
    pub async fn request_room(
        &self,
        context: &Context,
        client: IpAddr,
        channel: Channel,
        space: &str,
        wanted: &NewRequest,
    ) -> Result<u64, Failure> {
        // A flood is refused before it costs a read.
        let limit_keys = RequestLimits::keys(&wanted.email, client);
        self.public_requests.check(&limit_keys, self.now_ms())?;

        let read = self.read(Viewer::System, Consistency::Linearizable, |view| {
            let (_, rooms) = self.open_rooms(view, space)?;
            if !rooms.iter().any(|room| room.id == wanted.desk) {
                return Err(Failure::NotFound("desk"));
            }
            check_request(view, channel, wanted)
        });
        let Indexed { value: CheckedRequest { request, language, about }, index } =
            read.await?.transpose()?;

        // A request counts towards the limits only if the queue has room for its email.
        if self.mail_queue.is_off() {
            return Err(Failure::MailOff);
        }
        if !self.mail_queue.has_room_for_request() {
            return Err(Failure::Busy);
        }
        self.public_requests.take(&limit_keys, self.now_ms())?;

        let token = self.seal_request(context, &request).await?;
        let id = blake3::hash(token.as_bytes()).to_hex()[..32].to_owned();
        let email = self.token_email(&wanted.email, None, EmailKind::RoomRequest, (id, token));
        self.queue(TokenEmail { language, about, ..email });
        Ok(index)
    }

    /// Makes the pending booking of a link. Confirming again returns the same booking.
    ///
    /// # Errors
    /// Fails if the link is not valid, if the room can no longer be had, or if it would cost more
    /// than `max_amount`.
    #[boxed]
    pub async fn confirm_request(
        &self,
        context: &Context,
        token: &str,
        max_amount: Option<Amount>,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let hash = request_token::hash(token);
        if let Some(page) = self.customer_page(token).await? {
            return Ok(page.map(|page| page.next.shown));
        }

        let request = self.unseal_request(token).await?.ok_or_else(invalid_token)?;
        let prepare = || async {
            let read = self.read_local(|view| {
                let command = confirmation(view, hash, &request)?;
                check_amount(view, &command, max_amount).map(|()| command)
            });
            Ok((read?.value?, ()))
        };
        let write = Write { max_amount, ..Write::unkeyed(context) };
        let decided = self.propose_by_schedule(Actor::System, &write, prepare).await.decided;

        self.show_to(DetailsReader::Guest, decided.map_err(discreet)?).await
    }

    /// The state of the request of a link. It changes nothing, because mail scanners follow links.
    #[boxed]
    pub async fn request_state(&self, token: &str) -> Result<RequestState, Failure> {
        if let Some(page) = self.customer_page(token).await? {
            return Ok(RequestState::Confirmed(Box::new(page.value)));
        }

        let request = self.unseal_request(token).await?.ok_or_else(invalid_token)?;
        let SealedRequest { desk, interval, .. } = request;
        let state = self.read_local(|view| {
            let room = query::desk(view.store, desk)?;
            let time_zone = query::space(view.store, room.space)?.details.time_zone;
            let command = confirmation(view, request_token::hash(token), &request).ok();
            let quote = command.and_then(|command| quote(view, command)).map(Box::new);
            Some(RequestState::Unconfirmed { room: Box::new(room), interval, time_zone, quote })
        });
        state?.value.ok_or_else(invalid_token)
    }
}

/// A request that can be granted now, with the parts of its email.
struct CheckedRequest {
    request: SealedRequest,
    language: Language,
    /// The room and the time, as the email states them.
    about: Option<String>,
}

/// Checks a request against the room's schedule, questions and rules, in that order.
fn check_request(
    view: &ReadView<'_>,
    channel: Channel,
    wanted: &NewRequest,
) -> Result<CheckedRequest, Failure> {
    let placement = place_on(view, wanted.desk, |schedule| {
        let ends_at = wanted.ends_at.unwrap_or_else(|| schedule.slot_end(wanted.starts_at));
        (wanted.starts_at, ends_at)
    })?;
    let space = space_at(view, wanted.desk)?;
    let asking = Asking { channel, is_strict: Origin::Public.policy().must_answer };
    let answers = resolve(space.details.questions(), &wanted.answers, asking)?;
    query::check_request(view.judged(), wanted.desk, &placement, None)
        .map_err(|refusal| discreet(Failure::refused(refusal, view.index)))?;

    // The token's language and the email's line about the room came with format 9, and other nodes
    // may have to read both.
    let has_details = gate::HAS_PUBLIC_REQUEST_DETAILS.is_enabled(view.format);
    let language = wanted.language.unwrap_or_else(|| language_of(view, None));
    let about = if has_details && let Some(room) = query::desk(view.store, wanted.desk) {
        let when = when_in(language, placement.interval, &space.details.time_zone);
        Some(format!("{}, {}: {when}", room.label, space.details.name))
    } else {
        None
    };

    let answers_by_key = serde_json::Map::from_iter(
        answers.iter().map(|answer| (answer.key.to_string(), to_json(&answer.value))),
    );
    let request = SealedRequest {
        language: Added(if has_details { wanted.language } else { None }),
        desk: wanted.desk,
        interval: placement.interval,
        guest: Guest { name: wanted.name.clone(), email: Some(wanted.email.clone()) },
        answers: serde_json::Value::Object(answers_by_key).to_string(),
        expires_at: view.now.plus_ms(CONFIRM_WITHIN_MS),
    };
    Ok(CheckedRequest { request, language, about })
}

/// The command that confirms a request. A link that cannot succeed can be sent again and again, so
/// it is refused here and fills no log.
fn confirmation(
    view: &ReadView<'_>,
    token: TokenHash,
    request: &SealedRequest,
) -> Result<Command, Failure> {
    let desk = request.desk;
    let guest = request.guest.clone();
    let placement = place_on(view, desk, |_| (request.interval.starts(), request.interval.ends()))?;
    if query::booking_of_request(view.store, token).is_none() {
        query::check_request(view.judged(), desk, &placement, guest.email.as_ref())
            .map_err(|refusal| Failure::refused(refusal, view.index))?;
    }

    let given: GivenAnswers = serde_json::from_str(&request.answers).unwrap_or_default();
    let space = space_at(view, desk)?;
    // An answer is kept if its question still takes it.
    let answer = |question: &Question| {
        let own = given
            .get_key_value(question.key.as_str())
            .map(|(key, value)| (key.clone(), value.clone()));
        resolve(
            std::slice::from_ref(question),
            &GivenAnswers::from_iter(own),
            Asking { channel: Channel::Api, is_strict: false },
        )
        .unwrap_or_default()
    };
    let answers = space.details.questions().iter().flat_map(answer).collect();

    Ok(MeetingCommand::ConfirmRequest {
        token,
        desk,
        placement,
        guest,
        answers,
        language: request.language,
    }
    .into())
}

fn quote(view: &ReadView<'_>, confirmation: Command) -> Option<Quote> {
    mesto_booking::preview(view.judged(), view.index, Actor::System, confirmation).quote
}

/// Refuses a confirmation that costs too much before it reaches the log, which checks that again.
fn check_amount(
    view: &ReadView<'_>,
    confirmation: &Command,
    max_amount: Option<Amount>,
) -> Result<(), Failure> {
    if let Some(max_amount) = max_amount
        && let Some(Quote { cost, added, .. }) = quote(view, confirmation.clone())
        && added > max_amount
    {
        let refusal = Refusal::AmountExceeded(Since, added, cost.currency);
        return Err(Failure::refused(refusal, view.index));
    }
    Ok(())
}

pub(super) fn invalid_token() -> Failure {
    Failure::refused(Refusal::TokenInvalid, 0)
}

/// Leaves out the reason of a block, which is for members.
pub(super) fn discreet(mut failure: Failure) -> Failure {
    if let Failure::Refused(refused) = &mut failure
        && let Refusal::DeskBlocked { reason, .. } = &mut refused.refusal
    {
        *reason = None;
    }
    failure
}

fn public_room(view: &ReadView<'_>, desk: Desk, date: LocalDate) -> Result<PublicRoom, Failure> {
    let space = space_at(view, desk.id)?;
    let schedule = Schedule::of(&space)?;

    let rules = space.details.rules;
    let earliest = view.now.plus_ms(1.max(u64::from(rules.minimum_notice_minutes) * MINUTE_MS));
    let is_offered =
        space.details.open && schedule.bookable_from(date).is_some_and(|from| from <= view.now);

    let day = schedule.day(date).ok_or(Failure::NotFound("day"))?;
    let occupancy = Occupancy::of_desk(view, &desk, day);
    let intervals = schedule.slots(date).into_iter().map(|slot| slot.interval);
    let is_free = |slot: Interval| {
        is_offered
            && slot.starts() >= earliest
            && occupancy.at(&desk).obstacle(slot, rules.buffer_minutes, None).is_none()
    };
    let slots = intervals.map(|slot| (slot, is_free(slot))).collect();

    Ok(PublicRoom { slots, rules, questions: space.details.questions().to_vec(), desk })
}
