//! `mesto admin`: creates, invites and rescues accounts, and grants roles.
//!
//! A password or a link is printed alone on standard output, so that it can be piped; the
//! explanation goes to standard error.

use std::io::{self, Read as _};
use std::process::ExitCode;

use anyhow::{Context as _, bail, ensure};
use clap::{Args, Subcommand, ValueEnum};
use serde_json::{Value, json};

use super::{Client, ClusterArgs, Method, config::stored_public_url, output::print_error, say};
use mesto_service::shared::text;

const INVITES_PATH: &str = "/api/v1/admin/invites";
/// More than any password has.
const MAX_STDIN_BYTES: u64 = 4_096;

#[derive(Debug, Subcommand)]
pub(super) enum AdminCommand {
    /// Create an account under any registration policy; an administrator unless --role says otherwise
    ///
    /// Prints a random password, unless --password-stdin gives one.
    Create(CreateArgs),
    /// Print a one-use link to register under any policy; as an administrator unless --role says otherwise
    ///
    /// Only that address can use the link. No email is sent.
    Invite(InviteArgs),
    /// Give an existing account a role
    Grant(GrantArgs),
    /// Replace the password of an account, and sign it out everywhere
    ///
    /// Prints a random password, unless --password-stdin gives one. Two-factor authentication and API tokens stay, unless --take-over is given.
    ResetPassword(ResetPasswordArgs),
    /// Turn off two-factor authentication for an account
    ResetTotp(AccountArgs),
    /// Unlink an account from its identity providers, so that its next sign-in links it again
    Unlink(AccountArgs),
    /// Turn passwords on or off; `on` is the way back in when single sign-on fails
    Passwords(PasswordsArgs),
}

#[derive(Debug, Args)]
pub(super) struct AccountArgs {
    /// The email address of the account
    email: String,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct PasswordsArgs {
    /// Whether people can sign in, register and reset with a password
    #[arg(value_parser = ["on", "off"])]
    state: String,
    #[command(flatten)]
    cluster: ClusterArgs,
}

#[derive(Debug, Args)]
pub(super) struct GrantArgs {
    /// The role that it gets
    #[arg(long, value_enum, default_value_t = Role::Admin)]
    role: Role,
    /// The space of a front desk, by id or slug
    #[arg(long, required_if_eq("role", "front-desk"))]
    space: Option<String>,
    #[command(flatten)]
    account: AccountArgs,
}

#[derive(Debug, Args)]
pub(super) struct CreateArgs {
    /// The name that others see
    #[arg(long)]
    name: Option<String>,
    #[command(flatten)]
    password: PasswordArgs,
    #[command(flatten)]
    grant: GrantArgs,
}

#[derive(Debug, Args)]
pub(super) struct InviteArgs {
    /// For how many days the link is valid
    #[arg(
        long,
        value_name = "N",
        default_value_t = 7,
        value_parser = clap::value_parser!(u16).range(1..=90)
    )]
    days: u16,
    #[command(flatten)]
    grant: GrantArgs,
}

#[derive(Debug, Args)]
pub(super) struct ResetPasswordArgs {
    /// Also revoke its API tokens, calendar feed and two-factor authentication, so that the previous holder keeps no access
    #[arg(long)]
    take_over: bool,
    #[command(flatten)]
    password: PasswordArgs,
    #[command(flatten)]
    account: AccountArgs,
}

#[derive(Debug, Args)]
struct PasswordArgs {
    /// Read the password from standard input, and print none
    #[arg(long)]
    password_stdin: bool,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Role {
    /// Books for themselves
    Member,
    /// Runs the spaces: plans, users, every booking
    Admin,
    /// Runs the bookings of one space
    FrontDesk,
}

impl Role {
    fn name(self) -> &'static str {
        match self {
            Self::Member => "member",
            Self::Admin => "admin",
            Self::FrontDesk => "front_desk",
        }
    }
}

impl GrantArgs {
    /// The fields of a request that name the role.
    fn body(&self) -> Value {
        let mut body = json!({ "role": self.role.name() });
        if let Some(space) = &self.space {
            body["space"] = space.as_str().into();
        }
        body
    }

    fn describe(&self) -> String {
        let place = self.space.as_ref().map(|space| format!(" of {space}"));
        format!("the role {}{}", self.role.name(), place.unwrap_or_default())
    }
}

impl PasswordArgs {
    /// Returns the password from standard input with `--password-stdin`, or else a random one.
    fn choose(&self) -> anyhow::Result<String> {
        if !self.password_stdin {
            return Ok(format!("{:032x}", rand::random::<u128>()));
        }

        let failed = "cannot read the password from standard input";
        let mut bytes = Vec::new();
        io::stdin().take(MAX_STDIN_BYTES).read_to_end(&mut bytes).context(failed)?;
        let text = text::decode_file(&bytes).context(failed)?;

        let line = text.trim_end_matches(['\r', '\n']);
        ensure!(
            !line.is_empty() && !line.contains('\n'),
            "standard input must have the password on one line, and nothing else"
        );
        Ok(line.to_owned())
    }

    fn print_if_random(&self, password: &str) {
        if !self.password_stdin {
            print_error("its password, which is not shown again:");
            say(password);
        }
    }
}

pub(super) async fn run(command: AdminCommand) -> anyhow::Result<ExitCode> {
    match command {
        AdminCommand::Create(args) => Box::pin(create(&args)).await?,
        AdminCommand::Invite(args) => Box::pin(invite(&args)).await?,
        AdminCommand::Grant(args) => grant(&args).await?,
        AdminCommand::ResetPassword(args) => Box::pin(reset_password(&args)).await?,
        AdminCommand::ResetTotp(args) => Box::pin(reset_totp(&args)).await?,
        AdminCommand::Unlink(args) => Box::pin(unlink(&args)).await?,
        AdminCommand::Passwords(args) => Box::pin(passwords(&args)).await?,
    }
    Ok(ExitCode::SUCCESS)
}

async fn grant(args: &GrantArgs) -> anyhow::Result<()> {
    let AccountArgs { email, cluster } = &args.account;
    let client = cluster.client()?;
    let account = client.expect(Method::PUT, &role_path(email), Some(&args.body())).await?;
    say(&format!("{email} has {}", args.describe()));
    if let Some(warning) = unverified_warning(email, &account) {
        print_error(&warning);
    }
    Ok(())
}

/// Anybody can register an address, so an unverified account may be a stranger's.
fn unverified_warning(email: &str, account: &Value) -> Option<String> {
    (account["email_verified"] == false).then(|| {
        format!(
            "warning: {email} is unverified, so somebody other than its owner may have registered \
             it. If in doubt, take the account over: \
             `mesto admin reset-password {email} --take-over`"
        )
    })
}

/// Registers with an invitation, so that the account gets its role in the same log entry.
async fn create(args: &CreateArgs) -> anyhow::Result<()> {
    let AccountArgs { email, cluster } = &args.grant.account;
    let client = cluster.client()?;
    let password = args.password.choose()?;
    let invitation = create_invitation(&client, &args.grant, 1).await?;

    let body = json!({
        "email": email,
        "password": password,
        "display_name": args.name,
        "invite": invitation.token,
    });
    let anonymous = client.clone().without_token();
    if let Err(error) = anonymous.expect(Method::POST, "/api/v1/users", Some(&body)).await {
        // If this fails too, the invitation expires unused: nobody else knows its token.
        let path = format!("{INVITES_PATH}/{}", invitation.id);
        let _ = client.send(Method::DELETE, &path, None).await;
        return Err(error.into());
    }

    print_error(&format!("created {email} with {}", args.grant.describe()));
    args.password.print_if_random(&password);
    Ok(())
}

async fn invite(args: &InviteArgs) -> anyhow::Result<()> {
    let AccountArgs { email, cluster } = &args.grant.account;
    let client = cluster.client()?;
    let site = site_url(cluster, &client).await?;
    let Invitation { token, .. } = create_invitation(&client, &args.grant, args.days).await?;

    let unit = if args.days == 1 { "day" } else { "days" };
    print_error(&format!(
        "{email} can register with {} at this link, once, within {} {unit}:",
        args.grant.describe(),
        args.days
    ));
    let link = mesto_pages::invitation_link(&site, &token);
    say(&format!("{link}&email={}", escape(email)));
    Ok(())
}

/// Returns the public URL for links: the configuration's, else the one stored in the cluster, else
/// that of the first node.
async fn site_url(cluster: &ClusterArgs, client: &Client) -> anyhow::Result<String> {
    let node = client.nodes().first().context("no node is named")?;
    // With --server there may be no configuration, or that of another cluster.
    let config = if cluster.server.is_empty() { Some(cluster.load_config()?) } else { None };
    let stored = stored_public_url(client).await;

    Ok(match config {
        Some(config) if config.mail.public_url.is_some() || stored.is_none() => {
            config.public_url(node)
        }
        _ => stored.unwrap_or_else(|| client.transport().origin(node)),
    })
}

struct Invitation {
    id: String,
    token: String,
}

/// Creates an invitation for the address and role in `grant`. Fails if the address has an account.
async fn create_invitation(
    client: &Client,
    grant: &GrantArgs,
    days: u16,
) -> anyhow::Result<Invitation> {
    let email = &grant.account.email;
    if let Some(account) = find_account(client, email).await? {
        if let Some(warning) = unverified_warning(email, &account) {
            print_error(&warning);
        }
        bail!(
            "{email} has an account already; use `mesto admin grant` or `mesto admin reset-password`"
        );
    }

    let mut body = grant.body();
    body["email"] = email.as_str().into();
    body["expires_in_days"] = days.into();
    let made = client.expect(Method::POST, INVITES_PATH, Some(&body)).await?;
    Ok(Invitation { id: field(&made, "id")?.to_owned(), token: field(&made, "token")?.to_owned() })
}

async fn reset_password(args: &ResetPasswordArgs) -> anyhow::Result<()> {
    let AccountArgs { email, cluster } = &args.account;
    let client = cluster.client()?;
    let password = args.password.choose()?;

    let path = format!("{}/password", account_to_rescue(&client, email).await?);
    let mut body = json!({ "password": password });
    // A node of an earlier release refuses the field.
    if args.take_over {
        body["take_over"] = true.into();
    }

    let answer = client.send(Method::PUT, &path, Some(&body)).await?;
    ensure!(
        answer.status != 404,
        "the node that was asked has mesto 0.1.0, which cannot set passwords: upgrade it, or name an upgraded node with --server"
    );
    ensure!(answer.is_success(), answer.refused(&Method::PUT, &path));

    print_error(&format!("{email} has a new password, and is signed out everywhere"));
    if args.take_over {
        print_error("its API tokens, calendar feed and two-factor authentication are revoked");
    }
    args.password.print_if_random(&password);
    Ok(())
}

async fn reset_totp(args: &AccountArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let email = &args.email;
    let path = format!("{}/totp", account_to_rescue(&client, email).await?);
    let answer = client.send(Method::DELETE, &path, None).await?;
    if answer.status == 404 {
        say(&format!("{email} has no two-factor authentication"));
        return Ok(());
    }

    ensure!(answer.is_success(), answer.refused(&Method::DELETE, &path));
    say(&format!("two-factor authentication is off for {email}"));
    Ok(())
}

async fn unlink(args: &AccountArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let email = &args.email;
    let path = format!("{}/identities", account_to_rescue(&client, email).await?);
    client.expect(Method::DELETE, &path, None).await?;
    say(&format!("{email} is linked to no identity provider"));
    Ok(())
}

async fn passwords(args: &PasswordsArgs) -> anyhow::Result<()> {
    let client = args.cluster.client()?;
    let body = json!({ "enabled": args.state == "on" });
    client.expect(Method::PUT, "/api/v1/admin/password-sign-in", Some(&body)).await?;
    say(&format!("passwords are {}", args.state));
    Ok(())
}

/// The API path of an account that must exist. Warns if its owner will still be unable to sign in.
async fn account_to_rescue(client: &Client, email: &str) -> anyhow::Result<String> {
    let account = find_account(client, email)
        .await?
        .with_context(|| format!("no account has the address {email}"))?;
    if account["status"] == "disabled" {
        print_error(&format!(
            "warning: {email} is suspended, and cannot sign in until an administrator lifts that"
        ));
    }
    Ok(user_path(field(&account, "id")?))
}

async fn find_account(client: &Client, email: &str) -> anyhow::Result<Option<Value>> {
    ensure!(email.contains('@'), "{email:?} is not an email address such as anna@example.com");
    let path = user_path(email);
    let answer = client.send(Method::GET, &path, None).await?;
    if answer.status == 404 {
        return Ok(None);
    }
    ensure!(answer.is_success(), answer.refused(&Method::GET, &path));
    Ok(Some(answer.body))
}

fn field<'a>(body: &'a Value, name: &str) -> anyhow::Result<&'a str> {
    body[name].as_str().with_context(|| format!("the node's response lacks `{name}`"))
}

fn user_path(id_or_email: &str) -> String {
    format!("/api/v1/admin/users/{}", escape(id_or_email))
}

/// Returns the API path for setting an account's role.
pub(crate) fn role_path(email: &str) -> String {
    format!("{}/role", user_path(email))
}

/// Percent-encodes the characters that could end a path segment or have another special meaning.
fn escape(segment: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~@".contains(&byte);
    segment
        .bytes()
        .map(|byte| if plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_stays_one_segment_of_the_path() {
        assert_eq!(role_path("a@example.com"), "/api/v1/admin/users/a@example.com/role");
        assert_eq!(escape("a/../b?c#d+e%п"), "a%2F..%2Fb%3Fc%23d%2Be%25%D0%BF");
    }
}
