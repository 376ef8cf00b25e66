//! Tests of the settings page, whose subjects each have a form of their own.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{admin::admin, browser::Form, space_forms::ticked_forms, times_and_places::says};
use crate::api::fixture::{Fixture, OPERATOR, Response, get, patch, post};

const PAGE: &str = "/admin/settings";
const API: &str = "/api/v1/admin/settings";

/// The one form with every subject that earlier releases had.
pub(super) fn whole_form(page: &Response) -> Form {
    let mut forms = page.forms(PAGE).into_iter();
    let mut whole = forms.next().expect("a form");
    for (name, value) in forms.flat_map(|form| form.fields) {
        whole = whole.fill(&name, &value);
    }
    whole.fields.retain(|(name, _)| name != "subject");
    whole
}

async fn settings(app: &Fixture) -> Value {
    let mut settings = app.succeeds(get(API).token(OPERATOR)).await;
    settings.as_object_mut().expect("an object").remove("version");
    settings
}

#[tokio::test]
async fn saving_one_subject_leaves_all_settings_as_they_are() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;
    let plan = json!({"name": "Flex"});
    app.succeeds(post("/api/v1/admin/plans").token(OPERATOR).json(&plan)).await;
    let unusual = json!({
        "registration": {"policy": "invitation"}, "verify_email": true, "language": "de",
        "refuse_common_passwords": true, "front_desk_sees_members": true, "default_plan": "Flex",
        "guest_retention_days": 9, "anonymize_after_days": 400, "invoice_names_days": 50,
        "privacy_url": "https://owner.example/privacy", "allowed_origins": ["https://owner.example"],
    });
    app.succeeds(patch(API).token(OPERATOR).json(&unusual)).await;
    let before = settings(&app).await;

    let subjects = root.open(PAGE).await.forms(PAGE).len();
    assert_eq!(subjects, 7);
    for number in 0..subjects {
        let form = ticked_forms(&root.open(PAGE).await, PAGE).remove(number);
        let saved = root.submit(&form).await;
        assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.words());
        assert_eq!(settings(&app).await, before, "{}", form.value("subject"));
    }
}

#[tokio::test]
async fn a_refused_subject_stays_open_under_the_words_of_what_is_saved() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let form = root.open(PAGE).await.form_with(PAGE, "guest_retention_days");
    let form = form.fill("guest_retention_days", "7").fill("anonymize_after_days", "soon");
    let refused = root.submit(&form).await;

    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    says(&refused, "Guests are erased after 30 days.");
    assert_eq!(refused.text.matches("name=\"subject\" open").count(), 1);
    assert_eq!(refused.form_with(PAGE, "guest_retention_days").value("guest_retention_days"), "7");
}

#[tokio::test]
async fn an_earlier_releases_form_comes_back_whole() {
    let app = Fixture::with_space().await;
    let mut root = admin(&app).await;

    let form = whole_form(&root.open(PAGE).await).fill("language", "fr");
    let refused = root.submit(&form.fill("guest_retention_days", "soon")).await;
    root.submit(&refused.form(PAGE).fill("guest_retention_days", "7")).await;

    let saved = settings(&app).await;
    assert_eq!([&saved["language"], &saved["guest_retention_days"]], [&json!("fr"), &json!(7)]);
}
