//! The doctor's findings.

use std::sync::Arc;

use axum::extract::State;
use mesto_service::use_cases::Diagnosis;

use crate::{
    App,
    extract::{Administrator, NoParameters, Query},
};

/// Diagnose the cluster
///
/// The cluster's problems and their remedies, as this node sees them now. A finding's `severity` is `problem` or `advice`, and its `node` is
/// `null` if it concerns the whole cluster. `failures_tolerated` is how many more voters can fail. `backup` is `null` without continuous backup.
#[utoipa::path(
    get,
    path = "/api/v1/cluster/doctor",
    tag = "cluster",
    operation_id = "diagnose_cluster",
    responses(
        (
            status = 200,
            description = "The findings",
            body = serde_json::Value,
            example = json!({
                "findings": [{
                    "kind": "member_down", "severity": "problem", "node": 3, "detail": "…",
                    "remedy": "…"
                }],
                "failures_tolerated": 0,
                "backup": {"age_s": 0, "base_time_ms": 1_796_007_600_000_u64}
            }),
        ),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    _: Query<NoParameters>,
) -> axum::Json<Diagnosis> {
    axum::Json(app.service.diagnosis(&admin))
}
