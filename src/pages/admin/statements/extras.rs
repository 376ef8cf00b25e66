//! A payer's extras, charges and credits: their card, and the page that lists them.

use std::cmp::Reverse;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_api::statements::wire::extra::{NewSale, SalePatch, buyer_of};
use mesto_booking::model::{Extra, ExtraDates, Period};
use mesto_booking::values::{BookingId, Change, ExtraId, Month};
use mesto_service::shared::collation::sort_by_name;
use mesto_service::shared::money;
use mesto_service::use_cases::{ExtraRequest, Extras, NamedBuyer};
use mesto_service::{Consistency, Failure, Staff};

use super::price_fields::{self, amount_field};
use super::{charges, has_billing, own_page, way_back};
use crate::PageResult;
use crate::admin::{
    context::StaffContext,
    done,
    layout::{Section, page},
    memberships::dates,
};
use crate::memberships::lines::ONE_ITEM;
use crate::shared::{
    alert::alert,
    calls::{read, with_retries},
    context::PageContext,
    draft::Draft,
    field::Field,
    flash::Flash,
    form::Form,
    layout::icon,
    links,
    locale::Locale,
};

const PATH: &str = "/admin/extras";
/// The most extras on the card.
const MAX_ON_CARD: usize = 3;
/// The extras that the page shows at once. The others are folded.
const OPEN_ROWS: usize = 100;

type Sent<'a> = Option<(&'a Form, &'a Problem)>;

/// The parameter that names a buyer, in a link and in a form.
fn parameter(buyer: &NamedBuyer) -> (&'static str, String) {
    match buyer {
        NamedBuyer::User(name) => ("user", name.clone()),
        NamedBuyer::Team(name) => ("team", name.clone()),
        NamedBuyer::Booking(id) => ("booking", id.to_string()),
        NamedBuyer::Customer(id) => ("customer", id.to_string()),
    }
}

pub(super) fn path(buyer: &NamedBuyer) -> String {
    links::with_query(PATH, [parameter(buyer)])
}

fn buyer_in(form: &Form) -> Result<NamedBuyer, Failure> {
    let booking = form.optional("booking");
    let customer = form.optional("customer");
    let buyer = buyer_of(
        form.optional("user"),
        form.optional("team"),
        booking.as_deref(),
        customer.as_deref(),
    );
    buyer.unwrap_or(Err(Failure::NotFound("page")))
}

/// The link on a booking's page, if there is a price list to sell from.
pub(super) fn booking_link(ctx: &PageContext, booking: BookingId) -> Html {
    let has_prices = || ctx.service().prices_for_form().is_ok_and(|it| !it.list.is_empty());
    html! {
        @if has_prices() {
            p { a href=(path(&NamedBuyer::Booking(booking))) { (ctx.locale.t("extra-add")) } }
        }
    }
}

/// For the page that cancels a booking: the extras that lapse with it, and the others that its
/// payer has bought on its date.
pub(in crate::admin) async fn on_date_of(
    ctx: &PageContext,
    staff: &Staff,
    booking: BookingId,
) -> Html {
    let buyer = NamedBuyer::Booking(booking);

    // Not all staff may see extras, and not every booking has a payer.
    let Ok(found) = ctx.service().extras(staff, Consistency::LOCAL, &buyer).await else {
        return html! {};
    };

    let extras = found.value;
    let sold = in_order(&extras).into_iter().map(|(extra, _)| extra);
    let (lapsing, mut staying): (Vec<_>, Vec<_>) =
        sold.partition(|extra| extras.lapsing.contains(&extra.id));
    staying.retain(|extra| extra.dates == ExtraDates::Once(extras.usual_date));

    html! {
        @for (id, list) in [("extras-lapse", lapsing), ("extras-stay", staying)] {
            @if !list.is_empty() {
                p #(id) { (ctx.locale.t(id)) " " a href=(path(&buyer)) { (ctx.locale.t("extras-manage")) } }
                ul.rows { @for extra in list { li { (in_words(&ctx.locale, &extras, extra, None)) } } }
            }
        }
    }
}

/// The card with a payer's running and latest extras. An owner who sells none does not see it.
pub(in crate::admin) async fn card(
    ctx: &PageContext,
    staff: &Staff,
    buyer: &NamedBuyer,
) -> Result<Html, Failure> {
    let extras = ctx.service().extras(staff, Consistency::LOCAL, buyer).await?.value;
    let listed = in_order(&extras);
    if listed.is_empty() && extras.prices.list.is_empty() && !offers_charges(ctx, &extras) {
        return Ok(html! {});
    }

    let locale = &ctx.locale;
    Ok(html! {
        section.card #extras {
            div.card-head {
                h2 { (locale.t("extras")) }
                a href=(path(buyer)) { (locale.t(if listed.is_empty() { "extra-add" } else { "extras-manage" })) }
            }
            @if listed.is_empty() { p.fine { (locale.t("extras-none")) } } @else {
                ul.rows {
                    @for (extra, period) in listed.iter().take(MAX_ON_CARD) {
                        li { (in_words(locale, &extras, extra, *period)) }
                    }
                }
            }
            @if offers_charges(ctx, &extras) {
                p { a href=(charges::path(extras.payer, None)) { (locale.t("charge-add")) } }
            }
        }
    })
}

/// Charges and credits are for administrators, in a space that has prices.
fn offers_charges(ctx: &PageContext, extras: &Extras) -> bool {
    extras.shows_amounts && has_billing(ctx) && ctx.service().has_amounts()
}

/// The monthly extras that have not ended, and then the others, latest first.
fn in_order(extras: &Extras) -> Vec<&(Extra, Option<Period>)> {
    let mut all: Vec<_> = extras.sold.iter().collect();
    all.sort_by_key(|(extra, period)| {
        let is_running = period.is_some_and(|period| !period.ends_before(extras.usual_date));
        Reverse((is_running, extra.dates.first(), extra.id))
    });
    all
}

fn in_words(locale: &Locale, extras: &Extras, extra: &Extra, period: Option<Period>) -> Html {
    let quantity = i64::from(extra.quantity);
    let currency = extras.prices.list.currency(extra.first_month());
    html! {
        span {
            strong.user-text {
                @if extra.own_price.is_none() || quantity != ONE_ITEM { (locale.hundredths(quantity)) " × " }
                (extra.label())
                @if let Some(price) = extra.own_price.get() { " · " (locale.money(price, currency)) }
            }
            br;
            span.fine {
                @match period {
                    Some(period) => { (locale.t("extra-monthly")) ", " (dates::in_words(locale, period)) }
                    None => (locale.short_date(extra.dates.first())),
                }
            }
        }
    }
}

pub(crate) async fn show(staff_ctx: StaffContext, RawQuery(query): RawQuery) -> PageResult {
    let buyer = buyer_in(&Form::of_query(&staff_ctx.ctx, &query.unwrap_or_default()))?;
    extras_page(&staff_ctx, &buyer, None).await
}

async fn extras_page(staff_ctx: &StaffContext, buyer: &NamedBuyer, sent: Sent<'_>) -> PageResult {
    let StaffContext { ctx, staff, .. } = staff_ctx;
    let locale = &ctx.locale;
    let found = read(|consistency| ctx.service().extras(staff, consistency, buyer)).await?;
    let extras = &found.indexed.value;

    let (section, back) = match (buyer, extras.payer) {
        (NamedBuyer::Booking(id), _) => (Section::Bookings, format!("/bookings/{id}")),
        (_, payer) => own_page(payer),
    };
    let listed = in_order(extras);
    let (open, folded) = listed.split_at(OPEN_ROWS.min(listed.len()));
    let rows = |part: &[&(Extra, Option<Period>)]| {
        html! {
            ul.rows {
                @for (extra, period) in part {
                    li id=(extra.id) {
                        (in_words(locale, extras, extra, *period))
                        (actions(ctx, buyer, extras, extra, sent))
                    }
                }
            }
        }
    };

    let main = html! {
        @if way_back::month_page(ctx).is_none() {
            a.to-list.user-text href=(back) { (icon("left")) (extras.name) }
        }
        div.page-head {
            h1 { (locale.t("extras")) " " small.user-text { (extras.name) } }
            @if offers_charges(ctx, extras) {
                a.button.small href=(way_back::kept(ctx, &charges::path(extras.payer, None))) {
                    (icon("plus")) (locale.t("charge-add"))
                }
            }
        }
        div.space-part.stack {
            (alert(ctx, sent.map(|(_, problem)| problem)))
            (new_form(ctx, buyer, extras, sent.filter(|(form, _)| form.has("quantity"))))
            @if !listed.is_empty() {
                section.card #sold {
                    (rows(open))
                    @if !folded.is_empty() {
                        details open[sent.is_some()] {
                            summary { (locale.t_with("turnover-more", &[("count", folded.len().into())])) }
                            (rows(folded))
                        }
                    }
                }
            }
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, section, locale.t("extras"), &main).as_of(&found).status_of(problem).show(ctx))
}

fn hidden_buyer(ctx: &PageContext, buyer: &NamedBuyer) -> Html {
    let (name, value) = parameter(buyer);
    html! { (ctx.hidden_fields()) input type="hidden" name=(name) value=(value); }
}

fn new_form(ctx: &PageContext, buyer: &NamedBuyer, extras: &Extras, sent: Sent<'_>) -> Html {
    let locale = &ctx.locale;
    let prices = &extras.prices;
    if prices.list.is_empty() {
        return html! { p.lead { (locale.t("extras-need-prices")) } };
    }

    let option = |code| {
        let price = prices.list.price_or_first(code, prices.current)?;
        let name = price.description.as_ref().map_or(code.as_str(), |text| text.as_str());
        let amount = price_fields::in_words(ctx, prices, code).filter(|_| extras.shows_amounts);
        let text = amount.map_or_else(|| name.to_owned(), |amount| format!("{name} · {amount}"));
        Some((code.to_string(), text))
    };
    let mut options: Vec<(String, String)> = prices.list.prices.keys().filter_map(option).collect();
    sort_by_name(&mut options, |(_, text)| text.as_str());
    options.insert(0, (String::new(), "–".to_owned()));

    let draft = Draft::new(ctx, sent);
    let code = Field::select("code", locale.t("extra"), options, &draft.value("code", ""));
    let date = Field::input("date", "date", locale.t("date"))
        .required(true)
        .errors_at("/from")
        .refused_as(Code::MonthClosed);

    html! {
        form.card.stack method="post" action=(PATH) data-send {
            (hidden_buyer(ctx, buyer))
            div.side-by-side {
                (code.required(true).show(ctx, draft.problem()))
                (draft.field(amount_field("quantity", locale.t("extra-quantity")).required(true), "1"))
                (draft.field(date, &extras.usual_date.to_string()))
            }
            @if matches!(buyer, NamedBuyer::User(_) | NamedBuyer::Team(_)) {
                (draft.checkbox("monthly", locale.t("extra-every-month"), false))
            }
            button.main { (locale.t("extra-add")) }
        }
    }
}

/// The forms that end a monthly extra, and that remove one.
fn actions(
    ctx: &PageContext,
    buyer: &NamedBuyer,
    extras: &Extras,
    extra: &Extra,
    sent: Sent<'_>,
) -> Html {
    let locale = &ctx.locale;
    let hidden =
        html! { (hidden_buyer(ctx, buyer)) input type="hidden" name="extra" value=(extra.id); };
    let remove = html! {
        form method="post" action={ (PATH) "/delete" } data-send {
            (hidden)
            p.hint { (locale.t("extra-remove-why")) }
            button.small.danger { (locale.t("remove-do")) }
        }
    };
    let ExtraDates::Monthly { from, until } = extra.dates else {
        return html! { details { summary.grave { (locale.t("remove-do")) "…" } (remove) } };
    };

    let sent =
        sent.filter(|(form, _)| form.has("until") && form.text("extra") == extra.id.to_string());
    let month_ends = Month::of(extras.usual_date.max(from)).dates().last();
    let suggested = until.or(month_ends).map_or_default(|date| date.to_string());
    let last_day =
        Field::input("date", "until", locale.t("last-day")).refused_as(Code::MonthClosed);

    html! {
        details open[sent.is_some()] {
            summary { (locale.t("terms-end")) "…" }
            form.inline method="post" action={ (PATH) "/end" } data-send {
                (hidden)
                (Draft::new(ctx, sent).field(last_day, &suggested))
                button.small { (locale.t("save")) }
            }
            @if Month::of(from) >= extras.prices.first_open { (remove) }
        }
    }
}

fn request_of(form: &Form) -> Result<ExtraRequest, Failure> {
    let quantity = money::parse_quantity("/quantity", &form.text("quantity"))
        .map_err(|error| Failure::Fields(vec![error]))?;

    let date = form.optional("date");
    let (date, from) = if form.has("monthly") { (None, date) } else { (date, None) };
    let sale = NewSale {
        code: Some(form.text("code")),
        user: form.optional("user"),
        team: form.optional("team"),
        booking: form.optional("booking"),
        customer: form.optional("customer"),
        date,
        from,
        ..NewSale::default()
    };
    Ok(ExtraRequest { quantity, ..sale.parse()? })
}

fn extra_in(form: &Form) -> Result<ExtraId, Failure> {
    form.text("extra").parse().map_err(|_| Failure::NotFound("sale"))
}

pub(crate) async fn record(staff_ctx: StaffContext, form: Form) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let buyer = buyer_in(&form)?;

    let recorded = async {
        let request = request_of(&form)?;
        let extra =
            with_retries(|| ctx.service().record_extra(staff, form.write(), &request)).await?.value;

        let quantity = ctx.locale.hundredths(extra.quantity.into());
        let with = [("quantity", quantity.into()), ("name", extra.label().into())];
        Ok(with_undo(Flash::new(ctx.locale.t_with("extra-recorded", &with)), &buyer, &extra))
    };
    finish(&staff_ctx, &buyer, &form, recorded.await).await
}

/// Adds the Undo button, which removes an extra that was just recorded.
pub(super) fn with_undo(flash: Flash, buyer: &NamedBuyer, extra: &Extra) -> Flash {
    let fields = [parameter(buyer), ("extra", extra.id.to_string())];
    flash.undo(format!("{PATH}/delete"), fields)
}

pub(crate) async fn end(staff_ctx: StaffContext, form: Form) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let buyer = buyer_in(&form)?;
    let extra = extra_in(&form)?;

    let ended = async {
        let until = SalePatch { until: Change::to(form.optional("until")) }.parse()?;
        with_retries(|| ctx.service().end_extra(staff, form.write(), extra, until)).await?;
        Ok(done(ctx, "saved"))
    };
    finish(&staff_ctx, &buyer, &form, ended.await).await
}

pub(crate) async fn remove(staff_ctx: StaffContext, form: Form) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let buyer = buyer_in(&form)?;
    let extra = extra_in(&form)?;

    let removed = with_retries(|| ctx.service().remove_extra(staff, form.write(), extra)).await;
    finish(&staff_ctx, &buyer, &form, removed.map(|_| done(ctx, "removed"))).await
}

/// Leads back to the buyer's extras, with a message or with the form's problem.
async fn finish(
    staff_ctx: &StaffContext,
    buyer: &NamedBuyer,
    form: &Form,
    result: Result<Flash, Failure>,
) -> PageResult {
    match result {
        Ok(flash) => Ok(way_back::or_at(flash, &staff_ctx.ctx, &path(buyer))),
        Err(failure) => {
            let problem = form.problem(&staff_ctx.ctx, failure)?;
            extras_page(staff_ctx, buyer, Some((form, &problem))).await
        }
    }
}
