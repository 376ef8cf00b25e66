//! What webhooks and a member's history say of dated changes.

use std::{sync::Arc, time::Duration};

use futures_util::{FutureExt, future::BoxFuture};
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{DeliveryError, Post, WebhookClient};
use parking_lot::Mutex;
use serde_json::{Value, json};

use crate::api::club::{Club, email, succeeded};
use crate::pages::admin::admin;

const KINDS: [&str; 7] = [
    "membership_dates_changed",
    "membership_ended",
    "membership_paused",
    "membership_resumed",
    "assignment_dates_changed",
    "next_team_set",
    "team_saved",
];

#[derive(Debug, Default)]
struct Receiver(Mutex<Vec<Value>>);

impl WebhookClient for Receiver {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        self.0.lock().push(serde_json::from_str(&post.body).expect("JSON"));
        async { Ok(()) }.boxed()
    }
}

fn webhook() -> Value {
    json!({"url": "http://127.0.0.1/in", "events": KINDS})
}

/// Anna has the plan Lite and is in Acme. There is also the plan Flex.
async fn club() -> Club {
    let club = Club::new(&["anna"]).await;
    club.add_plan("Lite", &[]).await;
    club.add_plan("Flex", &[]).await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.team(&["anna"], &[]).await;
    succeeded(club.admin_post("webhooks", &webhook()).await);
    club
}

async fn send(club: &Club, action: &str, body: Value) {
    let path = format!("users/{}/membership/{action}", email("anna"));
    succeeded(club.admin_post(&path, &body).await);
}

/// The messages since the last call, as their types and own fields, with names for ids.
async fn delivered(club: &Club) -> Vec<String> {
    let receiver = Arc::new(Receiver::default());
    let (stop, stopped) = tokio::sync::watch::channel(false);
    let service = Arc::clone(&club.app.service);
    let task =
        tokio::spawn(Dispatcher { service, client: Arc::clone(&receiver) as _ }.run(stopped));
    tokio::time::sleep(Duration::from_secs(10)).await;
    stop.send_replace(true);
    task.await.expect("the dispatcher ends");

    let mut names = vec![(json!(club.desk), "desk")];
    for path in ["plans/Lite", "plans/Flex", "teams/Acme"] {
        names.push((club.read(path).await["id"].take(), &path[6..]));
    }

    let show = |message: &Value| {
        let mut text = message["type"].as_str().expect("a type").to_owned();
        for field in ["plan", "team", "desk", "from", "until", "assignment"] {
            if let Some(value) = message["data"].get(field) {
                let name = names.iter().find(|(id, _)| id == value);
                let value = name.map_or(value.to_string(), |(_, name)| (*name).to_owned());
                text += &format!(" {field}={value}");
            }
        }
        text.replace('"', "").replace("2026-", "")
    };
    receiver.0.lock().iter().map(show).collect()
}

#[tokio::test(start_paused = true)]
async fn a_dated_plan_or_team_and_its_undo_name_their_periods() {
    let club = club().await;
    let summer = json!({"plan": "Flex", "plan_from": "2026-07-01", "plan_until": "2026-08-31"});
    club.set("anna", summer).await;
    assert_eq!(
        delivered(&club).await,
        ["membership_dates_changed plan=Flex from=07-01 until=08-31"]
    );

    succeeded(club.undo_dates("anna").await);
    assert_eq!(
        delivered(&club).await,
        ["membership_dates_changed plan=Lite from=07-01 until=null"]
    );

    club.set("anna", json!({"team_until": "2026-04-30"})).await;
    assert_eq!(
        delivered(&club).await,
        ["membership_dates_changed team=null from=05-01 until=null"]
    );
}

#[tokio::test(start_paused = true)]
async fn an_end_and_its_undo_are_sent() {
    let club = club().await;
    succeeded(club.end("anna", "03-31", false).await);
    assert_eq!(delivered(&club).await, ["membership_ended until=03-31"]);

    succeeded(club.undo_dates("anna").await);
    assert_eq!(
        delivered(&club).await,
        [
            "membership_resumed from=04-01",
            "membership_dates_changed plan=Lite from=04-01 until=null",
            "membership_dates_changed team=Acme from=04-01 until=null",
        ]
    );
}

#[tokio::test(start_paused = true)]
async fn a_pause_a_resume_and_its_undo_are_sent() {
    let club = club().await;
    send(&club, "pause", json!({"from": "2026-04-01", "until": "2026-05-31"})).await;
    send(&club, "resume", json!({"from": "2026-05-01"})).await;
    succeeded(club.undo_dates("anna").await);

    assert_eq!(
        delivered(&club).await,
        [
            "membership_paused from=04-01 until=05-31",
            "membership_resumed from=05-01",
            "membership_paused from=04-01 until=05-31",
        ]
    );
}

#[tokio::test(start_paused = true)]
async fn the_dates_of_desks_and_teams_are_sent() {
    let club = club().await;
    let assignment = json!({"assigned_to": email("anna"), "assigned_from": "2026-04-01"});
    club.set_desk(&club.desk, assignment).await;
    succeeded(club.end("anna", "03-31", false).await);
    club.change("teams/Acme", json!({"until": "2026-06-30"})).await;

    assert_eq!(
        delivered(&club).await,
        [
            "assignment_dates_changed desk=desk from=04-01 assignment={from:04-01,until:null}",
            "membership_ended until=03-31",
            "assignment_dates_changed desk=desk from=04-01 assignment=null",
            "team_saved team=Acme from=null until=06-30",
        ]
    );
}

#[tokio::test]
async fn history_names_the_dates() {
    let club = club().await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-04-01"})).await;
    let assignment = json!({"assigned_to": email("anna"), "assigned_from": "2026-04-02"});
    club.set_desk(&club.desk, assignment).await;
    send(&club, "pause", json!({"from": "2026-05-01", "until": "2026-06-30"})).await;
    send(&club, "resume", json!({"from": "2026-06-15"})).await;
    succeeded(club.end("anna", "09-30", false).await);
    club.change("teams/Acme", json!({"until": "2026-12-31"})).await;

    let page = admin(&club.app).await.open("/admin/audit").await.text;
    for sentence in [
        "anna@example.com: Flex from 1 April 2026",
        "anna@example.com: D assigned from 2 April 2026 to 30 September 2026",
        "anna@example.com: Paused from 1 May 2026 to 30 June 2026",
        "anna@example.com: Membership goes on from 15 June 2026",
        "anna@example.com: Last day 30 September 2026",
        "Acme: Last day 31 December 2026",
    ] {
        assert!(page.contains(sentence), "{sentence}: {page}");
    }
}

#[tokio::test]
async fn format_10_keeps_its_event_and_has_no_such_webhook() {
    let club = Club::in_format(10, &["anna"]).await;
    club.admin_post("webhooks", &webhook()).await.is_problem(409, "upgrade_pending");

    club.add_plan("Flex", &[]).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-04-01"})).await;
    let page = admin(&club.app).await.open("/admin/audit").await.text;
    assert!(page.contains("Dates of plan or team changed from 1 April 2026"), "{page}");
}
