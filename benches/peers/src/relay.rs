//! A TCP relay on loopback that delays every byte, as a distant network would.
//!
//! It uses threads, because tokio's timers round up to a millisecond, which is the whole delay of a
//! short link.

use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;

const READ_BYTES: usize = 64 << 10;
/// How many reads may be on their way in one direction of a connection.
const MAX_PIECES: usize = 1_024;

/// Bytes, and when they arrive.
type Piece = (Instant, Vec<u8>);

/// Dropping it closes its port. Its connections end with their peers.
#[derive(Debug)]
pub(crate) struct Relay {
    port: u16,
    is_stopped: Arc<AtomicBool>,
}

impl Relay {
    /// Passes connections to `port` on to `target`, and adds half of `round_trip` in each
    /// direction.
    pub(crate) fn start(port: u16, target: u16, round_trip: Duration) -> anyhow::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))
            .with_context(|| format!("cannot listen on port {port}"))?;
        let relay = Self { port: listener.local_addr()?.port(), is_stopped: Arc::default() };

        let is_stopped = Arc::clone(&relay.is_stopped);
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                if is_stopped.load(Ordering::Relaxed) {
                    return;
                }
                // The client sees its connection closed if the target is not up.
                let _ = connect(client, target, round_trip / 2);
            }
        });
        Ok(relay)
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.is_stopped.store(true, Ordering::Relaxed);
        // The listener's thread looks at the flag after each connection.
        let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port));
    }
}

fn connect(client: TcpStream, target: u16, delay: Duration) -> io::Result<()> {
    let server = TcpStream::connect((Ipv4Addr::LOCALHOST, target))?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;

    let directions = [(client.try_clone()?, server.try_clone()?), (server, client)];
    for (from, to) in directions {
        let (sender, pieces) = sync_channel(MAX_PIECES);
        thread::spawn(move || read_pieces(from, &sender, delay));
        thread::spawn(move || write_pieces(to, &pieces));
    }
    Ok(())
}

fn read_pieces(mut from: TcpStream, pieces: &SyncSender<Piece>, delay: Duration) {
    let mut buffer = vec![0; READ_BYTES];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        let piece = (Instant::now() + delay, buffer[..length].to_vec());
        if pieces.send(piece).is_err() {
            return;
        }
    }
}

fn write_pieces(mut to: TcpStream, pieces: &Receiver<Piece>) {
    for (due, bytes) in pieces {
        thread::sleep(due.saturating_duration_since(Instant::now()));
        if to.write_all(&bytes).is_err() {
            break;
        }
    }
    let _ = to.shutdown(Shutdown::Both);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_come_back_whole_and_no_sooner_than_the_round_trip() {
        let echo = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
        let target = echo.local_addr().expect("bound").port();
        thread::spawn(move || {
            let (stream, _) = echo.accept().expect("the relay connects");
            io::copy(&mut &stream, &mut &stream)
        });

        let round_trip = Duration::from_millis(20);
        let relay = Relay::start(0, target, round_trip).expect("a free port");
        let mut client = TcpStream::connect((Ipv4Addr::LOCALHOST, relay.port)).expect("it listens");
        let sent: Vec<u8> = (0..=250).cycle().take(3 * READ_BYTES).collect();
        let mut received = vec![0; sent.len()];

        let began = Instant::now();
        client.write_all(&sent).expect("it reads");
        client.read_exact(&mut received).expect("it answers");
        assert!(began.elapsed() >= round_trip);
        assert!(received == sent);
    }
}
