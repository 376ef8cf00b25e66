//! The sheet's people.
//!
//! Each has a chip, which says whether they get an invitation and what it lacks.
//!
//! The `data-*` attributes are for `assets/chips.js`.

use maud::{Html, html};
use mesto_booking::model::{Attendee, Desk, Person};
use mesto_booking::values::UserId;
use mesto_service::Failure;
use mesto_service::use_cases::meetings::invitation_preview::Delivery;
use mesto_service::use_cases::{InvitationDraft, InvitationPreview, WithheldBecause};

use super::{APPLY, Sheet, view::Shown, whom::Whom};
use crate::{
    bookings::is_anothers,
    meetings::people_list::{Chip, PERSON, PeopleList, TYPED},
    shared::{errors, field::Field, icons::initials, layout::icon},
};

/// The field with a hash of each warning about a person that the sheet has shown.
const WARNED: &str = "warned";
/// The most characters of a wrong entry that its error repeats.
const MAX_QUOTED_CHARS: usize = 60;

/// The form's people, and the invitation that each would get.
pub(super) struct People {
    pub(super) list: PeopleList,
    /// In the order of the chips.
    previews: Vec<InvitationPreview>,
    withheld_because: Option<WithheldBecause>,
}

impl People {
    /// Whether a desk has seats for these people and their host.
    pub(super) fn fit_into(&self, desk: &Desk) -> bool {
        let is_coming = |preview: &&InvitationPreview| {
            !matches!(preview.delivery, Delivery::Declined | Delivery::IsHost)
        };
        let coming = self.previews.iter().filter(is_coming).count();
        desk.capacity.get().is_none_or(|seats| coming < usize::from(seats))
    }

    /// Whether these are a booking's attendees. A sheet that is sent again still has the chips of
    /// the members whom it has added, and the booking has only their names.
    pub(super) fn are_those_of(&self, attendees: &[Attendee]) -> bool {
        let is_same = |(number, attendee): (usize, &Attendee)| {
            let (chip, person) = &self.list.chips[number];
            let is_listed = matches!(
                self.previews[number].delivery,
                Delivery::AlreadyInvited | Delivery::Declined
            );
            *chip == Chip::of_listed(&attendee.person)
                || chip.member.is_some() && is_listed && person.name == attendee.person.name
        };
        self.list.chips.len() == attendees.len() && attendees.iter().enumerate().all(is_same)
    }

    fn is_host_unverified(&self) -> bool {
        self.withheld_because == Some(WithheldBecause::HostUnverified)
    }

    /// A hash for each person who gets no invitation, or a partial one.
    fn warnings(&self) -> impl Iterator<Item = String> {
        let each = self.list.chips.iter().zip(&self.previews);
        each.filter_map(|((chip, _), preview)| {
            // The daily limit is left out, since a sheet that is sent again may have used it up.
            let is_left_out = preview.delivery == Delivery::NoAddress
                || preview.delivery == Delivery::OverLimit && self.is_host_unverified();
            let warning = [is_left_out, preview.withholds_title, preview.withholds_description];
            let text = format!("{} {warning:?}", chip.value());
            warning.contains(&true).then(|| blake3::hash(text.as_bytes()).to_hex()[..8].to_owned())
        })
    }
}

impl Sheet<'_> {
    /// The people whom the changed booking lists.
    pub(super) fn listed_people(&self) -> Vec<Person> {
        let attendees = self.old.iter().flat_map(|old| &old.shown.details.attendees);
        attendees.map(|attendee| attendee.person.clone()).collect()
    }

    /// Reads the form's people. `member` is the one whom it books for, if that is not the visitor.
    pub(super) async fn people(&self, member: Option<UserId>) -> Result<People, Failure> {
        let caller = self.ctx.caller().ok_or(Failure::Unauthenticated)?;
        let list = PeopleList::of_form(self.ctx, &self.form, &self.listed_people()).await?;
        if list.chips.is_empty() {
            return Ok(People { list, previews: Vec::new(), withheld_because: None });
        }

        let old = self.old_booking();
        let people = Vec::from_iter(list.chips.iter().map(|(_, person)| person.clone()));
        let draft = InvitationDraft {
            host: member.or(old.map(|old| old.user)).unwrap_or(caller.user),
            booking: old.map(|old| old.id),
            people: &people,
            title: &self.form.text("title"),
            description: &self.form.text("description"),
        };
        let mut previews = self.ctx.service().preview_invitations(caller, &draft)?;

        // An invitation that is only written to a folder reaches nobody.
        if !self.ctx.service().has_mail_server() {
            for one in previews.people.iter_mut().filter(|one| one.delivery == Delivery::Emailed) {
                one.delivery = Delivery::MailIsOff;
            }
        }
        Ok(People { list, previews: previews.people, withheld_because: previews.withheld_because })
    }

    /// Whether there is a warning about these people that the sent sheet had not shown.
    pub(super) fn has_news_of(&self, people: &People) -> bool {
        let warned = self.form.all(WARNED);
        self.is_whole_sheet() && people.warnings().any(|warning| !warned.contains(&warning))
    }

    pub(super) fn people_fields(&self, shown: &Shown) -> Html {
        let ctx = self.ctx;
        let locale = &ctx.locale;
        let people = &shown.people;

        let error = people.list.error.as_ref().map(|(entry, error)| {
            let entry = String::from_iter(entry.chars().take(MAX_QUOTED_CHARS));
            format!("{entry}: {}", errors::field(locale, error))
        });
        // A text area, because an input would join the lines of a pasted list.
        let typed = Field::textarea(TYPED[0], locale.t("sheet-people-label"), 1)
            .value(&people.list.left_over)
            .attribute("placeholder", locale.t("sheet-people-add"))
            .attribute("autocapitalize", "none")
            .attribute("spellcheck", "false")
            .attribute("enterkeyhint", "done")
            .attribute("data-picker", locale.t("sheet-people-nobody"))
            .flag("data-typing", true)
            .error(error)
            .hide_label();

        html! {
            p.sheet-label aria-hidden="true" { (locale.t("sheet-people")) }
            p.sheet-aside #people-count role="status" { (self.invitation_count(people)) }
            div.people-box.picker {
                ul.people-chips aria-label=(locale.t("sheet-people")) {
                    @for number in 0..people.previews.len() { (self.chip(people, number)) }
                }
                (typed.show(ctx, shown.problem()))
                button.small.without-script name=(APPLY) value="yes" formnovalidate {
                    (locale.t("sheet-people-add-button"))
                }
            }

            @for warning in people.warnings() { input type="hidden" name=(WARNED) value=(warning); }
            @if people.is_host_unverified() && self.is_visitor_host() {
                div #withheld role="status" {
                    (self.verification_note(shown, "sheet-withheld-unverified"))
                }
            } @else if let Some(because) = people.withheld_because {
                @let id = match because {
                    WithheldBecause::HostUnverified => "sheet-withheld-unverified",
                    WithheldBecause::HostHasNoPlan => "sheet-withheld-no-plan",
                };
                p.sheet-note #withheld role="status" { (icon("no-mail")) span { (locale.t(id)) } }
            }
        }
    }

    fn is_visitor_host(&self) -> bool {
        match &self.old {
            Some(old) => !is_anothers(self.ctx, old),
            None => matches!(self.whom(), Whom::Me | Whom::Guest),
        }
    }

    fn invitation_count(&self, people: &People) -> String {
        let is_invited = |number: &usize| {
            matches!(
                people.previews[*number].delivery,
                Delivery::Emailed | Delivery::AlreadyInvited
            ) && !self.lacks_email(people, *number)
        };
        let all = people.previews.len();
        let invited = (0..all).filter(is_invited).count();
        if all == 0 {
            return String::new();
        }
        self.ctx.locale.t_with("sheet-invited", &[("count", invited.into()), ("all", all.into())])
    }

    /// Whether a person is listed already, but may have got no invitation.
    fn lacks_email(&self, people: &People, number: usize) -> bool {
        let (_, person) = &people.list.chips[number];
        let mut listed = self.old.iter().flat_map(|old| &old.shown.details.attendees);
        people.previews[number].delivery == Delivery::AlreadyInvited
            && person.email.is_some()
            && listed.any(|attendee| attendee.person.email == person.email && !attendee.emailed)
    }

    fn chip(&self, people: &People, number: usize) -> Html {
        let (chip, person) = &people.list.chips[number];
        let preview = people.previews[number];
        let locale = &self.ctx.locale;
        let name = [("name", person.label().into())];
        let lacks_email = self.lacks_email(people, number);
        let is_left_out = lacks_email
            || matches!(
                preview.delivery,
                Delivery::NoAddress | Delivery::MailIsOff | Delivery::OverLimit
            );
        let is_member = chip.email.is_none() && preview.delivery != Delivery::NoAddress;

        let withheld = match (preview.withholds_title, preview.withholds_description) {
            _ if is_left_out => None,
            (true, true) => Some("chip-without-both"),
            (true, false) => Some("chip-without-title"),
            (false, true) => Some("chip-without-agenda"),
            (false, false) => None,
        };
        let delivery = match preview.delivery {
            Delivery::Emailed => "chip-emailed",
            Delivery::AlreadyInvited if lacks_email => "attendee-not-emailed",
            Delivery::AlreadyInvited => "chip-invited",
            Delivery::Declined => "attendee-declined",
            Delivery::IsHost => "chip-host",
            Delivery::NoAddress => "chip-no-address",
            Delivery::MailIsOff => "chip-mail-off",
            Delivery::OverLimit if people.is_host_unverified() => "chip-unverified",
            Delivery::OverLimit => "chip-over-limit",
        };
        // The usual case needs no words for those who see the chip's colour and the count.
        let is_usual = withheld.is_none()
            && !lacks_email
            && matches!(preview.delivery, Delivery::Emailed | Delivery::AlreadyInvited);
        let is_warning = is_left_out || withheld.is_some();
        let is_retyped = preview.delivery == Delivery::NoAddress;

        html! {
            li.person-chip.warning[is_warning] data-text=[is_retyped.then(|| chip.text())] {
                input type="hidden" name=(PERSON) value=(chip.value());
                span.avatar.member[is_member] aria-hidden="true" {
                    @if is_member {
                        (initials(chip.label()))
                    } @else {
                        (icon(if is_left_out { "no-mail" } else { "mail" }))
                    }
                }
                span.user-text {
                    strong { (person.label()) } " "
                    @if chip.name.is_some() && let Some(email) = &chip.email { small { (email) } " " }
                    small.vh[is_usual] { (locale.t(withheld.unwrap_or(delivery))) }
                }
                button name=(APPLY) value={ "remove:" (number) } formnovalidate
                    aria-label=(locale.t_with("chip-remove", &name))
                {
                    (icon("cross"))
                }
            }
        }
    }
}
