//! The payers of a review. Those who are affected in the same way are shown together.

use std::cmp::Reverse;
use std::collections::HashMap;

use maud::{Html, html};
use mesto_booking::values::{Amount, Month};
use mesto_service::use_cases::{PayerChange, Review, TimelineChange, Warning};

use super::table::{self, Detail};
use super::totals;
use crate::admin::memberships::dates;
use crate::admin::timeline::{self, Window};
use crate::memberships::{lines::name_or_erased, month_name};
use crate::shared::context::PageContext;
use crate::shared::locale::Locale;

/// Up to this many payers are shown with a drawing, and with the lines that stay the same.
const MAX_DETAILED_PAYERS: usize = 3;
/// Later groups are folded.
const MAX_OPEN_GROUPS: usize = 8;
/// Of the existing payers and of the new ones, those after so many are only counted.
const MAX_SHOWN_PAYERS: usize = 200;
/// So are all that follow once the tables have this size.
const MAX_TABLE_BYTES: usize = 30_000;
/// The most warnings about the payers who are only counted.
const MAX_FURTHER_WARNINGS: usize = 50;
/// The names of a larger group are folded.
const MAX_NAMES_IN_HEADING: usize = 3;

/// Some payers, and what changes for each of them.
struct Group<'a> {
    payers: Vec<&'a PayerChange>,
    changes: Html,
}

pub(super) fn show(ctx: &PageContext, review: &Review) -> Html {
    let locale = &ctx.locale;
    let is_detailed = review.payers.len() <= MAX_DETAILED_PAYERS;

    // Many newcomers must not push out an existing payer's change, nor the other way round.
    let mut groups = Vec::new();
    let mut hidden: Vec<&PayerChange> = Vec::new();
    for is_new in [false, true] {
        let mut payers: Vec<_> =
            review.payers.iter().filter(|payer| payer.is_new == is_new).collect();
        payers.sort_by_cached_key(|payer| {
            (Reverse(size_of_change(payer)), !changes_quantities(payer))
        });

        let first = first_groups(ctx, &payers, is_detailed);
        let shown: usize = first.iter().map(|group| group.payers.len()).sum();
        hidden.extend(&payers[shown..]);
        groups.extend(first);
    }
    let has_lines = review.payers.iter().any(|payer| !payer.months.is_empty());

    html! {
        @if !is_detailed { (totals::show(locale, review)) }
        @for (position, group) in groups.iter().enumerate() {
            @let ids: Vec<_> = group.payers.iter().map(|it| it.payer.to_string()).collect();
            details.payer open[position < MAX_OPEN_GROUPS] data-payers=(ids.join(" ")) {
                summary.user-text { (heading(locale, &group.payers)) }
                @if group.payers.len() > MAX_NAMES_IN_HEADING {
                    details {
                        summary { (locale.t("review-all-names")) }
                        p.user-text { (names(locale, &group.payers)) }
                    }
                }
                (group.changes)
            }
        }

        @if !hidden.is_empty() {
            p.banner { (locale.t_with("review-more-payers", &[("count", hidden.len().into())])) }
            (further_warnings(locale, &hidden))
        } @else {
            p.fine {
                (locale.t(if has_lines { "review-no-other-month" } else { "review-no-month" }))
            }
        }
    }
}

fn further_warnings(locale: &Locale, payers: &[&PayerChange]) -> Html {
    let all = payers.iter().flat_map(|payer| payer.warnings.iter().map(move |own| (payer, own)));
    let left_out = all.clone().count().saturating_sub(MAX_FURTHER_WARNINGS);
    html! {
        @for (payer, warning) in all.take(MAX_FURTHER_WARNINGS) {
            p.alert.user-text {
                (name_or_erased(locale, &payer.name)) ": " (warning_in_words(locale, warning))
            }
        }
        @if left_out > 0 {
            p.alert { (locale.t_with("review-and-more", &[("count", left_out.into())])) }
        }
    }
}

/// The groups of as many of the first payers as the page has room for.
fn first_groups<'a>(
    ctx: &PageContext,
    payers: &[&'a PayerChange],
    is_detailed: bool,
) -> Vec<Group<'a>> {
    let detail = if is_detailed { Detail::AllLines } else { Detail::ChangedLines };

    let mut groups: Vec<Group<'a>> = Vec::new();
    let mut positions = HashMap::new();
    let mut bytes = 0;
    for payer in payers.iter().copied().take(MAX_SHOWN_PAYERS) {
        let changes = html! {
            @if is_detailed && let Some(change) = &payer.timeline { (drawing(ctx, change)) }
            @for warning in &payer.warnings {
                p.alert.user-text { (warning_in_words(&ctx.locale, warning)) }
            }
            (table::show(&ctx.locale, payer, detail))
        };

        let text = changes.clone().into_string();
        let length = text.len();
        let position = *positions.entry(text).or_insert(groups.len());
        match groups.get_mut(position) {
            Some(group) => group.payers.push(payer),
            None if bytes > MAX_TABLE_BYTES => break,
            None => {
                bytes += length;
                groups.push(Group { payers: vec![payer], changes });
            }
        }
    }
    groups
}

/// The largest change of a month's amount, and then the earliest one.
fn size_of_change(payer: &PayerChange) -> (u128, u128) {
    let differences = payer.months.iter().filter_map(totals::difference);
    let mut sizes = differences.map(|(Amount(amount), _)| amount.unsigned_abs());
    (sizes.clone().max().unwrap_or(0), sizes.next().unwrap_or(0))
}

fn changes_quantities(payer: &PayerChange) -> bool {
    payer.months.iter().any(|month| {
        let before =
            month.rows_before().into_iter().map(|row| (row.code, row.quantity, row.line.owed));
        let after =
            month.rows_after().into_iter().map(|row| (row.code, row.quantity, row.line.owed));
        before.ne(after)
    })
}

fn heading(locale: &Locale, payers: &[&PayerChange]) -> Html {
    let (named, others) = payers.split_at(payers.len().min(MAX_NAMES_IN_HEADING));
    html! {
        (names(locale, named))
        @if !others.is_empty() {
            " " (locale.t_with("review-and-more", &[("count", others.len().into())]))
        }
        @if payers.iter().all(|payer| payer.is_new) {
            " " span.tag.free { (locale.t("review-new")) }
        }
    }
}

fn names(locale: &Locale, payers: &[&PayerChange]) -> String {
    let names: Vec<_> = payers.iter().map(|payer| name_or_erased(locale, &payer.name)).collect();
    names.join(", ")
}

/// The member's new timeline, around the days that change.
fn drawing(ctx: &PageContext, change: &TimelineChange) -> Html {
    let today = ctx.service().latest_date();
    let changed_days = &change.before.steps() ^ &change.after.steps();
    let first = Month::of(changed_days.first().copied().unwrap_or(today));

    let rows = timeline::rows_of(&ctx.locale, &change.after);
    timeline::draw(&ctx.locale, &rows, Window::over(first, &changed_days), today)
}

fn warning_in_words(locale: &Locale, warning: &Warning) -> String {
    match warning {
        Warning::Unlimited(period) => {
            locale.t_with("review-unlimited", &[("dates", dates::in_words(locale, *period).into())])
        }
        Warning::OverLimit(month) => {
            locale.t_with("review-over-limit", &[("month", month_name(locale, *month).into())])
        }
        Warning::DeskWithoutPlan(desk, day) => locale.t_with(
            "review-desk-without-plan",
            &[("desk", desk.clone().into()), ("date", locale.short_date(*day).into())],
        ),
        Warning::ExtraWithoutPlan(extra, day) => locale.t_with(
            "review-extra-without-plan",
            &[("extra", extra.clone().into()), ("date", locale.short_date(*day).into())],
        ),
        Warning::FeeNotPaidByTeam(month) => {
            let month = crate::memberships::month_name(locale, *month);
            locale.t_with("review-fee-not-paid-by-team", &[("month", month.into())])
        }
        Warning::EndRemoved(last) => {
            locale.t_with("review-end-removed", &[("date", locale.short_date(*last).into())])
        }
    }
}
