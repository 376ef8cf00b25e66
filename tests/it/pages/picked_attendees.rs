//! Members whom an organiser picks by name, and whose addresses stay hidden.

use serde_json::{Value, json};

use super::{
    browser::Browser,
    calendar::{browser, sheet},
    later_dates::weekly_meeting,
};
use crate::api::{
    club::{Club, email, succeeded},
    fixture::{get, patch},
};

/// Anna, an administrator, and colleagues who are shown under these names.
async fn club_with(names: [(&str, &str); 2]) -> Club {
    let club = Club::new(&["anna", names[0].0, names[1].0]).await;
    club.app.admin(&email("root")).await;
    for (member, name) in names {
        let body = json!({"display_name": name, "show_on_plan": true});
        succeeded(club.call(member, patch("/api/v1/me").json(&body)).await);
    }
    club
}

/// The lines that the picker adds for all whom it finds.
async fn lines(anna: &mut Browser<'_>, typed: &str) -> Vec<String> {
    let found = anna.open(&format!("/people.json?q={typed}")).await.text;
    let found: Vec<Value> = serde_json::from_str(&found).expect("a list");
    Vec::from_iter(found.iter().map(|it| it["line"].as_str().expect("a line").to_owned()))
}

async fn invitations(club: &Club, name: &str) -> usize {
    let list = succeeded(club.call(name, get("/api/v1/bookings?attending=true")).await);
    list["items"].as_array().expect("items").len()
}

#[tokio::test]
async fn namesakes_and_names_with_punctuation_are_invited_and_removed_one_by_one() {
    for (names, first) in
        [(["Max Lee", "Max Lee"], "Max Lee"), (["\"Red\" Max", "Max; Jr, <B>"], "Red Max")]
    {
        let club = club_with([("one", names[0]), ("two", names[1])]).await;
        let mut anna = browser(&club, "anna").await;
        let form = anna.open(&sheet(&club)).await.form("/bookings");
        let picked = lines(&mut anna, "max").await.join("\n");
        let made = anna.submit(&form.fill("attendees", &picked)).await;
        assert_eq!([invitations(&club, "one").await, invitations(&club, "two").await], [1, 1]);
        let (path, _) = made.header("location").split_once('?').expect("a booking");
        let form = anna.open(&format!("{path}/edit")).await.form(&format!("{path}/move"));
        anna.submit(&form.fill("attendees", first)).await;
        assert_eq!(
            invitations(&club, "one").await + invitations(&club, "two").await,
            1,
            "{names:?}"
        );
    }
}

#[tokio::test]
async fn a_member_picked_for_one_date_is_not_added_to_the_later_ones() {
    for (editor, line) in
        [("anna", "Dina Fox".to_owned()), ("root", format!("Dina Fox <{}>", email("dina")))]
    {
        let club = club_with([("dina", "Dina Fox"), ("eric", "Eric Low")]).await;
        let page = weekly_meeting(&club).await;
        let mut anna = browser(&club, "anna").await;
        let form = anna.series_sheet(&page).await.fill("scope", "one");
        anna.submit(&form.fill("attendees", "Dina Fox")).await;
        let mut editor = browser(&club, editor).await;
        let form = editor.series_sheet(&page).await;
        editor.submit(&form.fill("attendees", &format!("{line}\nEric Low"))).await;
        assert_eq!([invitations(&club, "dina").await, invitations(&club, "eric").await], [1, 3]);
        let all = succeeded(club.call("anna", get("/api/v1/bookings")).await).to_string();
        assert!(all.matches("Dina Fox").count() == 1 && !all.contains("dina@"), "{all}");
    }
}
