//! Meetings and changes of a series, each in an annex with two rooms.
//!
//! `audit/meetings.rs` checks the outcome.

use serde_json::{Value, json};

use super::annex::{Annex, SLOT, call, post};
use super::identity::text;
use super::responses::hour;
use super::state::Received;
use super::{Client, PATIENCE_MS, instant, view};
use crate::http::Request;
use crate::machine::routes;

const CHECK: &str = "meetings";

impl Client {
    pub(super) async fn meeting_story(&mut self, story: u64) -> Option<()> {
        let ended = match story {
            0 => self.decide_requests().await,
            1 => self.request_as_outsider().await,
            2 => self.receive_attendees_and_visitors().await,
            3 => self.use_devices().await,
            _ => self.keep_series().await,
        };
        // Several steps share a kind of command, so the count of commands would not miss them.
        if ended.is_none() && self.clients.plan.is_tour {
            self.clients.shared.fail(CHECK, format!("story {story} ended early without a fault"));
        }
        ended
    }

    /// One request stays pending and one is left to expire. The others are decided, one of them
    /// both ways at once.
    async fn decide_requests(&mut self) -> Option<()> {
        let question =
            json!({"key": "purpose", "label": "Purpose", "type": "text", "required": true});
        let Annex { slug, desks, .. } =
            self.rooms(json!({"approval": true, "questions": [question]})).await?;
        let (_, as_staff) = self.front_desk(&slug).await?;
        let (_, token) = self.somebody("requester").await?;
        let request = |slot| {
            let body = json!({"desk": desks[0], "starts_at": instant(slot), "answers": {"purpose": "Review"}});
            post("bookings", body).token(&token)
        };
        let act =
            |id: &str, verb: &str| call("POST", &format!("bookings/{id}/{verb}")).token(&as_staff);
        let now = hour(&self.body_of(request(SLOT)).await?["created_at"])?;
        let soon = self.id_of(request(now + 1)).await?;
        if self.body_of(act(&soon, "arrival")).await.is_some() {
            self.clients.shared.fail(CHECK, format!("{soon} was checked in without approval"));
        }

        let id = self.id_of(request(SLOT + 1)).await?;
        self.body_of(act(&id, "approve")).await?;
        self.switch();
        let later = json!({"starts_at": instant(SLOT + 2)});
        self.body_of(call("PATCH", &format!("bookings/{id}")).body(later).token(&token)).await?;
        // Staff try to take the approved time, before and after the change is decided. The audit
        // finds it if they get it.
        let take = post("bookings", json!({"desk": desks[0], "starts_at": instant(SLOT + 1)}))
            .token(&as_staff);
        self.body_of(take.clone()).await;
        if self.takes_step() {
            self.body_of(act(&id, "decline").body(json!({"reason": "Closed"}))).await?;
            self.body_of(take).await;
        }

        // A waitlist entry keeps its answers until a group gives the room up.
        let answers = json!({"purpose": "Audit"});
        let group = json!({"starts_at": instant(SLOT + 4), "seats": [{"desk": desks[0]}], "answers": answers});
        let group = self.id_of(post("bookings/group", group).token(&as_staff)).await?;
        let wait = json!({"desk": desks[0], "starts_at": instant(SLOT + 4), "answers": answers});
        self.body_of(post("waitlist", wait).token(&token)).await?;
        self.switch();
        self.body_of(act(&format!("groups/{group}"), "cancel")).await?;

        let series = json!({"desk": desks[1], "starts_at": instant(SLOT + 6), "rrule": "FREQ=WEEKLY;COUNT=2", "answers": answers});
        let series = self.id_of(post("bookings/series", series).token(&token)).await?;
        self.body_of(act(&format!("series/{series}"), "approve")).await?;

        let id = self.id_of(request(SLOT + 3)).await?;
        self.race([act(&id, "approve"), act(&id, "decline")]).await.map(drop)
    }

    /// Two outsiders confirm requests for the same time at once. The winner's may be approved and
    /// withdrawn. A third checks in.
    async fn request_as_outsider(&mut self) -> Option<()> {
        let check_in = json!({"opens_minutes_before": 120, "release_minutes_after": 10});
        let Annex { slug, desks, .. } =
            self.rooms(json!({"public_requests": true, "check_in": check_in})).await?;
        // One room is open to the public by the space's rule, and the other by its own.
        let own = json!({"public_requests": true, "description": "By the river"});
        self.order(call("PATCH", &format!("admin/desks/{}", desks[1])).body(own)).await?;
        let links = [
            self.ask_for(&slug, &desks[0], SLOT).await?,
            self.ask_for(&slug, &desks[0], SLOT).await?,
        ];
        let confirm = |number: usize| post("requests/confirm", links[number].clone());
        let winner = self.race([0, 1].map(confirm)).await?;
        self.switch();
        let made = self.body_of(confirm(winner)).await?;
        let id = text(&made, "id");
        if self.takes_step() {
            self.order(call("POST", &format!("bookings/{id}/approve"))).await?;
        }
        if self.takes_step() {
            self.body_of(post("requests/withdraw", links[winner].clone())).await?;
        }
        let link = self.ask_for(&slug, &desks[1], hour(&made["created_at"])? + 1).await?;
        let id = self.id_of(post("requests/confirm", link.clone())).await?;
        self.order(call("POST", &format!("bookings/{id}/approve"))).await?;
        self.body_of(post("requests/check-in", link)).await.map(drop)
    }

    /// A new outsider asks for a room. Returns the body with the token of their link.
    async fn ask_for(&mut self, slug: &str, desk: &str, slot: u64) -> Option<Value> {
        let email = format!("outsider-{}@example.org", self.key());
        let body =
            json!({"desk": desk, "starts_at": instant(slot), "name": "Outsider", "email": email});
        self.poll(post(&format!("spaces/{slug}/requests"), body), |_| true).await?;
        Some(json!({"token": self.request_token(&email)?}))
    }

    /// Attendees are replaced, arrive and decline. One of them has visitors, and may delete their
    /// account.
    async fn receive_attendees_and_visitors(&mut self) -> Option<()> {
        let Annex { slug, desks, .. } = self.rooms(json!({})).await?;
        // An unverified organiser can email outsiders only as staff.
        let (organiser, token) = self.front_desk(&slug).await?;
        let (member, as_member) = self.somebody("attendee").await?;
        let meeting = |slot, other: Value| json!({"desk": desks[0], "starts_at": instant(slot), "attendees": [{"email": member}, other]});
        let first = meeting(SLOT, json!({"name": "Client"}));
        let path = format!("bookings/{}", self.id_of(post("bookings", first).token(&token)).await?);
        let moved = meeting(SLOT + 1, json!({"email": "client@example.org"}));
        self.body_of(call("PATCH", &path).body(moved).token(&token)).await?;
        self.body_of(call("POST", &format!("{path}/attendees/2/check-in")).token(&token)).await?;
        self.switch();
        self.body_of(call("DELETE", &format!("{path}/attendance")).token(&as_member)).await?;

        for (host, method, verb) in [
            (&organiser, "POST", "/check-in"),
            (&organiser, "DELETE", ""),
            (&member, "POST", "/check-in"),
        ] {
            let visitor = json!({"name": "Courier", "host": host, "expected_at": instant(SLOT)});
            let expect = post(&format!("spaces/{slug}/visitors"), visitor);
            let id = self.id_of(expect.token(&token)).await?;
            self.body_of(call(method, &format!("visitors/{id}{verb}")).token(&token)).await?;
        }

        // A series with attendees gets a new time and end, and its room a feed.
        let mut series = meeting(SLOT + 3, json!({"email": "client@example.org"}));
        (series["rrule"], series["description"]) = ("FREQ=WEEKLY;COUNT=2".into(), "Agenda".into());
        let series = format!(
            "bookings/series/{}",
            self.id_of(post("bookings/series", series).token(&token)).await?
        );
        self.switch();
        let change = json!({"start_time": "14:00", "until": instant(SLOT + 14 * 24)[..10]});
        let changed = self.body_of(call("PATCH", &series).body(change).token(&token)).await?;
        let date = &changed["bookings"][0]["id"];
        self.body_of(Request::new("POST", routes::ACCEPT).body(json!([as_member, changed["id"]])))
            .await?;
        let link = self.body_of(Request::new("POST", routes::LINK).body(date.clone())).await?;
        self.switch();
        self.body_of(post(
            "attendance",
            json!({"token": link, "response": "declined", "booking": date}),
        ))
        .await?;
        self.body_of(call("POST", &format!("desks/{}/calendar-token", desks[0])).token(&as_member))
            .await?;

        // An older format refuses this, which must not keep the account from being deleted.
        let waited = self.wait_with_attendees(&desks, &token, &member).await;
        if self.takes_step() {
            self.body_of(call("DELETE", "me").token(&as_member)).await?;
        }
        waited
    }

    /// Two waitlist entries list a member and an outsider. One stays, and the other gets a hold
    /// that is confirmed.
    async fn wait_with_attendees(
        &mut self,
        rooms: &[String],
        as_staff: &str,
        member: &str,
    ) -> Option<()> {
        let (_, token) = self.somebody("waiting").await?;
        let join = |room: &str, slot| {
            let body = json!({
                "desk": room, "starts_at": instant(slot), "hold": true, "title": "Board",
                "attendees": [{"email": member}, {"email": "client@example.org"}],
            });
            post("waitlist", body).token(&token)
        };
        self.body_of(join(&rooms[0], SLOT + 1)).await?;

        let obstacle = json!({"desk": rooms[1], "starts_at": instant(SLOT + 2)});
        let obstacle = self.id_of(post("bookings", obstacle).token(as_staff)).await?;
        let entry = self.id_of(join(&rooms[1], SLOT + 2)).await?;
        self.body_of(call("POST", &format!("bookings/{obstacle}/cancel")).token(as_staff)).await?;

        self.switch();
        let confirm = call("POST", &format!("waitlist/{entry}/confirm")).token(&token);
        let id = self.id_of(confirm).await?;
        let booking = self.body_of(call("GET", &format!("bookings/{id}")).token(&token)).await?;
        if booking["title"] != "Board" || booking["attendees"].as_array()?.len() != 2 {
            self.clients.shared.fail(CHECK, format!("a waitlist entry became {booking}"));
        }
        Some(())
    }

    /// A display is paired and each of its buttons is pressed. A door lets the people of a meeting
    /// in, and is revoked.
    async fn use_devices(&mut self) -> Option<()> {
        let Annex { slug, desks, .. } = self.rooms(json!({})).await?;
        let create = |kind: &str| {
            post("admin/devices", json!({"name": "Device", "kind": kind, "space": slug}))
        };
        let path_of = |device: &Value| format!("admin/devices/{}", text(device, "id"));
        let path = path_of(&self.order(create("display")).await?.body);
        self.order(call("PATCH", &path).body(json!({"desks": desks}))).await?;
        let offer = self.order(call("POST", &format!("{path}/pairing"))).await?.body;
        let pair = Request::new("POST", routes::PAIR).body(offer["code"].clone());
        let display = self.body_of(pair.clone()).await?;
        self.switch();
        if self.body_of(pair).await.is_some() {
            self.clients.shared.fail(CHECK, "a pairing code worked twice");
        }
        let press =
            |button: &str| Request::new("POST", routes::PRESS).body(json!([display, button]));
        for button in ["Book", "Undo", "Book", "Extend", "End"] {
            self.body_of(press(button)).await?;
            self.switch();
        }

        let (member, token) = self.somebody("entering").await?;
        let door = self.order(create("door")).await?.body;
        let now = hour(&door["created_at"])?;
        let attendee = "client@example.org";
        let meeting = json!({"desk": desks[1], "starts_at": instant(now), "attendees": [{"email": attendee}]});
        self.body_of(post("bookings", meeting).token(&token)).await?;
        if self.takes_step() {
            self.body_of(press("CheckIn")).await?;
        }
        let enter = |email: &str| {
            post(&format!("spaces/{slug}/entries"), json!({"email": email}))
                .token(&text(&door, "token"))
        };
        for email in [member.as_str(), attendee] {
            self.body_of(enter(email)).await.filter(|it| it["allowed"] == true)?;
        }
        self.order(call("DELETE", &path_of(&door))).await?;
        self.expect_refusal(enter(&member), "unauthenticated", "a revoked door").await
    }

    async fn keep_series(&mut self) -> Option<()> {
        self.change_monthly_series().await?;
        self.roll_series_on().await
    }

    /// A weekly meeting rolls on when the booking window grows, and skips a closed date. Its move and
    /// its cancellation are undone, and the date returns when the space opens after all. Then it is
    /// handed to a teammate.
    async fn roll_series_on(&mut self) -> Option<()> {
        let Annex { slug, desks, .. } = self.rooms(json!({"days_ahead": 7})).await?;
        let (organiser, token) = self.somebody("weekly").await?;
        let weeks = [0, 7, 14, 21].map(|days| SLOT + days * 24);
        let attendees = json!([{"email": "client@example.org"}]);
        let series = json!({
            "desk": desks[0], "starts_at": instant(weeks[0]), "rrule": "FREQ=WEEKLY;COUNT=4",
            "rolling": true, "attendees": attendees,
        });
        let id = self.id_of(post("bookings/series", series).token(&token)).await?;
        let path = format!("bookings/series/{id}");

        let closed = &instant(weeks[2])[..10];
        let wider = json!({"rules": {"days_ahead": 60}, "closures": [{"date": closed}]});
        self.order(call("PATCH", &format!("admin/spaces/{slug}")).body(wider)).await?;
        let is_whole = |series: &Value| series["booked_until"] == instant(weeks[3])[..10];
        let rolled = self.poll(call("GET", &path).token(&token), is_whole).await?;

        self.switch();
        let first = format!("bookings/{}/undo", rolled["bookings"][0]["id"].as_str()?);
        self.body_of(call("PATCH", &path).body(json!({"start_time": "15:00"})).token(&token))
            .await?;
        self.body_of(post(&first, json!({})).token(&token)).await?;
        self.body_of(post(&format!("{path}/cancel"), json!({})).token(&token)).await?;
        self.body_of(post(&format!("{path}/restore"), json!({})).token(&token)).await?;

        // The closed date is undecided again, until the leader has tried it.
        let back = self.poll(call("GET", &path).token(&token), is_whole).await?;

        let dates = back["bookings"].as_array()?.iter().filter_map(view);
        let expected = [weeks[0], weeks[1], weeks[3]].map(|slot| (slot, true));
        if !dates.map(|date| (date.slots[0], date.active)).eq(expected)
            || back["skipped"][0]["date"] != *closed
        {
            self.clients.shared.fail(CHECK, format!("a rolling series has become {back}"));
        }

        let open = json!({"closures": []});
        self.order(call("PATCH", &format!("admin/spaces/{slug}")).body(open)).await?;
        let has_returned = |series: &Value| series["skipped"] == json!([]);
        let whole = self.poll(call("GET", &path).token(&token), has_returned).await?;

        let dates = whole["bookings"].as_array()?.iter().filter_map(view);
        if !dates.map(|date| (date.slots[0], date.active)).eq(weeks.map(|slot| (slot, true))) {
            self.clients.shared.fail(CHECK, format!("a retried series has become {whole}"));
        }

        let (successor, own_token) = self.somebody("successor").await?;
        let team = post("admin/teams", json!({"name": &*self.key()}));
        let team = json!({"team": self.order(team).await?.body["id"]});
        for member in [&organiser, &successor] {
            self.order(call("PATCH", &format!("admin/users/{member}")).body(team.clone())).await?;
        }

        self.body_of(call("PATCH", &path).body(json!({"user": successor})).token(&token)).await?;
        let handed = self.body_of(call("GET", &path).token(&own_token)).await?;

        let dates = handed["bookings"].as_array()?.iter().filter_map(view);
        if !dates.map(|date| (date.slots[0], date.active)).eq(weeks.map(|slot| (slot, true))) {
            self.clients.shared.fail(CHECK, format!("a series was handed over as {handed}"));
        }
        Some(())
    }

    /// A change that fails on the last date moves no date. Then the later dates move, and the
    /// middle one is cancelled.
    async fn change_monthly_series(&mut self) -> Option<()> {
        let desks = self.rooms(json!({"days_ahead": 90})).await?.desks;
        let (_, token) = self.somebody("monthly").await?;
        // The first Fridays of March, April and May.
        let [first, second, third] = [0, 28, 56].map(|days| SLOT + days * 24);
        let series = json!({"desk": desks[0], "starts_at": instant(first), "rrule": "FREQ=MONTHLY;BYDAY=1FR;COUNT=3"});
        let path = format!(
            "bookings/series/{}",
            self.id_of(post("bookings/series", series).token(&token)).await?
        );
        let obstacle = json!({"desk": desks[0], "starts_at": instant(third + 1)});
        self.body_of(post("bookings", obstacle).token(&token)).await?;
        let change = |body| call("PATCH", &path).body(body).token(&token);
        self.body_of(change(json!({"start_time": "09:00"}))).await;
        self.switch();
        self.body_of(change(
            json!({"from": instant(second), "start_time": "10:00", "title": "Board"}),
        ))
        .await?;
        let range = json!({"from": instant(second), "until": instant(second + 24)});
        let left = self.body_of(post(&format!("{path}/cancel"), range).token(&token)).await?;
        let dates = left["bookings"].as_array()?.iter().filter_map(view);
        if !dates.map(|it| (it.slots[0], it.active)).eq([
            (first, true),
            (second + 2, false),
            (third + 2, true),
        ]) {
            self.clients.shared.fail(CHECK, format!("the changes of a series left {left}"));
        }
        Some(())
    }

    /// The address and token of a new user at the front desk of a space.
    pub(super) async fn front_desk(&mut self, slug: &str) -> Option<(String, String)> {
        let (staff, as_staff) = self.somebody("reception").await?;
        let role = json!({"role": "front_desk", "space": slug});
        self.order(call("PUT", &format!("admin/users/{staff}/role")).body(role)).await?;
        Some((staff, as_staff))
    }

    async fn rooms(&mut self, rules: Value) -> Option<Annex> {
        self.annex_with(|document| {
            for (name, value) in rules.as_object().into_iter().flatten() {
                document["rules"][name] = value.clone();
            }
            for number in 0..2 {
                document["halls"][0]["desks"][number]["kind"] = "room".into();
            }
        })
        .await
    }

    /// Sends two requests at once, each to any node, of which only one may succeed. Returns the
    /// winner's position.
    async fn race(&mut self, requests: [Request; 2]) -> Option<usize> {
        let why = format!("both {} and {} succeeded", requests[0], requests[1]);
        let [one, other] = requests.map(|request| {
            let node = *self.rng.pick(&self.clients.nodes.lock());
            (node, request)
        });
        let (one, other) = tokio::join!(
            self.clients.ask(one.0, one.1, PATIENCE_MS),
            self.clients.ask(other.0, other.1, PATIENCE_MS)
        );
        let won = [one, other]
            .map(|it| matches!(it, Received::Answer(response) if response.is_success()));
        if won == [true; 2] {
            self.clients.shared.fail(CHECK, why);
        }
        won.iter().position(|it| *it)
    }

    /// Takes the token of a public request out of the mail queue, and puts the other emails back.
    fn request_token(&self, address: &str) -> Option<String> {
        let queue = &self.clients.shared.mail_queue;
        let mut token = None;
        for email in Vec::from_iter(std::iter::from_fn(|| queue.take())) {
            if email.to.as_str() == address {
                token = Some(email.token.reveal().to_owned());
            } else {
                queue.push(email).expect("the queue held it before");
            }
        }
        token
    }

    async fn id_of(&self, request: Request) -> Option<String> {
        Some(text(&self.body_of(request).await?, "id"))
    }

    /// Whether to take an optional step. A tour takes them all.
    pub(super) fn takes_step(&mut self) -> bool {
        self.clients.plan.is_tour || self.rng.chance(0.5)
    }
}
