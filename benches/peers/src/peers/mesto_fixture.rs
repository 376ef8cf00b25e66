//! The fixture in Mesto: the space of `mesto load`, and every user registered and signed in.

use anyhow::{Context as _, bail};
use chrono::{DateTime, SecondsFormat, Utc};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use serde_json::{Value, json};

use crate::http::{Http, Request};
use crate::plan::{self, Fixture};
use crate::setup::{ALWAYS_OPEN, Api, REGISTER_AT_ONCE, SLOT_S, SLOTS, Space, Tokens, first_slot};

const _: () = assert!(plan::SLOTS as i64 <= SLOTS, "slots beyond the window");

/// A client of one node, with a new connection for each call.
#[derive(Clone, Copy)]
pub(crate) struct Caller<'a> {
    pub(crate) address: &'a str,
    pub(crate) token: Option<&'a str>,
}

impl Api for Caller<'_> {
    async fn call(&self, method: &str, path: &str, body: Option<&Value>) -> anyhow::Result<Value> {
        send(&mut Http::new(self.address), method, path, self.token, body).await
    }
}

/// The desks, sessions and slots from which bookings are built.
#[derive(Debug)]
pub(super) struct MestoFixture {
    /// The ids of the desks, in the order of their numbers.
    pub(super) desks: Vec<String>,
    /// When each slot begins, as the API writes it; one more than there are slots.
    pub(super) instants: Vec<String>,
    sessions: Vec<Tokens>,
}

impl MestoFixture {
    pub(super) async fn make(operator: Caller<'_>, fixture: &Fixture) -> anyhow::Result<Self> {
        let space = Space {
            slug: "peers",
            desks: fixture.desks().into(),
            slot_s: SLOT_S,
            hours: ALWAYS_OPEN,
            is_furnished: false,
        };
        let (_, desks) = space.put(&operator).await?;
        Ok(Self {
            desks,
            instants: instants(Utc::now()),
            sessions: sign_all_in(operator.address, fixture.users()).await?,
        })
    }

    /// The access token of each user, refreshed through the node at `address` if it is due.
    pub(super) async fn tokens(&mut self, address: &str) -> anyhow::Result<Vec<String>> {
        let token = None;
        for tokens in &mut self.sessions {
            if tokens.are_due() {
                *tokens = tokens.refresh(&Caller { address, token }).await?;
            }
        }
        Ok(self.sessions.iter().map(|it| it.access.clone()).collect())
    }
}

fn instants(now: DateTime<Utc>) -> Vec<String> {
    let first = first_slot(now.timestamp());
    (first..=first + SLOTS)
        .filter_map(|slot| DateTime::from_timestamp(slot * SLOT_S, 0))
        .map(|instant| instant.to_rfc3339_opts(SecondsFormat::Secs, true))
        .collect()
}

/// Registers `users` users, and signs them in.
pub(crate) async fn sign_all_in(address: &str, users: u32) -> anyhow::Result<Vec<Tokens>> {
    let sessions = stream::iter(0..users).map(|user| async move {
        let session = sign_in(address, user).await;
        session.with_context(|| format!("user {user} could not be signed in"))
    });
    sessions.buffered(REGISTER_AT_ONCE).try_collect().await
}

async fn sign_in(address: &str, user: u32) -> anyhow::Result<Tokens> {
    let mut http = Http::new(address);
    let account = json!({
        "email": format!("peer-{user:04}@example.com"),
        "password": format!("for measuring only, {user}"),
    });
    send(&mut http, "POST", "/api/v1/users", None, Some(&account)).await?;
    Tokens::of(&send(&mut http, "POST", "/api/v1/sessions", None, Some(&account)).await?)
}

/// Sends and expects success.
pub(crate) async fn send(
    http: &mut Http,
    method: &str,
    path: &str,
    token: Option<&str>,
    body: Option<&Value>,
) -> anyhow::Result<Value> {
    let body = body.map(Value::to_string);
    let request = Request { method, path, token, body: body.as_deref(), ..Request::default() };
    let reply = http.send(request).await?;
    if !(200..300).contains(&reply.status) {
        let told = String::from_utf8_lossy(&reply.body);
        bail!("{method} {path} was answered {} {told}", reply.status);
    }
    if reply.body.is_empty() {
        return Ok(Value::Null);
    }
    Ok(serde_json::from_slice(&reply.body)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_begin_tomorrow_and_every_quarter_of_an_hour() {
        let instants = instants("2024-02-28T17:20:00Z".parse().expect("an instant"));
        assert_eq!(instants[1], "2024-02-29T00:15:00Z");
        assert_eq!(instants[plan::SLOTS as usize..], ["2025-02-23T00:00:00Z"]);
    }
}
