//! The limits of a space, a zone and a room on their pages, when the slot length changes.

use serde_json::json;

use super::{browser::Browser, space_forms::form_with, times_and_places::says};
use crate::api::club::{Club, email};

const SPACE: &str = "/admin/spaces/berlin";

/// A club whose room is in a zone, its owner, and the pages of the space's rules, the zone and the
/// room.
async fn pages(club: &Club) -> (Browser<'_>, [String; 3]) {
    club.set("olga", json!({"role": "admin"})).await;
    let space = club
        .edit_space(|space| {
            space["halls"][0]["zones"] = json!([{"name": "Rooms", "kind": "quiet"}]);
            space["halls"][0]["desks"][1]["zone"] = "Rooms".into();
        })
        .await;
    let hall = &space["halls"][0];
    let [hall, zone] = [&hall["id"], &hall["zones"][0]["id"]].map(|id| id.as_str().expect("an id"));

    let pages = [
        format!("{SPACE}?tab=rules"),
        format!("{SPACE}/halls/{hall}/zones/{zone}"),
        format!("{SPACE}/places/{}", club.room),
    ];
    (Browser::signed_in_as(&club.app, &email("olga")).await, pages)
}

/// Saves one field on the page of a level, where 0 is the space, 1 the zone and 2 the room.
async fn save(
    club: &Club,
    owner: &mut Browser<'_>,
    pages: &[String; 3],
    level: usize,
    (name, value): (&str, &str),
) -> u16 {
    let form = match level {
        0 => form_with(owner, SPACE, name).await,
        1 => owner.open(&pages[1]).await.form(&pages[1]),
        _ => {
            let forms =
                owner.open(&pages[2]).await.forms(&format!("/admin/desks/{}/rules", club.room));
            forms
                .into_iter()
                .find(|form| form.fields.iter().any(|(own, _)| own == name))
                .expect("a form")
        }
    };
    owner.submit(&form.fill(name, value)).await.status.as_u16()
}

#[tokio::test]
async fn a_limit_keeps_its_sentence_or_the_owner_is_asked() {
    let two_hours =
        [("rules/longest_slots", "2"), ("rules/longest_slots", "2"), ("longest", "120")];
    for (level, limit) in two_hours.into_iter().enumerate() {
        for slots_of in [0, 1] {
            let club = Club::new(&["olga"]).await;
            let (mut owner, pages) = pages(&club).await;
            assert_eq!(save(&club, &mut owner, &pages, level, limit).await, 303);

            // A question is a page of its own, and saves nothing.
            for (minutes, status) in [("15", 303), ("60", 303), ("120", 303), ("90", 200)] {
                let saved =
                    save(&club, &mut owner, &pages, slots_of, ("slot_minutes", minutes)).await;
                assert_eq!(saved, status, "level {level}, slots of {slots_of}: {minutes}");
                says(&owner.open(&pages[2]).await, " to 2\u{a0}h.");
            }
        }
    }
}

#[tokio::test]
async fn the_question_names_the_limit_and_can_be_confirmed() {
    let club = Club::new(&["olga"]).await;
    let (mut owner, _) = pages(&club).await;
    club.change(&format!("desks/{}", club.room), json!({"rules": {"longest_minutes": 180}})).await;

    let form = form_with(&mut owner, SPACE, "slot_minutes").await;
    let asked = owner.submit(&form.fill("slot_minutes", "120")).await;
    says(&asked, "Maximum duration · 2\u{a0}h instead of 3\u{a0}h");
    assert_eq!(owner.submit(&asked.form(SPACE)).await.status, 303);
}

#[tokio::test]
async fn every_level_has_hours_a_day() {
    let fields = ["rules/hours_per_day", "rules/hours_per_day", "hours_per_day"];
    for (level, field) in fields.into_iter().enumerate() {
        let club = Club::new(&["olga"]).await;
        let (mut owner, pages) = pages(&club).await;
        assert_eq!(save(&club, &mut owner, &pages, level, (field, "2")).await, 303);
        let place = if level == 2 { " in this room" } else { "" };
        says(&owner.open(&pages[level]).await, &format!("A member can book 2 hours a day{place}."));
        assert_eq!(club.try_book("olga", &club.room, "03-04", (9, 12)).await.status, 409);

        assert_eq!(save(&club, &mut owner, &pages, level, (field, "")).await, 303);
        club.book("olga", &club.room, "03-04", (9, 12)).await;
    }
}

#[tokio::test]
async fn the_rules_name_the_room_that_needs_approval() {
    let club = Club::new(&["olga"]).await;
    let (mut owner, pages) = pages(&club).await;
    assert!(!owner.open(&pages[0]).await.text.contains("A different rule"));

    let room = club.change(&format!("desks/{}", club.room), json!({"approval": true})).await;
    let label = room["label"].as_str().expect("a label");
    let page = owner.open(&pages[0]).await;
    says(&page, &format!("confirmed at once. A different rule applies in: {label}."));
    assert_eq!(page.text.matches("A different rule").count(), 1);
}

#[tokio::test]
async fn a_limit_that_nobody_can_meet_is_named_and_stays_typed_at_every_level() {
    let club = Club::new(&["olga"]).await;
    let (mut owner, pages) = pages(&club).await;
    club.change("spaces/berlin", json!({"slot_minutes": 240})).await;

    let of_room = format!("/admin/desks/{}/rules", club.room);
    for (page, action, field) in [
        (&pages[0], SPACE, "rules/hours_per_day"),
        (&pages[1], &pages[1], "rules/hours_per_day"),
        (&pages[2], &of_room, "hours_per_day"),
    ] {
        let form = owner.open(page).await.form_with(action, field);
        let refused = owner.submit(&form.fill(field, "2")).await;
        says(&refused, "rule out every booking: Slot length; Daily hours per member.");
        assert_eq!(refused.form_with(action, field).value(field), "2", "{page}");
    }
    club.book("olga", &club.room, "03-04", (8, 12)).await;
}

#[tokio::test]
async fn a_rule_for_all_rooms_that_closes_one_of_them_changes_none() {
    let club = Club::new(&["olga"]).await;
    let (mut owner, pages) = pages(&club).await;
    club.edit_space(|space| {
        let rules = json!({"shortest_minutes": 300});
        let other = json!({"label": "Studio", "x": 9, "y": 9, "kind": "room", "rules": rules});
        space["halls"][0]["desks"].as_array_mut().expect("desks").push(other);
    })
    .await;

    let action = format!("/admin/desks/{}/rules", club.room);
    let form = owner.open(&pages[2]).await.form_with(&action, "hours_per_day");
    let refused = owner.submit(&form.fill("hours_per_day", "2").fill("all_rooms", "yes")).await;
    says(&refused, "Nobody could book in “Studio”.");
    club.book("olga", &club.room, "03-04", (9, 12)).await;
}

#[tokio::test]
async fn a_rooms_daily_limit_leads_to_the_one_of_all_rooms_together() {
    let club = Club::new(&["olga"]).await;
    let (mut owner, pages) = pages(&club).await;
    let room = owner.open(&pages[2]).await;
    says(&room, "Apply to each room separately");
    says(&room, "Limit all rooms together");
    assert!(!owner.open(&pages[1]).await.text.contains("rules/room_hours_per_day"));

    let limit = ("rules/room_hours_per_day", "2");
    assert_eq!(save(&club, &mut owner, &pages, 0, limit).await, 303);
    for page in [&pages[0], &pages[2]] {
        says(&owner.open(page).await, "A member can book 2 hours a day in all rooms together.");
    }
    club.is_refused("olga", &club.room, "03-04", (9, 12)).await;

    assert_eq!(save(&club, &mut owner, &pages, 0, (limit.0, "")).await, 303);
    club.book("olga", &club.room, "03-04", (9, 12)).await;
}
