//! Tests of strict JSON parsing.

use std::collections::BTreeMap;

use super::*;

#[derive(Debug, PartialEq, serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Party {
    seats: Vec<Seat>,
    #[serde(default)]
    host: Option<Seat>,
    #[serde(default)]
    halls: BTreeMap<String, Seat>,
    #[serde(default)]
    hours: Vec<[u8; 2]>,
}

#[derive(Debug, PartialEq, serde::Deserialize)]
struct Seat {
    desk: String,
    #[serde(default)]
    light: Option<Light>,
}

#[derive(Debug, PartialEq, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
enum Light {
    Window,
}

#[derive(Debug, PartialEq, serde::Deserialize)]
struct Marked {
    mark: u8,
    #[serde(flatten)]
    seat: Seat,
}

#[test]
fn wrong_body_shape_is_refused_at_the_differing_field() {
    let seats = |seats: &str| format!("{{\"seats\": {seats}}}");
    let with = |more: &str| format!("{{\"seats\": [], {more}}}");
    for (body, pointer, code) in [
        ("[]".to_owned(), "", "wrong_type"),
        ("[[], null]".to_owned(), "", "wrong_type"),
        ("[[], null, {}, []]".to_owned(), "", "wrong_type"),
        ("[[], null, {}, [], 5]".to_owned(), "", "wrong_type"),
        ("7".to_owned(), "", "wrong_type"),
        (seats("{}"), "/seats", "wrong_type"),
        (seats("[[]]"), "/seats/0", "wrong_type"),
        (seats("[[\"a\", null]]"), "/seats/0", "wrong_type"),
        (seats("[[\"a\", null, 1]]"), "/seats/0", "wrong_type"),
        (seats("[{\"desk\": \"a\"}, {\"desk\": 1}]"), "/seats/1/desk", "wrong_type"),
        (seats("[{\"desk\": \"a\"}, {}]"), "/seats/1/desk", "missing_field"),
        (seats("[{\"desk\": \"a\", \"light\": \"sun\"}]"), "/seats/0/light", "unknown_value"),
        (
            seats("[{\"desk\": \"a\", \"light\": {\"window\": null}}]"),
            "/seats/0/light",
            "wrong_type",
        ),
        (with("\"host\": [\"a\"]"), "/host", "wrong_type"),
        (with("\"halls\": [[\"a\", {}]]"), "/halls", "wrong_type"),
        (with("\"halls\": {\"x/y\": [\"a\"]}"), "/halls/x~1y", "wrong_type"),
        (with("\"hours\": [[1, 2], [1]]"), "/hours/1", "wrong_type"),
        (with("\"hours\": [[1, 2], [1, 2, 3]]"), "/hours/1", "wrong_type"),
        (with("\"hours\": [[1, 2], [1, \"2\"]]"), "/hours/1/1", "wrong_type"),
        (with("\"guests\": 2"), "/guests", "unknown_field"),
    ] {
        let problem = parse::<Party>(body.as_bytes()).expect_err(&body);
        assert_eq!(problem.code(), Code::InvalidFields, "{body}");
        let errors = problem.errors();
        assert_eq!(errors.len(), 1, "{body}");
        assert_eq!((errors[0].pointer.as_str(), errors[0].code), (pointer, code), "{body}");
    }
}

#[test]
fn valid_body_is_parsed_completely() {
    let seat = |desk: &str, light| Seat { desk: desk.to_owned(), light };
    let body = br#"{"seats": [{"desk": "a", "light": "window"}, {"desk": "\u0062", "light": null}],
        "host": {"desk": "c"}, "halls": {"x": {"desk": "d"}}, "hours": [[8, 22]]}"#;
    let party = Party {
        seats: vec![seat("a", Some(Light::Window)), seat("b", None)],
        host: Some(seat("c", None)),
        halls: BTreeMap::from([("x".to_owned(), seat("d", None))]),
        hours: vec![[8, 22]],
    };
    assert_eq!(parse::<Party>(body).ok(), Some(party));
    let marked = Marked { mark: 3, seat: seat("e", Some(Light::Window)) };
    let body = br#"{"desk": "e", "mark": 3, "light": "window"}"#;
    assert_eq!(parse::<Marked>(body).ok(), Some(marked));
    let any = parse::<Value>(b"[null, {\"a\": [1, 2.5, true, \"b\"]}]").ok();
    assert_eq!(any, Some(serde_json::json!([null, {"a": [1, 2.5, true, "b"]}])));
}
