//! Holidays by hand and from an iCalendar file, and what becomes of the bookings in them.

use serde_json::{Value, json};

use super::{
    browser::{Browser, Form},
    setup::upload,
    space_forms::{form_with, ticked_forms},
    times_and_places::says,
};
use crate::api::{
    club::{Club, email, hours},
    fixture::Response,
};

const SPACE: &str = "/admin/spaces/berlin";
const PAGE: &str = "/admin/spaces/berlin/holidays";

async fn owner(club: &Club) -> Browser<'_> {
    club.set("olga", json!({"role": "admin"})).await;
    club.change("spaces/berlin", json!({"closures": []})).await;
    Browser::signed_in_as(&club.app, &email("olga")).await
}

async fn preview(owner: &mut Browser<'_>, file: &str) -> Response {
    let form = owner.open(PAGE).await.form(PAGE);
    upload(owner, &form, Some(("file", file))).await
}

fn calendar(events: &[&str]) -> String {
    let events = events.iter().map(|event| format!("BEGIN:VEVENT\n{event}\nEND:VEVENT\n"));
    format!("BEGIN:VCALENDAR\n{}END:VCALENDAR\n", events.collect::<String>())
}

async fn closures(club: &Club) -> Value {
    club.read("spaces/berlin/export").await["closures"].take()
}

#[tokio::test]
async fn the_ticked_days_of_a_preview_are_added() {
    let club = Club::new(&["olga"]).await;
    let mut owner = owner(&club).await;
    let file = calendar(&[
        "DTSTART;VALUE=DATE:20260101\nSUMMARY:Past",
        "DTSTART;VALUE=DATE:20260310\nSUMMARY:Whole",
        "DTSTART;VALUE=DATE:20260311\nSUMMARY:Eve",
        "DTSTART;VALUE=DATE:20260312\nSUMMARY:<b>Unwanted",
        "DTSTART;VALUE=DATE:20260313\nRRULE:FREQ=YEARLY;BYEASTER=1\nSUMMARY:Odd",
    ]);
    let page = preview(&mut owner, &file).await;
    says(&page, "&lt;b&gt;Unwanted");
    says(&page, "Odd: it repeats by a rule that is not supported.");
    assert_eq!(closures(&club).await, json!([]));

    let mut form = ticked_forms(&page, PAGE).remove(0).fill("day/2026-03-11/closed", "13:00-24:00");
    form.fields.retain(|(name, _)| name != "day/2026-03-12/add");
    assert_eq!(upload(&mut owner, &form, None).await.status, 303);
    let eve = json!({"date": "2026-03-11", "reason": "Eve", "closed_from": "13:00", "closed_until": "24:00"});
    assert_eq!(closures(&club).await, json!([{"date": "2026-03-10", "reason": "Whole"}, eve]));

    says(&preview(&mut owner, &file).await, "Days that are holidays already: 2");
}

#[tokio::test]
async fn the_longest_preview_is_saved_after_a_question_about_its_bookings() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;
    let event = format!("DTSTART:20260304\nDTEND:20270304\nSUMMARY:{}", "я".repeat(40));

    let page = preview(&mut owner, &calendar(&[&event])).await;
    says(&page, "Later days that do not fit: 165");
    let asked = upload(&mut owner, &ticked_forms(&page, PAGE).remove(0), None).await;
    says(&asked, "This change affects bookings");
    assert_eq!(closures(&club).await, json!([]));

    assert_eq!(owner.submit(&asked.form(PAGE)).await.status, 303);
    assert_eq!(closures(&club).await.as_array().map(Vec::len), Some(200));
}

#[tokio::test]
async fn a_file_that_cannot_be_read_is_told_why() {
    let club = Club::new(&["olga"]).await;
    let mut owner = owner(&club).await;
    for (file, status, why) in [
        ("Date,Name\n".to_owned(), 422, "not an iCalendar file"),
        ("BEGIN:VCALENDAR\nBEGIN:VEVENT\n".to_owned(), 422, "cut off"),
        (String::new(), 422, "empty"),
        ("x".repeat((1 << 20) + 1), 413, "1 MB"),
    ] {
        let page = preview(&mut owner, &file).await;
        assert_eq!(page.status, status);
        says(&page, why);
    }
}

#[tokio::test]
async fn a_half_day_closes_only_its_part() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    club.book("anna", &club.room, "03-04", (9, 10)).await;

    let form = form_with(&mut owner, SPACE, "holiday/date").await;
    let form = form.fill("holiday/date", "2026-03-04").fill("holiday/closed", "13:00-24:00");
    assert_eq!(owner.submit(&form).await.status, 303);
    club.book("anna", &club.desk, "03-04", (9, 13)).await;
    club.try_book("anna", &club.room, "03-04", (12, 14))
        .await
        .is_problem(422, "outside_opening_hours");

    // The booking until 13:00 stands in the way of an earlier close.
    let earlier = form.fill("holiday/closed", "12:00-24:00");
    says(&owner.submit(&earlier).await, "This change affects bookings");
}

#[tokio::test]
async fn past_holidays_make_room_for_new_ones() {
    let club = Club::new(&[]).await;
    let past = json!({"date": "2020-01-01", "until": "2026-01-31"});
    let ahead = |until| json!({"closures": [past, {"date": "2026-04-01", "until": until}]});

    let space = club.change("spaces/berlin", ahead("2026-05-19")).await;
    assert_eq!(space["closures"][0]["date"], "2026-01-31");
    let space = club.change("spaces/berlin", ahead("2026-05-20")).await;
    assert_eq!(space["closures"][0]["date"], "2026-04-01");

    // The 200th and the 201st day.
    club.change("spaces/berlin", ahead("2026-10-17")).await;
    assert_eq!(club.admin_patch("spaces/berlin", &ahead("2026-10-18")).await.status, 422);
}

async fn new_holiday(owner: &mut Browser<'_>, date: &str, name: &str) -> Form {
    let form = form_with(owner, SPACE, "holiday/date").await;
    form.fill("holiday/date", &format!("2026-{date}")).fill("holiday/reason", name)
}

/// Presses the button of a preview that saves and cancels.
async fn save_and_cancel(owner: &mut Browser<'_>, asked: &Response, path: &str) {
    says(asked, "name=\"cancel_bookings\"");
    let saved = owner.submit(&asked.form(path).fill("cancel_bookings", "yes")).await;
    assert_eq!(saved.status, 303, "{}", saved.text);
}

/// A booking's status, notice and mark, and how often it was stored.
async fn fate(club: &Club, name: &str, id: &str) -> Value {
    let booking = club.booking(name, id).await;
    json!([booking["status"], booking["notice"], booking["unavailable"], booking["version"]])
}

#[tokio::test]
async fn one_button_saves_a_holiday_and_cancels_its_bookings_and_removing_it_opens_the_day() {
    let club = Club::new(&["olga", "anna", "boris"]).await;
    let mut owner = owner(&club).await;
    club.plan("anna", &[hours(4, "room")]).await;
    let hit = club.book("anna", &club.room, "03-04", (9, 12)).await;
    let spared = club.book("anna", &club.room, "03-05", (9, 10)).await;
    club.wait("boris", &club.room, "03-04", false).await;

    let form = new_holiday(&mut owner, "03-04", "Repairs").await;
    let asked = owner.submit(&form).await;
    says(&asked, "anna@example.com");
    says(&asked, "Save and cancel 1 booking");
    assert_eq!(closures(&club).await, json!([]));

    save_and_cancel(&mut owner, &asked, SPACE).await;
    assert_eq!(closures(&club).await, json!([{"date": "2026-03-04", "reason": "Repairs"}]));
    assert_eq!(fate(&club, "anna", &hit).await, json!(["cancelled", "Repairs", null, 2]));
    assert_eq!(fate(&club, "anna", &spared).await, json!(["active", null, null, 1]));
    assert_eq!(club.balances("anna", "03").await, "plan 1/4");
    assert!(club.active("boris").await.is_empty());

    // A second click changes nothing.
    save_and_cancel(&mut owner, &asked, SPACE).await;
    let removal = form_with(&mut owner, SPACE, "old/date").await.fill("remove", "yes");
    assert_eq!(owner.submit(&removal).await.status, 303);
    club.book("olga", &club.room, "03-04", (13, 14)).await;
}

#[tokio::test]
async fn each_booking_that_a_file_cancels_has_the_name_of_its_own_holiday() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    let mut ids = Vec::new();
    for date in ["03-04", "03-05", "03-06", "03-09"] {
        ids.push(club.book("anna", &club.desk, date, (9, 10)).await);
    }
    // The booking of this holiday was kept, and no other holiday cancels it.
    club.close_on(&["03-09"]).await;

    let file = calendar(&[
        "DTSTART:20260304\nSUMMARY:Spring",
        "DTSTART:20260305",
        "DTSTART:20260306\nSUMMARY:Founders",
    ]);
    let page = preview(&mut owner, &file).await;
    let asked = upload(&mut owner, &ticked_forms(&page, PAGE).remove(0), None).await;
    says(&asked, "Save and cancel 3 bookings");
    save_and_cancel(&mut owner, &asked, PAGE).await;

    let expected = [
        json!(["cancelled", "Spring", null, 2]),
        json!(["cancelled", null, null, 2]),
        json!(["cancelled", "Founders", null, 2]),
        json!(["active", null, "closed", 2]),
    ];
    for (id, expected) in ids.iter().zip(expected) {
        assert_eq!(fate(&club, "anna", id).await, expected);
    }
}

#[tokio::test]
async fn a_booking_that_has_begun_or_is_open_in_part_stays_until_the_holiday_is_removed() {
    let club = Club::new(&["olga", "anna", "boris", "vera"]).await;
    let running = club.book("anna", &club.desk, "03-04", (9, 14)).await;
    let partly = club.book("boris", &club.room, "03-04", (11, 14)).await;
    let wholly = club.book("vera", &club.room, "03-04", (15, 16)).await;
    club.go_to("03-04", 10).await;
    let mut owner = owner(&club).await;

    let form = new_holiday(&mut owner, "03-04", "Party").await;
    let asked = owner.submit(&form.fill("holiday/closed", "13:00-24:00")).await;
    says(&asked, "Save and cancel 1 booking");
    assert_eq!(asked.text.matches("Is not cancelled").count(), 2);
    save_and_cancel(&mut owner, &asked, SPACE).await;

    assert_eq!(fate(&club, "vera", &wholly).await, json!(["cancelled", "Party", null, 2]));
    let staying = [("anna", &running), ("boris", &partly)];
    for (name, id) in staying {
        assert_eq!(fate(&club, name, id).await, json!(["active", null, "partly_closed", 2]));
    }

    let removal = form_with(&mut owner, SPACE, "old/date").await.fill("remove", "yes");
    assert_eq!(owner.submit(&removal).await.status, 303);
    for (name, id) in staying {
        assert_eq!(fate(&club, name, id).await, json!(["active", null, null, 3]));
    }
}

#[tokio::test]
async fn a_holiday_cancels_one_date_of_a_series_with_attendees_and_a_request() {
    let club = Club::new(&["olga", "anna", "boris"]).await;
    let mut owner = owner(&club).await;
    club.two_weeks_ahead(json!({})).await;
    club.rolling(json!({"title": "Sync", "attendees": [{"email": email("boris")}]})).await;
    club.change("spaces/berlin", json!({"rules": {"approval": true}})).await;
    let request = club.book("boris", &club.desk, "03-10", (13, 14)).await;

    let form = new_holiday(&mut owner, "03-10", "Repairs").await;
    let asked = owner.submit(&form).await;
    says(&asked, "Save and cancel 2 bookings");
    save_and_cancel(&mut owner, &asked, SPACE).await;

    let left = club.active("anna").await;
    assert_eq!(left.len(), 1);
    assert!(left[0]["starts_at"].as_str().is_some_and(|at| at.starts_with("2026-03-03")));
    assert_eq!(fate(&club, "boris", &request).await, json!(["cancelled", "Repairs", null, 2]));
}

#[tokio::test]
async fn a_holiday_tells_of_a_booking_and_a_waitlist_entry_in_one_email() {
    let club = Club::new(&["olga", "anna", "boris"]).await;
    let mut owner = owner(&club).await;
    club.book("boris", &club.room, "03-04", (9, 12)).await;
    club.wait("anna", &club.room, "03-04", false).await;
    club.book("anna", &club.desk, "03-04", (13, 14)).await;
    club.emails().await;

    let form = new_holiday(&mut owner, "03-04", "Repairs").await;
    let asked = owner.submit(&form).await;
    let saved = owner.submit(&asked.form(SPACE).fill("cancel_bookings", "yes")).await;
    says(&owner.follow(&saved).await, "The holiday is saved, and the bookings are cancelled.");
    club.app.service.resolve_waitlists().await;

    let mut sent = club.emails().await;
    sent.retain(|sent| sent.to == email("anna"));
    assert_eq!(sent.len(), 1, "{sent:#?}");
    assert!(sent[0].text.contains("Repairs") && sent[0].text.contains("waitlist"), "{sent:#?}");
}

#[tokio::test]
async fn bookings_that_were_kept_are_cancelled_later_and_leave_no_block() {
    let club = Club::new(&["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    let booking = club.book("anna", &club.desk, "03-04", (9, 12)).await;
    let form = new_holiday(&mut owner, "03-04", "Repairs").await;
    let asked = owner.submit(&form).await;
    assert_eq!(owner.submit(&asked.form(SPACE)).await.status, 303);
    assert_eq!(fate(&club, "anna", &booking).await, json!(["active", null, "closed", 2]));

    let clear = format!("{SPACE}/clear");
    let link = owner.open(SPACE).await.links(&format!("{clear}?")).remove(0);
    let form = ticked_forms(&owner.open(&link).await, &clear).remove(0);
    owner.submit(&form.fill("sure", "yes")).await;
    assert_eq!(club.booking("anna", &booking).await["notice"], "Repairs");

    club.close_on(&[]).await;
    club.book("anna", &club.desk, "03-04", (9, 12)).await;
}

#[tokio::test]
async fn cancelling_is_not_offered_before_the_upgrade_is_finished() {
    let club = Club::in_format(12, &["olga", "anna"]).await;
    let mut owner = owner(&club).await;
    club.book("anna", &club.desk, "03-04", (9, 12)).await;

    let form = new_holiday(&mut owner, "03-04", "Repairs").await;
    let asked = owner.submit(&form).await;
    says(&asked, "This change affects bookings");
    assert!(!asked.text.contains("cancel_bookings"));
}

/// The names of the holidays after a file's preview is saved as it is ticked.
async fn saved_as_ticked(club: &Club, file: &str) -> (Response, Vec<String>) {
    let mut owner = owner(club).await;
    let page = preview(&mut owner, file).await;
    let saved = upload(&mut owner, &ticked_forms(&page, PAGE).remove(0), None).await;
    assert_eq!(saved.status, 303, "{}", saved.text);

    let all = closures(club).await;
    let names = all.as_array().expect("a list").iter().filter_map(|day| day["reason"].as_str());
    (page, names.map(str::to_owned).collect())
}

#[tokio::test]
async fn seven_years_of_a_public_calendar_give_the_coming_public_holidays() {
    let club = Club::new(&["olga"]).await;
    let observance = "Observance\\nTo hide observances\\, go to Google Calendar Settings > Here";
    let mut events = Vec::new();
    for year in (2023..2030).rev() {
        for month in 1..=12 {
            let on = |day: u8| format!("DTSTART;VALUE=DATE:{year}{month:02}{day:02}");
            // The last observance shares its date with the holiday.
            let observances = (13..=20).map(on);
            events.extend(
                observances.map(|start| format!("{start}\nSUMMARY:No\nDESCRIPTION:{observance}")),
            );
            events.push(format!("{}\nSUMMARY:{year}-{month}\nDESCRIPTION:Public holiday", on(20)));
        }
    }

    let events: Vec<_> = events.iter().map(String::as_str).collect();
    let (_, names) = saved_as_ticked(&club, &calendar(&events)).await;
    let months =
        (2026..=2028).flat_map(|year| (1..=12).map(move |month| format!("{year}-{month}")));
    assert_eq!(names, months.skip(2).collect::<Vec<_>>());
}

#[tokio::test]
async fn only_what_its_publisher_calls_a_public_holiday_is_ticked() {
    let club = Club::new(&["olga"]).await;
    let days = [
        // In the shape of Google Calendar.
        ("Yes 1", "Gesetzlicher Feiertag"),
        ("Roses", "Día señalado\\nPara ocultarlos\\, ve a Google Calendar\u{a0}> Festivos"),
        ("Kings (regionaler Feiertag)", "Feiertag in Nord\\, Süd"),
        ("Penance (North)", "Public holiday in: North"),
        // Of Thunderbird.
        ("Yes 2 ", "National holiday -  It is an observance of spring."),
        ("Yes 3 ", "Christian -  A feast."),
        ("Harvest  (N\\, S)", "Silent Day\\, public holiday -  In two states."),
        ("Peace", "Common local holiday"),
        ("Beer", "Observance - A day of beer."),
        ("Equinox", "Season"),
        ("Summer time", "Clock change/Daylight Saving Time"),
        // Of Office Holidays.
        ("Yes 4", " Public holiday in this country since 1900\\n\\nInformation provided by us"),
        ("Fair (Regional Holiday)", ""),
        ("Mothers (Not a Public Holiday)", ""),
        // An owner's own calendar.
        ("Yes 5", "Observance of our birthday\\n<a href=\"https://meet.google.com\">Google</a>"),
    ];
    let events = (10..).zip(days).map(|(day, (name, description))| {
        format!("DTSTART;VALUE=DATE:202604{day}\nSUMMARY:{name}\nDESCRIPTION:{description}")
    });
    let events: Vec<_> = events.collect();
    let events: Vec<_> = events.iter().map(String::as_str).collect();

    let (page, names) = saved_as_ticked(&club, &calendar(&events)).await;
    assert_eq!(names, ["Yes 1", "Yes 2", "Yes 3", "Yes 4", "Yes 5"]);
    assert_eq!(page.text.matches("Only in some regions").count(), 5);
    says(&page, "Days that are not public holidays: 5");
}

#[tokio::test]
async fn nothing_is_ticked_in_a_calendar_that_mixes_holidays_with_other_days() {
    let club = Club::new(&["olga"]).await;
    let file = calendar(&["DTSTART:20260501\nSUMMARY:Labour", "DTSTART:20261031\nSUMMARY:Ghosts"]);
    for line in ["X-APPLE-REGION:DE", "PRODID:-//Calendar Labs//Calendar 1.0//EN"] {
        let file = file.replacen('\n', &format!("\n{line}\n"), 1);
        let (page, names) = saved_as_ticked(&club, &file).await;
        says(&page, "does not say which of its days are public holidays");
        says(&page, "Ghosts");
        assert!(names.is_empty(), "{names:?}");
    }
}
