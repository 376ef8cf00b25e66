//! The booking sheet: the one form that makes or changes a booking.
//!
//! It asks for whom, when, where, how often and with whom, as far as each applies, and its button
//! names the result.
//!
//! Several addresses lead to it, and differ only in what it starts with. Every field is in one
//! form, and every refusal shows that form again, so nothing typed is lost on the way. With scripts,
//! `sheet.js` shows it as a dialog and sends it with `apply` after each change.

pub(crate) mod agreed_amount;
mod anyway;
mod change;
mod create;
mod footer;
pub(crate) mod handlers;
pub(crate) mod later_dates;
mod people;
mod place;
mod place_fields;
mod preview;
mod refusal;
pub(crate) mod repeat;
mod stored;
mod submit;
mod time;
mod verify;
mod view;
mod week;
mod whom;

use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::model::{Booking, Desk, Space};
use mesto_booking::values::BookingId;
use mesto_service::shared::Costs;
use mesto_service::use_cases::{BookingWithPlace, DateInSeries};
use mesto_service::{Failure, RefusedPart, Write};

pub(crate) use self::{refusal::in_the_way, whom::info_of};
use crate::{
    PageError, PageResult,
    meetings::people_list::PERSON,
    shared::{calls::read, context::PageContext, dates, draft, form::Form, links, picker},
    spaces::TimeRange,
};

/// The field with the page to return to afterwards.
pub(crate) const BACK: &str = "back";
/// The name of the buttons that only show the sheet again. Its value may ask for one change.
const APPLY: &str = "apply";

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
    opened_from: OpenedFrom,
    /// By id or slug.
    space: String,
    form: Form,
    /// The idempotency data of the form as it arrived. The sheet changes `form` as it reads it.
    write: Write,
    /// The booking that is changed.
    old: Option<BookingWithPlace>,
    /// Its place in its series, if that can be changed from this booking on.
    series: Option<DateInSeries>,
}

/// The reason why a sent sheet is shown again, and was not booked.
#[derive(Default)]
struct Feedback {
    problem: Option<Problem>,
    /// The dates of a series that were refused.
    parts: Vec<RefusedPart>,
    /// The costs, if they are more than the sheet had shown.
    costs: Option<Costs>,
    /// Whether somebody would not be invited as typed, and the sheet had not said so.
    has_news_of_people: bool,
    /// For each field that somebody else has changed too: its name, and their value.
    clashes: Vec<(&'static str, String)>,
    /// Whether the verification email was sent, if the sheet asked for one.
    verification: Option<Result<(), Problem>>,
}

impl<'a> Sheet<'a> {
    /// Without `space`, it is that of the form's desk.
    async fn new(
        ctx: &'a PageContext,
        opened_from: OpenedFrom,
        space: Option<String>,
        form: Form,
    ) -> Result<Self, PageError> {
        ctx.member()?;
        let mut sheet = Self {
            ctx,
            opened_from,
            space: String::new(),
            write: form.write().clone(),
            form,
            old: None,
            series: None,
        };
        sheet.read_old().await?;

        let mut space = space.or_else(|| sheet.form.optional("space"));
        if space.is_none()
            && let Ok(desk) = sheet.form.text("desk").parse()
        {
            let place = ctx.service().desk_with_space(ctx.viewer(), desk).await.ok().flatten();
            space = place.map(|(_, space)| space.id.to_string());
        }
        let space_of_old = sheet.old.as_ref().map(|old| old.space.id.to_string());
        sheet.space = space.or(space_of_old).unwrap_or_default();
        Ok(sheet)
    }

    /// Reads the booking that is changed, and its series if the booking has not started.
    async fn read_old(&mut self) -> Result<(), PageError> {
        let OpenedFrom::Change(id) = self.opened_from else {
            return Ok(());
        };
        let caller = self.ctx.member()?.caller;
        let service = self.ctx.service();
        let old = read(|consistency| service.booking_with_place(&caller, consistency, id)).await?;
        let old = old.indexed.value;

        let booking = &old.shown.details.booking;
        if booking.series.is_some() && booking.interval.starts().as_ms() > service.now_ms() {
            let found = read(|consistency| service.date_in_series(&caller, consistency, booking));
            self.series = found.await?.indexed.value;
        }
        self.old = Some(old);
        Ok(())
    }

    async fn read_space(&self) -> Result<Space, Failure> {
        let ctx = self.ctx;
        let whole = read(|consistency| ctx.service().space(ctx.viewer(), consistency, &self.space));
        Ok(whole.await?.indexed.value.space.clone())
    }

    fn old_booking(&self) -> Option<&Booking> {
        self.old.as_ref().map(|old| &old.shown.details.booking)
    }

    /// The page to return to, if the sheet was opened over one.
    fn back(&self) -> Option<String> {
        links::own(&self.form.text(BACK)).map(str::to_owned)
    }
}

/// The fields that a link fills in. It may come from anybody, so it fills in none that are hidden
/// and stand for something else than what is shown.
fn form_of_link(ctx: &PageContext, query: Option<String>) -> Form {
    let query = Form::of_query(ctx, &query.unwrap_or_default());
    let mut form = query.clone();
    form.set("user", picker::in_query(&query.text("user")));

    let first_values = draft::first("");
    for (name, _) in query.pairs() {
        if name == PERSON || name.starts_with(&first_values) {
            form.remove(name);
        }
    }
    form
}

/// Shows the sheet that a link asks for.
pub(crate) async fn open(
    ctx: &PageContext,
    opened_from: OpenedFrom,
    space: String,
    query: Option<String>,
) -> PageResult {
    let form = form_of_link(ctx, query);
    let opened_from = match (opened_from, form.text("moving").parse()) {
        (OpenedFrom::Book, Ok(moving)) => OpenedFrom::Change(moving),
        _ => opened_from,
    };
    Sheet::new(ctx, opened_from, Some(space), form).await?.show(Feedback::default()).await
}

/// Handles a sent sheet, or a shorter form with some of its fields.
pub(crate) async fn send(
    ctx: &PageContext,
    opened_from: OpenedFrom,
    space: Option<String>,
    form: Form,
) -> PageResult {
    let sheet = Sheet::new(ctx, opened_from, space, form).await?;
    Box::pin(sheet.submit()).await
}

/// Shows the sheet for a desk and a time that another page's form could not book, with the reason
/// and the ways out. `place` is the desk, the start and the end.
pub(crate) async fn conflict_page(
    ctx: &PageContext,
    form: &Form,
    failure: Failure,
    place: &(String, String, String),
    moving: Option<BookingId>,
) -> PageResult {
    let (desk, from, to) = place;
    let mut sent = form.clone();
    sent.remove("date");
    sent.set("desk", desk);
    sent.set("starts_at", from);
    sent.set("ends_at", to);

    let opened_from = moving.map_or(OpenedFrom::Book, OpenedFrom::Change);
    let sheet = Sheet::new(ctx, opened_from, None, sent).await?;
    Box::pin(sheet.refuse(failure, None)).await
}

/// The link to the sheet for a guest, for those who may host one. It starts with this desk and
/// time.
pub(crate) fn guest_link(
    ctx: &PageContext,
    space: &Space,
    desk: Option<&Desk>,
    time: Option<TimeRange>,
) -> Html {
    let may_host = ctx.caller().is_some_and(|caller| ctx.service().may_host_in(caller, space.id));

    let mut pairs = Vec::from_iter(desk.map(|desk| ("desk", desk.id.to_string())));
    if let Some(time) = time {
        pairs.push(("date", dates::local_date(time.from, &space.details.time_zone).to_string()));
        pairs.push(("starts_at", links::instant(time.from)));
        pairs.push(("ends_at", links::instant(time.to)));
    }

    html! {
        @if may_host {
            a href=(links::with_query(&OpenedFrom::Guest.action(space), pairs)) {
                (ctx.locale.t("guest-book"))
            }
        }
    }
}
