//! The office that drawn requests begin with: places, prices, a plan, a company and members.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use super::memory::Record;
use super::{Generator, PASSWORD, Request, Server};

const USERS: [&str; 5] = ["anna", "boris", "vera", "gleb", "owner"];
const PRICES: [(&str, &str); 6] = [
    ("ROOM", "15"),
    ("DESK", "25"),
    ("SMALL", "9"),
    ("BIG", "20"),
    ("FLEX", "155"),
    ("ACME", "12"),
];

impl Generator {
    /// Opens a new space with new members, and forgets the earlier ones.
    ///
    /// In a cluster that has had drawn requests, some of this may be refused.
    pub async fn open_office(&mut self, server: &mut impl Server) {
        self.memory.forget();
        self.sessions.clear();
        let number = self.memory.next_number();

        let settings = json!({"verify_email": false, "registration": {"policy": "open"}, "default_plan": null});
        self.set_up(server, "PATCH", "/settings", settings).await;
        self.enter_prices(server).await;
        self.open_space(server, &format!("loft-{number}")).await;

        let plan = format!("Flex {number}");
        let hours = json!({"unit": "hours", "amount": 2, "kinds": ["room"], "overage": true});
        let days = json!({"unit": "days", "amount": 1, "kinds": ["desk"], "overage": true});
        let terms = json!({"name": plan, "code": "FLEX", "allowances": [hours, days]});
        self.set_up(server, "POST", "/plans", terms).await;

        let team = format!("Acme {number}");
        let terms =
            json!({"name": team, "code": "ACME", "pays_for_members": true, "allowances": [hours]});
        self.set_up(server, "POST", "/teams", terms).await;

        let terms = [
            json!({"plan": plan, "team": team, "manages_team": true}),
            json!({"team": team}),
            json!({"plan": plan}),
            json!({"display_name": "Gleb"}),
            json!({"role": "admin"}),
        ];
        for (name, terms) in USERS.into_iter().zip(terms) {
            let email = format!("{name}{number}@example.com");
            self.set_up(server, "POST", "/users", json!({"email": email})).await;
            let password = json!({"password": PASSWORD});
            self.set_up(server, "PUT", &format!("/users/{email}/password"), password).await;
            self.set_up(server, "PATCH", &format!("/users/{email}"), terms).await;
            self.memory.members.push(email);
        }
        self.memory.owner = self.memory.members.pop().expect("the owner is the last");

        let today = TimeZone::UTC.to_datetime(server.now()).date().to_string();
        let monthly = json!({"code": "DESK", "team": team, "from": today});
        self.set_up(server, "POST", "/sales", monthly).await;

        let assignment = json!({"assigned_to": format!("boris{number}@example.com")});
        self.change_place(server, "Own", assignment).await;

        // Desks have codes once somebody has signed in.
        self.token(server, Some(&format!("anna{number}@example.com"))).await;
        for label in ["Small", "Big", "Desk", "Own", "Car"] {
            let id = self.place(label);
            let path = format!("/desks/{id}/check-in-code");
            let code = self.set_up(server, "GET", &path, Value::Null).await;
            self.memory.add_fields(&id, &json!({"desk_code": code["code"]}));
        }
        self.make_first_bookings(server).await;
    }

    async fn enter_prices(&mut self, server: &mut impl Server) {
        for (code, amount) in PRICES {
            // A drawn cap may be below this amount.
            let price = json!({"amount": amount, "day_amount": null});
            self.set_up(server, "PUT", &format!("/prices/{code}"), price).await;
            self.memory.codes.push(code.to_owned());
        }

        let rates = json!([
            {"kinds": ["room"], "unit": "hours", "code": "ROOM"},
            {"kinds": ["desk"], "unit": "days", "code": "DESK"},
        ]);
        let invoicing = json!({"rates": rates, "prorate": self.rng.one_in(2)});
        self.set_up(server, "PATCH", "/invoicing", invoicing).await;
    }

    async fn open_space(&mut self, server: &mut impl Server, slug: &str) {
        let check_in = json!({"opens_minutes_before": 60, "release_minutes_after": 30});
        let rules = json!({
            "days_ahead": 60,
            "guests_per_member": 5,
            "public_requests": true,
            "charge_no_shows": self.rng.one_in(2),
            "check_in": self.rng.one_in(2).then_some(check_in),
        });
        let places = json!([
            {"label": "Small", "kind": "room", "x": 100, "y": 100},
            {"label": "Big", "kind": "room", "x": 300, "y": 100},
            {"label": "Board", "kind": "room", "x": 500, "y": 100, "approval": true},
            {"label": "Desk", "x": 100, "y": 500, "zone": "Quiet", "features": ["monitor"]},
            {"label": "Own", "x": 300, "y": 500},
            {"label": "Car", "kind": "parking", "x": 500, "y": 500},
        ]);
        let hall = json!({
            "name": "Main",
            "plan": {"width": 900, "height": 900},
            "zones": [{"name": "Quiet", "kind": "quiet"}],
            "desks": places,
        });
        let space = json!({
            "slug": slug,
            "name": "Loft",
            "time_zone": "Europe/Berlin",
            "opening_hours": always_open(),
            "rules": rules,
            "halls": [hall],
        });
        self.set_up(server, "POST", "/spaces", space).await;

        self.change_place(server, "Small", json!({"code": "SMALL"})).await;
        self.change_place(server, "Big", json!({"code": "BIG"})).await;
    }

    /// Makes bookings in the states that few histories reach: running, about to begin, pending, of
    /// outside customers, and held for somebody who waits.
    async fn make_first_bookings(&mut self, server: &mut impl Server) {
        let hour = server.now().as_second() / 3600;
        let at = |hours| Timestamp::from_second((hour + hours) * 3600).expect("a time").to_string();
        let members = self.memory.members.clone();
        let [anna, boris, vera, gleb] = [0, 1, 2, 3].map(|number| Some(members[number].as_str()));
        let owner = self.memory.owner.clone();
        let owner = Some(owner.as_str());
        let customer = |hours, name| json!({"starts_at": at(hours), "without_host": true, "guest": {"name": name}});

        let mut last = Value::Null;
        for (member, path, label, mut body) in [
            (vera, "/bookings", "Desk", json!({"starts_at": at(0), "ends_at": at(4)})),
            (
                anna,
                "/bookings",
                "Small",
                json!({"starts_at": at(1), "attendees": [{"email": vera}]}),
            ),
            (owner, "/bookings", "Big", customer(90, "Karin")),
            (owner, "/bookings", "Big", customer(95, "Lars")),
            (gleb, "/bookings", "Big", json!({"starts_at": at(30)})),
            (boris, "/bookings", "Desk", json!({"starts_at": at(24), "ends_at": at(28)})),
            (vera, "/bookings", "Board", json!({"starts_at": at(50)})),
            (
                boris,
                "/bookings/series",
                "Board",
                json!({"starts_at": at(70), "rrule": "FREQ=WEEKLY;COUNT=3"}),
            ),
            (anna, "/bookings", "Car", json!({"starts_at": at(5)})),
            (gleb, "/waitlist", "Car", json!({"starts_at": at(5), "hold": true})),
        ] {
            body["desk"] = self.place(label).into();
            let made = self.post(server, member, path, body).await;
            last = if path == "/bookings" { made } else { last };
        }

        let cancel = format!("/bookings/{}/cancel", last["id"].as_str().unwrap_or_default());
        self.post(server, anna, &cancel, json!({})).await;
    }

    async fn post(
        &mut self,
        server: &mut impl Server,
        member: Option<&str>,
        path: &str,
        body: Value,
    ) -> Value {
        let token = self.token(server, member).await;
        let path = format!("/api/v1{path}");
        let answer = server.send(&Request { method: "POST", path, token, body: Some(body) }).await;

        self.memory.learn(&answer.body, &Record::default());
        answer.body
    }

    fn place(&self, label: &str) -> String {
        let mut places = self.memory.all("dsk_").into_iter();
        let place = places.find(|place| place.text("label") == Some(label));
        place.and_then(|place| place.text("id")).expect("the space has the place").to_owned()
    }

    async fn change_place(&mut self, server: &mut impl Server, label: &str, change: Value) {
        self.set_up(server, "PATCH", &format!("/desks/{}", self.place(label)), change).await;
    }

    /// Sends a request of the operator to a path below `/admin`.
    async fn set_up(
        &mut self,
        server: &mut impl Server,
        method: &'static str,
        path: &str,
        body: Value,
    ) -> Value {
        let request = Request {
            method,
            path: format!("/api/v1/admin{path}"),
            token: Some(server.operator_token().to_owned()),
            body: Some(body).filter(|body| !body.is_null()),
        };
        let answer = server.send(&request).await;
        // Drawn requests may have filled a list, or made a price a pass.
        let is_outdated = answer.status == 409 || answer.body["errors"][0]["code"] == "is_a_pass";
        assert!(answer.is_success() || is_outdated, "{request}: {}", answer.body);

        self.memory.learn(&answer.body, &Record::default());
        answer.body
    }
}

pub(super) fn always_open() -> Value {
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    days.into_iter().map(|day| (day, json!([["00:00", "24:00"]]))).collect()
}
