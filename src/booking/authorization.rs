//! Authorization: what the caller may do (rule 1).
//!
//! Roles are read from the state at this log entry, so a revoked right is gone whatever an access token still says.

use crate::{
    View,
    accounts::{
        account::{Role, User, UserStatus},
        invite::Invite,
        unproven::is_stranger,
    },
    bookings::{booking::Booking, judge::only_shrinks},
    command::Actor,
    gate,
    ids::{BookingId, DeskId, SpaceId, TeamId, UserId},
    instant::{Instant, Interval},
    keys,
    reply::{RecordKind, Refusal},
    secret::TokenHash,
    settings::Closed,
    store::Store,
    text::Email,
};

/// On whose behalf the caller may act.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Authority {
    /// Everyone's: the operator, the cluster itself, admins.
    All,
    /// Their own, and everyone's as far as it is about desks of one space: its front desk.
    Space {
        /// The user's own id.
        own: UserId,
        space: SpaceId,
    },
    /// Their own only.
    Own(UserId),
}

impl Authority {
    /// See [`own_booking`].
    pub(crate) fn own_booking(self, store: &dyn Store, id: BookingId) -> Result<Booking, Refusal> {
        keys::BOOKING
            .get(store, id)
            .filter(|booking| self.covers_booking(booking))
            .ok_or(Refusal::NotFound(RecordKind::Booking))
    }

    /// The authority of an active account.
    pub(crate) fn of(user: &User) -> Self {
        match user.role {
            Role::Admin => Authority::All,
            Role::FrontDesk(space) => Authority::Space { own: user.id, space },
            Role::Member => Authority::Own(user.id),
        }
    }

    /// Whether the caller may act for that user in everything.
    pub(crate) fn covers(self, user: UserId) -> bool {
        match self {
            Authority::All => true,
            Authority::Space { own, .. } | Authority::Own(own) => own == user,
        }
    }

    /// Whether it covers everyone's bookings, and the blocks, of that space.
    pub(crate) fn manages(self, space: SpaceId) -> bool {
        match self {
            Authority::All => true,
            Authority::Space { space: own, .. } => own == space,
            Authority::Own(_) => false,
        }
    }

    /// Whether it covers that booking.
    pub(crate) fn covers_booking(self, booking: &Booking) -> bool {
        self.covers(booking.user) || self.manages(booking.space)
    }
}

/// The caller's authority. Suspended, erased and unknown users have none.
pub(crate) fn authority(store: &dyn Store, actor: Actor) -> Result<Authority, Refusal> {
    let Actor::Member(id) = actor else {
        return Ok(Authority::All);
    };
    let user = keys::USER.get(store, id).filter(User::is_active);
    user.as_ref().map(Authority::of).ok_or(Refusal::Forbidden)
}

/// Only the operator and admins.
pub(crate) fn require_admin(store: &dyn Store, actor: Actor) -> Result<(), Refusal> {
    match (actor, authority(store, actor)?) {
        (Actor::Member(_) | Actor::Operator, Authority::All) => Ok(()),
        _ => Err(Refusal::Forbidden),
    }
}

/// Only the operator, admins, and the front desk of that space.
pub(crate) fn require_staff_of(
    store: &dyn Store,
    actor: Actor,
    space: SpaceId,
) -> Result<(), Refusal> {
    let manages = authority(store, actor)?.manages(space);
    if manages && actor != Actor::System { Ok(()) } else { Err(Refusal::Forbidden) }
}

/// The space of a front desk must exist, and not be archived.
pub(crate) fn check_role(store: &dyn Store, role: Role) -> Result<(), Refusal> {
    let Role::FrontDesk(space) = role else {
        return Ok(());
    };
    let space = keys::SPACE.get(store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
    if space.is_archived() {
        return Err(Refusal::Archived(RecordKind::Space));
    }
    Ok(())
}

/// Checks that an anonymous caller may register with this address. Returns the invitation used, if any.
pub(crate) fn admission(
    store: &dyn Store,
    now: Instant,
    email: &Email,
    token: Option<TokenHash>,
) -> Result<Option<Invite>, Refusal> {
    let Some(token) = token else {
        return match keys::SETTINGS.get_or_default(store).registration.admits(email) {
            Ok(()) => Ok(None),
            Err(Closed::Invitation) => Err(Refusal::InvitationNeeded),
            Err(Closed::Domain) => Err(Refusal::EmailDomainRefused),
        };
    };
    // A later state may no longer have the space.
    let has_its_space = |invite: &Invite| match invite.role {
        Role::FrontDesk(space) => keys::SPACE.get(store, space).is_some(),
        Role::Member | Role::Admin => true,
    };
    let invite = crate::query::invite_by_token(store, token)
        .filter(|invite| invite.admits(email, now) && has_its_space(invite));
    invite.map(Some).ok_or(Refusal::InviteInvalid)
}

/// Returns the account if the caller may act for it. Erased accounts count as missing.
pub(crate) fn account(store: &dyn Store, actor: Actor, id: UserId) -> Result<User, Refusal> {
    if !authority(store, actor)?.covers(id) {
        return Err(Refusal::Forbidden);
    }
    existing(store, id)
}

fn existing(store: &dyn Store, id: UserId) -> Result<User, Refusal> {
    match keys::USER.get(store, id) {
        Some(user) if user.status != UserStatus::Erased => Ok(user),
        _ => Err(Refusal::NotFound(RecordKind::User)),
    }
}

/// The user who is to sit at a desk: the caller, unless another is named. The caller may act for that user there, who may
/// book.
pub(crate) fn user_booked_for(
    store: &dyn Store,
    actor: Actor,
    for_user: Option<UserId>,
    desk: DeskId,
) -> Result<UserId, Refusal> {
    account_booked_for(store, actor, for_user, desk).map(|account| account.id)
}

/// As [`user_booked_for`], with the whole account.
pub(crate) fn account_booked_for(
    store: &dyn Store,
    actor: Actor,
    for_user: Option<UserId>,
    desk: DeskId,
) -> Result<User, Refusal> {
    let user = match (for_user, actor) {
        (Some(user), _) | (None, Actor::Member(user)) => user,
        (None, Actor::Operator | Actor::System) => return Err(Refusal::BadCommand),
    };
    let account = if actor == Actor::Member(user) {
        keys::USER.get(store, user).ok_or(Refusal::Forbidden)?
    } else if manages_desk(store, authority(store, actor)?, desk) {
        existing(store, user)?
    } else {
        return Err(Refusal::Forbidden);
    };
    if !account.is_active() {
        return Err(Refusal::Forbidden);
    }
    check_verified(store, actor, &account)?;
    Ok(account)
}

/// As [`account_booked_for`], for a new booking or series, which a team's manager may also make for its members.
pub(crate) fn account_to_seat(
    store: &dyn Store,
    actor: Actor,
    for_user: Option<UserId>,
    desk: DeskId,
) -> Result<User, Refusal> {
    account_booked_for(store, actor, for_user, desk).or_else(|refusal| {
        let team = managed_team(store, actor).filter(|_| refusal == Refusal::Forbidden);
        let member = for_user.and_then(|id| keys::USER.get(store, id));
        let member = member.filter(|it| team.is_some() && it.team() == team && it.is_active());
        let member = member.ok_or(refusal)?;
        // A manager vouches for nobody.
        if is_stranger(store, &member) {
            return Err(Refusal::EmailUnverified);
        }
        Ok(member)
    })
}

/// The team that the caller manages. A manager who must still verify their address manages none.
#[must_use]
pub fn managed_team(store: &dyn Store, actor: Actor) -> Option<TeamId> {
    let Actor::Member(id) = actor else {
        return None;
    };
    let user = keys::USER.get(store, id)?;
    user.managed_team().filter(|_| !is_stranger(store, &user))
}

/// As [`user_booked_for`], for the host of a guest. Staff can name [`UserId::NOBODY`] for a guest without a host.
pub(crate) fn host_booked_for(
    View { store, format, .. }: View<'_>,
    actor: Actor,
    for_user: Option<UserId>,
    desk: DeskId,
) -> Result<UserId, Refusal> {
    if for_user != Some(UserId::NOBODY) || !gate::HAS_GUESTS_WITHOUT_HOSTS.is_enabled(format) {
        return user_booked_for(store, actor, for_user, desk);
    }
    let is_staff = manages_desk(store, authority(store, actor)?, desk);
    is_staff.then_some(UserId::NOBODY).ok_or(Refusal::Forbidden)
}

/// If the settings require it, a user who acts for themselves needs a verified address. A caller who acts for another user
/// vouches for them.
fn check_verified(store: &dyn Store, actor: Actor, user: &User) -> Result<(), Refusal> {
    let is_for_oneself = actor == Actor::Member(user.id);
    if is_for_oneself
        && user.email_verified_at.is_none()
        && keys::settings::read(store, |it| it.verify_email)
    {
        return Err(Refusal::EmailUnverified);
    }
    Ok(())
}

fn manages_desk(store: &dyn Store, authority: Authority, desk: DeskId) -> bool {
    let Authority::Space { space, .. } = authority else {
        return authority == Authority::All;
    };
    keys::DESK.get(store, desk).is_some_and(|desk| desk.space == space)
}

/// Moving another user's booking requires managing the target desk too. A move that adds anything requires that its user may book.
pub(crate) fn may_move_to(
    View { store, format, .. }: View<'_>,
    actor: Actor,
    booking: &Booking,
    desk: DeskId,
    interval: Interval,
) -> Result<(), Refusal> {
    let stays = desk == booking.desk;
    let is_own = actor == Actor::Member(booking.user);
    if !stays && !is_own && !manages_desk(store, authority(store, actor)?, desk) {
        return Err(Refusal::Forbidden);
    }
    let judges_additions = gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(format);
    if stays && interval == booking.interval
        || judges_additions && only_shrinks(booking, desk, interval)
        || booking.has_no_host() && gate::HAS_GUESTS_WITHOUT_HOSTS.is_enabled(format)
    {
        return Ok(());
    }
    let user = existing(store, booking.user)?;
    if judges_additions && !user.is_active() {
        return Err(Refusal::Forbidden);
    }
    check_verified(store, actor, &user)
}

/// A booking that the caller may act on. Others' bookings don't exist for a member, nor for the front desk of another space.
pub(crate) fn own_booking(
    store: &dyn Store,
    actor: Actor,
    id: BookingId,
) -> Result<Booking, Refusal> {
    authority(store, actor)?.own_booking(store, id)
}
