//! Changes of the cluster's stored settings, two at a time.
//!
//! [`crate::audit::config`] has the model that judges them.

use std::sync::Arc;

use serde_json::{Value, json};

use super::{Client, PATIENCE_MS};
use crate::audit::config::{CHECK, MARK};
use crate::clients::state::Received;
use crate::coverage::Event;
use crate::http::Request;
use crate::machine::OPERATOR;

const PATH: &str = "/api/v1/cluster/config";

impl Client {
    /// Sends two changes to two nodes at once, repeats one under its key, and reads the result on
    /// any node.
    pub(super) async fn change_config(&mut self) -> Option<()> {
        let (mark, request) = self.config_change();
        let (rival_mark, rival) = self.config_change();
        let clients = Arc::clone(&self.clients);
        let patience_ms = self.patience_ms();
        let there = *self.rng.pick(&clients.nodes.lock());
        let (first, second) = tokio::join!(
            clients.ask(self.node, request.clone(), patience_ms),
            clients.ask(there, rival, patience_ms)
        );
        self.switch();
        let repeated = clients.ask(self.node, request, patience_ms).await;
        let mut acknowledged = None;
        for (mark, told) in [(&mark, first), (&rival_mark, second), (&mark, repeated)] {
            let Received::Answer(response) = told else {
                continue;
            };
            if response.is_success() {
                self.check_config(mark, &response.body);
                acknowledged = Some(mark);
            } else if response.code() == "version_mismatch" {
                clients.count(Event::ConfigStale);
                clients.shared.config.lock().note_refused(mark.clone());
            }
        }
        let mark = acknowledged?;
        self.switch();
        let read = Request::new("GET", PATH).token(OPERATOR);
        if let Received::Answer(response) = clients.ask(self.node, read, PATIENCE_MS).await
            && response.is_success()
        {
            self.check_config(mark, &response.body);
        }
        Some(())
    }

    /// A request, and its mark as JSON.
    pub(super) fn config_change(&mut self) -> (String, Request) {
        let key = self.key();
        let mut body = json!({MARK: &*key});
        let other = *self.rng.pick(&["mail.smtp_host", "backup.path"]);
        body[other] = self.rng.chance(0.7).then_some(&*key).into();
        let mark = body[MARK].to_string();
        (mark, Request::new("PATCH", PATH).body(body).token(OPERATOR).key(&key))
    }

    fn check_config(&self, acknowledged: &str, body: &Value) {
        let mut settings = body["settings"].as_array().into_iter().flatten();
        let shown = settings.find(|setting| setting["key"] == MARK);
        let shown = shown.map_or(&Value::Null, |setting| &setting["stored_value"]);
        let shared = &self.clients.shared;
        if let Err(what) = shared.config.lock().check_shown(acknowledged, &shown.to_string()) {
            shared.fail(CHECK, what);
        }
    }
}
