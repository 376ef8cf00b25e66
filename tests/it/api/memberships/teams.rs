//! Teams: shared allowances, zones, imports, and the rights of a manager.

use serde_json::{Value, json};

use super::{
    club::{Club, days, email, hours, local, succeeded, with_overage},
    id, is_bad_field,
};
use crate::api::{
    fixture::{Call, Fixture, OPERATOR, delete, get, patch, post},
    imports,
};

const INVITATIONS: &str = "/api/v1/me/team/invitations";

fn invite(token: &str, name: &str) -> Call {
    post(INVITATIONS).token(token).json(&json!({"email": email(name)}))
}

fn accept(token: &str, invitation: &Value) -> Call {
    post(&format!("{INVITATIONS}/{}/accept", id(invitation))).token(token)
}

#[tokio::test]
async fn the_plan_pays_first_and_the_team_shares_the_rest() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.team(&["anna", "boris", "carl"], &[hours(5, "room")]).await;
    club.plan("anna", &[hours(1, "room")]).await;
    club.plan("carl", &[json!({"unit": "hours", "amount": null, "kinds": ["room"]})]).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 12)).await;
    club.book("carl", &club.room, "03-11", (0, 20)).await;
    assert_eq!(club.balances("anna", "03").await, "plan 1/1, team 2/5");
    club.book("boris", &club.desk, "03-10", (0, 24)).await;
    assert_eq!(club.is_refused("boris", &club.room, "03-10", (9, 13)).await["left_minutes"], 180);
    club.cancel("anna", &booking).await;
    club.book("boris", &club.room, "03-10", (9, 14)).await;
    assert_eq!(club.balances("boris", "03").await, "team 5/5");
}

#[tokio::test]
async fn a_group_cannot_take_more_days_than_its_team_has() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[json!({"unit": "days", "amount": 1})]).await;
    let seats = json!([{"desk": club.desk}, {"desk": club.room, "email": email("boris")}]);
    let group = post("/api/v1/bookings/group").token(&club.token("anna").await);
    let group = group.json(&json!({"starts_at": local("03-09", 9), "seats": seats}));
    club.app.send(group).await.is_problem(409, "conflicts");
    assert_eq!(club.balances("anna", "03").await, "team 0/1");
}

#[tokio::test]
async fn the_charges_of_a_day_stay_with_the_team_that_a_member_leaves_on_it() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[with_overage(hours(2, "room"))]).await;
    club.plan("boris", &[hours(0, "room")]).await;
    let booking = club.book("boris", &club.room, "03-09", (9, 12)).await;
    club.go_to("03-09", 7).await;
    club.set("boris", json!({"team": null})).await;
    assert_eq!(club.balances("anna", "03").await, "team 2/2+1");
    let teams = &club.read("usage?by=team").await["teams"];
    assert_eq!(
        (&teams[1]["team"], &teams[1]["overage"]["hours"]),
        (&json!("Acme"), &json!(1)),
        "{teams}"
    );
    club.try_move("boris", &booking, "03-10", (9, 12)).await.is_problem(409, "quota_exceeded");
    succeeded(club.try_move("boris", &booking, "03-09", (9, 10)).await);
    assert_eq!(club.balances("anna", "03").await, "team 1/2");
}

#[tokio::test]
async fn new_allowances_reach_every_member_of_a_large_team_before_the_next_booking() {
    let club = Club::new(&["anna"]).await;
    let mut members =
        "email,company\nanna@example.com,ACME\nx@example.com,-\ny@example.com,N/A\n".to_owned();
    let mut bookings = "email,desk,start,end\n".to_owned();
    for number in 0..600 {
        members += &format!("m{number}@example.com,Acme\n");
        // The space is closed on 6 March.
        let hour = if number < 72 { number } else { number + 24 };
        bookings += &format!(
            "m{number}@example.com,R,{},{}\n",
            local("03-03", hour),
            local("03-03", hour + 1)
        );
    }
    for (what, file) in [("members", members), ("bookings", bookings)] {
        let report = imports::send(&club.app, OPERATOR, what, file.as_bytes()).await;
        assert_eq!(report.body["refused"], 0, "{report:?}");
    }
    assert_eq!(club.read("teams/acme").await["members"], 601);
    assert_eq!(club.read("teams").await["items"].as_array().map(Vec::len), Some(1));
    for (amount, expected) in [(601, "team 600/601"), (500, "team 500/500+100")] {
        club.change("teams/acme", json!({"allowances": [hours(amount, "room")]})).await;
        club.is_refused("anna", &club.room, "03-30", (9, 11)).await;
        assert_eq!(club.balances("anna", "03").await, expected);
    }
    let export = club.app.send(get("/api/v1/admin/exports/members").token(OPERATOR)).await;
    assert!(
        export.text.contains("status,team\r\nanna@example.com,,member,,,active,ACME\r\n"),
        "{}",
        &export.text[..200]
    );
    let again = imports::send(&club.app, OPERATOR, "members", export.text.as_bytes()).await;
    assert_eq!(again.body["unchanged"], 603, "{again:?}");
}

#[tokio::test]
async fn a_colleagues_cancellation_gets_a_waiting_member_a_free_room() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.team(&["anna", "boris"], &[hours(1, "room")]).await;
    let taken = club.book("carl", &club.room, "03-09", (9, 10)).await;
    let wish = json!({"desk": club.room, "starts_at": local("03-09", 9)});
    club.app.succeeds(post("/api/v1/waitlist").token(&club.token("anna").await).json(&wish)).await;
    let last_hour = club.book("boris", &club.room, "03-10", (9, 10)).await;
    club.cancel("carl", &taken).await;
    club.cancel("boris", &last_hour).await;
    club.is_refused("boris", &club.room, "03-10", (9, 10)).await;
    assert_eq!(super::active_bookings(&club.app, &club.token("anna").await).await, 1);
}

#[tokio::test]
async fn a_manager_sees_and_books_for_the_team_and_can_do_nothing_else() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.change("spaces/berlin", json!({"rules": {"days_ahead": 30, "guests_per_member": 2}}))
        .await;
    club.import("boris", "D", &["03-01"]).await;
    club.team(&["anna", "boris"], &[days(9, "desk")]).await;
    let app = &club.app;
    let anna = club.token("anna").await;
    let boris = club.token("boris").await;
    let book_for = |token: &str, name: &str, more: Value| {
        let mut body = json!({"desk": club.desk, "starts_at": local("03-09", 9), "user": email(name), "title": "Secret"});
        body.as_object_mut()
            .expect("an object")
            .extend(more.as_object().cloned().unwrap_or_default());
        post("/api/v1/bookings").token(token).json(&body)
    };
    for call in [
        book_for(&anna, "carl", json!({})),
        book_for(&anna, "nobody", json!({})),
        book_for(&boris, "anna", json!({})),
        book_for(&anna, "boris", json!({"guest": {"name": "Gil"}})),
        post("/api/v1/waitlist").token(&anna).json(
            &json!({"desk": club.desk, "starts_at": local("03-09", 9), "user": email("boris")}),
        ),
        get("/api/v1/me/team/bookings").token(&boris),
        get("/api/v1/admin/teams").token(&anna),
        invite(&boris, "carl"),
        delete("/api/v1/me/team/members/anna@example.com").token(&anna),
        delete("/api/v1/me/team/members/anna@example.com").token(&boris),
    ] {
        app.send(call).await.is_problem(403, "forbidden");
    }
    let booking = app.succeeds(book_for(&anna, "boris", json!({}))).await;
    let path = format!("/api/v1/bookings/{}", id(&booking));
    for call in [
        get(&path),
        patch(&path).json(&json!({"title": "Mine"})),
        post(&format!("{path}/cancel")),
        delete("/api/v1/me/team/members/carl@example.com"),
        delete("/api/v1/me/team/members/nobody@example.com"),
    ] {
        app.send(call.token(&anna)).await.is_problem(404, "not_found");
    }
    // The imported booking ended before Boris joined.
    let seen = app.send(get("/api/v1/me/team/bookings").token(&anna)).await;
    assert_eq!(seen.body["items"].as_array().map(Vec::len), Some(1), "{seen:?}");
    assert!(!seen.text.contains("Secret"), "{seen:?}");
    let team = |token: &str| app.succeeds(get("/api/v1/me/team").token(token));
    assert_eq!(team(&anna).await["members"][1]["days"]["desk"], 1);
    assert_eq!(team(&boris).await["members"], json!([]));
    app.succeeds(delete("/api/v1/me/team/members/boris@example.com").token(&anna)).await;
    app.send(book_for(&anna, "boris", json!({}))).await.is_problem(403, "forbidden");
}

#[tokio::test]
async fn an_invitation_needs_its_address_admits_nobody_and_ends_with_its_makers_right() {
    let club = Club::new(&["anna", "boris", "carl"]).await;
    club.team(&["anna"], &[]).await;
    let app = &club.app;
    let anna = club.token("anna").await;
    let boris = club.token("boris").await;
    let carl = club.token("carl").await;
    club.change("settings", json!({"registration": {"policy": "invitation"}})).await;
    app.succeeds(invite(&anna, "new")).await;
    let account = json!({"email": email("new"), "password": crate::api::fixture::PASSWORD});
    app.send(post("/api/v1/users").json(&account)).await.is_problem(403, "invitation_needed");

    let invitation = app.succeeds(invite(&anna, "boris")).await;
    assert_eq!(club.read("teams/Acme").await["members"], 1);
    assert_eq!(app.succeeds(get(INVITATIONS).token(&boris)).await["items"][0]["team_name"], "Acme");
    app.send(accept(&carl, &invitation)).await.is_problem(404, "not_found");
    club.change("settings", json!({"verify_email": true})).await;
    assert_eq!(app.succeeds(get(INVITATIONS).token(&boris)).await["items"], json!([]));
    app.send(accept(&boris, &invitation)).await.is_problem(403, "email_unverified");
    club.change("settings", json!({"verify_email": false})).await;
    assert_eq!(app.succeeds(accept(&boris, &invitation)).await["manages_team"], false);
    app.send(invite(&anna, "boris")).await.is_problem(409, "already_in_team");

    let invitation = app.succeeds(invite(&anna, "carl")).await;
    club.set("anna", json!({"manages_team": false})).await;
    club.set("anna", json!({"manages_team": true})).await;
    app.send(accept(&carl, &invitation)).await.is_problem(404, "not_found");

    // No address stays behind an erasure or an expiry.
    for name in ["carl", "stranger"] {
        app.succeeds(invite(&anna, name)).await;
    }
    app.succeeds(delete("/api/v1/admin/users/carl@example.com").token(OPERATOR)).await;
    let invited = |name| {
        app.look(|store| {
            mesto_booking::query::team_invitations_to(
                store,
                &email(name).parse().expect("an address"),
            )
            .len()
        })
    };
    assert_eq!((invited("carl"), invited("stranger")), (0, 1));
    club.go_to("03-17", 0).await;
    assert_eq!(invited("stranger"), 0);
}

#[tokio::test]
async fn a_zone_is_kept_for_the_teams_that_list_it() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let space = app.succeeds(get("/api/v1/spaces/nevsky")).await;
    let desks = space["halls"][0]["desks"].as_array().expect("desks");
    let desk = desks.iter().find(|it| it["zone"].is_string()).expect("a desk in a zone");
    let team = json!({"name": "Acme", "zones": [desk["zone"]]});
    app.succeeds(post("/api/v1/admin/teams").token(OPERATOR).json(&team)).await;
    app.succeeds(
        patch("/api/v1/admin/users/anna@example.com")
            .token(OPERATOR)
            .json(&json!({"team": "Acme"})),
    )
    .await;
    app.book(&boris, id(desk), "10:00", "11:00").await.is_problem(409, "teams_only");
    succeeded(app.book(&anna, id(desk), "10:00", "11:00").await);
    app.succeeds(patch("/api/v1/admin/teams/Acme").token(OPERATOR).json(&json!({"zones": []})))
        .await;
    succeeded(app.book(&boris, id(desk), "11:00", "12:00").await);
}

#[tokio::test]
async fn bad_changes_of_teams_are_refused() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna"], &[]).await;
    club.admin_post("teams", &json!({"name": " ACME "})).await.is_problem(409, "team_name_taken");
    let remove = || delete("/api/v1/admin/teams/Acme").token(OPERATOR);
    let refused = club.app.send(remove()).await;
    refused.is_problem(409, "team_in_use");
    assert_eq!(refused.body["members"], 1);
    let user = "users/boris@example.com";
    is_bad_field(
        &club.admin_patch(user, &json!({"manages_team": true, "display_name": "B"})).await,
        "/manages_team",
    );
    is_bad_field(&club.admin_patch(user, &json!({"team": "Nowhere"})).await, "/team");
    assert_eq!(club.read(user).await["version"], 2, "only the admission has changed it");
    assert_eq!(club.read("users?team=none").await["items"][0]["email"], email("boris"));
    club.app.succeeds(delete("/api/v1/admin/users/anna@example.com").token(OPERATOR)).await;
    club.app.succeeds(remove()).await;
}

#[tokio::test]
async fn what_a_team_gets_back_covers_a_colleagues_overage() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[with_overage(hours(5, "room"))]).await;
    let first = club.book("anna", &club.room, "03-09", (9, 14)).await;
    club.book("boris", &club.room, "03-10", (9, 12)).await;
    assert_eq!(club.balances("anna", "03").await, "team 5/5+3");
    club.cancel("anna", &first).await;
    assert_eq!(club.balances("anna", "03").await, "team 3/5");
}

#[tokio::test]
async fn an_old_invitation_does_not_undo_a_removal() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna"], &[]).await;
    let invitation = club.app.succeeds(invite(&club.token("anna").await, "boris")).await;
    club.set("boris", json!({"team": "acme"})).await;
    club.set("boris", json!({"team": null})).await;
    club.app
        .send(accept(&club.token("boris").await, &invitation))
        .await
        .is_problem(404, "not_found");
}

#[tokio::test]
async fn overage_that_a_removed_pass_has_permitted_stays_with_it() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[hours(0, "room")]).await;
    let pass = club.pass("anna", with_overage(hours(1, "room"))).await;
    let booking = club.book("anna", &club.room, "03-09", (9, 13)).await;
    let removal = format!("/api/v1/admin/users/{}/passes/{}", email("anna"), id(&pass));
    club.app.succeeds(delete(&removal).token(OPERATOR)).await;

    succeeded(club.try_move("anna", &booking, "03-09", (9, 12)).await);

    assert_eq!(club.balances("anna", "03").await, "plan 0/0");
}

#[tokio::test]
async fn a_manager_does_not_see_a_members_pass_which_pays_only_under_a_limit() {
    let club = Club::new(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[hours(0, "room")]).await;
    club.pass("boris", hours(4, "room")).await;
    let question = json!({"desk": club.room, "user": email("boris"), "intervals": [{"starts_at": local("03-09", 9)}]});
    for (name, source) in [("boris", json!("pass")), ("anna", Value::Null)] {
        let call = post("/api/v1/bookings/check").token(&club.token(name).await).json(&question);
        assert_eq!(club.app.succeeds(call).await["uses"][0]["allowance"]["source"], source);
    }
    club.book("boris", &club.room, "03-09", (9, 13)).await;
    club.set("boris", json!({"team": null})).await;
    assert_eq!(club.balances("boris", "03").await, "pass 0/4");
    club.set("boris", json!({"team": "acme"})).await;
    club.plan("boris", &[hours(9, "room")]).await;
    assert_eq!(club.balances("boris", "03").await, "plan 4/9, team 0/0, pass 0/4");
    club.set("boris", json!({"plan": null})).await;
    assert_eq!(club.balances("boris", "03").await, "team 0/0, pass 4/4");
}

#[tokio::test]
async fn a_new_pass_pays_only_for_the_time_that_is_added_to_a_day() {
    let club = Club::new(&["anna"]).await;
    club.team(&["anna"], &[with_overage(hours(0, "room"))]).await;
    club.book("anna", &club.room, "03-09", (9, 13)).await;
    club.pass("anna", hours(10, "room")).await;
    club.book("anna", &club.room, "03-09", (15, 16)).await;
    assert_eq!(club.balances("anna", "03").await, "team 0/0+4, pass 1/10");
}

#[tokio::test]
async fn a_managers_series_is_returned_and_their_invitations_end_with_a_suspension() {
    use crate::api::club::{Club, email, local, succeeded};
    let club = Club::new(&["manager", "anna", "boris"]).await;
    club.team(&["manager", "anna"], &[]).await;
    let series = json!({"desk": club.desk, "starts_at": local("03-03", 9), "user": email("anna"), "rrule": "FREQ=DAILY;COUNT=2"});
    let series =
        succeeded(club.call("manager", post("/api/v1/bookings/series").json(&series)).await);
    assert_eq!(series["bookings"].as_array().map(Vec::len), Some(2));

    let invite = post("/api/v1/me/team/invitations").json(&json!({"email": email("boris")}));
    let invitation = succeeded(club.call("manager", invite).await);
    for status in ["disabled", "active"] {
        club.set("manager", json!({"status": status})).await;
    }
    let id = invitation["id"].as_str().expect("an id");
    let accept = post(&format!("/api/v1/me/team/invitations/{id}/accept"));
    club.call("boris", accept).await.is_problem(404, "not_found");
}
