//! `mesto verify` names the data key that a restore needs.

use std::fs;

use mesto_service::shared::DataKeys;

use super::{TO_DIRECTORY, text};
use crate::cluster::processes::Cluster;

#[tokio::test(flavor = "multi_thread")]
async fn verify_names_the_data_key_and_says_whether_it_is_there() {
    let settings = format!("[security]\ndata_key_file = \"data.key\"\n{TO_DIRECTORY}");
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    let archive = cluster.archive();
    let key_file = cluster.folder().join("data.key");
    cluster.people("crowd", 1).await;
    cluster.shipped().await;
    assert!(!cluster.done(&["verify", &archive]).contains("data key"));

    cluster.done(&["cluster", "rotate", "data-key"]);
    let old_keys = fs::read_to_string(&key_file).expect("the rotation wrote it");
    cluster.done(&["cluster", "rotate", "data-key"]);
    let keys = fs::read_to_string(&key_file).expect("the rotation wrote it");
    let id = DataKeys::id_of(keys.lines().last().expect("a key"));
    let backup = cluster.folder().join("mesto.backup");
    cluster.done(&["backup", text(&backup)]);
    cluster.shipped().await;
    cluster.destroy_disks();

    for source in [archive.as_str(), text(&backup)] {
        fs::write(&key_file, &keys).expect("our own file");
        let printed = cluster.done(&["verify", source]);
        let line = format!("{id} is needed, and is in {}", text(&key_file));
        assert!(printed.contains(&line) && printed.ends_with("sound\n"), "{printed}");

        // The server's own key is right, but the copy in the safe is outdated.
        let safe = cluster.folder().join("safe.key");
        fs::copy(&key_file, &safe).expect("our own folder");
        fs::write(&safe, &old_keys).expect("our own file");
        let lack = format!("for lack of the data key {id}");
        cluster.fails(&["verify", source, "--data-key", text(&safe)], &lack);
        cluster.fails(&["verify", source, "--data-key", "absent.key"], "absent.key is missing");

        fs::write(&key_file, &old_keys).expect("our own file");
        cluster.fails(&["verify", source], &lack);
        cluster.fails(&["restore", source], &id.to_string());

        let mut elsewhere = cluster.mesto(&["verify", source]);
        let output = elsewhere.env("MESTO_CONFIG", "absent.toml").output().expect("mesto runs");
        let printed = String::from_utf8_lossy(&output.stdout);
        let line = format!("{id} is needed, and was not looked for");
        assert!(output.status.success() && printed.contains(&line), "{printed}");
    }
}
