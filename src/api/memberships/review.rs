//! The dry run of a change of terms, which `?dry_run=true` asks for.
//!
//! The handler runs as always, but on a service that stores nothing, and the response is the
//! review.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use mesto_service::use_cases::DryRun;
use mesto_service::{Admin, Service};

use super::wire::review::ReviewBody;
use crate::App;
use crate::extract::{QueryIsRead, bad_query, split_query};
use crate::problem::Problem;
use crate::response::large_json;

#[derive(Debug, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct ReviewQuery {
    /// With `true`, nothing changes, and the response is 200 with a `ReviewBody` in place of the usual one
    #[param(value_type = Option<bool>, nullable = false)]
    dry_run: bool,
}

/// Where a handler's writes go.
pub(crate) enum Target<'a> {
    Cluster(&'a Arc<Service>),
    DryRun(Box<DryRun>),
}

impl FromRequestParts<Arc<App>> for ReviewQuery {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _app: &Arc<App>) -> Result<Self, Problem> {
        let mut query = split_query(parts.uri.query().unwrap_or(""), &[("dry_run", false)])?;
        let dry_run = query.flag("dry_run")?;
        if let Some(name) = query.first_name() {
            return Err(bad_query(name, "this write takes only dry_run"));
        }

        parts.extensions.insert(QueryIsRead);
        Ok(Self { dry_run })
    }
}

impl ReviewQuery {
    pub(crate) async fn target<'a>(
        &self,
        app: &'a App,
        admin: &Admin,
    ) -> Result<Target<'a>, Problem> {
        if self.dry_run {
            Ok(Target::DryRun(Box::new(app.service.begin_dry_run(admin).await?)))
        } else {
            Ok(Target::Cluster(&app.service))
        }
    }
}

impl Target<'_> {
    pub(crate) fn service(&self) -> &Arc<Service> {
        match self {
            Self::Cluster(service) => service,
            Self::DryRun(dry_run) => dry_run.service(),
        }
    }

    /// The handler's own response, or the review of its dry run.
    pub(crate) async fn respond(self, own: impl IntoResponse) -> Result<Response, Problem> {
        let Self::DryRun(dry_run) = self else {
            return Ok(own.into_response());
        };
        let review = dry_run.review().await?;
        Ok(large_json(review, |review| ReviewBody::show(&review)).await?)
    }
}
