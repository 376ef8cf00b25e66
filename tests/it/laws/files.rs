//! Law 4: importing an export changes nothing, and in an empty space it gives an equal space.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, Desk};
use mesto_booking::query;

use super::{
    Checked, Law, features, memberships,
    world::{World, bookings_of, items, node, text},
};
use crate::api::{
    fixture::{Fixture, OPERATOR, put},
    imports,
};

/// Why an exported booking may be refused in the copy: a rule or an account has changed since it
/// was made, or it has no user.
const CHANGED_SINCE: [&str; 10] = [
    "off_grid",
    "outside_opening_hours",
    "closed",
    "buffer_required",
    "desk_inactive",
    "user_already_booked",
    "unknown_desk",
    "member_suspended",
    "unknown_member",
    "missing",
];

pub(super) async fn export_and_import(world: &mut World) -> Checked {
    let separator = *world.rng.pick(&["comma", "semicolon"]);
    world.log.push(format!("export with the separator {separator}, and import"));
    let copy = node(&super::Coverage::default());
    copy.clock.set_ms(world.now().as_ms());
    let space = features::main_space(&world.features, false);
    let made = copy.send(put("/api/v1/admin/spaces/spree").token(OPERATOR).json(&space)).await;
    assert!(made.status.is_success(), "{made:?}");
    for name in memberships::PLANS.into_iter().chain([memberships::OPEN_PLAN]) {
        let plan = serde_json::json!({"name": name});
        copy.send(crate::api::fixture::post("/api/v1/admin/plans").token(OPERATOR).json(&plan))
            .await;
    }
    let mut refused = 0;
    for list in ["members", "desks", "bookings"] {
        let file = world
            .get("operator", format!("/admin/exports/{list}?space=spree&separator={separator}"))
            .await?
            .text;
        if file.lines().count() < 2 {
            continue;
        }
        let what = format!("{list}?space=spree");
        let before = world.index();
        let again = imports::send(&world.app, OPERATOR, &what, file.as_bytes()).await;
        let holds = again.status.is_success() && world.index() == before;
        Law::Files.require(
            holds,
            format!("importing the export of {list} changes something"),
            (&again.text, &file),
        )?;
        let report = imports::send(&copy, OPERATOR, &what, file.as_bytes()).await.body;
        for problem in items(&report["problems"]).iter().filter(|it| !it["row"].is_null()) {
            let code = text(&problem["code"]);
            let is_right = match list {
                "members" => code == "member_suspended",
                "bookings" => {
                    CHANGED_SINCE.contains(&code)
                        && (code != "user_already_booked" || has_changed_kinds(world))
                }
                _ => false,
            };
            Law::Files.require(
                is_right,
                format!("an exported row of {list} is refused with {code}"),
                (problem.to_string(), &file),
            )?;
            refused += usize::from(list == "bookings");
        }
    }
    let old = desks(&world.app);
    let new = desks(&copy);
    Law::Files.require(
        old == new,
        "the imported desks differ",
        Vec::from_iter(old.symmetric_difference(&new)),
    )?;
    let old = bookings(&world.app);
    let new = bookings(&copy);
    let holds = new.is_subset(&old) && new.len() + refused == old.len();
    Law::Files.require(
        holds,
        "the imported bookings differ",
        Vec::from_iter(old.symmetric_difference(&new)),
    )
}

fn has_changed_kinds(world: &World) -> bool {
    let desks = world.desks();
    let is_changed =
        |it: &Booking| desks.iter().any(|desk| desk.id == it.desk && desk.kind() != it.kind());
    world.bookings().iter().any(is_changed)
}

fn desks(app: &Fixture) -> BTreeSet<String> {
    app.look(|store| {
        let space = query::space_by_id_or_slug(store, "spree").expect("the space");
        let hall = query::halls(store, space.id).remove(0);
        let desks =
            query::desks_of_space(store, space.id).into_iter().filter(|desk| !desk.is_archived());
        let show = |desk: Desk| {
            let zone =
                hall.zones.iter().find(|zone| Some(zone.id) == desk.zone).map(|zone| &zone.name);
            format!(
                "{} {zone:?} {:?} {:?} {:?} active: {}",
                desk.label,
                desk.kind(),
                desk.at,
                desk.features,
                desk.active
            )
        };
        desks.map(show).collect()
    })
}

fn bookings(app: &Fixture) -> BTreeSet<String> {
    let all = bookings_of(app);
    app.look(|store| {
        let space = query::space_by_id_or_slug(store, "spree").expect("the space").id;
        let exported = all.iter().filter(|it| {
            it.space == space && it.is_active() && it.hold.is_none() && !it.is_pending()
        });
        let show = |booking: &Booking| {
            let user = query::user(store, booking.user)
                .and_then(|user| user.email)
                .map(|email| email.to_string());
            let desk = query::desk(store, booking.desk).expect("a desk");
            let info = query::booking_details(
                store,
                booking.clone(),
                mesto_booking::Actor::Operator.into(),
            )
            .expect("its desk");
            let guest = info.guest.map(|guest| guest.person.name);
            format!("{user:?} {} {:?} {:?} {guest:?}", desk.label, booking.interval, info.title)
        };
        exported.map(show).collect()
    })
}
