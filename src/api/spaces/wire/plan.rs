//! Floor plans in requests and responses.

use mesto_booking::model::{FloorPlan, PlanLabel, Point, Wall};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// A floor plan, in plan units from the upper left corner.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlanBody {
    /// From left to right.
    #[schema(minimum = 1, maximum = 10000)]
    pub width: u16,
    /// From top to bottom.
    #[schema(minimum = 1, maximum = 10000)]
    pub height: u16,
    /// Straight walls.
    #[serde(default)]
    pub walls: Vec<WallBody>,
    /// Words on the plan.
    #[serde(default)]
    pub labels: Vec<LabelBody>,
}

/// A straight wall.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WallBody {
    /// The x coordinate of the start.
    pub x1: u16,
    /// The y coordinate of the start.
    pub y1: u16,
    /// The x coordinate of the end.
    pub x2: u16,
    /// The y coordinate of the end.
    pub y2: u16,
}

/// A word on the plan.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct LabelBody {
    /// The x coordinate on the plan.
    pub x: u16,
    /// The y coordinate on the plan.
    pub y: u16,
    /// The word.
    #[schema(min_length = 1, max_length = 24)]
    pub text: String,
}

impl PlanBody {
    pub(super) fn parse(&self, fields: &mut Fields, at: &str) -> Option<FloorPlan> {
        let walls = self.walls.iter().map(|wall| Wall {
            from: Point { x: wall.x1, y: wall.y1 },
            to: Point { x: wall.x2, y: wall.y2 },
        });

        let labels: Option<Vec<PlanLabel>> = self
            .labels
            .iter()
            .enumerate()
            .map(|(number, label)| {
                let text = fields.text(&format!("{at}/labels/{number}/text"), &label.text)?;
                Some(PlanLabel { at: Point { x: label.x, y: label.y }, text })
            })
            .collect();

        Some(FloorPlan {
            width: self.width,
            height: self.height,
            walls: walls.collect(),
            labels: labels?,
        })
    }

    pub(super) fn show(plan: &FloorPlan) -> Self {
        let wall = |wall: &Wall| WallBody {
            x1: wall.from.x,
            y1: wall.from.y,
            x2: wall.to.x,
            y2: wall.to.y,
        };
        let label = |label: &PlanLabel| LabelBody {
            x: label.at.x,
            y: label.at.y,
            text: label.text.to_string(),
        };

        Self {
            width: plan.width,
            height: plan.height,
            walls: plan.walls.iter().map(wall).collect(),
            labels: plan.labels.iter().map(label).collect(),
        }
    }
}
