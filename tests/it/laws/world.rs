//! One node with its spaces and people, the log of calls, and the random choices among them.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Display,
    sync::Arc,
};

use jiff::{Timestamp, ToSpan, civil::Date, tz::TimeZone};
use mesto_booking::model::{Booking, Desk, Role, Space, User};
use mesto_booking::query::{BookingFilter, MAX_PAGE_ITEMS};
use mesto_booking::values::ids::index_of;
use mesto_booking::values::{HOUR_MS, SpaceId, UserId};
use mesto_booking::{Instant, Interval, query};
use mesto_service::shared::{Clock, Limits, Replica};
use serde_json::{Value, json};

use super::{
    Checked, Law, administration,
    charges::Taken,
    coverage::{Coverage, RecordingReplica},
    emails::Inbox,
    features::{self, Feature},
    managers::Invitation,
    rights::Credential,
    terms::{self, History},
};
use crate::{
    api::fixture::{Fixture, OPERATOR, PASSWORD, Response, other},
    rng::Rng,
};

/// Saturday, 28 March 2026, 07:40 in Berlin. The clocks change in the next night, and then a week
/// and a month end.
const START_MS: u64 = 1_774_680_000_000;

/// The administrator and the front desk of the main space.
pub(super) const STAFF: [&str; 2] = ["ada", "fred"];
/// The members who book. Carl has not verified his address.
pub(super) const MEMBERS: [&str; 3] = ["anna", "boris", "carl"];
/// A member who only looks.
pub(super) const VISITOR: &str = "zoe";

pub(super) type Name = &'static str;

pub(super) struct World {
    pub(super) app: Fixture,
    pub(super) features: BTreeSet<Feature>,
    pub(super) coverage: Coverage,
    /// The random numbers of the present step.
    pub(super) rng: Rng,
    /// The calls that changed something, or tried to.
    pub(super) log: Vec<String>,
    pub(super) inbox: Inbox,
    /// For each log entry of a call, the first one of that call.
    first_entries: BTreeMap<u64, u64>,
    /// The bookings as an integrator knows them, by id.
    pub(super) mirror: BTreeMap<String, Value>,
    pub(super) copy: super::copies::Mirror,
    pub(super) credentials: Vec<Credential>,
    pub(super) invitations: Vec<Invitation>,
    pub(super) history: History,
    /// The charges as they were before the present step.
    pub(super) taken: Taken,
    /// Whether the present step imports or changes terms, which may cause overage that no allowance
    /// permits.
    pub(super) may_add_excess: bool,
    /// The bookings that were pending before the present step.
    pub(super) pending: Vec<Booking>,
    people: BTreeMap<Name, (UserId, String)>,
    /// The seed of each step, by the first log index that it could write.
    steps: BTreeMap<u64, u64>,
}

pub(super) fn email(name: &str) -> String {
    format!("{name}@example.com")
}

pub(super) fn rfc3339(at: Instant) -> String {
    timestamp(at).to_string()
}

pub(super) fn timestamp(at: Instant) -> Timestamp {
    Timestamp::from_millisecond(at.as_ms().cast_signed()).expect("a time of this century")
}

pub(super) fn instant(at: Timestamp) -> Instant {
    Instant::from_ms(at.as_millisecond().cast_unsigned())
}

pub(super) fn span(interval: Interval) -> Value {
    json!({"starts_at": rfc3339(interval.starts()), "ends_at": rfc3339(interval.ends())})
}

/// The members of two JSON objects.
pub(super) fn merged(mut object: Value, more: Value) -> Value {
    if let (Value::Object(object), Value::Object(more)) = (&mut object, more) {
        object.extend(more);
    }
    object
}

pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// A node whose tokens outlast the longest wait, and whose emails are not rate limited.
pub(super) fn node(coverage: &Coverage) -> Fixture {
    let limits = Limits {
        access_token_s: 90 * 86_400,
        refresh_token_s: 90 * 86_400,
        emails_unverified: u32::MAX,
        ..Limits::default()
    };
    let app =
        Fixture::through(limits, |replica| Arc::new(RecordingReplica(replica, coverage.clone())));
    app.clock.set_ms(START_MS);
    app
}

impl World {
    pub(super) async fn new(features: BTreeSet<Feature>, coverage: &Coverage) -> Self {
        let mut world = Self {
            app: node(coverage),
            features,
            coverage: coverage.clone(),
            rng: Rng::new(0, "step"),
            log: Vec::new(),
            inbox: Inbox::default(),
            first_entries: BTreeMap::new(),
            mirror: BTreeMap::new(),
            copy: super::copies::Mirror::default(),
            credentials: Vec::new(),
            invitations: Vec::new(),
            history: History::default(),
            taken: Taken::new(),
            may_add_excess: false,
            pending: Vec::new(),
            people: BTreeMap::new(),
            steps: BTreeMap::new(),
        };
        for name in STAFF.into_iter().chain(MEMBERS).chain([VISITOR]) {
            world.app.register(&email(name)).await;
            world.sign_in(name).await;
        }
        administration::set_up(&mut world).await.expect("the setup breaks no law");
        terms::follow(&mut world);
        world.log.clear();
        world
    }

    pub(super) async fn sign_in(&mut self, name: Name) {
        let body = json!({"email": email(name), "password": PASSWORD});
        let session = self.app.send(other("POST", "/api/v1/sessions").json(&body)).await.body;
        if let Ok(id) = text(&session["user"]["id"]).parse() {
            self.people.insert(name, (id, text(&session["access_token"]).to_owned()));
        }
    }

    pub(super) fn begin_step(&mut self, seed: u64) {
        self.rng = Rng::new(seed, "step");
        self.may_add_excess = false;
        self.steps.insert(self.index() + 1, seed);
    }

    pub(super) fn index(&self) -> u64 {
        *Replica::applied(&*self.app.replica).borrow()
    }

    /// The token of a person or of the operator. Any other name is taken for a token itself.
    pub(super) fn token<'a>(&'a self, who: &'a str) -> &'a str {
        match self.people.get(who) {
            Some((_, token)) => token,
            None if who == "operator" => OPERATOR,
            None => who,
        }
    }

    /// Sends a request such as `POST /bookings`, without logging it.
    pub(super) async fn ask(
        &self,
        who: &str,
        request: impl Display,
        body: &Value,
    ) -> Checked<Response> {
        let request = request.to_string();
        let (method, path) = request.split_once(' ').expect("a method and a path");
        let mut call = other(method, &format!("/api/v1{path}"));
        if !who.is_empty() {
            call = call.token(self.token(who));
        }
        if !body.is_null() {
            call = call.json(body);
        }
        let response = self.app.send(call).await;
        let holds = !response.status.is_server_error();
        Law::NoServerError.require(
            holds,
            "a server error",
            (who, request, body.to_string(), &response.text),
        )?;
        Ok(response)
    }

    pub(super) async fn get(&self, who: &str, path: impl Display) -> Checked<Response> {
        self.ask(who, format!("GET {path}"), &Value::Null).await
    }

    pub(super) async fn call(
        &mut self,
        who: &str,
        request: impl Display,
        body: Value,
    ) -> Checked<Response> {
        let first = self.index() + 1;
        let response = self.ask(who, &request, &body).await?;
        self.first_entries.extend((first..=self.index()).map(|index| (index, first)));
        let status = response.status.as_u16();
        let answer = &response.body;
        let id = text(&answer["id"]);
        let code = text(&answer["code"]);
        self.log.push(format!("{who}: {request} {body} -> {status} {id}{code}"));
        Ok(response)
    }

    /// The first log entry of the call that has caused an email, or else the email's own entry.
    pub(super) fn action_of(&self, email: &mesto_service::use_cases::Email) -> u64 {
        let id = email.id.split(['.', '-']).next().expect("an id");
        let (index, _) = id.parse::<mesto_booking::values::EmailId>().expect("an id").origin();
        *self.first_entries.get(&index).unwrap_or(&index)
    }

    pub(super) fn has(&self, feature: Feature) -> bool {
        self.features.contains(&feature)
    }

    pub(super) fn now(&self) -> Instant {
        Instant::from_ms(self.app.clock.now_ms())
    }

    /// Moves the clock, and fires each timer on time, since a late one would mean an outage.
    pub(super) async fn wait_until(&mut self, until: Instant) {
        let next_due = |app: &Fixture| app.look(|store| query::head(store).next_due);
        while let Some(due) = next_due(&self.app).filter(|due| *due <= until) {
            self.app.clock.set_ms(due.max(self.now()).as_ms());
            self.app.service.fire_due_timers().await;
        }
        self.app.clock.set_ms(until.max(self.now()).as_ms());
        self.log.push(format!("the time is {}", rfc3339(self.now())));
    }

    pub(super) fn time_zone(&self) -> TimeZone {
        TimeZone::get(features::time_zone(&self.features)).expect("a time zone")
    }

    pub(super) fn date_of(&self, at: Instant) -> Date {
        timestamp(at).to_zoned_datetime(self.time_zone()).date()
    }

    pub(super) fn user(&self, name: &str) -> User {
        let user = self.app.look(|store| query::user(store, self.people[name].0));
        user.expect("an account stays, even if it is erased")
    }

    pub(super) fn name_of(&self, user: UserId) -> Option<Name> {
        let found = self.people.iter().find(|(_, (id, _))| *id == user);
        found.map(|(name, _)| *name)
    }

    pub(super) fn space(&self) -> Space {
        let space = self.app.look(|store| query::space_by_id_or_slug(store, "spree"));
        space.expect("the main space")
    }

    /// The desks of both spaces.
    pub(super) fn desks(&self) -> Vec<Desk> {
        self.app.look(|store| {
            let spaces = query::spaces(store, None, 2).items;
            let desks = spaces.iter().flat_map(|space| query::desks_of_space(store, space.id));
            desks.collect()
        })
    }

    pub(super) fn bookings(&self) -> Vec<Booking> {
        bookings_of(&self.app)
    }

    pub(super) fn pick_member(&mut self) -> Name {
        MEMBERS[self.rng.index(MEMBERS.len())]
    }

    pub(super) fn pick_staff(&mut self) -> Name {
        STAFF[self.rng.index(STAFF.len())]
    }

    pub(super) fn pick_desk(&mut self) -> Desk {
        let desks = self.desks();
        self.rng.pick(&desks).clone()
    }

    /// Mostly a few hours of the next days; sometimes the running hour, or a whole day's opening
    /// hours.
    pub(super) fn pick_interval(&mut self) -> Interval {
        let days = *self.rng.pick(&[0, 0, 0, 1, 1, 2, 3, 4]);
        let date = self.date_of(self.now()) + days.days();
        let kind = self.rng.below(12);
        let hour = self.rng.between(8, 19);
        let hours = self.rng.between(1, 4);
        let at = |hour: u64| {
            let time = date.at(hour.try_into().expect("an hour"), 0, 0, 0);
            instant(time.to_zoned_datetime(self.time_zone()).expect("a time").timestamp())
        };
        let running = self.now().minus_ms(self.now().as_ms() % HOUR_MS);
        let (starts, hours) = match kind {
            0 => (at(8), 12),
            1 => (running, hours),
            2 | 3 => (running.plus_ms(HOUR_MS), hours),
            4 => (at(hour + 4), hours),
            _ => (at(hour), hours),
        };
        Interval::new(starts, starts.plus_ms(hours * HOUR_MS)).expect("in order")
    }

    /// One of the wanted bookings. Each is ranked by the step that made it, so removing other steps
    /// does not change the choice.
    pub(super) fn pick_booking(&mut self, wanted: impl Fn(&Booking) -> bool) -> Option<Booking> {
        let salt = self.rng.next();
        let rank = |booking: &Booking| {
            let made = self.steps.range(..=index_of(booking.id.number())).next_back();
            let seed = made.map_or(0, |(_, seed)| *seed);
            let ordinal = booking.id.number() % 64;
            (seed.wrapping_add(ordinal) ^ salt).wrapping_mul(0x9e37_79b9_7f4a_7c15)
        };
        self.bookings().into_iter().filter(wanted).min_by_key(rank)
    }

    /// A booking that has its desk and has not ended, and somebody who may change it.
    pub(super) fn pick_open_booking(&mut self) -> Option<(Booking, Name)> {
        let now = self.now();
        let booking = self.pick_booking(|it| it.is_active() && it.interval.ends() > now)?;
        let is_by_staff = self.rng.one_in(4);
        let staff = self.pick_staff();
        let who = if is_by_staff { staff } else { self.name_of(booking.user)? };
        let is_allowed =
            self.user(who).is_active() && (!is_by_staff || self.manages(who, &booking));
        is_allowed.then_some((booking, who))
    }

    pub(super) fn manages(&self, who: &str, booking: &Booking) -> bool {
        self.manages_space(who, booking.space)
    }

    pub(super) fn manages_space(&self, who: &str, space: SpaceId) -> bool {
        let user = self.user(who);
        user.is_admin() || user.role == Role::FrontDesk(space)
    }
}

/// All bookings of a node, with the cancelled ones.
pub(super) fn bookings_of(app: &Fixture) -> Vec<Booking> {
    app.look(|store| {
        let mut all = Vec::new();
        let mut before = None;
        loop {
            let page = query::bookings_newest(
                store,
                &BookingFilter::default(),
                before,
                MAX_PAGE_ITEMS,
                Instant::EPOCH,
            );
            all.extend(page.items);
            before = page.next;
            if before.is_none() {
                return all;
            }
        }
    })
}
