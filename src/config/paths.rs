//! Paths in the configuration.
//!
//! Relative ones start at the file's directory, and `~` is the home directory.

use std::{
    env,
    path::{Path, PathBuf},
};

use super::{Config, ConfigProblem};
use crate::archive::Location;

/// Resolves every path against `directory`, and returns those that cannot be resolved.
pub(super) fn resolve_all(config: &mut Config, directory: &Path) -> Vec<ConfigProblem> {
    let nodes = config.nodes.iter_mut().enumerate();
    let nodes = nodes.map(|(position, node)| (format!("nodes[{position}].data"), &mut node.data));
    let archive = config.backup.to.as_mut();
    let others = [
        ("security.secret_file", Some(&mut config.security.secret_file)),
        ("security.operator_token_file", Some(&mut config.security.operator_token_file)),
        ("security.metrics_token_file", config.security.metrics_token_file.as_mut()),
        ("security.data_key_file", config.security.data_key_file.as_mut()),
        ("tls.cert_file", config.tls.cert_file.as_mut()),
        ("tls.key_file", config.tls.key_file.as_mut()),
        ("tls.acme_ca_file", config.tls.acme_ca_file.as_mut()),
        ("mail.spool", config.mail.spool.as_mut()),
        ("backup.to", archive.filter(|to| !Location::is_url(to) && !to.is_empty())),
    ];
    let others = others.into_iter().filter_map(|(key, path)| Some((key.to_owned(), path?)));

    let mut problems = Vec::new();
    for (key, path) in nodes.chain(others) {
        let literal = directory.join(&*path);
        // An ordinary path is not looked at, because it may be on a mount that hangs.
        if !is_shell_syntax(path) {
            *path = literal;
            continue;
        }

        let expanded = in_home(path);
        // For a path that cannot be expanded, checking the first folder is enough, because the rest
        // may belong to another node.
        let was_used = match (&expanded, path.iter().next()) {
            (None, Some(first)) => directory.join(first).exists(),
            _ => literal.exists(),
        };

        if was_used {
            // The first release took such paths literally. A node must find its data and its secret
            // again.
            let message = format!(
                "a folder of that literal name exists, so the path means {}; move its content and write the full path",
                literal.display()
            );
            config.tolerated.push(ConfigProblem { key, message });
            *path = literal;
        } else if let Some(expanded) = expanded {
            *path = expanded;
        } else {
            let message = format!(
                "cannot expand {}: variables and `~name` are not supported, and `~/` needs a home directory; write the full path",
                path.display()
            );
            problems.push(ConfigProblem { key, message });
        }
    }
    problems
}

/// Expands `~` in a path from the environment or from `--dir=~/…`, where service managers and
/// shells leave it. A path that exists as it is written stays.
pub fn expand_home(path: PathBuf) -> PathBuf {
    match in_home(&path) {
        Some(expanded) if !path.exists() => expanded,
        _ => path,
    }
}

fn is_shell_syntax(path: &Path) -> bool {
    path.to_string_lossy().starts_with(['~', '$'])
}

fn in_home(path: &Path) -> Option<PathBuf> {
    let rest = path.strip_prefix("~").ok()?;
    Some(env::home_dir()?.join(rest))
}
