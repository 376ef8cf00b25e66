//! The decisions of each release, replayed with today's code.
//!
//! A killed node's log holds commands that the next build applies again, and during a rolling upgrade two builds apply the same
//! log. So under a released format every command must get the release's reply and leave the release's state, byte for byte.
//!
//! `tests/released/format-N.trace.gz` was recorded by the code of the release (see [`record`]) and is never updated. If a test
//! here fails, make the changed decision depend on the format.

mod edge_cases;
mod record;
mod trace;

use mesto_booking::{Envelope, Refusal, codec, decode_reply};
use std::collections::BTreeSet;
use trace::History;

const FORMAT_6: &[u8] = include_bytes!("../../released/format-6.trace.gz");

fn first_difference(format: u32, history: &History) -> Option<String> {
    let log = history.entries.iter();
    let log = log.map(|entry| (entry.index, entry.now, entry.command.clone()));
    let replayed = History::decide(format, &history.name, log);
    let mut pairs = history.entries.iter().zip(&replayed.entries);
    let (released, today) = pairs.find(|(released, today)| released != today)?;
    let what = if released.reply == today.reply {
        "the state differs".to_owned()
    } else {
        let (released, today) = (decode_reply(&released.reply), decode_reply(&today.reply));
        format!("the reply differs\n  released: {released:?}\n  today:    {today:?}")
    };
    Some(format!(
        "{}, index {}: {what}\n  command:  {:?}",
        history.name,
        released.index,
        Envelope::decode(&released.command)
    ))
}

#[test]
fn format_6_decides_as_the_release_did() {
    let histories = trace::read(FORMAT_6);
    let differences = histories.iter();
    let differences: Vec<_> = differences
        .filter_map(|history| first_difference(6, history))
        .collect();
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

#[test]
fn the_trace_of_format_6_was_not_recorded_again() {
    assert_eq!(
        blake3::hash(FORMAT_6).to_hex().as_str(),
        "b44437315a23cdc6b768d4fdd852680e93e9356b25c379f707904108c93b22d4"
    );
}

#[test]
fn the_trace_of_format_6_has_every_command_and_every_refusal() {
    const ACCESS: u8 = 28;
    const MAIL: u8 = 39;
    const WEBHOOK: u8 = 40;
    let (mut accepted, mut refusals) = (BTreeSet::new(), BTreeSet::new());
    for entry in trace::read(FORMAT_6).iter().flat_map(|it| &it.entries) {
        match decode_reply(&entry.reply).unwrap().result {
            Ok(_) => {
                // Variant tags, unlike names, survive a renaming. They follow the codec's version byte.
                let bytes = codec::encode(&Envelope::decode(&entry.command).unwrap().command);
                let is_nested = [ACCESS, MAIL, WEBHOOK].contains(&bytes[1]);
                accepted.insert((bytes[1], if is_nested { bytes[2] } else { 0 }));
            }
            Err(refusal) => {
                refusals.insert(codec::encode(&refusal)[1]);
                if let Refusal::Conflicts(conflicts) = refusal {
                    refusals.extend(conflicts.iter().map(|it| codec::encode(&it.refusal)[1]));
                }
            }
        }
    }
    let variants = |tag| match tag {
        ACCESS => 12,
        MAIL => 5,
        WEBHOOK => 8,
        _ => 1,
    };
    let commands = (0..=WEBHOOK).flat_map(|tag| (0..variants(tag)).map(move |inner| (tag, inner)));
    assert_eq!(accepted, commands.collect());
    assert_eq!(refusals, (0..57).collect());
}

#[test]
fn a_different_reply_or_state_is_noticed() {
    let released = trace::read(FORMAT_6).swap_remove(0);
    let difference = |change: fn(&mut trace::Entry)| {
        let mut history = released.clone();
        change(&mut history.entries[2]);
        first_difference(6, &history).unwrap()
    };
    let reply = difference(|entry| entry.reply.push(0));
    assert!(reply.contains("index 3: the reply differs"), "{reply}");
    let state = difference(|entry| entry.state[0] ^= 1);
    assert!(state.contains("index 3: the state differs"), "{state}");
}
