//! The commands and refusals of administrators, for the golden bytes: see [`crate::golden`].

use mesto_booking::model::{
    BulkCancel, Command, FloorDesk, FloorDraft, ImportRow, Invalid, Point, Role, ZoneDraft,
    ZoneRules,
};
use mesto_booking::values::{AddedChange, Change, DeskId, HallId, SpaceId, UserId, ZoneId};
use mesto_booking::{Actor, Interval, Refusal};

use crate::world::{hall_draft, local_of, moment};

/// Carried out after those of earlier builds, in the store as it was when it held something of
/// every kind.
pub(crate) fn commands() -> Vec<(&'static str, Actor, Command)> {
    let space = SpaceId::from_number(0x3_0000);
    let desk = DeskId::from_number(0x5_0000);
    let mut hall = hall_draft("Большой зал");
    hall.zones = vec![ZoneDraft {
        id: Some(ZoneId::from_number(0x4_0001)),
        name: "Тихая".parse().unwrap(),
        kind: "quiet".parse().unwrap(),
        rules: ZoneRules::default(),
    }];
    let floor_desk = |id, label: &str, x| FloorDesk {
        id,
        zone: Some(0),
        label: label.parse().unwrap(),
        at: Point { x, y: 40 },
        rotation_degrees: 270,
        spec: Default::default(),
        features: ["window".parse().unwrap()].into(),
        active: true,
    };
    let desks = vec![floor_desk(Some(desk), "A-13", 300), floor_desk(None, "A-14", 400)];
    let user = UserId::from_number(0x2_0000);
    let interval = Interval::new(moment(5, 600), moment(5, 660)).unwrap();
    vec![
        (
            "put_floor",
            Actor::Operator,
            Command::PutFloor {
                space,
                hall: Some(HallId::from_number(0x4_0000)),
                floor: FloorDraft { hall, desks },
                expected_version: None,
                names_seen: Default::default(),
            },
        ),
        (
            "import_more",
            Actor::Operator,
            Command::ImportBookings {
                space,
                schedule_revision: 2,
                rows: vec![ImportRow {
                    user,
                    desk,
                    interval,
                    slots: 1,
                    local: local_of(interval.starts()),
                }],
            },
        ),
        (
            "clear_bookings",
            Actor::Operator,
            Command::BulkCancel {
                space,
                bulk_cancel: BulkCancel {
                    interval,
                    hall: Some(HallId::from_number(0x4_0000)),
                    zone: None,
                    desks: [desk].into(),
                    notice: Some("Протекла батарея".parse().unwrap()),
                },
            },
        ),
        (
            "change_user",
            Actor::Operator,
            Command::ChangeUser {
                details: Default::default(),
                plan: AddedChange(Change::Keep),
                user,
                role: Some(Role::Member),
                disabled: Some(false),
                expected_version: None,
            },
        ),
    ]
}

pub(crate) fn refusals() -> [Refusal; 3] {
    [
        Refusal::Invalid(Invalid::FloorDesks),
        Refusal::Invalid(Invalid::BulkCancelDesks),
        Refusal::Invalid(Invalid::BulkCancelLength),
    ]
}
