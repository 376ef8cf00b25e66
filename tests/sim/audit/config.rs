//! A model of the stored settings: no change is lost, applied twice, or applied to a stale version.
//!
//! Every change sets [`MARK`] to a value of its own, by which the log, the responses and the state
//! name it.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::ConfigChange;
use mesto_booking::{Outcome, Refusal, Store, query};

/// The name of the check.
pub(crate) const CHECK: &str = "stored settings";
pub(crate) const MARK: &str = "mail.sender_name";

#[derive(Debug, Default)]
pub(crate) struct ConfigModel {
    /// The marks of the applied changes, as JSON and in the order of the log. Their number is the
    /// version.
    applied: Vec<String>,
    /// The marks of the changes whose clients were told that their version was stale.
    refused: BTreeSet<String>,
    values: BTreeMap<String, String>,
}

impl ConfigModel {
    /// Follows a change that the log has decided, and not answered from memory.
    pub(crate) fn decide(
        &mut self,
        change: &ConfigChange,
        result: &Result<Outcome, Refusal>,
    ) -> Result<(), String> {
        let mark = change.values.get(MARK).cloned().flatten();
        let mark = mark.ok_or("no client asked for a change without a mark")?;
        let expected = change.expected_version as usize;
        let version = self.applied.len();
        match result {
            Ok(_) if expected != version => {
                return Err(format!(
                    "{mark} was checked with version {expected}, and applied to version {version}"
                ));
            }
            Ok(_) if self.applied.contains(&mark) => {
                return Err(format!("{mark} was applied twice"));
            }
            Ok(_) => self.applied.push(mark),
            Err(Refusal::VersionMismatch { .. }) if expected == version => {
                return Err(format!(
                    "{mark} was refused, though its version {version} was current"
                ));
            }
            Err(_) => return Ok(()),
        }
        for (key, json) in &change.values {
            match json {
                Some(json) => self.values.insert(key.clone(), json.clone()),
                None => self.values.remove(key),
            };
        }
        Ok(())
    }

    pub(crate) fn note_refused(&mut self, mark: String) {
        self.refused.insert(mark);
    }

    /// After a change was acknowledged, a node shows its mark or a later one.
    pub(crate) fn check_shown(&self, acknowledged: &str, shown: &str) -> Result<(), String> {
        let mut since = self.applied.iter().skip_while(|mark| *mark != acknowledged);
        if since.any(|mark| mark == shown) {
            return Ok(());
        }
        Err(format!(
            "{acknowledged} was acknowledged, but a node shows {shown}; the log has {:?}",
            self.applied
        ))
    }

    /// A state that has applied the whole log holds what the changes come to.
    pub(crate) fn check_stored(&self, store: &dyn Store) -> Result<(), String> {
        if let Some(mark) = self.applied.iter().find(|mark| self.refused.contains(*mark)) {
            return Err(format!("{mark} was refused, and applied all the same"));
        }
        let stored = query::cluster_config(store);
        let values = stored.values.iter().map(|(key, value)| (key, &value.json));
        if stored.version as usize != self.applied.len() || !values.eq(&self.values) {
            return Err(format!("the state has {stored:?}, and the log comes to {self:?}"));
        }
        Ok(())
    }
}
