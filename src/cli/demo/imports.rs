//! Imports the files of the large example, in small parts.

use anyhow::ensure;
use bytes::Bytes;
use serde_json::Value;

use crate::cli::client::{NodeFailure, RequestAttempts};
use crate::cli::{Client, Method};

/// An unoptimised node takes longer than the election timeout to apply a full batch, and the
/// cluster then keeps losing its leader.
const ROWS_PER_UPLOAD: usize = 80;

/// Imports a CSV file with one row a line, and fails if a row is refused. Returns the number of
/// rows.
pub(super) async fn all(client: &Client, list: &str, file: &str) -> anyhow::Result<u64> {
    let mut lines = file.split_inclusive('\n');
    // The first line saves the node a search for the separator, which takes longer than the rows of
    // a part.
    let header = format!("sep=,\n{}", lines.next().unwrap_or_default());
    let rows = Vec::from_iter(lines);

    for part in rows.chunks(ROWS_PER_UPLOAD) {
        let report = upload(client, list, header.clone() + &part.concat()).await?;
        ensure!(
            report["refused"] == 0,
            "rows of the example were refused: {}",
            report["problems"][0]
        );
    }
    Ok(rows.len() as u64)
}

/// Returns the report of the import. It may be sent again, because rows that are stored already
/// count as unchanged.
pub(super) async fn upload(client: &Client, list: &str, file: String) -> anyhow::Result<Value> {
    let path = format!("/api/v1/admin/imports/{list}");
    let file = Bytes::from(file);
    let mut failover = RequestAttempts::new(client, &Method::POST, &path);
    loop {
        let node = failover.node()?;
        let failure = match client.upload(node, &path, file.clone()).await {
            Ok(answer) if answer.is_retryable() => NodeFailure::Unavailable(answer),
            Ok(answer) => {
                failover.served(node);
                ensure!(answer.is_success(), answer.refused(&Method::POST, &path));
                return Ok(answer.body);
            }
            Err(error) => error.into(),
        };
        Box::pin(failover.failed(node, failure)).await?;
    }
}
