//! Displays and doors, held to laws 2 and 6.

use mesto_booking::model::{Attendee, Booking};
use mesto_booking::rules::memberships::balance;
use mesto_booking::rules::statements::amounts;
use mesto_booking::values::{Amount, DeskId, HOUR_MS, MINUTE_MS, Month, format::NEWEST};
use mesto_booking::{View, query};
use mesto_service::use_cases::DisplayAction;
use mesto_service::{Context, Failure, Write};
use serde_json::{Value, json};

use super::{
    Checked, Law,
    meetings::OUTSIDER,
    rights,
    world::{World, email, text},
};

/// Waits for the start of a booking, if that is within hours.
async fn wait_for_booking(world: &mut World) -> Option<Booking> {
    let (booking, _) = world.pick_open_booking()?;
    let at = booking.interval.starts().minus_ms(*world.rng.pick(&[0, 20 * MINUTE_MS]));
    if at.ms_since(world.now()) < 6 * HOUR_MS {
        world.wait_until(at).await;
    }
    Some(booking)
}

/// What a desk's bookings cost, and how much their members have used of allowances with a limit.
fn owed_at(world: &World, desk: DeskId) -> (Amount, u32) {
    let mut bookings = world.bookings();
    bookings.retain(|booking| booking.desk == desk);

    world.app.look(|store| {
        let view = View { store, now: world.now(), format: NEWEST };
        let amount = amounts::cost_of(view, &bookings).unwrap_or_default().amount;

        let of_members = bookings.iter().filter(|booking| !booking.is_anonymous());
        let balances = of_members.flat_map(|booking| {
            balance::of_member(store, booking.user, Month::of(booking.local.date))
        });
        let limited = balances.filter(|balance| balance.left().is_some());
        (amount, limited.map(|balance| balance.used).sum())
    })
}

/// Pairs a display, presses one of its buttons, and revokes it.
pub(super) async fn use_display(world: &mut World) -> Checked {
    let any = world.pick_desk();
    let (space, desk) =
        wait_for_booking(world).await.map_or((any.space, any.id), |it| (it.space, it.desk));
    let body = json!({"name": "Tablet", "kind": "display", "space": space.to_string()});
    let made = world.call("operator", "POST /admin/devices", body).await?.body;
    let path = format!("/admin/devices/{}", text(&made["id"]));
    world.call("operator", format!("PATCH {path}"), json!({"desks": [desk.to_string()]})).await?;
    let offer = world.call("operator", format!("POST {path}/pairing"), Value::Null).await?.body;

    let service = world.app.service.clone();
    let write = || Write::unkeyed(&Context::new("display"));
    let paired = service.pair([127, 0, 0, 1].into(), &write(), text(&offer["code"])).await;
    let display =
        service.authenticate_device(paired.expect("a token").reveal()).await.expect("a display");
    let rooms = service.screen(&display).expect("a screen").value.rooms;
    let buttons = Vec::from_iter(rooms.into_iter().flat_map(|it| it.actions));
    if buttons.is_empty() {
        return Ok(());
    }
    let button = *world.rng.pick(&buttons);
    let owed_before = owed_at(world, desk);
    let pressed = service.press(&display, &write(), button).await;
    world.log.push(format!("{button:?} -> {}", pressed.is_ok()));
    let refusal = match &pressed {
        Err(Failure::Refused(it)) => format!("{:?}", it.refusal),
        other => format!("{other:?}"),
    };
    let [name, refusal] = [format!("{button:?}"), refusal]
        .map(|it| String::from_iter(it.chars().take_while(char::is_ascii_alphabetic)));
    world.coverage.note("display", &name);
    Law::Offers.require(
        pressed.is_ok(),
        format!("a display's {name} is refused with {refusal}"),
        pressed,
    )?;

    if matches!(button, DisplayAction::Book(..) | DisplayAction::Extend(..)) {
        let owed = owed_at(world, desk);
        let kind = "a display adds an amount or spends an allowance";
        Law::Rights.require(owed == owed_before, kind, (owed_before, owed))?;
    }

    world.call("operator", format!("DELETE {path}"), Value::Null).await?;
    let again = service.press(&display, &write(), button).await;
    Law::Rights.require(again.is_err(), "a revoked display acts", button)
}

/// A door admits the people of certain bookings that run or start soon at a time that is not closed,
/// and otherwise only the owners of desks.
pub(super) async fn use_door(world: &mut World) -> Checked {
    wait_for_booking(world).await;
    let body = json!({"name": "Door", "kind": "door", "space": "spree"});
    let door = world.call("operator", "POST /admin/devices", body).await?.body;
    let now = world.now();
    let space = world.space().id;
    let member = world.pick_member();
    let mut due = world.bookings();
    due.retain(|it| it.space == space && it.is_active() && !it.is_pending());
    due.retain(|it| {
        it.interval.starts() <= now.plus_ms(30 * MINUTE_MS) && now < it.interval.ends()
    });
    let details = world.space().details;
    due.retain(|it| {
        let at =
            jiff::Timestamp::from_millisecond(now.max(it.interval.starts()).as_ms().cast_signed());
        let local = at.and_then(|at| at.in_tz(details.time_zone.as_str())).expect("a local time");
        let date = local.date().to_string();
        let minute = (i16::from(local.hour()) * 60 + i16::from(local.minute())).cast_unsigned();
        let mut of_day = details.closures.iter().filter(|closure| closure.date.to_string() == date);
        !of_day.any(|closure| {
            closure
                .part
                .is_none_or(|part| (part.opens_minute()..part.closes_minute()).contains(&minute))
        })
    });
    for name in [member, OUTSIDER] {
        let user = (name == member).then(|| world.user(name));
        let user =
            user.filter(|it| it.is_active() && !rights::is_unproven(world, name)).map(|it| it.id);
        let attendees =
            due.iter().flat_map(|it| world.app.look(|store| query::attendees(store, it)));
        let attends = attendees
            .filter(Attendee::is_invited)
            .filter_map(|it| it.person.email)
            .any(|it| it.as_str() == email(name));
        let has_booked = due.iter().any(|it| Some(it.occupant()) == user && it.hold.is_none());
        let may = attends
            || due.iter().any(|it| Some(it.occupant()) == user)
            || user.is_some() && world.desks().iter().any(|it| it.owner() == user);
        let answer = world
            .call(text(&door["token"]), "POST /spaces/spree/entries", json!({"email": email(name)}))
            .await?;
        let is_allowed = answer.body["allowed"] == true;
        world.coverage.note("door", if is_allowed { "admits" } else { "refuses" });
        Law::Rights.require(
            may || !is_allowed,
            "a door admits somebody without a booking",
            name,
        )?;
        Law::Offers.require(
            is_allowed || !has_booked,
            "a door refuses a member who has booked",
            name,
        )?;
    }
    Ok(())
}
