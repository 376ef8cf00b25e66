//! A bulk cancel that keeps the time closed, and bookings that their users did not choose.

use std::assert_matches;

use serde_json::{Value, json};

use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, post},
};

fn closing(first: &str, last: &str) -> Value {
    json!({"space": "berlin", "starts_at": local(first, 0), "ends_at": local(last, 24), "notice": "No heating", "block": true})
}

#[tokio::test]
async fn a_closed_day_goes_to_nobody_and_a_running_booking_keeps_its_desk() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    let running = club.book("carl", &club.room, "03-03", (6, 8)).await;
    club.book("carl", &club.room, "03-03", (10, 11)).await;
    let booking = club.book("anna", &club.desk, "03-03", (9, 12)).await;
    club.wait("boris", &club.desk, "03-03", false).await;
    club.go_to("03-03", 7).await;
    for _ in 0..2 {
        let call = post("/api/v1/admin/bookings/cancel").token(OPERATOR).key("once");
        let done = club.app.succeeds(call.json(&closing("03-03", "03-03"))).await;
        assert_eq!((&done["cancelled"], &done["more"]), (&json!(2), &json!(false)));
    }
    assert_eq!(club.read("spaces/berlin/blocks").await["items"].as_array().map(Vec::len), Some(1));
    assert_eq!(club.active("boris").await, [] as [Value; 0]);
    assert_eq!(club.booking("anna", &booking).await["notice"], "No heating");
    assert_eq!(club.booking("carl", &running).await["status"], "active");
    // The desk of a running booking stays closed when its user leaves.
    succeeded(club.call("carl", post(&format!("/api/v1/bookings/{running}/end"))).await);
    for desk in [&club.desk, &club.room] {
        let refused = club.try_book("anna", desk, "03-03", (8, 9)).await;
        refused.is_problem(409, "desk_blocked");
        assert!(!refused.text.contains("No heating"), "it is for those who lost a booking");
    }
    club.book("anna", &club.desk, "03-04", (0, 1)).await;
}

#[tokio::test]
async fn one_call_closes_more_desks_and_bookings_than_a_block_takes() {
    let club = Club::new(&["anna"]).await;
    let desks = club.add_desks(70).await;
    let rows = (0..240_i64).map(|hour| {
        let desk = if hour < 130 {
            &club.desk
        } else {
            &desks[usize::try_from(hour % 70).expect("small")]
        };
        json!({"user": email("anna"), "desk": desk, "starts_at": local("03-10", hour)})
    });
    let import = json!({"space": "berlin", "bookings": Value::from_iter(rows)});
    assert_eq!(succeeded(club.admin_post("bookings/import", &import).await)["accepted"], 240);
    let done = succeeded(club.admin_post("bookings/cancel", &closing("03-10", "03-20")).await);
    assert_eq!((&done["cancelled"], &done["more"]), (&json!(240), &json!(false)));
    for (desk, date) in [(&club.desk, "03-10"), (&club.desk, "03-20"), (&desks[69], "03-15")] {
        club.try_book("anna", desk, date, (9, 10)).await.is_problem(409, "desk_blocked");
    }
}

#[tokio::test]
async fn a_desk_from_the_waitlist_can_be_declined_only_if_it_came_too_late_to_cancel() {
    let club = Club::new(&["anna", "boris"]).await;
    club.rules(json!({"cancel_notice_minutes": 3 * 1440})).await;
    for (date, then, status) in [("03-04", "03-03", 200), ("03-12", "03-11", 409)] {
        club.book("anna", &club.desk, date, (9, 12)).await;
        club.wait("boris", &club.desk, date, false).await;
        let mut freeing = closing(date, date);
        freeing["block"] = false.into();
        succeeded(club.admin_post("bookings/cancel", &freeing).await);
        club.edit_desk("label", json!(date)).await;
        club.go_to(then, 9).await;
        let given = club.active("boris").await.pop().expect("a booking");
        let cancel = post(&crate::api::meetings::path(&given, "/cancel"));
        assert_eq!(club.call("boris", cancel).await.status, status, "{date}");
    }
}

#[tokio::test]
async fn a_group_is_emailed_to_its_organiser_and_leaves_a_moved_seat_when_it_is_cancelled() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    let other = club.add_desks(1).await.remove(0);
    let seats = json!([{"desk": club.desk, "email": email("boris")}, {"desk": other, "email": email("carl")}]);
    let body = json!({"starts_at": local("03-10", 9), "seats": seats});
    let group = succeeded(club.call("anna", post("/api/v1/bookings/group").json(&body)).await);
    let id = group["id"].as_str().expect("an id");
    let sent = club.emails().await;
    let own = Vec::from_iter(sent.iter().filter(|it| it.to == email("anna")));
    assert_matches!(own[..], [it] if it.text.contains("D, N-0") && it.text.contains(id), "{own:?}");
    let seat = group["bookings"][0]["id"].as_str().expect("an id");
    succeeded(club.try_move("boris", seat, "03-17", (9, 10)).await);
    succeeded(club.call("anna", post(&format!("/api/v1/bookings/groups/{id}/cancel"))).await);
    assert_eq!((club.active("boris").await.len(), club.active("carl").await.len()), (1, 0));
}

#[tokio::test]
async fn a_late_desk_from_the_waitlist_cannot_be_used_all_day_and_then_declined() {
    let club = Club::new(&["anna", "boris"]).await;
    club.open_daily("09:00", "12:00").await;
    club.change("spaces/berlin", json!({"slot_minutes": 180})).await;
    let freed = club.book("anna", &club.desk, "03-04", (9, 12)).await;
    club.wait("boris", &club.desk, "03-04", false).await;
    club.go_to("03-04", 8).await;
    club.app.clock.advance_ms(55 * 60_000);
    club.cancel("anna", &freed).await;
    let given = club.active("boris").await.pop().expect("a booking");
    club.go_to("03-04", 10).await;
    let cancel = post(&crate::api::meetings::path(&given, "/cancel"));
    club.call("boris", cancel).await.is_problem(409, "already_started");
}

#[tokio::test]
async fn nothing_is_cancelled_if_a_desk_has_no_room_for_another_block() {
    let club = Club::new(&["anna"]).await;
    let last = club.add_desks(70).await.remove(69);
    club.book("anna", &last, "03-03", (9, 12)).await;
    for hour in 0..128 {
        let block = json!({"desks": [club.desk], "starts_at": local("03-20", hour), "ends_at": local("03-20", hour + 1)});
        succeeded(club.admin_post("spaces/berlin/blocks", &block).await);
    }
    let refused = club.admin_post("bookings/cancel", &closing("03-03", "03-03")).await;
    refused.is_problem(409, "full");
    assert_eq!(club.active("anna").await.len(), 1);
}
