//! The toolbar, canvas, side panel and help of the floor plan editor.
//!
//! All words are here, so that the scripts find their elements by id and put only numbers and names
//! into them.

use std::{collections::BTreeSet, ops::RangeInclusive};

use maud::{Html, html};
use mesto_booking::model::{
    DeskKind, MAX_CAPACITY, MAX_PLAN_SIDE, MAX_SLOT_MINUTES, MIN_DESK_SIDE, ZoneRules,
};
use mesto_booking::values::Amenity;
use mesto_service::shared::IMAGE_FILE_BYTES;
use mesto_service::use_cases::Floor;

use super::branding::image_field;
use crate::{
    shared::{context::PageContext, field::Field, layout::icon, locale::Locale},
    spaces::feature_name,
};

/// Renders the toolbar: the tools, undo and redo, zoom, and save.
pub(super) fn bar(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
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
            (checkbox(ctx, "several", "editor-several", false))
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
pub(super) fn clash(locale: &Locale) -> Html {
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
pub(super) fn sheet(locale: &Locale) -> Html {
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
pub(super) fn inspector(ctx: &PageContext, floor: Option<&Floor>, suggested: &[&str]) -> Html {
    let locale = &ctx.locale;
    html! {
        aside.inspector aria-label=(locale.t("editor-panel")) {
            (hall_panel(ctx, floor))
            (desk_panel(ctx, floor, suggested))
            (wall_panel(ctx))
            (text_panel(ctx))
        }
    }
}

/// Renders a field that is in no form. The script finds it by its id, which is its name.
fn scripted(ctx: &PageContext, field: Field) -> Html {
    let id = field.name().to_owned();
    field.attribute("id", id).show(ctx, None)
}

fn text(ctx: &PageContext, id: &str, label: &str) -> Html {
    scripted(ctx, Field::text(id, ctx.locale.t(label)))
}

fn checkbox(ctx: &PageContext, id: &str, label: &str, is_ticked: bool) -> Html {
    scripted(ctx, Field::checkbox(id, ctx.locale.t(label), is_ticked))
}

fn number(ctx: &PageContext, id: &str, label: &str, range: RangeInclusive<u16>) -> Html {
    let field = Field::input("number", id, label)
        .attribute("inputmode", "numeric")
        .attribute("min", range.start())
        .attribute("max", range.end());
    scripted(ctx, field)
}

fn coordinate(ctx: &PageContext, id: &str, label: &str) -> Html {
    number(ctx, id, label, 0..=MAX_PLAN_SIDE)
}

fn button(act: &str, label: &str) -> Html {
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

fn hall_panel(ctx: &PageContext, floor: Option<&Floor>) -> Html {
    let locale = &ctx.locale;
    let rules = floor.into_iter().flat_map(|floor| floor.zone_rules.values());
    let slots = slot_options(locale, rules.filter_map(ZoneRules::own_slot_minutes));
    let steps = [5, 10, 20, 25, 50].map(|step| (step.to_string(), step.to_string()));
    let picture = image_field(locale, "picture", "hall-image-file")
        .attribute("data-max-bytes", IMAGE_FILE_BYTES)
        .attribute("data-too-large", locale.t("field-image-too-large"));

    html! {
        div data-of="hall" {
            h2 { (locale.t("editor-hall")) }
            (text(ctx, "hall-name", "place-name"))
            div.pair {
                (number(ctx, "hall-width", &locale.t("editor-width"), 1..=MAX_PLAN_SIDE))
                (number(ctx, "hall-height", &locale.t("editor-height"), 1..=MAX_PLAN_SIDE))
            }
            div.pair {
                (scripted(ctx, Field::select("grid", locale.t("editor-grid"), steps, "10")))
                (checkbox(ctx, "snap", "editor-snap", true))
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
            p.hint { (locale.t("hall-image-why")) }
            (scripted(ctx, picture))
            button.small #picture-off type="button" hidden { (locale.t("hall-image-remove")) }
        }
    }
}

fn desk_panel(ctx: &PageContext, floor: Option<&Floor>, suggested: &[&str]) -> Html {
    let locale = &ctx.locale;
    let suggested = suggested.iter().filter_map(|name| name.parse::<Amenity>().ok());
    let in_use = floor
        .into_iter()
        .flat_map(|floor| &floor.desks)
        .flat_map(|desk| desk.features.iter().cloned());
    let features: BTreeSet<Amenity> = suggested.chain(in_use).collect();

    let first_number = Field::text("number-first", locale.t("editor-number-first"))
        .attribute("placeholder", "A-1");
    let kind = Field::select("desk-kind", locale.t("desk-kind"), kind_options(locale), "");
    let sides = MIN_DESK_SIDE..=MAX_PLAN_SIDE;

    html! {
        div data-of="desk" hidden {
            h2 #desk-title {}
            div #one-desk {
                (text(ctx, "desk-label", "editor-label"))
                div.three {
                    (coordinate(ctx, "desk-x", "x")) (coordinate(ctx, "desk-y", "y"))
                    (number(ctx, "desk-turn", &locale.t("editor-turn"), 0..=359))
                }
            }

            fieldset.numbering #number-desks {
                legend { (locale.t("editor-number")) }
                div.pair {
                    (scripted(ctx, first_number))
                    (button("number", &locale.t("editor-number-do")))
                }
            }

            (scripted(ctx, Field::select_of("desk-zone", locale.t("zone"), html! {})))
            div.pair {
                (scripted(ctx, kind))
                (number(ctx, "desk-capacity", &locale.t("editor-capacity"), 1..=MAX_CAPACITY))
            }
            div.pair {
                (number(ctx, "desk-width", &locale.t("editor-width"), sides.clone()))
                (number(ctx, "desk-height", &locale.t("editor-height"), sides.clone()))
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
                (text(ctx, "amenity-new", "editor-amenity-new"))
                (button("amenity", &locale.t("editor-amenity-add")))
            }

            (checkbox(ctx, "desk-active", "editor-active", false))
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

fn wall_panel(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
    html! {
        div data-of="wall" hidden {
            h2 { (locale.t("tool-wall")) }
            div.pair { (coordinate(ctx, "wall-x1", "x₁")) (coordinate(ctx, "wall-y1", "y₁")) }
            div.pair { (coordinate(ctx, "wall-x2", "x₂")) (coordinate(ctx, "wall-y2", "y₂")) }
            div.buttons { (button("remove", &locale.t("act-remove"))) }
        }
    }
}

fn text_panel(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
    html! {
        div data-of="word" hidden {
            h2 { (locale.t("tool-word")) }
            (text(ctx, "word-text", "editor-text"))
            div.pair { (coordinate(ctx, "word-x", "x")) (coordinate(ctx, "word-y", "y")) }
            div.buttons { (button("remove", &locale.t("act-remove"))) }
        }
    }
}

/// Renders the editor's help, including the keyboard controls.
pub(super) fn help(locale: &Locale) -> Html {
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
