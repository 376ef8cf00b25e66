//! Equality of names: letter case, Unicode form, and the kind of spaces and dashes do not count.
//!
//! The first release compared bytes, so stored names may be equal to each other. An exact match
//! therefore always wins.

use std::collections::{BTreeMap, BTreeSet};

use icu_casemap::CaseMapper;
use icu_normalizer::DecomposingNormalizer;
use mesto_booking::values::Email;

use super::{Typed, clean, compatible, parse};
use crate::shared::FieldError;

/// The text that equal names share. It is compared and never stored.
pub(crate) fn fold(name: &str) -> String {
    let folded = compatible(&CaseMapper::new().fold_string(&compatible(&clean(name))));
    let is_dash = |c: char| matches!(c, '\u{2010}'..='\u{2015}' | '\u{2212}');
    let words: Vec<&str> = folded.split_whitespace().collect();
    words.join(" ").replace(is_dash, "-")
}

/// The items that have exactly this name or, if there is none, an equal one.
pub fn named<'a, T>(wanted: &str, items: impl IntoIterator<Item = (&'a str, T)>) -> Vec<T> {
    let mut items: Vec<(&str, T)> = items.into_iter().collect();
    if items.iter().any(|(name, _)| *name == wanted) {
        items.retain(|(name, _)| *name == wanted);
    } else {
        let wanted = fold(wanted);
        items.retain(|(name, _)| fold(name) == wanted);
    }
    items.into_iter().map(|(_, item)| item).collect()
}

/// A search for parts of names and addresses.
pub struct Search(Vec<String>);

impl Search {
    pub fn new(typed: &str) -> Self {
        // An international domain is stored in its ASCII form.
        let address = parse::<Email>(typed).map(String::from);
        let folded = fold_loosely(address.as_deref().unwrap_or(typed));
        Self(folded.split_whitespace().map(str::to_owned).collect())
    }

    /// Whether each word is part of one of these texts.
    pub fn matches(&self, texts: &[&str]) -> bool {
        if self.0.is_empty() {
            return true;
        }

        let all = fold_loosely(&texts.join(" "));
        self.0.iter().all(|word| all.contains(word))
    }
}

/// As [`fold`], without accents: a name is often searched for by ear.
pub(crate) fn fold_loosely(text: &str) -> String {
    let folded = fold(text);
    let decomposed = DecomposingNormalizer::new_nfd().normalize(&folded);
    decomposed.replace(|c| matches!(c, '\u{300}'..='\u{36f}'), "")
}

/// The error for a name that is equal to several stored ones.
pub(crate) fn ambiguous(names: impl IntoIterator<Item = impl std::fmt::Display>) -> FieldError {
    let names: Vec<String> = names.into_iter().map(|name| format!("“{name}”")).collect();
    let detail =
        format!("this can mean {}; write one of them exactly, or rename one", names.join(" or "));
    FieldError::new("", "ambiguous", detail)
}

fn duplicate(of: &impl Typed) -> FieldError {
    let detail = format!("this is the same name as “{of}”; letter case does not count");
    FieldError::new("", "duplicate", detail)
}

/// The names of the halls of a space, or of the zones or desks of a hall.
pub(crate) struct Names<T>(BTreeMap<String, Vec<T>>);

impl<'a, T: Typed + 'a> Names<T> {
    pub(crate) fn new(names: impl IntoIterator<Item = &'a T>) -> Self {
        let mut all: BTreeMap<String, Vec<T>> = BTreeMap::new();
        for name in names {
            let equal = all.entry(fold(&name.to_string())).or_default();
            equal.push(name.clone());
        }
        Self(all)
    }

    pub(crate) fn equal_to(&self, name: &T) -> &[T] {
        let equal = self.0.get(&fold(&name.to_string()));
        equal.map_or(&[], Vec::as_slice)
    }

    /// Cleans a new name and adds it, unless an equal one is there.
    pub(crate) fn add(&mut self, name: &mut T) -> Result<(), FieldError> {
        if let Some(other) = self.equal_to(name).first() {
            return Err(duplicate(other));
        }

        *name = parse(&name.to_string())?;
        self.0.insert(fold(&name.to_string()), vec![name.clone()]);
        Ok(())
    }

    /// Gives each name of a document its stored spelling, and cleans the new ones. An error comes
    /// with its name's position.
    pub(crate) fn resolve(
        mut self,
        names: impl IntoIterator<Item = &'a mut T>,
    ) -> Result<(), (usize, FieldError)> {
        let mut used = BTreeSet::new();
        for (number, name) in names.into_iter().enumerate() {
            match self.equal_to(name) {
                equal if equal.contains(name) => {}
                [] => self.add(name).map_err(|error| (number, error))?,
                [stored] => *name = stored.clone(),
                several => return Err((number, ambiguous(several))),
            }

            if !used.insert(name.clone()) {
                return Err((number, duplicate(name)));
            }
        }
        Ok(())
    }
}
