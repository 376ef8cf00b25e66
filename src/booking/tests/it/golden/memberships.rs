//! Golden bytes of membership plans and assigned desks.

use mesto_booking::{
    Instant, Interval,
    ids::{DeskId, MembershipPlanId, SpaceId, UserId, ZoneId},
    memberships::{
        MembershipCommand,
        assignment::Assignment,
        plan::{MembershipPlan, PlanChange},
    },
    spaces::desk_kind::DeskKind,
};

use super::privacy_and_removal::check;

#[test]
fn memberships_keep_their_bytes() {
    let plan = MembershipPlan {
        id: MembershipPlanId::from_number(1),
        name: "F".parse().expect("a name"),
        spaces: [SpaceId::from_number(2)].into(),
        zones: [ZoneId::from_number(3)].into(),
        kinds: [DeskKind::Room].into(),
        hours_per_month: Some(40),
        members: 5,
        version: 6,
    };
    let change = PlanChange {
        name: Some(plan.name.clone()),
        hours_per_month: Some(None),
        ..PlanChange::default()
    };
    let (desk, owner) = (DeskId::from_number(7), UserId::from_number(8));
    let interval = Interval::new(Instant::from_ms(9), Instant::from_ms(10)).expect("in order");
    let save = MembershipCommand::SavePlan {
        plan: Some(plan.id),
        change,
        expected_version: Some(6),
    };
    let assign = MembershipCommand::AssignDesk {
        desk,
        owner: Some(owner),
        active: None,
    };
    check(save, "0100010101014600000001000106");
    check(MembershipCommand::DeletePlan { plan: plan.id }, "010101");
    check(assign, "010207010800");
    check(
        MembershipCommand::ReleaseDesk { desk, interval },
        "010307090a",
    );
    check(
        MembershipCommand::TakeBackDesk { desk, interval },
        "010407090a",
    );
    check(plan, "0101014601020103010101280506");
    let releases = vec![interval];
    check(Assignment { owner, releases }, "010801090a");
}
