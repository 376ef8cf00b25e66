//! The addresses that show the sheet, and those that it is sent to.

use axum::extract::{Path, RawQuery};
use mesto_booking::values::BookingId;

use super::{Feedback, OpenedFrom, Sheet, form_of_link, open, send};
use crate::{
    PageResult,
    shared::{context::PageContext, form::Form, path::PathId},
};

pub(crate) async fn book(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    open(&ctx, OpenedFrom::Book, space, query).await
}

pub(crate) async fn repeat(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    open(&ctx, OpenedFrom::Repeat, space, query).await
}

pub(crate) async fn for_guest(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    open(&ctx, OpenedFrom::Guest, space, query).await
}

pub(crate) async fn for_team(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    open(&ctx, OpenedFrom::Team, space, query).await
}

pub(crate) async fn edit(
    ctx: PageContext,
    id: PathId<BookingId>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let opened_from = OpenedFrom::Change(id.parse()?);
    let form = form_of_link(&ctx, query);
    Sheet::new(&ctx, opened_from, None, form).await?.show(Feedback::default()).await
}

pub(crate) async fn create(ctx: PageContext, form: Form) -> PageResult {
    send(&ctx, OpenedFrom::Book, None, form).await
}

pub(crate) async fn create_series(ctx: PageContext, form: Form) -> PageResult {
    send(&ctx, OpenedFrom::Repeat, None, form).await
}

pub(crate) async fn create_for_guest(
    ctx: PageContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    send(&ctx, OpenedFrom::Guest, Some(space), form).await
}

pub(crate) async fn create_for_team(
    ctx: PageContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    send(&ctx, OpenedFrom::Team, Some(space), form).await
}

/// Changes what the form has fields for.
pub(crate) async fn change(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    send(&ctx, OpenedFrom::Change(id.parse()?), None, form).await
}
