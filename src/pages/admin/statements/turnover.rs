//! The card "Who joins and leaves", at month's end.

use maud::{Html, html};
use mesto_booking::query::turnover::TurnKind;
use mesto_booking::values::Month;
use mesto_service::use_cases::{MemberTurn, Turnover};

use crate::{admin::people, memberships::month_name, shared::context::PageContext};

/// The other rows are in a fold.
const OPEN_ROWS: usize = 4;

/// Nothing is shown if nobody joins or leaves.
pub(super) fn card(ctx: &PageContext, month: Month, turnover: &Turnover) -> Html {
    if turnover.listed.is_empty() {
        return html! {};
    }

    let locale = &ctx.locale;
    let (open, folded) = turnover.listed.split_at(OPEN_ROWS.min(turnover.listed.len()));
    let months = [
        ("month", month_name(locale, month).into()),
        ("next", month_name(locale, month.next()).into()),
    ];
    let with_count = |id, count: usize| locale.t_with(id, &[("count", count.into())]);

    html! {
        section.card #turnover {
            div.page-head {
                h2 { (locale.t("turnover")) }
                span.fine { (locale.t_with("turnover-months", &months)) }
            }
            ul.rows { @for member in open { (row(ctx, member)) } }

            @if !folded.is_empty() {
                details {
                    summary { (with_count("turnover-more", folded.len())) }
                    ul.rows { @for member in folded { (row(ctx, member)) } }
                }
            }
            @if turnover.unlisted > 0 {
                p.fine { (with_count("turnover-unlisted", turnover.unlisted)) }
            }
        }
    }
}

fn row(ctx: &PageContext, member: &MemberTurn) -> Html {
    let locale = &ctx.locale;
    let MemberTurn { user, kept_name, turn, plan_or_team, today } = member;

    // On their last day, a member has not left yet.
    let is_ahead = turn.date > *today;
    let (id, class) = match turn.kind {
        TurnKind::Joins if is_ahead => ("turnover-joins", "free"),
        TurnKind::Joins => ("turnover-joined", "free"),
        TurnKind::Returns if is_ahead => ("turnover-returns", "free"),
        TurnKind::Returns => ("turnover-returned", "free"),
        TurnKind::Pauses => ("turnover-pauses", ""),
        TurnKind::Leaves if turn.date >= *today => ("turnover-leaves", "waiting"),
        TurnKind::Leaves => ("turnover-left", ""),
    };

    html! {
        li {
            span {
                @if let Some(name) = kept_name { span.user-text { (name) } " · " }
                (people::link(ctx, user))
                @if let Some(name) = plan_or_team { " " span.fine.user-text { (name) } }
            }
            span class={ "tag " (class) } {
                (locale.t_with(id, &[("date", locale.short_date(turn.date).into())]))
            }
        }
    }
}
