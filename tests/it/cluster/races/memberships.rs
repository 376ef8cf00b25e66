//! Races through all nodes for the last hour of an allowance, and for a released desk.

use futures_util::future::{join, join_all};
use reqwest::Method;
use serde_json::{Value, json};

use super::processes::{Cluster, OPERATOR};

const ROUNDS: usize = 12;

pub(super) async fn change(cluster: &Cluster, path: &str, body: &Value) {
    let call = cluster.call(1, Method::PATCH, path, Some(OPERATOR), None, Some(body));
    let response = call.await.expect("the node answers");
    assert_eq!(response.status, 200, "{response:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_last_hour_and_a_released_desk_each_have_one_winner() {
    let cluster = Cluster::start("").await;
    cluster.space("house", 2).await;
    let anna = cluster.person("anna").await;
    let boris = cluster.person("boris").await;
    let nodes = cluster.ids();
    let space = cluster.get(1, "/spaces/house", OPERATOR).await.body;
    let desk = |number: usize| space["halls"][0]["desks"][number]["id"].as_str().expect("an id");
    // The hours of one day, which lie in one month.
    let cells = cluster.cells("house", 2, &anna.token).await;
    let cells: Vec<_> = cells.iter().filter(|cell| cell.desk == desk(0)).collect();
    let hour =
        |desk: &str, number: usize| json!({"desk": desk, "starts_at": cells[number].starts_at});

    let plan = json!({"name": "Flex", "hours_per_month": 0});
    assert_eq!(cluster.post(2, "/admin/plans", OPERATOR, &plan).await.status, 201);
    change(&cluster, "/admin/users/anna@example.org", &json!({"plan": "Flex"})).await;
    let mut free: Vec<usize> = (0..cells.len()).collect();
    for round in 1..=ROUNDS {
        change(&cluster, "/admin/plans/Flex", &json!({"hours_per_month": round})).await;
        let wishes: Vec<Value> = free[..3].iter().map(|at| hour(desk(0), *at)).collect();
        let calls = nodes.iter().zip(&wishes);
        let calls = calls.map(|(node, wish)| cluster.post(*node, "/bookings", &anna.token, wish));
        let responses = join_all(calls).await;
        let refused = responses.iter().filter(|it| it.code() == "quota_exceeded");
        assert_eq!(refused.count(), 2, "{responses:?}");
        let winner = responses.iter().position(|it| it.status == 201);
        free.remove(winner.expect("one of the three is booked"));
    }

    let owner = json!({"assigned_to": "anna@example.org"});
    change(&cluster, &format!("/admin/desks/{}", desk(1)), &owner).await;
    let [release, take_back] =
        ["release", "take-back"].map(|it| format!("/desks/{}/{it}", desk(1)));
    for (round, cell) in cells.iter().enumerate().take(ROUNDS) {
        let absence = json!({"from": cell.starts_at, "until": cells[round + 1].starts_at});
        assert_eq!(cluster.post(1, &release, &anna.token, &absence).await.status, 200);
        let wish = hour(desk(1), round);
        let back = cluster.post(nodes[round % 3], &take_back, &anna.token, &absence);
        let booked = cluster.post(nodes[round / 3 % 3], "/bookings", &boris.token, &wish);
        let (back, booked) = join(back, booked).await;
        let owner_won = back.status == 200 && booked.code() == "desk_assigned";
        let other_won = booked.status == 201 && back.code() == "slot_taken";
        assert!(owner_won || other_won, "{back:?} {booked:?}");
    }
}
