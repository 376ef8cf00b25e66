//! The configuration that is stored in the cluster, and the test email; for the operator only.

use std::{collections::BTreeMap, sync::Arc};

use axum::extract::State;
use mesto_service::shared::text;
use mesto_service::use_cases::cluster_config::pointer;
use mesto_service::use_cases::{ConfigView, Setting, SettingChanges};
use mesto_service::{Admin, Failure};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{
    App,
    extract::{Json, NoBody, NoParameters, Operator, Query},
    problem::Problem,
    response::JsonResponse,
};

/// New values by their keys in `cluster.toml`, either as `mail.smtp_host` or in an object for each table. `null` removes a value.
#[derive(Deserialize, ToSchema)]
#[schema(example = json!({
    "mail.transport": "smtp", "mail.smtp_host": "smtp.example.com", "backup.keep_days": null
}))]
pub(crate) struct ConfigPatch(BTreeMap<String, Value>);

/// The configuration on the responding node.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct ConfigBody {
    node: u64,
    /// Every key that the cluster can store.
    settings: Vec<SettingBody>,
}

/// One key. A secret's value is never shown.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct SettingBody {
    #[schema(example = "mail.smtp_host")]
    key: String,
    secret: bool,
    /// The value on this node.
    value: Value,
    /// The source of the value on this node: `default`, `cluster`, `file` or `environment`.
    source: &'static str,
    /// Whether the cluster stores a value.
    stored: bool,
    stored_value: Value,
    /// The nodes whose file or environment sets this key, and so overrides the cluster's value.
    overridden_on: Vec<u64>,
}

/// The recipient of a test email.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TestEmailRequest {
    #[schema(example = "owner@example.com")]
    to: String,
}

/// A test email that the mail server has accepted.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct TestEmailBody {
    /// The server's last reply.
    reply: String,
}

impl ConfigPatch {
    /// Flattens the patch, so that `{"mail": {"from": …}}` and `{"mail.from": …}` give the same
    /// key.
    fn into_changes(self) -> Result<SettingChanges, Problem> {
        let mut changes = SettingChanges::new();
        for (name, value) in self.0 {
            let values = match value {
                Value::Object(table) => {
                    table.into_iter().map(|(key, value)| (format!("{name}.{key}"), value)).collect()
                }
                value => vec![(name, value)],
            };

            for (key, value) in values {
                if changes.contains_key(&key) {
                    return Err(Problem::field(&pointer(&key), "malformed", "is given twice"));
                }
                changes.insert(key, value);
            }
        }

        Ok(changes)
    }
}

impl From<ConfigView> for ConfigBody {
    fn from(view: ConfigView) -> Self {
        let body = |setting: Setting| SettingBody {
            key: setting.key,
            secret: setting.is_secret,
            value: setting.value,
            source: setting.source.name(),
            stored: setting.stored.is_some(),
            stored_value: setting.stored.unwrap_or_default(),
            overridden_on: setting.overridden_on,
        };
        Self { node: view.node, settings: view.settings.into_iter().map(body).collect() }
    }
}

/// The stored configuration
///
/// The keys of `[mail]`, `[backup]` and `[webhooks]`: what the cluster stores, and what is in effect on this node.
#[utoipa::path(
    get,
    path = "/api/v1/cluster/config",
    tag = "cluster",
    operation_id = "show_config",
    responses(
        (status = 200, description = "The configuration", body = ConfigBody),
        (status = 409, description = "`cluster_refused`: this node is not part of a cluster"),
    ),
)]
pub(crate) async fn show(
    State(app): State<Arc<App>>,
    _: Operator,
    query: Query<NoParameters>,
) -> Result<JsonResponse<ConfigBody>, Problem> {
    let view = app.service.cluster_config(&Admin::Operator, query.consistency).await?;
    Ok(JsonResponse::ok(view, ConfigBody::from))
}

/// Change the stored configuration
///
/// All values are stored, or none, and take effect without a restart. The node first tests the mail server and the archive, if
/// the change concerns them, which can take ten seconds. A secret needs a data key.
#[utoipa::path(
    patch,
    path = "/api/v1/cluster/config",
    tag = "cluster",
    operation_id = "change_config",
    request_body = ConfigPatch,
    responses(
        (status = 200, description = "The configuration afterwards", body = ConfigBody),
        (status = 409, description = "`upgrade_pending`"),
        (
            status = 412,
            description = "`version_mismatch`: another change came between the check and this one",
        ),
    ),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    _: Operator,
    request: Json<ConfigPatch>,
) -> Result<JsonResponse<ConfigBody>, Problem> {
    let write = request.write;
    let changes = request.value.into_changes()?;
    let view =
        Box::pin(app.service.change_cluster_config(&Admin::Operator, &write, changes)).await?;
    Ok(JsonResponse::ok(view, ConfigBody::from))
}

/// Adopt this node's configuration
///
/// Stores the values of this node's file in the cluster, and with a data key the secrets in its environment too.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/config/adopt",
    tag = "cluster",
    operation_id = "adopt_config",
    responses(
        (status = 200, description = "The configuration afterwards", body = ConfigBody),
        (status = 409, description = "`upgrade_pending`"),
        (
            status = 412,
            description = "`version_mismatch`: another change came between the check and this one",
        ),
    ),
)]
pub(crate) async fn adopt(
    State(app): State<Arc<App>>,
    _: Operator,
    request: NoBody,
) -> Result<JsonResponse<ConfigBody>, Problem> {
    let view = Box::pin(app.service.adopt_cluster_config(&request.write)).await?;
    Ok(JsonResponse::ok(view, ConfigBody::from))
}

/// Send a test email
///
/// This node sends it at once. A repeated request sends another.
#[utoipa::path(
    post,
    path = "/api/v1/cluster/test-email",
    tag = "cluster",
    operation_id = "send_test_email",
    request_body = TestEmailRequest,
    responses(
        (status = 200, description = "The mail server has accepted it", body = TestEmailBody),
        (
            status = 409,
            description = "`cluster_refused`: it was not sent, and `detail` has the cause and the \
                server's reply",
        ),
    ),
)]
pub(crate) async fn test_email(
    State(app): State<Arc<App>>,
    _: Operator,
    request: Json<TestEmailRequest>,
) -> Result<JsonResponse<TestEmailBody>, Problem> {
    let to =
        text::parse(&request.value.to).map_err(|error| Failure::Fields(vec![error.at("/to")]))?;
    let reply = app.service.send_test_email(&Admin::Operator, &to).await?;
    Ok(JsonResponse::ok(reply, |reply| TestEmailBody { reply }))
}
