//! Tests that a refusal of an admin form stands at its field, names the limit, and keeps the input.

use axum::http::StatusCode;
use serde_json::json;

use super::{
    admin::admin,
    branding::with_file,
    browser::{Browser, Form},
    space_forms::{earlier_form, form_with},
    times_and_places::says,
};
use crate::api::{
    bookings::rooms::{set_up, with_rooms},
    fixture::{Fixture, OPERATOR, Response, TOMORROW, get, patch},
};

const SPACE: &str = "/admin/spaces/nevsky";
/// Stands for a text that is longer than any field takes.
const LONG: &str = "long";

/// A field, what is typed into it, and a part of its error.
type Mistake = (&'static str, &'static str, &'static str);

/// The element of the field with this name, from its start to the next field.
fn field_of<'a>(page: &'a Response, name: &str) -> &'a str {
    let own_name = format!(" name=\"{name}\"");
    let mut fields = page.text.split("<div class=\"field").skip(1);
    let field = fields.find(|field| field.contains(&own_name) && field.contains("aria-invalid"));
    field.unwrap_or_else(|| panic!("{name} is not marked: {}", alert_of(page)))
}

fn alert_of(page: &Response) -> &str {
    let (_, rest) = page.text.split_once("<div class=\"alert\"").unwrap_or(("", &page.text));
    rest.split("</div>").next().unwrap_or_default()
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    let (_, rest) = text.split_once(start).unwrap_or_else(|| panic!("no {start} in {text}"));
    rest.split(end).next().unwrap_or_default()
}

/// Whether this text of a page is inside a closed `details`.
fn is_folded_away(page: &Response, text: &str) -> bool {
    let (before, _) = page.text.split_once(text).expect("the text is on the page");
    let mut are_open = Vec::new();
    for tag in before.split('<').filter_map(|tag| tag.split('>').next()) {
        if tag.starts_with("details") {
            are_open.push(tag.contains(" open"));
        } else if tag == "/details" {
            are_open.pop();
        }
    }
    are_open.contains(&false)
}

/// The form that a page sends to `action`, with the values that it needs.
async fn valid_form(
    root: &mut Browser<'_>,
    page: &str,
    action: &str,
    needs: &[(&str, &str)],
) -> Form {
    let form = root.open(page).await.form(action);
    needs.iter().fold(form, |form, (name, value)| form.fill(name, value))
}

/// Sends a form once for each mistake.
async fn check(root: &mut Browser<'_>, form: &Form, mistakes: &[Mistake]) {
    for (name, typed, said) in mistakes {
        let typed = if *typed == LONG { "x".repeat(2_100) } else { (*typed).to_owned() };
        let page = root.submit(&form.clone().fill(name, &typed)).await;
        let case = format!("{name} of {}", form.action);
        assert!(page.status.is_client_error(), "{case}: {}", page.status);

        let field = field_of(&page, name);
        let error = between(field, "<p class=\"wrong user-text\">", "</p>");
        assert!(error.contains(said), "{case}: {error}");
        assert!(!is_folded_away(&page, error), "{case}");

        let is_kept = [format!("value=\"{typed}\""), format!(">{typed}</textarea>")]
            .iter()
            .any(|kept| field.contains(kept));
        let is_secret = field.contains("type=\"password\"");
        assert_eq!(is_kept, !is_secret, "{case}: {field}");

        let id = between(field, " id=\"", "\"");
        assert!(alert_of(&page).contains(&format!("href=\"#{id}\"")), "{case}");

        // The alert words only the errors that no field shows.
        assert!(!alert_of(&page).contains("user-text"), "{case}: {}", alert_of(&page));
    }
}

/// Checks the error of a group of fields.
async fn check_group(root: &mut Browser<'_>, form: &Form, name: &str, said: &str) {
    let page = root.submit(form).await;
    let error = between(&page.text, &format!("<div id=\"about-{name}\">"), "</div>");
    assert!(error.contains(said), "{name}: {error}");
    assert!(!is_folded_away(&page, error), "{name}");
    assert!(alert_of(&page).contains(&format!("href=\"#field-{name}\"")), "{name}");
}

#[tokio::test]
async fn mistakes_in_a_space_stand_at_their_fields() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let form = earlier_form(&mut root, SPACE).await.fill("rules/longest_slots", "2");
    let of_rules_and_zones = [
        ("opening_hours/tue", "mornings", "08:00–20:00"),
        ("opening_hours/wed", "08:00-12:00, 11:00-14:00", "overlap"),
        ("rules/shortest_slots", "3", "longer than the longest"),
        ("rules/questions/2/label", LONG, "at most"),
    ];
    check(&mut root, &form, &of_rules_and_zones).await;
    let mistakes = [
        ("name", LONG, "at most"),
        ("address", LONG, "at most 200"),
        ("slug", "Not a slug", "lowercase"),
        ("time_zone", "Mars/Olympus", "Europe/Berlin"),
        ("slot_minutes", "5", "from 15 to 1440"),
        ("closures", "2027-05-03 A reason that goes on for more than forty letters", "at most 40"),
        ("rules/days_ahead", "999", "from 0 to 366"),
        ("rules/open_bookings_per_user", "-1", "from 0 to"),
        ("rules/hours_per_week", "many", "from 0 to"),
        ("rules/guests_per_member", "101", "from 0 to 100"),
    ];
    check(&mut root, &form, &mistakes).await;
    for mistake in mistakes.iter().filter(|(name, ..)| *name != "closures") {
        let form = form_with(&mut root, SPACE, mistake.0).await;
        check(&mut root, &form, &[*mistake]).await;
    }

    let form = form_with(&mut root, SPACE, "rules/shortest_slots").await;
    check(&mut root, &form.fill("rules/longest_slots", "2"), &of_rules_and_zones[2..3]).await;

    let form = form_with(&mut root, SPACE, "rules/questions/0/label").await;
    check(&mut root, &form, &[("rules/questions/0/label", LONG, "at most")]).await;
    let choice =
        form.fill("rules/questions/1/label", "Lunch").fill("rules/questions/1/type", "choice");
    check(&mut root, &choice, &[("rules/questions/1/options", LONG, "at most")]).await;
    check_group(&mut root, &choice, "rules-questions", "1 to 20").await;

    let zone = root.open(&format!("{SPACE}?tab=rules")).await.links(&format!("{SPACE}/halls/"));
    let zone = zone.iter().find(|link| link.contains("/zones/")).expect("a zone");
    let needs = [("own_hours", "yes"), ("rules/longest_slots", "2")];
    let form = valid_form(&mut root, zone, zone, &needs).await;
    check(&mut root, &form, &of_rules_and_zones).await;
    let choice =
        form.fill("rules/questions/1/label", "Lunch").fill("rules/questions/1/type", "choice");
    check_group(&mut root, &choice, "rules-questions", "1 to 20").await;

    let needs = [("name", "Annex"), ("days", "mon")];
    let form = valid_form(&mut root, "/admin/spaces", "/admin/spaces", &needs).await;
    let mistakes = [
        ("slug", "nevsky", "Another space uses it"),
        ("slug", LONG, "at most"),
        ("time_zone", "Berlin time", "Europe/Berlin"),
    ];
    check(&mut root, &form, &mistakes).await;
    check(&mut root, &form.clone().fill("slug", "annex"), &[("name", LONG, "at most")]).await;
    check_group(&mut root, &form.fill("days", ""), "opening_hours", "at least one day").await;
}

#[tokio::test]
async fn mistakes_about_desks_and_bookings_stand_at_their_fields() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let desks = app.desks().await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let hall = space["halls"][0]["id"].as_str().expect("a hall");

    let path = format!("{SPACE}/halls/{hall}/desks/new/edit");
    let needs = [("label", "New"), ("width", "50"), ("height", "50")];
    let form = valid_form(&mut root, &path, &path, &needs).await;
    let mistakes = [
        ("label", LONG, "at most"),
        ("x", "99999", "from 0 to"),
        ("y", "-1", "from 0 to"),
        ("rotation", "360", "from 0 to 359"),
        ("width", "1", "from 10 to 10000"),
        ("height", "tall", "from 10 to 10000"),
        ("capacity", "0", "from 1 to 1000"),
        ("features", LONG, "at most"),
        ("features", "a,b,c,d,e,f,g,h,i,j,k,l,m", "at most 12"),
    ];
    check(&mut root, &form, &mistakes).await;

    let of_periods = [
        ("starts_at", "2026-02-30", "a date that exists"),
        ("starts_time", "25:00", "a time of day"),
        ("ends_at", "2026-01-01", "after the start"),
        ("ends_time", "late", "a time of day"),
    ];
    let path = format!("{SPACE}/blocks");
    let form = valid_form(&mut root, &path, &path, &[]).await;
    check_group(&mut root, &form, "desks", "1 to 64").await;
    let form = form.fill("desks", &desks[0]);
    check(&mut root, &form, &of_periods).await;
    check(&mut root, &form, &[("reason", LONG, "at most"), ("ends_at", "2040-01-01", "2,048")])
        .await;

    let path = format!("{SPACE}/clear");
    let form = valid_form(&mut root, &path, &path, &[("sure", "yes")]).await;
    check(&mut root, &form, &of_periods).await;
    check(&mut root, &form, &[("notice", LONG, "at most"), ("ends_at", "2030-01-01", "400")]).await;

    let path = format!("{SPACE}/visit");
    let needs = [
        ("desk", desks[0].as_str()),
        ("guest/name", "Vic"),
        ("starts_at", "10:00"),
        ("ends_at", "11:00"),
    ];
    let form = valid_form(&mut root, &path, &path, &needs).await;
    let mistakes = [
        ("date", "yesterday", "a date that exists"),
        ("date", TOMORROW, "has not begun"),
        ("starts_at", "25:00", "a time of day"),
        ("ends_at", "09:00", "after the start"),
        ("guest/name", LONG, "at most"),
        ("guest/email", "vic", "anna@example.com"),
    ];
    check(&mut root, &form, &mistakes).await;

    let anna = app.member("anna@example.com").await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await;
    let booking = booked.body["id"].as_str().expect("a booking");
    for action in ["cancel", "waive"] {
        let path = format!("/admin/bookings/{booking}/{action}");
        let form = valid_form(&mut root, &path, &path, &[]).await;
        check(&mut root, &form, &[("reason", LONG, "at most")]).await;
    }

    let path = format!("{SPACE}/remove");
    let form = valid_form(&mut root, &path, &path, &[]).await;
    check(&mut root, &form, &[("notice", LONG, "at most")]).await;
}

#[tokio::test]
async fn a_long_reason_for_declining_returns_to_its_own_request() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let change = json!({"rules": {"approval": true}});
    app.send(patch("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&change)).await;

    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    let second = app.book(&anna, &desks[0], "12:00", "13:00").await;
    let action = format!("/admin/bookings/{}/decline", second.body["id"].as_str().expect("an id"));

    let form = valid_form(&mut root, "/admin/requests", &action, &[]).await;
    check(&mut root, &form, &[("reason", LONG, "at most")]).await;
    let refused = root.submit(&form.fill("reason", &"x".repeat(999))).await;
    assert_eq!(refused.form(&action).value("reason").len(), 999);
    assert_eq!(refused.text.matches("aria-invalid").count(), 1);
}

#[tokio::test]
async fn mistakes_in_plans_teams_and_integrations_stand_at_their_fields() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    for path in ["/admin/plans", "/admin/teams"] {
        let form = valid_form(&mut root, path, path, &[("name", "Taken")]).await;
        let saved = root.save(&form).await;
        says(&root.follow(&saved).await, "Saved.");

        let form = valid_form(&mut root, path, path, &[("name", "Flex")]).await;
        let mistakes = [
            ("name", LONG, "at most"),
            ("name", "Taken", "Another"),
            ("allowances/1/amount", "1000000", "from 0 to 999999"),
            ("allowances/2/amount", "5", "what this amount is for"),
        ];
        check(&mut root, &form, &mistakes).await;
        let twice = form.fill("allowances/0/amount", "1").fill("allowances/2/amount", "1");
        let twice = twice.fill("allowances/2/kinds", "desk");
        check_group(&mut root, &twice, "allowances", "one row only").await;
    }
    let form = valid_form(&mut root, "/admin/plans", "/admin/plans", &[("name", "Flex")]).await;
    check(&mut root, &form, &[("hours_per_month", "10000", "from 0 to 9999")]).await;

    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let place = format!("door {}", space["id"].as_str().expect("an id"));
    let needs = [("place", place.as_str())];
    let form = valid_form(&mut root, "/admin/devices", "/admin/devices", &needs).await;
    check(&mut root, &form, &[("name", LONG, "at most")]).await;

    // Each of the following forms is refused as it is read, so nothing is called.
    let form = valid_form(&mut root, "/admin/webhooks", "/admin/webhooks", &[]).await;
    check(&mut root, &form, &[("url", "no address", "https://"), ("url", LONG, "at most 512")])
        .await;
    check_group(&mut root, &form.fill("which", "some"), "events", "at least one event").await;

    let path = "/admin/identity-providers";
    let form = valid_form(&mut root, path, path, &[("name", "Work"), ("client_id", "mesto")]).await;
    let mistakes = [
        ("name", LONG, "at most"),
        ("issuer", "no address", "https://"),
        ("issuer", LONG, "at most 255"),
        ("client_id", LONG, "at most 255"),
        ("client_secret", LONG, "at most 1"),
        ("domains", "anna@example.com", "without a name"),
        ("session_hours", "0", "from 1 to"),
        ("scopes", "почта", "Latin letters"),
        ("role_claim", LONG, "at most 255"),
        ("team_claim", LONG, "at most 255"),
        ("plan_claim", LONG, "at most 255"),
        ("role_value", LONG, "at most 255"),
        ("plan_value", LONG, "at most 255"),
    ];
    check(&mut root, &form.fill("role", "admin"), &mistakes).await;
}

#[tokio::test]
async fn mistakes_in_forms_with_a_file_stand_at_their_fields() {
    let app = Fixture::new();
    let [neva] = set_up(&app, &with_rooms(), ["Neva"]).await;
    let mut root = admin(&app).await;
    let room = format!("{SPACE}/places/{neva}");
    let of_room = format!("/admin/desks/{neva}");
    let long = "x".repeat(999);

    for (page, action, text, file) in [
        ("/admin/branding", "/admin/branding", "name", "logo"),
        (&room, &of_room, "description", "image"),
    ] {
        let form = root.open(page).await.form_with(action, file).fill(text, &long);
        let refused = root.send(with_file(&form, file, b"")).await;
        let field = field_of(&refused, text);
        assert!(field.contains("at most") && field.contains(&long), "{field}");

        let refused = root.send(with_file(&form.fill(text, "Kept"), file, b"no image")).await;
        assert!(field_of(&refused, file).contains("PNG, JPEG or still WebP"), "{page}");
        says(&refused, "Kept");
    }

    let path = "/admin/imports/members";
    let form = valid_form(&mut root, path, path, &[]).await;
    let refused = root.send(with_file(&form, "file", b"")).await;
    assert!(field_of(&refused, "file").contains("empty"), "{}", field_of(&refused, "file"));
}

#[tokio::test]
async fn the_alert_takes_the_focus_and_links_to_the_wrong_fields_in_order() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let form = form_with(&mut root, SPACE, "slug").await.fill("slug", "A B").fill("name", "");
    let refused = root.submit(&form).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(alert_of(&refused).contains(" autofocus"), "{}", alert_of(&refused));
    assert_eq!(refused.links("#field-"), ["#field-name", "#field-slug"]);
}
