//! The space and the sessions that a benchmark sets up through the API.
//!
//! `benches/peers` compiles this file too, so it uses nothing else of this package.

use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use serde_json::{Value, json};

/// Short slots, so that a user can book often: at most one booking per user and slot.
pub(crate) const SLOT_S: i64 = 15 * 60;
/// How many days of slots are used; below the booking window of the space, so that a run over
/// midnight stays inside it.
const DAYS: i64 = 360;
const DAYS_AHEAD: u32 = 366;
const DAY_S: i64 = 24 * 3_600;
/// The slots that a run may use.
pub(crate) const SLOTS: i64 = DAYS * DAY_S / SLOT_S;
pub(crate) const ALWAYS_OPEN: [&str; 2] = ["00:00", "24:00"];
const DESKS_PER_HALL: u64 = 50;
/// Passwords are hashed on the nodes' cores; more at a time would only queue there.
pub(crate) const REGISTER_AT_ONCE: usize = 8;

/// A client of the API.
pub(crate) trait Api {
    /// Returns the body of the response. An unsuccessful response is an error.
    async fn call(&self, method: &str, path: &str, body: Option<&Value>) -> anyhow::Result<Value>;
}

/// The number of the first slot of a run, counted from the epoch: tomorrow at midnight, UTC.
pub(crate) fn first_slot(now_s: i64) -> i64 {
    (now_s / DAY_S + 1) * DAY_S / SLOT_S
}

/// A space in UTC, with equal desks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Space<'a> {
    pub(crate) slug: &'a str,
    pub(crate) desks: u64,
    pub(crate) slot_s: i64,
    /// When it opens and closes, on every day.
    pub(crate) hours: [&'a str; 2],
    /// Whether each desk has a zone and a feature. The stores that Mesto is compared with know
    /// neither.
    pub(crate) is_furnished: bool,
}

impl Space<'_> {
    /// Creates the space or finds it again. Returns the ids of its halls, and those of its desks in
    /// the order of their labels.
    pub(crate) async fn put(
        &self,
        operator: &impl Api,
    ) -> anyhow::Result<(Vec<String>, Vec<String>)> {
        let Self { slug, desks, .. } = *self;
        let path = format!("/api/v1/admin/spaces/{slug}");
        operator
            .call("PUT", &path, Some(&self.document()))
            .await
            .context("the space under load could not be created")?;

        let path = format!("/api/v1/spaces/{slug}");
        let (halls, found) = halls_and_desks(&operator.call("GET", &path, None).await?)?;
        ensure!(
            found.len() as u64 == desks,
            "the space {slug} has {} desks instead of {desks}",
            found.len()
        );
        Ok((halls, found))
    }

    /// The space, as `PUT /admin/spaces/{slug}` takes it.
    fn document(&self) -> Value {
        let halls = (0..self.desks.div_ceil(DESKS_PER_HALL)).map(|hall| self.hall(hall));
        let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
        let hours = days.map(|day| (day, json!([self.hours])));
        json!({
            "slug": self.slug,
            "name": format!("Load, {} desks", self.desks),
            "time_zone": "Etc/UTC",
            "slot_minutes": self.slot_s / 60,
            "opening_hours": Value::from_iter(hours),
            "closures": [],
            "rules": { "days_ahead": DAYS_AHEAD },
            "halls": Value::from_iter(halls),
        })
    }

    fn hall(&self, hall: u64) -> Value {
        let first = hall * DESKS_PER_HALL;
        let zone = self.is_furnished.then_some("Load");
        let desks = (0..DESKS_PER_HALL.min(self.desks - first)).map(|place| {
            json!({
                "label": format!("L-{:04}", first + place + 1),
                "x": 60 + place % 10 * 120,
                "y": 60 + place / 10 * 120,
                "rotation": 0,
                "zone": zone,
                "features": Value::from_iter(self.is_furnished.then_some("monitor")),
                "active": true,
            })
        });

        json!({
            "name": format!("Hall {}", hall + 1),
            "plan": { "width": 1260, "height": 660, "walls": [], "labels": [] },
            "zones": Value::from_iter(zone.map(|name| json!({ "name": name, "kind": "quiet" }))),
            "desks": Value::from_iter(desks),
        })
    }
}

fn text(object: &Value, name: &str) -> anyhow::Result<String> {
    object[name].as_str().map(str::to_owned).with_context(|| format!("the response has no {name}"))
}

fn halls_and_desks(space: &Value) -> anyhow::Result<(Vec<String>, Vec<String>)> {
    let mut halls = Vec::new();
    let mut desks = Vec::new();
    for hall in space["halls"].as_array().context("the space has no halls")? {
        halls.push(text(hall, "id")?);
        for desk in hall["desks"].as_array().into_iter().flatten() {
            desks.push((text(desk, "label")?, text(desk, "id")?));
        }
    }

    desks.sort();
    Ok((halls, desks.into_iter().map(|(_label, id)| id).collect()))
}

/// The tokens of a session.
#[derive(Clone)]
pub(crate) struct Tokens {
    pub(crate) access: String,
    refresh: String,
    due_at: Instant,
}

impl Tokens {
    /// Reads the response to a sign-in or a refresh.
    pub(crate) fn of(session: &Value) -> anyhow::Result<Self> {
        let lifetime = Duration::from_secs(session["expires_in"].as_u64().unwrap_or(300));
        Ok(Self {
            access: text(session, "access_token")?,
            refresh: text(session, "refresh_token")?,
            due_at: Instant::now() + lifetime / 2,
        })
    }

    /// Whether half of their life is over.
    pub(crate) fn are_due(&self) -> bool {
        Instant::now() >= self.due_at
    }

    /// Gets the next tokens. Doing so twice with the same ones ends the session.
    pub(crate) async fn refresh(&self, api: &impl Api) -> anyhow::Result<Self> {
        let body = json!({ "refresh_token": self.refresh });
        let session = api.call("POST", "/api/v1/sessions/refresh", Some(&body)).await?;
        Self::of(&session)
    }
}

impl std::fmt::Debug for Tokens {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("[redacted]")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_space_has_every_desk_once() {
        for desks in [1, 50, 51, 1_088] {
            let space = Space {
                slug: "load",
                desks,
                slot_s: SLOT_S,
                hours: ALWAYS_OPEN,
                is_furnished: true,
            };
            let document = space.document();
            let labels = document["halls"]
                .as_array()
                .expect("halls")
                .iter()
                .flat_map(|hall| hall["desks"].as_array().expect("desks"))
                .map(|desk| desk["label"].as_str().expect("a label"));
            let expected = (1..=desks).map(|number| format!("L-{number:04}"));
            assert_eq!(Vec::from_iter(labels), Vec::from_iter(expected));
        }
    }

    #[test]
    fn desks_come_in_the_order_of_their_labels() {
        let space = json!({ "halls": [
            { "id": "hal_2", "desks": [{ "id": "dsk_b", "label": "L-0002" }] },
            { "id": "hal_1", "desks": [{ "id": "dsk_a", "label": "L-0001" }] },
        ]});
        let (halls, desks) = halls_and_desks(&space).expect("sound");
        assert_eq!(halls, ["hal_2", "hal_1"]);
        assert_eq!(desks, ["dsk_a", "dsk_b"]);
        assert!(halls_and_desks(&json!({})).is_err());
    }
}
