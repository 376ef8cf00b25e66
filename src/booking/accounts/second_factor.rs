//! The second factor: codes of an authenticator app (TOTP, RFC 6238), and codes to recover with where the phone is lost.
//!
//! The service layer computes which time step a code belongs to; that a step is used once, and never one before the last, is
//! decided in apply. So the same code is good on one node only, and only once.

use crate::{
    instant::{Instant, MINUTE_MS},
    secret::{TokenHash, TotpSecret},
};
use serde::{Deserialize, Serialize};

/// How long a code of an authenticator app is shown, in milliseconds.
pub const STEP_MS: u64 = MINUTE_MS / 2;
/// How far a code's step may be from the replicated time, in steps: more than honest clocks are apart.
pub const MAX_STEPS_OFF: u64 = 20;
/// The most codes to recover with.
pub const MAX_RECOVERY_CODES: usize = 16;

/// How long after a sign-in its session may do what would lock the account's owner out, in milliseconds: who finds a browser open
/// must not be able to.
pub const FRESH_SIGN_IN_MS: u64 = 15 * MINUTE_MS;

/// The second factor of a user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SecondFactor {
    /// What the authenticator app knows.
    pub secret: TotpSecret,
    /// The index of the log entry that set it up: another one means another secret.
    pub made: u64,
    /// When a first code showed that the app has the secret; until then it is not asked for.
    pub confirmed_at: Option<Instant>,
    /// The last time step of which a code was used.
    pub last_step: u64,
    /// The hashes of the codes to recover with that were not used yet.
    pub recovery: Vec<TokenHash>,
}

/// What the service layer has checked, for apply to decide whether it is new.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FactorProof {
    /// A code of the app.
    Code {
        /// Of the secret that was set up by this log entry.
        made: u64,
        /// Of this time step.
        step: u64,
    },
    /// A code to recover with, by its hash.
    Recovery(TokenHash),
}

impl SecondFactor {
    /// The factor as it is once this proof was used; `None` if it is none.
    pub(crate) fn after(mut self, proof: FactorProof, now: Instant) -> Option<SecondFactor> {
        match proof {
            FactorProof::Code { made, step } => {
                let near = step.abs_diff(now.as_ms() / STEP_MS) <= MAX_STEPS_OFF;
                if made != self.made || step <= self.last_step || !near {
                    return None;
                }
                self.last_step = step;
            }
            FactorProof::Recovery(hash) => {
                let at = self.recovery.iter().position(|known| *known == hash)?;
                self.recovery.remove(at);
            }
        }
        Some(self)
    }
}
