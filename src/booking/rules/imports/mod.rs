//! The rules for imported rows, and the dry run of an import of bookings.

pub mod dry_run;
pub(crate) mod judge;
pub(crate) mod member_dates;

use crate::model::User;
use crate::store::Store;
use crate::store::keys::CREDENTIAL;

/// Whether an account is active and has never had a way to sign in: no password, and no identity
/// provider, which would have verified its address.
pub fn needs_invitation(store: &dyn Store, user: &User) -> bool {
    user.is_active() && user.email_verified_at.is_none() && CREDENTIAL.get(store, user.id).is_none()
}
