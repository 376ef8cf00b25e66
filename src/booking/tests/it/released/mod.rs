//! The decisions of each release, replayed with today's code.
//!
//! A killed node's log holds commands that the next build applies again, and during a rolling
//! upgrade two builds apply the same log. So under a released format every command must get the
//! release's reply and leave the release's state, byte for byte.
//!
//! `tests/released/format-N.trace.gz` was recorded by the code of the release (see [`record`]) and
//! is never updated. If a test here fails, make the changed decision depend on the format.

pub(crate) mod admission;
mod allowances;
mod coverage;
pub(crate) mod customers;
pub(crate) mod dates;
mod edge_cases;
mod edits;
mod features;
pub(crate) mod holidays;
pub(crate) mod invoices;
mod issued;
pub(crate) mod join_links;
mod limits;
mod meetings;
mod new_letters;
pub(crate) mod rates;
mod record;
mod room_prices;
mod series;
pub(crate) mod statements;
mod timelines;
mod trace;
pub(crate) mod undone_block;
mod variants;

use coverage::Variants;
use mesto_booking::{Envelope, decode_reply, values::format::NEWEST};
use trace::History;

struct Release {
    format: u32,
    trace: &'static [u8],
    /// The BLAKE3 hash of the trace.
    hash: &'static str,
    variants: Variants,
}

fn releases() -> [Release; 7] {
    [
        Release {
            format: 6,
            trace: include_bytes!("../../released/format-6.trace.gz"),
            hash: "b44437315a23cdc6b768d4fdd852680e93e9356b25c379f707904108c93b22d4",
            variants: Variants {
                commands: 41,
                nested: vec![(28, 12), (39, 5), (40, 8)],
                refusals: 57,
            },
        },
        Release {
            format: 7,
            trace: include_bytes!("../../released/format-7.trace.gz"),
            hash: "92daadb1ada8c95fdda47134c68d2f57f5554f5e67759384840b806bbcac8082",
            variants: Variants {
                commands: 59,
                nested: vec![
                    (28, 12),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 5),
                    (53, 2),
                    (58, 5),
                ],
                refusals: 69,
            },
        },
        Release {
            format: 8,
            trace: include_bytes!("../../released/format-8.trace.gz"),
            hash: "bbb4d38e283c0d5af531d102ceac35d3e170d384759f2f2ffad5a9925d740150",
            variants: Variants {
                commands: 66,
                nested: vec![
                    (28, 13),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 13),
                    (53, 2),
                    (58, 5),
                    (65, 16),
                ],
                refusals: 78,
            },
        },
        Release {
            format: 9,
            trace: include_bytes!("../../released/format-9.trace.gz"),
            hash: "8d3fd1f4923a08182264bf0a28a3f9eb8e2434870cca771f12823ea8b63f61a7",
            variants: Variants {
                commands: 71,
                nested: vec![
                    (28, 13),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 13),
                    (53, 2),
                    (58, 5),
                    (65, 21),
                    (68, 6),
                ],
                refusals: 79,
            },
        },
        Release {
            format: 10,
            trace: include_bytes!("../../released/format-10.trace.gz"),
            hash: "6c2fe938467b4966ed9fd48827882dad37ee1899fd0ce9c8529135db0a3dd030",
            variants: Variants {
                commands: 74,
                nested: vec![
                    (28, 13),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 16),
                    (53, 2),
                    (58, 5),
                    (65, 21),
                    (68, 7),
                    (72, 2),
                ],
                refusals: 81,
            },
        },
        Release {
            format: 11,
            trace: include_bytes!("../../released/format-11.trace.gz"),
            hash: "2002e115ce09fe226f60df7921bfe904c437aa78154559faecbda433ce9bdd31",
            variants: Variants {
                commands: 76,
                nested: vec![
                    (28, 13),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 20),
                    (53, 2),
                    (58, 5),
                    (65, 21),
                    (68, 13),
                    (72, 4),
                ],
                refusals: 81,
            },
        },
        Release {
            format: 12,
            trace: include_bytes!("../../released/format-12.trace.gz"),
            hash: "e7852a5e72013bdd60a9daaafc9efd528047b4a818e08e44f74667ef0989230e",
            variants: Variants {
                commands: 77,
                nested: vec![
                    (28, 14),
                    (39, 6),
                    (40, 8),
                    (41, 4),
                    (47, 5),
                    (52, 20),
                    (53, 2),
                    (58, 5),
                    (65, 22),
                    (68, 21),
                    (72, 4),
                ],
                refusals: 84,
            },
        },
    ]
}

fn first_difference(format: u32, history: &History) -> Option<String> {
    let log = history.entries.iter();
    let log = log.map(|entry| (entry.index, entry.now, entry.command.clone()));
    let replayed = History::decide(format, &history.name, log);
    let mut pairs = history.entries.iter().zip(&replayed.entries);
    let (released, today) = pairs.find(|(released, today)| released != today)?;
    let what = if released.reply == today.reply {
        "the state differs".to_owned()
    } else {
        let released = decode_reply(&released.reply);
        let today = decode_reply(&today.reply);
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
fn every_format_decides_as_its_release_did() {
    for Release { format, trace, .. } in releases() {
        let histories = trace::read(trace);
        let differences = histories.iter();
        let differences: Vec<_> =
            differences.filter_map(|history| first_difference(format, history)).collect();
        let shown = differences.join("\n");
        assert!(differences.is_empty(), "format {format}:\n{shown}");
    }
}

#[test]
fn no_trace_was_recorded_again() {
    for Release { trace, hash, .. } in releases() {
        assert_eq!(blake3::hash(trace).to_hex().as_str(), hash);
    }
}

#[test]
fn every_trace_has_every_command_and_every_refusal() {
    for release in releases() {
        let missing = release.variants.missing_from(&trace::read(release.trace));
        assert!(missing.is_empty(), "format {}: {missing:?}", release.format);
        if release.format == NEWEST {
            assert_eq!(release.variants, Variants::of_this_build());
        }
    }
}

#[test]
fn a_missing_command_or_refusal_is_noticed() {
    let [_, release, ..] = releases();
    let mut histories = trace::read(release.trace);
    histories.retain(|history| history.name != "single sign-on");
    let missing = release.variants.missing_from(&histories);
    let commands = (0..5).map(|inner| format!("command 58.{inner}"));
    let refusals = [67, 68].map(|tag| format!("refusal {tag}"));
    assert_eq!(missing, commands.chain(refusals).collect::<Vec<_>>());
}

#[test]
fn a_different_reply_or_state_is_noticed() {
    let released = trace::read(releases()[0].trace).swap_remove(0);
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
