//! Password hashing: Argon2id on a bounded pool, before anything is proposed.
//!
//! Hashing is slow on purpose, so it is what a flood of sign-ins would exhaust first. Three bounds
//! keep the node alive: as many hashes at once as there are cores, a bounded number of requests
//! that wait for their turn, and a bounded wait. A request that finds the queue full is refused
//! immediately, and may be retried later.
//!
//! A sign-in for an account that does not exist costs the same as one with a wrong password: it is
//! checked against a hash that no password matches. The count of failed attempts is checked only
//! after a turn is acquired, so that a burst of guesses cannot slip past the count by being in
//! flight together.
//!
//! Keyboards send accented letters composed or decomposed, and format 6 hashes the bytes as they
//! were sent. So each Unicode form of a password is tried, in one turn. Their number depends on the
//! typed password alone, and says nothing about the account.
//!
//! Left out on purpose: a pepper outside the state.

use std::{
    fmt,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use argon2::{
    Algorithm, Argon2, Params, PasswordHasher, PasswordVerifier, Version,
    password_hash::phc::PasswordHash,
};
use mesto_booking::values::gate;
use thiserror::Error;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::shared::text::password as unicode;
use crate::shared::{Failure, Limits, MAX_PASSWORD_CHARS, MIN_PASSWORD_CHARS, boxed};

/// A password as a person typed it. `Debug` redacts it.
#[derive(Clone)]
pub struct Password(String);

/// The reason why a password's length is invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum PasswordShape {
    /// Fewer than [`MIN_PASSWORD_CHARS`] characters.
    #[error("a password has at least {MIN_PASSWORD_CHARS} characters")]
    TooShort,
    /// More than [`MAX_PASSWORD_CHARS`] characters.
    #[error("a password has at most {MAX_PASSWORD_CHARS} characters")]
    TooLong,
}

impl Password {
    /// A password to be set, which must be neither too short nor too long.
    pub fn chosen(text: String) -> Result<Self, PasswordShape> {
        match unicode::length(&text) {
            count if count < MIN_PASSWORD_CHARS => Err(PasswordShape::TooShort),
            count if count > MAX_PASSWORD_CHARS => Err(PasswordShape::TooLong),
            _ => Ok(Self(text)),
        }
    }

    /// A password to be checked. It may be too short, but its length is bounded.
    ///
    /// # Errors
    /// Fails if the text exceeds the maximum password length.
    pub fn claimed(text: String) -> Result<Self, PasswordShape> {
        if unicode::length(&text) > MAX_PASSWORD_CHARS {
            Err(PasswordShape::TooLong)
        } else {
            Ok(Self(text))
        }
    }

    pub(crate) fn is_common(&self) -> bool {
        unicode::is_common(&self.0)
    }

    /// The form that is hashed. While format 6 is active, a node that does not normalise may have
    /// to check the hash.
    pub(crate) fn for_format(self, format: u32) -> Self {
        if gate::NORMALIZES_PASSWORDS.is_enabled(format) {
            Self(unicode::normalized(&self.0))
        } else {
            self
        }
    }
}

impl fmt::Debug for Password {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Password(redacted)")
    }
}

/// How much work a hash is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PasswordCost {
    pub memory_kib: u32,
    pub passes: u32,
    pub lanes: u32,
}

impl PasswordCost {
    /// The cost that the OWASP password storage cheat sheet recommends for Argon2id: 19 MiB, two
    /// passes, one lane.
    pub const RECOMMENDED: Self = Self { memory_kib: 19_456, passes: 2, lanes: 1 };
    /// As little as the algorithm allows: for tests that are not about passwords.
    pub const LEAST: Self = Self { memory_kib: 8, passes: 1, lanes: 1 };
}

/// No turn was available: the queue is full, or the wait timed out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("too many passwords wait to be hashed")]
pub struct Busy;

/// The bounded pool.
pub struct Passwords {
    argon2: Argon2<'static>,
    /// Whether a hash is worth a thread of its own.
    is_slow: bool,
    turns: Arc<Semaphore>,
    waiting: AtomicUsize,
    /// The most requests that may wait for a turn.
    queue_max: usize,
    wait_max: Duration,
    /// Stands in for the hash of an account that does not exist.
    dummy_hash: String,
}

/// The right to hash one password now.
#[derive(Debug)]
pub struct HashPermit(#[expect(dead_code, reason = "held for its drop")] OwnedSemaphorePermit);

impl Passwords {
    /// A pool of the given cost, bounded as `limits` say. `salt` is for the hash that no password
    /// matches.
    pub fn new(cost: PasswordCost, limits: &Limits, salt: [u8; 16]) -> Self {
        let params = Params::new(cost.memory_kib, cost.passes, cost.lanes, None)
            .expect("the costs are constants of this module, and all within Argon2's bounds");
        let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);

        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let turns = if limits.password_hashes == 0 { cores } else { limits.password_hashes };

        // The dummy password is as random as the salt, so nobody can type it.
        let dummy_hash = hash(&argon2, &blake3::hash(&salt).as_bytes()[..], salt);

        Self {
            argon2,
            is_slow: cost.memory_kib > PasswordCost::LEAST.memory_kib,
            turns: Arc::new(Semaphore::new(turns)),
            waiting: AtomicUsize::new(0),
            queue_max: limits.password_queue,
            wait_max: Duration::from_millis(limits.password_wait_ms),
            dummy_hash,
        }
    }

    /// Waits for the right to hash one password.
    ///
    /// # Errors
    /// [`Busy`] at once if the queue is full, and later if the wait times out.
    #[boxed]
    pub async fn turn(&self) -> Result<HashPermit, Busy> {
        if let Ok(permit) = Arc::clone(&self.turns).try_acquire_owned() {
            return Ok(HashPermit(permit));
        }

        let _place = QueuePermit::take(&self.waiting, self.queue_max)?;
        match tokio::time::timeout(self.wait_max, Arc::clone(&self.turns).acquire_owned()).await {
            Ok(Ok(permit)) => Ok(HashPermit(permit)),
            Ok(Err(_)) | Err(_) => Err(Busy),
        }
    }

    /// The hash of a password in PHC form, with this salt.
    #[boxed]
    pub async fn hash(&self, turn: HashPermit, password: Password, salt: [u8; 16]) -> String {
        let argon2 = self.argon2.clone();
        self.run_blocking(move || {
            let text = hash(&argon2, password.0.as_bytes(), salt);
            drop(turn);
            text
        })
        .await
    }

    /// Whether the password matches the hash. Without a hash it returns `false`, after the same
    /// amount of work.
    ///
    /// The turn is returned with the result. Hold it until a failure is counted, or the next guess
    /// starts before the count does.
    #[boxed]
    pub async fn verify(
        &self,
        turn: HashPermit,
        password: Password,
        stored: Option<String>,
    ) -> (bool, HashPermit) {
        let argon2 = self.argon2.clone();
        let has_hash = stored.is_some();
        let stored = stored.unwrap_or_else(|| self.dummy_hash.clone());

        self.run_blocking(move || {
            let matches = PasswordHash::new(&stored).is_ok_and(|stored| {
                let is_right =
                    |form: &String| argon2.verify_password(form.as_bytes(), &stored).is_ok();
                unicode::forms(&password.0).iter().any(is_right)
            });
            (matches && has_hash, turn)
        })
        .await
    }

    /// Runs `work` on a thread for blocking work. At the least cost, a hash is quicker than a
    /// switch of threads, so it runs right here, which also keeps a simulation free of threads.
    async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> T {
        if !self.is_slow {
            return work();
        }
        tokio::task::spawn_blocking(work).await.expect("hashing a bounded password does not panic")
    }

    /// How many requests wait for a turn.
    pub fn waiting(&self) -> usize {
        self.waiting.load(Ordering::Relaxed)
    }
}

impl fmt::Debug for Passwords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Passwords").field("waiting", &self.waiting()).finish_non_exhaustive()
    }
}

/// A place in the queue, given back when dropped, also when the request goes away while it waits.
struct QueuePermit<'a>(&'a AtomicUsize);

impl<'a> QueuePermit<'a> {
    fn take(waiting: &'a AtomicUsize, queue_max: usize) -> Result<Self, Busy> {
        waiting
            .try_update(Ordering::AcqRel, Ordering::Acquire, |count| {
                (count < queue_max).then_some(count + 1)
            })
            .map(|_| Self(waiting))
            .map_err(|_| Busy)
    }
}

impl Drop for QueuePermit<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::AcqRel);
    }
}

fn hash(argon2: &Argon2<'static>, password: &[u8], salt: [u8; 16]) -> String {
    let hash: PasswordHash = argon2
        .hash_password_with_salt(password, &salt)
        .expect("a bounded password and a salt of sixteen bytes are within Argon2's bounds");
    hash.to_string()
}

impl From<Busy> for Failure {
    fn from(_: Busy) -> Self {
        Self::Busy
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pool(limits: &Limits) -> Passwords {
        Passwords::new(PasswordCost::LEAST, limits, [1; 16])
    }

    fn password(text: &str) -> Password {
        Password::claimed(text.to_owned()).expect("short enough")
    }

    #[test]
    fn lengths_are_counted_in_characters() {
        assert_eq!(Password::chosen("семьбук".to_owned()).err(), Some(PasswordShape::TooShort));
        assert!(Password::chosen("восемь88".to_owned()).is_ok());
        assert!(Password::chosen("я".repeat(128)).is_ok());
        assert_eq!(Password::chosen("я".repeat(129)).err(), Some(PasswordShape::TooLong));
        assert!(Password::claimed(String::new()).is_ok());
        assert_eq!(Password::claimed("a".repeat(129)).err(), Some(PasswordShape::TooLong));
    }

    #[test]
    fn debug_redacts_a_password() {
        assert!(!format!("{:?}", password("correct horse")).contains("horse"));
    }

    #[tokio::test]
    async fn only_the_password_that_was_hashed_is_accepted() {
        let pool = pool(&Limits::default());
        let turn = pool.turn().await.expect("the pool is idle");
        let stored = pool.hash(turn, password("correct horse"), [7; 16]).await;
        assert!(stored.starts_with("$argon2id$v=19$m=8,t=1,p=1$"), "{stored}");
        let turn = pool.turn().await.expect("the pool is idle");
        assert!(pool.verify(turn, password("correct horse"), Some(stored.clone())).await.0);
        let turn = pool.turn().await.expect("the pool is idle");
        assert!(!pool.verify(turn, password("correct horsf"), Some(stored)).await.0);
        let turn = pool.turn().await.expect("the pool is idle");
        assert!(!pool.verify(turn, password("correct horse"), None).await.0);
    }

    #[tokio::test]
    async fn full_queue_and_long_wait_are_refused() {
        let limits = Limits {
            password_hashes: 1,
            password_queue: 1,
            password_wait_ms: 40,
            ..Limits::default()
        };
        let pool = Arc::new(pool(&limits));
        let held = pool.turn().await.expect("the pool is idle");
        let waiter = tokio::spawn({
            let pool = Arc::clone(&pool);
            async move { pool.turn().await.map(drop) }
        });
        while pool.waiting() == 0 {
            tokio::task::yield_now().await;
        }
        assert_eq!(pool.turn().await.map(drop), Err(Busy), "the queue holds one, and one is in it");
        assert_eq!(
            waiter.await.expect("the task does not panic"),
            Err(Busy),
            "nobody gave way in time"
        );
        assert_eq!(pool.waiting(), 0);
        drop(held);
        assert!(pool.turn().await.is_ok());
    }
}
