//! The page that asks staff for a reason before they do something to a booking.

use axum::response::Response;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_booking::values::BookingId;
use mesto_service::Failure;
use mesto_service::shared::ListedBooking;

use super::{
    bookings::who,
    context::StaffContext,
    layout::{Section, page},
};
use crate::shared::{calls::read, context::PageContext, field::Field, form::Form, links};

/// A booking that staff are asked about. The caller adds its question and its form.
pub(super) struct Confirmation<'a> {
    ctx: &'a PageContext,
    pub(super) listed: ListedBooking,
    /// The page to return to, with or without confirming.
    pub(super) back: &'a str,
    sent: Option<(&'a Form, &'a Problem)>,
    index: u64,
    stale: bool,
}

impl<'a> Confirmation<'a> {
    /// Reads the booking. `sent` is the page's form, if it was refused.
    pub(super) async fn read(
        StaffContext { ctx, caller, .. }: &'a StaffContext,
        id: BookingId,
        back: &'a str,
        sent: Option<(&'a Form, &'a Problem)>,
    ) -> Result<Self, Failure> {
        let found = read(|consistency| ctx.service().booking(caller, consistency, id)).await?;
        let shown = found.indexed.value;
        let user = ctx.service().whose(caller, &shown.details.booking)?;

        let listed = ListedBooking { shown, user };
        let back = return_page(back);
        Ok(Self { ctx, listed, back, sent, index: found.indexed.index, stale: found.stale })
    }

    pub(super) fn problem(&self) -> Option<&'a Problem> {
        self.sent.map(|(_, problem)| problem)
    }

    /// Renders the field of the reason, with what was typed in it.
    pub(super) fn reason(&self, field: Field) -> Html {
        let typed = self.sent.map(|(form, _)| form.text(field.name()));
        field.value(typed.unwrap_or_default()).show(self.ctx, self.problem())
    }

    /// The page: the question and what it means, the booking, `form`, and the way back.
    pub(super) fn show(&self, question: &str, explanation: Option<&str>, form: &Html) -> Response {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let details = &self.listed.shown.details;

        let main = html! {
            section.narrow {
                h1 { (question) }
                @if let Some(explanation) = explanation { p { (explanation) } }
                dl.facts {
                    dt { (locale.t("today-who")) }
                    dd { (who(ctx, &self.listed)) }
                    dt { (locale.t("where")) }
                    dd { (details.desk_label) }
                    dt { (locale.t("when")) }
                    dd { (ctx.interval(details.booking.interval, &details.time_zone)) }
                }
                (form)
                p { a href=(self.back) { (locale.t("back")) } }
            }
        };

        let page = page(ctx, Section::Bookings, question, &main);
        page.at_index(self.index, self.stale).status_of(self.problem()).show(ctx)
    }
}

/// Returns `back` if it is a page that shows bookings, and otherwise the booking list.
pub(super) fn return_page(back: &str) -> &str {
    let shows_bookings = |path: &&str| {
        ["/admin/bookings", "/admin/today", "/admin/users/", "/admin/statement", "/bookings/"]
            .iter()
            .any(|prefix| path.starts_with(prefix))
    };
    links::own(back).filter(shows_bookings).unwrap_or("/admin/bookings")
}
