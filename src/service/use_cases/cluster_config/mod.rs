//! The configuration stored in the cluster: showing it, changing it, and sending a test email.
//!
//! A key has its name in `cluster.toml`, such as `mail.smtp_host`. A node's file or environment
//! overrides the stored value on that node. The node parses and applies the values, and the service
//! reaches it through [`Configurator`].

mod stored;

use std::{
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
    sync::Arc,
};

use futures_util::future::BoxFuture;
use mesto_booking::model::{ADMIN_TABLE, ConfigChange, ConfigSecret};
use mesto_booking::values::{gate, text};
use mesto_booking::{Fingerprint, Instant, query};
use serde::{Deserialize, Serialize};
use serde_json::Value;

pub use stored::StoredConfig;

use crate::shared::entropy::random;
use crate::shared::{
    Admin, Consistency, ControlError, Failure, FieldError, Indexed, IpNetwork, MailRoute,
    NodeReport, Write, boxed,
};
use crate::use_cases::{Email, Service, StatedOrigin};

/// The longest secret, in bytes.
const MAX_SECRET_BYTES: usize = 2_048;

/// New values by key. `null` removes the stored value. A number, a switch or a list may be given as
/// text.
pub type SettingChanges = BTreeMap<String, Value>;

/// The node's side of the configuration.
pub trait Configurator: Send + Sync + 'static {
    /// Every key that the cluster can store, as it is in effect on this node now.
    fn settings(&self) -> Vec<Setting>;

    /// The values that this node's file and environment set, secrets included.
    fn local_values(&self) -> SettingChanges;

    /// The value as it is stored, or why the key cannot have it.
    fn parse(&self, key: &str, value: &Value) -> Result<Value, FieldError>;

    /// Checks the configuration that a change would make, and tests the mail server and the archive
    /// if the change concerns them.
    fn check<'a>(
        &'a self,
        new: &'a StoredConfig,
        changed: &'a BTreeSet<String>,
    ) -> BoxFuture<'a, Result<(), Vec<FieldError>>>;

    fn origin(&self) -> StatedOrigin;

    fn callable_networks(&self) -> Vec<IpNetwork>;

    /// The folders to which the cluster's nodes write emails, as if all were on this machine. There
    /// are none unless this node writes emails to files.
    fn mail_folders(&self) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Sends an email at once. Returns the server's reply, or why it was not sent.
    fn send_now<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<String, String>>;

    /// This node's report as of now. The service adds the problems that it knows.
    fn report(&self) -> NodeReport;
}

/// The source of a value on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingSource {
    Default,
    Cluster,
    File,
    Environment,
}

impl SettingSource {
    /// Whether it overrides a stored value.
    pub fn is_local(self) -> bool {
        matches!(self, Self::File | Self::Environment)
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Default => "default",
            Self::Cluster => "cluster",
            Self::File => "file",
            Self::Environment => "environment",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    pub key: String,
    pub is_secret: bool,
    /// The value on this node; `null` if there is none, and for every secret. A secret is set
    /// unless its source is the default.
    pub value: Value,
    pub source: SettingSource,
    /// The value in the cluster, if it has one; `null` for a secret.
    pub stored: Option<Value>,
    /// The members whose file or environment sets this key, as far as they are up.
    pub overridden_on: Vec<u64>,
}

#[derive(Clone, Debug)]
pub struct ConfigView {
    /// The node whose values these are.
    pub node: u64,
    pub settings: Vec<Setting>,
    /// Whether nothing can be stored until `mesto cluster upgrade`.
    pub needs_upgrade: bool,
    /// Whether secrets can be stored. If not, `mesto cluster rotate data-key` makes a data key.
    pub has_data_key: bool,
}

impl ConfigView {
    pub fn get(&self, key: &str) -> Option<&Setting> {
        self.settings.iter().find(|setting| setting.key == key)
    }
}

/// The JSON pointer with which a [`FieldError`] names a key.
pub fn pointer(key: &str) -> String {
    format!("/{}", key.replace('~', "~0").replace('/', "~1"))
}

impl Service {
    /// Connects the service to its node. Only the first call has an effect.
    pub fn set_configurator(&self, configurator: Arc<dyn Configurator>) {
        self.configurator.get_or_init(|| configurator);
    }

    fn configurator(&self) -> Result<&dyn Configurator, Failure> {
        let missing = || ControlError::Refused("this node has no configuration".to_owned());
        Ok(&**self.configurator.get().ok_or_else(missing)?)
    }

    /// The networks that webhooks may call beside the public Internet.
    pub(crate) fn callable_networks(&self) -> Vec<IpNetwork> {
        match self.configurator.get() {
            Some(configurator) => configurator.callable_networks(),
            None => self.callable_networks.clone(),
        }
    }

    /// A `Message-ID` for an email that is not about a ledger event.
    pub(crate) fn new_message_id(&self, origin: &StatedOrigin) -> String {
        let domain = origin.sender.rsplit('@').next().unwrap_or_default();
        format!("{:032x}@{domain}", u128::from_be_bytes(random(self.entropy())))
    }

    /// Whether emails reach their recipients: some member has a mail server. It needs no majority.
    pub fn has_mail_server(&self) -> bool {
        let mut reports = self.node_reports().into_values();
        reports.any(|report| report.mail == MailRoute::Smtp)
    }

    /// The configuration on this node. An administrator sees only `[mail]`.
    #[boxed]
    pub async fn cluster_config(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<ConfigView>, Failure> {
        let Indexed { value: has_data_key, index } = self
            .read_as_admin_at(admin, consistency, |view| {
                // A new cluster activates the key of its file with its first signing key.
                let is_new = query::newest_signing_key(view.store).is_none();
                query::data_key(view.store).is_some()
                    || (is_new && self.data_keys.newest().is_some())
            })
            .await?;

        let mut settings = self.configurator()?.settings();
        settings
            .retain(|setting| *admin == Admin::Operator || setting.key.starts_with(ADMIN_TABLE));

        let reports = self.node_reports();
        for setting in &mut settings {
            let overriding =
                reports.iter().filter(|(_, report)| report.overrides.contains(&setting.key));
            setting.overridden_on = overriding.map(|(node, _)| *node).collect();
        }

        let value = ConfigView {
            node: self.replica.cluster().node,
            settings,
            needs_upgrade: !self.is_enabled(gate::HAS_CLUSTER_CONFIG),
            has_data_key,
        };
        Ok(Indexed { value, index })
    }

    /// Checks and stores values; all of them or none. It can take ten seconds, because it tests the
    /// mail server and the archive.
    ///
    /// An administrator may change only `[mail]`, and keys that this node's file or environment
    /// sets are left out of that change. A server that an administrator names is under the address
    /// guard of webhooks, and does not get a secret that was stored before.
    ///
    /// # Errors
    /// [`Failure::Fields`] with the [`pointer()`] of each key, and the code `unknown`, `malformed`,
    /// `no_data_key`, `secret_missing` or `unreachable`; [`Failure::UpgradePending`].
    #[boxed]
    pub async fn change_cluster_config(
        &self,
        admin: &Admin,
        write: &Write,
        mut changes: SettingChanges,
    ) -> Result<Indexed<ConfigView>, Failure> {
        let view = self.cluster_config(admin, Consistency::Linearizable).await?;
        self.require_format(gate::HAS_CLUSTER_CONFIG.format()).await?;

        if *admin != Admin::Operator {
            if !changes.keys().all(|key| key.starts_with(ADMIN_TABLE)) {
                return Err(Failure::Forbidden);
            }
            changes.retain(|key, _| {
                view.value.get(key).is_none_or(|setting| !setting.source.is_local())
            });
        }

        let write = Write {
            terms_start: Default::default(),
            fingerprint: fingerprint(&changes),
            ..write.clone()
        };
        let change = self.parse_changes(changes, view.value.has_data_key)?;
        if change.values.is_empty() && change.secrets.is_empty() {
            return Ok(view);
        }

        let index = match self.check_change(admin, change).await {
            Ok(change) => self.store_change(admin, &write, &change).await?,
            Err(failure) => self.replay_or(admin.actor(), &write, failure).await?.index,
        };

        // The response shows this node's settings, so it waits until the node has applied the
        // change.
        let shown = async {
            self.replica.wait_applied(index, self.read_deadline()).await?;
            self.cluster_config(admin, Consistency::LOCAL).await
        };
        shown.await.map_err(Failure::after)
    }

    /// Stores the values that this node's file and environment set. Secrets are left out if the
    /// cluster has no data key.
    #[boxed]
    pub async fn adopt_cluster_config(
        &self,
        write: &Write,
    ) -> Result<Indexed<ConfigView>, Failure> {
        let operator = &Admin::Operator;
        let view = self.cluster_config(operator, Consistency::Linearizable).await?;
        let mut changes = self.configurator()?.local_values();
        changes.retain(|key, _| view.value.has_data_key || ConfigSecret::of_key(key).is_none());
        self.change_cluster_config(operator, write, changes).await
    }

    /// Sends a test email from this node now, and returns the server's reply.
    ///
    /// # Errors
    /// [`Failure::Control`] with [`ControlError::Refused`], whose text says why it was not sent.
    #[boxed]
    pub async fn send_test_email(
        &self,
        admin: &Admin,
        to: &text::Email,
    ) -> Result<Indexed<String>, Failure> {
        // The operator may test without a majority. An administrator's role must be current.
        let consistency = match admin {
            Admin::Operator => Consistency::LOCAL,
            Admin::User(_) => Consistency::Linearizable,
        };
        let Indexed { value: language, index } = self
            .read_as_admin_at(admin, consistency, |view| {
                let preferred = admin
                    .caller()
                    .and_then(|caller| query::preferences(view.store, caller.user).language);
                preferred.unwrap_or_else(|| query::settings(view.store).language)
            })
            .await?;

        let configurator = self.configurator()?;
        let message_id = self.new_message_id(&configurator.origin());
        let now = Instant::from_ms(self.now_ms());
        let email = Email::test(to.as_str(), language.tag(), &message_id, now)
            .with_legal_links(&self.local_legal_links());

        let reply = configurator.send_now(&email).await.map_err(ControlError::Refused)?;
        Ok(Indexed { value: reply, index })
    }

    /// Parses every value, and reports the errors of all keys together.
    fn parse_changes(
        &self,
        changes: SettingChanges,
        has_data_key: bool,
    ) -> Result<ParsedChange, Failure> {
        let mut change = ParsedChange::default();
        let mut errors = Vec::new();
        let configurator = self.configurator()?;

        for (key, value) in changes {
            match ConfigSecret::of_key(&key) {
                Some(secret) => match parse_secret(secret, &value, has_data_key) {
                    Ok(text) => {
                        change.secrets.insert(secret, text);
                    }
                    Err(error) => errors.push(error),
                },
                None => match configurator.parse(&key, &value) {
                    Ok(parsed) => {
                        let json = (!parsed.is_null()).then(|| parsed.to_string());
                        change.values.insert(key, json);
                    }
                    Err(error) => errors.push(error),
                },
            }
        }

        if errors.is_empty() { Ok(change) } else { Err(Failure::Fields(errors)) }
    }

    /// Has the node check the configuration that would result, and notes the version that the
    /// check was based on.
    async fn check_change(
        &self,
        admin: &Admin,
        mut change: ParsedChange,
    ) -> Result<ParsedChange, Failure> {
        let old = self.read_local(|view| StoredConfig::read(view.store, &self.data_keys))?.value;
        let by_admin = *admin != Admin::Operator;

        // The operator who names the host is responsible for its port too, which lifts the address
        // guard.
        if !by_admin
            && change.values.contains_key("mail.smtp_host")
            && let Some((key, port)) = old.config.values.get_key_value("mail.smtp_port")
        {
            let port = Some(port.json.clone());
            change.values.entry(key.clone()).or_insert(port);
        }

        change.version = old.config.version;
        let new = old.changed(&change.values, &change.secrets, by_admin);
        let secrets = change.secrets.keys().map(|secret| secret.key().to_owned());
        let changed = change.values.keys().cloned().chain(secrets).collect();
        self.configurator()?.check(&new, &changed).await.map_err(Failure::Fields)?;
        Ok(change)
    }

    /// Wraps the secrets with the data key and proposes the change. Returns the log index.
    async fn store_change(
        &self,
        admin: &Admin,
        write: &Write,
        change: &ParsedChange,
    ) -> Result<u64, Failure> {
        let proposed = self
            .propose_wrapped(admin.actor(), write, |active| {
                let mut secrets = BTreeMap::new();
                for (secret, text) in &change.secrets {
                    let wrap = |text: &String| {
                        let key =
                            active.ok_or_else(|| Failure::Fields(vec![no_data_key(*secret)]))?;
                        self.data_keys.wrap(key, &stored::bytes(text), self.entropy())
                    };
                    secrets.insert(*secret, text.as_ref().map(wrap).transpose()?);
                }

                let command = ConfigChange {
                    expected_version: change.version,
                    values: change.values.clone(),
                    secrets,
                };
                Ok(command.into())
            })
            .await?;
        Ok(proposed.index)
    }
}

/// A parsed change, with its secrets in clear.
#[derive(Default)]
struct ParsedChange {
    /// The version of the configuration with which it was checked.
    version: u32,
    values: BTreeMap<String, Option<String>>,
    secrets: BTreeMap<ConfigSecret, Option<String>>,
}

/// A fingerprint is stored, and a fast hash of a password could be guessed, so it has only the
/// names of secrets.
fn fingerprint(changes: &SettingChanges) -> Fingerprint {
    let shown = changes.iter().map(|(key, value)| match ConfigSecret::of_key(key) {
        Some(_) => format!("{key:?}={};", value.is_null()),
        None => format!("{key:?}={value};"),
    });
    Fingerprint::of(&[b"config", shown.collect::<String>().as_bytes()])
}

fn parse_secret(
    secret: ConfigSecret,
    value: &Value,
    has_data_key: bool,
) -> Result<Option<String>, FieldError> {
    let is_valid = |text: &str| {
        (1..=MAX_SECRET_BYTES).contains(&text.len()) && !text.contains(char::is_control)
    };
    match value {
        Value::Null => Ok(None),
        _ if !has_data_key => Err(no_data_key(secret)),
        Value::String(text) if is_valid(text) => Ok(Some(text.clone())),
        _ => {
            let detail = format!("must be one line of text, of 1 to {MAX_SECRET_BYTES} bytes");
            Err(FieldError::new(&pointer(secret.key()), "malformed", detail))
        }
    }
}

fn no_data_key(secret: ConfigSecret) -> FieldError {
    let detail = "a secret is stored only under a data key, and this cluster has none: run `mesto cluster rotate data-key` first";
    FieldError::new(&pointer(secret.key()), "no_data_key", detail)
}
