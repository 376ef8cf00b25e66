//! Warns of nodes whose build is not optimised, because the figures of a run on them mislead.

use super::counters::metrics_of;
use crate::build_info::{HOW_TO_OPTIMISE, UNOPTIMISED_LEVEL};
use crate::cli::{Client, output::print_error};

pub(super) async fn warn_of_unoptimised(operator: &Client) {
    let mut nodes = Vec::new();
    for node in operator.nodes() {
        if is_unoptimised(&metrics_of(operator, node).await) {
            nodes.push(node.to_string());
        }
    }
    if !nodes.is_empty() {
        print_error(&format!(
            "warning: the build at {} is not optimised, so these figures do not show Mesto's speed; {HOW_TO_OPTIMISE}",
            nodes.join(", ")
        ));
    }
}

/// Releases before 0.4.0 have no such label, and count as optimised.
fn is_unoptimised(metrics: &str) -> bool {
    let label = format!("opt_level=\"{UNOPTIMISED_LEVEL}\"");
    metrics.lines().any(|line| line.starts_with("mesto_build_info{") && line.contains(&label))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_label_of_the_node_decides() {
        let metrics = |label| format!("mesto_ready 1\nmesto_build_info{{commit=\"0\"{label}}} 1\n");
        assert!(is_unoptimised(&metrics(",opt_level=\"0\"")));
        assert!(!is_unoptimised(&metrics(",opt_level=\"3\"")));
        assert!(!is_unoptimised(&metrics("")));
    }
}
