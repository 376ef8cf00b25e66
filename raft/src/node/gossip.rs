//! Communication between the members' applications outside the log: status notes and messages.

use std::sync::OnceLock;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;

use super::Node;
use crate::gate;
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::types::NodeId;

type Handler = Box<dyn Fn(&[u8]) -> bool + Send + Sync>;

#[derive(Default)]
pub(super) struct Gossip {
    notes: Mutex<String>,
    handler: OnceLock<Handler>,
}

impl Gossip {
    pub(super) fn notes(&self) -> String {
        self.notes.lock().clone()
    }

    pub(super) fn receive(&self, message: &[u8]) -> bool {
        self.handler.get().is_some_and(|handler| handler(message))
    }
}

impl Node {
    /// Sets a short text that the other members see in this node's status, about twice a second. It
    /// must hold no secret, because peers talk in the clear in format 6.
    pub fn set_notes(&self, notes: String) {
        *self.inner.gossip.notes.lock() = notes;
    }

    /// Sets the handler of [`Node::send_message`], which returns whether it has taken a message and
    /// must not block. Only the first call has an effect.
    pub fn handle_messages(&self, handler: impl Fn(&[u8]) -> bool + Send + Sync + 'static) {
        self.inner.gossip.handler.get_or_init(|| Box::new(handler));
    }

    /// Sends a message to a member, over TLS only. Returns whether the member is known to have
    /// taken it. A member that sends no notes does not know messages either.
    pub fn send_message(&self, to: NodeId, message: Bytes) -> BoxFuture<'_, bool> {
        Box::pin(async move {
            let Some(member) = self.inner.member(to) else {
                return false;
            };
            if !gate::REQUIRES_TLS.is_enabled(self.format()) {
                return false;
            }

            self.inner
                .peers
                .call(
                    Lane::Forward,
                    MessageKind::Message,
                    (to, &member),
                    &message,
                    self.inner.small_timeout(),
                )
                .await
                .unwrap_or(false)
        })
    }
}
