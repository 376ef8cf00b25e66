//! Letters, and who takes them to people.
//!
//! A letter with a token cannot wait in the replicated state, where the token must not be; so it goes from the node that served
//! the request to that node's own postman. A [`Postman`] takes a letter at once or says that it has no room; it never makes a
//! request wait for a mail server. What becomes of a letter that was taken is its own business: [`super::spool`] lays it down
//! as a file, and who is not sent one asks for another.

use std::{collections::VecDeque, fmt};

use mesto_booking::{Instant, settings::Language, text::Email};
use parking_lot::Mutex;
use thiserror::Error;

use crate::accounts::sessions::Secret;

/// Where a page takes a token to set a new password with.
pub const PASSWORD_RESET_PATH: &str = "/password-reset";
/// Where a page takes a token that shows that an address is somebody's.
pub const EMAIL_VERIFICATION_PATH: &str = "/email-verification";

/// A letter to one person.
#[derive(Debug, Clone)]
pub struct Letter {
    /// To whom.
    pub to: Email,
    /// In which language.
    pub language: Language,
    /// What names this letter, however often it is handed over: visible ASCII, the part of a `Message-ID` before the `@`.
    pub message_id: String,
    /// When it was written, in milliseconds since 1970.
    pub at_ms: u64,
    /// What it says.
    pub message: Message,
}

/// What a letter says.
#[derive(Debug, Clone)]
pub enum Message {
    /// How to set a new password.
    PasswordReset {
        /// What the reader shows.
        token: Secret,
        /// Until when it is good.
        expires_at: Instant,
    },
    /// How to show that the address is the reader's.
    EmailVerification {
        /// What the reader shows.
        token: Secret,
        /// Until when it is good.
        expires_at: Instant,
    },
}

/// The postman has as much to carry as it can.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("too many letters wait to be taken away")]
pub struct NoRoom;

/// Takes letters to people.
pub trait Postman: Send + Sync + fmt::Debug + 'static {
    /// Takes a letter, without waiting for anything.
    ///
    /// # Errors
    /// [`NoRoom`], and the letter is lost.
    fn hand_over(&self, letter: Letter) -> Result<(), NoRoom>;

    /// Whether it would take a letter now.
    fn has_room(&self) -> bool;
}

/// A postman who keeps the last letters in memory, for tests.
#[derive(Debug)]
pub struct Pigeonhole {
    letters: Mutex<VecDeque<Letter>>,
    room: usize,
}

impl Pigeonhole {
    /// One with room for so many letters.
    #[must_use]
    pub fn new(room: usize) -> Self {
        Self {
            letters: Mutex::default(),
            room,
        }
    }

    /// Takes out the oldest letter.
    pub fn take(&self) -> Option<Letter> {
        self.letters.lock().pop_front()
    }

    /// Takes out the newest letter to this address, and throws away the older ones.
    pub fn take_newest_to(&self, address: &str) -> Option<Letter> {
        let mut letters = self.letters.lock();
        let newest = letters
            .iter()
            .rposition(|letter| letter.to.as_str() == address)?;
        let taken = letters.remove(newest);
        letters.retain(|letter| letter.to.as_str() != address);
        taken
    }
}

impl Postman for Pigeonhole {
    fn hand_over(&self, letter: Letter) -> Result<(), NoRoom> {
        let mut letters = self.letters.lock();
        if letters.len() >= self.room {
            return Err(NoRoom);
        }
        letters.push_back(letter);
        Ok(())
    }

    fn has_room(&self) -> bool {
        self.letters.lock().len() < self.room
    }
}

impl Letter {
    /// What stands above it.
    #[must_use]
    pub fn subject(&self) -> &'static str {
        match (&self.message, self.language) {
            (Message::PasswordReset { .. }, Language::English) => "Reset your Mesto password",
            (Message::PasswordReset { .. }, Language::Russian) => "Сброс пароля в Mesto",
            (Message::EmailVerification { .. }, Language::English) => "Verify your email for Mesto",
            (Message::EmailVerification { .. }, Language::Russian) => "Подтвердите почту для Mesto",
        }
    }

    /// What it says, as plain text. `public_url` is where people find the pages.
    #[must_use]
    pub fn text(&self, public_url: &str) -> String {
        let (token, path) = match &self.message {
            Message::PasswordReset { token, .. } => (token, PASSWORD_RESET_PATH),
            Message::EmailVerification { token, .. } => (token, EMAIL_VERIFICATION_PATH),
        };
        let token = token.reveal();
        let shown = format!("{}{path}?token={token}", public_url.trim_end_matches('/'));
        match (&self.message, self.language) {
            (Message::PasswordReset { .. }, Language::English) => format!(
                "We received a request to reset the password for your Mesto account. \
                 Use this link within 1 hour to choose a new password:\n\n{shown}\n\n\
                 If you did not request this, you can ignore this email. Your password will not change.\n"
            ),
            (Message::PasswordReset { .. }, Language::Russian) => format!(
                "Мы получили запрос на сброс пароля вашего аккаунта в Mesto. \
                 Задайте новый пароль по ссылке, она действует час:\n\n{shown}\n\n\
                 Если это были не вы, делать ничего не нужно: пароль останется прежним.\n"
            ),
            (Message::EmailVerification { .. }, Language::English) => format!(
                "Please verify the email address for your Mesto account. \
                 Use this link within 24 hours:\n\n{shown}\n\n\
                 If you do not have a Mesto account, you can ignore this email.\n"
            ),
            (Message::EmailVerification { .. }, Language::Russian) => format!(
                "Подтвердите, пожалуйста, адрес почты для вашего аккаунта в Mesto. \
                 Ссылка действует сутки:\n\n{shown}\n\n\
                 Если у вас нет аккаунта в Mesto, делать ничего не нужно.\n"
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn letter() -> Letter {
        Letter {
            to: "anna@example.com".parse().expect("an address"),
            language: Language::English,
            message_id: "0a1b".to_owned(),
            at_ms: 0,
            message: Message::PasswordReset {
                token: Secret::new("s3cret".to_owned()),
                expires_at: Instant::EPOCH,
            },
        }
    }

    #[test]
    fn a_letter_hides_its_token_from_logs_and_tells_it_its_reader() {
        let letter = letter();
        assert!(!format!("{letter:?}").contains("s3cret"));
        let linked = letter.text("https://mesto.example/");
        assert!(
            linked.contains("\nhttps://mesto.example/password-reset?token=s3cret\n"),
            "{linked}"
        );
    }

    #[test]
    fn a_full_pigeonhole_takes_no_more() {
        let hole = Pigeonhole::new(1);
        assert!(hole.has_room());
        assert_eq!(hole.hand_over(letter()), Ok(()));
        assert!(!hole.has_room());
        assert_eq!(hole.hand_over(letter()), Err(NoRoom));
        assert!(hole.take().is_some() && hole.take().is_none());
    }

    #[test]
    fn one_finds_the_newest_letter_to_oneself() {
        let hole = Pigeonhole::new(4);
        for (to, message_id) in [("anna", "1"), ("boris", "2"), ("anna", "3")] {
            let to = format!("{to}@example.com").parse().expect("an address");
            let message_id = message_id.to_owned();
            let sent = Letter {
                to,
                message_id,
                ..letter()
            };
            assert_eq!(hole.hand_over(sent), Ok(()));
        }
        let found = |address| hole.take_newest_to(address).map(|letter| letter.message_id);
        assert_eq!(found("anna@example.com"), Some("3".to_owned()));
        assert_eq!(found("anna@example.com"), None);
        assert_eq!(
            hole.take().map(|letter| letter.message_id),
            Some("2".to_owned())
        );
    }
}
