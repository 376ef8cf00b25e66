//! Two lived years of a weekly meeting that rolls on, with the default booking window.
//!
//! Each Monday the window moves on, and somebody does something to the meeting. Then the API, every
//! person's calendar and the test's own list must agree within the window. `MESTO_YEARS_SEED`
//! chooses other years.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{
    Timestamp, ToSpan,
    civil::{Date, date},
};
use mesto_booking::model::Rules;
use mesto_booking::query;
use mesto_testing::rng::Rng;
use serde_json::{Value, json};

use super::{
    path, people,
    weekly::{club, series_path},
};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{Call, get, patch, post, put},
    mail::calendar_app::CalendarApp,
};

const WEEKS: usize = 104;
/// The weeks after the present one that are booked on any weekday.
const BOOKED_WEEKS: usize = 3;
const FIRST_MONDAY: Date = date(2026, 3, 2);
const MEMBER: &str = "m1";

/// The meeting of one week, by the test's own list.
#[derive(Clone)]
struct Week {
    /// Days after Monday, by the rule.
    weekday: i8,
    /// The same, if this date alone was moved to another day.
    own_day: Option<i8>,
    hour: i8,
    title: String,
    invited: BTreeSet<String>,
    declined: BTreeSet<String>,
    is_cancelled: bool,
    is_closed: bool,
}

/// A start, and a title.
type Meeting = (Timestamp, String);

struct Years {
    club: Club,
    rng: Rng,
    series: Value,
    now: usize,
    weeks: Vec<Week>,
    calendars: BTreeMap<String, CalendarApp>,
    /// The week from which each former attendee was no longer invited.
    left: BTreeMap<String, usize>,
    done: BTreeMap<&'static str, usize>,
}

fn day_of(week: usize, day: i8) -> Date {
    FIRST_MONDAY + (7 * i64::try_from(week).expect("few") + i64::from(day)).days()
}

fn time_of(day: Date, hour: i8) -> Timestamp {
    day.at(hour, 0, 0, 0).in_tz("Europe/Berlin").expect("a zone").timestamp()
}

impl Years {
    async fn begin(seed: u64) -> Self {
        let club = club().await;
        let days_ahead = Rules::default().days_ahead;
        club.change("spaces/berlin", json!({"rules": {"days_ahead": days_ahead}})).await;

        let body = json!({
            "desk": club.room, "starts_at": time_of(day_of(0, 1), 9).to_string(), "every": "week",
            "rolling": true, "title": "Sync", "attendees": people(&[MEMBER, "first"]),
        });
        let series =
            succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
        let week = Week {
            weekday: 1,
            own_day: None,
            hour: 9,
            title: "Sync".to_owned(),
            invited: [MEMBER, "first"].map(str::to_owned).into(),
            declined: BTreeSet::new(),
            is_cancelled: false,
            is_closed: false,
        };

        Self {
            club,
            rng: Rng::new(seed, "years"),
            series,
            now: 0,
            weeks: vec![week; WEEKS + 20],
            calendars: BTreeMap::new(),
            left: BTreeMap::new(),
            done: BTreeMap::new(),
        }
    }

    fn start_of(&self, week: usize) -> Timestamp {
        let own = &self.weeks[week];
        time_of(day_of(week, own.own_day.unwrap_or(own.weekday)), own.hour)
    }

    fn is_on(&self, week: usize) -> bool {
        !self.weeks[week].is_cancelled && !self.weeks[week].is_closed
    }

    fn window(&self) -> std::ops::Range<Timestamp> {
        let monday = day_of(self.now, 0);
        let first_closed = monday + (i64::from(Rules::default().days_ahead) + 1).days();
        time_of(monday, 0)..time_of(first_closed, 0)
    }

    async fn act(&self, call: Call) -> Value {
        succeeded(self.club.call("anna", call).await)
    }

    async fn change(&self, from: usize, mut body: Value) {
        body["from"] = day_of(from, 0).to_string().into();
        body["skip_conflicts"] = true.into();
        self.act(patch(&series_path(&self.series, "")).json(&body)).await;
    }

    async fn booking_of(&self, week: usize) -> Value {
        let series = self.act(get(&series_path(&self.series, ""))).await;
        let bookings = series["bookings"].as_array().expect("bookings").iter();
        let mut active = bookings.filter(|booking| booking["status"] == "active");
        active.find(|booking| start(booking) == self.start_of(week)).expect("its booking").clone()
    }

    /// Lets a week pass. Two nodes both think that they lead, and roll the series on at once.
    async fn go_to_monday(&mut self, week: usize) {
        self.now = week;
        let app = &self.club.app;
        app.clock.set_ms(time_of(day_of(week, 0), 6).as_millisecond().unsigned_abs());
        self.club.fire_all_timers().await;

        let other = app.beside();
        while tokio::join!(app.service.roll_series(), other.service.roll_series()).0 {}
    }

    async fn do_something(&mut self) {
        let week = self.now + self.rng.index(BOOKED_WEEKS + 1);
        let later = self.now + self.rng.index(10);
        let what = match self.rng.below(12) {
            0 if self.is_on(week) => self.move_one(week).await,
            1 if self.is_on(week) => self.move_and_undo(week).await,
            2 if self.is_on(week) => self.cancel_one(week).await,
            3 if self.is_on(week) => self.decline_one(week).await,
            4 => self.change_hour(later).await,
            5 => self.change_weekday(week).await,
            6 => self.change_title(later).await,
            7 | 8 => self.change_people(week).await,
            9 => self.close_a_week().await,
            10 => self.go_on_holiday(later).await,
            _ => self.cancel_all_and_restore(week).await,
        };
        *self.done.entry(what).or_default() += 1;
    }

    fn other_hour(&mut self, week: usize) -> i8 {
        let step = i8::try_from(self.rng.between(1, 7)).expect("small");
        9 + (self.weeks[week].hour - 9 + step) % 8
    }

    async fn move_one(&mut self, week: usize) -> &'static str {
        let booking = self.booking_of(week).await;
        self.weeks[week].hour = self.other_hour(week);
        if self.rng.one_in(2) {
            self.weeks[week].own_day = Some(2);
        }
        self.weeks[week].declined.clear();

        let body = json!({"starts_at": self.start_of(week).to_string()});
        self.act(patch(&path(&booking, "")).json(&body)).await;
        "a date moves"
    }

    async fn move_and_undo(&mut self, week: usize) -> &'static str {
        let booking = self.booking_of(week).await;
        if self.rng.one_in(2) {
            let body = json!({"starts_at": time_of(day_of(week, 4), 9).to_string()});
            self.act(patch(&path(&booking, "")).json(&body)).await;
        } else {
            self.change(week, json!({"start_time": "19:00"})).await;
        }

        self.deliver().await;
        self.act(post(&path(&booking, "/undo"))).await;
        "a move is undone"
    }

    async fn cancel_one(&mut self, week: usize) -> &'static str {
        self.act(post(&path(&self.booking_of(week).await, "/cancel"))).await;
        self.weeks[week].is_cancelled = true;
        "a date is cancelled"
    }

    async fn decline_one(&mut self, week: usize) -> &'static str {
        let booking = self.booking_of(week).await;
        let reply = put(&path(&booking, "/attendance")).json(&json!({"response": "declined"}));
        succeeded(self.club.call(MEMBER, reply).await);
        self.weeks[week].declined.insert(MEMBER.to_owned());
        "a date is declined"
    }

    async fn change_hour(&mut self, from: usize) -> &'static str {
        let hour = self.other_hour(from);
        self.change(from, json!({"start_time": format!("{hour:02}:00")})).await;
        for week in self.weeks[from..].iter_mut().filter(|week| week.hour != hour) {
            week.hour = hour;
            week.declined.clear();
        }
        "a new time"
    }

    async fn change_weekday(&mut self, from: usize) -> &'static str {
        let (weekday, name) = if self.weeks[from].weekday == 1 { (3, "thu") } else { (1, "tue") };
        self.change(from, json!({"weekdays": [name]})).await;
        for week in self.weeks[from..].iter_mut().filter(|week| week.weekday != weekday) {
            week.weekday = weekday;
            if week.own_day.is_none() {
                week.declined.clear();
            }
        }
        "a new weekday"
    }

    async fn change_title(&mut self, from: usize) -> &'static str {
        let title = format!("Sync {}", self.now);
        self.change(from, json!({"title": title})).await;
        for week in &mut self.weeks[from..] {
            week.title.clone_from(&title);
        }
        "a new title"
    }

    /// One outsider comes, and the one who has been there longest leaves.
    async fn change_people(&mut self, from: usize) -> &'static str {
        // An earlier change may begin later than this one.
        let from = self.left.values().copied().fold(from, usize::max);
        let mut invited = self.weeks[from].invited.clone();
        let leaver = invited.iter().find(|name| *name != MEMBER).expect("an outsider").clone();
        invited.remove(&leaver);
        invited.insert(format!("guest{:03}", self.now));
        self.left.insert(leaver, from);

        let names = Vec::from_iter(invited.iter().map(String::as_str));
        self.change(from, json!({"attendees": people(&names)})).await;
        for week in &mut self.weeks[from..] {
            week.invited.clone_from(&invited);
        }
        "people come and go"
    }

    /// The space closes for a week that the window has not reached.
    async fn close_a_week(&mut self) -> &'static str {
        self.weeks[self.now + 6].is_closed = true;
        let closed = (self.now..self.now + 7).filter(|week| self.weeks[*week].is_closed);
        let days = closed.flat_map(|week| (1..4).map(move |day| day_of(week, day)));
        let closures = Value::from_iter(days.map(|day| json!({"date": day.to_string()})));
        self.club.change("spaces/berlin", json!({"closures": closures})).await;
        "a week is closed"
    }

    async fn go_on_holiday(&mut self, from: usize) -> &'static str {
        let range =
            json!({"from": day_of(from, 0).to_string(), "until": day_of(from + 1, 6).to_string()});
        self.act(post(&series_path(&self.series, "/cancel")).json(&range)).await;
        for week in &mut self.weeks[from..from + 2] {
            week.is_cancelled = true;
        }
        "a holiday"
    }

    async fn cancel_all_and_restore(&mut self, from: usize) -> &'static str {
        let range = json!({"from": day_of(from, 0).to_string()});
        self.act(post(&series_path(&self.series, "/cancel")).json(&range)).await;
        self.deliver().await;
        self.act(post(&series_path(&self.series, "/restore"))).await;
        "a cancellation is undone"
    }

    /// Sends the due emails to the calendars, in a random order. Returns how many there were.
    async fn deliver(&mut self) -> usize {
        let mut emails = Vec::new();
        self.club.deliver(&mut emails).await;
        self.rng.shuffle(&mut emails);

        for sent in emails.iter().filter(|sent| !sent.calendars.is_empty()) {
            let (text, _) = sent.calendars.first().expect("an event");
            assert_eq!(text.matches("BEGIN:VEVENT").count(), 1, "{text}");
            self.calendars.entry(sent.to.clone()).or_default().take(sent);
        }
        emails.len()
    }

    /// The meetings within the window that the test's list gives to a person.
    fn expected(&self, name: &str) -> Vec<Meeting> {
        let has = |week: &usize| {
            let own = &self.weeks[*week];
            name == "anna" || own.invited.contains(name) && !own.declined.contains(name)
        };
        let weeks = (self.now..self.now + 6).filter(|week| self.is_on(*week)).filter(has);
        let meetings = weeks.map(|week| (self.start_of(week), self.weeks[week].title.clone()));
        meetings.filter(|(starts, _)| self.window().contains(starts)).collect()
    }

    async fn compare(&self) {
        let series = self.act(get(&series_path(&self.series, ""))).await;
        let bookings = series["bookings"].as_array().expect("bookings").iter();
        let active = Vec::from_iter(bookings.filter(|booking| booking["status"] == "active"));
        let title = |booking: &Value| booking["title"].as_str().expect("a title").to_owned();

        let mut names =
            BTreeSet::from_iter(self.weeks.iter().flat_map(|week| &week.invited).cloned());
        names.insert("anna".to_owned());
        for name in &names {
            let expected = self.expected(name);
            let lists = |booking: &&&Value| {
                let mut listed = booking["attendees"].as_array().expect("attendees").iter();
                name == "anna"
                    || listed
                        .any(|one| one["email"] == email(name) && one["response"] != "declined")
            };
            let mut by_api =
                Vec::from_iter(active.iter().filter(lists).map(|own| (start(own), title(own))));
            by_api.sort();

            // The last date keeps its booking when it moves to a later weekday.
            let last_week_ends = self.window().end + (6 * 24).hours();
            assert!(by_api.iter().all(|(starts, _)| *starts < last_week_ends));
            by_api.retain(|(starts, _)| self.window().contains(starts));
            assert_eq!(by_api, expected, "the API for {name} in week {}", self.now);

            // An untrusted host's title does not reach an outsider.
            let dates = self.calendars.get(&email(name)).map_or_default(CalendarApp::occurrences);
            let shown =
                Vec::from_iter(dates.iter().filter(|own| self.window().contains(&own.starts)));
            let starts = Vec::from_iter(shown.iter().map(|own| own.starts));
            let expected_starts = Vec::from_iter(expected.iter().map(|(starts, _)| *starts));
            assert_eq!(starts, expected_starts, "the calendar of {name} in week {}", self.now);
            if ["anna", MEMBER].contains(&name.as_str()) {
                for (own, (_, title)) in shown.iter().zip(&expected) {
                    assert!(
                        own.summary.starts_with(&format!("{title} ·")),
                        "{own:?} is not {title}"
                    );
                }
            }
        }
    }

    /// Nobody who left is stored after the retention period, and no past date keeps its list.
    fn check_erasure(&self) {
        // Their last booked date was up to 30 days ahead, and is kept for 30 more.
        let long_ago = self.left.iter().filter(|(_, week)| **week + 10 == self.now);
        for (name, _) in long_ago {
            assert!(!self.club.stores(&email(name)), "{name} is still stored");
        }

        let id = self.series["id"].as_str().expect("an id").parse().expect("an id");
        let cutoff_ms = time_of(day_of(self.now, 0) - 40.days(), 0).as_millisecond().unsigned_abs();
        self.club.app.look(|store| {
            let (_, bookings) = query::series(store, id).expect("the series");
            for old in bookings.iter().filter(|booking| booking.interval.ends().as_ms() < cutoff_ms)
            {
                assert_eq!(query::attendees(store, old), []);
            }
        });
    }
}

fn start(booking: &Value) -> Timestamp {
    booking["starts_at"].as_str().expect("a time").parse().expect("a time")
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn the_api_the_calendars_and_the_list_agree_for_two_years() {
    let seed = std::env::var("MESTO_YEARS_SEED").map_or(2027, |seed| seed.parse().expect("a seed"));
    eprintln!("MESTO_YEARS_SEED={seed}");
    let mut years = Years::begin(seed).await;
    years.deliver().await;

    for week in 1..WEEKS {
        years.go_to_monday(week).await;
        let is_skipped = (week + 3..week + 5).any(|reached| years.weeks[reached].is_closed);
        let emails = years.deliver().await;
        assert!(emails == 0 || is_skipped, "rolling on has sent {emails} emails in week {week}");
        years.compare().await;

        years.do_something().await;
        while years.club.app.service.roll_series().await {}
        years.deliver().await;
        years.compare().await;
        years.check_erasure();
    }
    assert_eq!(years.done.len(), 11, "{:?}", years.done);
}
