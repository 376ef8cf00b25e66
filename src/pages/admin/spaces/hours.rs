//! The form of a space's opening hours: a switch and times for each weekday.
//!
//! "Break" and "Copy" send the form and get it back unsaved, so they work without scripts.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_api::spaces::wire::{DayHours, Period, parse_minute, show_hours};
use mesto_booking::values::{DAY_MINUTES, MAX_OPENINGS_PER_DAY};

use super::{tabs::SpaceView, typed_hours};
use crate::{
    admin::inputs::DAYS,
    shared::{context::PageContext, field::Field, form::Form, layout::icon},
};

pub(super) const PART: &str = "hours";
/// The name of the buttons that rearrange the form. `send.js` keeps the page's place for it.
pub(super) const REARRANGE: &str = "apply";

/// When a period opens and closes, in minutes after midnight.
type Times = [u16; 2];

const HOUR: u16 = 60;
/// The minutes between the times that are offered.
const STEP: u16 = 15;
/// The hours that a closed day gets when it is switched on.
const USUAL_DAY: Times = [8 * HOUR, 20 * HOUR];
const LUNCH: Times = [12 * HOUR, 13 * HOUR];

pub(super) fn card(view: &SpaceView<'_>) -> Html {
    let locale = &view.ctx.locale;
    let details = &view.whole.space.details;
    let stored = show_hours(&details.opening_hours);
    let city = [("city", locale.city(&details.time_zone).into())];

    let content = html! {
        // Enter presses a form's first button, which must be the one that saves.
        button.vh tabindex="-1" aria-hidden="true" { (locale.t("save")) }
        div.card-head {
            h2 { (locale.t("space-hours")) }
            button.plain name=(REARRANGE) value="copy" { (locale.t("hours-copy")) }
        }
        div {
            @for (number, day) in DAYS.iter().enumerate() {
                (weekday(view, number, &typed_hours::show(stored.get(*day))))
            }
        }
        div.card-foot {
            button.main { (locale.t("hours-save")) }
            @if view.returned(PART).is_some() {
                span.tag.waiting #unsaved role="status" { (locale.t("hours-unsaved")) }
            }
            p.fine { (locale.t_with("hours-hint", &city)) }
        }
    };

    html! { section.card #hours { (view.form(PART, &content)) } }
}

/// Renders the row of a weekday, whose saved hours are the text `stored`.
fn weekday(view: &SpaceView<'_>, number: usize, stored: &str) -> Html {
    let ctx = view.ctx;
    let locale = &ctx.locale;
    let draft = view.draft(PART);
    let day = DAYS[number];
    let name = typed_hours::field(day);
    let label = locale.t(&format!("weekday-{}", number + 1));

    let mut periods = periods_of(&draft.value(&name, stored));
    let is_open = !periods.is_empty();
    if !is_open {
        periods.push(USUAL_DAY);
    }

    // The button that was pressed may be gone, so the focus returns to its day.
    let pressed = view.returned(PART).map(|returned| returned.form.text(REARRANGE));
    let has_focus = pressed.is_some_and(|button| button.split('/').nth(1) == Some(day));
    let switch = Field::checkbox(&switch_name(day), &label, is_open)
        .attribute("role", "switch")
        .flag("autofocus", has_focus);

    let row = html! {
        (switch.show(ctx, None))
        span.closed { (locale.t("hours-closed")) }
        div.periods {
            @for index in 0..periods.len() { (period(ctx, day, &periods, index)) }
        }
        (draft.shown(&name, [stored]))
    };

    Field::group(&name, label, row)
        .hide_label()
        .class("weekday")
        .hint(draft.clash(&name, stored, stored))
        .show(ctx, draft.problem())
}

/// Renders one period of a day. The first offers a break, and each later one to remove its own.
fn period(ctx: &PageContext, day: &str, periods: &[Times], index: usize) -> Html {
    let locale = &ctx.locale;
    let [opens, closes] = periods[index];
    let [opens_name, closes_name] = time_names(day, index);
    let opening_times = (0..DAY_MINUTES).step_by(STEP.into());
    let closing_times = (STEP..=DAY_MINUTES).step_by(STEP.into());

    html! {
        div.period {
            (time_field(ctx, &opens_name, "space-opens", opening_times, opens))
            span aria-hidden="true" { "–" }
            (time_field(ctx, &closes_name, "space-closes", closing_times, closes))

            @if index > 0 {
                @let label = locale.t("hours-break-remove");
                button.plain name=(REARRANGE) value={ "join/" (day) "/" (index) }
                    aria-label=(label) title=(label)
                {
                    (icon("cross"))
                }
            } @else if periods.len() < MAX_OPENINGS_PER_DAY {
                button.plain name=(REARRANGE) value={ "break/" (day) } {
                    (icon("plus")) (locale.t("hours-break"))
                }
            }
        }
    }
}

fn time_field(
    ctx: &PageContext,
    name: &str,
    message: &str,
    usual: impl Iterator<Item = u16>,
    chosen: u16,
) -> Html {
    // The API can store any minute, and saving must not move it.
    let minutes: BTreeSet<u16> = usual.chain([chosen]).collect();
    let options = minutes.into_iter().map(|minute| (clock(minute), ctx.locale.minute(minute)));
    Field::select(name, ctx.locale.t(message), options, &clock(chosen)).hide_label().show(ctx, None)
}

fn switch_name(day: &str) -> String {
    format!("hours/{day}/open")
}

fn time_names(day: &str, index: usize) -> [String; 2] {
    ["opens", "closes"].map(|end| format!("hours/{day}/{index}/{end}"))
}

fn clock(minute: u16) -> String {
    format!("{:02}:{:02}", minute / HOUR, minute % HOUR)
}

fn periods_of(text: &str) -> Vec<Times> {
    let times =
        |Period([opens, closes]): &Period| Some([parse_minute(opens)?, parse_minute(closes)?]);
    typed_hours::parse(text).0.iter().filter_map(times).collect()
}

/// The same form, with each day's switch and times also as the text that is saved.
pub(super) fn with_texts(form: &Form) -> Form {
    let mut with_texts = form.clone();
    for day in DAYS {
        let name = typed_hours::field(day);
        if form.has(&time_names(day, 0)[0]) && !form.has(&name) {
            with_texts.set(&name, typed_hours::show(Some(&chosen_hours(form, day))));
        }
    }
    with_texts
}

fn chosen_hours(form: &Form, day: &str) -> DayHours {
    if form.optional(&switch_name(day)).is_none() {
        return DayHours::default();
    }

    let names = (0..MAX_OPENINGS_PER_DAY).map(|index| time_names(day, index));
    let sent = names.filter(|[opens, _]| form.has(opens));
    DayHours(sent.map(|names| Period(names.map(|name| form.text(&name)))).collect())
}

/// Does to the texts of the form what its button asks for.
pub(super) fn rearrange(form: &mut Form) {
    let button = form.text(REARRANGE);
    match button.split('/').collect::<Vec<_>>()[..] {
        ["copy"] => {
            let monday = form.text(&typed_hours::field("mon"));
            for day in ["tue", "wed", "thu", "fri"] {
                form.set(&typed_hours::field(day), &monday);
            }
        }
        ["break", day] => change_day(form, day, add_break),
        ["join", day, index] => {
            let index = index.parse().unwrap_or_default();
            change_day(form, day, |periods| remove_break(periods, index));
        }
        _ => {}
    }
}

fn change_day(form: &mut Form, day: &str, change: impl FnOnce(&mut Vec<Times>)) {
    let name = typed_hours::field(day);
    let mut periods = periods_of(&form.text(&name));
    change(&mut periods);

    let hours = DayHours(periods.into_iter().map(|times| Period(times.map(clock))).collect());
    form.set(&name, typed_hours::show(Some(&hours)));
}

/// Splits the longest period: at lunchtime if it spans that, and otherwise in its middle.
fn add_break(periods: &mut Vec<Times>) {
    let length = |[opens, closes]: Times| closes.saturating_sub(opens);
    let Some(index) = (0..periods.len()).max_by_key(|index| length(periods[*index])) else {
        return;
    };
    if periods.len() >= MAX_OPENINGS_PER_DAY || length(periods[index]) < HOUR {
        return;
    }

    let [opens, closes] = periods[index];
    let middle = opens.midpoint(closes) / STEP * STEP;
    let spans_lunch = opens < LUNCH[0] && LUNCH[1] < closes;
    let [starts, ends] = if spans_lunch { LUNCH } else { [middle, middle + STEP] };
    periods[index] = [opens, starts];
    periods.insert(index + 1, [ends, closes]);
}

/// Joins the period at `index` to the one before it.
fn remove_break(periods: &mut Vec<Times>, index: usize) {
    if (1..periods.len()).contains(&index) {
        let [_, closes] = periods.remove(index);
        periods[index - 1][1] = closes;
    }
}
