//! The sizes, shapes and labels of desks, rooms and parking spaces on the floor plan.
//!
//! A desk with a size of its own is drawn in that size. The others have the usual size of their
//! kind, and shrink together until no two of them touch. The editor's `assets/floor.js` and
//! `assets/furniture.js` draw the same.

use maud::{Html, Output, ToHtml, html};
use mesto_booking::model::{Desk, DeskKind, Size};

use super::DeskState;

/// From the edge of a table to the far edge of its chair, in plan units (centimetres).
const CHAIR_DEPTH: f64 = 50.0;
/// The font size that the style gives to labels.
const LABEL_SIZE: f64 = 27.0;

/// The outline of a desk before it is rotated.
#[derive(Clone, Copy)]
pub(super) struct Shape {
    kind: DeskKind,
    half_width: f64,
    half_depth: f64,
}

impl Shape {
    pub(super) fn usual(kind: DeskKind) -> Self {
        Self::sized(kind, kind.usual_size())
    }

    pub(super) fn of(desk: &Desk) -> Self {
        let kind = desk.kind();
        Self::sized(kind, desk.size.unwrap_or(kind.usual_size()))
    }

    fn sized(kind: DeskKind, size: Size) -> Self {
        Self {
            kind,
            half_width: f64::from(size.width) / 2.0,
            half_depth: f64::from(size.height) / 2.0,
        }
    }

    /// Draws the chair, the desk top, the items on it and the marks of all states.
    /// The style sheet shows only the marks of the current state. A desk whose state no script
    /// changes has that as `fixed`, and leaves out what stays hidden.
    pub(super) fn draw(self, features: &[&str], rotation: u16, fixed: Option<DeskState>) -> Html {
        let has_sign = !matches!(fixed, Some(DeskState::Free | DeskState::Taken));
        let turn = (rotation != 0).then(|| format!("rotate({rotation})"));
        let back = (rotation != 0).then(|| format!("rotate(-{rotation})"));
        let x = self.half_width;
        let y = self.half_depth;
        let is_desk = self.kind == DeskKind::Desk;

        html! {
            g transform=[turn] {
                rect.ring x=(Units(-x - 8.0)) y=(Units(-y - 8.0)) width=(Units(2.0 * x + 16.0))
                    height=(Units(2.0 * y + 16.0)) rx="20"
                {}

                @if is_desk {
                    rect.chair x="-24" y=(Units(-y - 36.0)) width="48" height="23" rx="11.5" {}
                }

                rect.top x=(Units(-x)) y=(Units(-y)) width=(Units(2.0 * x)) height=(Units(2.0 * y))
                    rx="13"
                {}
                @if is_desk && features.contains(&"monitor") {
                    path.thing d={ "M-22 " (Units(y - 10.0)) "h44" } {}
                }
                @if is_desk && features.contains(&"lamp") {
                    circle.thing cx=(Units(x - 14.0)) cy=(Units(y - 14.0)) r="5" {}
                }

                @if has_sign {
                    g.sign transform={ "translate(" (Units(x - 5.0)) " " (Units(5.0 - y)) ")" } {
                        g transform=[back] {
                            circle r="15" {}
                            path.tick d="M-6.5 .5l4.5 4.5L7-5" {}
                            path.cross d="M-5.5-5.5l11 11M5.5-5.5l-11 11" {}
                            path.clock d="M0-7.5V0l5 3.5" {}
                        }
                    }
                }
            }
        }
    }
}

/// A length in plan units. Most are whole, and an integer is written many times faster than a
/// float.
struct Units(f64);

impl ToHtml for Units {
    fn append_html_to(&self, output: &mut Output) {
        #[expect(clippy::cast_possible_truncation, reason = "it is compared below")]
        let whole = self.0 as i32;
        if f64::from(whole) == self.0 {
            output.push(whole);
        } else {
            output.push(self.0);
        }
    }
}

/// Whether a desk is turned by about a quarter or three quarters, so that its width runs down the
/// plan.
fn is_upright(desk: &Desk) -> bool {
    (desk.rotation_degrees + 45) / 90 % 2 == 1
}

/// The scale in which a desk is drawn, given that of its hall.
pub(super) fn scale_of(desk: &Desk, hall: f64) -> f64 {
    if desk.size.is_some() { 1.0 } else { hall }
}

/// How large desks of the usual size can be so that no two of them touch, at most their real size.
pub(super) fn table_scale<'a>(desks: impl Iterator<Item = &'a Desk>) -> f64 {
    let desks = desks.filter(|desk| desk.size.is_none());
    let desks: Vec<(&Desk, Shape)> = desks.map(|desk| (desk, Shape::of(desk))).collect();

    let mut scale = 1.0_f64;
    for (number, (one, own)) in desks.iter().enumerate() {
        for (other, others) in &desks[number + 1..] {
            let dx = f64::from(one.at.x.abs_diff(other.at.x));
            let dy = f64::from(one.at.y.abs_diff(other.at.y));
            let (along, across) = if is_upright(one) { (dy, dx) } else { (dx, dy) };
            let room = (along / (own.half_width + others.half_width + 8.0))
                .max(across / (own.half_depth + others.half_depth + 8.0));
            // Two overlapping desks must not shrink all others to nothing.
            scale = scale.min(room.max(0.2));
        }
    }
    scale
}

/// Returns the bounds of a desk with its chair: left, top, right, bottom.
pub(super) fn footprint(desk: &Desk, scale: f64) -> (f64, f64, f64, f64) {
    let x = f64::from(desk.at.x);
    let y = f64::from(desk.at.y);
    let shape = Shape::of(desk);
    let scale = scale_of(desk, scale);
    let side = shape.half_width * scale;
    let front = shape.half_depth * scale;

    let back = match shape.kind {
        DeskKind::Desk => front + CHAIR_DEPTH * scale,
        DeskKind::Room | DeskKind::Parking => front,
    };
    match (desk.rotation_degrees + 45) / 90 % 4 {
        0 => (x - side, y - back, x + side, y + front),
        1 => (x - front, y - side, x + back, y + side),
        2 => (x - side, y - front, x + side, y + back),
        _ => (x - back, y - side, x + front, y + side),
    }
}

/// A desk's label, in one or two lines and as large as its top allows. A room has its capacity
/// below.
pub(super) fn label(desk: &Desk) -> Html {
    let shape = Shape::of(desk);
    let mut width = 2.0 * shape.half_width;
    let mut height = 2.0 * shape.half_depth;
    if is_upright(desk) {
        std::mem::swap(&mut width, &mut height);
    }

    let capacity = if shape.kind == DeskKind::Room { desk.capacity.get() } else { None };
    let height = if capacity.is_some() { 0.6 * height } else { height };

    let largest = if shape.kind == DeskKind::Desk { 1.0 } else { 1.8 };
    let area = (0.92 * width, 0.8 * height);
    let (lines, scale) = fitted(desk.label.as_str(), area, largest);
    let scaled = |scale: f64| (scale != 1.0).then(|| format!("scale({scale:.2})"));

    html! {
        text.label transform=[scaled(scale)] {
            @match lines {
                (line, "") => (line),
                (first, second) => {
                    tspan x="0" y="-15" { (first) }
                    tspan x="0" y="15" { (second) }
                },
            }
        }
        @if let Some(capacity) = capacity {
            @let scale = fit(&["00000"], (area.0, 0.35 * height), 1.4);
            g.capacity transform=(format!("translate(0 {:.0}) scale({scale:.2})", 0.58 * height)) {
                path d="M-15-1a6 6 0 1 0 0-12 6 6 0 0 0 0 12zM-26 12a11 11 0 0 1 22 0z" {}
                text x="2" { (capacity) }
            }
        }
    }
}

/// A person's name, cut so that it does not reach the next desk.
pub(super) fn fitted_name(desk: &Desk, name: &str) -> String {
    let shape = Shape::of(desk);
    // The names of upright desks have room, because the style puts them at different heights.
    let is_narrow = is_upright(desk) && shape.kind != DeskKind::Desk;
    let half_width = if is_narrow { shape.half_depth } else { shape.half_width };

    // It may use the gap between two desks, and the reserve in the estimate of its width.
    let max_ems = 2.0 * (half_width + 8.0) * 1.15 / LABEL_SIZE;
    if name.chars().map(width_in_ems).sum::<f64>() <= max_ems {
        return name.to_owned();
    }

    let mut ems = width_in_ems('.') * 2.0;
    let start = name.chars().take_while(|letter| {
        ems += width_in_ems(*letter);
        ems <= max_ems
    });
    format!("{}…", start.collect::<String>().trim_end())
}

/// The lines in which a text is largest within an area, and their scale. The second line may be
/// empty.
fn fitted(text: &str, area: (f64, f64), largest: f64) -> ((&str, &str), f64) {
    let mut best = ((text, ""), fit(&[text], area, largest));
    for (at, _) in text.match_indices([' ', '-']) {
        let (first, second) = text.split_at(at + 1);
        let scale = fit(&[first, second], area, largest);
        // One line reads better, unless it is much smaller.
        let to_beat = if best.0.1.is_empty() { 1.25 } else { 1.0 };
        if scale > best.1 * to_beat {
            best = ((first, second), scale);
        }
    }
    best
}

/// The scale, up to `largest`, at which these lines fit an area.
fn fit(lines: &[&str], (width, height): (f64, f64), largest: f64) -> f64 {
    let ems = |line: &&str| line.chars().map(width_in_ems).sum::<f64>();
    let widest = lines.iter().map(ems).fold(0.0, f64::max) * LABEL_SIZE;
    let tall = lines.iter().map(|_| 1.1 * LABEL_SIZE).sum::<f64>();
    largest.min(width / widest).min(height / tall)
}

/// A generous estimate, since the reader's fonts are not known here.
fn width_in_ems(letter: char) -> f64 {
    match letter {
        ' ' | '.' | ',' | ':' | 'i' | 'j' | 'l' | 'I' => 0.36,
        '-' | 'f' | 'r' | 't' => 0.48,
        'm' | 'w' | 'ж' | 'м' | 'ф' | 'ш' | 'щ' | 'ы' | 'ю' => 0.98,
        'M' | 'W' | 'Ж' | 'М' | 'Ф' | 'Ш' | 'Щ' | 'Ы' | 'Ю' | '\u{1100}'.. => 1.2,
        _ if letter.is_uppercase() => 0.78,
        _ => 0.66,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::model::{DeskDraft, Point};
    use mesto_booking::values::{DeskId, HallId, SpaceId};

    fn desk(x: u16, y: u16, rotation_degrees: u16) -> Desk {
        let mut draft = DeskDraft::new("A-1".parse().expect("a label"), Point { x, y });
        draft.rotation_degrees = rotation_degrees;
        let place = (SpaceId::from_number(1), HallId::from_number(1));
        Desk::from_draft(DeskId::from_number(1), place, draft, None)
    }

    #[test]
    fn desks_shrink_until_they_do_not_touch() {
        let scale = |desks: &[Desk]| table_scale(desks.iter());
        assert!((scale(&[desk(0, 0, 0)]) - 1.0).abs() < 1e-9, "alone it is a real table");
        assert!((scale(&[desk(0, 0, 0), desk(150, 0, 0), desk(0, 110, 180)]) - 1.0).abs() < 1e-9);
        let close = scale(&[desk(0, 0, 0), desk(64, 0, 0)]);
        assert!((close - 0.5).abs() < 1e-9, "{close}");
        let upright = scale(&[desk(0, 0, 90), desk(40, 0, 90)]);
        assert!((upright - 0.5).abs() < 1e-9, "{upright}");
        assert!(scale(&[desk(0, 0, 0), desk(0, 0, 0)]) >= 0.2);
    }

    #[test]
    fn the_chair_turns_with_its_desk() {
        let bottom = |rotation| footprint(&desk(500, 500, rotation), 1.0).3;
        assert!(bottom(180) > bottom(0));
        let (left, _, right, _) = footprint(&desk(500, 500, 90), 1.0);
        assert!(right - 500.0 > 500.0 - left);
    }

    #[test]
    fn a_name_is_cut_to_the_width_of_its_desk() {
        assert_eq!(fitted_name(&desk(0, 0, 0), "Kate Kim"), "Kate Kim");
        assert_eq!(fitted_name(&desk(0, 0, 0), "Mohammed Wahid"), "Moham…");
        assert_eq!(fitted_name(&desk(0, 0, 90), "Kate Kim"), "Kate Kim");
    }

    #[test]
    fn a_long_label_shrinks_and_breaks_between_words() {
        let area = (110.0, 58.0);
        assert_eq!(fitted("A-12", area, 1.0), (("A-12", ""), 1.0));
        let (lines, scale) = fitted("Window seat north 12", area, 1.0);
        assert_eq!(lines, ("Window ", "seat north 12"));
        assert!((0.5..0.7).contains(&scale), "{scale}");
        assert!(fitted("ШШШШШШШШШШШШ", area, 1.0).1 < 0.3);
    }
}
