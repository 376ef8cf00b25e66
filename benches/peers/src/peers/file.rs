//! The bare file: an unreplicated, single-process store as a reference.
//!
//! Clients hand their bookings to one thread, which takes all that wait, looks each up in memory,
//! appends those that are free as lines, syncs once, and answers. Nobody can book faster than this
//! with an fsync before each answer.

use std::collections::HashSet;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::sync::{Arc, OnceLock};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use tokio::sync::oneshot;

use super::{Peer, Place};
use crate::drive::{Answer, Client};
use crate::endpoint::Audit;
use crate::plan::{Booking, Cell, Way};
use crate::procs::{own_cpu, own_thread, thread_cpu, until};
use crate::results::About;

/// The most bookings that wait, and the most of one batch.
const QUEUE: usize = 4_096;

type Ask = (Booking, oneshot::Sender<bool>);

/// The file and its one writer.
#[derive(Debug)]
pub(crate) struct BareFile {
    path: PathBuf,
    queue: Option<SyncSender<Ask>>,
    writer: Option<JoinHandle<anyhow::Result<()>>>,
    thread: Arc<OnceLock<u32>>,
    syncs: Arc<AtomicU64>,
}

impl BareFile {
    pub(crate) async fn start(place: &Place) -> anyhow::Result<Self> {
        let path = place.folder("bookings.jsonl");
        let file =
            File::create_new(&path).with_context(|| format!("cannot create {}", path.display()))?;
        let (queue, asks) = sync_channel(QUEUE);
        let thread: Arc<OnceLock<u32>> = Arc::default();
        let syncs: Arc<AtomicU64> = Arc::default();
        let known = Arc::clone(&thread);
        let synced = Arc::clone(&syncs);
        let writer = std::thread::Builder::new().name("bare-file".to_owned()).spawn(move || {
            known.get_or_init(|| own_thread().unwrap_or(0));
            write(file, &asks, &synced)
        })?;
        until("the writer runs", Duration::from_secs(5), async || Ok(thread.get().is_some()))
            .await?;
        Ok(Self { path, queue: Some(queue), writer: Some(writer), thread, syncs })
    }
}

fn write(mut file: File, asks: &Receiver<Ask>, syncs: &AtomicU64) -> anyhow::Result<()> {
    let mut desks = HashSet::new();
    let mut users = HashSet::new();
    let mut text = Vec::new();
    let mut waiting = Vec::new();
    while let Ok(first) = asks.recv() {
        text.clear();
        for (booking, answer) in std::iter::once(first).chain(asks.try_iter()).take(QUEUE) {
            let desk = (booking.desk, booking.slot);
            let user = (booking.user, booking.slot);
            let free = !desks.contains(&desk) && !users.contains(&user);
            if free {
                desks.insert(desk);
                users.insert(user);
                serde_json::to_writer(&mut text, &booking)?;
                text.push(b'\n');
            }
            waiting.push((answer, free));
        }
        file.write_all(&text)?;
        file.sync_data()?;
        syncs.fetch_add(1, Ordering::Relaxed);
        for (answer, free) in waiting.drain(..) {
            // A caller that has stopped waiting has already counted the outcome as unknown.
            let _ = answer.send(free);
        }
    }
    Ok(())
}

impl Peer for BareFile {
    type Client = FileClient;

    fn about(&self) -> About {
        About {
            name: "file".to_owned(),
            title: "a bare file, one fdatasync a batch".to_owned(),
            transaction: "one thread looks in two sets in memory, appends a line, and syncs once for all that wait"
                .to_owned(),
            leaves_out: "everything: replication, processes, HTTP, tokens, JSON on the way, idempotency, rules".to_owned(),
            syncs_counted: "calls of `fdatasync`".to_owned(),
            settings: vec![format!("a batch is what waits, {QUEUE} at most")],
            ways: vec![Way::Leader],
            patterns: super::BOTH_PATTERNS.to_vec(),
        }
    }

    async fn clients(&mut self, cell: Cell) -> anyhow::Result<Vec<FileClient>> {
        let queue = self.queue.as_ref().context("the writer has ended")?;
        Ok((0..cell.clients).map(|_| FileClient { queue: queue.clone() }).collect())
    }

    /// The writer's thread is the server; all other threads are the clients.
    fn cpu(&self) -> anyhow::Result<(Duration, Duration)> {
        let writer = thread_cpu(*self.thread.get().context("the writer runs")?)?;
        Ok((writer, own_cpu()?.saturating_sub(writer)))
    }

    async fn syncs(&mut self) -> anyhow::Result<u64> {
        Ok(self.syncs.load(Ordering::Relaxed))
    }

    /// Reads the file again.
    async fn audit(&mut self) -> anyhow::Result<Audit> {
        let mut stored = 0;
        let mut desks = HashSet::new();
        let mut users = HashSet::new();
        for line in BufReader::new(File::open(&self.path)?).lines() {
            let booking: Booking = serde_json::from_str(&line?)?;
            stored += 1;
            desks.insert((booking.desk, booking.slot));
            users.insert((booking.user, booking.slot));
        }
        Ok(Audit {
            stored,
            desk_slots: u64::try_from(desks.len())?,
            user_slots: u64::try_from(users.len())?,
        })
    }
}

impl Drop for BareFile {
    fn drop(&mut self) {
        // Without a sender the writer ends, once the clients are gone as well.
        self.queue = None;
        if let Some(writer) = self.writer.take()
            && writer.is_finished()
        {
            drop(writer.join());
        }
    }
}

/// Hands bookings to the writer.
#[derive(Debug)]
pub(crate) struct FileClient {
    queue: SyncSender<Ask>,
}

impl Client for FileClient {
    async fn book(&mut self, booking: Booking) -> anyhow::Result<Answer> {
        let (answer, answered) = oneshot::channel();
        // There are fewer clients than places, each with one booking under way.
        let full = self.queue.try_send((booking, answer)).is_err();
        ensure!(!full, "the writer has ended");
        let free = answered.await.context("the writer has ended")?;
        Ok(if free { Answer::Booked } else { Answer::Refused })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::Pattern;

    #[tokio::test]
    async fn a_booking_is_on_disk_when_it_is_answered_and_nothing_is_booked_twice() {
        let data = std::env::temp_dir().join(format!("peers-file-{}", std::process::id()));
        std::fs::create_dir_all(&data).expect("a folder");
        let place =
            Place { data: data.clone(), root: data.clone(), ports: 0, round_trip: Duration::ZERO };
        let mut file = BareFile::start(&place).await.expect("it starts");
        let cell = Cell { clients: 2, pattern: Pattern::Hot, way: Way::Leader };
        let mut clients = file.clients(cell).await.expect("two clients");
        let before = file.syncs().await.expect("counted");
        let booking = |desk, slot, user| Booking { desk, slot, user };
        for (one, expected) in [
            (booking(1, 1, 1), Answer::Booked),
            (booking(1, 1, 2), Answer::Refused),
            (booking(2, 1, 1), Answer::Refused),
            (booking(2, 1, 2), Answer::Booked),
        ] {
            assert_eq!(clients[0].book(one).await.expect("answered"), expected);
        }
        assert_eq!(file.syncs().await.expect("counted"), before + 4);
        let audit = file.audit().await.expect("it is read");
        let expected = Audit { stored: 2, desk_slots: 2, user_slots: 2 };
        assert_eq!(audit, expected);
        drop((clients, file));
        std::fs::remove_dir_all(data).expect("it is ours");
    }
}
