//! The form with which a member asks for a new address.

use maud::{Html, html};
use mesto_api::{accounts::wire::account::NewEmail, problem::Problem};
use mesto_booking::values::Email;
use mesto_service::{Caller, Failure};

use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::with_retries,
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
    },
};

pub(super) fn form(ctx: &PageContext, typed: &str, problem: Option<&Problem>) -> Html {
    let locale = &ctx.locale;
    let field = Field::email("email", locale.t("email-new"))
        .value(typed)
        .attribute("autocomplete", "email")
        .required(true)
        .hint(ctx.email_text("email-new-hint", &[]));

    html! {
        form.stack method="post" action="/profile/email" data-send {
            (ctx.hidden_fields())
            (field.show(ctx, problem))
            button { (locale.t("email-change-send")) }
        }
    }
}

/// Asks for a new address, or shows the form again with what is wrong.
pub(crate) async fn request(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let locale = &ctx.locale;
    let typed = form.text("email");

    let failure = match request_change(&ctx, &caller, &form, &typed).await {
        Ok(email) => {
            let text = ctx.email_text("email-change-sent", &[("email", email.to_string().into())]);
            return Ok(Flash::new(text).at(&ctx, "/profile", ""));
        }
        Err(failure) => failure,
    };

    let problem = Problem::from(failure.clone());
    if !problem.code().status().is_client_error() {
        return Err(PageError::of_form(failure, &ctx, &form));
    }

    let main = html! {
        section.narrow {
            h1 { (locale.t("email-change")) }
            (alert(&ctx, Some(&problem)))
            (self::form(&ctx, &typed, Some(&problem)))
            p { a href="/profile" { (locale.t("back")) } }
        }
    };

    Ok(Page::new(locale.t("email-change"), NavItem::Profile, main)
        .status(problem.code().status())
        .show(&ctx))
}

/// Parses the typed address and asks the service to change to it. Returns the parsed address.
async fn request_change(
    ctx: &PageContext,
    caller: &Caller,
    form: &Form,
    typed: &str,
) -> Result<Email, Failure> {
    let email = NewEmail { email: typed.to_owned() }.parse()?;
    let current = ctx.service().verification_of(caller);
    if current.is_some_and(|(own, _)| own == email) {
        return Err(Failure::field("/email", "own", "this is the account's address"));
    }

    with_retries(|| ctx.service().request_email_change(caller, form.write(), &email)).await?;
    Ok(email)
}
