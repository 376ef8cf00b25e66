//! A history in which a link to join is made, and somebody whose address is verified is erased.

use mesto_booking::model::AccessCommand;
use mesto_booking::values::{DAY_MS, Since, TokenHash};
use mesto_booking::{Actor, Command};

use crate::world::World;

pub(crate) fn world(format: u32) -> World {
    let mut world = World { format, ..World::new() };
    let hash = TokenHash::new([7; 32]);
    let link = AccessCommand::CreateJoinLink {
        since: Since,
        hash,
        ttl_ms: DAY_MS,
        max_uses: 50,
        plan: None,
    };
    world.must(Actor::Operator, link.into());

    let user = world.register("anna");
    let token = TokenHash::new([8; 32]);
    let request = AccessCommand::RequestEmailVerification { user, hash: token };
    world.must(Actor::Member(user), request.into());
    world.must(Actor::System, AccessCommand::VerifyEmail { token }.into());
    world.must(Actor::Operator, Command::DeleteUser { user });
    world
}
