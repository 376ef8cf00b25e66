//! The owner's codes, by which an accounting program finds the price of a line.
//!
//! A line of an open month has the present code, so that codes can be entered before invoicing.
//! Closing stores them with the lines.

use crate::model::DeskKinds;
use crate::values::{Added, Change, Code};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The codes of a plan or a team.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Codes {
    pub own: Option<Code>,
    /// By the kinds of the allowance. A code outlives its allowance, which an open month may still
    /// have.
    pub of_allowances: BTreeMap<DeskKinds, Code>,
    /// The percentage off the time beyond an allowance, by its kinds. It is kept with the codes,
    /// because a booking keeps both as they were when it was made.
    pub percents_off: Added<13, BTreeMap<DeskKinds, u8>>,
}

/// A change of [`Codes`]. A code that is not named stays, and `None` in its place removes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodesChange {
    pub own: Change<Code>,
    pub of_allowances: Vec<(DeskKinds, Option<Code>)>,
    /// 0 removes a percentage.
    pub percents_off: Added<13, Vec<(DeskKinds, u8)>>,
}

impl Codes {
    /// The percentage off the time beyond the allowance for these kinds; 0 if it has none.
    pub fn percent_off(&self, kinds: DeskKinds) -> u8 {
        self.percents_off.as_ref().and_then(|all| all.get(&kinds)).copied().unwrap_or(0)
    }
}

impl CodesChange {
    /// The codes after the change; `None` if there are none.
    pub(crate) fn applied_to(self, codes: Option<Codes>) -> Option<Codes> {
        let mut codes = codes.unwrap_or_default();
        codes.own = self.own.applied_to(codes.own);
        for (kinds, code) in self.of_allowances {
            match code {
                Some(code) if kinds.is_known() => codes.of_allowances.insert(kinds, code),
                _ => codes.of_allowances.remove(&kinds),
            };
        }

        let mut percents = codes.percents_off.take().unwrap_or_default();
        percents.extend(self.percents_off.into_inner().unwrap_or_default());
        percents.retain(|kinds, percent| kinds.is_known() && (1..=100).contains(percent));
        codes.percents_off = Added((!percents.is_empty()).then_some(percents));

        (codes != Codes::default()).then_some(codes)
    }

    /// Drops the parts that change nothing, so that a form with empty fields needs no new format.
    pub fn unless_same_as(self, codes: Option<&Codes>) -> Option<CodesChange> {
        (self.clone().applied_to(codes.cloned()).as_ref() != codes).then_some(self)
    }
}
