//! The one editor of [limits](super::rules), for a space, a zone and a room.
//!
//! It shows the API's `rules` of its place, and changes in them what a form has changed. The list of
//! a length sends a count of slots, or minutes for a room. Either way, minutes are saved.

use maud::{Html, html};
use mesto_api::spaces::wire::{RoomRulesBody, RulesBody, ZoneRulesBody};
use mesto_booking::model::{Space, SpaceDetails, ZoneRules};
use mesto_booking::values::{Change, gate};
use mesto_service::use_cases::ShownRoom;
use mesto_service::{Failure, FieldError};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::rules::{OPENS, RELEASE, ROOM_HOURS, RULES, Rule, RuleUnit};
use super::tabs::PART;
use crate::admin::inputs::number;
use crate::shared::{context::PageContext, draft::Draft, field::Field, form::Form};

/// The value of a field that lifts an inherited limit. A blank one keeps it.
pub(super) const OFF: &str = "off";
/// How long before the start check-in opens, unless that is set.
const OPENS_MINUTES: u32 = 15;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Level {
    Space,
    Zone,
    Room,
}

pub(in crate::admin) struct RuleEditor {
    level: Level,
    /// The rules that the place sets itself.
    own: Value,
    /// The place without those, but with its own slots.
    inherited: SpaceDetails,
}

impl RuleEditor {
    pub(super) fn of_space(details: &SpaceDetails) -> Self {
        Self {
            level: Level::Space,
            own: json!(RulesBody::show(details)),
            inherited: details.clone(),
        }
    }

    pub(super) fn of_zone(space: &Space, own: &ZoneRules) -> Self {
        let slots = ZoneRules { slot_minutes: own.slot_minutes, ..ZoneRules::default() };
        let own = json!(ZoneRulesBody::show(own, Some(space.details.slot_minutes)));
        Self { level: Level::Zone, own, inherited: space.clone().for_zone(Some(&slots)).details }
    }

    pub(in crate::admin) fn of_room(room: &ShownRoom) -> Self {
        let inherited = SpaceDetails { rules: room.inherited, ..room.space.details.clone() };
        let own = RoomRulesBody::show(&room.desk, Some(inherited.slot_minutes));
        Self { level: Level::Room, own: json!(own.unwrap_or_default()), inherited }
    }

    pub(in crate::admin) fn is_own(&self, rule: &Rule) -> bool {
        !rule.within(&self.own).is_keep()
    }

    pub(in crate::admin) fn name(&self, rule: &Rule) -> String {
        if self.level == Level::Room { rule.of_room.to_owned() } else { rule.field() }
    }

    /// Only a space limits all its rooms together.
    fn has(&self, rule: &Rule) -> bool {
        rule.name != ROOM_HOURS || self.level == Level::Space
    }

    /// What a field sends for a value of its rule.
    fn text(&self, rule: &Rule, value: Change<u32>) -> String {
        let is_room = self.level == Level::Room;
        match (value, rule.unit) {
            (Change::Set(slots), RuleUnit::Slots) if is_room => self.minutes(slots).to_string(),
            (Change::Set(value), _) => value.to_string(),
            (Change::Clear, RuleUnit::Slots | RuleUnit::Minutes(_)) if is_room => "0".to_owned(),
            (Change::Clear, _) if self.level != Level::Space && rule.name != OPENS => {
                OFF.to_owned()
            }
            _ => String::new(),
        }
    }

    fn minutes(&self, slots: u32) -> u32 {
        slots.saturating_mul(self.inherited.slot_minutes.into()).min(u16::MAX.into())
    }

    /// Renders a rule as a choice, or as a number field if it is a count of the space.
    pub(in crate::admin) fn field(&self, ctx: &PageContext, draft: Draft<'_>, rule: &Rule) -> Html {
        let locale = &ctx.locale;
        let name = self.name(rule);
        let own = rule.within(&self.own);
        let current = self.text(rule, own);
        let is_room = self.level == Level::Room;
        let label = match rule.name {
            "hours_per_day" if !ctx.service().is_enabled(gate::HAS_HOURS_PER_DAY) => {
                return html! {};
            }
            ROOM_HOURS
                if !self.has(rule) || !ctx.service().is_enabled(gate::HAS_ROOM_HOURS_PER_DAY) =>
            {
                return html! {};
            }
            RELEASE if is_room => locale.t("room-rule-release-after"),
            _ => rule.label(locale),
        };
        if self.level == Level::Space && matches!(rule.unit, RuleUnit::Count(_)) {
            return draft.field(Field::input("number", &name, label), &current);
        }

        // The stored value and the one that was sent are offered even if they are unusual.
        let mut values = rule.usual_values(self.inherited.slot_minutes);
        values.extend(own.value());
        values.extend(draft.value(&name, &current).parse::<u32>().ok().filter(|_| !is_room));

        let word = |value| rule.word(locale, self.inherited.slot_minutes, value);
        let inherited = (self.level != Level::Space).then(|| {
            let word = word(rule.value(&self.inherited));
            let (id, key) =
                if is_room { ("room-rule-standard", "rule") } else { ("zone-as-space", "value") };
            (String::new(), locale.t_with(id, &[(key, word.into())]))
        });

        // The opening time of a check-in cannot be lifted by itself.
        let can_be_off = rule.off.is_some() && (self.level == Level::Space || rule.name != OPENS);
        let choices = can_be_off.then_some(None).into_iter().chain(values.into_iter().map(Some));
        let options = choices.map(|value| (self.text(rule, Change::to(value)), word(value)));
        draft.choice(&name, &label, inherited.into_iter().chain(options), &current)
    }

    /// The value that a form asks for, unless it leaves the rule as it is.
    fn edit(&self, form: &Form, rule: &Rule, wrong: &mut Vec<FieldError>) -> Option<Change<u32>> {
        let name = self.name(rule);
        let text = form.text(&name);
        if !form.has(&name) || text == self.text(rule, rule.within(&self.own)) {
            return None;
        }
        if rule.off.is_some() && text == self.text(rule, Change::Clear) && rule.name != OPENS {
            return Some(Change::Clear);
        }

        let least = u32::from(matches!(rule.unit, RuleUnit::Slots) || rule.name == RELEASE);
        let value = number(form, &name, least..=rule.max, wrong);

        // A space inherits nothing, so a blank field is the value that limits least.
        let widest = if rule.name == "days_ahead" { rule.max } else { 0 };
        let needs_value = self.level == Level::Space && rule.off.is_none();
        Some(Change::set_or_keep(value.or(needs_value.then_some(widest))))
    }

    /// The place's `rules` after a form. The errors of its fields are added to `wrong`.
    pub(in crate::admin) fn read<T: DeserializeOwned>(
        &self,
        form: &Form,
        wrong: &mut Vec<FieldError>,
    ) -> Result<T, Failure> {
        let mut body = self.own.as_object().cloned().unwrap_or_default();
        let mut put = |name: &str, value: Change<Value>| match value.new_value() {
            Some(value) => body.insert(name.to_owned(), json!(value)),
            None => body.remove(name),
        };

        // The form with all of a space's settings may be a script's, which means a count.
        let counts = self.level == Level::Space && !form.has(PART);
        let [rules @ .., release, opens] = &RULES;
        for rule in rules.iter().filter(|rule| self.has(rule)) {
            let Some(value) = self.edit(form, rule, wrong) else { continue };
            let Some(stem) = rule.name.strip_suffix("_slots") else {
                put(rule.name, value.map(Value::from));
                continue;
            };

            let minutes =
                value.map(|n| if self.level == Level::Room { n } else { self.minutes(n) });
            let (slots, minutes) =
                if counts { (value, Change::Keep) } else { (Change::Keep, minutes) };
            put(rule.name, slots.map(Value::from));
            put(&format!("{stem}_minutes"), minutes.map(Value::from));
        }
        put("check_in", self.check_in(form, [release, opens], wrong));

        // Hours a day would stay if they were left out.
        if self.level != Level::Space {
            body.entry("hours_per_day").or_insert(json!(0));
        }

        serde_json::from_value(body.into())
            .map_err(|_| Failure::Internal("a limit is out of range"))
    }

    /// A place has both times of a check-in or neither, so a blank one is copied from above.
    fn check_in(
        &self,
        form: &Form,
        rules: [&Rule; 2],
        wrong: &mut Vec<FieldError>,
    ) -> Change<Value> {
        let [mut release, opens] =
            rules.map(|rule| self.edit(form, rule, wrong).unwrap_or(rule.within(&self.own)));
        let [old_release, old_opens] = rules.map(|rule| rule.value(&self.inherited));

        let has_opens = form.optional(&self.name(rules[1])).is_some();
        let is_missing = release.is_keep() || (self.level == Level::Space && !release.is_set());
        if has_opens && is_missing && old_release.is_none() {
            let why = "check-in needs a release time too";
            wrong.push(FieldError::new(&format!("/rules/{OPENS}"), "needs_release", why));
        } else if has_opens {
            release = release.or(Change::set_or_keep(old_release));
        }

        let inherited = old_opens.filter(|_| self.level != Level::Space);
        let opens = opens.value().or(inherited).unwrap_or(OPENS_MINUTES);
        release
            .map(|release| json!({"opens_minutes_before": opens, "release_minutes_after": release}))
    }
}

/// Points the error of a rule at its field in the form of a space or a zone. The error may name the
/// rule by its zone's place in the hall, or by its name alone.
pub(super) fn point_at_rule(error: &mut FieldError) {
    let path = error.pointer.trim_start_matches('/');
    let name = path.rsplit_once("rules/").map_or(path, |(_, name)| name);
    let name = name.replace("est_minutes", "est_slots");
    if name == "questions" || RULES.iter().any(|rule| rule.name == name) {
        error.pointer = format!("/rules/{name}");
    }
}
