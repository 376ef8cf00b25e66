//! The tables that the cluster can store: `[mail]`, `[backup]` and `[webhooks]`, as values by key.
//!
//! The keys and their types come from the settings' own structs, so a new key needs no code here.

use std::collections::BTreeMap;
use std::env;
use std::path::{self, Path};

use mesto_booking::model::ConfigSecret;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::mail::{SMTP_CLIENT_SECRET_VARIABLE, SMTP_PASSWORD_VARIABLE};
use super::{
    BackupSettings, Config, ConfigProblem, MailSettings, WebhookSettings, check, public_url,
};
use crate::archive::Location;

/// The longest text that is stored, in bytes. All values together fit into a record of any format.
const MAX_TEXT_BYTES: usize = 512;

/// The variables that override a key. If several are set for one key, the last wins.
const VARIABLES: [(&str, &str); 9] = [
    (ConfigSecret::SmtpPassword.key(), SMTP_PASSWORD_VARIABLE),
    (ConfigSecret::SmtpClientSecret.key(), SMTP_CLIENT_SECRET_VARIABLE),
    (ConfigSecret::S3AccessKeyId.key(), "AWS_ACCESS_KEY_ID"),
    (ConfigSecret::S3SecretAccessKey.key(), "AWS_SECRET_ACCESS_KEY"),
    ("backup.s3_region", "AWS_DEFAULT_REGION"),
    ("backup.s3_region", "AWS_REGION"),
    ("backup.s3_endpoint", "AWS_ENDPOINT"),
    ("backup.s3_endpoint", "AWS_ENDPOINT_URL"),
    ("backup.s3_endpoint", "AWS_ENDPOINT_URL_S3"),
];

/// Values by key, such as `mail.smtp_host`.
pub type Values = BTreeMap<String, Value>;

#[derive(Default, Deserialize, Serialize)]
#[serde(default)]
struct Tables {
    mail: MailSettings,
    backup: BackupSettings,
    webhooks: WebhookSettings,
}

impl Tables {
    /// The tables of `config`. A directory in `backup.to` is made absolute.
    fn of(config: &Config) -> Self {
        let mut backup = config.backup.clone();
        backup.to = backup.to.map(|to| {
            let to = match path::absolute(&to) {
                Ok(absolute) if !Location::is_url(&to) => absolute,
                _ => to,
            };
            to.to_string_lossy().into_owned().into()
        });
        Self { mail: config.mail.clone(), backup, webhooks: config.webhooks.clone() }
    }

    fn values(&self) -> Values {
        let tables: BTreeMap<String, Values> =
            serde_json::from_value(json!(self)).expect("each table is an object");
        let keys = tables.into_iter().flat_map(|(table, values)| {
            let key = move |(name, value)| (format!("{table}.{name}"), value);
            values.into_iter().map(key)
        });
        keys.collect()
    }

    fn parse<'a>(
        values: impl IntoIterator<Item = (&'a String, &'a Value)>,
    ) -> Result<Self, String> {
        let mut tables = json!({});
        for (key, value) in values {
            let (table, name) = key.split_once('.').unwrap_or_default();
            tables[table][name] = value.clone();
        }
        serde_json::from_value(tables).map_err(|error| error.to_string())
    }
}

/// Every key that the cluster can store, except the secrets, with its default.
pub fn default_values() -> Values {
    Tables::default().values()
}

/// The keys that the environment sets, secrets included.
pub fn environment_values() -> Values {
    let set = VARIABLES.into_iter().filter_map(|(key, variable)| {
        let text = env::var(variable).ok().filter(|text| !text.is_empty())?;
        Some((key.to_owned(), Value::from(text)))
    });
    set.collect()
}

impl Config {
    /// The keys that the file sets and the cluster could store.
    pub fn file_values(&self) -> Values {
        let mut values = Tables::of(self).values();
        values.retain(|key, _| self.given.contains(key));
        values
    }

    /// Returns this configuration with other `[mail]`, `[backup]` and `[webhooks]` values, and the
    /// problems with those values. A key that this build does not know is ignored, because a later
    /// build may have stored it.
    pub fn with_values(&self, values: &Values) -> (Self, Vec<ConfigProblem>) {
        // Each value is parsed by itself, so that one bad value does not spoil the others.
        let known = default_values();
        let mut problems = Vec::new();
        let mut usable = Vec::new();
        for (key, value) in values.iter().filter(|(key, _)| known.contains_key(*key)) {
            match Tables::parse([(key, value)]) {
                Ok(_) => usable.push((key, value)),
                Err(message) => problems.push(ConfigProblem { key: key.clone(), message }),
            }
        }
        let tables = Tables::parse(usable).expect("each value was parsed by itself");

        let mut config = Self {
            mail: tables.mail,
            backup: tables.backup,
            webhooks: tables.webhooks,
            tolerated: Vec::new(),
            ..self.clone()
        };
        config.mail.spool.clone_from(&self.mail.spool);
        config.mail.convert_domains();

        problems.extend(check::shared_problems(&config));
        (config, problems)
    }

    /// Reads a value for the cluster to store. Text is converted to the key's type.
    pub fn parse_value(&self, key: &str, value: &Value) -> Result<Value, String> {
        let default = default_values().remove(key).unwrap_or_default();
        let value = match value {
            Value::String(text) => convert(key, text.trim(), &default)?,
            value => value.clone(),
        };

        // A mistake that a file may have, with a warning, is refused here.
        let (mut config, mut problems) = self.with_values(&[(key.to_owned(), value)].into());
        if problems.is_empty() {
            public_url::check(&mut config);
            problems.append(&mut config.tolerated);
        }
        if let Some(problem) = problems.into_iter().next() {
            return Err(problem.message);
        }

        if let Some(to) = config.backup.to.as_deref().filter(|to| !Location::is_url(to)) {
            self.check_stored_directory(to)?;
        }
        Ok(Tables::of(&config).values().remove(key).unwrap_or_default())
    }

    /// A stored path means the same on every machine, whatever folder a node starts in.
    fn check_stored_directory(&self, to: &Path) -> Result<(), String> {
        if !to.is_absolute() || to.components().any(|part| part == path::Component::ParentDir) {
            return Err(
                "must be s3://BUCKET/PREFIX, or the full path of a directory that all voters share"
                    .to_owned(),
            );
        }

        let mut data = self.nodes.iter().map(|node| path::absolute(self.data_dir(node)));
        if data.any(|data| data.is_ok_and(|data| to.starts_with(data))) {
            return Err("must not be inside a node's data directory".to_owned());
        }
        Ok(())
    }
}

/// Converts text to the type of `default`. It may be written as in a TOML file, or without quotes
/// and brackets.
fn convert(key: &str, text: &str, default: &Value) -> Result<Value, String> {
    if text.contains(char::is_control) {
        return Err("must be on one line".to_owned());
    }

    let unquoted = |text: &str| match text.parse() {
        Ok(toml::Value::String(inner)) if !inner.contains(char::is_control) => inner,
        _ => text.to_owned(),
    };
    let text = unquoted(text);

    match default {
        Value::Bool(_) => match &*text.to_ascii_lowercase() {
            "true" | "on" | "yes" => Ok(true.into()),
            "false" | "off" | "no" => Ok(false.into()),
            _ => Err("must be true or false".to_owned()),
        },
        Value::Number(_) if key == "mail.smtp_port" => {
            let port = text.parse::<u16>().map(Value::from);
            port.map_err(|_| "must be a whole number from 1 to 65535".to_owned())
        }
        Value::Number(_) => {
            let number = text.replace('_', "").parse::<u64>();
            number.map(Value::from).map_err(|_| "must be a whole number".to_owned())
        }
        Value::Array(_) => {
            let items = text.trim_start_matches('[').trim_end_matches(']');
            let items = items.split([',', ' ']).filter(|item| !item.is_empty());
            Ok(items.map(unquoted).collect())
        }
        _ if key == "mail.smtp_host" && text.matches(':').count() == 1 => {
            Err("must be a host alone; the port goes into mail.smtp_port".to_owned())
        }
        _ if text.is_empty() => Err("is empty; to remove it, use `mesto config unset`".to_owned()),
        _ if text.len() > MAX_TEXT_BYTES => Err(format!("is longer than {MAX_TEXT_BYTES} bytes")),
        _ if matches!(key, "mail.transport" | "mail.smtp_tls") => Ok(text.to_lowercase().into()),
        _ => Ok(text.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(tables: &str) -> Config {
        let text =
            format!("[[nodes]]\nid = 1\nhttp = 'a:1'\npeer = 'a:2'\ndata = 'data'\n{tables}");
        Config::parse(&text, "test", Path::new("/etc")).expect("it is sound")
    }

    #[test]
    fn only_the_keys_that_a_file_sets_are_its_values() {
        let tables =
            "[mail]\nspool = 'x'\nsmtp_port = 587\nmax_letters_per_second = 9\n[backup]\nto = 'b'";
        let expected =
            json!({"backup.to": "/etc/b", "mail.max_emails_per_second": 9, "mail.smtp_port": 587});
        assert_eq!(json!(config(tables).file_values()), expected);
        let repository = Config::parse(include_str!("../../cluster.toml"), "", Path::new("/"));
        assert_eq!(repository.expect("it is sound").file_values(), Values::new());
    }

    #[test]
    fn values_are_read_as_people_type_them() {
        let networks = json!(["10.0.0.0/8", "::1/128"]);
        for (key, text, expected) in [
            ("mail.smtp_port", " 25 ", json!(25)),
            ("mail.transport", "SMTP", json!("smtp")),
            ("mail.smtp_host", "\"münchen.example\"", json!("xn--mnchen-3ya.example")),
            ("mail.smtp_user", "12345", json!("12345")),
            ("mail.from", "\"Desks, Inc\" <a@b.example>", json!("\"Desks, Inc\" <a@b.example>")),
            ("backup.full_every_s", "86_400", json!(86_400)),
            ("backup.to", "s3://bucket/a", json!("s3://bucket/a")),
            ("webhooks.enabled", "Off", json!(false)),
            ("webhooks.allowed_networks", "10.0.0.0/8, ::1", networks.clone()),
            ("webhooks.allowed_networks", "['10.0.0.0/8',\"::1\"]", networks),
            ("webhooks.allowed_networks", "", json!([])),
        ] {
            assert_eq!(config("").parse_value(key, &text.into()), Ok(expected), "{text}");
        }
    }

    #[test]
    fn a_wrong_value_is_refused_with_its_cause() {
        for (key, text, cause) in [
            ("mail.smtp_port", "70000", "65535"),
            ("mail.smtp_host", "a.example:25", "mail.smtp_port"),
            ("mail.smtp_port", "x", "whole number"),
            ("mail.transport", "pigeon", "smtp"),
            ("mail.smtp_user", "a\r\nb", "one line"),
            ("mail.smtp_user", "", "unset"),
            ("mail.public_url", "https://a.example/desks", "path"),
            ("mail.smtp_oauth_token_url", "http://a.example", "https"),
            ("backup.to", "archive", "full path"),
            ("backup.to", "/etc/data/a", "data directory"),
            ("backup.keep_days", "0", "from 1"),
            ("backup.recipient", "age1", "age"),
            ("webhooks.allowed_networks", "10.0.0.1/8", "network"),
        ] {
            let error = config("").parse_value(key, &text.into()).expect_err(text);
            assert!(error.contains(cause), "{key}={text}: {error}");
        }
    }

    #[test]
    fn a_stored_value_of_a_later_build_spoils_no_other() {
        let values = json!({"mail.later": 1, "mail.transport": "later", "backup.keep_days": 7});
        let values = serde_json::from_value(values).expect("it is an object");
        let (config, problems) = config("").with_values(&values);
        let keys: Vec<_> = problems.iter().map(|it| &*it.key).collect();
        assert_eq!((keys, config.backup.keep_days), (vec!["mail.transport"], 7));
    }
}
