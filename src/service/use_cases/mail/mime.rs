//! Builds the MIME message (RFC 5322) of an email, with lettre.

use std::time::{Duration, UNIX_EPOCH};

use base64::{Engine, prelude::BASE64_STANDARD};
use lettre::{
    Message,
    message::{
        Attachment, Body, Mailbox, MessageBuilder, MultiPart, SinglePart,
        header::{ContentTransferEncoding, ContentType, HeaderName, HeaderValue},
    },
};
use mesto_booking::model::MailFailure;

use super::{Email, SendError, brand::LOGO_ID};

const MALFORMED: SendError = SendError::Rejected(MailFailure::Malformed);

/// The most bytes of text in one encoded word, so that a line with it has at most 76 characters
/// (RFC 2047).
const ENCODED_WORD_BYTES: usize = 39;

/// The whole email: text, HTML with the logo, and its calendar events.
///
/// Outlook acts on an event only if it is an alternative to the text (RFC 6047). Other programs
/// want a file, so it is attached too, under a type that keeps it from being shown twice. An
/// email has one such alternative, so further events are only attached.
pub(super) fn message(email: &Email, from: &Mailbox) -> Result<Message, SendError> {
    let kind = |text: &str| ContentType::parse(text).map_err(|_| MALFORMED);

    let text = MultiPart::alternative().singlepart(SinglePart::plain(email.text.clone()));
    let html = SinglePart::html(email.html.clone());
    let mut body = match &email.logo {
        None => text.singlepart(html),
        Some(logo) => {
            let logo = Attachment::new_inline(LOGO_ID.to_owned())
                .body(logo.bytes.to_vec(), kind(logo.info.format.media_type())?);
            text.multipart(MultiPart::related().singlepart(html).singlepart(logo))
        }
    };

    let itip = |method| kind(&format!("text/calendar; charset=utf-8; method={method}"));
    if let [(calendar, method), further @ ..] = &email.calendars[..] {
        let invitation = SinglePart::builder().header(itip(method)?).body(calendar.clone());
        let file = Attachment::new("booking.ics".to_owned())
            .body(calendar.clone(), kind("application/ics")?);
        body = MultiPart::mixed().multipart(body.singlepart(invitation)).singlepart(file);

        for ((calendar, method), number) in further.iter().zip(2..) {
            let file = Attachment::new(format!("booking-{number}.ics"));
            body = body.singlepart(file.body(calendar.clone(), itip(method)?));
        }
    }

    headers(email, from)?.multipart(body).map_err(|_| MALFORMED)
}

/// Only the text, as 8-bit UTF-8. Quoted-printable or Base64 would break a link for someone who
/// reads the raw file.
pub(super) fn text_message(email: &Email, from: &Mailbox) -> Result<Message, SendError> {
    let text = email.text.replace('\n', "\r\n").into_bytes();
    let body = Body::dangerous_pre_encoded(text, ContentTransferEncoding::EightBit);
    headers(email, from)?.singlepart(SinglePart::plain(body)).map_err(|_| MALFORMED)
}

fn headers(email: &Email, from: &Mailbox) -> Result<MessageBuilder, SendError> {
    let header = |name, value: &str| {
        let name = HeaderName::new_from_ascii_str(name);
        HeaderValue::new(name, value.to_owned())
    };

    let mut builder = Message::builder();
    if let Some(address) = email.reply_to.as_ref().and_then(|address| address.parse().ok()) {
        builder = builder.reply_to(address);
    }
    if let Some(url) = &email.unsubscribe {
        builder = builder.raw_header(header("List-Unsubscribe", &format!("<{url}>")));
        builder = builder.raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
    }

    Ok(builder
        .from(from.clone())
        .to(email.to.parse().map_err(|_| MALFORMED)?)
        .raw_header(subject(&email.subject))
        .message_id(Some(format!("<{}>", email.id)))
        .date(UNIX_EPOCH + Duration::from_millis(email.at.as_ms()))
        // Suppresses automatic replies (RFC 3834).
        .raw_header(header("Auto-Submitted", "auto-generated"))
        .raw_header(header("Content-Language", email.language)))
}

/// lettre encodes only the words that are not ASCII. A reader would then decode text that looks
/// like an encoded word, and drop the spaces between two encoded words, so such a subject is
/// encoded as a whole.
fn subject(text: &str) -> HeaderValue {
    let name = HeaderName::new_from_ascii_str("Subject");
    if !text.contains("=?") && !text.contains("  ") && !text.contains(char::is_control) {
        return HeaderValue::new(name, text.to_owned());
    }

    let mut words = Vec::new();
    let mut rest = text;
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.floor_char_boundary(ENCODED_WORD_BYTES));
        words.push(format!("=?utf-8?b?{}?=", BASE64_STANDARD.encode(word)));
        rest = after;
    }

    HeaderValue::dangerous_new_pre_encoded(name, text.to_owned(), words.join("\r\n "))
}
