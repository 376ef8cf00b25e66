//! Amenities: their stored form, and which spellings mean the same one.
//!
//! A name that can be a slug is stored as one (`Standing desk` is `standing-desk`), as in the first
//! release. Any other name keeps its spelling.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::values::Amenity;

use super::{Expected, clean, field_error, names::fold, parse_tag};
use crate::shared::FieldError;

/// Reads the name of an amenity.
pub fn parse_amenity(typed: &str) -> Result<Amenity, FieldError> {
    let name = match parse_tag(typed) {
        Ok(slug) => slug.into(),
        Err(_) => Vec::from_iter(clean(typed).split(' ').filter(|word| !word.is_empty())).join(" "),
    };

    // Forms and files list amenities with these between them.
    if name.contains([',', ';']) {
        return Err(Expected::Amenity.error("malformed"));
    }

    name.parse().map_err(|error| field_error(error, Expected::Amenity))
}

/// Whether `wanted` is among these amenities, in any spelling.
pub fn has_amenity(amenities: &[Amenity], wanted: &Amenity) -> bool {
    stored_amenity(amenities, wanted).is_some()
}

/// The spelling that `wanted` has among these amenities.
pub fn stored_amenity<'a>(
    amenities: impl IntoIterator<Item = &'a Amenity>,
    wanted: &Amenity,
) -> Option<&'a Amenity> {
    amenities.into_iter().find(|own| {
        // A slug has one spelling only.
        *own == wanted
            || (!own.is_slug() && !wanted.is_slug() && fold(own.as_str()) == fold(wanted.as_str()))
    })
}

/// Gives each amenity one spelling in a hall, because `apply` compares bytes: that of the desks
/// which stay, or else the first.
pub(crate) fn unify_amenities<'a>(
    staying: impl IntoIterator<Item = &'a Amenity>,
    changed: impl IntoIterator<Item = &'a mut BTreeSet<Amenity>>,
) {
    let mut spellings: BTreeMap<String, Amenity> = BTreeMap::new();
    let mut spelling = |amenity: &Amenity| {
        if amenity.is_slug() {
            return amenity.clone();
        }
        spellings.entry(fold(amenity.as_str())).or_insert_with(|| amenity.clone()).clone()
    };

    // The first spelling that is seen wins, so the desks that stay go first.
    for amenity in staying {
        spelling(amenity);
    }
    for amenities in changed {
        *amenities = amenities.iter().map(&mut spelling).collect();
    }
}
