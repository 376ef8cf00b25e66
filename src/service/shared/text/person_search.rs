//! Searching for people by the start of any word of a name or an address.

use mesto_booking::values::Email;

use super::{names::fold_loosely, parse};

/// Letters that have no accent to remove, and the letters that people type for them.
const SPELLINGS: [(char, &str); 7] =
    [('æ', "ae"), ('đ', "d"), ('ð', "d"), ('ı', "i"), ('ł', "l"), ('ø', "o"), ('œ', "oe")];

/// The words of a search. Letter case, accents and apostrophes do not count.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PersonSearch(Vec<String>);

impl PersonSearch {
    /// The longest search that callers accept, in characters: an address fits.
    pub const MAX_CHARS: usize = Email::MAX_CHARS;

    pub fn new(typed: &str) -> Self {
        // An international domain is stored in its ASCII form.
        let address = parse::<Email>(typed).map(String::from);
        let folded = fold(address.as_deref().unwrap_or(typed));
        let whole = folded.replace(is_apostrophe, "");
        Self(words(&whole).map(str::to_owned).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the search is at least four digits of a phone number, however either is spaced.
    pub fn matches_phone(&self, phone: &str) -> bool {
        let typed = self.0.concat();
        let digits = String::from_iter(phone.chars().filter(char::is_ascii_digit));
        // A national number begins with a zero that the international one lacks.
        typed.len() >= 4 && digits.contains(typed.trim_prefix('0'))
    }

    /// Whether each word of the search starts a word of one of these texts.
    pub fn matches(&self, texts: &[&str]) -> bool {
        if self.is_empty() {
            return true;
        }

        let mut all = String::new();
        for text in texts {
            let folded = fold(text);
            all.extend([folded.as_str(), " "]);
            // "O'Neil" is found by "neil" and by "oneil".
            if folded.contains(is_apostrophe) {
                all.extend([folded.replace(is_apostrophe, "").as_str(), " "]);
            }
        }

        let starts_a_word = |start: &String| words(&all).any(|word| word.starts_with(start));
        self.0.iter().all(starts_a_word)
    }
}

fn is_apostrophe(character: char) -> bool {
    matches!(character, '\'' | '’' | 'ʼ')
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|character: char| !character.is_alphanumeric());
    words.filter(|word| !word.is_empty())
}

fn fold(text: &str) -> String {
    // Most names and all addresses need no Unicode tables.
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }

    let mut folded = fold_loosely(text);
    for (letter, spelling) in SPELLINGS {
        if folded.contains(letter) {
            folded = folded.replace(letter, spelling);
        }
    }
    folded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_matches_the_start_of_any_word() {
        let finds = |typed, text| PersonSearch::new(typed).matches(&[text]);
        for (typed, text) in [
            ("fis", "Zoë Fischer"),
            ("FISCHER zoe", "Zoë Fischer"),
            ("zoë", "Zoe Fischer"),
            ("whit", "Uma Johnson-Whitfield"),
            ("oneil", "Kate O’Neil"),
            ("o'ne", "Kate O’Neil"),
            ("neil", "Kate O'Neil"),
            ("soren", "Søren Weiß"),
            ("weiss", "Søren Weiß"),
            ("семен", "Семён Орлов"),
            ("kim@exa", "kate.kim@example.com"),
            ("Kate Kim <KATE.KIM@example.com>", "kate.kim@example.com"),
        ] {
            assert!(finds(typed, text), "{typed} in {text}");
        }
        for typed in ["isch", "zoe kim", "fischers"] {
            assert!(!finds(typed, "Zoë Fischer"), "{typed}");
        }
    }
}
