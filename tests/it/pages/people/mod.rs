//! Tests of the directory, a member's page, the picker and the message with Undo.

mod booking_forms;
mod picker;
mod welcome;

use serde_json::{Value, json};

use super::browser::Browser;
use crate::api::{
    fixture::{Fixture, OPERATOR, Response, get, post},
    imports::send,
};

const USERS: &str = "/admin/users";

/// An administrator's browser, in a space with two plans and three imported members.
async fn office(app: &Fixture) -> Browser<'_> {
    for name in ["Flex", "Fixed"] {
        app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": name})))
            .await;
    }
    let file = "email,name,plan\nzoe@example.com,Zoë Fischer,Flex\ntom@example.com,Tom Fischer,\nkate@example.com,Kate <b>Kim,Flex\n";
    send(app, OPERATOR, "members", file.as_bytes()).await;
    app.admin("root@example.com").await;
    Browser::signed_in_as(app, "root@example.com").await
}

async fn account(app: &Fixture, name: &str) -> Value {
    app.succeeds(get(&format!("/api/v1/admin/users/{name}@example.com")).token(OPERATOR)).await
}

async fn id_of(app: &Fixture, name: &str) -> String {
    account(app, name).await["id"].as_str().expect("an id").to_owned()
}

/// The message after an action, with its form.
pub(super) fn notice(page: &Response) -> &str {
    let rest = page.text.split_once("class=\"banner done toast\"").map_or("", |(_, rest)| rest);
    rest.split("class=\"close\"").next().unwrap_or("")
}

#[tokio::test]
async fn the_directory_searches_filters_and_sorts() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    for (query, expected) in [
        ("", &["kate@", "root@", "tom@", "zoe@"][..]),
        ("q=fis", &["tom@", "zoe@"]),
        ("q=fis&sort=-name", &["zoe@", "tom@"]),
        ("plan=none&role=member", &["tom@"]),
        ("offset=3", &["zoe@"]),
        ("offset=4294967295", &[]),
    ] {
        let page = admin.open(&format!("{USERS}?{query}")).await;
        let cells = page.text.split("<td>").filter_map(|cell| cell.split_once("example.com</td>"));
        assert_eq!(cells.map(|(name, _)| name).collect::<Vec<_>>(), expected, "{query}");
        assert!(page.text.contains("4 in all") && !page.text.contains("<b>Kim"));
    }
}

#[tokio::test]
async fn a_change_of_many_plans_keeps_the_search_and_can_be_undone() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let plans = async || {
        [account(&app, "zoe").await["plan"].clone(), account(&app, "tom").await["plan"].clone()]
    };
    let before = plans().await;
    let page = admin.open(&format!("{USERS}?q=fischer")).await;
    let selected = format!("{} {}", id_of(&app, "zoe").await, id_of(&app, "tom").await);
    let form = page.forms(USERS).pop().expect("the table's form");
    let sent = admin.save(&form.fill("users", &selected).fill("plan", "Fixed")).await;
    assert!(sent.header("location").starts_with("/admin/users?q=fischer&done="));
    let page = admin.follow(&sent).await;
    assert!(notice(&page).contains("for 2 people"), "{}", page.text);
    let [zoe, tom] = plans().await;
    assert!(zoe == tom && zoe != before[0] && !zoe.is_null());

    admin.submit(&page.form("/admin/undo")).await;
    assert_eq!(plans().await, before);
}

#[tokio::test]
async fn a_message_shows_only_to_the_browser_and_the_page_that_it_was_made_for() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let path = format!("{USERS}/{}", id_of(&app, "kate").await);
    let action = format!("{path}/membership/plan");
    let form = admin.open(&action).await.form(&action).fill("plan", "");
    let sent = admin.save(&form).await;
    assert!(notice(&admin.follow(&sent).await).contains("of Kate &lt;b&gt;Kim is saved"));
    assert!(!sent.header("location").contains("Kate"));
    assert_eq!(notice(&admin.open(&format!("{path}?done=other")).await), "");
    let mut other = Browser::signed_in_as(&app, "root@example.com").await;
    assert_eq!(notice(&other.follow(&sent).await), "");
}

#[tokio::test]
async fn a_members_page_changes_details_and_erases_only_when_confirmed() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    let path = format!("{USERS}/{}", id_of(&app, "tom").await);
    let page = admin.open(&format!("{path}?tab=details")).await;
    let details = page
        .forms(&path)
        .into_iter()
        .find(|it| !it.value("email").is_empty())
        .expect("the details");
    let refused = admin
        .submit(&details.clone().fill("email", "zoe@example.com").fill("note", "Has a key"))
        .await;
    assert!(refused.text.contains("already has an account"));
    assert!(refused.text.contains("Has a key"), "the input is kept");
    admin.submit(&details.fill("email", "thomas@example.com").fill("note", "Has a key")).await;
    assert_eq!(account(&app, "thomas").await["note"], "Has a key");

    let erase = page.form(&format!("{path}/erase"));
    assert_eq!(admin.submit(&erase).await.status, 422);
    let erased = admin.submit(&erase.fill("sure", "yes")).await;
    assert!(notice(&admin.follow(&erased).await).contains("Tom Fischer is deleted"));
    let page = admin.open(&format!("{path}?tab=details")).await.text;
    assert!(!page.contains("Fischer") && !page.contains("Has a key"), "{page}");
}

#[tokio::test]
async fn the_front_desk_reads_members_only_where_the_setting_is_on() {
    let app = Fixture::with_space().await;
    let mut admin = office(&app).await;
    app.front_desk("desk@example.com", "nevsky").await;
    let mut desk = Browser::signed_in_as(&app, "desk@example.com").await;
    let path = format!("{USERS}/{}", id_of(&app, "tom").await);
    for page in [USERS, &path] {
        assert_eq!(desk.open(page).await.status, 404);
    }
    assert!(!desk.open("/admin/today?q=fischer").await.text.contains("Tom Fischer"));

    let guide = admin.open("/admin/setup/access").await.form("/admin/setup/access");
    admin.submit(&guide.fill("policy", "invitation").fill("front_desk_sees_members", "yes")).await;
    let settings = app.succeeds(get("/api/v1/admin/settings").token(OPERATOR)).await;
    assert_eq!(settings["registration"]["policy"], "invitation");
    assert!(desk.open("/admin/today?q=fischer").await.text.contains("Tom Fischer"));
    let page = desk.open(&format!("{path}?tab=details")).await;
    assert!(page.text.contains("tom@example.com") && page.forms(&path).is_empty());
    let token = page.form("/preferences");
    for action in [
        USERS.to_owned(),
        path.clone(),
        format!("{path}/erase"),
        format!("{path}/membership/end"),
        "/admin/undo".to_owned(),
    ] {
        let mut form = token.clone().fill("status", "disabled").fill("sure", "yes");
        form.action = action;
        assert_eq!(desk.submit(&form).await.status, 404);
    }
}

#[tokio::test]
async fn an_imported_member_has_joined_on_their_first_day() {
    let app = Fixture::with_space().await;
    let mut root = super::admin::admin(&app).await;
    app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&json!({"name": "Flex"}))).await;
    let file =
        "email,plan,start_date\nnew@example.com,Flex,2026-01-15\nold@example.com,Flex,2024-05-01\n";
    assert_eq!(send(&app, OPERATOR, "members", file.as_bytes()).await.body["created"], 2);

    let page = root.open("/admin/users?sort=joined").await;
    let dates = page.text.split("<time datetime=\"").skip(1);
    let dates: Vec<_> = dates.map(|rest| &rest[..10]).collect();
    assert_eq!(dates, ["2024-05-01", "2026-01-15", "2026-03-02"]);
}
