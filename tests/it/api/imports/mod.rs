//! Imports from files: a whole move, and files that cannot be imported.

mod bookings;
mod desks;
mod failover;
mod invitations;
mod member_dates;
mod members;
mod reviews;
mod round_trip;

use serde_json::{Value, json};

use super::fixture::{Fixture, OPERATOR, Response, get, post, put};

pub(crate) async fn send(app: &Fixture, token: &str, what: &str, file: &[u8]) -> Response {
    let call = post(&format!("/api/v1/admin/imports/{what}")).token(token);
    let call = call.header("content-type", "application/x-www-form-urlencoded");
    app.send(call.bare_body(file)).await
}

/// Imports a file, after a dry run that must change nothing and report the same. Then repeats the
/// import, which must write nothing.
async fn import_as(app: &Fixture, token: &str, what: &str, file: impl AsRef<[u8]>) -> Value {
    let file = file.as_ref();
    let before = app.send(get("/livez")).await.index();
    let joint = if what.contains('?') { '&' } else { '?' };
    let mut dry = send(app, token, &format!("{what}{joint}dry_run=true"), file).await;
    assert_eq!(app.send(get("/livez")).await.index(), before);
    let first = send(app, token, what, file).await;
    assert_eq!(first.status, 200, "{first:?}");
    let review = dry.body.as_object_mut().expect("a report").remove("review");
    assert_eq!(review.is_some(), !what.starts_with("bookings"));
    assert_eq!(dry.body, first.body);
    let after = app.send(get("/livez")).await.index();
    let again = send(app, token, what, file).await.body;
    assert_eq!(app.send(get("/livez")).await.index(), after, "{again}");
    let [created, updated, unchanged, refused] = counts(&first.body);
    assert_eq!(first.body["rows"], created + updated + unchanged + refused);
    let repeated = [0, 0, created + updated + unchanged, refused];
    assert_eq!(counts(&again), repeated, "{again}");
    first.body
}

async fn import(app: &Fixture, what: &str, file: impl AsRef<[u8]>) -> Value {
    import_as(app, OPERATOR, what, file).await
}

fn counts(report: &Value) -> [u64; 4] {
    ["created", "updated", "unchanged", "refused"].map(|name| report[name].as_u64().expect(name))
}

/// Each as `row column code`, without the warnings about members who have registered themselves.
fn problems(report: &Value) -> Vec<String> {
    let show = |it: &Value| format!("{} {} {}", it["row"], it["column"], it["code"]);
    let all = report["problems"].as_array().expect("problems").iter();
    let all = all.filter(|it| it["code"] != "unverified_address");
    all.map(|it| show(it).replace('"', "")).collect()
}

async fn read(app: &Fixture, path: &str) -> Value {
    let call = get(&format!("/api/v1/admin/{path}")).token(OPERATOR);
    let response = app.send(call).await;
    assert_eq!(response.status, 200, "{response:?}");
    response.body
}

/// An empty space in Berlin that is always open.
async fn berlin() -> Fixture {
    let app = Fixture::new();
    let day = json!([["00:00", "24:00"]]);
    let space = json!({
        "slug": "spree", "name": "Spree", "time_zone": "Europe/Berlin", "halls": [],
        "visibility": "public",
        "opening_hours": {"mon": day, "tue": day, "wed": day, "thu": day, "fri": day, "sat": day, "sun": day},
    });
    let call = put("/api/v1/admin/spaces/spree").token(OPERATOR);
    let made = app.send(call.json(&space)).await;
    assert_eq!(made.status, 201, "{made:?}");
    app
}

/// The bookings, oldest first, each as `start end title`.
async fn booked(app: &Fixture) -> Vec<String> {
    let list = read(app, "bookings?limit=100").await;
    let show = |it: &Value| format!("{} {} {}", it["starts_at"], it["ends_at"], it["title"]);
    let all = list["items"].as_array().expect("items").iter().rev();
    all.map(|it| show(it).replace('"', "")).collect()
}

#[tokio::test]
async fn a_space_moves_in_from_the_files_of_other_programs() {
    let app = berlin().await;
    let excel = b"Liste 2026;;\r\n;;\r\nE-Mail;Name;Schuhgr\xf6\xdfe\r\n Lena.Koehler@Example.com ;Lena K\xf6hler;38\r\n\
                  tariq@example.com;\"Aziz; Tariq\";\r\n;;\r\n";
    let report = import(&app, "members", excel).await;
    assert_eq!(counts(&report), [2, 0, 0, 0]);
    assert_eq!(problems(&report), ["null Schuhgröße ignored_column"]);
    let libre = "\u{feff}username,email,first name,last name,password\n\
                 lena,lena.koehler@example.com,Lena,Köhler,a long password\ntariq,tariq@example.com,Tariq,Aziz,\n";
    assert_eq!(counts(&import(&app, "members", libre).await), [0, 1, 1, 0]);
    let login = json!({"email": "lena.koehler@example.com", "password": "a long password"});
    let refused = app.send(post("/api/v1/sessions").json(&login)).await;
    refused.is_problem(401, "bad_credentials");

    let desks = "Hall,Label,Kind,Capacity\nLoft,07,,\nLoft,08,desk,\nLoft,Orion,Room,8\n";
    let report = import(&app, "desks?space=spree", desks).await;
    assert_eq!(counts(&report), [3, 0, 0, 0]);
    let libre = "email,resource names,title,description,begin,end\n\
                 tariq@example.com,Orion,Planning,,2026-04-14 14:00,2026-04-14 15:00\n";
    import(&app, "bookings?space=spree", libre).await;
    let seatsurfing = "Name,Area,Space,Enter,Leave,Subject\n\
                       Lena Köhler,Loft,07,\"11/18/2025, 12:00 AM\",\"11/18/2025, 11:59 PM\",\n";
    import(&app, "bookings?space=spree", seatsurfing).await;

    let unclear = b"email,desk,start,end\ntariq@example.com,08,06/07/2026 09:00,06/07/2026 12:00\n";
    let refused = send(&app, OPERATOR, "bookings?space=spree", unclear).await;
    refused.is_problem(422, "invalid_file");
    assert_eq!(refused.body["reason"], "ambiguous_dates");
    import(&app, "bookings?space=spree&date_order=dmy", unclear).await;
    assert_eq!(
        booked(&app).await,
        [
            "2026-04-14T14:00:00+02:00 2026-04-14T15:00:00+02:00 Planning",
            "2025-11-18T00:00:00+01:00 2025-11-19T00:00:00+01:00 null",
            "2026-07-06T09:00:00+02:00 2026-07-06T12:00:00+02:00 null",
        ]
    );
}

#[tokio::test]
async fn a_bad_request_changes_nothing() {
    let app = berlin().await;
    let before = app.state();
    let members = b"email,name\nanna@example.com,Anna\n".to_vec();
    let desks = b"hall,label\nLoft,1\n".to_vec();
    for (what, file, status, code) in [
        ("members", Vec::new(), 422, "invalid_file"),
        ("members", desks.clone(), 422, "invalid_file"),
        ("members", vec![b'a'; (20 << 20) + 1], 413, "payload_too_large"),
        ("members?dry_run=1", members.clone(), 400, "invalid_query"),
        ("members?dryrun=true", members, 400, "invalid_query"),
        ("desks?space=nowhere", desks, 404, "not_found"),
    ] {
        let response = send(&app, OPERATOR, what, &file).await;
        response.is_problem(status, code);
        assert_eq!(response.body["outcome"], "not_applied");
    }
    assert_eq!(app.state(), before);
}
