//! Builds the MIME message (RFC 5322) of an email, with lettre.

use std::time::{Duration, UNIX_EPOCH};

use lettre::{
    Message,
    message::{
        Attachment, Body, Mailbox, MessageBuilder, MultiPart, SinglePart,
        header::{ContentTransferEncoding, ContentType, HeaderName, HeaderValue},
    },
};
use mesto_booking::mail::Trouble;

use super::{Email, SendError};

const MALFORMED: SendError = SendError::Rejected(Trouble::Malformed);

/// The whole email: text, HTML and its attachment.
pub(super) fn message(email: &Email, from: &Mailbox) -> Result<Message, SendError> {
    let mut body = MultiPart::alternative_plain_html(email.text.clone(), email.html.clone());
    if let Some((calendar, method)) = &email.calendar {
        let kind = format!("text/calendar; charset=utf-8; method={method}");
        let kind = ContentType::parse(&kind).map_err(|_| MALFORMED)?;
        let attached = Attachment::new("booking.ics".to_owned()).body(calendar.clone(), kind);
        body = MultiPart::mixed().multipart(body).singlepart(attached);
    }
    headers(email, from)?.multipart(body).map_err(|_| MALFORMED)
}

/// Only the text, as 8-bit UTF-8. Quoted-printable or Base64 would break a link for someone who reads the raw file.
pub(super) fn text_message(email: &Email, from: &Mailbox) -> Result<Message, SendError> {
    let text = email.text.replace('\n', "\r\n").into_bytes();
    let body = Body::dangerous_pre_encoded(text, ContentTransferEncoding::EightBit);
    headers(email, from)?
        .singlepart(SinglePart::plain(body))
        .map_err(|_| MALFORMED)
}

fn headers(email: &Email, from: &Mailbox) -> Result<MessageBuilder, SendError> {
    let header = |name, value: &str| {
        let name = HeaderName::new_from_ascii_str(name);
        HeaderValue::new(name, value.to_owned())
    };
    Ok(Message::builder()
        .from(from.clone())
        .to(email.to.parse().map_err(|_| MALFORMED)?)
        .subject(email.subject.clone())
        .message_id(Some(format!("<{}>", email.id)))
        .date(UNIX_EPOCH + Duration::from_millis(email.at.as_ms()))
        // Suppresses automatic replies (RFC 3834).
        .raw_header(header("Auto-Submitted", "auto-generated"))
        .raw_header(header("Content-Language", email.language)))
}
