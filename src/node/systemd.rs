//! Notifications to systemd (`Type=notify`). Without `NOTIFY_SOCKET` they do nothing.
//!
//! A node reports `READY` as soon as it listens, not when it can serve a booking. That takes a
//! majority, so `systemctl start` on the first machine would wait for the second, time out and kill
//! the node. The status line says whether the node can serve.

use std::time::Duration;

use mesto_raft::Node;
use sd_notify::NotifyState;

const STATUS_INTERVAL: Duration = Duration::from_secs(1);

fn notify(states: &[NotifyState<'_>]) {
    if let Err(error) = sd_notify::notify(states) {
        tracing::warn!(%error, "cannot notify systemd");
    }
}

/// The node listens, or has finished a reload.
pub(super) fn ready() {
    notify(&[NotifyState::Ready]);
}

/// A reload begins; [`ready`] must follow.
pub(super) fn reloading() {
    let mut states = vec![NotifyState::Reloading];
    // `Type=notify-reload` needs the time.
    states.extend(NotifyState::monotonic_usec_now().ok());
    notify(&states);
}

/// Sets the line of `systemctl status`.
pub(super) fn status(line: &str) {
    notify(&[NotifyState::Status(line)]);
}

pub(super) fn stopping() {
    notify(&[NotifyState::Stopping, NotifyState::Status("stopping")]);
}

/// Keeps the line of `systemctl status` up to date.
pub(super) async fn report_status(node: Node) {
    if std::env::var_os("NOTIFY_SOCKET").is_none() {
        return;
    }

    let mut reported = String::new();
    loop {
        let line = status_of(&node);
        if line != reported {
            status(&line);
            reported = line;
        }
        tokio::time::sleep(STATUS_INTERVAL).await;
    }
}

fn status_of(node: &Node) -> String {
    let status = node.status();
    let mut line = if node.is_ready() {
        format!("serving as {}", status.state)
    } else if status.cluster.is_none() {
        "not ready: not a member of a cluster yet".to_owned()
    } else {
        "not ready".to_owned()
    };
    for problem in node.problems() {
        line += &format!("; {}", problem.kind.name());
    }
    line
}
