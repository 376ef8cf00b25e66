//! The addresses that name no space. They lead to the same page of the first space in use.
//!
//! The menu links to them, so that it needs no read to learn which spaces there are.

use axum::http::Uri;

use crate::{PageError, PageResult, admin::context::AdminContext, shared::calls::all_spaces};

/// Stands for `/admin/spaces/{space}` at the start of a path.
pub(in crate::admin) const ANY_SPACE: &str = "/admin/space";

pub(in crate::admin) async fn open(admin_ctx: AdminContext, uri: Uri) -> PageResult {
    let page = uri.path().strip_prefix(ANY_SPACE).unwrap_or_default();
    redirect_to(&admin_ctx, page).await
}

pub(in crate::admin) async fn statistics(admin_ctx: AdminContext) -> PageResult {
    redirect_to(&admin_ctx, "/statistics").await
}

async fn redirect_to(admin_ctx: &AdminContext, page: &str) -> PageResult {
    let spaces = all_spaces(&admin_ctx.ctx).await?.indexed.value;
    let path = match spaces.iter().find(|space| !space.is_archived()) {
        Some(space) => format!("/admin/spaces/{}{page}", space.details.slug),
        // The list has the form that creates one.
        None => "/admin/spaces".to_owned(),
    };
    Err(PageError::Redirect(path))
}
