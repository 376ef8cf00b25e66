//! Compares a JSON value of the release with today's, which may have more fields.

use serde_json::Value;

/// Parses one value from each line.
pub(super) fn lines(text: &str) -> Vec<Value> {
    let parse = |line| serde_json::from_str(line).expect("a line of JSON");
    text.lines().map(parse).collect()
}

/// Describes every place below `path` where `today` lacks or has changed a part of `released`.
pub(super) fn differences(path: &str, released: &Value, today: &Value) -> Vec<String> {
    match (released, today) {
        (Value::Object(released), Value::Object(today)) => released
            .iter()
            .flat_map(|(name, released)| match today.get(name) {
                Some(today) => differences(&format!("{path}/{name}"), released, today),
                None => vec![format!("{path}/{name} is missing")],
            })
            .collect(),
        (Value::Array(released), Value::Array(today)) if released.len() == today.len() => {
            (released.iter().zip(today).enumerate())
                .flat_map(|(at, (old, new))| differences(&format!("{path}/{at}"), old, new))
                .collect()
        }
        _ if released == today => Vec::new(),
        _ => vec![format!("{path} was {released} and is {today}")],
    }
}

#[test]
fn only_added_fields_are_no_difference() {
    use serde_json::json;
    let released = json!({ "items": [{ "id": 1, "zone": null }] });
    let compare = |items| differences("", &released, &json!({ "items": items }));
    assert!(compare(json!([{ "id": 1, "zone": null, "title": "new" }])).is_empty());
    assert_eq!(
        compare(json!([{ "id": 2 }])),
        ["/items/0/id was 1 and is 2", "/items/0/zone is missing"]
    );
    assert_eq!(compare(json!([])).len(), 1);
}
