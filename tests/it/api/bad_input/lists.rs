//! Tests that an array is refused wherever an object is expected.

use super::*;

/// A list is refused in place of an object, although serde can read a struct from one: `[null,
/// null]` would be a whole invitation.
#[tokio::test]
async fn no_call_takes_a_list_for_its_object() {
    let setup = Setup::new().await;
    let token = setup.app.admin("admin@example.com").await;
    let document = setup.app.send(get("/api/v1/openapi.json")).await.body;
    let door = json!({"name": "Door", "kind": "door", "space": "nevsky"});
    let door = post("/api/v1/admin/devices").token(OPERATOR).json(&door);
    let door = setup.app.succeeds(door).await;
    let before = setup.app.state();
    let mut with_bodies = 0;
    for (path, item) in document["paths"].as_object().expect("paths") {
        for (method, operation) in item.as_object().expect("operations") {
            let takes_a_file =
                operation["requestBody"]["content"]["application/octet-stream"].is_object();
            if method == "get" || takes_a_file {
                continue;
            }
            let is_operators = path.ends_with("{user}/password")
                || path.ends_with("/join-tokens")
                || path.ends_with("/test-email")
                || path.ends_with("/cluster/confirm")
                || path.contains("/cluster/config")
                || path.contains("/rotate/");
            let token = match path.as_str() {
                "/api/v1/spaces/{space}/entries" => door["token"].as_str().expect("a token"),
                _ if is_operators => OPERATOR,
                _ => &token,
            };
            with_bodies += usize::from(operation["requestBody"].is_object());
            for body in [json!([]), json!([null]), json!([null, null]), json!([[], {}, "a", 1])] {
                let call = other(&method.to_uppercase(), path).token(token).json(&body);
                let response = setup.app.send(call).await;
                let errors = &response.body["errors"];
                assert_eq!(
                    (response.status.as_u16(), &errors[0]["code"], &errors[0]["pointer"]),
                    (422, &json!("wrong_type"), &json!("")),
                    "{method} {path} {body}: {response:?}"
                );
            }
        }
    }
    assert!(with_bodies >= 30, "only {with_bodies} operations take a body");
    assert_eq!(setup.app.state(), before);
}

/// The same within a body, where the pointer says which list it is.
#[tokio::test]
async fn no_call_takes_a_list_for_an_object_within() {
    let setup = Setup::new().await;
    let group = |seats: Value| {
        let body = json!({"starts_at": at("10:00"), "seats": seats});
        post("/api/v1/bookings/group").token(&setup.token).json(&body)
    };
    let settings = |registration: Value| {
        patch("/api/v1/admin/settings").token(OPERATOR).json(&json!({"registration": registration}))
    };
    let seat = json!({"desk": setup.desk});
    for case in [
        field("a seat", group(json!([seat, [setup.desk, null]])), "/seats/1"),
        field("a desk of a seat", group(json!([seat, {"desk": 7}])), "/seats/1/desk"),
        field("how to register", settings(json!(["open", []])), "/registration"),
        field(
            "a name of a choice",
            settings(json!({"policy": {"open": null}})),
            "/registration/policy",
        ),
        field("rules", put_space(|space| space["rules"] = json!([])), "/rules"),
        field(
            "a desk of a space",
            put_space(|space| space["halls"][0]["desks"][1] = json!(["A-2", 1, 2])),
            "/halls/0/desks/1",
        ),
        field(
            "hours of three times",
            put_space(|space| space["opening_hours"]["mon"] = json!([["08:00", "12:00", "22:00"]])),
            "/opening_hours/mon/0",
        ),
        field(
            "hours of one time",
            put_space(|space| {
                space["opening_hours"]["mon"] = json!([["08:00", "12:00"], ["13:00"]]);
            }),
            "/opening_hours/mon/1",
        ),
    ] {
        let response = setup.app.send(case.call.clone()).await;
        check(&case, &response).expect("the documented problem");
        assert_eq!(response.body["errors"][0]["code"], "wrong_type", "{}", case.name);
    }
}
