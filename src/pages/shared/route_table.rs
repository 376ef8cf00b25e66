//! The builder of the pages' route tables.

use std::sync::Arc;

use axum::{Router, routing::MethodFilter};
use mesto_api::{
    App,
    handler::{BoxedHandler, HandlerFn},
};

/// Routes by method and path.
#[derive(Default)]
pub(crate) struct RouteTable(Router<Arc<App>>);

impl RouteTable {
    pub(crate) fn get<T>(self, path: &str, handler: impl HandlerFn<T>) -> Self {
        self.on(MethodFilter::GET, path, BoxedHandler::new(handler))
    }

    pub(crate) fn post<T>(self, path: &str, handler: impl HandlerFn<T>) -> Self {
        self.on(MethodFilter::POST, path, BoxedHandler::new(handler))
    }

    pub(crate) fn put<T>(self, path: &str, handler: impl HandlerFn<T>) -> Self {
        self.on(MethodFilter::PUT, path, BoxedHandler::new(handler))
    }

    fn on(self, method: MethodFilter, path: &str, handler: BoxedHandler) -> Self {
        Self(self.0.route(path, axum::routing::on(method, handler)))
    }

    pub(crate) fn into_router(self) -> Router<Arc<App>> {
        self.0
    }
}
