//! Years of the generator's requests, with the longest texts and lists: no node may stop.

use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use mesto_service::shared::Clock;
use mesto_testing::generator::{self, Answer, Generator, Server};
use parking_lot::Mutex;

use crate::audit::audit_any_state;
use crate::clients::state::{Clients, Received};
use crate::http::Request;
use crate::machine::OPERATOR;
use crate::rng::Rng;
use crate::world::World;

const ROUNDS: usize = 12;
/// The time between two rounds. They span two years.
const ROUND_MS: i64 = 61 * 86_400_000;
const STEPS_PER_ROUND: usize = 40;
/// How long a round, or the recovery after it, may take in simulated milliseconds.
const PATIENCE_MS: u64 = 300_000;

/// Sends each request to any node until one has decided it.
struct Client {
    clients: Arc<Clients>,
    rng: Rng,
    now: Timestamp,
}

impl Server for Client {
    fn now(&self) -> Timestamp {
        self.now
    }

    fn operator_token(&self) -> &str {
        OPERATOR
    }

    async fn send(&mut self, request: &generator::Request) -> Answer {
        let request = Request {
            token: request.token.clone(),
            body: request.body.clone(),
            key: Some(self.rng.next().to_string()),
            ..Request::new(request.method, &request.path)
        };
        loop {
            let node = *self.rng.pick(&self.clients.nodes.lock());
            match self.clients.ask(node, request.clone(), 2_000).await {
                Received::Answer(response) if response.status < 500 => {
                    return Answer { status: response.status, body: response.body.clone() };
                }
                _ => tokio::time::sleep(Duration::from_millis(50)).await,
            }
        }
    }
}

impl World {
    pub(crate) fn run_drawn(&mut self) {
        let mut generator = Generator::new(mesto_api::openapi_document(), self.plan.seed, 0.5);
        for round in 0..ROUNDS {
            let Some(returned) = self.run_round(generator, round) else {
                return self.shared.fail("liveness", format!("round {round} did not end"));
            };
            generator = returned;

            self.heal_everything();
            self.jump_all_clocks(ROUND_MS);
            self.run_until(PATIENCE_MS, Self::is_timely);
            self.expect_convergence("after a round", PATIENCE_MS);
            if let Err(what) = audit_any_state(self) {
                self.shared.fail("audit", what);
            }
        }
    }

    /// Opens an office and sends requests to it, amid faults. Gives the generator back at the end.
    fn run_round(&mut self, mut generator: Generator, round: usize) -> Option<Generator> {
        let now_ms = self.machines[&1].clock.now_ms().cast_signed();
        let mut client = Client {
            clients: Arc::clone(&self.clients),
            rng: Rng::new(self.plan.seed, &format!("round {round}")),
            now: Timestamp::from_millisecond(now_ms).expect("a time"),
        };

        let returned = Arc::new(Mutex::new(None));
        let place = Arc::clone(&returned);
        self.client_runtime.spawn(async move {
            generator.open_office(&mut client).await;
            for _ in 0..STEPS_PER_ROUND {
                let target = generator.draw();
                generator.send(&mut client, &target).await;
            }
            *place.lock() = Some(generator);
        });

        let end_ms = self.shared.now_ms() + PATIENCE_MS;
        while returned.lock().is_none() && self.shared.now_ms() < end_ms && self.goes_on() {
            self.inject_faults();
            self.tick();
        }
        returned.lock().take()
    }
}
