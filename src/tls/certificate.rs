//! A certificate with its key: reading both from PEM files, and the certificate's dates and names.
//!
//! No error quotes a file, because a key may be in the wrong one.

#![expect(
    clippy::redundant_closure_for_method_calls,
    reason = "the methods of a yasna reader are not general enough over its lifetimes"
)]

use std::fs::File;
use std::io::Read as _;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context as _, anyhow, ensure};
use jiff::Timestamp;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject as _};
use rustls::sign::CertifiedKey;
use yasna::{
    ASN1Result, BERReader, Tag,
    models::{ObjectIdentifier, TaggedDerValue},
    tags::TAG_UTCTIME,
};

/// The longest PEM file. A system's whole bundle of authorities has a quarter of this.
const MAX_FILE_BYTES: u64 = 1 << 20;
const SUBJECT_ALT_NAME: &[u64] = &[2, 5, 29, 17];
const AUTHORITY_KEY_IDENTIFIER: &[u64] = &[2, 5, 29, 35];

/// A chain and the private key of its first certificate.
pub(crate) struct Certificate {
    pub(crate) key: Arc<CertifiedKey>,
    pub(crate) fields: Fields,
}

/// The certificate fields that Mesto parses itself. Verification is left to rustls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fields {
    pub(crate) not_before: Timestamp,
    pub(crate) not_after: Timestamp,
    /// The DNS names, in lower case.
    pub(crate) names: Vec<String>,
    /// The content of its DER encoding.
    pub(crate) serial: Vec<u8>,
    pub(crate) authority_key_id: Option<Vec<u8>>,
}

impl Certificate {
    pub(crate) fn new(
        chain: Vec<CertificateDer<'static>>,
        key: PrivateKeyDer<'static>,
    ) -> anyhow::Result<Self> {
        let fields = Fields::of(chain.first().context("there is no certificate")?)?;

        let key = mesto_raft::tls_provider().key_provider.load_private_key(key).map_err(|_| {
            anyhow!("the key is not RSA of 2048 to 4096 bits, ECDSA P-256 or P-384, or Ed25519")
        })?;
        let key = CertifiedKey::new(chain, key);
        key.keys_match().map_err(|error| match error {
            rustls::Error::InconsistentKeys(_) => anyhow!(
                "the key does not match the first certificate, which must be the site's own"
            ),
            error => anyhow!("the first certificate is not valid X.509 version 3 ({error})"),
        })?;
        Ok(Self { key: Arc::new(key), fields })
    }

    /// Reads `tls.cert_file` and `tls.key_file`.
    pub(crate) fn load(cert_file: &Path, key_file: &Path) -> anyhow::Result<Self> {
        let chain = read_chain("tls.cert_file", cert_file)?;

        let cert_name = cert_file.display();
        let key_name = key_file.display();
        let key =
            PrivateKeyDer::from_pem_slice(&read("tls.key_file", key_file)?).map_err(|_| {
                anyhow!(
                    "tls.key_file {key_name} holds no private key in PEM form without a passphrase"
                )
            })?;

        Self::new(chain, key).map_err(|error| {
            anyhow!("cannot use tls.key_file {key_name} with tls.cert_file {cert_name}: {error}")
        })
    }
}

/// The certificates in a PEM file, at least one. `setting` is the key or flag that names the file.
pub(crate) fn read_chain(
    setting: &str,
    path: &Path,
) -> anyhow::Result<Vec<CertificateDer<'static>>> {
    let name = path.display();
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&read(setting, path)?).collect();
    let chain = chain.map_err(|_| anyhow!("{setting} {name} is damaged or cut off"))?;
    ensure!(
        !chain.is_empty(),
        "{setting} {name} holds no certificate in PEM form (-----BEGIN CERTIFICATE-----)"
    );
    Ok(chain)
}

fn read(setting: &str, path: &Path) -> anyhow::Result<Vec<u8>> {
    let name = path.display();
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes))
        .map_err(|error| anyhow!("cannot read {setting} {name}: {error}"))?;
    ensure!(
        bytes.len() as u64 <= MAX_FILE_BYTES,
        "{setting} {name} is longer than 1 MiB, so it is not the PEM file that is needed"
    );
    Ok(bytes)
}

impl Fields {
    /// Reads a certificate in DER (RFC 5280, section 4.1).
    pub(crate) fn of(der: &[u8]) -> anyhow::Result<Self> {
        let fields = yasna::parse_der(der, |certificate| {
            certificate.read_sequence(|parts| {
                let fields = signed_part(parts.next())?;
                let _signature = (parts.next().read_der()?, parts.next().read_der()?);
                Ok(fields)
            })
        });
        fields.map_err(|_| anyhow!("the first certificate is not valid X.509"))
    }

    /// When two thirds of its lifetime have passed.
    pub(crate) fn renew_at(&self) -> Timestamp {
        self.not_after - self.not_after.duration_since(self.not_before) / 3
    }
}

/// Reads the part of a certificate that its issuer has signed (`TBSCertificate`).
fn signed_part(reader: BERReader<'_, '_>) -> ASN1Result<Fields> {
    reader.read_sequence(|parts| {
        parts.read_optional(|version| {
            version.read_tagged(Tag::context(0), |number| number.read_u8())
        })?;
        let serial = parts.next().read_tagged_der()?.value().to_vec();
        // The algorithm and the issuer.
        for _ in 0..2 {
            parts.next().read_der()?;
        }
        let (not_before, not_after) =
            parts.next().read_sequence(|dates| Ok((time(dates.next())?, time(dates.next())?)))?;

        let mut extensions = Vec::new();
        while let Some(part) = parts.read_optional(|part| part.read_tagged_der())? {
            if part.tag() == Tag::context(3) {
                extensions = yasna::parse_der(part.value(), read_extensions)?;
            }
        }

        let extension = |wanted: &[u64]| {
            let found = extensions.iter().find(|(id, _)| id.components() == wanted);
            found.map(|(_, value)| value.as_slice())
        };
        Ok(Fields {
            not_before,
            not_after,
            names: extension(SUBJECT_ALT_NAME).map_or(Ok(Vec::new()), dns_names)?,
            serial,
            authority_key_id: extension(AUTHORITY_KEY_IDENTIFIER).and_then(key_identifier),
        })
    })
}

fn time(reader: BERReader<'_, '_>) -> ASN1Result<Timestamp> {
    let seconds = if reader.lookahead_tag()? == TAG_UTCTIME {
        reader.read_utctime()?.datetime().unix_timestamp()
    } else {
        reader.read_generalized_time()?.datetime().unix_timestamp()
    };
    // 31 December 9999 means "never", and is a day beyond what a timestamp holds.
    Ok(Timestamp::from_second(seconds).unwrap_or(Timestamp::MAX))
}

fn read_extensions(extensions: BERReader<'_, '_>) -> ASN1Result<Vec<(ObjectIdentifier, Vec<u8>)>> {
    extensions.collect_sequence_of(|extension| {
        extension.read_sequence(|parts| {
            let id = parts.next().read_oid()?;
            let _critical = parts.read_optional(|part| part.read_bool())?;
            Ok((id, parts.next().read_bytes()?))
        })
    })
}

/// The parts of an extension that is a sequence.
fn parts(extension: &[u8]) -> ASN1Result<Vec<TaggedDerValue>> {
    yasna::parse_der(extension, |parts| parts.collect_sequence_of(|part| part.read_tagged_der()))
}

fn key_identifier(extension: &[u8]) -> Option<Vec<u8>> {
    let parts = parts(extension).ok()?;
    let id = parts.iter().find(|part| part.tag() == Tag::context(0))?;
    Some(id.value().to_vec())
}

fn dns_names(extension: &[u8]) -> ASN1Result<Vec<String>> {
    let names = parts(extension)?;
    let dns = names.iter().filter(|name| name.tag() == Tag::context(2));
    let text = dns.map(|name| String::from_utf8_lossy(name.value()).to_ascii_lowercase());
    Ok(text.collect())
}
