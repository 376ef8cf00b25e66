//! The subjects of a room's rules: the sentence and the fields of each.
//!
//! Every field is in minutes, so that one form suits rooms whose slots differ in length.

use std::collections::BTreeSet;

use mesto_booking::model::{CheckIn, RoomLimits, Rules};
use mesto_booking::values::MINUTE_MS;
use mesto_service::Failure;
use mesto_service::use_cases::ShownRoom;

use crate::shared::{field::Field, form::Form, locale::Locale};

/// The durations that the lists offer, beside the one that is saved.
const USUAL_MINUTES: [u32; 16] =
    [5, 10, 15, 30, 45, 60, 90, 120, 180, 240, 360, 480, 720, 1440, 2880, 10_080];
/// How early check-in opens at a room that is the first to require it.
const CHECK_IN_OPENS_MINUTES: u16 = 15;

/// The subject of one sentence.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Subject {
    Length,
    Notice,
    Cancelling,
    Buffer,
    CheckIn,
}

/// One limit, and the list that chooses it. Zero minutes stand for no limit.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Limit {
    Shortest,
    Longest,
    Notice,
    Cancelling,
    Buffer,
    CheckIn,
}

impl Subject {
    pub(super) const ALL: [Self; 5] =
        [Self::Length, Self::Notice, Self::Cancelling, Self::Buffer, Self::CheckIn];

    /// Its name in forms and in the ids of messages.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Length => "length",
            Self::Notice => "notice",
            Self::Cancelling => "cancelling",
            Self::Buffer => "buffer",
            Self::CheckIn => "check-in",
        }
    }

    /// The message of its name.
    pub(super) const fn topic(self) -> &'static str {
        match self {
            Self::Length => "rules-length",
            Self::Notice => "rules-ahead",
            Self::Cancelling => "rules-cancelling",
            Self::Buffer => "rules-gap",
            Self::CheckIn => "rules-check-in",
        }
    }

    const fn limits(self) -> &'static [Limit] {
        match self {
            Self::Length => &[Limit::Shortest, Limit::Longest],
            Self::Notice => &[Limit::Notice],
            Self::Cancelling => &[Limit::Cancelling],
            Self::Buffer => &[Limit::Buffer],
            Self::CheckIn => &[Limit::CheckIn],
        }
    }

    /// Whether the room has a rule of its own about this.
    pub(super) fn is_own(self, room: &ShownRoom) -> bool {
        self.limits().iter().any(|limit| limit.is_own(room))
    }

    /// The rule as it is saved.
    pub(super) fn sentence(self, locale: &Locale, room: &ShownRoom) -> String {
        let minutes = |limit: Limit| limit.minutes(room, room.space.details.rules);
        let (limit, with_limit, without) = match self {
            Self::Length => (Limit::Longest, "room-rule-length", "room-rule-length-none"),
            Self::Notice => (Limit::Notice, "room-rule-notice", "room-rule-notice-none"),
            Self::Cancelling => (Limit::Cancelling, "room-rule-cancel", "room-rule-cancel-none"),
            Self::Buffer => (Limit::Buffer, "room-rule-buffer", "room-rule-buffer-none"),
            Self::CheckIn => (Limit::CheckIn, "room-rule-check-in", "room-rule-check-in-none"),
        };

        let shortest = minutes(Limit::Shortest).max(slot_minutes(room));
        let times = [
            ("time", length(locale, minutes(limit)).into()),
            ("shortest", length(locale, shortest).into()),
        ];
        locale.t_with(if minutes(limit) == 0 { without } else { with_limit }, &times)
    }

    /// The lists of its form, with the choices of a refused one if there is one.
    pub(super) fn fields(
        self,
        locale: &Locale,
        room: &ShownRoom,
        sent: Option<&Form>,
    ) -> Vec<Field> {
        self.limits().iter().map(|limit| limit.field(locale, room, sent)).collect()
    }

    /// All of a room's own limits, with those of this subject as a form has them.
    pub(super) fn limits_of_form(
        self,
        room: &ShownRoom,
        form: &Form,
    ) -> Result<RoomLimits, Failure> {
        let mut limits = own_limits(room);
        for limit in self.limits() {
            let minutes = form.optional(limit.name()).map(|text| text.parse::<u16>()).transpose();
            let minutes = minutes.map_err(|_| limit.error("not_a_number", "choose a duration"))?;
            limit.set(&mut limits, room, minutes);
        }

        let first = self.limits()[0];
        let checked = limits.validate(room.inherited);
        checked.map_err(|invalid| first.error("out_of_range", &invalid.to_string()))?;
        Ok(limits)
    }
}

impl Limit {
    /// The name of its field, and the message of its label.
    const fn name_and_label(self) -> (&'static str, &'static str) {
        match self {
            Self::Shortest => ("shortest", "rule-shortest-slots"),
            Self::Longest => ("longest", "rule-longest-slots"),
            Self::Notice => ("notice", "rule-minimum-notice-minutes"),
            Self::Cancelling => ("cancel_notice", "rule-cancel-notice-minutes"),
            Self::Buffer => ("buffer", "rule-buffer-minutes"),
            Self::CheckIn => ("release_after", "room-rule-release-after"),
        }
    }

    const fn name(self) -> &'static str {
        self.name_and_label().0
    }

    fn error(self, code: &'static str, why: &str) -> Failure {
        Failure::field(&format!("/{}", self.name()), code, why.to_owned())
    }

    fn is_own(self, room: &ShownRoom) -> bool {
        let own = own_limits(room);
        match self {
            Self::Shortest => own.shortest_slots.is_some(),
            Self::Longest => own.longest_slots.is_some(),
            Self::Notice => own.minimum_notice_minutes.is_some(),
            Self::Cancelling => own.cancel_notice_minutes.is_some(),
            Self::Buffer => own.buffer_minutes.is_some(),
            Self::CheckIn => own.check_in.is_some(),
        }
    }

    /// Its value in these rules.
    fn minutes(self, room: &ShownRoom, rules: Rules) -> u32 {
        let of_slots = |slots: Option<u16>| u32::from(slots.unwrap_or(0)) * slot_minutes(room);
        match self {
            Self::Shortest => of_slots(rules.shortest_slots),
            Self::Longest => of_slots(rules.longest_slots),
            Self::Notice => rules.minimum_notice_minutes,
            Self::Cancelling => rules.cancel_notice_minutes,
            Self::Buffer => rules.buffer_minutes.into(),
            Self::CheckIn => rules.check_in.map_or(0, |rule| rule.release_minutes_after.into()),
        }
    }

    /// Sets it to these minutes, or lets the room inherit it.
    fn set(self, limits: &mut RoomLimits, room: &ShownRoom, minutes: Option<u16>) {
        let details = &room.space.details;
        let slot = details.slot_minutes.max(1);
        let limit = minutes.map(|minutes| (minutes > 0).then_some(minutes));
        let present_opens = details.rules.check_in.map(|rule| rule.opens_minutes_before);
        let check_in = |release_minutes_after| CheckIn {
            opens_minutes_before: present_opens.unwrap_or(CHECK_IN_OPENS_MINUTES),
            release_minutes_after,
        };

        // A length that is no whole number of another room's slots is rounded to stay within it.
        match self {
            Self::Shortest => {
                limits.shortest_slots = limit.map(|own| own.map(|minutes| minutes.div_ceil(slot)));
            }
            Self::Longest => {
                limits.longest_slots = limit.map(|own| own.map(|minutes| (minutes / slot).max(1)));
            }
            Self::Notice => limits.minimum_notice_minutes = minutes.map(u32::from),
            Self::Cancelling => limits.cancel_notice_minutes = minutes.map(u32::from),
            Self::Buffer => limits.buffer_minutes = minutes,
            Self::CheckIn => limits.check_in = limit.map(|own| own.map(check_in)),
        }
    }

    fn is_offered(self, room: &ShownRoom, minutes: u32) -> bool {
        match self {
            Self::Shortest | Self::Longest => minutes.is_multiple_of(slot_minutes(room)),
            Self::Notice | Self::Cancelling => minutes >= 15,
            Self::Buffer | Self::CheckIn => minutes <= 120,
        }
    }

    fn field(self, locale: &Locale, room: &ShownRoom, sent: Option<&Form>) -> Field {
        let (name, label) = self.name_and_label();
        let words = |minutes: u32| match (minutes, self) {
            (0, Self::Shortest | Self::Longest) => locale.t("rule-no-limit"),
            (0, Self::CheckIn) => locale.t("rule-no-check-in"),
            (0, _) => locale.t("rule-none"),
            _ => length(locale, minutes),
        };

        let saved = self.is_own(room).then(|| self.minutes(room, room.space.details.rules));
        let usual = USUAL_MINUTES.into_iter().filter(|minutes| self.is_offered(room, *minutes));
        let offered: BTreeSet<u32> = usual.chain(saved).chain([0]).collect();

        let inherited = [("rule", words(self.minutes(room, room.inherited)).into())];
        let standard = (String::new(), locale.t_with("room-rule-standard", &inherited));
        let own = offered.into_iter().map(|minutes| (minutes.to_string(), words(minutes)));

        let saved = saved.map(|minutes| minutes.to_string()).unwrap_or_default();
        let chosen = sent.map_or(saved, |form| form.text(name));
        Field::select(name, locale.t(label), [standard].into_iter().chain(own), &chosen)
    }
}

fn own_limits(room: &ShownRoom) -> RoomLimits {
    room.desk.room().and_then(|own| own.limits.get()).unwrap_or_default()
}

fn slot_minutes(room: &ShownRoom) -> u32 {
    room.space.details.slot_minutes.max(1).into()
}

fn length(locale: &Locale, minutes: u32) -> String {
    locale.length(u64::from(minutes) * MINUTE_MS)
}
