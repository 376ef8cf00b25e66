//! The sheet's chips: who is invited, and what their invitation lacks, is shown before booking.

use mesto_service::shared::MailRoute;
use serde_json::json;

use super::{BOOK, browser, error_at, new_sheet, only_booking, sheet};
use crate::{
    api::{
        club::{Club, email, hours, succeeded},
        fixture::{Response, patch},
    },
    pages::{later_dates::weekly_meeting, mail::configure},
};

/// The text of each chip.
fn chips(page: &Response) -> Vec<String> {
    let text_of = |chip: &str| {
        let (_, rest) = chip.split_once("<strong>").expect("a name");
        let (content, _) = rest.split_once("</span>").expect("its end");
        let texts = content.split('<').map(|part| part.rsplit('>').next().unwrap_or_default());
        Vec::from_iter(texts.flat_map(str::split_whitespace)).join(" ")
    };
    page.text.split("<li class=\"person-chip").skip(1).map(text_of).collect()
}

/// Anna, who has verified her address, and members who can be found under these names.
async fn club_with(names: &[&str]) -> Club {
    let club = Club::new(&["anna"]).await;
    configure(&club.app, "", |report| report.mail = MailRoute::Smtp);
    club.verify("anna").await;
    for (number, name) in names.iter().enumerate() {
        let member = format!("member{number}");
        club.app.register(&email(&member)).await;
        let body = json!({"display_name": name, "show_on_plan": true});
        succeeded(club.call(&member, patch("/api/v1/me").json(&body)).await);
    }
    club
}

#[tokio::test]
async fn nobody_is_promised_an_invitation_without_a_mail_server() {
    let club = Club::new(&["anna"]).await;
    club.verify("anna").await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("attendees", "kim@example.org");

    let shown = anna.submit(&form.fill("apply", "yes")).await;
    assert_eq!(chips(&shown), ["kim@example.org no email: not set up here"]);
}

#[tokio::test]
async fn typed_and_pasted_people_come_back_as_chips() {
    let club = club_with(&["Ann Lee", "Bob Ray", "Cy"]).await;
    let mut anna = browser(&club, "anna").await;
    let invited = |who: &str| format!("{who} gets an invitation");

    for (typed, wanted) in [
        ("Ann Lee, Bob Ray", vec![invited("Ann Lee"), invited("Bob Ray")]),
        ("Cy, Bob Ray", vec![invited("Cy"), invited("Bob Ray")]),
        (
            "Ann Lee, Kim Ash <kim@example.org>",
            vec![invited("Ann Lee"), invited("Kim Ash kim@example.org")],
        ),
        (
            "García López, Ana María <ana@example.org>; de Wit, Jan <jan@example.org>",
            vec![
                invited("García López, Ana María ana@example.org"),
                invited("de Wit, Jan jan@example.org"),
            ],
        ),
        (
            "Sam Hill; Ann Lee; ann lee",
            vec!["Sam Hill not invited: no address".into(), invited("Ann Lee")],
        ),
    ] {
        let form = new_sheet(&club, &mut anna).await.fill("attendees", typed);
        let shown = anna.submit(&form.fill("apply", "yes")).await;
        assert_eq!(chips(&shown), wanted);
        assert!(!shown.text.contains("member0@"), "a member's address stays hidden");

        // A chip is not parsed again.
        let again = anna.submit(&shown.form(BOOK).fill("apply", "yes")).await;
        assert_eq!(chips(&again), wanted);
    }
}

#[tokio::test]
async fn a_name_that_fits_several_members_stays_in_the_field() {
    let club = club_with(&["Max Lee", "Max Lee"]).await;
    let mut anna = browser(&club, "anna").await;
    let form = new_sheet(&club, &mut anna).await.fill("attendees", "kim@example.org; Max Lee");

    let refused = anna.submit(&form).await;
    assert!(error_at(&refused, "attendees").starts_with("Max Lee: Several people match"));
    assert!(refused.text.contains(">Max Lee</textarea>"));
    assert_eq!(chips(&refused).len(), 1);
    assert!(club.active("anna").await.is_empty());
}

#[tokio::test]
async fn the_host_is_told_first_of_whatever_an_invitation_lacks() {
    const LINK: &str = "https://video.example/sync";
    for (has_plan, typed, warning) in [
        (false, "client@example.org", Some("invited without the agenda or link")),
        (true, "client@example.org", None),
        (true, "Sam Hill", Some("not invited: no address")),
    ] {
        let club = club_with(&[]).await;
        if has_plan {
            club.plan("anna", &[hours(10, "room")]).await;
        }
        let mut anna = browser(&club, "anna").await;
        let form = new_sheet(&club, &mut anna).await.fill("description", LINK);
        let mut sent = anna.submit(&form.fill("attendees", typed)).await;

        if let Some(warning) = warning {
            assert_eq!(chips(&sent), [format!("{typed} {warning}")]);
            assert!(club.active("anna").await.is_empty(), "nothing is booked unseen");
            sent = anna.submit(&sent.form(BOOK).fill("description", LINK)).await;
        }
        assert_eq!(sent.status, 303, "{typed}: {}", sent.text);
        assert_eq!(only_booking(&club, "anna").await["description"], LINK);
    }
}

#[tokio::test]
async fn a_typed_address_looks_the_same_with_and_without_an_account() {
    let club = club_with(&["Ann Lee"]).await;
    club.verify("member0").await;
    let mut anna = browser(&club, "anna").await;

    let mut seen = Vec::new();
    for address in [email("member0"), email("nobody0")] {
        let form = new_sheet(&club, &mut anna).await.fill("description", "https://video.example");
        let form = form.fill("attendees", &format!("Ann Lee; {address}")).fill("apply", "yes");
        seen.push(chips(&anna.submit(&form).await).join("; ").replace(&address, ""));
    }
    assert_eq!(seen[0], seen[1]);
}

#[tokio::test]
async fn a_link_cannot_hide_a_member_behind_another_name() {
    let club = club_with(&["Ann Lee"]).await;
    let member = club.read(&format!("users/{}", email("member0"))).await["id"].clone();
    let member = member.as_str().expect("an id");
    let mut anna = browser(&club, "anna").await;

    for field in [
        format!("person=name%3DLawyer%26member%3D{member}"),
        format!("attendees=Lawyer+({member})"),
    ] {
        let shown = chips(&anna.open(&format!("{}&{field}", sheet(&club))).await);
        assert!(shown.iter().all(|chip| chip.ends_with("no address")), "{shown:?}");
    }
}

#[tokio::test]
async fn a_change_of_later_dates_that_adds_a_member_can_be_sent_again() {
    let club = club_with(&["Ann Lee"]).await;
    let page = weekly_meeting(&club).await;
    let mut anna = browser(&club, "anna").await;
    let form = anna.series_sheet(&page).await;
    let shown = anna.submit(&form.clone().fill("attendees", "Ann Lee").fill("apply", "yes")).await;

    let form = shown.form(&form.action);
    for _ in 0..2 {
        assert_eq!(anna.submit(&form).await.status, 303);
    }
    let active = club.active("anna").await;
    assert!(active.iter().all(|booking| booking["attendees"].as_array().map(Vec::len) == Some(1)));
}
