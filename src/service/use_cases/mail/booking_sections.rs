//! Lays out the bookings of one email: those with the same news stand under one sentence.

use maud::{Html, html};
use mesto_booking::model::Topic;

use super::{
    Brand,
    booking_email::{BookingEmail, ChangeReason, Wording},
    i18n::Texts,
    quoting::Quoted,
    render::{Row, Worded},
    section::{Envelope, Section},
};
use crate::use_cases::meetings::invitation_link;

/// The envelope of an email with these bookings, if there are any.
pub(super) fn envelope(id: String, emails: &[BookingEmail], brand: &Brand) -> Option<Envelope> {
    let first = emails.first()?;
    let texts = Texts::of(first.language);

    // An attendee without an account opts out with the token of their link.
    let can_opt_out = !first.has_account && first.about.wording == Wording::ToAttendee;
    let link = if can_opt_out { first.link.as_deref() } else { None };
    let unsubscribe = link.map(invitation_link::as_unsubscribe_link);
    let footer = first.footer_id(unsubscribe.is_some());

    // A reply to several meetings has no one host to go to.
    let has_one_host = emails.iter().all(|email| email.reply_to == first.reply_to);

    Some(Envelope {
        id,
        to: first.to.clone(),
        language: first.language,
        greeting: Some(texts.greeting(first.name.as_ref().map(Quoted::as_str))),
        footer: Some(texts.format(footer, [("brand", brand.name().into())])),
        reply_to: if has_one_host { first.reply_to.clone() } else { None },
        unsubscribe,
        at: first.at,
    })
}

/// One section for each kind of news, with its bookings by start.
pub(super) fn sections(emails: &[BookingEmail], brand: &Brand) -> Vec<Section> {
    // News from the waitlist give the subject, because they may need an answer within minutes. An
    // event that has only followed a change of its dates comes last, since it needs no words.
    let mut sorted: Vec<_> = emails.iter().collect();
    sorted.sort_by_key(|email| {
        let is_urgent = matches!(email.about.topic, Topic::Held | Topic::Promoted);
        (!is_urgent, is_only_update(email), email.about.place.interval)
    });

    let mut by_summary = Vec::<Vec<Worded>>::new();
    let mut unworded = Vec::new();
    for (position, email) in sorted.iter().enumerate() {
        let worded = email.in_words();
        if sorted[..position].iter().any(|earlier| speaks_for(earlier, email)) {
            unworded.extend(worded.calendar);
            continue;
        }
        match by_summary.iter_mut().find(|same| same[0].summary == worded.summary) {
            Some(same) => same.push(worded),
            None => by_summary.push(vec![worded]),
        }
    }

    let mut sections: Vec<_> = by_summary.into_iter().map(|same| section(same, brand)).collect();
    if let Some(last) = sections.last_mut() {
        last.calendars.append(&mut unworded);
    }
    sections
}

fn is_only_update(email: &BookingEmail) -> bool {
    email.about.cause == Some(ChangeReason::SeriesUpdated)
}

/// Whether `first` says all that `other` would. The rows about a series cover all its dates, in
/// whichever calendar event they are.
fn speaks_for(first: &BookingEmail, other: &BookingEmail) -> bool {
    let news = |email: &BookingEmail| (email.about.topic.is_removal(), email.about.cause);
    first.about.series.is_some()
        && first.about.series == other.about.series
        && (is_only_update(other) || news(first) == news(other))
}

/// The section about one or more bookings with the same summary.
fn section(mut bookings: Vec<Worded>, brand: &Brand) -> Section {
    let common = take_common_rows(&mut bookings);
    let first = &bookings[0];

    let mut paragraphs = vec![first.summary.clone()];
    if !common.is_empty() {
        paragraphs.push(as_text(&common));
    }
    for booking in &bookings {
        paragraphs.push(as_text(&booking.rows));
        paragraphs.extend(booking.link.iter().map(|(label, url)| format!("{label}: {url}")));
    }

    let html = html! {
        p { (first.summary) }
        @if !common.is_empty() { (as_table(&common)) br; }
        @for booking in &bookings {
            (as_table(&booking.rows))
            @if let Some((label, url)) = &booking.link { (brand.button(url, label)) } @else { br; }
        }
    };

    Section {
        subject: first.subject.clone(),
        text: paragraphs.join("\n\n"),
        html,
        matters: bookings.len(),
        calendars: bookings.into_iter().filter_map(|booking| booking.calendar).collect(),
    }
}

/// Removes the rows that several bookings all have, such as their reason, and returns them.
fn take_common_rows(bookings: &mut [Worded]) -> Vec<Row> {
    let [first, others @ ..] = &*bookings else {
        return Vec::new();
    };
    let mut common = first.rows.clone();
    common.retain(|row| {
        row.may_be_common
            && !others.is_empty()
            && others.iter().all(|other| other.rows.contains(row))
    });

    for booking in bookings {
        booking.rows.retain(|row| !common.contains(row));
    }
    common
}

fn as_text(rows: &[Row]) -> String {
    let lines: Vec<_> = rows.iter().map(|row| format!("{}: {}", row.label, row.value)).collect();
    lines.join("\n")
}

fn as_table(rows: &[Row]) -> Html {
    html! {
        table role="presentation" {
            @for row in rows {
                tr {
                    td style="padding:2px 16px 2px 0;color:#52605a;vertical-align:top" {
                        (row.label)
                    }
                    td style="white-space:pre-line" { strong { (row.value) } }
                }
            }
        }
    }
}
