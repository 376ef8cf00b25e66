//! The sheet's footer: what the booking costs, its deadlines, and the button that names the result.
//!
//! Words that name a date are true only for the fields as they were shown. They have the class
//! `exact`, and `assets/sheet.js` shows them for as long as that holds.

use maud::{Html, html};
use mesto_api::problem::Code;
use mesto_booking::Interval;
use mesto_booking::model::Desk;
use mesto_booking::values::gate;

use super::whom::Whom;
use super::{Sheet, view::Shown};
use crate::bookings::arrival;
use crate::{
    bookings::deadlines,
    memberships::{allowances, amounts, consent},
    shared::{field::Field, form::MAX_AMOUNT, layout::icon},
    spaces::TimeRange,
};

/// The box by which staff book past a member's limit.
pub(super) const ALLOW_OVERAGE: &str = "allow_overage";

impl Sheet<'_> {
    pub(super) fn footer(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let day = shown.place.day();
        let Some((desk, time)) = &shown.place.chosen else {
            return html! {};
        };

        let old = self.old_booking();
        let only_shrinks = old.is_some_and(|old| {
            let present = TimeRange::from(old.charged());
            old.desk == desk.id && present.from <= time.from && time.to <= present.to
        });
        let has_terms = old.is_none_or(|old| old.interval.starts() > day.now) && !only_shrinks;
        let needs_admission = arrival::needs_admission(ctx, &shown.preview.costs);
        let is_request = (shown.asked.needs_approval || needs_admission) && !only_shrinks;
        let approval = if old.is_some() { "approval-again" } else { "approval-needed" };

        let (plain, exact) = self.button_labels(shown, desk, *time, is_request);
        let is_refused = shown.refusal().is_some();
        let costs = &shown.preview.costs;
        let has_new_amount = shown.feedback.costs.as_ref().is_some_and(|it| it.quote.is_some());
        let amount_alert = if self.form.has(MAX_AMOUNT) { "amount-risen" } else { "amount-check" };
        let tick = html! { @if !is_refused { (icon("check")) } };

        // A desk that was picked elsewhere needs one more key.
        let is_next = shown.place.is_named
            && !shown.asked.is_room
            && shown.asked.questions.is_empty()
            && self.is_plain()
            && !is_refused;

        html! {
            div.sheet-foot {
                div #sheet-summary {
                    (self.summary_line(shown, desk, *time))
                    (self.rolling_note(shown))
                    @if let Some(percent) = desk.charge_percent().get() && !only_shrinks {
                        (allowances::weight(&ctx.locale, percent, time.to.ms_since(time.from)))
                    }
                    @if has_new_amount { p.alert role="alert" { (ctx.locale.t(amount_alert)) } }
                    (amounts::summary(&ctx.locale, costs, ctx.caller().map(|caller| caller.user)))
                    (consent::fields(costs))
                    // The note under an outside customer's name says whether they must check in.
                    @if has_terms && self.whom() != Whom::Customer {
                        (deadlines::before_booking(ctx, day.space.id, &[desk.id], Some(time.from)))
                    }
                    @if is_request && needs_admission {
                        p.banner.waiting { (ctx.locale.t("approval-of-stranger")) }
                    } @else if is_request {
                        (shown.asked.approval_note(ctx, approval))
                    }
                    (self.overage_box(shown))
                }
                // A refused booking can be tried again, but is not the step to take. `morph.js`
                // knows the button by its first class, so that one stays.
                button.sheet-book.main[!is_refused] #sheet-book autofocus[is_next] {
                    span.plain { (tick) (plain) }
                    span.exact { (tick) (exact.as_ref().unwrap_or(&plain)) }
                }
            }
        }
    }

    /// The button's verb alone, and with its result if that is known.
    fn button_labels(
        &self,
        shown: &Shown,
        desk: &Desk,
        time: TimeRange,
        is_request: bool,
    ) -> (String, Option<String>) {
        let locale = &self.ctx.locale;
        let costs = &shown.preview.costs;
        let quote = costs.quote.as_ref().filter(|_| !costs.is_upper_limit);
        let with_amount = |words| amounts::label(locale, words, quote);

        if self.changed_series().is_some() {
            let count = shown.preview.dates.len();
            let exact = locale.t_with("sheet-save-dates", &[("count", count.into())]);
            return (locale.t("series-change-confirm"), (count > 0).then(|| with_amount(exact)));
        }
        let (plain, single) = match (is_request, &self.old) {
            (true, _) => ("sheet-request", "sheet-request-when"),
            (false, Some(_)) => ("sheet-save", "sheet-move-when"),
            (false, None) => ("sheet-book", "sheet-book-when"),
        };

        let count = shown.preview.dates.len();
        let stays = self.every().is_none() && self.stays(desk.id, time);
        let exact = if !self.has_valid_time(&shown.place) || stays {
            None
        } else if self.every().is_some() {
            let id = if is_request { "sheet-request-dates" } else { "sheet-book-dates" };
            let is_known = count > 0 && shown.preview.until_error.is_none();
            is_known.then(|| with_amount(locale.t_with(id, &[("count", count.into())])))
        } else if quote.is_some() && costs.exceed(None) {
            // A phone's button has room for the time or the amount, and the fields show the time.
            Some(with_amount(locale.t(plain)))
        } else {
            let zone = &shown.place.day().space.details.time_zone;
            let interval = Interval::new(time.from, time.to).ok();
            let when = interval.map(|interval| locale.short_interval(interval, zone));
            when.map(|when| locale.t_with(single, &[("when", when.into())]))
        };
        (locale.t(plain), exact)
    }

    /// The dates and the time of a series, or the place that a moved booking leaves. It names the
    /// space's city where not all spaces keep the same time.
    fn summary_line(&self, shown: &Shown, desk: &Desk, time: TimeRange) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let details = &shown.place.day().space.details;
        let mut parts = Vec::new();

        if let (Some(first), Some(last)) = (shown.preview.dates.first(), shown.preview.dates.last())
            && let Ok(interval) = Interval::new(time.from, time.to)
            && shown.preview.until_error.is_none()
        {
            let mut dates = vec![locale.short_date(*first), locale.short_date(*last)];
            dates.dedup();
            let mut words = vec![dates.join(" – ")];
            if !self.keeps_places(desk.id, time) {
                words.push(locale.span(interval, &details.time_zone));
            }
            parts.push(words.join(", "));
        }
        if let Some(old) = self.old.as_ref().map(|old| &old.shown.details)
            && !self.stays(desk.id, time)
        {
            let when = locale.short_interval(old.booking.interval, &old.time_zone);
            parts.push(format!("{}: {}, {when}", locale.t("instead-of"), old.desk_label));
        }
        let has_time_zones = ctx.service().has_time_zones(ctx.sees_only_public()).unwrap_or(false);

        html! {
            @if !parts.is_empty() { p.exact #total { (parts.join(" · ")) } }
            @if has_time_zones {
                @let city = [("city", locale.city(&details.time_zone).into())];
                p.fine { (details.name) " · " (locale.t_with("sheet-local-time", &city)) }
            }
        }
    }

    /// For staff whose booking is over the member's limit, the box that allows it.
    fn overage_box(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let may_exceed = shown.rights.is_staff
            && self.old.is_none()
            && self.every().is_none()
            && ctx.service().is_enabled(gate::HAS_STATEMENTS);
        let is_over = shown.refusal().is_some_and(|problem| problem.code() == Code::QuotaExceeded);
        let is_ticked = self.form.optional(ALLOW_OVERAGE).is_some();

        html! {
            @if may_exceed && (is_over || is_ticked) {
                (Field::checkbox(ALLOW_OVERAGE, ctx.locale.t("allow-overage"), is_ticked).show(ctx, None))
            }
        }
    }
}
