//! Admission control and load shedding: limits on the size and number of requests.
//!
//! A request also waits here for its `Mesto-Min-Index`.

use std::{net::IpAddr, sync::Arc, time::Duration};

use axum::http::{StatusCode, request::Parts};
use mesto_service::shared::{ConcurrencyQuota, ReadError, limits};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, SemaphorePermit};

use crate::{
    App,
    cluster::health::{check_serving, is_probe},
    extract::log_index,
    problem::{Code, Problem},
};

/// Limits the requests in flight, and those that wait for a log index before admission.
#[derive(Debug)]
pub(crate) struct RequestLimiter {
    /// One permit for each request in flight.
    permits: Arc<Semaphore>,
    /// The number of those permits.
    limit: usize,
    /// One permit for each request that waits for its `Mesto-Min-Index`.
    index_waits: Semaphore,
    pub(super) slow_bodies: SlowBodies,
    pub(super) uploads: Arc<Semaphore>,
    /// Event streams, by the address of the client.
    pub(crate) streams: ConcurrencyQuota<IpAddr>,
}

/// Limits the requests whose body arrives slowly. They hold a permit while idle: without a limit, a
/// thousand half-sent requests would keep everybody else out.
#[derive(Debug, Clone)]
pub(crate) struct SlowBodies(Arc<Semaphore>);

impl SlowBodies {
    /// Takes a permit to keep waiting for a body.
    pub(crate) fn try_acquire(&self) -> Result<SemaphorePermit<'_>, Problem> {
        self.0.try_acquire().map_err(|_| {
            Problem::new(
                Code::Overloaded,
                "too many request bodies are arriving slowly; send the body at once",
            )
        })
    }
}

impl RequestLimiter {
    /// Admits `limit` requests at once, and `streams` event streams, of which one client gets half.
    pub(crate) fn new(limit: usize, streams: usize) -> Self {
        Self {
            permits: Arc::new(Semaphore::new(limit)),
            limit,
            slow_bodies: SlowBodies(Arc::new(Semaphore::new(
                limit.div_ceil(limits::SLOW_BODIES_PART),
            ))),
            uploads: Arc::new(Semaphore::new(limits::MAX_UPLOADS)),
            streams: ConcurrencyQuota::new(streams.div_ceil(2)),
            index_waits: Semaphore::new(limits::MAX_INDEX_WAITS),
        }
    }

    pub(crate) fn in_flight(&self) -> usize {
        self.limit.saturating_sub(self.permits.available_permits())
    }
}

/// Admits a request, or refuses it before any work is done.
///
/// Returns the request's permit, or `None` for a health probe, which needs none.
pub(super) async fn admit(
    app: &App,
    head: &Parts,
) -> Result<Option<OwnedSemaphorePermit>, Problem> {
    check_head_size(head)?;

    // The wait comes before the permit, so that waiting requests keep nobody else out.
    if let Some(wanted) = log_index(&head.headers, "Mesto-Min-Index")? {
        wait_for_index(app, wanted).await?;
    }

    // Health checks must not depend on how busy the node is.
    if is_probe(head.uri.path()) {
        return Ok(None);
    }
    check_serving(app, &head.uri)?;

    // Load shedding: a request that finds no free permit is refused, not queued.
    let permit = Arc::clone(&app.admission.permits).try_acquire_owned().map_err(|_| {
        Problem::new(Code::Overloaded, "the node has too many requests in flight; try again soon")
    })?;
    Ok(Some(permit))
}

/// Refuses a request whose URI or headers are too long.
fn check_head_size(head: &Parts) -> Result<(), Problem> {
    let uri = &head.uri;
    if uri.path().len() + uri.query().map_or(0, str::len) > limits::URI_BYTES {
        return Err(Problem::of_status(StatusCode::URI_TOO_LONG));
    }

    // The server stops reading an endless header, but only some way past the limit.
    let lengths = head.headers.iter().map(|(name, value)| name.as_str().len() + value.len());
    if lengths.sum::<usize>() > limits::HEADER_BYTES {
        return Err(Problem::of_status(StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE));
    }

    Ok(())
}

/// Waits until this node has applied the log index that the client asks for.
async fn wait_for_index(app: &App, wanted: u64) -> Result<(), Problem> {
    let ahead = wanted.saturating_sub(*app.applied.borrow());
    if ahead == 0 {
        return Ok(());
    }

    // An index that cannot be reached in time is not waited for.
    if ahead > limits::MAX_INDEX_AHEAD {
        return Err(ReadError::Timeout.into());
    }

    // Anyone may send the header, and the request holds no admission permit yet, so the waits have
    // a limit of their own.
    let _permit = app.admission.index_waits.try_acquire().map_err(|_| {
        Problem::new(Code::Overloaded, "too many requests are waiting for an index; try again soon")
    })?;

    let time_limit = Duration::from_millis(app.service.limits().min_index_wait_ms);
    Ok(app.service.replica().wait_applied(wanted, time_limit).await?)
}
