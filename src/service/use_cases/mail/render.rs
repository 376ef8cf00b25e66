//! Puts the news of a booking into words, in the recipient's language.
//!
//! The texts are in `i18n/<tag>/*.ftl`.

use mesto_booking::model::{Approval, Language, Recurrence, StopReason, Topic, Unavailable};
use mesto_booking::values::{LocalDate, TimeZoneName};
use mesto_booking::{Instant, Interval};

use super::{
    amount,
    booking_email::{About, BookingEmail, ChangeReason, EmailDetail, Wording},
    extras,
    i18n::Texts,
};
use crate::shared::{IntervalFormat, LocalTime};
use crate::use_cases::bookings::series::recurrence::rule_message;
use crate::use_cases::{EventStatus, IcalCalendar, IcalEvent, Method};

/// The news of one booking, in words.
pub(super) struct Worded {
    pub(super) subject: String,
    pub(super) summary: String,
    pub(super) rows: Vec<Row>,
    /// Its label and its URL.
    pub(super) link: Option<(String, String)>,
    pub(super) calendar: Option<(String, &'static str)>,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) label: String,
    pub(super) value: String,
    /// Whether it may stand once for several bookings.
    pub(super) may_be_common: bool,
}

impl BookingEmail {
    pub(super) fn in_words(&self) -> Worded {
        let texts = Texts::of(self.language);
        let About { wording, place, .. } = &self.about;
        let kind = || ("kind", place.kind.name().into());

        let (topic, variant) = self.fluent_id();
        let title = texts.format(&format!("{topic}-subject"), [kind()]);
        let desk = format!("{}, {}", place.desk, place.space);
        let when = when_in(self.language, place.interval, &place.time_zone);

        let rows = self.about.rows.iter().map(|row| {
            let (label_id, value) = self.row(texts, row, &desk, &when);
            let label = texts.format(label_id, [kind(), ("count", row.number_of_dates().into())]);
            Row { label, value, may_be_common: row.may_be_common() }
        });
        let open = texts.get(match wording {
            Wording::ToAttendee if self.about.topic.is_removal() => "open-former-invitation",
            Wording::ToAttendee => "open-invitation",
            Wording::DeskIsFree => "open-move",
            Wording::PassedOver => "open-bookings",
            _ => "open-booking",
        });

        Worded {
            subject: self.subject(texts, &title, &desk, &when),
            summary: texts.format(&format!("{topic}{variant}"), [kind()]),
            rows: rows.collect(),
            link: self.link.clone().map(|url| (open, url)),
            calendar: attachment(&self.about.events),
        }
    }

    /// The subject line. It names the meeting to an attendee, and counts the dates if it is about
    /// several.
    fn subject(&self, texts: &Texts, title: &str, desk: &str, when: &str) -> String {
        let mut meeting = String::new();
        let mut dates = String::new();
        for row in &self.about.rows {
            match row {
                EmailDetail::Title(text) if self.about.wording == Wording::ToAttendee => {
                    meeting = format!("{} · ", text.as_str());
                }
                EmailDetail::Affected(count @ 2..) => {
                    dates = format!(" · {}", counted(texts, "series-dates", *count));
                }
                _ => {}
            }
        }

        if let Some(ChangeReason::DateSkipped(date)) = self.about.cause {
            return format!("{title}: {meeting}{desk}, {}", texts.date(date));
        }
        if self.about.cause.is_some_and(ChangeReason::names_no_date) {
            return format!("{title}: {meeting}{desk}");
        }
        format!("{title}: {meeting}{desk}, {when}{dates}")
    }

    /// The Fluent id of a row's label, and its value. `desk` and `when` are those of the booking.
    fn row(
        &self,
        texts: &Texts,
        row: &EmailDetail,
        desk: &str,
        when: &str,
    ) -> (&'static str, String) {
        let place = &self.about.place;
        let in_zone = |interval| when_in(self.language, interval, &place.time_zone);

        match row {
            EmailDetail::Title(text) => ("row-title", text.as_str().to_owned()),
            EmailDetail::Description(text) => ("row-description", text.as_str().to_owned()),
            EmailDetail::ArrivalInstructions(text) => ("row-arrival", text.as_str().to_owned()),
            EmailDetail::NotAdmitted => ("row-arrival", texts.get("not-admitted")),
            EmailDetail::Address(text) => ("row-address", text.clone()),
            EmailDetail::AttendeesNotEmailed(count) => {
                ("row-note", counted(texts, "attendees-not-emailed", *count))
            }
            EmailDetail::ApprovedAs(label, at) => {
                ("row-approved-as", format!("{label}, {}", in_zone(*at)))
            }
            EmailDetail::Affected(1) => ("row-affected", texts.get("series-this-date")),
            EmailDetail::Affected(count) => {
                ("row-affected", counted(texts, "series-from-this-date", *count))
            }
            EmailDetail::Dates(count, last) => {
                let last = texts.date(LocalTime::of(*last, &place.time_zone).date);
                let dates = counted(texts, "series-dates", *count);
                let args = [("dates", dates.into()), ("date", last.into())];
                ("row-series", texts.format("series-until", args))
            }
            EmailDetail::OtherDate(label, at) => {
                ("row-other-date", format!("{label}, {}", in_zone(*at)))
            }
            EmailDetail::CancelledDate(at, None) => ("row-cancelled-date", in_zone(*at)),
            EmailDetail::CancelledDate(at, Some(reason)) => {
                ("row-cancelled-date", format!("{} ({})", in_zone(*at), reason.as_str()))
            }
            EmailDetail::Gap(date, None) => ("row-cancelled-date", texts.date(*date)),
            EmailDetail::Gap(date, Some(reason)) => {
                let why = texts.format("skip-reason", [("code", reason.code().into())]);
                ("row-cancelled-date", format!("{} ({why})", texts.date(*date)))
            }
            EmailDetail::Repeats(rule, last) => ("row-repeats", texts.rule(rule, *last)),
            EmailDetail::Stopped(StopReason::Refused(_, reason)) | EmailDetail::Refused(reason) => {
                ("row-reason", texts.format("skip-reason", [("code", reason.code().into())]))
            }
            EmailDetail::Stopped(reason) => {
                ("row-reason", texts.format("stop-reason", [("code", reason.name().into())]))
            }
            EmailDetail::Former(label, at) => ("row-former", format!("{label}, {}", in_zone(*at))),
            EmailDetail::BookedFor(start) => {
                ("row-booked-for", format!("{}, {}", texts.date(start.date), time(start.minute)))
            }
            EmailDetail::ReplyByLink => ("row-note", texts.get("reply-by-link")),
            EmailDetail::Guest(text) => ("row-guest", text.as_str().to_owned()),
            EmailDetail::GuestNotEmailed => ("row-note", texts.get("guest-not-emailed")),
            EmailDetail::Pending => ("row-note", texts.get("meeting-pending")),
            EmailDetail::Unavailable(Unavailable::OutOfService) => {
                ("row-note", texts.get("note-out-of-service"))
            }
            EmailDetail::Unavailable(Unavailable::Closed | Unavailable::PartlyClosed) => {
                ("row-note", texts.get("note-closed"))
            }
            EmailDetail::Organiser(text) => ("row-organiser", text.as_str().to_owned()),
            EmailDetail::Contact(address) => ("row-contact", address.clone()),
            EmailDetail::Desk => ("row-desk", desk.to_owned()),
            EmailDetail::Hall => ("row-hall", place.hall.clone()),
            EmailDetail::Time => ("row-time", when.to_owned()),
            EmailDetail::HeldUntil(at) => ("row-held-until", moment(self, *at)),
            EmailDetail::CheckInBy { at, is_charged } => {
                let id = if *is_charged { "check-in-or-charge" } else { "check-in-deadline" };
                ("row-check-in", texts.format(id, [("time", moment(self, *at).into())]))
            }
            EmailDetail::CancelBy { at, is_charged } => {
                let id = if *is_charged { "cancel-or-pay" } else { "cancel-or-ask" };
                ("row-cancel-by", texts.format(id, [("time", moment(self, *at).into())]))
            }
            EmailDetail::Amount { cost, scope, is_removal } => {
                let words = if *is_removal { amount::after_removal } else { amount::in_words };
                (scope.label_id(), words(texts, cost))
            }
            EmailDetail::Extras(all) => ("row-extras", extras::in_words(texts, all)),
            EmailDetail::Total(amount, currency) => {
                ("row-total", extras::net(texts, *amount, *currency))
            }
            EmailDetail::Unpriced => ("row-note", texts.get("amount-unpriced")),
            EmailDetail::Overage => ("row-overage", texts.get("booking-overage")),
            EmailDetail::MembershipEnds(last_day) => (
                "row-reason",
                texts.format("membership-ends", [("date", texts.date(*last_day).into())]),
            ),
            EmailDetail::KnownReason(id) => ("row-reason", texts.get(id)),
            EmailDetail::Reason(text) => ("row-reason", text.as_str().to_owned()),
        }
    }

    pub(super) fn footer_id(&self, can_unsubscribe: bool) -> &'static str {
        match self.about.wording {
            Wording::ToAttendee if can_unsubscribe => "footer-to-outsider",
            Wording::ToAttendee => "footer-to-attendee",
            Wording::ToGuest if self.about.approval.is_some() => "footer-to-requester",
            Wording::ToGuest => "footer-to-guest",
            Wording::ToCustomer => "footer-to-customer",
            _ => "footer",
        }
    }

    /// The Fluent id of the topic, and the suffix that selects its summary.
    fn fluent_id(&self) -> (&'static str, &'static str) {
        let About { wording, approval, cause, .. } = self.about;
        let actor = match wording {
            Wording::ToCustomer if self.about.topic == Topic::Booked => "",
            Wording::ToGuest | Wording::ToCustomer => "-to-guest",
            Wording::ToHost => "-to-host",
            Wording::ByAnother => "-by-another",
            Wording::Own | Wording::ToAttendee | Wording::Displaced => "",
            Wording::DeskIsFree => return ("wait-free", ""),
            Wording::PassedOver => return ("wait-free", "-passed-over"),
            Wording::MostlyFree => return ("wait-mostly-free", ""),
            Wording::Blocked => return ("wait-blocked", ""),
        };
        let is_request = approval.is_some_and(|state| state != Approval::Approved);
        let is_unavailable =
            self.about.rows.iter().any(|row| matches!(row, EmailDetail::Unavailable(_)));
        let is_closed = is_unavailable && cause == Some(ChangeReason::Place);
        let has_no_series_page = matches!(wording, Wording::ToAttendee | Wording::ToCustomer);
        let reader = if has_no_series_page { "-to-attendee" } else { "" };
        let has_begun = self.about.place.interval.starts() <= self.at;

        match self.about.topic {
            _ if cause == Some(ChangeReason::SeriesUpdated) => ("series-updated", ""),
            _ if matches!(cause, Some(ChangeReason::DateSkipped(_))) => ("series-skipped", reader),
            _ if cause == Some(ChangeReason::SeriesInterrupted) => ("series-interrupted", reader),
            _ if cause == Some(ChangeReason::HandedOver) => ("series-handed-over", ""),
            _ if cause == Some(ChangeReason::DatesReturned) => ("series-returned", ""),
            _ if cause == Some(ChangeReason::SeriesStopped) => ("series-stopped", ""),
            Topic::Changed if cause == Some(ChangeReason::TimeZoneRules(None)) => ("time-kept", ""),
            Topic::Changed if matches!(cause, Some(ChangeReason::TimeZoneRules(_))) => {
                ("time-lost", "")
            }
            Topic::Changed if is_closed && has_begun => ("unavailable", "-running"),
            Topic::Changed if is_closed => ("unavailable", ""),
            Topic::Changed if cause == Some(ChangeReason::Place) => ("changed", "-place"),
            Topic::Booked if wording == Wording::ToAttendee => ("meeting-invited", ""),
            Topic::Changed if wording == Wording::ToAttendee => ("meeting-changed", ""),
            _ if cause == Some(ChangeReason::CalledOff) => ("meeting-cancelled", "-for-all"),
            _ if wording == Wording::ToAttendee => ("meeting-cancelled", ""),
            Topic::Changed if cause == Some(ChangeReason::NotApproved) => ("change-declined", ""),
            Topic::Booked | Topic::Changed | Topic::Promoted if is_request => ("requested", ""),
            Topic::Booked if approval == Some(Approval::Approved) => ("approved", ""),
            Topic::Cancelled if approval == Some(Approval::Declined) => ("declined", ""),
            Topic::Cancelled if approval == Some(Approval::Expired) => ("request-expired", ""),
            Topic::Booked => ("booked", actor),
            Topic::Changed => ("changed", actor),
            Topic::Cancelled => ("cancelled", actor),
            Topic::NoShow if wording != Wording::ByAnother => ("no-show", actor),
            Topic::NoShow => ("no-show", ""),
            Topic::Promoted => ("promoted", ""),
            Topic::Held => ("held", ""),
            Topic::HoldExpired => ("hold-expired", ""),
            Topic::Reminder => ("reminder", ""),
            Topic::WaitEnded if wording == Wording::Displaced => ("wait-ended", "-displaced"),
            Topic::WaitEnded => ("wait-ended", ""),
        }
    }
}

impl Texts {
    pub(super) fn date(&self, date: LocalDate) -> String {
        let args = [
            ("day", date.day().into()),
            ("month", date.month().into()),
            ("year", date.year().into()),
        ];
        self.format("date", args)
    }

    /// A rule in words, with its last day if it has one.
    fn rule(&self, rule: &Recurrence, last: LocalDate) -> String {
        let name = |day: u8| self.format("weekday", [("day", (day + 1).into())]);
        let days = Vec::from_iter(rule.weekdays.iter().map(name));
        let (id, day) = rule_message(rule);
        let args = [
            ("count", rule.interval.into()),
            ("months", counted(self, "series-months", rule.interval.into()).into()),
            ("day", day.into()),
            ("days", days.join(", ").into()),
        ];

        let words = self.format(id, args);
        if last == LocalDate::LAST {
            return words;
        }
        self.format(
            "series-rule-until",
            [("rule", words.into()), ("until", self.date(last).into())],
        )
    }

    pub(super) fn greeting(&self, name: Option<&str>) -> String {
        match name {
            Some(name) => self.format("greeting-by-name", [("name", name.into())]),
            None => self.get("greeting"),
        }
    }
}

/// A message whose only variable is `count`.
fn counted(texts: &Texts, id: &str, count: usize) -> String {
    texts.format(id, [("count", count.into())])
}

/// The iCalendar attachment and its method.
fn attachment(events: &[IcalEvent]) -> Option<(String, &'static str)> {
    let method = match events.first()?.status {
        EventStatus::Tentative | EventStatus::Confirmed => Method::Request,
        EventStatus::Cancelled => Method::Cancel,
    };
    let calendar =
        IcalCalendar { name: "Mesto".to_owned(), method: Some(method), events: events.to_vec() };
    Some((calendar.render(), method.name()))
}

/// In the space's local time: `3 March 2026, 10:00–12:00 (Europe/Moscow)`.
pub(crate) fn when_in(language: Language, interval: Interval, zone: &TimeZoneName) -> String {
    let date = |day| Texts::of(language).date(day);
    let format = IntervalFormat { first_date: Some(&date), date: &date, time: &time, dash: "–" };
    format!("{} ({zone})", format.show(interval, zone))
}

/// As [`when_in`], for one moment.
fn moment(email: &BookingEmail, at: Instant) -> String {
    let zone = &email.about.place.time_zone;
    let at = LocalTime::of(at, zone);
    format!("{}, {} ({zone})", Texts::of(email.language).date(at.date), time(at.minute))
}

fn time(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

#[cfg(test)]
mod tests {
    use mesto_booking::model::DeskKind;

    use super::super::{
        Brand, Email, booking_email::EmailLocation, booking_sections, quoting::Quoted,
    };
    use super::*;
    use crate::use_cases::Parties;

    impl BookingEmail {
        fn render(&self, brand: &Brand) -> Email {
            let alone = std::slice::from_ref(self);
            let envelope = booking_sections::envelope("ltr_1@mesto".to_owned(), alone, brand);
            envelope.expect("a booking").around(booking_sections::sections(alone, brand), brand)
        }
    }

    fn booking_email(topic: Topic, language: Language, status: EventStatus) -> BookingEmail {
        let from = Instant::from_ms(1_772_521_200_000);
        let interval = Interval::new(from, from.plus_ms(7_200_000)).expect("in order");
        let event = IcalEvent {
            uid: "bkg_1@mesto".to_owned(),
            sequence: 3,
            changed_at: from,
            created_at: from,
            interval,
            summary: "A-1".to_owned(),
            location: String::new(),
            description: String::new(),
            status,
            is_busy: false,
            parties: Some(Parties {
                organizer: "mesto@example.com".to_owned(),
                attendee: "anna@example.com".to_owned(),
                host: None,
                has_accepted: true,
            }),
            recurring: None,
        };
        BookingEmail {
            to: "anna@example.com".to_owned(),
            reply_to: None,
            has_account: true,
            name: Some(Quoted::trusted("Анна <b>")),
            language,
            at: from,
            link: None,
            about: About {
                topic,
                wording: Wording::ByAnother,
                approval: None,
                cause: None,
                series: None,
                place: EmailLocation {
                    desk: "A-1".to_owned(),
                    kind: DeskKind::Desk,
                    hall: "Main".to_owned(),
                    space: "Nevsky & Co".to_owned(),
                    time_zone: "Europe/Moscow".parse().expect("a zone"),
                    interval,
                },
                rows: vec![EmailDetail::Desk, EmailDetail::Hall, EmailDetail::Time],
                events: vec![event],
            },
        }
    }

    #[test]
    fn a_room_is_not_called_a_desk() {
        let topics = [Topic::Booked, Topic::NoShow, Topic::HoldExpired];
        for (language, desk, room) in
            [(Language::English, "desk", "room"), (Language::Russian, "стол", "переговорн")]
        {
            for topic in topics {
                let mut email = booking_email(topic, language, EventStatus::Confirmed);
                email.about.place.kind = DeskKind::Room;
                let Email { subject, text, .. } = email.render(&Brand::default());
                let all = format!("{subject} {text}").to_lowercase();
                assert!(all.contains(room) && !all.contains(desk), "{all}");
            }
        }
    }

    #[test]
    fn an_email_names_the_desk_and_the_local_time() {
        let email = booking_email(Topic::Booked, Language::Russian, EventStatus::Confirmed)
            .render(&Brand::default());
        assert_eq!(
            email.subject,
            "Стол забронирован: A-1, Nevsky & Co, 3 марта 2026, 10:00–12:00 (Europe/Moscow)"
        );
        assert!(email.text.contains("Для вас забронировали стол."));
        assert!(email.text.contains("Здравствуйте, Анна <b>!"));
        assert!(email.html.contains("Анна &lt;b&gt;") && !email.html.contains("<b>"));
        let (calendar, method) = email.calendars[0].clone();
        assert_eq!(method, "REQUEST");
        for line in [
            "METHOD:REQUEST\r\n",
            "ORGANIZER:mailto:mesto@example.com\r\n",
            "mailto:anna@example.com\r\n",
            "SEQUENCE:3\r\n",
        ] {
            assert!(calendar.contains(line), "{line} in {calendar}");
        }
    }

    #[test]
    fn a_booking_that_ends_at_midnight_ends_at_24_00() {
        let until = |hours: u64| {
            let one = booking_email(Topic::Booked, Language::English, EventStatus::Confirmed);
            let from = one.at;
            let interval = Interval::new(from, from.plus_ms(hours * 3_600_000)).expect("in order");
            when_in(one.language, interval, &one.about.place.time_zone)
        };
        assert_eq!(until(14), "3 March 2026, 10:00–24:00 (Europe/Moscow)");
        assert_eq!(until(15), "3 March 2026, 10:00 – 4 March 2026, 01:00 (Europe/Moscow)");
        assert_eq!(until(38), "3 March 2026, 10:00 – 4 March 2026, 24:00 (Europe/Moscow)");
    }

    #[test]
    fn a_cancelled_booking_is_taken_out_of_the_calendar() {
        let email = booking_email(Topic::Cancelled, Language::English, EventStatus::Cancelled)
            .render(&Brand::default());
        assert!(email.subject.starts_with("Booking cancelled: A-1"), "{}", email.subject);
        let (calendar, method) = email.calendars[0].clone();
        assert_eq!(method, "CANCEL");
        assert!(calendar.contains("STATUS:CANCELLED\r\n"), "{calendar}");
    }

    #[test]
    fn each_topic_and_variant_has_its_own_text() {
        let mut said = std::collections::BTreeSet::new();
        for language in [Language::English, Language::Russian] {
            for topic in Topic::ALL {
                for wording in [Wording::Own, Wording::ByAnother, Wording::Displaced] {
                    let mut email = booking_email(topic, language, EventStatus::Confirmed);
                    email.about.wording = wording;
                    said.insert(email.render(&Brand::default()).text);
                }
            }
        }
        assert_eq!(said.len(), 26);
    }
}
