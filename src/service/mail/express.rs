//! A postman who carries letters with a token at once, by a [`Carrier`], and forgets them.
//!
//! A token must not be written down anywhere, so these letters are not in the ledger: a bounded number waits in this node's
//! memory, each is tried a few times, and whoever is not sent one asks for another. Those that are to be tried again rest
//! beside the queue, so that a letter that is not taken holds up nobody else's.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use futures_util::{StreamExt, stream::FuturesUnordered};
use mesto_booking::{Instant, settings::Language};
use tokio::sync::mpsc;

use super::{
    Carrier, Mail, Undelivered,
    postman::{Letter, NoRoom, Postman},
};
use crate::limits::LETTERS_WAITING_MAX;

/// How often a letter is tried.
const TRIES: u32 = 5;
/// How long to wait after the first try; each next wait is three times as long.
const FIRST_WAIT: Duration = Duration::from_secs(2);
/// The most letters that rest at once before they are tried again; what comes on top is lost.
const RESTING_MAX: usize = 256;

/// A postman who carries letters at once.
#[derive(Debug)]
pub struct Express {
    letters: mpsc::Sender<Letter>,
    waiting: Arc<AtomicUsize>,
}

/// A postman who takes nothing, where no mail is to be sent.
#[derive(Debug, Clone, Copy)]
pub struct Nobody;

impl Express {
    /// Starts the task that carries; it ends when the postman is dropped.
    #[must_use]
    pub fn start(carrier: Arc<dyn Carrier>, public_url: String) -> Self {
        let (letters, mut taken) = mpsc::channel::<Letter>(LETTERS_WAITING_MAX);
        let waiting = Arc::new(AtomicUsize::new(0));
        let left = Arc::clone(&waiting);
        tokio::spawn(async move {
            let mut resting = FuturesUnordered::new();
            loop {
                let (mail, tried) = tokio::select! {
                    // A letter that was never tried goes before those that were.
                    biased;
                    letter = taken.recv() => {
                        let Some(letter) = letter else { return };
                        left.fetch_sub(1, Ordering::Relaxed);
                        (written(&letter, &public_url), 1)
                    }
                    Some(again) = resting.next() => again,
                };
                if is_settled(carrier.as_ref(), &mail, tried).await || tried == TRIES {
                    continue;
                }
                if resting.len() < RESTING_MAX {
                    resting.push(async move {
                        tokio::time::sleep(FIRST_WAIT * 3_u32.pow(tried - 1)).await;
                        (mail, tried + 1)
                    });
                } else {
                    tracing::warn!(
                        "a letter with a token was lost, since too many are to be tried again"
                    );
                }
            }
        });
        Self { letters, waiting }
    }
}

impl Postman for Express {
    fn hand_over(&self, letter: Letter) -> Result<(), NoRoom> {
        self.waiting.fetch_add(1, Ordering::Relaxed);
        self.letters.try_send(letter).map_err(|_| {
            self.waiting.fetch_sub(1, Ordering::Relaxed);
            NoRoom
        })
    }

    fn has_room(&self) -> bool {
        self.waiting.load(Ordering::Relaxed) < LETTERS_WAITING_MAX
    }
}

impl Postman for Nobody {
    fn hand_over(&self, _letter: Letter) -> Result<(), NoRoom> {
        Err(NoRoom)
    }

    fn has_room(&self) -> bool {
        false
    }
}

/// Tries a letter; says whether it went, or will never go.
async fn is_settled(carrier: &dyn Carrier, mail: &Mail, tried: u32) -> bool {
    match carrier.carry(mail).await {
        Ok(()) => true,
        Err(Undelivered::Letter(trouble)) if trouble.is_final() => {
            tracing::info!(?trouble, "a letter with a token was not taken");
            true
        }
        Err(error) => {
            tracing::warn!(%error, tried, "a letter with a token did not go");
            false
        }
    }
}

fn written(letter: &Letter, public_url: &str) -> Mail {
    let text = letter.text(public_url);
    let html = maud::html! { pre style="font-family:sans-serif;white-space:pre-wrap" { (text) } };
    Mail {
        id: format!("{}@mesto", letter.message_id),
        to: letter.to.to_string(),
        language: match letter.language {
            Language::English => "en",
            Language::Russian => "ru",
        },
        subject: letter.subject().to_owned(),
        html: html.into_string(),
        text,
        calendar: None,
        at: Instant::from_ms(letter.at_ms),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{accounts::sessions::Secret, mail::postman::Message};
    use futures_util::{FutureExt, future::BoxFuture};
    use mesto_booking::mail::Trouble;
    use parking_lot::Mutex;

    /// Fails a few times, then takes letters.
    #[derive(Debug)]
    struct Shaky {
        failures: Mutex<Vec<Undelivered>>,
        taken: Mutex<Vec<Mail>>,
        tries: AtomicUsize,
    }

    impl Carrier for Shaky {
        fn carry<'a>(&'a self, mail: &'a Mail) -> BoxFuture<'a, Result<(), Undelivered>> {
            async move {
                self.tries.fetch_add(1, Ordering::Relaxed);
                if let Some(failure) = self.failures.lock().pop() {
                    return Err(failure);
                }
                self.taken.lock().push(mail.clone());
                Ok(())
            }
            .boxed()
        }
    }

    fn letter(to: &str) -> Letter {
        Letter {
            to: to.parse().expect("an address"),
            language: Language::Russian,
            message_id: "id1".to_owned(),
            at_ms: 1_772_433_000_000,
            message: Message::PasswordReset {
                token: Secret::new("s3cret".to_owned()),
                expires_at: Instant::EPOCH,
            },
        }
    }

    fn shaky(failures: Vec<Undelivered>) -> (Arc<Shaky>, Express) {
        let carrier = Arc::new(Shaky {
            failures: Mutex::new(failures),
            taken: Mutex::default(),
            tries: AtomicUsize::new(0),
        });
        let postman = Express::start(Arc::clone(&carrier) as _, "http://localhost".to_owned());
        (carrier, postman)
    }

    async fn after(failures: Vec<Undelivered>) -> (usize, Vec<Mail>) {
        let (carrier, postman) = shaky(failures);
        postman.hand_over(letter("anna@example.com")).expect("room");
        tokio::time::sleep(Duration::from_secs(600)).await;
        let taken = carrier.taken.lock().clone();
        (carrier.tries.load(Ordering::Relaxed), taken)
    }

    #[tokio::test(start_paused = true)]
    async fn a_letter_is_tried_again_until_it_goes_but_not_for_ever() {
        let down = Undelivered::Carrier("down");
        let (tries, taken) = after(vec![down, down]).await;
        assert_eq!((tries, taken.len()), (3, 1));
        assert!(taken[0].text.contains("s3cret") && taken[0].id == "id1@mesto");
        let (tries, taken) = after(vec![down; 9]).await;
        assert_eq!((tries, taken.len()), (5, 0));
        let refused = Undelivered::Letter(Trouble::Refused { code: 550 });
        let (tries, taken) = after(vec![refused]).await;
        assert_eq!((tries, taken.len()), (1, 0));
    }

    #[tokio::test(start_paused = true)]
    async fn a_letter_that_is_put_off_holds_up_nobody_elses() {
        let later = Undelivered::Letter(Trouble::Postponed { code: 451 });
        let (carrier, postman) = shaky(vec![later]);
        for to in ["busy@example.com", "anna@example.com"] {
            postman.hand_over(letter(to)).expect("room");
        }
        let gone = || {
            let taken = carrier.taken.lock();
            taken.iter().map(|mail| mail.to.clone()).collect::<Vec<_>>()
        };
        tokio::time::sleep(FIRST_WAIT / 2).await;
        assert_eq!(gone(), ["anna@example.com"]);
        tokio::time::sleep(FIRST_WAIT).await;
        assert_eq!(gone(), ["anna@example.com", "busy@example.com"]);
    }
}
