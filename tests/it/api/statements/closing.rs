//! Closing a month, and the corrections of what changes afterwards.

use serde_json::json;

use crate::api::{
    club::{Club, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, get},
    imports,
};

async fn file(club: &Club, month: &str) -> String {
    let call = get(&format!("/api/v1/admin/exports/statement?month=2026-{month}"));
    club.app.send(call.token(OPERATOR)).await.text
}

#[tokio::test]
async fn a_closed_month_stays_and_each_later_change_is_corrected_once() {
    let club = Club::new(&["anna", "boris"]).await;
    club.change("spaces/berlin", json!({"slot_minutes": 30})).await;
    club.plan("anna", &[with_overage(hours(2, "room"))]).await;
    let [first, second] = [
        club.book("anna", &club.room, "03-09", (9, 12)).await,
        club.book("anna", &club.room, "03-10", (9, 10)).await,
    ];
    club.go_to("03-31", 23).await;
    club.close("03").await.is_problem(409, "month_not_ended");
    assert!(club.read("statements/2026-03").await["closed_at"].is_null());
    club.go_to("04-01", 0).await;
    let open = file(&club, "03").await;
    let closed = succeeded(club.close("03").await);
    assert!(
        closed["closed_at"].is_string()
            && club.read("statements/2025-01").await["closed_at"].is_string()
    );

    club.waive(&first).await;
    club.import("boris", "D", &["03-11", "01-05"]).await;
    club.set("anna", json!({"display_name": "Another name", "email": email("anna2")})).await;
    let corrections = [
        "anna2 correction -1 over -2 plan_allowance 03",
        "boris correction 2 unlimited 01",
        "boris correction 2 unlimited 03",
    ];
    assert_eq!(club.lines_with("04", "correction").await, corrections);
    assert!(file(&club, "04").await.contains(",correction,room,hours,,-1,-2,usr_"));
    assert_eq!(club.lines_with("05", "correction").await, [""; 0]);
    club.go_to("06-01", 0).await;
    assert_eq!(succeeded(club.close("03").await), closed);
    succeeded(club.close("05").await);
    assert_eq!(club.lines_with("04", "correction").await, corrections);
    assert_eq!(club.lines_with("05", "correction").await, [""; 0]);

    club.waive(&second).await;
    assert_eq!(
        club.lines_with("06", "correction").await,
        ["anna2 correction -1 plan_allowance 03"]
    );
    assert_eq!(file(&club, "03").await, open);
    let events = club.read("audit?kind=month_closed").await;
    assert_eq!(events["items"].as_array().map(Vec::len), Some(2), "{events}");
}

#[tokio::test]
async fn a_large_month_is_closed_in_steps_with_every_payer() {
    let club = Club::with_front_desk(&[]).await;
    club.plan("desk", &[]).await;
    let rows =
        String::from_iter((0..200).map(|it| format!("m{it}@example.com,desk,Team {}\n", it % 70)));
    let report = imports::send(
        &club.app,
        OPERATOR,
        "members",
        format!("email,plan,team\n{rows}").as_bytes(),
    )
    .await;
    assert_eq!(report.body["created"], 200, "{report:?}");
    let outside = club.walk_in("gil", "03-09", (9, 10)).await;
    club.go_to("04-01", 9).await;
    let open = club.lines("03").await;
    assert_eq!(open.len(), 70 + 201 + 1);
    succeeded(club.close("03").await);
    club.waive(&outside).await;
    assert_eq!(club.lines("03").await, open);
    club.go_to("05-01", 9).await;
    succeeded(club.close("04").await);
    assert_eq!(club.lines_with("04", "gil").await, ["gil correction -1 outside_guest 03"]);
}
