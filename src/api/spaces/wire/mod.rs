//! Request and response bodies for spaces.

mod admin;
mod availability;
pub mod block;
mod change;
mod closures;
mod desk;
mod document;
mod file;
mod floor;
mod hours;
mod people;
mod plan;
mod removal;
mod rules;
mod shown;
mod typed_hours;
mod zone_rules;

pub use admin::{AdminSpaceBody, DeskSwitch};
pub use availability::{AvailabilityBody, FreeDeskBody, SlotBody};
pub use change::{ParsedSpaceChange, SpaceChange};
pub use closures::{ClosureBody, earliest_today};
pub use desk::{DeskBody, DeskDocument, FloorDeskDocument, SizeBody};
pub use document::{HallDocument, SpaceDocument, ZoneDocument};
pub use file::{json_of_toml, line_in_toml, show_toml};
pub use floor::{FloorDocument, FloorZoneDocument};
pub use hours::{DayHours, HoursBody, Period, parse_hours, parse_minute, show_hours, show_minute};
pub use people::{PeopleBody, PersonBody, VisibilityBody};
pub use plan::{LabelBody, PlanBody, WallBody};
pub use removal::{ArchivedBody, ArchivedPartBody, RemovalRequest, RemovalResult, RemovedBody};
pub(crate) use rules::given;
pub use rules::{CheckInBody, RulesBody};
pub use shown::{HallBody, SpaceBody, SpaceSummary, ZoneBody};
pub use zone_rules::{RoomRulesBody, ZoneRulesBody};
