//! Creates an invitation for each address in the form.

use mesto_api::accounts::wire::{account::RoleBody, settings::NewInviteBody};
use mesto_booking::model::accounts::invite::{Invite, MAX_INVITE_TTL_MS};
use mesto_booking::values::instant::DAY_MS;
use mesto_service::use_cases::accounts::invites::NewInvite;
use mesto_service::use_cases::accounts::sessions::Secret;
use mesto_service::{Failure, FieldError};

use crate::{
    admin::{
        context::AdminContext,
        inputs::{number, require_valid},
        people::has_account,
    },
    meetings::pasted_people,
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

/// The addresses in the form. A text without any is kept, so that it is refused and not dropped.
pub(super) fn addresses(form: &Form) -> Vec<String> {
    let mut addresses: Vec<String> = Vec::new();
    for person in pasted_people::requests(&form.text("email")) {
        let address = person.email.or(person.name).unwrap_or_default();
        if !addresses.iter().any(|known| known.eq_ignore_ascii_case(&address)) {
            addresses.push(address);
        }
    }

    if addresses.is_empty() {
        addresses.extend(form.optional("email"));
    }
    addresses
}

pub(super) async fn invite(admin_ctx: &AdminContext, form: &Form) -> Invited {
    let addresses = addresses(form);
    if addresses.len() > MAX_PEOPLE {
        let failure = Failure::field("/email", "too_many", "there are too many addresses");
        return Invited { created: Vec::new(), left: addresses, failure: Some(failure) };
    }

    // An empty field asks for one code that anybody can use.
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
    require_valid(wrong)?;

    let sent = form.text("role");
    let (role, space) = match sent.split_once(':') {
        Some((_, space)) => (RoleBody::FrontDesk, Some(space.to_owned())),
        None if sent == "admin" => (RoleBody::Admin, None),
        None => (RoleBody::Member, None),
    };

    let body = NewInviteBody {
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
