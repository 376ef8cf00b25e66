//! Changes of plans, teams and passes, and bookings and waits across the ends of days and months.

use jiff::{ToSpan, civil::Date};
use mesto_booking::{
    Instant, Interval, query,
    values::{DAY_MS, HOUR_MS, MINUTE_MS},
};
use serde_json::{Value, json};

use super::{
    Checked, Law, charges, emails, offers, terms,
    world::{MEMBERS, World, email, instant, merged, span},
};

/// The plans that members get. The last one is also the default plan.
pub(super) const PLANS: [&str; 3] = ["Flex", "Metered", "Basic"];
/// A plan without limits, which keeps the default plan from the visitor.
pub(super) const OPEN_PLAN: &str = "Open";

fn pick_allowance(world: &mut World, kinds: &[&str]) -> Value {
    let (unit, amounts) = *world.rng.pick(&[("hours", [0, 2, 3, 6]), ("days", [0, 1, 1, 2])]);
    let picked = *world.rng.pick(&amounts);
    let amount = (!world.rng.one_in(10)).then_some(picked);
    json!({"unit": unit, "amount": amount, "kinds": kinds, "overage": world.rng.one_in(3)})
}

fn pick_allowances(world: &mut World) -> Value {
    let lists: [&[&[&str]]; 5] =
        [&[], &[&[]], &[&["desk"]], &[&["desk", "room"]], &[&["desk"], &["room"]]];
    let list = *world.rng.pick(&lists);
    Value::from_iter(list.iter().map(|kinds| pick_allowance(world, kinds)))
}

/// Changes a plan, a team, or who has them.
pub(super) async fn change_terms(world: &mut World) -> Checked {
    let user = format!("PATCH /admin/users/{}", email(world.pick_member()));
    let plan = *world.rng.pick(&PLANS);
    let team = *world.rng.pick(&["Acme", "Acme", "Beta"]);
    let allowances = pick_allowances(world);
    let is_given = !world.rng.one_in(4);
    let from = format!("{}-01", terms::current_month(world).next());
    let (request, body) = match world.rng.below(12) {
        0 | 1 => (format!("PATCH /admin/plans/{plan}"), json!({"allowances": allowances})),
        2 | 3 => (format!("PATCH /admin/teams/{team}"), json!({"allowances": allowances})),
        4 | 5 => (user, json!({"plan": is_given.then_some(plan)})),
        6 => (user, json!({"next_plan": {"plan": is_given.then_some(plan), "from": from}})),
        7 if is_given => (user, json!({"manages_team": world.rng.chance(0.5)})),
        7 => (user, json!({"next_plan": null})),
        8 | 9 => (user, json!({"team": is_given.then_some(team)})),
        10 => ("POST /admin/teams".to_owned(), json!({"name": "Beta", "allowances": allowances})),
        _ => ("DELETE /admin/teams/Beta".to_owned(), Value::Null),
    };
    let before = past_statement(world).await?;
    world.may_add_excess = true;
    world.call("operator", request, body).await?;
    check_past_statement(world, before).await
}

/// Puts a member on a plan with little or nothing, perhaps with a pass, and books for them. Other
/// steps seldom get beyond an allowance.
pub(super) async fn book_beyond_allowance(world: &mut World) -> Checked {
    let who = world.pick_member();
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let user = format!("/admin/users/{}", email(who));
    let allowance = pick_allowance(world, &[]);
    let allowance = merged(allowance, json!({"amount": world.rng.below(2)}));
    world.may_add_excess = true;
    world
        .call("operator", "PATCH /admin/plans/Metered", json!({"allowances": [allowance]}))
        .await?;
    world.call("operator", format!("PATCH {user}"), json!({"plan": "Metered"})).await?;
    charges::recount(world)?;
    if world.rng.one_in(3) {
        world
            .call("operator", format!("POST {user}/passes"), json!({"unit": "days", "amount": 1}))
            .await?;
    }
    let body = merged(json!({"desk": desk.id.to_string(), "user": email(who)}), span(interval));
    world.call("ada", "POST /bookings", body).await.map(drop)
}

/// The statement of the month before the current one, once the scenario has such a month.
pub(super) async fn past_statement(world: &World) -> Checked<Option<String>> {
    let past = terms::current_month(world).previous().map(|it| it.to_string());
    let Some(month) = past.filter(|it| it.as_str() >= "2026-03") else {
        return Ok(None);
    };
    let file = world.get("operator", format!("/admin/exports/statement?month={month}")).await?;
    assert!(file.status.is_success(), "{}", file.text);
    Ok(Some(file.text))
}

pub(super) async fn check_past_statement(world: &World, before: Option<String>) -> Checked {
    let after = past_statement(world).await?;
    if after.as_ref().is_some_and(|it| it.contains("_allowance")) {
        world.coverage.note("charge", "in a past statement");
    }
    Law::Totals.require(
        before == after,
        "new terms change a past month's statement",
        (before, after),
    )
}

pub(super) async fn give_or_remove_pass(world: &mut World) -> Checked {
    let has_spent = |name: &&str| {
        let id = world.user(name).id;
        let passes = world.app.look(|store| query::passes(store, id));
        passes.iter().any(|it| it.used > 0)
    };
    let spender = MEMBERS.into_iter().find(has_spent);
    let user = spender.unwrap_or(world.pick_member());
    let path = format!("/admin/users/{}/passes", email(user));
    let id = world.user(user).id;
    let passes = world.app.look(|store| query::passes(store, id));
    if let Some(pass) =
        passes.iter().max_by_key(|it| it.used).filter(|_| spender.is_some() || world.rng.one_in(6))
    {
        return world
            .call("operator", format!("DELETE {path}/{}", pass.id), Value::Null)
            .await
            .map(drop);
    }
    let kinds: [&[&str]; 3] = [&[], &["desk"], &["room"]];
    let kinds = *world.rng.pick(&kinds);
    let last = world.date_of(world.now()) + world.rng.pick(&[0, 1, 3]).days();
    let more = json!({"amount": world.rng.between(1, 3), "expires_on": world.rng.chance(0.5).then(|| last.to_string())});
    let mut body = merged(pick_allowance(world, kinds), more);
    if world.rng.one_in(3) {
        body["covers_from"] = world.date_of(world.now()).to_string().into();
    }
    world.call("operator", format!("POST {path}"), body).await.map(drop)
}

fn midnight_after(world: &World, date: Date) -> Instant {
    let next = (date + 1.day()).to_zoned_datetime(world.time_zone());
    instant(next.expect("a day").timestamp())
}

/// Books through tonight, which at first is the night of the clock change, or through the last
/// night of the month.
pub(super) async fn book_overnight(world: &mut World) -> Checked {
    let today = world.date_of(world.now());
    let date = *world.rng.pick(&[today, today.last_of_month()]);
    let starts = midnight_after(world, date).minus_ms(world.rng.between(1, 2) * HOUR_MS);
    let interval = Interval::new(starts, starts.plus_ms(world.rng.between(3, 6) * HOUR_MS));
    let any = world.pick_desk();
    let main = world.space().id;
    let always_open = world.desks().into_iter().find(|it| it.space != main);
    let desk = always_open.filter(|_| world.rng.chance(0.5)).unwrap_or(any);
    offers::book_at(world, &desk, interval.expect("in order")).await
}

/// Waits until the first month is about to end, or has ended in one space or in both.
pub(super) async fn reach_month_end(world: &mut World) -> Checked {
    let ends = midnight_after(world, Date::constant(2026, 3, 31));
    let until = ends.minus_ms(HOUR_MS).plus_ms(world.rng.pick(&[20, 80, 600]) * MINUTE_MS);
    while world.now() < until {
        emails::read_mail(world).await?;
        world.wait_until(until.min(world.now().plus_ms(DAY_MS))).await;
    }
    Ok(())
}
