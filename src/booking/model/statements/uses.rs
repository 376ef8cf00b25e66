//! Time that is paid for, added up by what decides its line: its subject, its price and its payer.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::line::{Item, Line, Priced};
use super::tariff::Tariff;
use crate::model::{DeskKinds, Unit};
use crate::values::{Added, Amount, Code, TeamId, codec};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct UseKey {
    pub(crate) item: Item,
    pub(crate) kinds: DeskKinds,
    pub(crate) unit: Unit,
    pub(crate) code: Option<Code>,
    /// `None` if the code has no price.
    pub(crate) unit_amount: Option<Amount>,
    pub(crate) paid_by: Option<TeamId>,
    #[serde(with = "super::tariff::as_added")]
    pub(crate) tariff: Tariff,
}

impl UseKey {
    /// See [`Line::price_key`].
    pub(crate) fn price_key(&self) -> u64 {
        price_key(self.code.as_ref(), self.unit_amount, self.tariff, self.paid_by)
    }

    pub(crate) fn is_about(&self, line: &Line) -> bool {
        (self.item, self.kinds, Some(self.unit)) == (line.item, line.kinds, line.unit)
    }
}

pub(super) fn price_key(
    code: Option<&Code>,
    unit_amount: Option<Amount>,
    tariff: Tariff,
    paid_by: Option<TeamId>,
) -> u64 {
    // Rows store the key, so that of a listed price has no tariff in it.
    let mut bytes = codec::encode(&(code, unit_amount, paid_by));
    if tariff != Tariff::default() {
        bytes.extend(codec::encode(&tariff));
    }

    let hash = blake3::hash(&bytes);
    u64::from_le_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UseSum {
    /// Minutes or days, as allowances count them.
    pub(crate) counted: i64,
    /// Minutes or days, as they are invoiced. A room's own price is for its hours without its
    /// weight.
    pub(crate) invoiced: i64,
    /// Each booking's amount is rounded before it is added.
    pub(crate) amount: Amount,
    /// The log index at which its bookings became anonymous, and so left only this sum; else 0.
    pub(crate) stored_index: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PaidUses(pub(crate) BTreeMap<UseKey, UseSum>);

impl PaidUses {
    pub(crate) fn add(&mut self, key: UseKey, added: UseSum) {
        let sum = self.0.entry(key).or_default();
        sum.counted += added.counted;
        sum.invoiced += added.invoiced;
        sum.amount = sum.amount.plus(added.amount);
        sum.stored_index = sum.stored_index.max(added.stored_index);
    }

    pub(crate) fn absorb(&mut self, other: PaidUses) {
        for (key, sum) in other.0 {
            self.add(key, sum);
        }
    }

    /// Notes that the sums are stored at this log index.
    pub(crate) fn stored_at(mut self, index: u64) -> Self {
        self.0.values_mut().for_each(|sum| sum.stored_index = index);
        self
    }

    /// Puts the uses on a payer's lines. An allowance's first price stays on its line, and each
    /// further price or payer gets a line of its own after that.
    pub(crate) fn put_on(self, lines: &mut Vec<Line>) {
        let mut previous: Option<UseKey> = None;
        for (key, sum) in self.0 {
            let last = lines.iter().rposition(|line| key.is_about(line));
            let is_further =
                last.zip(previous).is_some_and(|(last, previous)| previous.is_about(&lines[last]));

            let position = match last {
                Some(last) if is_further => {
                    let further = Line { included: None, used: 0, ..lines[last].clone() };
                    lines.insert(last + 1, further);
                    last + 1
                }
                // A flat price counts days or bookings, and the allowance's own line hours.
                Some(last) if key.tariff.flat.is_some() && !lines[last].invoices_use() => {
                    lines[last].overage = 0;
                    lines.insert(last + 1, Line { included: None, used: 0, ..lines[last].clone() });
                    last + 1
                }
                Some(last) => last,
                None => {
                    lines.push(Line::new(key.item, key.kinds, Some(key.unit), 0));
                    lines.len() - 1
                }
            };

            fill(&mut lines[position], &key, sum);
            previous = Some(key);
        }
    }
}

fn fill(line: &mut Line, key: &UseKey, sum: UseSum) {
    if line.invoices_use() {
        line.used = sum.counted;
    } else {
        line.overage = sum.counted;
    }

    line.code = Added(key.code.clone());
    line.paid_by = Added(key.paid_by);
    line.priced = Added(key.unit_amount.map(|unit_amount| Priced {
        unit_amount,
        quantity: sum.invoiced,
        amount: sum.amount,
        tariff: key.tariff.stored(),
    }));
}
