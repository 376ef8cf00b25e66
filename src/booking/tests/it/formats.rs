//! Tests of the changes in format 7, and that they do not affect a cluster in format 6.

use mesto_booking::model::{
    AccessCommand, Archived, ImageId, Invalid, MAX_PLAN_LABELS, MAX_WALLS, MAX_ZONES, PlanLabel,
    Point, Wall, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{Added, codec};
use mesto_booking::{Actor, Command, DedupKey, Refusal, query};

use crate::{
    commands,
    golden::Golden,
    world::{World, hall_draft, largest_closures, space_details},
};

fn rename(world: &mut World, name: &str) -> Vec<u8> {
    let command = commands::rename(world.register("anna"), name);
    commands::encode(DedupKey::Client([1; 16]), Actor::Operator, command)
}

fn name_of_anna(world: &World) -> Option<String> {
    let user = query::user_by_email(&world.store, &"anna@example.com".parse().unwrap());
    user.unwrap().display_name.map(String::from)
}

#[test]
fn a_name_of_more_than_two_bytes_a_character_needs_format_7() {
    let mut world = World::new();
    let name = "桌".repeat(100);
    let command = rename(&mut world, &name);
    assert_eq!(codec::format_of(&command), 7);
    let before = name_of_anna(&world);

    world.format = 6;
    let refused = world.submit_bytes(&command).result;
    assert_eq!(refused, Err(Refusal::BadCommand));
    assert_eq!(name_of_anna(&world), before);

    world.format = 7;
    let unmarked = world.submit_bytes(&command[2..]).result;
    assert_eq!(unmarked, Err(Refusal::BadCommand));
    assert!(world.submit_bytes(&command).result.is_ok());
    assert_eq!(name_of_anna(&world), Some(name));
    assert!(world.submit_bytes(&command).replayed);
}

#[test]
fn a_name_that_format_6_takes_is_encoded_in_it() {
    for name in ["Ж".repeat(100), "桌".repeat(66)] {
        assert_eq!(codec::format_of(&rename(&mut World::new(), &name)), 6);
    }
}

/// A build of format 12 panics on a value above 7 KiB, so each size is either refused or fits.
#[test]
fn a_hall_with_wide_text_fits_the_store_or_is_refused() {
    let mut world = World { format: 12, ..World::new() };
    // Ids have their longest encoding from here on.
    world.index = 1 << 40;
    let space = world.make_space("nevsky", |_| {});
    let far = Point { x: 10_000, y: 10_000 };
    let mut put = |hall: &str, zone_chars: usize| {
        let mut draft = hall_draft(&hall.repeat(30));
        (draft.plan.width, draft.plan.height) = (10_000, 10_000);
        draft.plan.walls = vec![Wall { from: far, to: far }; MAX_WALLS];
        let text = "🪑".repeat(24).parse().unwrap();
        draft.plan.labels = vec![PlanLabel { at: far, text }; MAX_PLAN_LABELS];
        let zone = |n| ZoneDraft {
            id: None,
            name: format!("{}{n:02}", "z".repeat(zone_chars)).parse().unwrap(),
            kind: "k".repeat(40).parse().unwrap(),
            rules: ZoneRules::default(),
        };
        draft.zones = (0..MAX_ZONES).map(zone).collect();
        let command = commands::put_hall(space, None, draft);
        world.submit(Actor::Operator, command).result
    };
    assert!(put("🏠", 46).is_ok());
    assert_eq!(put("🏢", 47), Err(Refusal::Invalid(Invalid::HallText)));
    let mut hall = mesto_booking::query::halls(&world.store, space).remove(0);
    hall.version = u32::MAX;
    hall.image = Added(Some(ImageId([255; 8])));
    hall.archived = Added(Some(Archived { at: world.now, with_hall: false }));
    assert!(codec::encode(&hall).len() <= 7 * 1024);
}

#[test]
fn closures_with_wide_reasons_fit_the_store_or_are_refused() {
    let put = |character: &str| {
        let mut details = space_details("a");
        details.name = "🏠".repeat(60).parse().unwrap();
        details.closures = largest_closures(character);
        let command = commands::put_space(None, details);
        World { format: 12, ..World::new() }.submit(Actor::Operator, command).result
    };
    assert!(put("休").is_ok());
    assert_eq!(put("🎄"), Err(Refusal::Invalid(Invalid::ClosureReasons)));
}

#[test]
fn only_a_cluster_whose_first_account_has_format_7_refuses_common_passwords() {
    let mut golden = Golden::open("common_passwords");
    for (format, refuses) in [(6, false), (7, true)] {
        let mut world = World::new();
        world.format = format;
        world.register("anna");
        world.format = 7;
        world.register("boris");
        let settings = query::settings_in_force(&world.store, 7);
        assert_eq!(settings.refuses_common_passwords(), refuses);
        golden.pin(&format!("format_{format}.settings"), settings);
    }
    let change = AccessCommand::ChangeSettings {
        front_desk_changes_amounts: Default::default(),
        legal_links: Default::default(),
        allowed_origins: Default::default(),
        front_desk_sees_members: Default::default(),
        retention: Default::default(),
        registration: None,
        verify_email: None,
        language: None,
        expected_version: None,
        refuse_common_passwords: Added(Some(false)),
        default_plan: Default::default(),
    };
    golden.pin("change_settings", change);
}

#[test]
fn a_hall_is_refused_if_the_names_changed_since_the_proposer_saw_them() {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let seen = query::names_digest(&world.store, Some(space), None);
    let put = |name, seen| Command::PutHall {
        space,
        hall: None,
        draft: hall_draft(name),
        expected_version: None,
        names_seen: Added(Some(seen)),
    };
    let bytes = codec::encode(&put("Café", seen));
    assert_eq!(codec::format_of(&bytes), 7);
    assert_eq!(codec::decode(&bytes), Ok(put("Café", seen)));
    world.must(Actor::Operator, put("Café", seen));
    let late = world.submit(Actor::Operator, put("café", seen)).result;
    assert_eq!(late, Err(Refusal::StaleSchedule { current: 1 }));
    // Every build must come to the same digest.
    let seen = query::names_digest(&world.store, Some(space), None);
    Golden::open("names_digest").pin_bytes("one_hall", &seen.to_be_bytes());
    world.must(Actor::Operator, put("Attic", seen));
}
