//! The link in an invitation: seeing the meeting, replying, checking in and opting out.
//!
//! None of these needs a sign-in.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use mesto_booking::model::{Attendance, InvitationToken, LinkAction, MeetingCommand, SpaceDetails};
use mesto_booking::query::{BookingDetails, DetailsReader, InvitedDate};
use mesto_booking::values::{HOUR_MS, Since, gate};
use mesto_booking::{Actor, Instant, Refusal, query};

use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Consistency, Context, Failure, Indexed, RATE_LIMITER_ENTRIES, RateLimiter, ReadView, Viewer,
    Write, boxed, text,
};
use crate::use_cases::Service;
use crate::use_cases::bookings::late_check_in::place_rest;
use crate::use_cases::mail::host_name;

/// The path of the page that a link opens.
pub const PATH: &str = "/attendance";
/// The path to which a mail program posts to stop the emails (RFC 8058).
pub const UNSUBSCRIBE_PATH: &str = "/attendance/unsubscribe";
/// The most actions by one link in an hour, on one node: enough to reply to each date of a series.
const ACTIONS_PER_HOUR: u32 = 120;

pub(crate) fn rate_limiter() -> RateLimiter {
    RateLimiter::new(ACTIONS_PER_HOUR, HOUR_MS, RATE_LIMITER_ENTRIES)
}

pub(crate) fn link(public_url: &str, token: InvitationToken) -> String {
    link_to(public_url, PATH, token)
}

pub(super) fn link_to(public_url: &str, path: &str, token: InvitationToken) -> String {
    format!(
        "{}{path}?token={}",
        public_url.trim_end_matches('/'),
        BASE64_URL_SAFE_NO_PAD.encode(token.to_bytes())
    )
}

/// The one-click link that belongs to an invitation's [link].
pub(crate) fn as_unsubscribe_link(link: &str) -> String {
    link.replace(&format!("{PATH}?token="), &format!("{UNSUBSCRIBE_PATH}?token="))
}

pub(super) fn parse(token: &str) -> Result<InvitationToken, Failure> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(text::token(token)).unwrap_or_default();
    InvitationToken::from_bytes(&bytes).ok_or_else(invalid)
}

fn invalid() -> Failure {
    Failure::refused(Refusal::TokenInvalid, 0)
}

/// A meeting as the holder of a link sees it.
#[derive(Debug, Clone)]
pub struct ShownInvitation {
    /// The dates that are still to come and list them, in order of start.
    pub dates: Vec<(InvitedDate, BookingDetails)>,
    /// Set if the first date was released, and checking in takes its room back.
    late_check_in: Option<LinkAction>,
    /// Why `dates` is empty, if it is.
    pub ending: Option<Ending>,
    pub host: Option<String>,
    /// The space of the first date.
    pub space: Option<SpaceDetails>,
    /// For an outsider: whether their address gets emails.
    pub gets_emails: Option<bool>,
    pub now: Instant,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    Over,
    Cancelled,
    Uninvited,
}

impl Service {
    /// The meeting of a link. This changes nothing, because mail scanners follow links.
    ///
    /// # Errors
    /// Fails if the link is forged, or its attendee is erased.
    #[boxed]
    pub async fn invitation(&self, token: &str) -> Result<Indexed<ShownInvitation>, Failure> {
        let token = parse(token)?;
        let read = self.read(Viewer::System, Consistency::Linearizable, |view| show(view, token));
        read.await?.found_or(invalid())
    }

    /// Replies, checks in or opts out by a link. Returns the invitation as it is afterwards.
    ///
    /// # Errors
    /// Fails if the link is not valid, or the meeting is over or cancelled.
    #[boxed]
    pub async fn use_invitation(
        &self,
        context: &Context,
        text: &str,
        action: LinkAction,
    ) -> Result<Indexed<ShownInvitation>, Failure> {
        // An invalid link is refused by a read, so that it adds nothing to the log.
        let shown = self.invitation(text).await?.value;
        let token = parse(text)?;
        let action = match shown.late_check_in {
            Some(late) if action == LinkAction::CheckIn => late,
            _ => action,
        };

        // Every use counts towards the rate limit, whether or not it succeeds.
        let now_ms = self.now_ms();
        let key = format!("{:?} {}", token.meeting, token.number);
        self.invitation_links.check(&key, now_ms).map_err(too_many)?;
        self.invitation_links.failed(&key, now_ms);

        let command = MeetingCommand::UseInvitation { since: Since, token, action };
        self.propose(Actor::System, &Write::unkeyed(context), command.into()).await?;
        self.invitation(text).await
    }
}

/// A link whose attendee is erased. If it has stopped an address's emails, it can still resume them.
fn expired(view: &ReadView<'_>, token: InvitationToken) -> Option<ShownInvitation> {
    Some(ShownInvitation {
        gets_emails: query::is_opted_out_by(view.store, token)?.then_some(false),
        dates: Vec::new(),
        late_check_in: None,
        ending: Some(Ending::Over),
        host: None,
        space: None,
        now: view.now,
    })
}

/// The action that takes a released date back, if it would succeed.
fn take_back(
    view: &ReadView<'_>,
    token: InvitationToken,
    date: &InvitedDate,
) -> Option<LinkAction> {
    let booking = &date.booking;
    if booking.released_at.is_none() || !gate::CHECKS_ATTENDEES_IN_LATE.is_enabled(view.format) {
        return None;
    }

    let action = LinkAction::CheckInLate {
        since: Since,
        booking: booking.id,
        placement: place_rest(view, booking).ok()?,
        placed_from: booking.version,
    };
    let command = MeetingCommand::UseInvitation { since: Since, token, action }.into();
    mesto_booking::read_after(view.judged(), view.index, Actor::System, command, |_| action)
}

fn show(view: &ReadView<'_>, token: InvitationToken) -> Option<ShownInvitation> {
    let mut dates = query::invitation(view.store, token);
    dates.sort_by_key(|date| date.booking.interval.starts());
    let Some(attendee) = dates.last().map(|date| date.attendee.clone()) else {
        return expired(view, token);
    };

    let account = attendee.user.and_then(|id| query::user(view.store, id));
    // The link went to the listed address, which the account may have left since.
    let is_verified = account.is_some_and(|user| {
        user.email_verified_at.is_some() && user.email == attendee.person.email
    });

    // The ending is shown only if no date is to come, so it is taken from the last date before the
    // past ones are dropped.
    dates.retain(|date| date.attendee.state != Attendance::Removed);
    let ending = match dates.last() {
        None => Ending::Uninvited,
        Some(last) if last.booking.is_active() => Ending::Over,
        Some(_) => Ending::Cancelled,
    };

    let late = dates.iter().find_map(|date| Some((date.booking.id, take_back(view, token, date)?)));
    let is_late = |date: &InvitedDate| late.is_some_and(|(id, _)| id == date.booking.id);
    dates.retain(|date| date.is_to_come(view.now) || is_late(date));
    let next = dates.first().map(|date| date.booking.clone());
    let outside_address = if attendee.user.is_none() { attendee.person.email } else { None };
    let with_details = |date: InvitedDate| {
        let details = view.details(&date.booking, DetailsReader::Invitee { is_verified });
        (date, details)
    };

    Some(ShownInvitation {
        late_check_in: late.map(|(_, action)| action),
        ending: next.is_none().then_some(ending),
        host: next.as_ref().and_then(|booking| host_name(view, booking, is_verified)),
        space: next
            .and_then(|booking| query::space(view.store, booking.space))
            .map(|space| space.details),
        dates: dates.into_iter().map(with_details).collect(),
        gets_emails: outside_address.map(|address| !query::has_opted_out(view.store, &address)),
        now: view.now,
    })
}
