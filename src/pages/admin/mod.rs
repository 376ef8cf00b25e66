//! The pages of those who run a space, under `/admin`: over the same service as the API's calls of administrators.
//!
//! Every handler takes a [`AdminContext`], which is a guest who is signed in as an administrator, or a [`StaffContext`], who may also be at
//! the front desk of one space; whoever is not signed in is sent to do so, and a member learns that there is nothing here. So
//! no handler can forget to ask, and a test opens every address as all of them. What a clerk may see and do there, the
//! service and the state machine decide, as for the API.

mod audit;
mod blocks;
mod book_for;
mod bookings;
mod bulk_cancel;
mod cluster;
mod context;
mod desk_codes;
mod editor;
mod editor_tools;
mod inputs;
mod invites;
mod layout;
mod outbox;
pub(crate) mod routes;
mod settings;
mod spaces;
mod statistics;
mod users;
mod webhooks;

use axum::{body::Body, http::Response, response::IntoResponse};
use mesto_api::problem::{Code, Problem};
use mesto_service::Failure;

use crate::{
    Stop,
    shared::{calls::write, context::PageContext, form::Form, layout::go},
};

/// A failure that whoever filled in the form can mend, to be shown above it; any other is a page of its own.
fn mendable(failure: Failure, ctx: &PageContext, form: &Form) -> Result<Problem, Stop> {
    let again = failure.clone();
    let problem = Problem::from(failure);
    let status = problem.code().status().as_u16();
    let its_own = problem.code() == Code::NotFound;
    if (400..500).contains(&status) && !its_own && !problem.code().retryable() {
        Ok(problem)
    } else {
        Err(Stop::of_form(again, ctx, form))
    }
}

/// Does what a button says, and goes to a page that tells so.
async fn pressed<T, F>(
    ctx: &PageContext,
    form: &Form,
    to: String,
    ask: impl Fn() -> F,
) -> Result<Response<Body>, Stop>
where
    F: Future<Output = Result<T, Failure>>,
{
    match write(ask).await.0 {
        Ok(_) => Ok(go(&to, Vec::new()).into_response()),
        Err(failure) => Err(Stop::of_form(failure, ctx, form)),
    }
}
