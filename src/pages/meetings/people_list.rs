//! The list of people in a form: chips, and text that is not a chip yet.
//!
//! A chip carries its person in a hidden field, so typed text is parsed once. Text that names
//! nobody clearly does not become a chip: it stays in the text field, with its error.

use mesto_api::meetings::wire::attendee::{AttendeeRequest, parse_attendees};
use mesto_booking::model::{MAX_ATTENDEES, Person};
use mesto_booking::values::{Added, UserId, gate};
use mesto_service::shared::Expected;
use mesto_service::{Failure, FieldError};

use super::pasted_people::requests;
use crate::shared::{context::PageContext, form::Form, links, picker};

/// The field of a chip.
pub(crate) const PERSON: &str = "person";
/// The fields of text: the visible one, and the one that a script fills when text is complete.
pub(crate) const TYPED: [&str; 2] = ["attendees", "colleague"];
/// The most names that are looked up for one request. Each search visits every account.
const MAX_LOOKUPS: usize = MAX_ATTENDEES + 10;

/// One person, as the organiser knows them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Chip {
    pub(crate) name: Option<String>,
    pub(crate) email: Option<String>,
    /// Set for a member who was found by name. Their address stays on the server.
    pub(crate) member: Option<UserId>,
}

impl Chip {
    pub(crate) fn of_member(name: &str, member: UserId) -> Self {
        Self { name: Some(name.to_owned()), email: None, member: Some(member) }
    }

    /// A person whom a booking already lists.
    pub(crate) fn of_listed(person: &Person) -> Self {
        Self {
            name: person.name.clone().map(String::from),
            email: person.email.clone().map(String::from),
            member: None,
        }
    }

    fn of_field(value: &str) -> Self {
        Self {
            name: links::parameter(value, "name"),
            email: links::parameter(value, "email"),
            member: links::parameter(value, "member").and_then(|id| id.parse().ok()),
        }
    }

    /// The value of its field.
    pub(crate) fn value(&self) -> String {
        let member = self.member.map(|id| id.to_string());
        let parts = [("name", &self.name), ("email", &self.email), ("member", &member)];
        let given = parts.into_iter().filter_map(|(name, part)| Some((name, part.as_ref()?)));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(given).finish()
    }

    pub(crate) fn label(&self) -> &str {
        self.name.as_deref().or(self.email.as_deref()).unwrap_or_default()
    }

    /// The person as one would type them.
    pub(crate) fn text(&self) -> String {
        match (&self.name, &self.email) {
            (Some(name), Some(email)) => format!("{name} <{email}>"),
            _ => self.label().to_owned(),
        }
    }

    /// Whether the organiser can tell that both are one person. A typed address is never matched
    /// with a member's hidden one, which would reveal it.
    fn is(&self, other: &Self) -> bool {
        let has_address = self.email.is_some() || self.member.is_some();
        (&self.email, self.member) == (&other.email, other.member)
            && (has_address || self.name == other.name)
    }
}

/// The people of a form.
#[derive(Default)]
pub(crate) struct PeopleList {
    /// Each chip with the person that a booking would get.
    pub(crate) chips: Vec<(Chip, Person)>,
    /// The typed people who did not become chips, one on a line.
    pub(crate) left_over: String,
    /// The first of those, and the reason.
    pub(crate) error: Option<(String, FieldError)>,
}

impl PeopleList {
    /// Whether a form says anything about people.
    pub(crate) fn is_in(form: &Form) -> bool {
        form.has(PERSON) || form.has(TYPED[0]) || form.optional(TYPED[1]).is_some()
    }

    /// Reads a form's chips and its text. A typed name means the member of that name, unless it is
    /// among the `listed` people already.
    pub(crate) async fn of_form(
        ctx: &PageContext,
        form: &Form,
        listed: &[Person],
    ) -> Result<Self, Failure> {
        let mut list = Self::default();
        for value in form.all(PERSON) {
            list.add(ctx, Chip::of_field(value))?;
        }

        let typed = TYPED.iter().flat_map(|name| form.all(name)).flat_map(|text| requests(text));
        let mut directory = Directory { ctx, listed, lookups: 0 };
        for AttendeeRequest { name, email } in typed {
            let chip = Chip { name, email, member: None };
            if list.chips.len() == MAX_ATTENDEES || directory.lookups >= MAX_LOOKUPS {
                list.leave_as_too_many(&chip);
                continue;
            }

            match directory.look_up(&chip).await {
                Ok(chips) => chips.into_iter().try_for_each(|chip| list.add(ctx, chip))?,
                Err(Failure::Fields(errors)) => list.leave(&chip, errors),
                Err(failure) => return Err(failure),
            }
        }
        Ok(list)
    }

    /// The people to invite, each once.
    pub(crate) fn people(&self) -> Result<Vec<Person>, Failure> {
        if let Some((_, error)) = &self.error {
            return Err(Failure::Fields(vec![error.clone().at("/attendees")]));
        }

        let mut people = Vec::<Person>::new();
        for (_, person) in &self.chips {
            if !people.iter().any(|other| other.is(person)) {
                people.push(person.clone());
            }
        }
        Ok(people)
    }

    fn add(&mut self, ctx: &PageContext, mut chip: Chip) -> Result<(), Failure> {
        let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
        let mut request = AttendeeRequest { name: chip.name.clone(), email: chip.email.clone() };

        // A member who can no longer be found is only a name.
        let is_findable = ctx.service().is_enabled(gate::INVITES_BY_NAME);
        let member = if is_findable { chip.member } else { None };
        let address = member.map(|id| ctx.service().address_of_suggested(caller, id));
        match address.transpose()?.flatten() {
            Some(address) => request.email = Some(address.into()),
            None => chip.member = None,
        }
        if chip.member.is_some() {
            request.name = self.unique_name(chip.label());
        }

        let mut person = match parse_attendees(&[request]).map(|mut people| people.pop()) {
            Ok(Some(person)) => person,
            Ok(None) => return Ok(()),
            Err(Failure::Fields(errors)) => {
                self.leave(&chip, errors);
                return Ok(());
            }
            Err(failure) => return Err(failure),
        };
        if chip.member.is_some() {
            person.is_picked = Added(Some(()));
        } else {
            chip = Chip::of_listed(&person);
        }

        if self.chips.iter().any(|(other, _)| other.is(&chip)) {
            return Ok(());
        }
        if self.chips.len() == MAX_ATTENDEES {
            self.leave_as_too_many(&chip);
        } else {
            self.chips.push((chip, person));
        }
        Ok(())
    }

    /// Without their addresses, namesakes are told apart by a number.
    fn unique_name(&self, name: &str) -> Option<String> {
        let numbered = (2..=MAX_ATTENDEES + 1).map(|number| format!("{name} ({number})"));
        let mut names = std::iter::once(name.to_owned()).chain(numbered);
        names.find(|name| self.chips.iter().all(|(_, person)| person.label() != name))
    }

    fn leave_as_too_many(&mut self, chip: &Chip) {
        if self.chips.iter().any(|(other, _)| other.is(chip)) {
            return;
        }
        let error = FieldError::new("/attendees", "too_many", "there are too many attendees");
        self.leave(chip, vec![error.expecting(Expected::AtMostItems(MAX_ATTENDEES))]);
    }

    fn leave(&mut self, chip: &Chip, errors: Vec<FieldError>) {
        if !self.left_over.is_empty() {
            self.left_over.push('\n');
        }
        self.left_over.push_str(&chip.text());

        if self.error.is_none() {
            self.error = errors.into_iter().next().map(|error| (chip.text(), error));
        }
    }
}

/// The members whom the visitor can find by name.
struct Directory<'a> {
    ctx: &'a PageContext,
    /// The people whom the booking lists. Their names are not looked up.
    listed: &'a [Person],
    lookups: usize,
}

impl Directory<'_> {
    /// The people whom a typed entry means: a member by name, or else what was typed.
    async fn look_up(&mut self, typed: &Chip) -> Result<Vec<Chip>, Failure> {
        let as_typed = vec![typed.clone()];
        let Some(name) = &typed.name else {
            return Ok(as_typed);
        };
        let is_listed = self.listed.iter().any(|person| person.label() == name);
        if is_listed || !self.ctx.service().is_enabled(gate::INVITES_BY_NAME) {
            return Ok(as_typed);
        }

        if typed.email.is_none()
            && let Some(member) = self.member_named(name).await?
        {
            return Ok(vec![member]);
        }

        // A comma may lie within one name, as in "Lee, Ann". It lies between two if a member's whole
        // name stands before it.
        if let Some((first, second)) = name.split_once(',')
            && let Some(member) = self.member_named(first.trim()).await?
        {
            let second = second.trim();
            let found = if typed.email.is_none() { self.member_named(second).await? } else { None };
            let other = found.unwrap_or(Chip { name: Some(second.to_owned()), ..typed.clone() });
            return Ok(vec![member, other]);
        }
        Ok(as_typed)
    }

    async fn member_named(&mut self, name: &str) -> Result<Option<Chip>, Failure> {
        self.lookups += 1;
        let member = picker::member_named(self.ctx, "/attendees", name).await?;
        Ok(member.map(|(name, id)| Chip::of_member(&name, id)))
    }
}
