//! The event stream of a space for the pages' scripts. It is the API's stream, authenticated by the
//! session cookie.

use axum::{extract::Path, http::HeaderMap};
use mesto_api::{
    extract::{ClientAddress, Query},
    spaces::events::{EventsQuery, stream},
};

use crate::{PageResult, shared::context::PageContext};

pub(crate) async fn follow(
    ctx: PageContext,
    Path(space): Path<String>,
    headers: HeaderMap,
    client: ClientAddress,
    query: Query<EventsQuery>,
) -> PageResult {
    Ok(stream(ctx.app(), ctx.viewer(), &space, &headers, client, query).await?)
}
