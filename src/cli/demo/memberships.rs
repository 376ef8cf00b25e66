//! The plans, teams and passes of the large example.

use jiff::{ToSpan, civil::Date};
use serde_json::{Value, json};

use super::{
    MEMBER,
    members::{DemoMember, SMALL_PLAN, TEAM_PLAN, TEAMS, managers},
};
use crate::cli::{Client, ClientError, Method};

fn allowance(kind: &str, amount: Option<u32>, unit: &str) -> Value {
    json!({ "kinds": [kind], "amount": amount, "unit": unit, "overage": amount.is_some() })
}

/// Creates the plans and teams that are not there. They come before the bookings, so that past
/// months are charged by them.
pub(super) async fn create_plans_and_teams(client: &Client) -> anyhow::Result<()> {
    let rooms = |hours| allowance("room", Some(hours), "hours");
    let plans = [
        (SMALL_PLAN, allowance("desk", Some(40), "hours"), 2),
        ("Flex 100", allowance("desk", Some(100), "hours"), 4),
        ("Ten days", allowance("desk", Some(10), "days"), 4),
        ("Unlimited", allowance("desk", None, "days"), 8),
    ];
    let plans = plans.map(|(name, desks, hours)| {
        ("plans", json!({ "name": name, "allowances": [desks, rooms(hours)] }))
    });
    let desks_only = json!({ "name": TEAM_PLAN, "allowances": [allowance("desk", None, "days")] });

    // The example member's team has hours left even at the end of a month, so that he can book a
    // room without a warning.
    let hours = |name| if name == TEAMS[0] { 50 } else { 20 };
    let teams =
        TEAMS.map(|name| ("teams", json!({ "name": name, "allowances": [rooms(hours(name))] })));

    for (list, body) in plans.into_iter().chain([("plans", desks_only)]).chain(teams) {
        match client.expect(Method::POST, &format!("/api/v1/admin/{list}"), Some(&body)).await {
            Err(ClientError::Refused { code, .. }) if code.ends_with("_name_taken") => {}
            created => drop(created?),
        }
    }
    Ok(())
}

/// Gives each team a manager, some members a pass, and some another plan from next month. The
/// example's own member manages a team too.
pub(super) async fn fill(
    client: &Client,
    today: Date,
    members: &[DemoMember],
) -> anyhow::Result<()> {
    let user = |email: &str| format!("/api/v1/admin/users/{email}");

    let mut changes = vec![(MEMBER.0, json!({ "team": TEAMS[0], "manages_team": true }))];
    for manager in managers(members) {
        changes.push((manager.email.as_str(), json!({ "manages_team": true })));
    }

    // A month has begun once it has in any space, and midnight may have passed in the small example
    // by now.
    let from = today.saturating_add(1.day()).first_of_month().saturating_add(1.month());
    let next = json!({ "next_plan": { "plan": "Flex 100", "from": from.to_string() } });
    let on_small_plan = || members.iter().filter(|member| member.plan == SMALL_PLAN);
    for member in on_small_plan().take(3) {
        changes.push((member.email.as_str(), next.clone()));
    }

    for (email, change) in changes {
        client.expect(Method::PATCH, &user(email), Some(&change)).await?;
    }

    let pass = json!({
        "kinds": ["desk"], "amount": 5, "unit": "days",
        "expires_on": today.saturating_add(3.months()).to_string(),
    });
    for member in on_small_plan().step_by(10).take(10) {
        let path = format!("{}/passes", user(&member.email));
        client.expect(Method::POST, &path, Some(&pass)).await?;
    }
    Ok(())
}
