//! The floor plan view: a hall drawn as SVG.
//!
//! What a desk is, is drawn and not only coloured: at a free one stands an empty chair; at a taken one somebody sits and
//! the top is hatched; one's own has a tick; a blocked one is crossed out; one that is free for a part of the time has a
//! clock. Each desk says the same in words. Without scripts a desk that can be had is a link to the page that books it.
//!
//! Coordinates are the plan's own. Desks are as large as the closest two of the hall allow, up to a real table.

use maud::{Markup, html};
use mesto_booking::{
    spaces::layout::{Desk, Hall, Wall},
    text::Amenity,
};

use super::{DeskState, View};
use crate::shared::{layout::icon, links};

/// Half a table: 120 by 72 centimetres, where a plan unit is one.
const HALF_WIDTH: f64 = 60.0;
const HALF_DEPTH: f64 = 36.0;
/// From the middle of a desk to the far edge of its chair.
const REACH: f64 = 86.0;
/// The room around the plan, so that walls are drawn whole.
const MARGIN: i32 = 24;
/// Pixels of a plan unit on the smallest screen: a desk is then 24 pixels deep, and its label can be read.
const LEAST_SCALE: f64 = 0.42;

/// A desk on a drawing.
pub(crate) struct DrawnDesk<'a> {
    pub(crate) desk: &'a Desk,
    pub(crate) state: DeskState,
    /// Its slots, a letter each, for the script that keeps the plan live.
    pub(crate) cells: String,
    /// Where it can be booked.
    pub(crate) link: Option<String>,
    /// For when, in words.
    pub(crate) when: Option<String>,
    /// The desk in a sentence.
    pub(crate) description: String,
    /// When it is free that day.
    pub(crate) times: String,
    /// The name that is written at it.
    pub(crate) person: Option<String>,
    /// Whether the filter leaves it out.
    pub(crate) dim: bool,
    /// Whether it is the one that the page is about.
    pub(crate) selected: bool,
}

/// A hall to be drawn.
pub(crate) struct Drawing<'a> {
    pub(crate) hall: &'a Hall,
    pub(crate) spots: Vec<DrawnDesk<'a>>,
    /// What the drawing is called.
    pub(crate) label: String,
    /// Whether desks can be chosen; else it is a picture.
    pub(crate) live: bool,
}

impl<'a> View<'a> {
    /// The hall as it is drawn.
    pub(crate) fn drawing(&self, hall: &'a Hall) -> Drawing<'a> {
        let spots = self.desks().map(|(desk, cells)| DrawnDesk {
            desk,
            state: self.state(desk, cells),
            cells: self.cell_codes(cells),
            link: self.book_link(desk, cells),
            when: self.bookable_span(cells),
            description: self.describe(desk, cells),
            times: self.free_times(cells),
            person: self.name_on_plan(desk),
            dim: !self.fits(desk),
            selected: false,
        });
        Drawing {
            hall,
            spots: spots.collect(),
            label: self
                .ctx
                .locale
                .t_with("plan-label", &[("hall", hall.name.to_string().into())]),
            live: true,
        }
    }
}

/// The plan with what goes beside it.
pub(super) fn show(view: &View<'_>) -> Markup {
    let locale = &view.ctx.locale;
    let Some(hall) = view.hall() else {
        return html! { p.lead { (locale.t("no-halls")) } };
    };
    let slots: Vec<String> = view
        .shown_slots()
        .iter()
        .map(|slot| locale.minute(slot.local_minute))
        .collect();
    html! {
        div.plan-and-desk {
            div.plan #plan data-slots=(slots.join("|")) { (draw(&view.drawing(hall))) }
            aside.desk-card #desk aria-label=(locale.t("desk-card")) {
                div #desk-none {
                    h2 { (locale.t("pick-title")) }
                    p { (locale.t("pick-why")) }
                    (legend(view))
                }
                (card(view))
            }
        }
    }
}

/// How to read the plan.
fn legend(view: &View<'_>) -> Markup {
    let states = [
        DeskState::Free,
        DeskState::Partly,
        DeskState::Mine,
        DeskState::Taken,
        DeskState::Blocked,
    ];
    html! {
        ul.legend {
            @for state in states {
                li {
                    svg viewBox="-78 -98 156 148" aria-hidden="true" class={ "desk " (state.name()) } { (furniture(&[], 0)) }
                    span { (view.state_label(state)) }
                }
            }
        }
    }
}

/// What is said of the desk that was picked. A script fills it; without one nobody sees it.
fn card(view: &View<'_>) -> Markup {
    let locale = &view.ctx.locale;
    let Some(chosen) = view.chosen else {
        return html! {};
    };
    let (action, verb) = match view.params.moving {
        Some(booking) => (format!("/bookings/{booking}/move"), "move-here"),
        None => ("/bookings".to_owned(), "book"),
    };
    html! {
        div #desk-some hidden data-from=(links::instant(chosen.from)) data-to=(links::instant(chosen.to)) {
            p.eyebrow #desk-state {}
            h2 { span #desk-label {} }
            p #desk-why {}
            p.fine #desk-place {}
            ul.feature-list #desk-features {}
            div.daybar #desk-bar aria-hidden="true" {}
            p.fine { span #desk-times-word { (locale.t("free-times")) } " " span #desk-times data-none=(if view.day.opens.is_some() { locale.t("free-not-yet") } else { locale.t("free-never") }) {} }
            @if view.ctx.caller().is_some() {
                form #desk-form method="post" action=(action) data-send {
                    (view.ctx.hidden_fields())
                    input type="hidden" name="desk" value="";
                    input type="hidden" name="starts_at" value=(links::instant(chosen.from));
                    input type="hidden" name="ends_at" value=(links::instant(chosen.to));
                    @if let Some(moving) = view.moving {
                        input type="hidden" name="version" value=(moving.shown.details.booking.version);
                    }
                    button.main { (icon("check")) span { (locale.t(verb)) " " b #desk-when {} } }
                }
            } @else {
                p { a.button.main #desk-link href="/sign-in" { (locale.t("sign-in-to-book")) } }
            }
            @if view.moving.is_none() {
                p.links { a #desk-wait href="#" { (locale.t("wait-title")) } a #desk-again href="#" { (locale.t("series-title")) } }
            }
        }
    }
}

pub(crate) fn draw(drawing: &Drawing<'_>) -> Markup {
    let plan = &drawing.hall.plan;
    let (width, height) = (i32::from(plan.width), i32::from(plan.height));
    let (full_width, full_height) = (width + 2 * MARGIN, height + 2 * MARGIN);
    let scale = table_scale(drawing.spots.iter().map(|spot| spot.desk));
    #[expect(
        clippy::cast_possible_truncation,
        reason = "a plan's side is at most ten thousand"
    )]
    let least = (f64::from(full_width) * LEAST_SCALE / scale.max(0.3)) as i32;
    html! {
        svg.hall width=(least) height=(least * full_height / full_width)
            viewBox=(format!("{} {} {full_width} {full_height}", -MARGIN, -MARGIN))
            role=(if drawing.live { "group" } else { "img" }) aria-label=(drawing.label) {
            (definitions())
            rect.floor x="0" y="0" width=(width) height=(height) rx="10" {}
            rect.grid x="0" y="0" width=(width) height=(height) rx="10" {}
            (zones(drawing, scale))
            @for wall in &plan.walls { (line(wall)) }
            @for label in &plan.labels {
                (words_at(i32::from(label.at.x), i32::from(label.at.y), width, label.text.as_str(), "place"))
            }
            @for spot in &drawing.spots { (desk(drawing, spot, scale)) }
        }
    }
}

/// Words on the plan, kept inside it.
fn words_at(x: i32, y: i32, width: i32, text: &str, class: &str) -> Markup {
    // Twelve units a letter, roughly, at the size that the style gives.
    let half = i32::try_from(text.chars().count()).unwrap_or(0) * 8;
    let x = x.clamp(half.min(width / 2), (width - half).max(width / 2));
    html! { text class=(class) x=(x) y=(y) { (text) } }
}

fn definitions() -> Markup {
    html! {
        defs {
            pattern #dots width="50" height="50" patternUnits="userSpaceOnUse" { circle cx="25" cy="25" r="2" {} }
            pattern #hatch width="12" height="12" patternUnits="userSpaceOnUse" patternTransform="rotate(45)" {
                rect width="12" height="12" {} path d="M0 0V12" {}
            }
            pattern #half width="12" height="12" patternUnits="userSpaceOnUse" patternTransform="rotate(45)" {
                rect width="12" height="12" {} path d="M0 0V12" {}
            }
        }
    }
}

fn line(wall: &Wall) -> Markup {
    html! { line.wall x1=(wall.from.x) y1=(wall.from.y) x2=(wall.to.x) y2=(wall.to.y) {} }
}

/// The ground under each zone's desks, with its name.
fn zones(drawing: &Drawing<'_>, scale: f64) -> Markup {
    let plan = &drawing.hall.plan;
    let (width, height) = (f64::from(plan.width), f64::from(plan.height));
    let areas = drawing
        .hall
        .zones
        .iter()
        .enumerate()
        .filter_map(|(number, zone)| {
            let own = drawing
                .spots
                .iter()
                .filter(|spot| spot.desk.zone == Some(zone.id));
            let mut area: Option<(f64, f64, f64, f64)> = None;
            for spot in own {
                let (left, top, right, bottom) = footprint(spot.desk, scale);
                area = Some(match area {
                    None => (left, top, right, bottom),
                    Some((l, t, r, b)) => (l.min(left), t.min(top), r.max(right), b.max(bottom)),
                });
            }
            area.map(|area| (number, zone, area))
        });
    html! {
        @for (number, zone, (left, top, right, bottom)) in areas {
            @let room = 14.0 * scale;
            @let (x, y) = ((left - room).max(10.0), (top - room).max(10.0));
            @let (x2, y2) = ((right + room).min(width - 10.0), (bottom + room + 26.0 * scale).min(height - 10.0));
            g class={ "zone z" (number % 5 + 1) } {
                rect x=(x) y=(y) width=(x2 - x) height=(y2 - y) rx="18" {}
                text x=(x + 16.0) y=(y2 - 11.0) { (zone.name) }
            }
        }
    }
}

/// What a desk with its chair covers: left, top, right, bottom.
fn footprint(desk: &Desk, scale: f64) -> (f64, f64, f64, f64) {
    let (x, y) = (f64::from(desk.at.x), f64::from(desk.at.y));
    let (side, front, back) = (HALF_WIDTH * scale, HALF_DEPTH * scale, REACH * scale);
    match (desk.rotation_degrees + 45) / 90 % 4 {
        0 => (x - side, y - back, x + side, y + front),
        1 => (x - front, y - side, x + back, y + side),
        2 => (x - side, y - front, x + side, y + back),
        _ => (x - back, y - side, x + front, y + side),
    }
}

/// How large desks can be so that no two of them touch, at most a real table.
fn table_scale<'a>(desks: impl Iterator<Item = &'a Desk>) -> f64 {
    let desks: Vec<&Desk> = desks.collect();
    let mut scale = 1.0_f64;
    for (number, one) in desks.iter().enumerate() {
        for other in &desks[number + 1..] {
            let dx = f64::from(one.at.x.abs_diff(other.at.x));
            let dy = f64::from(one.at.y.abs_diff(other.at.y));
            let upright = (one.rotation_degrees + 45) / 90 % 2 == 1;
            let (along, across) = if upright { (dy, dx) } else { (dx, dy) };
            let room = (along / (2.0 * HALF_WIDTH + 8.0)).max(across / (2.0 * HALF_DEPTH + 8.0));
            // Two that stand on one another do not make all others vanish.
            scale = scale.min(room.max(0.2));
        }
    }
    scale
}

fn desk(drawing: &Drawing<'_>, spot: &DrawnDesk<'_>, scale: f64) -> Markup {
    let desk = spot.desk;
    let rotation = desk.rotation_degrees;
    let mut class = format!("desk {}", spot.state.name());
    for (word, holds) in [(" dim", spot.dim), (" chosen", spot.selected)] {
        if holds {
            class.push_str(word);
        }
    }
    let place = if (scale - 1.0).abs() < f64::EPSILON {
        format!("translate({} {})", desk.at.x, desk.at.y)
    } else {
        format!("translate({} {}) scale({scale:.3})", desk.at.x, desk.at.y)
    };
    let features: Vec<&str> = desk.features.iter().map(Amenity::as_str).collect();
    let inner = html! {
        (furniture(&features, rotation))
        text.label { (desk.label) }
        @if let Some(person) = &spot.person { text.person { (person) } }
    };
    if !drawing.live {
        return html! { g class=(class) transform=(place) { (inner) } };
    }
    let link = spot.link.as_deref().filter(|_| !spot.dim);
    let role = link.is_none().then_some("img");
    html! {
        a class=(class) transform=(place) id=(desk.id) href=[link] role=[role] aria-label=(spot.description)
            data-zone=[desk.zone.map(|zone| zone.to_string())] data-features=(features.join(" "))
            data-cells=(spot.cells) data-times=(spot.times) data-link=[spot.link.as_deref()] data-when=[spot.when.as_deref()] {
            (inner)
        }
    }
}

/// Chair, whoever sits on it, table, what stands on that, and the signs of all states: the style shows those of its own.
fn furniture(features: &[&str], rotation: u16) -> Markup {
    let turn = (rotation != 0).then(|| format!("rotate({rotation})"));
    let back = (rotation != 0).then(|| format!("rotate(-{rotation})"));
    html! {
        g transform=[turn] {
            rect.ring x="-68" y="-44" width="136" height="88" rx="16" {}
            path.chair d="M-24-50h48v-12a16 16 0 0 0-16-16h-16a16 16 0 0 0-16 16z" {}
            g.sitting { ellipse cx="0" cy="-62" rx="30" ry="15" {} circle cx="0" cy="-56" r="13.5" {} }
            rect.top x="-60" y="-36" width="120" height="72" rx="10" {}
            @if features.contains(&"monitor") { path.thing d="M-22 26h44" {} }
            @if features.contains(&"lamp") { circle.thing cx="46" cy="22" r="5" {} }
            g.sign transform="translate(46 -24)" { g transform=[back] {
                circle r="15" {}
                path.tick d="M-6.5 .5l4.5 4.5L7-5" {}
                path.cross d="M-5.5-5.5l11 11M5.5-5.5l-11 11" {}
                path.clock d="M0-7.5V0l5 3.5" {}
            } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mesto_booking::{
        ids::{DeskId, HallId, SpaceId},
        spaces::layout::Point,
    };

    fn desk(x: u16, y: u16, rotation_degrees: u16) -> Desk {
        Desk {
            assignment: Default::default(),
            id: DeskId::from_number(1),
            space: SpaceId::from_number(1),
            hall: HallId::from_number(1),
            zone: None,
            label: "A-1".parse().expect("a label"),
            at: Point { x, y },
            rotation_degrees,
            features: Vec::new(),
            kind: Default::default(),
            capacity: Default::default(),
            size: Default::default(),
            active: true,
            version: 1,
            archived: mesto_booking::format::Added(None),
        }
    }

    #[test]
    fn desks_shrink_until_they_do_not_touch() {
        let scale = |desks: &[Desk]| table_scale(desks.iter());
        assert!(
            (scale(&[desk(0, 0, 0)]) - 1.0).abs() < 1e-9,
            "alone it is a real table"
        );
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
}
