//! The pages: the same service for people, rendered here and served by every node.
//!
//! HTML is put together by functions that the compiler checks (maud), so a page cannot name what is not there and a value
//! cannot get out of its place. The pages decide nothing: a form is parsed by the shapes of the API, the service layer is
//! asked, and what comes of it is shown. Reading, booking and cancelling work without scripts; small modules of our own
//! make the plan live and send forms again when an answer is lost.
//!
//! ```text
//!   shell ── session::surround ── handler ── service
//!     ▲            (Guest)           │
//!     └── errors ◀── problem ◀───────┴──▶ frame (Page)
//! ```
//!
//! - [`session`]: cookies, transparent refresh; [`session::Guest`] is what handlers know of who looks.
//! - [`form`]: forms, the defence against foreign ones, keys so that each counts once.
//! - [`frame`]: what is around each page; [`errors`]: failures as pages.
//! - [`reader`], [`words`], [`dates`]: language, messages, dates; [`unknown`]: what an address asks for in vain.
//! - `admin`: the pages of those who run a space.
//! - [`assets`]: style, scripts, fonts, under names that hold their hash; `packed`: smaller on the line.
//!
//! Deliberately not here: a rule of booking, a look at the state past the service, a script that is needed to book.

pub mod assets;
pub mod dates;
pub mod errors;
pub mod form;
pub mod frame;
pub mod links;
pub mod reader;
pub mod session;
pub mod unknown;
pub mod words;

mod account;
mod admin;
mod bookings;
mod check_in;
mod cookies;
mod find;
mod letters;
mod notices;
mod offline;
mod packed;
mod preferences;
mod profile;
mod security;
mod series;
mod start;
mod together;
mod waiting;

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, StatusCode, request::Parts},
    middleware,
    response::IntoResponse,
    routing::{get, post},
};

pub use self::{cookies::SecureCookies, errors::Stop};

use crate::{
    booking::{layout::Space, query::MAX_PAGE_ITEMS},
    http::{App, ErrorPage, Pages, problem::Problem},
    replica::{ProposeError, ReadError},
    service::{
        Consistency, Failure, Seen,
        postman::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH},
    },
};

/// The pages, as the API's router takes them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Site {
    /// When cookies are `Secure`.
    pub secure_cookies: SecureCookies,
}

impl Pages for Site {
    fn routes(&self, app: &Arc<App>) -> Router<Arc<App>> {
        routes(app, self.secure_cookies)
    }

    fn error_page(&self, request: &Parts) -> Option<Box<dyn ErrorPage>> {
        Some(Box::new(reader::Reader::of_page(request)?))
    }
}

/// What a handler answers.
pub type Shown = Result<Response<Body>, Stop>;

/// The route table of the pages.
fn routes(app: &Arc<App>, secure_cookies: SecureCookies) -> Router<Arc<App>> {
    Router::new()
        .route("/", get(start::show))
        // Registering, signing in and out.
        .route(
            "/register",
            get(account::register_form).post(account::register),
        )
        .route(
            "/sign-in",
            get(account::sign_in_form).post(account::sign_in),
        )
        .route("/sign-out", post(account::sign_out))
        .route(
            PASSWORD_RESET_PATH,
            get(letters::password_form).post(letters::password),
        )
        .route(
            EMAIL_VERIFICATION_PATH,
            get(letters::address_form).post(letters::address),
        )
        // Finding a desk, and taking it.
        .route("/find", get(find::anywhere))
        .route("/spaces/{space}", get(find::show))
        .route("/spaces/{space}/day.json", get(find::day))
        .route("/spaces/{space}/book", get(bookings::confirm))
        // Several desks at once, one again and again, and waiting for one.
        .route("/spaces/{space}/together", get(together::show))
        .route("/groups", post(together::create))
        .route("/groups/{id}", get(together::group))
        .route("/groups/{id}/cancel", post(together::cancel))
        .route("/spaces/{space}/again", get(series::form))
        .route("/series", post(series::create))
        .route("/series/{id}", get(series::show))
        .route("/series/{id}/cancel", post(series::cancel))
        .route("/spaces/{space}/wait", get(waiting::join_form))
        .route("/waitlist", get(waiting::list).post(waiting::join))
        .route("/waitlist/{id}/leave", post(waiting::leave))
        .route("/waitlist/{id}/confirm", post(waiting::confirm))
        // My bookings.
        .route("/bookings", get(bookings::list).post(bookings::create))
        .route("/bookings/{id}", get(bookings::show))
        .route("/bookings/{id}/cancel", post(bookings::cancel))
        .route(
            "/bookings/{id}/move",
            get(bookings::find_new_place).post(bookings::change),
        )
        .route("/bookings/{id}/undo", post(bookings::undo))
        // Having come.
        .route("/bookings/{id}/check-in", post(check_in::to_booking))
        .route(
            "/desks/{desk}/check-in",
            get(check_in::at_desk).post(check_in::by_code),
        )
        // Oneself.
        .route("/profile", get(profile::show))
        .route("/profile/name", post(profile::rename))
        .route("/profile/password", post(profile::change_password))
        .route(
            "/profile/sign-out-everywhere",
            post(profile::sign_out_everywhere),
        )
        .route("/profile/letters", post(notices::save))
        .route("/profile/calendar", post(profile::open_calendar))
        .route("/profile/calendar/close", post(profile::close_calendar))
        .route("/profile/security", get(security::show))
        .route("/profile/factor", post(security::set_up))
        .route("/profile/factor/confirm", post(security::confirm))
        .route("/profile/factor/remove", post(security::remove))
        .route("/profile/tokens", post(security::make_token))
        .route("/profile/tokens/{id}/revoke", post(security::revoke_token))
        .route("/profile/export", get(profile::export))
        .route("/profile/erase", post(profile::erase))
        .route("/profile/verify-email", post(letters::ask_for_verification))
        .route("/preferences", post(preferences::choose))
        // Those who run a space.
        .merge(admin::routes())
        // Where there is no network, and where there is nothing.
        .route("/offline", get(offline::show))
        .fallback(nothing_here)
        .layer(middleware::from_fn_with_state(
            (Arc::clone(app), secure_cookies),
            session::surround,
        ))
        .layer(middleware::from_fn(packed::pack))
        .merge(assets::routes())
}

/// There is nothing at this path.
async fn nothing_here() -> Response<Body> {
    Problem::of_status(StatusCode::NOT_FOUND).into_response()
}

/// What was read, and whether it may be old.
pub struct Read<T> {
    /// What was read, and its index.
    pub seen: Seen<T>,
    /// Whether nobody vouches for its freshness, because nobody leads at present.
    pub stale: bool,
}

/// Reads linearizably; where nobody leads, what this node has is better than nothing, if the page says so.
///
/// # Errors
/// What else is wrong.
pub async fn read<T, F>(look: impl Fn(Consistency) -> F) -> Result<Read<T>, Failure>
where
    F: Future<Output = Result<Seen<T>, Failure>>,
{
    match look(Consistency::Linearizable).await {
        Err(Failure::Read(ReadError::NoLeader)) => {
            let local = Consistency::LOCAL;
            let seen = look(local).await?;
            Ok(Read { seen, stale: true })
        }
        seen => Ok(Read {
            seen: seen?,
            stale: false,
        }),
    }
}

/// All spaces, oldest first, a page of the service at a time.
async fn all_spaces(guest: &session::Guest) -> Result<Read<Vec<Space>>, Failure> {
    let service = guest.service();
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let look = |consistency| service.spaces(consistency, after, MAX_PAGE_ITEMS);
        let Read { seen, stale } = read(look).await?;
        all.extend(seen.value.items);
        after = seen.value.next;
        if after.is_none() {
            let index = seen.index;
            let seen = Seen { value: all, index };
            return Ok(Read { seen, stale });
        }
    }
}

/// How long a form that was sent is tried before its sender is asked to.
const PATIENCE: std::time::Duration = std::time::Duration::from_secs(12);
/// What of a wait is worth a word.
const NOTICEABLE: std::time::Duration = std::time::Duration::from_millis(350);

/// Writes; where the leader is gone, or its answer was lost on the way, asks again under the same key. Says beside the
/// outcome whether that took so long that the page should say why.
///
/// # Errors
/// What the last try came to.
pub async fn write<T, F>(ask: impl Fn() -> F) -> (Result<T, Failure>, bool)
where
    F: Future<Output = Result<T, Failure>>,
{
    let began = tokio::time::Instant::now();
    loop {
        let outcome = ask().await;
        let lost = matches!(
            outcome,
            Err(
                Failure::Propose(ProposeError::NoLeader | ProposeError::Unknown)
                    | Failure::Read(ReadError::NoLeader)
            )
        ) || matches!(&outcome, Err(Failure::After(cause)) if matches!(**cause, Failure::Propose(_) | Failure::Read(_)));
        if !lost || began.elapsed() > PATIENCE {
            return (outcome, began.elapsed() > NOTICEABLE);
        }
        tokio::time::sleep(std::time::Duration::from_millis(100)).await;
    }
}
