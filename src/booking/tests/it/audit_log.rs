//! The ledger's hash chain verifies in pieces, and breaks where a record was tampered with.
//!
//! Records are altered, removed, added and moved.

use std::assert_matches;

use mesto_booking::model::{Break, ChainHash, Command, HOLD_MS, LedgerRecord, Walked};
use mesto_booking::query::{AuditFilter, MAX_WALKED};
use mesto_booking::store::state_walk::StateWalk;
use mesto_booking::values::codec;
use mesto_booking::{Actor, Instant, Interval, MemoryStore, Outcome, StoreMut, query};

use crate::{
    commands,
    world::{World, all_pages, hour, moment},
};
use proptest::prelude::*;

const LEDGER: u8 = 0x30;

/// A world in which this and that has happened: records with one and with many ordinals.
fn story() -> World {
    let mut world = World::new();
    let users = ["anna", "boris"].map(|name| world.register(name));
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "main");
    let desks = world.make_desks(hall, &["A-1", "A-2", "A-3"]);
    for (number, at) in (8..12).enumerate() {
        let user = users[number % users.len()];
        let desk = desks[number % desks.len()];
        let booking = world.book(user, desk, hour(2, at));
        if number == 2 {
            world.must(Actor::Operator, commands::cancel(booking));
        }
    }
    world
}

/// Verifies the ledger twice, through the store and through its raw entries, and returns the common
/// result.
fn verdict(store: &MemoryStore) -> Result<Walked, Break> {
    let whole = query::walk(store, Walked::START, MAX_WALKED).map(|(walked, complete)| {
        assert!(complete);
        walked
    });
    let mut pairs = StateWalk::default();
    for (key, value) in store.iter() {
        pairs.pair(key, value);
    }
    assert_eq!(pairs.finish(), whole);
    whole
}

fn records(store: &MemoryStore) -> Vec<(Vec<u8>, Vec<u8>)> {
    let ledger = store.iter().filter(|(key, _)| key[0] == LEDGER);
    ledger.map(|(key, value)| (key.to_vec(), value.to_vec())).collect()
}

#[test]
fn a_chain_is_walked_in_pieces_and_ends_at_its_head() {
    let world = story();
    let head = query::head(&world.store);
    let whole = verdict(&world.store).unwrap();
    assert_eq!((whole.records, whole.chain), (head.records, head.chain));
    for limit in [1, 2, 3, 7, 100] {
        let mut walked = Walked::START;
        let mut complete = false;
        let mut calls = 0;
        while !complete {
            (walked, complete) = query::walk(&world.store, walked, limit).unwrap();
            calls += 1;
        }
        assert_eq!(walked, whole);
        assert_eq!(calls, head.records.div_ceil(limit as u64));
    }
    assert_eq!(verdict(&MemoryStore::new()), Ok(Walked::START));
    // A walk that was begun elsewhere does not go on here.
    let elsewhere = Walked {
        chain: ChainHash::from_bytes([7; 32]),
        ..query::walk(&world.store, Walked::START, 3).unwrap().0
    };
    assert!(query::walk(&world.store, elsewhere, 3).is_err());
}

#[test]
fn rewritten_tail_fails_the_head_and_full_rewrite_fails_a_saved_hash() {
    let mut world = story();
    let kept = query::last_record_upto(&world.store, u64::MAX).unwrap();
    let mut chain = ChainHash::START;
    for (number, (key, value)) in records(&world.store).into_iter().enumerate() {
        let mut record: LedgerRecord = codec::decode(&value).unwrap();
        if number == 1 {
            record.event.at = Instant::MAX;
        }
        record.chain = record.event.chained(chain);
        chain = record.chain;
        world.store.put(&key, codec::encode(&record));
    }
    assert_eq!(verdict(&world.store), Err(Break::Head));
    let mut head = query::head(&world.store);
    head.chain = chain;
    world.store.put(&[0x50], codec::encode(&head));
    assert!(verdict(&world.store).is_ok(), "nothing in it tells");
    let now = query::last_record_upto(&world.store, kept.event.index).unwrap();
    assert_ne!(now.chain, kept.chain);
}

#[test]
fn record_under_the_wrong_key_is_misplaced() {
    let world = story();
    let (key, value) = records(&world.store).pop().unwrap();
    let longer = [&key[..], &[0]].concat();
    let mut later = key.clone();
    later[8] += 1;
    for other in [longer, later] {
        let mut store = world.store.clone();
        store.delete(&key);
        store.put(&other, value.clone());
        assert_matches!(verdict(&store), Err(Break::Misplaced(..)));
    }
}

#[test]
fn the_trail_is_filtered_and_paged() {
    let world = story();
    let all = |filter: &AuditFilter, limit: usize| {
        all_pages(|before| query::audit(&world.store, filter, before, limit))
    };
    let every = all(&AuditFilter::default(), 100);
    assert_eq!(every.len() as u64, query::head(&world.store).records);
    let places: Vec<_> =
        every.iter().map(|record| (record.event.index, record.event.ordinal)).collect();
    assert!(places.is_sorted_by(|a, b| a > b));
    for limit in [1, 2, 5] {
        assert_eq!(all(&AuditFilter::default(), limit), every);
    }
    let filters = [
        AuditFilter { kind: Some("cancelled".to_owned()), ..AuditFilter::default() },
        AuditFilter { booking: every[0].event.kind.booking(), ..AuditFilter::default() },
        AuditFilter { actor: Some(every[0].event.actor), ..AuditFilter::default() },
        AuditFilter { from: Some(places[4].0), to: Some(places[2].0), ..AuditFilter::default() },
    ];
    let tests: [&dyn Fn(&LedgerRecord) -> bool; 4] = [
        &|r| r.event.kind.name() == "cancelled",
        &|r| r.event.kind.booking() == every[0].event.kind.booking(),
        &|r| r.event.actor == every[0].event.actor,
        &|r| (places[4].0..=places[2].0).contains(&r.event.index),
    ];
    for (filter, test) in filters.iter().zip(tests) {
        let expected: Vec<LedgerRecord> = every.iter().filter(|r| test(r)).cloned().collect();
        assert!(!expected.is_empty() && expected.len() < every.len());
        assert_eq!(all(filter, 2), expected, "{filter:?}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    /// Whatever is done to the ledger or its head, other than nothing, is seen.
    #[test]
    fn any_alteration_breaks_the_chain(kind in 0..4, at: prop::sample::Index, bit: prop::sample::Index) {
        let mut world = story();
        let records = records(&world.store);
        let (key, value) = at.get(&records).clone();
        match kind {
            0 => {
                let mut bytes = value.clone();
                let bit = bit.index(bytes.len() * 8);
                bytes[bit / 8] ^= 1 << (bit % 8);
                world.store.put(&key, bytes);
            }
            1 => world.store.delete(&key),
            2 => {
                let other = bit.get(&records).clone();
                prop_assume!(other.0 != key);
                world.store.put(&key, other.1);
                world.store.put(&other.0, value);
            }
            _ => {
                let mut copy = key;
                copy[bit.index(10) + 1] ^= 1;
                let known = records.iter().any(|(key, _)| *key == copy);
                prop_assume!(!known);
                world.store.put(&copy, value);
            }
        }
        prop_assert!(verdict(&world.store).is_err());
    }
}

/// The filter matches the account, its bookings regardless of the actor, and its waitlist entries.
#[test]
fn account_filter_finds_all_records_about_a_user() {
    let mut world = World::new();
    let [anna, boris] = ["anna", "boris"].map(|name| world.register(name));
    let (_, hall, desk) = world.make_one_desk();
    let interval = Interval::new(moment(2, 600), moment(2, 660)).unwrap();
    let placement = world.place(desk, interval);
    let book = Command::CreateBooking { for_user: Some(anna), desk, placement };
    let Outcome::Booking(booking) = world.must(Actor::Operator, book) else { panic!("no booking") };
    let join = commands::join_waitlist(hall, Some(desk), placement, true);
    world.must(Actor::Member(boris), join);
    world.must(Actor::Member(anna), commands::cancel(booking.id));
    world.now = world.now.plus_ms(HOLD_MS);
    world.must(Actor::System, Command::Noop);
    let about = |account| {
        let filter = AuditFilter { account: Some(account), ..AuditFilter::default() };
        let page = query::audit(&world.store, &filter, None, 100);
        let mut kinds: Vec<&str> = Vec::new();
        kinds.extend(page.items.iter().map(|record| record.event.kind.name()));
        kinds.reverse();
        kinds
    };
    assert_eq!(about(anna), ["registered", "booked", "cancelled"]);
    let all_of_boris = ["registered", "wait_joined", "booked", "held", "hold_expired", "cancelled"];
    assert_eq!(about(boris), all_of_boris);
}
