//! Accounts: users, their credentials and sessions, and the keys that sign access tokens.

use crate::model::{
    BillingChange, MembershipChange, MembershipDates, NextPlan, NextTeam, Standing, TeamMembership,
    Wrappable,
};
use crate::values::{
    Added, AddedChange, BookingId, Change, ClientLabel, Code, DAY_MS, DisplayName, Email, Instant,
    KeyId, KeySecret, LocalDate, MembershipPlanId, PasswordHash, Phone, ProviderId, SessionId,
    SpaceId, StaffNote, TokenHash, UserId, VisitorId,
};
use serde::{Deserialize, Serialize};

/// A user's permissions beyond managing their own bookings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    Member,
    /// Lays out spaces and manages everyone's bookings.
    Admin,
    /// Staff of one space: sees, makes, moves and cancels everyone's bookings there, and blocks its
    /// desks.
    FrontDesk(SpaceId),
}

/// A [`Role`] without the space of a front desk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoleKind {
    Member,
    FrontDesk,
    Admin,
}

impl Role {
    /// Returns the kind of this role.
    pub const fn kind(self) -> RoleKind {
        match self {
            Role::Member => RoleKind::Member,
            Role::FrontDesk(_) => RoleKind::FrontDesk,
            Role::Admin => RoleKind::Admin,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UserStatus {
    Active,
    /// Suspended by an admin; can be reinstated.
    Disabled,
    /// Erased at the user's request: the personal data is gone, the bookings stay as statistics.
    Erased,
}

/// An account. Its password hash is stored separately, in [`Credential`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct User {
    pub id: UserId,
    /// Unique among accounts; `None` once erased.
    pub email: Option<Email>,
    /// `None` if not given, or erased.
    pub display_name: Option<DisplayName>,
    pub role: Role,
    /// A user without a plan has the default plan of the settings, if there is one.
    pub plan: Added<7, MembershipPlanId>,
    pub status: UserStatus,
    pub created_at: Instant,
    /// Counts changes of this record, from 1.
    pub version: u32,
    /// `None` if the address has not been verified.
    pub email_verified_at: Option<Instant>,
    /// `None` for the defaults.
    pub privacy: Added<7, Privacy>,
    pub phone: Added<8, Phone>,
    pub note: Added<8, StaffNote>,
    pub next_plan: Added<8, NextPlan>,
    pub team: Added<8, TeamMembership>,
    pub next_team: Added<9, NextTeam>,
    /// The local date of [`Self::created_at`].
    pub joined_on: Added<9, LocalDate>,
    /// Set by the first dated change. They replace the next plan and the next team.
    pub dates: Added<10, Box<MembershipDates>>,
    /// The member's number in the owner's accounting program.
    pub customer_ref: Added<10, Code>,
    /// Unset only until the upgrade to format 13 has reached the account.
    pub standing: Added<13, Standing>,
}

/// An administrator's change of an account's details; a `None` or `Keep` leaves its field
/// unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AccountDetailsChange {
    pub display_name: Change<DisplayName>,
    /// The new address is not verified. Only the operator may change an administrator's.
    pub email: Option<Email>,
    pub phone: Change<Phone>,
    pub note: Change<StaffNote>,
    /// Cancels the upcoming bookings, if the account is suspended after the change.
    pub cancel_bookings: bool,
    /// With a new address: the old one was somebody else's, so every credential ends.
    pub revoke_access: bool,
    pub membership: MembershipChange,
    pub customer_ref: AddedChange<10, Code>,
    pub billing: Added<12, BillingChange>,
    /// Admits the person, or takes that back. The front desk may send a change that has only this.
    pub admitted: Added<13, bool>,
}

/// A user's privacy settings towards other members. They do not restrict staff.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Privacy {
    /// Whether members see the user's name at the desks that the user books.
    pub show_on_plan: bool,
    /// Whether members may book a seat of a group for the user. If not, the address is unknown to
    /// them.
    pub bookable_by_others: bool,
}

impl Default for Privacy {
    fn default() -> Privacy {
        Privacy { show_on_plan: false, bookable_by_others: true }
    }
}

/// A change of a user's profile; a `None` or `Keep` leaves its field unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProfileChange {
    pub display_name: Change<DisplayName>,
    pub show_on_plan: Option<bool>,
    pub bookable_by_others: Option<bool>,
}

impl User {
    /// The display name, or else the address; empty once the account is erased.
    pub fn name(&self) -> &str {
        let name = self.display_name.as_ref().map(DisplayName::as_str);
        name.or(self.email.as_ref().map(Email::as_str)).unwrap_or_default()
    }

    pub fn privacy(&self) -> Privacy {
        self.privacy.unwrap_or_default()
    }

    pub fn is_active(&self) -> bool {
        self.status == UserStatus::Active
    }

    /// Whether the account is active and has the admin role.
    pub fn is_admin(&self) -> bool {
        self.is_active() && self.role == Role::Admin
    }
}

/// The stored hash that a user's password is checked against.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credential {
    /// The hash of the password.
    pub password_hash: PasswordHash,
    /// Counts changes of the password, from 1. A sign-in names the version that it checked, so
    /// that it can't outlive a change of password that overtook it.
    pub version: u32,
}

/// A signed-in client, identified by its refresh token.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Session {
    pub id: SessionId,
    pub user: UserId,
    /// The hash of the only valid refresh token. Earlier tokens share its lineage; presenting one
    /// of them indicates theft, and ends the session.
    pub refresh_token_hash: TokenHash,
    pub created_at: Instant,
    /// When the refresh token was last exchanged (or made).
    pub rotated_at: Instant,
    /// When it ends unless refreshed before.
    pub expires_at: Instant,
    /// The name that the client gave at sign-in.
    pub label: Option<ClientLabel>,
    /// The identity provider through which it was opened.
    pub provider: Added<8, ProviderId>,
}

/// A key for access tokens. The newest signs; older ones still verify the tokens that they may have
/// signed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SigningKey {
    /// Goes into the token's header as `kid`.
    pub id: KeyId,
    pub secret: Wrappable<KeySecret>,
    pub created_at: Instant,
    /// When a newer key took over; `None` for the one that signs.
    pub retired_at: Option<Instant>,
    /// When it stopped verifying tokens.
    pub revoked_at: Added<7, Instant>,
}

impl SigningKey {
    pub fn is_revoked(&self) -> bool {
        self.revoked_at.is_some()
    }
}

/// The search for an erased account's address among guests, requesters and visitors.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AddressSearch {
    pub(crate) address_hash: [u8; 32],
    /// The log index of the erasure. A later record with this address is kept, since it has another
    /// source.
    pub(crate) index: u64,
    /// The last booking and the last visitor that were looked at.
    pub(crate) booking: Option<(UserId, BookingId)>,
    pub(crate) visitor: Option<VisitorId>,
}

/// The longest that a session lasts without a refresh, in milliseconds (90 days).
pub const MAX_SESSION_TTL_MS: u64 = 90 * DAY_MS;
