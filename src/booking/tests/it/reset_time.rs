//! A state that was written a year in the future, after its time is set back.

use std::assert_matches;

use mesto_booking::model::{
    AccessCommand, Assertion, ProviderSettings, ProviderSignIn, Role, SsoCommand,
};
use mesto_booking::rules::statements::amounts::cost_of;
use mesto_booking::values::{Added, Amount, BookingId, Change, DAY_MS, TokenHash};
use mesto_booking::{Actor, Command, DedupKey, Outcome, query, reset_time};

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
    reset_time(&mut world.store, now, world.format);
    assert_eq!(world.store, unharmed);

    world.now = moment(366, 0);
    let key = DedupKey::Client([7; 16]);
    let invite = || {
        Command::Access(AccessCommand::CreateInvite {
            email: None,
            role: Role::Member,
            hash: TokenHash::new([9; 32]),
            ttl_ms: DAY_MS,
            emailed: Default::default(),
            plan: Added(None),
        })
    };
    let made = world.submit_as(Actor::Operator, key, b"", invite()).result;
    assert_matches!(made, Ok(Outcome::Invite(_)));
    world.must(Actor::System, sign_in(2));

    reset_time(&mut world.store, now, world.format);
    let session = query::session_by_token(&world.store, TokenHash::new([2; 32]));
    assert_eq!(session.unwrap().expires_at, now);
    let invites = query::invites(&world.store, None, 9);
    assert_eq!(invites.items[0].expires_at, now.plus_ms(DAY_MS));
    // When that day really comes, its keys are new.
    assert!(!world.submit_as(Actor::Operator, key, b"", invite()).replayed);
}

#[test]
fn time_reset_caps_token_access_from_a_future_sign_in() {
    let mut world = World::new();
    let now = world.now;
    let settings =
        ProviderSettings { tokens_lapse: Added(Some(true)), ..crate::golden::sso::settings() };
    let save = SsoCommand::SaveProvider {
        provider: None,
        settings: Box::new(settings),
        client_secret: Change::Keep,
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
            plan: Change::Keep,
            signed_in_as: None,
            team: Default::default(),
            invite: Default::default(),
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
    reset_time(&mut world.store, now, world.format);
    let lapsed = |days| query::have_tokens_lapsed(&world.store, now.plus_ms(days * DAY_MS), user);
    assert_eq!([6, 7].map(lapsed), [false, true]);
}

#[test]
fn a_change_of_terms_at_the_wrong_time_holds_from_the_current_month() {
    use mesto_booking::model::{MembershipCommand, TeamChange};
    use mesto_booking::rules::memberships::terms::team_grant;
    use mesto_booking::values::{Month, Since};
    let mut world = World::new();
    let now = world.now;
    let save = |world: &mut World, team, name: &str| {
        let change = TeamChange { name: name.parse().ok(), ..TeamChange::default() };
        let command =
            MembershipCommand::SaveTeam { since: Since, team, change, expected_version: None };
        match world.must(Actor::Operator, Command::Membership { since: Since, command }) {
            Outcome::Team(team) => team.id,
            other => panic!("{other:?}"),
        }
    };
    let team = save(&mut world, None, "Old");
    world.now = moment(366, 0);
    save(&mut world, Some(team), "New");
    reset_time(&mut world.store, now, world.format);
    let month = Month::in_utc_at(now);
    let name = |month| team_grant(&world.store, team, month).unwrap().name.to_string();
    assert_eq!([name(month.previous().unwrap()), name(month)], ["Old", "New"]);
}

#[test]
fn time_reset_keeps_the_prices_of_bookings() {
    let mut world = crate::released::rates::world(mesto_booking::values::format::NEWEST);
    let booking = query::bookings_oldest(&world.store, BookingId::from_number(0), 1);
    let cost = |world: &World| cost_of(world.view(), &booking).map(|cost| cost.amount);
    assert_eq!(cost(&world), Some(Amount(25_000)));

    reset_time(&mut world.store, world.now, world.format);
    assert_eq!(cost(&world), Some(Amount(25_000)));
}
