//! The location of an archive: a directory, or `s3://bucket/prefix`.

use std::fmt;
use std::path::{Path, PathBuf};

use anyhow::{bail, ensure};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Location {
    Directory(PathBuf),
    /// The prefix may be empty, and has no slash at either end.
    S3 {
        bucket: String,
        prefix: String,
    },
}

impl Location {
    /// Whether `text` is meant as a URL, and not as a path.
    pub(crate) fn is_url(text: &Path) -> bool {
        let text = text.to_string_lossy().to_ascii_lowercase();
        text.contains("://") || text.starts_with("s3:")
    }

    /// No error repeats the text, which may have a password in it.
    pub(crate) fn parse(text: &Path) -> anyhow::Result<Self> {
        if !Self::is_url(text) {
            return Ok(Self::Directory(text.to_owned()));
        }

        let Some(rest) = text.to_str().and_then(|text| text.strip_prefix("s3://")) else {
            bail!(
                "write a directory or s3://bucket/prefix; a server's address goes into backup.s3_endpoint or AWS_ENDPOINT_URL"
            );
        };

        let (bucket, prefix) = rest.split_once('/').unwrap_or((rest, ""));
        let is_plain = |part: &str| {
            !matches!(part, "" | "." | "..")
                && part.chars().all(|c| c.is_alphanumeric() || "-_.=+ ".contains(c))
        };
        ensure!(
            is_plain(bucket) && bucket.bytes().all(|byte| byte.is_ascii_graphic()),
            "write s3://bucket/prefix with the name of a bucket; the server's address goes into backup.s3_endpoint or \
             AWS_ENDPOINT_URL, and the keys have settings and variables of their own"
        );

        let prefix = prefix.trim_end_matches('/');
        ensure!(
            prefix.is_empty() || prefix.split('/').all(is_plain),
            "the prefix in s3://bucket/prefix may have letters, digits, spaces and - _ . = + between single slashes"
        );
        Ok(Self::S3 { bucket: bucket.to_owned(), prefix: prefix.to_owned() })
    }

    /// The last part of its path.
    pub(crate) fn name(&self) -> &str {
        match self {
            Self::Directory(path) => path.file_name().and_then(|name| name.to_str()),
            Self::S3 { prefix, .. } => prefix.rsplit('/').next(),
        }
        .unwrap_or_default()
    }

    pub(crate) fn parent(&self) -> Self {
        match self {
            Self::Directory(path) => Self::Directory(path.join("..")),
            Self::S3 { bucket, prefix } => Self::S3 {
                bucket: bucket.clone(),
                prefix: prefix.rsplit_once('/').map_or("", |(parent, _)| parent).to_owned(),
            },
        }
    }

    pub(crate) fn join(&self, name: &str) -> Self {
        match self {
            Self::Directory(path) => Self::Directory(path.join(name)),
            Self::S3 { bucket, prefix } => Self::S3 {
                bucket: bucket.clone(),
                prefix: format!("{prefix}/{name}").trim_matches('/').to_owned(),
            },
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Directory(path) => path.display().fmt(f),
            Self::S3 { bucket, prefix } => write!(f, "s3://{bucket}/{prefix}"),
        }
    }
}
