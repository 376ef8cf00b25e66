//! The membership page: a member's plan with what is left of it, their desks, and their month.

pub(crate) mod allowances;
pub(crate) mod amounts;
pub(crate) mod consent;
pub(crate) mod desks;
pub(crate) mod documents;
mod invoice;
pub(crate) mod invoice_lines;
mod left;
pub(crate) mod lines;
pub(crate) mod new_terms;
pub(crate) mod notice;
pub(crate) mod team;

use axum::extract::RawQuery;
use maud::{Html, html};
use mesto_booking::model::{
    Allowance, AllowanceSource, DeskKind, MembershipPlan, Payer, Unit, Used,
};
use mesto_booking::values::{HOUR_MS, LocalDate, Month, ZoneId};
use mesto_service::use_cases::{AssignedDesk, Cell, MemberMonth, SpaceWithHalls, WhichDay};
use mesto_service::{Caller, Consistency, Failure, Indexed};

use self::desks::RefusedForm;
use crate::{
    PageResult,
    shared::{
        calls::read,
        context::PageContext,
        i18n,
        layout::{NavItem, Page},
        links,
        locale::Locale,
    },
};

const PATH: &str = "/membership";

pub(crate) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let month =
        links::parameter(&query.unwrap_or_default(), "month").and_then(|month| month.parse().ok());
    page(&ctx, month, None).await
}

/// Renders the page. `month` is that of the statement, the current one by default.
async fn page(
    ctx: &PageContext,
    month: Option<Month>,
    refused: Option<&RefusedForm<'_>>,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let locale = &ctx.locale;

    let this = read(|consistency| service.allowance(&caller, consistency, None)).await?;

    // The first read has brought this node up to date.
    let allowance = &this.indexed.value;
    let local = Consistency::LOCAL;
    let next = service.allowance(&caller, local, Some(allowance.month.next())).await?.value;
    let places = service.plan_places(&caller, local).await?.value;
    let desks = service.own_desks(&caller, local).await?.value;
    let has_amounts = service.has_amounts();
    let shown_month = month.unwrap_or(allowance.month);

    let mut fee = None;
    let statement = if has_amounts {
        fee = plan_fee(ctx, &caller, allowance).await?;
        month_with_amounts(ctx, &caller, shown_month, allowance.month).await?
    } else {
        month_without_amounts(ctx, &caller, shown_month).await?
    };

    let has_contract = allowance.plan.is_some() || !desks.is_empty();
    let earliest_notice = service.earliest_notice(caller.user).filter(|_| has_contract);

    let main = html! {
        h1 { (locale.t("membership")) }
        @if let Some((plan, fee)) = allowance.plan.as_ref().zip(fee) {
            p.lead #plan-fee { span.user-text { (plan.name) } " · " (fee) }
        }

        div.cards {
            (left::card(ctx, caller.user, allowance, true))
            // With amounts, the month's total comes before the plan's small print.
            @if has_amounts { (statement) }
            (left::card(ctx, caller.user, &next, false))

            section.card {
                @if allowance.has_ended {
                    h2 { (locale.t("membership-no-plan")) }
                    p { (locale.t("membership-ended-why")) }
                } @else if allowance.pause.is_some_and(|pause| pause.contains(allowance.today)) {
                    h2 { (locale.t("people-paused")) }
                } @else if let Some(plan) = &allowance.plan {
                    h2 { (plan.name) }
                    (terms(locale, plan, &places, has_amounts))
                } @else {
                    h2 { (locale.t("membership-no-plan")) }
                    @if allowance.team.is_none() { p { (locale.t("membership-no-plan-why")) } }
                }
                @if let Some(pause) = pause(locale, allowance) { p { (pause) } }
                @if let Some(end) = last_day(locale, allowance) { p { (end) } }
                @if let Some(next) = next_plan(locale, allowance) { p { (next) } }
                @if let Some(next) = next_team(locale, allowance) { p.user-text { (next) } }
                @if let Some(team) = &allowance.team {
                    p { (locale.t("team")) ": " a.user-text href=(team::PATH) { (team) } }
                }
                @if let Some(earliest) = earliest_notice { (notice::form(ctx, earliest)) }
            }
            @for desk in &desks { (desks::card(ctx, desk, refused)) }
        }

        @if !has_amounts { (statement) }
    };

    let problem = refused.map(|refused| &refused.problem);
    let page = Page::new(locale.t("membership"), NavItem::Bookings, main).as_of(&this);
    Ok(page.status_of(problem).show(ctx))
}

async fn plan_fee(
    ctx: &PageContext,
    caller: &Caller,
    membership: &MemberMonth,
) -> Result<Option<String>, Failure> {
    let Some(plan) = &membership.plan else {
        return Ok(None);
    };

    let month = membership.month;
    let mut invoices = Vec::new();
    for month in month.previous().into_iter().chain([month]) {
        invoices.push(ctx.service().own_invoice(caller, month).await?);
    }
    Ok(invoice::plan_fee(&ctx.locale, plan.name.as_str(), month, &invoices))
}

/// The member's lines of a month with their total, and the totals of the months before `current`.
async fn month_with_amounts(
    ctx: &PageContext,
    caller: &Caller,
    month: Month,
    current: Month,
) -> Result<Html, Failure> {
    let locale = &ctx.locale;
    let own = ctx.service().own_invoice(caller, month).await?;
    let earlier = ctx.service().earlier_invoices(caller, current).await?;
    let issued = ctx.service().invoices_of(caller, Payer::Member(caller.user))?;

    Ok(html! {
        div.own-statement.with-amounts {
            (invoice::card(locale, &own, current))
            (month_links(locale, PATH, month))
            @if !own.lines.is_empty() { (lines::own_file_links(locale, month)) }
            (documents::own_card(locale, &issued))
            (invoice::earlier(locale, PATH, &earlier))
        }
    })
}

/// The member's quantities of a month, in a space without prices.
async fn month_without_amounts(
    ctx: &PageContext,
    caller: &Caller,
    month: Month,
) -> Result<Html, Failure> {
    let locale = &ctx.locale;
    let statement = ctx.service().own_statement(caller, Consistency::LOCAL, month).await?.value;
    let own =
        statement.entries.iter().find(|entry| entry.figures.payer == Payer::Member(caller.user));

    Ok(html! {
        div.own-statement {
            (month_links(locale, PATH, month))
            (lines::card(locale, &statement, own))
            @if own.is_some() { (lines::own_file_links(locale, month)) }
        }
    })
}

/// Meters for other pages, with what is left in a month and a link here. A member without a plan,
/// a team or a desk gets only the link, and only where there are prices.
pub(crate) async fn summary(ctx: &PageContext, month: Option<Month>) -> Result<Html, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(html! {});
    };
    let service = ctx.service();
    let locale = &ctx.locale;
    let local = Consistency::LOCAL;
    let allowance = service.allowance(caller, local, month).await?.value;
    let desks = service.own_desks(caller, local).await?.value;
    let invitations = service.my_team_invitations(caller, local).await?.value;

    // Spent passes are listed on the membership page only.
    let balances = allowance
        .balances
        .iter()
        .filter(|balance| {
            !matches!(balance.source, AllowanceSource::Pass(_)) || balance.left() != Some(0)
        })
        .filter(|balance| balance.allowance.amount != Some(0));
    let mut balances = Vec::from_iter(balances.cloned());
    if service.has_amounts() {
        balances = allowances::without_overage(&balances);
    }

    Ok(html! {
        @if let Some((_, team)) = invitations.first() && allowance.team.is_none() {
            div.banner.waiting {
                p.user-text {
                    (locale.t_with("team-invited", &[("team", team.to_string().into())]))
                }
                a.button.small href=(team::PATH) { (locale.t("team-answer")) }
            }
        }

        @if allowance.has_ended {
            div.banner.waiting data-membership { p { (locale.t("membership-ended-why")) } }
        } @else if allowance.plan.is_some()
            || allowance.pause.is_some()
            || allowance.team.is_some()
            || !allowance.balances.is_empty()
            || !desks.is_empty()
        {
            div.banner.meters data-membership {
                div {
                    @if let Some(plan) = &allowance.plan { p { strong.user-text { (plan.name) } } }
                    @if let (Some(left), Some(hours)) = (
                        allowance.left_ms(),
                        allowance.plan.as_ref().and_then(|plan| plan.hours_per_month),
                    ) {
                        ul.balances {
                            li {
                                span { (hours_left(locale, &allowance).unwrap_or_default()) }
                                meter max=(u64::from(hours) * 60) value=(left / 60_000)
                                    aria-label=(locale.t("membership-hours"))
                                {}
                            }
                        }
                    }

                    @if !balances.is_empty() {
                        @if allowance.left_ms().is_none() {
                            p.fine { (month_name(locale, allowance.month)) }
                        }
                        (allowances::balances(locale, &balances))
                    }
                    @if let Some(pause) = pause(locale, &allowance) { p { (pause) } }
                    @if let Some(end) = last_day(locale, &allowance) { p { (end) } }
                    @for own in &desks { p { (desks::title(locale, own)) } }
                }
                a.button.small href=(PATH) { (locale.t("membership")) }
                @if allowance.team.is_some() {
                    a.button.small href=(team::PATH) { (locale.t("team")) }
                }
            }
        } @else if service.has_amounts() {
            div.banner.meters {
                p { (locale.t("month-own-costs")) }
                a.button.small href=(PATH) { (locale.t("membership")) }
            }
        }
    })
}

fn hours_left(locale: &Locale, allowance: &MemberMonth) -> Option<String> {
    let hours = allowance.plan.as_ref()?.hours_per_month?;
    let with = [
        ("month", month_name(locale, allowance.month).into()),
        ("left", locale.length(allowance.left_ms()?).into()),
        ("total", locale.length(u64::from(hours) * HOUR_MS).into()),
    ];
    Some(locale.t_with("membership-left", &with))
}

/// The sentence about a change of plan that is scheduled for a later date.
fn next_plan(locale: &Locale, membership: &MemberMonth) -> Option<String> {
    let (from, plan) = membership.next_plan.as_ref()?;
    let plan = plan.as_ref().map_or_else(|| locale.t("membership-no-plan"), ToString::to_string);
    Some(locale.t_with(
        "next-plan-is",
        &[("month", start_name(locale, *from).into()), ("plan", plan.into())],
    ))
}

/// The sentence about a change of team that is scheduled for a later date.
fn next_team(locale: &Locale, membership: &MemberMonth) -> Option<String> {
    let (from, team) = membership.next_team.as_ref()?;
    let team = team.as_ref().map_or_else(|| locale.t("team-no-team"), ToString::to_string);
    Some(locale.t_with(
        "next-plan-is",
        &[("month", start_name(locale, *from).into()), ("plan", team.into())],
    ))
}

/// The sentence about a running or a planned pause.
fn pause(locale: &Locale, membership: &MemberMonth) -> Option<String> {
    let pause = membership.pause?;
    let with =
        [("from", locale.date(pause.from?).into()), ("until", locale.date(pause.until?).into())];
    Some(locale.t_with("membership-paused", &with))
}

/// The sentence about the end of a membership, if it has one.
pub(crate) fn last_day(locale: &Locale, membership: &MemberMonth) -> Option<String> {
    Some(locale.t_with("membership-last-day", &[("date", locale.date(membership.until?).into())]))
}

/// The day on which a change begins. The first of a month is named by its month alone.
pub(crate) fn start_name(locale: &Locale, date: LocalDate) -> String {
    if date.day() == 1 { month_name(locale, Month::of(date)) } else { locale.date(date) }
}

/// A month between the links to the one before and the one after, which set the parameter `month`
/// of `url`.
pub(crate) fn month_links(locale: &Locale, url: &str, month: Month) -> Html {
    html! {
        nav.tabs aria-label=(locale.t("usage-month")) {
            @for other in month.previous().into_iter().chain([month, month.next()]) {
                a href=(links::replacing(url, "month", Some(&other.to_string())))
                    aria-current=[(other == month).then_some("true")]
                {
                    (month_name(locale, other))
                }
            }
        }
    }
}

/// The days and hours of each kind in a month, such as "Desks: 4 days, 30 h".
pub(crate) fn booked_kinds(locale: &Locale, used: &Used) -> String {
    let part = |kind| {
        let days = allowances::quantity(locale, Unit::Days, used.days(kind));
        let hours = allowances::quantity(locale, Unit::Hours, used.booked_minutes(kind, false));
        // Days say nothing of a room, which is booked by the hour.
        let amount = if kind == DeskKind::Room { hours } else { format!("{days}, {hours}") };
        format!("{}: {amount}", kind_name(locale, kind))
    };

    let mut parts =
        Vec::from_iter(DeskKind::ALL.into_iter().filter(|kind| used.days(*kind) > 0).map(part));

    let guests: u64 = DeskKind::ALL.iter().map(|kind| used.booked_minutes(*kind, true)).sum();
    if guests > 0 {
        parts.push(format!(
            "{}: {}",
            locale.t("usage-guests"),
            allowances::quantity(locale, Unit::Hours, guests)
        ));
    }

    if parts.is_empty() { "–".to_owned() } else { parts.join(" · ") }
}

/// Such as "Mar 2026".
pub(crate) fn month_name(locale: &Locale, month: Month) -> String {
    let year = 1970 + month.number() / 12;
    format!("{} {year}", month_alone(locale, month))
}

/// Such as "March 2026".
pub(crate) fn month_and_year(locale: &Locale, month: Month) -> String {
    let year = 1970 + month.number() / 12;
    format!("{} {year}", month_in_full(locale, month))
}

/// Such as "March".
pub(crate) fn month_in_full(locale: &Locale, month: Month) -> String {
    locale.t(&format!("month-{}-full", month.number() % 12 + 1))
}

/// Such as "Mar".
pub(crate) fn month_alone(locale: &Locale, month: Month) -> String {
    let number = month.number() % 12 + 1;
    let alone = i18n::translate_if_known(locale.language, &format!("month-{number}-alone"));
    alone.unwrap_or_else(|| locale.t(&format!("month-{number}-short")))
}

pub(crate) fn kind_name(locale: &Locale, kind: DeskKind) -> String {
    locale.t(match kind {
        DeskKind::Desk => "membership-desks",
        DeskKind::Room => "membership-rooms",
        DeskKind::Parking => "membership-parking",
    })
}

/// Every zone, with a name that says where it is.
pub(crate) fn zones(places: &[SpaceWithHalls]) -> Vec<(ZoneId, String)> {
    let mut all = Vec::new();
    for (space, halls) in places {
        for hall in halls {
            let name = |zone| format!("{zone} ({}, {})", space.details.name, hall.name);
            all.extend(hall.zones.iter().map(|zone| (zone.id, name(&zone.name))));
        }
    }
    all
}

/// Renders a plan's terms. With amounts, the page says elsewhere what more time costs.
fn terms(
    locale: &Locale,
    plan: &MembershipPlan,
    places: &[SpaceWithHalls],
    has_amounts: bool,
) -> Html {
    // A plan that lists nothing allows all. A plan may also list only things that have no name
    // here.
    let list = |allows_all: bool, names: Vec<String>| match (allows_all, names.is_empty()) {
        (true, _) => locale.t("membership-all"),
        (false, true) => locale.t("membership-none"),
        (false, false) => names.join(", "),
    };

    let spaces = places
        .iter()
        .map(|(space, _)| space)
        .filter(|space| plan.spaces.contains(&space.id))
        .map(|space| space.details.name.to_string());
    let zones =
        zones(places).into_iter().filter_map(|(id, name)| plan.zones.contains(&id).then_some(name));
    let kinds = plan.kinds.iter().map(|kind| kind_name(locale, *kind));
    let hours = plan.hours_per_month.map(|hours| hours.to_string());

    html! {
        dl.facts {
            dt { (locale.t("membership-spaces")) }
            dd { (list(plan.spaces.is_empty(), spaces.collect())) }
            dt { (locale.t("membership-zones")) }
            dd { (list(plan.zones.is_empty(), zones.collect())) }
            dt { (locale.t("membership-kinds")) }
            dd { (list(plan.kinds.is_empty(), kinds.collect())) }

            @if !plan.allowances().is_empty() {
                dt { (locale.t("allowances-monthly")) }
                dd {
                    @for allowance in plan.allowances() {
                        @let overage = allowance.overage && !has_amounts;
                        @let allowance = Allowance { overage, ..*allowance };
                        div { (allowances::with_discount(locale, &allowance, plan.codes.as_ref())) }
                    }
                }
            }
            @if plan.charges_guests.is_some() {
                dt { (locale.t("usage-guests")) }
                dd { (locale.t("allowance-guests-charged")) }
            }
            @if hours.is_some() || plan.allowances().is_empty() {
                dt { (locale.t("membership-hours")) }
                dd { (hours.unwrap_or_else(|| locale.t("membership-unlimited"))) }
            }
        }
    }
}

/// For a member without bookings: the sentence that names their assigned desk, if they have one and
/// it is theirs all day.
pub(crate) async fn own_desk(ctx: &PageContext) -> Result<Option<String>, Failure> {
    let Some(caller) = ctx.caller() else {
        return Ok(None);
    };
    let desks = ctx.service().own_desks(caller, Consistency::LOCAL).await?.value;
    match desks.first() {
        Some(own) => Ok(desk_sentence(ctx, own).await),
        None => Ok(None),
    }
}

/// The sentence that names an assigned desk, if it is its member's all day.
pub(crate) async fn desk_sentence(ctx: &PageContext, own: &AssignedDesk) -> Option<String> {
    let AssignedDesk { desk, space, releases } = own;
    let slug = space.details.slug.as_str();
    let day = ctx.service().day(ctx.caller(), Consistency::LOCAL, slug, WhichDay::Next, None);
    let Indexed { value: day, .. } = day.await.ok()?;

    let mut cells =
        day.desks.iter().filter(|(other, _)| other.id == desk.id).flat_map(|(_, cells)| cells);
    let is_gone = !desk.active
        || cells.any(|cell| matches!(cell, Cell::Taken | Cell::Blocked))
        || day
            .slots
            .iter()
            .any(|slot| releases.iter().any(|release| release.overlaps(slot.interval)));
    if is_gone {
        return None;
    }

    Some(ctx.locale.t_with("own-desk-waits", &[("desk", desk.label.to_string().into())]))
}
