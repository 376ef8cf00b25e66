//! A link to join serves many people, and can be withdrawn.

use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, PASSWORD, Response, delete, post};
use crate::pages::browser::Browser;

async fn closed_club() -> Club {
    let club = Club::new(&["olga"]).await;
    club.set("olga", json!({"role": "admin"})).await;
    club.change("settings", json!({"registration": {"policy": "invitation"}})).await;
    club
}

async fn link(club: &Club, body: Value) -> Value {
    succeeded(club.call("olga", post("/api/v1/admin/invites").json(&body)).await)
}

async fn join(club: &Club, link: &Value, name: &str) -> Response {
    let account = json!({"email": email(name), "password": PASSWORD, "invite": link["token"]});
    club.app.send(post("/api/v1/users").json(&account)).await
}

#[tokio::test]
async fn a_link_serves_its_number_of_people() {
    let club = closed_club().await;
    club.add_plan("Flex", &[]).await;
    let link = link(&club, json!({"max_uses": 2, "plan": "Flex"})).await;
    assert!(
        link["url"]
            .as_str()
            .expect("a text")
            .ends_with(&format!("/register?invite={}", link["token"].as_str().expect("a text")))
    );

    for name in ["anna", "boris"] {
        let account = succeeded(join(&club, &link, name).await);
        assert_eq!(
            [&account["role"], &account["email_verified"]],
            [&json!("member"), &json!(false)]
        );
        assert!(club.read(&format!("users/{}", email(name))).await["plan"].is_string());
    }

    join(&club, &link, "carl").await.is_problem(403, "invite_invalid");
    assert_eq!(club.read("invites").await["items"][0]["uses"], 2);
}

#[tokio::test]
async fn a_link_that_is_in_use_can_be_withdrawn() {
    let club = closed_club().await;
    let link = link(&club, json!({"max_uses": 50})).await;
    succeeded(join(&club, &link, "anna").await);

    let path = format!("/api/v1/admin/invites/{}", link["id"].as_str().expect("a text"));
    succeeded(club.app.send(delete(&path).token(OPERATOR)).await);

    join(&club, &link, "boris").await.is_problem(403, "invite_invalid");
}

#[tokio::test]
async fn a_link_that_is_in_use_ends_with_its_maker() {
    let club = closed_club().await;
    let link = link(&club, json!({"max_uses": 50})).await;
    succeeded(join(&club, &link, "anna").await);

    club.set("anna", json!({"role": "admin"})).await;
    club.set("olga", json!({"role": "member"})).await;

    join(&club, &link, "boris").await.is_problem(403, "invite_invalid");
}

#[tokio::test]
async fn a_link_that_is_in_use_ends_with_its_plan() {
    let club = closed_club().await;
    club.add_plan("Flex", &[]).await;
    let link = link(&club, json!({"max_uses": 50, "plan": "Flex"})).await;
    succeeded(join(&club, &link, "anna").await);

    club.set("anna", json!({"plan": null})).await;
    succeeded(club.app.send(delete("/api/v1/admin/plans/Flex").token(OPERATOR)).await);

    join(&club, &link, "boris").await.is_problem(403, "invite_invalid");
}

#[tokio::test]
async fn a_link_makes_no_staff() {
    let club = closed_club().await;

    for body in
        [json!({"max_uses": 2, "role": "admin"}), json!({"max_uses": 2, "email": email("anna")})]
    {
        let refused = club.admin_post("invites", &body).await;
        assert_eq!(refused.body["errors"][0]["pointer"], "/max_uses", "{body}");
    }
}

#[tokio::test]
async fn the_blank_form_makes_a_link_for_many_members_but_for_one_administrator() {
    let club = closed_club().await;
    let mut olga = Browser::signed_in_as(&club.app, &email("olga")).await;

    for role in ["member", "admin"] {
        let form = olga.open("/admin/invites").await.form("/admin/invites");
        assert!(olga.submit(&form.fill("role", role)).await.text.contains("/register?invite="));
    }

    let made = club.read("invites").await;
    assert_eq!([&made["items"][0]["max_uses"], &made["items"][1]["max_uses"]], [50, 1]);
}
