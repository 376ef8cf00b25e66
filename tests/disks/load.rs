//! The workload: users who book and cancel without a pause, and record the responses.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use mesto_testing::api::{Endpoint, WrongAnswer};
use mesto_testing::processes::Cluster;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use crate::model::{Account, Booking, Bookings, Cell, Operation, Request, Status, doubles};
use crate::rng::Rng;

const DESKS: usize = 40;
/// A few cells that everybody wants.
const HOT_DESKS: usize = 3;
const HOT_SHARE: f64 = 0.2;
const CANCEL_SHARE: f64 = 0.25;
const DAYS: u64 = 300;
const DAY_S: i64 = 24 * 60 * 60;
/// How many answered requests each person repeats after a fault.
const REPEATED: usize = 3;
const ATTEMPTS: usize = 3;
const PAUSE: Duration = Duration::from_millis(20);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(8);
const SETTLE_PATIENCE: Duration = Duration::from_secs(20);

/// The outcome of a request.
enum Outcome {
    Done(String),
    Refused,
    /// The outcome is unknown, or a retry may succeed. The flag says whether the request may have
    /// taken effect.
    Open(bool),
}

struct Person {
    name: String,
    token: String,
    account: Account,
    asked: u64,
    rng: Rng,
}

/// Everybody, between two loads.
pub(crate) struct People {
    people: Vec<Person>,
    desks: Arc<Vec<String>>,
    first_s: i64,
}

/// A load that goes on until it is stopped.
pub(crate) struct Load {
    stop: Arc<AtomicBool>,
    tasks: JoinSet<anyhow::Result<Person>>,
}

impl People {
    /// Registers `count` people and makes a space for them.
    pub(crate) async fn prepare(
        nodes: &Cluster,
        count: usize,
        rng: &mut Rng,
    ) -> anyhow::Result<People> {
        let desks = nodes.try_space("house", DESKS).await?;
        let mut people = Vec::new();
        for number in 0..count {
            let name = format!("person-{number}");
            people.push(Person {
                token: nodes.try_person(&name).await?.token,
                name,
                account: Account::default(),
                asked: 0,
                rng: rng.fork(),
            });
        }
        let today_s = jiff::Timestamp::now().as_second() / DAY_S * DAY_S;
        Ok(People { people, desks: Arc::new(desks), first_s: today_s + 2 * DAY_S })
    }

    pub(crate) fn acknowledged(&self) -> usize {
        let accounts = self.people.iter().map(|person| &person.account);
        accounts.map(|account| account.acknowledged.len()).sum()
    }

    /// Sets everybody to work on the running nodes.
    pub(crate) fn begin(&mut self, nodes: &Cluster) -> Load {
        let stop = Arc::new(AtomicBool::new(false));
        let mut tasks = JoinSet::new();
        for person in self.people.drain(..) {
            let desks = Arc::clone(&self.desks);
            let stop = Arc::clone(&stop);
            tasks.spawn(person.work(nodes.endpoints(), desks, self.first_s, stop));
        }
        Load { stop, tasks }
    }

    /// Stops a load. Requests in flight may or may not get a response.
    pub(crate) async fn end(&mut self, mut load: Load) -> anyhow::Result<()> {
        load.stop.store(true, Ordering::SeqCst);
        while let Some(person) = load.tasks.join_next().await {
            self.people.push(person.context("a person broke")??);
        }
        self.people.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(())
    }

    /// Demands that the running nodes know everything that was acknowledged, no more than was asked
    /// for, and nothing twice; and that what was answered is answered in the same way again.
    pub(crate) async fn check(&mut self, nodes: &Cluster) -> anyhow::Result<()> {
        let nodes = nodes.endpoints();
        let mut everyone = Vec::new();
        for (number, person) in self.people.iter_mut().enumerate() {
            let listed = person.list(&nodes[number % nodes.len()], "").await?;
            fail_if_any(&person.account.contradictions(&listed))?;
            everyone.push(listed);
        }
        fail_if_any(&doubles(&everyone))?;
        for person in &mut self.people {
            fail_if_any(&person.repeat(&nodes).await?)?;
            fail_if_any(&person.settle(&nodes).await?)?;
        }
        Ok(())
    }

    /// Checks that a local read on one node agrees with the responses that each person received.
    pub(crate) async fn check_locally(&self, nodes: &Cluster, id: u64) -> anyhow::Result<()> {
        for person in &self.people {
            let listed = person.list(&nodes.endpoint(id), "&consistency=local").await?;
            fail_if_any(&person.account.contradictions(&listed))?;
        }
        Ok(())
    }
}

/// Parses the bookings of a page. Returns `None` if the page is malformed.
fn bookings_of(page: &Value) -> Option<Bookings> {
    let read = |item: &Value| {
        let status = match item["status"].as_str()? {
            "active" => Status::Active,
            "cancelled" => Status::Cancelled,
            _ => return None,
        };
        let starts_at: jiff::Timestamp = item["starts_at"].as_str()?.parse().ok()?;
        let cell =
            Cell { desk: item["desk"].as_str()?.to_owned(), starts_s: starts_at.as_second() };
        Some((item["id"].as_str()?.to_owned(), Booking { cell, status }))
    };
    page["items"].as_array()?.iter().map(read).collect()
}

/// Builds the error for an unexpected response. A node that cannot serve returns 500 or above, so a
/// lower status is a wrong answer.
fn unexpected(path: &str, status: u16, answer: &Value) -> anyhow::Error {
    let what = format!("{path} was answered {status}: {answer}");
    match status {
        ..500 => WrongAnswer(what).into(),
        _ => anyhow::Error::msg(what),
    }
}

/// To be called before anything else is asked: a damaged node is forgiven that it stops, but not
/// what it said before.
fn fail_if_any(found: &[String]) -> anyhow::Result<()> {
    let shown = &found[..found.len().min(10)];
    ensure!(
        found.is_empty(),
        WrongAnswer(format!(
            "{} contradictions of what was acknowledged, among them:\n  {}",
            found.len(),
            shown.join("\n  ")
        ))
    );
    Ok(())
}

impl Person {
    async fn work(
        mut self,
        nodes: Vec<Endpoint>,
        desks: Arc<Vec<String>>,
        first_s: i64,
        stop: Arc<AtomicBool>,
    ) -> anyhow::Result<Person> {
        while !stop.load(Ordering::SeqCst) {
            let operation = self.operation(&desks, first_s);
            self.asked += 1;
            let mut asked = Request {
                key: format!("{}-{}", self.name, self.asked),
                operation,
                may_have_happened: false,
            };
            let mut settled = false;
            for _ in 0..ATTEMPTS {
                let node = self.rng.pick(&nodes);
                settled = self.attempt(node, &mut asked).await?;
                if settled || stop.load(Ordering::SeqCst) {
                    break;
                }
                tokio::time::sleep(PAUSE).await;
            }
            if !settled {
                self.account.open.push(asked);
            }
        }
        Ok(self)
    }

    fn operation(&mut self, desks: &[String], first_s: i64) -> Operation {
        let free = |(_, booking): &(&String, &Booking)| booking.status == Status::Active;
        if self.rng.chance(CANCEL_SHARE) && !self.account.acknowledged.is_empty() {
            let at = self.rng.index(self.account.acknowledged.len());
            let mut from = self.account.acknowledged.iter().skip(at);
            if let Some((id, _)) = from.find(free) {
                return Operation::Cancel(id.clone());
            }
        }
        let (desks, hours) =
            if self.rng.chance(HOT_SHARE) { (&desks[..HOT_DESKS], 24) } else { (desks, DAYS * 24) };
        let hour = i64::try_from(self.rng.below(hours)).expect("a few thousand hours");
        Operation::Book(Cell {
            desk: self.rng.pick(desks).clone(),
            starts_s: first_s + hour * 60 * 60,
        })
    }

    /// Asks once, and notes the answer. Gives whether it is settled.
    async fn attempt(&mut self, node: &Endpoint, asked: &mut Request) -> anyhow::Result<bool> {
        match self.ask(node, asked).await? {
            Outcome::Done(id) => {
                self.account.done(asked, &id);
                if self.account.answered.len() >= REPEATED {
                    let at = self.rng.index(REPEATED);
                    self.account.answered.remove(at);
                }
                self.account.answered.push((asked.clone(), id));
                Ok(true)
            }
            Outcome::Refused => Ok(true),
            Outcome::Open(may_have_happened) => {
                asked.may_have_happened |= may_have_happened;
                Ok(false)
            }
        }
    }

    async fn ask(&self, node: &Endpoint, asked: &Request) -> anyhow::Result<Outcome> {
        let (path, body) = match &asked.operation {
            Operation::Book(cell) => {
                let starts_at = jiff::Timestamp::from_second(cell.starts_s)?.to_string();
                ("/bookings".to_owned(), json!({ "desk": cell.desk, "starts_at": starts_at }))
            }
            Operation::Cancel(id) => (format!("/bookings/{id}/cancel"), json!({})),
        };
        let token = Some(&*self.token);
        let key = Some(&*asked.key);
        let request = node.request(Method::POST, &path, token, key, Some(&body));
        let Ok((status, answer)) = send(request).await else {
            return Ok(Outcome::Open(true));
        };
        match status {
            200 | 201 => {
                let id = answer["id"].as_str().ok_or_else(|| unexpected(&path, status, &answer))?;
                Ok(Outcome::Done(id.to_owned()))
            }
            409 => Ok(Outcome::Refused),
            429 | 500.. => Ok(Outcome::Open(answer["outcome"] != "not_applied")),
            _ => Err(unexpected(&path, status, &answer)),
        }
    }

    /// All bookings of this person, as a node lists them.
    async fn list(&self, node: &Endpoint, more: &str) -> anyhow::Result<Bookings> {
        let mut all = Bookings::new();
        let mut cursor = String::new();
        loop {
            let path = format!("/bookings?limit=100{more}{cursor}");
            let request = node.request(Method::GET, &path, Some(&self.token), None, None);
            let (status, page) = send(request).await?;
            let listed = bookings_of(&page).filter(|_| status == 200);
            all.extend(listed.ok_or_else(|| unexpected(&path, status, &page))?);
            match page["next_cursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return Ok(all),
            }
        }
    }

    /// Sends some answered requests again: each must be answered with the same booking.
    async fn repeat(&mut self, nodes: &[Endpoint]) -> anyhow::Result<Vec<String>> {
        let mut found = Vec::new();
        for (asked, id) in self.account.answered.clone() {
            let deadline = Instant::now() + SETTLE_PATIENCE;
            loop {
                let node = self.rng.pick(nodes);
                match self.ask(node, &asked).await? {
                    Outcome::Done(again) if again == id => break,
                    Outcome::Open(_) if Instant::now() < deadline => {
                        tokio::time::sleep(PAUSE).await;
                    }
                    Outcome::Done(again) => {
                        found.push(format!("{asked:?} gave {id}, and {again} the second time"));
                        break;
                    }
                    Outcome::Refused | Outcome::Open(_) => {
                        found.push(format!("{asked:?} gave {id}, and was refused the second time"));
                        break;
                    }
                }
            }
        }
        Ok(found)
    }

    /// Asks again for everything that is open, until it is answered.
    async fn settle(&mut self, nodes: &[Endpoint]) -> anyhow::Result<Vec<String>> {
        let mut found = Vec::new();
        for mut asked in std::mem::take(&mut self.account.open) {
            let deadline = Instant::now() + SETTLE_PATIENCE;
            loop {
                let node = self.rng.pick(nodes);
                if self.attempt(node, &mut asked).await? {
                    break;
                }
                if Instant::now() > deadline {
                    found.push(format!("{asked:?} is never answered"));
                    break;
                }
                tokio::time::sleep(PAUSE).await;
            }
        }
        Ok(found)
    }
}

/// Sends a request, and returns the status and the body. A body that breaks off is an error, as a
/// failed connection is.
async fn send(request: RequestBuilder) -> reqwest::Result<(u16, Value)> {
    let response = request.timeout(REQUEST_TIMEOUT).send().await?;
    Ok((response.status().as_u16(), response.json().await?))
}
