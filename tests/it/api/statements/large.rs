//! Large but ordinary months: no limit stops a node, cuts work short or refuses them.

use std::collections::BTreeMap;

use serde_json::json;

use super::price_list::room_hours;
use crate::api::club::{Club, email, hours, succeeded};
use crate::api::memberships::{book, id};

const LAST_DAY: &str = "2026-04-30";

/// Adds rooms that have these codes, and returns their ids.
async fn add_rooms(club: &Club, codes: &[String]) -> Vec<String> {
    let rooms = (0..codes.len()).map(
        |number| json!({"label": format!("R-{number}"), "kind": "room", "x": number, "y": 10}),
    );
    let space = club
        .edit_space(|space| {
            space["halls"][0]["desks"].as_array_mut().expect("desks").extend(rooms);
            space["closures"] = json!([]);
        })
        .await;

    let desks = space["halls"][0]["desks"].as_array().expect("desks");
    let added = desks.iter().filter(|desk| desk["y"] == 10);
    let rooms: Vec<String> = added.map(|room| id(room).to_owned()).collect();
    for (room, code) in rooms.iter().zip(codes) {
        club.set_desk(room, json!({"code": code})).await;
    }
    rooms
}

/// Anna books the hour of this number: 20 a day, from 3 March on.
async fn book_hour(club: &Club, room: &str, number: i64) {
    let date = format!("03-{:02}", 3 + number / 20);
    let hour = number % 20;
    club.book("anna", room, &date, (hour, hour + 1)).await;
}

/// Lets the timer make March's bookings anonymous, a hundred each second.
async fn anonymize_march(club: &Club) {
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    for hour in 0..4 {
        club.go_to("05-10", hour).await;
    }

    let page = club.read("bookings?space=berlin&limit=100").await;
    let bookings = page["items"].as_array().expect("items");
    assert!(!bookings.is_empty() && bookings.iter().all(|booking| booking["anonymous"] == true));
}

#[tokio::test]
async fn a_team_with_200_room_prices_keeps_its_invoice_when_the_bookings_are_anonymous() {
    let club = Club::with_price_list(&["anna"]).await;
    let team = json!({"name": "Globex", "allowances": [room_hours(0, None)]});
    succeeded(club.admin_post("teams", &team).await);
    club.set("anna", json!({"team": "Globex"})).await;

    let codes: Vec<_> = (1..=200).map(|number| format!("BERLIN-ROOM-{number:03}")).collect();
    let rooms = add_rooms(&club, &codes).await;
    for (number, (room, code)) in (0..).zip(rooms.iter().zip(&codes)) {
        club.price(code, &(1 + number).to_string()).await;
        book_hour(&club, room, number).await;
    }

    // 1 + 2 + … + 200.
    let expected = BTreeMap::from([("Globex".to_owned(), 2_010_000)]);
    assert_eq!(club.totals("2026-03").await, expected);
    anonymize_march(&club).await;
    assert_eq!(club.totals("2026-03").await, expected);
}

#[tokio::test]
async fn a_member_with_80_room_prices_keeps_her_invoice_when_the_bookings_are_anonymous() {
    let club = Club::with_price_list(&["anna"]).await;
    let codes: Vec<_> = (0..10).map(|number| format!("{}{number}", "Ж".repeat(37))).collect();
    let rooms = add_rooms(&club, &codes).await;

    for (number, (room, code)) in (0..80).zip(rooms.iter().zip(&codes).cycle()) {
        club.price(code, &(1 + number).to_string()).await;
        book_hour(&club, room, number).await;
    }

    // 1 + 2 + … + 80.
    let expected = BTreeMap::from([("anna".to_owned(), 324_000)]);
    assert_eq!(club.totals("2026-03").await, expected);
    anonymize_march(&club).await;
    assert_eq!(club.totals("2026-03").await, expected);
}

#[tokio::test]
async fn a_member_can_have_another_plan_and_team_on_each_day_of_a_month() {
    let club = Club::with_price_list(&["anna"]).await;
    club.book("anna", &club.room, "05-01", (9, 10)).await;
    let allowances = [hours(10, "room"), hours(10, "desk"), hours(10, "parking")];

    for day in 1..=31 {
        let name = format!("Day{day}");
        let terms = json!({"name": name, "allowances": allowances});
        succeeded(club.admin_post("teams", &terms).await);
        let terms = json!({"name": name, "code": name, "allowances": allowances});
        succeeded(club.admin_post("plans", &terms).await);
        club.price(&name, &(31 * day).to_string()).await;

        let from = format!("2026-05-{day:02}");
        let change = json!({"plan": name, "plan_from": from, "team": name, "team_from": from});
        club.set("anna", change).await;
    }

    // Day n costs n, and the first plan includes the booking.
    assert_eq!(club.totals("2026-05").await["anna"], 49_600);
}

/// Anna is in Acme, and has three hours of the room on each day from May to October.
async fn with_552_bookings() -> Club {
    let club = Club::with_price_list(&["anna"]).await;
    club.set("anna", json!({"team": "Acme"})).await;

    let token = club.token("anna").await;
    let first: jiff::Timestamp = "2026-05-01T00:00:00Z".parse().expect("a time");
    let after = |hours| (first + jiff::SignedDuration::from_hours(hours)).to_string();
    for day in 0..184 {
        for hour in [8, 10, 12].map(|hour| 24 * day + hour) {
            club.app.succeeds(book(&token, &club.room, &after(hour), &after(hour + 1))).await;
        }
    }
    club
}

#[tokio::test]
async fn leaving_or_pausing_cancels_all_of_552_bookings() {
    let booked = with_552_bookings().await;
    let anna = format!("users/{}/membership", email("anna"));
    let end = json!({"until": LAST_DAY, "cancel_bookings": true});
    let pause = json!({"from": "2026-05-01", "until": "2026-10-31", "cancel_bookings": true});

    for (path, body) in [
        (format!("{anna}/end"), &end),
        (format!("{anna}/pause"), &pause),
        ("teams/Acme/end".to_owned(), &end),
    ] {
        let desk = booked.desk.clone();
        let club = Club { app: booked.app.fork(), desk, room: booked.room.clone() };
        succeeded(club.admin_post(&path, body).await);

        assert_eq!(club.active("anna").await.len(), 0, "{path}");
        assert_eq!(club.totals("2026-10").await, BTreeMap::new(), "{path}");
    }
}

#[tokio::test]
async fn a_company_is_invoiced_ten_lunches_on_each_of_21_days() {
    let club = Club::with_price_list(&[]).await;
    club.price("LUNCH", "12").await;

    for day in 2..23 {
        for _ in 0..10 {
            let date = format!("2026-03-{day:02}");
            club.sell(json!({"code": "LUNCH", "team": "Acme", "date": date})).await;
        }
    }
    assert_eq!(club.totals("2026-03").await["Acme"], 210 * 1_200);
}

#[tokio::test]
async fn a_regular_gets_a_day_ticket_after_100_have_expired() {
    let club = Club::with_price_list(&["anna"]).await;
    let first = jiff::civil::date(2026, 3, 3);

    for date in first.series(jiff::Span::new().days(1)).take(101) {
        club.go_to(&date.strftime("%m-%d").to_string(), 8).await;
        let ticket =
            json!({"unit": "days", "amount": 1, "kinds": ["desk"], "expires_on": date.to_string()});
        assert_eq!(club.pass("anna", ticket).await["expires_on"], date.to_string());
    }
}

#[tokio::test]
async fn the_total_of_the_largest_charges_is_their_sum() {
    let members = ["anna", "boris", "vera", "gleb", "dina"];
    let club = Club::with_price_list(&members).await;
    club.price("YACHT", "1000000000").await;

    // Acme pays for all of them. A refusal is as right as the sum.
    let mut accepted = 0;
    for name in members {
        club.set(name, json!({"team": "Acme"})).await;
        let sale = json!({"code": "YACHT", "user": email(name), "quantity": 10_000});
        for _ in 0..190 {
            accepted += u32::from(club.admin_post("sales", &sale).await.status.is_success());
        }
    }

    let invoices = club.read("invoices?month=2026-03").await;
    assert_eq!(invoices["items"][0]["total"], format!("{accepted}0000000000000.00"));
}

#[tokio::test]
async fn many_passes_do_not_make_a_free_room_cost_a_day() {
    let club = Club::with_price_list(&["anna"]).await;
    let day = json!({"unit": "days", "amount": 1, "kinds": ["desk", "room"], "overage": true, "code": "ROOM"});
    club.plan("anna", &[day]).await;
    club.set_desk(&club.room, json!({"charge_percent": 0})).await;

    // With a pass of room hours, even an expired one, the room's weight counts.
    let expired =
        json!({"unit": "hours", "amount": 1, "kinds": ["room"], "expires_on": "2026-03-03"});
    club.pass("anna", expired).await;
    club.go_to("04-03", 9).await;
    for date in ["04-10", "04-11", "04-12"] {
        club.book("anna", &club.room, date, (9, 10)).await;
    }
    assert_eq!(club.totals("2026-04").await, BTreeMap::new());

    for _ in 0..32 {
        club.pass("anna", json!({"unit": "days", "amount": 1, "kinds": ["parking"]})).await;
    }
    let another = club.book("anna", &club.room, "04-15", (9, 10)).await;
    club.cancel("anna", &another).await;
    assert_eq!(club.totals("2026-04").await, BTreeMap::new());
}
