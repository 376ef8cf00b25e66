//! Races about meetings through all nodes of a real cluster: each has one winner.

use std::{fs, time::Duration};

use jiff::{SignedDuration, Timestamp, ToSpan};
use mesto_testing::folders;
use reqwest::Method;
use serde_json::{Value, json};

use super::{
    memberships::change,
    processes::{Cluster, OPERATOR},
    running_bookings::slots_of_a_day,
};

/// Starts a cluster with rooms under these rules, and returns their ids.
async fn with_rooms(count: usize, rules: Value) -> (Cluster, Vec<String>) {
    let cluster = Cluster::start("").await;
    let rooms = cluster.try_space("house", count).await.expect("a space");
    let mut space = cluster.get(1, "/admin/spaces/house/export", OPERATOR).await.body;
    space["rules"] = rules;
    for number in 0..count {
        space["halls"][0]["desks"][number]["kind"] = "room".into();
    }
    let put = cluster
        .call(1, Method::PUT, "/admin/spaces/house", Some(OPERATOR), None, Some(&space))
        .await;
    assert_eq!(put.expect("a response").status, 200);
    (cluster, rooms)
}

fn path(booking: &Value, suffix: &str) -> String {
    format!("/bookings/{}{suffix}", booking["id"].as_str().expect("an id"))
}

/// The token in an email to this address that a node has written to a file.
fn emailed_token(cluster: &Cluster, address: &str) -> Option<String> {
    let folders =
        cluster.ids().into_iter().map(|id| cluster.data(id).join("mail")).filter(|it| it.is_dir());
    let token = |file| {
        let text = fs::read_to_string(file).ok()?.replace("=\r\n", "").replace("=3D", "=");
        let text = Some(text).filter(|text| text.contains(address))?;
        Some(text.split_once("token=")?.1.split_once(char::is_whitespace)?.0.to_owned())
    };
    folders
        .flat_map(|it| folders::files(&it))
        // A draft is renamed when it is complete, and may be missed by the next look.
        .filter(|file| file.extension().is_some_and(|it| it == "eml"))
        .find_map(token)
}

#[tokio::test(flavor = "multi_thread")]
async fn requests_and_decisions_have_one_winner() {
    let (cluster, rooms) = with_rooms(1, json!({"approval": true, "public_requests": true})).await;
    let anna = cluster.person("anna").await.token;
    let nodes = cluster.ids();
    let nothing = json!({});
    let cells = cluster.cells("house", 2, &anna).await;
    for round in 0..9 {
        let one = nodes[round % 3];
        let other = nodes[round / 3];
        let mut wish = json!({"desk": rooms[0], "starts_at": cells[round].starts_at});
        let request = cluster.post(1, "/bookings", &anna, &wish).await.body;
        let approve = path(&request, "/approve");
        let withdraw = path(&request, "/cancel");
        let (approved, withdrawn) = tokio::join!(
            cluster.post(one, &approve, OPERATOR, &nothing),
            cluster.post(other, &withdraw, &anna, &nothing)
        );
        // An approved booking can be cancelled too; a withdrawn one is never approved.
        let expected = if approved.status == 200 { json!("approved") } else { Value::Null };
        assert!(approved.status == 200 || approved.code() == "not_pending", "{approved:?}");
        assert_eq!(
            (&withdrawn.body["status"], &withdrawn.body["approval"]),
            (&json!("cancelled"), &expected)
        );

        for (node, name) in [(one, "first"), (other, "second")] {
            (wish["name"], wish["email"]) =
                (name.into(), format!("{name}{round}@example.org").into());
            let asked = cluster
                .call(node, Method::POST, "/spaces/house/requests", None, None, Some(&wish))
                .await;
            assert_eq!(asked.expect("a response").status, 202);
        }
        // An email of an earlier round may be sent again, so links are found by their address.
        let link_of = |name| emailed_token(&cluster, &format!("{name}{round}@example.org"));
        let find_links = || ["first", "second"].map(link_of);
        cluster
            .until("both links are sent", || async { find_links().iter().all(Option::is_some) })
            .await;
        let links = find_links().map(|link| link.expect("a link"));
        let confirm = async |node, token: &str| {
            let link = json!({"token": token});
            cluster
                .call(node, Method::POST, "/requests/confirm", None, None, Some(&link))
                .await
                .expect("a response")
        };
        let (a, b) = tokio::join!(confirm(other, &links[0]), confirm(one, &links[1]));
        let (won, lost) = if a.status == 201 { (a, b) } else { (b, a) };
        assert!(won.status == 201 && lost.code() == "slot_taken", "{won:?} {lost:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_display_and_a_member_cannot_both_have_the_room() {
    let (cluster, rooms) = with_rooms(9, json!({})).await;
    let [today, ..] = slots_of_a_day(&cluster).await;
    let people = cluster.people("anna", 9).await;
    let nodes = cluster.ids();
    let display = json!({"name": "Tablet", "kind": "display", "space": "house", "desks": rooms});
    let display = cluster.post(1, "/admin/devices", OPERATOR, &display).await.body;
    let client = reqwest::Client::builder()
        .no_proxy()
        .redirect(reqwest::redirect::Policy::none())
        .build()
        .expect("a client");
    let mut cookies = format!("mesto_display={}", display["token"].as_str().expect("a token"));
    for (round, room) in rooms.iter().enumerate() {
        let base = cluster.url(nodes[round % 3], "");
        let other = nodes[round / 3];
        let page = client
            .get(format!("{base}/display"))
            .header("cookie", &cookies)
            .send()
            .await
            .expect("a page");
        for cookie in page.headers().get_all("set-cookie").iter().filter(|_| round == 0) {
            cookies = format!(
                "{cookies}; {}",
                cookie.to_str().expect("text").split(';').next().expect("a cookie")
            );
        }
        let forms =
            crate::pages::browser::forms_in(&page.text().await.expect("text"), "/display/press");
        let form = forms.iter().find(|it| it.value("id") == room).expect("a button that books");
        let press = client
            .post(format!("{base}/display/press"))
            .header("cookie", &cookies)
            .header("origin", &base);
        let press =
            press.header("content-type", "application/x-www-form-urlencoded").body(form.body());
        let wish = json!({"desk": room, "starts_at": today});
        let (pressed, booked) = tokio::join!(
            press.send(),
            cluster.post(other, "/bookings", &people[round].token, &wish)
        );
        assert_eq!(pressed.expect("a response").status(), 303);
        let active = cluster.get(3, &format!("/admin/bookings?desk={room}"), OPERATOR).await.body;
        let [winner] = &active["items"].as_array().expect("items")[..] else { panic!("{active}") };
        assert_eq!(
            winner["guest"]["name"] == "Tablet",
            booked.code() == "slot_taken",
            "{winner} {booked:?}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn approving_and_expiry_have_one_winner() {
    const RACES: usize = 12;
    // The clocks will jump by less than this, which the nodes then take for no fault.
    let cluster = Cluster::start("max_clock_skew_ms = 600000").await;
    let rooms = cluster.try_space("many", RACES + 1).await.expect("a space");
    let anna = cluster.people("anna", rooms.len()).await;
    // The space opens at a whole minute, in a time zone where that is about noon.
    let start =
        Timestamp::from_second(Timestamp::now().as_second() / 60 * 60 + 180).expect("a time");
    let utc = start.to_zoned_datetime(jiff::tz::TimeZone::UTC);
    let hours = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"].map(|day| {
        (
            day.to_owned(),
            json!([[format!("12:{:02}", utc.minute()), format!("14:{:02}", utc.minute())]]),
        )
    });
    let space = json!({"time_zone": format!("Etc/GMT{:+}", utc.hour() - 12), "opening_hours": serde_json::Map::from_iter(hours), "rules": {"approval": true}});
    change(&cluster, "/admin/spaces/many", &space).await;
    let mut requests = Vec::new();
    for (room, person) in rooms.iter().zip(&anna) {
        let wish = json!({"desk": room, "starts_at": start.to_string()});
        requests.push(cluster.post(1, "/bookings", &person.token, &wish).await.body);
    }
    let ahead = Timestamp::now().duration_until(start) - SignedDuration::from_secs(1);
    for id in cluster.ids() {
        cluster.set_wall_clock(id, ahead);
    }
    let decided = async |number: usize| {
        let path = path(&requests[number], "");
        let shown = async || cluster.get(2, &path, &anna[number].token).await.body;
        let is_decided = || async { shown().await["approval"] != "pending" };
        cluster.until("it is decided", is_decided).await;
        shown().await
    };
    let race = async |number: usize| {
        let at = start - ahead + (i64::try_from(number).expect("small") * 10 - 80).milliseconds();
        tokio::time::sleep(
            Duration::try_from(Timestamp::now().duration_until(at)).unwrap_or_default(),
        )
        .await;
        let node = cluster.ids()[number % 3];
        let approve = path(&requests[number], "/approve");
        let approved = cluster.post(node, &approve, OPERATOR, &json!({})).await;
        assert_eq!(
            decided(number).await["status"] == "active",
            approved.status == 200,
            "{approved:?}"
        );
    };
    futures_util::future::join_all((0..RACES).map(race)).await;
    // Nobody has approved the last request, so it shows that the others were near their expiry.
    assert_eq!(decided(RACES).await["approval"], "declined");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_approved_time_and_a_waiting_change_are_never_given_twice() {
    let (cluster, rooms) = with_rooms(1, json!({"approval": true})).await;
    let anna = cluster.person("anna").await.token;
    let boris = cluster.person("boris").await.token;
    let nodes = cluster.ids();
    let nothing = json!({});
    let cells = cluster.cells("house", 2, &anna).await;
    for round in 0..9 {
        let [old, new] = [0, 1]
            .map(|it| json!({"desk": rooms[0], "starts_at": cells[2 * round + it].starts_at}));
        let booking = cluster.post(1, "/bookings", &anna, &old).await.body;
        cluster.post(1, &path(&booking, "/approve"), OPERATOR, &nothing).await;
        let [one, two, three] = [0, 1, 2].map(|it| nodes[(round + it) % 3]);
        let own = path(&booking, "");
        let moved = cluster.call(one, Method::PATCH, &own, Some(&anna), None, Some(&new)).await;
        assert_eq!(moved.expect("a response").body["approval"], "pending");
        let verbs = [["/approve", "/decline"], ["/decline", "/approve"], ["/decline", "/cancel"]]
            [round / 3]
            .map(|it| path(&booking, it));
        let (_, _, took_old, took_new) = tokio::join!(
            cluster.post(one, &verbs[0], OPERATOR, &nothing),
            cluster.post(two, &verbs[1], OPERATOR, &nothing),
            cluster.post(three, "/bookings", &boris, &old),
            cluster.post(two, "/bookings", &boris, &new),
        );
        let now = cluster.get(three, &own, &anna).await.body;
        assert!(
            now["approved_as"].is_null()
                && (now["status"] == "active" || verbs[1].ends_with("cancel")),
            "{now}"
        );
        for (wanted, took) in [(&old, took_old), (&new, took_new)] {
            let is_annas = now["status"] == "active"
                && (now["starts_at"] == booking["starts_at"]) == (*wanted == old);
            // Whichever time Anna does not have is free for Boris by now.
            let has = took.status == 201
                || cluster.post(one, "/bookings", &boris, wanted).await.status == 201;
            assert_ne!(has, is_annas, "{wanted} {now}");
        }
    }
}
