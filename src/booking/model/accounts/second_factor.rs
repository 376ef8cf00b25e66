//! Two-factor authentication (2FA): TOTP codes (RFC 6238) and recovery codes.
//!
//! The service layer computes which time step a code belongs to. `apply` then accepts only a step
//! after the last one that was used, so a code works once in the whole cluster.

use crate::model::Wrappable;
use crate::values::{AddedFlag, Instant, MINUTE_MS, TokenHash, TotpSecret};
use serde::{Deserialize, Serialize};

/// How long a code of an authenticator app is shown, in milliseconds.
pub const STEP_MS: u64 = MINUTE_MS / 2;
/// How far a code's step may be from the replicated time, in steps. Correct clocks differ by less.
pub const MAX_STEPS_OFF: u64 = 20;
pub const MAX_RECOVERY_CODES: usize = 16;

/// How long after a sign-in its session may do something that could lock the account's owner out.
/// The limit protects against a person who finds the browser open.
pub const FRESH_SIGN_IN_MS: u64 = 15 * MINUTE_MS;

/// The second factor of a user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecondFactor {
    /// The secret shared with the authenticator app.
    pub secret: Wrappable<TotpSecret>,
    /// The index of the log entry that set it up, which identifies this secret.
    pub made: u64,
    /// The time at which a first code proved that the app has the secret. Until then, sign-in does
    /// not ask for a code.
    pub confirmed_at: Option<Instant>,
    /// The last time step of which a code was used.
    pub last_step: u64,
    /// The hashes of the recovery codes that were not used yet.
    pub recovery: Vec<TokenHash>,
    /// Set if the account had a verified address before staff changed it. The holder of the new
    /// address still needs a code.
    pub is_owners: AddedFlag<8>,
}

/// A code that the service layer has checked. Apply decides whether it was used before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FactorProof {
    /// A code of the app.
    Code {
        /// The index of the log entry that set up the secret.
        made: u64,
        /// The time step of the code.
        step: u64,
    },
    /// A recovery code, by its hash.
    Recovery(TokenHash),
}

impl SecondFactor {
    /// The factor after this proof has been used; `None` if the proof is invalid.
    pub(crate) fn after(mut self, proof: FactorProof, now: Instant) -> Option<SecondFactor> {
        match proof {
            FactorProof::Code { made, step } => {
                // The code must be for this secret, newer than the last one used, and current.
                let is_current = step.abs_diff(now.as_ms() / STEP_MS) <= MAX_STEPS_OFF;
                if made != self.made || step <= self.last_step || !is_current {
                    return None;
                }
                self.last_step = step;
            }
            FactorProof::Recovery(hash) => {
                let index = self.recovery.iter().position(|known| *known == hash)?;
                self.recovery.remove(index);
            }
        }
        Some(self)
    }
}
