//! The statistics of the past stay as they were, whatever is edited later.

use serde_json::{Value, json};

use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, delete},
};

/// The figures of a report. Its desks are named as they are now, so only their numbers count.
async fn report(club: &Club, query: &str) -> Value {
    let mut report = club.read(&format!("spaces/berlin/analytics?{query}")).await;
    for desk in report["desks"].as_array_mut().expect("desks") {
        desk["label"].take();
        desk["active"].take();
    }
    report
}

async fn remove(club: &Club, path: String) {
    club.app.succeeds(delete(&format!("/api/v1/admin/{path}")).token(OPERATOR)).await;
}

/// The desk is booked for all of its hours in March, in a zone.
async fn full_march(format: u32) -> Club {
    let club = Club::in_format(format, &["anna"]).await;
    club.open_daily("08:00", "16:00").await;
    club.change("spaces/berlin", json!({"closures": []})).await;
    club.edit_space(|it| {
        it["halls"][0]["zones"] = json!([{"name": "Quiet", "kind": "quiet"}]);
        it["halls"][0]["desks"][0]["zone"] = "Quiet".into();
        let attic = json!({"name": "Attic", "plan": {"width": 100, "height": 100}, "desks": [{"label": "A", "x": 10, "y": 10}]});
        it["halls"].as_array_mut().expect("halls").push(attic);
    })
    .await;
    let rows = (1..=31).map(|day| format!("03-{day:02}")).map(|date| {
        json!({"user": email("anna"), "desk": club.desk, "starts_at": local(&date, 8), "ends_at": local(&date, 16)})
    });
    let import = json!({"space": "berlin", "bookings": Value::from_iter(rows)});
    assert_eq!(succeeded(club.admin_post("bookings/import", &import).await)["accepted"], 31);
    club.go_to("04-10", 12).await;
    club
}

const QUERIES: [&str; 5] = [
    "from=2026-03&to=2026-03",
    "from=2026-02&to=2026-03",
    "from=2026-03&to=2026-03&zone=Quiet",
    "from=2026-03&to=2026-03&hall=Attic",
    "from=2026-03&to=2026-03&kind=desk",
];

async fn reports(club: &Club) -> Vec<Value> {
    let mut all = Vec::new();
    for query in QUERIES {
        all.push(report(club, query).await);
    }
    all
}

async fn edit_everything(club: &Club, before: &[Value]) {
    for step in 0..9 {
        match step {
            0 => club.open_daily("08:00", "12:00").await,
            1 => drop(
                club.change("spaces/berlin", json!({"closures": [{"date": "2026-03-09"}]})).await,
            ),
            2 => drop(club.add_desks(3).await),
            3 => club.edit_desk("kind", json!("parking")).await,
            4 => club.edit_desk("zone", Value::Null).await,
            5 => drop(club.edit_space(|it| it["halls"][0]["zones"] = json!([])).await),
            6 => remove(club, "spaces/berlin/halls/Attic".to_owned()).await,
            7 => drop(
                club.change(&format!("desks/{}", club.room), json!({"active": step == 0})).await,
            ),
            _ => remove(club, format!("desks/{}", club.desk)).await,
        }
        club.app.clock.advance_ms(step % 2 * 86_400_000);
        for (query, (now, then)) in QUERIES.iter().zip(reports(club).await.iter().zip(before)) {
            assert_eq!(now, then, "after step {step}, with {query}");
        }
    }
}

#[tokio::test]
async fn no_edit_changes_a_past_month() {
    let club = full_march(9).await;
    let before = reports(&club).await;
    assert_eq!(before[2]["total"]["occupancy_permille"], 1000, "{}", before[2]);
    edit_everything(&club, &before).await;
}

#[tokio::test]
async fn a_month_of_format_8_keeps_the_figures_that_it_showed_at_the_upgrade() {
    let club = full_march(8).await;
    club.open_daily("08:00", "12:00").await;
    club.change(&format!("desks/{}", club.desk), json!({"active": false})).await;
    let before = reports(&club).await;
    assert_eq!(before[2]["total"]["occupancy_permille"], 2000, "{}", before[2]);
    club.app.replica.set_format(9);
    club.open_daily("06:00", "22:00").await;
    club.change(&format!("desks/{}", club.desk), json!({"active": true})).await;
    edit_everything(&club, &before).await;
}

#[tokio::test]
async fn an_edit_counts_from_its_day_on_and_no_desk_is_more_than_full() {
    let club = full_march(9).await;
    let april = async || report(&club, "from=2026-04&to=2026-04&zone=Quiet").await["total"].take();
    club.open_daily("08:00", "12:00").await;
    assert_eq!(april().await["open_minutes"], (9 * 8 + 21 * 4) * 60);
    club.open_daily("00:00", "24:00").await;
    club.book("anna", &club.desk, "04-11", (0, 168)).await;
    club.change(&format!("desks/{}", club.desk), json!({"active": false})).await;
    assert_eq!(april().await["occupancy_permille"], 1000);
}
