//! Where a member can seat guests, and how many.

use mesto_booking::model::{
    MembershipChange, MembershipCommand, PlanChange, Quota, Rules, TeamChange, ZoneRules,
};
use mesto_booking::values::{Added, AddedChange, Change, Since, format};
use mesto_booking::{Outcome, Refusal};

use super::office::{Office, hours};

fn guests_per_member(max: u16) -> Rules {
    Rules { guests_per_member: Added(Some(max)), ..Rules::default() }
}

fn guests_in_zone(max: u16) -> ZoneRules {
    ZoneRules { guests_per_member: Added(Some(max)), ..ZoneRules::default() }
}

#[test]
fn a_limit_of_zero_allows_no_guests() {
    let mut office = Office::with_zone(guests_per_member(1), guests_in_zone(0));
    let Office { anna, desks, zone_desks, .. } = office;

    let in_zone = office.book_for_guest(anna, zone_desks[0], hours(9, 10));
    assert_eq!(in_zone, Err(Refusal::GuestsNotAllowed));

    office.book_for_guest(anna, desks[0], hours(9, 10)).unwrap();
}

#[test]
fn a_host_over_the_limit_can_move_a_guest_but_not_to_a_zone_with_another_limit() {
    let mut office = Office::with_zone(guests_per_member(3), guests_in_zone(2));
    let Office { anna, desks, zone_desks, .. } = office;
    let [booking, ..] = [9, 10, 11]
        .map(|from| office.book_for_guest(anna, desks[0], hours(from, from + 1)).unwrap());
    office.change_space(|space| space.rules = guests_per_member(1));

    let to_zone = office.move_to(anna, booking, zone_desks[0], hours(9, 10));
    assert_eq!(to_zone, Err(Refusal::QuotaExceeded(Quota::Guests { max: 2 })));

    assert_eq!(office.move_to(anna, booking, desks[1], hours(9, 10)), Ok(()));
}

#[test]
fn guests_sit_only_at_desks_that_the_hosts_plan_includes() {
    let mut office = Office::new(guests_per_member(1));
    let Office { anna, zone, desks, zone_desks, .. } = office;
    office.give_plan(anna, PlanChange { zones: Some([zone].into()), ..PlanChange::default() });

    assert_eq!(office.book_for_guest(anna, desks[0], hours(9, 10)), Err(Refusal::NotInPlan));

    office.book_for_guest(anna, zone_desks[0], hours(9, 10)).unwrap();
}

#[test]
fn only_a_teams_members_seat_guests_in_its_zone() {
    let mut office = Office::new(guests_per_member(1));
    let Office { anna, boris, zone, zone_desks, .. } = office;

    let change = TeamChange {
        billing: Added(None),
        name: "Acme".parse().ok(),
        allowances: None,
        zones: Some([zone].into()),
        codes: Added(None),
        customer_ref: AddedChange(Change::Keep),
        pays_for_members: Added(None),
        billing_email: AddedChange(Change::Keep),
        from: AddedChange(Change::Keep),
        until: AddedChange(Change::Keep),
    };
    let save =
        MembershipCommand::SaveTeam { since: Since, team: None, change, expected_version: None };
    let Outcome::Team(team) = office.administer(save) else { panic!("no team") };
    let join = MembershipChange { team: Change::Set(team.id), ..MembershipChange::default() };
    office.change_membership(anna, join);

    assert_eq!(office.book_for_guest(boris, zone_desks[0], hours(9, 10)), Err(Refusal::TeamsOnly));

    office.book_for_guest(anna, zone_desks[0], hours(9, 10)).unwrap();
}

/// An office in which the first desk is assigned to Anna.
fn with_assigned_desk(format: u32) -> Office {
    let mut office = Office::in_format(format, guests_per_member(1), ZoneRules::default());
    let owner = Some(office.anna);
    office.administer(MembershipCommand::AssignDesk { desk: office.desks[0], owner, active: None });
    office
}

#[test]
fn only_its_owner_seats_a_guest_at_an_assigned_desk() {
    let mut office = with_assigned_desk(format::NEWEST);
    let Office { anna, boris, desks, .. } = office;

    assert_eq!(office.book_for_guest(boris, desks[0], hours(9, 10)), Err(Refusal::DeskAssigned));

    office.book_for_guest(anna, desks[0], hours(9, 10)).unwrap();
}

#[test]
fn an_assigned_desk_takes_its_owner_but_not_their_guest_in_format_7() {
    let mut office = with_assigned_desk(7);
    let Office { anna, desks, .. } = office;

    assert_eq!(office.book_for_guest(anna, desks[0], hours(9, 10)), Err(Refusal::DeskAssigned));

    office.book(anna, desks[0], hours(9, 10)).unwrap();
}
