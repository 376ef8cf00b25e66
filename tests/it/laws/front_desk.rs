//! The front desk's own actions: walk-ins, Undo, and changes of address.

use mesto_booking::model::{Guest, NewInfo};
use mesto_service::use_cases::{Channel, NewBooking, NewDetails};
use mesto_service::{Context, Write};
use serde_json::json;

use super::{
    Checked, Law,
    world::{World, email},
};

/// Seats a guest without a host and checks them in. Undo must take both back at once, whatever the
/// rules are.
pub(super) async fn seat_and_undo(world: &mut World) -> Checked {
    let who = world.pick_staff();
    let desk = world.pick_desk().id;
    let interval = world.pick_interval();
    let service = world.app.service.clone();
    let Ok(caller) = service.authenticate(world.token(who)).await else {
        return Ok(());
    };
    let write = || Write::unkeyed(&Context::new("undo"));
    let wanted = NewBooking {
        user: service.no_host(),
        desk,
        starts_at: interval.starts(),
        ends_at: Some(interval.ends()),
    };
    let guest = Guest { name: "Walk-in".parse().expect("a name"), email: None };
    let info = NewInfo {
        title: None,
        guest: Some(guest),
        answers: Default::default(),
        attendees: Default::default(),
        description: Default::default(),
        customer: Default::default(),
    };
    let details = NewDetails { info, ..NewDetails::default() };
    let seated = service.book(&caller, &write(), Channel::Api, wanted, &details).await;
    world.log.push(format!("{who} seats a walk-in at {desk} -> {}", seated.is_ok()));
    let Ok(booking) = seated.map(|it| it.value.details.booking) else {
        return Ok(());
    };
    if service.record_arrival(&caller, &write(), booking.id).await.is_ok() {
        let undone = service.undo_check_in(&caller, &write(), booking.id).await;
        let holds =
            undone.as_ref().is_ok_and(|it| it.value.details.booking.checked_in_at.is_none());
        Law::GivingBack.require(holds, "a check-in is not undone", undone)?;
    }
    let undone = service.undo_booking_as_staff(&caller, &write(), booking.id).await;
    let holds = undone.as_ref().is_ok_and(|it| it.value.details.booking.cancelled_at.is_some());
    Law::GivingBack.require(holds, "a walk-in is not undone", undone)
}

/// A member takes a new address, and the operator gives the old one back. No link outlasts the
/// address that it went to.
pub(super) async fn change_address(world: &mut World) -> Checked {
    let who = world.pick_member();
    let old = email(who);
    let new = email(&format!("new-{who}"));
    let token_to = |world: &World, to: &str| {
        let email = world.app.mail_queue.take_newest_to(to);
        email.map(|it| it.token.reveal().to_owned())
    };
    world.sign_in(who).await;
    world.call("", "POST /password-resets", json!({"email": old})).await?;
    let reset = token_to(world, &old);
    world.call(who, "POST /me/email", json!({"email": new})).await?;
    let Some(token) = token_to(world, &new) else {
        return Ok(());
    };
    let confirmed =
        world.call("", "POST /email-verifications/confirm", json!({"token": token})).await?;
    if !confirmed.status.is_success() {
        return Ok(());
    }
    world
        .call(
            crate::api::fixture::OPERATOR,
            format!("PATCH /admin/users/{new}"),
            json!({"email": old}),
        )
        .await?;
    let told = [&old, &new].map(|address| token_to(world, address).is_some());
    Law::Rights.require(told == [true, true], "an address that was left is not told", told)?;
    let body =
        json!({"token": reset.unwrap_or_default(), "password": "taken over by the old address"});
    let used = world.call("", "POST /password-resets/confirm", body).await?;
    Law::Rights.require(!used.status.is_success(), "a link outlasts its address", used.text)
}
