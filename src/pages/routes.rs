//! The route table of the pages, and the middleware around it.

use std::sync::Arc;

use axum::{
    Router,
    body::Body,
    http::{Response, StatusCode},
    middleware,
    response::IntoResponse,
};
use mesto_api::{App, problem::Problem};
use mesto_service::use_cases::mail::{EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH};

use crate::bookings::groups::page;
use crate::bookings::series::{change, rolling};
use crate::bookings::{self, series};
use crate::shared::route_table::RouteTable;
use crate::{
    SecureCookies, accounts, admin, assets, branding, calendar, home, meetings, memberships, rooms,
    shared, spaces,
};

/// The route table of the pages.
pub(crate) fn routes(app: &Arc<App>, secure_cookies: SecureCookies) -> Router<Arc<App>> {
    RouteTable::default()
        .get("/", home::show)
        .post("/", home::submit)
        .post(home::UNDO_PATH, home::undo)
        // Registering, signing in and out.
        .get("/register", accounts::sign_in::register_form)
        .post("/register", accounts::sign_in::register)
        .get("/sign-in", accounts::sign_in::sign_in_form)
        .post("/sign-in", accounts::sign_in::sign_in)
        .post("/sign-out", accounts::sign_in::sign_out)
        .get("/sign-in/providers/{number}", accounts::sso::begin)
        .get("/sign-in/providers/{number}/callback", accounts::sso::callback)
        .post("/sign-in/code", accounts::sso::code)
        .get(PASSWORD_RESET_PATH, accounts::email_links::password_form)
        .post(PASSWORD_RESET_PATH, accounts::email_links::password)
        .get(EMAIL_VERIFICATION_PATH, accounts::email_links::address_form)
        .post(EMAIL_VERIFICATION_PATH, accounts::email_links::address)
        // Finding a desk, and taking it.
        .get("/find", spaces::choose_space)
        .get("/spaces/{space}", spaces::show)
        .get("/spaces/{space}/day.json", spaces::day)
        .get("/calendar", calendar::choose_space)
        .get("/spaces/{space}/calendar", calendar::show)
        .get("/spaces/{space}/calendar/day.json", calendar::live)
        .get("/desks/{desk}", rooms::show)
        .get("/desks/{desk}/photo", rooms::photo)
        .get("/spaces/{space}/halls/{hall}/image", branding::hall_image)
        .get("/spaces/{space}/events", spaces::events::follow)
        .get("/spaces/{space}/today.json", spaces::events::today)
        .get("/log-index.json", spaces::events::log_index)
        .get("/spaces/{space}/people", spaces::people::show)
        .get("/people.json", shared::picker::suggestions)
        .get("/spaces/{space}/near", spaces::people::near)
        .get("/spaces/{space}/book", bookings::sheet::handlers::book)
        .post("/spaces/{space}/any-desk", spaces::any_desk::book)
        .get("/spaces/{space}/guest", bookings::sheet::handlers::for_guest)
        .post("/spaces/{space}/guest", bookings::sheet::handlers::create_for_guest)
        // Group bookings, series and waitlists.
        .get("/spaces/{space}/together", bookings::groups::show)
        .post("/groups", bookings::groups::create)
        .get("/groups/{id}", page::group)
        .post("/groups/{id}/cancel", page::cancel)
        .get("/spaces/{space}/again", bookings::sheet::handlers::repeat)
        .post("/series", bookings::sheet::handlers::create_series)
        .get("/series/{id}", series::show)
        .post("/series/{id}/change", change::change)
        .post("/series/{id}/cancel", series::cancel)
        .post("/series/{id}/hand-over", series::handover::submit)
        .post("/series/{id}/restore", rolling::restore)
        .get("/spaces/{space}/wait", bookings::waitlist::join_form)
        .get("/waitlist", bookings::waitlist::list)
        .post("/waitlist", bookings::waitlist::join)
        .post("/waitlist/{id}/leave", bookings::waitlist::leave)
        .post("/waitlist/{id}/confirm", bookings::waitlist::confirm)
        // My bookings.
        .get("/bookings", bookings::list)
        .post("/bookings", bookings::sheet::handlers::create)
        .get("/bookings/{id}", bookings::show)
        .post("/bookings/{id}/cancel", bookings::cancel)
        .post("/bookings/{id}/end", bookings::running::end)
        .get("/bookings/{id}/move", bookings::find_new_place)
        .post("/bookings/{id}/move", bookings::sheet::handlers::change)
        .get("/bookings/{id}/edit", bookings::sheet::handlers::edit)
        .post("/bookings/{id}/undo-new", bookings::undo::submit)
        .post("/bookings/{id}/undo-move", bookings::undo::move_back)
        .post("/bookings/{id}/undo", bookings::undo)
        .post("/bookings/{id}/title", bookings::sheet::handlers::change)
        // Meetings, visitors, requests from the public, and displays.
        .post("/bookings/{id}/details", bookings::sheet::handlers::change)
        .get("/bookings/{id}/calendar.ics", meetings::details::calendar_file)
        .post("/bookings/{id}/decline", meetings::attendees::decline)
        .post("/bookings/{id}/accept", meetings::attendees::accept)
        .get("/attendance", meetings::attendance::show)
        .post("/attendance", meetings::attendance::act)
        .get("/attendance/unsubscribe", meetings::attendance::show)
        .post("/attendance/unsubscribe", meetings::attendance::unsubscribe)
        .get("/desks/{desk}/calendar", meetings::room_feed::show)
        .post("/desks/{desk}/calendar", meetings::room_feed::open)
        .post("/desks/{desk}/calendar/close", meetings::room_feed::close)
        .post("/requests/check-in", meetings::customer::check_in)
        .get("/spaces/{space}/room", meetings::rooms::find)
        .get("/spaces/{space}/visitors", meetings::visitors::show)
        .post("/spaces/{space}/visitors", meetings::visitors::create)
        .post("/visitors/{id}/remove", meetings::visitors::remove)
        .get("/spaces/{space}/request", meetings::public::show)
        .post("/spaces/{space}/request", meetings::public::create)
        .get("/requests/sent", meetings::public::sent)
        .get("/requests/confirm", meetings::customer::state)
        .post("/requests/confirm", meetings::customer::confirm)
        .post("/requests/withdraw", meetings::customer::withdraw)
        .get("/display", meetings::display::show)
        .post("/display", meetings::display::pair)
        .get("/display/screen.json", meetings::display::screen)
        .post("/display/press", meetings::display::press)
        // Check-in.
        .post("/bookings/{id}/check-in", bookings::check_in::to_booking)
        .get("/desks/{desk}/check-in", bookings::check_in::at_desk)
        .post("/desks/{desk}/check-in", bookings::check_in::by_code)
        // The membership plan, the team and assigned desks.
        .get("/membership", memberships::show)
        .post("/membership/end", memberships::notice::submit)
        .get("/invoices/{id}", memberships::documents::show)
        .get("/membership/charges", admin::imports::exports::own_charges)
        .get("/team", memberships::team::show)
        .post("/team/invitations", memberships::team::invite)
        .post("/team/invitations/{id}/accept", memberships::team::accept)
        .post("/team/invitations/{id}/delete", memberships::team::delete_invitation)
        .post("/team/members/{user}/remove", memberships::team::remove_member)
        .get("/spaces/{space}/for-team", bookings::sheet::handlers::for_team)
        .post("/spaces/{space}/for-team", bookings::sheet::handlers::create_for_team)
        .post("/desks/{desk}/release", memberships::desks::release)
        .post("/desks/{desk}/take-back", memberships::desks::take_back)
        // The profile.
        .get("/profile", accounts::profile::show)
        .post("/profile/name", accounts::profile::rename)
        .post("/profile/password", accounts::profile::change_password)
        .post("/profile/sessions/{id}/close", accounts::sessions::close)
        .post("/profile/sign-out-everywhere", accounts::sessions::close_all)
        .post("/profile/email", accounts::email_change::request)
        .post("/profile/privacy", accounts::privacy::save)
        .post("/profile/letters", accounts::notifications::save)
        .post("/profile/calendar", accounts::profile::open_calendar)
        .post("/profile/calendar/close", accounts::profile::close_calendar)
        .get("/profile/security", accounts::security::show)
        .post("/profile/factor", accounts::security::set_up)
        .post("/profile/factor/confirm", accounts::security::confirm)
        .post("/profile/factor/remove", accounts::security::remove)
        .post("/profile/tokens", accounts::security::make_token)
        .post("/profile/tokens/{id}/revoke", accounts::security::revoke_token)
        .get("/profile/export", accounts::profile::export)
        .post("/profile/erase", accounts::profile::erase)
        .post("/profile/verify-email", accounts::email_links::ask_for_verification)
        .post("/preferences", shared::preferences::choose)
        .get("/offline", shared::offline::show)
        .into_router()
        .merge(admin::routes::routes().route_layer(middleware::from_fn_with_state(
            Arc::clone(app),
            admin::context::keep_input,
        )))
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
