//! Unproven email addresses.
//!
//! Anybody can register one, so the account may belong to somebody other than the address's owner.
//!
//! Staff are exempt, because the person who gave them their role vouched for them.

use crate::model::{Role, User, UserStatus};
use crate::store::{Store, keys};

/// Whether somebody can sign in to this member's account without having verified its address. An
/// imported account without a password is not unproven, because nobody holds it yet.
pub fn is_unproven(store: &dyn Store, user: &User) -> bool {
    is_unverified_member(user) && keys::CREDENTIAL.get(store, user.id).is_some()
}

/// Whether the account is unproven where the settings require verified addresses. It then sees no
/// private space and no colleague, and gets nothing that is given to its address.
pub fn must_verify(store: &dyn Store, user: &User) -> bool {
    is_unverified_member(user)
        && keys::SETTINGS.get_or_default(store).verify_email
        && is_unproven(store, user)
}

/// Whether the account gets nothing that staff give to its address, because that is meant for the
/// address's owner. Any such gift would admit a stranger.
pub fn is_address_in_doubt(store: &dyn Store, user: &User) -> bool {
    must_verify(store, user)
        || (!user.is_admitted() && user.standing.is_some() && is_unproven(store, user))
}

fn is_unverified_member(user: &User) -> bool {
    user.role == Role::Member && user.email_verified_at.is_none()
}

/// Whether an account's texts are by staff or by somebody with a verified address, also after its
/// erasure.
pub fn is_proven_author(store: &dyn Store, user: &User) -> bool {
    !is_unverified_member(user)
        || user.status == UserStatus::Erased && keys::PROVEN_AUTHOR.contains(store, user.id)
}
