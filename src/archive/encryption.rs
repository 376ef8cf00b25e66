//! Encryption of an archive's files with age.
//!
//! Nodes have only the public key, so they cannot read what they have shipped.

use std::fs;
use std::io::{self, BufWriter, IntoInnerError, Read, Write};
use std::iter;
use std::os::unix::fs::FileExt as _;
use std::path::Path;

use age::stream::StreamWriter;
use age::{DecryptError, Decryptor, Encryptor, x25519};
use anyhow::{Context as _, anyhow, bail, ensure};

const MAGIC: &[u8] = b"age-encryption.org/";
/// The number of a recipient's last characters that appear in the names of its files.
const TAG_CHARS: usize = 8;

#[expect(deprecated, reason = "`age-keygen` makes such keys, and configurations name them")]
type PublicKey = x25519::Recipient;

/// An age public key.
#[derive(Clone, Debug)]
pub(crate) struct AgeRecipient(PublicKey);

impl AgeRecipient {
    /// Letter case does not count. No error repeats the text, which may be the secret key.
    pub(crate) fn parse(text: &str) -> anyhow::Result<Self> {
        text.to_ascii_lowercase().parse().map(Self).map_err(|_| {
            anyhow!("must be an X25519 public key of age, which begins with age1; `age-keygen -y FILE` prints it")
        })
    }

    /// The ending of its files' names. It tells an operator which key a file needs, and a leader
    /// that the key has changed.
    pub(super) fn suffix(&self) -> String {
        let key = self.0.to_string();
        format!(".{}.age", &key[key.len() - TAG_CHARS..])
    }

    /// Returns a writer that encrypts into `output`. The caller must finish it.
    pub(crate) fn wrap<W: Write>(&self, output: W) -> anyhow::Result<StreamWriter<BufWriter<W>>> {
        let encryptor = Encryptor::with_recipients(iter::once(&self.0 as &dyn age::Recipient))?;
        // age reports a failure to write its header in debug notation, so that goes to a buffer.
        Ok(encryptor.wrap_output(BufWriter::new(output))?)
    }

    pub(crate) fn encrypt(
        &self,
        output: &mut dyn Write,
        fill: impl FnOnce(&mut dyn Write) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let mut writer = self.wrap(output)?;
        fill(&mut writer)?;
        writer.finish()?.into_inner().map_err(IntoInnerError::into_error)?;
        Ok(())
    }
}

/// Whether a file begins as age's files do. Its position does not move.
pub(crate) fn is_encrypted(file: &fs::File) -> bool {
    let mut head = [0; MAGIC.len()];
    file.read_exact_at(&mut head, 0).is_ok() && head == MAGIC
}

/// The secret keys of an identity file, if one was given.
#[derive(Default)]
pub(crate) struct Identities(Vec<x25519::Identity>);

impl Identities {
    pub(crate) fn read(path: &Path) -> anyhow::Result<Self> {
        ensure!(
            !path.to_string_lossy().starts_with("AGE-SECRET-KEY-"),
            "--identity takes the name of a file that holds the key, not the key itself"
        );

        let name = path.display();
        let text = fs::read_to_string(path)
            .with_context(|| format!("cannot read the identity file {name}"))?;

        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
        let mut keys = Vec::new();
        for (line, number) in lines.zip(1..) {
            if !line.is_empty() && !line.starts_with('#') {
                keys.push(line.to_ascii_uppercase().parse().map_err(|_| {
                    anyhow!("line {number} of {name} is not a secret key of age, which begins with AGE-SECRET-KEY-1")
                })?);
            }
        }

        ensure!(!keys.is_empty(), "{name} has no secret key of age");
        Ok(Self(keys))
    }

    /// Opens an encrypted file. Damage behind its header is an error of the reader.
    pub(crate) fn decrypt<R: Read>(
        &self,
        name: &str,
        input: R,
    ) -> anyhow::Result<impl Read + use<R>> {
        let tag = name.strip_suffix(".age").and_then(|rest| rest.rsplit_once('.'));
        let recipient = match tag {
            Some((_, tag)) if tag.len() == TAG_CHARS => format!(" to the recipient age1…{tag}"),
            _ => String::new(),
        };
        ensure!(
            !self.0.is_empty(),
            "it is encrypted{recipient}: give the secret key with --identity FILE"
        );

        let keys = self.0.iter().map(|key| key as &dyn age::Identity);
        match Decryptor::new(input).and_then(|decryptor| decryptor.decrypt(keys)) {
            Ok(reader) => Ok(reader),
            Err(DecryptError::NoMatchingKeys) => {
                bail!("it is encrypted{recipient}, and the identity file has the wrong key")
            }
            Err(DecryptError::Io(error)) if error.kind() == io::ErrorKind::Other => {
                Err(error.into())
            }
            Err(_) => bail!("its encryption header is damaged"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A pair that `age-keygen` has made.
    const PUBLIC_KEY: &str = "age1zr9r2l7lsg0knqk2s6nm55ll5dlhsy8r0da2k0g34ka25d85fp0qy4h8n6";
    const SECRET_KEY: &str =
        "AGE-SECRET-KEY-1SQNGT6KEMH2VREAHERDRL5FX32WF2FQEZVCYQY3T03DG3TJDN4DQPWUPV6";

    #[test]
    fn keys_are_read_in_either_letter_case() -> anyhow::Result<()> {
        let recipient = AgeRecipient::parse(&PUBLIC_KEY.to_ascii_uppercase())?;
        assert_eq!(recipient.suffix(), ".0qy4h8n6.age");
        let mut encrypted = Vec::new();
        recipient.encrypt(&mut encrypted, |file| Ok(file.write_all(b"bookings")?))?;

        let file = tempfile::NamedTempFile::new()?;
        fs::write(&file, SECRET_KEY.to_ascii_lowercase())?;
        let decrypted = Identities::read(file.path())?.decrypt("base", &encrypted[..])?;

        assert_eq!(io::read_to_string(decrypted)?, "bookings");
        Ok(())
    }

    #[test]
    fn a_full_disk_is_reported_in_the_systems_words() {
        let recipient = AgeRecipient::parse(PUBLIC_KEY).expect("a public key");
        let mut full = fs::File::options().write(true).open("/dev/full").expect("Linux has it");

        let error = recipient.encrypt(&mut full, |_| Ok(())).expect_err("nothing fits");

        assert_eq!(error.to_string(), io::Error::from(rustix::io::Errno::NOSPC).to_string());
    }
}
