//! What Home, a display, a plan and a refusal offer is what can be booked.

use serde_json::{Value, json};

use crate::{
    api::{
        club::{Club, email, hours, local, succeeded},
        fixture::{OPERATOR, get, nevsky, post, put},
    },
    pages::browser::Browser,
};

async fn put_space(club: &Club, space: &Value) -> Value {
    let path = format!("/api/v1/admin/spaces/{}", space["slug"].as_str().expect("a slug"));
    club.app.succeeds(put(&path).token(OPERATOR).json(space)).await
}

#[tokio::test]
async fn home_offers_the_space_of_the_plan_and_nothing_past_the_allowance() {
    let club = Club::new(&["anna", "boris"]).await;
    let mut space = nevsky();
    let mut last = Value::Null;
    for slug in ["second", "third", "fourth", "fifth"] {
        space["slug"] = slug.into();
        last = put_space(&club, &space).await;
    }
    club.app.give_plan(&email("anna"), &json!({"name": "Fifth", "spaces": [last["id"]]})).await;
    let home = Browser::signed_in_as(&club.app, &email("anna")).await.open("/").await;
    assert!(!home.links("/spaces/fifth/book").is_empty(), "{}", home.text);

    club.plan("boris", &[hours(1, "desk")]).await;
    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    let desk_link = format!("/spaces/berlin/book?desk={}", club.desk);
    assert!(!boris.open("/?space=berlin").await.links(&desk_link).is_empty());
    club.book("boris", &club.desk, "03-10", (9, 10)).await;
    let home = boris.open("/").await;
    assert!(home.links(&desk_link).is_empty() && home.text.contains("nothing is left"));
    assert!(!home.text.contains("type=\"checkbox\" name=\"day\""), "{}", home.text);
}

#[tokio::test]
async fn home_offers_a_space_whose_hall_is_only_partly_in_the_plan() {
    let club = Club::new(&["anna"]).await;
    let mut space = nevsky();
    space["halls"].as_array_mut().expect("halls").truncate(1);
    let space = put_space(&club, &space).await;
    let hall = &space["halls"][0];
    let desks = hall["desks"].as_array().expect("desks");
    let zone = &desks[0]["zone"];
    let outside = desks.iter().find(|desk| desk["zone"] != *zone).expect("another zone");

    // The plan has one zone of this hall, and the whole of another space.
    let mut whole = nevsky();
    whole["slug"] = "whole".into();
    whole["halls"].as_array_mut().expect("halls").truncate(1);
    let whole = put_space(&club, &whole).await;
    let zones = whole["halls"][0]["zones"].as_array().expect("zones");
    let zones = [&hall["zones"][0]["id"], &zones[0]["id"], &zones[1]["id"]];
    let plan = json!({"name": "Part", "zones": zones});
    club.app.give_plan(&email("anna"), &plan).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    assert_eq!(anna.open("/").await.links("/?space=").len(), 2);
    let home = anna.open("/?space=nevsky").await;
    assert_eq!(home.form("/").value("desk"), desks[0]["id"]);
    assert!(!home.text.contains(outside["id"].as_str().expect("an id")), "{}", home.text);
}

#[tokio::test]
async fn an_alternative_room_holds_the_people() {
    let club = Club::new(&["anna", "boris"]).await;
    let mut space = nevsky();
    let room = |label: &str, x: u16, capacity: u16| json!({"label": label, "x": x, "y": 50, "kind": "room", "capacity": capacity});
    space["halls"][0]["desks"] = json!([room("A", 40, 8), room("B", 120, 3), room("C", 300, 10)]);
    let taken = put_space(&club, &space).await["halls"][0]["desks"][0]["id"].clone();
    let mut body = json!({"desk": taken, "starts_at": local("03-03", 9)});
    succeeded(club.call("boris", post("/api/v1/bookings").json(&body)).await);
    for (attendees, expected) in [(7, "C"), (0, "C"), (2, "BC")] {
        body["attendees"] =
            Value::from_iter((0..attendees).map(|it| json!({"name": format!("Person {it}")})));
        let refused = club.call("anna", post("/api/v1/bookings").json(&body)).await;
        let offered = refused.body["alternatives"].as_array().expect("alternatives").iter();
        assert_eq!(String::from_iter(offered.filter_map(|it| it["label"].as_str())), expected);
    }
}

#[tokio::test]
async fn a_display_says_until_when_its_room_is_free_or_taken() {
    let club = Club::new(&["anna", "boris"]).await;
    let display =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let display = succeeded(club.admin_post("devices", &display).await);
    let pairing = format!("devices/{}/pairing", display["id"].as_str().expect("an id"));
    let code = succeeded(club.admin_post(&pairing, &json!({})).await);
    let mut tablet = Browser::new(&club.app);
    let form = tablet.open("/display").await.form("/display");
    tablet.submit(&form.fill("code", code["code"].as_str().expect("a code"))).await;
    club.book("anna", &club.room, "03-03", (10, 11)).await;
    club.book("boris", &club.room, "03-03", (11, 12)).await;
    let block = json!({"desks": [club.room], "starts_at": "2026-03-03T08:00:00+01:00", "ends_at": "2026-03-03T08:15:00+01:00", "reason": "Cleaning"});
    succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
    for (hour, minute, expected) in
        [(7, 31, "Free until 08:00"), (8, 16, "Free until 10:00"), (10, 5, "Taken until 12:00")]
    {
        club.go_to("03-03", hour).await;
        club.app.clock.advance_ms(minute * 60_000);
        let screen = tablet.open("/display").await.text;
        assert!(screen.contains(expected), "{expected}: {screen}");
    }
}

#[tokio::test]
async fn a_space_that_is_released_from_noon_is_shown_as_it_can_be_booked() {
    let club = Club::new(&["anna", "boris"]).await;
    club.change("spaces/berlin", json!({"slot_minutes": 1_440})).await;
    club.rules(json!({"book_running_slot": true})).await;
    club.change(&format!("desks/{}", club.desk), json!({"assigned_to": email("anna")})).await;
    club.go_to("03-03", 12).await;
    let release = post(&format!("/api/v1/desks/{}/release", club.desk));
    succeeded(
        club.call(
            "anna",
            release.json(&json!({"from": local("03-03", 12), "until": "2026-03-03"})),
        )
        .await,
    );
    let free = succeeded(
        club.call("boris", get("/api/v1/spaces/berlin/availability?date=2026-03-03")).await,
    );
    assert!(free.to_string().contains(&club.desk), "{free}");
    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    let plan = boris.open("/spaces/berlin?date=2026-03-03").await;
    assert!(
        plan.links("/spaces/berlin/book").iter().any(|it| it.contains(&club.desk)),
        "{}",
        plan.text
    );
    club.book("boris", &club.desk, "03-03", (0, 24)).await;
}
