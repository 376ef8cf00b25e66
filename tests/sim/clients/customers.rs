//! An outside customer's series is booked, corrected, merged and erased, while the leader changes.

use mesto_booking::model::{CustomerAction, MeetingCommand};
use mesto_booking::values::Since;
use mesto_booking::{Actor, Command};
use serde_json::json;

use super::annex::{SLOT, call, post};
use super::identity::text;
use super::{Client, instant};

const CHECK: &str = "customers";
const WEEK: u64 = 7 * 24;

impl Client {
    pub(super) async fn teach_a_class(&mut self) -> Option<()> {
        let rarely_open = json!({"mon": [["09:00", "10:00"]]});
        let annex = self.annex_with(|space| space["opening_hours"] = rarely_open).await?;
        let (_, as_clerk) = self.front_desk(&annex.slug).await?;
        let school = format!("School {}", self.key());
        let teacher = format!("Teacher {}", self.key());
        let booking_at = |slot: u64, name: &str| {
            json!({
                "desk": annex.desks[0], "starts_at": instant(slot), "ends_at": instant(slot + 2),
                "guest": {"name": name}, "without_host": true, "override_rules": true,
            })
        };

        let mut class = booking_at(SLOT + 19, &school);
        class["rrule"] = "FREQ=WEEKLY;COUNT=3".into();
        // The check of the emails reads the final state, which cannot tell when an address came.
        class["guest"]["email"] = format!("mistyped-{}@example.org", self.key()).into();
        let class = self.body_of(post("bookings/series", class).token(&as_clerk)).await?;
        self.switch();

        let overlapping = post("bookings", booking_at(SLOT + WEEK + 20, &teacher));
        if self.body_of(overlapping.token(&as_clerk)).await.is_some() {
            self.clients.shared.fail(CHECK, format!("{} is booked twice", annex.desks[0]));
        }
        let single = post("bookings", booking_at(SLOT + 22, &teacher));
        let single = self.body_of(single.token(&as_clerk)).await?;

        // The customer's link is in an email, so its command is made here.
        let date = &class["bookings"][2];
        let cancel = MeetingCommand::ActForCustomer {
            since: Since,
            booking: text(date, "id").parse().ok()?,
            version: date["version"].as_u64()?.try_into().ok()?,
            action: CustomerAction::Cancel,
        };
        self.propose_as(Actor::System, Command::from(cancel)).await?;

        let kept = format!("admin/customers/{}", text(&class, "customer"));
        let address = json!({"email": format!("school-{}@example.org", self.key())});
        self.order(call("PATCH", &kept).body(address)).await?;
        let merge = format!("admin/customers/{}/merge", text(&single, "customer"));
        self.order(post(&merge, json!({"into": class["customer"]}))).await?;
        self.switch();

        let merged = call("GET", &format!("bookings/{}", text(&single, "id"))).token(&as_clerk);
        let merged = self.body_of(merged).await?;
        if merged["customer"] != class["customer"] {
            self.clients.shared.fail(CHECK, format!("a merge has left out {merged}"));
        }
        if self.takes_step() {
            self.order(call("DELETE", &kept)).await?;
        }
        Some(())
    }
}
