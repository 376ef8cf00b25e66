//! For whom the sheet books: the visitor, a guest, another member, or an outside customer.

use maud::{Html, html};
use mesto_api::bookings::wire::info::{GuestRequest, parse_info};
use mesto_booking::model::{NewInfo, Space, User};
use mesto_booking::values::{UserId, gate};
use mesto_service::use_cases::ListedCustomer;
use mesto_service::{Failure, Staff};

use super::{
    OpenedFrom, Sheet,
    view::{Shown, row},
};
use crate::admin::customers;
use crate::{
    PageError,
    shared::{
        calls::read,
        field::Field,
        form::Form,
        picker::{self, Picker},
    },
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Whom {
    Me,
    Guest,
    Member,
    /// A guest without a host, who is invoiced.
    Customer,
}

impl Whom {
    /// Its value in the form.
    const fn name(self) -> &'static str {
        match self {
            Self::Me => "me",
            Self::Guest => "guest",
            Self::Member => "member",
            Self::Customer => "customer",
        }
    }

    /// Whether it is somebody without an account.
    pub(super) const fn is_guest(self) -> bool {
        matches!(self, Self::Guest | Self::Customer)
    }
}

/// For whom the visitor may book in a space.
pub(super) struct Rights {
    pub(super) may_host: bool,
    pub(super) is_staff: bool,
    /// The active members of the team that they manage.
    team: Vec<User>,
}

impl Rights {
    pub(super) fn name_in_team(&self, user: UserId) -> Option<&str> {
        self.team.iter().find(|member| member.id == user).map(User::name)
    }

    fn may_book_member(&self) -> bool {
        self.is_staff || !self.team.is_empty()
    }
}

impl Sheet<'_> {
    pub(super) fn whom(&self) -> Whom {
        let all = [Whom::Me, Whom::Guest, Whom::Member, Whom::Customer];
        let named = all.into_iter().find(|whom| whom.name() == self.form.text("for"));
        match self.opened_from {
            OpenedFrom::Change(_) => Whom::Me,
            OpenedFrom::Book | OpenedFrom::Repeat => named.unwrap_or(Whom::Me),
            OpenedFrom::Guest => named.unwrap_or(Whom::Guest),
            OpenedFrom::Team | OpenedFrom::Staff => named.unwrap_or(Whom::Member),
        }
    }

    pub(super) async fn rights(&self, space: &Space) -> Result<Rights, PageError> {
        let caller = self.ctx.member()?.caller;
        let service = self.ctx.service();
        let is_staff = caller.manages(space.id);

        // Staff can find every member, so their own team matters only on the team's sheet.
        let mut team = Vec::new();
        if service.manages_team(&caller) && (!is_staff || self.opened_from == OpenedFrom::Team) {
            let own = read(|consistency| service.my_team(&caller, consistency, None)).await?;
            let members = own.indexed.value.into_iter().flat_map(|team| team.members);
            // The month's list also has those who have left, because the team pays for their days.
            let present = members.filter(|member| !member.has_left).map(|member| member.user);
            team.extend(present.filter(User::is_active));
        }

        match self.opened_from {
            OpenedFrom::Staff if !is_staff => Err(Failure::Forbidden.into()),
            OpenedFrom::Team if team.is_empty() => Err(Failure::NotFound("page").into()),
            _ => Ok(Rights { may_host: service.may_host_in(&caller, space.id), is_staff, team }),
        }
    }

    /// The other member whom the form books for, if it does. An outside customer is the guest of
    /// [`UserId::NOBODY`].
    pub(super) async fn member(&self, rights: &Rights) -> Result<Option<UserId>, Failure> {
        if self.whom() == Whom::Customer {
            return Ok(Some(UserId::NOBODY));
        }
        let (Whom::Member, Some(caller)) = (self.whom(), self.ctx.caller()) else {
            return Ok(None);
        };
        let typed = self.form.text("user");
        if typed.trim().is_empty() {
            return Err(Failure::field("/user", "missing", "choose a member"));
        }

        if rights.is_staff && rights.team.is_empty() {
            let staff = Staff::User(*caller);
            let user = picker::booked_for(self.ctx, &staff, &self.space, "user", &typed).await?;
            return Ok(Some(user));
        }

        match rights.team.iter().find(|member| member.id.to_string() == typed) {
            Some(member) => Ok(Some(member.id)),
            None => Err(Failure::field("/user", "unknown_user", "this is no member of the team")),
        }
    }

    fn offers_guest(&self, rights: &Rights) -> bool {
        self.old.is_none() && (rights.may_host || self.whom().is_guest())
    }

    fn offers_customer(&self, rights: &Rights) -> bool {
        self.old.is_none() && rights.is_staff && self.ctx.service().no_host().is_some()
    }

    /// The choice in the sheet's head; nothing for a visitor who can book only for themselves.
    pub(super) fn whom_choice(&self, shown: &Shown) -> Html {
        let rights = &shown.rights;
        let locale = &self.ctx.locale;
        let mut options = vec![(Whom::Me, "sheet-for-me")];
        if self.old.is_none() && rights.may_book_member() {
            options.push((Whom::Member, "sheet-for-member"));
        }
        if self.offers_guest(rights) {
            options.push((Whom::Guest, "sheet-for-guest"));
        }
        if self.offers_customer(rights) {
            options.push((Whom::Customer, "sheet-for-customer"));
        }
        if options.len() == 1 {
            return html! {};
        }

        let options = options.into_iter().map(|(whom, id)| (whom.name().to_owned(), locale.t(id)));
        let field = Field::select("for", locale.t("sheet-for"), options, self.whom().name());
        field.hide_label().class("sheet-for").show(self.ctx, shown.problem())
    }

    /// The fields of every choice. The style hides those of the choices that are not made.
    pub(super) fn whom_rows(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let rights = &shown.rights;
        let typed = self.form.text("user");
        let label = ctx.locale.t("who");

        let member = if rights.team.is_empty() {
            Picker { name: "user", label, value: &typed, required: false }
                .show(ctx, shown.problem())
        } else {
            let members =
                rights.team.iter().map(|user| (user.id.to_string(), user.name().to_owned()));
            let options = [(String::new(), "–".to_owned())].into_iter().chain(members);
            Field::select("user", label, options, &typed).show(ctx, shown.problem())
        };
        let guest = self.guest_fields(shown);
        let whom = self.whom();

        html! {
            @if self.old.is_none() && rights.may_book_member() {
                div #sheet-member .sheet-choice.chosen[whom == Whom::Member] {
                    (row("sheet-member-fields", "person", &member))
                }
            }
            @if self.offers_guest(rights) {
                div #sheet-guest .sheet-choice.chosen[whom.is_guest()] {
                    (row("sheet-guest-fields", "person", &guest))
                }
            }
        }
    }

    /// The name of an outside customer suggests the known ones.
    fn guest_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let whom = self.whom();
        let mut name = Field::text("guest/name", ctx.locale.t("guest-name"));
        if whom == Whom::Customer {
            name = customers::suggesting(ctx, name);
        }
        let name = name.value(self.form.text("guest/name"));
        let email = Field::email("guest/email", ctx.locale.t("guest-email"))
            .value(self.form.text("guest/email"));

        // The guests of staff are emailed in any case.
        let is_not_emailed =
            whom == Whom::Guest && shown.unverified.is_some() && !shown.rights.is_staff;
        html! {
            div.sheet-pair {
                div.picker { (name.show(ctx, shown.problem())) }
                (email.show(ctx, shown.problem()))
            }
            @if is_not_emailed { (self.verification_note(shown, "sheet-guest-unverified")) }
            @if whom == Whom::Customer && self.knows_customers() {
                (customers::match_note(ctx, &self.form, shown.customer.as_ref()))
            }
        }
    }

    pub(super) fn knows_customers(&self) -> bool {
        self.ctx.service().is_enabled(gate::KNOWS_CUSTOMERS)
    }

    /// The known customer whom the form's guest matches.
    pub(super) async fn known_customer(&self) -> Option<ListedCustomer> {
        if self.whom() != Whom::Customer {
            return None;
        }
        let person = info_of(&self.form).ok()?.guest?;
        self.ctx.service().matching_customer(&Staff::User(*self.ctx.caller()?), &person).await
    }
}

/// The guest and the title that a form names.
pub(crate) fn info_of(form: &Form) -> Result<NewInfo, Failure> {
    let guest = GuestRequest { name: form.text("guest/name"), email: form.optional("guest/email") };
    parse_info(form.optional("title").as_deref(), Some(&guest))
}
