//! `mesto archive`: the size of an archive, and the moments that it can restore.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::Context as _;
use clap::Args;
use indicatif::HumanBytes;
use serde_json::{Value, json};

use super::history::{Place, describe_stretch};
use super::show_time;
use super::until::Until;
use crate::archive::{Location, S3Options, Stretch};
use crate::cli::{ClusterArgs, Method, say};

const CONFIG_PATH: &str = "/api/v1/cluster/config?consistency=local";

#[derive(Debug, Args)]
pub(in crate::cli) struct ArchiveArgs {
    /// A directory or s3://BUCKET/PREFIX. Without it, a running node is asked where it ships to
    #[arg(value_name = "PLACE")]
    place: Option<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    cluster: ClusterArgs,
}

/// One folder of the archive.
struct Listed {
    location: Location,
    bytes: u64,
    bases: usize,
    segments: usize,
    last_write: Option<String>,
    /// Whether `--until` reaches its last moment only if the folder is named.
    must_be_named: bool,
    stretches: Vec<Stretch>,
}

pub(in crate::cli) async fn run(args: &ArchiveArgs) -> anyhow::Result<ExitCode> {
    let (location, s3) = match &args.place {
        Some(place) => {
            let s3 = args.cluster.load_config().map(|config| config.backup.s3_options());
            (Location::parse(place)?, s3.unwrap_or_default())
        }
        None => ask_node(&args.cluster)
            .await
            .context("cannot tell where the archive is, so name it: mesto archive PLACE")?,
    };

    let place = Place::open(&location, &s3)?;
    let folders = (0..place.folders.len()).map(|at| Listed::read(&place, at));
    let folders: Vec<Listed> = folders.collect::<anyhow::Result<_>>()?;
    let default = place.choose(None).ok().map(|at| &folders[at]);
    let bytes: u64 = folders.iter().map(|folder| folder.bytes).sum();

    if args.json {
        let listing = json!({
            "place": location.to_string(),
            "bytes": bytes,
            "default_folder": default.map(|folder| folder.location.to_string()),
            "folders": folders.iter().map(Listed::to_json).collect::<Value>(),
        });
        say(&listing.to_string());
        return Ok(ExitCode::SUCCESS);
    }

    folders.iter().for_each(Listed::print);
    say(&format!("total       {}, {}", HumanBytes(bytes), describe_all_times(&folders)));
    say(&match default {
        Some(folder) if folder.stretches.last().is_some_and(|last| last.gap.is_some()) => {
            format!("restore     takes {}, and needs --until because of its gap", folder.location)
        }
        Some(folder) => format!("restore     takes {}", folder.location),
        None => "restore     needs the name of a folder".to_owned(),
    });
    Ok(ExitCode::SUCCESS)
}

/// The archive that a running node ships to. A node never tells its credentials.
async fn ask_node(cluster: &ClusterArgs) -> anyhow::Result<(Location, S3Options)> {
    let answer = cluster.client()?.send(Method::GET, CONFIG_PATH, None).await?;
    if !answer.is_success() {
        return Err(answer.refused(&Method::GET, CONFIG_PATH).into());
    }

    let value = |key: &str| {
        let mut settings = answer.body["settings"].as_array()?.iter();
        let setting = settings.find(|setting| setting["key"] == key)?;
        setting["value"].as_str().map(str::to_owned)
    };
    let to = value("backup.to").context("continuous backup is off")?;
    let s3 = S3Options {
        endpoint: value("backup.s3_endpoint"),
        region: value("backup.s3_region"),
        ..S3Options::default()
    };
    Ok((Location::parse(Path::new(&to))?, s3))
}

/// The first and the last time of all folders, and whether some time between them is in none.
fn describe_all_times(folders: &[Listed]) -> String {
    let stretches = folders.iter().flat_map(|folder| &folder.stretches);
    let mut ranges: Vec<_> = stretches.filter_map(|stretch| stretch.times_ms.clone()).collect();
    ranges.sort_by_key(|range| *range.start());
    let Some(first) = ranges.first() else {
        return "with no moment that has a time".to_owned();
    };

    let mut end_ms = *first.end();
    let mut has_gaps = false;
    for range in &ranges {
        has_gaps |= *range.start() > end_ms.saturating_add(1);
        end_ms = end_ms.max(*range.end());
    }

    let end =
        if end_ms == u64::MAX { "on".to_owned() } else { format!("to {}", show_time(end_ms)) };
    let gaps = if has_gaps { ", but not every moment between" } else { "" };
    format!("from {} {end}{gaps}", show_time(*first.start()))
}

impl Listed {
    fn read(place: &Place, at: usize) -> anyhow::Result<Self> {
        let (catalog, stretches) = place.moments(at)?;
        let bases = catalog.bases.iter().map(|base| base.object.bytes);
        let segments = catalog.segments.iter().map(|segment| segment.object.bytes);

        let (first_ms, last_write_ms) = place.spans[at].times_ms;
        let last_moment = Until::Time(first_ms.max(last_write_ms));
        Ok(Self {
            location: place.folders[at].archive.location.clone(),
            bytes: bases.chain(segments).sum(),
            bases: catalog.bases.len(),
            segments: catalog.segments.len(),
            // Before its first write, a cluster's time is close to 0.
            last_write: (last_write_ms >= 1_000).then(|| show_time(last_write_ms)),
            must_be_named: place.choose(Some(last_moment)).ok() != Some(at),
            stretches,
        })
    }

    fn print(&self) {
        let Self { location, bytes, bases, segments, .. } = self;
        say(&format!("folder      {location}"));
        say(&format!(
            "size        {} (full copies: {bases}, log files: {segments})",
            HumanBytes(*bytes)
        ));
        if let Some(time) = &self.last_write {
            say(&format!("last write  {time}"));
        }

        for stretch in &self.stretches {
            say(&format!("restores    {}", describe_stretch(stretch)));
            if let Some(gap) = &stretch.gap {
                say(&format!("gap         entries {} to {}", gap.start(), gap.end()));
            }
        }
        if self.stretches.is_empty() {
            say("restores    nothing, because it has no full copy");
        } else if self.must_be_named {
            say("note        to restore from this folder, name it");
        }
        say("");
    }

    fn to_json(&self) -> Value {
        let moments = self.stretches.iter().map(|stretch| {
            let times_ms = stretch.times_ms.as_ref();
            let to_ms = times_ms.map(|times| *times.end()).filter(|ms| *ms < u64::MAX);
            json!({
                "first_index": stretch.indexes.start(),
                "last_index": stretch.indexes.end(),
                "from": times_ms.map(|times| show_time(*times.start())),
                "to": to_ms.map(show_time),
            })
        });
        let gaps = self.stretches.iter().filter_map(|stretch| stretch.gap.as_ref());
        let gaps = gaps.map(|gap| json!({"first_index": gap.start(), "last_index": gap.end()}));

        json!({
            "folder": self.location.to_string(),
            "bytes": self.bytes,
            "bases": self.bases,
            "log_files": self.segments,
            "last_write": self.last_write,
            "must_be_named": self.must_be_named,
            "moments": moments.collect::<Value>(),
            "gaps": gaps.collect::<Value>(),
        })
    }
}
