//! The report that a node adds to its status: its build, its clock and its health.
//!
//! Version 0.1.0 ignores the body of a `Status` or `Identify` request and refuses an answer with
//! bytes left over. So a later build asks for the report in the body, and only then gets it, behind
//! the answer. The report is JSON, so that builds with more or fewer fields read each other's; a
//! new field needs `#[serde(default)]`.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::codec;
use crate::history::History;
use crate::hold_record::Record;
use crate::types::{FIRST_FORMAT, NodeId};

/// The only version that sends no report.
const FIRST_VERSION: &str = "0.1.0";

/// Which build a node runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Build {
    pub version: String,
    /// The formats that it can run.
    pub formats: RangeInclusive<u32>,
}

impl Build {
    /// The build that sent `report`. A node that sends none runs the first version.
    pub(crate) fn of(report: Option<&NodeReport>) -> Self {
        match report {
            Some(report) => report.build.clone(),
            None => {
                Self { version: FIRST_VERSION.to_owned(), formats: FIRST_FORMAT..=FIRST_FORMAT }
            }
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct NodeReport {
    pub(crate) build: Build,
    /// Its wall clock, in milliseconds since the epoch.
    pub(crate) clock_ms: u64,
    /// Whether a majority has confirmed that clock since it last jumped.
    pub(crate) clock_confirmed: bool,
    /// The term in which it leads, if it does.
    pub(crate) leads_in: Option<u64>,
    /// The last index in its log or state.
    pub(crate) last_index: u64,
    /// Its last checkpoint: an index and the digest there.
    pub(crate) checkpoint: Option<(u64, String)>,
    /// The members whose state it has found to differ from its own, each with the index.
    pub(crate) differs: BTreeMap<NodeId, u64>,
    /// Whether it leads and cannot commit.
    pub(crate) stalled: bool,
    /// Why it cannot serve.
    pub(crate) problem: Option<String>,
    pub(crate) refusing: bool,
    /// The clusters before this one, for members that have joined since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) history: Option<History>,
    /// Tells two processes with one disk id apart.
    #[serde(default)]
    pub(crate) incarnation: Option<u64>,
    /// Its cluster's generation, and what holds that.
    #[serde(default)]
    pub(crate) hold: Record,
    /// Whether it has been running since it last checked the backup archive.
    #[serde(default)]
    pub(crate) is_checked: bool,
    /// See [`Node::set_notes`](crate::Node::set_notes).
    #[serde(default)]
    pub(crate) notes: String,
    /// See [`ObservedStatus::stall_ms`](crate::ObservedStatus::stall_ms).
    #[serde(default)]
    pub(crate) stall_ms: u64,
}

/// The body of a request that asks for a report.
pub(crate) fn request() -> Vec<u8> {
    codec::encode(&true)
}

/// The answer to a request with this body: `answer`, and the report if it was asked for.
pub(crate) fn encode<T: Serialize>(
    request: &[u8],
    answer: &T,
    report: impl FnOnce() -> NodeReport,
) -> Vec<u8> {
    let mut bytes = codec::encode(answer);
    if matches!(codec::decode(request), Ok(true)) {
        serde_json::to_writer(&mut bytes, &report()).expect("a report is plain data");
    }
    bytes
}

/// Reads what [`encode`] wrote.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Option<(T, Option<NodeReport>)> {
    let (answer, left) = codec::decode_first(bytes).ok()?;
    let report = match &bytes[bytes.len() - left..] {
        [] => None,
        json => Some(serde_json::from_slice(json).ok()?),
    };
    Some((answer, report))
}

#[cfg(test)]
mod tests {
    use super::*;

    const JSON: &str = r#"{"build":{"version":"9.0.0","formats":{"start":6,"end":12}},"clock_ms":5,
        "clock_confirmed":true,"last_index":3,"differs":{"2":7},"stalled":false,"refusing":false,"of_a_later_build":[1]}"#;

    #[test]
    fn the_first_version_neither_gets_nor_sends_a_report() {
        let report = || serde_json::from_str(JSON).expect("unknown fields are ignored");
        let plain = encode(&codec::encode(&()), &7_u64, report);
        assert_eq!(plain, codec::encode(&7_u64));
        let (answer, none) = decode::<u64>(&plain).expect("it decodes");
        assert_eq!((answer, Build::of(none.as_ref()).formats), (7, 6..=6));

        let (answer, some) =
            decode::<u64>(&encode(&request(), &7_u64, report)).expect("it decodes");
        assert_eq!((answer, Build::of(some.as_ref()).formats), (7, 6..=12));
    }
}
