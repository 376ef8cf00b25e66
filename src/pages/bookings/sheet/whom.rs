//! For whom the sheet books: the visitor, a guest, or another member.

use maud::{Markup, html};
use mesto_api::{
    bookings::wire::info::{GuestRequest, parse_info},
    problem::Problem,
};
use mesto_booking::{
    accounts::account::User, bookings::info::NewInfo, ids::UserId, spaces::layout::Space,
};
use mesto_service::{Failure, Staff};

use super::{OpenedFrom, Sheet};
use crate::{
    PageError,
    shared::{
        calls::read,
        context::PageContext,
        errors,
        form::Form,
        input::{Input, choice},
        picker::{self, Picker},
    },
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Whom {
    Me,
    Guest,
    Member,
}

impl Whom {
    /// Its value in the form.
    const fn name(self) -> &'static str {
        match self {
            Self::Me => "me",
            Self::Guest => "guest",
            Self::Member => "member",
        }
    }
}

/// For whom the visitor may book in a space.
pub(super) struct Rights {
    may_host: bool,
    is_staff: bool,
    /// The active members of the team that they manage.
    team: Vec<User>,
}

impl Sheet<'_> {
    pub(super) fn whom(&self) -> Whom {
        let named = [Whom::Me, Whom::Guest, Whom::Member]
            .into_iter()
            .find(|it| it.name() == self.form.text("for"));
        match self.entry {
            OpenedFrom::Change(_) => Whom::Me,
            OpenedFrom::Book | OpenedFrom::Repeat => named.unwrap_or(Whom::Me),
            OpenedFrom::Guest => named.unwrap_or(Whom::Guest),
            OpenedFrom::Team | OpenedFrom::Staff => named.unwrap_or(Whom::Member),
        }
    }

    pub(super) async fn rights(&self, space: &Space) -> Result<Rights, PageError> {
        let (caller, service) = (self.ctx.member()?.caller, self.ctx.service());
        let is_staff = caller.manages(space.id);
        let mut team = Vec::new();
        if service.manages_team(&caller) && (!is_staff || self.entry == OpenedFrom::Team) {
            let mine = read(|consistency| service.my_team(&caller, consistency, None))
                .await?
                .indexed
                .value;
            team.extend(
                mine.into_iter()
                    .flat_map(|it| it.members)
                    .map(|it| it.user)
                    .filter(User::is_active),
            );
        }
        match self.entry {
            OpenedFrom::Staff if !is_staff => Err(Failure::Forbidden.into()),
            OpenedFrom::Team if team.is_empty() => Err(Failure::NotFound("page").into()),
            _ => Ok(Rights { may_host: service.may_host_in(&caller, space.id), is_staff, team }),
        }
    }

    /// The other member whom the form books for, if it does.
    pub(super) async fn member(&self, rights: &Rights) -> Result<Option<UserId>, Failure> {
        let (Whom::Member, Some(caller)) = (self.whom(), self.ctx.caller()) else {
            return Ok(None);
        };
        let typed = self.form.text("user");
        if typed.trim().is_empty() {
            return Err(Failure::field("/user", "missing", "choose a member"));
        }
        if rights.is_staff && rights.team.is_empty() {
            return picker::booked_for(
                self.ctx,
                &Staff::User(*caller),
                &self.space,
                "user",
                &typed,
            )
            .await
            .map(Some);
        }
        let member = rights.team.iter().find(|it| it.id.to_string() == typed);
        member
            .map(|it| Some(it.id))
            .ok_or_else(|| Failure::field("/user", "unknown_user", "this is no member of the team"))
    }

    /// Nothing for a visitor who can book only for themselves. The style shows the fields of the choice that is ticked.
    pub(super) fn whom_fields(&self, rights: &Rights, problem: Option<&Problem>) -> Markup {
        let (ctx, locale, chosen) = (self.ctx, &self.ctx.locale, self.whom());
        let may_book_member = rights.is_staff || !rights.team.is_empty();
        let may_host = rights.may_host || chosen == Whom::Guest;
        let options = [
            (Whom::Me, "sheet-for-me", true),
            (Whom::Member, "sheet-for-member", may_book_member),
            (Whom::Guest, "sheet-for-guest", may_host),
        ];
        let wrong = problem.iter().flat_map(|it| it.errors()).find(|it| it.pointer == "/user");
        html! { @if self.old.is_none() && (may_host || may_book_member) {
            fieldset.chips data-applies { legend { (locale.t("sheet-for")) }
                @for (whom, id, _) in options.into_iter().filter(|(.., is_offered)| *is_offered) {
                    label.chip { input type="radio" name="for" value=(whom.name()) checked[whom == chosen]; span { (locale.t(id)) } }
                }
            }
            @if !rights.team.is_empty() {
                @let members = rights.team.iter().map(|it| (it.id.to_string(), it.name().to_owned()));
                div.for-member data-applies {
                    (choice("user", &locale.t("who"), [(String::new(), "–".to_owned())].into_iter().chain(members), &self.form.text("user")))
                    @if let Some(error) = wrong { p.wrong { (errors::field(locale, error)) } }
                }
            } @else if rights.is_staff {
                div.for-member data-applies { (Picker { name: "user", label: locale.t("who"), value: &self.form.text("user"), required: false }.show(ctx, problem)) }
            }
            @if may_host { div.for-guest { (guest_inputs(ctx, &|name| self.form.text(name), false, problem)) } }
        } }
    }
}

impl Rights {
    pub(super) const fn may_host(&self) -> bool {
        self.may_host
    }

    pub(super) const fn is_staff(&self) -> bool {
        self.is_staff
    }

    pub(super) fn name_in_team(&self, user: UserId) -> Option<&str> {
        self.team.iter().find(|it| it.id == user).map(User::name)
    }
}

/// The inputs for a guest's name and address. `value` returns a field's value.
pub(crate) fn guest_inputs(
    ctx: &PageContext,
    value: &dyn Fn(&str) -> String,
    is_required: bool,
    problem: Option<&Problem>,
) -> Markup {
    let input = |name, label, kind, required| Input {
        name,
        label: ctx.locale.t(label),
        kind,
        complete: "off",
        value: value(name),
        hint: None,
        required,
    };
    html! {
        div { (input("guest/name", "guest-name", "text", is_required).show(ctx, problem)) }
        div { (input("guest/email", "guest-email", "email", false).show(ctx, problem)) }
    }
}

/// The guest and the title that a form names.
pub(crate) fn info_of(form: &Form) -> Result<NewInfo, Failure> {
    let guest = GuestRequest { name: form.text("guest/name"), email: form.optional("guest/email") };
    parse_info(form.optional("title").as_deref(), Some(&guest))
}
