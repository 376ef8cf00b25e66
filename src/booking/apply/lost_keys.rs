//! Removing the stored keys that a restore cannot unwrap, because their data key is lost.

use crate::model::{DataKeyId, KeyPlace, Lost};
use crate::query;
use crate::store::keys::{
    CLIENT_SECRET, DATA_KEY, PROVIDER, SECOND_FACTOR, SIGNING_KEY, WEBHOOK_KEY,
};
use crate::store::{StoreMut, keys};

/// Removes the values whose data key is missing, so that the cluster makes new ones. `None` if no
/// key is missing.
///
/// This runs once, on the state of a new cluster before its nodes start, so it is no command and
/// its work is not bounded.
pub fn remove_unreadable(
    store: &mut dyn StoreMut,
    is_missing: impl Fn(DataKeyId) -> bool,
) -> Option<Lost> {
    let mut places = query::stored_keys(store, None, usize::MAX);
    places.retain(|(_, value)| value.data_key().is_some_and(&is_missing));

    let mut lost = Lost {
        data_key: places.first()?.1.data_key()?,
        second_factors: 0,
        webhooks: 0,
        acme_keys: false,
        client_secrets: 0,
        config_secrets: Vec::new(),
    };

    for (place, _) in places {
        match place {
            // All signing keys are removed below.
            KeyPlace::SigningKey(_) => {}
            KeyPlace::SecondFactor(user) => {
                let factor = SECOND_FACTOR.get(store, user);
                if factor.is_some_and(|factor| factor.confirmed_at.is_some()) {
                    lost.second_factors += 1;
                }
                SECOND_FACTOR.delete(store, user);
            }
            KeyPlace::ClientSecret(id) => {
                lost.client_secrets += 1;
                CLIENT_SECRET.delete(store, id);
                keys::passwords_off::set(store, false);
                if let Some(mut provider) = PROVIDER.get(store, id) {
                    provider.has_client_secret = false;
                    PROVIDER.save(store, &provider);
                }
            }
            KeyPlace::ConfigSecret(_, secret) => {
                lost.config_secrets.push(secret);
                keys::cluster_config::set_secret(store, secret, None);
            }
            KeyPlace::WebhookKey => {
                lost.webhooks = query::webhooks(store).len();
                WEBHOOK_KEY.delete(store);
            }
            KeyPlace::AcmeAccount | KeyPlace::AcmeCertificate => {
                lost.acme_keys = true;
                keys::acme::delete_all(store);
            }
        }
    }

    // Without these, the cluster sets up its keys as a new one does, with its next signing key.
    DATA_KEY.delete(store);
    for key in SIGNING_KEY.all(store) {
        SIGNING_KEY.delete(store, key.id);
    }
    Some(lost)
}
