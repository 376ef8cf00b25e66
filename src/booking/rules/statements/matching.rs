//! Finds the outside customer whom a guest without a host is: by address, or else by name.
//!
//! Before format 12, both had to be the same.

use crate::model::Guest;
use crate::store::{Store, View, keys};
use crate::values::{CustomerId, Email, Limit, codec, gate};

/// The most customers with one name or one address that are compared.
const MAX_CANDIDATES: Limit = Limit::removed(50);

/// The customer whom a new booking of this guest goes to. `trusts_name` is false if the guest has
/// typed it themselves.
pub fn find(view: View<'_>, person: &Guest, trusts_name: bool) -> Option<CustomerId> {
    let store = view.store;

    // Of several customers at one address, the one with this name comes first.
    if let Some(id) = find_exact(view, person) {
        return Some(id);
    }
    let at_address = person.email.as_ref().map(|address| with_key(view, address_key(address)));
    if let Some(oldest) = at_address.and_then(|mut all| all.pop()) {
        return Some(oldest);
    }

    // Namesakes with two addresses are two people, and of several none is guessed.
    let mut namesakes = with_key(view, name_key(person, view.format));
    if person.email.is_some() {
        namesakes.retain(|id| present(store, *id).is_some_and(|known| known.email.is_none()));
    }
    match namesakes[..] {
        [only] if trusts_name => Some(only),
        _ => None,
    }
}

/// The customer who has both this name and this address.
pub(crate) fn find_exact(view: View<'_>, person: &Guest) -> Option<CustomerId> {
    let mut keys = keys_of(person, view.format).into_iter();
    let id = keys.find_map(|key| keys::CUSTOMER_BY_NAME.get(view.store, key));
    id.filter(|id| present(view.store, *id).is_some())
}

/// Whether two names differ only in letter case and spaces.
pub(crate) fn has_name_of(one: &Guest, other: &Guest, format: u32) -> bool {
    name_key(one, format) == name_key(other, format)
}

/// A customer who is neither erased nor merged into another.
pub fn present(store: &dyn Store, id: CustomerId) -> Option<Guest> {
    let customer = keys::CUSTOMER.get(store, id)?;
    customer.is_retired.is_none().then_some(customer.person)
}

/// Newest first.
fn with_key(view: View<'_>, key: [u8; 32]) -> Vec<CustomerId> {
    keys::CUSTOMER_BY_KEY.newest_of(view.store, key, None, MAX_CANDIDATES.at(view.format))
}

/// The keys of a customer in [`keys::CUSTOMER_BY_KEY`].
pub(crate) fn index_keys(person: &Guest, format: u32) -> impl Iterator<Item = [u8; 32]> + use<> {
    person.email.as_ref().map(address_key).into_iter().chain([name_key(person, format)])
}

pub(crate) fn address_key(address: &Email) -> [u8; 32] {
    blake3::derive_key("mesto 2027 address of a customer", address.as_str().as_bytes())
}

fn name_key(person: &Guest, format: u32) -> [u8; 32] {
    keys_of(&Guest { name: person.name.clone(), email: None }, format)[0]
}

/// The keys by which a format finds a customer from their name and address. It stores the first,
/// and the others find the customers of older formats.
pub(crate) fn keys_of(person: &Guest, format: u32) -> Vec<[u8; 32]> {
    let folded_key = |name: &str| {
        let name: String = name.chars().map(fold_case).collect();
        blake3::derive_key("mesto 2027 outside customer", &codec::encode(&(name, &person.email)))
    };

    let name = person.name.as_str();
    let mut keys = Vec::new();
    if gate::IGNORES_SPACES_OF_CUSTOMERS.is_enabled(format) {
        let words: Vec<_> = name.split([' ', '\u{a0}']).filter(|word| !word.is_empty()).collect();
        keys.push(folded_key(&words.join(" ")));
    }
    if gate::IGNORES_CASE_OF_CUSTOMERS.is_enabled(format) {
        keys.push(folded_key(name));
    }
    keys.push(blake3::derive_key("mesto 2026 outside customer", &codec::encode(person)));
    keys
}

/// Every build must fold alike, so only the alphabets whose cases no Unicode version changes are:
/// Latin, Greek and Cyrillic.
fn fold_case(letter: char) -> char {
    match letter {
        ..='\u{17f}' | '\u{386}'..='\u{3ce}' | '\u{400}'..='\u{4ff}' => {
            letter.to_lowercase().next().unwrap_or(letter)
        }
        _ => letter,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The hash is that of release 0.7.0, which has the tables of Unicode 17.
    #[test]
    fn every_character_folds_as_in_the_releases() {
        let folded: String = ('\0'..=char::MAX).map(fold_case).collect();

        let released = "102c55b715b015475c426438bdaed6fd894d85d9fbbe699ebde0b66f5dee219c";
        assert_eq!(blake3::hash(folded.as_bytes()).to_hex().as_str(), released);
    }
}
