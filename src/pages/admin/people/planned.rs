//! The list of a member's planned changes, each with the button that withdraws it.

use maud::{Html, html};
use mesto_booking::model::Period;
use mesto_booking::query::terms::{MemberTimeline, Term};
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::{MemberDetails, Planned};

use super::terms::{Action, withdrawal_fields};
use crate::admin::memberships::dates;
use crate::shared::context::PageContext;
use crate::shared::locale::Locale;

struct Entry {
    /// The first day with other terms.
    day: LocalDate,
    text: String,
    /// Only the next change of plan and of team can be withdrawn, and then the one after it.
    withdrawal: Option<Planned>,
}

pub(super) fn list(ctx: &PageContext, member: &MemberDetails, can_change: bool) -> Html {
    let locale = &ctx.locale;
    let entries = entries(locale, member);
    let withdraw = locale.t("team-withdraw");

    html! {
        @if !entries.is_empty() {
            ul.rows.planned #planned {
                @for entry in entries {
                    li {
                        @if entry.day > member.allowance.today {
                            span.tag { (locale.t("terms-planned")) }
                        }
                        span.user-text { (entry.text) }
                        @if can_change && let Some(planned) = entry.withdrawal {
                            @let action = Action::Withdraw.path(&member.user);
                            form method="post" action=(action) data-send {
                                (ctx.hidden_fields())
                                (withdrawal_fields(planned))
                                button.small aria-label={ (withdraw) ": " (entry.text) } {
                                    (withdraw)
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn entries(locale: &Locale, member: &MemberDetails) -> Vec<Entry> {
    let MemberDetails { user, timeline, allowance, .. } = member;
    let today = allowance.today;
    let mut all = Vec::new();

    // An end comes before any later change, and has a button of its own.
    let next_end = timeline.absences.iter().filter_map(|away| away.from).find(|day| *day > today);
    let is_next = |day, next| Some(day) == next && next_end.is_none_or(|end| day < end);

    for (day, text) in steps(locale, "membership-plan", &timeline.plans, timeline) {
        let next = user.upcoming_plan().map(|next| next.from);
        all.push(Entry { day, text, withdrawal: is_next(day, next).then_some(Planned::NextPlan) });
    }
    for (day, text) in steps(locale, "team", &timeline.teams, timeline) {
        let next = user.upcoming_team().map(|next| next.from);
        all.push(Entry { day, text, withdrawal: is_next(day, next).then_some(Planned::NextTeam) });
    }
    for (day, text) in steps(locale, "desk", &timeline.desks, timeline) {
        all.push(Entry { day, text, withdrawal: Some(Planned::Desks(day)) });
    }

    for pause in &timeline.pauses {
        if let Some(day) = pause.from {
            let text = format!("{}: {}", locale.t("terms-pause"), dates::in_words(locale, *pause));
            all.push(Entry { day, text, withdrawal: Some(Planned::Pause(day)) });
        }
    }

    // An end that has passed can still be a mistake.
    for away in &timeline.absences {
        if let Some(day) = away.from
            && let Some(last) = day.previous()
        {
            let text = locale.t_with("membership-last-day", &[("date", locale.date(last).into())]);
            all.push(Entry { day, text, withdrawal: away.until.is_none().then_some(Planned::End) });
        }
    }

    all.retain(|entry| entry.day > today || entry.withdrawal == Some(Planned::End));
    all.sort_by_key(|entry| entry.day);
    all
}

/// The days on which a term begins, or runs out with nothing after it, each in words.
fn steps<Id>(
    locale: &Locale,
    label: &str,
    terms: &[Term<Id>],
    timeline: &MemberTimeline,
) -> Vec<(LocalDate, String)> {
    let in_words = |term: &Term<Id>, period| {
        format!("{}: {}", locale.t(label), dates::named(locale, &term.name, period))
    };
    let is_followed = |day| {
        let mut later = terms.iter().map(|term| &term.period).chain(&timeline.absences);
        later.any(|period| period.from == Some(day))
    };

    let mut all = Vec::new();
    for term in terms {
        let Period { from, until } = term.period;
        all.extend(from.map(|day| (day, in_words(term, Period { from, until: None }))));

        let day_after = until.and_then(|last| last.plus_days(1)).filter(|day| !is_followed(*day));
        all.extend(day_after.map(|day| (day, in_words(term, Period { from: None, until }))));
    }
    all
}
