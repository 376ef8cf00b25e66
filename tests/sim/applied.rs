//! Checks that every node applies the same command with the same reply at each log index.
//!
//! Every node's application is wrapped. For each log index the first node to apply it writes down
//! the command, the replicated time and the reply; every other node, and the same one after each
//! restart, must come to the same.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use mesto_booking::decode_reply;
use mesto_booking::model::{Command, DedupKey, Envelope, Refusal, Reply, RotationCommand};
use mesto_booking::values::{Instant, format, gate};
use mesto_raft::{App, NodeId, Stamp};
use mesto_storage::Transaction;
use parking_lot::Mutex;

use crate::audit::config;
use crate::commands::Kind;
use crate::coverage::Event;
use crate::shared::{Shared, note};

/// An applied entry and its result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Entry {
    command: [u8; 16],
    now_ms: u64,
    format: u32,
    reply: [u8; 16],
    by: NodeId,
}

#[derive(Default)]
struct Entries {
    entries: BTreeMap<u64, Entry>,
    /// Where each command's key was met first.
    keys: BTreeMap<DedupKey, u64>,
    /// The indexes at which a command was decided, and so saw the state.
    decided: BTreeSet<u64>,
}

/// The entries applied in a run.
pub(crate) struct AppliedLog {
    shared: Arc<Shared>,
    book: Mutex<Entries>,
}

impl AppliedLog {
    pub(crate) fn new(shared: Arc<Shared>) -> Self {
        Self { shared, book: Mutex::default() }
    }

    /// The last index that anyone applied.
    pub(crate) fn last(&self) -> u64 {
        let book = self.book.lock();
        book.entries.last_key_value().map_or(0, |(index, _)| *index)
    }

    /// The replicated time of that entry.
    pub(crate) fn time_ms(&self) -> u64 {
        let book = self.book.lock();
        book.entries.last_key_value().map_or(0, |(_, entry)| entry.now_ms)
    }

    /// The stamp of a state that has applied the log up to `index`, and has this time.
    pub(crate) fn stamp(&self, index: u64, now_ms: u64) -> mesto_booking::Stamp {
        let book = self.book.lock();
        let last = book.entries.range(..=index).next_back();
        let format = last.map_or(format::OLDEST, |(_, entry)| entry.format);
        mesto_booking::Stamp { index, now: Instant::from_ms(now_ms), format }
    }

    /// Whether a command was decided at this index. An empty command, a replayed reply and a
    /// refusal while timers catch up decide nothing.
    pub(crate) fn has_decided(&self, index: u64) -> bool {
        self.book.lock().decided.contains(&index)
    }

    fn enter(&self, node: NodeId, stamp: Stamp, command: &[u8], reply: &[u8]) {
        let mut book = self.book.lock();
        let entry = Entry {
            command: hash(command),
            now_ms: stamp.now_ms,
            format: stamp.format,
            reply: hash(reply),
            by: node,
        };
        if let Some(first) = book.entries.get(&stamp.index).copied() {
            let what = match entry {
                Entry { command, .. } if command != first.command => "another command",
                Entry { now_ms, .. } if now_ms != first.now_ms => "at another replicated time",
                Entry { format, .. } if format != first.format => "in another format",
                Entry { reply, .. } if reply != first.reply => "with another reply",
                _ => return,
            };
            self.shared.fail(
                "equal application",
                format!(
                    "node {node} applied entry {} {what} than node {} had",
                    stamp.index, first.by
                ),
            );
            return;
        }
        let before = book.entries.range(..stamp.index).next_back().map(|(_, entry)| entry.now_ms);
        if before.is_some_and(|before| before > stamp.now_ms) {
            self.shared
                .fail("replicated time", format!("it ran backwards at entry {}", stamp.index));
        }
        book.entries.insert(stamp.index, entry);
        if gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(stamp.format) {
            self.shared.check_ins_stay_from.lock().get_or_insert(stamp.index);
        }
        self.look_at(&mut book, stamp.index, command, reply);
    }

    /// Counts an entry that is applied for the first time, and passes it to the models.
    fn look_at(&self, book: &mut Entries, index: u64, command: &[u8], reply: &[u8]) {
        let Ok(Envelope { dedup, command, .. }) = Envelope::decode(command) else {
            self.shared.fail("nothing unasked", format!("entry {index} is no command"));
            return;
        };
        if book.keys.insert(dedup, index).is_some() {
            self.shared.count(Event::EntryRepeated);
        }
        let Ok(Reply { replayed, result, .. }) = decode_reply(reply) else {
            self.shared.fail("equal application", format!("entry {index} has no reply"));
            return;
        };
        if replayed {
            return self.shared.count(Event::AnsweredFromMemory);
        }
        if !matches!(command, Command::Noop) && !matches!(result, Err(Refusal::CatchingUp)) {
            book.decided.insert(index);
        }
        if let Command::ChangeConfig { change, .. } = &command
            && let Err(what) = self.shared.config.lock().decide(change, &result)
        {
            self.shared.fail(config::CHECK, what);
        }
        if result.is_err() {
            return;
        }
        self.shared.count(Event::Command(Kind::of(&command)));
        if let Command::Rotate { command: RotationCommand::DeskCodes { .. }, .. } = command {
            self.shared.count(Event::DeskCodesRotated);
        }
    }
}

/// An application whose every step is entered into the ledger.
pub(crate) struct RecordingApp {
    pub(crate) app: Arc<dyn App>,
    pub(crate) node: NodeId,
    pub(crate) applied_log: Arc<AppliedLog>,
}

impl App for RecordingApp {
    fn formats(&self) -> RangeInclusive<u32> {
        self.app.formats()
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        let reply = self.app.apply(transaction, stamp, command);
        // A read that failed is latched: the group will not be committed, and the node stops.
        if transaction.error().is_none() {
            self.applied_log.enter(self.node, stamp, command, &reply);
        } else {
            note!(
                self.applied_log.shared,
                "node {} could not read what entry {} needs",
                self.node,
                stamp.index
            );
        }
        reply
    }
}

fn hash(bytes: &[u8]) -> [u8; 16] {
    let mut half = [0; 16];
    half.copy_from_slice(&blake3::hash(bytes).as_bytes()[..16]);
    half
}
