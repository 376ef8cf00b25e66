//! Query parameters that a page does not understand, and the banner that lists them.
//!
//! An old or typed link may name a zone that is gone or an impossible date, and its reader must not
//! mistake the unfiltered result for the one they asked for.

use maud::{Html, html};

use super::locale::Locale;

/// The most parameters that are listed.
const MAX_LISTED: usize = 8;
/// The most characters shown of each value.
const MAX_SHOWN_CHARS: usize = 40;

/// The ignored parameters, each with the message that names its filter field.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct IgnoredParams(Vec<(&'static str, String)>);

impl IgnoredParams {
    /// Notes a value that is not known; an empty one asks for nothing.
    pub fn note(&mut self, label: &'static str, value: &str) {
        let value = value.trim();
        if !value.is_empty() && self.0.len() < MAX_LISTED {
            let mut shown: String = value.chars().take(MAX_SHOWN_CHARS).collect();
            if shown.len() < value.len() {
                shown.push('…');
            }
            self.0.push((label, shown));
        }
    }

    /// Returns the parsed value, or records the parameter as ignored if parsing failed.
    pub fn known<T>(
        &mut self,
        label: &'static str,
        value: &str,
        understood: Option<T>,
    ) -> Option<T> {
        if understood.is_none() {
            self.note(label, value);
        }
        understood
    }

    /// Renders the notice above the results, or nothing if all parameters were valid.
    pub fn show(&self, locale: &Locale) -> Html {
        html! {
            @if !self.0.is_empty() {
                p.banner.moving role="status" { span {
                    (locale.t("filter-unknown")) " "
                    @for (number, (label, value)) in self.0.iter().enumerate() {
                        @if number > 0 { ", " }
                        (locale.t_with("filter-unknown-value", &[
                            ("name", locale.t(label).into()), ("value", value.as_str().into()),
                        ]))
                    }
                } }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_nonempty_invalid_values_are_noted() {
        let mut ignored = IgnoredParams::default();
        assert_eq!(ignored.known("date", "7", "7".parse().ok()), Some(7));
        assert_eq!(ignored.known::<u8>("date", " ", None), None);
        assert_eq!(ignored, IgnoredParams::default());
        assert_eq!(ignored.known::<u8>("date", "soon", None), None);
        ignored.note("zone", &"я".repeat(100));
        assert_eq!(ignored.0[0], ("date", "soon".to_owned()));
        assert_eq!(ignored.0[1].1.chars().count(), MAX_SHOWN_CHARS + 1);
    }
}
