//! Line charts as SVG: both axes logarithmic, a legend at the side, readable on a light page and on a dark one.

use std::fmt::Write as _;

const WIDTH: f64 = 820.0;
const HEIGHT: f64 = 400.0;
const LEFT: f64 = 70.0;
const RIGHT: f64 = 240.0;
const TOP: f64 = 44.0;
const BOTTOM: f64 = 48.0;
/// Distinct also for those who see few colours (after Okabe and Ito); the second is for dark pages.
const COLOURS: [(&str, &str); 8] = [
    ("#b3261e", "#ff8a80"),
    ("#0072b2", "#56b4e9"),
    ("#5e3c99", "#c2a5f7"),
    ("#8f5a00", "#e69f00"),
    ("#006d50", "#2fc99d"),
    ("#a0357a", "#f29ad0"),
    ("#555555", "#bbbbbb"),
    ("#3d6b00", "#a6d854"),
];
const DASHES: [&str; 4] = ["", "7 4", "2 3", "9 3 2 3"];

/// A chart over the number of clients.
#[derive(Debug)]
pub(super) struct Chart {
    pub(super) title: String,
    /// The numbers of clients, in order; they are spaced evenly.
    pub(super) across: Vec<u32>,
    pub(super) series: Vec<Series>,
}

/// One line.
#[derive(Debug)]
pub(super) struct Series {
    pub(super) name: String,
    pub(super) points: Vec<(u32, f64)>,
}

impl Chart {
    /// Renders the whole image. Values that are not above 0 cannot be plotted and are omitted.
    pub(super) fn to_svg(&self) -> String {
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" role=\"img\" \
             font-family=\"system-ui, sans-serif\" font-size=\"13\">\n<title>{}</title>\n",
            escape(&self.title)
        );
        svg.push_str(&style());
        put(
            &mut svg,
            "<rect class=\"page\" width=\"100%\" height=\"100%\" rx=\"6\"/>",
        );
        let title = escape(&self.title);
        put(
            &mut svg,
            &format!("<text x=\"{LEFT}\" y=\"26\" font-size=\"15\">{title}</text>"),
        );
        let scale = Scale::of(self.values());
        self.grid(&mut svg, &scale);
        for (number, series) in self.series.iter().enumerate() {
            self.line(&mut svg, &scale, number, series);
            legend(&mut svg, number, &series.name);
        }
        svg.push_str("</svg>\n");
        svg
    }

    fn values(&self) -> impl Iterator<Item = f64> {
        let points = self.series.iter().flat_map(|series| &series.points);
        points.map(|point| point.1).filter(|value| *value > 0.0)
    }

    fn x(&self, clients: u32) -> Option<f64> {
        let at = self.across.iter().position(|one| *one == clients)?;
        let steps = self.across.len().max(2) - 1;
        Some(LEFT + 16.0 + (WIDTH - LEFT - RIGHT - 32.0) * small(at) / small(steps))
    }

    fn grid(&self, svg: &mut String, scale: &Scale) {
        let (right, bottom) = (WIDTH - RIGHT, HEIGHT - BOTTOM);
        for tick in scale.ticks() {
            let y = scale.y(tick);
            put(
                svg,
                &format!(
                    "<line class=\"grid\" x1=\"{LEFT}\" x2=\"{right}\" y1=\"{y:.1}\" y2=\"{y:.1}\"/>"
                ),
            );
            let (x, y, tick) = (LEFT - 8.0, y + 4.0, number(tick));
            put(
                svg,
                &format!("<text x=\"{x}\" y=\"{y:.1}\" text-anchor=\"end\">{tick}</text>"),
            );
        }
        for clients in &self.across {
            let (x, y) = (self.x(*clients).unwrap_or(LEFT), bottom + 20.0);
            let clients = number(f64::from(*clients));
            put(
                svg,
                &format!("<text x=\"{x:.1}\" y=\"{y}\" text-anchor=\"middle\">{clients}</text>"),
            );
        }
        let (x, y) = ((LEFT + right) / 2.0, bottom + 38.0);
        put(
            svg,
            &format!("<text x=\"{x}\" y=\"{y}\" text-anchor=\"middle\">clients</text>"),
        );
    }

    fn line(&self, svg: &mut String, scale: &Scale, number: usize, series: &Series) {
        let places: Vec<(f64, f64)> = series
            .points
            .iter()
            .filter(|point| point.1 > 0.0)
            .filter_map(|point| Some((self.x(point.0)?, scale.y(point.1))))
            .collect();
        let path: Vec<String> = places
            .iter()
            .map(|(x, y)| format!("{x:.1},{y:.1}"))
            .collect();
        put(
            svg,
            &format!(
                "<polyline class=\"line c{}\" stroke-dasharray=\"{}\" points=\"{}\"/>",
                number % COLOURS.len(),
                DASHES[number % DASHES.len()],
                path.join(" ")
            ),
        );
        for (x, y) in places {
            let colour = number % COLOURS.len();
            put(
                svg,
                &format!("<circle class=\"dot c{colour}\" cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"3.5\"/>"),
            );
        }
    }
}

fn legend(svg: &mut String, number: usize, name: &str) {
    let (x, y) = (WIDTH - RIGHT + 16.0, TOP + 16.0 + 24.0 * small(number));
    put(
        svg,
        &format!(
            "<line class=\"line c{}\" stroke-dasharray=\"{}\" x1=\"{x}\" x2=\"{}\" y1=\"{y}\" y2=\"{y}\"/>\
             <text x=\"{}\" y=\"{}\">{}</text>",
            number % COLOURS.len(),
            DASHES[number % DASHES.len()],
            x + 28.0,
            x + 36.0,
            y + 4.0,
            escape(name)
        ),
    );
}

fn style() -> String {
    let mut light = String::from(
        ".page{fill:#ffffff}text{fill:#1f2328}.grid{stroke:#d1d9e0}.line{fill:none;stroke-width:2.2}",
    );
    let mut dark = String::from(".page{fill:#0d1117}text{fill:#e6edf3}.grid{stroke:#30363d}");
    for (number, (on_light, on_dark)) in COLOURS.iter().enumerate() {
        for (text, colour) in [(&mut light, on_light), (&mut dark, on_dark)] {
            put_same_line(
                text,
                &format!(".line.c{number}{{stroke:{colour}}}.dot.c{number}{{fill:{colour}}}"),
            );
        }
    }
    format!("<style>{light}@media (prefers-color-scheme: dark){{{dark}}}</style>\n")
}

/// A logarithmic scale that ends at ticks.
#[derive(Debug)]
struct Scale {
    low: f64,
    high: f64,
}

impl Scale {
    fn of(values: impl Iterator<Item = f64>) -> Self {
        let (mut low, mut high) = (f64::INFINITY, 0.0_f64);
        for value in values {
            low = low.min(value);
            high = high.max(value);
        }
        if high <= 0.0 {
            return Self {
                low: 1.0,
                high: 10.0,
            };
        }
        let low = steps(low)
            .into_iter()
            .rev()
            .find(|step| *step <= low)
            .unwrap_or(low);
        let high = steps(high)
            .into_iter()
            .find(|step| *step > high)
            .unwrap_or(high);
        Self { low, high }
    }

    fn y(&self, value: f64) -> f64 {
        let share = (value / self.low).ln() / (self.high / self.low).ln();
        HEIGHT - BOTTOM - share * (HEIGHT - TOP - BOTTOM)
    }

    /// 1, 2 and 5 times the powers of ten within the scale; the powers alone where that would be many.
    fn ticks(&self) -> Vec<f64> {
        let decades = (self.high / self.low).log10();
        let mut ticks = Vec::new();
        let mut power = 10_f64.powf(self.low.log10().floor());
        while power <= self.high * 1.001 {
            for times in [1.0, 2.0, 5.0] {
                let tick = power * times;
                let within = tick >= self.low * 0.999 && tick <= self.high * 1.001;
                if within && (decades < 3.5 || times < 1.5) {
                    ticks.push(tick);
                }
            }
            power *= 10.0;
        }
        ticks
    }
}

/// 1, 2, 5 and 10 times the power of ten below a value.
fn steps(value: f64) -> [f64; 4] {
    let power = 10_f64.powf(value.log10().floor());
    [power, power * 2.0, power * 5.0, power * 10.0]
}

/// As people write it: thousands apart, no more digits than say something.
pub(super) fn number(value: f64) -> String {
    let places = match value.abs() {
        0.0 => 0,
        size if size < 0.1 => 3,
        size if size < 1.0 => 2,
        size if size < 10.0 && value.fract() != 0.0 => 1,
        _ => 0,
    };
    let text = format!("{value:.places$}");
    if places > 0 {
        return text;
    }
    let mut grouped = String::new();
    for (at, digit) in text.chars().enumerate() {
        if at > 0 && (text.len() - at).is_multiple_of(3) && digit != '-' {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}

fn put(text: &mut String, line: &str) {
    put_same_line(text, line);
    text.push('\n');
}

fn put_same_line(text: &mut String, part: &str) {
    // Writing into a text does not fail.
    let _ = text.write_str(part);
}

#[expect(clippy::cast_precision_loss, reason = "a handful of lines and steps")]
fn small(count: usize) -> f64 {
    count as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_as_people_write_them() {
        for (value, expected) in [
            (0.0, "0"),
            (0.05, "0.050"),
            (0.2, "0.20"),
            (1.0, "1"),
            (2.5, "2.5"),
            (999.4, "999"),
            (1_000.0, "1,000"),
            (1_234_567.0, "1,234,567"),
        ] {
            assert_eq!(number(value), expected);
        }
    }

    #[test]
    fn a_scale_holds_all_values_and_ends_at_ticks() {
        for values in [
            vec![0.03, 7.0],
            vec![640.0, 90_000.0],
            vec![5.0],
            vec![1.0, 9e7],
        ] {
            let scale = Scale::of(values.iter().copied());
            for value in &values {
                let y = scale.y(*value);
                assert!(
                    (TOP..=HEIGHT - BOTTOM).contains(&y),
                    "{value} of {values:?}"
                );
            }
            let ticks = scale.ticks();
            assert!((2..=12).contains(&ticks.len()), "{ticks:?} for {values:?}");
        }
        assert!(Scale::of(std::iter::empty()).ticks().len() > 1);
    }

    #[test]
    fn a_chart_is_well_formed_and_knows_dark_pages() {
        let chart = Chart {
            title: "a < b & c".to_owned(),
            across: vec![1, 64],
            series: vec![
                Series {
                    name: "one".to_owned(),
                    points: vec![(1, 10.0), (64, 500.0), (999, 3.0)],
                },
                Series {
                    name: "none".to_owned(),
                    points: vec![(1, 0.0)],
                },
            ],
        };
        let svg = chart.to_svg();
        assert!(svg.contains("a &lt; b &amp; c") && svg.contains("prefers-color-scheme: dark"));
        assert_eq!(svg.matches("<circle").count(), 2, "{svg}");
        for element in ["svg", "style", "title", "text"] {
            let opened = svg.matches(&format!("<{element}")).count();
            assert_eq!(
                opened,
                svg.matches(&format!("</{element}>")).count(),
                "{element}"
            );
        }
        assert!(!svg.contains("NaN") && !svg.contains("inf"));
    }

    #[test]
    fn a_chart_of_nothing_is_still_a_chart() {
        let chart = Chart {
            title: String::new(),
            across: Vec::new(),
            series: Vec::new(),
        };
        assert!(!chart.to_svg().contains("NaN"));
    }
}
