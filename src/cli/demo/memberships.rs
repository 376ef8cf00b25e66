//! The plans, teams, passes and absences of the large example.

use jiff::{ToSpan, civil::Date};
use serde_json::{Value, json};

use super::{
    MEMBER,
    building::Place,
    calendar::{Calendar, month_of},
    members::{
        Absence, DAYS_PLAN, DOMAIN, DemoMember, LARGE_PLAN, MEDIUM_PLAN, SMALL_PLAN, TEAM_PLAN,
        TEAMS, managers,
    },
    prices::{DAY_PASS, DESK_HOUR, OWN_DESK, TEAM_FEE, code_of},
};
use crate::cli::{Client, ClientError, Method};

/// The teams that get one invoice for all their members, each with its domain.
const PAYING_TEAMS: [(&str, &str); 2] =
    [(TEAMS[1], "harbour-legal.example"), (TEAMS[3], "tandem-robotics.example")];

pub(super) fn user_path(email: &str) -> String {
    format!("/api/v1/admin/users/{email}")
}

/// Time beyond an amount costs the standard rate.
fn allowance(kind: &str, amount: Option<u32>, unit: &str) -> Value {
    json!({ "kinds": [kind], "amount": amount, "unit": unit, "overage": amount.is_some() })
}

/// The standard rate of desks is for a day, so hours beyond the amount need a price of their own.
fn desk_hours(amount: u32) -> Value {
    let mut hours = allowance("desk", Some(amount), "hours");
    hours["code"] = DESK_HOUR.into();
    hours
}

fn room_hours(amount: u32) -> Value {
    allowance("room", Some(amount), "hours")
}

/// Creates the plans that are not there.
pub(super) async fn create_plans(client: &Client) -> Result<(), ClientError> {
    let any_day = allowance("desk", None, "days");
    let plans = [
        (SMALL_PLAN, vec![desk_hours(40), room_hours(2)]),
        (MEDIUM_PLAN, vec![desk_hours(100), room_hours(4)]),
        (DAYS_PLAN, vec![allowance("desk", Some(10), "days"), room_hours(4)]),
        (LARGE_PLAN, vec![any_day.clone(), room_hours(8)]),
        (TEAM_PLAN, vec![any_day]),
    ];

    for (name, allowances) in plans {
        let plan = json!({ "name": name, "code": code_of(name), "allowances": allowances });
        create(client, "/api/v1/admin/plans", &plan).await?;
    }
    Ok(())
}

/// Creates the teams that are not there. They are invoiced from `first_invoiced`.
pub(super) async fn create_teams(client: &Client, first_invoiced: Date) -> Result<(), ClientError> {
    for (name, number) in TEAMS.into_iter().zip(20_001..) {
        // The example member's team has hours left even at the end of a month, so that he can book
        // a room without a warning.
        let hours = if name == TEAMS[0] { 50 } else { 20 };
        let mut team = json!({
            "name": name, "code": TEAM_FEE, "customer_ref": number.to_string(),
            "from": first_invoiced.to_string(), "allowances": [room_hours(hours)],
        });

        if let Some((_, domain)) = PAYING_TEAMS.iter().find(|(paying, _)| *paying == name) {
            team["pays_for_members"] = true.into();
            team["pays_from"] = month_of(first_invoiced).into();
            team["billing_email"] = format!("accounts@{domain}").into();
        } else {
            team["billing_email"] = format!("office{number}{DOMAIN}").into();
        }
        create(client, "/api/v1/admin/teams", &team).await?;
    }
    Ok(())
}

async fn create(client: &Client, list: &str, body: &Value) -> Result<(), ClientError> {
    match client.expect(Method::POST, list, Some(body)).await {
        Err(ClientError::Refused { code, .. }) if code.ends_with("_name_taken") => Ok(()),
        created => created.map(drop),
    }
}

/// Assigns the first desks to these members, for a monthly fee.
pub(super) async fn assign_desks(
    client: &Client,
    desks: &[Place],
    owners: &[DemoMember],
    first_invoiced: Date,
) -> Result<(), ClientError> {
    for (desk, owner) in desks.iter().zip(owners) {
        let from = first_invoiced.max(owner.joined).to_string();
        let body = json!({ "code": OWN_DESK, "assigned_to": owner.email, "assigned_from": from });
        let path = format!("/api/v1/admin/desks/{}", desk.id);
        client.expect(Method::PATCH, &path, Some(&body)).await?;
    }
    Ok(())
}

/// Gives each team a manager, and some members another plan from next month. The example's own
/// member manages a team too.
pub(super) async fn change_terms(
    client: &Client,
    calendar: &Calendar,
    members: &[DemoMember],
    first_invoiced: Date,
) -> Result<(), ClientError> {
    let team_from = first_invoiced.to_string();
    let joins_team = json!({ "team": TEAMS[0], "team_from": team_from, "manages_team": true });
    let mut changes = vec![(MEMBER.0, joins_team)];
    for manager in managers(members) {
        changes.push((manager.email.as_str(), json!({ "manages_team": true })));
    }

    // A month has begun once it has in any space, and midnight may have passed in the small example
    // by now.
    let from = calendar.day(1).first_of_month().saturating_add(1.month());
    let next = json!({ "next_plan": { "plan": MEDIUM_PLAN, "from": from.to_string() } });
    for member in members.iter().filter(|member| member.plan == SMALL_PLAN).take(3) {
        changes.push((member.email.as_str(), next.clone()));
    }

    for (email, change) in changes {
        client.expect(Method::PATCH, &user_path(email), Some(&change)).await?;
    }
    Ok(())
}

/// Ends and pauses memberships. An end in a closed month is left out.
pub(super) async fn enter_absences(
    client: &Client,
    members: &[DemoMember],
    first_invoiced: Date,
) -> Result<(), ClientError> {
    for member in members {
        let (action, body) = match member.absence {
            Some(Absence::Leaves { last_day }) if last_day >= first_invoiced => {
                ("end", json!({ "until": last_day.to_string() }))
            }
            Some(Absence::Pauses { from, until }) => {
                ("pause", json!({ "from": from.to_string(), "until": until.to_string() }))
            }
            _ => continue,
        };
        let path = format!("{}/membership/{action}", user_path(&member.email));
        client.expect(Method::POST, &path, Some(&body)).await?;
    }
    Ok(())
}

/// Gives a pass of the price list to some members on the smallest plan.
pub(super) async fn give_passes(
    client: &Client,
    members: &[DemoMember],
) -> Result<(), ClientError> {
    let pass = json!({ "code": DAY_PASS });
    for member in members.iter().filter(|member| member.plan == SMALL_PLAN).step_by(10).take(10) {
        let path = format!("{}/passes", user_path(&member.email));
        client.expect(Method::POST, &path, Some(&pass)).await?;
    }
    Ok(())
}
