//! The records of the audit log as sentences, in local time.

use maud::{Html, html};
use mesto_booking::model::{AccountEvent, EventKind, Exception, Space};
use mesto_booking::values::TimeZoneName;
use mesto_booking::{Actor, Interval};
use mesto_service::use_cases::ShownRecord;

use super::terms;
use crate::bookings::sheet::agreed_amount;
use crate::{
    admin::{bookings::occupant_name, people},
    bookings::overrides,
    shared::{context::PageContext, date_bar, dates, i18n},
};

/// Returns the translated name of an event kind, or its own name if there is no translation.
pub(super) fn kind(ctx: &PageContext, name: &str) -> String {
    let id = format!("kind-{}", name.replace('_', "-"));
    i18n::translate_if_known(ctx.locale.language, &id).unwrap_or_else(|| name.replace('_', " "))
}

/// Renders the records as a table. A record's time is in the zone of its space, or else of the
/// first of `spaces`. `with_proof` adds each record's position in the hash chain.
pub(in crate::admin) fn table(
    ctx: &PageContext,
    records: &[ShownRecord],
    spaces: &[Space],
    with_proof: bool,
) -> Html {
    let locale = &ctx.locale;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let default_zone = spaces.first().map_or(&utc, |space| &space.details.time_zone);
    let names_zones =
        spaces.is_empty() || spaces.iter().any(|space| space.details.time_zone != *default_zone);
    let now = mesto_booking::Instant::from_ms(ctx.service().now_ms());

    html! {
        table.list.dense.audit {
            thead {
                tr {
                    @for id in ["when", "audit-what", "audit-who"] {
                        th scope="col" { (locale.t(id)) }
                    }
                    @if with_proof {
                        th scope="col" { (locale.t("audit-place")) }
                        th scope="col" { (locale.t("audit-chain")) }
                    }
                }
            }

            tbody {
                @for shown in records {
                    @let event = &shown.record.event;
                    @let zone = shown.time_zone.as_ref().unwrap_or(default_zone);
                    tr {
                        td {
                            time {
                                (date_bar::near(
                                    ctx,
                                    dates::local_date(event.at, zone),
                                    dates::local_date(now, zone),
                                ))
                                ", " (locale.time(event.at, zone))
                                @if names_zones { " (" (locale.city(zone)) ")" }
                            }
                        }
                        th.user-text scope="row" {
                            @let text = sentence(ctx, shown, spaces, zone);
                            @if let Some(to) = link(shown) {
                                a href=(to) { (text) }
                            } @else {
                                (text)
                            }
                        }
                        td { (actor(ctx, shown)) }
                        @if with_proof {
                            @let chain = shown.record.chain.to_string();
                            td { (event.index) "." (event.ordinal) }
                            td { code title=(chain) { (chain.get(..10).unwrap_or(&chain)) } }
                        }
                    }
                }
            }
        }
    }
}

/// Renders who caused an event: a link to the user, or else a word such as "system".
fn actor(ctx: &PageContext, shown: &ShownRecord) -> Html {
    // Before a user is signed in, the system acts for them.
    let is_by_its_owner = matches!(
        shown.record.event.kind,
        EventKind::Identity(
            AccountEvent::Registered { .. }
                | AccountEvent::SessionOpened { .. }
                | AccountEvent::PasswordReset { .. }
                | AccountEvent::EmailVerified { .. }
                | AccountEvent::EmailChanged { .. }
                | AccountEvent::Linked { .. }
        )
    );

    let (user, fallback) = match shown.record.event.actor {
        Actor::Member(_) => (shown.user.as_ref(), "people-erased"),
        Actor::System if is_by_its_owner => (shown.account.as_ref(), "audit-system"),
        Actor::System => (None, "audit-system"),
        Actor::Operator => (None, "audit-operator"),
    };

    user.map_or_else(|| html! { (ctx.locale.t(fallback)) }, |user| people::link(ctx, user))
}

/// The time that an event is about.
fn interval(shown: &ShownRecord) -> Option<Interval> {
    match shown.record.event.kind {
        EventKind::Booked { interval, .. }
        | EventKind::Moved { to: interval, .. }
        | EventKind::Cancelled { interval, .. }
        | EventKind::Blocked { interval, .. }
        | EventKind::Unblocked { interval, .. }
        | EventKind::WaitJoined { interval, .. }
        | EventKind::Identity(
            AccountEvent::DeskReleased { interval, .. }
            | AccountEvent::DeskTakenBack { interval, .. },
        ) => Some(interval),
        _ => Some(shown.booking.as_ref()?.shown.details.booking.interval),
    }
}

/// Describes an event. The commonest events have a sentence of their own. Any other is shown as
/// its name, followed by whom and what it is about.
fn sentence(
    ctx: &PageContext,
    shown: &ShownRecord,
    spaces: &[Space],
    zone: &TimeZoneName,
) -> String {
    let locale = &ctx.locale;
    let event = &shown.record.event.kind;
    let booking = shown.booking.as_ref();

    let account = shown.account.as_ref().map(|user| people::name(ctx, user));
    let name = booking.map(|listed| occupant_name(ctx, listed)).or(account);
    if let Some(terms) = terms::in_words(locale, shown) {
        let whose = name.or(shown.plan_or_team.as_ref().map(ToString::to_string));
        let arguments = [("name", whose.unwrap_or_default().into()), ("terms", terms.into())];
        return locale.t_with("history-of", &arguments);
    }

    let desk = shown
        .desk
        .as_ref()
        .map(|desk| &desk.label)
        .or(booking.map(|listed| &listed.shown.details.desk_label));
    let when = interval(shown).map(|interval| locale.short_interval(interval, zone));
    let value = value(ctx, shown, spaces);
    let parts =
        [("name", name), ("desk", desk.map(ToString::to_string)), ("when", when), ("value", value)];

    if let Some(id) = sentence_id(event) {
        let arguments =
            parts.map(|(name, part)| (name, part.unwrap_or_else(|| "–".to_owned()).into()));
        return locale.t_with(id, &arguments);
    }

    let space = match &shown.space {
        Some((_, name)) if booking.is_none() => Some(name.to_string()),
        _ => None,
    };
    let about: Vec<String> = parts.into_iter().filter_map(|(_, part)| part).chain(space).collect();
    let kind = kind(ctx, event.name());
    if about.is_empty() { kind } else { format!("{kind}: {}", about.join(", ")) }
}

/// An event's value other than a person, a desk and a time, such as a role or a plan.
fn value(ctx: &PageContext, shown: &ShownRecord, spaces: &[Space]) -> Option<String> {
    let locale = &ctx.locale;
    match &shown.record.event.kind {
        EventKind::Identity(
            AccountEvent::RoleSet { role, .. } | AccountEvent::InviteMade { role, .. },
        ) => Some(people::role(ctx, *role, spaces)),
        EventKind::Identity(AccountEvent::PlanSet { plan: None, .. }) => {
            Some(locale.t("membership-no-plan"))
        }
        EventKind::Identity(AccountEvent::TeamSet { team: None, .. }) => {
            Some(locale.t("team-no-team"))
        }
        EventKind::Identity(AccountEvent::MonthClosed { month }) => {
            Some(crate::memberships::month_name(locale, *month))
        }
        EventKind::Identity(AccountEvent::PriceChanged { amount, code, .. }) => {
            let code = code.as_ref().map(ToString::to_string);
            let amount = amount.map(|(amount, currency)| locale.money(amount, currency));
            code.into_iter().chain(amount).reduce(|code, amount| format!("{code} · {amount}"))
        }
        EventKind::Exception { what: Exception::RulesOverridden(_, rules), .. } => {
            Some(overrides::in_words(locale, *rules))
        }
        EventKind::Exception { what: Exception::AmountAgreed(_, amount), .. } => {
            Some(agreed_amount::in_words(ctx, *amount))
        }
        EventKind::Imported { bookings } => Some(bookings.to_string()),
        _ => shown.plan_or_team.as_ref().or(shown.hall.as_ref()).map(ToString::to_string),
    }
}

/// The id of an event's own sentence, if it has one.
fn sentence_id(event: &EventKind) -> Option<&'static str> {
    let id = match event {
        EventKind::Booked { .. } => "notice-booked",
        EventKind::Moved { .. } => "audit-moved",
        EventKind::Cancelled { .. } => "notice-cancelled",
        EventKind::CheckedIn { .. } => "notice-checked-in",
        EventKind::CheckInUndone { .. } => "notice-check-in-undone",
        EventKind::NoShow { .. } => "audit-no-show",
        EventKind::Approved { .. } => "notice-approved",
        EventKind::Declined { .. } => "notice-declined",
        EventKind::Imported { .. } => "audit-imported",
        EventKind::Identity(AccountEvent::RoleSet { .. }) => "person-role",
        EventKind::Identity(AccountEvent::PlanSet { .. }) => "person-plan",
        EventKind::Identity(AccountEvent::TeamSet { is_manager: true, .. }) => {
            "person-team-manager"
        }
        EventKind::Identity(AccountEvent::TeamSet { .. }) => "person-team",
        EventKind::Identity(AccountEvent::DeskAssigned { .. }) => "notice-assigned",
        EventKind::Identity(AccountEvent::DeskUnassigned { .. }) => "notice-unassigned",
        EventKind::Identity(AccountEvent::Admitted { .. }) => "person-admitted",
        _ => return None,
    };
    Some(id)
}

/// The page of the thing that a record is about.
fn link(shown: &ShownRecord) -> Option<String> {
    let event = &shown.record.event.kind;
    if let Some(booking) = event.booking() {
        return Some(format!("/bookings/{booking}"));
    }

    match event {
        EventKind::Identity(AccountEvent::SettingsChanged { .. }) => {
            Some("/admin/settings".to_owned())
        }
        EventKind::Identity(AccountEvent::ProviderSaved { provider }) => {
            Some(format!("/admin/identity-providers/{provider}"))
        }
        EventKind::Identity(AccountEvent::TeamSaved { team, .. }) => {
            Some(format!("/admin/teams/{team}"))
        }
        EventKind::Webhook(event) => Some(format!("/admin/webhooks/{}", event.webhook)),
        _ => shown.account.as_ref().map(people::path).or_else(|| place_link(shown)),
    }
}

/// The page of the hall that a record is about, or else of its space.
fn place_link(shown: &ShownRecord) -> Option<String> {
    let (space, _) = shown.space.as_ref()?;
    let space_path = format!("/admin/spaces/{space}");
    let hall = match &shown.record.event.kind {
        EventKind::HallChanged { hall } => Some(*hall),
        _ => shown.desk.as_ref().map(|desk| desk.hall),
    };
    Some(hall.map(|hall| format!("{space_path}/halls/{hall}")).unwrap_or(space_path))
}
