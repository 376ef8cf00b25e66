//! The fuzz targets and their example inputs.
//!
//! Those of storage and raft are in each package's `fuzzing.rs`.

use std::path::Path;
use std::sync::OnceLock;

use axum::http::{HeaderMap, HeaderValue, header};
use mesto::config::{Address, Config, Secret};
use mesto_api::{
    extract,
    spaces::wire::{json_of_toml, parse_minute},
    wire::{Cursor, parse_instant, show_instant, show_utc},
};
use mesto_booking::model::{DeskCode, Envelope, Walked, WebhookUrl};
use mesto_booking::query::{LedgerPosition, UserCursor};
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{
    BookingId, DeskId, DisplayName, Email, Label, LocalDate, Month, Name, Slug, SpaceId,
    TimeZoneName, UserId,
};
use mesto_booking::{Instant, MemoryStore, Stamp, apply, decode_reply};
use mesto_service::shared::IpNetwork;
use mesto_service::use_cases::accounts::tokens;
use mesto_service::use_cases::{Claims, Pattern, SecretToken};

use crate::{bodies, files};

/// `Err` says which property the input broke.
pub(crate) type Target = fn(&[u8]) -> Result<(), String>;

const GOLDEN: &str = include_str!("../../src/booking/tests/golden/booking.txt");
const CONFIGURATION: &str = include_str!("../../cluster.toml");
const SPACE_FILE: &str = r#"slug = "nevsky"
name = "N"
time_zone = "UTC"
slot_minutes = 60
opening_hours = { mon = [["08:00", "12:00"]] }
closures = [{ date = 2026-01-01 }]
[[halls]]
name = "H"
plan = { width = 10, height = 10 }
desks = [{ label = "A-1", x = 1, y = 2 }]
"#;
const SECRET: &[u8] = b"a secret of thirty-two bytes, ok";
const NOW_S: u64 = 1_800_000_000;

const OWN: [(&str, Target); 11] = [
    ("command", command),
    ("apply", apply_anything),
    ("request_body", bodies::request_body),
    ("space_file", space_file),
    ("recurrence", recurrence),
    ("text", text),
    ("access_token", access_token),
    ("configuration", configuration),
    ("import_file", files::import_file),
    ("import_date", files::import_date),
    ("holiday_file", files::holiday_file),
];

pub(crate) fn all() -> Vec<(&'static str, Target)> {
    let storage = mesto_storage::fuzzing::TARGETS;
    let raft = mesto_raft::fuzzing::TARGETS;
    storage.into_iter().chain(raft).chain(OWN).collect()
}

/// Valid inputs, from which the fuzzer starts.
pub(crate) fn examples(name: &str) -> anyhow::Result<Vec<Vec<u8>>> {
    let texts = |texts: &[&str]| texts.iter().map(|text| text.as_bytes().to_vec()).collect();
    Ok(match name {
        "command" | "apply" => golden("command."),
        "request_body" => bodies::examples()?,
        "import_file" => texts(&[&files::TABLES[..], &[files::CALENDAR]].concat()),
        "holiday_file" => texts(&[files::HOLIDAYS, files::CALENDAR]),
        "import_date" => texts(&files::DATES),
        "space_file" => texts(&[SPACE_FILE]),
        "recurrence" => texts(&[
            "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,WE;WKST=MO;UNTIL=20261231",
            "FREQ=DAILY;COUNT=40",
            "freq=daily;byday=su;until=20270101T120000Z",
            "FREQ=MONTHLY;BYDAY=-1FR;BYSETPOS=2;BYMONTH=3;BYHOUR=9;COUNT=3",
        ]),
        "text" => texts(&[
            "2026-03-02T09:00:00+03:00",
            "2026-12-31T23:59:59Z",
            "2026-01-01",
            "bkg_0000000002000",
            "usr_0000000002000",
            "anna.ivanova+desk@example.com",
            "standing-desk",
            "Europe/Moscow",
            "\"v12\"",
            "W/\"v1\"",
            "Анна",
            "24:00",
            "10.0.0.0/8",
            "fe80::1/64",
            "https://example.com:8443/a?b=c",
            "0123456789abcdef",
            "1772442000000-bkg_0000000002000",
            &format!("12.3.40.{}", "ab".repeat(32)),
            "12.3",
        ]),
        "access_token" => {
            let claims = Claims::new("usr_1".to_owned(), "ses_1".to_owned(), NOW_S, 900);
            let token = tokens::sign(&claims, "key_0000000002000", SECRET).unwrap_or_default();
            vec![token.into_bytes(), vec![b'A'; 43]]
        }
        "configuration" => vec![
            CONFIGURATION.as_bytes().to_vec(),
            b"[[nodes]]\nid = 1\nhttp = \"h:1\"\npeer = \"h:2\"\ndata = \"d\"\n".to_vec(),
        ],
        _ => {
            let storage = mesto_storage::fuzzing::examples(name);
            if storage.is_empty() { mesto_raft::fuzzing::examples(name) } else { storage }
        }
    })
}

/// The bytes of the golden file whose names begin with `prefix`.
fn golden(prefix: &str) -> Vec<Vec<u8>> {
    let lines = GOLDEN.lines().filter(|line| line.starts_with(prefix));
    let hexadecimal = lines.filter_map(|line| line.split_whitespace().nth(1));
    hexadecimal
        .map(|digits| {
            let (pairs, _) = digits.as_bytes().as_chunks::<2>();
            pairs
                .iter()
                .filter_map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok())
                .collect()
        })
        .collect()
}

/// A command in its envelope: what decodes comes back the same.
fn command(bytes: &[u8]) -> Result<(), String> {
    let Ok(envelope) = Envelope::decode(bytes) else {
        return Ok(());
    };
    let encoded = envelope.encode();
    let again = Envelope::decode(&encoded).map_err(|error| error.to_string())?;
    same(&encoded, &again.encode())
}

/// A state with some history: the golden commands, in their order.
fn world() -> &'static MemoryStore {
    static WORLD: OnceLock<MemoryStore> = OnceLock::new();
    WORLD.get_or_init(|| {
        let mut store = MemoryStore::new();
        for (index, command) in (1..).zip(golden("command.")) {
            apply(&mut store, stamp(index), &command);
        }
        store
    })
}

fn stamp(index: u64) -> Stamp {
    Stamp { index, now: Instant::from_ms(1_700_000_000_000 + index), format: NEWEST }
}

/// Checks that any log entry, applied to two copies of the same state, gives the same reply and the
/// same state.
fn apply_anything(bytes: &[u8]) -> Result<(), String> {
    let once = || {
        let mut store = world().clone();
        let reply = apply(&mut store, stamp(1_000), bytes);
        let state: Vec<(Vec<u8>, Vec<u8>)> =
            store.iter().map(|(key, value)| (key.to_vec(), value.to_vec())).collect();
        (reply, state)
    };
    let first = once();
    decode_reply(&first.0).map_err(|error| format!("its reply cannot be read: {error}"))?;
    same(&first, &once())
}

/// A space as TOML.
fn space_file(bytes: &[u8]) -> Result<(), String> {
    match std::str::from_utf8(bytes).map(json_of_toml) {
        Ok(Ok(json)) => bodies::request_body(json.to_string().as_bytes()),
        _ => Ok(()),
    }
}

/// Checks that a recurrence rule that parses yields increasing dates from the first one on.
fn recurrence(bytes: &[u8]) -> Result<(), String> {
    let Ok(Ok(pattern)) = std::str::from_utf8(bytes).map(str::parse::<Pattern>) else {
        return Ok(());
    };
    let first = LocalDate::new(2026, 3, 2).map_err(|error| error.to_string())?;
    let dates = pattern.dates(first);
    let rise = dates.is_sorted_by(|one, next| one < next);
    match rise && dates.iter().all(|date| first <= *date) {
        true => Ok(()),
        false => Err(format!("the dates are {dates:?}")),
    }
}

/// Fuzzes the parsers of text in paths, queries, headers and fields.
fn text(bytes: &[u8]) -> Result<(), String> {
    if let Ok(value) = HeaderValue::from_bytes(bytes) {
        let mut headers = HeaderMap::new();
        headers.insert(header::IF_MATCH, value);
        drop(extract::IfMatch::of(&headers).version());
    }
    let Ok(text) = std::str::from_utf8(bytes) else {
        return Ok(());
    };
    if let Ok(instant) = parse_instant(text) {
        same(&Ok(instant), &parse_instant(&show_utc(instant)))?;
        if let Ok(zone) = "Europe/Moscow".parse() {
            same(&Ok(instant), &parse_instant(&show_instant(instant, &zone)))?;
        }
    }
    round_trip::<BookingId>(text)?;
    round_trip::<UserId>(text)?;
    round_trip::<DeskId>(text)?;
    round_trip::<SpaceId>(text)?;
    round_trip::<LocalDate>(text)?;
    round_trip::<Email>(text)?;
    round_trip::<Slug>(text)?;
    round_trip::<Name>(text)?;
    round_trip::<Label>(text)?;
    round_trip::<DisplayName>(text)?;
    round_trip::<TimeZoneName>(text)?;
    round_trip::<Address>(text)?;
    round_trip::<DeskCode>(text)?;
    round_trip::<Month>(text)?;
    round_trip::<Cursor<LedgerPosition>>(text)?;
    round_trip::<Cursor<Walked>>(text)?;
    round_trip::<Cursor<UserCursor>>(text)?;
    round_trip::<Cursor<(Instant, BookingId)>>(text)?;
    let _parsed = (text.parse::<IpNetwork>(), text.parse::<WebhookUrl>(), parse_minute(text));
    if let Some(token) = SecretToken::parse(text) {
        same(&text.to_owned(), &token.reveal())?;
    }
    Ok(())
}

/// Checks that a parsed value is displayed as text that parses to the same value.
fn round_trip<T: std::str::FromStr + std::fmt::Display>(text: &str) -> Result<(), String> {
    let Ok(value) = text.parse::<T>() else {
        return Ok(());
    };
    let shown = value.to_string();
    let again: T = shown.parse().map_err(|_| format!("{shown:?} does not parse again"))?;
    same(&shown, &again.to_string())
}

/// Checks that only signed tokens are accepted.
fn access_token(bytes: &[u8]) -> Result<(), String> {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return Ok(());
    };
    drop(tokens::key_id(text));
    let Ok(claims) = tokens::verify(text, SECRET, NOW_S) else {
        return Ok(());
    };
    let ours = Claims::new("usr_1".to_owned(), "ses_1".to_owned(), NOW_S, 900);
    same(&format!("{ours:?}"), &format!("{claims:?}"))
}

fn configuration(bytes: &[u8]) -> Result<(), String> {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return Ok(());
    };
    if let Ok(config) = Config::parse(text, "cluster.toml", Path::new(".")) {
        drop(config.warnings());
        let _limits = config.limits();
    }
    drop(Secret::new(text, "a file"));
    Ok(())
}

fn same<T: PartialEq + std::fmt::Debug>(one: &T, other: &T) -> Result<(), String> {
    if one == other { Ok(()) } else { Err(format!("{one:?} came back as {other:?}")) }
}
