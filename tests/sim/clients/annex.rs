//! Stories in an annex: a space that is always open, and that only one story uses.
//!
//! So each step can count on the one before.

use mesto_booking::{
    Actor, Command, Instant, Interval, Placement,
    model::{HolidayChange, MoveTo, RecheckFinding, Unavailable},
    values::{Added, Closure, HOUR_MS, LocalDate, Since},
};
use serde_json::{Value, json};

use super::identity::text;
use super::placement::{number, placement_in_utc};
use super::{Client, FIRST_SLOT, instant, view};
use crate::http::Request;
use crate::machine::routes;

/// The first slot of the day after the one that clients fight for.
pub(super) const SLOT: u64 = FIRST_SLOT + 24;

pub(super) struct Annex {
    pub(super) slug: String,
    /// Its path for administrators.
    pub(super) path: String,
    pub(super) desks: [String; 2],
}

impl Client {
    /// Makes a space with one hall, `Main`, whose desks can be booked by their codes.
    pub(super) async fn annex(&mut self) -> Option<Annex> {
        self.annex_with(|_| ()).await
    }

    /// As [`Self::annex`], with a change to the space's document.
    pub(super) async fn annex_with(&mut self, change: impl FnOnce(&mut Value)) -> Option<Annex> {
        let slug = format!("annex-{}", self.key());
        let path = format!("/api/v1/admin/spaces/{slug}");
        let mut document = super::space_document(2, 30);
        document["slug"] = slug.clone().into();
        document["rules"]["book_running_slot"] = true.into();
        for day in ["mon", "tue", "wed", "thu", "fri"] {
            document["opening_hours"][day] = json!([["00:00", "24:00"]]);
        }
        document["halls"].as_array_mut()?.truncate(1);
        change(&mut document);
        let made = self.order(Request::new("PUT", &path).body(document)).await?.body;
        let desks = [0, 1].map(|number| text(&made["halls"][0]["desks"][number], "id"));
        Some(Annex { slug, path, desks })
    }

    /// The request of somebody who scans the code that a desk has now.
    pub(super) async fn scan(&mut self, desk: &str, token: &str) -> Option<Request> {
        let look = Request::new("GET", format!("/api/v1/admin/desks/{desk}/check-in-code"));
        let code = json!({"code": self.order(look).await?.body["code"]});
        Some(post(&format!("desks/{desk}/check-in"), code).token(token))
    }

    /// Books a desk by its code, stays longer and leaves early. Then the front desk receives a
    /// guest.
    pub(super) async fn walk_in(&mut self) -> Option<()> {
        let Annex { slug, path, desks } = self.annex().await?;
        let (email, token) = self.somebody("passing").await?;
        let scan = self.scan(&desks[0], &token).await?;
        let booked = self.body_of(scan.clone()).await?;
        let (booking, next) =
            view(&booked).and_then(|it| Some((it.booking, it.slots.last()? + 1)))?;
        if booked["checked_in_at"].is_null() {
            self.clients.shared.fail(
                "check-in",
                format!("{booking} was booked at its desk, and is not checked in"),
            );
        }
        self.switch();
        let longer = Request::new("PATCH", format!("/api/v1/bookings/{booking}"))
            .body(json!({"ends_at": instant(next + 2)}));
        self.body_of(longer.token(&token)).await?;
        self.body_of(Request::new("POST", format!("/api/v1/bookings/{booking}/end")).token(&token))
            .await?;

        // Without this rule a code only checks in.
        self.order(
            Request::new("PATCH", path).body(json!({"rules": {"book_running_slot": false}})),
        )
        .await?;
        self.body_of(scan).await;
        self.body_of(
            Request::new("POST", format!("/api/v1/bookings/{booking}/check-in")).token(&token),
        )
        .await;

        let role = Request::new("PUT", format!("/api/v1/admin/users/{email}/role"));
        self.order(role.body(json!({"role": "front_desk", "space": slug}))).await?;
        let visit =
            json!({"desk": desks[1], "starts_at": instant(next + 1), "guest": {"name": "Guest"}});
        let visit = text(&self.body_of(post("bookings", visit).token(&token)).await?, "id");
        let steps = [
            Request::new("PATCH", format!("/api/v1/bookings/{visit}"))
                .body(json!({"title": "Visit"})),
            Request::new("POST", format!("/api/v1/bookings/{visit}/arrival")),
            post(&format!("bookings/{visit}/cancel"), json!({"reason": "Closed"})),
        ];
        for step in steps {
            self.body_of(step.token(&token)).await?;
        }

        // Only the pages have Undo, so the commands are made here.
        let visit = json!({"desk": desks[1], "starts_at": instant(next + 1), "guest": {"name": "Other guest"}});
        let visit = text(&self.body_of(post("bookings", visit).token(&token)).await?, "id");
        self.body_of(
            Request::new("POST", format!("/api/v1/bookings/{visit}/arrival")).token(&token),
        )
        .await?;
        let since = Since;
        let booking = visit.parse().ok()?;
        self.propose(Command::UndoCheckIn { since, booking }).await?;
        self.propose(Command::UndoBookingAsStaff { since, booking }).await?;
        let body = json!({"desk": desks[1], "starts_at": instant(next + 1)});
        let made = self.body_of(post("bookings", body).token(&token)).await?;
        let booking = text(&made, "id").parse().ok()?;
        let maker = text(&made, "user").parse().ok()?;
        self.propose_as(Actor::Member(maker), Command::UndoOwnBooking { since: Since, booking })
            .await
    }

    /// Waits for a desk, gives up, waits again across a change of the schedule, and confirms the
    /// hold.
    pub(super) async fn wait_for_a_desk(&mut self) -> Option<()> {
        let Annex { slug, path, desks } = self.annex().await?;
        let (_, first) = self.somebody("early").await?;
        let (_, second) = self.somebody("late").await?;
        let mut wanted =
            json!({"desk": desks[0], "starts_at": instant(SLOT), "ends_at": instant(SLOT + 1)});
        let booking =
            text(&self.body_of(post("bookings", wanted.clone()).token(&first)).await?, "id");
        let cancel =
            json!({"space": slug, "starts_at": instant(SLOT), "ends_at": instant(SLOT + 1)});
        (wanted["space"], wanted["hold"]) = (slug.into(), true.into());
        let join = post("waitlist", wanted).token(&second);
        let wait = text(&self.body_of(join.clone()).await?, "id");
        self.body_of(Request::new("DELETE", format!("/api/v1/waitlist/{wait}")).token(&second))
            .await?;
        let wait = text(&self.body_of(join).await?, "id");
        self.order(Request::new("PATCH", path).body(json!({"rules": {"days_ahead": 31}}))).await?;
        self.body_of(
            Request::new("POST", format!("/api/v1/bookings/{booking}/cancel")).token(&first),
        )
        .await?;
        // The desk is held once the leader has placed the entry by the new schedule.
        let confirm =
            Request::new("POST", format!("/api/v1/waitlist/{wait}/confirm")).token(&second);
        self.poll(confirm, |_| true).await?;
        self.order(post("admin/bookings/cancel", cancel)).await.map(drop)
    }

    /// Books a group and a series with a reminder, and cancels both. Then a desk is blocked for a
    /// moment.
    pub(super) async fn book_and_cancel_several(&mut self) -> Option<()> {
        let Annex { path, desks: [desk, _], .. } = self.annex().await?;
        let (_, token) = self.somebody("regular").await?;
        let remind =
            Request::new("PUT", "/api/v1/me/notifications").body(json!({"reminder_minutes": 30}));
        self.body_of(remind.token(&token)).await?;
        let group = json!({"starts_at": instant(SLOT), "seats": [{"desk": desk}]});
        let series =
            json!({"desk": desk, "starts_at": instant(SLOT), "rrule": "FREQ=WEEKLY;COUNT=2"});
        for (one, many, body) in [("group", "groups", group), ("series", "series", series)] {
            let id = text(
                &self.body_of(post(&format!("bookings/{one}"), body).token(&token)).await?,
                "id",
            );
            self.switch();
            self.body_of(
                Request::new("POST", format!("/api/v1/bookings/{many}/{id}/cancel")).token(&token),
            )
            .await?;
        }
        let block = json!({"desks": [desk], "starts_at": instant(SLOT), "ends_at": instant(SLOT + 1), "reason": "simulated"});
        let block = self.order(Request::new("POST", format!("{path}/blocks")).body(block)).await?;
        self.order(Request::new("DELETE", format!("{path}/blocks/{}", text(&block.body, "id"))))
            .await
            .map(drop)
    }

    /// A block cancels a booking. Only the pages have its Undo, so the command is made here.
    pub(super) async fn undo_a_block(&mut self) -> Option<()> {
        let Annex { path, desks, .. } = self.annex().await?;
        let (_, token) = self.somebody("blocked").await?;
        let wanted = json!({"desk": desks[0], "starts_at": instant(SLOT)});
        let id = text(&self.body_of(post("bookings", wanted).token(&token)).await?, "id");
        let block = json!({
            "desks": [desks[0]], "starts_at": instant(SLOT), "ends_at": instant(SLOT + 1),
            "cancel_bookings": true,
        });
        let block = self.order(Request::new("POST", format!("{path}/blocks")).body(block)).await?;
        self.switch();

        let rename = Request::new("PATCH", &path).body(json!({"name": "Annex"}));
        let space = self.order(rename).await?.body;
        let starts = Instant::from_ms(SLOT * HOUR_MS);
        let interval = Interval::new(starts, starts.plus_ms(HOUR_MS)).ok()?;
        let booking = self.body_of(call("GET", &format!("bookings/{id}")).token(&token)).await?;
        let to = MoveTo {
            desk: None,
            placement: placement_in_utc(&space, interval)?,
            placed_from: number(&booking["version"])?,
        };
        let undo = Command::UndoBlocks {
            since: Since,
            space: text(&space, "id").parse().ok()?,
            blocks: vec![text(&block.body, "id").parse().ok()?],
            cancelled: vec![(id.parse().ok()?, to)],
        };
        self.propose_as(Actor::Operator, undo).await
    }

    /// A holiday cancels a booking. Only the pages offer that, so the command is made here.
    pub(super) async fn close_for_a_holiday(&mut self) -> Option<()> {
        let Annex { path, desks, .. } = self.annex().await?;
        let (_, token) = self.somebody("away").await?;
        let wanted = json!({"desk": desks[0], "starts_at": instant(SLOT)});
        let id = text(&self.body_of(post("bookings", wanted).token(&token)).await?, "id");
        self.switch();

        let rename = Request::new("PATCH", &path).body(json!({"name": "Annex"}));
        let space = self.order(rename).await?.body;
        let starts = Instant::from_ms(SLOT * HOUR_MS);
        let interval = Interval::new(starts, starts.plus_ms(HOUR_MS)).ok()?;
        let date = LocalDate::from_days(starts.day().number())?;
        let change = HolidayChange {
            space: text(&space, "id").parse().ok()?,
            revision: number(&space["schedule_revision"])?,
            closures: vec![Closure { date, reason: "Repairs".parse().ok(), part: Added(None) }],
            cleared: vec![(date, interval)],
            findings: vec![RecheckFinding {
                booking: id.parse().ok()?,
                desk: desks[0].parse().ok()?,
                interval,
                unavailable: Some(Unavailable::Closed),
            }],
        };
        self.propose_as(Actor::Operator, Command::CloseForHolidays { since: Since, change }).await
    }

    /// Cancels a booking and restores it. Then its space gets another time zone, so it is counted
    /// again.
    pub(super) async fn undo_and_change_time_zone(&mut self) -> Option<()> {
        let Annex { path, desks, .. } = self.annex().await?;
        let (_, token) = self.somebody("undecided").await?;
        let wanted = json!({"desk": desks[0], "starts_at": instant(SLOT)});
        let id = text(&self.body_of(post("bookings", wanted).token(&token)).await?, "id");
        let cancel = Request::new("POST", format!("/api/v1/bookings/{id}/cancel"));
        let cancelled = self.body_of(cancel.token(&token)).await?;
        let change = |body| Request::new("PATCH", &path).body(body);
        let space = self.order(change(json!({"name": "Annex"}))).await?.body;
        // Only the pages have Undo, so the command is made here.
        let starts = Instant::from_ms(SLOT * HOUR_MS);
        let interval = Interval::new(starts, starts.plus_ms(HOUR_MS)).ok()?;
        let placement = placement_in_utc(&space, interval)?;
        self.propose(Command::RestoreBooking {
            since: Since,
            booking: id.parse().ok()?,
            placement,
            placed_from: number(&cancelled["version"])?,
        })
        .await?;
        self.switch();
        self.order(change(json!({"time_zone": "Asia/Tokyo"}))).await.map(drop)
    }

    /// A node with older time-zone data has placed three bookings an hour early. One is in the way
    /// of the next, and a booking by the present data has the time of the third.
    pub(super) async fn keep_local_times(&mut self) -> Option<()> {
        let Annex { path, desks, .. } = self.annex().await?;
        let (_, token) = self.somebody("early").await?;
        let me = self.body_of(call("GET", "me").token(&token)).await?;
        let space = self.order(Request::new("PATCH", &path).body(json!({"name": "Annex"}))).await?;

        let place = |slot: u64| {
            let starts = Instant::from_ms(slot * HOUR_MS);
            placement_in_utc(&space.body, Interval::new(starts, starts.plus_ms(HOUR_MS)).ok()?)
        };
        for (slot, meant) in [(6, 6), (1, 2), (2, 3), (5, 6)] {
            let local = place(SLOT + meant)?.local;
            self.propose(Command::CreateBooking {
                for_user: Some(text(&me, "id").parse().ok()?),
                desk: desks[0].parse().ok()?,
                placement: Placement { local, ..place(SLOT + slot)? },
            })
            .await?;
        }

        self.switch();
        self.order(Request::new("POST", routes::SHIFT)).await.map(drop)
    }

    /// The owner of an assigned desk releases it and takes it back. Then the desk is switched off.
    pub(super) async fn lend_a_desk(&mut self) -> Option<()> {
        let Annex { desks: [desk, _], .. } = self.annex().await?;
        let (email, token) = self.somebody("resident").await?;
        let change = |body| Request::new("PATCH", format!("/api/v1/admin/desks/{desk}")).body(body);
        self.order(change(json!({"assigned_to": email}))).await?;
        for action in ["release", "take-back"] {
            let hours = json!({"from": instant(SLOT), "until": instant(SLOT + 2)});
            self.body_of(post(&format!("desks/{desk}/{action}"), hours).token(&token)).await?;
        }
        self.order(change(json!({"active": false}))).await?;
        let plan = self.key();
        self.order(post("admin/plans", json!({"name": &*plan}))).await?;
        self.order(Request::new("DELETE", format!("/api/v1/admin/plans/{plan}"))).await.map(drop)
    }
}

pub(super) fn call(method: &'static str, path: &str) -> Request {
    Request::new(method, format!("/api/v1/{path}"))
}

pub(super) fn post(path: &str, body: Value) -> Request {
    call("POST", path).body(body)
}
