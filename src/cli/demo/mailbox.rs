//! Reads the emails that nodes on this machine write to files.
//!
//! The demo needs them because a request from the public is confirmed by an emailed token.

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use mesto_service::use_cases::mail::mark_as_example;

use super::ADMIN;

/// How long a node may take to write an email. A node that has a mail server never writes one.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const CONFIRM_LINK: &str = "/requests/confirm?token=";

/// The nodes' folders for emails with a token.
#[derive(Debug)]
pub struct Mailbox {
    folders: Vec<PathBuf>,
}

impl Mailbox {
    /// `None` unless this process can read the folder of every node, since any node may get a
    /// request.
    pub fn of(folders: Vec<PathBuf>) -> Option<Self> {
        let is_readable = folders.iter().all(|path| fs::read_dir(path).is_ok());
        is_readable.then_some(Self { folders })
    }

    /// Lets the example's administrator read the emails in the browser.
    pub fn show_in_browser(&self) -> io::Result<()> {
        self.folders.iter().try_for_each(|folder| mark_as_example(folder, ADMIN.0))
    }

    /// The files of all emails so far.
    pub(super) fn emails(&self) -> BTreeSet<PathBuf> {
        let entries = self.folders.iter().flat_map(fs::read_dir).flatten();
        let paths = entries.flatten().map(|entry| entry.path());
        paths.filter(|path| path.extension().is_some_and(|extension| extension == "eml")).collect()
    }

    /// Waits for an email to `address` that is not among the `earlier` ones, and returns the token
    /// that confirms its request.
    pub(super) async fn request_token(
        &self,
        address: &str,
        earlier: &BTreeSet<PathBuf>,
    ) -> Option<String> {
        let deadline = Instant::now() + DELIVERY_TIMEOUT;
        loop {
            let emails = self.emails();
            let mut texts = emails.difference(earlier).flat_map(fs::read_to_string);
            let token = texts.find_map(|text| token_in(&text, address));
            if token.is_some() || Instant::now() >= deadline {
                return token;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

fn token_in(email: &str, address: &str) -> Option<String> {
    let recipient = email.lines().find_map(|line| line.strip_prefix("To: "))?;
    let (_, rest) = email.split_once(CONFIRM_LINK)?;
    let token = rest.split_whitespace().next()?;
    (recipient == address).then(|| token.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_request_of_the_given_address_is_confirmed() {
        let email =
            |link: &str| format!("To: ida@a.example\r\n\r\nhttp://node{link}a-b\r\nBye\r\n");
        let request = email(CONFIRM_LINK);
        assert_eq!(token_in(&request, "ida@a.example").as_deref(), Some("a-b"));
        assert_eq!(token_in(&request, "da@a.example"), None);
        assert_eq!(token_in(&email("/reset?token="), "ida@a.example"), None);
    }
}
