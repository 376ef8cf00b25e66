//! The JSON messages between peers.
//!
//! A build may add fields, but it must read the released text and write each of its fields back
//! unchanged.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::codec;
use crate::peer::announcement;
use crate::peer::join::{JoinAnswer, JoinRequest};
use crate::peer::report;

/// One `name text` line for each message.
const RELEASED: &str = include_str!("../../../tests/golden/peer-json.txt");

#[test]
fn every_released_field_is_read_and_written_again() {
    for line in RELEASED.lines() {
        let (name, text) = line.split_once(' ').expect("a name and its text");
        let written = match name {
            "report" => rewrite_report(text),
            "announcement" => to_json(&announcement::decode(text.as_bytes())),
            "join_request" => rewrite::<JoinRequest>(text),
            "join_answer" => rewrite::<JoinAnswer>(text),
            _ => panic!("{name} is not a message"),
        };

        let released = serde_json::from_str(text).expect("JSON");
        let written = serde_json::from_slice(&written).expect("JSON");
        assert_kept(name, &released, &written);
    }
}

fn to_json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("plain data")
}

fn rewrite<T: Serialize + DeserializeOwned>(text: &str) -> Vec<u8> {
    let value: T = serde_json::from_str(text).unwrap_or_else(|error| panic!("{text}: {error}"));
    to_json(&value)
}

/// A report travels directly behind a binary answer.
fn rewrite_report(text: &str) -> Vec<u8> {
    let answer = codec::encode(&7_u64);
    let received = [&answer, text.as_bytes()].concat();
    let (_, decoded) = report::decode::<u64>(&received).expect("the released report decodes");

    let sent = report::encode(&report::request(), &7_u64, || decoded.expect("a report"));
    sent.strip_prefix(&answer[..]).expect("the answer comes first").to_vec()
}

fn assert_kept(path: &str, released: &Value, written: &Value) {
    match (released, written) {
        (Value::Object(released), Value::Object(written)) => {
            for (name, value) in released {
                let path = format!("{path}.{name}");
                assert!(written.contains_key(name), "{path} is no longer written");
                assert_kept(&path, value, &written[name]);
            }
        }
        (Value::Array(released), Value::Array(written)) if released.len() == written.len() => {
            for (released, written) in released.iter().zip(written) {
                assert_kept(path, released, written);
            }
        }
        _ => assert_eq!(released, written, "{path}"),
    }
}
