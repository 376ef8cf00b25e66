//! Finds the commands and refusals that a trace lacks.
//!
//! Variants are identified by their tags, which survive a renaming.

use std::collections::BTreeSet;

use mesto_booking::{Command, Envelope, Refusal, decode_reply};

use super::trace::History;
use super::variants::{body, names, nested};

/// The numbers of variants in one build.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Variants {
    pub(super) commands: u8,
    /// The tag of each command that starts with an enum of its own, and that enum's number of
    /// variants.
    pub(super) nested: Vec<(u8, u8)>,
    pub(super) refusals: u8,
}

impl Variants {
    pub(super) fn of_this_build() -> Self {
        let count = |names: &[&str]| u8::try_from(names.len()).unwrap();
        Self {
            commands: count(names::<Command>()),
            nested: nested().map(|(tag, names)| (tag, count(names))).into(),
            refusals: count(names::<Refusal>()),
        }
    }

    /// Describes each command that the histories never accept, and each refusal that they never
    /// give.
    pub(super) fn missing_from(&self, histories: &[History]) -> Vec<String> {
        let nested = |tag| self.nested.iter().find(|(outer, _)| *outer == tag);
        let mut accepted = BTreeSet::new();
        let mut refused = BTreeSet::new();
        for entry in histories.iter().flat_map(|history| &history.entries) {
            match decode_reply(&entry.reply).unwrap().result {
                Ok(_) => {
                    let bytes = body(&Envelope::decode(&entry.command).unwrap().command);
                    accepted.insert((bytes[0], nested(bytes[0]).map_or(0, |_| bytes[1])));
                }
                Err(refusal) => {
                    refused.insert(body(&refusal)[0]);
                    if let Refusal::Conflicts(conflicts) = refusal {
                        refused.extend(conflicts.iter().map(|it| body(&it.refusal)[0]));
                    }
                }
            }
        }
        let commands = (0..self.commands)
            .flat_map(|tag| (0..nested(tag).map_or(1, |it| it.1)).map(move |inner| (tag, inner)))
            .filter(|command| !accepted.contains(command))
            .map(|(tag, inner)| format!("command {tag}.{inner}"));
        let refusals = (0..self.refusals).filter(|tag| !refused.contains(tag));
        commands.chain(refusals.map(|tag| format!("refusal {tag}"))).collect()
    }
}
