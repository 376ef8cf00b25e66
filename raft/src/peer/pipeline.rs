//! A pipelined connection: calls do not wait for earlier answers, and are answered in order.
//!
//! One task owns the connection, so a caller may give up without disturbing the calls behind it. If
//! the connection breaks or an answer is overdue, the task ends, and every call that it has sent is
//! lost.

use std::future::pending;
use std::time::Duration;

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::timeout;

use crate::peer::frames::Frames;
use crate::peer::transport::{Connection, IDLE_TIME, TransportError};

/// The most calls that wait for their answers on one connection. As many again may wait to be sent.
pub(crate) const MAX_PIPELINED_CALLS: usize = 128;

type CallResult = Result<Bytes, TransportError>;

struct Call {
    frame: Bytes,
    caller: WaitingCall,
}

struct WaitingCall {
    /// Counts from the answer to the call before, so that a narrow link may take its time for a
    /// full window.
    timeout: Duration,
    answer: oneshot::Sender<CallResult>,
}

/// The connection closes when this is dropped and its calls are answered.
pub(crate) struct Pipeline {
    calls: mpsc::Sender<Call>,
}

impl Pipeline {
    /// Starts the task of a connection to `address`. Calls are accepted at once, and sent when
    /// `connecting` has ended.
    pub(crate) fn open(
        address: String,
        connecting: impl Future<Output = Result<Connection, TransportError>> + Send + 'static,
        tls_only: watch::Receiver<bool>,
    ) -> Self {
        let (calls, mut queue) = mpsc::channel::<Call>(MAX_PIPELINED_CALLS);

        tokio::spawn(async move {
            let error = match connecting.await {
                Ok(connection) => {
                    exchange(connection, &mut queue, &tls_only).await;
                    TransportError::Unreachable(address)
                }
                Err(error) => error,
            };

            // The calls that are still queued were certainly not delivered, and their callers are
            // told so.
            queue.close();
            while let Some(unsent) = queue.recv().await {
                let _ = unsent.caller.answer.send(Err(error.clone()));
            }
        });
        Self { calls }
    }

    pub(crate) fn is_open(&self) -> bool {
        !self.calls.is_closed()
    }

    /// Queues a call, unless too many wait. The receiver fails if the call was sent and has got no
    /// answer.
    pub(crate) fn call(
        &self,
        frame: Bytes,
        timeout: Duration,
    ) -> Option<oneshot::Receiver<CallResult>> {
        let (answer, answered) = oneshot::channel();
        let caller = WaitingCall { timeout, answer };
        self.calls.try_send(Call { frame, caller }).ok()?;
        Some(answered)
    }
}

/// Sends the calls of `queue` and receives their answers, until the connection ends.
async fn exchange(
    connection: Connection,
    queue: &mut mpsc::Receiver<Call>,
    tls_only: &watch::Receiver<bool>,
) {
    let may_send = || connection.is_encrypted || !*tls_only.borrow();
    let (reading, writing) = tokio::io::split(connection.frames.stream);
    let (sent, unanswered) = mpsc::channel(MAX_PIPELINED_CALLS);

    // When sending ends, the calls that were sent still get their answers.
    let sending = async {
        send_calls(Frames::new(writing), queue, sent, may_send).await;
        queue.close();
        pending::<()>().await;
    };
    tokio::select! {
        biased;
        () = sending => {}
        () = receive_answers(Frames::new(reading), unanswered) => {}
    }
}

/// Writes the frame of each call, and passes its caller on through `sent`. Ends when the
/// connection is idle or unusable.
async fn send_calls(
    mut frames: Frames<impl AsyncWrite + Unpin>,
    queue: &mut mpsc::Receiver<Call>,
    sent: mpsc::Sender<WaitingCall>,
    may_send: impl Fn() -> bool,
) {
    while let Ok(Some(Call { frame, caller })) = timeout(IDLE_TIME, queue.recv()).await {
        if caller.answer.is_closed() {
            continue;
        }

        // The caller is noted first, so that its timeout covers a write that hangs.
        if !may_send() || sent.send(caller).await.is_err() || frames.send(&frame).await.is_err() {
            return;
        }
    }
}

/// Passes each answer to the caller that has waited longest. Ends when an answer is overdue or the
/// connection is closed.
async fn receive_answers(
    mut frames: Frames<impl AsyncRead + Unpin>,
    mut unanswered: mpsc::Receiver<WaitingCall>,
) {
    loop {
        let next = tokio::select! {
            biased;
            next = unanswered.recv() => next,
            // A peer says nothing unless it is asked, so this is the end of the connection.
            _ = frames.receive() => None,
        };
        let Some(caller) = next else {
            return;
        };

        let Ok(Ok(Some(answer))) = timeout(caller.timeout, frames.receive()).await else {
            return;
        };
        let _ = caller.answer.send(Ok(answer));
    }
}

#[cfg(test)]
mod tests;
