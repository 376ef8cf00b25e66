//! Uploading and reading stored images, and the use cases for the picture of a hall's floor.

use std::{fmt, sync::Arc};

use bytes::Bytes;
use mesto_booking::model::{Hall, ImageId, ImageInfo, ImageOwner, ImagePart};
use mesto_booking::values::{Added, Since, gate};
use mesto_booking::{Command, query};
use parking_lot::Mutex;
use quick_cache::{Weighter, unsync::Cache};
use tokio::sync::Semaphore;

use super::image_codec;
use crate::shared::{
    Admin, Consistency, Failure, IMAGE_CACHE_BYTES, Indexed, Proposed, ReadView, Viewer, Write,
    boxed,
};
use crate::use_cases::Service;
use crate::use_cases::spaces::floors::hall_named;

/// An image as it is stored and served.
#[derive(Clone, PartialEq, Eq)]
pub struct Image {
    pub info: ImageInfo,
    pub bytes: Bytes,
}

impl fmt::Debug for Image {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.info.fmt(f)
    }
}

/// A node's image cache and its limit on concurrent conversions.
pub(crate) struct Images {
    /// An id is a hash of the content, so no entry is ever out of date.
    cache: Mutex<Cache<ImageId, Image, ImageWeight>>,
    /// One conversion at a time, because one can take some hundred megabytes.
    conversions: Arc<Semaphore>,
}

impl Default for Images {
    fn default() -> Self {
        Self {
            cache: Mutex::new(Cache::with_weighter(IMAGE_CACHE_BYTES, ImageWeight)),
            conversions: Arc::new(Semaphore::new(1)),
        }
    }
}

#[derive(Clone)]
struct ImageWeight;

impl Weighter<ImageId, Image> for ImageWeight {
    fn weight(&self, _: &ImageId, image: &Image) -> u64 {
        image.bytes.len() as u64
    }
}

impl Service {
    /// The picture of a hall; space and hall are given by id or name. Only staff see the picture of
    /// an archived hall.
    #[boxed]
    pub async fn hall_image(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        place: (&str, &str),
    ) -> Result<Indexed<Image>, Failure> {
        self.read(viewer, consistency, |view| {
            let (hall, is_archived) = find_hall(view, place)?;
            let is_staff = viewer == Viewer::System
                || view.caller.is_some_and(|caller| caller.manages(hall.space));
            if is_archived && !is_staff {
                return Err(Failure::NotFound("image"));
            }

            hall.image.and_then(|id| self.image_in(view, id)).ok_or(Failure::NotFound("image"))
        })
        .await?
        .transpose()
    }

    /// Makes an uploaded file the picture of a hall. Returns the updated hall and the stored image.
    ///
    /// # Errors
    /// Fails if there is no such hall, and at the field `/image` if the file is not a usable image.
    #[boxed]
    pub async fn put_hall_image(
        &self,
        admin: &Admin,
        write: &Write,
        place: (&str, &str),
        file: Bytes,
    ) -> Result<Indexed<(Hall, ImageInfo)>, Failure> {
        let (mut hall, _) = self.read_as_admin(admin, |view| find_hall(view, place)).await?.value?;
        let image = self.convert_image(ImageOwner::Hall(hall.id), file).await?;
        hall.image = Added(Some(image.info.id));

        let command =
            Command::SetHallImage { since: Since, hall: hall.id, image: hall.image.get() };
        let proposed = self.propose_with_image(admin, write, Some(&image), command).await?;
        Ok(Indexed { index: proposed.index, value: (hall, image.info) })
    }

    /// Removes the picture of a hall, if it has one. Returns the log index.
    #[boxed]
    pub async fn remove_hall_image(
        &self,
        admin: &Admin,
        write: &Write,
        place: (&str, &str),
    ) -> Result<u64, Failure> {
        let (hall, _) = self.read_as_admin(admin, |view| find_hall(view, place)).await?.value?;
        let command = Command::SetHallImage { since: Since, hall: hall.id, image: None };
        Ok(self.propose(admin.actor(), write, command).await?.index)
    }

    /// An image that this view's branding or one of its halls or rooms names.
    pub(crate) fn image_in(&self, view: &ReadView<'_>, id: ImageId) -> Option<Image> {
        if let Some(image) = self.images.cache.lock().get(&id) {
            return Some(image.clone());
        }

        let info = query::image(view.store, id)?.info;
        let bytes = Bytes::from(query::image_bytes(view.store, id));
        // A failed read returns fewer bytes, and the view reports the failure afterwards.
        if bytes.len() != info.size_bytes {
            return None;
        }

        let image = Image { info, bytes };
        self.images.cache.lock().insert(id, image.clone());
        Some(image)
    }

    /// Decodes an uploaded file and re-encodes it, off the async threads.
    pub(crate) async fn convert_image(
        &self,
        owner: ImageOwner,
        file: Bytes,
    ) -> Result<Image, Failure> {
        self.require_format(gate::HAS_IMAGES.format()).await?;

        let permit = Arc::clone(&self.images.conversions).acquire_owned().await;
        let converted = tokio::task::spawn_blocking(move || {
            // The work continues if its request is dropped, so it must hold the permit.
            let _permit = permit;
            image_codec::convert(owner, &file)
        })
        .await
        .map_err(|_| Failure::Internal("an image decoder panicked"))?;

        let pointer = match owner {
            ImageOwner::Logo => "/logo",
            ImageOwner::Hall(_) | ImageOwner::Room(..) => "/image",
        };
        converted.map_err(|error| Failure::field(pointer, error.code(), error.to_string()))
    }

    /// Uploads the parts of an image that the state lacks, then proposes the command that puts it
    /// in use.
    pub(crate) async fn propose_with_image(
        &self,
        admin: &Admin,
        write: &Write,
        image: Option<&Image>,
        command: Command,
    ) -> Result<Proposed, Failure> {
        let prepare = || async {
            if let Some(image) = image {
                self.upload_image(admin, write, image).await?;
            }
            Ok((command.clone(), ()))
        };
        self.propose_by_schedule(admin.actor(), write, prepare).await.decided
    }

    async fn upload_image(
        &self,
        admin: &Admin,
        write: &Write,
        image: &Image,
    ) -> Result<(), Failure> {
        // An interrupted upload of the same image is continued.
        let stored =
            self.read_as_admin(admin, |view| query::image(view.store, image.info.id)).await?;
        let received = stored.value.map_or(0, |upload| upload.received_bytes);

        let unkeyed = Write::unkeyed(&write.context);
        for part in ImagePart::all(image.info, &image.bytes) {
            if part.offset >= received {
                let command = Command::AppendImage { since: Since, part };
                self.propose(admin.actor(), &unkeyed, command).await?;
            }
        }
        Ok(())
    }
}

/// A hall, and whether it or its space is archived.
fn find_hall(view: &ReadView<'_>, (space, hall): (&str, &str)) -> Result<(Hall, bool), Failure> {
    let space = query::space_by_id_or_slug(view.store, space).ok_or(Failure::NotFound("space"))?;
    let hall = hall_named(&query::halls(view.store, space.id), hall)?.clone();
    let is_archived = space.is_archived() || hall.is_archived();
    Ok((hall, is_archived))
}
