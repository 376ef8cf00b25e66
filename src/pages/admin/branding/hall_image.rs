//! The page that uploads or removes the picture of a hall.
//!
//! The editor's script sends the same form, and asks for JSON.

use axum::{
    Json,
    extract::Path,
    http::{HeaderMap, header},
    response::IntoResponse,
};
use maud::html;
use mesto_api::problem::Problem;
use mesto_service::Failure;
use mesto_service::shared::IMAGE_FILE_BYTES;
use serde_json::json;

use super::image_field;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        editor::{hall_path, problem_json},
        layout::{Section, page},
    },
    branding::hall_image_url,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        upload::Upload,
    },
};

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path((space, hall)): Path<(String, String)>,
) -> PageResult {
    image_page(&admin_ctx, (&space, &hall), None).await
}

async fn image_page(
    admin_ctx: &AdminContext,
    (space, hall): (&str, &str),

    problem: Option<&Problem>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let found = read(|consistency| ctx.service().floor(admin, consistency, space, hall)).await?;

    let locale = &ctx.locale;
    let hall = &found.indexed.value.hall;
    let title = locale.t("hall-image");
    let path = hall_path(space, &hall.id.to_string());
    let url = hall_image_url(hall);
    let main = html! {
        div.page-head { h1 { (title) " " small { a href=(path) { (hall.name) } } } }
        form.card.stack.settings method="post" action={ (path) "/image" }
            enctype="multipart/form-data"
        {
            (ctx.hidden_fields())
            (alert(ctx, problem))
            p { (locale.t("hall-image-why")) }
            @if let Some(url) = &url { img.hall-image src=(url) alt=(title); }
            (image_field(locale, "image", "hall-image-file").show(ctx, problem))
            div.links {
                button.main { (locale.t("hall-image-upload")) }
                @if url.is_some() {
                    button name="remove" value="yes" { (locale.t("hall-image-remove")) }
                }
            }
        }
    };

    Ok(page(ctx, Section::Places, title, &main).as_of(&found).status_of(problem).show(ctx))
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path((space, hall)): Path<(String, String)>,
    headers: HeaderMap,
    upload: Upload<IMAGE_FILE_BYTES>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let form = &upload.form;
    let service = ctx.service();
    let write = form.write();
    let place = (&*space, &*hall);

    let changed = if form.optional("remove").is_some() {
        with_retries(|| service.remove_hall_image(admin, write, place)).await.map(|_| None)
    } else if let Some(file) = upload.file("image") {
        let call = || service.put_hall_image(admin, write, place, file.bytes.clone());
        with_retries(call).await.map(|put| hall_image_url(&put.value.0))
    } else {
        Err(Failure::field("/image", "missing_image", "choose a file"))
    };

    let wants_json = headers.get(header::ACCEPT).is_some_and(|accept| accept == "application/json");
    match changed {
        Ok(url) if wants_json => Ok(Json(json!({"url": url})).into_response()),
        Err(failure) if wants_json => Ok(problem_json(ctx, &failure.into())),
        Ok(_) => {
            let page = format!("{}/image", hall_path(&space, &hall));
            Ok(done(ctx, "saved").at(ctx, &page, ""))
        }
        Err(failure) => {
            let problem = form.problem(ctx, failure)?;
            image_page(&admin_ctx, place, Some(&problem)).await
        }
    }
}
