//! One member's month, down to the bookings and who pays for each date.

use std::collections::BTreeMap;

use axum::extract::{Path, RawQuery};
use maud::{Html, html};
use mesto_booking::model::{Charge, CountedBooking, Cover, DayCharges, Payer, Unit};
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::{MemberBookings, PayerStatement};

use super::export_menu::ExportMenu;
use super::{PATH, correct, payers, waive};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        layout::{Section, page},
        people,
    },
    memberships::{allowances::quantity, kind_name, lines, month_links},
    shared::{calls::read, context::PageContext, links, locale::Locale},
};

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(user): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let locale = &ctx.locale;
    let month =
        links::parameter(&query.unwrap_or_default(), "month").and_then(|text| text.parse().ok());
    let found =
        read(|consistency| ctx.service().member_statement(admin, consistency, &user, month))
            .await?;

    let member @ MemberBookings { user, statement, bookings, days } = &found.indexed.value;
    let month = statement.month;
    let path = format!("{PATH}/{}", user.id);
    let parts = bookings
        .iter()
        .flat_map(|shown| CountedBooking::from(&shown.details.booking).days_in(month));
    let mut dates =
        Vec::from_iter(parts.map(|(date, _)| date).chain(days.iter().map(|day| day.date)));
    dates.sort_unstable();
    dates.dedup();

    let here = links::with_query(&path, [("month", month.to_string())]);
    let entry = statement.entries.first();

    // A statement may still hold the name of a member who has no address any more.
    let kept_name =
        entry.map(PayerStatement::name).filter(|name| user.email.is_none() && !name.is_empty());

    let main = html! {
        div.page-head {
            h1.user-text {
                @if let Some(name) = kept_name { (name) } @else { (people::link(ctx, user)) }
            }
            div.buttons {
                (month_links(locale, &path, month))
                (ExportMenu { locale, month, payer: Some(Payer::Member(user.id)) }.of_statement())
            }
        }
        (people::member::tabs(ctx, user, people::member::Tab::Statements))
        (lines::card(locale, statement, entry))
        @if let Some(entry) = entry { (payers::amounts_card(locale, statement, entry)) }

        @if dates.is_empty() {
            @if entry.is_none_or(|payer| payer.figures.used.is_empty()) {
                p.lead { (locale.t("usage-none")) }
            }
        } @else {
            @if statement.closed_at.is_some() { p.hint { (locale.t("statement-dates-now")) } }
            div.scroll tabindex="0" role="region" aria-label=(locale.t("admin-bookings")) {
                table.dense.statement {
                    thead {
                        tr {
                            @for id in ["date", "admin-bookings", "statement-charged"] {
                                th scope="col" { (locale.t(id)) }
                            }
                        }
                    }
                    tbody {
                        @for date in dates {
                            tr {
                                th scope="row" { (locale.short_date(date)) }
                                td.wrapping { (bookings_on(ctx, member, date, &here)) }
                                td { (charges_on(locale, days, date)) }
                            }
                        }
                    }
                }
            }
        }

        p { a href={ (PATH) "?month=" (month) } { (locale.t("statement")) } }
    };

    Ok(page(ctx, Section::Statement, people::name(ctx, user), &main).as_of(&found).show(ctx))
}

/// Renders the parts of a member's bookings that fall on a date, each with its waiver or a link to
/// one.
fn bookings_on(ctx: &PageContext, member: &MemberBookings, date: LocalDate, back: &str) -> Html {
    let locale = &ctx.locale;
    html! {
        @for details in member.bookings.iter().map(|shown| &shown.details) {
            @let booking = &details.booking;
            @for (_, part) in CountedBooking::from(booking)
                .days_in(member.statement.month)
                .filter(|(own, _)| *own == date)
            {
                div {
                    a href={ "/bookings/" (booking.id) } { (details.desk_label) }
                    " " (locale.span(part, &details.time_zone))
                    @if booking.is_guest() { " " span.tag { (locale.t("guest")) } }
                    @if booking.released_at.is_some() {
                        " "
                        span.tag.bad { (locale.t("kind-no-show")) }
                    }
                    @if booking.is_waived() {
                        " "
                        span.tag.free { (locale.t("waived")) }
                    } @else {
                        " " (waive::link(ctx, details, back))
                    }
                    @if let Some(link) = correct::link(ctx, details) { " " (link) }
                }
            }
        }
    }
}

/// Renders a date's charges, person by person. Each booking has a record of its own.
fn charges_on(locale: &Locale, days: &[DayCharges], date: LocalDate) -> Html {
    let mut by_person = BTreeMap::<u16, Vec<Charge>>::new();
    for day in days.iter().filter(|day| day.date == date) {
        by_person.entry(day.person).or_default().extend(day.charges.iter().copied());
    }
    html! { @for (person, own) in by_person { (charges(locale, person, own)) } }
}

/// Renders one person's charges on a date. One day of an allowance pays for all its kinds, so they share a row.
fn charges(locale: &Locale, person: u16, mut charges: Vec<Charge>) -> Html {
    let is_same_day = |a: &Charge, b: &Charge| {
        a.allowance.unit == Unit::Days && (a.allowance, a.cover) == (b.allowance, b.cover)
    };
    charges.sort_by_key(|charge| (charge.allowance, charge.cover, charge.kind));
    charges.dedup_by(|next, first| is_same_day(first, next) && first.kind == next.kind);

    html! {
        @for shared in charges.chunk_by(is_same_day) {
            div {
                @let Charge { allowance, cover, minutes, .. } = shared[0];
                @let kinds = shared.iter().map(|charge| kind_name(locale, charge.kind));
                (Vec::from_iter(kinds).join(" + "))
                ": "
                (quantity(
                    locale,
                    allowance.unit,
                    if allowance.unit == Unit::Days { 1 } else { minutes },
                ))
                " "
                @if cover == Cover::Included {
                    span.tag.free {
                        (locale.t(&format!("allowance-of-{}", allowance.source.name())))
                    }
                }
                @else {
                    span.tag.bad { (locale.t("statement-overage")) }
                }
                @if person > 0 { " " span.tag { (locale.t("guest")) } }
            }
        }
    }
}
