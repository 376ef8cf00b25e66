//! Golden bytes of what format 7 adds for branding and images.

use mesto_booking::Instant;
use mesto_booking::model::{
    Branding, BrandingChange, Color, ImageFormat, ImageId, ImageInfo, ImageOwner, ImagePart,
    ImageRecord,
};
use mesto_booking::values::{Change, HallId};

use super::Golden;

#[test]
fn branding_and_images_keep_their_bytes() {
    let mut golden = Golden::open("branding");
    let id = ImageId([7; 8]);
    let accent = Some(Color([1, 2, 3]));
    let branding = Branding { name: "Hub".parse().ok(), accent, logo: Some(id), version: 4 };
    golden.pin("branding", branding);
    let change = BrandingChange {
        name: Change::Keep,
        accent: Change::Clear,
        logo: Change::Set(id),
        expected_version: Some(4),
    };
    golden.pin("change", change);
    let owner = ImageOwner::Hall(HallId::from_number(9));
    let info =
        ImageInfo { id, owner, format: ImageFormat::Jpeg, width: 4, height: 3, size_bytes: 2 };
    let part = ImagePart { info, offset: 0, bytes: vec![0xff, 0xd8] };
    golden.pin("part", part);
    let record = ImageRecord { info, received_bytes: 2, pending_until: Some(Instant::from_ms(5)) };
    golden.pin("record", record);
}
