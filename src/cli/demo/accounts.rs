//! Gives the large example's members their accounts, with the plans and teams that they joined.

use std::fmt::Write as _;

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use jiff::civil::Date;
use serde_json::json;

use super::calendar::Calendar;
use super::imports;
use super::members::DemoMember;
use super::sessions::sign_in;
use crate::cli::{Client, ClientError, Method, client::new_key};

/// Hashing a password keeps one core busy.
const REGISTRATIONS_AT_ONCE: usize = 4;
/// Somebody who has joined within so many days has not signed in yet.
const NEWCOMER_DAYS: i32 = 45;

/// Registers a member with a random password, and returns it. In a cluster that is in use this may
/// be refused, and the import then makes the account.
async fn register(client: &Client, member: &DemoMember) -> Result<String, ClientError> {
    let password = new_key();
    let account =
        json!({ "email": member.email, "password": password, "display_name": member.name });
    let anybody = client.clone().without_token();
    if anybody.send(Method::POST, "/api/v1/users", Some(&account)).await?.is_success() {
        super::admit(client, &member.email).await?;
    }
    Ok(password)
}

/// Registers a member, and signs in. `None` if the account exists or cannot be made.
pub(super) async fn register_and_sign_in(
    client: &Client,
    member: &DemoMember,
) -> Result<Option<Client>, ClientError> {
    let password = register(client, member).await?;
    sign_in(client, (&member.email, &password)).await
}

/// Registers all but the newcomers.
pub(super) async fn register_regulars(
    client: &Client,
    calendar: &Calendar,
    members: &[DemoMember],
) -> Result<(), ClientError> {
    let regulars = members.iter().filter(|member| member.joined < calendar.day(-NEWCOMER_DAYS));
    let registrations = stream::iter(regulars).map(|member| register(client, member));
    registrations.buffer_unordered(REGISTRATIONS_AT_ONCE).try_collect::<Vec<_>>().await.map(drop)
}

/// Imports the members' terms. Their fees begin with `first_invoiced`, or when they join.
pub(super) async fn import(
    client: &Client,
    members: &[DemoMember],
    first_invoiced: Date,
) -> anyhow::Result<()> {
    // If an account's first import has a date from long ago, nothing before this month is invoiced.
    // So the first file begins with the invoices, and the second adds the time before them.
    let mut terms = "email,name,phone,customer_ref,plan,start_date,team,team_from\n".to_owned();
    let mut history = "email,plan,start_date\n".to_owned();

    for (member, number) in members.iter().zip(10_001..) {
        let DemoMember { email, name, phone, plan, team, joined, .. } = member;
        let start = first_invoiced.max(*joined).to_string();
        let plan_from = if plan.is_empty() { "" } else { &start };
        let team_from = if team.is_empty() { "" } else { &start };

        writeln!(terms, "{email},{name},{phone},{number},{plan},{plan_from},{team},{team_from}")?;
        if *joined < first_invoiced {
            writeln!(history, "{email},{plan},{joined}")?;
        }
    }

    imports::all(client, "members", &terms).await?;
    imports::all(client, "members", &history).await?;
    Ok(())
}
