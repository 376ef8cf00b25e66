//! Draws the pictures of the large example's rooms: a table with its chairs, a window and a screen.

use std::io::Cursor;

use image::{ImageFormat, ImageResult, Rgb, RgbImage};

/// The pages crop a photo to three by two. An unoptimised node needs some time for each pixel.
const WIDTH: u16 = 640;
const HEIGHT: u16 = 426;
/// Where the wall meets the floor.
const FLOOR_Y: u16 = 270;

pub(super) type Colour = [u8; 3];

const WHITE: Colour = [250, 249, 245];
const INK: Colour = [48, 54, 62];
const WOOD: Colour = [196, 150, 104];
const FLOOR: Colour = [222, 204, 178];
const SKY: Colour = [200, 226, 240];
const SKYLINE: Colour = [166, 194, 212];
const LEAF: Colour = [74, 128, 92];
const LIGHT: Colour = [255, 226, 150];

struct Canvas(RgbImage);

/// The picture of a room as a PNG file.
pub(super) fn room(seats: u16, accent: Colour) -> ImageResult<Vec<u8>> {
    let wall = mixed(WHITE, accent, 0.16);
    let mut canvas = Canvas(RgbImage::from_pixel(WIDTH.into(), HEIGHT.into(), Rgb(wall)));
    canvas.shape((0, FLOOR_Y), (WIDTH, HEIGHT - FLOOR_Y), 0, FLOOR);
    canvas.shape((0, FLOOR_Y - 8), (WIDTH, 8), 0, WHITE);
    let rug = mixed(FLOOR, accent, 0.3);
    canvas.shape((60, 296), (WIDTH - 120, 90), 30, rug);

    canvas.window();
    canvas.screen(accent);
    canvas.lamp();
    canvas.plant();
    // The other half of the chairs would hide the table.
    canvas.table(seats / 2, accent);

    let mut file = Cursor::new(Vec::new());
    canvas.0.write_to(&mut file, ImageFormat::Png)?;
    Ok(file.into_inner())
}

impl Canvas {
    fn window(&mut self) {
        self.shape((48, 44), (200, 150), 6, WHITE);
        self.shape((56, 52), (184, 134), 0, SKY);
        self.shape((190, 66), (28, 28), 14, LIGHT);
        for (x, height) in [(56, 44), (90, 72), (124, 34), (158, 58), (206, 40)] {
            self.shape((x, 186 - height), (34, height), 0, SKYLINE);
        }
        self.shape((145, 52), (6, 134), 0, WHITE);
    }

    fn screen(&mut self, accent: Colour) {
        self.shape((388, 58), (184, 110), 8, INK);
        self.shape((394, 64), (172, 98), 3, WHITE);
        for (x, height) in [(414, 24), (442, 40), (470, 34), (498, 56), (526, 72)] {
            self.shape((x, 150 - height), (20, height), 3, accent);
        }
    }

    fn lamp(&mut self) {
        self.shape((319, 0), (2, 70), 0, INK);
        self.shape((309, 76), (22, 22), 11, LIGHT);
        self.shape((290, 66), (60, 20), 10, INK);
    }

    fn plant(&mut self) {
        for (x, y) in [(578, 214), (592, 190), (606, 222)] {
            self.shape((x, y), (16, 276 - y), 8, LEAF);
        }
        self.shape((578, 262), (44, 42), 8, WHITE);
    }

    fn table(&mut self, chairs: u16, accent: Colour) {
        const CHAIR_STEP: u16 = 70;
        let width = chairs * CHAIR_STEP + 50;
        let left = (WIDTH - width) / 2;

        for chair in 0..chairs {
            let x = left + 36 + chair * CHAIR_STEP;
            self.shape((x + 21, 270), (6, 36), 0, INK);
            self.shape((x + 4, 304), (40, 5), 2, INK);
            self.shape((x, 200), (48, 76), 14, accent);
        }

        for x in [left + 12, left + width - 20] {
            self.shape((x, 250), (8, 76), 2, INK);
        }
        self.shape((left, 242), (width, 14), 5, WOOD);
    }

    /// Fills a rectangle with round corners, whose edges are smoothed.
    fn shape(
        &mut self,
        (left, top): (u16, u16),
        (width, height): (u16, u16),
        radius: u16,
        colour: Colour,
    ) {
        for y in 0..height {
            let down = depth_in_corner(y, height, radius);
            for x in 0..width {
                let pixel = self.0.get_pixel_mut((left + x).into(), (top + y).into());
                if down == 0.0 {
                    pixel.0 = colour;
                    continue;
                }

                let from_centre = down.hypot(depth_in_corner(x, width, radius));
                let covered = (f32::from(radius) + 0.5 - from_centre).clamp(0.0, 1.0);
                pixel.0 = mixed(pixel.0, colour, covered);
            }
        }
    }
}

/// How far a pixel's middle lies beyond the straight part of a side.
fn depth_in_corner(position: u16, length: u16, radius: u16) -> f32 {
    let from_edge = position.min(length - 1 - position);
    (f32::from(radius) - f32::from(from_edge) - 0.5).max(0.0)
}

/// `share` of `over`, and the rest of `under`.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "it is between two bytes"
)]
fn mixed(under: Colour, over: Colour, share: f32) -> Colour {
    std::array::from_fn(|at| {
        (f32::from(under[at]) * (1.0 - share) + f32::from(over[at]) * share) as u8
    })
}
