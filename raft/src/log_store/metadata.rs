//! Durable metadata: small named values, such as the vote, that the log keeps beside its entries.

use std::io;

use mesto_storage::{Log, StorageError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use thiserror::Error;
use tokio::sync::oneshot;

use crate::codec::{self, CodecError};

#[derive(Debug, Error)]
pub(crate) enum MetaError {
    #[error(transparent)]
    Storage(#[from] StorageError),
    #[error("stored metadata: {0}")]
    Codec(#[from] CodecError),
    #[error("the store's writer has stopped")]
    Stopped,
}

impl From<MetaError> for io::Error {
    fn from(error: MetaError) -> Self {
        io::Error::other(error)
    }
}

/// Reads metadata that [`put_meta`] wrote.
pub(crate) fn get_meta<T: DeserializeOwned>(
    log: &Log,
    key: &'static str,
) -> Result<Option<T>, MetaError> {
    let Some(bytes) = log.get_meta(key)? else {
        return Ok(None);
    };
    Ok(Some(codec::decode(&bytes)?))
}

/// Writes metadata; it is on the disk when this returns.
pub(crate) async fn put_meta<T: Serialize>(
    log: &Log,
    key: &'static str,
    value: &T,
) -> Result<(), MetaError> {
    let bytes = codec::encode(value);
    completed(|done| log.put_meta(key, bytes, true, done)).await
}

/// Starts an operation of the store that reports through a callback, and waits for its result.
pub(crate) async fn completed(start: impl FnOnce(mesto_storage::Done)) -> Result<(), MetaError> {
    let (sender, receiver) = oneshot::channel();
    start(Box::new(move |result| {
        // This fails only if the caller has stopped waiting.
        let _ = sender.send(result);
    }));

    receiver.await.map_err(|_| MetaError::Stopped)?.map_err(MetaError::from)
}
