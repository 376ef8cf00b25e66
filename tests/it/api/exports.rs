//! Tests of exports.

use mesto_service::Admin;
use mesto_service::use_cases::{ExportFormat, ExportKind, Selection};
use serde_json::{Value, json};

use super::fixture::{Fixture, OPERATOR, get, nevsky, patch, post, put};

/// A second space with awkward names, and three bookings there; one begins in the hour that
/// repeats.
async fn with_berlin() -> Fixture {
    let app = Fixture::with_space().await;
    let mut space = nevsky();
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours = days.map(|day| (day.to_owned(), json!([["00:00", "24:00"]])));
    space["slug"] = json!("berlin");
    space["time_zone"] = json!("Europe/Berlin");
    space["opening_hours"] = Value::Object(hours.into_iter().collect());
    space["rules"] = json!({"days_ahead": 366});
    space["halls"] = json!([{"name": "=Loft", "plan": {"width": 900, "height": 900}, "zones": [], "desks": [
        {"label": "007", "x": 100, "y": 100, "features": ["monitor", "window"]},
        {"label": "Orion", "x": 500, "y": 500, "kind": "room", "capacity": 6}]}]);
    let call = put("/api/v1/admin/spaces/berlin").token(OPERATOR);
    let space = app.succeeds(call.json(&space)).await;
    let anna = app.member("anna@example.com").await;
    let rename = json!({"display_name": "Müller; \"Anna\""});
    app.succeeds(patch("/api/v1/me").token(&anna).json(&rename)).await;
    for (starts_at, ends_at, title) in [
        ("2026-03-20T22:00:00+01:00", "2026-03-21T00:00:00+01:00", "@all"),
        ("2026-03-21T09:00:00+01:00", "2026-03-21T10:00:00+01:00", "1-2"),
        ("2026-10-25T02:00:00+01:00", "2026-10-25T04:00:00+01:00", "Night"),
    ] {
        let desk = &space["halls"][0]["desks"][0]["id"];
        let body =
            json!({"desk": desk, "starts_at": starts_at, "ends_at": ends_at, "title": title});
        app.succeeds(post("/api/v1/bookings").token(&anna).json(&body)).await;
    }
    app
}

#[tokio::test]
async fn exports_have_names_local_times_and_no_formulas() {
    let app = with_berlin().await;
    let export = async |path: &str| {
        app.send(get(&format!("/api/v1/admin/exports/{path}")).token(OPERATOR)).await
    };
    let rows = async |path: &str| {
        Vec::from_iter(export(path).await.text.lines().skip(1).map(str::to_owned))
    };
    let anna = r#"anna@example.com,"Müller; ""Anna""""#;

    let desks = export("desks?space=berlin&separator=semicolon").await;
    assert_eq!(desks.header("content-disposition"), "attachment; filename=\"desks-berlin.csv\"");
    assert_eq!(
        desks.text,
        "\u{feff}hall;label;zone;kind;capacity;features;x;y\r\n'=Loft;'007;;desk;;\"monitor, window\";100;100\r\n'=Loft;Orion;;room;6;;500;500\r\n"
    );
    assert_eq!(rows("members").await, [format!("{anna},member,,,active")]);
    assert_eq!(
        rows("bookings?from=2026-03-21").await,
        [
            format!("{anna},'=Loft,'007,2026-03-21 09:00,2026-03-21 10:00,'1-2,,berlin"),
            format!("{anna},'=Loft,'007,2026-10-25 02:00+01:00,2026-10-25 04:00,Night,,berlin"),
        ]
    );
    assert_eq!(rows("bookings?until=2026-03-20").await.len(), 1);
    assert_eq!(rows("usage?month=2026-10").await, [format!("2026-10,{anna},,0,0,0,0,0,0,120")]);
    assert!(export("usage?format=xlsx").await.text.starts_with("PK"));
    for path in ["guests", "desks?space=moon"] {
        export(path).await.is_problem(404, "not_found");
    }
    for query in ["format=pdf", "from=soon", "from=2026-03-02&until=2026-03-01"] {
        export(&format!("bookings?{query}")).await.is_problem(400, "invalid_query");
    }
}

#[tokio::test]
async fn an_export_imports_again_unchanged() {
    let app = with_berlin().await;
    let berlin = Selection { space: Some("berlin".into()), ..Selection::default() };
    for (subject, rows) in
        [(ExportKind::Members, 1), (ExportKind::Desks, 2), (ExportKind::Bookings, 3)]
    {
        for format in [ExportFormat::Csv { separator: ',' }, ExportFormat::Xlsx] {
            let export = app.service.export_list(&Admin::Operator, subject, format, &berlin);
            let file = export.await.expect("an export").value;
            let call = post(&format!("/api/v1/admin/imports/{}?space=berlin", subject.name()));
            let call = call.token(OPERATOR).header("content-type", file.content_type);
            let result = app.succeeds(call.bare_body(&file.bytes)).await;
            assert_eq!(
                (&result["rows"], &result["unchanged"]),
                (&json!(rows), &json!(rows)),
                "{}: {result}",
                file.name
            );
        }
    }
}
