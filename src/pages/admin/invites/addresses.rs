//! Creates an invitation for each address in the form.

use mesto_api::accounts::wire::{account::RoleBody, settings::NewInviteBody};
use mesto_api::wire::Fields;
use mesto_booking::model::{Invite, MAX_INVITE_TTL_MS, MAX_INVITE_USES};
use mesto_booking::values::{DAY_MS, Email};
use mesto_service::use_cases::{NewInvite, Secret};
use mesto_service::{Failure, FieldError};

use crate::{
    admin::{
        context::AdminContext,
        inputs::{number, require_valid},
        people::has_account,
    },
    shared::{
        calls::{read, with_retries},
        form::Form,
    },
};

/// The most people that one form invites. An import takes more.
pub(super) const MAX_PEOPLE: usize = 25;

/// The result of a form, which may be a success for some of its addresses only.
#[derive(Default)]
pub(super) struct Invited {
    pub(super) created: Vec<(Invite, Secret)>,
    /// The addresses that got no invitation, as they were typed.
    pub(super) left: Vec<String>,
    /// Why the first of those got none.
    pub(super) failure: Option<Failure>,
}

/// The addresses in the form, each once.
///
/// An invitation lets somebody in, so nothing is guessed. Only the name in `Name <address>` and the
/// other cells of a spreadsheet's row are dropped. Any other word counts as an address: the typing
/// error `ann smith@example.com` must not invite `smith@example.com`.
pub(super) fn addresses(form: &Form) -> Vec<String> {
    let typed = form.text("email");
    let mut addresses: Vec<String> = Vec::new();
    for word in typed.lines().flat_map(cells_with_addresses).flat_map(words_without_names) {
        if !addresses.iter().any(|known| known.eq_ignore_ascii_case(word)) {
            addresses.push(word.to_owned());
        }
    }

    // Only an empty field asks for a code that anybody can use.
    if addresses.is_empty() {
        addresses.extend(form.optional("email"));
    }
    addresses
}

fn cells_with_addresses(line: &str) -> Vec<&str> {
    let is_row = line.contains('\t') && line.contains('@');
    let cells = line.split('\t').filter(|cell| !is_row || cell.contains('@'));
    cells.flat_map(|cell| cell.split(';')).collect()
}

fn words_without_names(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for part in text.split('>') {
        let (before, bracketed) = part.split_once('<').unwrap_or((part, ""));
        let mut own: Vec<_> =
            before.split([',', ' ', '\u{a0}']).map(|word| word.trim_matches('"')).collect();

        // The name begins after the last plain address.
        if !bracketed.is_empty() {
            let name_starts =
                own.iter().rposition(|word| word.contains('@')).map_or(0, |at| at + 1);
            own.truncate(name_starts);
            own.push(bracketed.trim());
        }
        words.extend(own.into_iter().filter(|word| !word.is_empty()));
    }
    words
}

/// The first of several addresses that is none.
pub(super) fn first_malformed(addresses: &[String]) -> Option<&String> {
    addresses.iter().find(|address| Fields::new().text::<Email>("/email", address).is_none())
}

pub(super) async fn invite(admin_ctx: &AdminContext, form: &Form) -> Invited {
    let addresses = addresses(form);
    if addresses.len() > MAX_PEOPLE {
        let failure = Failure::field("/email", "too_many", "there are too many addresses");
        return Invited { created: Vec::new(), left: addresses, failure: Some(failure) };
    }

    // A typing error may have split one address into two, so nobody is invited.
    if let Some(malformed) = first_malformed(&addresses) {
        let failure = request_of(form, Some(malformed), false).err();
        return Invited { created: Vec::new(), left: addresses, failure };
    }

    let mut wanted: Vec<_> = addresses.into_iter().map(Some).collect();
    if wanted.is_empty() {
        wanted.push(None);
    }

    let mut invited = Invited::default();
    for address in wanted {
        // After a failure that is not about one address, the others would fail too.
        let outcome = match &invited.failure {
            Some(failure) if !is_about_address(failure) => Err(failure.clone()),
            _ => invite_one(admin_ctx, form, address.as_deref()).await,
        };

        match outcome {
            Ok(created) => invited.created.push(created),
            Err(failure) => {
                invited.left.extend(address);
                if invited.failure.is_none() || !is_about_address(&failure) {
                    invited.failure = Some(failure);
                }
            }
        }
    }
    invited
}

fn is_about_address(failure: &Failure) -> bool {
    let is_email = |error: &FieldError| error.pointer == "/email";
    matches!(failure, Failure::Fields(errors) if errors.iter().all(is_email))
}

async fn invite_one(
    admin_ctx: &AdminContext,
    form: &Form,
    address: Option<&str>,
) -> Result<(Invite, Secret), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let wanted = request_of(form, address, service.sends_email())?;
    if let Some(address) = address
        && read(|consistency| service.user(admin, consistency, address)).await.is_ok()
    {
        return Err(has_account());
    }

    // Each invitation has a key of its own, so a form that is sent again creates none twice.
    let write = form.write().step(address.unwrap_or_default());
    let call = || service.create_invite(admin, &write, wanted.clone());
    Ok(with_retries(call).await?.value)
}

fn request_of(form: &Form, address: Option<&str>, can_send: bool) -> Result<NewInvite, Failure> {
    let mut wrong = Vec::new();
    let days_max = u16::try_from(MAX_INVITE_TTL_MS / DAY_MS).expect("a few months");
    let days = number(form, "expires_in_days", 1..=days_max, &mut wrong);
    let max_uses = number(form, "max_uses", 1..=MAX_INVITE_USES, &mut wrong);
    require_valid(wrong)?;

    let sent = form.text("role");
    let (role, space) = match sent.split_once(':') {
        Some((_, space)) => (RoleBody::FrontDesk, Some(space.to_owned())),
        None if sent == "admin" => (RoleBody::Admin, None),
        None => (RoleBody::Member, None),
    };

    // The field is for a link, and an invitation of staff or of one address is for one person.
    let is_link = address.is_none() && role == RoleBody::Member;
    let body = NewInviteBody {
        max_uses: max_uses.filter(|_| is_link).map(i64::from),
        email: address.map(str::to_owned),
        role: Some(role),
        space,
        expires_in_days: days,
        send_email: can_send && address.is_some(),
        plan: form.optional("plan"),
        plan_from: form.optional("plan_from"),
    };
    body.parse()
}
