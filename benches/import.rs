//! Import benchmark: the time and memory that large files take.
//!
//! It also measures what other bookings notice meanwhile, and how fast bad files are refused.
//!
//! Each size gets three fresh nodes. Bookings go on at a fixed rate through the node that imports,
//! and a latency counts from when its booking was due. Memory is the largest rise of that node's
//! resident size. It fails where a bound is missed.
//!
//! ```text
//! cargo bench --bench import -- --rows 20000,200000
//! ```

#![expect(clippy::print_stdout, reason = "a report is what this is for")]

#[path = "import/reviews.rs"]
mod reviews;

use std::fs;
use std::io::{Cursor, Write as _};
use std::time::{Duration, Instant};

use flate2::{Compression, Crc, write::ZlibEncoder};
use futures_util::{StreamExt, stream::FuturesUnordered};
use mesto_service::use_cases::imports::file::{MAX_FILE_BYTES, MAX_ROWS};
use reqwest::Method;
use serde_json::Value;

use mesto_testing::api::{Cell, Person};
use mesto_testing::processes::{Cluster, OPERATOR};

const DESKS: usize = 400;
/// The time between two of the other bookings.
const BOOKING_INTERVAL: Duration = Duration::from_millis(25);
/// The latency that a failed booking counts as.
const FAILED: Duration = Duration::from_secs(60);
const MAX_IMPORT: Duration = Duration::from_secs(60);
const MAX_P99: Duration = Duration::from_millis(200);
const MAX_REFUSAL: Duration = Duration::from_secs(1);
const MAX_MEMORY_MIB: u64 = 300;

struct Measured {
    status: u16,
    body: Value,
    time: Duration,
    memory_mib: u64,
}

fn status_kib(pid: u32, name: &str) -> u64 {
    let text = fs::read_to_string(format!("/proc/{pid}/status")).expect("it runs");
    let line = text.lines().find_map(|line| line.strip_prefix(name));
    let number = line.and_then(|line| line.split_whitespace().next()?.parse().ok());
    number.expect("a size")
}

async fn upload(
    cluster: &Cluster,
    node: u64,
    method: Method,
    path: &str,
    file: Vec<u8>,
) -> Measured {
    let pid = cluster.pid(node);
    // This sets the process's peak back to its present size.
    fs::write(format!("/proc/{pid}/clear_refs"), "5").expect("it is our own child");
    let before_kib = status_kib(pid, "VmRSS:");
    let began = Instant::now();
    let url = cluster.url(node, &format!("/api/v1/admin/{path}"));
    let request = cluster.http.request(method, url).bearer_auth(OPERATOR);
    let response = request.timeout(15 * MAX_IMPORT).body(file).send().await;
    let response = response.expect("the node answers");
    let status = response.status().as_u16();
    let bytes = response.bytes().await.unwrap_or_default();
    let time = began.elapsed();

    // This task also times the other bookings, which would seem to wait while a long review is parsed.
    let parsed = tokio::task::spawn_blocking(move || serde_json::from_slice(&bytes));
    Measured {
        status,
        body: parsed.await.expect("parsing does not panic").unwrap_or_default(),
        time,
        memory_mib: status_kib(pid, "VmHWM:").saturating_sub(before_kib) / 1_024,
    }
}

fn csv(header: &str, rows: usize, row: impl Fn(usize) -> String) -> Vec<u8> {
    let lines = std::iter::once(header.to_owned()).chain((0..rows).map(row));
    lines.flat_map(|line| (line + "\r\n").into_bytes()).collect()
}

fn members(rows: usize) -> Vec<u8> {
    csv("email,name", rows, |n| format!("member{n}@example.org,Member {n}"))
}

/// Every desk for one working day after another, from 2020 on.
fn bookings(rows: usize) -> Vec<u8> {
    csv("email,desk,start,end,title", rows, |n| {
        let days = i64::try_from(n / DESKS).expect("it is small");
        let day = jiff::civil::date(2020, 1, 1) + jiff::Span::new().days(days);
        let title = if n % 10 == 0 { "Workshop" } else { "" };
        format!("member{n}@example.org,D-{},{day} 09:00,{day} 17:00,{title}", n % DESKS)
    })
}

/// Books on a schedule until `work` is done. Returns its result, and the 99th percentile of the
/// bookings' latencies.
async fn meanwhile<T>(
    (cluster, node, person): (&Cluster, u64, &Person),
    cells: &mut impl Iterator<Item = Cell>,
    work: impl Future<Output = T>,
) -> (T, Duration) {
    let mut work = Box::pin(work);
    let mut schedule = tokio::time::interval(BOOKING_INTERVAL);
    let mut running = FuturesUnordered::new();
    let mut latencies = Vec::new();
    let result = loop {
        tokio::select! {
            biased;
            due = schedule.tick() => {
                let cell = cells.next().expect("the desks have enough hours");
                running.push(async move {
                    let response = cluster.book(node, person, &cell, None).await;
                    let is_booked = response.is_ok_and(|response| response.status == 201);
                    if is_booked { due.elapsed() } else { FAILED }
                });
            }
            Some(latency) = running.next() => latencies.push(latency),
            result = &mut work => break result,
        }
    };
    latencies.extend(running.collect::<Vec<_>>().await);
    latencies.sort();
    (result, latencies[latencies.len() * 99 / 100])
}

/// A fresh cluster, with the person who books meanwhile and the hours that they can book.
async fn start() -> (Cluster, Person, impl Iterator<Item = Cell>) {
    let cluster = Cluster::start("").await;
    cluster.space("house", DESKS).await;
    cluster.space("other", 1).await;
    let person = cluster.person("anna").await;

    let mut cells = Vec::new();
    for day in 1..360 {
        cells.extend(cluster.cells("other", day, &person.token).await);
    }
    (cluster, person, cells.into_iter())
}

/// Whether the bounds were kept.
async fn imports(rows: usize) -> bool {
    let (cluster, person, mut cells) = start().await;
    let node = cluster.leader().await;
    let mut are_kept = true;
    for (what, path, file, counted) in [
        ("members", "members", members(rows), "created"),
        ("bookings, dry run", "bookings?space=house&dry_run=true", bookings(rows), "created"),
        ("bookings", "bookings?space=house", bookings(rows), "created"),
        ("bookings, again", "bookings?space=house", bookings(rows), "unchanged"),
    ] {
        let path = format!("imports/{path}");
        let work = upload(&cluster, node, Method::POST, &path, file);
        let (done, p99) = meanwhile((&cluster, node, &person), &mut cells, work).await;
        assert_eq!(done.body[counted], rows, "{}", done.body);
        let seconds = done.time.as_secs_f64();
        let p99_ms = p99.as_millis();
        println!("| {what} | {rows} | {seconds:.1} | {} | {p99_ms} |", done.memory_mib);
        are_kept &= done.time < MAX_IMPORT && done.memory_mib < MAX_MEMORY_MIB && p99 < MAX_P99;
    }
    cluster.converge().await;
    are_kept
}

/// A workbook whose only cell holds a gibibyte of one letter.
fn inflating_workbook() -> Vec<u8> {
    const RELATIONS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let relation = |kind: &str, target: &str| {
        format!(
            r#"<Relationships><Relationship Id="r" Type="{RELATIONS}/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    let sheets = format!(
        r#"<workbook xmlns:r="{RELATIONS}"><sheets><sheet name="A" sheetId="1" r:id="r"/></sheets></workbook>"#
    );
    let cell = r#"<worksheet><sheetData><row r="1"><c r="A1" t="inlineStr"><is><t>"#;
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default();
    let options = options.compression_method(zip::CompressionMethod::DEFLATE);
    for (name, text) in [
        ("_rels/.rels", relation("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/sheet1.xml")),
        ("xl/workbook.xml", sheets),
        ("xl/worksheets/sheet1.xml", cell.to_owned()),
    ] {
        zip.start_file(name, options).expect("it is in memory");
        zip.write_all(text.as_bytes()).expect("it is in memory");
    }
    let mebibyte = vec![b'a'; 1 << 20];
    let end = b"</t></is></c></row></sheetData></worksheet>".as_slice();
    for part in std::iter::repeat_n(mebibyte.as_slice(), 1 << 10).chain([end]) {
        zip.write_all(part).expect("it is in memory");
    }
    zip.finish().expect("it is in memory").into_inner()
}

/// A black PNG of 30,000 by 30,000 pixels, with one bit for each.
fn huge_picture() -> Vec<u8> {
    const SIDE: u32 = 30_000;
    let mut pixels = ZlibEncoder::new(Vec::new(), Compression::default());
    for _ in 0..SIDE {
        let row = [0; SIDE as usize / 8 + 1];
        pixels.write_all(&row).expect("it is in memory");
    }
    let header = [&SIDE.to_be_bytes()[..], &SIDE.to_be_bytes(), &[1, 0, 0, 0, 0]].concat();
    let pixels = pixels.finish().expect("it is in memory");
    let mut png = b"\x89PNG\r\n\x1a\n".to_vec();
    for (kind, data) in [(b"IHDR", header), (b"IDAT", pixels), (b"IEND", Vec::new())] {
        let chunk = [kind, &data[..]].concat();
        let mut crc = Crc::new();
        crc.update(&chunk);
        png.extend(u32::try_from(data.len()).expect("it is small").to_be_bytes());
        png.extend(chunk.into_iter().chain(crc.sum().to_be_bytes()));
    }
    png
}

/// Whether the bounds were kept.
async fn refusals() -> bool {
    let import = "imports/members";
    let image = "spaces/house/halls/Hall/image";
    let files = [
        ("a byte too many", Method::POST, import, vec![b'a'; MAX_FILE_BYTES + 1]),
        ("a row too many", Method::POST, import, members(MAX_ROWS + 1)),
        ("an XLSX that unpacks to 1 GiB", Method::POST, import, inflating_workbook()),
        ("a PNG of 900 megapixels", Method::PUT, image, huge_picture()),
    ];
    let cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let mut are_kept = true;
    for (what, method, path, file) in files {
        let kib = file.len() / 1_024;
        let done = upload(&cluster, 1, method, path, file).await;
        let ms = done.time.as_millis();
        let detail = &done.body["detail"];
        println!("| {what} | {kib} | {ms} | {} | {} {detail} |", done.memory_mib, done.status);
        are_kept &= matches!(done.status, 413 | 422);
        are_kept &= done.time < MAX_REFUSAL && done.memory_mib < MAX_MEMORY_MIB;
    }
    are_kept
}

async fn run(sizes: &[usize]) {
    println!("| import | rows | seconds | more memory, MiB | p99 of other bookings, ms |");
    println!("|---|---|---|---|---|");
    let mut are_kept = true;
    for rows in sizes {
        are_kept &= Box::pin(imports(*rows)).await;
    }
    println!("\n| refused file | KiB | ms | more memory, MiB | response |");
    println!("|---|---|---|---|---|");
    are_kept &= Box::pin(refusals()).await;
    assert!(are_kept, "a bound was missed");
}

fn main() {
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    if std::env::args().any(|word| word == "--reviews") {
        return runtime.block_on(Box::pin(reviews::run()));
    }

    let mut words = std::env::args().skip_while(|word| word != "--rows");
    // Among all benchmarks it has nothing to say; it takes minutes.
    let Some(sizes) = words.nth(1) else { return };
    let size = |size: &str| size.parse().expect("--rows takes numbers");
    let sizes: Vec<usize> = sizes.split(',').map(size).collect();
    runtime.block_on(Box::pin(run(&sizes)));
}
