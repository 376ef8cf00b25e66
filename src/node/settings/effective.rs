//! The settings in effect on one node.
//!
//! Its file and environment override the cluster's stored values, which override the defaults.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use mesto_booking::model::{ConfigSecret, ConfigValue};
use mesto_service::FieldError;
use mesto_service::shared::MAIL_FOLDER_EMAILS;
use mesto_service::use_cases::cluster_config::pointer;
use mesto_service::use_cases::mail::helo_name;
use mesto_service::use_cases::{
    FileTransport, FolderKind, Sender, Setting, SettingSource, SmtpLogin, SmtpOptions,
    SmtpTransport, StatedOrigin, StoredConfig,
};
use serde_json::Value;

use crate::config::{
    Address, BackupSettings, Config, ConfigProblem, MailTransport, Secret, Values, default_values,
    environment_values,
};

/// The keys that say which machines are called for sending mail.
const SERVER_KEYS: [&str; 3] = ["mail.smtp_host", "mail.smtp_port", "mail.smtp_oauth_token_url"];
/// Nodes may rightly differ in this key.
const OWN_NAME_KEY: &str = "mail.smtp_helo_name";

/// The settings from a node's own file and environment.
#[derive(Clone)]
pub(super) struct Local {
    pub(super) config: Config,
    http: Address,
    data_dir: PathBuf,
    pub(super) file: Values,
    pub(super) environment: Values,
}

impl Local {
    pub(super) fn new(config: &Config, http: Address, data_dir: PathBuf) -> Self {
        Self {
            file: config.file_values(),
            environment: environment_values(),
            config: config.clone(),
            http,
            data_dir,
        }
    }

    /// The same without these keys, so that their stored values are the ones that are checked.
    pub(super) fn without(&self, keys: &BTreeSet<String>) -> Self {
        let mut local = self.clone();
        local.file.retain(|key, _| !keys.contains(key));
        local.environment.retain(|key, _| !keys.contains(key));
        local
    }
}

/// The route of an email under this node's own settings.
pub(in crate::node) enum Route {
    Off,
    Files {
        bookings: FileTransport,
        tokens: FileTransport,
    },
    Server(Box<SmtpTransport>),
    /// Emails wait, because the settings are incomplete.
    Broken(FieldError),
}

/// The settings in effect on a node, and what follows from them.
pub(in crate::node) struct Effective {
    pub(in crate::node) version: u32,
    pub(super) settings: Vec<Setting>,
    /// With the tables that are in effect.
    pub(in crate::node) config: Config,
    pub(super) problems: Vec<ConfigProblem>,
    /// The keys whose value on this node differs from the cluster's, each with a digest of that
    /// value.
    pub(super) deviations: BTreeMap<String, String>,
    pub(in crate::node) route: Route,
    pub(in crate::node) origin: StatedOrigin,
    /// Whether the cluster is a copy, whose mail, backup and webhooks are off.
    is_copy: bool,
    /// The mail server through which a copy tells the administrators that people use it.
    pub(in crate::node) copy_alarm_server: Option<Box<SmtpTransport>>,
}

/// The layers of one node's settings.
struct Layers<'a> {
    local: &'a Local,
    stored: &'a StoredConfig,
}

impl Effective {
    pub(super) fn new(local: &Local, stored: &StoredConfig, is_copy: bool) -> Arc<Self> {
        let layers = Layers { local, stored };
        let (settings, deviations) = layers.settings();
        let (config, problems) = layers.config();

        let from: Option<Sender> = config.mail.from.parse().ok();
        let origin = StatedOrigin {
            sender: from.as_ref().map_or_default(|sender| sender.email.to_string()),
            public_url: config.public_url(&local.http),
        };

        let mistake = problems.iter().find(|problem| problem.key.starts_with("mail."));
        let own_route = || match (mistake, from) {
            (Some(mistake), _) => Route::Broken(error(&mistake.key, "malformed", &mistake.message)),
            (None, Some(from)) => layers.route(&config, from).unwrap_or_else(Route::Broken),
            (None, None) => {
                Route::Broken(error("mail.from", "malformed", "is not an email address"))
            }
        };

        let mut copy_alarm_server = None;
        let route = if is_copy {
            if config.mail.transport == MailTransport::Smtp
                && let Route::Server(server) = own_route()
            {
                copy_alarm_server = Some(server);
            }
            Route::Off
        } else {
            own_route()
        };

        Arc::new(Self {
            version: stored.config.version,
            settings,
            config,
            problems,
            deviations,
            route,
            origin,
            is_copy,
            copy_alarm_server,
        })
    }

    pub(in crate::node) fn is_copy(&self) -> bool {
        self.is_copy
    }

    /// Whether the cluster's own settings name a mail server, whatever this node's file says.
    pub(in crate::node) fn stores_mail_server(&self) -> bool {
        let transport = self.settings.iter().find(|setting| setting.key == "mail.transport");
        transport.is_some_and(|setting| setting.stored == Some("smtp".into()))
    }

    /// The settings of continuous backup, if it is to run.
    pub(in crate::node) fn backup(&self) -> Option<&BackupSettings> {
        let is_sound = self.backup_mistake().is_none();
        let is_on = self.config.backup.to.is_some() && !self.is_copy();
        (is_on && is_sound).then_some(&self.config.backup)
    }

    pub(super) fn backup_mistake(&self) -> Option<&ConfigProblem> {
        self.problems.iter().find(|problem| problem.key.starts_with("backup."))
    }

    pub(in crate::node) fn delivers_webhooks(&self) -> bool {
        let is_sound = !self.problems.iter().any(|problem| problem.key.starts_with("webhooks."));
        self.config.webhooks.enabled && is_sound && !self.is_copy()
    }
}

pub(super) fn error(key: &str, code: &'static str, detail: impl Into<String>) -> FieldError {
    FieldError::new(&pointer(key), code, detail)
}

impl Layers<'_> {
    /// Lists every key with its value and source, in the order of the keys. Also returns
    /// [`Effective::deviations`].
    fn settings(&self) -> (Vec<Setting>, BTreeMap<String, String>) {
        let mut settings = Vec::new();
        let mut deviations = BTreeMap::new();
        for (key, default) in default_values() {
            let in_cluster = self.stored_value(&key);
            let shared = in_cluster.clone().unwrap_or(default);
            let own = self.local.environment.get(&key).or(self.local.file.get(&key));
            if let Some(own) = own
                && *own != shared
                && key != OWN_NAME_KEY
            {
                let digest = blake3::hash(own.to_string().as_bytes()).to_hex();
                deviations.insert(key.clone(), digest[..12].to_owned());
            }

            settings.push(Setting {
                is_secret: false,
                value: own.cloned().unwrap_or(shared),
                source: self.source(&key),
                stored: in_cluster,
                overridden_on: Vec::new(),
                key,
            });
        }

        // A secret is listed without its value.
        settings.extend(ConfigSecret::ALL.map(|secret| Setting {
            key: secret.key().to_owned(),
            is_secret: true,
            value: Value::Null,
            source: self.secret_source(secret),
            stored: self.stored.secrets.contains_key(&secret).then_some(Value::Null),
            overridden_on: Vec::new(),
        }));
        settings.sort_by(|one, other| one.key.cmp(&other.key));
        (settings, deviations)
    }

    /// Returns the node's configuration with the stored values under those of its file, and the
    /// problems with it.
    fn config(&self) -> (Config, Vec<ConfigProblem>) {
        // The archive reads the `AWS_*` variables itself.
        let stored_keys = self.stored.config.values.keys();
        let values = stored_keys
            .filter_map(|key| Some((key.clone(), self.stored_value(key)?)))
            .chain(self.local.file.clone())
            .collect();
        let (mut config, problems) = self.local.config.with_values(&values);

        let s3_secret =
            |secret| Some(Secret::unchecked(self.stored.secrets.get(&secret)?.as_ref()?));
        config.backup.s3_access_key_id = s3_secret(ConfigSecret::S3AccessKeyId);
        config.backup.s3_secret_access_key = s3_secret(ConfigSecret::S3SecretAccessKey);
        (config, problems)
    }

    fn stored_value(&self, key: &str) -> Option<Value> {
        serde_json::from_str(&self.stored.config.values.get(key)?.json).ok()
    }

    fn source(&self, key: &str) -> SettingSource {
        if self.local.environment.contains_key(key) {
            SettingSource::Environment
        } else if self.local.file.contains_key(key) {
            SettingSource::File
        } else if self.stored.config.values.contains_key(key) {
            SettingSource::Cluster
        } else {
            SettingSource::Default
        }
    }

    /// The stored value, if it is the one in effect.
    fn of_cluster(&self, key: &str) -> Option<&ConfigValue> {
        if self.source(key) != SettingSource::Cluster {
            return None;
        }
        self.stored.config.values.get(key)
    }

    /// Whether the value in effect was stored by an administrator, and not by the operator.
    fn is_set_by_admin(&self, key: &str) -> bool {
        self.of_cluster(key).is_some_and(|value| value.by_admin)
    }

    /// The operator's secret never goes to a server that an administrator has named.
    fn secret_source(&self, secret: ConfigSecret) -> SettingSource {
        let is_redirected = secret.recipients().iter().any(|key| self.is_set_by_admin(key));
        if self.local.environment.contains_key(secret.key()) && !is_redirected {
            SettingSource::Environment
        } else if self.stored.secrets.contains_key(&secret) {
            SettingSource::Cluster
        } else {
            SettingSource::Default
        }
    }

    fn secret(&self, secret: ConfigSecret) -> Result<String, FieldError> {
        let key = secret.key();
        let missing = |detail: String| error(key, "secret_missing", detail);
        match self.secret_source(secret) {
            SettingSource::Environment => {
                Ok(self.local.environment[key].as_str().unwrap_or_default().to_owned())
            }
            SettingSource::Cluster => self.stored.secrets[&secret].clone().ok_or_else(|| {
                missing("cannot be read, because this node lacks the data key".to_owned())
            }),
            SettingSource::Default | SettingSource::File => Err(missing(format!(
                "is needed for mail.smtp_user; add {key}=- to `mesto config set`, which then reads it from standard input"
            ))),
        }
    }

    fn route(&self, config: &Config, from: Sender) -> Result<Route, FieldError> {
        match config.mail.transport {
            MailTransport::Off => Ok(Route::Off),
            MailTransport::File => self.file_route(config, &from),
            MailTransport::Smtp => self.server_route(config, from),
        }
    }

    fn file_route(&self, config: &Config, from: &Sender) -> Result<Route, FieldError> {
        let folder = config.mail_folder(&self.local.data_dir);
        let open = |path: PathBuf, kind| {
            FileTransport::open(&path, kind, from.clone(), MAIL_FOLDER_EMAILS).map_err(|why| {
                let detail = format!("cannot open the folder for emails: {why}");
                error("mail.spool", "unreachable", detail)
            })
        };

        Ok(Route::Files {
            tokens: open(folder.clone(), FolderKind::Tokens)?,
            bookings: open(folder.join("bookings"), FolderKind::Bookings)?,
        })
    }

    fn server_route(&self, config: &Config, from: Sender) -> Result<Route, FieldError> {
        // A server that an administrator has chosen is restricted to the same networks as webhooks.
        let is_default_host = self.source("mail.smtp_host") == SettingSource::Default;
        let is_guarded = SERVER_KEYS.iter().any(|key| self.is_set_by_admin(key))
            || (is_default_host && self.is_set_by_admin("mail.transport"));

        let mail = &config.mail;
        let default_name = || helo_name(mail.public_url.as_deref(), &from);
        let options = SmtpOptions {
            host: mail.smtp_host.clone(),
            port: mail.smtp_port,
            tls: mail.smtp_tls,
            login: self.login(config)?,
            helo_name: mail.smtp_helo_name.clone().unwrap_or_else(default_name),
            allowed_networks: is_guarded.then(|| config.webhooks.allowed_networks.clone()),
        };

        let server = SmtpTransport::new(options, from)
            .map_err(|why| error("mail.smtp_host", "malformed", why.to_string()))?;
        Ok(Route::Server(Box::new(server)))
    }

    fn login(&self, config: &Config) -> Result<Option<SmtpLogin>, FieldError> {
        let mail = &config.mail;
        let needed = |key, value: &Option<String>| {
            let missing = || error(key, "malformed", "is needed for XOAUTH2");
            value.clone().ok_or_else(missing)
        };

        if let Some(token_url) = mail.smtp_oauth_token_url.clone() {
            return Ok(Some(SmtpLogin::OAuth2 {
                user: needed("mail.smtp_user", &mail.smtp_user)?,
                token_url,
                client_id: needed("mail.smtp_oauth_client_id", &mail.smtp_oauth_client_id)?,
                client_secret: self.secret(ConfigSecret::SmtpClientSecret)?,
                scope: mail.smtp_oauth_scope.clone(),
            }));
        }

        let Some(user) = mail.smtp_user.clone() else {
            return Ok(None);
        };
        let password = self.secret(ConfigSecret::SmtpPassword)?;
        Ok(Some(SmtpLogin::Password { user, password }))
    }
}
