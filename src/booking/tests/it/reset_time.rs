//! A state that was written a year in the future, after its time is set back.

use mesto_booking::{
    Actor, Command, DedupKey, Outcome,
    accounts::{
        access::AccessCommand,
        account::Role,
        sso::{Assertion, ProviderSettings, ProviderSignIn, SsoCommand},
    },
    format::Added,
    instant::DAY_MS,
    query, reset_time,
    secret::TokenHash,
};

use crate::{
    commands,
    world::{World, moment},
};

#[test]
fn time_reset_caps_lifetimes_from_the_future() {
    let mut world = World::new();
    let now = world.now;
    let user = world.register("anna");
    let sign_in = |token| commands::open_session(user, TokenHash::new([token; 32]));
    world.must(Actor::System, sign_in(1));
    let unharmed = world.store.clone();
    reset_time(&mut world.store, now);
    assert_eq!(world.store, unharmed);

    world.now = moment(366, 0);
    let key = DedupKey::Client([7; 16]);
    let invite = || {
        Command::Access(AccessCommand::CreateInvite {
            email: None,
            role: Role::Member,
            hash: TokenHash::new([9; 32]),
            ttl_ms: DAY_MS,
        })
    };
    let made = world.submit_as(Actor::Operator, key, b"", invite()).result;
    assert!(matches!(made, Ok(Outcome::Invite(_))));
    world.must(Actor::System, sign_in(2));

    reset_time(&mut world.store, now);
    let session = query::session_by_token(&world.store, TokenHash::new([2; 32]));
    assert_eq!(session.unwrap().expires_at, now);
    let invites = query::invites(&world.store, None, 9);
    assert_eq!(invites.items[0].expires_at, now.plus_ms(DAY_MS));
    // When that day really comes, its keys are new.
    assert!(
        !world
            .submit_as(Actor::Operator, key, b"", invite())
            .replayed
    );
}

#[test]
fn time_reset_caps_token_access_from_a_future_sign_in() {
    let mut world = World::new();
    let now = world.now;
    let settings = ProviderSettings {
        tokens_lapse: Added(Some(true)),
        ..crate::golden::sso::settings()
    };
    let save = SsoCommand::SaveProvider {
        provider: None,
        settings: Box::new(settings),
        client_secret: None,
    };
    let Outcome::Provider(provider) = world.must(Actor::Operator, save.into()) else {
        panic!("another outcome")
    };
    world.now = moment(366, 0);
    let sign_in = SsoCommand::SignIn(Box::new(ProviderSignIn {
        assertion: Assertion {
            provider: provider.id,
            provider_version: provider.version,
            subject: "1".to_owned(),
            email: "anna@a.b".parse().ok(),
            name: None,
            role: None,
            plan: None,
            signed_in_as: None,
            team: Default::default(),
        },
        other_admin: None,
        refresh_token_hash: TokenHash::new([1; 32]),
        ttl_ms: DAY_MS,
        label: None,
        factor: None,
    }));
    let Outcome::Session { user, .. } = world.must(Actor::System, sign_in.into()) else {
        panic!("another outcome")
    };
    reset_time(&mut world.store, now);
    let lapsed = |days| query::have_tokens_lapsed(&world.store, now.plus_ms(days * DAY_MS), user);
    assert_eq!([6, 7].map(lapsed), [false, true]);
}
