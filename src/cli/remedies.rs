//! Advice for a node that the system refuses something: a file, disk space, an address or a port.
//!
//! It goes by the error's text, because a failure passes through consensus and the restart for
//! self-repair only as text.

use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::{fs, io};

use rustix::fs::{Access, access};
use rustix::io::Errno;
use rustix::process::geteuid;

const READ_ONLY: &str = "Mount the volume read-write, and look for disk errors with `dmesg`. Under \
    systemd, the service can write only below /var/lib/mesto: add the directory to \
    `ReadWritePaths=` with `systemctl edit mesto`. In a container, put the data on a volume that \
    is not mounted with `:ro` or `readOnly`.";
const PRIVILEGED_PORT: &str =
    "A port below 1024 needs CAP_NET_BIND_SERVICE, which mesto.service has.";
const FULL_DISK: &str = "Free some space on that disk, or enlarge it. Delete nothing in a node's \
    data directory: a full disk does not damage it. Only after a failed restore, empty the \
    directory, and restore again.";
const BUSY_PORT: &str = "Another program has that port, and `sudo ss -ltnp` names it. Stop that \
    program, or give it another port.";
const FOREIGN_ADDRESS: &str = "This machine does not have that address, as `ip address` shows. If \
    it has a new one, write that into cluster.toml, and run `mesto cluster update-node` once the \
    node runs. If a router translates the address, listen on 0.0.0.0 with `http_listen` or \
    `peer_listen`.";

/// The advice that depends on nothing but the system's error.
const BY_ERRNO: [(Errno, &str); 5] = [
    (Errno::ROFS, READ_ONLY),
    (Errno::NOSPC, FULL_DISK),
    (Errno::DQUOT, FULL_DISK),
    (Errno::ADDRINUSE, BUSY_PORT),
    (Errno::ADDRNOTAVAIL, FOREIGN_ADDRESS),
];

/// Returns advice if the text of an error shows such a refusal.
pub(super) fn advice(error: &str) -> Option<String> {
    let known = BY_ERRNO.iter().find(|(errno, _)| failed_action(error, *errno).is_some());
    if let Some((_, advice)) = known {
        return Some((*advice).to_owned());
    }

    let action =
        failed_action(error, Errno::ACCESS).or_else(|| failed_action(error, Errno::PERM))?;
    if action.starts_with("cannot listen on") {
        return Some(PRIVILEGED_PORT.to_owned());
    }

    let uid = geteuid().as_raw();
    let owner = describe_owner(action).unwrap_or_default();
    Some(format!(
        "This process runs as uid {uid}{owner}. Run it as the owner of the node's files, or give \
         the node's directory to this user with `chown -R USER DIRECTORY` and `chmod -R u+rwX DIRECTORY`. \
         The container image runs as uid 8101. Under systemd, the user is `mesto`, and a directory \
         outside /var/lib/mesto also needs `ReadWritePaths=`."
    ))
}

/// The clause before the system's message for `errno`, such as "could not open /data/lock".
fn failed_action(error: &str, errno: Errno) -> Option<&str> {
    let (before, _) = error.split_once(&format!(": {}", io::Error::from(errno)))?;
    before.rsplit(": ").next()
}

fn describe_owner(action: &str) -> Option<String> {
    let path = obstacle(path_in(action)?)?;
    let metadata = fs::metadata(&path).ok()?;
    Some(format!(
        ", and {} belongs to uid {} with mode {:03o}",
        path.display(),
        metadata.uid(),
        metadata.mode() & 0o777
    ))
}

/// The path in a clause, up to its end or a comma. It may contain spaces.
fn path_in(action: &str) -> Option<&Path> {
    let within_path = action.find(['/', '.'])?;
    let start = action[..within_path].rfind(' ')? + 1;
    action[start..].split(", ").next().map(Path::new)
}

/// The nearest existing ancestor of `path`, or else the file in it that this process cannot use.
fn obstacle(path: &Path) -> Option<PathBuf> {
    let is_denied = |path: &Path| access(path, Access::READ_OK | Access::WRITE_OK).is_err();
    let path = std::path::absolute(path).ok()?;
    let nearest = path.ancestors().find(|ancestor| ancestor.exists())?;
    if is_denied(nearest) {
        return Some(nearest.to_owned());
    }

    // The database's errors name only its folder.
    let entries = fs::read_dir(nearest).into_iter().flatten().flatten();
    let denied = entries.map(|entry| entry.path()).find(|file| is_denied(file));
    denied.or_else(|| Some(nearest.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn advice_for(action: &str, errno: Errno) -> String {
        let error = format!("cannot start: {action}: {}", io::Error::from(errno));
        advice(&error).unwrap_or_default()
    }

    #[test]
    fn the_advice_names_the_owner_of_the_nearest_existing_folder() {
        let folder = tempfile::TempDir::with_prefix("with space").expect("a folder");
        let path = folder.path().display();

        let said = advice_for(&format!("could not create {path}/data/node-1"), Errno::ACCESS);
        let owner = format!("{path} belongs to uid {} ", geteuid().as_raw());
        assert!(said.contains(&owner), "{said}");
    }

    #[test]
    fn the_advice_depends_on_the_cause() {
        assert_eq!(advice_for("could not open /data/lock", Errno::ROFS), READ_ONLY);
        assert_eq!(advice_for("cannot listen on 127.0.0.1:80", Errno::ACCESS), PRIVILEGED_PORT);
        assert_eq!(advice_for("could not open /data/lock", Errno::NOSPC), FULL_DISK);
        assert_eq!(advice_for("could not open /data/lock", Errno::IO), "");
    }
}
