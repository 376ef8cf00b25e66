//! Dates of plans, teams and desks, leaving, weights and corrections, among all other features.
//!
//! Backdating into earlier months is in `months`.

use jiff::{ToSpan, civil::Date};
use mesto_booking::Interval;
use mesto_booking::model::{DeskKind, Role};
use mesto_booking::values::{HOUR_MS, MINUTE_MS};
use mesto_service::{Admin, Context, Write};
use serde_json::{Value, json};

use super::{
    Checked, Law, charges, emails, memberships, terms,
    world::{World, email, merged, span, text},
};
use crate::api::statements::{Row, cells, rows};

/// A date near today. A change on the first of a month would end something in the month before.
fn pick_date(world: &mut World) -> Date {
    let today = world.date_of(world.now());
    let date = today + world.rng.pick(&[-2, 0, 1, 2, 5]).days();
    date.max(today.first_of_month() + 1.day())
}

pub(super) async fn change_dates(world: &mut World) -> Checked {
    let who = world.pick_member();
    let member = email(who);
    let user = format!("PATCH /admin/users/{member}");
    let picked = world.pick_desk();
    let desk = format!("PATCH /admin/desks/{}", picked.id);
    let plan = *world.rng.pick(&memberships::PLANS);
    let team = *world.rng.pick(&["Acme", "Beta"]);
    let from = pick_date(world).to_string();
    let until = pick_date(world).to_string();

    let (request, body) = match world.rng.below(6) {
        0 | 1 => (user, json!({"plan": plan, "plan_from": from})),
        2 => (user, json!({"team": team, "team_from": from})),
        3 => (user, json!({"team": team, "team_from": from, "team_until": until})),
        4 => (desk, json!({"assigned_to": member, "assigned_from": from, "assigned_until": until})),
        _ => (desk, json!({"assigned_until": until})),
    };

    // Other dates for a period from the month before would change that month.
    let before = memberships::past_statement(world).await?;
    let rows = rows(before.as_deref().unwrap_or_default());
    let had = |row: &Row| {
        let is_own = row["email"] == member && body["plan"] == row["plan"];
        is_own || row["note"] == picked.label.as_str()
    };
    let past = terms::current_month(world).previous().expect("a month");
    let of_past = world.history.terms.get(&(world.user(who).id, past));
    let had_team =
        body["team"].is_string() && of_past.is_some_and(|terms| terms.teams().next().is_some());
    if had_team || rows.iter().any(had) {
        return Ok(());
    }

    world.may_add_excess = true;
    world.call("operator", request, body).await?;
    memberships::check_past_statement(world, before).await
}

/// A leaver cannot book a later day, and later months invoice nothing. Mostly the end is undone, so
/// that the other steps still have members.
pub(super) async fn end_membership(world: &mut World) -> Checked {
    let who = world.pick_member();
    let path = format!("/admin/users/{}/membership", email(who));
    let until = pick_date(world);
    let body = json!({"until": until.to_string(), "cancel_bookings": world.rng.chance(0.5)});
    world.may_add_excess = true;
    if !world.call("operator", format!("POST {path}/end"), body).await?.status.is_success() {
        return Ok(());
    }

    let interval = world.pick_interval();
    if world.date_of(interval.starts()) > until + 1.day() {
        let body = merged(json!({"desk": world.pick_desk().id.to_string()}), span(interval));
        let booked = world.call(who, "POST /bookings", body).await?;
        Law::Rights.require(!booked.status.is_success(), "a leaver books", (who, until))?;
        world.coverage.note("membership", "a leaver is refused");

        let colleague = world.pick_member();
        let seat = json!({"desk": world.pick_desk().id.to_string(), "email": email(colleague)});
        let group = merged(json!({"seats": [seat]}), span(interval));
        if world.user(who).role == Role::Member {
            let booked = world.call(who, "POST /bookings/group", group).await?;
            let is_refused = !booked.status.is_success();
            Law::Rights.require(is_refused, "a leaver books a group", (who, until))?;
        }
    }

    let later = terms::current_month(world).next().next();
    let id = world.user(who).id;
    let file =
        world.get("operator", format!("/admin/exports/statement?month={later}&payer={id}")).await?;
    let lines = cells(&file.text, &["item", "quantity"]);
    let is_free = |line: &String| line.ends_with(" 0");
    Law::Totals.require(lines.iter().all(is_free), "a leaver is invoiced", &file.text)?;

    if world.rng.one_in(3) {
        let write = Write::unkeyed(&Context::new("law"));
        let withdrawn =
            world.app.service.withdraw_end(&Admin::Operator, &write, &email(who), None).await;
        Law::GivingBack.require(withdrawn.is_ok(), "an end cannot be withdrawn", withdrawn)?;
    } else if !world.rng.one_in(4) {
        let undone = world.call("operator", format!("POST {path}/undo"), Value::Null).await?;
        Law::GivingBack.require(
            undone.status.is_success(),
            "an end cannot be undone",
            &undone.text,
        )?;
    }
    Ok(())
}

/// A paused member books nothing but their own desk. The pause is then undone or withdrawn, or
/// runs its course.
pub(super) async fn pause_membership(world: &mut World) -> Checked {
    let who = world.pick_member();
    let path = format!("/admin/users/{}/membership", email(who));
    let from = pick_date(world);
    let until = from + 4.days();
    let body = json!({"from": from.to_string(), "until": until.to_string(), "cancel_bookings": world.rng.chance(0.5)});

    let pauses = world.user(who).pauses();
    let applied = world.app.service.replica().applied();
    let first_index = *applied.borrow() + 1;
    world.may_add_excess = true;
    world.call("operator", format!("POST {path}/pause"), body).await?;
    if world.user(who).pauses() == pauses {
        return Ok(());
    }
    let token = format!("{first_index}-{}", *applied.borrow()).parse().expect("a token");

    let interval = world.pick_interval();
    let desk = world.pick_desk();
    let date = world.date_of(interval.starts());
    if from < date && date < until && desk.assignments().is_empty() {
        let body = merged(json!({"desk": desk.id.to_string()}), span(interval));
        let booked = world.call(who, "POST /bookings", body).await?;
        Law::Rights.require(!booked.status.is_success(), "a paused member books", (who, date))?;
    }

    match world.rng.below(5) {
        0 => Ok(()),
        1 | 2 => world
            .call("operator", format!("POST {path}/resume"), json!({"from": from.to_string()}))
            .await
            .map(drop),
        _ => {
            let undone =
                world.app.service.undo_terms(&Admin::Operator, &Context::new("law"), &token).await;
            Law::GivingBack.require(world.user(who).pauses() == pauses, "a pause stays", undone)
        }
    }
}

pub(super) async fn weigh_room(world: &mut World) -> Checked {
    let percent = *world.rng.pick(&[50, 100, 200]);
    for room in world.desks().into_iter().filter(|desk| desk.kind() == DeskKind::Room) {
        let request = format!("PATCH /admin/desks/{}", room.id);
        world.call("operator", request, json!({"charge_percent": percent})).await?;
    }
    Ok(())
}

pub(super) async fn amend_booking(world: &mut World) -> Checked {
    let now = world.now();
    let Some(booking) =
        world.pick_booking(|booking| booking.is_active() && booking.interval.ends() <= now)
    else {
        return Ok(());
    };

    let starts = booking.charged().starts();
    let body = match world.rng.below(4) {
        0 => span(Interval::new(starts, starts.plus_ms(HOUR_MS)).expect("in order")),
        1 => span(
            Interval::new(starts.minus_ms(HOUR_MS), booking.interval.ends()).expect("in order"),
        ),
        2 => json!({"desk": world.pick_desk().id.to_string()}),
        _ => {
            let who = world.pick_member();
            json!({"user": world.user(who).id.to_string()})
        }
    };
    emails::read_mail(world).await?;
    world.may_add_excess = true;
    let corrected = world.call("ada", format!("PATCH /bookings/{}", booking.id), body).await?;
    if corrected.status.is_success() {
        world.inbox.forget(&booking);
    }
    Ok(())
}

/// A member with a limit leaves a long booking while it runs, and perhaps their team too. Other
/// steps seldom bring that about.
pub(super) async fn leave_long_booking(world: &mut World) -> Checked {
    let who = world.pick_member();
    let starts = world.now().minus_ms(world.now().as_ms() % HOUR_MS).plus_ms(HOUR_MS);
    let interval = Interval::new(starts, starts.plus_ms(4 * HOUR_MS)).expect("in order");
    let body = json!({"desk": world.pick_desk().id.to_string(), "user": email(who), "allow_overage": true});
    let user = format!("PATCH /admin/users/{}", email(who));
    let leaves_team = world.rng.one_in(3);
    world.may_add_excess = true;
    if leaves_team {
        world.call("operator", &user, json!({"team": "Acme"})).await?;
        // The month may end within this step, and the model must know its last terms.
        super::terms::follow(world);
    }
    let booked = world.call("ada", "POST /bookings", merged(body, span(interval))).await?;
    if !booked.status.is_success() {
        return Ok(());
    }

    emails::read_mail(world).await?;
    world.wait_until(starts.plus_ms(MINUTE_MS)).await;
    let end = format!("POST /bookings/{}/end", text(&booked.body["id"]));
    world.call(who, end, json!({"at_once": true})).await?;
    if leaves_team {
        charges::recount(world)?;
        world.call("operator", &user, json!({"team": null})).await?;
    }
    Ok(())
}
