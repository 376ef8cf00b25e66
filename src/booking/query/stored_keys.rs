//! Queries of the keys that a data key wraps.

use crate::model::{ConfigSecret, KeyPlace, PrivateKey, Wrappable};
use crate::store::{Store, keys};
use crate::values::Since;

/// The key that is stored at one place.
pub(crate) fn stored_key(store: &dyn Store, place: KeyPlace) -> Option<Wrappable<PrivateKey>> {
    Some(match place {
        KeyPlace::WebhookKey => keys::WEBHOOK_KEY.get(store)?.untyped(),
        KeyPlace::AcmeAccount => keys::acme::account(store)?.credentials,
        KeyPlace::AcmeCertificate => keys::acme::certificate(store)?.key,
        KeyPlace::SigningKey(id) => keys::SIGNING_KEY.get(store, id)?.secret.untyped(),
        KeyPlace::SecondFactor(user) => keys::SECOND_FACTOR.get(store, user)?.secret.untyped(),
        KeyPlace::ClientSecret(provider) => keys::CLIENT_SECRET.get(store, provider)?,
        KeyPlace::ConfigSecret(_, secret) => {
            Wrappable::Wrapped(keys::cluster_config::secret(store, secret)?)
        }
    })
}

/// At most `limit` stored keys, in the order of their places; `after` is the last place of the page
/// before.
pub fn stored_keys(
    store: &dyn Store,
    after: Option<KeyPlace>,
    limit: usize,
) -> Vec<(KeyPlace, Wrappable<PrivateKey>)> {
    let with_key = |place| Some((place, stored_key(store, place)?));
    let single =
        [KeyPlace::WebhookKey, KeyPlace::AcmeAccount, KeyPlace::AcmeCertificate].map(with_key);
    let providers = keys::PROVIDER.all(store).into_iter();
    let clients = providers.filter_map(|provider| with_key(KeyPlace::ClientSecret(provider.id)));
    let config = ConfigSecret::ALL.map(|secret| with_key(KeyPlace::ConfigSecret(Since, secret)));
    let signing = keys::SIGNING_KEY.all(store).into_iter();

    // Second factors grow with the number of users, so only they are read from the cursor on.
    let last_user = match after {
        Some(KeyPlace::SecondFactor(user)) => Some(user),
        _ => None,
    };
    let factors = keys::SECOND_FACTOR.entries(store, last_user, limit).into_iter();

    // The cursor relies on this being the order of `KeyPlace`.
    single
        .into_iter()
        .flatten()
        .chain(signing.map(|key| (KeyPlace::SigningKey(key.id), key.secret.untyped())))
        .chain(
            factors.map(|(user, factor)| (KeyPlace::SecondFactor(user), factor.secret.untyped())),
        )
        .chain(clients)
        .chain(config.into_iter().flatten())
        .filter(|(place, _)| Some(*place) > after)
        .take(limit)
        .collect()
}
