//! Golden bytes of an invitation that gives a plan.

use mesto_booking::model::{AccessCommand, Invite, InvitedPlan, Role};
use mesto_booking::values::{Added, InviteId, MembershipPlanId, TokenHash};

use super::Golden;
use crate::released::dates::day;

#[test]
fn an_invitation_with_a_plan_keeps_its_bytes() {
    let hash = TokenHash::new([7; 32]);
    let id = MembershipPlanId::from_number(6);
    let plan = Added(Some(InvitedPlan { id, first_day: Some(day(50)) }));

    let mut golden = Golden::open("invited_plans");
    let create = AccessCommand::CreateInvite {
        email: None,
        role: Role::Member,
        hash,
        ttl_ms: 1_000,
        emailed: Added(None),
        plan,
    };
    golden.pin("create", create);

    let invite = Invite {
        link: Added(None),
        id: InviteId::from_number(8),
        token_hash: hash,
        email: None,
        role: Role::Member,
        created_by: None,
        created_at: day(1).at,
        expires_at: day(8).at,
        used: None,
        emailed: Added(None),
        plan,
    };
    golden.pin("invite", invite);
}
