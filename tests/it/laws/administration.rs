//! Administrators' changes to the spaces while members book.

use mesto_booking::Interval;
use mesto_booking::model::{Desk, EventKinds};
use mesto_booking::values::MINUTE_MS;
use serde_json::{Value, json};

use super::{
    Checked,
    features::{self, Feature},
    memberships::{self, OPEN_PLAN},
    world::{MEMBERS, STAFF, VISITOR, World, email, items, merged, span, text},
};

/// Makes a call that prepares a scenario, and must succeed.
async fn arrange(world: &World, who: &str, request: &str, body: &Value) -> Checked {
    let response = world.ask(who, request, body).await?;
    assert!(response.status.is_success(), "{request}: {}", response.text);
    Ok(())
}

pub(super) async fn set_up(world: &mut World) -> Checked {
    for name in STAFF.into_iter().chain(MEMBERS).chain([VISITOR]) {
        if name != "carl" {
            arrange(world, name, "POST /me/email/verification", &Value::Null).await?;
            let (_, token) = world.app.take_email().expect("a verification email");
            arrange(world, "", "POST /email-verifications/confirm", &json!({"token": token}))
                .await?;
        }
    }
    put_spaces(world).await?;
    for (name, role) in STAFF
        .into_iter()
        .zip([json!({"role": "admin"}), json!({"role": "front_desk", "space": "spree"})])
    {
        arrange(world, "operator", &format!("PUT /admin/users/{}/role", email(name)), &role)
            .await?;
    }
    let plan = json!({"name": "Flex", "zones": ["Flex", "Rooms"], "hours_per_month": 8});
    arrange(world, "operator", "POST /admin/plans", &plan).await?;
    let webhook = json!({"url": "http://127.0.0.1/in", "events": EventKinds::NAMES});
    arrange(world, "operator", "POST /admin/webhooks", &webhook).await?;
    set_up_allowances(world).await?;
    arrange(world, "anna", "PATCH /me", &json!({"display_name": "Anna Lee", "show_on_plan": true}))
        .await?;
    for feature in world.features.clone() {
        world.coverage.note("feature", format!("{feature:?}"));
        put_outside_spaces(world, feature).await?;
    }
    Ok(())
}

async fn set_up_allowances(world: &World) -> Checked {
    let metered = json!([
        {"unit": "days", "amount": 1, "kinds": ["desk"]}, {"unit": "hours", "amount": 2, "kinds": ["room"], "overage": true},
    ]);
    for (list, body) in [
        ("plans", json!({"name": "Metered", "allowances": metered})),
        ("plans", json!({"name": "Basic", "allowances": [{"unit": "hours", "amount": 6}]})),
        ("plans", json!({"name": OPEN_PLAN})),
        ("teams", json!({"name": "Visitors"})),
        ("teams", json!({"name": "Beta"})),
        ("teams", json!({"name": "Acme", "allowances": [{"unit": "hours", "amount": 12}]})),
    ] {
        arrange(world, "operator", &format!("POST /admin/{list}"), &body).await?;
    }
    let request = format!("PATCH /admin/users/{}", email(VISITOR));
    arrange(world, "operator", &request, &json!({"plan": OPEN_PLAN, "team": "Visitors"})).await
}

async fn put_spaces(world: &World) -> Checked {
    let mut main = features::main_space(&world.features, true);
    if !world.desks().is_empty() {
        // The desks stay as steps have left them.
        main["halls"][0]["desks"] = json!([]);
    }
    arrange(world, "operator", "PUT /admin/spaces/spree", &main).await?;
    arrange(
        world,
        "operator",
        "PUT /admin/spaces/thames",
        &features::second_space(&world.features),
    )
    .await?;
    world.app.service.resolve_waitlists().await;
    Ok(())
}

/// Puts a feature into effect that is no part of a space's document. That fails for a member whose
/// account is erased.
async fn put_outside_spaces(world: &World, feature: Feature) -> Checked {
    let is_on = world.has(feature);
    let (who, request, body) = match feature {
        Feature::VerifyEmail | Feature::Anonymizing | Feature::DefaultPlan => {
            ("operator", "PATCH /admin/settings".to_owned(), features::settings(&world.features))
        }
        Feature::Plans => (
            "operator",
            format!("PATCH /admin/users/{}", email("anna")),
            json!({"plan": is_on.then_some("Flex")}),
        ),
        Feature::Allowances => (
            "operator",
            format!("PATCH /admin/users/{}", email("boris")),
            json!({"plan": is_on.then_some("Metered")}),
        ),
        Feature::KeptZone => {
            // Availability does not know who asks, so it is compared for a visitor whose team may
            // book every zone.
            for team in ["Acme", "Visitors"] {
                arrange(
                    world,
                    "operator",
                    &format!("PATCH /admin/teams/{team}"),
                    &json!({"zones": is_on.then_some(["Lounge"])}),
                )
                .await?;
            }
            return Ok(());
        }
        Feature::ChargeGuests => {
            for plan in memberships::PLANS {
                arrange(
                    world,
                    "operator",
                    &format!("PATCH /admin/plans/{plan}"),
                    &json!({"charge_guests": is_on}),
                )
                .await?;
            }
            return Ok(());
        }
        Feature::Teams => {
            for (name, manages) in [("anna", is_on), ("boris", false)] {
                let body = json!({"team": is_on.then_some("Acme"), "manages_team": manages});
                world.ask("operator", format!("PATCH /admin/users/{}", email(name)), &body).await?;
            }
            return Ok(());
        }
        Feature::AssignedDesk => {
            let request = format!("PATCH /admin/desks/{}", world.desks()[0].id);
            ("operator", request, json!({"assigned_to": is_on.then(|| email("boris"))}))
        }
        Feature::Reminders => (
            "anna",
            "PUT /me/notifications".to_owned(),
            json!({"reminder_minutes": is_on.then_some(60)}),
        ),
        _ => return Ok(()),
    };
    world.ask(who, request, &body).await.map(drop)
}

/// Rules also change after the bookings that they would have refused.
pub(super) async fn toggle_feature(world: &mut World) -> Checked {
    let feature = *world.rng.pick(Feature::ALL);
    let is_on = !world.features.remove(&feature) && world.features.insert(feature);
    world.log.push(format!("{feature:?} is {}", if is_on { "on" } else { "off" }));
    world.may_add_excess = true;
    put_spaces(world).await?;
    let before = memberships::past_statement(world).await?;
    put_outside_spaces(world, feature).await?;
    memberships::check_past_statement(world, before).await
}

/// Blocks a desk, often for a few minutes from now on, or removes a block.
pub(super) async fn block(world: &mut World) -> Checked {
    let who = world.pick_staff();
    let desk = world.pick_desk();
    let mut interval = world.pick_interval();
    let path = format!("/admin/spaces/{}/blocks", desk.space);
    match world.rng.below(5) {
        0 => {
            let blocks = world.get(who, &path).await?.body;
            if let Some(block) = items(&blocks["items"]).first() {
                world
                    .call(who, format!("DELETE {path}/{}", text(&block["id"])), Value::Null)
                    .await?;
            }
            return Ok(());
        }
        1 | 2 => {
            interval =
                Interval::new(world.now(), world.now().plus_ms(5 * MINUTE_MS)).expect("in order");
        }
        _ => {}
    }
    let body = json!({"desks": [desk.id.to_string()], "cancel_bookings": world.rng.chance(0.5), "reason": "Repairs"});
    world.call(who, format!("POST {path}"), merged(body, span(interval))).await.map(drop)
}

/// Takes a desk out of service or back, or moves it to another zone or kind.
pub(super) async fn change_desk(world: &mut World) -> Checked {
    let desk = world.pick_desk();
    if world.rng.chance(0.6) {
        let request = format!("PATCH /admin/desks/{}", desk.id);
        return world.call("operator", request, json!({"active": !desk.active})).await.map(drop);
    }
    let (field, value) = *world.rng.pick(&[
        ("zone", "Flex"),
        ("zone", "Lounge"),
        ("kind", "desk"),
        ("kind", "room"),
    ]);
    edit_floor(world, &desk, field, value).await
}

/// Gives a room rules of its own, or takes them away.
pub(super) async fn change_room(world: &mut World) -> Checked {
    let desk = world.pick_desk().id;
    let [approval, public] = [(); 2].map(|()| *world.rng.pick(&[None, Some(true), Some(false)]));
    let rules = [
        json!({}),
        json!({"longest_slots": 3, "buffer_minutes": 30}),
        json!({"longest_slots": null, "minimum_notice_minutes": 0, "buffer_minutes": 0}),
        json!({"minimum_notice_minutes": 120, "check_in": null}),
    ];
    let rules = world.rng.pick(&rules);
    let body = json!({"approval": approval, "public_requests": public, "description": "Bright", "rules": rules});
    world.call("operator", format!("PATCH /admin/desks/{desk}"), body).await.map(drop)
}

pub(super) async fn rename_desk(world: &mut World) -> Checked {
    let mut desks = world.desks().into_iter();
    let desk = desks.find(|it| it.label.as_str().starts_with("F-")).expect("it is never removed");
    let label = if desk.label.as_str() == "F-3" { "F-4" } else { "F-3" };
    edit_floor(world, &desk, "label", label).await
}

async fn edit_floor(world: &mut World, desk: &Desk, field: &str, value: &str) -> Checked {
    let path = "/admin/spaces/spree/halls/Main";
    let shown = world.get("operator", path).await?.body;
    let mut hall = features::main_space(&world.features, false)["halls"][0].take();
    let zones = hall["zones"].as_array_mut().expect("zones");
    for zone in zones {
        let stored = items(&shown["zones"]).iter().find(|it| it["name"] == zone["name"]);
        zone["id"] = stored.expect("a zone of the hall")["id"].clone();
    }
    let is_picked = |it: &&Value| it["label"] == desk.label.as_str();
    let Some(old) = items(&shown["desks"]).iter().find(is_picked) else {
        return Ok(());
    };
    let kept = ["id", "label", "x", "y", "zone", "features", "kind"];
    hall["desks"] = json!([Value::from_iter(kept.map(|name| (name, old[name].clone())))]);
    hall["desks"][0][field] = value.into();
    let status = world.ask("operator", format!("PUT {path}"), &hall).await?.status;
    world.log.push(format!("the {field} of {} is {value} -> {status}", desk.id));
    world.app.service.resolve_waitlists().await;
    Ok(())
}

pub(super) async fn bulk_cancel(world: &mut World) -> Checked {
    let who = world.pick_staff();
    let interval = world.pick_interval();
    let body = merged(json!({"space": "spree", "notice": "Painting"}), span(interval));
    world.call(who, "POST /admin/bookings/cancel", body).await.map(drop)
}

/// Restores an archived desk, or else removes the last desk of the main space.
pub(super) async fn remove_or_restore(world: &mut World) -> Checked {
    let Some(desk) = world.desks().into_iter().find(|desk| desk.label.as_str() == "R-2") else {
        return Ok(());
    };
    let (request, body) = if desk.is_archived() {
        (format!("POST /admin/desks/{}/restore", desk.id), Value::Null)
    } else {
        (format!("DELETE /admin/desks/{}", desk.id), json!({"cancel_bookings": true}))
    };
    world.call("operator", request, body).await.map(drop)
}
