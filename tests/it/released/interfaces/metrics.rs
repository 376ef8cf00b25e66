//! Metrics: names, types and labels.

use super::surface::Surface;
use super::{assert_compatible_with_all, assert_reported};
use crate::cluster::processes::Cluster;
use crate::released::{FORMAT_6, Release};

/// Labels whose values depend on the requests that a node has seen, on the choice of buckets, or on
/// the build.
const OPEN_LABELS: [&str; 8] =
    ["method", "route", "status", "le", "version", "commit", "highest_format", "opt_level"];

fn surface(exposition: &str) -> Surface {
    let mut surface = Surface::default();
    for line in exposition.lines() {
        if let Some(name_and_type) = line.strip_prefix("# TYPE ") {
            surface.offer(name_and_type);
        } else if !line.starts_with('#') && !line.is_empty() {
            let (series, _value) = line.rsplit_once(' ').expect("a series and its value");
            let (name, labels) = series.split_once('{').unwrap_or((series, ""));
            surface.offer(name);
            let labels = labels.trim_end_matches("\"}").split("\",");
            for (label, value) in labels.filter_map(|label| label.split_once("=\"")) {
                if OPEN_LABELS.contains(&label) {
                    surface.offer(format!("{name} {label}"));
                } else {
                    surface.offer(format!("{name} {label}={value}"));
                }
            }
        }
    }
    surface
}

fn breaks(release: Release, today: &str) -> Vec<String> {
    surface(&release.read_text("metrics.txt")).broken_by(&surface(today))
}

#[tokio::test]
async fn the_metrics_of_the_releases_remain() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let response = cluster.http.get(cluster.url(1, "/metrics")).send().await;
    let today = response.expect("an answer").text().await.expect("a body");
    assert_compatible_with_all(|release| breaks(release, &today));
}

#[test]
fn breaking_changes_are_reported() {
    for (old, new, report) in [
        ("mesto_raft_term", "mesto_term", "mesto_raft_term"),
        ("_term gauge", "_term counter", "mesto_raft_term gauge"),
        ("status=", "code=", "mesto_http_requests_total status"),
        ("\"desks\"", "\"seats\"", "mesto_state kind=desks"),
    ] {
        let today = FORMAT_6.read_text("metrics.txt").replace(old, new);
        assert_reported(&breaks(FORMAT_6, &today), &format!("gone: {report}"));
    }
}
