//! Law 6, for teams: a manager can see, invite, remove and book for members, and nothing else.
//!
//! An invitation ends with that right.

use mesto_booking::{query, values::TeamId};
use serde_json::{Value, json};

use super::{
    Checked, Law, memberships, rights,
    world::{MEMBERS, Name, World, email, items, merged, span, text},
};

#[derive(Clone)]
pub(super) struct Invitation {
    id: String,
    maker: Name,
    team: Option<TeamId>,
    invited: Name,
}

fn managed_team(world: &World, name: Name) -> Option<TeamId> {
    let user = world.user(name);
    let may = user.is_active() && !rights::is_unproven(world, name);
    user.team.filter(|it| it.is_manager && may).map(|it| it.team)
}

/// A member who is mostly a manager, another member, and whether the first manages the second.
fn pick_pair(world: &mut World) -> (Name, Name, bool) {
    let manager = MEMBERS.into_iter().find(|it| managed_team(world, it).is_some());
    let any = world.pick_member();
    let who = manager.filter(|_| !world.rng.one_in(4)).unwrap_or(any);
    let others = Vec::from_iter(MEMBERS.into_iter().filter(|it| *it != who));
    let other = *world.rng.pick(&others);
    let team = managed_team(world, who);
    (who, other, team.is_some() && world.user(other).team() == team)
}

/// Invites a member. The invitation is often answered at once, and sometimes its maker loses the
/// right first.
pub(super) async fn invite(world: &mut World) -> Checked {
    let (maker, invited, _) = pick_pair(world);
    let team = managed_team(world, maker);
    let made =
        world.call(maker, "POST /me/team/invitations", json!({"email": email(invited)})).await?;
    if made.status.is_success() {
        Law::Rights.require(team.is_some(), "somebody who manages no team invites", maker)?;
        let id = text(&made.body["id"]).to_owned();
        world.invitations.push(Invitation { id, maker, team, invited });
        if world.rng.one_in(4) {
            let losses = [
                json!({"manages_team": false}),
                json!({"team": null}),
                json!({"status": "disabled"}),
            ];
            let loss = world.rng.pick(&losses).clone();
            world.may_add_excess = true;
            world.call("operator", format!("PATCH /admin/users/{}", email(maker)), loss).await?;
        }
    }
    if world.rng.one_in(4) {
        return Ok(());
    }
    answer_invitation(world).await
}

async fn answer_invitation(world: &mut World) -> Checked {
    let Some(Invitation { id, maker, team, invited }) = world.invitations.pop() else {
        return Ok(());
    };
    let path = format!("/me/team/invitations/{id}");
    let any = world.pick_member();
    let who = if world.rng.one_in(4) { any } else { invited };
    if world.rng.one_in(4) {
        let may = who == invited || managed_team(world, who) == team;
        let deleted = world.call(who, format!("DELETE {path}"), Value::Null).await?;
        return Law::Rights.require(
            may || !deleted.status.is_success(),
            "an outsider deletes an invitation",
            who,
        );
    }
    let has_right = managed_team(world, maker) == team;
    if !has_right {
        world.coverage.note("manager", "has lost the right");
    }
    let before = memberships::past_statement(world).await?;
    world.may_add_excess = true;
    let accepted = world.call(who, format!("POST {path}/accept"), Value::Null).await?;
    if accepted.status.is_success() {
        Law::Rights.require(
            has_right,
            "an invitation to a team outlives its maker's right",
            maker,
        )?;
        let holds = who == invited && !rights::is_unproven(world, who);
        Law::Rights.require(holds, "an invitation admits another than the address's owner", who)?;
    }
    memberships::check_past_statement(world, before).await
}

pub(super) async fn remove_member(world: &mut World) -> Checked {
    let (who, other, manages) = pick_pair(world);
    let may = manages && world.user(other).team.is_some_and(|it| !it.is_manager);
    world.may_add_excess = true;
    let removed =
        world.call(who, format!("DELETE /me/team/members/{}", email(other)), Value::Null).await?;
    Law::Rights.require(
        may || !removed.status.is_success(),
        "a member is removed without the right",
        who,
    )
}

pub(super) async fn book_for_member(world: &mut World) -> Checked {
    let (who, other, manages) = pick_pair(world);
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let mut body =
        merged(json!({"desk": desk.id.to_string(), "user": email(other)}), span(interval));
    let is_for_guest = world.rng.one_in(5);
    if is_for_guest {
        body["guest"] = json!({"name": "Gwen Guest"});
    }
    if !world.call(who, "POST /bookings", body).await?.status.is_success() {
        return Ok(());
    }
    world.coverage.note("manager", "books");
    Law::Rights.require(
        manages && !is_for_guest,
        "a member books for another without the right",
        who,
    )
}

/// A manager sees the other members' bookings without their texts, and is refused everything that
/// is for staff or for the booking's user.
pub(super) async fn overstep(world: &mut World) -> Checked {
    let (who, other, _) = pick_pair(world);
    let team = managed_team(world, who);
    let id = world.user(other).id;
    let seen = world.get(who, "/me/team/bookings").await?;
    for shown in items(&seen.body["items"]) {
        let booking = world.bookings().into_iter().find(|it| shown["id"] == it.id.to_string());
        // A former member's bookings from before they left stay on the team's account.
        let was_member = booking.as_ref().zip(team).is_some_and(|(booking, team)| {
            let former = world.app.look(|store| mesto_booking::query::former_members(store, team));
            let left = former.iter().filter(|it| it.user == booking.user).filter_map(|it| it.ended);
            left.into_iter().any(|(_, left_at)| booking.interval.starts() < left_at)
        });
        let owner = booking.and_then(|it| world.name_of(it.user));
        let is_member =
            was_member || team.is_some() && owner.is_some_and(|it| world.user(it).team() == team);
        let has_text = !shown["title"].is_null() || !shown["guest"]["name"].is_null();
        let holds = is_member && (owner == Some(who) || !has_text);
        Law::Rights.require(holds, "a manager sees too much", shown.to_string())?;
        world.coverage.note("manager", "sees");
    }
    if team.is_none() {
        return Ok(());
    }
    let mut calls = vec![
        ("GET /admin/usage".to_owned(), Value::Null),
        (format!("GET /admin/users/{id}"), Value::Null),
        (format!("PATCH /admin/users/{id}"), json!({"manages_team": true})),
        (format!("POST /admin/users/{id}/passes"), json!({"unit": "days", "amount": 1})),
        ("PATCH /admin/teams/Acme".to_owned(), json!({"allowances": []})),
    ];
    // An organiser has rights of their own over a group's seats.
    if let Some(booking) =
        world.pick_booking(|it| it.user == id && it.is_active() && it.group.is_none())
    {
        let path = format!("/bookings/{}", booking.id);
        calls.push((format!("PATCH {path}"), json!({"title": "Taken over"})));
        calls.push((format!("PATCH {path}"), span(world.pick_interval())));
        calls.extend(["cancel", "end"].map(|verb| (format!("POST {path}/{verb}"), Value::Null)));
        // An attendee may check the meeting in.
        let manager = world.user(who).id;
        if !world.app.look(|store| query::is_invited(store, &booking, manager)) {
            calls.push((format!("POST {path}/check-in"), Value::Null));
        }
    }
    for (request, body) in calls {
        let status = world.call(who, &request, body).await?.status.as_u16();
        Law::Rights.require([403, 404].contains(&status), "a manager is not refused", request)?;
    }
    Ok(())
}
