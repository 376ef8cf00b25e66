//! An operation of the API: a handler, and the description that `#[utoipa::path]` generates for it.
//!
//! Each operation is a few function pointers, so the code that routes and describes it is compiled
//! once for all of them.

use std::sync::Arc;

use axum::{Router, routing::MethodFilter};
use utoipa::{
    __dev::{SchemaReferences, Tags},
    openapi::{self, HttpMethod, OpenApi, RefOr, Schema},
};

use crate::{App, handler::BoxedHandler};

/// Lists operations by module: `bookings::waitlist { join, leave }`.
///
/// For a handler `join`, `#[utoipa::path]` generates the type `__path_join`, which describes it.
macro_rules! operations {
    ($($($module:ident)::+ { $($handler:ident),+ })+) => {{
        let mut all = Vec::new();
        $({
            use crate::$($module)::+ as module;
            $(all.push(Operation::new::<pastey::paste!(module::[<__path_ $handler>])>(
                crate::handler::BoxedHandler::new(module::$handler),
            ));)+
        })+
        all
    }};
}
pub(crate) use operations;

/// A handler with the functions that describe it.
pub(crate) struct Operation {
    handler: BoxedHandler,
    path: fn() -> String,
    methods: fn() -> Vec<HttpMethod>,
    description: fn() -> openapi::path::Operation,
    tags: fn() -> Vec<&'static str>,
    schemas: fn(&mut Vec<(String, RefOr<Schema>)>),
}

impl Operation {
    /// Pairs a handler with `P`, the type that `#[utoipa::path]` has generated for it.
    pub(crate) fn new<P>(handler: BoxedHandler) -> Self
    where
        P: utoipa::Path + Tags<'static> + SchemaReferences,
    {
        Self {
            handler,
            path: P::path,
            methods: P::methods,
            description: P::operation,
            tags: P::tags,
            schemas: P::schemas,
        }
    }

    /// Adds the handler to a router.
    pub(crate) fn route(&self, router: Router<Arc<App>>) -> Router<Arc<App>> {
        let methods = (self.methods)();
        let filter =
            methods.iter().map(filter_of).reduce(MethodFilter::or).expect("it has a method");
        router.route(&(self.path)(), axum::routing::on(filter, self.handler))
    }

    /// Adds the description to a document.
    pub(crate) fn describe(&self, document: &mut OpenApi) {
        let mut description = (self.description)();
        description.tags = Some((self.tags)().into_iter().map(str::to_owned).collect());
        document.paths.add_path_operation((self.path)(), (self.methods)(), description);
    }

    /// Adds the schemas that the description names to a list.
    pub(crate) fn add_schemas(&self, schemas: &mut Vec<(String, RefOr<Schema>)>) {
        (self.schemas)(schemas);
    }
}

fn filter_of(method: &HttpMethod) -> MethodFilter {
    match method {
        HttpMethod::Get => MethodFilter::GET,
        HttpMethod::Post => MethodFilter::POST,
        HttpMethod::Put => MethodFilter::PUT,
        HttpMethod::Delete => MethodFilter::DELETE,
        HttpMethod::Options => MethodFilter::OPTIONS,
        HttpMethod::Head => MethodFilter::HEAD,
        HttpMethod::Patch => MethodFilter::PATCH,
        HttpMethod::Trace => MethodFilter::TRACE,
    }
}
