//! Reads the emails that are due: new ones from the ledger, and retries from the outbox.

use std::collections::BTreeMap;

use mesto_booking::model::{FailedEmail, MAX_AGE_MS, MAX_REPORTED};
use mesto_booking::query;
use mesto_booking::values::EmailId;

use tokio::task::yield_now;

use super::backlog::Backlog;
use crate::shared::{Failure, ReadView};
use crate::use_cases::mail::plan::{Delivery, plan};
use crate::use_cases::{Content, Item, Service};

/// The most ledger records of one read, during which `apply` waits.
const PAGE_RECORDS: usize = 256;
/// The most reads for one batch.
const BATCH_PAGES: usize = 128;

/// The next emails after the cursor.
#[derive(Debug)]
pub(super) struct DueEmails {
    /// The current cursor.
    pub(super) from: u64,
    /// The cursor after the emails are sent.
    pub(super) to: u64,
    /// Whether the ledger has records after `to`.
    pub(super) more: bool,
    /// Whether the record at `to` is a change that waits for the next one.
    pub(super) is_held: bool,
    /// In the order of the ledger; as many as one proposal can report.
    pub(super) new: Vec<Delivery>,
    /// The emails that could not even be planned. They count towards the same limit.
    pub(super) broken: Vec<EmailId>,
    /// How many emails were left out for their age.
    pub(super) too_old: usize,
}

/// A failed email whose retry is due.
#[derive(Debug)]
pub(super) struct Retry {
    pub(super) id: EmailId,
    /// `None` if the email is no longer needed.
    pub(super) email: Option<Delivery>,
}

impl Service {
    /// The next emails after the cursor, or after `looked`, up to which an earlier batch found
    /// nothing to send. It leaves out those that a later email overtakes.
    pub(super) async fn mail_batch(
        &self,
        backlog: &mut Backlog,
        looked: u64,
        of_any_age: bool,
    ) -> Result<DueEmails, Failure> {
        let from = self.mail_outbox()?.cursor;
        let mut batch = DueEmails {
            from,
            to: from.max(looked),
            more: false,
            is_held: false,
            new: Vec::new(),
            broken: Vec::new(),
            too_old: 0,
        };

        let has_read_all = self.look_ahead(backlog, from).await?;

        let mut successors = BTreeMap::new();
        for _ in 0..BATCH_PAGES {
            let has_read_page = self
                .read_local(|view| {
                    batch.read_page(self, view, backlog, &mut successors, of_any_age)
                })?
                .value;
            // An email does not wait for the reading of further pages.
            if !has_read_page || !batch.new.is_empty() {
                break;
            }
            yield_now().await;
        }

        batch.more = batch.to < backlog.end || !has_read_all;
        Ok(batch)
    }

    /// Adds the ledger's new records to the backlog. Returns whether it has reached the ledger's
    /// end.
    async fn look_ahead(&self, backlog: &mut Backlog, position: u64) -> Result<bool, Failure> {
        if !backlog.trim(position) {
            return Ok(false);
        }

        for _ in 0..BATCH_PAGES {
            let from = EmailId::from_number(backlog.end).origin();
            let records =
                self.read_local(|view| query::ledger(view.store, from, PAGE_RECORDS))?.value;
            for record in &records {
                backlog.push(&record.event);
            }
            if records.len() < PAGE_RECORDS {
                return Ok(true);
            }
            yield_now().await;
        }

        Ok(false)
    }

    /// The `wanted` ones of the failed emails whose retry is due, oldest first.
    pub(super) fn due_retries(
        &self,
        wanted: impl Fn(&FailedEmail) -> bool,
    ) -> Result<Vec<Retry>, Failure> {
        let mut found = Vec::new();
        let mut after = None;

        // One read for each page, so that a long list does not keep `apply` waiting.
        loop {
            let read_page = |view: &ReadView<'_>| {
                if query::mail_outbox(view.store).waiting == 0 {
                    return (Vec::new(), None);
                }
                let page = query::failed_emails(view.store, after, query::MAX_PAGE_ITEMS);
                let due = page.items.iter().filter(|failed| is_due(view, failed) && wanted(failed));
                let retries = due.filter_map(|failed| self.plan_retry(view, failed.email));
                (retries.collect(), page.next)
            };
            let (retries, next) = self.read_local(read_page)?.value;
            found.extend(retries);

            after = next;
            if after.is_none() {
                return Ok(found);
            }
        }
    }

    /// A failed email if its retry is due, with its content if it is still needed.
    pub(super) fn retried_email(
        &self,
        id: EmailId,
    ) -> Result<Option<(FailedEmail, Option<Delivery>)>, Failure> {
        let look = |view: &ReadView<'_>| {
            let failed =
                query::failed_email(view.store, id).filter(|failed| is_due(view, failed))?;
            Some((failed, self.plan_retry(view, id)?.email))
        };
        Ok(self.read_local(look)?.value)
    }

    /// Returns `None` while the email is set aside.
    fn plan_retry(&self, view: &ReadView<'_>, id: EmailId) -> Option<Retry> {
        self.try_item(Item::Email(id), || Retry { id, email: planned(view, id) })
    }
}

impl DueEmails {
    /// Adds the emails of the ledger's next page. Returns whether it has read the whole page.
    /// `successors` remembers which later emails will be sent.
    fn read_page(
        &mut self,
        service: &Service,
        view: &ReadView<'_>,
        backlog: &Backlog,
        successors: &mut BTreeMap<EmailId, bool>,
        of_any_age: bool,
    ) -> bool {
        let from = EmailId::from_number(self.to).origin();
        let records = query::ledger(view.store, from, PAGE_RECORDS);

        for event in records.iter().map(|record| &record.event) {
            let id = EmailId::assigned(event.index, event.ordinal);
            let number = id.number();
            if number >= backlog.end || self.new.len() + self.broken.len() == MAX_REPORTED {
                return false;
            }

            // An email is left out if a later one of its thread will be sent.
            let is_sent = |id| {
                *successors.entry(id).or_insert_with(|| {
                    service.try_item(Item::Email(id), || planned(view, id)).flatten().is_some()
                })
            };
            let is_overtaken = backlog.successor(event).is_some_and(is_sent);
            let is_old = !of_any_age && event.at.plus_ms(MAX_AGE_MS) < view.now;
            let planned_email = if is_overtaken {
                None
            } else {
                service.try_item(Item::Email(id), || plan(view, event)).unwrap_or_else(|| {
                    self.broken.push(id);
                    None
                })
            };

            match planned_email {
                None => {}
                Some(Delivery { content: Content::Booking, .. }) if is_old => self.too_old += 1,
                Some(_) if backlog.is_fresh_change(event) => {
                    self.is_held = true;
                    return false;
                }
                Some(email) => self.new.push(email),
            }
            self.to = number + 1;
        }

        records.len() == PAGE_RECORDS
    }
}

fn is_due(view: &ReadView<'_>, failed: &FailedEmail) -> bool {
    failed.retry_at.is_some_and(|at| at <= view.now)
}

fn planned(view: &ReadView<'_>, id: EmailId) -> Option<Delivery> {
    plan(view, &query::event_of_email(view.store, id)?)
}
