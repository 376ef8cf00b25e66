//! How long a sign-in through a provider counts for its session, API tokens and calendar feed.
//!
//! A provider does not report when it removes a user, so access must end unless the person signs in
//! there again.

use crate::model::{ProviderSettings, Session};
use crate::store::{Store, keys};
use crate::values::{Instant, UserId};

/// The time at which a session ends, however often it is refreshed; `None` if no provider limits
/// it.
pub(crate) fn session_limit(store: &dyn Store, session: &Session) -> Option<Instant> {
    let ends_at = |settings: &ProviderSettings| settings.sign_in_ends_at(session.created_at);
    if let Some(id) = session.provider.get() {
        // Deleting the provider extends no session.
        let provider = keys::PROVIDER.get(store, id);
        return Some(provider.map_or(session.expires_at, |provider| ends_at(&provider.settings)));
    }

    // Sessions of older formats do not name their provider. If no password works, only a provider
    // can vouch for the user.
    let linked = last_sign_ins(store, session.user);
    let limit = linked.iter().map(|(settings, _)| ends_at(settings)).max()?;
    let can_use_password =
        super::allows_passwords(store) && keys::CREDENTIAL.get(store, session.user).is_some();
    (!can_use_password).then_some(limit)
}

/// Whether a user's API tokens and calendar feed are refused until the next sign-in through a
/// provider.
pub fn have_tokens_lapsed(store: &dyn Store, now: Instant, user: UserId) -> bool {
    let linked = last_sign_ins(store, user);
    linked.iter().any(|(settings, _)| settings.tokens_lapse())
        && linked.iter().all(|(settings, at)| settings.sign_in_ends_at(*at) <= now)
}

/// The providers to which a user is linked, each with the last sign-in that is known.
fn last_sign_ins(store: &dyn Store, user: UserId) -> Vec<(ProviderSettings, Instant)> {
    let identities = keys::identity_of_user::all(store, user);
    if identities.is_empty() {
        return Vec::new();
    }

    let providers = keys::PROVIDER.all(store).into_iter();
    let linked = providers.filter_map(|provider| {
        let identity =
            identities.iter().find(|identity| identity.issuer == provider.settings.issuer)?;
        Some((provider.settings, identity.signed_in_at.unwrap_or(identity.linked_at)))
    });
    linked.collect()
}
