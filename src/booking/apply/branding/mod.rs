//! Changing the branding. `images.rs` stores the logo and the pictures of halls.

mod images;

use super::{Applier, check_version};
use crate::model::{AccountEvent, Branding, BrandingChange, ImageId, ImageOwner, Outcome, Refusal};
use crate::store::keys;

impl Applier<'_> {
    pub(super) fn change_branding(
        &mut self,
        change: BrandingChange<ImageId>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let old = keys::BRANDING.get_or_default(self.store);
        check_version(change.expected_version, old.version)?;

        let mut new = Branding {
            name: change.name.applied_to(old.name.clone()),
            accent: change.accent.applied_to(old.accent),
            logo: change.logo.applied_to(old.logo),
            version: old.version,
        };

        if new != old {
            self.replace_image(ImageOwner::Logo, old.logo, new.logo)?;
            new.version += 1;
            keys::BRANDING.put(self.store, &new);
            self.note(AccountEvent::BrandingChanged);
        }
        Ok(Outcome::Done)
    }
}
