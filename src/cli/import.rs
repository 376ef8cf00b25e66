//! `mesto import`: sends a file of members, desks or bookings, and shows the progress and result.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use bytes::Bytes;
use clap::Args;
use mesto_service::use_cases::imports::WARNINGS;
use mesto_service::use_cases::imports::file::MAX_FILE_BYTES;
use mesto_service::use_cases::{FileError, FileKind};
use serde_json::Value;

use super::client::{NodeFailure, RequestAttempts};
use super::{
    Client, ClusterArgs, Method, NodeResponse, backup::progress, output::print_error, say,
};
use crate::config::Address;

const PATH: &str = "/api/v1/admin/imports";
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How often a line about the progress is written where no bar can be drawn.
const LINE_INTERVAL: Duration = Duration::from_secs(5);
/// How many probes a node may miss before the file goes to another one.
const MAX_MISSED_PROBES: u32 = 3;
/// The exit code if the file was read and some of its rows were refused.
const SOME_REFUSED: u8 = 3;

#[derive(Debug, Args)]
pub(super) struct ImportArgs {
    /// The kind of records in the file
    #[arg(value_parser = ["members", "desks", "bookings"])]
    kind: String,
    /// A CSV, TSV or XLSX file; for bookings, also an iCalendar file
    file: PathBuf,
    /// The space of desks and bookings; needed unless there is only one
    #[arg(long, value_name = "SLUG")]
    space: Option<String>,
    /// Report what would happen, and change nothing
    #[arg(long)]
    dry_run: bool,
    /// Whether 04/05/2027 begins with the day or with the month
    #[arg(long, value_parser = ["dmy", "mdy"])]
    date_order: Option<String>,
    /// Email an invitation to each member who cannot sign in yet and has not been sent one
    #[arg(long)]
    invite: bool,
    /// The member for bookings that name nobody, as in a personal calendar
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// The sheet of a workbook; needed if several have such a list
    #[arg(long, value_name = "NAME")]
    sheet: Option<String>,
    /// Assign a column by its header or letter, as in Who=email or C=ignore; may be repeated
    #[arg(long, value_name = "HEADER=FIELD")]
    column: Vec<String>,
    #[command(flatten)]
    cluster: ClusterArgs,
}

impl ImportArgs {
    fn path(&self) -> String {
        let flag = |is_set: bool| is_set.then_some("true");
        let given = [
            ("space", self.space.as_deref()),
            ("dry_run", flag(self.dry_run)),
            ("date_order", self.date_order.as_deref()),
            ("invite", flag(self.invite)),
            ("email", self.email.as_deref()),
            ("sheet", self.sheet.as_deref()),
        ];

        let mut query = url::form_urlencoded::Serializer::new(String::new());
        for (name, value) in given {
            if let Some(value) = value {
                query.append_pair(name, value);
            }
        }
        for column in &self.column {
            query.append_pair("column", column);
        }
        format!("{PATH}/{}?{}", self.kind, query.finish())
    }
}

pub(super) async fn run(args: &ImportArgs) -> anyhow::Result<ExitCode> {
    let name = args.file.display();
    let file = read(&args.file).with_context(|| format!("cannot import {name}"))?;
    let client = args.cluster.client()?;
    let answer = upload(&client, &args.path(), file).await?;
    if !answer.is_success() {
        bail!("cannot import {name}: {}", cause(&answer));
    }

    if args.dry_run
        && let Some(kind) = FileKind::from_name(&args.kind)
    {
        for line in preview(&answer.body, kind) {
            say(&line);
        }
    }
    for line in summary(&answer.body, args.dry_run) {
        say(&line);
    }
    Ok(if answer.body["refused"] == 0 { ExitCode::SUCCESS } else { ExitCode::from(SOME_REFUSED) })
}

/// Sends the file to one node after another, and shows the progress, until one gives a response
/// that is not retryable.
async fn upload(client: &Client, path: &str, file: Bytes) -> anyhow::Result<NodeResponse> {
    let mut failover = RequestAttempts::new(client, &Method::POST, path);
    loop {
        let node = failover.node()?;
        let attempt = client.upload(node, path, file.clone());
        let sent = tokio::select! {
            sent = Box::pin(client.unless_hung(node, MAX_MISSED_PROBES, attempt)) => sent,
            never = Box::pin(show_progress(client, node)) => match never {},
        };

        let failure = match sent {
            Ok(answer) if answer.is_retryable() => NodeFailure::Unavailable(answer),
            Ok(answer) => return Ok(answer),
            Err(failure) => failure,
        };
        Box::pin(failover.failed(node, failure))
            .await
            .context("the import did not finish; it is safe to run the command again")?;
    }
}

fn read(path: &Path) -> anyhow::Result<Bytes> {
    let mut bytes = Vec::new();
    let mut file = File::open(path)?.take(MAX_FILE_BYTES as u64 + 1);
    if file.read_to_end(&mut bytes)? > MAX_FILE_BYTES {
        bail!(FileError::TooLarge);
    }
    Ok(bytes.into())
}

/// Draws a bar, or writes a line now and then, until it is dropped.
async fn show_progress(client: &Client, node: &Address) -> ! {
    let bar = progress::rows("importing");
    let mut written = Instant::now();
    let path = format!("{PATH}?consistency=local");

    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        let answer = client.try_once(node, Method::GET, &path, None, "").await;
        let body = answer.map_or(Value::Null, |answer| answer.body);

        if let (Some(done), Some(rows @ 1..)) = (body["done"].as_u64(), body["rows"].as_u64()) {
            bar.set_length(rows);
            bar.set_position(done);
            if bar.is_hidden() && written.elapsed() >= LINE_INTERVAL {
                print_error(&format!("importing: {done} of {rows} rows"));
                written = Instant::now();
            }
        }
    }
}

/// The detail of a problem, with flags in place of the API's parameters.
fn cause(answer: &NodeResponse) -> String {
    let Some(detail) = answer.body["detail"].as_str() else {
        return answer.problem();
    };
    let detail = detail
        .replace("date_order", "--date-order")
        .replace("name the sheet", "name the sheet with --sheet")
        .replace("assign the column", "assign the column with --column")
        .replace(char::is_control, " ");
    match detail.strip_prefix('/') {
        Some(flag) => format!("--{flag}"),
        None => detail,
    }
}

/// A line for each of the first rows, as it will be stored.
fn preview(report: &Value, kind: FileKind) -> Vec<String> {
    let line = |row: &Value| {
        let names = kind.fields().iter().map(|field| field.name());
        let values =
            names.filter_map(|name| Some(format!("{name} “{}”", row["values"][name].as_str()?)));
        let line = format!("row {} is read as {}", row["row"], Vec::from_iter(values).join(", "));
        line.replace(char::is_control, " ")
    };
    report["preview"].as_array().into_iter().flatten().map(line).collect()
}

/// A line for each problem, and then the counts.
fn summary(report: &Value, is_dry_run: bool) -> Vec<String> {
    let count = |name: &str| report[name].as_u64().unwrap_or_default();
    let mut lines = Vec::new();
    if let Some(sheet) = report["sheet"].as_str() {
        lines.push(format!("the sheet “{}” is read", sheet.replace(char::is_control, " ")));
    }

    // The report may list fewer rows than were refused.
    let mut unlisted = count("refused");
    for problem in report["problems"].as_array().into_iter().flatten() {
        let detail = problem["detail"].as_str().unwrap_or_default();
        let line = match (problem["row"].as_u64(), problem["column"].as_str()) {
            (None, _) => detail.to_owned(),
            (Some(row), None) => format!("row {row}: {detail}"),
            (Some(row), Some(column)) => format!("row {row}, {column}: {detail}"),
        };

        let is_warning = WARNINGS.iter().any(|code| problem["code"] == *code);
        if problem["row"].is_u64() && !is_warning {
            unlisted = unlisted.saturating_sub(1);
        }
        let line = if is_warning { format!("warning: {line}") } else { line };
        // The line quotes the file, which must not control the terminal.
        lines.push(line.replace(char::is_control, " "));
    }
    if unlisted > 0 {
        lines.push(format!("{unlisted} more refused rows are not listed"));
    }

    let counts: Vec<String> = ["created", "updated", "unchanged", "refused", "invited"]
        .into_iter()
        .filter(|name| *name != "invited" || count(name) > 0)
        .map(|name| format!("{} {name}", count(name)))
        .collect();
    let rows = count("rows");
    let noun = if rows == 1 { "row" } else { "rows" };
    lines.push(format!("{rows} {noun}: {}", counts.join(", ")));
    if is_dry_run {
        lines.push("this was a dry run: nothing has changed".to_owned());
    }
    lines
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use serde_json::json;

    use super::*;

    #[derive(Parser)]
    struct Command {
        #[command(flatten)]
        args: ImportArgs,
    }

    #[test]
    fn the_sheet_and_the_columns_go_into_the_query() {
        let words = "import members a.xlsx --sheet Q&A --column Wer=email --column C=ignore";
        assert_eq!(
            Command::parse_from(words.split(' ')).args.path(),
            format!("{PATH}/members?sheet=Q%26A&column=Wer%3Demail&column=C%3Dignore")
        );
    }

    #[test]
    fn the_preview_cannot_control_the_terminal() {
        let report =
            json!({"preview": [{"row": 2, "values": {"name": "A\u{1b}", "email": "a@b.c"}}]});
        assert_eq!(
            preview(&report, FileKind::Members),
            ["row 2 is read as email “a@b.c”, name “A ”"]
        );
    }
}
