//! Importing members: updates, refused rows, administrators, and accounts without a password.

use std::fmt::Write as _;

use mesto_service::{Admin, Context};
use serde_json::json;

use super::{counts, import, import_as, problems, read, send};
use crate::api::fixture::{Fixture, OPERATOR, PASSWORD, post};

#[tokio::test]
async fn cells_that_are_not_empty_update_a_member() {
    let app = Fixture::with_space().await;
    let plan = post("/api/v1/admin/plans").token(OPERATOR);
    let plan = app.send(plan.json(&json!({"name": "Flex"}))).await;
    let file = "email,name,role,plan\nanna@example.com,Anna,front desk,flex\nboris@example.com,Boris,,\n\
                ANNA@example.com,Other,,\nvera@example.com,Vera,,Gold\nnobody,Nobody,,\n";
    let report = import(&app, "members", file).await;
    assert_eq!(counts(&report), [2, 0, 0, 3]);
    assert_eq!(
        problems(&report),
        ["4 email duplicate", "5 plan unknown_plan", "6 email malformed"]
    );
    let file = "email,name,role,plan\nanna@example.com,,,\nboris@example.com,,admin,\n";
    assert_eq!(counts(&import(&app, "members", file).await), [0, 1, 1, 0]);
    let anna = read(&app, "users/anna@example.com").await;
    assert_eq!(anna["display_name"], "Anna");
    assert_eq!(anna["role"], "front_desk");
    assert_eq!(anna["plan"], plan.body["id"]);
    let boris = read(&app, "users/boris@example.com").await;
    assert_eq!(boris["display_name"], "Boris");
    assert_eq!(boris["role"], "admin");
}

#[tokio::test]
async fn import_gives_no_role_to_an_unverified_account() {
    let app = Fixture::new();
    app.member("boss@example.com").await;
    let file = "email,role\nboss@example.com,admin\nnew@example.com,admin\n";
    let report = import(&app, "members", file).await;
    assert_eq!(problems(&report), ["2 role unverified_account"]);
    assert_eq!(read(&app, "users/boss@example.com").await["role"], "member");

    let new = read(&app, "users/new@example.com").await;
    let new = new["id"].as_str().expect("an id").parse().expect("an id");
    let context = Context::new("test");
    let link = app.service.invitation_link(&Admin::Operator, &context, new);
    assert!(link.await.is_err(), "an administrator's link is not shown");
}

#[tokio::test]
async fn a_member_who_is_marked_inactive_is_not_created() {
    let app = Fixture::new();
    app.member("anna@example.com").await;
    let file = "email,status\nanna@example.com,suspended\nboris@example.com,expired\nvera@example.com,trial\n";
    let report = import(&app, "members", file).await;
    assert_eq!(problems(&report), ["3 status member_suspended"]);
    assert_eq!(counts(&report), [1, 0, 1, 1]);
}

#[tokio::test]
async fn an_administrator_who_can_sign_in_remains() {
    let app = Fixture::new();
    let anna = app.admin("anna@example.com").await;
    app.admin("boris@example.com").await;
    let file =
        "email,role\nnew@example.com,admin\nanna@example.com,member\nboris@example.com,member\n";
    let dry = send(&app, OPERATOR, "members?dry_run=true", file.as_bytes()).await;
    assert_eq!(problems(&dry.body), ["4 role last_administrator"]);
    let report = import_as(&app, &anna, "members", file).await;
    assert_eq!(problems(&report), ["3 role own_role"]);
    assert_eq!(counts(&report), [1, 1, 0, 1]);
    let report = import(&app, "members", file).await;
    assert_eq!(problems(&report), ["3 role last_administrator"]);
}

#[tokio::test]
async fn many_members_take_few_log_entries_and_a_response_lists_a_thousand_problems() {
    let app = Fixture::new();
    let mut file = "email,name\n".to_owned();
    for number in 0..1_500 {
        writeln!(file, "m{}@example.com,Member", number % 400).expect("a string");
    }
    let response = send(&app, OPERATOR, "members", file.as_bytes()).await;
    assert_eq!(counts(&response.body), [400, 0, 0, 1_100]);
    assert_eq!(problems(&response.body).len(), 1_000);
    assert!(response.index() <= 6, "{}", response.index());
}

#[tokio::test]
async fn an_imported_account_opens_only_by_a_link() {
    let app = Fixture::new();
    let file = "email,name\nanna@example.com,Anna\nboris@example.com,Boris\n";
    import(&app, "members", file).await;
    let account = json!({"email": "anna@example.com", "password": PASSWORD});
    let taken = app.send(post("/api/v1/users").json(&account)).await;
    taken.is_problem(409, "email_taken");
    let unknown = app.send(post("/api/v1/sessions").json(&account)).await;
    unknown.is_problem(401, "bad_credentials");

    let link = async |email: &str| {
        let user = read(&app, &format!("users/{email}")).await;
        let user = user["id"].as_str().expect("an id").parse().expect("an id");
        let context = Context::new("test");
        let link = app.service.invitation_link(&Admin::Operator, &context, user);
        let link = link.await.ok()?;
        Some(link.reveal().split_once("token=")?.1.to_owned())
    };
    let confirm = async |token: &str| {
        let body = json!({"token": token, "password": PASSWORD});
        let call = post("/api/v1/password-resets/confirm").json(&body);
        app.send(call).await
    };
    let token = link("anna@example.com").await.expect("a link");
    assert_eq!(link("anna@example.com").await.as_ref(), Some(&token));
    app.clock.advance_ms(20 * 24 * 3_600_000);
    assert!(confirm(&token).await.status.is_success());
    app.sign_in("anna@example.com").await;
    confirm(&token).await.is_problem(422, "token_invalid");
    assert_eq!(link("anna@example.com").await, None);

    // A password that is set in another way ends the invitation.
    let unused = link("boris@example.com").await.expect("a link");
    let forgotten = json!({"email": "boris@example.com"});
    app.send(post("/api/v1/password-resets").json(&forgotten)).await;
    let (_, token) = app.take_email().expect("an email");
    assert!(confirm(&token).await.status.is_success());
    app.sign_in("boris@example.com").await;
    confirm(&unused).await.is_problem(422, "token_invalid");
}

#[tokio::test]
async fn a_name_in_two_spellings_is_one_and_a_team_is_no_placeholder() {
    let app = Fixture::new();
    let file = "email,displayName,surname,team\ncy@example.com,Cy Müller,Mueller,N&A\nbo@example.com,Bo,Li,N/A\n";
    import(&app, "members", file).await;
    let cy = read(&app, "users/cy@example.com").await;
    let bo = read(&app, "users/bo@example.com").await;
    assert_eq!([&cy["display_name"], &bo["display_name"]], ["Cy Müller", "Bo Li"]);
    assert!(!cy["team"].is_null() && bo["team"].is_null(), "{cy} {bo}");
}

#[tokio::test]
async fn an_older_file_warns_of_a_member_who_has_changed_their_address() {
    let app = Fixture::new();
    let file = b"email,name\nanna@example.com,Anna Roe\n";
    import(&app, "members", file).await;
    let change = crate::api::fixture::patch("/api/v1/admin/users/anna@example.com").token(OPERATOR);
    app.succeeds(change.json(&json!({"email": "anna@new.example"}))).await;
    let report = send(&app, OPERATOR, "members?dry_run=true", file).await;
    assert_eq!(problems(&report.body), ["2 email possible_duplicate"]);
}
