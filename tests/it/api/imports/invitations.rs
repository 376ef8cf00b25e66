//! Inviting imported members, as an action of its own.

use std::fmt::Write as _;

use mesto_booking::model::MAX_MEMBER_ROWS;
use serde_json::{Value, json};

use super::import;
use super::member_dates::with_plans;
use crate::api::club::{Club, succeeded};

async fn invite(club: &Club, body: Value) -> Value {
    succeeded(club.admin_post("imports/invitations", &body).await)
}

#[tokio::test]
async fn invitations_change_no_terms_and_skip_former_members() {
    let club = with_plans(&["anna"]).await;
    let file = "email,plan\nboris@example.com,Lite\ncarl@example.com,Lite\ndora@example.com,Lite\n";
    import(&club.app, "members", file).await;
    club.set("boris", json!({"plan": "Flex"})).await;
    succeeded(club.end("carl", "04-30", false).await);
    succeeded(club.end("dora", "03-10", false).await);
    club.go_to("03-20", 9).await;
    club.emails().await;

    let before = club.file("members").await;
    assert_eq!(invite(&club, json!({})).await["invited"], 2);
    assert_eq!(club.file("members").await, before);

    let mut recipients: Vec<_> = club.emails().await.into_iter().map(|sent| sent.to).collect();
    recipients.sort();
    assert_eq!(recipients, ["boris@example.com", "carl@example.com"]);
}

#[tokio::test]
async fn only_the_named_members_are_invited_and_nobody_twice() {
    let club = with_plans(&["anna"]).await;
    import(&club.app, "members", "email\nboris@example.com\ncarl@example.com\n").await;

    let mistyped = json!({"users": ["boris@example.com", "nobody@example.com"]});
    club.admin_post("imports/invitations", &mistyped).await.is_problem(404, "not_found");
    assert_eq!(invite(&club, json!({"users": []})).await["invited"], 0);

    let named = invite(&club, json!({"users": ["anna@example.com", "boris@example.com"]})).await;
    assert_eq!(named, json!({"invited": 1, "already_invited": 0, "can_sign_in": 1, "inactive": 0}));
    let rest = invite(&club, json!({})).await;
    assert_eq!([&rest["invited"], &rest["already_invited"]], [1, 1]);
}

#[tokio::test]
async fn more_members_than_fit_into_a_batch_are_invited() {
    let club = with_plans(&[]).await;
    let mut file = "email\n".to_owned();
    for number in 0..=MAX_MEMBER_ROWS {
        writeln!(file, "m{number}@example.com").expect("a string");
    }

    import(&club.app, "members", file).await;
    assert_eq!(invite(&club, json!({})).await["invited"], MAX_MEMBER_ROWS + 1);
}
