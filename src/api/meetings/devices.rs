//! Endpoints for displays and doors.

use std::sync::Arc;

use axum::extract::State;
use mesto_booking::values::DeviceId;

use super::wire::device::{
    DeviceBody, DeviceChangeRequest, DeviceRequest, EntryBody, EntryRequest, PairingBody,
};
use crate::{
    App,
    extract::{Administrator, AtDevice, InPath, Json, NoBody, PageOf, Paging, Query, path},
    problem::Problem,
    response::{JsonResponse, NoContent},
    wire::{ListBody, show_utc},
};

/// Add a device
///
/// A `display` or a `door`. Its `token` is shown this once, and works as long as the caller is an administrator.
#[utoipa::path(
    post,
    path = "/api/v1/admin/devices",
    tag = "admin",
    operation_id = "create_device",
    request_body = DeviceRequest,
    responses(
        (status = 201, description = "The device, with its token", body = DeviceBody),
        (status = 404, description = "`not_found`: there is no such space"),
        (status = 409, description = "`full`, `upgrade_pending`"),
    ),
)]
pub(crate) async fn create(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    Json { value, write }: Json<DeviceRequest>,
) -> Result<JsonResponse<DeviceBody>, Problem> {
    let result = app.service.create_device(&admin, &write, &value.parse()?).await?;
    Ok(JsonResponse::created(result, |(shown, token)| DeviceBody {
        token: Some(token.reveal().to_owned()),
        ..DeviceBody::show(&shown)
    }))
}

/// Devices
#[utoipa::path(
    get,
    path = "/api/v1/admin/devices",
    tag = "admin",
    operation_id = "list_devices",
    params(Paging),
    responses(
        (
            status = 200,
            description = "A page of devices, oldest first",
            body = ListBody<DeviceBody>,
        ),
    ),
)]
pub(crate) async fn list(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    query: Query<PageOf<DeviceId>>,
) -> Result<JsonResponse<ListBody<DeviceBody>>, Problem> {
    let result = app.service.devices(&admin, query.consistency).await?;
    Ok(JsonResponse::ok(result, |all| {
        query.value.cut(&all, |shown| shown.device.id, DeviceBody::show)
    }))
}

/// Change a device
#[utoipa::path(
    patch,
    path = "/api/v1/admin/devices/{id}",
    tag = "admin",
    operation_id = "change_device",
    request_body = DeviceChangeRequest,
    params(path::Device),
    responses((status = 200, description = "The device as it is now", body = DeviceBody)),
)]
pub(crate) async fn change(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Device>,
    Json { value, write }: Json<DeviceChangeRequest>,
) -> Result<JsonResponse<DeviceBody>, Problem> {
    let id = id?;
    let change = value.parse()?;
    let result = app.service.change_device(&admin, &write, id, &change).await?;
    Ok(JsonResponse::ok(result, |shown| DeviceBody::show(&shown)))
}

/// Revoke a device
///
/// Its token stops working at once.
#[utoipa::path(
    delete,
    path = "/api/v1/admin/devices/{id}",
    tag = "admin",
    operation_id = "delete_device",
    params(path::Device),
    responses((status = 204, description = "The device is gone")),
)]
pub(crate) async fn delete(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Device>,
    request: NoBody,
) -> Result<NoContent, Problem> {
    let index = app.service.delete_device(&admin, &request.write, id?).await?;
    Ok(NoContent { index })
}

/// Get a pairing code
///
/// Type it on a tablet at `/display`, within ten minutes. The tablet then gets a new token, and the display's old one stops working.
#[utoipa::path(
    post,
    path = "/api/v1/admin/devices/{id}/pairing",
    tag = "admin",
    operation_id = "pair_device",
    params(path::Display),
    responses((status = 201, description = "The code", body = PairingBody)),
)]
pub(crate) async fn offer_pairing(
    State(app): State<Arc<App>>,
    Administrator(admin): Administrator,
    InPath(id): InPath<path::Display>,
    request: NoBody,
) -> Result<JsonResponse<PairingBody>, Problem> {
    let result = app.service.offer_pairing(&admin, &request.write, id?).await?;
    Ok(JsonResponse::created(result, |pairing| PairingBody {
        code: pairing.code.reveal().to_owned(),
        expires_at: show_utc(pairing.expires_at),
    }))
}

/// May this person come in?
///
/// With a door's token. Allowed is who has or attends a booking in the space that is not pending and runs now or within 30 minutes, or
/// has an assigned desk while it is open. Their bookings are checked in. An unknown address is not allowed.
#[utoipa::path(
    post,
    path = "/api/v1/spaces/{space}/entries",
    tag = "meetings",
    operation_id = "create_entry",
    request_body = EntryRequest,
    params(path::Space),
    responses(
        (status = 200, description = "The decision", body = EntryBody),
        (status = 403, description = "`forbidden`: the device is not a door of this space"),
    ),
)]
pub(crate) async fn enter(
    State(app): State<Arc<App>>,
    AtDevice(door): AtDevice,
    InPath(space): InPath<path::Space>,
    Json { value, write }: Json<EntryRequest>,
) -> Result<JsonResponse<EntryBody>, Problem> {
    let result = app.service.enter(&write.context, &door, &space, &value.parse()?).await?;
    Ok(JsonResponse::ok(result, |allowed| EntryBody { allowed }))
}
