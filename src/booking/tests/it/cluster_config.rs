//! The configuration in the cluster: who may change it, its secrets, its limits and its bytes.

use mesto_booking::model::{
    ConfigChange, ConfigSecret, DataKeyId, KeyPlace, Rewrapped, Role, RotationCommand, Wrapped,
};
use mesto_booking::values::{KeySecret, Since};
use mesto_booking::{Actor, Command, Refusal, query, remove_unreadable};

use crate::{golden::Golden, world::World};

const PASSWORD: ConfigSecret = ConfigSecret::SmtpPassword;

fn wrapped(key: u8) -> Wrapped {
    Wrapped { key: DataKeyId([key; 8]), bytes: vec![key; 3] }
}

fn activate(world: &mut World, key: u8) {
    let command = RotationCommand::DataKey {
        signing_key: wrapped(key),
        webhook_key: wrapped(key),
        desk_secret: KeySecret::new([1; 32]),
        only_if_new: false,
    };
    world.must(Actor::Operator, command.into());
}

fn change(world: &World, key: &str, json: &str, password: Option<Wrapped>) -> Command {
    let change = ConfigChange {
        expected_version: query::cluster_config(&world.store).version,
        values: [(key.to_owned(), Some(json.to_owned()))].into(),
        secrets: password.map(|it| (PASSWORD, Some(it))).into_iter().collect(),
    };
    change.into()
}

fn admin(world: &mut World) -> Actor {
    let user = world.register("vera");
    let role = Role::Admin;
    world.must(Actor::Operator, Command::SetRoleOf { user, role });
    Actor::Member(user)
}

#[test]
fn administrators_change_only_mail_and_members_nothing() {
    let mut world = World::new();
    let admin = admin(&mut world);
    let member = Actor::Member(world.register("anna"));
    let s3_secret = ConfigChange {
        secrets: [(ConfigSecret::S3AccessKeyId, None)].into(),
        ..ConfigChange::default()
    };
    for (actor, command) in [
        (member, change(&world, "mail.from", "1", None)),
        (admin, change(&world, "backup.to", "1", None)),
        (admin, s3_secret.into()),
    ] {
        assert_eq!(world.submit(actor, command).result, Err(Refusal::Forbidden));
    }
    let command = change(&world, "mail.from", "1", None);
    world.must(admin, command.clone());
    assert!(query::cluster_config(&world.store).values["mail.from"].by_admin);
    let stale = world.submit(Actor::Operator, command).result;
    assert_eq!(stale, Err(Refusal::VersionMismatch { current: 1 }));
}

#[test]
fn an_administrators_new_host_removes_the_password() {
    let mut world = World::new();
    let admin = admin(&mut world);
    activate(&mut world, 1);
    let steps = [
        (Actor::Operator, "a", Some(wrapped(1)), true, false),
        (Actor::Operator, "b", None, true, false),
        (admin, "b", None, true, false),
        (admin, "c", Some(wrapped(1)), true, true),
        (admin, "d", None, false, true),
    ];
    for (actor, host, password, is_kept, by_admin) in steps {
        let command = change(&world, "mail.smtp_host", host, password);
        world.must(actor, command);
        let stored = &query::cluster_config(&world.store).values["mail.smtp_host"];
        let has_password = query::config_secret(&world.store, PASSWORD).is_some();
        assert_eq!((has_password, stored.by_admin), (is_kept, by_admin), "{host}");
    }
}

#[test]
fn a_refused_change_stores_nothing() {
    // Later formats take a configuration of any size.
    let mut world = World { format: 12, ..World::new() };
    let no_data_key = change(&world, "mail.from", "1", Some(wrapped(1)));
    let too_long = change(&world, "mail.from", &"a".repeat(7 * 1_024), None);
    for (command, refusal) in
        [(no_data_key, Refusal::DataKeyChanged), (too_long, Refusal::BadCommand)]
    {
        assert_eq!(world.submit(Actor::Operator, command).result, Err(refusal));
    }
    world.format = 7;
    let command = change(&world, "mail.from", "1", None);
    let too_early = world.submit(Actor::Operator, command).result;
    assert_eq!(too_early, Err(Refusal::BadCommand));
    assert_eq!(query::cluster_config(&world.store).version, 0);
}

#[test]
fn secrets_are_wrapped_again_and_are_lost_with_their_data_key() {
    let mut world = World::new();
    activate(&mut world, 1);
    let command = change(&world, "mail.from", "1", Some(wrapped(1)));
    world.must(Actor::Operator, command);
    activate(&mut world, 2);
    let (place, old) = query::stored_keys(&world.store, None, 99).pop().unwrap();
    assert_eq!(place, KeyPlace::ConfigSecret(Since, PASSWORD));
    let old = old.digest();
    let new = wrapped(2);
    let rewrap = RotationCommand::Rewrap(vec![Rewrapped { place, old, new }]);
    world.must(Actor::Operator, rewrap.into());
    assert_eq!(query::config_secret(&world.store, PASSWORD), Some(wrapped(2)));

    let lost = remove_unreadable(&mut world.store, |_| true).unwrap();
    assert_eq!(lost.config_secrets, [PASSWORD]);
    assert_eq!(query::config_secret(&world.store, PASSWORD), None);
}

#[test]
fn the_bytes_are_the_golden_ones() {
    let mut world = World::new();
    activate(&mut world, 1);
    let command = change(&world, "mail.a", "1", Some(wrapped(1)));
    let mut golden = Golden::open("config");
    golden.pin("command", command.clone());
    world.must(Actor::Operator, command);
    golden.pin_records(&world.store, |table| table == 0x97);
}
