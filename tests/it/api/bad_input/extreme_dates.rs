//! Dates at both ends of the calendar, wherever a request takes one: the answer is never a 5xx.

use serde_json::{Value, json};

use crate::{
    api::{
        fixture::{Call, Fixture, OPERATOR, at, get, nevsky, patch, post, put},
        imports,
    },
    pages::browser::{Browser, Form},
};

const MOMENTS: [&str; 8] = [
    "1970-01-01T00:00:00Z",
    "1970-01-02T12:00:00Z",
    "2026-03-03T07:00:00Z",
    "9999-12-20T07:00:00Z",
    "9999-12-26T07:00:00Z",
    "9999-12-29T00:00:00Z",
    "9999-12-30T22:00:00Z",
    "9999-12-31T23:59:59Z",
];
const DATES: [&str; 6] =
    ["0000-01-01", "1970-01-01", "2026-03-03", "9999-12-26", "9999-12-30", "9999-12-31"];

/// Each value with itself and with every later one.
fn pairs(values: &'static [&'static str]) -> impl Iterator<Item = (&'static str, &'static str)> {
    (0..values.len()).flat_map(move |at| values[at..].iter().map(move |to| (values[at], *to)))
}

#[tokio::test]
async fn a_series_whose_first_booking_ends_in_9999_is_refused() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let body = json!({"desk": desks[0], "starts_at": at("10:00"), "ends_at": "9999-12-29T00:00:00Z", "rrule": "FREQ=WEEKLY;COUNT=3"});
    let refused = app.send(post("/api/v1/bookings/series").token(&anna).json(&body)).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["pointer"], "/ends_at");
}

fn writes(desk: &str, booking: &str, (from, to): (&str, &str)) -> Vec<(String, Value)> {
    let space = "nevsky";
    let own = [
        ("bookings", json!({"desk": desk})),
        ("bookings/check", json!({"desk": desk})),
        ("bookings/suggest", json!({"space": space, "seats": 2})),
        ("bookings/group", json!({"seats": [{"desk": desk}]})),
        ("bookings/series", json!({"desk": desk, "rrule": "FREQ=WEEKLY;COUNT=3"})),
        ("bookings/series", json!({"desk": desk, "every": "day", "until": to})),
        ("waitlist", json!({"space": space, "desk": desk})),
        ("admin/spaces/nevsky/blocks", json!({"desks": [desk]})),
        ("admin/bookings/cancel", json!({"space": space})),
        (booking, json!({})),
    ];
    let mut all = Vec::new();
    for (path, mut body) in own {
        body["starts_at"] = from.into();
        if from != to {
            body["ends_at"] = to.into();
        }
        all.push((path.to_owned(), body));
    }
    for action in ["release", "take-back"] {
        all.push((format!("desks/{desk}/{action}"), json!({"from": from, "until": to})));
    }
    all
}

fn reads(desk: &str) -> Vec<String> {
    let mut all = Vec::new();
    for (from, to) in pairs(&MOMENTS) {
        for path in ["admin/bookings?space=nevsky&", "admin/audit?", "spaces/nevsky/availability?"]
        {
            all.push(format!("/api/v1/{path}from={from}&to={to}"));
        }
        for page in ["book", "again", "together", "wait", "near", "guest"] {
            all.push(format!("/spaces/nevsky/{page}?desk={desk}&starts_at={from}&ends_at={to}"));
        }
    }
    for (from, to) in pairs(&DATES) {
        let first = &from[..7];
        let last = &to[..7];
        all.extend([
            format!("/api/v1/admin/exports/bookings?from={from}&until={to}"),
            format!("/api/v1/admin/spaces/nevsky/analytics?from={first}&to={last}"),
            format!("/admin/spaces/nevsky/statistics?from={first}&to={last}"),
            format!("/admin/bookings?space=nevsky&from={from}&to={to}"),
            format!("/admin/audit?from={from}&to={to}"),
        ]);
    }
    for date in DATES {
        for path in [
            "/api/v1/me/plan",
            "/api/v1/admin/usage",
            "/api/v1/admin/exports/usage",
            "/admin/usage",
        ] {
            all.push(format!("{path}?month={}", &date[..7]));
        }
        for path in
            ["/api/v1/spaces/nevsky/availability", "/api/v1/spaces/nevsky/people", "/admin/today"]
        {
            all.push(format!("{path}?date={date}"));
        }
        for page in ["", "/day.json", "/people", "/guest", "/again", "/book", "/wait"] {
            for more in ["", "&all_day=1&week=1", "&from=21:00&to=10:00&end_day=7"] {
                all.push(format!("/spaces/nevsky{page}?date={date}&desk={desk}{more}"));
            }
        }
    }
    let lists = [
        "/bookings",
        "/admin/bookings",
        "/admin/audit",
        "/admin/spaces/nevsky/blocks",
        "/membership",
        "/api/v1/bookings",
    ];
    all.extend(lists.map(String::from));
    all.push(format!("/api/v1/desks/{desk}/calendar.ics"));
    all
}

/// Sends the blocks form of the pages with every date and time field set to `date`.
async fn block_on_page(browser: &mut Browser<'_>, desk: &str, date: &str) -> u16 {
    let path = "/admin/spaces/nevsky/blocks";
    let Form { action, mut fields } = browser.open(path).await.form(path);
    for (_, value) in &mut fields {
        if value.starts_with("2026-") {
            value.replace_range(..10, date);
        }
    }
    let form = Form { action, fields }.fill("desks", desk);
    browser.submit(&form).await.status.as_u16()
}

#[tokio::test]
async fn no_date_makes_a_request_fail() {
    let mut failed = Vec::new();
    for zone in ["Pacific/Kiritimati", "Pacific/Pago_Pago"] {
        let app = Fixture::new();
        let mut space = nevsky();
        space["time_zone"] = zone.into();
        for day in ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] {
            space["opening_hours"][day] = json!([["00:00", "24:00"]]);
        }
        app.succeeds(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space)).await;
        let root = app.admin("root@example.com").await;
        let desks = app.desks().await;
        let mut browser = Browser::signed_in_as(&app, "root@example.com").await;
        let assign = patch(&format!("/api/v1/admin/desks/{}", desks[0])).token(OPERATOR);
        app.succeeds(assign.json(&json!({"assigned_to": "root@example.com"}))).await;
        let long = json!({"desk": desks[1], "starts_at": "2026-03-10T10:00:00Z", "ends_at": "2026-03-16T10:00:00Z"});
        let booked = app.succeeds(post("/api/v1/bookings").token(&root).json(&long)).await;
        let booking = format!("bookings/{}", booked["id"].as_str().expect("an id"));
        let mut note = |status: u16, what: String| {
            failed.extend((status >= 500).then(|| format!("{zone} {status} {what}")));
        };
        for (path, body) in pairs(&MOMENTS).flat_map(|pair| writes(&desks[0], &booking, pair)) {
            let method: fn(&str) -> Call = if path == booking { patch } else { post };
            let call = method(&format!("/api/v1/{path}")).token(&root).json(&body);
            note(app.send(call).await.status.as_u16(), format!("{path} {body}"));
        }
        for (from, to) in pairs(&DATES) {
            let [first, last] = [from, to].map(|date| date.replace('-', ""));
            let event = |more: &str| {
                format!(
                    "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nUID:1\r\nLOCATION:A-4\r\nDTSTART:{first}T230000\r\n{more}\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
                )
            };
            for file in [
                format!("desk,start,end\nA-3,{from},{to}\n"),
                format!("desk,start,end\nA-3,{from} 22:00,{to} 24:00\n"),
                event(&format!("DTEND:{last}T235900Z")),
                event("DURATION:P7D\r\nRRULE:FREQ=WEEKLY;WKST=SU;INTERVAL=2;COUNT=3"),
            ] {
                let sent = imports::send(
                    &app,
                    OPERATOR,
                    "bookings?email=root@example.com",
                    file.as_bytes(),
                );
                note(sent.await.status.as_u16(), file);
            }
        }
        for date in DATES {
            note(block_on_page(&mut browser, &desks[2], date).await, format!("a block on {date}"));
        }
        for path in reads(&desks[0]) {
            let response = if path.starts_with("/api/") {
                app.send(get(&path).token(&root)).await
            } else {
                browser.open(&path).await
            };
            note(response.status.as_u16(), path);
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}
