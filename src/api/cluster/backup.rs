//! The backup endpoint, which needs the operator's token.
//!
//! A backup holds everything, including password hashes and the keys that sign access tokens.
//! Administrators are trusted with less than that, so they are refused.

use std::{io, sync::Arc, time::Duration};

use axum::{
    body::{Body, Bytes},
    extract::State,
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use futures_util::{StreamExt, stream};
use mesto_service::shared::{Control, limits};
use tokio::sync::mpsc::{self, Sender, error::SendTimeoutError};

use crate::{
    App, cluster,
    extract::{NoParameters, Operator, Query},
    middleware::ResponseIndex,
    problem::{Code, Problem},
};

/// How many chunks are read ahead of the client.
const CHUNKS_AHEAD: usize = 2;

/// Take a backup
///
/// The whole state at one log index: `mesto backup` fetches it, `mesto restore` restores it into a new cluster. It holds all that
/// was acknowledged before the call, or with `consistency=local` what this node has, which needs no quorum. The node builds it
/// before the first byte comes. The file has checksums and an end marker, so truncation is detected. It holds the keys that sign
/// access tokens, so this call needs the operator's token.
#[utoipa::path(
    get,
    path = "/api/v1/cluster/backup",
    tag = "cluster",
    operation_id = "take_backup",
    responses(
        (
            status = 200,
            description = "The backup, in clear. `Mesto-Index` is an index that it contains, and \
                `Mesto-Recipient` the cluster's `backup.recipient`, if it has one",
            body = Vec<u8>,
            content_type = "application/octet-stream",
        ),
        (status = 409, description = "`cluster_refused`"),
    ),
)]
pub(crate) async fn take(
    State(app): State<Arc<App>>,
    _: Operator,
    query: Query<NoParameters>,
) -> Result<Response, Problem> {
    let control = Arc::clone(cluster::control(&app)?);
    let permit = Arc::clone(&app.backups).try_acquire_owned().map_err(|_| {
        Problem::new(Code::Overloaded, "too many backups are being fetched from this node")
    })?;

    // The read returns nothing. It waits until this node is as current as `consistency` asks.
    let reached = app.service.read(None, query.consistency, |_| ()).await?;

    let recipient = control.backup_recipient().and_then(|key| HeaderValue::try_from(key).ok());

    // The task holds the permit until it has sent the last chunk, or given up.
    let (sender, mut receiver) = mpsc::channel(CHUNKS_AHEAD);
    tokio::spawn(async move {
        send_chunks(control.as_ref(), &sender).await;
        drop(permit);
    });

    let body = Body::from_stream(stream::poll_fn(move |context| receiver.poll_recv(context)));
    let content_type = HeaderValue::from_static("application/octet-stream");
    let mut response =
        (StatusCode::OK, [(header::CONTENT_TYPE, content_type)], body).into_response();
    if let Some(recipient) = recipient {
        response.headers_mut().insert("mesto-recipient", recipient);
    }
    response.extensions_mut().insert(ResponseIndex(reached.index));
    Ok(response)
}

/// Takes a backup and sends its chunks. A failure is sent as the last item, which cuts the
/// connection.
async fn send_chunks(control: &dyn Control, sender: &Sender<io::Result<Bytes>>) {
    let mut chunks = match control.backup().await {
        Ok(chunks) => chunks,
        Err(error) => stream::iter([Err(io::Error::other(error))]).boxed(),
    };

    let stall_timeout = Duration::from_millis(limits::BACKUP_STALL_MS);
    while let Some(chunk) = chunks.next().await {
        if let Err(error) = &chunk {
            tracing::error!(%error, "a backup was aborted");
        }
        match sender.send_timeout(chunk, stall_timeout).await {
            Ok(()) => {}
            Err(SendTimeoutError::Closed(_)) => return,
            Err(SendTimeoutError::Timeout(_)) => {
                tracing::warn!("a backup was aborted because the client stopped reading");
                // The partial file lacks its end, so a reader detects the truncation.
                return;
            }
        }
    }
}
