//! Golden bytes of what format 7 adds for rooms and amenities.

use mesto_booking::{
    codec,
    format::Added,
    spaces::layout::{DeskKind, DeskSpec, Size},
    text::{Amenity, Slug},
};

use super::{hex, unhex};

#[test]
fn a_room_keeps_its_bytes() {
    let (width, height) = (200, 100);
    let spec = DeskSpec {
        kind: Added(Some(DeskKind::Room)),
        capacity: Added(Some(Some(8))),
        size: Added(Some(Some(Size { width, height }))),
    };
    let golden = "03070101010101080101c864";
    assert_eq!(hex(&codec::encode(&spec)), golden);
    assert_eq!(codec::decode(&unhex(golden)), Ok(spec));
    assert_eq!(hex(&codec::encode(&DeskSpec::default())), "01");
}

#[test]
fn only_an_amenity_that_is_no_slug_needs_format_7() {
    let encoded = |name: &str| codec::encode(&name.parse::<Amenity>().unwrap());
    let slug: Slug = "usb-c".parse().unwrap();
    assert_eq!(encoded("usb-c"), codec::encode(&slug));
    assert_eq!(hex(&encoded("4K")), "03070102344b");
    assert!(codec::decode::<Amenity>(&unhex("03070102344b")).is_ok());
    assert!(codec::decode::<Amenity>(&unhex("0102344b")).is_err());
}
