//! Natural order of names (collation): 1, 2, 10, with case and accents as in a dictionary.
//!
//! The pages and their downloads use it. API responses keep their released order. The collation
//! data may change between builds, so nothing that is stored or decided may depend on it.

use std::{cmp::Ordering, sync::LazyLock};

use icu_collator::{
    Collator, CollatorBorrowed, CollatorPreferences, options::CollatorOptions,
    preferences::CollationNumericOrdering,
};

/// Unicode's root order: a list is the same for readers of every language.
static COLLATOR: LazyLock<CollatorBorrowed<'static>> = LazyLock::new(|| {
    let mut preferences = CollatorPreferences::default();
    preferences.numeric_ordering = Some(CollationNumericOrdering::True);
    Collator::try_new(preferences, CollatorOptions::default())
        .expect("the root collation is compiled in")
});

/// Compares two names in natural order.
pub fn compare(one: &str, other: &str) -> Ordering {
    COLLATOR.compare(one, other)
}

/// Sorts items by name. Those with equal names keep their order.
pub fn sort_by_name<T>(items: &mut [T], name: impl Fn(&T) -> &str) {
    // A sort by a cached key is compiled once for each type of key, and a sort by a comparison once
    // for each caller.
    items.sort_by_cached_key(|item| sort_key(name(item)));
}

/// Bytes that compare as [`compare`] does.
fn sort_key(name: &str) -> Vec<u8> {
    let mut key = Vec::with_capacity(2 * name.len() + 8);
    let Ok(()) = COLLATOR.write_sort_key_to(name, &mut key);
    key
}

/// The items in order of name.
pub fn sorted_by_name<T>(items: impl IntoIterator<Item = T>, name: impl Fn(&T) -> &str) -> Vec<T> {
    let mut items: Vec<T> = items.into_iter().collect();
    sort_by_name(&mut items, name);
    items
}

/// The words with which the names of floors begin, from the lowest up.
const FLOORS: [&str; 7] = [
    "basement keller untergeschoss sótano sous-sol подвал цоколь цокольный",
    "ground erdgeschoss baja rez-de-chaussée",
    "first erster erste erstes primera primer premier первый",
    "second zweiter zweite zweites segunda segundo deuxième второй",
    "third dritter dritte drittes tercera tercer troisième третий",
    "fourth vierter vierte viertes cuarta cuarto quatrième четвёртый четвертый",
    "fifth fünfter fünfte fünftes quinta quinto cinquième пятый",
];

/// Halls in order of name, after those that are named as floors: "Ground floor" comes before "First
/// floor".
pub fn sorted_by_floor<T>(halls: impl IntoIterator<Item = T>, name: impl Fn(&T) -> &str) -> Vec<T> {
    let mut halls = sorted_by_name(halls, &name);
    halls.sort_by_cached_key(|hall| {
        let name = name(hall).to_lowercase();
        let is_in_name = |word| name.split_whitespace().take(2).any(|own| own == word);
        let floor = FLOORS.iter().position(|words| words.split(' ').any(is_in_name));
        floor.unwrap_or(FLOORS.len())
    });
    halls
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn floors_are_in_order_of_height() {
        let names = ["Ground floor", "First floor", "Second floor", "Annex 2", "Annex 10"];
        assert_eq!(sorted_by_floor(names.into_iter().rev(), |name| name), names);
    }

    #[test]
    fn numbers_count_by_value_and_letters_as_in_a_dictionary() {
        let names = [
            "1",
            "2",
            "10",
            "a-9",
            "A-10",
            "Écran",
            "Zone",
            "ель",
            "Ёрш",
            "Жук",
            "Стол 2",
            "стол 10",
        ];
        assert_eq!(sorted_by_name(names.into_iter().rev(), |name| name), names);
    }
}
