//! Renders emails about bookings as text and HTML, in the recipient's language.
//!
//! The texts are in `i18n/<tag>/*.ftl`. The HTML templates (maud) escape the names that people have chosen.

use maud::html;
use mesto_booking::{
    Instant, Interval, mail::Topic, meetings::approval::Approval, settings::Language,
    spaces::calendar::LocalDate, spaces::layout::DeskKind, text::TimeZoneName,
};

use super::{Brand, Email, i18n::Texts};
use crate::{
    bookings::ical::{Calendar, Event, Method, Parties, Status},
    spaces::local_time::{IntervalFormat, LocalTime},
};

/// The content of an email about a booking or a waitlist entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingEmail {
    /// The `Message-ID` without its angle brackets.
    pub id: String,
    pub to: String,
    /// Whether the recipient is the booking's guest.
    pub to_guest: bool,
    /// Whether the recipient is invited to it.
    pub to_attendee: bool,
    /// The approval of the booking when the email is written.
    pub approval: Option<Approval>,
    /// Whether the booking is for a guest.
    pub is_for_guest: bool,
    /// The name of that guest.
    pub guest: Option<String>,
    /// Whether that guest has an address, and was not emailed about the booking as it is.
    pub is_guest_uninformed: bool,
    /// Whether the member has overage for this kind on a date of the booking.
    pub has_overage: bool,
    /// The organiser who booked this seat of a group, if not the recipient.
    pub organiser: Option<String>,
    /// The booking's title.
    pub title: Option<String>,
    /// The name in the greeting.
    pub name: Option<String>,
    pub language: Language,
    pub topic: Topic,
    /// Whether someone other than the recipient acted.
    pub by_another: bool,
    /// When the event happened.
    pub at: Instant,
    /// The label of the desk, or the zone or hall of a waitlist entry.
    pub desk: String,
    pub kind: DeskKind,
    pub hall: String,
    pub space: String,
    pub time_zone: TimeZoneName,
    pub interval: Interval,
    /// When the hold expires.
    pub until: Option<Instant>,
    /// The time at which the booking is released if there is no check-in.
    pub check_in_by: Option<Instant>,
    /// Whether a waitlist entry ended because the schedule no longer offers its desk or time.
    pub displaced: bool,
    /// The reason that an administrator gave.
    pub notice: Option<String>,
    /// The URL of the booking's page.
    pub link: Option<String>,
    /// The booking as it is when the email is written, as a calendar event.
    pub event: Option<Event>,
    /// The sender's address, which is the organizer of the event.
    pub from: String,
}

impl BookingEmail {
    #[must_use]
    pub fn render(&self, brand: &Brand) -> Email {
        let texts = Texts::of(self.language);
        let (topic, variant) = self.fluent_id();
        let of_kind = |id: &str| texts.format(id, [("kind", self.kind.name().into())]);
        let title = of_kind(&format!("{topic}-subject"));
        let summary = of_kind(&format!("{topic}{variant}"));
        let footer = if self.to_attendee {
            "footer-to-attendee"
        } else if self.to_guest && self.approval.is_some() {
            "footer-to-requester"
        } else if self.to_guest {
            "footer-to-guest"
        } else {
            "footer"
        };
        let footer = texts.format(footer, [("brand", brand.name().into())]);
        let greeting = texts.greeting(self.name.as_deref());
        let (place, when) = (format!("{}, {}", self.desk, self.space), when(self));
        let subject = format!("{title}: {place}, {when}");
        let deadline = |at| texts.format("check-in-deadline", [("time", moment(self, at).into())]);
        let rows = [
            ("row-title", self.title.clone()),
            ("row-guest", self.guest.clone()),
            (
                "row-note",
                self.is_guest_uninformed
                    .then(|| texts.get("guest-not-emailed")),
            ),
            (
                "row-note",
                (self.to_attendee && self.approval.is_some_and(Approval::is_pending))
                    .then(|| texts.get("meeting-pending")),
            ),
            ("row-organiser", self.organiser.clone()),
            ("row-desk", Some(place)),
            ("row-hall", Some(self.hall.clone())),
            ("row-time", Some(when)),
            ("row-held-until", self.until.map(|at| moment(self, at))),
            ("row-check-in", self.check_in_by.map(deadline)),
            (
                "row-overage",
                self.has_overage.then(|| texts.get("booking-overage")),
            ),
            ("row-reason", self.notice.clone()),
        ];
        let rows = rows
            .into_iter()
            .filter_map(|(id, value)| Some((of_kind(id), value?)));
        let rows: Vec<_> = rows.collect();
        let listed: String = rows
            .iter()
            .map(|(name, value)| format!("{name}: {value}\n"))
            .collect();
        let open = texts.get("open-booking");
        let link = self.link.as_ref().map(|link| format!("{open}: {link}\n\n"));
        let link = link.unwrap_or_default();
        let body = html! {
            p { (greeting) }
            p { (summary) }
            table role="presentation" {
                @for (name, value) in &rows {
                    tr { td style="padding:2px 16px 2px 0;color:#52605a" { (name) } td { strong { (value) } } }
                }
            }
            @if let Some(link) = &self.link { (brand.button(link, &open)) }
            p style="color:#52605a" { small { (footer) } }
        };
        let html = brand.document(texts.tag, &title, &body);
        Email {
            id: self.id.clone(),
            to: self.to.clone(),
            language: texts.tag,
            subject,
            text: format!("{greeting}\n\n{summary}\n\n{listed}\n{link}{footer}\n"),
            html: html.into_string(),
            calendar: self.event.as_ref().map(|event| attachment(self, event)),
            logo: brand.logo.clone(),
            at: self.at,
        }
    }

    /// The Fluent id of the topic, and the suffix that selects its summary.
    fn fluent_id(&self) -> (&'static str, &'static str) {
        let actor = match (self.to_guest, self.is_for_guest, self.by_another) {
            (true, ..) => "-to-guest",
            (_, true, _) => "-to-host",
            (.., true) => "-by-another",
            _ => "",
        };
        let is_request = self.approval.is_some_and(|it| it != Approval::Approved);
        match self.topic {
            Topic::Booked if self.to_attendee => ("meeting-invited", ""),
            Topic::Changed if self.to_attendee => ("meeting-changed", ""),
            _ if self.to_attendee => ("meeting-cancelled", ""),
            Topic::Booked | Topic::Changed | Topic::Promoted if is_request => ("requested", ""),
            Topic::Booked if self.approval == Some(Approval::Approved) => ("approved", ""),
            Topic::Cancelled if self.approval == Some(Approval::Declined) => ("declined", ""),
            Topic::Cancelled if self.approval == Some(Approval::Expired) => ("request-expired", ""),
            Topic::Booked => ("booked", actor),
            Topic::Changed => ("changed", actor),
            Topic::Cancelled => ("cancelled", actor),
            Topic::NoShow if self.is_for_guest => ("no-show", actor),
            Topic::NoShow => ("no-show", ""),
            Topic::Promoted => ("promoted", ""),
            Topic::Held => ("held", ""),
            Topic::HoldExpired => ("hold-expired", ""),
            Topic::Reminder => ("reminder", ""),
            Topic::WaitEnded if self.displaced => ("wait-ended", "-displaced"),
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

    pub(super) fn greeting(&self, name: Option<&str>) -> String {
        match name {
            Some(name) => self.format("greeting-by-name", [("name", name.into())]),
            None => self.get("greeting"),
        }
    }
}

/// The iCalendar attachment and its method.
fn attachment(email: &BookingEmail, event: &Event) -> (String, &'static str) {
    let method = match event.status {
        Status::Tentative | Status::Confirmed => Method::Request,
        Status::Cancelled => Method::Cancel,
    };
    let calendar = Calendar {
        name: "Mesto".to_owned(),
        method: Some(method),
        events: vec![Event {
            parties: Some(Parties {
                organizer: email.from.clone(),
                attendee: email.to.clone(),
            }),
            ..event.clone()
        }],
    };
    (calendar.render(), method.name())
}

/// In the space's local time: `3 March 2026, 10:00–12:00 (Europe/Moscow)`.
fn when(email: &BookingEmail) -> String {
    when_in(email.language, email.interval, &email.time_zone)
}

pub(super) fn when_in(language: Language, interval: Interval, zone: &TimeZoneName) -> String {
    let date = |day| Texts::of(language).date(day);
    let format = IntervalFormat {
        first_date: Some(&date),
        date: &date,
        time: &time,
        dash: "–",
    };
    format!("{} ({zone})", format.show(interval, zone))
}

/// As [`when`], for one moment.
fn moment(email: &BookingEmail, at: Instant) -> String {
    let (at, zone) = (LocalTime::of(at, &email.time_zone), &email.time_zone);
    format!(
        "{}, {} ({zone})",
        Texts::of(email.language).date(at.date),
        time(at.minute)
    )
}

fn time(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn booking_email(topic: Topic, language: Language, status: Status) -> BookingEmail {
        let from = Instant::from_ms(1_772_521_200_000);
        let interval = Interval::new(from, from.plus_ms(7_200_000)).expect("in order");
        BookingEmail {
            to_guest: false,
            is_for_guest: false,
            guest: None,
            is_guest_uninformed: false,
            has_overage: false,
            organiser: None,
            title: None,
            id: "ltr_1@mesto".to_owned(),
            to: "anna@example.com".to_owned(),
            name: Some("Анна <b>".to_owned()),
            language,
            topic,
            by_another: true,
            at: from,
            desk: "A-1".to_owned(),
            kind: DeskKind::Desk,
            hall: "Main".to_owned(),
            space: "Nevsky & Co".to_owned(),
            time_zone: "Europe/Moscow".parse().expect("a zone"),
            interval,
            until: None,
            check_in_by: None,
            displaced: false,
            notice: None,
            link: None,
            event: Some(Event {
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
                parties: None,
            }),
            from: "mesto@example.com".to_owned(),
            approval: None,
            to_attendee: false,
        }
    }

    #[test]
    fn a_room_is_not_called_a_desk() {
        let topics = [Topic::Booked, Topic::NoShow, Topic::HoldExpired];
        for (language, desk, room) in [
            (Language::English, "desk", "room"),
            (Language::Russian, "стол", "переговорн"),
        ] {
            for topic in topics {
                let mut email = booking_email(topic, language, Status::Confirmed);
                email.kind = DeskKind::Room;
                let Email { subject, text, .. } = email.render(&Brand::default());
                let all = format!("{subject} {text}").to_lowercase();
                assert!(all.contains(room) && !all.contains(desk), "{all}");
            }
        }
    }

    #[test]
    fn an_email_names_the_desk_and_the_local_time() {
        let email = booking_email(Topic::Booked, Language::Russian, Status::Confirmed)
            .render(&Brand::default());
        assert_eq!(
            email.subject,
            "Стол забронирован: A-1, Nevsky & Co, 3 марта 2026, 10:00–12:00 (Europe/Moscow)"
        );
        assert!(email.text.contains("Для вас забронировали стол."));
        assert!(email.text.contains("Здравствуйте, Анна <b>!"));
        assert!(email.html.contains("Анна &lt;b&gt;") && !email.html.contains("<b>"));
        let (calendar, method) = email.calendar.expect("an attachment");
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
            let one = booking_email(Topic::Booked, Language::English, Status::Confirmed);
            let from = one.interval.starts();
            let interval = Interval::new(from, from.plus_ms(hours * 3_600_000)).expect("in order");
            when(&BookingEmail { interval, ..one })
        };
        assert_eq!(until(14), "3 March 2026, 10:00–24:00 (Europe/Moscow)");
        assert_eq!(
            until(15),
            "3 March 2026, 10:00 – 4 March 2026, 01:00 (Europe/Moscow)"
        );
        assert_eq!(
            until(38),
            "3 March 2026, 10:00 – 4 March 2026, 24:00 (Europe/Moscow)"
        );
    }

    #[test]
    fn a_cancelled_booking_is_taken_out_of_the_calendar() {
        let email = booking_email(Topic::Cancelled, Language::English, Status::Cancelled)
            .render(&Brand::default());
        assert!(
            email.subject.starts_with("Booking cancelled: A-1"),
            "{}",
            email.subject
        );
        let (calendar, method) = email.calendar.expect("an attachment");
        assert_eq!(method, "CANCEL");
        assert!(calendar.contains("STATUS:CANCELLED\r\n"), "{calendar}");
    }

    #[test]
    fn each_topic_and_variant_has_its_own_text() {
        let mut said = std::collections::BTreeSet::new();
        for language in [Language::English, Language::Russian] {
            for topic in Topic::ALL {
                for by_another in [false, true] {
                    for displaced in [false, true] {
                        let email = BookingEmail {
                            by_another,
                            displaced,
                            ..booking_email(topic, language, Status::Confirmed)
                        };
                        said.insert(email.render(&Brand::default()).text);
                    }
                }
            }
        }
        assert_eq!(said.len(), 26);
    }
}
