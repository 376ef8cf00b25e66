//! The mailer: carries away what the ledger demands, on the node that leads.
//!
//! ```text
//! barrier ─ look: cursor, letters ─ carry them ─ propose the cursor's new place ─ again
//! ```
//!
//! Every letter goes at least once: the cursor moves on only after the letters before it have gone, or are written down as
//! stuck. In ordinary failovers it goes once: a node that is stopped finishes its batch first, and a new leader lets a moment
//! pass in which what the old one has done can still be decided. What is left is a leader that dies after a letter went and
//! before that was decided: at most one batch, `BATCH_LETTERS`, may go twice then, under the same `Message-ID`, by which mail
//! programs know them for the same. The other order, deciding before carrying, would lose letters in that moment instead, and
//! nobody would know.
//!
//! When the carrier itself is down nothing is written anywhere: the ledger waits as it is, and the mailer tries again after a
//! time that doubles up to `OUTAGE_MAX`.

use std::{sync::Arc, time::Duration};

use mesto_booking::{
    ids::index_of,
    mail::{Tried, Trouble},
};
use tokio::{sync::watch, time::Instant};

use super::{
    Carrier, Undelivered,
    outbox::{Again, Letter, retry_in_ms},
    render,
};
use crate::{Context, Failure, Service, entropy::random};

/// The most letters that go before that is decided.
const BATCH_LETTERS: usize = 16;
/// The most records that are looked at for them.
const BATCH_RECORDS: usize = 256;
/// The longest that a batch goes on carrying.
const BATCH_TIME: Duration = Duration::from_secs(2);
/// How many records that demand nothing are passed before that is worth an entry of the log.
const QUIET_RECORDS: u64 = 4_096;
/// How long a new leader waits for what the old one has done.
const TAKEOVER: Duration = Duration::from_secs(1);
/// How often a node looks whether it leads, and whether a stuck letter's time has come.
const LOOK: Duration = Duration::from_millis(500);
/// The least time between two looks, however much is booked.
const PAUSE: Duration = Duration::from_millis(50);
/// How long to wait after the carrier was first found down.
const OUTAGE_MIN: Duration = Duration::from_secs(1);
/// How long at most.
const OUTAGE_MAX: Duration = Duration::from_secs(300);

/// Carries away what the ledger demands.
pub struct Mailer {
    /// The node's service.
    pub service: Arc<Service>,
    /// Who carries.
    pub carrier: Arc<dyn Carrier>,
    /// From which address letters come.
    pub sender: String,
    /// How many letters go in a second at most.
    pub emails_per_second: u32,
}

/// What a turn came to.
enum Turn {
    /// There may be more at once, after so many letters.
    Carried(usize),
    /// Nothing is to be done now.
    Idle,
    /// Nothing can be carried now.
    Outage(&'static str),
}

impl Mailer {
    /// Goes on until told to stop; what is under way then is finished first.
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let mut applied = self.service.replica().applied();
        let (mut leading_since, mut looked, mut outage) = (None::<Instant>, 0, OUTAGE_MIN);
        while !*stop.borrow() {
            let mut wait = LOOK;
            if self.service.replica().leads() {
                let since = *leading_since.get_or_insert_with(|| {
                    looked = 0;
                    Instant::now()
                });
                if since.elapsed() >= TAKEOVER {
                    match self.turn(&mut looked).await {
                        Ok(Turn::Carried(letters)) => {
                            outage = OUTAGE_MIN;
                            wait = self.pace(letters);
                        }
                        Ok(Turn::Idle) => {
                            let woken = tokio::select! {
                                changed = applied.changed() => changed.is_ok(),
                                stopped = stop.changed() => stopped.is_ok(),
                                () = tokio::time::sleep(LOOK) => true,
                            };
                            if !woken {
                                return;
                            }
                            wait = PAUSE;
                        }
                        Ok(Turn::Outage(why)) => {
                            tracing::warn!(why, "mail waits");
                            wait = outage;
                            outage = (outage * 2).min(OUTAGE_MAX);
                        }
                        // Leadership has gone, or the cluster is busy: the next look tells.
                        Err(failure) => tracing::debug!(?failure, "no letters were worked off"),
                    }
                }
            } else {
                leading_since = None;
            }
            tokio::select! {
                () = tokio::time::sleep(wait) => {}
                // Whoever could tell to stop is gone.
                stopped = stop.changed() => if stopped.is_err() { return },
            }
        }
    }

    /// How long so many letters are to take.
    fn pace(&self, letters: usize) -> Duration {
        let letters = u32::try_from(letters).unwrap_or(u32::MAX);
        PAUSE.max(Duration::from_secs(1) * letters / self.emails_per_second.max(1))
    }

    async fn turn(&self, looked: &mut u64) -> Result<Turn, Failure> {
        let deadline = Duration::from_millis(self.service.limits().read_ms);
        // What another leader has decided must be in what is looked at.
        self.service.replica().read_barrier(deadline).await?;
        let bounds = (BATCH_RECORDS, BATCH_LETTERS);
        let batch = self.service.mail_batch(&self.sender, *looked, bounds)?;
        let (began, mut carried, mut outage) = (Instant::now(), 0, None);
        let (mut to, mut stuck) = (batch.to, Vec::new());
        for letter in &batch.new {
            if began.elapsed() > BATCH_TIME {
                to = letter.id.number();
                break;
            }
            match self.carry(letter).await {
                Ok(()) => carried += 1,
                Err(Undelivered::Letter(trouble)) => {
                    carried += 1;
                    stuck.push(self.tried(letter.id, Some(trouble), 0));
                }
                Err(Undelivered::Carrier(why)) => {
                    to = letter.id.number();
                    outage = Some(why);
                    break;
                }
            }
        }
        let context = Context::new("mailer");
        let passed = index_of(to).saturating_sub(index_of(batch.from));
        if carried > 0 || passed >= QUIET_RECORDS {
            let advanced = self
                .service
                .advance_mail(&context, batch.from, to, stuck)
                .await?;
            self.service
                .replica()
                .wait_applied(advanced.index, deadline)
                .await?;
            if advanced.value != to {
                // An earlier try of this node or another, of which nobody knew, came first. What was just found out about
                // letters behind its cursor is written down nowhere, so they are tried again.
                *looked = 0;
                return Ok(Turn::Carried(carried));
            }
        }
        *looked = to;
        if outage.is_none() {
            (carried, outage) = self.again(&context, batch.again, carried).await?;
        }
        Ok(match outage {
            Some(why) => Turn::Outage(why),
            None if carried > 0 || batch.more => Turn::Carried(carried),
            None => Turn::Idle,
        })
    }

    /// Tries stuck letters again.
    async fn again(
        &self,
        context: &Context,
        letters: Vec<Again>,
        mut carried: usize,
    ) -> Result<(usize, Option<&'static str>), Failure> {
        let (mut settled, mut outage) = (Vec::new(), None);
        for Again {
            id,
            attempts,
            letter,
        } in letters
        {
            let result = match &letter {
                Some(letter) => self.carry(letter).await,
                None => Ok(()),
            };
            let trouble = match result {
                Ok(()) => None,
                Err(Undelivered::Letter(trouble)) => Some(trouble),
                Err(Undelivered::Carrier(why)) => {
                    outage = Some(why);
                    break;
                }
            };
            carried += 1;
            settled.push(self.tried(id, trouble, attempts));
        }
        if !settled.is_empty() {
            let index = self.service.settle_emails(context, settled).await?;
            let deadline = Duration::from_millis(self.service.limits().read_ms);
            self.service.replica().wait_applied(index, deadline).await?;
        }
        Ok((carried, outage))
    }

    async fn carry(&self, letter: &Letter) -> Result<(), Undelivered> {
        if !self.service.may_write(letter) {
            tracing::info!(letter = %letter.id, user = %letter.user, "too many letters to an address that nobody has verified; this one does not go");
            return Ok(());
        }
        let mail = render(&letter.occasion);
        let result = self.carrier.carry(&mail).await;
        match &result {
            Ok(()) => tracing::debug!(letter = %letter.id, user = %letter.user, "a letter went"),
            Err(error) => {
                tracing::info!(letter = %letter.id, user = %letter.user, %error, "a letter did not go");
            }
        }
        result
    }

    fn tried(
        &self,
        letter: mesto_booking::ids::EmailId,
        trouble: Option<Trouble>,
        attempts: u16,
    ) -> Tried {
        let [chance] = random::<1>(self.service.entropy());
        Tried {
            letter,
            trouble,
            retry_in_ms: retry_in_ms(attempts, chance),
        }
    }
}
