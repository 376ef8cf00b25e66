//! The large example's outside customers: a school that comes every week, and a firm that returns.

use jiff::ToSpan as _;
use jiff::civil::{Date, Weekday};
use serde_json::{Value, json};

use super::{
    bookings::{EVENING, MORNING},
    building::{BOARDROOM, Building, CLASSROOM},
    calendar::{Calendar, Hours},
};
use crate::cli::{Client, ClientError, Method};

struct Customer {
    name: &'static str,
    /// In a domain that is reserved for examples.
    email: &'static str,
    title: &'static str,
    room: &'static str,
    weekday: Weekday,
    hours: Hours,
    every_weeks: i32,
}

const SCHOOL: Customer = Customer {
    name: "Brightside Language School",
    email: "office@brightside.example",
    title: "Spanish for beginners",
    room: CLASSROOM,
    weekday: Weekday::Tuesday,
    hours: EVENING,
    every_weeks: 1,
};

const FIRM: Customer = Customer {
    name: "Kestrel Consulting",
    email: "maria@kestrel.example",
    title: "Partners' breakfast",
    room: BOARDROOM,
    weekday: Weekday::Thursday,
    hours: MORNING,
    every_weeks: 3,
};

impl Customer {
    /// The dates on which they come, from `first` on.
    fn dates(&self, first: Date) -> impl Iterator<Item = Date> {
        let days = first.weekday().until(self.weekday);
        first.saturating_add(i32::from(days).days()).series(self.every_weeks.weeks())
    }

    fn booking(
        &self,
        calendar: &Calendar,
        building: &Building,
        date: Date,
    ) -> anyhow::Result<Value> {
        let mut body = calendar.booking(building.room_id(self.room)?, date, self.hours)?;
        body["guest"] = json!({ "name": self.name, "email": self.email });
        body["without_host"] = true.into();
        body["title"] = self.title.into();
        Ok(body)
    }
}

/// Keeps the names of guests for longer than the example's months. By default, its first visits
/// would be erased at once.
pub(super) async fn keep_names(client: &Client) -> Result<(), ClientError> {
    let settings = json!({ "guest_retention_days": 180 });
    client.expect(Method::PATCH, "/api/v1/admin/settings", Some(&settings)).await.map(drop)
}

/// Records their visits since `first_invoiced`, and books their next dates, whose confirmations have
/// the link to the customer's page.
pub(super) async fn book(
    admin: &Client,
    calendar: &Calendar,
    building: &Building,
    first_invoiced: Date,
) -> anyhow::Result<()> {
    for customer in [SCHOOL, FIRM] {
        for date in customer.dates(first_invoiced).take_while(|date| *date < calendar.today()) {
            let mut visit = customer.booking(calendar, building, date)?;
            visit["record_visit"] = true.into();
            admin.expect(Method::POST, "/api/v1/bookings", Some(&visit)).await?;
        }
    }

    for date in SCHOOL.dates(calendar.today()).take(1) {
        let mut series = SCHOOL.booking(calendar, building, date)?;
        series["every"] = "week".into();
        series["until"] = calendar.day(28).to_string().into();
        admin.expect(Method::POST, "/api/v1/bookings/series", Some(&series)).await?;
    }
    // This morning may be over.
    for date in FIRM.dates(calendar.day(1)).take(1) {
        let booking = FIRM.booking(calendar, building, date)?;
        admin.expect(Method::POST, "/api/v1/bookings", Some(&booking)).await?;
    }
    Ok(())
}
