//! The credentials and the address of an S3 server.
//!
//! They come from the usual `AWS_` environment variables, the file that one of them names, or else
//! the settings.
//!
//! There is no other source. In particular, the metadata service of a cloud instance is never
//! asked.

use std::sync::Arc;
use std::{fmt, fs, future};

use anyhow::{Context as _, bail, ensure};
use futures_util::future::BoxFuture;
use object_store::CredentialProvider;
use object_store::aws::AwsCredential;
use parking_lot::Mutex;
use reqwest::Url;

const FILE_VARIABLE: &str = "AWS_SHARED_CREDENTIALS_FILE";

/// The `s3_` keys of `[backup]`. The environment overrides them.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct S3Options {
    pub(crate) endpoint: Option<String>,
    pub(crate) region: Option<String>,
    /// Whether each upload carries a checksum, as Object Lock requires.
    pub(crate) checksums: bool,
    pub(crate) access_key_id: Option<String>,
    pub(crate) secret_access_key: Option<String>,
}

impl S3Options {
    /// The server's URL, from the environment or else the settings. `variable` looks up an
    /// environment variable.
    pub(super) fn endpoint_in_effect(
        &self,
        variable: impl Fn(&str) -> Option<String>,
    ) -> Option<String> {
        let names = ["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_ENDPOINT"];
        let set = names.into_iter().filter_map(variable).find(|url| !url.is_empty());
        set.or_else(|| self.endpoint.clone())
    }
}

impl Default for S3Options {
    fn default() -> Self {
        Self {
            endpoint: None,
            region: None,
            checksums: true,
            access_key_id: None,
            secret_access_key: None,
        }
    }
}

impl fmt::Debug for S3Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("S3Options(redacted)")
    }
}

/// Everything that is needed to reach a bucket's server.
pub(super) struct S3Access {
    pub(super) credentials: S3Credentials,
    pub(super) region: String,
    /// `None` for Amazon's own servers.
    pub(super) endpoint: Option<Url>,
}

impl S3Access {
    /// `variable` looks up an environment variable.
    pub(super) fn read(
        options: &S3Options,
        variable: impl Fn(&str) -> Option<String>,
    ) -> anyhow::Result<Self> {
        let variable = |name: &str| variable(name).filter(|value| !value.is_empty());
        let credentials = S3Credentials::read(options, variable)?;

        let region = variable("AWS_REGION")
            .or_else(|| variable("AWS_DEFAULT_REGION"))
            .or(options.region.clone())
            .unwrap_or_else(|| "us-east-1".to_owned());
        check_region(&region).context("AWS_REGION or backup.s3_region")?;

        let endpoint = options
            .endpoint_in_effect(variable)
            .as_deref()
            .map(parse_endpoint)
            .transpose()
            .context("AWS_ENDPOINT_URL or backup.s3_endpoint")?;
        Ok(Self { credentials, region, endpoint })
    }
}

/// A profile in a credentials file.
struct Profile {
    file: String,
    name: String,
}

impl Profile {
    fn read(&self) -> anyhow::Result<AwsCredential> {
        let Self { file, name } = self;
        let text = fs::read_to_string(file)
            .with_context(|| format!("cannot read {file}, which {FILE_VARIABLE} names"))?;
        credential(|key| in_profile(&text, name, key)).with_context(|| {
            format!("{file} has no aws_access_key_id and aws_secret_access_key under [{name}]")
        })
    }
}

/// The credentials for each request. A file is read every time, because another program may renew
/// it.
pub(super) struct S3Credentials {
    profile: Option<Profile>,
    /// They stay in use while the file is absent or half written.
    last: Mutex<Arc<AwsCredential>>,
}

impl S3Credentials {
    /// Takes the keys from the environment, or else from the file that it names, or else from
    /// `options`.
    fn read(
        options: &S3Options,
        variable: impl Fn(&str) -> Option<String>,
    ) -> anyhow::Result<Self> {
        let has_keys =
            variable("AWS_ACCESS_KEY_ID").is_some() || variable("AWS_SECRET_ACCESS_KEY").is_some();
        let profile = match variable(FILE_VARIABLE) {
            Some(file) if !has_keys => Some(Profile {
                file,
                name: variable("AWS_PROFILE").unwrap_or_else(|| "default".to_owned()),
            }),
            _ => None,
        };

        let stored = |name: &str| match name {
            "AWS_ACCESS_KEY_ID" => options.access_key_id.clone(),
            "AWS_SECRET_ACCESS_KEY" => options.secret_access_key.clone(),
            _ => None,
        };
        let found = match &profile {
            Some(profile) => Some(profile.read()?),
            None if has_keys => credential(variable),
            None => credential(stored),
        };

        let found = found.with_context(|| {
            format!(
                "there are no credentials for S3: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or {FILE_VARIABLE}. Nodes also \
                 take backup.s3_access_key_id and backup.s3_secret_access_key from `mesto config set`, but other commands cannot read those"
            )
        })?;
        Ok(Self { profile, last: Mutex::new(checked(found)?) })
    }

    fn current(&self) -> Arc<AwsCredential> {
        let renewed = self.profile.as_ref().map(|profile| profile.read().and_then(checked));
        let mut last = self.last.lock();
        if let Some(Ok(renewed)) = renewed {
            *last = renewed;
        }
        Arc::clone(&last)
    }
}

impl fmt::Debug for S3Credentials {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Credentials(redacted)")
    }
}

impl CredentialProvider for S3Credentials {
    type Credential = AwsCredential;

    fn get_credential<'a, 'b>(&'a self) -> BoxFuture<'b, object_store::Result<Arc<AwsCredential>>>
    where
        'a: 'b,
        Self: 'b,
    {
        Box::pin(future::ready(Ok(self.current())))
    }
}

fn checked(credential: AwsCredential) -> anyhow::Result<Arc<AwsCredential>> {
    let keys = [&credential.key_id, &credential.secret_key];
    let is_visible = |value: &String| value.bytes().all(|byte| byte.is_ascii_graphic());
    ensure!(
        keys.into_iter().chain(&credential.token).all(is_visible),
        "the credentials for S3 must be visible ASCII characters, without spaces or line breaks"
    );
    Ok(Arc::new(credential))
}

/// Builds a credential from `value`, which looks up its parts by the names of their environment
/// variables.
fn credential(value: impl Fn(&str) -> Option<String>) -> Option<AwsCredential> {
    Some(AwsCredential {
        key_id: value("AWS_ACCESS_KEY_ID")?,
        secret_key: value("AWS_SECRET_ACCESS_KEY")?,
        token: value("AWS_SESSION_TOKEN"),
    })
}

/// The value of `key`, in any case, under `[profile]`.
fn in_profile(text: &str, profile: &str, key: &str) -> Option<String> {
    let heading = format!("[{profile}]");
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    lines
        .skip_while(|line| *line != heading)
        .skip(1)
        .take_while(|line| !line.starts_with('['))
        .filter_map(|line| line.split_once('='))
        .find(|(name, _)| name.trim().eq_ignore_ascii_case(key))
        .map(|(_, value)| value.trim().to_owned())
}

pub(crate) fn check_region(text: &str) -> anyhow::Result<()> {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    ensure!(!text.is_empty() && text.bytes().all(is_plain), "must be a name such as eu-central-1");
    Ok(())
}

/// No error repeats the text, which may have a password in it.
pub(crate) fn parse_endpoint(text: &str) -> anyhow::Result<Url> {
    match Url::parse(text) {
        Ok(url)
            if matches!(url.scheme(), "http" | "https")
                && !url.authority().contains('@')
                && url.query().or(url.fragment()).is_none() =>
        {
            Ok(url)
        }
        _ => bail!(
            "must be a URL such as https://s3.example.com:9000, without a password or a query"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(variables: &[(&str, &str)]) -> Result<S3Access, String> {
        read_with(&S3Options::default(), variables)
    }

    fn read_with(options: &S3Options, variables: &[(&str, &str)]) -> Result<S3Access, String> {
        let variable = |wanted: &str| {
            let found = variables.iter().find(|(name, _)| *name == wanted);
            found.map(|(_, value)| (*value).to_owned())
        };
        S3Access::read(options, variable).map_err(|error| format!("{error:#}"))
    }

    const KEY: (&str, &str) = ("AWS_ACCESS_KEY_ID", "id");
    const SECRET: (&str, &str) = ("AWS_SECRET_ACCESS_KEY", "hidden");

    #[test]
    fn credentials_come_from_the_environment_or_else_from_the_profile() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        let text = "[default]\r\naws_access_key_id = one\r\naws_secret_access_key=a=b\r\n\
                    [other]\n# aws_access_key_id = old\naws_access_key_id = two\naws_secret_access_key = c\naws_session_token = t\n";
        fs::write(&file, text).expect("it is writable");
        let file = (FILE_VARIABLE, file.path().to_str().expect("UTF-8"));
        let found = |variables: &[(&str, &str)]| {
            let found = read(variables).expect("they are complete").credentials.current();
            format!("{} {} {:?}", found.key_id, found.secret_key, found.token)
        };
        assert_eq!(found(&[file, KEY, SECRET]), "id hidden None");
        assert_eq!(found(&[file]), "one a=b None");
        assert_eq!(found(&[file, ("AWS_PROFILE", "other")]), "two c Some(\"t\")");
        assert!(read(&[file, ("AWS_PROFILE", "third")]).is_err());
    }

    #[test]
    fn the_environment_overrides_the_settings() {
        let options = S3Options {
            endpoint: Some("https://stored.example".to_owned()),
            region: Some("stored-1".to_owned()),
            access_key_id: Some("stored-id".to_owned()),
            secret_access_key: Some("stored-secret".to_owned()),
            ..S3Options::default()
        };
        let found = |variables: &[(&str, &str)]| {
            let access = read_with(&options, variables).expect("they are complete");
            let keys = access.credentials.current();
            let url = access.endpoint.expect("it is set");
            format!("{} {} {} {url}", keys.key_id, keys.secret_key, access.region)
        };
        assert_eq!(found(&[]), "stored-id stored-secret stored-1 https://stored.example/");
        let region = ("AWS_REGION", "own-1");
        let url = ("AWS_ENDPOINT_URL", "http://own.example");
        assert_eq!(found(&[KEY, SECRET, region, url]), "id hidden own-1 http://own.example/");
        assert!(read_with(&options, &[KEY]).is_err(), "two sources are not mixed");
        assert!(!format!("{options:?}").contains("stored-secret"));
    }

    #[test]
    fn renewed_file_is_reloaded_and_partial_file_is_skipped() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        let write = |id: &str, rest: &str| {
            let text = format!("[default]\naws_access_key_id = {id}\n{rest}");
            fs::write(&file, text).expect("it is writable");
        };
        write("one", "aws_secret_access_key = a");
        let access = read(&[(FILE_VARIABLE, file.path().to_str().expect("UTF-8"))]);
        let credentials = access.expect("they are complete").credentials;
        write("two", "");
        assert_eq!(credentials.current().key_id, "one");
        write("two", "aws_secret_access_key = b");
        assert_eq!(credentials.current().key_id, "two");
    }

    #[test]
    fn missing_or_malformed_settings_are_named_and_not_repeated() {
        let endpoint = |url| ("AWS_ENDPOINT_URL", url);
        for (variables, cause) in [
            (&[][..], "no credentials"),
            (&[SECRET], "no credentials"),
            (&[KEY, (SECRET.0, "hidden\n")], "line breaks"),
            (&[KEY, SECRET, ("AWS_REGION", "a/b")], "AWS_REGION"),
            (&[KEY, SECRET, endpoint("host:9000")], "must be a URL"),
            (&[KEY, SECRET, endpoint("http://a:hidden@b")], "password"),
        ] {
            let why = read(variables).err().expect("a refusal");
            assert!(why.contains(cause) && !why.contains("hidden"), "{why}");
        }
    }
}
