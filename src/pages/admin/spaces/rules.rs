//! The booking rules as people say them.
//!
//! The choices are in hours and minutes, and sentences say what the stored rules mean.
//!
//! A field sends the number that the rule stores, such as a count of slots; only its words are in
//! hours.

use std::collections::BTreeSet;

use maud::{Markup, html};
use mesto_api::spaces::wire::{CheckInBody, RulesBody};
use mesto_booking::model::{
    MAX_BUFFER_MINUTES, MAX_CHECK_IN_MINUTES, MAX_DAYS_AHEAD, MAX_GUESTS_PER_MEMBER,
    MAX_NOTICE_MINUTES, Rules, SpaceDetails,
};
use mesto_booking::values::MINUTE_MS;
use mesto_service::FieldError;

use super::change::has_field;
use crate::{
    admin::{inputs::number, meetings::questions},
    shared::{
        draft::{Draft, first},
        field::Field,
        form::Form,
        locale::Locale,
    },
};

pub(super) const RUNNING_SLOT: &str = "rules/book_running_slot";
pub(super) const CHARGE_NO_SHOWS: &str = "rules/charge_no_shows";
pub(super) const APPROVAL: &str = "rules/approval";
pub(super) const PUBLIC_REQUESTS: &str = "rules/public_requests";
/// How long before the start check-in opens, unless that is set.
pub(super) const OPENS_MINUTES: u16 = 15;

/// The kind of a rule's number, with the values that are offered.
#[derive(Clone, Copy)]
pub(super) enum RuleUnit {
    Count(&'static [u32]),
    Minutes(&'static [u32]),
    Slots,
}

/// A booking rule with a number, as the forms of a space and of a zone show it.
pub(super) struct Rule {
    /// The end of its field's name.
    pub(super) name: &'static str,
    pub(super) unit: RuleUnit,
    /// The message for the rule without a value, if it can be left out.
    pub(super) off: Option<&'static str>,
    pub(super) value: fn(&Rules) -> Option<u32>,
    /// The message that says what a value means.
    meaning: &'static str,
}

const NOTICE: RuleUnit = RuleUnit::Minutes(&[0, 15, 30, 60, 120, 240, 480, 720, 1_440, 2_880]);
const QUOTA: RuleUnit =
    RuleUnit::Count(&[0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 35, 40, 50, 60]);
/// The lengths of a booking that are offered, in minutes, as far as they are whole slots.
const LENGTHS: [u32; 19] = [
    15, 30, 45, 60, 90, 120, 180, 240, 300, 360, 420, 480, 540, 600, 720, 1_440, 2_880, 4_320,
    10_080,
];

const fn rule(
    name: &'static str,
    unit: RuleUnit,
    off: Option<&'static str>,
    meaning: &'static str,
    value: fn(&Rules) -> Option<u32>,
) -> Rule {
    Rule { name, unit, off, value, meaning }
}

pub(super) const RULES: [Rule; 11] = [
    rule(
        "days_ahead",
        RuleUnit::Count(&[0, 1, 3, 7, 14, 21, 30, 60, 90, 180, 366]),
        None,
        "means-days-ahead",
        |rules| Some(rules.days_ahead.into()),
    ),
    rule("shortest_slots", RuleUnit::Slots, Some("rule-no-limit"), "means-shortest", |rules| {
        rules.shortest_slots.map(u32::from)
    }),
    rule("longest_slots", RuleUnit::Slots, Some("rule-no-limit"), "means-longest", |rules| {
        rules.longest_slots.map(u32::from)
    }),
    rule("minimum_notice_minutes", NOTICE, None, "means-notice", |rules| {
        Some(rules.minimum_notice_minutes)
    }),
    rule("cancel_notice_minutes", NOTICE, None, "means-cancel-notice", |rules| {
        Some(rules.cancel_notice_minutes)
    }),
    rule(
        "buffer_minutes",
        RuleUnit::Minutes(&[0, 5, 10, 15, 30, 60]),
        None,
        "means-buffer",
        |rules| Some(rules.buffer_minutes.into()),
    ),
    rule("open_bookings_per_user", QUOTA, Some("rule-no-limit"), "means-open-bookings", |rules| {
        rules.open_bookings_per_user.map(u32::from)
    }),
    rule("hours_per_week", QUOTA, Some("rule-no-limit"), "means-weekly-hours", |rules| {
        rules.hours_per_week.map(u32::from)
    }),
    rule(
        "guests_per_member",
        RuleUnit::Count(&[0, 1, 2, 3, 4, 5, 10]),
        None,
        "means-guests",
        |rules| Some(rules.guests_per_member.unwrap_or(0).into()),
    ),
    rule(
        "check_in/release_minutes_after",
        RuleUnit::Minutes(&[5, 10, 15, 20, 30, 45, 60, 120]),
        Some("rule-no-check-in"),
        "means-check-in",
        |rules| rules.check_in.map(|check_in| check_in.release_minutes_after.into()),
    ),
    rule(
        "check_in/opens_minutes_before",
        RuleUnit::Minutes(&[0, 5, 10, 15, 30, 60, 120]),
        Some("rule-usual"),
        "means-check-in-opens",
        |rules| rules.check_in.map(|check_in| check_in.opens_minutes_before.into()),
    ),
];

impl Rule {
    pub(super) fn field(&self) -> String {
        format!("rules/{}", self.name)
    }

    pub(super) fn label(&self, locale: &Locale) -> String {
        locale.t(&format!("rule-{}", self.name.replace(['_', '/'], "-")))
    }

    /// Puts a value into words, with minutes and slots as a length of time.
    pub(super) fn word(&self, locale: &Locale, slot_minutes: u16, value: Option<u32>) -> String {
        let length = |minutes: u64| locale.length(minutes * MINUTE_MS);
        match (self.unit, value) {
            (_, None) => locale.t(self.off.unwrap_or("rule-no-limit")),
            (RuleUnit::Count(_), Some(count)) => count.to_string(),
            (RuleUnit::Minutes(_), Some(0)) => locale.t("rule-none"),
            (RuleUnit::Minutes(_), Some(minutes)) => length(minutes.into()),
            (RuleUnit::Slots, Some(slots)) => length(u64::from(slots) * u64::from(slot_minutes)),
        }
    }

    /// Says what the rule means in `rules`, if it limits something there.
    pub(super) fn sentence(
        &self,
        locale: &Locale,
        rules: &Rules,
        slot_minutes: u16,
    ) -> Option<String> {
        let value = (self.value)(rules)
            .filter(|value| *value > 0 || matches!(self.unit, RuleUnit::Count(_)))?;
        let arguments = [
            ("count", value.into()),
            ("time", self.word(locale, slot_minutes, Some(value)).into()),
        ];
        Some(locale.t_with(self.meaning, &arguments))
    }

    /// The usual values and those in `also`, each with its words.
    pub(super) fn options(
        &self,
        locale: &Locale,
        slot_minutes: u16,
        also: impl IntoIterator<Item = u32>,
    ) -> Vec<(String, String)> {
        let slot = u32::from(slot_minutes);
        let mut values: BTreeSet<u32> = match self.unit {
            RuleUnit::Count(values) | RuleUnit::Minutes(values) => values.iter().copied().collect(),
            RuleUnit::Slots => LENGTHS
                .iter()
                .filter(|minutes| minutes.is_multiple_of(slot))
                .map(|minutes| minutes / slot)
                .chain(1..=3)
                .collect(),
        };
        values.extend(also);

        let option = |value: u32| (value.to_string(), self.word(locale, slot_minutes, Some(value)));
        values.into_iter().map(option).collect()
    }
}

/// A sentence for each rule that limits something.
pub(in crate::admin) fn meaning(locale: &Locale, rules: &Rules, slot_minutes: u16) -> Markup {
    let sentences = RULES.iter().filter_map(|rule| rule.sentence(locale, rules, slot_minutes));
    html! {
        ul.rules-meaning {
            @for sentence in sentences { li { (sentence) } }
        }
    }
}

/// A rule that is on or off: its field, its message, and whether it is on.
pub(super) type Switch = (&'static str, &'static str, bool);

pub(super) fn switches(rules: &Rules) -> [Switch; 4] {
    [
        (RUNNING_SLOT, "rule-book-running-slot", rules.book_running_slot.get() == Some(true)),
        (CHARGE_NO_SHOWS, "rule-charge-no-shows", rules.charge_no_shows.is_some()),
        (APPROVAL, "rule-approval", rules.approval.is_some()),
        (PUBLIC_REQUESTS, "rule-public-requests", rules.public_requests.is_some()),
    ]
}

/// Renders one rule of a space: a count as a number field, and a length of time as a choice.
pub(super) fn rule_field(
    locale: &Locale,
    draft: Draft<'_>,
    rule: &Rule,
    details: &SpaceDetails,
) -> Markup {
    let name = rule.field();
    let value = (rule.value)(&details.rules);
    let current = value.map(|value| value.to_string()).unwrap_or_default();

    if let RuleUnit::Count(_) = rule.unit {
        return draft.field(Field::input("number", &name, rule.label(locale)), &current);
    }

    // The stored value and the one that was sent are offered even if they are unusual.
    let also = value.into_iter().chain(draft.value(&name, &current).parse().ok());
    let off = rule.off.map(|id| (String::new(), locale.t(id)));
    let options = off.into_iter().chain(rule.options(locale, details.slot_minutes, also));
    draft.choice(&name, &rule.label(locale), options, &current)
}

/// A space's rules after this form, or `None` if it has no field of theirs. Their errors are added
/// to `wrong`.
pub(super) fn after(form: &Form, stored: &Rules, wrong: &mut Vec<FieldError>) -> Option<RulesBody> {
    let has_rules = RULES.iter().any(|rule| has_field(form, &rule.field()))
        || switches(stored).iter().any(|(name, ..)| has_field(form, name))
        || questions::of_form(form).is_some();
    if !has_rules {
        return None;
    }

    // A change replaces all rules at once, so those that the form lacks are sent as they are stored.
    let mut complete = form.clone();
    for rule in RULES.iter().filter(|rule| !has_field(form, &rule.field())) {
        let value = (rule.value)(stored).map(|value| value.to_string());
        complete.set(&rule.field(), value.unwrap_or_default());
    }
    for (name, _, is_on) in switches(stored) {
        if is_on && !has_field(form, name) {
            complete.set(name, "yes");
        }
    }
    Some(parse(&complete, wrong))
}

/// Parses a form that has a field for every rule.
fn parse(form: &Form, wrong: &mut Vec<FieldError>) -> RulesBody {
    const OPENS: &str = "rules/check_in/opens_minutes_before";
    const RELEASE: &str = "rules/check_in/release_minutes_after";

    // Clearing the release time turns check-in off. If there never was one, the other field would
    // be lost.
    let is_blank = |name: &str| form.optional(name).is_none();
    if !is_blank(OPENS) && is_blank(RELEASE) && is_blank(&first(RELEASE)) {
        let why = "check-in needs a release time too";
        wrong.push(FieldError::new(&format!("/{OPENS}"), "needs_release", why));
    }

    let mut notice = |name| number(form, name, 0..=MAX_NOTICE_MINUTES, wrong).unwrap_or_default();
    let minimum_notice_minutes = notice("rules/minimum_notice_minutes");
    let cancel_notice_minutes = notice("rules/cancel_notice_minutes");
    let mut limit = |name, range| number(form, name, range, wrong);
    let opens = limit(OPENS, 0..=MAX_CHECK_IN_MINUTES);

    RulesBody {
        minimum_notice_minutes,
        // An empty field means no limit. Zero would keep everyone from booking the next day.
        days_ahead: limit("rules/days_ahead", 0..=MAX_DAYS_AHEAD).unwrap_or(MAX_DAYS_AHEAD),
        longest_slots: limit("rules/longest_slots", 1..=u16::MAX),
        open_bookings_per_user: limit("rules/open_bookings_per_user", 0..=u16::MAX),
        hours_per_week: limit("rules/hours_per_week", 0..=u16::MAX),
        guests_per_member: limit("rules/guests_per_member", 0..=MAX_GUESTS_PER_MEMBER).or(Some(0)),
        shortest_slots: limit("rules/shortest_slots", 1..=u16::MAX),
        buffer_minutes: limit("rules/buffer_minutes", 0..=MAX_BUFFER_MINUTES).unwrap_or_default(),
        cancel_notice_minutes,
        book_running_slot: Some(form.optional(RUNNING_SLOT).is_some()),
        charge_no_shows: Some(form.optional(CHARGE_NO_SHOWS).is_some()),
        approval: Some(form.optional(APPROVAL).is_some()),
        public_requests: Some(form.optional(PUBLIC_REQUESTS).is_some()),
        questions: questions::of_form(form),
        check_in: limit(RELEASE, 1..=MAX_CHECK_IN_MINUTES).map(|release_minutes_after| {
            CheckInBody {
                opens_minutes_before: opens.unwrap_or(OPENS_MINUTES),
                release_minutes_after,
            }
        }),
    }
}
