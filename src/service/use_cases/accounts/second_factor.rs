//! Two-factor authentication (2FA): time-based one-time codes (TOTP) and recovery codes.
//!
//! TOTP is RFC 6238, which builds on HOTP, RFC 4226.
//!
//! Codes have six digits, a thirty-second step and HMAC-SHA-1, the defaults of every authenticator
//! app. The codes of the previous and the next step are also accepted, because phones' clocks
//! differ. This module finds the step, and the state machine ensures that no step is accepted
//! twice.
//!
//! The algorithm is short, and written here on `hmac` and `sha1`. A TOTP crate would also bring its
//! own base 32 and its own clock.

use hmac::{Hmac, KeyInit, Mac};
use mesto_booking::model::{AccessCommand, FactorProof, STEP_MS, SecondFactor};
use mesto_booking::values::{Email, TokenHash, TotpSecret, UserId};
use mesto_booking::{Refusal, query};
use sha1::Sha1;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::sessions::Secret;
use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Admin, Caller, Consistency, Failure, Indexed, RECOVERY_CODES, ReadView, Write, boxed, text,
};
use crate::use_cases::write::outcome;
use crate::use_cases::{Service, WithSecret};

const SECRET_LABEL: &str = "second factor";
const RECOVERY_LABEL: &str = "codes to recover with";
/// The bytes of one recovery code: 80 bits, sixteen characters.
const RECOVERY_BYTES: usize = 10;
/// How many steps before and after the current one are accepted.
const DRIFT_STEPS: u64 = 1;

/// The key to enter into an authenticator app.
#[derive(Debug, Clone)]
pub struct NewFactor {
    /// The secret in base 32.
    pub secret: Secret,
    /// The same as a URI that apps open, usually as a QR code.
    pub uri: Secret,
}

impl NewFactor {
    fn new(email: Option<&Email>, secret: &[u8]) -> Self {
        let secret = base32(secret);
        Self { uri: Secret::new(uri(email, &secret)), secret: Secret::new(secret) }
    }
}

impl Service {
    /// The caller's second factor, if one was set up.
    #[boxed]
    pub async fn second_factor(
        &self,
        caller: &Caller,
        consistency: Consistency,
    ) -> Result<Indexed<Option<SecondFactor>>, Failure> {
        self.read(Some(caller), consistency, |view| query::second_factor(view.store, caller.user))
            .await
    }

    /// Sets a second factor up. It is asked for once it was confirmed; until then a new one takes
    /// its place.
    ///
    /// # Errors
    /// Fails if there is one already or the sign-in was too long ago.
    #[boxed]
    pub async fn set_up_second_factor(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<Indexed<NewFactor>, Failure> {
        let email = self.email_for_key(caller).await?;

        let request = write.secret_request(self, caller.actor());
        let WithSecret { proposed, secret, .. } = self
            .propose_with_secret(request, SECRET_LABEL, |drawn| {
                let data_key =
                    self.read_local(|view| query::data_key(view.store))?.value.map(|key| key.id);
                let secret = TotpSecret::new(*drawn);
                let command = AccessCommand::SetUpSecondFactor {
                    user: caller.user,
                    secret: self.data_keys.protect(data_key, secret, self.entropy())?,
                };
                Ok(command.into())
            })
            .await?;

        outcome!(proposed, SecondFactor { .. } => NewFactor::new(email.as_ref(), &secret))
    }

    /// The email address that labels a key in an app. Requires a fresh sign-in, as showing a key
    /// does.
    async fn email_for_key(&self, caller: &Caller) -> Result<Option<Email>, Failure> {
        self.require_fresh_sign_in(caller).await?;
        let me = self.me(caller, Consistency::Linearizable).await?;
        Ok(me.value.email)
    }

    /// Returns the setup details of the caller's second factor, as long as no code has confirmed
    /// it.
    ///
    /// # Errors
    /// Fails if the sign-in was too long ago to set one up.
    #[boxed]
    pub async fn unconfirmed_second_factor(
        &self,
        caller: &Caller,
    ) -> Result<Option<NewFactor>, Failure> {
        let email = self.email_for_key(caller).await?;
        let factor = self.second_factor(caller, Consistency::Linearizable).await?;
        let Some(unconfirmed) = factor.value.filter(|factor| factor.confirmed_at.is_none()) else {
            return Ok(None);
        };

        let secret = self.data_keys.open(&unconfirmed.secret)?;
        Ok(Some(NewFactor::new(email.as_ref(), secret.expose())))
    }

    /// Turns a second factor on and returns the recovery codes. They are returned again only to a
    /// retry with the same key.
    ///
    /// # Errors
    /// Fails if the code is wrong or there is nothing to confirm.
    #[boxed]
    pub async fn confirm_second_factor(
        &self,
        caller: &Caller,
        write: &Write,
        code: &str,
    ) -> Result<Indexed<Vec<Secret>>, Failure> {
        let find = |view: &ReadView<'_>| (query::second_factor(view.store, caller.user), view.now);
        let (factor, now) = self.read(Some(caller), Consistency::Linearizable, find).await?.value;

        // The codes of a confirmed factor are neither tested nor counted here. A session alone could
        // otherwise guess them, or lock their owner out.
        let is_on = factor.as_ref().is_some_and(|factor| factor.confirmed_at.is_some());
        let factor = if is_on { None } else { factor };
        let limit_key = factor.as_ref().map(|factor| wrong_codes_key(caller.user, factor));
        if let Some(key) = &limit_key {
            self.failures_by_account.check(key, self.now_ms()).map_err(too_many)?;
        }

        // A wrong code is raised only in the proposal, where a retry still gets its first reply.
        let proof = factor.ok_or(Failure::NotFound("second factor")).and_then(|factor| {
            let secret = self.data_keys.open(&factor.secret)?;
            prove_app_code(&factor, &secret, code, now.as_ms()).ok_or(Failure::BadCode)
        });

        let request = write.secret_request(self, caller.actor());
        let issued = self
            .propose_with_secret(request, RECOVERY_LABEL, |drawn| {
                let command = AccessCommand::ConfirmSecondFactor {
                    user: caller.user,
                    proof: proof?,
                    recovery: recovery_codes(drawn).map(|code| recovery_hash(&code)).collect(),
                };
                Ok(command.into())
            })
            .await;

        if is_on && matches!(issued, Err(Failure::NotFound(_))) {
            return Err(Failure::refused(Refusal::SecondFactorOn, 0));
        }

        // A replayed reply proves no code, so it must not clear the count.
        if let Some(key) = &limit_key {
            if issued.as_ref().is_err_and(counts_as_wrong_code) {
                self.failures_by_account.failed(key, self.now_ms());
            } else if issued.as_ref().is_ok_and(|issued| !issued.again) {
                self.failures_by_account.succeeded(key);
            }
        }

        let WithSecret { proposed, secret, .. } = issued?;
        let shown = recovery_codes(&secret).map(|code| Secret::new(grouped(&code)));
        Ok(Indexed { value: shown.collect(), index: proposed.index })
    }

    /// Turns the caller's second factor off.
    ///
    /// # Errors
    /// Fails if the caller has no second factor or the sign-in was too long ago.
    #[boxed]
    pub async fn remove_second_factor(
        &self,
        caller: &Caller,
        write: &Write,
    ) -> Result<u64, Failure> {
        let command = AccessCommand::RemoveSecondFactor {
            user: caller.user,
            session: Some(caller.session()?),
        };
        Ok(self.propose(caller.actor(), write, command.into()).await?.index)
    }

    /// Turns off the second factor of a user, by id or email, who has lost the phone and the codes.
    ///
    /// # Errors
    /// Fails if the user does not exist or has no second factor.
    #[boxed]
    pub async fn remove_second_factor_of(
        &self,
        admin: &Admin,
        write: &Write,
        name: &str,
    ) -> Result<u64, Failure> {
        let user = match name.parse::<UserId>() {
            Ok(id) => id,
            Err(_) => match self.user(admin, Consistency::Linearizable, name).await {
                Ok(found) => found.value.id,
                Err(failure) => {
                    return Ok(self.replay_or(admin.actor(), write, failure).await?.index);
                }
            },
        };

        let session = admin.caller().and_then(|caller| caller.session().ok());
        let command = AccessCommand::RemoveSecondFactor { user, session };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }
}

fn recovery_codes(drawn: &[u8; RECOVERY_CODES * RECOVERY_BYTES]) -> impl Iterator<Item = String> {
    drawn.chunks(RECOVERY_BYTES).map(base32)
}

/// The rate limiter's key for the wrong codes of a factor. Every place that takes a code shares it,
/// or each would bring further guesses.
pub(crate) fn wrong_codes_key(user: UserId, factor: &SecondFactor) -> String {
    format!("code {} of {user}", factor.made)
}

pub(super) fn counts_as_wrong_code(failure: &Failure) -> bool {
    match failure {
        Failure::BadCode => true,
        // Under a reused key the code is tested too, and only a right one reaches the log. The
        // response's index would tell the two apart.
        Failure::Refused(refused) => {
            matches!(refused.refusal, Refusal::CodeRejected | Refusal::IdempotencyKeyReused)
        }
        _ => false,
    }
}

/// Returns the proof for an authenticator code or a recovery code entered at sign-in.
pub(crate) fn prove(
    factor: &SecondFactor,
    secret: &TotpSecret,
    code: &str,
    now_ms: u64,
) -> Option<FactorProof> {
    prove_app_code(factor, secret, code, now_ms).or_else(|| {
        let hash = recovery_hash(&plain_recovery_code(code)?);
        let is_known = factor.recovery.contains(&hash);
        is_known.then_some(FactorProof::Recovery(hash))
    })
}

/// Returns the proof for a code of an authenticator app. The state machine refuses it if its step
/// was used.
fn prove_app_code(
    factor: &SecondFactor,
    secret: &TotpSecret,
    code: &str,
    now_ms: u64,
) -> Option<FactorProof> {
    let code = text::code(code);
    let current_step = now_ms / STEP_MS;
    let steps = current_step.saturating_sub(DRIFT_STEPS)..=current_step + DRIFT_STEPS;

    // Every step is computed and compared, so that the timing does not reveal which one matched.

    let matching: Vec<u64> = steps
        .filter(|step| bool::from(totp(secret, *step).as_bytes().ct_eq(code.as_bytes())))
        .collect();

    // Two steps may share a code: the first that was not used is meant.
    let unused = matching.iter().find(|step| **step > factor.last_step);
    let step = *unused.or(matching.first())?;
    Some(FactorProof::Code { made: factor.made, step })
}

/// The six digits of a time step (RFC 4226, section 5.3).
fn totp(secret: &TotpSecret, step: u64) -> String {
    let mut mac: Hmac<Sha1> =
        Hmac::new_from_slice(secret.expose()).expect("HMAC takes a key of any length");
    mac.update(&step.to_be_bytes());
    let hash = mac.finalize().into_bytes();

    // Dynamic truncation: the last four bits of the hash choose 31 of its bits.
    let offset = usize::from(hash[19] & 15);
    let four = hash[offset..].first_chunk::<4>();
    let number = u32::from_be_bytes(*four.expect("20 bytes, from 15 at most")) & 0x7fff_ffff;
    format!("{:06}", number % 1_000_000)
}

/// Normalises a recovery code to capitals without hyphens. Returns `None` if the text cannot be a
/// recovery code.
fn plain_recovery_code(code: &str) -> Option<String> {
    let plain = text::code(code).to_ascii_uppercase();
    let is_well_formed = plain.len() == RECOVERY_BYTES * 8 / 5
        && plain.bytes().all(|byte| byte.is_ascii_alphanumeric());
    is_well_formed.then_some(plain)
}

fn recovery_hash(plain: &str) -> TokenHash {
    let mut hasher = Sha256::new();
    hasher.update(b"mesto code to recover with\0");
    hasher.update(plain.as_bytes());
    TokenHash::new(hasher.finalize().into())
}

/// Writes a code in groups of four, with hyphens.
fn grouped(code: &str) -> String {
    let groups: Vec<&str> =
        (0..code.len()).step_by(4).map(|at| &code[at..(at + 4).min(code.len())]).collect();
    groups.join("-")
}

/// Base 32 of RFC 4648 without padding, as authenticator apps take it. Whole groups of five bytes
/// only.
fn base32(bytes: &[u8]) -> String {
    const ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    let (groups, rest) = bytes.as_chunks::<5>();
    assert!(rest.is_empty(), "secrets have whole groups of five bytes");

    let mut text = String::with_capacity(groups.len() * 8);
    for group in groups {
        let number = group.iter().fold(0_u64, |number, byte| number << 8 | u64::from(*byte));
        for place in (0..8).rev() {
            let digit = usize::try_from(number >> (place * 5) & 31).expect("five bits fit");
            text.push(char::from(ALPHABET[digit]));
        }
    }
    text
}

/// The URI that apps open (Google Authenticator's key URI format).
fn uri(email: Option<&Email>, secret: &str) -> String {
    let label: String = email
        .map_or("account", Email::as_str)
        .bytes()
        .map(|byte| match byte {
            b'a'..=b'z' | b'0'..=b'9' | b'.' | b'-' | b'_' => char::from(byte).to_string(),
            other => format!("%{other:02X}"),
        })
        .collect();

    format!(
        "otpauth://totp/Mesto:{label}?secret={secret}&issuer=Mesto&algorithm=SHA1&digits=6&period=30"
    )
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use mesto_booking::values::Added;

    #[test]
    fn codes_match_rfc_6238() {
        let secret = TotpSecret::new(*b"12345678901234567890");
        // Appendix B has eight digits; the last six of them are the code of six.
        for (second, code) in [
            (59, "287082"),
            (1_111_111_109, "081804"),
            (1_111_111_111, "050471"),
            (1_234_567_890, "005924"),
            (2_000_000_000, "279037"),
            (20_000_000_000, "353130"),
        ] {
            assert_eq!(totp(&secret, second / 30), code, "at {second}");
        }
    }

    #[test]
    fn base_32_matches_rfc_4648() {
        assert_eq!(base32(b"fooba"), "MZXW6YTB");
        assert_eq!(base32(b"12345678901234567890"), "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
    }

    const SECRET: TotpSecret = TotpSecret::new(*b"12345678901234567890");

    fn prove(factor: &SecondFactor, code: &str, now_ms: u64) -> Option<FactorProof> {
        super::prove(factor, &SECRET, code, now_ms)
    }

    fn factor() -> SecondFactor {
        SecondFactor {
            secret: SECRET.into(),
            made: 3,
            confirmed_at: None,
            last_step: 0,
            recovery: vec![recovery_hash("ABCDEFGHABCDEFGH")],
            is_owners: Added(None),
        }
    }

    #[test]
    fn only_neighbouring_steps_are_accepted() {
        let factor = factor();
        let step = 1_234_567_890 / 30;
        let at = |step: u64| prove(&factor, "005924", step * STEP_MS);
        for near in [step - 1, step, step + 1] {
            let proof = FactorProof::Code { made: 3, step };
            assert_eq!(at(near), Some(proof), "{near}");
        }
        assert_eq!(at(step - 2), None);
        assert_eq!(at(step + 2), None);
        for bad in ["", "00592", "0059240", "00592٤", "5924"] {
            assert_eq!(prove(&factor, bad, step * STEP_MS), None, "{bad}");
        }
        assert!(prove(&factor, " 005 924 ", step * STEP_MS).is_some());
    }

    #[test]
    fn a_recovery_code_is_read_as_people_type_it() {
        let factor = factor();
        for good in ["ABCD-EFGH-ABCD-EFGH", "abcdefghabcdefgh", " abcd efgh abcd-efgh"] {
            assert_matches!(prove(&factor, good, 0), Some(FactorProof::Recovery(_)), "{good}");
        }
        for bad in ["ABCD-EFGH-ABCD-EFG", "ABCD-EFGH-ABCD-EFGA", "ÄBCD-EFGH-ABCD-EFGH"] {
            assert_eq!(prove(&factor, bad, 0), None, "{bad}");
        }
        assert_eq!(grouped("ABCDEFGHABCDEFGH"), "ABCD-EFGH-ABCD-EFGH");
    }

    #[test]
    fn the_otpauth_uri_names_the_account() {
        let email = "anna+desk@example.com".parse().expect("an address");
        assert_eq!(
            uri(Some(&email), "GEZDGNBV"),
            "otpauth://totp/Mesto:anna%2Bdesk%40example.com?secret=GEZDGNBV&issuer=Mesto&algorithm=SHA1&digits=6&period=30"
        );
    }
}
