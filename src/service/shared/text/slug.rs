//! Suggests a URL slug for a name.

use super::names::fold_loosely;

/// The longest slug.
const MAX_CHARS: usize = 40;

/// Latin spellings of letters that are not a Latin letter with an accent. The script of the pages
/// gets this table too.
pub const LATIN_SPELLINGS: &str = "а=a б=b в=v г=g ґ=g д=d е=e є=e ж=zh з=z и=i і=i к=k л=l м=m \
                                   н=n о=o п=p р=r с=s т=t у=u ф=f х=kh ц=ts ч=ch ш=sh щ=shch ъ= \
                                   ы=y ь= э=e ю=yu я=ya ß=ss æ=ae œ=oe ø=o ł=l đ=d ı=i '= ’=";

/// A slug for a name: `Café Süd` gives `cafe-sud`. A slug begins with a letter, so `42` gives
/// `space-42`.
pub fn suggest_slug(name: &str) -> String {
    let spellings = LATIN_SPELLINGS.split(' ').filter_map(|pair| pair.split_once('='));
    let latin =
        spellings.fold(fold_loosely(name), |text, (letter, latin)| text.replace(letter, latin));

    let words = latin.split(|c: char| !c.is_ascii_alphanumeric());
    let mut words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let starts_with_letter = |word: &&str| word.starts_with(|c: char| c.is_ascii_alphabetic());
    if !words.first().is_some_and(starts_with_letter) {
        words.insert(0, "space");
    }

    let mut slug = words.join("-");
    slug.truncate(MAX_CHARS);
    slug.trim_end_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use mesto_booking::values::Slug;

    use super::*;

    #[test]
    fn every_name_gives_a_valid_slug() {
        for (name, slug) in [
            ("  Café Süd & Straße ", "cafe-sud-strasse"),
            ("Ёлки на Невском, 28", "elki-na-nevskom-28"),
            ("Anna's Loft", "annas-loft"),
            ("42 Berlin", "space-42-berlin"),
            ("東京", "space"),
            (&format!("{} b", "a".repeat(39)), &"a".repeat(39)),
        ] {
            assert_eq!(suggest_slug(name), slug);
            assert!(slug.parse::<Slug>().is_ok(), "{slug}");
        }
    }
}
