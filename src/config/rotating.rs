//! A secret that can be rotated, and its files.
//!
//! The configured file holds the value in use. During a rotation, `FILE.rotating` lists the values
//! that are accepted besides, one on each line. Each change replaces one file, so a node can stop
//! at any moment, and nodes on one machine can share the files.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

use super::secret::{Secret, SecretError, write_private_file};
use super::{CLUSTER_SECRET_VARIABLE, Config, OPERATOR_TOKEN_VARIABLE};

/// Each interrupted rotation adds a value, until one is finished.
const MAX_ACCEPTED: usize = 32;

#[derive(Clone, Debug)]
pub struct RotatingSecret {
    variable: &'static str,
    path: PathBuf,
    pub in_use: Secret,
    /// Empty unless a rotation is unfinished. It then includes the value in use.
    pub accepted: Vec<Secret>,
}

impl Config {
    pub fn cluster_secrets(&self) -> Result<RotatingSecret, SecretError> {
        self.shared_secret(CLUSTER_SECRET_VARIABLE, &self.security.secret_file)
    }

    pub fn operator_tokens(&self) -> Result<RotatingSecret, SecretError> {
        self.shared_secret(OPERATOR_TOKEN_VARIABLE, &self.security.operator_token_file)
    }

    /// Loads a secret that all members share. A missing file is reported as lost if other members
    /// have the value.
    fn shared_secret(
        &self,
        variable: &'static str,
        path: &Path,
    ) -> Result<RotatingSecret, SecretError> {
        RotatingSecret::load(variable, path).map_err(|error| match error {
            SecretError::Missing { path, .. } if self.has_members_elsewhere() => {
                SecretError::Lost { path }
            }
            error => error,
        })
    }

    /// Whether this machine has a node of a cluster whose other members have their own secret
    /// files.
    pub fn has_members_elsewhere(&self) -> bool {
        if let [own] = &self.nodes[..] {
            // `mesto init` gives the id 1, so a node with another id has joined.
            return own.id != 1 || self.known_nodes().len() > 1;
        }

        let here = self.nodes.iter().map(|node| self.data_dir(node));
        let here: BTreeSet<_> = here.filter(|data| data.exists()).collect();
        (1..self.nodes.len()).contains(&here.len())
    }
}

fn list_path(path: &Path) -> PathBuf {
    path.with_added_extension("rotating")
}

/// Writes the files of a secret: the value in use, and those of an unfinished rotation.
pub fn write_secret_files(path: &Path, in_use: &str, accepted: &[String]) -> anyhow::Result<()> {
    if !accepted.is_empty() {
        write_lines(&list_path(path), accepted.iter().map(String::as_str))?;
    }
    write_lines(path, [in_use])
}

fn write_lines<'a>(path: &Path, lines: impl IntoIterator<Item = &'a str>) -> anyhow::Result<()> {
    let text: String = lines.into_iter().flat_map(|line| [line, "\n"]).collect();
    write_private_file(path, &text)
}

fn remove_durably(path: &Path) -> anyhow::Result<()> {
    let removed = match fs::remove_file(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed.and_then(|()| File::open(super::secret::folder_of(path))?.sync_all()),
    };
    removed.with_context(|| format!("cannot remove {}", path.display()))
}

impl RotatingSecret {
    fn load(variable: &'static str, path: &Path) -> Result<Self, SecretError> {
        let (in_use, mut accepted) = match Secret::from_environment(variable)? {
            Some(secret) => (secret, Vec::new()),
            None => (Secret::load(variable, path)?, Secret::read_list(variable, &list_path(path))?),
        };

        // A rotation always lists the value in use. This one was replaced by hand, perhaps because
        // the listed ones have leaked.
        if accepted.iter().all(|value| value.expose() != in_use.expose()) {
            accepted.clear();
        }
        Ok(Self { variable, path: path.to_owned(), in_use, accepted })
    }

    /// Every value that is valid, the one in use first.
    pub fn all(&self) -> impl Iterator<Item = &str> {
        let values = [&self.in_use].into_iter().chain(&self.accepted);
        values.map(Secret::expose)
    }

    /// Fails if this node could not store a new value.
    pub fn check_writable(&self) -> anyhow::Result<()> {
        let variable = self.variable;
        ensure!(
            Secret::from_environment(variable)?.is_none(),
            "it takes the value from {variable}, which it cannot change: put the value into {}, and start the node without the variable",
            self.path.display()
        );
        ensure!(
            self.accepted.len() < MAX_ACCEPTED,
            "{} holds the values of too many interrupted rotations: remove those that no node uses",
            list_path(&self.path).display()
        );

        // The only sure test is to write the file, so it gets the value that it has.
        let stored = Secret::load(variable, &self.path).unwrap_or_else(|_| self.in_use.clone());
        write_lines(&self.path, [stored.expose()])
    }

    /// The first step of a rotation: `new` is valid too.
    pub fn accept(&mut self, new: &Secret) -> anyhow::Result<()> {
        let mut accepted = self.accepted.clone();
        for value in [&self.in_use, new] {
            if !accepted.iter().any(|known| known.expose() == value.expose()) {
                accepted.push(value.clone());
            }
        }

        write_lines(&list_path(&self.path), accepted.iter().map(Secret::expose))?;
        self.accepted = accepted;
        Ok(())
    }

    /// The second step, when all nodes accept `new`: it is the value in use.
    pub fn switch_to(&mut self, new: &Secret) -> anyhow::Result<()> {
        write_lines(&self.path, [new.expose()])?;
        self.in_use = new.clone();
        Ok(())
    }

    /// The last step, when all nodes use the same value: no other is valid.
    pub fn finish(&mut self) -> anyhow::Result<()> {
        remove_durably(&list_path(&self.path))?;
        self.accepted.clear();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restart_after_any_step_finds_the_same_values() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("secret");
        let [a, b, c] = [(); 3].map(|()| Secret::random());
        write_secret_files(&path, a.expose(), &[]).expect("it is written");
        let load = || RotatingSecret::load("MESTO_UNSET", &path).expect("it is read");
        let stored = |wanted: &[&Secret]| {
            let wanted = wanted.iter().map(|it| it.expose());
            assert!(load().all().eq(wanted));
        };

        load().accept(&b).expect("it is written");
        stored(&[&a, &a, &b]);
        load().switch_to(&b).expect("it is written");
        stored(&[&b, &a, &b]);
        // The rotation was interrupted, and other nodes may still use `a`.
        load().accept(&c).expect("it is written");
        stored(&[&b, &a, &b, &c]);
        load().switch_to(&c).expect("it is written");
        load().finish().expect("it is removed");
        stored(&[&c]);
        assert_eq!(fs::read_dir(&folder).expect("a folder").count(), 1);

        load().accept(&b).expect("it is written");
        write_secret_files(&path, a.expose(), &[]).expect("it is replaced by hand");
        stored(&[&a]);
    }
}
