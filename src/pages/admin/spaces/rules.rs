//! The table of booking limits, with the words and the choices of each.
//!
//! A limit is named by its field in the API's `rules`, which a space, a zone and a room share.

use std::collections::BTreeSet;

use maud::{Html, html};
use mesto_api::spaces::wire::RulesBody;
use mesto_booking::model::{
    MAX_BUFFER_MINUTES, MAX_CHECK_IN_MINUTES, MAX_DAYS_AHEAD, MAX_GUESTS_PER_MEMBER,
    MAX_NOTICE_MINUTES, Rules, SpaceDetails,
};
use mesto_booking::values::{Change, MINUTE_MS};
use serde_json::{Value, json};

use crate::shared::locale::Locale;

pub(super) const RUNNING_SLOT: &str = "rules/book_running_slot";
pub(super) const CHARGE_NO_SHOWS: &str = "rules/charge_no_shows";
pub(super) const APPROVAL: &str = "rules/approval";
pub(super) const PUBLIC_REQUESTS: &str = "rules/public_requests";
pub(in crate::admin) const ROOM_HOURS: &str = "room_hours_per_day";
pub(super) const RELEASE: &str = "check_in/release_minutes_after";
pub(super) const OPENS: &str = "check_in/opens_minutes_before";

/// The kind of a rule's number, with the values that are offered.
#[derive(Clone, Copy)]
pub(super) enum RuleUnit {
    Count(&'static [u32]),
    Minutes(&'static [u32]),
    Slots,
}

/// A booking rule with a number.
pub(in crate::admin) struct Rule {
    pub(in crate::admin) name: &'static str,
    /// Its field in a room's form; empty if a room cannot set it.
    pub(super) of_room: &'static str,
    pub(super) unit: RuleUnit,
    pub(super) max: u32,
    /// The message for the rule without a value, if it can be left out.
    pub(super) off: Option<&'static str>,
    /// The message that says what a value means.
    meaning: &'static str,
}

const NOTICE: RuleUnit =
    RuleUnit::Minutes(&[0, 15, 30, 60, 120, 240, 480, 720, 1_440, 2_880, 10_080]);
const QUOTA: RuleUnit =
    RuleUnit::Count(&[0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 35, 40, 50, 60]);
/// The lengths of a booking that are offered, in minutes, as far as they are whole slots.
const LENGTHS: [u32; 19] = [
    15, 30, 45, 60, 90, 120, 180, 240, 300, 360, 420, 480, 540, 600, 720, 1_440, 2_880, 4_320,
    10_080,
];

#[rustfmt::skip]
pub(super) const RULES: [Rule; 13] = {
    use RuleUnit::{Count, Minutes, Slots};
    const fn rule(
        name: &'static str, of_room: &'static str, unit: RuleUnit, max: u32,
        off: Option<&'static str>, meaning: &'static str,
    ) -> Rule {
        Rule { name, of_room, unit, max, off, meaning }
    }

    let ahead = Count(&[0, 1, 3, 7, 14, 21, 30, 60, 90, 180, 366]);
    let buffer = Minutes(&[0, 5, 10, 15, 30, 45, 60, 90, 120]);
    let daily = Count(&[1, 2, 3, 4, 5, 6, 8, 10, 12]);
    let guests = Count(&[0, 1, 2, 3, 4, 5, 10]);
    let release = Minutes(&[5, 10, 15, 20, 30, 45, 60, 90, 120]);
    let opens = Minutes(&[0, 5, 10, 15, 30, 60, 120]);
    let any = u16::MAX as u32;
    let check_in = MAX_CHECK_IN_MINUTES as u32;
    let none = Some("rule-no-limit");
    [
        rule("days_ahead", "", ahead, MAX_DAYS_AHEAD as u32, None, "means-days-ahead"),
        rule("shortest_slots", "shortest", Slots, any, none, "means-shortest"),
        rule("longest_slots", "longest", Slots, any, none, "means-longest"),
        rule("minimum_notice_minutes", "notice", NOTICE, MAX_NOTICE_MINUTES, None, "means-notice"),
        rule("cancel_notice_minutes", "cancel_notice", NOTICE, MAX_NOTICE_MINUTES, None, "means-cancel-notice"),
        rule("buffer_minutes", "buffer", buffer, MAX_BUFFER_MINUTES as u32, None, "means-buffer"),
        rule("open_bookings_per_user", "", QUOTA, any, none, "means-open-bookings"),
        rule("hours_per_day", "hours_per_day", daily, any, none, "means-daily-hours"),
        rule(ROOM_HOURS, "", daily, any, none, "means-room-hours"),
        rule("hours_per_week", "", QUOTA, any, none, "means-weekly-hours"),
        rule("guests_per_member", "", guests, MAX_GUESTS_PER_MEMBER as u32, None, "means-guests"),
        rule(RELEASE, "release_after", release, check_in, Some("rule-no-check-in"), "means-check-in"),
        rule(OPENS, "", opens, check_in, Some("rule-usual"), "means-check-in-opens"),
    ]
};

/// The rules with these names, in the order of the table.
pub(in crate::admin) fn named(names: &[&str]) -> impl Iterator<Item = &'static Rule> {
    RULES.iter().filter(|rule| names.contains(&rule.name))
}

impl Rule {
    pub(super) fn field(&self) -> String {
        format!("rules/{}", self.name)
    }

    /// Its value in the `rules` of the API: `Keep` if it is inherited, and `Clear` if it is lifted.
    pub(super) fn within(&self, body: &Value) -> Change<u32> {
        let (outer, inner) = self.name.split_once('/').unwrap_or((self.name, ""));
        let number =
            |value: &Value| u32::try_from(value.get(inner).unwrap_or(value).as_u64()?).ok();
        body.get(outer).map(number).into()
    }

    pub(in crate::admin) fn value(&self, details: &SpaceDetails) -> Option<u32> {
        self.within(&json!(RulesBody::show(details))).value()
    }

    pub(super) fn label(&self, locale: &Locale) -> String {
        locale.t(&format!("rule-{}", self.name.replace(['_', '/'], "-")))
    }

    /// Puts a value into words, with minutes and slots as a length of time.
    pub(in crate::admin) fn word(
        &self,
        locale: &Locale,
        slot_minutes: u16,
        value: Option<u32>,
    ) -> String {
        let length = |minutes: u64| locale.length(minutes * MINUTE_MS);
        match (self.unit, value) {
            (_, None) => locale.t(self.off.unwrap_or("rule-no-limit")),
            (RuleUnit::Count(_), Some(count)) => count.to_string(),
            (RuleUnit::Minutes(_), Some(0)) => locale.t("rule-none"),
            (RuleUnit::Minutes(_), Some(minutes)) => length(minutes.into()),
            (RuleUnit::Slots, Some(slots)) => length(u64::from(slots) * u64::from(slot_minutes)),
        }
    }

    /// Says what the rule means at a place, if it limits something there.
    pub(in crate::admin) fn sentence(
        &self,
        locale: &Locale,
        details: &SpaceDetails,
    ) -> Option<String> {
        let is_limit = |value: &u32| *value > 0 || matches!(self.unit, RuleUnit::Count(_));
        let value = self.value(details).filter(is_limit)?;
        let arguments = [
            ("count", value.into()),
            ("time", self.word(locale, details.slot_minutes, Some(value)).into()),
        ];
        Some(locale.t_with(self.meaning, &arguments))
    }

    /// The values that a form offers.
    pub(super) fn usual_values(&self, slot_minutes: u16) -> BTreeSet<u32> {
        let slot = u32::from(slot_minutes);
        match self.unit {
            RuleUnit::Count(values) | RuleUnit::Minutes(values) => values.iter().copied().collect(),
            RuleUnit::Slots => {
                let whole = LENGTHS.iter().filter(|minutes| minutes.is_multiple_of(slot));
                whole.map(|minutes| minutes / slot).chain(1..=3).collect()
            }
        }
    }
}

/// A sentence for each rule that limits something at a desk or a parking space.
pub(in crate::admin) fn meaning(locale: &Locale, details: &SpaceDetails) -> Html {
    let rules = RULES.iter().filter(|rule| rule.name != ROOM_HOURS);
    let sentences = rules.filter_map(|rule| rule.sentence(locale, details));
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
