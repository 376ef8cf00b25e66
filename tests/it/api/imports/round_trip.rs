//! Export, then import: that changes nothing, and into an empty space it gives an equal one.

use mesto_service::Admin;
use mesto_service::use_cases::{ExportFormat, ExportKind, Selection};
use serde_json::{Value, json};

use super::{berlin, counts, import, problems, read};
use crate::api::fixture::{Fixture, OPERATOR, get, patch};

const MEMBERS: &str = "email,name\nanna@example.com,Anna\n";
const DESKS: &str = "hall,label,zone,kind,capacity,features\n\
    Loft,01,Quiet,desk,,\"monitor, window\"\nLoft,1.10,Quiet,,,\nLoft,''02,,,,\n\
    =Cellar,Orion,2-3,room,6,\n=Cellar,P-1,,parking,,\n";
/// Anna and three guests at once. The name of one is not known, and another has a name that looks
/// like a no.
const BOOKINGS: &str = "email,desk,start,end,title,guest,guest_email\n\
    anna@example.com,1.10,2026-03-03 09:00,2026-03-03 11:00,@all,Gleb,gleb@example.org\n\
    anna@example.com,01,2026-03-03 09:00,2026-03-03 11:00,1-2,,\n\
    anna@example.com,''02,2026-03-03 09:00,2026-03-03 11:00,,Nan,\n\
    anna@example.com,Orion,2026-03-03 09:00,2026-03-03 11:00,,yes,\n\
    anna@example.com,P-1,2026-02-03 09:00,2026-02-03 11:00,,no,\n";

async fn filled() -> Fixture {
    let app = berlin().await;
    for (what, file) in [("members", MEMBERS), ("desks", DESKS), ("bookings", BOOKINGS)] {
        let report = import(&app, what, file).await;
        assert_eq!(problems(&report), [""; 0]);
    }
    let space = app.succeeds(get("/api/v1/spaces/spree")).await;
    let halls = space["halls"].as_array().expect("halls").iter();
    let mut desks = halls.flat_map(|hall| hall["desks"].as_array().expect("desks"));
    let parking = desks.find(|desk| desk["label"] == "P-1").expect("a desk");
    let path = format!("/api/v1/admin/desks/{}", parking["id"].as_str().expect("an id"));
    app.succeeds(patch(&path).token(OPERATOR).json(&json!({"active": false}))).await;
    app
}

async fn export(app: &Fixture, subject: ExportKind, format: ExportFormat) -> Vec<u8> {
    let all = Selection::default();
    let export = app.service.export_list(&Admin::Operator, subject, format, &all);
    export.await.expect("an export").value.bytes
}

/// Builds the workbook that a spreadsheet program saves after opening a tab-separated file: the
/// apostrophes stay in the cells.
fn saved_as_workbook(csv: &[u8]) -> Vec<u8> {
    let text = str::from_utf8(csv).expect("UTF-8").trim_start_matches('\u{feff}');
    let mut workbook = rust_xlsxwriter::Workbook::new();
    let sheet = workbook.add_worksheet();
    for (row, line) in (0..).zip(text.lines()) {
        for (column, cell) in (0..).zip(line.split('\t')) {
            sheet.write_string(row, column, cell.trim_matches('"')).expect("a cell");
        }
    }
    workbook.save_to_buffer().expect("a workbook")
}

/// The desks and the bookings, without ids.
async fn contents(app: &Fixture) -> (Vec<String>, Vec<String>) {
    let show = |it: &Value, names: &[&str]| {
        Value::from_iter(names.iter().map(|name| it[name].clone())).to_string()
    };
    let space = read(app, "spaces/spree/export?format=json").await;
    let halls = space["halls"].as_array().expect("halls").iter();
    let desks = halls.flat_map(|hall| hall["desks"].as_array().expect("desks"));
    let names = ["label", "zone", "kind", "capacity", "features", "x", "y", "active"];
    let mut desks = Vec::from_iter(desks.map(|it| show(it, &names)));
    let list = read(app, "bookings?limit=100").await;
    let names = ["desk_label", "starts_at", "ends_at", "title", "guest"];
    let bookings = list["items"].as_array().expect("items").iter();
    let mut bookings = Vec::from_iter(bookings.map(|it| show(it, &names)));
    desks.sort();
    bookings.sort();
    (desks, bookings)
}

#[tokio::test]
async fn an_export_changes_nothing_and_fills_an_empty_space_equally() {
    let app = filled().await;
    let before = contents(&app).await;
    for part in ["\"'02\"", "gleb@example.org", "\"Nan\"", "false]"] {
        assert!(
            before.0.iter().chain(&before.1).any(|it| it.contains(part)),
            "{part} in {before:?}"
        );
    }
    let [commas, tabs] = [',', '\t'].map(|separator| ExportFormat::Csv { separator });
    for format in [commas, ExportFormat::Xlsx, tabs] {
        let empty = berlin().await;
        for (subject, rows) in
            [(ExportKind::Members, 1), (ExportKind::Desks, 5), (ExportKind::Bookings, 5)]
        {
            let mut file = export(&app, subject, format).await;
            if format == tabs {
                file = saved_as_workbook(&file);
            }
            let again = import(&app, subject.name(), &file).await;
            assert_eq!(counts(&again), [0, 0, rows, 0], "{format:?}: {again}");
            let anew = import(&empty, subject.name(), &file).await;
            assert_eq!(counts(&anew), [rows, 0, 0, 0], "{format:?}: {anew}");
        }
        assert_eq!(contents(&app).await, before, "{format:?}");
        assert_eq!(contents(&empty).await, before, "{format:?}");
        let [one, other] = [&app, &empty].map(|it| export(it, ExportKind::Bookings, commas));
        assert_eq!(one.await, other.await, "{format:?}");
    }
}

#[tokio::test]
async fn a_guest_is_never_dropped_from_a_row() {
    let app = filled().await;
    let file = "email,desk,start,end,guest,guest_email\n\
        anna@example.com,01,2026-03-03 09:00,2026-03-03 11:00,Vera,\n\
        anna@example.com,1.10,2026-03-03 09:00,2026-03-03 11:00,Vera,\n\
        anna@example.com,01,2026-03-04 09:00,2026-03-04 11:00,,vera@example.org\n";
    let refused = ["2 desk slot_taken", "3 desk slot_taken", "4 guest missing"];
    assert_eq!(problems(&import(&app, "bookings", file).await), refused);

    let old = berlin().await;
    old.replica.set_format(7);
    import(&old, "members", MEMBERS).await;
    import(&old, "desks", DESKS).await;
    let report = import(&old, "bookings", BOOKINGS).await;
    let refused = [2, 4, 5].map(|row| format!("{row} guest upgrade_pending"));
    assert_eq!(problems(&report), refused);
}

#[tokio::test]
async fn the_longest_rows_with_guests_fit_into_their_batches() {
    let app = filled().await;
    let wide = "😀".repeat(100);
    let address = format!("{0}@{1}.{1}.{1}.com", "a".repeat(64), "b".repeat(61));
    let mut file = "email,desk,start,end,title,guest,guest_email\n".to_owned();
    for (day, hour) in (1..=15).flat_map(|day| (0..20).map(move |hour| (day, hour))) {
        let [start, end] = [hour, hour + 1].map(|hour| format!("2026-04-{day:02} {hour:02}:00"));
        file += &format!("anna@example.com,01,{start},{end},{wide},{wide},{address}\n");
    }
    assert_eq!(counts(&import(&app, "bookings", file).await), [300, 0, 0, 0]);
}

#[tokio::test]
async fn a_guest_whose_name_looks_like_yes_or_no_keeps_it() {
    let app = berlin().await;
    let other = berlin().await;
    for app in [&app, &other] {
        import(app, "members", MEMBERS).await;
        import(app, "desks", "hall,label\nLoft,1\n").await;
    }
    let desk =
        app.succeeds(get("/api/v1/spaces/spree")).await["halls"][0]["desks"][0]["id"].clone();
    let names = ["No", "Ja", "X", "007"];
    for (name, hour) in names.into_iter().zip(10..) {
        let starts_at = format!("2026-03-03T{hour}:00:00Z");
        let body = json!({"desk": desk, "starts_at": starts_at, "user": "anna@example.com", "guest": {"name": name}});
        let root = if hour == 10 {
            app.admin("root@example.com").await
        } else {
            app.access("root@example.com").await
        };
        app.succeeds(crate::api::fixture::post("/api/v1/bookings").token(&root).json(&body)).await;
    }
    let file = app.send(get("/api/v1/admin/exports/bookings").token(OPERATOR)).await;
    import(&other, "bookings", file.text).await;
    let imported = read(&other, "bookings").await;
    let imported = imported["items"].as_array().expect("items").iter().rev();
    assert_eq!(Vec::from_iter(imported.map(|it| &it["guest"]["name"])), names);
}
