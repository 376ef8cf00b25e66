//! The first tab of a member's page, with their terms on a timeline.
//!
//! It also has the actions that change the terms, and what is left of this month's allowances.

use maud::{Html, html};
use mesto_booking::model::AllowanceSource;
use mesto_booking::query::terms::Term;
use mesto_booking::values::{LocalDate, Month, gate};
use mesto_service::use_cases::MemberDetails;

use super::planned;
use super::terms::Action;
use crate::admin::memberships::dates;
use crate::admin::timeline::{self, Window};
use crate::memberships::{allowances, last_day, month_name};
use crate::shared::context::PageContext;
use crate::shared::locale::Locale;

/// The card with the member's plan, team and desks.
pub(super) fn card(ctx: &PageContext, member: &MemberDetails, can_change: bool) -> Html {
    let locale = &ctx.locale;
    let has_dates = dates::are_offered(ctx);
    let can_pause = ctx.service().is_enabled(gate::HAS_PAUSES) && !member.user.has_left();
    let is_paused = member.user.is_paused_on(member.allowance.today);

    let button = |action: Action, label: &str| {
        html! { a.button.small href=(action.path(&member.user)) { (locale.t(label)) } }
    };

    html! {
        section.card #membership {
            div.card-head {
                div {
                    h2.user-text { (title(locale, member)) }
                    p.fine { (subtitle(locale, member, can_change)) }
                }
                @if can_change {
                    div.buttons {
                        @if !member.plans.is_empty() { (button(Action::Plan, "terms-change-plan")) }
                        @if can_pause && is_paused { (button(Action::Resume, "terms-resume")) }
                        @if can_pause { (button(Action::Pause, "terms-pause-button")) }
                        @if has_dates { (button(Action::End, "terms-end")) }
                    }
                }
            }

            (drawing(locale, member))
            (planned::list(ctx, member, can_change))

            div.card-head {
                (all_dates(locale, member))
                @if can_change {
                    div.buttons {
                        @if !member.teams.is_empty() { (button(Action::Team, "terms-change-team")) }
                        @if has_dates { (button(Action::Desk, "terms-change-desk")) }
                    }
                }
            }
        }
    }
}

pub(super) fn drawing(locale: &Locale, member: &MemberDetails) -> Html {
    let today = member.allowance.today;
    let current = Month::of(today);
    let window = Window::over(current.previous().unwrap_or(current), &member.timeline.steps());
    timeline::draw(locale, &timeline::rows_of(locale, &member.timeline), window, today)
}

/// Such as "Resident, with G-12".
fn title(locale: &Locale, member: &MemberDetails) -> String {
    let today = member.allowance.today;
    if member.user.has_left() {
        return locale.t("terms-ended");
    }

    let plan = running(&member.timeline.plans, today).next().map(|term| term.name.clone());
    let plan = plan.unwrap_or_else(|| locale.t("membership-no-plan"));
    let desks: Vec<_> = running(&member.timeline.desks, today).map(|it| it.name.as_str()).collect();
    if desks.is_empty() {
        return plan;
    }
    locale.t_with("terms-with-desks", &[("plan", plan.into()), ("desks", desks.join(", ").into())])
}

/// The member's team, the default plan if it applies, and a running pause or the end.
fn subtitle(locale: &Locale, member: &MemberDetails, has_links: bool) -> Html {
    let MemberDetails { user, timeline, allowance, .. } = member;
    let today = allowance.today;
    let pause = timeline.pauses.iter().find(|pause| pause.contains(today));

    let mut parts = Vec::new();
    if running(&timeline.plans, today).next().is_none()
        && user.plan_in(allowance.month).is_none()
        && let Some(plan) = &allowance.plan
    {
        parts
            .push(locale.t_with("default-plan-applies", &[("plan", plan.name.to_string().into())]));
    }
    if let Some(pause) = pause {
        parts.push(format!("{}: {}", locale.t("people-paused"), dates::in_words(locale, *pause)));
    }
    parts.extend(last_day(locale, allowance));
    if timeline.plans.last().is_some_and(|plan| plan.period.until.is_none()) {
        parts.push(locale.t("terms-no-end"));
    }

    html! {
        @for team in running(&timeline.teams, today) {
            @if has_links {
                a.user-text href={ "/admin/teams/" (team.id) } { (team.name) }
            } @else {
                span.user-text { (team.name) }
            }
            @if user.team.is_some_and(|team| team.is_manager) {
                " " span.tag { (locale.t("team-manager")) }
            }
            @if !parts.is_empty() { " · " }
        }
        span.user-text { (parts.join(" · ")) }
    }
}

fn running<Id>(terms: &[Term<Id>], today: LocalDate) -> impl Iterator<Item = &Term<Id>> {
    terms.iter().filter(move |term| term.period.contains(today))
}

/// The timeline in words, with the periods that lie outside its drawing.
fn all_dates(locale: &Locale, member: &MemberDetails) -> Html {
    let rows = timeline::rows_of(locale, &member.timeline);
    html! {
        details #all-dates {
            summary { (locale.t("terms-all-dates")) }
            dl.facts {
                @for row in &rows {
                    dt { (row.label) }
                    dd.who.user-text {
                        @if row.bars.is_empty() { (locale.t("membership-none")) }
                        @for bar in &row.bars {
                            div { (dates::named(locale, &bar.name, bar.period)) }
                        }
                    }
                }
            }
        }
    }
}

/// The card with the member's use of this month.
pub(super) fn month_card(locale: &Locale, member: &MemberDetails, has_links: bool) -> Html {
    let month = &member.allowance;
    let booked = ("booked", locale.length(month.booked_ms).into());
    let use_in_words = match month.left_ms() {
        Some(left) => {
            locale.t_with("person-booked-and-left", &[booked, ("left", locale.length(left).into())])
        }
        None => locale.t_with("person-booked", &[booked]),
    };

    // Passes have a card of their own.
    let mut balances = month.balances.clone();
    balances.retain(|balance| !matches!(balance.source, AllowanceSource::Pass(_)));

    html! {
        section.card #this-month {
            div.card-head {
                h2 { (month_name(locale, month.month)) }
                @if has_links {
                    a href={ "/admin/statement/" (member.user.id) } { (locale.t("statement-own")) }
                }
            }
            (allowances::balances(locale, &balances))
            p.fine { (use_in_words) }
        }
    }
}
