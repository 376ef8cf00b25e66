//! Law 2: every offer can be booked.
//!
//! Dry runs, alternatives, suggestions and availability agree with the booking itself.

use std::collections::BTreeSet;

use mesto_booking::Interval;
use mesto_booking::model::Desk;
use mesto_booking::values::MINUTE_MS;
use serde_json::{Value, json};

use super::{
    Checked, Law, changes, meetings, uses,
    world::{VISITOR, World, email, instant, items, merged, span, text},
};
use crate::api::fixture::Response;

/// The rules that availability leaves to the dry run, as the API's documentation says.
const NOT_IN_AVAILABILITY: [&str; 4] =
    ["shortest_booking", "hours_per_day", "room_hours_per_day", "hours_per_week"];

async fn dry_run(
    world: &World,
    who: &str,
    question: Value,
    interval: Interval,
) -> Checked<Response> {
    let body = merged(question, json!({"intervals": [span(interval)]}));
    let response = world.ask(who, "POST /bookings/check", &body).await?;
    for rule in failed(&response.body["intervals"][0]) {
        world.coverage.note("rule", rule);
    }
    Ok(response)
}

fn failed(checked: &Value) -> BTreeSet<String> {
    let rules = items(&checked["rules"]).iter().filter(|rule| rule["verdict"] == "fail");
    rules.map(|rule| text(&rule["rule"]).to_owned()).collect()
}

/// The rules that a booking would break; `None` if the person may not book at all.
pub(super) async fn broken_rules(
    world: &World,
    who: &str,
    question: Value,
    interval: Interval,
) -> Checked<Option<BTreeSet<String>>> {
    let response = dry_run(world, who, question, interval).await?;
    Ok(response.status.is_success().then(|| failed(&response.body["intervals"][0])))
}

fn check_agreement(dry: &Response, real: &Response) -> Checked {
    let foretold = if dry.status.is_success() { &dry.body["intervals"][0] } else { &dry.body };
    let foretold = text(&foretold["code"]);
    let code = text(&real.body["code"]);
    let kind = format!("the dry run says “{foretold}” and the call “{code}”");
    Law::Offers.require(foretold == code, kind, &real.text)
}

fn first_alternative(refusal: &Response) -> Option<Value> {
    let desk = &refusal.body["alternatives"][0]["desk"];
    desk.is_string().then(|| json!({"desk": desk}))
}

fn check_alternative(taken: &Response) -> Checked {
    let kind = format!("an alternative is refused with {}", text(&taken.body["code"]));
    Law::Offers.require(taken.status.is_success(), kind, &taken.text)
}

pub(super) async fn book(world: &mut World) -> Checked {
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    book_at(world, &desk, interval).await
}

/// Books the hour after another booking at its desk, where a buffer may be required.
pub(super) async fn book_next_to(world: &mut World) -> Checked {
    let Some((booking, _)) = world.pick_open_booking() else {
        return Ok(());
    };
    let desk = world.desks().into_iter().find(|it| it.id == booking.desk);
    let starts = booking.interval.ends();
    let hour = Interval::new(starts, starts.plus_ms(60 * MINUTE_MS)).expect("in order");
    book_at(world, &desk.expect("a booked desk stays"), hour).await
}

/// Books for oneself, for a member or for a guest. After a refusal, takes the first alternative.
pub(super) async fn book_at(world: &mut World, desk: &Desk, interval: Interval) -> Checked {
    let member = world.pick_member();
    let staff = world.pick_staff();
    let who = if world.rng.one_in(4) { staff } else { member };
    let question = json!({"desk": desk.id.to_string(), "user": email(member)});
    let mut body = merged(question.clone(), span(interval));
    let is_for_guest = world.rng.one_in(4);
    if is_for_guest {
        body["guest"] = json!({"name": "Gwen Guest", "email": email("gwen")});
    }
    let question = merged(question, json!({"for_guest": is_for_guest}));
    let dry = dry_run(world, who, question, interval).await?;
    let response = world.call(who, "POST /bookings", body.clone()).await?;
    check_agreement(&dry, &response)?;
    uses::check(world, &dry, &response)?;
    let must_ask =
        meetings::is_approved_by_staff(world, desk) && !world.manages_space(who, desk.space);
    let holds =
        !response.status.is_success() || must_ask == (response.body["approval"] == "pending");
    Law::Rights.require(holds, "a new booking has the wrong approval", &response.text)?;
    if is_for_guest && desk.owner() == Some(world.user(member).id) {
        let holds = response.body["code"] != "desk_assigned";
        Law::Offers.require(
            holds,
            "a host's own desk is refused to their guest",
            &response.text,
        )?;
    }
    match first_alternative(&response) {
        Some(other) => {
            check_alternative(&world.call(who, "POST /bookings", merged(body, other)).await?)
        }
        None => Ok(()),
    }
}

/// Moves any booking, even a cancelled or past one, to another time or desk.
pub(super) async fn move_anywhere(world: &mut World) -> Checked {
    let desk = world.pick_desk().id;
    let interval = world.pick_interval();
    let keeps_desk = world.rng.chance(0.5);
    let any = world.pick_booking(|_| true).and_then(|it| Some((world.name_of(it.user)?, it)));
    let open = world.pick_open_booking().filter(|_| !world.rng.one_in(4));
    let Some((booking, who)) = open.or(any.map(|(who, booking)| (booking, who))) else {
        return Ok(());
    };
    let desk = json!({"desk": if keeps_desk { booking.desk } else { desk }.to_string()});
    let question = merged(desk.clone(), json!({"booking": booking.id.to_string()}));
    let dry = dry_run(world, who, question, interval).await?;
    let count = world.bookings().len();
    let response = changes::change(world, who, &booking, merged(desk, span(interval))).await?;
    check_agreement(&dry, &response)?;
    // A move can give a desk to somebody on the waitlist, who is then charged too.
    if world.bookings().len() == count {
        uses::check(world, &dry, &response)?;
    }
    match first_alternative(&response) {
        Some(other) => check_alternative(
            &changes::change(world, who, &booking, merged(other, span(interval))).await?,
        ),
        None => Ok(()),
    }
}

pub(super) async fn suggest(world: &mut World) -> Checked {
    let who = world.pick_member();
    let interval = world.pick_interval();
    let body = merged(json!({"space": "spree", "seats": 1}), span(interval));
    let response = world.call(who, "POST /bookings/suggest", body).await?;
    for suggestion in items(&response.body["items"]) {
        let desk = &suggestion["desks"][0]["desk"];
        let mut broken =
            broken_rules(world, who, json!({"desk": desk}), interval).await?.unwrap_or_default();
        // A member who has a desk then is looking for colleagues, whose quotas are their own.
        if broken.remove("user_free") {
            broken.retain(|rule| {
                ![
                    "open_bookings",
                    "hours_per_day",
                    "room_hours_per_day",
                    "hours_per_week",
                    "hours_per_month",
                ]
                .contains(&rule.as_str())
            });
        }
        Law::Offers.require(
            broken.is_empty(),
            format!("a suggestion breaks {:?}", broken.first()),
            desk,
        )?;
    }
    Ok(())
}

/// A slot of a desk is listed as free exactly if a member without bookings could have it.
pub(super) async fn availability(world: &mut World) -> Checked {
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let date = world.date_of(interval.starts());
    let day =
        world.get(VISITOR, format!("/spaces/{}/availability?date={date}", desk.space)).await?.body;
    let slots = &items(&day["slots"])[..items(&day["slots"]).len().min(50)];
    if slots.is_empty() {
        return Ok(());
    }
    world.log.push(format!("the availability of {} on {date}", desk.id));
    let listed = items(&day["desks"]).iter().find(|it| it["desk"] == desk.id.to_string());
    let free = listed.map_or(&[][..], |it| items(&it["free"]));
    let spans = slots
        .iter()
        .map(|slot| json!({"starts_at": slot["starts_at"], "ends_at": slot["ends_at"]}));
    let question = json!({"desk": desk.id.to_string(), "intervals": Value::from_iter(spans)});
    let checked = world.ask(VISITOR, "POST /bookings/check", &question).await?.body;
    let own_slot_ms = |slot: &Value| {
        let [starts, ends] =
            ["starts_at", "ends_at"].map(|it| instant(text(&slot[it]).parse().expect("a time")));
        ends.ms_since(starts)
    };
    // The list also has the longer slots of other zones, which this desk can be booked for but does
    // not have.
    let shortest_ms = free
        .iter()
        .filter_map(Value::as_u64)
        .map(|at| own_slot_ms(&day["slots"][usize::try_from(at).expect("an index")]))
        .min();
    for (number, checked) in items(&checked["intervals"]).iter().enumerate() {
        let mut broken = failed(checked);
        let is_bookable =
            broken.is_empty() && Some(own_slot_ms(checked)) <= shortest_ms.or(Some(30 * MINUTE_MS));
        broken.retain(|rule| !NOT_IN_AVAILABILITY.contains(&rule.as_str()));
        let is_free = free.contains(&number.into());
        Law::Offers.require(
            !is_free || broken.is_empty(),
            format!("a free slot breaks {:?}", broken.first()),
            checked.to_string(),
        )?;
        Law::Offers.require(
            is_free || !is_bookable,
            "a bookable slot is not listed",
            &checked["starts_at"],
        )?;
    }
    Ok(())
}
