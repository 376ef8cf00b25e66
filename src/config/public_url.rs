//! The check of `mail.public_url`: a scheme, a host and a port, and nothing else.
//!
//! The pages work only at the root of a host, where their links and `__Host-` cookies point. The
//! first release accepted any URL, so a node still starts with one.

use url::Url;

use super::{Config, ConfigProblem};

/// Records the URL's problems, and removes the parts that would break links or reveal a secret in
/// every email. A path stays, because the operator may redirect it.
pub(super) fn check(config: &mut Config) {
    let Some(text) = &mut config.mail.public_url else {
        return;
    };

    let mut note = |cause: &str| {
        config.tolerated.push(ConfigProblem {
            key: "mail.public_url".to_owned(),
            message: format!("{cause}; write it like https://desks.example.com"),
        });
    };

    let Ok(url) = Url::parse(text) else {
        return note("it has no valid host or port, so links in emails will not work");
    };
    if url.path() != "/" {
        note("it has a path, but the pages work only at the root of a host of their own");
    }

    let has_credentials = !url.username().is_empty() || url.password().is_some();
    for (is_there, part) in [
        (has_credentials, "a user name or password"),
        (url.query().is_some(), "a query"),
        (url.fragment().is_some(), "a fragment"),
    ] {
        if is_there {
            note(&format!("it has {part}, which links in emails leave out"));
            *text = url.origin().ascii_serialization() + url.path().trim_end_matches('/');
        }
    }
}
