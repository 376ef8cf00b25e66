//! Tells an organiser, before they book, who would be emailed and what the emails would leave out.
//!
//! It reveals nothing about another person's account. A typed address is judged as an outsider's,
//! and a picked member as one with a verified address. Either way a member can read the texts once
//! they have signed in.

use mesto_booking::model::{Booking, Person, Role, User};
use mesto_booking::query::{self, InvitationOutlook};
use mesto_booking::values::{BookingId, UserId};

use crate::shared::{Caller, Consistency, Failure, ReadView};
use crate::use_cases::Service;
use crate::use_cases::mail::{has_proven_authors, is_proven, reaches_attendee};

/// The people and texts of a booking that has not been saved.
#[derive(Debug, Clone, Copy)]
pub struct InvitationDraft<'a> {
    pub host: UserId,
    /// The booking that is being changed. Its picked attendees may come with a name only.
    pub booking: Option<BookingId>,
    pub people: &'a [Person],
    pub title: &'a str,
    pub description: &'a str,
}

/// Whether a person gets an invitation, or why not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Delivery {
    Emailed,
    AlreadyInvited,
    Declined,
    IsHost,
    NoAddress,
    MailIsOff,
    /// The host has reached the daily limit. That of an unverified host is zero.
    OverLimit,
}

/// One person's email. Only a person who is emailed, or already invited, has a text withheld.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InvitationPreview {
    pub delivery: Delivery,
    pub withholds_title: bool,
    pub withholds_description: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WithheldBecause {
    HostUnverified,
    /// Staff have given the host neither a plan nor a team.
    HostHasNoPlan,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvitationPreviews {
    /// One for each person of the draft, in order.
    pub people: Vec<InvitationPreview>,
    /// Set if some text is withheld, or a whole invitation because its host is unverified.
    pub withheld_because: Option<WithheldBecause>,
}

impl Service {
    /// Previews the invitations of a draft, from this node's state.
    ///
    /// # Errors
    /// Fails if the caller may not act for the host, or the booking is not the host's.
    pub fn preview_invitations(
        &self,
        caller: &Caller,
        draft: &InvitationDraft<'_>,
    ) -> Result<InvitationPreviews, Failure> {
        let sends_email = self.sends_email();
        let read = |view: &ReadView<'_>| {
            let caller = view.reauthenticate(caller, Consistency::LOCAL)?;
            preview(view, &caller, draft, sends_email)
        };
        self.read_local(read)?.value
    }
}

fn preview(
    view: &ReadView<'_>,
    caller: &Caller,
    draft: &InvitationDraft<'_>,
    sends_email: bool,
) -> Result<InvitationPreviews, Failure> {
    let booking = draft.booking.map(|id| changed_booking(view, caller, draft.host, id));
    let booking = booking.transpose()?;

    // A new booking's space is not known here, so a front desk is taken to book in its own.
    let is_by_staff = match &booking {
        Some(booking) => caller.manages(booking.space),
        None => caller.role != Role::Member,
    };
    let host = host_of(view, caller, draft.host, is_by_staff)?;

    let are_authors_proven = match &booking {
        Some(booking) => has_proven_authors(view, booking),
        None => {
            let maker = query::user(view.store, caller.user);
            host.as_ref().is_none_or(is_proven) && maker.as_ref().is_some_and(is_proven)
        }
    };
    let is_withheld = |text: &str, to_member: bool| {
        !text.trim().is_empty()
            && !reaches_attendee(view, draft.host, text, are_authors_proven, to_member)
    };

    let preview_one = |(is_member, outlook): (bool, InvitationOutlook)| {
        let delivery = delivery(outlook, sends_email);
        let gets_emails =
            sends_email && matches!(delivery, Delivery::Emailed | Delivery::AlreadyInvited);
        InvitationPreview {
            delivery,
            withholds_title: gets_emails && is_withheld(draft.title, is_member),
            withholds_description: gets_emails && is_withheld(draft.description, is_member),
        }
    };

    let outlooks = query::invitation_outlooks(
        view.judged(),
        draft.host,
        booking.as_ref(),
        draft.people,
        is_by_staff,
    );
    let are_members = query::picked_members(view.store, booking.as_ref(), draft.people);
    let people = Vec::from_iter(are_members.into_iter().zip(outlooks).map(preview_one));
    let withheld_because = withheld_because(&people, host.as_ref(), are_authors_proven);
    Ok(InvitationPreviews { people, withheld_because })
}

/// The host's booking, if the caller may change it.
fn changed_booking(
    view: &ReadView<'_>,
    caller: &Caller,
    host: UserId,
    id: BookingId,
) -> Result<Booking, Failure> {
    query::booking(view.store, id)
        .filter(|booking| booking.user == host)
        .filter(|booking| host == caller.user || caller.manages(booking.space))
        .ok_or(Failure::NotFound("booking"))
}

/// The host's account, if it is the caller's own, or the caller is staff or manages the host's
/// team.
fn host_of(
    view: &ReadView<'_>,
    caller: &Caller,
    id: UserId,
    is_by_staff: bool,
) -> Result<Option<User>, Failure> {
    let host = query::user(view.store, id);
    let team = query::managed_team(view.store, caller.actor());
    let is_in_team = team.is_some() && host.as_ref().is_some_and(|host| host.team() == team);

    if id != caller.user && !is_by_staff && !is_in_team {
        return Err(Failure::Forbidden);
    }

    // A walk-in guest and a request from the public have no host.
    if host.is_none() && id != UserId::NOBODY {
        return Err(Failure::NotFound("user"));
    }
    Ok(host)
}

fn delivery(outlook: InvitationOutlook, sends_email: bool) -> Delivery {
    match outlook {
        InvitationOutlook::AlreadyInvited => Delivery::AlreadyInvited,
        InvitationOutlook::Declined => Delivery::Declined,
        InvitationOutlook::IsHost => Delivery::IsHost,
        InvitationOutlook::NoAddress => Delivery::NoAddress,
        _ if !sends_email => Delivery::MailIsOff,
        InvitationOutlook::Emailed => Delivery::Emailed,
        InvitationOutlook::OverLimit => Delivery::OverLimit,
    }
}

fn withheld_because(
    people: &[InvitationPreview],
    host: Option<&User>,
    are_authors_proven: bool,
) -> Option<WithheldBecause> {
    let withholds_text =
        people.iter().any(|person| person.withholds_title || person.withholds_description);
    let is_over_limit = people.iter().any(|person| person.delivery == Delivery::OverLimit);

    if (withholds_text && !are_authors_proven)
        || (is_over_limit && host.is_some_and(|host| host.email_verified_at.is_none()))
    {
        return Some(WithheldBecause::HostUnverified);
    }
    withholds_text.then_some(WithheldBecause::HostHasNoPlan)
}
