//! What a reader may see of a booking. Its texts leave the domain only through [`booking_details`].

use crate::{
    accounts::unproven::is_stranger,
    authorization::authority,
    bookings::{
        booking::Booking,
        info::{BookingInfo, StoredGuest},
    },
    command::Actor,
    ids::index_of,
    keys,
    meetings::{
        approval::Approval,
        attendee::{Attendance, Attendee},
        question::Answer,
    },
    store::Store,
    text::{Description, Label, Notice, TimeZoneName, Title},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetailsReader {
    /// An account or the operator, with the rights that it has in this state.
    Account(Actor),
    /// The same, reading the reply to its own command at this log index. The reply may be an old one.
    Proposer {
        actor: Actor,
        index: u64,
    },
    /// The booking's guest, or the person who has requested it.
    Guest,
    Display {
        shows_titles: bool,
    },
    /// An attendee, in an email or by its link. `is_verified` says that the address is proven to be a member's.
    Invitee {
        is_verified: bool,
    },
    /// Anybody else without an account.
    Outsider,
}

impl From<Actor> for DetailsReader {
    fn from(actor: Actor) -> Self {
        Self::Account(actor)
    }
}

/// A reader's relation to one booking.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Audience {
    /// Its user, staff of its space, or whoever has just made it.
    Holder,
    /// An invited member, or a display that shows titles.
    Attendee,
    Guest,
    /// Any other account, such as a team's manager or a group's organiser.
    Colleague,
    Outsider,
}

/// A booking with as much as one reader may see of it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BookingDetails {
    pub booking: Booking,
    /// The desk's current label.
    pub desk_label: Label,
    /// The space's time zone today.
    pub time_zone: TimeZoneName,
    /// The reason for its cancellation, or the notice of the bulk cancel that cancelled it.
    pub notice: Option<Notice>,
    pub waiver_reason: Option<Notice>,
    pub title: Option<Title>,
    pub description: Option<Description>,
    /// `None` also where the guest's data has been erased.
    pub guest: Option<StoredGuest>,
    pub answers: Vec<Answer>,
    /// The answers that staff have approved, if they have changed since.
    pub approved_answers: Option<Vec<Answer>>,
    /// The language of a request from the public.
    pub language: Option<crate::settings::Language>,
    /// The label of the approved desk, while a change waits.
    pub approved_label: Option<Label>,
    /// Those who are invited or have declined.
    pub attendees: Vec<Attendee>,
}

/// A booking as `reader` may see it now. The booking may be newer than the state: `None` if the state lacks its desk.
#[must_use]
pub fn booking_details(
    store: &dyn Store,
    booking: Booking,
    reader: DetailsReader,
) -> Option<BookingDetails> {
    use Audience::{Attendee, Colleague, Guest, Holder};
    let desk = super::desk(store, booking.desk)?;
    let space = keys::space::get_shared(store, booking.space)?;
    // No `..`: a new field does not compile until it has an audience here.
    let BookingInfo {
        title,
        guest,
        reason,
        answers,
        request_token,
        waiver_reason,
        description,
        approved_answers,
        former_answers: _,
        language,
        has_more: _,
    } = keys::booking_info::get(store, &booking);
    let has_account = matches!(reader, DetailsReader::Account(_) | DetailsReader::Proposer { .. });
    let mut attendees = if has_account { super::attendees(store, &booking) } else { Vec::new() };
    let bulk_notice =
        (booking.cancelled_at).and_then(|_| keys::notice::get(store, booking.index, booking.id));
    let has_text = booking.info.is_some() || bulk_notice.is_some();
    let audience = has_text.then(|| reader.audience(store, &booking, &attendees));
    let is = |wanted| audience == Some(wanted);
    // Staff write the reason for declining, and every reason of a guest without a host.
    let is_requester = is(Guest) && booking.has_no_host();
    let sees_reason = is(Holder)
        || is_requester
        || is(Guest) && booking.approval.get() == Some(Approval::Declined);
    let is_display = matches!(reader, DetailsReader::Display { .. });
    let approved_desk = booking.approved_as.as_ref().and_then(|it| super::desk(store, it.desk));
    let sees_answers = is(Holder) || is(Guest) && request_token.is_some();
    attendees.retain(|it| is(Holder) && it.state != Attendance::Removed);
    let is_staff = || match reader {
        DetailsReader::Account(actor) | DetailsReader::Proposer { actor, .. } => {
            authority(store, actor).is_ok_and(|it| it.manages(booking.space))
        }
        _ => false,
    };
    for picked in attendees.iter_mut().filter(|it| it.person.is_picked.is_some() && !is_staff()) {
        picked.person.email = None;
    }
    Some(BookingDetails {
        title: title.filter(|_| is(Holder) || is(Attendee)),
        guest: guest.filter(|_| is(Holder) || is(Guest)),
        notice: (reason.filter(|_| sees_reason))
            .or(bulk_notice.filter(|_| is(Holder) || is(Colleague) || is_requester)),
        waiver_reason: waiver_reason.filter(|_| is(Holder)),
        description: description.filter(|_| is(Holder) || is(Attendee) && !is_display),
        approved_answers: approved_answers.filter(|_| is(Holder)),
        language: language.get(),
        approved_label: approved_desk.map(|it| it.label),
        answers: answers.into_inner().filter(|_| sees_answers).unwrap_or_default(),
        attendees,
        booking,
        desk_label: desk.label,
        time_zone: space.details.time_zone.clone(),
    })
}

impl DetailsReader {
    fn audience(self, store: &dyn Store, booking: &Booking, attendees: &[Attendee]) -> Audience {
        match self {
            Self::Account(actor) => of_account(store, actor, booking, attendees),
            Self::Proposer { actor, index } => match super::booking(store, booking.id) {
                Some(now) if now.version == 1 && index_of(now.id.number()) == index => {
                    Audience::Holder
                }
                now => of_account(store, actor, now.as_ref().unwrap_or(booking), attendees),
            },
            Self::Guest => Audience::Guest,
            Self::Display { shows_titles } if shows_titles && !booking.is_pending() => {
                Audience::Attendee
            }
            Self::Invitee { is_verified }
                if is_verified || super::is_trusted_host(store, booking.user) =>
            {
                Audience::Attendee
            }
            Self::Display { .. } | Self::Invitee { .. } | Self::Outsider => Audience::Outsider,
        }
    }
}

fn of_account(
    store: &dyn Store,
    actor: Actor,
    booking: &Booking,
    attendees: &[Attendee],
) -> Audience {
    // A suspended member is still emailed about their own bookings.
    if actor == Actor::Member(booking.user)
        || authority(store, actor).is_ok_and(|it| it.manages(booking.space))
    {
        return Audience::Holder;
    }
    let invited = attendees.iter().filter(|it| it.is_invited());
    let own = invited.filter_map(|it| it.user).find(|it| actor == Actor::Member(*it));
    // The invitation was meant for the owner of the address.
    match own.and_then(|it| super::user(store, it)) {
        Some(user) if !is_stranger(store, &user) => Audience::Attendee,
        _ => Audience::Colleague,
    }
}
