//! Law 6: a right ends with its source.
//!
//! An unverified address proves nothing, and a refusal tells no more than a read.

use mesto_service::Context;
use serde_json::{Value, json};

use super::{
    Checked, Law,
    features::Feature,
    world::{MEMBERS, Name, STAFF, World, email, items, text},
};
use crate::api::{fixture::PASSWORD, imports};

/// A secret that somebody has made, and can use or hand on.
#[derive(Debug, Clone)]
pub(super) struct Credential {
    maker: Name,
    kind: Kind,
    secret: String,
    /// The path that revokes it, if there is one.
    path: Option<String>,
    is_revoked: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Session,
    ApiToken,
    Feed,
    /// An API token for the administrators' calls.
    AdminToken,
    /// An invitation to register as an administrator.
    Invite,
    /// The link with which an imported member sets a password.
    CopiedLink,
}

/// Whether a member's address counts for nothing.
pub(super) fn is_unproven(world: &World, name: Name) -> bool {
    world.has(Feature::VerifyEmail) && world.user(name).email_verified_at.is_none()
}

pub(super) async fn make_credential(world: &mut World) -> Checked {
    let kind = *world.rng.pick(&[
        Kind::Session,
        Kind::ApiToken,
        Kind::Feed,
        Kind::AdminToken,
        Kind::Invite,
        Kind::CopiedLink,
    ]);
    let member = world.pick_member();
    let number = world.rng.below(1_000_000);
    let (maker, path, body) = match kind {
        Kind::Session => {
            (member, "/sessions", json!({"email": email(member), "password": PASSWORD}))
        }
        Kind::ApiToken => (member, "/me/tokens", json!({"name": "mine", "scopes": ["read"]})),
        Kind::Feed => (member, "/me/calendar-token", Value::Null),
        Kind::AdminToken => ("ada", "/me/tokens", json!({"name": "ours", "scopes": ["admin"]})),
        Kind::Invite => ("ada", "/admin/invites", json!({"role": "admin"})),
        Kind::CopiedLink => return copy_link(world, &email(&format!("new{number}"))).await,
    };
    world.sign_in(maker).await;
    let made = world.call(maker, format!("POST {path}"), body).await?.body;
    if let Some(secret) = made["token"].as_str().or(made["access_token"].as_str()) {
        let path = made["id"].as_str().map_or(path.to_owned(), |id| format!("{path}/{id}"));
        let secret = secret.to_owned();
        let path = Some(path);
        world.credentials.push(Credential { maker, kind, secret, path, is_revoked: false });
    }
    Ok(())
}

async fn copy_link(world: &mut World, address: &str) -> Checked {
    imports::send(
        &world.app,
        world.token("operator"),
        "members",
        format!("email\n{address}\n").as_bytes(),
    )
    .await;
    let user = world.get("operator", format!("/admin/users/{address}")).await?.body;
    let service = &world.app.service;
    let Ok(admin) = service.authenticate_admin(world.token("ada")).await else {
        return Ok(());
    };
    let link = service
        .invitation_link(&admin, &Context::new("laws"), text(&user["id"]).parse().expect("an id"))
        .await;
    if let Some((_, secret)) =
        link.as_ref().ok().and_then(|link| link.reveal().split_once("token="))
    {
        world.log.push(format!("ada copies the link of the imported {address}"));
        let maker = "ada";
        let kind = Kind::CopiedLink;
        let secret = secret.to_owned();
        world.credentials.push(Credential { maker, kind, secret, path: None, is_revoked: false });
    }
    Ok(())
}

/// Revokes a credential, changes a role, suspends or reinstates somebody, or erases an account.
pub(super) async fn change_account(world: &mut World) -> Checked {
    let name = *world.rng.pick(&[STAFF[0], STAFF[0], MEMBERS[0], MEMBERS[1], MEMBERS[2]]);
    let user = world.user(name);
    let path = format!("PATCH /admin/users/{}", email(name));
    match world.rng.below(12) {
        _ if !user.is_active() => {
            drop(world.call("operator", path, json!({"status": "active"})).await?);
        }
        0 if name != "ada" => {
            world.sign_in(name).await;
            world.call(name, "DELETE /me", Value::Null).await?;
        }
        0..=5 if name == "ada" && world.rng.chance(0.6) => {
            let role = if user.is_admin() { "member" } else { "admin" };
            let request = format!("PUT /admin/users/{}/role", user.id);
            world.call("operator", request, json!({"role": role})).await?;
        }
        6 => reset_password(world, name).await?,
        7 => {
            let name_to_show = *world.rng.pick(&["Ann", "x;=1+1;", "007"]);
            world.call(name, "PATCH /me", json!({"display_name": name_to_show})).await?;
        }
        0..=5 => drop(world.call("operator", path, json!({"status": "disabled"})).await?),
        _ => {
            let skipped = world.rng.index(world.credentials.len().max(1));
            let mut later = world.credentials.iter().enumerate().skip(skipped);
            let found = later.find(|(_, it)| it.path.is_some() && !it.is_revoked);
            if let Some((at, _)) = found {
                let Credential { maker, path, .. } = world.credentials[at].clone();
                let response = world
                    .call(maker, format!("DELETE {}", path.unwrap_or_default()), Value::Null)
                    .await?;
                world.credentials[at].is_revoked = response.status.is_success();
                world.sign_in(maker).await;
            }
        }
    }
    world.sign_in(name).await;
    Ok(())
}

/// A new password closes every session.
async fn reset_password(world: &mut World, name: Name) -> Checked {
    let session = world.token(name).to_owned();
    world.call("", "POST /password-resets", json!({"email": email(name)})).await?;
    let Some((_, token)) = world.app.take_email() else {
        return Ok(());
    };
    let body = json!({"token": token, "password": PASSWORD});
    let reset = world.call("", "POST /password-resets/confirm", body).await?;
    let is_open = world.get(&session, "/me").await?.status.is_success();
    Law::Rights.require(
        !reset.status.is_success() || !is_open,
        "a session outlives its password",
        name,
    )
}

/// Uses each credential whose source is gone, and looks at the main space as a stranger would.
pub(super) async fn try_credentials(world: &mut World) -> Checked {
    for Credential { maker, kind, secret, is_revoked, .. } in world.credentials.clone() {
        let user = world.user(maker);
        let needs_admin = matches!(kind, Kind::AdminToken | Kind::Invite | Kind::CopiedLink);
        if !is_revoked && user.is_active() && (user.is_admin() || !needs_admin) {
            continue;
        }
        let response = match kind {
            Kind::Session | Kind::ApiToken => world.get(&secret, "/bookings").await?,
            Kind::Feed => world.get("", format!("/me/calendar.ics?token={secret}")).await?,
            Kind::AdminToken => world.get(&secret, "/admin/users").await?,
            Kind::Invite => {
                world
                    .ask(
                        "",
                        "POST /users",
                        &json!({"email": email("eve"), "password": PASSWORD, "invite": secret}),
                    )
                    .await?
            }
            Kind::CopiedLink => {
                world
                    .ask(
                        "",
                        "POST /password-resets/confirm",
                        &json!({"token": secret, "password": PASSWORD}),
                    )
                    .await?
            }
        };
        Law::Rights.require(
            !response.status.is_success(),
            format!("a {kind:?} outlives its maker's right"),
            maker,
        )?;
    }
    if is_unproven(world, "carl") && world.has(Feature::PrivateSpace) {
        let date = world.date_of(world.now());
        for path in
            [String::new(), format!("/availability?date={date}"), format!("/people?date={date}")]
        {
            let response = world.get("carl", format!("/spaces/spree{path}")).await?;
            Law::Rights.require(
                !response.status.is_success(),
                "an unverified member reads a private space",
                path,
            )?;
        }
    }
    let nobody =
        world.get("fred", format!("/admin/bookings?space=spree&user={}", email("nobody"))).await?;
    Law::Rights.require(
        items(&nobody.body["items"]).is_empty(),
        "an unknown address has bookings",
        nobody.text,
    )
}

/// The refusal of a colleague's seat names neither their limits nor their bookings.
pub(super) fn check_refusal_about_another(conflict: &Value) -> Checked {
    let told = ["quota", "booking", "own"].into_iter().find(|member| !conflict[member].is_null());
    Law::Rights.require(
        told.is_none(),
        format!("a group's refusal tells a colleague's {told:?}"),
        conflict.to_string(),
    )
}
