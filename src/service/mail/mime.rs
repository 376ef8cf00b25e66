//! A letter in the form in which mail servers take it (RFC 5322, MIME).

use std::time::{Duration, UNIX_EPOCH};

use lettre::{
    Message,
    message::{
        Attachment, Mailbox, MultiPart, SinglePart,
        header::{ContentType, HeaderName, HeaderValue},
    },
};
use mesto_booking::mail::Trouble;

use super::{Mail, Undelivered};

/// The letter as a message from this sender.
///
/// # Errors
/// Where the address is of no use to mail programs.
pub(super) fn message(mail: &Mail, from: &Mailbox) -> Result<Message, Undelivered> {
    let malformed = Undelivered::Letter(Trouble::Malformed);
    let to: Mailbox = mail.to.parse().map_err(|_| malformed)?;
    let date = UNIX_EPOCH + Duration::from_millis(mail.at.as_ms());
    let readable = MultiPart::alternative()
        .singlepart(SinglePart::plain(mail.text.clone()))
        .singlepart(SinglePart::html(mail.html.clone()));
    let body = match &mail.calendar {
        None => readable,
        Some((calendar, method)) => {
            let kind = format!("text/calendar; charset=utf-8; method={method}");
            let kind = ContentType::parse(&kind).map_err(|_| malformed)?;
            let attached = Attachment::new("booking.ics".to_owned()).body(calendar.clone(), kind);
            MultiPart::mixed().multipart(readable).singlepart(attached)
        }
    };
    let header = |name, value: &str| {
        let name = HeaderName::new_from_ascii_str(name);
        HeaderValue::new(name, value.to_owned())
    };
    Message::builder()
        .from(from.clone())
        .to(to)
        .subject(mail.subject.clone())
        .message_id(Some(format!("<{}>", mail.id)))
        .date(date)
        // Nobody wants an answer of a machine to a machine (RFC 3834).
        .raw_header(header("Auto-Submitted", "auto-generated"))
        .raw_header(header("Content-Language", mail.language))
        .multipart(body)
        .map_err(|_| malformed)
}
