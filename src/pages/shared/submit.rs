//! How a form's handler ends when its write fails: with an error page, or with the form again.
//!
//! A button has nothing that its user could correct, so its handler calls [`Form::submit`]:
//!
//! ```ignore
//! form.submit(ctx, || ctx.service().restore(admin, form.write(), target)).await?;
//! Ok(done(ctx, "restored").at(ctx, &names.back(), ""))
//! ```
//!
//! A form with fields is shown again, with what was typed. Its handler calls [`with_retries`]
//! itself, and passes a failure to [`Form::problem`]:
//!
//! ```ignore
//! let problem = form.problem(ctx, failure)?;
//! list_page(&admin_ctx, Some((&form, &problem))).await
//! ```
//!
//! A page that words only certain refusals picks those out, and passes any other failure to
//! [`PageError::of_form`].

use mesto_api::problem::{Code, Problem};
use mesto_service::Failure;

use super::{calls::with_retries, context::PageContext, form::Form};
use crate::PageError;

impl Form {
    /// Runs the form's write with retries. A failure becomes an error page, which sends the form
    /// again where that can help.
    pub(crate) async fn submit<T, F>(
        &self,
        ctx: &PageContext,
        call: impl Fn() -> F,
    ) -> Result<T, PageError>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        with_retries(call).await.map_err(|failure| PageError::of_form(failure, ctx, self))
    }

    /// The problem to show above the form, if its user can fix it. Any other failure becomes an
    /// error page, or a page that asks a question.
    pub(crate) fn problem(
        &self,
        ctx: &PageContext,
        failure: Failure,
    ) -> Result<Problem, PageError> {
        if failure.is_question() {
            return Err(PageError::of_form(failure, ctx, self));
        }

        let problem = Problem::from(failure.clone());
        let code = problem.code();
        let is_fixable =
            code.status().is_client_error() && code != Code::NotFound && !code.retryable();
        if is_fixable { Ok(problem) } else { Err(PageError::of_form(failure, ctx, self)) }
    }
}
