//! Client commands against real nodes: streamed backups, the guard of `demo`, and failures' causes.

use std::fs;
use std::process::{Command, Output};

use super::processes::{Cluster, OPERATOR};

fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Runs a command that must exit with `code`.
fn run(cluster: &Cluster, words: &[&str], code: i32) -> Output {
    let mut command = cluster.mesto(words);
    let output = command.current_dir(cluster.folder()).output().expect("mesto runs");
    assert_eq!(output.status.code(), Some(code), "{words:?}: {}", stderr(&output));
    output
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backup_streams_to_standard_output_and_to_a_named_pipe() {
    let cluster = Cluster::start("").await;
    cluster.person("anna").await;
    let path = |name: &str| cluster.folder().join(name);
    let verify = |bytes: &[u8]| {
        fs::write(path("copy"), bytes).expect("the folder is writable");
        run(&cluster, &["verify", "copy"], 0);
    };
    // Through a link, so that a faulty rename cannot replace the device.
    std::os::unix::fs::symlink("/dev/stdout", path("stdout")).expect("a link");
    for name in ["-", "stdout"] {
        let output = run(&cluster, &["backup", name], 0);
        assert!(stderr(&output).contains("digest"), "{}", stderr(&output));
        verify(&output.stdout);
    }
    assert!(!path("-").exists());

    let mut redirected = cluster.mesto(&["backup", "stdout"]);
    redirected.current_dir(cluster.folder());
    redirected.stdout(fs::File::create(path("redirected")).expect("the folder is writable"));
    assert!(redirected.output().expect("mesto runs").status.success());
    verify(&fs::read(path("redirected")).expect("our own file"));

    let pipe = path("pipe");
    let made = Command::new("mkfifo").arg(&pipe).status();
    assert!(made.expect("mkfifo runs").success());
    let reader = std::thread::spawn(|| fs::read(pipe));
    run(&cluster, &["backup", "pipe"], 0);
    assert!(!path("pipe").is_file(), "the pipe was replaced");
    verify(&reader.join().expect("it ends").expect("it reads"));
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_runs_twice_until_the_cluster_is_in_use() {
    let cluster = Cluster::start("").await;
    run(&cluster, &["demo"], 0);
    run(&cluster, &["demo"], 0);
    cluster.space("house", 1).await;
    assert!(stderr(&run(&cluster, &["demo"], 1)).contains("the space"));
    let anna = cluster.person("anna").await;
    assert!(stderr(&run(&cluster, &["demo"], 1)).contains(&anna.email));
    assert!(run(&cluster, &["demo", "--if-unused"], 0).stdout.is_empty());
    run(&cluster, &["demo", "--force"], 0);
}

/// Whether `demo` has marked the node's emails as those of an example.
fn shows_emails(cluster: &Cluster) -> bool {
    cluster.data(1).join("mail/.example").exists()
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_shows_the_emails_of_an_unused_cluster() {
    let cluster = Cluster::prepare(1, "").begin().await;
    run(&cluster, &["demo"], 0);
    assert!(shows_emails(&cluster));

    // Whoever has turned that off keeps it so.
    fs::remove_file(cluster.data(1).join("mail/.example")).expect("the marker");
    run(&cluster, &["demo"], 0);
    assert!(!shows_emails(&cluster));
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_shows_no_emails_where_the_configuration_may_be_anothers() {
    let cluster = Cluster::prepare(1, "").begin().await;
    run(&cluster, &["demo", "--server", &cluster.address(1)], 0);
    assert!(!shows_emails(&cluster));
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_finds_a_real_account_behind_many_of_the_example() {
    let cluster = Cluster::prepare(1, "").begin().await;
    for number in 0..101 {
        let member = serde_json::json!({"email": format!("{number}@foundry.example")});
        assert_eq!(cluster.post(1, "/admin/users", OPERATOR, &member).await.status, 201);
    }

    let anna = cluster.person("anna").await;
    assert!(stderr(&run(&cluster, &["demo"], 1)).contains(&anna.email));
}

#[tokio::test(flavor = "multi_thread")]
async fn demo_never_shows_the_emails_of_a_cluster_in_use() {
    let cluster = Cluster::prepare(1, "").begin().await;
    cluster.person("anna").await;

    for flag in ["--if-unused", "--force"] {
        run(&cluster, &["demo", flag], 0);
        assert!(!shows_emails(&cluster), "{flag}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unoptimised_node_says_so_once_and_load_names_it() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let words = Vec::from_iter("load --fill 1 --users 1 --desks 1 --quiet --json".split(' '));
    let loaded = run(&cluster, &words, 0);
    serde_json::from_slice::<serde_json::Value>(&loaded.stdout).expect("only the summary");
    // The tests are built with the profile of the node.
    let expected = usize::from(env!("MESTO_OPT_LEVEL") == "0");
    for (text, mark) in
        [(cluster.logged(1), " WARN ".to_owned()), (stderr(&loaded), cluster.address(1))]
    {
        let parts = [mark.as_str(), "not optimised", "cargo build --release"];
        let is_warning = |line: &&str| parts.iter().all(|part| line.contains(part));
        assert_eq!(text.lines().filter(is_warning).count(), expected, "{text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hung_first_node_is_named_and_passed_over() {
    let cluster = Cluster::start("").await;
    cluster.pause(1, true);
    let warning = format!("{} does not respond", cluster.address(1));
    for words in [&["backup", "file"][..], &["cluster", "snapshot"]] {
        let said = stderr(&run(&cluster, words, 0));
        assert!(said.contains(&warning), "{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn without_a_majority_commands_say_so_and_5xx_responses_are_warnings() {
    let mut cluster = Cluster::start("[http]\nread_ms = 500\nwrite_ms = 500").await;
    let survivor = cluster.leader().await;
    for id in cluster.ids().into_iter().filter(|id| *id != survivor) {
        cluster.kill(id);
    }
    let noticed = async || {
        let view = cluster.view(survivor).await.expect("it lives");
        let nodes = view["nodes"].as_array().expect("members");
        nodes.iter().filter(|node| node["up"] == true).count() == 1
    };
    cluster.until("the others are missed", noticed).await;
    let dead = (survivor % 3 + 1).to_string();
    for words in [
        &["backup", "file"][..],
        &["cluster", "remove-node", "--id", &dead],
        &["cluster", "transfer-leader"],
        &["admin", "grant", "anna@example.com"],
    ] {
        let said = stderr(&run(&cluster, &[words, &["--timeout-s", "1"]].concat(), 1));
        let cause = format!("the cluster has no majority (node {survivor} reaches 1 of 3");
        let (_, error) = said.split_once("error: ").expect("an error");
        assert!(error.contains(&cause), "{words:?}: {said}");
    }

    for path in ["/readyz", "/readyz", "/readyz", "/api/v1/spaces"] {
        let request = cluster.http.get(cluster.url(survivor, path));
        let response = request.bearer_auth(OPERATOR).send().await;
        assert_eq!(response.expect("a response").status(), 503);
    }
    let logged = cluster.logged(survivor);
    let failed: Vec<&str> = logged.lines().filter(|line| line.contains("status=503")).collect();
    for line in &failed {
        assert!(line.contains(" WARN ") && !line.contains("code=\"\""), "{line}");
    }
    let count = |route: &str| failed.iter().filter(|line| line.contains(route)).count();
    assert_eq!(count("/api/v1/spaces"), 1, "{logged}");
    assert!((1..3).contains(&count("/readyz")), "{logged}");
}
