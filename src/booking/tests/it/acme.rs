//! The ACME records: who may store them, in which format, their limits and their bytes.

use mesto_booking::model::{
    Account, AcmeRecord, Attempt, Certificate, Challenge, MAX_CHAIN, PrivateKey,
};
use mesto_booking::values::Since;
use mesto_booking::{Actor, Command, Instant, Refusal, query};

use crate::{golden::Golden, world::World};

fn put(record: AcmeRecord) -> Command {
    Command::PutAcmeRecord { since: Since, record }
}

fn certificate(chain: Vec<Vec<u8>>) -> Certificate {
    Certificate { directory: "d".to_owned(), key: PrivateKey::new(vec![77, 77]).into(), chain }
}

#[test]
fn acme_records_need_the_system_actor_and_format_7() {
    let mut world = World::new();
    let command = put(AcmeRecord::Certificate(certificate(vec![vec![1]])));
    let member = Actor::Member(world.register("anna"));
    for actor in [member, Actor::Operator] {
        let refused = world.submit(actor, command.clone()).result;
        assert_eq!(refused, Err(Refusal::Forbidden));
    }
    world.format = 6;
    let refused = world.submit(Actor::System, command).result;
    assert_eq!(refused, Err(Refusal::BadCommand));
    assert_eq!(query::acme_certificate(&world.store), None);
}

#[test]
fn a_chain_may_be_longer_than_a_value_and_is_replaced_whole() {
    let mut world = World { format: 12, ..World::new() };
    let short = certificate(vec![vec![2]]);
    for stored in [certificate(vec![vec![1; 7_000]; MAX_CHAIN]), short.clone()] {
        world.must(Actor::System, put(AcmeRecord::Certificate(stored.clone())));
        assert_eq!(query::acme_certificate(&world.store), Some(stored));
    }
    let long_name = Challenge { domain: "a".repeat(7 * 1_024), digest: [0; 32] };
    let chains = [Vec::new(), vec![vec![3]; MAX_CHAIN + 1], vec![vec![3], vec![3; 7 * 1_024]]];
    let too_large = chains.map(|chain| AcmeRecord::Certificate(certificate(chain)));
    let challenges = AcmeRecord::Challenges(vec![long_name]);
    for record in too_large.into_iter().chain([challenges]) {
        let refused = world.submit(Actor::System, put(record)).result;
        assert_eq!(refused, Err(Refusal::BadCommand));
    }
    assert_eq!(query::acme_certificate(&world.store), Some(short));
}

#[test]
fn the_bytes_are_the_golden_ones_and_debug_shows_no_key() {
    let records = [
        AcmeRecord::Account(Account {
            directory: "d".to_owned(),
            email: Some("e".to_owned()),
            credentials: PrivateKey::new(vec![77, 77]).into(),
        }),
        AcmeRecord::Challenges(vec![Challenge { domain: "a.test".to_owned(), digest: [1; 32] }]),
        AcmeRecord::Certificate(certificate(vec![vec![2], vec![3]])),
        AcmeRecord::Attempt(Attempt {
            settings: [4; 32],
            count: 5,
            retry_at: Instant::from_ms(6),
            error: Some("f".to_owned()),
        }),
    ];
    let mut world = World::new();
    let mut golden = Golden::open("acme");
    let names = ["account", "challenges", "certificate", "attempt"];
    for (name, command) in names.into_iter().zip(records.map(put)) {
        assert!(!format!("{command:?}").contains("77"), "{command:?}");
        golden.pin(name, command.clone());
        world.must(Actor::System, command);
    }
    golden.pin_records(&world.store, |table| table == 0x70);
}
