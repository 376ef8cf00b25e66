//! `mesto demo`: creates the example space and the example accounts.
//!
//! The example data is created through the public API, as an administrator would create it, so it
//! also tests that API. Existing data is left unchanged, because a visitor may have moved a desk.
//!
//! The passwords are public. `mesto demo` is the only way to these accounts; no node creates them
//! by itself, and the command refuses a cluster that is in use.

mod accounts;
mod bookings;
mod building;
mod calendar;
mod customers;
mod floor_plan;
mod front_desk;
mod imports;
pub mod large;
mod mailbox;
mod members;
mod memberships;
mod pictures;
mod prices;
mod requests;
mod sessions;

use serde_json::{Value, json};

pub use self::floor_plan::space;
use self::floor_plan::space_of_desks;
pub use mesto_pages::{EXAMPLE_ADMIN as ADMIN, EXAMPLE_MEMBER as MEMBER};

pub use self::mailbox::Mailbox;
use super::{Client, ClientError, Method, role_path};

/// The slug of the example space.
pub const SPACE: &str = "nevsky";
const SPACE_NAME: &str = "Nevsky 28";
const TIME_ZONE: &str = "Europe/Moscow";

const PLAN: &str = "Flex 200";
const ASSIGNED_DESK: &str = "B-16";

/// Names an account or a space that is not the example's, if the cluster has one.
pub async fn other_data(client: &Client) -> Result<Option<String>, ClientError> {
    let is_other = |user: &Value| {
        let email = user["email"].as_str().unwrap_or_default();
        email != ADMIN.0 && email != MEMBER.0 && !email.ends_with(members::DOMAIN)
    };
    if let Some(user) = find_in_list(client, "/api/v1/admin/users", is_other).await? {
        return Ok(Some(match user["email"].as_str() {
            Some(email) => format!("the account {email}"),
            None => "an erased account".to_owned(),
        }));
    }

    let is_other = |space: &Value| {
        [(SPACE, SPACE_NAME), (building::SPACE, building::NAME)]
            .iter()
            .all(|(slug, name)| space["slug"] != *slug || space["name"] != *name)
    };
    let other = find_in_list(client, "/api/v1/admin/spaces", is_other).await?;
    Ok(other.map(|space| format!("the space {}", space["name"])))
}

/// Reads a list page by page, up to the first item that is wanted.
async fn find_in_list(
    client: &Client,
    path: &str,
    is_wanted: impl Fn(&Value) -> bool,
) -> Result<Option<Value>, ClientError> {
    let mut address = format!("{path}?limit=100");
    loop {
        let page = client.expect(Method::GET, &address, None).await?;
        let found = page["items"].as_array().into_iter().flatten().find(|item| is_wanted(item));

        match page["next_cursor"].as_str() {
            Some(cursor) if found.is_none() => {
                address = format!("{path}?limit=100&cursor={cursor}");
            }
            _ => return Ok(found.cloned()),
        }
    }
}

/// Creates the missing example data, and returns lines of text that describe the actions.
pub async fn fill(client: &Client) -> Result<Vec<String>, ClientError> {
    let (line, created) = create_space(client).await?;
    let mut lines = vec![line];

    for (account, name) in [(ADMIN, "Anna Admin"), (MEMBER, "Mikhail Member")] {
        if exists(client, account.0).await? {
            lines.push(format!("the account {} exists", account.0));
            continue;
        }
        lines.push(create_account(client, account, name).await?);
        if account == ADMIN {
            let role = json!({ "role": "admin" });
            client.expect(Method::PUT, &role_path(ADMIN.0), Some(&role)).await?;
            lines.push(format!("{} has the role admin", ADMIN.0));
        }
    }

    if let Some(space) = created {
        lines.extend(add_memberships(client, &space).await?);
    }
    Ok(lines)
}

/// Gives the member a plan, and the administrator a desk of her own and her name on the floor plan.
async fn add_memberships(client: &Client, space: &Value) -> Result<Vec<String>, ClientError> {
    let plan = json!({ "name": PLAN, "hours_per_month": 200 });
    let path = "/api/v1/admin/plans";
    match client.expect(Method::POST, path, Some(&plan)).await {
        // The space was removed since an earlier run, and the plan was not.
        Err(ClientError::Refused { code, .. }) if code == "plan_name_taken" => {}
        created => drop(created?),
    }

    let path = format!("/api/v1/admin/users/{}", MEMBER.0);
    let body = json!({ "plan": PLAN });
    client.expect(Method::PATCH, &path, Some(&body)).await?;

    let halls = space["halls"].as_array().into_iter().flatten();
    let mut desks = halls.flat_map(|hall| hall["desks"].as_array()).flatten();
    let desk = desks.find(|desk| desk["label"] == ASSIGNED_DESK);
    let id = desk.and_then(|desk| desk["id"].as_str()).unwrap_or_default();
    let path = format!("/api/v1/admin/desks/{id}");
    let body = json!({ "assigned_to": ADMIN.0 });
    client.expect(Method::PATCH, &path, Some(&body)).await?;
    let mut lines = vec![
        format!("{} has the plan {PLAN}", MEMBER.0),
        format!("the desk {ASSIGNED_DESK} is assigned to {}", ADMIN.0),
    ];

    // Only she can agree to be shown. Her password may have been changed since an earlier run.
    if let Some(admin) = sessions::sign_in(client, ADMIN).await? {
        let body = json!({ "show_on_plan": true });
        admin.expect(Method::PATCH, "/api/v1/me", Some(&body)).await?;
        sessions::sign_out(&admin).await?;
        lines.push(format!("{} is shown on the plan when she books", ADMIN.0));
    }
    Ok(lines)
}

/// Returns a description of the action, and the space if this call created all of it.
async fn create_space(client: &Client) -> Result<(String, Option<Value>), ClientError> {
    // Unlike the public route, this one also finds an archived space.
    let export =
        client.send(Method::GET, &format!("/api/v1/admin/spaces/{SPACE}/export"), None).await?;
    if export.is_success() {
        return Ok((format!("the space {SPACE} exists"), None));
    }

    let path = format!("/api/v1/admin/spaces/{SPACE}");
    match client.expect(Method::PUT, &path, Some(&space())).await {
        Err(ClientError::Refused { code, .. }) if code == "upgrade_pending" => {
            let desks_only = space_of_desks();
            client.expect(Method::PUT, &path, Some(&desks_only)).await?;
            let line = format!("the space {SPACE} is created, with desks only in this format");
            Ok((line, None))
        }
        put => Ok((format!("the space {SPACE} is created"), Some(put?))),
    }
}

/// Whether this very address has an account.
pub(crate) async fn exists(client: &Client, email: &str) -> Result<bool, ClientError> {
    let path = format!("/api/v1/admin/users?email={email}");
    let page = client.expect(Method::GET, &path, None).await?;
    Ok(page["items"].as_array().into_iter().flatten().any(|user| user["email"] == email))
}

async fn create_account(
    client: &Client,
    account: (&str, &str),
    name: &str,
) -> Result<String, ClientError> {
    let (email, password) = account;
    let body = json!({ "email": email, "password": password, "display_name": name });
    client.clone().without_token().expect(Method::POST, "/api/v1/users", Some(&body)).await?;
    admit(client, email).await?;
    Ok(format!("the account {email} is created; its password is {password}"))
}

/// Admits an account that has just registered. A cluster whose upgrade is not finished refuses that,
/// and has no strangers.
pub(crate) async fn admit(client: &Client, email: &str) -> Result<(), ClientError> {
    let path = format!("/api/v1/admin/users/{email}");
    client.send(Method::PATCH, &path, Some(&json!({ "admitted": true }))).await.map(drop)
}
