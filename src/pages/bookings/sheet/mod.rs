//! The booking sheet: the one form that makes or changes a booking. It asks for whom, where, when, the details and the repetition,
//! as far as each applies, and says what the booking uses.
//!
//! Several addresses lead to it, and differ only in what it starts with. Every field is in one form, so nothing typed is lost on the way.

pub(crate) mod later_dates;
mod place;
pub(crate) mod repeat;
mod stale;
mod submit;
mod view;
mod whom;

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_booking::{
    bookings::group_and_series::Series,
    ids::BookingId,
    spaces::layout::{Desk, Space},
};
use mesto_service::{Failure, bookings::my_bookings::BookingWithPlace};

pub(crate) use self::whom::{guest_inputs, info_of};
use crate::{
    PageError, PageResult,
    shared::{
        calls::read,
        context::PageContext,
        dates,
        form::{ANSWER_PREFIX, Form},
        links, picker,
    },
    spaces::{TimeRange, booking_id},
};

/// The value of the button `apply` that opens the choice of place and time.
pub(super) const CHANGE_PLACE: &str = "place";
/// The field with the page to return to afterwards.
pub(crate) const BACK: &str = "back";
/// The fields of free text.
const TEXTS: [&str; 4] = ["title", "attendees", "colleague", "description"];

/// The way by which the sheet was opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpenedFrom {
    Book,
    Repeat,
    Guest,
    Team,
    Staff,
    Change(BookingId),
}

impl OpenedFrom {
    /// The address that its form is sent to.
    fn action(self, space: &Space) -> String {
        let slug = &space.details.slug;
        match self {
            Self::Book => "/bookings".to_owned(),
            Self::Repeat => "/series".to_owned(),
            Self::Guest => format!("/spaces/{slug}/guest"),
            Self::Team => format!("/spaces/{slug}/for-team"),
            Self::Staff => format!("/admin/spaces/{slug}/book"),
            Self::Change(id) => format!("/bookings/{id}/move"),
        }
    }
}

/// One request for the sheet, or from it.
struct Sheet<'a> {
    ctx: &'a PageContext,
    entry: OpenedFrom,
    /// By id or slug.
    space: String,
    form: Form,
    /// The booking that is changed.
    old: Option<BookingWithPlace>,
    /// Its series, if that can be changed from this booking on.
    series: Option<Series>,
}

impl<'a> Sheet<'a> {
    /// Without `space`, it is that of the form's desk.
    async fn new(
        ctx: &'a PageContext,
        entry: OpenedFrom,
        space: Option<String>,
        form: Form,
    ) -> Result<Self, PageError> {
        let (caller, service) = (ctx.member()?.caller, ctx.service());
        let old = match entry {
            OpenedFrom::Change(id) => Some(
                read(|consistency| service.booking_with_place(&caller, consistency, id))
                    .await?
                    .indexed
                    .value,
            ),
            _ => None,
        };
        let booking = old.as_ref().map(|it| &it.shown.details.booking);
        let upcoming = booking.filter(|it| it.interval.starts().as_ms() > service.now_ms());
        let series = match upcoming.and_then(|it| it.series) {
            Some(id) => match read(|consistency| service.series(&caller, consistency, id)).await {
                Ok(found) => Some(found.indexed.value.series),
                Err(Failure::NotFound(_)) => None,
                Err(failure) => return Err(failure.into()),
            },
            None => None,
        };
        let mut space = space.or_else(|| form.optional("space"));
        if let (None, Ok(desk)) = (&space, form.text("desk").parse()) {
            let place = service.desk_with_space(ctx.viewer(), desk).await.ok().flatten();
            space = place.map(|(_, space)| space.id.to_string());
        }
        let space = space.or_else(|| Some(old.as_ref()?.space.id.to_string())).unwrap_or_default();
        Ok(Self { ctx, entry, space, form, old, series })
    }
}

pub(crate) async fn open(
    ctx: &PageContext,
    entry: OpenedFrom,
    space: String,
    query: Option<String>,
) -> PageResult {
    let mut form = Form::of_query(ctx, &query.unwrap_or_default());
    form.set("user", picker::in_query(&form.text("user")));
    let moving = form.text("moving").parse().ok().filter(|_| entry == OpenedFrom::Book);
    Sheet::new(ctx, moving.map_or(entry, OpenedFrom::Change), Some(space), form)
        .await?
        .show(None)
        .await
}

pub(crate) async fn send(
    ctx: &PageContext,
    entry: OpenedFrom,
    space: Option<String>,
    form: Form,
) -> PageResult {
    Sheet::new(ctx, entry, space, form).await?.submit().await
}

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
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let sheet = Sheet::new(
        &ctx,
        OpenedFrom::Change(booking_id(&id)?),
        None,
        Form::of_query(&ctx, &query.unwrap_or_default()),
    );
    sheet.await?.show(None).await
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
pub(crate) async fn change(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    send(&ctx, OpenedFrom::Change(booking_id(&id)?), None, form).await
}

/// The link to the sheet for a guest, for those who may host one. It starts with this desk and time.
pub(crate) fn guest_link(
    ctx: &PageContext,
    space: &Space,
    desk: Option<&Desk>,
    time: Option<TimeRange>,
) -> Markup {
    let may = |caller| ctx.service().may_host_in(caller, space.id);
    let mut pairs = Vec::from_iter(desk.map(|desk| ("desk", desk.id.to_string())));
    if let Some(time) = time {
        pairs.push(("date", dates::local_date(time.from, &space.details.time_zone).to_string()));
        pairs.push(("starts_at", links::instant(time.from)));
        pairs.push(("ends_at", links::instant(time.to)));
    }
    html! { @if ctx.caller().is_some_and(may) {
        a href=(links::with_query(&OpenedFrom::Guest.action(space), pairs)) { (ctx.locale.t("guest-book")) }
    } }
}

pub(super) fn has_typed_text(form: &Form) -> bool {
    TEXTS.iter().any(|it| form.optional(it).is_some()) || !form.answers().is_empty()
}

/// The fields of a sent sheet that do not name its place, hidden, for a page that sends it again with another.
pub(super) fn typed_fields(form: &Form) -> Markup {
    let is_kept = |name: &str| {
        TEXTS.contains(&name)
            || ["version", "answered", "for", "every", stale::WAS, BACK].contains(&name)
            || name.starts_with(ANSWER_PREFIX)
    };
    html! { @for (name, value) in form.pairs().filter(|(name, _)| is_kept(name)) { input type="hidden" name=(name) value=(value); } }
}
