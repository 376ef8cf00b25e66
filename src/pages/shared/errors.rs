//! Error pages. They are made from the API's problems, so both report the same outcome.
//!
//! Handlers return a [`Problem`], as in the API, and the API's middleware calls this module to
//! render it for a browser. The problem's code selects the message in the reader's language, and
//! its outcome says whether anything was changed. If a retry may help, the page retries by itself:
//! it reloads, or resends the form under the same key.

use axum::{
    body::Body,
    http::{HeaderValue, Response, header},
    response::IntoResponse,
};
use maud::{Html, html};
use mesto_api::{
    ErrorPage,
    problem::{Code, Outcome, Problem},
};
use mesto_booking::Refusal;
use mesto_booking::model::{LegalLinks, RecordKind};
use mesto_service::{Failure, FieldError, RefusedPart};

use super::{
    context::{PageContext, SignInState},
    form::{BYTES_LIMIT, FIELDS_LIMIT, Form},
    i18n,
    layout::{self, NavItem, Page},
    links,
    locale::Locale,
};
use crate::{meetings::questions, memberships::consent};

/// Why a handler does not return its own page.
#[derive(Debug)]
pub enum PageError {
    Problem(Box<Problem>, Option<Box<RetryForm>>),
    Redirect(String),
    /// A page that asks something before the form is sent again.
    Question(Box<Response<Body>>),
}

/// A form that can be sent again as it was.
#[derive(Debug, Clone)]
pub struct RetryForm {
    path: String,
    pairs: Vec<(String, String)>,
    token: String,
}

impl PageError {
    /// A failure of a form, which may be sent again where that can help.
    pub fn of_form(failure: Failure, ctx: &PageContext, form: &Form) -> Self {
        let page = match &failure {
            Failure::Costs(costs) => consent::question(ctx, form, costs),
            Failure::Questions(open) => questions::page(ctx, form, open),
            Failure::Affects(bookings) => crate::admin::affected::warning(ctx, form, bookings),
            _ => {
                return Self::Problem(
                    Box::new(failure.into()),
                    RetryForm::of(form, ctx.csrf_token()),
                );
            }
        };
        Self::Question(page.into())
    }

    /// The refusal of a form whose session has ended. It keeps the input, which only a button sends
    /// again.
    pub(super) fn of_other_session(ctx: &PageContext, form: &Form) -> Self {
        // With a valid token and no session, the form would lead to the sign-in page and be lost.
        let can_send = ctx.caller().is_some() || form.is_public();
        let token = if can_send { ctx.csrf_token() } else { String::new() };
        Self::Problem(Box::new(super::csrf::refused()), RetryForm::of(form, token))
    }
}

impl RetryForm {
    fn of(form: &Form, token: String) -> Option<Box<Self>> {
        let pairs = form.repeatable()?.map(|(name, value)| (name.to_owned(), value.to_owned()));
        Some(Box::new(Self { path: form.path().to_owned(), pairs: pairs.collect(), token }))
    }

    fn fields(&self) -> Html {
        html! {
            input type="hidden" name="form" value=(self.token);
            @for (name, value) in &self.pairs { input type="hidden" name=(name) value=(value); }
        }
    }
}

impl From<Problem> for PageError {
    fn from(problem: Problem) -> Self {
        Self::Problem(Box::new(problem), None)
    }
}

impl From<Failure> for PageError {
    fn from(failure: Failure) -> Self {
        Problem::from(failure).into()
    }
}

impl IntoResponse for PageError {
    fn into_response(self) -> Response<Body> {
        match self {
            Self::Problem(problem, retry) => {
                let mut response = problem.into_response();
                if let Some(retry) = retry {
                    response.extensions_mut().insert(*retry);
                }
                response
            }
            Self::Question(page) => *page,
            Self::Redirect(to) => layout::redirect(&to, Vec::new()),
        }
    }
}

impl ErrorPage for Locale {
    fn render(
        &self,
        problem: &Problem,
        response: &Response<Body>,
        request_id: &str,
        is_read: bool,
    ) -> Response<Body> {
        page(problem, response, self, request_id, is_read)
    }
}

/// The page of a problem. It replaces the response `original`, and keeps its cookies.
fn page(
    problem: &Problem,
    original: &Response<Body>,
    locale: &Locale,
    request_id: &str,
    is_read: bool,
) -> Response<Body> {
    let retry = original.extensions().get::<RetryForm>();
    let ctx = original.extensions().get::<PageContext>();
    let code = problem.code();
    let title = title(locale, problem);
    let unknown = problem.outcome() == Outcome::Unknown;

    let main = html! {
        section.trouble data-code=(code.as_str()) {
            p.eyebrow { (code.status().as_u16()) }
            h1 { (title) }
            p.lead { (explanation(locale, problem)) }

            // A private space looks like one that does not exist, so every such page offers to
            // sign in.
            @if code == Code::NotFound && let Some(ctx) = ctx && ctx.sees_only_public() {
                (sign_in_hint(ctx))
            }
            @if !is_read {
                p { (locale.t(if unknown { "outcome-unknown" } else { "outcome-not-applied" })) }
            }
            @if let (Code::FormRefused, Some(ctx), Some(retry)) = (code, ctx, retry) {
                (kept_input(ctx, retry))
            }

            (actions(locale, ctx, problem, retry, is_read))
            p.fine { (locale.t("request-id")) " " code { (request_id) } }
        }
    };
    let page = Page::new(title, NavItem::Elsewhere, main);

    let legal_links = original.extensions().get::<LegalLinks>().cloned().unwrap_or_default();
    let document = layout::document(locale, ctx, &legal_links, &page);
    let mut response = layout::html_response(code.status(), document);
    let headers = response.headers_mut();
    if is_read && code.retryable() {
        layout::set_refresh_header(headers);
    }
    if let Some(seconds) = problem.retry_after() {
        headers.insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    }
    for line in original.headers().get_all(header::SET_COOKIE) {
        headers.append(header::SET_COOKIE, line.clone());
    }
    response
}

/// The buttons of an error page: to try again where that may help, and to go elsewhere.
fn actions(
    locale: &Locale,
    ctx: Option<&PageContext>,
    problem: &Problem,
    retry: Option<&RetryForm>,
    is_read: bool,
) -> Html {
    let code = problem.code();
    // Kept input without a token has its own link to the sign-in page.
    let has_sign_in_link = retry.is_some_and(|retry| retry.token.is_empty());

    html! {
        div.actions {
            @if code.retryable() && let Some(retry) = retry {
                form method="post" action=(retry.path) data-send
                    data-again[!is_account_limit(problem)]
                {
                    (retry.fields())
                    button.main { (locale.t("again")) }
                }
            } @else if code.retryable() && is_read {
                a.button.main href=(links::own(&locale.here).unwrap_or("/")) {
                    (locale.t("again"))
                }
            }

            @if let Some(ctx) = ctx {
                (next_step(ctx, problem))
                @if code == Code::FormRefused && !has_sign_in_link { (back_link(ctx)) }
                // Only the browser still has the input, and the script can bring it back.
                @if is_form_limit(problem) {
                    a.button.main data-back hidden href=(ctx.back()) { (locale.t("back")) }
                }
            }
            a.button href="/" { (locale.t("to-start")) }
        }
    }
}

/// Tells a signed-out visitor that members may see more, with the link that signs in and comes
/// back. A member who must still verify their address is told so instead.
pub(crate) fn sign_in_hint(ctx: &PageContext) -> Html {
    if ctx.caller().is_some_and(|caller| caller.is_former_member) {
        return html! { p { (ctx.locale.t("membership-ended-why")) } };
    }
    if ctx.caller().is_some() {
        return html! {
            p { (ctx.locale.t("verify-to-see")) }
            (crate::accounts::email_links::verification_notice(ctx))
        };
    }
    html! {
        p { (ctx.locale.t("sign-in-to-see")) }
        p { a.button.main #sign-in-to-see href=(ctx.sign_in()) { (ctx.locale.t("sign-in")) } }
    }
}

/// The link that leads out of a problem, if one does.
pub(crate) fn next_step(ctx: &PageContext, problem: &Problem) -> Html {
    let (link, label) = match problem.code() {
        Code::SignInTooOld => (links::replacing(&ctx.sign_in(), "again", Some("1")), "sign-in"),
        Code::EmailUnverified if !problem.is_anothers() => ("/profile".to_owned(), "email-verify"),
        _ => return html! {},
    };
    html! { a.button href=(link) { (ctx.locale.t(label)) } }
}

/// Offers to send a form of another session again.
fn kept_input(ctx: &PageContext, retry: &RetryForm) -> Html {
    let locale = &ctx.locale;
    html! {
        form.stack #kept-input method="post" action=(retry.path) {
            (retry.fields())
            @match &ctx.visitor {
                SignInState::Member(member) => p.user-text {
                    (locale.t_with("input-kept-as", &[("name", member.name.clone().into())]))
                },
                _ if retry.token.is_empty() => {
                    p { (locale.t("input-kept-sign-in")) }
                    p {
                        a.button.main href=(ctx.sign_in()) target="_blank" { (locale.t("sign-in")) }
                    }
                },
                _ => {},
            }
            p { button { (locale.t("input-send")) } }
        }
    }
}

/// A link from an expired form back to its page, or to sign-in for a visitor who is signed out.
fn back_link(ctx: &PageContext) -> Html {
    let locale = &ctx.locale;
    html! {
        @if matches!(ctx.visitor, SignInState::Anonymous) {
            a.button.main href=(ctx.sign_in()) { (locale.t("sign-in")) }
        } @else if ctx.back() != "/" {
            a.button.main href=(ctx.back()) { (locale.t("back")) }
        }
    }
}

/// Returns a problem's short title.
pub fn title(locale: &Locale, problem: &Problem) -> String {
    if is_account_limit(problem) {
        return locale.t("account-limit");
    }
    if is_form_limit(problem) {
        return locale.t("form-too-large");
    }

    i18n::translate_if_known(locale.language, &message_id(locale, problem, ""))
        .unwrap_or_else(|| problem.code().title().to_owned())
}

/// Returns the message id for a problem. A conflict with the user's own booking, and a booking made
/// for another user, have their own wording, which is used if it exists.
fn message_id(locale: &Locale, problem: &Problem, ending: &str) -> String {
    let code = match problem.member("no_membership") {
        Some(_) => "no-membership".to_owned(),
        None if problem.member("rented_by_month").is_some() => "rented-by-month".to_owned(),
        None => id_part(problem.code().as_str()),
    };
    let is_own = problem.code() == Code::SlotTaken && problem.member("booking").is_some();
    let own = if is_own { "-own" } else { "" };
    let of_guest = format!("problem-{code}{own}-of-guest{ending}");
    if problem.is_anothers() && i18n::has_message(locale.language, &of_guest) {
        of_guest
    } else {
        format!("problem-{code}{own}{ending}")
    }
}

/// Explains a problem in a sentence or two, with the details of this occurrence.
pub fn explanation(locale: &Locale, problem: &Problem) -> String {
    if is_account_limit(problem) {
        return locale.t_with("account-limit-why", &[("wait", wait(locale, problem).into())]);
    }
    if let Some(bytes) = problem.member("max_file_bytes").and_then(serde_json::Value::as_u64) {
        return locale.t_with("upload-too-large", &[("size", (bytes >> 20).into())]);
    }
    if let Some(bytes) = problem.member(BYTES_LIMIT).and_then(serde_json::Value::as_u64) {
        return locale.t_with("form-too-much-text", &[("size", (bytes >> 10).into())]);
    }
    if let Some(fields) = problem.member(FIELDS_LIMIT).and_then(serde_json::Value::as_u64) {
        return locale.t_with("form-too-many-fields", &[("max", fields.into())]);
    }
    if let Some(quota) = problem.member("quota")
        && quota["kind"] == "allowance"
    {
        return allowance_refusal(locale, quota);
    }
    if problem.member("is_default").is_some() {
        return locale.t("default-plan-in-use");
    }

    let id = message_id(locale, problem, "-why");
    if !i18n::has_message(locale.language, &id) {
        return String::new();
    }

    // Every explanation is given the same arguments, and uses those that it needs.
    let number = |name: &str| {
        let value = problem.member(name).and_then(serde_json::Value::as_u64);
        value.unwrap_or_default()
    };
    let quota = problem.member("quota");
    let max = quota.and_then(|quota| quota["max"].as_u64()).unwrap_or_else(|| number("max"));
    let kind = quota.map(|quota| &quota["kind"]).or(problem.member("limit"));
    let kind = kind.and_then(serde_json::Value::as_str).unwrap_or("");
    let reason = problem.member("reason").and_then(serde_json::Value::as_str).unwrap_or("");
    let others =
        problem.member("alternatives").and_then(serde_json::Value::as_array).map_or(0, Vec::len);
    let minutes = number("buffer_minutes").max(number("cancel_notice_minutes"));

    locale.t_with(
        &id,
        &[
            ("max", max.into()),
            ("kind", kind.to_owned().into()),
            ("reason", reason.to_owned().into()),
            ("reasons", u64::from(!reason.is_empty()).into()),
            ("slots", number("min_slots").into()),
            ("others", others.into()),
            ("time", locale.length(minutes * 60_000).into()),
            ("wait", wait(locale, problem).into()),
        ],
    )
}

/// Whether the account has used up its write budget, or has filled its queue.
pub(crate) fn is_account_limit(problem: &Problem) -> bool {
    problem.member("account_limit").is_some()
}

/// Whether a form had too much text or too many fields to be read.
fn is_form_limit(problem: &Problem) -> bool {
    [BYTES_LIMIT, FIELDS_LIMIT].iter().any(|limit| problem.member(limit).is_some())
}

/// How long to wait before trying again, rounded up to whole minutes.
fn wait(locale: &Locale, problem: &Problem) -> String {
    let minutes = problem.retry_after().unwrap_or(0).div_ceil(60).max(1);
    locale.length(minutes * 60_000)
}

/// Explains a refusal by an allowance, with how much would still fit.
fn allowance_refusal(locale: &Locale, quota: &serde_json::Value) -> String {
    use crate::memberships::{allowances::quantity, kind_name, month_name};
    use mesto_booking::model::Unit;

    let units = [(Unit::Days, "left_days"), (Unit::Hours, "left_minutes")];
    let amounts = units.into_iter().filter_map(|(unit, name)| {
        let amount = quota[name].as_u64().filter(|amount| *amount > 0)?;
        Some(quantity(locale, unit, amount))
    });
    let left = Vec::from_iter(amounts).join(" + ");

    let text = |name: &str| quota[name].as_str().unwrap_or_default();
    let kinds = kind_name(locale, text("desk_kind").parse().unwrap_or_default());
    let month = text("month").parse().map_or_default(|month| month_name(locale, month));
    let id = if left.is_empty() { "allowance-nothing-left" } else { "allowance-only-left" };
    locale.t_with(id, &[("kinds", kinds.into()), ("month", month.into()), ("left", left.into())])
}

/// Why one booking of a group or series is refused. Another user's bookings and quota are reported
/// only as a conflict.
pub fn of_part(locale: &Locale, part: &RefusedPart) -> String {
    match &part.refusal {
        Refusal::NotFound(RecordKind::User) => locale.t("seat-unavailable"),
        Refusal::UserAlreadyBooked { .. }
        | Refusal::QuotaExceeded(_)
        | Refusal::NotInPlan
        | Refusal::NoMembership(_)
        | Refusal::TeamsOnly
        | Refusal::EmailUnverified
            if part.is_anothers =>
        {
            locale.t("conflict-of-another")
        }
        refusal => title(locale, &Failure::refused(refusal.clone(), 0).into()),
    }
}

/// Returns a field's error in the reader's language, using the message for its code if there is
/// one.
pub fn field(locale: &Locale, error: &FieldError) -> String {
    let code = id_part(error.code);
    let name = error.pointer.trim_start_matches('/').replace(['_', '/'], "-");
    i18n::translate_if_known(locale.language, &format!("field-{name}-{code}"))
        .or_else(|| error.expected.map(|expected| expected_format(locale, expected)))
        .or_else(|| i18n::translate_if_known(locale.language, &format!("field-{code}")))
        .unwrap_or_else(|| locale.t("field-malformed"))
}

/// Says what a field's value must look like.
fn expected_format(locale: &Locale, expected: mesto_service::shared::Expected) -> String {
    use mesto_service::shared::Expected;
    match expected {
        Expected::Address => locale.t("field-email-malformed"),
        Expected::Domain => locale.t("field-expected-domain"),
        Expected::Line => locale.t("field-expected-line"),
        Expected::Slug => locale.t("field-slug-malformed"),
        Expected::Amenity => locale.t("field-expected-amenity"),
        Expected::Tag => locale.t("field-expected-tag"),
        Expected::TimeZone => locale.t("field-unknown-time-zone"),
        Expected::AtMost(max) => locale.t_with("field-expected-length", &[("max", max.into())]),
        Expected::AtMostItems(max) => locale.t_with("field-expected-items", &[("max", max.into())]),
        Expected::AtMostDates(max) => locale.t_with("field-expected-dates", &[("max", max.into())]),
        Expected::Number(min, max) => {
            let range = [("min", min.to_string().into()), ("max", max.to_string().into())];
            locale.t_with("field-expected-number", &range)
        }
    }
}

/// Messages have hyphens where codes have underscores.
fn id_part(code: &str) -> String {
    code.replace('_', "-")
}
