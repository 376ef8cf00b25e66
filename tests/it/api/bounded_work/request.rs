//! The requests of this folder's text files, and their extreme variants.
//!
//! An entry is `WHO METHOD PATH [BODY]`, and goes on over indented lines. `$name` stands for a
//! value that `office.txt` defines.

use serde_json::{Value, json};

use super::fields::{Operation, items, members};
use crate::rng::Rng;

/// The year of every ordinary date.
const YEAR: &str = "2026";

#[derive(Clone)]
pub(super) struct Request {
    pub(super) who: String,
    /// `OPEN` gets a page, and `SUBMIT` sends a form.
    pub(super) method: String,
    /// The segments of the `path`, the `query` and the `body`.
    pub(super) parts: Value,
}

pub(super) fn entries(file: &str) -> Vec<String> {
    let path = format!("{}/tests/it/api/bounded_work/{file}", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("a file of requests").replace("\n ", " ");
    text.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(String::from)
        .collect()
}

impl Request {
    pub(super) fn parse(entry: &str) -> Self {
        let words: Vec<_> = entry.splitn(4, ' ').collect();
        let (path, query) = words[2].split_once('?').unwrap_or((words[2], ""));
        let path: Value = path.split('/').collect();
        let query: Value = form_urlencoded::parse(query.as_bytes()).collect();
        let body: Option<Value> = words.get(3).map(|body| serde_json::from_str(body).expect(entry));

        let parts = json!({"path": path, "query": query, "body": body});
        Self { who: words[0].to_owned(), method: words[1].to_owned(), parts }
    }

    pub(super) fn uri(&self) -> String {
        let path: Vec<_> = items(&self.parts["path"]).map(plain).collect();
        let pairs = members(&self.parts["query"]).map(|(name, value)| (name, plain(value)));
        let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish();
        format!("{}?{query}", path.join("/")).trim_end_matches('?').to_owned()
    }

    pub(super) fn is_read(&self) -> bool {
        matches!(self.method.as_str(), "GET" | "OPEN")
    }

    pub(super) fn calls(&self, operation: &Operation) -> bool {
        let segments = operation.path.split('/');
        self.method == operation.method
            && segments.clone().count() == items(&self.parts["path"]).count()
            && segments
                .zip(items(&self.parts["path"]))
                .all(|(wanted, own)| wanted.starts_with('{') || own == wanted)
    }

    pub(super) fn with(&self, pointer: &str, value: Value) -> Self {
        let mut changed = self.clone();
        *changed.parts.pointer_mut(pointer).expect("the request has the field") = value;
        changed
    }

    /// The request with all its dates in another year, so that each end still follows its start.
    pub(super) fn in_year(&self, year: u64) -> Option<Self> {
        let moved = self.parts.to_string().replace(&format!("\"{YEAR}-"), &format!("\"{year}-"));
        let parts: Value = serde_json::from_str(&moved).expect("JSON");
        (parts != self.parts).then(|| Self { parts, ..self.clone() })
    }
}

/// A value as a path, a query or a form has it.
pub(super) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), String::from)
}

/// The extreme values in the form of an ordinary one; none if that is neither a date nor a number.
/// Each list goes from the most extreme inwards, and is tried until a value is accepted.
pub(super) fn extremes(ordinary: &Value, maximum: Option<u64>, rng: &mut Rng) -> Vec<Vec<Value>> {
    let text = plain(ordinary);
    let large = [u64::MAX, u32::MAX.into(), rng.between(65_536, 3_000_000), 65_535, 3_650, 255];

    if text.parse::<u64>().is_ok() {
        let mut large: Vec<_> = large.into_iter().chain(maximum).collect();
        large.sort_unstable();
        return vec![large.into_iter().rev().map(Value::from).collect(), vec![json!(-1), json!(0)]];
    }
    if let Some((rule, _)) = text.split_once("COUNT=") {
        return vec![large.map(|count| json!(format!("{rule}COUNT={count}"))).into()];
    }
    if text.len() == 5 && text.contains(':') {
        return vec![vec![json!("99:99"), json!("24:00")], vec![json!("00:00")]];
    }
    if !text.starts_with(YEAR) && !text.contains("UNTIL=") {
        return Vec::new();
    }

    // The calendar's last day often means "for ever", so it is no substitute for other far days.
    let in_year = |year: u64| json!(text.replacen(YEAR, &format!("{year:04}"), 1));
    let edge = |instant: &str| json!(instant.get(..text.len()).unwrap_or(instant));
    vec![
        vec![edge("9999-12-31T23:59:59Z")],
        vec![in_year(rng.between(9_000, 9_999)), in_year(rng.between(2_100, 2_300))],
        vec![in_year(0), edge("1970-01-01T00:00:00Z"), in_year(rng.between(1_970, 1_990))],
    ]
}
