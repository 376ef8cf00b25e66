//! Branding (name, accent colour and logo), and the pictures of halls, stored like the logo.

mod image_check;
mod image_codec;
pub mod images;
pub mod palette;

use bytes::Bytes;
use mesto_booking::model::{Branding, BrandingChange, ImageOwner};
use mesto_booking::values::Since;
use mesto_booking::{Command, query};

use self::images::Image;
use crate::shared::{Admin, Consistency, Failure, Indexed, Viewer, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// Returns the branding from this node's state, for a page. It is one lookup and needs no
    /// quorum.
    pub fn local_branding(&self) -> Branding {
        let read = self.read_local(|view| query::branding(view.store));
        read.map_or_default(|indexed| indexed.value)
    }

    #[boxed]
    pub async fn branding(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Branding>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::branding(view.store)).await
    }

    /// The logo, which is public: the sign-in page shows it.
    #[boxed]
    pub async fn logo(&self, consistency: Consistency) -> Result<Indexed<Image>, Failure> {
        self.read(Viewer::Anonymous, consistency, |view| {
            self.image_in(view, query::branding(view.store).logo?)
        })
        .await?
        .found_or(Failure::NotFound("logo"))
    }

    /// Changes the branding in one step. A new logo is given as the uploaded file.
    ///
    /// # Errors
    /// Fails at the field `/logo` if the file is not a usable image, and if the branding has
    /// another version.
    #[boxed]
    pub async fn change_branding(
        &self,
        admin: &Admin,
        write: &Write,
        change: BrandingChange<Bytes>,
    ) -> Result<Indexed<Branding>, Failure> {
        let logo = match change.logo.clone().value() {
            Some(file) => Some(self.convert_image(ImageOwner::Logo, file).await?),
            None => None,
        };

        let command = Command::ChangeBranding {
            since: Since,
            change: BrandingChange {
                name: change.name,
                accent: change.accent,
                logo: change.logo.and_then(|_| logo.as_ref().map(|image| image.info.id)),
                expected_version: change.expected_version,
            },
        };
        let proposed = self.propose_with_image(admin, write, logo.as_ref(), command).await?;
        self.after(&proposed, |view| Some(query::branding(view.store))).await
    }
}
