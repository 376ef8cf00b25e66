//! The one layer under the API and the pages: it authenticates, parses, places, proposes and reads.
//!
//! What it never does is decide about a booking: that is `apply`'s alone. Each use case is a method of [`Service`] that
//! takes parsed values and gives a typed outcome or a [`Failure`]; neither HTTP nor wire shapes are known here.
//!
//! Reads are linearizable unless asked otherwise: a barrier first, then one look at the local state, in which the
//! caller's session, account and role are read anew, so that neither a closed session nor a role that was taken away
//! can read. A write by a session that was closed on another node less than a replication delay ago may still be taken;
//! nothing but that delay is between the two. A role that was taken away is no such case, since the state machine looks
//! roles up itself, but for what administrators ask of the cluster, which does not go through the state machine.
//!
//! Time, for what is shown, is the later of the replicated time and this node's clock: a slot that has started by
//! either is not offered. What is decided goes by the replicated time only.

pub mod accounts;
pub mod bookings;
mod cache;
pub mod clock;
pub mod concurrency_quota;
pub mod entropy;
mod failure;
pub mod json;
pub mod limits;
pub mod mail;
pub mod network;
pub mod rate_limiter;
pub mod replica;
pub mod reports;
mod secrets;
pub mod settings;
pub mod spaces;
pub mod timers;
pub mod webhooks;
mod write;

use std::{fmt, sync::Arc, time::Duration};

use parking_lot::RwLock;
use subtle::ConstantTimeEq;

pub use cache::Text;
pub use failure::{Failure, FieldError, Refused, RefusedPart};
pub use write::{IdempotencyKey, Proposed, Write};

use mesto_booking::{
    Actor, Instant, Stamp, Store,
    accounts::{account::Role, token::Scopes},
    ids::{ApiTokenId, SessionId, SpaceId, UserId},
    query,
    spaces::layout::Space,
};

use self::{
    accounts::{
        passwords::{PasswordCost, Passwords},
        tokens::KnownTokens,
    },
    clock::Clock,
    concurrency_quota::ConcurrencyQuota,
    entropy::{Entropy, random},
    limits::{
        AVAILABILITY_CACHE_BYTES, FAILURES_FROM_ANYWHERE, KNOWN_TOKENS, Limits,
        PASSWORDS_OF_ONE_ACCOUNT, RATE_LIMITER_ENTRIES,
    },
    mail::postman::Postman,
    network::Network,
    rate_limiter::RateLimiter,
    replica::{ReadError, Replica, Viewed},
    spaces::{availability::Answers, events::Events, layout::Layouts},
};

/// What the service is made of.
pub struct Parts {
    /// The node.
    pub replica: Arc<dyn Replica>,
    /// What tells the time.
    pub clock: Arc<dyn Clock>,
    /// Where randomness comes from.
    pub entropy: Arc<dyn Entropy>,
    /// What may be set.
    pub limits: Limits,
    /// How much work a password's hash is.
    pub password_cost: PasswordCost,
    /// The token of operators; without one nobody is an operator.
    pub operator_token: Option<String>,
    /// Who takes letters to people.
    pub postman: Arc<dyn Postman>,
    /// Networks that webhooks may call beside the public Internet.
    pub callable_networks: Vec<Network>,
}

/// The service layer of one node.
pub struct Service {
    replica: Arc<dyn Replica>,
    clock: Arc<dyn Clock>,
    entropy: Arc<dyn Entropy>,
    limits: Limits,
    passwords: Passwords,
    by_account: RateLimiter,
    by_account_anywhere: RateLimiter,
    emails_unverified: RateLimiter,
    passwords_asked: ConcurrencyQuota<String>,
    by_address: RateLimiter,
    emails_by_account: RateLimiter,
    emails_by_address: RateLimiter,
    postman: Arc<dyn Postman>,
    callable_networks: Vec<Network>,
    operator_token: RwLock<Option<[u8; 32]>>,
    known_tokens: KnownTokens,
    free: Answers,
    layouts: Layouts,
    events: Events,
}

/// What belongs to one request, whatever it asks.
#[derive(Debug, Clone)]
pub struct Context {
    /// The id that follows it through logs and forwards.
    pub request_id: Arc<str>,
}

impl Context {
    /// The context of a request with this id.
    #[must_use]
    pub fn new(request_id: &str) -> Self {
        Self {
            request_id: Arc::from(request_id),
        }
    }
}

/// How fresh a read must be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Consistency {
    /// Everything that was acknowledged anywhere before the read is in it.
    #[default]
    Linearizable,
    /// This node's state at once.
    Local {
        /// How old it may be at most.
        max_staleness_ms: Option<u64>,
    },
}

impl Consistency {
    /// This node's state at once, however old.
    pub const LOCAL: Self = Self::Local {
        max_staleness_ms: None,
    };
}

/// A signed-in user, as one state had it: this node's when the request came in, or the one that a read sees.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Caller {
    /// Who.
    pub user: UserId,
    /// By what they showed it.
    pub by: By,
    /// With which role.
    pub role: Role,
}

/// By what a user shows who they are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum By {
    /// A session that they have signed in to.
    Session(SessionId),
    /// A token of theirs, which is good for some things only.
    Token {
        /// Which.
        id: ApiTokenId,
        /// What for.
        scopes: Scopes,
    },
}

/// Someone who may do what the front desk of some space may; of which, is asked for where it matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Staff {
    /// A signed-in administrator, or somebody at a front desk.
    User(Caller),
    /// Whoever holds the operator's token.
    Operator,
}

/// Someone who may do what administrators may.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Admin {
    /// A signed-in administrator.
    User(Caller),
    /// Whoever holds the operator's token.
    Operator,
}

impl Admin {
    /// Who acts, for the state machine.
    #[must_use]
    pub fn actor(&self) -> Actor {
        match self {
            Self::User(caller) => caller.actor(),
            Self::Operator => Actor::Operator,
        }
    }

    /// The signed-in user, if it is one.
    #[must_use]
    pub fn caller(&self) -> Option<&Caller> {
        match self {
            Self::User(caller) => Some(caller),
            Self::Operator => None,
        }
    }
}

/// What was read, and the index that it reflects.
#[derive(Debug, Clone)]
pub struct Indexed<T> {
    /// What was read.
    pub value: T,
    /// The log index that it reflects.
    pub index: u64,
}

impl<T> Indexed<Option<T>> {
    /// What was looked for; `missing` where there is none.
    pub(crate) fn found_or(self, missing: Failure) -> Result<Indexed<T>, Failure> {
        let value = self.value.ok_or(missing)?;
        Ok(Indexed {
            value,
            index: self.index,
        })
    }
}

impl<T> Indexed<Result<T, Failure>> {
    /// What was looked for, or what the look itself found wrong.
    pub(crate) fn transpose(self) -> Result<Indexed<T>, Failure> {
        let value = self.value?;
        Ok(Indexed {
            value,
            index: self.index,
        })
    }
}

/// What a read sees: one consistent state and the time.
pub struct ReadView<'a> {
    /// The state.
    pub store: &'a dyn Store,
    /// The later of replicated and local time.
    pub now: Instant,
    /// Replicated time: the stamp of the last entry.
    pub stamped: Instant,
    /// The log index of the state.
    pub index: u64,
    /// Who looks, as this very state has it; none where nobody has to be signed in.
    pub caller: Option<Caller>,
}

impl Caller {
    /// Whether everyone's bookings of that space, and its blocks, are theirs to manage.
    #[must_use]
    pub fn manages(&self, space: SpaceId) -> bool {
        match self.role {
            Role::Admin => true,
            Role::FrontDesk(own) => own == space,
            Role::Member => false,
        }
    }
}

impl Staff {
    /// Who proposes.
    #[must_use]
    pub fn actor(&self) -> Actor {
        match self {
            Self::User(caller) => caller.actor(),
            Self::Operator => Actor::Operator,
        }
    }

    /// The signed-in user, if it is one.
    #[must_use]
    pub fn caller(&self) -> Option<&Caller> {
        match self {
            Self::User(caller) => Some(caller),
            Self::Operator => None,
        }
    }
}

impl From<Admin> for Staff {
    fn from(admin: Admin) -> Self {
        match admin {
            Admin::User(caller) => Self::User(caller),
            Admin::Operator => Self::Operator,
        }
    }
}

impl ReadView<'_> {
    /// The stamp of the last entry.
    fn stamp(&self) -> Stamp {
        Stamp {
            index: self.index,
            now: self.stamped,
            // Reads do not depend on it.
            format: mesto_booking::format::NEWEST,
        }
    }
}

impl Service {
    /// A service over a node.
    #[must_use]
    pub fn new(parts: Parts) -> Arc<Self> {
        let Parts {
            replica,
            clock,
            entropy,
            limits,
            password_cost,
            operator_token,
            postman,
            callable_networks,
        } = parts;
        let window_ms = limits.failed_sign_ins_window_ms;
        let passwords = Passwords::new(password_cost, &limits, random(entropy.as_ref()));
        Arc::new(Self {
            by_account: RateLimiter::new(
                limits.failed_sign_ins_per_account,
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            by_account_anywhere: RateLimiter::new(
                limits
                    .failed_sign_ins_per_account
                    .saturating_mul(FAILURES_FROM_ANYWHERE),
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            emails_unverified: RateLimiter::new(
                limits.emails_unverified,
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            passwords_asked: ConcurrencyQuota::new(PASSWORDS_OF_ONE_ACCOUNT),
            by_address: RateLimiter::new(
                limits.failed_sign_ins_per_address,
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            emails_by_account: RateLimiter::new(
                limits.emails_per_account,
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            emails_by_address: RateLimiter::new(
                limits.emails_per_address,
                window_ms,
                RATE_LIMITER_ENTRIES,
            ),
            postman,
            callable_networks,
            operator_token: RwLock::new(operator_token.map(|token| token_digest(&token))),
            known_tokens: KnownTokens::new(KNOWN_TOKENS),
            free: Answers::new(AVAILABILITY_CACHE_BYTES),
            layouts: Layouts::default(),
            events: Events::new(limits.event_streams),
            replica,
            clock,
            entropy,
            limits,
            passwords,
        })
    }

    /// The node under it.
    #[must_use]
    pub fn replica(&self) -> &Arc<dyn Replica> {
        &self.replica
    }

    /// What may be set.
    #[must_use]
    pub fn limits(&self) -> &Limits {
        &self.limits
    }

    /// Where randomness comes from.
    #[must_use]
    pub fn entropy(&self) -> &dyn Entropy {
        self.entropy.as_ref()
    }

    /// The pool that hashes passwords.
    #[must_use]
    pub fn passwords(&self) -> &Passwords {
        &self.passwords
    }

    /// The live changes of spaces.
    #[must_use]
    pub fn events(&self) -> &Events {
        &self.events
    }

    /// Whether this is the operator's token. Takes the same time whatever is wrong with it.
    #[must_use]
    pub fn is_operator_token(&self, token: &str) -> bool {
        let ours = *self.operator_token.read();
        ours.is_some_and(|ours| bool::from(ours.ct_eq(&token_digest(token))))
    }

    /// Replaces the operator's token; the old one stops working at once.
    pub fn set_operator_token(&self, token: &str) {
        *self.operator_token.write() = Some(token_digest(token));
    }

    /// Looks at the state as fresh as asked, once, in the same view in which the caller is read anew.
    ///
    /// # Errors
    /// Where the state cannot be had that fresh, or the session is closed, or its user barred, by now.
    pub async fn read<T>(
        &self,
        caller: Option<&Caller>,
        consistency: Consistency,
        look: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        self.freshen(consistency).await?;
        let seen = self.look(|view| match caller {
            None => Some(look(view)),
            Some(caller) => {
                let caller = view.admitted(caller.by)?;
                Some(look(&ReadView {
                    caller: Some(caller),
                    ..*view
                }))
            }
        })?;
        seen.found_or(Failure::Unauthenticated)
    }

    /// Sees to it that the state on this node is as fresh as asked.
    async fn freshen(&self, consistency: Consistency) -> Result<(), Failure> {
        match consistency {
            Consistency::Linearizable => {
                self.replica.read_barrier(self.read_deadline()).await?;
            }
            Consistency::Local {
                max_staleness_ms: Some(bound_ms),
            } => {
                let bound = Duration::from_millis(bound_ms);
                if self.replica.staleness().is_none_or(|age| age > bound) {
                    return Err(ReadError::TooStale.into());
                }
            }
            Consistency::Local {
                max_staleness_ms: None,
            } => {}
        }
        Ok(())
    }

    /// A linearizable read for who must be an administrator in the very state that is read.
    pub(crate) async fn read_as_admin<T>(
        &self,
        admin: &Admin,
        look: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        self.read_as_admin_at(admin, Consistency::Linearizable, look)
            .await
    }

    /// As [`Self::read_as_admin`], as fresh as asked.
    pub(crate) async fn read_as_admin_at<T>(
        &self,
        admin: &Admin,
        consistency: Consistency,
        look: impl FnOnce(&ReadView<'_>) -> T,
    ) -> Result<Indexed<T>, Failure> {
        let seen = self.read(admin.caller(), consistency, |view| {
            let may = view.caller.is_none_or(|caller| caller.role == Role::Admin);
            may.then(|| look(view))
        });
        seen.await?.found_or(Failure::Forbidden)
    }

    /// A read about a space, named by id or slug, for who must manage it in the very state that is read.
    pub(crate) async fn read_as_staff<T>(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
        look: impl FnOnce(&ReadView<'_>, &Space) -> T,
    ) -> Result<Indexed<T>, Failure> {
        let seen = self.read(staff.caller(), consistency, |view| {
            let space = query::space_by_id_or_slug(view.store, space);
            let space = space.ok_or(Failure::NotFound("space"))?;
            let manages = view.caller.is_none_or(|caller| caller.manages(space.id));
            manages
                .then(|| look(view, &space))
                .ok_or(Failure::Forbidden)
        });
        seen.await?.transpose()
    }

    /// Looks at the local state as it is.
    pub fn look<T>(&self, look: impl FnOnce(&ReadView<'_>) -> T) -> Result<Indexed<T>, Failure> {
        let clock_ms = self.clock.now_ms();
        let mut look = Some(look);
        let mut seen = None;
        self.replica.view(&mut |store, Viewed { index, now_ms }| {
            if let Some(look) = look.take() {
                let now = Instant::from_ms(now_ms.max(clock_ms));
                seen = Some(Indexed {
                    value: look(&ReadView {
                        store,
                        now,
                        stamped: Instant::from_ms(now_ms),
                        index,
                        caller: None,
                    }),
                    index,
                });
            }
        })?;
        seen.ok_or(Failure::Internal("the view was not run"))
    }

    fn read_deadline(&self) -> Duration {
        Duration::from_millis(self.limits.read_ms)
    }

    /// What this node's clock says.
    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.clock.now_ms()
    }
}

impl fmt::Debug for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Service")
            .field("limits", &self.limits)
            .finish_non_exhaustive()
    }
}

fn token_digest(token: &str) -> [u8; 32] {
    *blake3::hash(token.as_bytes()).as_bytes()
}
