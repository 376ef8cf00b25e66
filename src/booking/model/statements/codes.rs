//! The owner's codes, by which an accounting program finds the price of a line.
//!
//! A line of an open month has the present code, so that codes can be entered before invoicing.
//! Closing stores them with the lines.

use crate::model::DeskKinds;
use crate::values::{Change, Code};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The codes of a plan or a team.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Codes {
    pub own: Option<Code>,
    /// By the kinds of the allowance. A code outlives its allowance, which an open month may still
    /// have.
    pub of_allowances: BTreeMap<DeskKinds, Code>,
}

/// A change of [`Codes`]. A code that is not named stays, and `None` in its place removes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodesChange {
    pub own: Change<Code>,
    pub of_allowances: Vec<(DeskKinds, Option<Code>)>,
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
        (codes != Codes::default()).then_some(codes)
    }

    /// Drops the parts that change nothing, so that a form with empty fields needs no new format.
    pub fn unless_same_as(self, codes: Option<&Codes>) -> Option<CodesChange> {
        (self.clone().applied_to(codes.cloned()).as_ref() != codes).then_some(self)
    }
}
