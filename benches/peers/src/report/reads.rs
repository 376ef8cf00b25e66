//! The text of the report about reads.

use super::markdown::{busy, cell_text, machine, ms, nothing, number, put};
use crate::reads::{Reads, Row, Watched};
use crate::results::count;

pub(super) fn document(reads: &Reads) -> String {
    let mut text = String::from(
        "# Reads\n\n\
         Written by `scripts/bench --reads`; the numbers are in [bench-reads.json](bench-reads.json).\n\n",
    );
    machine(&mut text, &reads.machine);
    busy(&mut text, &reads.machine);
    put(
        &mut text,
        &format!(
            "What people ask most: which desks are free on a day, here with slots of an hour from 8 to 20, and a third of the \
             desks taken. Each client has a connection of its own, to the nodes in turn, sends a verified token, and asks again \
             when it was answered. Reads are linearizable unless it says otherwise: the leader has confirmed that it leads after the \
             request came, and all reads that wait share one such round. What did not change is answered from what was worked \
             out before. Figures are of {} s after a warm-up.\n",
            reads.seconds
        ),
    );
    put(
        &mut text,
        "| | clients | reads /s | p50 ms | p99 ms | CPU-s for 1,000 | bytes |",
    );
    put(&mut text, "|---|---:|---:|---:|---:|---:|---:|");
    for row in &reads.rows {
        put(&mut text, &line(row));
    }
    text.push('\n');
    for failure in reads.rows.iter().flat_map(|row| &row.failures) {
        put(
            &mut text,
            &format!("A client was told: {}\n", cell_text(failure)),
        );
    }
    put(
        &mut text,
        "etcd answers through gRPC, ten clients a connection, without a token and without looking into the value.\n",
    );
    if let Some(watched) = &reads.watched {
        watched_section(&mut text, watched);
    }
    text
}

fn line(row: &Row) -> String {
    let latency = |us: Option<u32>| us.map_or_else(nothing, ms);
    let fields = [
        format!("{}: {}", row.who, row.what),
        number(f64::from(row.clients)),
        number(row.per_s),
        latency(row.p50_us),
        latency(row.p99_us),
        format!("{:.3}", row.cpu_s_per_1000),
        number(count(row.bytes as u64)),
    ];
    format!("| {} |", fields.join(" | "))
}

fn watched_section(text: &mut String, watched: &Watched) {
    put(text, "## Live changes\n");
    put(
        text,
        &format!(
            "{} streams of `/events` over the three nodes, opened in {:.1} s, while a desk is booked {} times, one after the other. From \
             sending the booking until a watcher knows of it: p50 {} ms, p99 {} ms, the last of all {} ms. Nobody missed one. The \
             fullest node had {} MiB of memory before, and {} MiB with the streams; the nodes took {:.3} CPU-seconds for 1,000 \
             deliveries.",
            number(f64::from(watched.watchers)),
            watched.opened_s,
            watched.bookings,
            ms(watched.p50_us),
            ms(watched.p99_us),
            ms(watched.max_us),
            watched.before_mib,
            watched.with_mib,
            watched.cpu_s_per_1000,
        ),
    );
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::tests::results;

    #[test]
    fn report_has_a_line_per_row_and_lists_failures() {
        let row = Row {
            who: "Mesto".to_owned(),
            what: "a day".to_owned(),
            clients: 256,
            bytes: 4_321,
            per_s: 12_345.6,
            p50_us: Some(1_500),
            p99_us: None,
            cpu_s_per_1000: 0.05,
            failures: vec!["a | b".to_owned()],
        };
        let reads = Reads {
            machine: results().machine,
            seconds: 4,
            rows: vec![row.clone(), row],
            watched: None,
        };
        let text = document(&reads);
        let line = "| Mesto: a day | 256 | 12,346 | 1.50 | – | 0.050 | 4,321 |";
        assert_eq!(text.matches(line).count(), 2, "{text}");
        assert!(text.contains("told: a \\| b"));
        assert!(!text.contains("Live changes"));
    }
}
