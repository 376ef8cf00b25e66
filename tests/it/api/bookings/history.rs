//! A member's bookings in order of start.

use serde_json::{Value, json};

use crate::{
    api::{
        club::{Club, email, local, succeeded},
        fixture::{get, post},
    },
    rng::Rng,
};

/// All pages of a list.
async fn listed(club: &Club, token: &str, query: &str) -> Vec<Value> {
    let mut all = Vec::new();
    let mut cursor = String::new();
    loop {
        let path = format!("/api/v1/bookings?{query}{cursor}");
        let mut page = club.app.succeeds(get(&path).token(token)).await;
        all.append(page["items"].as_array_mut().expect("items"));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return all,
        }
    }
}

/// Holds each list by start against the default list, sorted and filtered.
async fn check_lists(club: &Club) {
    let token = club.token("anna").await;
    let time = |it: &Value, name| {
        it[name].as_str().expect("a time").parse::<jiff::Timestamp>().expect("a time")
    };
    let mut all = listed(club, &token, "limit=100").await;
    all.sort_by_key(|it| (time(it, "starts_at"), it["id"].to_string()));
    let from = local("03-08", 12);
    let to = local("03-15", 3);
    let (after, before): (jiff::Timestamp, jiff::Timestamp) =
        (from.parse().expect("a time"), to.parse().expect("a time"));
    for status in ["", "active", "past", "cancelled"] {
        for has_period in [false, true] {
            let mut wanted = all.clone();
            wanted.retain(|it| status.is_empty() || it["status"] == status);
            wanted.retain(|it| {
                !has_period || time(it, "ends_at") > after && time(it, "starts_at") < before
            });
            let mut query =
                if status.is_empty() { String::new() } else { format!("status={status}&") };
            if has_period {
                query += &format!("from={from}&to={to}&");
                assert_eq!(
                    listed(club, &token, &format!("{query}limit=3")).await.len(),
                    wanted.len()
                );
            }
            assert!(!wanted.is_empty(), "{query}");
            assert_eq!(
                listed(club, &token, &format!("{query}order=start&limit=7")).await,
                wanted,
                "{query}"
            );
            wanted.reverse();
            assert_eq!(
                listed(club, &token, &format!("{query}order=-start&limit=40")).await,
                wanted,
                "{query}"
            );
        }
    }
}

async fn book_at_random(club: &Club, rng: &mut Rng) {
    let token = club.token("anna").await;
    for _ in 0..90 {
        let date = format!("03-{:02}", rng.between(3, 27));
        let from = rng.between(0, 23).cast_signed();
        let hours = *rng.pick(&[1, 1, 2, 30]);
        let mut body = json!({"desk": rng.pick(&[&club.desk, &club.room]), "starts_at": local(&date, from), "ends_at": local(&date, from + hours)});
        if rng.one_in(5) {
            body["guest"] = json!({"name": "Gwen"});
        }
        let booked = club.app.send(post("/api/v1/bookings").token(&token).json(&body)).await;
        let Some(id) = booked.body["id"].as_str() else {
            continue;
        };
        if rng.one_in(4) {
            club.try_move("anna", id, &date, (from + 40, from + 41)).await;
        }
        if rng.one_in(3) {
            club.cancel("anna", id).await;
        }
    }
}

#[tokio::test]
async fn the_list_by_start_has_every_booking_before_during_and_after_an_upgrade() {
    let mut rng = Rng::new(1, "history");
    let club = Club::in_format(8, &["anna"]).await;
    club.rules(json!({"guests_per_member": 20})).await;
    book_at_random(&club, &mut rng).await;
    club.go_to("03-12", 0).await;
    check_lists(&club).await;
    club.app.replica.set_format(9);
    book_at_random(&club, &mut rng).await;
    check_lists(&club).await;
    club.app.service.continue_statements().await;
    assert!(club.app.look(mesto_booking::query::is_history_indexed));
    check_lists(&club).await;
    book_at_random(&club, &mut rng).await;
    check_lists(&club).await;
}

#[tokio::test]
async fn invitations_and_no_shows_are_listed_by_start_too() {
    let club = Club::new(&["anna", "boris"]).await;
    club.rules(json!({"check_in": {"opens_minutes_before": 30, "release_minutes_after": 15}}))
        .await;
    for date in ["03-27", "03-20", "03-24"] {
        club.meeting("anna", (date, 9, 10), json!({"attendees": [{"email": email("boris")}]}))
            .await;
    }
    let days = |all: Vec<Value>| {
        Vec::from_iter(
            all.iter().map(|it| it["starts_at"].as_str().expect("a time")[8..10].to_owned()),
        )
    };
    let boris = club.token("boris").await;
    assert_eq!(
        days(listed(&club, &boris, "attending=true&order=start&limit=2").await),
        ["20", "24", "27"]
    );
    assert_eq!(
        days(listed(&club, &boris, "attending=true&order=-start&limit=1").await),
        ["27", "24", "20"]
    );
    club.go_to("03-20", 9).await;
    club.app.clock.advance_ms(15 * 60_000);
    club.app.service.fire_due_timers().await;
    let past = succeeded(club.call("anna", get("/api/v1/bookings?order=-start&status=past")).await);
    assert_eq!(past["items"][0]["no_show"], true, "{past}");
    club.call("anna", get("/api/v1/bookings?order=oldest")).await.is_problem(400, "invalid_query");
}
