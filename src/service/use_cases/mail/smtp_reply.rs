//! Classifies a mail server's refusal: is it about this email, or may it be about all of them?
//!
//! Only a reply that clearly names the mailbox is taken as final. Servers give the same `554 5.7.1`
//! to one recipient and to a client that may not relay at all, so every other reply is
//! inconclusive, and [`MailHealth`](super::health::MailHealth) decides by what happens to other
//! emails.

use mesto_booking::model::{MailFailure, NO_REPLY, OutageCause, OutageReason};

use super::SendError;

/// How servers without enhanced codes say that a mailbox does not exist.
const NO_MAILBOX: [&str; 5] =
    ["no such user", "no such mailbox", "no such recipient", "unknown user", "user unknown"];
/// Enhanced codes about the sender or its account, from RFC 3463, Gmail and Exchange.
const ACCOUNT_CODES: [(u16, u16); 5] = [(1, 7), (1, 8), (4, 5), (2, 252), (7, 60)];
/// The same in words.
const ACCOUNT_WORDS: [&str; 6] = [
    "sender address rejected",
    "client host rejected",
    "helo command rejected",
    "throttl",
    "sending limit",
    "sending quota",
];

/// One of Microsoft 365's refusals of any password.
struct PasswordRetired {
    /// An outage stores one number, and older builds must read it. The reply code would look like a
    /// wrong password, so these outages store the digits of the enhanced code, which no reply code
    /// can equal.
    stored_code: u16,
    reply_code: u16,
    advice: &'static str,
}

const PASSWORD_RETIRED: [PasswordRetired; 2] = [
    PasswordRetired {
        stored_code: 5_730,
        reply_code: 550,
        advice: "Microsoft 365 no longer accepts a password (550 5.7.30, basic authentication is \
                 retired); set up XOAUTH2 with mail.smtp_oauth_token_url, \
                 mail.smtp_oauth_client_id and mail.smtp_oauth_client_secret",
    },
    PasswordRetired {
        stored_code: 57_139,
        reply_code: 535,
        advice: "Microsoft 365 accepts no password for this mailbox (535 5.7.139, basic \
                 authentication or SMTP AUTH is turned off); set up XOAUTH2 with \
                 mail.smtp_oauth_token_url, mail.smtp_oauth_client_id and \
                 mail.smtp_oauth_client_secret",
    },
];

impl PasswordRetired {
    /// The refusal that an outage stands for, if it is one of these.
    fn of(reason: OutageReason) -> Option<&'static Self> {
        PASSWORD_RETIRED.iter().find(|retired| retired.stored_code == reason.code)
    }
}

/// The outage, if a reply says that passwords are not accepted at all. `text` is the reply after
/// its code.
pub(super) fn password_retired(code: u16, text: &str) -> Option<OutageReason> {
    let retired = match (code / 100, enhanced_code(code, text)?) {
        (5, (7, 30)) => &PASSWORD_RETIRED[0],
        // The same code is also returned for a password that is merely wrong.
        (5, (7, 139)) if !text.contains("credentials were incorrect") => &PASSWORD_RETIRED[1],
        _ => return None,
    };
    Some(OutageReason { cause: OutageCause::Login, code: retired.stored_code })
}

/// The mail server's reply code in an outage, if it gave one. Show this, not the stored `code`.
pub fn outage_reply_code(reason: OutageReason) -> Option<u16> {
    let code = PasswordRetired::of(reason).map_or(reason.code, |retired| retired.reply_code);
    (code != NO_REPLY).then_some(code)
}

/// An explanation with a remedy, for an outage whose cause and code would mislead: Microsoft 365
/// takes no password. It may be logged.
pub fn outage_advice(reason: OutageReason) -> Option<&'static str> {
    PasswordRetired::of(reason).map(|retired| retired.advice)
}

/// The item that the server refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RefusedItem {
    Recipient,
    Message,
}

/// Decides whom a refusal blames. `text` is the reply after its code.
pub(super) fn classify(refused: RefusedItem, code: u16, text: &str) -> SendError {
    let enhanced = enhanced_code(code, text);
    let text = text.to_lowercase();

    // A reply often repeats the address, which may hold any word or number.
    let words = Vec::from_iter(text.split(' ').filter(|word| !word.contains('@'))).join(" ");
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| words.contains(phrase));

    let blames_account = matches!(code, 530 | 534 | 535 | 538)
        || enhanced.is_some_and(|enhanced| ACCOUNT_CODES.contains(&enhanced))
        || says(&ACCOUNT_WORDS);

    let is_recipient = refused == RefusedItem::Recipient;
    let is_permanent = code >= 500;
    let blames_mailbox = match enhanced {
        // A temporary failure to find a domain may be that of the server's resolver.
        Some((1, 1..=4 | 6 | 10)) => is_permanent,
        // After the message, Exchange says this of the sender's mailbox.
        Some((2, 0..=2)) => is_recipient,
        Some(_) => false,
        None => is_recipient && is_permanent && says(&NO_MAILBOX) && !says(&["sender"]),
    };

    if blames_account || !blames_mailbox {
        SendError::Inconclusive { code, blames_account }
    } else if is_permanent {
        SendError::Rejected(MailFailure::Refused { code })
    } else {
        SendError::Rejected(MailFailure::Postponed { code })
    }
}

/// The subject and detail of the enhanced status code. By RFC 2034 it is the first word, and its
/// class is that of the reply.
fn enhanced_code(code: u16, text: &str) -> Option<(u16, u16)> {
    let word = text.split_whitespace().next()?;
    let numbers: Option<Vec<u16>> = word.split('.').map(|part| part.parse().ok()).collect();
    match numbers?[..] {
        [class, subject, detail] if class == code / 100 => Some((subject, detail)),
        _ => None,
    }
}
