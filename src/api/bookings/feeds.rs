//! Endpoints for calendar feeds (iCalendar) and their tokens.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::State,
    http::{HeaderMap, HeaderValue, Response, StatusCode, header},
    response::IntoResponse,
};
use mesto_service::use_cases::{FeedToken, IcalCalendar};
use mesto_service::{Failure, Indexed};

use super::wire::feeds::FeedBody;
use crate::{
    App,
    extract::{
        Administrator, InPath, NoBody, NoParameters, Parameters, Query, RawQuery, SignedIn,
        bad_query, path,
    },
    middleware::{ResponseIndex, etag},
    problem::Problem,
    response::{JsonResponse, NoContent},
};

/// Open my calendar feed
///
/// Creates a token that is valid only for `GET /me/calendar.ics`; an earlier token stops working. It is shown only once.
#[utoipa::path(
    post,
    path = "/api/v1/me/calendar-token",
    tag = "me",
    operation_id = "open_calendar",
    responses((status = 201, description = "The token, and the path of the feed", body = FeedBody)),
)]
pub(crate) async fn open(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<JsonResponse<FeedBody>, Problem> {
    let result = app.service.open_feed(&caller, &request.write).await?;
    Ok(JsonResponse::created(result, |feed| FeedBody::show(&feed)))
}

/// Close my calendar feed
///
/// Its token stops working. Closing a feed that is not open is fine.
#[utoipa::path(
    delete,
    path = "/api/v1/me/calendar-token",
    tag = "me",
    operation_id = "close_calendar",
    responses((status = 204, description = "The feed is closed")),
)]
pub(crate) async fn close(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.close_feed(&caller, &request.write).await?;
    Ok(NoContent { index })
}

/// The token in a feed's address.
#[derive(Debug)]
pub(crate) struct WithToken(FeedToken);

impl Parameters for WithToken {
    const NAMES: &'static [(&'static str, bool)] = &[("token", false)];

    fn take(query: &mut RawQuery) -> Result<Self, Problem> {
        let token = query.one("token").ok_or_else(|| bad_query("token", "it is needed"))?;
        let token = FeedToken::parse(&token).ok_or(Failure::Unauthenticated)?;
        Ok(Self(token))
    }
}

/// My calendar feed
///
/// My bookings as iCalendar, for a calendar program to poll: from 30 days ago onwards, including cancelled bookings.
#[utoipa::path(
    get,
    path = "/api/v1/me/calendar.ics",
    tag = "me",
    operation_id = "show_calendar",
    security(()),
    params(
        ("token" = String, Query, description = "The token that `POST /me/calendar-token` gave"),
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the feed that you already have",
        ),
    ),
    responses(
        (status = 200, description = "The calendar", body = String, content_type = "text/calendar"),
        (status = 304, description = "It has not changed"),
        (
            status = 401,
            description = "`unauthenticated`: the token in the address is not valid, or no longer \
                valid",
        ),
    ),
)]
pub(crate) async fn mine(
    State(app): State<Arc<App>>,
    headers: HeaderMap,
    query: Query<WithToken>,
) -> Result<Response<Body>, Problem> {
    let WithToken(token) = &query.value;
    let result = app.service.feed(query.consistency, token).await?;
    Ok(calendar(&headers, &result))
}

/// Open a room's feed
///
/// Creates the caller's token for the room's busy times; their earlier one stops working. It is shown only once.
#[utoipa::path(
    post,
    path = "/api/v1/desks/{desk}/calendar-token",
    tag = "meetings",
    operation_id = "open_room_calendar",
    params(path::Room),
    responses(
        (status = 201, description = "The token, and the path of the feed", body = FeedBody),
        (status = 409, description = "`full`: the caller has the feeds of 100 rooms"),
    ),
)]
pub(crate) async fn open_room(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(desk): InPath<path::Room>,
    request: NoBody,
) -> Result<JsonResponse<FeedBody>, Problem> {
    let desk = desk?;
    let result = app.service.open_room_feed(&caller, &request.write, desk).await?;
    Ok(JsonResponse::created(result, |feed| FeedBody::of_room(desk, &feed)))
}

/// Close a room's feed
///
/// The caller's token stops working. Closing a feed that is not open is fine.
#[utoipa::path(
    delete,
    path = "/api/v1/desks/{desk}/calendar-token",
    tag = "meetings",
    operation_id = "close_room_calendar",
    params(path::Room),
    responses((status = 204, description = "The feed is closed")),
)]
pub(crate) async fn close_room(
    State(app): State<Arc<App>>,
    SignedIn(caller): SignedIn,
    InPath(desk): InPath<path::Room>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.close_room_feed(&caller, &request.write, desk?).await?;
    Ok(NoContent { index })
}

/// A room's busy times
///
/// As iCalendar, from 30 days ago onwards, without titles or names. It works while the token's member may see the space.
#[utoipa::path(
    get,
    path = "/api/v1/desks/{desk}/busy.ics",
    tag = "meetings",
    operation_id = "show_room_calendar",
    security(()),
    params(
        path::Room,
        (
            "token" = String,
            Query,
            description = "The token that `POST /desks/{desk}/calendar-token` gave",
        ),
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the feed that you already have",
        ),
    ),
    responses(
        (status = 200, description = "The calendar", body = String, content_type = "text/calendar"),
        (status = 304, description = "It has not changed"),
        (
            status = 401,
            description = "`unauthenticated`: the token in the address is not valid, or no longer \
                valid",
        ),
    ),
)]
pub(crate) async fn of_room(
    State(app): State<Arc<App>>,
    headers: HeaderMap,
    InPath(desk): InPath<path::Room>,
    query: Query<WithToken>,
) -> Result<Response<Body>, Problem> {
    let desk = desk?;
    let WithToken(token) = &query.value;
    let result = app.service.room_feed(query.consistency, desk, token).await?;
    Ok(calendar(&headers, &result))
}

/// A desk's calendar
///
/// The desk's bookings and blocks as iCalendar, from 30 days ago onwards. For administrators.
#[utoipa::path(
    get,
    path = "/api/v1/desks/{desk}/calendar.ics",
    tag = "admin",
    operation_id = "show_desk_calendar",
    params(
        path::DeskOfFeed,
        (
            "If-None-Match" = Option<String>,
            Header,
            description = "The `ETag` of the feed that you already have",
        ),
    ),
    responses(
        (status = 200, description = "The calendar", body = String, content_type = "text/calendar"),
        (status = 304, description = "It has not changed"),
        (status = 403, description = "`forbidden`"),
    ),
)]
pub(crate) async fn of_desk(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(desk): InPath<path::DeskOfFeed>,
    headers: HeaderMap,
    query: Query<NoParameters>,
) -> Result<Response<Body>, Problem> {
    let result = app.service.feed_of_desk(&admin, query.consistency, desk?).await?;
    Ok(calendar(&headers, &result))
}

/// Responds with the calendar, unless the client already has this version. A program that polls a
/// feed gets the same text until something changes.
fn calendar(headers: &HeaderMap, result: &Indexed<IcalCalendar>) -> Response<Body> {
    let text = result.value.render();
    let hash = blake3::hash(text.as_bytes()).to_hex();
    let tag =
        HeaderValue::try_from(format!("\"{}\"", &hash[..32])).expect("a hash is visible ASCII");

    let mut response = if etag::is_known(headers, &tag) {
        StatusCode::NOT_MODIFIED.into_response()
    } else {
        let media_type = HeaderValue::from_static("text/calendar; charset=utf-8");
        ([(header::CONTENT_TYPE, media_type)], text).into_response()
    };

    let headers = response.headers_mut();
    headers.insert(header::ETAG, tag);
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    response.extensions_mut().insert(ResponseIndex(result.index));
    response
}
