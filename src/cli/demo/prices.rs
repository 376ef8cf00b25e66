//! The large example's money: its price list, its extras, and its closed month.

use jiff::civil::Date;
use serde_json::json;

use super::{
    MEMBER, PLAN,
    building::{BOARDROOM, Building},
    calendar::{Calendar, month_of},
    members::{DAYS_PLAN, DemoMember, LARGE_PLAN, MEDIUM_PLAN, SMALL_PLAN, TEAM_PLAN, TEAMS},
};
use crate::cli::{Client, ClientError, Method};

const INVOICING: &str = "/api/v1/admin/invoicing";

pub(super) const DESK_HOUR: &str = "DESK-HOUR";
pub(super) const OWN_DESK: &str = "OWN-DESK";
pub(super) const TEAM_FEE: &str = "TEAM";
pub(super) const DAY_PASS: &str = "FIVE-DAYS";
const DESK_DAY: &str = "DESK-DAY";
const ROOM_HOUR: &str = "ROOM-HOUR";
const BOARDROOM_HOUR: &str = "BOARDROOM";
const LOCKER: &str = "LOCKER";
const CATERING: &str = "CATERING";

/// Each plan with its monthly fee.
const FEES: [(&str, &str); 6] = [
    (SMALL_PLAN, "110"),
    (DAYS_PLAN, "170"),
    (MEDIUM_PLAN, "210"),
    (TEAM_PLAN, "240"),
    // It includes no desk, so the example member sees a price when he books one.
    (PLAN, "35"),
    (LARGE_PLAN, "290"),
];

/// Each code with its amount and its text.
const PRICES: [(&str, &str, &str); 6] = [
    (DESK_DAY, "24", "Desk for a day"),
    (DESK_HOUR, "4", "Desk for an hour"),
    (ROOM_HOUR, "18", "Meeting room"),
    (TEAM_FEE, "250", "Team package"),
    (LOCKER, "15", "Locker"),
    (CATERING, "12", "Lunch for one"),
];

/// The code of a plan's fee, such as `FLEX-40`.
pub(super) fn code_of(plan: &str) -> String {
    plan.to_uppercase().replace(' ', "-")
}

fn statement_path(first_day: Date) -> String {
    format!("/api/v1/admin/statements/{}", month_of(first_day))
}

/// The first day of the example's first month that is open. A cluster in use may have closed some.
pub(super) async fn first_open_day(
    client: &Client,
    calendar: &Calendar,
) -> Result<Date, ClientError> {
    for first_day in [calendar.first_day(), calendar.month(-1)] {
        let statement = client.expect(Method::GET, &statement_path(first_day), None).await?;
        if statement["closed_at"].is_null() {
            return Ok(first_day);
        }
    }
    Ok(calendar.month(0))
}

/// Whether somebody has entered a currency, a price or invoice numbers, which the example would
/// replace.
pub(super) async fn are_in_use(client: &Client) -> Result<bool, ClientError> {
    let settings = client.expect(Method::GET, INVOICING, None).await?;
    let has_setting =
        ["currency", "number_prefix", "next_number"].iter().any(|name| !settings[name].is_null());

    let prices = client.expect(Method::GET, "/api/v1/admin/prices", None).await?;
    Ok(has_setting || !prices["items"][0].is_null())
}

/// Enters the price list and the standard rates. They come before the bookings, which keep the
/// price that they were made at.
pub(super) async fn enter(
    client: &Client,
    building: &Building,
    first_invoiced: Date,
) -> anyhow::Result<()> {
    let month = month_of(first_invoiced);
    let settings = json!({
        "currency": "EUR", "prorate": true, "from": month, "first_month": month,
        "number_prefix": "F-", "next_number": 1_001,
    });
    client.expect(Method::PATCH, INVOICING, Some(&settings)).await?;

    let pass = json!({ "unit": "days", "amount": 5, "kinds": ["desk"], "valid_days": 90 });
    let mut prices = vec![
        (OWN_DESK.to_owned(), json!({ "amount": "90", "description": "Own desk", "per": "month" })),
        (
            BOARDROOM_HOUR.to_owned(),
            json!({ "amount": "40", "description": "Boardroom", "per": "hour" }),
        ),
        (DAY_PASS.to_owned(), json!({ "amount": "100", "description": "Five days", "pass": pass })),
    ];
    for (plan, amount) in FEES {
        prices.push((code_of(plan), json!({ "amount": amount, "description": plan })));
    }
    for (code, amount, text) in PRICES {
        prices.push((code.to_owned(), json!({ "amount": amount, "description": text })));
    }
    for (code, price) in prices {
        client.expect(Method::PUT, &format!("/api/v1/admin/prices/{code}"), Some(&price)).await?;
    }

    let rates = json!({
        "from": month,
        "rates": [
            { "kinds": ["desk"], "unit": "days", "code": DESK_DAY },
            { "kinds": ["room"], "unit": "hours", "code": ROOM_HOUR },
        ],
    });
    client.expect(Method::PATCH, INVOICING, Some(&rates)).await?;

    let boardroom = format!("/api/v1/admin/desks/{}", building.room_id(BOARDROOM)?);
    client.expect(Method::PATCH, &boardroom, Some(&json!({ "code": BOARDROOM_HOUR }))).await?;
    Ok(())
}

/// Invoices the small example's member like the others. He or his plan may be gone by now.
pub(super) async fn invoice_example_member(
    client: &Client,
    first_invoiced: Date,
) -> Result<(), ClientError> {
    let path = format!("/api/v1/admin/plans/{}", PLAN.replace(' ', "%20"));
    client.send(Method::PATCH, &path, Some(&json!({ "code": code_of(PLAN) }))).await?;

    let terms = json!({ "plan_from": first_invoiced.to_string(), "customer_ref": "10000" });
    let path = format!("/api/v1/admin/users/{}", MEMBER.0);
    client.send(Method::PATCH, &path, Some(&terms)).await.map(drop)
}

/// Records lockers by the month, a company's lunch, and a credit.
pub(super) async fn sell_extras(
    client: &Client,
    calendar: &Calendar,
    members: &[DemoMember],
    first_invoiced: Date,
) -> Result<(), ClientError> {
    let last_month = first_invoiced.max(calendar.month(-1)).to_string();
    let mut sales = vec![
        json!({ "code": CATERING, "quantity": 8, "team": TEAMS[1], "date": last_month }),
        json!({
            "unit_amount": "-20", "description": "Sorry for the noise",
            "user": members[0].email, "date": last_month,
        }),
    ];

    for member in members.iter().filter(|member| member.plan == LARGE_PLAN).take(6) {
        let from = first_invoiced.max(member.joined).to_string();
        sales.push(json!({ "code": LOCKER, "user": member.email, "from": from }));
    }

    for sale in sales {
        client.expect(Method::POST, "/api/v1/admin/sales", Some(&sale)).await?;
    }
    Ok(())
}

/// Closes the example's first month. The next one is left for the visitor to close.
pub(super) async fn close_first_month(
    client: &Client,
    calendar: &Calendar,
) -> Result<(), ClientError> {
    let path = format!("{}/close", statement_path(calendar.first_day()));
    client.clone().patient().expect(Method::POST, &path, None).await.map(drop)
}
