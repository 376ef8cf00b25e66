//! Tests of the tabs of a space's page: hours, holidays, and that each form saves only its own.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{
    admin::admin,
    browser::{Browser, Form},
    space_forms::{all_forms, form_with, ticked_forms},
    times_and_places::says,
};
use crate::api::fixture::{Fixture, OPERATOR, Response, TOMORROW, get, patch};

const PAGE: &str = "/admin/spaces/nevsky";
const UNSAVED: &str = ">Not saved yet</span>";

async fn space(app: &Fixture) -> Value {
    app.send(get("/api/v1/spaces/nevsky").token(OPERATOR)).await.body
}

async fn change(app: &Fixture, change: Value) {
    let call = patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&change);
    let changed = app.send(call).await;
    assert_eq!(changed.status, StatusCode::OK, "{changed:?}");
}

fn hours_form(page: &Response) -> Form {
    ticked_forms(page, PAGE).remove(0)
}

async fn save(root: &mut Browser<'_>, form: &Form) -> Response {
    let saved = root.submit(form).await;
    root.follow(&saved).await
}

async fn new_holiday(root: &mut Browser<'_>, first: &str, last: &str, reason: &str) -> Form {
    let form = form_with(root, PAGE, "holiday/date").await;
    form.fill("holiday/date", first).fill("holiday/until", last).fill("holiday/reason", reason)
}

#[tokio::test]
async fn days_are_switched_and_get_their_times() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let mut form = hours_form(&root.open(PAGE).await)
        .fill("hours/mon/0/closes", "24:00")
        .fill("hours/sat/open", "yes")
        .fill("hours/sat/0/opens", "22:00")
        .fill("hours/sat/0/closes", "02:00");
    form.fields.retain(|(name, _)| name != "hours/tue/open" && name != "hours/sun/open");
    save(&mut root, &form).await;

    let hours = &space(&app).await["opening_hours"];
    assert_eq!(hours["mon"], json!([["08:00", "24:00"]]));
    assert_eq!(hours["tue"], json!([]));
    assert_eq!(hours["sat"], json!([["22:00", "24:00"]]));
    assert_eq!(hours["sun"], json!([["00:00", "02:00"]]));
}

#[tokio::test]
async fn break_and_copy_save_nothing_until_save_is_pressed() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let before = space(&app).await;

    let mut page = root.open(PAGE).await;
    assert!(!page.text.contains(UNSAVED));
    for button in ["break/mon", "copy", "join/fri/1"] {
        says(&page, &format!("name=\"apply\" value=\"{button}\""));
        page = root.submit(&hours_form(&page).fill("apply", button)).await;
        says(&page, UNSAVED);
    }
    assert_eq!(space(&app).await, before);

    save(&mut root, &hours_form(&page)).await;
    let hours = &space(&app).await["opening_hours"];
    assert_eq!(hours["thu"], json!([["08:00", "12:00"], ["13:00", "22:00"]]));
    assert_eq!(hours["fri"], json!([["08:00", "22:00"]]));
    assert_eq!(hours["sat"], before["opening_hours"]["sat"]);
}

#[tokio::test]
async fn refused_hours_stay_in_the_form_and_name_their_day() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = hours_form(&root.open(PAGE).await)
        .fill("hours/wed/1/opens", "11:00")
        .fill("hours/wed/1/closes", "14:00");

    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    says(&refused, "<a href=\"#field-opening_hours-wed\">Wednesday</a>");
    says(&refused, UNSAVED);
    assert_eq!(hours_form(&refused).value("hours/wed/1/opens"), "11:00");
}

#[tokio::test]
async fn stale_hours_take_the_other_editors_days_also_after_a_break() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let form = hours_form(&root.open(PAGE).await);
    change(&app, json!({"opening_hours": {"mon": "09:00-17:00", "tue": "10:00-16:00"}})).await;

    let with_break = root.submit(&form.fill("apply", "break/mon")).await;
    let late = root.submit(&hours_form(&with_break)).await;
    assert_eq!(late.status, StatusCode::PRECONDITION_FAILED);
    says(&late, "Current value: 09:00–17:00");

    save(&mut root, &hours_form(&late)).await;
    let hours = &space(&app).await["opening_hours"];
    assert_eq!(hours["mon"], json!([["08:00", "12:00"], ["13:00", "22:00"]]));
    assert_eq!(hours["tue"], json!([["10:00", "16:00"]]));
}

#[tokio::test]
async fn a_holiday_is_added_changed_removed_and_brought_back() {
    let app = Fixture::with_space().await;
    change(&app, json!({"closures": []})).await;
    let mut root = admin(&app).await;

    // What somebody else adds while the form is open stays.
    let form = new_holiday(&mut root, "2026-12-24", "2026-12-26", "Winter").await;
    let theirs = json!({"date": "2026-01-01", "reason": "New Year"});
    change(&app, json!({"closures": [theirs]})).await;
    let page = save(&mut root, &form).await;
    says(&page, "Past holidays: 1");
    assert_eq!(space(&app).await["closures"].as_array().map(Vec::len), Some(4));

    let form = page.form_with(PAGE, "old/date").fill("holiday/date", "2026-12-31");
    let page = save(&mut root, &form.fill("holiday/until", "")).await;
    let moved = json!([theirs, {"date": "2026-12-31", "reason": "Winter"}]);
    assert_eq!(space(&app).await["closures"], moved);

    let page = save(&mut root, &page.form_with(PAGE, "old/date").fill("remove", "yes")).await;
    assert_eq!(space(&app).await["closures"], json!([theirs]));

    let mut forms = page.forms(PAGE).into_iter();
    let undo = forms.find(|form| form.value("holiday/reason") == "Winter").expect("Undo");
    save(&mut root, &undo).await;
    assert_eq!(space(&app).await["closures"], moved);
}

#[tokio::test]
async fn a_refused_holiday_keeps_its_input_and_is_not_listed() {
    let app = Fixture::with_space().await;
    change(&app, json!({"closures": []})).await;
    let mut root = admin(&app).await;
    let long = "x".repeat(41);

    for (first, last, reason, field, said) in [
        ("", "", "Fair", "date", "Choose a date"),
        ("2026-05-08", "2026-05-03", "Fair", "until", "not be before the first"),
        ("2026-05-01", "9999-12-31", "Fair", "until", "at most 200"),
        ("2026-05-01", "", long.as_str(), "reason", "at most 40"),
    ] {
        let form = new_holiday(&mut root, first, last, reason).await;
        let refused = root.submit(&form).await;
        says(&refused, said);
        says(&refused, &format!("href=\"#field-holiday-{field}\""));
        says(&refused, "No holidays are planned");

        let kept = refused.form_with(PAGE, "holiday/date");
        let names = ["holiday/date", "holiday/until", "holiday/reason"];
        assert_eq!(names.map(|name| kept.value(name)), [first, last, reason]);
    }
}

#[tokio::test]
async fn a_holiday_on_a_booked_day_asks_first_and_then_counts_the_bookings() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    app.book(&anna, &app.desks().await[0], "10:00", "11:00").await;
    let mut root = admin(&app).await;
    let before = space(&app).await;

    let form = new_holiday(&mut root, TOMORROW, "", "Repairs").await;
    let asked = root.submit(&form).await;
    says(&asked, "anna@example.com");
    assert_eq!(space(&app).await, before);

    says(&save(&mut root, &asked.form(PAGE)).await, "1 still booked");
}

#[tokio::test]
async fn a_form_that_is_saved_untouched_changes_nothing() {
    let app = Fixture::with_space().await;
    let rules = json!({
        "minimum_notice_minutes": 7, "days_ahead": 45, "shortest_slots": 2, "longest_slots": 5,
        "open_bookings_per_user": 7, "hours_per_week": 33, "guests_per_member": 2,
        "buffer_minutes": 20, "cancel_notice_minutes": 90, "book_running_slot": true,
        "check_in": {"opens_minutes_before": 0, "release_minutes_after": 25},
        "charge_no_shows": true, "approval": true, "public_requests": true,
        "questions": [{"key": "lunch", "label": "Lunch", "type": "text", "required": true}],
    });
    let hours = json!({"mon": "08:10-12:00, 13:00-19:50"});
    change(&app, json!({"rules": rules, "opening_hours": hours, "address": "Nevsky 1"})).await;
    let mut root = admin(&app).await;
    let settings = |space: Value| {
        ["name", "address", "open", "opening_hours", "closures", "rules"]
            .map(|it| space[it].clone())
    };
    let before = settings(space(&app).await);

    let count = all_forms(&mut root, PAGE).await.len();
    assert!(count >= 5);
    for number in 0..count {
        // Each save may raise the revision, so the forms are read anew.
        let form = all_forms(&mut root, PAGE).await.remove(number);
        if form.value("part") == "holiday" && form.value("old/date").is_empty() {
            continue;
        }
        save(&mut root, &form).await;
        assert_eq!(settings(space(&app).await), before, "{}", form.value("part"));
    }
}

#[tokio::test]
async fn a_box_that_is_unticked_is_switched_off() {
    let app = Fixture::with_space().await;
    change(&app, json!({"rules": {"approval": true}})).await;
    let mut root = admin(&app).await;

    for field in ["open", "rules/approval"] {
        let mut form = form_with(&mut root, PAGE, field).await;
        form.fields.retain(|(name, _)| name != field);
        save(&mut root, &form).await;
    }

    let space = space(&app).await;
    assert_eq!(space["open"], false);
    assert_eq!(space["rules"]["approval"], Value::Null);
}

#[tokio::test]
async fn saving_one_rule_leaves_the_others_as_they_are() {
    let app = Fixture::with_space().await;
    let rules = json!({"days_ahead": 45, "guests_per_member": 2, "approval": true});
    change(&app, json!({"rules": rules})).await;
    let mut root = admin(&app).await;
    let mut expected = space(&app).await["rules"].take();

    let form = form_with(&mut root, PAGE, "rules/buffer_minutes").await;
    let page = save(&mut root, &form.fill("rules/buffer_minutes", "15")).await;
    says(&page, "A desk stays free for 15");
    says(&page, "Nobody has to check in.");
    assert!(!page.text.contains("name=\"rule\" open"));

    expected["buffer_minutes"] = json!(15);
    assert_eq!(space(&app).await["rules"], expected);
}

#[tokio::test]
async fn a_refused_rule_stays_open_under_the_sentence_of_what_is_saved() {
    let app = Fixture::with_space().await;
    change(&app, json!({"rules": {"days_ahead": 45}})).await;
    let mut root = admin(&app).await;

    let form = form_with(&mut root, PAGE, "rules/days_ahead").await;
    let refused = root.submit(&form.fill("rules/days_ahead", "999")).await;
    says(&refused, "Members can book up to 45 days ahead.");
    assert_eq!(refused.form_with(PAGE, "rules/days_ahead").value("rules/days_ahead"), "999");
    assert_eq!(refused.text.matches("name=\"rule\" open").count(), 1);
}

#[tokio::test]
async fn every_rule_has_one_form() {
    let app = Fixture::with_space().await;
    let page = admin(&app).await.open(&format!("{PAGE}?tab=rules")).await;

    // Thirteen rules have a number, and four are on or off.
    let fields = page.text.split(" name=\"rules/").skip(1);
    let names: Vec<_> = fields.filter_map(|field| field.split('"').next()).collect();
    assert_eq!(names.len(), 17);
    assert_eq!(names.iter().collect::<std::collections::BTreeSet<_>>().len(), 17);
}
