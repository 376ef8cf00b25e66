//! The page that an outside customer opens from an email says where, when, and how to get in.
//!
//! A public request is confirmed here first.

use axum::extract::RawQuery;
use axum::response::Response;
use maud::{Html, html};
use mesto_booking::rules::statements::extras;
use mesto_booking::values::{Amount, BookingId, Currency, TimeZoneName};
use mesto_booking::{Instant, Interval, Refusal};
use mesto_service::Failure;
use mesto_service::use_cases::{CustomerDate, CustomerPage, RequestState};

use super::details;
use crate::bookings::{Status, amount, arrival, deadlines, no_show, series::describe_rule};
use crate::memberships::{amounts, consent};
use crate::shared::{
    calls::with_retries,
    context::PageContext,
    flash::Flash,
    form::Form,
    layout::{NavItem, Page, redirect},
    links,
};
use crate::{PageError, PageResult};

const PATH: &str = "/requests/confirm";

/// The page of one link.
struct LinkView<'a> {
    ctx: &'a PageContext,
    token: &'a str,
}

pub(crate) async fn state(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let locale = &ctx.locale;
    let token = links::parameter(&query.unwrap_or_default(), "token").unwrap_or_default();
    let view = LinkView { ctx: &ctx, token: &token };

    // No form may name a page whose address has the token.
    ctx.set_return_page("/");

    let (title, body) = match ctx.service().request_state(&token).await? {
        RequestState::Unconfirmed { room, interval, time_zone, quote } => {
            let quote = quote.as_deref();
            let button = html! {
                (consent::amount_field(quote))
                button.main { (amounts::label(locale, locale.t("request-confirm"), quote)) }
            };
            let notice_ms = ctx.service().deadlines(room.space, &[room.id]).cancel_notice_ms;
            let until = interval.starts().minus_ms(notice_ms);
            let owed = quote.map(|quote| (quote.cost.amount, quote.cost.currency));
            let body = html! {
                h1 { (room.label) }
                dl.facts { (view.when(interval, &time_zone)) }
                (amounts::of_quote(&ctx, quote))
                @if until.as_ms() < ctx.service().now_ms() {
                    @let notice = [("time", locale.length(notice_ms).into())];
                    p.alert { (locale.t_with("terms-binding", &notice)) }
                } @else {
                    (view.deadline_ahead(until, &time_zone, owed))
                }
                (view.form(PATH, None, &button))
            };
            ("request-confirm", body)
        }
        RequestState::Confirmed(page) => {
            let now = Instant::from_ms(ctx.service().now_ms());
            let status = Status::of(&page.next.shown.details.booking, now);
            (status.message(), view.booking(&page))
        }
    };

    let main =
        html! { section.narrow.ticket { p.eyebrow role="status" { (locale.t(title)) } (body) } };
    Ok(Page::new(locale.t(title), NavItem::Elsewhere, main).once(true).show(&ctx))
}

impl LinkView<'_> {
    fn booking(&self, page: &CustomerPage) -> Html {
        let locale = &self.ctx.locale;
        let all = &page.next.shown.details;
        let cancel = match page.rule {
            Some(_) => "customer-cancel-date",
            None if all.booking.is_pending() => "request-withdraw",
            None => "customer-cancel",
        };

        html! {
            h1 { (all.desk_label) }
            (self.facts(page))
            @if all.booking.is_pending() { p { (self.ctx.email_text("pending-why", &[])) } }
            @if let Some(notice) = &all.notice { p.alert.user-text { (notice) } }
            (self.check_in(page))
            @if let Some(address) = &page.contact {
                p #contact {
                    (locale.t("customer-questions")) " " a href={ "mailto:" (address) } { (address) }
                }
            }
            (self.deadline(&page.next))
            (self.cancel(&page.next, cancel))
            (self.later_dates(page))
        }
    }

    fn facts(&self, page: &CustomerPage) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let shown = &page.next.shown;
        let all = &shown.details;

        html! {
            dl.facts {
                @if let Some(title) = &all.title { dt { (locale.t("title")) } dd.user-text { (title) } }
                @if let Some(guest) = &all.guest {
                    dt { (locale.t("name")) }
                    dd.user-text { (guest.person.name) }
                }
                (self.when(all.booking.interval, &all.time_zone))
                dt { (locale.t("where")) }
                dd.user-text {
                    (page.space.name) ", " (page.hall)
                    @if let Some(address) = page.space.address.as_ref() { br; (address) }
                }
                (arrival::facts(ctx, ctx.service().instructions_for_guest(&all.booking)))
                (details::facts(ctx, all))
                (amount::facts(ctx, shown.cost.as_ref(), &page.next.extras))
            }
        }
    }

    fn when(&self, interval: Interval, zone: &TimeZoneName) -> Html {
        let locale = &self.ctx.locale;
        html! {
            dt { (locale.t("when")) }
            dd { strong { (locale.interval(interval, zone, None)) } " (" (locale.city(zone)) ")" }
        }
    }

    fn check_in(&self, page: &CustomerPage) -> Html {
        let locale = &self.ctx.locale;
        let all = &page.next.shown.details;
        let booking = &all.booking;
        let now = Instant::from_ms(self.ctx.service().now_ms());
        let is_awaited = booking.is_active() && !booking.is_pending();
        let window = booking.check_in.filter(|window| is_awaited && now < window.ends());
        let with_time =
            |id, at| locale.t_with(id, &[("time", locale.time(at, &all.time_zone).into())]);

        html! {
            @if booking.checked_in_at.is_some() {
                p.banner.done role="status" { (locale.t("attendance-arrived")) }
            } @else {
                @if booking.released_at.is_some() {
                    p.alert { (locale.t_of("released", booking.kind(), &[])) }
                    (no_show::after_release(self.ctx, &page.next.shown))
                }
                @if page.can_check_in() {
                    (self.form("/requests/check-in", None, &html! { button.main { (locale.t("check-in")) } }))
                }
                @if let Some(window) = window {
                    p.fine {
                        @if now < window.starts() { (with_time("check-in-opens", window.starts())) " " }
                        (with_time("check-in-by", window.ends()))
                        (no_show::charge(self.ctx, &page.next.shown))
                    }
                }
            }
        }
    }

    /// Until when an upcoming date can be cancelled, and what is owed after that.
    fn deadline(&self, date: &CustomerDate) -> Html {
        let all = &date.shown.details;
        let booking = &all.booking;
        let now = Instant::from_ms(self.ctx.service().now_ms());
        let time = date.shown.cost.as_ref();
        let owed =
            extras::total(time, &date.extras).or(time.map(|cost| (cost.amount, cost.currency)));
        let is_too_late =
            booking.is_active() && (date.cancel_until..booking.interval.starts()).contains(&now);

        html! {
            @if date.can_cancel && !booking.is_pending() {
                (self.deadline_ahead(date.cancel_until, &all.time_zone, owed))
            } @else if is_too_late {
                @let locale = &self.ctx.locale;
                @let at = date.cancel_until;
                p.terms { (deadlines::with_moment(locale, "deadline-passed", at, &all.time_zone)) }
            }
        }
    }

    fn deadline_ahead(
        &self,
        until: Instant,
        zone: &TimeZoneName,
        owed: Option<(Amount, Currency)>,
    ) -> Html {
        let locale = &self.ctx.locale;
        html! {
            p.terms {
                (deadlines::with_moment(locale, "customer-cancel-until", until, zone))
                @if let Some((amount, currency)) = owed && amount > Amount::ZERO {
                    " " (amounts::with_amount(locale, "customer-owed-later", amount, currency))
                }
            }
        }
    }

    /// A cancellation by link has no Undo, so its button is in a fold.
    fn cancel(&self, date: &CustomerDate, label: &str) -> Html {
        let locale = &self.ctx.locale;
        let button = html! { button.danger { (locale.t("customer-cancel-confirm")) } };
        html! {
            @if date.can_cancel {
                details {
                    summary { (locale.t(label)) }
                    (amounts::after_cancelling(locale, date.cancellation.as_ref()))
                    (self.form("/requests/withdraw", Some(date.shown.details.booking.id), &button))
                }
            }
        }
    }

    fn later_dates(&self, page: &CustomerPage) -> Html {
        let locale = &self.ctx.locale;
        let now = Instant::from_ms(self.ctx.service().now_ms());
        html! {
            @if let Some(rule) = &page.rule {
                h2 { (describe_rule(locale, rule)) }
                ol.stack #later-dates {
                    @for date in &page.later {
                        @let all = &date.shown.details;
                        li {
                            (locale.interval(all.booking.interval, &all.time_zone, None)) " · " (all.desk_label)
                            @if let Some(tag) = Status::of(&all.booking, now).unusual_tag(locale) {
                                " " (tag)
                            }
                            @if !date.extras.is_empty() {
                                div.fine {
                                    @for (extra, cost) in &date.extras { (amount::extra_line(locale, extra, *cost)) }
                                }
                            }
                            (self.cancel(date, "customer-cancel-date"))
                        }
                    }
                }
            }
        }
    }

    fn form(&self, action: &str, date: Option<BookingId>, button: &Html) -> Html {
        html! {
            form method="post" action=(action) data-send {
                (self.ctx.hidden_fields())
                input type="hidden" name="token" value=(self.token);
                @if let Some(date) = date { input type="hidden" name="booking" value=(date); }
                (button)
            }
        }
    }
}

pub(crate) async fn confirm(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    let shown = ctx.service().as_shown(form.write()).max_amount;

    match with_retries(|| ctx.service().confirm_request(&ctx.context, &token, shown)).await {
        Ok(_) => Ok(back_to_state(&token)),
        Err(Failure::Refused(refused))
            if matches!(refused.refusal, Refusal::AmountExceeded(..)) =>
        {
            Ok(Flash::refusal(ctx.locale.t("amount-risen")).at(&ctx, &link(&token), ""))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

pub(crate) async fn withdraw(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    let date = form.text("booking").parse().ok();
    form.submit(&ctx, || ctx.service().withdraw_request(&ctx.context, &token, date)).await?;
    Ok(back_to_state(&token))
}

pub(crate) async fn check_in(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    form.submit(&ctx, || ctx.service().check_in_request(&ctx.context, &token)).await?;
    Ok(back_to_state(&token))
}

fn back_to_state(token: &str) -> Response {
    redirect(&link(token), Vec::new())
}

fn link(token: &str) -> String {
    links::with_query(PATH, [("token", token.to_owned())])
}
