//! Request and response bodies of cluster-wide settings and invitations.

use mesto_booking::model::{
    Invite, LegalLinksChange, LegalPage, MAX_INVITE_TTL_MS, MAX_INVITE_USES, Registration,
    RetentionChange, Settings,
};
use mesto_booking::values::{Added, Change, DAY_MS, MailDomain, WebAddress};
use mesto_service::Failure;
use mesto_service::shared::INVITE_DAYS_DEFAULT;
use mesto_service::shared::text::{parse_link, parse_origin};
use mesto_service::use_cases::{NewInvite, RequestedPlan, Secret, SettingsChange};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::account::{RoleBody, show_role};
pub use super::language::LanguageBody;
use crate::{
    bookings::wire::booking::optional,
    wire::{Fields, show_utc},
};

/// Cluster-wide settings.
#[derive(Debug, Serialize, ToSchema)]
pub struct SettingsBody {
    /// The registration policy.
    pub registration: RegistrationBody,
    /// Whether an address must be verified before its user books, sees private spaces and colleagues, or is given anything by address.
    pub verify_email: bool,
    /// The language of emails to users who have not chosen one.
    pub language: LanguageBody,
    /// Whether a common password is refused when one is chosen. It is on in new clusters and off in upgraded ones.
    pub refuse_common_passwords: bool,
    /// Whether the front desk may search all members and open their accounts; `false` at first.
    pub front_desk_sees_members: bool,
    /// Whether the front desk may waive a booking of an open month, and agree its amount; `true` at first.
    pub front_desk_changes_amounts: bool,
    /// The id of the membership plan of every user who has none; `null` without one.
    pub default_plan: Option<String>,
    /// How many days after a booking the name and address of its guest are erased.
    pub guest_retention_days: u16,
    /// How many days after its end a booking is separated from its user; `null` for never.
    pub anonymize_after_days: Option<u16>,
    /// For how many days after a month's end a line to invoice keeps the name and address of an erased payer. 60 in new clusters, 0 in upgraded ones.
    pub invoice_names_days: u16,
    /// The link to the owner's privacy notice; `null` without one.
    pub privacy_url: Option<String>,
    /// The link to the owner's imprint; `null` without one.
    pub imprint_url: Option<String>,
    /// The link to the owner's house rules; `null` without one.
    pub house_rules_url: Option<String>,
    /// The origins of the websites whose pages may read public spaces and their availability; empty at first.
    pub allowed_origins: Vec<String>,
    /// Counts changes, from 0; also the `ETag`.
    pub version: u32,
}

/// A change of settings. Omitted fields keep their values.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SettingsPatch {
    /// The registration policy.
    #[serde(default)]
    pub registration: Option<RegistrationBody>,
    /// Whether an address must be verified before its user books, sees private spaces and colleagues, or is given anything by address.
    #[serde(default)]
    pub verify_email: Option<bool>,
    /// The language of emails to users who have not chosen one.
    #[serde(default)]
    pub language: Option<LanguageBody>,
    /// Whether a common password is refused when one is chosen.
    #[serde(default)]
    pub refuse_common_passwords: Option<bool>,
    /// Whether the front desk may search all members and open their accounts.
    #[serde(default)]
    pub front_desk_sees_members: Option<bool>,
    /// Whether the front desk may waive a booking of an open month, and agree its amount.
    #[serde(default)]
    pub front_desk_changes_amounts: Option<bool>,
    /// The membership plan of every user who has none, by id or name; `null` for no such plan.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub default_plan: Change<String>,
    /// How many days after a booking the name and address of its guest are erased.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 365)]
    pub guest_retention_days: Option<u16>,
    /// How many days after its end a booking is separated from its user, which cannot be undone. `null` turns it off.
    #[serde(default)]
    #[schema(value_type = Option<u16>, minimum = 32, maximum = 3650)]
    pub anonymize_after_days: Change<u16>,
    /// For how many days after a month's end a line to invoice keeps the name and address of an erased payer; 0 erases them at once.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 3650)]
    pub invoice_names_days: Option<u16>,
    /// The `http` or `https` URL of the owner's privacy notice, which every page and email links to. `null` or an empty text removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 500)]
    pub privacy_url: Change<String>,
    /// The `http` or `https` URL of the owner's imprint, which every page and email links to. `null` or an empty text removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 500)]
    pub imprint_url: Change<String>,
    /// The `http` or `https` URL of the owner's house rules, which every page and email links to. `null` or an empty text removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 500)]
    pub house_rules_url: Change<String>,
    /// All websites whose pages may read public spaces and their availability from now on. Of a page's URL, the origin is kept.
    #[serde(default)]
    #[schema(example = json!(["https://example.com"]), max_items = 20)]
    pub allowed_origins: Option<Vec<String>>,
}

/// The policy for self-registration. An invitation admits its holder under every policy.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RegistrationBody {
    /// Everybody, invited people only, or people with an address in one of the domains.
    pub policy: PolicyBody,
    /// With the policy `domains`, and empty or left out with others: 1 to 20.
    #[serde(default)]
    #[schema(example = json!(["example.com"]), max_items = 20)]
    pub domains: Vec<String>,
}

/// The kind of registration policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PolicyBody {
    /// Everybody.
    Open,
    /// Invited people only.
    Invitation,
    /// People with an address in one of the listed domains.
    Domains,
}

/// An invitation to be made.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewInviteBody {
    /// The only email address that may use the invitation. If omitted, any holder may use it.
    #[serde(default)]
    #[schema(example = "member@example.com", max_length = 254)]
    pub email: Option<String>,
    /// The role of the new account; member if omitted.
    #[serde(default)]
    pub role: Option<RoleBody>,
    /// With the role `front_desk`: the space, by id or slug.
    #[serde(default)]
    #[schema(example = "nevsky")]
    pub space: Option<String>,
    /// For how many days, 1 to 90; 7 if left out.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 90)]
    pub expires_in_days: Option<u16>,
    /// Whether the link is emailed to `email`; `false` if left out.
    #[serde(default)]
    pub send_email: bool,
    /// The membership plan of the new account, by id or name.
    #[serde(default)]
    #[schema(example = "Flex")]
    pub plan: Option<String>,
    /// With `plan`: its first local day; the day of registering if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub plan_from: Option<String>,
    /// How many people can register with it; 1 if left out. With more, it has no `email` and makes only members.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 5000)]
    pub max_uses: Option<i64>,
}

/// An invitation without its token.
#[derive(Debug, Serialize, ToSchema)]
pub struct InviteBody {
    /// Its id.
    #[schema(example = "inv_0000000002000")]
    pub id: String,
    /// The only email address that may use the invitation; `null` if any holder may use it.
    pub email: Option<String>,
    /// The role of the new account.
    pub role: RoleBody,
    /// The id of the space of a front desk.
    pub space: Option<String>,
    /// The id of the plan that it gives; `null` without one.
    pub plan: Option<String>,
    /// That plan's first day; `null` for the day of registering.
    #[schema(format = Date)]
    pub plan_from: Option<String>,
    /// The id of the administrator who made it; `null` for the operator.
    pub created_by: Option<String>,
    /// When it was made.
    pub created_at: String,
    /// Until when it can be used.
    pub expires_at: String,
    /// How many people can register with it.
    pub max_uses: u16,
    /// How many have.
    pub uses: u16,
    /// The id of the user who used it up.
    pub used_by: Option<String>,
    /// When it was used up.
    pub used_at: Option<String>,
}

/// A new invitation. Its token is shown only once.
#[derive(Debug, Serialize, ToSchema)]
pub struct MadeInviteBody {
    /// For `invite` of `POST /users`.
    pub token: String,
    /// The page on which to register with it, at the address that this request went to.
    pub url: String,
    /// Its stored fields.
    #[serde(flatten)]
    pub shown: InviteBody,
}

impl SettingsBody {
    pub fn show(settings: &Settings) -> Self {
        let (policy, domains) = match &settings.registration {
            Registration::Open => (PolicyBody::Open, Vec::new()),
            Registration::Invitation => (PolicyBody::Invitation, Vec::new()),
            Registration::Domains(domains) => {
                let domains = domains.iter().map(ToString::to_string).collect();
                (PolicyBody::Domains, domains)
            }
        };

        let link = |page| Some(settings.legal_links.as_ref()?.get(page)?.to_string());
        let origins = settings.allowed_origins.iter().flatten();

        Self {
            registration: RegistrationBody { policy, domains },
            verify_email: settings.verify_email,
            language: LanguageBody(settings.language),
            refuse_common_passwords: settings.refuses_common_passwords(),
            front_desk_sees_members: settings.front_desk_sees_members.is_some(),
            front_desk_changes_amounts: settings.reserves_amounts.is_none(),
            default_plan: settings.default_plan.map(|plan| plan.to_string()),
            guest_retention_days: settings.guest_retention_days(),
            anonymize_after_days: settings.anonymize_after_days.get(),
            invoice_names_days: settings.invoice_names_days.unwrap_or(0),
            privacy_url: link(LegalPage::Privacy),
            imprint_url: link(LegalPage::Imprint),
            house_rules_url: link(LegalPage::HouseRules),
            allowed_origins: origins.map(ToString::to_string).collect(),
            version: settings.version,
        }
    }
}

impl SettingsPatch {
    pub fn parse(self, expected_version: Option<u32>) -> Result<SettingsChange, Failure> {
        let mut fields = Fields::new();
        let legal_links = self.legal_links(&mut fields);
        let allowed_origins = self.allowed_origins.as_ref().map(|it| origins(&mut fields, it));
        let registration = match self.registration {
            None => Some(None),
            Some(body) => body.parse(&mut fields).map(Some),
        };

        let change = registration.map(|registration| SettingsChange {
            registration,
            verify_email: self.verify_email,
            language: self.language.map(|body| body.0),
            refuse_common_passwords: self.refuse_common_passwords,
            front_desk_sees_members: self.front_desk_sees_members,
            front_desk_changes_amounts: self.front_desk_changes_amounts,
            default_plan: self.default_plan,
            retention: RetentionChange {
                guest_retention_days: self.guest_retention_days,
                anonymize_after_days: self.anonymize_after_days,
                invoice_names_days: Added(self.invoice_names_days),
            },
            legal_links,
            allowed_origins,
            expected_version,
        });
        fields.finish(change)
    }

    fn legal_links(&self, fields: &mut Fields) -> LegalLinksChange {
        let given = [
            (LegalPage::Privacy, &self.privacy_url),
            (LegalPage::Imprint, &self.imprint_url),
            (LegalPage::HouseRules, &self.house_rules_url),
        ];

        let mut change = LegalLinksChange::new();
        for (page, value) in given {
            let Some(typed) = value.as_deref().new_value() else { continue };
            let link = parse_link(typed.unwrap_or_default());
            if let Some(link) = fields.checked(&format!("/{}", page.setting()), link) {
                change.insert(page, link);
            }
        }
        change
    }
}

/// Parses the field `allowed_origins`, into a sorted list that has each origin once.
fn origins(fields: &mut Fields, typed: &[String]) -> Vec<WebAddress> {
    let mut all = Vec::new();
    for (number, text) in typed.iter().enumerate() {
        all.extend(fields.checked(&format!("/allowed_origins/{number}"), parse_origin(text)));
    }

    all.sort_unstable();
    all.dedup();
    all
}

impl RegistrationBody {
    fn parse(&self, fields: &mut Fields) -> Option<Registration> {
        let pointer = "/registration/domains";
        match self.policy {
            PolicyBody::Domains if self.domains.is_empty() => {
                fields.refuse(pointer, "empty", "name the domains");
                None
            }
            PolicyBody::Domains => {
                // All domains are parsed before the results are combined, so that each invalid one
                // is reported.
                let parsed: Vec<Option<MailDomain>> = self
                    .domains
                    .iter()
                    .enumerate()
                    .map(|(number, text)| fields.text(&format!("{pointer}/{number}"), text))
                    .collect();
                let domains: Option<Vec<MailDomain>> = parsed.into_iter().collect();
                domains.map(Registration::Domains)
            }
            _ if !self.domains.is_empty() => {
                fields.refuse(pointer, "not_taken", "domains go with the policy domains");
                None
            }
            PolicyBody::Open => Some(Registration::Open),
            PolicyBody::Invitation => Some(Registration::Invitation),
        }
    }
}

impl NewInviteBody {
    pub fn parse(self) -> Result<NewInvite, Failure> {
        let mut fields = Fields::new();
        let named_role = self.role.unwrap_or(RoleBody::Member);
        let role = fields.role(Some(named_role), self.space.as_ref()).flatten();
        let email = optional(self.email.as_deref(), |text| fields.text("/email", text));
        let days =
            fields.days(self.expires_in_days, INVITE_DAYS_DEFAULT, MAX_INVITE_TTL_MS / DAY_MS);

        if self.send_email && self.email.is_none() {
            fields.refuse("/email", "missing_field", "name the address that gets the email");
        }

        let first_day = fields.dates("plan_", self.plan_from.as_ref(), Change::Keep).from;
        if self.plan_from.is_some() && self.plan.is_none() {
            fields.refuse("/plan", "missing_field", "name the plan that begins on that day");
        }
        let max_uses = self.max_uses(&mut fields);
        let plan = self.plan.map(|name| RequestedPlan { name, first_day });

        fields.finish_with(|| {
            Some(NewInvite {
                email: email?,
                role: role?,
                days: days?,
                send_email: self.send_email,
                plan,
                max_uses,
            })
        })
    }

    fn max_uses(&self, fields: &mut Fields) -> u16 {
        let max_uses = u16::try_from(self.max_uses.unwrap_or(1)).unwrap_or(0);
        let is_for_any_member =
            self.email.is_none() && matches!(self.role, None | Some(RoleBody::Member));
        if !(1..=MAX_INVITE_USES).contains(&max_uses) {
            fields.refuse("/max_uses", "out_of_range", format!("must be 1 to {MAX_INVITE_USES}"));
        } else if max_uses > 1 && !is_for_any_member {
            fields.refuse(
                "/max_uses",
                "not_taken",
                "a link for many has no email, and makes only members",
            );
        }
        max_uses
    }
}

impl InviteBody {
    pub fn show(invite: &Invite) -> Self {
        let (role, space) = show_role(invite.role);
        Self {
            id: invite.id.to_string(),
            email: invite.email.as_ref().map(ToString::to_string),
            role,
            space,
            plan: invite.plan.map(|plan| plan.id.to_string()),
            plan_from: invite.plan.and_then(|plan| plan.first_day).map(|day| day.date.to_string()),
            created_by: invite.created_by.map(|user| user.to_string()),
            created_at: show_utc(invite.created_at),
            expires_at: show_utc(invite.expires_at),
            max_uses: invite.uses().max_uses,
            uses: invite.uses().uses,
            used_by: invite.used.map(|used| used.by.to_string()),
            used_at: invite.used.map(|used| show_utc(used.at)),
        }
    }
}

impl MadeInviteBody {
    pub fn show(invite: &Invite, token: &Secret, site: &str) -> Self {
        let token = token.reveal().to_owned();
        Self {
            url: format!("{site}/register?invite={token}"),
            token,
            shown: InviteBody::show(invite),
        }
    }
}
