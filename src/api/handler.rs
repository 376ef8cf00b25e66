//! A handler without its type.
//!
//! axum compiles its routing services once for each type of handler. The route tables give it only
//! [`BoxedHandler`], so it compiles them once.

use std::sync::Arc;

use axum::{extract::Request, handler::Handler, response::Response};
use futures_util::future::BoxFuture;

use crate::App;

type ResponseFuture = BoxFuture<'static, Response>;

/// An `async fn` that takes extractors and returns a response. `T` stands for its extractors.
pub trait HandlerFn<T>: Handler<T, Arc<App>, Future = ResponseFuture> + Copy {}

impl<T, H: Handler<T, Arc<App>, Future = ResponseFuture> + Copy> HandlerFn<T> for H {}

/// Any handler.
#[derive(Clone, Copy)]
pub struct BoxedHandler(&'static (dyn Fn(Request, Arc<App>) -> ResponseFuture + Sync));

impl BoxedHandler {
    pub fn new<T, H: HandlerFn<T>>(handler: H) -> Self {
        // A function has no size, so nothing is allocated or leaked, and requests share no
        // reference count.
        const { assert!(size_of::<H>() == 0) };
        Self(Box::leak(Box::new(move |request, app| handler.call(request, app))))
    }
}

impl Handler<(), Arc<App>> for BoxedHandler {
    type Future = ResponseFuture;

    fn call(self, request: Request, app: Arc<App>) -> ResponseFuture {
        self.0(request, app)
    }
}
