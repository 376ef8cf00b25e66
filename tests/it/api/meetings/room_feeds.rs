//! A room's calendar feed.

use serde_json::json;

use crate::api::{
    club::{Club, succeeded},
    fixture::{delete, get, post},
};

#[tokio::test]
async fn a_rooms_feed_shows_busy_times_while_its_member_may_see_them() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), json!({"title": "Zyzzyva"})).await;
    let address = format!("/api/v1/desks/{}/calendar-token", club.room);
    let open = async || {
        succeeded(club.call("boris", post(&address)).await)["path"]
            .as_str()
            .expect("a path")
            .to_owned()
    };
    let status = async |path: &str| club.app.send(get(path)).await.status;
    let first = open().await;
    let feed = club.app.send(get(&first)).await.text;
    assert!(feed.contains("DTSTART:20260303T080000Z"), "{feed}");
    for private in ["Zyzzyva", "anna", "usr_", booking["id"].as_str().expect("an id")] {
        assert!(!feed.contains(private), "{feed}");
    }
    assert_eq!(status(&first.replace(&club.room, &club.desk)).await, 401);
    let (_, query) = first.split_once('?').expect("a token");
    assert_eq!(status(&format!("/api/v1/me/calendar.ics?{query}")).await, 401);

    let second = open().await;
    assert_eq!([status(&first).await, status(&second).await], [401, 200]);
    succeeded(club.call("boris", delete(&address)).await);
    assert_eq!(status(&second).await, 401);
    let third = open().await;
    club.set("boris", json!({"status": "disabled"})).await;
    assert_eq!(status(&third).await, 401);
}
