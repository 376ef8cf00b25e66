//! A law: obstacles that pass leave no trace in a rolling series.
//!
//! One weekly meeting lives through two years twice, with the same edits by its organiser. One of the
//! two also meets obstacles of every kind. Whenever one has gone, both must have the same later
//! dates, with the same details, in the API and in an attendee's calendar. `MESTO_YEARS_SEED` chooses
//! other years.

use jiff::{
    Timestamp, ToSpan,
    civil::{Date, date},
};
use mesto_booking::values::format::NEWEST;
use mesto_service::shared::Replica;
use mesto_testing::rng::Rng;
use serde_json::{Value, json};

use super::{path, people, weekly::series_path};
use crate::api::{
    club::{Club, email, hours, succeeded},
    fixture::{OPERATOR, delete, get, patch, post},
    mail::calendar_app::CalendarApp,
};

const WEEKS: i64 = 104;
const FIRST_MONDAY: Date = date(2026, 3, 2);
const ATTENDEE: &str = "m1";
/// Longer than an Undo lasts, and than the pause between two retries.
const SETTLING_MS: u64 = 6 * 60_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Obstacle {
    Suspension,
    OutOfService,
    Closure,
    Block,
    PlanRunsOut,
    SmallAllowance,
    SmallRoom,
    OtherBooking,
    Ending,
    Pause,
}

impl Obstacle {
    const ALL: [Self; 10] = [
        Self::Suspension,
        Self::OutOfService,
        Self::Closure,
        Self::Block,
        Self::PlanRunsOut,
        Self::SmallAllowance,
        Self::SmallRoom,
        Self::OtherBooking,
        Self::Ending,
        Self::Pause,
    ];
}

fn monday(week: i64) -> Date {
    FIRST_MONDAY + (7 * week).days()
}

fn tuesday(week: i64) -> Date {
    monday(week) + 1.day()
}

fn at(day: Date, hour: i8) -> Timestamp {
    day.at(hour, 0, 0, 0).in_tz("Europe/Berlin").expect("a zone").timestamp()
}

/// One of the two lives of the meeting.
struct Life {
    club: Club,
    series: Value,
    calendar: CalendarApp,
    /// The block or the booking that is in the way.
    in_the_way: Value,
}

impl Life {
    async fn begin(format: u32) -> Self {
        let club = Club::in_format(format, &["anna", ATTENDEE, "m2"]).await;
        club.verify("anna").await;
        club.verify(ATTENDEE).await;
        club.change("spaces/berlin", json!({"rules": {"days_ahead": 30}})).await;
        club.add_plan("Large", &[hours(50, "room")]).await;
        club.add_plan("Small", &[hours(1, "room")]).await;
        let desks_only = json!({"name": "Desks", "kinds": ["desk"]});
        succeeded(club.admin_post("plans", &desks_only).await);
        club.change("settings", json!({"default_plan": "Desks"})).await;
        for name in ["anna", "m2"] {
            club.set(name, json!({"plan": "Large"})).await;
        }

        let body = json!({
            "desk": club.room, "starts_at": at(tuesday(0), 9).to_string(), "every": "week",
            "rolling": true, "title": "Sync", "attendees": people(&[ATTENDEE, "client"]),
        });
        let series =
            succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
        Self { club, series, calendar: CalendarApp::default(), in_the_way: Value::Null }
    }

    async fn go_to(&self, week: i64) {
        self.club.app.clock.set_ms(at(monday(week), 6).as_millisecond().unsigned_abs());
        self.club.fire_all_timers().await;
    }

    /// Lets two nodes that both think that they lead roll on and retry, and delivers the emails.
    async fn settle(&mut self) {
        let app = &self.club.app;
        let other = app.beside();
        for _ in 0..2 {
            while tokio::join!(app.service.roll_series(), other.service.roll_series()).0 {}
            app.clock.advance_ms(SETTLING_MS);
            self.club.fire_all_timers().await;
        }

        // Nothing has changed since.
        let index = *app.replica.applied().borrow();
        while app.service.roll_series().await {}
        assert_eq!(*app.replica.applied().borrow(), index, "a retry has written");

        for sent in self.club.emails().await.iter().filter(|sent| sent.to == email(ATTENDEE)) {
            if !sent.calendars.is_empty() {
                self.calendar.take(sent);
            }
        }
    }

    async fn upcoming(&self) -> Vec<Value> {
        let series = succeeded(self.club.call("anna", get(&series_path(&self.series, ""))).await);
        let mut bookings = series["bookings"].as_array().expect("bookings").clone();
        bookings.retain(|booking| booking["status"] == "active");
        bookings
    }

    /// The organiser does something that is meant to last.
    async fn edit(&self, week: i64, choice: u64) {
        let call = match choice {
            0 => {
                let last = self.upcoming().await.pop().expect("a date");
                patch(&path(&last, "")).json(&json!({"description": format!("Agenda {week}")}))
            }
            1 => patch(&series_path(&self.series, "")).json(
                &json!({"from": monday(week + 6).to_string(), "title": format!("Sync {week}")}),
            ),
            _ => {
                let day = tuesday(week + 7).to_string();
                post(&series_path(&self.series, "/cancel"))
                    .json(&json!({"from": day, "until": day}))
            }
        };
        succeeded(self.club.call("anna", call).await);
    }

    async fn change_membership(&self, action: &str, body: Value) {
        let path = format!("users/{}/membership/{action}", email("anna"));
        succeeded(self.club.admin_post(&path, &body).await);
    }

    async fn set_plan(&self, plan: &str, week: i64) {
        self.club
            .set(
                "anna",
                json!({"plan": plan, "plan_from": monday(week).to_string(), "plan_until": null}),
            )
            .await;
    }

    async fn set_in_service(&self, is_active: bool) {
        let desk = format!("desks/{}", self.club.room);
        self.club.change(&desk, json!({"active": is_active})).await;
    }

    /// Begins an obstacle, before the window has reached the Tuesday four weeks from now.
    async fn raise(&mut self, obstacle: Obstacle, week: i64) {
        let club = &self.club;
        match obstacle {
            Obstacle::Suspension => drop(club.set("anna", json!({"status": "disabled"})).await),
            Obstacle::OutOfService => self.set_in_service(false).await,
            Obstacle::Closure => {
                let days = (4..12).map(|ahead| json!({"date": tuesday(week + ahead).to_string()}));
                club.change("spaces/berlin", json!({"closures": Value::from_iter(days)})).await;
            }
            Obstacle::Block => {
                let block = json!({
                    "desks": [club.room], "reason": "Painting",
                    "starts_at": at(monday(week + 4), 0).to_string(),
                    "ends_at": at(monday(week + 12), 0).to_string(),
                });
                self.in_the_way = succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
            }
            Obstacle::PlanRunsOut => {
                club.set("anna", json!({"plan_until": monday(week + 4).to_string()})).await;
            }
            Obstacle::SmallAllowance => self.set_plan("Small", week).await,
            Obstacle::SmallRoom => club.set_capacity(2).await,
            Obstacle::OtherBooking => {
                let body =
                    json!({"desk": club.room, "starts_at": at(tuesday(week + 4), 9).to_string()});
                self.in_the_way =
                    succeeded(club.call("m2", post("/api/v1/bookings").json(&body)).await);
            }
            Obstacle::Ending => {
                let end = json!({"until": monday(week).to_string(), "cancel_bookings": true});
                self.change_membership("end", end).await;
            }
            Obstacle::Pause => {
                let from = tuesday(week).to_string();
                let until = monday(week + 14).to_string();
                let pause = json!({"from": from, "until": until, "cancel_bookings": true});
                self.change_membership("pause", pause).await;
            }
        }
    }

    async fn remove(&self, obstacle: Obstacle, week: i64) {
        let club = &self.club;
        match obstacle {
            Obstacle::Suspension => drop(club.set("anna", json!({"status": "active"})).await),
            Obstacle::OutOfService => self.set_in_service(true).await,
            Obstacle::Closure => club.close_on(&[]).await,
            Obstacle::Block => {
                let id = self.in_the_way["id"].as_str().expect("an id");
                let lifted = delete(&format!("/api/v1/admin/spaces/berlin/blocks/{id}"));
                assert!(club.app.send(lifted.token(OPERATOR)).await.status.is_success());
            }
            Obstacle::PlanRunsOut | Obstacle::SmallAllowance | Obstacle::Ending => {
                self.set_plan("Large", week).await;
            }
            Obstacle::SmallRoom => club.set_capacity(10).await,
            // It is refused if the date is over, and then it is in nobody's way.
            Obstacle::OtherBooking => {
                drop(club.call("m2", post(&path(&self.in_the_way, "/cancel"))).await);
            }
            Obstacle::Pause => {
                self.change_membership("resume", json!({"from": monday(week).to_string()})).await;
            }
        }
    }

    /// The upcoming bookings with their details, and the next half year of the attendee's calendar.
    async fn later_dates(&self, week: i64) -> (Vec<String>, Vec<String>) {
        let describe = |booking: &Value| {
            let listed = booking["attendees"].as_array().expect("attendees").iter();
            let people: Vec<_> = listed.map(|attendee| attendee["email"].to_string()).collect();
            let fields = ["starts_at", "ends_at", "title", "description"];
            format!("{:?} {people:?}", fields.map(|name| booking[name].to_string()))
        };
        let mut bookings: Vec<_> = self.upcoming().await.iter().map(describe).collect();
        bookings.sort();

        let half_year = at(monday(week), 0)..at(monday(week + 26), 0);
        let shown = self.calendar.occurrences().into_iter();
        let shown = shown.filter(|own| half_year.contains(&own.starts));
        (bookings, shown.map(|own| format!("{} {}", own.starts, own.summary)).collect())
    }
}

/// Lives both lives. Returns the obstacles that have refused a date, or the first difference.
async fn live(format: u32, seed: u64) -> Result<Vec<Obstacle>, String> {
    let mut rng = Rng::new(seed, "obstacles");
    let mut plain = Life::begin(format).await;
    let mut troubled = Life::begin(format).await;
    let mut felt = Vec::new();

    let mut week = 0;
    for obstacle in Obstacle::ALL.into_iter().cycle() {
        let choice = rng.below(3);
        for life in [&mut plain, &mut troubled] {
            life.settle().await;
            life.edit(week, choice).await;
            life.settle().await;
        }

        let first = week + 1;
        // The other booking is four weeks ahead, and must go before its date does.
        let longest = if obstacle == Obstacle::OtherBooking { 3 } else { 7 };
        let last = first + i64::try_from(rng.between(1, longest)).expect("few");
        if last > WEEKS {
            break;
        }
        for now in first..=last {
            plain.go_to(now).await;
            plain.settle().await;

            troubled.go_to(now).await;
            if now == first {
                troubled.raise(obstacle, now).await;
            }
            if now == last {
                let id = troubled.series["id"].as_str().expect("an id");
                let all = troubled.club.read("bookings?status=active&limit=100").await;
                let items = all["items"].as_array().expect("items").iter();
                if items.filter(|own| own["series"] == id).count()
                    < plain.upcoming().await.len() - 1
                {
                    felt.push(obstacle);
                }
                troubled.remove(obstacle, now).await;
            }
            troubled.settle().await;
        }

        week = last;
        let (found, expected) = (troubled.later_dates(week).await, plain.later_dates(week).await);
        assert!(!expected.0.is_empty() && expected.1.len() > 20, "{expected:?}");
        if found != expected {
            return Err(format!("{obstacle:?} until week {week}: {found:#?}, not {expected:#?}"));
        }
    }
    Ok(felt)
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn obstacles_that_have_gone_leave_no_trace_in_two_years() {
    let seed = std::env::var("MESTO_YEARS_SEED").map_or(2027, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_YEARS_SEED={seed}");

    let felt = live(NEWEST, seed).await.unwrap_or_else(|difference| panic!("{difference}"));
    for obstacle in Obstacle::ALL {
        assert!(felt.contains(&obstacle), "{obstacle:?} has never refused a date");
    }
}

/// Format 10 judges each date once, so the law must fail there.
#[tokio::test]
async fn the_law_finds_the_dates_that_format_10_loses() {
    let difference = live(10, 2027).await.expect_err("dates are lost");
    assert!(difference.starts_with("Suspension"), "{difference}");
}
