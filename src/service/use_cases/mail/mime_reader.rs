//! Reads the recipient, the subject and the plain text of a message from [`super::mime`].
//!
//! It knows only what that module writes, and is not for emails from elsewhere.

use std::fmt;

use base64::{Engine, prelude::BASE64_STANDARD};
use quoted_printable::ParseMode;

const WORD_START: &str = "=?utf-8?b?";
const WORD_END: &str = "?=";

/// The readable parts of an email. Its `Debug` shows nothing, because the text may hold a token.
pub struct EmailText {
    pub to: String,
    pub subject: String,
    /// A language tag, such as `en`.
    pub language: Option<String>,
    pub text: String,
}

impl fmt::Debug for EmailText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("EmailText")
    }
}

/// A message, or one part of it.
struct Part<'a> {
    /// One header a line.
    headers: String,
    body: &'a str,
}

impl<'a> Part<'a> {
    fn parse(text: &'a str) -> Option<Self> {
        let (headers, body) = text.split_once("\r\n\r\n")?;
        // A line that begins with a space continues the one before it.
        Some(Self { headers: headers.replace("\r\n ", " "), body })
    }

    fn header(&self, name: &str) -> Option<&str> {
        self.headers.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    /// `None` unless this part has several parts itself.
    fn first_part(&self) -> Option<Self> {
        let (_, rest) = self.header("Content-Type")?.split_once("boundary=\"")?;
        let (boundary, _) = rest.split_once('"')?;

        let (_, parts) = self.body.split_once(&format!("--{boundary}\r\n"))?;
        let (first, _) = parts.split_once(&format!("\r\n--{boundary}"))?;
        Self::parse(first)
    }

    fn decoded_body(&self) -> Option<String> {
        let bytes = match self.header("Content-Transfer-Encoding") {
            Some("base64") => BASE64_STANDARD.decode(self.body.replace("\r\n", "")).ok()?,
            Some("quoted-printable") => {
                quoted_printable::decode(self.body, ParseMode::Robust).ok()?
            }
            _ => self.body.into(),
        };
        Some(String::from_utf8(bytes).ok()?.replace("\r\n", "\n"))
    }
}

pub(super) fn read(message: &str) -> Option<EmailText> {
    let mut part = Part::parse(message)?;
    let to = part.header("To")?.to_owned();
    let subject = decoded_words(part.header("Subject")?);
    let language = part.header("Content-Language").map(str::to_owned);

    // The plain text comes first at every level.
    while let Some(first) = part.first_part() {
        part = first;
    }
    Some(EmailText { to, subject, language, text: part.decoded_body()? })
}

/// Decodes a header (RFC 2047). The space between two encoded words is no part of the text.
fn decoded_words(header: &str) -> String {
    let mut bytes = Vec::new();
    let mut follows_encoded = false;
    for (number, word) in header.split(' ').enumerate() {
        let encoded = word.strip_circumfix(WORD_START, WORD_END);
        let decoded = encoded.and_then(|encoded| BASE64_STANDARD.decode(encoded).ok());

        if number > 0 && !(follows_encoded && decoded.is_some()) {
            bytes.push(b' ');
        }
        follows_encoded = decoded.is_some();
        bytes.extend(decoded.unwrap_or_else(|| word.into()));
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::use_cases::mail::{Email, fixtures::password_reset, mime};

    proptest! {
        #[test]
        fn a_written_email_reads_the_same(
            subject in "[a-zé€Ж=?]{1,20}( {1,2}[a-zé€Ж]{1,20}){0,8}",
            text in "([a-z=]{1,120}\n|[a-z é]{0,90}\\.\n|[Жя ]{0,90}\\.\n){1,5}",
            has_calendar: bool,
        ) {
            let email = Email {
                subject,
                text,
                calendars: vec![("BEGIN:VCALENDAR\r\n".to_owned(), "REQUEST"); has_calendar.into()],
                ..password_reset("anna@example.com").render("https://mesto.example")
            };
            let from = "mesto@example.com".parse().expect("a sender");

            for message in [mime::message(&email, &from), mime::text_message(&email, &from)] {
                let file = String::from_utf8(message.expect("a message").formatted());
                let read = read(&file.expect("text")).expect("an email");
                prop_assert_eq!(&read.to, &email.to);
                prop_assert_eq!(&read.subject, &email.subject);
                prop_assert_eq!(read.text.trim_end(), email.text.trim_end());
            }
        }

        #[test]
        fn no_file_makes_it_panic(file in "(To: |Subject: |Content-Type: boundary=\"b\"|--b|\r\n|=\\?utf-8\\?b\\?|\\?=|.){0,40}") {
            drop(read(&file));
        }
    }
}
