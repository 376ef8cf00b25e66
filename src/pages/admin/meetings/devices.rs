//! The page of displays and doors: adding, pairing and revoking them.

use maud::{Html, html};
use mesto_api::{meetings::wire::device::DeviceRequest, problem::Problem};
use mesto_booking::model::{Desk, DeskKind, Device, DeviceKind, Space};
use mesto_booking::values::DeviceId;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{DeviceChange, ShownDevice};
use mesto_service::{Failure, FieldError, Write};

use crate::{
    PageError, PageResult,
    admin::{
        context::AdminContext,
        inputs::map_errors,
        layout::{Section, page},
    },
    shared::{
        alert::alert,
        calls::{all_spaces, read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        layout::redirect,
        path::PathId,
    },
};

const PATH: &str = "/admin/devices";

/// Each space in use, with its rooms.
type RoomsBySpace = Vec<(Space, Vec<Desk>)>;

async fn rooms_by_space(ctx: &PageContext) -> Result<RoomsBySpace, Failure> {
    let spaces = all_spaces(ctx).await?.indexed.value;

    let mut places = RoomsBySpace::new();
    for space in spaces.into_iter().filter(|space| !space.is_archived()) {
        let slug = space.details.slug.as_str();
        let layout = read(|consistency| ctx.service().space(ctx.viewer(), consistency, slug))
            .await?
            .indexed
            .value;

        let desks = layout.halls.iter().flat_map(|(_, desks)| desks);
        let mut rooms = Vec::from_iter(desks.filter(|desk| desk.kind() == DeskKind::Room).cloned());
        sort_by_name(&mut rooms, |room| room.label.as_str());
        places.push((space, rooms));
    }
    Ok(places)
}

pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    devices_page(&admin_ctx, None, None).await
}

/// Renders the page. `secret` is a code or a token that has just been issued, and `sent` is a form
/// that was refused.
async fn devices_page(
    admin_ctx: &AdminContext,
    secret: Option<Html>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let places = rooms_by_space(ctx).await?;
    let devices = read(|consistency| ctx.service().devices(admin, consistency)).await?;

    let main = html! {
        h1 { (locale.t("devices")) }
        @if let Some(secret) = &secret {
            section.card role="status" { (secret) }
        } @else {
            p.lead { (locale.t("devices-why")) }
        }
        div.cards { @for device in &devices.indexed.value { (card(ctx, device, &places)) } }
        (add_form(ctx, &places, sent))
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Settings, locale.t("devices"), &main)
        .status_of(problem)
        .once(secret.is_some())
        .as_of(&devices)
        .show(ctx))
}

/// The form that adds a device. The value of a place is the kind of device, the space and, for a
/// room's display, the room, with spaces between them.
fn add_form(ctx: &PageContext, places: &RoomsBySpace, sent: Option<(&Form, &Problem)>) -> Html {
    let locale = &ctx.locale;
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map_or_default(|(form, _)| form.text(name));
    let option = |value: String, label: String| {
        html! {
            option value=(value) selected[value == typed("place")] { (label) }
        }
    };

    let options = html! {
        @for (space, rooms) in places {
            optgroup label=(space.details.name) {
                @for room in rooms {
                    (option(
                        format!("display {} {}", space.id, room.id),
                        locale.t_with("device-at-room", &[("room", room.label.to_string().into())]),
                    ))
                }
                (option(format!("display {}", space.id), locale.t("device-in-lobby")))
                (option(format!("door {}", space.id), locale.t("device-door")))
            }
        }
    };

    let name = Field::text("name", locale.t("name")).value(typed("name")).required(true);
    let place = Field::select_of("place", locale.t("where"), options);
    let shows_titles = !typed("show_titles").is_empty();
    let titles = Field::checkbox("show_titles", locale.t("device-show-titles"), shows_titles);

    html! {
        form.card.stack method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            h2 { (locale.t("device-add")) }
            (alert(ctx, problem))

            div.columns { (name.show(ctx, problem)) (place.show(ctx, problem)) }
            (titles.show(ctx, problem))
            button.main { (locale.t("device-add")) }
        }
    }
}

fn card(
    ctx: &PageContext,
    ShownDevice { device, is_active }: &ShownDevice,
    places: &RoomsBySpace,
) -> Html {
    let locale = &ctx.locale;
    let settings = &device.settings;
    let place = places.iter().find(|(space, _)| space.id == settings.space);
    let rooms = Vec::from_iter(
        place
            .iter()
            .flat_map(|(_, rooms)| rooms)
            .filter(|room| settings.desks.contains(&room.id))
            .map(|room| room.label.as_str()),
    );
    let location = match settings.kind {
        DeviceKind::Door => locale.t("device-door"),
        DeviceKind::Display if settings.desks.is_empty() => locale.t("device-in-lobby"),
        DeviceKind::Display => {
            locale.t_with("device-at-room", &[("room", rooms.join(", ").into())])
        }
    };

    let button = |action: &str, id: &str| {
        html! {
            form method="post" action={ (PATH) "/" (device.id) "/" (action) } data-send {
                (ctx.hidden_fields())
                @if action == "titles" && !settings.shows_titles {
                    input type="hidden" name="show_titles" value="yes";
                }
                button.small.danger[action == "delete"]
                    aria-label={ (locale.t(id)) ": " (settings.name) }
                {
                    (locale.t(id))
                }
            }
        }
    };

    html! {
        section.card {
            h2.user-text { (settings.name) }
            p { (location) @if let Some((space, _)) = place { " · " (space.details.name) } }
            @if !is_active { p.alert { (locale.t("device-inactive")) } }

            div.actions {
                @if settings.kind == DeviceKind::Display {
                    (button("pairing", "device-pair"))
                    (button(
                        "titles",
                        if settings.shows_titles {
                            "device-hide-titles"
                        } else {
                            "device-show-titles"
                        },
                    ))
                }
                (button("delete", "device-revoke"))
            }
        }
    }
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let place = form.text("place");

    let mut parts = place.split(' ').map(str::to_owned);
    let kind = parts.next().unwrap_or_default();
    let space = parts.next().unwrap_or_default();
    let request = DeviceRequest {
        name: form.text("name"),
        kind,
        space,
        desks: parts.collect(),
        show_titles: form.optional("show_titles").is_some(),
    };

    let created = async {
        let wanted = request.parse()?;
        let (ShownDevice { device, .. }, token) =
            with_retries(|| ctx.service().create_device(admin, form.write(), &wanted)).await?.value;
        match device.settings.kind {
            DeviceKind::Display => {
                pairing_code(&admin_ctx, device.id, &Write::unkeyed(&ctx.context)).await
            }
            DeviceKind::Door => Ok(door_token(ctx, &device, token.reveal())),
        }
    };

    match created.await {
        Ok(secret) => devices_page(&admin_ctx, Some(secret), None).await,
        Err(failure) => {
            // Everything but the name comes from the choice of a place.
            let problem = map_errors(form.problem(ctx, failure)?, |error| {
                if error.pointer != "/name" {
                    *error = FieldError::new("/place", "not_an_option", "choose a place");
                }
            });
            devices_page(&admin_ctx, None, Some((&form, &problem))).await
        }
    }
}

/// Shows a door's new token, and the address at which the door reports entries.
fn door_token(ctx: &PageContext, door: &Device, token: &str) -> Html {
    html! {
        p { (ctx.locale.t("device-token")) }
        p { code.secret { (token) } }
        p.fine {
            code { "POST " (ctx.origin()) "/api/v1/spaces/" (door.settings.space) "/entries" }
        }
    }
}

/// Issues a pairing code for a display, and shows it with the address at which to enter it.
async fn pairing_code(
    AdminContext { ctx, admin, .. }: &AdminContext,
    device: DeviceId,
    write: &Write,
) -> Result<Html, Failure> {
    let code = with_retries(|| ctx.service().offer_pairing(admin, write, device)).await?.value.code;
    Ok(html! {
        p {
            (ctx.locale
                .t_with("device-code", &[("link", format!("{}/display", ctx.origin()).into())]))
        }
        p { code.pairing-code { (code.reveal()) } }
    })
}

pub(crate) async fn pair(admin_ctx: AdminContext, id: PathId<DeviceId>, form: Form) -> PageResult {
    let code = pairing_code(&admin_ctx, id.parse()?, form.write())
        .await
        .map_err(|failure| PageError::of_form(failure, &admin_ctx.ctx, &form))?;
    devices_page(&admin_ctx, Some(code), None).await
}

pub(crate) async fn switch_titles(
    AdminContext { ctx, admin, .. }: AdminContext,
    id: PathId<DeviceId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    let change = DeviceChange {
        shows_titles: Some(form.optional("show_titles").is_some()),
        ..DeviceChange::default()
    };

    form.submit(&ctx, || ctx.service().change_device(&admin, form.write(), id, &change)).await?;
    Ok(redirect(PATH, Vec::new()))
}

pub(crate) async fn delete(
    AdminContext { ctx, admin, .. }: AdminContext,
    id: PathId<DeviceId>,
    form: Form,
) -> PageResult {
    let id = id.parse()?;
    form.submit(&ctx, || ctx.service().delete_device(&admin, form.write(), id)).await?;
    Ok(redirect(PATH, Vec::new()))
}
