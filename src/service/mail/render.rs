//! What letters say, in each language, as text and as HTML.
//!
//! Both are made by the compiler's leave: the words are matched by topic and language, so that none can be missing, and the
//! HTML is a template that is part of this file (maud), which escapes whatever people have named things.

use jiff::{Timestamp, Zoned, civil::Time, tz::TimeZone};
use maud::{DOCTYPE, Markup, html};
use mesto_booking::{Instant, Interval, mail::Topic, settings::Language, text::TimeZoneName};

use super::Mail;
use crate::bookings::ical::{Calendar, Event, Method, Parties, Status};

/// What there is to tell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Occasion {
    /// What stands between the angle brackets of the letter's `Message-ID`.
    pub id: String,
    /// To which address.
    pub to: String,
    /// What to call the reader.
    pub name: Option<String>,
    /// In which language.
    pub language: Language,
    /// About what.
    pub topic: Topic,
    /// Whether somebody else did it.
    pub by_another: bool,
    /// When it was done.
    pub at: Instant,
    /// The label of the desk, or what else was waited for.
    pub desk: String,
    /// The name of the space.
    pub space: String,
    /// In whose local time the space lives.
    pub time_zone: TimeZoneName,
    /// For when the desk is, or was, booked.
    pub interval: Interval,
    /// Until when what is held has to be taken.
    pub until: Option<Instant>,
    /// Whether somebody waits no more because the schedule has changed and leaves no place for that time.
    pub displaced: bool,
    /// What an administrator says about it.
    pub notice: Option<String>,
    /// How many more bookings of the same series the same was done to.
    pub others: usize,
    /// How the booking stands when the letter is written, as an event of a calendar; none where there is no booking.
    pub event: Option<Event>,
    /// From whom letters come: the organizer of the event.
    pub from: String,
}

/// The letter.
#[must_use]
pub fn render(occasion: &Occasion) -> Mail {
    let words = Words::of(occasion);
    let when = when(occasion);
    let place = format!("{}, {}", occasion.desk, occasion.space);
    let mut rows = vec![(words.desk, place.clone()), (words.time, when.clone())];
    rows.extend(
        occasion
            .until
            .map(|until| (words.until, moment(occasion, until))),
    );
    let notice = occasion.notice.iter().cloned();
    rows.extend(notice.map(|notice| (words.notice, notice)));
    if occasion.others > 0 {
        rows.push((words.others, occasion.others.to_string()));
    }
    let listed: String = rows
        .iter()
        .map(|(name, value)| format!("{name}: {value}\n"))
        .collect();
    let text = format!(
        "{}\n\n{}\n\n{listed}\n{}\n",
        words.greeting, words.said, words.farewell
    );
    let language = match occasion.language {
        Language::English => "en",
        Language::Russian => "ru",
    };
    Mail {
        id: occasion.id.clone(),
        to: occasion.to.clone(),
        language,
        subject: format!("{}: {place}, {when}", words.subject),
        html: page(language, &words, &rows).into_string(),
        text,
        calendar: occasion
            .event
            .as_ref()
            .map(|event| attached(occasion, event)),
        at: occasion.at,
    }
}

/// The booking for a calendar program, and what that is to do with it.
fn attached(occasion: &Occasion, event: &Event) -> (String, &'static str) {
    let method = match event.status {
        Status::Confirmed => Method::Request,
        Status::Cancelled => Method::Cancel,
    };
    let calendar = Calendar {
        name: "Mesto".to_owned(),
        method: Some(method),
        events: vec![Event {
            parties: Some(Parties {
                organizer: occasion.from.clone(),
                attendee: occasion.to.clone(),
            }),
            ..event.clone()
        }],
    };
    (calendar.render(), method.name())
}

fn page(language: &str, words: &Words, rows: &[(&str, String)]) -> Markup {
    html! {
        (DOCTYPE)
        html lang=(language) {
            head {
                meta charset="utf-8";
                title { (words.subject) }
            }
            body style="font-family:sans-serif;line-height:1.5;max-width:36rem" {
                p { (words.greeting) }
                p { (words.said) }
                table role="presentation" {
                    @for (name, value) in rows {
                        tr { td style="padding-right:1rem" { (name) } td { strong { (value) } } }
                    }
                }
                p { small { (words.farewell) } }
            }
        }
    }
}

struct Words {
    subject: &'static str,
    greeting: String,
    said: &'static str,
    desk: &'static str,
    time: &'static str,
    until: &'static str,
    notice: &'static str,
    others: &'static str,
    farewell: &'static str,
}

impl Words {
    fn of(occasion: &Occasion) -> Self {
        let name = occasion.name.as_deref();
        match occasion.language {
            Language::English => Self {
                subject: english_subject(occasion.topic),
                greeting: name.map_or("Hello,".to_owned(), |name| format!("Hello {name},")),
                said: english(occasion),
                desk: "Desk",
                time: "Time",
                until: "Held until",
                notice: "Reason",
                others: "Other dates in this series",
                farewell: "This is an automated email from Mesto. You can manage notifications in your profile.",
            },
            Language::Russian => Self {
                subject: russian_subject(occasion.topic),
                greeting: name.map_or("Здравствуйте!".to_owned(), |name| {
                    format!("Здравствуйте, {name}!")
                }),
                said: russian(occasion),
                desk: "Стол",
                time: "Время",
                until: "Придержан до",
                notice: "Причина",
                others: "Ещё дат в этой серии",
                farewell: "Это автоматическое письмо от Mesto. Какие письма получать, можно выбрать в профиле.",
            },
        }
    }
}

fn english_subject(topic: Topic) -> &'static str {
    match topic {
        Topic::Booked => "Booking confirmed",
        Topic::Changed => "Booking changed",
        Topic::Cancelled => "Booking cancelled",
        Topic::NoShow => "Desk released",
        Topic::Promoted => "Booked from waitlist",
        Topic::Held => "Confirm your desk",
        Topic::HoldExpired => "Hold expired",
        Topic::Reminder => "Reminder",
        Topic::WaitEnded => "Waitlist request ended",
    }
}

fn english(occasion: &Occasion) -> &'static str {
    match (occasion.topic, occasion.by_another) {
        (Topic::Booked, false) => "Your booking is confirmed.",
        (Topic::Booked, true) => "A desk has been booked for you.",
        (Topic::Changed, false) => "You changed your booking. Here are the new details:",
        (Topic::Changed, true) => "Someone else changed your booking. Here are the new details:",
        (Topic::Cancelled, false) => "You cancelled your booking.",
        (Topic::Cancelled, true) => "Your booking has been cancelled.",
        (Topic::NoShow, _) => "Your desk was released because you did not check in on time.",
        (Topic::Promoted, _) => {
            "A desk from your waitlist became available and has been booked for you."
        }
        (Topic::Held, _) => {
            "A desk from your waitlist is on hold for you. Confirm it in My bookings before the time below."
        }
        (Topic::HoldExpired, _) => {
            "Your hold on this desk expired because it was not confirmed in time."
        }
        (Topic::Reminder, _) => "Your booking starts soon.",
        (Topic::WaitEnded, _) if occasion.displaced => {
            "The opening hours or floor plan changed, so the desk or time you requested is no longer offered. You have been removed from the waitlist."
        }
        (Topic::WaitEnded, _) => {
            "No desk became available before your requested start time. You have been removed from the waitlist."
        }
    }
}

fn russian_subject(topic: Topic) -> &'static str {
    match topic {
        Topic::Booked => "Стол забронирован",
        Topic::Changed => "Бронь изменена",
        Topic::Cancelled => "Бронь отменена",
        Topic::NoShow => "Стол освобождён",
        Topic::Promoted => "Бронь из листа ожидания",
        Topic::Held => "Стол придержан",
        Topic::HoldExpired => "Стол больше не придержан",
        Topic::Reminder => "Напоминание",
        Topic::WaitEnded => "Ожидание закончилось",
    }
}

fn russian(occasion: &Occasion) -> &'static str {
    match (occasion.topic, occasion.by_another) {
        (Topic::Booked, false) => "Вы забронировали стол.",
        (Topic::Booked, true) => "Для вас забронировали стол.",
        (Topic::Changed, false) => "Вы изменили бронь. Теперь она такая:",
        (Topic::Changed, true) => "Вашу бронь изменили. Теперь она такая:",
        (Topic::Cancelled, false) => "Вы отменили бронь.",
        (Topic::Cancelled, true) => "Вашу бронь отменили.",
        (Topic::NoShow, _) => "Вы не отметились вовремя, поэтому стол освобождён.",
        (Topic::Promoted, _) => "Стол, которого вы ждали, освободился и забронирован для вас.",
        (Topic::Held, _) => {
            "Стол из листа ожидания придержан для вас. Подтвердите его в разделе «Мои брони» до времени, указанного ниже."
        }
        (Topic::HoldExpired, _) => "Стол, который был придержан для вас, не подтвердили вовремя.",
        (Topic::Reminder, _) => "Ваша бронь скоро начнётся.",
        (Topic::WaitEnded, _) if occasion.displaced => {
            "Вы ждали стола, но в коворкинге изменились часы работы или план зала, и такого места больше нет. Вы больше не в очереди."
        }
        (Topic::WaitEnded, _) => {
            "Вы ждали стола, но до нужного времени ни один не освободился. Вы больше не в очереди."
        }
    }
}

/// In the space's local time: `3 March 2026, 10:00–12:00 (Europe/Moscow)`.
fn when(occasion: &Occasion) -> String {
    let from = local(occasion, occasion.interval.starts());
    let to = local(occasion, occasion.interval.ends());
    let ends_with_its_day =
        to.time() == Time::midnight() && from.date().tomorrow().ok() == Some(to.date());
    let end = if from.date() == to.date() {
        time(&to)
    } else if ends_with_its_day {
        "24:00".to_owned()
    } else {
        format!("{}, {}", date(occasion, &to), time(&to))
    };
    let zone = occasion.time_zone.as_str();
    format!("{}, {}–{end} ({zone})", date(occasion, &from), time(&from))
}

/// As [`when`], for one moment.
fn moment(occasion: &Occasion, at: Instant) -> String {
    let (at, zone) = (local(occasion, at), occasion.time_zone.as_str());
    format!("{}, {} ({zone})", date(occasion, &at), time(&at))
}

fn local(occasion: &Occasion, at: Instant) -> Zoned {
    let ms = i64::try_from(at.as_ms()).expect("instants end with the year 9999");
    let stamp =
        Timestamp::from_millisecond(ms).expect("instants end with the year 9999, as timestamps do");
    let zone = TimeZone::get(occasion.time_zone.as_str());
    stamp.to_zoned(zone.unwrap_or(TimeZone::UTC))
}

fn date(occasion: &Occasion, at: &Zoned) -> String {
    let months = match occasion.language {
        Language::English => ENGLISH_MONTHS,
        Language::Russian => RUSSIAN_MONTHS,
    };
    let month = usize::try_from(at.month() - 1).unwrap_or(0);
    format!("{} {} {}", at.day(), months[month], at.year())
}

fn time(at: &Zoned) -> String {
    format!("{:02}:{:02}", at.hour(), at.minute())
}

const ENGLISH_MONTHS: [&str; 12] = [
    "January",
    "February",
    "March",
    "April",
    "May",
    "June",
    "July",
    "August",
    "September",
    "October",
    "November",
    "December",
];

const RUSSIAN_MONTHS: [&str; 12] = [
    "января",
    "февраля",
    "марта",
    "апреля",
    "мая",
    "июня",
    "июля",
    "августа",
    "сентября",
    "октября",
    "ноября",
    "декабря",
];

#[cfg(test)]
mod tests {
    use super::*;

    fn occasion(topic: Topic, language: Language, status: Status) -> Occasion {
        let from = Instant::from_ms(1_772_521_200_000);
        let interval = Interval::new(from, from.plus_ms(7_200_000)).expect("in order");
        Occasion {
            id: "ltr_1@mesto".to_owned(),
            to: "anna@example.com".to_owned(),
            name: Some("Анна <b>".to_owned()),
            language,
            topic,
            by_another: true,
            at: from,
            desk: "A-1".to_owned(),
            space: "Nevsky & Co".to_owned(),
            time_zone: "Europe/Moscow".parse().expect("a zone"),
            interval,
            until: None,
            displaced: false,
            notice: None,
            others: 0,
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
                parties: None,
            }),
            from: "mesto@example.com".to_owned(),
        }
    }

    #[test]
    fn a_letter_says_what_where_and_when_in_the_space_s_time() {
        let mail = render(&occasion(
            Topic::Booked,
            Language::Russian,
            Status::Confirmed,
        ));
        assert_eq!(
            mail.subject,
            "Стол забронирован: A-1, Nevsky & Co, 3 марта 2026, 10:00–12:00 (Europe/Moscow)"
        );
        assert!(mail.text.contains("Для вас забронировали стол."));
        assert!(mail.text.contains("Здравствуйте, Анна <b>!"));
        assert!(mail.html.contains("Анна &lt;b&gt;") && !mail.html.contains("<b>"));
        let (calendar, method) = mail.calendar.expect("an attachment");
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
    fn what_ends_at_midnight_ends_with_its_day() {
        let until = |hours: u64| {
            let one = occasion(Topic::Booked, Language::English, Status::Confirmed);
            let from = one.interval.starts();
            let interval = Interval::new(from, from.plus_ms(hours * 3_600_000)).expect("in order");
            when(&Occasion { interval, ..one })
        };
        assert_eq!(until(14), "3 March 2026, 10:00–24:00 (Europe/Moscow)");
        assert_eq!(
            until(15),
            "3 March 2026, 10:00–4 March 2026, 01:00 (Europe/Moscow)"
        );
        assert_eq!(
            until(38),
            "3 March 2026, 10:00–5 March 2026, 00:00 (Europe/Moscow)"
        );
    }

    #[test]
    fn a_cancelled_booking_is_taken_out_of_the_calendar() {
        let mail = render(&occasion(
            Topic::Cancelled,
            Language::English,
            Status::Cancelled,
        ));
        assert!(
            mail.subject.starts_with("Booking cancelled: A-1"),
            "{}",
            mail.subject
        );
        let (calendar, method) = mail.calendar.expect("an attachment");
        assert_eq!(method, "CANCEL");
        assert!(calendar.contains("STATUS:CANCELLED\r\n"), "{calendar}");
    }

    #[test]
    fn no_two_letters_say_the_same() {
        let mut said = std::collections::BTreeSet::new();
        for language in [Language::English, Language::Russian] {
            for topic in Topic::ALL {
                for by_another in [false, true] {
                    for displaced in [false, true] {
                        let occasion = Occasion {
                            by_another,
                            displaced,
                            ..occasion(topic, language, Status::Confirmed)
                        };
                        said.insert(Words::of(&occasion).said);
                    }
                }
            }
        }
        assert_eq!(said.len(), 26);
    }
}
