//! Doors and displays.

use serde_json::{Value, json};

use super::path;
use crate::{
    api::{
        club::{Club, email, hours, succeeded, with_overage},
        fixture::{OPERATOR, delete, get, post, put},
    },
    pages::browser::Browser,
};

async fn allowed(club: &Club, door: &Value, name: &str) -> Value {
    let call =
        post("/api/v1/spaces/berlin/entries").token(door["token"].as_str().expect("a token"));
    let response = club.app.send(call.json(&json!({"email": email(name)}))).await;
    response.body.get("allowed").unwrap_or(&response.body["code"]).clone()
}

#[tokio::test]
async fn a_door_admits_the_people_of_certain_bookings_and_checks_them_in() {
    let club = Club::new(&["anna", "boris", "vera"]).await;
    let door = succeeded(
        club.admin_post("devices", &json!({"name": "Front", "kind": "door", "space": "berlin"}))
            .await,
    );
    let booking = club
        .meeting("anna", ("03-03", 9, 10), json!({"attendees": [{"email": email("boris")}]}))
        .await;
    club.rules(json!({"approval": true})).await;
    club.book("vera", &club.desk, "03-03", (9, 10)).await;
    club.go_to("03-03", 8).await;
    assert_eq!(allowed(&club, &door, "anna").await, false);
    club.app.clock.advance_ms(31 * 60_000);
    for (name, is_allowed) in [("boris", true), ("vera", false), ("unknown", false), ("anna", true)]
    {
        assert_eq!(allowed(&club, &door, name).await, is_allowed, "{name}");
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert!(shown["checked_in_at"].is_string(), "{name}");
        // As for an outsider, so that the organiser cannot tell them apart.
        assert!(shown["attendees"][0]["arrived_at"].is_string());
    }
    club.set("boris", json!({"status": "disabled"})).await;
    assert_eq!(allowed(&club, &door, "boris").await, false);
    club.go_to("03-03", 10).await;
    assert_eq!(allowed(&club, &door, "anna").await, false);
}

#[tokio::test]
async fn repeated_desks_do_not_push_a_later_one_out_of_a_devices_list() {
    let club = Club::new(&[]).await;
    let mut desks = vec![&club.desk; 70];
    desks.push(&club.room);

    let door = json!({"name": "Front", "kind": "door", "space": "berlin", "desks": desks});
    let created = succeeded(club.admin_post("devices", &door).await);

    let stored = created["desks"].as_array();
    assert_eq!(stored.map(Vec::len), Some(2), "{created}");
}

#[tokio::test]
async fn a_token_ends_with_its_device_and_with_its_makers_role() {
    let club = Club::new(&[]).await;
    club.app.admin("root@example.com").await;
    let add = async |kind| {
        succeeded(
            club.call(
                "root",
                post("/api/v1/admin/devices")
                    .json(&json!({"name": "A", "kind": kind, "space": "berlin"})),
            )
            .await,
        )
    };
    let revoked = add("door").await;
    let kept = add("door").await;
    let display = add("display").await;
    assert!(club.read("devices").await["items"][0]["token"].is_null());
    assert_eq!(allowed(&club, &display, "root").await, "forbidden");
    succeeded(
        club.call(
            "root",
            delete(&format!("/api/v1/admin/devices/{}", revoked["id"].as_str().expect("an id"))),
        )
        .await,
    );
    assert_eq!(allowed(&club, &revoked, "root").await, "unauthenticated");
    assert_eq!(allowed(&club, &kept, "root").await, false);
    club.app.admin("next@example.com").await;
    for role in ["member", "admin"] {
        let change = put("/api/v1/admin/users/root@example.com/role").token(OPERATOR);
        club.app.succeeds(change.json(&json!({"role": role}))).await;
        assert_eq!(allowed(&club, &kept, "root").await, "unauthenticated");
    }
}

#[tokio::test]
async fn a_door_stops_admitting_for_a_suspended_organiser_and_a_removed_desk() {
    let club = Club::new(&["anna", "boris"]).await;
    let door = succeeded(
        club.admin_post("devices", &json!({"name": "Front", "kind": "door", "space": "berlin"}))
            .await,
    );
    let meeting = club
        .meeting(
            "anna",
            ("03-04", 9, 10),
            json!({"attendees": [{"email": email("friend")}, {"email": email("boris")}]}),
        )
        .await;
    club.book("boris", &club.desk, "03-03", (9, 10)).await;
    club.go_to("03-04", 9).await;
    club.change(&format!("desks/{}", club.desk), json!({"assigned_to": email("boris")})).await;
    let both =
        async || [allowed(&club, &door, "friend").await, allowed(&club, &door, "boris").await];
    assert_eq!(both().await, [true, true]);
    // The organiser does not learn when a member comes to their own desk.
    let shown = succeeded(club.call("anna", get(&path(&meeting, ""))).await);
    assert_eq!([0, 1].map(|at| shown["attendees"][at]["arrived_at"].is_string()), [true, false]);
    club.set("anna", json!({"status": "disabled"})).await;
    club.app.succeeds(delete(&format!("/api/v1/admin/desks/{}", club.desk)).token(OPERATOR)).await;
    assert_eq!(both().await, [false, false]);
}

#[tokio::test]
async fn a_display_causes_no_overage() {
    let club = Club::new(&["anna"]).await;
    club.book("anna", &club.room, "03-03", (9, 10)).await;
    club.go_to("03-03", 9).await;
    let display =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let display = succeeded(club.admin_post("devices", &display).await);
    let mut tablet = Browser::new(&club.app);
    let form = tablet.open("/display").await.form("/display");
    tablet.submit(&form.fill("code", display["token"].as_str().expect("a token"))).await;
    let forms = tablet.open("/display").await.forms("/display/press");
    let extend = forms.iter().find(|it| it.value("action") == "extend").expect("a button");

    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let response = tablet.submit(extend).await;
    assert!(!tablet.follow(&response).await.text.contains("\"extend\""));
    assert_eq!(club.balances("anna", "03").await, "plan 2/2");
}

/// Presses the first button of a kind, and returns the screen.
async fn press(tablet: &mut Browser<'_>, action: &str) -> String {
    let forms = tablet.open("/display").await.forms("/display/press");
    let form = forms.iter().find(|it| it.value("action") == action).expect(action);
    let response = tablet.submit(form).await;
    tablet.follow(&response).await.text
}

#[tokio::test]
async fn a_paired_display_checks_in_extends_ends_and_books() {
    let club = Club::new(&["anna"]).await;
    let display =
        json!({"name": "Tablet", "kind": "display", "space": "berlin", "desks": [club.room]});
    let display = succeeded(club.admin_post("devices", &display).await);
    let device = format!("devices/{}", display["id"].as_str().expect("an id"));
    let code = succeeded(club.admin_post(&format!("{device}/pairing"), &json!({})).await);
    let typed = code["code"].as_str().expect("a code").to_lowercase().replace('-', " ");
    let mut tablet = Browser::new(&club.app);
    let mut other = Browser::new(&club.app);
    for (browser, status) in [(&mut tablet, 303), (&mut other, 422)] {
        let form = browser.open("/display").await.form("/display").fill("code", &typed);
        assert_eq!(browser.submit(&form).await.status, status);
    }

    let booking = club.meeting("anna", ("03-03", 9, 10), json!({"title": "Zyzzyva"})).await;
    club.go_to("03-03", 9).await;
    let screen = press(&mut tablet, "check-in").await;
    assert!(
        screen.contains("Taken until") && !screen.contains("Zyzzyva") && !screen.contains("anna"),
        "{screen}"
    );
    club.change(&device, json!({"show_titles": true})).await;
    for (action, end) in [("extend", "T11:00"), ("end", "T09:00:01")] {
        assert!(press(&mut tablet, action).await.contains("Zyzzyva"));
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert!(
            shown["ends_at"].as_str().expect("a time").contains(end)
                && !shown["checked_in_at"].is_null(),
            "{shown}"
        );
    }
    club.go_to("03-03", 12).await;
    assert!(press(&mut tablet, "book").await.contains("Taken until"));
    assert_eq!(tablet.open("/bookings").await.status, 303, "a tablet is not signed in");

    club.app.succeeds(delete(&format!("/api/v1/admin/{device}")).token(OPERATOR)).await;
    assert_eq!(tablet.open("/display/screen.json").await.body, json!({"revoked": true}));
}
