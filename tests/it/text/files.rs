//! Space documents, `cluster.toml` and secret files as Windows editors save them.

use std::{fs, os::unix::fs::PermissionsExt};

use mesto::config::Config;

use super::{SPACE, refused_at, succeeded};
use crate::api::fixture::{Fixture, OPERATOR, Response, nevsky, put};

const TOML: &str = r#"slug = "nevsky"
name = "Nevsky"
time_zone = "UTC"
opening_hours = { mon = [[08:00:00, "20:00"]] }

[[closures]]
date = 2027-05-03
"#;
/// "Коворкинг на Невском проспекте" in Windows-1251.
const CYRILLIC: &[u8] = b"\xca\xee\xe2\xee\xf0\xea\xe8\xed\xe3 \xed\xe0 \xcd\xe5\xe2\xf1\xea\xee\xec \xef\xf0\xee\xf1\xef\xe5\xea\xf2\xe5";

fn notepad(text: &str) -> Vec<u8> {
    format!("\u{feff}{}", text.replace('\n', "\r\n")).into_bytes()
}

fn utf_16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn named(document: &str, name: &[u8]) -> Vec<u8> {
    let (before, after) = document.split_once("Nevsky").expect("a name");
    [before.as_bytes(), name, after.as_bytes()].concat()
}

async fn upload(app: &Fixture, kind: &str, body: &[u8]) -> Response {
    let call = put(SPACE).token(OPERATOR).bare_body(body);
    app.send(call.header("content-type", &format!("application/{kind}"))).await
}

#[tokio::test]
async fn a_document_from_notepad_is_taken_with_toml_s_dates_and_times() {
    let app = Fixture::new();
    let space = succeeded(upload(&app, "toml", &notepad(TOML)).await);
    assert_eq!(space["closures"][0]["date"], "2027-05-03");
    assert_eq!(space["opening_hours"]["mon"][0][0], "08:00");
    succeeded(upload(&app, "json", &notepad(&format!("{:#}", nevsky()))).await);
}

#[tokio::test]
async fn another_encoding_is_named_unless_it_is_declared() {
    let app = Fixture::new();
    for (kind, document) in [("json", &*format!("{:#}", nevsky())), ("toml", TOML)] {
        for (body, encoding) in [
            (utf_16(&format!("\u{feff}{document}")), "UTF-16"),
            (utf_16(document), "UTF-16"),
            (named(document, CYRILLIC), "windows-1251"),
            (named(document, b"Caf\xe9 M\xfcller"), "windows-1252"),
        ] {
            let response = upload(&app, kind, &body).await;
            response.is_problem(400, &format!("malformed_{kind}"));
            let names = |word| response.text.contains(word);
            assert!(names(encoding) && names("UTF-8"), "{}", response.text);
        }
        let declared = format!("{kind}; charset=\"Windows-1251\"");
        let space = succeeded(upload(&app, &declared, &named(document, CYRILLIC)).await);
        assert_eq!(space["name"], "Коворкинг на Невском проспекте");
    }
}

#[tokio::test]
async fn a_mistake_in_toml_names_its_line() {
    let app = Fixture::new();
    let with = |from, to| TOML.replace(from, to).into_bytes();
    let response = upload(&app, "toml", &with("\"UTC\"", "UTC")).await;
    response.is_problem(400, "malformed_toml");
    assert!(response.text.contains("line 3"), "{}", response.text);
    let response = upload(&app, "toml", &with("date =", "dat =")).await;
    refused_at(&response, "/closures/0/dat", "unknown_field", "line 7");
    let response = upload(&app, "toml", &with("UTC", "Mars")).await;
    refused_at(&response, "/time_zone", "unknown_time_zone", "line 3");
    // JSON has no such number, and `null` would lift the limit.
    let endless = with("\n\n", "\nrules = { hours_per_week = nan }\n");
    let response = upload(&app, "toml", &endless).await;
    refused_at(&response, "/rules/hours_per_week", "wrong_type", "line 5");
}

#[tokio::test]
async fn a_document_from_a_word_processor_names_the_character_at_fault() {
    let app = Fixture::new();
    for (kind, document) in [("json", &*format!("{:#}", nevsky())), ("toml", TOML)] {
        for (typed, hint) in
            [("“Nevsky”", "straight quotes"), ("\u{a0}\"Nevsky\"", "no-break space")]
        {
            let body = document.replace("\"Nevsky\"", typed);
            let response = upload(&app, kind, body.as_bytes()).await;
            assert!(response.text.contains(hint), "{}", response.text);
        }
    }
}

#[tokio::test]
async fn a_weekday_that_is_given_twice_is_refused() {
    let body = nevsky().to_string().replace("\"tue\"", "\"mon\"");
    let response = upload(&Fixture::new(), "json", body.as_bytes()).await;
    refused_at(&response, "/opening_hours/mon", "duplicate_field", "twice");
}

#[test]
fn a_configuration_and_its_secrets_are_read_as_windows_saves_them() {
    let text = r#"# Nevsky
[[nodes]]
id = 1
http = "127.0.0.1:8101"
peer = "127.0.0.1:8201"
data = "data"
[mail]
from = "Коворкинг <desk@пример.рф>"
smtp_host = "почта.пример.рф"
public_url = "https://пример.рф"
"#;
    let secret = "0123456789abcdef0123456789abcdef";
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("cluster.toml");
    let powershell = |text: &str| utf_16(&format!("\u{feff}{text}\r\n"));
    for save in [notepad, powershell] {
        fs::write(&path, save(text)).expect("it is written");
        let config = Config::load(&path).expect("it is read");
        assert_eq!(config.mail.from, "Коворкинг <desk@xn--e1afmkfd.xn--p1ai>");
        assert_eq!(config.mail.smtp_host, "xn--80a1acny.xn--e1afmkfd.xn--p1ai");
        let url = config.mail.public_url.as_deref();
        assert_eq!(url, Some("https://xn--e1afmkfd.xn--p1ai"));

        let file = &config.security.secret_file;
        fs::create_dir_all(file.parent().expect("a folder")).expect("it is made");
        fs::write(file, save(&format!("{secret} \n"))).expect("it is written");
        fs::set_permissions(file, fs::Permissions::from_mode(0o600)).expect("it is private");
        assert_eq!(config.cluster_secret().expect("a secret").expose(), secret);
    }
    let (before, after) = text.split_once("# Nevsky").expect("a comment");
    let ascii = after.split("[mail]").next().expect("the nodes");
    let bytes = [before.as_bytes(), ascii.as_bytes(), b"# ", CYRILLIC].concat();
    fs::write(&path, bytes).expect("it is written");
    let error = Config::load(&path).expect_err("a guess").to_string();
    assert!(error.contains("windows-1251"), "{error}");
    assert!(error.contains("line 7"), "{error}");
}
