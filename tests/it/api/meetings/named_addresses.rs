//! An attendee's, a guest's or a visitor's address, when its account changes or is erased.

use serde_json::{Value, json};

use super::{calendar_of, path};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, delete, get, patch, post},
};

fn inviting(name: &str) -> Value {
    json!({"attendees": [{"email": email(name)}]})
}

async fn invitations(club: &Club, name: &str) -> usize {
    let list = club.call(name, get("/api/v1/bookings?attending=true")).await;
    succeeded(list)["items"].as_array().expect("items").len()
}

#[tokio::test]
async fn an_invitation_stays_with_an_address_that_was_never_verified() {
    let club = Club::new(&["anna", "client", "boris"]).await;
    club.verify("boris").await;
    let both = json!({"attendees": [{"email": email("client")}, {"email": email("boris")}]});
    club.meeting("anna", ("03-03", 9, 10), both).await;
    for (old, new, kept) in [("client", "thief", 0), ("boris", "boris2", 1)] {
        assert_eq!(invitations(&club, old).await, 1);
        succeeded(
            club.call(old, post("/api/v1/me/email").json(&json!({"email": email(new)}))).await,
        );
        let (_, token) = club.app.take_email().expect("a link");
        club.app
            .succeeds(post("/api/v1/email-verifications/confirm").json(&json!({"token": token})))
            .await;
        while club.app.take_email().is_some() {}
        assert_eq!(invitations(&club, new).await, kept, "{old}");
    }
    club.app.register(&email("client")).await;
    club.verify("client").await;
    assert_eq!(invitations(&club, "client").await, 1);
}

#[tokio::test]
async fn an_address_that_its_account_has_left_is_told_of_a_cancellation() {
    let club = Club::new(&["anna", "client"]).await;
    let mut inbox = Vec::new();
    // Anna is not verified, so she can have only members emailed.
    let booking = club.meeting("anna", ("03-03", 9, 10), inviting("client")).await;
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "client").len(), 1);
    let change = patch("/api/v1/admin/users/client@example.com").token(OPERATOR);
    club.app.succeeds(change.json(&json!({"email": email("other")}))).await;
    succeeded(club.call("anna", post(&path(&booking, "/cancel"))).await);
    club.deliver(&mut inbox).await;
    assert_eq!(calendar_of(&inbox, "client"), [""; 0]);
}

#[tokio::test]
async fn an_attendee_who_declined_is_not_invited_by_being_listed_again() {
    let club = Club::new(&["anna", "boris"]).await;
    let booking = club.meeting("anna", ("03-03", 9, 10), inviting("boris")).await;
    succeeded(club.call("boris", delete(&path(&booking, "/attendance"))).await);
    club.emails().await;
    for list in [json!({"attendees": []}), inviting("boris")] {
        succeeded(club.call("anna", patch(&path(&booking, "")).json(&list)).await);
    }
    let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
    assert_eq!(shown["attendees"][0]["declined"], true);
    assert_eq!(invitations(&club, "boris").await, 0);
    assert!(club.emails().await.is_empty());
}

#[tokio::test]
async fn an_erased_attendee_is_gone_and_a_stale_list_conflicts() {
    for must_verify in [false, true] {
        let club = Club::new(&["anna", "zyzzyva"]).await;
        club.verify("anna").await;
        club.change("settings", json!({"verify_email": must_verify})).await;
        let booking = club.meeting("anna", ("03-03", 9, 10), inviting("zyzzyva")).await;
        club.erase("zyzzyva").await;
        let stale =
            patch(&path(&booking, "")).header("if-match", &format!("\"{}\"", booking["version"]));
        let stale = club.call("anna", stale.json(&inviting("zyzzyva"))).await;
        assert_eq!(stale.body["code"], "version_mismatch", "{stale:?}");
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert_eq!(shown["attendees"], json!([]));
    }
}

#[tokio::test]
async fn registering_an_address_and_deleting_the_account_removes_no_earlier_invitation() {
    let club = Club::new(&["anna"]).await;
    club.verify("anna").await;
    club.change("settings", json!({"verify_email": true})).await;
    let earlier = club.meeting("anna", ("03-03", 9, 10), inviting("client")).await;
    club.app.register(&email("client")).await;
    let later = club.meeting("anna", ("03-04", 9, 10), inviting("client")).await;
    succeeded(club.call("client", delete("/api/v1/me")).await);
    for (booking, left) in [(earlier, 1), (later, 0)] {
        let shown = succeeded(club.call("anna", get(&path(&booking, ""))).await);
        assert_eq!(shown["attendees"].as_array().map(Vec::len), Some(left));
    }
}

#[tokio::test]
async fn only_a_verified_address_is_erased_as_a_guests_a_requesters_and_a_visitors() {
    for is_verified in [true, false] {
        let club = Club::new(&["anna", "zyzzyva"]).await;
        club.rules(json!({"guests_per_member": 5, "public_requests": true})).await;
        if is_verified {
            club.verify("zyzzyva").await;
        }
        // More texts before the guest's than one step looks at.
        let row = |hour| {
            format!(
                "{},D,{},{},Filler\n",
                email("anna"),
                local("01-01", hour),
                local("01-01", hour + 1)
            )
        };
        let file =
            "email,desk,start,end,title\n".to_owned() + &String::from_iter((0..1_001).map(row));
        let report =
            crate::api::imports::send(&club.app, OPERATOR, "bookings", file.as_bytes()).await;
        assert_eq!(report.body["created"], 1_001, "{report:?}");
        let mut person = json!({"name": "Zed", "email": email("zyzzyva")});
        let hosted =
            club.meeting("anna", ("03-03", 9, 10), json!({"guest": person, "title": "Kept"})).await;
        let mut request = person.clone();
        (request["desk"], request["starts_at"]) =
            (club.room.clone().into(), local("03-03", 12).into());
        club.app.succeeds(post("/api/v1/spaces/berlin/requests").json(&request)).await;
        let (_, token) = club.app.take_email().expect("a link");
        let requested = club
            .app
            .succeeds(post("/api/v1/requests/confirm").json(&json!({"token": token})))
            .await;
        person["expected_at"] = local("03-03", 9).into();
        succeeded(club.call("anna", post("/api/v1/spaces/berlin/visitors").json(&person)).await);

        club.erase("zyzzyva").await;
        let requested = club
            .app
            .succeeds(get(&path(&requested, "")).token(&club.app.admin(&email("root")).await))
            .await;
        assert_eq!(requested["status"] == "cancelled", is_verified);
        // Stored replies go within two days.
        club.go_to("03-05", 9).await;
        club.fire_all_timers().await;
        assert_eq!(club.stores("zyzzyva"), !is_verified);
        assert_eq!(succeeded(club.call("anna", get(&path(&hosted, ""))).await)["title"], "Kept");
    }
}

#[tokio::test]
async fn a_front_desk_learns_no_name_by_guessing_a_hosts_id() {
    let club = Club::new(&["anna"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    let anna = club.read(&format!("users/{}", email("anna"))).await;
    let visitor = json!({"name": "Zed", "expected_at": local("03-03", 9), "host": anna["id"]});
    let expect = || post("/api/v1/spaces/berlin/visitors").json(&visitor);
    club.call("desk", expect()).await.is_problem(404, "not_found");
    club.book("anna", &club.desk, "03-03", (9, 10)).await;
    succeeded(club.call("desk", expect()).await);
}
