//! Email addresses, domains and URLs.
//!
//! International domains are stored in their ASCII form (IDNA, UTS 46).

use mesto_booking::values::Email;

use super::{clean, compatible};

/// The address in `anna@example.com`, `mailto:anna@example.com` or `Anna <anna@example.com>`.
pub(super) fn address(text: &str) -> Option<String> {
    let text = compatible(text);
    let address = match text.strip_suffix('>').and_then(|rest| rest.split_once('<')) {
        Some((name, bracketed)) => {
            let name = name.trim_matches([' ', '"', '\'']);
            let address = without_scheme(bracketed.trim())?;

            // Another address in front of it makes a list.
            if name.contains('@') && !name.eq_ignore_ascii_case(address) {
                return None;
            }
            address
        }
        None => without_scheme(&text)?,
    };

    match address.split_once('@') {
        Some((local, domain)) => Some(format!("{local}@{}", ascii_host(domain)?)),
        None => Some(address.to_owned()),
    }
}

/// Strips `mailto:` and a link's query. Refuses a link with `%`, which may be an escape or a part
/// of the address.
fn without_scheme(text: &str) -> Option<&str> {
    match text.split_once(':') {
        Some((scheme, link)) if scheme.eq_ignore_ascii_case("mailto") => {
            link.split('?').next().filter(|address| !address.contains('%'))
        }
        _ => Some(text),
    }
}

/// A host name in ASCII. One that is ASCII already stays as it is, so that stored hosts are still
/// found.
pub fn ascii_host(host: &str) -> Option<String> {
    if host.is_ascii() {
        return Some(host.to_owned());
    }
    idna::domain_to_ascii(host).ok()
}

/// A sender such as `Место <desk@пример.рф>`, with its domain in ASCII.
pub fn ascii_mailbox(typed: &str) -> Option<String> {
    let text = clean(typed);
    let (start, rest) = text.rsplit_once('@')?;
    let (domain, end) = rest.split_at(rest.find('>').unwrap_or(rest.len()));
    Some(format!("{start}@{}{end}", ascii_host(domain)?))
}

/// A pasted URL, with an international host and path in ASCII.
pub fn ascii_url(typed: &str) -> String {
    let text = clean(typed);
    match url::Url::parse(&text) {
        // The parser adds a slash after a bare host.
        Ok(url) if !text.is_ascii() && !text.ends_with('/') => {
            url.as_str().trim_end_matches('/').to_owned()
        }
        Ok(url) if !text.is_ascii() => url.into(),
        _ => text,
    }
}

/// A prefix of an address, as typed into a search.
pub(crate) struct AddressPrefix {
    /// The prefix of the stored address.
    pub(crate) stored: String,
    /// The beginning of an international domain. Its ASCII form does not begin the ASCII form of
    /// the whole domain.
    domain: Option<String>,
}

impl AddressPrefix {
    pub(crate) fn new(typed: &str) -> Self {
        let mut text = compatible(&clean(typed)).to_lowercase();

        // A pasted link or `Name <address>` is reduced to its address.
        if text.contains([':', '<'])
            && let Ok(email) = super::parse::<Email>(&text)
        {
            text = email.into();
        }

        match text.split_once('@') {
            Some((local, domain)) if !domain.is_ascii() => Self {
                stored: format!("{local}@"),
                domain: Some(idna::domain_to_unicode(domain).0),
            },
            _ => Self { stored: text, domain: None },
        }
    }

    /// Whether an address begins with this prefix.
    pub(crate) fn matches(&self, email: &Email) -> bool {
        let own = email.as_str().rsplit('@').next().unwrap_or_default();
        let begins = |domain: &String| idna::domain_to_unicode(own).0.starts_with(domain);
        email.as_str().starts_with(&self.stored) && self.domain.as_ref().is_none_or(begins)
    }
}
