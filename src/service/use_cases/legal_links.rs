//! Reading the owner's legal links for pages and emails.

use mesto_booking::model::LegalLinks;
use mesto_booking::query;

use crate::use_cases::Service;

impl Service {
    /// Returns the links from this node's state. It is one lookup and needs no quorum.
    pub fn local_legal_links(&self) -> LegalLinks {
        let read = self.read_local(|view| query::legal_links(view.store));
        read.map_or_default(|indexed| indexed.value)
    }
}
