//! An interface reduced to lines of text, so that two versions can be compared as sets.

use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Surface {
    /// The features that users can rely on. None may be removed.
    offers: BTreeSet<String>,
    /// The requirements on users of an offer, each with its strictness. None may be added or
    /// tightened on an old offer.
    demands: BTreeMap<(String, String), i64>,
}

impl Surface {
    pub(super) fn offer(&mut self, what: impl Into<String>) {
        self.offers.insert(what.into());
    }

    pub(super) fn demand(&mut self, offer: &str, what: impl Into<String>) {
        self.limit(offer, what, 0);
    }

    /// A demand with a number: the greater, the stricter.
    pub(super) fn limit(&mut self, offer: &str, what: impl Into<String>, strictness: i64) {
        self.demands.insert((offer.to_owned(), what.into()), strictness);
    }

    /// The changes in `today` that break a user of this surface.
    pub(super) fn broken_by(&self, today: &Self) -> Vec<String> {
        let gone = self.offers.difference(&today.offers);
        let stricter = today.demands.iter().filter(|(demand, strictness)| {
            let before = self.demands.get(*demand);
            self.offers.contains(&demand.0) && before.is_none_or(|before| before < *strictness)
        });
        gone.map(|offer| format!("gone: {offer}"))
            .chain(stricter.map(|((offer, what), _)| format!("new: {offer} {what}")))
            .collect()
    }
}
