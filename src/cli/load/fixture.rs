//! The load fixture: a dedicated space, its users and their tokens.
//!
//! Everything is found again by the next run: the space by its slug, which names its size, and the
//! users by their email addresses. Their passwords are derived from the operator token, so that
//! a cluster that others can reach does not get accounts that anybody knows.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::Context as _;
use futures_util::{StreamExt as _, TryStreamExt as _};
use mesto_service::shared::{Clock as _, SystemClock};
use parking_lot::Mutex;
use serde_json::{Value, json};

use super::LoadArgs;
use super::setup::{ALWAYS_OPEN, Api, REGISTER_AT_ONCE, SLOT_S, SLOTS, Space, Tokens, first_slot};
use crate::{
    cli::{Client, ClientError, Method, Transport, demo},
    config::Address,
};

impl Api for Client {
    async fn call(&self, method: &str, path: &str, body: Option<&Value>) -> anyhow::Result<Value> {
        Ok(self.expect(method.parse()?, path, body).await?)
    }
}

/// The space, users and nodes that a run uses.
#[derive(Debug)]
pub(super) struct Fixture {
    pub(super) slug: String,
    pub(super) halls: Vec<String>,
    /// The ids of the desks, in the order of their labels.
    pub(super) desks: Vec<String>,
    pub(super) users: Vec<User>,
    /// The number of the first slot, counted from the epoch: tomorrow at midnight, UTC.
    pub(super) first_slot: i64,
    pub(super) nodes: Vec<Address>,
    pub(super) transport: Transport,
}

/// One user under load.
#[derive(Debug)]
pub(super) struct User {
    pub(super) id: String,
    tokens: Mutex<Tokens>,
    refreshing: tokio::sync::Mutex<()>,
    /// The next slot that this user books, counted from the first one of the run.
    next_slot: Mutex<i64>,
    /// Bookings that this user holds, oldest first: id, desk, slot.
    pub(super) held: Mutex<VecDeque<(String, usize, i64)>>,
}

impl User {
    pub(super) fn token(&self) -> String {
        self.tokens.lock().access.clone()
    }

    /// A slot that this user has not booked yet, counted from the first one of the run.
    pub(super) fn take_slot(&self) -> i64 {
        let mut next = self.next_slot.lock();
        let slot = *next;
        *next = (slot + 1).rem_euclid(SLOTS);
        slot
    }

    /// Gets new tokens when half of their life is over.
    pub(super) async fn refresh_if_due(&self, client: &Client) -> anyhow::Result<()> {
        self.refresh_if(client, Tokens::are_due).await
    }

    /// Gets new tokens after `refused` was revoked, unless another request has got them already.
    pub(super) async fn refresh_after(&self, client: &Client, refused: &str) -> anyhow::Result<()> {
        self.refresh_if(client, |tokens| tokens.access == refused).await
    }

    async fn refresh_if(
        &self,
        client: &Client,
        is_due: impl FnOnce(&Tokens) -> bool,
    ) -> anyhow::Result<()> {
        // A refresh token that is used twice ends its session.
        let _turn = self.refreshing.lock().await;
        let tokens = self.tokens.lock().clone();
        if is_due(&tokens) {
            let next = tokens.refresh(client).await?;
            *self.tokens.lock() = next;
        }
        Ok(())
    }
}

/// Creates or finds the space and the users.
pub(super) async fn prepare(args: &LoadArgs, operator: &Client) -> anyhow::Result<Fixture> {
    let slug = format!("load-{}", args.desks);
    let space = Space {
        slug: &slug,
        desks: args.desks,
        slot_s: SLOT_S,
        hours: ALWAYS_OPEN,
        is_furnished: true,
    };
    let (halls, desks) = space.put(operator).await?;

    let first_slot = first_slot(i64::try_from(SystemClock.now_ms() / 1_000)?);
    let users = users(args, operator, first_slot).await?;
    Ok(Fixture {
        slug,
        halls,
        desks,
        users,
        first_slot,
        nodes: operator.nodes().to_vec(),
        transport: operator.transport().clone(),
    })
}

/// Prepares all users, a few at a time. The slots at which they begin are spread evenly over the
/// run's slots.
async fn users(args: &LoadArgs, operator: &Client, first_slot: i64) -> anyhow::Result<Vec<User>> {
    let secret = args.cluster.operator_token()?;
    let client = Client::over(
        operator.transport().clone(),
        operator.nodes().to_vec(),
        Duration::from_secs(args.cluster.timeout_s.max(60)),
    )?;

    let spread = SLOTS / i64::try_from(args.users)?;
    // Whether the passwords derive from an earlier operator token. The remaining users then skip a
    // sign-in that would fail.
    let is_rotated = &AtomicBool::new(false);

    let tasks = (0..args.users).map(|number| {
        let client = client.clone();
        let email = format!("load-{:04}@example.com", number + 1);
        let password = password_of(secret.expose(), &email);
        async move {
            let start = i64::try_from(number)? * spread;
            prepare_user(operator, &client, &email, &password, first_slot, start, is_rotated)
                .await
                .with_context(|| format!("the user {email} could not be prepared"))
        }
    });
    futures_util::stream::iter(tasks).buffered(REGISTER_AT_ONCE).try_collect().await
}

/// Registers a user unless the account exists, and signs in. If the password is refused, the
/// operator sets it anew.
async fn prepare_user(
    operator: &Client,
    client: &Client,
    email: &str,
    password: &str,
    first_slot: i64,
    start: i64,
    is_rotated: &AtomicBool,
) -> anyhow::Result<User> {
    // Users of an earlier run are not registered again: refusals count as failed attempts from this
    // address.
    if !demo::exists(operator, email).await? {
        register(client, email, password).await?;
        demo::admit(operator, email).await?;
    }

    if !is_rotated.load(Ordering::Relaxed) {
        match sign_in(client, email, password, first_slot, start).await {
            Err(error) if is_unauthorized(&error) => is_rotated.store(true, Ordering::Relaxed),
            user => return user,
        }
    }

    let path = format!("/api/v1/admin/users/{email}/password");
    let body = json!({ "password": password });
    operator.expect(Method::PUT, &path, Some(&body)).await?;
    sign_in(client, email, password, first_slot, start).await
}

/// Derives the password of a load test user. It cannot be computed without the operator token.
fn password_of(operator_token: &str, email: &str) -> String {
    let key =
        blake3::derive_key("mesto 2026 password of a user under load", operator_token.as_bytes());
    blake3::keyed_hash(&key, email.as_bytes()).to_hex()[..32].to_owned()
}

fn is_unauthorized(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(ClientError::Refused { status: 401, .. }))
}

async fn register(client: &Client, email: &str, password: &str) -> anyhow::Result<()> {
    let account = json!({ "email": email, "password": password });
    let answer = client.send(Method::POST, "/api/v1/users", Some(&account)).await?;
    if !answer.is_success() && answer.code() != "email_taken" {
        anyhow::bail!("registering was answered {}", answer.problem());
    }
    Ok(())
}

/// Signs a user in. The user books on after the last run's newest booking, or else from the slot
/// `start`.
async fn sign_in(
    client: &Client,
    email: &str,
    password: &str,
    first_slot: i64,
    start: i64,
) -> anyhow::Result<User> {
    let account = json!({ "email": email, "password": password });
    let session = client.expect(Method::POST, "/api/v1/sessions", Some(&account)).await?;
    let tokens = Tokens::of(&session)?;
    let id = session["user"]["id"].as_str().context("the session names no user")?.to_owned();
    let signed_in = client.clone().with_token(&tokens.access);

    // Keeps emails to made-up addresses from delaying those to real members.
    let no_emails =
        json!({ "booked": false, "changed": false, "cancelled": false, "no_show": false });
    signed_in.expect(Method::PUT, "/api/v1/me/notifications", Some(&no_emails)).await?;

    let newest =
        signed_in.expect(Method::GET, "/api/v1/bookings?status=active&limit=1", None).await?;
    let next_slot = slot_after(&newest["items"][0], first_slot).unwrap_or(start);
    Ok(User {
        id,
        tokens: Mutex::new(tokens),
        refreshing: tokio::sync::Mutex::default(),
        next_slot: Mutex::new(next_slot),
        held: Mutex::default(),
    })
}

/// Returns where the last run stopped: the slot after the newest booking, if that still lies ahead.
fn slot_after(booking: &Value, first_slot: i64) -> Option<i64> {
    let starts_at: jiff::Timestamp = booking["starts_at"].as_str()?.parse().ok()?;
    let slot = starts_at.as_second() / SLOT_S + 1 - first_slot;
    (0..SLOTS).contains(&slot).then_some(slot)
}

impl Fixture {
    /// When a slot of the run starts, in seconds since the epoch.
    pub(super) fn starts_at_s(&self, slot: i64) -> i64 {
        (self.first_slot + slot) * SLOT_S
    }
}

/// An instant as the API writes it.
pub(super) fn rfc3339(seconds: i64) -> String {
    jiff::Timestamp::from_second(seconds).map_or_default(|instant| instant.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn run_resumes_where_the_last_one_stopped() {
        let first = 2_000_000;
        let booking = |slot: i64| json!({ "starts_at": rfc3339((first + slot) * SLOT_S) });
        assert_eq!(slot_after(&booking(10), first), Some(11));
        assert_eq!(slot_after(&booking(-5), first), None, "it lies behind");
        assert_eq!(slot_after(&booking(SLOTS), first), None, "it lies beyond the window");
        assert_eq!(slot_after(&Value::Null, first), None);
    }

    #[test]
    fn passwords_differ_by_user_and_by_cluster() {
        let one = password_of("token-a", "load-0001@example.com");
        assert_eq!(one.len(), 32);
        assert_eq!(one, password_of("token-a", "load-0001@example.com"));
        assert_ne!(one, password_of("token-a", "load-0002@example.com"));
        assert_ne!(one, password_of("token-b", "load-0001@example.com"));
    }
}
