//! The first and last days of plans, teams and assigned desks.

use serde_json::json;

use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, delete, get, post},
    imports,
    statements::cells,
};

async fn with_plans() -> Club {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.add_plan("Lite", &[with_overage(days(1, "desk"))]).await;
    club.add_plan("Flex", &[with_overage(days(5, "desk"))]).await;
    club
}

#[tokio::test]
async fn a_desk_is_invoiced_for_its_dates_whenever_they_are_entered() {
    let club = Club::new(&["anna", "boris"]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    club.go_to("04-01", 8).await;
    club.set_desk(&club.desk, json!({"assigned_until": "2026-03-31"})).await;
    assert_eq!(club.lines("03").await, ["anna assigned_desk 1 03-02..03-31 D"]);
    assert_eq!(club.lines("04").await, [""; 0]);

    club.go_to("04-27", 8).await;
    let body = json!({"assigned_to": email("boris"), "assigned_from": "2026-05-01"});
    club.set_desk(&club.desk, body).await;
    assert_eq!(club.lines("04").await, [""; 0]);
    assert_eq!(club.lines("05").await, ["boris assigned_desk 1 05-01.. D"]);

    // The desk is anybody's until its first day.
    club.book("anna", &club.desk, "04-30", (9, 17)).await;
    club.try_book("anna", &club.desk, "05-01", (9, 17)).await.is_problem(409, "desk_assigned");
}

#[tokio::test]
async fn an_assignment_that_was_resumed_or_had_an_end_is_not_taken_for_a_fresh_mistake() {
    let resumed = [json!({"assigned_to": null}), json!({"assigned_to": email("anna")})];
    let prolonged = [json!({"assigned_until": "2026-03-20"}), json!({"assigned_until": null})];

    for changes in [resumed, prolonged] {
        let club = Club::new(&["anna"]).await;
        club.go_to("03-09", 9).await;
        club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;

        club.go_to("03-10", 15).await;
        for change in changes {
            club.set_desk(&club.desk, change).await;
        }
        club.set_desk(&club.desk, json!({"assigned_to": null})).await;
        assert_eq!(club.lines("03").await, ["anna assigned_desk 1 03-09..03-10 D"]);
    }
}

#[tokio::test]
async fn a_new_assignment_does_not_resume_one_whose_end_was_entered_late() {
    let club = Club::new(&["anna"]).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;

    club.go_to("05-05", 9).await;
    club.set_desk(&club.desk, json!({"assigned_until": "2026-03-20"})).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    assert_eq!(club.lines("03").await, ["anna assigned_desk 1 03-02..03-20 D"]);
    assert_eq!(club.lines("04").await, [""; 0]);
    assert_eq!(club.lines("05").await, ["anna assigned_desk 1 05-05.. D"]);
}

#[tokio::test]
async fn a_desk_that_was_given_up_today_can_be_assigned_from_today() {
    let for_boris = ["anna assigned_desk 1 03-02..03-09 D", "boris assigned_desk 1 03-10.. D"];
    let for_anna = ["anna assigned_desk 1 03-02.. D"];

    for (name, expected) in [("boris", &for_boris[..]), ("anna", &for_anna[..])] {
        let club = Club::new(&["anna", "boris"]).await;
        club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
        club.go_to("03-10", 9).await;
        club.set_desk(&club.desk, json!({"assigned_to": null})).await;

        let body = json!({"assigned_to": email(name), "assigned_from": "2026-03-10"});
        club.set_desk(&club.desk, body).await;
        assert_eq!(club.lines("03").await, expected);
        let own = succeeded(club.call(name, get("/api/v1/me/desks")).await);
        assert_eq!(own["items"].as_array().map(Vec::len), Some(1), "{name}");
    }
}

#[tokio::test]
async fn a_member_who_left_a_team_today_can_join_one_from_today() {
    let club = with_plans().await;
    club.team(&[], &[]).await;
    succeeded(club.admin_post("teams", &json!({"name": "Beta", "allowances": []})).await);
    club.set("anna", json!({"team": "Acme", "team_from": "2026-03-02"})).await;
    club.go_to("03-10", 9).await;
    club.set("anna", json!({"team": null})).await;

    club.set("anna", json!({"team": "Beta", "team_from": "2026-03-10"})).await;
    club.go_to("03-20", 9).await;
    let export = club.file("members").await;
    let members = cells(&export, &["email", "team", "team_from"]);
    assert!(members.contains(&"anna@example.com Beta 2026-03-10".to_owned()), "{members:?}");
}

#[tokio::test]
async fn a_plan_ends_with_its_month_whenever_that_end_is_entered() {
    let dated = json!({"plan": "Flex", "plan_from": "2026-04-01"});
    let next = json!({"next_plan": {"plan": "Flex", "from": "2026-04-01"}});

    for (date, change) in [("03-20", &dated), ("04-03", &dated), ("03-20", &next)] {
        let club = with_plans().await;
        club.set("anna", json!({"plan": "Lite"})).await;
        club.go_to(date, 9).await;
        club.set("anna", change.clone()).await;

        club.go_to("04-10", 9).await;
        let lines = club.lines_with("03", "anna plan ").await;
        assert_eq!(lines, ["anna plan 1 03-02..03-31"], "{date} {change}");
    }
}

#[tokio::test]
async fn neither_a_plan_without_a_date_nor_an_undo_changes_the_month_before() {
    let starts = [json!({"plan": "Lite"}), json!({"plan": "Lite", "plan_from": "2026-03-02"})];
    let changes = [("04-01", json!({"plan": "Flex"})), ("04-09", json!({"plan": null}))];

    for (start, (date, change)) in
        starts.iter().flat_map(|start| [start; 2].into_iter().zip(&changes))
    {
        let club = with_plans().await;
        club.set("anna", start.clone()).await;
        club.go_to(date, 9).await;
        let before = club.lines("03").await;

        club.set("anna", change.clone()).await;
        assert_eq!(club.lines("03").await, before, "{start} {change}");
        succeeded(club.end("anna", "03-20", false).await);
        succeeded(club.undo_dates("anna").await);
        assert_eq!(club.lines("03").await, before, "{start} {change}");
    }
}

#[tokio::test]
async fn an_assignment_begins_and_ends_at_local_midnight() {
    let club = Club::new(&["anna"]).await;
    let body = json!({"assigned_to": email("anna"), "assigned_from": "2026-03-10", "assigned_until": "2026-03-11"});
    club.set_desk(&club.desk, body).await;

    for (date, hour, count) in
        [("03-09", 23, 0), ("03-10", 0, 1), ("03-11", 23, 1), ("03-12", 0, 0)]
    {
        club.go_to(date, hour).await;
        let own = succeeded(club.call("anna", get("/api/v1/me/desks")).await);
        assert_eq!(own["items"].as_array().map(Vec::len), Some(count), "{date} {hour}");
    }
}

#[tokio::test]
async fn a_booking_of_ones_own_desk_is_not_charged_again() {
    let club = with_plans().await;
    club.set("anna", json!({"plan": "Lite"})).await;
    for date in ["03-03", "03-04", "03-10", "03-11"] {
        club.book("anna", &club.desk, date, (9, 17)).await;
    }
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+3");

    club.go_to("03-20", 9).await;
    let body = json!({"assigned_to": email("anna"), "assigned_from": "2026-03-10"});
    club.set_desk(&club.desk, body).await;
    club.book("anna", &club.desk, "03-23", (9, 17)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1+1");
}

#[tokio::test]
async fn a_team_does_not_pay_for_the_days_before_an_invitation_is_accepted() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["boris"], &[with_overage(hours(2, "room"))]).await;
    club.book("anna", &club.room, "03-02", (9, 17)).await;
    club.book("anna", &club.room, "03-23", (9, 10)).await;

    club.go_to("03-20", 9).await;
    let invite = post("/api/v1/me/team/invitations").json(&json!({"email": email("anna")}));
    let invitation = succeeded(club.call("boris", invite).await);
    let id = invitation["id"].as_str().expect("an id");
    succeeded(club.call("anna", post(&format!("/api/v1/me/team/invitations/{id}/accept"))).await);
    assert_eq!(club.lines("03").await[1..], ["Acme team_allowance 1/2", "anna unlimited 8"]);

    club.set("anna", json!({"team_from": "2026-03-02"})).await;
    assert_eq!(club.lines("03").await[1..], ["Acme team_allowance 2/2 over 7"]);
}

#[tokio::test]
async fn a_forgotten_upgrade_can_be_entered_while_its_month_is_open() {
    let club = with_plans().await;
    club.set("anna", json!({"plan": "Lite"})).await;
    for date in ["03-03", "03-17", "03-18"] {
        club.book("anna", &club.desk, date, (9, 17)).await;
    }

    club.go_to("04-01", 9).await;
    let before = [club.lines("03").await, club.lines("04").await];
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-03-16"})).await;
    assert_eq!(
        cells(
            &club.file("statement?month=2026-03").await,
            &["plan", "item", "used", "quantity", "from", "until"]
        ),
        [
            "Lite plan 0 0 2026-03-02 2026-03-15",
            "Flex plan 1 1 2026-03-16",
            "Flex plan_allowance 3 0"
        ]
    );

    succeeded(club.undo_dates("anna").await);
    assert_eq!([club.lines("03").await, club.lines("04").await], before);
}

#[tokio::test]
async fn a_date_in_a_closed_month_or_an_end_before_its_start_changes_nothing() {
    let club = with_plans().await;
    club.team(&["boris"], &[]).await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let anna = format!("users/{}", email("anna"));
    let desk = format!("desks/{}", club.desk);
    let state =
        async || [club.read(&anna).await, club.read(&desk).await, club.read("teams/Acme").await];
    let before = (state().await, club.lines("04").await);

    for (path, body) in [
        (&anna[..], json!({"plan": "Flex", "plan_from": "2026-03-31", "display_name": "Other"})),
        (&anna, json!({"plan_until": "2026-03-30"})),
        (&anna, json!({"team": "Acme", "team_from": "2026-03-15"})),
        (&desk, json!({"assigned_until": "2026-03-30", "active": false})),
        ("teams/Acme", json!({"until": "2026-03-30"})),
    ] {
        club.admin_patch(path, &body).await.is_problem(409, "month_closed");
    }
    club.end("anna", "03-30", true).await.is_problem(409, "month_closed");

    for (path, body) in [
        (&anna[..], json!({"plan": "Flex", "plan_from": "2026-05-10", "plan_until": "2026-05-09"})),
        (&anna, json!({"team": "Acme", "team_from": "2026-05-10", "team_until": "2026-05-09"})),
        (&anna, json!({"plan": "Flex", "plan_from": "2062-05-10"})),
        (&anna, json!({"plan_until": "2026-02-30"})),
        (
            &desk,
            json!({"assigned_to": email("boris"), "assigned_from": "2026-05-10", "assigned_until": "2026-05-09"}),
        ),
        ("teams/Acme", json!({"from": "2026-05-10", "until": "2026-05-09"})),
    ] {
        club.admin_patch(path, &body).await.is_problem(422, "invalid_fields");
    }
    assert_eq!((state().await, club.lines("04").await), before);

    // The last day of a closed month is an end that changes only the open one.
    succeeded(club.end("anna", "03-31", false).await);
    assert_eq!(club.lines_with("04", "anna").await, [""; 0]);
}

#[tokio::test]
async fn a_plan_that_has_run_out_is_no_way_to_book_without_a_limit() {
    let club = with_plans().await;
    club.set("anna", json!({"plan": "Lite", "plan_until": "2026-03-31"})).await;
    club.book("anna", &club.desk, "03-31", (9, 17)).await;
    club.try_book("anna", &club.desk, "04-01", (9, 17)).await.is_problem(409, "not_in_plan");

    club.set("anna", json!({"plan_until": null})).await;
    club.book("anna", &club.desk, "04-01", (9, 17)).await;
}

#[tokio::test]
async fn a_later_plan_begins_on_its_day_and_cannot_be_deleted_before() {
    let club = with_plans().await;
    club.set("anna", json!({"plan": "Lite"})).await;
    let flex = club.read("plans/Flex").await["id"].take();
    let anna = club.set("anna", json!({"plan": "Flex", "plan_from": "2026-04-15"})).await;
    assert_eq!(anna["next_plan"], json!({"plan": flex, "from": "2026-04-15"}));
    assert_eq!(anna["plan_until"], "2026-04-14");
    assert_eq!(club.app.send(delete("/api/v1/admin/plans/Flex").token(OPERATOR)).await.status, 409);

    club.go_to("04-15", 0).await;
    let anna = club.read(&format!("users/{}", email("anna"))).await;
    assert_eq!(anna["plan"], flex);
    assert_eq!(anna["next_plan"], json!(null));
    assert_eq!(club.read("plans/Lite").await["members"], 0);
}

#[tokio::test]
async fn a_team_pays_and_is_invoiced_only_between_its_dates() {
    let club = Club::new(&["anna"]).await;
    club.team(&["anna"], &[with_overage(hours(2, "room"))]).await;
    club.book("anna", &club.room, "03-10", (9, 12)).await;
    club.book("anna", &club.room, "03-24", (9, 14)).await;

    club.change("teams/Acme", json!({"until": "2026-03-15"})).await;
    assert_eq!(
        club.lines("03").await,
        ["Acme team 1 03-02..03-15", "Acme team_allowance 2/2 over 1"]
    );
    assert_eq!(club.lines("04").await, [""; 0]);
    club.try_book("anna", &club.room, "03-25", (9, 10)).await.is_problem(409, "not_in_plan");
}

#[tokio::test]
async fn members_are_imported_and_exported_with_their_dates_and_customer_numbers() {
    let club = with_plans().await;
    club.team(&[], &[]).await;
    let file = "E-Mail;Name;Tarif;Plan from;Plan until;Team;Team from;Membership until;Kundennummer\r\n\
        anna@example.com;Anna;Lite;01.03.2026;;Acme;16.03.2026;;00417\r\n\
        carl@example.com;Carl;Flex;01.04.2026;30.06.2026;;;;K-2\r\n\
        boris@example.com;Boris;Lite;02.03.2026;;;;30.04.2026;\r\n";
    let report = succeeded(imports::send(&club.app, OPERATOR, "members", file.as_bytes()).await);
    assert_eq!(report["refused"], 0, "{report}");

    let export = club.file("members").await;
    let columns = [
        "email",
        "plan",
        "plan_from",
        "plan_until",
        "team_from",
        "membership_until",
        "customer_ref",
    ];
    let mut members = cells(&export, &columns);
    members.retain(|member| member.contains("2026"));
    members.sort();
    assert_eq!(
        members,
        [
            "anna@example.com Lite 2026-03-01 2026-03-16 '00417",
            "boris@example.com Lite 2026-03-02 2026-04-30 2026-04-30",
            "carl@example.com Flex 2026-04-01 2026-06-30 K-2",
        ]
    );

    let again = succeeded(imports::send(&club.app, OPERATOR, "members", export.as_bytes()).await);
    assert_eq!([&again["created"], &again["updated"]], [0, 0], "{again}");
}

#[tokio::test]
async fn an_import_names_the_column_of_a_refused_date() {
    let club = with_plans().await;
    club.team(&[], &[]).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    for (dates, column, code) in [
        ("2026-03-20,,,", "plan_from", "month_closed"),
        ("2026-04-01,2026-03-20,,", "team_from", "month_closed"),
        ("2026-04-01,2026-05-10,2026-05-09,", "team_until", "invalid_date"),
        ("2026-05-10,,,2026-05-09", "membership_until", "invalid_date"),
        (",,,2062-05-09", "membership_until", "invalid_date"),
    ] {
        let file = format!(
            "email,plan,team,plan_from,team_from,team_until,membership_until\n\
             carl@example.com,Lite,Acme,{dates}\n"
        );
        let report = imports::send(&club.app, OPERATOR, "members", file.as_bytes()).await;
        let report = succeeded(report);
        let error = &report["problems"][0];
        assert_eq!([&error["column"], &error["code"]], [column, code], "{dates}: {report}");
    }
    assert!(!club.file("members").await.contains("carl"));
}

#[tokio::test]
async fn a_member_in_a_pause_moves_to_another_cluster_with_their_return() {
    let club = with_plans().await;
    club.set("anna", json!({"plan": "Lite"})).await;
    succeeded(club.end("anna", "03-31", true).await);
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-06-01"})).await;
    club.go_to("04-02", 9).await;
    let export = club.file("members").await;

    let other = with_plans().await;
    for target in [&club, &other] {
        succeeded(imports::send(&target.app, OPERATOR, "members", export.as_bytes()).await);
        assert_eq!(target.lines("05").await, [""; 0]);
        assert_ne!(target.lines_with("06", "anna plan").await, [""; 0]);
    }
}
