//! Every retry gets the secret of the attempt that was decided, until the stored reply expires.

use crate::world::{World, moment};
use mesto_booking::model::{Command, Draw};
use mesto_booking::values::{DAY_MS, KeyId, Seed, TokenHash, UserId};
use mesto_booking::{Actor, DedupKey, Envelope, Fingerprint, Reply};

/// A try whose seed and token are this number's.
fn open_feed(world: &mut World, user: UserId, number: u8) -> Reply {
    let token_hash = TokenHash::new([number; 32]);
    let envelope = Envelope {
        step: Default::default(),
        month: Default::default(),
        timing: Default::default(),
        max_amount: Default::default(),
        dedup: DedupKey::Client([1; 16]),
        fingerprint: Fingerprint::of(&[]),
        actor: Actor::Member(user),
        command: Command::OpenFeed { token_hash },
        draw: Some(draw(number)),
    };
    world.submit_bytes(&envelope.encode())
}

fn draw(number: u8) -> Draw {
    Draw { seed: Seed::new([number; 16]), key: KeyId::from_number(u64::from(number)) }
}

#[test]
fn decided_seed_is_replayed_until_its_reply_expires() {
    let mut world = World::new();
    let anna = world.register("anna");
    let first = open_feed(&mut world, anna, 1);
    assert_eq!((first.draw, first.replayed), (Some(draw(1)), false));
    // The reply is found in its own generation and in the next.
    for now in [moment(1, 700), moment(2, 0), moment(3, 0).minus_ms(1)] {
        world.now = now;
        let again = open_feed(&mut world, anna, 2);
        assert_eq!((again.draw, again.replayed), (Some(draw(1)), true));
        assert_eq!((again.index, again.result), (first.index, first.result.clone()));
    }
    world.now = world.now.plus_ms(DAY_MS);
    let new = open_feed(&mut world, anna, 3);
    assert_eq!((new.draw, new.replayed), (Some(draw(3)), false));
}

#[test]
fn refusal_stores_no_secrets_or_seed() {
    let mut world = World::new();
    let nobody = UserId::from_number(77);
    for _ in 0..2 {
        let refused = open_feed(&mut world, nobody, 1);
        assert!(refused.result.is_err());
        assert_eq!(refused.draw, None);
    }
}
