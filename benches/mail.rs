//! Mail benchmark: the delay of a confirmation while another account floods the mailer.
//!
//! That account makes a series of 40 dates with 10 attendees each, and then moves it as fast as
//! three nodes take it. The limits for each recipient are off, so only merging and taking turns are
//! measured. It fails if a confirmation takes more than 5 seconds.
//!
//! ```text
//! cargo bench --bench mail -- --seconds 20
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

use std::time::{Duration, Instant};

use mesto_testing::api::Person;
use mesto_testing::processes::{Cluster, OPERATOR};
use reqwest::Method;
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::{TcpListener, TcpStream},
    sync::mpsc,
};

const DATES: usize = 40;
const ATTENDEES: usize = 10;
const MAX_LATENCY: Duration = Duration::from_secs(5);

/// Accepts every email, and reports its recipient.
async fn serve_smtp(stream: TcpStream, accepted: mpsc::Sender<String>) -> std::io::Result<()> {
    let (reader, mut writer) = stream.into_split();
    let mut lines = BufReader::new(reader).lines();
    let mut to = String::new();
    let mut is_data = false;
    writer.write_all(b"220 bench\r\n").await?;
    while let Some(line) = lines.next_line().await? {
        if is_data && line != "." {
            continue;
        }
        if is_data {
            accepted.send(std::mem::take(&mut to)).await.ok();
        } else if line.starts_with("RCPT") {
            to.clone_from(&line);
        }
        is_data = line == "DATA";
        writer.write_all(if is_data { b"354 go\r\n" } else { b"250 ok\r\n" }).await?;
    }
    Ok(())
}

async fn patch(cluster: &Cluster, path: &str, token: &str, body: &Value) {
    let response = cluster.call(1, Method::PATCH, path, Some(token), None, Some(body));
    let response = response.await.expect("the node answers");
    assert_eq!(response.status, 200, "{response:?}");
}

/// Returns how often it moved the series.
async fn flood(cluster: &Cluster, people: &[Person], first: Value, end: Instant) -> usize {
    let token = &people[0].token;
    let series = cluster.post(1, "/bookings/series", token, &first).await.body;
    let attendees = Value::from_iter(people[1..].iter().map(|it| json!({"email": it.email})));
    for booking in series["bookings"].as_array().expect("the series is booked") {
        let path = format!("/bookings/{}", booking["id"].as_str().expect("an id"));
        patch(cluster, &path, token, &json!({"attendees": attendees})).await;
    }
    let path = format!("/bookings/series/{}", series["id"].as_str().expect("an id"));
    let mut moves = 0;
    while Instant::now() < end {
        let time = format!("{}:00", 10 + moves % 2);
        patch(cluster, &path, token, &json!({"start_time": time})).await;
        moves += 1;
    }
    moves
}

async fn run(length: Duration) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = listener.local_addr().expect("an address").port();
    let (accepted, mut recipients) = mpsc::channel(100_000);
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(serve_smtp(stream, accepted.clone()));
        }
    });
    let cluster = Cluster::start(&format!(
        "[mail]\ntransport = \"smtp\"\nsmtp_host = \"127.0.0.1\"\nsmtp_port = {port}\nsmtp_tls = \"none\"\n\
         public_url = \"http://127.0.0.1\"\n[sign_in]\nmax_emails_unverified = 1000000\n[http]\nwrites_per_account = 0"
    ))
    .await;
    let all_day = json!([["00:00", "24:00"]]);
    let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
    let hours = serde_json::Map::from_iter(days.map(|it| (it.to_owned(), all_day.clone())));
    let hall = json!({"name": "Hall", "plan": {"width": 500, "height": 500}, "desks": [{"label": "R", "x": 200, "y": 200, "kind": "room"}]});
    let space = json!({"slug": "rooms", "name": "Rooms", "time_zone": "UTC", "opening_hours": hours, "rules": {"days_ahead": 366}, "halls": [hall]});
    let space = cluster.post(1, "/admin/spaces", OPERATOR, &space).await.body;
    let room = &space["halls"][0]["desks"][0]["id"];
    cluster.space("desks", 20).await;
    let people = cluster.people("flood", 1 + ATTENDEES).await;
    let member = cluster.person("member").await;
    let cells = cluster.cells("desks", 3, &member.token).await;
    let mut cells = cells.iter().filter(|it| it.desk == cells[0].desk).rev();
    let start = &cells.next().expect("a free hour").starts_at;
    let series =
        json!({"desk": room, "starts_at": start, "rrule": format!("FREQ=DAILY;COUNT={DATES}")});

    // The member goes on after the flood, when its last state is sent.
    let end = Instant::now() + length;
    let confirmations = async {
        let mut latencies = Vec::new();
        let mut others = 0;
        for cell in cells.take_while(|_| Instant::now() < end + MAX_LATENCY) {
            let began = Instant::now();
            let booked = cluster.book(2, &member, cell, None).await.expect("the node answers");
            assert_eq!(booked.status, 201, "{booked:?}");
            let arrival = async {
                while !recipients.recv().await.expect("the server runs").contains(&member.email) {
                    others += 1;
                }
            };
            let arrived = tokio::time::timeout(12 * MAX_LATENCY, arrival).await;
            arrived.expect("a confirmation arrives within a minute");
            latencies.push(began.elapsed());
            tokio::time::sleep(Duration::from_millis(500)).await;
        }
        latencies.sort();
        (latencies, others)
    };
    let (moves, (latencies, others)) =
        tokio::join!(flood(&cluster, &people, series, end), confirmations);
    let median = latencies[latencies.len() / 2];
    let slowest = latencies[latencies.len() - 1];
    println!("| moves | emails of the flood | confirmations | median, ms | slowest, ms |");
    println!("|---|---|---|---|---|");
    let count = latencies.len();
    let median_ms = median.as_millis();
    let slowest_ms = slowest.as_millis();
    println!("| {moves} | {others} | {count} | {median_ms} | {slowest_ms} |");
    assert!(slowest < MAX_LATENCY, "a confirmation was late");
}

fn main() {
    let mut words = std::env::args().skip_while(|word| word != "--seconds");
    // Among all benchmarks it has nothing to say.
    let Some(seconds) = words.nth(1) else { return };
    let length = Duration::from_secs(seconds.parse().expect("--seconds takes a number"));
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(run(length)));
}
