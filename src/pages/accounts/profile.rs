//! The profile page: name, password, sessions, calendar feed, data export and erasure.

use axum::{
    body::Body,
    http::{HeaderValue, Response, header},
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_api::{
    accounts::wire::account::{ExportBody, PasswordChange, Profile},
    bookings::wire::feeds::FeedBody,
    problem::{Code, Problem},
};
use mesto_booking::Refusal;
use mesto_booking::model::{Payer, User};
use mesto_booking::values::Change;
use mesto_service::Failure;
use mesto_service::shared::MIN_PASSWORD_CHARS;
use mesto_service::use_cases::SignInMethods;
use mesto_service::use_cases::mail::PASSWORD_RESET_PATH;

use super::{notifications, privacy, sessions, sso};
use crate::{
    PageError, PageResult,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        flash::Flash,
        form::Form,
        layout::{NavItem, Page},
    },
};

/// The result of the form that was just submitted.
#[derive(Default)]
struct FormResult<'a> {
    /// With the name as it was typed.
    name: Option<(&'a Problem, &'a str)>,
    password: Option<&'a Problem>,
    erase: Option<&'a Problem>,
    /// The address of the calendar, which is shown once.
    calendar: Option<&'a str>,
}

pub(crate) async fn show(ctx: PageContext) -> PageResult {
    page(&ctx, FormResult::default()).await
}

/// Returns to the profile after one of its forms was saved.
pub(super) fn saved(ctx: &PageContext) -> Response<Body> {
    Flash::new(ctx.locale.t("profile-saved")).named("name").at(ctx, "/profile", "")
}

async fn page(ctx: &PageContext, sent: FormResult<'_>) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let user = read(|consistency| service.me(&caller, consistency)).await?;
    let sessions = read(|consistency| service.sessions(&caller, consistency)).await?;
    let preferences = read(|consistency| service.preferences(&caller, consistency)).await?;
    let has_password = read(|consistency| service.has_password(&caller, consistency)).await?;
    let methods = sso::methods(ctx).await?;
    let is_only_admin = service.is_only_admin(&caller).await?;

    let locale = &ctx.locale;
    let main = html! {
        h1 { (locale.t("nav-profile")) }
        div.cards.flow {
            (name_card(ctx, &user.indexed.value, sent.name))
            (password_card(ctx, &methods, has_password.indexed.value, sent.password))
            (sessions::card(ctx, &sessions.indexed.value))
            (calendar_card(ctx, sent.calendar))
            (crate::meetings::room_feed::list(ctx).await?)
            (notifications::card(ctx, &preferences.indexed.value))
            (privacy::card(ctx, &user.indexed.value))
            (data_card(ctx, &user.indexed.value, sent.erase, is_only_admin))
        }
    };

    let problem = sent.name.map(|(problem, _)| problem).or(sent.password).or(sent.erase);
    let page = Page::new(locale.t("nav-profile"), NavItem::Profile, main)
        .once(sent.calendar.is_some())
        .as_of(&user);
    Ok(page.status_of(problem).show(ctx))
}

fn name_card(ctx: &PageContext, user: &User, sent: Option<(&Problem, &str)>) -> Html {
    let locale = &ctx.locale;
    let (problem, typed) = sent.unzip();
    let name = user.display_name.as_ref().map(ToString::to_string);
    let billing = ctx.service().billing(Payer::Member(user.id)).ok().flatten();
    let on_invoices = billing.and_then(|billing| billing.name).map(String::from);
    let on_invoices = on_invoices.filter(|billed| Some(billed) != name.as_ref());

    let field = Field::text("display_name", locale.t("name"))
        .value(typed.map(str::to_owned).or(name).unwrap_or_default())
        .attribute("autocomplete", "name")
        .hint(locale.t("name-hint"))
        .hint(on_invoices.map(|name| locale.t_with("billing-name-is", &[("name", name.into())])));

    html! {
        section.card {
            h2 { (locale.t("profile-you")) }
            (alert(ctx, problem.filter(|problem| problem.code() != Code::InvalidFields)))
            @if let Some(email) = &user.email { p { (locale.t("email")) ": " strong { (email) } } }
            @if user.email_verified_at.is_none() {
                form method="post" action="/profile/verify-email" {
                    (ctx.hidden_fields())
                    button.small { (locale.t("email-verify-ask")) }
                }
            }

            form.stack method="post" action="/profile/name" data-send {
                (ctx.hidden_fields())
                (field.show(ctx, problem))
                button { (locale.t("save")) }
            }

            details #change-email {
                summary { (locale.t("email-change")) }
                (super::email_change::form(ctx, "", None))
            }
        }
    }
}

fn password_card(
    ctx: &PageContext,
    methods: &SignInMethods,
    has_password: bool,
    problem: Option<&Problem>,
) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card {
            h2 { (locale.t("password")) }
            @if !methods.passwords {
                p { (locale.t("sso-only")) }
            } @else if has_password {
                (password_form(ctx, problem))
            } @else {
                p {
                    (locale.t("sso-no-password")) " "
                    a href=(PASSWORD_RESET_PATH) { (locale.t("sso-set-password")) }
                }
            }

            (sso::buttons(ctx, methods, "/profile"))
            p { a href="/profile/security" { (locale.t("security")) } }
        }
    }
}

fn password_form(ctx: &PageContext, problem: Option<&Problem>) -> Html {
    let locale = &ctx.locale;
    let current =
        Field::current_password("current_password", locale.t("password-current")).required(true);
    let new = Field::new_password("new_password", locale.t("password-new"))
        .required(true)
        .hint(locale.t_with("password-hint", &[("min", MIN_PASSWORD_CHARS.into())]));

    html! {
        (alert(ctx, problem))
        form.stack method="post" action="/profile/password" {
            (ctx.hidden_fields())
            (current.show(ctx, problem))
            (new.show(ctx, problem))
            button { (locale.t("password-change")) }
        }
    }
}

fn calendar_card(ctx: &PageContext, address: Option<&str>) -> Html {
    let locale = &ctx.locale;
    html! {
        section.card #calendar {
            h2 { (locale.t("calendar")) }
            p { (locale.t("calendar-why")) }
            @if let Some(address) = address {
                div.banner.done role="status" {
                    (Field::text("address", locale.t("calendar-address"))
                        .value(address)
                        .flag("readonly", true)
                        .show(ctx, None))
                    p { (locale.t("calendar-secret")) }
                }
            }

            div.actions {
                form method="post" action="/profile/calendar" {
                    (ctx.hidden_fields())
                    button { (locale.t("calendar-open")) }
                }
                form method="post" action="/profile/calendar/close" {
                    (ctx.hidden_fields())
                    button.quiet { (locale.t("calendar-close")) }
                }
            }
        }
    }
}

fn data_card(
    ctx: &PageContext,
    user: &User,
    problem: Option<&Problem>,
    is_only_admin: bool,
) -> Html {
    let locale = &ctx.locale;
    let has_contract = user.plan.is_some() && ctx.service().has_amounts();
    html! {
        section.card {
            h2 { (locale.t("my-data")) }
            (alert(ctx, problem))
            p { a.button href="/profile/export" download="mesto.json" { (locale.t("export")) } }

            details open[problem.is_some()] {
                summary.grave { (locale.t("erase")) }
                p { (locale.t("erase-why")) (crate::memberships::lines::names_kept(ctx)) }
                @if has_contract { p { (locale.t("erase-ends-membership")) } }
                @if is_only_admin {
                    p.alert {
                        (locale.t("only-admin")) " "
                        a href="/admin/users" { (locale.t("only-admin-add")) }
                    }
                }
                form.stack method="post" action="/profile/erase" {
                    (ctx.hidden_fields())
                    (Field::checkbox("sure", locale.t("erase-sure"), false)
                        .required(true)
                        .show(ctx, problem))
                    button.danger { (locale.t("erase")) }
                }
            }
        }
    }
}

/// Changes the user's display name.
pub(crate) async fn rename(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let profile = Profile {
        display_name: Change::to(form.optional("display_name")),
        show_on_plan: None,
        bookable_by_others: None,
    };
    let change = match profile.parse() {
        Ok(change) => change,
        Err(failure) => {
            let problem = Problem::from(failure);
            let typed = form.text("display_name");
            let sent = FormResult { name: Some((&problem, &typed)), ..FormResult::default() };
            return page(&ctx, sent).await;
        }
    };

    let call = || ctx.service().change_profile(&caller, form.write(), change.clone(), None);
    form.submit(&ctx, call).await?;
    Ok(saved(&ctx))
}

/// Changes the password.
pub(crate) async fn change_password(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let change = PasswordChange {
        current_password: form.text("current_password"),
        new_password: form.text("new_password"),
    };
    let key = form.write().key.as_ref();
    let changed = match change.parse() {
        Ok((current, new)) => {
            let call = || {
                let current = current.clone();
                let new = new.clone();
                let service = ctx.service();
                service.change_password(&ctx.context, &caller, key, current, new)
            };
            with_retries(call).await
        }
        Err(failure) => Err(failure),
    };

    match changed {
        // A user who changes the password may fear that this browser's session was copied.
        Ok(_) => {
            let cookies = ctx.rotate_session(key).await;

            let flash = Flash::new(ctx.locale.t("profile-password-changed")).named("password");
            let mut response = flash.at(&ctx, "/profile", "");
            for cookie in cookies {
                response.headers_mut().append(header::SET_COOKIE, cookie);
            }
            Ok(response)
        }
        Err(failure) => {
            let problem = Problem::from(failure);
            let is_about_the_form = matches!(
                problem.code(),
                Code::InvalidFields | Code::BadCredentials | Code::TooManyAttempts
            );
            if !is_about_the_form {
                return Err(problem.into());
            }
            let sent = FormResult { password: Some(&problem), ..FormResult::default() };
            page(&ctx, sent).await
        }
    }
}

/// Opens a calendar feed, and shows its address this once.
pub(crate) async fn open_calendar(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let indexed = form.submit(&ctx, || ctx.service().open_feed(&caller, form.write())).await?;

    let path = FeedBody::show(&indexed.value).path;
    let address = format!("{}{path}", ctx.origin());
    let sent = FormResult { calendar: Some(&address), ..FormResult::default() };
    page(&ctx, sent).await
}

/// Closes the user's calendar feed.
pub(crate) async fn close_calendar(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    form.submit(&ctx, || ctx.service().close_feed(&caller, form.write())).await?;

    let flash = Flash::new(ctx.locale.t("profile-calendar-closed")).named("calendar");
    Ok(flash.at(&ctx, "/profile", ""))
}

/// Everything that is stored about the user, as a file.
pub(crate) async fn export(ctx: PageContext) -> PageResult {
    let caller = ctx.member()?.caller;
    let indexed = ctx.service().export(&caller, Default::default()).await?;
    let mut response = axum::Json(ExportBody::show(&indexed.value)).into_response();
    response.headers_mut().insert(
        header::CONTENT_DISPOSITION,
        HeaderValue::from_static("attachment; filename=\"mesto.json\""),
    );
    Ok(response)
}

/// Erases the account.
pub(crate) async fn erase(ctx: PageContext, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    if form.optional("sure").is_none() {
        let problem = Problem::from(Failure::field("/sure", "missing_field", "it is needed"));
        let sent = FormResult { erase: Some(&problem), ..FormResult::default() };
        return page(&ctx, sent).await;
    }

    let call = || ctx.service().erase(&caller, form.write());
    match with_retries(call).await {
        Ok(_) => {
            Ok(Flash::new(ctx.locale.t("done-erased")).named("erased").after_sign_out(&ctx, "/"))
        }
        Err(Failure::Refused(refused)) if refused.refusal == Refusal::SignInTooOld => {
            let problem = Problem::from(Failure::Refused(refused));
            let sent = FormResult { erase: Some(&problem), ..FormResult::default() };
            page(&ctx, sent).await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
