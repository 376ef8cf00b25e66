//! The load report, as text and as JSON.

use std::time::Duration;

use serde_json::{Value, json};

use super::LoadArgs;
use super::counters::Counters;
use super::mix::RequestKind;
use super::schedule::count;
use super::tally::KindTally;
use super::work::Workload;

const QUANTILES: [(&str, f64); 6] =
    [("p50", 0.5), ("p90", 0.9), ("p99", 0.99), ("p99_9", 0.999), ("p99_99", 0.9999), ("max", 1.0)];
/// How many examples of a double booking are shown.
const MAX_EXAMPLES: usize = 5;

#[derive(Debug)]
pub(super) struct Summary {
    json: Value,
    lines: Vec<String>,
    is_good: bool,
}

impl Summary {
    pub(super) fn to_json(&self) -> &Value {
        &self.json
    }

    pub(super) fn to_lines(&self) -> Vec<String> {
        self.lines.clone()
    }

    /// Whether every response was one that a correct cluster gives.
    pub(super) fn is_good(&self) -> bool {
        self.is_good
    }

    /// Sums up a run of the open or the closed loop.
    pub(super) fn of_load(
        args: &LoadArgs,
        work: &Workload,
        sent: u64,
        elapsed: Duration,
        counters: &Counters,
    ) -> Self {
        let kinds: Vec<(RequestKind, KindTally)> =
            RequestKind::ALL.into_iter().map(|kind| (kind, work.tally.kind(kind))).collect();
        Self::of_counts(
            &describe_mode(args),
            sent,
            elapsed,
            &kinds,
            &work.tally.doubles(),
            counters,
        )
    }

    fn of_counts(
        mode: &str,
        sent: u64,
        elapsed: Duration,
        kinds: &[(RequestKind, KindTally)],
        doubles: &[String],
        counters: &Counters,
    ) -> Self {
        let seconds = elapsed.as_secs_f64().max(f64::EPSILON);
        let served: u64 = kinds.iter().map(|(_, tally)| tally.done + tally.conflicts).sum();
        let unexpected: u64 = kinds.iter().flat_map(|(_, tally)| tally.unexpected.values()).sum();
        let is_good = unexpected == 0 && doubles.is_empty() && served > 0;

        let per_kind: serde_json::Map<String, Value> = kinds
            .iter()
            .filter(|(_, tally)| tally.total() > 0)
            .map(|(kind, tally)| (kind.name().to_owned(), kind_json(tally, seconds)))
            .collect();
        let json = json!({
            "mode": mode,
            "seconds": round(seconds),
            "sent": sent,
            "served": served,
            "served_per_second": round(count(served) / seconds),
            "kinds": per_kind,
            "double_bookings": doubles.len(),
            "unexpected": unexpected,
            "counters_per_second": counters.per_second(seconds),
            "log_sync_ms": counters.sync_ms(),
            "good": is_good,
        });

        let heading = format!(
            "{mode}, {seconds:.1} s: {sent} sent, {served} served, {:.0}/s",
            count(served) / seconds
        );
        let verdict = if is_good {
            "no answer was wrong, and no desk was given twice"
        } else {
            "NOT GOOD: something above is wrong, or nothing was served"
        };
        let mut lines = vec![heading, String::new()];
        lines.extend(table_lines(kinds, seconds));
        lines.push(String::new());
        lines.extend(problem_lines(kinds, doubles));
        lines.extend(counters.lines(seconds));
        lines.push(verdict.to_owned());

        Self { json, lines, is_good }
    }

    /// Sums up an import.
    pub(super) fn of_fill(
        imported: u64,
        refused: u64,
        elapsed: Duration,
        pages: &KindTally,
        counters: &Counters,
    ) -> Self {
        let seconds = elapsed.as_secs_f64().max(f64::EPSILON);
        let rate = round(count(imported) / seconds);
        let is_good = imported > 0;

        let mut lines = vec![
            format!(
                "imported {imported} bookings in {seconds:.1} s: {rate:.0} bookings/s; {refused} were taken already"
            ),
            format!(
                "a page took p50 {:.1} ms, p99 {:.1} ms, max {:.1} ms",
                pages.quantile_ms(0.5),
                pages.quantile_ms(0.99),
                pages.quantile_ms(1.0)
            ),
        ];
        lines.extend(counters.lines(seconds));

        let json = json!({
            "mode": "fill",
            "seconds": round(seconds),
            "imported": imported,
            "refused": refused,
            "bookings_per_second": rate,
            "page": kind_json(pages, seconds),
            "counters_per_second": counters.per_second(seconds),
            "log_sync_ms": counters.sync_ms(),
            "good": is_good,
        });
        Self { json, lines, is_good }
    }
}

fn describe_mode(args: &LoadArgs) -> String {
    match args.clients {
        Some(clients) => format!("closed loop, {clients} clients"),
        None => format!("open loop, {}/s", args.rate),
    }
}

fn kind_json(tally: &KindTally, seconds: f64) -> Value {
    let latency: serde_json::Map<String, Value> = QUANTILES
        .iter()
        .map(|(name, quantile)| ((*name).to_owned(), json!(tally.quantile_ms(*quantile))))
        .collect();
    json!({
        "total": tally.total(),
        "done": tally.done,
        "done_per_second": round(count(tally.done) / seconds),
        "conflicts": tally.conflicts,
        "retried": tally.retried,
        "failed": tally.failed,
        "unexpected": tally.unexpected,
        "latency_ms": latency,
    })
}

/// The table of counts and latencies, with a row for each kind that was sent.
fn table_lines(kinds: &[(RequestKind, KindTally)], seconds: f64) -> Vec<String> {
    let mut lines = vec![format!(
        "{:<13}{:>10}{:>9}{:>10}{:>9}{:>9}   {:>9}{:>9}{:>9}{:>9}{:>9}",
        "",
        "done",
        "done/s",
        "conflicts",
        "retried",
        "failed",
        "p50 ms",
        "p90 ms",
        "p99 ms",
        "p99.9 ms",
        "max ms"
    )];

    for (kind, tally) in kinds.iter().filter(|(_, tally)| tally.total() > 0) {
        lines.push(format!(
            "{:<13}{:>10}{:>9.0}{:>10}{:>9}{:>9}   {:>9.2}{:>9.2}{:>9.2}{:>9.2}{:>9.2}",
            kind.name(),
            tally.done,
            count(tally.done) / seconds,
            tally.conflicts,
            tally.retried,
            tally.failed.values().sum::<u64>(),
            tally.quantile_ms(0.5),
            tally.quantile_ms(0.9),
            tally.quantile_ms(0.99),
            tally.quantile_ms(0.999),
            tally.quantile_ms(1.0),
        ));
    }
    lines
}

/// A line for each kind of failure and of unexpected response, and for the first double bookings.
fn problem_lines(kinds: &[(RequestKind, KindTally)], doubles: &[String]) -> Vec<String> {
    let mut lines = Vec::new();
    for (kind, tally) in kinds {
        for (name, times) in &tally.failed {
            lines.push(format!("failed: {}, {times} times: {name}", kind.name()));
        }
        for (name, times) in &tally.unexpected {
            lines.push(format!("UNEXPECTED: {} was answered {name} {times} times", kind.name()));
        }
    }

    for double in doubles.iter().take(MAX_EXAMPLES) {
        lines.push(format!("DOUBLE BOOKING: {double} was acknowledged twice"));
    }
    lines
}

/// Rounds to two decimal places.
pub(super) fn round(number: f64) -> f64 {
    (number * 100.0).round() / 100.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::load::tally::{RequestOutcome, Sample, Tally};

    fn kinds(outcomes: &[RequestOutcome]) -> Vec<(RequestKind, KindTally)> {
        let tally = Tally::new();
        for outcome in outcomes {
            let latency = Duration::from_millis(3);
            let outcome = outcome.clone();
            tally.record(Sample {
                kind: RequestKind::Book,
                latency,
                outcome,
                retried: false,
                warmup: false,
            });
        }
        vec![(RequestKind::Book, tally.kind(RequestKind::Book))]
    }

    fn summary(outcomes: &[RequestOutcome], doubles: &[String]) -> Summary {
        let second = Duration::from_secs(2);
        Summary::of_counts(
            "closed loop",
            4,
            second,
            &kinds(outcomes),
            doubles,
            &Counters::default(),
        )
    }

    #[test]
    fn conflicts_and_failures_are_counted_but_are_not_wrong() {
        let failed = RequestOutcome::Failed("503 no_leader".to_owned());
        let summary = summary(
            &[RequestOutcome::Done, RequestOutcome::Done, RequestOutcome::Conflict, failed],
            &[],
        );
        assert!(summary.is_good());
        assert!(summary.to_lines()[0].contains("4 sent, 3 served"));
        let book = &summary.to_json()["kinds"]["book"];
        assert_eq!((book["done"].as_u64(), book["conflicts"].as_u64()), (Some(2), Some(1)));
        assert_eq!(book["done_per_second"], 1.0);
        assert_eq!(book["failed"]["503 no_leader"], 1);
        assert!(book["latency_ms"]["p50"].as_f64().is_some_and(|ms| (2.9..3.1).contains(&ms)));
        assert!(summary.to_lines().join("\n").contains("503 no_leader"));
    }

    #[test]
    fn unexpected_response_double_booking_or_silence_fails_the_run() {
        assert!(!summary(&[RequestOutcome::Unexpected("500 internal".to_owned())], &[]).is_good());
        assert!(!summary(&[RequestOutcome::Done], &["desk 1 at 3600".to_owned()]).is_good());
        assert!(!summary(&[], &[]).is_good(), "a run without answers proves nothing");
    }
}
