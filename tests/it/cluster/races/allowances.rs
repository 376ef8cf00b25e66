//! Races through all nodes of a real cluster: for a team's last hour and for a member's last pass.

use futures_util::future::{join, join3};
use reqwest::Method;
use serde_json::{Value, json};

use super::{
    memberships::change,
    processes::{Cluster, OPERATOR},
};

const ROUNDS: usize = 9;

/// The hours of one day at a space's first desk, as requests to book them.
async fn hours_at(cluster: &Cluster, space: &str, token: &str) -> Vec<Value> {
    cluster.space(space, 1).await;
    let cells = cluster.cells(space, 2, token).await;
    cells.iter().map(|it| json!({"desk": it.desk, "starts_at": it.starts_at})).collect()
}

async fn allowances(cluster: &Cluster, token: &str, hour: &Value) -> Value {
    let month = &hour["starts_at"].as_str().expect("a time")[..7];
    cluster.get(2, &format!("/me/plan?month={month}"), token).await.body["allowances"].clone()
}

fn of_hours(amount: usize) -> Value {
    json!({"allowances": [{"unit": "hours", "amount": amount}]})
}

#[tokio::test(flavor = "multi_thread")]
async fn the_last_hour_of_a_team_and_the_last_pass_each_have_one_winner() {
    let cluster = Cluster::start("").await;
    let nodes = cluster.ids();
    let (anna, boris, carl) =
        join3(cluster.person("anna"), cluster.person("boris"), cluster.person("carl")).await;
    let north = hours_at(&cluster, "north", &anna.token).await;
    let south = hours_at(&cluster, "south", &anna.token).await;
    assert_eq!(
        cluster.post(1, "/admin/teams", OPERATOR, &json!({"name": "Acme"})).await.status,
        201
    );
    let plan = json!({"name": "None", "allowances": of_hours(0)["allowances"]});
    assert_eq!(cluster.post(1, "/admin/plans", OPERATOR, &plan).await.status, 201);
    change(&cluster, "/admin/settings", &json!({"default_plan": "None"})).await;
    for name in ["anna", "boris"] {
        change(&cluster, &format!("/admin/users/{name}@example.org"), &json!({"team": "Acme"}))
            .await;
    }
    let cancel = async |node, token: &str, booking: &Value| {
        let path = format!("/bookings/{}/cancel", booking["id"].as_str().expect("an id"));
        let response = cluster.call(node, Method::POST, &path, Some(token), None, None).await;
        assert_eq!(response.expect("the node answers").status, 200);
    };
    change(&cluster, "/admin/teams/Acme", &of_hours(1)).await;
    let pass = json!({"unit": "hours", "amount": 1});
    assert_eq!(
        cluster.post(1, "/admin/users/carl@example.org/passes", OPERATOR, &pass).await.status,
        201
    );

    for round in 0..ROUNDS {
        let one = nodes[round % 3];
        let other = nodes[round / 3];
        for (first, second) in [(&anna, &boris), (&carl, &carl)] {
            let (a, b) = join(
                cluster.post(one, "/bookings", &first.token, &north[0]),
                cluster.post(other, "/bookings", &second.token, &south[1]),
            )
            .await;
            let (winner, won, lost) = if a.status == 201 { (first, a, b) } else { (second, b, a) };
            assert!(won.status == 201 && lost.code() == "quota_exceeded", "{won:?} {lost:?}");
            assert_eq!(allowances(&cluster, &winner.token, &north[0]).await[1]["used"], 1);
            cancel(one, &winner.token, &won.body).await;
        }

        // Carl's cancellation offers Anna a desk, while Boris asks for the team's only hour.
        let taken = cluster.post(1, "/bookings", &carl.token, &north[0]).await.body;
        let wait = cluster.post(1, "/waitlist", &anna.token, &north[0]).await;
        assert_eq!(wait.status, 201, "{wait:?}");
        let ((), booked) = join(
            cancel(one, &carl.token, &taken),
            cluster.post(other, "/bookings", &boris.token, &south[1]),
        )
        .await;
        let annas = async || {
            cluster.get(3, "/bookings?status=active", &anna.token).await.body["items"][0].clone()
        };
        assert_eq!(annas().await.is_null(), booked.status == 201, "{booked:?}");
        assert_eq!(allowances(&cluster, &anna.token, &north[0]).await[1]["used"], 1);
        if booked.status == 201 {
            // The hour that he gives back is Anna's before he can ask again.
            cancel(other, &boris.token, &booked.body).await;
            assert_eq!(
                cluster.post(one, "/bookings", &boris.token, &south[1]).await.code(),
                "quota_exceeded"
            );
        }
        cancel(1, &anna.token, &annas().await).await;
    }
}
