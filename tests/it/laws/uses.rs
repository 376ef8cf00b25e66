//! Law 5, for dry runs: a booking takes from the allowances what its dry run said.

use std::collections::BTreeMap;

use mesto_booking::model::{Cover, DeskKind};
use serde_json::json;

use super::{
    Checked, Law, charges,
    world::{World, items, text},
};
use crate::api::fixture::Response;

/// Call this after the first write of a step.
pub(super) fn check(world: &World, dry: &Response, real: &Response) -> Checked {
    if !real.status.is_success() {
        return Ok(());
    }
    let mut foretold = BTreeMap::new();
    let mut took = BTreeMap::new();
    for used in items(&dry.body["uses"]) {
        let of = &used["allowance"];
        let key = json!([
            used["month"],
            of["source"],
            of["pass"],
            of["unit"],
            of["kinds"],
            used["is_overage"]
        ]);
        let scale = if text(&of["unit"]) == "hours" { 60.0 } else { 1.0 };
        *foretold.entry(key.to_string()).or_default() +=
            used["quantity"].as_f64().unwrap_or(0.0) * scale;
        world.coverage.note("charge", "foretold");
    }
    for (key @ (_, month, of, cover), quantity) in charges::taken(world) {
        let more = quantity.saturating_sub(world.taken.get(&key).copied().unwrap_or(0));
        let pass = of.source.pass().map(|id| id.to_string());
        let kinds = Vec::from_iter(of.kinds.listed().map(DeskKind::name));
        let key = json!([
            month.to_string(),
            of.source.name(),
            pass,
            of.unit.name(),
            kinds,
            cover != Cover::Included
        ]);
        if more > 0 {
            *took.entry(key.to_string()).or_default() += f64::from(more);
        }
    }
    let rounded = |all: BTreeMap<String, f64>| {
        Vec::from_iter(all.iter().map(|(key, it)| format!("{key} {it:.0}")))
    };
    let foretold = rounded(foretold);
    let took = rounded(took);
    let kind = "a booking takes other allowances than its dry run";
    Law::Totals.require(foretold == took, kind, (foretold, took))
}
