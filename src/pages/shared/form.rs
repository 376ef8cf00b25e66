//! Form parsing, and the idempotency key that makes each submission count once.
//!
//! `csrf.rs` checks the form's origin.
//!
//! Each form carries a random key from when it was rendered. A proposal is deduplicated by that key
//! and the values together, so the same form sent twice, or again after a failure, is one request,
//! and a form with changed values is another. Passwords are excluded, because a fast hash of one
//! would be worth stealing. A code is included, because it is valid only once.
//!
//! A form also names the page that contains it. The response may be shown at the form's target URL,
//! which need not be a page that the user can return to.

use std::{
    collections::BTreeMap,
    sync::{Arc, OnceLock},
};

use axum::extract::{FromRequest, FromRequestParts, Request};
use bytes::Bytes;
use mesto_api::{
    App,
    extract::{has_media_type, read},
    problem::{Code, Problem},
};
use mesto_booking::Fingerprint;
use mesto_booking::values::Change;
use mesto_service::shared::{GivenAnswers, TermsStart, money, text};
use mesto_service::use_cases::Channel;
use mesto_service::{Context, IdempotencyKey, Write};

use super::{
    context::{PageContext, SignInState},
    csrf,
};
use crate::PageError;

/// The most fields that a form may have.
pub(super) const MAX_FIELDS: usize = 1_024;
/// How many times the API's limit a form's body may be. A form with far too much text must still be
/// read, to come back with its input, and URL encoding triples a text that is not Latin.
const MEMBER_BODY_FACTOR: usize = 16;
const ANONYMOUS_BODY_FACTOR: usize = 4;
/// The longest body of any form.
const MAX_BODY_BYTES: usize = 1024 * 1024;
/// The longest key that a form may carry, in bytes.
const MAX_KEY_BYTES: usize = 64;

/// The members of a problem that name the limit which a form has exceeded.
pub(super) const BYTES_LIMIT: &str = "max_form_bytes";
pub(super) const FIELDS_LIMIT: &str = "max_form_fields";

/// Begins the name of a field that holds the hash of an uploaded file.
const FILE_PREFIX: &str = "file:";

/// Begins the name of a field that answers a question. The rest is the question's key.
pub(crate) const ANSWER_PREFIX: &str = "answers/";
/// The field with the amount that a form has shown. Nothing is booked for more.
pub(crate) const MAX_AMOUNT: &str = "max_amount";
/// The field of a form that has warned of time beyond an allowance that has no amount.
pub(crate) const OVERAGE_ACCEPTED: &str = "overage";
/// The field of a form that has shown whom its edit affects.
pub(crate) const EDIT_CONFIRMED: &str = "confirmed";
/// The field that says whether new terms begin with this month or the next.
pub(crate) const TERMS_FROM: &str = "terms_from";
pub(crate) const THIS_MONTH: &str = "this";
pub(crate) const NEXT_MONTH: &str = "next";

/// A form that was sent from one of our pages.
#[derive(Debug, Clone)]
pub struct Form {
    context: Context,
    path: String,
    key: String,
    page: String,
    decimal_mark: char,
    fields: BTreeMap<String, Vec<String>>,
    /// Derived from the path and the fields on first use. Whatever changes those must clear it.
    write: OnceLock<Write>,
}

impl Form {
    /// The value of a field; empty where it was not sent.
    pub fn text(&self, name: &str) -> String {
        self.first(name).unwrap_or_default().to_owned()
    }

    /// The value of a field that may be left empty.
    pub fn optional(&self, name: &str) -> Option<String> {
        self.first(name).filter(|text| !text::clean(text).is_empty()).map(str::to_owned)
    }

    /// The change that a field asks for. An empty field clears the value, and an absent one keeps it.
    pub(crate) fn change(&self, name: &str) -> Change<String> {
        if self.all(name).is_empty() { Change::Keep } else { Change::to(self.optional(name)) }
    }

    /// All values of a field that may be sent several times.
    pub fn all(&self, name: &str) -> &[String] {
        self.fields.get(name).map_or(&[], Vec::as_slice)
    }

    /// The same form, to be sent elsewhere.
    #[must_use]
    pub fn to(&self, path: &str) -> Self {
        Self { path: path.to_owned(), write: OnceLock::new(), ..self.clone() }
    }

    /// The values of a query, for a page that shows a form.
    pub(crate) fn of_query(ctx: &PageContext, query: &str) -> Self {
        let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (name, value) in form_urlencoded::parse(query.as_bytes()).into_owned().take(MAX_FIELDS)
        {
            fields.entry(name).or_default().push(value);
        }
        Self {
            context: ctx.context.clone(),
            path: String::new(),
            key: String::new(),
            page: String::new(),
            decimal_mark: ctx.locale.decimal_mark(),
            fields,
            write: OnceLock::new(),
        }
    }

    /// Whether a field was sent, even if empty.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.fields.contains_key(name)
    }

    pub(crate) fn set(&mut self, name: &str, value: impl Into<String>) {
        self.fields_mut().insert(name.to_owned(), vec![value.into()]);
    }

    pub(crate) fn set_all(&mut self, name: &str, values: Vec<String>) {
        self.fields_mut().insert(name.to_owned(), values);
    }

    pub(crate) fn add(&mut self, name: &str, value: impl Into<String>) {
        self.fields_mut().entry(name.to_owned()).or_default().push(value.into());
    }

    pub(crate) fn remove(&mut self, name: &str) {
        self.fields_mut().remove(name);
    }

    fn fields_mut(&mut self) -> &mut BTreeMap<String, Vec<String>> {
        // With other values, the form is another request.
        self.write.take();
        &mut self.fields
    }

    /// Returns the path that the form was posted to.
    pub fn path(&self) -> &str {
        &self.path
    }

    /// Whether a visitor without an account can send it.
    pub(super) fn is_public(&self) -> bool {
        let prefixes = ["/password-reset", "/email-verification", "/requests"];
        prefixes.iter().any(|prefix| self.path.starts_with(prefix))
            || self.path.ends_with("/request")
    }

    /// Returns the fields to resubmit if the outcome is unknown, or `None` if the form has a
    /// password or a file.
    pub fn repeatable(&self) -> Option<impl Iterator<Item = (&str, &str)>> {
        let mut names = self.fields.keys();
        if names.any(|name| is_secret(name) || name.starts_with(FILE_PREFIX)) {
            None
        } else {
            Some(self.pairs())
        }
    }

    /// Every field but the CSRF token, for a page that asks something and then sends the form
    /// again.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        let pairs = self.fields.iter().flat_map(|(name, values)| {
            values.iter().map(move |value| (name.as_str(), value.as_str()))
        });
        pairs.chain([("key", self.key.as_str()), ("page", self.page.as_str())])
    }

    /// The channel of a form that books or affects bookings: whether it has shown its warning, and
    /// its language's decimal mark.
    pub fn channel(&self) -> Channel {
        Channel::Form {
            is_confirmed: [OVERAGE_ACCEPTED, EDIT_CONFIRMED]
                .iter()
                .any(|field| self.optional(field).is_some()),
            decimal_mark: self.decimal_mark,
        }
    }

    /// The answers to a desk's questions, as they were typed.
    pub fn answers(&self) -> GivenAnswers {
        let answer = |(name, value): (&str, &str)| {
            Some((name.strip_prefix(ANSWER_PREFIX)?.to_owned(), value.into()))
        };
        self.pairs().filter_map(answer).collect()
    }

    /// Returns the idempotency data that makes the write safe to send twice.
    pub fn write(&self) -> &Write {
        self.write.get_or_init(|| self.derive_write())
    }

    fn derive_write(&self) -> Write {
        // Each name and value is preceded by its length, so that different forms give different
        // texts.
        let mut canonical = String::new();
        for (name, values) in self.fields.iter().filter(|(name, _)| !is_password(name)) {
            for value in values {
                canonical.push_str(&format!("{}:{name}={}:{value};", name.len(), value.len()));
            }
        }

        let mut hasher = blake3::Hasher::new_derive_key("mesto 2026 key of a form");
        for part in [&self.key, &self.path, &canonical] {
            hasher.update(&u64::try_from(part.len()).unwrap_or(u64::MAX).to_be_bytes());
            hasher.update(part.as_bytes());
        }
        let key = format!("page-{}", &hasher.finalize().to_hex()[..40]);

        let is_postponed = self.first(TERMS_FROM) == Some(NEXT_MONTH);
        // An amount that cannot be read counts as none, so the user is asked.
        let shown = self.first(MAX_AMOUNT).map(|text| money::parse_decimal(MAX_AMOUNT, text));
        Write {
            max_amount: shown.and_then(Result::ok),
            terms_start: if is_postponed { TermsStart::NextMonth } else { TermsStart::ThisMonth },
            context: self.context.clone(),
            key: IdempotencyKey::parse(&key),
            fingerprint: Fingerprint::of(&[b"POST", self.path.as_bytes(), canonical.as_bytes()]),
        }
    }

    fn first(&self, name: &str) -> Option<&str> {
        self.fields.get(name).and_then(|values| values.first()).map(String::as_str)
    }
}

impl FromRequest<Arc<App>> for Form {
    type Rejection = PageError;

    async fn from_request(request: Request, app: &Arc<App>) -> Result<Self, PageError> {
        let (mut parts, body) = request.into_parts();
        let ctx = PageContext::from_request_parts(&mut parts, app).await?;

        if !csrf::is_same_origin(&parts.headers) {
            return Err(csrf::refused().into());
        }
        let is_from_browser = csrf::names_origin(&parts.headers);
        if !has_media_type(&parts.headers, "application/x-www-form-urlencoded") {
            return Err(Problem::new(
                Code::UnsupportedMediaType,
                "send the form as application/x-www-form-urlencoded",
            )
            .into());
        }

        let path = parts.uri.path().to_owned();
        let body = read_body(&ctx, Request::from_parts(parts, body)).await?;
        Self::checked(&ctx, path, form_urlencoded::parse(&body).into_owned(), is_from_browser)
    }
}

async fn read_body(ctx: &PageContext, request: Request) -> Result<Bytes, Problem> {
    let limits = ctx.service().limits();
    let factor = if ctx.caller().is_some() { MEMBER_BODY_FACTOR } else { ANONYMOUS_BODY_FACTOR };
    let max_bytes = (limits.body_bytes * factor).min(MAX_BODY_BYTES);

    read(request, limits, max_bytes).await.map_err(|problem| match problem.code() {
        Code::PayloadTooLarge => problem.with(BYTES_LIMIT, max_bytes),
        _ => problem,
    })
}

impl Form {
    /// Builds the form from its fields, if they hold the CSRF token. If they do not and
    /// `keeps_input` is set, the error page offers to send them again.
    pub(super) fn checked(
        ctx: &PageContext,
        path: String,
        pairs: impl IntoIterator<Item = (String, String)>,
        keeps_input: bool,
    ) -> Result<Self, PageError> {
        let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (number, (name, value)) in pairs.into_iter().enumerate() {
            if number == MAX_FIELDS {
                let why = format!("a form may have {MAX_FIELDS} fields");
                return Err(Problem::new(Code::PayloadTooLarge, why)
                    .with(FIELDS_LIMIT, MAX_FIELDS)
                    .into());
            }
            fields.entry(name).or_default().push(value);
        }

        // The hidden fields are taken out, so that they do not count among the form's values.
        let mut take = |name: &str| {
            let values = fields.remove(name).unwrap_or_default();
            values.into_iter().next().unwrap_or_default()
        };
        let token = take("form");
        let key = take("key");
        let page = take("page");

        // Set this for a refused form too, so that the user can go back and resend it.
        ctx.set_return_page(&page);
        // If the session was opened and the rest of the response was lost, the form is sent again
        // with the new cookies.
        let is_sign_in_retry = opens_session(&path) && ctx.is_anonymous_csrf_token(&token);
        let form = Self {
            decimal_mark: ctx.locale.decimal_mark(),
            context: ctx.context.clone(),
            path,
            key: key.chars().take(MAX_KEY_BYTES).collect(),
            page,
            fields,
            write: OnceLock::new(),
        };

        if ctx.is_valid_csrf_token(&token) || is_sign_in_retry {
            Ok(form)
        } else if form.path == "/sign-out" && matches!(ctx.visitor, SignInState::Anonymous) {
            Err(PageError::Redirect("/".to_owned()))
        } else if keeps_input {
            Err(PageError::of_other_session(ctx, &form))
        } else {
            Err(csrf::refused().into())
        }
    }
}

/// Returns the field that represents a file, so that the same form with another file is another
/// request.
pub(super) fn stand_in_for_file(field: &str, bytes: &[u8]) -> (String, String) {
    let hash = blake3::hash(bytes).to_hex();
    (format!("{FILE_PREFIX}{field}"), hash.to_string())
}

/// Whether a form that is sent to this path opens a session.
fn opens_session(path: &str) -> bool {
    matches!(path, "/sign-in" | "/register")
}

fn is_password(name: &str) -> bool {
    name.contains("password") && !name.starts_with(ANSWER_PREFIX)
}

/// Whether a field holds a password, a code or a secret, which no page may contain.
fn is_secret(name: &str) -> bool {
    let is_code = name.contains("code") || name.contains("secret");
    is_password(name) || is_code && !name.starts_with(ANSWER_PREFIX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn form(key: &str, pairs: &[(&str, &str)]) -> Form {
        let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (name, value) in pairs {
            fields.entry((*name).to_owned()).or_default().push((*value).to_owned());
        }
        Form {
            context: Context::new("none"),
            path: "/bookings".to_owned(),
            key: key.to_owned(),
            page: "/bookings".to_owned(),
            decimal_mark: '.',
            fields,
            write: OnceLock::new(),
        }
    }

    #[test]
    fn idempotency_key_depends_on_the_form_and_its_values() {
        let key = |form: &Form| form.write().key.clone();
        let one = form("k", &[("desk", "A"), ("starts_at", "10")]);
        assert_eq!(key(&one), key(&one.clone()));
        assert_ne!(key(&one), key(&form("l", &[("desk", "A"), ("starts_at", "10")])));
        assert_ne!(key(&one), key(&form("k", &[("desk", "B"), ("starts_at", "10")])));
        // The boundaries between values are unambiguous.
        assert_ne!(
            key(&form("k", &[("a", "1;1:b=1:2")])),
            key(&form("k", &[("a", "1"), ("b", "2")]))
        );
    }

    #[test]
    fn a_changed_form_gets_a_new_key() {
        let mut form = form("k", &[("desk", "A")]);
        let first = form.write().key.clone();
        assert_ne!(form.to("/series").write().key, first);

        form.set("desk", "B");
        assert_ne!(form.write().key, first);
    }

    #[test]
    fn a_password_is_neither_hashed_nor_repeated() {
        let one = form("k", &[("email", "a"), ("password", "secret one")]);
        let other = form("k", &[("email", "a"), ("password", "secret two")]);
        assert_eq!(one.write().key, other.write().key);
        assert_eq!(one.write().fingerprint, other.write().fingerprint);
        assert!(one.repeatable().is_none());
        // Nor is a code repeated; but with another code it is another request.
        let code = |code| form("k", &[("email", "a"), ("code", code)]);
        assert!(code("1").repeatable().is_none());
        assert_ne!(code("1").write().key, code("2").write().key);
        let harmless = form("k", &[("desk", "A")]);
        let pairs: Vec<_> = harmless.repeatable().expect("no secret").collect();
        assert_eq!(pairs, [("desk", "A"), ("key", "k"), ("page", "/bookings")]);
    }
}
