//! The digest by which a review is confirmed.

use std::fmt::Debug;

use mesto_booking::model::Period;
use mesto_booking::query::terms::{MemberTimeline, Term};

use super::{PayerChange, Review};
use crate::use_cases::StatementRow;

/// With more payers than this, one of them is always booking, and a review could never be
/// confirmed. Time that costs nothing is then left out of the digest.
const MAX_EXACT_PAYERS: usize = 50;

impl Review {
    /// Equal for two reviews that show the same. It leaves out ids, since those of new records
    /// depend on the log index.
    pub fn digest(&self) -> String {
        let is_exact = self.payers.len() <= MAX_EXACT_PAYERS;
        let mut digest = Digest { hasher: blake3::Hasher::new(), is_exact };

        for payer in &self.payers {
            digest.add_payer(payer);
        }
        digest.add(&self.prices);
        for affected in &self.bookings {
            let booking = &affected.shown.details.booking;
            digest.add(&(affected.effect, booking.user, booking.desk, booking.interval));
        }
        for affected in &self.series {
            digest.add(&(affected.series.id, affected.ends));
        }
        digest.hasher.finalize().to_hex()[..32].to_owned()
    }
}

struct Digest {
    hasher: blake3::Hasher,
    is_exact: bool,
}

impl Digest {
    /// A digest lives only as long as a page is open, so its input needs no stable encoding.
    fn add(&mut self, value: &dyn Debug) {
        self.hasher.update(format!("{value:?}").as_bytes());
    }

    fn add_payer(&mut self, payer: &PayerChange) {
        self.add(&(&payer.name, &payer.warnings));
        if let Some(timeline) = &payer.timeline {
            self.add_timeline(&timeline.before);
            self.add_timeline(&timeline.after);
        }

        // Months that differ only in what is left out count as one change.
        let mut previous = None;
        for month in &payer.months {
            let lines = (self.describe(&month.rows_before()), self.describe(&month.rows_after()));
            if previous != Some((month.first.previous(), lines.clone())) {
                self.add(&(previous.map(|(last, _)| last), month.first, &lines));
            }
            previous = Some((month.last, lines));
        }
        self.add(&previous.map(|(last, _)| last));
    }

    fn add_timeline(&mut self, timeline: &MemberTimeline) {
        let MemberTimeline { plans, teams, desks, pauses, absences } = timeline;
        self.add(&(named(plans), named(teams), named(desks), pauses, absences));
    }

    fn describe(&self, rows: &[StatementRow<'_>]) -> Vec<String> {
        let mut texts = Vec::new();
        let matters = |row: &&StatementRow<'_>| row.line.owed.is_some() || row.included.is_some();
        for row in rows.iter().filter(|row| self.is_exact || matters(row)) {
            let line = row.line;
            let item = (row.item, line.kinds, row.unit, row.plan, row.team, &row.note, row.code);
            let dates = (line.from, line.until, line.corrects, line.advance);
            let invoice = (line.owed, row.paid_by.map(|(_, name)| name));
            let used = if self.is_exact { row.used } else { None };
            texts.push(format!(
                "{:?}",
                (item, dates, invoice, row.customer_ref, row.included, used, row.quantity)
            ));
        }
        texts
    }
}

fn named<Id>(terms: &[Term<Id>]) -> Vec<(&str, Period)> {
    terms.iter().map(|term| (term.name.as_str(), term.period)).collect()
}
