//! The office that the requests are sent to, and the counting of their work.

use std::{
    collections::BTreeMap,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::values::{DAY_MS, Meter};
use mesto_service::Admin;
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{DeliveryError, Email, Post, SendError, Transport, WebhookClient};
use serde_json::Value;
use tokio::{sync::watch, time};

use super::{
    fields::members,
    request::{Request, entries, plain},
};
use crate::{
    api::{
        club::{Club, email},
        fixture::{Fixture, Response, other},
        mail::Leader,
    },
    pages::{
        browser::{Browser, Form},
        sso::provider::Provider,
    },
};

const PEOPLE: [&str; 3] = ["root", "anna", "boris"];

pub(super) struct Office {
    pub(super) app: Fixture,
    meter: Meter,
    values: BTreeMap<String, String>,
    tokens: BTreeMap<&'static str, String>,
    cookies: BTreeMap<&'static str, BTreeMap<String, String>>,
    _provider: Provider,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Work {
    /// See [`Meter`].
    pub(super) steps: usize,
    /// Of responses, emails and webhook messages.
    pub(super) bytes: usize,
}

/// Takes emails or webhook messages, and counts their bytes.
#[derive(Debug, Default)]
struct Sink(AtomicUsize);

impl Transport for Sink {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        let calendar = email.calendars.first().map_or(0, |(text, _)| text.len());
        self.0.fetch_add(email.text.len() + email.html.len() + calendar, Ordering::Relaxed);
        async { Ok(()) }.boxed()
    }
}

impl WebhookClient for Sink {
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>> {
        self.0.fetch_add(post.body.len(), Ordering::Relaxed);
        async { Ok(()) }.boxed()
    }
}

impl Office {
    pub(super) async fn open(meter: Meter) -> Self {
        let club = Club::new(&PEOPLE[1..]).await;
        club.app.admin(&email("root")).await;
        let mut tokens = BTreeMap::new();
        let mut cookies = BTreeMap::new();
        for name in PEOPLE {
            club.verify(name).await;
            tokens.insert(name, club.token(name).await);
            cookies.insert(name, Browser::signed_in_as(&club.app, &email(name)).await.cookies);
        }

        let provider = Provider::start().await;
        let values =
            [("$desk", club.desk), ("$room", club.room), ("$issuer", provider.issuer.clone())];
        let values = values.map(|(name, value)| (name.to_owned(), value)).into();
        let mut office =
            Self { app: club.app, meter, values, tokens, cookies, _provider: provider };
        for entry in entries("office.txt") {
            office.set_up(&entry).await;
        }

        let sent = lead(&office.app, 0).await;
        assert!(sent.iter().all(|bytes| *bytes > 0), "mail and webhooks are on");
        office
    }

    async fn set_up(&mut self, entry: &str) {
        if let Some((name, text)) = entry.split_once(" = ") {
            self.values.insert(name.to_owned(), self.fill(text));
            return;
        }

        let (request, kept) = entry.split_once(" -> ").unwrap_or((entry, ""));
        let response = self.send(&self.app, &Request::parse(&self.fill(request))).await;
        assert!(response.status.is_success(), "{entry}: {}", response.text);
        for (name, pointer) in kept.split(' ').filter_map(|pair| pair.split_once('=')) {
            self.values
                .insert(name.to_owned(), plain(response.body.pointer(pointer).expect(entry)));
        }
    }

    fn fill(&self, text: &str) -> String {
        // In reverse order, a name comes before those with which it begins.
        self.values
            .iter()
            .rev()
            .fold(text.to_owned(), |text, (name, value)| text.replace(name, value))
    }

    pub(super) fn requests(&self, file: &str) -> Vec<Request> {
        entries(file).iter().map(|entry| Request::parse(&self.fill(entry))).collect()
    }

    pub(super) async fn send(&self, app: &Fixture, request: &Request) -> Response {
        let who = request.who.as_str();
        let uri = request.uri();
        let body = &request.parts["body"];

        let mut browser = Browser { cookies: self.cookies[who].clone(), ..Browser::new(app) };
        if request.method == "OPEN" {
            return browser.open(&uri).await;
        }
        if request.method == "SUBMIT" {
            let fields = members(body).map(|(name, value)| (name.clone(), plain(value))).collect();
            return browser.submit(&Form { action: uri, fields }).await;
        }

        let call = other(&request.method, &format!("/api/v1{uri}")).token(&self.tokens[who]);
        let call = if body.is_null() { call } else { call.json(body) };
        if !uri.contains("/events") {
            return app.send(call).await;
        }

        // A stream does not end, so it is read until it is idle.
        time::pause();
        let ended = time::timeout(Duration::from_secs(1), app.send(call)).await;
        time::resume();
        ended.unwrap_or_else(|_| Response {
            status: axum::http::StatusCode::OK,
            headers: axum::http::HeaderMap::new(),
            body: Value::Null,
            text: String::new(),
        })
    }

    /// Sends a request to a fork of the office, and counts its work. After a change, that includes
    /// later reads and the leader's work until the next day, and the fork is used up.
    pub(super) async fn measure(
        &self,
        fork: &mut Option<Fixture>,
        request: &Request,
    ) -> (Response, Work) {
        let app = fork.take().unwrap_or_else(|| self.app.fork());
        let _earlier = self.meter.take();
        let response = self.send(&app, request).await;
        let mut bytes = response.text.len();

        if request.is_read() || response.status.is_client_error() {
            *fork = Some(app);
        } else {
            for read in self.requests("afterwards.txt") {
                let shown = self.send(&app, &read).await;
                assert!(!shown.status.is_server_error(), "after {}: {shown:?}", request.parts);
                bytes += shown.text.len();
            }
            bytes += lead(&app, DAY_MS).await.iter().sum::<usize>();
        }
        (response, Work { steps: self.meter.take(), bytes })
    }
}

/// Runs the leader's tasks, now and some time later. Returns the bytes of emails and of webhooks.
async fn lead(app: &Fixture, later_ms: u64) -> [usize; 2] {
    let sinks: [Arc<Sink>; 2] = Default::default();
    let service = &app.service;
    time::pause();

    let mailer = Leader::begin(app, Arc::clone(&sinks[0]) as _);
    let (stop, stopped) = watch::channel(false);
    let dispatcher =
        Dispatcher { service: Arc::clone(service), client: Arc::clone(&sinks[1]) as _ };
    let dispatcher = tokio::spawn(dispatcher.run(stopped));
    let timers = tokio::spawn(Arc::clone(service).run_timers());

    for (advance_ms, seconds) in [(0, 5), (later_ms, 1)] {
        app.clock.advance_ms(advance_ms);
        time::sleep(Duration::from_secs(seconds)).await;
        let findings = service.diagnosis(&Admin::Operator).findings;
        assert!(findings.iter().all(|finding| finding.kind != "work_set_aside"), "{findings:?}");
    }

    timers.abort();
    stop.send_replace(true);
    dispatcher.await.expect("a dispatcher ends by itself");
    mailer.end().await;
    time::resume();
    sinks.map(|sink| sink.0.load(Ordering::Relaxed))
}
