//! Moving in with people's dates, and moving them on by an export.

use serde_json::{Value, json};

use super::{counts, import, problems};
use crate::api::club::{Club, days, email, succeeded, with_overage};

/// A club in Berlin on 2 March 2026.
pub(super) async fn with_plans(members: &[&str]) -> Club {
    let club = Club::new(members).await;
    club.add_plan("Lite", &[with_overage(days(1, "desk"))]).await;
    club.add_plan("Flex", &[with_overage(days(5, "desk"))]).await;
    club
}

async fn user(club: &Club, name: &str) -> Value {
    club.read(&format!("users/{}", email(name))).await
}

/// The monthly fees of a statement: each member with their plan, and each team.
async fn fees(club: &Club, month: &str) -> Vec<String> {
    let statement = club.read(&format!("statements/2026-{month}")).await;

    let mut fees = Vec::new();
    for line in statement["lines"].as_array().expect("lines") {
        let text = |name: &str| line[name].as_str().unwrap_or_default().replace("@example.com", "");
        match text("item").as_str() {
            "plan" if line["used"] == 1 => fees.push(format!("{} {}", text("email"), text("plan"))),
            "team" => fees.push(text("team")),
            _ => {}
        }
    }
    fees
}

#[tokio::test]
async fn first_and_last_days_are_read_under_the_headers_of_other_products() {
    for headers in [
        "Plan,Start date,End date",
        "Plan Name,Start Date,Cancellation date",
        "Plan,ContractStartDate,CancellationDate",
        "Membership,starts_at,canceled_to",
        "Plan,Member since,Cancelled on",
        "Tarif,Eintrittsdatum,Gekündigt zum",
        "Тариф,Дата начала,Дата окончания",
        "Plan,Fecha de alta,Fecha de baja",
        "Formule,Date de début,Date de résiliation",
    ] {
        let club = with_plans(&[]).await;
        let file = format!("Email,{headers}\ncarl@example.com,Flex,2021-05-17,2026-04-30\n");
        assert_eq!(problems(&import(&club.app, "members", file).await), [""; 0], "{headers}");

        let carl = user(&club, "carl").await;
        let dates = [&carl["plan_from"], &carl["membership_until"]];
        assert_eq!(dates, ["2021-05-17", "2026-04-30"], "{headers}");
    }
}

#[tokio::test]
async fn a_first_day_from_years_ago_invoices_no_month_before_the_move() {
    for has_closed_month in [false, true] {
        let club = with_plans(&["anna"]).await;
        club.go_to("05-04", 9).await;
        if has_closed_month {
            succeeded(club.close("03").await);
        }

        let file = "Email,Plan,Start date\ncarl@example.com,Flex,2021-05-17\n";
        assert_eq!(counts(&import(&club.app, "members", file).await), [1, 0, 0, 0]);
        assert_eq!(fees(&club, "04").await, [""; 0]);
        assert_eq!(fees(&club, "05").await, ["carl Flex"]);

        // Nor does a later change that reaches back before the move.
        club.set("carl", json!({"plan": "Lite", "plan_from": "2026-04-20"})).await;
        assert_eq!(fees(&club, "04").await, [""; 0]);
        assert_eq!(fees(&club, "05").await, ["carl Lite"]);
    }
}

#[tokio::test]
async fn a_first_day_from_years_ago_rewrites_no_month_of_an_older_account() {
    let club = with_plans(&["anna"]).await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.go_to("04-10", 9).await;
    let march = club.lines("03").await;

    import(&club.app, "members", "Email,Plan,Start date\nanna@example.com,Flex,2021-05-17\n").await;
    assert_eq!(club.lines("03").await, march);
    assert_eq!(fees(&club, "04").await, ["anna Flex"]);
}

#[tokio::test]
async fn former_members_and_their_companies_are_neither_invoiced_nor_invited() {
    let club = with_plans(&[]).await;
    succeeded(club.admin_patch("settings", &json!({"default_plan": "Lite"})).await);
    let file = "Email,Plan,Company,Status,Start date,End date,Cancellation date\n\
        long@example.com,Flex,Gone Ltd,,2019-02-01,2022-06-30,2022-03-14\n\
        lately@example.com,Flex,Gone Ltd,cancelled,2021-02-01,,2026-01-31\n\
        undated@example.com,Flex,Gone Ltd,,,2026-02-28,\n\
        ancient@example.com,Flex,,,,2020-02-29,\n\
        leaving@example.com,Flex,,cancelled,2021-02-01,2026-03-31,\n";
    let report = import(&club.app, "members?invite=true", file).await;
    assert_eq!((counts(&report), &report["invited"]), ([5, 0, 0, 0], &json!(1)), "{report}");
    assert_eq!(user(&club, "long").await["membership_until"], "2022-06-30");

    // The same file in a later month brings nobody back.
    club.go_to("04-02", 9).await;
    assert_eq!(counts(&import(&club.app, "members", file).await), [0, 0, 5, 0]);
    assert_eq!(fees(&club, "01").await, [""; 0]);
    assert_eq!(fees(&club, "03").await, ["leaving Flex"]);
    assert_eq!(fees(&club, "04").await, [""; 0]);
}

#[tokio::test]
async fn a_last_day_does_not_let_in_a_suspended_member() {
    let club = with_plans(&[]).await;
    let file = "email,plan,status,membership_until\ncarl@example.com,Flex,suspended,2026-06-30\n";
    assert_eq!(problems(&import(&club.app, "members", file).await), ["2 status member_suspended"]);
}

#[tokio::test]
async fn a_start_date_without_a_plan_is_that_of_the_company_or_is_named_as_unused() {
    let club = with_plans(&[]).await;
    let file = "Email,Company,Contract start,Plan until\n\
        carl@example.com,Acme,2026-04-01,\n\
        dora@example.com,,2026-04-01,\n\
        emil@example.com,Acme,,2026-06-30\n";

    // `import` checks that the dry run says the same.
    let report = import(&club.app, "members", file).await;
    assert_eq!(problems(&report), ["4 Plan until invalid_date", "3 Contract start unused_date"]);
    assert_eq!(user(&club, "carl").await["team_from"], "2026-04-01");
}

#[tokio::test]
async fn somebody_who_starts_later_joins_their_company_on_that_day() {
    let club = with_plans(&[]).await;
    let file = "Email,Plan,Company,Start date\ncarl@example.com,Flex,Acme,2026-04-01\n";
    assert_eq!(counts(&import(&club.app, "members", file).await), [1, 0, 0, 0]);
    assert_eq!(counts(&import(&club.app, "members", file).await), [0, 0, 1, 0]);

    let carl = user(&club, "carl").await;
    assert_eq!([&carl["plan_from"], &carl["team_from"]], ["2026-04-01"; 2]);
}

#[tokio::test]
async fn a_new_company_is_invoiced_from_the_first_day_of_its_people() {
    let club = with_plans(&[]).await;
    let file = "Email,Company,Start date\n\
        carl@example.com,Later,2026-05-01\n\
        dora@example.com,Later,2026-04-15\n\
        emil@example.com,Present,2026-05-01\n\
        finn@example.com,Present,\n";
    assert_eq!(counts(&import(&club.app, "members", file).await), [4, 0, 0, 0]);

    assert_eq!(fees(&club, "03").await, ["Present"]);
    assert_eq!(fees(&club, "04").await, ["Later", "Present"]);
    assert_eq!(club.read("teams/Later").await["from"], "2026-04-15");
}

#[tokio::test]
async fn a_moment_is_read_as_its_date_where_the_member_books() {
    for (header, cell, date) in [
        ("plan_from", "2026-03-31T22:00:00Z", "2026-04-01"),
        ("plan_from", "2026-03-31 18:30-04:00", "2026-04-01"),
        ("plan_from (UTC)", "2026-03-31 22:00", "2026-04-01"),
        ("plan_from", "2026-03-31 22:00", "2026-03-31"),
        // These only pad a date.
        ("plan_from", "2026-03-31T23:59:59Z", "2026-03-31"),
        ("plan_from", "2026-04-01T00:00:00+09:00", "2026-04-01"),
    ] {
        let club = with_plans(&[]).await;
        let file = format!("email,plan,{header}\ncarl@example.com,Flex,{cell}\n");
        let report = import(&club.app, "members", file).await;
        assert_eq!(report["preview"][0]["values"]["plan_from"], date, "{header}: {cell}");
    }
}

/// Members with every kind of later change.
async fn with_later_changes() -> Club {
    let club = with_plans(&["anna", "boris", "carl", "dora"]).await;
    for name in ["anna", "boris", "carl", "dora"] {
        club.set(name, json!({"plan": "Lite"})).await;
    }

    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-05-01"})).await;
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-09-01"})).await;
    let pause = json!({"from": "2026-06-01", "until": "2026-07-31"});
    succeeded(club.admin_post("users/anna@example.com/membership/pause", &pause).await);

    succeeded(club.end("boris", "04-30", false).await);
    club.set("boris", json!({"plan": "Flex", "plan_from": "2026-07-01"})).await;
    succeeded(club.end("boris", "09-30", false).await);

    club.set("carl", json!({"next_plan": {"plan": null, "from": "2026-04-01"}})).await;
    for (team, from) in [("Acme", "2026-03-02"), ("Beta; Sons", "2026-06-01")] {
        succeeded(club.admin_post("teams", &json!({"name": team, "from": from})).await);
        club.set("dora", json!({"team": team, "team_from": from})).await;
    }
    club.set("dora", json!({"plan": "Flex", "plan_from": "2026-04-01"})).await;
    club
}

#[tokio::test]
async fn an_export_carries_later_plans_teams_pauses_and_returns() {
    let club = with_later_changes().await;
    let export = club.file("members").await;
    let header = export.lines().next().expect("a header");
    assert!(header.ends_with(",later_plans,later_teams,pauses,absences"), "{header}");
    assert_eq!(counts(&import(&club.app, "members", &export).await), [0, 0, 4, 0], "{export}");

    let other = with_plans(&[]).await;
    assert_eq!(counts(&import(&other.app, "members", &export).await), [4, 0, 0, 0], "{export}");
    assert_eq!(user(&other, "anna").await["pauses"], user(&club, "anna").await["pauses"]);

    let months = ["04", "05", "06", "07", "08", "09", "10"];
    for month in months {
        assert_ne!(club.lines(month).await, [""; 0]);
        assert_eq!(other.lines(month).await, club.lines(month).await, "{month}: {export}");
    }

    // The default plan tells the end of a membership from that of a plan.
    for place in [&club, &other] {
        succeeded(place.admin_patch("settings", &json!({"default_plan": "Lite"})).await);
    }
    for month in months {
        assert_eq!(fees(&other, month).await, fees(&club, month).await, "{month}: {export}");
    }
}

#[tokio::test]
async fn a_list_of_periods_that_cannot_be_read_refuses_its_row() {
    let club = with_plans(&[]).await;
    for (column, cell, code) in [
        ("later_plans", "Flex", "invalid_date"),
        ("later_plans", "2026-05-01.. Gold", "unknown_plan"),
        ("later_teams", "2026-05-01.. 2026-06-30 Acme", "invalid_date"),
        ("later_teams", "2026-05-01.. Acme; 2026-07-01 Beta", "invalid_date"),
        ("pauses", "2026-05-01..", "invalid_date"),
        ("pauses", "2026-05-01..2026-04-30", "invalid_date"),
        ("absences", "2066-05-01..", "invalid_date"),
    ] {
        let file = format!("email,plan,{column}\ncarl@example.com,Lite,{cell}\n");
        let report = import(&club.app, "members", file).await;
        assert_eq!(problems(&report), [format!("2 {column} {code}")], "{cell}");
    }
}
