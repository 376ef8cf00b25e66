//! `mesto doctor`: what is wrong with the cluster, and what to do.

use std::process::ExitCode;

use anyhow::bail;
use clap::Args;
use mesto_raft::describe_ms;
use serde_json::Value;

use super::{ClusterArgs, backup::show_time, say, status};

#[derive(Debug, Args)]
pub(super) struct DoctorArgs {
    /// Print JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

pub(super) async fn run(args: &DoctorArgs) -> anyhow::Result<ExitCode> {
    let mut status = status::of_cluster(&args.cluster).await?;
    if args.cluster.server.is_empty() {
        status.find_local_causes(&args.cluster.load_config()?).await;
    }

    let Some(diagnosis) = status.diagnosis() else {
        bail!(
            "no node gives a diagnosis, which needs the operator token and release 0.3.0:\n{}",
            status.to_lines().join("\n")
        );
    };

    let findings = diagnosis["findings"].as_array().map_or(&[][..], Vec::as_slice);
    let problems = findings.iter().filter(|finding| finding["severity"] == "problem").count();

    if args.json {
        say(&diagnosis.to_string());
    } else {
        for finding in findings {
            say(&status::describe_finding(finding));
            say(&format!("  {}\n", finding["remedy"].as_str().unwrap_or_default()));
        }

        if let Some(failures) = diagnosis["failures_tolerated"].as_u64() {
            say(&format!("voters that can fail now: {failures}"));
            let is_held = findings.iter().any(|finding| finding["kind"] == "held");
            say(&format!("backup: {}", describe_backup(&diagnosis["backup"], is_held)));
        }
        say(&match problems {
            0 => "no problems".to_owned(),
            1 => "1 PROBLEM".to_owned(),
            _ => format!("{problems} PROBLEMS"),
        });
    }
    Ok(if problems == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn describe_backup(backup: &Value, is_held: bool) -> String {
    match (backup["age_s"].as_u64(), backup["base_time_ms"].as_u64()) {
        (None, _) => "off".to_owned(),
        _ if is_held => "on, but the server holds".to_owned(),
        (_, None | Some(0)) => {
            "on, but not shipping at present, or still writing its first full copy".to_owned()
        }
        (Some(age_s), Some(base_ms)) => {
            let age = match age_s {
                0 | 1 => "up to date".to_owned(),
                _ => format!("{} behind", describe_ms(age_s.saturating_mul(1_000))),
            };
            format!("{age}; the newest full copy is of {}", show_time(base_ms))
        }
    }
}
