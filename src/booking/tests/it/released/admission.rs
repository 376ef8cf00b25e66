//! A history in which a stranger is admitted and turned away, and a token is used and expires.

use mesto_booking::model::{
    AccessCommand, AccountDetailsChange, Guest, MeetingCommand, Role, Scope,
};
use mesto_booking::values::{Added, DAY_MS, Since, TokenHash, UserId};
use mesto_booking::{Actor, Command, Outcome};

use crate::retention::pass_until;
use crate::world::{World, moment};

pub(crate) fn set_admitted(user: UserId, admitted: bool) -> Command {
    let details = AccountDetailsChange { admitted: Added(Some(admitted)), ..Default::default() };
    Command::ChangeUser {
        user,
        role: None,
        disabled: None,
        plan: Default::default(),
        details: Added(Some(details)),
        expected_version: None,
    }
}

fn create_token(user: UserId, scope: Scope) -> Command {
    let command = AccessCommand::CreateApiToken {
        user,
        name: "nightly build".parse().unwrap(),
        scopes: [scope].into_iter().collect(),
        hash: TokenHash::new([1; 32]),
        last_four: (*b"abcd").try_into().unwrap(),
        ttl_ms: 8 * DAY_MS,
    };
    command.into()
}

pub(crate) fn world() -> World {
    let mut world = World::new();
    let (space, ..) = world.make_one_desk();
    let olga = world.register("olga");
    world.must(Actor::Operator, Command::SetRoleOf { user: olga, role: Role::Admin });
    let eve = world.register_as(Actor::System, "eve");
    world.register_as(Actor::System, "ivan");

    let person = Guest { name: "Gil".parse().unwrap(), email: None };
    let visit = MeetingCommand::ExpectVisitor {
        space,
        person,
        host: Some(eve),
        expected_at: moment(1, 600),
    };
    for (actor, command, code) in [
        (Actor::Member(eve), visit.into(), "not_admitted"),
        (Actor::Member(eve), create_token(eve, Scope::Admin), "invalid"),
        (Actor::Operator, set_admitted(olga, false), "invalid"),
    ] {
        assert_eq!(world.submit(actor, command).result.unwrap_err().code(), code);
    }

    let Outcome::ApiToken(token) = world.must(Actor::Member(eve), create_token(eve, Scope::Read))
    else {
        panic!("no token was made");
    };
    world.must(Actor::System, AccessCommand::NoteTokenUse { since: Since, token: token.id }.into());

    for (day, admitted) in [(1, true), (2, false)] {
        pass_until(&mut world, moment(day, 0));
        world.must(Actor::Member(olga), set_admitted(eve, admitted));
    }
    world
}
