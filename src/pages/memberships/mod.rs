//! The membership page: a member's plan with the hours that are left, and their assigned desks.

pub(crate) mod desks;

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_booking::{
    ids::ZoneId, instant::HOUR_MS, memberships::plan::MembershipPlan, spaces::desk_kind::DeskKind,
    statistics::Month,
};
use mesto_service::{
    Consistency, Failure,
    memberships::plans::{Allowance, Place},
};

use self::desks::Refused;
use crate::{
    PageResult,
    shared::{
        calls::read,
        context::PageContext,
        i18n,
        layout::{NavItem, Page},
        locale::Locale,
    },
};

pub(crate) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let done = match query.as_deref() {
        Some("done=released") => Some("release-done"),
        Some("done=taken-back") => Some("take-back-done"),
        _ => None,
    };
    page(&ctx, done, None).await
}

async fn page(ctx: &PageContext, done: Option<&str>, refused: Option<&Refused<'_>>) -> PageResult {
    let (caller, service, locale) = (ctx.member()?.caller, ctx.service(), &ctx.locale);
    let this = read(|consistency| service.allowance(&caller, consistency, None)).await?;
    // The first read has brought this node up to date.
    let (allowance, local) = (&this.indexed.value, Consistency::LOCAL);
    let next = service.allowance(&caller, local, Some(allowance.month.next()));
    let next = next.await?.value;
    let places = service.plan_places(&caller, local).await?.value;
    let desks = service.own_desks(&caller, local).await?.value;
    let main = html! {
        h1 { (locale.t("membership")) }
        @if let Some(done) = done { div.banner.done role="status" { strong { (locale.t(done)) } } }
        div.cards {
            section.card {
                @if let Some(plan) = &allowance.plan {
                    h2 { (plan.name) }
                    (terms(locale, plan, &places))
                    @for left in [allowance, &next].into_iter().filter_map(|it| hours_left(locale, it)) { p { (left) } }
                } @else {
                    h2 { (locale.t("membership-no-plan")) }
                    p { (locale.t("membership-no-plan-why")) }
                }
            }
            @for desk in &desks { (desks::card(ctx, desk, refused)) }
        }
    };
    let status = refused.map(|refused| refused.problem.code().status());
    let page = Page::new(locale.t("membership"), NavItem::Bookings, main);
    let page = page.at_index(this.indexed.index, this.stale);
    Ok(page.status(status.unwrap_or_default()).show(ctx))
}

/// A line for other pages, with the hours left in a month and a link here. Empty for a member without a plan or a desk.
pub(crate) async fn summary(ctx: &PageContext, month: Option<Month>) -> Result<Markup, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(html! {});
    };
    let (service, locale, local) = (ctx.service(), &ctx.locale, Consistency::LOCAL);
    let allowance = service.allowance(caller, local, month).await?.value;
    let desks = service.own_desks(caller, local).await?.value;
    Ok(html! {
        @if allowance.plan.is_some() || !desks.is_empty() {
            div.banner data-membership {
                p {
                    @if let Some(plan) = &allowance.plan { strong { (plan.name) } ". " }
                    @if let Some(left) = hours_left(locale, &allowance) { (left) " " }
                    @for own in &desks { (desks::title(locale, own)) ". " }
                }
                a.button.small href="/membership" { (locale.t("membership")) }
            }
        }
    })
}

fn hours_left(locale: &Locale, allowance: &Allowance) -> Option<String> {
    let hours = allowance.plan.as_ref()?.hours_per_month?;
    let with = [
        ("month", month_name(locale, allowance.month).into()),
        ("left", locale.length(allowance.left_ms()?).into()),
        ("total", locale.length(u64::from(hours) * HOUR_MS).into()),
    ];
    Some(locale.t_with("membership-left", &with))
}

/// Such as "Mar 2026".
pub(crate) fn month_name(locale: &Locale, month: Month) -> String {
    let (year, number) = (1970 + month.number() / 12, month.number() % 12 + 1);
    let alone = i18n::translate_if_known(locale.language, &format!("month-{number}-alone"));
    let name = alone.unwrap_or_else(|| locale.t(&format!("month-{number}-short")));
    format!("{name} {year}")
}

pub(crate) fn kind_name(locale: &Locale, kind: DeskKind) -> String {
    locale.t(match kind {
        DeskKind::Desk => "membership-desks",
        DeskKind::Room => "membership-rooms",
        DeskKind::Parking => "membership-parking",
    })
}

/// Every zone, with a name that says where it is.
pub(crate) fn zones(places: &[Place]) -> Vec<(ZoneId, String)> {
    let mut all = Vec::new();
    for (space, halls) in places {
        for hall in halls {
            let name = |zone| format!("{zone} ({}, {})", space.details.name, hall.name);
            all.extend(hall.zones.iter().map(|zone| (zone.id, name(&zone.name))));
        }
    }
    all
}

/// Renders a plan's terms.
pub(crate) fn terms(locale: &Locale, plan: &MembershipPlan, places: &[Place]) -> Markup {
    let list = |is_open: bool, names: Vec<String>| match (is_open, names.is_empty()) {
        (true, _) => locale.t("membership-all"),
        (false, true) => locale.t("membership-none"),
        (false, false) => names.join(", "),
    };
    let spaces = places.iter().map(|(space, _)| space);
    let spaces = spaces.filter(|space| plan.spaces.contains(&space.id));
    let spaces = spaces.map(|space| space.details.name.to_string());
    let zones = zones(places).into_iter();
    let zones = zones.filter_map(|(id, name)| plan.zones.contains(&id).then_some(name));
    let kinds = plan.kinds.iter().map(|kind| kind_name(locale, *kind));
    let hours = plan.hours_per_month.map(|hours| hours.to_string());
    html! {
        dl.facts {
            dt { (locale.t("membership-spaces")) } dd { (list(plan.spaces.is_empty(), spaces.collect())) }
            dt { (locale.t("membership-zones")) } dd { (list(plan.zones.is_empty(), zones.collect())) }
            dt { (locale.t("membership-kinds")) } dd { (list(plan.kinds.is_empty(), kinds.collect())) }
            dt { (locale.t("membership-hours")) } dd { (hours.unwrap_or_else(|| locale.t("membership-unlimited"))) }
        }
    }
}

/// For a member without bookings: the sentence that names their assigned desk, if they have one.
pub(crate) async fn own_desk(ctx: &PageContext) -> Result<Option<String>, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(None);
    };
    let desks = ctx
        .service()
        .own_desks(caller, Consistency::LOCAL)
        .await?
        .value;
    let sentence = |desk: String| {
        ctx.locale
            .t_with("own-desk-waits", &[("desk", desk.into())])
    };
    Ok(desks
        .first()
        .map(|own| sentence(own.desk.label.to_string())))
}
