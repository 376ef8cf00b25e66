//! "Every day" of a series is each day on which its desk can be booked.

use serde_json::json;

use crate::api::{
    bookings::rooms::{set_up, with_rooms},
    fixture::Fixture,
};
use crate::pages::browser::Browser;

#[tokio::test]
async fn every_day_follows_the_hours_and_closures_of_the_desks_zone() {
    let (app, mut space) = (Fixture::new(), with_rooms());
    let day = json!([["08:00", "22:00"]]);
    let week =
        |days: &[&str]| serde_json::Value::from_iter(days.iter().map(|name| (*name, day.clone())));
    space["opening_hours"] = week(&["mon", "tue", "wed", "thu", "fri"]);
    space["closures"] = json!([{"date": "2026-03-16"}]);
    let zones = &mut space["halls"][0]["zones"];
    zones[2]["rules"] = json!({"opening_hours": week(&["mon", "tue", "wed", "thu", "fri", "sat", "sun"]), "closures": []});
    zones[3]["rules"] = json!({"opening_hours": week(&["mon", "fri", "sat"]), "closures": [{"date": "2026-03-14"}]});
    let desks = set_up(&app, &space, ["Neva", "P-1", "A-1"]).await;
    let mut anna = Browser::signed_in(&app, "anna@example.com").await;
    for (desk, dates) in desks.iter().zip([3, 1, 1]) {
        let friday = format!(
            "/spaces/nevsky/again?desk={desk}&starts_at=2026-03-13T07:00:00Z&ends_at=2026-03-13T08:00:00Z"
        );
        let form = anna.open(&friday).await.form("/series");
        let booked = anna.submit(&form.fill("every", "day").fill("until", "2026-03-16")).await;
        let series = anna.follow(&booked).await.text;
        assert_eq!(series.matches("class=\"booking-what\"").count(), dates, "{series}");
    }
}
