//! Encrypted archives, wrong keys, gaps and damaged files.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;

use super::{TO_DIRECTORY, files, first_index, text};
use crate::cluster::age_keys::{AgeKey, KEY, OTHER_KEY};
use crate::cluster::processes::Cluster;

/// Writes an identity file as `age-keygen` does, and returns its path.
pub(super) fn identity_file(cluster: &Cluster, name: &str, key: &AgeKey) -> String {
    let path = cluster.folder().join(name);
    let content = format!("# public key: {}\n{}\n", key.public, key.secret);
    fs::write(&path, content).expect("our own folder");
    text(&path).to_owned()
}

/// Ships a base and three segments or more, then destroys the disk and damages the archive in every
/// way.
async fn damage_is_refused(mut cluster: Cluster, flags: &[&str]) -> Cluster {
    cluster.shipped().await;
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    for day in 1..=3 {
        cluster.book_day(1, &people, day).await;
        cluster.shipped().await;
    }
    let own = cluster.own_archive().await;
    cluster.destroy_disks();
    let archive = cluster.archive();
    let both_fail = |cause: &str| {
        for verb in ["restore", "verify"] {
            cluster.fails(&[&[verb, &archive], flags].concat(), cause);
        }
        assert!(!cluster.data(1).exists(), "nothing was begun");
    };
    let base = files(&own.join("bases")).remove(0);
    let log = files(&own.join("log"));
    let middle = &log[log.len() - 2];
    for file in [&base, middle] {
        let whole = fs::read(file).expect("our own file");
        let mode = fs::metadata(file).expect("our own file").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        let mut flipped = whole.clone();
        flipped[whole.len() - 20] ^= 4;
        for bytes in [&flipped[..], &whole[..whole.len() - 1], b""] {
            fs::write(file, bytes).expect("our own file");
            both_fail(text(file));
            both_fail("damaged");
        }
        fs::write(file, whole).expect("our own file");
    }
    let whole = fs::read(&base).expect("our own file");
    fs::remove_file(&base).expect("our own file");
    both_fail("has log files but no base");
    fs::write(&base, whole).expect("our own file");
    let whole = fs::read(middle).expect("our own file");
    fs::copy(&log[log.len() - 1], middle).expect("our own file");
    both_fail("other entries than its name says");
    fs::remove_file(middle).expect("our own file");
    let missing = first_index(middle);
    both_fail(&format!("gap: entries {missing} to"));
    let before = (missing - 1).to_string();
    let printed = cluster.done(&[&["restore", &archive, "--until", &before], flags].concat());
    assert!(printed.contains(&format!("up to index {before} ")), "{printed}");
    cluster.destroy_disks();

    fs::write(middle, whole).expect("our own file");
    let verified = cluster.mesto(&[&["verify", &archive], flags].concat()).output();
    let verified = verified.expect("mesto runs");
    assert!(verified.status.success(), "{verified:?}");
    assert_eq!(verified.stderr, b"", "only a terminal gets progress bars");
    cluster.restore_archive(flags).await;
    assert_eq!(cluster.active(1, &people[0]).await.len(), 72);
    cluster
}

fn has_an_address(cluster: &Cluster) -> bool {
    let address = b"crowd-0@example.org";
    files(cluster.archive().as_ref()).iter().any(|file| {
        let bytes = fs::read(file).unwrap_or_default();
        bytes.windows(address.len()).any(|found| found == address)
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn gap_or_damaged_file_is_named_and_earlier_history_can_be_restored() {
    let cluster = Cluster::prepare(1, TO_DIRECTORY).begin().await;
    let cluster = damage_is_refused(cluster, &[]).await;
    assert!(has_an_address(&cluster));
    let empty = cluster.folder().join("empty");
    fs::create_dir(&empty).expect("our own folder");
    cluster.fails(&["restore", text(&empty)], "has no base");
}

#[tokio::test(flavor = "multi_thread")]
async fn base_that_is_ahead_of_the_log_is_no_gap() {
    let settings = format!("{TO_DIRECTORY}ship_every_s = 3600\n");
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    let own = cluster.own_archive().await;
    cluster.bases_become(&own, 1).await;
    cluster.space("house", 1).await;
    cluster.terminate(1);
    let shipped = files(&own.join("log"));

    // The first base is old by now, so the node writes another, after entries of its own.
    cluster.change_settings("ship_every_s", "full_every_s = 1\nship_every_s");
    cluster.spawn(1);
    let has_second_base = || async { files(&own.join("bases")).len() >= 2 };
    cluster.until("a second base", has_second_base).await;
    // Long before the hour is over, the log catches up with a new base.
    cluster.ready().await;
    let before = files(&own.join("log")).len();
    cluster.people("crowd", 1).await;
    let has_caught_up = || async { files(&own.join("log")).len() > before };
    cluster.until("the log catches up", has_caught_up).await;
    cluster.kill(1);
    // As if the node had died between writing that base and shipping the entries before it.
    let later_bases = files(&own.join("bases")).split_off(2);
    for file in files(&own.join("log")).iter().chain(&later_bases) {
        if !shipped.contains(file) {
            fs::remove_file(file).expect("our own file");
        }
    }
    let printed = cluster.done(&["verify", text(&own)]);
    assert_eq!(printed.matches("chain ").count(), 2, "{printed}");
    assert!(printed.contains("the log ends before"), "{printed}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn an_encrypted_archive_shows_nothing_and_opens_only_with_its_key() {
    let recipient = KEY.public;
    let next_recipient = OTHER_KEY.public;
    let cluster = Cluster::prepare(1, &format!("{TO_DIRECTORY}recipient = \"{recipient}\"\n"));
    let identity = identity_file(&cluster, "key.txt", &KEY);
    let next_identity = identity_file(&cluster, "next.txt", &OTHER_KEY);
    let mut cluster = damage_is_refused(cluster.begin().await, &["--identity", &identity]).await;
    cluster.shipped().await;
    assert!(!has_an_address(&cluster));
    let own = cluster.own_archive().await;
    let bases = || files(&own.join("bases"));
    let archive = cluster.archive();
    let base = bases().remove(0);
    let config = cluster.config();
    for source in [archive.as_str(), text(&base)] {
        for verb in ["restore", "verify"] {
            cluster.fails(&[verb, source], "give the secret key with --identity");
            cluster.fails(&[verb, source, "--identity", &next_identity], "wrong key");
            cluster.fails(&[verb, source, "--identity", text(&config)], "not a secret key");
        }
    }
    cluster.done(&["verify", text(&base), "--identity", &identity]);

    // Standard input is decrypted too.
    let target = Cluster::prepare(1, "");
    let mut restore =
        target.mesto(&["restore", "-", "--identity", &identity, "--without-data-key"]);
    let output = restore.stdin(fs::File::open(&base).expect("our own file")).output();
    assert!(output.as_ref().is_ok_and(|output| output.status.success()), "{output:?}");

    // A new recipient gets a base of its own at once, so the old key may be lost.
    cluster.terminate(1);
    let settings = fs::read_to_string(&config).expect("our own file");
    let settings = settings.replace(recipient, next_recipient);
    fs::write(&config, settings).expect("our own file");
    cluster.spawn(1);
    cluster.ready().await;
    cluster.until("a second base", || async { bases().len() == 2 }).await;
    cluster.terminate(1);
    cluster.done(&["verify", text(&own), "--latest", "--identity", &next_identity]);

    let settings = fs::read_to_string(&config).expect("our own file");
    fs::write(&config, settings.replace("recipient =", "# recipient =")).expect("our own file");
    cluster.spawn(1);
    let is_refused = || async { cluster.logged(1).contains("has no `recipient`") };
    cluster.until("the alarm", is_refused).await;
    cluster.terminate(1);
    assert!(bases().len() == 2 && !has_an_address(&cluster));
}
