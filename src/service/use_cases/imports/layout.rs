//! Automatic layout: places desks without a position in rows, beside what a floor plan has.

use mesto_booking::model::{Desk, DeskKind, FloorPlan, MAX_PLAN_SIDE, Point, Size};

/// The free space around a desk, in plan units.
const GAP: i32 = 40;
/// The depth that a chair adds behind a desk.
const CHAIR: i32 = 50;
const MAX_SIDE: i32 = MAX_PLAN_SIDE as i32;

/// A part of a plan that is covered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Area {
    left: i32,
    top: i32,
    right: i32,
    bottom: i32,
}

impl Area {
    /// Returns the bounds of a desk with its chair, as the pages draw it.
    pub(super) fn of_desk(at: Point, kind: DeskKind, size: Option<Size>, degrees: u16) -> Self {
        let size = size.unwrap_or(kind.usual_size());
        let side = i32::from(size.width) / 2;
        let front = i32::from(size.height) / 2;
        let back = front + if kind == DeskKind::Desk { CHAIR } else { 0 };
        if degrees == 0 {
            return Self::around(at, side, back, front);
        }
        // No corner is further from the middle than this, however the desk is turned.
        let reach = (side * side + back * back).isqrt() + 1;
        Self::around(at, reach, reach, reach)
    }

    fn around(at: Point, side: i32, above: i32, below: i32) -> Self {
        let x = i32::from(at.x);
        let y = i32::from(at.y);
        Self { left: x - side, top: y - above, right: x + side, bottom: y + below }
    }

    fn overlaps(self, other: Self) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// Enlarges a plan, as far as it may be, so that this lies on it with a gap.
    pub(super) fn fit_on(self, plan: &mut FloorPlan) {
        plan.width = plan.width.max(side(self.right + GAP));
        plan.height = plan.height.max(side(self.bottom + GAP));
    }
}

fn side(units: i32) -> u16 {
    u16::try_from(units.clamp(0, MAX_SIDE)).unwrap_or(MAX_PLAN_SIDE)
}

/// Positions for desks of these kinds, in order, that overlap no desk, wall or label. The plan
/// grows if it must. There are fewer positions than desks only if the largest plan is full.
pub(super) fn lay_out(plan: &mut FloorPlan, desks: &[Area], kinds: &[DeskKind]) -> Vec<Point> {
    let walls = plan.walls.iter().map(|wall| Area {
        left: wall.from.x.min(wall.to.x).into(),
        top: wall.from.y.min(wall.to.y).into(),
        right: wall.from.x.max(wall.to.x).into(),
        bottom: wall.from.y.max(wall.to.y).into(),
    });
    let labels = plan.labels.iter();
    let labels = labels.map(|label| Area::around(label.at, 2 * GAP, GAP / 2, GAP / 2));
    let taken: Vec<Area> = desks.iter().copied().chain(walls).chain(labels).collect();

    let mut width = i32::from(plan.width);
    let placed = loop {
        // A plan that must grow gets wider too, so that it does not become a strip.
        let placed = in_rows((width, width.max(plan.height.into())), &taken, kinds);
        if placed.len() == kinds.len() || width == MAX_SIDE {
            break placed;
        }
        width = MAX_SIDE.min(width + width / 4 + GAP);
    };

    for (at, kind) in placed.iter().zip(kinds) {
        Area::of_desk(*at, *kind, None, 0).fit_on(plan);
    }
    placed
}

/// A position for one more place that overlaps nothing. A plan that is full grows for it.
pub fn free_position(plan: &mut FloorPlan, desks: &[Desk], kind: DeskKind) -> Option<Point> {
    let area =
        |desk: &Desk| Area::of_desk(desk.at, desk.kind(), desk.size.get(), desk.rotation_degrees);
    let in_use: Vec<_> = desks.iter().filter(|desk| !desk.is_archived()).map(area).collect();

    lay_out(plan, &in_use, &[kind]).pop()
}

/// As many positions as fit, from left to right and from top to bottom.
fn in_rows((width, height): (i32, i32), taken: &[Area], kinds: &[DeskKind]) -> Vec<Point> {
    let mut placed = Vec::with_capacity(kinds.len());
    let mut left = GAP;
    let mut top = GAP;
    let mut row_height = 0;
    for kind in kinds {
        let shape = Area::of_desk(Point { x: 0, y: 0 }, *kind, None, 0);
        let wide = shape.right - shape.left;
        let high = shape.bottom - shape.top;

        // Move right past whatever is in the way, and down at the end of a row.
        loop {
            if top + high + GAP > height {
                return placed;
            }
            let wanted = Area {
                left: left - GAP,
                top: top - GAP,
                right: left + wide + GAP,
                bottom: top + high + GAP,
            };
            if wanted.right > width {
                top += row_height + GAP;
                left = GAP;
                row_height = 0;
            } else if let Some(other) = taken.iter().find(|other| other.overlaps(wanted)) {
                left = other.right + GAP;
            } else {
                break;
            }
        }

        placed.push(Point { x: side(left - shape.left), y: side(top - shape.top) });
        left += wide + GAP;
        row_height = row_height.max(high);
    }
    placed
}

#[cfg(test)]
mod tests {
    use mesto_booking::model::{MAX_DESKS_PER_HALL, Wall};

    use super::*;

    #[test]
    fn a_full_hall_is_laid_out_in_steps_without_an_overlap() {
        let point = |x, y| Point { x, y };
        let wall = Wall { from: point(300, 0), to: point(300, 400) };
        let mut plan = FloorPlan { width: 600, height: 400, walls: vec![wall], labels: Vec::new() };
        let mut areas = vec![Area::of_desk(point(120, 150), DeskKind::Room, None, 45)];
        for count in [1, 2, 60, MAX_DESKS_PER_HALL - 64] {
            let kinds: Vec<_> = DeskKind::ALL.into_iter().cycle().take(count).collect();
            let placed = lay_out(&mut plan, &areas, &kinds);
            assert_eq!(placed.len(), count);
            for (at, kind) in placed.into_iter().zip(kinds) {
                let area = Area::of_desk(at, kind, None, 0);
                assert!(!areas.iter().any(|other| other.overlaps(area)), "{at:?}");
                assert!(area.right <= 300 || area.left >= 300 || area.top >= 400);
                assert!(area.right <= plan.width.into() && area.bottom <= plan.height.into());
                areas.push(area);
            }
            if count == 1 {
                assert_eq!((plan.width, plan.height), (600, 400), "it had room");
            }
        }
        assert!(plan.height <= 2 * plan.width, "{plan:?}");
    }
}
