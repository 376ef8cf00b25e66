//! The route table of the pages, and the middleware around it.

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, StatusCode},
    middleware,
    response::IntoResponse,
    routing::{get, post},
};
use mesto_api::{App, problem::Problem};
use mesto_service::mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH};

use crate::{
    SecureCookies, accounts, admin, assets, bookings, branding, home, meetings, memberships,
    shared, spaces,
};

/// The route table of the pages.
pub(crate) fn routes(app: &Arc<App>, secure_cookies: SecureCookies) -> Router<Arc<App>> {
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
        .route("/sign-in/providers/{number}", get(accounts::sso::begin))
        .route(
            "/sign-in/providers/{number}/callback",
            get(accounts::sso::callback),
        )
        .route("/sign-in/code", post(accounts::sso::code))
        .route(
            PASSWORD_RESET_PATH,
            get(accounts::email_links::password_form).post(accounts::email_links::password),
        )
        .route(
            EMAIL_VERIFICATION_PATH,
            get(accounts::email_links::address_form).post(accounts::email_links::address),
        )
        // Finding a desk, and taking it.
        .route("/find", get(spaces::choose_space))
        .route("/spaces/{space}", get(spaces::show))
        .route("/spaces/{space}/day.json", get(spaces::day))
        .route(
            "/spaces/{space}/halls/{hall}/image",
            get(branding::hall_image),
        )
        .route("/spaces/{space}/events", get(spaces::events::follow))
        .route("/spaces/{space}/people", get(spaces::people::show))
        .route("/people.json", get(shared::picker::suggestions))
        .route("/spaces/{space}/near", get(spaces::people::near))
        .route("/spaces/{space}/book", get(bookings::confirm))
        .route("/spaces/{space}/any-desk", post(spaces::any_desk::book))
        .route(
            "/spaces/{space}/guest",
            get(bookings::guests::form).post(bookings::guests::create),
        )
        // Group bookings, series and waitlists.
        .route("/spaces/{space}/together", get(bookings::groups::show))
        .route("/groups", post(bookings::groups::create))
        .route("/groups/{id}", get(bookings::groups::group))
        .route("/groups/{id}/cancel", post(bookings::groups::cancel))
        .route("/spaces/{space}/again", get(bookings::series::form))
        .route("/series", post(bookings::series::create))
        .route("/series/{id}", get(bookings::series_page::show))
        .route("/series/{id}/change", post(bookings::series_page::change))
        .route("/series/{id}/cancel", post(bookings::series_page::cancel))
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
        .route("/bookings/{id}/end", post(bookings::running::end))
        .route(
            "/bookings/{id}/move",
            get(bookings::find_new_place).post(bookings::change),
        )
        .route("/bookings/{id}/undo", post(bookings::undo))
        .route("/bookings/{id}/title", post(bookings::title::change))
        // Meetings, visitors, requests from the public, and displays.
        .route("/bookings/{id}/details", post(meetings::details::change))
        .route(
            "/bookings/{id}/calendar.ics",
            get(meetings::details::calendar_file),
        )
        .route("/bookings/{id}/decline", post(meetings::attendees::decline))
        .route("/spaces/{space}/room", get(meetings::rooms::find))
        .route(
            "/spaces/{space}/visitors",
            get(meetings::visitors::show).post(meetings::visitors::create),
        )
        .route("/visitors/{id}/remove", post(meetings::visitors::remove))
        .route(
            "/spaces/{space}/request",
            get(meetings::public::show).post(meetings::public::create),
        )
        .route("/requests/sent", get(meetings::public::sent))
        .route(
            "/requests/confirm",
            get(meetings::public::state).post(meetings::public::confirm),
        )
        .route("/requests/withdraw", post(meetings::public::withdraw))
        .route(
            "/display",
            get(meetings::display::show).post(meetings::display::pair),
        )
        .route("/display/screen.json", get(meetings::display::screen))
        .route("/display/press", post(meetings::display::press))
        // Check-in.
        .route(
            "/bookings/{id}/check-in",
            post(bookings::check_in::to_booking),
        )
        .route(
            "/desks/{desk}/check-in",
            get(bookings::check_in::at_desk).post(bookings::check_in::by_code),
        )
        // The membership plan, the team and assigned desks.
        .route("/membership", get(memberships::show))
        .route("/team", get(memberships::team::show))
        .route("/team/invitations", post(memberships::team::invite))
        .route(
            "/team/invitations/{id}/accept",
            post(memberships::team::accept),
        )
        .route(
            "/team/invitations/{id}/delete",
            post(memberships::team::delete_invitation),
        )
        .route(
            "/team/members/{user}/remove",
            post(memberships::team::remove_member),
        )
        .route(
            "/spaces/{space}/for-team",
            get(memberships::team_booking::form).post(memberships::team_booking::create),
        )
        .route("/desks/{desk}/release", post(memberships::desks::release))
        .route(
            "/desks/{desk}/take-back",
            post(memberships::desks::take_back),
        )
        // The profile.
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
        .route("/profile/email", post(accounts::email_change::request))
        .route("/profile/privacy", post(accounts::privacy::save))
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
        // Admin pages.
        .merge(admin::routes::routes())
        // The offline page and the 404 page.
        .route("/offline", get(shared::offline::show))
        .fallback(not_found)
        .layer(middleware::from_fn_with_state(
            (Arc::clone(app), secure_cookies),
            shared::session::middleware,
        ))
        .layer(middleware::from_fn(shared::compression::compress))
        .merge(assets::routes())
}

/// There is nothing at this path.
async fn not_found() -> Response<Body> {
    Problem::of_status(StatusCode::NOT_FOUND).into_response()
}
