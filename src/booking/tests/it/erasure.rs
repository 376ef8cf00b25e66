//! Erasure: nothing is left of an erased user's data. Also retired signing keys.

use mesto_booking::model::{
    AccessCommand, CheckIn, Command, FactorProof, MailCommand, Preferences, Role, STEP_MS, Scope,
    UserStatus,
};
use mesto_booking::values::{DAY_MS, Email, KeySecret, MINUTE_MS, TokenHash, TotpSecret, UserId};
use mesto_booking::{Actor, Outcome, query};

use crate::{
    commands,
    retention::pass_until,
    world::{World, hour, import_row},
};
use std::ops::Range;

/// The key kind of stored replies, which expire on their own schedule.
const ANSWERS: u8 = 0x40;

/// Counts the records, other than stored replies, whose key or value contains these bytes.
fn records_with(world: &World, needle: &[u8]) -> usize {
    let holds = |bytes: &[u8]| bytes.windows(needle.len()).any(|window| window == needle);
    let records = world.store.iter().filter(|(key, _)| key[0] != ANSWERS);
    records.filter(|(key, value)| holds(key) || holds(value)).count()
}

/// An API token, a second factor, an email on its way, and an invitation to the same address.
fn hold_all_of_identity(world: &mut World, user: UserId, hashes: [TokenHash; 3]) {
    let member = Actor::Member(user);
    let email: Email = "anna@example.com".parse().unwrap();
    let [token, recovery, emailed_token] = hashes;
    let create_token = AccessCommand::CreateApiToken {
        user,
        name: "nightly build".parse().unwrap(),
        scopes: [Scope::Read].into_iter().collect(),
        hash: token,
        last_four: (*b"abcd").try_into().unwrap(),
        ttl_ms: DAY_MS,
    };
    world.must(member, create_token.into());
    let secret = TotpSecret::new(*b"twenty secret bytes!").into();
    let set_up = AccessCommand::SetUpSecondFactor { user, secret };
    let Outcome::SecondFactor { made } = world.must(member, set_up.into()) else {
        panic!("no second factor")
    };
    let confirm = AccessCommand::ConfirmSecondFactor {
        user,
        proof: FactorProof::Code { made, step: world.now.as_ms() / STEP_MS },
        recovery: vec![recovery],
    };
    world.must(member, confirm.into());
    let forgot = AccessCommand::RequestPasswordReset { email: email.clone(), hash: emailed_token };
    world.must(Actor::System, forgot.into());
    let invite = AccessCommand::CreateInvite {
        email: Some(email),
        role: Role::Member,
        hash: TokenHash::new([3; 32]),
        ttl_ms: DAY_MS,
        emailed: Default::default(),
        plan: Default::default(),
    };
    world.must(Actor::Operator, invite.into());
}

#[test]
fn nothing_personal_is_left_of_an_erased_user() {
    let mut world = World::new();
    let user = world.register("anna");
    world.must(Actor::Member(user), commands::rename(user, "Anna Ivanova"));
    let email = "anna@example.com".parse().unwrap();
    world.must(Actor::Operator, Command::SetRole { email, role: Role::Admin });
    let refresh_token_hash = TokenHash::new(*b"a hash that occurs nowhere else!");
    world.must(
        Actor::System,
        Command::OpenSession {
            user,
            credential_version: 1,
            refresh_token_hash,
            ttl_ms: DAY_MS,
            label: Some("Firefox of Anna".parse().unwrap()),
            factor: None,
        },
    );

    let token_hash = TokenHash::new(*b"the hash of a calendar's token!!");
    world.must(Actor::Member(user), Command::OpenFeed { token_hash });

    let others = [b"an API token of anna", b"a code to recover wi", b"a letter that is out"];
    let others = others.map(|text| {
        let mut bytes = [b'.'; 32];
        bytes[..20].copy_from_slice(text);
        TokenHash::new(bytes)
    });
    hold_all_of_identity(&mut world, user, others);

    let personal: [&[u8]; 11] = [
        token_hash.expose(),
        b"anna@example.com",
        b"Anna Ivanova",
        b"$fake$anna",
        refresh_token_hash.expose(),
        others[0].expose(),
        others[1].expose(),
        others[2].expose(),
        b"nightly build",
        b"Firefox of Anna",
        b"twenty secret bytes!",
    ];
    for needle in personal {
        assert!(records_with(&world, needle) > 0, "it was there: {needle:?}");
    }
    world.must(Actor::Member(user), Command::DeleteUser { user });
    for needle in personal {
        assert_eq!(records_with(&world, needle), 0, "it is gone: {needle:?}");
    }
    let left = query::user(&world.store, user).unwrap();
    assert_eq!((left.status, left.role), (UserStatus::Erased, Role::Member));
    assert_eq!(query::totals(&world.store).users, 0);
}

/// The key kind of timers.
const TIMERS: u8 = 0x60;

#[test]
fn erased_user_has_no_pending_timers() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |details| {
        details.rules.check_in =
            Some(CheckIn { opens_minutes_before: 15, release_minutes_after: 15 });
    });
    let hall = world.make_hall(space, "main");
    let desk = world.make_desks(hall, &["A-1"])[0];
    let user = world.register("anna");
    let preferences = Preferences { reminder_minutes: Some(60), ..Preferences::default() };
    let wants = MailCommand::SetPreferences { user, preferences };
    world.must(Actor::Member(user), wants.into());
    let import = |world: &mut World, user, hours: Range<u64>| {
        world.import(space, hours.map(|n| import_row(user, desk, hour(2, n), 1)));
    };
    let timers = |world: &World| {
        let of_kind = |(key, _): &(&[u8], &[u8])| key[0] == TIMERS;
        world.store.iter().filter(of_kind).count()
    };
    let boris = world.register("boris");
    import(&mut world, boris, 600..601);
    let of_boris = timers(&world);
    // More than one entry cancels.
    import(&mut world, user, 0..510);
    let join = commands::join_waitlist(hall, Some(desk), world.place(desk, hour(2, 600)), true);
    world.must(Actor::Member(user), join);
    // Each booking has a reminder timer and a no-show timer, and one more timer ends the wait.
    assert_eq!(timers(&world), of_boris + 2 * 510 + 1);
    for more_is_left in [true, false] {
        let erased = world.must(Actor::Operator, Command::DeleteUser { user });
        let Outcome::Erased { more, .. } = erased else { panic!("not erased") };
        assert_eq!(more, more_is_left);
    }
    // The timer that would have continued the erasure finds nothing to do.
    let soon = world.now.plus_ms(1_000);
    pass_until(&mut world, soon);
    // The two that are left remove the stored replies, and the name that is kept for the invoice.
    assert_eq!(timers(&world), of_boris + 2);
    let wanted = query::preferences(&world.store, user);
    assert_eq!(wanted, Preferences::default());
}

#[test]
fn retired_key_records_its_retirement_time() {
    let mut world = World::new();
    let mut replaces = None;
    for number in 0..3 {
        world.now = world.now.plus_ms(MINUTE_MS);
        let secret = KeySecret::new([number; 32]);
        let Outcome::SigningKey(id) =
            world.must(Actor::System, Command::InstallSigningKey { secret, replaces })
        else {
            panic!("no key")
        };
        replaces = Some(id);
    }
    let keys = query::signing_keys(&world.store);
    let retired: Vec<_> = keys.iter().map(|key| key.retired_at).collect();
    assert_eq!(retired, [Some(keys[1].created_at), Some(keys[2].created_at), None]);
    assert_eq!(keys[2].secret, KeySecret::new([2; 32]).into());
}
