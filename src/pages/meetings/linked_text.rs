//! Text that somebody has typed, with its web addresses as links.

use std::ops::Range;

use maud::{Html, html};

const SCHEMES: [&str; 2] = ["https://", "http://"];

/// Renders a text. Each link shows its own address, so none can pretend to lead elsewhere.
pub(crate) fn show(text: &str) -> Html {
    let mut parts = Vec::new();
    let mut end = 0;
    for address in addresses(text) {
        parts.push((&text[end..address.start], &text[address.clone()]));
        end = address.end;
    }

    html! {
        @for (before, address) in parts {
            (before)
            a href=(address) target="_blank" rel="noopener noreferrer" { (address) }
        }
        (text[end..])
    }
}

/// Where a text has `http` and `https` addresses.
fn addresses(text: &str) -> Vec<Range<usize>> {
    let lower = text.to_ascii_lowercase();
    let mut found: Vec<Range<usize>> = Vec::new();

    for (start, _) in lower.match_indices("http") {
        let is_in_address = found.last().is_some_and(|last| start < last.end);
        let is_in_word = lower[..start].ends_with(|letter: char| letter.is_ascii_alphanumeric());
        if is_in_address || is_in_word {
            continue;
        }
        let Some(scheme) = SCHEMES.iter().find(|scheme| lower[start..].starts_with(*scheme)) else {
            continue;
        };

        let rest = after_scheme(&text[start + scheme.len()..]);
        if rest.starts_with(|first: char| first.is_alphanumeric() || first == '[') {
            found.push(start..start + scheme.len() + rest.len());
        }
    }
    found
}

/// The start of a text that belongs to an address. Punctuation at its end belongs to the sentence,
/// and so does a bracket that the address has not opened.
fn after_scheme(text: &str) -> &str {
    let mut open_brackets = 0_usize;
    let end = text.find(|sign: char| match sign {
        '(' | '[' | '{' => {
            open_brackets += 1;
            false
        }
        ')' | ']' | '}' if open_brackets > 0 => {
            open_brackets -= 1;
            false
        }
        _ => sign.is_whitespace() || ")]}<>\"«»„“”。，、）".contains(sign),
    });

    text[..end.unwrap_or(text.len())].trim_end_matches(|sign| ".,;:!?'’…*([{".contains(sign))
}
