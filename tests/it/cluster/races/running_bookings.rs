//! Races about running bookings through all nodes: each has one winner.

use futures_util::future::join_all;
use jiff::{Timestamp, ToSpan, tz::TimeZone};
use reqwest::Method;
use serde_json::json;

use super::processes::{Cluster, OPERATOR};

/// One for each pair of nodes that two rivals can ask.
const ROUNDS: usize = 9;

/// Gives the space slots of a day, in a time zone where it is about noon, so that no slot ends
/// during the test. Returns the midnights from today's on.
pub(super) async fn slots_of_a_day(cluster: &Cluster) -> [String; 3] {
    let now = Timestamp::now();
    let zone = format!("Etc/GMT{:+}", now.to_zoned_datetime(TimeZone::UTC).hour() - 12);
    let rules = json!({"book_running_slot": true});
    let change = json!({"time_zone": zone, "slot_minutes": 1440, "rules": rules});
    let path = "/admin/spaces/house";
    let changed = cluster.call(1, Method::PATCH, path, Some(OPERATOR), None, Some(&change));
    let changed = changed.await.expect("a response");
    assert_eq!(changed.status, 200, "{changed:?}");
    let today = now.in_tz(&zone).and_then(|now| now.start_of_day());
    let today = today.expect("the zone exists").timestamp();
    [0, 24, 48].map(|hours: i32| (today + hours.hours()).to_string())
}

#[tokio::test(flavor = "multi_thread")]
async fn extending_and_leaving_early_have_one_winner() {
    let cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let people = cluster.people("racer", 3).await;
    let owner = &people[0].token;
    let rival = &people[1].token;
    let waiter = &people[2].token;
    let desk = &cluster.cells("house", 0, owner).await[0].desk;
    let [today, tomorrow, day_after] = slots_of_a_day(&cluster).await;
    let running = json!({"desk": desk, "starts_at": today});
    let booked = cluster.post(1, "/bookings", owner, &running).await;
    assert_eq!(booked.status, 201, "{booked:?}");
    let path = format!("/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let end = format!("{path}/end");
    let nothing = json!({});
    let next = json!({"desk": desk, "starts_at": tomorrow});
    let longer = json!({"ends_at": day_after});
    let wish = json!({"space": "house", "desk": desk, "starts_at": tomorrow});
    let extend = async |node| {
        let call = cluster.call(node, Method::PATCH, &path, Some(owner), None, Some(&longer));
        call.await.expect("a response")
    };
    let cancel = async |node, token: &str, id: Option<&str>| {
        let path = format!("/bookings/{}/cancel", id.expect("an id"));
        let cancelled = cluster.post(node, &path, token, &nothing).await;
        assert_eq!(cancelled.status, 200, "{cancelled:?}");
    };

    let nodes = cluster.ids();
    for round in 0..ROUNDS {
        let one = nodes[round % 3];
        let other = nodes[round / 3];
        let (extended, taken) =
            tokio::join!(extend(one), cluster.post(other, "/bookings", rival, &next));
        if taken.status == 201 {
            assert_eq!(extended.code(), "slot_taken", "{extended:?}");
            cancel(other, rival, taken.body["id"].as_str()).await;
            assert_eq!(extend(one).await.status, 200);
        } else {
            assert_eq!((extended.status.as_u16(), taken.code()), (200, "slot_taken"));
        }

        // The slot is never free between the owner and the waitlist, so the rival gets it on no
        // node.
        let waits = cluster.post(other, "/waitlist", waiter, &wish).await;
        assert_eq!(waits.status, 201, "{waits:?}");
        let grabs = nodes.iter().map(|node| cluster.post(*node, "/bookings", rival, &next));
        let (ended, grabs) =
            tokio::join!(cluster.post(one, &end, owner, &nothing), join_all(grabs));
        assert_eq!(ended.body["slots"], 1, "{ended:?}");
        assert!(grabs.iter().all(|it| it.code() == "slot_taken"), "{grabs:?}");
        let promoted = cluster.active(other, &people[2]).await;
        assert_eq!(promoted.len(), 1, "{promoted:?}");
        assert_eq!(promoted[0]["index"], ended.body["index"]);
        cancel(one, waiter, promoted[0]["id"].as_str()).await;
    }
    cluster.converge().await;
}
