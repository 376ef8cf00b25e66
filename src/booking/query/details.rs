//! What a reader may see of a booking.
//!
//! Its texts leave the domain only through [`booking_details`] and [`part_details`].

use crate::model::{
    Actor, Answer, Approval, Attendance, Attendee, Booking, BookingInfo, Language, Pricing,
    StoredGuest,
};
use crate::rules::authorization::authority;
use crate::rules::statements::amounts::{self, BookingCost};
use crate::rules::statements::customer::UNNAMED;
use crate::store::lookups::must_verify;
use crate::store::{Store, View, keys};
use crate::values::ids::index_of;
use crate::values::{Added, CustomerId, Description, Label, Notice, TimeZoneName, Title, gate};

/// The reader of a booking. Together with the booking, it decides which texts are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetailsReader {
    /// An account or the operator, with the rights that it has in this state.
    Account(Actor),
    /// An account or the operator, reading the reply to its own command at this log index. The
    /// reply may be an old one.
    Proposer { actor: Actor, index: u64 },
    /// The booking's guest, or the person who has requested it.
    Guest,
    /// A room's display.
    Display { shows_titles: bool },
    /// An attendee, in an email or by its link. `is_verified` says that the address is proven to be
    /// a member's.
    Invitee { is_verified: bool },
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
    /// Its user, staff of its space, or the actor who has just made it.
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
    pub language: Option<Language>,
    /// The label of the approved desk, while a change waits.
    pub approved_label: Option<Label>,
    /// Those who are invited or have declined.
    pub attendees: Vec<Attendee>,
    /// The outside customer who is invoiced for it, for staff.
    pub customer: Option<CustomerId>,
}

/// A booking as `reader` may see it now. The booking may be newer than the state, so the result is
/// `None` if the state lacks its desk or space.
pub fn booking_details(
    store: &dyn Store,
    booking: Booking,
    reader: DetailsReader,
) -> Option<BookingDetails> {
    let info = keys::booking_info::get(store, &booking);
    let attendees = reader.has_account().then(|| super::attendees(store, &booking));
    details_of(store, booking, info, attendees.unwrap_or_default(), reader)
}

/// As [`booking_details`], with the texts and the attendees that a part of the booking's series
/// gives to its dates. The booking need not be stored.
pub fn part_details(
    store: &dyn Store,
    mut booking: Booking,
    part: u16,
    reader: DetailsReader,
) -> Option<BookingDetails> {
    let series = booking.series?;
    let text = keys::series_details::text(store, series, part);
    let guest = super::series_guest(store, &booking).map(|guest| StoredGuest {
        emailed: guest.person.email.is_some(),
        person: guest.person,
        timer_due: booking.interval.ends(),
        missed_change: Added(None),
        link_index: Added(guest.link_index),
        reads_texts: Added(Some(())),
    });
    let info = BookingInfo {
        guest,
        title: text.title,
        description: text.description,
        answers: Added(Some(text.answers)),
        ..BookingInfo::default()
    };

    let mut attendees = Vec::new();
    if reader.has_account() {
        let listed = keys::series_details::attendees(store, series).into_iter();
        let present = listed.filter(|listed| listed.covers(booking.local.date));
        attendees.extend(present.map(|listed| listed.attendee));
    }
    booking.info = Added(Some(()));
    details_of(store, booking, info, attendees, reader)
}

/// What a booking costs, for its holder, for staff and for an outside customer. `None` for any other
/// reader, and where there are no amounts.
pub fn booking_cost(
    view: View<'_>,
    booking: &Booking,
    reader: DetailsReader,
) -> Option<BookingCost> {
    if !gate::PRICES_BOOKINGS.is_enabled(view.format) || !Pricing::get(view.store)?.has_prices {
        return None;
    }

    // Whoever has made a booking for another member may read its texts, but not its amount.
    let reader = match reader {
        DetailsReader::Proposer { actor, .. } => DetailsReader::Account(actor),
        other => other,
    };
    let may_know = match reader.audience(view.store, booking, &[]) {
        Audience::Holder => true,
        Audience::Guest => booking.has_no_host(),
        Audience::Attendee | Audience::Colleague | Audience::Outsider => false,
    };
    if may_know { amounts::cost_of(view, std::slice::from_ref(booking)) } else { None }
}

fn details_of(
    store: &dyn Store,
    booking: Booking,
    info: BookingInfo,
    mut attendees: Vec<Attendee>,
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
    } = info;

    let bulk_notice = if booking.cancelled_at.is_some() {
        keys::notice::get(store, booking.index, booking.id)
    } else {
        None
    };
    let approved_desk =
        booking.approved_as.as_ref().and_then(|approved| super::desk(store, approved.desk));

    // Finding the audience may cost reads, which a booking without any text does not need.
    let has_text = booking.info.is_some() || bulk_notice.is_some();
    let audience = has_text.then(|| reader.audience(store, &booking, &attendees));
    let is = |wanted| audience == Some(wanted);

    // Staff write the reason for declining, and every reason of a guest without a host.
    let is_requester = is(Guest) && booking.has_no_host();
    let sees_reason = is(Holder)
        || is_requester
        || (is(Guest) && booking.approval.get() == Some(Approval::Declined));
    let sees_bulk_notice = is(Holder) || is(Colleague) || is_requester;
    let notice = match reason {
        Some(reason) if sees_reason => Some(reason),
        _ if sees_bulk_notice => bulk_notice,
        _ => None,
    };

    // Only a holder sees the attendees, and only staff see the address of a member who was picked
    // by name.
    attendees.retain(|attendee| is(Holder) && attendee.state != Attendance::Removed);
    for attendee in &mut attendees {
        if attendee.person.is_picked.is_some() && !reader.is_staff_of(store, &booking) {
            attendee.person.email = None;
        }
    }

    let is_display = matches!(reader, DetailsReader::Display { .. });
    // Staff expect these texts to be hidden from somebody who has made a public request, which has a
    // language, and from a customer from before there were links.
    let is_requested = request_token.is_some() || language.is_some();
    let reads_texts = is(Guest)
        && !is_requested
        && guest.as_ref().is_some_and(|guest| guest.reads_texts.is_some());
    let sees_description = is(Holder) || (is(Attendee) && !is_display) || reads_texts;
    let sees_customer = is(Holder) && booking.has_no_host();
    let customer = sees_customer.then(|| keys::CUSTOMER_OF_BOOKING.get(store, booking.id));
    let sees_answers = is(Holder) || (is(Guest) && request_token.is_some());
    Some(BookingDetails {
        customer: customer.flatten().filter(|id| *id != UNNAMED),
        title: if is(Holder) || is(Attendee) || reads_texts { title } else { None },
        guest: if is(Holder) || is(Guest) { guest } else { None },
        notice,
        waiver_reason: if is(Holder) { waiver_reason } else { None },
        description: if sees_description { description } else { None },
        approved_answers: if is(Holder) { approved_answers } else { None },
        language: language.get(),
        approved_label: approved_desk.map(|approved| approved.label),
        answers: if sees_answers { answers.into_inner().unwrap_or_default() } else { Vec::new() },
        attendees,
        booking,
        desk_label: desk.label,
        time_zone: space.details.time_zone.clone(),
    })
}

impl DetailsReader {
    fn has_account(self) -> bool {
        matches!(self, Self::Account(_) | Self::Proposer { .. })
    }

    fn audience(self, store: &dyn Store, booking: &Booking, attendees: &[Attendee]) -> Audience {
        match self {
            Self::Account(actor) => audience_of_account(store, actor, booking, attendees),
            Self::Proposer { actor, index } => match super::booking(store, booking.id) {
                // This very command made the booking, and nothing has changed it since.
                Some(current) if current.version == 1 && index_of(current.id.number()) == index => {
                    Audience::Holder
                }
                // The reply may be old, so the rights follow the booking as it is now.
                current => audience_of_account(
                    store,
                    actor,
                    current.as_ref().unwrap_or(booking),
                    attendees,
                ),
            },
            Self::Guest => Audience::Guest,
            Self::Display { shows_titles } if shows_titles && !booking.is_pending() => {
                Audience::Attendee
            }
            Self::Invitee { is_verified }
                if super::may_send_own_text(store, booking.user, is_verified) =>
            {
                Audience::Attendee
            }
            Self::Display { .. } | Self::Invitee { .. } | Self::Outsider => Audience::Outsider,
        }
    }

    /// Whether the reader manages the booking's space.
    fn is_staff_of(self, store: &dyn Store, booking: &Booking) -> bool {
        match self {
            Self::Account(actor) | Self::Proposer { actor, .. } => manages(store, actor, booking),
            _ => false,
        }
    }
}

fn manages(store: &dyn Store, actor: Actor, booking: &Booking) -> bool {
    authority(store, actor).is_ok_and(|authority| authority.manages(booking.space))
}

fn audience_of_account(
    store: &dyn Store,
    actor: Actor,
    booking: &Booking,
    attendees: &[Attendee],
) -> Audience {
    // A suspended member is still emailed about their own bookings.
    if actor == Actor::Member(booking.user) || manages(store, actor, booking) {
        return Audience::Holder;
    }

    let invited = attendees
        .iter()
        .filter(|attendee| attendee.is_invited())
        .filter_map(|attendee| attendee.user)
        .find(|user| actor == Actor::Member(*user));

    // The invitation was meant for the owner of the address, so an unproven account does not count.
    match invited.and_then(|id| super::user(store, id)) {
        Some(user) if !must_verify(store, &user) => Audience::Attendee,
        _ => Audience::Colleague,
    }
}
