//! Calls to the service that survive a lost leader.
//!
//! Reads fall back to local state, and writes are retried.

use mesto_booking::model::{Role, Space};
use mesto_booking::query::MAX_PAGE_ITEMS;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::shared::{ProposeError, ReadError};
use mesto_service::{Admin, Consistency, Failure, Indexed};

use super::context::PageContext;

/// The result of a read, and whether it may be stale.
pub struct Read<T> {
    pub indexed: Indexed<T>,
    /// Whether the result may be stale because there is currently no leader.
    pub stale: bool,
}

/// Reads linearizably. Without a leader, it falls back to this node's state and marks the result as
/// stale, for the page to show.
pub async fn read<T, F>(query: impl Fn(Consistency) -> F) -> Result<Read<T>, Failure>
where
    F: Future<Output = Result<Indexed<T>, Failure>>,
{
    match query(Consistency::Linearizable).await {
        Err(Failure::Read(ReadError::NoLeader)) => {
            let indexed = query(Consistency::LOCAL).await?;
            Ok(Read { indexed, stale: true })
        }
        indexed => Ok(Read { indexed: indexed?, stale: false }),
    }
}

/// All spaces that the visitor may see, in natural order of name. An administrator sees the
/// archived ones too.
pub(crate) async fn all_spaces(ctx: &PageContext) -> Result<Read<Vec<Space>>, Failure> {
    let service = ctx.service();
    let mut all = Vec::new();
    let mut after = None;

    loop {
        let next_page = |consistency| async move {
            match ctx.caller() {
                Some(caller) if caller.role == Role::Admin => {
                    let admin = Admin::User(*caller);
                    service.spaces_with_archived(&admin, consistency, after, MAX_PAGE_ITEMS).await
                }
                _ => service.spaces(ctx.viewer(), consistency, after, MAX_PAGE_ITEMS).await,
            }
        };
        let Read { indexed, stale } = read(next_page).await?;
        all.extend(indexed.value.items);
        after = indexed.value.next;

        if after.is_none() {
            let value = sorted_by_name(all, |space: &Space| space.details.name.as_str());
            return Ok(Read { indexed: Indexed { value, index: indexed.index }, stale });
        }
    }
}

/// How long a write is retried before the user is asked to retry.
const WRITE_RETRY_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(12);

/// A wait longer than this is explained on the next page.
const SLOW_WRITE: std::time::Duration = std::time::Duration::from_millis(350);

/// Runs a write, and retries it under the same key if there is no leader or the reply was lost.
pub async fn with_retries<T, F>(call: impl Fn() -> F) -> Result<T, Failure>
where
    F: Future<Output = Result<T, Failure>>,
{
    let (result, _was_slow) = with_timed_retries(call).await;
    result
}

/// As [`with_retries`], and also returns whether it took so long that the page should explain it.
pub async fn with_timed_retries<T, F>(call: impl Fn() -> F) -> (Result<T, Failure>, bool)
where
    F: Future<Output = Result<T, Failure>>,
{
    let began = tokio::time::Instant::now();
    loop {
        let outcome = call().await;
        let should_retry = outcome.as_ref().is_err_and(is_worth_retrying);
        if !should_retry || began.elapsed() > WRITE_RETRY_TIMEOUT {
            return (outcome, began.elapsed() > SLOW_WRITE);
        }
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    }
}

/// Whether a write failed only because the cluster could not be reached, or its reply was lost.
fn is_worth_retrying(failure: &Failure) -> bool {
    match failure {
        Failure::Propose(ProposeError::NoLeader | ProposeError::Unknown)
        | Failure::Read(ReadError::NoLeader) => true,
        Failure::After(cause) => matches!(**cause, Failure::Propose(_) | Failure::Read(_)),
        _ => false,
    }
}
