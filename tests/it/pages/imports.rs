//! The review and the Undo of an import of members, and the page that invites them.

use mesto_service::shared::MailRoute;
use serde_json::json;

use super::{admin::admin, browser::Browser, mail::configure, setup::upload};
use crate::api::club::{Club, days, succeeded};
use crate::api::fixture::{OPERATOR, Response, get};
use crate::api::imports::send;

const PATH: &str = "/admin/imports/members";
const INVITATIONS: &str = "/admin/imports/invitations";
const BACKDATING: &str = "Email,Plan,Contract start\nanna@example.com,Flex,2026-03-01\n";

/// On 5 April. Anna had Lite in March, and has Flex now.
async fn after_upgrade() -> Club {
    let club = Club::new(&["anna"]).await;
    club.add_plan("Lite", &[days(1, "desk")]).await;
    club.add_plan("Flex", &[days(5, "desk")]).await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.go_to("04-05", 9).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-04-01"})).await;
    club
}

async fn preview(root: &mut Browser<'_>, file: &str) -> Response {
    let form = root.open(PATH).await.form(PATH);
    upload(root, &form, Some(("file", file))).await
}

async fn confirm(root: &mut Browser<'_>, page: &Response) -> Response {
    upload(root, &page.form(PATH).fill("confirm", "yes"), None).await
}

async fn statements(club: &Club) -> [Vec<String>; 3] {
    [club.lines("03").await, club.lines("04").await, club.lines("05").await]
}

#[tokio::test]
async fn a_member_whose_membership_has_expired_is_not_invoiced() {
    let club = after_upgrade().await;
    let file = "Email,Membership Type,Start date,Expiry Date\n\
        carl@example.com,Flex,2024-01-01,2025-06-30\n\
        dora@example.com,Flex,2024-01-01,\n";
    succeeded(send(&club.app, OPERATOR, "members", file.as_bytes()).await);

    let april = club.lines("04").await.join("\n");
    assert!(april.contains("dora") && !april.contains("carl"), "{april}");
}

#[tokio::test]
async fn the_preview_asks_about_a_column_of_dates_until_it_is_answered() {
    const QUESTION: &str = "The column “Paid up” has dates";
    let club = after_upgrade().await;
    let mut root = admin(&club.app).await;

    let asked = preview(&mut root, "Email,Plan,Paid up\ncarl@example.com,Flex,2025-06-30\n").await;
    assert!(asked.words().contains(QUESTION), "{}", asked.words());
    assert!(!asked.text.contains("name=\"confirm\""));

    for answer in ["membership_until", ""] {
        let answered = upload(&mut root, &asked.form(PATH).fill("column/2", answer), None).await;
        assert!(!answered.words().contains(QUESTION), "{answer}");
        assert!(answered.text.contains("name=\"confirm\""), "{answer}");
    }
}

#[tokio::test]
async fn an_import_is_reviewed_saved_and_undone() {
    let club = after_upgrade().await;
    club.change("settings", json!({"default_plan": "Lite"})).await;
    let mut root = admin(&club.app).await;
    let before = statements(&club).await;

    let file = "Email,Plan,Contract start,Company,End date,Pauses\n\
        anna@example.com,Flex,2026-03-01,,,\n\
        carl@example.com,Flex,2021-05-17,Acme,,2026-05-01..2026-05-31\n\
        emil@example.com,,,,,\n\
        finn@example.com,,2026-04-01,Later,,\n\
        dora@example.com,Flex,2019-01-01,,2022-06-30,\n";
    let page = preview(&mut root, file).await;
    assert!(page.text.contains("Plan: Lite"), "{}", page.text);
    assert_eq!(statements(&club).await, before);

    let result = confirm(&mut root, &page).await;
    assert_eq!(club.lines_with("03", " plan ").await, ["anna plan 1 03-01.."]);
    assert_eq!(club.lines_with("04", "carl plan ").await.len(), 1);

    root.submit(&result.form("/admin/undo")).await;
    assert_eq!(statements(&club).await, before);
    let again = preview(&mut root, file).await;
    assert!(again.text.contains("id=\"import-created\">4<"), "{}", again.text);
}

#[tokio::test]
async fn an_undone_import_leaves_no_credit_for_what_a_former_program_has_invoiced() {
    let club = Club::with_price_list(&["anna"]).await;
    club.go_to("03-25", 9).await;
    club.change("invoicing", json!({"invoiced_until": "2026-03-31"})).await;
    let mut root = admin(&club.app).await;

    let file = format!("{BACKDATING}carl@example.com,Resident,2021-05-17\n");
    let page = preview(&mut root, &file).await;
    let result = confirm(&mut root, &page).await;
    assert_eq!(club.owed("03").await, [""; 0]);

    root.submit(&result.form("/admin/undo")).await;
    assert_eq!(club.owed("04").await, [""; 0]);
    assert_eq!(club.owed("03").await, [""; 0]);
}

#[tokio::test]
async fn the_preview_names_the_columns_that_it_does_not_import() {
    let club = after_upgrade().await;
    let mut root = admin(&club.app).await;

    let file = "Email,VAT number,Shoe size\ncarl@example.com,DE123456789,44\n";
    let words = preview(&mut root, file).await.words();
    assert!(words.contains("Not imported: Shoe size."), "{words}");
}

#[tokio::test]
async fn an_undo_deletes_no_account_that_has_been_used() {
    let club = after_upgrade().await;
    let mut root = admin(&club.app).await;
    let page = preview(&mut root, "Email\ncarl@example.com\nemil@example.com\n").await;
    let result = confirm(&mut root, &page).await;

    club.import("emil", "D", &["04-02"]).await;
    let refused = root.submit(&result.form("/admin/undo")).await;
    assert!(root.follow(&refused).await.text.contains("can no longer be undone"));
    assert_eq!(club.read("users/carl@example.com").await["status"], "active");
}

#[tokio::test]
async fn a_stale_review_is_shown_again_and_nothing_is_imported() {
    let club = after_upgrade().await;
    let mut root = admin(&club.app).await;
    let page = preview(&mut root, BACKDATING).await;

    club.import("anna", "D", &["03-10", "03-11"]).await;
    let before = statements(&club).await;
    let again = confirm(&mut root, &page).await;
    assert!(again.text.contains("review-stale"), "{}", again.text);
    assert_eq!(statements(&club).await, before);

    confirm(&mut root, &again).await;
    assert_ne!(statements(&club).await, before);
}

/// Presses the button of the page. Returns the page after it.
async fn invite_all(root: &mut Browser<'_>) -> String {
    let form = root.open(INVITATIONS).await.form(INVITATIONS);
    let sent = root.submit(&form).await;
    root.follow(&sent).await.text
}

#[tokio::test]
async fn a_file_with_nothing_new_leads_to_the_invitations() {
    let club = Club::new(&[]).await;
    let file = "email\ncarl@example.com\n";
    succeeded(send(&club.app, OPERATOR, "members", file.as_bytes()).await);

    let mut root = admin(&club.app).await;
    let page = preview(&mut root, file).await;
    assert_eq!(page.links(INVITATIONS), [INVITATIONS]);
    assert!(invite_all(&mut root).await.contains("Invitations made: 1. Email is not set up"));
}

#[tokio::test]
async fn invitations_from_before_email_was_set_up_are_sent_again_once() {
    let club = Club::new(&[]).await;
    let file = b"email\ncarl@example.com\n";
    assert_eq!(send(&club.app, OPERATOR, "members?invite=true", file).await.body["invited"], 1);
    let mut root = admin(&club.app).await;
    club.emails().await;

    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    assert!(invite_all(&mut root).await.contains("Invitations sent: 1."));
    assert_eq!(club.emails().await.len(), 1);
    assert!(invite_all(&mut root).await.contains("Invitations sent: 0. Already invited: 1."));
}

#[tokio::test]
async fn a_day_of_joining_rewrites_no_past_and_refuses_no_row() {
    let club = after_upgrade().await;
    let before = statements(&club).await;
    let anna = "Email,Plan,Joined\nanna@example.com,Flex,2026-03-01\n";
    succeeded(send(&club.app, OPERATOR, "members", anna.as_bytes()).await);
    assert_eq!(statements(&club).await, before);

    succeeded(club.close("03").await);
    let carl = anna.replace("anna", "carl");
    succeeded(send(&club.app, OPERATOR, "members", carl.as_bytes()).await);
    assert_eq!(club.lines_with("04", "carl plan ").await, ["carl plan 1 04-01.."]);
}

#[tokio::test]
async fn a_cancelled_administrator_gets_no_account() {
    let club = Club::new(&[]).await;
    let file = "Email,Role,Status,End date\nx@example.com,admin,cancelled,2026-01-31\n";
    let report = succeeded(send(&club.app, OPERATOR, "members", file.as_bytes()).await);
    assert_eq!([&report["created"], &report["refused"]], [0, 1]);
}

/// Imports a list of places into Berlin, and returns the kind that Oak then has.
async fn kind_of_oak(club: &Club, file: &str) -> String {
    succeeded(send(&club.app, OPERATOR, "desks?space=berlin", file.as_bytes()).await);

    let space = club.app.succeeds(get("/api/v1/spaces/berlin").token(OPERATOR)).await;
    let halls = space["halls"].as_array().expect("halls").iter();
    let mut places = halls.flat_map(|hall| hall["desks"].as_array().expect("desks"));
    let oak = places.find(|place| place["label"] == "Oak").expect("Oak is imported");
    oak["kind"].as_str().unwrap_or("desk").to_owned()
}

#[tokio::test]
async fn a_list_without_kinds_has_rooms_if_its_header_or_its_capacities_say_so() {
    for (header, row, kind) in [
        ("Room name,Capacity", "Oak,8", "room"),
        ("Room,Capacity", "Oak,1", "room"),
        ("Raum,Plätze", "Oak,", "room"),
        ("DisplayName,ResourceCapacity", "Oak,8", "room"),
        ("Name,Capacity", "Oak,8", "room"),
        ("Name,Capacity", "Oak,1", "desk"),
        ("Desk,Seats", "Oak,2", "desk"),
        ("Desk,Room", "Oak,West wing", "desk"),
        ("Room,Type,Capacity", "Oak,desk,8", "desk"),
    ] {
        let club = Club::new(&[]).await;
        let file = format!("{header},Location\n{row},First floor\n");
        assert_eq!(kind_of_oak(&club, &file).await, kind, "{file}");
    }
}

#[tokio::test]
async fn a_new_capacity_makes_no_room_of_a_desk() {
    let club = Club::new(&[]).await;
    kind_of_oak(&club, "Name,Location\nOak,First floor\n").await;

    assert_eq!(kind_of_oak(&club, "Name,Capacity,Location\nOak,2,First floor\n").await, "desk");
}

#[tokio::test]
async fn every_import_names_all_that_it_ignores_just_above_its_button() {
    let club = Club::new(&["anna"]).await;
    let mut root = admin(&club.app).await;

    for (kind, header, row) in [
        ("members", "Email", "carl@example.com"),
        ("desks", "Room,Floor", "Oak,First"),
        ("bookings", "Email,Desk,Date", "anna@example.com,D,2026-03-10"),
    ] {
        let path = format!("/admin/imports/{kind}");
        let file = format!("Colour,Password,{header}\nred,secret,{row}\n");
        let form = root.open(&path).await.form(&path);
        let asked = upload(&mut root, &form, Some(("file", &file))).await;
        let chosen = upload(&mut root, &asked.form(&path).fill("column/0", ""), None).await;

        for words in [asked.words(), chosen.words()] {
            assert!(words.contains("Not imported: Colour, Password. Columns Import "), "{words}");
        }
    }
}
