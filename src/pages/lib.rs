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
//! - [`session`]: cookies, transparent refresh; [`shared::context::PageContext`] is what handlers know of who looks.
//! - [`form`]: forms, the defence against foreign ones, keys so that each counts once.
//! - [`frame`]: what is around each page; [`errors`]: failures as pages.
//! - [`locale`], [`words`], [`dates`]: language, messages, dates; [`unknown`]: what an address asks for in vain.
//! - `admin`: the pages of those who run a space.
//! - [`assets`]: style, scripts, fonts, under names that hold their hash; `packed`: smaller on the line.
//!
//! Deliberately not here: a rule of booking, a look at the state past the service, a script that is needed to book.

mod accounts;
mod admin;
pub mod assets;
mod bookings;
mod home;
pub mod shared;
mod spaces;

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, StatusCode, request::Parts},
    middleware,
    response::IntoResponse,
    routing::{get, post},
};

pub use self::shared::{cookies::SecureCookies, errors::Stop};

use mesto_api::{App, ErrorPage, Pages, problem::Problem};
use mesto_booking::{query::MAX_PAGE_ITEMS, spaces::layout::Space};
use mesto_service::{
    Consistency, Failure, Indexed,
    mail::postman::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH},
    replica::{ProposeError, ReadError},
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
        Some(Box::new(shared::locale::Locale::of_page(request)?))
    }
}

/// What a handler answers.
pub type Shown = Result<Response<Body>, Stop>;

/// The route table of the pages.
fn routes(app: &Arc<App>, secure_cookies: SecureCookies) -> Router<Arc<App>> {
    Router::new()
        .route("/", get(home::show))
        // Registering, signing in and out.
        .route(
            "/register",
            get(accounts::sign_in::register_form).post(accounts::sign_in::register),
        )
        .route(
            "/sign-in",
            get(accounts::sign_in::sign_in_form).post(accounts::sign_in::sign_in),
        )
        .route("/sign-out", post(accounts::sign_in::sign_out))
        .route(
            PASSWORD_RESET_PATH,
            get(accounts::email_links::password_form).post(accounts::email_links::password),
        )
        .route(
            EMAIL_VERIFICATION_PATH,
            get(accounts::email_links::address_form).post(accounts::email_links::address),
        )
        // Finding a desk, and taking it.
        .route("/find", get(spaces::anywhere))
        .route("/spaces/{space}", get(spaces::show))
        .route("/spaces/{space}/day.json", get(spaces::day))
        .route("/spaces/{space}/book", get(bookings::confirm))
        // Several desks at once, one again and again, and waiting for one.
        .route("/spaces/{space}/together", get(bookings::groups::show))
        .route("/groups", post(bookings::groups::create))
        .route("/groups/{id}", get(bookings::groups::group))
        .route("/groups/{id}/cancel", post(bookings::groups::cancel))
        .route("/spaces/{space}/again", get(bookings::series::form))
        .route("/series", post(bookings::series::create))
        .route("/series/{id}", get(bookings::series::show))
        .route("/series/{id}/cancel", post(bookings::series::cancel))
        .route("/spaces/{space}/wait", get(bookings::waitlist::join_form))
        .route(
            "/waitlist",
            get(bookings::waitlist::list).post(bookings::waitlist::join),
        )
        .route("/waitlist/{id}/leave", post(bookings::waitlist::leave))
        .route("/waitlist/{id}/confirm", post(bookings::waitlist::confirm))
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
        .route(
            "/bookings/{id}/check-in",
            post(bookings::check_in::to_booking),
        )
        .route(
            "/desks/{desk}/check-in",
            get(bookings::check_in::at_desk).post(bookings::check_in::by_code),
        )
        // Oneself.
        .route("/profile", get(accounts::profile::show))
        .route("/profile/name", post(accounts::profile::rename))
        .route(
            "/profile/password",
            post(accounts::profile::change_password),
        )
        .route(
            "/profile/sign-out-everywhere",
            post(accounts::profile::sign_out_everywhere),
        )
        .route("/profile/letters", post(accounts::notifications::save))
        .route("/profile/calendar", post(accounts::profile::open_calendar))
        .route(
            "/profile/calendar/close",
            post(accounts::profile::close_calendar),
        )
        .route("/profile/security", get(accounts::security::show))
        .route("/profile/factor", post(accounts::security::set_up))
        .route("/profile/factor/confirm", post(accounts::security::confirm))
        .route("/profile/factor/remove", post(accounts::security::remove))
        .route("/profile/tokens", post(accounts::security::make_token))
        .route(
            "/profile/tokens/{id}/revoke",
            post(accounts::security::revoke_token),
        )
        .route("/profile/export", get(accounts::profile::export))
        .route("/profile/erase", post(accounts::profile::erase))
        .route(
            "/profile/verify-email",
            post(accounts::email_links::ask_for_verification),
        )
        .route("/preferences", post(shared::preferences::choose))
        // Those who run a space.
        .merge(admin::routes())
        // Where there is no network, and where there is nothing.
        .route("/offline", get(shared::offline::show))
        .fallback(nothing_here)
        .layer(middleware::from_fn_with_state(
            (Arc::clone(app), secure_cookies),
            shared::session::middleware,
        ))
        .layer(middleware::from_fn(shared::compression::pack))
        .merge(assets::routes())
}

/// There is nothing at this path.
async fn nothing_here() -> Response<Body> {
    Problem::of_status(StatusCode::NOT_FOUND).into_response()
}

/// What was read, and whether it may be old.
pub struct Read<T> {
    /// What was read, and its index.
    pub seen: Indexed<T>,
    /// Whether nobody vouches for its freshness, because nobody leads at present.
    pub stale: bool,
}

/// Reads linearizably; where nobody leads, what this node has is better than nothing, if the page says so.
///
/// # Errors
/// What else is wrong.
pub async fn read<T, F>(look: impl Fn(Consistency) -> F) -> Result<Read<T>, Failure>
where
    F: Future<Output = Result<Indexed<T>, Failure>>,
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
async fn all_spaces(ctx: &shared::context::PageContext) -> Result<Read<Vec<Space>>, Failure> {
    let service = ctx.service();
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let look = |consistency| service.spaces(consistency, after, MAX_PAGE_ITEMS);
        let Read { seen, stale } = read(look).await?;
        all.extend(seen.value.items);
        after = seen.value.next;
        if after.is_none() {
            let index = seen.index;
            let seen = Indexed { value: all, index };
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
