//! The icons of the pages, the sign of Mesto, and a person's initials.

use maud::{Html, html};

/// The sign of Mesto: a place marked on a plan.
pub fn mark() -> Html {
    html! {
        svg.mark viewBox="0 0 32 32" aria-hidden="true" {
            rect x="2" y="12" width="28" height="12" rx="4" {}
            circle cx="16" cy="7.5" r="4.5" {}
            path d="M9 28.5h14" {}
        }
    }
}

/// A small picture beside a word; it says nothing that the word does not.
pub fn icon(name: &str) -> Html {
    let path = match name {
        "plan" => "M3 6.5 9 4l6 2.5L21 4v13.5L15 20l-6-2.5L3 20zM9 4v13.5M15 6.5V20",
        "home" => "M4 11 12 4l8 7v9h-5.5v-6h-5v6H4z",
        "ticket" => {
            "M5 4v16M19 4v3M5 5h14a2 2 0 0 1 2 2v11a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V7a2 2 0 0 1 2-2zM9 11h8M9 15h5"
        }
        "person" => "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.5 20.5a7.5 7.5 0 0 1 15 0",
        "people" => {
            "M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7zM2.5 20a6.5 6.5 0 0 1 13 0M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 14.2A6.5 6.5 0 0 1 21.5 20"
        }
        "repeat" => "M4 11a7 7 0 0 1 12-4.5L19 9M19 4v5h-5M20 13a7 7 0 0 1-12 4.5L5 15M5 20v-5h5",
        "tools" => "M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5",
        "key" => "M13 4h5.5v16H13M4 12h10.5M10.5 8l4 4-4 4",
        "left" => "M15 5l-7 7 7 7",
        "right" => "M9 5l7 7-7 7",
        "check" => "M4.5 12.5l5 5 10-11",
        "cross" => "M6 6l12 12M18 6L6 18",
        "clock" => "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM12 7v5.5l3.5 2",
        "calendar" => "M4 6h16v14H4zM4 10.5h16M8 3.5v4M16 3.5v4",
        "list" => "M4 6h16M4 12h16M4 18h16",
        "grid" => "M4 5h16v14H4zM4 10h16M4 14.5h16M9.5 5v14M15 5v14",
        "monitor" => "M3.5 5h17v11h-17zM8.5 20h7M12 16v4",
        "window" => "M5 3.5h14v17H5zM12 3.5v17M5 12h14",
        "standing" => "M3 8h18M6 8v12M18 8v12M12 20v-8M9.5 14.5 12 12l2.5 2.5",
        "lamp" => "M9 3h6l3 7H6zM12 10v10M8 20h8",
        "whiteboard" => "M3.5 4h17v11h-17zM8 20l2-5M16 20l-2-5M7 8.5h6",
        "arrow" => "M6 3.5v15l4.2-3.8 2.6 5.8 2.6-1.2-2.6-5.6 5.7-.5z",
        "desk" => "M3 11h18v6H3zM8.5 8V6.5a2 2 0 0 1 2-2h3a2 2 0 0 1 2 2V8z",
        "wall" => "M4 19V5h16",
        "letter" => "M5 7V5h14v2M12 5v14M9 19h6",
        "undo" => "M8 5 4 9l4 4M4 9h10a5 5 0 0 1 0 10h-4",
        "redo" => "M16 5l4 4-4 4M20 9H10a5 5 0 0 0 0 10h4",
        "plus" => "M12 5v14M5 12h14",
        "minus" => "M5 12h14",
        "down" => "M6 9l6 6 6-6",
        "menu" => "M4 7h16M4 12h16M4 17h16",
        "filter" => "M4 7h16M7 12h10M10 17h4",
        "search" => "M10.5 17a6.5 6.5 0 1 0 0-13 6.5 6.5 0 0 0 0 13zM15.5 15.5 20 20",
        "zoom" => {
            "M10.5 17a6.5 6.5 0 1 0 0-13 6.5 6.5 0 0 0 0 13zM15.5 15.5 20 20M8 10.5h5M10.5 8v5"
        }
        "door" => "M4 20h16M7 20V4h10v16M14 12h.01",
        "receipt" => "M6 3.5h12v17l-3-2-3 2-3-2-3 2zM9.5 8.5h5M9.5 12.5h5",
        "chart" => "M4 20h16M7 20v-7M12 20V5M17 20V9",
        "building" => "M3.5 20h17M6 20V4h8v16M14 10h4v10M9.5 8h1M9.5 12h1M9.5 16h1",
        "tag" => "M4 4h7.5l9 9-7.5 7.5-9-9zM8.5 8.5h.01",
        "servers" => "M4 4.5h16v6H4zM4 13.5h16v6H4zM7.5 7.5h.01M7.5 16.5h.01",
        "text" => "M4 6h16M4 12h16M4 18h9",
        "mail" => "M4 6h16v12H4zM4 7l8 6 8-6",
        "no-mail" => "M4 6h16v12H4zM4 7l8 6 8-6M3 3l18 18",
        "skipped" => "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM5.6 18.4 18.4 5.6",
        "allowance" => "M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM12 3v9h9",
        _ => "M12 12m-3 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0",
    };
    html! {
        svg.icon viewBox="0 0 24 24" aria-hidden="true" { path d=(path) {} }
    }
}

/// "KK" for Kate Kim, and "K" for kate@example.com.
pub(crate) fn initials(name: &str) -> String {
    let mut letters = name
        .split_whitespace()
        .filter_map(|word| word.chars().find(|letter| letter.is_alphanumeric()));
    let first = letters.next();
    let last = letters.next_back();
    first.into_iter().chain(last).filter_map(|letter| letter.to_uppercase().next()).collect()
}
