//! One ACME order (RFC 8555), from the account to the stored certificate.

use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use instant_acme::{
    Account, AuthorizationStatus, CertificateIdentifier, ChallengeStatus, ChallengeType, Error,
    Identifier, NewAccount, NewOrder, Order, OrderStatus, RetryPolicy,
};
use mesto_booking::model::{AcmeRecord, Challenge, PrivateKey, acme};
use mesto_booking::query;
use rustls::pki_types::{CertificateDer, pem::PemObject as _};

use super::acme::{Acme, parse};
use super::acme_http::AcmeHttp;
use crate::tls::Fields;

const POLLING: RetryPolicy = RetryPolicy::new().backoff(1.5).timeout(Duration::from_secs(120));

impl Acme {
    /// Orders a certificate, stores it, and returns its fields.
    ///
    /// `replaces` tells the authority that this is a renewal, which it may exempt from its rate
    /// limits.
    pub(super) async fn order(
        &self,
        http: &AcmeHttp,
        replaces: Option<CertificateIdentifier<'_>>,
    ) -> anyhow::Result<Fields> {
        let mut order = self.begin_order(http, replaces).await?;
        self.validate(&mut order).await?;

        let settings = &self.https.settings;
        let key = rcgen::KeyPair::generate()?;
        let mut params = rcgen::CertificateParams::new(settings.acme_domains.clone())?;
        params.distinguished_name = rcgen::DistinguishedName::new();
        let request = params.serialize_request(&key)?;
        order.finalize_csr(request.der()).await?;
        let pem = order.poll_certificate(&POLLING).await?;

        let chain = CertificateDer::pem_slice_iter(pem.as_bytes()).map(|der| Ok(der?.to_vec()));
        let chain: anyhow::Result<_> = chain.collect();
        let key = PrivateKey::new(key.serialize_der());
        let certificate = acme::Certificate {
            directory: settings.acme_directory().to_owned(),
            key: key.clone().into(),
            chain: chain.context("the authority sent a damaged certificate")?,
        };

        // Only a certificate that the nodes can serve is stored.
        let parsed = parse(&certificate.chain, &key)
            .context("the authority sent an unusable certificate")?;
        self.put(AcmeRecord::Certificate(certificate)).await?;
        Ok(parsed.fields)
    }

    /// Uses the stored account if it fits the settings and the authority still knows it, and a new
    /// one otherwise.
    async fn begin_order(
        &self,
        http: &AcmeHttp,
        replaces: Option<CertificateIdentifier<'_>>,
    ) -> anyhow::Result<Order> {
        let settings = &self.https.settings;
        let directory = settings.acme_directory();
        let email = &settings.acme_email;
        let domains = settings.acme_domains.iter().cloned();
        let identifiers: Vec<_> = domains.map(Identifier::Dns).collect();
        let builder = || Account::builder_with_http(Box::new(http.clone()));
        let unusable = || format!("cannot use the ACME directory {directory}");

        let stored = self
            .read(query::acme_account)?
            .filter(|account| account.directory == directory && account.email == *email)
            .map(|account| self.open(&account.credentials))
            .transpose()?
            .and_then(|json| serde_json::from_slice(json.expose()).ok());
        if let Some(credentials) = stored {
            let mut wanted = NewOrder::new(&identifiers);
            if let Some(certificate) = replaces {
                wanted = wanted.replaces(certificate);
            }
            let account = builder().from_credentials(credentials).await.with_context(unusable)?;
            match account.new_order(&wanted).await {
                Err(Error::Api(problem)) if is_account_gone(&problem) => {}
                order => return Ok(order?),
            }
        }

        // No usable account is stored, so create one.
        let contact = email.as_ref().map(|email| format!("mailto:{email}"));
        let contact = contact.as_deref();
        let new = NewAccount {
            contact: contact.as_slice(),
            terms_of_service_agreed: true,
            only_return_existing: false,
        };
        let (account, credentials) =
            builder().create(&new, directory.to_owned(), None).await.with_context(unusable)?;

        self.put(AcmeRecord::Account(acme::Account {
            directory: directory.to_owned(),
            email: email.clone(),
            credentials: PrivateKey::new(serde_json::to_vec(&credentials)?).into(),
        }))
        .await?;
        Ok(account.new_order(&NewOrder::new(&identifiers)).await?)
    }

    /// Publishes each challenge to all nodes before the authority is told to check it.
    async fn validate(&self, order: &mut Order) -> anyhow::Result<()> {
        let mut published = Vec::new();
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization?;
            if authorization.status != AuthorizationStatus::Pending {
                continue;
            }

            let mut challenge = authorization
                .challenge(ChallengeType::TlsAlpn01)
                .context("the authority does not offer TLS-ALPN-01")?;
            published.push(Challenge {
                domain: challenge.identifier().to_string(),
                digest: challenge.key_authorization().digest().as_ref().try_into()?,
            });
            self.put(AcmeRecord::Challenges(published.clone())).await?;
            // An earlier leader may have come this far with the same authorization.
            if challenge.status == ChallengeStatus::Pending {
                challenge.set_ready().await?;
            }
        }

        let failure = match order.poll_ready(&POLLING).await {
            Ok(OrderStatus::Ready) => return Ok(()),
            Ok(_) => anyhow!("the authority found the order invalid"),
            Err(error) => error.into(),
        };

        // The challenge knows the cause better than the order does.
        let mut authorizations = order.authorizations();
        while let Some(Ok(mut authorization)) = authorizations.next().await {
            let Ok(state) = authorization.refresh().await else {
                break;
            };
            if let Some(problem) =
                state.challenges.iter().find_map(|challenge| challenge.error.as_ref())
            {
                bail!(
                    "the authority could not validate {}, which must lead to the nodes at port 443: {}",
                    state.identifier(),
                    problem.detail.as_deref().unwrap_or("it gave no reason")
                );
            }
        }
        Err(failure)
    }
}

fn is_account_gone(problem: &instant_acme::Problem) -> bool {
    let kind = problem.r#type.as_deref().unwrap_or_default();
    kind.ends_with(":accountDoesNotExist") || kind.ends_with(":unauthorized")
}
