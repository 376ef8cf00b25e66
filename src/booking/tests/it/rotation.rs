//! Tests of key rotation.
//!
//! They cover who may rotate, which wrapping is accepted, rewrapping, a restore without the data
//! key, and the bytes.

use mesto_booking::model::{
    AccessCommand, Account, AcmeRecord, Certificate, DataKeyId, KeyPlace, MAX_REWRAPPED,
    MAX_WRAPPED_BYTES, PrivateKey, Rewrapped, RotationCommand, SsoCommand, Wrappable, Wrapped,
};
use mesto_booking::values::{Change, KeySecret, Since, TotpSecret, UserId};
use mesto_booking::{Actor, Command, Refusal, query, remove_unreadable};

use crate::{golden::Golden, world::World};

/// `apply` never unwraps, so any bytes will do.
fn wrapped(key: u8) -> Wrapped {
    Wrapped { key: DataKeyId([key; 8]), bytes: vec![key; 3] }
}

fn activate(key: u8, only_if_new: bool) -> Command {
    Command::from(RotationCommand::DataKey {
        signing_key: wrapped(key),
        webhook_key: wrapped(key),
        desk_secret: KeySecret::new([9; 32]),
        only_if_new,
    })
}

fn set_up(user: UserId, secret: Wrappable<TotpSecret>) -> Command {
    AccessCommand::SetUpSecondFactor { user, secret }.into()
}

fn acme(record: AcmeRecord) -> Command {
    let since = Since;
    Command::PutAcmeRecord { since, record }
}

fn account(credentials: Wrappable<PrivateKey>) -> Command {
    acme(AcmeRecord::Account(Account { directory: "d".to_owned(), email: None, credentials }))
}

fn signing_key(secret: Wrappable<KeySecret>, revoke: bool) -> Command {
    RotationCommand::SigningKey { secret, revoke }.into()
}

/// A cluster with a key in clear at every kind of place, and two second factors. All secrets
/// consist of the byte 77.
fn in_clear() -> (World, UserId) {
    let mut world = World::new();
    let users = ["anna", "boris"].map(|name| world.register(name));
    for user in users {
        let secret = TotpSecret::new([77; 20]).into();
        world.must(Actor::Member(user), set_up(user, secret));
    }
    let key = || Wrappable::Clear(KeySecret::new([77; 32]));
    let private = || Wrappable::Clear(PrivateKey::new(vec![77; 20]));
    for command in [
        signing_key(key(), false),
        RotationCommand::WebhookKey { key: key() }.into(),
        account(private()),
        acme(AcmeRecord::Certificate(Certificate {
            directory: "d".to_owned(),
            key: private(),
            chain: vec![vec![1]],
        })),
    ] {
        world.must(Actor::System, command);
    }
    (world, users[0])
}

/// The values that wrap all stored keys with `key`, read one page of one at a time.
fn rewrapped(world: &World, key: u8) -> Vec<Rewrapped> {
    let mut values: Vec<Rewrapped> = Vec::new();
    let last = |values: &[Rewrapped]| values.last().map(|value| value.place);
    while let Some((place, old)) = query::stored_keys(&world.store, last(&values), 1).pop() {
        let old = old.digest();
        let new = wrapped(key);
        values.push(Rewrapped { place, old, new });
    }
    values
}

fn holds_a_clear_key(world: &World) -> bool {
    let mut values = world.store.iter().map(|(_, value)| value);
    values.any(|value| value.windows(20).any(|bytes| bytes == [77; 20]))
}

#[test]
fn rewrapping_leaves_no_key_in_clear_and_undoes_no_later_change() {
    let (mut world, anna) = in_clear();
    world.must(Actor::Operator, activate(1, false));
    let values = rewrapped(&world, 1);
    assert_eq!(values.len(), 7);
    let later = Wrappable::Wrapped(Wrapped { bytes: vec![5], ..wrapped(1) });
    world.must(Actor::Member(anna), set_up(anna, later.clone()));
    assert!(holds_a_clear_key(&world));
    world.must(Actor::Operator, RotationCommand::Rewrap(values).into());
    assert!(!holds_a_clear_key(&world));
    let factor = query::second_factor(&world.store, anna).unwrap();
    assert_eq!(factor.secret, later);
}

#[test]
fn a_key_under_another_wrapping_is_refused_and_changes_nothing() {
    let (mut world, anna) = in_clear();
    let early = signing_key(Wrappable::Wrapped(wrapped(1)), false);
    let refused = world.submit(Actor::Operator, early).result;
    assert_eq!(refused, Err(Refusal::DataKeyChanged));
    world.must(Actor::Operator, activate(1, false));
    world.must(Actor::Operator, activate(2, false));
    let before = world.store.clone();
    let key = Wrappable::Wrapped(wrapped(1));
    for (actor, command) in [
        (Actor::Operator, signing_key(KeySecret::new([1; 32]).into(), true)),
        (Actor::Operator, RotationCommand::WebhookKey { key }.into()),
        (Actor::Operator, RotationCommand::Rewrap(rewrapped(&world, 1)).into()),
        (Actor::Member(anna), set_up(anna, TotpSecret::new([1; 20]).into())),
        (Actor::System, account(PrivateKey::new(vec![1]).into())),
    ] {
        let refused = world.submit(actor, command).result;
        assert_eq!(refused, Err(Refusal::DataKeyChanged));
    }
    assert_eq!(world.store, before);
}

#[test]
fn members_old_formats_and_oversized_commands_are_refused() {
    let (mut world, anna) = in_clear();
    let refused = world.submit(Actor::Member(anna), activate(1, false));
    assert_eq!(refused.result, Err(Refusal::Forbidden));
    world.must(Actor::System, activate(1, true));
    assert_eq!(query::data_key(&world.store), None, "it is not new");

    world.must(Actor::Operator, activate(1, false));
    let mut value = rewrapped(&world, 1).remove(0);
    let many = vec![value.clone(); MAX_REWRAPPED + 1];
    value.new.bytes = vec![0; MAX_WRAPPED_BYTES + 1];
    for values in [many, vec![value]] {
        let refused = world.submit(Actor::Operator, RotationCommand::Rewrap(values).into());
        assert_eq!(refused.result, Err(Refusal::BadCommand));
    }
    world.format = 6;
    let refused = world.submit(Actor::Operator, activate(2, false));
    assert_eq!(refused.result, Err(Refusal::BadCommand));
}

#[test]
fn a_restore_removes_only_what_it_cannot_unwrap() {
    let (mut world, anna) = in_clear();
    world.must(Actor::Operator, activate(1, false));
    let mut values = rewrapped(&world, 1);
    values.retain(|value| value.place != KeyPlace::SecondFactor(anna));
    world.must(Actor::Operator, RotationCommand::Rewrap(values).into());
    let before = world.store.clone();
    assert_eq!(remove_unreadable(&mut world.store, |_| false), None);
    assert_eq!(world.store, before);

    let lost = remove_unreadable(&mut world.store, |_| true).unwrap();
    assert_eq!((lost.data_key, lost.acme_keys), (DataKeyId([1; 8]), true));
    assert_eq!(query::data_key(&world.store), None);
    let left = query::stored_keys(&world.store, None, 9);
    let left: Vec<_> = left.into_iter().map(|(place, _)| place).collect();
    assert_eq!(left, [KeyPlace::SecondFactor(anna)]);
}

#[test]
fn a_client_secret_is_rewrapped_and_its_loss_turns_passwords_on() {
    let (mut world, _) = in_clear();
    let save = Command::from(SsoCommand::SaveProvider {
        provider: None,
        settings: Box::new(crate::golden::sso::settings()),
        client_secret: Change::Set(PrivateKey::new(vec![77; 20]).into()),
    });
    world.must(Actor::Operator, save.clone());
    world.must(Actor::Operator, SsoCommand::AllowPasswords { allowed: false }.into());
    world.must(Actor::Operator, activate(1, false));
    assert_eq!(world.submit(Actor::Operator, save).result, Err(Refusal::DataKeyChanged));
    let values = rewrapped(&world, 1);
    world.must(Actor::Operator, RotationCommand::Rewrap(values).into());
    assert!(!holds_a_clear_key(&world));

    let lost = remove_unreadable(&mut world.store, |_| true).unwrap();
    assert_eq!(lost.client_secrets, 1);
    assert!(!query::providers(&world.store)[0].has_client_secret);
    assert!(query::allows_passwords(&world.store));
}

#[test]
fn the_bytes_are_the_golden_ones() {
    let (mut world, _) = in_clear();
    let secret = KeySecret::new([8; 32]);
    let key = Wrappable::Wrapped(wrapped(1));
    let rewrap = RotationCommand::Rewrap(rewrapped(&world, 1));
    let mut golden = Golden::open("rotation");
    for (name, command) in [
        ("data_key", activate(1, false)),
        ("rewrap", rewrap.into()),
        ("signing_key", signing_key(key.clone(), true)),
        ("desk_codes", RotationCommand::DeskCodes { secret }.into()),
        ("webhook_key", RotationCommand::WebhookKey { key }.into()),
    ] {
        golden.pin(name, command.clone());
        world.must(Actor::Operator, command);
    }
    let tables = [0x07, 0x0a, 0x17, 0x66, 0x70, 0x86];
    golden.pin_records(&world.store, |table| tables.contains(&table));
}
