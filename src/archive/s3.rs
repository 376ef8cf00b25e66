//! An archive's files in an S3 bucket.

use std::io::{self, Write};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, anyhow};
use bytes::Bytes;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use object_store::aws::{AmazonS3, AmazonS3Builder, Checksum};
use object_store::client::{HttpClient, HttpConnector};
use object_store::path::Path;
use object_store::{
    ClientOptions, MultipartUpload, ObjectMeta, ObjectStore as _, ObjectStoreExt as _, RetryConfig,
};
use reqwest::{Certificate, redirect};

use super::Location;
use super::credentials::{S3Access, S3Options};
use super::store::{ArchiveStore, Object, PIECE_BYTES, Upload, wait};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// How long one request, of at most [`PIECE_BYTES`], may take.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// The shipper retries by itself, so the client only covers single failures.
const MAX_RETRIES: usize = 2;
const RETRY_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone)]
pub(super) struct Bucket {
    client: AmazonS3,
    /// The same, but it removes one object with each request, for servers that refuse bulk deletes.
    one_by_one: AmazonS3,
    prefix: String,
    location: Location,
}

#[derive(Debug)]
struct Connector(reqwest::Client);

impl HttpConnector for Connector {
    fn connect(&self, _: &ClientOptions) -> object_store::Result<HttpClient> {
        Ok(HttpClient::new(self.0.clone()))
    }
}

impl Bucket {
    /// Sends no request.
    pub(super) fn open(bucket: &str, prefix: &str, options: &S3Options) -> anyhow::Result<Self> {
        let access = S3Access::read(options, |name| std::env::var(name).ok())?;

        let roots = rustls_native_certs::load_native_certs().certs;
        let roots = roots.iter().filter_map(|root| Certificate::from_der(root).ok());
        let http = mesto_raft::http_client_builder()
            .tls_certs_only(roots)
            .http1_only()
            .redirect(redirect::Policy::none())
            .connect_timeout(CONNECT_TIMEOUT)
            .timeout(REQUEST_TIMEOUT)
            .build()
            .context("cannot set up the HTTP client for S3")?;

        // Without a provider of credentials, the builder would fall back to the instance metadata
        // service.
        let mut builder = AmazonS3Builder::new()
            .with_credentials(Arc::new(access.credentials))
            .with_http_connector(Connector(http))
            .with_bucket_name(bucket)
            .with_region(access.region)
            .with_retry(RetryConfig {
                max_retries: MAX_RETRIES,
                retry_timeout: RETRY_TIMEOUT,
                ..RetryConfig::default()
            });
        if options.checksums {
            builder = builder.with_checksum_algorithm(Checksum::SHA256);
        }
        if let Some(endpoint) = access.endpoint {
            builder = builder.with_endpoint(endpoint);
        }

        Ok(Self {
            one_by_one: builder.clone().with_disable_bulk_delete(true).build()?,
            client: builder.build()?,
            prefix: prefix.to_owned(),
            location: Location::S3 { bucket: bucket.to_owned(), prefix: prefix.to_owned() },
        })
    }

    fn path(&self, name: &str) -> anyhow::Result<Path> {
        let path = format!("{}/{name}", self.prefix);
        Ok(Path::parse(path.trim_matches('/'))?)
    }

    /// Sends a request and blocks until it ends. `verb` completes the error message "cannot …
    /// LOCATION".
    fn call<T: Send + 'static>(
        &self,
        verb: &str,
        request: impl Future<Output = object_store::Result<T>> + Send + 'static,
    ) -> anyhow::Result<T> {
        wait(request)?.map_err(|error| anyhow!("cannot {verb} {}: {}", self.location, cause(error)))
    }
}

/// Returns the cause of a failure. It takes only the code from a response body, because the rest
/// may repeat the access key and the session token.
fn cause(error: object_store::Error) -> String {
    let error = anyhow::Error::new(error);
    let text = format!("{error:#}");
    let between = |start: &str, end: &str| Some(text.split_once(start)?.1.split_once(end)?.0);

    let hint = |code: &str| match code {
        "NoSuchBucket" => ": create the bucket",
        "AccessDenied" => ": check the credentials and their permissions",
        "InvalidAccessKeyId" | "SignatureDoesNotMatch" | "ExpiredToken" => {
            ": check the credentials"
        }
        "AuthorizationHeaderMalformed" | "PermanentRedirect" => {
            ": check AWS_REGION or backup.s3_region"
        }
        "InvalidRequest" | "InvalidArgument" | "NotImplemented" | "BadDigest" => {
            ": check backup.s3_checksums. Object Lock needs checksums, and some servers refuse them"
        }
        "InternalError" => ": it may be full",
        _ => "",
    };

    match (between("<Code>", "</Code>"), between("status code: ", ":")) {
        (Some(code), _) => format!("the server answered {code}{}", hint(code)),
        (None, Some(status)) => format!("the server answered {status}"),
        (None, None) => error.root_cause().to_string(),
    }
}

impl ArchiveStore for Bucket {
    fn folders(&self, folder: &str) -> anyhow::Result<Vec<String>> {
        let client = self.client.clone();
        let root = self.path(folder)?;
        let request = async move { client.list_with_delimiter(Some(&root)).await };
        let folders = self.call("list", request)?.common_prefixes;
        let names = folders.iter().filter_map(Path::filename);
        Ok(names.map(str::to_owned).collect())
    }

    fn list(&self, folder: &str, after: &str) -> anyhow::Result<Vec<Object>> {
        let client = self.client.clone();
        let folder = self.path(folder)?;
        let after = self.path(after)?;
        let offset = after.clone();

        // Folder by folder: given an offset that names a folder, SeaweedFS skips the files in it.
        let request = async move {
            let top = client.list_with_delimiter(Some(&folder)).await?;
            let mut listed = top.objects;
            for inner in &top.common_prefixes {
                let listing = if *inner >= offset {
                    client.list(Some(inner))
                } else if offset.prefix_matches(inner) {
                    client.list_with_offset(Some(inner), &offset)
                } else {
                    continue;
                };
                listed.extend(listing.try_collect::<Vec<_>>().await?);
            }
            Ok(listed)
        };

        let mut listed = self.call("list", request)?;
        listed.retain(|meta| meta.location > after);
        let object = |meta: &ObjectMeta| {
            let name = meta.location.as_ref().strip_prefix(&self.prefix)?;
            Some(Object { name: name.trim_start_matches('/').to_owned(), bytes: meta.size })
        };
        Ok(listed.iter().filter_map(object).collect())
    }

    fn read(&self, name: &str, range: Range<u64>) -> anyhow::Result<Bytes> {
        let client = self.client.clone();
        let path = self.path(name)?;
        let request = async move { client.get_range(&path, range).await };
        self.call(&format!("read {name} in"), request)
    }

    fn get(&self, name: &str) -> anyhow::Result<Option<Bytes>> {
        let client = self.client.clone();
        let path = self.path(name)?;
        let request = async move {
            match client.get(&path).await {
                Err(object_store::Error::NotFound { .. }) => Ok(None),
                found => found?.bytes().await.map(Some),
            }
        };
        self.call(&format!("read {name} in"), request)
    }

    fn create(&self, name: &str) -> anyhow::Result<Box<dyn Upload>> {
        Ok(Box::new(S3Upload {
            bucket: self.clone(),
            path: self.path(name)?,
            piece: Vec::new(),
            upload: None,
        }))
    }

    fn remove(&self, names: &[&str]) -> anyhow::Result<()> {
        let paths: Vec<Path> =
            names.iter().map(|name| self.path(name)).collect::<anyhow::Result<_>>()?;
        let remove_with = |client: &AmazonS3| {
            let removing = client.delete_stream(stream::iter(paths.clone()).map(Ok).boxed());
            self.call("remove files from", removing.try_collect::<Vec<Path>>())
        };
        remove_with(&self.client).or_else(|_| remove_with(&self.one_by_one)).map(drop)
    }
}

/// A file of one piece is put with one request, a longer one as a multipart upload.
struct S3Upload {
    bucket: Bucket,
    path: Path,
    piece: Vec<u8>,
    upload: Option<Box<dyn MultipartUpload>>,
}

impl S3Upload {
    fn send_piece(&mut self) -> anyhow::Result<()> {
        let upload = match &mut self.upload {
            Some(upload) => upload,
            None => {
                let client = self.bucket.client.clone();
                let path = self.path.clone();
                let request = async move { client.put_multipart(&path).await };
                self.upload.insert(self.bucket.call("write to", request)?)
            }
        };

        let piece = std::mem::take(&mut self.piece);
        self.bucket.call("write to", upload.put_part(piece.into()))
    }
}

impl Write for S3Upload {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.piece.len() == PIECE_BYTES {
            self.send_piece().map_err(io::Error::other)?;
        }
        let taken = bytes.len().min(PIECE_BYTES - self.piece.len());
        self.piece.extend_from_slice(&bytes[..taken]);
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Upload for S3Upload {
    fn finish(mut self: Box<Self>) -> anyhow::Result<()> {
        if self.upload.is_some() {
            self.send_piece()?;
        }

        let client = self.bucket.client.clone();
        let path = self.path.clone();
        let upload = self.upload.take();
        let piece = std::mem::take(&mut self.piece);

        let request = async move {
            let Some(mut upload) = upload else {
                return client.put(&path, piece.into()).await;
            };
            let completed = upload.complete().await;
            if completed.is_err() {
                drop(upload.abort().await);
            }
            completed
        };
        self.bucket.call("write to", request).map(drop)
    }
}

impl Drop for S3Upload {
    fn drop(&mut self) {
        if let Some(mut upload) = self.upload.take() {
            // If this fails too, the parts stay until a lifecycle rule of the bucket removes them.
            drop(wait(async move { upload.abort().await }));
        }
    }
}
