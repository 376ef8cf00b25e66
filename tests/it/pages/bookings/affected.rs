//! Staff see whom an edit affects before it is saved, and members see the result.

use mesto_service::shared::MailRoute;

use crate::{
    api::club::{Club, email},
    pages::{browser::Browser, mail::configure},
};

#[tokio::test]
async fn taking_a_booked_desk_out_of_service_asks_first() {
    let club = Club::new(&["anna"]).await;
    club.app.admin(&email("ada")).await;
    let booking = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    let hall = club.read("spaces/berlin/halls/Loft").await["id"].take();
    let path = format!("/admin/spaces/berlin/halls/{}", hall.as_str().expect("an id"));
    let mut ada = Browser::signed_in_as(&club.app, &email("ada")).await;
    let editor = ada.open(&path).await;
    assert_eq!(
        ada.submit(&editor.form(&format!("{path}/desks/{}", club.room))).await.status,
        303,
        "nobody has the room"
    );
    let action = format!("{path}/desks/{}", club.desk);
    let asked = ada.submit(&editor.form(&action)).await;
    assert!(
        asked.text.contains("anna@example.com · D · ") && asked.text.contains("Out of service"),
        "{}",
        asked.text
    );
    assert!(club.booking("anna", &booking).await["unavailable"].is_null());
    assert_eq!(ada.submit(&asked.form(&action)).await.status, 303);
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    for page in ["/".to_owned(), "/bookings".to_owned(), format!("/bookings/{booking}")] {
        assert!(anna.open(&page).await.text.contains("Out of service"), "{page}");
    }
}

#[tokio::test]
async fn the_warning_promises_emails_only_with_a_mail_server() {
    for has_server in [false, true] {
        let club = Club::new(&["anna"]).await;
        club.app.admin(&email("ada")).await;
        club.book("anna", &club.desk, "03-10", (9, 12)).await;
        if has_server {
            configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
        }

        let mut ada = Browser::signed_in_as(&club.app, &email("ada")).await;
        let path = "/admin/spaces/berlin";
        let form = ada.open(path).await.form_with(path, "holiday/date");
        let form = form.fill("holiday/date", "2026-03-10");
        let whole_day = ada.submit(&form).await.text;
        let half_day = ada.submit(&form.fill("holiday/closed", "11:00-24:00")).await.text;

        assert_eq!(half_day.contains("Save and tell them"), has_server);
        for asked in [whole_day, half_day] {
            assert_eq!(asked.contains("holders are emailed"), has_server);
            assert_eq!(asked.contains("tell their holders yourself"), !has_server);
        }
    }
}

#[tokio::test]
async fn a_bulk_cancel_shows_its_bookings_and_keeps_the_time_closed_by_default() {
    let club = Club::new(&["anna", "boris"]).await;
    club.app.admin(&email("ada")).await;
    club.book("anna", &club.desk, "03-10", (9, 12)).await;
    club.wait("boris", &club.desk, "03-10", false).await;
    let mut ada = Browser::signed_in_as(&club.app, &email("ada")).await;
    let page = ada.open("/admin/spaces/berlin/clear").await;
    assert!(page.text.contains("name=\"block\" value=\"yes\" checked"), "{}", page.text);
    let form = page.form("/admin/spaces/berlin/clear").fill("block", "yes");
    let form = form.fill("starts_at", "2026-03-10").fill("ends_at", "2026-03-10");
    let preview = ada.submit(&form.clone().fill("preview", "yes").fill("sure", "yes")).await;
    assert!(
        preview.text.contains("anna@example.com · D · ") && club.active("anna").await.len() == 1,
        "{}",
        preview.text
    );
    assert!(ada.submit(&form.fill("sure", "yes")).await.text.contains("The time stays closed"));
    assert!(club.active("anna").await.is_empty() && club.active("boris").await.is_empty());
}
