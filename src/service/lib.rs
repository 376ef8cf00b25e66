//! The service layer: the use cases under the API and the pages.
//!
//! It authenticates, parses, resolves times, proposes and reads.
//!
//! It never decides about a booking: only `apply` does. Each use case is a method of [`Service`]
//! that takes parsed values and returns a typed outcome or a [`Failure`]; it knows neither HTTP nor
//! wire types. Any read can fail because the requested consistency is not available, and any write
//! because it could not be decided; the methods list only their other errors.
//!
//! Its layers are, from the bottom, [`shared`], [`use_cases`] and [`tasks`]. Each imports only
//! those below it.
//!
//! A public `async fn` is marked `#[boxed]`, which makes it return a boxed future. Its body
//! is then compiled here, once. Otherwise it is compiled in every package that awaits it.

pub mod shared;
pub mod tasks;
pub mod use_cases;

pub use shared::{
    AccountLimit, Admin, AdmissionPermit, AuthMethod, CachedBody, Caller, Consistency, Context,
    Failure, FieldError, IdempotencyKey, Indexed, Proposed, ReadView, Refused, RefusedPart, Staff,
    Viewer, Write,
};
pub use use_cases::{Service, ServiceParts};
