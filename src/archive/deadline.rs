//! Lets async code use an archive that may hang.
//!
//! A call on a network file system cannot be interrupted. So it runs on a thread of its own, which
//! is left behind after a timeout. A thread of tokio's pool would hold up the process's exit.

use std::thread::{self, JoinHandle};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use parking_lot::Mutex;
use tokio::sync::oneshot;

use super::{ArchiveSettings, peers};

const TIMEOUT: Duration = Duration::from_secs(10);
/// How many threads may wait for one place. Further calls fail at once.
const MAX_THREADS: usize = 8;

/// The threads that may still run, each with its place.
static THREADS: Mutex<Vec<(String, JoinHandle<()>)>> = Mutex::new(Vec::new());

/// Runs `work` on a thread, and fails after [`TIMEOUT`].
pub(super) async fn within_timeout<T: Send + 'static>(
    settings: &ArchiveSettings,
    work: impl FnOnce(ArchiveSettings) -> anyhow::Result<T> + Send + 'static,
) -> anyhow::Result<T> {
    let own = settings.clone();
    let (send, result) = oneshot::channel();
    spawn(settings, move || drop(send.send(work(own))))?;

    let location = &settings.location;
    let seconds = TIMEOUT.as_secs();
    let result = tokio::time::timeout(TIMEOUT, result).await.ok();
    result
        .with_context(|| format!("{location} did not answer within {seconds} s"))?
        .context("a task of the backup panicked")?
}

fn spawn(settings: &ArchiveSettings, work: impl FnOnce() + Send + 'static) -> anyhow::Result<()> {
    let place = peers::place(&settings.location, &settings.s3);
    let mut threads = THREADS.lock();
    threads.retain(|(_, thread)| !thread.is_finished());
    let waiting = threads.iter().filter(|(other, _)| *other == place).count();
    ensure!(waiting < MAX_THREADS, "{} did not answer earlier requests", settings.location);

    let thread = thread::Builder::new().name("backup-check".to_owned()).spawn(work);
    threads.push((place, thread.context("cannot start a thread")?));
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::sync::mpsc;

    use super::*;
    use crate::archive::inspect::tests::settings;

    #[tokio::test(start_paused = true)]
    async fn a_place_that_hangs_holds_few_threads_and_no_other_place() {
        let hung = settings(Path::new("hung"));
        let mut releases = Vec::new();
        for _ in 0..3 * MAX_THREADS {
            let (release, released) = mpsc::channel::<()>();
            releases.push(release);
            within_timeout(&hung, move |_| Ok(released.recv()?)).await.expect_err("it hangs");
        }
        spawn(&settings(Path::new("other")), || ()).expect("it has threads of its own");

        let waiting = releases.iter().filter(|release| release.send(()).is_ok());
        assert_eq!(waiting.count(), MAX_THREADS);
    }
}
