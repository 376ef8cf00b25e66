//! The toolbar, canvas, side panel and help of the floor plan editor.
//!
//! All words are here, so that the scripts find their elements by id and put only numbers and names
//! into them.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `editor.js`.

use std::collections::BTreeSet;

use maud::{Markup, html};
use mesto_booking::{
    spaces::{
        desk_kind::{MAX_CAPACITY, MIN_DESK_SIDE},
        layout::{DeskKind, MAX_PLAN_SIDE, MAX_SLOT_MINUTES, ZoneRules},
    },
    text::Amenity,
};
use mesto_service::{limits::IMAGE_FILE_BYTES, spaces::floors::Floor};

use super::branding::{IMAGE_TYPES, image_limits};
use crate::{
    shared::{context::PageContext, layout::icon, locale::Locale},
    spaces::feature_name,
};

/// Renders the toolbar: the tools, undo and redo, zoom, and save.
pub(super) fn bar(locale: &Locale) -> Markup {
    let tool = |name: &str, key: &str, picture: &str| {
        html! {
            button type="button" data-tool=(name) aria-pressed="false" aria-keyshortcuts=(key)
                title=(format!("{} ({key})", locale.t(&format!("tool-{name}"))))
            {
                (icon(picture))
                span { (locale.t(&format!("tool-{name}"))) }
            }
        }
    };
    let action = |name: &str, keys: &str, picture: &str| {
        let label = locale.t(&format!("act-{name}"));
        html! {
            button type="button" data-act=(name) aria-label=(label)
                title=(format!("{label} ({keys})"))
            {
                (icon(picture))
            }
        }
    };

    html! {
        div.tools role="toolbar" aria-label=(locale.t("editor-tools")) {
            div.group {
                (tool("select", "V", "arrow")) (tool("desk", "D", "desk"))
                (tool("wall", "W", "wall")) (tool("word", "T", "letter"))
            }
            div.group { (action("undo", "Ctrl+Z", "undo")) (action("redo", "Ctrl+Y", "redo")) }
            div.group { (action("smaller", "-", "minus")) (action("larger", "+", "plus")) }
            label.check { input #several type="checkbox"; span { (locale.t("editor-several")) } }
            div.group.save {
                span.fine #editor-state {}
                button.main type="button" data-act="save" aria-keyshortcuts="Control+S" {
                    (icon("check")) (locale.t("save"))
                }
            }
        }
    }
}

/// Renders the alert for a concurrent edit or a failed save.
pub(super) fn clash(locale: &Locale) -> Markup {
    html! {
        div.alert.clash #editor-trouble role="alert" tabindex="-1" hidden {
            strong #editor-trouble-title {}
            p #editor-trouble-why {}
            ul #editor-trouble-list {}
            div.actions #editor-confirm hidden {
                button.main type="button" data-act="confirm" { (locale.t("affected-save")) }
            }
            div.actions #editor-clash hidden {
                button.main type="button" data-act="merge" { (locale.t("editor-merge")) }
                button type="button" data-act="theirs" { (locale.t("editor-theirs")) }
            }
        }
    }
}

/// Renders the canvas on which the hall is drawn.
pub(super) fn sheet(locale: &Locale) -> Markup {
    html! {
        div.plan.sheet tabindex="-1" {
            div.layers #layers {
                svg #canvas .hall tabindex="0" role="application"
                    aria-label=(locale.t("editor-canvas")) aria-describedby="editor-help"
                {}
            }
        }
    }
}

/// Renders the properties panel of the hall or the selection. `suggested` are amenities to offer.
pub(super) fn inspector(ctx: &PageContext, floor: Option<&Floor>, suggested: &[&str]) -> Markup {
    let locale = &ctx.locale;
    html! {
        aside.inspector aria-label=(locale.t("editor-panel")) {
            (hall_panel(locale, floor))
            (desk_panel(ctx, floor, suggested))
            (wall_panel(locale))
            (text_panel(locale))
        }
    }
}

fn number(id: &str, label: &str, min: u16, max: u16) -> Markup {
    html! {
        label.field {
            span { (label) }
            input id=(id) type="number" inputmode="numeric" min=(min) max=(max) step="1";
        }
    }
}

fn button(act: &str, label: &str) -> Markup {
    html! { button.small type="button" data-act=(act) { (label) } }
}

/// The kinds of desks, as values with their words.
pub(super) fn kind_options(locale: &Locale) -> [(String, String); 3] {
    let name = |kind| locale.t_of("desk-kind-name", kind, &[]);
    DeskKind::ALL.map(|kind| (kind.name().to_owned(), name(kind)))
}

/// The usual slot lengths of a zone and those that are in use, as values with their words. The
/// first is the space's.
pub(super) fn slot_options(
    locale: &Locale,
    in_use: impl IntoIterator<Item = u16>,
) -> Vec<(String, String)> {
    let usual = [15, 30, 60, 120, 240, MAX_SLOT_MINUTES];
    let lengths: BTreeSet<u16> = usual.into_iter().chain(in_use).collect();

    let name = |minutes: u16| match minutes {
        MAX_SLOT_MINUTES => locale.t("editor-zone-slot-day"),
        _ => locale.t_with("editor-zone-slot-minutes", &[("count", minutes.into())]),
    };

    let own = lengths.into_iter().map(|minutes| (minutes.to_string(), name(minutes)));
    let of_space = (String::new(), locale.t("editor-zone-slot-space"));
    std::iter::once(of_space).chain(own).collect()
}

fn hall_panel(locale: &Locale, floor: Option<&Floor>) -> Markup {
    let rules = floor.into_iter().flat_map(|floor| floor.zone_rules.values());
    let slots = slot_options(locale, rules.filter_map(ZoneRules::own_slot_minutes));

    html! {
        div data-of="hall" {
            h2 { (locale.t("editor-hall")) }
            label.field { span { (locale.t("place-name")) } input #hall-name autocomplete="off"; }
            div.pair {
                (number("hall-width", &locale.t("editor-width"), 1, 10_000))
                (number("hall-height", &locale.t("editor-height"), 1, 10_000))
            }
            div.pair {
                label.field {
                    span { (locale.t("editor-grid")) }
                    select #grid {
                        @for step in [5, 10, 20, 25, 50] {
                            option value=(step) selected[step == 10] { (step) }
                        }
                    }
                }
                label.check {
                    input #snap type="checkbox" checked;
                    span { (locale.t("editor-snap")) }
                }
            }

            h3 { (locale.t("editor-zones")) }
            ul.zones #zones {}
            template #zone-line {
                li {
                    input.zone-name autocomplete="off" aria-label=(locale.t("editor-zone-name"));
                    input.zone-kind autocomplete="off" aria-label=(locale.t("editor-zone-kind"));
                    button.small type="button" aria-label=(locale.t("editor-zone-remove")) {
                        (icon("cross"))
                    }
                    select.zone-slot aria-label=(locale.t("editor-zone-slot")) {
                        @for (value, word) in &slots { option value=(value) { (word) } }
                    }
                }
            }
            (button("zone", &locale.t("editor-zone-add")))

            h3 { (locale.t("hall-image")) }
            p.hint { (locale.t("hall-image-why")) " " (image_limits(locale)) }
            label.field {
                span { (locale.t("hall-image-file")) }
                input #picture type="file" accept=(IMAGE_TYPES) data-max-bytes=(IMAGE_FILE_BYTES)
                    data-too-large=(locale.t("field-image-too-large"));
            }
            button.small #picture-off type="button" hidden { (locale.t("hall-image-remove")) }
        }
    }
}

fn desk_panel(ctx: &PageContext, floor: Option<&Floor>, suggested: &[&str]) -> Markup {
    let locale = &ctx.locale;
    let suggested = suggested.iter().filter_map(|name| name.parse::<Amenity>().ok());
    let in_use = floor
        .into_iter()
        .flat_map(|floor| &floor.desks)
        .flat_map(|desk| desk.features.iter().cloned());
    let features: BTreeSet<Amenity> = suggested.chain(in_use).collect();

    html! {
        div data-of="desk" hidden {
            h2 #desk-title {}
            div #one-desk {
                label.field {
                    span { (locale.t("editor-label")) }
                    input #desk-label autocomplete="off";
                }
                div.three {
                    (number("desk-x", "x", 0, 10_000)) (number("desk-y", "y", 0, 10_000))
                    (number("desk-turn", &locale.t("editor-turn"), 0, 359))
                }
            }

            fieldset.numbering #number-desks {
                legend { (locale.t("editor-number")) }
                div.pair {
                    label.field {
                        span { (locale.t("editor-number-first")) }
                        input #number-first placeholder="A-1" autocomplete="off";
                    }
                    (button("number", &locale.t("editor-number-do")))
                }
            }

            label.field { span { (locale.t("zone")) } select #desk-zone {} }
            div.pair {
                label.field {
                    span { (locale.t("desk-kind")) }
                    select #desk-kind {
                        @for (value, word) in kind_options(locale) {
                            option value=(value) { (word) }
                        }
                    }
                }
                (number("desk-capacity", &locale.t("editor-capacity"), 1, MAX_CAPACITY))
            }
            div.pair {
                (number("desk-width", &locale.t("editor-width"), MIN_DESK_SIDE, MAX_PLAN_SIDE))
                (number("desk-height", &locale.t("editor-height"), MIN_DESK_SIDE, MAX_PLAN_SIDE))
            }

            fieldset.chips #amenities {
                legend { (locale.t("with-features")) }
                @for feature in &features {
                    label.chip {
                        input type="checkbox" data-feature=(feature);
                        span { (icon(feature.as_str())) (feature_name(ctx, feature)) }
                    }
                }
            }
            div.pair {
                label.field {
                    span { (locale.t("editor-amenity-new")) }
                    input #amenity-new maxlength=(Amenity::MAX_CHARS) autocomplete="off";
                }
                (button("amenity", &locale.t("editor-amenity-add")))
            }

            label.check { input #desk-active type="checkbox"; span { (locale.t("editor-active")) } }
            div.buttons {
                (button("turn-left", &locale.t("act-turn-left")))
                (button("turn-right", &locale.t("act-turn-right")))
                (button("double", &locale.t("act-double")))
                (button("remove", &locale.t("act-remove")))
            }
            div.buttons #line-up {
                (button("row", &locale.t("act-row"))) (button("column", &locale.t("act-column")))
                (button("spread", &locale.t("act-spread")))
            }
        }
    }
}

fn wall_panel(locale: &Locale) -> Markup {
    html! {
        div data-of="wall" hidden {
            h2 { (locale.t("tool-wall")) }
            div.pair { (number("wall-x1", "x₁", 0, 10_000)) (number("wall-y1", "y₁", 0, 10_000)) }
            div.pair { (number("wall-x2", "x₂", 0, 10_000)) (number("wall-y2", "y₂", 0, 10_000)) }
            div.buttons { (button("remove", &locale.t("act-remove"))) }
        }
    }
}

fn text_panel(locale: &Locale) -> Markup {
    html! {
        div data-of="word" hidden {
            h2 { (locale.t("tool-word")) }
            label.field { span { (locale.t("editor-text")) } input #word-text autocomplete="off"; }
            div.pair { (number("word-x", "x", 0, 10_000)) (number("word-y", "y", 0, 10_000)) }
            div.buttons { (button("remove", &locale.t("act-remove"))) }
        }
    }
}

/// Renders the editor's help, including the keyboard controls.
pub(super) fn help(locale: &Locale) -> Markup {
    html! {
        details.help {
            summary { (locale.t("editor-help")) }
            div #editor-help {
                p { (locale.t("editor-help-mouse")) }
                p { (locale.t("editor-help-keys")) }
            }

            dl.keys {
                @for (keys, id) in [
                    ("V D W T", "keys-tools"),
                    ("← ↑ → ↓", "keys-move"),
                    ("Shift + ← ↑ → ↓", "keys-fine"),
                    ("[  ]", "keys-next"),
                    ("Enter", "keys-enter"),
                    ("R", "keys-turn"),
                    ("Ctrl+D", "keys-double"),
                    ("Delete", "keys-delete"),
                    ("Ctrl+A", "keys-all"),
                    ("Ctrl+Z, Ctrl+Y", "keys-undo"),
                    ("Ctrl+S", "keys-save"),
                    ("Esc", "keys-escape"),
                ] {
                    div { dt { kbd { (keys) } } dd { (locale.t(id)) } }
                }
            }
        }
    }
}
