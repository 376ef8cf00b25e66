//! The statement of a month, as a file.

use serde_json::json;

use super::club::{Club, days, hours, local, with_overage};
use crate::api::fixture::{OPERATOR, get, post};

#[tokio::test]
async fn the_statement_has_one_line_for_each_thing_to_invoice() {
    let club = Club::new(&["anna", "boris", "carl", "idle"]).await;
    club.change(
        "spaces/berlin",
        json!({"slot_minutes": 30, "rules": {"days_ahead": 30, "guests_per_member": 1}}),
    )
    .await;
    club.team(&["anna", "boris"], &[with_overage(hours(2, "room"))]).await;
    club.plan("anna", &[days(1, "desk")]).await;
    club.plan("idle", &[hours(5, "desk")]).await;
    club.set("anna", json!({"display_name": "=Anna"})).await;
    club.pass("anna", days(5, "desk")).await;
    for date in ["03-09", "03-10"] {
        club.book("anna", &club.desk, date, (9, 10)).await;
    }
    club.book("anna", &club.room, "03-09", (9, 11)).await;
    let half_hour = |place: &str| json!({"desk": place, "starts_at": local("03-12", 9)});
    let mut for_guest = half_hour(&club.desk);
    for_guest["guest"] = json!({"name": "Gil"});
    for (name, body) in [("boris", half_hour(&club.room)), ("carl", for_guest)] {
        club.app
            .succeeds(post("/api/v1/bookings").token(&club.token(name).await).json(&body))
            .await;
    }
    club.book("carl", &club.room, "03-13", (9, 12)).await;
    assert_eq!(
        club.statement("03").await,
        [
            "Acme,,,,team,,months,,1,",
            "Acme,,,,team_allowance,room,hours,2,2,0.5",
            "Acme,anna,'=Anna,anna,plan,,months,,1,",
            "Acme,anna,'=Anna,anna,plan_allowance,desk,days,1,1,0",
            "Acme,anna,'=Anna,anna,pass_used,desk,days,,1,0",
            "Acme,anna,'=Anna,anna,pass_given,desk,days,5,,",
            ",carl,,,unlimited,room,hours,,3,",
            ",carl,,,guests,desk,hours,,0.5,",
            ",idle,,idle,plan,,months,,1,",
            ",idle,,idle,plan_allowance,desk,hours,5,0,0",
        ]
    );
    let file = |query: &str| {
        club.app.send(get(&format!("/api/v1/admin/exports/statement?{query}")).token(OPERATOR))
    };
    assert!(file("separator=semicolon").await.text.contains(";hours;2;2;0,5;tem_"));
    assert!(
        file("format=xlsx").await.header("content-disposition").contains("statement-2026-03.xlsx")
    );
    let team = &club.read("usage?by=team").await["teams"][1];
    assert_eq!(
        (&team["members"], &team["days"], &team["overage"]),
        (
            &json!(2),
            &json!({"desk": 2, "room": 2, "parking": 0}),
            &json!({"hours": 0.5, "days": 0})
        )
    );
}
