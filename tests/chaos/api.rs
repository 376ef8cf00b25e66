//! The HTTP client: one attempt of one action, and the outcome that its response proves.

use std::time::Duration;

use mesto_testing::api::{Endpoint, Person};
use reqwest::{Method, Response};
use serde_json::{Value, json};

use crate::checker::history::{Action, BookingView, Id, Outcome, Refusal};
use crate::nodes::Cluster;

/// The desks and slots of one epoch. A slot is named by the hour that it starts at, counted
/// from 1970.
#[derive(Clone, Debug)]
pub(crate) struct Grid {
    pub(crate) desks: Vec<Id>,
    pub(crate) date: jiff::civil::Date,
    pub(crate) slots: Vec<u64>,
}

/// The slug of the space that everybody books in.
pub(crate) const SPACE: &str = "chaos";

/// The outcome of one attempt.
#[derive(Debug)]
pub(crate) enum Attempt {
    /// An answer that settles it.
    Settled(Option<u64>, Outcome),
    /// A promise that nothing happened; it may be tried again.
    NotApplied,
    /// The outcome is unknown.
    Unknown,
    /// An answer that a correct system never gives.
    Unexpected(String),
}

/// The parameters of one attempt.
pub(crate) struct Request<'a> {
    pub(crate) node: &'a Endpoint,
    pub(crate) person: &'a Person,
    pub(crate) grid: &'a Grid,
    pub(crate) action: &'a Action,
    /// The idempotency key as it is sent.
    pub(crate) key: Option<&'a str>,
    pub(crate) min_index: Option<u64>,
    /// Whether the answer may be any state of the node; the same as the action says, but in a
    /// planted bug.
    pub(crate) local: bool,
    pub(crate) timeout: Duration,
}

impl Request<'_> {
    pub(crate) async fn send(&self) -> Attempt {
        let (method, path, body) = self.shape();
        let state = match (self.local, path.contains('?')) {
            (false, _) => "",
            (true, false) => "?consistency=local",
            (true, true) => "&consistency=local",
        };
        let path = path + state;
        let token = Some(&*self.person.token);
        let mut request = self.node.request(method, &path, token, self.key, body.as_ref());
        if let Some(index) = self.min_index {
            request = request.header("Mesto-Min-Index", index);
        }
        match request.timeout(self.timeout).send().await {
            Ok(response) => self.conclude(response).await,
            Err(error) if error.is_connect() => Attempt::NotApplied,
            Err(_) => Attempt::Unknown,
        }
    }

    fn shape(&self) -> (Method, String, Option<Value>) {
        let place = |desk: &Id, slots: &[u64]| {
            let first = slots[0];
            let last = slots[slots.len() - 1];
            json!({ "desk": **desk, "starts_at": time(first), "ends_at": time(last + 1) })
        };
        match self.action {
            Action::Create { desk, slots, .. } => {
                (Method::POST, "/bookings".into(), Some(place(desk, slots)))
            }
            Action::Cancel { booking, .. } => {
                (Method::POST, format!("/bookings/{booking}/cancel"), Some(json!({})))
            }
            Action::Move { booking, desk, slots, .. } => {
                (Method::PATCH, format!("/bookings/{booking}"), Some(place(desk, slots)))
            }
            Action::Availability { .. } => {
                (Method::GET, format!("/spaces/{SPACE}/availability?date={}", self.grid.date), None)
            }
            Action::List { .. } => (Method::GET, "/bookings?status=active&limit=100".into(), None),
            Action::Get { booking, .. } => (Method::GET, format!("/bookings/{booking}"), None),
        }
    }

    async fn conclude(&self, response: Response) -> Attempt {
        let status = response.status();
        let index = response.headers().get("mesto-index");
        let index = index.and_then(|value| value.to_str().ok()).and_then(|text| text.parse().ok());
        let Ok(body) = response.json::<Value>().await else {
            return Attempt::Unknown;
        };
        let unexpected = || Attempt::Unexpected(format!("{status} {body} to {:?}", self.action));
        if status.is_success() {
            return self
                .outcome(&body)
                .map_or_else(unexpected, |outcome| Attempt::Settled(index, outcome));
        }
        let refused = |refusal| Attempt::Settled(index, Outcome::Refused(refusal));
        let text = |name: &str| body[name].as_str().unwrap_or_default();
        match (status.as_u16(), text("code")) {
            (409, "slot_taken") => match self.taken(&body) {
                Some(taken) => refused(Refusal::SlotTaken(taken)),
                None => unexpected(),
            },
            (409, "user_already_booked") => refused(Refusal::UserBooked),
            (409, "booking_cancelled") => refused(Refusal::BookingCancelled),
            (404, "not_found") => refused(Refusal::NotFound),
            (409, "stale_schedule") => Attempt::NotApplied,
            (408 | 429 | 503 | 504, _) => match text("outcome") {
                "not_applied" => Attempt::NotApplied,
                "unknown" => Attempt::Unknown,
                _ => unexpected(),
            },
            _ => unexpected(),
        }
    }

    fn outcome(&self, body: &Value) -> Option<Outcome> {
        match self.action {
            Action::Availability { .. } => self.free(body),
            Action::List { .. } => {
                let all: Option<Vec<BookingView>> =
                    body["items"].as_array()?.iter().map(view).collect();
                // Earlier epochs have been on other days; their slots are in other histories.
                let here = |view: &BookingView| {
                    view.slots.iter().any(|slot| self.grid.slots.contains(slot))
                };
                let items = all?.into_iter().filter(here).collect();
                Some(Outcome::Bookings { items, whole: body["next_cursor"].is_null() })
            }
            _ => view(body).map(Outcome::Booking),
        }
    }

    fn free(&self, body: &Value) -> Option<Outcome> {
        let slots: Option<Vec<u64>> =
            body["slots"].as_array()?.iter().map(|slot| hour(&slot["starts_at"])).collect();
        let slots = slots?;
        let mut free = Vec::new();
        for desk in body["desks"].as_array()? {
            let name: Id = desk["desk"].as_str()?.into();
            for number in desk["free"].as_array()? {
                let slot = slots.get(usize::try_from(number.as_u64()?).ok()?)?;
                free.push((name.clone(), *slot));
            }
        }
        Some(Outcome::Free(free))
    }

    /// Which of the wanted slots are in the way, as the answer says.
    fn taken(&self, body: &Value) -> Option<Vec<u64>> {
        let from = hour(&body["taken"]["starts_at"])?;
        let to = hour(&body["taken"]["ends_at"])?;
        let (Action::Create { slots, .. } | Action::Move { slots, .. }) = self.action else {
            return None;
        };
        let taken: Vec<u64> =
            slots.iter().copied().filter(|slot| (from..to).contains(slot)).collect();
        (!taken.is_empty()).then_some(taken)
    }
}

fn view(body: &Value) -> Option<BookingView> {
    let from = hour(&body["starts_at"])?;
    let to = hour(&body["ends_at"])?;
    Some(BookingView {
        booking: body["id"].as_str()?.into(),
        desk: body["desk"].as_str()?.into(),
        slots: (from..to).collect(),
        active: body["status"].as_str()? == "active",
        version: body["version"].as_u64()?,
    })
}

fn hour(value: &Value) -> Option<u64> {
    let time: jiff::Timestamp = value.as_str()?.parse().ok()?;
    u64::try_from(time.as_second() / 3_600).ok()
}

fn time(hour: u64) -> String {
    let seconds = i64::try_from(hour * 3_600).expect("hours of this century");
    jiff::Timestamp::from_second(seconds).expect("hours of this century").to_string()
}

/// The value of a node's metric without labels; nothing if the node does not answer now.
pub(crate) async fn metric(cluster: &Cluster, node: u64, name: &str) -> Option<f64> {
    let request = cluster.http.get(cluster.url(node, "/metrics"));
    let answer = request.timeout(Duration::from_secs(2)).send().await.ok()?;
    let text = answer.text().await.ok()?;
    let mut values = text.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    values.next()?.parse().ok()
}

/// The grid of epoch `number`: a day of its own.
pub(crate) fn grid(desks: &[Id], number: u64) -> anyhow::Result<Grid> {
    let days = i64::try_from(number)? + 2;
    let today = jiff::Timestamp::now().to_zoned_datetime(jiff::tz::TimeZone::UTC).date();
    let date = today.checked_add(jiff::Span::new().days(days))?;
    let midnight = date.to_zoned_datetime(jiff::tz::TimeZone::UTC)?.timestamp().as_second();
    let first = u64::try_from(midnight / 3_600)?;
    Ok(Grid { desks: desks.to_vec(), date, slots: (first..first + 24).collect() })
}
