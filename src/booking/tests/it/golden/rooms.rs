//! Golden bytes of what format 7 adds for rooms and amenities.

use mesto_booking::model::{DeskKind, DeskSpec, Size};
use mesto_booking::values::{Added, AddedChange, Amenity, Change, Slug, codec};

use super::Golden;

#[test]
fn a_room_keeps_its_bytes() {
    let mut golden = Golden::open("rooms");
    let width = 200;
    let height = 100;
    let spec = DeskSpec {
        kind: Added(Some(DeskKind::Room)),
        capacity: AddedChange(Change::Set(8)),
        size: AddedChange(Change::Set(Size { width, height })),
        room: Added(None),
        code: Added(None),
    };
    golden.pin("room", spec);
    golden.pin("plain_desk", DeskSpec::default());
    golden.pin("amenity", "4K".parse::<Amenity>().unwrap());
}

#[test]
fn only_an_amenity_that_is_no_slug_needs_format_7() {
    let encoded = |name: &str| codec::encode(&name.parse::<Amenity>().unwrap());
    let slug: Slug = "usb-c".parse().unwrap();
    assert_eq!(encoded("usb-c"), codec::encode(&slug));
    let bytes = encoded("4K");
    assert_eq!(codec::format_of(&bytes), 7);
    let without_format = &bytes[2..];
    assert!(codec::decode::<Amenity>(without_format).is_err());
}
