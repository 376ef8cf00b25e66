//! What was sold or used stays on the statement, whatever is removed, erased or made anonymous.

use serde_json::json;

use crate::api::{
    club::{Club, days, email, hours, local, succeeded, with_overage},
    fixture::{OPERATOR, delete, get, post, put},
};

#[tokio::test]
async fn outside_customers_keep_their_names_until_the_invoice_is_due_and_no_longer() {
    let club = Club::with_front_desk(&[]).await;
    for (name, date) in [("zyzzyva", "03-02"), ("quokka", "03-03"), ("zyzzyva", "03-04")] {
        club.walk_in(name, date, (9, 11)).await;
    }
    let cancelled = club.walk_in("numbat", "03-05", (9, 11)).await;
    club.cancel("desk", &cancelled).await;
    let named = ["zyzzyva outside_guest 4", "quokka outside_guest 2"];
    let before = club.read("statements/2026-03").await;
    club.go_to("04-20", 9).await;
    assert_eq!(club.lines("03").await, named);
    assert_eq!(club.read("statements/2026-03").await, before);
    club.go_to("05-30", 9).await;
    assert!(club.stores("zyzzyva") && !club.stores("numbat"));
    succeeded(club.close("03").await);
    club.go_to("06-02", 9).await;
    assert_eq!(club.lines("03").await, ["? outside_guest 4", "? outside_guest 2"]);
    assert_eq!(
        club.read("statements/2026-03").await["lines"][1]["payer"],
        before["lines"][1]["payer"]
    );
    assert!(!club.stores("zyzzyva") && !club.stores("quokka"));
}

#[tokio::test]
async fn a_customer_who_returns_is_not_named_again_in_a_month_that_has_erased_the_name() {
    let club = Club::with_front_desk(&[]).await;
    club.walk_in("quokka", "03-02", (9, 11)).await;
    club.go_to("04-20", 8).await;
    club.walk_in("quokka", "04-20", (9, 11)).await;
    succeeded(club.close("03").await);
    club.go_to("06-02", 8).await;
    assert_eq!(club.lines("03").await, ["? outside_guest 2"]);
    club.walk_in("quokka", "06-03", (9, 11)).await;
    assert_eq!(club.lines("03").await, ["? outside_guest 2"]);
    assert_eq!(club.lines("04").await, ["quokka outside_guest 2"]);
    // The earlier record expires, and leaves the new one alone.
    club.go_to("06-30", 8).await;
    club.walk_in("quokka", "06-30", (9, 11)).await;
    assert_eq!(club.lines("06").await, ["quokka outside_guest 4"]);
}

#[tokio::test]
async fn a_deleted_account_can_be_invoiced_for_its_overage_and_its_pass() {
    for (setting, who) in [(60, "zyzzyva"), (0, "?")] {
        let club = Club::new(&["zyzzyva", "quokka"]).await;
        club.change("settings", json!({"invoice_names_days": setting})).await;
        let plan = json!({"name": "Flex", "allowances": [with_overage(hours(0, "room")), days(0, "desk")]});
        club.app.give_plan(&email("zyzzyva"), &plan).await;
        club.book("zyzzyva", &club.room, "03-09", (9, 14)).await;
        club.book("quokka", &club.room, "04-09", (9, 14)).await;
        let mut pass = days(10, "desk");
        pass["name"] = "Ten days".into();
        let id = club.pass("zyzzyva", pass).await["user"].clone();
        club.go_to("03-30", 9).await;
        for name in ["zyzzyva", "quokka"] {
            club.erase(name).await;
        }
        club.go_to("04-03", 9).await;
        let lines = [
            "plan 1 03-02..03-30",
            "plan_allowance 0/0",
            "plan_allowance 0/0 over 5",
            "pass_given /10 03-02.. Ten days",
        ];
        assert_eq!(club.lines("03").await, lines.map(|it| format!("{who} {it}")));
        assert_eq!(succeeded(club.close("03").await)["lines"][3]["payer"], id);
        assert_eq!(club.lines("03").await, lines.map(|it| format!("{who} {it}")));
        assert_eq!((club.stores("zyzzyva"), club.stores("quokka")), (setting > 0, false));
        club.change("settings", json!({"invoice_names_days": 1})).await;
        assert_eq!(club.lines_with("03", "? ").await.len(), 4);
        club.go_to("04-04", 9).await;
        assert!(!club.stores("zyzzyva"));
    }
}

#[tokio::test]
async fn anonymising_changes_no_line_and_a_later_import_is_still_charged() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.team(&["anna"], &[with_overage(hours(2, "room"))]).await;
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.book("anna", &club.room, "03-02", (9, 16)).await;
    club.book("boris", &club.desk, "03-02", (9, 12)).await;
    let guest = json!({"user": email("boris"), "guest": {"name": "Gil"}});
    succeeded(club.staff_books(&club.room, "03-03", (9, 10), guest).await);
    let last = club.book("anna", &club.room, "03-30", (9, 10)).await;
    let before = club.lines("03").await;
    assert_eq!(
        before[1..],
        ["Acme team_allowance 2/2 over 6", "boris unlimited 3", "boris guests 1"]
    );
    club.go_to("04-06", 9).await;
    assert_eq!(club.lines("03").await, before);
    club.waive(&last).await;
    club.go_to("05-10", 9).await;
    assert_eq!(club.lines("03").await[1], "Acme team_allowance 2/2 over 5");
    club.import("anna", "R", &["03-20"]).await;
    assert_eq!(club.lines("03").await[1], "Acme team_allowance 2/2 over 7");
    let usage = club.read("usage?month=2026-03").await;
    assert_eq!(usage["members"][0]["overage"]["hours"], 7, "{usage}");
}

#[tokio::test]
async fn a_pass_stays_sold_unless_it_is_taken_back_unused() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    let mut ids = Vec::new();
    for (name, last) in [("Used", "04-30"), ("Expired", "03-08"), ("Wrong", "05-31")] {
        let pass = json!({"unit": "days", "amount": null, "name": name, "expires_on": format!("2026-{last}")});
        ids.push(club.pass("anna", pass).await["id"].clone());
    }
    club.book("anna", &club.desk, "03-09", (9, 10)).await;
    club.go_to("04-02", 9).await;
    let closed = succeeded(club.close("03").await);
    let passes = [
        "anna pass_used 1 ..04-30 Used",
        "anna pass_given 03-02..04-30 Used",
        "anna pass_given 03-02..03-08 Expired",
        "anna pass_given 03-02..05-31 Wrong",
    ];
    assert_eq!(club.lines_with("03", "pass").await, passes);
    for id in ids {
        let path =
            format!("/api/v1/admin/users/anna@example.com/passes/{}", id.as_str().expect("an id"));
        club.app.succeeds(delete(&path).token(OPERATOR)).await;
    }
    assert_eq!(club.read("statements/2026-03").await, closed);
    assert_eq!(
        club.lines_with("04", "pass").await,
        ["anna correction 0 03-02..05-31 pass_given taken back: Wrong 03"]
    );
}

#[tokio::test]
async fn a_sale_has_the_date_of_the_place_where_it_was_made() {
    let club = Club::new(&[]).await;
    club.change("spaces/berlin", json!({"time_zone": "America/Los_Angeles"})).await;
    // 17:00 on 31 March in Los Angeles.
    club.go_to("04-01", 2).await;
    club.app.register(&email("anna")).await;
    club.plan("anna", &[days(0, "desk")]).await;
    club.pass("anna", days(5, "desk")).await;
    let march = ["anna plan 1 03-31..", "anna plan_allowance 0/0", "anna pass_given /5 03-31.."];
    assert_eq!(club.lines("03").await, march);
    club.close("03").await.is_problem(409, "month_not_ended");

    let mut lisbon = club.read("spaces/berlin/export").await;
    (lisbon["slug"], lisbon["name"], lisbon["time_zone"]) =
        ("lisbon".into(), "Lisbon".into(), "Europe/Lisbon".into());
    let lisbon =
        club.app.succeeds(put("/api/v1/admin/spaces/lisbon").token(OPERATOR).json(&lisbon)).await;
    club.book(
        "anna",
        lisbon["halls"][0]["desks"][0]["id"].as_str().expect("an id"),
        "04-07",
        (10, 11),
    )
    .await;
    club.close("03").await.is_problem(409, "month_not_ended");
    assert_eq!(club.lines("03").await, march);
    assert_eq!(club.lines_with("04", "pass").await, ["anna pass_used 1"]);
}

#[tokio::test]
async fn plans_teams_and_assigned_desks_have_their_dates() {
    let club = Club::new(&["anna", "boris"]).await;
    club.plan("anna", &[]).await;
    club.plan("boris", &[]).await;
    club.go_to("04-10", 9).await;
    club.team(&[], &[]).await;
    let assign =
        |to| club.change(format!("desks/{}", club.desk).leak(), json!({"assigned_to": to}));
    assign(Some(email("anna"))).await;
    club.set("anna", json!({"plan": "boris"})).await;
    club.set("boris", json!({"next_plan": {"plan": null, "from": "2026-05-01"}})).await;
    club.go_to("05-20", 9).await;
    assign(None).await;
    club.set("anna", json!({"plan": null})).await;
    club.app.succeeds(delete("/api/v1/admin/teams/Acme").token(OPERATOR)).await;
    assert_eq!(club.lines("03").await, ["anna plan 1 03-02..", "boris plan 1 03-02.."]);
    assert_eq!(
        club.lines("04").await,
        [
            "Acme team 1 04-10..",
            "anna plan 0 ..04-09",
            "anna plan 1 04-10..",
            "anna assigned_desk 1 04-10.. D",
            "boris plan 1 ..04-30"
        ]
    );
    assert_eq!(
        club.lines("05").await,
        ["Acme team 1 ..05-20", "anna plan 0 ..05-20", "anna assigned_desk 1 ..05-20 D"]
    );
    assert_eq!(club.lines("06").await, [""; 0]);
}

#[tokio::test]
async fn the_file_the_api_and_the_usage_agree_and_members_see_their_own_part() {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.rules(json!({"charge_no_shows": true, "check_in": {"opens_minutes_before": 10, "release_minutes_after": 10}})).await;
    club.team(&["anna", "boris"], &[hours(9, "desk")]).await;
    club.plan("boris", &[with_overage(hours(0, "room"))]).await;
    club.book("boris", &club.room, "03-02", (9, 11)).await;
    let ten_past: jiff::Timestamp = local("03-02", 9).parse().expect("a time");
    club.app.clock.set_ms(ten_past.as_millisecond().unsigned_abs() + 600_000);
    club.app.service.fire_due_timers().await;

    let statement = club.read("statements/2026-03").await;
    let usage = club.read("usage?month=2026-03").await;
    assert_eq!(usage["lines"], statement["lines"]);
    assert_eq!(
        (&usage["members"][0]["email"], &usage["members"][0]["overage"]["hours"]),
        (&json!(email("boris")), &json!(2))
    );
    let file = club
        .app
        .send(get("/api/v1/admin/exports/statement?month=2026-03").token(OPERATOR))
        .await
        .text;
    let payer = statement["lines"][3]["payer"].as_str().expect("an id");
    assert!(
        file.contains("included,used,overage,payer,from,until,note,corrects,quantity,code,customer_ref,space\r\n2026-03,Acme,"),
        "{file}"
    );
    assert!(
        file.ends_with(&format!(
            "2026-03,Acme,boris@example.com,,boris,plan_allowance,room,hours,0,0,2,{payer},,,,,2,,,berlin\r\n"
        )),
        "{file}"
    );
    for (name, own) in [("anna", 0..2), ("boris", 2..4), ("desk", 0..0)] {
        let mine = succeeded(club.call(name, get("/api/v1/me/statements/2026-03")).await);
        assert_eq!(
            mine["lines"],
            json!(statement["lines"].as_array().expect("lines")[own]),
            "{name}"
        );
    }
    for call in
        [get("/api/v1/admin/statements/2026-03"), post("/api/v1/admin/statements/2026-02/close")]
    {
        club.call("desk", call).await.is_problem(403, "forbidden");
    }
}
