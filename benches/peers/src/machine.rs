//! The hardware and operating system, for the report.

use std::fs;
use std::path::Path;

use chrono::Utc;

use crate::results::Machine;

/// Describes this machine. Facts that cannot be determined are reported as unknown.
pub(crate) fn look(data: &Path, commit: &str) -> Machine {
    let read = |path: &str| fs::read_to_string(path).unwrap_or_default();
    let kernel = read("/proc/sys/kernel/osrelease");
    Machine {
        date: Utc::now().date_naive().to_string(),
        cores: std::thread::available_parallelism().map_or(1, usize::from),
        processor: field(&read("/proc/cpuinfo"), "model name").unwrap_or_else(unknown),
        memory_mib: field(&read("/proc/meminfo"), "MemTotal")
            .and_then(|text| text.split(' ').next()?.parse::<u64>().ok())
            .unwrap_or(0)
            / 1_024,
        kernel: format!("Linux {}", kernel.trim()),
        file_system: file_system(&read("/proc/mounts"), data).unwrap_or_else(unknown),
        commit: commit.to_owned(),
        load_before: read("/proc/loadavg")
            .split(' ')
            .next()
            .and_then(|load| load.parse().ok())
            .unwrap_or(0.0),
    }
}

fn unknown() -> String {
    "unknown".to_owned()
}

/// The text behind `name:` in a file of such lines.
fn field(text: &str, name: &str) -> Option<String> {
    let line = text.lines().find(|line| line.starts_with(name))?;
    Some(line.split_once(':')?.1.trim().to_owned())
}

/// The kind of the file system on which a path lies: that of the longest mount point before it, the
/// last one mounted.
fn file_system(mounts: &str, path: &Path) -> Option<String> {
    let mut found: Option<(usize, &str)> = None;
    for line in mounts.lines() {
        let mut fields = line.split(' ');
        let (Some(point), Some(kind)) = (fields.nth(1), fields.next()) else {
            continue;
        };
        if path.starts_with(point) && found.is_none_or(|(length, _)| point.len() >= length) {
            found = Some((point.len(), kind));
        }
    }
    found.map(|(_, kind)| kind.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn field_value_follows_its_name() {
        let text = "processor\t: 0\nmodel name\t: A: B\nMemTotal:   1024 kB\n";
        assert_eq!(field(text, "model name").as_deref(), Some("A: B"));
        assert_eq!(field(text, "MemTotal").as_deref(), Some("1024 kB"));
        assert_eq!(field(text, "flags"), None);
    }

    #[test]
    fn a_path_lies_on_the_nearest_mount() {
        let mounts =
            "/dev/a / ext4 rw 0 0\n/dev/b /var xfs rw 0 0\ntmpfs /var tmpfs rw 0 0\nbroken\n";
        let kind = |path: &str| file_system(mounts, Path::new(path));
        assert_eq!(kind("/home").as_deref(), Some("ext4"));
        assert_eq!(kind("/var/lib").as_deref(), Some("tmpfs"));
        assert_eq!(kind("/variable").as_deref(), Some("ext4"));
        assert_eq!(file_system("", Path::new("/home")), None);
    }

    #[test]
    fn this_machine_is_known() {
        let machine = look(&std::env::temp_dir(), "abc");
        assert!(machine.cores > 0 && machine.memory_mib > 0);
        assert_eq!(machine.date.len(), 10);
    }
}
