//! Queries about invitations: their links, and who may send an outsider free text.

use crate::model::{Attendee, Booking, InvitationToken, InvitedDate, Meeting, Role};
use crate::store::lookups::dates_with_number;
use crate::store::{Store, keys};
use crate::values::UserId;

/// The dates that list the holder of a link, in any state. There are none for a forged link, or for
/// a suspended member's.
pub fn invitation(store: &dyn Store, token: InvitationToken) -> Vec<InvitedDate> {
    let Some(secret) = keys::CHECK_IN_SECRET.get(store) else {
        return Vec::new();
    };

    let mut dates = dates_with_number(store, token.meeting, token.number);
    dates.retain(|InvitedDate { attendee, .. }| {
        let account = attendee.user.and_then(|id| super::user(store, id));
        attendee.person.email.as_ref().is_some_and(|email| token.is_for(&secret, email))
            && account.is_none_or(|account| account.is_active())
    });
    dates
}

/// The token of an attendee's link; `None` for an attendee without an address.
pub fn invitation_token(
    store: &dyn Store,
    booking: &Booking,
    attendee: &Attendee,
) -> Option<InvitationToken> {
    let secret = keys::CHECK_IN_SECRET.get(store)?;
    let address = attendee.person.email.as_ref()?;
    Some(InvitationToken::new(&secret, Meeting::of(booking), attendee.number, address))
}

/// Whether the address that this link has opted out still is; `None` if it has opted out none.
pub fn is_opted_out_by(store: &dyn Store, token: InvitationToken) -> Option<bool> {
    let address = keys::OPT_OUT_LINK.get(store, token.digest())?;
    Some(keys::OPTED_OUT.contains(store, address))
}

/// Whether outsiders may be sent a host's own text. Anybody can register, so only staff may send
/// it, and verified members whom staff gave a plan or a team.
pub fn is_trusted_host(store: &dyn Store, host: UserId) -> bool {
    // The texts of a booking without a host are by staff.
    if host == UserId::NOBODY {
        return true;
    }

    super::user(store, host).is_some_and(|user| {
        let is_customer =
            user.email_verified_at.is_some() && (user.plan.is_some() || user.team().is_some());
        user.is_active() && user.is_admitted() && (user.role != Role::Member || is_customer)
    })
}

/// Whether an attendee may be sent a host's own text. `to_verified` says that their address is
/// proven to be a member's.
pub fn may_send_own_text(store: &dyn Store, host: UserId, to_verified: bool) -> bool {
    to_verified || is_trusted_host(store, host)
}
