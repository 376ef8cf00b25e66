//! The simulated network: turmoil's links between machines, and a card in each machine.
//!
//! turmoil carries datagrams of eight bytes, the numbers of packets; the packets themselves wait in
//! a table here, since everything is in one process. Latency, and with it reordering, partitions
//! (one-way ones too), held and slow links are turmoil's. Loss, duplicates and long delays are
//! decided here, message by message: turmoil's own loss breaks a whole link and would heal
//! partitions that were made on purpose.
//!
//! ```text
//!  node's runtime ── send ──► outbox ──► card (turmoil host) ── link ──► card ──► inbox ──► other node's runtime
//! ```
//!
//! A machine whose process is down refuses connections at once; one without power is silent. Real
//! connections never deliver a message twice, but Raft may not count on that, so in some runs its
//! messages do arrive twice.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use mesto_raft::Lane;
use mesto_testing::liveness::{DELAY_MS, Delivery, LARGE_BYTES, LastingFault, Message};
use parking_lot::Mutex;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use turmoil::net::UdpSocket;

use crate::coverage::Event;
use crate::http::{Request, Response};
use crate::plan::NetworkPlan;
use crate::rng::Rng;
use crate::shared::Shared;

/// A machine on the network: a node by its id, the copy of a node, or [`CLIENTS`].
pub(crate) type Host = u64;
/// Where all clients are.
pub(crate) const CLIENTS: Host = 0;

const PORT: u16 = 9;

pub(crate) fn name(host: Host) -> String {
    match host {
        CLIENTS => "clients".to_owned(),
        node => format!("node-{node}"),
    }
}

/// The contents of a network message.
#[derive(Clone)]
pub(crate) enum Payload {
    /// A frame from one node to another.
    Call {
        call: u64,
        lane: Lane,
        frame: Bytes,
    },
    /// A question for a node's announcement.
    Ask {
        call: u64,
        question: Bytes,
    },
    /// The answer to either; nothing where the frame was not authentic.
    Answer {
        call: u64,
        frame: Option<Bytes>,
    },
    Request {
        call: u64,
        request: Arc<Request>,
    },
    Response {
        call: u64,
        response: Arc<Response>,
    },
    /// Nobody listens there: certainly not delivered.
    Refused {
        call: u64,
    },
}

/// Something on its way.
#[derive(Clone)]
pub(crate) struct Packet {
    pub(crate) from: Host,
    pub(crate) payload: Payload,
    to: Host,
    number: u64,
}

/// A message queued on a machine's network card: the recipient, the parcel, and the delay in
/// milliseconds.
type Outgoing = (Host, u64, u64);

struct Port {
    outbox: UnboundedSender<Outgoing>,
    /// Where arriving packets go; nothing while no process runs.
    inbox: Option<UnboundedSender<Packet>>,
    powered: bool,
}

pub(crate) struct Net {
    shared: Arc<Shared>,
    next: AtomicU64,
    table: Mutex<Table>,
}

struct Table {
    rng: Rng,
    plan: NetworkPlan,
    /// How much longer every message between two nodes takes.
    distance_ms: u64,
    /// Calls from the first of each pair to the second are refused.
    refusing: BTreeSet<(Host, Host)>,
    /// The faulty node of the liveness test.
    lasting: Option<(Host, LastingFault)>,
    ports: BTreeMap<Host, Port>,
    addresses: BTreeMap<Host, IpAddr>,
    parcels: BTreeMap<u64, (Packet, u8)>,
    /// The newest parcel that arrived, by direction: an older one after it was overtaken.
    newest: BTreeMap<(Host, Host), u64>,
}

impl Net {
    pub(crate) fn new(shared: Arc<Shared>, seed: u64, plan: NetworkPlan) -> Self {
        Self {
            shared,
            next: AtomicU64::new(1),
            table: Mutex::new(Table {
                rng: Rng::new(seed, "network"),
                plan,
                distance_ms: 0,
                refusing: BTreeSet::new(),
                lasting: None,
                ports: BTreeMap::new(),
                addresses: BTreeMap::new(),
                parcels: BTreeMap::new(),
                newest: BTreeMap::new(),
            }),
        }
    }

    /// Puts a machine with a network card on the network.
    pub(crate) fn plug(self: &Arc<Self>, sim: &mut turmoil::Sim<'_>, host: Host) {
        let (outbox, outgoing) = unbounded_channel();
        let outgoing = Arc::new(tokio::sync::Mutex::new(outgoing));
        let net = Arc::clone(self);
        self.table.lock().ports.insert(host, Port { outbox, inbox: None, powered: true });
        sim.host(name(host), move || {
            let net = Arc::clone(&net);
            let outgoing = Arc::clone(&outgoing);
            async move {
                let mut outgoing = outgoing.lock().await;
                net.run_card(host, &mut outgoing).await
            }
        });
        let address = sim.lookup(name(host));
        self.table.lock().addresses.insert(host, address);
    }

    /// Returns the receiver of a machine's incoming packets, for the process that runs there from
    /// now on.
    pub(crate) fn listen(&self, host: Host) -> UnboundedReceiver<Packet> {
        let (inbox, arriving) = unbounded_channel();
        if let Some(port) = self.table.lock().ports.get_mut(&host) {
            port.inbox = Some(inbox);
        }
        arriving
    }

    /// The process there has ended; without power, nothing answers for it either.
    pub(crate) fn close(&self, host: Host, powered: bool) {
        if let Some(port) = self.table.lock().ports.get_mut(&host) {
            port.inbox = None;
            port.powered = powered;
        }
    }

    /// The machine has power again.
    pub(crate) fn power_on(&self, host: Host) {
        if let Some(port) = self.table.lock().ports.get_mut(&host) {
            port.powered = true;
        }
    }

    /// From now on no message is lost, doubled or delayed beyond its latency.
    pub(crate) fn calm(&self) {
        let mut table = self.table.lock();
        table.plan.loss = 0.0;
        table.plan.duplicates = 0.0;
        table.plan.delayed.0 = 0.0;
        table.distance_ms = 0;
        table.refusing.clear();
    }

    pub(crate) fn set_lasting_fault(&self, host: Host, fault: LastingFault) {
        self.table.lock().lasting = Some((host, fault));
    }

    pub(crate) fn set_refusing(&self, links: &[(Host, Host)], is_refusing: bool) {
        let refusing = &mut self.table.lock().refusing;
        if is_refusing {
            refusing.extend(links);
        } else {
            refusing.retain(|link| !links.contains(link));
        }
    }

    /// From now on every message between two nodes takes so much longer.
    pub(crate) fn set_distance_ms(&self, distance_ms: u64) {
        self.table.lock().distance_ms = distance_ms;
    }

    pub(crate) fn number(&self) -> u64 {
        self.next.fetch_add(1, Ordering::Relaxed)
    }

    /// Sends; whether and when it arrives is another matter.
    pub(crate) fn send(&self, from: Host, to: Host, payload: Payload) {
        let number = self.number();
        let mut table = self.table.lock();
        let plan = table.plan;
        if plan.loss > 0.0 && table.rng.chance(plan.loss) {
            self.shared.count(Event::MessageLost);
            return;
        }
        let slowness_ms = match table.delivery(from, to, &payload) {
            Delivery::Normal => 0,
            Delivery::Slow => DELAY_MS,
            Delivery::Lost => return,
        };
        let mut copies = 1;
        if payload.may_double() && plan.duplicates > 0.0 && table.rng.chance(plan.duplicates) {
            self.shared.count(Event::MessageDuplicated);
            copies = 2;
        }
        let packet = Packet { from, to, payload, number };
        table.parcels.insert(number, (packet, copies));
        for copy in 0..copies {
            let mut delay_ms = 0;
            let (part, most_ms) = plan.delayed;
            if part > 0.0 && table.rng.chance(part) {
                self.shared.count(Event::MessageDelayed);
                delay_ms = table.rng.between(1, most_ms);
            } else if copy > 0 {
                delay_ms = table.rng.between(0, 50);
            }
            if from != CLIENTS && to != CLIENTS {
                delay_ms += table.distance_ms + slowness_ms;
            }
            if let Some(port) = table.ports.get(&from) {
                // A card that is gone sends nothing, as it should.
                let _ = port.outbox.send((to, number, delay_ms));
            }
        }
    }

    /// The work of a machine's card, for as long as the run lasts.
    async fn run_card(
        &self,
        host: Host,
        outgoing: &mut UnboundedReceiver<Outgoing>,
    ) -> turmoil::Result {
        let socket = Arc::new(UdpSocket::bind((Ipv4Addr::UNSPECIFIED, PORT)).await?);
        let mut buffer = [0; 8];
        loop {
            tokio::select! {
                biased;
                received = socket.recv_from(&mut buffer) => {
                    received?;
                    self.arrived(host, u64::from_be_bytes(buffer));
                }
                sending = outgoing.recv() => {
                    let Some((to, number, delay_ms)) = sending else { return Ok(()) };
                    let Some(address) = self.table.lock().addresses.get(&to).copied() else { continue };
                    let to = (address, PORT);
                    if delay_ms == 0 {
                        socket.send_to(&number.to_be_bytes(), to).await?;
                    } else {
                        let socket = Arc::clone(&socket);
                        tokio::spawn(async move {
                            tokio::time::sleep(Duration::from_millis(delay_ms)).await;
                            socket.send_to(&number.to_be_bytes(), to).await
                        });
                    }
                }
            }
        }
    }

    fn arrived(&self, host: Host, number: u64) {
        let mut table = self.table.lock();
        let Some((packet, copies)) = table.parcels.get_mut(&number) else {
            return;
        };
        *copies -= 1;
        let packet = packet.clone();
        let last = *copies == 0;
        if last {
            table.parcels.remove(&number);
        }
        let direction = (packet.from, host);
        let newest = table.newest.entry(direction).or_default();
        if *newest > number {
            self.shared.count(Event::MessageReordered);
        }
        *newest = number.max(*newest);
        self.shared.line(
            false,
            format_args!("{}>{} #{} {}", packet.from, packet.to, packet.number, packet.payload),
        );
        let Some(port) = table.ports.get(&host) else {
            return;
        };
        let refused = match (&port.inbox, &packet.payload) {
            (_, Payload::Call { .. } | Payload::Ask { .. })
                if table.refusing.contains(&direction) =>
            {
                true
            }
            (Some(inbox), _) => inbox.send(packet.clone()).is_err(),
            (None, _) => true,
        };
        let powered = port.powered;
        drop(table);
        if let (
            true,
            true,
            Payload::Call { call, .. } | Payload::Ask { call, .. } | Payload::Request { call, .. },
        ) = (refused, powered, &packet.payload)
        {
            self.send(host, packet.from, Payload::Refused { call: *call });
        }
    }
}

impl Table {
    /// The effect of the lasting fault on a message.
    fn delivery(&self, from: Host, to: Host, payload: &Payload) -> Delivery {
        let Some((faulty, fault)) = self.lasting.filter(|(host, _)| [from, to].contains(host))
        else {
            return Delivery::Normal;
        };
        let is_inbound = to == faulty;

        // Connections are not simulated. Those of heartbeats, confirmations and the log count as
        // open, and any other call needs a new one.
        let needs_connection = match payload {
            Payload::Call { lane, .. } => {
                !matches!(lane, Lane::Heartbeat | Lane::Log | Lane::Confirmation)
            }
            _ => matches!(payload, Payload::Ask { .. }),
        };
        let cannot_connect = fault == LastingFault::NoDescriptors
            || (fault == LastingFault::NameWrong && is_inbound);
        if needs_connection && cannot_connect {
            return Delivery::Lost;
        }

        let bytes = match payload {
            Payload::Call { frame, .. } | Payload::Answer { frame: Some(frame), .. } => frame.len(),
            _ => 0,
        };
        fault.delivery(Message {
            is_inbound,
            is_answer: !matches!(payload, Payload::Call { .. } | Payload::Ask { .. }),
            is_large: bytes > LARGE_BYTES,
        })
    }
}

impl Payload {
    /// Returns whether the message may arrive twice. Messages that must not be repeated (a request,
    /// a forwarded command) travel over connections that deliver at most once, and both ends may
    /// rely on that. Raft's own messages must tolerate duplicates.
    fn may_double(&self) -> bool {
        match self {
            Self::Call { lane, .. } => *lane != Lane::Forward,
            Self::Answer { .. } | Self::Refused { .. } => true,
            Self::Ask { .. } | Self::Request { .. } | Self::Response { .. } => false,
        }
    }
}

impl std::fmt::Display for Payload {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let hash = |bytes: &[u8]| {
            let hash = blake3::hash(bytes);
            u32::from_be_bytes(hash.as_bytes()[..4].try_into().expect("a hash has four bytes"))
        };
        match self {
            Self::Call { call, lane, frame } => {
                write!(f, "call {call} {lane:?} {} {:08x}", frame.len(), hash(frame))
            }
            Self::Ask { call, question } => write!(f, "ask {call} {:08x}", hash(question)),
            Self::Answer { call, frame } => {
                let frame = frame.as_deref().unwrap_or_default();
                write!(f, "answer {call} {} {:08x}", frame.len(), hash(frame))
            }
            Self::Request { call, request } => write!(f, "request {call} {request}"),
            Self::Response { call, response } => write!(f, "response {call} {response}"),
            Self::Refused { call } => write!(f, "refused {call}"),
        }
    }
}
