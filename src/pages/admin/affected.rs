//! Shows staff whose bookings an edit affects, before it is saved.

use axum::{body::Body, http::Response};
use maud::{Html, html};
use mesto_booking::values::MINUTE_MS;
use mesto_service::shared::{AffectedBookings, ChangedLength, ListedBooking};

use super::{
    bookings::occupant_name,
    layout::{Section, page},
};
use crate::shared::locale::Locale;
use crate::{
    bookings::unavailable_id,
    shared::{
        context::PageContext,
        form::{EDIT_CONFIRMED, Form},
    },
};

/// The name of the button that saves a holiday, and cancels its bookings.
pub(super) const CANCEL_BOOKINGS: &str = "cancel_bookings";

/// The page that lists the affected bookings, with a button that sends `form` again as confirmed.
pub(crate) fn warning(
    ctx: &PageContext,
    form: &Form,
    affected: &AffectedBookings,
) -> Response<Body> {
    let locale = &ctx.locale;
    let main = html! {
        section.narrow #affected {
            h1 { (title(ctx, affected)) }
            p { (explanation(ctx, affected)) }

            form.actions method="post" action=(form.path()) data-send {
                input type="hidden" name="form" value=(ctx.csrf_token());
                @for (name, value) in form.pairs() {
                    input type="hidden" name=(name) value=(value);
                }
                input type="hidden" name=(EDIT_CONFIRMED) value="yes";
                (buttons(ctx, affected))
                a.button data-back hidden href=(ctx.back()) { (locale.t("back")) }
            }
            (list(&lines(ctx, affected)))
        }
    };

    page(ctx, Section::Spaces, title(ctx, affected), &main).show(ctx)
}

fn buttons(ctx: &PageContext, affected: &AffectedBookings) -> Html {
    let locale = &ctx.locale;
    let count = affected.cancellable.len();
    html! {
        @if count > 0 {
            button.main name=(CANCEL_BOOKINGS) value="yes" {
                (locale.t_with("holiday-save-and-cancel", &[("count", count.into())]))
            }
            button { (locale.t("holiday-save-and-keep")) }
        } @else if affected.bookings.is_empty() {
            button.main { (locale.t("save")) }
        } @else {
            button.main { (ctx.email_text("affected-save", &[])) }
        }
    }
}

pub(super) fn title(ctx: &PageContext, affected: &AffectedBookings) -> String {
    ctx.locale.t(if affected.bookings.is_empty() { "affected-limits" } else { "affected-title" })
}

/// Says what saving does to the bookings, and whether their holders hear of it.
pub(super) fn explanation(ctx: &PageContext, affected: &AffectedBookings) -> String {
    if affected.bookings.is_empty() {
        return ctx.locale.t("affected-limits-why");
    }
    if affected.cancellable.is_empty() {
        ctx.email_text("affected-why", &[])
    } else {
        ctx.email_text("holiday-affected-why", &[])
    }
}

/// Describes each affected limit and booking, and says if there are more.
pub(super) fn lines(ctx: &PageContext, affected: &AffectedBookings) -> Vec<String> {
    let lines = affected.bookings.iter().map(|(listed, why)| {
        let why = why.map_or("affected-renamed", unavailable_id);
        let line = format!("{} · {}", line(ctx, listed), ctx.locale.t(why));
        let cancellable = &affected.cancellable;
        if cancellable.is_empty() || cancellable.contains(&listed.shown.details.booking.id) {
            line
        } else {
            format!("{line} · {}", ctx.locale.t("holiday-booking-stays"))
        }
    });
    let more = affected.has_more.then(|| ctx.locale.t("affected-more"));
    let lengths = affected.lengths.iter().map(|changed| length_line(&ctx.locale, changed));
    lengths.chain(lines).chain(more).collect()
}

fn length_line(locale: &Locale, changed: &ChangedLength) -> String {
    let length = |minutes: u16| locale.length(u64::from(minutes) * MINUTE_MS);
    let rule = if changed.is_longest { "rule-longest-slots" } else { "rule-shortest-slots" };
    let times =
        [("old", length(changed.old_minutes).into()), ("new", length(changed.minutes).into())];
    format!("{} · {} · {}", changed.place, locale.t(rule), locale.t_with("affected-length", &times))
}

/// A booking as its holder, desk and time.
pub(super) fn line(ctx: &PageContext, listed: &ListedBooking) -> String {
    let details = &listed.shown.details;
    let when = ctx.interval(details.booking.interval, &details.time_zone);
    format!("{} · {} · {when}", occupant_name(ctx, listed), details.desk_label)
}

pub(super) fn list(lines: &[impl maud::ToHtml]) -> Html {
    html! { ul.user-text { @for line in lines { li { (line) } } } }
}
