//! The checks of the rows in which machines stall. Clients reach all nodes, and all must serve.

use anyhow::{Result, ensure};
use serde_json::Value;

use super::Waits;

/// How long the cluster may take to adapt.
pub const ADAPT_MS: u64 = 15_000;
/// How long the leader must then stay. Each node stalls at least twice in that time.
pub const STEADY_MS: u64 = 12_000;
/// Each message of a request can meet a stall, and creating a space takes several round trips.
const MAX_WAIT_MS: u64 = 4_000;

/// Checks that no request has failed or waited long since `since_ms`. Returns the longest wait.
pub fn check_service(waits: &Waits, since_ms: u64, now_ms: u64) -> Result<u64> {
    ensure!(waits.failed_at_ms < Some(since_ms), "a request has failed");

    let pause_ms = waits.sorted_ms(since_ms, now_ms).pop().unwrap_or(u64::MAX);
    ensure!(pause_ms <= MAX_WAIT_MS, "a request has waited {pause_ms} ms");
    Ok(pause_ms)
}

/// Checks that the doctor names the processor of each stalling node, and blames nothing else.
pub fn check_diagnosis(stalling: &[u64], diagnosis: &Value) -> Result<()> {
    let findings: Vec<&Value> = diagnosis["findings"].as_array().into_iter().flatten().collect();

    for id in stalling {
        let is_named = findings.iter().any(|finding| {
            let detail = finding["detail"].as_str().unwrap_or_default();
            finding["kind"] == "stalling" && finding["node"] == *id && detail.contains("processor")
        });
        ensure!(is_named, "the doctor does not name the processor of node {id}: {diagnosis}");
    }

    let has_problem = findings.iter().any(|finding| finding["severity"] == "problem");
    ensure!(!has_problem, "the doctor blames something else: {diagnosis}");
    Ok(())
}
