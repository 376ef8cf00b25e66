//! A handover passes on the meeting, and nothing that was private to its former user.

use serde_json::{Value, json};

use super::weekly::{club, series_path};
use super::{path, people, to};
use crate::api::club::{Club, email, local, succeeded};
use crate::api::fixture::{get, patch, post};

const LINK: &str = "https://video.example.org/sync";

/// Anna's Tuesday meeting with an outsider, an answer and a video link. Anna and m1 are one team.
async fn meeting() -> (Club, Value) {
    let club = club().await;
    let questions = json!([{"key": "diet", "label": "Diet", "type": "text"}]);
    club.two_weeks_ahead(json!({"questions": questions})).await;
    club.team(&["anna", "m1"], &[]).await;

    let details = json!({
        "title": "Sync", "description": LINK, "attendees": people(&["out1"]),
        "answers": {"diet": "Coeliac"},
    });
    let series = club.rolling(details).await;
    club.deliver(&mut Vec::new()).await;
    (club, series)
}

async fn hand_over(club: &Club, series: &Value) {
    succeeded(club.change_series(series, json!({"user": email("m1")})).await);
}

#[tokio::test]
async fn answers_and_the_texts_of_cancelled_dates_stay_behind() {
    let (club, series) = meeting().await;
    let date = path(&series["bookings"][1], "");
    let own = json!({"title": "Talk with HR", "attendees": people(&["out1", "lawyer"])});
    succeeded(club.call("anna", patch(&date).json(&own)).await);
    succeeded(club.call("anna", post(&format!("{date}/cancel"))).await);

    hand_over(&club, &series).await;
    club.roll_to("03-04").await;

    let seen = club.call("m1", get(&series_path(&series, ""))).await.text;
    assert!(seen.contains("Sync") && seen.contains(LINK));
    club.erase("anna").await;
    for private in ["Coeliac", "Talk with HR"] {
        assert!(!seen.contains(private) && !club.stores(private), "{private}");
    }
    assert!(!seen.contains("lawyer"));
}

#[tokio::test]
async fn the_video_link_outlives_its_author() {
    let (club, series) = meeting().await;
    hand_over(&club, &series).await;
    club.erase("anna").await;
    club.deliver(&mut Vec::new()).await;

    let rename = patch(&series_path(&series, "")).json(&json!({"title": "Weekly"}));
    succeeded(club.call("m1", rename).await);

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    assert!(to(&inbox, "out1")[0].text.contains(LINK));
}

#[tokio::test]
async fn an_outside_attendee_learns_the_new_host_of_a_moved_date() {
    let (club, series) = meeting().await;
    let moved = json!({"starts_at": local("03-11", 14), "ends_at": local("03-11", 15)});
    succeeded(club.call("anna", patch(&path(&series["bookings"][1], "")).json(&moved)).await);
    club.deliver(&mut Vec::new()).await;

    hand_over(&club, &series).await;

    let mut inbox = Vec::new();
    club.deliver(&mut inbox).await;
    let [sent] = to(&inbox, "out1")[..] else { panic!("{inbox:?}") };
    assert!(sent.text.contains(&email("m1")), "{}", sent.text);
    let messages = sent.calendars.iter().map(|(message, _)| message.replace("\r\n ", ""));
    let with_new_host = messages.filter(|message| message.contains(&email("m1")));
    assert_eq!(with_new_host.count(), 2, "the series and the moved date");
}
