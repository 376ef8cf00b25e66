//! The authenticated caller of a use case, and the roles (staff, admin) that use cases require.

use mesto_booking::Actor;
use mesto_booking::model::{Role, Scopes};
use mesto_booking::values::{ApiTokenId, KeyId, SessionId, SpaceId, UserId};

/// A signed-in user, as one state had it: this node's when the request came in, or the one that a
/// read sees.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Caller {
    pub user: UserId,
    pub by: AuthMethod,
    pub role: Role,
    /// The key that signed their access token; `None` for an API token.
    pub signed_by: Option<KeyId>,
    /// Whether they [must still verify their
    /// address](mesto_booking::query::must_verify).
    pub must_verify: bool,
    /// Whether they [have left for
    /// good](mesto_booking::model::User::is_former_member).
    pub is_former_member: bool,
    /// Whether they are [no stranger](mesto_booking::model::User::is_admitted).
    pub is_admitted: bool,
    /// Whether they are a stranger because staff have said so.
    pub is_taken_back: bool,
}

impl Caller {
    /// Whether private spaces are hidden from them, as from a visitor.
    pub fn sees_only_public(&self) -> bool {
        self.must_verify || self.is_former_member
    }

    /// Whether they may learn who the other members are.
    pub fn sees_names(&self) -> bool {
        self.is_admitted && !self.sees_only_public()
    }

    /// Whether they may manage all bookings and blocks of this space.
    pub fn manages(&self, space: SpaceId) -> bool {
        match self.role {
            Role::Admin => true,
            Role::FrontDesk(own) => own == space,
            Role::Member => false,
        }
    }
}

/// How a user authenticated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AuthMethod {
    /// A session that they have signed in to.
    Session(SessionId),
    /// One of the user's API tokens, limited to its scopes.
    Token { id: ApiTokenId, scopes: Scopes },
}

/// A caller with the rights of some space's front desk. Each use case checks which space.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Staff {
    /// A signed-in administrator or front desk user.
    User(Caller),
    /// The holder of the operator's token.
    Operator,
}

impl Staff {
    pub fn actor(&self) -> Actor {
        match self {
            Self::User(caller) => caller.actor(),
            Self::Operator => Actor::Operator,
        }
    }

    /// The signed-in user, if it is one.
    pub fn caller(&self) -> Option<&Caller> {
        match self {
            Self::User(caller) => Some(caller),
            Self::Operator => None,
        }
    }
}

impl From<Admin> for Staff {
    fn from(admin: Admin) -> Self {
        match admin {
            Admin::User(caller) => Self::User(caller),
            Admin::Operator => Self::Operator,
        }
    }
}

/// A caller with an administrator's rights.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Admin {
    /// A signed-in administrator.
    User(Caller),
    /// The holder of the operator's token.
    Operator,
}

impl Admin {
    /// Returns the actor for the state machine.
    pub fn actor(&self) -> Actor {
        match self {
            Self::User(caller) => caller.actor(),
            Self::Operator => Actor::Operator,
        }
    }

    /// The signed-in user, if it is one.
    pub fn caller(&self) -> Option<&Caller> {
        match self {
            Self::User(caller) => Some(caller),
            Self::Operator => None,
        }
    }
}

/// The viewer of a read, which determines whether private spaces are visible.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Viewer {
    /// Nobody is signed in. `None` converts to this, so a read that names nobody sees no private
    /// space.
    Anonymous,
    User(Caller),
    /// The operator, or the node itself while it prepares a command.
    System,
}

impl From<Option<&Caller>> for Viewer {
    fn from(caller: Option<&Caller>) -> Self {
        caller.map_or(Self::Anonymous, |caller| Self::User(*caller))
    }
}

impl From<&Staff> for Viewer {
    fn from(staff: &Staff) -> Self {
        match staff {
            Staff::User(caller) => Self::User(*caller),
            Staff::Operator => Self::System,
        }
    }
}

impl From<&Admin> for Viewer {
    fn from(admin: &Admin) -> Self {
        Self::from(&Staff::from(*admin))
    }
}
