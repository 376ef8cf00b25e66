//! Tests of branding and the pictures of halls on the pages, and of forms with files.

use axum::http::StatusCode;
use mesto_service::shared::{Fault, IMAGE_FILE_BYTES};

use super::browser::{Browser, Form, HOST};
use crate::api::{
    branding::png,
    fixture::{Call, Fixture, OPERATOR, TOMORROW, get, post},
};

/// The form with a file, as a browser sends it.
pub(crate) fn with_file(form: &Form, field: &str, file: &[u8]) -> Call {
    let part = |name: &str| format!("--edge\r\nContent-Disposition: form-data; name=\"{name}\"");
    let mut head = String::new();
    for (name, value) in form.fields.iter().filter(|(name, _)| name != field) {
        head += &format!("{}\r\n\r\n{value}\r\n", part(name));
    }
    let name = if file.is_empty() { "" } else { "план.png" };
    head += &format!("{}; filename=\"{name}\"\r\n\r\n", part(field));
    post(&form.action)
        .header("origin", &format!("http://{HOST}"))
        .header("content-type", "multipart/form-data; boundary=edge")
        .bare_body(&[head.as_bytes(), file, b"\r\n--edge--\r\n"].concat())
}

async fn admin(app: &Fixture) -> Browser<'_> {
    app.admin("root@example.com").await;
    Browser::signed_in_as(app, "root@example.com").await
}

#[tokio::test]
async fn branding_is_on_the_pages_even_without_a_leader() {
    let app = Fixture::with_space().await;
    let mut admin = admin(&app).await;
    let mut visitor = Browser::new(&app);
    let plain = visitor.open("/sign-in").await;
    assert!(plain.text.contains(" · Mesto</title>") && plain.links("/accent/").is_empty());

    let form = admin.open("/admin/branding").await.form("/admin/branding");
    let form = form.fill("name", "A & <b>\"B\"").fill("accent_color", "#b4367a");
    let refused = admin.send(with_file(&form, "logo", b"<svg/>")).await;
    assert!(refused.text.contains("Export the drawing as PNG"), "{}", refused.text);
    let form = refused.form("/admin/branding").fill("name", form.value("name"));
    let saved = admin.send(with_file(&form, "logo", &png(1, 8))).await;
    // Saving again without a file keeps the logo.
    let again = admin.follow(&saved).await.form("/admin/branding").fill("name", form.value("name"));
    assert_eq!(admin.send(with_file(&again, "logo", b"")).await.status, StatusCode::SEE_OTHER);

    app.fail(Some(Fault::NoLeader));
    let page = visitor.open("/sign-in").await;
    assert!(
        page.text.contains(" · A &amp; &lt;b&gt;&quot;B&quot;</title>")
            && !page.text.contains("<b>")
    );
    let logo = visitor.open(&page.links("/api/v1/branding/logo")[0]).await;
    assert_eq!(logo.header("content-type"), "image/png");
    let style = visitor.open(&page.links("/accent/")[0]).await;
    assert!(style.text.contains("--brand: #b4367a"));
    let manifest = visitor.open("/manifest.webmanifest").await.text;
    let manifest: serde_json::Value = serde_json::from_str(&manifest).expect("JSON");
    assert_eq!(manifest["name"], form.value("name"));
}

#[tokio::test]
async fn an_upload_needs_an_administrator_the_token_and_a_file_within_the_limit() {
    let app = Fixture::with_space().await;
    let mut admin = admin(&app).await;
    let mut member = Browser::signed_in(&app, "anna@example.com").await;
    let form = admin.open("/admin/branding").await.form("/admin/branding");
    let logo = png(1, 8);
    let too_large = vec![0; IMAGE_FILE_BYTES + (1 << 20)];
    let upload = |form: &Form, file: &[u8]| with_file(form, "logo", file);
    // Neither hears of the limit, because their bodies are not read.
    let visitor = Browser::new(&app).send(upload(&form, &too_large)).await;
    assert_eq!(visitor.header("location"), "/sign-in");
    assert_eq!(member.send(upload(&form, &too_large)).await.status, StatusCode::NOT_FOUND);
    for (call, status) in [
        (upload(&form.clone().fill("form", "forged"), &logo), 403),
        (upload(&form, &logo).header("sec-fetch-site", "cross-site"), 403),
        (upload(&form, &logo).bare_body(b"--edge\r\nContent-Dis"), 400),
    ] {
        assert_eq!(admin.send(call).await.status.as_u16(), status);
    }
    let refused = admin.send(upload(&form, &too_large)).await;
    assert!(refused.text.contains("The limit is 20 MB"), "{}", refused.text);
    let branding = app.send(get("/api/v1/admin/branding").token(OPERATOR)).await;
    assert_eq!(branding.body["version"], 0);
}

#[tokio::test]
async fn a_picture_is_uploaded_without_scripts_and_shown_on_each_plan() {
    let app = Fixture::with_space().await;
    let mut admin = admin(&app).await;
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body;
    let hall = space["halls"][0]["id"].as_str().expect("an id");
    let editor = format!("/admin/spaces/nevsky/halls/{hall}");
    let path = format!("{editor}/image");
    let form = admin.open(&path).await.form(&path);
    assert!(admin.send(with_file(&form, "image", b"")).await.text.contains("Choose an image file"));
    // The same form with another file is another request.
    let mut urls = Vec::new();
    for seed in [1, 2] {
        admin.send(with_file(&form, "image", &png(seed, 8))).await;
        let plan = admin.open(&format!("/spaces/nevsky?date={TOMORROW}&hall={hall}")).await;
        urls.extend(plan.links("/spaces/spc_").into_iter().filter(|url| url.contains("/image?")));
    }
    assert!(urls.len() == 2 && urls[0] != urls[1], "{urls:?}");
    assert_eq!(admin.open(&urls[1]).await.header("content-type"), "image/png");
    for page in [&editor, "/admin/today?space=nevsky"] {
        assert!(admin.open(page).await.text.contains(&urls[1]), "{page}");
    }
    admin.send(with_file(&form.fill("remove", "yes"), "image", b"")).await;
    assert_eq!(admin.open(&urls[1]).await.status, StatusCode::NOT_FOUND);
}
