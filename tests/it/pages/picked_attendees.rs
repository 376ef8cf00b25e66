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

/// One property of all whom the picker finds.
async fn found(anna: &mut Browser<'_>, typed: &str, property: &str) -> Vec<String> {
    let found = anna.open(&format!("/people.json?q={typed}")).await.text;
    let found: Vec<Value> = serde_json::from_str(&found).expect("a list");
    found.iter().map(|person| person[property].as_str().expect("a text").to_owned()).collect()
}

async fn invitations(club: &Club, name: &str) -> usize {
    let list = succeeded(club.call(name, get("/api/v1/bookings?attending=true")).await);
    list["items"].as_array().expect("items").len()
}

#[tokio::test]
async fn namesakes_and_names_with_punctuation_are_invited_and_removed_one_by_one() {
    for names in [["Max Lee", "Max Lee"], ["\"Red\" Max", "Max; Jr, <B>"]] {
        // The script of earlier releases typed a line for each person.
        for (property, field) in [("chip", "person"), ("line", "attendees")] {
            let club = club_with([("one", names[0]), ("two", names[1])]).await;
            let invited =
                async || invitations(&club, "one").await + invitations(&club, "two").await;
            let mut anna = browser(&club, "anna").await;

            let mut form = anna.open(&sheet(&club)).await.form("/bookings");
            let picked = found(&mut anna, "max", property).await;
            form.fields.extend(picked.into_iter().map(|value| (field.to_owned(), value)));
            let made = anna.submit(&form).await;
            assert_eq!([invitations(&club, "one").await, invitations(&club, "two").await], [1, 1]);

            let (path, _) = made.header("location").split_once('?').expect("a booking");
            let action = format!("{path}/move");
            let form = anna.open(&format!("{path}/edit")).await.form(&action);
            let without_first = anna.submit(&form.fill("apply", "remove:0")).await;
            anna.submit(&without_first.form(&action)).await;
            assert_eq!(invited().await, 1, "{names:?} by {property}");
        }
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
