//! Who carries a node's letters, by its configuration.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context as _;
use mesto_service::{
    limits::LETTERS_SPOOLED_MAX,
    mail::{
        Carrier, FileCarrier, Sender, SmtpCarrier, SmtpOptions,
        express::{Express, Nobody},
        postman::Postman,
        spool::{Spool, SpoolOptions},
    },
};

use crate::config::{Config, MailTransport, NodeSettings, SMTP_PASSWORD_VARIABLE};

/// What a node sends letters with.
pub(super) struct Mail {
    /// Letters with a token, at once.
    pub(super) postman: Arc<dyn Postman>,
    /// Letters about bookings; none where there is to be no mail.
    pub(super) carrier: Option<Arc<dyn Carrier>>,
    /// From which address they come.
    pub(super) sender: String,
}

/// Sets it up. `data` is the node's folder.
pub(super) fn mail(config: &Config, node: &NodeSettings, data: &Path) -> anyhow::Result<Mail> {
    let settings = &config.mail;
    let from: Sender = settings.from.parse().context("mail.from is no address")?;
    let sender = from.email.to_string();
    let own = || format!("http://{}", node.http);
    let public_url = settings.public_url.clone().unwrap_or_else(own);
    let folder = settings.spool.clone().unwrap_or_else(|| data.join("mail"));
    let (postman, carrier): (Arc<dyn Postman>, Option<Arc<dyn Carrier>>) = match settings.transport
    {
        MailTransport::Off => (Arc::new(Nobody), None),
        MailTransport::File => {
            let options = SpoolOptions {
                folder: folder.clone(),
                from: settings.from.clone(),
                public_url,
            };
            let cannot = "cannot open the folder for letters";
            let spool = Spool::open(options).context(cannot)?;
            let carrier = FileCarrier::open(&folder.join("bookings"), from, LETTERS_SPOOLED_MAX);
            (Arc::new(spool), Some(Arc::new(carrier.context(cannot)?)))
        }
        MailTransport::Smtp => {
            let signed_in = |user: &String| {
                let password = std::env::var(SMTP_PASSWORD_VARIABLE);
                let missing =
                    || format!("mail.smtp_user needs a password in {SMTP_PASSWORD_VARIABLE}");
                anyhow::Ok((user.clone(), password.with_context(missing)?))
            };
            let options = SmtpOptions {
                host: settings.smtp_host.clone(),
                port: settings.smtp_port,
                tls: settings.smtp_tls,
                credentials: settings.smtp_user.as_ref().map(signed_in).transpose()?,
            };
            let carrier = SmtpCarrier::new(options, from).context("cannot set up SMTP")?;
            let carrier: Arc<dyn Carrier> = Arc::new(carrier);
            let express = Express::start(Arc::clone(&carrier), public_url);
            (Arc::new(express), Some(carrier))
        }
    };
    Ok(Mail {
        postman,
        carrier,
        sender,
    })
}
