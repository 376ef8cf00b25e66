//! The admin pages, under `/admin`. They use the same service as the admin API.
//!
//! Every handler takes an `AdminContext`, or a `StaffContext`, which also admits the front desk of
//! one space. Anonymous visitors are sent to sign in, and members get a 404. So no handler can
//! forget the check, and a test opens every route in every role. The service and the state machine
//! decide what staff may see and do, as for the API.

pub(crate) mod affected;
mod audit;
mod blocks;
pub(crate) mod book_for;
mod booking_search;
mod bookings;
mod branding;
mod bulk_cancel;
mod cancel;
mod cluster;
pub(crate) mod context;
mod desk_codes;
mod editor;
mod editor_tools;
pub(crate) mod imports;
mod inputs;
mod invites;
mod layout;
pub(crate) mod mail;
mod meetings;
mod memberships;
mod outbox;
mod people;
pub(crate) mod places;
mod removal;
mod review;
mod room_rules;
pub(crate) mod routes;
mod rows;
mod settings;
pub(crate) mod setup;
mod spaces;
mod sso;
pub(crate) mod statements;
mod statistics;
mod timeline;
mod today;
mod typed_dates;
mod undo;
mod webhooks;

use axum::{body::Body, http::Response, response::IntoResponse};
use mesto_api::problem::{Code, Problem};
use mesto_service::Failure;

use crate::{
    PageError,
    shared::{
        calls::with_retries, context::PageContext, form::Form, layout::redirect, notice::Notice,
    },
};

/// The problem to show above a form, if its user can fix it. Any other failure becomes an error
/// page.
fn form_problem(failure: Failure, ctx: &PageContext, form: &Form) -> Result<Problem, PageError> {
    if failure.is_question() {
        return Err(PageError::of_form(failure, ctx, form));
    }

    let problem = Problem::from(failure.clone());
    let code = problem.code();
    let is_fixable = code.status().is_client_error() && code != Code::NotFound && !code.retryable();
    if is_fixable { Ok(problem) } else { Err(PageError::of_form(failure, ctx, form)) }
}

/// Runs a button's write, and redirects to `to` on success.
async fn write_and_redirect<T, F>(
    ctx: &PageContext,
    form: &Form,
    to: String,
    call: impl Fn() -> F,
) -> Result<Response<Body>, PageError>
where
    F: Future<Output = Result<T, Failure>>,
{
    match with_retries(call).await {
        Ok(_) => Ok(redirect(&to, Vec::new()).into_response()),
        Err(failure) => Err(PageError::of_form(failure, ctx, form)),
    }
}

/// The notice after the action that `word` names, such as `saved`.
fn done(ctx: &PageContext, word: &str) -> Notice {
    Notice::new(ctx.locale.t(&format!("admin-done-{word}"))).named(word)
}

/// Runs a button's write, and on success redirects to `page` with the notice of `word`.
async fn write_and_notify<T, F>(
    ctx: &PageContext,
    form: &Form,
    word: &str,
    page: &str,
    call: impl Fn() -> F,
) -> Result<Response<Body>, PageError>
where
    F: Future<Output = Result<T, Failure>>,
{
    with_retries(call).await.map_err(|failure| PageError::of_form(failure, ctx, form))?;
    Ok(done(ctx, word).at(ctx, page, ""))
}
