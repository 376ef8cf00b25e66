//! The floor plan view: a hall drawn as SVG.
//!
//! A desk's state is shown by shape as well as colour: a free desk is outlined, a taken one is
//! hatched, the viewer's own has a tick, a blocked one a cross, and a partly free one a clock. Each
//! desk also gives its state as text. Without scripts, a desk that is on offer is a link to the
//! page that books it.
//!
//! Coordinates are the plan's own. The plan is drawn large enough to read, and scrolls; without
//! "Zoom in" it is fitted to the screen.

use maud::{Html, html};
use mesto_booking::model::{Desk, DeskKind, Hall, Wall};
use mesto_booking::values::Amenity;

use super::{
    DayView, DeskState,
    furniture::{Shape, footprint, label, scale_of, table_scale},
    offers::Offers,
    search::Search,
};
use crate::{branding::hall_image_url, shared::layout::icon};

/// The room around the plan, so that walls are drawn whole.
const MARGIN: i32 = 24;
/// Pixels of a plan unit on the smallest screen: a desk is then 24 pixels deep, and its label can
/// be read.
const LEAST_SCALE: f64 = 0.42;
/// The size of the smallest text, in plan units at a desk of the usual size.
const LABEL_UNITS: f64 = 27.0;
/// The width and height in pixels up to which a readable plan fits a desktop screen without zoom.
const FITS_PX: (i32, i32) = (800, 480);
/// The height in pixels from which a readable plan is enlarged to fill a phone's screen.
const FILLS_PX: i32 = 340;

/// A desk on a drawing.
pub(crate) struct DrawnDesk<'a> {
    pub(crate) desk: &'a Desk,
    pub(crate) state: DeskState,
    /// Its slots, a letter each, for the script that keeps the plan live.
    pub(crate) cells: String,
    /// The link that books the desk.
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
    /// The drawing's label.
    pub(crate) label: String,
    /// Whether desks can be chosen; else it is a picture.
    pub(crate) live: bool,
}

impl<'a> DayView<'a> {
    /// The hall as it is drawn, without links.
    pub(crate) fn drawing(&self, hall: &'a Hall) -> Drawing<'a> {
        let spots = self.desks().map(|(desk, cells)| DrawnDesk {
            desk,
            state: self.state(desk, cells),
            cells: self.cell_codes(desk, cells),
            link: None,
            when: None,
            description: self.describe(desk, cells),
            times: self.free_times(cells),
            person: self.name_on_plan(desk),
            dim: !self.fits(desk),
            selected: false,
        });
        Drawing {
            hall,
            spots: spots.collect(),
            label: self.ctx.locale.t_with("plan-label", &[("hall", hall.name.to_string().into())]),
            live: true,
        }
    }
}

/// Renders the plan, with what each desk offers.
pub(super) fn show(search: &Search<'_>) -> Html {
    let locale = &search.ctx.locale;
    let view = search.view();
    let Some(hall) = view.hall() else {
        return html! {};
    };

    let mut drawing = view.drawing(hall);
    for spot in &mut drawing.spots {
        if let Some(offer) = search.offers.at(spot.desk) {
            spot.link = Some(view.sheet_link(spot.desk, offer.time));
            spot.when = Some(offer.when.clone());
        }
    }
    let (width, height) = readable_size(&drawing, drawing.scale());
    let svg = draw_with(&drawing, |spot, scale| desk(&drawing, spot, scale, &search.offers));

    html! {
        div.plan-frame.large[width > FITS_PX.0 || height > FITS_PX.1].fills[height >= FILLS_PX] {
            input #zoom type="checkbox" checked aria-label=(locale.t("plan-zoom"))
                title=(locale.t("plan-zoom"));
            (icon("zoom"))
            div #plan data-zoom data-slots=(slot_names(&view, hall).to_string()) { (svg) }
        }
    }
}

/// The names of the slots by zone: for each zone with a slot length of its own, and under the empty
/// key for the space.
fn slot_names(view: &DayView<'_>, hall: &Hall) -> serde_json::Value {
    let locale = &view.ctx.locale;
    let grids = &view.day.grids;
    let slots = &view.day.slots[..view.day.slots_of_date];
    let zones = hall
        .zones
        .iter()
        .map(|zone| Some(zone.id))
        .filter(|zone| grids.slot_minutes(*zone) != grids.slot_minutes(None));

    let by_zone = zones.chain([None]).map(|zone| {
        let names = view.columns(zone).iter().map(|at| locale.minute(slots[*at].local_minute));
        let key = zone.map_or_default(|zone| zone.to_string());
        (key, names.collect::<serde_json::Value>())
    });
    serde_json::Value::Object(by_zone.collect())
}

/// How to read the plan.
pub(super) fn legend(view: &DayView<'_>) -> Html {
    let locale = &view.ctx.locale;
    let states =
        [DeskState::Free, DeskState::Partly, DeskState::Mine, DeskState::Taken, DeskState::Blocked];

    html! {
        div.plan-key {
            h2 { (locale.t_of("pick-title", view.kind(), &[])) }
            ul.legend {
                @for state in states {
                    li {
                        svg viewBox="-70 -48 140 96" aria-hidden="true"
                            class={ "desk " (state.name()) }
                        {
                            (Shape::usual(DeskKind::Desk).draw(&[], 0, Some(state)))
                        }
                        span { (view.state_label(state)) }
                    }
                }
            }
        }
    }
}

impl Drawing<'_> {
    fn scale(&self) -> f64 {
        table_scale(self.spots.iter().map(|spot| spot.desk))
    }
}

/// The width and height in pixels from which labels can be read.
fn readable_size(drawing: &Drawing<'_>, scale: f64) -> (i32, i32) {
    let plan = &drawing.hall.plan;
    #[expect(clippy::cast_possible_truncation, reason = "a plan's side is at most ten thousand")]
    let pixels =
        |side: u16| (f64::from(i32::from(side) + 2 * MARGIN) * LEAST_SCALE / scale.max(0.3)) as i32;
    (pixels(plan.width), pixels(plan.height))
}

/// Draws a hall with its furniture.
pub(crate) fn draw(drawing: &Drawing<'_>) -> Html {
    let offers = Offers::default();
    draw_with(drawing, |spot, scale| desk(drawing, spot, scale, &offers))
}

/// Draws each desk as a box with its label and its person, without furniture. It takes a quarter of
/// the bytes of [`draw`].
pub(crate) fn draw_names(drawing: &Drawing<'_>) -> Html {
    draw_with(drawing, |spot, scale| {
        let (left, top, right, bottom) = footprint(spot.desk, scale);
        let width = right - left;
        let height = bottom - top;

        // At the size at which the plan is readable, that is at least 11 pixels.
        let size =
            (width / 4.6).min(height / 2.6).min(48.0).max(LABEL_UNITS * scale.max(0.3)).ceil();
        let [x, y] = [f64::midpoint(left, right), f64::midpoint(top, bottom)].map(f64::round);

        html! {
            g class={ "box " (spot.state.name()) @if spot.dim { " dim" } } data-desk=(spot.desk.id)
                transform={ "translate(" (x) " " (y) ")" } font-size=(size)
            {
                @if !spot.description.is_empty() { title { (spot.description) } }
                rect x=((-width / 2.0).round()) y=((-height / 2.0).round()) width=(width.round())
                    height=(height.round())
                {}
                text.label dy=[spot.person.as_ref().map(|_| "-.6em")] { (spot.desk.label) }
                @if let Some(person) = &spot.person { text.person dy=".6em" { (person) } }
            }
        }
    })
}

/// Draws the floor, the zones, the walls and the labels of a hall. `desk` draws each desk, given
/// the hall's scale.
fn draw_with(drawing: &Drawing<'_>, desk: impl Fn(&DrawnDesk<'_>, f64) -> Html) -> Html {
    let plan = &drawing.hall.plan;
    let width = i32::from(plan.width);
    let height = i32::from(plan.height);
    let full_width = width + 2 * MARGIN;
    let full_height = height + 2 * MARGIN;
    let scale = drawing.scale();
    let least = readable_size(drawing, scale);
    let image = hall_image_url(drawing.hall);

    html! {
        svg.hall.with-image[image.is_some()] width=(least.0) height=(least.1)
            viewBox=(format!("{} {} {full_width} {full_height}", -MARGIN, -MARGIN))
            role=(if drawing.live { "group" } else { "img" }) aria-label=(drawing.label) {
            (definitions())
            rect.floor x="0" y="0" width=(width) height=(height) rx="10" {}
            @if let Some(url) = &image {
                g.floor-image {
                    rect width=(width) height=(height) rx="10" {}
                    image href=(url) width=(width) height=(height) {}
                }
            } @else {
                rect.grid x="0" y="0" width=(width) height=(height) rx="10" {}
            }

            (zones(drawing, scale))
            @for wall in &plan.walls { (line(wall)) }
            @for label in &plan.labels {
                (words_at(
                    i32::from(label.at.x),
                    i32::from(label.at.y),
                    width,
                    label.text.as_str(),
                    "place",
                ))
            }
            @for spot in &drawing.spots { (desk(spot, scale)) }
        }
    }
}

/// Words on the plan, kept inside it.
fn words_at(x: i32, y: i32, width: i32, text: &str, class: &str) -> Html {
    // Half the text's width, estimated at 16 units a letter.
    let half = i32::try_from(text.chars().count()).unwrap_or(0) * 8;
    let x = x.clamp(half.min(width / 2), (width - half).max(width / 2));
    html! { text class=(class) x=(x) y=(y) { (text) } }
}

fn definitions() -> Html {
    html! {
        defs {
            pattern #dots width="50" height="50" patternUnits="userSpaceOnUse" {
                circle cx="25" cy="25" r="2" {}
            }
            pattern #hatch width="12" height="12" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
            {
                rect width="12" height="12" {}
                path d="M0 0V12" {}
            }
        }
    }
}

fn line(wall: &Wall) -> Html {
    html! { line.wall x1=(wall.from.x) y1=(wall.from.y) x2=(wall.to.x) y2=(wall.to.y) {} }
}

/// The ground under each zone's desks, with its name.
fn zones(drawing: &Drawing<'_>, scale: f64) -> Html {
    let plan = &drawing.hall.plan;
    let width = f64::from(plan.width);
    let height = f64::from(plan.height);

    let areas = drawing.hall.zones.iter().enumerate().filter_map(|(number, zone)| {
        let own = drawing.spots.iter().filter(|spot| spot.desk.zone == Some(zone.id));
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
            @let x = (left - room).max(10.0);
            @let y = (top - room).max(10.0);
            @let x2 = (right + room).min(width - 10.0);
            @let y2 = (bottom + room + 26.0 * scale).min(height - 10.0);
            g class={ "zone z" (number % 5 + 1) } {
                rect x=(x) y=(y) width=(x2 - x) height=(y2 - y) rx="18" {}
                text x=(x + 16.0) y=(y2 - 11.0) { (zone.name) }
            }
        }
    }
}

fn desk(drawing: &Drawing<'_>, spot: &DrawnDesk<'_>, scale: f64, offers: &Offers) -> Html {
    let desk = spot.desk;
    let rotation = desk.rotation_degrees;
    let scale = scale_of(desk, scale);

    let mut class = format!("desk {}", spot.state.name());
    if let Some(kind) = desk.kind.get() {
        class = format!("{class} {}", kind.name());
    }
    if spot.dim {
        class.push_str(" dim");
    }
    if spot.selected {
        class.push_str(" chosen");
    }

    let place = if (scale - 1.0).abs() < f64::EPSILON {
        format!("translate({} {})", desk.at.x, desk.at.y)
    } else {
        format!("translate({} {}) scale({scale:.3})", desk.at.x, desk.at.y)
    };
    let features: Vec<&str> = desk.features.iter().map(Amenity::as_str).collect();
    let inner = html! {
        (Shape::of(desk).draw(&features, rotation, (!drawing.live).then_some(spot.state)))
        (label(desk))
        @if let Some(person) = &spot.person { text.person { (person) } }
    };

    if !drawing.live {
        return html! { g class=(class) transform=(place) { (inner) } };
    }

    let link = if spot.dim { None } else { spot.link.as_deref() };
    let role = link.is_none().then_some("img");
    html! {
        a class=(class) transform=(place) id=(desk.id) href=[link] role=[role]
            aria-label=(spot.description) data-kind=[desk.kind.map(DeskKind::name)]
            data-zone=[desk.zone.map(|zone| zone.to_string())] data-features=(features.join(","))
            data-cells=(spot.cells) data-times=(spot.times) data-link=[spot.link.as_deref()]
            data-when=[spot.when.as_deref()] data-refusal=[offers.refusal_at(desk)]
            data-uses=[offers.at(desk).and_then(|offer| offer.uses.as_deref())]
            data-price=[offers.at(desk).and_then(|offer| offer.price.as_deref())]
            data-amount=[offers.at(desk).and_then(|offer| offer.max_amount.as_deref())]
        {
            (inner)
        }
    }
}
