//! The responses that an OpenAPI document declares, and their comparison with a real one.

use std::collections::BTreeMap;

use axum::http::Method;
use serde::Deserialize;

use super::schema::{Schema, Schemas};
use crate::api::fixture::Response;

const PROBLEM: &str = "application/problem+json";

/// The probes also answer under the API's prefix, but the document lists each only once.
const PREFIXED_PROBES: [&str; 3] = ["/api/v1/livez", "/api/v1/readyz", "/api/v1/metrics"];

#[derive(Deserialize)]
pub(super) struct Document {
    paths: BTreeMap<Route, BTreeMap<String, Operation>>,
    components: Components,
}

/// The segments of a path in the document. A literal segment sorts before a parameter, so the first
/// route that matches is the one that the router takes.
#[derive(Deserialize, PartialEq, Eq, PartialOrd, Ord)]
#[serde(from = "String")]
struct Route(Vec<Segment>);

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Segment {
    Literal(String),
    Parameter,
}

#[derive(Deserialize)]
struct Operation {
    /// By status.
    responses: BTreeMap<String, Declared>,
}

#[derive(Deserialize)]
struct Components {
    schemas: Schemas,
    responses: BTreeMap<String, Declared>,
}

/// A declared response, or a reference to one.
#[derive(Deserialize)]
struct Declared {
    #[serde(rename = "$ref")]
    reference: Option<String>,
    /// By content type.
    #[serde(default)]
    content: BTreeMap<String, Content>,
}

#[derive(Deserialize)]
struct Content {
    schema: Option<Schema>,
}

impl Document {
    /// Every way in which a response differs from its declaration.
    pub(super) fn mismatches(
        &self,
        method: &Method,
        uri: &str,
        response: &Response,
    ) -> Vec<String> {
        let path = uri.split_once('?').map_or(uri, |(path, _query)| path);
        let Some(operation) = self.operation(method, path) else {
            let is_page = !path.starts_with("/api/v1/");
            return if is_page { Vec::new() } else { self.without_operation(method, response) };
        };

        let Some(declared) = operation.responses.get(response.status.as_str()) else {
            return vec![format!("the status {} is not declared", response.status.as_u16())];
        };
        let declared = self.resolve(declared);

        let content_type = content_type(response);
        if declared.content.is_empty() && content_type.is_empty() && response.text.is_empty() {
            return Vec::new();
        }
        let Some(content) = declared.content.get(content_type) else {
            return vec![format!("the content type {content_type:?} is not declared")];
        };

        let has_json = content_type.ends_with("json") && method != Method::HEAD;
        match &content.schema {
            Some(schema) if has_json => self.components.schemas.mismatches(schema, &response.body),
            _ => Vec::new(),
        }
    }

    fn operation(&self, method: &Method, path: &str) -> Option<&Operation> {
        let is_probe = PREFIXED_PROBES.contains(&path);
        let path = if is_probe { path.trim_start_matches("/api/v1") } else { path };
        let segments: Vec<&str> = path.split('/').collect();
        let (_, operations) = self.paths.iter().find(|(route, _)| route.matches(&segments))?;

        // The router answers `HEAD` as it does `GET`.
        let method = if method == Method::HEAD { &Method::GET } else { method };
        operations.get(&method.as_str().to_ascii_lowercase())
    }

    /// A request that is no operation of the API must get a problem.
    fn without_operation(&self, method: &Method, response: &Response) -> Vec<String> {
        // A browser's preflight is part of the operation that it asks about.
        if method == Method::OPTIONS && response.status == 204 {
            return Vec::new();
        }
        if content_type(response) != PROBLEM {
            return vec!["the operation is not declared".to_owned()];
        }
        if method == Method::HEAD {
            return Vec::new();
        }

        let schemas = &self.components.schemas;
        schemas.mismatches(schemas.named("ProblemBody"), &response.body)
    }

    fn resolve<'a>(&'a self, declared: &'a Declared) -> &'a Declared {
        let Some(reference) = &declared.reference else {
            return declared;
        };
        &self.components.responses[reference.trim_start_matches("#/components/responses/")]
    }
}

impl From<String> for Route {
    fn from(path: String) -> Self {
        let segments = path.split('/').map(|text| {
            if text.starts_with('{') { Segment::Parameter } else { Segment::Literal(text.into()) }
        });
        Self(segments.collect())
    }
}

impl Route {
    fn matches(&self, path: &[&str]) -> bool {
        // From the end, where routes differ most.
        self.0.len() == path.len()
            && self.0.iter().zip(path).rev().all(|(segment, text)| match segment {
                Segment::Literal(literal) => literal == text,
                Segment::Parameter => true,
            })
    }
}

/// The content type without its parameters; empty if there is none.
fn content_type(response: &Response) -> &str {
    let header = response.header("content-type");
    header.split_once(';').map_or(header, |(content_type, _parameters)| content_type)
}
