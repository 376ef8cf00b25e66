//! Edits of desks and opening hours that affect bookings, and availability that obeys the rules.

use std::assert_matches;

use serde_json::{Value, json};

use crate::api::{
    club::{Club, email, hours, local, succeeded, with_overage},
    fixture::{OPERATOR, get, post, put},
};

async fn last_text(club: &Club, name: &str) -> String {
    let mut sent = club.emails().await;
    sent.retain(|it| it.to == email(name));
    sent.pop().map_or_default(|it| it.text)
}

#[tokio::test]
async fn a_member_is_told_when_their_desk_goes_out_of_service_comes_back_or_is_renamed() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    club.book("boris", &club.room, "03-10", (9, 12)).await;
    club.emails().await;
    for (field, value, mark, said) in [
        ("active", json!(false), json!("out_of_service"), "This place is out of service."),
        ("active", json!(true), Value::Null, "can be used again"),
        ("label", json!("P9"), Value::Null, "Desk: P9,"),
        ("kind", json!("parking"), Value::Null, "Parking space: P9,"),
    ] {
        club.app.clock.advance_ms(60_000);
        club.edit_desk(field, value).await;
        assert_eq!(club.booking("anna", &booking).await["unavailable"], mark);
        let sent = club.emails().await;
        assert_matches!(&sent[..], [it] if it.to == email("anna") && it.text.contains(said), "{field}: {sent:?}");
    }
    club.edit_desk("x", json!(120)).await;
    assert_eq!(last_text(&club, "anna").await, "");
}

#[tokio::test]
async fn nobody_is_a_no_show_or_bound_by_the_deadline_while_the_space_is_closed() {
    let club = Club::new(&["anna", "boris"]).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 15});
    club.rules(
        json!({"check_in": check_in, "charge_no_shows": true, "cancel_notice_minutes": 4320}),
    )
    .await;
    club.plan("anna", &[with_overage(hours(0, "desk"))]).await;
    let late = club.book("boris", &club.room, "03-03", (9, 17)).await;
    let closed = club.book("anna", &club.desk, "03-04", (11, 12)).await;
    club.open_daily("10:00", "20:00").await;
    club.change("spaces/berlin", json!({"closures": [{"date": "2026-03-04"}]})).await;
    assert!(last_text(&club, "anna").await.contains("The space is closed"));
    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.app.service.fire_due_timers().await;
    let shown = club.booking("boris", &late).await;
    assert_eq!(
        (&shown["status"], &shown["unavailable"]),
        (&json!("active"), &json!("partly_closed"))
    );
    let moved = succeeded(club.try_move("anna", &closed, "03-05", (11, 12)).await);
    assert!(moved["unavailable"].is_null() && moved["check_in"].is_object(), "{moved}");
    club.cancel("boris", &late).await;
}

#[tokio::test]
async fn an_edit_reaches_every_booking_and_ends_offers_that_cannot_be_used() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    let rows = (0..130).map(
        |hour| json!({"user": email("carl"), "desk": club.desk, "starts_at": local("03-11", hour)}),
    );
    succeeded(
        club.admin_post(
            "bookings/import",
            &json!({"space": "berlin", "bookings": Value::from_iter(rows)}),
        )
        .await,
    );
    let first = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    let wait = club.wait("boris", &club.desk, "03-10", true).await;
    club.cancel("anna", &first).await;
    club.change(&format!("desks/{}", club.desk), json!({"active": false})).await;
    let last = succeeded(club.call("carl", get("/api/v1/bookings?order=-start&limit=1")).await);
    assert_eq!(last["items"][0]["unavailable"], "out_of_service");
    assert_eq!(
        club.call("boris", post(&format!("/api/v1/waitlist/{wait}/confirm"))).await.status,
        404
    );
}

#[tokio::test]
async fn a_wait_for_a_desk_ends_when_it_becomes_a_parking_space() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    club.wait("boris", &club.desk, "03-10", false).await;
    club.edit_desk("kind", json!("parking")).await;
    club.cancel("anna", &booking).await;
    assert!(club.active("boris").await.is_empty());
    assert!(last_text(&club, "boris").await.contains("no longer offered"));
}

#[tokio::test]
async fn availability_lists_long_slots_for_a_short_time_and_nothing_that_is_too_soon_or_far() {
    let club = Club::new(&[]).await;
    club.open_daily("08:00", "20:00").await;
    let free = async |query: &str| {
        let day = club
            .app
            .succeeds(get(&format!("/api/v1/spaces/berlin/availability?kind=desk&{query}")))
            .await;
        day["desks"][0]["free"].as_array().map_or(0, Vec::len)
    };
    club.change(
        "spaces/berlin",
        json!({"closures": [], "rules": {"days_ahead": 2, "minimum_notice_minutes": 1440}}),
    )
    .await;
    club.go_to("03-03", 12).await;
    assert_eq!(
        [
            free("date=2026-03-04").await,
            free("date=2026-03-05").await,
            free("date=2026-03-06").await
        ],
        [8, 12, 0]
    );
    club.app.clock.advance_ms(1);
    assert_eq!(free("date=2026-03-04").await, 7);
    club.go_to("03-04", 0).await;
    assert_eq!(free("date=2026-03-06&from=10:00&to=12:00").await, 2);
    club.change("spaces/berlin", json!({"slot_minutes": 1440})).await;
    assert_eq!(free("date=2026-03-06&from=10:00&to=12:00").await, 1);
    assert_eq!(free("date=2026-03-06&from=21:00&to=22:00").await, 0);
}

#[tokio::test]
async fn an_unavailable_booking_without_a_check_in_costs_nothing_and_an_undone_edit_restores_the_deadline()
 {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 15});
    club.rules(json!({"check_in": check_in, "charge_no_shows": true})).await;
    club.plan("anna", &[with_overage(hours(0, "desk"))]).await;
    let booking = club.book("anna", &club.desk, "03-04", (9, 17)).await;
    let window = club.booking("anna", &booking).await["check_in"].take();
    for active in [false, true, false] {
        club.edit_desk("active", json!(active)).await;
        let shown = club.booking("anna", &booking).await;
        assert_eq!(shown["check_in"] == window, active, "{shown}");
        let file = club
            .app
            .send(get(&format!("/api/v1/desks/{}/calendar.ics", club.desk)).token(OPERATOR))
            .await;
        assert_eq!(file.text.contains("STATUS:TENTATIVE"), !active, "{file:?}");
    }
    club.go_to("03-04", 16).await;
    assert_eq!(club.balances("anna", "03").await, "plan 0/0+8");
    club.go_to("03-04", 18).await;
    assert_eq!(club.booking("anna", &booking).await["status"], "cancelled");
    assert_eq!(club.balances("anna", "03").await, "plan 0/0");
}

#[tokio::test]
async fn without_check_in_a_closed_day_costs_nothing_and_a_shorter_day_is_charged() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(hours(0, "desk"))]).await;
    let mut bookings = Vec::new();
    for date in ["03-03", "03-04", "03-05"] {
        bookings.push(club.book("anna", &club.desk, date, (9, 17)).await);
    }
    club.open_daily("08:00", "16:00").await;
    for dates in [["2026-03-04", "2026-03-05"], ["2026-03-04", "2026-03-20"]] {
        let closures = dates.map(|date| json!({"date": date}));
        club.change("spaces/berlin", json!({"closures": closures})).await;
    }
    succeeded(club.try_move("anna", &bookings[1], "03-04", (9, 12)).await);
    club.go_to("03-06", 0).await;
    for (booking, status) in bookings.iter().zip(["past", "cancelled", "past"]) {
        assert_eq!(club.booking("anna", booking).await["status"], status);
    }
    assert_eq!(club.balances("anna", "03").await, "plan 0/0+16");
}

#[tokio::test]
async fn a_zone_keeps_its_limit_of_guests_until_a_request_names_it() {
    let club = crate::api::club::Club::new(&[]).await;
    let stored = async || {
        club.read("spaces/berlin/halls/Loft").await["zones"][0]["rules"]["guests_per_member"].take()
    };
    let put_space = async |rules: Value| {
        let zones = json!([{"name": "Quiet", "kind": "quiet", "rules": rules}]);
        club.edit_space(|space| space["halls"][0]["zones"] = zones).await;
    };
    let put_hall = async |rules: Value| {
        let mut hall = club.read("spaces/berlin/halls/Loft").await;
        hall["zones"][0]["rules"] = rules;
        let floor =
            json!({"name": "Loft", "plan": hall["plan"], "zones": hall["zones"], "desks": []});
        club.app
            .succeeds(put("/api/v1/admin/spaces/berlin/halls/Loft").token(OPERATOR).json(&floor))
            .await;
    };

    put_space(json!({"guests_per_member": 2})).await;
    put_space(json!({"days_ahead": 7})).await;
    put_hall(json!({})).await;
    assert_eq!(stored().await, 2);

    put_space(json!({"guests_per_member": null})).await;
    assert_eq!(stored().await, Value::Null);
    put_hall(json!({"guests_per_member": 0})).await;
    assert_eq!(stored().await, 0);
    put_hall(json!({"guests_per_member": null})).await;
    assert_eq!(stored().await, Value::Null);
}
