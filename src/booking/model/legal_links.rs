//! The links to the owner's privacy notice, imprint and house rules, which pages and emails show.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::values::WebAddress;

/// A page of the owner's own site. Links are shown in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum LegalPage {
    Privacy,
    Imprint,
    HouseRules,
}

impl LegalPage {
    pub const ALL: [Self; 3] = [Self::Privacy, Self::Imprint, Self::HouseRules];

    /// The name of its setting in the API and in forms.
    pub const fn setting(self) -> &'static str {
        match self {
            Self::Privacy => "privacy_url",
            Self::Imprint => "imprint_url",
            Self::HouseRules => "house_rules_url",
        }
    }
}

/// The links that are set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LegalLinks(BTreeMap<LegalPage, WebAddress>);

/// A change of the links. `None` removes one, and a page that is not named keeps its link.
pub type LegalLinksChange = BTreeMap<LegalPage, Option<WebAddress>>;

impl LegalLinks {
    pub fn get(&self, page: LegalPage) -> Option<&WebAddress> {
        self.0.get(&page)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = (LegalPage, &WebAddress)> {
        self.0.iter().map(|(page, address)| (*page, address))
    }

    /// The links after a change, or `None` if none is left.
    pub(crate) fn changed(mut self, change: LegalLinksChange) -> Option<Self> {
        for (page, address) in change {
            match address {
                Some(address) => self.0.insert(page, address),
                None => self.0.remove(&page),
            };
        }

        if self.is_empty() { None } else { Some(self) }
    }
}
