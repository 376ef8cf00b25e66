//! The message after an action: what it offers, and that it says only what is still true.

use serde_json::json;

use super::browser::{Browser, Form};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{Response, post},
};

/// The markup of a page's message; empty if it has none.
fn message(page: &Response) -> &str {
    let rest = page.text.split_once("class=\"banner done toast").map_or("", |(_, rest)| rest);
    rest.split("class=\"close\"").next().unwrap_or("")
}

/// The sheet for a place on 3 March from 9:00 to 11:00.
async fn sheet(browser: &mut Browser<'_>, desk: &str) -> Form {
    let from = local("03-03", 9);
    let to = local("03-03", 11);
    let path = format!("/spaces/berlin/book?desk={desk}&starts_at={from}&ends_at={to}");
    browser.open(&path).await.form("/bookings")
}

fn path_of(redirect: &Response) -> &str {
    redirect.header("location").split('?').next().expect("a path")
}

#[tokio::test]
async fn a_message_loses_its_undo_in_time_and_goes_when_it_is_no_longer_true() {
    let club = Club::new(&["anna"]).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = sheet(&mut anna, &club.desk).await;
    let booked = anna.submit(&form).await;
    let path = path_of(&booked);

    let page = anna.follow(&booked).await;
    for part in ["Booking confirmed", "/undo-new", "data-expires-in-ms", "autofocus"] {
        assert!(message(&page).contains(part), "{part}: {}", page.text);
    }
    assert!(!page.text.contains("<p>Sorry for the wait"));

    club.app.clock.advance_ms(121_000);
    let page = anna.open(&format!("{path}?done=booked&waited=1")).await;
    assert!(message(&page).contains("Sorry for the wait") && !page.text.contains("/undo-new"));

    // Neither the old address nor the same form again claims a booking that is cancelled.
    club.cancel("anna", path.trim_start_matches("/bookings/")).await;
    assert_eq!(message(&anna.follow(&booked).await), "");
    let again = anna.submit(&form).await;
    assert_eq!(message(&anna.follow(&again).await), "");
}

#[tokio::test]
async fn a_cancellation_links_to_the_desk_from_the_waitlist() {
    let club = Club::new(&["anna", "boris"]).await;
    let other = club.add_desks(1).await.remove(0);
    let taken = club.book("boris", &other, "03-03", (9, 12)).await;
    club.wait("anna", &other, "03-03", false).await;
    let own = club.book("anna", &club.desk, "03-03", (9, 12)).await;
    club.cancel("boris", &taken).await;

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let path = format!("/bookings/{own}");
    let cancel = anna.open(&path).await.form(&format!("{path}/cancel"));
    let cancelled = anna.submit(&cancel).await;
    let page = anna.follow(&cancelled).await;

    let given = club.active("anna").await.remove(0);
    let link =
        format!("/bookings/{}\">You were on the waitlist", given["id"].as_str().expect("an id"));
    assert!(message(&page).contains(&link), "{}", page.text);
}

#[tokio::test]
async fn a_cancelled_booking_can_be_restored_after_its_message_is_closed() {
    let club = Club::new(&["anna"]).await;
    let path = format!("/bookings/{}", club.book("anna", &club.desk, "03-03", (9, 11)).await);
    let undo = format!("{path}/undo");
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let cancel = anna.open(&path).await.form(&format!("{path}/cancel"));
    let cancelled = anna.submit(&cancel).await;
    let page = anna.follow(&cancelled).await;
    assert!(message(&page).contains(&undo));
    assert_eq!(page.forms(&undo).len(), 1);

    let page = anna.open(&path).await;
    assert!(message(&page).is_empty() && page.text.contains("Restore booking"));
    anna.submit(&page.form(&undo)).await;
    assert_eq!(club.active("anna").await.len(), 1);
}

#[tokio::test]
async fn a_booking_that_needs_approval_is_only_requested() {
    let club = Club::new(&["anna"]).await;
    club.rules(json!({"approval": true})).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let form = sheet(&mut anna, &club.room).await;
    let requested = anna.submit(&form).await;
    assert!(message(&anna.follow(&requested).await).contains("Request sent"));
}

#[tokio::test]
async fn a_group_and_a_series_have_the_same_message() {
    let club = Club::new(&["anna"]).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let time = "date=2026-03-03&from=09:00&to=11:00";
    let seats = anna.open(&format!("/spaces/berlin/together?{time}&desk={}", club.desk)).await;
    let booked = anna.submit(&seats.form("/groups")).await;
    let page = anna.follow(&booked).await;
    assert!(message(&page).contains("Group booking confirmed"), "{}", page.text);
    assert!(message(&page).contains("/undo-new"));

    let series =
        json!({"desk": club.desk, "starts_at": local("03-10", 9), "rrule": "FREQ=WEEKLY;COUNT=2"});
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&series)).await);
    let path = format!("/series/{}", series["id"].as_str().expect("an id"));
    let cancel_all = anna.open(&path).await.forms(&format!("{path}/cancel")).pop();
    let cancelled = anna.submit(&cancel_all.expect("a button")).await;
    assert_eq!(cancelled.header("location"), format!("{path}?done=cancelled"));
    assert!(message(&anna.follow(&cancelled).await).contains("Bookings cancelled"));
}

#[tokio::test]
async fn a_walk_in_is_refused_at_its_field_or_told_that_it_has_booked() {
    let club = Club::new(&["anna", "boris"]).await;
    let check_in = json!({"opens_minutes_before": 15, "release_minutes_after": 15});
    club.rules(json!({"check_in": check_in, "book_running_slot": true})).await;
    club.go_to("03-03", 9).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let code = club.read(&format!("desks/{}/check-in-code", club.desk)).await;
    let action = format!("/desks/{}/check-in", club.desk);
    let form = anna.open(code["path"].as_str().expect("a path")).await.form(&action);

    club.book("boris", &club.desk, "03-03", (11, 12)).await;
    let refused = anna.submit(&form.fill("ends_at", &local("03-03", 13))).await;
    assert!(refused.text.contains("aria-invalid"), "{}", refused.text);

    let booked = anna.submit(&refused.form(&action).fill("ends_at", &local("03-03", 11))).await;
    let page = anna.follow(&booked).await;
    assert!(message(&page).contains("Booked, and you"), "{}", page.text);
}

#[tokio::test]
async fn no_undo_stands_beside_a_check_in() {
    let club = Club::new(&["anna"]).await;
    let check_in = json!({"opens_minutes_before": 120, "release_minutes_after": 15});
    club.rules(json!({"check_in": check_in, "cancel_notice_minutes": 2_880})).await;
    club.go_to("03-03", 8).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = sheet(&mut anna, &club.desk).await;
    let booked = anna.submit(&form).await;

    let form = anna.follow(&booked).await.form(&format!("{}/check-in", path_of(&booked)));
    let arrived = anna.submit(&form).await;
    let page = anna.follow(&arrived).await;
    assert!(message(&page).contains("checked in") && !message(&page).contains("<form"));
    assert!(!page.text.contains(">Undo<") && page.text.contains(">Cancel at no charge<"));
}

#[tokio::test]
async fn undo_and_cancel_are_different_words_in_every_language() {
    let club = Club::new(&["anna"]).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let form = sheet(&mut anna, &club.desk).await;
    let booked = anna.submit(&form).await;

    for language in ["en", "de", "es", "fr", "ru"] {
        anna.language = language;
        let page = anna.follow(&booked).await;
        let first_word = |action: &str| {
            let (_, form) = page.text.split_once(action).expect("a form");
            let (button, _) = form.split_once("</button>").expect("a button");
            button.rsplit('>').next().and_then(|label| label.split(' ').next())
        };
        assert_ne!(first_word("/undo-new\""), first_word("/cancel\""), "{language}");
    }
}

#[tokio::test]
async fn the_addresses_in_an_agenda_are_links_and_the_rest_is_text() {
    let club = Club::new(&["anna"]).await;
    let agenda = "<b>Call</b> (https://meet.example/a?b=1&c=2), not javascript:alert(1)";
    let meeting = club.meeting("anna", ("03-03", 9, 10), json!({"description": agenda})).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let page = anna.open(&format!("/bookings/{}", meeting["id"].as_str().expect("an id"))).await;
    let address = "https://meet.example/a?b=1&amp;c=2";
    let expected = format!(
        "&lt;b&gt;Call&lt;/b&gt; (<a href=\"{address}\" target=\"_blank\" \
         rel=\"noopener noreferrer\">{address}</a>), not javascript:alert(1)</dd>"
    );
    assert!(page.text.contains(&expected), "{}", page.text);
}

#[tokio::test]
async fn a_link_ends_where_a_reader_ends_it() {
    let club = Club::new(&["anna"]).await;
    club.open_daily("08:00", "20:00").await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let cases = [
        ("Join https://a.example/x?y=1&z=2#t.", &["https://a.example/x?y=1&z=2#t"][..]),
        ("(see http://a.example/x), then", &["http://a.example/x"]),
        ("(https://a.example/Rust_(language))!", &["https://a.example/Rust_(language)"]),
        ("<https://a.example>\nHTTPS://b.example", &["https://a.example", "HTTPS://b.example"]),
        ("[https://a.example](https://b.example)", &["https://a.example", "https://b.example"]),
        ("Ссылка: «https://пример.рф/я»…", &["https://пример.рф/я"]),
        ("https://a.example/?to=http://b.example", &["https://a.example/?to=http://b.example"]),
        ("http://[::1]:8080/x", &["http://[::1]:8080/x"]),
        ("javascript:alert(1) ftp://a.example xhttp://a.example", &[]),
        ("http:// https://. https:///x http", &[]),
    ];

    for (day, (text, expected)) in (10..).zip(cases) {
        let meeting =
            club.meeting("anna", (&format!("03-{day}"), 9, 10), json!({"description": text})).await;
        let page =
            anna.open(&format!("/bookings/{}", meeting["id"].as_str().expect("an id"))).await;

        let mut links = page.links("");
        links.retain(|link| !link.starts_with(['/', '#']));
        assert_eq!(links, expected, "{text}");
    }
}

#[tokio::test]
async fn the_room_search_opens_the_sheet_at_the_chosen_date_and_time() {
    let club = Club::new(&["anna"]).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    // The list of times is that of the day on which the search was shown.
    let search = format!("/spaces/berlin/room?people=1&date=2026-03-05&at={}", local("03-02", 15));
    let found = anna.open(&search).await;
    let form = anna.follow(&found).await.form("/bookings");
    anna.submit(&form).await;

    let booking = club.active("anna").await.remove(0);
    assert_eq!(booking["desk"], club.room);
    assert_eq!(booking["starts_at"], "2026-03-05T15:00:00+01:00");
}
