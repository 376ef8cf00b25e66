//! Queries of the keys that a data key wraps.

use crate::{
    acme::PrivateKey,
    cluster_config::ConfigSecret,
    data_key::{KeyPlace, Wrappable},
    format::Since,
    keys,
    store::Store,
};

/// The value at one place.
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

/// At most `limit` stored keys, in the order of their places; `after` is the last place of the page before.
#[must_use]
pub fn stored_keys(
    store: &dyn Store,
    after: Option<KeyPlace>,
    limit: usize,
) -> Vec<(KeyPlace, Wrappable<PrivateKey>)> {
    let last_user = match after {
        Some(KeyPlace::SecondFactor(user)) => Some(user),
        _ => None,
    };
    let single = [KeyPlace::WebhookKey, KeyPlace::AcmeAccount, KeyPlace::AcmeCertificate];
    let single = single.map(|place| Some((place, stored_key(store, place)?)));
    let clients = keys::PROVIDER.all(store).into_iter().filter_map(|provider| {
        let place = KeyPlace::ClientSecret(provider.id);
        Some((place, stored_key(store, place)?))
    });
    let config = ConfigSecret::ALL.map(|secret| KeyPlace::ConfigSecret(Since, secret));
    let config = config.map(|place| Some((place, stored_key(store, place)?)));
    let signing = keys::SIGNING_KEY.all(store).into_iter();
    let factors = keys::SECOND_FACTOR.entries(store, last_user, limit).into_iter();
    let all = single
        .into_iter()
        .flatten()
        .chain(signing.map(|key| (KeyPlace::SigningKey(key.id), key.secret.untyped())))
        .chain(factors.map(|(user, it)| (KeyPlace::SecondFactor(user), it.secret.untyped())))
        .chain(clients)
        .chain(config.into_iter().flatten());
    all.filter(|(place, _)| Some(*place) > after).take(limit).collect()
}
