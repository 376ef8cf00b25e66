//! Stored images: a reader sees one whole image or another, and no chunk outlives its use.

use mesto_booking::model::{
    BrandingChange, ImageFormat, ImageId, ImageInfo, ImageOwner, ImagePart, MAX_IMAGE_BYTES,
    PART_BYTES, PENDING_MS, Removal, RemovalProgress, RemovalTarget,
};
use mesto_booking::values::{Change, HallId, Since};
use mesto_booking::{Actor, Command, Refusal, query};

use crate::world::{World, hall_draft};

struct Upload {
    bytes: Vec<u8>,
    id: ImageId,
    parts: Vec<Command>,
}

fn upload(owner: ImageOwner, seed: u8, size_bytes: usize) -> Upload {
    let bytes: Vec<u8> = (seed..=250).cycle().take(size_bytes).collect();
    let id = ImageId::of(owner, &bytes);
    let info = ImageInfo { id, owner, format: ImageFormat::Png, width: 3, height: 2, size_bytes };
    let parts =
        ImagePart::all(info, &bytes).map(|part| Command::AppendImage { since: Since, part });
    Upload { parts: parts.collect(), bytes, id }
}

fn send(world: &mut World, parts: &[Command]) {
    for part in parts {
        world.must(Actor::Operator, part.clone());
    }
}

fn set(world: &mut World, hall: HallId, image: Option<ImageId>) -> Result<(), Refusal> {
    let command = Command::SetHallImage { since: Since, hall, image };
    world.submit(Actor::Operator, command).result.map(drop)
}

fn shown(world: &World, hall: HallId) -> Vec<u8> {
    let image = query::hall(&world.store, hall).unwrap().image.unwrap();
    query::image_bytes(&world.store, image)
}

/// How many images the state holds, and how many bytes of them.
fn stored(world: &World) -> (usize, usize) {
    let of_kind = |kind| world.store.iter().filter(move |(key, _)| key[0] == kind);
    (of_kind(0x8e).count(), of_kind(0x8f).map(|(_, chunk)| chunk.len()).sum())
}

fn world_with_hall() -> (World, HallId) {
    let mut world = World::new();
    let space = world.make_space("nevsky", |_| {});
    let hall = world.make_hall(space, "Main");
    (world, hall)
}

#[test]
fn concurrent_and_interrupted_uploads_never_mix_and_leave_nothing() {
    let (mut world, hall) = world_with_hall();
    let size = 2 * PART_BYTES + 1;
    let [first, second, lost] = [1, 2, 3].map(|seed| upload(ImageOwner::Hall(hall), seed, size));
    for (one, other) in first.parts.iter().zip(&second.parts) {
        send(&mut world, &[one.clone(), other.clone(), one.clone()]);
    }
    send(&mut world, &[lost.parts[0].clone(), lost.parts[2].clone()]);
    set(&mut world, hall, Some(first.id)).unwrap();
    assert!(set(&mut world, hall, Some(lost.id)).unwrap_err().is_transient());
    assert!(shown(&world, hall) == first.bytes);
    set(&mut world, hall, Some(second.id)).unwrap();
    assert_eq!(stored(&world), (2, size + PART_BYTES));

    world.now = world.now.plus_ms(PENDING_MS);
    world.must(Actor::System, Command::Noop);
    assert!(shown(&world, hall) == second.bytes);
    assert_eq!(stored(&world), (1, size));
    set(&mut world, hall, None).unwrap();
    assert_eq!((stored(&world), query::head(&world.store).next_due), ((0, 0), None));
}

#[test]
fn a_picture_stays_when_its_hall_is_saved_and_goes_with_it() {
    let (mut world, hall) = world_with_hall();
    let space = query::hall(&world.store, hall).unwrap().space;
    let image = upload(ImageOwner::Hall(hall), 0, MAX_IMAGE_BYTES);
    send(&mut world, &image.parts);
    set(&mut world, hall, Some(image.id)).unwrap();
    let save = Command::PutHall {
        space,
        hall: Some(hall),
        draft: hall_draft("Loft"),
        expected_version: Some(1),
        names_seen: Default::default(),
    };
    world.must(Actor::Operator, save);
    assert!(shown(&world, hall) == image.bytes);
    let removal = Removal {
        target: RemovalTarget::Space(space),
        cancel_bookings: false,
        notice: None,
        progress: RemovalProgress::default(),
    };
    world.must(Actor::Operator, Command::Remove { since: Since, removal });
    assert_eq!(stored(&world), (0, 0));
}

#[test]
fn an_image_has_one_owner_a_limit_and_needs_an_administrator() {
    let (mut world, hall) = world_with_hall();
    let logo = upload(ImageOwner::Logo, 0, 10);
    let member = Actor::Member(world.register("anna"));
    let change = BrandingChange { logo: Change::Set(logo.id), ..BrandingChange::default() };
    for command in [
        logo.parts[0].clone(),
        Command::ChangeBranding { since: Since, change },
        Command::SetHallImage { since: Since, hall, image: None },
    ] {
        assert_eq!(world.submit(member, command).result, Err(Refusal::Forbidden));
    }
    let too_large = upload(ImageOwner::Logo, 0, MAX_IMAGE_BYTES + 1).parts.remove(0);
    assert_eq!(world.submit(Actor::Operator, too_large).result, Err(Refusal::BadCommand));
    send(&mut world, &logo.parts);
    assert_eq!(set(&mut world, hall, Some(logo.id)), Err(Refusal::BadCommand));
}
