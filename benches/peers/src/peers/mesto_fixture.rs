//! The fixture in Mesto: a space with every desk, and every user registered and signed in.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use chrono::{DateTime, Days, NaiveTime, SecondsFormat, TimeDelta, Utc};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use serde_json::{Value, json};

use crate::http::{Http, Request};
use crate::plan::{Fixture, SLOTS};

const SLOT: TimeDelta = TimeDelta::minutes(15);
const DAYS_AHEAD: u32 = 366;
/// Open always, in slots of a quarter of an hour: room for many bookings.
const ROOMY: Shape = Shape {
    slug: "peers",
    slot_minutes: 15,
    hours: ["00:00", "24:00"],
};
const DESKS_PER_HALL: u32 = 50;
/// Passwords are hashed on the nodes' cores; more at a time would only queue there.
const REGISTER_AT_ONCE: usize = 8;
/// Tokens older than this are renewed between two cells; they are valid for a quarter of an hour.
const RENEW_AFTER: Duration = Duration::from_secs(5 * 60);

/// The settings of a space, apart from its desks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shape {
    pub(crate) slug: &'static str,
    pub(crate) slot_minutes: u32,
    /// When it opens and closes, on every day, in UTC.
    pub(crate) hours: [&'static str; 2],
}

/// The desks, sessions and slots from which bookings are built.
#[derive(Debug)]
pub(super) struct MestoFixture {
    /// The ids of the desks, in the order of their numbers.
    pub(super) desks: Vec<String>,
    sessions: Vec<Session>,
    /// The first slot of the calendar: tomorrow at midnight, UTC.
    first_slot: DateTime<Utc>,
    renewed: Instant,
}

struct Session {
    access: String,
    refresh: String,
}

impl std::fmt::Debug for Session {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("[redacted]")
    }
}

impl MestoFixture {
    /// Makes the space and the users, through the node at `address`, as the operator with this token.
    pub(super) async fn make(
        address: &str,
        operator: &str,
        fixture: &Fixture,
    ) -> anyhow::Result<Self> {
        ensure!(
            SLOT * i32::try_from(SLOTS)? <= TimeDelta::days(360),
            "slots beyond the window"
        );
        let mut http = Http::new(address);
        let desks = make_space(&mut http, operator, ROOMY, fixture.desks()).await?;
        let tomorrow = Utc::now().date_naive() + Days::new(1);
        Ok(Self {
            desks,
            sessions: sign_all_in(address, fixture.users()).await?,
            first_slot: tomorrow.and_time(NaiveTime::MIN).and_utc(),
            renewed: Instant::now(),
        })
    }

    /// The token of each user.
    pub(super) fn tokens(&self) -> Vec<String> {
        let tokens = self.sessions.iter().map(|session| session.access.clone());
        tokens.collect()
    }

    /// Gets new tokens where the old ones are old.
    pub(super) async fn renew_if_due(&mut self, address: &str) -> anyhow::Result<()> {
        if self.renewed.elapsed() < RENEW_AFTER {
            return Ok(());
        }
        let mut http = Http::new(address);
        for session in &mut self.sessions {
            let body = json!({ "refresh_token": session.refresh });
            let path = "/api/v1/sessions/refresh";
            let answer = send(&mut http, "POST", path, None, Some(&body)).await?;
            *session = session_of(&answer)?;
        }
        self.renewed = Instant::now();
        Ok(())
    }

    /// When each slot begins, as the API writes it; one more than there are slots.
    pub(super) fn instants(&self) -> Vec<String> {
        (0..=SLOTS.cast_signed())
            .map(|slot| (self.first_slot + SLOT * slot).to_rfc3339_opts(SecondsFormat::Secs, true))
            .collect()
    }
}

/// Creates a space, and returns its desk ids in the order of their numbers.
pub(crate) async fn make_space(
    http: &mut Http,
    operator: &str,
    shape: Shape,
    desks: u32,
) -> anyhow::Result<Vec<String>> {
    let path = format!("/api/v1/admin/spaces/{}", shape.slug);
    let document = space_document(shape, desks);
    send(http, "PUT", &path, Some(operator), Some(&document)).await?;
    let path = format!("/api/v1/spaces/{}", shape.slug);
    let space = send(http, "GET", &path, Some(operator), None).await?;
    let found = desks_of(&space)?;
    ensure!(
        u32::try_from(found.len())? == desks,
        "the space has {} desks",
        found.len()
    );
    Ok(found)
}

/// Registers `users` users, signs them in, and returns their tokens.
pub(crate) async fn tokens_of(address: &str, users: u32) -> anyhow::Result<Vec<String>> {
    let sessions = sign_all_in(address, users).await?;
    Ok(sessions.into_iter().map(|session| session.access).collect())
}

async fn sign_all_in(address: &str, users: u32) -> anyhow::Result<Vec<Session>> {
    let sessions = stream::iter(0..users).map(|user| async move {
        let session = sign_in(address, user).await;
        session.with_context(|| format!("user {user} could not be signed in"))
    });
    sessions.buffered(REGISTER_AT_ONCE).try_collect().await
}

async fn sign_in(address: &str, user: u32) -> anyhow::Result<Session> {
    let mut http = Http::new(address);
    let account = json!({
        "email": format!("peer-{user:04}@example.com"),
        "password": format!("for measuring only, {user}"),
    });
    send(&mut http, "POST", "/api/v1/users", None, Some(&account)).await?;
    let path = "/api/v1/sessions";
    session_of(&send(&mut http, "POST", path, None, Some(&account)).await?)
}

fn session_of(answer: &Value) -> anyhow::Result<Session> {
    let text = |name: &str| {
        let text = answer[name].as_str().map(str::to_owned);
        text.with_context(|| format!("the session has no {name}"))
    };
    Ok(Session {
        access: text("access_token")?,
        refresh: text("refresh_token")?,
    })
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
    let request = Request {
        method,
        path,
        token,
        body: body.as_deref(),
        ..Request::default()
    };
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

/// The space, as `PUT /admin/spaces/{slug}` takes it.
fn space_document(shape: Shape, desks: u32) -> Value {
    let halls: Vec<Value> = (0..desks.div_ceil(DESKS_PER_HALL))
        .map(|hall| hall_document(hall, desks))
        .collect();
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours: serde_json::Map<String, Value> = days
        .into_iter()
        .map(|day| (day.to_owned(), json!([shape.hours])))
        .collect();
    json!({
        "slug": shape.slug,
        "name": "Peers",
        "time_zone": "Etc/UTC",
        "slot_minutes": shape.slot_minutes,
        "opening_hours": hours,
        "closures": [],
        "rules": { "days_ahead": DAYS_AHEAD },
        "halls": halls,
    })
}

fn hall_document(hall: u32, desks: u32) -> Value {
    let first = hall * DESKS_PER_HALL;
    let last = (first + DESKS_PER_HALL).min(desks);
    let desks: Vec<Value> = (first..last)
        .map(|desk| {
            let place = desk - first;
            json!({
                "label": label(desk),
                "x": 60 + place % 10 * 120,
                "y": 60 + place / 10 * 120,
                "rotation": 0,
                "features": [],
                "active": true,
            })
        })
        .collect();
    json!({
        "name": format!("Hall {}", hall + 1),
        "plan": { "width": 1260, "height": 660, "walls": [], "labels": [] },
        "zones": [],
        "desks": desks,
    })
}

fn label(desk: u32) -> String {
    format!("P-{desk:04}")
}

/// The ids of the desks, in the order of their labels.
fn desks_of(space: &Value) -> anyhow::Result<Vec<String>> {
    let mut found = Vec::new();
    for hall in space["halls"]
        .as_array()
        .context("the space has no halls")?
    {
        for desk in hall["desks"].as_array().into_iter().flatten() {
            let text = |name: &str| desk[name].as_str().context("a desk without a name");
            found.push((text("label")?.to_owned(), text("id")?.to_owned()));
        }
    }
    found.sort();
    Ok(found.into_iter().map(|(_label, id)| id).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_begin_every_quarter_of_an_hour() {
        let fixture = MestoFixture {
            desks: Vec::new(),
            sessions: Vec::new(),
            first_slot: "2024-02-29T00:00:00Z".parse().expect("an instant"),
            renewed: Instant::now(),
        };
        let instants = fixture.instants();
        assert_eq!(instants[1], "2024-02-29T00:15:00Z");
        assert_eq!(instants[SLOTS as usize..], ["2025-02-23T00:00:00Z"]);
    }

    #[test]
    fn the_space_has_every_desk_once() {
        for desks in [1, 50, 51, 1_088] {
            let document = space_document(ROOMY, desks);
            let mut labels: Vec<String> = document["halls"]
                .as_array()
                .expect("halls")
                .iter()
                .flat_map(|hall| hall["desks"].as_array().expect("desks"))
                .map(|desk| desk["label"].as_str().expect("a label").to_owned())
                .collect();
            labels.dedup();
            let expected: Vec<String> = (0..desks).map(label).collect();
            assert_eq!(labels, expected);
        }
    }

    #[test]
    fn desks_come_in_the_order_of_their_labels() {
        let space = json!({ "halls": [
            { "desks": [{ "id": "dsk_b", "label": "P-0001" }] },
            { "desks": [{ "id": "dsk_a", "label": "P-0000" }] },
        ]});
        assert_eq!(desks_of(&space).expect("sound"), ["dsk_a", "dsk_b"]);
        assert!(desks_of(&json!({})).is_err());
    }
}
