//! Numbers and texts in forms: nothing is changed silently, and errors name the wanted form.

use crate::{
    api::fixture::{Fixture, TOMORROW, get},
    pages::{
        admin::admin,
        space_forms::{earlier_form, form_with},
    },
};

const SPACE: &str = "/admin/spaces/nevsky";

#[tokio::test]
async fn invalid_value_is_refused_with_the_accepted_form() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = earlier_form(&mut root, SPACE).await;
    let before = app.state();
    let long = "n".repeat(61);
    for (name, typed, words) in [
        ("rules/hours_per_week", "100000", "from 0 to 65"),
        ("rules/open_bookings_per_user", "-1", "from 0 to 65"),
        ("rules/days_ahead", "1.5", "from 0 to 366"),
        ("rules/buffer_minutes", "99999999999999999999999", "from 0 to 1"),
        ("rules/check_in/opens_minutes_before", "10", "release time"),
        ("slot_minutes", "5", "from 15 to 1"),
        ("name", &long, "at most 60 characters"),
        ("name", "a\u{7}b", "one line"),
        ("time_zone", "+03:00", "Europe/Berlin"),
    ] {
        for form in [form.clone(), form_with(&mut root, SPACE, name).await] {
            let page = root.submit(&form.fill(name, typed)).await;
            assert_eq!(page.status, 422, "{name}");
            assert!(page.text.contains(words), "{name}: {}", page.text);
        }
    }
    assert_eq!(app.state(), before);

    let pasted = form.fill("rules/minimum_notice_minutes", "1\u{a0}440\u{200e}");
    let pasted = pasted.fill("opening_hours/mon", "\u{200e}9am\u{a0}to\u{a0}6pm");
    let pasted = pasted.fill("closures", "\u{200e}2027-05-03\u{a0}Party");
    assert_eq!(root.submit(&pasted).await.status, 303);
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    assert_eq!(space["rules"]["minimum_notice_minutes"], 1440);
    assert_eq!(space["opening_hours"]["mon"][0][1], "18:00");
    assert_eq!(space["closures"][0]["date"], "2027-05-03");

    let settings = root.open("/admin/settings").await.form("/admin/settings");
    let domains = |typed| {
        let form = settings.clone().fill("policy", "domains");
        form.fill("registration/domains", typed)
    };
    let page = root.submit(&domains("*.example.com")).await;
    assert!(page.text.contains("such as example.com"), "{}", page.text);
    let list = domains("@example.com;\u{a0}пример.рф\texample.org");
    assert_eq!(root.submit(&list).await.status, 303);

    let letters = root.open("/profile").await.form("/profile/letters");
    let page = root.submit(&letters.fill("reminder_minutes", "99999")).await;
    assert_eq!(page.status, 422);
}

#[tokio::test]
async fn a_number_that_a_page_cannot_use_is_reported() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let together = format!("/spaces/nevsky/together?date={TOMORROW}&from=10:00&to=12:00");
    for (path, value) in [
        (format!("{together}&seats=99"), "“99”"),
        (format!("{SPACE}/statistics?from=1999-01"), "“1999-01”"),
    ] {
        let page = root.open(&path).await;
        assert!(page.text.contains(value), "{path}: {}", page.text);
    }
}
