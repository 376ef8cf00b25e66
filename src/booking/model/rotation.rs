//! Key rotation: the commands that replace the keys in the state.

use serde::{Deserialize, Serialize};

use crate::model::{KeyPlace, Wrappable, Wrapped};
use crate::values::KeySecret;

/// The most values in one [`RotationCommand::Rewrap`].
pub const MAX_REWRAPPED: usize = 200;

/// Operator and system only. A key that is not wrapped by the active data key is refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RotationCommand {
    /// Makes the key that signs access tokens from now on.
    SigningKey {
        secret: Wrappable<KeySecret>,
        /// Whether the older keys stop verifying at once.
        revoke: bool,
    },
    /// Replaces the secret of the desks' check-in codes.
    DeskCodes { secret: KeySecret },
    /// Replaces the key from which the secrets of all webhooks are derived.
    WebhookKey { key: Wrappable<KeySecret> },
    /// Activates the data key that wraps `signing_key`, which signs from now on: the log may hold
    /// the older ones in clear.
    DataKey {
        signing_key: Wrapped,
        /// Stored if there is none, because `apply` cannot derive it from a wrapped signing key.
        webhook_key: Wrapped,
        /// Stored if there is none, for the same reason.
        desk_secret: KeySecret,
        /// Whether nothing happens if the cluster has a signing key.
        only_if_new: bool,
    },
    /// Replaces stored values by the same keys under the active data key. A value that has changed
    /// meanwhile is left as it is.
    Rewrap(Vec<Rewrapped>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rewrapped {
    pub place: KeyPlace,
    /// The [digest](Wrappable::digest) of the value that it replaces.
    pub old: [u8; 32],
    pub new: Wrapped,
}
