//! Lookups of accounts and invitations.

use crate::model::{Invite, User};
use crate::store::{Store, keys};
use crate::values::{Email, TokenHash, UserId};

pub fn user_by_email(store: &dyn Store, email: &Email) -> Option<User> {
    user(store, keys::USER_BY_EMAIL.get(store, email)?)
}

/// The invitation to register that has this token, whether or not it is still open.
pub fn invite_by_token(store: &dyn Store, hash: TokenHash) -> Option<Invite> {
    keys::INVITE.get(store, keys::INVITE_BY_HASH.get(store, hash)?)
}

pub fn user(store: &dyn Store, id: UserId) -> Option<User> {
    keys::USER.get(store, id)
}
