//! Displays and doors: making them, pairing a tablet, and authenticating a device by its token.

use std::{collections::BTreeSet, net::IpAddr};

use mesto_booking::model::{Device, DeviceKind, DeviceSettings, MeetingCommand, PAIRING_TTL_MS};
use mesto_booking::values::{DeskId, DeviceId, Name, TokenHash};
use mesto_booking::{Actor, DedupKey, Instant, Refusal, query};
use sha2::{Digest, Sha256};

use crate::shared::rate_limiter::too_many;
use crate::shared::{
    Admin, Consistency, Failure, Indexed, Proposed, ReadView, Viewer, Write, boxed, text,
};
use crate::use_cases::write::outcome;
use crate::use_cases::{Secret, SecretRequest, SecretToken, Service, WithSecret};

/// Labels that keep the secrets derived for devices apart from other derived secrets.
const TOKEN_LABEL: &str = "device";
const CODE_LABEL: &str = "pairing code";
/// Crockford's base 32, which has no letters that are mistaken for digits.
const CODE_ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const CODE_LENGTH: usize = 8;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewDevice {
    pub name: Name,
    pub kind: DeviceKind,
    /// By id or slug.
    pub space: String,
    pub desks: BTreeSet<DeskId>,
    pub shows_titles: bool,
}

/// A change of a device; `None` leaves a value as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DeviceChange {
    pub name: Option<Name>,
    pub desks: Option<BTreeSet<DeskId>>,
    pub shows_titles: Option<bool>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownDevice {
    pub device: Device,
    /// Whether its token works.
    pub is_active: bool,
}

#[derive(Debug, Clone)]
pub struct PairingCode {
    /// As `ABCD-EFGH`.
    pub code: Secret,
    pub expires_at: Instant,
}

impl Service {
    /// Makes a device. Its token is returned this once.
    #[boxed]
    pub async fn create_device(
        &self,
        admin: &Admin,
        write: &Write,
        wanted: &NewDevice,
    ) -> Result<Indexed<(ShownDevice, Secret)>, Failure> {
        let space = self
            .read_as_admin(admin, |view| query::space_id(view.store, &wanted.space))
            .await?
            .value;

        let issued = self.propose_with_secret(
            write.secret_request(self, admin.actor()),
            TOKEN_LABEL,
            |drawn| {
                let NewDevice { name, kind, desks, shows_titles, .. } = wanted.clone();
                let settings = DeviceSettings {
                    name,
                    kind,
                    space: space.ok_or(Failure::NotFound("space"))?,
                    desks,
                    shows_titles,
                };
                Ok(MeetingCommand::CreateDevice { settings, token: hash_of(drawn) }.into())
            },
        );

        let WithSecret { proposed, secret, .. } = issued.await?;
        Ok(self.show_device(proposed).await?.map(|device| (device, reveal(secret))))
    }

    /// Every device, oldest first.
    #[boxed]
    pub async fn devices(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Vec<ShownDevice>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| {
            query::devices(view.store).into_iter().map(|device| shown(view, device)).collect()
        })
        .await
    }

    #[boxed]
    pub async fn change_device(
        &self,
        admin: &Admin,
        write: &Write,
        device: DeviceId,
        change: &DeviceChange,
    ) -> Result<Indexed<ShownDevice>, Failure> {
        let old = self.read_as_admin(admin, |view| query::device(view.store, device)).await?.value;
        let command =
            old.ok_or(Failure::NotFound("device")).map(|Device { settings: old, .. }| {
                let settings = DeviceSettings {
                    name: change.name.clone().unwrap_or(old.name),
                    desks: change.desks.clone().unwrap_or(old.desks),
                    shows_titles: change.shows_titles.unwrap_or(old.shows_titles),
                    ..old
                };
                MeetingCommand::ChangeDevice { device, settings }.into()
            });

        let proposed = self.propose_or_replay(admin.actor(), write, command).await?;
        self.show_device(proposed).await
    }

    /// Deletes a device, whose token stops working at once.
    #[boxed]
    pub async fn delete_device(
        &self,
        admin: &Admin,
        write: &Write,
        device: DeviceId,
    ) -> Result<u64, Failure> {
        let command = MeetingCommand::DeleteDevice { device };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    /// Issues the code that pairs one tablet as a display, in place of an earlier code.
    #[boxed]
    pub async fn offer_pairing(
        &self,
        admin: &Admin,
        write: &Write,
        device: DeviceId,
    ) -> Result<Indexed<PairingCode>, Failure> {
        let code_of = |drawn: &[u8; CODE_LENGTH]| {
            String::from_iter(drawn.map(|byte| char::from(CODE_ALPHABET[usize::from(byte % 32)])))
        };

        let issued = self.propose_with_secret(
            write.secret_request(self, admin.actor()),
            CODE_LABEL,
            |drawn| {
                Ok(MeetingCommand::OfferPairing { device, code: hash_of_code(&code_of(drawn)) }
                    .into())
            },
        );

        let WithSecret { proposed, secret, .. } = issued.await?;
        let mut code = code_of(&secret);
        code.insert(CODE_LENGTH / 2, '-');
        Ok(self.show_device(proposed).await?.map(|shown| {
            let expires_at = shown
                .device
                .pairing
                .map_or(Instant::EPOCH, |pairing| pairing.offered_at.plus_ms(PAIRING_TTL_MS));
            PairingCode { code: Secret::new(code), expires_at }
        }))
    }

    /// Returns the token for a tablet on which somebody has typed a pairing code, or a display's
    /// token.
    ///
    /// # Errors
    /// Fails if the code is wrong, used or has expired, or after too many wrong codes.
    #[boxed]
    pub async fn pair(
        &self,
        client: IpAddr,
        write: &Write,
        typed: &str,
    ) -> Result<Secret, Failure> {
        let client = format!("address {client}");
        self.failures_by_address.check(&client, self.now_ms()).map_err(too_many)?;

        // A display's own token may be typed instead of a code.
        let as_token = text::token(typed);
        if self
            .authenticate_device(&as_token)
            .await
            .is_ok_and(|device| device.settings.kind == DeviceKind::Display)
        {
            return Ok(Secret::new(as_token));
        }

        // The tablet has no account, so its idempotency key is scoped by the code.
        let code = hash_of_code(typed);
        let scope = format!("pairing {}", blake3::hash(code.expose()));
        let request = SecretRequest {
            dedup: write.key.as_ref().map_or_else(
                || self.node_key(),
                |key| DedupKey::for_anonymous(&scope, key.as_str()),
            ),
            ..write.secret_request(self, Actor::System)
        };

        let issued = self
            .propose_with_secret(request, TOKEN_LABEL, |drawn| {
                Ok(MeetingCommand::PairDevice { code, token: hash_of(drawn) }.into())
            })
            .await;

        // Only a wrong code counts towards the rate limit.
        if let Err(Failure::Refused(refused)) = &issued
            && refused.refusal == Refusal::TokenInvalid
        {
            self.failures_by_address.failed(&client, self.now_ms());
        }
        Ok(reveal(issued?.secret))
    }

    /// The device that has this token, by the newest state.
    #[boxed]
    pub async fn authenticate_device(&self, token: &str) -> Result<Device, Failure> {
        let hash =
            TokenHash::new(SecretToken::parse(token).ok_or(Failure::Unauthenticated)?.hash());
        let read = self.read(Viewer::System, Consistency::Linearizable, |view| {
            query::device_by_token(view.store, hash)
        });
        read.await?.value.ok_or(Failure::Unauthenticated)
    }

    /// The device of a proposal's outcome, once this node has applied it.
    async fn show_device(&self, proposed: Proposed) -> Result<Indexed<ShownDevice>, Failure> {
        let Indexed { value: id, index } = outcome!(proposed, Device)?;
        self.replica
            .wait_applied(index, self.read_deadline())
            .await
            .map_err(|late| Failure::from(late).after())?;

        let found = self
            .read_local(|view| query::device(view.store, id).map(|device| shown(view, device)))?;
        found.found_or(Failure::NotFound("device"))
    }
}

fn shown(view: &ReadView<'_>, device: Device) -> ShownDevice {
    ShownDevice { is_active: query::device_by_token(view.store, device.token).is_some(), device }
}

fn hash_of(token: &[u8; 32]) -> TokenHash {
    TokenHash::new(SecretToken::from_bytes(*token).hash())
}

fn reveal(token: [u8; 32]) -> Secret {
    Secret::new(SecretToken::from_bytes(token).reveal())
}

/// The hash of a pairing code. Case, separators and the letters that look like digits make no
/// difference.
fn hash_of_code(typed: &str) -> TokenHash {
    let code: String = text::clean(typed)
        .to_uppercase()
        .chars()
        .filter(|character| character.is_alphanumeric())
        .collect();
    let normalised = code.replace('O', "0").replace(['I', 'L'], "1");
    TokenHash::new(Sha256::digest(format!("{CODE_LABEL} {normalised}")).into())
}
