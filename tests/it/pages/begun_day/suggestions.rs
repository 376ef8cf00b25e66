//! A time that the pages suggest has at least half an hour left.

use super::{browser, club_with};

/// The times with which each way to a room opens the sheet at a minute after 14:00.
async fn suggested_at(minute: u64) -> Vec<String> {
    let club = club_with(60).await;
    club.pass_until(14, minute).await;
    let mut anna = browser(&club, "anna").await;

    let home = anna.open("/").await;
    let of_room = format!("/spaces/berlin/book?desk={}", club.room);
    let found = anna.open("/spaces/berlin/room?people=1").await;
    let links = [
        home.links(&of_room).remove(0),
        found.header("location").to_owned(),
        "/spaces/berlin/book?kind=room".to_owned(),
    ];

    let mut times = Vec::new();
    for link in links {
        let form = anna.open(&link).await.form("/bookings");
        times.push(format!("{}-{}", form.value("starts_at"), form.value("ends_at")));
    }
    times
}

#[tokio::test]
async fn a_room_is_offered_from_the_next_slot_when_this_one_is_nearly_over() {
    assert_eq!(suggested_at(58).await, ["15:00-16:00"; 3]);
}

#[tokio::test]
async fn a_room_is_offered_at_once_while_half_an_hour_is_left() {
    assert_eq!(suggested_at(20).await, ["14:00-15:00"; 3]);
}
