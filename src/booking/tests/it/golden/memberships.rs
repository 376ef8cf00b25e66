//! Golden bytes of membership plans and assigned desks.

use mesto_booking::model::{Assignment, DeskKind, MembershipCommand, MembershipPlan, PlanChange};
use mesto_booking::values::{Added, Change, DeskId, MembershipPlanId, SpaceId, UserId, ZoneId};
use mesto_booking::{Instant, Interval};

use super::Golden;

#[test]
fn memberships_keep_their_bytes() {
    let mut golden = Golden::open("memberships");
    let plan = MembershipPlan {
        id: MembershipPlanId::from_number(1),
        name: "F".parse().expect("a name"),
        spaces: [SpaceId::from_number(2)].into(),
        zones: [ZoneId::from_number(3)].into(),
        kinds: [DeskKind::Room].into(),
        hours_per_month: Some(40),
        members: 5,
        version: 6,
        allowances: Default::default(),
        charges_guests: Default::default(),
        future_members: Default::default(),
        codes: Added(None),
    };
    let change = PlanChange {
        name: Some(plan.name.clone()),
        hours_per_month: Change::Clear,
        ..PlanChange::default()
    };
    let desk = DeskId::from_number(7);
    let owner = UserId::from_number(8);
    let interval = Interval::new(Instant::from_ms(9), Instant::from_ms(10)).expect("in order");
    let save =
        MembershipCommand::SavePlan { plan: Some(plan.id), change, expected_version: Some(6) };
    let assign = MembershipCommand::AssignDesk { desk, owner: Some(owner), active: None };
    let delete = MembershipCommand::DeletePlan { plan: plan.id };
    let release = MembershipCommand::ReleaseDesk { desk, interval };
    let take_back = MembershipCommand::TakeBackDesk { desk, interval };
    let releases = vec![interval];
    golden.pin("save_plan", save);
    golden.pin("delete_plan", delete);
    golden.pin("assign_desk", assign);
    golden.pin("release_desk", release);
    golden.pin("take_back_desk", take_back);
    golden.pin("plan", plan);
    golden.pin("assignment", Assignment { owner, releases });
}
