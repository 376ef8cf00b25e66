//! Invitations to register, with the role that the new account will have.
//!
//! The token of a new one is shown in the answer to the form that made it, this once; no address ever holds it.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    accounts::wire::{account::RoleBody, settings::NewInviteBody},
    problem::Problem,
};
use mesto_booking::{
    Instant, accounts::invite::Invite, ids::InviteId, spaces::layout::Space, text::TimeZoneName,
};
use mesto_service::{Failure, accounts::sessions::Secret, limits::INVITE_DAYS_DEFAULT};

use super::{
    Manager, Section, done,
    inputs::{Line, all_good, choice, number, trouble},
    mendable, page, pressed,
    users::role,
};
use crate::{
    Shown, all_spaces, read,
    shared::{dates, form::Form, links, session::Guest},
    write,
};

const PAGE: usize = 50;

/// What the page says of the form that was sent.
#[derive(Default)]
struct Told<'a> {
    token: Option<&'a Secret>,
    sent: Option<(&'a Form, &'a Problem)>,
}

/// The list, and the form of a new one.
pub(crate) async fn list(manager: Manager, RawQuery(query): RawQuery) -> Shown {
    listed(&manager, query.as_deref(), &Told::default()).await
}

async fn listed(manager: &Manager, query: Option<&str>, told: &Told<'_>) -> Shown {
    let Manager { guest, admin, .. } = manager;
    let service = guest.service();
    let mut pairs = form_urlencoded::parse(query.unwrap_or("").as_bytes());
    let after = pairs.find(|(name, _)| name == "after");
    let after: Option<InviteId> = after.and_then(|(_, id)| id.parse().ok());
    let invites = read(|consistency| service.invites(admin, consistency, after, PAGE)).await?;
    let spaces = all_spaces(guest).await?.seen.value;
    let now = Instant::from_ms(service.now_ms());
    let (reader, shown) = (&guest.reader, &invites.seen.value);
    let main = html! {
        (done(guest, query))
        div.page-head { h1 { (reader.say("invites")) } a.button.small href="/admin/users" { (reader.say("admin-users")) } }
        @if let Some(token) = told.token {
            div.banner.done role="status" {
                label.field { span { (reader.say("invite-new")) } input type="text" readonly value=(token.reveal()); }
                p { (reader.say("invite-once")) }
            }
        }
        (new_form(guest, &spaces, told.sent))
        @if shown.items.is_empty() { p.lead { (reader.say("invites-none")) } }
        @else {
            div.scroll { table.list {
                thead { tr {
                    th scope="col" { (reader.say("email")) } th scope="col" { (reader.say("user-role")) }
                    th scope="col" { (reader.say("state")) } th scope="col" { (reader.say("invite-until")) } th scope="col" { (reader.say("action")) }
                } }
                tbody { @for invite in &shown.items { (row(guest, invite, &spaces, now)) } }
            } }
        }
        @if let Some(next) = shown.next {
            p.actions { a.button href=(links::with_query("/admin/invites", [("after", next.to_string())])) { (reader.say("more")) } }
        }
    };
    let status = told.sent.map(|(_, problem)| problem.code().status());
    Ok(page(guest, Section::Users, reader.say("invites"), &main)
        .once(told.token.is_some())
        .seen(invites.seen.index, invites.stale)
        .status(status.unwrap_or_default())
        .show(guest))
}

fn row(guest: &Guest, invite: &Invite, spaces: &[Space], now: Instant) -> Markup {
    let reader = &guest.reader;
    let utc: TimeZoneName = "UTC".parse().expect("UTC is the name of a zone");
    let email = invite.email.as_ref().map(ToString::to_string);
    let email = email.unwrap_or_else(|| reader.say("invite-anyone"));
    let state = match invite.used {
        Some(_) => "used",
        None if invite.is_open(now) => "open",
        None => "expired",
    };
    let until = dates::local_date(invite.expires_at, &utc);
    html! {
        tr {
            th scope="row" { (email) }
            td { (role(guest, invite.role, spaces)) }
            td { span.tag.free[state == "open"] { (reader.say(&format!("invite-{state}"))) } }
            td { time datetime=(until) { (reader.short_date(until)) } }
            td { form method="post" action={ "/admin/invites/" (invite.id) "/remove" } data-send {
                (guest.hidden())
                button.small aria-label={ (reader.say("block-remove")) ": " (email) } { (reader.say("block-remove")) }
            } }
        }
    }
}

fn new_form(guest: &Guest, spaces: &[Space], sent: Option<(&Form, &Problem)>) -> Markup {
    let reader = &guest.reader;
    let problem = sent.map(|(_, problem)| problem);
    let text = |name: &str, otherwise: &str| {
        sent.map_or_else(|| otherwise.to_owned(), |(form, _)| form.text(name))
    };
    let line = |name, label: &str, kind, value: String, hint: &str| Line {
        name,
        label: reader.say(label),
        kind,
        value,
        hint: Some(reader.say(hint)),
        required: false,
    };
    let plain =
        ["member", "admin"].map(|name| (name.to_owned(), reader.say(&format!("role-{name}"))));
    let desks = spaces.iter().map(|space| {
        let word = format!("{}: {}", reader.say("role-front-desk"), space.details.name);
        (format!("front_desk:{}", space.id), word)
    });
    let days = INVITE_DAYS_DEFAULT.to_string();
    html! {
        form.card.stack method="post" action="/admin/invites" data-send {
            (guest.hidden())
            h2 { (reader.say("invite-make-title")) }
            (trouble(guest, problem))
            div.columns {
                (line("email", "email", "email", text("email", ""), "invite-email-hint").show(guest, problem))
                (choice("role", &reader.say("user-role"), plain.into_iter().chain(desks), &text("role", "member")))
                (line("expires_in_days", "invite-days", "number", text("expires_in_days", &days), "invite-days-hint").show(guest, problem))
            }
            button.main { (reader.say("invite-make")) }
        }
    }
}

/// Makes one, and shows its token.
pub(crate) async fn create(manager: Manager, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let made = async {
        let wanted = request_of(&form)?.parse()?;
        let keyed = form.write();
        let ask = || {
            let service = guest.service();
            service.create_invite(admin, &keyed, wanted.clone())
        };
        write(ask).await.0
    };
    match made.await {
        Ok(seen) => {
            let told = Told {
                token: Some(&seen.value.1),
                sent: None,
            };
            listed(&manager, None, &told).await
        }
        Err(failure) => {
            let problem = mendable(failure, guest, &form)?;
            let told = Told {
                token: None,
                sent: Some((&form, &problem)),
            };
            listed(&manager, None, &told).await
        }
    }
}

fn request_of(form: &Form) -> Result<NewInviteBody, Failure> {
    let mut wrong = Vec::new();
    let days = number(form, "expires_in_days", &mut wrong);
    all_good(wrong)?;
    let sent = form.text("role");
    let (role, space) = match sent.split_once(':') {
        Some((_, space)) => (RoleBody::FrontDesk, Some(space.to_owned())),
        None if sent == "admin" => (RoleBody::Admin, None),
        None => (RoleBody::Member, None),
    };
    Ok(NewInviteBody {
        email: form.optional("email"),
        role: Some(role),
        space,
        expires_in_days: days,
    })
}

/// Takes one back.
pub(crate) async fn remove(manager: Manager, Path(invite): Path<String>, form: Form) -> Shown {
    let Manager { guest, admin, .. } = &manager;
    let id: InviteId = invite
        .parse()
        .map_err(|_| Failure::NotFound("invitation"))?;
    let keyed = form.write();
    let ask = || {
        let service = guest.service();
        service.delete_invite(admin, &keyed, id)
    };
    pressed(guest, &form, "/admin/invites?done=removed".to_owned(), ask).await
}
