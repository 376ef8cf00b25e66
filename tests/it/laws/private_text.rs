//! Law 7: private text reaches only its audience.
//!
//! Every text that a person can attach to a booking is marked. Then each kind of caller reads every
//! operation of the API, follows every link of the pages, retries their own writes and gets their
//! emails.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::{Call, OPERATOR, get, patch, post, put},
        meetings::path,
    },
    pages::browser::Browser,
};

/// Each mark, and who may read it beside Ann and the staff of her space.
const MARKS: [(&str, &[&str]); 14] = [
    // Ann is in a team, so her outside attendee gets her text.
    ("qtitle", &["attendee", "qclientbox"]),
    ("qagenda", &["attendee", "qclientbox"]),
    ("qanswer", &[]),
    ("qclientname", &[]),
    ("qclientbox", &["qclientbox"]),
    ("qguestname", &["qguestbox"]),
    ("qguestbox", &["qguestbox"]),
    ("qreason", &[]),
    // The others who have a confirmed booking in that space.
    ("qdoorcode", &["member", "organiser", "qguestbox"]),
    ("qvisitorname", &[]),
    ("qvisitorbox", &[]),
    // Nobody is told of a waitlist entry.
    ("qwaittitle", &[]),
    ("qwaitagenda", &[]),
    ("qwaitbox", &[]),
];
const HOLDERS: [&str; 3] = ["ann", "desk", "root"];
const OTHERS: [&str; 6] = ["manager", "organiser", "former", "elsewhere", "attendee", "member"];
const MAX_PAGES: usize = 160;

struct Marked {
    club: Club,
    ids: BTreeSet<String>,
    /// The writes that others have made for Ann, with their idempotency keys.
    writes: Vec<(&'static str, Call)>,
}

impl Marked {
    async fn new() -> Self {
        let club = Club::new(&["ann", "manager", "organiser", "attendee", "member"]).await;
        club.app.create_space().await;
        club.app.admin(&email("root")).await;
        for (name, space) in [("desk", "berlin"), ("former", "berlin"), ("elsewhere", "nevsky")] {
            club.app.front_desk(&email(name), space).await;
        }
        for name in HOLDERS.into_iter().chain(OTHERS) {
            club.verify(name).await;
        }
        club.team(&["manager", "ann"], &[]).await;
        let questions = json!([{"key": "purpose", "label": "Purpose", "type": "text"}]);
        club.rules(json!({"guests_per_member": 5, "questions": questions})).await;
        club.change("spaces/berlin/messages", json!({"arrival_instructions": "qdoorcode"})).await;
        let (ids, writes) = Default::default();
        let mut marked = Self { club, ids, writes };
        marked.write_texts().await;
        let demotion = put("/api/v1/admin/users/former@example.com/role").token(OPERATOR);
        marked.club.app.succeeds(demotion.json(&json!({"role": "member"}))).await;
        marked
    }

    async fn write(&mut self, name: &'static str, path: &str, body: Value) -> Value {
        let key = format!("key-{}", self.writes.len());
        let call = post(&format!("/api/v1{path}")).key(&key).json(&body);
        self.writes.push((name, call.clone()));
        let made = succeeded(self.club.call(name, call).await);
        self.ids.extend(made["id"].as_str().map(str::to_owned));
        made
    }

    /// Ann's bookings come about in every way, and then she writes in all of them.
    async fn write_texts(&mut self) {
        let room = self.club.room.clone();
        let desk = self.club.desk.clone();
        let ann = email("ann");
        let at = |hour| local("03-03", hour);
        let mut bookings = Vec::new();
        for (name, hour) in [("ann", 8), ("manager", 9), ("former", 10)] {
            let body = json!({"desk": room, "starts_at": at(hour), "user": ann, "title": "Plain"});
            bookings.push(self.write(name, "/bookings", body).await);
        }
        for (name, hour) in [("manager", 11), ("former", 12)] {
            let body = json!({"desk": room, "starts_at": at(hour), "user": ann, "answers": {"purpose": "Plain"}, "rrule": "FREQ=DAILY;COUNT=1"});
            let series = self.write(name, "/bookings/series", body).await;
            let own =
                get(&format!("/api/v1/bookings/series/{}", series["id"].as_str().expect("an id")));
            bookings.push(succeeded(self.club.call("ann", own).await)["bookings"][0].clone());
        }
        let group =
            json!({"starts_at": at(13), "seats": [{"desk": room, "email": ann}, {"desk": desk}]});
        let group = self.write("organiser", "/bookings/group", group).await;
        bookings.push(group["bookings"][0].clone());
        let texts = json!({"title": "qtitle", "description": "qagenda", "answers": {"purpose": "qanswer"}, "attendees": [
            {"name": "qclientname", "email": email("qclientbox")}, {"email": email("attendee")}]});
        for booking in &bookings {
            self.ids.extend(booking["id"].as_str().map(str::to_owned));
            succeeded(self.club.call("ann", patch(&path(booking, "")).json(&texts)).await);
        }
        let cancel = post(&path(&bookings[1], "/cancel")).json(&json!({"reason": "qreason"}));
        succeeded(self.club.call("ann", cancel).await);
        let cancel =
            format!("/api/v1/bookings/groups/{}/cancel", group["id"].as_str().expect("an id"));
        self.writes.push(("organiser", post(&cancel)));
        let guest = json!({"name": "qguestname", "email": email("qguestbox")});
        self.write("ann", "/bookings", json!({"desk": desk, "starts_at": at(15), "guest": guest}))
            .await;
        let visitor =
            json!({"name": "qvisitorname", "email": email("qvisitorbox"), "expected_at": at(15)});
        self.write("ann", "/spaces/berlin/visitors", visitor).await;

        let taken = json!({"desk": room, "starts_at": at(16), "answers": {"purpose": "Plain"}});
        self.write("member", "/bookings", taken).await;
        let entry = json!({
            "desk": room, "starts_at": at(16), "user": ann,
            "title": "qwaittitle", "description": "qwaitagenda",
            "attendees": [{"email": email("qwaitbox")}, {"email": email("attendee")}],
        });
        self.write("former", "/waitlist", entry).await;
    }

    /// The paths of all reads of the API, with every value that could name something of Ann's.
    async fn api_paths(&self) -> BTreeSet<String> {
        let document = self.club.app.succeeds(get("/api/v1/openapi.json")).await;
        let mut paths = BTreeSet::new();
        for (path, operations) in document["paths"].as_object().expect("paths") {
            // A stream has no end, and holds only the states of desks.
            if operations.get("get").is_none()
                || path.ends_with("/events")
                || path.ends_with("/openapi.json")
            {
                continue;
            }
            let path = path
                .replace("{space}", "berlin")
                .replace("{slug}", "berlin")
                .replace("{list}", "bookings");
            let path = path.replace("{desk}", &self.club.room).replace("{user}", &email("ann"));
            for id in &self.ids {
                paths.insert(path.replace("{id}", id));
            }
            if !path.contains('{') {
                paths
                    .extend(["date=2026-03-03", "attending=true"].map(|it| format!("{path}?{it}")));
            }
        }
        paths
    }

    /// Everything that a caller gets, by where they got it.
    async fn seen_by(
        &self,
        name: Option<&str>,
        api_paths: &BTreeSet<String>,
    ) -> BTreeMap<String, String> {
        let app = &self.club.app;
        let mut seen = BTreeMap::new();
        let mut paths = api_paths.clone();
        let mut token = None;
        let mut browser = Browser::new(app);
        if let Some(name) = name {
            let own = token.insert(self.club.token(name).await);
            let feed = app.succeeds(post("/api/v1/me/calendar-token").token(own)).await;
            let room = post(&format!("/api/v1/desks/{}/calendar-token", self.club.room));
            let room = app.succeeds(room.token(own)).await;
            paths.extend(
                [feed, room].iter().filter_map(|it| it["path"].as_str().map(str::to_owned)),
            );
            browser = Browser::signed_in_as(app, &email(name)).await;
        }
        for path in paths {
            let call = token.iter().fold(get(&path), |call, token| call.token(token));
            seen.insert(path, app.send(call).await.text);
        }
        let starts = [
            "/",
            "/team",
            "/bookings",
            "/spaces/berlin?date=2026-03-03",
            "/spaces/berlin/people?date=2026-03-03",
        ];
        let mut open = Vec::from_iter(starts.map(str::to_owned));
        let room = &self.club.room;
        for view in ["day", "week", "month", "mine"] {
            let query = format!("date=2026-03-03&view={view}");
            open.push(format!("/desks/{room}?{query}"));
            for filter in ["kind=room", "kind=desk", &format!("desk={room}")] {
                let paths = ["calendar", "calendar/day.json"];
                open.extend(paths.map(|it| format!("/spaces/berlin/{it}?{query}&{filter}")));
            }
        }
        for id in &self.ids {
            open.extend(["bookings", "series", "groups"].map(|kind| format!("/{kind}/{id}")));
            open.push(format!("/bookings/{id}/edit"));
        }
        let mut shapes = BTreeSet::new();
        for number in 0..MAX_PAGES {
            let Some(path) = open.get(number).cloned() else {
                break;
            };
            let page = browser.open(&path).await;
            let is_new =
                |link: &String| shapes.insert(link.split(['?', '#']).next().map(str::to_owned));
            let links = page.links("/").into_iter().filter(|it| !it.starts_with("/assets"));
            open.extend(links.filter(is_new));
            seen.insert(path, page.text);
        }
        for (number, (writer, call)) in self.writes.iter().enumerate() {
            if Some(*writer) == name {
                seen.insert(
                    format!("write {number}"),
                    self.club.call(writer, call.clone()).await.text,
                );
            }
        }
        seen
    }
}

#[tokio::test]
async fn private_text_reaches_only_its_audience() {
    let marked = Marked::new().await;
    let api_paths = marked.api_paths().await;
    let mut leaks = BTreeSet::new();
    let mut check = |name: &str, place: &str, text: &str| {
        for (mark, audience) in MARKS {
            if text.contains(mark) && !HOLDERS.contains(&name) && !audience.contains(&name) {
                leaks.insert(format!("{name} reads {mark} in {place}"));
            }
        }
    };
    for mail in marked.club.emails().await {
        let name = mail.to.split('@').next().expect("a name");
        let calendar = mail.calendars.first().cloned().unwrap_or_default().0.replace("\r\n ", "");
        check(name, "an email", &[mail.subject.clone(), mail.text.clone(), calendar].concat());
    }
    for name in OTHERS.map(Some).into_iter().chain([None]) {
        for (place, text) in marked.seen_by(name, &api_paths).await {
            check(name.unwrap_or("anybody"), &place, &text);
        }
    }
    assert!(leaks.is_empty(), "{leaks:#?}");
    // The same search finds every mark where it belongs.
    let own = String::from_iter(marked.seen_by(Some("ann"), &api_paths).await.into_values());
    for (mark, _) in MARKS {
        assert!(own.contains(mark), "Ann does not see {mark}");
    }
}
