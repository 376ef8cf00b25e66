//! An S3 server in memory that records its requests. It checks no signatures, only the access key.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::body::Bytes;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::response::{IntoResponse as _, Response};
use parking_lot::Mutex;

#[derive(Default)]
pub(super) struct Bucket {
    pub(super) objects: BTreeMap<String, Bytes>,
    /// `LIST`, or the method, of each request.
    pub(super) requests: Vec<String>,
    /// `Some(true)` refuses a PUT without a checksum, as Object Lock does; `Some(false)` refuses
    /// one with it.
    pub(super) wants_checksum: Option<bool>,
    pub(super) refuses_puts: bool,
    /// The end of the names that cannot be written.
    pub(super) refused_suffix: Option<&'static str>,
    pub(super) refuses_deletes: bool,
    /// The only access key that works, if not all do.
    pub(super) access_key: Option<&'static str>,
}

fn refuse(status: StatusCode, code: &str) -> Response {
    (status, format!("<Error><Code>{code}</Code></Error>")).into_response()
}

impl Bucket {
    pub(super) fn count(&self, kind: &str) -> usize {
        self.requests.iter().filter(|it| *it == kind).count()
    }

    pub(super) fn names(&self, ending: &str) -> Vec<String> {
        let names = self.objects.keys().filter(|name| name.ends_with(ending));
        names.cloned().collect()
    }

    fn respond(
        &mut self,
        method: &Method,
        uri: &Uri,
        headers: &HeaderMap,
        body: Bytes,
    ) -> Response {
        let query = form_urlencoded::parse(uri.query().unwrap_or_default().as_bytes());
        let query: BTreeMap<String, String> = query.into_owned().collect();
        let is_list = query.contains_key("list-type");
        let kind = if is_list { "LIST" } else { method.as_str() };
        self.requests.push(kind.to_owned());
        let authorization = headers["authorization"].to_str().expect("text");
        if self.access_key.is_some_and(|key| !authorization.contains(&format!("Credential={key}/")))
        {
            return refuse(StatusCode::FORBIDDEN, "InvalidAccessKeyId");
        }
        let has_checksum = headers.contains_key("x-amz-checksum-sha256");
        match kind {
            "LIST" => self.list(&query).into_response(),
            "PUT" if self.refuses_puts => refuse(StatusCode::FORBIDDEN, "AccessDenied"),
            "PUT" if self.refused_suffix.is_some_and(|suffix| uri.path().ends_with(suffix)) => {
                refuse(StatusCode::FORBIDDEN, "AccessDenied")
            }
            "PUT" if self.wants_checksum == Some(!has_checksum) => {
                refuse(StatusCode::BAD_REQUEST, "InvalidRequest")
            }
            "PUT" => {
                let name = uri.path().trim_start_matches("/bucket/");
                self.objects.insert(name.to_owned(), body);
                [("etag", "\"1\"")].into_response()
            }
            // Only whole objects are read.
            "GET" => match self.objects.get(uri.path().trim_start_matches("/bucket/")) {
                Some(bytes) => {
                    let range = format!("bytes 0-{}/{}", bytes.len() - 1, bytes.len());
                    let headers = [("content-range", &*range), ("etag", "\"1\"")];
                    (StatusCode::PARTIAL_CONTENT, headers, bytes.clone()).into_response()
                }
                None => refuse(StatusCode::NOT_FOUND, "NoSuchKey"),
            },
            "DELETE" if self.refuses_deletes => refuse(StatusCode::FORBIDDEN, "AccessDenied"),
            // Bulk deletes are refused, as by some real servers.
            "DELETE" => {
                self.objects.remove(uri.path().trim_start_matches("/bucket/"));
                StatusCode::NO_CONTENT.into_response()
            }
            _ => refuse(StatusCode::NOT_IMPLEMENTED, "NotImplemented"),
        }
    }

    fn list(&self, query: &BTreeMap<String, String>) -> String {
        let value = |name: &str| query.get(name).map_or("", String::as_str);
        let prefix = value("prefix");
        let after = value("start-after");
        let mut items = BTreeSet::new();
        for (name, bytes) in &self.objects {
            let Some(rest) = name.strip_prefix(prefix).filter(|_| name.as_str() > after) else {
                continue;
            };
            items.insert(match rest.split_once('/') {
                Some((folder, _)) if value("delimiter") == "/" => {
                    format!("<CommonPrefixes><Prefix>{prefix}{folder}/</Prefix></CommonPrefixes>")
                }
                _ => format!(
                    "<Contents><Key>{name}</Key><Size>{}</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>",
                    bytes.len()
                ),
            });
        }
        format!("<ListBucketResult>{}</ListBucketResult>", String::from_iter(items))
    }
}

/// Returns the server's URL, and its one bucket, which is named `bucket`.
pub(super) async fn serve(bucket: Bucket) -> (String, Arc<Mutex<Bucket>>) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await;
    let listener = listener.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("it is bound"));
    let bucket = Arc::new(Mutex::new(bucket));
    let shared = Arc::clone(&bucket);
    let respond = move |method: Method, uri: Uri, headers: HeaderMap, body: Bytes| {
        std::future::ready(shared.lock().respond(&method, &uri, &headers, body))
    };
    let router = axum::Router::new().fallback(respond);
    tokio::spawn(async { axum::serve(listener, router).await });
    (url, bucket)
}
