//! Authorization: the caller's permissions (rule 1).
//!
//! Roles are read from the state at this log entry, so a revoked right is gone whatever an access
//! token still says.

use crate::model::{
    Actor, Booking, Closed, Device, Invite, RecordKind, Refusal, Role, User, UserStatus,
};
use crate::rules::bookings::judge::only_shrinks;
use crate::store::lookups::must_verify;
use crate::store::{Store, View, keys, lookups};
use crate::values::{
    BookingId, DeskId, Email, Instant, Interval, SpaceId, TeamId, TokenHash, UserId, gate,
};

/// On whose behalf the caller may act.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Authority {
    /// For everyone. The operator, the cluster itself and admins have this authority.
    All,
    /// For themselves, and for everyone at the desks of one space. A front desk has this authority.
    Space {
        /// The user's own id.
        own: UserId,
        space: SpaceId,
    },
    /// For themselves only.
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

    /// Whether the caller may act on all bookings and blocks of that space.
    pub(crate) fn manages(self, space: SpaceId) -> bool {
        match self {
            Authority::All => true,
            Authority::Space { space: own, .. } => own == space,
            Authority::Own(_) => false,
        }
    }

    /// Whether the caller may act on that booking.
    pub(crate) fn covers_booking(self, booking: &Booking) -> bool {
        self.covers(booking.user) || self.manages(booking.space)
    }
}

/// The caller's authority. Suspended, erased and unknown users have none.
pub(crate) fn authority(store: &dyn Store, actor: Actor) -> Result<Authority, Refusal> {
    let Actor::Member(id) = actor else {
        return Ok(Authority::All);
    };
    let user = keys::USER.get(store, id).filter(User::is_active).ok_or(Refusal::Forbidden)?;
    Ok(Authority::of(&user))
}

/// Checks that the caller is the operator or an admin.
pub(crate) fn require_admin(store: &dyn Store, actor: Actor) -> Result<(), Refusal> {
    match (actor, authority(store, actor)?) {
        (Actor::Member(_) | Actor::Operator, Authority::All) => Ok(()),
        _ => Err(Refusal::Forbidden),
    }
}

/// Checks that the caller is the operator, an admin, or the front desk of that space.
pub(crate) fn require_staff_of(
    store: &dyn Store,
    actor: Actor,
    space: SpaceId,
) -> Result<(), Refusal> {
    let manages = authority(store, actor)?.manages(space);
    if manages && actor != Actor::System { Ok(()) } else { Err(Refusal::Forbidden) }
}

/// Whether staff with this authority may waive a booking, or agree its amount.
pub(crate) fn may_change_amounts(store: &dyn Store, authority: Authority) -> bool {
    !matches!(authority, Authority::Space { .. })
        || keys::settings::read(store, |settings| settings.reserves_amounts.is_none())
}

/// Checks that a role can be given: the space of a front desk must exist, and not be archived.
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

/// Checks that an anonymous caller may register with this address. Returns the invitation used, if
/// any.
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

    // The space of a front desk may have been removed since the invitation was made.
    let has_its_space = |invite: &Invite| match invite.role {
        Role::FrontDesk(space) => keys::SPACE.get(store, space).is_some(),
        Role::Member | Role::Admin => true,
    };
    match lookups::invite_by_token(store, token) {
        Some(invite) if invite.admits(email, now) && has_its_space(&invite) => Ok(Some(invite)),
        _ => Err(Refusal::InviteInvalid),
    }
}

/// Returns the account if the caller may act for it. Erased accounts count as missing.
pub(crate) fn account(store: &dyn Store, actor: Actor, id: UserId) -> Result<User, Refusal> {
    if !authority(store, actor)?.covers(id) {
        return Err(Refusal::Forbidden);
    }
    existing_account(store, id)
}

/// Reads an account that has not been erased.
fn existing_account(store: &dyn Store, id: UserId) -> Result<User, Refusal> {
    match keys::USER.get(store, id) {
        Some(user) if user.status != UserStatus::Erased => Ok(user),
        _ => Err(Refusal::NotFound(RecordKind::User)),
    }
}

/// Returns the user who is to sit at a desk: `for_user`, or else the caller.
///
/// # Errors
/// The caller may not act for that user at this desk, or the user may not book.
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
        existing_account(store, user)?
    } else {
        return Err(Refusal::Forbidden);
    };

    if !account.is_active() {
        return Err(Refusal::Forbidden);
    }
    check_verified(store, actor, &account)?;
    Ok(account)
}

/// As [`account_booked_for`], for a new booking or series, which a team's manager may also make for
/// its members.
pub(crate) fn account_to_seat(
    store: &dyn Store,
    actor: Actor,
    for_user: Option<UserId>,
    desk: DeskId,
) -> Result<User, Refusal> {
    let refusal = match account_booked_for(store, actor, for_user, desk) {
        Ok(account) => return Ok(account),
        Err(refusal) => refusal,
    };

    // Managing the user's team makes up for a missing right, but for no other refusal.
    let team = managed_team(store, actor);
    let member = for_user.and_then(|id| keys::USER.get(store, id));
    if refusal != Refusal::Forbidden || team.is_none() {
        return Err(refusal);
    }
    let member =
        member.filter(|member| member.team() == team && member.is_active()).ok_or(refusal)?;

    // Unlike staff, a manager cannot vouch for an unverified address.
    if must_verify(store, &member) {
        return Err(Refusal::EmailUnverified);
    }
    Ok(member)
}

/// The team that the caller manages. A stranger manages none, nor does a manager who must still
/// verify their address.
pub fn managed_team(store: &dyn Store, actor: Actor) -> Option<TeamId> {
    let Actor::Member(id) = actor else {
        return None;
    };

    let user = keys::USER.get(store, id)?;
    let team = user.managed_team()?;
    if must_verify(store, &user) || !user.is_admitted() { None } else { Some(team) }
}

/// As [`user_booked_for`], for the host of a guest. Staff can name [`UserId::NOBODY`] for a guest
/// without a host.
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
    if is_staff { Ok(UserId::NOBODY) } else { Err(Refusal::Forbidden) }
}

/// If the settings require it, a user who acts for themselves needs a verified address. A caller
/// who acts for another user vouches for them.
fn check_verified(store: &dyn Store, actor: Actor, user: &User) -> Result<(), Refusal> {
    let is_for_oneself = actor == Actor::Member(user.id);
    if is_for_oneself
        && user.email_verified_at.is_none()
        && keys::settings::read(store, |settings| settings.verify_email)
    {
        return Err(Refusal::EmailUnverified);
    }
    Ok(())
}

/// Whether the caller is staff of the desk's space. Only a front desk needs the desk to be read.
fn manages_desk(store: &dyn Store, authority: Authority, desk: DeskId) -> bool {
    let Authority::Space { space, .. } = authority else {
        return authority == Authority::All;
    };
    keys::DESK.get(store, desk).is_some_and(|desk| desk.space == space)
}

/// Checks that the caller may move a booking to this desk and interval, and that its user may book.
pub(crate) fn may_move_to(
    View { store, format, .. }: View<'_>,
    actor: Actor,
    booking: &Booking,
    desk: DeskId,
    interval: Interval,
) -> Result<(), Refusal> {
    // Moving another user's booking requires managing the new desk too.
    let keeps_desk = desk == booking.desk;
    let is_own = actor == Actor::Member(booking.user);
    if !keeps_desk && !is_own && !manages_desk(store, authority(store, actor)?, desk) {
        return Err(Refusal::Forbidden);
    }

    // The user's right to book matters only if the move adds something, and there is a user.
    let judges_additions = gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(format);
    let stays_put = keeps_desk && interval == booking.interval;
    let adds_nothing = stays_put || (judges_additions && only_shrinks(booking, desk, interval));
    let has_no_user = booking.has_no_host() && gate::HAS_GUESTS_WITHOUT_HOSTS.is_enabled(format);
    if adds_nothing || has_no_user {
        return Ok(());
    }

    let user = existing_account(store, booking.user)?;
    if judges_additions && !user.is_active() {
        return Err(Refusal::Forbidden);
    }
    check_verified(store, actor, &user)
}

/// A booking that the caller may act on. Others' bookings don't exist for a member, nor for the
/// front desk of another space.
pub(crate) fn own_booking(
    store: &dyn Store,
    actor: Actor,
    id: BookingId,
) -> Result<Booking, Refusal> {
    authority(store, actor)?.own_booking(store, id)
}

impl Device {
    /// Whether its token works. It stops when the administrator who issued it loses that role.
    pub fn is_active(&self, store: &dyn Store) -> bool {
        require_admin(store, self.issued_by).is_ok()
    }
}
